//! Converts a staff form submission into draft text and stores it as a proposal.

use std::sync::{Mutex, PoisonError};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{Problem, ProblemLevel, ShowRequest};
use kreisnetz_entries::Slug;
use kreisnetz_entries::draft::Draft;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema;
use kreisnetz_entries::template::Template;
use kreisnetz_entries::text::{shorten, slug_of};
use kreisnetz_web::{Proposal, Proposals, Source};

use super::DraftsFolder;
use super::offline_context::Offline;
use crate::problem;
use kreisnetz_home::proposals::{FOLDER, Stored};

/// Maximum slug length before a numeric suffix is appended.
const STEM_MAX: usize = 48;
/// Fallback for names that yield no usable slug.
const NAMELESS: &str = "vorschlag";

/// Held while counting the proposals, choosing a slug and writing the file, so that these steps are
/// atomic.
static SAVING: Mutex<()> = Mutex::new(());

/// Receives proposals in a running node.
pub struct Intake<'a> {
    pub place: DraftsFolder<'a>,
    pub catalogs: &'a dyn Source,
}

impl Proposals for Intake<'_> {
    fn check(&self, proposal: &Proposal) -> Result<Vec<Problem>, Failure> {
        let text = template(proposal)?.render(&NAMELESS.parse().map_err(Failure::internal)?);
        let draft = Draft::parse(NAMELESS, &text)
            .map_err(|_| Failure::internal("a proposal is not valid TOML"))?;
        let problems = draft
            .lint(&Offline::of(&self.place))
            .into_iter()
            .filter_map(problem);
        Ok(problems
            .filter(|problem| problem.level == ProblemLevel::Error)
            .collect())
    }

    fn save(&self, proposal: &Proposal, author: &str) -> Result<(), Failure> {
        self.store(proposal, author).inspect_err(|failure| {
            tracing::warn!(event = "proposal_not_saved", %failure, "a proposal could not be saved");
        })
    }
}

impl Intake<'_> {
    fn store(&self, proposal: &Proposal, author: &str) -> Result<(), Failure> {
        // Some values make other fields mandatory; for example, a software asset requires
        // `software`.
        let missing = self
            .check(proposal)?
            .into_iter()
            .filter_map(|problem| problem.key);
        let template = missing.fold(template(proposal)?, |template, key| {
            template.requiring(&key)
        });
        let stored = |slug: &Slug| Stored {
            day: self.place.clock.today(),
            author: author.to_owned(),
            text: template.render(slug),
        };
        let folder = self.place.proposals();
        let _saving = SAVING.lock().unwrap_or_else(PoisonError::into_inner);
        // A double click sends the same form twice.
        if folder
            .each()?
            .flatten()
            .any(|(slug, waiting)| waiting == stored(&slug))
        {
            return Ok(());
        }
        let slug = slugs(&proposal.name)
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
            && !schema::named(slug.as_str()).is_some_and(|schema| schema.singleton)
            && !self.place.proposals().path(slug).exists()
            && !self.place.drafts().join(format!("{slug}.toml")).exists()
            && self
                .catalogs
                .show(&request)
                .is_err_and(|failure| failure.slug() != ErrorCode::Withdrawn)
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
fn slugs(name: &str) -> impl Iterator<Item = Slug> {
    let mut stem = slug_of(&shorten(&slug_of(name).replace('-', " "), STEM_MAX));
    if stem.is_empty() || stem.split('-').next() == Some(Kind::Vouch.name()) {
        stem = format!("{NAMELESS} {stem}");
    }
    let first = Slug::of_name(&stem);
    first
        .into_iter()
        .chain((2..=u16::MAX).filter_map(move |number| Slug::of_name(&format!("{stem} {number}"))))
}
