//! The `adopters` query: the counties that use an entry, according to their signed adoptions.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{Adopter, Contract};
use kreisnetz_api::{AdoptersData, AdoptersRequest, ApiResponse, ApiResult, CostSummary, Day};
use kreisnetz_catalog::Content;
use kreisnetz_entries::entry::AdoptionView;
use kreisnetz_entries::similarity::Distance;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_identity::Class;
use kreisnetz_system::clock::moment_of;

use super::costs;
use super::item::best_text;
use super::resolve::ResolvedEntry;
use super::similar::distance;
use super::{Context, Query, QueryView};
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::derived::{Adoption, KnownPublisher, RECALL, Subject};

impl QueryView {
    /// Lists the adopters of an entry.
    pub fn adopters(
        &self,
        request: &AdoptersRequest,
    ) -> Result<ApiResponse<AdoptersData>, Failure> {
        let lang = request.lang.as_deref().unwrap_or("de");
        let found = self
            .find(&request.reference)
            .map(|found| self.as_solution(found));
        let (subject, reference, costs) = match found {
            Ok(found) => (
                found.subject(),
                found.reference(),
                self.usage(&found, lang)?.costs,
            ),
            // The publisher of a withdrawn entry still needs to see its adopters.
            Err(failure) if failure.code() == ErrorCode::Withdrawn => {
                let subject = self.subject(&request.reference)?;
                let reference = self.qualified_name(&subject.0, &subject.1);
                (subject, reference, CostSummary::default())
            }
            Err(failure) => return Err(failure),
        };

        let mut items = self.describe_users(&subject, lang)?;
        items.retain(|item| request.all || item.stage != Stage::Ended);
        let counts = self.adoption_counts(&subject);

        let response = self.respond(AdoptersData {
            reference: reference.clone(),
            items,
            counts,
            costs,
        });
        Ok(if self.is_withdrawn_by_recall(&subject)? {
            response.warn("recalled", Some(reference))
        } else {
            response
        })
    }

    fn is_withdrawn_by_recall(&self, (publisher, slug): &Subject) -> Result<bool, Failure> {
        let leaf = self.reader.leaf(publisher, slug).map_err(read_failure)?;
        Ok(leaf.is_some_and(
            |leaf| matches!(leaf.content(), Content::Withdrawn { reason } if reason == RECALL),
        ))
    }

    /// Returns the users of `found`. An adoption has none: they belong to what it adopts.
    pub(super) fn users(&self, found: &ResolvedEntry<'_>) -> Vec<(&KnownPublisher, &Adoption)> {
        if found.is_adoption() {
            return Vec::new();
        }
        self.derived.users(&found.subject(), &self.membership)
    }

    /// Describes the users of `subject`, from "in operation" to "ended" and counties first.
    pub(super) fn describe_users(
        &self,
        subject: &Subject,
        lang: &str,
    ) -> Result<Vec<Adopter>, Failure> {
        let mut users = self.derived.users(subject, &self.membership);
        users.sort_by_cached_key(|(known, adoption)| {
            (
                adoption.class(self.today()),
                known.identity.class() != Class::County,
                known.slug(),
            )
        });

        let users = users
            .into_iter()
            .map(|(known, adoption)| self.adopter(subject, known, adoption, lang));
        users.filter_map(Result::transpose).collect()
    }

    /// Returns `None` if the adoption has just been withdrawn.
    pub(super) fn adopter(
        &self,
        subject: &Subject,
        known: &KnownPublisher,
        adoption: &Adoption,
        lang: &str,
    ) -> Result<Option<Adopter>, Failure> {
        let Some(found) = self.live_entry(&(adoption.adopter, adoption.slug.clone()))? else {
            return Ok(None);
        };
        let Some(view) = found.entry.adoption() else {
            return Ok(None);
        };

        let version = self.version_in_use(adoption)?;
        let distance = self.own().ok().and_then(|own| distance(own, known));
        Ok(Some(Adopter {
            publisher: self.membership.publisher(known),
            inhabitants: self.inhabitants(known)?,
            distance: distance
                .filter(Distance::is_similar)
                .map(|distance| distance.sum()),
            adoption_ref: found.reference(),
            updated: moment_of(known.updated_at(adoption.rev, Some(&found.entry))),
            stage: adoption.stage,
            since: adoption.since.map(Day::from),
            confirmed: adoption.confirmed_on.map(Day::from),
            recalled: self.is_version_recalled(subject, version.as_ref())?,
            version,
            operating_model: view.operating_model().map(str::to_owned),
            contract: contract(&view),
            costs: costs::stated(&found.entry, lang).unwrap_or_default(),
            effort_days: view.effort_days(),
            note: best_text(found.entry.description(), lang),
            experience: best_text(view.experience(), lang),
            contact: self.contact(&found, lang)?,
        }))
    }
}

impl Query for AdoptersRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<AdoptersData> {
        context.catalogs.adopters(self)
    }
}

pub(super) fn contract(view: &AdoptionView<'_>) -> Contract {
    Contract {
        provider: view.provider().map(Into::into),
        procurement: view.procurement().map(str::to_owned),
        contract_until: view.contract_until().map(Day::from),
    }
}
