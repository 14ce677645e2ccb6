//! A county fills its catalog to the limit. Most entries are adoptions of distinct products, which
//! cost the most memory. The remaining bytes are distinct words with the same first letter, which cost
//! the search the most. It also publishes as many files as a quota of 2 GiB allows.

use std::io;
use std::sync::Arc;
use std::time::{Duration, Instant};

use kreisnetz_catalog::{CATALOG_BYTES_MAX, ENTRIES_MAX};
use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::home;
use kreisnetz_testnet::measurement::Measurement;
use serde_json::json;
use tokio::time::{sleep, timeout};

use super::dishonest_member::catalogs::{adoption, asset, entry};
use super::dishonest_member::{list, node, require, software};
use super::foreign::catalog::{Catalog, Entry};
use super::foreign::files::{TinyFiles, node_entry};
use super::foreign::gossip::{Gossip, Topic};
use super::foreign::{Connection, Publisher, Target, Visitor, cbor, sync};
use super::observer::{PeakMemory, is_indexing, memory};
use super::stage::Stage;
use super::victims::{Victims, network_id};

/// The first of the consecutive keys of the hostile counties.
const FIRST_AGS: u64 = 9_171;
/// The limit of a node's store, less a little room for the victims' own catalogs. Full catalogs reach
/// it before the limit on bytes.
const STORE_ENTRIES: usize = 119_900;
/// In a shorter attack, a county uses only a tenth of its limits.
pub(super) const SHORT_BELOW: Duration = Duration::from_secs(10);
pub(super) const TIMEOUT: Duration = Duration::from_secs(600);
/// Half of the unit's `MemoryMax`, in MiB.
const MEMORY_MAX: u64 = 256;
/// Three quarters of it, for a store at its limit, and together with the process that reads a document.
pub(super) const FULL_MEMORY_MAX: u64 = 384;
/// Number of distinct words in each long description.
const WORDS: u64 = 1_400;
/// The quota of one publisher at a node with 8 GiB of room.
const FILE_QUOTA_BYTES: u64 = 2 << 30;
/// The least that a file counts against its publisher's quota.
const FILE_CLAIM: u64 = 16 << 10;
/// Number of files in each set.
const SET_FILES: u64 = 4_096;

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let mut files = TinyFiles::default();
    let wave = County::new(0).wave(Size::of(stage), Some(&mut files));
    attack(stage, vec![wave], files, MEMORY_MAX)
}

/// As many such counties as a node's store holds, or two in the short form. They publish no files.
pub(super) fn run_filling(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let size = Size::of(stage);
    let mut remaining = if stage.length < SHORT_BELOW {
        2 * size.entries
    } else {
        STORE_ENTRIES
    };
    let mut waves = Vec::new();
    while remaining > 0 {
        let county = County::new(waves.len() as u8);
        let entries = remaining.min(size.entries);
        waves.push(county.wave(Size { entries, ..size }, None));
        remaining -= entries;
    }
    attack(stage, waves, TinyFiles::default(), FULL_MEMORY_MAX)
}

/// How much a hostile county publishes.
#[derive(Clone, Copy)]
pub(super) struct Size {
    entries: usize,
    bytes: u64,
    file_bytes: u64,
}

impl Size {
    pub(super) fn of(stage: &Stage) -> Self {
        let divisor = if stage.length < SHORT_BELOW { 10 } else { 1 };
        Self {
            entries: ENTRIES_MAX / divisor as usize,
            bytes: CATALOG_BYTES_MAX / divisor,
            file_bytes: FILE_QUOTA_BYTES / divisor,
        }
    }
}

/// A hostile county.
#[derive(Clone)]
pub(super) struct County {
    number: u8,
    pub(super) publisher: Publisher,
}

impl County {
    pub(super) fn new(number: u8) -> Self {
        let ags = format!("{:05}", FIRST_AGS + u64::from(number));
        Self {
            number,
            publisher: Publisher::with_ags(
                network_id(),
                &format!("Landkreis Mallory {number}"),
                Some(&ags),
            ),
        }
    }

    fn node(&self) -> Visitor {
        Visitor::hostile(self.number.into())
    }

    /// Returns the county's filled catalog. It lists files only if there are `files` to add them to.
    pub(super) fn wave(self, size: Size, files: Option<&mut TinyFiles>) -> Wave {
        let offer = Offer::new(self.publisher.clone(), filled(&self, size, files));
        Wave {
            county: self,
            offers: vec![offer],
        }
    }
}

/// The catalogs that the node of one county offers together.
#[derive(Clone)]
pub(super) struct Wave {
    pub(super) county: County,
    pub(super) offers: Vec<Offer>,
}

#[derive(Clone)]
pub(super) struct Offer {
    pub(super) publisher: Publisher,
    head: Vec<u8>,
    catalog: Catalog,
}

impl Offer {
    pub(super) fn new(publisher: Publisher, entries: Vec<Entry>) -> Self {
        let count = entries.len() as u64;
        let catalog = Catalog::new(count, move |index| entries[index as usize].clone());
        let head = publisher.head(1, None, catalog.summary);
        Self {
            publisher,
            head,
            catalog,
        }
    }
}

/// Returns the counties that offer `waves`.
fn counties(waves: &[Wave]) -> Vec<Publisher> {
    waves
        .iter()
        .map(|wave| wave.county.publisher.clone())
        .collect()
}

fn attack(
    stage: &Stage,
    waves: Vec<Wave>,
    files: TinyFiles,
    memory_max: u64,
) -> Result<Vec<Measurement>, Failure> {
    let mut victims = Victims::found(stage, &counties(&waves))?;
    victims.run()?;
    measure(stage, &victims, waves, files, memory_max)
}

/// Runs the attack against running nodes, and blocks the counties at the end.
pub(super) fn measure(
    stage: &Stage,
    victims: &Victims,
    waves: Vec<Wave>,
    files: TinyFiles,
    memory_max: u64,
) -> Result<Vec<Measurement>, Failure> {
    let counties = counties(&waves);
    let files = Arc::new(files);
    let before = settled_memory(stage, victims)?;

    let peak = PeakMemory::watch(victims);
    let mut attacker = None;
    for wave in waves {
        drop(attacker.take());
        let offering = offer(victims.target(0), wave.clone(), Arc::clone(&files));
        attacker = Some(stage.attack([offering]));
        for Offer { publisher, .. } in &wave.offers {
            victims.wait_for_catalog(&[0, 1, 2], &publisher.id, TIMEOUT)?;
        }
    }

    let (mut fetched, total) = files.progress();
    let mut progressed = Instant::now();
    while fetched < total && progressed.elapsed() < TIMEOUT {
        std::thread::sleep(Duration::from_secs(1));
        let (fetched_now, _) = files.progress();
        if fetched_now != fetched {
            fetched = fetched_now;
            progressed = Instant::now();
        }
    }
    drop(attacker);

    let nodes = [0, 1, 2].map(|index| node(victims, index));
    let home = &victims.network.testnet.nodes[0].home;
    home::write_private(
        &home.join("drafts/portal.toml"),
        software("Portal für Wahlhelfer", "https://code.example/portal"),
    )?;
    nodes[0].publish(TIMEOUT)?;
    for node in &nodes {
        node.poll_until(&["search", "Wahlhelfer"], TIMEOUT, |found| {
            require(has_portal(found), "no hit")
        })?;
    }

    let start = Instant::now();
    let corrected = nodes[1].json(&["search", "Wahlhefler"], TIMEOUT)?;
    let typing_error = start.elapsed();
    let is_corrected = has_portal(&corrected);

    nodes[1].json_retrying(&["adopt", "uelzen/portal", "--yes", "--no-input"], TIMEOUT)?;
    let guest = stage.wait(async {
        let target = victims.target(0);
        let connection =
            Connection::open(&target, &Visitor::newcomer(1), sync::empty_node(&target)).await?;
        Ok(connection.stream(sync::PROTOCOL).await.is_ok())
    })?;

    let idle = settled_memory(stage, victims)?;
    let peak = peak.finish();

    let while_reading = PeakMemory::watch(victims);
    let document = home.join("greedy.pdf");
    home::write_private(&document, greedy_document())?;
    let preview = nodes[0].json(
        &[
            "publish",
            &document.to_string_lossy(),
            "--licence",
            "none",
            "--dry-run",
        ],
        TIMEOUT,
    )?;
    let while_reading = while_reading.finish();
    let has_hit_limit = preview.to_string().contains("document_limit");

    let while_blocking = PeakMemory::watch(victims);

    for (node, county) in nodes
        .iter()
        .flat_map(|node| counties.iter().map(move |county| (node, county)))
    {
        node.json(
            &[
                "trust",
                &hex::encode(county.id),
                "--block",
                "--yes",
                "--no-input",
            ],
            TIMEOUT,
        )?;
    }
    let after = settled_memory(stage, victims)?;

    let mut measurements = vec![
        Measurement::memory("memory of a node, before", before, MEMORY_MAX),
        Measurement::memory(
            "memory of a node, at most",
            peak.max(while_blocking.finish()),
            memory_max,
        ),
        Measurement::memory(
            "memory while reading a document",
            while_reading,
            FULL_MEMORY_MAX,
        ),
        Measurement::succeeded("documents that reach the limit", has_hit_limit.into(), 1),
        Measurement::memory("memory of an idle node", idle, memory_max),
        Measurement::memory("memory after the block", after, memory_max / 4),
        Measurement::time(
            "search with a typing error",
            Some(typing_error),
            Duration::from_secs(5),
        ),
        Measurement::succeeded("corrected searches", is_corrected.into(), 1),
        Measurement::succeeded("guests connected", guest.into(), 1),
    ];
    if total > 0 {
        measurements.push(Measurement::succeeded("files fetched", fetched, total));
    }
    Ok(measurements)
}

/// Returns the memory of the largest node, in KiB, while the nodes only answer searches.
///
/// The allocator returns memory with a delay, so this waits for as long as it keeps falling.
fn settled_memory(stage: &Stage, victims: &Victims) -> Result<u64, Failure> {
    let nodes = [0, 1, 2].map(|index| node(victims, index));
    let started = Instant::now();
    let mut lowest = memory(victims);
    let mut fell = Instant::now();
    while fell.elapsed() < stage.length {
        for node in &nodes {
            node.json(&["search", "Wahlhefler"], TIMEOUT)?;
        }
        let now = memory(victims);
        // Purging a full index takes minutes. What that costs counts towards the peak.
        let is_busy = is_indexing(victims) && started.elapsed() < TIMEOUT;
        if is_busy || now + 1024 < lowest {
            lowest = now;
            fell = Instant::now();
        }
        std::thread::sleep(Duration::from_millis(500));
    }
    Ok(lowest)
}

/// Returns a PDF file whose objects take all the memory that its reader may use, in small steps.
fn greedy_document() -> String {
    let array = format!("[{}]", "[0]".repeat(100)).repeat(20_000);
    let body = format!("%PDF-1.4\n1 0 obj\n[{array}]\nendobj\n");
    let table =
        "xref\n0 2\n0000000000 65535 f \n0000000009 00000 n \ntrailer\n<</Size 2/Root 1 0 R>>";
    format!("{body}{table}\nstartxref\n{}\n%%EOF\n", body.len())
}

/// Whether the output of `search` lists the first county's portal.
fn has_portal(found: &serde_json::Value) -> bool {
    list(&found["items"])
        .iter()
        .any(|hit| hit["ref"] == "uelzen/portal")
}

/// Returns the entries of a catalog of the given `size`. No two counties have the same content.
fn filled(county: &County, size: Size, files: Option<&mut TinyFiles>) -> Vec<Entry> {
    let owner = u64::from(county.number);
    let publisher = &county.publisher;
    let product = |number: usize| {
        let url = format!("https://p{owner}-{number}.example/");
        let product = json!({ "name": format!("Produkt {owner}-{number}"), "url": url });
        entry(
            &format!("use-{number}"),
            "adoption",
            &adoption("product", &product, 100, 100),
        )
    };
    let text = |number: usize| {
        let url = format!("https://a{owner}-{number}.example/");
        let first = (owner * 1_000 + number as u64) * WORDS;
        let words: Vec<_> = (first..first + WORDS).map(word).collect();
        let mut fields = asset("Wortliste", &url, &url);
        fields["description"]["de"] = words.join(" ").into();
        entry(&format!("text-{number}"), "asset", &fields)
    };
    let small = product(size.entries).bytes.len();
    let large = text(size.entries).bytes.len();

    let mut entries = vec![node_entry(publisher, &county.node())];
    if let Some(files) = files {
        for number in 0..size.file_bytes / FILE_CLAIM / SET_FILES {
            let slug = format!("files-{number}");
            let url = format!("https://f{owner}-{number}.example/");
            entries.push(entry(&slug, "asset", &asset("Dateien", &url, &url)));

            let manifest = files.add(&publisher.id, &slug, SET_FILES);
            let slug = format!(
                "{slug}--{:.16}",
                manifest["digest"].as_str().unwrap_or_default()
            );
            let body = json!({ "number": 1, "files": [{ "path": "00000.bin", "role": "main" }], "manifest": manifest });
            entries.push(entry(&slug, "release", &json!({ "body": body })));
        }
    }

    let used = entries
        .iter()
        .map(|entry| entry.bytes.len().saturating_sub(small))
        .sum::<usize>();
    let texts = (size.bytes as usize - used - size.entries * small) / (large - small);
    entries.extend((0..texts).map(text));
    entries.extend((entries.len()..size.entries).map(product));
    entries.sort_by(|a, b| a.slug.cmp(&b.slug));
    entries
}

/// Returns one of the 12 million words that consist of "w" and five letters.
fn word(number: u64) -> String {
    // A factor that is coprime to 26 spreads consecutive numbers over all words.
    let number = number * 7_368_787;
    let letters = (0..5).map(|place| char::from(b'a' + (number / 26_u64.pow(place) % 26) as u8));
    std::iter::once('w').chain(letters).collect()
}

/// Announces and serves all catalogs and files.
pub(super) async fn offer(target: Target, Wave { county, offers }: Wave, files: Arc<TinyFiles>) {
    let heads: Vec<_> = offers.iter().map(|offer| offer.head.clone()).collect();
    let mut listed = Vec::new();
    let mut served = Vec::new();
    for Offer {
        publisher,
        head,
        catalog,
    } in offers
    {
        listed.push((publisher.id, 1, cbor::sha256(&head), None));
        served.push((
            publisher.id,
            catalog.served_under(head, &target, &publisher),
        ));
    }
    listed.sort_unstable();

    let handler: sync::Handler = Arc::new(move |kind, body| {
        // A list without a catalog would end the offer that its announcement has made.
        if kind == sync::FRONTIER {
            return sync::frontier(listed.clone());
        }
        if let Some(frames) = files.respond(kind, body) {
            return Box::new(frames.into_iter());
        }
        let named = body
            .as_bytes()
            .or_else(|| body.as_array()?.first()?.as_bytes());
        let owner = served
            .iter()
            .find(|(id, _)| named.is_some_and(|named| named == id));
        let (_, serve) = owner.unwrap_or(&served[0]);
        serve(kind, body)
    });

    let visitor = county.node();
    loop {
        let offering = async {
            let connection = Connection::open(&target, &visitor, Arc::clone(&handler)).await?;
            let mut gossip = Gossip::join(&connection, &target.network).await?;
            for head in &heads {
                gossip
                    .publish(Topic::Heads, std::slice::from_ref(head))
                    .await?;
                sleep(Duration::from_millis(100)).await;
            }
            connection.closed().await;
            io::Result::Ok(())
        };
        drop(timeout(Duration::from_secs(60), offering).await);
        sleep(Duration::from_secs(1)).await;
    }
}
