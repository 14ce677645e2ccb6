//! Whom to dial next: few outbound connections, anchors first, at most one a second, after their
//! back-off. Pure.
//!
//! Knows contacts and links, not sockets. Peers that connected to us are not dialled besides. A
//! node without any connection asks nobody's leave: it goes on trying everybody in turn, for what
//! failed may have been its own line.
//!
//! A peer that ends a connection at once has no place. A node that has dialled enough others leaves
//! it alone for a while; by coming back sooner, it would take the place of another (see
//! [`super::places`]).
//!
//! All nodes learn of a new address at the same moment. So that they do not all rush at it, a node
//! that has the connections it needs and a choice of peers dials a further one only every minute or two.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;
use std::time::Duration;

use kreisnetz_protocol::Backoff;
use kreisnetz_protocol::limits::{BACKOFF_MS_MAX, BACKOFF_MS_MIN};
use libp2p::{Multiaddr, PeerId};

use super::addresses::{AddressSource, PeerAddresses};
use super::anchors::{self, ANCHORS_MAX, Candidate};
use super::clock::millis;
use super::dial_failure::{DialEnd, DialFailure, without_peer};
use super::dial_rules::DialRules;
use super::ip_block::ip_of;
use super::peer_address::Contact;

/// Outbound connections that a node seeks: its anchors, and two to try new peers.
pub const OUTBOUND_WANTED: usize = ANCHORS_MAX + 2;

/// Outbound connections that a node needs. With fewer it asks peers for a place that have none.
pub const OUTBOUND_NEEDED: usize = 3;

/// A peer that ends a connection within this time has no place for it.
const TURNED_AWAY_WITHIN: Duration = Duration::from_secs(5);

/// For how long such a peer is left alone by a node that does not need it.
const LEFT_ALONE_FOR: Duration = Duration::from_secs(30 * 60);

/// Milliseconds for which a node that needs no further peer pauses after a dial, before jitter.
const SEEK_PAUSE_MS: u64 = 120_000;
/// The pause after a dial that failed.
const SEEK_AGAIN_AFTER: Duration = Duration::from_secs(5);
/// Contacts known at most; one for each publisher that a frontier can hold.
const CONTACTS_MAX: usize = 16_384;

/// Dials at once after a start; then one each [`DIAL_EVERY`].
const DIALS_AT_ONCE: u32 = 8;

/// Time between two dials.
const DIAL_EVERY: Duration = Duration::from_secs(1);

/// Without any connection, somebody is dialled at least this often, whatever the back-off.
const ALONE_DIAL_EVERY: Duration = Duration::from_secs(5);

/// No pause for an anchor is longer, nor for a peer that had no place.
const ANCHOR_PAUSE_MS_MAX: u64 = 60_000;

/// A connection that held for this long was a good one: its peer's failures are forgotten.
const HELD_LONG: Duration = Duration::from_secs(60);

/// Peers whose failures are remembered at most.
const FAILED_PEERS_MAX: usize = 4096;

/// Peers of which [`Dialler::unreached`] tells at most.
const UNREACHED_MAX: usize = 8;

/// A dial to begin.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Dial {
    /// Whom.
    pub peer: PeerId,
    /// Where, in the order given.
    pub addresses: Vec<Multiaddr>,
}

/// Why a peer was not reached.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Unreached {
    /// Who.
    pub peer: PeerId,
    /// The address that the reason is about; none where none is known.
    pub address: Option<Multiaddr>,
    /// The reason that says most, of all addresses.
    pub failure: DialFailure,
}

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
enum Link {
    Dialling,
    Inbound { since: Duration },
    Outbound { since: Duration, ip: Option<IpAddr> },
}

#[derive(Debug)]
struct Known {
    addresses: PeerAddresses,
    /// Whether any of the addresses may be dialled.
    is_dialable: bool,
    /// Drawn once, so that not all nodes try the same peers first.
    rank: u64,
    held: Duration,
    is_anchor: bool,
    /// When it was last dialled.
    tried: Option<Duration>,
    /// Until when it is dialled only if it is needed.
    left_alone: Duration,
    /// How the last dial failed, by address.
    failures: Vec<(Multiaddr, DialFailure)>,
    /// Its addresses at which another peer answered.
    occupants: BTreeMap<Multiaddr, PeerId>,
}

/// The state of all dialling.
#[derive(Debug)]
pub struct Dialler {
    own: PeerId,
    rules: DialRules,
    contacts: BTreeMap<PeerId, Known>,
    links: BTreeMap<PeerId, Link>,
    /// Nodes of silent publishers. Their addresses are probably dead, so they are dialled last.
    silent: BTreeSet<PeerId>,
    backoff: Backoff<PeerId>,
    tokens: u32,
    refilled: Duration,
    last_dial: Duration,
    /// From when on it dials peers again that it does not need.
    seeks_from: Duration,
}

impl Dialler {
    /// Starts without contacts. All times are of one clock that never goes back.
    pub fn new(own: PeerId, rules: DialRules, now: Duration) -> Self {
        Self {
            own,
            rules,
            contacts: BTreeMap::new(),
            links: BTreeMap::new(),
            silent: BTreeSet::new(),
            backoff: Backoff::new(FAILED_PEERS_MAX),
            tokens: DIALS_AT_ONCE,
            refilled: now,
            last_dial: now,
            seeks_from: now,
        }
    }

    /// Takes what a source says of peers. What other sources say stays, and so does what this one
    /// said of peers that it does not name now. A new address ends the back-off of its peer.
    pub fn learn(
        &mut self,
        source: AddressSource,
        contacts: impl IntoIterator<Item = Contact>,
        mut entropy: impl FnMut() -> u64,
    ) {
        for contact in Contact::merged(contacts) {
            let peer = contact.peer();
            if peer == self.own
                || (self.contacts.len() >= CONTACTS_MAX && !self.contacts.contains_key(&peer))
            {
                continue;
            }
            let known = self.contacts.entry(peer).or_insert_with(|| Known {
                addresses: PeerAddresses::default(),
                is_dialable: false,
                rank: entropy(),
                held: Duration::ZERO,
                is_anchor: false,
                tried: None,
                left_alone: Duration::ZERO,
                failures: Vec::new(),
                occupants: BTreeMap::new(),
            });
            if known.addresses.learn(source, contact.addresses()) {
                self.backoff.forget(&peer);
            }
            known.is_dialable = known
                .addresses
                .iter()
                .any(|address| self.rules.judge(address).is_ok());
        }
    }

    /// Sets the nodes of silent publishers.
    pub fn set_silent(&mut self, peers: BTreeSet<PeerId>) {
        self.silent = peers;
    }

    /// Keeps peers as anchors that were so before a restart.
    pub fn restore_anchors(&mut self, anchors: impl IntoIterator<Item = (PeerId, Duration)>) {
        for (peer, held) in anchors.into_iter().take(ANCHORS_MAX) {
            if let Some(known) = self.contacts.get_mut(&peer) {
                (known.is_anchor, known.held) = (true, held);
            }
        }
    }

    /// Returns the dial to begin now, if one is due. It counts as begun.
    pub fn next(&mut self, now: Duration, is_refused: impl Fn(&PeerId) -> bool) -> Option<Dial> {
        self.refill(now);
        if self.tokens == 0 || self.outbound() >= OUTBOUND_WANTED {
            return None;
        }
        let peer = self
            .due(now, &is_refused)
            .or_else(|| self.least_recently_tried(now, &is_refused))?;
        let addresses = self.unoccupied(self.contacts.get(&peer)?);
        let known = self.contacts.get_mut(&peer)?;
        known.tried = Some(now);
        self.tokens -= 1;
        self.last_dial = now;
        if !known.is_anchor {
            self.seeks_from = now + Duration::from_millis(jitter(known.rank)(SEEK_PAUSE_MS));
        }
        self.links.insert(peer, Link::Dialling);
        Some(Dial { peer, addresses })
    }

    /// A dial was begun besides: a person asked for it.
    pub fn begun(&mut self, peer: PeerId) {
        self.links.entry(peer).or_insert(Link::Dialling);
    }

    /// A dial ended without a connection.
    pub fn failed(
        &mut self,
        now: Duration,
        peer: PeerId,
        end: DialEnd,
        mut entropy: impl FnMut() -> u64,
    ) {
        // Where the peer has connected to us meanwhile, nothing was in vain.
        if self.links.get(&peer) != Some(&Link::Dialling) {
            return;
        }
        self.links.remove(&peer);
        let longest = self.longest_pause(&peer);
        let Some(known) = self.contacts.get_mut(&peer) else {
            return;
        };
        if !known.is_anchor {
            self.seeks_from = self.seeks_from.min(now + SEEK_AGAIN_AFTER);
        }
        let now = millis(now);
        match end {
            DialEnd::Failed(failures) => {
                known.failures = failures;
                known.addresses.failed();
                self.backoff.failed(&peer, now, longest, jitter(entropy()));
            }
            DialEnd::Answered { address, by } => {
                let failure = if by.is_some() {
                    DialFailure::OtherPeer
                } else {
                    DialFailure::Ourselves
                };
                known.failures = vec![(address.clone(), failure)];
                known.occupants.extend(by.map(|by| (address.clone(), by)));
                let current = known.addresses.all();
                known.occupants.retain(|it, _| current.contains(it));
                let is_of_a_file = [AddressSource::Charter, AddressSource::Settings]
                    .iter()
                    .any(|source| known.addresses.of(*source).contains(&address));
                if !known.addresses.misled(address.clone(), &self.rules) {
                    self.backoff.failed(&peer, now, longest, jitter(entropy()));
                }
                // A node that lost its disk has a new key at its old address, and its catalog tells
                // of it only to those who connect.
                if let (Some(by), true) = (by, is_of_a_file) {
                    self.learn(
                        AddressSource::Answered,
                        [Contact::new(by, vec![address])],
                        entropy,
                    );
                }
            }
            DialEnd::Denied => {
                known.failures = known
                    .addresses
                    .iter()
                    .take(1)
                    .map(|address| (address.clone(), DialFailure::OwnLimit))
                    .collect();
                self.backoff.put_off(&peer, now + BACKOFF_MS_MIN);
            }
            DialEnd::GivenUp => self.backoff.put_off(&peer, now + BACKOFF_MS_MIN),
        }
    }

    /// The first connection with a peer stands.
    pub fn connected(&mut self, now: Duration, peer: PeerId, outbound: Option<&Multiaddr>) {
        if self.is_alone() {
            // What failed while nobody was reached says nothing against those peers.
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

    /// The last connection with a peer is gone.
    pub fn disconnected(&mut self, now: Duration, peer: PeerId, entropy: u64) {
        match self.links.remove(&peer) {
            Some(Link::Outbound { since, .. }) => {
                let held = now.saturating_sub(since);
                let is_turned_away = held < TURNED_AWAY_WITHIN;
                if let Some(known) = self.contacts.get_mut(&peer) {
                    known.held += held;
                    known.left_alone = if is_turned_away {
                        now + LEFT_ALONE_FOR
                    } else {
                        Duration::ZERO
                    };
                }
                if held >= HELD_LONG {
                    self.backoff.forget(&peer);
                } else {
                    let longest = if is_turned_away {
                        ANCHOR_PAUSE_MS_MAX
                    } else {
                        self.longest_pause(&peer)
                    };
                    self.backoff
                        .failed(&peer, millis(now), longest, jitter(entropy));
                }
            }
            // The peer is there, whatever our own dials said before.
            Some(Link::Inbound { since }) if now.saturating_sub(since) >= HELD_LONG => {
                self.backoff.forget(&peer)
            }
            Some(Link::Inbound { .. } | Link::Dialling) | None => {}
        }
        self.choose_anchors(now);
    }

    /// Returns the anchors, with how long connections with them have held.
    pub fn anchors(&self) -> impl Iterator<Item = (PeerId, Duration)> + '_ {
        self.contacts
            .iter()
            .filter(|(_, known)| known.is_anchor)
            .map(|(peer, known)| (*peer, known.held))
    }

    /// Returns the addresses known of a peer, the preferred ones first.
    pub fn addresses(&self, peer: &PeerId) -> Vec<Multiaddr> {
        self.contacts
            .get(peer)
            .map(|known| known.addresses.all())
            .unwrap_or_default()
    }

    /// Returns the addresses of a peer that a dial would take now, at most eight.
    pub fn addresses_for_dial(&self, peer: &PeerId) -> Vec<Multiaddr> {
        self.contacts
            .get(peer)
            .map(|known| known.addresses.for_dial(&self.rules))
            .unwrap_or_default()
    }

    /// Returns whether the county's proxy is between this node and an address.
    pub fn is_through_proxy(&self, address: &Multiaddr) -> bool {
        self.rules.is_through_proxy(address)
    }

    /// Returns what one source says of all peers.
    pub fn learned(&self, source: AddressSource) -> impl Iterator<Item = (PeerId, &[Multiaddr])> {
        self.contacts
            .iter()
            .map(move |(peer, known)| (*peer, known.addresses.of(source)))
            .filter(|(_, addresses)| !addresses.is_empty())
    }

    /// Returns all peers that a source named.
    pub fn known(&self) -> impl Iterator<Item = &PeerId> {
        self.contacts.keys()
    }

    /// Returns whether a peer is being dialled.
    pub fn is_dialling(&self, peer: &PeerId) -> bool {
        self.links.get(peer) == Some(&Link::Dialling)
    }

    /// Returns whether there are more outbound connections than it seeks.
    pub fn has_enough(&self) -> bool {
        self.outbound() > OUTBOUND_WANTED
    }

    /// Returns the moment from which a peer may be dialled; 0 if it may be at any time.
    pub fn retry_at(&self, peer: &PeerId) -> Duration {
        self.contacts.get(peer).map_or(Duration::ZERO, |known| {
            self.wait(peer, known, self.outbound())
        })
    }

    /// Returns as [`Self::retry_at`] does, given the number of outbound connections.
    fn wait(&self, peer: &PeerId, known: &Known, outbound: usize) -> Duration {
        let wait = Duration::from_millis(self.backoff.until(peer));
        if outbound < OUTBOUND_NEEDED {
            wait
        } else {
            wait.max(known.left_alone)
        }
    }

    /// Returns why a peer was not reached, if it was tried in vain or cannot be tried.
    pub fn why_unreached(&self, peer: &PeerId) -> Option<Unreached> {
        let known = self.contacts.get(peer)?;
        let told = |address: Option<&Multiaddr>, failure| {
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
            (Some((address, failure)), _) => told(Some(address), *failure),
            (None, None) => told(None, DialFailure::NoAddress),
            (None, Some(address)) if !known.is_dialable => {
                told(Some(address), DialFailure::NotAllowed)
            }
            (None, Some(_)) => None,
        }
    }

    /// Returns why peers without a connection were not reached: at most eight, the last ones that
    /// were tried first.
    pub fn unreached(&self) -> Vec<Unreached> {
        let mut peers: Vec<(Option<Duration>, &PeerId)> = self
            .contacts
            .iter()
            .filter(|(peer, _)| !self.is_connected(peer))
            .map(|(peer, known)| (known.tried, peer))
            .collect();
        peers.sort_by(|one, other| other.cmp(one));
        peers
            .into_iter()
            .filter_map(|(_, peer)| self.why_unreached(peer))
            .take(UNREACHED_MAX)
            .collect()
    }

    /// Returns the peer to dial whose back-off is over.
    fn due(&self, now: Duration, is_refused: impl Fn(&PeerId) -> bool) -> Option<PeerId> {
        let (full, outbound) = (self.full_blocks(), self.outbound());
        let is_seeking = self.is_seeking(now);
        self.contacts
            .iter()
            // The cheap test first: this runs every second, and mostly only anchors count.
            .filter(|(_, known)| is_seeking || known.is_anchor)
            .filter(|(peer, known)| self.is_open(peer, known) && !is_refused(peer))
            .filter(|(peer, known)| self.wait(peer, known, outbound) <= now)
            .min_by_key(|(peer, known)| {
                (
                    self.silent.contains(peer),
                    !known.is_anchor,
                    known.addresses.of(AddressSource::Settings).is_empty(),
                    self.is_in(&full, known),
                    known.rank,
                    **peer,
                )
            })
            .map(|(peer, _)| *peer)
    }

    /// Says whether peers other than anchors are dialled now.
    fn is_seeking(&self, now: Duration) -> bool {
        let dialling = self
            .links
            .values()
            .filter(|link| **link == Link::Dialling)
            .count();
        self.outbound() - dialling < OUTBOUND_NEEDED
            || self.contacts.len() <= OUTBOUND_WANTED
            || self.seeks_from <= now
    }

    /// Returns the peer to dial although its back-off runs, for there is no connection at all.
    fn least_recently_tried(
        &self,
        now: Duration,
        is_refused: impl Fn(&PeerId) -> bool,
    ) -> Option<PeerId> {
        if !self.is_alone() || now.saturating_sub(self.last_dial) < ALONE_DIAL_EVERY {
            return None;
        }
        self.contacts
            .iter()
            .filter(|(peer, known)| self.is_open(peer, known) && !is_refused(peer))
            .min_by_key(|(peer, known)| (known.tried, known.rank, **peer))
            .map(|(peer, _)| *peer)
    }

    /// Says whether a peer could be dialled.
    fn is_open(&self, peer: &PeerId, known: &Known) -> bool {
        known.is_dialable
            && !self.links.contains_key(peer)
            && (known.occupants.is_empty() || !self.unoccupied(known).is_empty())
    }

    /// Returns the addresses to dial, without those at which a connected peer answered. That peer would
    /// take a second handshake as proof that the first connection is dead.
    fn unoccupied(&self, known: &Known) -> Vec<Multiaddr> {
        let mut addresses = known.addresses.for_dial(&self.rules);
        addresses.retain(|it| {
            !known
                .occupants
                .get(it)
                .is_some_and(|by| self.is_connected(by))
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

    fn refill(&mut self, now: Duration) {
        let gained = now.saturating_sub(self.refilled).as_secs() / DIAL_EVERY.as_secs();
        if gained > 0 || now < self.refilled {
            self.tokens = self
                .tokens
                .saturating_add(u32::try_from(gained).unwrap_or(u32::MAX))
                .min(DIALS_AT_ONCE);
            self.refilled = now;
        }
        // Once the start is over, the pace is even: what was not used is not saved up.
        if self.links.len() >= OUTBOUND_WANTED {
            self.tokens = self.tokens.min(1);
        }
    }

    fn outbound(&self) -> usize {
        self.links
            .values()
            .filter(|link| !matches!(link, Link::Inbound { .. }))
            .count()
    }

    fn longest_pause(&self, peer: &PeerId) -> u64 {
        // In a small network each peer is one that keeps us in it.
        let is_anchor = self.contacts.len() <= ANCHORS_MAX
            || self.contacts.get(peer).is_some_and(|known| known.is_anchor);
        if is_anchor {
            ANCHOR_PAUSE_MS_MAX
        } else {
            BACKOFF_MS_MAX
        }
    }

    /// Blocks of addresses in which no further anchor would be taken.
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

    /// Anchors that are away stay anchors: they are dialled again before others, until eight better
    /// ones stand.
    fn choose_anchors(&mut self, now: Duration) {
        let candidates: Vec<Candidate> = self
            .links
            .iter()
            .filter_map(|(peer, link)| self.candidate(now, *peer, *link))
            .collect();
        let chosen = anchors::choose(&candidates, &self.rules);
        let missing = ANCHORS_MAX.saturating_sub(chosen.len());
        let mut away: Vec<PeerId> = self
            .anchors()
            .map(|(peer, _)| peer)
            .filter(|peer| !chosen.contains(peer))
            .collect();
        away.retain(|peer| !candidates.iter().any(|candidate| candidate.peer == *peer));
        away.truncate(missing);
        for (peer, known) in &mut self.contacts {
            known.is_anchor = chosen.contains(peer) || away.contains(peer);
        }
    }

    fn candidate(&self, now: Duration, peer: PeerId, link: Link) -> Option<Candidate> {
        let known = self.contacts.get(&peer)?;
        let Link::Outbound {
            since,
            ip: Some(ip),
        } = link
        else {
            return None;
        };
        let held = known.held + now.saturating_sub(since);
        Some(Candidate {
            peer,
            ip,
            is_anchor: known.is_anchor,
            held_seconds: held.as_secs(),
        })
    }
}

/// Makes a pause last between half and all of its time.
fn jitter(entropy: u64) -> impl FnOnce(u64) -> u64 {
    move |pause| pause / 2 + entropy % (pause / 2 + 1)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::time::Duration;

    use libp2p::{Multiaddr, PeerId};

    use super::{AddressSource, Contact, DialEnd, DialFailure, Dialler};
    use crate::dial_rules::DialRules;
    use crate::test_peers::{UELZEN, numbered, peer};

    fn at(seconds: u64) -> Duration {
        Duration::from_secs(1_800_000_000 + seconds)
    }

    fn address(number: u64) -> Multiaddr {
        format!("/ip4/{}.10.0.1/tcp/4480", 80 + number)
            .parse()
            .unwrap()
    }

    #[test]
    fn configured_peers_are_dialled_first_and_silent_ones_last() {
        let mut dialler = Dialler::new(peer(UELZEN), DialRules::default(), at(0));
        dialler.learn(AddressSource::Entry, (1..=40).map(contact), || 0);
        dialler.learn(AddressSource::Entry, [contact(41)], || 1);
        dialler.learn(AddressSource::Settings, [contact(42)], || 2);
        dialler.set_silent((1..=40).map(numbered).collect());
        let dialled = [(); 3].map(|()| dialler.next(at(0), |_| false).unwrap().peer);
        assert_eq!(dialled[..2], [numbered(42), numbered(41)]);
    }

    fn contact(number: u64) -> Contact {
        Contact::of(
            &numbered(number).to_string(),
            [address(number).to_string().as_str()],
        )
        .unwrap()
    }

    fn dialler(contacts: u64) -> Dialler {
        let mut dialler = Dialler::new(peer(UELZEN), DialRules::default(), at(0));
        let mut drawn = 0;
        dialler.learn(AddressSource::Charter, (0..contacts).map(contact), || {
            drawn += 1;
            drawn
        });
        dialler
    }

    fn refused(number: u64) -> DialEnd {
        DialEnd::Failed(vec![(address(number), DialFailure::Refused)])
    }

    /// Lets so many seconds pass in which every dial is refused. Returns whom was dialled when.
    fn in_vain(dialler: &mut Dialler, seconds: std::ops::Range<u64>) -> Vec<(u64, PeerId)> {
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
    fn a_start_dials_eight_at_once_and_then_one_a_second() {
        let mut dialler = dialler(100);
        let begun = std::iter::from_fn(|| dialler.next(at(0), anyone)).count();
        assert_eq!(begun, 8);
        assert!(dialler.next(at(1), anyone).is_some());
        assert!(dialler.next(at(1), anyone).is_none());
        assert!(dialler.next(at(9), anyone).is_some());
        assert!(
            dialler.next(at(99), anyone).is_none(),
            "ten outbound links are wanted"
        );
    }

    #[test]
    fn nobody_is_dialled_twice_nor_ourselves_nor_the_refused_nor_the_connected() {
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
    fn a_failed_dial_waits_for_its_back_off() {
        let mut dialler = dialler(1);
        dialler.next(at(0), anyone).unwrap();
        dialler.failed(at(0), numbered(0), refused(0), || u64::MAX);
        assert!(dialler.next(at(2), anyone).is_none());
        assert!(dialler.next(at(6), anyone).is_some());
    }

    #[test]
    fn an_anchor_that_went_away_is_dialled_first() {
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
    fn strangers_of_one_block_come_after_everybody_else() {
        let mut dialler = Dialler::new(peer(UELZEN), DialRules::default(), at(0));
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
            "the one of another block"
        );
        assert!(
            dialler.next(at(0), anyone).is_some(),
            "then the crowd, rather than nobody"
        );
    }

    #[test]
    fn a_peer_without_a_place_is_asked_again_soon_only_by_who_needs_it() {
        let turned_away = |dialler: &mut Dialler, second, number| {
            dialler.connected(at(second), numbered(number), Some(&address(number)));
            dialler.disconnected(at(second), numbered(number), u64::MAX);
        };
        let mut dialler = dialler(3);
        for number in 0..3 {
            turned_away(&mut dialler, 0, number);
        }
        let again: Vec<_> = std::iter::from_fn(|| dialler.next(at(6), anyone)).collect();
        assert_eq!(again.len(), 3, "it has no connection at all");

        let mut dialler = self::dialler(4);
        for number in 0..3 {
            dialler.connected(at(0), numbered(number), Some(&address(number)));
        }
        turned_away(&mut dialler, 100, 3);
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
    fn a_node_with_the_connections_it_needs_does_not_rush_at_new_addresses() {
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
    fn peers_that_are_away_do_not_keep_a_node_from_trying_others() {
        let mut dialler = dialler(30);
        for number in 0..4 {
            dialler.connected(at(0), numbered(number), Some(&address(number)));
        }
        dialler.disconnected(at(100), numbered(0), u64::MAX);
        let dialled: std::collections::BTreeSet<_> = in_vain(&mut dialler, 100..400)
            .into_iter()
            .map(|(_, peer)| peer)
            .collect();
        assert!(dialled.len() > 10, "{dialled:?}");
    }

    #[test]
    fn anchors_survive_a_restart() {
        let mut dialler = dialler(30);
        dialler.restore_anchors([(numbered(29), Duration::from_secs(99))]);
        assert_eq!(dialler.next(at(0), anyone).unwrap().peer, numbered(29));
    }

    #[test]
    fn falls_back_to_the_charter_address() {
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
    fn a_new_address_ends_the_back_off_and_an_old_one_does_not() {
        let mut dialler = dialler(20);
        dialler.connected(at(0), numbered(19), None);
        in_vain(&mut dialler, 0..600);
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
    fn a_node_without_any_connection_tries_everybody_in_turn_for_ever_and_in_a_bounded_number() {
        let mut dialler = dialler(3);
        in_vain(&mut dialler, 0..100_000);
        let dialled = in_vain(&mut dialler, 100_000..100_060);
        assert!(
            (12..=18).contains(&dialled.len()),
            "one each five seconds and a few whose back-off is over: {dialled:?}"
        );
        for number in 0..3 {
            let last = dialled
                .iter()
                .rfind(|(_, peer)| *peer == numbered(number))
                .unwrap()
                .0;
            assert!(last >= 100_040, "{dialled:?}");
        }
        // Once somebody is reached, the others are tried at once: the fault may have been our own.
        let reached = dialler.next(at(100_065), anyone).unwrap();
        dialler.connected(at(100_065), reached.peer, Some(&reached.addresses[0]));
        let others: Vec<_> = std::iter::from_fn(|| dialler.next(at(100_070), anyone))
            .map(|dial| dial.peer)
            .collect();
        assert_eq!(others.len(), 2, "{others:?}");
    }

    #[test]
    fn a_dial_that_fails_after_the_peer_has_connected_counts_against_nobody() {
        let mut dialler = dialler(1);
        dialler.next(at(0), anyone).unwrap();
        dialler.connected(at(1), numbered(0), None);
        dialler.failed(at(2), numbered(0), refused(0), || u64::MAX);
        dialler.disconnected(at(3), numbered(0), 0);
        assert!(dialler.retry_at(&numbered(0)) <= at(3));
    }

    #[test]
    fn old_key_is_not_dialled_while_the_new_one_is_connected() {
        let mut dialler = dialler(1);
        dialler.next(at(0), anyone).unwrap();
        let answered = DialEnd::Answered {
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
    fn finds_a_new_key_at_the_charter_address() {
        let mut dialler = dialler(1);
        dialler.next(at(0), anyone).unwrap();
        let answered = DialEnd::Answered {
            address: address(0),
            by: Some(numbered(7)),
        };
        dialler.failed(at(0), numbered(0), answered.clone(), || 0);
        let dial = dialler.next(at(0), anyone).unwrap();
        assert_eq!((dial.peer, dial.addresses), (numbered(7), vec![address(0)]));

        // What an entry says is anybody's word: nobody is sent from there to whoever answers.
        let mut told = Dialler::new(peer(UELZEN), DialRules::default(), at(0));
        told.learn(AddressSource::Entry, [contact(0)], || 0);
        told.next(at(0), anyone).unwrap();
        told.failed(at(0), numbered(0), answered, || 0);
        assert_eq!(told.known().count(), 1);
    }

    #[test]
    fn why_nobody_is_reached_is_told_by_what_says_most() {
        let mut dialler = dialler(1);
        let quic: Multiaddr = "/ip4/80.10.0.1/udp/4480/quic-v1".parse().unwrap();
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
        let end = DialEnd::Failed(vec![
            (quic, DialFailure::TimedOut),
            (address(0), DialFailure::Refused),
        ]);
        dialler.failed(at(15), numbered(0), end, || 0);
        let mut told: Vec<_> = dialler
            .unreached()
            .into_iter()
            .map(|peer| (peer.peer, peer.address, peer.failure))
            .collect();
        assert_eq!(
            told.remove(0),
            (numbered(0), Some(address(0)), DialFailure::Refused)
        );
        assert!(told.contains(&(numbered(1), Some(private), DialFailure::NotAllowed)));
        assert!(told.contains(&(numbered(2), None, DialFailure::NoAddress)));
        dialler.connected(at(20), numbered(0), Some(&address(0)));
        assert_eq!(dialler.unreached().len(), 2);
    }
}
