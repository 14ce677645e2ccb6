//! The middle of the story: a county without funding finds a solution, reads who runs it, joins and
//! adopts it.

use super::cast::{AUTHOR, OTHER_TRUSTEES, READER, REFERENCE, SLUG, VERSION};
use super::checks::{adopter_stages, expect_eq, expect_hit};
use super::trustees;
use crate::failure::Failure;
use crate::join;
use crate::step::{StepError, Story, unexpected};
use crate::wait::STALL_MAX;

/// A real solution for volunteers, from the starter content.
const STARTER_HIT: &str = "uelzen/verzeichnis-engagiert-in-ulm";

pub(super) fn run(story: &mut Story) -> Result<(), Failure> {
    story.step(
        [
            "3. Lüchow-Dannenberg got no funding, and needs such a portal. It searches, and reads who runs it.",
            "3. Lüchow-Dannenberg wurde nicht gefördert und braucht ein solches Portal. Wer hat schon eines?",
        ],
        find,
    )?;
    story.step(
        [
            "4. Lüchow-Dannenberg joins, and adopts Heidehelfer with its files.",
            "4. Lüchow-Dannenberg tritt bei und übernimmt Heidehelfer samt Dateien.",
        ],
        adopt,
    )
}

fn find(story: &mut Story) -> Result<String, StepError> {
    let invitation = join::invitation(&story.network)?;
    join::enrol(&mut story.network, READER)?;
    let connect = [story.text("connect", "verbinden"), &invitation];
    story.show_lines(READER, &connect, 1)?;

    let search = story.text(["search", "volunteers"], ["suche", "Ehrenamtliche"]);
    story.show(READER, &[&search[..], &["--limit", "3"]].concat())?;
    let node = story.node(READER)?;
    let found = node.json(&search, STALL_MAX)?;
    for reference in [REFERENCE, STARTER_HIT] {
        expect_hit(&found, reference).map_err(|actual| unexpected("a hit", actual))?;
    }

    story.show_lines(READER, &[story.text("show", "zeige"), REFERENCE], 17)?;
    let shown = node.json(&["show", REFERENCE], STALL_MAX)?;
    let stages = adopter_stages(&shown);
    if shown["version"] != VERSION || stages != ["operation"] {
        return Err(unexpected("a county that runs it", shown.to_string()));
    }

    if story.member(READER)?.home.join("keys").exists() {
        return Err(unexpected("a reader without keys", "a folder of keys"));
    }
    Ok(story
        .text(
            "Asking took no key, account or server, only a member's invitation.",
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
    story.copy_drafts(county, county)?;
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
    let adopt = [command, REFERENCE, "--stage", stage, "--yes"];
    story.show_lines(READER, &adopt, 2)?;
    author.poll_until(&["show", SLUG], STALL_MAX, |shown| {
        let adopters = adopter_stages(shown);
        expect_eq(&adopters.len().into(), 2)
    })?;
    Ok(story
        .text(
            "Two counties now reuse Heidehelfer. They hear of new versions, and keep copies of its files.",
            "Zwei Kreise nutzen Heidehelfer jetzt nach. Sie erfahren von neuen Versionen und haben die Dateien.",
        )
        .to_owned())
}
