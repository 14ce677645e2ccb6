//! Collects the experience reported by an entry's adopters.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{Adopter, Day, Experience, StageDate};

use super::QueryView;
use super::judgements::best_text;
use kreisnetz_replica::derived::{Adoption, Subject};

impl QueryView {
    /// Returns all adopters, sorted from "in operation" to "ended".
    pub(super) fn all_adopters(
        &self,
        subject: &Subject,
        lang: &str,
    ) -> Result<Vec<Adopter>, Failure> {
        let population = self.population()?;
        let ours = match self.own() {
            Ok(own) => self.profile(own)?,
            Err(_) => None,
        };
        let mut counted = self
            .derived
            .counted_adoptions(subject, &self.membership, self.today());
        counted.sort_by_cached_key(|(known, _, class)| (*class, known.slug()));
        let mut adopters = Vec::with_capacity(counted.len());
        for (known, adoption, _) in counted {
            let distance = self
                .profile(known)?
                .and_then(|theirs| ours.as_ref()?.distance(&theirs));
            adopters.push(Adopter {
                publisher: self.membership.publisher(known),
                stage: adoption.stage.clone(),
                since: adoption.since.map(Day::from),
                version: self.version_in_use(adoption)?,
                distance: distance.filter(|it| it.is_similar()).map(|it| it.sum()),
                experience: self.experience(adoption, population, lang)?,
            });
        }
        Ok(adopters)
    }

    pub(super) fn experience(
        &self,
        adoption: &Adoption,
        population: Option<u64>,
        lang: &str,
    ) -> Result<Experience, Failure> {
        let base = Experience {
            adoption_ref: self.qualified_name(&adoption.adopter, &adoption.slug),
            costs: adoption.effort.costs(population),
            ..Experience::default()
        };
        // The adoption may have been withdrawn concurrently.
        let Some(found) = self.live_entry(&(adoption.adopter, adoption.slug.clone()))? else {
            return Ok(base);
        };
        let Some(view) = found.entry.adoption() else {
            return Ok(base);
        };
        let mut stages: Vec<_> = view
            .dates()
            .map(|(stage, day)| StageDate {
                stage: stage.to_owned(),
                day: day.into(),
            })
            .collect();
        stages.sort_by_key(|stage| stage.day);
        let item = self.item(&found, Some(lang));
        Ok(Experience {
            digest: item.digest,
            updated: Some(item.updated),
            stages,
            operating_model: view.operating_model().map(str::to_owned),
            contact: self.contact(&found, lang)?,
            contract: super::sourcing::contract(&view),
            note: best_text(view.note(), lang),
            lessons: best_text(view.lessons(), lang),
            ended_reason: view.ended_reason().map(str::to_owned),
            replaced_by: view.replaced_by().map(|by| self.target_name(&by)),
            ..base
        })
    }
}
