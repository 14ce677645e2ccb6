//! Reacts when a node is heard as two processes: each is told what the other states of itself, and
//! signs nothing for a while.

use kreisnetz_identity::Signature;

use super::{Engine, decode};
use crate::duplicate_node::{Hearing, Stated, statement};
use crate::message::{HEARD_TWICE, UNCERTAIN};
use crate::serve::Answer;
use crate::{
    Doubt, Hello, Notice, Output, Over, Reason, Request, RequestId, Response, StreamToken,
};

impl<P: Clone + Ord> Engine<P> {
    /// Takes what a greeting says of the process that sends it, and of us.
    pub(super) fn hears_run(&mut self, peer: &P, hello: &Hello) {
        if let Hearing::Other(runs) = self.twins.hears(peer, hello.run, self.now.millis) {
            // It may be a restart. Two processes hold different connections, and one that is dead
            // does not answer.
            self.tell_of_processes(peer, runs, None);
        }
        self.own_line.hears(peer, hello.features & UNCERTAIN != 0);
        if hello.features & HEARD_TWICE != 0 && self.is_members_node(peer) {
            self.own_line.is_said_doubled(peer, self.now.millis);
        }
    }

    fn tell_of_processes(&mut self, peer: &P, runs: [u64; 2], signature: Option<Signature>) {
        for over in [Over::Newest, Over::Oldest] {
            self.processes
                .plan(peer, Request::Processes { runs, signature }, over);
        }
    }

    pub(super) fn start_processes(&mut self) {
        while let Some((peer, request, over)) = self.processes.next() {
            let id = self.send_over(&peer, &request, over);
            self.processes.asked(id, peer, self.now.millis);
        }
    }

    /// Takes the first frame of the answer of one process; the rest is not needed.
    pub(super) fn process_told(&mut self, request: RequestId, frame: &[u8]) {
        let Some(peer) = self.processes.end(request) else {
            return;
        };
        self.out(Output::Cancel { request });
        match decode(frame) {
            Ok(Response::Process { run, signature }) => {
                match self.twins.states(&peer, run, self.now.millis) {
                    Stated::Known => {}
                    Stated::First { other } => {
                        self.tell_of_processes(&peer, [run, other], Some(signature))
                    }
                    Stated::Both { other } => {
                        self.out(Output::Notice(Notice::HeardTwice { peer: peer.clone() }));
                        self.tell_of_processes(&peer, [run, other], Some(signature));
                    }
                }
            }
            // A node of an earlier version does not know the question.
            Ok(Response::Busy(_) | Response::Absent) => {}
            Ok(_) => self.refused(&peer, None, Reason::BrokenPromise),
            Err(reason) => self.refused(&peer, None, reason),
        }
    }

    /// Takes that another process has our key, believes it where that one has signed it, and states
    /// the same of this one.
    pub(super) fn told_of_processes(
        &mut self,
        peer: &P,
        stream: StreamToken,
        runs: [u64; 2],
        signature: Option<Signature>,
    ) {
        let own = self.config.run;
        let other = match runs {
            [first, second] if first == own => second,
            [first, second] if second == own => first,
            _ => own,
        };
        let Some(key) = self.config.transport_key.clone().filter(|_| other != own) else {
            return self.respond(stream, Answer::absent());
        };
        self.respond(
            stream,
            vec![
                Response::Process {
                    run: own,
                    signature: key.sign(&statement(own, other)),
                }
                .encode(),
            ],
        );
        let is_stated = signature.is_some_and(|signature| {
            key.public()
                .verify(&statement(other, own), &signature)
                .is_ok()
        });
        if is_stated && self.config.own.is_some() && self.own_line.doubled(other, self.now.millis) {
            self.out(Output::OwnLineDoubted {
                doubt: Doubt::Doubled { by: peer.clone() },
            });
        }
    }

    /// Returns the greeting for a peer.
    pub(super) fn hello_to(&self, peer: &P) -> Hello {
        let heard_twice = if self.twins.is_heard_twice(peer, self.now.millis) {
            HEARD_TWICE
        } else {
            0
        };
        let uncertain = if self.own_line.may_be_old() {
            UNCERTAIN
        } else {
            0
        };
        let mut hello = self.hello();
        hello.features |= heard_twice | uncertain;
        hello
    }
}
