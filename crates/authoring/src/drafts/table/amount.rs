//! Reads amounts such as `ca. 5.000 € p.a.`, with the qualifiers in the cell and in its heading.

use kreisnetz_entries::lenient;
use kreisnetz_entries::text::slugify;

use super::compound;

/// The meaning of a word in a cost cell or its column heading.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
enum Word {
    Cost,
    /// A word such as "price".
    Price,
    Euro,
    /// A word for a paid service, such as "maintenance".
    Service,
    /// A word such as "licence".
    Licence,
    /// A word such as "licences". In a column heading, it suggests that the values may be
    /// quantities rather than prices.
    Count,
    /// A word such as "purchase", which implies a one-off payment.
    Purchase,
    /// An adjective or adverb such as "monthly". The value is the number of payments per year.
    Periodic(u64),
    /// A noun such as "month". The value is the number of payments per year.
    Period(u64),
    /// A pricing unit, such as "per user".
    Basis(&'static str),
    Per,
    And,
    Thousands,
    Net,
    Estimate,
    Total,
    Neutral,
    /// A currency or unit that is not supported, such as "USD" or "million".
    Unsupported,
}

#[rustfmt::skip]
const WORDS: &[(Word, &str)] = &[
    (Word::Cost, "kosten cost gebuehr fee entgelt ausgaben aufwendungen expenses spend pauschale"),
    (Word::Price, "preis price betrag amount"),
    (Word::Euro, "eur euro"),
    (Word::Service, "wartung pflege miete support betrieb hosting service abo abonnement nutzung \
        maintenance subscription operating operation licensing"),
    (Word::Licence, "lizenz licence license"),
    (Word::Count, "lizenzen licences licenses aufwand vertrag contract software verfahren it sach \
        folge laufend lfd running recurring"),
    (Word::Purchase, "anschaffung beschaffung einfuehrung einrichtung kauf erwerb invest investition \
        purchase acquisition setup implementation initial"),
    (Word::Periodic(0), "einmal einmalig once oneoff"),
    (Word::Periodic(1), "jahres jaehrlich jaehrl jhrl pa annual annually yearly"),
    (Word::Periodic(2), "halbjaehrlich halbjahres"),
    (Word::Periodic(4), "vierteljaehrlich quartalsweise quarterly"),
    (Word::Periodic(12), "monatlich monatl mtl monthly"),
    (Word::Period(1), "jahr haushaltsjahr kalenderjahr year yr anno annum"),
    (Word::Period(2), "halbjahr"),
    (Word::Period(4), "quartal quarter"),
    (Word::Period(12), "monat month"),
    (Word::Basis("per-user-year"), "nutzer benutzer anwender user arbeitsplatz seat"),
    (Word::Basis("per-inhabitant-year"), "einwohner ew inhabitant"),
    (Word::Basis("per-site-year"), "standort site"),
    (Word::Per, "pro je per im"),
    (Word::And, "und u and"),
    (Word::Thousands, "teur tsd tausend k keur"),
    (Word::Net, "netto net zzgl exkl excl"),
    (Word::Estimate, "geschaetzt schaetzung geplant approx estimate estimated ca circa etwa rund rd \
        about"),
    (Word::Total, "gesamt insgesamt total summe"),
    (Word::Neutral, "in a p fuer for der des of brutto gross inkl incl mwst ust vat"),
    (Word::Unsupported, "mio million mrd usd dollar chf franken gbp dm cent ct prozent percent"),
];
const PHRASES: [(&str, &str); 10] = [
    ("-p-a-", "-pa-"),
    ("-per-a-", "-pa-"),
    ("-p-m-", "-mtl-"),
    ("-one-off-", "-oneoff-"),
    ("-one-time-", "-oneoff-"),
    ("-in-1-000-", "-tsd-"),
    ("-in-1000-", "-tsd-"),
    ("-ohne-mwst-", "-netto-"),
    ("-ohne-ust-", "-netto-"),
    ("-without-vat-", "-netto-"),
];
/// Characters that do not change the meaning of an amount.
const NEUTRAL_SIGNS: &str = "€.,:-–_/&*()[]~≈";
/// Maximum length in bytes of the text that qualifies an amount, such as "per month".
const QUALIFIERS_MAX: usize = 200;

/// The unit of an amount, such as "per month" or "in thousands".
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub(super) struct Unit {
    /// Number of payments per year. 0 means a one-off payment.
    payments: Option<u64>,
    /// The cost basis, if the amount is per user, inhabitant or site.
    per: Option<&'static str>,
    /// Whether the unit is contradictory or unsupported.
    is_unclear: bool,
    in_thousands: bool,
    is_estimate: bool,
    is_net: bool,
    pub(super) is_total: bool,
    pub(super) year: Option<i16>,
}

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) struct Amount {
    pub(super) cents: u64,
    /// What the amount is charged for, such as `per-year`.
    pub(super) basis: &'static str,
    pub(super) is_estimate: bool,
}

impl Unit {
    /// Parses the unit from a column heading. Returns `None` unless the heading is clearly about
    /// costs.
    pub(super) fn from_heading(heading: &str) -> Option<Self> {
        let (unit, words) = Self::parse(heading);
        let words: Vec<Word> = words.into_iter().collect::<Option<_>>()?;
        let has = |word| words.contains(&word);
        let names_money = [Word::Cost, Word::Price, Word::Euro, Word::Thousands]
            .into_iter()
            .any(has);
        let is_periodic = words.iter().any(|word| match word {
            Word::Periodic(_) => true,
            Word::Period(_) => has(Word::Per),
            _ => false,
        });
        let is_count = has(Word::Count) || unit.per.is_some();
        // `Kosten 2025` are the costs of a budget year.
        let is_budget = unit.year.is_some() && has(Word::Cost);
        (names_money || is_periodic && !is_count).then_some(Self {
            payments: unit.payments.or(is_budget.then_some(1)),
            ..unit
        })
    }

    /// Parses the unit from the heading of a column selected with `--map`. Ignores unknown words.
    pub(super) fn from_mapped_heading(heading: &str) -> Self {
        Self::from_heading(heading).unwrap_or_else(|| Self::parse(heading).0)
    }

    /// Parses a unit from `text`. Also returns the meaning of each word, if known.
    fn parse(text: &str) -> (Self, Vec<Option<Word>>) {
        let is_neutral =
            |c: char| c.is_alphanumeric() || c.is_whitespace() || NEUTRAL_SIGNS.contains(c);
        let mut unit = Self {
            is_unclear: !text.chars().all(is_neutral),
            is_estimate: text.contains(['~', '≈']),
            ..Self::default()
        };
        let lexicon = Vec::from_iter(WORDS.iter().flat_map(|(_, words)| words.split(' ')));
        let meaning = |part: &str| {
            let mut words = WORDS.iter();
            let found = words.find(|(_, words)| words.split(' ').any(|word| word == part));
            found.map(|(word, _)| *word)
        };
        let mut words = Vec::new();
        for word in slug(text).split('-').filter(|word| !word.is_empty()) {
            if let Ok(number) = word.parse::<u64>() {
                let year = i16::try_from(number).ok();
                let year = year.filter(|year| (2000..2100).contains(year));
                unit.is_unclear |= year.is_none() || unit.year.is_some();
                unit.year = year;
                continue;
            }
            match compound::split(word, &lexicon) {
                Some(parts) => words.extend(parts.into_iter().map(meaning)),
                None => words.push(None),
            }
        }
        let (mut has_per, mut follows_per) = (false, false);
        for word in &words {
            match word {
                Some(Word::Licence | Word::Count) | None => unit.is_unclear |= follows_per,
                Some(Word::Basis(basis)) => {
                    unit.is_unclear |= !follows_per || unit.per.is_some();
                    unit.per = Some(*basis);
                }
                Some(word) => unit.apply(*word),
            }
            has_per |= *word == Some(Word::Per);
            follows_per = has_per && matches!(word, Some(Word::Per | Word::And));
        }
        (unit, words)
    }

    /// Fills in the missing parts of this unit from `other`.
    pub(super) fn or(self, other: Self) -> Self {
        Self {
            payments: self.payments.or(other.payments),
            per: self.per.or(other.per),
            is_unclear: self.is_unclear || other.is_unclear,
            in_thousands: self.in_thousands || other.in_thousands,
            is_estimate: self.is_estimate || other.is_estimate,
            is_net: self.is_net || other.is_net,
            is_total: self.is_total || other.is_total,
            year: self.year.or(other.year),
        }
    }

    fn apply(&mut self, word: Word) {
        match word {
            Word::Purchase => self.apply(Word::Periodic(0)),
            Word::Periodic(payments) | Word::Period(payments) => {
                self.is_unclear |= self.payments.is_some_and(|other| other != payments);
                self.payments = Some(payments);
            }
            Word::Thousands => self.in_thousands = true,
            Word::Net => self.is_net = true,
            Word::Estimate => self.is_estimate = true,
            Word::Total => self.is_total = true,
            Word::Unsupported => self.is_unclear = true,
            _ => {}
        }
    }

    /// Parses the amount in `text`, with `self` as the default unit. Fails with a problem code.
    pub(super) fn amount(self, text: &str) -> Result<Amount, &'static str> {
        let is_free = ["kostenlos", "kostenfrei", "gratis", "free"].contains(&&*slugify(text));
        let text = if is_free { "0" } else { text };
        let is_digit = |c: char| c.is_ascii_digit();
        let (start, end) = (text.find(is_digit).zip(text.rfind(is_digit))).ok_or("table_amount")?;
        let (before, after) = (&text[..start], &text[end + 1..]);
        let cents = lenient::cents(&text[start..=end]).ok_or("table_amount")?;
        if before.len() + after.len() > QUALIFIERS_MAX {
            return Err("table_amount");
        }
        let (stated, words) = Self::parse(&format!("{before} {after}"));
        // `bis 5.000`, `5 Lizenzen` and `12 Monate` are not amounts.
        let is_qualifier = |word: &Option<Word>| match word {
            None | Some(Word::Licence | Word::Count) => false,
            Some(Word::Period(_)) => [Word::Per, Word::Euro]
                .iter()
                .any(|word| words.contains(&Some(*word))),
            Some(_) => true,
        };
        let unit = stated.or(self);
        if unit.is_unclear
            || !words.iter().all(is_qualifier)
            || before.trim_end().ends_with(['-', '–', '('])
        {
            return Err("table_amount");
        }
        if unit.is_net && cents > 0 {
            return Err("table_net");
        }
        let payments = unit.payments.or((cents == 0).then_some(1));
        let (basis, factor) = match (payments.ok_or("table_basis")?, unit.per) {
            (0, None) => ("one-off", 1),
            (0, Some(_)) => return Err("table_amount"),
            (payments, per) => (per.unwrap_or("per-year"), payments),
        };
        Ok(Amount {
            cents: cents * factor * if unit.in_thousands { 1000 } else { 1 },
            basis,
            is_estimate: unit.is_estimate,
        })
    }
}

/// Normalises `text` to lowercase words joined by hyphens.
fn slug(text: &str) -> String {
    let text = text.replace("T€", " teur ").replace("T €", " teur ");
    let text = text.replace('€', " eur ").replace('/', " per ");
    let mut words = format!("-{}-", slugify(&text));
    for (phrase, word) in PHRASES {
        words = words.replace(phrase, word);
    }
    words.trim_matches('-').to_owned()
}
