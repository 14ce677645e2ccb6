//! The `task` and `tasks` queries: what counties use for a task, and what similar counties have.

use std::cmp::Reverse;
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    ApiResult, SearchHit, SearchRequest, TaskCount, TaskData, TaskGroup, TaskGroupKind,
    TaskRequest, TaskSolution, TasksData, TasksRequest, UntrustedText,
};
use kreisnetz_entries::county::{self, County};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::similarity::{Distance, Profile};
use kreisnetz_entries::task::{self, Task};
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_identity::{Ags, PublisherId};
use kreisnetz_replica::derived::{Adoption, KnownPublisher, Subject, links};

use super::fair_share::Shares;
use super::index::search_failure;
use super::similar::profile;
use crate::{Context, Query, QueryView};

/// Maximum number of solutions in use on the page of a task.
const SOLUTIONS_MAX: usize = 20;

/// Maximum number of those that only one county uses, for each county.
const LONE_MAX: usize = 5;

/// Maximum number of users that are described for one solution.
const USERS_MAX: usize = 10;

/// Maximum number of entries in each further group.
const GROUP_MAX: usize = 8;

/// Maximum number of similar counties in a comparison.
const PEERS_MAX: usize = 10;

/// Number of closest counties that are compared if none is similar.
const CLOSEST_MAX: usize = 3;

type User<'a> = (&'a KnownPublisher, &'a Adoption);

/// The counties that list something for a task, by the id of the task.
type CountiesByTask = BTreeMap<&'static str, Vec<Ags>>;

/// A solution that is in use for a task.
struct UsedSolution<'a> {
    lead: &'a Subject,
    /// Those who use it for this task. Never empty.
    users: Vec<User<'a>>,
    /// The number of users for any task.
    all_users: usize,
    /// The number of counties among `users`.
    counties: usize,
    /// The number of `users` that are similar to the compared county.
    similar: usize,
}

/// A county that another one is compared with.
struct Peer<'a> {
    known: &'a KnownPublisher,
    ags: Ags,
    distance: Distance,
}

/// Returns how much `known` differs from `county`. A municipality has no distance.
fn distance(county: Option<&'static County>, known: &KnownPublisher) -> Option<Distance> {
    Profile::from_county(county?)?.distance(&profile(known)?)
}

/// Returns the key by which users are sorted for `county`. Municipalities come last.
fn remoteness(county: Option<&'static County>, known: &KnownPublisher) -> f64 {
    if profile(known).is_none() {
        return f64::INFINITY;
    }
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
    /// Returns the county of this node, or the one that its municipality belongs to.
    pub(super) fn own_county(&self) -> Option<&'static County> {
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
        let task = task::by_label(&request.task).ok_or_else(|| {
            Failure::new(ErrorCode::NotFound)
                .detail("task")
                .with("task", &request.task)
        })?;
        let lang = request.lang.as_deref().unwrap_or("en");
        self.task_page(task, self.compared_county(request.like.as_deref())?, lang)
    }

    pub(super) fn task_page(
        &self,
        task: &Task,
        county: Option<&'static County>,
        lang: &str,
    ) -> Result<TaskData, Failure> {
        let mut data = self.task_in_use(task, county, lang)?;
        for (what, mut items) in self.task_groups(task, &data.used, lang)? {
            if items.is_empty() {
                continue;
            }
            // In a new network, the directories are the only answer.
            let max = if what == TaskGroupKind::Mirrors && data.used.is_empty() {
                SOLUTIONS_MAX
            } else {
                GROUP_MAX
            };
            let has_more = items.len() > max;
            items.truncate(max);
            data.groups.push(TaskGroup {
                what,
                items,
                has_more,
            });
        }
        Ok(data)
    }

    /// Returns what there is for `task` besides the `used` solutions, in the order of the page.
    fn task_groups(
        &self,
        task: &Task,
        used: &[TaskSolution],
        lang: &str,
    ) -> Result<Vec<(TaskGroupKind, Vec<SearchHit>)>, Failure> {
        let mut plans = self.search_by_task(task, Kind::Asset, Some("type=strategy"), lang)?;
        plans.extend(self.interested(task, lang)?);

        // An entry appears only in the first group that claims it.
        let mut listed = BTreeSet::new();
        listed.extend(used.iter().map(|solution| solution.entry.reference.clone()));
        listed.extend(plans.iter().map(|hit| hit.entry.reference.clone()));
        let mut claim_unlisted = |kind: Kind| -> Result<Vec<SearchHit>, Failure> {
            let mut hits = self.search_by_task(task, kind, None, lang)?;
            hits.retain(|hit| listed.insert(hit.entry.reference.clone()));
            Ok(hits)
        };
        let assets = claim_unlisted(Kind::Asset)?;
        let services = claim_unlisted(Kind::Service)?;
        let reports = claim_unlisted(Kind::Report)?;
        let offers = claim_unlisted(Kind::Offer)?;
        let requests = self.search_by_task(task, Kind::Request, Some("state=open"), lang)?;

        let (mirrors, reusable): (Vec<_>, Vec<_>) = assets
            .into_iter()
            .partition(|hit| hit.entry.mirror.is_some());
        Ok(vec![
            (TaskGroupKind::Reusable, reusable),
            (TaskGroupKind::Services, services),
            (TaskGroupKind::Mirrors, mirrors),
            (TaskGroupKind::Reports, reports),
            (TaskGroupKind::Offers, offers),
            (TaskGroupKind::Plans, plans),
            (TaskGroupKind::Requests, requests),
        ])
    }

    /// Searches the entries of one kind for `task`. `filter` has the form `FACET=VALUE`.
    fn search_by_task(
        &self,
        task: &Task,
        kind: Kind,
        filter: Option<&str>,
        lang: &str,
    ) -> Result<Vec<SearchHit>, Failure> {
        let mut facet = vec![format!("task={}", task.id())];
        facet.extend(filter.map(str::to_owned));
        let request = SearchRequest {
            kind: vec![kind.to_string()],
            facet,
            limit: Some((SOLUTIONS_MAX + 2 * GROUP_MAX) as u64),
            without_facets: true,
            lang: Some(lang.to_owned()),
            ..SearchRequest::default()
        };
        Ok(self.search(&request)?.data.items)
    }

    /// Returns the page of a task with only the solutions in use.
    pub(super) fn task_in_use(
        &self,
        task: &Task,
        county: Option<&'static County>,
        lang: &str,
    ) -> Result<TaskData, Failure> {
        let keys = [Kind::Asset, Kind::Service].map(|kind| links::task_key(kind, task.id()));
        let mut offered = self.linked(keys)?;
        offered.extend(self.linked([links::mirror_key(task.id())])?);

        let mut ranked = self.used_solutions(task, &offered, county);
        ranked.sort_by_key(|solution| Reverse((solution.similar, solution.counties)));
        let total = ranked.len();

        let mut lone = Shares::new(LONE_MAX);
        let mut used = Vec::new();
        for solution in ranked {
            if used.len() == SOLUTIONS_MAX {
                break;
            }
            let (first_user, _) = solution.users[0];
            if solution.counties == 1 && !lone.take(first_user.voice()) {
                continue;
            }
            used.extend(self.task_solution(solution, county, lang)?);
        }

        Ok(TaskData {
            id: task.id().to_owned(),
            county: county.map(|county| county.full_name().into()),
            more_used: (total - used.len()) as u64,
            used,
            groups: Vec::new(),
        })
    }

    /// Returns the solutions in use for `task`. `offered` are those whose own entry names the task.
    fn used_solutions<'a>(
        &'a self,
        task: &Task,
        offered: &'a BTreeSet<Subject>,
        county: Option<&'static County>,
    ) -> Vec<UsedSolution<'a>> {
        let products = &self.derived.products;
        let offered_leads: BTreeSet<&Subject> = offered
            .iter()
            .map(|subject| products.lead(subject))
            .collect();
        let mut leads: BTreeSet<&Subject> = self
            .adoptions_for(task)
            .map(|(subject, _)| products.lead(subject))
            .collect();
        leads.extend(&offered_leads);

        let mut solutions = Vec::new();
        for lead in leads {
            let mut users = self.derived.users(lead, &self.membership);
            users.retain(|(_, adoption)| adoption.stage.is_in_use());
            let all_users = users.len();
            // A user that names no task has the solution for what its own entry says.
            users.retain(|(_, adoption)| match adoption.tasks().next() {
                Some(_) => adoption.tasks().any(|named| named.id() == task.id()),
                None => offered_leads.contains(lead),
            });
            if users.is_empty() {
                continue;
            }

            let voices: BTreeSet<_> = users.iter().map(|(known, _)| known.voice()).collect();
            let similar = users
                .iter()
                .filter_map(|(known, _)| distance(county, known))
                .filter(Distance::is_similar)
                .count();
            solutions.push(UsedSolution {
                lead,
                users,
                all_users,
                counties: voices.len(),
                similar,
            });
        }
        solutions
    }

    /// Returns the members' adoptions that name `task`, each with what it adopts.
    fn adoptions_for(&self, task: &Task) -> impl Iterator<Item = (&Subject, &Adoption)> {
        self.derived.adoptions.all().filter(move |(_, adoption)| {
            adoption.tasks().any(|named| named.id() == task.id())
                && self.membership.is_member_or_own(&adoption.adopter)
        })
    }

    /// Describes `solution` with those of its users that are most like `county`.
    fn task_solution(
        &self,
        solution: UsedSolution<'_>,
        county: Option<&'static County>,
        lang: &str,
    ) -> Result<Option<TaskSolution>, Failure> {
        let Some(found) = self.valid_entry(solution.lead)? else {
            return Ok(None);
        };
        let found = self.as_solution(found);

        let mut users = solution.users;
        users.sort_by(|(a, _), (b, _)| remoteness(county, a).total_cmp(&remoteness(county, b)));
        let mut described = Vec::new();
        for (known, adoption) in users.into_iter().take(USERS_MAX) {
            if let Some(mut adopter) = self.adopter(solution.lead, known, adoption, lang)? {
                // The compared county need not be ours.
                adopter.distance = distance_if_similar(county, known);
                described.push(adopter);
            }
        }

        Ok(Some(TaskSolution {
            entry: self.item(&found, Some(lang)),
            costs: self.cost_summary(&found, county, lang),
            more_users: (solution.all_users - described.len()) as u64,
            users: described,
        }))
    }

    /// Returns one adoption for each county that is interested in a solution for `task`.
    fn interested(&self, task: &Task, lang: &str) -> Result<Vec<SearchHit>, Failure> {
        let (mut shares, mut items) = (Shares::new(1), Vec::new());
        for (_, adoption) in self
            .adoptions_for(task)
            .filter(|(_, it)| it.stage == Stage::Interest)
        {
            if items.len() <= GROUP_MAX
                && self
                    .derived
                    .publisher(&adoption.adopter)
                    .is_some_and(|it| shares.take(it.voice()))
                && let Some(found) = self.valid_entry(&(adoption.adopter, adoption.slug.clone()))?
            {
                let (entry, usage) = (self.item(&found, Some(lang)), self.usage(&found, lang)?);
                items.push(SearchHit {
                    entry,
                    usage,
                    rank: items.len() as u64 + 1,
                    score: 0.0,
                    snippet: None,
                    marks: Vec::new(),
                });
            }
        }
        Ok(items)
    }

    /// Returns the tasks that a solution's own entry names, or the mirrors of a product.
    fn offered_for(&self, subject: &Subject) -> Result<Vec<&'static Task>, Failure> {
        let products = &self.derived.products;
        if products.key(subject).is_some() {
            let mirrors = products
                .entries(subject)
                .iter()
                .filter(|it| !self.derived.is_product_use(it));
            return Ok(mirrors.flat_map(|it| products.tasks(it)).collect());
        }
        let found = self.valid_entry(subject)?;
        Ok(found
            .iter()
            .flat_map(|it| it.entry.tasks())
            .filter_map(task::by_id)
            .collect())
    }

    /// Counts who lists something for each task.
    pub fn tasks(&self, request: &TasksRequest) -> Result<TasksData, Failure> {
        let county = self.compared_county(request.like.as_deref())?;
        let listing = self.listing_counties()?;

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
    fn listing_counties(&self) -> Result<CountiesByTask, Failure> {
        let mut listing = self.using_counties()?;
        for task in task::all() {
            let publishers = self
                .index
                .ensure_open()?
                .publishers_linked(&links::own_work_key(task.id()))
                .map_err(|error| search_failure(&error))?;
            let counties = listing.entry(task.id()).or_default();
            counties.extend(publishers.iter().filter_map(|id| self.county_of_member(id)));
            counties.sort_unstable();
            counties.dedup();
        }
        Ok(listing)
    }

    /// Returns the counties that use something for a task, once for each adoption.
    fn using_counties(&self) -> Result<CountiesByTask, Failure> {
        let mut using = CountiesByTask::new();
        let mut offered_by_lead: BTreeMap<&Subject, Vec<&'static Task>> = BTreeMap::new();
        for (id, _) in self.searched() {
            let Some(ags) = self.county_of_member(id) else {
                continue;
            };
            let adoptions = self.derived.adoptions.by_adopter(*id);
            for (subject, adoption) in adoptions.filter(|(_, adoption)| adoption.stage.is_in_use())
            {
                // A user that names no task has the solution for what its own entry says.
                let implied: &[_] = match adoption.tasks().next() {
                    Some(_) => &[],
                    None => match offered_by_lead.entry(self.derived.products.lead(subject)) {
                        Entry::Occupied(cached) => cached.into_mut(),
                        Entry::Vacant(slot) => slot.insert(self.offered_for(subject)?),
                    },
                };
                for task in adoption.tasks().chain(implied.iter().copied()) {
                    using.entry(task.id()).or_default().push(ags);
                }
            }
        }
        Ok(using)
    }

    /// Returns the AGS of the county that a member is or belongs to.
    fn county_of_member(&self, id: &PublisherId) -> Option<Ags> {
        if !self.membership.is_member_or_own(id) {
            return None;
        }
        Some(self.derived.publisher(id)?.county()?.ags())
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
