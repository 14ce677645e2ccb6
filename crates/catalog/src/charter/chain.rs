//! The versions of the charter that a node holds, and the rule by which it moves forward.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Deref;

use kreisnetz_identity::cose::CoseError;
use kreisnetz_identity::{Digest, NetworkId, PublisherId, SecretKey};
use serde::{Deserialize, Serialize};
use serde_bytes::ByteBuf;

use super::terms::{Terms, Trustee};
use super::version::{Charter, CharterError};

/// Maximum size of an encoded chain. Beyond it, the oldest ancestors are dropped.
pub const CHAIN_BYTES_MAX: usize = 16 * 1024 * 1024;
/// Maximum lead of a rival's number over the current one. The next version is numbered above the rival,
/// and retired trustees must not be able to use up all numbers.
const RIVAL_LEAD_MAX: u64 = 1 << 20;

/// The charter version in force, its known ancestors, and at most one rival.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Chain {
    current: Charter,
    /// Sorted by number and digest.
    ancestors: Vec<Charter>,
    rival: Option<Charter>,
}

/// The signatures that a version has from the trustees of one predecessor.
#[derive(Clone, Debug)]
pub struct Approval<'a> {
    /// The version whose trustees are counted.
    pub predecessor: &'a Charter,
    /// Its trustees that have signed.
    pub signers: Vec<PublisherId>,
    /// The number of signers that makes a majority.
    pub needed: usize,
}

/// A charter file. Each byte string is a signed version.
#[derive(Deserialize, Serialize)]
struct File {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    rival: Option<ByteBuf>,
    current: ByteBuf,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    ancestors: Vec<ByteBuf>,
}

impl Deref for Chain {
    type Target = Charter;

    fn deref(&self) -> &Charter {
        &self.current
    }
}

impl Chain {
    /// Creates the first version of a charter. It needs no signatures: people take it by hand.
    ///
    /// # Errors
    ///
    /// [`CharterError`] if the terms exceed a limit, or a trustee belongs to another network.
    pub fn found(network: NetworkId, terms: Terms) -> Result<Self, CharterError> {
        Ok(Self::of(Charter::new(network, &[], terms)?, [], None))
    }

    /// Creates a charter without trustees, for identities that are made before the founding.
    ///
    /// # Panics
    ///
    /// If `name` is not valid as [`Terms::name`].
    #[must_use]
    pub fn unfounded(network: NetworkId, name: &str) -> Self {
        let terms = Terms {
            name: name.to_owned(),
            ..Terms::default()
        };
        Self::found(network, terms).unwrap_or_else(|error| panic!("{name:?}: {error}"))
    }

    /// Parses a charter file. This does not check that the current version is approved: a proposal has
    /// the same format.
    ///
    /// # Errors
    ///
    /// [`CharterError`].
    pub fn parse(bytes: &[u8]) -> Result<Self, CharterError> {
        let file: File = kreisnetz_canonical::decode_extensible(bytes, CHAIN_BYTES_MAX)
            .map_err(CoseError::Envelope)?;
        let parse = |bytes: &ByteBuf| Charter::parse(bytes);
        let ancestors: Vec<Charter> = file.ancestors.iter().map(parse).collect::<Result<_, _>>()?;
        let rival = file.rival.as_ref().map(parse).transpose()?;
        Ok(Self::of(parse(&file.current)?, ancestors, rival))
    }

    /// Encodes the chain as a charter file.
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        let bytes = |version: &Charter| ByteBuf::from(version.bytes());
        kreisnetz_canonical::encode(&File {
            rival: self.rival.as_ref().map(bytes),
            current: bytes(&self.current),
            ancestors: self.ancestors.iter().map(bytes).collect(),
        })
    }

    /// Returns the version in force, which is also reached by dereferencing.
    #[must_use]
    pub const fn current(&self) -> &Charter {
        &self.current
    }

    /// Returns the ancestors and the current version, in ascending order of their numbers.
    pub fn versions(&self) -> impl DoubleEndedIterator<Item = &Charter> {
        self.ancestors.iter().chain([&self.current])
    }

    /// Returns an approved successor of an ancestor that this chain did not take. It is reported until
    /// a version descends from it.
    #[must_use]
    pub const fn rival(&self) -> Option<&Charter> {
        self.rival.as_ref()
    }

    /// Whether a version is the current one or a known ancestor.
    #[must_use]
    pub fn contains(&self, digest: &Digest) -> bool {
        self.get(digest).is_some()
    }

    /// Returns the digests of [`Self::versions`], the newest first.
    pub fn digests(&self) -> impl Iterator<Item = Digest> + '_ {
        self.versions().rev().map(Charter::digest)
    }

    /// Returns the versions that a peer lacks if it holds `held` and their ancestors: first their
    /// descendants in ascending order, then the other side of any merge. Without descendants, it
    /// returns nothing.
    pub fn missing(&self, held: &[Digest]) -> impl Iterator<Item = &Charter> + use<'_> {
        let mut known: BTreeSet<Digest> = held.iter().copied().collect();
        for version in self.versions().rev() {
            if known.contains(&version.digest()) {
                known.extend(version.predecessors());
            }
        }
        let (mut descendants, mut others) = (Vec::new(), Vec::new());
        for version in self.versions() {
            if known.contains(&version.digest()) {
                continue;
            }
            if version.predecessors().iter().any(|it| known.contains(it)) {
                known.insert(version.digest());
                descendants.push(version);
            } else {
                others.push(version);
            }
        }
        if descendants.is_empty() {
            others.clear();
        }
        descendants.into_iter().chain(others)
    }

    /// Returns a chain that ends in an unsigned successor. The successor names the current version, the
    /// rival, and the current version of `merged`. A chain without trustees is founded instead.
    ///
    /// # Errors
    ///
    /// [`CharterError`] if the terms exceed a limit or unblock an entry, or if `merged` belongs to
    /// another network.
    pub fn propose(&self, terms: Terms, merged: Option<&Self>) -> Result<Self, CharterError> {
        let mut predecessors = vec![&self.current];
        predecessors.extend(merged.map(Self::current));
        predecessors.retain(|version| !version.trustees.is_empty());
        if predecessors.iter().any(|it| it.network() != self.network()) {
            return Err(CharterError::Network);
        }
        if !(predecessors.iter()).all(|it| it.blocked_entries.is_subset(&terms.blocked_entries)) {
            return Err(CharterError::UnblocksEntry);
        }
        // Retired trustees can sign a rival, so its terms must not bind the proposal.
        predecessors.extend(self.rival());
        let proposal = Charter::new(self.network(), &predecessors, terms)?;
        let known = (self.versions().chain(self.rival()))
            .chain(merged.into_iter().flat_map(Self::versions));
        Ok(Self::of(proposal, known.cloned(), None))
    }

    /// Whether [`Self::propose`] could have made the current version. If not, it has an unknown field or
    /// predecessor, a wrong number, or unblocks an entry, and trustees should not sign it.
    #[must_use]
    pub fn is_regular_proposal(&self) -> bool {
        let predecessors: Vec<&Charter> = self.known_predecessors(&self.current).collect();
        let keeps_blocks = |it: &&Charter| it.blocked_entries.is_subset(&self.blocked_entries);
        predecessors.iter().any(keeps_blocks)
            && Charter::new(self.network(), &predecessors, self.terms().clone())
                .is_ok_and(|rebuilt| rebuilt.digest() == self.digest())
    }

    /// Adds the signatures of root keys to the current version.
    ///
    /// # Errors
    ///
    /// [`CharterError::NotATrustee`] unless every key is a root key of a trustee of a predecessor.
    pub fn sign(&mut self, root_keys: &[&SecretKey]) -> Result<(), CharterError> {
        let trustees: Vec<&Trustee> = (self.known_predecessors(&self.current))
            .flat_map(|predecessor| &predecessor.trustees)
            .collect();
        let is_root_key = |key: &&SecretKey| {
            (trustees.iter()).any(|it| it.identity.root_keys().contains(&key.public()))
        };
        if root_keys.is_empty() || !root_keys.iter().all(is_root_key) {
            return Err(CharterError::NotATrustee);
        }
        self.current = self.current.signed_with(root_keys)?;
        Ok(())
    }

    /// Returns the signatures of the current version, for each known predecessor.
    #[must_use]
    pub fn approvals(&self) -> Vec<Approval<'_>> {
        self.known_predecessors(&self.current)
            .map(|predecessor| Approval {
                predecessor,
                signers: self.current.signers(predecessor),
                needed: predecessor.majority(),
            })
            .collect()
    }

    /// Moves forward as far as the offered versions allow, and returns whether anything changed.
    ///
    /// A version is taken if the trustees of the current one have approved it. An approved successor of
    /// an ancestor becomes the [rival](Self::rival) instead: any tie-break would let retired trustees
    /// rewrite history.
    pub fn extend(&mut self, versions: impl IntoIterator<Item = Charter>) -> bool {
        let mut offered: Vec<Charter> = versions.into_iter().collect();
        offered.sort_by_key(|version| (version.number(), version.digest()));
        offered.dedup_by_key(|version| version.digest());
        // Of two branches that a later version has joined, only one may lead to it.
        let mut reachable = vec![&self.current];
        for version in &offered {
            if reachable.iter().any(|it| version.is_approved_by(it)) {
                reachable.push(version);
            }
        }
        let current = reachable.pop().unwrap_or(&self.current).clone();
        let held = || self.versions().chain(self.rival());
        // After a merge, the other side's versions are kept for its nodes that lag behind.
        let lineage = Self::of(current, held().chain(&offered).cloned(), None);
        // A digest does not cover signatures, so a peer can strip them. The better copy is kept.
        let approvals = |version: &Charter| {
            let predecessors = lineage.known_predecessors(version);
            predecessors.filter(|it| version.is_approved_by(it)).count()
        };
        let best_copy = |version: &Charter| {
            let is_copy = |it: &&Charter| it.digest() == version.digest();
            match (held().find(is_copy), offered.iter().find(is_copy)) {
                (Some(old), Some(new)) if old != new && approvals(new) > approvals(old) => {
                    Some(new)
                }
                (None, Some(new)) => {
                    (new.predecessors().is_empty() || approvals(new) > 0).then_some(new)
                }
                (old, _) => old,
            }
        };
        let current = best_copy(&lineage.current)
            .unwrap_or(&lineage.current)
            .clone();
        let known = lineage.ancestors.iter().filter_map(best_copy).cloned();
        let mut chain = Self::of(current, known, self.rival.clone());
        if chain.rival.is_none() {
            chain.rival = offered.into_iter().find(|it| chain.is_rival(it));
        }
        let is_changed = chain != *self;
        *self = chain;
        is_changed
    }

    /// Builds a chain from the ancestors of `current` among `known`. Of several copies of a version,
    /// the first is kept.
    fn of(
        current: Charter,
        known: impl IntoIterator<Item = Charter>,
        rival: Option<Charter>,
    ) -> Self {
        let mut sorted = BTreeMap::new();
        for version in known {
            let key = (version.number(), version.digest());
            sorted.entry(key).or_insert(version);
        }
        let mut named: BTreeSet<Digest> = current.predecessors().iter().copied().collect();
        // Half of the limit leaves room for the current version, the rival and the framing.
        let mut room = CHAIN_BYTES_MAX / 2;
        let mut ancestors = Vec::new();
        for version in sorted.into_values().rev() {
            if named.contains(&version.digest())
                && version.number() < current.number()
                && let Some(rest) = room.checked_sub(version.bytes().len())
            {
                room = rest;
                named.extend(version.predecessors());
                ancestors.push(version);
            }
        }
        ancestors.reverse();
        let mut chain = Self {
            current,
            ancestors,
            rival: None,
        };
        chain.rival = rival.filter(|rival| chain.is_rival(rival));
        chain
    }

    fn is_rival(&self, version: &Charter) -> bool {
        let digest = version.digest();
        let is_named = |held: &Charter| held.predecessors().contains(&digest);
        !self.contains(&digest)
            && version.number() <= self.number().saturating_add(RIVAL_LEAD_MAX)
            && !self.versions().any(is_named)
            && (self.known_predecessors(version)).any(|it| version.is_approved_by(it))
    }

    fn known_predecessors<'a>(&'a self, of: &'a Charter) -> impl Iterator<Item = &'a Charter> {
        (of.predecessors().iter()).filter_map(|digest| self.get(digest))
    }

    fn get(&self, digest: &Digest) -> Option<&Charter> {
        self.versions().find(|version| version.digest() == *digest)
    }
}
