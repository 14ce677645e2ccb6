//! A node's charter history and the rule for accepting new versions.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Deref;

use kreisnetz_identity::cose::CoseError;
use kreisnetz_identity::{Digest, NetworkId, PublisherId, SecretKey};
use serde::{Deserialize, Serialize};
use serde_bytes::ByteBuf;

use super::terms::{Terms, Trustee};
use super::version::{Charter, CharterError};

/// Maximum size of an encoded charter history. The oldest versions are dropped to stay within it.
pub const CHAIN_BYTES_MAX: usize = 16 * 1024 * 1024;
/// How far the version number of a competing charter may exceed the current one.
///
/// The limit stops former trustees from using up all version numbers.
const RIVAL_LEAD_MAX: u64 = 1 << 20;

/// The history of a charter: the current version, its ancestors, and at most one competing version.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Chain {
    current: Charter,
    /// The earlier versions, sorted by number and digest.
    ancestors: Vec<Charter>,
    rival: Option<Charter>,
}

/// The trustees' signatures on a new charter version.
#[derive(Clone, Debug)]
pub struct Approval<'a> {
    /// The charter version that the new one replaces.
    pub predecessor: &'a Charter,
    /// The trustees that have signed the new version.
    pub signers: Vec<PublisherId>,
    /// Number of signers needed for a majority.
    pub needed: usize,
}

/// The serialised form of a charter file. Each byte string is one signed version of the charter.
#[derive(Deserialize, Serialize)]
struct ChainFile {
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
    /// Creates the first version of a network's charter. This version is unsigned. Operators
    /// install it manually.
    ///
    /// # Errors
    ///
    /// [`CharterError`] if the terms exceed a limit, or a trustee belongs to another network.
    pub fn found(network: NetworkId, terms: Terms) -> Result<Self, CharterError> {
        Ok(Self::from_versions(
            Charter::new(network, &[], terms)?,
            [],
            None,
        ))
    }

    /// Creates a placeholder charter without trustees, for use before the network is founded.
    ///
    /// # Panics
    ///
    /// If `name` is not valid as [`Terms::name`].
    pub fn unfounded(network: NetworkId, name: &str) -> Self {
        let terms = Terms {
            name: name.to_owned(),
            ..Terms::default()
        };
        Self::found(network, terms).unwrap_or_else(|error| panic!("{name:?}: {error}"))
    }

    /// Parses a charter file.
    ///
    /// This does not check that the trustees have approved the current version. It therefore also
    /// accepts proposals that still lack signatures.
    ///
    /// # Errors
    ///
    /// Fails if the file or one of its versions is invalid.
    pub fn parse(bytes: &[u8]) -> Result<Self, CharterError> {
        let file: ChainFile = kreisnetz_canonical::decode_extensible(bytes, CHAIN_BYTES_MAX)
            .map_err(CoseError::Envelope)?;
        let parse = |bytes: &ByteBuf| Charter::parse(bytes);
        let ancestors: Vec<Charter> = file.ancestors.iter().map(parse).collect::<Result<_, _>>()?;
        let rival = file.rival.as_ref().map(parse).transpose()?;
        Ok(Self::from_versions(parse(&file.current)?, ancestors, rival))
    }

    /// Builds a chain from untrusted `versions`, starting at the trusted digest `anchor`.
    ///
    /// Returns `None` if no version has that digest.
    pub fn anchored(anchor: &Digest, versions: &[Charter]) -> Option<Self> {
        let trusted = versions
            .iter()
            .find(|version| version.digest() == *anchor)?;
        let mut chain = Self::from_versions(trusted.clone(), versions.iter().cloned(), None);
        chain.extend(versions.iter().cloned());
        Some(chain)
    }

    /// Encodes the chain as a charter file.
    pub fn encode(&self) -> Vec<u8> {
        let bytes = |version: &Charter| ByteBuf::from(version.bytes());
        kreisnetz_canonical::encode(&ChainFile {
            rival: self.rival.as_ref().map(bytes),
            current: bytes(&self.current),
            ancestors: self.ancestors.iter().map(bytes).collect(),
        })
    }

    /// Returns the current version, also available through `Deref`.
    pub const fn current(&self) -> &Charter {
        &self.current
    }

    /// Returns the ancestors and the current version, in ascending order of their numbers.
    pub fn versions(&self) -> impl DoubleEndedIterator<Item = &Charter> {
        self.ancestors.iter().chain([&self.current])
    }

    /// Returns the competing charter version, if the history has forked.
    pub const fn rival(&self) -> Option<&Charter> {
        self.rival.as_ref()
    }

    /// Whether a version is the current one or a known ancestor.
    pub fn contains(&self, digest: &Digest) -> bool {
        self.get(digest).is_some()
    }

    /// Returns the digests of [`Self::versions`], newest first.
    pub fn digests(&self) -> impl Iterator<Item = Digest> + '_ {
        self.versions().rev().map(Charter::digest)
    }

    /// Returns the charter versions that are missing from a peer that has `peer_versions`.
    ///
    /// Returns all versions if `peer_versions` is empty. Otherwise, returns nothing unless this
    /// chain extends the peer's chain.
    pub fn missing(&self, peer_versions: &[Digest]) -> impl Iterator<Item = &Charter> + use<'_> {
        let mut known = self.with_ancestors(peer_versions);

        let mut descendants = Vec::new();
        let mut others = Vec::new();
        for version in self.versions() {
            if known.contains(&version.digest()) {
                continue;
            }
            if version
                .predecessors()
                .iter()
                .any(|digest| known.contains(digest))
            {
                known.insert(version.digest());
                descendants.push(version);
            } else {
                others.push(version);
            }
        }

        let extends_peer = peer_versions.is_empty() || !descendants.is_empty();
        if !extends_peer {
            others.clear();
        }
        descendants.into_iter().chain(others)
    }

    /// Returns `digests` and the digests of their ancestors, as far as this chain knows them.
    fn with_ancestors(&self, digests: &[Digest]) -> BTreeSet<Digest> {
        let mut found: BTreeSet<Digest> = digests.iter().copied().collect();
        for version in self.versions().rev() {
            if found.contains(&version.digest()) {
                found.extend(version.predecessors());
            }
        }
        found
    }

    /// Returns a copy of the chain, extended by an unsigned charter version with `terms`.
    ///
    /// The new version is the successor of the current version and of any competing one. To merge
    /// two charters, pass the second one as `merged`.
    ///
    /// # Errors
    ///
    /// [`CharterError`] if the terms exceed a limit or unblock an entry, or if `merged` belongs to
    /// another network.
    pub fn propose(&self, terms: Terms, merged: Option<&Self>) -> Result<Self, CharterError> {
        let mut predecessors = vec![&self.current];
        predecessors.extend(merged.map(Self::current));
        predecessors.retain(|version| !version.trustees.is_empty());
        if predecessors
            .iter()
            .any(|version| version.network() != self.network())
        {
            return Err(CharterError::Network);
        }
        if !predecessors
            .iter()
            .all(|version| version.blocked_entries.is_subset(&terms.blocked_entries))
        {
            return Err(CharterError::UnblocksEntry);
        }

        // The rival is exempt from the checks above, because it may have been signed by retired
        // trustees.
        predecessors.extend(self.rival());
        let proposal = Charter::new(self.network(), &predecessors, terms)?;
        let known = self
            .versions()
            .chain(self.rival())
            .chain(merged.into_iter().flat_map(Self::versions));
        Ok(Self::from_versions(proposal, known.cloned(), None))
    }

    /// Whether the current version is a well-formed proposal, as [`Self::propose`] would build it.
    /// Trustees should check this before signing.
    pub fn is_well_formed_proposal(&self) -> bool {
        let predecessors: Vec<&Charter> = self.known_predecessors(&self.current).collect();
        let keeps_blocks =
            |predecessor: &&Charter| predecessor.blocked_entries.is_subset(&self.blocked_entries);
        predecessors.iter().any(keeps_blocks)
            && Charter::new(self.network(), &predecessors, self.terms().clone())
                .is_ok_and(|rebuilt| rebuilt.digest() == self.digest())
    }

    /// Signs the current version with `root_keys`.
    ///
    /// # Errors
    ///
    /// [`CharterError::NotATrustee`] if a key does not belong to a trustee of a preceding version.
    pub fn sign(&mut self, root_keys: &[&SecretKey]) -> Result<(), CharterError> {
        let trustees: Vec<&Trustee> = self
            .known_predecessors(&self.current)
            .flat_map(|predecessor| &predecessor.trustees)
            .collect();
        let is_root_key = |key: &&SecretKey| {
            trustees
                .iter()
                .any(|trustee| trustee.identity.root_keys().contains(&key.public()))
        };
        if root_keys.is_empty() || !root_keys.iter().all(is_root_key) {
            return Err(CharterError::NotATrustee);
        }

        self.current = self.current.signed_with(root_keys)?;
        Ok(())
    }

    /// Returns the approvals of the current version, one per direct predecessor. Each lists the
    /// predecessor's trustees that have signed.
    pub fn approvals(&self) -> Vec<Approval<'_>> {
        self.known_predecessors(&self.current)
            .map(|predecessor| Approval {
                predecessor,
                signers: self.current.signers(predecessor),
                needed: predecessor.majority(),
            })
            .collect()
    }

    /// Extends the chain with those `versions` that the trustees have approved. Returns whether the
    /// chain changed.
    ///
    /// A version that forks from an older one does not become current. It is only recorded as the
    /// [rival](Self::rival), so that former trustees cannot rewrite history.
    pub fn extend(&mut self, versions: impl IntoIterator<Item = Charter>) -> bool {
        let mut offered: Vec<Charter> = versions.into_iter().collect();
        offered.sort_by_key(|version| (version.number(), version.digest()));
        offered.dedup_by_key(|version| version.digest());

        let known_versions = || self.versions().chain(self.rival());
        let newest = self.newest_approved(&offered).clone();
        // After a merge, keep the versions of both branches, because some nodes may still be on
        // either one.
        let lineage = Self::from_versions(newest, known_versions().chain(&offered).cloned(), None);

        let best_copy = |version: &Charter| {
            let is_copy = |other: &&Charter| other.digest() == version.digest();
            lineage.better_copy(known_versions().find(is_copy), offered.iter().find(is_copy))
        };
        let current = best_copy(&lineage.current)
            .unwrap_or(&lineage.current)
            .clone();
        let ancestors = lineage.ancestors.iter().filter_map(best_copy).cloned();

        let mut chain = Self::from_versions(current, ancestors, self.rival.clone());
        if chain.rival.is_none() {
            chain.rival = offered.into_iter().find(|version| chain.is_rival(version));
        }

        let is_changed = chain != *self;
        *self = chain;
        is_changed
    }

    /// Returns the last of the sorted `offered` versions that approvals link to the current one, or
    /// else the current one.
    fn newest_approved<'a>(&'a self, offered: &'a [Charter]) -> &'a Charter {
        // Track all reachable versions: a merge may be reachable through only one of its branches.
        let mut reachable = vec![&self.current];
        for version in offered {
            if reachable
                .iter()
                .any(|predecessor| version.is_approved_by(predecessor))
            {
                reachable.push(version);
            }
        }
        reachable.pop().unwrap_or(&self.current)
    }

    /// Chooses between the stored and the offered copy of one version.
    ///
    /// The digest does not cover signatures, so a peer can strip them. The copy with more approvals
    /// wins. An unknown version needs an approval, unless it is a first version.
    fn better_copy<'a>(
        &self,
        stored: Option<&'a Charter>,
        offered: Option<&'a Charter>,
    ) -> Option<&'a Charter> {
        let Some(offered) = offered else {
            return stored;
        };
        let approvals = |version: &Charter| {
            self.known_predecessors(version)
                .filter(|predecessor| version.is_approved_by(predecessor))
                .count()
        };

        let is_better = match stored {
            Some(stored) => stored != offered && approvals(offered) > approvals(stored),
            None => offered.predecessors().is_empty() || approvals(offered) > 0,
        };
        if is_better { Some(offered) } else { stored }
    }

    /// Builds a chain from `current` and its ancestors in `known`.
    fn from_versions(
        current: Charter,
        known: impl IntoIterator<Item = Charter>,
        rival: Option<Charter>,
    ) -> Self {
        let ancestors = ancestors_of(&current, known);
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
        let is_predecessor = |other: &Charter| other.predecessors().contains(&digest);
        !self.contains(&digest)
            && version.number() <= self.number().saturating_add(RIVAL_LEAD_MAX)
            && !self.versions().any(is_predecessor)
            && self
                .known_predecessors(version)
                .any(|predecessor| version.is_approved_by(predecessor))
    }

    fn known_predecessors<'a>(&'a self, version: &'a Charter) -> impl Iterator<Item = &'a Charter> {
        version
            .predecessors()
            .iter()
            .filter_map(|digest| self.get(digest))
    }

    fn get(&self, digest: &Digest) -> Option<&Charter> {
        self.versions().find(|version| version.digest() == *digest)
    }
}

/// Returns the ancestors of `current` in `known` that fit the size limit, oldest first.
fn ancestors_of(current: &Charter, known: impl IntoIterator<Item = Charter>) -> Vec<Charter> {
    let mut sorted = BTreeMap::new();
    for version in known {
        let key = (version.number(), version.digest());
        sorted.entry(key).or_insert(version);
    }

    let mut referenced: BTreeSet<Digest> = current.predecessors().iter().copied().collect();
    // Reserve half of the limit for the current version, the rival and the framing.
    let mut budget = CHAIN_BYTES_MAX / 2;
    let mut ancestors = Vec::new();
    for version in sorted.into_values().rev() {
        let is_ancestor =
            referenced.contains(&version.digest()) && version.number() < current.number();
        if is_ancestor && let Some(rest) = budget.checked_sub(version.bytes().len()) {
            budget = rest;
            referenced.extend(version.predecessors());
            ancestors.push(version);
        }
    }
    ancestors.reverse();
    ancestors
}
