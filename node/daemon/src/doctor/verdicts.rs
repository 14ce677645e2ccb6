//! Turns probe results into checks with hints. Performs no I/O.
//!
//! As long as one route works, blocked routes are not errors. Behind a proxy, hints never suggest
//! opening a direct route, as that would bypass the proxy.

use std::io;

use kreisnetz_api::i18n::{Args, Language, args};
use kreisnetz_api::{Check, Level, ReachData, UnreachablePeer};
use kreisnetz_identity::Timestamp;
use kreisnetz_net::dial_failure::DialFailure;
use kreisnetz_net::https::{CertificateProblem, HttpsError, Visit};
use kreisnetz_net::proxy::ProxyError;

use super::trials::{DialResult, ProbeResults, Route, WebResult};

/// Maximum number of addresses listed in one message.
const LISTED_MAX: usize = 3;

/// Clock skew tolerated without a warning.
const SKEW_TOLERANCE_SECONDS: u64 = 60;

struct CheckBuilder {
    language: Language,
    /// Whether the node has not been set up yet.
    is_uninitialised: bool,
    checks: Vec<Check>,
}

/// Converts the probe results into diagnostic checks.
pub(super) fn checks(
    results: &ProbeResults,
    is_uninitialised: bool,
    now: Timestamp,
    language: Language,
) -> Vec<Check> {
    let mut builder = CheckBuilder {
        language,
        is_uninitialised,
        checks: Vec::new(),
    };

    let is_open = |route: Route| {
        let mut dials = results.dials.iter().filter(|dial| dial.route == route);
        dials.any(|dial| dial.result.is_ok())
    };
    let is_https_needed = ![Route::Tcp, Route::Tcp443, Route::Tunnel]
        .into_iter()
        .any(is_open);
    let is_cut_off = is_https_needed && !is_open(Route::Https);

    for own in &results.own {
        builder.own_certificate(own);
    }
    if results.dials.is_empty() {
        // A founder has nobody to dial. If a node lacks connections, `no_peers` warns.
        let level = if is_uninitialised {
            Level::Warning
        } else {
            Level::Notice
        };
        builder.add("targets", "none", level, &args![]);
        return builder.checks;
    }

    builder.proxy(results, is_cut_off);
    if let Some((name, is_known)) = &results.name {
        let outcome = if *is_known { "known" } else { "unknown" };
        builder.add_pass_fail(
            "name",
            outcome,
            *is_known,
            is_cut_off,
            &args!["name" => name],
        );
    }
    for route in Route::ALL {
        builder.route(route, results, is_cut_off);
    }
    if let Some(web) = &results.web {
        builder.web(web, now, is_https_needed);
    }
    builder.peers(&results.dials);
    builder.checks
}

/// Reports whether this node is reachable from outside. `expects_inbound` is true if an external
/// address is configured.
pub(super) fn reachability_check(
    data: &ReachData,
    expects_inbound: bool,
    language: Language,
) -> Check {
    let builder = CheckBuilder {
        language,
        is_uninitialised: false,
        checks: Vec::new(),
    };

    let first = data.unreached.first();
    let is_web = |unreached: &UnreachablePeer| {
        let address = unreached.address.as_deref().unwrap_or_default();
        address.starts_with("https://")
    };
    let args = args![
        "reached" => data.reached.join(", "),
        "tries" => failed_dial_backs(data, language),
        "web" => if first.is_some_and(is_web) { "yes" } else { "no" },
        "reason" => first.map_or("none", |unreached| unreached.reason.as_str()),
    ];

    let (outcome, level) = reachability_outcome(data, expects_inbound);
    builder.check("reached", outcome, level, &args)
}

/// Names the peers that may have turned the running node away, if any.
///
/// The probes cannot find this out, because a full node completes the handshake before it closes.
pub fn slots_check<'a>(
    unreached: impl IntoIterator<Item = &'a UnreachablePeer>,
    language: Language,
) -> Option<Check> {
    let addresses: Vec<&str> = unreached
        .into_iter()
        .filter(|peer| peer.reason == DialFailure::Broken.as_str())
        .filter_map(|peer| peer.address.as_deref())
        .take(LISTED_MAX)
        .collect();
    if addresses.is_empty() {
        return None;
    }
    Some(Check {
        id: "slots".to_owned(),
        level: Level::Notice,
        message: language.text(
            "doctor-slots-closed",
            &args!["addresses" => addresses.join(", ")],
        ),
        hint: Some(language.say("doctor-slots-closed-hint")),
    })
}

/// Lists the addresses that were not reached, or else the untested ones, each with its reason.
fn failed_dial_backs(data: &ReachData, language: Language) -> String {
    let failed = if data.unreached.is_empty() {
        &data.untested
    } else {
        &data.unreached
    };
    let attempts: Vec<String> = failed
        .iter()
        .take(LISTED_MAX)
        .map(|unreached| {
            let address = unreached.address.as_deref().unwrap_or_default();
            let reason = language.say(&format!("unreached-{}", unreached.reason));
            format!("{address}: {reason}")
        })
        .collect();
    attempts.join(", ")
}

fn reachability_outcome(data: &ReachData, expects_inbound: bool) -> (&'static str, Level) {
    let is_reached = !data.reached.is_empty();
    let has_failures = !data.unreached.is_empty();
    let failure_level = if expects_inbound {
        Level::Warning
    } else {
        Level::Ok
    };

    if data.asked == 0 {
        ("unasked", Level::Ok)
    } else if is_reached && has_failures {
        ("partly", failure_level)
    } else if is_reached {
        ("everywhere", Level::Ok)
    } else if has_failures {
        ("nowhere", failure_level)
    } else if !data.untested.is_empty() {
        ("untested", Level::Ok)
    } else if expects_inbound {
        ("unknown", Level::Warning)
    } else {
        ("unnamed", Level::Ok)
    }
}

impl CheckBuilder {
    /// Returns a check whose localised message and hint are selected by `id` and `outcome`.
    fn check(&self, id: &str, outcome: &str, level: Level, args: &Args) -> Check {
        let key = format!("doctor-{id}-{outcome}");
        let mut args = args.clone();
        args.set("pre", if self.is_uninitialised { "yes" } else { "no" });
        Check {
            id: id.to_owned(),
            level,
            message: self.language.text(&key, &args),
            hint: self.language.try_text(&format!("{key}-hint"), &args),
        }
    }

    /// Returns a failed check, which is an error only if `is_needed` is true.
    fn failed_check(&self, id: &str, outcome: &str, is_needed: bool, args: &Args) -> Check {
        if is_needed {
            return self.check(id, outcome, Level::Error, args);
        }
        Check {
            hint: Some(self.language.say("doctor-unneeded")),
            ..self.check(id, outcome, Level::Ok, args)
        }
    }

    fn add(&mut self, id: &str, outcome: &str, level: Level, args: &Args) {
        let check = self.check(id, outcome, level, args);
        self.checks.push(check);
    }

    /// Adds a pass/fail check. A failure is an error only if `is_needed` is true.
    fn add_pass_fail(
        &mut self,
        id: &str,
        outcome: &str,
        passed: bool,
        is_needed: bool,
        args: &Args,
    ) {
        let check = if passed {
            self.check(id, outcome, Level::Ok, args)
        } else {
            self.failed_check(id, outcome, is_needed, args)
        };
        self.checks.push(check);
    }

    fn proxy(&mut self, results: &ProbeResults, is_cut_off: bool) {
        let Some(proxy) = &results.proxy else {
            let outcome = if is_cut_off { "missing" } else { "none" };
            return self.add("proxy", outcome, Level::Ok, &args![]);
        };
        let Some((address, result)) = &results.proxy_test else {
            return self.add("proxy", "excepted", Level::Ok, &args!["proxy" => proxy]);
        };

        let mut args = args!["proxy" => proxy, "address" => address];
        let outcome = match result {
            Ok(()) => "open",
            Err(ProxyError::Password { schemes }) => {
                let has_basic = schemes.to_ascii_lowercase().contains("basic");
                args.set("basic", if has_basic { "yes" } else { "no" });
                args.set("schemes", if schemes.is_empty() { "none" } else { schemes });
                "password"
            }
            Err(ProxyError::Refused(status)) => {
                args.set("status", status.as_str());
                "refused"
            }
            Err(ProxyError::NotReached(status)) => {
                args.set("status", status.as_str());
                "not_reached"
            }
            Err(ProxyError::Unreachable(_) | ProxyError::Broken(_)) => "unreachable",
        };
        self.add_pass_fail("proxy", outcome, result.is_ok(), is_cut_off, &args);
    }

    fn route(&mut self, route: Route, results: &ProbeResults, is_cut_off: bool) {
        let dials = results.dials.iter().filter(|dial| dial.route == route);
        if let Some(open) = dials.clone().find(|dial| dial.result.is_ok()) {
            let args = args!["address" => &open.address];
            return self.add(route.as_str(), "open", Level::Ok, &args);
        }

        let mut closed: Vec<(DialFailure, &str)> = dials
            .filter_map(|dial| Some((dial.result.err()?, dial.address.as_str())))
            .collect();
        closed.sort_by_key(|(failure, _)| *failure);
        let Some((first, address)) = closed.first() else {
            return;
        };

        let attempts = closed
            .iter()
            .take(LISTED_MAX)
            .map(|(failure, address)| format!("{address}: {}", self.reason(*failure)));
        let attempts: Vec<String> = attempts.collect();
        let port = address.rsplit(':').next().unwrap_or_default();
        let args = args![
            "tries" => attempts.join(", "),
            "address" => *address,
            "port" => port,
            "reason" => cause(*first, address, results),
        ];

        let bypasses_proxy = results.proxy.is_some() && matches!(route, Route::Tcp | Route::Tcp443);
        let is_needed = is_cut_off && !bypasses_proxy;
        let mut check = self.failed_check(route.as_str(), "closed", is_needed, &args);
        if is_cut_off && bypasses_proxy {
            check.hint = Some(self.language.say("doctor-past_proxy"));
        }
        self.checks.push(check);
    }

    fn web(&mut self, web: &WebResult, now: Timestamp, is_needed: bool) {
        self.greeting(web, now, is_needed);
        let Some([upload, wait]) = &web.follow_up else {
            return;
        };

        let upload = self.request_check("upload", &web.address, upload, is_needed);
        let mut wait = self.request_check("wait", &web.address, wait, is_needed);
        // Only a warning, since an interrupted long poll is retried.
        wait.level = wait.level.min(Level::Warning);
        self.checks.extend([upload, wait]);
    }

    /// Checks the certificate and the clock, which the first response of a web server shows.
    fn greeting(&mut self, web: &WebResult, now: Timestamp, is_needed: bool) {
        let mut args = args!["address" => &web.address];
        match &web.greeting {
            Ok(visit) => {
                args.set("issuer", visit.issuer.as_str());
                self.add("certificate", "trusted", Level::Ok, &args);
                self.clock(&web.address, visit, now);
            }
            Err(error) => {
                if let Some(HttpsError::Certificate { untrusted, .. }) = https_error(error) {
                    args.set("issuer", untrusted.issuer.as_str());
                    args.set("fault", problem_name(untrusted.fault));
                    self.add_pass_fail("certificate", "untrusted", false, is_needed, &args);
                }
            }
        }
    }

    /// Returns the check for the test request `id`.
    fn request_check(
        &self,
        id: &str,
        address: &str,
        result: &io::Result<Visit>,
        is_needed: bool,
    ) -> Check {
        let Err(error) = result else {
            return self.check(id, "passed", Level::Ok, &args!["address" => address]);
        };
        let why = match https_error(error) {
            Some(HttpsError::NoNode { status, .. }) => status.to_string(),
            _ => self.reason(DialFailure::from(error)),
        };
        let args = args!["address" => address, "why" => why];
        self.failed_check(id, "stopped", is_needed, &args)
    }

    /// Reports an invalid certificate on this node's own web server. Other failures are ignored,
    /// because the server is often unreachable from inside the county's network.
    fn own_certificate(&mut self, own: &WebResult) {
        let error = own.greeting.as_ref().err().and_then(https_error);
        if let Some(HttpsError::Certificate { untrusted, .. }) = error {
            let args = args![
                "address" => &own.address,
                "issuer" => untrusted.issuer.as_str(),
                "fault" => problem_name(untrusted.fault),
            ];
            self.add("own_certificate", "invalid", Level::Warning, &args);
        }
    }

    fn clock(&mut self, address: &str, visit: &Visit, now: Timestamp) {
        let date = visit.date.as_deref();
        let Some(date) = date.and_then(|date| jiff::fmt::rfc2822::parse(date).ok()) else {
            return;
        };
        let theirs = u64::try_from(date.timestamp().as_second()).unwrap_or_default();
        let seconds = theirs.abs_diff(now.as_seconds());
        let args = args!["address" => address, "minutes" => seconds.div_ceil(60)];
        let (outcome, level) = if seconds > SKEW_TOLERANCE_SECONDS {
            ("off", Level::Warning)
        } else {
            ("right", Level::Ok)
        };
        self.add("clock", outcome, level, &args);
    }

    /// Checks that the responding peers have the expected peer ids.
    fn peers(&mut self, dials: &[DialResult]) {
        let responders = dials
            .iter()
            .filter_map(|dial| Some((dial, dial.result.ok()?)));
        let mut last = None;
        for (dial, peer) in responders {
            let outcome = match dial.expected {
                Some(expected) if expected == peer => "expected",
                Some(_) => "other",
                None => "unknown",
            };
            last = Some((outcome, &dial.address, peer));
            if outcome == "other" {
                break;
            }
        }

        if let Some((outcome, address, peer)) = last {
            let level = if outcome == "other" {
                Level::Warning
            } else {
                Level::Ok
            };
            let args = args!["address" => address, "peer" => peer.to_string()];
            self.add("peer", outcome, level, &args);
        }
    }

    fn reason(&self, failure: DialFailure) -> String {
        self.language
            .say(&format!("unreached-{}", failure.as_str()))
    }
}

/// Returns the most likely cause of a failed dial.
fn cause(failure: DialFailure, address: &str, results: &ProbeResults) -> &'static str {
    let web = results.web.as_ref().filter(|web| web.address == address);
    if let Some(Err(error)) = web.map(|web| &web.greeting)
        && let Some(HttpsError::NoNode { status, .. }) = https_error(error)
        && (status.is_server_error()
            || status.is_redirection()
            || matches!(status.as_u16(), 404 | 410))
    {
        return "node_gone";
    }
    // The node responds to plain requests of any size, so the network is not the cause.
    if let Some(Some([Ok(_), _])) = web.map(|web| &web.follow_up) {
        return "full";
    }
    failure.as_str()
}

fn https_error(error: &io::Error) -> Option<&HttpsError> {
    error.get_ref()?.downcast_ref()
}

const fn problem_name(problem: CertificateProblem) -> &'static str {
    match problem {
        CertificateProblem::Issuer => "issuer",
        CertificateProblem::Time => "time",
        CertificateProblem::Name => "name",
        CertificateProblem::Other => "other",
    }
}

#[cfg(test)]
mod tests {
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
        let checks = checks(
            &results,
            false,
            Timestamp::from_seconds(0),
            Language::English,
        );
        let check = checks.into_iter().find(|check| check.id == route.as_str());
        check.unwrap().hint.unwrap()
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
        let hint = hint(WEB, Route::Https, DialFailure::NoNode, Some(web));
        assert!(hint.starts_with("ask the other county"), "{hint}");
    }

    #[test]
    fn reachability_hint_depends_on_kind_of_failure() {
        let unreached = |address: &str, reason: &str| {
            vec![UnreachablePeer {
                address: Some(address.to_owned()),
                reason: reason.to_owned(),
            }]
        };
        for (address, reason, remedy) in [
            (WEB, "certificate_date", "renew"),
            (WEB, "certificate_name", "for this name"),
            (WEB, "broken", "full"),
            (SOCKET, "broken", "full"),
            (SOCKET, "other_peer", "network.external"),
        ] {
            let data = ReachData {
                asked: 1,
                unreached: unreached(address, reason),
                ..ReachData::default()
            };
            let hint = reachability_check(&data, true, Language::English)
                .hint
                .unwrap();
            assert!(hint.contains(remedy) && !hint.contains("opened"), "{hint}");
        }
        let data = ReachData {
            asked: 1,
            untested: unreached(SOCKET, "no_ipv6"),
            ..ReachData::default()
        };
        let check = reachability_check(&data, true, Language::English);
        assert!(
            check.level == Level::Ok && check.message.contains("IPv6"),
            "{check:?}"
        );
    }

    #[test]
    fn peer_that_closes_at_once_may_be_full() {
        let check = |failure: DialFailure| {
            let peer = UnreachablePeer {
                address: Some(WEB.to_owned()),
                reason: failure.as_str().to_owned(),
            };
            slots_check([&peer], Language::English)
        };
        let message = check(DialFailure::Broken).unwrap().message;
        assert!(message.contains(WEB) && message.contains("no free slot"));
        assert!(check(DialFailure::TimedOut).is_none());
    }
}
