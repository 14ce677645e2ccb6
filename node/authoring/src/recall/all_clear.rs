//! Which of our recalls an all-clear lifts.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use kreisnetz_api::failure::Failure;
use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::release::ReleaseId;
use kreisnetz_home::store::read_failure;

use super::selection::Selection;
use crate::PlanSources;

pub(super) struct OpenRecall {
    pub(super) entry: Entry,
    pub(super) about: Slug,
    pub(super) ids: BTreeSet<ReleaseId>,
    signing: Signing,
}

/// What the recalls have in common that one command has signed. The head alone would not do, because a
/// recovery signs all entries in one.
#[derive(Clone, Eq, Ord, PartialEq, PartialOrd)]
struct Signing {
    rev: u64,
    issued: Option<Date>,
    reason: Option<String>,
}

pub(super) fn open_recalls(sources: &PlanSources) -> Result<Vec<OpenRecall>, Failure> {
    let leaves = sources.store_view.db.leaves(&sources.own());
    let mut open = Vec::new();
    for leaf in leaves.map_err(read_failure)? {
        if leaf.kind() == Kind::Recall.name()
            && let Some(entry) = sources.signed(leaf.slug())?
            && let Some(recall) = entry.recall()
            && recall.all_clear().is_none()
            && let Some(about) = recall.about()
        {
            let reason = recall.reason().and_then(|reason| reason.best("de"));
            open.push(OpenRecall {
                about: about.slug().clone(),
                ids: recall.release_ids(),
                signing: Signing {
                    rev: leaf.rev(),
                    issued: entry.issued(),
                    reason: reason.map(|(_, text)| text.to_owned()),
                },
                entry,
            });
        }
    }
    Ok(open)
}

/// Returns those of the `open` recalls that an all-clear for `asset` lifts, its own first. Without a
/// `selection`, it is meant for all recalls of the asset.
pub(super) fn lifted<'a>(
    open: &'a [OpenRecall],
    asset: &Slug,
    selection: Option<&Selection>,
) -> Vec<&'a OpenRecall> {
    let (mut lifted, mut others): (Vec<_>, Vec<_>) =
        open.iter().partition(|recall| recall.about == *asset);
    if let Some(selection) = selection {
        lifted = selected(&lifted, selection);
    }

    // The recall of another entry may name further releases, about which this all-clear says nothing.
    let cleared = ids_by_signing(&lifted);
    others.retain(|recall| {
        let ids = cleared.get(&recall.signing);
        ids.is_some_and(|ids| recall.names_only(ids))
    });
    lifted.extend(others);
    lifted
}

fn selected<'a>(recalls: &[&'a OpenRecall], selection: &Selection) -> Vec<&'a OpenRecall> {
    let Selection { ids, doubtful } = selection;
    let signed = ids_by_signing(recalls);
    let is_exact = |recall: &&OpenRecall| {
        // The maker may have decided either way about a doubtful release.
        let together = &signed[&recall.signing];
        recall.ids == *ids || (!together.is_empty() && together - doubtful == ids - doubtful)
    };

    // A narrower recall may be the correction of the one that is named.
    let exact: Vec<_> = recalls.iter().copied().filter(is_exact).collect();
    if !exact.is_empty() {
        return exact;
    }
    let recalls = recalls.iter().copied();
    recalls.filter(|recall| recall.names_only(ids)).collect()
}

fn ids_by_signing(recalls: &[&OpenRecall]) -> BTreeMap<Signing, BTreeSet<ReleaseId>> {
    let mut ids: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
    for recall in recalls {
        ids.entry(recall.signing.clone())
            .or_default()
            .extend(&recall.ids);
    }
    ids
}

impl OpenRecall {
    /// A recall that names no release concerns its whole entry.
    fn names_only(&self, ids: &BTreeSet<ReleaseId>) -> bool {
        !self.ids.is_empty() && self.ids.is_subset(ids)
    }
}
