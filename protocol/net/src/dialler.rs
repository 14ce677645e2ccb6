//! Decides which peer to dial next. No I/O.
//!
//! A node has ten slots for outbound connections if it publishes a TCP port, and three otherwise.
//! Most are for anchors. A visit takes no slot, nor does a peer from the settings that is no anchor.
//!
//! The node dials anchors first, at most one peer per second, with per-peer back-off, and skips peers
//! that are already connected inbound. For the other slots the counties take turns, however many
//! nodes each has. A node with no connections ignores back-off and tries all peers in turn, because
//! its own uplink may have caused the failures.
//!
//! A peer that closes a connection immediately is assumed to be full. A node with enough outbound
//! connections avoids that peer for a while, since an early retry would evict another node (see
//! [`super::eviction`]).
//!
//! All nodes learn a new address at the same time. To avoid a thundering herd, a node with enough
//! connections and enough known peers dials an additional peer only every minute or two.
//!
//! A node with all its connections still replaces one every few minutes. Otherwise the parts of a
//! network that was cut for long would each fill their slots, and never meet again. It dials
//! first and closes afterwards, so it never trades a working peer for one that is down or full.
//!
//! The settings, the charter or an invitation may still name a peer after its member was blocked, or
//! has moved on to another peer id. Such a *former* node is neither dialled nor reported.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;
use std::time::Duration;

use kreisnetz_address::{Contact, ip_of};
use kreisnetz_identity::PublisherId;
use kreisnetz_protocol::limits::{BACKOFF_MS_MAX, BACKOFF_MS_MIN};
use kreisnetz_protocol::{Backoff, Bucket};
use libp2p::{Multiaddr, PeerId};

use super::addresses::{AddressSource, PeerAddresses};
use super::anchors::{self, ANCHORS_MAX, Candidate};
use super::clock::millis;
use super::dial_failure::{DialFailure, DialOutcome, without_peer};
use super::dial_rules::DialRules;
use super::translate::{Carrier, carrier};

/// The outbound connections that a node keeps.
#[derive(Clone, Copy, Debug)]
struct Target {
    slots: usize,
    /// How many of the slots are for anchors. The others rotate.
    anchors: usize,
}

impl Target {
    /// For a node that publishes a TCP port. These nodes hold the network together.
    const OPEN: Self = Self {
        slots: ANCHORS_MAX + 2,
        anchors: ANCHORS_MAX,
    };

    /// For any other node. Each connection burdens its proxy and one of the few reachable nodes. A
    /// node that is reached only through its web server most likely dials through a proxy too.
    const FIREWALLED: Self = Self {
        slots: OUTBOUND_NEEDED,
        anchors: 2,
    };
}

/// Age at which a connection without a slot is closed even while it carries files. Transfers resume,
/// and a peer could otherwise keep it open for ever.
const LINGER_MAX: Duration = Duration::from_mins(30);

/// Minimum number of outbound connections. Below this number, the node even redials peers that
/// recently had no free connection slot.
pub const OUTBOUND_NEEDED: usize = 3;

/// A new connection that closes within this time counts as rejected. The peer is assumed to have no
/// free slot.
const REJECTED_WITHIN: Duration = Duration::from_secs(5);

/// How long a blocked member's node may stay when it dials us. This lets it fetch the charter, which
/// is the only way for it to learn of the block.
const BLOCKED_STAY: Duration = Duration::from_secs(3);

/// How long to avoid a peer that had no free slot.
const FULL_PEER_BACKOFF: Duration = Duration::from_secs(30 * 60);

/// Maximum pause between dials while the node has enough connections.
const SEEK_PAUSE_MS: u64 = 120_000;
/// Maximum delay before trying the next peer after a failed dial. Applies only to dials for extra
/// connections.
const SEEK_AGAIN_AFTER: Duration = Duration::from_secs(5);
/// Maximum time for which a node keeps the same outbound connections, in milliseconds.
const ROTATE_EVERY_MS: u64 = 10 * 60 * 1_000;
/// Maximum number of peers whose addresses are stored. Equals the maximum number of publishers.
const CONTACTS_MAX: usize = 16_384;

/// Number of dials in the initial burst. After that, one dial starts per [`DIAL_EVERY`].
const DIALS_AT_ONCE: u32 = 8;

/// Steady-state interval between dials.
const DIAL_EVERY: Duration = Duration::from_secs(1);

/// Dial interval while the node has no connections.
const ALONE_DIAL_EVERY: Duration = Duration::from_secs(5);

/// Maximum back-off in milliseconds for long-term peers. Also applies to peers that rejected us
/// because they were full.
const ANCHOR_PAUSE_MS_MAX: u64 = 60_000;

/// A connection that lasts this long resets the peer's back-off.
const HELD_LONG: Duration = Duration::from_secs(60);

/// Maximum number of peers with back-off state.
const FAILED_PEERS_MAX: usize = 4096;

/// Maximum number of peers returned by [`Dialler::unreached`].
const UNREACHED_MAX: usize = 8;

/// A dial for the caller to start.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Dial {
    pub peer: PeerId,
    /// The addresses to try, in order.
    pub addresses: Vec<Multiaddr>,
}

/// A peer that could not be reached, and the reason.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Unreached {
    pub peer: PeerId,
    /// The address that `failure` refers to, or `None` if no address is known.
    pub address: Option<Multiaddr>,
    /// The most informative failure across all addresses.
    pub failure: DialFailure,
}

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
enum Link {
    Dialling,
    Inbound { since: Duration },
    Outbound { since: Duration, ip: Option<IpAddr> },
}

/// A position in the dial order. The least recently tried comes first, and chance breaks a tie.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
struct Turn {
    tried: Option<Duration>,
    rank: u64,
}

#[derive(Debug)]
struct Known {
    addresses: PeerAddresses,
    /// The sources that list this peer, with or without addresses.
    sources: BTreeSet<AddressSource>,
    /// Whether any of the addresses may be dialled.
    is_dialable: bool,
    /// Position in the dial order. It is random so that nodes do not all try the same peers first.
    rank: u64,
    held: Duration,
    is_anchor: bool,
    /// Time of the last dial.
    tried: Option<Duration>,
    /// Until this time, the peer is dialled only if we have too few outbound connections.
    avoid_until: Duration,
    /// Per-address failures of the last dial.
    failures: Vec<(Multiaddr, DialFailure)>,
    /// Maps an address of this peer to the ID of a different peer that answered there instead.
    occupants: BTreeMap<Multiaddr, PeerId>,
}

impl Known {
    fn new(rank: u64) -> Self {
        Self {
            addresses: PeerAddresses::default(),
            sources: BTreeSet::new(),
            is_dialable: false,
            rank,
            held: Duration::ZERO,
            is_anchor: false,
            tried: None,
            avoid_until: Duration::ZERO,
            failures: Vec::new(),
            occupants: BTreeMap::new(),
        }
    }

    /// Records that `occupant` answered at `address` instead. `None` stands for this node itself.
    fn record_occupant(&mut self, address: &Multiaddr, occupant: Option<PeerId>) {
        let failure = if occupant.is_some() {
            DialFailure::OtherPeer
        } else {
            DialFailure::Ourselves
        };
        self.failures = vec![(address.clone(), failure)];

        if let Some(occupant) = occupant {
            self.occupants.insert(address.clone(), occupant);
        }
        let current = self.addresses.all();
        self.occupants
            .retain(|occupied, _| current.contains(occupied));
    }

    fn is_from_settings(&self) -> bool {
        self.sources.contains(&AddressSource::Settings)
    }

    /// Whether the peer is always dialled, and exempt from rotation.
    fn is_kept(&self) -> bool {
        self.is_anchor || self.is_from_settings()
    }

    const fn turn(&self) -> Turn {
        Turn {
            tried: self.tried,
            rank: self.rank,
        }
    }

    fn configured_addresses(&self) -> impl Iterator<Item = &Multiaddr> {
        let sources = AddressSource::CONFIGURED.into_iter();
        sources.flat_map(|source| self.addresses.of(source))
    }

    /// Whether `address` is configured for this peer, or for one that it has replaced.
    fn is_configured(&self, address: &Multiaddr) -> bool {
        let inherited = self.addresses.of(AddressSource::Inherited);
        inherited.contains(address) || self.configured_addresses().any(|other| other == address)
    }
}

/// Why a peer is no longer a member's node.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
enum Former {
    Blocked,
    /// Its member now lists other peer ids, of which this is one.
    ReplacedBy(PeerId),
}

/// Schedules outbound connections.
#[derive(Debug)]
pub struct Dialler {
    own: PeerId,
    /// The sources that list a TCP port of this node.
    own_sources: BTreeSet<AddressSource>,
    rules: DialRules,
    contacts: BTreeMap<PeerId, Known>,
    links: BTreeMap<PeerId, Link>,
    /// The peers that were dialled for a visit which has not ended yet.
    visited: BTreeSet<PeerId>,
    /// The county or partner of each member's node.
    owners: BTreeMap<PeerId, PublisherId>,
    /// Like `owners`, but also has the peers that no catalog lists any more.
    last_owners: BTreeMap<PeerId, PublisherId>,
    former: BTreeMap<PeerId, Former>,
    /// Kept apart from the peers, so that a county gains no turn by listing new ones.
    turns: BTreeMap<PublisherId, Turn>,
    /// Peers of long-inactive publishers. They are dialled last.
    silent: BTreeSet<PeerId>,
    backoff: Backoff<PeerId>,
    dials: Bucket,
    last_dial: Duration,
    /// Earliest time at which to dial an additional peer.
    seeks_from: Duration,
    /// Earliest time at which to dial an additional peer although no slot is free.
    rotates_from: Duration,
}

impl Dialler {
    /// Creates a dialler. `now` and all later times must come from the same monotonic clock.
    pub fn new(own: PeerId, rules: DialRules, now: Duration) -> Self {
        Self {
            own,
            own_sources: BTreeSet::new(),
            rules,
            contacts: BTreeMap::new(),
            links: BTreeMap::new(),
            visited: BTreeSet::new(),
            owners: BTreeMap::new(),
            last_owners: BTreeMap::new(),
            former: BTreeMap::new(),
            turns: BTreeMap::new(),
            silent: BTreeSet::new(),
            backoff: Backoff::new(FAILED_PEERS_MAX),
            dials: Bucket::full(DIALS_AT_ONCE, millis(DIAL_EVERY), millis(now)),
            last_dial: now,
            seeks_from: now,
            rotates_from: now + Duration::from_millis(ROTATE_EVERY_MS),
        }
    }

    /// Records the addresses of `contacts`, as learned from `source`. A new address resets that
    /// peer's back-off.
    pub fn learn(
        &mut self,
        source: AddressSource,
        contacts: impl IntoIterator<Item = Contact>,
        mut entropy: impl FnMut() -> u64,
    ) {
        for contact in Contact::merged(contacts) {
            let peer = contact.peer();
            let is_tcp = |address| carrier(address) == Carrier::Tcp;
            if peer == self.own && contact.addresses().iter().any(is_tcp) {
                self.own_sources.insert(source);
            }
            let has_room = self.contacts.len() < CONTACTS_MAX || self.contacts.contains_key(&peer);
            if peer == self.own || !has_room {
                continue;
            }

            let known = self
                .contacts
                .entry(peer)
                .or_insert_with(|| Known::new(entropy()));
            known.sources.insert(source);
            if known.addresses.learn(source, contact.addresses()) {
                self.backoff.forget(&peer);
            }
            known.is_dialable = known
                .addresses
                .iter()
                .any(|address| self.rules.check(address).is_ok());
        }
    }

    /// Like [`Self::learn`], but `contacts` is the complete list of `source`. A peer that it no
    /// longer lists is removed, unless another source lists it. A past connection does not count.
    pub fn replace(
        &mut self,
        source: AddressSource,
        contacts: Vec<Contact>,
        entropy: impl FnMut() -> u64,
    ) {
        let listed: BTreeSet<PeerId> = contacts.iter().map(Contact::peer).collect();
        self.contacts.retain(|peer, known| {
            if listed.contains(peer) || !known.sources.remove(&source) {
                return true;
            }
            known.addresses.learn(source, &[]);
            known.is_dialable = !known.addresses.for_dial(&self.rules).is_empty();
            known
                .sources
                .iter()
                .any(|source| *source != AddressSource::Reached)
        });
        self.own_sources.remove(&source);
        self.learn(source, contacts, entropy);
    }

    /// Sets the county or partner that each member's node belongs to.
    pub fn set_owners(
        &mut self,
        owners: BTreeMap<PeerId, PublisherId>,
        mut entropy: impl FnMut() -> u64,
    ) {
        for owner in owners.values() {
            self.turns.entry(*owner).or_insert_with(|| Turn {
                tried: None,
                rank: entropy(),
            });
        }
        self.last_owners.extend(&owners);
        self.owners = owners;
    }

    /// Records whose nodes some peers are or were.
    pub fn remember_owners(&mut self, owners: impl IntoIterator<Item = (PeerId, PublisherId)>) {
        self.last_owners.extend(owners);
    }

    /// Works out which peers are former nodes. Call this after [`Self::set_owners`].
    pub fn find_former(
        &mut self,
        now: Duration,
        is_blocked: impl Fn(&PublisherId) -> bool,
        entropy: impl FnMut() -> u64,
    ) {
        // A member can list new peer ids without end.
        self.last_owners.retain(|peer, owner| {
            self.owners.contains_key(peer) || self.contacts.contains_key(peer) || is_blocked(owner)
        });

        let current: BTreeMap<_, _> = self
            .owners
            .iter()
            .map(|(peer, owner)| (owner, *peer))
            .collect();
        self.former.clear();
        for (peer, owner) in &self.last_owners {
            if self.owners.contains_key(peer) {
                continue;
            }
            if is_blocked(owner) {
                self.former.insert(*peer, Former::Blocked);
            } else if let Some(successor) = current.get(owner) {
                self.former.insert(*peer, Former::ReplacedBy(*successor));
            }
        }

        self.replace(AddressSource::Inherited, self.inherited(), entropy);
        self.choose_anchors(now);
    }

    /// Returns the configured addresses of replaced peers under the ids of their successors. A
    /// recovered node may have lost its settings, and then publishes no address.
    fn inherited(&self) -> Vec<Contact> {
        let mut contacts = Vec::new();
        for (peer, former) in &self.former {
            if let Former::ReplacedBy(successor) = former
                && let Some(known) = self.contacts.get(peer)
            {
                let addresses = known.configured_addresses().cloned().collect();
                contacts.push(Contact::new(*successor, addresses));
            }
        }
        contacts
    }

    /// Returns the owners that must be known after a restart: those of former and of dialable peers.
    pub fn last_owners(&self) -> impl Iterator<Item = (&PeerId, &PublisherId)> {
        self.last_owners.iter().filter(|(peer, _)| {
            self.is_former(peer)
                || self
                    .contacts
                    .get(peer)
                    .is_some_and(|known| known.is_dialable)
        })
    }

    pub fn is_former(&self, peer: &PeerId) -> bool {
        self.former.contains_key(peer)
    }

    /// Returns the nodes of blocked members that the caller must disconnect now.
    pub fn blocked(&self, now: Duration) -> Vec<PeerId> {
        let is_due = |peer: &PeerId| match self.links.get(peer) {
            Some(Link::Outbound { .. }) => true,
            Some(Link::Inbound { since }) => now >= *since + BLOCKED_STAY,
            Some(Link::Dialling) | None => false,
        };
        let blocked = self
            .former
            .iter()
            .filter(|(_, former)| **former == Former::Blocked);
        blocked.map(|(peer, _)| *peer).filter(is_due).collect()
    }

    /// Sets the peers of long-inactive publishers, which are dialled last.
    pub fn set_silent(&mut self, peers: BTreeSet<PeerId>) {
        self.silent = peers;
    }

    /// Restores the saved long-term peers and their uptimes.
    pub fn restore_anchors(&mut self, anchors: impl IntoIterator<Item = (PeerId, Duration)>) {
        for (peer, held) in anchors.into_iter().take(ANCHORS_MAX) {
            if self.owners.contains_key(&peer)
                && let Some(known) = self.contacts.get_mut(&peer)
            {
                known.is_anchor = true;
                known.held = held;
            }
        }
    }

    /// Returns the next dial if one is due, and marks it as in progress.
    pub fn next(&mut self, now: Duration, is_banned: impl Fn(&PeerId) -> bool) -> Option<Dial> {
        let now_ms = millis(now);
        // Allow no more bursts once start-up is over.
        if self.links.len() >= Target::OPEN.slots {
            self.dials.truncate(1, now_ms);
        }
        if self.dials.available_at(now_ms) > now_ms {
            return None;
        }

        let peer = self
            .due(now, &is_banned)
            .or_else(|| self.least_recently_tried(now, &is_banned))?;
        let addresses = self.unoccupied(self.contacts.get(&peer)?);
        let known = self.contacts.get_mut(&peer)?;
        known.tried = Some(now);
        self.dials.take(now_ms);
        self.last_dial = now;
        if !known.is_kept() {
            self.seeks_from = now + Duration::from_millis(jitter(known.rank)(SEEK_PAUSE_MS));
            self.rotates_from = now + Duration::from_millis(jitter(known.rank)(ROTATE_EVERY_MS));
        }
        if let Some(owner) = self.owners.get(&peer)
            && let Some(turn) = self.turns.get_mut(owner)
        {
            turn.tried = Some(now);
        }

        self.visited.remove(&peer);
        self.links.insert(peer, Link::Dialling);
        Some(Dial { peer, addresses })
    }

    /// If the node has no connections, allows every peer to be dialled again.
    pub fn retry_if_alone(&mut self) {
        if self.is_alone() {
            self.backoff.end_waits();
            for (peer, known) in &mut self.contacts {
                // A dial that is in progress counts as the new attempt.
                if !self.links.contains_key(peer) {
                    known.tried = None;
                }
                known.failures.clear();
            }
        }
    }

    /// Returns whether the dialler is still looking for peers.
    pub fn is_busy(&self, is_banned: impl Fn(&PeerId) -> bool) -> bool {
        let is_untried = |(peer, known): (&PeerId, &Known)| {
            known.tried.is_none() && self.is_open(peer, known) && !is_banned(peer)
        };
        let is_first_dial = |(peer, link): (&PeerId, &Link)| {
            *link == Link::Dialling
                && self
                    .contacts
                    .get(peer)
                    .is_none_or(|known| known.failures.is_empty())
        };
        let connected = self.links.values().filter(|link| **link != Link::Dialling);
        self.links.iter().any(is_first_dial)
            || connected.count() < OUTBOUND_NEEDED && self.contacts.iter().any(is_untried)
    }

    /// Records a dial started outside the dialler. It takes no slot until [`Self::visit_ended`].
    pub fn visit_begun(&mut self, peer: PeerId) {
        self.links.entry(peer).or_insert(Link::Dialling);
        if !self.contacts.get(&peer).is_some_and(Known::is_kept) {
            self.visited.insert(peer);
        }
    }

    /// Lets a visited peer take a free slot. If there is none, it becomes [surplus](Self::surplus).
    pub fn visit_ended(&mut self, now: Duration, peer: &PeerId) {
        self.visited.remove(peer);
        self.choose_anchors(now);
    }

    pub fn failed(
        &mut self,
        now: Duration,
        peer: PeerId,
        end: DialOutcome,
        mut entropy: impl FnMut() -> u64,
    ) {
        // Ignore the failure if the peer has connected to us in the meantime.
        if self.links.get(&peer) != Some(&Link::Dialling) {
            return;
        }
        self.links.remove(&peer);
        let longest = self.longest_pause(&peer);
        let Some(known) = self.contacts.get_mut(&peer) else {
            return;
        };
        if !known.is_kept() && !self.visited.contains(&peer) {
            self.seeks_from = self.seeks_from.min(now + SEEK_AGAIN_AFTER);
            self.rotates_from = self.rotates_from.min(now + SEEK_AGAIN_AFTER);
        }

        let now_ms = millis(now);
        match end {
            DialOutcome::Failed(failures) => {
                known.failures = failures;
                known.addresses.failed();
                self.backoff
                    .failed(&peer, now_ms, longest, jitter(entropy()));
            }
            DialOutcome::Answered { address, by } => {
                known.record_occupant(&address, by);
                let has_other_address = known.addresses.wrong_peer_at(address.clone(), &self.rules);
                if !has_other_address {
                    self.backoff
                        .failed(&peer, now_ms, longest, jitter(entropy()));
                }

                // A node that lost its disk comes back at its old address with a new key. We must
                // connect to that node to get the catalog that lists the new key.
                if let Some(occupant) = by
                    && known.is_configured(&address)
                {
                    self.learn_occupant(occupant, address, entropy);
                }
            }
            DialOutcome::Denied => {
                known.failures = known
                    .addresses
                    .iter()
                    .take(1)
                    .map(|address| (address.clone(), DialFailure::OwnLimit))
                    .collect();
                self.backoff.defer(&peer, now_ms + BACKOFF_MS_MIN);
            }
            DialOutcome::Aborted => self.backoff.defer(&peer, now_ms + BACKOFF_MS_MIN),
        }
        self.choose_anchors(now);
    }

    /// Makes `occupant` a contact, in place of the peer that answered at `address` before it. No
    /// catalog may ever list that earlier peer, so nothing else would remove it.
    fn learn_occupant(
        &mut self,
        occupant: PeerId,
        address: Multiaddr,
        entropy: impl FnMut() -> u64,
    ) {
        let mut contacts: Vec<Contact> = self
            .learned(AddressSource::Answered)
            .filter(|(peer, addresses)| *peer != occupant && !addresses.contains(&address))
            .map(|(peer, addresses)| Contact::new(peer, addresses.to_vec()))
            .collect();
        contacts.push(Contact::new(occupant, vec![address]));
        self.replace(AddressSource::Answered, contacts, entropy);
    }

    /// Records that a peer is now connected. Called for its first connection, and for each further
    /// one that this node has dialled.
    pub fn connected(&mut self, now: Duration, peer: PeerId, outbound: Option<&Multiaddr>) {
        if self.is_alone() {
            // We had no connections at all, so the earlier failures may have been caused by our own
            // uplink.
            self.backoff.end_waits();
        }
        let link = match outbound {
            Some(address) => Link::Outbound {
                since: now,
                ip: ip_of(address),
            },
            None => Link::Inbound { since: now },
        };
        self.links.insert(peer, link);
        if let (Some(known), Some(address)) = (self.contacts.get_mut(&peer), outbound) {
            known.addresses.reached(without_peer(address.clone()));
            known.failures.clear();
        }
        self.choose_anchors(now);
    }

    /// Records that the last connection to a peer closed. An anchor stays one for now, so that a
    /// broken connection does not hand its place to the peer that happens to be in rotation.
    pub fn disconnected(&mut self, now: Duration, peer: PeerId, entropy: u64) {
        match self.links.remove(&peer) {
            Some(Link::Outbound { since, .. }) => self.outbound_closed(now, peer, since, entropy),
            // The peer is evidently up, even if our own dials failed.
            Some(Link::Inbound { since }) if now.saturating_sub(since) >= HELD_LONG => {
                self.backoff.forget(&peer)
            }
            Some(Link::Inbound { .. } | Link::Dialling) | None => {}
        }
    }

    /// Decides when to redial a peer, from how long our connection to it has lasted.
    fn outbound_closed(&mut self, now: Duration, peer: PeerId, since: Duration, entropy: u64) {
        let held = now.saturating_sub(since);
        let is_rejected = held < REJECTED_WITHIN;
        if let Some(known) = self.contacts.get_mut(&peer) {
            known.held += held;
            if is_rejected && let Some(address) = known.addresses.iter().next() {
                known.failures = vec![(address.clone(), DialFailure::Broken)];
            }
            known.avoid_until = if is_rejected {
                now + FULL_PEER_BACKOFF
            } else {
                Duration::ZERO
            };
        }

        if held >= HELD_LONG {
            self.backoff.forget(&peer);
            return;
        }
        let longest = if is_rejected {
            ANCHOR_PAUSE_MS_MAX
        } else {
            self.longest_pause(&peer)
        };
        self.backoff
            .failed(&peer, millis(now), longest, jitter(entropy));
    }

    /// Returns the long-term peers, each with the total time that we have been connected to it.
    pub fn anchors(&self) -> impl Iterator<Item = (PeerId, Duration)> + '_ {
        self.contacts
            .iter()
            .filter(|(_, known)| known.is_anchor)
            .map(|(peer, known)| (*peer, known.held))
    }

    /// Returns a peer's known addresses, most preferred first.
    pub fn addresses(&self, peer: &PeerId) -> Vec<Multiaddr> {
        self.contacts
            .get(peer)
            .map(|known| known.addresses.all())
            .unwrap_or_default()
    }

    /// Returns the addresses, up to eight, that the next dial to `peer` would use.
    pub fn addresses_for_dial(&self, peer: &PeerId) -> Vec<Multiaddr> {
        self.contacts
            .get(peer)
            .map(|known| known.addresses.for_dial(&self.rules))
            .unwrap_or_default()
    }

    pub fn is_through_proxy(&self, address: &Multiaddr) -> bool {
        self.rules.is_through_proxy(address)
    }

    pub fn learned(&self, source: AddressSource) -> impl Iterator<Item = (PeerId, &[Multiaddr])> {
        self.contacts
            .iter()
            .map(move |(peer, known)| (*peer, known.addresses.of(source)))
            .filter(|(_, addresses)| !addresses.is_empty())
    }

    pub fn known(&self) -> impl Iterator<Item = &PeerId> {
        self.contacts.keys().filter(|peer| !self.is_former(peer))
    }

    pub fn is_dialling(&self, peer: &PeerId) -> bool {
        self.links.get(peer) == Some(&Link::Dialling)
    }

    /// Whether a file transfer may still delay closing the connection to `peer`.
    pub fn may_linger(&self, now: Duration, peer: &PeerId) -> bool {
        matches!(self.links.get(peer), Some(Link::Outbound { since, .. }) if now < *since + LINGER_MAX)
    }

    /// Returns the outbound connections for which no slot is left. The caller closes them once they
    /// are not in use.
    ///
    /// The slots go to the anchors, and then to the peers of other counties that were picked last.
    pub fn surplus(&self, now: Duration) -> Vec<PeerId> {
        // A peer that may still turn us away displaces nobody.
        let is_settled = |link: &Link| matches!(link, Link::Outbound { since, .. } if *since + REJECTED_WITHIN <= now);
        let settled = self.claimants().filter(|(_, link)| is_settled(link));
        let mut peers: Vec<PeerId> = settled.map(|(peer, _)| *peer).collect();

        let anchored = self.owners_of(peers.iter().filter(|peer| self.is_anchor(peer)));
        peers.sort_by_key(|peer| {
            let known = self.contacts.get(peer);
            (
                known.is_none(),
                !self.is_anchor(peer),
                self.is_of_any(&anchored, peer),
                Reverse(known.and_then(|known| known.tried)),
            )
        });
        peers.into_iter().skip(self.target().slots).collect()
    }

    /// Returns the earliest time at which `peer` may be dialled, or zero if there is no back-off.
    pub fn retry_at(&self, peer: &PeerId) -> Duration {
        self.contacts.get(peer).map_or(Duration::ZERO, |known| {
            self.wait(peer, known, self.outbound())
        })
    }

    /// Returns the earliest time at which `peer` may be dialled.
    fn wait(&self, peer: &PeerId, known: &Known, outbound: usize) -> Duration {
        let wait = Duration::from_millis(self.backoff.until(peer));
        if outbound < OUTBOUND_NEEDED {
            wait
        } else {
            wait.max(known.avoid_until)
        }
    }

    /// Returns why a peer is unreachable, if its last dial failed or it has no usable address.
    pub fn unreached_reason(&self, peer: &PeerId) -> Option<Unreached> {
        let known = self.contacts.get(peer)?;
        let unreached = |address: Option<&Multiaddr>, failure| {
            Some(Unreached {
                peer: *peer,
                address: address.cloned(),
                failure,
            })
        };
        match (
            known.failures.iter().min_by_key(|(_, failure)| *failure),
            known.addresses.iter().next(),
        ) {
            (Some((address, failure)), _) => unreached(Some(address), *failure),
            (None, None) => unreached(None, DialFailure::NoAddress),
            (None, Some(address)) if !known.is_dialable => {
                let refusal = self.rules.check(address).err();
                let failure = refusal.map_or(DialFailure::NoAddress, DialFailure::from);
                unreached(Some(address), failure)
            }
            (None, Some(_)) => None,
        }
    }

    /// Returns up to eight unreachable peers, most recently tried first.
    pub fn unreached(&self) -> Vec<Unreached> {
        let mut peers: Vec<(Option<Duration>, &PeerId)> = self
            .contacts
            .iter()
            .filter(|(peer, _)| !self.is_connected(peer) && !self.is_former(peer))
            .map(|(peer, known)| (known.tried, peer))
            .collect();
        peers.sort_by(|one, other| other.cmp(one));
        peers
            .into_iter()
            .filter_map(|(_, peer)| self.unreached_reason(peer))
            .take(UNREACHED_MAX)
            .collect()
    }

    /// Returns the best peer whose back-off has expired.
    fn due(&self, now: Duration, is_banned: impl Fn(&PeerId) -> bool) -> Option<PeerId> {
        let full = self.full_blocks();
        let outbound = self.outbound();
        let is_seeking = self.is_seeking(now);
        let linked = self.owners_of(self.claimants().map(|(peer, _)| peer));
        self.contacts
            .iter()
            // Cheapest filter first: this runs every second, and usually only anchors pass.
            .filter(|(_, known)| is_seeking || known.is_kept())
            .filter(|(peer, known)| self.is_open(peer, known) && !is_banned(peer))
            .filter(|(peer, known)| self.wait(peer, known, outbound) <= now)
            .min_by_key(|(peer, known)| {
                (
                    self.silent.contains(peer),
                    !known.is_anchor,
                    !known.is_from_settings(),
                    self.is_of_any(&linked, peer),
                    self.is_in(&full, known),
                    self.county_turn(peer).unwrap_or(known.turn()),
                    known.turn(),
                    **peer,
                )
            })
            .map(|(peer, _)| *peer)
    }

    /// Returns whether the dialler may try new peers now.
    fn is_seeking(&self, now: Duration) -> bool {
        // A peer that is no longer listed keeps its slot only until another is found.
        let taken = || {
            self.claimants()
                .filter(|(peer, _)| self.contacts.contains_key(peer))
        };
        let slots = self.target().slots;
        if taken().count() >= slots {
            return self.rotates_from <= now;
        }
        let established = taken().filter(|(_, link)| **link != Link::Dialling);
        established.count() < OUTBOUND_NEEDED || self.seeks_from <= now || self.dialable() <= slots
    }

    fn target(&self) -> Target {
        let is_published = [AddressSource::Entry, AddressSource::Charter]
            .iter()
            .any(|source| self.own_sources.contains(source));
        if is_published {
            Target::OPEN
        } else {
            Target::FIREWALLED
        }
    }

    /// Returns the dials and connections that need a slot.
    fn claimants(&self) -> impl Iterator<Item = (&PeerId, &Link)> {
        let is_on_top = |known: &Known| known.is_from_settings() && !known.is_anchor;
        self.links
            .iter()
            .filter(|(peer, _)| !self.visited.contains(peer))
            .filter(move |(peer, link)| match link {
                Link::Dialling => true,
                Link::Inbound { .. } => false,
                Link::Outbound { .. } => {
                    self.is_former(peer) || !self.contacts.get(peer).is_some_and(is_on_top)
                }
            })
    }

    /// Counts the peers that have a usable address. Most members have none.
    fn dialable(&self) -> usize {
        self.contacts
            .values()
            .filter(|known| known.is_dialable)
            .count()
    }

    fn is_anchor(&self, peer: &PeerId) -> bool {
        self.contacts.get(peer).is_some_and(|known| known.is_anchor)
    }

    fn owners_of<'a>(&self, peers: impl Iterator<Item = &'a PeerId>) -> BTreeSet<PublisherId> {
        peers
            .filter_map(|peer| self.owners.get(peer).copied())
            .collect()
    }

    fn is_of_any(&self, owners: &BTreeSet<PublisherId>, peer: &PeerId) -> bool {
        self.owners
            .get(peer)
            .is_some_and(|owner| owners.contains(owner))
    }

    fn county_turn(&self, peer: &PeerId) -> Option<Turn> {
        self.turns.get(self.owners.get(peer)?).copied()
    }

    /// Returns the least recently dialled peer, if the node has no connections and a dial is due.
    ///
    /// This needs no free slot, since all may be taken by dials that are going to time out.
    fn least_recently_tried(
        &self,
        now: Duration,
        is_banned: impl Fn(&PeerId) -> bool,
    ) -> Option<PeerId> {
        if !self.is_alone() || now.saturating_sub(self.last_dial) < ALONE_DIAL_EVERY {
            return None;
        }
        self.contacts
            .iter()
            .filter(|(peer, known)| self.is_open(peer, known) && !is_banned(peer))
            .min_by_key(|(peer, known)| (known.turn(), **peer))
            .map(|(peer, _)| *peer)
    }

    /// Whether `peer` can be dialled now. It must have a usable address, and be neither connected
    /// nor already being dialled.
    fn is_open(&self, peer: &PeerId, known: &Known) -> bool {
        known.is_dialable
            && !self.links.contains_key(peer)
            && !self.is_former(peer)
            && (known.occupants.is_empty() || !self.unoccupied(known).is_empty())
    }

    /// Returns a peer's addresses, excluding those known to belong to another connected peer.
    ///
    /// Dialling such an address would make the other peer assume that its existing connection to us
    /// is dead.
    fn unoccupied(&self, known: &Known) -> Vec<Multiaddr> {
        let mut addresses = known.addresses.for_dial(&self.rules);
        addresses.retain(|address| {
            let occupant = known.occupants.get(address);
            !occupant.is_some_and(|peer| self.is_connected(peer))
        });
        addresses
    }

    fn is_connected(&self, peer: &PeerId) -> bool {
        self.links
            .get(peer)
            .is_some_and(|link| *link != Link::Dialling)
    }

    fn is_alone(&self) -> bool {
        self.links.values().all(|link| *link == Link::Dialling)
    }

    fn outbound(&self) -> usize {
        self.links
            .values()
            .filter(|link| !matches!(link, Link::Inbound { .. }))
            .count()
    }

    fn longest_pause(&self, peer: &PeerId) -> u64 {
        // In a small network, treat every peer as an anchor.
        if self.is_anchor(peer) || self.dialable() <= ANCHORS_MAX {
            ANCHOR_PAUSE_MS_MAX
        } else {
            BACKOFF_MS_MAX
        }
    }

    /// Returns the IP blocks that have reached the per-block limit on outbound connections.
    fn full_blocks(&self) -> Vec<IpAddr> {
        let mut blocks: BTreeMap<IpAddr, usize> = BTreeMap::new();
        for link in self.links.values() {
            if let Link::Outbound { ip: Some(ip), .. } = link
                && !self.rules.is_private_range(*ip)
            {
                *blocks.entry(anchors::block(*ip)).or_default() += 1;
            }
        }
        blocks
            .into_iter()
            .filter(|(_, count)| *count >= anchors::PER_BLOCK_MAX)
            .map(|(block, _)| block)
            .collect()
    }

    fn is_in(&self, full: &[IpAddr], known: &Known) -> bool {
        known
            .addresses
            .iter()
            .filter_map(ip_of)
            .any(|ip| full.contains(&anchors::block(ip)))
    }

    /// Chooses the long-term peers, preferring connected ones.
    fn choose_anchors(&mut self, now: Duration) {
        let candidates: Vec<Candidate> = self
            .links
            .iter()
            .filter_map(|(peer, link)| self.candidate(now, *peer, *link))
            .collect();
        let wanted = self.target().anchors;
        let mut chosen = anchors::choose(&candidates, &self.rules);
        chosen.truncate(wanted);

        let missing = wanted.saturating_sub(chosen.len());
        let mut away: Vec<PeerId> = self
            .anchors()
            .map(|(peer, _)| peer)
            .filter(|peer| !chosen.contains(peer) && self.owners.contains_key(peer))
            .collect();
        away.retain(|peer| !candidates.iter().any(|candidate| candidate.peer == *peer));
        away.truncate(missing);
        for (peer, known) in &mut self.contacts {
            known.is_anchor = chosen.contains(peer) || away.contains(peer);
        }
    }

    fn candidate(&self, now: Duration, peer: PeerId, link: Link) -> Option<Candidate> {
        let known = self.contacts.get(&peer)?;
        let (since, ip) = match link {
            Link::Outbound { since, ip } if !self.visited.contains(&peer) => (since, ip),
            // Otherwise the peer that answers first after a restart would replace an anchor.
            Link::Dialling if known.is_anchor => (now, None),
            _ => return None,
        };
        let held = known.held + now.saturating_sub(since);
        Some(Candidate {
            peer,
            ip,
            owner: *self.owners.get(&peer)?,
            is_from_settings: known.is_from_settings(),
            is_anchor: known.is_anchor,
            held_seconds: held.as_secs(),
        })
    }
}

/// Returns a function that shortens a delay by up to half, depending on `entropy`.
fn jitter(entropy: u64) -> impl FnOnce(u64) -> u64 {
    move |pause| pause / 2 + entropy % (pause / 2 + 1)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::time::Duration;

    use libp2p::{Multiaddr, PeerId};

    use super::{AddressSource, Contact, DialFailure, DialOutcome, Dialler};
    use crate::dial_rules::DialRules;
    use crate::test_peers::{UELZEN, numbered, owner, peer};

    fn at(seconds: u64) -> Duration {
        Duration::from_secs(1_800_000_000 + seconds)
    }

    fn address(number: u64) -> Multiaddr {
        format!("/ip4/{}.10.0.1/tcp/4480", 80 + number)
            .parse()
            .unwrap()
    }

    #[test]
    fn configured_peers_are_dialled_before_inactive_ones() {
        let mut dialler = Dialler::new(peer(UELZEN), DialRules::default(), at(0));
        dialler.learn(AddressSource::Entry, (1..=40).map(contact), || 0);
        dialler.learn(AddressSource::Entry, [contact(41)], || 1);
        dialler.learn(AddressSource::Settings, [contact(42)], || 2);
        dialler.set_silent((1..=40).map(numbered).collect());
        let dialled = [(); 3].map(|()| dialler.next(at(0), |_| false).unwrap().peer);
        assert_eq!(dialled[..2], [numbered(42), numbered(41)]);
    }

    #[test]
    fn peer_that_closes_at_once_counts_as_busy() {
        let mut dialler = dialler(1);
        dialler.connected(at(0), numbered(0), Some(&address(0)));
        dialler.disconnected(at(1), numbered(0), 0);
        assert!(dialler.unreached()[0].failure.is_transient());
    }

    fn contact(number: u64) -> Contact {
        Contact::of(
            &numbered(number).to_string(),
            [address(number).to_string().as_str()],
        )
        .unwrap()
    }

    /// Creates the dialler of a node that publishes an address.
    fn reachable() -> Dialler {
        let mut dialler = Dialler::new(peer(UELZEN), DialRules::default(), at(0));
        let own = Contact::new(peer(UELZEN), vec![address(120)]);
        dialler.learn(AddressSource::Entry, [own], || 0);
        dialler
    }

    fn dialler(contacts: u64) -> Dialler {
        let mut dialler = reachable();
        let mut drawn = 0;
        dialler.learn(AddressSource::Charter, (0..contacts).map(contact), || {
            drawn += 1;
            drawn
        });
        let mut owners = std::collections::BTreeMap::new();
        for number in 0..contacts {
            owners.insert(numbered(number), owner(numbered(number)));
            dialler.set_owners(owners.clone(), || number);
        }
        dialler
    }

    fn refused(number: u64) -> DialOutcome {
        DialOutcome::Failed(vec![(address(number), DialFailure::Refused)])
    }

    /// Runs the dialler for the time range `seconds` and makes every dial fail. Returns the time
    /// and peer of each dial.
    fn failed_dials(dialler: &mut Dialler, seconds: std::ops::Range<u64>) -> Vec<(u64, PeerId)> {
        let mut dialled = Vec::new();
        for second in seconds {
            while let Some(dial) = dialler.next(at(second), anyone) {
                dialler.failed(at(second), dial.peer, refused(0), || u64::MAX);
                dialled.push((second, dial.peer));
            }
        }
        dialled
    }

    fn anyone(_: &PeerId) -> bool {
        false
    }

    #[test]
    fn dials_are_rate_limited_after_initial_burst() {
        let mut dialler = dialler(100);
        let begun = std::iter::from_fn(|| dialler.next(at(0), anyone)).count();
        assert_eq!(begun, 8);
        assert!(dialler.next(at(1), anyone).is_some());
        assert!(dialler.next(at(1), anyone).is_none());
        assert!(dialler.next(at(9), anyone).is_some());
        dialler.connected(at(9), numbered(999), None);
        assert!(
            dialler.next(at(99), anyone).is_none(),
            "ten outbound links are wanted"
        );
    }

    #[test]
    fn full_node_still_tries_other_peers() {
        let mut dialler = dialler(30);
        let mut dialled = std::collections::BTreeSet::new();
        for second in 0..3_600 {
            for peer in dialler.surplus(at(second)) {
                dialler.disconnected(at(second), peer, 0);
            }
            while let Some(dial) = dialler.next(at(second), anyone) {
                dialler.connected(at(second), dial.peer, dial.addresses.first());
                assert!(dialled.insert(dial.peer), "a peer was dialled twice");
            }
        }
        assert!(
            dialled.len() >= super::Target::OPEN.slots + 6,
            "{dialled:?}"
        );
    }

    #[test]
    fn skips_itself_and_banned_or_connected_peers() {
        let mut dialler = dialler(4);
        let own = Contact::of(&peer(UELZEN).to_string(), ["/ip4/84.10.0.9/tcp/4480"]).unwrap();
        dialler.learn(AddressSource::Charter, [own], || 0);
        dialler.connected(at(0), numbered(1), None);
        let refused = numbered(2);
        let dialled: Vec<_> = std::iter::from_fn(|| dialler.next(at(0), |peer| *peer == refused))
            .map(|dial| dial.peer)
            .collect();
        assert_eq!(dialled, [numbered(0), numbered(3)]);
    }

    #[test]
    fn background_retries_are_not_reported_as_busy() {
        let mut dialler = dialler(1);
        assert!(dialler.is_busy(anyone));
        dialler.next(at(0), anyone).unwrap();
        dialler.retry_if_alone();
        assert!(dialler.is_busy(anyone));
        dialler.failed(at(15), numbered(0), refused(0), || u64::MAX);
        assert!(!dialler.is_busy(anyone));
        dialler.next(at(15), anyone).unwrap();
        assert!(!dialler.is_busy(anyone));
        dialler.retry_if_alone();
        assert!(dialler.is_busy(anyone));
    }

    #[test]
    fn unlisted_peers_are_removed() {
        let mut dialler = dialler(1);
        dialler.learn(AddressSource::Reached, [contact(1)], || 0);
        dialler.replace(AddressSource::Entry, (0..3).map(contact).collect(), || 0);
        dialler.replace(AddressSource::Entry, vec![contact(2)], || 0);
        let dialled: Vec<_> = std::iter::from_fn(|| dialler.next(at(0), anyone))
            .map(|dial| dial.peer)
            .collect();
        assert_eq!(dialled, [numbered(2), numbered(0)]);
        assert_eq!(dialler.known().count(), 2);
        assert_eq!(dialler.learned(AddressSource::Entry).count(), 1);
    }

    #[test]
    fn transfer_keeps_a_connection_for_half_an_hour() {
        let mut dialler = dialler(1);
        dialler.connected(at(0), numbered(0), Some(&address(0)));
        assert!(dialler.may_linger(at(1_799), &numbered(0)));
        assert!(!dialler.may_linger(at(1_800), &numbered(0)));
    }

    #[test]
    fn node_behind_a_web_server_keeps_three_connections() {
        let mut dialler = dialler(10);
        for number in 0..10 {
            dialler.connected(at(0), numbered(number), Some(&address(number)));
        }
        let web_server = "/dns/netz.uelzen.de/tcp/443/https".parse().unwrap();
        let own = Contact::new(peer(UELZEN), vec![web_server]);
        dialler.replace(AddressSource::Entry, vec![own], || 0);
        assert_eq!(dialler.surplus(at(20)).len(), 7);
    }

    #[test]
    fn unlisted_peer_is_replaced() {
        let mut dialler = dialler(11);
        for number in 0..10 {
            dialler.connected(at(0), numbered(number), Some(&address(number)));
        }
        dialler.replace(AddressSource::Charter, (1..11).map(contact).collect(), || 0);
        assert_eq!(dialler.surplus(at(10)), []);
        assert_eq!(dialler.next(at(10), anyone).unwrap().peer, numbered(10));
        dialler.connected(at(10), numbered(10), Some(&address(10)));
        assert_eq!(dialler.surplus(at(20)), [numbered(0)]);
    }

    #[test]
    fn failed_dial_backs_off() {
        let mut dialler = dialler(1);
        dialler.next(at(0), anyone).unwrap();
        dialler.failed(at(0), numbered(0), refused(0), || u64::MAX);
        assert!(dialler.next(at(2), anyone).is_none());
        assert!(dialler.next(at(6), anyone).is_some());
    }

    #[test]
    fn long_term_peer_is_redialled_first_after_disconnect() {
        let mut dialler = dialler(30);
        for number in 20..28 {
            dialler.connected(at(0), numbered(number), Some(&address(number)));
        }
        assert_eq!(dialler.anchors().count(), 8);
        dialler.disconnected(at(3600), numbered(27), 0);
        assert!(
            dialler
                .anchors()
                .any(|(peer, held)| peer == numbered(27) && held == Duration::from_secs(3600))
        );
        assert_eq!(dialler.next(at(3600), anyone).unwrap().peer, numbered(27));
    }

    #[test]
    fn prefers_peers_from_different_subnets() {
        let mut dialler = reachable();
        let crowd = (0..20).map(|number| {
            let text = format!("/ip4/84.200.0.{number}/tcp/4480");
            Contact::of(&numbered(number).to_string(), [text.as_str()]).unwrap()
        });
        dialler.learn(AddressSource::Entry, crowd, || 0);
        dialler.learn(AddressSource::Entry, [contact(20)], || u64::MAX);
        for number in 0..2 {
            let text: Multiaddr = format!("/ip4/84.200.0.{number}/tcp/4480").parse().unwrap();
            dialler.connected(at(0), numbered(number), Some(&text));
        }
        assert_eq!(
            dialler.next(at(0), anyone).unwrap().peer,
            numbered(20),
            "prefers another address block"
        );
        assert!(
            dialler.next(at(0), anyone).is_some(),
            "falls back to the full block"
        );
    }

    #[test]
    fn backs_off_longer_when_enough_peers_are_connected() {
        let rejected = |dialler: &mut Dialler, second, number| {
            dialler.connected(at(second), numbered(number), Some(&address(number)));
            dialler.disconnected(at(second), numbered(number), u64::MAX);
        };
        let mut dialler = dialler(3);
        for number in 0..3 {
            rejected(&mut dialler, 0, number);
        }
        let again: Vec<_> = std::iter::from_fn(|| dialler.next(at(6), anyone)).collect();
        assert_eq!(again.len(), 3, "it has no connection at all");

        let mut dialler = self::dialler(4);
        for number in 0..3 {
            dialler.connected(at(0), numbered(number), Some(&address(number)));
        }
        rejected(&mut dialler, 100, 3);
        assert_eq!(dialler.next(at(1_800), anyone), None, "three are enough");
        dialler.disconnected(at(1_800), numbered(0), 0);
        let needed = std::iter::from_fn(|| dialler.next(at(1_800), anyone)).map(|dial| dial.peer);
        assert_eq!(needed.collect::<Vec<_>>(), [numbered(0)]);
        dialler.connected(at(1_800), numbered(0), Some(&address(0)));
        assert!(
            dialler.next(at(1_901), anyone).is_some(),
            "half an hour later"
        );
    }

    #[test]
    fn well_connected_node_dials_new_peers_slowly() {
        let mut dialler = dialler(30);
        for number in 0..3 {
            dialler.connected(at(0), numbered(number), Some(&address(number)));
        }
        let dial = dialler.next(at(100), anyone).unwrap();
        assert_eq!(dialler.next(at(102), anyone), None);
        dialler.connected(at(102), dial.peer, Some(&dial.addresses[0]));
        dialler.disconnected(at(102), dial.peer, u64::MAX);
        assert_eq!(dialler.next(at(110), anyone), None);
        assert!(dialler.next(at(220), anyone).is_some());
    }

    #[test]
    fn unreachable_peers_do_not_block_others() {
        let mut dialler = dialler(30);
        for number in 0..4 {
            dialler.connected(at(0), numbered(number), Some(&address(number)));
        }
        dialler.disconnected(at(100), numbered(0), u64::MAX);
        let dialled: std::collections::BTreeSet<_> = failed_dials(&mut dialler, 100..400)
            .into_iter()
            .map(|(_, peer)| peer)
            .collect();
        assert!(dialled.len() > 10, "{dialled:?}");
    }

    #[test]
    fn long_term_peers_are_dialled_first_after_restart() {
        let mut dialler = dialler(30);
        dialler.restore_anchors([(numbered(29), Duration::from_secs(99))]);
        assert_eq!(dialler.next(at(0), anyone).unwrap().peer, numbered(29));
    }

    #[test]
    fn falls_back_to_the_previously_known_address() {
        let mut dialler = dialler(2);
        dialler.connected(at(0), numbered(0), Some(&address(0)));
        dialler.connected(at(0), numbered(1), None);
        dialler.learn(
            AddressSource::Entry,
            (0..2).map(|number| Contact::new(numbered(number), Vec::new())),
            || 0,
        );
        for number in 0..2 {
            dialler.disconnected(at(100), numbered(number), 0);
        }
        let dialled: Vec<_> = std::iter::from_fn(|| dialler.next(at(100), anyone))
            .map(|dial| dial.addresses)
            .collect();
        assert_eq!(dialled, [[address(0)], [address(1)]]);
    }

    #[test]
    fn only_a_new_address_resets_backoff() {
        let mut dialler = dialler(20);
        dialler.connected(at(0), numbered(19), None);
        failed_dials(&mut dialler, 0..600);
        let is_waiting = |dialler: &Dialler| dialler.retry_at(&numbered(3)) > at(600);
        assert!(is_waiting(&dialler));
        dialler.learn(AddressSource::Entry, [contact(3)], || 0);
        assert!(is_waiting(&dialler));
        dialler.learn(
            AddressSource::Entry,
            [Contact::new(numbered(3), vec![address(99)])],
            || 0,
        );
        assert_eq!(
            dialler.next(at(600), anyone).unwrap().addresses,
            [address(99), address(3)]
        );
    }

    #[test]
    fn node_without_connections_keeps_trying_all_peers() {
        let mut dialler = dialler(3);
        failed_dials(&mut dialler, 0..100_000);
        let dialled = failed_dials(&mut dialler, 100_000..100_060);
        assert!(
            (12..=18).contains(&dialled.len()),
            "expected one dial per five seconds, plus expired back-offs: {dialled:?}"
        );
        for number in 0..3 {
            let last = dialled
                .iter()
                .rfind(|(_, peer)| *peer == numbered(number))
                .unwrap()
                .0;
            assert!(last >= 100_040, "{dialled:?}");
        }
        // After the first success the others are retried immediately, as the outage may have been
        // ours.
        let reached = dialler.next(at(100_065), anyone).unwrap();
        dialler.connected(at(100_065), reached.peer, Some(&reached.addresses[0]));
        let others: Vec<_> = std::iter::from_fn(|| dialler.next(at(100_070), anyone))
            .map(|dial| dial.peer)
            .collect();
        assert_eq!(others.len(), 2, "{others:?}");
    }

    #[test]
    fn late_dial_failure_causes_no_backoff() {
        let mut dialler = dialler(1);
        dialler.next(at(0), anyone).unwrap();
        dialler.connected(at(1), numbered(0), None);
        dialler.failed(at(2), numbered(0), refused(0), || u64::MAX);
        dialler.disconnected(at(3), numbered(0), 0);
        assert!(dialler.retry_at(&numbered(0)) <= at(3));
    }

    #[test]
    fn does_not_dial_address_of_another_peer() {
        let mut dialler = dialler(1);
        dialler.next(at(0), anyone).unwrap();
        let answered = DialOutcome::Answered {
            address: address(0),
            by: Some(numbered(7)),
        };
        dialler.failed(at(0), numbered(0), answered, || 0);
        dialler.connected(at(1), numbered(7), None);
        assert_eq!(dialler.next(at(9_000), anyone), None);
        dialler.disconnected(at(9_000), numbered(7), 0);
        let mut dials = std::iter::from_fn(|| dialler.next(at(9_000), anyone));
        assert!(dials.any(|dial| dial.peer == numbered(0)));
    }

    #[test]
    fn discovers_new_peers_only_at_trusted_addresses() {
        let mut dialler = dialler(1);
        dialler.next(at(0), anyone).unwrap();
        let answered = DialOutcome::Answered {
            address: address(0),
            by: Some(numbered(7)),
        };
        dialler.failed(at(0), numbered(0), answered.clone(), || 0);
        let dial = dialler.next(at(0), anyone).unwrap();
        assert_eq!((dial.peer, dial.addresses), (numbered(7), vec![address(0)]));

        // Addresses from entries are untrusted. If an unexpected peer responds at such an address,
        // it is not added as a contact.
        let mut unreached = Dialler::new(peer(UELZEN), DialRules::default(), at(0));
        unreached.learn(AddressSource::Entry, [contact(0)], || 0);
        unreached.next(at(0), anyone).unwrap();
        unreached.failed(at(0), numbered(0), answered, || 0);
        assert_eq!(unreached.known().count(), 1);
    }

    #[test]
    fn forgets_who_answered_at_an_address_before() {
        let mut dialler = dialler(1);
        for occupant in [7, 8, 9] {
            let answered = DialOutcome::Answered {
                address: address(0),
                by: Some(numbered(occupant)),
            };
            dialler.visit_begun(numbered(0));
            dialler.failed(at(0), numbered(0), answered, || 0);
        }

        let known: Vec<_> = dialler.known().copied().collect();
        assert_eq!(known.len(), 2, "{known:?}");
        assert!(known.contains(&numbered(9)));
    }

    /// After a recovery, the charter still lists our address with the old key.
    #[test]
    fn own_address_is_not_reported_as_private() {
        let own = vec![address(0)];
        let mut dialler = Dialler::new(peer(UELZEN), DialRules::new(&[], &own), at(0));
        dialler.learn(
            AddressSource::Charter,
            [Contact::new(numbered(0), own)],
            || 0,
        );
        assert_eq!(dialler.unreached()[0].failure, DialFailure::Ourselves);
    }

    #[test]
    fn reports_most_informative_failure() {
        let mut dialler = dialler(1);
        let silent: Multiaddr = "/ip4/80.10.0.1/tcp/443".parse().unwrap();
        let private: Multiaddr = "/ip4/10.0.0.1/tcp/4480".parse().unwrap();
        dialler.learn(
            AddressSource::Entry,
            [
                Contact::new(numbered(1), vec![private.clone()]),
                Contact::new(numbered(2), Vec::new()),
            ],
            || 0,
        );
        assert_eq!(dialler.next(at(0), anyone).unwrap().peer, numbered(0));
        assert!(
            dialler.next(at(9), anyone).is_none(),
            "the others have no address that may be dialled"
        );
        let end = DialOutcome::Failed(vec![
            (silent, DialFailure::TimedOut),
            (address(0), DialFailure::Refused),
        ]);
        dialler.failed(at(15), numbered(0), end, || 0);
        let mut unreached: Vec<_> = dialler
            .unreached()
            .into_iter()
            .map(|peer| (peer.peer, peer.address, peer.failure))
            .collect();
        assert_eq!(
            unreached.remove(0),
            (numbered(0), Some(address(0)), DialFailure::Refused)
        );
        assert!(unreached.contains(&(numbered(1), Some(private), DialFailure::NotAllowed)));
        assert!(unreached.contains(&(numbered(2), None, DialFailure::NoAddress)));
        dialler.connected(at(20), numbered(0), Some(&address(0)));
        assert_eq!(dialler.unreached().len(), 2);
    }
}
