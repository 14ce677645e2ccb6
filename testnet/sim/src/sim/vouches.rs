//! Encodes vouches as entries, with only the fields that admission reads.

use kreisnetz_catalog::Change;
use kreisnetz_entries::{Slug, Vouch};
use kreisnetz_identity::{Ags, Class, PublisherId};
use serde::Serialize;

use super::cast::{Cast, NodeId};

pub(crate) const KIND: &str = "vouch";

/// A vouch entry as it is encoded. The fields are declared in deterministic CBOR order.
#[derive(Serialize)]
struct Written<'a> {
    v: u64,
    body: Body<'a>,
    kind: &'a str,
    slug: &'a str,
}

#[derive(Serialize)]
struct Body<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    ags: Option<Ags>,
    class: &'a str,
    publisher: PublisherId,
}

pub(crate) fn of(cast: &Cast, subject: NodeId) -> Vouch {
    let identity = &cast.part(subject).identity;
    Vouch::new(identity.publisher(), identity.class(), identity.ags())
}

/// Returns the change that publishes a vouch for `subject`.
pub(crate) fn put(cast: &Cast, subject: NodeId) -> Option<Change> {
    let vouch = of(cast, subject);
    let slug = vouch.ags().map_or_else(
        || format!("buergschaft-partner-{}", subject.0),
        |ags| format!("buergschaft-{ags}-{}", subject.0),
    );
    let slug: Slug = slug.parse().ok()?;

    let body = Body {
        ags: vouch.ags(),
        class: match vouch.class() {
            Class::County => "county",
            Class::Partner => "partner",
        },
        publisher: vouch.publisher(),
    };
    let entry = kreisnetz_cbor::encode(&Written {
        v: 1,
        body,
        kind: KIND,
        slug: slug.as_str(),
    });

    Some(Change::Put {
        slug,
        kind: KIND.into(),
        entry,
    })
}
