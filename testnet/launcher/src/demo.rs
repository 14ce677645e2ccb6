//! The `demo` command: a story on real nodes.
//!
//! Steps print the human-readable output of commands and check their JSON output.

mod cast;
mod checks;
mod forgery;
mod founding;
mod future;
mod newcomer;
mod pages;
mod recall;
mod showcase;
mod trustees;

use crate::failure::Failure;
use crate::state::Folder;
use crate::step::{self, Story};
use crate::terminal::Terminal;
use crate::{cli, counties, interrupt, logs, up};

use cast::AUTHOR;

const SEED: u64 = 42;
/// Maximum number of terminal rows that the demo may print.
const ROWS_MAX: usize = 100;
const OPENING: [&str; 2] = [
    "With kreisnetz, a county without funding can use what others have built. There is no central server.\n\
     This demo runs real nodes on your machine. The program they share, prices and reports are invented.",
    "Mit kreisnetz übernimmt ein Kreis ohne Förderung die Lösungen anderer. Eine Zentrale gibt es nicht.\n\
     Die Demo startet echte Knoten. Das Beispielprogramm sowie alle Preise und Berichte sind erfunden.",
];

/// Starts the network and runs the demo. Leaves the network running unless `options.exit` is set or
/// the demo is interrupted.
///
/// # Errors
///
/// Fails if a step fails, after saving the logs.
pub(crate) fn run(terminal: Terminal, options: &cli::Demo) -> Result<(), Failure> {
    terminal.line(terminal.text(OPENING[0], OPENING[1]));
    let founders: Vec<_> = counties::find(AUTHOR).into_iter().collect();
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
    founding::run(story)?;
    newcomer::run(story)?;
    recall::run(story)?;
    forgery::run(story)?;
    future::run(story)?;

    let story_rows = step::rows(story.text(OPENING[0], OPENING[1])) + story.rows();
    let ending = pages::ending(story)?;
    if !options.exit {
        story.terminal.line(&ending);
    }

    let rows = story_rows + step::rows(&ending);
    if rows > ROWS_MAX {
        return Err(Failure::StepsFailed(format!(
            "keeping the demo within {ROWS_MAX} lines (it has {rows})"
        )));
    }
    Ok(())
}
