//! Comparison cells for strategies and programmes, with a field-by-field fallback for other kinds.

use std::collections::BTreeSet;

use kreisnetz_api::FactValue::{self, Cents, Day, Json, Number, Period, State, Tally};
use kreisnetz_entries::entry::{Entry, EntryRef};
use kreisnetz_entries::language::LangMap;
use kreisnetz_entries::tree::{Tree, TreeMap};
use kreisnetz_entries::vocabulary::{DUTY, FUNDER_LEVEL, MEASURE_STATE, TOPIC};
use kreisnetz_entries::{Slug, schema};
use kreisnetz_identity::PublisherId;

use super::{Cells, count, term, terms, texts};
use crate::QueryView;

/// Keys of the comparison rows that show how many of a strategy's measures are in each state.
const MEASURE_STATE_KEYS: [&str; 4] = [
    "measures_planned",
    "measures_running",
    "measures_done",
    "measures_dropped",
];

impl QueryView {
    pub(super) fn strategy_cells(&self, entry: &Entry, others: &[&Entry]) -> Cells {
        let (goals, measures) = (tables(entry, "goals"), tables(entry, "measures"));
        let topics: BTreeSet<_> = goals.iter().flat_map(|goal| goal.texts("topics")).collect();
        let budgets = measures.iter().filter_map(|measure| measure.uint("budget"));
        let theirs: BTreeSet<_> = others.iter().flat_map(|it| measure_refs(it)).collect();
        let shared = measure_refs(entry).into_iter();
        let shared = (shared.filter(|target| theirs.contains(target)))
            .map(|(publisher, slug)| self.qualified_name(&publisher, &slug));
        let approval = table(entry, "approval");
        let approved_by = approval.and_then(|approval| approval.text("body"));
        let mut cells = vec![
            ("state", state(entry)),
            ("period", period(table(entry, "period"), "from", "until")),
            ("approved_by", approved_by.map(FactValue::text)),
            ("approved_on", date(approval, "date").map(Day)),
            ("topics", terms(&TOPIC, topics)),
            ("goals", count(goals.len())),
            ("measures", count(measures.len())),
        ];
        for (key, state) in MEASURE_STATE_KEYS.into_iter().zip(MEASURE_STATE.values()) {
            cells.push((key, count(count_in_state(&measures, state))));
        }
        for topic in TOPIC.values() {
            cells.push((topic, topic_tallies(topic, &goals, &measures)));
        }
        cells.push(("budget_cents", budgets.reduce(|a, b| a + b).map(Cents)));
        cells.push(("shared", texts(shared)));
        cells
    }

    pub(super) fn programme_cells(&self, entry: &Entry, lang: &str) -> Cells {
        let text = |name, key| table(entry, name)?.text(key);
        let number = |key| table(entry, "terms")?.uint(key);
        let translated = |tree: &Tree| Some(LangMap::from_tree(tree)?.best(lang)?.1.to_owned());
        let funder = text("funder", "name").map(str::to_owned).or_else(|| {
            let reference = EntryRef::from_map(table(entry, "funder")?.map("ref")?)?;
            Some(self.target_name(&reference))
        });
        let target = table(entry, "target").and_then(|target| translated(target.get("text")?));
        let focus = entry.body().into_iter().flat_map(|it| it.items("focus"));
        vec![
            ("funder", funder.map(FactValue::text)),
            ("funder_level", term(&FUNDER_LEVEL, text("funder", "level"))),
            ("target", target.map(FactValue::text)),
            ("max_cents", number("max_eur").map(Cents)),
            ("max_months", number("max_months").map(Number)),
            ("projects", number("projects").map(Number)),
            ("total_cents", number("total_eur").map(Cents)),
            ("own_share_percent", number("own_share_percent").map(Number)),
            ("period", period(table(entry, "period"), "from", "until")),
            ("focus", texts(focus.filter_map(translated))),
            ("transfer", term(&DUTY, text("duties", "transfer"))),
            ("open_source", term(&DUTY, text("duties", "open_source"))),
            ("state", state(entry)),
            ("call", period(table(entry, "call"), "opens", "closes")),
        ]
    }

    /// Returns one row per field, in schema order.
    pub(super) fn field_cells(&self, entry: &Entry) -> Cells {
        let mut body = entry.body().map(|body| self.body(body)).unwrap_or_default();
        let mut cells = vec![
            ("state", state(entry)),
            ("topics", terms(&TOPIC, entry.topics())),
        ];
        let fields = entry.kind().map_or(&[][..], |kind| schema::of(kind).body);
        // `stage` is already shown in the `state` row.
        for field in fields.iter().filter(|field| field.name != "stage") {
            cells.push((field.name, body.remove(field.name).map(Json)));
        }
        cells
    }
}

/// Counts a strategy's goals on `topic`. Also counts the measures for those goals, by state.
fn topic_tallies(topic: &str, goals: &[&TreeMap], measures: &[&TreeMap]) -> Option<FactValue> {
    let goals: Vec<&str> = goals
        .iter()
        .filter(|goal| goal.texts("topics").any(|other| other == topic))
        .filter_map(|goal| goal.text("id"))
        .collect();
    let mut measures = measures.to_vec();
    measures.retain(|measure| measure.texts("goals").any(|goal| goals.contains(&goal)));
    let states = MEASURE_STATE.values();
    let tallies = [("goals", goals.len())]
        .into_iter()
        .chain(states.map(|state| (state, count_in_state(&measures, state))))
        .filter(|(_, count)| *count > 0);
    FactValue::list(tallies.map(|(what, count)| Tally {
        what: what.to_owned(),
        count: count as u64,
    }))
}

fn count_in_state(measures: &[&TreeMap], state: &str) -> usize {
    let states = measures.iter().filter_map(|measure| measure.text("state"));
    states.filter(|other| *other == state).count()
}

/// Returns the entries that implement a strategy's measures.
fn measure_refs(entry: &Entry) -> BTreeSet<(PublisherId, Slug)> {
    tables(entry, "measures")
        .into_iter()
        .flat_map(|measure| measure.items("refs"))
        .filter_map(|item| EntryRef::from_map(item.as_map()?))
        .map(|to| (to.publisher(), to.slug().clone()))
        .collect()
}

fn table<'a>(entry: &'a Entry, key: &str) -> Option<&'a TreeMap> {
    entry.body()?.map(key)
}

fn tables<'a>(entry: &'a Entry, key: &str) -> Vec<&'a TreeMap> {
    let items = entry.body().map(|body| body.items(key)).unwrap_or_default();
    items.iter().filter_map(Tree::as_map).collect()
}

fn state(entry: &Entry) -> Option<FactValue> {
    Some(State(entry.state()?.to_owned()))
}

fn date(table: Option<&TreeMap>, key: &str) -> Option<kreisnetz_api::Day> {
    table?.text(key)?.parse().ok()
}

fn period(table: Option<&TreeMap>, from: &str, until: &str) -> Option<FactValue> {
    table.map(|_| Period {
        from: date(table, from),
        until: date(table, until),
    })
}
