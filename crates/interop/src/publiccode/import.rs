//! Reads a publiccode.yml leniently into one draft.

use kreisnetz_entries::Slug;
use kreisnetz_identity::Digest;

use super::document::Node;
use super::draft::{Draft, File};
use super::finding::{Finding, Level, slug};
use super::mapping::audience::Organisation;
use super::mapping::identity::Kinship;
use super::mapping::{self, Mapped};
use super::origin::{Beside, Context, Origin};
use super::persons::Persons;
use super::reader::Reader;
use super::redact::{self, Replica};
use super::refusal::{Mark, Refused};
use super::render::{self, Missing};

/// Everything that one file gave.
#[derive(Clone, Debug)]
pub struct Imported {
    /// Slug of the draft: `drafts/<slug>.toml`.
    pub slug: String,
    /// One draft of an asset, TOML; where it is from, with the digest of the file, and what is
    /// missing stand in it as comments.
    pub draft: String,
    /// Required fields that the file could not fill, in the order of the draft.
    pub missing: Vec<Missing>,
    /// What there is to say, in the order of the file.
    pub findings: Vec<Finding>,
    /// The bytes as they were read.
    pub verbatim: Vec<u8>,
    /// Users that the file names, to be shown as the provider's claim; never an adoption.
    pub used_by_count: usize,
    /// What may replicate as `publiccode.yml` in the folder of the draft.
    pub replica: Replica,
    /// Files to be copied from beside the publiccode.yml, under the same paths.
    pub beside: Vec<Beside>,
    /// What the file says of the organisation.
    pub organisation: Organisation,
    /// How the file stands to the place it came from.
    pub kinship: Kinship,
    /// Where it came from, as told.
    pub origin: Origin,
}

impl Imported {
    /// Returns the bytes that may replicate, nothing where the file must stay at home.
    #[must_use]
    pub fn replicated(&self) -> Option<&[u8]> {
        match &self.replica {
            Replica::Verbatim => Some(&self.verbatim),
            Replica::Redacted(bytes) => Some(bytes),
            Replica::Withheld => None,
        }
    }
}

/// Reads a publiccode.yml of version 0 or 0.2 to 0.7.
///
/// # Errors
///
/// When the file is no YAML mapping in UTF-8, has more than 256 KiB or a depth over 16, or uses
/// anchors. Whatever else is wrong with it is a finding.
pub fn import(bytes: &[u8], origin: &Origin, context: &Context) -> Result<Imported, Refused> {
    let (root, source) = Node::parse(bytes)?;
    let persons = Persons::find(&root, context.mailbox.as_ref());
    let mut reader = Reader {
        persons: &persons,
        findings: Default::default(),
    };
    let mut mapped = mapping::map(&mut reader, &root, origin, context);
    let replica = if origin.is_mirrored() {
        Replica::Withheld
    } else {
        redact::replica(&root, source, &persons)
    };
    let copied = match &replica {
        Replica::Verbatim => None,
        Replica::Redacted(_) => Some(slug::COPY_REDACTED),
        Replica::Withheld => Some(slug::COPY_WITHHELD),
    };
    if let Some(slug) = copied {
        reader
            .findings
            .push(Mark::START, Level::Warning, "", slug, &[]);
    }
    let findings = reader.findings.sorted();
    if origin.is_mirrored() {
        drop_guesses(&mut mapped.draft, &findings);
    }
    let source = format!("from {origin}, SHA-256 {}", Digest::of(bytes));
    let (draft, missing) = render::render(&mapped.draft, &source, replica != Replica::Withheld);
    Ok(Imported {
        slug: slug_of(&mapped, origin, context),
        draft,
        missing,
        findings,
        verbatim: bytes.to_vec(),
        used_by_count: mapped.used_by,
        replica,
        beside: mapped
            .draft
            .files
            .iter()
            .filter(|file| file.beside)
            .map(beside)
            .collect(),
        organisation: mapped.organisation,
        kinship: mapped.kinship,
        origin: origin.clone(),
    })
}

/// Removes the values that a person would have to confirm.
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

fn beside(file: &File) -> Beside {
    Beside {
        path: file.path.clone(),
        role: file.role,
    }
}

/// The suggested slug, else one from the name, the repository, the name of the file.
fn slug_of(mapped: &Mapped, origin: &Origin, context: &Context) -> String {
    let suggested = context.slug.as_deref().and_then(|slug| slug.parse().ok());
    let repository = mapped
        .draft
        .repository
        .as_deref()
        .map(|url| url.trim_end_matches('/').trim_end_matches(".git"));
    let last = |text: &str| text.rsplit('/').next().and_then(Slug::of_name);
    suggested
        .or_else(|| mapped.name.as_deref().and_then(Slug::of_name))
        .or_else(|| repository.and_then(last))
        .or_else(|| {
            origin
                .label()
                .rsplit_once('.')
                .and_then(|(stem, _)| last(stem))
        })
        .map_or_else(|| "software".to_owned(), |slug| slug.to_string())
}
