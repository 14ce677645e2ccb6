//! Builds charter proposals. These rules apply only when proposing: nodes accept any version signed
//! by a majority.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kreisnetz_address::Contact;
use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{Message, Value, msg};
use kreisnetz_api::{CharterProposal, Problem, ProblemLevel};
use kreisnetz_catalog::admission::Policy;
use kreisnetz_catalog::charter::ADDRESSES_MAX;
use kreisnetz_catalog::{Admission, Chain, Terms, Trustee};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::reference::Reference;
use kreisnetz_identity::{Class, Identity, NetworkId, PublisherId};

use super::report::NameResolver;
use kreisnetz_replica::derived::{Derived, MembershipView};

/// Maximum number of members that an error lists. A thief can admit thousands.
const LAPSING_LISTED_MAX: usize = 200;

/// Returns the next version, and a message for each dropped member that its vouches keep in.
pub(super) fn propose(
    derived: &Derived,
    membership: &MembershipView,
    request: &CharterProposal,
    published: impl Fn(&PublisherId) -> Result<Vec<Contact>, Failure>,
) -> Result<(Chain, Vec<Message>), Failure> {
    let current = &membership.charter;
    let mut register = membership.current_register(derived);
    let mut draft = TermsBuilder {
        admission: register.admit(),
        terms: current.terms().clone(),
        names: NameResolver::new(derived, membership, &[]),
        own: membership.own,
        network: current.network(),
    };

    // Process removals first. A county's name then resolves to its old identity in the removal, and
    // to its new identity in the additions below.
    let dropped = draft.remove(request)?;
    draft.add_trustees(request)?;
    for trustee in &mut draft.terms.trustees {
        if trustee.addresses.is_empty() {
            trustee.addresses = addresses(&published(&trustee.publisher())?);
        }
    }
    draft.set_addresses(&request.address, derived, &published)?;
    let mut terms = draft.terms;
    if let Some(name) = &request.name {
        name.trim().clone_into(&mut terms.name);
    }
    check_trustees(&terms)?;

    // The charter is for all nodes, so the local policy must not decide whom it names.
    register.set_policy(Policy::default());
    let members = register.admit_without(&dropped);
    // A block may answer a theft, and the thief may have vouched for false members.
    if request.block.is_empty() || request.keep_members {
        terms.list_members(members.members());
    } else {
        draft.names.apply(&terms, &mut register);
        let mut lapsing = members.lapsed_in(&register.admit());
        lapsing.retain(|id| !terms.blocked.contains(id));
        if !lapsing.is_empty() {
            return Err(undecided_lapses(&draft.names, &lapsing));
        }
    }

    draft.names.apply(&terms, &mut register);
    let after = register.admit();
    let staying = dropped
        .iter()
        .filter(|id| after.membership(id).is_member())
        .map(|id| {
            let vouchers = draft.names.vouchers(id).into_iter();
            let vouchers = Value::list(vouchers.map(|voucher| voucher.slug));
            msg!("warning-charter_stays", where = derived.slug_of(id), vouchers)
        });
    let staying: Vec<_> = staying.collect();

    if terms == *current.terms() {
        let hints = staying
            .into_iter()
            .chain([msg!("hint-usage-charter_unchanged")]);
        return Err(failure!("error-usage-charter_unchanged").with_hints(hints));
    }
    let chain = current.propose(terms).map_err(|error| {
        usage(
            msg!("error-usage-charter_invalid", why = %error),
            msg!("hint-usage-charter_invalid"),
        )
    })?;
    Ok((chain, staying))
}

/// Returns the failure for a block that would also end the membership of the `lapsing` publishers.
fn undecided_lapses(names: &NameResolver<'_>, lapsing: &[PublisherId]) -> Failure {
    let problems = lapsing.iter().take(LAPSING_LISTED_MAX).map(|id| {
        let party = names.party(*id);
        let name = party.publisher.map_or(party.id, |publisher| publisher.slug);
        let vouchers = names.vouchers(id).into_iter().map(|voucher| voucher.slug);
        let message = msg!(
            "problem-would_lapse",
            vouchers = Value::list(vouchers),
            digits = party.check_digits
        );
        Problem::new(ProblemLevel::Warning, &name, message)
    });
    failure!("error-missing_input-lapsing", count = lapsing.len())
        .hint(msg!("hint-missing_input-lapsing"))
        .with_problems(problems.collect())
}

struct TermsBuilder<'a> {
    terms: Terms,
    names: NameResolver<'a>,
    own: PublisherId,
    network: NetworkId,
    /// Unlike the node's view, this includes a vouch that was signed a moment ago.
    admission: Admission,
}

impl TermsBuilder<'_> {
    /// Applies the removals and blocks. Returns the members that were dropped.
    fn remove(&mut self, request: &CharterProposal) -> Result<Vec<PublisherId>, Failure> {
        for name in &request.unblock {
            self.unblock(name)?;
        }
        for name in &request.remove_trustee {
            let id = self.trustee(name)?;
            self.terms.remove_trustee(&id);
        }
        let mut dropped = Vec::new();
        for name in &request.drop {
            dropped.push(self.drop_member(name)?);
        }
        for name in &request.block {
            self.block(name)?;
        }
        Ok(dropped)
    }

    /// Removes a member from the trustees and the further members, and returns its id.
    fn drop_member(&mut self, name: &str) -> Result<PublisherId, Failure> {
        let members = self.terms.starting_points().chain(self.admission.members());
        let found = self.names.resolve_among(name, members)?;
        let id = found.ok_or_else(|| {
            usage(
                msg!("error-usage-charter_no_start", name),
                msg!("hint-usage-charter_no_start"),
            )
        })?;
        self.terms.remove_trustee(&id);
        self.terms.further_members.remove(&id);
        Ok(id)
    }

    /// Blocks a publisher, or an entry if `name` has the form `publisher/slug`.
    fn block(&mut self, name: &str) -> Result<(), Failure> {
        if let Some(entry) = Reference::qualified(name)
            && let Some(publisher) = entry.publisher()
        {
            let key = EntryKey::new(self.names.resolve(publisher)?, entry.slug().clone());
            self.terms.blocked_entries.insert(key);
        } else {
            self.terms.block(self.names.resolve(name)?);
        }
        Ok(())
    }

    /// Unblocks a publisher, or an entry if `name` has the form `publisher/slug`.
    fn unblock(&mut self, name: &str) -> Result<(), Failure> {
        if let Some(entry) = Reference::qualified(name)
            && let Some(publisher) = entry.publisher()
        {
            return self.unblock_entry(name, publisher, entry.slug().as_str());
        }
        let found = self.names.resolve_among(name, self.terms.blocked.clone())?;
        let id = found.ok_or_else(|| not_blocked(name))?;
        self.terms.blocked.remove(&id);
        Ok(())
    }

    fn unblock_entry(&mut self, name: &str, publisher: &str, slug: &str) -> Result<(), Failure> {
        let entries = self.terms.blocked_entries.iter();
        let with_slug = entries.filter(|EntryKey { slug: blocked, .. }| blocked.as_str() == slug);
        let id = self
            .names
            .resolve_among(
                publisher,
                with_slug.map(|EntryKey { publisher: id, .. }| *id),
            )?
            .ok_or_else(|| not_blocked(name))?;
        self.terms.blocked_entries.retain(
            |EntryKey {
                 publisher: other,
                 slug: blocked,
             }| *other != id || blocked.as_str() != slug,
        );
        Ok(())
    }

    fn add_trustees(&mut self, request: &CharterProposal) -> Result<(), Failure> {
        let mut identities = Vec::new();
        for name in &request.trustee {
            identities.push(self.member_identity(name)?);
        }
        for contents in &request.identities {
            identities.push(self.decode_identity(contents)?);
        }

        for identity in identities {
            let id = identity.publisher();
            if self.terms.blocked.contains(&id) {
                return Err(usage(
                    msg!("error-usage-charter_blocked"),
                    msg!("hint-usage-charter_blocked", %id),
                ));
            }
            self.names.add(&identity);
            if self.terms.trustee(&id).is_none() {
                self.terms.add_trustee(Trustee {
                    identity,
                    addresses: Vec::new(),
                });
            }
        }
        Ok(())
    }

    /// Returns the identity of the member `name`, or our own.
    fn member_identity(&self, name: &str) -> Result<Arc<Identity>, Failure> {
        let id = self.names.resolve(name)?;
        // Anyone can claim a county's name. Only members' claims have been verified.
        let is_verified = id == self.own || self.admission.membership(&id).is_member();
        match self.names.identity(&id) {
            Some(identity) if is_verified => Ok(identity),
            _ => Err(usage(
                msg!("error-usage-charter_no_member", name),
                msg!("hint-usage-charter_no_member"),
            )),
        }
    }

    /// Decodes and verifies an identity that is given in hex.
    fn decode_identity(&self, contents: &str) -> Result<Arc<Identity>, Failure> {
        let invalid = |why: String| {
            usage(
                msg!("error-usage-charter_identity", why),
                msg!("hint-usage-charter_identity"),
            )
        };
        let bytes = hex::decode(contents).map_err(|error| invalid(error.to_string()))?;
        let identity =
            Identity::verify(&bytes, self.network).map_err(|error| invalid(error.to_string()))?;
        Ok(Arc::new(identity))
    }

    fn set_addresses(
        &mut self,
        inputs: &[String],
        derived: &Derived,
        published: impl Fn(&PublisherId) -> Result<Vec<Contact>, Failure>,
    ) -> Result<(), Failure> {
        let mut addresses: BTreeMap<PublisherId, Vec<String>> = BTreeMap::new();
        for text in inputs {
            let invalid = || {
                usage(
                    msg!("error-usage-charter_address", value = text),
                    msg!("hint-usage-charter_address"),
                )
            };
            let (name, address) = text.split_once('=').ok_or_else(invalid)?;
            let id = self.trustee(name)?;
            let list = addresses.entry(id).or_default();
            if address.is_empty() {
                continue;
            }

            let nodes = published(&id)?;
            let address = with_peer(address, &nodes).ok_or_else(invalid)?;
            let is_named = |node: &Contact| address.ends_with(&node.peer().to_string());
            if !nodes.iter().any(is_named) {
                for other in derived.publishers.keys() {
                    if published(other)?.iter().any(is_named) {
                        return Err(invalid());
                    }
                }
            }
            list.push(address);
        }
        for trustee in &mut self.terms.trustees {
            if let Some(list) = addresses.remove(&trustee.publisher()) {
                trustee.addresses = list;
            }
        }
        Ok(())
    }

    fn trustee(&self, name: &str) -> Result<PublisherId, Failure> {
        let trustees = self.terms.trustees.iter().map(Trustee::publisher);
        let found = self.names.resolve_among(name, trustees)?;
        found.ok_or_else(|| {
            usage(
                msg!("error-usage-charter_no_trustee", name),
                msg!("hint-usage-charter_no_trustee"),
            )
        })
    }
}

/// Returns the addresses of `nodes` as a charter lists them.
pub(super) fn addresses(nodes: &[Contact]) -> Vec<String> {
    let addresses = nodes.iter().flat_map(|node| {
        let addresses = node.addresses().iter();
        addresses.map(|address| format!("{address}/p2p/{}", node.peer()))
    });
    addresses.take(ADDRESSES_MAX).collect()
}

/// Appends the peer id of the only one of `nodes` to `address` if it has none.
///
/// The charter's own peer id is no substitute, because a recovery may have replaced it.
fn with_peer(address: &str, nodes: &[Contact]) -> Option<String> {
    if Contact::parse(address).is_ok() {
        return Some(address.to_owned());
    }
    let [node] = nodes else {
        return None;
    };
    let address = format!("{address}/p2p/{}", node.peer());
    Contact::parse(&address).is_ok().then_some(address)
}

/// Checks that the trustees include a county, which can admit new members, and no county twice.
fn check_trustees(terms: &Terms) -> Result<(), Failure> {
    let mut seen = BTreeMap::new();
    for trustee in &terms.trustees {
        if let Some(ags) = trustee.ags()
            && let Some(first) = seen.insert(ags, trustee.publisher())
        {
            let second = trustee.publisher();
            return Err(usage(
                msg!("error-usage-charter_twice", %ags, %first, %second),
                msg!("hint-usage-charter_twice"),
            ));
        }
    }
    if terms.county_trustees().next().is_none() {
        return Err(usage(
            msg!("error-usage-charter_few"),
            msg!("hint-usage-charter_few"),
        ));
    }
    Ok(())
}

/// Counts the distinct counties and federal states among `identities`.
pub(super) fn count_counties_and_laender<'a>(
    identities: impl Iterator<Item = &'a Identity>,
) -> (usize, usize) {
    let counties = identities.filter(|identity| identity.class() == Class::County);
    let counties: BTreeSet<_> = counties.filter_map(Identity::ags).collect();
    let laender: BTreeSet<_> = counties.iter().map(|ags| ags.land().to_owned()).collect();
    (counties.len(), laender.len())
}

fn not_blocked(name: &str) -> Failure {
    usage(
        msg!("error-usage-charter_not_blocked", name),
        msg!("hint-usage-charter_not_blocked"),
    )
}

fn usage(message: Message, hint: Message) -> Failure {
    Failure::new(ErrorCode::Usage, message).hint(hint)
}
