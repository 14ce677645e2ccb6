//! Converts one file of a collection into a draft that is ready to publish.

use kreisnetz_api::{Problem, ProblemLevel};
use kreisnetz_entries::draft::Draft;
use kreisnetz_interop::publiccode::{
    BYTES_MAX, Context, DEPTH_MAX, Origin, Reason, Refused, import,
};
use toml_edit::{DocumentMut, Item};

use super::collection::Member;
use super::stamp::Stamp;
use crate::drafts::offline_context::Offline;
use crate::problem;
use kreisnetz_home::decode;
use kreisnetz_replica::derived::Repository;

/// A validated draft that has no slug yet.
pub(super) struct Candidate {
    /// Path of the source file within the collection.
    pub(super) file: String,
    /// Preferred slug, derived from the software's name.
    pub(super) name: String,
    pub(super) url: String,
    pub(super) repository: Repository,
    /// The draft without its stamp.
    pub(super) draft: DocumentMut,
    pub(super) left_out: Vec<Problem>,
}

impl Candidate {
    /// Converts a file. Invalid fields are dropped, since nobody will correct them by hand.
    pub(super) fn of(
        member: &Member,
        stamp: &Stamp,
        context: &Offline,
    ) -> Result<Self, Box<Problem>> {
        let file = member.path.as_str();
        // The standard requires UTF-8, but an editor may have used another encoding.
        let decoded = decode(&member.bytes)
            .ok()
            .filter(|_| member.bytes.len() <= BYTES_MAX);
        let bytes = decoded.as_ref().map_or(&member.bytes[..], String::as_bytes);
        let imported = import(
            bytes,
            &Origin::labelled(file).mirrored(),
            &Context::default(),
        )
        .map_err(|refused| unreadable(file, &refused))?;
        let mut draft = without_comments(&imported.draft)
            .map_err(|error| refusal(file, "toml_syntax", &[("detail", error.message())]))?;
        let lacks = |key| refusal(file, "mirror_incomplete", &[("lacking", key)]);
        let mut left_out = Vec::new();
        loop {
            if !draft.contains_key("title") {
                return Err(left_out_or(left_out, lacks("name")));
            }
            let url = draft
                .get("repository")
                .and_then(Item::as_str)
                .unwrap_or_default()
                .to_owned();
            let Some(repository) = Repository::at(&url) else {
                return Err(left_out_or(left_out, lacks("url")));
            };
            if !draft.contains_key("summary") && !draft.contains_key("description") {
                return Err(left_out_or(left_out, lacks("description")));
            }
            let Some(fault) = first_fault(file, &stamp.on(draft.clone()), context) else {
                return Ok(Self {
                    file: file.to_owned(),
                    name: imported.slug,
                    url,
                    repository,
                    draft,
                    left_out,
                });
            };
            let field = fault
                .key
                .as_deref()
                .and_then(|key| key.split(['.', '[']).next());
            if field.and_then(|field| draft.remove(field)).is_none() {
                return Err(fault.into());
            }
            left_out.push(Problem {
                level: ProblemLevel::Warning,
                ..fault
            });
        }
    }
}

/// Builds the error for a rejected file.
pub(super) fn refusal(file: &str, slug: &str, args: &[(&str, &str)]) -> Problem {
    let args = args
        .iter()
        .map(|&(name, value)| (name.to_owned(), value.to_owned()));
    Problem::error(file, slug, args.collect())
}

/// Builds the error for a missing required field. Uses the last problem in `left_out`, which
/// explains why a field was dropped, or `lacking` if no field was dropped.
fn left_out_or(mut left_out: Vec<Problem>, lacking: Problem) -> Box<Problem> {
    Box::new(Problem {
        level: ProblemLevel::Error,
        ..left_out.pop().unwrap_or(lacking)
    })
}

fn unreadable(file: &str, refused: &Refused) -> Problem {
    let detail = match &refused.reason {
        Reason::NotYaml(why) => why.clone(),
        Reason::TooLarge { .. } => (BYTES_MAX / 1024).to_string(),
        Reason::TooDeep => DEPTH_MAX.to_string(),
        _ => String::new(),
    };
    refusal(
        file,
        "mirror_unreadable",
        &[("reason", refused.reason.slug()), ("detail", &detail)],
    )
    .at(Some(refused.line), Some(refused.column))
}

/// Strips the comments of an imported draft, which are instructions for completing it by hand.
fn without_comments(draft: &str) -> Result<DocumentMut, toml_edit::TomlError> {
    let mut draft: DocumentMut = draft.parse()?;
    draft.as_table_mut().fmt();
    draft.set_trailing("");
    Ok(draft)
}

/// Returns the first error or warning that `publish` would report, including warnings about
/// personal data. Warnings about an outdated licence name are ignored, to preserve the upstream
/// wording.
fn first_fault(file: &str, draft: &str, context: &Offline) -> Option<Problem> {
    let faults = Draft::parse("mirror.toml", draft)
        .map_or_else(|faults| faults, |draft| draft.lint(context));
    let fault = faults.into_iter().filter_map(problem).find(|fault| {
        fault.level == ProblemLevel::Error || fault.key.as_deref() != Some("licence")
    })?;
    // Drop the position: it refers to the generated draft, which the user never sees.
    Some(Problem {
        file: file.to_owned(),
        ..fault.at(None, None)
    })
}
