//! Invitations: the digest of a charter, and addresses at which to fetch it.
//!
//! `kreisnetz:/ip4/203.0.113.10/tcp/4480,/dns/kreisnetz.landkreis-x.de/tcp/443/https,DIGEST`
//!
//! There are no peer IDs. The digest authenticates the charter, and the charter everything else.

use std::collections::BTreeMap;
use std::fmt;
use std::io;
use std::net::IpAddr;
use std::time::Duration;

use futures::StreamExt;
use futures::stream::FuturesUnordered;
use ipnet::IpNet;
use kreisnetz_catalog::{Chain, Charter};
use kreisnetz_identity::Digest;
use kreisnetz_protocol::limits::CHARTER_DIGESTS_MAX;
use kreisnetz_protocol::{Request, Response};
use libp2p::multiaddr::Protocol;
use libp2p::swarm::DialError;
use libp2p::{Multiaddr, PeerId};
use tokio::time::{Instant, sleep, timeout};

use super::client::{Client, DIAL_TIMEOUT};
use super::dial_failure::{DialFailure, DialOutcome};
use super::dial_rules::{DialRules, Refusal, is_local};
use super::limits::BUSY_RETRY_WITHIN;
use super::peer_address::Contact;
use super::web_address::WebAddress;

pub const PREFIX: &str = "kreisnetz:";
/// Maximum number of members whose addresses appear in an invitation.
const MEMBERS_MAX: usize = 4;
const ADDRESSES_MAX: usize = 2 * MEMBERS_MAX;
const DIGEST_CHARS: usize = 64;
/// Maximum number of pages of charter versions to read from one node.
const PAGES_MAX: usize = 32;
const FETCH_TIMEOUT: Duration = Duration::from_secs(45);
/// Pause before a busy node is dialled again. It doubles with each attempt.
const FIRST_PAUSE: Duration = Duration::from_secs(1);
/// How long to wait for further responses once one node has sent the charter.
const GRACE: Duration = Duration::from_millis(300);

#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Invitation {
    addresses: Vec<Multiaddr>,
    charter: Digest,
}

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

impl Invitation {
    /// Creates an invitation with the addresses of the first few `members`.
    ///
    /// Returns `None` if no member has a usable address. Private addresses are used only if the
    /// charter lists no public address.
    pub fn new(charter: &Chain, members: impl IntoIterator<Item = Vec<Contact>>) -> Option<Self> {
        let rules = DialRules::default();
        let is_public = |address: &Multiaddr| rules.check(address).is_ok() && !is_local(address);
        let is_public_network =
            trustee_contacts(charter).any(|contact| contact.addresses().iter().any(is_public));
        let is_usable = |address: &&Multiaddr| {
            let is_dialable = matches!(rules.check(address), Ok(()) | Err(Refusal::NotPublic(_)));
            is_public(address) || (is_dialable && !is_public_network)
        };

        let mut addresses: Vec<Multiaddr> = Vec::new();
        let mut named = 0;
        for nodes in members {
            let usable = nodes.iter().flat_map(Contact::addresses).filter(is_usable);
            let mut best = best_addresses(usable);

            let is_reserved_for_web = named + 1 == MEMBERS_MAX && !addresses.iter().any(is_web);
            if is_reserved_for_web && !best.iter().any(is_web) {
                continue;
            }
            best.retain(|address| !addresses.contains(address));
            if best.is_empty() {
                continue;
            }

            addresses.extend(best);
            named += 1;
            if named == MEMBERS_MAX {
                break;
            }
        }

        if addresses.is_empty() {
            return None;
        }
        Some(Self {
            addresses,
            charter: charter.digest(),
        })
    }

    /// Finds an invitation in `text`, ignoring line breaks and email quoting.
    pub fn parse(text: &str) -> Option<Self> {
        let is_significant = |c: &char| c.is_ascii_alphanumeric() || "/.:,-".contains(*c);
        let text: String = text.chars().filter(is_significant).collect();
        let text = text.to_ascii_lowercase();
        let (_, rest) = text.split_once(&format!("{PREFIX}/"))?;
        let rest = format!("/{rest}");

        let is_address = |part: &&str| part.starts_with('/');
        let digest = rest.split(',').find(|part| !is_address(part))?;
        let addresses: Vec<Multiaddr> = rest
            .split(',')
            .take_while(is_address)
            .filter_map(|address| address.parse().ok())
            .take(ADDRESSES_MAX)
            .collect();
        let charter = digest.get(..DIGEST_CHARS)?.parse().ok()?;
        (!addresses.is_empty()).then_some(Self { addresses, charter })
    }

    pub fn addresses(&self) -> &[Multiaddr] {
        &self.addresses
    }

    /// Removes the addresses whose host name may refer to the intranet.
    pub fn drop_local_names(&mut self) {
        self.addresses.retain(|address| !is_local(address));
    }

    /// Fetches the invitation's charter, or a newer version of it.
    ///
    /// # Errors
    ///
    /// Fails if no node sends the version that the invitation names.
    pub async fn fetch(&self, rules: &DialRules) -> Result<Fetched, FetchError> {
        let allowed = self
            .addresses
            .iter()
            .filter(|address| rules.check(address).is_ok());
        let mut attempts: FuturesUnordered<_> = allowed
            .flat_map(|address| rules.routes(address).map(move |route| (address, route)))
            .map(|(address, route)| self.fetch_from(rules, address, route))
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
        &self,
        rules: &DialRules,
        address: &Multiaddr,
        route: Multiaddr,
    ) -> Result<(Chain, Contact), Miss> {
        let (peer, versions) = ask_patiently(rules, route)
            .await
            .map_err(|failure| Miss::Unreachable(address.clone(), failure))?;
        let charter = Chain::anchored(&self.charter, &versions).ok_or(Miss::OtherCharter)?;
        Ok((charter, Contact::new(peer, vec![address.clone()])))
    }
}

impl fmt::Display for Invitation {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(PREFIX)?;
        for address in &self.addresses {
            write!(formatter, "{address},")?;
        }
        write!(formatter, "{}", self.charter)
    }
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

fn trustee_contacts(charter: &Chain) -> impl Iterator<Item = Contact> {
    charter
        .trustees
        .iter()
        .flat_map(|trustee| &trustee.addresses)
        .filter_map(|address| Contact::parse(address).ok())
}

/// Picks at most one web address and one direct address of a member.
fn best_addresses<'a>(usable: impl Iterator<Item = &'a Multiaddr>) -> Vec<Multiaddr> {
    let (web, direct): (Vec<&Multiaddr>, Vec<&Multiaddr>) =
        usable.partition(|address| is_web(address));
    // IPv4 passes most firewalls, and some proxies pass only web addresses.
    let direct = direct.into_iter().min_by_key(|address| is_ipv6(address));
    web.into_iter().take(1).chain(direct).cloned().collect()
}

fn is_ipv6(address: &Multiaddr) -> bool {
    address.iter().any(|part| matches!(part, Protocol::Ip6(_)))
}

fn is_web(address: &Multiaddr) -> bool {
    WebAddress::of(address).is_some()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use kreisnetz_catalog::Chain;
    use kreisnetz_identity::NetworkId;

    use super::Invitation;
    use crate::peer_address::Contact;
    use crate::test_peers::{UELZEN, peer};

    const WEB: &str = "/dns/kreisnetz.landkreis-uelzen.de/tcp/443/https";
    const TCP: &str = "/ip4/84.200.69.80/tcp/4480";

    fn invitation(members: &[&[&str]]) -> Option<Invitation> {
        let members = members.iter().map(|addresses| {
            let addresses = addresses.iter().map(|address| address.parse().unwrap());
            vec![Contact::new(peer(UELZEN), addresses.collect())]
        });
        Invitation::new(&Chain::unfounded(NetworkId::production(), "heide"), members)
    }

    #[test]
    fn invitation_survives_line_breaks_and_quoting() {
        let invitation = invitation(&[&[TCP, WEB], &["/ip6/2003:e5::1/tcp/443"]]).unwrap();
        let line = invitation.to_string();
        for index in 0..line.len() {
            let (start, end) = line.split_at(index);
            let mail = format!("> Bitte: kreisnetz connect „{start}\r\n> {end}“. Danke, Ada");
            assert_eq!(Invitation::parse(&mail).as_ref(), Some(&invitation));
            assert_eq!(Invitation::parse(start), None, "truncated to {start}");
        }
    }

    #[test]
    fn selects_ipv4_and_https_addresses() {
        let ipv6 = "/ip6/2003:e5::1/tcp/4480";
        let [second, third, fourth] =
            [1, 2, 3].map(|host| format!("/ip4/84.200.70.{host}/tcp/4480"));
        let members: [&[&str]; 6] = [&[ipv6, TCP], &[], &[&second], &[&third], &[&fourth], &[WEB]];
        let invitation = invitation(&members).unwrap();
        let addresses = invitation.addresses().iter().map(ToString::to_string);
        assert_eq!(addresses.collect::<Vec<_>>(), [TCP, &second, &third, WEB]);
    }

    #[test]
    fn invitation_needs_a_dialable_address() {
        assert_eq!(invitation(&[&["/ip4/84.200.69.80/tcp/22"]]), None);
    }
}
