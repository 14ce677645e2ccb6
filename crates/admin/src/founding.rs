//! Founding: the addresses of a founder, and the file that founders exchange.
//!
//! Every founder builds the first charter from the same files, so all get the same check digits.

use std::collections::{BTreeMap, BTreeSet};
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, ToSocketAddrs};
use std::path::{Path, PathBuf};

use ipnet::IpNet;
use kreisnetz_api::CharterProposal;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_catalog::admission::{LAENDER_MIN, QUORUM};
use kreisnetz_entries::naming::Claim;
use kreisnetz_home::config::Config;
use kreisnetz_home::{Home, io_failure, read_text, store};
use kreisnetz_identity::{Class, Identity};
use kreisnetz_net::dial_rules::{DialRules, PORT_MIN, Refusal, socket_of};
use kreisnetz_net::invitation::is_local;
use kreisnetz_net::peer_address::Contact;

const FILE_BYTES_MAX: u64 = 64 * 1024;
pub const DEFAULT_PORT: u16 = 4480;
const HTTPS_PORT: u16 = 443;
/// Default value of the setting `network.https_listen`.
const HTTPS_LISTEN: &str = "127.0.0.1:4481";

/// The addresses of a founding county's node. A node without addresses only connects outbound.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Founder {
    /// Multiaddresses without the peer id.
    pub addresses: Vec<String>,
    /// New value for the setting `network.listen`. Empty if no change is needed.
    pub(crate) listen: Vec<String>,
    pub(crate) https_listen: Option<&'static str>,
}

impl Founder {
    /// Resolves `hosts` to the addresses of the founding node.
    pub fn new(hosts: &[String], config: &Config) -> Result<Self, Failure> {
        let ports: Vec<u16> = sockets(&config.network.listen)
            .map(|it| it.port())
            .collect();
        let port = ports.iter().copied().find(|port| *port != 0);
        let mut founder = Self::default();
        for host in hosts {
            let addresses = resolve(host, port.unwrap_or(DEFAULT_PORT))?;
            founder.addresses.extend(addresses);
        }
        // The node cannot bind 443, so a firewall forwards that port.
        let wanted = sockets(&founder.addresses).filter(|it| it.port() != HTTPS_PORT);
        let wanted: BTreeSet<_> = wanted.map(listen_socket).collect();
        if wanted.iter().any(|it| !ports.contains(&it.port())) {
            founder.listen = wanted.into_iter().map(multiaddress).collect();
        }
        let is_web = founder.addresses.iter().any(|it| it.ends_with("/https"));
        if is_web && config.network.https_listen.is_empty() {
            founder.https_listen = Some(HTTPS_LISTEN);
        }
        Ok(founder)
    }

    /// Returns the text of the file to send to the other founders.
    pub(crate) fn file(&self, identity: &Identity, peer: &str) -> String {
        let (name, inception) = (identity.name(), hex::encode(identity.bytes()));
        let mut text = format!("# kreisnetz charter found: {name}\nidentity {inception}\n");
        for address in &self.addresses {
            text.push_str(&format!("address {address}/p2p/{peer}\n"));
        }
        text
    }
}

/// Converts `HOST`, `HOST:PORT` or `https://HOST/kreisnetz` to multiaddresses.
///
/// Host names are resolved to IP addresses, except in HTTPS URLs. Nodes accept DNS names only for
/// HTTPS.
///
/// # Errors
///
/// `usage` if the address is unusable, `not_found` if the name does not resolve.
pub fn resolve(host: &str, default_port: u16) -> Result<Vec<String>, Failure> {
    let failure = |code, detail| {
        let failure = Failure::new(code).with("value", host);
        failure.detail(detail).hint(detail)
    };
    let addresses = if let Some(url) = host.strip_prefix("https://") {
        let (authority, path) = url.split_once('/').unwrap_or((url, ""));
        if !matches!(path.trim_end_matches('/'), "" | "kreisnetz" | "kreisnetz/1") {
            return Err(failure(ErrorCode::Usage, "host"));
        }
        let (name, port) = authority.split_once(':').unwrap_or((authority, "443"));
        let address = format!("/dns/{}/tcp/{port}/https", name.to_lowercase());
        if address.parse().is_ok_and(|it| is_local(&it)) {
            return Err(failure(ErrorCode::Usage, "host"));
        }
        vec![address]
    } else if host.contains('/') {
        return Err(failure(ErrorCode::Usage, "host"));
    } else {
        let bare = host.trim_matches(['[', ']']);
        let found = if bare.parse::<IpAddr>().is_ok() || !host.contains(':') {
            (bare, default_port).to_socket_addrs()
        } else {
            host.to_socket_addrs()
        };
        let found =
            found.map_err(|error| failure(ErrorCode::NotFound, "unresolved").with("why", error))?;
        // One address of each family.
        let found: BTreeMap<_, _> = found.map(|socket| (socket.is_ipv6(), socket)).collect();
        let is_usable = |it: &SocketAddr| it.port() == HTTPS_PORT || it.port() >= PORT_MIN;
        if !found
            .values()
            .all(|it| is_usable(it) && !it.ip().is_unspecified())
        {
            return Err(failure(ErrorCode::Usage, "host"));
        }
        found.into_values().map(multiaddress).collect()
    };
    let rules = DialRules::new(&[], &[]);
    let is_valid = |text: &String| {
        text.parse()
            .is_ok_and(|it| matches!(rules.check(&it), Ok(()) | Err(Refusal::NotPublic(_))))
    };
    if addresses.is_empty() || !addresses.iter().all(is_valid) {
        return Err(failure(ErrorCode::Usage, "host"));
    }
    Ok(addresses)
}

/// Returns the private IPs in `addresses` that are outside the allowed `ranges`.
pub fn private_ips<'a>(
    addresses: impl IntoIterator<Item = &'a String>,
    ranges: &[String],
) -> BTreeSet<IpAddr> {
    let ranges: Vec<IpNet> = ranges.iter().filter_map(|it| it.parse().ok()).collect();
    let rules = DialRules::new(&ranges, &[]);
    let private = |text: &String| match rules.check(&text.parse().ok()?) {
        Err(Refusal::NotPublic(ip)) => Some(ip),
        _ => None,
    };
    addresses.into_iter().filter_map(private).collect()
}

/// Returns the path of the file to send to the other founders.
pub(crate) fn file_path(home: &Home, identity: &Identity) -> PathBuf {
    let claim = Claim {
        class: identity.class(),
        ags: identity.ags(),
        name: identity.name(),
    };
    home.resolve(format!(
        "gruendung-{}.txt",
        claim.slug(&identity.publisher())
    ))
}

/// Builds the proposal for a network's first charter from the other founders' `files`.
///
/// # Errors
///
/// `import_invalid` for a damaged file; `usage` if there are too few founders or none has an
/// address.
pub fn proposal(home: &Home, files: &[PathBuf]) -> Result<CharterProposal, Failure> {
    let own = file_path(home, &store::own_identity(home)?);
    let mut founders = BTreeMap::new();
    for path in files.iter().chain([&own]) {
        let (identity, addresses) = read(path)?;
        founders.insert(identity.publisher(), (identity, addresses));
    }
    let usage = |detail| Failure::new(ErrorCode::Usage).detail(detail).hint(detail);
    let counties = founders.values().filter(|it| it.0.class() == Class::County);
    let counties: BTreeSet<_> = counties.filter_map(|it| it.0.ags()).collect();
    let laender: BTreeSet<_> = counties.iter().map(|ags| ags.land().to_owned()).collect();
    if counties.len() < QUORUM || laender.len() < LAENDER_MIN {
        return Err(usage("found_few")
            .with("need", QUORUM)
            .with("need_laender", LAENDER_MIN)
            .with("have", counties.len())
            .with("laender", laender.len()));
    }
    let mut proposal = CharterProposal::default();
    for (id, (identity, addresses)) in founders {
        proposal.identities.push(hex::encode(identity.bytes()));
        (proposal.address).extend(addresses.iter().map(|address| format!("{id}={address}")));
    }
    if proposal.address.is_empty() {
        return Err(usage("found_unreachable"));
    }
    Ok(proposal)
}

fn read(path: &Path) -> Result<(Identity, Vec<String>), Failure> {
    let text = read_text(path, FILE_BYTES_MAX).map_err(|error| io_failure(path, &error))?;
    let values = |key| {
        text.lines()
            .filter_map(move |line| line.trim().strip_prefix(key))
    };
    let addresses: Vec<String> = values("address ").map(str::to_owned).collect();
    let identity = values("identity ")
        .next()
        .and_then(|digits| Identity::verify_in_any_network(&hex::decode(digits).ok()?).ok())
        .filter(|_| addresses.iter().all(|it| Contact::parse(it).is_ok()));
    let identity = identity.ok_or_else(|| {
        let failure = Failure::new(ErrorCode::ImportInvalid).with("file", path.display());
        failure.detail("founder").hint("founder")
    })?;
    Ok((identity, addresses))
}

fn sockets(addresses: &[String]) -> impl Iterator<Item = SocketAddr> {
    (addresses.iter()).filter_map(|text| socket_of(&text.parse().ok()?).ok())
}

/// Returns the local address to bind for the public address `public`.
///
/// The IP is replaced by the wildcard address, because a machine behind NAT cannot bind its public
/// IP. Loopback addresses are left unchanged.
fn listen_socket(public: SocketAddr) -> SocketAddr {
    let ip = match public.ip() {
        ip if ip.is_loopback() => ip,
        IpAddr::V4(_) => Ipv4Addr::UNSPECIFIED.into(),
        IpAddr::V6(_) => Ipv6Addr::UNSPECIFIED.into(),
    };
    SocketAddr::new(ip, public.port())
}

fn multiaddress(socket: SocketAddr) -> String {
    let family = if socket.is_ipv4() { "ip4" } else { "ip6" };
    format!("/{family}/{}/tcp/{}", socket.ip(), socket.port())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn converts_hosts_to_multiaddresses() {
        for (host, expected) in [
            ("84.200.69.80", "/ip4/84.200.69.80/tcp/4490"),
            ("84.200.69.80:443", "/ip4/84.200.69.80/tcp/443"),
            ("[2a00::1]:443", "/ip6/2a00::1/tcp/443"),
            ("2a00::1", "/ip6/2a00::1/tcp/4490"),
            ("https://Uelzen.de", "/dns/uelzen.de/tcp/443/https"),
            (
                "https://uelzen.de/kreisnetz/",
                "/dns/uelzen.de/tcp/443/https",
            ),
        ] {
            assert_eq!(resolve(host, 4490).unwrap().join(" "), expected);
        }
    }

    #[test]
    fn rejects_invalid_or_unusable_hosts() {
        for host in [
            "84.200.69.80:80",
            "0.0.0.0",
            "http://uelzen.de",
            "https://uelzen.de/other",
            "https://kreis_netz.de",
            "https://sap.kreisverwaltung",
            "https://uelzen.de:8443",
            "https://",
        ] {
            assert_eq!(
                resolve(host, 4480).unwrap_err().code(),
                ErrorCode::Usage,
                "{host}"
            );
        }
    }
}
