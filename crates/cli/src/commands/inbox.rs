//! `inbox`: lists messages that concern this county, and marks them as read.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Args, ago, args};
use kreisnetz_api::{
    Answer, Foreign, InboxData, InboxItem, InboxKind, InboxRequest, ReadRequest, terminal,
};
use kreisnetz_present::wording::{labels, notices};

use crate::connect::{node, open};
use crate::render::command_names::translated;
use crate::render::layout::{command, hanging, said};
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
    #[command(alias = "liste")]
    List,
    #[command(alias = "gelesen")]
    Read {
        #[arg(value_name = "ID")]
        id: String,
    },
    Clear,
}

pub(super) async fn run(session: &mut Session<'_>, args: InboxArgs) -> Result<u8, Failure> {
    session.start("inbox")?;
    let (lang, dry_run) = (session.lang(), session.global.dry_run);
    let answer = match args.action {
        None | Some(InboxAction::List) => open(session).await?.call(&InboxRequest { lang }).await?,
        Some(InboxAction::Read { id }) => {
            node(session)
                .await?
                .call(&ReadRequest { id, lang, dry_run })
                .await?
        }
        Some(InboxAction::Clear) => {
            node(session)
                .await?
                .call(&ReadRequest {
                    id: "all".to_owned(),
                    lang,
                    dry_run,
                })
                .await?
        }
    };
    session.remember(
        "inbox",
        answer.data.items.iter().map(|item| item.reference.clone()),
    );
    session.print(&answer, text)?;
    Ok(0)
}

/// Renders one row per message, followed by the next step for the first one.
pub(super) fn text(answer: &Answer<InboxData>, screen: &Screen) -> String {
    let data = &answer.data;
    let columns = vec![
        Column::reference(screen, "column-id"),
        Column::text(screen, "column-what"),
        Column::reference(screen, "column-entry"),
        Column::text(screen, "column-detail").beyond_terminal(),
        Column::text(screen, "column-when"),
        Column::text(screen, "column-title").beyond_terminal(),
    ];
    let mut table = Table::new(screen, columns);
    for item in &data.items {
        let title = item
            .title
            .as_ref()
            .map(|title| title.as_untrusted().to_owned());
        let mut below: Vec<String> = title
            .into_iter()
            .chain([detail(item, screen)])
            .filter(|text| !text.is_empty())
            .collect();
        // Put the warning first, since the line is truncated to the terminal width.
        if item.what == InboxKind::FilesUnconfirmed {
            below.reverse();
        }
        table.row_over(row(item, screen), &below.join(" · "), &[]);
    }
    let mut text = table.text();
    if screen.form() == Layout::Pipe {
        return text;
    }
    let Some(first) = data.items.first() else {
        return said(screen, "inbox-none", &args!["read" => data.read]);
    };
    if screen.form() == Layout::Accessible {
        text.push('\n');
    }
    text.push_str(&sentences(&data.items, screen));
    text.push_str(&said(
        screen,
        "inbox-count",
        &args!["unread" => data.unread],
    ));
    let next = translated(screen.language, &first.next);
    text.push_str(&command(screen, "inbox-next", &args!["command" => next]));
    text + &command(screen, "inbox-read", &args!["id" => &first.id])
}

/// Renders notices about support and succession in full, since a table would truncate the email
/// addresses.
pub(super) fn sentences(items: &[InboxItem], screen: &Screen) -> String {
    let texts = items.iter().filter_map(|item| match item.what {
        InboxKind::ConfirmDue => Some(
            screen
                .language
                .text("inbox-confirm-how", &args!["ref" => &item.reference]),
        ),
        _ => notices::text(screen.language, item),
    });
    texts
        .map(|text| hanging(screen, &screen.mark(Mark::Warning), 2, &text, None))
        .collect()
}

fn row(item: &InboxItem, screen: &Screen) -> Vec<Cell> {
    let language = screen.language;
    let what = language.text(
        &format!("inbox-what-{}", item.what.name()),
        &Args::default(),
    );
    let when = match item.what {
        // Blocks have no timestamp.
        InboxKind::Blocked => String::new(),
        _ => ago(language, item.at, screen.now),
    };
    vec![
        Cell::same(&item.id),
        Cell::of(what, item.what.name()),
        Cell::same(&item.reference),
        Cell::of(detail(item, screen), plain(item)),
        Cell::of(when, item.at.to_string()),
        Cell::same(item.title.as_ref().map_or("", |title| title.as_untrusted())),
    ]
}

fn detail(item: &InboxItem, screen: &Screen) -> String {
    let language = screen.language;
    if notices::text(language, item).is_some() {
        return String::new();
    }
    if let Some(problem) = item.problems.first() {
        return format!(
            "{}: {}",
            problem.key.as_deref().unwrap_or_default(),
            problem.text(language)
        );
    }
    let line = |text: &Option<Foreign>| {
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
            let state = item
                .stage
                .as_ref()
                .map(|stage| labels::state(language, stage));
            let reason = item
                .reason
                .as_ref()
                .map(|reason| labels::withdrawal(language, reason));
            let doubt = (item.what == InboxKind::FilesUnconfirmed)
                .then(|| language.say("inbox-files-unconfirmed"));
            [doubt, state, before, reason]
                .into_iter()
                .flatten()
                .collect::<Vec<_>>()
                .join(", ")
        }
    }
}

pub(super) fn plain(item: &InboxItem) -> String {
    let versions = [&item.version_before, &item.version_after]
        .map(|version| version.as_ref().map(|version| version.as_untrusted()));
    let words = versions
        .into_iter()
        .chain([item.stage.as_deref(), item.reason.as_deref()]);
    let mailboxes = item.other_users.iter().map(Foreign::as_untrusted);
    words
        .flatten()
        .chain(mailboxes)
        .collect::<Vec<_>>()
        .join(" ")
}
