//! Normalises the names of products and makers.

use kreisnetz_entries::text::slugify;

use super::address::is_in;

/// Legal forms of companies, such as "GmbH".
const LEGAL_FORMS: &str = "gmbh ggmbh mbh ag kg kgaa se eg ev aoer kdoer ug ohg gbr inc ltd llc \
    corp corporation limited plc pty bv sa sas srl sarl oy ab";
/// Generic words that are ignored in the name of a maker.
const MAKER_NOISE: &str = "the die der und and fuer for of co software soft hardware systems \
    systeme system solutions technologies technology informatik it edv gruppe group holding \
    deutschland germany international vertriebs foundation stiftung project projekt team \
    community developers entwickler labs org online app stadt landeshauptstadt hansestadt \
    zweckverband verein firma";
/// Generic words that are often appended to a maker's name in its domain.
const MAKER_SUFFIXES: [&str; 7] = [
    "software",
    "systems",
    "project",
    "foundation",
    "team",
    "gmbh",
    "group",
];
/// Typical first words of an institution's name. Such a name is reduced to its initials if it has
/// more than three words.
const INSTITUTIONS: &str = "anstalt gesellschaft institut zentrum bundesamt landesamt";
/// Placeholders that people enter instead of a vendor, such as "unknown". They are written without
/// spaces or punctuation.
const NO_VENDOR: &str = "eigenentwicklung eigen intern inhouse unbekannt unknown diverse div \
    verschiedene keine keiner keineangabe ka na nn eigeneit eigeneentwicklung eigenbau selbst \
    hausintern itabteilung kreis landkreis kreisverwaltung landratsamt stadt";
/// Vendor names that stand for an open-source community.
const COMMUNITY: &str = "opensource oss community opensourcecommunity opensourceprojekt \
    opensourceproject freiesoftware";
pub(super) const CONJUNCTIONS: &str = "and und fuer for";
/// Words that join a product's name to its maker's.
const CONNECTORS: &str = "von by der fa firma";
/// Words that always denote an edition of a product, such as "premium".
const EDITIONS: &str = "edition version release community ce ee lts ltr ltsc esr standard basic \
    premium professional onpremise onpremises onprem saas";
/// Words that may name an edition of a product, such as "pro".
const POSSIBLE_EDITIONS: &str = "pro enterprise business cloud suite hub free oss kommunal \
    kommunen classic neu alt plus advanced corporate ultimate essentials express lite light \
    raw core datacenter data center desktop online open next \
    workplace meetings com org bit kreis";
/// Word prefixes that denote an area of public administration, such as "jugend" (youth).
const TASKS: &str = "jugend sozial gesundheit umwelt bau doppik finanz haushalt kasse personal \
    lohn gehalt bussgeld owi kfz fuehrerschein auslaender waffe jagd kita schul wahl termin zeit \
    akte archiv rat sitzung vergabe formular recht geo abfall gewerbe wohngeld veterinaer \
    lebensmittel sgb xii viii ticket mail backup firewall antivirus endpoint security network \
    monitor password safe database wiki chat analytics remote viewer editor pdf \
    einwohner buerger melde standes verkehr fahrerlaubnis ordnung asyl pflege betreuung unterhalt \
    elterngeld bafoeg jobcenter kataster liegenschaft gebaeude strasse wasser natur brand feuer \
    rettung leitstelle katastrophen bibliothek medien dokument rechnung steuer gebuehr beihilfe \
    reise bewerb stellen inventar vertrag prozess projekt umfrage karten video telefon signatur \
    zutritt facility fuhrpark kommun workflow statistik";
/// Words that name a category of software, such as "dms".
const CATEGORIES: &str = "ris dms ecm cms crm gis lms erp eakte dokumentenmanagement \
    sitzungsmanagement sitzungsdienst projektmanagement helpdesk passwortmanager videokonferenz \
    browser webbrowser media player messenger monitoring datenbank fernwartung groupware \
    formularserver virenschutz";
/// Endings of compound words that name a category of software.
const CATEGORY_ENDINGS: [&str; 8] = [
    "system",
    "software",
    "verfahren",
    "programm",
    "plattform",
    "loesung",
    "anwendung",
    "tool",
];
/// Word endings that mark a product name as generic, such as "portal".
const PURPOSE_ENDINGS: &str = "portal app melder kalender planer manager management ung wesen \
    vergabe service dienst server client karte rechner finder assistent";
/// Minimum length that a vendor name must have to be recognised as part of a longer word.
const GLUED_MAKER_MIN: usize = 4;

/// Splits text into lowercase ASCII words.
fn words(text: &str) -> Vec<String> {
    let text = text.replace(" + ", " ").replace('+', "plus");
    let slug = slugify(&text.replace('#', "sharp"));
    let words = slug.split('-').filter(|word| !word.is_empty());
    words.map(str::to_owned).collect()
}

pub(super) fn initials(words: &[String]) -> String {
    let words = words.iter().filter(|word| !is_in(CONJUNCTIONS, word));
    words.filter_map(|word| word.get(..1)).collect()
}

/// Splits `text` into the part outside of brackets and the part inside them.
fn split_remarks(text: &str) -> (String, String) {
    let (mut outside, mut inside, mut depth) = (String::new(), String::new(), 0_usize);
    for c in text.chars() {
        match c {
            '(' | '[' => depth += 1,
            ')' | ']' => depth = depth.saturating_sub(1),
            _ if depth == 0 => outside.push(c),
            _ => inside.push(c),
        }
    }
    if outside.contains(char::is_alphanumeric) {
        (outside, inside)
    } else {
        (inside, String::new())
    }
}

/// The normalised name of a product's maker.
#[derive(Debug)]
pub(super) struct Maker {
    /// The significant words of the name, concatenated.
    pub(super) id: String,
    /// All words, concatenated.
    full: String,
    significant: Vec<String>,
    /// The acronym given in brackets in the name, or else the name's initials.
    acronym: String,
}

impl Maker {
    /// Parses the name of a vendor. Returns `None` for a placeholder such as "unbekannt".
    pub(super) fn from_vendor(text: &str) -> Option<Self> {
        let (name, remark) = split_remarks(text);
        let (all, remark) = (words(&name).concat(), words(&remark).concat());
        if all.is_empty() || is_in(NO_VENDOR, &all) || is_in(COMMUNITY, &all) {
            return None;
        }
        let mut words = words(name.split(" / ").next()?.split(", ").next()?);
        let is_form = |at: &usize| {
            let rest = words[*at..].concat();
            is_in(LEGAL_FORMS, &words[*at]) || is_in(LEGAL_FORMS, &rest)
        };
        let length = (1..words.len()).find(is_form).unwrap_or(words.len());
        words.truncate(length);
        if words.len() > 3 && is_in(INSTITUTIONS, &words[0]) {
            words.retain(|word| !is_in("fuer in und der des im", word));
            words = vec![initials(&words)];
        }
        if words == ["ms"] {
            words = vec!["microsoft".to_owned()];
        }
        let mut maker = Self::from_words(words);
        if abbreviates(&remark, &all) {
            maker.acronym = remark;
        }
        (!maker.id.is_empty()).then_some(maker)
    }

    pub(super) fn from_label(label: &str) -> Self {
        let mut words = words(label);
        if words.len() > 1 {
            words.pop_if(|last| is_in(LEGAL_FORMS, last));
        }
        Self::from_words(words)
    }

    fn from_words(words: Vec<String>) -> Self {
        let full = words.concat();
        let letters = words.iter().take_while(|word| word.len() == 1).count();
        let acronym = match &words[..] {
            _ if letters > 1 => words[..letters].concat(),
            [first, ..] if first == "microsoft" => "ms".to_owned(),
            [_, _, ..] => initials(&words),
            _ => String::new(),
        };
        let significant = words.into_iter().filter(|word| !is_in(MAKER_NOISE, word));
        let significant = significant.map(|word| match word.as_str() {
            "landkreis" | "lk" | "landratsamt" | "kreisverwaltung" => "kreis".to_owned(),
            _ => word,
        });
        let significant: Vec<String> = significant.collect();
        let joined = significant.concat();
        let stem = MAKER_SUFFIXES.iter().find_map(|it| joined.strip_suffix(it));
        let stem = stem.or_else(|| joined.strip_prefix("get"));
        let id = match stem.filter(|stem| stem.len() > 2) {
            Some(stem) => stem.to_owned(),
            None if joined.is_empty() => full.clone(),
            None => joined.clone(),
        };
        Self {
            id,
            full,
            significant,
            acronym,
        }
    }

    /// Whether `name` is this maker's ID or full name.
    pub(super) fn is_called(&self, name: &str) -> bool {
        name == self.id || name == self.full
    }

    /// Returns the vendor's short names, such as `prosoz` for "PROSOZ Herten".
    ///
    /// A county's name is never shortened to a single word, because that word may also be the name
    /// of a city.
    pub(super) fn short_names(&self) -> impl Iterator<Item = &str> {
        let has_some = self.significant.len() > 1 && !self.id.starts_with("kreis");
        let ends = [self.significant.first(), self.significant.last()];
        let ends = ends.into_iter().flatten().map(String::as_str);
        let ends = ends.filter(move |name| has_some && name.len() > 2);
        ends.chain((self.acronym.len() > 1).then_some(self.acronym.as_str()))
    }

    /// Removes the maker's name from the start or the end of `words`.
    pub(super) fn strip_from(&self, words: &[String]) -> Vec<String> {
        if self.is_called(&words.concat()) {
            return words.to_vec();
        }
        let is_maker = |run: &[String]| {
            let run = run.concat();
            self.is_called(&run) || self.short_names().any(|short| short == run)
        };
        let mut cuts = (1..words.len()).rev();
        let is_prefix = |cut: &usize| is_maker(&words[..*cut]) || words[..*cut] == [&*self.acronym];
        if let Some(cut) = cuts.find(is_prefix) {
            return words[cut..].to_vec();
        }
        if let Some(cut) = (1..words.len()).find(|cut| is_maker(&words[*cut..])) {
            let mut name = words[..cut].to_vec();
            while name.len() > 1 && name.pop_if(|last| is_in(CONNECTORS, last)).is_some() {}
            return name;
        }
        let mut name = words.to_vec();
        if let Some(first) = name.first_mut()
            && let Some(rest) = first.strip_prefix(&self.id)
            && self.id.len() >= GLUED_MAKER_MIN
        {
            *first = rest.to_owned();
        }
        name
    }
}

/// Whether `vendor` stands for an open-source community rather than a company.
pub(super) fn is_community(vendor: &str) -> bool {
    is_in(COMMUNITY, &words(&split_remarks(vendor).0).concat())
}

#[derive(Debug)]
pub(super) struct Name {
    /// The words of the name, excluding any remark, version or edition.
    pub(super) words: Vec<String>,
    /// The leading words of the name, up to the first generic word.
    pub(super) brand: Vec<String>,
    /// Alternative names of the product, such as an acronym.
    pub(super) aliases: Vec<Vec<String>>,
    /// Whether the name was given without additions such as a version or a remark.
    pub(super) is_plain: bool,
}

impl Name {
    /// Parses a product name, dropping any version number or remark.
    ///
    /// `page` is the last path segment of the product's URL. If it ends with the longer form of the
    /// name, the version or remark is kept.
    pub(super) fn parse(text: &str, page: Option<&str>) -> Self {
        let (outside, remark) = split_remarks(text);
        let bare = without_version(&outside);
        let page = page.unwrap_or_default().replace('-', "");
        let longer = [words(text), words(&outside)].into_iter();
        let mut longer = longer.filter(|it| it.len() > bare.len() && page.ends_with(&it.concat()));
        let longer = longer.next();
        let mut aliases = Vec::new();
        let head = before_subtitle(&outside).or_else(|| Some(outside.split_once(" / ")?.0));
        aliases.extend(head.map(without_version));
        if bare.len() > 2 {
            aliases.push(vec![initials(&bare)]);
        }
        // Other remarks may name a suite or a related product, as in "Mandatos (Session)".
        let (joined, remark) = (bare.concat(), without_version(&remark));
        let is_other_name = bare.iter().all(|word| is_generic(word))
            || abbreviates(&joined, &remark.concat())
            || abbreviates(&remark.concat(), &joined);
        aliases.extend(is_other_name.then_some(remark));
        aliases.retain(|alias| !alias.is_empty());
        let name = longer.unwrap_or(bare);
        let brand = (1..name.len()).find(|at| is_generic(&name[*at]));
        Self {
            is_plain: head.is_none() && brand.is_none() && name == words(text),
            brand: name[..brand.unwrap_or(name.len())].to_vec(),
            words: name,
            aliases,
        }
    }

    /// Whether `label`, a part of a URL, could be an abbreviation or a variant of this product
    /// name.
    pub(super) fn may_mean(&self, label: &str) -> bool {
        let (name, label) = (self.words.concat(), label.replace('-', ""));
        let is_prefixed = |long: &str, short: &str| {
            short.len() > 2 && long.len() > short.len() && long.ends_with(short)
        };
        abbreviates(&name, &label)
            || (self.words.split_last()).is_some_and(|(last, rest)| initials(rest) + last == label)
            || (self.words.len() > 2 && initials(&self.words) == label)
            || (name.len() > 5 && label.starts_with(&name) && label.len() <= name.len() + 3)
            || (is_prefixed(&name, &label) && !is_purpose(&label))
            || (is_prefixed(&label, &name) && !is_descriptive(&self.words))
    }
}

/// Splits a name into words, and drops a trailing version or edition.
fn without_version(text: &str) -> Vec<String> {
    let mut parts: Vec<Vec<String>> = text.split_whitespace().map(words).collect();
    parts.retain(|part| !part.is_empty());
    let is_edition = |word: &str| is_in(EDITIONS, word) || word.ends_with("edition");
    // A number after "SGB" is a book of the social code.
    while let [.., before, _] = &parts[..]
        && before != &["sgb"]
        && let Some(last) = parts.pop_if(|last| is_version(last) || is_edition(&last.concat()))
    {
        if last == ["edition"] && parts.len() > 1 {
            parts.pop_if(|last| is_in(POSSIBLE_EDITIONS, &last.concat()));
        }
    }
    parts.concat()
}

/// Whether `words` form a version number, such as `7`, `v2.1` or `2024`. Round numbers do not
/// count, because they are often part of a name such as "Sage 100".
fn is_version(words: &[String]) -> bool {
    let Some((first, rest)) = words.split_first() else {
        return false;
    };
    let Ok(number) = first.trim_start_matches('v').parse::<u32>() else {
        return false;
    };
    let is_round = (1..1_000).contains(&number) && number.is_multiple_of(50);
    let is_name = rest.is_empty() && (is_round || matches!(number, 360 | 365));
    !is_name && (rest.iter()).all(|part| part == "x" || part.parse::<u32>().is_ok())
}

/// Whether `word` could name a release, such as `r2` or `23h2`.
fn is_release(word: &str) -> bool {
    let digits = word.bytes().filter(u8::is_ascii_digit).count();
    word.len() <= 4 && (1..word.len()).contains(&digits)
}

/// Whether `word` is a generic part of a product name, such as an edition, a version or a purpose.
pub(super) fn is_generic(word: &str) -> bool {
    let mut tasks = TASKS.split_ascii_whitespace();
    word.len() <= 2
        || is_in(EDITIONS, word)
        || is_in(POSSIBLE_EDITIONS, word)
        || is_purpose(word)
        || is_release(word)
        || is_version(&[word.to_owned()])
        || ["version", "edition", "amt"]
            .iter()
            .any(|it| word.ends_with(it))
        || tasks.any(|task| word == task || (task.len() > 3 && word.starts_with(task)))
}

/// Strips the subtitle from `text`, or returns `None` if there is none.
///
/// A suffix of fewer than three words is not treated as a subtitle, because it usually names a
/// module.
pub(super) fn before_subtitle(text: &str) -> Option<&str> {
    let separators = [" - ", " – ", " — ", ": ", ", "];
    let splits = separators.iter().filter_map(|it| text.split_once(it));
    let (head, subtitle) = splits.min_by_key(|(head, _)| head.len())?;
    (subtitle.split_whitespace().count() > 2).then_some(head)
}

/// Whether `name` is a generic description of a product, such as one that ends in "portal".
pub(super) fn is_descriptive(name: &[String]) -> bool {
    name.last().is_none_or(|last| is_purpose(last))
}

fn is_category(word: &str) -> bool {
    let has_ending = |ending: &&str| {
        let stem = word.strip_suffix(ending);
        stem.is_some_and(|stem| stem.is_empty() || stem.len() > 3)
    };
    is_in(CATEGORIES, word) || CATEGORY_ENDINGS.iter().any(has_ending)
}

fn is_purpose(word: &str) -> bool {
    let mut endings = PURPOSE_ENDINGS.split_ascii_whitespace();
    is_category(word) || endings.any(|ending| word.ends_with(ending))
}

/// Whether `short` could be an acronym of `long`, as `bbb` is of `bigbluebutton`.
fn abbreviates(short: &str, long: &str) -> bool {
    let mut letters = long.chars();
    (2..=4).contains(&short.len())
        && long.len() > 2 * short.len()
        && !long.starts_with(short)
        && short.get(..1) == long.get(..1)
        && short.chars().all(|c| letters.any(|letter| letter == c))
}
