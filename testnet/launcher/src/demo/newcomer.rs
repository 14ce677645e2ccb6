//! The middle of the story: a county without funding finds a solution, reads who runs it, joins and
//! adopts it.

use super::cast::{AUTHOR, GUIDE, GUIDE_WORD, OTHER_TRUSTEES, PROGRAM, READER, SERVICE};
use super::checks::{adopter_stages, expect_eq, expect_hit, pluck_strings};
use super::{showcase, trustees};
use crate::failure::Failure;
use crate::join;
use crate::step::{StepError, Story, unexpected};
use crate::wait::STALL_MAX;

pub(super) fn run(story: &mut Story) -> Result<(), Failure> {
    story.step(
        [
            "3. Lüchow-Dannenberg got no funding. It finds the guide by a word inside the PDF file.",
            "3. Lüchow-Dannenberg wurde nicht gefördert. Es findet den Leitfaden über ein Wort aus dem PDF.",
        ],
        find,
    )?;
    story.step(
        [
            "4. Lüchow-Dannenberg joins, adopts the program and runs it.",
            "4. Lüchow-Dannenberg tritt bei, übernimmt das Programm und startet es.",
        ],
        adopt,
    )
}

fn find(story: &mut Story) -> Result<String, StepError> {
    let invitation = join::invitation(&story.network)?;
    join::enrol(&mut story.network, READER)?;
    let connect = [story.text("connect", "verbinden"), &invitation];
    story.show_lines(READER, &connect, 1)?;

    let search = [story.text("search", "suche"), GUIDE_WORD];
    story.show_lines(READER, &search, 5)?;
    let node = story.node(READER)?;
    expect_hit(&node.json(&search, STALL_MAX)?, GUIDE)
        .map_err(|actual| unexpected("a hit", actual))?;

    story.show_lines(READER, &[story.text("show", "zeige"), PROGRAM], 8)?;
    let shown = node.json(&["show", PROGRAM], STALL_MAX)?;
    if !pluck_strings(&shown["related_list"], "ref").contains(&SERVICE) {
        return Err(unexpected("a service that runs it", shown.to_string()));
    }

    if story.member(READER)?.home.join("keys").exists() {
        return Err(unexpected("a reader without keys", "a folder of keys"));
    }
    Ok(story
        .text(
            "To search, it needed only an invitation from a member, and no key, account or server.",
            "Nötig war dafür kein Schlüssel, Konto oder Server, nur die Einladung eines Mitglieds.",
        )
        .to_owned())
}

/// Creates the identity of a county that has connected, and starts its node.
pub(super) fn set_up(story: &mut Story, county: &str) -> Result<(), StepError> {
    story.show_command(county, &[story.text("init", "einrichten")]);
    let init = join::init_arguments(&story.network, story.member(county)?);
    let init = init.each_ref().map(String::as_str);
    story.node(county)?.json(&init, STALL_MAX)?;

    let index = story.network.find(county)?;
    join::start(&mut story.network, index)?;
    story.copy_drafts(county)?;
    story.node(county)?.publish(STALL_MAX)?;
    Ok(())
}

fn adopt(story: &mut Story) -> Result<String, StepError> {
    set_up(story, READER)?;
    for trustee in [AUTHOR, OTHER_TRUSTEES[0]] {
        trustees::vouch(story, trustee, READER)?;
    }
    trustees::wait_until_admitted(story, READER)?;

    let author = story.node(AUTHOR)?;
    let profile = format!("{READER}/county");
    author.poll_until(&["show", &profile], STALL_MAX, |_| Ok(()))?;

    let command = story.text("adopt", "nachnutzen");
    let stage = story.text("operation", "Betrieb");
    let to = showcase::folder(story, READER)?;
    let adopt = [command, PROGRAM, "--stage", stage, "--to", &to, "-y"];
    story.show_lines(READER, &adopt, 1)?;
    showcase::FAULTY.run(story, READER)?;

    author.poll_until(&["show", PROGRAM], STALL_MAX, |shown| {
        let adopters = adopter_stages(shown);
        // Vorpommern-Greifswald already uses it in the example content.
        expect_eq(&adopters.len().into(), 2)
    })?;
    Ok(story
        .text(
            "The program works. Uelzen sees who uses it, and Lüchow-Dannenberg keeps a copy for others.",
            "Das Programm läuft. Uelzen sieht, wer es nutzt, und Lüchow-Dannenberg hält eine Kopie bereit.",
        )
        .to_owned())
}
