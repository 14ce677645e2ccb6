//! Lists, a county's page, URLs as references, completion, the pager and the editor.

use std::collections::BTreeSet;
use std::process::{Command, Stdio};

use serde_json::{Value, json};

use crate::terminal::Terminal;
use crate::town::{Node, Town, service, wait_for, wrap_command};

fn column(items: &Value, field: &str) -> Value {
    let items = items.as_array().unwrap().iter();
    items.map(|item| item[field].clone()).collect()
}

/// Returns a command that runs `wrapper` with the `kreisnetz` binary on its `PATH`.
pub(crate) fn with_path(node: &Node, wrapper: &[&str]) -> Command {
    let inner = node.command(&[]);
    // The program under test has another name. A `kreisnetz` beside it may be an older build.
    let folder = node.home.with_extension("bin");
    if !folder.exists() {
        std::fs::create_dir(&folder).unwrap();
        std::os::unix::fs::symlink(&node.program, folder.join("kreisnetz")).unwrap();
    }

    let mut command = wrap_command(wrapper, &inner);
    command.env(
        "PATH",
        format!("{}:{}", folder.display(), std::env::var("PATH").unwrap()),
    );
    command
}

/// Runs the completion function in bash, and returns the candidates for the last word.
fn complete(node: &Node, line: &str) -> String {
    let script = r#"source <(kreisnetz completions bash)
        mapfile -t -d ' ' COMP_WORDS < <(printf 'kreisnetz %s ' "$0")
        COMP_CWORD=$((${#COMP_WORDS[@]} - 1)); _kreisnetz; echo -n "${COMPREPLY[*]}""#;
    let output = with_path(node, &["bash", "-c", script, line])
        .output()
        .unwrap();
    assert_eq!(String::from_utf8_lossy(&output.stderr), "");
    String::from_utf8(output.stdout).unwrap()
}

/// Runs a shell command on a terminal of six rows, and returns what it shows.
pub(crate) fn on_terminal(node: &Node, line: &str) -> String {
    let script = format!("stty cols 80 rows 6; exec >/dev/tty 2>&1; {line}; echo END");
    let command = with_path(node, &["sh", "-c", &script]);
    let (mut terminal, mut child) = Terminal::spawn(&command, Stdio::null(), Stdio::null());
    let shown = terminal.read_until("END");
    child.wait().unwrap();
    shown
}

#[test]
fn list_commands_show_replicated_entries() {
    let town = Town::started(2);
    let (uelzen, neighbour) = (&town.nodes[0], &town.nodes[1]);
    uelzen.write_draft("kuubu", &service("Kuubu"));
    uelzen.write_draft("lotse", &service("Lotse").replace("\"vhs\"", "\"rufbus\""));
    uelzen.publish();
    wait_for("the entries", || neighbour.search("Räume").len() == 2);
    neighbour.data("adopt uelzen/kuubu --stage operation --operating-model saas --yes");

    let refs = |line: &str| column(&neighbour.data(line)["items"], "ref");
    wait_for("the adoption", || {
        refs("list most-used") == json!(["uelzen/kuubu"])
    });
    assert_eq!(refs("ls services"), json!(["uelzen/kuubu", "uelzen/lotse"]));
    assert_eq!(refs("liste neueste Verkehr"), json!(["uelzen/lotse"]));
    let entries = &neighbour.data("search")["total"];
    assert_eq!(&neighbour.data("list")["total"], entries);
    assert_eq!(&neighbour.status()["replica"]["entries"], entries);
    assert_eq!(
        column(&neighbour.data("list topics")["items"], "count"),
        json!([1, 1])
    );
    assert_eq!(
        column(&neighbour.data("list counties")["items"], "entries"),
        json!([1, 3])
    );
    let nearest = |line: &str| column(&neighbour.data(line)["items"], "slug");
    assert_eq!(nearest("list neighbours"), json!(["uelzen"]));
    assert_eq!(
        nearest("list neighbours celle"),
        json!(["uelzen", "luechow-dannenberg"])
    );
    assert_eq!(refs("list Bayern"), json!([]));
    assert!(
        neighbour
            .line("backup add --help")
            .stdout
            .starts_with("kreisnetz backup")
    );
    neighbour.line("list nonsense --json").fails(2, "usage");

    let is_node = |line: &str| {
        refs(line)
            .as_array()
            .unwrap()
            .contains(&json!("uelzen/node"))
    };
    assert!(!is_node("search") && is_node("search --kind node"));

    let offers = |line: &str| column(&neighbour.data(line)["offers"]["items"], "ref");
    assert_eq!(
        offers("show uelzen"),
        json!(["uelzen/kuubu", "uelzen/lotse"])
    );
    let uses = &neighbour.data("show Lüchow-Dannenberg")["uses"];
    assert_eq!(column(&uses["items"], "ref"), json!(["uelzen/kuubu"]));
    neighbour.publish_service("uelzen", "Bus nach Uelzen");
    let own = neighbour.line("show uelzen").ok();
    assert!(
        own.stdout.contains("Bus nach Uelzen") && own.stderr.contains("show uelzen/"),
        "{own:?}"
    );
    assert_eq!(
        offers("show uelzen/"),
        offers("show https://x.invalid/publishers/uelzen")
    );
    assert_eq!(
        neighbour.data("show https://x.invalid/a/entries/uelzen/kuubu?lang=de#top")["ref"],
        "uelzen/kuubu"
    );

    for (line, candidates) in [
        ("sho", "show"),
        ("show ue", "uelzen/"),
        ("info uelzen/", "uelzen/county uelzen/kuubu uelzen/lotse"),
        ("search --topic mob", "mobility"),
        ("search --kind = asset,ser", "asset,service"),
        ("edit ue", "uelzen"),
        ("show nowhere/", ""),
        ("--home /nonexistent show ue", ""),
        ("show $(id)/", ""),
    ] {
        // Completion offers nothing if the node takes more than two seconds to respond.
        let mut offered = String::new();
        wait_for(line, || {
            offered = complete(neighbour, line);
            candidates.is_empty() || !offered.is_empty()
        });
        assert_eq!(offered, candidates, "{line}");
    }

    let is_paged = |line: &str| {
        let shown = on_terminal(
            neighbour,
            &format!("export PAGER='sed s/^/paged:/'; {line}"),
        );
        assert!(shown.contains("elzen"), "{shown}");
        shown.contains("paged:")
    };
    assert!(is_paged("kreisnetz list"));
    for line in [
        "kreisnetz list neighbours",
        "kreisnetz list --json",
        "kreisnetz list | cat",
        "PAGER=missing-pager kreisnetz list",
    ] {
        assert!(!is_paged(line), "{line}");
    }
    let edited = on_terminal(
        uelzen,
        "cd \"$KREISNETZ_HOME\"; VISUAL='sed -i s/citizens/unheard-of/' kreisnetz edit lotse --yes",
    );
    assert!(edited.contains("unheard-of"), "{edited}");
}

#[test]
fn row_numbers_outlast_an_entry_with_reports() {
    let town = Town::founded(1);
    let node = &town.nodes[0];
    node.publish_service("bus", "Rufbus");
    let report = "kind = 'report'\ntype = 'evaluation'\ntitle = 'Bericht'\nabout = ['uelzen/bus']";
    node.write_draft("bericht", report);
    node.publish();

    let line = "export PAGER=cat; kreisnetz search Rufbus --kind service; kreisnetz show 1; kreisnetz show 1";
    let shown = on_terminal(node, line);
    assert_eq!(shown.matches("uelzen/bus · service").count(), 2, "{shown}");
}

#[test]
fn terminal_gets_a_thousand_rows_and_a_pipe_all() {
    let mut town = Town::founded(2);
    let bundle = town.folder().join("nachbar.bundle").display().to_string();
    let [uelzen, neighbour] = &mut town.nodes[..] else {
        unreachable!()
    };
    for node in [&*uelzen, &*neighbour] {
        for number in 0..510 {
            node.write_draft(&format!("d{number}"), &service(&format!("Dienst {number}")));
        }
        node.publish();
    }
    neighbour.run(&["export", "bundle", "-o", &bundle]).ok();
    uelzen.run(&["import", &bundle]).ok();

    let piped = uelzen.line("list").ok().stdout;
    let references: Vec<_> = piped
        .lines()
        .flat_map(|row| row.split('\t').next())
        .collect();
    assert_eq!(uelzen.data("list")["total"], references.len());
    assert_eq!(BTreeSet::from_iter(&references).len(), references.len());
    assert!(piped.lines().all(|row| row.split('\t').count() == 8));

    let line = "export PAGER=cat; kreisnetz list; kreisnetz show 1000 --all";
    let shown = on_terminal(uelzen, line);
    assert!(shown.contains("1,000 of them here"), "{shown}");
    assert!(shown.contains(references[999]), "{shown}");

    uelzen.start();
    assert_eq!(uelzen.line("list").ok().stdout, piped);
    let rest = uelzen.line("list --offset 3").ok().stdout;
    assert!(rest.lines().eq(piped.lines().skip(3)));
}
