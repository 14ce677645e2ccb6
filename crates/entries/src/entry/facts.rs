//! What an entry states, apart from its wording.

use kreisnetz_identity::Digest;

use super::Entry;
use crate::schema::FieldName;
use crate::tree::{Tree, TreeMap};

/// Fields whose change is no revision: they only describe an entry, or have a message of their own.
const WORDING: [FieldName; 16] = [
    FieldName::Words,
    FieldName::Pages,
    FieldName::Searchable,
    FieldName::Commit,
    FieldName::Readme,
    FieldName::Files,
    FieldName::Pictures,
    FieldName::Successor,
    FieldName::Modified,
    FieldName::Title,
    FieldName::Summary,
    FieldName::Description,
    FieldName::Keywords,
    FieldName::Features,
    FieldName::ReleaseNotes,
    FieldName::Mirror,
];

impl Entry {
    /// Returns a digest that changes with every field except those that only describe the entry.
    pub fn facts(&self) -> Digest {
        Digest::of(&self.encoded_facts())
    }

    pub fn encoded_facts(&self) -> Vec<u8> {
        let body = self.body().into_iter().flat_map(TreeMap::iter);
        let fields = self.root().iter().chain(body);
        let facts = fields
            .filter(|(key, _)| *key != "body" && !WORDING.iter().any(|name| name.as_str() == *key))
            .map(|(key, value)| (key, value.clone()));
        Tree::Map(facts.collect()).encode()
    }
}
