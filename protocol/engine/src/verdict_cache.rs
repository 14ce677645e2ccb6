//! Caches verdicts on recent gossip messages, so that duplicates are validated only once.

use kreisnetz_identity::Digest;

use crate::limits::VERDICTS_MAX;
use crate::recent::Recent;
use crate::{Reason, Verdict};

/// A FIFO cache of validation results for gossip messages, keyed by message digest.
///
/// An ignored message is cached only if it is outdated. Other ignored messages may become
/// acceptable later.
#[derive(Debug, Default)]
pub(crate) struct VerdictCache(Recent<Digest, Verdict, VERDICTS_MAX>);

impl VerdictCache {
    pub(crate) fn verdict(&self, message: &Digest) -> Option<Verdict> {
        self.0.get(message).copied()
    }

    pub(crate) fn remember(&mut self, message: Digest, verdict: Verdict) {
        if !matches!(verdict, Verdict::Ignore(reason) if reason != Reason::Old) {
            self.0.set(message, verdict);
        }
    }
}
