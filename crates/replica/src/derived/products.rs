//! Joins the adoptions and mirrors that name the same outside product.
//!
//! Two entries name the same product if their [`ProductKey`]s are equal. Nothing else joins, so no
//! entry can change what another one belongs to.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use std::sync::Arc;

use kreisnetz_entries::ProductKey;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::task::{self, TASKS_MAX, Task};
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_identity::{Digest, Voice};

use super::Subject;
use super::entry_map::EntryMap;
use super::links::{AnchorRole, anchor};

#[derive(Clone, Debug, Default)]
pub struct Products {
    by_entry: EntryMap<Mention>,
    /// The keys that `groups` does not have yet. All mentions of a product share one key.
    new_keys: BTreeSet<Arc<ProductKey>>,
    groups: Arc<Groups>,
    /// Whether `groups` must be computed again.
    pub(super) is_stale: bool,
}

/// An entry's mention of a product.
#[derive(Clone, Debug, Eq, PartialEq)]
struct Mention {
    key: Arc<ProductKey>,
    /// A hash of the name and the vendor as they are written.
    spelling: u64,
    /// Whether the adoption has ended, or the mirror's source no longer lists it.
    is_over: bool,
    /// Whether the adoption states mere interest.
    is_interest: bool,
    /// For a mirror, its [`Entry::mirrored_content`]. Most mentions are adoptions, hence the box.
    mirrored: Option<Box<Digest>>,
    tasks: [Option<&'static Task>; TASKS_MAX],
}

/// A mention by a current entry.
struct CurrentMention<'a> {
    subject: Subject,
    mention: &'a Mention,
    voice: Voice,
}

/// The products that the members' current entries name.
#[derive(Debug, Default)]
pub(super) struct Groups {
    /// The entries of each product. The first one is its *lead*, which stands for the product in
    /// the search index. It has the spelling that most counties use.
    entries: BTreeMap<Arc<ProductKey>, Box<[Subject]>>,
    hits: Arc<Vec<Vec<u64>>>,
}

impl Products {
    pub(super) fn set(&mut self, subject: &Subject, entry: Option<&Entry>) {
        let mention = entry.and_then(|entry| {
            let mut tasks = entry.tasks().filter_map(task::by_id);
            let product = entry.product()?;
            let hasher = BuildHasherDefault::<DefaultHasher>::new();
            Some(Mention {
                key: self.shared_key(product.key()),
                spelling: hasher.hash_one((product.name, product.vendor)),
                is_over: entry
                    .adoption()
                    .is_some_and(|it| it.stage() == Stage::Ended)
                    || entry.mirror().is_some_and(|it| it.is_delisted()),
                is_interest: entry
                    .adoption()
                    .is_some_and(|adoption| adoption.stage() == Stage::Interest),
                mirrored: entry.mirrored_content().map(Box::new),
                tasks: std::array::from_fn(|_| tasks.next()),
            })
        });
        if self.by_entry.get(subject) == mention.as_ref() {
            return;
        }
        self.is_stale = true;
        match mention {
            Some(mention) => self.by_entry.insert(subject.clone(), mention),
            None => drop(self.by_entry.remove(subject)),
        }
    }

    fn shared_key(&mut self, key: ProductKey) -> Arc<ProductKey> {
        let grouped = self.groups.entries.get_key_value(&key).map(|it| it.0);
        grouped
            .or(self.new_keys.get(&key))
            .cloned()
            .unwrap_or_else(|| {
                let key = Arc::new(key);
                self.new_keys.insert(Arc::clone(&key));
                key
            })
    }

    /// Returns the product that an entry names.
    pub fn key(&self, subject: &Subject) -> Option<&ProductKey> {
        Some(&self.by_entry.get(subject)?.key)
    }

    /// Returns the tasks that an adoption or a mirror names for its product.
    pub fn tasks(&self, subject: &Subject) -> impl Iterator<Item = &'static Task> + use<> {
        let tasks = self.by_entry.get(subject).map(|mention| mention.tasks);
        tasks.into_iter().flatten().flatten()
    }

    /// Returns all products with their leads, sorted by name and vendor.
    pub fn all(&self) -> impl Iterator<Item = (&ProductKey, &Subject)> {
        self.groups
            .entries
            .iter()
            .map(|(key, entries)| (&**key, &entries[0]))
    }

    pub fn by_key(&self, key: &ProductKey) -> Option<&[Subject]> {
        Some(self.groups.entries.get(key)?)
    }

    /// Returns the entries of the product that `subject` names, or only `subject` if it names none.
    pub fn entries<'a>(&'a self, subject: &'a Subject) -> &'a [Subject] {
        let entries = self.key(subject).and_then(|key| self.by_key(key));
        entries.unwrap_or(std::slice::from_ref(subject))
    }

    /// Whether `subject` is a mirror, all mirrors of its product say the same, and no county has got
    /// beyond interest in it. Any one of the mirrors can then stand for the product.
    pub fn has_only_copies(&self, subject: &Subject) -> bool {
        let own = self.by_entry.get(subject);
        let Some(content) = own.and_then(|mention| mention.mirrored.as_ref()) else {
            return false;
        };
        let entries = self.entries(subject).iter();
        entries
            .filter_map(|entry| self.by_entry.get(entry))
            .all(|other| other.is_interest || other.mirrored.as_ref() == Some(content))
    }

    /// Returns the first of [`Self::entries`].
    pub fn lead<'a>(&'a self, subject: &'a Subject) -> &'a Subject {
        &self.entries(subject)[0]
    }

    /// Returns the value for [`kreisnetz_search::Query::solutions`].
    pub fn hits(&self) -> Arc<Vec<Vec<u64>>> {
        Arc::clone(&self.groups.hits)
    }

    /// Groups the entries that are current, which are those for which `voice` returns one.
    pub(super) fn group(&self, voice: impl Fn(&Subject) -> Option<Voice>) -> Groups {
        let mut mentions = Vec::new();
        for (publisher, slug, mention) in self.by_entry.iter() {
            let subject = (*publisher, slug.clone());
            if let Some(voice) = voice(&subject) {
                mentions.push(CurrentMention {
                    subject,
                    mention,
                    voice,
                });
            }
        }
        mentions.sort_by_key(|current| &current.mention.key);

        let mut entries = Vec::new();
        let mut hits = Vec::new();
        for group in mentions.chunk_by_mut(|a, b| a.mention.key == b.mention.key) {
            sort_lead_first(group);
            let key = Arc::clone(&group[0].mention.key);
            let subjects: Box<[Subject]> = group
                .iter()
                .map(|current| current.subject.clone())
                .collect();
            if subjects.len() > 1 {
                let anchors = subjects
                    .iter()
                    .map(|(publisher, slug)| anchor(AnchorRole::Entry, *publisher, slug));
                hits.push(anchors.collect());
            }
            entries.push((key, subjects));
        }

        Groups {
            entries: entries.into_iter().collect(),
            hits: Arc::new(hits),
        }
    }

    pub(super) fn replace(&mut self, groups: Groups) {
        (self.groups, self.is_stale) = (Arc::new(groups), false);
        self.new_keys.clear();
    }
}

/// Sorts the mentions of one product by how well they can stand for it.
fn sort_lead_first(group: &mut [CurrentMention<'_>]) {
    let mut votes: BTreeMap<u64, BTreeSet<Voice>> = BTreeMap::new();
    for current in group.iter() {
        let voices = votes.entry(current.mention.spelling).or_default();
        voices.insert(current.voice);
    }
    let has_mirror = group
        .iter()
        .any(|current| current.mention.mirrored.is_some());

    group.sort_by_key(|current| {
        let mention = current.mention;
        // A mirror says more about a product than somebody's interest in it.
        let yields_to_mirror = mention.is_interest && has_mirror;
        let most_votes = Reverse(votes[&mention.spelling].len());
        let is_mirror = mention.mirrored.is_some();
        (mention.is_over, yields_to_mirror, most_votes, is_mirror)
    });
}
