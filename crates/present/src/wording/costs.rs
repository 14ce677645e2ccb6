//! Formatting of amounts and cost ranges, including their reliability.

use kreisnetz_entries::vocabulary::COST_BASIS;

use super::labels;
use super::text::{format_list, join_nonempty};
use kreisnetz_api::i18n::{Language, args, integer};
use kreisnetz_api::{CostConfidence, CostRange, CostSummary, Costs, ReportedRange, UnitPrice};

/// Formats an amount or range, such as "27 500 €", "mindestens 25 500 €" or "23 500–36 000 €".
pub fn money(language: Language, range: impl Into<CostRange>) -> String {
    let range = range.into();
    if range.min_cents != range.max_cents {
        let ends = [range.min_cents, range.max_cents].map(|cents| labels::amount(language, cents));
        return language.text("money", &args!["amount" => ends.join("–")]);
    }
    let amount = labels::euros(language, range.min_cents);
    if range.at_least {
        language.text("cost-at-least", &args!["amount" => amount])
    } else {
        amount
    }
}

/// Returns the label for a reliability level, such as "laut Angebot".
#[must_use]
pub fn sureness(language: Language, sureness: CostConfidence) -> String {
    language.say(match sureness {
        CostConfidence::Settled => "sureness-settled",
        CostConfidence::Offer => "sureness-offer",
        CostConfidence::PartlyEstimated => "sureness-partly-estimated",
        CostConfidence::Estimated => "sureness-estimated",
    })
}

/// Describes the reliability of an amount and its missing components.
pub fn caveat(language: Language, range: impl Into<CostRange>) -> String {
    let range = range.into();
    join_nonempty(
        [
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

/// Formats an amount with its reliability, such as "27 500 € (zum Teil geschätzt)".
pub fn with_reliability(language: Language, range: impl Into<CostRange>) -> String {
    phrase(language, "cost-plain", range.into())
}

fn phrase(language: Language, key: &str, range: CostRange) -> String {
    let amount = language.text(key, &args!["amount" => money(language, range)]);
    // For a single amount, `money` already adds "at least".
    let at_least = range.at_least && range.min_cents != range.max_cents;
    format!(
        "{amount} ({})",
        caveat(language, CostRange { at_least, ..range })
    )
}

/// Formats comma-separated unit prices, such as "0,14 € je Einwohner und Jahr (laut Angebot)".
#[must_use]
pub fn unit_prices(language: Language, prices: &[UnitPrice]) -> String {
    let format_price = |unit: &UnitPrice| {
        format!(
            "{} {} ({})",
            money(language, unit.price),
            labels::term(&COST_BASIS, language, &unit.basis),
            sureness(language, unit.price.sureness)
        )
    };
    join_nonempty(prices.iter().map(format_price), ", ")
}

/// Formats an effort range, such as "12–24 Personentage".
#[must_use]
pub fn days(language: Language, range: ReportedRange) -> String {
    let args = args!["amount" => bare_range(language, range), "count" => range.max];
    language.text("cost-days", &args)
}

/// Formats a range without a unit, such as "12–24".
#[must_use]
pub fn bare_range(language: Language, range: ReportedRange) -> String {
    let min = (range.min != range.max).then(|| integer(language, range.min));
    join_nonempty([min, Some(integer(language, range.max))], "–")
}

/// Formats the yearly cost for a list, such as "3 900–5 100 € im Jahr". Falls back to the unit
/// prices, then to the one-off cost. Empty if no costs are stated.
#[must_use]
pub fn brief(language: Language, costs: &CostSummary) -> String {
    let formatted = |key, range| language.text(key, &args!["amount" => money(language, range)]);
    match (costs.year, costs.once) {
        (Some(year), _) => formatted("cost-year", year),
        (None, Some(once)) if costs.unit_prices.is_empty() => formatted("cost-once", once),
        _ => unit_prices(language, &costs.unit_prices),
    }
}

/// Summarises the costs of all sources in up to three lines: the yearly cost, the one-off cost and
/// effort, and the five-year total.
#[must_use]
pub fn summary(language: Language, costs: &CostSummary) -> Vec<String> {
    lines(
        language,
        [costs.year, costs.once, costs.five_years],
        &costs.unit_prices,
        costs.effort_days,
    )
}

/// Like `summary`, but for a single publisher or adopter.
#[must_use]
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
    let yearly = match (formatted("cost-year", year), prices) {
        (Some(year), Some(prices)) => Some(language.text(
            "cost-with-prices",
            &args!["year" => year, "prices" => prices],
        )),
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

/// Describes the assumptions behind all amounts, such as "brutto, ohne eigenes Personal, für 48 424
/// Einwohner".
#[must_use]
pub fn basis(language: Language, population: Option<u64>) -> String {
    match population {
        Some(count) => language.text("cost-basis-for", &args!["count" => count]),
        None => language.say("cost-basis"),
    }
}
