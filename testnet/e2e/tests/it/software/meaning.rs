//! A script gets the entry that its author has meant, or a message that names what is unclear.

use super::facts::{FIRST, NEXT, Project};
use super::*;

fn described(lines: &str) -> String {
    format!(
        "printf '%b' 'name: Deichwart\\nlegal: {{license: Apache-2.0}}\\n{lines}' >publiccode.yml"
    )
}

fn entries(project: &Project) -> usize {
    let listed = project.town.nodes[0].data("list --kind asset");
    listed["items"].as_array().unwrap().len()
}

#[test]
fn name_of_a_file_selects_no_entry_for_a_script() {
    let project = Project::new(
        "mkdir ../bau ../jugend; echo Bau >../bau/konzept.md; echo Kita >../jugend/konzept.md",
    );
    let first = "publish ../bau/konzept.md --licence CC0-1.0 --yes";
    project.run(first).ok();
    // The same bytes are the same document.
    project.run(first).ok();

    let second = first.replace("bau", "jugend");
    assert_refused(&project.run(&second), &["--replace konzept", "--title"]);
    project.run(&format!("{second} --title Kitaplätze")).ok();
    assert_eq!(entries(&project), 2);
}

#[test]
fn title_is_compared_as_it_is_stored() {
    let project = Project::new("");
    for title in ["Bu\u{308}rgerbus", "Bu\u{308}rgerbus", "BÜRGERBUS\u{a0}"] {
        project.commit("date +%N >>stand");
        project.run(&FIRST.replace("Deichwart", title)).ok();
    }
    assert_eq!(entries(&project), 1);
}

#[test]
fn folder_of_tables_stays_software() {
    let project = Project::new("mkdir ../tarif; echo a,b >../tarif/a.csv");
    let line = "publish ../tarif --licence MIT --yes --version";
    project
        .run(&format!(
            "{line} 1.0 --type software --title Tarif --summary Tarife"
        ))
        .ok();
    project.sh("echo c,d >../tarif/a.csv");
    assert_refused(&project.run(&format!("{line} 1.1")), &["--replace tarif"]);
    project.run(&format!("{line} 1.1 --replace tarif")).ok();
}

#[test]
fn only_changes_of_publiccode_are_applied() {
    let contract =
        "maintenance: {type: contract, contractors: [{name: Deichsoft, until: 2039-12-31}]}\\n";
    let common = "developmentStatus: stable\\n";
    let project = Project::new(&described(&format!(
        "{common}{contract}roadmap: https://deich.example/plan"
    )));
    project.run(FIRST).ok();
    let node = &project.town.nodes[0];
    node.write_draft(
        "deichwart",
        &project.text().replace("\"operation\"", "\"discontinued\""),
    );
    node.publish();

    project.commit("touch a");
    project.run(NEXT).ok();
    assert!(project.text().contains("2039") && project.text().contains("\"discontinued\""));

    project.commit(&described("maintenance: {type: none}"));
    project.run(NEXT).ok();
    let text = project.text();
    assert!(text.contains("\"discontinued\""), "{text}");
    assert!(
        !["2039", "Deichsoft", "deich.example"]
            .iter()
            .any(|old| text.contains(old)),
        "{text}"
    );
}

#[test]
fn unreadable_publiccode_stops_with_its_line() {
    for (lines, cause) in [
        ("url: Deich: jetzt mit Karte", "YAML"),
        ("applicationSuite: Pr\\0374fung", "UTF-8"),
    ] {
        let project = Project::new(&described(lines));
        assert_refused(&project.run(FIRST), &["publiccode.yml", "line 3", cause]);
    }
}

#[test]
fn publiccode_gives_a_german_name_and_linked_pictures() {
    let lines = "url: https://github.com/uelzen/deich.git\\n\
        logo: https://raw.githubusercontent.com/uelzen/deich/main/bilder/das%20logo.png\\n\
        description: {de: {localisedName: Deichschau, shortDescription: Prüft., screenshots: [\
        \"https://github.com/uelzen/deich/blob/main/karte.png?raw=true\", \
        \"https://github.com/celle/deich/blob/main/fremd.png\"]}}";
    let project = Project::new(&format!(
        "mkdir bilder; for name in 'bilder/das logo' karte fremd; do cp ../bild.png \"$name.png\"; done\n{}",
        described(lines)
    ));
    project.run(NEXT).ok();
    let text = project.town.nodes[0].text_of("deichschau");
    let has = |name| text.contains(&format!("pictures/{name}.png"));
    assert_eq!(
        ["bilder/das logo", "karte", "fremd"].map(has),
        [true, true, false],
        "{text}"
    );
}

#[test]
fn unclear_name_of_a_package_needs_a_version() {
    let project = Project::new("");
    for (name, version) in [
        ("deich-2.0.tar.gz", Some("2.0")),
        ("deich_v2.1.0-rc.1.zip", Some("2.1.0-rc.1")),
        ("deich-2.0.1-linux-x86_64.tar.gz", None),
        ("deich-2.0.1-debian-12.5.zip", None),
        ("deich-05.01.2026.zip", None),
    ] {
        project.sh(&format!("echo {name} >../{name}"));
        let line = FIRST.replacen('.', &format!("../{name}"), 1);
        let output = project.run(&line.replace("--yes", "-n"));
        match version {
            Some(version) => assert_says(&output.ok(), &[&format!("Version: {version}")]),
            None => assert_refused(&output, &["--version"]),
        }
    }
}

#[test]
fn tag_of_a_tag_names_the_version() {
    let project = Project::new("");
    project.sh("git tag -m a geprueft; git tag -m b frei geprueft; git tag -m c v3.0 frei");
    // The git of Debian 12 follows only one tag by itself.
    let mut publish = command(&project.town.nodes[0], &project.source, FIRST);
    CommandOutput::from(publish.env("PATH", "/usr/bin:/bin").output().unwrap()).ok();
    assert_eq!(project.field("version"), "3.0");
}

#[test]
fn licence_that_contradicts_its_file_has_to_be_allowed() {
    let project = Project::new("");
    let line = FIRST.replace("Apache-2.0", "MIT");
    assert_refused(
        &project.run(&line),
        &["reads like Apache-2.0", "--allow licence:LICENSE"],
    );
    project.run(&format!("{line} --allow licence:LICENSE")).ok();
    project.commit("touch a");
    project.run(NEXT).ok();

    project.commit(&described("").replace("Apache-2.0", "EUPL-1.2"));
    assert_refused(&project.run(NEXT), &["--allow licence:LICENSE"]);
}

#[test]
fn empty_folders_are_named() {
    let project = Project::new("mkdir -p ../dist/var/protokolle; echo 1 >../dist/index.php");
    let published = project.run(&FIRST.replacen('.', "../dist", 1)).ok();
    assert_says(&published, &["empty folders", "var/protokolle"]);
}

#[test]
fn text_in_another_encoding_travels_unread() {
    let project = Project::new(
        r"printf '# Deich\n\nPr\374ft die Deiche im Kreis.' | tee README.md >../alt.md",
    );
    assert_says(&project.run(FIRST).ok(), &["README.md", "not UTF-8"]);
    let published = project
        .run("publish ../alt.md --licence CC0-1.0 --yes")
        .ok();
    assert_says(&published, &["alt.md", "not UTF-8"]);

    project.sh(r"printf '<!-- nicht f\374r alle -->' >../intern.md");
    let hidden = project.run("publish ../intern.md --licence CC0-1.0 --yes");
    assert_refused(&hidden, &["--allow comments:intern.md"]);
}

#[test]
fn long_title_gives_a_slug_of_whole_words() {
    let project = Project::new("");
    let title = "Konzept-zur-Einführung-der-elektronischen-Aktenführung-in-der-Kreisverwaltung";
    let published = project.run(&FIRST.replace("Deichwart", title)).ok();
    assert_says(
        &published,
        &["uelzen/konzept-zur-einfuehrung-der-elektronischen With"],
    );
}

#[test]
fn suffix_of_a_draft_may_have_capitals() {
    let project = Project::new("echo \"kind = 'service'\ntitle = 'Raum'\" >../raum.TOML");
    assert_says(
        &project.run("publish ../raum.TOML --yes").ok(),
        &["uelzen/raum"],
    );
}

#[test]
fn wait_counts_those_who_have_the_files() {
    let town = Town::started(2);
    let source = checkout(&town);
    sh(
        &source,
        "head -c 30000000 /dev/urandom >karte.bin; git add -A; git commit -qm Karte",
    );
    let line = format!("{FIRST_RELEASE} --wait 1 --json");
    run(&town.nodes[0], &source, &line).ok();
    let copy = &show(&town.nodes[1], REF)["files"];
    assert!(copy["held_bytes"].as_u64() > Some(30_000_000), "{copy}");
}

#[test]
fn number_of_a_platform_is_no_version() {
    let project = Project::new("");
    for name in [
        "app-php8.1.zip",
        "app-ubuntu-22.04.tar.gz",
        "app-2.0-x64.msi",
    ] {
        project.sh(&format!("echo x >../{name}"));
        let line = format!("publish ../{name} --title App --summary Programm --licence MIT --yes");
        assert_refused(&project.run(&line), &["--version"]);
    }
}

#[test]
fn tag_as_a_version_loses_its_name() {
    let project = Project::new("");
    project.sh("git remote add origin https://git.example/deich; git tag deich-2.0");
    project.run(&format!("{FIRST} --version deich-2.0")).ok();
    assert_eq!(project.field("version"), "2.0");
}

#[test]
fn requirements_follow_their_file_and_a_mistyped_value_deletes_nothing() {
    let project = Project::new(&described(
        "dependsOn: {open: [{name: PHP, version: 7.4}]}\\nmaintenance: {type: contract, contractors: [{name: Deichsoft, until: 2039-12-31}]}",
    ));
    project.run(FIRST).ok();
    project.commit("sed -i 's/7.4/8.3/; s/2039-12-31/bald/' publiccode.yml");
    project.run(NEXT).ok();
    let text = project.text();
    assert!(text.contains("PHP 8.3") && text.contains("2039"), "{text}");

    project.commit("sed -i 's/^dependsOn.*/dependsOn: Perl/' publiccode.yml");
    project.run(NEXT).ok();
    assert!(project.text().contains("PHP 8.3"));
}

#[test]
fn second_licence_file_does_not_end_the_check() {
    let project = Project::new(
        "echo 'GNU General Public License, Version 3' >LICENSE; echo Fremdes >LICENSE-THIRD-PARTY",
    );
    assert_refused(&project.run(FIRST), &["--allow licence:LICENSE"]);
}

#[test]
fn terms_without_a_name_contradict_a_licence_too() {
    for text in [
        "All rights reserved. Redistribution and use in source and binary forms are permitted",
        "Alle Rechte vorbehalten. Die Weitergabe ist untersagt.",
    ] {
        let project = Project::new(&format!("echo '{text}' >LICENSE"));
        assert_refused(&project.run(FIRST), &["--allow licence:LICENSE"]);
    }
}
