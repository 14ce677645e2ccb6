//! Turns probe results into checks with hints. Performs no I/O.
//!
//! As long as one route works, blocked routes are not errors. Behind a proxy, hints never suggest
//! opening a direct route, as that would bypass the proxy.

use std::io;

use kreisnetz_api::health::{CheckId, ProbeId, no_peers_remedy};
use kreisnetz_api::i18n::{Argument, Message, Value, msg};
use kreisnetz_api::{Check, Level, ReachData, UnreachablePeer, UnreachedReason};
use kreisnetz_identity::Timestamp;
use kreisnetz_lifecycle::unreachable_peer;
use kreisnetz_net::dial_failure::DialFailure;
use kreisnetz_net::https::{CertificateProblem, HttpsError, Visit};
use kreisnetz_net::proxy::ProxyError;

use super::trials::{DialResult, ProbeResults, Route, WebResult};

/// Maximum number of addresses listed in one message.
const LISTED_MAX: usize = 3;

/// Clock skew tolerated without a warning.
const SKEW_TOLERANCE_SECONDS: u64 = 60;

/// Converts the probe results into diagnostic checks.
pub(super) fn checks(results: &ProbeResults, is_uninitialised: bool, now: Timestamp) -> Vec<Check> {
    let is_open = |route: Route| {
        let mut dials = results.dials.iter().filter(|dial| dial.route == route);
        dials.any(|dial| dial.result.is_ok())
    };
    let is_https_needed = ![Route::Tcp, Route::Tcp443, Route::Tunnel]
        .into_iter()
        .any(is_open);
    let is_cut_off = is_https_needed && !is_open(Route::Https);

    let mut checks: Vec<Check> = results
        .own
        .iter()
        .filter_map(own_certificate_check)
        .collect();
    if results.dials.is_empty() {
        // A founder has nobody to dial. If a node lacks connections, `no_peers` warns.
        let level = if is_uninitialised {
            Level::Warning
        } else {
            Level::Notice
        };
        checks.push(finding(
            ProbeId::Targets,
            level,
            msg!("doctor-targets-none"),
            msg!("doctor-targets-none-hint"),
        ));
        return checks;
    }

    checks.push(proxy_check(results, is_cut_off));
    checks.extend(name_check(results, is_cut_off));
    for route in Route::ALL {
        checks.extend(route_check(route, results, is_cut_off));
    }
    if let Some(web) = &results.web {
        checks.extend(certificate_check(web, is_https_needed));
        checks.extend(clock_check(web, now));
        if let Some([upload, wait]) = &web.follow_up {
            checks.push(upload_check(&web.address, upload, is_https_needed));
            checks.push(wait_check(&web.address, wait, is_https_needed));
        }
    }
    checks.extend(peer_check(&results.dials));
    checks
}

/// Replaces the hint of a failed health check that would send the reader of `doctor` to `doctor`.
pub fn adapt_hint(check: &mut Check, unreached: &[UnreachablePeer]) {
    let hint = match check.id.health() {
        Some(CheckId::NoPeers) => {
            no_peers_remedy(unreached).unwrap_or(msg!("doctor-no_peers-hint"))
        }
        Some(CheckId::AddressStale) if check.hint == Some(msg!("check-address_stale-hint")) => {
            msg!("doctor-address_stale-hint")
        }
        _ => return,
    };
    check.hint = Some(hint);
}

/// Reports whether this node is reachable from outside. `expects_inbound` is true if an external
/// address is configured.
pub(super) fn reachability_check(data: &ReachData, expects_inbound: bool) -> Check {
    let id = ProbeId::Reached;
    if data.asked == 0 {
        return finding(
            id,
            Level::Ok,
            msg!("doctor-reached-unasked"),
            msg!("doctor-reached-unasked-hint"),
        );
    }

    let reached = Value::list(&data.reached);
    if let Some(first) = data.unreached.first() {
        let tries = list_tries(&data.unreached);
        let message = if data.reached.is_empty() {
            msg!("doctor-reached-nowhere", tries)
        } else {
            msg!("doctor-reached-partly", reached, tries)
        };
        let level = if expects_inbound {
            Level::Warning
        } else {
            Level::Ok
        };
        return finding(id, level, message, first.inbound_hint());
    }

    if !data.reached.is_empty() {
        Check::passed(id, msg!("doctor-reached-everywhere", reached))
    } else if !data.untested.is_empty() {
        let tries = list_tries(&data.untested);
        Check::passed(id, msg!("doctor-reached-untested", tries))
    } else if expects_inbound {
        finding(
            id,
            Level::Warning,
            msg!("doctor-reached-unknown"),
            msg!("doctor-reached-unknown-hint"),
        )
    } else {
        Check::passed(id, msg!("doctor-reached-unnamed"))
    }
}

/// Names the peers that may have turned the running node away, if any.
///
/// The probes cannot find this out, because a full node completes the handshake before it closes.
pub fn slots_check(unreached: &[UnreachablePeer]) -> Option<Check> {
    let addresses: Vec<&str> = unreached
        .iter()
        .filter(|peer| peer.reason == UnreachedReason::Broken)
        .filter_map(|peer| peer.address.as_deref())
        .take(LISTED_MAX)
        .collect();
    if addresses.is_empty() {
        return None;
    }
    let addresses = Value::list(addresses);
    Some(finding(
        ProbeId::Slots,
        Level::Notice,
        msg!("doctor-slots-closed", addresses),
        msg!("doctor-slots-closed-hint"),
    ))
}

/// Lists the first few addresses, each with its reason.
fn list_tries(failed: &[UnreachablePeer]) -> Value {
    Value::list(
        failed
            .iter()
            .take(LISTED_MAX)
            .map(UnreachablePeer::describe),
    )
}

/// Returns a check that has a hint.
fn finding(id: ProbeId, level: Level, message: Message, hint: Message) -> Check {
    Check {
        id: id.into(),
        level,
        message,
        hint: Some(hint),
    }
}

/// Returns a failed check, which is an error only if `is_needed` is true.
fn failed(id: ProbeId, is_needed: bool, message: Message, hint: Message) -> Check {
    if is_needed {
        finding(id, Level::Error, message, hint)
    } else {
        finding(id, Level::Ok, message, msg!("doctor-unneeded"))
    }
}

fn proxy_check(results: &ProbeResults, is_cut_off: bool) -> Check {
    let id = ProbeId::Proxy;
    let Some(proxy) = &results.proxy else {
        let was_dialled = |dial: &DialResult| {
            use DialFailure::{NoAddress, NotAllowed, Ourselves};
            !matches!(dial.result, Err(NoAddress | NotAllowed | Ourselves))
        };
        if !is_cut_off || !results.dials.iter().any(was_dialled) {
            return Check::passed(id, msg!("doctor-proxy-none"));
        }
        let hint = msg!("doctor-proxy-missing-hint");
        return finding(id, Level::Ok, msg!("doctor-proxy-missing"), hint);
    };
    let Some((address, result)) = &results.proxy_test else {
        return Check::passed(id, msg!("doctor-proxy-excepted", proxy));
    };
    let Err(error) = result else {
        return Check::passed(id, msg!("doctor-proxy-open", address, proxy));
    };

    let message = match error {
        ProxyError::Password { schemes } if schemes.is_empty() => {
            msg!("doctor-proxy-password-unknown", proxy)
        }
        ProxyError::Password { schemes } => msg!("doctor-proxy-password", proxy, schemes),
        ProxyError::Refused(status) => msg!(
            "doctor-proxy-refused",
            proxy,
            address,
            status = status.as_str()
        ),
        ProxyError::NotReached(status) => msg!(
            "doctor-proxy-not_reached",
            proxy,
            address,
            status = status.as_str()
        ),
        ProxyError::Unreachable(_) | ProxyError::Broken(_) => {
            msg!("doctor-proxy-unreachable", proxy)
        }
    };
    let hint = proxy_hint(error, address);
    failed(id, is_cut_off, message, hint)
}

fn proxy_hint(error: &ProxyError, address: &str) -> Message {
    match error {
        ProxyError::Password { .. } if error.accepts_basic() => msg!("doctor-proxy-password-hint"),
        ProxyError::Password { .. } => msg!("doctor-proxy-password-hint-scheme"),
        ProxyError::Refused(_) => msg!("doctor-proxy-refused-hint", address),
        ProxyError::NotReached(_) => msg!("doctor-proxy-not_reached-hint", address),
        ProxyError::Unreachable(_) | ProxyError::Broken(_) => msg!("doctor-proxy-unreachable-hint"),
    }
}

fn name_check(results: &ProbeResults, is_cut_off: bool) -> Option<Check> {
    let (name, is_known) = results.name.as_ref()?;
    if *is_known {
        return Some(Check::passed(
            ProbeId::Name,
            msg!("doctor-name-known", name),
        ));
    }
    Some(failed(
        ProbeId::Name,
        is_cut_off,
        msg!("doctor-name-unknown", name),
        msg!("doctor-name-unknown-hint", name),
    ))
}

/// Returns `None` if no address was dialled over `route`.
fn route_check(route: Route, results: &ProbeResults, is_cut_off: bool) -> Option<Check> {
    let mut closed = Vec::new();
    for dial in results.dials.iter().filter(|dial| dial.route == route) {
        let Err(failure) = dial.result else {
            return Some(open_route(route, &dial.address));
        };
        closed.push(unreachable_peer(Some(dial.address.clone()), failure));
    }
    closed.sort_by_key(|dial| dial.reason);
    let most_informative = closed.first()?;

    let tries = list_tries(&closed);
    let message = match route {
        Route::Tcp => msg!("doctor-tcp-closed", tries),
        Route::Tcp443 => msg!("doctor-tcp_443-closed", tries),
        Route::Tunnel => msg!("doctor-tunnel-closed", tries),
        Route::Https => msg!("doctor-https-closed", tries),
    };

    let bypasses_proxy = results.proxy.is_some() && matches!(route, Route::Tcp | Route::Tcp443);
    if is_cut_off && bypasses_proxy {
        return Some(finding(
            route.id(),
            Level::Ok,
            message,
            msg!("doctor-past_proxy"),
        ));
    }
    let hint = outbound_hint(route, most_informative, results);
    Some(failed(route.id(), is_cut_off, message, hint))
}

fn open_route(route: Route, address: &str) -> Check {
    let message = match route {
        Route::Tcp => msg!("doctor-tcp-open", address),
        Route::Tcp443 => msg!("doctor-tcp_443-open", address),
        Route::Tunnel => msg!("doctor-tunnel-open", address),
        Route::Https => msg!("doctor-https-open", address),
    };
    Check::passed(route.id(), message)
}

/// Returns the hint for the most likely cause of a failed dial.
fn outbound_hint(route: Route, dial: &UnreachablePeer, results: &ProbeResults) -> Message {
    use UnreachedReason as Reason;

    let address = dial.address.as_deref().unwrap_or_default();
    let web = results.web.as_ref().filter(|web| web.address == address);
    if route == Route::Https
        && let Some(hint) = web.and_then(web_server_hint)
    {
        return hint;
    }

    let port = address.rsplit(':').next().unwrap_or_default();
    let first_step = match dial.reason {
        Reason::Refused => msg!("doctor-other-side-refused", address),
        Reason::Broken => msg!("doctor-other-side-broken"),
        _ => msg!("doctor-other-side", address),
    };
    match (route, dial.reason) {
        (
            Route::Tunnel | Route::Https,
            Reason::ProxyPassword | Reason::ProxyScheme | Reason::ProxyUnreachable,
        )
        | (Route::Https, Reason::ProxyRefused) => msg!("doctor-see-proxy"),
        (Route::Tunnel, _) => msg!("doctor-tunnel-closed-hint"),
        (_, Reason::NoIpv6) => msg!("doctor-no-ipv6", address),
        (_, Reason::NotAllowed) => msg!("doctor-not-allowed"),
        (_, Reason::NoAddress | Reason::Ourselves) => msg!("doctor-unusable", address),
        (Route::Tcp, _) => msg!("doctor-tcp-closed-hint", first_step, port),
        (Route::Tcp443, _) => msg!("doctor-tcp_443-closed-hint", first_step, port),
        (Route::Https, Reason::Certificate | Reason::CertificateDate | Reason::CertificateName) => {
            msg!("doctor-see-certificate")
        }
        (Route::Https, Reason::UnknownName) => msg!("doctor-see-name"),
        (Route::Https, Reason::NoNode) => msg!("doctor-https-no_node-hint", address),
        (Route::Https, _) => msg!("doctor-https-closed-hint", address, first_step),
    }
}

/// Returns a hint if the web server's responses show that the fault is on the other side.
fn web_server_hint(web: &WebResult) -> Option<Message> {
    if let Err(error) = &web.greeting
        && let Some(HttpsError::NoNode { status, .. }) = https_error(error)
        && (status.is_server_error()
            || status.is_redirection()
            || matches!(status.as_u16(), 404 | 410))
    {
        return Some(msg!("doctor-https-node_gone-hint", address = web.address));
    }
    // The node responds to plain requests of any size, so the network is not the cause.
    if let Some([Ok(_), _]) = &web.follow_up {
        return Some(msg!("doctor-https-full-hint"));
    }
    None
}

/// Returns `None` if the first request failed for a reason other than the certificate.
fn certificate_check(web: &WebResult, is_needed: bool) -> Option<Check> {
    let address = &web.address;
    let error = match &web.greeting {
        Ok(Visit { issuer, .. }) => {
            let message = msg!("doctor-certificate-trusted", address, issuer);
            return Some(Check::passed(ProbeId::Certificate, message));
        }
        Err(error) => error,
    };
    let Some(HttpsError::Certificate { untrusted, .. }) = https_error(error) else {
        return None;
    };

    let issuer = untrusted.issuer.as_str();
    let (message, hint) = match untrusted.fault {
        CertificateProblem::Issuer => (
            msg!("doctor-certificate-issuer", address, issuer),
            msg!("doctor-certificate-issuer-hint"),
        ),
        CertificateProblem::Time => (
            msg!("doctor-certificate-time", address, issuer),
            msg!("doctor-certificate-time-hint"),
        ),
        CertificateProblem::Name => (
            msg!("doctor-certificate-name", address, issuer),
            msg!("doctor-certificate-name-hint"),
        ),
        CertificateProblem::Other => (
            msg!("doctor-certificate-other", address, issuer),
            msg!("doctor-certificate-other-hint"),
        ),
    };
    Some(failed(ProbeId::Certificate, is_needed, message, hint))
}

/// Reports an invalid certificate on this node's own web server. Other failures are ignored,
/// because the server is often unreachable from inside the county's network.
fn own_certificate_check(own: &WebResult) -> Option<Check> {
    let error = own.greeting.as_ref().err()?;
    let Some(HttpsError::Certificate { untrusted, .. }) = https_error(error) else {
        return None;
    };

    let address = &own.address;
    let issuer = untrusted.issuer.as_str();
    let (message, hint) = match untrusted.fault {
        CertificateProblem::Issuer => (
            msg!("doctor-own_certificate-issuer", address, issuer),
            msg!("doctor-own_certificate-other-hint"),
        ),
        CertificateProblem::Time => (
            msg!("doctor-own_certificate-time", address, issuer),
            msg!("doctor-own_certificate-time-hint"),
        ),
        CertificateProblem::Name => (
            msg!("doctor-own_certificate-name", address, issuer),
            msg!("doctor-own_certificate-name-hint"),
        ),
        CertificateProblem::Other => (
            msg!("doctor-own_certificate-other", address, issuer),
            msg!("doctor-own_certificate-other-hint"),
        ),
    };
    Some(finding(
        ProbeId::OwnCertificate,
        Level::Warning,
        message,
        hint,
    ))
}

/// Compares the clock with the date in the first response of a web server.
fn clock_check(web: &WebResult, now: Timestamp) -> Option<Check> {
    let visit = web.greeting.as_ref().ok()?;
    let date = jiff::fmt::rfc2822::parse(visit.date.as_deref()?).ok()?;
    let theirs = u64::try_from(date.timestamp().as_second()).unwrap_or_default();
    let seconds = theirs.abs_diff(now.as_seconds());

    let address = &web.address;
    if seconds <= SKEW_TOLERANCE_SECONDS {
        return Some(Check::passed(
            ProbeId::Clock,
            msg!("doctor-clock-right", address),
        ));
    }
    let minutes = seconds.div_ceil(60);
    Some(finding(
        ProbeId::Clock,
        Level::Warning,
        msg!("doctor-clock-off", address, minutes),
        msg!("check-clock_off-hint"),
    ))
}

fn upload_check(address: &str, result: &io::Result<Visit>, is_needed: bool) -> Check {
    let Err(error) = result else {
        return Check::passed(ProbeId::Upload, msg!("doctor-upload-passed", address));
    };
    let why = why_stopped(error);
    failed(
        ProbeId::Upload,
        is_needed,
        msg!("doctor-upload-stopped", address, why),
        msg!("doctor-upload-stopped-hint", address),
    )
}

fn wait_check(address: &str, result: &io::Result<Visit>, is_needed: bool) -> Check {
    let Err(error) = result else {
        return Check::passed(ProbeId::Wait, msg!("doctor-wait-passed", address));
    };
    let why = why_stopped(error);
    let mut check = failed(
        ProbeId::Wait,
        is_needed,
        msg!("doctor-wait-stopped", address, why),
        msg!("doctor-wait-stopped-hint", address),
    );
    // Only a warning, since an interrupted long poll is retried.
    check.level = check.level.min(Level::Warning);
    check
}

/// Returns the HTTP status of a failed test request, or else why there was no response.
fn why_stopped(error: &io::Error) -> Value {
    match https_error(error) {
        Some(HttpsError::NoNode { status, .. }) => Value::Text(status.to_string()),
        _ => unreachable_peer(None, DialFailure::from(error))
            .why()
            .to_value(),
    }
}

/// Checks that the responding peers have the expected peer ids.
fn peer_check(dials: &[DialResult]) -> Option<Check> {
    let mut last = None;
    for dial in dials {
        let Ok(peer) = dial.result else { continue };
        let address = &dial.address;
        let message = match dial.expected {
            Some(expected) if expected != peer => {
                let message = msg!("doctor-peer-other", address, %peer);
                let hint = msg!("doctor-peer-other-hint");
                return Some(finding(ProbeId::Peer, Level::Warning, message, hint));
            }
            Some(_) => msg!("doctor-peer-expected"),
            None => msg!("doctor-peer-unknown", address, %peer),
        };
        last = Some(Check::passed(ProbeId::Peer, message));
    }
    last
}

fn https_error(error: &io::Error) -> Option<&HttpsError> {
    error.get_ref()?.downcast_ref()
}

#[cfg(test)]
mod tests {
    use kreisnetz_api::health::CheckName;
    use kreisnetz_api::i18n::Language;
    use kreisnetz_net::https::Hello;

    use super::*;

    const SOCKET: &str = "84.10.0.1:4480";
    const WEB: &str = "https://kreisnetz.landkreis-uelzen.de";

    /// Returns the hint for a failed dial.
    fn hint(address: &str, route: Route, failure: DialFailure, web: Option<WebResult>) -> String {
        let dial = DialResult {
            route,
            address: address.to_owned(),
            expected: None,
            result: Err(failure),
        };
        let results = ProbeResults {
            dials: vec![dial],
            web,
            ..ProbeResults::default()
        };
        let checks = checks(&results, false, Timestamp::from_seconds(0));
        let check = checks
            .into_iter()
            .find(|check| check.id == CheckName::Probe(route.id()));
        Language::English.say(check.unwrap().hint.unwrap())
    }

    #[test]
    fn suggests_a_proxy_only_after_a_dial() {
        for (failure, is_suggested) in [
            (DialFailure::TimedOut, true),
            (DialFailure::NotAllowed, false),
            (DialFailure::NoAddress, false),
        ] {
            let dial = DialResult {
                route: Route::Tcp,
                address: SOCKET.to_owned(),
                expected: None,
                result: Err(failure),
            };
            let results = ProbeResults {
                dials: vec![dial],
                ..ProbeResults::default()
            };
            let hint = proxy_check(&results, true).hint;
            assert_eq!(hint.is_some(), is_suggested, "{failure}");
        }
    }

    #[test]
    fn hint_depends_on_the_kind_of_failure() {
        for route in [Route::Tcp, Route::Tcp443, Route::Https] {
            for (failure, start) in [
                (DialFailure::Refused, "ask the other county"),
                (DialFailure::TimedOut, "check with the other county"),
                (DialFailure::Broken, "try again later"),
                (DialFailure::NoIpv6, "this machine has no IPv6"),
                (DialFailure::NotAllowed, "ask the other county for a public"),
                (DialFailure::NoAddress, "ask the other county for the"),
                (DialFailure::Ourselves, "ask the other county for the"),
            ] {
                let hint = hint(SOCKET, route, failure, None);
                assert!(hint.starts_with(start), "{route:?} {failure:?}: {hint}");
            }
        }
    }

    #[test]
    fn attributes_timeout_to_overload_if_server_is_reachable() {
        let visit = || {
            Ok(Visit {
                hello: Hello {
                    peer: String::new(),
                    protocol: String::new(),
                },
                issuer: String::new(),
                date: None,
            })
        };
        let web = WebResult {
            address: WEB.to_owned(),
            greeting: visit(),
            follow_up: Some([visit(), visit()]),
        };
        let hint = hint(WEB, Route::Https, DialFailure::TimedOut, Some(web));
        assert!(
            hint.contains("full") && !hint.contains("data centre"),
            "{hint}"
        );
    }

    #[test]
    fn bad_gateway_is_not_diagnosed_as_firewall_problem() {
        let status = axum::http::StatusCode::BAD_GATEWAY;
        let greeting = Err(io::Error::other(HttpsError::NoNode {
            name: String::new(),
            status,
        }));
        let web = WebResult {
            address: WEB.to_owned(),
            greeting,
            follow_up: None,
        };
        let hint = hint(WEB, Route::Https, DialFailure::NoNode(status), Some(web));
        assert!(hint.starts_with("ask the other county"), "{hint}");
    }

    #[test]
    fn reachability_hint_depends_on_kind_of_failure() {
        let unreached = |address: &str, reason: UnreachedReason| {
            vec![UnreachablePeer {
                address: Some(address.to_owned()),
                reason,
                http_status: None,
            }]
        };
        for (address, reason, remedy) in [
            (WEB, UnreachedReason::CertificateDate, "renew"),
            (WEB, UnreachedReason::CertificateName, "for this name"),
            (WEB, UnreachedReason::Broken, "full"),
            (SOCKET, UnreachedReason::Broken, "full"),
            (SOCKET, UnreachedReason::OtherPeer, "network.external"),
        ] {
            let data = ReachData {
                asked: 1,
                unreached: unreached(address, reason),
                ..ReachData::default()
            };
            let hint = Language::English.say(reachability_check(&data, true).hint.unwrap());
            assert!(hint.contains(remedy) && !hint.contains("opened"), "{hint}");
        }
        let data = ReachData {
            asked: 1,
            untested: unreached(SOCKET, UnreachedReason::NoIpv6),
            ..ReachData::default()
        };
        let check = reachability_check(&data, true);
        assert!(
            check.level == Level::Ok && Language::English.say(&check.message).contains("IPv6"),
            "{check:?}"
        );
    }

    #[test]
    fn doctor_does_not_advise_running_doctor() {
        let mut shown = checks(&ProbeResults::default(), false, Timestamp::from_seconds(0));
        for failure in DialFailure::ALL {
            let unreached = [unreachable_peer(Some(SOCKET.to_owned()), failure)];
            for (id, hint) in [
                (CheckId::NoPeers, msg!("check-no_peers-hint")),
                (CheckId::AddressStale, msg!("check-address_stale-hint")),
            ] {
                let mut check = Check::failed(id, id.summary(), hint);
                adapt_hint(&mut check, &unreached);
                shown.push(check);
            }
        }

        for check in shown {
            let hint = Language::English.say(check.hint.unwrap());
            assert!(!hint.contains("doctor"), "{hint}");
        }
    }

    #[test]
    fn peer_that_closes_at_once_may_be_full() {
        let check =
            |failure: DialFailure| slots_check(&[unreachable_peer(Some(WEB.to_owned()), failure)]);
        let message = Language::English.say(check(DialFailure::Broken).unwrap().message);
        assert!(message.contains(WEB) && message.contains("no free slot"));
        assert!(check(DialFailure::TimedOut).is_none());
    }
}
