//! Concurrently probes a few addresses per route.

use std::collections::BTreeMap;
use std::io::{self, ErrorKind};
use std::net::IpAddr;
use std::time::Duration;

use futures::future::join_all;
use ipnet::{Ipv4Net, Ipv6Net};
use kreisnetz_net::dial_failure::DialFailure;
use kreisnetz_net::dial_rules::{DialRules, display_address};
use kreisnetz_net::https::{TestRequest, Visit};
use kreisnetz_net::probe::Probe;
use kreisnetz_net::proxy::{Proxy, ProxyError};
use kreisnetz_net::translate::{Carrier, carrier};
use libp2p::multiaddr::Protocol;
use libp2p::{Multiaddr, PeerId};
use tokio::time::timeout;

use super::{PORT_HTTPS, Target};

/// Maximum number of addresses probed per route.
const TRIED_MAX: usize = 4;

/// Timeout for requests that should complete immediately.
const SOON: Duration = Duration::from_secs(12);

/// Timeout for a 25 s long poll or an upload over a slow link.
const LATE: Duration = Duration::from_secs(33);

/// An outbound route from the local network.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(super) enum Way {
    Tcp,
    Udp,
    Tcp443,
    /// An opaque tunnel through the proxy.
    Tunnel,
    Https,
}

impl Way {
    pub(super) const ALL: [Self; 5] = [
        Self::Tcp,
        Self::Udp,
        Self::Tcp443,
        Self::Tunnel,
        Self::Https,
    ];

    /// Returns the id of the route's check.
    pub(super) const fn as_str(self) -> &'static str {
        match self {
            Self::Tcp => "tcp",
            Self::Udp => "udp",
            Self::Tcp443 => "tcp_443",
            Self::Tunnel => "tunnel",
            Self::Https => "https",
        }
    }

    fn of(address: &Multiaddr) -> Self {
        match carrier(address) {
            Carrier::Quic => Self::Udp,
            Carrier::Tcp if address.iter().nth(1) == Some(Protocol::Tcp(PORT_HTTPS)) => {
                Self::Tcp443
            }
            Carrier::Tcp => Self::Tcp,
            Carrier::Tunnel => Self::Tunnel,
            Carrier::Https => Self::Https,
        }
    }
}

/// Results of all probes.
#[derive(Debug, Default)]
pub(super) struct Findings {
    /// Host and port of the proxy.
    pub(super) proxy: Option<String>,
    /// An address requested through the proxy, and the outcome.
    pub(super) asked: Option<(String, Result<(), ProxyError>)>,
    /// A host name that must resolve locally, and whether it did.
    pub(super) name: Option<(String, bool)>,
    pub(super) dials: Vec<Dialled>,
    pub(super) web: Option<Visited>,
    /// Results for this node's own web addresses.
    pub(super) own: Vec<Visited>,
}

/// Result of dialling one address over one route.
#[derive(Debug)]
pub(super) struct Dialled {
    pub(super) way: Way,
    pub(super) address: String,
    pub(super) expected: Option<PeerId>,
    pub(super) end: Result<PeerId, DialFailure>,
}

/// Result of probing one web address.
#[derive(Debug)]
pub(super) struct Visited {
    pub(super) address: String,
    pub(super) greeting: io::Result<Visit>,
    /// Results of the upload and long-poll probes. `None` unless a node responded to the greeting.
    pub(super) further: Option<[io::Result<Visit>; 2]>,
}

pub(super) async fn run(targets: &[&Target], rules: DialRules) -> io::Result<Findings> {
    let proxy = rules.proxy().address().map(str::to_owned);
    let mut probe = Probe::new(rules)?;
    let (mut dials, mut tried) = (Vec::new(), BTreeMap::new());
    for target in targets {
        for address in probe.routes(&target.address) {
            let way = Way::of(&address);
            let tried = tried.entry(way).or_insert(0);
            if *tried < TRIED_MAX {
                *tried += 1;
                let (dial, expected) = (probe.dial(&address), target.peer);
                dials.push(async move {
                    Dialled {
                        way,
                        address: display_address(&address),
                        expected,
                        end: dial.await,
                    }
                });
            }
        }
    }
    let web = |target: &&&Target| Way::of(&target.address) == Way::Https;
    let web: Vec<&Multiaddr> = targets
        .iter()
        .filter(web)
        .map(|target| &target.address)
        .take(TRIED_MAX)
        .collect();
    // Behind a proxy, only the proxy's name needs to resolve locally.
    let host = proxy
        .clone()
        .or_else(|| Some(display_address(web.first()?)));
    let (dials, name, asked, web) = tokio::join!(
        join_all(dials),
        resolve(host.map(|host| host_of(&host))),
        ask_proxy(&probe, targets),
        visit(&probe, &web)
    );
    Ok(Findings {
        proxy,
        asked,
        name,
        dials,
        web,
        own: Vec::new(),
    })
}

/// Requests this node's own web addresses, to check their certificates.
pub(super) async fn visit_own(external: &[Target], proxy: Proxy) -> io::Result<Vec<Visited>> {
    // Inside the county's network, the county's host name often resolves to a private address.
    let anywhere = [Ipv4Net::default().into(), Ipv6Net::default().into()];
    let probe = Probe::new(DialRules::new(&anywhere, &[]).with_proxy(proxy))?;
    let visits = external
        .iter()
        .filter(|target| Way::of(&target.address) == Way::Https)
        .map(async |target| {
            let greeting = timeout(SOON, probe.visit(&target.address, TestRequest::Greet)).await;
            Visited {
                address: display_address(&target.address),
                greeting: greeting.unwrap_or_else(|_| Err(ErrorKind::TimedOut.into())),
                further: None,
            }
        });
    Ok(join_all(visits).await)
}

/// Returns the name and whether it resolves, or `None` for an IP address.
async fn resolve(name: Option<String>) -> Option<(String, bool)> {
    let name = name.filter(|name| name.parse::<IpAddr>().is_err())?;
    let found = timeout(SOON, tokio::net::lookup_host((name.as_str(), 0))).await;
    let is_known = found.is_ok_and(|found| found.is_ok_and(|mut found| found.next().is_some()));
    Some((name, is_known))
}

/// Asks the proxy to connect to a few targets. Returns the first success, or else the first
/// failure.
async fn ask_proxy(probe: &Probe, targets: &[&Target]) -> Option<(String, Result<(), ProxyError>)> {
    let mut asked: Vec<&Multiaddr> = targets.iter().map(|target| &target.address).collect();
    // Proxies cannot carry UDP. Try HTTPS targets first, as proxies are meant for those.
    asked.retain(|address| Way::of(address) != Way::Udp);
    asked.sort_by_key(|address| Way::of(address) != Way::Https);
    asked.truncate(TRIED_MAX);
    let answers = asked.into_iter().map(async |address| {
        let answer = timeout(SOON, probe.test_proxy(address)).await;
        let late = || Some(Err(ProxyError::Unreachable(ErrorKind::TimedOut.into())));
        Some((display_address(address), answer.unwrap_or_else(|_| late())?))
    });
    let mut answers: Vec<_> = join_all(answers).await.into_iter().flatten().collect();
    let best = answers.iter().position(|(_, answer)| answer.is_ok());
    (!answers.is_empty()).then(|| answers.swap_remove(best.unwrap_or_default()))
}

/// Sends a greeting to each web server, then runs the remaining probes against the first node that
/// responds.
async fn visit(probe: &Probe, addresses: &[&Multiaddr]) -> Option<Visited> {
    let within = async |limit, address: &Multiaddr, test| {
        let visit = timeout(limit, probe.visit(address, test)).await;
        visit.unwrap_or_else(|_| Err(ErrorKind::TimedOut.into()))
    };
    let greetings = addresses
        .iter()
        .map(async |address| (*address, within(SOON, address, TestRequest::Greet).await));
    let mut greetings = join_all(greetings).await;
    let best = greetings.iter().position(|(_, greeting)| greeting.is_ok());
    if greetings.is_empty() {
        return None;
    }
    let (address, greeting) = greetings.swap_remove(best.unwrap_or_default());
    let further = if greeting.is_ok() {
        let (upload, wait) = tokio::join!(
            within(LATE, address, TestRequest::Upload),
            within(LATE, address, TestRequest::Wait)
        );
        Some([upload, wait])
    } else {
        None
    };
    Some(Visited {
        address: display_address(address),
        greeting,
        further,
    })
}

/// Extracts the host from `host:port` or an HTTPS URL.
fn host_of(address: &str) -> String {
    let host = address.trim_start_matches("https://");
    let host = host.rsplit_once(':').map_or(host, |(host, _)| host);
    host.trim_matches(['[', ']']).to_owned()
}
