//! `publish --from`: copies the entries of our county's earlier identity into our catalog.
//!
//! Entries are copied in their signed form, so dangling references do not block the copy. The
//! copies list the same files, which the node fetches before signing.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{ApiResponse, PublishData, PublishRequest, Warning};
use kreisnetz_catalog::{Change, Content, Leaf, Position};
use kreisnetz_entries::entry::{Conformance, Entry, EntryRef};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::ValidationContext;
use kreisnetz_entries::tree::{Tree, TreeMap};
use kreisnetz_entries::{EntryKey, Slug, schema};
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::derived::{Adoption, KnownPublisher, NamingError};
use kreisnetz_replica::{Snapshot, load_revision, naming_failure};
use kreisnetz_store::StoreReader;

use super::plan::Plan;
use super::{Announce, Authoring, PlanSources};
use crate::plan::{ChangeSet, EntryChange, Origin};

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
        copied: BTreeSet::new(),
        change_set: ChangeSet::default(),
        outcome: Outcome::default(),
    };

    for entry in copier.select(named)?.values() {
        copier.copy(entry);
    }

    let Copier {
        mut change_set,
        outcome,
        ..
    } = copier;

    change_set.origin = Origin::Inherit;
    change_set.changes.sort_by(|a, b| a.slug().cmp(b.slug()));
    if !change_set.changes.is_empty() {
        change_set
            .warnings
            .push(Warning::new(msg!("warning-copy_final")));
    }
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
        return previous_identity(snapshot, name);
    }

    let (_, old) = resolved.map_err(|error| naming_failure(name, error))?;
    if is_earlier_identity(snapshot, old) {
        return Ok(old);
    }

    Err(match old.identity.ags().zip(own.identity.ags()) {
        Some((old_ags, own_ags)) if old_ags == own_ags => no_old_catalog(name),
        // Most likely the user wants to take over one solution, so the hint explains that.
        _ => failure!("error-usage-other_county", name)
            .hint(msg!("hint-usage-other_county", name, old = %old.slug(), own = %own.slug())),
    })
}

/// Returns our earlier identity, if there is exactly one.
fn previous_identity<'v>(
    snapshot: &'v Snapshot,
    name: &str,
) -> Result<&'v KnownPublisher, Failure> {
    let earlier: Vec<_> = earlier_identities(snapshot).collect();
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

pub(crate) fn earlier_identities(snapshot: &Snapshot) -> impl Iterator<Item = &KnownPublisher> {
    let publishers = snapshot.derived.publishers.values();
    publishers.filter(move |known| is_earlier_identity(snapshot, known))
}

/// Whether `known` is another identity of our county, and has a catalog.
fn is_earlier_identity(snapshot: &Snapshot, known: &KnownPublisher) -> bool {
    snapshot.is_of_own_county(known)
        && known.identity.publisher() != snapshot.own_id()
        && known.head.is_some()
}

fn no_old_catalog(name: &str) -> Failure {
    failure!("error-not_found-old_catalog", name).hint(msg!("hint-not_found-old_catalog"))
}

struct Copier<'a> {
    snapshot: &'a Snapshot,
    db: &'a StoreReader,
    own: &'a KnownPublisher,
    old: &'a KnownPublisher,
    today: String,
    /// The slugs that have or get a copy.
    copied: BTreeSet<Slug>,
    change_set: ChangeSet,
    outcome: Outcome,
}

impl Copier<'_> {
    /// Selects the entries to copy: those in `named`, or all if it is empty. Skips entries that
    /// were already copied.
    fn select(&mut self, named: &[String]) -> Result<BTreeMap<Slug, Entry>, Failure> {
        let old = self.old.identity.publisher();

        let mut selected = BTreeMap::new();
        let mut withdrawn = BTreeSet::new();
        let mut unknown: Vec<&String> = named.iter().collect();
        for leaf in self.db.leaves(&old).map_err(read_failure)? {
            let slug = leaf.slug();
            let is_named = |slug: &Slug| named.iter().any(|name| name == slug.as_str());
            let Some(entry) = self.live_entry(self.old, slug)? else {
                if (named.is_empty() || is_named(&slug.asset())) && self.copy_tombstone(&leaf)? {
                    unknown.retain(|name| *name != slug.as_str());
                    withdrawn.insert(slug.clone());
                }
                continue;
            };
            unknown.retain(|name| *name != slug.as_str());
            // The recalls of a former member do not count for the copy, so they go with their entry.
            let recalled = entry.recall().and_then(|recall| recall.about());
            let is_selected = named.is_empty()
                || is_named(&slug.asset())
                || recalled.is_some_and(|about| is_named(about.slug()));
            // A withdrawn copy counts too, so that it is not made again.
            let own_leaf = self.db.leaf(&self.snapshot.own_id(), slug);
            if own_leaf.map_err(read_failure)?.is_some() {
                if let Some(copy) = self.live_entry(self.own, slug)? {
                    if is_selected {
                        self.outcome
                            .entries
                            .push((EntryKey::new(old, slug.clone()), copy));
                    }
                    self.copied.insert(slug.clone());
                }
            } else if is_selected && self.is_transferable(&entry) {
                // Releases go with their asset, which sorts before them.
                let asset = slug.asset();
                if *slug == asset || selected.contains_key(&asset) || withdrawn.contains(&asset) {
                    self.copied.insert(slug.clone());
                    selected.insert(slug.clone(), entry);
                }
            }
        }

        match unknown.first() {
            Some(name) => {
                Err(failure!("error-not_found-ref", ref = format!("{}/{name}", self.old.slug())))
            }
            None => Ok(selected),
        }
    }

    /// Copies the tombstone `leaf` if it still decides something, and returns whether it did.
    ///
    /// An erasure keeps its files from being published again. A withdrawn asset or release can still be
    /// recalled.
    fn copy_tombstone(&mut self, leaf: &Leaf) -> Result<bool, Failure> {
        let Content::Withdrawn { reason } = leaf.content() else {
            return Ok(false);
        };
        let slug = leaf.slug();
        let old = EntryKey::new(self.old.identity.publisher(), slug.clone());
        let own = self.db.leaf(&self.snapshot.own_id(), slug);
        // The store shows a blocked entry as a tombstone, although its publisher has signed none.
        let is_blocked = self.db.omitted_leaf(&old.publisher, slug);
        if own.map_err(read_failure)?.is_some() || is_blocked.map_err(read_failure)?.is_some() {
            return Ok(false);
        }
        let releases = self.db.release_leaves(&old).map_err(read_failure)?;
        if !leaf.is_erased() && slug.release_id().is_none() && releases.is_empty() {
            return Ok(false);
        }

        self.change_set.changes.push(EntryChange {
            change: Change::Tombstone {
                slug: slug.clone(),
                kind: leaf.kind().to_owned(),
                reason: reason.clone(),
            },
            kind: leaf.kind().into(),
            before: None,
            after: None,
        });
        self.copied.insert(slug.clone());
        Ok(true)
    }

    fn is_transferable(&self, entry: &Entry) -> bool {
        let derived = &self.snapshot.derived;
        match entry.kind() {
            // It is copied only if `init` could not sign a new one.
            Some(Kind::County) => true,
            Some(kind) if schema::of(kind).singleton => false,
            // A thief may have given it, and a copy would let its subject outlast the block.
            Some(Kind::Vouch) => false,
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
    ) -> Result<Option<Entry>, Failure> {
        let id = publisher.identity.publisher();
        let Some(leaf) = self.db.leaf(&id, slug).map_err(read_failure)? else {
            return Ok(None);
        };
        let Some((digest, _)) = leaf.entry() else {
            return Ok(None);
        };
        load_revision(self.db, &digest).map_err(read_failure)
    }

    fn copy(&mut self, entry: &Entry) {
        let writer = self.own.writer();
        let copy = Entry::parse(&self.rewrite(entry).encode())
            .ok()
            .filter(|copy| {
                copy.conformance_with(ValidationContext::default().with_author(&writer))
                    == Conformance::Conforming
            });
        let Some(copy) = copy else {
            self.outcome.skipped.push(entry.slug().to_string());
            return;
        };
        self.change_set.put(&copy, None);
        self.outcome.entries.push((
            EntryKey::new(self.old.identity.publisher(), entry.slug().clone()),
            copy,
        ));
    }

    fn rewrite(&self, entry: &Entry) -> Tree {
        let mut root = self.redirect(entry.root());
        root.insert("modified", Tree::from(self.today.as_str()));
        Tree::Map(root)
    }

    /// Returns a copy of `map` whose references point to our copies instead of the original
    /// entries.
    fn redirect(&self, map: &TreeMap) -> TreeMap {
        let mut copy = TreeMap::default();
        for (key, value) in map.iter() {
            copy.insert(key, self.redirect_value(value));
        }
        copy
    }

    fn redirect_value(&self, value: &Tree) -> Tree {
        match value {
            Tree::List(items) => {
                Tree::List(items.iter().map(|item| self.redirect_value(item)).collect())
            }
            Tree::Map(map) => match self.redirected(map) {
                Some(new) => new.to_tree(),
                None => Tree::Map(self.redirect(map)),
            },
            other => other.clone(),
        }
    }

    /// Returns the reference to our copy, if `map` is a reference that should point to it.
    fn redirected(&self, map: &TreeMap) -> Option<EntryRef> {
        let to = EntryRef::from_map(map)?;
        if to.publisher() != self.old.identity.publisher() || !self.copied.contains(to.slug()) {
            return None;
        }
        Some(
            EntryRef::new(self.own.identity.publisher(), to.slug().clone())
                .with_ags(self.own.identity.ags()),
        )
    }
}
