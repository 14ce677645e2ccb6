//! The `paper` query: the facts a council needs to decide on a solution.

use jiff::ToSpan;
use jiff::civil::Date;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    Admission, ApiResponse, ApiResult, Freshness, OpenPoint, PaperData, PaperItem, PaperRequest,
    ShowData, ShowRequest, TaskSolution, Warning,
};
use kreisnetz_api::{CostSummary, Price};
use kreisnetz_entries::entry::AssetView;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::task::{self, Task};
use kreisnetz_entries::vocabulary::AssetType;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_entries::vocabulary::State;

use super::resolve::ResolvedEntry;
use super::{Context, Query, QueryView};

/// Allowed number of solutions in one council paper.
const ENTRY_COUNT: std::ops::RangeInclusive<usize> = 1..=4;
/// A council paper flags a solution if its maintenance ends within this many months.
const MAINTAINED_MONTHS: i32 = 24;

impl QueryView {
    /// Collects the data for a council paper on 1 to 4 solutions.
    ///
    /// A reference to an adoption or a review resolves to the solution that it is about. A
    /// reference to a service without adopters resolves to the underlying software.
    ///
    /// # Errors
    ///
    /// `usage` for too few or too many references, or an entry that cannot be adopted. Also any
    /// error of [`show`](Self::show).
    pub fn paper(&self, request: &PaperRequest) -> Result<ApiResponse<PaperData>, Failure> {
        if !ENTRY_COUNT.contains(&request.references.len()) {
            return Err(Failure::new(ErrorCode::Usage)
                .detail("paper_number")
                .with("number", request.references.len()));
        }

        let lang = request.lang.as_deref().unwrap_or("en");
        let requested_task = self.requested_task(&request.references);
        let references = match requested_task {
            Some(task) => self.most_used_for(task, lang)?,
            None => request.references.clone(),
        };

        let mut items: Vec<PaperItem> = Vec::new();
        let mut warnings = Vec::new();
        for name in &references {
            let (item, item_warnings) = self.paper_item(name, request.lang.as_deref())?;
            let is_repeated = items
                .iter()
                .any(|other| other.shown.entry == item.shown.entry);
            if !is_repeated {
                items.push(item);
                warnings.extend(item_warnings);
            }
        }
        warnings.dedup();

        let alternatives = match requested_task.or_else(|| main_task(&items)) {
            Some(task) => self.paper_alternatives(task, &items, lang)?,
            None => Vec::new(),
        };
        let county = self.own().ok().map(|own| own.claim().full_name());
        let mut response = self.respond(PaperData {
            county: county.map(Into::into),
            day: self.today().into(),
            items,
            task: requested_task.map(|task| task.id().to_owned()),
            alternatives,
        });
        response.warnings.extend(warnings);
        Ok(response)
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

    /// Returns references to the leading solutions for `task`. Fails if there is none.
    fn most_used_for(&self, task: &Task, lang: &str) -> Result<Vec<String>, Failure> {
        let used = self.task_in_use(task, self.own_county(), lang)?.used;
        if used.is_empty() {
            return Err(Failure::new(ErrorCode::NotFound)
                .detail("paper_task")
                .with("task", task.term.label(lang)));
        }
        let leading = used.into_iter().take(*ENTRY_COUNT.end());
        Ok(leading.map(|solution| solution.entry.reference).collect())
    }

    /// Describes the solution that `name` stands for, with the warnings that `show` gives for it.
    fn paper_item(
        &self,
        name: &str,
        lang: Option<&str>,
    ) -> Result<(PaperItem, Vec<Warning>), Failure> {
        let underlying = self.underlying_solution(&self.find(name)?);
        let found = self.as_solution(self.find(underlying.as_deref().unwrap_or(name))?);
        let response = self.show(&ShowRequest {
            reference: found.reference(),
            diff: false,
            lang: lang.map(str::to_owned),
        })?;

        let shown = response.data;
        if !shown.entry.is_adoptable() {
            return Err(Failure::new(ErrorCode::Usage)
                .detail("paper_kind")
                .hint("paper_kind")
                .with("ref", &shown.entry.reference)
                .with("kind", &shown.entry.kind));
        }

        let asset = if found.is_product {
            None
        } else {
            found.entry.asset()
        };
        let open_points = open_points(&shown, asset, self.today());
        Ok((PaperItem { shown, open_points }, response.warnings))
    }

    /// Returns the leading solutions for `task` that are not among `items`.
    fn paper_alternatives(
        &self,
        task: &Task,
        items: &[PaperItem],
        lang: &str,
    ) -> Result<Vec<TaskSolution>, Failure> {
        let mut alternatives = self.task_in_use(task, self.own_county(), lang)?.used;
        alternatives.retain(|solution| {
            items
                .iter()
                .all(|item| item.shown.entry.reference != solution.entry.reference)
        });
        alternatives.truncate(*ENTRY_COUNT.end());
        Ok(alternatives)
    }

    /// Returns what an adoption or a report is about, or the software of a service without adopters.
    fn underlying_solution(&self, found: &ResolvedEntry<'_>) -> Option<String> {
        let entry = &found.entry;
        let about = match (entry.kind()?, &entry.about()[..]) {
            (Kind::Adoption, _) => entry.adoption()?.about()?.clone(),
            (Kind::Report, [first, ..]) => first.clone(),
            (Kind::Service, [used]) if self.users(found).is_empty() => used.clone(),
            _ => return None,
        };
        let target = self.find(&self.target_name(&about)).ok()?;
        let is_document = target
            .entry
            .asset()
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
fn main_task(items: &[PaperItem]) -> Option<&'static Task> {
    let id = items.first()?.shown.entry.tasks.first()?;
    task::by_id(id).filter(|task| !task.is_general())
}

fn open_points(details: &ShowData, asset: Option<AssetView<'_>>, today: Date) -> Vec<OpenPoint> {
    let freshness = match details.entry.freshness {
        Freshness::Current | Freshness::Silent | Freshness::Withdrawn => None,
        Freshness::Unchanged => Some(OpenPoint::Unchanged(details.entry.updated.day())),
        Freshness::Expired => Some(OpenPoint::Expired),
    };
    let state = match details.entry.state {
        Some(State::Discontinued) => Some(OpenPoint::Discontinued),
        Some(State::Planned) => Some(OpenPoint::Unfinished),
        _ => None,
    };
    let silent = details
        .entry
        .silent_since
        .map(|since| OpenPoint::Silent(since.day()));

    let is_used = details.adopters_list.iter().any(|adopter| {
        adopter.stage == Stage::Operation && adopter.publisher.admission != Admission::Own
    });
    let is_estimated = details
        .adopters_list
        .iter()
        .any(|adopter| adopter.stage.is_in_use() && adopter.costs.is_estimate);
    let is_recalled = details
        .recalls
        .iter()
        .any(|recall| recall.all_clear.is_none());

    let points = [
        is_recalled.then_some(OpenPoint::Recalled),
        freshness,
        silent,
        state,
        details.entry.mirror.as_ref().map(|_| OpenPoint::Mirrored),
        (!is_used).then_some(OpenPoint::Unused),
        missing_costs(details),
        is_estimated.then_some(OpenPoint::CostsEstimated),
        asset.and_then(|asset| maintenance(asset, today)),
        accessibility(asset),
        privacy(asset),
    ];
    points.into_iter().flatten().collect()
}

fn missing_costs(details: &ShowData) -> Option<OpenPoint> {
    let costs = &details.costs;
    if *costs == CostSummary::default() {
        return Some(OpenPoint::CostsUnknown);
    }
    let lacks_median = [&costs.once, &costs.year]
        .iter()
        .any(|price| price.as_ref().and_then(Price::median).is_none());
    (lacks_median && !costs.is_free).then_some(OpenPoint::CostsIncomplete)
}

fn maintenance(asset: AssetView<'_>, today: Date) -> Option<OpenPoint> {
    if asset.maintenance() == Some("none") {
        return Some(OpenPoint::Unmaintained);
    }
    let until = asset.maintained_until()?;
    (until < today.saturating_add(MAINTAINED_MONTHS.months()))
        .then(|| OpenPoint::MaintenanceEnds(until.into()))
}

fn accessibility(asset: Option<AssetView<'_>>) -> Option<OpenPoint> {
    match asset.and_then(|asset| asset.accessibility()) {
        Some("full") => None,
        Some("partial" | "none") => Some(OpenPoint::AccessibilityLacking),
        _ => Some(OpenPoint::AccessibilityUnknown),
    }
}

fn privacy(asset: Option<AssetView<'_>>) -> Option<OpenPoint> {
    match asset.and_then(|asset| asset.privacy()) {
        Some("none") => None,
        Some("personal") => Some(OpenPoint::PersonalData),
        Some("special") => Some(OpenPoint::SpecialData),
        _ => Some(OpenPoint::PrivacyUnknown),
    }
}
