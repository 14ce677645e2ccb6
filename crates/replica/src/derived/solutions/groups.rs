//! Entries with the same name and maker, and how well two such groups fit together.

use std::cmp::Reverse;

use super::claim::{Clue, Keys};
use super::likeness::Phrase;
use super::support::{Counties, QUORUM, Witness};

/// Maximum number of clues per group. A clue is a vendor, web page or alias that helps identify the
/// product.
const CLUES_MAX: usize = 16;

pub(super) struct Entry<'a> {
    pub(super) keys: &'a Keys,
    /// Index of the publisher's county.
    pub(super) county: Option<usize>,
}

/// A reason to merge two groups of entries. The variants are ordered from strongest to weakest.
#[derive(Clone, Copy, Eq, Ord, PartialEq, PartialOrd)]
pub(super) enum Fit {
    /// The names are equal, or one is an alias of the other.
    Name,
    /// The groups link to the same web page and have related names.
    Page,
    /// The name only adds generic words to the other group's name, as "Nova Enterprise" does to
    /// "Nova".
    Longer,
    /// One name is a shortened form of the other, like "Nova" and "Nova Server".
    Shorter,
}

pub(super) struct Group<'a> {
    pub(super) entries: Vec<usize>,
    pub(super) counties: Counties,
    pub(super) witness: Witness,
    /// An id that breaks ties between groups.
    pub(super) id: Option<u64>,
    /// The product name that most counties in the group use.
    pub(super) name: &'a Phrase,
    /// The product name, hashed like a maker's name. Used to detect products that are named after
    /// their maker.
    as_maker: u64,
    has_address: bool,
    pub(super) has_repository: bool,
    clues: Vec<(&'a Clue, Witness)>,
    /// The trusted subset of `clues`. If the group spans several counties, a clue must come from at
    /// least two of them or appear in every entry. This prevents a single county from making one
    /// up.
    facts: Vec<&'a Clue>,
}

impl<'a> Group<'a> {
    pub(super) fn new(members: Vec<usize>, entries: &[Entry<'a>]) -> Self {
        let own = || members.iter().map(|at| &entries[*at]);
        let names = own().map(|it| ((&it.keys.phrase, it.keys.name), it.county));
        let mut names: Vec<_> = names.collect();
        names.sort_unstable();
        names.dedup();
        let spellings = names.chunk_by(|a, b| a.0 == b.0);
        let usual = spellings.min_by_key(|same| {
            let ((name, _), _) = same[0];
            (Reverse(same.len()), name.text().len(), name.all())
        });
        let (name, as_maker) = usual.unwrap_or(&names)[0].0;

        let clues = own().flat_map(|it| it.keys.clues.iter().map(|clue| (clue, it.county)));
        let mut clues: Vec<_> = clues.collect();
        clues.sort_unstable();
        let clues = clues.chunk_by(|a, b| a.0 == b.0);
        let clues = clues.map(|same| (same[0].0, Witness::of(same.iter().map(|it| it.1))));
        let mut clues: Vec<_> = clues.collect();
        clues.sort_by_key(|(_, witness)| *witness != Witness::Quorum);
        clues.truncate(CLUES_MAX);
        let has_one_voice = own().all(|it| it.county == entries[members[0]].county);
        let facts = clues.iter().filter(|(clue, witness)| {
            has_one_voice
                || *witness == Witness::Quorum
                || own().all(|it| it.keys.clues.contains(clue))
        });
        let facts = facts.map(|it| it.0).collect();
        Self {
            counties: Counties::of(own().filter_map(|it| it.county)),
            witness: Witness::of(own().map(|it| it.county)),
            id: own().filter_map(|it| it.keys.identities().next()).min(),
            has_address: own().any(|it| it.keys.has_address),
            has_repository: own().any(|it| it.keys.is_repository),
            name,
            as_maker,
            clues,
            facts,
            entries: members,
        }
    }

    fn facts(&self) -> impl Iterator<Item = &'a Clue> {
        self.facts.iter().copied()
    }

    /// Returns the hashes under which this group is indexed. Groups that share a hash may be
    /// similar.
    pub(super) fn terms(&self) -> Vec<u64> {
        let aliases = self.clues.iter().filter_map(|(clue, _)| match clue {
            Clue::Alias(alias) => Some(alias.text()),
            _ => None,
        });
        let words = self.name.words().chain([self.name.text()]).chain(aliases);
        let start = |word: &str| {
            word.bytes()
                .take(3)
                .fold(0, |all, it| all << 8 | u64::from(it))
        };
        let starts: Vec<u64> = words.map(start).chain([0]).collect();
        let mut terms = vec![self.as_maker];
        for (clue, _) in &self.clues {
            match clue {
                Clue::Maker(maker) => terms.extend(starts.iter().map(|start| maker ^ start)),
                Clue::Page(page, _) => terms.push(*page),
                Clue::Alias(_) => {}
            }
        }
        terms.sort_unstable();
        terms.dedup();
        terms
    }

    /// Returns how well the best clue shared by both groups is attested, or `None` if they share
    /// none. Only clues that satisfy `accept` are considered.
    fn shares(&self, other: &Self, accept: impl Fn(&Clue) -> bool) -> Option<Witness> {
        let own = self.clues.iter().filter(|it| accept(it.0));
        let both = own.filter_map(|(clue, witness)| {
            let theirs = other.clues.iter().find(|it| it.0 == *clue)?;
            Some(match (theirs.1, *witness) {
                // Either county may be the dishonest one.
                (Witness::Single(a), Witness::Single(b)) if a != b => Witness::Single(None),
                (a, b) => a.min(b),
            })
        });
        both.max()
    }

    /// Returns the words that this group's name adds to the name of `other`, as a bit set.
    ///
    /// Returns `None` if this name does not contain the other one, unless `other` is named after
    /// this group's maker. In that case, all words count as added.
    pub(super) fn added_to(&self, other: &Self) -> Option<u8> {
        let is_maker = || self.facts().any(|it| *it == Clue::Maker(other.as_maker));
        (self.name.added_to(other.name)).or_else(|| is_maker().then(|| self.name.all()))
    }

    /// If the name of `other` is a known alias of this group, returns who reported the alias.
    fn alias_for(&self, other: &Self) -> Option<Witness> {
        let is_name =
            |clue: &Clue| matches!(clue, Clue::Alias(it) if it.text() == other.name.text());
        self.clues.iter().find(|it| is_name(it.0)).map(|it| it.1)
    }

    /// Whether `page` is named after this product rather than `other`. It must contain a word that
    /// distinguishes this product's name from the other's.
    fn owns(&self, page: &Phrase, other: &Self) -> bool {
        let is_number = (self.name.words().next()).is_some_and(|it| it.parse::<u32>().is_ok());
        !is_number && self.name.shared_with(page) & !self.name.shared_with(other.name) != 0
    }

    /// Returns who reported each web page that is specific to this product. Such a page is named
    /// after this product but not after `other`.
    pub(super) fn own_pages(&self, other: &Self) -> impl Iterator<Item = Witness> {
        let pages = self.clues.iter().filter(|(clue, _)| {
            matches!(clue, Clue::Page(_, page) if self.owns(page, other))
                && other.clues.iter().all(|it| it.0 != *clue)
        });
        pages.map(|it| it.1)
    }

    fn has_own_page(&self, other: &Self) -> bool {
        (self.own_pages(other)).any(|it| it == Witness::Quorum || self.counties.len() < QUORUM)
    }

    /// Whether this group and `other` are known to have the same maker.
    fn has_maker_of(&self, other: &Self) -> bool {
        let mut makers = self.facts().filter(|it| matches!(it, Clue::Maker(_)));
        makers.any(|own| other.facts().any(|it| it == own))
    }

    /// Returns who supports the claim that both groups have the same product name and maker, or
    /// `None` if nobody does. Aliases count as names.
    fn same_name(&self, other: &Self) -> Option<Witness> {
        if self.name.text() != other.name.text() {
            let witness = self.alias_for(other).max(other.alias_for(self));
            return witness.filter(|_| self.has_maker_of(other));
        }
        // Tables name all kinds of vendors for a product that has a domain of its own.
        let is_brand = !self.has_address
            && !self.name.are_generic(self.name.all())
            && other.facts().any(|it| *it == Clue::Maker(self.as_maker));
        // Anybody can name a repository, which must not give it another maker.
        let allows =
            |group: &Self, clue: &Clue| !group.has_repository || group.facts.contains(&clue);
        let maker = self.shares(other, |it| {
            matches!(it, Clue::Maker(_)) && allows(self, it) && allows(other, it)
        });
        maker.max(is_brand.then_some(Witness::Quorum))
    }

    /// Returns how many counties must use `other` before this group can be merged into it. `own` is
    /// the number of counties that use this group. Both counts include groups merged earlier.
    pub(super) fn support_needed(&self, other: &Self, fit: Fit, own: u32) -> u32 {
        let is_generic = |added| other.name.are_generic(added);
        match fit {
            // The maker's name alone must not collect its products.
            Fit::Longer if self.name.added_to(other.name).is_none() => own,
            Fit::Shorter if other.name.is_qualified(self.name) => own.min(QUORUM),
            Fit::Shorter if other.added_to(self).is_some_and(is_generic) => own,
            // The longer name may be that of an add-on, which has fewer users.
            Fit::Shorter => 2 * own,
            _ => own.min(QUORUM),
        }
    }

    /// Returns up to two reasons to merge this group into `other`. Each is paired with who supplied
    /// the evidence.
    pub(super) fn fits(&self, other: &Self) -> [Option<(Fit, Witness)>; 2] {
        let by_name = self.same_name(other).map(|witness| (Fit::Name, witness));
        if by_name.is_some() || !self.has_maker_of(other) {
            return [by_name, None];
        }
        let (longer, shorter) = (self.added_to(other), other.added_to(self));
        let is_product_page = |page: &Phrase| {
            // A suffix without a space makes another product, as in "SessionNet".
            let extends = |a: &Self, b: &Self| a.name.text().starts_with(b.name.text());
            let is_guest = |a: &Self, b: &Self| {
                b.owns(page, a) && !a.owns(page, b) && !a.has_own_page(b) && !extends(a, b)
            };
            longer.or(shorter).is_some() || is_guest(self, other) || is_guest(other, self)
        };
        let on_page = self.shares(
            other,
            |it| matches!(it, Clue::Page(_, page) if is_product_page(page)),
        );
        let has_page = || self.facts().any(|it| matches!(it, Clue::Page(..)));
        // A server is often a product of its own, so any difference in the pages counts.
        let is_server = |group: &Self| group.name.words().any(|word| word == "server");
        let plain = if is_server(self) { other } else { self };
        let is_unshared = |it: &(&Clue, Witness)| {
            matches!(it.0, Clue::Page(..)) && self.shares(other, |clue| clue == it.0).is_none()
        };
        let by_words = match (longer, shorter) {
            _ if is_server(self) != is_server(other) && plain.clues.iter().any(is_unshared) => None,
            (Some(added), _) if self.name.are_generic(added) => {
                (!self.has_own_page(other)).then_some(Fit::Longer)
            }
            (_, Some(added)) => {
                let is_vague =
                    self.name.are_generic(self.name.all()) && !other.name.are_generic(added);
                let is_apart = has_page() && other.has_own_page(self);
                (!is_vague && !is_apart).then_some(Fit::Shorter)
            }
            _ => None,
        };
        [
            on_page.map(|witness| (Fit::Page, witness)),
            by_words.map(|fit| (fit, Witness::Quorum)),
        ]
    }
}
