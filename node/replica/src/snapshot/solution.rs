//! A solution: a member's own entry, or a product that mirrors describe.
//!
//! Two rows name the same product if their [`ProductKey`]s are equal. Nothing else joins them, so no
//! entry can change what another one belongs to. Many counties may mirror one product;
//! `Solutions::shown_mirrors` decides which of these entries stands for it.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::ProductKey;
use kreisnetz_entries::schema;
use kreisnetz_entries::task::Task;
use kreisnetz_entries::vocabulary::{ReportType, Stage};

use super::Snapshot;
use crate::derived::read_model::RowList;
use crate::derived::{Adoption, Amounts, Key, KnownPublisher, Row};

#[derive(Clone, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum SolutionId<'a> {
    Product(&'a ProductKey),
    Entry(EntryKey),
}

/// The read model as one reader may see it.
#[derive(Clone, Copy, Debug)]
pub struct Solutions<'a> {
    snapshot: &'a Snapshot,
}

impl Snapshot {
    pub const fn solutions(&self) -> Solutions<'_> {
        Solutions { snapshot: self }
    }
}

impl<'a> Solutions<'a> {
    /// Whether `row` is a member's or ours, and is not blocked.
    pub fn is_visible(self, row: &Row) -> bool {
        // No blocked publisher is a member, so only the entry itself can be blocked.
        self.snapshot.membership.is_member_or_own(row.publisher())
            && !self.snapshot.membership.blocks_entry(&row.entry_key)
    }

    /// Returns the [listed](Self::listed) rows that have `key`.
    pub fn rows_with(self, key: &Key) -> impl Iterator<Item = &'a Row> + use<'a> {
        self.listed(self.snapshot.derived.model.with_key(key))
    }

    /// Like [`Self::shown`], but also leaves out the uses of products that have no mirror.
    pub fn listed(self, rows: impl Iterator<Item = &'a Row>) -> impl Iterator<Item = &'a Row> {
        self.shown(rows).filter(move |row| {
            row.product_key()
                .is_none_or(|key| self.mirrors(key).next().is_some())
        })
    }

    /// Returns the visible `rows`, without the mirrors that do not stand for their product.
    pub fn shown(self, rows: impl Iterator<Item = &'a Row>) -> impl Iterator<Item = &'a Row> {
        // Every county may have a copy, so the choice is made only once for each product.
        let mut chosen = BTreeMap::new();
        rows.filter(move |row| match row.product_key() {
            Some(key) if row.mirror.is_some() => {
                let mirrors = chosen.entry(key).or_insert_with(|| self.shown_mirrors(key));
                mirrors
                    .iter()
                    .any(|mirror| mirror.entry_key == row.entry_key)
            }
            _ => self.is_visible(row),
        })
    }

    /// Returns all visible mirrors of a product, except those that their directory has delisted.
    pub fn mirrors(self, key: &ProductKey) -> impl Iterator<Item = &'a Row> + use<'a> {
        let rows = self.snapshot.derived.model.mirrors_of(key).iter();
        rows.filter(move |row| self.is_visible(row))
    }

    /// Chooses the mirror that stands for a product: ours, or else one with the content that most
    /// counties sign. If several contents tie, there is one mirror for each.
    fn shown_mirrors(self, key: &ProductKey) -> Vec<&'a Row> {
        if let Some(ours) = self
            .mirrors(key)
            .find(|row| *row.publisher() == self.snapshot.operator)
        {
            return vec![ours];
        }

        // Each publisher has one vote, so it can neither outvote another nor fill a list with
        // variants. Counties come first, in their official order.
        let mut votes: Vec<_> = self
            .mirrors(key)
            .filter_map(|row| Some((self.author(row)?, row)))
            .collect();
        votes.sort_by_key(|(known, row)| {
            let identity = &known.identity;
            (identity.class(), identity.ags(), row.publisher())
        });
        votes.dedup_by_key(|(_, row)| row.publisher());

        let mut counts: BTreeMap<_, usize> = BTreeMap::new();
        for (_, row) in &votes {
            *counts.entry(row.mirrored_content()).or_default() += 1;
        }
        let most = counts.values().copied().max();

        let mut shown = Vec::new();
        for (_, row) in votes {
            // Removing the count passes over the further copies of this content.
            if counts.remove(&row.mirrored_content()) == most {
                shown.push(row);
            }
        }
        shown
    }

    /// Returns the mirrors that stand for the products called `name`, whoever their vendor is.
    pub fn mirrors_named(self, name: &str) -> impl Iterator<Item = &'a Row> + use<'a> {
        let wanted = ProductKey::new(name, None);
        let products = self.snapshot.derived.model.products();
        products
            .filter(move |key| key.name() == wanted.name())
            .flat_map(move |key| self.shown_mirrors(key))
    }

    /// Like [`Self::of_row`], but the entry need not exist.
    pub fn of_entry(self, entry_key: &EntryKey) -> Solution<'a> {
        match self.snapshot.derived.model.row(entry_key) {
            Some(row) => self.of_row(row),
            None => self.entry(entry_key.clone()),
        }
    }

    /// Returns the product that `row` mirrors, or else its entry.
    pub fn of_row(self, row: &'a Row) -> Solution<'a> {
        match row.product_key() {
            Some(key) if row.mirror.is_some() => self.product(key),
            _ => self.entry(row.entry_key.clone()),
        }
    }

    /// Returns the solutions that `row` adopts, runs on or is about.
    pub fn referred_to_by(self, row: &'a Row) -> impl Iterator<Item = Solution<'a>> {
        let targets = row
            .about
            .iter()
            .zip(self.snapshot.derived.model.targets_of(row));
        targets.map(move |(named, target)| match named.product() {
            Some(key) => self.product(key),
            None => self.entry(target),
        })
    }

    /// Returns what `row` is a statement about: what an adoption adopts, or else [`Self::of_row`].
    pub fn described_by(self, row: &'a Row) -> Solution<'a> {
        if let Some(key) = row.product_key() {
            return self.product(key);
        }
        let adopted = match row.adoption {
            Some(_) => self.referred_to_by(row).next(),
            None => None,
        };
        adopted.unwrap_or_else(|| self.of_row(row))
    }

    pub(super) fn product(self, key: &'a ProductKey) -> Solution<'a> {
        let rows = self.snapshot.derived.model.about_product(key);
        self.solution(SolutionId::Product(key), rows)
    }

    fn entry(self, entry_key: EntryKey) -> Solution<'a> {
        let rows = self.snapshot.derived.model.referring_to(&entry_key);
        self.solution(SolutionId::Entry(entry_key), rows)
    }

    const fn solution(self, id: SolutionId<'a>, rows: RowList<'a>) -> Solution<'a> {
        Solution {
            id,
            rows,
            all: self,
        }
    }

    fn author(self, row: &Row) -> Option<&'a KnownPublisher> {
        self.snapshot.derived.publisher(row.publisher())
    }
}

/// Something that counties can use, with the rows that say something about it.
///
/// Only the rows that the reader may see count.
#[derive(Clone, Debug)]
pub struct Solution<'a> {
    pub id: SolutionId<'a>,
    /// The rows that refer to the solution. For a product, also those that name it.
    rows: RowList<'a>,
    all: Solutions<'a>,
}

impl<'a> Solution<'a> {
    /// Returns the rows by which the solution is shown: an entry's own row, or the mirror that stands
    /// for a product. There are several only if mirrors tie.
    pub fn descriptions(&self) -> impl Iterator<Item = &'a Row> + use<'a> {
        let all = self.all;
        let (own, mirrors) = match &self.id {
            SolutionId::Product(key) => (None, all.shown_mirrors(key)),
            SolutionId::Entry(entry_key) => (all.snapshot.derived.model.row(entry_key), Vec::new()),
        };
        // An entry that has become a mirror must not bring its users to the product.
        let own = own.filter(|row| row.product.is_none() && all.is_visible(row));
        own.into_iter().chain(mirrors)
    }

    /// Returns the one description to which the use `row` leads. Among mirrors that tie, that of the
    /// user's own county is preferred.
    pub fn description_for(&self, row: &Row) -> Option<&'a Row> {
        self.descriptions()
            .min_by_key(|description| description.publisher() != row.publisher())
    }

    /// Whether the solution has an entry that can be adopted. An adoption can name any entry.
    pub fn is_adoptable(&self) -> bool {
        self.descriptions()
            .any(|row| row.kind.is_some_and(|kind| schema::of(kind).adoptable))
    }

    /// Whether this is a document, which is no application.
    pub fn is_document(&self) -> bool {
        self.descriptions()
            .any(|row| row.asset_type.is_some_and(|found| found.is_document()))
    }

    /// Returns the tasks that the descriptions name.
    pub fn tasks(&self) -> Vec<&'static Task> {
        self.descriptions()
            .flat_map(|row| row.tasks.iter().copied())
            .collect()
    }

    /// Counts the rows that refer to the solution without reading them, and so whoever wrote them.
    pub fn mentions(&self) -> usize {
        self.rows.len()
    }

    /// Returns the wanted rows that adopt the solution, run on it or are about it.
    fn statements(
        &self,
        is_wanted: fn(&Row) -> bool,
    ) -> impl Iterator<Item = (&'a KnownPublisher, &'a Row)> + use<'a, '_> {
        self.rows
            .iter()
            .filter(move |row| is_wanted(row) && self.all.is_visible(row))
            .filter(|row| row.is_product_use() || self.is_referred_to_by(row))
            .filter_map(|row| Some((self.all.author(row)?, row)))
    }

    /// Whether this is among [`Solutions::referred_to_by`]. A list asks that for every use in the country.
    fn is_referred_to_by(&self, row: &'a Row) -> bool {
        let mut products = row.about.iter().map(|named| named.product());
        match self.id {
            SolutionId::Product(key) => products.any(|product| product == Some(key)),
            // The row is in an entry's list because of a reference, which only a product can divert.
            SolutionId::Entry(_) => {
                products.all(|product| product.is_none())
                    || self.all.referred_to_by(row).any(|one| one.id == self.id)
            }
        }
    }

    /// Returns the reports, offers, assets and services that refer to the solution.
    pub fn referrers(&self) -> Vec<(&'a KnownPublisher, &'a Row)> {
        self.statements(|row| row.adoption.is_none()).collect()
    }

    /// Returns every statement of use by a county, sorted by AGS.
    ///
    /// A service in operation is a use of what it runs on. The maker cannot adopt its
    /// own work, and a later adoption of an entry replaces an earlier one.
    pub fn uses(&self) -> Vec<Use<'a>> {
        let mut uses: Vec<Use<'a>> = self
            .statements(|row| row.adoption.is_some() || row.is_running_service())
            .filter(|(known, row)| known.identity.ags().is_some() && !self.is_self_adoption(row))
            .map(|(known, row)| Use { known, row })
            .collect();

        // The rows come sorted by publisher, and this sort is stable.
        uses.sort_by_cached_key(|one| one.known.identity.ags());
        let derived = &self.all.snapshot.derived;
        let adopted = |one: &Use<'a>| derived.adopted_by(one.row).unwrap_or(&one.row.entry_key);
        for own in uses.chunk_by_mut(Use::has_same_publisher) {
            own.sort_by_key(|one| (adopted(one), one.recency()));
        }
        uses.dedup_by(|a, b| a.has_same_publisher(b) && adopted(a) == adopted(b));
        uses
    }

    /// Whether `row` adopts an entry of its own county.
    fn is_self_adoption(&self, row: &Row) -> bool {
        let (Some(adoption), SolutionId::Entry(EntryKey { publisher, .. })) =
            (&row.adoption, &self.id)
        else {
            return false;
        };
        row.publisher() == publisher || *row.publisher() == adoption.target.publisher
    }

    /// Returns the most informative of each publisher's [uses](Self::uses).
    pub fn users(&self) -> Vec<Use<'a>> {
        Use::one_per_publisher(&self.uses())
    }

    /// Counts the counties and partners that have evaluated the solution, other than its maker.
    pub fn evaluators(&self) -> usize {
        let evaluators: BTreeSet<_> = self
            .statements(|row| row.report_type == Some(ReportType::Evaluation))
            .filter(|(known, _)| !self.is_made_by(known))
            .map(|(_, row)| row.publisher())
            .collect();
        evaluators.len()
    }

    /// Whether `known` is the publisher of the entry. No member is the maker of a product.
    pub fn is_made_by(&self, known: &KnownPublisher) -> bool {
        let SolutionId::Entry(entry_key) = &self.id else {
            return false;
        };
        entry_key.publisher == known.identity.publisher()
    }
}

/// A publisher's use of a solution: an adoption, or a service in operation.
#[derive(Clone, Copy, Debug)]
pub struct Use<'a> {
    pub known: &'a KnownPublisher,
    pub row: &'a Row,
}

impl<'a> Use<'a> {
    /// Selects the most informative use of each publisher. `uses` must be sorted by AGS.
    pub fn one_per_publisher(uses: &[Self]) -> Vec<Self> {
        let preference = |one: &&Self| {
            (
                !one.stage().is_acquired(),
                one.stage() != Stage::Operation,
                one.amounts() == Amounts::default(),
                one.adoption().is_none(),
                one.recency(),
            )
        };
        uses.chunk_by(Self::has_same_publisher)
            .filter_map(|uses| match uses {
                [only] => Some(only),
                _ => uses.iter().min_by_key(preference),
            })
            .copied()
            .collect()
    }

    fn has_same_publisher(&self, other: &Self) -> bool {
        std::ptr::eq(self.known, other.known)
    }

    /// Returns `None` for a service.
    pub fn adoption(&self) -> Option<&'a Adoption> {
        self.row.adoption.as_deref()
    }

    pub fn stage(&self) -> Stage {
        self.adoption()
            .map_or(Stage::Operation, |adoption| adoption.stage)
    }

    /// Returns the stated costs. A service states none.
    pub fn amounts(&self) -> Amounts {
        let adoption = self.adoption();
        adoption
            .map(|adoption| adoption.amounts)
            .unwrap_or_default()
    }

    /// A sort key that puts uses in operation first, and ended ones last.
    pub fn precedence(&self) -> u8 {
        match self.stage() {
            Stage::Operation => 0,
            Stage::Interest | Stage::Introduction => 1,
            Stage::Ended => 2,
        }
    }

    /// A sort key that puts the latest change first.
    const fn recency(&self) -> Reverse<(u64, Option<Date>)> {
        Reverse((self.row.rev, self.row.modified))
    }
}
