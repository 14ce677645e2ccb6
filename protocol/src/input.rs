//! Events that the caller reports to the engine.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kreisnetz_catalog::{Admission, Chain, Conflict, Head};
use kreisnetz_identity::{Identity, PublisherId, Signed, Verified};

use crate::{NodeOwners, RequestId, SmallDelta};

/// Names a stream on which a peer waits for an answer; given by the driver.
#[derive(Clone, Copy, Debug, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub struct StreamToken(pub u64);

/// Something that happened outside of the engine.
#[derive(Debug)]
pub enum Input<P> {
    /// A connection to a peer that had none.
    Connected {
        /// The newly connected peer.
        peer: P,
        /// Whether we dialled; the one who dials greets.
        outbound: bool,
    },
    /// Which block of addresses a connected peer is in; peers of one block are taken for one
    /// stranger.
    Located {
        /// The connected peer.
        peer: P,
        /// A number of the block. 0 is none.
        block: u64,
    },
    /// The last connection to a peer is gone.
    Disconnected {
        /// The peer that is no longer connected.
        peer: P,
    },
    /// A gossip message.
    Gossip {
        /// Who passed it on.
        peer: P,
        /// Names the message for the verdict.
        token: u64,
        /// The message as received.
        bytes: Vec<u8>,
    },
    /// A peer opened a stream and sent its request.
    Requested {
        /// The peer that waits for the answer.
        peer: P,
        /// Where the answer goes.
        stream: StreamToken,
        /// The bytes of the request.
        request: Vec<u8>,
    },
    /// A frame of the answer to one of our requests.
    Received {
        /// The request that the frame answers.
        request: RequestId,
        /// The bytes of the frame.
        frame: Vec<u8>,
    },
    /// One of our requests will get no (further) frame.
    Failed {
        /// The request that gets no answer.
        request: RequestId,
        /// Whether it broke, timed out or was too large.
        failure: Failure,
    },
    /// The store has dealt with what [`Output::Store`](crate::Output::Store) asked for.
    Stored {
        /// The publisher of the catalog.
        publisher: PublisherId,
        /// How it went.
        outcome: StoreOutcome,
    },
    /// This node signed and stored a new head of its own.
    Published {
        /// The new head, as it was stored.
        head: Verified<Head>,
        /// What it changed, if that is little.
        change: Option<SmallDelta>,
    },
    /// The store has compared a head with those that it keeps; see
    /// [`Output::Examine`](crate::Output::Examine).
    Examined {
        /// The peer that sent the head.
        peer: P,
        /// The examined head.
        head: Box<Verified<Head>>,
        /// The conflict with a head in the history.
        conflict: Option<Box<Conflict>>,
        /// Whether it is under the own delegation, and this machine has neither signed nor merged it.
        is_unmerged: bool,
    },
    /// The store has dealt with [`Output::Merge`](crate::Output::Merge).
    Merged {
        /// The result.
        outcome: StoreOutcome,
    },
    /// The losing catalogs in the store have changed. They are offered to their publishers' nodes.
    Losers {
        /// The heads of all of them.
        heads: Vec<Signed<Head>>,
    },
    /// A catalog came by another way than from a peer, and is stored: out of a file.
    Imported {
        /// Its head.
        head: Verified<Head>,
    },
    /// An identity was stored that no peer brought.
    IdentityAdded {
        /// The new identity.
        identity: Arc<Identity>,
    },
    /// The members changed.
    AdmissionChanged {
        /// The members now.
        admission: Arc<Admission>,
    },
    /// The charter in force: at the start, and after each change is durable.
    CharterChanged {
        /// The current version and its ancestors.
        chain: Arc<Chain>,
    },
    /// The store has deleted the catalog of a blocked publisher or a former member.
    CatalogDeleted {
        /// The publisher of the catalog.
        publisher: PublisherId,
    },
    /// It became known which peers are nodes of which publishers.
    OwnersChanged {
        /// All that is known now.
        owners: NodeOwners<P>,
    },
    /// Members vouch for these publishers, or people here asked for them: peers are asked for the
    /// inceptions that are not known, and those that are known give way to no newcomer.
    IdentitiesWanted {
        /// Replaces the previous list. At most
        /// [`STRANGERS_WANTED_MAX`](crate::limits::STRANGERS_WANTED_MAX) are requested in one round.
        publishers: Vec<PublisherId>,
    },
    /// Somebody wants heads of others that witness a publisher's.
    WitnessesWanted {
        /// The publisher whose head is to be witnessed.
        publisher: PublisherId,
    },
    /// Something that these publishers offer is in use here; the nodes that their entries name are
    /// asked in every round, and what they publish is pulled before everything else.
    Followed {
        /// The nodes by publisher, in place of those told before.
        nodes: BTreeMap<PublisherId, BTreeSet<P>>,
    },
    /// A person or a peer's knowledge asks for a reconciliation with this peer now.
    ReconcileNow {
        /// The peer to compare with.
        peer: P,
    },
    /// Something was stored of which gossip could not tell: everybody connected is to compare with
    /// us soon.
    Unannounced,
    /// Whether catalogs are pulled from now on: not while the store has no room for them. What is
    /// wanted stays so.
    Intake {
        /// Whether they are.
        is_open: bool,
    },
    /// The time between two rounds of reconciliation changes.
    ReconcileEvery {
        /// Milliseconds from now on.
        millis: u64,
    },
    /// The deadline has come.
    DeadlineReached,
}

/// Why a request failed.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Failure {
    /// The stream could not be opened, or broke.
    Broken,
    /// Nothing came for too long.
    Timeout,
    /// A frame longer than allowed.
    TooLarge,
}

/// What became of a pulled catalog.
#[allow(
    clippy::large_enum_variant,
    reason = "one at a time, and the usual variant is the large one"
)]
#[derive(Clone, Debug)]
pub enum StoreOutcome {
    /// It is verified and durable.
    Stored(Verified<Head>),
    /// It was an own catalog, and the store has signed this head for the merged one.
    Repaired(Verified<Head>),
    /// The stored catalog stays.
    Superseded,
    /// The leaves do not give the root: the whole list may help.
    RootMismatch,
    /// It is not the catalog of its head: the sender's fault.
    BadCatalog,
    /// The bytes of an entry are missing. This is no offence: the sender's charter may block the entry.
    Incomplete,
    /// Our own fault; the driver has been told separately.
    Failed,
}
