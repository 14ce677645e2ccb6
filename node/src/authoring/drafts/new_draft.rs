//! `draft new`: writes the template of a kind, to be filled in.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{Answer, DraftData, DraftNewRequest, ProblemLevel, Source, choice};
use kreisnetz_entries::Slug;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::template::Template;

use super::{DraftsFolder, lint};
use crate::home::{FOLDER_MODE, PLAIN_MODE, create_folder, write_new};
use crate::system::clock::moment_of;

/// Writes the template of a kind; nothing is overwritten.
///
/// # Errors
///
/// `exists`, or `usage` for a kind or slug that cannot be.
pub fn create(
    place: &DraftsFolder<'_>,
    request: &DraftNewRequest,
) -> Result<Answer<DraftData>, Failure> {
    let kind = kind(&request.kind)?;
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
    let path = place.drafts().join(format!("{slug}.toml"));
    let shown = place.home().display_path(&path);
    if path.symlink_metadata().is_ok() {
        return Err(Failure::new(ErrorCode::Exists).with("path", &shown));
    }
    let text = Template::new(kind).render(&slug);
    if !request.dry_run {
        create_folder(&place.drafts(), FOLDER_MODE)?;
        write_new(&path, PLAIN_MODE, text.as_bytes())?;
    }
    let problems = lint::problems(place, &[(&shown, &text)]);
    let open = problems
        .into_iter()
        .filter(|problem| problem.level == ProblemLevel::Error)
        .filter_map(|problem| problem.key);
    let data = DraftData {
        slug: slug.to_string(),
        kind: kind.name().to_owned(),
        path: shown,
        origin: None,
        files: Vec::new(),
        open: open.collect(),
        changes: None,
        kept: Vec::new(),
        problems: Vec::new(),
    };
    Ok(Answer::new(
        data,
        moment_of(place.clock.now()),
        Source::Files,
    ))
}

/// A vouch is written by the dialogue that shows the check digits, which this version does not
/// have.
fn kind(text: &str) -> Result<Kind, Failure> {
    let kind = choice::kind("KIND", text)?;
    if kind == Kind::Vouch {
        return Err(Failure::new(ErrorCode::Usage)
            .detail("not_built")
            .with("what", text));
    }
    Ok(kind)
}
