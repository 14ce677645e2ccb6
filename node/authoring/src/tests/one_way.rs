//! Flags, forms and files give the same entry, and their previews show all of it.

use std::collections::BTreeMap;

use proptest::prelude::*;

use super::proposals::{offices, use_of_mirror};
use super::*;

/// Returns the values in `tree` by path, except those that the program sets for every entry.
fn leaves(path: &str, value: &serde_json::Value, found: &mut BTreeMap<String, String>) {
    match value {
        serde_json::Value::Object(map) => {
            for (key, value) in map {
                leaves(
                    format!("{path}.{key}").trim_start_matches('.'),
                    value,
                    found,
                );
            }
        }
        value => drop(found.insert(path.to_owned(), value.to_string())),
    }
}

fn signed_values(entry: &Entry) -> BTreeMap<String, String> {
    let mut found = BTreeMap::new();
    let value: ciborium::Value = ciborium::from_reader(entry.bytes()).unwrap();
    leaves("", &serde_json::to_value(value).unwrap(), &mut found);
    found.retain(|key, _| !["kind", "slug", "issued", "modified", "v"].contains(&key.as_str()));
    found
        .into_iter()
        .map(|(key, value)| (key.replace("body.", ""), value))
        .collect()
}

/// A fact with its name in a form, and its value.
type Fact = (&'static str, String);

fn facts() -> impl Strategy<Value = Vec<Fact>> {
    let fact = |name, pattern: &'static str| pattern.prop_map(move |value| (name, value));
    let optional = [
        fact(
            "summary.de",
            "(Akten|Räume|Bürger\\*innen) (führen|buchen, planen)",
        ),
        fact("provider", "(Rechenzentrum|Zweckverband) (Heide|Weser-Ems)"),
        fact("operating_model", "saas|self-hosted|it-provider"),
        fact("costs.once", "[1-9][0-9]{0,5}"),
        fact("costs.yearly", "[1-9]\\.[0-9]{3},[0-9]{2}( €)?"),
        fact("tasks[0]", "rufbus|terminvergabe"),
    ];
    let required = [fact("stage", "operation|Einführung|interest")];
    (required, optional.map(proptest::option::of)).prop_map(|(required, optional)| {
        required
            .into_iter()
            .chain(optional.into_iter().flatten())
            .collect()
    })
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]

    #[test]
    fn same_facts_give_the_same_previewed_entry(facts in facts()) {
        let [office] = offices(["uelzen"]);
        let action = use_of_mirror(&office);
        let node = &office.node;
        let value = |name: &str| facts.iter().find(|fact| fact.0 == name).map(|fact| fact.1.clone());
        let flags = AdoptRequest {
            reference: "uelzen/spiegel".into(),
            summary: value("summary.de"),
            stage: value("stage"),
            provider: value("provider"),
            operating_model: value("operating_model"),
            cost_once: value("costs.once"),
            cost_year: value("costs.yearly"),
            tasks: value("tasks[0]").into_iter().collect(),
            ..AdoptRequest::default()
        };
        let shown = office.runtime.block_on(node.authoring.adopt(AdoptRequest { dry_run: true, ..flags.clone() })).unwrap().data.publication;
        office.runtime.block_on(node.authoring.adopt(AdoptRequest { shown: Some(shown.shown.clone()), ..flags })).unwrap();
        let slug = shown.changes[0].reference.replace("uelzen/", "");
        let take = || {
            let entry = own_entry(node, &slug);
            office.runtime.block_on(node.undo()).unwrap();
            entry
        };
        let entry = take();
        let signed = signed_values(&entry);
        let mut previews = vec![shown];

        let lines = facts.iter().map(|(name, value)| match *name {
            "tasks[0]" => format!("tasks = [{value:?}]\n"),
            name => format!("{name} = {value:?}\n"),
        });
        let fields: String = lines.collect();
        let product = "product = { name = 'Wahlfix', vendor = 'Nord AG' }";
        node.write(&slug, &format!("kind = \"adoption\"\n{product}\n{fields}"));
        let (request, _) = node.stage(&slug);
        let shown = office.runtime.block_on(node.authoring.publish(PublishRequest { dry_run: true, ..request.clone() })).unwrap().data;
        office.runtime.block_on(node.authoring.publish(PublishRequest { shown: Some(shown.shown.clone()), ..request })).unwrap();
        prop_assert_eq!(&take(), &entry);
        previews.push(shown);
        for preview in previews {
            let mut found = BTreeMap::new();
            for field in &preview.changes[0].fields {
                leaves(&field.field, &serde_json::to_value(&field.after).unwrap(), &mut found);
            }
            found.remove("modified");
            prop_assert_eq!(&found, &signed);
        }

        let typed: Vec<_> = facts.iter().map(|fact| (fact.0, fact.1.as_str())).collect();
        let page = office.publish(&action, &typed, &[]);
        prop_assert_eq!(&take(), &entry);
        for key in signed.keys() {
            prop_assert!(page.changes[0].values_after.keys().any(|name| name.starts_with(key)), "{key}");
        }
    }
}
