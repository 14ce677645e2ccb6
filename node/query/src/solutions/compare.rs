//! The `compare` query: entries side by side. All entries must be of the same kind, except that
//! assets and services can be mixed.

use std::collections::BTreeSet;

use kreisnetz_api::FactValue::{Adoptions, Bool, Counties, Decimal, Json, Number, Term};
use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{Family, Language, msg};
use kreisnetz_api::{
    Adopter, AdoptionCounts, ApiResponse, ApiResult, CompareData, CompareKey, CompareRequest,
    CompareRow, Costs, FactValue, Price, UntrustedText, VocabularyTerm, Warning,
};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::markdown::typed::as_text;
use kreisnetz_entries::text::shorten;
use kreisnetz_entries::vocabulary::{ASSET_TYPE, RECOMMENDATION, STATE, Stage, Vocabulary};
use kreisnetz_identity::PublisherId;
use kreisnetz_replica::{LiveEntry, Scope, Use};

use crate::solutions::item::accompanying;
use crate::solutions::similar::{distance, profile};
use crate::{Context, Query, QueryView};

/// Allowed number of entries in a comparison.
const ENTRY_COUNT: std::ops::RangeInclusive<usize> = 2..=6;

/// Maximum number of counties that are quoted on one solution.
const QUOTATIONS_MAX: usize = 3;
const QUOTATION_CHARS_MAX: usize = 200;

/// One entry's column in a comparison, as `(row key, value)` pairs in display order.
type Cells = Vec<(CompareKey, Option<FactValue>)>;

/// What a county has published, not counting mirrors.
#[derive(Default)]
struct OwnWork {
    services: usize,
    assets: usize,
    /// The counties whose adoption of one of these entries has not ended.
    adopters: BTreeSet<PublisherId>,
}

impl QueryView {
    /// Compares 2 to 6 entries.
    ///
    /// # Errors
    ///
    /// `usage` if the number of distinct entries is out of range or their kinds are not comparable.
    /// Also any error of [`show`](Self::show).
    pub fn compare(&self, request: &CompareRequest) -> Result<ApiResponse<CompareData>, Failure> {
        if !ENTRY_COUNT.contains(&request.references.len()) {
            return Err(
                failure!("error-usage-compare_number", number = %request.references.len())
                    .hint(msg!("hint-usage-compare_number")),
            );
        }

        let found = self.distinct_solutions(&request.references)?;
        check_comparable(&found)?;

        let has_mirror = found.iter().any(|one| one.entry.mirror().is_some());
        let mut columns = Vec::with_capacity(found.len());
        let mut items = Vec::with_capacity(found.len());
        for one in &found {
            let item = self.item(one, request.lang);
            let mut cells = self.cells(one, &item, accompanying(&item.lang, request.lang))?;
            if has_mirror {
                let source = item.mirror.as_ref().map(|mirror| mirror.source.clone());
                cells.push((CompareKey::MirroredFrom, source.map(FactValue::text)));
            }
            columns.push(cells);
            items.push(item);
        }

        let (rows, equal) = rows(&columns, request.only_diff);
        let mut response = self.respond(CompareData { items, rows, equal });
        for one in found.iter().filter(|one| self.is_recalled(one)) {
            response.warnings.push(Warning::recalled(&one.reference()));
        }
        let is_silent = found.iter().any(|one| one.known.is_silent(self.now));
        Ok(self.warn_if_out_of_touch(response, is_silent))
    }

    /// Resolves `references` and drops those that name the same solution as an earlier one.
    fn distinct_solutions(&self, references: &[String]) -> Result<Vec<LiveEntry<'_>>, Failure> {
        let mut found: Vec<LiveEntry<'_>> = Vec::new();
        for name in references {
            let one = self.find_solution(&self.resolve_text(name, Scope::Browse)?)?;
            let is_repeated = found
                .iter()
                .any(|other| other.reference() == one.reference());
            if !is_repeated {
                found.push(one);
            }
        }
        Ok(found)
    }

    fn cells(
        &self,
        found: &LiveEntry<'_>,
        item: &kreisnetz_api::Entry,
        lang: Language,
    ) -> Result<Cells, Failure> {
        match compared_kind(found) {
            Some(Kind::Asset) => self.solution_cells(found, item, lang),
            Some(Kind::County) => self.county_cells(found),
            _ => {
                let mut cells = vec![(
                    CompareKey::Summary,
                    item.summary.clone().map(FactValue::Text),
                )];
                cells.extend(self.field_cells(&found.entry));
                Ok(cells)
            }
        }
    }

    /// Quotes a few counties on a solution, first those that advise against it.
    fn experience(
        &self,
        found: &LiveEntry<'_>,
        users: &[Adopter],
        lang: Language,
    ) -> Result<Vec<String>, Failure> {
        let Some(solution) = self.solution_of(found) else {
            return Ok(Vec::new());
        };
        let mut reports = self.reports(&solution, lang)?;
        reports.retain(|report| !report.is_by_maker);
        reports.sort_by_key(|report| !report.advises_against());

        let findings = reports.iter().map(|report| {
            let name = &report.publisher.name;
            let verdict = if report.advises_against() {
                Some(lang.say(msg!("task-advised-against", value = name)))
            } else {
                let key = report
                    .recommendation
                    .as_ref()
                    .map(|value| format!("{}-{value}", RECOMMENDATION.name));
                let spoken = key.and_then(|key| Family::SpokenTerm.lookup(&key));
                spoken.map(|spoken| format!("{} ({})", name.as_untrusted(), lang.say(spoken)))
            };
            // A verdict counts without a summary too.
            let text = report
                .text
                .as_ref()
                .or(verdict.as_ref().and(Some(&report.title)));
            (&report.publisher, verdict, text)
        });
        let experience = users
            .iter()
            .map(|user| (&user.publisher, None, user.experience.as_ref()));
        let notes = users
            .iter()
            .map(|user| (&user.publisher, None, user.note.as_ref()));
        let mut quoted = BTreeSet::new();
        let mut quotations = Vec::new();
        for (publisher, verdict, text) in findings.chain(experience).chain(notes) {
            if let Some(text) = text
                && quotations.len() < QUOTATIONS_MAX
                && quoted.insert(&publisher.id)
            {
                // A quotation mark inside the text could put words into another county's mouth.
                let text = shorten(&as_text(text.as_untrusted()), QUOTATION_CHARS_MAX)
                    .replace(['„', '“', '”', '"'], "'");
                let speaker = verdict.as_deref().unwrap_or(publisher.name.as_untrusted());
                quotations.push(format!("{speaker}: „{text}“"));
            }
        }
        Ok(quotations)
    }

    fn county_cells(&self, found: &LiveEntry<'_>) -> Result<Cells, Failure> {
        let id = found.known.identity.publisher();
        let work = self.own_work(id);
        let adopted = self.uses_of(id).len();
        let density = profile(found.known).map(|profile| format!("{:.1}", profile.density()));
        let programmes = found
            .entry
            .funding()
            .map(|programme| self.target_name(&programme).to_string());
        let land = found.known.county().map(|county| county.land());

        Ok(vec![
            (
                CompareKey::Population,
                self.inhabitants(found.known)?.map(Number),
            ),
            (CompareKey::Density, density.map(Decimal)),
            (CompareKey::Land, land.map(FactValue::text)),
            (CompareKey::Programmes, texts(programmes)),
            (CompareKey::Services, count(work.services)),
            (CompareKey::Assets, count(work.assets)),
            (CompareKey::Adopted, count(adopted)),
            (CompareKey::AdoptedBy, count(work.adopters.len())),
        ])
    }

    fn own_work(&self, id: PublisherId) -> OwnWork {
        let solutions = self.solutions();
        let mut work = OwnWork::default();
        for row in self.derived.model.catalog(id) {
            match row.kind {
                _ if row.mirror.is_some() || !solutions.is_visible(row) => continue,
                Some(Kind::Service) => work.services += 1,
                Some(Kind::Asset) => work.assets += 1,
                _ => continue,
            }

            let solution = solutions.of_row(row);
            for one in solution.users() {
                if one.stage() != Stage::Ended && !solution.is_made_by(one.known) {
                    work.adopters.insert(*one.row.publisher());
                }
            }
        }
        work
    }

    fn solution_cells(
        &self,
        found: &LiveEntry<'_>,
        item: &kreisnetz_api::Entry,
        lang: Language,
    ) -> Result<Cells, Failure> {
        let users = self.users(found);
        let usage = self.usage_among(found, &users, lang)?;
        let like_mine = (!self.is_reader()).then(|| self.count_similar_operators(&users));

        let asset = found.entry.asset();
        let asset_type = asset.and_then(|asset| asset.asset_type());
        let sort = match asset_type {
            Some(asset_type) => term(&ASSET_TYPE, asset_type.value()),
            None => FactValue::Kind(item.kind.to_string()),
        };
        let mut body = match found.entry.body() {
            Some(body) => self.body(body),
            None => Default::default(),
        };
        if asset.is_none() {
            body.retain(|name, _| name == CompareKey::Conditions.name());
        }
        let mut field = |key: CompareKey| {
            let value = body.remove(key.name()).map(Json);
            (key, value)
        };

        // A mirror is not the work of its publisher, who is named only if lists show another
        // description of the same product.
        let names_publisher = item.author().is_some() || item.is_contested();
        let publisher = names_publisher.then_some(&item.publisher.name);
        let vendor = item
            .product
            .as_ref()
            .and_then(|product| product.vendor.as_ref());
        let tasks = item.tasks.iter().cloned().map(FactValue::Task);
        let email = usage.contact.as_ref().map(|contact| &contact.email);
        let named_users = item
            .mirror
            .as_ref()
            .map_or(0, |mirror| mirror.used_by.len() as u64);

        let costs = usage.costs;
        let stated = costs.publisher.unwrap_or_default();
        let users = self.describe_users(users, lang)?;
        let of_users = users
            .iter()
            .filter(|user| user.stage.is_acquired())
            .map(|user| (&user.publisher.name, &user.costs));
        let covers: Vec<String> = std::iter::once((&item.publisher.name, &stated))
            .chain(of_users)
            .filter_map(|(name, costs)| {
                Some(format!(
                    "{}: {}",
                    name.as_untrusted(),
                    costs.covers.as_ref()?.as_untrusted()
                ))
            })
            .take(QUOTATIONS_MAX)
            .collect();
        let is_service = found.entry.kind() == Some(Kind::Service);
        let stated_year = Costs {
            once_cents: None,
            ..stated.clone()
        };
        let stated_once = Costs {
            year_cents: None,
            ..stated
        };
        let year = price(costs.year, stated_year);
        let once = price(costs.once, stated_once);

        let text = |text: &UntrustedText| FactValue::Text(text.clone());
        Ok(vec![
            (CompareKey::Title, Some(text(&item.title))),
            (CompareKey::Summary, item.summary.as_ref().map(text)),
            field(CompareKey::Requirements),
            (
                CompareKey::Available,
                asset.map(|_| Bool(item.files.is_some())),
            ),
            (CompareKey::Changed, item.last_change().map(FactValue::Day)),
            (CompareKey::Publisher, publisher.map(text)),
            (CompareKey::Vendor, vendor.map(text)),
            (CompareKey::Type, Some(sort)),
            (CompareKey::Tasks, FactValue::list(tasks)),
            (
                CompareKey::State,
                item.state.map(|state| term(&STATE, state.value())),
            ),
            field(CompareKey::Period),
            (CompareKey::InUse, Some(Adoptions(item.adopters))),
            (CompareKey::UsedBy, texts(usage.used_by.iter().cloned())),
            (
                CompareKey::NamedUsers,
                (named_users > 0).then_some(Number(named_users)),
            ),
            (CompareKey::LikeMine, like_mine.map(Counties)),
            (
                CompareKey::Experience,
                texts(self.experience(found, &users, lang)?.into_iter()),
            ),
            (CompareKey::Year, year),
            (CompareKey::Once, once),
            (CompareKey::Covers, texts(covers)),
            (CompareKey::Free, costs.is_free.then_some(Bool(true))),
            (
                CompareKey::Joinable,
                is_service.then(|| Bool(found.entry.is_joinable())),
            ),
            field(CompareKey::Conditions),
            (CompareKey::Licence, item.licence.as_ref().map(text)),
            field(CompareKey::Privacy),
            field(CompareKey::Accessibility),
            field(CompareKey::MaintainedUntil),
            (CompareKey::Contact, email.map(text)),
            (
                CompareKey::Evaluations,
                (item.evaluations > 0).then_some(Number(item.evaluations)),
            ),
        ])
    }

    /// Counts the other `users` that are similar to our county and have the solution in operation.
    fn count_similar_operators(&self, users: &[Use<'_>]) -> u64 {
        let Ok(own) = self.own() else {
            return 0;
        };
        let operators = users.iter().filter(|one| {
            one.stage() == Stage::Operation
                && *one.row.publisher() != self.membership.own
                && distance(own, one.known).is_some_and(|distance| distance.is_similar())
        });
        operators.count() as u64
    }

    /// Returns one row per field, in schema order.
    fn field_cells(&self, entry: &Entry) -> Cells {
        let mut body = entry.body().map(|body| self.body(body)).unwrap_or_default();
        let tasks = entry.tasks().map(|id| FactValue::Task(id.to_owned()));
        let fields = entry.schema().map_or(&[][..], |schema| schema.body).iter();
        let fields = fields.filter(|field| {
            !matches!(
                field.name,
                "files" | "manifest" | "pictures" | "words" | "searchable"
            )
        });
        let cells = fields.map(|field| {
            (
                CompareKey::named(field.name),
                body.remove(field.name).map(Json),
            )
        });
        cells
            .chain([(CompareKey::Tasks, FactValue::list(tasks))])
            .collect()
    }
}

impl Query for CompareRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<CompareData> {
        context.catalogs.compare(self)
    }
}

/// Returns the kind that an entry is treated as in a comparison. Services count as assets.
fn compared_kind(found: &LiveEntry<'_>) -> Option<Kind> {
    match found.entry.kind() {
        Some(Kind::Service) => Some(Kind::Asset),
        kind => kind,
    }
}

/// Checks that there are at least two entries and that their kinds are comparable.
fn check_comparable(found: &[LiveEntry<'_>]) -> Result<(), Failure> {
    let usage = |message| Failure::new(ErrorCode::Usage, message);
    if let [only] = found {
        let failure = usage(msg!("error-usage-compare_same", ref = only.reference()));
        return Err(failure.hint(msg!("hint-usage-compare_same")));
    }

    let most_common = most_common_kind(found);
    let (comparable, odd): (Vec<_>, Vec<_>) = found
        .iter()
        .partition(|one| most_common.is_some() && compared_kind(one) == most_common);
    if odd.is_empty() {
        return Ok(());
    }

    let names = |entries: &[&LiveEntry<'_>]| {
        entries
            .iter()
            .map(|one| one.reference().to_string())
            .collect::<Vec<_>>()
    };
    let kinds: Vec<&str> = found.iter().map(|one| one.entry.kind_name()).collect();
    let failure = usage(msg!("error-usage-compare_kinds", kinds = kinds.join(", ")));
    let odd = names(&odd).join(", ");
    Err(match comparable[..] {
        [] => failure,
        [one] => failure.hint(msg!(
            "hint-usage-compare_replace",
            odd,
            kind = one.entry.kind_name()
        )),
        _ => failure.hint(msg!(
            "hint-usage-compare_drop",
            odd,
            refs = names(&comparable).join(" ")
        )),
    })
}

/// Returns the kind that most entries are compared as. Assets win a tie, or else the first kind.
fn most_common_kind(found: &[LiveEntry<'_>]) -> Option<Kind> {
    let kinds = || found.iter().filter_map(compared_kind);
    let frequency = |kind: Kind| kinds().filter(|other| *other == kind).count();
    // Reversed because `max_by_key` returns the last element on a tie.
    kinds()
        .rev()
        .max_by_key(|kind| (frequency(*kind), *kind == Kind::Asset))
}

fn rows(columns: &[Cells], only_diff: bool) -> (Vec<CompareRow>, u64) {
    let Some(first) = columns.first() else {
        return (Vec::new(), 0);
    };

    let mut equal = 0;
    let mut rows = Vec::new();
    for (index, (key, _)) in first.iter().enumerate() {
        let cells: Vec<_> = columns
            .iter()
            .filter_map(|column| column.get(index))
            .map(|(_, cell)| cell.clone())
            .collect();
        let differs = cells.windows(2).any(|pair| pair[0] != pair[1]);
        if cells
            .iter()
            .all(|cell| cell.as_ref().is_none_or(says_nothing))
        {
            continue;
        }
        if only_diff && !differs {
            equal += 1;
        } else {
            rows.push(CompareRow {
                key: key.clone(),
                cells,
                differs,
            });
        }
    }
    (rows, equal)
}

/// Whether `value` only says that nobody has stated or done anything.
fn says_nothing(value: &FactValue) -> bool {
    match value {
        Adoptions(counts) => *counts == AdoptionCounts::default(),
        Counties(count) => *count == 0,
        Json(json) => json == "unknown",
        _ => false,
    }
}

/// Returns what users pay and the amount that the publisher states.
fn price(of_users: Option<Price>, of_publisher: Costs) -> Option<FactValue> {
    let stated = of_publisher
        .has_amount()
        .then_some(FactValue::Costs(of_publisher));
    FactValue::list(of_users.map(FactValue::Price).into_iter().chain(stated))
}

fn count(count: usize) -> Option<FactValue> {
    Some(Number(count as u64))
}

fn texts(values: impl IntoIterator<Item: Into<UntrustedText>>) -> Option<FactValue> {
    FactValue::list(values.into_iter().map(FactValue::text))
}

fn term(vocabulary: &Vocabulary, value: &str) -> FactValue {
    Term(VocabularyTerm {
        vocabulary: vocabulary.name.to_owned(),
        term: value.to_owned(),
    })
}
