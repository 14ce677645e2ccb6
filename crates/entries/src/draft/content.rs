//! Adds to an entry what its documents say.

use crate::tree::{Tree, TreeMap};
use crate::{ENTRY_BYTES_MAX, PAGES_MAX};

/// Room for the key `words` and the length of its value.
const KEY_BYTES: usize = 16;

#[derive(Clone, Debug, Default)]
pub struct Content {
    /// Distinct words between spaces, the most important first.
    pub words: String,
    /// The pages of the main files together.
    pub pages: Option<u64>,
}

impl Content {
    /// Drops the last words until the others fit into `bytes`.
    pub fn shorten(&mut self, bytes: usize) {
        while self.words.len() > bytes {
            self.words.truncate(self.words.rfind(' ').unwrap_or(0));
        }
    }

    /// The words get the room that the author's own texts leave.
    pub(super) fn record(mut self, root: &mut TreeMap) {
        if let Some(pages) = self.pages.filter(|pages| (1..=PAGES_MAX).contains(pages)) {
            insert(root, "pages", Tree::Uint(pages));
        }
        let taken = Tree::Map(root.clone()).encode().len() + KEY_BYTES;
        self.shorten(ENTRY_BYTES_MAX.saturating_sub(taken));
        if !self.words.is_empty() {
            insert(root, "words", self.words.into());
        }
    }
}

fn insert(root: &mut TreeMap, key: &str, value: Tree) {
    if let Some(Tree::Map(body)) = root.get_mut("body") {
        body.insert(key, value);
    }
}
