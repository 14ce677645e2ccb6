//! The `publisher` query: a publisher's identity, membership and heads.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{
    ApiResponse, ApiResult, ConflictHead, ConflictInfo, HeadInfo, HeadLink, Publisher,
    PublisherData, PublisherRequest, moment_of,
};
use kreisnetz_catalog::{Conflict, Head};
use kreisnetz_identity::{Digest, Verified};
use kreisnetz_store::HISTORY_HEADS_MAX;

use crate::{Context, Query, QueryView};
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::derived::KnownPublisher;

impl QueryView {
    /// Describes a publisher. Also works for non-members.
    pub fn describe_publisher(
        &self,
        request: &PublisherRequest,
    ) -> Result<ApiResponse<PublisherData>, Failure> {
        let known = self.any_publisher(&request.county)?;
        let response = self.respond(PublisherData {
            silent_since: known.silent_since(self.now).map(moment_of),
            has_left: known.has_left,
            publisher: self.membership.publisher(known),
            check_digits: known.identity.publisher().check_digits().to_string(),
            path: self.admission_path(known),
            heads: self.head_infos(known)?,
            rivals: self.rivals(known),
            conflict: known.conflict.as_deref().map(conflict_info),
        });
        Ok(self.warn_if_out_of_touch(response, known.is_silent(self.now)))
    }

    fn rivals(&self, known: &KnownPublisher) -> Vec<Publisher> {
        let same = |other: &&KnownPublisher| {
            let claims_same =
                other.identity.ags().is_some() && other.identity.ags() == known.identity.ags();
            claims_same && other.identity.publisher() != known.identity.publisher()
        };
        self.derived
            .publishers
            .values()
            .filter(same)
            .map(|other| self.membership.publisher(other))
            .collect()
    }

    fn head_infos(&self, known: &KnownPublisher) -> Result<Vec<HeadInfo>, Failure> {
        // Load one extra head to check the `prev` link of the oldest one shown.
        let heads = self
            .db
            .verified_history(&known.identity, HISTORY_HEADS_MAX + 1)
            .map_err(read_failure)?;
        let before = heads
            .iter()
            .skip(1)
            .map(|head| Some(head.digest()))
            .chain([None]);
        Ok(heads
            .iter()
            .zip(before)
            .take(HISTORY_HEADS_MAX)
            .map(|(head, before)| head_info(head, before, known))
            .collect())
    }
}

impl Query for PublisherRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<PublisherData> {
        let mut response = context.catalogs.describe_publisher(self)?;
        if let (Some(node), Ok(id)) = (context.node, response.data.publisher.id.parse()) {
            let heard = node.head_arrivals(id)?;
            for info in &mut response.data.heads {
                let moment = heard
                    .iter()
                    .find(|(position, _)| (position.epoch, position.seq) == (info.epoch, info.seq));
                info.heard_unix_ms =
                    moment.and_then(|(_, moment)| u64::try_from(moment.as_millis()).ok());
            }
        }
        Ok(response)
    }
}

fn head_info(head: &Verified<Head>, before: Option<Digest>, known: &KnownPublisher) -> HeadInfo {
    HeadInfo {
        epoch: head.epoch,
        seq: head.seq,
        digest: head.digest().to_string(),
        prev: head.prev.map(|digest| digest.to_string()),
        issued: moment_of(head.issued),
        count: head.count,
        link: classify_link(head.prev, before),
        received_unix_ms: known.received.unix_ms(head.position()),
        // Only the network layer knows this time. It is filled in later if a node is running.
        heard_unix_ms: None,
    }
}

/// Classifies how a head links to the stored head that precedes it.
///
/// `prev` is the digest that the head gives for its predecessor. `before` is the digest of the
/// stored head.
fn classify_link(prev: Option<Digest>, before: Option<Digest>) -> HeadLink {
    match (prev, before) {
        (None, _) => HeadLink::First,
        (Some(_), None) => HeadLink::Oldest,
        (prev, before) if prev == before => HeadLink::Linked,
        _ => HeadLink::Gap,
    }
}

fn conflict_info(conflict: &Conflict) -> ConflictInfo {
    let position = conflict.position();
    ConflictInfo {
        epoch: position.epoch,
        seq: position.seq,
        heads: conflict.heads().each_ref().map(|head| ConflictHead {
            digest: head.digest().to_string(),
            issued: moment_of(head.issued),
        }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn detects_gaps_in_catalog_history() {
        let [named, other] = [Some(Digest::of(b"named")), Some(Digest::of(b"other"))];
        assert_eq!(classify_link(named, named), HeadLink::Linked);
        assert_eq!(classify_link(named, other), HeadLink::Gap);
        assert_eq!(classify_link(named, None), HeadLink::Oldest);
        assert_eq!(
            (classify_link(None, None), classify_link(None, other)),
            (HeadLink::First, HeadLink::First)
        );
    }
}
