//! `publish --starter`: mirrors the solutions and products that are built into the program.
//!
//! `data/SOURCE.md` describes the tables. An entry does not depend on its publisher, so the copies of all
//! counties are equal, and readers show them as one.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::{Date, date};
use kreisnetz_api::ProblemLevel;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Language, msg};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::task;
use kreisnetz_entries::vocabulary::AssetType;
use serde::Deserialize;
use toml::{Table, Value, toml};

use crate::planner::{Planner, stem};

const SOLUTIONS: &str = include_str!("../data/solutions.tsv");
/// The day of the newest copy with which `SOLUTIONS` was compared.
const SOLUTIONS_AS_OF: Date = date(2026, 8, 22);
const MORE_SOLUTIONS: &str = include_str!("../data/more-solutions.tsv");
/// The day on which `MORE_SOLUTIONS` was listed. Many of its pages are undated.
const MORE_SOLUTIONS_AS_OF: Date = date(2026, 12, 31);
const REPORTED_USES: &str = include_str!("../data/reported-uses.csv");
/// The sources of the starter content and their licences.
pub const NOTICE: &str = include_str!("../data/SOURCE.md");

/// A row of `solutions.tsv` or `more-solutions.tsv`. An empty text means unknown.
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
    /// `None` for software.
    #[serde(default, rename = "type")]
    asset_type: Option<AssetType>,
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
    let mirrors = mirrors(planner.sources.clock.today()).map_err(Failure::internal)?;
    for (name, fields) in mirrors {
        // The prefix keeps the solution's own name free for the county's use of it.
        let short_name = name.split('(').next().unwrap_or_default();
        let slug = stem(&format!("verzeichnis {short_name}"))
            .parse()
            .map_err(Failure::internal)?;

        let before = planner.sources.published(&slug)?;
        let is_own_work = before.is_some_and(|entry| entry.mirror().is_none());
        if is_own_work || planner.is_retired(&slug)? {
            let message = msg!("problem-mirror_withdrawn", %slug);
            planner.report(ProblemLevel::Note, &name, message);
        } else {
            planner.add_fields(&slug, &fields, None)?;
        }
    }
    Ok(())
}

/// Returns the fields of each mirror, by name.
fn mirrors(today: Date) -> Result<BTreeMap<String, Table>, csv::Error> {
    let mut uses: BTreeMap<String, Vec<ReportedUse>> = BTreeMap::new();
    for row in csv::Reader::from_reader(REPORTED_USES.as_bytes()).deserialize() {
        let row: ReportedUse = row?;
        uses.entry(row.product.clone()).or_default().push(row);
    }

    let mut mirrors = BTreeMap::new();
    for (table, as_of) in [
        (SOLUTIONS, SOLUTIONS_AS_OF),
        (MORE_SOLUTIONS, MORE_SOLUTIONS_AS_OF),
    ] {
        for solution in rows(table) {
            let solution = solution?;
            let reported = uses.remove(&solution.name).unwrap_or_default();
            mirrors.insert(
                solution.name.clone(),
                solution.fields(&reported, as_of.min(today)),
            );
        }
    }
    for (name, reported) in uses {
        mirrors.insert(name, product_fields(&reported));
    }
    Ok(mirrors)
}

fn rows(table: &str) -> impl Iterator<Item = csv::Result<Solution>> {
    csv::ReaderBuilder::new()
        .delimiter(b'\t')
        .quoting(false)
        .from_reader(table.as_bytes())
        .into_deserialize()
}

impl Solution {
    fn fields(&self, reported: &[ReportedUse], as_of: Date) -> Table {
        let mut users: BTreeSet<String> = items(&self.used_by).map(str::to_owned).collect();
        users.extend(reported.iter().map(ReportedUse::user));
        let mut sources = vec![self.source.as_str()];
        sources.extend(reported.first().map(|row| row.source.as_str()));
        sources.dedup();
        let mut mirror = mirror(&sources.join(", "), &as_of.to_string(), &self.maker, users);
        insert_known(&mut mirror, "last_activity", &self.last_activity);

        let tasks: Vec<&str> = items(&self.tasks).collect();
        // A summary rarely has the word that staff type for its task, such as "Rufbus".
        let keywords: Vec<&str> = tasks
            .iter()
            .filter_map(|id| task::by_id(id)?.words().next())
            .collect();
        let mut fields = toml! {
            kind = (Kind::Asset.name())
            type = (self.asset_type.unwrap_or(AssetType::Software).value())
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
            let programme = msg!("starter-programme", programme = self.programme);
            let german = Language::German.say(&programme);
            let english = Language::English.say(&programme);
            fields.extend(toml! { description = { de = german, en = english } });
        }

        let mut links = Vec::new();
        if !self.website.is_empty() {
            links.push(toml! { rel = "homepage" url = (self.website.as_str()) });
        }
        for page in items(&self.evidence)
            .filter(|item| item.starts_with("https://") && *item != self.website)
        {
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
