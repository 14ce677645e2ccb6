//! Formats typed values.

use kreisnetz_api::i18n::{Language, args, day, decimal_from_str, integer, utc_day};
use kreisnetz_api::{FactValue, terminal};
use kreisnetz_entries::vocabulary;

use super::text::{join_nonempty, line};
use super::{adopters, costs, labels};

pub(super) fn text(language: Language, value: &FactValue) -> String {
    match value {
        FactValue::Text(text) => line(text),
        FactValue::Bool(flag) => language.say(if *flag { "yes" } else { "no" }),
        FactValue::Number(number) => integer(language, *number),
        FactValue::Decimal(number) => terminal::line(&decimal_from_str(language, number)),
        FactValue::Cents(cents) => labels::euros(language, *cents),
        FactValue::Counties(count) => language.text("compared-counties", &args!["count" => *count]),
        FactValue::Day(date) => day(language, *date),
        FactValue::Time(at) => utc_day(language, *at),
        FactValue::Period { from, until } => labels::period(language, *from, *until),
        FactValue::Term {
            vocabulary: name,
            term,
        } => vocabulary::ALL
            .iter()
            .find(|vocabulary| vocabulary.name == name)
            .map_or_else(
                || terminal::line(term),
                |vocabulary| labels::term(vocabulary, language, term),
            ),
        FactValue::Kind(kind) => labels::kind(language, kind),
        FactValue::State(state) => labels::state(language, state),
        FactValue::Evidence(name) => labels::evidence(language, name),
        FactValue::Amount(amount) => costs::with_reliability(language, *amount),
        FactValue::CostRange(range) => costs::with_reliability(language, *range),
        FactValue::CostRemarks(remarks) => costs::named(language, remarks.iter()),
        FactValue::UnitPrice(price) => costs::unit_prices(language, std::slice::from_ref(price)),
        FactValue::Effort(range) => costs::days(language, *range),
        FactValue::Adoptions(counts) => adopters::usage_summary(language, *counts, &[]),
        FactValue::Tally { what, count } => {
            let prefix = if what == "goals" { "" } else { "measures_" };
            let label = language.try_text(&format!("compare-{prefix}{what}"), &args![]);
            format!("{} {count}", label.unwrap_or_else(|| terminal::line(what)))
        }
        FactValue::Equivalent {
            why: reason,
            reference,
        } => {
            // Show only the county; the full reference would crowd out the other columns.
            let county = reference.split('/').next().unwrap_or(reference);
            labels::equivalent(language, reason, county)
        }
        FactValue::List(items) => {
            join_nonempty(items.iter().map(|item| text(language, item)), ", ")
        }
        FactValue::Json(json) => terminal::line(&json.to_string()),
    }
}
