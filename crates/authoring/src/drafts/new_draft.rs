//! `draft new`: creates a draft from the template for an entry kind.

use jiff::ToSpan as _;
use jiff::civil::Date;
use kreisnetz_api::facets::Facet;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{ApiResponse, DraftData, DraftNewRequest, ProblemLevel, Source, choice};
use kreisnetz_entries::Slug;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::template::Template;
use kreisnetz_entries::text::shorten;
use kreisnetz_entries::vocabulary::TOPIC;

use super::{DraftsFolder, lint, schema_files};
use kreisnetz_home::system::clock::moment_of;
use kreisnetz_home::{FOLDER_MODE, PLAIN_MODE, create_folder, write_new};

/// Minimum title length in characters.
const TITLE_MIN: usize = 3;
/// Maximum title length in characters.
const TITLE_MAX: usize = 100;
/// Default number of months until the deadline of a new support request.
const REQUEST_MONTHS: i64 = 3;
/// Default topic of a support request.
const REQUEST_TOPIC: &str = "cross-cutting";

/// Creates a draft from a template. Never overwrites an existing file.
///
/// # Errors
///
/// `exists`, or `usage` if the kind, slug or topic is invalid.
pub fn create(
    workspace: &DraftsFolder<'_>,
    request: &DraftNewRequest,
) -> Result<ApiResponse<DraftData>, Failure> {
    let kind = parse_kind(&request.kind)?;
    let slug: Slug = request.slug.parse().map_err(|_| {
        Failure::new(ErrorCode::Usage)
            .detail("slug")
            .with("value", &request.slug)
    })?;
    if let Some(expected) = kind
        .fixed_slug()
        .filter(|expected| *expected != slug.as_str())
    {
        let failure = Failure::new(ErrorCode::Usage)
            .detail("values")
            .with("flag", "SLUG")
            .with("value", &slug);
        return Err(failure.with("allowed", expected));
    }
    let path = workspace.drafts().join(format!("{slug}.toml"));
    let display_path = workspace.home().display_path(&path);
    if path.symlink_metadata().is_ok() {
        return Err(Failure::new(ErrorCode::Exists)
            .hint("draft")
            .with("path", &display_path));
    }
    let mut template = fill_template(kind, request, workspace.clock.today())?;
    let assumes_topic = kind == Kind::SupportRequest && request.topics.is_empty();
    if assumes_topic {
        template = template.with("topics", &format!("[\"{REQUEST_TOPIC}\"]"));
    }
    let text = template.render(&slug);
    if !request.dry_run {
        create_folder(&workspace.drafts(), FOLDER_MODE)?;
        write_new(&path, PLAIN_MODE, text.as_bytes())?;
        schema_files::refresh(&workspace.drafts());
    }
    let problems = lint::problems(workspace, &[(&display_path, &text)]);
    let open = problems
        .into_iter()
        .filter(|problem| problem.level == ProblemLevel::Error)
        .filter_map(|problem| problem.key);
    let data = DraftData {
        slug: slug.to_string(),
        kind: kind.name().to_owned(),
        path: display_path,
        origin: None,
        files: Vec::new(),
        open: open.collect(),
        changes: None,
        kept: Vec::new(),
        problems: Vec::new(),
    };
    let response = ApiResponse::new(data, moment_of(workspace.clock.now()), Source::Files);
    Ok(if assumes_topic {
        response.warn("topic_assumed", Some(REQUEST_TOPIC.to_owned()))
    } else {
        response
    })
}

fn fill_template(kind: Kind, request: &DraftNewRequest, today: Date) -> Result<Template, Failure> {
    let mut template = Template::new(kind);
    let mut topics = Vec::new();
    for word in &request.topics {
        // As in search, a single word of the label is enough to match.
        let matched = Facet::by_name("topic").and_then(|facet| facet.value(word));
        let topic = choice::term("--topic", matched.as_ref().unwrap_or(word), &TOPIC)?;
        if !topics.contains(&topic) {
            topics.push(topic);
        }
    }
    if !topics.is_empty() {
        template = template.with("topics", &toml::Value::from(topics).to_string());
    }
    let words: Vec<&str> = request
        .title
        .iter()
        .flat_map(|title| title.split_whitespace())
        .collect();
    if words.is_empty() {
        return Ok(template);
    }
    let words = words.join(" ");
    let title = shorten(&words, TITLE_MAX);
    template = template.with_text("title", &title);
    if kind != Kind::SupportRequest {
        return Ok(template);
    }
    // Entries published by a county need German text, regardless of the user's language.
    if title.chars().count() < TITLE_MIN {
        template = template.with_text("title", &format!("Gesucht: {title}"));
    }
    if let Some(original) = &request.joins {
        template = template.with(
            "about",
            &toml::Value::from(vec![original.as_str()]).to_string(),
        );
    }
    Ok(template
        .with_text(
            "summary",
            &format!("Wir suchen Unterstützung zum Thema „{title}“."),
        )
        .with_text(
            "need",
            &format!("Wir suchen Lösungen und Erfahrungen zum Thema „{words}“."),
        )
        .with_text("state", "open")
        .with("forms", r#"["advice"]"#)
        .with(
            "deadline",
            &today.saturating_add(REQUEST_MONTHS.months()).to_string(),
        ))
}

/// Parses an entry kind other than `vouch`. Vouches must be created with `kreisnetz vouch`, which
/// shows the check digits first.
fn parse_kind(text: &str) -> Result<Kind, Failure> {
    let parsed = choice::kind("KIND", text)?;
    if parsed == Kind::Vouch {
        return Err(Failure::new(ErrorCode::Usage).detail("vouch_draft"));
    }
    Ok(parsed)
}
