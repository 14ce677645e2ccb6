//! Software arrives as it is in git, or as it lies in a folder.

mod author;
mod facts;
mod meaning;
mod notes;
mod releases;
mod untrusted;

use std::collections::BTreeMap;
use std::fs;
use std::os::unix::fs::{MetadataExt, PermissionsExt, symlink};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use proptest::prelude::*;
use serde_json::Value;

use crate::compromised_keys::wait_version;
use crate::terminal::Terminal;
use crate::town::{CommandOutput, NOBODY, Node, Town, wrap_command};

pub(crate) const REF: &str = "uelzen/deichwart";
/// `template.env` is a suspected secret.
pub(crate) const FIRST_RELEASE: &str = "publish . --title Deichwart --summary Deichschau --licence MIT --allow-secret template.env --yes";
const DRAFT: &str = "kind = 'asset'\ntitle = 'Deichwart'\ntype = 'software'\nversion = '1.0'\n";

/// Runs a shell script in `folder`, and returns its output.
pub(crate) fn sh(folder: &Path, script: &str) -> String {
    let mut command = Command::new("sh");
    command
        .args(["-ec", script])
        .current_dir(folder)
        .env("GIT_CONFIG_GLOBAL", "/dev/null");
    for role in ["AUTHOR", "COMMITTER"] {
        command
            .env(format!("GIT_{role}_NAME"), "test")
            .env(format!("GIT_{role}_EMAIL"), "test@example.org");
    }
    CommandOutput::from(command.output().unwrap()).ok().stdout
}

/// Creates a checkout with the tags `v1.0.0` and `v1.1.0`.
pub(crate) fn checkout(town: &Town) -> PathBuf {
    sh(
        town.folder(),
        concat!("set -- checkout\n", include_str!("../cases/checkout.sh")),
    );
    town.folder().join("checkout")
}

fn command(node: &Node, folder: &Path, line: &str) -> Command {
    let mut command = node.command(&line.split(' ').collect::<Vec<_>>());
    command.current_dir(folder);
    command
}

pub(crate) fn run(node: &Node, folder: &Path, line: &str) -> CommandOutput {
    command(node, folder, line).output().unwrap().into()
}

fn show(node: &Node, reference: &str) -> Value {
    node.data(&format!("show {reference}"))
}

pub(crate) fn download(node: &Node, reference: &str) -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    node.run(&[
        "download",
        reference,
        "--to",
        folder.path().to_str().unwrap(),
    ])
    .ok();
    folder
}

/// Returns the paths in which git finds `saved` to differ from the commit of `checkout`.
pub(crate) fn differences(checkout: &Path, saved: &Path) -> String {
    let script = format!(
        "export GIT_DIR='{}/.git' GIT_WORK_TREE=. GIT_INDEX_FILE=$(mktemp -u)
         git add --all --force; git diff --cached --name-only HEAD; rm $GIT_INDEX_FILE",
        checkout.display()
    );
    sh(saved, &script)
}

#[track_caller]
pub(crate) fn assert_says(output: &CommandOutput, phrases: &[&str]) {
    let words: Vec<&str> = output
        .stdout
        .split_whitespace()
        .chain(output.stderr.split_whitespace())
        .collect();
    let text = words.join(" ");
    for phrase in phrases {
        assert!(text.contains(phrase), "no {phrase:?} in {text}");
    }
}

#[track_caller]
pub(crate) fn assert_refused(output: &CommandOutput, phrases: &[&str]) {
    assert_ne!(output.code, 0, "{output:?}");
    assert_says(output, phrases);
}

#[test]
fn show_points_out_a_missing_licence() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    run(
        node,
        &checkout(&town),
        &FIRST_RELEASE.replace("MIT", "none"),
    )
    .ok();
    assert_says(&node.run(&["show", REF]).ok(), &["Licence not stated"]);
}

#[test]
fn checkout_arrives_as_its_commit() {
    let town = Town::started(2);
    let source = checkout(&town);
    sh(
        &source,
        "git remote add origin https://git.intern.example/deichwart
        git update-index --assume-unchanged pem.py; echo lokal >>pem.py
        echo lokal >>README.md; touch notiz.txt",
    );

    let published = run(&town.nodes[0], &source, FIRST_RELEASE).ok();
    assert_says(
        &published,
        &["stay out: README.md, notiz.txt", "local.py, var/"],
    );

    wait_version(&town.nodes[1], REF, "1.1.0");
    assert_eq!(
        differences(&source, download(&town.nodes[1], REF).path()),
        ""
    );
    let shown = show(&town.nodes[1], REF);
    assert_eq!(
        shown["body"]["commit"],
        sh(&source, "git rev-parse HEAD").trim()
    );
    assert!(!shown.to_string().contains("git.intern"));
}

#[test]
fn preview_names_all_that_differs_from_git() {
    let town = Town::started(1);
    let source = checkout(&town);
    sh(
        &source,
        "echo 'pem.py export-ignore' >.gitattributes
        echo version https://git-lfs.github.com/spec/v1 >film.mp4
        ln -s /etc/passwd aussen
        mkdir -p bare/objects bare/refs; touch bare/HEAD bare/objects/a bare/refs/a bare/config
        git add -A; git update-index --add --cacheinfo 160000,$(git rev-parse HEAD),modul
        git commit -qm mehr",
    );

    let arguments = [
        "publish",
        source.to_str().unwrap(),
        "--allow-secret",
        "template.env",
    ];
    let published = town.nodes[0]
        .converse(&arguments, "\n\n\n\n\n\nMIT\ny\ny\n")
        .ok();
    assert_says(
        &published,
        &[
            "published: film.mp4",
            "not published: pem.py",
            "folder: aussen",
            "repository: bare/HEAD",
            "stay out: modul",
        ],
    );
    assert_eq!(
        differences(&source, download(&town.nodes[0], REF).path()),
        "aussen\nbare/HEAD\nmodul\npem.py\n"
    );
}

#[test]
fn tree_that_breaks_the_path_rules_goes_as_an_archive() {
    let town = Town::founded(1);
    let source = checkout(&town);
    sh(&source, "touch readme.md; git add -A; git commit -qm mehr");
    assert_refused(
        &run(&town.nodes[0], &source, FIRST_RELEASE),
        &["readme.md", "as an archive"],
    );
}

#[test]
fn publiccode_brings_its_checkout() {
    let town = Town::started(1);
    let source = checkout(&town);
    let yaml = "publiccodeYmlVersion: '0.4'\nname: Deichschau\nurl: https://example.org/deich\nlogo: logo.png\n\
        legal: {license: EUPL-1.2}\ndescription: {en: {shortDescription: Records damage., features: [Maps]}}\n";
    fs::write(source.join("publiccode.yml"), yaml).unwrap();
    let logo = include_bytes!("../../../../docs/pictures/solution-en.png");
    fs::write(
        source.join("logo.png"),
        [&logo[..], b"cleaning removes this"].concat(),
    )
    .unwrap();
    sh(
        &source,
        "git rm -q template.env; git add -A; git commit -qm mehr",
    );

    let node = &town.nodes[0];
    run(
        node,
        &source,
        "publish publiccode.yml --summary Deichschau --yes",
    )
    .ok();
    assert_eq!(
        differences(&source, download(node, "deichschau").path()),
        ""
    );
    assert!(
        node.text_of("deichschau")
            .contains(".kreisnetz-pictures/logo.png")
    );
    let again = run(node, &source, "publish . --yes --json").ok().json();
    assert_eq!(again["data"]["changes"], serde_json::json!([]));
}

#[test]
fn draft_lists_a_checkout_beside_or_around_it() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let source = checkout(&town);
    sh(&source, "git rm -q template.env; git commit -qm weniger");

    for (folder, slug, path) in [
        (town.folder(), "checkout", "checkout"),
        (&source, "innen", "."),
    ] {
        let draft = format!("{DRAFT}files = [{{ path = '{path}', role = 'main' }}]");
        fs::write(folder.join(format!("{slug}.toml")), draft).unwrap();
        run(node, folder, "publish . --yes").ok();
        assert_eq!(
            differences(&source, &download(node, slug).path().join(path)),
            ""
        );
    }
}

#[test]
fn secrets_need_a_confirmation_of_their_own() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    sh(
        town.folder(),
        r#"mkdir app; cd app; touch index.php LICENSE .htaccess; echo A=1 >.env
        echo 'URL = "postgres://user:Erfunden42@db/app"' >db.py
        printf -- '-----BEGIN PGP PRIVATE KEY BLOCK-----\n\nlQOYBF%058d\n' 7 >privat.asc
        printf 'ghp_%s' a1B2c3D4e5F6g7H8i9J0k1L2m3N4o5P6q7R8 | iconv -t UTF-16 >notiz.txt"#,
    );
    let app = town.folder().join("app");
    let secrets = [".env", "db.py:1", "privat.asc", "notiz.txt"];
    let refused = run(
        node,
        &app,
        "publish . --title App --summary Deichschau --licence MIT --yes",
    );
    assert_refused(&refused, &secrets);
    assert_says(&refused, &["--allow-secret", ".htaccess"]);

    let arguments = ["publish", app.to_str().unwrap(), "--summary", "App"];
    assert_refused(
        &node.converse(&arguments, "\n\n\n\nMIT\ny\nn\ny\n"),
        &secrets,
    );
    node.converse(&arguments, "\n\n\n\nMIT\ny\ny\ny\n").ok();

    sh(&app, "echo neu >index.php");
    run(node, &app, "publish . --title App --yes").ok();
    sh(&app, "echo A=2 >.env");
    assert_refused(
        &run(node, &app, "publish . --title App --yes"),
        &[".env has a name"],
    );
}

#[test]
fn checkout_among_documents_stays_out() {
    let town = Town::started(1);
    checkout(&town);
    sh(
        town.folder(),
        "mkdir mappe; mv checkout mappe; echo Text >mappe/konzept.md",
    );
    let published = run(
        &town.nodes[0],
        town.folder(),
        "publish mappe --type guide --licence none --yes",
    )
    .ok();
    assert_says(&published, &["mappe/checkout"]);
    assert_eq!(show(&town.nodes[0], "mappe")["files"]["count"], 1);
}

#[test]
fn untracked_folder_names_what_git_ignores() {
    let town = Town::started(1);
    let source = checkout(&town);
    sh(&source, "mkdir app; touch app/index.php app/local.sql");
    let preview = |folder| {
        run(
            &town.nodes[0],
            &source,
            &format!("publish {folder} --title App --summary Deichschau --licence MIT --dry-run"),
        )
        .ok()
    };
    assert_says(&preview("app"), &["they become public: local.sql"]);
    assert!(!preview("var").stdout.contains("git ignores"));
}

#[test]
fn any_file_is_shared() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    sh(
        town.folder(),
        "echo 'Name;Ort' >haltestellen.csv; echo '<definitions/>' >antrag.bpmn
        echo Text >konzept.txt; echo '[package]' >Cargo.toml; tar -czf rufbus.tar.gz Cargo.toml",
    );
    let publish = |what: &str| {
        run(
            node,
            town.folder(),
            &format!("publish {what} --summary Text --licence none --yes"),
        )
    };
    assert_refused(&publish("haltestellen.csv"), &["every row", "--allow"]);

    for (slug, name, flags) in [
        (
            "haltestellen",
            "haltestellen.csv",
            " --allow spreadsheet:haltestellen.csv",
        ),
        ("antrag", "antrag.bpmn", ""),
        ("konzept", "konzept.txt", ""),
        ("cargo", "Cargo.toml", ""),
        ("rufbus", "rufbus.tar.gz", " --title Rufbus"),
    ] {
        publish(&format!("{name}{flags}")).ok();
        let saved = download(node, &format!("uelzen/{slug}"));
        assert_eq!(
            fs::read(saved.path().join(name)).unwrap(),
            fs::read(town.folder().join(name)).unwrap()
        );
    }
}

#[derive(Clone, Debug, PartialEq)]
enum Leaf {
    File { bytes: Vec<u8>, is_executable: bool },
    Link(PathBuf),
}

fn write_leaf(path: &Path, leaf: &Leaf) {
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    match leaf {
        Leaf::Link(target) => symlink(target, path).unwrap(),
        Leaf::File {
            bytes,
            is_executable,
        } => {
            fs::write(path, bytes).unwrap();
            let mode = if *is_executable { 0o755 } else { 0o644 };
            fs::set_permissions(path, fs::Permissions::from_mode(mode)).unwrap();
        }
    }
}

fn read_tree(folder: &Path) -> BTreeMap<String, Leaf> {
    let read = |name: &str| {
        let path = folder.join(name);
        let leaf = path.read_link().map_or_else(
            |_| Leaf::File {
                bytes: fs::read(&path).unwrap(),
                is_executable: path.metadata().unwrap().mode() & 0o100 != 0,
            },
            Leaf::Link,
        );
        (name.to_owned(), leaf)
    };
    sh(folder, r"find . ! -type d -printf '%P\n'")
        .lines()
        .map(read)
        .collect()
}

#[test]
fn random_trees_come_back_unchanged() {
    let start = prop::sample::select(vec![
        &b""[..],
        b"\x89PNG\r\n\x1a\n",
        b"\xff\xd8\xff",
        b"%PDF-",
        b"PK\x03\x04",
        b"a\r\n",
    ]);
    let file = (start, any::<Vec<u8>>(), any::<bool>()).prop_map(|(start, rest, is_executable)| {
        Leaf::File {
            bytes: [start, &rest].concat(),
            is_executable,
        }
    });
    let leaf =
        prop_oneof![4 => file, 1 => "(src/)?[a-c]".prop_map(|target| Leaf::Link(target.into()))];
    let path = r"((src|\.ci|größe 2|node_modules)/){0,3}(\.|~\$|-|\[)?[a-cä]{1,2}(\.png|\.jpg|\.tmp|\.csv|~)?";
    let town = Town::started(1);

    let config = ProptestConfig {
        cases: 8,
        max_shrink_iters: 16,
        failure_persistence: None,
        ..ProptestConfig::default()
    };
    proptest!(config, |(tree in prop::collection::btree_map(path, leaf, 1..40), is_checkout: bool)| {
        let source = tempfile::tempdir().unwrap();
        for (path, leaf) in &tree {
            write_leaf(&source.path().join(path), leaf);
        }
        if is_checkout {
            sh(source.path(), "git init -q; git add -Af; git commit -qm alles");
        }

        let line = "publish . --title Baum --type software --summary Deichschau --licence MIT --yes";
        let mut publish = command(&town.nodes[0], source.path(), line);
        // The names are those of leftovers on purpose.
        for (path, kind) in tree.keys().flat_map(|path| [(path, "dotfile"), (path, "spreadsheet")]) {
            publish.arg(format!("--allow={kind}:{path}"));
        }
        CommandOutput::from(publish.output().unwrap()).ok();
        prop_assert_eq!(read_tree(download(&town.nodes[0], "uelzen/baum").path()), tree);
        // Otherwise the next tree would need a version.
        town.nodes[0].withdraw("baum", "mistake");
    });
}

#[test]
fn zip_of_the_site_has_links_and_modes() {
    let town = Town::started(1);
    let source = checkout(&town);
    run(&town.nodes[0], &source, FIRST_RELEASE).ok();
    run(&town.nodes[0], town.folder(), "export site site").ok();

    let zip = fs::File::open(
        town.folder()
            .join("site/entries")
            .join(REF)
            .join("files.zip"),
    )
    .unwrap();
    let unpacked = tempfile::tempdir().unwrap();
    zip::ZipArchive::new(zip)
        .unwrap()
        .extract(&unpacked)
        .unwrap();
    let mut folders = fs::read_dir(&unpacked).unwrap();
    let folder = folders.next().unwrap().unwrap();
    let name = folder.file_name().into_string().unwrap();
    assert!(name.starts_with("uelzen-deichwart-"), "{name}");
    assert_eq!(differences(&source, &folder.path()), "");
}

#[test]
fn arrow_keys_edit_an_answer() {
    let town = Town::started(1);
    sh(town.folder(), "echo Text >scan.md");
    let path = town.folder().join("scan.md");
    let line = format!(
        "publish {} --summary Text --type guide --task rufbus --licence none --date 1.1.2020",
        path.display()
    );
    let publish = command(&town.nodes[0], town.folder(), &line);
    let publish = wrap_command(&["sh", "-c", "exec \"$@\" >&0 2>&0", "-"], &publish);

    let (mut terminal, mut child) = Terminal::spawn(&publish, Stdio::null(), Stdio::null());
    terminal.read_until("[Scan]");
    terminal.send_line("Konzpt\x1b[D\x1b[De");
    terminal.read_until("to correct]");
    terminal.send_line("y");
    assert!(child.wait().unwrap().success());
    assert_eq!(town.nodes[0].title("uelzen/konzept").unwrap(), "Konzept");
}

#[test]
#[ignore = "needs root"]
fn git_runs_as_the_sudo_user() {
    let mut town = Town::founded(1);
    let source = checkout(&town);
    sh(&source, "chown -R 1:1 .");
    let node = &mut town.nodes[0];
    node.chown_to(NOBODY);
    node.user = None;

    for line in [FIRST_RELEASE, "download uelzen/deichwart"] {
        let mut sudo = command(node, &source, line);
        sudo.envs([("SUDO_UID", "1"), ("SUDO_GID", "1")]);
        // Whoever runs git owns this file.
        sudo.env("GIT_TRACE", source.join(".git/trace"));
        CommandOutput::from(sudo.output().unwrap()).ok();
    }
    assert_eq!(
        sh(
            &source,
            "stat -c %u .git/trace; find deichwart-1.1.0 ! -uid 1"
        ),
        "1\n"
    );
}

#[test]
#[ignore = "needs user namespaces"]
fn full_or_read_only_disk_gets_no_files() {
    let town = Town::started(1);
    let source = checkout(&town);
    run(&town.nodes[0], &source, FIRST_RELEASE).ok();

    let disk = tempfile::tempdir().unwrap();
    let disk = disk.path().to_str().unwrap();
    let download = town.nodes[0].command(&["download", REF, "--to", &format!("{disk}/neu")]);
    for option in ["size=16k", "ro"] {
        let script = format!("mount -t tmpfs -o {option} tmpfs $0; ! \"$@\" >&2 && ls -A $0");
        let mut mounted = wrap_command(&["unshare", "-rm", "sh", "-ec", &script, disk], &download);
        let output = CommandOutput::from(mounted.output().unwrap()).ok();
        assert_says(&output, &["nothing was saved"]);
        assert_eq!(output.stdout, "");
    }
}
