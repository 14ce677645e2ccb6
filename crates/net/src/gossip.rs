//! Gossipsub with every number set by hand.
//!
//! Messages carry neither sender nor signature of their own: heads sign themselves. Nothing is
//! forwarded before the engine's verdict. A hint only; what gossip loses, reconcile brings.

use std::collections::{HashMap, HashSet};
use std::time::Duration;

use kreisnetz_identity::{Digest, NetworkId};
use libp2p::gossipsub::{
    Behaviour, Config, ConfigBuilder, IdentTopic, MaxCountSubscriptionFilter, Message,
    MessageAuthenticity, MessageId, PeerScoreParams, PeerScoreThresholds, TopicHash,
    TopicScoreParams, ValidationMode, WhitelistSubscriptionFilter,
};

/// Bytes of one gossiped message.
pub const MESSAGE_BYTES_MAX: usize = kreisnetz_protocol::limits::GOSSIP_RECEIVED_BYTES_MAX;

/// Bytes of protobuf around a message: topic name and lengths.
const FRAMING_BYTES_MAX: usize = 128;

/// Bytes of one RPC. gossipsub compares this with its whole read buffer of 8 KiB steps, not with
/// one message, and drops the stream without an error if the buffer is larger.
const RPC_BYTES_MAX: usize = MESSAGE_BYTES_MAX + 16 * 1024;

/// Bytes of the control messages in one RPC.
const CONTROL_BYTES_MAX: usize = 16 * 1024;

/// Message ids in one IHAVE. The default of 5,000 makes one that the receiver refuses.
const IDS_SENT_MAX: usize = 600;

/// Bytes of a message id.
const ID_BYTES: usize = 20;

const _: () = assert!(
    IDS_SENT_MAX * (ID_BYTES + 2) + 256 <= CONTROL_BYTES_MAX,
    "the longest IHAVE we send is one that we would take"
);

/// Messages waiting for one slow peer; 3.5 MiB of changes, or 16 MiB of the largest heads.
const QUEUE_MAX: usize = 1024;

/// Messages taken from one RPC.
const MESSAGES_PER_RPC_MAX: usize = 32;

/// A message is not taken twice within this time. Later the engine knows it for an old one; a
/// longer memory is one that strangers fill.
const DUPLICATES_REMEMBERED: Duration = Duration::from_secs(120);

/// A message waits this many heartbeats for its verdict. The default of 5 is too short for the head
/// of a county that is new here: it is passed on once its identity and catalog are fetched, and a
/// busy machine takes longer for those. What is judged leaves the memory at once, so only held
/// verdicts keep messages.
pub const VERDICT_HEARTBEATS: usize = 60;

/// Scores of a disconnected peer are kept no longer than P4 takes to fade; the memory is our
/// standing. The default hour would let a stream of new keys fill it.
const SCORES_KEPT: Duration = Duration::from_secs(60);

/// Our gossipsub: topics outside the list cannot be subscribed, by us or by anybody.
pub type Gossip = Behaviour<
    libp2p::gossipsub::IdentityTransform,
    MaxCountSubscriptionFilter<WhitelistSubscriptionFilter>,
>;

/// A gossip topic.
pub type Topic = IdentTopic;

/// Returns the only topic of a network.
pub fn topic(network: &NetworkId) -> Topic {
    let prefix: String = network.to_string().chars().take(16).collect();
    Topic::new(format!("kreisnetz/1/{prefix}/heads"))
}

/// gossipsub refused its settings: a fault of this file, found at the first start.
#[derive(Debug, thiserror::Error)]
#[error("gossipsub refused its settings: {0}")]
pub struct GossipError(String);

/// Builds gossipsub for a network's topic and subscribes to it.
///
/// # Errors
///
/// Never with the settings of this file; a test says so.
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

/// Returns the id of a message: 20 bytes of SHA-256 over topic and data, so that a message sent
/// again is none.
pub fn message_id(topic: &TopicHash, data: &[u8]) -> MessageId {
    MessageId::new(&Digest::of_parts(&[topic.as_str().as_bytes(), data]).as_bytes()[..ID_BYTES])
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
        .idontwant_message_size_threshold(kreisnetz_protocol::limits::DECLINED_ABOVE_BYTES)
        .mesh_n(6)
        .mesh_n_low(4)
        .mesh_n_high(12)
        .mesh_outbound_min(2)
        .heartbeat_interval(Duration::from_secs(1))
        .history_length(VERDICT_HEARTBEATS)
        .duplicate_cache_time(DUPLICATES_REMEMBERED)
        .flood_publish(true);
    builder.max_transmit_size_for_topic(MESSAGE_BYTES_MAX + FRAMING_BYTES_MAX, topic.hash());
    builder.build()
}

/// Two forgeries graylist from the best score there is: 25 − 30·2² < −80.
fn topic_score() -> TopicScoreParams {
    TopicScoreParams {
        topic_weight: 1.0,
        // P1: 0.05 a minute in the mesh.
        time_in_mesh_weight: 0.05,
        time_in_mesh_quantum: Duration::from_secs(60),
        time_in_mesh_cap: 100.0,
        // P2: first to deliver.
        first_message_deliveries_weight: 1.0,
        first_message_deliveries_decay: 0.99,
        first_message_deliveries_cap: 20.0,
        // P3, P3b: off, they punish quiet topics.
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
        // P5: our standing, as it is.
        app_specific_weight: 1.0,
        // P6: off, counties share data centres and a testnet one address; the cap per IP does this
        // work.
        ip_colocation_factor_weight: 0.0,
        // P7: grafts in back-off, broken promises.
        behaviour_penalty_weight: -10.0,
        behaviour_penalty_threshold: 6.0,
        behaviour_penalty_decay: 0.9,
        decay_interval: Duration::from_secs(1),
        retain_score: SCORES_KEPT,
        // A peer on a slow line is no offender.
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
        // Half of what a useful peer has; the default of 20 is nearly our cap.
        opportunistic_graft_threshold: 1.0,
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use libp2p::gossipsub::TopicHash;

    use super::{Topic, build, message_id};

    #[test]
    fn gossipsub_takes_our_settings() {
        let topic = Topic::new("kreisnetz/1/00/heads");
        let gossip = build(&topic).unwrap();
        assert_eq!(Vec::from_iter(gossip.topics()), [&topic.hash()]);
    }

    #[test]
    fn a_message_id_depends_on_topic_and_data_alone() {
        let (ours, other) = (TopicHash::from_raw("ours"), TopicHash::from_raw("other"));
        assert_eq!(message_id(&ours, b"head"), message_id(&ours, b"head"));
        assert_ne!(message_id(&ours, b"head"), message_id(&ours, b"Head"));
        assert_ne!(message_id(&ours, b"head"), message_id(&other, b"head"));
        assert_eq!(message_id(&ours, b"head").0.len(), 20);
    }
}
