//! Output adapts to the terminal size.

use std::process::Stdio;

use crate::terminal::Terminal;
use crate::town::{Town, service, wrap_command};

#[test]
fn output_fits_terminal_width() {
    let town = Town::founded(1);
    town.nodes[0].publish();
    let script = r#"stty cols 40 rows 24; "$@" >/dev/tty && echo END >/dev/tty"#;
    for (words, expected) in [
        (&[][..], "search"),
        (
            &["withdraw", "county", "--reason", "mistake", "-n"],
            "county profile",
        ),
    ] {
        let command = wrap_command(&["sh", "-c", script, "sh"], &town.nodes[0].command(words));
        let (mut terminal, mut child) = Terminal::spawn(&command, Stdio::null(), Stdio::null());
        let shown = terminal.read_until("END");
        child.wait().unwrap();
        assert!(shown.contains(expected), "{shown}");
        let fits = |line: &str| line.chars().count() <= 40 || line.trim().starts_with("kreisnetz ");
        assert!(shown.lines().all(fits), "{shown}");
    }
}

#[test]
fn all_flag_disables_output_truncation() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    node.write_draft("raeume", &service("Räume"));
    node.write_draft("lotse", &service("Lotse").replace("saas", "self-hosted"));
    node.publish();
    let is_shortened = |flags: &[&str]| {
        let script = r#"stty cols 80 rows 5; "$@" >/dev/tty; echo END >/dev/tty"#;
        let words = [&["compare", "uelzen/raeume", "uelzen/lotse"], flags].concat();
        let command = wrap_command(&["sh", "-c", script, "sh"], &node.command(&words));
        let (mut terminal, mut child) = Terminal::spawn(&command, Stdio::null(), Stdio::null());
        let shown = terminal.read_until("END");
        child.wait().unwrap();
        assert!(shown.contains("Lotse"), "{shown}");
        shown.contains("Shortened")
    };
    assert_eq!((is_shortened(&[]), is_shortened(&["--all"])), (true, false));
}
