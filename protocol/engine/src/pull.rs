//! Assembles a delta from its frames, enforcing size limits.

use kreisnetz_catalog::{Delta, Head, LEAVES_MAX, Leaf, Since};
use kreisnetz_identity::Verified;

use crate::Response;

/// A partially received delta. Only the head has been verified.
#[derive(Debug)]
pub struct Pull {
    head: Verified<Head>,
    since: Since,
    leaves: Vec<Leaf>,
    entries: Vec<Vec<u8>>,
    bytes: u64,
}

/// Result of processing a frame.
#[derive(Debug)]
pub enum Progress {
    /// More frames are expected.
    More,
    Complete(Box<Delta>),
    /// The frame is unexpected or exceeds the sizes declared in the head.
    Invalid,
}

impl Pull {
    /// Starts receiving the delta for `head`.
    pub const fn begin(head: Verified<Head>, since: Since) -> Self {
        Self {
            head,
            since,
            leaves: Vec::new(),
            entries: Vec::new(),
            bytes: 0,
        }
    }

    /// Returns the number of bytes to reserve for this download.
    pub(crate) fn bytes_held(&self) -> u64 {
        if self.since == Since::Start {
            self.head.bytes
        } else {
            self.bytes
        }
    }

    /// Processes the next frame.
    pub fn take(mut self, frame: Response) -> (Option<Self>, Progress) {
        match frame {
            Response::Leaves(leaves) if self.leaves.len() + leaves.len() <= LEAVES_MAX => {
                self.leaves.extend(leaves);
                (Some(self), Progress::More)
            }
            Response::Entries(entries) if self.has_capacity(&entries) => {
                self.bytes += entries.iter().map(|entry| entry.len() as u64).sum::<u64>();
                self.entries.extend(entries);
                (Some(self), Progress::More)
            }
            Response::End => {
                let delta = Box::new(Delta {
                    head: self.head,
                    since: self.since,
                    leaves: self.leaves,
                    entries: self.entries,
                });
                (None, Progress::Complete(delta))
            }
            _ => (None, Progress::Invalid),
        }
    }

    /// Whether `entries` fit within the declared size of the catalog.
    fn has_capacity(&self, entries: &[Vec<u8>]) -> bool {
        let more: u64 = entries.iter().map(|entry| entry.len() as u64).sum();
        self.bytes + more <= self.head.bytes
            && self.entries.len() + entries.len() <= self.leaves.len()
    }
}
