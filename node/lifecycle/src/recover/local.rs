//! Reads the local inputs of a recovery: the home, a backup or bundle, and the charter.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{BufReader, Seek};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use kreisnetz_address::Contact;
use kreisnetz_api::failure::{Cause, ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_bundle::{Bundle, Part};
use kreisnetz_catalog::{Chain, Head, Leaf};
use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::Entry;
use kreisnetz_identity::{Identity, PublicKey, PublisherId, Verified};
use kreisnetz_net::memory::NetworkMemory;
use kreisnetz_replica::load_revision;
use kreisnetz_store::{DeltaStream, OpenError, ReadError, StoreReader, first_late_seq};

use super::selection::NODE_SLUG;
use super::{Catalog, RecoverRequest};
use crate::backup::VerifiedBackup;
use kreisnetz_home::config::LoadedConfig;
use kreisnetz_home::store::{
    open_failure, open_reader, query_store, read_failure, read_own_identity,
};
use kreisnetz_home::{Home, charter_file, identity_file, io_failure, open_file};
use kreisnetz_replica::derived::{Derived, derive};

/// The data that could be read from the home.
#[derive(Debug, Default)]
pub(super) struct LocalState {
    pub(super) identity: Option<Identity>,
    pub(super) catalog: Option<Catalog>,
    /// Our catalog without the changes that another machine signed. `None` if no such changes were
    /// detected.
    pub(super) trusted: Option<Catalog>,
    /// The stored catalog of a later key, if `catalog` is the one that it has replaced.
    pub(super) successor: Option<Catalog>,
    /// The last heads that have led to `catalog`.
    pub(super) history: Vec<Verified<Head>>,
    /// Generation number of the home's signing key, if there is a key.
    pub(super) epoch: Option<u64>,
    /// Whether the home has the key that signed the stored catalog.
    pub(super) has_key: bool,
    /// The peers listed in the store.
    pub(super) contacts: Vec<Contact>,
    /// State computed from all stored catalogs. `None` if the store cannot be read.
    pub(super) derived: Option<Derived>,
    /// Whether the store must be replaced.
    pub(super) is_damaged: bool,
}

impl LocalState {
    /// Reads a home. The caller must hold its lock.
    pub(super) fn read(home: &Home, loaded: &LoadedConfig) -> Result<Self, Failure> {
        let mut state = Self::default();
        if home.store().exists() {
            match query_store(home, || state.read_store(home)) {
                Ok(()) => {}
                Err(failure) if is_store_unusable(&failure) => state.is_damaged = true,
                Err(failure) => return Err(failure),
            }
        }
        if state.identity.is_none() {
            state.identity = identity_file::read(&home.identity()).ok();
        }
        state.inspect_signing_key(&home.clone().with_credential(loaded.variables()));
        Ok(state)
    }

    /// Whether this home has had another head in the place of `head`. That proves a fork, also if later changes
    /// have covered all its traces in the leaves.
    pub(super) fn has_rival_of(&self, head: &Verified<Head>) -> bool {
        let is_rival = |own: &Verified<Head>| {
            own.position() == head.position() && own.digest() != head.digest()
        };
        self.history.iter().any(is_rival)
    }

    /// Returns the leaves that this home has signed although a key of `epoch` had already replaced its own.
    pub(super) fn signed_after_epoch(&self, epoch: u64) -> Vec<&Leaf> {
        let is_replaced = |ours: &&Catalog| ours.head.epoch < epoch && self.trusted.is_none();
        let Some(ours) = self.catalog.as_ref().filter(is_replaced) else {
            return Vec::new();
        };
        self.late_leaves(&ours.head, &ours.leaves, epoch)
    }

    fn late_leaves<'a>(&self, head: &Head, leaves: &'a [Leaf], epoch: u64) -> Vec<&'a Leaf> {
        let first = first_late_seq(&self.history, head, epoch).unwrap_or(u64::MAX);
        leaves.iter().filter(|leaf| leaf.rev() >= first).collect()
    }

    /// Fills in `epoch` and `has_key`, once the identity and the catalog have been read.
    fn inspect_signing_key(&mut self, home: &Home) {
        let identity = self.identity.clone().map(Arc::new);
        let Some(signer) = identity.and_then(|identity| home.read_signer(identity).ok()) else {
            // Only the service can read a credential, and a key file is refused if other users can
            // read it. Assume that either contains the key.
            self.has_key = home.uses_credential() || home.signing_key().exists();
            return;
        };
        self.epoch = Some(signer.epoch());
        self.has_key = self
            .catalog
            .as_ref()
            .is_some_and(|catalog| catalog.head.has_delegation(signer.delegation()));
    }

    /// Fills in the fields from the store. An error leaves them partly filled.
    fn read_store(&mut self, home: &Home) -> Result<(), Failure> {
        let path = home.store();
        let failed = |error| open_failure(&path, &error);
        let opened = match StoreReader::open_read_only(&path) {
            Err(OpenError::NeedsRepair) => StoreReader::repair_and_open(&path),
            opened => opened,
        };
        let db = opened.map_err(failed)?;

        self.contacts = load_contacts(&db)?;
        self.derived = Some(derive(&db)?);
        if home.is_reader() {
            return Ok(());
        }

        let identity = &read_own_identity(&db)?;
        self.identity = Some(identity.clone());
        if let Some(head) = db.head_with_identity(identity).map_err(read_failure)? {
            if let Some(leaves) = db.trusted_leaves().map_err(read_failure)? {
                self.trusted = Some(load_catalog(&db, head.clone(), leaves)?);
            }
            self.history = db
                .verified_history(identity, usize::MAX)
                .map_err(read_failure)?;
            let leaves = db.leaves(&head.publisher).map_err(read_failure)?;
            let epoch = head.epoch;
            let stored = Some(load_catalog(&db, head, leaves)?);

            // This looks at the leaves as they were saved, because the later key may have erased a late entry.
            let has_late_change = |replaced: &DeltaStream| {
                let late = self.late_leaves(replaced.head(), replaced.leaves(), epoch);
                late.iter().any(|leaf| leaf.slug().as_str() != NODE_SLUG)
            };
            let replaced = db.replaced_own(identity).map_err(read_failure)?;
            if let Some(replaced) = replaced.filter(has_late_change) {
                self.catalog = Some(replaced_catalog(&db, &replaced)?);
                self.successor = stored;
            } else {
                self.catalog = stored;
            }
        }
        Ok(())
    }
}

fn is_store_unusable(failure: &Failure) -> bool {
    matches!(
        failure.code(),
        ErrorCode::StoreDamaged | ErrorCode::NotInitialised
    )
}

/// Returns the catalog of `identity` from the store of a reader.
pub(super) fn readers_copy(home: &Home, identity: &Identity) -> Result<Option<Catalog>, Failure> {
    query_store(home, || {
        let db = open_reader(home)?;
        let Some(head) = db.head_with_identity(identity).map_err(read_failure)? else {
            return Ok(None);
        };
        let leaves = db.leaves(&head.publisher).map_err(read_failure)?;
        load_catalog(&db, head, leaves).map(Some)
    })
}

/// Loads the catalog that a later key has replaced.
///
/// It lacks the entries that were erased or blocked. The later key's leaf stands in if it is the tombstone of
/// that erasure, or a blocked entry with the same digest. Any other version may be a thief's.
fn replaced_catalog(db: &StoreReader, replaced: &DeltaStream) -> Result<Catalog, Failure> {
    let own = replaced.head().publisher;
    let stand_in = |leaf: &Leaf| -> Result<Option<Leaf>, ReadError> {
        let later = db.leaf(&own, leaf.slug())?;
        let blocked = db.omitted_leaf(&own, leaf.slug())?;
        if blocked.is_some_and(|signed| signed.content() == leaf.content()) {
            return Ok(later);
        }
        // Revision 1 is below any late one, so the erasure does not count as this machine's change.
        Ok(later
            .filter(Leaf::is_erased)
            .map(|erasure| erasure.with_rev(1)))
    };

    let mut leaves = Vec::new();
    for leaf in replaced.leaves() {
        match leaf.entry() {
            Some((digest, _)) if db.entry(&digest).map_err(read_failure)?.is_none() => {
                leaves.extend(stand_in(leaf).map_err(read_failure)?);
            }
            _ => leaves.push(leaf.clone()),
        }
    }
    load_catalog(db, replaced.head().clone(), leaves)
}

fn load_catalog(
    db: &StoreReader,
    head: Verified<Head>,
    mut leaves: Vec<Leaf>,
) -> Result<Catalog, Failure> {
    let entries = leaves.iter().filter_map(Leaf::entry).map(|(digest, _)| {
        let bytes = db.entry(&digest).map_err(read_failure)?;
        Ok((digest, bytes.ok_or(ErrorCode::StoreDamaged)?))
    });
    let mut entries: BTreeMap<_, _> = entries.collect::<Result<_, Failure>>()?;

    // The reader shows blocked entries as tombstones, which must not be signed.
    entries.extend(db.own_blocked_entries().map_err(read_failure)?);
    for leaf in leaves.iter_mut().filter(|leaf| leaf.entry().is_none()) {
        let signed = db.omitted_leaf(&head.publisher, leaf.slug());
        if let Some(signed) = signed.map_err(read_failure)?
            && signed.rev() == leaf.rev()
        {
            *leaf = signed;
        }
    }
    Ok(Catalog {
        head,
        entries,
        leaves,
    })
}

/// Returns the known peers. Manually dialled peers come first.
fn load_contacts(db: &StoreReader) -> Result<Vec<Contact>, Failure> {
    let memory = db.peer_state("network").map_err(read_failure)?;
    let memory: Option<NetworkMemory> =
        memory.and_then(|bytes| serde_json::from_slice(&bytes).ok());
    let mut contacts: Vec<Contact> = memory
        .unwrap_or_default()
        .addresses()
        .into_values()
        .flatten()
        .collect();

    let slug = NODE_SLUG.parse().map_err(Failure::internal)?;
    let publishers = db.publishers().map_err(read_failure)?;
    let own = db.own_publisher().map_err(read_failure)?;
    for publisher in &publishers {
        if Some(*publisher) != own {
            contacts.extend(published_contact(db, publisher, &slug)?);
        }
    }
    Ok(contacts)
}

/// Returns the first node in the entry `slug` of `publisher`, if there is a valid one.
fn published_contact(
    db: &StoreReader,
    publisher: &PublisherId,
    slug: &Slug,
) -> Result<Option<Contact>, Failure> {
    let leaf = db.leaf(publisher, slug).map_err(read_failure)?;
    let Some((digest, _)) = leaf.as_ref().and_then(Leaf::entry) else {
        return Ok(None);
    };
    let entry = load_revision(db, &digest).map_err(read_failure)?;
    Ok(entry.as_ref().and_then(first_contact))
}

fn first_contact(entry: &Entry) -> Option<Contact> {
    let node = entry.node()?.nodes().next()?;
    Contact::of(node.peer_id()?, node.addresses()).ok()
}

/// The file passed to `--from`.
#[derive(Debug)]
pub(super) enum SourceFile {
    Backup(Box<VerifiedBackup>),
    Bundle(BundleFile),
}

/// A bundle that stays open, because the home's owner may be unable to open it again.
#[derive(Debug)]
pub(super) struct BundleFile {
    path: PathBuf,
    file: File,
}

impl BundleFile {
    fn rewound(&self) -> Result<BufReader<&File>, Failure> {
        let mut reader = BufReader::new(&self.file);
        reader
            .rewind()
            .map_err(|error| io_failure(&self.path, &error))?;
        Ok(reader)
    }
}

impl SourceFile {
    pub(super) fn open(path: &Path) -> Result<Self, Failure> {
        let bundle = BundleFile {
            path: path.to_owned(),
            file: open_file(path).map_err(|error| io_failure(path, &error))?,
        };
        let opened = kreisnetz_bundle::Reader::open(bundle.rewound()?).map(drop);
        match opened {
            Err(kreisnetz_bundle::OpenError::NotABundle) => {
                Ok(Self::Backup(Box::new(VerifiedBackup::open(path)?)))
            }
            Err(error) => Err(kreisnetz_replica::bundle::open_failure(error)),
            Ok(()) => Ok(Self::Bundle(bundle)),
        }
    }

    pub(super) fn backup(&self) -> Option<&VerifiedBackup> {
        match self {
            Self::Backup(backup) => Some(backup),
            Self::Bundle(_) => None,
        }
    }

    /// Returns the charter in the file, if it has one.
    fn charter(&self) -> Result<Option<Chain>, Failure> {
        match self {
            Self::Backup(backup) => {
                let (_, charter) = backup.read()?;
                Ok(charter)
            }
            Self::Bundle(bundle) => {
                let reader = kreisnetz_bundle::Reader::open(bundle.rewound()?);
                Ok(reader.ok().and_then(|reader| reader.charter()))
            }
        }
    }

    /// Returns the nodes that a bundle names, except that of `own`. They know what has happened since.
    pub(super) fn contacts(&self, own: Option<PublisherId>) -> Result<Vec<Contact>, Failure> {
        let Self::Bundle(bundle) = self else {
            return Ok(Vec::new());
        };
        let failed = |error: &dyn std::fmt::Display| unreadable(&bundle.path, error);
        let mut reader =
            kreisnetz_bundle::Reader::open(bundle.rewound()?).map_err(|error| failed(&error))?;

        let mut contacts = Vec::new();
        loop {
            let header = match reader.next_part().map_err(|error| failed(&error))? {
                Part::Catalog(header) if Some(header.publisher) != own => header,
                Part::Catalog(_) | Part::Refused(_) => continue,
                Part::End(_) => return Ok(contacts),
            };
            let verified = reader.verify_catalog(&header);
            if let Ok((_, update)) = verified.map_err(|error| failed(&error))?
                && let Some(leaf) = update
                    .leaves()
                    .iter()
                    .find(|leaf| leaf.slug().as_str() == NODE_SLUG)
                && let Some(bytes) = leaf
                    .entry()
                    .and_then(|(digest, _)| update.entries().get(&digest))
                && let Ok(entry) = Entry::parse(bytes)
            {
                contacts.extend(first_contact(&entry));
            }
        }
    }

    /// Searches a bundle for the identity with this root key.
    pub(super) fn find_identity(&self, root: &PublicKey) -> Result<Option<Identity>, Failure> {
        let Self::Bundle(bundle) = self else {
            return Ok(None);
        };
        let report = Bundle::verify(bundle.rewound()?, None)
            .map_err(|error| unreadable(&bundle.path, &error))?;
        let mut identities = report.catalogs.into_iter().map(|catalog| catalog.identity);
        Ok(identities.find(|identity| identity.root_keys().contains(root)))
    }

    pub(super) fn catalog(&self, identity: &Identity) -> Result<Catalog, Failure> {
        let (file, update) = match self {
            Self::Backup(backup) => {
                let is_own = backup.identity == *identity;
                let (update, _) = backup.read()?;
                (backup.name.clone(), is_own.then_some(update))
            }
            Self::Bundle(bundle) => {
                let path = &bundle.path;
                let mut reader = kreisnetz_bundle::Reader::open(bundle.rewound()?)
                    .map_err(|error| unreadable(path, &error))?;
                let found = reader.find(&identity.publisher());
                let found = found.map_err(|error| unreadable(path, &error))?;
                (path.display().to_string(), found.map(|(_, update)| update))
            }
        };

        update.map(Catalog::from).ok_or_else(|| {
            failure!("error-not_found-not_in_file", %file, name = %identity.name())
                .hint(msg!("hint-not_found-not_in_file"))
        })
    }
}

fn unreadable(path: &Path, error: &dyn std::fmt::Display) -> Failure {
    failure!("error-import_invalid-source_file", file = path.display(), why = %error)
        .hint(msg!("hint-import_invalid-backup"))
}

/// Returns the charter to use for the recovery.
///
/// Starts from the `--network` file, if given. Otherwise, starts from the first charter with
/// trustees found in the home, the system-wide settings or the recovery sheets. Then applies any
/// newer versions that a majority of the trustees have signed, also those in `file`.
pub(super) fn charter(
    loaded: &LoadedConfig,
    request: &RecoverRequest,
    file: Option<&SourceFile>,
    identity: Option<&Identity>,
) -> Result<Chain, Failure> {
    let read = |path| Home::new(loaded.home()).as_user(path, || charter_file::read(path));
    let given = request.network.as_deref().map(read);
    let from_file = match file {
        Some(file) => file.charter()?,
        None => None,
    };
    let mut known = known_charters(loaded, request);
    if let Some(identity) = identity {
        known.retain(|chain| chain.network() == identity.network());
    }

    let founded = known.iter().find(|chain| charter_file::is_founded(chain));
    let fallback = founded.or(known.first());
    let Some(mut chain) = given.transpose()?.or_else(|| fallback.cloned()) else {
        return Err(failure!("error-missing_input-flag", flag = "--network")
            .hint(msg!("hint-missing_input-charter"))
            .with_cause(Cause::NothingToRecover));
    };

    let others = known.iter().chain(&from_file);
    chain.extend(others.flat_map(|other| other.versions().cloned()));
    Ok(chain)
}

/// Returns the charters of the home, the system-wide settings and the sheets, in that order.
fn known_charters(loaded: &LoadedConfig, request: &RecoverRequest) -> Vec<Chain> {
    let read_charter = |path: PathBuf| charter_file::read(&path).ok();
    let local = [
        read_charter(Home::new(loaded.home()).charter()),
        loaded.system_charter_file().and_then(read_charter),
    ];
    let from_sheets = request.sheets.iter().map(|sheet| sheet.charter.clone());
    local.into_iter().chain(from_sheets).flatten().collect()
}
