//! News for the local county, as a page and as an Atom feed.

use askama::Template;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Message, msg, utc_day};
use kreisnetz_api::{InboxEvent, InboxItem, InboxKind, Moment, ShowRequest};
use kreisnetz_wording::text::line;
use kreisnetz_wording::{difference, notices};

use crate::exchange::Response;
use crate::links::Link;
use crate::table::Detail;
use crate::ui::Ui;

/// Maximum number of messages shown.
const MESSAGES_MAX: usize = 100;
const DETAILED_MAX: usize = 10;

#[derive(Template)]
#[template(path = "news.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    urgent: Vec<NewsItem>,
    other: Vec<NewsItem>,
    omitted: usize,
}

/// An Atom feed (RFC 4287). Links are relative because the node does not know its intranet host
/// name.
#[derive(Template)]
#[template(path = "news.xml")]
struct Feed<'a> {
    ui: &'a Ui<'a>,
    updated: Moment,
    messages: Vec<NewsItem>,
}

pub(super) struct NewsItem {
    id: String,
    /// What "done" marks as read.
    events: String,
    at: Moment,
    day: String,
    pub(super) label: String,
    pub(super) is_recall: bool,
    /// Whether it stays until an administrator resolves it.
    is_open_warning: bool,
    pub(super) title: String,
    pub(super) href: String,
    pub(super) text: String,
    details: Vec<Detail>,
    action: Option<Link>,
}

impl NewsItem {
    pub(super) fn new(ui: &Ui<'_>, item: &InboxItem) -> Self {
        let about = item.about.as_deref().unwrap_or_default();
        let about = ui
            .entry_link(about)
            .map_or_else(|| about.to_owned(), |link| link.text);
        let title = item
            .title
            .clone()
            .or_else(|| ui.source.title(&item.reference, ui.language));
        let item = &InboxItem {
            title: title.clone(),
            ..item.clone()
        };

        Self {
            id: item.id.clone(),
            events: item.event_ids().join(" "),
            at: item.at,
            day: match item.what() {
                // A block has no date.
                InboxKind::Blocked => String::new(),
                _ => utc_day(ui.language, item.at),
            },
            label: ui.say(item.what().heading()),
            is_open_warning: item.unresolved.is_some(),
            is_recall: item.unresolved.is_some()
                || matches!(
                    item.what(),
                    InboxKind::Recall | InboxKind::Blocked | InboxKind::Unlisted
                ),
            title: title
                .as_ref()
                .map_or_else(|| item.reference.to_string(), line),
            href: match item.what() {
                InboxKind::Questions => questions_href(ui),
                _ => ui.entry_href(&item.reference),
            },
            text: notices::summary(ui.language, item, &about),
            details: Vec::new(),
            action: action(ui, item),
        }
    }
}

pub(super) fn questions_href(ui: &Ui<'_>) -> String {
    if ui.is_static() {
        return ui.to("/questions");
    }
    ui.href("/entries", [("kind", "request"), ("sort", "fresh")])
}

pub(crate) fn page(ui: &Ui<'_>) -> Result<Response, Failure> {
    let mut items: Vec<_> = ui
        .overview
        .news
        .iter()
        .take(MESSAGES_MAX)
        .cloned()
        .collect();
    ui.source.add_details(&mut items, ui.language)?;

    let mut urgent = Vec::new();
    let mut other = Vec::new();
    for item in &items {
        let mut message = NewsItem::new(ui, item);
        if item.what().needs_decision() {
            if urgent.len() < DETAILED_MAX {
                message.details = details(ui, item).unwrap_or_default();
            }
            if let Some(steps) = kreisnetz_wording::recalls::steps(item) {
                let steps = ui.say(steps);
                message.details.push(Detail::new(
                    ui.say(msg!("web-news-command")),
                    steps.lines().map(str::to_owned),
                ));
            }
            urgent.push(message);
        } else {
            if let Some(note) = notices::held_back(ui.language, item) {
                message.text = format!("{} {note}", message.text);
            }
            other.push(message);
        }
    }

    Response::html(&Page {
        ui,
        urgent,
        other,
        omitted: ui.overview.news.len().saturating_sub(MESSAGES_MAX),
    })
}

pub(crate) fn feed(ui: &Ui<'_>) -> Result<Response, Failure> {
    let news = ui.overview.news.iter().take(MESSAGES_MAX);
    let message = |item: &InboxItem| {
        let mut message = NewsItem::new(ui, item);
        // The questions keep one id, but a feed reader announces only an id that is new.
        if let Some(newest) = item.event_ids().into_iter().next() {
            message.id = newest;
        }
        message
    };
    let feed = Feed {
        ui,
        updated: news.clone().map(|item| item.at).max().unwrap_or(ui.now),
        messages: news.map(message).collect(),
    };
    Ok(Response::new(
        "application/atom+xml; charset=utf-8",
        feed.render().map_err(Failure::internal)?,
    ))
}

/// Returns a link to the form with which we respond to `item`.
fn action(ui: &Ui<'_>, item: &InboxItem) -> Option<Link> {
    if !ui.can_edit() {
        return None;
    }

    if item.what() == InboxKind::Request {
        return Some(Link::new(
            ui.say(msg!("web-action-answer")),
            ui.href("/edit/answer", [("ref", item.reference.as_str())]),
        ));
    }
    if let InboxEvent::Superseded {
        successor,
        is_new: true,
    } = &item.event
    {
        return Some(Link::new(
            ui.say(msg!("web-action-follow")),
            ui.href("/edit/use", [("ref", successor.reference.as_str())]),
        ));
    }

    let is_about_use = match item.what() {
        InboxKind::Refused => false,
        // A warning may concern a mere download.
        _ if item.about.is_none() => false,
        what => what.needs_decision(),
    };
    is_about_use.then(|| {
        let href = ui.href("/edit/use", [("ref", item.reference.as_str())]);
        Link::new(ui.say(msg!("web-action-update")), href)
    })
}

fn details(ui: &Ui<'_>, item: &InboxItem) -> Option<Vec<Detail>> {
    let command = |text: Message| {
        let line = (!ui.can_edit()).then(|| ui.say(text));
        Detail::new(ui.say(msg!("web-news-command")), line)
    };

    match item.what() {
        InboxKind::Recall | InboxKind::Unlisted => {
            let contact = item.contact.as_ref()?;
            Some(vec![Detail::contact(ui.say(msg!("web-ask")), contact)])
        }
        // Without an adoption there is nothing to update. The entry's page has the download.
        InboxKind::NewVersion if item.about.is_none() => {
            Some(vec![version_changes(ui, &item.reference)?])
        }
        InboxKind::EarlierVersion | InboxKind::NewVersion => Some(vec![
            version_changes(ui, &item.reference)?,
            command(msg!("web-command-update", value = item.reference)),
        ]),
        InboxKind::NewIdentity => Some(vec![command(msg!(
            "web-command-adopt",
            value = item.reference
        ))]),
        InboxKind::Superseded if !ui.can_edit() => Some(vec![Detail::new(
            ui.say(msg!("web-news-command")),
            [item.next.to_string()],
        )]),
        _ => None,
    }
}

/// Lists what has changed in the new version of the entry `reference`.
fn version_changes(ui: &Ui<'_>, reference: &str) -> Option<Detail> {
    let request = ShowRequest {
        diff: true,
        ..ui.show_request(reference)
    };
    let data = ui.source.show(&request).ok()?.data;

    // The message already has the release notes and the date.
    let changes = data
        .diff
        .iter()
        .flatten()
        .filter(|change| !change.field.starts_with("release"))
        .filter_map(|change| difference::change_text(&data.entry.kind, change, ui.language));
    Some(Detail::new(ui.say(msg!("web-changes")), changes))
}
