//! Input past a limit is refused before it is read.

use std::fs::{self, File};
use std::path::Path;

use crate::software::{assert_refused, assert_says, run, sh};
use crate::town::{CommandOutput, Town, wrap_command};

const ANSWERS: &str = "--title Probe --summary Programm --licence none --yes";

/// Creates a file that takes no room.
fn sparse(path: &Path, start: &str, gibibytes: u64) {
    fs::write(path, start).unwrap();
    let file = File::options().write(true).open(path).unwrap();
    file.set_len(gibibytes << 30).unwrap();
}

/// Runs `publish`, and returns its output and the bytes that it and its children have read.
fn publish(town: &Town, path: &str) -> (CommandOutput, u64) {
    let line = format!("publish {path} {ANSWERS}");
    let inner = town.nodes[0].command(&line.split(' ').collect::<Vec<_>>());
    let script = r#""$@"; code=$?; sed -n 's/^rchar: //p' /proc/$$/io > read; exit $code"#;
    let mut command = wrap_command(&["sh", "-c", script, "sh"], &inner);
    let output = command.current_dir(town.folder()).output().unwrap();
    let read = fs::read_to_string(town.folder().join("read")).unwrap();
    (output.into(), read.trim().parse().unwrap())
}

#[track_caller]
fn assert_unread(town: &Town, path: &str, phrases: &[&str]) {
    let (output, read) = publish(town, path);
    assert_refused(&output, phrases);
    assert!(read < 16 << 20, "{read} bytes were read");
}

#[test]
fn large_file_is_not_read() {
    let town = Town::founded(1);
    sparse(&town.folder().join("big.pdf"), "%PDF-1.4\n", 5);
    assert_unread(&town, "big.pdf", &["big.pdf", "4,294,967,296"]);
}

#[test]
fn packages_that_are_too_large_together_are_not_read() {
    let town = Town::founded(1);
    sh(town.folder(), "mkdir app; echo 1 > app/main.py");
    let names = ["a", "b", "c", "d", "e"].map(|name| format!("{name}.deb"));
    for name in &names {
        sparse(&town.folder().join(name), "!<arch>\n", 4);
    }
    let paths = format!("app {} --version 1.0", names.join(" "));
    assert_unread(&town, &paths, &["17,179,869,184"]);
}

#[test]
fn long_link_and_large_description_are_not_read() {
    let town = Town::founded(1);
    let script = "git init -q app; cd app; echo 1 > main.py; git add .
        id=$(head -c 64M /dev/zero | tr '\\0' a | git hash-object -w --stdin); echo $id > ../id
        git update-index --add --cacheinfo 120000,$id,link; git commit -qm x";
    sh(town.folder(), script);
    assert_unread(&town, "app", &["link", "4095"]);

    let script = "cd app; git rm -q --cached link
        git update-index --add --cacheinfo 100644,$(cat ../id),publiccode.yml; git commit -qm x";
    sh(town.folder(), script);
    assert_unread(&town, "app", &["publiccode.yml has more than"]);
}

#[test]
fn links_take_one_process() {
    let town = Town::founded(1);
    let script = r#"git init -q app; cd app; echo 1 > main.py
        for n in $(seq 200); do ln -s main.py link$n; done; git add .; git commit -qm x
        mkdir ../bin; printf '#!/bin/sh\necho >> %s/../calls\nexec %s "$@"\n' "$PWD" "$(command -v git)" > ../bin/git
        chmod +x ../bin/git"#;
    sh(town.folder(), script);

    let line = format!("publish app {ANSWERS}");
    let mut command = town.nodes[0].command(&line.split(' ').collect::<Vec<_>>());
    command.env("PATH", town.folder().join("bin"));
    CommandOutput::from(command.current_dir(town.folder()).output().unwrap()).ok();
    let calls = fs::read(town.folder().join("calls")).unwrap().len();
    assert!(calls < 100, "{calls} calls");
}

#[test]
fn deep_folder_is_named() {
    use rustix::fs::{Mode, OFlags, mkdirat, openat};

    let town = Town::founded(1);
    let top = town.folder().join("deep");
    fs::create_dir(&top).unwrap();
    fs::write(top.join("main.py"), "1").unwrap();
    let mut folder = File::open(&top).unwrap().into();
    for _ in 0..3_000 {
        mkdirat(&folder, "a", Mode::RWXU).unwrap();
        folder = openat(&folder, "a", OFlags::DIRECTORY, Mode::empty()).unwrap();
    }
    drop::<std::os::fd::OwnedFd>(folder);
    let draft = "kind = 'asset'\ntitle = 'Tief'\ntype = 'document'\nfiles = [{ path = 'deep' }]";
    fs::write(town.folder().join("tief.toml"), draft).unwrap();

    let outputs = [
        publish(&town, "deep").0,
        run(&town.nodes[0], town.folder(), "publish tief.toml --yes"),
    ];
    sh(town.folder(), "rm -rf deep");
    for output in outputs {
        assert_eq!(output.code, 7, "{output:?}");
        assert_says(&output, &["a/a/a", "16"]);
    }
}

#[test]
fn only_the_first_errors_are_printed() {
    let town = Town::founded(1);
    let repeated = "a = 1\n".repeat(2_000);
    let unknown: String = (0..2_000).map(|n| format!("k{n} = 1\n")).collect();
    for (text, end) in [(repeated, "wrong.toml:3"), (unknown, "more")] {
        let draft = format!("kind = 'service'\n{text}");
        fs::write(town.folder().join("wrong.toml"), draft).unwrap();
        let output = run(&town.nodes[0], town.folder(), "publish wrong.toml --yes");
        let count = output.stderr.matches('✗').count();
        assert!((1..=20).contains(&count), "{count} errors");
        assert_refused(&output, &[end]);
    }
}

#[test]
fn long_notes_are_not_cut() {
    let town = Town::founded(1);
    sh(town.folder(), "mkdir app; echo 1 > app/main.py");
    sparse(&town.folder().join("notes.md"), "Neu\n", 1);
    let (output, _) = publish(&town, "app --version 1.0 --notes notes.md");
    assert_refused(&output, &["notes.md has more than"]);
}
