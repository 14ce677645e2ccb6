//! Writes vouches as entries.

use jiff::civil::Date;
use kreisnetz_catalog::Change;
use kreisnetz_entries::Slug;
use kreisnetz_identity::{Ags, Class, PublisherId};
use serde::Serialize;

use super::cast::{Cast, NodeId};

/// The kind of entry that a vouch is.
pub(crate) const KIND: &str = "vouch";

/// The days of a vouch.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Term {
    pub(crate) issued: Date,
    pub(crate) expires: Date,
}

/// Fields in the order of deterministic CBOR.
#[derive(Serialize)]
struct Written<'a> {
    v: u64,
    body: Body<'a>,
    kind: &'a str,
    slug: &'a str,
    title: Title<'a>,
    issued: String,
    modified: String,
}

#[derive(Serialize)]
struct Title<'a> {
    de: &'a str,
}

#[derive(Serialize)]
struct Body<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    ags: Option<Ags>,
    class: &'a str,
    expires: String,
    methods: [&'a str; 1],
    publisher: PublisherId,
}

/// Returns the change by which somebody vouches for a node's identity as it claims to be; there is
/// one entry for each identity, so that a later vouch takes the place of an earlier one.
pub(crate) fn put(cast: &Cast, node: NodeId, term: Term) -> Option<Change> {
    let part = cast.part(node);
    let slug: Slug = format!("buergschaft-{:05}", node.0).parse().ok()?;
    let class = match part.identity.class() {
        Class::County => "county",
        Class::Municipality => "municipality",
        Class::Partner => "partner",
    };
    let body = Body {
        publisher: part.identity.publisher(),
        class,
        ags: part.identity.ags(),
        methods: ["meeting"],
        expires: term.expires.to_string(),
    };
    let issued = term.issued.to_string();
    let written = Written {
        v: 1,
        kind: KIND,
        slug: slug.as_str(),
        title: Title { de: &part.name },
        modified: issued.clone(),
        issued,
        body,
    };
    let entry = kreisnetz_canonical::encode(&written);
    Some(Change::Put {
        slug,
        kind: KIND.into(),
        entry,
    })
}
