//! Builds adoption entries. An update changes only the fields set in the request.
//!
//! The entry is edited as a tree decoded from its signed bytes, so all other fields keep their
//! exact values.

use jiff::civil::Date;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{AdoptRequest, choice};
use kreisnetz_entries::entry::{Entry, EntryRef, ManifestSummary};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::lifecycle::ADOPTION;
use kreisnetz_entries::schema::VERSION;
use kreisnetz_entries::tree::{Tree, TreeMap};
use kreisnetz_entries::vocabulary::{ENDED_REASON, OPERATING_MODEL, STAGE, Vocabulary};
use kreisnetz_entries::{Slug, lenient, person, text};

/// Maximum number of cost items in an adoption.
const COSTS_MAX: usize = 8;
/// Maximum effort in person-days.
const EFFORT_DAYS_MAX: u64 = 5000;

/// The entry to adopt.
pub(super) struct AdoptionTarget {
    pub(super) about: EntryRef,
    /// Adopted version, if known.
    pub(super) version: Option<String>,
    /// Version that the publisher currently offers.
    pub(super) offered: Option<String>,
    pub(super) files: Option<ManifestSummary>,
    /// Only set for assets.
    pub(super) licence: Option<String>,
    /// Requirements that an adopter must meet.
    pub(super) needs: Option<String>,
    /// Whether the publisher has recalled the entry.
    pub(super) recalled: bool,
    pub(super) discontinued: bool,
}

/// Validated fields of an adoption request.
pub(super) struct AdoptOptions {
    pub(super) stage: Option<String>,
    operating_model: Option<String>,
    ended_reason: Option<String>,
    note: Option<String>,
    once_cents: Option<u64>,
    year_cents: Option<u64>,
    effort_days: Option<u64>,
    pub(super) update: bool,
    pub(super) despite_recall: bool,
    /// The user's language, if known.
    pub(super) lang: Option<String>,
}

impl AdoptOptions {
    pub(super) fn from_request(request: &AdoptRequest) -> Result<Self, Failure> {
        if request
            .effort_days
            .is_some_and(|days| days > EFFORT_DAYS_MAX)
        {
            return Err(invalid_value(
                "--effort-days",
                &request.effort_days.unwrap_or_default().to_string(),
                &format!("0..{EFFORT_DAYS_MAX}"),
            ));
        }
        if let Some(note) = &request.note {
            reject_personal_data(note)?;
        }
        Ok(Self {
            stage: parse_term("--stage", request.stage.as_deref(), &STAGE)?,
            operating_model: parse_term(
                "--operating-model",
                request.operating_model.as_deref(),
                &OPERATING_MODEL,
            )?,
            ended_reason: parse_term(
                "--ended-reason",
                request.ended_reason.as_deref(),
                &ENDED_REASON,
            )?,
            note: request
                .note
                .as_deref()
                .map(text::normalise)
                .filter(|note| !note.is_empty()),
            once_cents: parse_amount("--cost-once", request.cost_once.as_deref())?,
            year_cents: parse_amount("--cost-year", request.cost_year.as_deref())?,
            effort_days: request.effort_days,
            update: request.update,
            despite_recall: request.despite_recall,
            lang: request.lang.clone(),
        })
    }
}

/// Rejects a note that contains a personal name or a phone number. A warning would come too late,
/// because notes are signed without review.
fn reject_personal_data(note: &str) -> Result<(), Failure> {
    let number = || {
        let first = person::find_phone_numbers(note).into_iter().next()?;
        Some(note[first].to_owned())
    };
    match person::name_in_text(note).or_else(number) {
        Some(found) => Err(Failure::new(ErrorCode::Usage)
            .detail("personal_note")
            .with("value", found)),
        None => Ok(()),
    }
}

fn parse_term(
    flag: &str,
    value: Option<&str>,
    vocabulary: &Vocabulary,
) -> Result<Option<String>, Failure> {
    value
        .map(|value| choice::term(flag, value, vocabulary).map(str::to_owned))
        .transpose()
}

fn parse_amount(flag: &str, value: Option<&str>) -> Result<Option<u64>, Failure> {
    let read = |text: &str| {
        lenient::cents(text).ok_or_else(|| {
            Failure::new(ErrorCode::Usage)
                .detail("amount")
                .with("flag", flag)
                .with("value", text)
        })
    };
    value.map(read).transpose()
}

fn invalid_value(flag: &str, value: &str, allowed: &str) -> Failure {
    Failure::new(ErrorCode::Usage)
        .detail("values")
        .with("flag", flag)
        .with("value", value)
        .with("allowed", allowed)
}

/// Builds the tree of the new or updated adoption. The caller validates it.
pub(super) fn build_entry(
    slug: &Slug,
    adopted: &AdoptionTarget,
    before: Option<&Entry>,
    options: &AdoptOptions,
    today: Date,
) -> Result<TreeMap, Failure> {
    let mut root = match before {
        Some(entry) => entry.root().clone(),
        None => new_root(slug, today),
    };
    let mut body = root.map("body").cloned().unwrap_or_default();
    body.insert("about", adopted.about.to_tree());
    match &adopted.version {
        Some(version) => body.insert("version", Tree::from(version.as_str())),
        None => body.remove("version"),
    };
    let stage_before = before.and_then(Entry::state);
    let stage = options
        .stage
        .as_deref()
        .or(stage_before)
        .unwrap_or("interest");
    set_stage(&mut body, stage_before, stage, today)?;
    set_end(&mut body, stage, options)?;
    if let Some(model) = &options.operating_model {
        body.insert("operating_model", Tree::from(model.as_str()));
    }
    if let Some(note) = &options.note {
        body.insert("note", german_text(note));
    }
    if let Some(days) = options.effort_days {
        body.insert("effort_days", Tree::Uint(days));
    }
    set_cost(&mut body, "one-off", options.once_cents, today)?;
    set_cost(&mut body, "per-year", options.year_cents, today)?;
    root.insert("body", Tree::Map(body));
    let unchanged = before.is_some_and(|before| *before.root() == root);
    if !unchanged {
        if before.and_then(Entry::issued) > Some(today) {
            root.insert("issued", Tree::from(today.to_string()));
        }
        root.insert("modified", Tree::from(today.to_string()));
    }
    Ok(root)
}

fn new_root(slug: &Slug, today: Date) -> TreeMap {
    [
        ("v", Tree::Uint(VERSION)),
        ("kind", Tree::from(Kind::Adoption.name())),
        ("slug", Tree::from(slug.as_str())),
        ("issued", Tree::from(today.to_string())),
    ]
    .into_iter()
    .collect()
}

/// Sets the stage and its date. Moving back clears the dates of later stages; restarting an ended
/// adoption clears all dates.
fn set_stage(
    body: &mut TreeMap,
    before: Option<&str>,
    stage: &str,
    today: Date,
) -> Result<(), Failure> {
    if let Some(before) = before.filter(|before| !ADOPTION.permits(before, stage)) {
        let failure = Failure::new(ErrorCode::Usage)
            .detail("stage")
            .with("before", before)
            .with("stage", stage);
        return Err(failure.with("allowed", ADOPTION.next(before).join(", ")));
    }
    let stage_index = |stage: &str| STAGE.values().position(|known| known == stage);
    let mut dates = body.map("dates").cloned().unwrap_or_default();
    if before == Some("ended") && stage != "ended" {
        dates = TreeMap::default();
    }
    for later in STAGE
        .values()
        .filter(|later| stage_index(later) > stage_index(stage))
    {
        dates.remove(later);
    }
    // Clamp future dates. Otherwise a date written while the clock was ahead would block later
    // changes.
    for reached in STAGE.values() {
        if dates.text(reached) > Some(today.to_string().as_str()) {
            dates.insert(reached, Tree::from(today.to_string()));
        }
    }
    if before != Some(stage) || dates.get(stage).is_none() {
        dates.insert(stage, Tree::from(today.to_string()));
    }
    body.insert("stage", Tree::from(stage));
    body.insert("dates", Tree::Map(dates));
    if stage == "operation" {
        body.insert("confirmed_on", Tree::from(today.to_string()));
    } else {
        body.remove("confirmed_on");
    }
    Ok(())
}

/// Returns the stage to which `after` must be reset to undo the change. Returns `None` if resetting
/// the stage would not restore `before` exactly.
pub(super) fn previous_stage<'a>(before: &'a Entry, after: &Entry, today: Date) -> Option<&'a str> {
    let stage = before.state()?;
    let mut body = after.body()?.clone();
    set_stage(&mut body, after.state(), stage, today).ok()?;
    (Some(&body) == before.body()).then_some(stage)
}

fn set_end(body: &mut TreeMap, stage: &str, options: &AdoptOptions) -> Result<(), Failure> {
    match (stage, &options.ended_reason) {
        ("ended", Some(reason)) => {
            body.insert("ended_reason", Tree::from(reason.as_str()));
        }
        ("ended", None) => {}
        (_, Some(_)) => return Err(invalid_value("--ended-reason", stage, "--stage ended")),
        (_, None) => {
            body.remove("ended_reason");
            body.remove("replaced_by");
        }
    }
    Ok(())
}

/// Sets the current year's cost for `basis`, keeping other years. If the list is full, drops the
/// oldest cost with the same basis.
///
/// # Errors
///
/// `usage` if a draft has itemised this year's costs, since a single amount cannot replace them.
fn set_cost(
    body: &mut TreeMap,
    basis: &str,
    cents: Option<u64>,
    today: Date,
) -> Result<(), Failure> {
    let Some(cents) = cents else { return Ok(()) };
    let year = u64::from(today.year().unsigned_abs());
    let basis_and_year = |cost: &Tree| {
        cost.as_map()
            .and_then(|cost| Some((cost.text("basis")?.to_owned(), cost.uint("year")?)))
    };
    let has_same_basis = |cost: &Tree| {
        basis_and_year(cost).is_some_and(|(basis_and_year, _)| basis_and_year == basis)
    };
    let (de, en) = if basis == "per-year" {
        ("Betrieb", "Operation")
    } else {
        ("Einführung", "Introduction")
    };
    let is_current = |cost: &&Tree| {
        has_same_basis(cost) && basis_and_year(cost).is_some_and(|(_, cost_year)| cost_year == year)
    };
    let is_generated =
        |cost: &Tree| cost.as_map().and_then(|cost| cost.map("what")?.text("de")) == Some(de);
    if body
        .items("costs")
        .iter()
        .filter(is_current)
        .any(|cost| !is_generated(cost))
    {
        return Err(Failure::new(ErrorCode::Usage)
            .detail("costs")
            .with("year", year));
    }
    let mut costs: Vec<Tree> = body
        .items("costs")
        .iter()
        .filter(|cost| {
            !has_same_basis(cost)
                || basis_and_year(cost).is_some_and(|(_, cost_year)| cost_year != year)
        })
        .cloned()
        .collect();
    if costs.len() >= COSTS_MAX {
        let oldest = costs
            .iter()
            .enumerate()
            .filter(|(_, cost)| has_same_basis(cost))
            .min_by_key(|(_, cost)| basis_and_year(cost).map(|(_, cost_year)| cost_year));
        if let Some(index) = oldest.map(|(index, _)| index) {
            costs.remove(index);
        }
    }
    let what = Tree::Map(
        [("de", Tree::from(de)), ("en", Tree::from(en))]
            .into_iter()
            .collect(),
    );
    let cost = [
        ("what", what),
        ("basis", Tree::from(basis)),
        ("eur", Tree::Uint(cents)),
        ("year", Tree::Uint(year)),
        ("confidence", Tree::from("actual")),
    ];
    costs.push(Tree::Map(cost.into_iter().collect()));
    body.insert("costs", Tree::List(costs));
    Ok(())
}

fn german_text(text: &str) -> Tree {
    Tree::Map([("de", Tree::from(text))].into_iter().collect())
}
