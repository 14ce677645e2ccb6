//! Renders staff proposals.

use std::path::Path;

use kreisnetz_api::i18n::{Args, Language, args, day};
use kreisnetz_api::{Problem, ProblemLevel, ProposalData, ProposalItem};
use kreisnetz_entries::schema::{self, Field, Shape};
use kreisnetz_entries::typed;
use kreisnetz_present::wording::labels;
use kreisnetz_present::wording::text::joined;
use serde_json::Value;

use crate::render::layout::{hanging, marked, next, paragraphs, said};
use crate::render::problem;
use crate::render::screen::{Layout, Mark, Screen};

/// Lists the pending proposals. Empty if there are none, or when piped.
pub(super) fn waiting(items: &[ProposalItem], screen: &Screen) -> String {
    let Some(first) = items.first().filter(|_| screen.form() != Layout::Pipe) else {
        return String::new();
    };
    let mut text = format!(
        "\n{}",
        said(screen, "proposals-waiting", &args!["count" => items.len()])
    );
    for item in items {
        let line = screen
            .language
            .text("proposals-item", &about(item, screen.language));
        text += &hanging(screen, "  ", 4, &line, None);
    }
    text + &next(screen, "proposals-next", &args!["slug" => &first.slug])
}

/// Renders an accepted or discarded proposal, with its content and the remaining steps.
pub(super) fn decided(data: &ProposalData, screen: &Screen, dry_run: bool) -> String {
    let kind = data
        .proposal
        .kind
        .as_ref()
        .and_then(|kind| kind.parse().ok());
    let fields = kind
        .map(schema::of)
        .map(|schema| [&schema::envelope(schema), schema.body].concat())
        .unwrap_or_default();
    let mut told = about(&data.proposal, screen.language);
    let mut text = said(screen, "proposal-heading", &told);
    for field in fields.iter().filter(|field| field.name != "kind") {
        if let Some(value) = data.answers.get(field.name) {
            text += &format!("{}\n", screen.strong(label(field, screen.language)));
            text += &paragraphs(screen, &words(value, &field.shape, screen.language));
        }
    }
    text.push('\n');
    let to_do = to_do(data, &fields, screen);
    if dry_run {
        return text + &to_do + &said(screen, "nothing-written", &told);
    }
    let Some(path) = &data.path else {
        return text + &marked(screen, Mark::Good, "proposal-discarded", &told);
    };
    told.set("path", path);
    told.set(
        "slug",
        Path::new(path)
            .file_stem()
            .and_then(|stem| stem.to_str())
            .unwrap_or_default(),
    );
    let has_errors = data
        .problems
        .iter()
        .any(|problem| problem.level == ProblemLevel::Error);
    let step = if has_errors {
        "proposal-next"
    } else {
        "draft-next-complete"
    };
    text + &marked(screen, Mark::Good, "draft-made", &told) + &to_do + &next(screen, step, &told)
}

/// Lists the fields still to be filled in, then all other problems.
fn to_do(data: &ProposalData, fields: &[Field], screen: &Screen) -> String {
    let open_field = |problem: &Problem| {
        let key = problem.key.as_ref()?.split(['.', '[']).next()?;
        fields
            .iter()
            .find(|field| field.name == key && data.open.iter().any(|open| open == key))
    };
    let (mut open, mut others) = (Vec::new(), String::new());
    for found in &data.problems {
        if let Some(field) = open_field(found) {
            let line = u64::from(found.line.unwrap_or(1));
            let told = args!["line" => line, "label" => label(field, screen.language), "key" => field.name];
            open.push(hanging(
                screen,
                "  ",
                4,
                &screen.language.text("proposal-open-field", &told),
                None,
            ));
        } else {
            others += &problem::line(found, screen);
        }
    }
    open.dedup();
    if open.is_empty() {
        return others;
    }
    said(screen, "proposal-open", &Args::default()) + &open.concat() + &others
}

fn about(item: &ProposalItem, language: Language) -> Args {
    args![
        "slug" => &item.slug,
        "kind" => labels::kind(language, item.kind.as_deref().unwrap_or_default()),
        "title" => item.title.as_ref().map_or("", |title| title.as_untrusted()),
        "author" => &item.author,
        "proposed" => day(language, item.proposed),
        "expires" => day(language, item.expires)
    ]
}

const fn label(field: &Field, language: Language) -> &'static str {
    match language {
        Language::German => field.de,
        Language::English => field.en,
    }
}

/// Formats a draft value in the user's language, one line per list item.
fn words(value: &Value, shape: &Shape, language: Language) -> String {
    match (value, shape) {
        (Value::Array(items), Shape::List { of, .. }) => {
            joined(items.iter().map(|item| words(item, of, language)), "\n")
        }
        (Value::Object(given), Shape::Table(fields)) => {
            let parts = fields
                .iter()
                .filter_map(|field| Some(words(given.get(field.name)?, &field.shape, language)));
            joined(parts, ", ")
        }
        (Value::Object(given), _) => joined(
            given.values().map(|part| words(part, shape, language)),
            "\n",
        ),
        (Value::String(text), Shape::Term(vocabulary)) => labels::term(vocabulary, language, text),
        (Value::String(text), Shape::State(_)) => labels::state(language, text),
        (Value::String(text), Shape::Euro) => {
            typed::cents(text).map_or_else(|| text.clone(), |cents| labels::euros(language, cents))
        }
        (Value::String(text), _) => text.clone(),
        _ => value.to_string(),
    }
}
