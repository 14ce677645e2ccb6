//! Formatting of amounts and cost ranges, including their reliability.

use kreisnetz_entries::vocabulary::COST_BASIS;

use super::labels;
use super::text::{format_list, join_nonempty, line};
use kreisnetz_api::i18n::{Language, args, integer};
use kreisnetz_api::{
    CostConfidence, CostDoubt, CostRange, CostRemark, CostSource, CostSummary, Costs,
    ReportedRange, UnitPrice,
};

/// Maximum number of sources named in one remark.
const NAMES_MAX: usize = 5;

/// Formats an amount, such as "27.500 €" or "mindestens 25.500 €".
///
/// Amounts from two sources are shown as a range, such as "23.500–36.000 €". With more sources, the
/// median is shown.
pub fn money(language: Language, range: impl Into<CostRange>) -> String {
    let range = range.into();
    let amount = match range.median() {
        Some(median) => labels::euros(language, median),
        None if range.min_cents != range.max_cents => span(language, range),
        None => labels::euros(language, range.min_cents),
    };
    if range.at_least {
        language.text("cost-at-least", &args!["amount" => amount])
    } else {
        amount
    }
}

fn span(language: Language, range: CostRange) -> String {
    let ends = [range.min_cents, range.max_cents].map(|cents| labels::amount(language, cents));
    language.text("money", &args!["amount" => ends.join("–")])
}

/// Describes the sources of an amount, such as "laut Anbieter" or "Median aus 3 Angaben".
fn origin(language: Language, range: CostRange) -> Option<String> {
    match range.only {
        Some(CostSource::Publisher) => Some(language.say("cost-by-publisher")),
        Some(CostSource::Adopter) => Some(language.say("cost-by-adopter")),
        None if range.is_total => None,
        None => {
            (range.median()).map(|_| language.text("cost-median", &args!["count" => range.sources]))
        }
    }
}

/// Describes the spread around a median, such as "3.900–7.200 € ohne 1 Ausreißer".
fn spread(language: Language, range: CostRange) -> Option<String> {
    range.median()?;
    let is_span = range.min_cents != range.max_cents;
    let args = args!["count" => range.outliers];
    let outliers = (range.outliers > 0).then(|| language.text("cost-without-outliers", &args));
    let parts = [is_span.then(|| span(language, range)), outliers];
    Some(join_nonempty(parts, " "))
}

/// Returns a label that says how reliable a cost is, such as "laut Angebot". Empty if the
/// reliability is unspecified.
pub fn sureness(language: Language, sureness: CostConfidence) -> String {
    language.say(match sureness {
        CostConfidence::Unspecified => return String::new(),
        CostConfidence::Settled => "sureness-settled",
        CostConfidence::Offer => "sureness-offer",
        CostConfidence::Projected => "sureness-projected",
        CostConfidence::PartlyEstimated => "sureness-partly-estimated",
        CostConfidence::Estimated => "sureness-estimated",
    })
}

/// Describes how reliable and complete an amount is.
pub fn caveat(language: Language, range: impl Into<CostRange>) -> String {
    let range = range.into();
    join_nonempty(
        [
            origin(language, range),
            spread(language, range),
            Some(sureness(language, range.sureness)),
            range.at_least.then(|| missing_parts(language, range)),
        ],
        ", ",
    )
}

fn missing_parts(language: Language, range: CostRange) -> String {
    let parts = [
        (range.missing.once, "cost-part-once"),
        (range.missing.year, "cost-part-year"),
        (range.missing.units, "cost-part-units"),
    ];
    let names = parts
        .into_iter()
        .filter(|(is_missing, _)| *is_missing)
        .map(|(_, key)| language.say(key));
    match format_list(language, names, usize::MAX).as_str() {
        "" => language.say("cost-incomplete"),
        parts => language.text(
            "cost-missing",
            &args!["parts" => parts, "sources" => range.sources],
        ),
    }
}

/// Formats an amount with its reliability, such as "27.500 € (zum Teil geschätzt)".
pub fn with_reliability(language: Language, range: impl Into<CostRange>) -> String {
    phrase(language, "cost-plain", range.into())
}

/// Formats the yearly cost, the one-off cost and the unit prices. The result is empty if no costs
/// are stated.
pub fn payments(language: Language, costs: &Costs) -> String {
    let amounts = [("cost-year", costs.year), ("cost-once", costs.once)].into_iter();
    let amounts = amounts.filter_map(|(key, amount)| Some(phrase(language, key, amount?.into())));
    join_nonempty(
        amounts.chain([unit_prices(language, &costs.unit_prices)]),
        ", ",
    )
}

fn phrase(language: Language, key: &str, range: CostRange) -> String {
    let amount = language.text(key, &args!["amount" => money(language, range)]);
    // For a single source, the "at least" of `money` is enough.
    let at_least = range.at_least && range.sources > 1;
    annotated(amount, &caveat(language, CostRange { at_least, ..range }))
}

fn annotated(amount: String, note: &str) -> String {
    if note.is_empty() {
        amount
    } else {
        format!("{amount} ({note})")
    }
}

/// Formats comma-separated unit prices, such as "0,14 € je Einwohner und Jahr (laut Angebot)".
pub fn unit_prices(language: Language, prices: &[UnitPrice]) -> String {
    let format_price = |unit: &UnitPrice| {
        let basis = labels::term(&COST_BASIS, language, &unit.basis);
        let price = format!("{} {basis}", money(language, unit.price));
        annotated(price, &sureness(language, unit.price.sureness))
    };
    join_nonempty(prices.iter().map(format_price), ", ")
}

/// Formats an effort range, such as "12–24 Personentage".
pub fn days(language: Language, range: ReportedRange) -> String {
    let args = args!["amount" => bare_range(language, range), "count" => range.max];
    language.text("cost-days", &args)
}

/// Formats a range without a unit, such as "12–24".
pub fn bare_range(language: Language, range: ReportedRange) -> String {
    let min = (range.min != range.max).then(|| integer(language, range.min));
    join_nonempty([min, Some(integer(language, range.max))], "–")
}

/// Formats the yearly cost for a list, such as "3.900–5.100 € im Jahr". Falls back to the unit
/// prices, then to the one-off cost. Empty if the costs are unknown.
pub fn brief(language: Language, costs: &CostSummary) -> String {
    let formatted = |key, range: CostRange| {
        let amount = language.text(key, &args!["amount" => money(language, range)]);
        let note = match range.median() {
            Some(_) => Some(language.say("cost-median-brief")),
            None => origin(language, range),
        };
        join_nonempty([Some(amount), note.map(|note| format!("({note})"))], " ")
    };
    match (costs.year, costs.once) {
        _ if costs.is_free => language.say("cost-free"),
        (Some(year), _) => formatted("cost-year", year),
        (None, Some(once)) if costs.unit_prices.is_empty() => formatted("cost-once", once),
        _ => unit_prices(language, &costs.unit_prices),
    }
}

/// Formats a cost summary as lines of text.
pub fn summary(language: Language, costs: &CostSummary) -> Vec<String> {
    let figures = lines(
        language,
        [costs.year, costs.once, costs.five_years],
        &costs.unit_prices,
        costs.effort_days,
    );
    let free = costs.is_free.then(|| language.say("cost-free"));
    (free.into_iter().chain(figures))
        .chain(remarks(language, costs))
        .collect()
}

/// Returns remarks on outliers and on disputed or unconfirmed figures.
pub fn remarks(language: Language, costs: &CostSummary) -> Vec<String> {
    let kinds = [
        (CostDoubt::Outlier, "cost-outliers"),
        (CostDoubt::Disputed, "cost-disputed"),
        (CostDoubt::Unconfirmed, "cost-unconfirmed"),
    ];
    let sentence = |(doubt, key)| {
        let doubted = costs.remarks.iter().filter(|remark| remark.doubt == doubt);
        let list = named(language, doubted);
        (!list.is_empty()).then(|| language.text(key, &args!["list" => list]))
    };
    kinds.into_iter().filter_map(sentence).collect()
}

/// Formats the figures in `remarks`, grouped by the source that reported them.
pub(super) fn named<'a>(
    language: Language,
    remarks: impl Iterator<Item = &'a CostRemark>,
) -> String {
    let figures = remarks.map(|it| (line(&it.name), figure(language, &it.basis, it.value)));
    by_source(language, figures)
}

/// Formats a figure with its unit. `value` is in cents, unless `basis` is `person-days`.
pub fn figure(language: Language, basis: &str, value: u64) -> String {
    let amount = labels::euros(language, value);
    match basis {
        "one-off" => language.text("cost-once", &args!["amount" => amount]),
        "per-year" => language.text("cost-year", &args!["amount" => amount]),
        "person-days" => language.text("cost-days", &args!["amount" => value, "count" => value]),
        _ => format!("{amount} {}", labels::term(&COST_BASIS, language, basis)),
    }
}

/// Formats `(name, figure)` pairs, grouped by name. For example: "Lörrach (7.200 € im Jahr, 900 €
/// einmalig)".
pub fn by_source(
    language: Language,
    figures: impl IntoIterator<Item = (String, String)>,
) -> String {
    let mut groups: Vec<(String, Vec<String>)> = Vec::new();
    for (name, figure) in figures {
        match groups.iter_mut().find(|(other, _)| *other == name) {
            Some((_, figures)) => figures.push(figure),
            None => groups.push((name, vec![figure])),
        }
    }
    let names = (groups.iter()).map(|(name, figures)| format!("{name} ({})", figures.join(", ")));
    format_list(language, names, NAMES_MAX)
}

/// Formats the costs reported by a single publisher or adopter as lines of text.
pub fn single_source(language: Language, costs: &Costs) -> Vec<String> {
    let amounts =
        [costs.year, costs.once, costs.five_years].map(|amount| amount.map(CostRange::from));
    let effort = costs.effort_days.map(|days| ReportedRange {
        min: days,
        max: days,
        counties: 1,
    });
    lines(language, amounts, &costs.unit_prices, effort)
}

fn lines(
    language: Language,
    [year, once, five_years]: [Option<CostRange>; 3],
    prices: &[UnitPrice],
    effort: Option<ReportedRange>,
) -> Vec<String> {
    let formatted = |key, range: Option<CostRange>| range.map(|range| phrase(language, key, range));
    let prices = (!prices.is_empty()).then(|| unit_prices(language, prices));
    // With several sources, the yearly amount need not follow from the unit prices.
    let with_prices = match year {
        Some(year) if year.sources > 1 => "cost-and-prices",
        _ => "cost-with-prices",
    };
    let yearly = match (formatted("cost-year", year), prices) {
        (Some(year), Some(prices)) => {
            Some(language.text(with_prices, &args!["year" => year, "prices" => prices]))
        }
        (year, prices) => year.or(prices),
    };
    let start = join_nonempty(
        [
            formatted("cost-once", once),
            effort.map(|range| days(language, range)),
        ],
        ", ",
    );
    [
        yearly,
        Some(start),
        formatted("cost-five-years", five_years),
    ]
    .into_iter()
    .flatten()
    .filter(|line| !line.is_empty())
    .collect()
}

/// Describes the assumptions behind the costs, such as "brutto, ohne eigenes Personal".
/// `population` is the number by which per-inhabitant prices were multiplied, if any.
pub fn basis(language: Language, population: Option<u64>) -> String {
    match population {
        Some(count) => language.text("cost-basis-for", &args!["count" => count]),
        None => language.say("cost-basis"),
    }
}
