//! `publish --confirm`: states in the `county` entry that all entries are still accurate.
//!
//! No other entry changes, so adopters and evaluations see no new version.

use jiff::civil::Date;
use kreisnetz_api::DraftText;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_entries::kind::Kind;
use toml_edit::{DocumentMut, value};

/// Sets the confirmation date in the county's profile draft, and returns that draft.
///
/// # Errors
///
/// `usage` if the draft is missing or has unpublished edits. Confirming would publish those edits
/// too.
pub fn confirm(drafts: &mut [DraftText], today: Date) -> Result<&DraftText, Failure> {
    let usage_error = || {
        let failure = Failure::new(ErrorCode::Usage);
        failure.detail("county_draft").hint("county_draft")
    };
    let draft = drafts
        .iter_mut()
        .find(|draft| draft.slug == Kind::County.name() && draft.published)
        .ok_or_else(usage_error)?;
    let mut document: DocumentMut = draft.text.parse().map_err(|_| usage_error())?;
    document["confirmed_on"] = value(today.to_string());
    (draft.text, draft.published) = (document.to_string(), false);
    Ok(draft)
}
