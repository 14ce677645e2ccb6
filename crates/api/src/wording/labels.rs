//! The labels of vocabulary terms and publishers.

use crate::i18n::{Args, Language, args, day, day_of, decimal_of, pointed, whole};
use crate::{Admission, ContactNote, Day, Entry, Freshness, Publisher, terminal};
use kreisnetz_entries::county;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::vocabulary::{
    ASSET_TYPE, AUDIENCE, DUTY, FUNDER_LEVEL, MEASURE_STATE, OPERATING_MODEL, RURAL_TYPE, STAGE,
    STATE, SUPPORT_FORM, TOPIC, VOUCH_METHOD, Vocabulary, WITHDRAW_REASON,
};

use super::text::{joined, line};

/// Returns the word for a kind; a kind that this version does not know stays as it is.
#[must_use]
pub fn kind(language: Language, value: &str) -> String {
    value.parse::<Kind>().map_or_else(
        |_| terminal::line(value),
        |kind| kind.label(language.tag()).to_owned(),
    )
}

/// Returns the words for a field of action.
#[must_use]
pub fn topic(language: Language, value: &str) -> String {
    term(&TOPIC, language, value)
}

/// Returns the word for the stage of an adoption.
#[must_use]
pub fn stage(language: Language, value: &str) -> String {
    term(&STAGE, language, value)
}

/// Returns the word for the state of an entry; stages of adoptions are states too.
#[must_use]
pub fn state(language: Language, value: &str) -> String {
    STATE.term(value).map_or_else(
        || stage(language, value),
        |term| term.label(language.tag()).to_owned(),
    )
}

/// Returns the word for how this node regards a publisher.
#[must_use]
pub fn admission(language: Language, admission: Admission) -> String {
    language.say(match admission {
        Admission::Own => "admission-self",
        Admission::Founding => "admission-founding",
        Admission::Admitted => "admission-admitted",
        Admission::Pending => "admission-pending",
        Admission::Blocked => "admission-blocked",
    })
}

/// Returns how JSON names the regard.
#[must_use]
pub const fn admission_value(admission: Admission) -> &'static str {
    match admission {
        Admission::Own => "self",
        Admission::Founding => "founding",
        Admission::Admitted => "admitted",
        Admission::Pending => "pending",
        Admission::Blocked => "blocked",
    }
}

/// Returns how current an entry is, such as "publisher silent since 3 Jan 2027".
#[must_use]
pub fn freshness(language: Language, entry: &Entry) -> String {
    let dated = |key, at| language.text(key, &args!["day" => day_of(language, at)]);
    let state = match entry.freshness {
        Freshness::Current => Some(language.say("freshness-current")),
        Freshness::Unchanged => Some(dated("freshness-unchanged", entry.updated)),
        Freshness::Silent => None,
        Freshness::Expired => Some(language.say("freshness-expired")),
        Freshness::Withdrawn if entry.recalled => Some(language.say("freshness-recalled")),
        Freshness::Withdrawn => Some(language.say("freshness-withdrawn")),
    };
    let silence = entry
        .silent_since
        .map(|since| dated("freshness-silent", since));
    joined([state, silence], ", ")
}

/// Returns name and official key.
#[must_use]
pub fn publisher(publisher: &Publisher) -> String {
    let name = terminal::line(publisher.name.as_untrusted());
    match &publisher.ags {
        Some(ags) => format!("{name} ({})", terminal::line(ags)),
        None => name,
    }
}

/// Returns the word for why an entry was withdrawn; another reason stays as it is.
#[must_use]
pub fn withdrawal(language: Language, value: &str) -> String {
    // A blocked entry appears as withdrawn for this reason.
    if value == "blocked" {
        return language.say("withdrawal-blocked");
    }
    term(&WITHDRAW_REASON, language, value)
}

/// Returns an amount of euros, without cents where there are none.
#[must_use]
pub fn euros(language: Language, cents: u64) -> String {
    language.text("money", &args!["amount" => amount(language, cents)])
}

/// Returns the same without the currency.
#[must_use]
pub fn amount(language: Language, cents: u64) -> String {
    match (cents / 100, cents % 100) {
        (euros, 0) => whole(language, euros),
        (euros, rest) => pointed(language, euros, &format!("{rest:02}")),
    }
}

/// Returns the word for a value of the field that a comparison names so; where the field has no
/// words, the value.
#[must_use]
pub fn value(language: Language, field: &str, value: &str) -> String {
    let vocabulary = match field {
        "kind" => return kind(language, value),
        "state" => return state(language, value),
        "evidence" => {
            return language
                .try_text(&format!("evidence-{value}"), &Args::default())
                .unwrap_or_else(|| terminal::line(value));
        }
        "updated" => {
            return value
                .parse()
                .map_or_else(|_| terminal::line(value), |at| day_of(language, at));
        }
        "population_date" => {
            return value
                .parse()
                .map_or_else(|_| terminal::line(value), |on| day(language, on));
        }
        "area_km2" | "density" | "feedback" => return terminal::line(&decimal_of(language, value)),
        "same" => {
            // A whole reference would leave the other columns no room.
            let (why, reference) = value.split_once(':').unwrap_or(("source", value));
            return sameness(
                language,
                why,
                reference.split('/').next().unwrap_or(reference),
            );
        }
        "topics" => &TOPIC,
        "type" => &ASSET_TYPE,
        "operating_models" => &OPERATING_MODEL,
        "rural_type" => &RURAL_TYPE,
        "funder_level" => &FUNDER_LEVEL,
        "transfer" | "open_source" => &DUTY,
        "approved_on" => {
            return value
                .parse()
                .map_or_else(|_| terminal::line(value), |on| day(language, on));
        }
        "period" | "call" => return interval(language, value),
        field if TOPIC.term(field).is_some() => return counted(language, value),
        _ => return terminal::line(value),
    };
    term(vocabulary, language, value)
}

/// Returns an interval of two days, `from/until`, as people write it; an open end is left out.
fn interval(language: Language, value: &str) -> String {
    let (from, until) = value.split_once('/').unwrap_or_default();
    period(language, from.parse().ok(), until.parse().ok())
}

/// Returns "vom 01.03.2025 bis 15.04.2025", "ab …" or "bis …"; empty without any day.
#[must_use]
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

/// Returns the count of goals, or of measures in a state, that a strategy has in a field of action:
/// `goals:2`, `running:1`.
fn counted(language: Language, value: &str) -> String {
    let named = value.split_once(':').and_then(|(what, count)| {
        let key = if what == "goals" {
            "compare-goals".to_owned()
        } else {
            format!("compare-measures_{what}")
        };
        Some(format!(
            "{} {}",
            language.try_text(&key, &Args::default())?,
            terminal::line(count)
        ))
    });
    named.unwrap_or_else(|| terminal::line(value))
}

/// Returns the word for how far a measure is.
#[must_use]
pub fn measure_state(language: Language, value: &str) -> String {
    term(&MEASURE_STATE, language, value)
}

/// Returns the words for how check digits were compared.
#[must_use]
pub fn vouch_method(language: Language, value: &str) -> String {
    term(&VOUCH_METHOD, language, value)
}

/// Returns the name of the Land that two digits mean.
#[must_use]
pub fn land(code: &str) -> String {
    let found = county::all()
        .iter()
        .find(|county| county.ags().land() == code);
    found.map_or_else(|| terminal::line(code), |county| county.land().to_owned())
}

/// Returns the word for a form of support.
#[must_use]
pub fn support_form(language: Language, value: &str) -> String {
    term(&SUPPORT_FORM, language, value)
}

/// Returns the word for those whose answers feedback sums up.
#[must_use]
pub fn audience(language: Language, value: &str) -> String {
    term(&AUDIENCE, language, value)
}

/// Returns the word for a value of a vocabulary; another value stays as it is.
#[must_use]
pub fn term(vocabulary: &Vocabulary, language: Language, value: &str) -> String {
    vocabulary.term(value).map_or_else(
        || terminal::line(value),
        |term| term.label(language.tag()).to_owned(),
    )
}

/// Returns a value of a vocabulary as it is said in a sentence: "telefonisch" for "Telefon".
#[must_use]
pub fn spoken(vocabulary: &Vocabulary, language: Language, value: &str) -> String {
    language
        .try_text(
            &format!("spoken-{}-{value}", vocabulary.name),
            &Args::default(),
        )
        .unwrap_or_else(|| term(vocabulary, language, value))
}

/// Returns an office with its mailbox and telephone number.
#[must_use]
pub fn office(contact: &ContactNote) -> String {
    joined(
        [&contact.role, &contact.email]
            .into_iter()
            .chain(&contact.phone)
            .map(line),
        ", ",
    )
}

/// Returns an entry or an address with why it is the same thing, by the name that
/// [`SameNote::why`](crate::SameNote::why) gives.
#[must_use]
pub fn sameness(language: Language, why: &str, what: &str) -> String {
    language.text(&format!("same-{why}"), &args!["what" => what])
}
