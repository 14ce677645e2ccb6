//! The forms below `/edit/`, sent as a browser would send them.

use kreisnetz_authoring::editing::{Edit, Submission, Values, field_of};
use kreisnetz_authoring::form_values::{to_draft, to_values};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::{self, Field, Origin, SetBy, Shape};
use kreisnetz_entries::task;
use kreisnetz_testworld::entries::product;
use kreisnetz_testworld::world::UELZEN;
use serde_json::{Value, json};

use super::attack::MARKUP;
use super::fake_proposals::{FakeProposals, ID};
use super::html::Element;
use super::invariants;
use super::site::{LANGUAGES, Site};
use kreisnetz_testworld::world::World;

const CHANGE: &str = "/edit/entries/entry";

fn writable_kinds() -> impl Iterator<Item = Kind> {
    let kinds = Kind::ALL.iter().copied();
    kinds.filter(|kind| *kind == Kind::Adoption || schema::of(*kind).origin == Origin::Draft)
}

/// Returns a draft in which every field is set and every list has two rows.
fn full_draft(kind: Kind) -> Value {
    let schema = schema::of(kind);
    let mut fields = [schema::envelope(schema), schema.body.to_vec()].concat();
    // An adoption of an entry has its own address, but the same fields as that of a product.
    fields.retain(|field| field.name != "kind" && (kind, field.name) != (Kind::Adoption, "about"));
    table(&fields, 0)
}

fn table(fields: &[Field], row: usize) -> Value {
    let fields = fields.iter().filter(|field| field.set_by == SetBy::Author);
    fields
        .map(|field| (field.name, example(&field.shape, row)))
        .collect()
}

fn example(shape: &Shape, row: usize) -> Value {
    match shape {
        // The rows are not in the order of their vocabulary.
        Shape::List { element, .. } => json!([example(element, 1), example(element, 0)]),
        Shape::Table(fields) => table(fields, row),
        Shape::LangLine { .. } => {
            json!({ "de": format!("Zeile  {row}"), "en": "A line", "de-simple": MARKUP })
        }
        Shape::LangText { .. } => json!({ "de": "Eins\n\n- zwei  \n- drei", "pl": MARKUP }),
        Shape::Line { .. } | Shape::FilePath => json!(format!("{MARKUP} {row}")),
        Shape::Term(vocabulary) => json!(vocabulary.terms[row].value),
        Shape::Uint { .. } => json!(2020 + row),
        Shape::Euro => json!(["4800.50", "3.00"][row]),
        Shape::Date | Shape::PastDate => json!("2026-03-01"),
        Shape::Task => json!(["rufbus", "from-a-later-release"][row]),
        Shape::Bool => json!(false),
        Shape::Ref(_) => json!(["uelzen/kuubu@1#a b.pdf", "coesfeld/withdrawn"][row]),
        // Munich is the name of a city and of a county.
        Shape::Ags => json!(["09184", "03360"][row]),
        Shape::Spdx => json!("MIT OR GPL-3.0-only"),
        Shape::Url => json!("http://example.org/"),
        Shape::Phone => json!("+49581820"),
        _ => json!(format!("z{row}")),
    }
}

fn values_of(kind: Kind, draft: Value) -> Values {
    to_values(kind, &serde_json::from_value(draft).unwrap())
}

/// Returns the fields that a browser would post for the unchanged form.
fn untouched(page: &Element) -> Vec<(String, String)> {
    let controls = page.all(".editing form")[0].all("*").into_iter();
    let fields = controls.filter_map(|control| {
        let value = match (control.name.as_str(), control.attribute("type")) {
            ("input", Some("radio" | "checkbox")) => control
                .attribute("checked")
                .and(control.attribute("value"))?,
            ("input", _) => control.attribute("value")?,
            ("textarea", _) => &control.text,
            ("select", _) => control
                .all("option")
                .into_iter()
                .find(|option| option.attribute("selected").is_some())?
                .attribute("value")?,
            _ => return None,
        };
        Some((
            control.attribute("name")?.to_owned(),
            value.replace('\n', "\r\n"),
        ))
    });
    fields.collect()
}

/// Fills in and posts the form at `address`. Returns the received edit and the response page.
fn post(site: &Site, address: &str, typed: &[(&str, &str)]) -> (Edit, Element) {
    let page = site.page(address, "de");
    let mut form = Submission {
        fields: untouched(&page),
        uploads: Vec::new(),
    };
    for (name, value) in typed {
        form.fields.retain(|(other, _)| other != name);
        form.fields.push(((*name).to_owned(), (*value).to_owned()));
    }
    let target = page.all(".editing form")[0].attribute("action").unwrap();
    let response = site.send(target, "de", Some(&form));
    let edit = site.service.as_ref().unwrap().posted.lock().unwrap().take();
    (edit.unwrap(), invariants::check(&response))
}

#[test]
fn untouched_form_changes_nothing() {
    let world = World::with_kuubu();
    let mut site = Site::new(&world, 0);
    for kind in writable_kinds() {
        let mut values = values_of(kind, full_draft(kind));
        assert_eq!(
            values_of(kind, json!(to_draft(kind, &values))),
            values,
            "{kind}"
        );

        site.service = Some(FakeProposals::new(kind.name(), values.clone()));
        let (edit, page) = post(&site, CHANGE, &[]);
        values.retain(|name, _| edit.fields.contains(field_of(name)));
        assert!(values.len() > 20, "{kind}");
        assert_eq!(edit.values, values, "{kind}");
        // Saving failed, so the input must still be in the form.
        let shown = untouched(&page).into_iter();
        let shown: Values = shown
            .map(|(name, text)| (name, text.replace('\r', "")))
            .collect();
        for (name, text) in &values {
            let expected = match task::by_id(text) {
                Some(task) if field_of(name) == "tasks" => task.term.label("de"),
                _ => text,
            };
            assert_eq!(shown[name], expected, "{kind} {name}");
        }
    }
}

#[test]
fn proposal_diff_includes_every_field_of_the_draft() {
    let world = World::with_kuubu();
    let mut site = Site::new(&world, 0);
    for (kind, language) in writable_kinds().zip(LANGUAGES.into_iter().cycle()) {
        let draft = full_draft(kind);
        let fields = draft.as_object().unwrap().len();
        site.service = Some(FakeProposals::new(kind.name(), values_of(kind, draft)));
        let page = site.page(&format!("/edit/proposals/{ID}"), language);
        assert_eq!(page.all(".differences ins").len(), fields, "{kind}");
        site.page(&format!("/edit/proposals/{ID}/form"), language);
    }
}

#[test]
fn preview_names_a_missing_licence_and_version() {
    let site = Site::new(&World::with_kuubu(), 0).with_forms();
    let page = site.page(&format!("/edit/proposals/{ID}"), "de");
    let facts = page.all(".change dd");
    assert!(facts[0].text.contains("bei uns nachfragen"));
    assert!(facts[1].text.contains("nicht angegeben"));
}

#[test]
fn preview_lists_contact_details() {
    let site = Site::new(&World::with_kuubu(), 0).with_forms();
    let page = site.page(&format!("/edit/proposals/{ID}"), "de");
    let notices = page.all(".notice");
    assert!(
        notices
            .iter()
            .any(|notice| notice.text.contains("Person: 0581 820000"))
    );
}

#[test]
fn contributing_offers_documents() {
    let site = Site::new(&World::with_kuubu(), 0).with_forms();
    assert!(
        site.page("/edit/", "de")
            .one(".tasks")
            .text
            .contains("Dokument")
    );
}

#[test]
fn truncates_overlong_list_input() {
    let values = Values::from([("keywords".to_owned(), "qq\n".repeat(2_000))]);
    let draft = to_draft(Kind::Service, &values);
    assert!(draft["keywords"].as_array().unwrap().len() < 2_000);
}

#[test]
fn removing_a_form_row_preserves_other_rows() {
    let world = World::with_kuubu();
    let mut site = Site::new(&world, 0);
    let mut draft = full_draft(Kind::Asset);
    site.service = Some(FakeProposals::new(
        "asset",
        values_of(Kind::Asset, draft.clone()),
    ));
    let (edit, _) = post(&site, CHANGE, &[("_op", "remove:links[0]")]);
    let links = json!(to_draft(Kind::Asset, &edit.values))["links"].take();
    assert_eq!(links, json!([draft["links"][1].take()]));
}

#[test]
fn every_form_is_linked_and_well_formed() {
    let world = World::with_kuubu();
    let site = Site::new(&world, 0).with_forms();
    for language in LANGUAGES {
        let pages = site.crawl(&["/edit/"], language, |link| link.starts_with("/edit"));
        for kind in writable_kinds().filter(|kind| *kind != Kind::County) {
            let address = match kind {
                Kind::Adoption => "/edit/use".to_owned(),
                kind => format!("/edit/new/{kind}"),
            };
            assert!(pages.contains_key(&address), "no link leads to {address}");
        }
    }
}

#[test]
fn forms_ask_at_most_eight_questions_and_require_four() {
    let world = World::with_kuubu();
    let mut site = Site::new(&world, 0);
    for kind in writable_kinds() {
        site.service = Some(FakeProposals::new(kind.name(), Values::new()));
        let blank = match kind {
            Kind::Adoption => "/edit/use?ref=uelzen/kuubu".to_owned(),
            kind => format!("/edit/new/{kind}"),
        };
        for address in [&blank, CHANGE] {
            let page = site.page(address, "de");
            let hidden = [page.all(".fold .field"), page.all(".parts .field")].concat();
            let mut questions = page.all(".field");
            questions.retain(|field| !hidden.iter().any(|other| std::ptr::eq(*other, *field)));
            let required = questions.iter().filter(|question| {
                let is_flag =
                    question.all("legend").is_empty() && !question.all(".choices").is_empty();
                !is_flag && !question.text.contains("(freiwillig)")
            });
            let counts = (questions.len(), required.count());
            assert!(
                matches!(counts, (3..=8, 0..=4)),
                "{kind} {address}: {counts:?}"
            );
        }
    }
}

#[test]
fn form_suggests_a_task() {
    let world = World::with_kuubu();
    let site = Site::new(&world, 0).with_forms();
    let offered = |query: &str| {
        let page = site.page(&format!("/edit/new/request?{query}"), "de");
        assert_eq!(page.all("#tasks option").len(), task::all().len());
        let fields: Values = untouched(&page).into_iter().collect();
        fields["tasks[0]"].clone()
    };
    assert_eq!(offered("title=Zweierlei"), "");
    assert_eq!(
        offered("title=Mein+Abfallkalender"),
        "Abfallkalender und Abfall-App"
    );
}

#[test]
fn asset_is_a_shared_service_only_if_it_was_one() {
    let world = World::with_kuubu();
    for (stored, is_offered) in [("guide", false), ("service", true)] {
        let mut site = Site::new(&world, 2);
        let values = values_of(Kind::Asset, json!({ "type": stored }));
        site.service = Some(FakeProposals::new("asset", values));
        let page = site.page(CHANGE, "de");
        let mut options = page.all("option").into_iter();
        assert_eq!(
            options.any(|option| option.attribute("value") == Some("service")),
            is_offered
        );
    }
}

#[test]
fn what_has_no_entry_is_described_as_a_service() {
    let world = World::with_kuubu();
    let site = Site::new(&world, 0).with_forms();
    let page = site.page("/edit/use?q=Zweierlei", "de");
    let link = page.all(".chosen a")[0].attribute("href").unwrap();
    assert!(link.contains("/edit/new/service?title=Zweierlei"), "{link}");
}

#[test]
fn use_form_takes_a_keyword_and_an_estimate() {
    let world = World::with_kuubu();
    let site = Site::new(&world, 0).with_forms();
    let typed = [("tasks[0]", "Schlagloch"), ("costs.yearly", "ca. 5000")];
    let (edit, _) = post(&site, "/edit/use?ref=uelzen/kuubu", &typed);
    let draft = json!(to_draft(Kind::Adoption, &edit.values));
    assert_eq!(draft["tasks"], json!(["maengelmelder"]));
    assert_eq!(
        draft["costs"],
        json!({ "yearly": "5000", "estimate": "true" })
    );
}

#[test]
fn chosen_product_is_shown_by_its_name() {
    let mut world = World::with_kuubu();
    world.publish(UELZEN, vec![product("TEVIS", "Kommunix", "terminvergabe")]);
    let mut site = Site::new(&world, 2);
    let draft = json!({ "about": ["uelzen/verzeichnis-tevis"] });
    site.service = Some(FakeProposals::new("report", values_of(Kind::Report, draft)));
    let page = site.page(CHANGE, "de");
    assert!(page.text.contains("TEVIS"), "{}", page.text);
    assert!(!page.text.contains("Dazu wurde nichts gefunden"));
}
