//! A node of the first county with its engine, as a connected stranger finds it.

use std::sync::{Arc, LazyLock};

use kreisnetz_catalog::Admission;
use kreisnetz_protocol::{
    Config, Engine, Input, Knowledge, Moment, Output, RequestId, StreamToken,
};

use crate::county::{County, START, admission, entry};

const PEER: u8 = 1;

/// The node; time stands still.
#[derive(Debug)]
pub struct Node {
    engine: Engine<u8>,
    now: Moment,
    asked: Vec<RequestId>,
}

impl Default for Node {
    fn default() -> Self {
        static ADMISSION: LazyLock<Arc<Admission>> = LazyLock::new(|| Arc::new(admission()));
        let (own, known) = (County::of(0), County::of(1));
        let now = Moment {
            millis: 0,
            wall: START,
        };
        let id = own.identity().network();
        let knowledge = Knowledge::new(
            id,
            [own.identity(), known.identity()].map(Arc::clone),
            [],
            [],
        );
        let engine = Engine::new(
            Config::new(id, Some(own.signer.delegation().clone()), 1),
            Arc::clone(&ADMISSION),
            knowledge,
            Vec::new(),
            now,
        );
        let mut node = Self {
            engine,
            now,
            asked: Vec::new(),
        };
        node.take(Input::Connected {
            peer: PEER,
            outbound: false,
        });
        node
    }
}

impl Node {
    /// Receives a gossip message.
    pub fn gossip(&mut self, bytes: &[u8]) {
        self.take(Input::Gossip {
            peer: PEER,
            token: 1,
            bytes: bytes.to_vec(),
        });
    }

    /// Receives a request.
    pub fn request(&mut self, bytes: &[u8]) {
        self.take(Input::Requested {
            peer: PEER,
            stream: StreamToken(1),
            request: bytes.to_vec(),
        });
    }

    /// Asks the peer something: for its frontier, for the catalog of a known county, or for the
    /// identity of one that is not.
    pub fn ask(&mut self, question: u8) {
        self.asked.clear();
        static HEADS: LazyLock<[Vec<u8>; 2]> = LazyLock::new(|| {
            [1, 2].map(|number| {
                County::of(number)
                    .publish(vec![("kuubu".into(), "asset".into(), entry("kuubu"))])
                    .bytes()
                    .to_vec()
            })
        });
        match question % 3 {
            0 => self.take(Input::ReconcileNow { peer: PEER }),
            1 => self.gossip(&HEADS[0]),
            _ => self.gossip(&HEADS[1]),
        }
    }

    /// Receives a frame as the answer to whatever it asked.
    pub fn frame(&mut self, bytes: &[u8]) {
        for request in self.asked.clone() {
            self.take(Input::Received {
                request,
                frame: bytes.to_vec(),
            });
        }
    }

    fn take(&mut self, input: Input<u8>) {
        self.engine.handle(self.now, input);
        while let Some(output) = self.engine.next_output() {
            if let Output::Request { request, .. } = output {
                self.asked.push(request);
            }
        }
    }
}
