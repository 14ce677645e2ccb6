//! Localised dates and times, such as `23 Nov 2026` or `23.11.2026`.

use jiff::civil::Date;
use jiff::tz::TimeZone;

use super::{Language, Message, msg};
use crate::{Day, Moment};

const MONTHS: [&str; 12] = [
    "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec",
];
const MINUTE: u64 = 60;
const HOUR: u64 = 60 * MINUTE;
const DAY: u64 = 24 * HOUR;

/// Formats a date.
pub fn day(language: Language, day: Day) -> String {
    format_date(language, day.date())
}

/// Formats the UTC date of `moment`.
pub fn utc_day(language: Language, moment: Moment) -> String {
    format_date(
        language,
        moment.timestamp().to_zoned_datetime(TimeZone::UTC).date(),
    )
}

/// Describes `moment` in the system time zone, using "today" or "yesterday" where possible.
pub fn instant(moment: Moment, now: Moment) -> Message {
    let zone = TimeZone::system();
    let local = moment
        .timestamp()
        .to_zoned_datetime(zone.clone())
        .datetime();
    let today = now.timestamp().to_zoned_datetime(zone).date();
    let time = format!("{:02}:{:02}", local.hour(), local.minute());
    match today.since(local.date()).map(|span| span.get_days()) {
        Ok(0) => msg!("instant-today", time),
        Ok(1) => msg!("instant-yesterday", time),
        _ => msg!("instant-day", time, day = Day::from(local.date())),
    }
}

/// Describes how long ago `moment` was.
pub fn ago(moment: Moment, now: Moment) -> Message {
    let seconds = u64::try_from(now.unix() - moment.unix()).unwrap_or(0);
    match seconds {
        0..MINUTE => msg!("ago-seconds", count = seconds),
        MINUTE..HOUR => msg!("ago-minutes", count = seconds / MINUTE),
        HOUR..DAY => msg!("ago-hours", count = seconds / HOUR),
        _ => match seconds / DAY {
            days @ 0..14 => msg!("ago-days", count = days),
            days @ 14..60 => msg!("ago-weeks", count = days / 7),
            days @ 60..730 => msg!("ago-months", count = days / 30),
            days => msg!("ago-years", count = days / 365),
        },
    }
}

fn format_date(language: Language, date: Date) -> String {
    match language {
        Language::English => {
            let month = usize::try_from(date.month() - 1)
                .ok()
                .and_then(|index| MONTHS.get(index))
                .unwrap_or(&"");
            format!("{} {month} {}", date.day(), date.year())
        }
        Language::German => format!("{:02}.{:02}.{}", date.day(), date.month(), date.year()),
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn formats_date_for_each_language() {
        let date = "2026-12-06".parse().unwrap();
        assert_eq!(day(Language::English, date), "6 Dec 2026");
        assert_eq!(day(Language::German, date), "06.12.2026");
    }

    #[test]
    fn formats_elapsed_time_in_largest_fitting_unit() {
        let now = Moment::from_unix(1_800_000_000).unwrap();
        let before = |seconds: u64| Moment::from_unix(1_800_000_000 - seconds).unwrap();
        assert_eq!(Language::English.say(ago(before(42), now)), "42 s ago");
        assert_eq!(
            Language::English.say(ago(before(12 * DAY), now)),
            "12 days ago"
        );
        assert_eq!(Language::German.say(ago(before(DAY), now)), "vor 1 Tag");
        assert_eq!(
            Language::German.say(ago(before(155 * DAY), now)),
            "vor 5 Monaten"
        );
        assert_eq!(Language::English.say(ago(now, before(60))), "0 s ago");
    }
}
