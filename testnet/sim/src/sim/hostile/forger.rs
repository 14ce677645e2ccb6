//! A peer that forges heads with other publishers' current or former signing keys.

use std::collections::BTreeMap;
use std::sync::Arc;

use kreisnetz_catalog::{FrontierItem, Leaf, Since, fingerprint};
use kreisnetz_identity::{Digest, PublisherId, Signer, Timestamp};
use kreisnetz_protocol::limits::{HEADS_BURST, HELLOS_PER_TEN_SECONDS, LISTS_PER_TEN_SECONDS};
use kreisnetz_protocol::{Hello, Request, Response, ResponseFrames};

use super::{Action, Adversary, AttackContext, Reply, endless};
use crate::sim::cast::NodeId;
use crate::sim::clock::{Micros, SECOND, moment};
use crate::sim::entries;
use crate::sim::signed_catalog::SignedCatalog;

/// Minimum and maximum time between two attacks.
const PAUSE: (Micros, Micros) = (SECOND, 20 * SECOND);
/// Entry size for [`Attack::Intake`].
const LARGE_BYTES: usize = 30_000;

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
enum Attack {
    /// Signs a head with the maximum sequence number.
    MaxSeq,
    /// Signs more successive heads than the rate limit allows.
    Burst,
    /// Claims to have a catalog signed with a newer key.
    ClaimEpoch,
    /// Signs many heads with the same sequence number.
    EqualNumbers,
    /// Publishes a large entry to use up the victim's download quota.
    Intake,
    /// Sends more requests than the quotas of its peer id allow.
    Requests,
    /// Announces a catalog but never serves its content.
    Withhold,
    /// Erases every entry.
    WithdrawAll,
}

impl Attack {
    const ALL: [Self; 8] = [
        Self::MaxSeq,
        Self::Burst,
        Self::ClaimEpoch,
        Self::EqualNumbers,
        Self::Intake,
        Self::Requests,
        Self::Withhold,
        Self::WithdrawAll,
    ];
}

/// A hostile peer that runs all forgery attacks in random order.
#[derive(Debug)]
pub(crate) struct Forger {
    keys: Vec<Arc<Signer>>,
    /// Attacks that remain in this round.
    planned: Vec<Attack>,
    next: Micros,
    /// The highest-ranked forged catalog of each victim.
    served: BTreeMap<PublisherId, Arc<SignedCatalog>>,
    /// The forged frontier that is sent to peers.
    claimed: BTreeMap<PublisherId, FrontierItem>,
    by_digest: BTreeMap<Digest, Arc<SignedCatalog>>,
}

impl Forger {
    pub(crate) fn new(keys: Vec<Arc<Signer>>) -> Self {
        Self {
            keys,
            planned: Vec::new(),
            next: 0,
            served: BTreeMap::new(),
            claimed: BTreeMap::new(),
            by_digest: BTreeMap::new(),
        }
    }

    /// Signs the heads of an attack and returns them in the order in which they are sent.
    fn forge(
        &mut self,
        context: &mut AttackContext<'_>,
        key: &Signer,
        attack: Attack,
    ) -> Vec<Vec<u8>> {
        let genuine = context.cast.number(&key.publisher());
        let genuine = genuine.and_then(|victim| context.store.catalog(victim));
        let Some(mut base) = self.served.get(&key.publisher()).or(genuine).cloned() else {
            return Vec::new();
        };

        if attack == Attack::ClaimEpoch {
            let mut claim = FrontierItem::from_head(&base.head);
            claim.rank.epoch = u64::MAX;
            self.claimed.insert(key.publisher(), claim);
            return Vec::new();
        }

        let count = match attack {
            Attack::Burst | Attack::EqualNumbers => HEADS_BURST + 1,
            _ => 1,
        };
        let mut heads = Vec::new();
        for _ in 0..count {
            let Some(forged) = forgery(context, key, &base, attack) else {
                continue;
            };
            let forged = context.catalog_cache.add(forged);
            context.check.insert(&forged.head);
            heads.push(forged.head.bytes().to_vec());
            self.claimed
                .insert(key.publisher(), FrontierItem::from_head(&forged.head));
            if attack == Attack::Withhold {
                continue;
            }

            self.by_digest
                .insert(forged.head.digest(), Arc::clone(&forged));
            let served = self.served.get(&key.publisher());
            if served.is_none_or(|served| served.rank() < forged.rank()) {
                self.served.insert(key.publisher(), Arc::clone(&forged));
            }
            if attack == Attack::Burst {
                base = forged;
            }
        }
        heads
    }

    fn hello(&self, context: &AttackContext<'_>) -> Hello {
        Hello {
            network: Hello::network_prefix(&context.cast.network),
            fingerprint: fingerprint(self.claimed.values()),
            count: self.claimed.len() as u64,
            charter: None,
        }
    }

    fn frontier(&self) -> Vec<Vec<u8>> {
        let items: Vec<FrontierItem> = self.claimed.values().copied().collect();
        ResponseFrames::frontier(&items)
    }

    /// Answers a catalog request with `forged`. If that is `None`, randomly either stalls or
    /// reports the catalog as absent.
    fn serve(
        context: &mut AttackContext<'_>,
        publisher: &PublisherId,
        forged: Option<&Arc<SignedCatalog>>,
    ) -> Reply {
        if let Some(forged) = forged {
            let respond = context.catalog_cache.serve(forged, Since::Start);
            return Reply::at_once(respond.frames.iter().map(|frame| frame.to_vec()).collect());
        }
        let stalls = context.rng.below(2) == 0;
        if stalls && let Some(reply) = endless::stall(context, publisher) {
            return reply;
        }
        Reply::at_once(ResponseFrames::absent())
    }
}

impl Adversary for Forger {
    fn act(&mut self, context: &mut AttackContext<'_>) -> Vec<Action> {
        if context.now < self.next || context.peers.is_empty() {
            return Vec::new();
        }
        self.next = context.now + context.rng.between(PAUSE);

        if self.planned.is_empty() {
            self.planned = context.rng.draw(&Attack::ALL, Attack::ALL.len());
        }
        let key = context.rng.pick(&self.keys).cloned();
        let Some((attack, key)) = self.planned.pop().zip(key) else {
            return Vec::new();
        };

        let (heads, requests) = if attack == Attack::Requests {
            let hello = Request::Hello(self.hello(context)).encode();
            let hellos = vec![hello; HELLOS_PER_TEN_SECONDS as usize];
            let lists = vec![Request::Frontier.encode(); LISTS_PER_TEN_SECONDS as usize + 2];
            (Vec::new(), [hellos, lists].concat())
        } else {
            let heads = self.forge(context, &key, attack);
            (heads, vec![Request::Hello(self.hello(context)).encode()])
        };

        let mut acts = Vec::new();
        for to in context.peers.iter().copied() {
            let gossip = heads.iter().cloned();
            acts.extend(gossip.map(|bytes| Action::Gossip { to, bytes }));
            acts.extend(
                requests
                    .iter()
                    .cloned()
                    .map(|bytes| Action::Request { to, bytes }),
            );

            let is_victim = context.cast.publisher(to) == key.publisher();
            if is_victim && let Some(head) = heads.first() {
                let bytes = Request::Offer(head.clone()).encode();
                acts.push(Action::Request { to, bytes });
            }
        }
        acts
    }

    fn respond(
        &mut self,
        context: &mut AttackContext<'_>,
        _peer: NodeId,
        request: &Request,
    ) -> Option<Reply> {
        Some(match request {
            Request::Hello(_) => {
                Reply::at_once(vec![Response::Hello(self.hello(context)).encode()])
            }
            Request::Frontier | Request::Fingerprints => Reply::at_once(self.frontier()),
            Request::Delta { publisher, since } => {
                let forged = self.served.get(publisher);
                let forged = forged.filter(|forged| Some(forged.rank()) > *since);
                Self::serve(context, publisher, forged)
            }
            Request::Loser { publisher, head } => {
                Self::serve(context, publisher, self.by_digest.get(head))
            }
            _ => return None,
        })
    }
}

/// Signs a forged head that follows `base`.
fn forgery(
    context: &mut AttackContext<'_>,
    key: &Signer,
    base: &SignedCatalog,
    attack: Attack,
) -> Option<SignedCatalog> {
    let seq = match attack {
        Attack::MaxSeq => u64::MAX,
        Attack::Withhold => base.head.seq.saturating_add(1_000),
        _ => base.head.seq.saturating_add(1),
    };

    let mut leaves: BTreeMap<_, _> = base
        .leaves
        .iter()
        .map(|leaf| (leaf.slug().clone(), leaf.clone()))
        .collect();
    let mut stored = base.entries.clone();
    if attack == Attack::WithdrawAll {
        for (slug, leaf) in &mut leaves {
            let reason = entries::ERASURE.into();
            *leaf = Leaf::withdrawn(slug.clone(), entries::KIND.into(), seq, reason);
        }
    } else {
        let slug = entries::slug(context.rng.below(leaves.len() as u64 + 1))?;
        let padding = if attack == Attack::Intake {
            LARGE_BYTES
        } else {
            0
        };
        let title = format!("forged {} {}", context.rng.number(), "x".repeat(padding));
        let entry = entries::encode(&slug, &title);
        let leaf = Leaf::live(slug.clone(), entries::KIND.into(), seq, &entry);
        leaves.insert(slug, leaf);
        stored.insert(Digest::of(&entry), entry.into());
    }

    let now = moment(context.now, 0).wall.as_seconds();
    let issued = Timestamp::from_seconds(*context.rng.pick(&[0, now, u64::MAX])?);
    let leaves = leaves.into_values().collect();
    SignedCatalog::forge(key, (seq, base.head.digest()), issued, leaves, stored)
}
