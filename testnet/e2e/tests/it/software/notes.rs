//! Where the notes of a release come from.

use super::facts::{FIRST, NEXT, Project};
use super::*;

fn notes(project: &Project) -> String {
    let notes = project.field("release_notes");
    notes["de"].as_str().unwrap_or_default().to_owned()
}

/// Returns a project that has two commits and a merge after its first release.
fn with_history() -> Project {
    let project = Project::new("");
    project.run(FIRST).ok();
    project.sh(
        "git checkout -qb zweig; touch a; git add -A; git commit -qm 'Zeigt List<Deich>'
        git checkout -q -; touch b; git add -A; git commit -qm Druckt -m Intern
        git merge -q --no-edit zweig; git tag v2.0",
    );
    project
}

#[test]
fn file_overrules_the_changelog() {
    let project = Project::new(
        r"printf '## 2.0\nAlt.' >CHANGELOG.md; printf '\357\273\277Für alle.\r\n' >../neu.txt",
    );
    project.sh("git tag v2.0");
    project.run(&format!("{FIRST} --notes ../neu.txt")).ok();
    assert_eq!(notes(&project), "Für alle.");

    for (script, cause) in [(r"printf 'F\374r'", "UTF-8"), ("seq 2000", "at most 2000")] {
        project.sh(&format!("{script} >../neu.txt"));
        let refused = project.run(&format!("{FIRST} --notes ../neu.txt"));
        assert_refused(&refused, &["neu.txt", cause]);
    }
}

#[test]
fn script_has_to_ask_for_the_subjects_of_commits() {
    let project = with_history();
    assert!(!project.run("publish . -n").ok().stdout.contains("Druckt"));

    project.sh("git clone -q --depth 1 file://$PWD ../flach");
    let shallow = "publish ../flach --title Deichwart --notes-from-commits --yes";
    assert_refused(&project.run(shallow), &["shallow"]);

    project.run(&format!("{NEXT} --notes-from-commits")).ok();
    let mut lines: Vec<String> = notes(&project).lines().map(str::to_owned).collect();
    lines.sort();
    assert_eq!(lines, ["- Druckt", "- Zeigt List&lt;Deich>"]);
}

#[test]
fn terminal_offers_the_subjects_of_commits() {
    let project = with_history();
    assert_says(&project.converse("", "\ny\ny\n").ok(), &["- Druckt"]);
    assert!(notes(&project).contains("Druckt"));
}

#[test]
fn linked_changelog_is_read_and_a_missing_section_is_named() {
    let project = Project::new(
        r"mkdir server; printf '## 2.0\nKarten.' >server/CHANGES.md; ln -s server/CHANGES.md CHANGELOG.md",
    );
    project.sh("git tag v2.0");
    project.run(FIRST).ok();
    assert_eq!(notes(&project), "Karten.");

    project.commit("touch a");
    project.sh("git tag v2.1");
    assert_says(
        &project.run(NEXT).ok(),
        &["CHANGELOG.md", "no section for version 2.1"],
    );
}

#[test]
fn second_version_of_a_commit_keeps_its_notes() {
    let project = with_history();
    project.sh("git tag -f -m v2.0 v2.0");
    for version in ["2.0", "2.0.1"] {
        project
            .run(&format!("{NEXT} --notes-from-commits --version {version}"))
            .ok();
        assert!(notes(&project).contains("Druckt"), "{version}");
    }
}

#[test]
fn author_learns_what_is_left_out() {
    let project = Project::new("");
    project.run(FIRST).ok();
    project.commit("seq 200000 >CHANGELOG.md; echo '## 2.0' >>CHANGELOG.md");
    project.sh("touch a; git add a; git commit -qm \"$(seq -s ' ' 1000)\"; git tag v2.0");
    assert_says(
        &project.run(&format!("{NEXT} --notes-from-commits")).ok(),
        &["first 512 KiB", "shortened to 2,000"],
    );
}

#[test]
fn section_that_is_read_only_in_part_gives_no_notes() {
    let project = Project::new("");
    project.run(FIRST).ok();
    // The limit of 512 KiB lies between the two items.
    project.commit(
        r"{ yes x | head -c 524270; printf '\n## 2.0\n- eins\n\n\n\n\n\n- zwei\n'; } >CHANGELOG.md",
    );
    project.sh("git tag v2.0");
    let published = project.run(NEXT).ok();
    assert_says(&published, &["first 512 KiB"]);
    assert!(!published.stdout.contains("eins"), "{published:?}");
}

#[test]
fn earlier_version_keeps_its_corrected_notes() {
    let project = Project::new("echo Berichtigt. >../neu.txt");
    project.sh("git tag -m 'Gemeldet von Frau Erfunden' v1.0");
    project.run(&format!("{FIRST} --notes ../neu.txt")).ok();
    project.commit("touch a");
    project.sh("git tag v2.0");
    project.run(NEXT).ok();

    project.sh("git checkout -q v1.0");
    project.run(NEXT).ok();
    let versions = project.run("show deichwart --versions").ok();
    assert_says(&versions, &["Berichtigt."]);
    assert!(!versions.stdout.contains("Erfunden"), "{versions:?}");
}

#[test]
fn subjects_of_an_erased_release_do_not_return() {
    let project = Project::new("");
    project.run(&format!("{FIRST} --version 1.0")).ok();
    project.commit("touch a");
    project.sh("git tag v2.0");
    let from_commits = format!("{NEXT} --notes-from-commits");
    project.run(&from_commits).ok();
    project
        .run("withdraw deichwart@2.0 --reason personal-data --yes")
        .ok();

    project.run("edit deichwart@1.0 --latest --yes").ok();

    project.sh("touch c; git add -A; git commit -qm Danach --date 2090-01-01T00:00; git tag v2.1");
    project.run(&from_commits).ok();
    assert_eq!(notes(&project).trim(), "- Danach");
}

#[test]
fn removed_notes_of_a_release_that_is_set_aside_stay_removed() {
    let project = Project::new("touch ../leer.txt");
    project.run(&format!("{FIRST} --version 1.0")).ok();
    project.sh("touch a; git add -A; git commit -qm 'Fall Erfunden'; git tag v2.0-rc1");
    let from_commits = format!("{NEXT} --notes-from-commits");
    let versions = || project.run("show deichwart --versions").ok().stdout;
    project.run(&from_commits).ok();
    assert!(versions().contains("Erfunden"));

    project.run(&format!("{NEXT} --notes ../leer.txt")).ok();
    project.run(&from_commits).ok();
    assert!(!versions().contains("Erfunden"));
}
