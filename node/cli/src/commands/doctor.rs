//! `doctor`: tests all outbound connection methods and runs the `status` checks, then reports the
//! problems and who can fix them.

use std::path::{Path, PathBuf};

use kreisnetz_api::endpoint::VERSION;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{
    AnswerSource, ApiResponse, Check, DoctorData, Level, PeerItem, PeerState, PeersRequest,
    ReachRequest, StatusRequest,
};
use kreisnetz_daemon::doctor::{
    Target, adapt_hint, diagnose, reachability_check, report, send_test, slots_check,
};
use kreisnetz_home::{Home, SECRET_MODE, require_absent, write_new};
use kreisnetz_lifecycle::connect::allow_invited;
use kreisnetz_lifecycle::init::with_proxy;

use super::status::check_line;
use crate::client::Client;
use crate::connect::{Backend, try_open};
use crate::invocation::Invocation;
use crate::render::layout::message_line;
use crate::render::screen::Screen;
use crate::session::Session;

#[derive(clap::Parser, Debug)]
#[command(name = "doctor", alias = "diagnose")]
pub(super) struct DoctorArgs {
    #[arg(value_name = "INVITATION|ADDRESS|FILE")]
    targets: Vec<String>,
    #[arg(long)]
    pre: bool,
    #[arg(long, value_name = "env|none|URL", requires = "pre")]
    proxy: Option<String>,
    #[arg(long, value_name = "FILE", num_args = 0..=1, default_missing_value = "kreisnetz-report.txt")]
    report: Option<PathBuf>,
}

pub(super) fn main(invocation: Invocation<'_, '_>, args: DoctorArgs) -> Result<u8, Failure> {
    if args.report.is_some() {
        invocation.global.reject_dry_run("--report")?;
    }
    invocation.run(run, args)
}

async fn run(session: &mut Session<'_>, args: DoctorArgs) -> Result<u8, Failure> {
    if let Some(path) = &args.report {
        session.as_user(path, || require_absent(path))?;
    }

    let checks = run_checks(session, &args).await?;
    let data = DoctorData {
        version: VERSION.to_owned(),
        checks,
    };
    let response = ApiResponse::new(data, session.output.now, AnswerSource::Node);
    if let Some(path) = &args.report {
        let text = report(session.loaded, &response.data, session.output.language);
        session.as_user(path, || write_new(path, SECRET_MODE, text.as_bytes()))?;
    }
    session.print(&response, |_, screen| {
        render(&response, args.report.as_deref(), screen)
    })?;
    Ok(exit_code(&response.data.checks))
}

/// What the home's own node contributes to the diagnosis.
#[derive(Default)]
struct OwnNode {
    /// `None` unless the node is running.
    client: Option<Client>,
    /// The `status` checks that fail.
    failing: Vec<Check>,
}

impl OwnNode {
    async fn inspect(session: &Session<'_>) -> Result<Self, Failure> {
        let backend = try_open(&session.client(), session.loaded).await?;
        let failing = failing_checks(&backend).await?;
        let client = match backend {
            Backend::Node(client, _) => Some(client),
            Backend::Store(_) => None,
        };
        Ok(Self { client, failing })
    }
}

/// Tests connections and mail. Returns the results, followed by the failing `status` checks.
async fn run_checks(session: &mut Session<'_>, args: &DoctorArgs) -> Result<Vec<Check>, Failure> {
    let mut targets = given_or_configured(session, &args.targets)?;
    let mut loaded = with_proxy(session.loaded, args.proxy.as_deref())?;
    for text in &args.targets {
        loaded = allow_invited(loaded, text);
    }
    let node = if args.pre {
        OwnNode::default()
    } else {
        OwnNode::inspect(session).await?
    };
    let peers = match &node.client {
        Some(client) => client.call(&PeersRequest::default()).await?.data.items,
        None => Vec::new(),
    };
    let unreached: Vec<_> = peers
        .iter()
        .filter_map(|peer| peer.unreached.clone())
        .collect();
    if args.targets.is_empty() && node.client.is_some() {
        targets.retain(|target| target.is_among(&peers));
        // Put the peers' addresses first, because only a few targets are tried and the addresses in
        // the charter may be outdated.
        targets.splice(..0, peer_addresses(peers)?);
    } else if args.targets.is_empty() && !args.pre {
        Target::apply_memory(&mut targets, &Home::new(session.home()))?;
    }

    let begins = session.say(msg!("doctor-begins"));
    session.output.note(&begins);
    let loaded = &loaded;
    let now = loaded.clock()?.now();
    let sends_mail = !args.pre && args.targets.is_empty() && !session.global.dry_run;
    let (checks, reach, mail) = tokio::join!(
        diagnose(&targets, loaded, now),
        async { Some(node.client.as_ref()?.call(&ReachRequest {}).await) },
        async {
            if sends_mail {
                send_test(loaded, now).await
            } else {
                None
            }
        },
    );

    let mut checks = checks?;
    checks.extend(slots_check(&unreached));
    if let Some(reach) = reach.transpose()? {
        checks.push(reachability_check(&reach.data, loaded));
    }
    let mut failing = node.failing;
    for check in &mut failing {
        adapt_hint(check, &unreached);
    }
    if let Some(test) = mail {
        // The test and the running node may report the same failure.
        failing.retain(|check| check.id != test.id || check.hint != test.hint);
        checks.push(test);
    }
    checks.extend(failing);
    Ok(checks)
}

/// Returns the targets that `arguments` name. Without arguments, returns the configured ones.
fn given_or_configured(
    session: &Session<'_>,
    arguments: &[String],
) -> Result<Vec<Target>, Failure> {
    if arguments.is_empty() {
        return Target::configured(session.loaded);
    }
    let mut targets = Vec::new();
    for text in arguments {
        targets.extend(session.as_user(text.as_ref(), || Target::from_argument(text))?);
    }
    Ok(targets)
}

/// Returns the exit code for the most severe result in `checks`.
fn exit_code(checks: &[Check]) -> u8 {
    match checks.iter().map(|check| check.level).max() {
        Some(Level::Error) => ErrorCode::NotReady.exit(),
        Some(Level::Warning) => ErrorCode::Degraded.exit(),
        Some(Level::Ok | Level::Notice) | None => 0,
    }
}

/// Returns the failing `status` checks.
async fn failing_checks(node: &Backend) -> Result<Vec<Check>, Failure> {
    let mut checks = node.call(&StatusRequest {}).await?.data.checks;
    checks.retain(|check| check.level != Level::Ok);
    Ok(checks)
}

/// Returns the dialable addresses of known peers. Connected peers come first.
fn peer_addresses(mut peers: Vec<PeerItem>) -> Result<Vec<Target>, Failure> {
    peers.sort_by_key(|peer| peer.state != PeerState::Connected);
    let addresses = peers
        .into_iter()
        .filter_map(|peer| Some(format!("{}/p2p/{}", peer.listens_at?, peer.peer_id)));
    addresses
        .map(|address| Target::from_argument(&address))
        .collect::<Result<Vec<_>, _>>()
        .map(|targets| targets.concat())
}

/// Renders all checks, and the path of the report if one was written.
fn render(response: &ApiResponse<DoctorData>, report: Option<&Path>, screen: &Screen) -> String {
    let checks = response
        .data
        .checks
        .iter()
        .map(|check| check_line(check, screen));
    let report = report.map(|path| {
        let file = path.display().to_string();
        message_line(screen, msg!("doctor-report", file))
    });
    checks.chain(report).collect()
}
