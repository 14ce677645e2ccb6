//! `inbox`: lists messages that concern this county, and marks them as read.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Language, SuggestedCommand, msg, utc_day};
use kreisnetz_api::{
    InboxData, InboxItem, InboxKind, InboxRequest, ReadRequest, UntrustedText, terminal,
};
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_wording::text::{join_nonempty, line};
use kreisnetz_wording::{labels, notices, recalls};

use crate::connect::{node_or_embedded, open};
use crate::render::layout::{command, hanging};
use crate::render::page::{Page, Row};
use crate::render::screen::{Layout, Mark, Screen};
use crate::row_numbers::Numbered;
use crate::session::Session;

#[derive(clap::Parser, Debug)]
#[command(name = "inbox", alias = "posteingang")]
pub(super) struct InboxArgs {
    #[command(subcommand)]
    action: Option<InboxAction>,
}

#[derive(Debug, clap::Subcommand)]
enum InboxAction {
    #[command(alias = "gelesen")]
    Read {
        #[arg(value_name = "ID")]
        id: String,
    },
    Clear,
}

pub(super) async fn run(session: &mut Session<'_>, args: InboxArgs) -> Result<u8, Failure> {
    let lang = session.lang();
    let dry_run = session.global.dry_run;
    let response = match args.action {
        None => open(session).await?.call(&InboxRequest { lang }).await?,
        Some(InboxAction::Read { id }) => {
            let id = session.resolve_row(Numbered::Messages, &id)?.reference;
            let request = ReadRequest { id, lang, dry_run };
            node_or_embedded(session).await?.call(&request).await?
        }
        Some(InboxAction::Clear) => {
            let id = "all".to_owned();
            let request = ReadRequest { id, lang, dry_run };
            node_or_embedded(session).await?.call(&request).await?
        }
    };

    let ids = response.data.items.iter().map(|item| item.id.clone());
    session.remember_rows(Numbered::Messages, "inbox", ids);
    session.print_page("inbox", &response, render(&response.data, session.screen))?;
    Ok(0)
}

/// Renders one row for each message.
pub fn render(data: &InboxData, screen: &Screen) -> Page {
    let items = &data.items;
    let rows = items.iter().map(|item| Row {
        steps: steps(item, items, screen),
        ..row(item, screen)
    });
    let page = Page::new(screen, String::new(), rows.collect());
    // Cron sends a mail for any output, also on stderr.
    if screen.layout() == Layout::Pipe {
        return page.or_records(screen, items.iter().map(record));
    }

    let Some(first) = items.first() else {
        let nothing = screen.say(msg!("inbox-none", read = data.read));
        return nothing.into();
    };
    let count = screen.say(msg!("inbox-count", unread = data.unread));
    let is_question = matches!(first.what, InboxKind::Request | InboxKind::Questions);
    if is_question || first.next.runs("show") {
        page.with_details_footer(screen, count)
    } else if first.unresolved.is_some() {
        // Reading ends no warning, and the row has the steps.
        page.with_footer(count, String::new())
    } else {
        let id = if screen.is_terminal { "1" } else { &first.id };
        page.with_footer(count, screen.say(msg!("inbox-read", id)))
    }
}

/// Renders the notices about an adopted entry, for `adoptions`.
pub(super) fn render_notices(items: &[InboxItem], screen: &Screen) -> String {
    let mut out = String::new();
    for item in items {
        if let Some(text) = notices::text(screen.language, item) {
            out += &hanging(screen, &screen.mark(Mark::Warning), 2, &text, None);
            out += &textwrap::indent(&steps(item, items, screen), "  ");
        }
    }
    out
}

/// Returns what to do about `item`, which is one of `items`, unless that is just to look at it.
fn steps(item: &InboxItem, items: &[InboxItem], screen: &Screen) -> String {
    if item.unresolved.is_some() {
        // The same steps end all warnings about an entry.
        let mut warnings = items.iter().filter(|other| other.unresolved.is_some());
        let first = warnings.find(|other| other.reference == item.reference);
        if first.is_some_and(|first| first.id != item.id) {
            return String::new();
        }
        return command(screen, msg!("recall-steps", ref = item.reference));
    }

    let shows_entry = item.next == SuggestedCommand::new(["show", &item.reference]);
    let step = match item.what {
        InboxKind::HandedOver => msg!("inbox-follow", command = item.next),
        InboxKind::Request | InboxKind::Adoption | InboxKind::Withdrawn => return String::new(),
        InboxKind::Questions if item.questions.len() == 1 => return String::new(),
        _ if shows_entry => return String::new(),
        _ => msg!("inbox-next", command = item.next),
    };
    command(screen, step)
}

fn row(item: &InboxItem, screen: &Screen) -> Row {
    let language = screen.language;
    let name = item.title.as_ref().map(line);
    let mut title = name.unwrap_or_else(|| item.reference.clone());
    let text = match recalls::in_row(language, item) {
        Some((versions, text)) => {
            title = format!("{title} {versions}");
            text
        }
        None => text(item, screen),
    };
    let mut texts = vec![text];
    texts.extend(notices::held_back(language, item));

    let mut details = Vec::new();
    if item.title.is_some() {
        details.push(item.reference.clone());
    }
    // These have no timestamp.
    let is_undated = item.what.is_about_charter()
        || matches!(item.what, InboxKind::Blocked | InboxKind::VouchRequest);
    if !is_undated {
        details.push(utc_day(language, item.at));
    }

    Row {
        reference: item.reference.clone(),
        needs_action: item.what.needs_decision(),
        title,
        sort: language.say(item.what.label()),
        texts,
        details,
        ..Row::default()
    }
}

fn text(item: &InboxItem, screen: &Screen) -> String {
    let language = screen.language;
    if let Some(problem) = item.problems.first() {
        return join_nonempty(
            [problem.key.clone(), Some(screen.say(&problem.message))],
            ": ",
        );
    }
    let about = item.about_title.as_ref().map(line).or(item.about.clone());
    let about = about.unwrap_or_default();

    match item.what {
        InboxKind::VouchRequest => {
            let applicant = msg!(
                "inbox-vouch-request",
                name = item
                    .publisher
                    .as_ref()
                    .map(labels::publisher)
                    .unwrap_or_default(),
                digits = item.check_digits.as_deref().unwrap_or_default()
            );
            language.say(applicant)
        }
        InboxKind::Request | InboxKind::Answer => item.text.as_ref().map(line).unwrap_or_default(),
        InboxKind::NewVersion => {
            let notes = item.release_notes.as_ref().map(line);
            join_nonempty([Some(change_detail(item, language)), notes], ": ")
        }
        InboxKind::Offer | InboxKind::Report | InboxKind::Variant => {
            language.say(msg!("inbox-about-own", title = about))
        }
        InboxKind::Adoption | InboxKind::Revised => notices::summary(language, item, &about),
        _ => notices::text(language, item).unwrap_or_else(|| change_detail(item, language)),
    }
}

/// Describes the new version, or else what has become of the old one.
fn change_detail(item: &InboxItem, language: Language) -> String {
    let line = |text: &Option<UntrustedText>| {
        text.as_ref()
            .map(|text| terminal::line(text.as_untrusted()))
    };
    match (line(&item.version_before), line(&item.version_after)) {
        (Some(before), Some(after)) => language.say(msg!("version-change", before, after)),
        (None, Some(after)) => after,
        (before, None) => {
            let state = item.stage.map(|stage| labels::stage(language, stage));
            let reason = item
                .withdrawal_reason
                .as_ref()
                .map(|reason| labels::withdrawal(language, reason));
            [state, before, reason]
                .into_iter()
                .flatten()
                .collect::<Vec<_>>()
                .join(", ")
        }
    }
}

/// Returns the columns of a message in a pipe.
fn record(item: &InboxItem) -> Vec<String> {
    vec![
        item.id.clone(),
        item.what.name().to_owned(),
        item.reference.clone(),
        plain_detail(item),
        item.at.to_string(),
        item.title.as_ref().map(line).unwrap_or_default(),
    ]
}

fn plain_detail(item: &InboxItem) -> String {
    let versions = [&item.version_before, &item.version_after]
        .map(|version| version.as_ref().map(|version| version.as_untrusted()));
    let cause = plain_cause(item);
    let words = versions
        .into_iter()
        .chain([item.stage.map(Stage::value), cause.as_deref()]);
    let mailboxes = item.other_users.iter().map(UntrustedText::as_untrusted);
    let recall = item.recall.iter().map(|recall| &recall.reason);
    words
        .flatten()
        .chain(recall.map(UntrustedText::as_untrusted))
        .chain(mailboxes)
        .collect::<Vec<_>>()
        .join(" ")
}

/// Returns the value that tells a script what has caused the message.
fn plain_cause(item: &InboxItem) -> Option<String> {
    match item.what {
        InboxKind::Recall | InboxKind::RecallOther | InboxKind::AllClear => {
            Some(InboxKind::Recall.name().to_owned())
        }
        InboxKind::Blocked => Some(item.blocked_by?.name().to_owned()),
        InboxKind::Charter => Some(item.charter_version?.to_string()),
        InboxKind::Refused => {
            let rules = item.problems.iter().map(|problem| {
                let field = problem.key.as_deref().unwrap_or_default();
                format!("{field}: {}", problem.slug)
            });
            Some(join_nonempty(rules, ", "))
        }
        InboxKind::Withdrawn => item.withdrawal_reason.clone(),
        InboxKind::HandedOver => Some(item.successor.as_ref()?.reference.clone()),
        InboxKind::VouchRequest => item.check_digits.clone(),
        _ => Some(item.last_day?.to_string()),
    }
}
