//! Generates the entries for the benchmarks: what the counties of a whole country use and offer.
//!
//! Of every 105 entries of a catalog, 100 are uses of a product, one for each of 100 tasks, and five
//! are assets. The first tasks have two products and the last about 90, which makes about 2,000.
//! Within a task, the first product has the most users. Names and texts are random words.

use kreisnetz_entries::task::{self, Task};
use serde::Serialize;

/// Every entry with a multiple of this number is an asset.
const ASSET_EVERY: usize = 21;
const TASKS: usize = 100;
/// Each task has this many times the products of the task before it.
const PRODUCTS_GROWTH: f64 = 1.046;
const VENDORS: u64 = 500;
const PROVIDERS: u64 = 40;
/// Number of distinct words in the generated texts. It is chosen to be realistic, because
/// vocabulary size affects the cost of indexing.
const VOCABULARY: u64 = 20_000;
const SENTENCE_WORDS: u64 = 12;
pub(crate) const DAY: &str = "2026-01-15";

/// A localized text that only has a German version.
#[derive(Serialize)]
pub(crate) struct German {
    pub(crate) de: String,
}

/// An entry. Here and below, fields are in canonical CBOR order: by length, then alphabetically.
#[derive(Serialize)]
struct Entry {
    v: u64,
    body: Body,
    kind: &'static str,
    slug: String,
    tasks: [&'static str; 1],
    #[serde(skip_serializing_if = "Option::is_none")]
    title: Option<German>,
    issued: &'static str,
    summary: German,
    modified: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    description: Option<German>,
}

#[derive(Serialize)]
#[serde(untagged)]
enum Body {
    Asset {
        r#type: &'static str,
        licence: &'static str,
        privacy: &'static str,
        maintenance: Maintenance,
    },
    Adoption {
        costs: Costs,
        stage: &'static str,
        product: Product,
        provider: String,
        procurement: &'static str,
        confirmed_on: &'static str,
        contract_until: String,
    },
}

#[derive(Serialize)]
struct Maintenance {
    r#type: &'static str,
}

#[derive(Serialize)]
struct Costs {
    /// In cents.
    yearly: u64,
}

#[derive(Serialize)]
struct Product {
    name: String,
    vendor: String,
}

pub(crate) const fn kind(number: usize) -> &'static str {
    match number % ASSET_EVERY {
        0 => "asset",
        _ => "adoption",
    }
}

pub(crate) fn slug(number: usize) -> String {
    format!("{}-{number:07}", kind(number))
}

/// Returns an encoded entry. Each `version` has a different text.
pub(crate) fn entry(catalog: usize, number: usize, version: u64) -> Vec<u8> {
    kreisnetz_canonical::encode(&generate(catalog, number, version))
}

/// Returns an entry as a JSON file.
pub(crate) fn json(catalog: usize, number: usize) -> serde_json::Result<Vec<u8>> {
    serde_json::to_vec(&generate(catalog, number, 0))
}

/// Returns a search query that matches only this version of an asset, or this product.
pub(crate) fn title_words(catalog: usize, number: usize, version: u64) -> String {
    let entry = generate(catalog, number, version);
    let title = match entry.body {
        Body::Adoption { product, .. } => product.name,
        Body::Asset { .. } => entry.title.map(|title| title.de).unwrap_or_default(),
    };
    title.split(' ').take(3).collect::<Vec<_>>().join(" ")
}

/// Returns the task with the fewest products, and the one with the most.
pub(crate) fn extreme_tasks() -> [&'static Task; 2] {
    [&task::all()[0], &task::all()[TASKS - 1]]
}

fn generate(catalog: usize, number: usize, version: u64) -> Entry {
    let mut random = Random(version << 52 | (catalog as u64) << 40 | (number as u64) << 16);
    let (body, task, title, description) = if kind(number) == "asset" {
        let body = Body::Asset {
            r#type: "guide",
            licence: "CC-BY-4.0",
            privacy: "none",
            maintenance: Maintenance { r#type: "internal" },
        };
        let task = (catalog + number) % TASKS;
        (body, task, Some(random.text(40)), Some(random.text(800)))
    } else {
        let index = number - number / ASSET_EVERY - 1;
        (adoption(index, &mut random), index % TASKS, None, None)
    };
    Entry {
        v: 1,
        body,
        kind: kind(number),
        slug: slug(number),
        tasks: [task::all()[task].id()],
        title: title.map(|de| German { de }),
        issued: DAY,
        summary: German {
            de: random.text(100),
        },
        modified: DAY,
        description: description.map(|de| German { de }),
    }
}

/// Returns a county's use with the given index.
#[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss)]
fn adoption(index: usize, random: &mut Random) -> Body {
    let products = PRODUCTS_GROWTH.powi((index % TASKS) as i32) + 1.0;
    let share = (random.next() % 1_000) as f64 / 1_000.0;
    let rank = (share.powi(3) * products) as u64;
    let mut product = Random((index as u64) << 32 | rank | 1 << 63);
    let name = product.text(18);
    Body::Adoption {
        costs: Costs {
            yearly: (10 + product.next() % 500) * (5_000 + random.next() % 10_000),
        },
        stage: "operation",
        product: Product {
            name,
            vendor: Random(product.next() % VENDORS).text(16),
        },
        provider: Random(random.next() % PROVIDERS).text(24),
        procurement: "tender",
        confirmed_on: DAY,
        contract_until: format!("{}-12-31", 2027 + random.next() % 5),
    }
}

/// A seeded generator of random words (SplitMix64, Steele et al. 2014).
pub(crate) struct Random(pub(crate) u64);

impl Random {
    pub(crate) fn next(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = self.0;
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        mixed ^ (mixed >> 31)
    }

    /// Returns a text of exactly `bytes` bytes.
    fn text(&mut self, bytes: usize) -> String {
        let mut text = String::with_capacity(bytes + 16);
        let mut words = 0;
        while text.len() < bytes {
            push_word(&mut text, self.next() % VOCABULARY);
            words += 1;
            text.push_str(if words % SENTENCE_WORDS == 0 {
                ". "
            } else {
                " "
            });
        }
        text.truncate(bytes - 1);
        while text.ends_with([' ', '.']) {
            text.pop();
        }
        while text.len() < bytes {
            text.push('x');
        }
        text
    }
}

/// Appends a pseudorandom word of three to ten letters, derived from `number`.
fn push_word(text: &mut String, number: u64) {
    let mut letters = Random(number).next();
    for _ in 0..3 + letters % 8 {
        letters /= 26;
        text.push(char::from(
            b'a' + u8::try_from(letters % 26).unwrap_or_default(),
        ));
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::collections::BTreeMap;

    use kreisnetz_entries::entry::{Conformance, Entry};

    use super::*;

    #[test]
    fn entries_are_valid() {
        for number in 0..250 {
            let entry = Entry::parse(&entry(3, number, 0)).unwrap();
            assert_eq!(entry.conformance(), Conformance::Conforming, "{number}");
        }
        assert_ne!(entry(0, 0, 0), entry(0, 0, 1));
    }

    #[test]
    fn a_country_has_few_common_products_and_many_rare_ones() {
        let mut users = BTreeMap::<String, usize>::new();
        for catalog in 0..400 {
            for number in (0..105).filter(|number| kind(*number) == "adoption") {
                *users.entry(title_words(catalog, number, 0)).or_default() += 1;
            }
        }
        let mut users: Vec<_> = users.into_values().collect();
        users.sort_unstable();
        assert_eq!(users.iter().sum::<usize>(), 40_000);
        assert!((1_800..2_200).contains(&users.len()), "{}", users.len());
        assert!(users[users.len() / 2] < 10 && users[users.len() - 1] > 300);
    }
}
