//! A new identity, or the plan of one.

use kreisnetz_api::i18n::{Args, args};
use kreisnetz_api::{Admission, Answer, InitData};

use super::labels;
use super::layout::{Fact, facts, hanging, marked, next, said};
use super::screen::{Mark, Screen};
use crate::command_names::in_a_row;

/// Hex digits shown of a network's digest, at each end.
const DIGEST_PART: usize = 4;

/// Returns the identity, its network, what is missing and what comes next.
#[must_use]
pub fn text(answer: &Answer<InitData>, screen: &Screen) -> String {
    let data = &answer.data;
    // A plan has no keys, so it has no digits either.
    if data.check_digits.is_empty() {
        return plan(data, screen);
    }
    let mut text = marked(
        screen,
        Mark::Good,
        "init-keys",
        &args!["digits" => &data.check_digits],
    );
    text.push_str(&marked(screen, Mark::Good, "init-network", &network(data)));
    if matches!(data.publisher.admission, Admission::Pending) {
        let told = screen.language.say("init-not-admitted");
        text.push_str(&hanging(
            screen,
            &screen.mark(Mark::Warning),
            2,
            &told,
            Some("kreisnetz help admission"),
        ));
    }
    text.push_str(&facts(screen, &places(data, screen)));
    if !data.sheets.is_empty() {
        text.push_str(&marked(
            screen,
            Mark::Warning,
            "init-print",
            &Args::default(),
        ));
    }
    text.push_str(&hanging(
        screen,
        "",
        0,
        &screen.language.say("init-signs"),
        Some("kreisnetz help reachability"),
    ));
    text + &next(
        screen,
        "init-next",
        &args!["commands" => in_a_row(screen.language, &data.next)],
    )
}

fn plan(data: &InitData, screen: &Screen) -> String {
    let mut text = said(
        screen,
        "init-would",
        &args!["publisher" => labels::publisher(&data.publisher)],
    );
    text.push_str(&said(screen, "init-network", &network(data)));
    for path in data.files.iter().map(|file| &file.path).chain(&data.sheets) {
        text.push_str(&format!("  + {}\n", kreisnetz_api::terminal::line(path)));
    }
    text + &said(screen, "nothing-written", &Args::default())
}

fn places(data: &InitData, screen: &Screen) -> Vec<Fact> {
    let sheets = data
        .sheets
        .iter()
        .map(|sheet| Fact::new(screen, "init-sheet", sheet));
    [Fact::new(screen, "init-home", &data.home)]
        .into_iter()
        .chain(sheets)
        .collect()
}

fn network(data: &InitData) -> Args {
    let id: Vec<char> = data.network.id.chars().collect();
    let short = if id.len() > 2 * DIGEST_PART {
        let (begin, end) = (
            id.iter().take(DIGEST_PART),
            id.iter().skip(id.len() - DIGEST_PART),
        );
        begin.chain(['…'].iter()).chain(end).collect::<String>()
    } else {
        data.network.id.clone()
    };
    args!["name" => &data.network.name, "id" => short, "founding" => data.network.founding]
}
