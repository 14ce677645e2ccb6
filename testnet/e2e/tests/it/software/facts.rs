//! What a release takes from its commit, and what only its author can say.

use super::*;

pub(super) const FIRST: &str =
    "publish . --title Deichwart --summary Deichschau --licence Apache-2.0 --yes";
pub(super) const NEXT: &str = "publish . --yes";

pub(super) struct Project {
    pub(super) town: Town,
    pub(super) source: PathBuf,
}

impl Project {
    /// Creates a checkout under the Apache licence, whose last commit is the work of `script`.
    pub(super) fn new(script: &str) -> Self {
        let town = Town::started(1);
        let source = checkout(&town);
        let picture = include_bytes!("../../../../../docs/pictures/solution-en.png");
        fs::write(town.folder().join("bild.png"), picture).unwrap();
        let project = Self { town, source };
        project.commit(&format!(
            "rm template.env; echo Apache License, Version 2.0 >LICENSE\n{script}"
        ));
        project
    }

    pub(super) fn commit(&self, script: &str) {
        self.sh(script);
        self.sh("git add -A; GIT_COMMITTER_DATE=2018-03-04T00:30:00+0100 git commit -qm neu");
    }

    pub(super) fn sh(&self, script: &str) {
        sh(&self.source, script);
    }

    pub(super) fn run(&self, line: &str) -> CommandOutput {
        run(&self.town.nodes[0], &self.source, line)
    }

    pub(super) fn converse(&self, folder: &str, answers: &str) -> CommandOutput {
        let path = self.source.join(folder);
        self.town.nodes[0].converse(&["publish", path.to_str().unwrap()], answers)
    }

    pub(super) fn field(&self, name: &str) -> Value {
        show(&self.town.nodes[0], REF)["body"][name].take()
    }

    pub(super) fn text(&self) -> String {
        self.town.nodes[0].text_of("deichwart")
    }
}

fn publiccode(licence: &str, language: &str) -> String {
    format!(
        "echo '{{name: Deichwart, softwareVersion: 0.1, releaseDate: 2001-01-01, legal: {{license: {licence}}}, \
         description: {{{language}: {{shortDescription: Text-{language}}}}}}}' >publiccode.yml"
    )
}

#[test]
fn one_error_names_all_that_a_script_must_state() {
    let project = Project::new("git rm -q pem.py");
    project.sh("git tag v2.0-rc1; git tag v2.0");
    assert_refused(
        &project.run(NEXT),
        &[
            "--title",
            "--summary",
            "--licence",
            "2.0, 2.0-rc1",
            "--version",
        ],
    );

    project.converse("", "\n\n\n\n\n\n\n2\ny\n").ok();
    assert_eq!(project.field("version"), "2.0-rc1");
    assert_eq!(project.field("licence"), "Apache-2.0");
}

#[test]
fn licence_carries_over_only_with_its_files() {
    let project = Project::new("");
    project.run(FIRST).ok();
    project.commit("touch a");
    assert_says(
        &project.run(NEXT).ok(),
        &["Licence: Apache-2.0", "Version: git-"],
    );

    for (script, offered) in [
        (
            "echo GNU Affero General Public License, Version 3 >LICENSE",
            Some("AGPL-3.0-only"),
        ),
        ("rm LICENSE", Some("AGPL-3.0-only")),
        ("touch b", Some("AGPL-3.0-only")),
        (
            "echo Alle Rechte vorbehalten. vendor: Apache License, Version 2.0 >LICENSE",
            None,
        ),
    ] {
        project.commit(script);
        assert_refused(&project.run(NEXT), &["--licence"]);
        // A text that is not recognised gives no default.
        let licence = if offered.is_some() { "" } else { "\nnone" };
        project.converse("", &format!("\n{licence}\n\ny\n")).ok();
        assert_eq!(project.field("licence").as_str(), offered);
    }
}

#[test]
fn new_year_keeps_the_licence() {
    let notice =
        |years| format!("echo 'Copyright {years} Uelzen\nApache License, Version 2.0' >LICENSE");
    let project = Project::new(&notice("2025"));
    project.run(FIRST).ok();
    project.commit(&notice("2025-2027"));
    assert_says(&project.run(NEXT).ok(), &["Licence: Apache-2.0"]);

    project.commit("sed -i s/2.0/1.1/ LICENSE");
    assert_refused(&project.run(NEXT), &["--licence"]);
}

#[test]
fn gnu_licence_is_offered_with_and_without_later_versions() {
    let project = Project::new("echo GNU General Public License, Version 2 >LICENSE");
    let asked = project.converse("", "\nDeichschau\n\n\n\n\n2\ny\n").ok();
    assert_says(&asked, &["GPL-2.0-only"]);
    assert_eq!(project.field("licence"), "GPL-2.0-or-later");
}

#[test]
fn outdated_publiccode_confirms_no_licence() {
    let project = Project::new(&publiccode("Apache-2.0", "de"));
    project.run(NEXT).ok();
    project.commit("echo Nur mit Vertrag. >LICENSE");
    assert_refused(&project.run(NEXT), &["--licence"]);
    assert_says(
        &project.run("publish . --licence none --yes").ok(),
        &["names another licence"],
    );
    project.commit("touch a");
    assert_refused(&project.run(NEXT), &["--licence"]);
}

#[test]
fn full_and_shallow_clone_give_the_same_entry() {
    let project = Project::new(&publiccode("Apache-2.0", "de"));
    project.run(NEXT).ok();
    project.sh("echo European Union Public Licence v. 1.2 >LICENSE");
    project.commit(&publiccode("EUPL-1.2", "en"));
    project.sh("git clone -q --depth 1 file://$PWD ../flach");

    let changes = |folder| {
        let line = format!("publish {folder} --dry-run --json");
        project.run(&line).ok().json()["data"]["shown"].take()
    };
    assert_eq!(changes("."), changes("../flach"));

    project.run("publish ../flach --yes").ok();
    assert_eq!(project.field("licence"), "EUPL-1.2");
    assert_eq!(project.field("released"), "2018-03-04");
    assert!(
        project
            .field("version")
            .as_str()
            .unwrap()
            .starts_with("git-")
    );
    assert!(project.text().contains(r#"summary = "Text-de""#));
}

#[test]
fn questions_offer_a_dual_licence_but_no_english_summary() {
    let project = Project::new(
        r"mv LICENSE LICENSE-APACHE; echo BSD 3-Clause License >LICENSE-BSD
        printf '# Deichwart\n\nRecords the damage to a dyke.' >README.md
        git remote add origin https://ci:Erfunden42@git.example/deich.git",
    );
    project
        .converse("", "\n\nErfasst Schäden.\n\n\n\n\n\ny\n")
        .ok();
    assert!(project.text().contains(r#"summary = "Erfasst Schäden.""#));
    assert_eq!(project.field("licence"), "Apache-2.0 OR BSD-3-Clause");
    assert_eq!(project.field("repository"), "https://git.example/deich");
}

#[test]
fn other_tags_name_no_version() {
    let project = Project::new("mkdir kasse; touch kasse/index.php");
    project.sh("git tag karte/7.0.0; git tag vor-umzug-2026");
    let scripted = project.run(&FIRST.replace(". ", "kasse ").replace("--yes", "-n"));
    assert_says(&scripted, &["Version: git-"]);
    // A person can judge whether the tag of another part applies.
    let asked = project.converse("kasse", "\nKassiert.\n\n\n\n\n\n\nn\n");
    assert_says(&asked, &["1 7.0.0 2 git-", "Licence: Apache-2.0"]);

    project.sh("git tag v1.4.0");
    project.run(FIRST).ok();
    assert_eq!(project.field("version"), "1.4.0");
}

#[test]
fn notes_come_from_the_changelog_or_else_the_tag() {
    let project = Project::new(r"printf '## 2.2\nMit <script>.\n## 2.0\nKarten.' >CHANGELOG.md");
    for (version, notes) in [
        ("2.0", "Karten."),
        ("2.1", "Für alle."),
        ("2.2", "Mit &lt;script>."),
    ] {
        project.commit(&format!("touch {version}"));
        project.sh(&format!(r"printf 'Für alle.' | git tag -F - v{version}"));
        project.run(FIRST).ok();
        let text = project.text();
        assert!(
            text.contains(&format!("release_notes = \"{notes}\"")),
            "{text}"
        );
    }
    assert_says(
        &project.run("show deichwart --versions"),
        &["Mit <script>."],
    );
}

#[test]
fn dependencies_only_prefill_the_requirements() {
    let project = Project::new("echo 'dependsOn: {open: [PHP, Redis]}' >publiccode.yml");
    project.run(FIRST).ok();
    assert_eq!(project.field("requirements")["de"], "PHP, Redis");

    let node = &project.town.nodes[0];
    node.write_draft(
        "deichwart",
        &project.text().replace("PHP, Redis", "Ein Deich"),
    );
    node.publish();
    for yaml in ["dependsOn: {open: [Perl]}", "name: Deichwart"] {
        project.commit(&format!("echo '{yaml}' >publiccode.yml"));
        project.run(NEXT).ok();
        assert_eq!(project.field("requirements")["de"], "Ein Deich");
    }
}

#[test]
fn pictures_follow_the_readme_until_the_author_chooses() {
    let project = Project::new(
        r#"for name in a b c; do cp ../bild.png $name.png; done
        echo '![](https://x.example/c.png) ![](../bild.png) <img src="./a.png"> ![](b.png) ![](c.png)' >>README.md"#,
    );
    let pictures = || {
        project.run(FIRST).ok();
        let text = project.text();
        ["a", "b", "c"].map(|name| text.contains(&format!("pictures/{name}.png")))
    };
    assert_eq!(pictures(), [true, true, false]);
    project.commit("sed -i s/a.png/weg.png/ README.md");
    assert_eq!(pictures(), [false, true, true]);
    project.commit("echo 'logo: a.png' >publiccode.yml");
    assert_eq!(pictures(), [true, false, false]);
}

#[test]
fn incomplete_tree_needs_more_than_yes() {
    for script in [
        "echo version https://git-lfs.github.com/spec/v1 >film.mp4",
        "git clone -q . modul",
    ] {
        let project = Project::new(script);
        assert_refused(&project.run(FIRST), &["incomplete", "archive"]);
        assert_refused(&project.converse("", "\n\n\n\n\n\n\n\ny\n"), &["archive"]);
    }
}

#[test]
fn history_is_never_published() {
    let project = Project::new("git clone -q --bare . ../app/alt.git; touch ../app/index.php");
    let publish = |path| project.run(&FIRST.replacen('.', path, 1));
    for path in ["../app/alt.git", "../app/alt.git/objects", ".git"] {
        assert_refused(&publish(path), &["whole history"]);
    }
    assert_says(
        &publish("../app").ok(),
        &["Public file: index.php", "repository: alt.git"],
    );
}

#[test]
fn release_does_not_drop_a_package() {
    let project = Project::new("echo Paket >../app.jar");
    let draft = format!(
        "{DRAFT}files = [{{ path = 'checkout', role = 'source' }}, {{ path = 'app.jar', role = 'main' }}]"
    );
    fs::write(project.town.folder().join("deichwart.toml"), draft).unwrap();
    project.run("publish ../deichwart.toml --yes").ok();
    project.commit("touch a");
    assert_refused(&project.run(FIRST), &["would drop", "app.jar"]);
}
