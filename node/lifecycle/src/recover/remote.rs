//! Fetches the charter and the county's identity and catalog from peers, connecting as a guest. All
//! responses are verified, so a dishonest peer can only withhold data.

use std::net::IpAddr;
use std::time::Duration;

use futures::StreamExt;
use futures::stream::FuturesUnordered;
use ipnet::IpNet;
use kreisnetz_address::{Contact, Refusal};
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_catalog::{
    Chain, Charter, Head, Leaf, LeafTree, Rank, Ranked, Since, parse_head, verify_head,
};
use kreisnetz_home::Home;
use kreisnetz_identity::{Identity, NetworkId, PublicKey, PublisherId, Verified};
use kreisnetz_net::client::Client;
use kreisnetz_net::dial_rules::DialRules;
use kreisnetz_net::invitation::read_versions;
use kreisnetz_net::streams::SyncStream;
use kreisnetz_protocol::limits::{PUBLISHERS_MAX, REQUEST_MS_MAX};
use kreisnetz_protocol::{Progress, Pull, Request, Response};
use tokio::runtime::{Builder, Runtime};
use tokio::time::timeout;

use super::Catalog;
use crate::connect::invited_contacts;
use crate::outbound;
use kreisnetz_home::config::LoadedConfig;

/// Maximum number of peers to query. Each may send a catalog of up to 8 MiB.
const PEERS_MAX: usize = 16;
const FETCH_TIMEOUT: Duration = Duration::from_millis(REQUEST_MS_MAX);
/// Timeout for reading the charter. It is short, because the node catches up once it runs.
const CHARTER_TIMEOUT: Duration = Duration::from_secs(20);
/// Timeout for searching the network for an identity. The search may download thousands of
/// identities.
const SEARCH_TIMEOUT: Duration = Duration::from_secs(600);

#[derive(Debug)]
pub(super) struct Peers {
    contacts: Vec<Contact>,
    rules: DialRules,
    runtime: Runtime,
}

/// Combined responses of all peers.
#[derive(Debug, Default)]
pub(super) struct Fetched {
    pub(super) queried: usize,
    /// Number of peers that sent a valid response.
    pub(super) responded: usize,
    /// The newest valid catalog that a peer sent.
    pub(super) catalog: Option<Catalog>,
    /// Highest rank among the heads whose catalog could not be downloaded.
    pub(super) missed: Option<Rank>,
    /// A private peer address that was skipped because the settings forbid dialling it.
    pub(super) private_address: Option<IpAddr>,
}

impl Fetched {
    /// Whether the fetched catalog is of a later epoch than `ours`, or is the only one.
    pub(super) fn has_later_epoch(&self, ours: Option<&Catalog>) -> bool {
        let epoch = |catalog: &Catalog| catalog.head.epoch;
        self.catalog.as_ref().map(epoch) > ours.map(epoch)
    }

    /// Adds a catalog received from a peer, keeping only the newest version. If that version
    /// arrived without some of its entries, they are filled in from older versions.
    pub(super) fn add(&mut self, mut catalog: Catalog) {
        self.responded += 1;
        if let Some(mut other) = self.catalog.take() {
            if other.head.rank() > catalog.head.rank() {
                std::mem::swap(&mut catalog, &mut other);
            }
            let listed = catalog.leaves.iter().filter_map(Leaf::entry);
            let found = listed.filter_map(|(digest, _)| other.entries.remove_entry(&digest));
            catalog.entries.extend(found);
        }
        self.catalog = Some(catalog);
    }

    /// Returns whether the download of a catalog newer than all of `catalogs` failed.
    pub(super) fn has_missed_newer(&self, catalogs: &[&Catalog]) -> bool {
        self.missed > catalogs.iter().map(|catalog| catalog.head.rank()).max()
    }
}

enum Reply {
    Absent,
    Head(Verified<Head>),
    Catalog(Catalog),
}

impl Peers {
    /// Collects peer addresses from the settings, the charter, invitations and the store, in that order.
    pub(super) fn new(
        loaded: &LoadedConfig,
        charter: &Chain,
        own: Option<&Identity>,
        stored: &[Contact],
        offline: bool,
    ) -> Result<Self, Failure> {
        let settings = &loaded.config.network;
        let contacts = if offline {
            Vec::new()
        } else {
            let mut known = invited_contacts(&Home::new(loaded.home()))?;
            known.extend_from_slice(stored);
            choose_contacts(&settings.bootstrap, charter, own, &known)
        };

        let ranges = settings.private_ranges.iter();
        let ranges: Vec<IpNet> = ranges.filter_map(|range| range.parse().ok()).collect();
        let runtime = Builder::new_current_thread().enable_all().build();
        let mut rules = DialRules::new(&ranges, &[]);
        // Backups do not include the proxy's password file, and `--offline` must work without it.
        if !offline {
            rules = rules.with_proxy(outbound::proxy(loaded)?);
        }

        Ok(Self {
            contacts,
            rules,
            runtime: runtime.map_err(Failure::internal)?,
        })
    }

    /// Adds the versions to `charter` that the peers have and a majority of the trustees has signed.
    pub(super) fn update_charter(&self, charter: &mut Chain) {
        self.runtime.block_on(async {
            let mut reads: FuturesUnordered<_> = self
                .contacts
                .iter()
                .map(|contact| timeout(CHARTER_TIMEOUT, self.charter_versions(contact)))
                .collect();
            while let Some(read) = reads.next().await {
                if let Ok(Ok(versions)) = read {
                    charter.extend(versions);
                }
            }
        });
    }

    async fn charter_versions(&self, contact: &Contact) -> std::io::Result<Vec<Charter>> {
        let mut client = Client::connect(&self.rules, contact.addresses()).await?;
        read_versions(&mut client).await
    }

    /// Requests the catalog from all peers concurrently.
    pub(super) fn fetch(&self, identity: &Identity) -> Fetched {
        let mut fetched = Fetched {
            queried: self.contacts.len(),
            private_address: self.private_address(),
            ..Fetched::default()
        };

        self.runtime.block_on(async {
            let pulls = self
                .contacts
                .iter()
                .map(|contact| self.pull(contact, identity));
            let mut pulls: FuturesUnordered<_> =
                pulls.map(|pull| timeout(FETCH_TIMEOUT, pull)).collect();
            while let Some(reply) = pulls.next().await {
                match reply.ok().flatten() {
                    None => {}
                    Some(Reply::Absent) => fetched.responded += 1,
                    Some(Reply::Head(head)) => {
                        fetched.missed = fetched.missed.max(Some(head.rank()));
                    }
                    Some(Reply::Catalog(catalog)) => fetched.add(catalog),
                }
            }
        });
        fetched
    }

    fn private_address(&self) -> Option<IpAddr> {
        let mut addresses = self.contacts.iter().flat_map(Contact::addresses);
        addresses.find_map(|address| match self.rules.check(address) {
            Err(Refusal::NotPublic(ip)) => Some(ip),
            _ => None,
        })
    }

    async fn pull(&self, contact: &Contact, identity: &Identity) -> Option<Reply> {
        let mut client = Client::connect(&self.rules, contact.addresses())
            .await
            .ok()?;
        let request = Request::Delta {
            publisher: identity.publisher(),
            since: None,
        };
        let (head, stream) = match client.ask(&request.encode()).await.ok()? {
            (Response::Head { head, since: 0 }, stream) => (head, stream),
            (Response::Absent, _) => return Some(Reply::Absent),
            _ => return None,
        };

        let head = verify_head(parse_head(&head).ok()?, identity).ok()?;
        let catalog = receive(&mut client, stream, head.clone()).await;
        Some(catalog.map_or(Reply::Head(head), Reply::Catalog))
    }

    /// Asks the peers for the identity that has the root key `root`.
    ///
    /// # Errors
    ///
    /// `timeout` if no peer completes the search.
    pub(super) fn find_identity(
        &self,
        root: &PublicKey,
        network: NetworkId,
    ) -> Result<Option<Identity>, Failure> {
        self.runtime.block_on(async {
            let searches = self
                .contacts
                .iter()
                .map(|contact| self.search(contact, root, network));
            let mut searches: FuturesUnordered<_> = searches
                .map(|search| timeout(SEARCH_TIMEOUT, search))
                .collect();

            let mut any_completed = self.contacts.is_empty();
            while let Some(search) = searches.next().await {
                match search {
                    Ok(Ok(Some(identity))) => return Ok(Some(identity)),
                    Ok(Ok(None)) => any_completed = true,
                    Ok(Err(_)) | Err(_) => {}
                }
            }

            if any_completed {
                Ok(None)
            } else {
                Err(unreachable(
                    self.contacts.len(),
                    self.private_address(),
                    false,
                ))
            }
        })
    }

    async fn search(
        &self,
        contact: &Contact,
        root: &PublicKey,
        network: NetworkId,
    ) -> std::io::Result<Option<Identity>> {
        let mut client = Client::connect(&self.rules, contact.addresses()).await?;
        for publisher in list_publishers(&mut client).await? {
            let request = Request::Identity { publisher }.encode();
            let (response, _) = client.ask(&request).await?;
            if let Response::Inception(bytes) = response
                && let Ok(identity) = Identity::verify(&bytes, network)
                && identity.root_keys().contains(root)
                && has_valid_head(&mut client, publisher, &identity).await?
            {
                return Ok(Some(identity));
            }
        }
        Ok(None)
    }
}

/// Returns up to [`PEERS_MAX`] distinct peers that have an address, the configured ones first.
fn choose_contacts(
    bootstrap: &[String],
    charter: &Chain,
    own: Option<&Identity>,
    stored: &[Contact],
) -> Vec<Contact> {
    let own = own.map(Identity::publisher);
    let trustee_addresses = charter
        .trustees
        .iter()
        .filter(|trustee| Some(trustee.publisher()) != own)
        .flat_map(|trustee| &trustee.addresses);
    let addresses = bootstrap.iter().chain(trustee_addresses);
    let configured = addresses.filter_map(|address| Contact::parse(address).ok());
    let all: Vec<Contact> = configured.chain(stored.iter().cloned()).collect();
    // A peer may have left the address that the charter names, so all of its addresses are tried.
    let mut contacts = Contact::merged(all.clone());
    contacts.sort_by_cached_key(|contact| all.iter().position(|one| one.peer() == contact.peer()));

    contacts.retain(|contact| !contact.addresses().is_empty());
    contacts.truncate(PEERS_MAX);
    contacts
}

/// Asks a peer whose catalogs it has.
async fn list_publishers(client: &mut Client) -> std::io::Result<Vec<PublisherId>> {
    let (mut frame, mut stream) = client.ask(&Request::Frontier.encode()).await?;
    let mut publishers = Vec::new();
    while let Response::Frontier(items) = frame
        && publishers.len() < PUBLISHERS_MAX
    {
        publishers.extend(items.iter().map(|item| item.publisher));
        frame = client.next_frame(&mut stream).await?;
    }
    Ok(publishers)
}

/// Whether the peer has a head for `publisher` that `identity` signed.
///
/// Anyone can append a signature to an inception, producing a different ID with the same root keys.
/// Only a valid head proves that the root keys signed a delegation for this ID.
async fn has_valid_head(
    client: &mut Client,
    publisher: PublisherId,
    identity: &Identity,
) -> std::io::Result<bool> {
    let request = Request::Delta {
        publisher,
        since: None,
    };
    let (response, _) = client.ask(&request.encode()).await?;
    let Response::Head { head, .. } = response else {
        return Ok(false);
    };
    Ok(parse_head(&head).is_ok_and(|head| verify_head(head, identity).is_ok()))
}

async fn receive(
    client: &mut Client,
    mut stream: SyncStream,
    head: Verified<Head>,
) -> Option<Catalog> {
    let mut pull = Pull::begin(head, Since::Start);
    loop {
        match pull.take(client.next_frame(&mut stream).await.ok()?) {
            (Some(more), Progress::More) => pull = more,
            (_, Progress::Complete(delta)) => {
                // Accept missing entries: another peer may have them, and `Selection` fails if none
                // does. Preferring an older but complete catalog would allow a rollback.
                let absent = delta.absent_slugs();
                let update = delta.verify_excluding(&LeafTree::default(), &absent, |_| None);
                return update.ok().map(Catalog::from);
            }
            _ => return None,
        }
    }
}

/// Returns the error to report when no peer can be reached.
///
/// The error suggests `--offline` only if the home has a catalog. Without one, an offline recovery
/// would publish an empty catalog.
pub(super) fn unreachable(
    queried: usize,
    private_address: Option<IpAddr>,
    has_catalog: bool,
) -> Failure {
    let hint = if has_catalog {
        msg!("hint-timeout-held_catalog")
    } else {
        msg!("hint-timeout-unreachable")
    };
    match private_address {
        Some(address) => failure!("error-timeout-private", %address)
            .with_hints([msg!("hint-timeout-private"), hint]),
        None => failure!("error-timeout-unreachable", asked = queried).hint(hint),
    }
}
