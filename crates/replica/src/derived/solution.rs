//! A solution: an outside product, or an entry that a county has published.
//!
//! Two rows name the same product if their [`ProductKey`]s are equal. Nothing else joins them, so no
//! entry can change what another one belongs to.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use kreisnetz_entries::ProductKey;
use kreisnetz_entries::schema;
use kreisnetz_entries::task::Task;
use kreisnetz_entries::vocabulary::{ReportType, Stage};
use kreisnetz_identity::Voice;

use super::read_model::RowList;
use super::{
    Adoption, AdoptionClass, Amounts, Derived, Key, KnownPublisher, MembershipView, Row, Subject,
};

/// Maximum number of tasks of a product.
const TASKS_MAX: usize = 6;

#[derive(Clone, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum SolutionId<'a> {
    Product(&'a ProductKey),
    Entry(Subject),
}

/// The read model as one reader may see it.
#[derive(Clone, Copy, Debug)]
pub struct Solutions<'a> {
    derived: &'a Derived,
    membership: &'a MembershipView,
}

impl<'a> Solutions<'a> {
    pub const fn new(derived: &'a Derived, membership: &'a MembershipView) -> Self {
        Self {
            derived,
            membership,
        }
    }

    /// Whether `row` is a member's or ours, and is not blocked.
    pub fn is_visible(self, row: &Row) -> bool {
        // No blocked publisher is a member, so only the entry itself can be blocked.
        self.membership.is_member_or_own(row.publisher())
            && !self.membership.blocks_entry(&row.subject)
    }

    pub fn rows_with(self, key: &Key) -> impl Iterator<Item = &'a Row> + use<'a> {
        let rows = self.derived.model.with_key(key);
        rows.filter(move |row| self.is_visible(row))
    }

    /// Returns the product, or `None` if no visible row names it.
    pub fn product(self, key: &ProductKey) -> Option<Solution<'a>> {
        let (key, rows) = self.derived.model.product(key)?;
        let product = self.solution(SolutionId::Product(key), rows);
        product.is_listed().then_some(product)
    }

    /// Returns the products whose key satisfies `is_wanted`, sorted by name and vendor.
    pub fn products(
        self,
        is_wanted: impl Fn(&ProductKey) -> bool,
    ) -> impl Iterator<Item = Solution<'a>> {
        let products = self.derived.model.products();
        products
            .filter(move |(key, _)| is_wanted(key))
            .map(move |(key, rows)| self.solution(SolutionId::Product(key), rows))
            .filter(Solution::is_listed)
    }

    /// Returns the products that have a wanted [description](Solution::descriptions), sorted by name
    /// and vendor.
    pub fn products_with(
        self,
        is_wanted: impl Fn(&Row) -> bool,
    ) -> impl Iterator<Item = Solution<'a>> {
        let products = self.derived.model.products();
        products
            .filter(move |(key, rows)| {
                // Most lists want few rows, and visibility costs most to check.
                let mut wanted = rows.iter().filter(|row| is_wanted(row));
                wanted.any(|row| row.product_key() == Some(key) && self.is_visible(row))
            })
            .map(move |(key, rows)| self.solution(SolutionId::Product(key), rows))
    }

    /// Returns the product that the entry `subject` names, or else that entry. It need not exist.
    pub fn of_entry(self, subject: &Subject) -> Solution<'a> {
        match self.derived.model.row(subject) {
            Some(row) => self.of_row(row),
            None => self.entry(subject.clone()),
        }
    }

    /// Returns the product that `row` names, or else its entry.
    pub fn of_row(self, row: &'a Row) -> Solution<'a> {
        match &row.product {
            Some(product) => self.named_product(&product.key),
            None => self.entry(row.subject.clone()),
        }
    }

    /// Returns the solutions that `row` adopts, runs on or is about.
    pub fn referred_to_by(self, row: &'a Row) -> impl Iterator<Item = Solution<'a>> {
        let targets = row.about.iter().zip(self.derived.model.targets_of(row));
        targets.map(move |(named, target)| match named.product() {
            Some(key) => self.named_product(key),
            None => self.entry(target),
        })
    }

    /// Returns what `row` is a statement about: what an adoption adopts, or else [`Self::of_row`].
    pub fn subject_of(self, row: &'a Row) -> Solution<'a> {
        let adopted = match row.adoption {
            Some(_) => self.referred_to_by(row).next(),
            None => None,
        };
        adopted.unwrap_or_else(|| self.of_row(row))
    }

    fn named_product(self, key: &'a ProductKey) -> Solution<'a> {
        let rows = self.derived.model.product(key).map(|(_, rows)| rows);
        self.solution(SolutionId::Product(key), rows.unwrap_or_default())
    }

    fn entry(self, subject: Subject) -> Solution<'a> {
        let rows = self.derived.model.referring_to(&subject);
        self.solution(SolutionId::Entry(subject), rows)
    }

    const fn solution(self, id: SolutionId<'a>, rows: RowList<'a>) -> Solution<'a> {
        Solution {
            id,
            rows,
            all: self,
        }
    }

    fn author(self, row: &Row) -> Option<&'a KnownPublisher> {
        self.derived.publisher(row.publisher())
    }
}

/// Something that counties can use, with the rows that say something about it.
///
/// Its name, users and tasks come from those rows that the reader may see.
#[derive(Clone, Debug)]
pub struct Solution<'a> {
    pub id: SolutionId<'a>,
    /// The rows that refer to the solution. For a product, also those that name it.
    rows: RowList<'a>,
    all: Solutions<'a>,
}

/// A task of a product, with one publisher for each county that names it.
#[derive(Debug)]
pub struct NamedTask<'a> {
    pub task: &'static Task,
    pub named_by: Vec<&'a KnownPublisher>,
}

impl<'a> Solution<'a> {
    /// Returns the rows that describe the solution itself: an entry's own row, or the adoptions and
    /// mirrors that name a product.
    pub fn descriptions(&self) -> impl Iterator<Item = &'a Row> + use<'a> {
        let (own, rows, key) = match &self.id {
            SolutionId::Product(key) => (None, self.rows, Some(*key)),
            SolutionId::Entry(subject) => {
                let own = self.all.derived.model.row(subject);
                (own, RowList::default(), None)
            }
        };
        let all = self.all;
        own.into_iter()
            .chain(rows.iter())
            .filter(move |row| row.product_key() == key)
            .filter(move |row| all.is_visible(row))
    }

    /// Whether this is a product, or an entry that can be adopted. An adoption can name any entry.
    pub fn is_adoptable(&self) -> bool {
        self.descriptions().any(|row| {
            row.product.is_some() || row.kind.is_some_and(|kind| schema::of(kind).adoptable)
        })
    }

    /// Whether this is a member's document, which is no application.
    pub fn is_document(&self) -> bool {
        self.descriptions().any(|row| {
            row.product.is_none() && row.asset_type.is_some_and(|found| found.is_document())
        })
    }

    fn is_listed(&self) -> bool {
        self.descriptions().next().is_some()
    }

    /// Returns [`Self::descriptions`], the most representative first. That one is still current, and
    /// has the spelling that most counties use.
    pub fn ranked_descriptions(&self) -> Vec<&'a Row> {
        let mut rows: Vec<&Row> = self.descriptions().collect();
        let mut votes: BTreeMap<Option<u64>, BTreeSet<Voice>> = BTreeMap::new();
        if rows.iter().any(|row| spelling(row) != spelling(rows[0])) {
            for row in &rows {
                let voices = votes.entry(spelling(row)).or_default();
                voices.extend(self.all.author(row).map(KnownPublisher::voice));
            }
        }
        let has_mirror = rows.iter().any(|row| row.mirror.is_some());

        rows.sort_by_cached_key(|row| {
            let is_over = stage(row) == Some(Stage::Ended) || row.is_delisted();
            // A mirror says more about a product than somebody's interest in it.
            let yields_to_mirror = stage(row) == Some(Stage::Interest) && has_mirror;
            let most_votes = Reverse(votes.get(&spelling(row)).map(BTreeSet::len));
            (is_over, yields_to_mirror, most_votes, row.mirror.is_some())
        });
        rows
    }

    /// Returns the first of [`Self::ranked_descriptions`].
    pub fn lead(&self) -> Option<&'a Row> {
        self.ranked_descriptions().first().copied()
    }

    /// Whether all mirrors of this product say the same as `mirror`, and no county has got beyond
    /// interest in it. That one mirror then says all that is known.
    pub fn is_only_copied_by(&self, mirror: &Row) -> bool {
        let content = |row: &Row| row.mirror.as_ref()?.content;
        content(mirror).is_some()
            && self
                .descriptions()
                .all(|row| stage(row) == Some(Stage::Interest) || content(row) == content(mirror))
    }

    /// Returns the tasks that the descriptions name, the most common first.
    pub fn tasks(&self) -> Vec<NamedTask<'a>> {
        let mut tasks: BTreeMap<&str, (&Task, BTreeMap<Voice, &KnownPublisher>)> = BTreeMap::new();
        for row in self.descriptions() {
            let Some(known) = self.all.author(row) else {
                continue;
            };
            for task in &row.tasks {
                let (_, counties) = tasks.entry(task.id()).or_insert((task, BTreeMap::new()));
                counties.entry(known.voice()).or_insert(known);
            }
        }

        let mut tasks: Vec<_> = tasks
            .into_values()
            .map(|(task, counties)| NamedTask {
                task,
                named_by: counties.into_values().collect(),
            })
            .collect();
        tasks.sort_by_key(|named| (Reverse(named.named_by.len()), named.task.is_general()));
        tasks.truncate(TASKS_MAX);
        tasks
    }

    /// Returns the tasks that more than half as many counties name as the most common one.
    pub fn agreed_tasks(&self) -> Vec<&'static Task> {
        let tasks = self.tasks();
        let most_counties = tasks.first().map_or(0, |named| named.named_by.len());
        tasks
            .iter()
            .take_while(|named| 2 * named.named_by.len() > most_counties)
            .map(|named| named.task)
            .collect()
    }

    /// Returns the wanted rows that adopt the solution, run on it or are about it.
    fn statements(
        &self,
        is_wanted: fn(&Row) -> bool,
    ) -> impl Iterator<Item = (&'a KnownPublisher, &'a Row)> + use<'a, '_> {
        self.rows
            .iter()
            .filter(move |row| is_wanted(row) && self.all.is_visible(row))
            .filter(|row| {
                let is_product_use = row.adoption.is_some() && row.about.is_empty();
                is_product_use
                    || self
                        .all
                        .referred_to_by(row)
                        .any(|other| other.id == self.id)
            })
            .filter_map(|row| Some((self.all.author(row)?, row)))
    }

    /// Returns the reports, offers, assets and services that refer to the solution.
    pub fn referrers(&self) -> Vec<(&'a KnownPublisher, &'a Row)> {
        self.statements(|row| row.adoption.is_none()).collect()
    }

    /// Returns every statement of use by a county or a municipality, sorted by AGS.
    ///
    /// A service in operation is a use of what it runs on. The maker cannot adopt its
    /// own work, and a later adoption of an entry replaces an earlier one.
    pub fn uses(&self) -> Vec<Use<'a>> {
        let mut uses: Vec<Use<'a>> = self
            .statements(|row| row.adoption.is_some() || row.is_running_service())
            .filter(|(known, row)| {
                known.identity.ags().is_some() && !self.is_self_adoption(known, row)
            })
            .map(|(known, row)| Use { known, row })
            .collect();

        let derived = self.all.derived;
        let adopted = |one: &Use<'a>| derived.adopted_by(one.row).unwrap_or(&one.row.subject);
        uses.sort_by_cached_key(|one| {
            let ags = one.known.identity.ags();
            (ags, one.row.publisher(), adopted(one), one.recency())
        });
        uses.dedup_by_key(|one| (one.row.publisher(), adopted(one)));
        uses
    }

    /// Whether `row` adopts an entry of its own county.
    fn is_self_adoption(&self, known: &KnownPublisher, row: &Row) -> bool {
        let (Some(adoption), SolutionId::Entry((publisher, _))) = (&row.adoption, &self.id) else {
            return false;
        };
        let is_same_county = |id| {
            let other = self.all.derived.publisher(id);
            other.is_some_and(|other| other.voice() == known.voice())
        };
        is_same_county(publisher) || is_same_county(&adoption.target.0)
    }

    /// Returns the most informative of each publisher's [uses](Self::uses).
    pub fn users(&self) -> Vec<Use<'a>> {
        Use::one_per_publisher(&self.uses())
    }

    /// Returns the most advanced use of each county, which may be a municipality's.
    pub fn counties(&self, today: Date) -> Vec<Use<'a>> {
        Use::one_per_county(&self.users(), today)
    }

    /// Counts the counties and partners that have evaluated the solution, other than its maker.
    pub fn evaluators(&self) -> usize {
        let voices: BTreeSet<Voice> = self
            .statements(|row| row.report_type == Some(ReportType::Evaluation))
            .filter(|(known, _)| !self.is_made_by(known))
            .map(|(known, _)| known.voice())
            .collect();
        voices.len()
    }

    /// Whether `known` belongs to the county or partner that offers the entry. No member is
    /// the maker of a product.
    pub fn is_made_by(&self, known: &KnownPublisher) -> bool {
        let SolutionId::Entry(subject) = &self.id else {
            return false;
        };
        let maker = self.all.derived.publisher(&subject.0);
        maker.is_some_and(|maker| maker.voice() == known.voice())
    }
}

fn spelling(row: &Row) -> Option<u64> {
    Some(row.product.as_ref()?.spelling)
}

fn stage(row: &Row) -> Option<Stage> {
    Some(row.adoption.as_ref()?.stage)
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
                !one.stage().is_in_use(),
                one.amounts() == Amounts::default(),
                one.stage() != Stage::Operation,
                one.adoption().is_none(),
                one.recency(),
            )
        };
        uses.chunk_by(|a, b| a.row.publisher() == b.row.publisher())
            .filter_map(|uses| uses.iter().min_by_key(preference))
            .copied()
            .collect()
    }

    /// Selects the most advanced use of each county. `uses` must be sorted by AGS.
    pub fn one_per_county(uses: &[Self], today: Date) -> Vec<Self> {
        uses.chunk_by(|a, b| a.known.voice() == b.known.voice())
            .filter_map(|county| county.iter().min_by_key(|one| one.class(today)))
            .copied()
            .collect()
    }

    /// Returns `None` for a service.
    pub fn adoption(&self) -> Option<&'a Adoption> {
        self.row.adoption.as_deref()
    }

    pub fn stage(&self) -> Stage {
        stage(self.row).unwrap_or(Stage::Operation)
    }

    /// Returns the stated costs. A service states none.
    pub fn amounts(&self) -> Amounts {
        let adoption = self.adoption();
        adoption
            .map(|adoption| adoption.amounts)
            .unwrap_or_default()
    }

    /// Returns the day on which the publisher last confirmed or changed its statement.
    pub fn confirmed_on(&self) -> Option<Date> {
        match self.adoption() {
            Some(adoption) => adoption.confirmed_on,
            None => self.row.modified.max(self.known.last_confirmed()),
        }
    }

    pub fn class(&self, today: Date) -> AdoptionClass {
        AdoptionClass::of(self.stage(), self.confirmed_on(), today)
    }

    /// A sort key that puts the latest change first.
    const fn recency(&self) -> Reverse<(u64, Option<Date>)> {
        Reverse((self.row.rev, self.row.modified))
    }
}
