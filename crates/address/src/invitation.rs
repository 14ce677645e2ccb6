//! Invitations: the digest of a charter, and addresses at which to fetch it.
//!
//! `kreisnetz:/ip4/203.0.113.10/tcp/4480,/dns/kreisnetz.landkreis-x.de/tcp/443/https,DIGEST`
//!
//! There are no peer IDs. The digest authenticates the charter, and the charter everything else.

use std::fmt;

use kreisnetz_catalog::Chain;
use kreisnetz_identity::Digest;
use multiaddr::{Multiaddr, Protocol};

use crate::contact::Contact;
use crate::destination::{Destination, check_port, is_local, socket_of};
use crate::public_ip;
use crate::web_address::WebAddress;

pub const INVITATION_PREFIX: &str = "kreisnetz:";
/// Maximum number of members whose addresses appear in an invitation.
const MEMBERS_MAX: usize = 4;
const ADDRESSES_MAX: usize = 2 * MEMBERS_MAX;
const DIGEST_CHARS: usize = 64;

#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Invitation {
    addresses: Vec<Multiaddr>,
    charter: Digest,
}

impl Invitation {
    /// Creates an invitation with the addresses of the first few `members`.
    ///
    /// Returns `None` if no member has a usable address. Private addresses are used only if the
    /// charter lists no public address. The recipient will dial them, so a member of a public
    /// network must not be able to plant one.
    pub fn new(charter: &Chain, members: impl IntoIterator<Item = Vec<Contact>>) -> Option<Self> {
        let is_public_network =
            trustee_contacts(charter).any(|contact| contact.addresses().iter().any(is_public));
        let is_usable = |address: &&Multiaddr| {
            is_public(address) || (is_dialable(address) && !is_public_network)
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
        let (_, rest) = text.split_once(&format!("{INVITATION_PREFIX}/"))?;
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

    /// Returns the digest of the charter version that the invitation names.
    pub fn charter(&self) -> Digest {
        self.charter
    }

    /// Removes the addresses whose host name may refer to the intranet.
    pub fn drop_local_names(&mut self) {
        self.addresses.retain(|address| !is_local(address));
    }
}

impl fmt::Display for Invitation {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(INVITATION_PREFIX)?;
        for address in &self.addresses {
            write!(formatter, "{address},")?;
        }
        write!(formatter, "{}", self.charter)
    }
}

/// Whether a node without a proxy dials `address`, if its settings allow the IP.
fn is_dialable(address: &Multiaddr) -> bool {
    match Destination::of(address) {
        Ok(Destination::Web(_)) => true,
        Ok(Destination::Socket(socket)) => check_port(socket.port()).is_ok(),
        Ok(Destination::Host(host)) => check_port(host.port).is_ok(),
        Ok(Destination::Http(_) | Destination::ProxiedHost(_)) | Err(_) => false,
    }
}

fn is_public(address: &Multiaddr) -> bool {
    let has_private_ip = socket_of(address).is_ok_and(|socket| !public_ip::is_public(socket.ip()));
    is_dialable(address) && !has_private_ip && !is_local(address)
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
    use crate::contact::Contact;
    use crate::contact::tests::{UELZEN, peer};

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
