//! Gossipsub configuration.
//!
//! Messages are anonymous and unsigned, because heads carry their own signature. A message is
//! forwarded only after the engine has validated it. Gossip is best-effort; reconciliation recovers
//! lost messages.

use std::collections::{HashMap, HashSet};
use std::time::Duration;

use kreisnetz_identity::{Digest, NetworkId};
use libp2p::gossipsub::{
    Behaviour, Config, ConfigBuilder, IdentTopic, MaxCountSubscriptionFilter, Message,
    MessageAuthenticity, MessageId, PeerScoreParams, PeerScoreThresholds, TopicHash,
    TopicScoreParams, ValidationMode, WhitelistSubscriptionFilter,
};

use super::limits::{CONNECTIONS_IN_MAX, CONNECTIONS_OUT_MAX};

pub const MESSAGE_BYTES_MAX: usize = kreisnetz_protocol::limits::GOSSIP_RECEIVED_BYTES_MAX;

/// Maximum protobuf overhead per message: topic name and lengths.
const FRAMING_BYTES_MAX: usize = 128;

/// Maximum size of a gossipsub RPC.
///
/// It includes some headroom, because gossipsub applies the limit to its whole read buffer. If the
/// buffer exceeds the limit, gossipsub silently drops the stream.
const RPC_BYTES_MAX: usize = MESSAGE_BYTES_MAX + 16 * 1024;

/// Maximum size of the control messages in one RPC.
const CONTROL_BYTES_MAX: usize = 16 * 1024;

/// Maximum number of message IDs in one IHAVE or IWANT. In a send queue, that many take about as much
/// memory as the largest head.
const IDS_SENT_MAX: usize = 256;

const ID_BYTES: usize = 20;

const _: () = assert!(
    IDS_SENT_MAX * (ID_BYTES + 2) + 256 <= CONTROL_BYTES_MAX,
    "our largest IHAVE must be within our own receive limit"
);

/// Maximum number of peers in the mesh. Most counties connect to the same few reachable nodes, and a
/// peer outside the mesh would have to wait for a heartbeat or a greeting.
const MESH_MAX: usize = (CONNECTIONS_IN_MAX + CONNECTIONS_OUT_MAX) as usize;

/// Maximum number of messages in the send queue for one peer. Each queue holds its own copies. What
/// does not fit is dropped, and the next greeting recovers it.
const QUEUE_MAX: usize = 12;

const _: () = assert!(
    MESH_MAX * QUEUE_MAX * kreisnetz_catalog::HEAD_BYTES_MAX <= 105 << 20,
    "full send queues must leave a node enough memory to accept guests"
);

/// How long a message may wait in a send queue. Through a slow tunnel, it waits for the file data before it.
/// This costs no memory, because [`QUEUE_MAX`] bounds the queue.
const QUEUED_MAX: Duration = Duration::from_secs(30);

const MESSAGES_PER_RPC_MAX: usize = 32;

/// How long gossipsub remembers a message to detect duplicates. A longer time would let untrusted
/// peers fill the cache.
const DUPLICATES_REMEMBERED: Duration = Duration::from_secs(120);

/// Number of heartbeats for which a message may wait for validation. A change waits up to two
/// seconds for the store, and the default of 5 leaves a loaded node too little room.
const VERDICT_HEARTBEATS: usize = 10;

/// How long the score of a disconnected peer is kept. The gossipsub default of one hour would let
/// an attacker fill our memory by reconnecting under new peer IDs.
const SCORES_KEPT: Duration = Duration::from_secs(60);

/// Gossipsub restricted to a whitelist of topics, for both local and remote subscriptions.
pub type Gossip = Behaviour<
    libp2p::gossipsub::IdentityTransform,
    MaxCountSubscriptionFilter<WhitelistSubscriptionFilter>,
>;

pub type Topic = IdentTopic;

/// Returns the only topic of a network.
pub fn topic(network: &NetworkId) -> Topic {
    let prefix: String = network.to_string().chars().take(16).collect();
    Topic::new(format!("kreisnetz/2/{prefix}/heads"))
}

/// The gossipsub configuration is invalid. Indicates a bug in this module.
#[derive(Debug, thiserror::Error)]
#[error("invalid gossipsub configuration: {0}")]
pub struct GossipError(String);

/// Builds gossipsub and subscribes to `topic`.
pub fn build(topic: &Topic) -> Result<Gossip, GossipError> {
    let config = config(topic).map_err(|error| GossipError(error.to_string()))?;
    let filter = MaxCountSubscriptionFilter {
        filter: WhitelistSubscriptionFilter(HashSet::from([topic.hash()])),
        max_subscribed_topics: 1,
        max_subscriptions_per_request: 1,
    };
    let mut gossip =
        Behaviour::new_with_subscription_filter(MessageAuthenticity::Anonymous, config, filter)
            .map_err(|error| GossipError(error.to_owned()))?;
    gossip
        .with_peer_score(score_params(topic), score_thresholds())
        .map_err(GossipError)?;
    gossip
        .subscribe(topic)
        .map_err(|error| GossipError(error.to_string()))?;
    Ok(gossip)
}

/// Returns the message ID: the first 20 bytes of SHA-256 over topic and data.
pub fn message_id(topic: &TopicHash, data: &[u8]) -> MessageId {
    let digest = Digest::of_parts(&[topic.as_str().as_bytes(), data]);
    MessageId::new(&digest.as_bytes()[..ID_BYTES])
}

fn config(topic: &Topic) -> Result<Config, libp2p::gossipsub::ConfigBuilderError> {
    let mut builder = ConfigBuilder::default();
    builder
        .validation_mode(ValidationMode::Anonymous)
        .validate_messages()
        .message_id_fn(|message: &Message| message_id(&message.topic, &message.data))
        .max_transmit_size(RPC_BYTES_MAX)
        .max_control_message_size(CONTROL_BYTES_MAX)
        .max_control_messages_sent(IDS_SENT_MAX)
        .max_publish_messages(MESSAGES_PER_RPC_MAX)
        .connection_handler_queue_len(QUEUE_MAX)
        .publish_queue_duration(QUEUED_MAX)
        .forward_queue_duration(QUEUED_MAX)
        // Never send IDONTWANT. gossipsub would send it to the whole mesh before we have validated
        // the message, through a second queue of 20,000 items that cannot be made shorter.
        .idontwant_message_size_threshold(usize::MAX)
        // A message arrives once from each peer in the mesh, so we ask only a few into it.
        .mesh_n(4)
        .mesh_n_low(3)
        .mesh_n_high(MESH_MAX)
        .mesh_outbound_min(2)
        .heartbeat_interval(Duration::from_secs(1))
        .history_length(VERDICT_HEARTBEATS)
        .duplicate_cache_time(DUPLICATES_REMEMBERED)
        .flood_publish(true);
    builder.max_transmit_size_for_topic(MESSAGE_BYTES_MAX + FRAMING_BYTES_MAX, topic.hash());
    builder.build()
}

/// Returns the peer scoring parameters for the gossip topic.
///
/// With these parameters, any peer is ignored after it sends two invalid messages.
fn topic_score() -> TopicScoreParams {
    TopicScoreParams {
        topic_weight: 1.0,
        // P1: 0.05 per minute in the mesh.
        time_in_mesh_weight: 0.05,
        time_in_mesh_quantum: Duration::from_secs(60),
        time_in_mesh_cap: 100.0,
        // P2: first deliveries.
        first_message_deliveries_weight: 1.0,
        first_message_deliveries_decay: 0.99,
        first_message_deliveries_cap: 20.0,
        // P3 and P3b are disabled because they penalise quiet topics.
        mesh_message_deliveries_weight: 0.0,
        mesh_failure_penalty_weight: 0.0,
        // P4: rejected messages, squared.
        invalid_message_deliveries_weight: -30.0,
        invalid_message_deliveries_decay: 0.97,
        ..TopicScoreParams::default()
    }
}

fn score_params(topic: &Topic) -> PeerScoreParams {
    PeerScoreParams {
        topics: HashMap::from([(topic.hash(), topic_score())]),
        topic_score_cap: 25.0,
        // P5: our reputation points, unscaled.
        app_specific_weight: 1.0,
        // P6 is disabled because counties share data centres and testnet nodes share one address.
        // The per-IP connection limit serves the same purpose.
        ip_colocation_factor_weight: 0.0,
        // P7 penalises a peer that sends GRAFT during back-off, or that advertises a message and
        // never delivers it.
        behaviour_penalty_weight: -10.0,
        behaviour_penalty_threshold: 6.0,
        behaviour_penalty_decay: 0.9,
        decay_interval: Duration::from_secs(1),
        retain_score: SCORES_KEPT,
        // Do not penalise peers on slow links.
        slow_peer_weight: 0.0,
        ..PeerScoreParams::default()
    }
}

fn score_thresholds() -> PeerScoreThresholds {
    PeerScoreThresholds {
        gossip_threshold: -10.0,
        publish_threshold: -50.0,
        graylist_threshold: -80.0,
        accept_px_threshold: 10.0,
        // Half the score of a useful peer. The default of 20 is close to our score cap.
        opportunistic_graft_threshold: 1.0,
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use libp2p::gossipsub::TopicHash;

    use super::{Topic, build, message_id};

    #[test]
    fn config_is_valid() {
        let topic = Topic::new("kreisnetz/2/00/heads");
        let gossip = build(&topic).unwrap();
        assert_eq!(gossip.topics().collect::<Vec<_>>(), [&topic.hash()]);
    }

    #[test]
    fn message_id_covers_topic_and_data() {
        let (ours, other) = (TopicHash::from_raw("ours"), TopicHash::from_raw("other"));
        assert_eq!(message_id(&ours, b"head"), message_id(&ours, b"head"));
        assert_ne!(message_id(&ours, b"head"), message_id(&ours, b"Head"));
        assert_ne!(message_id(&ours, b"head"), message_id(&other, b"head"));
        assert_eq!(message_id(&ours, b"head").0.len(), 20);
    }
}
