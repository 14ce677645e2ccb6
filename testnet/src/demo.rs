//! The `demo` command: a story on real nodes, and an optional tour of further features.
//!
//! Steps print the human-readable output of commands and check their JSON output.

mod cast;
mod characteristics;
mod checks;
mod founding;
mod future;
mod newcomer;
mod pages;
mod products;
mod tour;
mod transfer;

use crate::failure::Failure;
use crate::state::Folder;
use crate::step::{self, Story};
use crate::terminal::Terminal;
use crate::{cli, counties, interrupt, logs, up};

use cast::AUTHOR;

const SEED: u64 = 42;
/// Maximum number of terminal rows that the demo may print, not counting the tour.
const ROWS_MAX: usize = 100;
const OPENING: [&str; 2] = [
    "With kreisnetz, German counties find and reuse each other's digital solutions, without a central\n\
     operator. The nodes, counties and products here are real. Uses, prices and files are invented.",
    "Mit kreisnetz finden Landkreise die digitalen Lösungen anderer Kreise und nutzen sie nach, ohne eine\n\
     Zentrale. Knoten, Kreise und Produkte sind hier echt. Nutzung, Preise und Dateien sind erfunden.",
];

/// Starts the network and runs the demo. Leaves the network running unless `options.exit` is set or
/// the demo is interrupted.
///
/// # Errors
///
/// Fails if a step fails, after saving the logs.
pub(crate) fn run(terminal: Terminal, options: &cli::Demo) -> Result<(), Failure> {
    terminal.line(terminal.text(OPENING[0], OPENING[1]));
    let founders = Vec::from_iter(counties::find(AUTHOR));
    let (network, _) = up::start(terminal, Folder::locate(), &founders, SEED)?;
    let mut story = Story::new(terminal, network);
    let result = tell(&mut story, options);
    if result.is_err() {
        logs::preserve(terminal, story.network.folder.path());
    }
    if options.exit || interrupt::is_pending() {
        story.network.down()?;
    } else if result.is_err() {
        terminal.stderr_line("The nodes keep running. Stop them with: cargo testnet down");
    }
    result
}

fn tell(story: &mut Story, options: &cli::Demo) -> Result<(), Failure> {
    story.step(
        [
            "1. Uelzen starts alone, with the spreadsheet of the software that it uses.",
            "1. Uelzen fängt allein an, mit der Tabelle seiner eingesetzten Software.",
        ],
        founding::start_alone,
    )?;
    story.step(
        [
            "2. Six counties join. Uelzen compares their check digits by phone and vouches for them.",
            "2. Sechs Kreise treten bei. Uelzen gleicht die Prüfziffern am Telefon ab und bürgt für sie.",
        ],
        founding::admit_others,
    )?;
    newcomer::run(story)?;
    future::run(story)?;
    let story_rows = step::rows(story.text(OPENING[0], OPENING[1])) + story.rows();
    if options.tour {
        tour::run(story)?;
    }
    let ending = pages::ending(story)?;
    if !options.exit {
        story.terminal.line(&ending);
    }
    match story_rows + step::rows(&ending) {
        ..=ROWS_MAX => Ok(()),
        rows => Err(Failure::StepsFailed(format!(
            "keeping the demo within {ROWS_MAX} lines (it has {rows})"
        ))),
    }
}
