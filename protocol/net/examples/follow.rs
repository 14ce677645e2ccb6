//! Follows a network without the program `kreisnetz`, and prints each change as it arrives.
//!
//! ```sh
//! cargo testnet up                          # unless the demo's nodes are still running
//! cargo testnet exec uelzen -- invite       # prints an invitation
//! cargo run -p kreisnetz-net --example follow INVITATION
//! ```
//!
//! The driver finds out what is missing, and fetches it. Its user stores what arrives as a
//! [`StoreJob`], and then sends back a [`View`] of what is stored.
//!
//! This example keeps everything in memory, so each run begins by printing all catalogs. It dials
//! only the invitation's nodes, uses no proxy, and serves nothing to others. A system test runs this
//! file, so copy it before you change it.

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::io::{self, Write};
use std::sync::Arc;

use kreisnetz_address::{Invitation, PeerId};
use kreisnetz_catalog::admission::{Profile, Register};
use kreisnetz_catalog::{Chain, Delta, Head, Leaf, LeafTree, Ranked, VerifiedUpdate};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::{EntryKey, Slug, Vouch};
use kreisnetz_identity::{Identity, PublisherId, Verified};
use kreisnetz_net::addresses::AddressSource;
use kreisnetz_net::dial_rules::DialRules;
use kreisnetz_net::driver::{self, DriverSettings};
use kreisnetz_net::invitation;
use kreisnetz_net::storing::{Examined, StoreJob};
use kreisnetz_protocol::{Knowledge, StoreOutcome, View};
use tokio::sync::mpsc;
use tokio_util::sync::CancellationToken;

const JOBS_MAX: usize = 64;

#[tokio::main]
async fn main() -> Result<(), Box<dyn Error>> {
    let text = std::env::args().nth(1).ok_or("usage: follow INVITATION")?;
    follow(&text, &mut io::stdout()).await
}

/// Replicates the network of the invitation `text`. Returns only after an error.
pub(crate) async fn follow(text: &str, out: &mut impl Write) -> Result<(), Box<dyn Error>> {
    let invitation = Invitation::parse(text).ok_or("this is not a complete invitation")?;

    // Private addresses are refused by default. The user has typed these, so allow them.
    let private_ranges = invitation::refused_ranges(&DialRules::default(), invitation.addresses());
    let fetched = invitation::fetch(&invitation, &DialRules::new(&private_ranges, &[]))
        .await
        .map_err(|error| format!("no node has sent the charter: {error:?}"))?;

    let network = fetched.charter.network();
    let mut replica = Replica::new(fetched.charter);
    let (store, mut queue) = mpsc::channel(JOBS_MAX);
    let mut settings = DriverSettings::new(network, replica.view(), store)?;
    settings.network.private_ranges = private_ranges;
    settings
        .contacts
        .insert(AddressSource::Invitation, fetched.contacts);

    // The driver stops when its last handle is dropped.
    let (handle, driver) = driver::start(settings)?;
    tokio::spawn(driver.run(CancellationToken::new()));

    let mut jobs = Vec::new();
    while queue.recv_many(&mut jobs, JOBS_MAX).await > 0 {
        for job in jobs.drain(..) {
            replica.run(job, out)?;
        }
        handle.set_view(replica.view()).await?;
    }
    Err("the driver has stopped".into())
}

struct Replica {
    charter: Arc<Chain>,
    identities: BTreeMap<PublisherId, Arc<Identity>>,
    catalogs: BTreeMap<PublisherId, Catalog>,
}

#[derive(Default)]
struct Catalog {
    head: Option<Arc<Verified<Head>>>,
    tree: LeafTree,
    /// The encoded entries.
    entries: BTreeMap<Slug, Vec<u8>>,
    vouches: Vec<Vouch>,
}

impl Replica {
    fn new(charter: Chain) -> Self {
        Self {
            charter: Arc::new(charter),
            identities: BTreeMap::new(),
            catalogs: BTreeMap::new(),
        }
    }

    /// Says what is stored, and who is a member. The driver fetches only the catalogs of members.
    fn view(&self) -> View<PeerId> {
        let mut register = Register::new(&self.charter);
        for (id, identity) in &self.identities {
            register.set_identity(*id, Profile::from_identity(identity));
        }
        for (id, catalog) in &self.catalogs {
            register.set_vouches(*id, catalog.vouches.iter().copied());
        }

        let identities = self.identities.values().cloned();
        let heads = self
            .catalogs
            .values()
            .filter_map(|catalog| catalog.head.clone());
        let knowledge = Knowledge::new(self.charter.network(), identities, heads, []);
        View {
            charter: Some(Arc::clone(&self.charter)),
            wanted_identities: register.wanted_identities().into_iter().collect(),
            ..View::new(knowledge, Arc::new(register.admit()))
        }
    }

    fn run(&mut self, job: StoreJob, out: &mut impl Write) -> io::Result<()> {
        // A reply is lost only if the driver no longer waits for it.
        match job {
            StoreJob::Identity { identity } => {
                self.identities.insert(identity.publisher(), identity);
            }
            StoreJob::ForgetIdentity { publisher } => {
                self.identities.remove(&publisher);
            }
            StoreJob::Charter { chain } => self.charter = chain,
            StoreJob::Catalog { delta, reply } => {
                let outcome = match self.store(*delta) {
                    Ok(update) => {
                        self.print(&update, out)?;
                        StoreOutcome::Stored(update.head().clone())
                    }
                    Err(outcome) => *outcome,
                };
                let _ = reply.send(outcome);
            }
            // A full node also keeps evidence of forks, and fetches entries again after a block.
            StoreJob::Examine { reply, .. } => {
                let _ = reply.send(Examined::default());
            }
            StoreJob::Conflict { .. } | StoreJob::Entries { .. } => {}
        }
        Ok(())
    }

    /// Checks `delta` against the root hash in its head, whose signature the driver has verified.
    fn store(&mut self, delta: Delta) -> Result<VerifiedUpdate, Box<StoreOutcome>> {
        let publisher = delta.head.publisher;
        let catalog = self.catalogs.entry(publisher).or_default();
        if catalog
            .head
            .as_ref()
            .is_some_and(|head| head.rank() >= delta.head.rank())
        {
            return Err(Box::new(StoreOutcome::Superseded));
        }

        // Peers leave out the entries that we have, and those that the trustees have blocked.
        let since = delta.since;
        let blocked = self.charter.ever_blocked(&publisher);
        let mut stored = BTreeMap::new();
        for leaf in catalog.tree.iter() {
            if let (Some((digest, _)), Some(bytes)) =
                (leaf.entry(), catalog.entries.get(leaf.slug()))
            {
                stored.insert(digest, bytes);
            }
        }
        let lookup = |digest: &_| stored.get(digest).map(|bytes| bytes.to_vec());
        let update = delta
            .verify_tolerating(&catalog.tree, &BTreeSet::new(), &blocked, lookup)
            .map_err(|error| Box::new(StoreOutcome::of_error(&error, since)))?;

        let entry_of = |leaf: &Leaf| {
            let (digest, _) = leaf.entry()?;
            let bytes = update
                .entries()
                .get(&digest)
                .cloned()
                .or_else(|| lookup(&digest))?;
            Some((leaf.slug().clone(), bytes))
        };
        catalog.entries = update.leaves().iter().filter_map(entry_of).collect();
        let entries = catalog
            .entries
            .values()
            .filter_map(|bytes| Entry::parse(bytes).ok());
        catalog.vouches = entries
            .filter_map(|entry| Vouch::from_entry(&entry))
            .collect();
        catalog.tree = update.tree().clone();
        catalog.head = Some(Arc::new(update.head().clone()));
        Ok(update)
    }

    /// Prints one line for each changed entry: its publisher, kind, slug and text.
    fn print(&self, update: &VerifiedUpdate, out: &mut impl Write) -> io::Result<()> {
        let publisher = update.head().publisher;
        let name = self
            .identities
            .get(&publisher)
            .map_or("?", |identity| identity.name());

        for leaf in update.changed() {
            let slug = leaf.slug();
            if EntryKey::new(publisher, slug.clone()).is_covered_by(&self.charter.blocked_entries) {
                continue;
            }

            let text = match self.catalogs[&publisher].entries.get(slug) {
                Some(bytes) => describe(bytes).unwrap_or_default(),
                None => "(withdrawn)".to_owned(),
            };
            // Another machine has written all this, so it could contain escape codes.
            let [name, kind, text] =
                [name, leaf.kind(), &text].map(|text| text.replace(char::is_control, " "));
            writeln!(out, "{name}\t{kind}\t{slug}\t{text}")?;
        }
        Ok(())
    }
}

/// Returns the title of an entry, or the text of a recall. Releases and adoptions have neither.
/// docs/entries.md lists all fields.
fn describe(bytes: &[u8]) -> Option<String> {
    // A publisher can sign bytes that are no entry.
    let entry = Entry::parse(bytes).ok()?;
    let (prefix, translations) = match entry.recall() {
        Some(recall) if recall.all_clear().is_some() => ("(lifted) ", recall.all_clear()?),
        Some(recall) => ("", recall.reason()?),
        None => ("", entry.title()?),
    };
    let (_, text) = translations.best("en")?;
    Some(format!("{prefix}{text}"))
}
