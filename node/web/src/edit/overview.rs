//! The start page of editing, with the list of proposals.

use askama::Template;
use kreisnetz_api::PublisherKind;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Label, Message, instant, msg};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema;
use kreisnetz_identity::Class;
use kreisnetz_wording::text::capitalize;

use super::editor::{Editor, Outcome};
use super::layout::writable;
use super::wording;
use crate::done::Done;
use crate::links::Link;
use crate::table::{Cell, Row, Table};
use crate::ui::Ui;
use kreisnetz_authoring::editing::{Action, Decision, Summary};

/// Maximum number of closed proposals that the start page lists.
const DECISIONS_MAX: usize = 10;

/// What the start page offers most prominently.
#[derive(Label)]
#[label(title = "edit-main-{}", text = "edit-main-{}-text")]
enum MainTask {
    Use,
    Need,
    Solution,
    Report,
    Service,
}

/// Each main task, with the kind of entry that it creates and its path. The most frequent comes
/// first.
const MAIN_TASKS: [(Kind, MainTask, &str); 5] = [
    (Kind::Adoption, MainTask::Use, "/edit/use"),
    (Kind::Request, MainTask::Need, "/edit/new/request"),
    (Kind::Asset, MainTask::Solution, "/edit/new/asset"),
    (Kind::Report, MainTask::Report, "/edit/new/report"),
    (Kind::Service, MainTask::Service, "/edit/new/service"),
];

#[derive(Template)]
#[template(path = "edit/start.html")]
struct Start<'a> {
    ui: &'a Ui<'a>,
    user: String,
    /// A message that confirms the user's last action, such as an approval.
    done: Option<String>,
    published: Vec<Link>,
    warning: Option<String>,
    /// Links for starting the main tasks.
    tasks: Vec<Link>,
    proposals: Table,
    decisions: Table,
    others: Vec<Link>,
    kinds: Vec<Link>,
}

pub(super) fn start(editor: &Editor<'_>) -> Result<Outcome, Failure> {
    let ui = editor.ui;
    let class = match ui.overview.own.as_ref().map(|own| own.kind) {
        Some(PublisherKind::Partner) => Class::Partner,
        Some(PublisherKind::County) | None => Class::County,
    };

    let published = ui.all("ref").into_iter();
    let page = Start {
        ui,
        user: editor.user_name(),
        done: Done::in_url(ui).map(|done| ui.say(done.confirmation())),
        warning: ui.parameter("ref").and_then(|_| ui.no_peers_warning()),
        published: published
            .filter_map(|entry| published_link(ui, &entry))
            .collect(),
        tasks: main_tasks(ui, class),
        proposals: proposal_table(editor, &editor.service.list()?),
        decisions: decision_table(ui, &editor.service.decisions()?),
        others: other_tasks(editor),
        kinds: other_kinds(ui, class),
    };
    Outcome::html(200, &page)
}

fn may_write(class: Class, kind: Kind) -> bool {
    schema::of(kind).writers.contains(&class)
}

fn main_tasks(ui: &Ui<'_>, class: Class) -> Vec<Link> {
    MAIN_TASKS
        .iter()
        .filter(|(kind, ..)| may_write(class, *kind))
        .map(|(_, task, path)| {
            let note = ui.say(task.text());
            Link::new(ui.say(task.title()), ui.to(path)).note(note)
        })
        .collect()
}

fn other_tasks(editor: &Editor<'_>) -> Vec<Link> {
    let ui = editor.ui;
    let link = |label: Message, path: &str| Link::new(ui.say(label), ui.to(path));
    let slug = Kind::County.name().to_owned();
    let has_profile = editor.about_link(&Action::Change { slug }).is_some();

    let mut links = vec![link(msg!("edit-ours"), &ui.own_county_path())];
    if has_profile {
        links.push(link(msg!("edit-profile"), "/edit/entries/county"));
    }
    links
}

/// Returns links to the forms for the new entries that the main tasks do not cover.
fn other_kinds(ui: &Ui<'_>, class: Class) -> Vec<Link> {
    let kinds = Kind::ALL.iter().copied().filter(|kind| {
        let is_listed = MAIN_TASKS.iter().any(|(listed, ..)| listed == kind);
        may_write(class, *kind) && !is_listed && !schema::of(*kind).singleton
    });

    let mut links = Vec::new();
    for kind in kinds.filter_map(|kind| writable(kind.name())) {
        let href = ui.to(&format!("/edit/new/{}", kind.name()));
        links.push(Link::new(capitalize(kind.label(ui.language.tag())), href));
    }
    links.push(Link::new(
        ui.say(msg!("edit-strategy")),
        ui.href("/edit/new/asset", [("type", "strategy")]),
    ));
    links
}

/// Returns a link to an entry that was just published.
fn published_link(ui: &Ui<'_>, reference: &str) -> Option<Link> {
    let link = ui.entry_link(reference)?;
    let data = ui.show(reference).ok()?.data;
    match data.entry.kind.known() {
        Some(Kind::Recall) => ui.entry_link(&data.about()?),
        _ => Some(link),
    }
}

fn proposal_table(editor: &Editor<'_>, proposals: &[Summary]) -> Table {
    let ui = editor.ui;
    let rows = proposals.iter().map(|summary| {
        let mut note = wording::title(ui, &summary.action, summary.is_release);
        if editor
            .service
            .load(&summary.id)
            .is_ok_and(|proposal| proposal.is_outdated)
        {
            note = ui.say(msg!("edit-outdated-row", value = note));
        }
        let title = Cell::new(wording::proposal_title(ui, summary))
            .note(note)
            .link(editor.preview_href(&summary.id, summary.is_release));
        let author = Cell::new(wording::user(ui, &summary.author));
        let changed = Cell::new(ui.say(instant(summary.changed, ui.now)));
        Row::new(vec![title, author, changed], false)
    });

    let columns = [
        msg!("edit-column-proposal"),
        msg!("edit-column-author"),
        msg!("edit-column-changed"),
    ];
    Table {
        caption: ui.say(msg!("edit-open")),
        headings: columns.iter().map(|column| ui.heading(column)).collect(),
        rows: rows.collect(),
    }
}

/// Says who has published or discarded a proposal, and when.
pub(super) fn outcome(ui: &Ui<'_>, decision: &Decision) -> String {
    let name = wording::user(ui, &decision.user);
    let when = instant(decision.at, ui.now);
    ui.say(match decision.published {
        Some(_) => msg!("edit-published-by", name, when),
        None => msg!("edit-discarded-by", name, when),
    })
}

fn decision_table(ui: &Ui<'_>, decisions: &[Decision]) -> Table {
    let rows = decisions.iter().take(DECISIONS_MAX).map(|decision| {
        // The log has no titles, so that an erasure need not change it.
        let task = match &decision.action {
            Some(action) => wording::title(ui, action, false),
            None => ui.say(msg!("edit-column-proposal")),
        };
        let automatic = |entry: &&String| {
            [Kind::County, Kind::Node]
                .iter()
                .any(|kind| entry.ends_with(&format!("/{}", kind.name())))
        };
        let mut entries = decision
            .published
            .iter()
            .flatten()
            .filter(|entry| !automatic(entry));
        let title = match entries.find_map(|entry| published_link(ui, entry)) {
            Some(link) => Cell::new(link.text).note(task).link(link.href),
            None => Cell::new(task),
        };
        Row::new(vec![title, Cell::new(outcome(ui, decision))], false)
    });

    let columns = [msg!("edit-column-proposal"), msg!("edit-column-outcome")];
    Table {
        caption: ui.say(msg!("edit-closed")),
        headings: columns.iter().map(|column| ui.heading(column)).collect(),
        rows: rows.collect(),
    }
}
