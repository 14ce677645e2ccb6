//! A second country, which fits the mission: each county has 15 uses, five assets or services, and 20
//! documents with their words.
//!
//! The uses, and the assets that they adopt, are those of the first country. All other texts are
//! German words from the thesaurus, whose frequency follows Zipf's law, with the short words as the
//! common ones.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use kreisnetz_catalog::Change;
use kreisnetz_entries::{WORDS_BYTES_MAX, task};
use serde::Serialize;

use crate::entries::{self, DAY, German, Random};

pub(crate) const ENTRIES: usize = 40;
const USES: usize = 15;
const SERVICES: usize = 2;
const PROGRAMS: usize = 3;
/// The distinct words of two in three real documents take less than this. The others take up to three
/// times as much.
const SHORT_LIST_BYTES: u64 = 8_000;

static WORDS: LazyLock<Vec<&str>> = LazyLock::new(|| {
    let all = include_str!("../../../crates/search/thesaurus/groups.txt").split([';', '\n']);
    let distinct: BTreeSet<&str> = all
        .filter(|word| word.len() > 3 && word.chars().all(char::is_alphabetic))
        .collect();
    let mut words: Vec<&str> = distinct.into_iter().collect();
    let mut random = Random(1);
    words.sort_by_cached_key(|word| word.len() as u64 * 100 + random.next() % 1_200);
    words
});

/// Fields are in canonical CBOR order.
#[derive(Serialize)]
struct Entry {
    v: u64,
    body: Body,
    kind: &'static str,
    slug: String,
    tasks: [&'static str; 1],
    title: German,
    issued: &'static str,
    summary: German,
    modified: &'static str,
}

#[derive(Serialize)]
#[serde(untagged)]
enum Body {
    Service {
        state: &'static str,
    },
    Program {
        r#type: &'static str,
        licence: &'static str,
    },
    Document {
        r#type: &'static str,
        words: String,
    },
}

pub(crate) fn change(catalog: usize, number: usize) -> Option<Change> {
    if let Some(original) = in_first_country(number) {
        return entries::change(catalog, original, 0);
    }
    let entry = generate(catalog, number);
    Some(Change::Put {
        slug: entry.slug.parse().ok()?,
        kind: entry.kind.into(),
        entry: kreisnetz_cbor::encode(&entry),
    })
}

pub(crate) fn json(catalog: usize, number: usize) -> serde_json::Result<Vec<u8>> {
    if let Some(original) = in_first_country(number) {
        entries::json(catalog, original)
    } else {
        serde_json::to_vec(&generate(catalog, number))
    }
}

/// Returns the number that an entry has in the first country, if it is taken from there.
const fn in_first_country(number: usize) -> Option<usize> {
    if number < USES {
        Some(number + 1)
    } else if number == USES + SERVICES {
        Some(0)
    } else {
        None
    }
}

pub(crate) const fn is_asset(number: usize) -> bool {
    number >= USES + SERVICES
}

fn generate(catalog: usize, number: usize) -> Entry {
    let mut random = Random((catalog as u64) << 32 | number as u64);
    let (kind, body) = if !is_asset(number) {
        ("service", Body::Service { state: "operation" })
    } else if number < USES + SERVICES + PROGRAMS {
        (
            "asset",
            Body::Program {
                r#type: "software",
                licence: "EUPL-1.2",
            },
        )
    } else {
        (
            "asset",
            Body::Document {
                r#type: "guide",
                words: document_words(&mut random),
            },
        )
    };

    let mut text = |count| German {
        de: (0..count)
            .map(|_| word(&mut random))
            .collect::<Vec<_>>()
            .join(" "),
    };
    Entry {
        v: 1,
        body,
        kind,
        slug: format!("{kind}-{number}"),
        tasks: [task::all()[(catalog + 7 * number) % 100].id()],
        title: text(3),
        issued: DAY,
        summary: text(8),
        modified: DAY,
    }
}

/// Returns the distinct words of a document, as far as they fit into an entry.
fn document_words(random: &mut Random) -> String {
    let drawn = random.next() % SHORT_LIST_BYTES;
    let wanted = match random.next() % 3 {
        0 => SHORT_LIST_BYTES + 2 * drawn,
        _ => drawn.max(SHORT_LIST_BYTES / 10),
    };
    let room = WORDS_BYTES_MAX.min(wanted as usize);

    let mut seen = BTreeSet::new();
    let mut bytes = 0;
    loop {
        let word = word(random);
        if bytes + word.len() >= room {
            break;
        }
        if seen.insert(word) {
            bytes += word.len() + 1;
        }
    }
    seen.into_iter().collect::<Vec<_>>().join(" ")
}

/// Draws a word whose probability is inversely proportional to its rank.
fn word(random: &mut Random) -> &'static str {
    let share = (random.next() % 1_000_000) as f64 / 1e6;
    WORDS[(WORDS.len() as f64).powf(share) as usize - 1]
}
