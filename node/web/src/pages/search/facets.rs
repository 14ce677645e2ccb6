//! Search filters: URL parameters, labels, and links to set and remove them.

use kreisnetz_api::facets::{Facet, MIN_ADOPTERS};
use kreisnetz_api::{FacetValue, SearchData, SearchRequest};
use kreisnetz_entries::schema;
use kreisnetz_wording::text::{capitalize, line};

use crate::links::Link;
use crate::ui::Ui;

/// Number of groups that are shown at once. The others are folded.
pub(super) const GROUPS_OPEN: usize = 3;

/// Number of values shown while a facet is collapsed.
const VALUES_SHOWN: usize = 6;

/// Fewer hits are read faster than they are narrowed.
const HITS_MIN: u64 = 3;

/// URL parameter that filters by number of adopters.
const PROVEN_PARAMETER: &str = "proven";

/// Value of the `kind` URL parameter that stands for all [`solution_kinds`].
pub(crate) const SOLUTIONS: &str = "solution";

/// Maps URL parameters to index facets.
const FACETS: [(&str, &str); 10] = [
    ("availability", "availability"),
    ("task", "task"),
    ("topic", "topic"),
    ("type", "type"),
    (PROVEN_PARAMETER, MIN_ADOPTERS),
    ("publisher", "publisher"),
    ("land", "land"),
    ("region", "region"),
    ("model", "operating_model"),
    ("audience", "audience"),
];

pub(super) struct Group {
    pub(super) name: String,
    pub(super) first: Vec<Link>,
    pub(super) rest: Vec<Link>,
}

/// Returns the entry kinds that count as solutions.
pub(super) fn solution_kinds() -> Vec<String> {
    let names = schema::names(|schema| schema.adoptable || schema.name == "adoption");
    names.into_iter().map(str::to_owned).collect()
}

/// Adds the filters in the URL to `request`.
pub(super) fn apply_filters(ui: &Ui<'_>, mut request: SearchRequest) -> SearchRequest {
    match ui.parameter("kind") {
        Some(SOLUTIONS) => request.kind = solution_kinds(),
        Some(_) => request.kind = ui.all("kind"),
        None => {}
    }
    for (parameter, facet) in FACETS {
        for value in ui.all(parameter) {
            match value.parse() {
                Ok(count) if parameter == PROVEN_PARAMETER => request.min_adopters = Some(count),
                _ => request.facet.push(format!("{facet}={value}")),
            }
        }
    }
    request
}

/// Returns the active filters as links that remove them.
pub(super) fn active_filters(ui: &Ui<'_>) -> Vec<Link> {
    let filters = [("kind", "kind")].into_iter().chain(FACETS);
    filters
        .filter_map(|(parameter, facet)| {
            let labels: Vec<_> = ui
                .all(parameter)
                .iter()
                .map(|value| label(ui, facet, value))
                .collect();
            (!labels.is_empty())
                .then(|| Link::new(labels.join(", "), ui.with_parameter(parameter, "")))
        })
        .collect()
}

/// Returns the filter links to offer, grouped by facet.
pub(super) fn groups(ui: &Ui<'_>, data: &SearchData) -> Vec<Group> {
    if data.total < HITS_MIN {
        return Vec::new();
    }

    let mut groups = Vec::new();
    if ui.parameter("kind") == Some(SOLUTIONS) {
        groups.extend(group(ui, data, "kind", "kind"));
    }
    for (parameter, facet) in FACETS {
        if ui.parameter(parameter).is_none() {
            groups.extend(group(ui, data, parameter, facet));
        }
    }
    groups
}

/// Returns the links for one facet, or `None` if none of its values would narrow the search.
fn group(ui: &Ui<'_>, data: &SearchData, parameter: &str, facet: &str) -> Option<Group> {
    let mut offered: Vec<&FacetValue> = data.facets.get(facet)?.iter().collect();
    offered.retain(|facet_value| facet_value.count < data.total);
    if parameter == "kind" {
        let kinds = solution_kinds();
        offered.retain(|kind| kinds.contains(&kind.value));
    } else if parameter == PROVEN_PARAMETER {
        offered.retain(|facet_value| ["1", "3", "10"].contains(&facet_value.value.as_str()));
    }
    if offered.is_empty() {
        return None;
    }

    let mut links = offered.into_iter().map(|facet_value| {
        let link = Link::new(
            label(ui, facet, &facet_value.value),
            ui.with_parameter(parameter, &facet_value.value),
        );
        match parameter {
            // One hit can stand for several kinds, so these counts would not add up.
            "kind" => link,
            _ => link.note(ui.number(facet_value.count)),
        }
    });
    let first = links.by_ref().take(VALUES_SHOWN).collect();
    Some(Group {
        name: ui.say(&format!("web-facet-{parameter}")),
        first,
        rest: links.collect(),
    })
}

fn label(ui: &Ui<'_>, facet: &str, value: &str) -> String {
    let known = match (facet, value) {
        ("publisher", _) => ui.member(value).map(|member| line(&member.name)),
        ("kind", SOLUTIONS) => Some(ui.say("web-solutions")),
        ("kind", "asset") => Some(ui.say("web-kind-asset")),
        (MIN_ADOPTERS, _) => value
            .parse::<u64>()
            .ok()
            .map(|count| ui.fill("web-proven-by", count)),
        _ => Facet::by_name(facet)
            .and_then(|facet| facet.label(ui.language.tag(), value))
            .map(capitalize),
    };
    known.unwrap_or_else(|| value.to_owned())
}
