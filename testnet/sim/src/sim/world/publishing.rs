//! Models publishing: the store signs and commits in one transaction, then the change is
//! acknowledged and announced.

use std::sync::Arc;

use kreisnetz_catalog::{Change, Since};
use kreisnetz_identity::Verified;
use kreisnetz_protocol::Input;
use kreisnetz_protocol::limits::GOSSIP_MESSAGE_BYTES_MAX;

use super::World;
use super::recalling::RECALL;
use crate::sim::cast::NodeId;
use crate::sim::clock::{Micros, SECOND, moment};
use crate::sim::entries;
use crate::sim::event::Event;
use crate::sim::rng::SimRng;
use crate::sim::signed_catalog::{Draft, SignedCatalog};

/// Delay before retrying a change whose county has no catalog yet.
const WAIT: Micros = SECOND;
/// First ID for publications that are not in the scenario file.
const ADDITIONAL: u64 = 1 << 32;
/// Publication ID that is reserved for publishing a node's queued changes.
const DRAFTED: u64 = u64::MAX - 1;

impl World {
    /// Queues `changes` on a node. All queued changes are published together within one second.
    pub(super) fn submit(&mut self, node: NodeId, changes: impl IntoIterator<Item = Change>) {
        if self.node(node).drafts.is_none() {
            let at = self.now + self.rngs.peers.below(SECOND);
            self.plan(
                at,
                Event::Publish {
                    node,
                    number: DRAFTED,
                    measured: false,
                },
            );
        }
        self.node_mut(node)
            .drafts
            .get_or_insert_default()
            .extend(changes);
    }

    /// Schedules a random change on `node` at time `at`.
    pub(super) fn plan_change(&mut self, at: Micros, node: NodeId) {
        let number = ADDITIONAL + self.next_token();
        self.plan(
            at,
            Event::Publish {
                node,
                number,
                measured: false,
            },
        );
    }

    pub(super) fn publish(&mut self, node: NodeId, number: u64, measured: bool) {
        let county = self.cast.original(node);
        if !self.node(node).is_up() {
            if number > 0 {
                self.unpublished += 1;
            }
        } else if number > 0 && self.node(node).store.catalog(county).is_none() {
            self.plan(
                self.now + WAIT,
                Event::Publish {
                    node,
                    number,
                    measured,
                },
            );
        } else {
            let at = self.when_durable(node);
            let run = self.node(node).run;
            self.plan(
                at,
                Event::Published {
                    node,
                    run,
                    number,
                    measured,
                },
            );
        }
    }

    /// Builds the content of a publication. Random choices depend only on the seed, the county and
    /// the publication's `number`.
    fn draft(&mut self, node: NodeId, number: u64, held: Option<&SignedCatalog>) -> Draft {
        let name = self.cast.name(node);
        let mut rng = SimRng::of(self.seed, &format!("{name} {number}"));
        let changes = match held {
            None => entries::first(self.scenario.entries),
            Some(_) if number == DRAFTED => self.node_mut(node).drafts.take().unwrap_or_default(),
            Some(_) if number == RECALL => entries::recall().into_iter().collect(),
            Some(held) => {
                let title = entries::title(number, self.scenario.entry_bytes);
                entries::change(&held.leaves, &mut rng, &title, self.scenario.erasures)
                    .into_iter()
                    .collect()
            }
        };
        Draft {
            changes,
            issued: moment(self.now, self.node(node).skew).wall,
        }
    }

    /// Signs and commits a publication, then announces it.
    pub(super) fn publication_committed(
        &mut self,
        node: NodeId,
        run: u32,
        number: u64,
        measured: bool,
    ) {
        if !self.is_running(node, run) {
            return;
        }
        let Some(signer) = self.node(node).signer.clone() else {
            return;
        };

        let county = self.cast.original(node);
        let before = self.node(node).store.catalog(county).cloned();
        let draft = self.draft(node, number, before.as_deref());
        let Ok(held) = SignedCatalog::sign(&signer, before.as_deref(), draft) else {
            self.unpublished += 1;
            return;
        };

        let held = self.keep_signed(node, held);
        self.convergence.disturbed(self.now);
        if measured {
            self.propagation.published(county, held.head.seq, self.now);
        }

        let has_crashed = self.step_towards_crash(node);
        if self.scenario.forks()
            && let Some(before) = &before
        {
            self.acknowledged
                .published(county, &before.leaves, &held.leaves, !has_crashed);
        } else if !has_crashed && !self.cast.is_false(county) {
            self.checker.acknowledge(county, held.rank());
        }
        if has_crashed {
            return;
        }

        self.take_snapshot(node);
        let change = before.and_then(|before| {
            self.small_delta(&held, Since::Seq(before.head.seq), GOSSIP_MESSAGE_BYTES_MAX)
        });
        let head = Verified::clone(&held.head);
        self.feed(node, Input::Published { head, change });
        if number == RECALL {
            self.recall_signed(held.head.seq);
        }
    }

    /// Stores a catalog that the node has just signed.
    pub(super) fn keep_signed(
        &mut self,
        node: NodeId,
        signed: SignedCatalog,
    ) -> Arc<SignedCatalog> {
        let county = self.cast.original(node);
        let signed = self.catalog_cache.add(signed);
        if !self.cast.is_false(county) {
            self.convergence.signed(county, signed.rank());
        }
        self.record_activity(node, "signed a head");
        self.node_mut(node).store.mark_merged(signed.head.digest());
        self.keep(node, county, Arc::clone(&signed));
        signed
    }
}
