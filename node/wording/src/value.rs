//! Formats typed values.

use kreisnetz_api::i18n::{Language, day, decimal_from_str, integer, msg, utc_day};
use kreisnetz_api::{FactValue, VocabularyTerm, terminal};
use kreisnetz_entries::vocabulary;

use super::text::{join_nonempty, line};
use super::{adopters, costs, labels};

pub(super) fn text(language: Language, value: &FactValue) -> String {
    match value {
        FactValue::Text(text) => line(text),
        FactValue::Bool(flag) => language.say(if *flag { msg!("yes") } else { msg!("no") }),
        FactValue::Number(number) => integer(language, *number),
        FactValue::Decimal(number) => terminal::line(&decimal_from_str(language, number)),
        FactValue::Cents(cents) => labels::euros(language, *cents),
        FactValue::Counties(count) => language.say(msg!("compared-counties", count = *count)),
        FactValue::Day(date) => day(language, *date),
        FactValue::Time(at) => utc_day(language, *at),
        FactValue::Term(VocabularyTerm {
            vocabulary: name,
            term,
        }) => vocabulary::ALL
            .iter()
            .find(|vocabulary| vocabulary.name == name)
            .map_or_else(
                || terminal::line(term),
                |vocabulary| labels::term(vocabulary, language, term),
            ),
        FactValue::Kind(kind) => labels::kind(language, kind),
        FactValue::Task(id) => labels::task(language, id),
        FactValue::Price(price) => costs::price(language, costs::Period::Implied, price),
        FactValue::Costs(stated) => costs::stated(language, stated),
        FactValue::Adoptions(counts) => adopters::usage_summary(language, *counts, &[]),
        FactValue::List(items) => {
            join_nonempty(items.iter().map(|item| text(language, item)), ", ")
        }
        FactValue::Json(json) => terminal::line(&json.to_string()),
    }
}
