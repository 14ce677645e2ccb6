//! Lenient import of a publiccode.yml as a draft.

use kreisnetz_entries::Slug;
use kreisnetz_identity::Digest;

use super::document::Node;
use super::draft::{Draft, File};
use super::error::ParseError;
use super::finding::{Finding, slug};
use super::mapping::audience::OrganisationMatch;
use super::mapping::identity::Lineage;
use super::mapping::{self, Mapped};
use super::origin::{Context, LocalFile, Origin};
use super::persons::PersonalData;
use super::reader::Reader;
use super::render::{self, Missing};

/// Result of importing a file.
#[derive(Clone, Debug)]
pub struct Imported {
    /// Slug of the entry.
    pub slug: String,
    /// The asset draft as TOML.
    pub draft: String,
    /// Required fields that could not be imported, in draft order.
    pub missing: Vec<Missing>,
    /// Diagnostics, sorted by position.
    pub findings: Vec<Finding>,
    /// The users listed in `usedBy`. They are unverified and do not count as adopters.
    pub used_by: Vec<String>,
    /// Referenced files to copy into the draft folder, keeping their relative paths.
    pub local_files: Vec<LocalFile>,
    /// Whether the file's organisation matches the publisher.
    pub organisation: OrganisationMatch,
    /// Whether the software is an original, a fork or a variant.
    pub lineage: Lineage,
}

/// Imports a publiccode.yml of version 0 or 0.2 to 0.7.
///
/// # Errors
///
/// Fails if the file is not a UTF-8 YAML mapping, exceeds 256 KiB or 16 nesting levels, or uses
/// anchors. All other problems are reported as findings.
pub fn import(bytes: &[u8], origin: &Origin, context: &Context) -> Result<Imported, ParseError> {
    let root = Node::parse(bytes)?;
    let persons = PersonalData::find(&root);

    let mut reader = Reader {
        personal_data: &persons,
        findings: Default::default(),
    };
    let mut mapped = mapping::map(&mut reader, &root, origin, context);
    let findings = reader.findings.into_sorted();
    if origin.is_mirrored() {
        drop_guesses(&mut mapped.draft, &findings);
    }

    let source = format!("from {origin}, SHA-256 {}", Digest::of(bytes));
    let (draft, missing) = render::render(&mapped.draft, &source);

    Ok(Imported {
        slug: derive_slug(&mapped, origin, context),
        draft,
        missing,
        findings,
        used_by: mapped.used_by,
        local_files: mapped
            .draft
            .files
            .iter()
            .filter(|file| file.available)
            .map(to_local_file)
            .collect(),
        organisation: mapped.organisation,
        lineage: mapped.lineage,
    })
}

/// Removes the guessed values from `draft`.
fn drop_guesses(draft: &mut Draft, findings: &[Finding]) {
    for finding in findings {
        match finding.slug {
            slug::LICENCE_CONFIRM => draft.licence = None,
            slug::MAINTENANCE_UNKNOWN => draft.maintenance = None,
            slug::STATE_UNKNOWN => draft.state = None,
            _ => {}
        }
    }
}

fn to_local_file(file: &File) -> LocalFile {
    LocalFile {
        path: file.path.clone(),
        role: file.role,
    }
}

fn derive_slug(mapped: &Mapped, origin: &Origin, context: &Context) -> String {
    let suggested = context.slug.as_deref().and_then(|slug| slug.parse().ok());
    let repository = mapped
        .draft
        .repository
        .as_deref()
        .map(|url| url.trim_end_matches('/').trim_end_matches(".git"));
    let last = |text: &str| text.rsplit('/').next().and_then(Slug::from_name);

    suggested
        .or_else(|| mapped.name.as_deref().and_then(Slug::from_name))
        .or_else(|| repository.and_then(last))
        .or_else(|| {
            origin
                .label()
                .rsplit_once('.')
                .and_then(|(stem, _)| last(stem))
        })
        .map_or_else(|| "software".to_owned(), |slug| slug.to_string())
}
