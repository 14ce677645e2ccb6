//! The `adopters` query: the counties that use an entry, according to their signed adoptions.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    AdopterItem, AdoptersData, AdoptersRequest, ApiResponse, ApiResult, CostSummary, Day,
};
use kreisnetz_catalog::Content;

use super::adoptions::cost;
use super::{Context, Query, QueryView};
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::derived::{
    Adoption, AdoptionClass, Effort, KnownPublisher, RECALL, Subject,
};

impl QueryView {
    /// Lists the adopters of an entry.
    pub fn adopters(
        &self,
        request: &AdoptersRequest,
    ) -> Result<ApiResponse<AdoptersData>, Failure> {
        let population = self.population()?;
        let lang = request.lang.as_deref().unwrap_or("de");
        let (subject, reference, costs) = match self.find(&request.reference) {
            Ok(found) => (
                found.subject(),
                found.reference(),
                self.usage(&found, population, None)?.costs,
            ),
            // The publisher of a withdrawn entry still needs to see its adopters.
            Err(failure) if failure.code() == ErrorCode::Withdrawn => {
                let subject = self.subject(&request.reference)?;
                let publisher = self
                    .derived
                    .publisher(&subject.0)
                    .map(|known| known.slug())
                    .unwrap_or_default();
                let reference = format!("{publisher}/{}", subject.1);
                (subject, reference, CostSummary::default())
            }
            Err(failure) => return Err(failure),
        };
        let mut counted = self
            .derived
            .counted_adoptions(&subject, &self.membership, self.today());
        counted.retain(|(_, _, class)| request.all || *class != AdoptionClass::Ended);
        counted.sort_by_key(|(known, _, class)| (*class, known.slug()));
        let mut items = Vec::with_capacity(counted.len());
        for (known, adoption, _) in counted {
            items.push(self.adopter_item(&subject, known, adoption, population, lang)?);
        }
        let counts = self.adoption_counts(&subject);
        let leaf = self
            .reader
            .leaf(&subject.0, &subject.1)
            .map_err(read_failure)?;
        let is_recalled = leaf.is_some_and(
            |leaf| matches!(leaf.content(), Content::Withdrawn { reason } if reason == RECALL),
        );
        let response = self.respond(AdoptersData {
            reference: reference.clone(),
            items,
            counts,
            costs,
        });
        Ok(if is_recalled {
            response.warn("recalled", Some(reference))
        } else {
            response
        })
    }

    pub(super) fn adopter_item(
        &self,
        subject: &Subject,
        known: &KnownPublisher,
        adoption: &Adoption,
        population: Option<u64>,
        lang: &str,
    ) -> Result<AdopterItem, Failure> {
        let version = self.version_in_use(adoption)?;
        Ok(AdopterItem {
            publisher: self.membership.publisher(known),
            stage: adoption.stage.clone(),
            since: adoption.since.map(Day::from),
            recalled: self.is_version_recalled(subject, version.as_ref())?,
            version,
            confirmed: adoption.confirmed_on.map(Day::from),
            experience: self.experience(adoption, population, lang)?,
            cost: (adoption.effort != Effort::default()).then(|| cost(&adoption.effort)),
        })
    }
}

impl Query for AdoptersRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<AdoptersData> {
        context.catalogs.adopters(self)
    }
}
