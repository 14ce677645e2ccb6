//! Determines the holder of a new identity from the arguments of `init`.

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_entries::confusable;
use kreisnetz_entries::county::{self, County, CountyError};
use kreisnetz_entries::text::{self, TextFormat};

use crate::init::InitRequest;

use kreisnetz_authoring::owner::IdentityOwner;

/// Allowed length of a name, in grapheme clusters.
const NAME_CLUSTERS: std::ops::RangeInclusive<usize> = 3..=100;

/// Returns the county or partner that will own the new identity.
///
/// # Errors
///
/// - `missing_input` if neither county nor partner is given
/// - `not_found` or `ambiguous` if the county cannot be determined
/// - `usage` for an invalid name
pub(super) fn from_request(request: &InitRequest) -> Result<IdentityOwner, Failure> {
    if let Some(name) = &request.partner {
        let name = validate_name(name)?;
        if let Some(county) = confusable::confusable_county(&name) {
            return Err(name_alike(&name, county));
        }
        return Ok(IdentityOwner::Partner { name });
    }

    if request.county.trim().is_empty() {
        return Err(failure!("error-missing_input-flag", flag = "--county")
            .hint(msg!("hint-missing_input-flag", flag = "--county")));
    }

    find_county(&request.county).map(IdentityOwner::County)
}

/// Returns the error for a name that could be mistaken for that of `county`.
fn name_alike(name: &str, county: &County) -> Failure {
    failure!("error-usage-name_alike", name, county = %county.full_name())
        .hint(msg!("hint-usage-name_alike"))
}

/// Normalises a name and checks that it is one line of Latin script.
fn validate_name(name: &str) -> Result<String, Failure> {
    let name = text::normalise(name);
    let is_valid = NAME_CLUSTERS.contains(&text::grapheme_count(&name))
        && text::check(&name, TextFormat::Line).is_ok()
        && text::is_latin(&name);
    if is_valid && !text::slugify(&name).is_empty() {
        return Ok(name);
    }
    Err(
        failure!("error-usage-name_invalid", value = %confusable::escape_non_latin(&name))
            .hint(msg!("hint-usage-name_invalid")),
    )
}

/// Looks up a county by its name or AGS. Fails with `not_found` or `ambiguous`.
pub fn find_county(text: &str) -> Result<&'static County, Failure> {
    county::find_strict(text).map_err(|error| match error {
        CountyError::NotFound { nearest } => {
            let hint = match nearest {
                Some(nearest) => msg!("hint-not_found-nearest", nearest),
                None => msg!("hint-not_found-county"),
            };
            failure!("error-not_found-county", county = text).hint(hint)
        }
        CountyError::Ambiguous { slugs } => {
            let label = |county: &County| format!("{} ({})", county.full_name(), county.ags());
            let candidates: Vec<String> = slugs
                .into_iter()
                .filter_map(county::by_slug)
                .map(label)
                .collect();
            failure!(
                "error-ambiguous-candidates",
                name = text,
                candidates = candidates.join(", ")
            )
        }
    })
}
