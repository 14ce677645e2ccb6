//! Links adoptions, services and material to their solution, so that a search shows one hit.
//!
//! An entry is folded into a group only if its own publisher declares the relation. This prevents
//! one publisher from hiding another publisher's entries.

use kreisnetz_entries::entry::{Entry, EntryRef};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::vocabulary::AssetType;
use kreisnetz_identity::PublisherId;
use kreisnetz_search::Family;

use crate::derived::Derived;
use crate::derived::links::{AnchorRole as Role, anchor};

pub(super) fn build(publisher: PublisherId, entry: &Entry, derived: &Derived) -> Family {
    let own = |role| anchor(role, publisher, entry.slug());
    let anchors = |role, references: Vec<EntryRef>| {
        references
            .into_iter()
            .map(|reference| derived.resolve(&reference))
            .map(move |(publisher, slug)| anchor(role, publisher, &slug))
    };

    let mut family = Family::default();
    if let Some(about) = entry
        .adoption()
        .and_then(|adoption| adoption.about().cloned())
    {
        family.part_of.extend(anchors(Role::Entry, vec![about]));
        return family;
    }

    family.anchors.push(own(Role::Entry));
    let asset_type = entry.asset().and_then(|asset| asset.asset_type());
    match entry.kind() {
        _ if asset_type == Some(AssetType::Software) => family.anchors.push(own(Role::Software)),
        Some(Kind::Asset | Kind::Service) => family
            .part_of
            .extend(anchors(Role::Software, entry.about())),
        Some(Kind::Report) => family.report_on.extend(anchors(Role::Entry, entry.about())),
        _ => {}
    }
    family
}
