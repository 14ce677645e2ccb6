//! Renders staff proposals.

use std::path::Path;

use kreisnetz_api::i18n::{Args, Language, args, day};
use kreisnetz_api::{Problem, ProblemLevel, ProposalData, ProposalItem};
use kreisnetz_entries::lenient;
use kreisnetz_entries::schema::{self, Field, Shape};
use kreisnetz_present::wording::labels;
use kreisnetz_present::wording::text::join_nonempty;
use serde_json::Value;

use crate::render::layout::{hanging, marked_line, message_line, next_hint, paragraphs};
use crate::render::problem;
use crate::render::screen::{Layout, Mark, Screen};

/// Lists the pending proposals. Empty if there are none, or when piped.
pub(super) fn render_pending(items: &[ProposalItem], screen: &Screen) -> String {
    let Some(first) = items.first().filter(|_| screen.layout() != Layout::Pipe) else {
        return String::new();
    };
    let mut text = format!(
        "\n{}",
        message_line(screen, "proposals-waiting", &args!["count" => items.len()])
    );
    for item in items {
        let line = screen
            .language
            .text("proposals-item", &message_args(item, screen.language));
        text += &hanging(screen, "  ", 4, &line, None);
    }
    text + &next_hint(screen, "proposals-next", &args!["slug" => &first.slug])
}

/// Renders an accepted or discarded proposal, with its content and the remaining steps.
pub(super) fn render_decision(data: &ProposalData, screen: &Screen, dry_run: bool) -> String {
    let kind = data
        .proposal
        .kind
        .as_ref()
        .and_then(|kind| kind.parse().ok());
    let fields = kind
        .map(schema::of)
        .map(|schema| [&schema::envelope(schema), schema.body].concat())
        .unwrap_or_default();
    let mut msg_args = message_args(&data.proposal, screen.language);
    let mut text = message_line(screen, "proposal-heading", &msg_args);
    for field in fields.iter().filter(|field| field.name != "kind") {
        if let Some(value) = data.answers.get(field.name) {
            text += &format!("{}\n", screen.bold(label(field, screen.language)));
            text += &paragraphs(screen, &format_value(value, &field.shape, screen.language));
        }
    }
    text.push('\n');
    let todo = render_todo(data, &fields, screen);
    if dry_run {
        return text + &todo + &message_line(screen, "nothing-written", &msg_args);
    }
    let Some(path) = &data.path else {
        return text + &marked_line(screen, Mark::Success, "proposal-discarded", &msg_args);
    };
    msg_args.set("path", path);
    msg_args.set(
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
    text + &marked_line(screen, Mark::Success, "draft-made", &msg_args)
        + &todo
        + &next_hint(screen, step, &msg_args)
}

/// Lists the fields still to be filled in, then all other problems.
fn render_todo(data: &ProposalData, fields: &[Field], screen: &Screen) -> String {
    let open_field = |problem: &Problem| {
        let key = problem.key.as_ref()?.split(['.', '[']).next()?;
        fields
            .iter()
            .find(|field| field.name == key && data.open.iter().any(|open| open == key))
    };
    let (mut open, mut others) = (Vec::new(), String::new());
    for issue in &data.problems {
        if let Some(field) = open_field(issue) {
            let line = u64::from(issue.line.unwrap_or(1));
            let msg_args = args!["line" => line, "label" => label(field, screen.language), "key" => field.name];
            open.push(hanging(
                screen,
                "  ",
                4,
                &screen.language.text("proposal-open-field", &msg_args),
                None,
            ));
        } else {
            others += &problem::line(issue, screen);
        }
    }
    open.dedup();
    if open.is_empty() {
        return others;
    }
    message_line(screen, "proposal-open", &Args::default()) + &open.concat() + &others
}

fn message_args(item: &ProposalItem, language: Language) -> Args {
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
fn format_value(value: &Value, shape: &Shape, language: Language) -> String {
    match (value, shape) {
        (Value::Array(items), Shape::List { element: of, .. }) => join_nonempty(
            items.iter().map(|item| format_value(item, of, language)),
            "\n",
        ),
        (Value::Object(object), Shape::Table(fields)) => {
            let parts = fields.iter().filter_map(|field| {
                Some(format_value(
                    object.get(field.name)?,
                    &field.shape,
                    language,
                ))
            });
            join_nonempty(parts, ", ")
        }
        (Value::Object(object), _) => join_nonempty(
            object
                .values()
                .map(|part| format_value(part, shape, language)),
            "\n",
        ),
        (Value::String(text), Shape::Term(vocabulary)) => labels::term(vocabulary, language, text),
        (Value::String(text), Shape::State(_)) => labels::state(language, text),
        (Value::String(text), Shape::Euro) => lenient::cents(text)
            .map_or_else(|| text.clone(), |cents| labels::euros(language, cents)),
        (Value::String(text), _) => text.clone(),
        _ => value.to_string(),
    }
}
