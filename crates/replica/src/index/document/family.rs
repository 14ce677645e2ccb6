//! Links adoptions, services and material to their solution, so that a search shows one hit.
//!
//! An entry is folded into a group only if its own publisher declares the relation. This prevents
//! one publisher from hiding another publisher's entries.

use kreisnetz_entries::entry::{Entry, EntryRef};
use kreisnetz_identity::PublisherId;
use kreisnetz_search::Family;

use crate::derived::Derived;
use crate::derived::links::{AnchorRole as Role, anchor};

pub(super) fn build(publisher: PublisherId, entry: &Entry, derived: &Derived) -> Family {
    let own = |role| anchor(role, publisher, entry.slug());
    let anchors = |role, references: Vec<EntryRef>| {
        references
            .into_iter()
            .map(|references| derived.resolve(&references))
            .map(move |(publisher, slug)| anchor(role, publisher, &slug))
    };
    let mut family = Family::default();
    if let Some(about) = entry.adoption().and_then(|it| it.about().cloned()) {
        family.part_of.extend(anchors(Role::Entry, vec![about]));
        return family;
    }
    family.anchors.push(own(Role::Entry));
    if let Some(asset) = entry.asset() {
        if asset.asset_type() == Some("software") {
            family.anchors.push(own(Role::Software));
        } else {
            family
                .part_of
                .extend(anchors(Role::Software, asset.based_on()));
            family.part_of.push(own(Role::Material));
        }
    } else if let Some(service) = entry.service() {
        family
            .part_of
            .extend(anchors(Role::Software, service.uses()));
    } else if let Some(pilot) = entry.pilot() {
        family.report_on.extend(anchors(Role::Entry, pilot.about()));
    } else if let Some(evaluation) = entry.evaluation() {
        family
            .report_on
            .extend(anchors(Role::Entry, evaluation.about()));
    } else if let Some(body) = entry.body() {
        let material = body
            .items("material")
            .iter()
            .filter_map(|item| EntryRef::from_map(item.as_map()?));
        let material = material.filter(|material| material.publisher() == publisher);
        family
            .anchors
            .extend(anchors(Role::Material, material.collect()));
    }
    family
}
