//! Typed access to the fields of evaluations, pilots and feedback.

use jiff::civil::Date;

use super::EntryRef;
use crate::language::LangMap;
use crate::scalar;
use crate::tree::{Tree, TreeMap};
use crate::vocabulary::CRITERION;

/// Findings about one or more entries.
#[derive(Clone, Copy, Debug)]
pub struct EvaluationView<'a>(&'a TreeMap);

/// A trial with measurements before and after.
#[derive(Clone, Copy, Debug)]
pub struct PilotView<'a>(&'a TreeMap);

/// Aggregated user feedback on another publisher's entry, or a reply.
#[derive(Clone, Copy, Debug)]
pub struct FeedbackView<'a>(&'a TreeMap);

/// A measured quantity. Values are decimal strings.
#[derive(Clone, Copy, Debug)]
pub struct Metric<'a>(&'a TreeMap);

impl<'a> EvaluationView<'a> {
    pub(super) fn of(body: &'a TreeMap) -> Option<Self> {
        body.get("limitations").map(|_| Self(body))
    }

    /// Returns the type (vocabulary `evaluation-type`).
    #[must_use]
    pub fn evaluation_type(&self) -> Option<&'a str> {
        self.0.text("type")
    }

    /// Returns the evaluated entries.
    #[must_use]
    pub fn about(&self) -> Vec<EntryRef> {
        refs(self.0, "about")
    }

    /// Returns the commissioning organisation, if given as a reference.
    #[must_use]
    pub fn commissioned_by(&self) -> Option<EntryRef> {
        EntryRef::of(self.0.map("commissioned_by")?.map("ref")?)
    }

    /// Returns the commissioning organisation, if given by name.
    #[must_use]
    pub fn commissioned_by_name(&self) -> Option<&'a str> {
        self.0.map("commissioned_by")?.text("name")
    }

    /// Returns the start date and the optional end date.
    #[must_use]
    pub fn period(&self) -> Option<(Date, Option<Date>)> {
        period(self.0)
    }

    /// Returns the score for each criterion, from 1 (weak) to 5 (strong), in vocabulary order.
    pub fn scores(&self) -> impl Iterator<Item = (&'static str, u64)> + use<'a> {
        scores(self.0.map("scores"))
    }

    /// Returns the lessons learned.
    #[must_use]
    pub fn lessons(&self) -> Vec<LangMap<'a>> {
        self.0
            .items("lessons")
            .iter()
            .filter_map(LangMap::of)
            .collect()
    }

    /// Returns the limitations of the findings.
    #[must_use]
    pub fn limitations(&self) -> Option<LangMap<'a>> {
        self.0.get("limitations").and_then(LangMap::of)
    }
}

impl<'a> PilotView<'a> {
    pub(super) fn of(body: &'a TreeMap) -> Option<Self> {
        body.get("question").map(|_| Self(body))
    }

    /// Returns the services and assets under test.
    #[must_use]
    pub fn about(&self) -> Vec<EntryRef> {
        refs(self.0, "about")
    }

    /// Returns the start date and the optional end date.
    #[must_use]
    pub fn period(&self) -> Option<(Date, Option<Date>)> {
        period(self.0)
    }

    /// Returns the recommendation (vocabulary `recommendation`).
    #[must_use]
    pub fn recommendation(&self) -> Option<&'a str> {
        self.0.text("recommendation")
    }

    /// Returns the methods used (vocabulary `method`).
    #[must_use]
    pub fn methods(&self) -> Vec<&'a str> {
        self.0.texts("methods").collect()
    }

    #[must_use]
    pub fn findings(&self) -> Option<LangMap<'a>> {
        self.0.get("findings").and_then(LangMap::of)
    }

    pub fn metrics(&self) -> impl Iterator<Item = Metric<'a>> + use<'a> {
        self.0
            .items("metrics")
            .iter()
            .filter_map(|item| item.as_map().map(Metric))
    }
}

impl<'a> Metric<'a> {
    #[must_use]
    pub fn name(&self) -> Option<LangMap<'a>> {
        self.0.get("name").and_then(LangMap::of)
    }

    #[must_use]
    pub fn unit(&self) -> Option<&'a str> {
        self.0.text("unit")
    }

    /// Returns the value measured before the trial.
    #[must_use]
    pub fn baseline(&self) -> Option<&'a str> {
        self.0.text("baseline")
    }

    /// Returns the value measured after the trial.
    #[must_use]
    pub fn actual(&self) -> Option<&'a str> {
        self.0.text("actual")
    }
}

impl<'a> FeedbackView<'a> {
    pub(super) fn of(body: &'a TreeMap) -> Option<Self> {
        (body.get("about").is_some() || body.get("reply_to").is_some()).then_some(Self(body))
    }

    /// Returns the entry that the feedback is about, or `None` for a reply.
    #[must_use]
    pub fn about(&self) -> Option<EntryRef> {
        EntryRef::of(self.0.map("about")?)
    }

    /// Returns the feedback or evaluation that this replies to.
    #[must_use]
    pub fn reply_to(&self) -> Option<EntryRef> {
        EntryRef::of(self.0.map("reply_to")?)
    }

    /// Returns the group of respondents (vocabulary `audience`).
    #[must_use]
    pub fn audience(&self) -> Option<&'a str> {
        self.0.text("audience")
    }

    /// Returns the number of responses.
    #[must_use]
    pub fn responses(&self) -> Option<u64> {
        self.0.uint("responses")
    }

    /// Returns the rating for each criterion, from 1 (weak) to 5 (strong), in vocabulary order.
    pub fn ratings(&self) -> impl Iterator<Item = (&'static str, u64)> + use<'a> {
        scores(self.0.map("ratings"))
    }

    /// Returns the summary of the responses, or the text of the reply.
    #[must_use]
    pub fn text(&self) -> Option<LangMap<'a>> {
        self.0.get("text").and_then(LangMap::of)
    }
}

fn refs(body: &TreeMap, key: &str) -> Vec<EntryRef> {
    body.items(key)
        .iter()
        .filter_map(Tree::as_map)
        .filter_map(EntryRef::of)
        .collect()
}

fn period(body: &TreeMap) -> Option<(Date, Option<Date>)> {
    let period = body.map("period")?;
    Some((
        period.text("from").and_then(scalar::date)?,
        period.text("until").and_then(scalar::date),
    ))
}

fn scores(given: Option<&TreeMap>) -> impl Iterator<Item = (&'static str, u64)> + use<'_> {
    CRITERION
        .values()
        .filter_map(move |criterion| Some((criterion, given?.uint(criterion)?)))
}
