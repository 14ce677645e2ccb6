//! The values that a table can state about a use, in a form in which they can be compared.

use std::collections::BTreeMap;

use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::task::TASKS_MAX;
use toml::{Table, Value};

use super::values;
use crate::desk::Values;
use crate::form_values;

const ESTIMATE: &str = "costs.estimate";
/// The relation of the link that [`Property::Repository`] stands for.
const REPOSITORY: &str = "repository";

/// One value of a use that an import takes or leaves as a whole.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(super) enum Property {
    Url,
    Repository,
    Summary,
    Description,
    Tasks,
    Keywords,
    Stage,
    Provider,
    OperatingModel,
    Procurement,
    ContractUntil,
    Yearly,
    Once,
    Covers,
}

/// Each property with its name and its form input, in the order of the enum.
#[rustfmt::skip]
const PROPERTIES: [(Property, &str, &str); 14] = [
    (Property::Url, "url", "product.url"),
    (Property::Repository, "repository", "links"),
    (Property::Summary, "summary", "summary.de"),
    (Property::Description, "description", "description.de"),
    (Property::Tasks, "tasks", "tasks"),
    (Property::Keywords, "keywords", "keywords"),
    (Property::Stage, "stage", "stage"),
    (Property::Provider, "provider", "provider"),
    (Property::OperatingModel, "operating-model", "operating_model"),
    (Property::Procurement, "procurement", "procurement"),
    (Property::ContractUntil, "contract-until", "contract_until"),
    (Property::Yearly, "yearly", "costs.yearly"),
    (Property::Once, "once", "costs.once"),
    (Property::Covers, "covers", "costs.covers.de"),
];

/// Values by property. The empty text means that there is no value, and a missing property that
/// nothing is known. A list has one item in each line, and an amount is written by [`amount_text`].
pub(super) type Properties = BTreeMap<Property, String>;

impl Property {
    pub(super) const fn name(self) -> &'static str {
        let (_, name, _) = PROPERTIES[self as usize];
        name
    }

    const fn input(self) -> &'static str {
        let (_, _, input) = PROPERTIES[self as usize];
        input
    }
}

/// Formats an amount as `4800.00`, or `ca. 4800.00`.
pub(super) fn amount_text(cents: u64, is_estimate: bool) -> String {
    let prefix = if is_estimate { "ca. " } else { "" };
    format!("{prefix}{}.{:02}", cents / 100, cents % 100)
}

/// Returns all properties of the adoption with these `fields`.
pub(super) fn read(fields: &Table) -> Properties {
    let inputs = form_values::to_values(Kind::Adoption, fields);
    let is_estimate = inputs.get(ESTIMATE).is_some_and(|flag| flag == "true");

    let value = |property: Property| match property {
        Property::Tasks => {
            let ids: Vec<_> = list(fields, "tasks").filter_map(Value::as_str).collect();
            Some(ids.join("\n"))
        }
        Property::Repository => {
            let link = list(fields, "links").find(|link| is_repository(link))?;
            Some(link.get("url")?.as_str()?.to_owned())
        }
        Property::Yearly | Property::Once => {
            let (cents, _) = values::amount(inputs.get(property.input())?)?;
            Some(amount_text(cents, is_estimate))
        }
        _ => inputs.get(property.input()).cloned(),
    };
    PROPERTIES
        .iter()
        .map(|(property, ..)| (*property, value(*property).unwrap_or_default()))
        .collect()
}

/// Sets `properties` in the `fields` of an adoption.
pub(super) fn write(fields: &mut Table, properties: &Properties) {
    let mut inputs = Values::new();
    let mut estimates = Vec::new();
    for (property, value) in properties {
        match property {
            Property::Repository => set_repository(fields, value),
            Property::Tasks if !value.is_empty() => {
                let ids: Vec<&str> = value.lines().collect();
                fields.insert("tasks".into(), ids.into());
            }
            Property::Yearly | Property::Once
                if let Some((cents, is_estimate)) = values::amount(value) =>
            {
                inputs.insert(property.input().into(), amount_text(cents, false));
                estimates.push(is_estimate);
            }
            _ => {
                inputs.insert(property.input().into(), value.clone());
            }
        }
    }
    form_values::patch(Kind::Adoption, fields, &inputs);

    // Both amounts share one mark, which goes with the last of them.
    let costs = fields.get("costs");
    let has_amount = costs.is_some_and(|costs| costs.get("yearly").or(costs.get("once")).is_some());
    if !estimates.is_empty() || !has_amount {
        let mark = if estimates.contains(&true) {
            "true"
        } else {
            ""
        };
        let inputs = Values::from([(ESTIMATE.to_owned(), mark.to_owned())]);
        form_values::patch(Kind::Adoption, fields, &inputs);
    }
}

/// Combines the rows of one use. A property is known only if it is known for each row.
pub(super) fn merge(rows: &[&Properties]) -> Properties {
    let mut merged = Properties::new();
    for (property, ..) in PROPERTIES {
        let known: Option<Vec<&str>> = rows
            .iter()
            .map(|row| row.get(&property).map(String::as_str))
            .collect();
        if let Some(mut texts) = known {
            texts.retain(|text| !text.is_empty());
            merged.insert(property, combine(property, &texts).unwrap_or_default());
        }
    }
    merged
}

fn combine(property: Property, texts: &[&str]) -> Option<String> {
    match property {
        Property::Yearly | Property::Once => {
            let amounts = texts.iter().filter_map(|text| values::amount(text));
            let (cents, is_estimate) =
                amounts.reduce(|(sum, has_estimate), (cents, is_estimate)| {
                    (sum.saturating_add(cents), has_estimate || is_estimate)
                })?;
            Some(amount_text(cents, is_estimate))
        }
        // ISO dates sort like their days.
        Property::ContractUntil => texts.iter().min().map(|day| (*day).to_owned()),
        Property::Tasks => {
            let mut ids = Vec::new();
            for id in texts.iter().flat_map(|text| text.lines()) {
                if ids.len() < TASKS_MAX && !ids.contains(&id) {
                    ids.push(id);
                }
            }
            Some(ids.join("\n"))
        }
        _ => texts.first().map(|text| (*text).to_owned()),
    }
}

fn list<'a>(fields: &'a Table, key: &str) -> impl Iterator<Item = &'a Value> {
    let items = fields.get(key).and_then(Value::as_array);
    items.into_iter().flatten()
}

fn is_repository(link: &Value) -> bool {
    link.get("rel").and_then(Value::as_str) == Some(REPOSITORY)
}

/// Replaces the first link to a repository, and keeps the other links.
fn set_repository(fields: &mut Table, url: &str) {
    let mut links: Vec<Value> = list(fields, "links").cloned().collect();
    if let Some(position) = links.iter().position(is_repository) {
        links.remove(position);
    }
    if !url.is_empty() {
        links.insert(
            0,
            BTreeMap::from([("rel", REPOSITORY), ("url", url)]).into(),
        );
    }

    if links.is_empty() {
        fields.remove("links");
    } else {
        fields.insert("links".into(), links.into());
    }
}
