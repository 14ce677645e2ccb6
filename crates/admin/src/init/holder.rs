//! Determines the holder of a new identity from the arguments of `init`.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_entries::confusable;
use kreisnetz_entries::county::{self, County, CountyError};
use kreisnetz_entries::text::{self, Form};

use crate::init::InitRequest;

use kreisnetz_authoring::holder::Holder;

/// Allowed length of a name in grapheme clusters. The name becomes the title of the first entry.
const NAME_CLUSTERS: std::ops::RangeInclusive<usize> = 3..=100;

/// Determines the holder from the request.
///
/// # Errors
///
/// `missing_input` if neither county nor partner is given, or a municipality has no name;
/// `not_found` or `ambiguous` for the county; `usage` for an invalid name.
pub(super) fn wanted(request: &InitRequest) -> Result<Holder, Failure> {
    if let Some(name) = &request.partner {
        let name = named(name, "--partner")?;
        if let Some(county) = confusable::county_alike(&name) {
            let failure = Failure::new(ErrorCode::Usage)
                .detail("name_alike")
                .hint("name_alike");
            return Err(failure
                .with("name", name)
                .with("county", county.full_name()));
        }
        return Ok(Holder::Partner { name });
    }
    if request.county.trim().is_empty() {
        return Err(Failure::new(ErrorCode::MissingInput)
            .with("flag", "--county")
            .hint("flag"));
    }
    if let Some(ags) = county::official_key(&request.county)
        && ags.is_municipality()
    {
        let Some(county) = county::by_ags(ags) else {
            return Err(Failure::new(ErrorCode::NotFound).with("county", ags));
        };
        let name = request.name.as_deref().ok_or_else(|| {
            Failure::new(ErrorCode::MissingInput)
                .with("flag", "--name")
                .hint("flag")
        })?;
        let name = named(name, "--name")?;
        // A town may share its name with its own county, but not with another one.
        if let Some(other) =
            confusable::county_alike(&name).filter(|alike| alike.name() != county.name())
        {
            let failure = Failure::new(ErrorCode::Usage)
                .detail("name_alike")
                .hint("name_alike");
            return Err(failure.with("name", name).with("county", other.full_name()));
        }
        return Ok(Holder::Municipality { ags, name });
    }
    if let Some(name) = &request.name {
        return Err(Failure::new(ErrorCode::Usage)
            .detail("name_needless")
            .with("value", name));
    }
    county(&request.county).map(Holder::County)
}

/// Normalises a name and checks that it is a valid title: a single line in Latin script.
fn named(name: &str, flag: &str) -> Result<String, Failure> {
    let name = text::normalise(name);
    let is_good = NAME_CLUSTERS.contains(&text::clusters(&name))
        && text::check(&name, Form::Line).is_ok()
        && text::is_latin(&name);
    if is_good && !text::slug_of(&name).is_empty() {
        return Ok(name);
    }
    Err(Failure::new(ErrorCode::Usage)
        .detail("name_invalid")
        .hint("name_invalid")
        .with("flag", flag)
        .with("value", confusable::spelled_out(&name)))
}

fn county(text: &str) -> Result<&'static County, Failure> {
    county::find_without_doubt(text).map_err(|error| match error {
        CountyError::NotFound { nearest } => {
            let failure = Failure::new(ErrorCode::NotFound).with("county", text);
            nearest.map_or(failure.clone(), |nearest| {
                failure.with("nearest", nearest).hint("nearest")
            })
        }
        CountyError::Ambiguous { slugs } => {
            let told = |county: &County| format!("{} ({})", county.full_name(), county.ags());
            let candidates: Vec<String> = slugs
                .into_iter()
                .filter_map(county::by_slug)
                .map(told)
                .collect();
            Failure::new(ErrorCode::Ambiguous)
                .with("name", text)
                .with("candidates", candidates.join(", "))
        }
    })
}
