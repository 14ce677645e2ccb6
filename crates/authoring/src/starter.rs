//! `publish --starter`: mirrors the directory that is built into the program.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::ProblemLevel;
use kreisnetz_api::failure::Failure;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::task;
use serde::Deserialize;
use toml::{Table, toml};

use crate::planner::{Planner, stem};

const DIRECTORY: &str = include_str!("../data/reported-uses.csv");
/// The sources of the directory and their licences.
pub const NOTICE: &str = include_str!("../data/SOURCE.md");

/// A source's statement that a county uses a product.
#[derive(Deserialize)]
struct Row {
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

/// Adds a mirror for each product. One that the county has withdrawn stays withdrawn.
pub(crate) fn add(planner: &mut Planner<'_>) -> Result<(), Failure> {
    let mut products = BTreeMap::<_, Vec<Row>>::new();
    for row in csv::Reader::from_reader(DIRECTORY.as_bytes()).deserialize() {
        let row: Row = row.map_err(Failure::internal)?;
        products.entry(row.product.clone()).or_default().push(row);
    }
    for (name, rows) in products {
        // The prefix keeps the product's own name free for the county's use of it.
        let slug = stem(&format!("verzeichnis {name}"))
            .parse()
            .map_err(Failure::internal)?;
        let before = planner.sources.published(&slug)?;
        if planner.is_retired(&slug)? || before.is_some_and(|it| it.mirror().is_none()) {
            planner.report(
                ProblemLevel::Note,
                &name,
                "mirror_withdrawn",
                &[("slug", slug.as_str())],
            );
        } else {
            planner.add_fields(&slug, &fields(&rows), None)?;
        }
    }
    Ok(())
}

/// Returns the fields of the mirror for the rows of one product.
fn fields(rows: &[Row]) -> Table {
    let Row {
        product,
        vendor,
        url,
        task,
        source,
        as_of,
        ..
    } = &rows[0];
    let mut users = Vec::from_iter(rows.iter().map(|row| match row.operator.as_str() {
        "" => row.county.clone(),
        operator if operator.contains(&row.county) => operator.to_owned(),
        operator => format!("{} ({operator})", row.county),
    }));
    users.sort();
    users.dedup();
    let label = task::by_id(task).map_or(task.as_str(), |it| it.term.label("de"));
    let counties = BTreeSet::from_iter(rows.iter().map(|row| row.county.as_str()));
    let summary = match counties.len() {
        1 => format!("{label}. Laut Quelle im Einsatz bei: {}.", rows[0].county),
        count => format!("{label}. Laut Quelle in {count} Kreisen und Städten im Einsatz."),
    };
    let mut mirror = toml! {
        source = (source.as_str())
        as_of = (as_of.as_str())
        used_by = users
    };
    mirror.extend((!vendor.is_empty()).then(|| ("vendor".into(), vendor.as_str().into())));
    let mut fields = toml! {
        kind = (Kind::Asset.name())
        type = "software"
        title = (product.as_str())
        summary = summary
        tasks = [(task.as_str())]
        mirror = mirror
    };
    if !url.is_empty() {
        fields.extend(toml! { links = [{ rel = "homepage", url = (url.as_str()) }] });
    }
    fields
}
