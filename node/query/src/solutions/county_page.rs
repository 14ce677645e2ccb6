//! The `county` query: who a publisher is, and what it offers and uses.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{
    ApiResult, CountyData, CountyRequest, PublisherRequest, ShowData, ShowRequest,
};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::kind::Kind;
use kreisnetz_identity::PublisherId;

use crate::solutions::uses::PublisherUse;
use crate::{Context, Query, QueryView};

impl QueryView {
    /// Returns the page of a publisher. Of a non-member, it has only the identity.
    pub fn county(&self, request: &CountyRequest) -> ApiResult<CountyData> {
        let known = self.any_publisher(&request.county)?;
        let id = known.identity.publisher();
        let lang = request.lang;
        let identity = self.describe_publisher(&PublisherRequest {
            county: request.county.clone(),
        })?;
        let (used, planned): (Vec<_>, Vec<_>) = self
            .uses_of(id)
            .into_iter()
            .partition(PublisherUse::is_in_use);

        let mut response = self.respond(CountyData {
            identity: identity.data,
            profile: self.county_profile(id, request.lang)?,
            inhabitants: self.inhabitants(known)?,
            offers: self.offers(id, request)?,
            uses: self.describe_uses(id, &used, lang)?,
            planned: self.describe_uses(id, &planned, lang)?,
        });
        response.warnings = identity.warnings;
        Ok(response)
    }

    fn county_profile(&self, id: PublisherId, lang: Language) -> Result<Option<ShowData>, Failure> {
        let slug = Kind::County.name().parse().map_err(Failure::internal)?;
        let row = self.derived.model.row(&EntryKey::new(id, slug));
        let Some(row) =
            row.filter(|row| row.kind == Some(Kind::County) && self.solutions().is_visible(row))
        else {
            return Ok(None);
        };
        let request = ShowRequest {
            lang,
            ..ShowRequest::default()
        };
        let found = self.live_entry(&row.entry_key)?;
        found
            .map(|found| self.show_data(&found, &request))
            .transpose()
    }
}

impl Query for CountyRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<CountyData> {
        context.catalogs.county(self)
    }
}
