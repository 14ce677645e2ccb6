//! `publish`: signs the drafts into the local catalog.
//!
//! Signed entries are public and cannot be silently retracted, so the user reviews and confirms the
//! changes first.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Args, args, size};
use kreisnetz_api::{
    ApiResponse, Change, ContactInfo, DraftText, Operation, ProblemLevel, PublishData,
    PublishRequest, UntrustedText, terminal,
};
use kreisnetz_authoring::drafts;
use kreisnetz_authoring::drafts::published::{PublishedDrafts, read_drafts};
use kreisnetz_home::config::LoadedConfig;
use kreisnetz_home::{PLAIN_MODE, replace};
use kreisnetz_present::wording::labels;
use unicode_width::UnicodeWidthStr;

use crate::args::parse_number;
use crate::client::Client;
use crate::connect::Node;
use crate::draft_paths::DraftPaths;
use crate::handover::{self, Handover};
use crate::render::layout::{command, hanging, marked_line, message_line, padded, undo};
use crate::render::members::lapsing;
use crate::render::problem;
use crate::render::screen::{Layout, Mark, Screen};
use crate::session::Session;

/// Timeout for the node's response to `publish --wait`.
const WAIT_TIMEOUT: Duration = Duration::from_secs(90);

/// Timeout for `publish --from`, which fetches all files of a county.
const IMPORT_TIMEOUT: Duration = Duration::from_secs(6 * 60 * 60);

/// Maximum number of files listed per asset in a plan. The rest are only counted.
const FILES_SHOWN_MAX: usize = 20;

/// Maximum number of slugs in a suggested command.
const SLUGS_SHOWN_MAX: usize = 50;

/// Maximum folder depth shown when a long file list is summarised by folder.
const FOLDER_DEPTH: usize = 2;

#[derive(clap::Parser, Debug)]
#[command(name = "publish", aliases = ["veroeffentlichen", "veroeffentliche"])]
pub(super) struct PublishArgs {
    #[arg(value_name = "SLUG")]
    slugs: Vec<String>,
    #[arg(long, value_name = "N", value_parser = parse_number)]
    wait: Option<u64>,
    #[arg(long, value_name = "COUNTY")]
    from: Option<String>,
    #[arg(long, conflicts_with_all = ["from", "slugs"])]
    confirm: bool,
}

pub(super) async fn run(session: &mut Session<'_>, args: PublishArgs) -> Result<u8, Failure> {
    let node = handover::connect(session).await?;
    let plan_digest = if session.needs_confirmation() {
        Some(confirm(session, &node, &args).await?)
    } else {
        None
    };
    let client = Client::clone(&node);
    let timeout = (args.from.as_ref().map(|_| IMPORT_TIMEOUT))
        .or(args.wait.map(|_| WAIT_TIMEOUT))
        .filter(|_| session.global.timeout.is_none());
    let client = match timeout {
        Some(timeout) => client.with_timeout(timeout),
        None => client,
    };
    let folder = session.home().join(&session.config().node.drafts);
    let request = PublishRequest {
        // Without `--wait`, send 0, which makes the node wait briefly for the first replica.
        wait: match args.wait {
            None if handover::is_temporary(session, &node) => None,
            None => Some(0),
            Some(0) => None,
            wait => wait,
        },
        shown: plan_digest,
        dry_run: session.global.dry_run,
        ..request(session.loaded, &args)?
    };
    if request.from.is_some() {
        // With `--from`, the node itself writes the drafts and the list of published drafts.
        let mut response = client.call(&request).await?;
        let handover = hand_over(session, node, &mut response).await;
        session.print(&response, |_, screen| {
            if response.data.dry_run {
                render_plan(&response.data, screen)
            } else {
                render_handover(&response, handover.as_ref(), screen)
            }
        })?;
        return Ok(exit_code(&args, handover.as_ref()));
    }
    let is_county = |draft: &&DraftText| args.confirm && request.slugs.contains(&draft.slug);
    if let Some(county) = request
        .drafts
        .iter()
        .find(is_county)
        .filter(|_| !request.dry_run)
    {
        replace(
            &session.home().join(&county.path),
            PLAIN_MODE,
            county.text.as_bytes(),
        )?;
    }
    // Mark the drafts' state as unknown until the response arrives, in case we are interrupted.
    let before = PublishedDrafts::load(&folder);
    if !request.dry_run {
        // Publishing must go ahead even if the list of published drafts cannot be written, e.g. on
        // a full disk.
        let _ = before.invalidate_entries(&folder, &request.drafts, &request.slugs);
    }
    let mut result = client.call(&request).await;
    // An error with `held_by` means that the head was signed and stored, but has too few replicas.
    let is_signed = result.as_ref().map_or_else(
        |failure| failure.context().contains_key("held_by"),
        |response| !response.data.dry_run,
    );
    let data = result.as_ref().ok().map(|response| &response.data);
    // An explicit rejection means that nothing changed. Without a response, the outcome is unknown.
    let is_rejected = result.as_ref().is_err_and(|failure| {
        !matches!(
            failure.code(),
            ErrorCode::Internal | ErrorCode::Timeout | ErrorCode::OutcomeUnknown
        )
    });
    if is_rejected && !request.dry_run {
        let _ = before.write(&folder);
    }
    if is_signed && let Err(failure) = before.record(&folder, &request.drafts, &request.slugs, data)
    {
        result = result.map(|response| {
            response.warn(
                "drafts_not_noted",
                Some(failure.message(session.output.language)),
            )
        });
    }
    if is_signed && result.is_err() {
        // Too few nodes have the head for `--wait`, but those that do still need the files.
        handover::run(session, &node).await;
    }
    let mut response = result?;
    let handover = hand_over(session, node, &mut response).await;
    DraftPaths::new(session.loaded, session.global).expand_problems(&mut response.data.problems);
    session.print(&response, |_, screen| {
        if args.confirm && response.data.dry_run {
            render_plan(&response.data, screen) + &render_confirmation(true, screen)
        } else {
            render_handover(&response, handover.as_ref(), screen)
                + &render_confirmation(args.confirm, screen)
        }
    })?;
    Ok(exit_code(&args, handover.as_ref()))
}

/// Copies the published change to peers, and records the outcome in `response`. Returns `None` if
/// no copying is needed.
pub(super) async fn hand_over(
    session: &mut Session<'_>,
    node: Node,
    response: &mut ApiResponse<PublishData>,
) -> Option<Handover> {
    let handover = handover::run(session, &node).await;
    handover::stop(session, node);
    let handover = handover?;
    handover.update(&mut response.data);
    handover.warn(session, response);
    Some(handover)
}

/// Returns the exit code, which is nonzero if `--wait` was given and replication is incomplete.
///
/// Scripts rely on this to decide whether it is safe to shut down the machine.
fn exit_code(args: &PublishArgs, handover: Option<&Handover>) -> u8 {
    let is_incomplete = handover.is_some_and(|handover| !handover.is_complete());
    if is_incomplete && args.wait.is_some_and(|wait| wait > 0) {
        Failure::new(ErrorCode::Partial).exit_code()
    } else {
        0
    }
}

/// Shows the planned changes and asks for confirmation. Returns the plan's digest.
async fn confirm(
    session: &mut Session<'_>,
    client: &Client,
    args: &PublishArgs,
) -> Result<String, Failure> {
    let preview = PublishRequest {
        dry_run: true,
        ..request(session.loaded, args)?
    };
    let mut planned = client.call(&preview).await?.data;
    DraftPaths::new(session.loaded, session.global).expand_problems(&mut planned.problems);
    if !planned.changes.is_empty() {
        let summary = render_plan(&planned, session.screen)
            + &render_confirmation(args.confirm, session.screen);
        session.confirm_plan(&summary, "publish-go-on")?;
    }
    Ok(planned.shown)
}

/// Builds the publish request from the drafts.
fn request(loaded: &LoadedConfig, args: &PublishArgs) -> Result<PublishRequest, Failure> {
    let mut request = PublishRequest {
        slugs: args.slugs.clone(),
        from: args.from.clone(),
        ..PublishRequest::default()
    };
    if args.from.is_none() {
        request.drafts = read_drafts(loaded.home(), &loaded.config.node.drafts)?;
    }
    if args.confirm {
        let county = drafts::confirm(&mut request.drafts, loaded.clock()?.today())?;
        request.slugs = vec![county.slug.clone()];
    }
    Ok(request)
}

/// Like [`render`], but also lists the peers that received a copy.
pub(super) fn render_handover(
    response: &ApiResponse<PublishData>,
    handover: Option<&Handover>,
    screen: &Screen,
) -> String {
    let Some(handover) = handover else {
        return render(response, screen);
    };
    let data = &response.data;
    render_plan(data, screen) + &handover.render(screen) + &undo(screen, data.undo.as_deref())
}

/// Renders the changes, the draft problems and a suggested next command.
pub(super) fn render(response: &ApiResponse<PublishData>, screen: &Screen) -> String {
    let data = &response.data;
    let mut out = render_plan(data, screen);
    if data.changes.is_empty() {
        return out;
    }
    if data.dry_run {
        return out + &render_apply_command(data, screen);
    }
    if data.held_by.is_empty() {
        out.push_str(&marked_line(
            screen,
            Mark::Warning,
            "publish-not-held",
            &Args::default(),
        ));
    } else {
        let names: Vec<String> = data
            .held_by
            .iter()
            .map(|publisher| terminal::line(&publisher.slug))
            .collect();
        let held = args!["count" => names.len(), "names" => names.join(", ")];
        out.push_str(&marked_line(screen, Mark::Success, "publish-held", &held));
    }
    for change in &data.changes {
        let slug = change.reference.rsplit('/').next().unwrap_or_default();
        if let Some(count) = change.files_held_by {
            let language = screen.language;
            let held = language.text(
                "publish-files-held",
                &args!["count" => count, "slug" => slug],
            );
            let more = language.text("show-command", &args!["ref" => &change.reference]);
            out.push_str(&hanging(screen, "", 0, &held, Some(&more)));
        }
    }
    out + &undo(screen, data.undo.as_deref())
}

/// Renders a note that explains `publish --confirm`, if `is_confirmation` is set.
fn render_confirmation(is_confirmation: bool, screen: &Screen) -> String {
    if is_confirmation {
        message_line(screen, "publish-confirms", &Args::default())
    } else {
        String::new()
    }
}

/// Renders the applied or planned changes, and any draft problems.
pub(super) fn render_plan(data: &PublishData, screen: &Screen) -> String {
    let msg_args = args![
        "name" => &data.publisher.name,
        "before" => data.seq_before.to_string(),
        "after" => data.seq_after.to_string(),
    ];
    let mut problems: String = data
        .problems
        .iter()
        .map(|issue| problem::line(issue, screen))
        .collect();
    let invalid_files: BTreeSet<&str> = data
        .problems
        .iter()
        .filter(|issue| issue.level == ProblemLevel::Error)
        .map(|issue| issue.file.as_str())
        .collect();
    if !invalid_files.is_empty() {
        problems.push_str(&marked_line(
            screen,
            Mark::Error,
            "publish-left-out",
            &args!["count" => invalid_files.len()],
        ));
    }
    if data.changes.is_empty() {
        let key = if data.seq_before == 0 {
            "publish-nothing-ever"
        } else {
            "publish-nothing"
        };
        return message_line(screen, key, &msg_args) + &problems;
    }
    let key = match (data.dry_run, data.seq_before) {
        (true, 0) => "publish-would-first",
        (true, _) => "publish-would",
        (false, 0) => "publish-done-first",
        (false, _) => "publish-done",
    };
    let heading = if data.dry_run {
        message_line(screen, key, &msg_args)
    } else {
        marked_line(screen, Mark::Success, key, &msg_args)
    };
    let files: String = if data.dry_run {
        data.changes
            .iter()
            .map(|change| render_files(change, screen))
            .collect()
    } else {
        String::new()
    };
    format!(
        "{heading}{}{files}{}{problems}{}",
        changes(&data.changes, screen),
        render_profile_contact(data.profile_contact.as_ref(), screen),
        lapsing(&data.lapsing, screen)
    )
}

/// Renders the contact that the changed entries inherit from the profile, if any.
pub(super) fn render_profile_contact(contact: Option<&ContactInfo>, screen: &Screen) -> String {
    contact.map_or_else(String::new, |contact| {
        let msg_args = args!["contact" => labels::format_contact(contact)];
        message_line(screen, "publish-profile-contact", &msg_args)
    })
}

/// Lists the files attached to an entry.
fn render_files(change: &Change, screen: &Screen) -> String {
    if change.files.is_empty() {
        return String::new();
    }
    let slug = change.reference.rsplit('/').next().unwrap_or_default();
    let mut text = message_line(
        screen,
        "publish-files",
        &args!["slug" => slug, "count" => change.files.len()],
    );
    for file in change.files.iter().take(FILES_SHOWN_MAX) {
        text.push_str(&format!(
            "    {}  {}\n",
            terminal::line(&file.path),
            size(screen.language, file.size_bytes)
        ));
    }
    let more = change.files.get(FILES_SHOWN_MAX..).unwrap_or_default();
    if more.is_empty() {
        return text;
    }
    text.push_str(&format!(
        "    {}\n",
        screen.language.text(
            "publish-files-more",
            &args!["count" => more.len(), "slug" => slug]
        )
    ));
    // Summarise by folder, so that thousands of generated files cannot hide the others.
    let mut folders: BTreeMap<String, (u64, u64)> = BTreeMap::new();
    for file in more {
        let parts: Vec<&str> = file.path.split('/').collect();
        let folder = parts[..parts.len().saturating_sub(1).min(FOLDER_DEPTH)].join("/");
        let (count, bytes) = folders.entry(format!("{folder}/")).or_default();
        (*count, *bytes) = (*count + 1, *bytes + file.size_bytes);
    }
    for (folder, (count, bytes)) in folders.iter().take(FILES_SHOWN_MAX) {
        let msg_args = args!["folder" => terminal::line(folder), "count" => *count, "size" => size(screen.language, *bytes)];
        text.push_str(&format!(
            "    {}\n",
            screen.language.text("publish-files-folder", &msg_args)
        ));
    }
    text
}

fn changes(changes: &[Change], screen: &Screen) -> String {
    let rows: Vec<[String; 3]> = changes.iter().map(|change| row(change, screen)).collect();
    let width = |index: usize| {
        rows.iter()
            .map(|row| row[index].width())
            .max()
            .unwrap_or_default()
    };
    let widths = [width(0), width(1), width(2)];
    let lines = changes.iter().zip(&rows).map(|(change, row)| {
        let bytes = if change.op == Operation::Withdraw {
            String::new()
        } else {
            size(screen.language, change.bytes)
        };
        match screen.layout() {
            Layout::Accessible => format!(
                "{}: {}, {} {} {bytes}",
                operation(change, screen),
                row[0],
                row[1],
                row[2]
            )
            .trim_end()
            .to_owned(),
            Layout::Terminal | Layout::Pipe => {
                let cells = [0, 1, 2].map(|index| padded(&row[index], widths[index]));
                format!(
                    "  {} {}  {bytes}",
                    operation(change, screen),
                    cells.join("  ")
                )
                .trim_end()
                .to_owned()
            }
        }
    });
    lines.map(|line| line + "\n").collect()
}

fn row(change: &Change, screen: &Screen) -> [String; 3] {
    let slug = change.reference.rsplit('/').next().unwrap_or_default();
    let plain = |version: &UntrustedText| terminal::line(version.as_untrusted());
    let version = match (&change.version_before, &change.version_after) {
        (Some(before), Some(after)) if before != after => screen.language.text(
            "version-change",
            &args!["before" => before, "after" => after],
        ),
        (_, Some(version)) | (Some(version), None) => plain(version),
        (None, None) => String::new(),
    };
    [
        terminal::line(slug),
        labels::kind(screen.language, &change.kind),
        version,
    ]
}

fn operation(change: &Change, screen: &Screen) -> String {
    let (symbol, key) = match change.op {
        Operation::Add => ("+", "publish-add"),
        Operation::Change => ("~", "publish-change"),
        Operation::Withdraw => ("-", "publish-withdraw"),
    };
    if screen.layout() == Layout::Accessible {
        screen.language.say(key)
    } else {
        symbol.to_owned()
    }
}

fn render_apply_command(data: &PublishData, screen: &Screen) -> String {
    match data.changes.as_slice() {
        [change] if change.op == Operation::Withdraw => {
            let slug = change.reference.rsplit('/').next().unwrap_or_default();
            command(screen, "publish-how-withdraw", &args!["slug" => slug])
        }
        changes => {
            // List the slugs explicitly, so that no other draft is published by accident. Nobody
            // copies a very long list, and the command asks for confirmation anyway.
            let slugs = changes
                .iter()
                .filter(|_| changes.len() <= SLUGS_SHOWN_MAX)
                .filter_map(|change| change.reference.rsplit('/').next());
            let slugs = String::from_iter(slugs.flat_map(|slug| [" ", slug]));
            command(screen, "publish-how", &args!["slugs" => slugs])
        }
    }
}
