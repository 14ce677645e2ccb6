//! Which differences a recovery asks about, and what holds without an answer.

use std::collections::BTreeSet;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{LeafChange, Problem, ProblemLevel, RecentChange};
use kreisnetz_catalog::{Leaf, Ranked};
use kreisnetz_entries::Slug;

use super::{BaseAge, Selection, erasure, is_vouch, live};

/// Maximum number of changes that an error lists. A thief can make thousands.
const LISTED_MAX: usize = 200;

/// How the question "did your county make this change?" is asked.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Question {
    /// A default holds if the user does not know.
    Optional,
    /// The new text may be a thief's, and the old one may have been erased in between.
    Required,
    /// Dropping a new vouch may expel a member, and keeping it may admit a false one.
    Vouch,
}

#[derive(Clone, Copy, Debug, Default)]
pub struct Answer {
    /// `None` if the user does not know, or cannot be asked.
    pub is_own: Option<bool>,
    /// Whether the same holds for the remaining changes.
    pub is_for_all: bool,
}

impl<'a> Selection<'a> {
    /// Notes the differences to ask about, and chooses the side that holds without an answer.
    pub(super) fn take_defaults(&mut self, age: BaseAge) {
        if age == BaseAge::Fetched {
            self.distrust_later_vouches();
        }
        for slug in self.differing() {
            if let Some(question) = self.question(slug, age) {
                self.choose(slug, self.default_side(slug, age));
                self.unanswered.insert(slug, question);
            }
        }
    }

    /// Removes the vouches from a fetched `base` that no older catalog has, so that they need an answer.
    fn distrust_later_vouches(&mut self) {
        let ranks = self.catalogs.iter().map(|catalog| catalog.head.rank());
        let newest = ranks.max();
        let older = self
            .catalogs
            .iter()
            .filter(|catalog| Some(catalog.head.rank()) < newest);
        let known: BTreeSet<_> = older
            .flat_map(|catalog| &catalog.leaves)
            .filter_map(Leaf::entry)
            .collect();

        let is_known = |leaf: &Leaf| leaf.entry().is_some_and(|entry| known.contains(&entry));
        self.base
            .retain(|_, leaf| !is_vouch(Some(leaf)) || is_known(leaf));
    }

    fn question(&self, slug: &Slug, age: BaseAge) -> Option<Question> {
        let [trusted, newest] = self.sides(slug);
        if age == BaseAge::Current {
            let is_asked = self.needs_caution(slug) && !is_vouch(trusted);
            return is_asked.then_some(Question::Optional);
        }

        let Some(leaf) = live(newest) else {
            let is_asked = live(trusted).is_some() || self.needs_caution(slug);
            return is_asked.then_some(Question::Optional);
        };
        // A new recall stays, and an all-clear goes. A changed recall may cover more releases, or fewer.
        let is_new = live(trusted).is_none() && erasure(trusted).is_none();
        Some(if is_vouch(newest) {
            Question::Vouch
        } else if self.is_recall(slug) && (is_new || self.is_cleared(leaf)) {
            Question::Optional
        } else {
            Question::Required
        })
    }

    /// Whether undoing the change of `slug` could make bad files count as fine, or bring erased ones back.
    fn needs_caution(&self, slug: &Slug) -> bool {
        let [trusted, newest] = self.sides(slug);
        let is_listed = live(trusted).or(live(newest)).is_some();
        let is_newly_erased = erasure(newest).is_some() && erasure(trusted).is_none();
        is_newly_erased || (is_listed && (slug.release_id().is_some() || self.is_recall(slug)))
    }

    /// Returns the side of a difference that is taken if nobody knows who has made it.
    ///
    /// Recalls and vouches stay. A current base wins otherwise. For an earlier one, every other withdrawal
    /// stays too.
    fn default_side(&self, slug: &Slug, age: BaseAge) -> Option<&'a Leaf> {
        let [trusted, newest] = self.sides(slug);
        // Even an erasure does not end a vouch, or a thief could expel a member.
        if erasure(trusted).is_some() || is_vouch(trusted) {
            return trusted;
        }
        if self.is_recall(slug) && slug.release_id().is_none() {
            // `rewritten` removes an all-clear that only the newest catalog has.
            let recall = live(trusted).or(live(newest));
            // Even an erasure yields to an open recall, or a thief could make bad files count as fine.
            let is_open = recall.is_some_and(|leaf| !self.is_cleared(leaf));
            if is_open || (recall.is_some() && erasure(newest).is_none()) {
                return recall;
            }
        }
        match age {
            BaseAge::Earlier | BaseAge::Fetched if live(newest).is_none() => newest,
            _ => trusted,
        }
    }

    /// Whether an answer for many changes also holds for that of `slug`. One word must not admit or expel a
    /// member, or bring back what the county may have erased or recalled.
    fn takes_common_answer(&self, slug: &Slug, is_own: Option<bool>, age: BaseAge) -> bool {
        let [trusted, newest] = self.sides(slug);
        if is_vouch(trusted) || is_vouch(newest) {
            return false;
        }
        match is_own {
            Some(true) => true,
            Some(false) if self.is_recall(slug) && live(trusted).is_none() => false,
            Some(false) => age == BaseAge::Current || erasure(newest).is_none(),
            None => self.unanswered.get(slug) == Some(&Question::Optional),
        }
    }

    /// Asks about the differences that no pattern has answered.
    pub(super) fn ask(
        &mut self,
        age: BaseAge,
        mut ask: impl FnMut(&RecentChange, Question) -> Result<Answer, Failure>,
    ) -> Result<(), Failure> {
        let mut for_all = None;
        let mut answered = BTreeSet::new();
        for (slug, question) in self.unanswered.clone() {
            let is_own = match for_all {
                Some(is_own) if self.takes_common_answer(slug, is_own, age) => is_own,
                _ => {
                    let answer = ask(&self.change(slug), question)?;
                    if answer.is_for_all {
                        for_all = Some(answer.is_own);
                    }
                    answer.is_own
                }
            };
            let Some(is_own) = is_own else {
                continue;
            };
            self.decide(slug, is_own);
            answered.insert(slug);

            // An asset sorts before its releases. Without an answer of its own, it follows them.
            let asset = slug.asset();
            let [_, newest] = self.sides(slug);
            let [_, newest_asset] = self.sides(&asset);
            let undoes_erasure = !is_own && erasure(newest).is_some();
            if !answered.contains(&asset) && (undoes_erasure || live(newest_asset).is_some()) {
                self.keep_asset_of(slug);
            }
        }
        Ok(())
    }

    /// Takes the newest version of `slug` if its change `is_own`, and otherwise the trusted one.
    pub(super) fn decide(&mut self, slug: &'a Slug, is_own: bool) {
        let [trusted, newest] = self.sides(slug);
        // The answer is about the all-clear. The recall may be ours, and newer than the backup.
        if !is_own && live(trusted).is_none() && newest.is_some_and(|leaf| self.is_cleared(leaf)) {
            return;
        }
        self.answer(slug, if is_own { newest } else { trusted });
    }

    /// Takes the erasure of each release that nobody has answered for, if that of its asset is taken.
    pub(super) fn erase_releases_with_their_assets(&mut self) {
        for slug in self.unanswered.clone().into_keys() {
            let [_, newest] = self.sides(slug);
            let asset = self.chosen.get(&slug.asset()).copied();
            if erasure(asset).is_some() && erasure(newest).is_some() {
                self.choose(slug, newest);
            }
        }
    }

    /// Keeps the releases aside that nobody has answered for, if a later erasure in their asset is taken. The
    /// erasure has set them aside, because they may hold the same data.
    pub(super) fn keep_aside_with_erasures(&mut self) {
        let is_newly_erased = |slug: &&Slug| {
            let [trusted, newest] = self.sides(slug);
            erasure(trusted).is_none() && erasure(newest).is_some() && self.takes_newest(slug)
        };
        let erased = self.chosen.keys().copied().filter(is_newly_erased);
        let assets: BTreeSet<Slug> = erased.map(Slug::asset).collect();

        for slug in self.unanswered.clone().into_keys() {
            let sides = self.sides(slug);
            // Any other difference may be a thief's.
            if assets.contains(&slug.asset())
                && let [Some(trusted), Some(newest)] = sides.map(|leaf| self.entry_of(leaf?))
                && trusted
                    .with_aside(true)
                    .is_ok_and(|aside| aside.digest() == newest.digest())
            {
                self.choose(slug, sides[1]);
                self.unanswered.insert(slug, Question::Optional);
            }
        }
    }

    /// Fails if a difference has neither an answer nor a default.
    pub(super) fn require_answers(&self) -> Result<(), Failure> {
        let mut open = Vec::new();
        let mut problems = Vec::new();
        for (slug, question) in &self.unanswered {
            match question {
                Question::Optional => {}
                Question::Required => open.push(self.change(slug)),
                Question::Vouch => {
                    let subject = self.change(slug).detail.unwrap_or_default();
                    let message = msg!("problem-vouch_unconfirmed", subject);
                    problems.push(Problem::new(ProblemLevel::Warning, slug.as_str(), message));
                }
            }
        }

        let failure = match (open.is_empty(), problems.is_empty()) {
            (true, true) => return Ok(()),
            (true, false) => {
                failure!("error-missing_input-vouches").hint(msg!("hint-missing_input-vouches"))
            }
            (false, _) => failure!(
                "error-missing_input-changes",
                count = open.len() + problems.len()
            )
            .hint(msg!("hint-missing_input-changes")),
        };
        problems.extend(as_problems(&open));
        Err(failure.with_problems(problems))
    }
}

/// Lists `changes` for an error, under the slugs that the patterns take.
pub(in crate::recover) fn as_problems(changes: &[RecentChange]) -> Vec<Problem> {
    let problem = |change: &RecentChange| {
        let mut message = match change.change {
            LeafChange::Added => msg!("recover-added"),
            LeafChange::Changed => msg!("recover-changed"),
            LeafChange::SetAside => msg!("recover-set-aside"),
            LeafChange::Cleared => msg!("recover-cleared"),
            LeafChange::Removed => msg!("recover-removed"),
            LeafChange::Withdrawn => {
                let reason = change.reason.as_deref().unwrap_or_default();
                msg!("recover-withdrawn", reason)
            }
        };
        if let Some(detail) = &change.detail {
            message = msg!("problem-recent_change", change = message, detail);
        }
        Problem::new(ProblemLevel::Warning, &change.slug, message)
    };
    changes.iter().take(LISTED_MAX).map(problem).collect()
}
