//! Interprets the text of a cell. Errors are problem slugs.

use jiff::ToSpan;
use jiff::civil::{Date, date};
use kreisnetz_entries::person;
use kreisnetz_entries::text::{clean_line, slugify};
use kreisnetz_entries::vocabulary::Vocabulary;
use kreisnetz_entries::{lenient, scalar};
use pulldown_cmark::{Event, Parser, Tag, TagEnd};

use crate::privacy;

/// Maximum length of a name, or of a cell that is searched for stems, in characters.
pub(super) const CELL_CHARS_MAX: usize = 300;
/// HTML elements that only format a text, without and with a gap around them.
const INLINE_ELEMENTS: &str = "a b code em font i small span strong sub sup u";
const BLOCK_ELEMENTS: &str = "br div h1 h2 h3 h4 hr img li ol p ul";
/// Stems that name the trade of a firm, as in `EDV Dr. Haller`.
const TRADES: &str = "edv- it- software system ingenieur datentechnik datenverarbeitung informatik computer consulting beratung verlag partner-";
/// Texts that stand for an empty cell.
const PLACEHOLDERS: &str = "k-a ka n-a na n-v keine-angabe keine kein keiner unbekannt unknown none \
    entfaellt tbd offen diverse n-n dto dito null";
/// Cell values that mean "in-house".
const OURSELVES: &str = "eigenentwicklung eigen eigene eigene-it eigenbetrieb intern selbst inhouse \
    in-house internal own self own-development";

/// Synonyms for vocabulary values, as (vocabulary, value, space-separated synonyms).
#[rustfmt::skip]
const WORDINGS: &[(&str, &str, &str)] = &[
    ("stage", "operation", "produktiv produktion produktivbetrieb aktiv im-einsatz einsatz im-betrieb \
        regelbetrieb echtbetrieb laufend in-nutzung in-abloesung auslaufend live active production \
        productive in-production in-use ja yes true x"),
    ("stage", "introduction", "beauftragt bestellt ordered rollout pilot pilotbetrieb pilotierung test testbetrieb testphase im-test \
        probebetrieb in-umsetzung im-aufbau trial testing"),
    ("stage", "interest", "abstimmung in-abstimmung geplant planung in-planung in-pruefung planned"),
    ("stage", "ended", "abgeloest abgeschaltet ausser-betrieb eingestellt stillgelegt archiviert \
        inaktiv nicht-im-einsatz not-in-use ersetzt retired inactive replaced decommissioned nein no false"),
    ("operating-model", "self-hosted", "onpremise lokal intern selbst eigenes-rz eigener-server"),
    ("operating-model", "saas", "hersteller"),
];

/// Whether the normalised `text` is in the space-separated `list`.
pub(super) fn is_one_of(text: &str, list: &str) -> bool {
    let slug = slugify(text);
    list.split(' ').any(|listed| listed == slug)
}

/// Returns what identifies a status word: its slug, or the word itself if it is a symbol such as `✓`.
pub(super) fn word_id(word: &str) -> String {
    let slug = slugify(word);
    if slug.is_empty() {
        word.replace('=', "≡")
    } else {
        slug
    }
}

pub(super) fn is_placeholder(text: &str) -> bool {
    !text.contains(char::is_alphanumeric) || is_one_of(text, PLACEHOLDERS)
}

pub(super) fn is_ourselves(text: &str) -> bool {
    is_one_of(text, OURSELVES)
}

pub(super) fn boolean(text: &str) -> Option<bool> {
    lenient::boolean(text)
        .or_else(|| is_one_of(text, "x j y 1 wahr").then_some(true))
        .or_else(|| is_one_of(text, "n 0 falsch").then_some(false))
}

pub(super) fn term(text: &str, vocabulary: &Vocabulary) -> Option<&'static str> {
    // A list may number its values.
    let text = text.trim_start_matches(|c: char| !c.is_alphabetic());
    let by_wording = || {
        let mut wordings = WORDINGS.iter();
        wordings.find(|(name, _, words)| *name == vocabulary.name && is_one_of(text, words))
    };
    vocabulary
        .by_label(text)
        .map(|term| term.value)
        .or_else(|| Some(by_wording()?.1))
}

/// Whether a word of `text` begins with one of the space-separated `stems`.
pub(super) fn mentions(text: &str, stems: &str) -> bool {
    let words = format!(
        "-{}-",
        slugify(
            &text
                .replace("T€", " teur ")
                .replace("T €", " teur ")
                .replace('€', " eur ")
                .replace(['$', '£'], " dollar ")
        )
    );
    stems
        .split(' ')
        .any(|stem| words.contains(&format!("-{stem}")))
}

/// Parses `4.800 €` or `ca. 5000`. Returns the cents, and whether they are an estimate.
pub(super) fn amount(text: &str) -> Option<(u64, bool)> {
    if is_one_of(text, "kostenlos kostenfrei gratis free") {
        return Some((0, false));
    }
    let estimated = lenient::estimated(text);
    Some((
        lenient::cents(estimated.unwrap_or(text))?,
        estimated.is_some(),
    ))
}

/// Removes Markdown markup, images and line breaks.
pub(super) fn plain(markdown: &str) -> String {
    let escaped = escape_inner_asterisks(markdown);
    let mut text = String::new();
    let mut is_in_image = false;
    for event in Parser::new(&escaped) {
        match event {
            Event::Start(Tag::Image { .. }) => is_in_image = true,
            Event::End(TagEnd::Image) => is_in_image = false,
            _ if is_in_image => {}
            Event::Text(part) | Event::Code(part) | Event::Html(part) | Event::InlineHtml(part) => {
                text.push_str(&part);
            }
            Event::Start(Tag::Item) => text.push_str(" – "),
            Event::SoftBreak
            | Event::HardBreak
            | Event::End(TagEnd::Paragraph | TagEnd::Heading(_) | TagEnd::List(_)) => {
                text.push(' ')
            }
            _ => {}
        }
    }
    clean_line(&without_tags(&text)).text
}

/// Removes HTML tags that only format. Others, such as `<Name>`, stay as `‹Name›`, because an entry
/// must not contain HTML.
fn without_tags(text: &str) -> String {
    let mut parts = text.split('<');
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        if !part.starts_with(|c: char| c.is_ascii_alphabetic() || matches!(c, '/' | '!' | '?')) {
            plain += &format!("<{part}");
            continue;
        }
        let element = part
            .trim_start_matches('/')
            .split([' ', '>'])
            .next()
            .unwrap_or_default();
        plain += &match part.split_once('>') {
            Some((_, rest)) if is_one_of(element, INLINE_ELEMENTS) => rest.to_owned(),
            Some((_, rest)) if is_one_of(element, BLOCK_ELEMENTS) => format!(" {rest}"),
            Some((tag, rest)) => format!("‹{tag}›{rest}"),
            None => format!("< {part}"),
        };
    }
    plain
}

/// Escapes asterisks such as those in `Bürger*innen und Nutzer*innen`, which would mark emphasis.
fn escape_inner_asterisks(markdown: &str) -> String {
    let mut escaped = String::new();
    for (at, c) in markdown.char_indices() {
        let is_inside_word = c == '*'
            && markdown[..at].ends_with(char::is_alphanumeric)
            && markdown[at + 1..].starts_with(char::is_alphanumeric);
        if is_inside_word {
            escaped.push('\\');
        }
        escaped.push(c);
    }
    escaped
}

/// Returns the first URL in `text`, adding `https://` if it has no scheme. Fails if the URL is
/// invalid or internal, or if its host contains `own_domain`.
pub(super) fn url(text: &str, own_domain: Option<&str>) -> Result<String, &'static str> {
    let text = text.rsplit_once("](").map_or(text, |(_, target)| target);
    let text = text.split_whitespace().next().unwrap_or_default();
    let mut text = text.trim_matches(['<', '>', '"', ',', ';', '.']);
    if !text.contains('(') {
        text = text.trim_end_matches(')');
    }
    let (scheme, rest) = text.split_once("://").unwrap_or(("https", text));
    let (host, path) = rest.split_at(rest.find(['/', '?', '#']).unwrap_or(rest.len()));
    let host = host.to_lowercase();
    let escape = |byte: u8| match byte {
        0..128 => char::from(byte).to_string(),
        _ => format!("%{byte:02X}"),
    };
    let path: String = path.bytes().map(escape).collect();
    let url = format!("{}://{host}{path}", scheme.to_lowercase());
    if !scalar::is_url(&url) || !text.contains(['.', '/']) {
        return Err("table_url");
    }
    if privacy::is_internal(&url, own_domain) {
        return Err("product_internal_url");
    }
    Ok(url)
}

/// Parses the end date of a contract. A month or year means its last day.
pub(super) fn last_day(text: &str) -> Option<Date> {
    let text = text
        .trim_start_matches("bis ")
        .trim_end_matches(" 00:00:00");
    let found = lenient::date(text).or_else(|| irregular_date(text));
    found.filter(|day| (2000..2100).contains(&day.year()))
}

/// Parses a year, a month, or a day in a notation that [`lenient::date`] does not accept.
fn irregular_date(text: &str) -> Option<Date> {
    let numbers: Result<Vec<i32>, _> = text
        .split(['.', '/', '-'])
        .map(|part| part.trim().parse::<i32>())
        .collect();
    let Ok(numbers) = numbers else {
        // The month may be given by its name.
        return Some(lenient::date(&format!("1 {text}"))?.last_of_month());
    };

    match numbers[..] {
        [year @ 2000..2100] => checked_date(year, 12, 31),
        // A date without a date format is Excel's serial number.
        [serial @ 36_526..73_051] => date(1899, 12, 30).checked_add(serial.days()).ok(),
        [month, year @ 2000..2100] | [year @ 2000..2100, month] => {
            Some(checked_date(year, month, 1)?.last_of_month())
        }
        [month, year @ 20..100] if text.contains('/') => {
            Some(checked_date(2000 + year, month, 1)?.last_of_month())
        }
        [day, month, year @ 0..100] if text.contains('.') => checked_date(2000 + year, month, day),
        // A number above 12 cannot be the month.
        [day @ 13..32, month, year] | [month, day @ 13..32, year] => checked_date(year, month, day),
        _ => None,
    }
}

fn checked_date(year: i32, month: i32, day: i32) -> Option<Date> {
    Date::new(
        year.try_into().ok()?,
        month.try_into().ok()?,
        day.try_into().ok()?,
    )
    .ok()
}

/// Whether `text` is a person's name, also in the form `Tönnies, Jan-Ole`.
pub(super) fn is_person(text: &str) -> bool {
    let is_word = |word: &str| {
        word.starts_with(char::is_uppercase) && word.chars().all(|c| c.is_alphabetic() || c == '-')
    };
    let is_inverted = text
        .split_once(", ")
        .is_some_and(|(last, first)| is_word(last) && is_word(first));
    !person::is_organisation(text) && (is_inverted || person::name_in_text(text).is_some())
}

/// Whether `text` is nothing but the name of a firm, which may be named after its founder.
pub(super) fn is_firm(text: &str) -> bool {
    let has_addition = text.contains([',', ';', ':', '(', '/', '@', '–']) || text.contains(" - ");
    let has_contact = mentions(text, "herr- herrn- hr- frau- fr- ansprech")
        || !person::find_phone_numbers(text).is_empty();
    (person::is_organisation(text) || mentions(text, TRADES)) && !has_addition && !has_contact
}
