//! A node's charter history and the rule for accepting new versions.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Deref;

use kreisnetz_entries::EntryKey;
use kreisnetz_entries::Slug;
use kreisnetz_identity::cose::CoseError;
use kreisnetz_identity::{Digest, NetworkId, PublisherId, SecretKey};
use serde::{Deserialize, Serialize};
use serde_bytes::ByteBuf;

use super::terms::Terms;
use super::version::{Charter, CharterError};

/// Maximum size of an encoded charter history. The oldest versions are dropped to stay within it.
pub const CHAIN_BYTES_MAX: usize = 16 * 1024 * 1024;

/// The history of a charter: the current version, its ancestors, and at most one competing version.
///
/// Each version names its predecessor by digest. That does not mean that the predecessor's trustees
/// approved it: an administrator can install any version. See [`Self::leads_to`].
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Chain {
    current: Charter,
    /// The earlier versions, oldest first.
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
        Ok(Self::from_versions(Charter::new(network, None, terms)?, []))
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
        let file: ChainFile = kreisnetz_cbor::decode_extensible(bytes, CHAIN_BYTES_MAX)
            .map_err(CoseError::Envelope)?;
        let parse = |bytes: &ByteBuf| Charter::parse(bytes);
        let ancestors: Vec<Charter> = file.ancestors.iter().map(parse).collect::<Result<_, _>>()?;
        let rival = file.rival.as_ref().map(parse).transpose()?;

        let mut chain = Self::from_versions(parse(&file.current)?, ancestors);
        chain.rival = rival.filter(|rival| chain.is_approved(rival) && chain.forks_from(rival));
        Ok(chain)
    }

    /// Builds a chain from untrusted `versions`, starting at the trusted digest `anchor`.
    ///
    /// Returns `None` if no version has that digest.
    pub fn anchored(anchor: &Digest, versions: &[Charter]) -> Option<Self> {
        let trusted = versions
            .iter()
            .find(|version| version.digest() == *anchor)?;
        let mut chain = Self::from_versions(trusted.clone(), versions.iter().cloned());
        chain.extend(versions.iter().cloned());
        Some(chain)
    }

    /// Encodes the chain as a charter file.
    pub fn encode(&self) -> Vec<u8> {
        let bytes = |version: &Charter| ByteBuf::from(version.bytes());
        kreisnetz_cbor::encode(&ChainFile {
            rival: self.rival.as_ref().map(bytes),
            current: bytes(&self.current),
            ancestors: self.ancestors.iter().map(bytes).collect(),
        })
    }

    /// Returns the current version, also available through `Deref`.
    pub const fn current(&self) -> &Charter {
        &self.current
    }

    /// Returns the ancestors and the current version, oldest first.
    pub fn versions(&self) -> impl DoubleEndedIterator<Item = &Charter> {
        self.ancestors.iter().chain([&self.current])
    }

    /// Returns a version that the trustees of an ancestor approved besides the one in this chain. It
    /// has no effect, and is only kept to be reported.
    pub const fn rival(&self) -> Option<&Charter> {
        self.rival.as_ref()
    }

    /// Whether a version is the current one or a known ancestor.
    pub fn contains(&self, digest: &Digest) -> bool {
        self.versions().any(|version| version.digest() == *digest)
    }

    /// Returns the slugs of `publisher` that any version has blocked. No copy of such an entry may be left.
    pub fn ever_blocked(&self, publisher: &PublisherId) -> BTreeSet<Slug> {
        let blocked = self.versions().flat_map(|version| &version.blocked_entries);
        blocked
            .filter(|EntryKey { publisher: id, .. }| id == publisher)
            .map(|EntryKey { slug, .. }| slug.clone())
            .collect()
    }

    /// Returns the digests of [`Self::versions`], newest first.
    pub fn digests(&self) -> impl Iterator<Item = Digest> + '_ {
        self.versions().rev().map(Charter::digest)
    }

    /// Whether `other` has the same current version, or one that approved versions link to ours.
    pub fn leads_to(&self, other: &Self) -> bool {
        let mut reached = self.clone();
        reached.extend(other.versions().cloned());
        reached.digest() == other.digest()
    }

    /// Returns the versions after the newest one in `peer_versions`, oldest first.
    ///
    /// Returns all versions if `peer_versions` is empty, and none if it has no version of this chain.
    pub fn missing(&self, peer_versions: &[Digest]) -> impl Iterator<Item = &Charter> + use<'_> {
        let is_known = |digest: Digest| peer_versions.contains(&digest);
        let mut missing = Vec::new();
        let mut is_linked = peer_versions.is_empty();
        for version in self.versions().rev() {
            if is_known(version.digest()) {
                break;
            }
            missing.push(version);
            is_linked |= version.predecessor().is_some_and(is_known);
        }

        if !is_linked {
            missing.clear();
        }
        missing.into_iter().rev()
    }

    /// Returns a copy of the chain, extended by an unsigned charter version with `terms`. A
    /// placeholder without trustees is replaced by a first version.
    ///
    /// # Errors
    ///
    /// [`CharterError`] if the terms exceed a limit.
    pub fn propose(&self, terms: Terms) -> Result<Self, CharterError> {
        if self.trustees.is_empty() {
            return Self::found(self.network(), terms);
        }
        let proposal = Charter::new(self.network(), Some(&self.current), terms)?;
        Ok(Self::from_versions(proposal, self.versions().cloned()))
    }

    /// Whether the current version is a well-formed proposal, as [`Self::propose`] would build it.
    /// Trustees should check this before signing.
    pub fn is_well_formed_proposal(&self) -> bool {
        let rebuilt = Charter::new(self.network(), self.ancestors.last(), self.terms().clone());
        rebuilt.is_ok_and(|rebuilt| rebuilt.digest() == self.digest())
    }

    /// Signs the current version with `root_keys`.
    ///
    /// # Errors
    ///
    /// [`CharterError::NotATrustee`] if a key does not belong to a trustee of the preceding version.
    pub fn sign(&mut self, root_keys: &[&SecretKey]) -> Result<(), CharterError> {
        let predecessor = self.ancestors.last().ok_or(CharterError::NotATrustee)?;
        let allowed = predecessor.root_keys();
        let is_allowed = |key: &&SecretKey| allowed.contains(&key.public());
        if root_keys.is_empty() || !root_keys.iter().all(is_allowed) {
            return Err(CharterError::NotATrustee);
        }

        self.current = self.current.signed_with(root_keys)?;
        Ok(())
    }

    /// Returns who has signed the current version, or `None` if the chain has no predecessor for it.
    pub fn approval(&self) -> Option<Approval<'_>> {
        let predecessor = self.ancestors.last()?;
        Some(Approval {
            predecessor,
            signers: self.current.signers(predecessor),
            needed: predecessor.majority(),
        })
    }

    /// Extends the chain with those `versions` that the trustees have approved. Returns whether the
    /// chain changed.
    ///
    /// A version that forks from an older one does not become current. It is only recorded as the
    /// [rival](Self::rival), so that former trustees cannot rewrite history.
    pub fn extend(&mut self, versions: impl IntoIterator<Item = Charter>) -> bool {
        let mut offered: Vec<Charter> = versions.into_iter().collect();
        offered.sort_by_key(|version| (version.number(), version.digest()));

        let before = self.clone();
        for version in offered {
            let is_held = self.versions().any(|held| *held == version);
            if !is_held && self.is_approved(&version) {
                self.add(version);
            }
        }
        self.ancestors = ancestors_of(&self.current, std::mem::take(&mut self.ancestors));
        *self != before
    }

    /// Adds an approved version.
    fn add(&mut self, version: Charter) {
        if version.predecessor() == Some(self.digest()) {
            let previous = std::mem::replace(&mut self.current, version);
            self.ancestors.push(previous);
        } else if self.forks_from(&version) {
            // Former trustees can sign any number of rivals, so only a later fork replaces one.
            let known = self.rival.as_ref().map(Charter::number);
            if known < Some(version.number()) {
                self.rival = Some(version);
            }
        } else {
            self.restore_signatures(version);
        }
    }

    /// Replaces the held copy of `approved` if that lacks signatures. The digest does not cover them,
    /// so a peer can strip them.
    fn restore_signatures(&mut self, approved: Charter) {
        let is_copy = |held: &Charter| held.digest() == approved.digest();
        let mut copies = self.versions().filter(|held| is_copy(held));
        if copies.any(|held| self.is_approved(held)) {
            return;
        }
        drop(copies);

        let mut versions = self.ancestors.iter_mut().chain([&mut self.current]);
        if let Some(held) = versions.find(|held| is_copy(held)) {
            *held = approved;
        }
    }

    /// Whether the trustees of a version in this chain have approved `version` as its successor.
    fn is_approved(&self, version: &Charter) -> bool {
        self.versions().any(|held| version.is_approved_by(held))
    }

    /// Whether `version` competes with one of this chain.
    fn forks_from(&self, version: &Charter) -> bool {
        version.number() <= self.number() && !self.contains(&version.digest())
    }

    /// Builds a chain from `current` and its ancestors in `known`.
    fn from_versions(current: Charter, known: impl IntoIterator<Item = Charter>) -> Self {
        Self {
            ancestors: ancestors_of(&current, known),
            current,
            rival: None,
        }
    }
}

/// Returns the ancestors of `current` in `known` that fit the size limit, oldest first.
fn ancestors_of(current: &Charter, known: impl IntoIterator<Item = Charter>) -> Vec<Charter> {
    let mut by_digest = BTreeMap::new();
    for version in known {
        by_digest.entry(version.digest()).or_insert(version);
    }

    // Reserve half of the limit for the current version, the rival and the framing.
    let mut budget = CHAIN_BYTES_MAX / 2;
    let mut ancestors = Vec::new();
    let mut wanted = current.predecessor();
    while let Some(version) = wanted.and_then(|digest| by_digest.remove(&digest))
        && let Some(rest) = budget.checked_sub(version.bytes().len())
    {
        budget = rest;
        wanted = version.predecessor();
        ancestors.push(version);
    }
    ancestors.reverse();
    ancestors
}
