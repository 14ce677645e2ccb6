//! Builds [`Derived`] from the store at startup, and updates it after each stored change. The
//! update happens before the change is announced.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::num::NonZero;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, LazyLock};
use std::thread;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_catalog::{Leaf, parse_head};
use kreisnetz_entries::Vouch;
use kreisnetz_entries::entry::{Entry, SanitisedEntry};
use kreisnetz_entries::kind::Kind;
use kreisnetz_identity::{Digest, PublisherId, Timestamp};
use kreisnetz_store::StoreReader;
use memchr::memmem::Finder;

use super::known_publisher::ISSUED_MAX;
use super::succession::Lineage;
use super::{Adoption, Derived, KnownPublisher, Postdated, Recall, Referrer, Subject};
use kreisnetz_home::store::read_failure;
use kreisnetz_system::panics::catch_silently;

/// Maximum number of threads that read the store at startup.
const THREADS_MAX: usize = 4;
/// Minimum number of publishers to scan per thread.
const PUBLISHERS_PER_THREAD_MIN: usize = 32;

/// Quickly checks whether an encoded asset may be a mirror or be about another entry.
fn may_be_linked(bytes: &[u8]) -> bool {
    static KEYS: LazyLock<[Finder<'_>; 2]> =
        LazyLock::new(|| [b"\x66mirror".as_slice(), b"\x65about"].map(Finder::new));
    KEYS.iter().any(|key| key.find(bytes).is_some())
}

/// Builds the derived state from the entire store.
pub fn derive(reader: &StoreReader) -> Result<Derived, Failure> {
    let former = Arc::new(reader.former_members().map_err(read_failure)?);
    let mut derived = Derived {
        former,
        ..Derived::default()
    };

    let (publishers, mut relevant) = scan_in_parallel(reader)?;
    // Which recalls of a former member are loaded depends on the adoptions.
    relevant.sort_by_key(|(publisher, _)| derived.former.contains_key(publisher));
    for known in publishers {
        derived.publishers.insert(known.identity.publisher(), known);
    }

    for (publisher, leaves) in relevant {
        for leaf in leaves {
            let subject = (publisher, leaf.slug().clone());
            update_entry(
                &subject,
                Some(&leaf),
                &BTreeMap::new(),
                &mut derived,
                reader,
            )?;
        }
    }
    Ok(derived)
}

/// The leaves that affect the derived state, sorted by publisher.
type RelevantLeaves = Vec<(PublisherId, Vec<Leaf>)>;

/// Scans all publishers in parallel. Speed matters, because every command waits for this scan when
/// the node is not running.
fn scan_in_parallel(
    reader: &StoreReader,
) -> Result<(Vec<KnownPublisher>, RelevantLeaves), Failure> {
    let publishers = reader.publishers().map_err(read_failure)?;
    let next = AtomicUsize::new(0);
    let work = || -> Result<Vec<KnownPublisher>, Failure> {
        std::iter::from_fn(|| publishers.get(next.fetch_add(1, Ordering::Relaxed)))
            .filter_map(|publisher| read_publisher(publisher, reader).transpose())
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
        // The helpers verify signatures in the meantime.
        let leaves = relevant_leaves(&publishers, reader)?;
        let mut scanned = work()?;
        for helper in helpers {
            // redb panics on some kinds of damage.
            let result = helper.join().ok().flatten();
            scanned.extend(result.ok_or(ErrorCode::StoreDamaged)??);
        }
        Ok((scanned, leaves))
    })
}

fn relevant_leaves(
    publishers: &[PublisherId],
    reader: &StoreReader,
) -> Result<RelevantLeaves, Failure> {
    let is_relevant = |bytes: &[u8]| needs_upgrade(bytes) || may_be_linked(bytes);
    let relevant = reader.find_entries(is_relevant).map_err(read_failure)?;
    let read = |publisher: &PublisherId| {
        let mut leaves = reader.leaves(publisher).map_err(read_failure)?;
        leaves.retain(|leaf| {
            let is_relevant = |(digest, _)| relevant.contains(&digest);
            affects_derived(leaf.kind()) || leaf.entry().is_some_and(is_relevant)
        });
        leaves.shrink_to_fit();
        Ok((*publisher, leaves))
    };
    publishers.iter().map(read).collect()
}

/// Reads and verifies a publisher's identity and head.
fn read_publisher(
    publisher: &PublisherId,
    reader: &StoreReader,
) -> Result<Option<KnownPublisher>, Failure> {
    let Some(identity) = reader.identity(publisher).map_err(read_failure)? else {
        return Ok(None);
    };
    let head = reader.head_with_identity(&identity).map_err(read_failure)?;
    let conflict = reader.conflict(&identity).map_err(read_failure)?;
    let epoch = head.as_ref().map(|head| head.epoch);
    let issued = signing_times(publisher, epoch, reader)?;

    let postdated = reader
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
    reader: &StoreReader,
) -> Result<BTreeMap<u64, Timestamp>, Failure> {
    let history = reader
        .history(publisher, ISSUED_MAX)
        .map_err(read_failure)?;
    // Oldest first, so that the higher-ranked head wins if two share a sequence number.
    let issued = history
        .iter()
        .rev()
        .filter_map(|bytes| parse_head(bytes).ok())
        .filter(|head| Some(head.claims().epoch) == epoch)
        .map(|head| (head.claims().seq, head.claims().issued));
    Ok(issued.collect())
}

/// Whether entries of this kind affect the derived state.
fn affects_derived(kind: &str) -> bool {
    matches!(
        kind.parse(),
        Ok(Kind::Adoption
            | Kind::County
            | Kind::Offer
            | Kind::Recall
            | Kind::Report
            | Kind::Service
            | Kind::Vouch)
    )
}

/// Whether a change to this entry may affect the derived state.
fn needs_update(subject: &Subject, kind: Option<&str>, derived: &Derived) -> bool {
    let is_indexed = derived.adoptions.contains(subject)
        || derived.referrers.by_entry(subject).is_some()
        || derived.products.key(subject).is_some()
        || derived.recalls.contains(subject)
        || derived.vouches.by_entry(subject).is_some()
        || derived.succession.predecessors(&subject.0).next().is_some();
    kind.is_none_or(affects_derived) || subject.1.as_str() == Kind::County.name() || is_indexed
}

/// Updates `derived` after `subject` has changed to `live`.
fn update_statements(
    subject: &Subject,
    live: Option<(&Leaf, Entry)>,
    derived: &mut Derived,
    reader: &StoreReader,
) -> Result<(), Failure> {
    let Some(known) = derived.publisher(&subject.0).cloned() else {
        return Ok(());
    };

    // Admission must not depend on conformance, which varies between program versions.
    let vouch = live
        .as_ref()
        .filter(|(leaf, _)| leaf.kind() == Kind::Vouch.name());
    let vouch = vouch.and_then(|(_, entry)| Vouch::from_entry(entry));

    let is_former = derived.former.contains_key(&subject.0);
    let found = live.and_then(|(leaf, entry)| Some((leaf, readable(&known, entry)?)));
    let found = found.filter(|(_, entry)| !is_former || outlives_membership(entry, derived));
    let entry = found.as_ref().map(|(_, entry)| entry);

    if subject.1.as_str() == Kind::County.name() {
        update_county(&known, subject.0, entry, derived, reader)?;
    }
    update_continues(&known, subject, derived, reader)?;

    derived.vouches.set(subject, vouch);
    let recall = entry.and_then(|entry| Recall::from_entry(subject.0, entry));
    derived.recalls.set(subject, recall);
    derived.products.set(subject, entry);

    let adoption = found
        .as_ref()
        .and_then(|(leaf, entry)| Adoption::from_entry(subject.0, leaf.rev(), entry));
    match adoption {
        Some((about, adoption)) => derived.adoptions.insert(about, adoption),
        None => derived.adoptions.remove(subject),
    }

    let referrer = entry.and_then(|entry| Referrer::from_entry(subject, entry));
    derived.referrers.set(subject, referrer);
    Ok(())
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
    !derived.adoptions.for_subject(&recalled).is_empty()
}

/// Updates `derived` after the `county` entry of `publisher` has changed to `entry`.
fn update_county(
    known: &KnownPublisher,
    publisher: PublisherId,
    entry: Option<&Entry>,
    derived: &mut Derived,
    reader: &StoreReader,
) -> Result<(), Failure> {
    let county = entry.and_then(|entry| entry.county());
    let lineage = county
        .as_ref()
        .map(Lineage::from_county)
        .unwrap_or_default();
    if derived.succession.set_lineage(publisher, lineage) {
        // A `continues` field counts only while its publisher declares a predecessor.
        for leaf in reader.leaves(&publisher).map_err(read_failure)? {
            update_continues(known, &(publisher, leaf.slug().clone()), derived, reader)?;
        }
    }

    let has_left = county.is_some_and(|county| county.left().is_some());
    let confirmed_on = county.and_then(|county| county.confirmed_on());
    derived.publishers.entry(publisher).and_modify(|known| {
        known.confirmed_on = confirmed_on;
        known.has_left = has_left;
    });
    Ok(())
}

/// Reads the `continues` field of the entry `subject`, and records the entry it points to as the
/// predecessor.
fn update_continues(
    known: &KnownPublisher,
    subject: &Subject,
    derived: &mut Derived,
    reader: &StoreReader,
) -> Result<(), Failure> {
    let entry = match derived.succession.predecessors(&subject.0).next() {
        Some(_) => readable_entry(known, subject, reader)?,
        None => None,
    };
    let target = entry.and_then(|(_, entry)| entry.continues());
    derived.succession.set_continues(subject, target);
    Ok(())
}

/// Updates `derived` after `subject` has changed to `leaf`. `received` has entries that need not be
/// read from the store.
pub(crate) fn update_entry(
    subject: &Subject,
    leaf: Option<&Leaf>,
    received: &BTreeMap<Digest, Vec<u8>>,
    derived: &mut Derived,
    reader: &StoreReader,
) -> Result<(), Failure> {
    let is_needed = needs_update(subject, leaf.map(Leaf::kind), derived);
    let is_member = !derived.former.contains_key(&subject.0);
    let is_vouch = leaf.is_some_and(|leaf| leaf.kind() == Kind::Vouch.name());
    let bytes = entry_bytes(leaf, received, reader)?;

    // Vouches never count as unsupported, because admission accepts vouches of any version.
    if is_member && !is_vouch && bytes.as_deref().is_some_and(needs_upgrade) {
        derived.unsupported.insert(subject.clone());
    } else {
        derived.unsupported.remove(subject);
    }

    if is_needed || (is_member && bytes.as_deref().is_some_and(may_be_linked)) {
        let entry = bytes.and_then(|bytes| Entry::parse(&bytes).ok());
        update_statements(subject, leaf.zip(entry), derived, reader)?;
    }
    Ok(())
}

/// Returns the encoded entry of a live leaf, from `received` or else from the store.
fn entry_bytes<'a>(
    leaf: Option<&Leaf>,
    received: &'a BTreeMap<Digest, Vec<u8>>,
    reader: &StoreReader,
) -> Result<Option<Cow<'a, [u8]>>, Failure> {
    let Some((digest, _)) = leaf.and_then(Leaf::entry) else {
        return Ok(None);
    };
    if let Some(bytes) = received.get(&digest) {
        return Ok(Some(Cow::Borrowed(bytes.as_slice())));
    }
    let stored = reader.entry(&digest).map_err(read_failure)?;
    Ok(stored.map(Cow::from))
}

/// Whether the encoded entry needs a newer version of this program.
fn needs_upgrade(bytes: &[u8]) -> bool {
    static CRIT: LazyLock<Finder<'_>> = LazyLock::new(|| Finder::new(b"\x64crit"));

    let is_plain = matches!(bytes, [_, 0x61, b'v', 1, ..]) && CRIT.find(bytes).is_none();
    !is_plain && Entry::parse(bytes).is_ok_and(|entry| entry.needs_upgrade())
}

/// Loads an entry without its unknown and invalid fields. Returns `None` if it is unavailable.
pub fn readable_entry(
    known: &KnownPublisher,
    subject: &Subject,
    reader: &StoreReader,
) -> Result<Option<(Leaf, Entry)>, Failure> {
    let Some(leaf) = reader.leaf(&subject.0, &subject.1).map_err(read_failure)? else {
        return Ok(None);
    };
    let Some((digest, _)) = leaf.entry() else {
        return Ok(None);
    };
    let Some(bytes) = reader.entry(&digest).map_err(read_failure)? else {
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
