//! Decides which nodes are asked for files, in which order, and collects their answers.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use futures::StreamExt;
use futures::stream::FuturesUnordered;
use kreisnetz_api::FetchProgress;
use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{Value, msg};
use kreisnetz_identity::PublisherId;
use kreisnetz_replica::files::AssetFiles;
use tokio::sync::watch;
use tokio::time::sleep;

use super::keepers::{FIRST_KEEPERS, keepers_of};
use super::lanes::Urgency;
use super::peers::{Holder, Peers};
use super::session::{Answer, FileStream, Streams};

/// How long to wait for a holder's answer before also asking the next one.
const HEDGE_DELAY: Duration = Duration::from_secs(1);
/// Maximum number of holders that are asked at once. Each answer can be a manifest.
const IN_FLIGHT_MAX: usize = 8;
/// Maximum number of members that a failure names. A node asks all its neighbours, and may have
/// hundreds.
const NAMED_MAX: usize = 16;

/// A holder that has answered, and the stream on which it can be asked for files.
pub(super) type Sender = (Holder, FileStream);

/// Whom a [`Search`] may dial. Anybody can publish files that nobody has, so background work must
/// not make every node dial every other.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) enum Dials {
    Nobody,
    /// The first keepers, the adopters and the publisher.
    Few,
    /// Only a user's request dials everybody.
    All,
}

/// The search for nodes that have the files of one asset.
pub(super) struct Search<'a> {
    peers: &'a Peers,
    streams: &'a Streams,
    pub(super) asset: &'a AssetFiles,
    dials: Dials,
    /// Also names who is asked, since a client may stop waiting before the fetch fails.
    pub(super) progress: watch::Sender<FetchProgress>,
    /// The latest answer of each member.
    answers: Mutex<BTreeMap<PublisherId, Answer<()>>>,
}

impl<'a> Search<'a> {
    pub(super) fn new(
        peers: &'a Peers,
        streams: &'a Streams,
        asset: &'a AssetFiles,
        dials: Dials,
    ) -> Self {
        Self {
            peers,
            streams,
            asset,
            dials,
            progress: watch::Sender::default(),
            answers: Mutex::default(),
        }
    }

    pub(super) const fn urgency(&self) -> Urgency {
        match self.dials {
            Dials::All => Urgency::User,
            Dials::Few | Dials::Nobody => Urgency::Background,
        }
    }

    /// Opens a stream to `holder`, or records that it is busy.
    pub(super) async fn open(&self, holder: &Holder) -> Option<FileStream> {
        match self.streams.open(&holder.contact, self.urgency()).await {
            Some(Answer::Has(stream)) => Some(stream),
            Some(other) => self.record(holder, other),
            None => {
                // It is no longer busy, but gone.
                let mut answers = self.answers();
                answers.retain(|id, answer| *id != holder.publisher || *answer != Answer::Busy);
                None
            }
        }
    }

    /// Returns the nodes of the keepers, the adopters and the publisher, the connected ones first.
    pub(super) async fn likely_holders(&self) -> Vec<Holder> {
        self.take_likely(&mut self.peers.reachable_nodes().await)
    }

    /// Returns the likely holders, followed by the other connected nodes.
    pub(super) async fn all_holders(&self) -> Vec<Holder> {
        let mut nodes = self.peers.reachable_nodes().await;
        let mut holders = self.take_likely(&mut nodes);
        holders.extend(
            nodes
                .into_values()
                .flatten()
                .filter(|node| node.is_connected),
        );

        let asked = self.names(holders.iter().map(|holder| holder.publisher));
        if !asked.is_empty() {
            self.progress.send_modify(|progress| progress.asked = asked);
        }
        holders
    }

    fn take_likely(&self, nodes: &mut BTreeMap<PublisherId, Vec<Holder>>) -> Vec<Holder> {
        let keepers = keepers_of(self.asset, &self.peers.candidates());
        let keepers: Vec<PublisherId> = keepers.iter().map(|keeper| keeper.member).collect();
        let mut users = self.peers.adopters(self.asset);
        users.push(self.asset.entry_key.publisher);

        let mut holders = Vec::new();
        for (rank, member) in keepers.iter().chain(&users).enumerate() {
            let may_dial = match self.dials {
                Dials::Nobody => false,
                Dials::Few => rank < FIRST_KEEPERS || users.contains(member),
                Dials::All => true,
            };
            let of_member = nodes.remove(member).unwrap_or_default();
            holders.extend(
                of_member
                    .into_iter()
                    .filter(|node| node.is_connected || may_dial),
            );
        }
        holders.sort_by_key(|holder| !holder.is_connected);
        holders
    }

    /// Records the answer of `holder`, and returns what it has.
    pub(super) fn record<T>(&self, holder: &Holder, answer: Answer<T>) -> Option<T> {
        let (kind, held) = match answer {
            Answer::Has(held) => (Answer::Has(()), Some(held)),
            Answer::Lacks => (Answer::Lacks, None),
            Answer::NoRoom => (Answer::NoRoom, None),
            Answer::Busy => {
                tracing::debug!(peer = %holder.contact.peer(), "holder is busy");
                (Answer::Busy, None)
            }
        };
        let mut answers = self.answers();
        answers.insert(holder.publisher, kind);

        let full = answers
            .iter()
            .filter(|(_, answer)| **answer == Answer::NoRoom);
        let names = self.names(full.map(|(member, _)| *member));
        self.progress
            .send_modify(|progress| progress.without_room = names);
        held
    }

    /// Whether waiting is pointless, because no keeper with an address that has answered has room.
    pub(super) fn is_refused(&self) -> bool {
        let mut keepers = keepers_of(self.asset, &self.peers.candidates());
        let answers = self.answers();
        keepers.retain(|keeper| keeper.has_address && answers.contains_key(&keeper.member));
        !keepers.is_empty()
            && keepers
                .iter()
                .all(|keeper| answers[&keeper.member] == Answer::NoRoom)
    }

    /// Returns the names of the members whose latest answer was that they are busy.
    pub(super) fn busy(&self) -> Vec<String> {
        let answers = self.answers();
        let busy = answers
            .iter()
            .filter(|(_, answer)| **answer == Answer::Busy);
        self.names(busy.map(|(member, _)| *member))
    }

    /// Returns the failure for files of which nobody has sent anything.
    pub(super) fn no_holder(&self) -> Failure {
        let busy = self.busy();
        if !busy.is_empty() {
            return failure!("error-node_busy-holders", names = Value::list(&busy));
        }
        let progress = self.progress.borrow();
        if progress.asked.is_empty() {
            return ErrorCode::NoHolder.into();
        }
        progress.failure(ErrorCode::NoHolder, msg!("error-no_holder-undelivered"))
    }

    fn answers(&self) -> MutexGuard<'_, BTreeMap<PublisherId, Answer<()>>> {
        self.answers.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn names(&self, members: impl Iterator<Item = PublisherId>) -> Vec<String> {
        let mut seen = BTreeSet::new();
        let mut distinct = members.filter(|member| seen.insert(*member));
        let named = distinct.by_ref().take(NAMED_MAX);
        let mut names: Vec<String> = named.map(|member| self.peers.slug_of(&member)).collect();
        if distinct.next().is_some() {
            names.push("…".to_owned());
        }
        names
    }
}

/// Asks `holders` in order, and returns the first for which `ask` returns `Some`. Removes those that
/// have answered or failed, so that another call continues with the rest.
pub(super) async fn first_answer<T, F: Future<Output = Option<T>>>(
    holders: &mut Vec<Holder>,
    ask: impl Fn(Holder) -> F,
) -> Option<(Holder, T)> {
    let mut remaining = holders.clone().into_iter();
    let mut pending = FuturesUnordered::new();
    loop {
        if let Some(holder) = remaining.next() {
            let answer = ask(holder.clone());
            pending.push(async move { (holder, answer.await) });
        }
        let (holder, answer) = tokio::select! {
            Some(answered) = pending.next() => answered,
            () = sleep(HEDGE_DELAY), if remaining.len() > 0 && pending.len() < IN_FLIGHT_MAX => continue,
            else => return None,
        };

        holders.retain(|other| other.contact.peer() != holder.contact.peer());
        if let Some(answer) = answer {
            return Some((holder, answer));
        }
    }
}
