//! Determines the holder of a new identity from the arguments of `init`.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_entries::confusable;
use kreisnetz_entries::county::{self, County, CountyError};
use kreisnetz_entries::text::{self, TextFormat};
use kreisnetz_identity::Ags;

use crate::init::InitRequest;

use kreisnetz_authoring::owner::IdentityOwner;

/// Allowed length of a name, in grapheme clusters.
const NAME_CLUSTERS: std::ops::RangeInclusive<usize> = 3..=100;

/// Returns the county, municipality or partner that will own the new identity.
///
/// # Errors
///
/// - `missing_input` if neither county nor partner is given, or a municipality has no name
/// - `not_found` or `ambiguous` if the county cannot be determined
/// - `usage` for an invalid name
pub(super) fn from_request(request: &InitRequest) -> Result<IdentityOwner, Failure> {
    if let Some(name) = &request.partner {
        let name = validate_name(name, "--partner")?;
        if let Some(county) = confusable::confusable_county(&name) {
            return Err(name_alike(&name, county));
        }
        return Ok(IdentityOwner::Partner { name });
    }

    if request.county.trim().is_empty() {
        return Err(Failure::new(ErrorCode::MissingInput)
            .with("flag", "--county")
            .hint("flag"));
    }

    if let Some(ags) = county::parse_ags(&request.county)
        && ags.is_municipality()
    {
        return municipality(ags, request.name.as_deref());
    }

    if let Some(name) = &request.name {
        return Err(Failure::new(ErrorCode::Usage)
            .detail("name_needless")
            .with("value", name));
    }
    find_county(&request.county).map(IdentityOwner::County)
}

/// Returns the municipality with the official code `ags`, which must have a valid `name`.
fn municipality(ags: Ags, name: Option<&str>) -> Result<IdentityOwner, Failure> {
    let Some(county) = county::by_ags(ags) else {
        return Err(Failure::new(ErrorCode::NotFound).with("county", ags));
    };
    let Some(name) = name else {
        return Err(Failure::new(ErrorCode::MissingInput)
            .with("flag", "--name")
            .hint("flag"));
    };
    let name = validate_name(name, "--name")?;

    // A town may have the same name as its own county, but not the name of another county.
    if let Some(alike) = confusable::confusable_county(&name)
        && alike.name() != county.name()
    {
        return Err(name_alike(&name, alike));
    }
    Ok(IdentityOwner::Municipality { ags, name })
}

/// Returns the error for a name that could be mistaken for that of `county`.
fn name_alike(name: &str, county: &County) -> Failure {
    Failure::new(ErrorCode::Usage)
        .detail("name_alike")
        .hint("name_alike")
        .with("name", name)
        .with("county", county.full_name())
}

/// Normalises a name and checks that it is one line of Latin script.
pub fn validate_name(name: &str, flag: &str) -> Result<String, Failure> {
    let name = text::normalise(name);
    let is_valid = NAME_CLUSTERS.contains(&text::grapheme_count(&name))
        && text::check(&name, TextFormat::Line).is_ok()
        && text::is_latin(&name);
    if is_valid && !text::slugify(&name).is_empty() {
        return Ok(name);
    }
    Err(Failure::new(ErrorCode::Usage)
        .detail("name_invalid")
        .hint("name_invalid")
        .with("flag", flag)
        .with("value", confusable::escape_non_latin(&name)))
}

/// Looks up a county by its name or AGS. Fails with `not_found` or `ambiguous`.
pub fn find_county(text: &str) -> Result<&'static County, Failure> {
    county::find_strict(text).map_err(|error| match error {
        CountyError::NotFound { nearest } => {
            let failure = Failure::new(ErrorCode::NotFound).with("county", text);
            nearest.map_or(failure.clone(), |nearest| {
                failure.with("nearest", nearest).hint("nearest")
            })
        }
        CountyError::Ambiguous { slugs } => {
            let label = |county: &County| format!("{} ({})", county.full_name(), county.ags());
            let candidates: Vec<String> = slugs
                .into_iter()
                .filter_map(county::by_slug)
                .map(label)
                .collect();
            Failure::new(ErrorCode::Ambiguous)
                .with("name", text)
                .with("candidates", candidates.join(", "))
        }
    })
}
