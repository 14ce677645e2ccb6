//! `publish --from`: copies the entries of our county's earlier identity into our catalog.
//!
//! Entries are copied in their signed form, so dangling references do not block the copy. The
//! copies list the same files, which the node fetches before signing.

use std::collections::BTreeMap;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{ApiResponse, PublishData, PublishRequest};
use kreisnetz_catalog::Position;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::{Conformance, Entry, EntryRef};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema;
use kreisnetz_entries::schema::ValidationContext;
use kreisnetz_entries::tree::{Tree, TreeMap};
use kreisnetz_replica::Snapshot;
use kreisnetz_replica::derived::Adoption;
use kreisnetz_replica::load_revision;
use kreisnetz_replica::naming_failure;
use kreisnetz_store::StoreReader;

use super::plan::Plan;
use super::{Announce, Authoring, PlanSources};
use crate::plan::ChangeSet;
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::derived::{KnownPublisher, NamingError};

/// The outcome of copying another publisher's entries.
#[derive(Default)]
struct Outcome {
    /// All copies, including those from earlier runs, each after the name of its original.
    entries: Vec<(EntryKey, Entry)>,
    /// The entries that could not be copied.
    skipped: Vec<String>,
}

impl<N: Announce> Authoring<N> {
    /// Copies the entries of the publisher named by `from` into our catalog. A dry run only returns
    /// the plan.
    ///
    /// Returns the response and all copies, including those from earlier runs, each after the name of
    /// its original.
    pub async fn inherit(
        &self,
        from: String,
        request: PublishRequest,
    ) -> Result<(ApiResponse<PublishData>, Vec<(EntryKey, Entry)>), Failure> {
        let dry_run = request.dry_run;
        let wait = request.wait;
        let shown = request.shown.clone();
        let make_plan =
            move |sources: &PlanSources, next| plan(sources, &from, &request.slugs, next);
        let (plan, outcome, signed) = self.apply(dry_run, shown, make_plan).await?;
        let mut response = self.report(plan, signed, dry_run, wait).await?;
        if !outcome.skipped.is_empty() {
            response =
                response.warn(msg!("warning-not_taken_over", where = outcome.skipped.join(", ")));
        }

        Ok((response, outcome.entries))
    }
}

fn plan(
    sources: &PlanSources,
    from: &str,
    named: &[String],
    next: Position,
) -> Result<(Plan, Outcome), Failure> {
    let snapshot = sources.snapshot();
    let own = snapshot.derived.publisher(&snapshot.own_id());
    let own = own.ok_or(Failure::from(ErrorCode::NotInitialised))?;
    let old = resolve_source(&snapshot, own, from)?;
    let mut copier = Copier {
        snapshot: &snapshot,
        db: &sources.store_view.db,
        own,
        old,
        today: sources.clock.today().to_string(),
        seq: next.seq,
        copied: BTreeMap::new(),
        change_set: ChangeSet::default(),
        outcome: Outcome::default(),
    };

    let selected = copier.select(named)?;
    copier.copy_all(selected)?;

    let Copier {
        mut change_set,
        outcome,
        ..
    } = copier;

    change_set.changes.sort_by(|a, b| a.slug().cmp(b.slug()));
    Ok((
        Plan::new(sources, snapshot.clone(), next, change_set)?,
        outcome,
    ))
}

/// Looks up the publisher whose entries are to be copied. If `name` is our own name, returns our
/// previous identity.
fn resolve_source<'v>(
    snapshot: &'v Snapshot,
    own: &KnownPublisher,
    name: &str,
) -> Result<&'v KnownPublisher, Failure> {
    let resolved = snapshot.membership.resolve(&snapshot.derived, name);
    let is_own_name = name == own.stable_slug()
        || own
            .identity
            .ags()
            .is_some_and(|ags| name == ags.to_string())
        || resolved
            .as_ref()
            .is_ok_and(|(id, _)| *id == snapshot.own_id());
    if is_own_name {
        return previous_identity(snapshot, own, name);
    }

    let (_, old) = resolved.map_err(|error| naming_failure(name, error))?;
    if is_earlier_identity(snapshot, own, old) {
        return Ok(old);
    }

    Err(match old.identity.ags().zip(own.identity.ags()) {
        Some((old_ags, own_ags)) if old_ags == own_ags => no_old_catalog(name),
        // Most likely the user wants to take over one solution, so the hint explains that.
        _ => Failure::new(ErrorCode::Usage, msg!("error-usage-other_county", name))
            .hint(msg!("hint-usage-other_county", name, old = %old.slug(), own = %own.slug())),
    })
}

/// Returns our earlier identity, if there is exactly one.
fn previous_identity<'v>(
    snapshot: &'v Snapshot,
    own: &KnownPublisher,
    name: &str,
) -> Result<&'v KnownPublisher, Failure> {
    let publishers = snapshot.derived.publishers.values();
    let earlier: Vec<_> = publishers
        .filter(|known| is_earlier_identity(snapshot, own, known))
        .collect();
    match earlier[..] {
        [only] => Ok(only),
        [] => Err(no_old_catalog(name)),
        _ => {
            let ids = earlier
                .iter()
                .map(|known| known.identity.publisher().to_string());
            let slugs = ids.collect();
            Err(naming_failure(name, NamingError::Ambiguous { slugs }))
        }
    }
}

/// Whether `known` is another identity of our county, and has a catalog.
fn is_earlier_identity(snapshot: &Snapshot, own: &KnownPublisher, known: &KnownPublisher) -> bool {
    let ags = own.identity.ags();
    ags.is_some()
        && known.identity.ags() == ags
        && known.identity.publisher() != snapshot.own_id()
        && known.head.is_some()
}

fn no_old_catalog(name: &str) -> Failure {
    Failure::new(
        ErrorCode::NotFound,
        msg!("error-not_found-old_catalog", name),
    )
    .hint(msg!("hint-not_found-old_catalog"))
}

struct Copier<'a> {
    snapshot: &'a Snapshot,
    db: &'a StoreReader,
    own: &'a KnownPublisher,
    old: &'a KnownPublisher,
    today: String,
    /// Sequence number of the head to be signed.
    seq: u64,
    /// References to the original and the copy of each entry copied so far, keyed by the original's
    /// slug.
    copied: BTreeMap<Slug, (EntryRef, EntryRef)>,
    change_set: ChangeSet,
    outcome: Outcome,
}

impl Copier<'_> {
    /// Selects the entries to copy: those in `named`, or all if it is empty. Skips entries that
    /// were already copied.
    fn select(&mut self, named: &[String]) -> Result<BTreeMap<Slug, (EntryRef, Entry)>, Failure> {
        let old = self.old.identity.publisher();

        let mut selected = BTreeMap::new();
        let mut unknown: Vec<&String> = named.iter().collect();
        for leaf in self.db.leaves(&old).map_err(read_failure)? {
            let Some((reference, entry)) = self.live_entry(self.old, leaf.slug())? else {
                continue;
            };
            let slug = leaf.slug();
            unknown.retain(|name| *name != slug.as_str());
            // The recalls of a former member do not count for the copy, so they go with their entry.
            let recalled = entry.recall().and_then(|recall| recall.about());
            let is_named = |slug: &Slug| named.iter().any(|name| name == slug.as_str());
            let is_selected = named.is_empty()
                || is_named(slug)
                || recalled.is_some_and(|about| is_named(about.slug()));
            // A withdrawn copy counts too, so that it is not made again.
            let own_leaf = self.db.leaf(&self.snapshot.own_id(), slug);
            if own_leaf.map_err(read_failure)?.is_some() {
                if let Some((new, copy)) = self.live_entry(self.own, slug)? {
                    if is_selected {
                        self.outcome
                            .entries
                            .push((EntryKey::new(old, slug.clone()), copy));
                    }
                    self.copied.insert(slug.clone(), (reference, new));
                }
            } else if is_selected && self.is_transferable(&entry) {
                selected.insert(slug.clone(), (reference, entry));
            }
        }

        match unknown.first() {
            Some(name) => Err(Failure::new(
                ErrorCode::NotFound,
                msg!("error-not_found-ref", ref = format!("{}/{name}", self.old.slug())),
            )),
            None => Ok(selected),
        }
    }

    fn is_transferable(&self, entry: &Entry) -> bool {
        let derived = &self.snapshot.derived;
        match entry.kind() {
            Some(kind) if schema::of(kind).singleton => false,
            Some(Kind::Adoption) => Adoption::from_entry(self.old.identity.publisher(), 0, entry)
                .is_some_and(|adoption| {
                    let about = derived.current_key(&adoption.target);
                    let mut adoptions = derived.adoptions_of(&about).into_iter();
                    about.publisher != self.snapshot.own_id()
                        && adoptions.all(|adoption| adoption.adopter != self.snapshot.own_id())
                }),
            _ => true,
        }
    }

    fn live_entry(
        &self,
        publisher: &KnownPublisher,
        slug: &Slug,
    ) -> Result<Option<(EntryRef, Entry)>, Failure> {
        let id = publisher.identity.publisher();
        let Some(leaf) = self.db.leaf(&id, slug).map_err(read_failure)? else {
            return Ok(None);
        };
        let Some((digest, _)) = leaf.entry() else {
            return Ok(None);
        };
        let entry = load_revision(self.db, &digest).map_err(read_failure)?;
        let reference = EntryRef::new(id, slug.clone(), leaf.rev(), digest);
        Ok(entry.map(|entry| (reference.with_ags(publisher.identity.ags()), entry)))
    }

    /// Copies entries in dependency order. A reference pins the digest of its target, so the target
    /// must be copied first.
    fn copy_all(&mut self, mut pending: BTreeMap<Slug, (EntryRef, Entry)>) -> Result<(), Failure> {
        while !pending.is_empty() {
            for slug in self.ready(&pending) {
                if let Some((reference, entry)) = pending.remove(&slug) {
                    self.copy(&reference, &entry)?;
                }
            }
        }
        Ok(())
    }

    /// Returns the `pending` entries to copy next: those that refer to no pending one.
    fn ready(&self, pending: &BTreeMap<Slug, (EntryRef, Entry)>) -> Vec<Slug> {
        let old = self.old.identity.publisher();
        let is_pending = |to: &EntryRef| to.publisher() == old && pending.contains_key(to.slug());
        let mut ready: Vec<Slug> = pending
            .iter()
            .filter(|(_, (_, entry))| !references(entry.root()).iter().any(is_pending))
            .map(|(slug, _)| slug.clone())
            .collect();
        if ready.is_empty() {
            // The remaining entries form a cycle. Break it by letting one reference keep pointing
            // to the old entry. Readers are redirected from there to the copy.
            ready.extend(pending.keys().next().cloned());
        }
        ready
    }

    fn copy(&mut self, old: &EntryRef, entry: &Entry) -> Result<(), Failure> {
        let writer = self.own.writer();
        let copy = Entry::parse(&self.rewrite(entry).encode())
            .ok()
            .filter(|copy| {
                copy.conformance_with(ValidationContext::default().with_author(&writer))
                    == Conformance::Conforming
            });
        let Some(copy) = copy else {
            self.outcome.skipped.push(old.slug().to_string());
            return Ok(());
        };

        let new = EntryRef::new(writer.id(), copy.slug().clone(), self.seq, copy.digest());
        let pair = (old.clone(), new.with_ags(writer.ags()));
        self.copied.insert(old.slug().clone(), pair);
        self.change_set.put(&copy, None);
        self.outcome
            .entries
            .push((EntryKey::new(old.publisher(), old.slug().clone()), copy));
        Ok(())
    }

    fn rewrite(&self, entry: &Entry) -> Tree {
        let mut root = self.repin(entry.root());
        root.insert("modified", Tree::from(self.today.as_str()));
        Tree::Map(root)
    }

    /// Returns a copy of `map` whose references point to our copies instead of the original
    /// entries.
    ///
    /// An `about` reference is left unchanged if it points to an outdated version.
    fn repin(&self, map: &TreeMap) -> TreeMap {
        let mut copy = TreeMap::default();
        for (key, value) in map.iter() {
            copy.insert(key, self.repin_value(key, value));
        }
        copy
    }

    fn repin_value(&self, key: &str, value: &Tree) -> Tree {
        match value {
            Tree::List(items) => Tree::List(
                items
                    .iter()
                    .map(|item| self.repin_value(key, item))
                    .collect(),
            ),
            Tree::Map(map) => match self.repinned(key, map) {
                Some(new) => new.to_tree(),
                None => Tree::Map(self.repin(map)),
            },
            other => other.clone(),
        }
    }

    /// Returns the reference to our copy, if `map` is a reference that should point to it.
    fn repinned(&self, key: &str, map: &TreeMap) -> Option<EntryRef> {
        let to = EntryRef::from_map(map)?;
        let (old, new) = self.copied.get(to.slug())?;
        let digest = |to: &EntryRef| to.pin().map(|(_, digest)| digest);
        let is_outdated = to.pin().is_some() && digest(&to) != digest(old);
        if to.publisher() != old.publisher() || (key == "about" && is_outdated) {
            return None;
        }

        let pin = to.pin().and(new.pin());
        Some(new.clone().with_pin(pin))
    }
}

fn references(map: &TreeMap) -> Vec<EntryRef> {
    let values = map
        .iter()
        .flat_map(|(_, value)| std::iter::once(value).chain(value.items()));
    let nested = values.filter_map(Tree::as_map).flat_map(references);
    EntryRef::from_map(map).into_iter().chain(nested).collect()
}
