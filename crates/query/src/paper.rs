//! The `paper` query: the data of a market overview.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    ApiResponse, ApiResult, PaperData, PaperRequest, ShowData, ShowRequest, TaskData,
    TaskGroupKind, TaskRequest,
};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::task::{self, Task};
use kreisnetz_entries::vocabulary::{AssetType, Stage};
use kreisnetz_replica::derived::Use;

use super::item::count_classes;
use super::resolve::Resolved;
use super::usage::cost_summary;
use super::{Context, Query, QueryView};

/// Allowed number of references in a request.
const ENTRY_COUNT: std::ops::RangeInclusive<usize> = 1..=4;

impl QueryView {
    /// Collects the solutions for a task, or 1 to 4 solutions and the others for their task.
    ///
    /// A reference to an adoption or a review resolves to the solution that it is about. A
    /// reference to a service that no other county uses resolves to the underlying software.
    ///
    /// # Errors
    ///
    /// `usage` for too few or too many references, or an entry that cannot be adopted. `not_found`
    /// for a task without solutions. Also any error of [`show`](Self::show).
    pub fn paper(&self, request: &PaperRequest) -> Result<ApiResponse<PaperData>, Failure> {
        if !ENTRY_COUNT.contains(&request.references.len()) {
            return Err(Failure::new(ErrorCode::Usage)
                .detail("paper_number")
                .with("number", request.references.len()));
        }

        let lang = request.lang.as_deref();
        let requested_task = self.requested_task(&request.references);
        let mut items: Vec<ShowData> = Vec::new();
        let mut warnings = Vec::new();
        if requested_task.is_none() {
            for name in &request.references {
                let response = self.requested_solution(name, lang)?;
                if !contains(&items, &response.data.entry.reference) {
                    items.push(response.data);
                    warnings.extend(response.warnings);
                }
            }
        }
        warnings.dedup();

        // An overview of one product would be a recommendation.
        let task = requested_task.or_else(|| main_task(&items));
        let mut has_more = false;
        if let Some(task) = task {
            let page = self.task(&TaskRequest {
                task: task.id().to_owned(),
                like: None,
                lang: request.lang.clone(),
            })?;
            has_more = omits_solutions(&page);
            for used in &page.used {
                if !contains(&items, &used.entry.reference) {
                    items.push(self.show_for_task(&used.entry.reference, task, lang)?);
                }
            }
            for entry in page.offered() {
                if !contains(&items, &entry.reference) {
                    items.push(self.show(&show_request(&entry.reference, lang))?.data);
                }
            }
            if items.is_empty() {
                return Err(Failure::new(ErrorCode::NotFound)
                    .detail("paper_task")
                    .with("task", task.term.label(lang.unwrap_or("en"))));
            }
        }

        let county = self.own().ok().map(|own| own.claim().full_name());
        let mut response = self.respond(PaperData {
            county: county.map(Into::into),
            day: self.today().into(),
            task: task.map(|task| task.id().to_owned()),
            items,
            has_more,
        });
        response.warnings.extend(warnings);
        Ok(response)
    }

    /// Shows a solution without its uses for other tasks, whose prices say nothing about `task`.
    fn show_for_task(
        &self,
        reference: &str,
        task: &Task,
        lang: Option<&str>,
    ) -> Result<ShowData, Failure> {
        let mut data = self.show(&show_request(reference, lang))?.data;
        let found = self.find(reference)?;
        let Some(solution) = self.solution_of(&found) else {
            return Ok(data);
        };

        let mut uses = solution.uses();
        uses.retain(|one| one.row.tasks.is_empty() || one.row.has_task(task));
        let users = Use::one_per_publisher(&uses);
        let today = self.today();
        let counties = Use::one_per_county(&users, today);

        data.entry.adopters = count_classes(counties.iter().map(|one| one.class(today)));
        data.costs = cost_summary(&found, &users, self.own_county(), &data.entry.lang);
        let described = self.describe_users(users, &data.entry.lang)?.into_iter();
        (data.ended_list, data.adopters_list) =
            described.partition(|user| user.stage == Stage::Ended);
        Ok(data)
    }

    /// Returns the task that a single reference names.
    fn requested_task(&self, references: &[String]) -> Option<&'static Task> {
        let [name] = references else {
            return None;
        };
        let task = task::by_label(name)?;
        // As in `show`, only an own entry takes precedence over a task.
        self.find_entry(name).is_err().then_some(task)
    }

    /// Shows the solution that `name` stands for.
    fn requested_solution(&self, name: &str, lang: Option<&str>) -> ApiResult<ShowData> {
        let underlying = self.underlying_solution(&self.find(name)?);
        let found = self.find_solution(underlying.as_deref().unwrap_or(name))?;
        let response = self.show(&show_request(&found.reference(), lang))?;

        let entry = &response.data.entry;
        if !entry.is_adoptable() {
            return Err(Failure::new(ErrorCode::Usage)
                .detail("paper_kind")
                .hint("paper_kind")
                .with("ref", &entry.reference)
                .with("kind", &entry.kind));
        }
        Ok(response)
    }

    /// Returns what an adoption or a report is about, or the software of a service that no other county uses.
    fn underlying_solution(&self, found: &Resolved<'_>) -> Option<String> {
        let entry = &found.as_entry()?.entry;
        let about = match (entry.kind()?, &entry.about()[..]) {
            (Kind::Adoption, _) => entry.adoption()?.about()?.clone(),
            (Kind::Report, [first, ..]) => first.clone(),
            (Kind::Service, [used])
                if self
                    .users(found)
                    .iter()
                    .all(|one| one.row.adoption.is_none()) =>
            {
                used.clone()
            }
            _ => return None,
        };
        let target = self.find(&self.target_name(&about)).ok()?;
        let is_document = target
            .as_entry()
            .and_then(|target| target.entry.asset())
            .is_some_and(|asset| asset.asset_type() != Some(AssetType::Software));
        (entry.kind() != Some(Kind::Service) || !is_document).then(|| target.reference())
    }
}

impl Query for PaperRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<PaperData> {
        context.catalogs.paper(self)
    }
}

/// Returns the first task of the first solution, unless it is a general one.
fn main_task(items: &[ShowData]) -> Option<&'static Task> {
    let id = items.first()?.entry.tasks.first()?;
    task::by_id(id).filter(|task| !task.is_general())
}

fn contains(items: &[ShowData], reference: &str) -> bool {
    items.iter().any(|item| item.entry.reference == reference)
}

fn omits_solutions(page: &TaskData) -> bool {
    use TaskGroupKind::{Mirrors, Reusable, Services};
    let mut groups = page.groups.iter();
    page.more_used > 0
        || groups.any(|group| group.has_more && matches!(group.what, Reusable | Services | Mirrors))
}

fn show_request(reference: &str, lang: Option<&str>) -> ShowRequest {
    ShowRequest {
        reference: reference.to_owned(),
        diff: false,
        lang: lang.map(str::to_owned),
    }
}
