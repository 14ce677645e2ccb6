//! Our uses as a CSV file with one fixed layout: `adoptions -o` writes it, and `adopt --csv` reads it.
//!
//! A row is one `adopt` call with the cells that differ from the published use. Nothing is
//! remembered: only a row that was exported from the current revision of a use may change it.

mod layout;
mod rows;

use std::collections::BTreeMap;

use csv::{Terminator, WriterBuilder};
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{AdoptRequest, ApiResult, Problem, ProblemLevel, UsesCsv, UsesInput};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_identity::Digest;

use self::layout::{ABOUT, BASE, COLUMNS, Column};
use self::rows::Row;
use crate::adopt::{self, Selection};
use crate::desk::Values;
use crate::planner::{Planner, invalid};
use crate::{Announce, Authoring, PlanSources, blocking, draft_text, form_values};

/// Without it, Excel reads the file as Windows-1252.
const BYTE_ORDER_MARK: &str = "\u{feff}";
/// Number of hexadecimal digits in a revision.
const REVISION_DIGITS: usize = 12;

impl<N: Announce> Authoring<N> {
    /// Returns all our published uses, in the order of their slugs.
    pub async fn uses_csv(&self) -> ApiResult<UsesCsv> {
        let sources = self.sources.clone();
        let text = blocking(move || write(&sources)).await?;
        Ok(self.sources.respond(UsesCsv { text }))
    }
}

fn write(sources: &PlanSources) -> Result<String, Failure> {
    let mut writer = WriterBuilder::new()
        .delimiter(b';')
        .terminator(Terminator::CRLF)
        .from_writer(Vec::from(BYTE_ORDER_MARK));
    let headings = COLUMNS.iter().map(|column| column.heading);
    writer.write_record(headings).map_err(Failure::internal)?;
    for entry in sources.all_published(Kind::Adoption)? {
        let values = exported(sources, &entry);
        let cells = COLUMNS.iter().map(|column| column.write(&values));
        writer.write_record(cells).map_err(Failure::internal)?;
    }

    let bytes = writer.into_inner().map_err(Failure::internal)?;
    String::from_utf8(bytes).map_err(Failure::internal)
}

/// Returns the values of the row for the adoption `entry`.
fn exported(sources: &PlanSources, entry: &Entry) -> Values {
    let fields = draft_text::fields(&sources.store_view.reader, entry);
    let mut values = form_values::to_values(Kind::Adoption, &fields);
    // A row never changes the version in use.
    if let Some(about) = values.get_mut(ABOUT)
        && let Some(pin) = about.find(['@', '#'])
    {
        about.truncate(pin);
    }

    // The revision covers only what a row can revert, so the yearly confirmation outdates no file.
    let cells = COLUMNS.each_ref().map(|column| column.write(&values));
    let revision = Digest::of(cells.join("\0").as_bytes()).to_string();
    let base = format!("{}@{}", entry.slug(), &revision[..REVISION_DIGITS]);
    values.insert(BASE.to_owned(), base);
    values
}

/// Adds the rows of `input`, or their errors, to the plan.
pub(crate) fn add(planner: &mut Planner<'_>, input: &UsesInput) -> Result<(), Failure> {
    let language = input.lang.as_deref().and_then(Language::from_locale);
    let language = language.unwrap_or_default();
    let remark = |level, text: &str| Problem::with_args(level, "", "csv_row", &[("text", text)]);

    let mut problems = std::mem::take(&mut planner.set.problems);
    let warnings = std::mem::take(&mut planner.set.warnings);
    let mut seen = Seen::default();
    for row in rows::parse(input).map_err(invalid)? {
        let mut found = match add_row(planner, &row, &mut seen) {
            Ok(()) => Vec::new(),
            Err(failure) if failure.code() == ErrorCode::DraftInvalid => {
                failure.problems().to_vec()
            }
            Err(failure) if failure.http_status() < 500 => {
                vec![remark(ProblemLevel::Error, &failure.message(language))]
            }
            Err(failure) => return Err(failure),
        };
        found.append(&mut planner.set.problems);
        for warning in planner.set.warnings.drain(..) {
            // These two would name a flag.
            found.push(match warning.slug.as_str() {
                "task_missing" | "task_suggested" => {
                    Problem::with_args(ProblemLevel::Warning, "", "csv_no_task", &[])
                }
                _ => remark(ProblemLevel::Warning, &warning.text(language)),
            });
        }
        problems.extend(
            found
                .into_iter()
                .map(|problem| locate(problem, &input.path, &row)),
        );
    }

    planner.set.problems = problems;
    planner.set.warnings = warnings;
    Ok(())
}

/// Gives `problem` its file, row and column.
fn locate(mut problem: Problem, path: &str, row: &Row) -> Problem {
    path.clone_into(&mut problem.file);
    if let Some(column) = problem.key.as_deref().and_then(Column::by_key) {
        if let Some((allowed, choices)) = problem.args.get_mut("allowed").zip(column.choices()) {
            *allowed = choices;
        }
        problem = problem.with_key(column.heading);
    }
    problem.at(Some(row.line), None)
}

/// The row of each use so far, by its slug or by the reference of what it adopts.
#[derive(Default)]
struct Seen(BTreeMap<String, u32>);

impl Seen {
    /// Fails if an earlier row is about `name` too.
    fn insert(&mut self, name: &str, row: &Row) -> Result<(), Failure> {
        let first = *self.0.entry(name.to_owned()).or_insert(row.line);
        if first != row.line {
            return Err(error("csv_twice", &[("other", &first.to_string())]));
        }
        Ok(())
    }
}

fn add_row(planner: &mut Planner<'_>, row: &Row, seen: &mut Seen) -> Result<(), Failure> {
    match row.get(BASE) {
        Some(base) => add_exported(planner, row, &base, seen),
        None => add_typed(planner, row, seen),
    }
}

/// Applies a row to the use that it was exported from.
fn add_exported(
    planner: &mut Planner<'_>,
    row: &Row,
    base: &str,
    seen: &mut Seen,
) -> Result<(), Failure> {
    let foreign = || error("csv_base", &[("actual", base)]);
    let (slug, _) = base.split_once('@').ok_or_else(foreign)?;
    seen.insert(slug, row)?;
    let slug = slug.parse().map_err(|_| foreign())?;
    let leaf = planner.sources.leaf(&slug)?;
    if leaf.is_none_or(|leaf| leaf.kind() != Kind::Adoption.name()) {
        return Err(foreign());
    }
    let Some(before) = planner.sources.published(&slug)? else {
        planner.report(ProblemLevel::Warning, "", "csv_withdrawn", &[]);
        return Ok(());
    };

    let published = exported(planner.sources, &before);
    let values = changed_values(row, &published);
    if values.is_empty() {
        return Ok(());
    }

    let about = row.get(ABOUT).or_else(|| published.get(ABOUT).cloned());
    let request = request(about.unwrap_or_else(|| slug.to_string()), &values);
    let selection = adopt::select(planner, &request, &values)?;
    if selection.before.as_ref() != Some(&before) {
        return Err(foreign());
    }
    let planned = adopt::add(planner, &request, selection, &values, None, false)?;
    if planned.adoption != before && published[BASE] != base {
        return Err(conflict(
            planner,
            "csv_outdated",
            &before,
            &planned.adoption,
        ));
    }
    Ok(())
}

/// Adds the use in a row that was not exported. It cannot change a published one, since nothing
/// shows that its author has seen that.
fn add_typed(planner: &mut Planner<'_>, row: &Row, seen: &mut Seen) -> Result<(), Failure> {
    let mut values = changed_values(row, &Values::new());
    let about = values.remove(ABOUT);
    if about.is_none() && !values.contains_key("product.name") {
        return Err(error("csv_unnamed", &[]));
    }
    let request = request(about.unwrap_or_default(), &values);
    let selection = adopt::select(planner, &request, &values)?;

    let before = selection.before.clone();
    if let Some((reference, _)) = &selection.entry {
        seen.insert(reference, row)?;
    }
    if let Some(before) = &before {
        seen.insert(before.slug().as_str(), row)?;
    } else if would_revive(planner, &selection, &values)? {
        planner.report(ProblemLevel::Warning, "", "csv_withdrawn", &[]);
        return Ok(());
    }

    let planned = adopt::add(planner, &request, selection, &values, None, false)?;
    match before {
        Some(before) if planned.adoption != before => Err(conflict(
            planner,
            "csv_published",
            &before,
            &planned.adoption,
        )),
        _ => seen.insert(planned.slug.as_str(), row),
    }
}

fn would_revive(
    planner: &Planner<'_>,
    selection: &Selection,
    values: &Values,
) -> Result<bool, Failure> {
    let mut all = selection.defaults.clone();
    all.extend(values.clone());
    if let Some((reference, _)) = &selection.entry {
        all.insert(ABOUT.to_owned(), reference.clone());
    }
    planner.would_revive(&form_values::to_draft(Kind::Adoption, &all))
}

/// Returns the values of the cells that differ from `published`.
fn changed_values(row: &Row, published: &Values) -> Values {
    let mut values = Values::new();
    for (column, cell) in &row.cells {
        if column.field != BASE && !column.is_unchanged(cell, published) {
            values.extend(column.read(cell));
        }
    }
    values
}

fn request(reference: String, values: &Values) -> AdoptRequest {
    AdoptRequest {
        reference,
        stage: values.get("stage").cloned(),
        ..AdoptRequest::default()
    }
}

/// Returns the error `slug`, with the columns in which a row differs from the published use.
fn conflict(planner: &Planner<'_>, slug: &str, before: &Entry, after: &Entry) -> Failure {
    let before = exported(planner.sources, before);
    let after = exported(planner.sources, after);
    let headings: Vec<&str> = COLUMNS
        .iter()
        .filter(|column| column.field != BASE && column.write(&before) != column.write(&after))
        .map(|column| column.heading)
        .collect();
    error(slug, &[("columns", &headings.join(", "))])
}

fn error(slug: &str, args: &[(&str, &str)]) -> Failure {
    invalid(vec![Problem::with_args(
        ProblemLevel::Error,
        "",
        slug,
        args,
    )])
}
