//! Describes a charter for display, and diffs charter versions.

use std::collections::BTreeSet;
use std::sync::Arc;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{
    CharterChange, CharterChangeKind as Change, CharterData, CharterEntry, CharterParty,
    CharterPredecessor, CharterTrustee, CharterVersion,
};
use kreisnetz_catalog::admission::Register;
use kreisnetz_catalog::{Approval, Chain, Charter, Terms, Trustee};
use kreisnetz_entries::EntryKey;
use kreisnetz_identity::{Identity, PublisherId};
use kreisnetz_replica::derived::NamingError;
use kreisnetz_replica::naming_failure;

use kreisnetz_replica::derived::{Derived, KnownPublisher, MembershipView};

/// Resolves publisher names to ids.
pub struct NameResolver<'a> {
    derived: Derived,
    membership: &'a MembershipView,
}

impl<'a> NameResolver<'a> {
    pub fn new(derived: &Derived, membership: &'a MembershipView, files: &[&Chain]) -> Self {
        let mut names = Self {
            derived: derived.clone(),
            membership,
        };
        let chains = files.iter().copied().chain([&*membership.charter]);
        for trustee in chains
            .flat_map(Chain::versions)
            .flat_map(|charter| &charter.trustees)
        {
            names.add(&trustee.identity);
        }
        names
    }

    pub(super) fn add(&mut self, identity: &Arc<Identity>) {
        let known = self.derived.publishers.entry(identity.publisher());
        known.or_insert_with(|| KnownPublisher::new(Arc::clone(identity)));
    }

    pub(super) fn identity(&self, id: &PublisherId) -> Option<Arc<Identity>> {
        Some(Arc::clone(&self.derived.publisher(id)?.identity))
    }

    /// Resolves a publisher by id, slug, AGS or name. Unknown ids are accepted.
    pub(super) fn resolve(&self, name: &str) -> Result<PublisherId, Failure> {
        self.resolve_in(&self.derived, name)
            .map_err(|error| naming_failure(name, error))
    }

    /// Looks up a publisher by name, considering only those in `among`.
    pub(super) fn resolve_among(
        &self,
        name: &str,
        among: impl IntoIterator<Item = PublisherId>,
    ) -> Result<Option<PublisherId>, Failure> {
        let among: BTreeSet<PublisherId> = among.into_iter().collect();
        let mut derived = self.derived.clone();
        derived.publishers.retain(|id, _| among.contains(id));
        match self.resolve_in(&derived, name) {
            Ok(id) => Ok(among.contains(&id).then_some(id)),
            Err(error @ NamingError::Ambiguous { .. }) => Err(naming_failure(name, error)),
            Err(_) => Ok(None),
        }
    }

    fn resolve_in(&self, derived: &Derived, name: &str) -> Result<PublisherId, NamingError> {
        name.parse()
            .or_else(|_| Ok(self.membership.resolve(derived, name)?.0))
    }

    pub(super) fn party(&self, id: PublisherId) -> CharterParty {
        let known = self.derived.publisher(&id);
        CharterParty {
            id: id.to_string(),
            check_digits: id.check_digits().to_string(),
            publisher: known.map(|known| self.membership.publisher(known)),
        }
    }

    /// Returns the members that vouch for `id`.
    pub(super) fn vouchers(&self, id: &PublisherId) -> Vec<kreisnetz_api::Publisher> {
        let vouchers = self.membership.admission.vouchers(id);
        self.membership
            .publishers(&self.derived, vouchers.iter().copied())
    }

    /// Returns the further members of `terms` that are no members here, unless the charter in force lists them.
    pub(super) fn non_members(&self, terms: &Terms) -> Vec<CharterParty> {
        let admission = &self.membership.admission;
        let listed: BTreeSet<_> = self.membership.charter.starting_points().collect();
        let new = terms.further_members.difference(&listed);
        new.filter(|id| !admission.membership(id).is_member())
            .map(|id| self.party(*id))
            .collect()
    }

    pub fn describe(&self, chain: &Chain) -> CharterData {
        let parties = |ids: &BTreeSet<PublisherId>| ids.iter().map(|id| self.party(*id)).collect();
        let mut trustees: Vec<&Trustee> = chain.trustees.iter().collect();
        trustees.sort_by_key(|trustee| trustee.ags());

        CharterData {
            dry_run: false,
            file: None,
            network: chain.network().to_string(),
            name: chain.name.clone(),
            version: chain.number(),
            check_digits: chain.check_digits().to_string(),
            trustees: trustees
                .into_iter()
                .map(|trustee| CharterTrustee {
                    party: self.party(trustee.publisher()),
                    addresses: trustee.addresses.clone(),
                })
                .collect(),
            further_members: parties(&(&chain.further_members - &chain.blocked)),
            blocked: parties(&chain.blocked),
            blocked_entries: chain
                .blocked_entries
                .iter()
                .map(
                    |EntryKey {
                         publisher: id,
                         slug,
                     }| CharterEntry {
                        party: self.party(*id),
                        slug: slug.to_string(),
                    },
                )
                .collect(),
            predecessor: chain
                .approval()
                .map(|approval| self.predecessor(&approval, chain)),
            effect: None,
            contents: None,
        }
    }

    pub(super) fn lapsing_under(&self, terms: &Terms) -> Vec<kreisnetz_api::Publisher> {
        self.membership
            .lapsing(&self.derived, |register| self.apply(terms, register))
    }

    /// Changes `register` to what it would be under `terms`.
    pub(super) fn apply(&self, terms: &Terms, register: &mut Register) {
        register.set_charter(terms);
        // A blocked entry may be a vouch.
        let authors: BTreeSet<_> = terms
            .blocked_entries
            .iter()
            .map(|EntryKey { publisher: id, .. }| *id)
            .collect();
        for author in authors {
            let vouches = self.derived.vouches.by_author(&author);
            let vouches = vouches.filter(|(slug, _)| !terms.blocks_entry(&author, slug));
            register.set_vouches(author, vouches.map(|(_, vouch)| *vouch));
        }
    }

    fn predecessor(&self, approval: &Approval<'_>, successor: &Terms) -> CharterPredecessor {
        let trustees = approval.predecessor.trustees.iter().map(Trustee::publisher);
        let unsigned = trustees.filter(|id| !approval.signers.contains(id));
        CharterPredecessor {
            charter: version(approval.predecessor),
            changes: self.changes(approval.predecessor, successor),
            signed: approval.signers.iter().map(|id| self.party(*id)).collect(),
            unsigned: unsigned.map(|id| self.party(id)).collect(),
            needed: approval.needed as u64,
        }
    }

    pub(super) fn changes(&self, before: &Terms, after: &Terms) -> Vec<CharterChange> {
        let mut changes = Vec::new();
        if before.name != after.name {
            changes.push(CharterChange {
                kind: Change::Name,
                party: None,
                value: Some(after.name.clone()),
                vouchers: Vec::new(),
            });
        }

        for ([added_kind, removed_kind], items) in LISTS {
            let old = items(before);
            let new = items(after);
            let removed = old.difference(&new).map(|item| (removed_kind, item));
            let added = new.difference(&old).map(|item| (added_kind, item));
            for (kind, (id, value)) in removed.chain(added) {
                // Omit changes that follow automatically from adding or removing the trustee.
                let is_implied = match kind {
                    Change::StartAdded => after.trustee(id).is_some(),
                    Change::AddressRemoved => after.trustee(id).is_none(),
                    _ => false,
                };
                if is_implied {
                    continue;
                }
                changes.push(CharterChange {
                    kind,
                    party: Some(self.party(*id)),
                    value: value.clone(),
                    vouchers: match kind {
                        Change::StartAdded => self.vouchers(id),
                        _ => Vec::new(),
                    },
                });
            }
        }
        changes
    }
}

type ListItemsFn = fn(&Terms) -> BTreeSet<(PublisherId, Option<String>)>;

/// The lists to compare between two charters, as `([addition, removal], getter)`.
const LISTS: [([Change; 2], ListItemsFn); 5] = [
    ([Change::Blocked, Change::Unblocked], |terms| {
        terms.blocked.iter().map(|id| (*id, None)).collect()
    }),
    ([Change::EntryBlocked, Change::EntryUnblocked], |terms| {
        let entries = terms.blocked_entries.iter();
        entries
            .map(
                |EntryKey {
                     publisher: id,
                     slug,
                 }| (*id, Some(slug.to_string())),
            )
            .collect()
    }),
    ([Change::TrusteeAdded, Change::TrusteeRemoved], |terms| {
        terms
            .trustees
            .iter()
            .map(|trustee| (trustee.publisher(), None))
            .collect()
    }),
    ([Change::StartAdded, Change::StartDropped], |terms| {
        terms.starting_points().map(|id| (id, None)).collect()
    }),
    ([Change::AddressAdded, Change::AddressRemoved], |terms| {
        let trustees = terms.trustees.iter();
        trustees
            .flat_map(|trustee| {
                trustee
                    .addresses
                    .iter()
                    .map(|at| (trustee.publisher(), Some(at.clone())))
            })
            .collect()
    }),
];

fn version(charter: &Charter) -> CharterVersion {
    CharterVersion {
        version: charter.number(),
        check_digits: charter.check_digits().to_string(),
        trustees: charter.trustees.len() as u64,
    }
}
