//! The words for a spreadsheet that is imported.

use kreisnetz_api::i18n::{Language, args, day};
use kreisnetz_api::{
    Day, TableOption, TableQuestion, TableRow, TableTopic, UntrustedText, terminal,
};
use kreisnetz_entries::lenient;
use kreisnetz_entries::vocabulary::{OPERATING_MODEL, PROCUREMENT, STAGE};

use super::labels;
use super::text::{join_nonempty, line};

/// Maximum number of rows that a question names.
const ROWS_MAX: usize = 6;

/// Returns the label of what a column is read as, such as `vendor` or `yearly-thousands-net`.
pub fn field(language: Language, name: &str) -> String {
    let period = name.split('-').next().unwrap_or_default();
    if !["yearly", "once", "monthly"].contains(&period) {
        return language.text("table-field", &args!["field" => name]);
    }
    let has = |word| name.split('-').any(|part| part == word).to_string();
    language.text(
        "table-cost-field",
        &args!["period" => period, "thousands" => has("thousands"), "net" => has("net")],
    )
}

/// Returns the label of one of [`TableRow::values`].
pub fn label(language: Language, name: &str) -> String {
    language.text("table-field", &args!["field" => name])
}

/// Formats the value that [`TableRow::values`] has for the field `name`.
pub fn value(language: Language, name: &str, value: &UntrustedText) -> String {
    let text = value.as_untrusted();
    let formatted = match name {
        _ if text.is_empty() => Some(language.say("table-no-value")),
        "yearly" | "once" => {
            let (mark, amount) = text.split_at(text.find(' ').map_or(0, |gap| gap + 1));
            lenient::cents(amount).map(|cents| mark.to_owned() + &labels::euros(language, cents))
        }
        "contract-until" => text.parse::<Day>().ok().map(|date| day(language, date)),
        "stage" => Some(labels::term(&STAGE, language, text)),
        "operating-model" => Some(labels::term(&OPERATING_MODEL, language, text)),
        "procurement" => Some(labels::term(&PROCUREMENT, language, text)),
        "tasks" => Some(join_nonempty(
            text.lines().map(|id| labels::task(language, id)),
            "; ",
        )),
        "keywords" => Some(text.replace('\n', ", ")),
        _ => None,
    };
    terminal::line(formatted.as_deref().unwrap_or(text))
}

/// Returns one sentence for each value of `row` that the import does not take.
pub fn overruled(language: Language, row: &TableRow) -> Vec<String> {
    let none = UntrustedText::default();
    let sentences = row.overruled.iter().map(|(name, in_table)| {
        let values = args![
            "field" => label(language, name),
            "published" => value(language, name, row.values.get(name).unwrap_or(&none)),
            "table" => value(language, name, in_table),
        ];
        language.text("table-overruled", &values)
    });
    sentences.collect()
}

/// Returns a question and its explanation.
pub fn question(language: Language, question: &TableQuestion) -> (String, String) {
    let mut detail = question.detail.as_ref().map(line).unwrap_or_default();
    if question.topic == TableTopic::Conflict {
        detail = label(language, &detail);
    }
    let values = args![
        "subject" => line(&question.subject),
        "detail" => detail,
        "rows" => rows(language, &question.rows),
    ];
    let topic = question.topic.name();
    (
        language.text(&format!("table-question-{topic}"), &values),
        language.text(&format!("table-why-{topic}"), &values),
    )
}

/// Returns the label of one answer to `question`.
pub fn option(language: Language, question: &TableQuestion, option: &TableOption) -> String {
    let Some(text) = &option.text else {
        return answer(language, question.topic, &option.value);
    };
    match (question.topic, &question.detail) {
        (TableTopic::Conflict, Some(field)) => {
            let source = answer(language, question.topic, &option.value);
            format!("{source}: {}", value(language, field.as_untrusted(), text))
        }
        (TableTopic::Missing, _) => language.text(
            "table-now-row",
            &args!["row" => &option.value, "name" => text],
        ),
        _ => line(text),
    }
}

/// Returns the answers to `question` that can serve for all of its topic, with their labels.
pub fn answers_for_all(language: Language, question: &TableQuestion) -> Vec<(String, String)> {
    let is_general = |option: &&TableOption| match question.topic {
        TableTopic::Use | TableTopic::Task => false,
        TableTopic::Missing => option.text.is_none(),
        _ => true,
    };
    let options = question.options.iter().filter(is_general);
    options
        .map(|option| {
            (
                option.value.clone(),
                answer(language, question.topic, &option.value),
            )
        })
        .collect()
}

fn answer(language: Language, topic: TableTopic, value: &str) -> String {
    match (topic, value) {
        (TableTopic::Task, "-") => language.say("table-no-task"),
        (TableTopic::Task, id) => labels::task(language, id),
        _ => language.say(&format!("table-answer-{}-{value}", topic.name())),
    }
}

/// Formats row numbers, such as "Zeilen 4, 7".
pub fn rows(language: Language, numbers: &[u32]) -> String {
    let mut list = join_nonempty(numbers.iter().take(ROWS_MAX).map(u32::to_string), ", ");
    if numbers.len() > ROWS_MAX {
        list += ", …";
    }
    language.text(
        "table-rows",
        &args!["count" => numbers.len(), "list" => list],
    )
}
