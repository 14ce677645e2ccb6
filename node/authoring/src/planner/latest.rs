//! `edit SLUG@VERSION --latest`: makes a published release the latest.

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{ApiResponse, LatestRequest, PublishData, Warning};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::draft::Draft;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::release::Release;
use kreisnetz_entries::schema::FieldName;
use kreisnetz_entries::tree::Tree;
use kreisnetz_replica::Scope;
use kreisnetz_replica::derived::Objection;

use super::Planner;
use crate::plan::joined;
use crate::{Announce, Authoring, PlanSources, draft_text};

impl<N: Announce> Authoring<N> {
    /// Makes a release the latest, and sets all later ones aside. A dry run only returns the plan.
    ///
    /// # Errors
    ///
    /// - `usage` if the request names no release
    /// - `recalled` or `blocked` if there is an objection to it
    /// - `not_found`, `ambiguous`, `withdrawn`, and the errors of [`publish`](Self::publish)
    pub async fn make_latest(
        &self,
        request: LatestRequest,
    ) -> Result<ApiResponse<PublishData>, Failure> {
        let name = request.slug;
        let make_plan = move |sources: &PlanSources, next| {
            let mut planner = Planner::new(sources, next)?;
            planner.make_latest(&name)?;
            Ok((planner.finish()?, ()))
        };
        let (plan, (), signed) = self
            .apply(request.dry_run, request.shown, make_plan)
            .await?;
        self.report(plan, signed, request.dry_run, Some(0)).await
    }
}

impl Planner<'_> {
    fn make_latest(&mut self, name: &str) -> Result<(), Failure> {
        let resolved = self.snapshot.resolve_text(name, Scope::Own)?;
        let slug = &resolved.key.slug;
        let Some(pin) = resolved.pin() else {
            return Err(failure!("error-usage-latest_version", %slug)
                .hint(msg!("hint-not_found-version", ref = %slug)));
        };
        self.snapshot
            .require_live(&resolved, self.snapshot.stored_entry(&resolved.key)?)?;
        let listed = self.sources.releases_with_blocked(slug)?;
        let release = listed.select(&pin)?;
        self.require_no_objection(&resolved.key, release)?;

        let asset = self.sources.signed(slug)?.ok_or(ErrorCode::NotFound)?;
        let entry = self.sources.signed(&slug.of_release(release.id()))?;
        let entry = entry.ok_or(ErrorCode::NotFound)?;
        self.supplied = self.sources.published_files(Some(&entry));
        let is_stored = |file| self.sources.files.open(file).is_some();
        let has_files = !self.supplied.is_empty() && self.supplied.iter().all(is_stored);
        if !has_files {
            let message = msg!(
                "warning-files_missing",
                release = listed.label(release).name()
            );
            self.set.warnings.push(Warning::new(message));
        }

        let words = if has_files {
            self.read_words(&asset, &entry)?
        } else {
            None
        };
        let asset = asset.with_field(FieldName::Words, words.map(Tree::from));
        let mut parts = vec![
            self.part(asset.map_err(Failure::internal)?, None)?,
            self.part(entry.with_aside(false).map_err(Failure::internal)?, None)?,
        ];
        parts.extend(self.set_aside_after(slug, release)?);
        for part in parts {
            self.add_part(part, None);
        }
        Ok(())
    }

    fn require_no_objection(&self, asset: &EntryKey, release: &Release) -> Result<(), Failure> {
        let name = self.snapshot.name(asset);
        match self
            .snapshot
            .objections(asset, Some(release.manifest))?
            .first()
        {
            None => Ok(()),
            Some(Objection::Recall(_)) => {
                let failure = failure!("error-recalled-ref", ref = name);
                Err(failure.hint(msg!("hint-recalled-latest", ref = %asset.slug)))
            }
            Some(_) => Err(failure!("error-blocked-copy", ref = name)),
        }
    }

    /// Returns the search words of `asset` with `release`, whose files are the supplied ones.
    fn read_words(&mut self, asset: &Entry, release: &Entry) -> Result<Option<String>, Failure> {
        let slug = asset.slug().as_str();
        let text = draft_text::of(
            &self.sources.store_view.db,
            &joined(asset.clone(), Some(release)),
        );
        let Ok(draft) = Draft::parse_as(slug, slug, &text) else {
            return Ok(None);
        };

        self.has_whole_folder = true;
        // The files are public already, so the remarks about them come too late.
        let words = self
            .read_documents(&draft, None, None, &mut Vec::new())?
            .words;
        Ok((!words.is_empty()).then_some(words))
    }
}
