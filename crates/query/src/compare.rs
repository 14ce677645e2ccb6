//! The `compare` query: entries side by side. All entries must be of the same kind, except that
//! assets and services can be mixed.

mod plans;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    Answer, CompareData, CompareRequest, CompareRow, JudgementNote, Stated, StatedRange,
};
use kreisnetz_entries::entry::{CountyView, Entry};
use kreisnetz_entries::kind::Kind;
use serde_json::{Value, json};

use super::finding::Found;
use super::{QueryView, evidence_of};
use crate::{Answered, Context, Question};
use kreisnetz_replica::derived::AdoptionClass;

/// Allowed number of entries in a comparison.
const ENTRIES: std::ops::RangeInclusive<usize> = 2..=6;
/// The `like_mine` row considers this many of the counties most similar to ours.
const LIKE_MAX: usize = 10;

/// One entry's column: row keys and values, in display order.
type Cells = Vec<(&'static str, Value)>;

impl QueryView {
    /// Compares 2 to 6 entries.
    ///
    /// # Errors
    ///
    /// `usage` if the number of distinct entries is out of range or their kinds are not comparable.
    /// Also any error of [`show`](Self::show).
    pub fn compare(&self, request: &CompareRequest) -> Result<Answer<CompareData>, Failure> {
        if !ENTRIES.contains(&request.references.len()) {
            return Err(Failure::new(ErrorCode::Usage)
                .detail("compare_number")
                .with("number", request.references.len()));
        }
        let mut found: Vec<Found<'_>> = Vec::new();
        for name in &request.references {
            let one = self.find(name)?;
            let is_repeated = found.iter().any(|other| {
                other.subject() == one.subject() && other.entry.digest() == one.entry.digest()
            });
            if !is_repeated {
                found.push(one);
            }
        }
        check_comparable(&found)?;
        let lang = request.lang.as_deref();
        let mut columns = Vec::with_capacity(found.len());
        let mut items = Vec::with_capacity(found.len());
        for (place, one) in found.iter().enumerate() {
            let item = self.item(one, lang);
            let others: Vec<&Entry> = found
                .iter()
                .enumerate()
                .filter(|(other, _)| *other != place)
                .map(|(_, other)| &other.entry)
                .collect();
            let mut cells = self.cells(one, &item, &others)?;
            if found.iter().any(|found| found.entry.mirror().is_some()) {
                let source = one.entry.mirror().and_then(|mirror| mirror.source());
                cells.insert(0, ("mirrored_from", text(source)));
            }
            columns.push(cells);
            items.push(item);
        }
        let (rows, equal) = rows(&columns, request.only_diff);
        let mut answer = self.answer(CompareData {
            items,
            rows,
            equal,
            population: self.population()?,
        });
        for one in found.iter().filter(|one| one.is_recalled()) {
            answer = answer.warn("recalled", Some(one.reference()));
        }
        let is_silent = found.iter().any(|one| one.known.is_silent(self.now));
        Ok(self.qualify_silence(answer, is_silent))
    }

    fn cells(
        &self,
        found: &Found<'_>,
        item: &kreisnetz_api::Entry,
        others: &[&Entry],
    ) -> Result<Cells, Failure> {
        match found.entry.kind() {
            Some(Kind::County) => self.county_cells(found),
            Some(Kind::Asset | Kind::Service) => self.offer_cells(found, item),
            Some(Kind::Strategy) => Ok(self.strategy_cells(&found.entry, others)),
            Some(Kind::Programme) => Ok(self.programme_cells(&found.entry, &item.lang)),
            _ => Ok(self.field_cells(&found.entry)),
        }
    }

    fn county_cells(&self, found: &Found<'_>) -> Result<Cells, Failure> {
        let id = found.known.identity.publisher();
        let view = found.entry.county();
        let mut counts = [0_u64; 2];
        let mut topics = std::collections::BTreeSet::new();
        let mut given = std::collections::BTreeSet::new();
        for leaf in self
            .reader
            .leaves(&id)
            .map_err(kreisnetz_home::store::read_failure)?
        {
            let subject = (id, leaf.slug().clone());
            let place = match leaf.kind().parse() {
                Ok(Kind::Service) => 0,
                Ok(Kind::Asset) => 1,
                _ => continue,
            };
            let Some(held) = self.live_of(&subject)? else {
                continue;
            };
            if held.entry.mirror().is_some() {
                continue;
            }
            counts[place] += 1;
            topics.extend(held.entry.topics().map(str::to_owned));
            let counted = self
                .derived
                .counted(&subject, &self.membership, self.today());
            given.extend(
                counted
                    .into_iter()
                    .filter(|(_, _, class)| *class != AdoptionClass::Ended)
                    .map(|(known, _, _)| known.slug()),
            );
        }
        let taken = self
            .derived
            .ledger
            .by(id)
            .filter(|(_, adoption)| adoption.class(self.today()) != AdoptionClass::Ended)
            .count();
        let density = self
            .profile(found.known)?
            .map(|profile| format!("{:.1}", profile.density()));
        let programmes = view
            .iter()
            .flat_map(CountyView::programmes)
            .map(|(of, _)| self.target_of(&of));
        Ok(vec![
            (
                "population",
                view.and_then(|view| view.population())
                    .map_or(Value::Null, |(people, _)| Value::from(people)),
            ),
            (
                "population_date",
                text(
                    view.and_then(|view| view.population())
                        .map(|(_, day)| day.to_string()),
                ),
            ),
            ("area_km2", text(view.and_then(|view| view.area_km2()))),
            ("density", text(density)),
            (
                "rural_type",
                text(
                    view.and_then(|view| view.rural_type())
                        .map(|(_, code)| code),
                ),
            ),
            (
                "land",
                text(found.known.county().map(|county| county.land())),
            ),
            ("programmes", list(programmes)),
            ("services", Value::from(counts[0])),
            ("assets", Value::from(counts[1])),
            ("adopted", Value::from(taken)),
            ("adopted_by", Value::from(given.len())),
            ("topics", list(topics)),
        ])
    }

    fn offer_cells(
        &self,
        found: &Found<'_>,
        item: &kreisnetz_api::Entry,
    ) -> Result<Cells, Failure> {
        let (subject, entry) = (found.subject(), &found.entry);
        let (asset, service) = (entry.asset(), entry.service());
        let like = self.like(self.own()?)?;
        let alike = |id| {
            like.iter()
                .take(LIKE_MAX)
                .any(|(known, _)| known.identity.publisher() == id)
        };
        let counted = self
            .derived
            .counted(&subject, &self.membership, self.today());
        let in_use = counted.iter().filter(|(_, _, class)| {
            matches!(class, AdoptionClass::Confirmed | AdoptionClass::Unconfirmed)
        });
        let like_mine = in_use
            .filter(|(known, _, _)| alike(known.identity.publisher()))
            .count();
        let latest = counted
            .iter()
            .filter(|(_, _, class)| *class != AdoptionClass::Ended)
            .filter_map(|(_, adoption, _)| adoption.since)
            .max();
        let stated = self.stated(&subject);
        let range = |of: fn(Stated) -> Option<StatedRange>| {
            stated
                .and_then(of)
                .map_or(Value::Null, |range| json!(range))
        };
        let judged = self.judgements(&subject, &item.lang)?;
        let models: Vec<String> = match (&asset, &service) {
            (Some(asset), _) => asset
                .operating_models()
                .into_iter()
                .map(str::to_owned)
                .collect(),
            (None, Some(service)) => service
                .operating_model()
                .into_iter()
                .map(str::to_owned)
                .collect(),
            (None, None) => Vec::new(),
        };
        let accessibility = asset
            .as_ref()
            .and_then(|asset| asset.accessibility())
            .or_else(|| service.as_ref()?.accessibility());
        let usage = self.usage(found, self.population()?, Some(&item.lang))?;
        let offered = &usage.costs.publisher;
        let maintenance = entry.body().and_then(|body| body.map("maintenance"));
        Ok(vec![
            ("title", json!(item.title)),
            ("publisher", json!(item.publisher.name)),
            ("kind", Value::from(item.kind.as_str())),
            (
                "type",
                text(asset.as_ref().and_then(|asset| asset.asset_type())),
            ),
            ("topics", list(item.topics.iter().cloned())),
            ("state", text(item.state.as_deref())),
            (
                "evidence",
                list(evidence_of(self, &subject).into_iter().map(str::to_owned)),
            ),
            ("in_use", json!(item.adopters)),
            (
                "used_by",
                list(
                    usage
                        .used_by
                        .iter()
                        .map(|name| name.as_untrusted().to_owned()),
                ),
            ),
            ("confirmed", Value::from(item.adopters.confirmed)),
            ("unconfirmed", Value::from(item.adopters.unconfirmed)),
            ("on_the_way", Value::from(item.adopters.on_the_way)),
            ("ended", Value::from(item.adopters.ended)),
            ("like_mine", Value::from(like_mine)),
            ("latest_adoption", text(latest.map(|day| day.to_string()))),
            ("five_years", json!(offered.five_years)),
            ("once", json!(offered.once)),
            ("year", json!(offered.year)),
            (
                "unit_prices",
                json!(Some(&usage.costs.unit_prices).filter(|prices| !prices.is_empty())),
            ),
            ("five_years_range", json!(usage.costs.five_years)),
            ("once_range", json!(usage.costs.once)),
            ("year_range", json!(usage.costs.year)),
            ("effort_days_range", json!(usage.costs.effort_days)),
            (
                "licence",
                text(asset.as_ref().and_then(|asset| asset.licence())),
            ),
            ("operating_models", list(models)),
            (
                "year_cents",
                json!(
                    offered
                        .year
                        .filter(|year| !year.at_least)
                        .map(|year| year.cents)
                ),
            ),
            (
                "effort_days",
                asset
                    .as_ref()
                    .and_then(|asset| asset.effort_days())
                    .map_or(Value::Null, Value::from),
            ),
            (
                "adopters_year_cents",
                range(|stated| stated.year_cents_range),
            ),
            (
                "adopters_once_cents",
                range(|stated| stated.once_cents_range),
            ),
            (
                "adopters_effort_days",
                range(|stated| stated.effort_days_range),
            ),
            (
                "privacy",
                text(asset.as_ref().and_then(|asset| asset.privacy())),
            ),
            ("accessibility", text(accessibility)),
            (
                "standards",
                list(
                    asset
                        .iter()
                        .flat_map(|asset| asset.standards())
                        .map(str::to_owned),
                ),
            ),
            (
                "maintained_until",
                text(
                    asset
                        .as_ref()
                        .and_then(|asset| asset.maintenance()?.1)
                        .map(|day| day.to_string()),
                ),
            ),
            (
                "maintenance",
                json!(maintenance.map(|fields| self.body(fields))),
            ),
            (
                "contact",
                json!(usage.contact.as_ref().map(|contact| &contact.email)),
            ),
            ("updated", Value::from(item.updated.to_string())),
            ("evaluations", Value::from(item.evaluations)),
            ("feedback", text(average(&judged))),
            (
                "same",
                list(self.same(found, &item.lang)?.iter().filter_map(|note| {
                    Some(format!("{}:{}", note.why(), note.reference.as_ref()?))
                })),
            ),
        ])
    }
}

impl Question for CompareRequest {
    const PATH: &'static str = "/v1/compare";
    type Data = CompareData;

    fn answer(&self, context: &Context<'_>) -> Answered<CompareData> {
        context.catalogs.compare(self)
    }
}

/// Rejects a single entry or mixed kinds. The error lists the entries outside the largest
/// comparable group.
fn check_comparable(found: &[Found<'_>]) -> Result<(), Failure> {
    let usage = |detail| Failure::new(ErrorCode::Usage).detail(detail);
    if let [only] = found {
        return Err(usage("compare_same").with("ref", only.reference()));
    }
    let group = |found: &Found<'_>| match found.entry.kind() {
        Some(Kind::Service) => Some(Kind::Asset),
        kind => kind,
    };
    let size = |kind| found.iter().filter(|one| group(one) == Some(kind)).count();
    // Reversed because `max_by_key` returns the last element on a tie.
    let largest = found
        .iter()
        .rev()
        .filter_map(group)
        .max_by_key(|kind| (size(*kind), *kind == Kind::Asset));
    let (kept, odd): (Vec<_>, Vec<_>) = found
        .iter()
        .partition(|one| largest.is_some() && group(one) == largest);
    if odd.is_empty() {
        return Ok(());
    }
    let names = |some: &[&Found<'_>]| some.iter().map(|one| one.reference()).collect::<Vec<_>>();
    let kinds: Vec<&str> = found.iter().map(|one| one.entry.kind_name()).collect();
    let failure = usage("compare_kinds")
        .with("kinds", kinds.join(", "))
        .with("odd", names(&odd).join(", "));
    Err(match kept[..] {
        [] => failure,
        [one] => failure
            .hint("compare_replace")
            .with("kind", one.entry.kind_name()),
        _ => failure
            .hint("compare_drop")
            .with("refs", names(&kept).join(" ")),
    })
}

/// Returns the average rating (1 to 5) to one decimal place. Each county has equal weight,
/// regardless of how many people it surveyed.
#[expect(clippy::cast_precision_loss, reason = "scores are small")]
fn average(judged: &[JudgementNote]) -> Option<String> {
    let mut by_county: std::collections::BTreeMap<&str, Vec<u64>> =
        std::collections::BTreeMap::new();
    for note in judged
        .iter()
        .filter(|note| note.kind == Kind::Feedback.name())
    {
        by_county
            .entry(note.publisher.id.as_str())
            .or_default()
            .extend(note.scores.values().filter_map(Value::as_u64));
    }
    let means: Vec<f64> = by_county
        .into_values()
        .filter(|scores| !scores.is_empty())
        .map(|scores| scores.iter().sum::<u64>() as f64 / scores.len() as f64)
        .collect();
    (!means.is_empty()).then(|| format!("{:.1}", means.iter().sum::<f64>() / means.len() as f64))
}

fn rows(columns: &[Cells], only_diff: bool) -> (Vec<CompareRow>, u64) {
    let Some(first) = columns.first() else {
        return (Vec::new(), 0);
    };
    let mut equal = 0;
    let mut rows = Vec::new();
    for (place, (key, _)) in first.iter().enumerate() {
        let cells: Vec<Value> = columns
            .iter()
            .filter_map(|column| column.get(place))
            .map(|(_, cell)| cell.clone())
            .collect();
        let differs = cells.windows(2).any(|pair| pair[0] != pair[1]);
        // Skip rows that are empty for every entry.
        if cells.iter().all(Value::is_null) {
            continue;
        }
        if only_diff && !differs {
            equal += 1;
        } else {
            rows.push(CompareRow {
                key: (*key).to_owned(),
                cells,
                differs,
            });
        }
    }
    (rows, equal)
}

fn text(value: Option<impl Into<String>>) -> Value {
    value.map_or(Value::Null, |value| Value::String(value.into()))
}

fn list(values: impl IntoIterator<Item = String>) -> Value {
    let values: Vec<Value> = values.into_iter().map(Value::String).collect();
    if values.is_empty() {
        Value::Null
    } else {
        Value::Array(values)
    }
}
