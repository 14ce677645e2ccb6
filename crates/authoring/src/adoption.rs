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
use kreisnetz_entries::vocabulary::{
    ENDED_REASON, OPERATING_MODEL, PROCUREMENT, STAGE, TOPIC, Vocabulary,
};
use kreisnetz_entries::{Slug, lenient, person, text};

use crate::privacy;

/// Maximum number of cost items in an adoption.
const COSTS_MAX: usize = 8;
/// Maximum effort in person-days.
const EFFORT_DAYS_MAX: u64 = 5000;

/// The entry to adopt.
pub(super) struct AdoptionTarget {
    /// Reference to the adopted entry, with its version if known.
    pub(super) about: EntryRef,
    /// Whether the published adoption reveals which version is in use.
    pub(super) is_public: bool,
    /// Whether the reference points to the exact version in use.
    pub(super) is_exact: bool,
    /// Adopted version, if known.
    pub(super) version: Option<String>,
    /// Version that the publisher currently offers.
    pub(super) offered: Option<String>,
    pub(super) files: Option<ManifestSummary>,
    /// Licence of the adopted entry. Only assets have a licence.
    pub(super) licence: Option<String>,
    /// Requirements that an adopter must meet.
    pub(super) needs: Option<String>,
    /// Whether the publisher has recalled the version.
    pub(super) recalled: bool,
    pub(super) discontinued: bool,
}

impl AdoptionTarget {
    /// Returns the reference to publish in the adoption. It is pinned to a version only if both
    /// `is_public` and `is_exact` are set.
    pub(super) fn signed_reference(&self) -> EntryRef {
        let pin = self.about.pin().filter(|_| self.is_public && self.is_exact);
        self.about.clone().with_pin(pin)
    }
}

/// Validated fields of an adoption request.
#[derive(Clone)]
pub(super) struct AdoptOptions {
    pub(super) stage: Option<String>,
    operating_model: Option<String>,
    ended_reason: Option<String>,
    note: Option<String>,
    /// The new summary. An empty string removes the summary.
    summary: Option<String>,
    topics: Vec<&'static str>,
    provider: Option<String>,
    procurement: Option<String>,
    contract_until: Option<String>,
    /// Names of our assets to attach as documents.
    pub(super) documents: Vec<String>,
    /// References to the assets to attach as documents.
    pub(super) document_refs: Vec<EntryRef>,
    once_cents: Option<u64>,
    year_cents: Option<u64>,
    effort_days: Option<u64>,
    pub(super) update: bool,
    pub(super) publish_version: Option<bool>,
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
        for (flag, text) in [("--note", &request.note), ("--summary", &request.summary)] {
            reject_personal_data(flag, text.as_deref().unwrap_or_default())?;
        }
        reject_private_data(request)?;
        if let Some(provider) = &request.provider
            && person::check_role(provider).is_err()
        {
            return Err(personal_data("--provider", provider));
        }
        let topics = request.topics.iter();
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
            summary: request.summary.as_deref().map(text::normalise),
            topics: topics
                .map(|topic| choice::term("--topic", topic, &TOPIC))
                .collect::<Result<_, _>>()?,
            provider: request.provider.as_deref().map(text::normalise),
            procurement: parse_term(
                "--procurement",
                request.procurement.as_deref(),
                &PROCUREMENT,
            )?,
            contract_until: (request.contract_until.as_deref())
                .map(parse_contract_end)
                .transpose()?,
            documents: request.documents.clone(),
            document_refs: Vec::new(),
            once_cents: parse_amount("--cost-once", request.cost_once.as_deref())?,
            year_cents: parse_amount("--cost-year", request.cost_year.as_deref())?,
            effort_days: request.effort_days,
            update: request.update,
            publish_version: request.publish_version,
            despite_recall: request.despite_recall,
            lang: request.lang.clone(),
        })
    }
}

/// Rejects a note that contains a personal name or a phone number.
///
/// This is stricter than for drafts, which only get a warning, because a note is signed without
/// review.
pub(super) fn reject_personal_data(flag: &str, note: &str) -> Result<(), Failure> {
    let number = || {
        let first = person::find_phone_numbers(note).into_iter().next()?;
        Some(note[first].to_owned())
    };
    match person::name_in_text(note).or_else(number) {
        Some(found) => Err(personal_data(flag, &found)),
        None => Ok(()),
    }
}

/// Fails if `request` would reveal personal data or a private version number.
///
/// The title is not checked for version numbers, so the caller must remove them.
fn reject_private_data(request: &AdoptRequest) -> Result<(), Failure> {
    let title = request.title.as_deref().unwrap_or_default();
    if let Some(found) = privacy::personal_data(title) {
        return Err(personal_data("--title", &found));
    }
    for (flag, text) in [
        ("--vendor", &request.vendor),
        ("--provider", &request.provider),
        ("--summary", &request.summary),
        ("--note", &request.note),
    ] {
        let text = text.as_deref().unwrap_or_default();
        let mut mailboxes = person::find_emails(text).into_iter().map(|found| found.1);
        if let Some(found) = mailboxes.find(|it| person::check_mailbox(it).is_err()) {
            return Err(personal_data(flag, &found));
        }
        if let Some(found) = privacy::stated_version(text, title)
            && request.publish_version != Some(true)
        {
            return Err(Failure::new(ErrorCode::Usage)
                .detail("stated_version")
                .with("flag", flag)
                .with("value", found));
        }
    }
    Ok(())
}

fn personal_data(flag: &str, value: &str) -> Failure {
    Failure::new(ErrorCode::Usage)
        .detail("personal_note")
        .with("flag", flag)
        .with("value", value)
}

/// Converts the end date of a contract to ISO format. Empty input stays empty.
fn parse_contract_end(input: &str) -> Result<String, Failure> {
    match lenient::date(input) {
        Some(date) => Ok(date.to_string()),
        None if input.is_empty() => Ok(String::new()),
        None => Err(Failure::new(ErrorCode::Usage)
            .detail("contract_until")
            .with("value", input)),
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

/// Builds a new or updated adoption entry. The caller must validate the result.
pub(super) fn build_entry(
    slug: &Slug,
    adopted: &AdoptionTarget,
    before: Option<&Entry>,
    options: &AdoptOptions,
    today: Date,
) -> Result<TreeMap, Failure> {
    let mut body = before.and_then(Entry::body).cloned().unwrap_or_default();
    body.remove("product");
    body.insert("about", adopted.signed_reference().to_tree());
    match adopted.version.as_ref().filter(|_| adopted.is_public) {
        Some(version) => body.insert("version", Tree::from(version.as_str())),
        None => body.remove("version"),
    };
    apply_options(slug, body, before, options, today)
}

/// Builds an adoption entry by applying `options` to `body`. `body` must already name the adopted
/// entry or product.
pub(super) fn apply_options(
    slug: &Slug,
    mut body: TreeMap,
    before: Option<&Entry>,
    options: &AdoptOptions,
    today: Date,
) -> Result<TreeMap, Failure> {
    let mut root = match before {
        Some(entry) => entry.root().clone(),
        None => new_root(slug, today),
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
    set_text(
        &mut root,
        "summary",
        options.summary.as_deref(),
        german_text,
    );
    if !options.topics.is_empty() {
        let topics = options.topics.iter().map(|topic| Tree::from(*topic));
        root.insert("topics", Tree::List(topics.collect()));
    }
    for (key, value) in [
        ("provider", &options.provider),
        ("procurement", &options.procurement),
        ("contract_until", &options.contract_until),
    ] {
        set_text(&mut body, key, value.as_deref(), |text| Tree::from(text));
    }
    if !options.document_refs.is_empty() {
        let references = options.document_refs.iter().map(EntryRef::to_tree);
        body.insert("documents", Tree::List(references.collect()));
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

/// Sets a field if `value` is given. An empty text removes the field.
fn set_text(map: &mut TreeMap, key: &str, value: Option<&str>, to_tree: fn(&str) -> Tree) {
    match value {
        Some("") => map.remove(key),
        Some(text) => map.insert(key, to_tree(text)),
        None => None,
    };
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

/// Sets the stage of an adoption and its date. Clears the dates of any later stages. Restarting an
/// ended adoption clears all dates.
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
    // A product may have been in use for years when it is first declared, so only a later change
    // of its stage is dated.
    let starts_today = if body.get("product").is_some() {
        before.is_some_and(|before| before != stage)
    } else {
        before != Some(stage) || dates.get(stage).is_none()
    };
    if starts_today {
        dates.insert(stage, Tree::from(today.to_string()));
    }
    body.insert("stage", Tree::from(stage));
    if dates.is_empty() {
        body.remove("dates");
    } else {
        body.insert("dates", Tree::Map(dates));
    }
    if stage == "operation" {
        body.insert("confirmed_on", Tree::from(today.to_string()));
    } else {
        body.remove("confirmed_on");
    }
    Ok(())
}

/// Returns the adoption's old stage, if switching back to that stage would fully undo the change
/// from `before` to `after`.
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

/// Sets this year's cost item for `basis`, such as `per-year`.
///
/// If the list of costs is full, drops the oldest item with the same basis.
///
/// # Errors
///
/// `usage` if there is already a hand-written item for this year and basis.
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
    ];
    costs.push(Tree::Map(cost.into_iter().collect()));
    body.insert("costs", Tree::List(costs));
    Ok(())
}

pub(super) fn german_text(text: &str) -> Tree {
    Tree::Map([("de", Tree::from(text))].into_iter().collect())
}
