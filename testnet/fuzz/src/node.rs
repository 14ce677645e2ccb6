//! The protocol engine of the first county, connected to one unadmitted peer.

use std::sync::{Arc, LazyLock};

use kreisnetz_catalog::Admission;
use kreisnetz_protocol::{
    Config, Engine, Hello, Input, Knowledge, Moment, Output, Request, RequestId, StreamToken, View,
};
use kreisnetz_testkit::{START, put};

use crate::county::{admission, founder};

const PEER: u8 = 1;

/// A node whose clock never advances.
#[derive(Debug)]
pub struct Node {
    engine: Engine<u8>,
    now: Moment,
    asked: Vec<RequestId>,
}

impl Default for Node {
    fn default() -> Self {
        static ADMISSION: LazyLock<Arc<Admission>> = LazyLock::new(|| Arc::new(admission()));
        let own = founder(0);
        let known = founder(1);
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
            View::new(knowledge, Arc::clone(&ADMISSION)),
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
    /// Delivers a gossip message from the peer.
    pub fn gossip(&mut self, bytes: &[u8]) {
        self.take(Input::Gossip {
            peer: PEER,
            token: 1,
            bytes: bytes.to_vec(),
        });
    }

    /// Delivers a request from the peer.
    pub fn request(&mut self, bytes: &[u8]) {
        self.take(Input::Requested {
            peer: PEER,
            stream: StreamToken(1),
            request: bytes.to_vec(),
        });
    }

    /// Makes the engine send a request to the peer. `question % 3` selects the request: the peer's
    /// frontier (0), a known county's catalog (1) or an unknown county's identity (2).
    pub fn ask(&mut self, question: u8) {
        self.asked.clear();
        static HEADS: LazyLock<[Vec<u8>; 2]> = LazyLock::new(|| {
            [1, 2].map(|number| {
                founder(number)
                    .publish(vec![put("kuubu", "kuubu")])
                    .bytes()
                    .to_vec()
            })
        });
        match question % 3 {
            0 => self.greet(),
            1 => self.gossip(&HEADS[0]),
            _ => self.gossip(&HEADS[1]),
        }
    }

    /// Delivers a greeting with an unknown fingerprint, so that the engine requests the list.
    fn greet(&mut self) {
        let hello = Hello {
            network: Hello::network_prefix(&founder(0).identity().network()),
            fingerprint: kreisnetz_catalog::fingerprint(&[]),
            count: 1,
            charter: None,
        };
        self.request(&Request::Hello(hello).encode());
    }

    /// Delivers `bytes` as a response frame for each request that the engine has sent.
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
