//! Localised labels for vocabulary terms and publishers.

use kreisnetz_api::i18n::{Args, Language, args, day, integer, utc_day, with_fraction};
use kreisnetz_api::{
    Admission, ContactInfo, Day, Entry, Freshness, Link, Operation, Publisher, PublisherKind,
    terminal,
};
use kreisnetz_entries::county::{self, County};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::licence::PROPRIETARY;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_entries::vocabulary::{REL, TOMBSTONE_REASON, Vocabulary};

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
    let ags = slug.strip_prefix("vouch-")?.parse().ok()?;
    let county = county::by_ags(ags).filter(|county| county.ags() == ags)?;
    Some(language.text("vouch-title", &args!["name" => county.full_name()]))
}

pub fn licence(language: Language, value: &str) -> String {
    match value {
        PROPRIETARY => language.say("licence-proprietary"),
        _ => terminal::line(value),
    }
}

pub fn stage(language: Language, stage: Stage) -> String {
    stage.label(language.tag()).to_owned()
}

/// Returns the label of the state or stage of an entry.
pub fn state(language: Language, entry: &Entry) -> Option<String> {
    let state = entry.state.map(|state| state.label(language.tag()));
    state
        .or(entry.stage.map(|stage| stage.label(language.tag())))
        .map(str::to_owned)
}

/// Returns the label of a membership status.
pub fn admission(language: Language, admission: Admission) -> String {
    language.say(match admission {
        Admission::Own => "admission-self",
        Admission::Founding => "admission-founding",
        Admission::Admitted => "admission-admitted",
        Admission::Pending => "admission-pending",
        Admission::Blocked => "admission-blocked",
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
    let dated = |key, at| language.text(key, &args!["day" => utc_day(language, at)]);
    let state = match entry.freshness {
        _ if entry.recalled => Some(language.say("freshness-recalled")),
        Freshness::Current => Some(language.say("freshness-current")),
        Freshness::Unchanged => Some(dated("freshness-unchanged", entry.updated)),
        Freshness::Silent => None,
        Freshness::Expired => Some(language.say("freshness-expired")),
        Freshness::Withdrawn => Some(language.say("freshness-withdrawn")),
    };

    let silence = entry
        .silent_since
        .map(|since| dated("freshness-silent", since));
    join_nonempty([state, silence], ", ")
}

/// Looks up a publisher in the official list of counties.
pub fn county_of(publisher: &Publisher) -> Option<&'static County> {
    if publisher.kind != PublisherKind::County {
        return None;
    }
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
        return language.say("withdrawal-blocked");
    }
    term(&TOMBSTONE_REASON, language, value)
}

/// Formats an amount in euros, omitting zero cents.
pub fn euros(language: Language, cents: u64) -> String {
    language.text("money", &args!["amount" => amount(language, cents)])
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
    join_nonempty(entry.tasks.iter().map(|id| task(language, id)), "; ")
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
        let source = language.text("mirror-mark", &args!["source" => &mirror.source]);
        join_nonempty([Some(source), variant(language, entry)], ", ")
    })
}

/// Names the publisher of a mirror if other members describe the same product differently.
pub fn variant(language: Language, entry: &Entry) -> Option<String> {
    entry
        .is_contested()
        .then(|| language.text("mirror-variant", &args!["name" => &entry.publisher.name]))
}

/// Returns the advice for an asset that states no licence.
pub fn missing_licence(language: Language, entry: &Entry) -> Option<String> {
    let is_missing = entry.kind == "asset" && entry.licence.is_none();
    is_missing.then(|| language.say("licence-unstated"))
}

/// Formats the day of the last change, such as "Stand 18.12.2026".
pub fn updated(language: Language, date: Day) -> String {
    language.text("origin-updated", &args!["day" => day(language, date)])
}

/// Formats the day of an entry's release or last change, or of a mirror's listing.
pub fn date_of(language: Language, entry: &Entry) -> String {
    match entry.mirror {
        Some(_) => language.text(
            "origin-listed-on",
            &args!["day" => day(language, entry.updated.day())],
        ),
        // Old code and old documents can be published today.
        None if entry.kind == "asset" => released(language, entry).unwrap_or_else(|| {
            language.text(
                "view-listed",
                &args!["day" => utc_day(language, entry.updated)],
            )
        }),
        None => updated(language, entry.updated.day()),
    }
}

/// Formats the day of an asset's release, if its publisher states it.
pub fn released(language: Language, entry: &Entry) -> Option<String> {
    let date = day(language, entry.released?);
    Some(language.text("origin-released", &args!["day" => date]))
}

/// Formats a period, such as "vom 01.03.2025 bis 15.04.2025". Empty if both ends are `None`.
pub fn period(language: Language, from: Option<Day>, until: Option<Day>) -> String {
    let key = match (from, until) {
        (Some(_), Some(_)) => "period-between",
        (Some(_), None) => "period-from",
        (None, Some(_)) => "period-until",
        (None, None) => return String::new(),
    };
    let [from, until] =
        [from, until].map(|end| end.map(|end| day(language, end)).unwrap_or_default());
    language.text(key, &args!["from" => from, "until" => until])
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
    language
        .try_text(
            &format!("spoken-{}-{value}", vocabulary.name),
            &Args::default(),
        )
        .unwrap_or_else(|| term(vocabulary, language, value))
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
        _ if entry.is_joinable() => language.say("label-joinable-service"),
        Some("answer") => language.say("label-answer"),
        Some(value) if entry.is_adoptable() => term(&ASSET_TYPE, language, value),
        Some(value) => term(&REPORT_TYPE, language, value),
        None => kind(language, &entry.kind),
    }
}

/// Names the addresses of new entries, which stay public even if the entries are erased. Each change
/// is given by its operation, the kind of its entry and its reference.
pub fn public_addresses<'a>(
    language: Language,
    changes: impl Iterator<Item = (Operation, &'a str, &'a str)>,
) -> Option<String> {
    /// Nobody reads a longer list.
    const ADDRESSES_MAX: usize = 50;

    let addresses: Vec<_> = changes
        .filter(|(op, kind, _)| *op == Operation::Add && has_chosen_slug(kind))
        .map(|(_, _, reference)| reference)
        .collect();
    if addresses.is_empty() {
        return None;
    }

    let (named, others) = addresses.split_at(addresses.len().min(ADDRESSES_MAX));
    let mut refs = named.join(", ");
    if !others.is_empty() {
        refs.push(' ');
        refs += &language.text("publish-files-more", &args!["count" => others.len()]);
    }
    let values = args!["count" => addresses.len(), "refs" => refs];
    Some(language.text("publish-addresses", &values))
}

/// Only a slug that somebody has typed can reveal a name.
fn has_chosen_slug(kind: &str) -> bool {
    let kind: Result<Kind, _> = kind.parse();
    kind.is_ok_and(|kind| kind.fixed_slug().is_none() && kind != Kind::Vouch)
}
