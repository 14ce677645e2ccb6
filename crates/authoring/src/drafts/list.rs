//! `draft`: lists the drafts of the home.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    ApiResponse, DraftItem, DraftListData, DraftState, ProblemLevel, Source, UntrustedText,
};
use kreisnetz_entries::draft::{Context, Draft};

use super::folder::{self, DraftFile};
use super::{DraftsFolder, lint};
use crate::DraftContext;
use crate::drafts::offline_context;
use kreisnetz_home::system::clock::moment_of;

/// Lists the drafts and compares each with its published entry.
///
/// If a running node has locked the store, all valid drafts are reported as new. The caller must
/// then ask the node for their actual state.
pub fn list(workspace: &DraftsFolder<'_>) -> Result<ApiResponse<DraftListData>, Failure> {
    let files = folder::read(&workspace.home(), &workspace.drafts(), &[])?;
    let texts: Vec<(&str, &str)> = files
        .iter()
        .map(|file| (file.display_path.as_str(), file.text.as_str()))
        .collect();
    let problems = lint::problems(workspace, &texts);
    let items = |context: Option<&DraftContext>| -> Vec<DraftItem> {
        let items = files.iter().map(|file| {
            let count = |level| {
                problems
                    .iter()
                    .filter(|problem| problem.file == file.display_path && problem.level == level)
                    .count() as u64
            };
            item(
                file,
                context,
                count(ProblemLevel::Error),
                count(ProblemLevel::Warning),
            )
        });
        items.collect()
    };
    let items = match offline_context::with_store_context(workspace, |context| items(Some(context)))
    {
        // Report a damaged store. Listing without the store would show every draft as new.
        Err(failure) if failure.code() == ErrorCode::StoreDamaged => return Err(failure),
        found => found.unwrap_or_else(|_| items(None)),
    };
    let proposals = kreisnetz_home::proposals::list(workspace.loaded.home());
    let data = DraftListData {
        items,
        proposals: proposals.waiting,
    };
    let mut response = ApiResponse::new(data, moment_of(workspace.clock.now()), Source::Store);
    for path in proposals.damaged {
        response = response.warn("proposal_damaged", Some(path.display().to_string()));
    }
    Ok(response)
}

fn item(file: &DraftFile, context: Option<&DraftContext>, errors: u64, warnings: u64) -> DraftItem {
    let draft = Draft::parse(&file.display_path, &file.text).ok();
    let name = file
        .display_path
        .rsplit('/')
        .next()
        .unwrap_or(&file.display_path);
    let resolved = context
        .zip(draft.as_ref())
        .and_then(|(context, draft)| draft.resolve(context).ok());
    let is_published = context
        .zip(draft.as_ref())
        .is_some_and(|(context, draft)| context.previous(draft.slug()).is_some());
    let is_withdrawn = context
        .zip(draft.as_ref())
        .is_some_and(|(context, draft)| context.is_withdrawn(draft.slug()));
    let title = draft
        .as_ref()
        .and_then(Draft::title)
        .map(UntrustedText::from)
        .or_else(|| product_name(&file.text));
    DraftItem {
        slug: draft.as_ref().map_or_else(
            || name.trim_end_matches(".toml").to_owned(),
            |draft| draft.slug().to_string(),
        ),
        kind: draft
            .as_ref()
            .and_then(Draft::kind)
            .map(|kind| kind.name().to_owned()),
        title,
        path: file.display_path.clone(),
        state: match resolved {
            _ if errors > 0 => DraftState::Invalid,
            Some(resolved) if !resolved.is_changed() => DraftState::Published,
            _ if is_published => DraftState::Changed,
            _ if is_withdrawn => DraftState::Withdrawn,
            _ => DraftState::New,
        },
        errors,
        warnings,
    }
}

/// Returns the name of the product that `draft` adopts, if any.
fn product_name(draft: &str) -> Option<UntrustedText> {
    let values: toml::Table = draft.parse().ok()?;
    Some(values.get("product")?.get("name")?.as_str()?.into())
}
