//! Generates the entries for the benchmarks: what the counties of a whole country use and offer.
//!
//! Of every 105 entries of a catalog, five are assets, and 100 adopt another county's asset, one for
//! each of 100 tasks. The first tasks have two assets and the last about 90, which makes 2,000.
//! Within a task, the first asset has the most users. Names and texts are random words.
//!
//! In a country of fewer than 400 counties, the adoptions go to the counties that it has.

use std::ops::Range;
use std::sync::LazyLock;

use kreisnetz_catalog::Change;
use kreisnetz_entries::task::{self, Task};
use kreisnetz_identity::PublisherId;
use serde::Serialize;

use crate::publisher::{Publisher, network_id};

/// Every entry with a multiple of this number is an asset.
const ASSET_EVERY: usize = 21;
const TASKS: usize = 100;
/// Each task has this many times the assets of the task before it.
const ASSETS_GROWTH: f64 = 1.046;
/// The catalogs from 1 to this number offer the adopted assets.
const COUNTIES: usize = 400;
const ASSETS: usize = 5 * COUNTIES;
const PROVIDERS: u64 = 40;
/// Number of distinct words in the generated texts. It is chosen to be realistic, because
/// vocabulary size affects the cost of indexing.
const VOCABULARY: u64 = 20_000;
const SENTENCE_WORDS: u64 = 12;
pub(crate) const DAY: &str = "2026-01-15";

static PUBLISHERS: LazyLock<Vec<PublisherId>> = LazyLock::new(|| {
    (1..=COUNTIES)
        .map(|catalog| Publisher::new(catalog, network_id()).signer.publisher())
        .collect()
});

/// The assets of each task. They are numbered through the country: first the first asset of each
/// county, then the second, and so on.
static TASK_ASSETS: LazyLock<Vec<Range<usize>>> = LazyLock::new(|| {
    let mut ranges = Vec::new();
    let mut start = 0;
    for task in 0..TASKS {
        let end = start + ASSETS_GROWTH.powi(task as i32) as usize + 1;
        ranges.push(start..end);
        start = end;
    }
    ranges
});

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
        about: About,
        costs: Costs,
        stage: &'static str,
        provider: String,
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
struct About {
    slug: String,
    publisher: PublisherId,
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
    kreisnetz_cbor::encode(&generate(catalog, number, version, COUNTIES))
}

/// Returns a change that writes the given version of one entry.
pub(crate) fn change(catalog: usize, number: usize, version: u64) -> Option<Change> {
    change_among(COUNTIES, catalog, number, version)
}

/// Like [`change`], in a country of that many `counties`.
pub(crate) fn change_among(
    counties: usize,
    catalog: usize,
    number: usize,
    version: u64,
) -> Option<Change> {
    let counties = counties.clamp(2, COUNTIES);
    let slug = slug(number).parse().ok()?;
    Some(Change::Put {
        slug,
        kind: kind(number).into(),
        entry: kreisnetz_cbor::encode(&generate(catalog, number, version, counties)),
    })
}

/// Returns an entry as a JSON file.
pub(crate) fn json(catalog: usize, number: usize) -> serde_json::Result<Vec<u8>> {
    serde_json::to_vec(&generate(catalog, number, 0, COUNTIES))
}

/// Returns a search query that matches only this version of an asset.
pub(crate) fn title_words(catalog: usize, number: usize, version: u64) -> String {
    let entry = generate(catalog, number, version, COUNTIES);
    let title = entry.title.map(|title| title.de).unwrap_or_default();
    title.split(' ').take(3).collect::<Vec<_>>().join(" ")
}

/// Returns the task with the fewest assets, and the one with the most.
pub(crate) fn extreme_tasks() -> [&'static Task; 2] {
    [&task::all()[0], &task::all()[TASKS - 1]]
}

fn generate(catalog: usize, number: usize, version: u64, counties: usize) -> Entry {
    let mut random = Random(version << 52 | (catalog as u64) << 40 | (number as u64) << 16);
    let (body, task, title, description) = if kind(number) == "asset" {
        let body = Body::Asset {
            r#type: "software",
            licence: "EUPL-1.2",
            privacy: "none",
            maintenance: Maintenance { r#type: "internal" },
        };
        let task = task_of_asset(catalog, number);
        (body, task, Some(random.text(40)), Some(random.text(800)))
    } else {
        let index = number - number / ASSET_EVERY - 1;
        (
            adoption(catalog, index, counties, &mut random),
            index % TASKS,
            None,
            None,
        )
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

fn task_of_asset(catalog: usize, number: usize) -> usize {
    let asset = (number / ASSET_EVERY * COUNTIES + catalog.saturating_sub(1)) % ASSETS;
    let task = TASK_ASSETS
        .iter()
        .position(|assets| assets.contains(&asset));
    task.unwrap_or(TASKS - 1)
}

/// Returns a county's use with the given index.
fn adoption(catalog: usize, index: usize, counties: usize, random: &mut Random) -> Body {
    let assets = &TASK_ASSETS[index % TASKS];
    let share = (random.next() % 1_000) as f64 / 1_000.0;
    let mut rank = (share.powi(3) * assets.len() as f64) as usize;
    // No county can adopt its own asset.
    if (assets.start + rank) % COUNTIES % counties + 1 == catalog {
        rank = (rank + 1) % assets.len();
    }

    // A larger catalog goes on to further assets, so that it adopts none twice.
    let asset = index / TASKS * ASSETS + assets.start + rank;
    let price = 10 + Random(asset as u64).next() % 500;
    Body::Adoption {
        about: About {
            slug: slug(asset / COUNTIES * ASSET_EVERY),
            publisher: PUBLISHERS[asset % COUNTIES % counties],
        },
        costs: Costs {
            yearly: price * (5_000 + random.next() % 10_000),
        },
        stage: "operation",
        provider: Random(random.next() % PROVIDERS).text(24),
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
    pub(crate) fn text(&mut self, bytes: usize) -> String {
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
    fn a_country_has_few_common_assets_and_many_rare_ones() {
        let mut users = BTreeMap::<_, usize>::new();
        for catalog in 1..=COUNTIES {
            for number in 0..105 {
                let entry = generate(catalog, number, 0, COUNTIES);
                if let Body::Adoption { about, .. } = entry.body {
                    assert_ne!(about.publisher, PUBLISHERS[catalog - 1]);
                    *users
                        .entry((about.publisher, about.slug, entry.tasks))
                        .or_default() += 1;
                }
            }
        }
        for (publisher, adopted, tasks) in users.keys() {
            let catalog = 1 + PUBLISHERS.iter().position(|id| id == publisher).unwrap();
            let number = (0..105).find(|number| slug(*number) == *adopted).unwrap();
            assert_eq!(generate(catalog, number, 0, COUNTIES).tasks, *tasks);
        }

        let mut users: Vec<_> = users.into_values().collect();
        users.sort_unstable();
        assert_eq!(users.iter().sum::<usize>(), 40_000);
        assert!((1_800..2_200).contains(&users.len()), "{}", users.len());
        assert!(users[users.len() / 2] < 10 && users[users.len() - 1] > 300);
    }
}
