//! Converts a staff form submission into draft text and stores it as a proposal.

use std::sync::{Mutex, PoisonError};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{Problem, ProblemLevel, ShowRequest};
use kreisnetz_entries::Slug;
use kreisnetz_entries::draft::Draft;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema;
use kreisnetz_entries::template::Template;
use kreisnetz_entries::text::{shorten, slugify};
use kreisnetz_web::{Proposal, ProposalStore, Source};

use super::DraftsFolder;
use super::offline_context::OfflineContext;
use crate::problem;
use kreisnetz_home::proposals::{FOLDER, StoredProposal};

/// Maximum slug length before a numeric suffix is appended.
const STEM_MAX: usize = 48;
/// Fallback for names that yield no usable slug.
const FALLBACK_SLUG: &str = "vorschlag";

/// Held while counting the proposals, choosing a slug and writing the file, so that these steps are
/// atomic.
static SAVE_LOCK: Mutex<()> = Mutex::new(());

/// Receives proposals in a running node.
pub struct ProposalIntake<'a> {
    pub workspace: DraftsFolder<'a>,
    pub catalogs: &'a dyn Source,
}

impl ProposalStore for ProposalIntake<'_> {
    fn check(&self, proposal: &Proposal) -> Result<Vec<Problem>, Failure> {
        let text = template(proposal)?.render(&FALLBACK_SLUG.parse().map_err(Failure::internal)?);
        let draft = Draft::parse(FALLBACK_SLUG, &text)
            .map_err(|_| Failure::internal("a proposal is not valid TOML"))?;
        let problems = draft
            .lint(&OfflineContext::new(&self.workspace))
            .into_iter()
            .filter_map(problem);
        Ok(problems
            .filter(|problem| problem.level == ProblemLevel::Error)
            .collect())
    }

    fn save(&self, proposal: &Proposal, author: &str) -> Result<(), Failure> {
        self.store(proposal, author).inspect_err(|failure| {
            tracing::warn!(event = "proposal_not_saved", %failure, "failed to save proposal");
        })
    }
}

impl ProposalIntake<'_> {
    fn store(&self, proposal: &Proposal, author: &str) -> Result<(), Failure> {
        // Some values make other fields mandatory; for example, a software asset requires
        // `software`.
        let missing = self
            .check(proposal)?
            .into_iter()
            .filter_map(|problem| problem.key);
        let template = missing.fold(template(proposal)?, |template, key| {
            template.uncomment(&key)
        });
        let stored = |slug: &Slug| StoredProposal {
            day: self.workspace.clock.today(),
            author: author.to_owned(),
            text: template.render(slug),
        };
        let folder = self.workspace.proposals();
        let _guard = SAVE_LOCK.lock().unwrap_or_else(PoisonError::into_inner);
        // A double click sends the same form twice.
        if folder
            .try_iter()?
            .flatten()
            .any(|(slug, existing)| existing == stored(&slug))
        {
            return Ok(());
        }
        let slug = slug_candidates(&proposal.name)
            .find(|slug| self.is_free(slug))
            .ok_or_else(|| Failure::new(ErrorCode::Exists))?;
        folder.add(&slug, &stored(&slug))?;
        tracing::info!(event = "proposal_saved", %slug, "a proposal is waiting; kreisnetz draft list");
        Ok(())
    }

    /// Whether `slug` is unused. A proposal must not end up modifying an existing entry or draft.
    fn is_free(&self, slug: &Slug) -> bool {
        let request = ShowRequest {
            reference: format!("self/{slug}"),
            diff: false,
            lang: None,
        };
        slug.as_str() != FOLDER
            && !schema::by_name(slug.as_str()).is_some_and(|schema| schema.singleton)
            && !self.workspace.proposals().path(slug).exists()
            && !self
                .workspace
                .drafts()
                .join(format!("{slug}.toml"))
                .exists()
            && self
                .catalogs
                .show(&request)
                .is_err_and(|failure| failure.code() != ErrorCode::Withdrawn)
    }
}

fn template(proposal: &Proposal) -> Result<Template, Failure> {
    proposal
        .fields
        .iter()
        .try_fold(Template::new(proposal.kind), |template, (key, value)| {
            let value = toml::Value::try_from(value).map_err(Failure::internal)?;
            Ok(template.with(key, &value.to_string()))
        })
}

/// Iterates over `name`, `name-2`, `name-3` and so on.
fn slug_candidates(name: &str) -> impl Iterator<Item = Slug> {
    let mut stem = slugify(&shorten(&slugify(name).replace('-', " "), STEM_MAX));
    if stem.is_empty() || stem.split('-').next() == Some(Kind::Vouch.name()) {
        stem = format!("{FALLBACK_SLUG} {stem}");
    }
    let first = Slug::from_name(&stem);
    first.into_iter().chain(
        (2..=u16::MAX).filter_map(move |number| Slug::from_name(&format!("{stem} {number}"))),
    )
}
