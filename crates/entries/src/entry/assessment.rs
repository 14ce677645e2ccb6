//! Typed access to the fields of evaluations, pilots and feedback.

use jiff::civil::Date;

use super::EntryRef;
use super::views::getters;
use crate::language::LangMap;
use crate::scalar;
use crate::tree::TreeMap;
use crate::vocabulary::CRITERION;

/// Typed view of an evaluation, which reports findings about one or more entries.
#[derive(Clone, Copy, Debug)]
pub struct EvaluationView<'a>(&'a TreeMap);

/// Typed view of a pilot, which is a trial with measurements before and after.
#[derive(Clone, Copy, Debug)]
pub struct PilotView<'a>(&'a TreeMap);

/// Typed view of a feedback entry, which contains user feedback or a reply.
#[derive(Clone, Copy, Debug)]
pub struct FeedbackView<'a>(&'a TreeMap);

/// A measured quantity. Values are decimal strings.
#[derive(Clone, Copy, Debug)]
pub struct Metric<'a>(&'a TreeMap);

impl<'a> EvaluationView<'a> {
    pub(super) fn from_body(body: &'a TreeMap) -> Option<Self> {
        body.get("limitations").map(|_| Self(body))
    }

    pub fn commissioned_by(&self) -> Option<EntryRef> {
        EntryRef::from_map(self.0.map("commissioned_by")?.map("ref")?)
    }

    pub fn commissioned_by_name(&self) -> Option<&'a str> {
        self.0.map("commissioned_by")?.text("name")
    }

    /// Returns the start date and the optional end date.
    pub fn period(&self) -> Option<(Date, Option<Date>)> {
        period(self.0)
    }

    /// Returns the score for each criterion, from 1 (weak) to 5 (strong), in vocabulary order.
    pub fn scores(&self) -> impl Iterator<Item = (&'static str, u64)> + use<'a> {
        scores(self.0.map("scores"))
    }

    getters! {
        /// Returns the evaluated entries.
        about: refs;
        lessons: langs;
        limitations: lang;
    }
}

impl<'a> PilotView<'a> {
    pub(super) fn from_body(body: &'a TreeMap) -> Option<Self> {
        body.get("question").map(|_| Self(body))
    }

    /// Returns the start date and the optional end date.
    pub fn period(&self) -> Option<(Date, Option<Date>)> {
        period(self.0)
    }

    pub fn metrics(&self) -> impl Iterator<Item = Metric<'a>> + use<'a> {
        self.0
            .items("metrics")
            .iter()
            .filter_map(|item| item.as_map().map(Metric))
    }

    getters! {
        /// Returns the services and assets under test.
        about: refs;
        /// Returns the recommendation (vocabulary `recommendation`).
        recommendation: text;
        /// Returns the methods used (vocabulary `method`).
        methods: texts;
        findings: lang;
    }
}

impl<'a> Metric<'a> {
    getters! {
        name: lang;
        unit: text;
        /// Returns the value measured before the trial.
        baseline: text;
        /// Returns the value measured after the trial.
        actual: text;
    }
}

impl<'a> FeedbackView<'a> {
    pub(super) fn from_body(body: &'a TreeMap) -> Option<Self> {
        (body.get("about").is_some() || body.get("reply_to").is_some()).then_some(Self(body))
    }

    /// Returns the rating for each criterion, from 1 (weak) to 5 (strong), in vocabulary order.
    pub fn ratings(&self) -> impl Iterator<Item = (&'static str, u64)> + use<'a> {
        scores(self.0.map("ratings"))
    }

    getters! {
        /// Returns the entry that the feedback is about, or `None` for a reply.
        about: reference;
        reply_to: reference;
        /// Returns the group of respondents (vocabulary `audience`).
        audience: text;
        responses: uint;
        /// Returns the feedback text, which is either a summary of the responses or a reply.
        text: lang;
    }
}

fn period(body: &TreeMap) -> Option<(Date, Option<Date>)> {
    let period = body.map("period")?;
    Some((
        period.text("from").and_then(scalar::date)?,
        period.text("until").and_then(scalar::date),
    ))
}

fn scores(map: Option<&TreeMap>) -> impl Iterator<Item = (&'static str, u64)> + use<'_> {
    CRITERION
        .values()
        .filter_map(move |criterion| Some((criterion, map?.uint(criterion)?)))
}
