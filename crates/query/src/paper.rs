//! The `paper` query: the facts a council needs to decide on a solution.

use jiff::ToSpan;
use jiff::civil::Date;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    Admission, AdoptionCounts, Answer, ApiResult, Freshness, OpenPoint, PaperData, PaperItem,
    PaperRequest, ShowData, ShowRequest, Sureness,
};
use kreisnetz_entries::entry::{Entry, EntryRef};

use super::finding::Found;
use super::{Context, Query, QueryView};

/// Number of solutions that fit on one sheet.
const ENTRIES: std::ops::RangeInclusive<usize> = 1..=4;
/// Maintenance ending within this many months is flagged for renegotiation.
const MAINTAINED_MONTHS: i32 = 24;

impl QueryView {
    /// Collects the facts on 1 to 4 solutions. A reference to an adoption, pilot, evaluation or
    /// feedback resolves to the solution it is about. A service without adopters resolves to the
    /// software it runs on.
    ///
    /// # Errors
    ///
    /// `usage` for too few or too many references, or an entry that cannot be adopted. Also any
    /// error of [`show`](Self::show).
    pub fn paper(&self, request: &PaperRequest) -> Result<Answer<PaperData>, Failure> {
        if !ENTRIES.contains(&request.references.len()) {
            return Err(Failure::new(ErrorCode::Usage)
                .detail("paper_number")
                .with("number", request.references.len()));
        }
        let (mut items, mut warnings) = (Vec::<PaperItem>::new(), Vec::new());
        for name in &request.references {
            let reference = self
                .solution_behind(&self.find(name)?)
                .unwrap_or_else(|| name.clone());
            let found = self.find(&reference)?;
            let answer = self.show_brief(&ShowRequest {
                reference,
                diff: false,
                lang: request.lang.clone(),
            })?;
            let shown = answer.data;
            if !shown.entry.is_adoptable() {
                return Err(Failure::new(ErrorCode::Usage)
                    .detail("paper_kind")
                    .hint("paper_kind")
                    .with("ref", &shown.entry.reference)
                    .with("kind", &shown.entry.kind));
            }
            if items.iter().all(|item| item.shown.entry != shown.entry) {
                let open_points = open_points(&shown, &found.entry, self.today());
                items.push(PaperItem { shown, open_points });
                warnings.extend(answer.warnings);
            }
        }
        let county = self.own()?.claim().full_name();
        let mut answer = self.answer(PaperData {
            county: county.into(),
            day: self.today().into(),
            items,
        });
        warnings.dedup();
        answer.warnings.extend(warnings);
        Ok(answer)
    }

    fn solution_behind(&self, found: &Found<'_>) -> Option<String> {
        let entry = &found.entry;
        let about = entry
            .adoption()
            .map(|view| view.about().clone())
            .or_else(|| entry.pilot()?.about().into_iter().next())
            .or_else(|| entry.evaluation()?.about().into_iter().next())
            .or_else(|| entry.feedback()?.about())
            .or_else(|| self.software_behind(found))?;
        Some(self.target_of(&about))
    }

    /// For a service that has no adopters, returns the software it runs on. Only the software entry
    /// states costs, licence and maintenance.
    fn software_behind(&self, found: &Found<'_>) -> Option<EntryRef> {
        let [used] = <[EntryRef; 1]>::try_from(found.entry.service()?.uses()).ok()?;
        let asset = self.find(&self.target_of(&used)).ok()?;
        let is_adopted = self.adoption_counts(&found.subject()) != AdoptionCounts::default();
        (!is_adopted && asset.entry.asset()?.asset_type() == Some("software")).then_some(used)
    }
}

impl Query for PaperRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<PaperData> {
        context.catalogs.paper(self)
    }
}

fn open_points(shown: &ShowData, entry: &Entry, today: Date) -> Vec<OpenPoint> {
    let freshness = match shown.entry.freshness {
        Freshness::Current | Freshness::Silent => None,
        Freshness::Unchanged => Some(OpenPoint::Unchanged(shown.entry.updated.day())),
        Freshness::Expired => Some(OpenPoint::Expired),
        Freshness::Withdrawn => Some(OpenPoint::Recalled),
    };
    let state = match entry.state() {
        Some("discontinued" | "suspended" | "archived" | "expired") => {
            Some(OpenPoint::Discontinued)
        }
        Some("idea" | "development" | "planned" | "draft") => Some(OpenPoint::Unfinished),
        _ => None,
    };
    let is_used = shown.adopters_list.iter().any(|adopter| {
        adopter.stage == "operation" && adopter.publisher.admission != Admission::Own
    });
    let is_estimated = shown
        .costs
        .five_years
        .is_some_and(|sum| sum.sureness >= Sureness::PartlyEstimated);
    let points = [
        freshness,
        (shown.entry.silent_since).map(|since| OpenPoint::Silent(since.day())),
        state,
        shown.entry.mirror.as_ref().map(|_| OpenPoint::Mirrored),
        (!is_used).then_some(OpenPoint::Unused),
        missing_costs(shown),
        is_estimated.then_some(OpenPoint::CostsEstimated),
        maintenance(entry, today),
        accessibility(entry),
        privacy(entry),
    ];
    points.into_iter().flatten().collect()
}

fn missing_costs(shown: &ShowData) -> Option<OpenPoint> {
    if shown.costs.five_years.is_none() && shown.costs.unit_prices.is_empty() {
        return Some(OpenPoint::CostsUnknown);
    }
    shown
        .all_adopters()
        .map(|adopter| &adopter.experience.costs)
        .chain([&shown.costs.publisher])
        .all(|costs| costs.five_years.is_none_or(|sum| sum.at_least))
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
        None => entry.service()?.accessibility(),
    };
    match stated {
        Some("full") => None,
        Some("partial" | "none") => Some(OpenPoint::AccessibilityLacking),
        _ => Some(OpenPoint::AccessibilityUnknown),
    }
}

fn privacy(entry: &Entry) -> Option<OpenPoint> {
    if entry.service().is_some() {
        return Some(OpenPoint::PrivacyUnknown);
    }
    match entry.asset()?.privacy() {
        Some("none") => None,
        Some("personal") => Some(OpenPoint::PersonalData),
        Some("special") => Some(OpenPoint::SpecialData),
        _ => Some(OpenPoint::PrivacyUnknown),
    }
}
