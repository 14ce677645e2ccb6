//! Builds [`Derived`] from the store at startup, and updates it after each stored change. The
//! update happens before the change is announced.

use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZero;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_catalog::{Leaf, VerifiedUpdate, parse_head};
use kreisnetz_entries::entry::{Entry, SanitisedEntry};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::{EntryKey, Slug, Vouch};
use kreisnetz_home::Home;
use kreisnetz_home::panics::catch_silently;
use kreisnetz_home::store::read_failure;
use kreisnetz_identity::{Digest, PublisherId, Timestamp};
use kreisnetz_store::StoreReader;
use serde::{Deserialize, Serialize};

use super::cache::{self, Fingerprint, Parts, ReceivedParts};
use super::known_publisher::ISSUED_MAX;
use super::row::ListedRelease;
use super::{Derived, KnownPublisher, Postdated, Recall, Row};

/// Maximum number of threads that read the store at startup.
const THREADS_MAX: usize = 4;
/// Minimum number of publishers to scan per thread.
const PUBLISHERS_PER_THREAD_MIN: usize = 32;

struct ScannedCatalog {
    known: KnownPublisher,
    fingerprint: Fingerprint,
    statements: Vec<(Slug, Statement)>,
}

/// What one entry adds to the derived state. It depends on no other catalog, so any thread can read it.
#[derive(Default, Deserialize, Serialize)]
struct Statement {
    is_unsupported: bool,
    vouch: Option<Box<Vouch>>,
    row: Option<Box<Row>>,
    release: Option<Box<ListedRelease>>,
    /// The encoded entry, if it is a readable profile or recall.
    entry: Option<Vec<u8>>,
}

impl Statement {
    fn read(known: &KnownPublisher, leaf: &Leaf, bytes: &[u8], is_former: bool) -> Self {
        let mut statement = Self::default();
        let Ok(entry) = Entry::parse(bytes) else {
            return statement;
        };
        // Admission accepts vouches of any version, and must not depend on their conformance.
        if leaf.kind() == Kind::Vouch.name() {
            statement.vouch = Vouch::from_entry(&entry).map(Box::new);
        } else {
            statement.is_unsupported = !is_former && entry.needs_upgrade();
        }

        let Some(entry) = readable(known, entry) else {
            return statement;
        };
        if entry.release().is_some() {
            if !is_former {
                statement.release = ListedRelease::new(leaf.rev(), &entry).map(Box::new);
            }
            return statement;
        }
        if entry.county().is_some() || entry.recall().is_some() {
            statement.entry = Some(bytes.to_vec());
        }
        if statement.entry.is_some() || !is_former {
            statement.row = Some(Box::new(Row::new(
                known.identity.publisher(),
                leaf.rev(),
                &entry,
            )));
        }

        statement
    }
}

/// Builds the derived state from the entire store.
pub fn derive(db: &StoreReader) -> Result<Derived, Failure> {
    combine(scan_in_parallel(db, &Parts::new())?, db)
}

/// Like [`derive()`], but reads only the entries of catalogs that have changed since the last call.
/// Every identity and head is still verified.
pub fn derive_cached(db: &StoreReader, home: &Home) -> Result<Derived, Failure> {
    let content = cache::read(home).unwrap_or_default();
    let cached = cache::decode(&content);
    let catalogs = scan_in_parallel(db, &cached)?;

    let is_current = catalogs.len() == cached.len()
        && catalogs
            .iter()
            .all(|catalog| cached.contains_key(&catalog.fingerprint));
    if !is_current {
        let encoded: Vec<_> = catalogs
            .iter()
            .map(|catalog| (catalog.fingerprint, cache::encode(&catalog.statements)))
            .collect();
        let parts = encoded
            .iter()
            .map(|(fingerprint, part)| (*fingerprint, part.as_slice()));
        cache::write(home, &parts.collect());
    }
    combine(catalogs, db)
}

fn combine(mut catalogs: Vec<ScannedCatalog>, db: &StoreReader) -> Result<Derived, Failure> {
    let id = |catalog: &ScannedCatalog| catalog.known.identity.publisher();
    let mut derived = Derived {
        publishers: catalogs
            .iter()
            .map(|catalog| (id(catalog), catalog.known.clone()))
            .collect(),
        former: Arc::new(db.former_members().map_err(read_failure)?),
        omitted: Arc::new(db.omitted_entries().map_err(read_failure)?),
        ..Derived::default()
    };

    // Which recalls of a former member are loaded depends on the adoptions.
    catalogs.sort_by_key(|catalog| (derived.former.contains_key(&id(catalog)), id(catalog)));
    for catalog in catalogs {
        let publisher = id(&catalog);
        for (slug, statement) in catalog.statements {
            apply(
                &catalog.known,
                &EntryKey::new(publisher, slug),
                statement,
                &mut derived,
            );
        }
    }
    Ok(derived)
}

/// Scans all publishers in parallel. Speed matters, because every command waits for this scan when
/// the node is not running.
fn scan_in_parallel(db: &StoreReader, cached: &Parts<'_>) -> Result<Vec<ScannedCatalog>, Failure> {
    let publishers = db.publishers().map_err(read_failure)?;
    let former = db.former_members().map_err(read_failure)?;
    let next = AtomicUsize::new(0);
    let work = || -> Result<Vec<ScannedCatalog>, Failure> {
        std::iter::from_fn(|| publishers.get(next.fetch_add(1, Ordering::Relaxed)))
            .filter_map(|publisher| {
                scan_catalog(publisher, former.contains_key(publisher), cached, db).transpose()
            })
            .collect()
    };

    let threads = thread::available_parallelism().map_or(1, NonZero::get);
    let threads = threads
        .min(THREADS_MAX)
        .min(publishers.len() / PUBLISHERS_PER_THREAD_MIN);
    thread::scope(|scope| {
        // If a thread cannot be spawned, the others do its share.
        let spawn = |_| thread::Builder::new().spawn_scoped(scope, || catch_silently(work));
        let helpers: Vec<_> = (1..threads).flat_map(spawn).collect();
        let mut scanned = work()?;
        for helper in helpers {
            // redb panics on some kinds of damage.
            let result = helper.join().ok().flatten();
            scanned.extend(result.ok_or(ErrorCode::StoreDamaged)??);
        }
        Ok(scanned)
    })
}

fn scan_catalog(
    publisher: &PublisherId,
    is_former: bool,
    cached: &Parts<'_>,
    db: &StoreReader,
) -> Result<Option<ScannedCatalog>, Failure> {
    let Some(known) = read_publisher(publisher, db)? else {
        return Ok(None);
    };
    let blocked = db.blocked_slugs(publisher).map_err(read_failure)?;
    let fingerprint = fingerprint_of(&known, &blocked, is_former);

    let statements = match cached
        .get(&fingerprint)
        .map(|part| postcard::from_bytes(part))
    {
        Some(Ok(statements)) => statements,
        _ => read_statements(&known, is_former, db)?,
    };
    Ok(Some(ScannedCatalog {
        known,
        fingerprint,
        statements,
    }))
}

/// Hashes all that the statements of a catalog depend on.
fn fingerprint_of(
    known: &KnownPublisher,
    blocked: &BTreeSet<Slug>,
    is_former: bool,
) -> Fingerprint {
    let root = known.head.as_ref().map(|head| head.root);
    cache::fingerprint(&(known.identity.publisher(), root, blocked, is_former))
}

fn read_statements(
    known: &KnownPublisher,
    is_former: bool,
    db: &StoreReader,
) -> Result<Vec<(Slug, Statement)>, Failure> {
    let leaves = db
        .leaves(&known.identity.publisher())
        .map_err(read_failure)?;

    let mut statements = Vec::with_capacity(leaves.len());
    for (leaf, bytes) in leaves
        .iter()
        .zip(db.entries_of(&leaves).map_err(read_failure)?)
    {
        if let Some(bytes) = bytes.map_err(read_failure)? {
            statements.push((
                leaf.slug().clone(),
                Statement::read(known, leaf, &bytes, is_former),
            ));
        }
    }
    Ok(statements)
}

/// Reads and verifies a publisher's identity and head.
fn read_publisher(
    publisher: &PublisherId,
    db: &StoreReader,
) -> Result<Option<KnownPublisher>, Failure> {
    let Some(identity) = db.identity(publisher).map_err(read_failure)? else {
        return Ok(None);
    };
    let head = db.head_with_identity(&identity).map_err(read_failure)?;
    let conflict = db.conflict(&identity).map_err(read_failure)?;
    let epoch = head.as_ref().map(|head| head.epoch);
    let issued = signing_times(publisher, epoch, db)?;

    let postdated = db
        .peer_state(&Postdated::key(publisher))
        .map_err(read_failure)?;
    let mut known = KnownPublisher {
        postdated: postdated.and_then(|bytes| serde_json::from_slice(&bytes).ok()),
        head,
        issued: Arc::new(issued),
        ..KnownPublisher::new(Arc::new(identity))
    };
    if let Some(conflict) = conflict {
        known.set_conflict(conflict);
    }
    Ok(Some(known))
}

/// Returns when the publisher signed its latest heads of `epoch`, by sequence number.
fn signing_times(
    publisher: &PublisherId,
    epoch: Option<u64>,
    db: &StoreReader,
) -> Result<BTreeMap<u64, Timestamp>, Failure> {
    let history = db.history(publisher, ISSUED_MAX).map_err(read_failure)?;
    // Oldest first, so that the higher-ranked head wins if two share a sequence number.
    let issued = history
        .iter()
        .rev()
        .filter_map(|bytes| parse_head(bytes).ok())
        .filter(|head| Some(head.claims().epoch) == epoch)
        .map(|head| (head.claims().seq, head.claims().issued));
    Ok(issued.collect())
}

/// Updates `derived` after `entry_key` has changed to `statement`.
fn apply(
    known: &KnownPublisher,
    entry_key: &EntryKey,
    statement: Statement,
    derived: &mut Derived,
) {
    let Statement {
        is_unsupported,
        vouch,
        mut row,
        release,
        entry,
    } = statement;
    let mut entry = entry.and_then(|bytes| readable(known, Entry::parse(&bytes).ok()?));
    if is_unsupported {
        derived.unsupported.insert(entry_key.clone());
    } else {
        derived.unsupported.remove(entry_key);
    }
    if entry.as_ref().is_some_and(|entry| {
        derived.former.contains_key(&entry_key.publisher) && !outlives_membership(entry, derived)
    }) {
        entry = None;
        row = None;
    }

    if entry_key.slug.as_str() == Kind::County.name() {
        update_county(entry_key.publisher, entry.as_ref(), derived);
    }
    derived.vouches.set(entry_key, vouch.map(|vouch| *vouch));
    derived.recalls.set(
        entry_key,
        entry.and_then(|entry| Recall::from_entry(entry_key.publisher, &entry)),
    );

    let has_changed_release = derived.releases.remove(entry_key).is_some() || release.is_some();
    if has_changed_release
        || row.as_ref().is_some_and(|row| {
            row.kind == Some(Kind::Asset)
                && derived.releases.releases_of(entry_key).next().is_some()
        })
    {
        derived.unlinked.insert(entry_key.asset());
    }
    if let Some(release) = release {
        derived.releases.insert(entry_key.clone(), release.into());
    }
    derived.set_row(entry_key, row.map(|row| *row));
}

/// Of a former member, only the profile, the vouches and the recalls that concern an adopter count.
/// Returns whether `entry` is the profile or such a recall.
fn outlives_membership(entry: &Entry, derived: &Derived) -> bool {
    if entry.county().is_some() {
        return true;
    }
    let Some(about) = entry.recall().and_then(|recall| recall.about()) else {
        return false;
    };
    let recalled = derived.resolve(&about);
    !derived.adoptions_of(&recalled).is_empty()
}

/// Updates `derived` after the `county` entry of `publisher` has changed to `entry`.
fn update_county(publisher: PublisherId, entry: Option<&Entry>, derived: &mut Derived) {
    let county = entry.and_then(|entry| entry.county());
    let has_left = county.is_some_and(|county| county.left().is_some());
    derived.publishers.entry(publisher).and_modify(|known| {
        known.has_left = has_left;
    });
}

/// Applies a stored catalog update to `derived`. [`Derived::relink`] must follow.
pub(crate) fn apply_update(
    update: &VerifiedUpdate,
    derived: &mut Derived,
    db: &StoreReader,
    received: Option<&mut ReceivedParts>,
) -> Result<(), Failure> {
    let publisher = update.head().publisher;
    let blocked = db.blocked_slugs(&publisher).map_err(read_failure)?;
    // The store may have omitted further entries: lost ones, and the releases of a blocked asset.
    for slug in &blocked {
        let entry_key = EntryKey::new(publisher, slug.clone());
        if !derived.omitted.contains(&entry_key) {
            Arc::make_mut(&mut derived.omitted).insert(entry_key);
        }
    }

    let Some(known) = derived.publisher(&publisher).cloned() else {
        return Ok(());
    };
    let is_former = derived.former.contains_key(&publisher);
    let mut statements = Vec::with_capacity(update.changed().len());
    for leaf in update.changed() {
        let statement = if blocked.contains(leaf.slug()) {
            Statement::default()
        } else {
            read_statement(&known, leaf, is_former, update.entries(), db)?
        };
        statements.push((leaf.slug().clone(), statement));
    }

    if let Some(ReceivedParts(parts)) = received {
        if statements.len() == update.leaves().len() && blocked.is_empty() {
            let fingerprint = fingerprint_of(&known, &blocked, is_former);
            parts.insert(publisher, (fingerprint, cache::encode(&statements)));
        } else {
            // The earlier part may have the text of an entry that this update erases.
            parts.remove(&publisher);
        }
    }

    for slug in update.removed() {
        statements.push((slug.clone(), Statement::default()));
    }
    for (slug, statement) in statements {
        apply(&known, &EntryKey::new(publisher, slug), statement, derived);
    }
    Ok(())
}

/// Updates `derived` after `entry_key` has changed to `leaf`. `received` has entries that need not be
/// read from the store.
pub(crate) fn update_entry(
    entry_key: &EntryKey,
    leaf: Option<&Leaf>,
    received: &BTreeMap<Digest, Vec<u8>>,
    derived: &mut Derived,
    db: &StoreReader,
) -> Result<(), Failure> {
    let Some(known) = derived.publisher(&entry_key.publisher).cloned() else {
        return Ok(());
    };
    let is_former = derived.former.contains_key(&entry_key.publisher);
    let statement = match leaf {
        Some(leaf) => read_statement(&known, leaf, is_former, received, db)?,
        None => Statement::default(),
    };
    apply(&known, entry_key, statement, derived);
    Ok(())
}

/// Reads the entry of `leaf` from `received`, or else from the store.
fn read_statement(
    known: &KnownPublisher,
    leaf: &Leaf,
    is_former: bool,
    received: &BTreeMap<Digest, Vec<u8>>,
    db: &StoreReader,
) -> Result<Statement, Failure> {
    let Some((digest, _)) = leaf.entry() else {
        return Ok(Statement::default());
    };
    let read = |bytes: &[u8]| Statement::read(known, leaf, bytes, is_former);
    if let Some(bytes) = received.get(&digest) {
        return Ok(read(bytes));
    }
    let stored = db.entry(&digest).map_err(read_failure)?;
    Ok(stored.as_deref().map(read).unwrap_or_default())
}

/// Loads an entry without its unknown and invalid fields. Returns `None` if it is unavailable.
pub fn readable_entry(
    known: &KnownPublisher,
    entry_key: &EntryKey,
    db: &StoreReader,
) -> Result<Option<(Leaf, Entry)>, Failure> {
    let Some(leaf) = db
        .leaf(&entry_key.publisher, &entry_key.slug)
        .map_err(read_failure)?
    else {
        return Ok(None);
    };
    let Some((digest, _)) = leaf.entry() else {
        return Ok(None);
    };
    let Some(bytes) = db.entry(&digest).map_err(read_failure)? else {
        return Ok(None);
    };
    let entry = Entry::parse(&bytes)
        .ok()
        .and_then(|entry| readable(known, entry));
    Ok(entry.map(|entry| (leaf, entry)))
}

fn readable(known: &KnownPublisher, entry: Entry) -> Option<Entry> {
    let SanitisedEntry { entry, status } = entry.read(&known.writer());
    status.is_readable().then_some(entry)
}
