//! Which releases a recall or an all-clear is about.

use std::collections::BTreeSet;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Message, SuggestedCommand, Value, msg};
use kreisnetz_api::{DoubtfulRelease, RecallRequest, Warning};
use kreisnetz_entries::Slug;
use kreisnetz_entries::release::{Release, ReleaseId};
use kreisnetz_replica::{KnownReleases, Resolved, Scope, Snapshot};

use crate::PlanSources;

#[derive(Default)]
pub(super) struct Selection {
    pub(super) ids: BTreeSet<ReleaseId>,
    /// The releases about which the order of versions and the order of publication disagree, selected or
    /// not. Only their maker knows whether they have the fault.
    pub(super) doubtful: BTreeSet<ReleaseId>,
}

/// Returns the entry that `request` is about, and the versions or IDs that it names.
pub(super) fn named(
    snapshot: &Snapshot,
    request: &RecallRequest,
) -> Result<(Resolved, Vec<String>), Failure> {
    let all = request
        .slugs
        .iter()
        .map(|text| snapshot.resolve_text(text, Scope::Own))
        .collect::<Result<Vec<_>, _>>()?;
    match all.first() {
        Some(first) if all.iter().all(|other| other.key == first.key) => Ok((
            first.clone(),
            all.iter().filter_map(Resolved::pin).collect(),
        )),
        _ => Err(usage(msg!("error-usage-recall_entries"))),
    }
}

impl Selection {
    /// Returns `None` if there is a choice and `request` makes none.
    pub(super) fn new(
        sources: &PlanSources,
        asset: &Slug,
        listed: &KnownReleases,
        pins: &[String],
        request: &RecallRequest,
    ) -> Result<Option<Self>, Failure> {
        let leaves = sources.release_leaves(asset)?;
        let mut selection = Self::default();
        if pins.is_empty() && request.before.is_none() {
            // Withdrawn releases are named too, because their files could be published again.
            let unerased = leaves.iter().filter(|leaf| !leaf.is_erased());
            selection
                .ids
                .extend(unerased.filter_map(|leaf| leaf.slug().release_id()));
            return Ok((request.all || listed.all.is_empty()).then_some(selection));
        }
        if request.all {
            return Err(usage(msg!("error-usage-recall_all")));
        }
        if leaves.is_empty() {
            return Err(usage(
                msg!("error-usage-recall_versions", ref = listed.asset),
            ));
        }

        if let Some(pin) = &request.before {
            selection.add_range(listed, pin)?;
        }
        for (pins, is_selected) in [(&request.spare[..], false), (pins, true)] {
            for pin in pins {
                let named = Release::named(&listed.all, pin);
                let mut ids: Vec<_> = named.into_iter().map(Release::id).collect();
                if ids.is_empty() {
                    ids.push(sources.release_id(asset, listed, pin)?);
                }
                for id in ids {
                    selection.decide(id, is_selected);
                }
            }
        }
        Ok(Some(selection))
    }

    /// Adds the releases that precede the ones that `pin` names.
    fn add_range(&mut self, listed: &KnownReleases, pin: &str) -> Result<(), Failure> {
        let ends = Release::named(&listed.all, pin);
        if ends.is_empty() {
            return Err(listed.not_found(pin));
        }
        for release in listed.all.iter().filter(|release| !ends.contains(release)) {
            let precedes = ends.iter().any(|end| release.precedes(end));
            let is_older = ends.iter().any(|end| release.order() < end.order());
            if precedes {
                self.ids.insert(release.id());
            }
            if precedes != is_older {
                self.doubtful.insert(release.id());
            }
        }
        Ok(())
    }

    fn decide(&mut self, id: ReleaseId, is_selected: bool) {
        self.doubtful.remove(&id);
        if is_selected {
            self.ids.insert(id);
        } else {
            self.ids.remove(&id);
        }
    }

    /// Returns the releases of each recall to sign. The doubtful ones get a recall of their own, so that
    /// an all-clear can lift it alone.
    pub(super) fn parts(&self) -> Vec<BTreeSet<ReleaseId>> {
        if self.ids.is_empty() {
            return vec![BTreeSet::new()];
        }
        let mut parts = vec![&self.ids - &self.doubtful, &self.ids & &self.doubtful];
        parts.retain(|part| !part.is_empty());
        parts
    }

    /// Describes the doubtful releases, in the order of publication.
    pub(super) fn describe_doubts(&self, listed: &KnownReleases) -> Vec<DoubtfulRelease> {
        let label = listed.labeller();
        let doubtful = listed
            .all
            .iter()
            .filter(|release| self.doubtful.contains(&release.id()));
        let described = doubtful.map(|release| DoubtfulRelease {
            label: label(release),
            is_covered: self.ids.contains(&release.id()),
        });
        described.collect()
    }

    /// Says which releases a recall covers. If it selects a range, also says which it spares.
    pub(super) fn coverage(&self, listed: &KnownReleases, is_range: bool) -> Vec<Warning> {
        let ids = &self.ids;
        let covered = if !ids.is_empty() {
            msg!("warning-recall_covers", releases = listed.names(ids))
        } else if listed.all.is_empty() {
            msg!("warning-recall_unlimited")
        } else {
            msg!("warning-recall_unlisted")
        };
        let mut warnings = vec![Warning::new(covered)];

        if is_range {
            let all: BTreeSet<_> = listed.all.iter().map(Release::id).collect();
            let releases = listed.names(&(&all - ids));
            warnings.push(Warning::new(msg!("warning-recall_spares", releases)));
        }
        warnings
    }
}

/// Gives the commands that decide the other way about the `doubtful` releases of `asset`.
pub(super) fn corrections(
    asset: &Slug,
    doubtful: &[DoubtfulRelease],
    reason: &str,
) -> Vec<Warning> {
    let mut warnings = Vec::new();
    for is_covered in [false, true] {
        let alike = doubtful
            .iter()
            .filter(|release| release.is_covered == is_covered);
        let labels: Vec<_> = alike.map(|release| &release.label).collect();
        if labels.is_empty() {
            continue;
        }

        let releases = Value::list(labels.iter().map(|label| label.name()));
        let mut words = vec!["recall".to_owned()];
        words.extend(
            labels
                .iter()
                .map(|label| format!("{asset}@{}", label.pin())),
        );
        let flag = if is_covered {
            ["--all-clear", "TEXT"]
        } else {
            ["--reason", reason]
        };
        words.extend(flag.map(str::to_owned));
        let command = SuggestedCommand::new(words);
        warnings.push(Warning::new(if is_covered {
            msg!("warning-recall_later", releases, command)
        } else {
            msg!("warning-recall_higher", releases, command)
        }));
    }
    warnings
}

pub(super) fn usage(message: Message) -> Failure {
    Failure::new(ErrorCode::Usage, message)
}
