//! What is probably private stops a publication until its author allows it.

use std::fs;
use std::io::{Cursor, Write};
use std::path::Path;

use crate::software::{REF, assert_refused, assert_says, checkout, differences, download, run, sh};
use crate::town::{CommandOutput, Node, Town};

const TRACKED: &[u8] = include_bytes!("../cases/tracked-deletion.docx");
const ANSWERS: &str = "--title Deichwart --summary Deichschau --licence MIT";

fn publish(node: &Node, folder: &Path, arguments: &str) -> CommandOutput {
    run(node, folder, &format!("publish {arguments} {ANSWERS}"))
}

/// Returns the options that the hint of a refusal names.
fn flags_in(refused: &CommandOutput) -> String {
    let mut lines = refused.stderr.lines();
    let flags = lines.find_map(|line| Some(&line[line.find("--allow ")?..]));
    flags.unwrap_or_else(|| panic!("{refused:?}")).to_owned()
}

fn office_file(parts: &[(&str, &str)]) -> Vec<u8> {
    let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in [("[Content_Types].xml", "<Types/>")].iter().chain(parts) {
        zip.start_file(*name, zip::write::SimpleFileOptions::default())
            .unwrap();
        zip.write_all(content.as_bytes()).unwrap();
    }
    zip.finish().unwrap().into_inner()
}

#[test]
fn each_finding_needs_its_own_flag() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let document = office_file(&[
        (
            "word/document.xml",
            "<body><t>Konzept</t><del>dauerkrank</del></body>",
        ),
        ("word/comments.xml", "<comments><comment/></comments>"),
    ]);
    fs::write(town.folder().join("konzept.docx"), document).unwrap();
    let with = |flags: &str| publish(node, town.folder(), &format!("konzept.docx {flags}"));

    let refused = with("--yes");
    assert_refused(&refused, &["tracked changes in konzept.docx"]);
    let flags = flags_in(&refused);
    assert_eq!(
        flags,
        "--allow changes:konzept.docx --allow comments:konzept.docx"
    );

    let partly = with("--yes --allow comments:konzept.docx --allow-secret konzept.docx");
    assert_eq!(flags_in(&partly), "--allow changes:konzept.docx");
    assert_refused(&with("--yes --allow konzept.docx"), &["KIND:PATH"]);
    assert_says(&with("--dry-run").ok(), &["there are comments", &flags]);
    assert_eq!(node.title(REF), None);

    let printed = with(&format!("--yes {flags}")).ok().stdout;
    let (before, after) = printed.split_once("Published").unwrap();
    assert!(
        before.contains("tracked changes") && !after.contains("tracked changes"),
        "{printed}"
    );
}

#[test]
fn terminal_asks_once_for_all_files() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    sh(
        town.folder(),
        "mkdir mappe; echo 'Name;Amt' >mappe/liste.csv",
    );
    let folder = town.folder().join("mappe");
    fs::write(folder.join("konzept.docx"), TRACKED).unwrap();
    let arguments = ["publish", folder.to_str().unwrap(), "--licence", "none"];
    let converse = |answers: &str| node.converse(&arguments, &format!("\n\n\n\n\n{answers}"));

    let declined = converse("n\n");
    assert_refused(
        &declined,
        &["probably private", "mappe/konzept.docx", "mappe/liste.csv"],
    );
    let agreed = converse("y\ny\n").ok();
    assert_eq!(agreed.stderr.matches("Have you checked").count(), 1);
}

#[test]
fn documents_in_a_checkout_are_inspected_until_they_are_public() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let source = checkout(&town);
    fs::write(source.join("handbuch.docx"), TRACKED).unwrap();
    sh(
        &source,
        "git rm -q template.env; echo a,b >orte.csv; echo '<!-- toc -->' >HILFE.md
        git add -A; git commit -qm mehr; git tag v2.0",
    );

    let flags = flags_in(&publish(node, &source, ". --yes"));
    assert_eq!(flags, "--allow changes:handbuch.docx");
    let published = publish(node, &source, &format!(". --yes {flags}")).ok();
    assert_says(&published, &["with all their rows: orte.csv"]);

    // An earlier release still has the file.
    sh(
        &source,
        "git rm -q handbuch.docx; git commit -qm weniger; git tag v2.1",
    );
    publish(node, &source, ". --yes").ok();
    fs::write(source.join("anleitung.docx"), TRACKED).unwrap();
    sh(&source, "git add -A; git commit -qm mehr; git tag v2.2");
    publish(node, &source, ". --yes").ok();
}

#[test]
fn plain_folder_stops_at_leftovers_and_drops_nothing() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    sh(
        town.folder(),
        r"mkdir app; cd app; mkdir -p daten .svn/aa lib/daten
        echo 'print(1)' >main.py; echo 'Require all granted' >.htaccess; echo ls >.bash_history
        printf '/daten/\n*.log\n' >.gitignore; echo '!bleibt.log' >lib/.gitignore
        for name in daten/antrag.txt .svn/aa/1 .svn/aa/2 lib/daten/a lib/bleibt.log lib/x.log; do
            echo $name >$name
        done
        printf 'SQLite format 3\0' >app.db",
    );
    let app = town.folder().join("app");

    let flags = flags_in(&publish(node, &app, ". --yes"));
    let findings: Vec<&str> = flags.split(' ').filter(|word| *word != "--allow").collect();
    assert_eq!(
        findings,
        [
            "database:app.db",
            "dotfile:.bash_history",
            "dotfile:.gitignore",
            "dotfile:.htaccess",
            "dotfile:.svn",
            "dotfile:lib/.gitignore",
            "ignored:daten",
            "ignored:lib/x.log",
        ]
    );

    publish(node, &app, &format!(". --yes {flags}")).ok();
    assert!(download(node, REF).path().join(".htaccess").exists());
    sh(&app, "echo neu >daten/zweiter.txt");
    assert_eq!(
        flags_in(&publish(node, &app, ". --yes")),
        "--allow ignored:daten"
    );
}

#[test]
fn gitignore_counts_in_a_folder_of_documents() {
    let town = Town::started(1);
    sh(
        town.folder(),
        "mkdir mappe; cd mappe; echo intern.md >.gitignore; echo A >intern.md; echo B >plan.md",
    );
    let refused = publish(&town.nodes[0], town.folder(), "mappe --yes");
    assert_eq!(flags_in(&refused), "--allow ignored:mappe/intern.md");
}

#[test]
fn password_in_settings_is_a_secret() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    sh(
        town.folder(),
        "mkdir app; cd app; echo 1 >index.php; echo PORT=80 >.env.production
        printf '[db]\npassword = Erfunden42\n' >app.ini",
    );
    let app = town.folder().join("app");

    let line = ". --yes --allow dotfile:.env.production --allow hidden:app.ini";
    assert_refused(
        &publish(node, &app, line),
        &[
            "app.ini:2 seems to set a password",
            ".env.production has a name",
        ],
    );
    publish(
        node,
        &app,
        &format!("{line} --allow-secret app.ini --allow-secret .env.production"),
    )
    .ok();
}

#[test]
fn preview_names_caches_authors_and_what_was_not_checked() {
    let town = Town::started(1);
    let workbook = office_file(&[
        ("xl/workbook.xml", "<workbook/>"),
        (
            "xl/pivotCache/pivotCacheRecords1.xml",
            "<records><r><s v='Erika'/></r></records>",
        ),
        (
            "docProps/core.xml",
            "<properties><creator>Erika Muster</creator></properties>",
        ),
    ]);
    for (name, content, phrases) in [
        (
            "summen.xlsx",
            workbook,
            &["--allow cache:summen.xlsx", "with it: Erika Muster"][..],
        ),
        (
            "summen.xlsb",
            office_file(&[("xl/workbook.bin", "")]),
            &["not checked"],
        ),
        (
            "konzept.fodt",
            b"<office:document/>".to_vec(),
            &["not checked"],
        ),
    ] {
        fs::write(town.folder().join(name), content).unwrap();
        let preview = publish(&town.nodes[0], town.folder(), &format!("{name} --dry-run"));
        assert_says(&preview.ok(), phrases);
    }
}

#[test]
fn checkout_leaves_out_what_the_commit_marks_export_ignore() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let source = checkout(&town);
    fs::write(
        source.join("logo.png"),
        include_bytes!("../../../../docs/pictures/solution-en.png"),
    )
    .unwrap();
    sh(
        &source,
        r"mkdir intern; echo 0171 >intern/dienst.csv; echo K-1 >license.key; echo Erika >lizenz-vertrag.txt; echo rem >start.bat
        echo '![Logo](logo.png)' >>README.md; printf '## 2.0\n\nSchneller.\n' >CHANGELOG.md
        printf '%s export-ignore\n' intern/ '*.env' LICENSE '*.key' 'lizenz-*' '[RC]*.md' '*.png' LIESMICH.md >.gitattributes
        echo '*.bat eol=crlf' >>.gitattributes
        git add -A; git commit -qm mehr; git tag v2.0
        git rm -q .gitattributes",
    );

    let published = publish(node, &source, ". --yes").ok();
    assert_says(
        &published,
        &[
            "intern/, license.key, lizenz-vertrag.txt",
            "its licence: LICENSE",
            "start.bat (eol=crlf)",
        ],
    );
    assert_eq!(
        differences(&source, download(node, REF).path()),
        "CHANGELOG.md\nLIESMICH.md\nREADME.md\nintern/dienst.csv\nlicense.key\nlizenz-vertrag.txt\nlogo.png\ntemplate.env\ntests/broken.png\n"
    );
    let entry = node.text_of("deichwart");
    assert!(
        entry.contains("Schneller.") && entry.contains(".kreisnetz-pictures/logo.png"),
        "{entry}"
    );
}

#[test]
fn attributes_of_parent_folders_apply() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let source = checkout(&town);
    sh(
        &source,
        r"mkdir -p app/intern privat/app; touch app/main.py app/intern/a.py privat/app/b.py
        printf '%s export-ignore\n' /app/intern /privat >.gitattributes; git add -A; git commit -qm mehr",
    );

    publish(node, &source, "app --yes").ok();
    assert_eq!(sh(download(node, REF).path(), "ls -A"), "main.py\n");
    assert_refused(
        &publish(node, &source, "privat/app --yes"),
        &["export-ignore leaves out all"],
    );
}
