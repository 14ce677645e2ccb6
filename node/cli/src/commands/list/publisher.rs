//! A publisher's identity, heads and conflicts, as `show COUNTY` prints them.

use kreisnetz_api::i18n::{Language, Message, integer, msg, utc_day};
use kreisnetz_api::{
    Admission, AdmissionRule, ApiResponse, HeadInfo, HeadLink, Publisher, PublisherData,
    PublisherKind,
};
use kreisnetz_wording::heads;
use kreisnetz_wording::labels;
use kreisnetz_wording::text::join_nonempty;

use crate::commands::pending;
use crate::render::layout::{Fact, facts, marked_line};
use crate::render::page;
use crate::render::screen::{Layout, Mark, Screen};
use crate::render::table::{Cell, Column, Table};

/// Maximum number of heads shown on a terminal.
const HEADS_SHOWN_MAX: usize = 10;

/// Renders a publisher's identity, membership and heads.
pub(crate) fn render(response: &ApiResponse<PublisherData>, screen: &Screen) -> String {
    let data = &response.data;
    heading(data, None, screen)
        + &facts(screen, &identity(data, screen))
        + &section(screen, msg!("publisher-heads"), &render_heads(data, screen))
}

pub(super) fn sort(language: Language, publisher: &Publisher) -> String {
    language.say(match publisher.kind {
        PublisherKind::County => msg!("row-county"),
        PublisherKind::Partner => msg!("row-partner"),
    })
}

/// Renders the publisher's name, what it is, and the warnings about it.
pub(super) fn heading(data: &PublisherData, inhabitants: Option<u64>, screen: &Screen) -> String {
    let language = screen.language;
    let publisher = &data.publisher;
    let sort = join_nonempty(
        [Some(sort(language, publisher)), publisher.ags.clone()],
        " ",
    );
    let mut details = vec![publisher.slug.clone(), sort];
    if let Some(count) = inhabitants {
        details.push(screen.say(msg!("task-inhabitants", count = integer(language, count))));
    }
    details.push(screen.say(match data.path.rule {
        _ if publisher.admission == Admission::Blocked => msg!("admission-blocked"),
        AdmissionRule::Founding => msg!("view-member-founding"),
        AdmissionRule::Vouched => msg!("view-member-vouched"),
        AdmissionRule::None => msg!("admission-pending"),
    }));
    // The name comes from the official list, because a profile could claim any title.
    page::heading(screen, &labels::full_name(publisher), details) + &warnings(data, screen)
}

fn warnings(data: &PublisherData, screen: &Screen) -> String {
    let mut out = String::new();
    if matches!(
        data.publisher.admission,
        Admission::Pending | Admission::Blocked
    ) {
        out += &marked_line(
            screen,
            Mark::Warning,
            msg!("view-not-admitted", name = data.publisher.name),
        );
    }
    if let Some(since) = data.silent_since {
        let day = utc_day(screen.language, since);
        let message = if data.has_left {
            msg!("freshness-left", day)
        } else {
            msg!("freshness-silent", day)
        };
        out += &marked_line(screen, Mark::Warning, message);
    }
    if data.publisher.disputed {
        out += &marked_line(screen, Mark::Warning, msg!("publisher-disputed"));
    }
    out + &render_conflict(data, screen)
}

fn section(screen: &Screen, heading: Message, table: &str) -> String {
    match screen.layout() {
        _ if table.is_empty() => String::new(),
        Layout::Pipe => table.to_owned(),
        Layout::Terminal | Layout::Accessible => {
            format!("{}\n{table}", screen.bold(&screen.say(heading)))
        }
    }
}

pub(super) fn identity(data: &PublisherData, screen: &Screen) -> Vec<Fact> {
    let mut facts = vec![
        Fact::new(screen, msg!("publisher-id"), &data.publisher.id),
        Fact::new(screen, msg!("publisher-digits"), &data.check_digits),
        Fact::new(
            screen,
            msg!("publisher-path"),
            membership_reason(data, screen),
        ),
    ];

    for note in &data.path.lacks {
        let requirement = pending::describe_requirement(note, screen);
        facts.push(Fact::new(screen, msg!("publisher-missing"), requirement));
    }
    for voucher in &data.path.vouchers {
        let name = labels::publisher(voucher);
        facts.push(Fact::new(screen, msg!("publisher-voucher"), name));
    }
    for rival in &data.rivals {
        facts.push(Fact::new(screen, msg!("publisher-rival"), &rival.id));
    }
    facts
}

/// Describes why the publisher is or is not a member.
fn membership_reason(data: &PublisherData, screen: &Screen) -> String {
    let path = &data.path;
    let message = match (path.rule, path.standing) {
        (AdmissionRule::Founding, _) => msg!("publisher-admitted"),
        (AdmissionRule::Vouched, _) => msg!("publisher-vouched"),
        (AdmissionRule::None, Some(standing)) => {
            let (message, _) = pending::standing(standing);
            message
        }
        (AdmissionRule::None, None) => msg!("standing-pending"),
    };
    screen.say(message)
}

fn render_heads(data: &PublisherData, screen: &Screen) -> String {
    let columns = vec![
        Column::number(screen, msg!("column-seq")),
        Column::reference(screen, msg!("column-issued")),
        Column::number(screen, msg!("column-records")),
        Column::reference(screen, msg!("column-link")),
    ];

    let inner = screen.amid_text();
    let mut table = Table::new(&inner, columns);
    let limit = if screen.layout() == Layout::Pipe {
        usize::MAX
    } else {
        HEADS_SHOWN_MAX
    };
    for (index, head) in data.heads.iter().enumerate().take(limit) {
        let has_older = index + 1 < data.heads.len();
        table.row(head_cells(head, has_older, screen));
    }

    match data.heads.len().saturating_sub(limit) {
        0 => table.render(),
        count => {
            let more = screen.say(msg!("publisher-heads-more", count));
            table.render() + &more + "\n"
        }
    }
}

fn head_cells(head: &HeadInfo, has_older: bool, screen: &Screen) -> Vec<Cell> {
    let link = match head.link {
        HeadLink::First if has_older => msg!("head-restarted"),
        HeadLink::First => msg!("head-first"),
        HeadLink::Linked => msg!("head-linked"),
        HeadLink::Gap => msg!("head-gap"),
        HeadLink::Oldest => msg!("head-oldest"),
    };
    vec![
        Cell::literal(head.seq.to_string()),
        Cell::literal(utc_day(screen.language, head.issued)),
        Cell::literal(head.count.to_string()),
        Cell::literal(screen.say(link)),
    ]
}

fn render_conflict(data: &PublisherData, screen: &Screen) -> String {
    let Some(fork) = &data.conflict else {
        return String::new();
    };
    let heads = heads::conflict(screen.language, &fork.heads)
        .map(|fact| Fact::with_label(&fact.name, fact.text));
    let warning = msg!("publisher-conflict", name = data.publisher.name, seq = %fork.seq);
    marked_line(screen, Mark::Warning, warning) + &facts(screen, &heads)
}
