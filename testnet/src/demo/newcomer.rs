//! The story up to the adoption: a county looks without keys, finds a solution, sees its costs and
//! joins.

use super::cast::{AUTHOR, READER, REFERENCE, SLUG, VERSION};
use super::checks::{expect_eq, expect_hit, pluck_strings};
use crate::failure::Failure;
use crate::step::{StepError, Story, unexpected};
use crate::wait::STALL_MAX;
use crate::{content, join, status};

/// The counties that vouch for the newcomer.
pub(super) const VOUCHERS: [&str; join::VOUCHES] =
    ["potsdam-mittelmark", "coesfeld", "vorpommern-greifswald"];

pub(super) fn run(story: &mut Story) -> Result<(), Failure> {
    story.step(
        [
            "1. Seven funded counties publish what they have built. Lüchow-Dannenberg got no funding, and looks.",
            "1. Sieben geförderte Kreise zeigen ihre Lösungen. Lüchow-Dannenberg, ohne Förderung, sieht sich um.",
        ],
        look,
    )?;
    story.step(
        [
            "2. Uelzen's portal kuubu fits. What do others pay for it? (The prices in this demo are invented.)",
            "2. Das Portal kuubu aus Uelzen passt. Was zahlen andere dafür? (Die Preise der Demo sind erfunden.)",
        ],
        see_costs,
    )?;
    story.step(
        [
            "3. Lüchow-Dannenberg joins. Three counties compare its check digits by phone and vouch for it.",
            "3. Lüchow-Dannenberg tritt bei. Drei Kreise gleichen die Prüfziffern am Telefon ab und bürgen.",
        ],
        join_network,
    )?;
    story.step(
        [
            "4. Lüchow-Dannenberg adopts kuubu, and tells the others what it pays.",
            "4. Lüchow-Dannenberg nutzt kuubu nach und teilt den anderen Kreisen seine Kosten mit.",
        ],
        adopt,
    )
}

fn look(story: &mut Story) -> Result<String, StepError> {
    story.network.publish_content()?;
    let invitation = join::invitation(&story.network)?;
    join::enrol(&mut story.network, READER)?;
    story.show(READER, &[story.text("connect", "verbinden"), &invitation])?;
    let [command, word] = story.text(["search", "volunteers"], ["suche", "Ehrenamtliche"]);
    let search = [command, word, "--limit", "3"];
    story.show(READER, &search)?;
    let (node, language) = (story.node(READER)?, story.text("en", "de"));
    let found = node.json(&[&search[..], &["--lang", language]].concat(), STALL_MAX)?;
    expect_hit(&found, REFERENCE).map_err(|actual| unexpected("kuubu as a hit", actual))?;
    if story.member(READER)?.home.join("keys").exists() {
        return Err(unexpected("a reader without keys", "a folder of keys"));
    }
    Ok(story
        .text(
            "That took no key, no account and no server: only an invitation, which any member can give.",
            "Dafür war kein Schlüssel, Konto oder Server nötig, nur eine Einladung von irgendeinem Mitglied.",
        )
        .to_owned())
}

fn see_costs(story: &mut Story) -> Result<String, StepError> {
    story.show(READER, &[story.text("show", "zeige"), REFERENCE])?;
    let shown = story.node(READER)?.json(&["show", REFERENCE], STALL_MAX)?;
    let users = pluck_strings(&shown["adopters_list"], "stage");
    if shown["version"] != VERSION
        || users != ["operation"]
        || !shown["adopters_list"][0]["costs"]["year_cents"].is_u64()
    {
        return Err(unexpected("an adopter and its costs", shown.to_string()));
    }
    Ok(story
        .text(
            "Three counties have each signed their part: the offer, a report of costs, and an evaluation.",
            "Drei Kreise haben je ihren Teil signiert: das Angebot, die Kostenangabe und die Evaluation.",
        )
        .to_owned())
}

fn join_network(story: &mut Story) -> Result<String, StepError> {
    let init = join::init_arguments(&story.network, story.member(READER)?);
    let mut init = init.each_ref().map(String::as_str);
    init[0] = story.text("init", "einrichten");
    story.show_lines(READER, &init, 1)?;
    let index = story.network.find(READER)?;
    join::start(&mut story.network, index)?;
    for voucher in VOUCHERS {
        let node = story.node(voucher)?;
        node.poll_until(&["vouch", READER, "--dry-run"], STALL_MAX, |_| Ok(()))?;
        let vouch = [story.text("vouch", "buergen"), READER, "--yes"];
        if voucher == VOUCHERS[0] {
            story.show(voucher, &vouch)?;
        } else {
            node.json_retrying(&vouch, STALL_MAX)?;
        }
    }
    let node = story.node(READER)?;
    node.poll_until(&["status"], STALL_MAX, |status| {
        expect_eq(&status::is_admitted(status).into(), true)
    })?;
    let drafts = story.member(READER)?.home.join(crate::node::DRAFTS);
    for draft in content::load_drafts(READER).map_err(Failure::from)? {
        draft.copy_to(&drafts).map_err(Failure::from)?;
    }
    node.publish(STALL_MAX)?;
    let profile = format!("{READER}/county");
    (story.node(AUTHOR)?).poll_until(&["show", &profile], STALL_MAX, |_| Ok(()))?;
    Ok(story
        .text(
            "Coesfeld and Vorpommern-Greifswald vouch too. Lüchow-Dannenberg is a member.",
            "Auch Coesfeld und Vorpommern-Greifswald bürgen. Lüchow-Dannenberg ist Mitglied.",
        )
        .to_owned())
}

fn adopt(story: &mut Story) -> Result<String, StepError> {
    let command = [story.text("adopt", "nachnutzen"), REFERENCE];
    let report = ["--stage", story.text("operation", "Betrieb")];
    let costs = ["--cost-year", "3900", "--operating-model", "it-provider"];
    story.show(
        READER,
        &[&command[..], &report, &costs, &["--yes"]].concat(),
    )?;
    story
        .node(AUTHOR)?
        .poll_until(&["show", SLUG], STALL_MAX, |shown| {
            expect_eq(
                &pluck_strings(&shown["adopters_list"], "stage").len().into(),
                2,
            )
        })?;
    Ok(story
        .text(
            "Uelzen now counts two counties that use kuubu.",
            "Uelzen zählt jetzt zwei Kreise, die kuubu nachnutzen.",
        )
        .to_owned())
}
