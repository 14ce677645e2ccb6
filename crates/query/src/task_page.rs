//! The `task` and `tasks` queries: what counties use for a task, and what similar counties have.

use std::cmp::Reverse;
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    ApiResult, SearchHit, SearchRequest, TaskCount, TaskData, TaskGroup, TaskGroupKind,
    TaskRequest, TaskSolution, TasksData, TasksRequest,
};
use kreisnetz_entries::county::{self, County};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::similarity::{Distance, Profile};
use kreisnetz_entries::task::{self, Task};
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_identity::PublisherId;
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

/// Returns how much `known` differs from `county`. A municipality has no distance.
fn distance(county: Option<&'static County>, known: &KnownPublisher) -> Option<Distance> {
    Profile::from_county(county?)?.distance(&profile(known)?)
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
        let find = |kind: Kind, filter: &str| {
            let request = SearchRequest {
                kind: vec![kind.to_string()],
                facet: [&format!("task={}", task.id()), filter]
                    .into_iter()
                    .filter(|it| !it.is_empty())
                    .map(str::to_owned)
                    .collect(),
                limit: Some((SOLUTIONS_MAX + 2 * GROUP_MAX) as u64),
                without_facets: true,
                lang: Some(lang.to_owned()),
                ..SearchRequest::default()
            };
            Ok::<_, Failure>(self.search(&request)?.data.items)
        };
        let mut plans = find(Kind::Asset, "type=strategy")?;
        plans.extend(self.interested(task, lang)?);
        let mut listed = BTreeSet::from_iter(
            data.used
                .iter()
                .map(|it| &it.entry)
                .chain(plans.iter().map(|it| &it.entry))
                .map(|it| it.reference.clone()),
        );
        let mut others = |kind| {
            let mut items = find(kind, "")?;
            items.retain(|it| listed.insert(it.entry.reference.clone()));
            Ok::<_, Failure>(items)
        };
        let (mirrors, reusable) = others(Kind::Asset)?
            .into_iter()
            .partition(|it| it.entry.mirror.is_some());
        let groups = [
            (TaskGroupKind::Reusable, reusable),
            (TaskGroupKind::Services, others(Kind::Service)?),
            (TaskGroupKind::Mirrors, mirrors),
            (TaskGroupKind::Reports, others(Kind::Report)?),
            (TaskGroupKind::Offers, others(Kind::Offer)?),
            (TaskGroupKind::Plans, plans),
            (TaskGroupKind::Requests, find(Kind::Request, "state=open")?),
        ];
        for (what, mut items) in groups.into_iter().filter(|(_, items)| !items.is_empty()) {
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

    /// Returns the page of a task with only the solutions in use.
    pub(super) fn task_in_use(
        &self,
        task: &Task,
        county: Option<&'static County>,
        lang: &str,
    ) -> Result<TaskData, Failure> {
        let offered =
            self.linked([Kind::Asset, Kind::Service].map(|kind| links::task_key(kind, task.id())))?;
        let offered = BTreeSet::from_iter(offered.iter().map(|it| self.derived.products.lead(it)));
        let mut leads = BTreeSet::from_iter(
            self.adoptions_for(task)
                .map(|(subject, _)| self.derived.products.lead(subject)),
        );
        leads.extend(&offered);
        let mut ranked = Vec::new();
        for lead in leads {
            let mut users = self.derived.users(lead, &self.membership);
            users.retain(|(_, adoption)| adoption.stage.is_in_use());
            let count = users.len();
            // A user that names no task has the solution for what its own entry says.
            users.retain(|(_, adoption)| match adoption.tasks().next() {
                Some(_) => adoption.tasks().any(|it| it.id() == task.id()),
                None => offered.contains(lead),
            });
            let counties = BTreeSet::from_iter(users.iter().map(|(known, _)| known.voice())).len();
            let similar = users
                .iter()
                .filter(|(known, _)| distance(county, known).is_some_and(|it| it.is_similar()))
                .count();
            ranked.extend((counties > 0).then_some((
                Reverse((similar, counties)),
                lead,
                users,
                count,
            )));
        }
        ranked.sort_by_key(|it| it.0);
        let (total, mut lone, mut used) = (ranked.len(), Shares::new(LONE_MAX), Vec::new());
        for (Reverse((_, counties)), lead, users, count) in ranked {
            if used.len() < SOLUTIONS_MAX && (counties > 1 || lone.take(users[0].0.voice())) {
                used.extend(self.task_solution(lead, users, count, county, lang)?);
            }
        }
        Ok(TaskData {
            id: task.id().to_owned(),
            county: county.map(|it| it.full_name().into()),
            more_used: (total - used.len()) as u64,
            used,
            groups: Vec::new(),
        })
    }

    /// Returns the members' adoptions that name `task`, each with what it adopts.
    fn adoptions_for(&self, task: &Task) -> impl Iterator<Item = (&Subject, &Adoption)> {
        self.derived.adoptions.all().filter(move |(_, adoption)| {
            adoption.tasks().any(|it| it.id() == task.id())
                && self.membership.is_member_or_own(&adoption.adopter)
        })
    }

    /// Describes `lead` with the first of its `users`. `count` is the number of its users for any task.
    fn task_solution(
        &self,
        lead: &Subject,
        mut users: Vec<User<'_>>,
        count: usize,
        county: Option<&'static County>,
        lang: &str,
    ) -> Result<Option<TaskSolution>, Failure> {
        let Some(found) = self.valid_entry(lead)? else {
            return Ok(None);
        };
        let found = self.as_solution(found);
        // Municipalities come last.
        let remoteness = |(known, _): &User<'_>| match profile(known) {
            Some(_) => distance(county, known).map_or(f64::MAX, |it| it.sum()),
            None => f64::INFINITY,
        };
        users.sort_by(|a, b| remoteness(a).total_cmp(&remoteness(b)));
        let mut described = Vec::new();
        for (known, adoption) in users.into_iter().take(USERS_MAX) {
            let is_other = |_: &Distance| known.identity.ags() != county.map(County::ags);
            let distance = distance(county, known)
                .filter(Distance::is_similar)
                .filter(is_other)
                .map(|it| it.sum());
            described.extend(
                self.adopter(lead, known, adoption, lang)?
                    .map(|it| kreisnetz_api::Adopter { distance, ..it }),
            );
        }
        Ok(Some(TaskSolution {
            entry: self.item(&found, Some(lang)),
            costs: self.usage(&found, lang)?.costs,
            more_users: (count - described.len()) as u64,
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
        let county_of = |id: &PublisherId| {
            let known = self
                .derived
                .publisher(id)
                .filter(|_| self.membership.is_member_or_own(id))?;
            Some(known.county()?.ags())
        };
        let mut listing = BTreeMap::<_, Vec<_>>::new();
        let mut offered = BTreeMap::<_, Vec<_>>::new();
        for (id, ags) in self
            .searched()
            .filter_map(|(id, _)| Some((id, county_of(id)?)))
        {
            let adoptions = self.derived.adoptions.by_adopter(*id);
            for (subject, adoption) in adoptions.filter(|(_, it)| it.stage.is_in_use()) {
                let implied: &[_] = match adoption.tasks().next() {
                    Some(_) => &[],
                    None => match offered.entry(self.derived.products.lead(subject)) {
                        Entry::Occupied(known) => known.into_mut(),
                        Entry::Vacant(slot) => slot.insert(self.offered_for(subject)?),
                    },
                };
                for task in adoption.tasks().chain(implied.iter().copied()) {
                    listing.entry(task.id()).or_default().push(ags);
                }
            }
        }
        for task in task::all() {
            let publishers = self
                .index
                .ensure_open()?
                .publishers_linked(&links::own_work_key(task.id()));
            let publishers = publishers.map_err(|error| search_failure(&error))?;
            let counties = listing.entry(task.id()).or_default();
            counties.extend(publishers.iter().filter_map(county_of));
            counties.sort_unstable();
            counties.dedup();
        }

        let is_active = |ags: &_| listing.values().any(|it| it.binary_search(ags).is_ok());
        let mut peers = Vec::from_iter(self.searched().filter_map(|(_, known)| {
            // A disputed AGS has two identities, of which one is false.
            let ags = known
                .identity
                .ags()
                .filter(|ags| is_active(ags) && !known.is_disputed)?;
            (ags != county?.ags()).then_some((distance(county, known)?, ags, known))
        }));
        peers.sort_by(|a, b| a.0.sum().total_cmp(&b.0.sum()));
        let is_similar = peers.iter().any(|it| it.0.is_similar());
        peers.retain(|it| it.0.is_similar() || !is_similar);
        peers.truncate(if is_similar { PEERS_MAX } else { CLOSEST_MAX });

        let name = |(.., known): &(_, _, &KnownPublisher)| known.name().as_ref().into();
        let count = |task: &Task| {
            let counties = &listing[task.id()];
            TaskCount {
                id: task.id().to_owned(),
                counties: counties.len() as u64,
                peers: peers
                    .iter()
                    .filter(|it| counties.contains(&it.1))
                    .map(name)
                    .collect(),
                is_listed: county.is_some_and(|it| counties.contains(&it.ags())),
            }
        };
        Ok(TasksData {
            county: county.map(|it| it.full_name().into()),
            peers: peers.iter().map(name).collect(),
            is_similar,
            items: task::all().iter().map(count).collect(),
        })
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
