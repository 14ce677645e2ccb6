//! Publishing without a server: compare with a peer, sign, then stay until others hold the change.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::args;
use kreisnetz_api::{
    ApiResponse, Document, HandoverAsset, HandoverData, HandoverRequest, PublishData, Publisher,
    Unit, Warning, terminal,
};
use kreisnetz_home::{EmbeddedMark, Home, reader};
use serde::Serialize;

use crate::client::Client;
use crate::connect::{Node, node_or_embedded};
use crate::output::OutputFormat;
use crate::progress::Progress;
use crate::render::layout::{hanging, marked_line};
use crate::render::screen::{Mark, Screen};
use crate::session::Session;

/// Delay before the user is told that the command is syncing with a peer.
const NOTE_DELAY: Duration = Duration::from_secs(1);
/// Default time after which a command continues offline if no peer has responded. It is shorter
/// than the dial timeout of 15 seconds.
const OFFLINE_AFTER: Duration = Duration::from_secs(6);
/// Initial pause between two attempts to copy a change to peers. The pause doubles up to
/// [`PAUSE_MAX`].
const PAUSE_MIN: Duration = Duration::from_millis(200);
/// Longest pause between two attempts to copy a change to peers. Peers allow one attempt per
/// second.
const PAUSE_MAX: Duration = Duration::from_millis(1_200);
/// Default time without progress after which a command stops copying its changes to peers. It is
/// long because a peer may be busy with other downloads.
const STALL_TIMEOUT: Duration = Duration::from_secs(60);
/// Time to wait for progress from slow peers once all data has at least one copy on another node.
/// The slow peers can fetch from that copy later.
const STRAGGLER_TIMEOUT: Duration = Duration::from_secs(4);
/// Total time limit for copying changes to peers. Without it, a peer could keep the command running
/// forever by making slow progress.
const DURATION_MAX: Duration = Duration::from_hours(1);

/// Connects to the node for a command that signs. Fails if the home has no identity. A temporary
/// node syncs with peers first, so that the change is based on the latest catalog.
pub(crate) async fn connect(session: &mut Session<'_>) -> Result<Node, Failure> {
    if Home::new(session.home()).is_reader() {
        return Err(reader::needs_identity());
    }
    connect_synced(session).await
}

/// Connects to the running node, or starts a temporary one. A temporary node first tries to sync
/// with peers, unless this is a dry run.
pub(crate) async fn connect_synced(session: &mut Session<'_>) -> Result<Node, Failure> {
    let node = node_or_embedded(session).await?;
    if is_temporary(session, &node) && !session.global.dry_run {
        catch_up(session, &node).await;
    }
    Ok(node)
}

/// Syncs with a peer. A failure only prints a note, since commands also work offline.
pub(crate) async fn catch_up(session: &mut Session<'_>, node: &Node) {
    let language = session.output.language;
    let (has_peer, has_timeout) = (AtomicBool::new(false), session.global.timeout.is_some());
    let give_up = async {
        tokio::time::sleep(OFFLINE_AFTER).await;
        if has_timeout || has_peer.load(Ordering::Relaxed) {
            std::future::pending::<()>().await;
        }
        Failure::new(ErrorCode::Timeout).detail("sync")
    };
    let mut syncing = std::pin::pin!(async {
        tokio::select! {
            result = node.sync(|data| has_peer.store(data.peers > 0, Ordering::Relaxed)) => result,
            failure = give_up => Err(failure),
        }
    });
    let result = match tokio::time::timeout(NOTE_DELAY, &mut syncing).await {
        Ok(result) => result,
        Err(_) => {
            if session.output.format == OutputFormat::Text {
                let phase = language.say("progress-compare");
                session.output.note(&format!("{phase} …"));
            }
            syncing.await
        }
    };
    // After Ctrl-C the node is stopping, and the command does not continue.
    if let Err(failure) = result
        && failure.code() != ErrorCode::NodeStarting
    {
        let why = args!["why" => failure.message(language)];
        session
            .output
            .note(&language.text("note-not-compared", &why));
    }
}

/// Returns whether the node only runs as part of a command, rather than as a permanent service. The
/// command may be another process, such as `kreisnetz web`.
pub(crate) fn is_temporary(session: &Session<'_>, node: &Node) -> bool {
    node.is_embedded() || EmbeddedMark::is_set(&Home::new(session.home()))
}

/// The result of a handover: which peers have copies of the local catalog and its files.
pub(crate) struct Handover {
    data: HandoverData,
    /// Why the handover ended early.
    failure: Option<String>,
}

/// Copies the local catalog and its files to peers. Returns `None` if there is nothing to copy, or
/// if a permanent node takes care of it.
///
/// Errors are recorded in the result, so that the caller can still report the change as signed and
/// stored.
pub(crate) async fn run(session: &mut Session<'_>, node: &Node) -> Option<Handover> {
    let is_reader = Home::new(session.home()).is_reader();
    if is_reader || session.global.dry_run || !is_temporary(session, node) {
        return None;
    }
    let mut data = HandoverData::default();
    let failure = wait(session, node, &mut data).await.err();
    let failure = failure.map(|failure| failure.message(session.output.language));
    (data.seq > 0 || failure.is_some()).then_some(Handover { data, failure })
}

/// Repeats the handover request until peers have copies of everything, or until progress stalls.
async fn wait(
    session: &mut Session<'_>,
    node: &Node,
    data: &mut HandoverData,
) -> Result<(), Failure> {
    let stall_timeout = match session.global.timeout {
        Some(_) => session.timeout().unwrap_or(DURATION_MAX),
        None => STALL_TIMEOUT,
    };
    let client = Client::clone(node).with_timeout(STALL_TIMEOUT);
    let (started, mut pause) = (Instant::now(), PAUSE_MIN);
    let (mut best, mut advanced) = ((0, 0), started);
    let mut bar: Option<Progress> = None;
    let result = loop {
        *data = match client.call(&HandoverRequest {}).await {
            Ok(response) => response.data,
            Err(failure) => break Err(failure),
        };
        let sum = |field: fn(&HandoverAsset) -> u64| data.assets.iter().map(field).sum::<u64>();
        let sent = sum(|asset| asset.sent_bytes);
        let copies = sum(|asset| asset.held_by.len() as u64) + data.held_by.len() as u64;
        if (sent, copies) > best {
            (best, advanced) = ((sent, copies), Instant::now());
        }
        if advanced.elapsed() >= patience(data, stall_timeout) || started.elapsed() >= DURATION_MAX
        {
            break Ok(());
        }
        let total = Some(sum(|asset| asset.total_bytes)).filter(|total| *total > 0);
        if total.is_some() || started.elapsed() >= NOTE_DELAY {
            bar.get_or_insert_with(|| Progress::start("handover", Unit::Bytes, total))
                .update(&mut session.output, sent)?;
        }
        tokio::time::sleep(pause).await;
        pause = PAUSE_MAX.min(2 * pause);
    };
    if let Some(bar) = bar {
        bar.finish(&mut session.output, is_complete(data));
    }
    result
}

/// Returns how long to wait for further progress.
fn patience(data: &HandoverData, stall_timeout: Duration) -> Duration {
    if data.seq == 0 || !data.is_member || data.connected == 0 {
        Duration::ZERO
    } else if !is_complete(data) {
        stall_timeout
    } else if data.assets.iter().any(|asset| asset.waiting > 0) {
        STRAGGLER_TIMEOUT.min(stall_timeout)
    } else {
        Duration::ZERO
    }
}

fn is_complete(data: &HandoverData) -> bool {
    !data.held_by.is_empty() && data.assets.iter().all(|asset| !asset.held_by.is_empty())
}

impl Handover {
    /// Returns the sequence number of the catalog head that was offered to peers.
    pub(crate) const fn seq(&self) -> u64 {
        self.data.seq
    }

    /// Whether other nodes have confirmed that they store our latest catalog and all its files.
    pub(crate) fn is_complete(&self) -> bool {
        is_complete(&self.data)
    }

    /// Adds a warning to a JSON response if the handover is incomplete. For text output, see
    /// [`Self::render`].
    pub(crate) fn warn<T>(&self, session: &Session<'_>, response: &mut ApiResponse<T>) {
        if session.output.format != OutputFormat::Text {
            response.warnings.extend(self.warning());
        }
    }

    /// Updates `published` with the peers that received a copy during the handover.
    pub(crate) fn update(&self, published: &mut PublishData) {
        published.held_by.clone_from(&self.data.held_by);
        for change in &mut published.changes {
            let slug = change.reference.rsplit('/').next();
            let mut assets = self.data.assets.iter();
            if let Some(asset) = assets.find(|asset| Some(asset.slug.as_str()) == slug) {
                change.files_held_by = Some(asset.held_by.len() as u64);
            }
        }
    }

    /// Renders which peers confirmed a copy, and a warning if some data has no copy yet.
    pub(crate) fn render(&self, screen: &Screen) -> String {
        let HandoverData {
            held_by, assets, ..
        } = &self.data;
        let mut out = String::new();
        if !held_by.is_empty() {
            let held = args!["count" => held_by.len(), "names" => names(held_by)];
            out += &marked_line(screen, Mark::Success, "publish-held", &held);
        }
        for asset in assets.iter().filter(|asset| !asset.held_by.is_empty()) {
            let held = args!["slug" => &asset.slug, "names" => names(&asset.held_by)];
            out += &marked_line(screen, Mark::Success, "handover-files-held", &held);
        }
        if let Some(warning) = self.warning() {
            let text = warning.text(screen.language);
            out += &hanging(screen, &screen.mark(Mark::Warning), 2, &text, None);
        }
        out
    }

    fn warning(&self) -> Option<Warning> {
        let data = &self.data;
        let lacking = data.assets.iter().filter(|asset| asset.held_by.is_empty());
        let lacking = Vec::from_iter(lacking.map(|asset| asset.slug.as_str()));
        let (slug, place) = if self.is_complete() {
            return None;
        } else if self.failure.is_some() {
            ("handover_failed", self.failure.clone())
        } else if !data.is_member {
            ("awaits_admission", None)
        } else if data.held_by.is_empty() {
            ("not_handed_over", None)
        } else {
            ("files_not_handed_over", Some(lacking.join(", ")))
        };
        Some(Warning::new(slug, place))
    }
}

/// Runs the handover, then prints `response` and the handover's result.
pub(crate) async fn print<T: Document + Serialize>(
    session: &mut Session<'_>,
    node: Node,
    mut response: ApiResponse<T>,
    render: impl FnOnce(&ApiResponse<T>, &Screen) -> String,
) -> Result<u8, Failure> {
    let handover = run(session, &node).await;
    stop(session, node);
    if let Some(handover) = &handover {
        handover.warn(session, &mut response);
    }
    session.print(&response, |response, screen| {
        let held = handover.as_ref().map(|handover| handover.render(screen));
        render(response, screen) + &held.unwrap_or_default()
    })?;
    Ok(0)
}

/// Stops an embedded node. An error does not fail the command, whose result is already stored.
pub(crate) fn stop(session: &mut Session<'_>, node: Node) {
    if let Err(failure) = node.stop() {
        let language = session.output.language;
        let text = args!["text" => failure.message(language)];
        session.output.note(&language.text("note-line", &text));
    }
}

fn names(publishers: &[Publisher]) -> String {
    let slugs = publishers.iter().map(|one| terminal::line(&one.slug));
    Vec::from_iter(slugs).join(", ")
}
