//! `--keep`, `--revert` and `--drop`: the answers that a command line gives.

use std::collections::BTreeSet;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_catalog::Leaf;
use kreisnetz_entries::Slug;
use kreisnetz_entries::reference::{Parts, Reference};
use kreisnetz_entries::release::Release;
use kreisnetz_replica::KnownReleases;

use super::{NODE_SLUG, Question, Selection, erasure, is_vouch, live};

/// Slugs, in which a trailing `*` matches any suffix. If several match an entry, the most specific one wins.
#[derive(Clone, Debug, Default)]
pub struct Patterns {
    /// The entries to take from the newest known catalog.
    pub keep: Vec<String>,
    /// The entries to take from the trusted catalog.
    pub revert: Vec<String>,
    /// The entries to leave out.
    pub drop: Vec<String>,
}

#[derive(Clone, Copy, Eq, PartialEq)]
enum Action {
    Keep,
    Revert,
    Drop,
}

impl<'a> Selection<'a> {
    /// Applies the patterns from the least to the most specific, so that the latter wins.
    pub(super) fn apply_patterns(&mut self, patterns: &Patterns) -> Result<(), Failure> {
        let mut rules = Vec::new();
        for (patterns, action) in [
            (&patterns.keep, Action::Keep),
            (&patterns.revert, Action::Revert),
            (&patterns.drop, Action::Drop),
        ] {
            rules.extend(patterns.iter().map(|pattern| (pattern, action)));
        }
        rules.sort_by_key(|(pattern, _)| {
            let is_exact = !pattern.ends_with('*');
            (is_exact, pattern.len())
        });

        for (pattern, action) in rules {
            // A prefix stands for changes. A release or an erased entry that is named is listed again.
            let is_named = !pattern.ends_with('*') || Reference::split(pattern).version.is_some();
            for slug in self.matching(pattern)? {
                // A membership may rest on it.
                let [trusted, _] = self.sides(slug);
                if !is_named && is_vouch(trusted) {
                    self.answer(slug, trusted);
                } else if is_named || action != Action::Revert || self.is_left_over(slug, patterns)
                {
                    self.apply(action, slug, is_named);
                }
            }
        }
        Ok(())
    }

    /// Whether `--revert '*'` is about `slug`. It only fills in for a missing default, so it undoes no recall or
    /// withdrawal. A release of an asset that is kept needs an answer of its own.
    fn is_left_over(&self, slug: &Slug, patterns: &Patterns) -> bool {
        let is_kept = patterns.keep.contains(&slug.asset().to_string());
        self.unanswered.get(slug) == Some(&Question::Required) && !is_kept
    }

    fn apply(&mut self, action: Action, slug: &'a Slug, is_named: bool) {
        let [trusted, newest] = self.sides(slug);
        let is_release = slug.release_id().is_some();
        match action {
            Action::Keep
                if is_named
                    && (is_release || self.is_recall(slug) || erasure(newest).is_some()) =>
            {
                self.answer(slug, live(newest).or(live(trusted)).or(newest));
            }
            Action::Keep => self.answer(slug, newest),
            Action::Revert => self.decide(slug, false),
            // Dropping a thief's all-clear must not drop the recall.
            Action::Drop if self.is_recall(slug) && self.differs(slug) => {
                self.answer(slug, trusted);
            }
            Action::Drop => self.answer(slug, erasure(trusted).or(erasure(newest))),
        }

        if is_named && is_release {
            self.keep_asset_of(slug);
        }
        // If they stayed listed, their holders would not be warned.
        if !is_release && (action == Action::Drop || !self.chosen.contains_key(slug)) {
            let releases = [&self.base, &self.newest]
                .into_iter()
                .flat_map(|leaves| leaves.range::<Slug, _>(slug.releases()));
            for release in releases.map(|(slug, _)| *slug).collect::<Vec<_>>() {
                self.apply(Action::Drop, release, false);
            }
        }
    }

    /// Returns the slugs that match `pattern`.
    ///
    /// Fails if there are none, because a mistyped pattern could otherwise leave an attacker's
    /// entry in the catalog.
    fn matching(&self, pattern: &str) -> Result<BTreeSet<&'a Slug>, Failure> {
        let slugs = self
            .catalogs
            .iter()
            .flat_map(|catalog| catalog.leaves.iter().map(Leaf::slug));
        let mut slugs: BTreeSet<&Slug> = slugs.collect();
        let Parts {
            slug: name,
            version,
            ..
        } = Reference::split(pattern);
        match (version, name.strip_suffix('*')) {
            (Some(version), _) => {
                slugs.retain(|slug| slug.release_id().is_some() && slug.asset().as_str() == name);
                if version != "*" {
                    let all = slugs
                        .iter()
                        .filter_map(|slug| Release::from_entry(&self.latest_entry(slug)?))
                        .collect();
                    let id = KnownReleases {
                        asset: name.to_owned(),
                        all,
                    }
                    .select(version)?
                    .id();
                    slugs.retain(|slug| slug.release_id() == Some(id));
                }
            }
            (None, Some(prefix)) => slugs.retain(|slug| slug.as_str().starts_with(prefix)),
            (None, None) => slugs.retain(|slug| slug.as_str() == name),
        }

        if slugs.is_empty() {
            return Err(
                failure!("error-not_found-pattern", pattern).hint(msg!("hint-not_found-pattern"))
            );
        }

        slugs.retain(|slug| slug.as_str() != NODE_SLUG);
        Ok(slugs)
    }
}
