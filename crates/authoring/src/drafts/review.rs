//! `draft take` and `draft discard`: accept or reject a proposal.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{ApiResponse, ProposalData, ProposalItem, Source, UntrustedText};
use kreisnetz_entries::Slug;
use kreisnetz_entries::draft::Draft;
use serde_json::{Map, Value};

use super::{DraftsFolder, lint, schema_files};
use kreisnetz_home::proposals::StoredProposal;
use kreisnetz_home::system::clock::moment_of;
use kreisnetz_home::{PLAIN_MODE, write_new};

/// Turns a proposal into a draft and lints the draft. The author's name is dropped. `name` defaults
/// to the proposal's slug.
///
/// # Errors
///
/// `not_found`, `exists` if the draft already exists, or `usage` if `name` is not a valid slug.
pub fn accept(
    workspace: &DraftsFolder<'_>,
    slug: &str,
    name: Option<&str>,
    dry_run: bool,
) -> Result<ApiResponse<ProposalData>, Failure> {
    let (slug, stored) = find(workspace, slug)?;
    let name = name.unwrap_or(slug.as_str());
    let name: Slug = name.parse().map_err(|_| {
        Failure::new(ErrorCode::Usage)
            .detail("slug")
            .with("value", name)
    })?;
    let path = workspace.drafts().join(format!("{name}.toml"));
    let display_path = workspace.home().display_path(&path);
    if path.symlink_metadata().is_ok() {
        return Err(Failure::new(ErrorCode::Exists)
            .hint("proposal")
            .with("path", display_path)
            .with("proposal", slug));
    }
    let mut response = describe(workspace, &slug, &stored);
    response.data.problems = lint::problems(workspace, &[(&display_path, &stored.text)]);
    response.data.path = Some(display_path);
    if !dry_run {
        write_new(&path, PLAIN_MODE, stored.text.as_bytes())?;
        schema_files::refresh(&workspace.drafts());
        workspace.proposals().remove(&slug)?;
    }
    Ok(response)
}

/// Deletes a proposal and returns its contents.
///
/// # Errors
///
/// `not_found` if there is no such proposal.
pub fn discard(
    workspace: &DraftsFolder<'_>,
    slug: &str,
    dry_run: bool,
) -> Result<ApiResponse<ProposalData>, Failure> {
    let (slug, stored) = find(workspace, slug)?;
    if !dry_run {
        workspace.proposals().remove(&slug)?;
    }
    Ok(describe(workspace, &slug, &stored))
}

/// Returns the pending proposals, oldest first.
pub(super) fn pending_proposals(
    workspace: &DraftsFolder<'_>,
) -> Result<Vec<ProposalItem>, Failure> {
    Ok(workspace
        .proposals()
        .all()?
        .iter()
        .map(|(slug, stored)| item(slug, stored))
        .collect())
}

fn find(workspace: &DraftsFolder<'_>, name: &str) -> Result<(Slug, StoredProposal), Failure> {
    let folder = workspace.proposals();
    let slug = folder
        .slugs()?
        .into_iter()
        .find(|slug| slug.as_str() == name);
    let slug = slug.ok_or_else(|| {
        Failure::new(ErrorCode::NotFound)
            .detail("proposal")
            .hint("draft")
            .with("proposal", name)
    })?;
    let stored = folder.read(&slug)?;
    Ok((slug, stored))
}

fn item(slug: &Slug, stored: &StoredProposal) -> ProposalItem {
    let draft = Draft::parse(slug.as_str(), &stored.text).ok();
    ProposalItem {
        slug: slug.to_string(),
        kind: draft
            .as_ref()
            .and_then(Draft::kind)
            .map(|kind| kind.name().to_owned()),
        title: draft
            .as_ref()
            .and_then(Draft::title)
            .map(UntrustedText::from),
        author: UntrustedText::from(stored.author.as_str()),
        proposed: stored.day.into(),
        expires: stored.expires().into(),
    }
}

fn describe(
    workspace: &DraftsFolder<'_>,
    slug: &Slug,
    stored: &StoredProposal,
) -> ApiResponse<ProposalData> {
    let fields: Map<String, Value> = toml::from_str(&stored.text).unwrap_or_default();
    let (open, answers): (Map<_, _>, _) = fields
        .into_iter()
        .partition(|(_, value)| is_placeholder(value));
    let data = ProposalData {
        proposal: item(slug, stored),
        answers,
        open: open.keys().cloned().collect(),
        path: None,
        problems: Vec::new(),
    };
    ApiResponse::new(data, moment_of(workspace.clock.now()), Source::Files)
}

fn is_placeholder(value: &Value) -> bool {
    match value {
        Value::String(text) => text.is_empty(),
        Value::Array(items) => items.iter().all(is_placeholder),
        Value::Object(fields) => fields
            .values()
            .all(|value| value.is_boolean() || is_placeholder(value)),
        _ => false,
    }
}
