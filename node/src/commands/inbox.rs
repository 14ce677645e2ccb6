//! `inbox`: lists messages that concern this county, and marks them as read.

use std::collections::BTreeSet;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Args, Language, args, utc_day};
use kreisnetz_api::{
    ApiResponse, InboxData, InboxItem, InboxKind, InboxRequest, ReadRequest, UntrustedText,
    terminal,
};
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_wording::text::join_nonempty;
use kreisnetz_wording::{labels, notices, recalls};

use crate::connect::{node_or_embedded, open};
use crate::render::command_names::translate;
use crate::render::layout::{command, hanging, message_line};
use crate::render::screen::{Layout, Mark, Screen};
use crate::render::table::{Cell, Column, Table};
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
            let request = ReadRequest { id, lang, dry_run };
            node_or_embedded(session).await?.call(&request).await?
        }
        Some(InboxAction::Clear) => {
            let id = "all".to_owned();
            let request = ReadRequest { id, lang, dry_run };
            node_or_embedded(session).await?.call(&request).await?
        }
    };

    let items = &response.data.items;
    session.remember_rows("inbox", items.iter().map(|item| item.reference.clone()));
    session.print(&response, render)?;
    Ok(0)
}

/// Renders one row per message, and a suggested next command.
pub fn render(response: &ApiResponse<InboxData>, screen: &Screen) -> String {
    let data = &response.data;
    let columns = vec![
        Column::reference(screen, "column-id"),
        Column::text(screen, "column-what"),
        Column::reference(screen, "column-entry"),
        Column::text(screen, "column-detail").hide_on_terminal(),
        Column::text(screen, "column-when"),
        Column::text(screen, "column-title").hide_on_terminal(),
    ];
    let mut table = Table::new(screen, columns);
    for item in &data.items {
        let title = item
            .title
            .as_ref()
            .map(|title| title.as_untrusted().to_owned());
        let below = join_nonempty([title, Some(detail(item, screen))], " · ");
        table.row_with_details(row(item, screen), &below, &[]);
    }

    let mut out = table.render();
    if screen.layout() == Layout::Pipe {
        return out;
    }
    let Some(first) = data.items.first() else {
        return message_line(screen, "inbox-none", &args!["read" => data.read]);
    };

    if screen.layout() == Layout::Accessible {
        out.push('\n');
    }
    out.push_str(&render_notices(&data.items, screen));
    out.push_str(&message_line(
        screen,
        "inbox-count",
        &args!["unread" => data.unread],
    ));

    // The notice has the steps, and reading ends no warning.
    if first.unresolved.is_some() {
        return out;
    }
    let next = translate(screen.language, &first.next);
    out.push_str(&command(screen, "inbox-next", &args!["command" => next]));
    out + &command(screen, "inbox-read", &args!["id" => &first.id])
}

/// Renders the messages that are too long for the table.
pub(super) fn render_notices(items: &[InboxItem], screen: &Screen) -> String {
    let language = screen.language;
    let marked = |text: &str| hanging(screen, &screen.mark(Mark::Warning), 2, text, None);

    let mut out = String::new();
    for item in items {
        if let Some(text) = notice_text(item, language) {
            out += &marked(&text);
        }
        if item.what == InboxKind::HandedOver {
            let next = args!["command" => translate(language, &item.next)];
            out += &format!("  {}", command(screen, "inbox-follow", &next));
        }
    }
    let unresolved = items.iter().filter(|item| item.unresolved.is_some());
    let references: BTreeSet<_> = unresolved.map(|item| &item.reference).collect();
    for reference in references {
        out += &command(screen, "recall-steps", &args!["ref" => reference]);
    }
    for text in items
        .iter()
        .filter_map(|item| notices::held_back(language, item))
    {
        out += &marked(&text);
    }
    out
}

fn notice_text(item: &InboxItem, language: Language) -> Option<String> {
    match item.what {
        InboxKind::VouchRequest => {
            let applicant = args![
                "name" => item.publisher.as_ref().map(labels::publisher).unwrap_or_default(),
                "digits" => item.reason.as_deref().unwrap_or_default(),
            ];
            Some(language.text("inbox-vouch-request", &applicant))
        }
        InboxKind::NewVersion => recalls::release_notes(language, item),
        _ => notices::text(language, item),
    }
}

fn row(item: &InboxItem, screen: &Screen) -> Vec<Cell> {
    let language = screen.language;
    let what = language.text(
        &format!("inbox-what-{}", item.what.name()),
        &Args::default(),
    );
    let when = match item.what {
        // These have no timestamp.
        InboxKind::Blocked
        | InboxKind::Charter
        | InboxKind::RivalCharter
        | InboxKind::VouchRequest => String::new(),
        // Some have only a day.
        _ => utc_day(language, item.at),
    };
    vec![
        Cell::literal(&item.id),
        Cell::new(what, item.what.name()),
        Cell::literal(&item.reference),
        Cell::new(detail(item, screen), plain_detail(item)),
        Cell::new(when, item.at.to_string()),
        Cell::literal(item.title.as_ref().map_or("", |title| title.as_untrusted())),
    ]
}

fn detail(item: &InboxItem, screen: &Screen) -> String {
    let language = screen.language;
    let has_notice =
        item.what == InboxKind::VouchRequest || notices::text(language, item).is_some();
    if has_notice {
        return String::new();
    }
    if let (InboxKind::Answer | InboxKind::Request, Some(own)) = (item.what, &item.about) {
        return language.text("inbox-about-own", &args!["ref" => own]);
    }
    if let Some(problem) = item.problems.first() {
        return format!(
            "{}: {}",
            problem.key.as_deref().unwrap_or_default(),
            problem.text(language)
        );
    }
    change_detail(item, language)
}

/// Describes the new version, or else what has become of the old one.
fn change_detail(item: &InboxItem, language: Language) -> String {
    let line = |text: &Option<UntrustedText>| {
        text.as_ref()
            .map(|text| terminal::line(text.as_untrusted()))
    };
    match (line(&item.version_before), line(&item.version_after)) {
        (Some(before), Some(after)) => language.text(
            "version-change",
            &args!["before" => before, "after" => after],
        ),
        (None, Some(after)) => after,
        (before, None) => {
            let state = item.stage.map(|stage| labels::stage(language, stage));
            let reason = item
                .reason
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

fn plain_detail(item: &InboxItem) -> String {
    let versions = [&item.version_before, &item.version_after]
        .map(|version| version.as_ref().map(|version| version.as_untrusted()));
    let words = versions
        .into_iter()
        .chain([item.stage.map(Stage::value), item.reason.as_deref()]);
    let mailboxes = item.other_users.iter().map(UntrustedText::as_untrusted);
    words
        .flatten()
        .chain(mailboxes)
        .collect::<Vec<_>>()
        .join(" ")
}
