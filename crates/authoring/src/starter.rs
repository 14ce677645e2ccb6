//! `publish --starter`: mirrors the solutions and products that are built into the program.
//!
//! `data/SOURCE.md` describes the two tables. An entry does not depend on its publisher, so the copies of all
//! counties are equal, and readers show them as one.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::ProblemLevel;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Language, args};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::task;
use serde::Deserialize;
use toml::{Table, Value, toml};

use crate::planner::{Planner, stem};

const SOLUTIONS: &str = include_str!("../data/solutions.tsv");
/// The day of the newest copy with which `SOLUTIONS` was compared.
const SOLUTIONS_AS_OF: &str = "2026-08-22";
const REPORTED_USES: &str = include_str!("../data/reported-uses.csv");
/// The sources of the starter content and their licences.
pub const NOTICE: &str = include_str!("../data/SOURCE.md");

/// A row of `solutions.tsv`. An empty text means unknown.
#[derive(Deserialize)]
struct Solution {
    name: String,
    maker: String,
    /// Task ids, separated by semicolons.
    tasks: String,
    state: String,
    summary_de: String,
    summary_en: String,
    licence: String,
    repository: String,
    website: String,
    programme: String,
    /// The users that the source names, separated by semicolons.
    used_by: String,
    last_activity: String,
    /// The short name of the main source.
    source: String,
    /// All files and pages that the row rests on, separated by semicolons.
    evidence: String,
}

/// A source's statement that a county uses a product.
#[derive(Deserialize)]
struct ReportedUse {
    product: String,
    vendor: String,
    url: String,
    task: String,
    county: String,
    /// The company or office that the source names instead of the county, if any.
    operator: String,
    source: String,
    as_of: String,
}

/// Adds a mirror for each solution and product. One that the county has withdrawn stays withdrawn.
pub(crate) fn add(planner: &mut Planner<'_>) -> Result<(), Failure> {
    for (name, fields) in mirrors().map_err(Failure::internal)? {
        // The prefix keeps the solution's own name free for the county's use of it.
        let short_name = name.split('(').next().unwrap_or_default();
        let slug = stem(&format!("verzeichnis {short_name}"))
            .parse()
            .map_err(Failure::internal)?;

        let before = planner.sources.published(&slug)?;
        let is_own_work = before.is_some_and(|entry| entry.mirror().is_none());
        if is_own_work || planner.is_retired(&slug)? {
            let args = [("slug", slug.as_str())];
            planner.report(ProblemLevel::Note, &name, "mirror_withdrawn", &args);
        } else {
            planner.add_fields(&slug, &fields, None)?;
        }
    }
    Ok(())
}

/// Returns the fields of each mirror, by name.
fn mirrors() -> Result<BTreeMap<String, Table>, csv::Error> {
    let mut uses: BTreeMap<String, Vec<ReportedUse>> = BTreeMap::new();
    for row in csv::Reader::from_reader(REPORTED_USES.as_bytes()).deserialize() {
        let row: ReportedUse = row?;
        uses.entry(row.product.clone()).or_default().push(row);
    }

    let mut mirrors = BTreeMap::new();
    let mut solutions = csv::ReaderBuilder::new()
        .delimiter(b'\t')
        .quoting(false)
        .from_reader(SOLUTIONS.as_bytes());
    for row in solutions.deserialize() {
        let solution: Solution = row?;
        let reported = uses.remove(&solution.name).unwrap_or_default();
        mirrors.insert(solution.name.clone(), solution.fields(&reported));
    }

    for (name, reported) in uses {
        mirrors.insert(name, product_fields(&reported));
    }
    Ok(mirrors)
}

impl Solution {
    fn fields(&self, reported: &[ReportedUse]) -> Table {
        let mut users: BTreeSet<String> = items(&self.used_by).map(str::to_owned).collect();
        users.extend(reported.iter().map(ReportedUse::user));
        let mut sources = vec![self.source.as_str()];
        sources.extend(reported.first().map(|row| row.source.as_str()));
        sources.dedup();
        let mut mirror = mirror(&sources.join(", "), SOLUTIONS_AS_OF, &self.maker, users);
        insert_known(&mut mirror, "last_activity", &self.last_activity);

        let tasks: Vec<&str> = items(&self.tasks).collect();
        // A summary rarely has the word that staff type for its task, such as "Rufbus".
        let keywords: Vec<&str> = tasks
            .iter()
            .filter_map(|id| task::by_id(id)?.words().next())
            .collect();
        let mut fields = toml! {
            kind = (Kind::Asset.name())
            type = "software"
            title = (self.name.as_str())
            summary = { de = (self.summary_de.as_str()), en = (self.summary_en.as_str()) }
            tasks = tasks
            keywords = keywords
            mirror = mirror
        };
        insert_known(&mut fields, "state", &self.state);
        insert_known(&mut fields, "licence", &self.licence);
        insert_known(&mut fields, "repository", &self.repository);

        if !self.programme.is_empty() {
            let programme = args!["programme" => self.programme.as_str()];
            let german = Language::German.text("starter-programme", &programme);
            let english = Language::English.text("starter-programme", &programme);
            fields.extend(toml! { description = { de = german, en = english } });
        }

        let mut links = Vec::new();
        if !self.website.is_empty() {
            links.push(toml! { rel = "homepage" url = (self.website.as_str()) });
        }
        for page in items(&self.evidence).filter(|item| item.starts_with("https://")) {
            links.push(toml! { rel = "other" url = page label = { de = "Quelle", en = "source" } });
        }
        if !links.is_empty() {
            fields.insert("links".into(), links.into());
        }
        fields
    }
}

impl ReportedUse {
    /// Returns the user as the source names it.
    fn user(&self) -> String {
        match self.operator.as_str() {
            "" => self.county.clone(),
            operator if operator.contains(&self.county) => operator.to_owned(),
            operator => format!("{} ({operator})", self.county),
        }
    }
}

/// Returns the fields of a product that is known only from its reported uses.
fn product_fields(uses: &[ReportedUse]) -> Table {
    let first = &uses[0];
    let users = uses.iter().map(ReportedUse::user).collect();
    let mirror = mirror(&first.source, &first.as_of, &first.vendor, users);

    let label = task::label(&first.task, "de");
    let counties: BTreeSet<&str> = uses.iter().map(|row| row.county.as_str()).collect();
    let summary = match counties.len() {
        1 => format!("{label}. Laut Quelle im Einsatz bei: {}.", first.county),
        count => format!("{label}. Laut Quelle in {count} Kreisen und Städten im Einsatz."),
    };

    let mut fields = toml! {
        kind = (Kind::Asset.name())
        type = "software"
        title = (first.product.as_str())
        summary = summary
        tasks = [(first.task.as_str())]
        mirror = mirror
    };
    if !first.url.is_empty() {
        fields.extend(toml! { links = [{ rel = "homepage", url = (first.url.as_str()) }] });
    }
    fields
}

/// Returns the value of the field `mirror`.
fn mirror(source: &str, as_of: &str, vendor: &str, users: BTreeSet<String>) -> Table {
    let mut mirror = toml! {
        source = source
        as_of = as_of
    };
    insert_known(&mut mirror, "vendor", vendor);
    if !users.is_empty() {
        let users = users.into_iter().map(Value::from).collect();
        mirror.insert("used_by".into(), Value::Array(users));
    }
    mirror
}

fn insert_known(table: &mut Table, key: &str, text: &str) {
    if !text.is_empty() {
        table.insert(key.into(), text.into());
    }
}

/// Splits a cell at its semicolons.
fn items(cell: &str) -> impl Iterator<Item = &str> {
    cell.split(';')
        .map(str::trim)
        .filter(|item| !item.is_empty())
}
