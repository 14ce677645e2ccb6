//! The `task` and `tasks` queries: what counties use for a task, and what similar counties have.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{
    Adopter, ApiResult, PriceRange, TaskCount, TaskData, TaskRequest, TaskSection, TaskSectionKind,
    TaskSolution, TasksData, TasksRequest, UntrustedText,
};
use kreisnetz_entries::county::{self, County};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::similarity::{Distance, Profile};
use kreisnetz_entries::task::{self, Task};
use kreisnetz_entries::vocabulary::{AssetType, Availability, Stage, State};
use kreisnetz_identity::{Ags, PublisherId};
use kreisnetz_replica::derived::{Key, KnownPublisher, Row};
use kreisnetz_replica::{Solution, Solutions, Use};

use crate::solutions::availability;
use crate::solutions::fair_share::Shares;
use crate::solutions::similar::profile;
use crate::solutions::tasks::{is_in_use, is_own_work, is_plan};
use crate::solutions::usage::{cost_summary, operator_names};
use crate::{Context, Query, QueryView};

/// The maximum lengths of the lists on the page of a task.
#[derive(Clone, Copy)]
struct Limits {
    /// The solutions in use, and the others that can be reused.
    solutions: usize,
    /// Those that only one county uses, for each county.
    lone: usize,
    /// The users that are described for one solution.
    users: usize,
    /// The entries in each further group.
    group: usize,
}

impl Limits {
    const SELECTION: Self = Self {
        solutions: 20,
        lone: 5,
        users: 10,
        group: 8,
    };

    /// For printing. There is room for every county, but one county cannot fill the page.
    const ALL: Self = Self {
        solutions: 500,
        lone: 50,
        users: 500,
        group: 500,
    };
}

/// Maximum number of similar counties in a comparison.
const PEERS_MAX: usize = 10;

/// Number of closest counties that are compared if none is similar.
const CLOSEST_MAX: usize = 3;

/// The counties that list something for a task, by the id of the task.
type CountiesByTask = BTreeMap<&'static str, Vec<Ags>>;

/// A solution that counties introduce or operate for a task.
struct UsedSolution<'a> {
    solution: Solution<'a>,
    /// The entry by which it is shown.
    row: &'a Row,
    /// Those who use it for this task.
    users: Vec<Use<'a>>,
    /// The users from other counties that named no task at all. They do not affect the order.
    without_task: Vec<Use<'a>>,
    /// The county that lists the solution under this task, or the first of them.
    listed_by: PublisherId,
    /// The number of users for any task.
    all_users: usize,
    /// The number of `users` that are similar to the compared county.
    similar: usize,
}

impl<'a> UsedSolution<'a> {
    /// Returns `None` if nobody uses `solution` for `task` or without a task.
    fn new(
        solution: Solution<'a>,
        row: &'a Row,
        listed_by: PublisherId,
        task: &Task,
        county: Option<&'static County>,
    ) -> Option<Self> {
        let mut uses = solution.uses();
        uses.retain(|one| one.stage().is_acquired());

        // A user that names no task has the solution for what its entry says.
        let is_made_for_task = row.has_task(task);
        let (for_task, mut others): (Vec<Use<'_>>, Vec<_>) = uses.iter().partition(|one| {
            one.row.has_task(task) || (one.row.tasks.is_empty() && is_made_for_task)
        });
        let users = Use::one_per_publisher(&for_task);
        let listed: BTreeSet<_> = users.iter().map(|one| one.row.publisher()).collect();
        others.retain(|one| one.row.tasks.is_empty() && !listed.contains(one.row.publisher()));
        if users.is_empty() && others.is_empty() {
            return None;
        }

        let similar = users
            .iter()
            .filter_map(|one| distance(county, one.known))
            .filter(Distance::is_similar)
            .count();
        Some(Self {
            solution,
            row,
            listed_by: users.first().map_or(listed_by, |one| *one.row.publisher()),
            users,
            without_task: Use::one_per_publisher(&others),
            all_users: Use::one_per_publisher(&uses).len(),
            similar,
        })
    }

    /// Those who still introduce a solution are listed with its users, but do not put it in use.
    fn is_in_use(&self) -> bool {
        let mut all = self.users.iter().chain(&self.without_task);
        all.any(|one| one.stage() == Stage::Operation)
    }
}

fn section_of_solution(row: &Row, is_used: bool) -> TaskSectionKind {
    match availability::of_row(row) {
        Some(Availability::Reusable | Availability::Joinable) => TaskSectionKind::Reusable,
        Some(Availability::Local) => TaskSectionKind::Services,
        _ if is_used => TaskSectionKind::Products,
        _ => TaskSectionKind::UnusedProducts,
    }
}

/// Returns the section of a row whose solution nobody uses for the task.
fn section_of_row<'a>(solutions: Solutions<'a>, row: &'a Row) -> Option<TaskSectionKind> {
    match row.kind? {
        Kind::Asset if is_plan(row) => Some(TaskSectionKind::Plans),
        Kind::Service if availability::host(solutions, row).is_some() => None,
        Kind::Asset | Kind::Service => Some(section_of_solution(row, false)),
        Kind::Report => Some(TaskSectionKind::Reports),
        Kind::Offer => Some(TaskSectionKind::Offers),
        Kind::Request if row.state == Some(State::Open) => Some(TaskSectionKind::Requests),
        _ => None,
    }
}

/// Returns the range that spans the yearly prices of all `products`.
fn yearly_range(products: &TaskSection) -> Option<PriceRange> {
    let ranges = || {
        products
            .priced()
            .filter_map(|(_, product)| product.costs.year.as_ref()?.range())
    };
    Some(PriceRange {
        lowest: ranges()
            .map(|range| &range.lowest)
            .min_by_key(|end| end.cents)?
            .clone(),
        highest: ranges()
            .map(|range| &range.highest)
            .max_by_key(|end| end.cents)?
            .clone(),
        counties: ranges().map(|range| range.counties).sum(),
        most_similar: None,
    })
}

/// Everything that belongs in one section.
#[derive(Default)]
struct Contents<'a> {
    used: Vec<UsedSolution<'a>>,
    rows: Vec<&'a Row>,
}

/// A county that another one is compared with.
struct Peer<'a> {
    known: &'a KnownPublisher,
    ags: Ags,
    distance: Distance,
}

/// Returns how much `known` differs from `county`.
fn distance(county: Option<&'static County>, known: &KnownPublisher) -> Option<Distance> {
    Profile::from_county(county?)?.distance(&profile(known)?)
}

/// Returns the key by which users are sorted for `county`.
fn remoteness(county: Option<&'static County>, known: &KnownPublisher) -> f64 {
    distance(county, known).map_or(f64::MAX, |distance| distance.sum())
}

/// Returns how much `known` differs from `county`, if it is another county and a similar one.
fn distance_if_similar(county: Option<&'static County>, known: &KnownPublisher) -> Option<f64> {
    if known.identity.ags() == county.map(County::ags) {
        return None;
    }
    let distance = distance(county, known)?;
    distance.is_similar().then(|| distance.sum())
}

impl QueryView {
    /// Returns the county of this node.
    pub(crate) fn own_county(&self) -> Option<&'static County> {
        self.own().ok()?.county()
    }

    fn compared_county(&self, name: Option<&str>) -> Result<Option<&'static County>, Failure> {
        let Some(name) = name else {
            return Ok(self.own_county());
        };
        county::find_by_prefix(name)
            .map(Some)
            .or_else(|_| Ok(self.publisher(name)?.county()))
    }

    /// Returns the page of a task.
    pub fn task(&self, request: &TaskRequest) -> Result<TaskData, Failure> {
        let task = task::by_label(&request.task)
            .ok_or_else(|| failure!("error-not_found-task", task = %request.task))?;
        let lang = request.lang;
        let county = self.compared_county(request.like.as_deref())?;
        let limits = if request.all {
            Limits::ALL
        } else {
            Limits::SELECTION
        };

        let mut sections = Vec::new();
        for (what, contents) in self.contents_by_section(task, county) {
            let max = if what == TaskSectionKind::Reusable {
                limits.solutions
            } else {
                limits.group
            };
            let mut section = TaskSection {
                what,
                total: (contents.used.len() + contents.rows.len()) as u64,
                used: self.describe_used(contents.used, county, limits, lang)?,
                items: self.best_of(contents.rows.into_iter(), max, lang)?,
                yearly: None,
            };

            if what == TaskSectionKind::Plans {
                self.add_interested(&mut section, task, max, lang)?;
            }
            // The products of a catch-all task cannot replace each other.
            if what == TaskSectionKind::Products && !task.is_general() {
                section.yearly = yearly_range(&section);
            }
            if section.total > 0 {
                sections.push(section);
            }
        }
        Ok(TaskData {
            id: task.id().to_owned(),
            county: county.map(|county| county.full_name().into()),
            sections,
        })
    }

    fn contents_by_section(
        &self,
        task: &Task,
        county: Option<&'static County>,
    ) -> BTreeMap<TaskSectionKind, Contents<'_>> {
        // Interest has no row here, so its section must exist in any case.
        let mut sections = BTreeMap::from([(TaskSectionKind::Plans, Contents::default())]);
        let mut placed = BTreeSet::new();
        for used in self.used_solutions(task, county) {
            placed.insert(&used.row.entry_key);
            let is_in_use = used.is_in_use();
            let contents = sections
                .entry(section_of_solution(used.row, is_in_use))
                .or_default();
            if is_in_use {
                contents.used.push(used);
            } else {
                contents.rows.push(used.row);
            }
        }

        let solutions = self.solutions();
        for row in solutions.rows_with(&Key::Task(task.id())) {
            let is_current = row.expires.is_none_or(|last| last >= self.today());
            if is_current
                && !placed.contains(&row.entry_key)
                && let Some(what) = section_of_row(solutions, row)
            {
                sections.entry(what).or_default().rows.push(row);
            }
        }
        sections
    }

    /// Describes the solutions that most counties like `county` use.
    fn describe_used(
        &self,
        mut ranked: Vec<UsedSolution<'_>>,
        county: Option<&'static County>,
        limits: Limits,
        lang: Language,
    ) -> Result<Vec<TaskSolution>, Failure> {
        ranked.sort_by_key(|used| Reverse((used.similar, used.users.len())));
        let mut lone = Shares::new(limits.lone);
        ranked
            .into_iter()
            .filter(|used| used.users.len() > 1 || lone.take(used.listed_by))
            .take(limits.solutions)
            .filter_map(|used| self.task_solution(used, county, limits, lang).transpose())
            .collect()
    }

    /// Returns the solutions that somebody has given `task`, and that somebody uses.
    fn used_solutions(
        &self,
        task: &Task,
        county: Option<&'static County>,
    ) -> Vec<UsedSolution<'_>> {
        let solutions = self.solutions();
        let mut listed = BTreeMap::new();
        for row in solutions.rows_with(&Key::Task(task.id())) {
            let is_offered = matches!(row.kind, Some(Kind::Asset | Kind::Service))
                && row.state != Some(State::Discontinued);
            if is_offered || row.adoption.is_some() {
                let solution = availability::host(solutions, row)
                    .unwrap_or_else(|| solutions.described_by(row));
                let id = solution.id.clone();
                listed.entry(id).or_insert((solution, *row.publisher()));
            }
        }

        let mut used = Vec::new();
        for (solution, listed_by) in listed.into_values() {
            for row in solution.descriptions() {
                let is_document = row.asset_type.is_some_and(AssetType::is_document);
                let is_obtainable =
                    availability::of_row(row).is_some_and(|sort| sort != Availability::Local);
                if is_obtainable && !is_document {
                    used.extend(UsedSolution::new(
                        solution.clone(),
                        row,
                        listed_by,
                        task,
                        county,
                    ));
                }
            }
        }
        used
    }

    /// Describes `used` with those of its users that are most like `county`.
    fn task_solution(
        &self,
        used: UsedSolution<'_>,
        county: Option<&'static County>,
        limits: Limits,
        lang: Language,
    ) -> Result<Option<TaskSolution>, Failure> {
        let Some(found) = self.live_entry(&used.row.entry_key)? else {
            return Ok(None);
        };
        // A product may cost much more or less for another task.
        let priced = [&used.users[..], &used.without_task].concat();
        let users = self.closest_users(used.users, county, limits, lang)?;
        let without_task = self.closest_users(used.without_task, county, limits, lang)?;

        let mut reports = self.reports(&used.solution, lang)?;
        reports.retain(|report| {
            let mut listed = users.iter().chain(&without_task);
            listed.any(|user| user.publisher.id == report.publisher.id)
        });

        Ok(Some(TaskSolution {
            reports,
            entry: self.item(&found, lang),
            used_by: operator_names(&used.solution.users()),
            costs: cost_summary(&found, &priced, county, lang),
            more_users: (used.all_users - users.len() - without_task.len()) as u64,
            users,
            without_task,
        }))
    }

    fn closest_users(
        &self,
        mut users: Vec<Use<'_>>,
        county: Option<&'static County>,
        limits: Limits,
        lang: Language,
    ) -> Result<Vec<Adopter>, Failure> {
        users.sort_by(|a, b| remoteness(county, a.known).total_cmp(&remoteness(county, b.known)));
        let mut described = Vec::new();
        for one in users.into_iter().take(limits.users) {
            if let Some(mut adopter) = self.adopter(one, lang)? {
                // The compared county need not be ours.
                adopter.distance = distance_if_similar(county, one.known);
                described.push(adopter);
            }
        }
        Ok(described)
    }

    /// Adds one adoption for each county that is interested in a solution for `task`, up to `max` items.
    fn add_interested(
        &self,
        section: &mut TaskSection,
        task: &Task,
        max: usize,
        lang: Language,
    ) -> Result<(), Failure> {
        let mut shares = Shares::new(1);
        for row in self.solutions().rows_with(&Key::Task(task.id())) {
            let is_interest = row
                .adoption
                .as_ref()
                .is_some_and(|adoption| adoption.stage == Stage::Interest);
            // The adoption of a mirror has the same title, and would look like a second copy of it.
            if !is_interest || row.is_product_use() || !shares.take(*row.publisher()) {
                continue;
            }

            section.total += 1;
            if section.items.len() < max
                && let Some(found) = self.valid_entry(&row.entry_key)?
            {
                let rank = section.items.len() as u64 + 1;
                section.items.push(self.list_row(&found, rank, lang)?);
            }
        }
        Ok(())
    }

    /// Counts who lists something for each task.
    pub fn tasks(&self, request: &TasksRequest) -> Result<TasksData, Failure> {
        let county = self.compared_county(request.like.as_deref())?;
        let listing = self.listing_counties();

        let mut peers = match county {
            Some(county) => self.listing_peers(county, &listing),
            None => Vec::new(),
        };
        let is_similar = peers.iter().any(|peer| peer.distance.is_similar());
        if is_similar {
            peers.retain(|peer| peer.distance.is_similar());
            peers.truncate(PEERS_MAX);
        } else {
            peers.truncate(CLOSEST_MAX);
        }

        let name = |peer: &Peer<'_>| UntrustedText::from(&*peer.known.name());
        let count = |task: &Task| {
            let counties = &listing[task.id()];
            let among_peers = peers.iter().filter(|peer| counties.contains(&peer.ags));
            TaskCount {
                id: task.id().to_owned(),
                counties: counties.len() as u64,
                has_entries: self
                    .solutions()
                    .rows_with(&Key::Task(task.id()))
                    .next()
                    .is_some(),
                peers: among_peers.map(name).collect(),
                is_listed: county.is_some_and(|county| counties.contains(&county.ags())),
            }
        };
        Ok(TasksData {
            county: county.map(|county| county.full_name().into()),
            peers: peers.iter().map(name).collect(),
            is_similar,
            items: task::all().iter().map(count).collect(),
        })
    }

    /// Returns, for every task, the sorted counties that use or have published something for it.
    fn listing_counties(&self) -> CountiesByTask {
        let solutions = self.solutions();
        let mut listing: CountiesByTask = task::all()
            .iter()
            .map(|task| (task.id(), Vec::new()))
            .collect();
        let mut stated_tasks = BTreeMap::new();
        for (id, known) in self.searched() {
            let Some(county) = known.county() else {
                continue;
            };
            let rows = self.derived.model.catalog(*id);
            for row in solutions.listed(rows.filter(|row| is_in_use(row) || is_own_work(row))) {
                // A user that names no task has the solution for what its entry says.
                let mut tasks = &row.tasks[..];
                if tasks.is_empty() && row.adoption.is_some() {
                    let solution = solutions.described_by(row);
                    let stated = stated_tasks.entry(solution.id.clone());
                    tasks = stated.or_insert_with(|| solution.tasks());
                }
                for task in tasks {
                    listing.entry(task.id()).or_default().push(county.ags());
                }
            }
        }

        for counties in listing.values_mut() {
            counties.sort_unstable();
            counties.dedup();
        }
        listing
    }

    /// Returns the other counties in `listing` that `county` can be compared with, closest first.
    fn listing_peers(&self, county: &'static County, listing: &CountiesByTask) -> Vec<Peer<'_>> {
        let mut peers = Vec::new();
        for (_, known) in self.searched() {
            let Some(ags) = known.identity.ags() else {
                continue;
            };
            // A disputed AGS has two identities, of which one is false.
            if known.is_disputed || ags == county.ags() {
                continue;
            }
            let lists_something = listing
                .values()
                .any(|counties| counties.binary_search(&ags).is_ok());
            if lists_something && let Some(distance) = distance(Some(county), known) {
                peers.push(Peer {
                    known,
                    ags,
                    distance,
                });
            }
        }
        peers.sort_by(|a, b| a.distance.sum().total_cmp(&b.distance.sum()));
        peers
    }
}

impl Query for TaskRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<TaskData> {
        Ok(context.catalogs.respond(context.catalogs.task(self)?))
    }
}

impl Query for TasksRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<TasksData> {
        Ok(context.catalogs.respond(context.catalogs.tasks(self)?))
    }
}
