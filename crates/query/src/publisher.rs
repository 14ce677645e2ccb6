//! The `publisher` query: a publisher's identity, membership and heads.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{
    Answer, ApiResult, ConflictHead, ConflictNote, HeadLink, HeadNote, Publisher, PublisherData,
    PublisherRequest,
};
use kreisnetz_catalog::{Conflict, Head};
use kreisnetz_identity::{Digest, Verified};
use kreisnetz_store::HISTORY_HEADS_MAX;

use super::{Context, Query, QueryView};
use kreisnetz_home::store::read_failure;
use kreisnetz_home::system::clock::moment_of;
use kreisnetz_replica::derived::KnownPublisher;

impl QueryView {
    /// Describes a publisher. Also works for non-members.
    ///
    /// # Errors
    ///
    /// `not_found`, `ambiguous`, `store_damaged`.
    pub fn publisher_shown(
        &self,
        request: &PublisherRequest,
    ) -> Result<Answer<PublisherData>, Failure> {
        let known = self.named(&request.county)?;
        let answer = self.answer(PublisherData {
            silent_since: known.silent_since(self.now).map(moment_of),
            publisher: self.membership.publisher(known),
            check_digits: known.identity.publisher().check_digits().to_string(),
            path: self.path(known),
            heads: self.head_notes(known)?,
            rivals: self.rivals(known),
            conflict: known.conflict.as_deref().map(conflict_note),
        });
        Ok(self.qualify_silence(answer, known.is_silent(self.now)))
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

    fn head_notes(&self, known: &KnownPublisher) -> Result<Vec<HeadNote>, Failure> {
        // Load one extra head to check the `prev` link of the oldest one shown.
        let heads = self
            .reader
            .history_of(&known.identity, HISTORY_HEADS_MAX + 1)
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
            .map(|(head, before)| head_note(head, before, known))
            .collect())
    }
}

impl Query for PublisherRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<PublisherData> {
        let mut answer = context.catalogs.publisher_shown(self)?;
        if let (Some(node), Ok(id)) = (context.node, answer.data.publisher.id.parse()) {
            let heard = node.heard(id)?;
            for note in &mut answer.data.heads {
                let moment = heard
                    .iter()
                    .find(|(place, _)| (place.epoch, place.seq) == (note.epoch, note.seq));
                note.heard_unix_ms =
                    moment.and_then(|(_, moment)| u64::try_from(moment.as_millis()).ok());
            }
        }
        Ok(answer)
    }
}

fn head_note(head: &Verified<Head>, before: Option<Digest>, known: &KnownPublisher) -> HeadNote {
    HeadNote {
        epoch: head.epoch,
        seq: head.seq,
        digest: head.digest().to_string(),
        prev: head.prev.map(|digest| digest.to_string()),
        issued: moment_of(head.issued),
        count: head.count,
        link: link(head.prev, before),
        received_unix_ms: known.received.unix_ms(head.position()),
        // Only the network layer knows this time. It is filled in later if a node is running.
        heard_unix_ms: None,
    }
}

/// Classifies a head's `prev` link against `before`, the digest of the preceding stored head.
fn link(prev: Option<Digest>, before: Option<Digest>) -> HeadLink {
    match (prev, before) {
        (None, _) => HeadLink::First,
        (Some(_), None) => HeadLink::Oldest,
        (prev, before) if prev == before => HeadLink::Linked,
        _ => HeadLink::Gap,
    }
}

fn conflict_note(conflict: &Conflict) -> ConflictNote {
    let position = conflict.position();
    ConflictNote {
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
    fn classifies_head_links() {
        let [named, other] = [Some(Digest::of(b"named")), Some(Digest::of(b"other"))];
        assert_eq!(link(named, named), HeadLink::Linked);
        assert_eq!(link(named, other), HeadLink::Gap);
        assert_eq!(link(named, None), HeadLink::Oldest);
        assert_eq!(
            (link(None, None), link(None, other)),
            (HeadLink::First, HeadLink::First)
        );
    }
}
