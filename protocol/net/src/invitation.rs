//! Fetches the charter that an invitation names.
//!
//! The user has typed the invitation, so even its private addresses are dialled. Otherwise a trial
//! or a network inside a Land would need settings first.

use std::collections::BTreeMap;
use std::io;
use std::net::IpAddr;
use std::time::Duration;

use futures::StreamExt;
use futures::stream::FuturesUnordered;
use ipnet::IpNet;
use kreisnetz_address::{Contact, Invitation, Refusal};
use kreisnetz_catalog::{Chain, Charter};
use kreisnetz_protocol::limits::CHARTER_DIGESTS_MAX;
use kreisnetz_protocol::{Request, Response};
use libp2p::swarm::DialError;
use libp2p::{Multiaddr, PeerId};
use tokio::time::{Instant, sleep, timeout};

use super::client::{Client, DIAL_TIMEOUT};
use super::dial_failure::{DialFailure, DialOutcome};
use super::dial_rules::DialRules;
use super::limits::BUSY_RETRY_WITHIN;

/// Maximum number of pages of charter versions to read from one node.
const PAGES_MAX: usize = 32;
const FETCH_TIMEOUT: Duration = Duration::from_secs(45);
/// Pause before a busy node is dialled again. It doubles with each attempt.
const FIRST_PAUSE: Duration = Duration::from_secs(1);
/// How long to wait for further responses once one node has sent the charter.
const GRACE: Duration = Duration::from_millis(300);

/// The verified charter, and the nodes that sent it.
#[derive(Debug)]
pub struct Fetched {
    pub charter: Chain,
    pub contacts: Vec<Contact>,
}

/// Error fetching the charter.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum FetchError {
    /// A node answered, but does not have the charter version named in the invitation.
    OtherCharter,
    /// No node answered. Has the reason for each address that the rules allow.
    Unreachable(BTreeMap<Multiaddr, DialFailure>),
}

/// Why one route did not lead to the charter.
enum Miss {
    OtherCharter,
    Unreachable(Multiaddr, DialFailure),
}

impl FetchError {
    fn of(misses: Vec<Miss>) -> Self {
        let mut failures: BTreeMap<Multiaddr, DialFailure> = BTreeMap::new();
        for miss in misses {
            let Miss::Unreachable(address, failure) = miss else {
                return Self::OtherCharter;
            };
            // An address may have been tried both directly and through the proxy.
            let most_informative = failures.entry(address).or_insert(failure);
            *most_informative = failure.min(*most_informative);
        }
        Self::Unreachable(failures)
    }
}

/// Fetches the invitation's charter, or a newer version of it.
///
/// # Errors
///
/// Fails if no node sends the version that the invitation names.
pub async fn fetch(invitation: &Invitation, rules: &DialRules) -> Result<Fetched, FetchError> {
    let allowed = invitation
        .addresses()
        .iter()
        .filter(|address| rules.check(address).is_ok());
    let mut attempts: FuturesUnordered<_> = allowed
        .flat_map(|address| rules.routes(address).map(move |route| (address, route)))
        .map(|(address, route)| fetch_from(invitation, rules, address, route))
        .collect();

    let mut misses = Vec::new();
    let (mut charter, contact) = loop {
        match attempts.next().await {
            Some(Ok(first)) => break first,
            Some(Err(miss)) => misses.push(miss),
            None => return Err(FetchError::of(misses)),
        }
    };

    let mut contacts = vec![contact];
    let others = async {
        while let Some(attempt) = attempts.next().await {
            if let Ok((other, contact)) = attempt {
                charter.extend(other.versions().cloned());
                contacts.push(contact);
            }
        }
    };
    let _ = timeout(GRACE, others).await;

    Ok(Fetched {
        charter,
        contacts: Contact::merged(contacts),
    })
}

async fn fetch_from(
    invitation: &Invitation,
    rules: &DialRules,
    address: &Multiaddr,
    route: Multiaddr,
) -> Result<(Chain, Contact), Miss> {
    let (peer, versions) = ask_patiently(rules, route)
        .await
        .map_err(|failure| Miss::Unreachable(address.clone(), failure))?;
    let charter = Chain::anchored(&invitation.charter(), &versions).ok_or(Miss::OtherCharter)?;
    Ok((charter, Contact::new(peer, vec![address.clone()])))
}

/// Returns the IPs in `addresses` that `rules` reject for not being public, each as its own
/// `IpNet`.
pub fn refused_ranges<'a>(
    rules: &DialRules,
    addresses: impl IntoIterator<Item = &'a Multiaddr>,
) -> Vec<IpNet> {
    let refused = |address: &Multiaddr| match rules.check(address) {
        Err(Refusal::NotPublic(ip)) => Some(ip),
        _ => None,
    };
    let mut ips: Vec<IpAddr> = addresses.into_iter().filter_map(refused).collect();
    ips.sort_unstable();
    ips.dedup();
    ips.into_iter().map(IpNet::from).collect()
}

/// Like [`ask`], but tries again for a while if the node seems busy.
async fn ask_patiently(
    rules: &DialRules,
    route: Multiaddr,
) -> Result<(PeerId, Vec<Charter>), DialFailure> {
    let deadline = Instant::now() + BUSY_RETRY_WITHIN;
    let mut pause = FIRST_PAUSE;
    loop {
        match ask(rules, route.clone()).await {
            Err(failure) if failure.is_transient() && Instant::now() + pause < deadline => {}
            outcome => return outcome,
        }
        sleep(pause).await;
        pause *= 2;
    }
}

/// Dials `route`, and returns the node that answers and its charter versions.
async fn ask(rules: &DialRules, route: Multiaddr) -> Result<(PeerId, Vec<Charter>), DialFailure> {
    let dialled = timeout(DIAL_TIMEOUT, Client::dial(rules, route)).await;
    let mut client = dialled
        .map_err(|_| DialFailure::TimedOut)?
        .map_err(reason)?;
    let versions = timeout(FETCH_TIMEOUT, read_versions(&mut client)).await;
    let versions = versions
        .map_err(|_| DialFailure::TimedOut)?
        .map_err(reason)?;
    Ok((client.peer(), versions))
}

/// Reads a node's charter versions, oldest first. They are not verified.
pub async fn read_versions(client: &mut Client) -> io::Result<Vec<Charter>> {
    let mut versions: Vec<Charter> = Vec::new();
    for _ in 0..PAGES_MAX {
        let known = versions.iter().rev().map(Charter::digest);
        let request = Request::Charter(known.take(CHARTER_DIGESTS_MAX).collect());
        let (Response::Charters(page), _) = client.ask(&request.encode()).await? else {
            break;
        };

        let before = versions.len();
        for version in page.iter().filter_map(|bytes| Charter::parse(bytes).ok()) {
            if versions
                .iter()
                .all(|other| other.digest() != version.digest())
            {
                versions.push(version);
            }
        }
        if versions.len() == before {
            break;
        }
    }
    Ok(versions)
}

fn reason(error: io::Error) -> DialFailure {
    let dial_error = error
        .get_ref()
        .and_then(|inner| inner.downcast_ref::<DialError>());
    let failure = match dial_error.map(DialOutcome::from) {
        Some(DialOutcome::Failed(failures)) => {
            failures.into_iter().map(|(_, failure)| failure).min()
        }
        _ => None,
    };
    failure.unwrap_or_else(|| DialFailure::from(&error))
}
