//! The `paper` query: the facts a council needs to decide on a solution.

use jiff::ToSpan;
use jiff::civil::Date;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    Admission, AdoptionCounts, ApiResponse, ApiResult, CostConfidence, Freshness, OpenPoint,
    PaperData, PaperItem, PaperRequest, ShowData, ShowRequest,
};
use kreisnetz_entries::entry::{Entry, EntryRef};

use super::resolve::ResolvedEntry;
use super::solutions::generalise;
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
        for name in &request.references {
            let reference = self
                .underlying_solution(&self.find(name)?)
                .unwrap_or_else(|| name.clone());
            let found = self.find(&reference)?;
            let response = self.show_brief(&ShowRequest {
                reference,
                diff: false,
                lang: request.lang.clone(),
            })?;
            let mut details = response.data;
            if details.solution.is_some() {
                generalise(&mut details.entry);
            }
            if !details.entry.is_adoptable() {
                return Err(Failure::new(ErrorCode::Usage)
                    .detail("paper_kind")
                    .hint("paper_kind")
                    .with("ref", &details.entry.reference)
                    .with("kind", &details.entry.kind));
            }
            if items.iter().all(|item| item.shown.entry != details.entry) {
                let open_points = open_points(&details, &found.entry, self.today());
                items.push(PaperItem {
                    shown: details,
                    open_points,
                });
                warnings.extend(response.warnings);
            }
        }
        let county = self.own().ok().map(|own| own.claim().full_name());
        let mut response = self.respond(PaperData {
            county: county.map(Into::into),
            day: self.today().into(),
            items,
        });
        warnings.dedup();
        response.warnings.extend(warnings);
        Ok(response)
    }

    fn underlying_solution(&self, found: &ResolvedEntry<'_>) -> Option<String> {
        let entry = &found.entry;
        let about = entry
            .adoption()
            .and_then(|view| view.about().cloned())
            .or_else(|| entry.pilot()?.about().into_iter().next())
            .or_else(|| entry.evaluation()?.about().into_iter().next())
            .or_else(|| entry.feedback()?.about())
            .or_else(|| self.underlying_software(found))?;
        Some(self.target_name(&about))
    }

    /// Returns the software that the service `found` runs on. Returns `None` if the service itself
    /// has adopters.
    fn underlying_software(&self, found: &ResolvedEntry<'_>) -> Option<EntryRef> {
        let [used] = <[EntryRef; 1]>::try_from(found.entry.service()?.uses()).ok()?;
        let asset = self.find(&self.target_name(&used)).ok()?;
        let is_adopted = self.adoption_counts(&found.subject()) != AdoptionCounts::default();
        (!is_adopted && asset.entry.asset()?.asset_type() == Some("software")).then_some(used)
    }
}

impl Query for PaperRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<PaperData> {
        context.catalogs.paper(self)
    }
}

fn open_points(details: &ShowData, entry: &Entry, today: Date) -> Vec<OpenPoint> {
    let freshness = match details.entry.freshness {
        Freshness::Current | Freshness::Silent | Freshness::Withdrawn => None,
        Freshness::Unchanged => Some(OpenPoint::Unchanged(details.entry.updated.day())),
        Freshness::Expired => Some(OpenPoint::Expired),
    };
    let state = match entry.state() {
        Some("discontinued" | "suspended" | "archived" | "expired") => {
            Some(OpenPoint::Discontinued)
        }
        Some("idea" | "development" | "planned" | "draft") => Some(OpenPoint::Unfinished),
        _ => None,
    };
    let is_used = details.adopters_list.iter().any(|adopter| {
        adopter.stage == "operation" && adopter.publisher.admission != Admission::Own
    });
    let is_estimated = details
        .costs
        .five_years
        .is_some_and(|sum| sum.sureness >= CostConfidence::PartlyEstimated);
    let is_recalled = (details.recalls.iter()).any(|it| it.all_clear.is_none() && !it.unverified);
    let points = [
        is_recalled.then_some(OpenPoint::Recalled),
        freshness,
        (details.entry.silent_since).map(|since| OpenPoint::Silent(since.day())),
        state,
        details.entry.mirror.as_ref().map(|_| OpenPoint::Mirrored),
        (!is_used).then_some(OpenPoint::Unused),
        missing_costs(details),
        is_estimated.then_some(OpenPoint::CostsEstimated),
        maintenance(entry, today),
        accessibility(entry),
        privacy(entry),
    ];
    points.into_iter().flatten().collect()
}

fn missing_costs(details: &ShowData) -> Option<OpenPoint> {
    if details.costs.five_years.is_none() && details.costs.unit_prices.is_empty() {
        return (!details.costs.is_free).then_some(OpenPoint::CostsUnknown);
    }
    let budget = details.costs.budget;
    (budget.once_cents.is_none() || budget.year_cents.is_none())
        .then_some(OpenPoint::CostsIncomplete)
}

fn maintenance(entry: &Entry, today: Date) -> Option<OpenPoint> {
    match entry.asset()?.maintenance()? {
        ("none", _) => Some(OpenPoint::Unmaintained),
        (_, until) => until
            .filter(|until| *until < today.saturating_add(MAINTAINED_MONTHS.months()))
            .map(|until| OpenPoint::MaintenanceEnds(until.into())),
    }
}

fn accessibility(entry: &Entry) -> Option<OpenPoint> {
    let stated = match entry.asset() {
        Some(asset) => asset.accessibility(),
        None if entry.adoption().is_some() => None,
        None => entry.service()?.accessibility(),
    };
    match stated {
        Some("full") => None,
        Some("partial" | "none") => Some(OpenPoint::AccessibilityLacking),
        _ => Some(OpenPoint::AccessibilityUnknown),
    }
}

fn privacy(entry: &Entry) -> Option<OpenPoint> {
    if entry.service().is_some() || entry.adoption().is_some() {
        return Some(OpenPoint::PrivacyUnknown);
    }
    match entry.asset()?.privacy() {
        Some("none") => None,
        Some("personal") => Some(OpenPoint::PersonalData),
        Some("special") => Some(OpenPoint::SpecialData),
        _ => Some(OpenPoint::PrivacyUnknown),
    }
}
