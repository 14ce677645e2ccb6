//! Comparison cells for strategies and programmes, with a field-by-field fallback for other kinds.

use std::collections::BTreeMap;

use kreisnetz_entries::entry::{Entry, EntryRef};
use kreisnetz_entries::language::LangMap;
use kreisnetz_entries::schema;
use kreisnetz_entries::tree::{Tree, TreeMap};
use kreisnetz_entries::vocabulary::{MEASURE_STATE, TOPIC};
use serde_json::Value;

use super::super::QueryView;
use super::{Cells, list, text};

/// Row keys for the number of measures in each state, in vocabulary order.
const BY_STATE: [&str; 4] = [
    "measures_planned",
    "measures_running",
    "measures_done",
    "measures_dropped",
];

impl QueryView {
    pub(super) fn strategy_cells(&self, entry: &Entry, others: &[&Entry]) -> Cells {
        let none = TreeMap::default();
        let body = entry.body().unwrap_or(&none);
        let measures: Vec<&TreeMap> = body
            .items("measures")
            .iter()
            .filter_map(Tree::as_map)
            .collect();
        let goals = body.items("goals").iter().filter_map(Tree::as_map);
        let topics: std::collections::BTreeSet<&str> = goals
            .clone()
            .flat_map(|goal| goal.texts("topics"))
            .collect();
        let budgets: Vec<u64> = measures
            .iter()
            .filter_map(|measure| measure.uint("budget"))
            .collect();
        let shared: Vec<String> = carried(entry)
            .into_iter()
            .filter(|to| others.iter().any(|other| carried(other).contains(to)))
            .map(|(publisher, slug)| self.name_of(&publisher, &slug))
            .collect();
        let mut cells: Cells = vec![
            ("state", text(entry.state())),
            ("period", text(period(body))),
            (
                "approved_by",
                text(
                    body.map("approval")
                        .and_then(|approval| approval.text("body")),
                ),
            ),
            (
                "approved_on",
                text(
                    body.map("approval")
                        .and_then(|approval| approval.text("date")),
                ),
            ),
            ("topics", list(topics.into_iter().map(str::to_owned))),
            ("goals", Value::from(body.items("goals").len())),
            ("measures", Value::from(measures.len())),
        ];
        let mut counts: BTreeMap<&str, u64> = BTreeMap::new();
        for measure in &measures {
            *counts
                .entry(measure.text("state").unwrap_or_default())
                .or_default() += 1;
        }
        cells.extend(
            BY_STATE
                .into_iter()
                .zip(MEASURE_STATE.values())
                .map(|(row, state)| {
                    (
                        row,
                        Value::from(counts.get(state).copied().unwrap_or_default()),
                    )
                }),
        );
        let goals: Vec<&TreeMap> = body
            .items("goals")
            .iter()
            .filter_map(Tree::as_map)
            .collect();
        cells.extend(
            TOPIC
                .values()
                .map(|topic| (topic, of_topic(topic, &goals, &measures))),
        );
        cells.push((
            "budget_cents",
            if budgets.is_empty() {
                Value::Null
            } else {
                Value::from(budgets.iter().sum::<u64>())
            },
        ));
        cells.push(("shared", list(shared)));
        cells
    }

    pub(super) fn programme_cells(&self, entry: &Entry, lang: &str) -> Cells {
        let none = TreeMap::default();
        let body = entry.body().unwrap_or(&none);
        let (funder, terms) = (
            body.map("funder").unwrap_or(&none),
            body.map("terms").unwrap_or(&none),
        );
        let (target, duties) = (
            body.map("target").unwrap_or(&none),
            body.map("duties").unwrap_or(&none),
        );
        let named = funder.text("name").map(str::to_owned);
        let by_ref = || {
            funder
                .map("ref")
                .and_then(EntryRef::of)
                .map(|to| self.target_of(&to))
        };
        let best = |tree: Option<&Tree>| {
            tree.and_then(LangMap::of)
                .and_then(|words| words.best(lang).map(|(_, words)| words.to_owned()))
        };
        let number = |key: &str| terms.uint(key).map_or(Value::Null, Value::from);
        vec![
            ("funder", text(named.or_else(by_ref))),
            ("funder_level", text(funder.text("level"))),
            ("target", text(best(target.get("text")))),
            ("max_cents", number("max_eur")),
            ("max_months", number("max_months")),
            ("projects", number("projects")),
            ("total_cents", number("total_eur")),
            ("own_share_percent", number("own_share_percent")),
            ("period", text(period(body))),
            (
                "focus",
                list(
                    body.items("focus")
                        .iter()
                        .filter_map(|item| best(Some(item))),
                ),
            ),
            ("transfer", text(duties.text("transfer"))),
            ("open_source", text(duties.text("open_source"))),
            ("state", text(entry.state())),
            (
                "call",
                text(
                    body.map("call")
                        .map(|call| between(call.text("opens"), call.text("closes"))),
                ),
            ),
        ]
    }

    /// Returns one row per field, in schema order.
    pub(super) fn field_cells(&self, entry: &Entry) -> Cells {
        let none = TreeMap::default();
        let body = entry.body().unwrap_or(&none);
        let shown = self.body(body);
        let mut cells: Cells = vec![
            ("state", text(entry.state())),
            ("topics", list(entry.topics().map(str::to_owned))),
        ];
        let fields = entry
            .kind()
            .map(|kind| schema::of(kind).body)
            .unwrap_or_default();
        // `stage` is already shown in the `state` row.
        cells.extend(
            fields
                .iter()
                .filter(|field| field.name != "stage")
                .map(|field| {
                    (
                        field.name,
                        shown.get(field.name).cloned().unwrap_or(Value::Null),
                    )
                }),
        );
        cells
    }
}

/// Counts the goals for `topic` and their measures by state, e.g. `goals:2`, `running:1`.
fn of_topic(topic: &str, goals: &[&TreeMap], measures: &[&TreeMap]) -> Value {
    let goals: Vec<&str> = goals
        .iter()
        .filter(|goal| goal.texts("topics").any(|of| of == topic))
        .filter_map(|goal| goal.text("id"))
        .collect();
    if goals.is_empty() {
        return Value::Null;
    }
    let serving: Vec<&&TreeMap> = measures
        .iter()
        .filter(|measure| measure.texts("goals").any(|goal| goals.contains(&goal)))
        .collect();
    let in_state = |state| {
        (
            state,
            serving
                .iter()
                .filter(|measure| measure.text("state") == Some(state))
                .count(),
        )
    };
    let counts = [("goals", goals.len())]
        .into_iter()
        .chain(MEASURE_STATE.values().map(in_state));
    list(
        counts
            .filter(|(_, count)| *count > 0)
            .map(|(what, count)| format!("{what}:{count}")),
    )
}

fn carried(
    entry: &Entry,
) -> std::collections::BTreeSet<(kreisnetz_identity::PublisherId, kreisnetz_entries::Slug)> {
    let measures = entry
        .body()
        .map(|body| body.items("measures"))
        .unwrap_or_default();
    let refs = measures
        .iter()
        .filter_map(Tree::as_map)
        .flat_map(|measure| measure.items("refs"));
    refs.filter_map(Tree::as_map)
        .filter_map(EntryRef::of)
        .map(|to| (to.publisher(), to.slug().clone()))
        .collect()
}

fn period(body: &TreeMap) -> Option<String> {
    let period = body.map("period")?;
    Some(between(period.text("from"), period.text("until")))
}

/// Formats an ISO 8601-1 interval, using `..` for a missing bound.
fn between(from: Option<&str>, until: Option<&str>) -> String {
    format!("{}/{}", from.unwrap_or(".."), until.unwrap_or(".."))
}
