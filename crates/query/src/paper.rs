//! The `paper` query: the facts a council needs to decide on a solution.

use jiff::ToSpan;
use jiff::civil::Date;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    Admission, ApiResponse, ApiResult, Freshness, OpenPoint, PaperData, PaperItem, PaperRequest,
    ShowData, ShowRequest,
};
use kreisnetz_api::{CostSummary, Price};
use kreisnetz_entries::entry::AssetView;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::task;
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
        let (mut items, mut warnings) = (Vec::<PaperItem>::new(), Vec::new());
        let lang = request.lang.as_deref().unwrap_or("en");
        // As in `show`, only an own entry takes precedence over a task.
        let task = match &request.references[..] {
            [name] => task::by_label(name).filter(|_| self.find_entry(name).is_err()),
            _ => None,
        };
        let mut references = request.references.clone();
        if let Some(task) = task {
            let used = self.task_in_use(task, self.own_county(), lang)?.used;
            references = used
                .into_iter()
                .take(*ENTRY_COUNT.end())
                .map(|it| it.entry.reference)
                .collect();
            if references.is_empty() {
                return Err(Failure::new(ErrorCode::NotFound)
                    .detail("paper_task")
                    .with("task", task.term.label(lang)));
            }
        }
        for name in &references {
            let reference = self
                .underlying_solution(&self.find(name)?)
                .unwrap_or_else(|| name.clone());
            let found = self.as_solution(self.find(&reference)?);
            let reference = found.reference();
            let response = self.show(&ShowRequest {
                reference,
                diff: false,
                lang: request.lang.clone(),
            })?;
            let details = response.data;
            if !details.entry.is_adoptable() {
                return Err(Failure::new(ErrorCode::Usage)
                    .detail("paper_kind")
                    .hint("paper_kind")
                    .with("ref", &details.entry.reference)
                    .with("kind", &details.entry.kind));
            }
            if items.iter().all(|item| item.shown.entry != details.entry) {
                let open_points = open_points(
                    &details,
                    found.entry.asset().filter(|_| !found.is_product),
                    self.today(),
                );
                items.push(PaperItem {
                    shown: details,
                    open_points,
                });
                warnings.extend(response.warnings);
            }
        }
        let first_task =
            || task::by_id(items[0].shown.entry.tasks.first()?).filter(|it| !it.is_general());
        let page = task
            .or_else(first_task)
            .map(|task| self.task_in_use(task, self.own_county(), lang))
            .transpose()?;
        let mut alternatives = page.map(|it| it.used).unwrap_or_default();
        alternatives.retain(|it| {
            items
                .iter()
                .all(|item| item.shown.entry.reference != it.entry.reference)
        });
        alternatives.truncate(*ENTRY_COUNT.end());
        let county = self.own().ok().map(|own| own.claim().full_name());
        let mut response = self.respond(PaperData {
            county: county.map(Into::into),
            day: self.today().into(),
            items,
            task: task.map(|it| it.id().to_owned()),
            alternatives,
        });
        warnings.dedup();
        response.warnings.extend(warnings);
        Ok(response)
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
            .is_some_and(|it| it.asset_type() != Some(AssetType::Software));
        (entry.kind() != Some(Kind::Service) || !is_document).then(|| target.reference())
    }
}

impl Query for PaperRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<PaperData> {
        context.catalogs.paper(self)
    }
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
    let is_used = details.adopters_list.iter().any(|adopter| {
        adopter.stage == Stage::Operation && adopter.publisher.admission != Admission::Own
    });
    let is_estimated = details
        .adopters_list
        .iter()
        .any(|it| it.stage.is_in_use() && it.costs.is_estimate);
    let is_recalled = (details.recalls.iter()).any(|it| it.all_clear.is_none());
    let points = [
        is_recalled.then_some(OpenPoint::Recalled),
        freshness,
        (details.entry.silent_since).map(|since| OpenPoint::Silent(since.day())),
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
