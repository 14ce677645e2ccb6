//! Witness statements about a head, from this node and other members.

use std::collections::BTreeSet;

use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::{Head, HeadRelation, VerifiedWitness, Witness};
use kreisnetz_identity::{Identity, Verified};

use super::QueryView;
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::derived::KnownPublisher;

impl QueryView {
    /// Returns the members' signed confirmations that they have seen `head`. Confirmations signed
    /// with a replaced key are skipped.
    pub(super) fn witnesses(
        &self,
        head: &Verified<Head>,
    ) -> Result<Vec<(VerifiedWitness, &Identity)>, Failure> {
        let collected = self
            .reader
            .witnesses(&head.publisher)
            .map_err(read_failure)?;
        let own = self.own_witness(head)?.into_iter();
        let others = collected
            .iter()
            .filter_map(|bytes| self.verify_witness(bytes));
        let is_current = |witness: &VerifiedWitness| {
            let newest = self.derived.head(&witness.author());
            newest.is_none_or(|newest| newest.epoch <= witness.head().epoch)
        };
        Ok(own
            .chain(others)
            .filter(|(witness, _)| witness.relation_to(head).is_some() && is_current(witness))
            .collect())
    }

    /// Counts the other counties that have confirmed seeing `head`, or a later head from the same
    /// key epoch.
    pub(super) fn witness_count(
        &self,
        known: &KnownPublisher,
        head: &Verified<Head>,
    ) -> Result<u64, Failure> {
        let provider = known.identity.ags().map(|ags| ags.county());
        let saw = |witness: &VerifiedWitness| {
            matches!(
                witness.relation_to(head),
                Some(HeadRelation::Same | HeadRelation::Later)
            )
        };
        let witnesses = self.witnesses(head)?;
        let counties: BTreeSet<_> = witnesses
            .iter()
            .filter(|(witness, _)| saw(witness))
            .filter_map(|(_, identity)| identity.ags().map(|ags| ags.county()))
            .filter(|county| Some(*county) != provider)
            .collect();
        Ok(counties.len() as u64)
    }

    fn own_witness(
        &self,
        head: &Verified<Head>,
    ) -> Result<Option<(VerifiedWitness, &Identity)>, Failure> {
        let witness = self
            .reader
            .witness_since(&head.publisher, head.position())
            .map_err(read_failure)?;
        Ok(witness.zip(
            self.derived
                .publisher(&self.membership.own)
                .map(|own| own.identity.as_ref()),
        ))
    }

    /// Verifies another member's signed confirmation that it has seen a catalog.
    fn verify_witness(&self, bytes: &[u8]) -> Option<(VerifiedWitness, &Identity)> {
        let speaker = Witness::parse(bytes).ok()?.author();
        if speaker == self.membership.own || !self.membership.is_member_or_own(&speaker) {
            return None;
        }
        let identity = self.derived.publisher(&speaker)?.identity.as_ref();
        match Witness::verify(bytes, identity) {
            Ok(witness) => Some((witness, identity)),
            Err(error) => {
                tracing::warn!(event = "witness_refused", %speaker, %error, "stored witness statement failed verification");
                None
            }
        }
    }
}
