//! Localised labels for vocabulary terms and publishers.

use kreisnetz_api::i18n::{Family, Language, integer, msg, utc_day, with_fraction};
use kreisnetz_api::{Admission, ContactInfo, Day, Entry, Freshness, Link, Publisher, terminal};
use kreisnetz_entries::county::{self, County};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::licence::{OFFICIAL_WORK, PROPRIETARY};
use kreisnetz_entries::vocabulary::{REL, Vocabulary, WITHDRAW_REASON};

use super::text::{join_nonempty, line};

/// Returns the label of an entry kind. Unknown kinds are returned as is.
pub fn kind(language: Language, value: &str) -> String {
    value.parse::<Kind>().map_or_else(
        |_| terminal::line(value),
        |kind| kind.label(language.tag()).to_owned(),
    )
}

/// Returns a title with the county's name, if the entry is a vouch for a county. The signed title
/// has only its code.
pub fn vouch_title(language: Language, kind: &str, slug: &str) -> Option<String> {
    if kind != Kind::Vouch.name() {
        return None;
    }
    let ags = slug
        .strip_prefix("vouch-")?
        .split('-')
        .next()?
        .parse()
        .ok()?;
    let county = county::by_ags(ags).filter(|county| county.ags() == ags)?;
    Some(language.say(msg!("vouch-title", name = county.full_name())))
}

pub fn licence(language: Language, value: &str) -> String {
    match value {
        PROPRIETARY => language.say(msg!("licence-proprietary")),
        OFFICIAL_WORK => language.say(msg!("licence-official")),
        _ => terminal::line(value),
    }
}

/// Returns the label of a membership status.
pub fn admission(language: Language, admission: Admission) -> String {
    language.say(match admission {
        Admission::Own => msg!("admission-self"),
        Admission::Founding => msg!("admission-founding"),
        Admission::Admitted => msg!("admission-admitted"),
        Admission::Pending => msg!("admission-pending"),
        Admission::Blocked => msg!("admission-blocked"),
    })
}

/// Returns the JSON name of a membership status.
pub const fn admission_json_name(admission: Admission) -> &'static str {
    match admission {
        Admission::Own => "self",
        Admission::Founding => "founding",
        Admission::Admitted => "admitted",
        Admission::Pending => "pending",
        Admission::Blocked => "blocked",
    }
}

/// Returns a label that says how up to date an entry is.
pub fn freshness(language: Language, entry: &Entry) -> String {
    let state = match entry.freshness {
        _ if entry.recalled => Some(language.say(msg!("freshness-recalled"))),
        Freshness::Current => Some(language.say(msg!("freshness-current"))),
        Freshness::Unchanged => Some(language.say(msg!(
            "freshness-unchanged",
            day = utc_day(language, entry.updated)
        ))),
        Freshness::Silent => None,
        Freshness::Expired => Some(language.say(msg!("freshness-expired"))),
    };

    let silence = entry
        .silent_since
        .map(|since| language.say(msg!("freshness-silent", day = utc_day(language, since))));
    join_nonempty([state, silence], ", ")
}

/// Looks up a publisher in the official list of counties.
pub fn county_of(publisher: &Publisher) -> Option<&'static County> {
    county::by_ags(publisher.ags.as_ref()?.parse().ok()?)
}

/// Returns the full name, such as "Landkreis Uelzen".
pub fn full_name(publisher: &Publisher) -> String {
    match county_of(publisher) {
        Some(county) if !publisher.disputed => county.full_name(),
        _ => line(&publisher.name),
    }
}

/// Returns the publisher's name and its AGS.
pub fn publisher(publisher: &Publisher) -> String {
    let name = terminal::line(publisher.name.as_untrusted());
    match &publisher.ags {
        Some(ags) => format!("{name} ({})", terminal::line(ags)),
        None => name,
    }
}

/// Returns the label of a withdrawal reason. Unknown reasons are returned as is.
pub fn withdrawal(language: Language, value: &str) -> String {
    // Blocked entries are reported as withdrawn with the reason `blocked`.
    if value == "blocked" {
        return language.say(msg!("withdrawal-blocked"));
    }
    term(&WITHDRAW_REASON, language, value)
}

/// Formats an amount in euros, omitting zero cents.
pub fn euros(language: Language, cents: u64) -> String {
    language.say(msg!("money", amount = amount(language, cents)))
}

/// Formats an amount in euros without the currency symbol.
pub fn amount(language: Language, cents: u64) -> String {
    match (cents / 100, cents % 100) {
        (euros, 0) => integer(language, euros),
        (euros, rest) => with_fraction(language, euros, &format!("{rest:02}")),
    }
}

/// Returns the label of a task. An unknown id is returned as is.
pub fn task(language: Language, id: &str) -> String {
    terminal::line(kreisnetz_entries::task::label(id, language.tag()))
}

/// Joins the labels of an entry's tasks.
pub fn tasks(language: Language, entry: &Entry) -> String {
    join_nonempty(entry.named_tasks().map(|id| task(language, id)), "; ")
}

/// Returns the label of a link, falling back to its relation type.
pub fn link(language: Language, link: &Link) -> String {
    link.label
        .as_ref()
        .map_or_else(|| term(&REL, language, &link.rel), line)
}

/// Returns a label that names the source of a mirrored entry, or an empty string for other entries.
pub fn mirror(language: Language, entry: &Entry) -> String {
    entry.mirror.as_ref().map_or_else(String::new, |mirror| {
        let source = language.say(msg!("mirror-mark", source = mirror.source));
        join_nonempty([Some(source), variant(language, entry)], ", ")
    })
}

/// Names the publisher of a mirror if other members describe the same product differently.
pub fn variant(language: Language, entry: &Entry) -> Option<String> {
    entry
        .is_contested()
        .then(|| language.say(msg!("mirror-variant", name = entry.publisher.name)))
}

/// Returns the advice for an asset that states no licence.
pub fn missing_licence(language: Language, entry: &Entry) -> Option<String> {
    let is_missing = entry.kind == Kind::Asset && entry.licence.is_none();
    is_missing.then(|| language.say(msg!("licence-unstated")))
}

/// Formats the day of the last change, such as "Stand 18.12.2026".
pub fn updated(language: Language, date: Day) -> String {
    language.say(msg!("origin-updated", day = date))
}

/// Formats the day of an entry's release or last change, or of a mirror's listing.
pub fn date_of(language: Language, entry: &Entry) -> String {
    match entry.mirror {
        Some(_) => language.say(msg!("origin-listed-on", day = entry.updated.day())),
        None if entry.kind == Kind::Asset => age(language, entry),
        None => updated(language, entry.updated.day()),
    }
}

/// Formats the day of an entry's release, or else that of its listing. Old code and old documents can
/// be published today, so a bare date would mislead.
pub fn age(language: Language, entry: &Entry) -> String {
    let day = utc_day(language, entry.updated);
    match released(language, entry) {
        Some(released) => released,
        None if entry.is_document() && entry.files.is_some() => {
            language.say(msg!("view-undated", day))
        }
        None => language.say(msg!("view-listed", day)),
    }
}

/// Formats the day of an asset's release, if its publisher states it.
pub fn released(language: Language, entry: &Entry) -> Option<String> {
    let date = entry.released?;
    Some(language.say(msg!("origin-released", day = date)))
}

/// Formats a period, such as "vom 01.03.2025 bis 15.04.2025". Empty if both ends are `None`.
pub fn period(language: Language, from: Option<Day>, until: Option<Day>) -> String {
    language.say(match (from, until) {
        (Some(from), Some(until)) => msg!("period-between", from, until),
        (Some(from), None) => msg!("period-from", from),
        (None, Some(until)) => msg!("period-until", until),
        (None, None) => return String::new(),
    })
}

/// Returns the name of the federal state (Land) with this two-digit code.
pub fn land(code: &str) -> String {
    let found = county::all()
        .iter()
        .find(|county| county.ags().land() == code);
    found.map_or_else(|| terminal::line(code), |county| county.land().to_owned())
}

/// Returns the label of a vocabulary value. Unknown values are returned as is.
pub fn term(vocabulary: &Vocabulary, language: Language, value: &str) -> String {
    vocabulary.term(value).map_or_else(
        || terminal::line(value),
        |term| term.label(language.tag()).to_owned(),
    )
}

/// Returns the label of a vocabulary value, for use inside a sentence.
pub fn inline(vocabulary: &Vocabulary, language: Language, value: &str) -> String {
    match Family::SpokenTerm.lookup(&format!("{}-{value}", vocabulary.name)) {
        Some(spoken) => language.say(spoken),
        None => term(vocabulary, language, value),
    }
}

/// Formats a contact with its email address and telephone number.
pub fn format_contact(contact: &ContactInfo) -> String {
    join_nonempty(
        [&contact.role, &contact.email]
            .into_iter()
            .chain(&contact.phone)
            .map(line),
        ", ",
    )
}

/// Returns the most exact word for what `entry` is, such as "Leitfaden" or "Antwort".
pub fn sort(language: Language, entry: &Entry) -> String {
    use kreisnetz_entries::vocabulary::{ASSET_TYPE, REPORT_TYPE};
    match entry.subtype.as_deref() {
        _ if entry.is_joinable() => language.say(msg!("sort-joinable-service")),
        Some("answer") => language.say(msg!("sort-answer")),
        Some(value) if entry.is_adoptable() => term(&ASSET_TYPE, language, value),
        Some(value) => term(&REPORT_TYPE, language, value),
        None => kind(language, &entry.kind),
    }
}

#[cfg(test)]
mod tests {
    use kreisnetz_entries::vocabulary;

    use super::*;

    #[test]
    fn every_term_has_a_spoken_form_and_every_spoken_form_a_term() {
        let mut unused: Vec<_> = Family::SpokenTerm.names().collect();
        for vocabulary in vocabulary::ALL {
            for value in vocabulary.values() {
                let name = format!("{}-{value}", vocabulary.name);
                unused.retain(|other| *other != name);
                for language in Language::ALL {
                    assert!(!inline(vocabulary, language, value).is_empty(), "{name}");
                }
            }
        }
        assert!(unused.is_empty(), "{unused:?}");
    }
}
