//! One county has a limited share of the findings and messages.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{CompareRequest, InboxKind, InboxRequest, ShowData, ShowRequest};
use kreisnetz_catalog::Change;
use kreisnetz_entries::tree::Tree;
use kreisnetz_testworld::entries::with_envelope;
use kreisnetz_wording::comparison;
use serde_json::json;

use kreisnetz_testworld::entries::{
    adoption, asset, county, dataset, evaluation, kuubu, tree, with_field,
};
use kreisnetz_testworld::world::{COESFELD, LUECHOW, UELZEN, World};

const NEUSTADT: &str = "09374";
const MEMBERS: [&str; 4] = [UELZEN, COESFELD, LUECHOW, NEUSTADT];

fn priced(change: Change, euros: u64) -> Change {
    with_field(change, "costs", tree(&json!({ "yearly": euros * 100 })))
}

fn report(world: &mut World, ags: &str, euros: u64) {
    let used = adoption("nutzung", &world.entry_ref(UELZEN, "kuubu"), "operation");
    world.publish(ags, vec![priced(used, euros)]);
}

fn shown(world: &World) -> ShowData {
    let request = ShowRequest {
        reference: "uelzen/kuubu".to_owned(),
        ..ShowRequest::default()
    };
    world.view(60).show(&request).unwrap().data
}

/// Creates a network with two adopters that pay 3,900 and 4,800 euros a year.
fn two_honest_users() -> World {
    let mut world = World::new(UELZEN, &MEMBERS);
    world.publish(UELZEN, vec![kuubu("1")]);
    report(&mut world, LUECHOW, 3_900);
    report(&mut world, NEUSTADT, 4_800);
    world
}

#[test]
fn one_county_cannot_flood_a_report_with_quotes() {
    let mut world = two_honest_users();
    world.publish(UELZEN, ["a", "b"].map(|slug| asset(slug, slug, "1")).into());
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(LUECHOW, vec![evaluation("studie", &[&about])]);
    let lie = tree(&json!({ "de": "Davon ist abzuraten." }));
    let study = |number| evaluation(&format!("s{number}"), &[&about]);
    let flood = (0..40).map(|number| with_envelope(study(number), "summary", lie.clone()));
    world.publish(COESFELD, flood.collect());
    let data = shown(&world);
    assert_eq!((data.entry.evaluations, data.findings().0.len()), (2, 2));
    let omitted: u64 = data.reports_list.iter().map(|note| note.more).sum();
    assert_eq!((data.reports_list.len(), omitted), (6, 35));
}

#[test]
fn message_flood_does_not_hide_other_messages() {
    let mut world = World::new(UELZEN, &MEMBERS);
    let slugs = ["a", "b", "c"];
    world.publish(UELZEN, slugs.map(|slug| asset(slug, slug, "1")).into());
    let about = slugs.map(|slug| world.entry_ref(UELZEN, slug));
    world.publish(LUECHOW, vec![evaluation("studie", &[&about[0]])]);
    world.publish(COESFELD, vec![asset("x", "Karte", "1")]);
    let study = |number: usize| evaluation(&format!("s{number}"), &[&about[number % 3]]);
    world.publish(COESFELD, (0..60).map(study).collect());
    let inbox = |world: &World| {
        let response = world.view(9).inbox(&InboxRequest {
            lang: Language::default(),
        });
        let mut items = response.unwrap().data.items;
        items.retain(|item| item.what() == InboxKind::Report);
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
    for (ags, is_similar) in [(LUECHOW, false), ("08336", true)] {
        let mut world = World::new(COESFELD, &[UELZEN, COESFELD, ags]);
        world.publish(UELZEN, vec![kuubu("1")]);
        world.publish(ags, vec![county(200_000)]);
        report(&mut world, ags, 3_900);
        let user = &shown(&world).adopters_list[0];
        assert_eq!(user.distance.is_some(), is_similar, "{user:?}");
    }
}

#[test]
fn openly_licensed_dataset_is_shown_as_free() {
    let mut world = World::new(COESFELD, &MEMBERS);
    let closed = with_field(dataset("zu"), "licence", Tree::from("CC-BY-NC-4.0"));
    world.publish(UELZEN, vec![dataset("frei"), closed, kuubu("1")]);

    let references = ["uelzen/frei", "uelzen/zu", "uelzen/kuubu"];
    let items = references.map(|reference| super::output::show(&world, reference));
    let are_free: Vec<_> = items.iter().map(|item| item.costs.is_free).collect();
    assert_eq!(are_free, [true, false, false]);
    report(&mut world, LUECHOW, 4_800);
    let request = CompareRequest {
        references: references.map(str::to_owned).into(),
        only_diff: false,
        lang: Language::default(),
    };
    let data = world.view(60).compare(&request).unwrap().data;
    let rows = comparison::rows(Language::German, &data);
    let year = rows.iter().find(|row| row.key.name() == "year").unwrap();
    assert_eq!(
        year.texts[..2],
        ["kostenlos (freie Lizenz)", "keine Angabe"]
    );
}
