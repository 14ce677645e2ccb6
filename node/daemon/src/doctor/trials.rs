//! Concurrently probes a few addresses per route.

use std::collections::BTreeMap;
use std::io::{self, ErrorKind};
use std::net::IpAddr;
use std::time::Duration;

use futures::future::join_all;
use ipnet::{Ipv4Net, Ipv6Net};
use kreisnetz_address::{PORT_HTTPS, display_address};
use kreisnetz_api::health::ProbeId;
use kreisnetz_net::dial_failure::DialFailure;
use kreisnetz_net::dial_rules::DialRules;
use kreisnetz_net::https::{TestRequest, Visit};
use kreisnetz_net::probe::Probe;
use kreisnetz_net::proxy::{Proxy, ProxyError};
use kreisnetz_net::translate::{Carrier, carrier};
use libp2p::multiaddr::Protocol;
use libp2p::{Multiaddr, PeerId};
use tokio::time::timeout;

use super::Target;

/// Maximum number of addresses probed per transport, such as TCP or HTTPS.
const PROBES_PER_ROUTE_MAX: usize = 4;

/// Timeout for requests that should complete immediately.
const SHORT_TIMEOUT: Duration = Duration::from_secs(12);

/// Timeout for slow requests: a long poll (25 s) or an upload over a slow link.
const LONG_TIMEOUT: Duration = Duration::from_secs(33);

/// A way of connecting from the local network to another node.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(super) enum Route {
    Tcp,
    Tcp443,
    /// An opaque tunnel through the proxy.
    Tunnel,
    Https,
}

impl Route {
    pub(super) const ALL: [Self; 4] = [Self::Tcp, Self::Tcp443, Self::Tunnel, Self::Https];

    /// Returns the id of this route's diagnostic check.
    pub(super) const fn id(self) -> ProbeId {
        match self {
            Self::Tcp => ProbeId::Tcp,
            Self::Tcp443 => ProbeId::Tcp443,
            Self::Tunnel => ProbeId::Tunnel,
            Self::Https => ProbeId::Https,
        }
    }

    fn from_address(address: &Multiaddr) -> Self {
        match carrier(address) {
            Carrier::Tcp if address.iter().nth(1) == Some(Protocol::Tcp(PORT_HTTPS)) => {
                Self::Tcp443
            }
            Carrier::Tcp => Self::Tcp,
            Carrier::Tunnel => Self::Tunnel,
            Carrier::Https => Self::Https,
        }
    }
}

#[derive(Debug, Default)]
pub(super) struct ProbeResults {
    /// Host and port of the proxy.
    pub(super) proxy: Option<String>,
    /// The address to which the proxy was asked to connect, and the outcome.
    pub(super) proxy_test: Option<(String, Result<(), ProxyError>)>,
    /// The host name that was looked up to test DNS, and whether it resolved.
    pub(super) name: Option<(String, bool)>,
    pub(super) dials: Vec<DialResult>,
    pub(super) web: Option<WebResult>,
    /// Results for this node's own web addresses.
    pub(super) own: Vec<WebResult>,
}

/// Result of dialling one address over one route.
#[derive(Debug)]
pub(super) struct DialResult {
    pub(super) route: Route,
    pub(super) address: String,
    pub(super) expected: Option<PeerId>,
    pub(super) result: Result<PeerId, DialFailure>,
}

/// Result of probing one web address.
#[derive(Debug)]
pub(super) struct WebResult {
    pub(super) address: String,
    pub(super) greeting: io::Result<Visit>,
    /// Results of the upload and long-poll tests. `None` if no node responded.
    pub(super) follow_up: Option<[io::Result<Visit>; 2]>,
}

pub(super) async fn run(targets: &[&Target], rules: DialRules) -> io::Result<ProbeResults> {
    let proxy = rules.proxy().address().map(str::to_owned);
    let mut probe = Probe::new(rules.clone())?;
    let dials = start_dials(&mut probe, &rules, targets);

    let web: Vec<&Multiaddr> = targets
        .iter()
        .map(|target| &target.address)
        .filter(|address| Route::from_address(address) == Route::Https)
        .take(PROBES_PER_ROUTE_MAX)
        .collect();
    // Behind a proxy, only the proxy's name needs to resolve locally.
    let host = proxy
        .clone()
        .or_else(|| Some(display_address(web.first()?)));

    let (dials, name, proxy_test, web) = tokio::join!(
        join_all(dials),
        resolve(host.map(|host| host_of(&host))),
        test_proxy(&probe, targets),
        probe_web(&probe, &web)
    );
    Ok(ProbeResults {
        proxy,
        proxy_test,
        name,
        dials,
        web,
        own: Vec::new(),
    })
}

/// Dials the targets over each of their routes, up to [`PROBES_PER_ROUTE_MAX`] per route.
fn start_dials(
    probe: &mut Probe,
    rules: &DialRules,
    targets: &[&Target],
) -> Vec<impl Future<Output = DialResult> + use<>> {
    let mut dials = Vec::new();
    let mut counts: BTreeMap<Route, usize> = BTreeMap::new();
    for target in targets {
        for address in probe.routes(&target.address) {
            let route = Route::from_address(&address);
            let count = counts.entry(route).or_default();
            if *count >= PROBES_PER_ROUTE_MAX {
                continue;
            }
            *count += 1;

            let dial = rules.check(&address).map(|()| probe.dial(&address));
            let expected = target.peer;
            dials.push(async move {
                DialResult {
                    route,
                    address: display_address(&address),
                    expected,
                    result: async { dial?.await }.await,
                }
            });
        }
    }
    dials
}

/// Sends a request to each of this node's own web addresses.
pub(super) async fn probe_own_servers(
    external: &[Multiaddr],
    proxy: Proxy,
) -> io::Result<Vec<WebResult>> {
    // Inside the county's network, the county's host name often resolves to a private address.
    let anywhere = [Ipv4Net::default().into(), Ipv6Net::default().into()];
    let probe = Probe::new(DialRules::new(&anywhere, &[]).with_proxy(proxy))?;

    let mut visits = Vec::new();
    for address in external
        .iter()
        .filter(|address| Route::from_address(address) == Route::Https)
    {
        let greeting = timeout(SHORT_TIMEOUT, probe.visit(address, TestRequest::Greet));
        visits.push(async move {
            WebResult {
                address: display_address(address),
                greeting: greeting
                    .await
                    .unwrap_or_else(|_| Err(ErrorKind::TimedOut.into())),
                follow_up: None,
            }
        });
    }
    Ok(join_all(visits).await)
}

/// Returns the name and whether it resolves, or `None` for an IP address.
async fn resolve(name: Option<String>) -> Option<(String, bool)> {
    let name = name.filter(|name| name.parse::<IpAddr>().is_err())?;
    let found = timeout(SHORT_TIMEOUT, tokio::net::lookup_host((name.as_str(), 0))).await;
    let resolves = found.is_ok_and(|found| found.is_ok_and(|mut found| found.next().is_some()));
    Some((name, resolves))
}

/// Asks the proxy to connect to a few targets. Returns the first success, or else the first
/// failure.
async fn test_proxy(
    probe: &Probe,
    targets: &[&Target],
) -> Option<(String, Result<(), ProxyError>)> {
    let mut addresses: Vec<&Multiaddr> = targets.iter().map(|target| &target.address).collect();
    // Try HTTPS targets first, as proxies are meant for those.
    addresses.sort_by_key(|address| Route::from_address(address) != Route::Https);
    addresses.truncate(PROBES_PER_ROUTE_MAX);

    let results = addresses.into_iter().map(async |address| {
        let result = timeout(SHORT_TIMEOUT, probe.test_proxy(address)).await;
        let timed_out = || Some(Err(ProxyError::Unreachable(ErrorKind::TimedOut.into())));
        let result = result.unwrap_or_else(|_| timed_out())?;
        Some((display_address(address), result))
    });
    let results = join_all(results).await.into_iter().flatten().collect();
    best_attempt(results)
}

/// Returns the first attempt that succeeded, or else the first of all.
fn best_attempt<A, T, E>(attempts: Vec<(A, Result<T, E>)>) -> Option<(A, Result<T, E>)> {
    let success = attempts.iter().position(|(_, result)| result.is_ok());
    attempts.into_iter().nth(success.unwrap_or(0))
}

/// Probes the web addresses, then tests uploads and long polls on the first that responds.
async fn probe_web(probe: &Probe, addresses: &[&Multiaddr]) -> Option<WebResult> {
    let with_timeout = async |limit, address: &Multiaddr, test| {
        let visit = timeout(limit, probe.visit(address, test)).await;
        visit.unwrap_or_else(|_| Err(ErrorKind::TimedOut.into()))
    };

    let greetings = addresses.iter().map(async |address| {
        let greeting = with_timeout(SHORT_TIMEOUT, address, TestRequest::Greet).await;
        (*address, greeting)
    });
    let (address, greeting) = best_attempt(join_all(greetings).await)?;

    let follow_up = if greeting.is_ok() {
        let (upload, wait) = tokio::join!(
            with_timeout(LONG_TIMEOUT, address, TestRequest::Upload),
            with_timeout(LONG_TIMEOUT, address, TestRequest::Wait)
        );
        Some([upload, wait])
    } else {
        None
    };
    Some(WebResult {
        address: display_address(address),
        greeting,
        follow_up,
    })
}

/// Extracts the host from `host:port` or an HTTPS URL.
fn host_of(address: &str) -> String {
    let host = address.trim_start_matches("https://");
    let host = host.rsplit_once(':').map_or(host, |(host, _)| host);
    host.trim_matches(['[', ']']).to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn says_why_an_address_is_not_dialled() {
        let own = "/ip4/127.0.0.1/tcp/4100";
        let loopback = ["127.0.0.1/32".parse().unwrap()];
        let rules = DialRules::new(&loopback, &[own.parse().unwrap()]);
        for (address, reason) in [
            ("/ip4/127.0.0.1/udp/4100", DialFailure::NoAddress),
            (own, DialFailure::Ourselves),
            ("/ip4/127.0.0.2/tcp/4100", DialFailure::NotAllowed),
        ] {
            let target = Target::parse(address).unwrap();
            let results = run(&[&target], rules.clone()).await.unwrap();
            assert_eq!(results.dials[0].result, Err(reason), "{address}");
        }
    }
}
