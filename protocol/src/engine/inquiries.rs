//! Sends inquiries and handles their responses.

use kreisnetz_identity::PublisherId;

use super::Engine;
use super::responses::{Flow, Handled};
use crate::inquiries::{Inquiry, InquiryKind};
use crate::requests::Purpose;
use crate::{Notice, Output, Reason, Request, Response};

impl<P: Clone + Ord> Engine<P> {
    /// Queues a small request to `peer` about `publisher`, ignoring duplicates.
    pub(super) fn inquire(&mut self, peer: &P, publisher: PublisherId, kind: InquiryKind) {
        let inquiry = Inquiry { publisher, kind };
        let is_in_flight = self
            .requests
            .inquiries()
            .any(|other| other == (peer, inquiry));
        if !is_in_flight && !self.inquiries.push(peer, inquiry) {
            self.out(Output::Notice(Notice::Refused {
                peer: peer.clone(),
                publisher: Some(publisher),
                reason: Reason::Quota,
            }));
        }
    }

    pub(super) fn start_inquiries(&mut self) {
        while let Some((peer, inquiry)) = self.inquiries.pop(
            |peer| self.sessions.is_connected(peer),
            |peer| self.requests.has_small_slot(peer),
        ) {
            let publisher = inquiry.publisher;
            let request = match inquiry.kind {
                InquiryKind::Conflict => Request::Conflict { publisher },
                InquiryKind::Offer(head) => match self.offers.head(publisher, head) {
                    Some(head) => Request::Offer(head.to_vec()),
                    None => continue,
                },
                InquiryKind::Introduce => match self.identity(&publisher) {
                    Some(identity) => Request::Introduce(identity.bytes().to_vec()),
                    None => continue,
                },
            };
            self.send(&peer, &request, Purpose::Inquiry(inquiry));
        }
    }

    pub(super) fn inquiry_response(
        &mut self,
        peer: &P,
        inquiry: Inquiry,
        response: Response,
    ) -> Handled {
        let publisher = inquiry.publisher;
        match (inquiry.kind, response) {
            (_, Response::Absent | Response::Busy(_)) | (InquiryKind::Introduce, Response::End) => {
            }
            (InquiryKind::Conflict, Response::Conflict(bytes)) => {
                self.conflict_received(peer, publisher, &bytes)?;
            }
            (InquiryKind::Offer(head), Response::End) => self.offers.acknowledged(publisher, head),
            _ => return Err(Reason::UnexpectedResponse),
        }
        Ok(Flow::Close)
    }
}
