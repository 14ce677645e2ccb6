//! Summarises an entry's usage: its costs, its users and its contact.

use jiff::civil::Date;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{CostSummary, UntrustedText, Usage};
use kreisnetz_entries::county::County;
use kreisnetz_entries::entry::{AssetView, Entry};
use kreisnetz_entries::schema::licence::{self, Family};
use kreisnetz_entries::vocabulary::{AssetType, Stage};
use kreisnetz_replica::LiveEntry;
use kreisnetz_replica::Use;

use crate::QueryView;
use crate::solutions::costs::{price, stated};

impl QueryView {
    pub(crate) fn usage(&self, found: &LiveEntry<'_>, lang: Language) -> Result<Usage, Failure> {
        self.usage_among(found, &self.users(found), lang)
    }

    pub(crate) fn usage_among(
        &self,
        found: &LiveEntry<'_>,
        users: &[Use<'_>],
        lang: Language,
    ) -> Result<Usage, Failure> {
        Ok(Usage {
            costs: cost_summary(found, users, self.own_county(), lang),
            used_by: operator_names(users),
            maintenance_ended: maintained_until(&found.entry)
                .is_some_and(|last| last < self.today()),
            contact: self.contact(found, lang)?,
        })
    }
}

/// Returns the costs of `found` among `users`, with the figure of the county most like `compared`.
pub(crate) fn cost_summary(
    found: &LiveEntry<'_>,
    users: &[Use<'_>],
    compared: Option<&'static County>,
    lang: Language,
) -> CostSummary {
    let mut costs = CostSummary {
        once: price(users, compared, |amounts| amounts.once),
        year: price(users, compared, |amounts| amounts.yearly),
        publisher: None,
        is_free: false,
    };
    if found.entry.is_joinable() {
        costs.publisher = stated(&found.entry, lang);
    }
    if let Some(asset) = found.entry.asset() {
        costs.publisher = stated(&found.entry, lang);
        costs.is_free = costs == CostSummary::default() && is_free_to_use(asset);
    }
    costs
}

/// Whether `asset` has an open licence and is not software, which has running costs in any case.
fn is_free_to_use(asset: AssetView<'_>) -> bool {
    let is_open = asset
        .licence()
        .is_some_and(|expression| licence::family(expression) != Family::NotOpen);
    is_open
        && !matches!(
            asset.asset_type(),
            Some(AssetType::Software | AssetType::Service)
        )
}

/// Returns the sorted names of the users in operation.
pub(crate) fn operator_names(users: &[Use<'_>]) -> Vec<UntrustedText> {
    let mut names: Vec<UntrustedText> = users
        .iter()
        .filter(|one| one.stage() == Stage::Operation)
        .map(|one| one.known.name().as_ref().into())
        .collect();
    names.sort();
    names
}

/// Returns the last day of an asset's maintenance, if stated.
pub(crate) fn maintained_until(entry: &Entry) -> Option<Date> {
    entry.asset()?.maintained_until()
}
