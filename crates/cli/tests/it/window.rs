//! Output fits the window of the terminal.

use std::process::Stdio;

use crate::terminal::Terminal;
use crate::town::{Town, through};

#[test]
fn the_greeting_and_lists_fit_the_width_that_the_terminal_reports() {
    let town = Town::founded(1);
    let script = r#"stty cols 40 rows 24; "$@" >/dev/tty && echo END >/dev/tty"#;
    for (words, expected) in [(&[][..], "search"), (&["draft", "list"], "county profile")] {
        let command = through(&["sh", "-c", script, "sh"], &town.nodes[0].command(words));
        let (mut terminal, mut child) = Terminal::of(&command, Stdio::null(), Stdio::null());
        let shown = terminal.until("END");
        child.wait().unwrap();
        assert!(shown.contains(expected), "{shown}");
        let fits = |line: &str| line.chars().count() <= 40 || line.trim().starts_with("kreisnetz ");
        assert!(shown.lines().all(fits), "{shown}");
    }
}
