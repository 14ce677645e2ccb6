//! Sends single-frame inquiries, e.g. for conflicts or witnesses, and handles the responses.

use kreisnetz_identity::PublisherId;

use super::Engine;
use crate::inquiries::{Inquiry, Question};
use crate::limits::WITNESSES_ASKED_MAX;
use crate::{Notice, Output, Reason, Response};

impl<P: Clone + Ord> Engine<P> {
    pub(super) fn inquire(&mut self, peer: &P, publisher: PublisherId, question: Question) {
        if !self.inquiries.plan(Inquiry {
            peer: peer.clone(),
            publisher,
            question,
        }) {
            self.out(Output::Notice(Notice::Refused {
                peer: peer.clone(),
                publisher: Some(publisher),
                reason: Reason::Quota,
            }));
        }
    }

    /// Asks connected peers for heads that witness this publisher's head.
    pub(super) fn seek_witnesses(&mut self, publisher: PublisherId) {
        let peers: Vec<P> = self
            .sessions
            .peers()
            .take(WITNESSES_ASKED_MAX)
            .cloned()
            .collect();
        if peers.is_empty() {
            return self.out(Output::WitnessesGathered { publisher });
        }
        for peer in peers {
            self.inquire(&peer, publisher, Question::Witness);
        }
    }

    /// Handles the response to an inquiry.
    pub(super) fn told(&mut self, inquiry: &Inquiry<P>, response: Response) {
        let Inquiry {
            peer,
            publisher,
            question,
        } = inquiry;
        match (question, response) {
            (_, Response::Absent | Response::Busy(_)) => {}
            (Question::Conflict, Response::Conflict(bytes)) => {
                self.conflict_received(peer, *publisher, &bytes)
            }
            (Question::Offer(head), Response::End) => self.offers.answered(*publisher, *head),
            (Question::Witness, Response::Witness(bytes)) => {
                self.out(Output::Witnessed {
                    peer: peer.clone(),
                    publisher: *publisher,
                    bytes,
                });
            }
            _ => self.refused(peer, Some(*publisher), Reason::BrokenPromise),
        }
    }

    /// Called when an inquiry has completed or failed.
    pub(super) fn inquiry_over(&mut self, inquiry: &Inquiry<P>) {
        if inquiry.question == Question::Witness
            && !self.inquiries.seeks_witness(&inquiry.publisher)
        {
            self.out(Output::WitnessesGathered {
                publisher: inquiry.publisher,
            });
        }
    }
}
