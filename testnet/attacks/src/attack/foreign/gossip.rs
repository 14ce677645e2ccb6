//! A minimal gossipsub sender without mesh, scoring or queue. It writes messages to one stream as
//! fast as the node reads them.

use std::io;

use futures::AsyncWriteExt;

use super::connection::{Connection, GOSSIP};
use super::{Id, Stream};

#[derive(Clone, Copy, Debug)]
pub(crate) enum Topic {
    Heads,
    /// A topic that no node subscribes to.
    Foreign,
}

/// An outbound gossip stream to one node.
pub(crate) struct Gossip {
    stream: Stream,
    topic: String,
}

impl Gossip {
    /// Opens the stream and subscribes to the heads topic.
    pub(crate) async fn join(connection: &Connection, network: &Id) -> io::Result<Self> {
        let mut gossip = Self {
            stream: connection.stream(GOSSIP).await?,
            topic: format!("kreisnetz/2/{}/heads", hex::encode(&network[..8])),
        };
        // `RPC.subscriptions`: `SubOpts { subscribe: true, topic_id }`.
        let options = [&[0x08, 1][..], &field(2, gossip.topic.as_bytes())].concat();
        gossip.send(&field(1, &options)).await?;
        Ok(gossip)
    }

    /// Asks the node into our mesh, after which it relays all messages to us.
    pub(crate) async fn graft(&mut self) -> io::Result<()> {
        // `RPC.control`: `ControlMessage.graft`: `ControlGraft { topic_id }`.
        let graft = field(1, self.topic.as_bytes());
        self.send(&field(3, &field(3, &graft))).await
    }

    /// Sends `messages` in one packet. Nodes accept up to 32 messages and 64 KiB per packet.
    pub(crate) async fn publish(&mut self, topic: Topic, messages: &[Vec<u8>]) -> io::Result<()> {
        let topic = match topic {
            Topic::Heads => self.topic.as_bytes(),
            Topic::Foreign => b"foreign",
        };
        // `RPC.publish`: `Message { data, topic }`, without sender, sequence number or signature.
        let packet: Vec<u8> = messages
            .iter()
            .flat_map(|data| field(2, &[field(2, data), field(4, topic)].concat()))
            .collect();
        self.send(&packet).await
    }

    async fn send(&mut self, packet: &[u8]) -> io::Result<()> {
        self.stream
            .write_all(&[varint(packet.len()), packet.to_vec()].concat())
            .await?;
        self.stream.flush().await
    }
}

/// Encodes a length-delimited protobuf field.
fn field(number: u8, value: &[u8]) -> Vec<u8> {
    [vec![number << 3 | 2], varint(value.len()), value.to_vec()].concat()
}

fn varint(mut number: usize) -> Vec<u8> {
    let mut bytes = Vec::new();
    while number >= 0x80 {
        bytes.push((number & 0x7f) as u8 | 0x80);
        number >>= 7;
    }
    bytes.push(number as u8);
    bytes
}
