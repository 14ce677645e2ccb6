//! Search filters: URL parameters, labels, and links to set and remove them.

use kreisnetz_api::facets::{Facet, MIN_ADOPTERS};
use kreisnetz_api::i18n::{Label, msg};
use kreisnetz_api::{FacetValue, SearchData, SearchRequest};
use kreisnetz_entries::kind::Kind;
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

/// Value of the `kind` URL parameter that stands for all [`solution_kinds`].
pub(crate) const SOLUTIONS: &str = "solution";

/// A way to narrow the search.
#[derive(Clone, Copy, Eq, Label, PartialEq)]
#[label(heading = "web-facet-{}")]
enum Filter {
    Kind,
    Availability,
    Task,
    Topic,
    Type,
    /// By the number of adopters.
    Proven,
    Publisher,
    Land,
    Region,
    Model,
    Audience,
}

/// All filters but the kind, which the tabs choose.
const FILTERS: [Filter; 10] = [
    Filter::Availability,
    Filter::Task,
    Filter::Topic,
    Filter::Type,
    Filter::Proven,
    Filter::Publisher,
    Filter::Land,
    Filter::Region,
    Filter::Model,
    Filter::Audience,
];

impl Filter {
    /// Returns the filter's name in a URL.
    const fn parameter(self) -> &'static str {
        match self {
            Self::Kind => "kind",
            Self::Availability => "availability",
            Self::Task => "task",
            Self::Topic => "topic",
            Self::Type => "type",
            Self::Proven => "proven",
            Self::Publisher => "publisher",
            Self::Land => "land",
            Self::Region => "region",
            Self::Model => "model",
            Self::Audience => "audience",
        }
    }

    /// Returns the filter's name in the index.
    const fn facet(self) -> &'static str {
        match self {
            Self::Proven => MIN_ADOPTERS,
            Self::Model => "operating_model",
            _ => self.parameter(),
        }
    }
}

pub(super) struct Group {
    pub(super) name: String,
    pub(super) first: Vec<Link>,
    pub(super) rest: Vec<Link>,
}

/// Returns the entry kinds that count as solutions.
pub(super) fn solution_kinds() -> Vec<String> {
    let names = schema::names(|schema| schema.adoptable);
    names.into_iter().map(str::to_owned).collect()
}

/// Adds the filters in the URL to `request`.
pub(super) fn apply_filters(ui: &Ui<'_>, mut request: SearchRequest) -> SearchRequest {
    match ui.parameter("kind") {
        Some(SOLUTIONS) => request.kind = solution_kinds(),
        Some(_) => request.kind = ui.all("kind"),
        None => {}
    }
    for filter in FILTERS {
        for value in ui.all(filter.parameter()) {
            match value.parse() {
                Ok(count) if filter == Filter::Proven => request.min_adopters = Some(count),
                _ => request.facet.push(format!("{}={value}", filter.facet())),
            }
        }
    }
    request
}

/// Returns the active filters as links that remove them.
pub(super) fn active_filters(ui: &Ui<'_>) -> Vec<Link> {
    let filters = [Filter::Kind].into_iter().chain(FILTERS);
    filters
        .filter_map(|filter| {
            let labels: Vec<_> = ui
                .all(filter.parameter())
                .iter()
                .map(|value| label(ui, filter, value))
                .collect();
            (!labels.is_empty())
                .then(|| Link::new(labels.join(", "), ui.with_parameter(filter.parameter(), "")))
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
        groups.extend(group(ui, data, Filter::Kind));
    }
    for filter in FILTERS {
        if ui.parameter(filter.parameter()).is_none() {
            groups.extend(group(ui, data, filter));
        }
    }
    groups
}

/// Returns the links for one facet, or `None` if none of its values would narrow the search.
fn group(ui: &Ui<'_>, data: &SearchData, filter: Filter) -> Option<Group> {
    let mut offered: Vec<&FacetValue> = data.facets.get(filter.facet())?.iter().collect();
    offered.retain(|facet_value| facet_value.count < data.total);
    if filter == Filter::Kind {
        let kinds = solution_kinds();
        offered.retain(|kind| kinds.contains(&kind.value));
    } else if filter == Filter::Proven {
        offered.retain(|facet_value| ["1", "3", "10"].contains(&facet_value.value.as_str()));
    }
    if offered.is_empty() {
        return None;
    }

    let mut links = offered.into_iter().map(|facet_value| {
        let link = Link::new(
            label(ui, filter, &facet_value.value),
            ui.with_parameter(filter.parameter(), &facet_value.value),
        );
        match filter {
            // One hit can stand for several kinds, so these counts would not add up.
            Filter::Kind => link,
            _ => link.note(ui.number(facet_value.count)),
        }
    });
    let first = links.by_ref().take(VALUES_SHOWN).collect();
    Some(Group {
        name: ui.say(filter.heading()),
        first,
        rest: links.collect(),
    })
}

fn label(ui: &Ui<'_>, filter: Filter, value: &str) -> String {
    let known = match (filter, value) {
        (Filter::Publisher, _) => ui.member(value).map(|member| line(&member.name)),
        (Filter::Kind, SOLUTIONS) => Some(ui.say(msg!("web-solutions"))),
        (Filter::Kind, kind) if kind == Kind::Asset.name() => Some(ui.say(msg!("web-kind-asset"))),
        (Filter::Proven, _) => value
            .parse::<u64>()
            .ok()
            .map(|count| ui.say(msg!("web-proven-by", value = count))),
        _ => Facet::by_name(filter.facet())
            .and_then(|facet| facet.label(ui.language, value))
            .map(capitalize),
    };
    known.unwrap_or_else(|| value.to_owned())
}
