//! The holder of a new identity: a county or independent city, a municipality, or a partner.

use kreisnetz_api::PublisherKind;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_entries::confusable;
use kreisnetz_entries::county::{self, County, CountyError};
use kreisnetz_entries::text::{self, Form};
use kreisnetz_identity::{Ags, Class, Identity};

use crate::init::InitRequest;

/// Allowed length of a name in grapheme clusters. The name becomes the title of the first entry.
const NAME_CLUSTERS: std::ops::RangeInclusive<usize> = 3..=100;

/// The holder of an identity.
#[derive(Clone, Debug, Eq, PartialEq)]
pub(crate) enum Holder {
    /// A county or independent city, named by the official list.
    County(&'static County),
    /// A municipality within a county, with a self-declared name.
    Municipality {
        /// Eight-digit AGS.
        ags: Ags,
        name: String,
    },
    /// Another organisation, such as an association, company or research institute.
    Partner { name: String },
}

impl Holder {
    /// Determines the holder from the request.
    ///
    /// # Errors
    ///
    /// `missing_input` if neither county nor partner is given, or a municipality has no name;
    /// `not_found` or `ambiguous` for the county; `usage` for an invalid name.
    pub(super) fn wanted(request: &InitRequest) -> Result<Self, Failure> {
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
            return Ok(Self::Partner { name });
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
            return Ok(Self::Municipality { ags, name });
        }
        if let Some(name) = &request.name {
            return Err(Failure::new(ErrorCode::Usage)
                .detail("name_needless")
                .with("value", name));
        }
        county(&request.county).map(Self::County)
    }

    /// Returns the holder of `identity`, or `None` for a county that is not on the official list.
    pub(crate) fn of(identity: &Identity) -> Option<Self> {
        match (identity.class(), identity.ags()) {
            (Class::County, Some(ags)) => county::by_ags(ags).map(Self::County),
            (Class::Municipality, Some(ags)) => Some(Self::Municipality {
                ags,
                name: identity.name().to_owned(),
            }),
            (Class::Partner, _) => Some(Self::Partner {
                name: identity.name().to_owned(),
            }),
            _ => None,
        }
    }

    /// Whether `identity` belongs to this holder.
    pub(super) fn holds(&self, identity: &Identity) -> bool {
        Self::of(identity).as_ref() == Some(self)
    }

    pub(super) const fn class(&self) -> Class {
        match self {
            Self::County(_) => Class::County,
            Self::Municipality { .. } => Class::Municipality,
            Self::Partner { .. } => Class::Partner,
        }
    }

    pub(super) fn kind(&self) -> PublisherKind {
        match self {
            Self::County(_) => PublisherKind::County,
            Self::Municipality { .. } => PublisherKind::Municipality,
            Self::Partner { .. } => PublisherKind::Partner,
        }
    }

    pub(crate) fn ags(&self) -> Option<Ags> {
        match self {
            Self::County(county) => Some(county.ags()),
            Self::Municipality { ags, .. } => Some(*ags),
            Self::Partner { .. } => None,
        }
    }

    /// Returns the full name, as used in the inception and in entries.
    pub(crate) fn full_name(&self) -> String {
        match self {
            Self::County(county) => county.full_name(),
            Self::Municipality { name, .. } | Self::Partner { name } => name.clone(),
        }
    }

    /// Returns the value for `node.county`: the AGS, or a partner's slug.
    pub(crate) fn key(&self) -> String {
        self.ags()
            .map_or_else(|| text::slug_of(&self.full_name()), |ags| ags.to_string())
    }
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
