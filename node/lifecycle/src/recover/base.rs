//! Gathers the versions of the county's catalog, and chooses the one that a recovery starts from.

use std::collections::BTreeMap;

use kreisnetz_api::failure::{Cause, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{CatalogSource, RecentChange};
use kreisnetz_catalog::{Leaf, Merge, Ranked};
use kreisnetz_home::Home;

use super::local::{self, LocalState, SourceFile};
use super::remote::{self, Fetched};
use super::selection::{BaseAge, Selection, as_problems};
use super::{Catalog, Inputs, Operator, RecoverRequest};

/// The catalog that a recovery starts from.
#[derive(Debug)]
pub(super) struct Base<'a> {
    pub(super) source: CatalogSource,
    pub(super) catalog: Option<&'a Catalog>,
    pub(super) age: BaseAge,
}

/// The versions of the county's catalog in the home, in the `--from` file and at the peers.
pub(super) struct Catalogs<'a> {
    local_state: &'a LocalState,
    pub(super) from_file: Option<Catalog>,
    pub(super) fetched: Fetched,
    /// Whether a member's copy has come as a file, which counts like an answer.
    has_bundle: bool,
    /// Set if our copy and the network's each have changes that the other lacks. This and `fetched` then have
    /// both. Where both may have changed an entry, this has our version.
    merged: Option<Catalog>,
}

impl<'a> Catalogs<'a> {
    pub(super) fn fetch(home: &Home, inputs: &'a Inputs) -> Result<Self, Failure> {
        let mut from_file = match &inputs.file {
            Some(file) => Some(file.catalog(&inputs.identity)?),
            None => None,
        };
        let has_news = |ours: &Catalog, file: &Catalog| {
            have_forked(ours, file) || inputs.local_state.has_rival_of(&file.head)
        };
        // A bundle from before our own copy says nothing about what has happened since.
        let is_outdated = |file: &Catalog| {
            let ours = inputs.local_state.catalog.as_ref();
            ours.is_some_and(|ours| file.head.rank() < ours.head.rank() && !has_news(ours, file))
        };
        let mut has_bundle = matches!(inputs.file, Some(SourceFile::Bundle(_)))
            && !from_file.as_ref().is_some_and(is_outdated);

        let mut fetched = inputs.peers.fetch(&inputs.identity);
        let mut members_copies = vec![fetched.catalog, inputs.local_state.successor.clone()];
        if home.is_reader() && !inputs.local_state.is_damaged {
            let copy = local::readers_copy(home, &inputs.identity)?;
            // A reader that knows no address has its catalogs from a bundle or a site.
            has_bundle |= copy.is_some() && fetched.queried == 0;
            members_copies.push(copy);
        }
        // A bundle with changes that the home lacks is the network's view, and may have a thief's work.
        if let (Some(SourceFile::Bundle(_)), Some(ours)) =
            (&inputs.file, &inputs.local_state.catalog)
        {
            members_copies.push(
                from_file
                    .take_if(|file| file.head.rank() > ours.head.rank() || has_news(ours, file)),
            );
        }
        let members_copies = members_copies.into_iter().flatten();
        fetched.catalog = members_copies.max_by_key(|catalog| catalog.head.rank());

        Ok(Self {
            has_bundle,
            ..Self::new(&inputs.local_state, from_file, fetched)
        })
    }

    pub(super) fn new(
        local_state: &'a LocalState,
        from_file: Option<Catalog>,
        mut fetched: Fetched,
    ) -> Self {
        let ours = local_state.catalog.as_ref().or(from_file.as_ref());
        let mut merged = None;
        if let (Some(ours), Some(theirs)) = (ours, &mut fetched.catalog) {
            let refused = local_state.signed_after_epoch(theirs.head.epoch);
            if !refused.is_empty() {
                merged = Some(add_refused(ours, &refused, theirs));
            } else if have_forked(ours, theirs) || local_state.has_rival_of(&theirs.head) {
                merged = Some(merge(ours, theirs));
            }
        }
        Self {
            local_state,
            from_file,
            fetched,
            has_bundle: false,
            merged,
        }
    }

    /// Returns all versions. Of two with the same head, the later one in the list knows more.
    pub(super) fn all(&self) -> Vec<&Catalog> {
        let catalogs = [
            self.local_state.catalog.as_ref(),
            self.from_file.as_ref(),
            self.fetched.catalog.as_ref(),
        ];
        catalogs.into_iter().flatten().collect()
    }

    /// Fails unless another member has told us what the network holds, or this machine must know it all.
    ///
    /// Whatever the county has decided since an older copy would be undone in the whole network.
    pub(super) fn require_answer(
        &self,
        request: &mut RecoverRequest,
        operator: &mut dyn Operator,
    ) -> Result<(), Failure> {
        let Fetched {
            queried,
            responded,
            private_address,
            ..
        } = self.fetched;
        let has_catalog = !self.all().is_empty();
        let for_leave = |failure: Failure| {
            if request.leave {
                failure.hint(msg!("hint-timeout-leave"))
            } else {
                failure
            }
        };

        if self.fetched.has_missed_newer(&self.all()) {
            let failure = failure!("error-timeout-missed_newer");
            return Err(for_leave(failure.hint(msg!("hint-timeout-held_catalog"))));
        }
        if !has_catalog && responded > 0 {
            return Err(
                failure!("error-not_found-own_catalog").hint(msg!("hint-not_found-own_catalog"))
            );
        }
        if responded > 0 || self.has_bundle {
            return Ok(());
        }
        if queried > 0 {
            let failure = remote::unreachable(queried, private_address, has_catalog);
            return Err(for_leave(failure));
        }
        if !has_catalog {
            return Err(failure!("error-not_found-no_addresses")
                .hint(msg!("hint-not_found-no_addresses"))
                .with_cause(Cause::NothingToRecover));
        }

        // After an interrupted recovery, the key is not the one that signed the stored catalog.
        if self.local_state.has_key || self.local_state.epoch.is_some() {
            // A dry run is how a county tests its sheet.
            if request.put_back.is_none() && request.dry_run {
                return Ok(());
            }
            request.put_back = Some(was_put_back(request, operator)?);
            if request.put_back == Some(false) {
                return Ok(());
            }
        }
        Err(failure!("error-not_found-nobody_to_ask").hint(msg!("hint-not_found-nobody_to_ask")))
    }

    /// Chooses the newest catalog that no thief may have signed.
    pub(super) fn choose_base(
        &self,
        request: &RecoverRequest,
        operator: &mut dyn Operator,
    ) -> Result<Base<'_>, Failure> {
        let foreign = self.foreign_changes();
        let is_stolen = match request.stolen {
            Some(is_stolen) => is_stolen,
            None if foreign.is_empty() => false,
            None => operator.was_key_stolen(&foreign)?.ok_or_else(|| {
                failure!("error-missing_input-stolen")
                    .hint(msg!("hint-missing_input-stolen"))
                    .with_problems(as_problems(&foreign))
            })?,
        };

        let (source, Some(ours)) = self.ours(is_stolen) else {
            let mut newest = self.newest();
            // With a single catalog, nothing has been asked so far.
            if request.stolen != Some(false) {
                newest.age = BaseAge::Fetched;
            }
            return Ok(newest);
        };
        let from_ours = |age| Base {
            source,
            catalog: Some(ours),
            age,
        };

        // Only the machine that holds the current signing key can know all that the county has signed.
        let has_key = source == CatalogSource::Trusted
            || (source == CatalogSource::Home && self.local_state.has_key);
        let is_signer = has_key && !self.fetched.has_later_epoch(Some(ours));
        let was_signer_throughout =
            is_signer && (foreign.is_empty() || !was_put_back(request, operator)?);
        Ok(match (is_stolen, was_signer_throughout) {
            (true, true) => from_ours(BaseAge::Current),
            (false, false) => self.newest(),
            // If no thief and no snapshot explains the changes, each of them is in doubt.
            (true, false) | (false, true) => from_ours(BaseAge::Earlier),
        })
    }

    /// Returns the best copy that the county has itself.
    fn ours(&self, is_stolen: bool) -> (CatalogSource, Option<&Catalog>) {
        let LocalState {
            trusted, catalog, ..
        } = self.local_state;
        let from_file = (CatalogSource::File, self.from_file.as_ref());
        if self.from_file.is_some() && (is_stolen || trusted.is_some()) {
            from_file
        } else if trusted.is_some() {
            (CatalogSource::Trusted, trusted.as_ref())
        } else {
            newer((CatalogSource::Home, catalog.as_ref()), from_file)
        }
    }

    fn newest(&self) -> Base<'_> {
        let ours = newer(
            (CatalogSource::Home, self.local_state.catalog.as_ref()),
            (CatalogSource::File, self.from_file.as_ref()),
        );
        let theirs = (CatalogSource::Network, self.fetched.catalog.as_ref());
        let (source, catalog) = match &self.merged {
            Some(merged) => (CatalogSource::Network, Some(merged)),
            None => newer(theirs, ours),
        };
        Base {
            source: catalog.map_or(CatalogSource::None, |_| source),
            catalog,
            age: BaseAge::Earlier,
        }
    }

    /// Returns the changes that a thief may have made. Renewals and new addresses do not count.
    fn foreign_changes(&self) -> Vec<RecentChange> {
        if !self.is_suspicious() {
            return Vec::new();
        }
        let LocalState {
            trusted, catalog, ..
        } = self.local_state;
        let ours = self
            .from_file
            .as_ref()
            .or(trusted.as_ref())
            .or(catalog.as_ref());
        Selection::unchanged(ours, &self.all()).ignored()
    }

    /// Whether another machine may have signed with the county's key.
    fn is_suspicious(&self) -> bool {
        let ours = self
            .from_file
            .as_ref()
            .or(self.local_state.catalog.as_ref());
        let is_behind = ours
            .zip(self.fetched.catalog.as_ref())
            .is_some_and(|(ours, theirs)| theirs.head.rank() > ours.head.rank());
        is_behind || self.merged.is_some() || self.local_state.trusted.is_some()
    }

    /// Returns the highest epoch of any known head or signing key.
    pub(super) fn last_epoch(&self) -> Option<u64> {
        let epochs = self.all().into_iter().map(|catalog| catalog.head.epoch);
        epochs.chain(self.local_state.epoch).max()
    }
}

fn was_put_back(request: &RecoverRequest, operator: &mut dyn Operator) -> Result<bool, Failure> {
    if let Some(was_put_back) = request.put_back {
        return Ok(was_put_back);
    }
    operator.was_put_back()?.ok_or_else(|| {
        failure!("error-missing_input-put_back").hint(msg!("hint-missing_input-put_back"))
    })
}

/// Returns the copy with the higher head, or `second` if there is none.
fn newer<'a>(
    first: (CatalogSource, Option<&'a Catalog>),
    second: (CatalogSource, Option<&'a Catalog>),
) -> (CatalogSource, Option<&'a Catalog>) {
    std::cmp::max_by_key(first, second, |(_, copy)| {
        copy.map(|catalog| catalog.head.rank())
    })
}

/// Whether the leaves prove that neither catalog has come from the other.
///
/// [`kreisnetz_catalog::is_fork`] also suspects an entry that was erased and published again, which a merge
/// would erase once more.
fn have_forked(one: &Catalog, other: &Catalog) -> bool {
    let [older, newer] = if one.head.seq <= other.head.seq {
        [one, other]
    } else {
        [other, one]
    };
    let [before, after] = [older, newer].map(|catalog| {
        let by_slug = catalog.leaves.iter().map(|leaf| (leaf.slug(), leaf));
        by_slug.collect::<BTreeMap<_, _>>()
    });

    let is_unknown =
        |leaf: &Leaf| leaf.rev() <= older.head.seq && before.get(leaf.slug()) != Some(&leaf);
    let is_lost = |leaf: &Leaf| match after.get(leaf.slug()) {
        Some(later) => later.rev() < leaf.rev(),
        None => leaf.rev() > newer.head.purge_floor,
    };
    newer.head.has_delegation(&older.head.delegation)
        && (newer.leaves.iter().any(is_unknown) || older.leaves.iter().any(is_lost))
}

/// Adds the changes of `ours` to `theirs`, as the node would once it ran, and returns the result.
///
/// If our version of an entry wins, `theirs` keeps its own unless that is from before the fork. The network may
/// have erased the text that we have edited, so the user has to decide.
fn merge(ours: &Catalog, theirs: &mut Catalog) -> Catalog {
    let leaves = Merge::new((&ours.head, &ours.leaves), (&theirs.head, &theirs.leaves)).leaves;
    let other: BTreeMap<_, _> = theirs
        .leaves
        .iter()
        .map(|leaf| (leaf.slug(), leaf))
        .collect();
    let common = ours
        .leaves
        .iter()
        .filter(|leaf| other.get(leaf.slug()) == Some(leaf));
    let last_common = common.map(Leaf::rev).max();
    let contested = leaves.iter().map(|leaf| {
        let is_rival = |rival: &&&Leaf| {
            Some(rival.rev()) > last_common && rival.entry().is_some() && leaf.entry().is_some()
        };
        other
            .get(leaf.slug())
            .filter(is_rival)
            .copied()
            .unwrap_or(leaf)
            .clone()
    });

    theirs.leaves = contested.collect();
    theirs.entries.extend(ours.entries.clone());
    if ours.head.rank() > theirs.head.rank() {
        theirs.head = ours.head.clone();
    }
    Catalog {
        head: theirs.head.clone(),
        leaves,
        entries: theirs.entries.clone(),
    }
}

/// Like [`merge`], for the leaves of `ours` that the network has `refused`, because their key had been replaced.
///
/// Revisions restart with each key, so nothing tells which of two versions of an entry is the later one.
fn add_refused(ours: &Catalog, refused: &[&Leaf], theirs: &mut Catalog) -> Catalog {
    let by_slug = theirs
        .leaves
        .drain(..)
        .map(|leaf| (leaf.slug().clone(), leaf));
    let mut merged: BTreeMap<_, _> = by_slug.collect();
    let mut contested = merged.clone();
    for &leaf in refused {
        let other = merged.get(leaf.slug());
        if other.is_some_and(Leaf::is_erased) {
            continue;
        }
        if other.and_then(Leaf::entry).and(leaf.entry()).is_none() {
            contested.insert(leaf.slug().clone(), leaf.clone());
        }
        merged.insert(leaf.slug().clone(), leaf.clone());
    }

    theirs.leaves = contested.into_values().collect();
    theirs.entries.extend(ours.entries.clone());
    Catalog {
        head: theirs.head.clone(),
        leaves: merged.into_values().collect(),
        entries: theirs.entries.clone(),
    }
}
