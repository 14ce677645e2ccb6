//! Output of `init`.

use kreisnetz_api::i18n::{Args, args};
use kreisnetz_api::{Admission, Answer, InitData};

use super::labels;
use super::layout::{Fact, facts, hanging, marked, next, said};
use super::screen::{Mark, Screen};
use crate::command_names::in_a_row;

/// Renders the new identity, its network and admission status, and the next steps.
#[must_use]
pub fn text(answer: &Answer<InitData>, screen: &Screen) -> String {
    let data = &answer.data;
    // A dry run generates no keys, and therefore no check digits.
    if data.check_digits.is_empty() {
        return plan(data, screen);
    }
    let mut text = marked(
        screen,
        Mark::Good,
        "init-keys",
        &args!["digits" => &data.check_digits],
    );
    text.push_str(&charter(data, screen));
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
    text.push_str(&charter(data, screen));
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

fn charter(data: &InitData, screen: &Screen) -> String {
    let network = &data.network;
    if network.trustees == 0 {
        return marked(screen, Mark::Warning, "charter-unfounded", &Args::default());
    }
    let args = args!["name" => &network.name, "digits" => &network.check_digits];
    marked(screen, Mark::Good, "init-network", &args)
}
