//! A publisher's identity, heads and conflicts, as `show COUNTY` prints them.

use kreisnetz_api::i18n::{Args, Language, args, integer, utc_day};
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
        + &section(screen, "publisher-heads", &render_heads(data, screen))
}

pub(super) fn sort(language: Language, publisher: &Publisher) -> String {
    language.say(match publisher.kind {
        PublisherKind::County => "row-county",
        PublisherKind::Municipality => "row-municipality",
        PublisherKind::Partner => "row-partner",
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
        details.push(language.text(
            "task-inhabitants",
            &args!["count" => integer(language, count)],
        ));
    }
    details.push(language.say(match data.path.rule {
        _ if publisher.admission == Admission::Blocked => "admission-blocked",
        AdmissionRule::Founding => "view-member-founding",
        AdmissionRule::Vouched => "view-member-vouched",
        AdmissionRule::Allowed => "view-member-allowed",
        AdmissionRule::None => "admission-pending",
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
        let name = args!["name" => &data.publisher.name];
        out += &marked_line(screen, Mark::Warning, "view-not-admitted", &name);
    }
    if let Some(since) = data.silent_since {
        let key = if data.has_left {
            "freshness-left"
        } else {
            "freshness-silent"
        };
        let day = args!["day" => utc_day(screen.language, since)];
        out += &marked_line(screen, Mark::Warning, key, &day);
    }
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

pub(super) fn identity(data: &PublisherData, screen: &Screen) -> Vec<Fact> {
    let mut facts = vec![
        Fact::new(screen, "publisher-id", &data.publisher.id),
        Fact::new(screen, "publisher-digits", &data.check_digits),
        Fact::new(screen, "publisher-path", membership_reason(data, screen)),
    ];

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
