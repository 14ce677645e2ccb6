//! One county has one voice in costs, findings and messages.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{
    CompareRequest, CostDoubt, InboxKind, InboxRequest, PaperData, PaperRequest, ShowData,
};
use kreisnetz_catalog::Change;
use kreisnetz_entries::tree::Tree;
use kreisnetz_present::paper::Paper;
use kreisnetz_present::wording::{comparison, costs, entry};
use serde_json::json;

use kreisnetz_testworld::entries::{
    adoption, asset, county, dataset, evaluation, kuubu, tree, with_field,
};
use kreisnetz_testworld::world::{COESFELD, DUELMEN, LUECHOW, UELZEN, World};

const NEUSTADT: &str = "09374";
const MEMBERS: [&str; 5] = [UELZEN, COESFELD, DUELMEN, LUECHOW, NEUSTADT];

/// Sets the yearly and the one-off cost in euros. At least one must be given.
fn priced(change: Change, year: Option<u64>, once: Option<u64>) -> Change {
    let lines = [("per-year", year), ("one-off", once)].map(|(basis, euros)| {
        let cents = euros? * 100;
        Some(json!({ "what": { "de": basis }, "basis": basis, "eur": cents, "year": 2026, "confidence": "actual" }))
    });
    with_field(
        change,
        "costs",
        tree(&lines.into_iter().flatten().collect()),
    )
}

fn report(world: &mut World, ags: &str, year: Option<u64>, once: Option<u64>) {
    let used = adoption("nutzung", &world.entry_ref(UELZEN, "kuubu"), "operation");
    world.publish(ags, vec![priced(used, year, once)]);
}

fn paper(world: &World, references: &[&str]) -> PaperData {
    let request = PaperRequest {
        references: references.iter().map(ToString::to_string).collect(),
        lang: Some("de".to_owned()),
    };
    world.view(60).paper(&request).unwrap().data
}

fn shown(world: &World) -> ShowData {
    paper(world, &["uelzen/kuubu"]).items.remove(0).shown
}

fn text(data: &PaperData) -> String {
    let markdown = Paper::new(data, Language::German).markdown();
    markdown.replace('\u{a0}', " ")
}

/// Creates a network with two adopters that pay 3,900 and 4,800 euros a year.
fn two_honest_users() -> World {
    let mut world = World::new(UELZEN, &MEMBERS);
    world.publish(UELZEN, vec![kuubu("1")]);
    report(&mut world, LUECHOW, Some(3_900), None);
    report(&mut world, NEUSTADT, Some(4_800), None);
    world
}

#[test]
fn cost_estimate_is_robust_against_false_reports() {
    for lie in [0, 1_500, 4_000, 14_000, 990_000] {
        let mut world = two_honest_users();
        let check = |world: &World| {
            let budget = shown(world).costs.budget;
            let year = budget.year_cents.unwrap();
            assert!((390_000..=480_000).contains(&year), "{lie}: {year}");
            assert_eq!(budget.once_cents, None, "{lie}");
        };
        // The liar controls the publisher, then also a county, then also its municipality.
        world.publish(UELZEN, vec![priced(kuubu("1"), Some(lie), Some(lie))]);
        check(&world);
        for ags in [COESFELD, DUELMEN] {
            report(&mut world, ags, Some(lie), Some(lie));
            check(&world);
        }
        report(&mut world, COESFELD, None, Some(lie));
        check(&world);
    }
}

#[test]
fn decision_report_includes_median_cost_and_outliers() {
    let mut world = two_honest_users();
    report(&mut world, COESFELD, Some(990_000), Some(70_000));
    let text = text(&paper(&world, &["uelzen/kuubu"]));
    for phrase in [
        "4.800 € (Median aus 3 Angaben, 3.900–4.800 € ohne 1 Ausreißer, abgerechnet)",
        "Ausreißer, nicht in der Spanne: Coesfeld (990.000 € im Jahr)",
        "nicht eingerechnet: Coesfeld (70.000 € einmalig)",
        "einmalig [Betrag] und jährlich 4.800 €",
    ] {
        assert!(text.contains(phrase), "{phrase} in\n{text}");
    }
    assert_eq!(text.matches("990.000").count(), 1, "{text}");
}

#[test]
fn estimates_total_cost_over_five_years() {
    let total = |world: &World| {
        let total = shown(world).costs.five_years.unwrap();
        costs::with_reliability(Language::German, total).replace('\u{a0}', " ")
    };
    let mut world = two_honest_users();
    report(&mut world, COESFELD, Some(4_000), Some(120_000));
    assert_eq!(total(&world), "mindestens 20.000 € (hochgerechnet)");
    // A false one-off cost does not raise the total, even if only one honest user states one.
    report(&mut world, LUECHOW, Some(3_900), Some(2_000));
    assert_eq!(
        total(&world),
        "mindestens 22.000 € (hochgerechnet, Einmalkosten fehlen teils)"
    );
    report(&mut world, NEUSTADT, Some(4_800), Some(3_000));
    assert_eq!(total(&world), "23.000 € (hochgerechnet)");
}

#[test]
fn most_recent_cost_figure_is_preferred() {
    let mut world = World::new(UELZEN, &MEMBERS);
    world.publish(UELZEN, vec![kuubu("1")]);
    let lines = json!([
        { "what": { "de": "Betrieb" }, "basis": "per-year", "eur": 500_000, "year": 2025, "confidence": "actual" },
        { "what": { "de": "Betrieb" }, "basis": "per-year", "eur": 740_000, "year": 2026 },
    ]);
    let used = adoption("nutzung", &world.entry_ref(UELZEN, "kuubu"), "operation");
    world.publish(LUECHOW, vec![with_field(used, "costs", tree(&lines))]);
    let data = shown(&world);
    let paid = costs::payments(Language::German, &data.adopters_list[0].experience.costs);
    assert_eq!(paid.replace('\u{a0}', " "), "7.400 € im Jahr");
}

#[test]
fn generated_report_has_no_redundant_citations() {
    let mut world = two_honest_users();
    report(&mut world, COESFELD, Some(4_000), None);
    world.publish(UELZEN, vec![asset("a", "a", "1")]);
    let text = text(&paper(&world, &["uelzen/kuubu", "uelzen/a"]));
    assert_eq!(text.matches("/nutzung vom ").count(), 3, "{text}");
    assert!(text.contains("keine Erfahrungsberichte"), "{text}");
    assert!(!text.contains("Coesfeld, Betrieb"), "{text}");
}

#[test]
fn comparison_includes_cost_outliers() {
    let mut world = two_honest_users();
    report(&mut world, COESFELD, Some(990_000), None);
    world.publish(UELZEN, vec![asset("a", "a", "1")]);
    let request = CompareRequest {
        references: vec!["uelzen/kuubu".into(), "uelzen/a".into()],
        only_diff: false,
        lang: None,
    };
    let sent = json!(world.view(60).compare(&request).unwrap().data);
    let data = serde_json::from_value(sent).unwrap();
    let rows = comparison::rows(Language::German, &data);
    let row = rows.iter().find(|row| row.key == "outliers").unwrap();
    let texts = row.texts.join("|").replace('\u{a0}', " ");
    assert_eq!(texts, "Coesfeld (990.000 € im Jahr)|–");
}

#[test]
fn inconsistent_costs_are_flagged_as_disputed() {
    let mut world = World::new(UELZEN, &MEMBERS);
    world.publish(UELZEN, vec![priced(kuubu("1"), Some(4_800), None)]);
    assert_eq!(shown(&world).costs.budget.year_cents, Some(480_000));
    report(&mut world, COESFELD, Some(990_000), Some(990_000));
    let costs = shown(&world).costs;
    assert_eq!(costs.budget, Default::default());
    let doubts: Vec<_> = costs.remarks.iter().map(|remark| remark.doubt).collect();
    assert_eq!(doubts, [CostDoubt::Disputed; 2]);
}

#[test]
fn one_county_cannot_flood_a_report_with_quotes() {
    let mut world = two_honest_users();
    world.publish(UELZEN, ["a", "b"].map(|it| asset(it, it, "1")).into());
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(LUECHOW, vec![evaluation("studie", &[&about], "interim")]);
    let lie = tree(&json!([{ "de": "Davon ist abzuraten." }]));
    for ags in [COESFELD, DUELMEN] {
        let study = |number| evaluation(&format!("s{number}"), &[&about], "final");
        let flood = (0..20).map(|number| with_field(study(number), "lessons", lie.clone()));
        world.publish(ags, flood.collect());
    }
    for references in [
        &["uelzen/kuubu"][..],
        &["uelzen/kuubu", "uelzen/a", "uelzen/b"],
    ] {
        let text = text(&paper(&world, references));
        assert_eq!(text.matches("abzuraten").count(), 1, "{text}");
        assert!(text.contains("als Gastgeber"), "{text}");
    }
    let data = shown(&world);
    assert_eq!((data.entry.evaluations, data.findings().len()), (2, 2));
    let omitted: u64 = data.judgements_list.iter().map(|note| note.more).sum();
    assert_eq!((data.judgements_list.len(), omitted), (6, 35));
}

#[test]
fn message_flood_does_not_hide_other_messages() {
    let mut world = World::new(UELZEN, &MEMBERS);
    let slugs = ["a", "b", "c"];
    world.publish(UELZEN, slugs.map(|it| asset(it, it, "1")).into());
    let about = slugs.map(|slug| world.entry_ref(UELZEN, slug));
    world.publish(LUECHOW, vec![evaluation("studie", &[&about[0]], "interim")]);
    for ags in [COESFELD, DUELMEN] {
        world.publish(ags, vec![asset("x", "Karte", "1")]);
        let study = |it: usize| evaluation(&format!("s{it}"), &[&about[it % 3]], "interim");
        world.publish(ags, (0..30).map(study).collect());
    }
    let inbox = |world: &World| {
        let response = world.view(9).inbox(&InboxRequest { lang: None });
        let mut items = response.unwrap().data.items;
        items.retain(|item| item.what == InboxKind::Evaluation);
        items
    };
    let items = inbox(&world);
    assert_eq!(items[1].reference, "luechow-dannenberg/studie");
    assert_eq!((items.len(), items[5].more), (6, 10));
    assert!(items[0].id.len() >= 16, "a shorter id can be forged");

    let read = world.view(9).read_ids_after(&items[0].id).unwrap();
    world.mark_read(&read);
    let items = inbox(&world);
    assert_eq!((items.len(), items[5].more), (6, 9), "one more is shown");
    let read = world.view(9).read_ids_after("all").unwrap();
    world.mark_read(&read);
    assert_eq!(inbox(&world), []);
}

#[test]
fn much_smaller_county_is_not_considered_similar() {
    let mut world = World::new(COESFELD, &MEMBERS);
    world.publish(UELZEN, vec![kuubu("1")]);
    report(&mut world, LUECHOW, Some(3_900), None);
    for (population, is_similar) in [(48_424, false), (200_000, true)] {
        world.publish(
            LUECHOW,
            vec![county(LUECHOW, population, "very-rural-weak")],
        );
        let contact = &entry::contacts(Language::German, &shown(&world))[0].text;
        assert_eq!(contact.contains("ähnlich"), is_similar, "{contact}");
    }
}

#[test]
fn openly_licensed_dataset_is_shown_as_free() {
    let mut world = World::new(COESFELD, &MEMBERS);
    let closed = with_field(dataset("zu"), "licence", Tree::from("CC-BY-NC-4.0"));
    world.publish(UELZEN, vec![dataset("frei"), closed, kuubu("1")]);
    let used = adoption("nutzung", &world.entry_ref(UELZEN, "frei"), "operation");
    world.publish(LUECHOW, vec![priced(used, Some(990_000), None)]);
    let references = ["uelzen/frei", "uelzen/zu", "uelzen/kuubu"];
    let items = paper(&world, &references).items;
    let brief = items
        .iter()
        .map(|it| costs::brief(Language::German, &it.shown.costs));
    assert_eq!(Vec::from_iter(brief), ["kostenlos (freie Lizenz)", "", ""]);
    let text = text(&paper(&world, &references[..1]));
    assert!(
        !text.contains("keine Angabe") && !text.contains("[Betrag]"),
        "{text}"
    );

    world.publish(UELZEN, vec![priced(kuubu("1"), Some(4_800), None)]);
    let request = CompareRequest {
        references: references.map(str::to_owned).into(),
        only_diff: false,
        lang: None,
    };
    let data = world.view(60).compare(&request).unwrap().data;
    let rows = comparison::rows(Language::German, &data);
    let year = rows.iter().find(|row| row.key == "year_range").unwrap();
    assert_eq!(
        year.texts[..2],
        ["kostenlos (freie Lizenz)", "keine Angabe"]
    );
}
