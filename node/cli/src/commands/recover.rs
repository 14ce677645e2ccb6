//! `recover`: uses the recovery sheet to publish the catalog under new keys.

use std::ffi::OsString;
use std::fs::File;
use std::io::Write;
use std::os::fd::AsRawFd;
use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{Cause, Failure, failure};
use kreisnetz_api::i18n::{Value, msg, utc_day};
use kreisnetz_api::{
    ApiResponse, CatalogSource, LeafChange, RecentChange, RecoverData, RecoveredEntry,
};
use kreisnetz_catalog::is_erasure;
use kreisnetz_entries::encoding::decode_lossy;
use kreisnetz_home::{DASH, io_failure, read_file};
use kreisnetz_identity::RecoveryKey;
use kreisnetz_lifecycle::recover::{self, Answer, Operator, Patterns, Question, RecoverRequest};
use kreisnetz_lifecycle::recovery_sheet::{RecoverySheet, SHEET_BYTES_MAX};
use kreisnetz_wording::labels;
use kreisnetz_wording::text::{join_nonempty, line};
use rustix::fs::{MemfdFlags, memfd_create};
use zeroize::Zeroizing;

use super::backup::latest_backup;
use crate::invocation::Invocation;
use crate::prompts::yes_or_no;
use crate::render::layout::{Fact, facts, hanging, marked_line, message_line, next_hint};
use crate::render::members::lapsing;
use crate::render::screen::{Mark, Screen};
use crate::secret_screen::SecretScreen;
use crate::session::Session;

/// Maximum number of items shown per list in the preview. An attacker with a stolen key may have
/// added thousands of entries.
const LISTED_MAX: usize = 200;

#[derive(clap::Parser, Debug)]
#[command(name = "recover", alias = "wiederherstellen")]
pub(super) struct RecoverArgs {
    #[arg(long, value_name = "FILE")]
    sheet: Vec<PathBuf>,
    #[arg(long, value_name = "FILE")]
    from: Option<PathBuf>,
    #[arg(long, value_name = "FILE")]
    network: Option<PathBuf>,
    #[arg(long)]
    offline: bool,
    #[command(flatten)]
    answers: AnswerArgs,
}

/// What a script answers to the questions of `recover` and `leave`.
#[derive(clap::Args, Debug)]
pub(super) struct AnswerArgs {
    #[arg(long, num_args = 0..=1, require_equals = true, default_missing_value = "true")]
    stolen: Option<bool>,
    #[arg(long, num_args = 0..=1, require_equals = true, default_missing_value = "true")]
    put_back: Option<bool>,
    #[arg(long, value_name = "SLUG", value_delimiter = ',')]
    keep: Vec<String>,
    #[arg(long, value_name = "SLUG", value_delimiter = ',')]
    revert: Vec<String>,
    #[arg(long, value_name = "SLUG", value_delimiter = ',')]
    drop: Vec<String>,
}

impl AnswerArgs {
    pub(super) fn into_request(
        self,
        session: &mut Session<'_>,
        sheets: &[PathBuf],
    ) -> Result<RecoverRequest, Failure> {
        let sheets = sheets.iter().map(|path| read_sheet(session, path));
        Ok(RecoverRequest {
            sheets: sheets.collect::<Result<_, Failure>>()?,
            stolen: self.stolen,
            put_back: self.put_back,
            patterns: Patterns {
                keep: self.keep,
                revert: self.revert,
                drop: self.drop,
            },
            dry_run: session.global.dry_run,
            language: session.screen.language,
            ..RecoverRequest::default()
        })
    }
}

pub(super) fn main(mut invocation: Invocation<'_, '_>, args: RecoverArgs) -> Result<u8, Failure> {
    drop_root_with_sheets(&invocation, &args.sheet)?;
    invocation.with_session(|session| run(session, args))
}

/// Drops root by re-executing the program as the home's owner.
///
/// The files in `sheets` may be readable only by root, so their contents are passed on as memfds.
pub(super) fn drop_root_with_sheets(
    invocation: &Invocation<'_, '_>,
    sheets: &[PathBuf],
) -> Result<(), Failure> {
    let home = invocation.home();
    home.chown_to_service_user()?;
    if !home.is_used_by_root() {
        return home.become_owner();
    }

    let mut copies = Vec::new();
    let mut words: Vec<OsString> = std::env::args_os().skip(1).collect();
    for path in sheets.iter().filter(|path| *path != Path::new(DASH)) {
        let copy = copy_sheet(path)?;
        let inherited = format!("/proc/self/fd/{}", copy.as_raw_fd());
        replace_sheet_path(&mut words, path, &inherited);
        // The descriptor must stay open until the program is re-executed.
        copies.push(copy);
    }
    home.become_owner_for_user(words)
}

/// Validates the sheet at `path`, and copies it to a memfd that survives `exec`.
fn copy_sheet(path: &Path) -> Result<File, Failure> {
    let bytes = read_file(path, SHEET_BYTES_MAX).map_err(|error| io_failure(path, &error))?;
    let (text, _) = parse_sheet(path, &Zeroizing::new(bytes))?;
    let memfd = memfd_create("sheet", MemfdFlags::empty()).map_err(Failure::internal)?;
    let mut copy = File::from(memfd);
    copy.write_all(text.as_bytes()).map_err(Failure::internal)?;
    Ok(copy)
}

/// Replaces `path` in both `--sheet=PATH` and `--sheet PATH`.
fn replace_sheet_path(words: &mut [OsString], path: &Path, replacement: &str) {
    let mut joined = OsString::from("--sheet=");
    joined.push(path);
    for index in 0..words.len() {
        let follows_flag = index > 0 && words[index - 1] == "--sheet";
        if words[index] == joined {
            words[index] = format!("--sheet={replacement}").into();
        } else if follows_flag && words[index] == *path {
            words[index] = replacement.into();
        }
    }
}

pub(super) fn read_sheet(session: &mut Session<'_>, path: &Path) -> Result<RecoverySheet, Failure> {
    let bytes = Zeroizing::new(session.read(path, SHEET_BYTES_MAX)?);
    let (_, sheet) = parse_sheet(path, &bytes)?;
    Ok(sheet)
}

fn parse_sheet(path: &Path, bytes: &[u8]) -> Result<(Zeroizing<String>, RecoverySheet), Failure> {
    let text = Zeroizing::new(decode_lossy(bytes));
    let sheet = RecoverySheet::parse(&path.display().to_string(), &text)?;
    Ok((text, sheet))
}

fn run(session: &mut Session<'_>, args: RecoverArgs) -> Result<u8, Failure> {
    let loaded = session.loaded;
    let global = session.global;
    let request = RecoverRequest {
        from: args.from,
        network: args.network,
        offline: args.offline,
        ..args.answers.into_request(session, &args.sheet)?
    };

    // After a theft, the newest backup may hold the thief's work.
    let wants_newest = request.stolen != Some(true) && request.from.is_none();
    let response = match recover::run(
        loaded,
        request,
        &mut Questions::new(session),
        loaded.clock()?,
    ) {
        Err(failure) if wants_newest => return Err(suggest_backup(session, failure)),
        result => result?,
    };
    session.print(&response, |response, screen| {
        render(&response.data, global.yes, screen)
    })?;
    Ok(0)
}

/// If `failure` means that there is nothing to recover from, names the newest backup instead.
///
/// The backup is not used at once, because its unsigned parts need the review in `backup restore`.
fn suggest_backup(session: &Session<'_>, failure: Failure) -> Failure {
    let lacks_source = failure.cause() == Some(&Cause::NothingToRecover);
    match latest_backup(session) {
        Ok(backup) if lacks_source => failure!("error-not_found-restore_first")
            .hint(msg!("hint-not_found-restore_first", backup)),
        _ => failure,
    }
}

/// Asks the questions of a recovery at the terminal.
pub(super) struct Questions<'a, 'b> {
    session: &'a mut Session<'b>,
}

impl<'a, 'b> Questions<'a, 'b> {
    pub(super) const fn new(session: &'a mut Session<'b>) -> Self {
        Self { session }
    }

    const fn can_ask(&self) -> bool {
        self.session.is_interactive() && !self.session.global.yes
    }
}

impl Operator for Questions<'_, '_> {
    fn prompt_key(&mut self, number: usize) -> Result<RecoveryKey, Failure> {
        SecretScreen::new(self.session).read_key(number)
    }

    fn was_key_stolen(&mut self, changes: &[RecentChange]) -> Result<Option<bool>, Failure> {
        if !self.can_ask() {
            return Ok(None);
        }
        let screen = self.session.screen;
        self.session
            .show(&message_line(screen, msg!("recover-foreign")));
        self.session.show(&render_changes(changes, screen));
        self.session.ask(None, msg!("recover-stolen")).map(Some)
    }

    fn was_put_back(&mut self) -> Result<Option<bool>, Failure> {
        if !self.can_ask() {
            return Ok(None);
        }
        self.session.ask(None, msg!("recover-put-back")).map(Some)
    }

    fn is_own_change(
        &mut self,
        change: &RecentChange,
        question: Question,
    ) -> Result<Answer, Failure> {
        if !self.can_ask() {
            return Ok(Answer::default());
        }
        self.session.show(&render_changes(
            std::slice::from_ref(change),
            self.session.screen,
        ));

        let text = match question {
            Question::Optional => msg!("recover-own"),
            Question::Required => msg!("recover-own-required"),
            Question::Vouch => msg!("recover-own-vouch"),
        };
        loop {
            let typed = self.session.prompt(&text)?.to_lowercase();
            let for_all = [" all", " alle"]
                .into_iter()
                .find_map(|word| typed.strip_suffix(word));
            let word = for_all.unwrap_or(&typed).trim();
            let is_own = yes_or_no(word);
            if is_own.is_some() || (question == Question::Optional && ["", "?"].contains(&word)) {
                return Ok(Answer {
                    is_own,
                    is_for_all: for_all.is_some(),
                });
            }
        }
    }

    fn confirm(&mut self, preview: &ApiResponse<RecoverData>) -> Result<(), Failure> {
        if self.session.global.yes {
            return Ok(());
        }
        let summary = render_prompt(preview, self.session.screen);
        let question = if preview.data.leave {
            msg!("leave-go-on")
        } else {
            msg!("recover-go-on")
        };
        self.session.confirm_plan(&summary, question)
    }
}

/// Renders the preview and its warnings for the confirmation prompt.
fn render_prompt(response: &ApiResponse<RecoverData>, screen: &Screen) -> String {
    let warnings = response.warnings.iter().map(|warning| {
        let text = screen.say(&warning.message);
        hanging(screen, &screen.mark(Mark::Warning), 2, &text, None)
    });
    render_preview(&response.data, screen) + &warnings.collect::<String>()
}

/// Renders the result. Set `with_preview` if the user has not seen the preview yet.
fn render(data: &RecoverData, with_preview: bool, screen: &Screen) -> String {
    let Some(peer_id) = &data.peer_id else {
        return render_preview(data, screen) + &message_line(screen, msg!("nothing-written"));
    };

    let before = if with_preview {
        render_preview(data, screen)
    } else {
        String::new()
    };
    before
        + &marked_line(screen, Mark::Success, msg!("recover-done"))
        + &facts(
            screen,
            &[Fact::new(screen, msg!("recover-peer-id"), peer_id)],
        )
        + &next_hint(
            screen,
            msg!("recover-next", command = Value::list(&data.next)),
        )
}

pub(super) fn render_preview(data: &RecoverData, screen: &Screen) -> String {
    let mut text = render_origin(data, screen) + &render_entries(data, screen);

    if !data.dropped.is_empty() {
        let listed = &data.dropped[..data.dropped.len().min(LISTED_MAX)];
        text += &message_line(screen, msg!("recover-dropped", slugs = listed.join(", ")));
        text += &render_unlisted(data.dropped.len(), screen);
    }
    let (erasures, others): (Vec<_>, Vec<_>) = data.ignored.iter().cloned().partition(|change| {
        change.reason.as_deref().is_some_and(is_erasure)
            && data
                .entries
                .iter()
                .any(|entry| entry.slug == change.slug && entry.withdrawn.is_none())
    });
    for (heading, changes) in [
        (msg!("recover-ignored"), &others),
        (msg!("recover-unerased"), &erasures),
        (msg!("recover-unconfirmed"), &data.unconfirmed),
    ] {
        if !changes.is_empty() {
            text += &marked_line(screen, Mark::Warning, heading);
            text += &render_changes(changes, screen);
        }
    }
    for offer in data.offers.iter().take(LISTED_MAX) {
        text += &message_line(screen, offer.message());
    }
    text += &render_unlisted(data.offers.len(), screen);
    if !data.ended_vouches.is_empty() {
        text += &render_ended_vouches(data, screen);
    }

    if !data.leave && !matches!(data.source, CatalogSource::Trusted | CatalogSource::None) {
        text += &message_line(screen, msg!("recover-check"));
    }
    text
}

/// Renders whose catalog is recovered, and where it was found.
fn render_origin(data: &RecoverData, screen: &Screen) -> String {
    let language = screen.language;
    let day = data
        .source_issued
        .map(|issued| utc_day(language, issued))
        .unwrap_or_default();
    let source = match data.source {
        CatalogSource::Home => msg!("recover-source-home", day),
        CatalogSource::Trusted => msg!("recover-source-trusted"),
        CatalogSource::File => msg!("recover-source-file", day),
        CatalogSource::Network => msg!("recover-source-network", day),
        CatalogSource::None => msg!("recover-source-none"),
    };
    let source = screen.say(source);
    let peers = msg!(
        "recover-answered",
        asked = data.peers_asked,
        answered = data.peers_answered
    );
    let peers = screen.say(peers);
    let network = screen.say(msg!("recover-digits", digits = data.network_check_digits));

    let rows = [
        Fact::new(screen, msg!("backup-digits"), &data.check_digits),
        Fact::new(screen, msg!("recover-network"), network),
        Fact::new(screen, msg!("recover-source"), source),
        Fact::new(screen, msg!("recover-peers"), peers),
    ];
    let title = if data.leave {
        msg!("leave-title", name = data.name)
    } else {
        msg!("recover-title", name = data.name)
    };
    message_line(screen, title) + &facts(screen, &rows)
}

fn render_entries(data: &RecoverData, screen: &Screen) -> String {
    // The starter content would push the county's own entries off the screen.
    let (mirrors, mut entries): (Vec<_>, Vec<_>) =
        data.entries.iter().partition(|entry| entry.is_mirror);
    entries.sort_by_key(|entry| entry.withdrawn.is_some());

    let mut rows = Vec::new();
    for entry in entries.iter().take(LISTED_MAX) {
        rows.push(Fact::with_label(&entry.slug, describe_entry(entry, screen)));
    }

    let count = data.entries.len();
    let mut text = message_line(screen, msg!("recover-entries", count));
    text += &facts(screen, &rows);
    text += &render_unlisted(entries.len(), screen);
    if !mirrors.is_empty() {
        text += &message_line(screen, msg!("recover-mirrors", count = mirrors.len()));
    }
    text
}

fn describe_entry(entry: &RecoveredEntry, screen: &Screen) -> String {
    let language = screen.language;
    match (&entry.withdrawn, &entry.title) {
        (Some(reason), _) => describe_withdrawal(reason, screen),
        (None, Some(title)) => labels::vouch_title(language, &entry.kind, &entry.slug)
            .unwrap_or_else(|| title.as_untrusted().to_owned()),
        (None, None) => labels::kind(language, &entry.kind),
    }
}

fn render_changes(changes: &[RecentChange], screen: &Screen) -> String {
    let mut changes: Vec<_> = changes.iter().collect();
    changes.sort_by_key(|ignored| ignored.change == LeafChange::Withdrawn);

    let mut rows = Vec::new();
    for ignored in changes.iter().take(LISTED_MAX) {
        let change = match ignored.change {
            LeafChange::Added => screen.say(msg!("recover-added")),
            LeafChange::Changed => screen.say(msg!("recover-changed")),
            LeafChange::SetAside => screen.say(msg!("recover-set-aside")),
            LeafChange::Cleared => screen.say(msg!("recover-cleared")),
            LeafChange::Removed => screen.say(msg!("recover-removed")),
            LeafChange::Withdrawn => {
                describe_withdrawal(ignored.reason.as_deref().unwrap_or_default(), screen)
            }
        };
        let detail = ignored.detail.as_ref().map(line);
        rows.push(Fact::with_label(
            &ignored.slug,
            join_nonempty([Some(change), detail], ": "),
        ));
    }

    facts(screen, &rows) + &render_unlisted(changes.len(), screen)
}

fn render_ended_vouches(data: &RecoverData, screen: &Screen) -> String {
    let listed = &data.ended_vouches[..data.ended_vouches.len().min(LISTED_MAX)];
    let mut text = marked_line(
        screen,
        Mark::Warning,
        msg!("recover-vouches", names = listed.join(", ")),
    );
    text += &render_unlisted(data.ended_vouches.len(), screen);
    match &data.lapsing {
        Some(publishers) => text + &lapsing(publishers, screen),
        None => text + &message_line(screen, msg!("lapsing-unknown")),
    }
}

fn describe_withdrawal(reason: &str, screen: &Screen) -> String {
    let reason = msg!(
        "recover-withdrawn",
        reason = labels::withdrawal(screen.language, reason)
    );
    screen.say(reason)
}

/// Renders how many of `total` items exceed [`LISTED_MAX`], if any do.
fn render_unlisted(total: usize, screen: &Screen) -> String {
    match total.saturating_sub(LISTED_MAX) {
        0 => String::new(),
        count => message_line(screen, msg!("recover-more", count)),
    }
}
