//! `inbox`: lists messages that concern this county, and marks them as read.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{SuggestedCommand, msg, utc_day};
use kreisnetz_api::{
    InboxData, InboxEvent, InboxItem, InboxKind, InboxRequest, ReadRequest, UntrustedText,
};
use kreisnetz_wording::text::{join_nonempty, line};
use kreisnetz_wording::{charter, labels, notices, recalls};

use crate::connect::{node_or_embedded, open};
use crate::render::layout::command;
use crate::render::page::{Page, Row};
use crate::render::screen::{Layout, Screen};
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
    let lang = session.output.language;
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
    let is_question = matches!(first.what(), InboxKind::Request | InboxKind::Questions);
    if is_question || first.next.runs("show") {
        page.with_details_footer(screen, count)
    } else if first.what().is_about_charter() {
        page.with_footer(count, screen.say(msg!("inbox-charter-next")))
    } else if first.unresolved.is_some() {
        // Reading ends no warning, and the row has the steps.
        page.with_footer(count, String::new())
    } else {
        let id = if screen.is_terminal { "1" } else { &first.id };
        page.with_footer(count, screen.say(msg!("inbox-read", id)))
    }
}

/// Returns what to do about `item`, which is one of `items`, unless that is just to look at it.
pub(super) fn steps(item: &InboxItem, items: &[InboxItem], screen: &Screen) -> String {
    if let Some(steps) = crate::folders::steps(item, screen) {
        // The same steps end all warnings about an entry.
        let mut warnings = items.iter().filter(|other| other.unresolved.is_some());
        let first = warnings.find(|other| other.reference == item.reference);
        if item.unresolved.is_some() && first.is_some_and(|first| first.id != item.id) {
            return String::new();
        }
        return steps;
    }

    let step = match &item.event {
        InboxEvent::Superseded { .. } => msg!("inbox-follow", command = item.next),
        InboxEvent::Request { .. }
        | InboxEvent::Adoption { .. }
        | InboxEvent::Withdrawn { .. }
        | InboxEvent::Charter { .. } => {
            return String::new();
        }
        InboxEvent::Questions { questions, .. } if questions.len() == 1 => return String::new(),
        _ if item.next == SuggestedCommand::new(["show", &item.reference]) => return String::new(),
        _ => msg!("inbox-next", command = item.next),
    };
    command(screen, step)
}

fn row(item: &InboxItem, screen: &Screen) -> Row {
    let language = screen.language;
    if let InboxEvent::Charter {
        charter: Some(notice),
        ..
    } = &item.event
    {
        return Row {
            reference: item.reference.to_string(),
            title: language.say(msg!("inbox-charter", version = notice.version)),
            sort: charter::main_change(language, notice),
            ..Row::default()
        };
    }

    let name = item.title.as_ref().map(line);
    let mut title = name.unwrap_or_else(|| item.reference.to_string());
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
        details.push(item.reference.to_string());
    }
    details.extend(item.dependents.iter().map(|one| one.reference.to_string()));
    // These have no timestamp.
    let is_undated = item.what().is_about_charter()
        || matches!(item.what(), InboxKind::Blocked | InboxKind::VouchRequest);
    if !is_undated {
        details.push(utc_day(language, item.at));
    }

    Row {
        reference: item.reference.to_string(),
        needs_action: item.what().is_warning(),
        title,
        sort: language.say(item.what().label()),
        texts,
        details,
        ..Row::default()
    }
}

fn text(item: &InboxItem, screen: &Screen) -> String {
    let language = screen.language;
    let about = item
        .about_title
        .as_ref()
        .map(line)
        .or(item.about.clone().map(String::from));
    let about = about.unwrap_or_default();
    let before = item.version_before.as_ref().map(line);
    match &item.event {
        InboxEvent::Refused { problems } => {
            let first = problems.iter().take(1);
            join_nonempty(
                first.flat_map(|problem| [problem.key.clone(), Some(screen.say(&problem.message))]),
                ": ",
            )
        }
        InboxEvent::VouchRequest { check_digits } => {
            let name = item
                .publisher
                .as_ref()
                .map(labels::publisher)
                .unwrap_or_default();
            language.say(msg!("inbox-vouch-request", name, digits = check_digits))
        }
        InboxEvent::Request { text } | InboxEvent::Answer { text } => {
            text.as_ref().map(line).unwrap_or_default()
        }
        InboxEvent::EarlierVersion { version_after }
        | InboxEvent::NewVersion { version_after, .. } => {
            let versions = match (before, version_after.as_ref().map(line)) {
                (Some(before), Some(after)) => {
                    Some(language.say(msg!("version-change", before, after)))
                }
                (before, after) => after.or(before),
            };
            let notes = match &item.event {
                InboxEvent::NewVersion { release_notes, .. } => release_notes
                    .as_ref()
                    .map(kreisnetz_wording::recalls::notes_excerpt),
                _ => notices::text(language, item),
            };
            join_nonempty([versions, notes], ": ")
        }
        InboxEvent::Withdrawn { withdrawal_reason } => notices::text(language, item)
            .unwrap_or_else(|| {
                let reason = withdrawal_reason
                    .as_ref()
                    .map(|reason| labels::withdrawal(language, reason));
                join_nonempty([before, reason], ", ")
            }),
        InboxEvent::Offer | InboxEvent::Report | InboxEvent::Variant => {
            language.say(msg!("inbox-about-own", title = about))
        }
        _ => notices::summary(language, item, &about),
    }
}

/// Returns the columns of a message in a pipe.
fn record(item: &InboxItem) -> Vec<String> {
    vec![
        item.id.clone(),
        item.what().name().to_owned(),
        item.reference.to_string(),
        plain_detail(item),
        item.at.to_string(),
        item.title.as_ref().map(line).unwrap_or_default(),
    ]
}

fn plain_detail(item: &InboxItem) -> String {
    let event = &item.event;
    let plain = |text: &UntrustedText| text.as_untrusted().to_owned();
    let affected = item
        .unresolved
        .as_ref()
        .map(|open| &open.releases)
        .or(event.recall().map(|recall| &recall.releases));
    let mut words: Vec<String> = match affected {
        Some(releases) => releases
            .iter()
            .map(|release| release.pin().to_owned())
            .collect(),
        None => item.version_before.iter().map(plain).collect(),
    };
    words.extend(plain_cause(event));
    words.extend(event.recall().map(|recall| plain(&recall.reason)));
    words.extend(event.other_users().unwrap_or_default().iter().map(plain));
    words.join(" ")
}

/// Returns the value that tells a script what has caused the message.
fn plain_cause(event: &InboxEvent) -> Option<String> {
    Some(match event {
        InboxEvent::Recall { .. }
        | InboxEvent::RecallOther { .. }
        | InboxEvent::AllClear { .. } => InboxKind::Recall.name().to_owned(),
        InboxEvent::Blocked { blocked_by, .. } => blocked_by.as_ref()?.name().to_owned(),
        InboxEvent::Charter {
            charter_version, ..
        } => charter_version.to_string(),
        InboxEvent::Refused { problems } => {
            let rules = problems.iter().map(|problem| {
                let field = problem.key.as_deref().unwrap_or_default();
                format!("{field}: {}", problem.slug)
            });
            join_nonempty(rules, ", ")
        }
        InboxEvent::Withdrawn { withdrawal_reason } => withdrawal_reason.clone()?,
        InboxEvent::Superseded { successor, .. } => successor.reference.to_string(),
        InboxEvent::EarlierVersion { version_after }
        | InboxEvent::NewVersion { version_after, .. } => {
            version_after.as_ref()?.as_untrusted().to_owned()
        }
        InboxEvent::VouchRequest { check_digits } => check_digits.clone(),
        InboxEvent::Adoption { stage } => stage.value().to_owned(),
        InboxEvent::PublisherReturned { last_day }
        | InboxEvent::PublisherSilent { last_day, .. }
        | InboxEvent::MaintenanceEnded { last_day, .. }
        | InboxEvent::MaintenanceEnding { last_day, .. } => last_day.to_string(),
        _ => return None,
    })
}
