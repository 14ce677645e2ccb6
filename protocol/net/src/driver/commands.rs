//! Handles commands from the rest of the node.

use std::time::Duration;

use kreisnetz_address::Contact;
use kreisnetz_catalog::Membership;
use kreisnetz_protocol::{Input, SyncCommand, View};
use libp2p::PeerId;
use libp2p::swarm::DialError;

use super::Driver;
use super::files::Waiting;
use crate::addresses::AddressSource;
use crate::dial_failure::DialFailure;
use crate::dialler::Dialler;
use crate::handle::{Command, NetworkStatus, PeerReport, SyncReport};
use crate::reputation::POINTS_MIN;
use crate::swarm::DialRefused;

/// Tells the dialler which peers are the nodes of members, and which no longer are.
pub(super) fn set_members(
    dialler: &mut Dialler,
    view: &View<PeerId>,
    now: Duration,
    mut entropy: impl FnMut() -> u64,
) {
    // The charter goes on naming the peer id that a trustee had before its recovery.
    for trustee in view.charter.iter().flat_map(|charter| &charter.trustees) {
        let contacts = trustee
            .addresses
            .iter()
            .flat_map(|address| Contact::parse(address));
        dialler.remember_owners(contacts.map(|contact| (contact.peer(), trustee.publisher())));
    }
    dialler.set_owners(view.owners.first_owners(), &mut entropy);
    dialler.find_former(
        now,
        |id| view.admission.membership(id) == Membership::Blocked,
        entropy,
    );
}

impl Driver {
    /// Executes a command. The reply is discarded if the caller has stopped waiting.
    pub(super) fn command(&mut self, command: Command) {
        match command {
            Command::Published { head, change, done } => {
                self.feed(Input::Published {
                    head: *head,
                    change,
                });
                let _ = done.send(());
            }
            Command::View { view, done } => {
                let members = view.owners.first_owners();
                self.swarm.behaviour_mut().set_members(members);
                self.peers
                    .set_owners(&view.owners, self.clocks.waiting.now());
                set_members(
                    &mut self.dialler,
                    &view,
                    self.clocks.waiting.now(),
                    &mut self.entropy,
                );
                self.refresh_anchors();
                self.feed(Input::View(view));
                let _ = done.send(());
            }
            Command::Learn {
                source,
                contacts,
                done,
            } => {
                self.dialler.replace(source, contacts, &mut self.entropy);
                self.refresh_anchors();
                let _ = done.send(());
            }
            Command::SetSilent { peers, done } => {
                self.dialler.set_silent(peers);
                let _ = done.send(());
            }
            Command::ReconcileNow { reply } => drop(reply.send(self.reconcile_now())),
            Command::Sync { command, reply } => drop(reply.send(self.sync(command))),
            Command::Dial { contact, reply } => drop(reply.send(self.dial_by_hand(&contact))),
            Command::Connect { contact, reply } => {
                let _ = reply.send(self.visit(contact.peer(), contact.addresses()));
            }
            Command::Refuse { peer, done } => {
                self.swarm
                    .behaviour_mut()
                    .penalise(peer, POINTS_MIN.abs() as u32);
                let _ = done.send(());
            }
            Command::OpenFiles { peer, reply } => self.open_files(peer, reply),
            Command::OpenSync { peer, reply } => self.open_sync(peer, reply),
            Command::Offended {
                peer,
                offence,
                done,
            } => {
                self.offended(peer, offence);
                let _ = done.send(());
            }
            Command::Pardon { peer, done } => {
                self.swarm.behaviour_mut().pardon(&peer);
                let _ = done.send(());
            }
            Command::Peers { reply } => drop(reply.send(self.report())),
            Command::Status { reply } => drop(reply.send(self.status())),
            Command::Heard { publisher, reply } => drop(reply.send(self.arrivals.of(&publisher))),
            Command::Memory { reply } => drop(reply.send(self.memory())),
        }
    }

    fn open_sync(&mut self, peer: PeerId, reply: Waiting) {
        match self.swarm.behaviour_mut().streams.open(peer) {
            Ok(id) => drop(self.opening_direct.insert(id, reply)),
            Err(error) => drop(reply.send(Err(error))),
        }
    }

    fn sync(&mut self, command: Option<SyncCommand>) -> SyncReport {
        if command == Some(SyncCommand::Start) {
            self.dialler.retry_if_alone();
        }
        if let Some(command) = command {
            self.feed(Input::Sync(command));
        }
        self.dial_due_peers();

        let limits = &self.swarm.behaviour().limits;
        SyncReport {
            status: self.engine.sync_status(),
            is_dialling: self.dialler.is_busy(|peer| limits.is_banned(peer)),
        }
    }

    fn reconcile_now(&mut self) -> usize {
        let peers: Vec<PeerId> = self.peers.connected_peers().collect();
        for peer in &peers {
            self.feed(Input::ReconcileNow { peer: *peer });
        }
        peers.len()
    }

    /// Dials a peer at the operator's request, using only the addresses in `contact`.
    fn dial_by_hand(&mut self, contact: &Contact) -> Result<(), DialFailure> {
        let peer = contact.peer();
        self.dialler
            .learn(AddressSource::ByHand, [contact.clone()], &mut self.entropy);
        match self.dial(peer, contact.addresses()) {
            Ok(()) => self.visit_begun(peer),
            // Already connected or being dialled.
            Err(DialRefused::Swarm(DialError::DialPeerConditionFalse(_))) => {}
            Err(error) => return Err(DialFailure::from(&error)),
        }
        Ok(())
    }

    fn status(&self) -> NetworkStatus {
        NetworkStatus {
            connected: self.peers.connected_peers().count(),
            known: self.dialler.known().count(),
            guests: self.swarm.behaviour().limits.guests().count(),
            publishers: self.engine.frontier().len(),
            lag: self.engine.lag(),
            left_out: self.engine.left_out(),
            behind: self.engine.behind(),
            awaited: self.engine.awaited(),
            on_other_charter: self.engine.on_other_charter(),
            is_short_of_memory: self.swarm.behaviour().limits.is_short_of_memory(),
            is_short_of_slots: self.swarm.behaviour().limits.is_short_of_slots(),
            turned_away: self.swarm.behaviour().limits.turned_away,
            clock: self.engine.clock_difference(),
            listening: self.swarm.listeners().cloned().collect(),
            reconciled_at: self.peers.reconciled_at(),
            traffic: self.swarm.behaviour().traffic().figures(),
            alone_for: self.peers.alone_for(self.clocks.waiting.now()),
            unreached: self.dialler.unreached(),
            proxy: self.rules.proxy().address().map(str::to_owned),
        }
    }

    fn report(&self) -> Vec<PeerReport> {
        self.peers
            .report(&self.dialler, self.swarm.behaviour(), &self.clocks)
    }
}
