//! Runs every sample of the two READMEs against the program.
//!
//! In a `console` block, the lines below a command must be its output. `…` stands for any text, or
//! on a line of its own for any number of lines. An `sh` block has only commands, which must succeed.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use regex::Regex;

use crate::software::checkout;
use crate::town::{Node, Town, wait_for};

/// Commands that are not the program's. `.ci/run` runs the first three, and the package's trial the
/// others.
const FOREIGN: [&str; 6] = [
    "cargo testnet demo",
    "cargo testnet down",
    "cargo test --workspace",
    "sudo apt install ",
    "sudo install -d ",
    "sudo systemctl start ",
];
/// The file and folder names in the samples. They become paths in the test's folder.
const PATHS: [&str; 2] = ["konzept.pdf", "/var/www/kreisnetz-site"];
/// Accepts every suggestion about a document, leaves its licence and its date open, and signs.
const ACCEPT: &str = "\n\n\n\n4\n\nyes\n";
/// Accepts every suggestion about a git checkout, chooses a licence, and signs.
const ACCEPT_SOFTWARE: &str = "\n\n\n\n\n\n\nMIT\nyes\n";

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// A command of a README, with the output that is shown below it.
struct Sample {
    command: String,
    output: Option<String>,
}

fn samples(readme: &str) -> Vec<Sample> {
    let text = fs::read_to_string(root().join(readme)).unwrap();
    let mut samples: Vec<Sample> = Vec::new();
    for block in text.split("```").skip(1).step_by(2) {
        let (format, lines) = block.split_once('\n').unwrap();
        for line in lines.lines() {
            let command = |line: &str| line.split(" #").next().unwrap().trim().to_owned();
            match (format, line.strip_prefix("$ ")) {
                ("sh", _) => samples.push(Sample {
                    command: command(line),
                    output: None,
                }),
                ("console", Some(line)) => samples.push(Sample {
                    command: command(line),
                    output: Some(String::new()),
                }),
                ("console", None) => {
                    let output = samples.last_mut().and_then(|sample| sample.output.as_mut());
                    output.unwrap().push_str(&format!("{line}\n"));
                }
                _ => panic!("{readme} has a block that is not checked: {line}"),
            }
        }
    }
    samples
}

fn assert_matches(command: &str, expected: &str, actual: &str) {
    let mut pattern = "^".to_owned();
    for line in expected.lines() {
        pattern += &match line.trim() {
            "…" => "(?:.*\n)*".to_owned(),
            _ => regex::escape(line).replace('…', ".*") + "\n",
        };
    }
    pattern += "$";
    assert!(
        Regex::new(&pattern).unwrap().is_match(actual),
        "`{command}` printed\n{actual}\ninstead of\n{expected}"
    );
}

/// The network that the samples run in: a part of the demo, a newcomer, and a county on its own.
struct Stage {
    town: Town,
    newcomer: Node,
    lone: Node,
    invitation: String,
}

impl Stage {
    fn new(language: &str) -> Self {
        let mut town = Town::started(1);
        let content = root().join("testnet/content");
        let publish = |node: &Node, path: &str| {
            let path = content.join(path);
            node.run(&["publish", path.to_str().unwrap(), "--yes"]).ok();
        };
        publish(&town.nodes[0], "uelzen/heidehelfer.toml");

        town.join("13075", "vorpommern-greifswald");
        let [uelzen, user] = &town.nodes[..] else {
            unreachable!()
        };
        user.wait_title("uelzen/heidehelfer", "Heidehelfer");
        publish(user, "vorpommern-greifswald/nachnutzung-heidehelfer.toml");
        wait_for("the vouch", || {
            uelzen.run(&["vouch", user.slug, "--yes"]).code == 0
        });
        wait_for("the adoption", || {
            let shown = uelzen.line("show heidehelfer --json");
            shown.stdout.contains("nachnutzung-heidehelfer")
        });

        let invited = uelzen.data("invite");
        let invitation = invited["invitation"].as_str().unwrap().to_owned();
        fs::write(town.folder().join("konzept.pdf"), "%PDF-1.4\n%%EOF\n").unwrap();

        let [newcomer, lone] = ["luechow-dannenberg", "coesfeld"].map(|slug| {
            let mut node = town.visitor(slug);
            node.variables.insert("LC_ALL".into(), language.into());
            node
        });
        Self {
            town,
            newcomer,
            lone,
            invitation,
        }
    }

    fn run(&self, sample: &Sample) {
        let command = sample.command.as_str();
        if FOREIGN.iter().any(|foreign| command.starts_with(foreign)) {
            return;
        }
        if command.starts_with("heidehelfer/") {
            self.run_adopted_program(sample);
            return;
        }
        if command == "kreisnetz publish ." {
            let checkout = checkout(&self.town);
            let publish = ["publish", checkout.to_str().unwrap()];
            self.town.nodes[0].converse(&publish, ACCEPT_SOFTWARE).ok();
            return;
        }
        let (node, line) = if let Some(line) = command.strip_prefix("sudo kreisnetz ") {
            (&self.lone, line)
        } else if let Some(line) = command.strip_prefix("cargo testnet exec uelzen -- ") {
            (&self.town.nodes[0], line)
        } else if let Some(line) = command.strip_prefix("kreisnetz ") {
            (&self.newcomer, line)
        } else {
            panic!("`{command}` is not checked")
        };

        let mut words: Vec<String> = Vec::new();
        for word in line.split(' ') {
            let is_path = PATHS.contains(&word) || words.last().is_some_and(|flag| flag == "--to");
            words.push(self.expand(word, is_path));
        }
        if ["init", "einrichten"].contains(&words[0].as_str()) {
            // The sheet is shown only on a real terminal, so these flags answer the questions.
            let flags = format!(
                "--county {0} --contact digital@{0}.example --proxy none --sheet {1}",
                node.slug,
                node.sheet()
            );
            words.extend(flags.split(' ').map(str::to_owned));
        }

        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        let input = if words[0] == "publish" {
            ACCEPT
        } else {
            "yes\nyes\n"
        };
        let output = node.converse(&words, input).ok();
        if let Some(expected) = &sample.output {
            let folder = format!("{}/", self.town.folder().display());
            assert_matches(
                command,
                expected,
                &output.stdout.replace(&folder, "").replace('\u{a0}', " "),
            );
        }
    }

    fn run_adopted_program(&self, sample: &Sample) {
        let output = Command::new("sh")
            .args(["-c", sample.command.as_str()])
            .current_dir(self.town.folder())
            .output()
            .unwrap();
        assert!(output.status.success(), "{output:?}");
        let printed = String::from_utf8_lossy(&output.stdout);
        assert_matches(&sample.command, sample.output.as_ref().unwrap(), &printed);
    }

    fn expand(&self, word: &str, is_path: bool) -> String {
        match word {
            "INVITATION" | "EINLADUNG" => self.invitation.clone(),
            _ if is_path => self
                .town
                .folder()
                .join(word.trim_start_matches('/'))
                .display()
                .to_string(),
            _ => word.to_owned(),
        }
    }
}

fn check(readme: &str, language: &str) {
    let stage = Stage::new(language);
    for sample in samples(readme) {
        stage.run(&sample);
    }

    let shared = "var/www/kreisnetz-site/entries/coesfeld/konzept/files/konzept.pdf";
    assert!(stage.town.folder().join(shared).is_file());
    assert!(
        stage
            .town
            .folder()
            .join("heidehelfer/einfuehrung.md")
            .is_file()
    );

    assert_examples_of_show_work(&stage.lone);
}

/// `show` is the next command for a county that has followed the README, and is still alone.
fn assert_examples_of_show_work(node: &Node) {
    let help = node.line("show --help").ok();
    let lines = help.stdout.lines();
    let examples: Vec<&str> = lines
        .filter_map(|line| line.strip_prefix("  kreisnetz "))
        .collect();
    assert!(!examples.is_empty(), "{help:?}");

    for example in examples {
        let words: Vec<&str> = example.split(' ').collect();
        node.run(&words).ok();
    }
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn english_samples_are_true() {
    check("README.md", "C.UTF-8");
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn german_samples_are_true() {
    check("README.de.md", "de_DE.UTF-8");
}

#[test]
fn example_drafts_can_be_published() {
    let town = Town::started(1);
    for name in ["config/asset.toml", "config/service.toml"] {
        town.nodes[0]
            .run(&["publish", root().join(name).to_str().unwrap(), "--yes"])
            .ok();
    }
}
