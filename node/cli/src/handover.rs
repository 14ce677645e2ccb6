//! Publishing without a server: compare with a peer, sign, then stay until others hold the change.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use kreisnetz_api::failure::{Cause, ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{Message, msg};
use kreisnetz_api::{
    ApiResponse, ApiResult, Document, HandoverAsset, HandoverData, HandoverRequest, PeerState,
    PeersRequest, PublishData, Publisher, SyncData, Warning, terminal,
};
use kreisnetz_home::{EmbeddedMark, Home, reader};
use serde::Serialize;

use crate::connect::{Node, is_used_by_command, node_or_embedded};
use crate::output::OutputFormat;
use crate::progress::{Progress, Unit};
use crate::render::layout::{hanging, marked_line};
use crate::render::screen::{Mark, Screen};
use crate::session::Session;

/// Delay before the user is told that the command is syncing with a peer.
const NOTE_DELAY: Duration = Duration::from_secs(1);
/// Default time to wait for a peer before continuing offline.
const OFFLINE_AFTER: Duration = Duration::from_secs(6);
/// Initial pause between attempts to copy a change to peers.
const PAUSE_MIN: Duration = Duration::from_millis(200);
/// Maximum pause between attempts to copy a change to peers. It is just over one second because
/// peers allow only one attempt per second.
const PAUSE_MAX: Duration = Duration::from_millis(1_200);
/// Default time without progress after which copying to peers is abandoned.
const STALL_TIMEOUT: Duration = Duration::from_secs(60);
/// Time to wait for the remaining peers once at least one peer has a copy of the data.
const STRAGGLER_TIMEOUT: Duration = Duration::from_secs(4);
/// Total time limit for copying changes to peers. Without it, a slow peer could keep the command
/// running forever.
const DURATION_MAX: Duration = Duration::from_hours(1);

/// Connects to the node in order to publish. Fails if the home has no identity.
///
/// If no node is running, starts a temporary one and syncs it with peers.
pub(crate) async fn connect(session: &mut Session<'_>) -> Result<Node, Failure> {
    if Home::new(session.home()).is_reader() {
        return Err(reader::needs_identity());
    }
    connect_synced(session).await
}

/// Connects to the running node, or starts a temporary node and syncs it. A dry run does not sync.
pub(crate) async fn connect_synced(session: &mut Session<'_>) -> Result<Node, Failure> {
    // The other command may be waiting for an answer in another window.
    if session.is_interactive() && is_used_by_command(session) {
        session.explain(msg!("progress-other-command"));
    }
    let node = node_or_embedded(session).await?;
    if is_temporary(session, &node) && !session.global.dry_run {
        let started = Instant::now();
        catch_up(session, &node).await;
        session.time_spent = started.elapsed();
    }
    Ok(node)
}

/// Like [`connect_synced`], for a command that saves files. It also notes if a running node has no
/// peers, because a recall of those files cannot have arrived then.
pub(crate) async fn connect_for_files(session: &mut Session<'_>) -> Result<Node, Failure> {
    let node = connect_synced(session).await?;
    if node.is_embedded() {
        return Ok(node);
    }

    if let Ok(peers) = node.call(&PeersRequest {}).await
        && peers
            .data
            .items
            .iter()
            .all(|peer| peer.state != PeerState::Connected)
    {
        let no_answer = failure!("error-timeout-sync");
        note_not_compared(session, &no_answer);
    }
    Ok(node)
}

/// Syncs with a peer. A failure only prints a note.
pub(crate) async fn catch_up(session: &mut Session<'_>, node: &Node) {
    let has_timeout = session.global.timeout.is_some();
    let mut syncing = std::pin::pin!(sync_unless_offline(node, has_timeout));
    let result = match tokio::time::timeout(NOTE_DELAY, &mut syncing).await {
        Ok(result) => result,
        Err(_) => {
            if session.output.format == OutputFormat::Text {
                let phase = session.say(msg!("progress-compare"));
                session.output.note(&format!("{phase} …"));
            }
            syncing.await
        }
    };

    // After Ctrl-C the node is stopping, and the command does not continue.
    match result {
        Ok(response) => session.is_stale = !response.data.withheld.is_empty(),
        Err(failure) if failure.code() == ErrorCode::NodeStarting => {}
        Err(failure) => note_not_compared(session, &failure),
    }
}

/// Syncs, but gives up if no peer is connected after [`OFFLINE_AFTER`], unless `--timeout` is given.
async fn sync_unless_offline(node: &Node, has_timeout: bool) -> ApiResult<SyncData> {
    let has_peer = AtomicBool::new(false);
    let give_up = async {
        tokio::time::sleep(OFFLINE_AFTER).await;
        if has_timeout || has_peer.load(Ordering::Relaxed) {
            std::future::pending::<()>().await;
        }
    };
    tokio::select! {
        result = node.sync(|data| has_peer.store(data.peers > 0, Ordering::Relaxed)) => result,
        () = give_up => Err(failure!("error-timeout-sync").hint(msg!("hint-timeout-sync"))),
    }
}

/// Prints a note that the command continues without a sync, with `failure` as the reason.
fn note_not_compared(session: &mut Session<'_>, failure: &Failure) {
    session.is_stale = true;
    let note = session.say(msg!("note-not-compared", why = failure.message()));
    session.output.note(&note);

    // Skip the default hints, since working offline is not an error.
    if failure.cause() == Some(&Cause::DialForbidden) {
        for hint in failure.hints() {
            for text in session.say(hint).lines() {
                let note = session.say(msg!("failure-hint", text));
                session.output.note(&note);
            }
        }
    }
}

/// Whether the node runs only for the duration of a command.
pub(crate) fn is_temporary(session: &Session<'_>, node: &Node) -> bool {
    node.is_embedded() || EmbeddedMark::is_set(&Home::new(session.home()))
}

/// What `publish --wait` asks for.
#[derive(Clone, Default)]
pub(crate) struct Goal {
    /// The number of members that must have the files of the `assets`.
    pub(crate) holders: u64,
    pub(crate) assets: BTreeSet<String>,
}

impl Goal {
    /// Returns how many more members have to get `asset`. Every asset needs one.
    fn lacking(&self, asset: &HandoverAsset) -> u64 {
        let is_named = self.assets.contains(&asset.slug);
        let wanted = if is_named { self.holders } else { 1 };
        wanted.saturating_sub(asset.held_by.len() as u64)
    }

    fn is_reached(&self, data: &HandoverData) -> bool {
        !data.held_by.is_empty() && data.assets.iter().all(|asset| self.lacking(asset) == 0)
    }
}

/// The result of copying our catalog and its files to peers.
pub(crate) struct Handover {
    data: HandoverData,
    goal: Goal,
    /// The reason why copying stopped early, if it did.
    failure: Option<Message>,
}

/// Copies our catalog and its files to peers. Errors are recorded in the result.
///
/// Returns `None` if there is nothing to copy or a permanent node is running.
pub(crate) async fn run(session: &mut Session<'_>, node: &Node) -> Option<Handover> {
    run_until(session, node, Goal::default()).await
}

/// Like [`run`], but also waits for a permanent node if `goal` names assets.
pub(crate) async fn run_until(
    session: &mut Session<'_>,
    node: &Node,
    goal: Goal,
) -> Option<Handover> {
    let is_reader = Home::new(session.home()).is_reader();
    let is_needed = is_temporary(session, node) || !goal.assets.is_empty();
    if is_reader || session.global.dry_run || !is_needed {
        return None;
    }
    let mut data = HandoverData::default();
    let failure = wait(session, node, &goal, &mut data).await.err();
    let failure = failure.map(|failure| failure.message().clone());
    (data.seq > 0 || failure.is_some()).then_some(Handover {
        data,
        goal,
        failure,
    })
}

/// How far copying has got. A greater value means progress.
#[derive(Clone, Copy, Default, PartialEq, PartialOrd)]
struct Copied {
    sent_bytes: u64,
    /// Number of complete copies that peers hold, of the catalog and of each asset.
    copies: usize,
}

impl Copied {
    fn of(data: &HandoverData) -> Self {
        let asset_copies: usize = data.assets.iter().map(|asset| asset.held_by.len()).sum();
        Self {
            sent_bytes: data.assets.iter().map(|asset| asset.sent_bytes).sum(),
            copies: asset_copies + data.held_by.len(),
        }
    }
}

/// Waits until peers have copied everything, or until progress stalls.
async fn wait(
    session: &mut Session<'_>,
    node: &Node,
    goal: &Goal,
    data: &mut HandoverData,
) -> Result<(), Failure> {
    let stall_timeout = match session.timeout_flag() {
        Some(timeout) if timeout.is_zero() => DURATION_MAX,
        Some(timeout) => timeout,
        None => STALL_TIMEOUT,
    };

    let request = HandoverRequest {
        holders: Some(goal.holders).filter(|holders| *holders > 1),
    };
    let is_temporary = is_temporary(session, node);
    let started = Instant::now();
    let mut pause = PAUSE_MIN;
    let mut best = Copied::default();
    let mut advanced_at = started;
    let mut bar: Option<Progress> = None;
    let result = loop {
        *data = match node.call(&request).await {
            Ok(response) => response.data,
            Err(failure) => break Err(failure),
        };
        // A keeper that is still copying our other files has not given up on these.
        let copied = Copied::of(data);
        if copied > best {
            best = copied;
            advanced_at = Instant::now();
        }
        // A permanent node passes the other assets on later.
        data.assets
            .retain(|asset| is_temporary || goal.assets.contains(&asset.slug));

        let is_idle = advanced_at.elapsed() >= patience(data, goal, stall_timeout);
        if is_idle || (started.elapsed() >= DURATION_MAX && goal.assets.is_empty()) {
            break Ok(());
        }

        let total = total_bytes(data);
        if total.is_some() || started.elapsed() >= NOTE_DELAY {
            bar.get_or_insert_with(|| {
                Progress::start(msg!("progress-handover"), Unit::Bytes, total)
            })
            .update(&mut session.output, Copied::of(data).sent_bytes);
        }
        tokio::time::sleep(pause).await;
        pause = PAUSE_MAX.min(2 * pause);
    };

    if let Some(bar) = bar {
        bar.finish(&mut session.output, goal.is_reached(data));
    }
    result
}

/// Returns the size of the files to copy, or `None` if there are none.
fn total_bytes(data: &HandoverData) -> Option<u64> {
    let total: u64 = data.assets.iter().map(|asset| asset.total_bytes).sum();
    (total > 0).then_some(total)
}

/// Returns how long to wait for further progress.
fn patience(data: &HandoverData, goal: &Goal, stall_timeout: Duration) -> Duration {
    // A keeper may still take the files.
    let is_awaited = |asset: &HandoverAsset| {
        let has_answer = !asset.without_room.is_empty() || !asset.held_by.is_empty();
        goal.lacking(asset) > 0 && (asset.waiting > 0 || !has_answer)
    };
    if data.seq == 0 || !data.is_member || data.connected == 0 {
        Duration::ZERO
    } else if data.held_by.is_empty() || data.assets.iter().any(is_awaited) {
        stall_timeout
    } else if !goal.is_reached(data) || data.assets.iter().any(|asset| asset.waiting > 0) {
        STRAGGLER_TIMEOUT.min(stall_timeout)
    } else {
        Duration::ZERO
    }
}

/// Names the keepers that have refused files of which there is no other copy.
fn no_room_warning(data: &HandoverData) -> Option<Warning> {
    let mut refusals = Vec::new();
    for asset in data.assets.iter().filter(|asset| asset.held_by.is_empty()) {
        for keeper in &asset.without_room {
            refusals.push((asset.slug.clone(), keeper.slug.clone()));
        }
    }
    Warning::no_room(refusals)
}

impl Handover {
    /// Returns the sequence number of the head that was offered to peers.
    pub(crate) const fn seq(&self) -> u64 {
        self.data.seq
    }

    /// Whether peers have stored our latest catalog and all its files.
    pub(crate) fn is_complete(&self) -> bool {
        self.goal.is_reached(&self.data)
    }

    /// Adds a warning to a JSON response if peers lack some of our data.
    pub(crate) fn warn<T>(&self, session: &Session<'_>, response: &mut ApiResponse<T>) {
        if session.output.format != OutputFormat::Text {
            response.warnings.extend(self.warning());
        }
    }

    /// Adds the peers that received a copy to `published`.
    pub(crate) fn update(&self, published: &mut PublishData) {
        // `--wait` may have heard from more of them.
        if self.data.held_by.len() >= published.held_by.len() {
            published.held_by.clone_from(&self.data.held_by);
        }
        for change in &mut published.changes {
            let slug = change.reference.slug().asset();
            let mut assets = self.data.assets.iter();
            if let Some(asset) = assets.find(|asset| asset.slug == slug.as_str()) {
                change.files_held_by = Some(asset.held_by.len() as u64);
            }
        }
    }

    /// Renders which peers received a copy, and warns if data is missing.
    pub(crate) fn render(&self, screen: &Screen) -> String {
        let HandoverData {
            held_by, assets, ..
        } = &self.data;
        let mut out = String::new();
        if !held_by.is_empty() {
            let done = msg!(
                "publish-held",
                count = held_by.len(),
                names = names(held_by)
            );
            out += &marked_line(screen, Mark::Success, done);
        }
        let mut by_holders: BTreeMap<String, Vec<&str>> = BTreeMap::new();
        for asset in assets.iter().filter(|asset| !asset.held_by.is_empty()) {
            by_holders
                .entry(names(&asset.held_by))
                .or_default()
                .push(asset.slug.as_str());
        }
        for (holders, slugs) in by_holders {
            let done = msg!(
                "handover-files-held",
                slug = slugs.join(", "),
                names = holders
            );
            out += &marked_line(screen, Mark::Success, done);
        }
        if let Some(warning) = self.warning() {
            let text = screen.say(&warning.message);
            out += &hanging(screen, &screen.mark(Mark::Warning), 2, &text, None);
        }
        out
    }

    fn warning(&self) -> Option<Warning> {
        if self.is_complete() {
            return None;
        }

        let data = &self.data;
        let message = if let Some(failure) = &self.failure {
            msg!("warning-handover_failed", where = failure)
        } else if !data.is_member {
            msg!("warning-awaits_admission")
        } else if data.held_by.is_empty() {
            msg!("warning-not_handed_over")
        } else if let Some(warning) = no_room_warning(data) {
            return Some(warning);
        } else {
            let lacking = data
                .assets
                .iter()
                .filter(|asset| self.goal.lacking(asset) > 0);
            let has_no_copy = lacking.clone().any(|asset| asset.held_by.is_empty());
            let slugs = lacking
                .map(|asset| asset.slug.as_str())
                .collect::<Vec<_>>()
                .join(", ");
            if has_no_copy {
                msg!("warning-files_not_handed_over", where = slugs)
            } else {
                msg!("warning-too_few_copies", where = slugs, count = self.goal.holders)
            }
        };
        Some(Warning::new(message))
    }
}

/// Copies our changes to peers, then prints `response` and the outcome.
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

/// Stops an embedded node. An error is printed as a note and does not fail the command.
pub(crate) fn stop(session: &mut Session<'_>, node: Node) {
    if let Err(failure) = node.stop() {
        session
            .output
            .note(&session.say(msg!("note-line", text = failure.message())));
    }
}

fn names(publishers: &[Publisher]) -> String {
    let slugs = publishers
        .iter()
        .map(|publisher| terminal::line(&publisher.slug));
    slugs.collect::<Vec<_>>().join(", ")
}
