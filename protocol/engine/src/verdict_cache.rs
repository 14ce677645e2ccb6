//! Caches verdicts on recent gossip messages, so that duplicates are validated only once.

use std::collections::{BTreeMap, VecDeque};

use kreisnetz_identity::Digest;

use crate::limits::VERDICTS_MAX;
use crate::{Reason, Verdict};

/// A FIFO cache of validation results for gossip messages, keyed by message digest.
///
/// An ignored message is cached only if it is outdated. Other ignored messages may become
/// acceptable later.
#[derive(Debug, Default)]
pub(crate) struct VerdictCache {
    verdicts: BTreeMap<Digest, Verdict>,
    order: VecDeque<Digest>,
}

impl VerdictCache {
    pub(crate) fn verdict(&self, message: &Digest) -> Option<Verdict> {
        self.verdicts.get(message).copied()
    }

    pub(crate) fn remember(&mut self, message: Digest, verdict: Verdict) {
        if matches!(verdict, Verdict::Ignore(reason) if reason != Reason::Old)
            || self.verdicts.insert(message, verdict).is_some()
        {
            return;
        }
        self.order.push_back(message);
        if self.order.len() > VERDICTS_MAX
            && let Some(oldest) = self.order.pop_front()
        {
            self.verdicts.remove(&oldest);
        }
    }
}
