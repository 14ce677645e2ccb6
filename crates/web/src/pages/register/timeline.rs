//! The ends of our contracts, as one bar for each. Positions are in per cent of the width.

use jiff::civil::Date;
use jiff::{ToSpan, Unit};
use kreisnetz_api::Day;
use kreisnetz_api::i18n::day;
use kreisnetz_present::wording::text::join_nonempty;

use crate::links::Link;
use crate::ui::Ui;

/// Number of months shown after the first coming end of a contract, or after today.
const MONTHS_AHEAD: i32 = 24;
/// Number of months within which an end counts as near.
const MONTHS_NEAR: i32 = 6;
/// The position of today. Bars of past dates extend to its left.
pub(super) const TODAY: f64 = 9.0;
/// Minimum width of a bar, so that a contract that ends tomorrow has one.
const WIDTH_MIN: f64 = 0.8;
/// Maximum numbers of bars for past and for coming dates. Past ones must not displace the others.
const PAST_MAX: usize = 8;
const COMING_MAX: usize = 24;

pub(super) struct Timeline {
    /// The beginnings of half-years or years, each with its position.
    pub(super) ticks: Vec<(String, f64)>,
    pub(super) bars: Vec<Bar>,
    /// Says what has no bar.
    pub(super) note: String,
}

pub(super) struct Bar {
    pub(super) link: Link,
    pub(super) x: f64,
    pub(super) width: f64,
    pub(super) end: String,
    pub(super) remaining: String,
    pub(super) urgency: Option<&'static str>,
}

/// Returns the class for a date that is past or near.
pub(super) fn urgency(ui: &Ui<'_>, end: Day) -> Option<&'static str> {
    let today = ui.now.day().date();
    if end.date() < today {
        return Some("bad");
    }
    (end.date() <= today.saturating_add(MONTHS_NEAR.months())).then_some("warn")
}

impl Timeline {
    /// Returns `None` if none of `contracts` has an end.
    pub(super) fn new(
        ui: &Ui<'_>,
        contracts: impl Iterator<Item = (Link, Option<Day>)>,
    ) -> Option<Self> {
        let today = ui.now.day().date();
        let mut dated = Vec::new();
        let mut undated = 0usize;
        for (link, end) in contracts {
            match end {
                Some(end) => dated.push((link, end)),
                None => undated += 1,
            }
        }
        dated.sort_by_key(|(_, end)| *end);
        let past = dated.partition_point(|(_, end)| end.date() < today);

        let next_end = dated.get(past).map_or(today, |(_, end)| end.date());
        let horizon = next_end.saturating_add(MONTHS_AHEAD.months());
        let position = |date: Date| {
            let fraction =
                f64::from((date - today).get_days()) / f64::from((horizon - today).get_days());
            (TODAY + fraction * (100.0 - TODAY)).max(0.0)
        };

        let within = dated.partition_point(|(_, end)| end.date() <= horizon);

        let shown = dated.drain(past.saturating_sub(PAST_MAX)..within.min(past + COMING_MAX));
        let bars = shown.map(|(link, end)| {
            let width = (position(end.date()) - TODAY).abs().max(WIDTH_MIN);
            Bar {
                link,
                x: if end.date() < today {
                    TODAY - width
                } else {
                    TODAY
                },
                width,
                end: day(ui.language, end),
                remaining: remaining(ui, today, end.date()),
                urgency: urgency(ui, end),
            }
        });
        let bars: Vec<Bar> = bars.collect();

        // The label of a tick that is too near would cover that of today.
        let years = i32::from(horizon.year() - today.year());
        let months = if years <= 3 { 6 } else { 12 * (years / 6 + 1) };
        let ticks = today
            .first_of_year()
            .series(months.months())
            .skip_while(|date| position(*date) < TODAY + 15.0)
            .take_while(|date| position(*date) < 96.0)
            .map(|date| {
                (
                    format!("{:02}/{}", date.month(), date.year()),
                    position(date),
                )
            });
        let note = [
            Some(ui.say("register-notice")),
            (!dated.is_empty()).then(|| ui.fill("register-further", dated.len())),
            (undated > 0).then(|| ui.fill("register-undated", undated)),
        ];
        (!bars.is_empty()).then(|| Self {
            ticks: ticks.collect(),
            bars,
            note: join_nonempty(note, " "),
        })
    }
}

fn remaining(ui: &Ui<'_>, today: Date, end: Date) -> String {
    if end < today {
        return ui.say("register-past");
    }
    let span = today.until((Unit::Month, end)).unwrap_or_default();
    match span.get_months().unsigned_abs() {
        0 => ui.fill(
            "register-in-days",
            u64::from(span.get_days().unsigned_abs()),
        ),
        months => ui.fill("register-in-months", u64::from(months)),
    }
}
