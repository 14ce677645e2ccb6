//! The middle of the story: a county without funding asks its question, finds a solution, joins and
//! adopts it.

use super::cast::{AUTHOR, READER, REFERENCE, SLUG, VERSION};
use super::checks::{expect_eq, expect_hit, pluck_strings};
use super::founding;
use crate::failure::Failure;
use crate::step::{StepError, Story, unexpected};
use crate::wait::STALL_MAX;
use crate::{content, join};

/// The products that the spreadsheets name for electronic records.
const E_AKTE_PRODUCTS: [&str; 3] = ["Aktenwerk", "Registra", "Vorgang Plus"];

pub(super) fn run(story: &mut Story) -> Result<(), Failure> {
    story.step(
        [
            "3. Lüchow-Dannenberg got no funding. What do others use for electronic records, and at what price?",
            "3. Lüchow-Dannenberg wurde nicht gefördert. Was nutzen andere für die E-Akte, und was kostet das?",
        ],
        ask,
    )?;
    story.step(
        [
            "4. It also wants a portal for volunteers, and Uelzen has built one. (The prices are invented.)",
            "4. Der Kreis sucht auch ein Portal fürs Ehrenamt. Uelzen hat eines gebaut. (Preise erfunden.)",
        ],
        see_costs,
    )?;
    story.step(
        [
            "5. Lüchow-Dannenberg joins, adopts Heidehelfer with its files, and tells the others what it pays.",
            "5. Lüchow-Dannenberg tritt bei, übernimmt Heidehelfer samt Dateien und teilt den anderen die Kosten mit.",
        ],
        adopt,
    )
}

fn ask(story: &mut Story) -> Result<String, StepError> {
    let invitation = join::invitation(&story.network)?;
    join::enrol(&mut story.network, READER)?;
    story.show(READER, &[story.text("connect", "verbinden"), &invitation])?;
    story.show(READER, &[story.text("search", "suche"), "E-Akte"])?;
    let task = story.node(READER)?.json(&["show", "e-akte"], STALL_MAX)?;
    let used = task["used"].as_array().into_iter().flatten();
    let mut titles = Vec::from_iter(used.filter_map(|it| it["entry"]["title"].as_str()));
    // Products with equally many users have no fixed order.
    titles.sort_unstable();
    if titles != E_AKTE_PRODUCTS {
        return Err(unexpected("three products", titles.join(", ")));
    }
    if story.member(READER)?.home.join("keys").exists() {
        return Err(unexpected("a reader without keys", "a folder of keys"));
    }
    Ok(story
        .text(
            "The prices are invented. Asking took no key, account or server, only a member's invitation.",
            "Die Preise sind erfunden. Nötig war kein Schlüssel, Konto oder Server, nur eine Einladung.",
        )
        .to_owned())
}

fn see_costs(story: &mut Story) -> Result<String, StepError> {
    let [command, word] = story.text(["search", "volunteers"], ["suche", "Ehrenamtliche"]);
    let search = [command, word, "--limit", "1"];
    story.show(READER, &search)?;
    let (node, language) = (story.node(READER)?, story.text("en", "de"));
    let found = node.json(&[&search[..], &["--lang", language]].concat(), STALL_MAX)?;
    expect_hit(&found, REFERENCE).map_err(|actual| unexpected("Heidehelfer as a hit", actual))?;
    story.show_lines(READER, &[story.text("show", "zeige"), REFERENCE], 13)?;
    let shown = node.json(&["show", REFERENCE], STALL_MAX)?;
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

fn join_network(story: &mut Story) -> Result<(), StepError> {
    let init = join::init_arguments(&story.network, story.member(READER)?);
    let mut init = init.each_ref().map(String::as_str);
    init[0] = story.text("init", "einrichten");
    story.show_lines(READER, &init, 1)?;
    let index = story.network.find(READER)?;
    join::start(&mut story.network, index)?;
    founding::vouch(story, READER, false)?;
    let node = story.node(READER)?;
    let drafts = story.member(READER)?.home.join(crate::node::DRAFTS);
    for draft in content::load_drafts(READER).map_err(Failure::from)? {
        draft.copy_to(&drafts).map_err(Failure::from)?;
    }
    node.publish(STALL_MAX)?;
    let profile = format!("{READER}/county");
    (story.node(AUTHOR)?).poll_until(&["show", &profile], STALL_MAX, |_| Ok(()))?;
    Ok(())
}

fn adopt(story: &mut Story) -> Result<String, StepError> {
    join_network(story)?;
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
            "Uelzen now counts two counties that use Heidehelfer.",
            "Uelzen zählt jetzt zwei Kreise, die Heidehelfer nachnutzen.",
        )
        .to_owned())
}
