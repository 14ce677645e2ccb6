//! A publisher's identity, heads and conflicts, as `show COUNTY` prints them.

use kreisnetz_api::i18n::{Args, args, utc_day};
use kreisnetz_api::{AdmissionRule, ApiResponse, HeadInfo, HeadLink, PublisherData};
use kreisnetz_wording::heads;
use kreisnetz_wording::labels;

use crate::commands::pending;
use crate::render::layout::{Fact, facts, marked_line};
use crate::render::screen::{Layout, Mark, Screen};
use crate::render::table::{Cell, Column, Table};

/// Maximum number of heads shown on a terminal.
const HEADS_SHOWN_MAX: usize = 10;

/// Renders a publisher's identity, membership and heads.
pub(crate) fn render(response: &ApiResponse<PublisherData>, screen: &Screen) -> String {
    let heads = render_heads(&response.data, screen);
    identity(&response.data, screen) + &section(screen, "publisher-heads", &heads)
}

pub(super) fn identity(data: &PublisherData, screen: &Screen) -> String {
    let name = labels::publisher(&data.publisher);
    let admission = labels::admission(screen.language, data.publisher.admission);
    let mut out = match screen.layout() {
        Layout::Accessible => format!("{name}\n{admission}\n"),
        Layout::Terminal | Layout::Pipe => format!("{}   {admission}\n", screen.bold(&name)),
    };

    out.push_str(&facts(screen, &all_facts(data, screen)));
    if data.publisher.disputed {
        let no_args = Args::default();
        out.push_str(&marked_line(
            screen,
            Mark::Warning,
            "publisher-disputed",
            &no_args,
        ));
    }
    out + &render_conflict(data, screen)
}

fn section(screen: &Screen, key: &str, table: &str) -> String {
    match screen.layout() {
        _ if table.is_empty() => String::new(),
        Layout::Pipe => table.to_owned(),
        Layout::Terminal | Layout::Accessible => {
            format!("{}\n{table}", screen.bold(&screen.language.say(key)))
        }
    }
}

fn all_facts(data: &PublisherData, screen: &Screen) -> Vec<Fact> {
    let mut facts = vec![
        Fact::new(screen, "publisher-id", &data.publisher.id),
        Fact::new(screen, "publisher-digits", &data.check_digits),
        Fact::new(screen, "publisher-path", membership_reason(data, screen)),
    ];

    if let Some(since) = data.silent_since {
        let day = utc_day(screen.language, since);
        let key = if data.has_left {
            "publisher-left"
        } else {
            "publisher-silent"
        };
        facts.push(Fact::new(screen, key, day));
    }

    for note in &data.path.lacks {
        let requirement = pending::describe_requirement(note, screen);
        facts.push(Fact::new(screen, "publisher-missing", requirement));
    }
    for voucher in &data.path.vouchers {
        let name = labels::publisher(voucher);
        facts.push(Fact::new(screen, "publisher-voucher", name));
    }
    for rival in &data.rivals {
        facts.push(Fact::new(screen, "publisher-rival", &rival.id));
    }
    facts
}

/// Describes why the publisher is or is not a member.
fn membership_reason(data: &PublisherData, screen: &Screen) -> String {
    let path = &data.path;
    let key = match (path.rule, path.standing) {
        (AdmissionRule::Founding, _) => "publisher-admitted",
        (AdmissionRule::Allowed, _) => "publisher-allowed",
        (AdmissionRule::Vouched, _) => "publisher-vouched",
        (AdmissionRule::None, Some(standing)) => {
            let (key, _) = pending::standing(standing);
            key
        }
        (AdmissionRule::None, None) => "standing-pending",
    };
    screen.language.say(key)
}

fn render_heads(data: &PublisherData, screen: &Screen) -> String {
    let columns = vec![
        Column::number(screen, "column-seq"),
        Column::reference(screen, "column-issued"),
        Column::number(screen, "column-records"),
        Column::reference(screen, "column-link"),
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
            let more = screen
                .language
                .text("publisher-heads-more", &args!["count" => count]);
            table.render() + &more + "\n"
        }
    }
}

fn head_cells(head: &HeadInfo, has_older: bool, screen: &Screen) -> Vec<Cell> {
    let link = match head.link {
        HeadLink::First if has_older => "head-restarted",
        HeadLink::First => "head-first",
        HeadLink::Linked => "head-linked",
        HeadLink::Gap => "head-gap",
        HeadLink::Oldest => "head-oldest",
    };
    vec![
        Cell::literal(head.seq.to_string()),
        Cell::literal(utc_day(screen.language, head.issued)),
        Cell::literal(head.count.to_string()),
        Cell::literal(screen.language.say(link)),
    ]
}

fn render_conflict(data: &PublisherData, screen: &Screen) -> String {
    let Some(fork) = &data.conflict else {
        return String::new();
    };
    let args = args!["name" => &data.publisher.name, "seq" => fork.seq.to_string()];
    let heads = heads::conflict(screen.language, &fork.heads)
        .map(|fact| Fact::with_label(&fact.name, fact.text));
    marked_line(screen, Mark::Warning, "publisher-conflict", &args) + &facts(screen, &heads)
}
