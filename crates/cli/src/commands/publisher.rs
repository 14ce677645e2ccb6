//! `publisher`: shows a publisher's identity, heads and contradictions.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Args, args, day_of};
use kreisnetz_api::{AdmissionRule, Answer, HeadLink, HeadNote, PublisherData, PublisherRequest};
use kreisnetz_present::wording::heads;
use kreisnetz_present::wording::labels;

use super::pending;
use crate::connect::open;
use crate::render::layout::{Fact, facts, marked};
use crate::render::screen::{Layout, Mark, Screen};
use crate::render::table::{Cell, Column, Table};
use crate::session::Session;

/// Maximum number of heads shown on a terminal.
const HEADS_SHOWN: usize = 10;

#[derive(clap::Parser, Debug)]
#[command(name = "publisher", alias = "anbieter")]
pub(super) struct PublisherArgs {
    #[command(subcommand)]
    action: PublisherAction,
}

#[derive(Debug, clap::Subcommand)]
enum PublisherAction {
    #[command(aliases = ["zeige", "zeigen", "anzeigen"])]
    Show {
        #[arg(value_name = "COUNTY")]
        county: String,
    },
}

pub(super) async fn run(session: &mut Session<'_>, args: PublisherArgs) -> Result<u8, Failure> {
    session.start("publisher")?;
    let PublisherAction::Show { county } = args.action;
    let answer = open(session)
        .await?
        .call(&PublisherRequest { county })
        .await?;
    session.print(&answer, text)?;
    Ok(0)
}

/// Renders a publisher's identity, membership, heads and any conflict.
pub(super) fn text(answer: &Answer<PublisherData>, screen: &Screen) -> String {
    let data = &answer.data;
    let (name, regard) = (
        labels::publisher(&data.publisher),
        labels::admission(screen.language, data.publisher.admission),
    );
    let mut text = match screen.form() {
        Layout::Accessible => format!("{name}\n{regard}\n"),
        Layout::Terminal | Layout::Pipe => format!("{}   {regard}\n", screen.strong(&name)),
    };
    text.push_str(&facts(screen, &all_facts(data, screen)));
    if data.publisher.disputed {
        let none = Args::default();
        text.push_str(&marked(screen, Mark::Warning, "publisher-disputed", &none));
    }
    text.push_str(&section(screen, "publisher-heads", &heads(data, screen)));
    text + &conflict(data, screen)
}

fn section(screen: &Screen, key: &str, table: &str) -> String {
    match screen.form() {
        _ if table.is_empty() => String::new(),
        Layout::Pipe => table.to_owned(),
        Layout::Terminal | Layout::Accessible => {
            format!("{}\n{table}", screen.strong(&screen.language.say(key)))
        }
    }
}

fn all_facts(data: &PublisherData, screen: &Screen) -> Vec<Fact> {
    let mut facts = vec![
        Fact::new(screen, "publisher-id", &data.publisher.id),
        Fact::new(screen, "publisher-digits", &data.check_digits),
        Fact::new(screen, "publisher-path", reason(data, screen)),
    ];
    facts.extend(data.silent_since.map(|since| {
        let day = kreisnetz_api::i18n::day_of(screen.language, since);
        Fact::new(screen, "publisher-silent", day)
    }));
    facts.extend(
        data.path
            .lacks
            .iter()
            .map(|note| Fact::new(screen, "publisher-missing", pending::lack(note, screen))),
    );
    facts.extend(
        (data.path.vouchers.iter())
            .map(|voucher| Fact::new(screen, "publisher-voucher", labels::publisher(voucher))),
    );
    facts.extend(
        data.rivals
            .iter()
            .map(|rival| Fact::new(screen, "publisher-rival", &rival.id)),
    );
    facts
}

/// Describes why the publisher is a member, or its standing if it is not.
fn reason(data: &PublisherData, screen: &Screen) -> String {
    let path = &data.path;
    let key = match (path.rule, path.standing) {
        (AdmissionRule::Founding, _) => "publisher-admitted",
        (AdmissionRule::Allowed, _) => "publisher-allowed",
        (AdmissionRule::Vouched, _) => "publisher-vouched",
        (AdmissionRule::None, Some(standing)) => pending::standing(standing).0,
        (AdmissionRule::None, None) => "standing-pending",
    };
    screen.language.say(key)
}

fn heads(data: &PublisherData, screen: &Screen) -> String {
    let columns = vec![
        Column::number(screen, "column-seq"),
        Column::number(screen, "column-epoch"),
        Column::reference(screen, "column-issued"),
        Column::number(screen, "column-entries"),
        Column::reference(screen, "column-link"),
    ];
    let mut table = Table::new(screen, columns);
    let shown = if screen.form() == Layout::Pipe {
        usize::MAX
    } else {
        HEADS_SHOWN
    };
    for head in data.heads.iter().take(shown) {
        table.row(head_cells(head, screen));
    }
    match data.heads.len().saturating_sub(shown) {
        0 => table.text(),
        count => {
            table.text()
                + &screen
                    .language
                    .text("publisher-heads-more", &args!["count" => count])
                + "\n"
        }
    }
}

fn head_cells(head: &HeadNote, screen: &Screen) -> Vec<Cell> {
    let (link, value) = match head.link {
        HeadLink::First => ("head-first", "first"),
        HeadLink::Linked => ("head-linked", "linked"),
        HeadLink::Gap => ("head-gap", "gap"),
        HeadLink::Oldest => ("head-oldest", "oldest"),
    };
    vec![
        Cell::same(head.seq.to_string()),
        Cell::same(head.epoch.to_string()),
        Cell::of(
            day_of(screen.language, head.issued),
            head.issued.to_string(),
        ),
        Cell::same(head.count.to_string()),
        Cell::of(screen.language.say(link), value),
    ]
}

fn conflict(data: &PublisherData, screen: &Screen) -> String {
    let Some(conflict) = &data.conflict else {
        return String::new();
    };
    let args = args!["name" => &data.publisher.name, "seq" => conflict.seq.to_string()];
    let heads = heads::conflict(screen.language, &conflict.heads)
        .map(|fact| Fact::named(&fact.name, fact.text));
    marked(screen, Mark::Warning, "publisher-conflict", &args) + &facts(screen, &heads)
}
