//! The `compare` query: entries side by side. All entries must be of the same kind, except that
//! assets, services and products can be mixed.

mod plans;

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::FactValue::{
    Adoptions, Amount, Bool, CostRange, Counties, Day, Decimal, Effort, Equivalent, Evidence, Json,
    Number, State, Term, Time, UnitPrice,
};
use kreisnetz_api::facets::PRODUCTS;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    ApiResponse, ApiResult, CompareData, CompareRequest, CompareRow, CostDoubt, CostSummary,
    FactValue, JudgementInfo, UntrustedText,
};
use kreisnetz_entries::entry::{CountyView, Entry};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::vocabulary::{ASSET_TYPE, OPERATING_MODEL, RURAL_TYPE, TOPIC, Vocabulary};
use serde_json::Value;

use super::resolve::ResolvedEntry;
use super::{QueryView, evidence_of};
use crate::{Context, Query};
use kreisnetz_replica::derived::AdoptionClass;

/// Allowed number of entries in a comparison.
const ENTRY_COUNT: std::ops::RangeInclusive<usize> = 2..=6;

/// One entry's column in a comparison, as `(row key, value)` pairs in display order.
type Cells = Vec<(&'static str, Option<FactValue>)>;

impl QueryView {
    /// Compares 2 to 6 entries.
    ///
    /// # Errors
    ///
    /// `usage` if the number of distinct entries is out of range or their kinds are not comparable.
    /// Also any error of [`show`](Self::show).
    pub fn compare(&self, request: &CompareRequest) -> Result<ApiResponse<CompareData>, Failure> {
        if !ENTRY_COUNT.contains(&request.references.len()) {
            return Err(Failure::new(ErrorCode::Usage)
                .detail("compare_number")
                .with("number", request.references.len()));
        }
        let mut found: Vec<ResolvedEntry<'_>> = Vec::new();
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
        for (index, one) in found.iter().enumerate() {
            let item = self.item(one, lang);
            let others: Vec<&Entry> = found
                .iter()
                .enumerate()
                .filter(|(other, _)| *other != index)
                .map(|(_, other)| &other.entry)
                .collect();
            let mut cells = self.cells(one, &item, &others)?;
            if found.iter().any(|found| found.entry.mirror().is_some()) {
                let source = one.entry.mirror().and_then(|mirror| mirror.source());
                cells.insert(0, ("mirrored_from", source.map(FactValue::text)));
            }
            columns.push(cells);
            items.push(item);
        }
        let (rows, equal) = rows(&columns, request.only_diff);
        let mut response = self.respond(CompareData {
            items,
            rows,
            equal,
            population: self.population()?,
        });
        for one in found.iter().filter(|one| self.is_recalled(one)) {
            response = response.warn("recalled", Some(one.reference()));
        }
        let is_silent = found.iter().any(|one| one.known.is_silent(self.now));
        Ok(self.warn_if_out_of_touch(response, is_silent))
    }

    fn cells(
        &self,
        found: &ResolvedEntry<'_>,
        item: &kreisnetz_api::Entry,
        others: &[&Entry],
    ) -> Result<Cells, Failure> {
        match compared_kind(found) {
            Some(Kind::County) => self.county_cells(found),
            Some(Kind::Asset) => self.solution_cells(found, item),
            Some(Kind::Strategy) => Ok(self.strategy_cells(&found.entry, others)),
            Some(Kind::Programme) => Ok(self.programme_cells(&found.entry, &item.lang)),
            _ => Ok(self.field_cells(&found.entry)),
        }
    }

    fn county_cells(&self, found: &ResolvedEntry<'_>) -> Result<Cells, Failure> {
        let id = found.known.identity.publisher();
        let view = found.entry.county();
        let mut counts = [0; 2];
        let mut topics = BTreeSet::new();
        let mut adopters = BTreeSet::new();
        for leaf in self
            .reader
            .leaves(&id)
            .map_err(kreisnetz_home::store::read_failure)?
        {
            let subject = (id, leaf.slug().clone());
            let index = match leaf.kind().parse() {
                Ok(Kind::Service) => 0,
                Ok(Kind::Asset) => 1,
                _ => continue,
            };
            let Some(live) = self.live_entry(&subject)? else {
                continue;
            };
            if live.entry.mirror().is_some() {
                continue;
            }
            counts[index] += 1;
            topics.extend(live.entry.topics().map(str::to_owned));
            let counted = self
                .derived
                .direct_adoptions(&subject, &self.membership, self.today());
            adopters.extend(
                counted
                    .into_iter()
                    .filter(|(_, _, class)| *class != AdoptionClass::Ended)
                    .map(|(known, _, _)| known.voice()),
            );
        }
        let adopted = self
            .derived
            .adoptions
            .by_adopter(id)
            .filter(|(_, adoption)| adoption.class(self.today()) != AdoptionClass::Ended)
            .count();
        let density = self
            .profile(found.known)?
            .map(|profile| format!("{:.1}", profile.density()));
        let programmes = view
            .iter()
            .flat_map(CountyView::programmes)
            .map(|(programme, _)| self.target_name(&programme));
        let population = view.and_then(|view| view.population());
        let area = view.and_then(|view| view.area_km2());
        let rural_type = view.and_then(|view| view.rural_type());
        let land = found.known.county().map(|county| county.land());
        Ok(vec![
            ("population", population.map(|(people, _)| Number(people))),
            ("population_date", population.map(|(_, on)| Day(on.into()))),
            ("area_km2", area.map(|area| Decimal(area.into()))),
            ("density", density.map(Decimal)),
            ("rural_type", term(&RURAL_TYPE, rural_type.map(|it| it.1))),
            ("land", land.map(FactValue::text)),
            ("programmes", texts(programmes)),
            ("services", count(counts[0])),
            ("assets", count(counts[1])),
            ("adopted", count(adopted)),
            ("adopted_by", count(adopters.len())),
            ("topics", terms(&TOPIC, topics)),
        ])
    }

    fn solution_cells(
        &self,
        found: &ResolvedEntry<'_>,
        item: &kreisnetz_api::Entry,
    ) -> Result<Cells, Failure> {
        let (subject, entry) = (found.subject(), &found.entry);
        let (asset, service) = (entry.asset(), entry.service());
        let similar = match self.own() {
            Ok(own) => self.rank_by_similarity(own)?,
            Err(_) => Vec::new(),
        };
        let is_similar = |id| {
            similar
                .iter()
                .any(|(known, distance)| known.identity.publisher() == id && distance.is_similar())
        };
        let counted = self
            .derived
            .counted_adoptions(&subject, &self.membership, self.today());
        let in_use = counted.iter().filter(|(_, _, class)| {
            matches!(class, AdoptionClass::Confirmed | AdoptionClass::Unconfirmed)
        });
        let like_mine = in_use
            .filter(|(known, _, _)| is_similar(known.identity.publisher()))
            .count();
        let (asset, service) = (asset.as_ref(), service.as_ref());
        let asset_type = asset.and_then(|asset| asset.asset_type());
        let licence = asset.and_then(|asset| asset.licence());
        let privacy = asset.and_then(|asset| asset.privacy());
        let standards = asset.into_iter().flat_map(|asset| asset.standards());
        let models = match asset {
            Some(asset) => asset.operating_models(),
            None => Vec::from_iter(service.and_then(|service| service.operating_model())),
        };
        let accessibility =
            (asset.and_then(|asset| asset.accessibility())).or_else(|| service?.accessibility());
        let maintenance = entry.body().and_then(|body| body.map("maintenance"));
        let maintenance = maintenance.map(|fields| Json(self.body(fields).into()));
        let usage = self.usage(found, self.population()?, Some(&item.lang))?;
        let (costs, offered) = (&usage.costs, &usage.costs.publisher);
        let unit_prices = costs.unit_prices.iter().cloned().map(UnitPrice);
        let evidence = evidence_of(self, &subject).into_iter();
        let evidence = evidence.map(|name| Evidence(name.to_owned()));
        let rating = average_rating(&self.judgements(&subject, &item.lang)?);
        let same = self.duplicates(found, &item.lang)?;
        let same = same.iter().filter_map(|note| {
            Some(Equivalent {
                why: note.why().to_owned(),
                reference: note.reference.clone()?,
            })
        });
        let text = |text: &UntrustedText| FactValue::Text(text.clone());
        // The publisher and the stage of a product are those of just one user.
        let product = item.product.as_ref();
        let kind = product.map_or(item.kind.as_str(), |_| PRODUCTS);
        let offered_entry = product.is_none().then_some(item);
        Ok(vec![
            ("title", Some(text(&item.title))),
            (
                "publisher",
                offered_entry.map(|it| text(&it.publisher.name)),
            ),
            (
                "vendor",
                product.and_then(|it| it.vendor.as_ref()).map(text),
            ),
            ("address", product.and_then(address).map(FactValue::Text)),
            ("kind", Some(FactValue::Kind(kind.to_owned()))),
            ("type", term(&ASSET_TYPE, asset_type)),
            ("topics", terms(&TOPIC, &item.topics)),
            (
                "state",
                offered_entry.and_then(|it| it.state.clone()).map(State),
            ),
            ("evidence", FactValue::list(evidence)),
            ("in_use", Some(Adoptions(item.adopters))),
            ("used_by", texts(usage.used_by.iter().cloned())),
            (
                "like_mine",
                (!self.is_reader()).then_some(Counties(like_mine as u64)),
            ),
            ("five_years", offered.five_years.map(Amount)),
            ("once", offered.once.map(Amount)),
            ("year", offered.year.map(Amount)),
            ("unit_prices", FactValue::list(unit_prices)),
            ("free", costs.is_free.then_some(Bool(true))),
            ("five_years_range", costs.five_years.map(CostRange)),
            ("once_range", costs.once.map(CostRange)),
            ("year_range", costs.year.map(CostRange)),
            ("outliers", outliers(costs)),
            ("effort_days_range", costs.effort_days.map(Effort)),
            ("licence", licence.map(FactValue::text)),
            ("operating_models", terms(&OPERATING_MODEL, models)),
            ("privacy", privacy.map(|value| Json(value.into()))),
            ("accessibility", accessibility.map(|it| Json(it.into()))),
            ("standards", texts(standards)),
            ("maintenance", maintenance),
            ("contact", usage.contact.as_ref().map(|it| text(&it.email))),
            ("updated", Some(Time(item.updated))),
            ("evaluations", Some(Number(item.evaluations))),
            ("feedback", rating.map(Decimal)),
            ("same", FactValue::list(same)),
        ])
    }
}

impl Query for CompareRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<CompareData> {
        context.catalogs.compare(self)
    }
}

/// Returns the URL of a product. If the counties report different URLs, lists each one with the
/// counties that report it.
fn address(product: &kreisnetz_api::Product) -> Option<UntrustedText> {
    if product.addresses.is_empty() {
        return product.url.clone();
    }
    let stated = product.addresses.iter().map(|it| {
        let names = Vec::from_iter(it.stated_by.iter().map(UntrustedText::as_untrusted));
        format!("{} ({})", it.url.as_untrusted(), names.join(", "))
    });
    Some(Vec::from_iter(stated).join("; ").into())
}

/// Returns the kind that an entry is treated as in a comparison. Services and products count as
/// assets.
fn compared_kind(found: &ResolvedEntry<'_>) -> Option<Kind> {
    let is_product = (found.entry.adoption()).is_some_and(|it| it.product().is_some());
    match found.entry.kind() {
        Some(Kind::Service) => Some(Kind::Asset),
        _ if is_product => Some(Kind::Asset),
        kind => kind,
    }
}

/// Checks that there are at least two entries and that their kinds are comparable.
fn check_comparable(found: &[ResolvedEntry<'_>]) -> Result<(), Failure> {
    let usage = |detail| Failure::new(ErrorCode::Usage).detail(detail);
    if let [only] = found {
        return Err(usage("compare_same").with("ref", only.reference()));
    }
    let group = compared_kind;
    let size = |kind| found.iter().filter(|one| group(one) == Some(kind)).count();
    // Reversed because `max_by_key` returns the last element on a tie.
    let largest = found
        .iter()
        .rev()
        .filter_map(group)
        .max_by_key(|kind| (size(*kind), *kind == Kind::Asset));
    let (comparable, odd): (Vec<_>, Vec<_>) = found
        .iter()
        .partition(|one| largest.is_some() && group(one) == largest);
    if odd.is_empty() {
        return Ok(());
    }
    let names = |entries: &[&ResolvedEntry<'_>]| {
        entries
            .iter()
            .map(|one| one.reference())
            .collect::<Vec<_>>()
    };
    let kinds: Vec<&str> = found.iter().map(|one| one.entry.kind_name()).collect();
    let failure = usage("compare_kinds")
        .with("kinds", kinds.join(", "))
        .with("odd", names(&odd).join(", "));
    Err(match comparable[..] {
        [] => failure,
        [one] => failure
            .hint("compare_replace")
            .with("kind", one.entry.kind_name()),
        _ => failure
            .hint("compare_drop")
            .with("refs", names(&comparable).join(" ")),
    })
}

/// Returns the average rating from other counties, from 1 to 5. Each county has equal weight.
#[expect(clippy::cast_precision_loss, reason = "scores are small")]
fn average_rating(notes: &[JudgementInfo]) -> Option<String> {
    let mut by_county = BTreeMap::<&str, Vec<u64>>::new();
    for note in notes
        .iter()
        .filter(|note| note.kind == Kind::Feedback.name() && note.independent != Some(false))
    {
        by_county
            .entry(note.publisher.voice())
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
    for (index, (key, _)) in first.iter().enumerate() {
        let cells: Vec<_> = columns
            .iter()
            .filter_map(|column| column.get(index))
            .map(|(_, cell)| cell.clone())
            .collect();
        let differs = cells.windows(2).any(|pair| pair[0] != pair[1]);
        // Skip rows that are empty for every entry.
        if cells.iter().all(Option::is_none) {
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

fn outliers(costs: &CostSummary) -> Option<FactValue> {
    let mut remarks = costs.remarks.clone();
    remarks.retain(|remark| remark.doubt == CostDoubt::Outlier);
    (!remarks.is_empty()).then_some(FactValue::CostRemarks(remarks))
}

fn count(count: usize) -> Option<FactValue> {
    Some(Number(count as u64))
}

fn texts(values: impl IntoIterator<Item: Into<UntrustedText>>) -> Option<FactValue> {
    FactValue::list(values.into_iter().map(FactValue::text))
}

fn term(vocabulary: &Vocabulary, value: Option<&str>) -> Option<FactValue> {
    Some(Term {
        vocabulary: vocabulary.name.to_owned(),
        term: value?.to_owned(),
    })
}

fn terms(
    vocabulary: &Vocabulary,
    values: impl IntoIterator<Item: AsRef<str>>,
) -> Option<FactValue> {
    FactValue::list(
        values
            .into_iter()
            .filter_map(|it| term(vocabulary, Some(it.as_ref()))),
    )
}
