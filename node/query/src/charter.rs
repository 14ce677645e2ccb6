//! Answers charter queries and plans charter updates. The caller stores the updates.

mod messages;
mod proposal;
pub mod report;

use std::collections::BTreeSet;
use std::sync::Arc;

use kreisnetz_address::Contact;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::health::{CheckId, Checks};
use kreisnetz_api::i18n::{Value, msg};
use kreisnetz_api::{
    ApiResponse, ApiResult, ApplyCharter, CharterData, CharterEffect, CharterOperation,
    CharterProposal, CharterRelation, CharterRequest, CharterStatus, OfferChange, Warning,
};
use kreisnetz_catalog::{Approval, Chain};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::reference::Reference;
use kreisnetz_entries::release::History;
use kreisnetz_identity::PublisherId;
use kreisnetz_replica::{Scope, Snapshot, offer_change};

use crate::{Context, Query, QueryView, RuntimeStatus};
use kreisnetz_home::charter_file::{self, Update};
use kreisnetz_replica::address_book::{AddressBook, NODE_SLUG};
use report::NameResolver;

/// Recommended number of trustees. With five, a majority remains even if two lose their keys.
const TRUSTEES_ADVISED: usize = 5;
/// The smallest number of trustees in which none decides alone and none is indispensable.
const TRUSTEES_FIRST: usize = 3;
const LAENDER_ADVISED: usize = 3;

/// Says what each asset offers once `chain` has blocked single releases of it. An earlier release may take
/// the place of a blocked one, although it has the same fault.
fn offers_under(snapshot: &Snapshot, chain: &Chain) -> Result<Vec<OfferChange>, Failure> {
    let blocked_now = &snapshot.membership.charter.blocked_entries;
    let new_blocks = chain.blocked_entries.difference(blocked_now);
    let releases = new_blocks.filter(|key| key.slug.release_id().is_some());
    let assets: BTreeSet<_> = releases.map(EntryKey::asset).collect();

    let mut offers = Vec::new();
    for asset in assets {
        if snapshot.derived.model.row(&asset).is_none() || chain.blocked.contains(&asset.publisher)
        {
            continue;
        }
        let before = History::new(snapshot.statements(&asset, blocked_now)?);
        let after = History::new(snapshot.statements(&asset, &chain.blocked_entries)?);
        offers.push(OfferChange {
            slug: snapshot.name(&asset).into(),
            ..offer_change(&asset.slug, &before, &after)
        });
    }
    Ok(offers)
}

impl Query for CharterRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<CharterData> {
        let view = context.catalogs;
        let chain = &view.membership.charter;
        Ok(view.respond(CharterData {
            contents: self.contents.then(|| hex::encode(chain.encode())),
            ..NameResolver::new(&view.derived, &view.membership, &[]).describe(chain)
        }))
    }
}

impl QueryView {
    /// Runs a charter operation. The caller must store the returned update before it responds.
    pub fn charter(
        &self,
        operation: &CharterOperation,
    ) -> Result<(ApiResponse<CharterData>, Option<Update>), Failure> {
        match operation {
            CharterOperation::Examine(contents) => {
                let chain = self.decode(contents)?;
                Ok((self.respond(self.examine(&chain)?), None))
            }
            CharterOperation::Propose(request) => Ok((self.propose_charter(request)?, None)),
            CharterOperation::Take(request) => {
                let (data, update) = self.plan_apply(request)?;
                Ok((self.respond(data), update))
            }
        }
    }

    /// Builds and describes the charter version that `request` asks for.
    fn propose_charter(
        &self,
        request: &CharterProposal,
    ) -> Result<ApiResponse<CharterData>, Failure> {
        let request = &CharterProposal {
            block: self.with_release_slugs(&request.block)?,
            unblock: self.with_release_slugs(&request.unblock)?,
            ..request.clone()
        };
        let published = |id: &PublisherId| self.published_contacts(id);
        let (chain, staying) =
            proposal::propose(&self.derived, &self.membership, request, published)?;
        self.require_entries(request)?;

        let data = CharterData {
            contents: Some(hex::encode(chain.encode())),
            ..self.examine(&chain)?
        };
        let mut response = self.warn_missing_addresses(self.respond(data));
        response
            .warnings
            .extend(staying.into_iter().map(Warning::new));
        if chain.county_trustees().count() == 2 {
            response = response.warn(msg!("warning-charter_two_trustees"));
        }
        Ok(response)
    }

    /// Returns the nodes that a member has published.
    fn published_contacts(&self, id: &PublisherId) -> Result<Vec<Contact>, Failure> {
        let Some(found) = self.live_entry(&EntryKey::new(
            *id,
            NODE_SLUG.parse().map_err(Failure::internal)?,
        ))?
        else {
            return Ok(Vec::new());
        };
        let nodes = AddressBook::nodes(id, &found.entry, &self.membership.charter);
        Ok(nodes.into_iter().map(|node| node.contact).collect())
    }

    /// Returns the network addresses that a member has published.
    pub(crate) fn published_addresses(&self, id: &PublisherId) -> Result<Vec<String>, Failure> {
        Ok(proposal::addresses(&self.published_contacts(id)?))
    }

    /// Adds a warning for each new trustee without an address.
    fn warn_missing_addresses(
        &self,
        mut response: ApiResponse<CharterData>,
    ) -> ApiResponse<CharterData> {
        let current = &self.membership.charter.trustees;
        let is_new = |id: &str| {
            current
                .iter()
                .all(|trustee| trustee.publisher().to_string() != id)
        };
        for trustee in &response.data.trustees {
            let party = &trustee.party;
            if trustee.addresses.is_empty() && is_new(&party.id) {
                let name = party
                    .publisher
                    .as_ref()
                    .map_or(&party.id, |publisher| &publisher.slug);
                response.warnings.push(Warning::new(
                    msg!("warning-charter_no_address", where = name),
                ));
            }
        }
        response
    }

    fn decode(&self, contents: &str) -> Result<Chain, Failure> {
        let bytes = hex::decode(contents)
            .map_err(|error| failure!("error-import_invalid-charter", file = "-", why = %error))?;
        let chain = charter_file::parse("-", &bytes)?;
        charter_file::require_network(&chain, self.membership.charter.network())
            .map_err(|failure| failure.hint(msg!("hint-network_mismatch-charter")))?;
        Ok(chain)
    }

    /// Checks that the entries to be blocked exist. Skips references that specify the publisher by
    /// id, since its catalog may not have arrived yet.
    fn require_entries(&self, request: &CharterProposal) -> Result<(), Failure> {
        for reference in &request.block {
            let entry = Reference::qualified(reference);
            let publisher = entry.as_ref().and_then(Reference::publisher);
            if publisher.is_some_and(|name| name.parse::<PublisherId>().is_err()) {
                self.require_leaf(&self.resolve_text(reference, Scope::Exact)?)?;
            }
        }
        Ok(())
    }

    /// Replaces each `COUNTY/SLUG@VERSION` among `names` with the name of that release's own entry.
    fn with_release_slugs(&self, names: &[String]) -> Result<Vec<String>, Failure> {
        let replace = |name: &String| {
            let parts = Reference::split(name);
            let (Some(publisher), Some(_)) = (parts.publisher, parts.version) else {
                return Ok(name.clone());
            };
            let key = self.named_key(&self.resolve_text(name, Scope::Exact)?)?;
            Ok(format!("{publisher}/{}", key.slug))
        };
        names.iter().map(replace).collect()
    }

    fn plan_apply(&self, request: &ApplyCharter) -> Result<(CharterData, Option<Update>), Failure> {
        let current = &self.membership.charter;
        let chain = self.decode(&request.contents)?;
        let relation = relation(current, &chain);
        let data = CharterData {
            dry_run: request.dry_run,
            ..self.examine(&chain)?
        };
        if relation == CharterRelation::Held {
            // The file may contain signatures missing from the stored copy.
            let update = (!request.dry_run).then(|| Update::Extend(Arc::new(chain)));
            return Ok((data, update));
        }

        if !charter_file::is_founded(&chain) {
            return Err(failure!("error-usage-charter_unfounded")
                .hint(msg!("hint-usage-charter_unfounded")));
        }
        if !request.without_majority {
            require_majority(&chain)?;
        }

        if request.dry_run {
            return Ok((data, None));
        }
        if !needs_confirmation(relation, &chain) {
            return Ok((data, Some(Update::Extend(Arc::new(chain)))));
        }

        let Some(seen) = &request.replaces else {
            return Err(failure!("error-missing_input-flag", flag = "replaces")
                .hint(msg!("hint-missing_input-flag", flag = "replaces")));
        };
        if *seen != current.digest().to_string() {
            return Err(charter_file::concurrent_change());
        }
        let update = Update::Replace {
            expected: current.digest(),
            chain: Arc::new(chain),
        };
        Ok((data, Some(update)))
    }

    fn examine(&self, chain: &Chain) -> Result<CharterData, Failure> {
        let current = &self.membership.charter;
        let names = NameResolver::new(&self.derived, &self.membership, &[chain]);
        let relation = relation(current, chain);

        let mut effect = CharterEffect {
            held: current.digest().to_string(),
            relation,
            by_hand: false,
            changes: Vec::new(),
            lapsing: Vec::new(),
            offers: Vec::new(),
            non_members: Vec::new(),
            other_identity: self.has_other_trustee_with_own_ags(chain),
            is_only_member: self.membership.is_alone(),
        };
        if relation != CharterRelation::Held {
            effect.by_hand = needs_confirmation(relation, chain);
            effect.lapsing = names.lapsing_under(chain);
            effect.offers = offers_under(self, chain)?;
            // The description already lists the changes from the predecessor.
            let is_predecessor = chain.predecessor() == Some(current.digest());
            if charter_file::is_founded(current) && !is_predecessor {
                effect.changes = names.changes(current, chain);
            }
        }

        if matches!(
            relation,
            CharterRelation::Proposal | CharterRelation::Successor
        ) {
            effect.non_members = names.non_members(chain);
        }

        Ok(CharterData {
            effect: Some(effect),
            ..names.describe(chain)
        })
    }

    fn has_other_trustee_with_own_ags(&self, chain: &Chain) -> bool {
        let own = self.membership.own;
        let ags = self
            .derived
            .publisher(&own)
            .and_then(|known| known.identity.ags());
        let mut trustees = chain.trustees.iter();
        ags.is_some() && trustees.any(|trustee| trustee.publisher() != own && trustee.ags() == ags)
    }

    pub fn charter_status(&self) -> CharterStatus {
        let chain = &self.membership.charter;
        let trustees = chain.trustees.iter().map(|trustee| &*trustee.identity);
        let (trustee_counties, trustee_laender) = proposal::count_counties_and_laender(trustees);
        let trustees_advised = self.trustees_advised(trustee_counties, trustee_laender);
        let sole_trustee = match chain.county_trustees().next() {
            Some(trustee) if trustee_counties == 1 => self.derived.publisher(&trustee.publisher()),
            _ => None,
        };

        CharterStatus {
            version: chain.number(),
            check_digits: chain.check_digits().to_string(),
            trustees: chain.trustees.len() as u64,
            trustees_advised: trustees_advised.map(|count| count as u64),
            sole_trustee: sole_trustee.map(|known| self.membership.publisher(known)),
        }
    }

    /// Returns the number of trustees that the network should grow to, if it has too few.
    fn trustees_advised(&self, trustee_counties: usize, trustee_laender: usize) -> Option<usize> {
        let members = self
            .derived
            .publishers
            .iter()
            .filter(|(id, _)| self.membership.admission.membership(id).is_member())
            .map(|(_, known)| &*known.identity);
        let (member_counties, member_laender) = proposal::count_counties_and_laender(members);

        let meets_threshold = |counties: usize, laender: usize| {
            counties >= TRUSTEES_ADVISED && laender >= LAENDER_ADVISED
        };
        if !meets_threshold(trustee_counties, trustee_laender)
            && meets_threshold(member_counties, member_laender)
        {
            return Some(TRUSTEES_ADVISED);
        }

        // One trustee decides alone, and two are stuck when one falls silent.
        let can_grow =
            (1..TRUSTEES_FIRST).contains(&trustee_counties) && member_counties >= TRUSTEES_FIRST;
        can_grow.then_some(TRUSTEES_FIRST)
    }

    pub(crate) fn check_charter(&self, checks: &mut Checks, node: Option<&RuntimeStatus>) {
        if let Some(rival) = self.membership.charter.rival()
            && let Some(node) = node
            && !node.network.on_other_charter.is_empty()
        {
            let names = self.names(&node.network.on_other_charter);
            let digits = rival.check_digits();
            checks.report(
                CheckId::CharterRival,
                msg!("check-charter_rival", names, version = rival.number(), %digits),
                msg!("check-charter_rival-hint"),
            );
        }

        let slugs = self.live_blocked_slugs();
        if let Some(first) = slugs.first() {
            checks.report(
                CheckId::EntryBlocked,
                msg!("check-entry_blocked", names = Value::list(&slugs)),
                msg!("check-entry_blocked-hint", first),
            );
        }
    }

    /// Returns the slugs of our published entries that the charter blocks.
    fn live_blocked_slugs(&self) -> Vec<String> {
        let chain = &self.membership.charter;
        let own = self.membership.own;
        if !chain
            .blocked_entries
            .iter()
            .any(|EntryKey { publisher: id, .. }| *id == own)
        {
            return Vec::new();
        }

        let signed = self.db.delta(&own, kreisnetz_catalog::Since::Start);
        let signed = signed.ok().flatten();
        signed
            .iter()
            .flat_map(|delta| delta.leaves())
            .filter(|leaf| leaf.entry().is_some() && chain.blocks_entry(&own, leaf.slug()))
            .map(|leaf| leaf.slug().to_string())
            .collect()
    }
}

fn relation(current: &Chain, file: &Chain) -> CharterRelation {
    if file.leads_to(current) {
        return CharterRelation::Held;
    }
    let mut reached = current.clone();
    reached.extend(file.versions().cloned());
    if reached.digest() == file.digest() {
        CharterRelation::Successor
    } else if file.predecessor() == Some(reached.digest()) {
        CharterRelation::Proposal
    } else if file.digests().any(|digest| current.contains(&digest)) {
        CharterRelation::Fork
    } else {
        CharterRelation::Unrelated
    }
}

/// Returns the approval of the current version of `chain`, if it is short of a majority.
fn missing_approval(chain: &Chain) -> Option<Approval<'_>> {
    let approval = chain.approval()?;
    (approval.signers.len() < approval.needed).then_some(approval)
}

fn require_majority(chain: &Chain) -> Result<(), Failure> {
    let Some(approval) = missing_approval(chain) else {
        return Ok(());
    };
    Err(failure!(
        "error-signatures_missing-charter_majority",
        name = %approval.predecessor.name,
        version = %approval.predecessor.number(),
        have = approval.signers.len(),
        need = %approval.needed
    )
    .hint(msg!("hint-signatures_missing-charter_majority")))
}

fn needs_confirmation(relation: CharterRelation, chain: &Chain) -> bool {
    relation != CharterRelation::Successor || missing_approval(chain).is_some()
}
