//! The `adopters` query: the counties that use an entry, according to what they have signed.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{
    Adopter, AdoptersData, AdoptersRequest, AdoptionCounts, ApiResponse, ApiResult, CostSummary,
    Costs, Day, moment_of,
};
use kreisnetz_entries::similarity::Distance;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_replica::{EntryState, LiveEntry, Scope, Solution, Use};

use crate::solutions::costs;
use crate::solutions::item::best_text;
use crate::solutions::similar::distance;
use crate::{Context, Query, QueryView};

impl QueryView {
    /// Lists the adopters of an entry.
    pub fn adopters(
        &self,
        request: &AdoptersRequest,
    ) -> Result<ApiResponse<AdoptersData>, Failure> {
        let lang = request.lang;
        let resolved = self.resolve_text(&request.reference, Scope::Browse)?;
        let (solution, reference, costs) = match self.state(&resolved)? {
            // The publisher of a withdrawn entry still needs to see its adopters.
            EntryState::Withdrawn { .. } | EntryState::Erased { .. } | EntryState::Unblocked => {
                let solution = self.solutions().of_entry(&resolved.key);
                (
                    Some(solution),
                    self.name(&resolved.key),
                    CostSummary::default(),
                )
            }
            _ => {
                let found = self.find_solution(&resolved)?;
                (
                    self.solution_of(&found),
                    found.reference(),
                    self.usage(&found, lang)?.costs,
                )
            }
        };

        let mut data = AdoptersData {
            reference,
            items: Vec::new(),
            counts: AdoptionCounts::default(),
            costs,
        };
        let Some(solution) = solution else {
            return Ok(self.respond(data));
        };
        data.items = self.describe_users(solution.users(), lang)?;
        data.items
            .retain(|item| request.all || item.stage != Stage::Ended);
        data.counts = super::item::adoption_counts(&solution.users());
        Ok(self.respond(data))
    }

    /// Returns the solution that `found` is. An adoption is none: its users belong to what it adopts.
    pub(crate) fn solution_of(&self, found: &LiveEntry<'_>) -> Option<Solution<'_>> {
        if found.is_adoption() {
            return None;
        }
        Some(self.solutions().of_entry(&found.key()))
    }

    pub(crate) fn users(&self, found: &LiveEntry<'_>) -> Vec<Use<'_>> {
        let solution = self.solution_of(found);
        solution
            .map(|solution| solution.users())
            .unwrap_or_default()
    }

    /// Describes `users`, from "in operation" to "ended".
    pub(crate) fn describe_users(
        &self,
        mut users: Vec<Use<'_>>,
        lang: Language,
    ) -> Result<Vec<Adopter>, Failure> {
        users.sort_by_cached_key(|one| (one.precedence(), one.known.slug()));

        let users = users.into_iter().map(|one| self.adopter(one, lang));
        users.filter_map(Result::transpose).collect()
    }

    /// Returns `None` if the adoption or the service has just been withdrawn.
    pub(crate) fn adopter(&self, one: Use<'_>, lang: Language) -> Result<Option<Adopter>, Failure> {
        let Some(found) = self.live_entry(&one.row.entry_key)? else {
            return Ok(None);
        };

        let known = one.known;
        let distance = self.own().ok().and_then(|own| distance(own, known));
        let mut adopter = Adopter {
            publisher: self.membership.publisher(known),
            inhabitants: self.inhabitants(known)?,
            distance: distance
                .filter(Distance::is_similar)
                .map(|distance| distance.sum()),
            adoption_ref: found.reference(),
            updated: moment_of(known.row_updated_at(one.row)),
            stage: one.stage(),
            is_document: self.adopts_document(&found.entry),
            since: None,
            recalled: false,
            operating_model: None,
            provider: None,
            costs: Costs::default(),
            effort_days: None,
            note: None,
            experience: None,
            contact: self.contact(&found, lang)?,
        };

        // A service says no more than that it is in operation.
        let (Some(adoption), Some(view)) = (one.adoption(), found.entry.adoption()) else {
            return Ok(Some(adopter));
        };
        adopter.costs = costs::stated(&found.entry, lang).unwrap_or_default();
        adopter.since = adoption.since.map(Day::from);
        if let Some(adopted) = self.derived.adopted_by(one.row) {
            adopter.recalled = self.is_release_recalled(adopted, None)?;
        }
        adopter.operating_model = view.operating_model().map(str::to_owned);
        adopter.provider = view.provider().map(Into::into);
        adopter.effort_days = view.effort_days();
        adopter.note = best_text(found.entry.description(), lang);
        adopter.experience = best_text(view.experience(), lang);
        Ok(Some(adopter))
    }
}

impl Query for AdoptersRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<AdoptersData> {
        context.catalogs.adopters(self)
    }
}
