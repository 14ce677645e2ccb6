//! A county invents 60 municipalities, and all fill their catalogs to the limit. Most entries are
//! adoptions of distinct products, which cost the most memory. The remaining bytes are distinct words
//! with the same first letter, which cost the search the most. The quota for files is filled with as
//! many files as it allows.

use std::io;
use std::sync::Arc;
use std::time::{Duration, Instant};

use kreisnetz_catalog::CatalogLimits;
use kreisnetz_identity::Class;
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
use super::observer::memory;
use super::stage::Stage;
use super::victims::{Victims, network_id};

const COUNTY: &str = "09374";
const MUNICIPALITIES: u64 = 60;
/// A shorter attack has two municipalities, and the county keeps to their limits.
const SHORT_BELOW: Duration = Duration::from_secs(10);
const TIMEOUT: Duration = Duration::from_secs(600);
/// Half of the unit's `MemoryMax`, in MiB.
const MEMORY_MAX: u64 = 256;
/// Maximum growth of an idle node's resident memory from one county and its municipalities, in MiB.
const COST_MAX: u64 = 40;
/// Number of distinct words in each long description.
const WORDS: u64 = 1_400;
/// The least that a file counts against its publisher's quota.
const FILE_CLAIM: u64 = 16 << 10;
/// Number of files in each set.
const SET_FILES: u64 = 4_096;
/// How often `run_replacing` invents the municipalities, in its long form.
const GENERATIONS: u64 = 6;

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    attack(stage, 1, Some(TinyFiles::default()))
}

/// The county replaces all its municipalities again and again. They publish no files.
pub(super) fn run_replacing(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let is_short = stage.length < SHORT_BELOW;
    attack(stage, if is_short { 2 } else { GENERATIONS }, None)
}

/// Returns the catalogs of `county`, with the given `seq`, and of new municipalities.
///
/// The county fills its own catalog only in the last generation, to stay within its daily quota.
fn generation(
    county: &Publisher,
    [seq, last_seq]: [u64; 2],
    is_short: bool,
    files: &mut Option<TinyFiles>,
) -> Vec<Offer> {
    let count = if is_short { 2 } else { MUNICIPALITIES };
    let class = if is_short || seq < last_seq {
        Class::Municipality
    } else {
        Class::County
    };

    let mut entries = vec![node_entry(county, &Visitor::hostile(0))];
    let mut offers = Vec::new();
    for number in 1..=count {
        let ags = format!("{COUNTY}{:03}", 99 + number);
        let owner = (seq - 1) * count + number;
        let town = Publisher::with_ags(network_id(), &format!("Gemeinde {owner}"), Some(&ags));
        let body =
            json!({ "publisher": hex::encode(town.id), "class": "municipality", "ags": ags });
        entries.push(entry(
            &format!("vouch-{ags}"),
            "vouch",
            &json!({ "body": body }),
        ));
        let entries = filled(owner, &town, Class::Municipality, Vec::new(), files);
        offers.push(Offer::new(town, 1, entries));
    }

    let entries = filled(0, county, class, entries, files);
    offers.insert(0, Offer::new(county.clone(), seq, entries));
    offers
}

#[derive(Clone)]
struct Offer {
    publisher: Publisher,
    seq: u64,
    head: Vec<u8>,
    catalog: Catalog,
}

impl Offer {
    fn new(publisher: Publisher, seq: u64, entries: Vec<Entry>) -> Self {
        let changed_now = |mut leaf: ciborium::Value| {
            if let Some(fields) = leaf.as_array_mut() {
                fields[2] = seq.into();
            }
            leaf
        };
        let count = entries.len() as u64;
        let catalog = Catalog::with_leaves(
            count,
            move |index| entries[index as usize].clone(),
            changed_now,
        );
        let head = publisher.head(seq, (seq > 1).then_some([1; 32]), catalog.summary);
        Self {
            publisher,
            seq,
            head,
            catalog,
        }
    }
}

fn attack(
    stage: &Stage,
    generations: u64,
    mut files: Option<TinyFiles>,
) -> Result<Vec<Measurement>, Failure> {
    let is_short = stage.length < SHORT_BELOW;
    let county = Publisher::with_ags(network_id(), "Landkreis Mallory", Some(COUNTY));
    let generations: Vec<_> = (1..=generations)
        .map(|seq| generation(&county, [seq, generations], is_short, &mut files))
        .collect();
    let files = Arc::new(files.unwrap_or_default());

    let mut victims = Victims::found(stage, std::slice::from_ref(&county))?;
    victims.run()?;
    let before = memory(&victims);

    let mut peak = 0;
    let mut attacker = None;
    for offers in generations {
        drop(attacker.take());
        let offering = offer(victims.target(0), offers.clone(), Arc::clone(&files));
        attacker = Some(stage.attack([offering]));
        for Offer { publisher, .. } in &offers {
            victims.wait_for_catalog(&[0, 1, 2], &publisher.id, TIMEOUT)?;
            peak = peak.max(memory(&victims));
        }
    }

    let (mut fetched, total) = files.progress();
    let mut progressed = Instant::now();
    while fetched < total && progressed.elapsed() < TIMEOUT {
        std::thread::sleep(Duration::from_secs(1));
        peak = peak.max(memory(&victims));
        let (fetched_now, _) = files.progress();
        if fetched_now != fetched {
            fetched = fetched_now;
            progressed = Instant::now();
        }
    }
    drop(attacker);

    let nodes = [0, 1, 2].map(|index| node(&victims, index));
    let home = &victims.network.testnet.nodes[0].home;
    home::write_private(
        &home.join("drafts/portal.toml"),
        software("Portal für Wahlhelfer", "https://code.example/portal"),
    )?;
    nodes[0].publish(TIMEOUT)?;
    for node in &nodes {
        node.poll_until(&["search", "Wahlhelfer"], TIMEOUT, |found| {
            peak = peak.max(memory(&victims));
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
    peak = peak.max(memory(&victims));

    // The allocator returns memory with a delay, so wait for as long as it keeps falling.
    let settled = || {
        let mut lowest = memory(&victims);
        let mut fell = Instant::now();
        while fell.elapsed() < stage.length {
            for node in &nodes {
                node.json(&["search", "Wahlhefler"], TIMEOUT)?;
            }
            let now = memory(&victims);
            if now + 1024 < lowest {
                lowest = now;
                fell = Instant::now();
            }
            std::thread::sleep(Duration::from_millis(500));
        }
        Ok::<_, Failure>(lowest)
    };
    let cost = settled()?.saturating_sub(before);

    for node in &nodes {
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
    let after = settled()?;

    let mut measurements = vec![
        Measurement::memory("memory of a node, before", before, MEMORY_MAX),
        Measurement::memory("memory of a node, at most", peak, MEMORY_MAX),
        Measurement::memory("memory that the county costs", cost, COST_MAX),
        Measurement::memory("memory after the block", after, MEMORY_MAX / 4),
        Measurement::time(
            "search with a typing error",
            Some(typing_error),
            Duration::from_secs(5),
        ),
        Measurement::succeeded("corrected searches", is_corrected.into(), 1),
        Measurement::succeeded("guests connected", guest.into(), 1),
    ];
    if total > 0 {
        measurements.push(Measurement::succeeded(
            "files fetched",
            fetched.min(total),
            total,
        ));
    }
    Ok(measurements)
}

/// Whether the output of `search` lists the first county's portal.
fn has_portal(found: &serde_json::Value) -> bool {
    list(&found["items"])
        .iter()
        .any(|hit| hit["ref"] == "uelzen/portal")
}

/// Fills `entries` up to the limits of `class`. `owner` makes the content unique.
fn filled(
    owner: u64,
    publisher: &Publisher,
    class: Class,
    mut entries: Vec<Entry>,
    files: &mut Option<TinyFiles>,
) -> Vec<Entry> {
    let limits = CatalogLimits::of(class);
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
    let small = product(limits.entries).bytes.len();
    let large = text(limits.entries).bytes.len();

    if let Some(files) = files {
        for number in 0..limits.file_bytes / FILE_CLAIM / SET_FILES {
            let slug = format!("files-{number}");
            let url = format!("https://f{owner}-{number}.example/");
            let mut fields = asset("Dateien", &url, &url);
            fields["body"]["files"] = json!([{ "path": "00000.bin", "role": "main" }]);
            fields["body"]["manifest"] = files.add(&publisher.id, &slug, SET_FILES);
            entries.push(entry(&slug, "asset", &fields));
        }
    }

    let used = entries
        .iter()
        .map(|entry| entry.bytes.len().saturating_sub(small))
        .sum::<usize>();
    let texts = (limits.bytes as usize - used - limits.entries * small) / (large - small);
    entries.extend((0..texts).map(text));
    entries.extend((entries.len()..limits.entries).map(product));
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

/// Announces and serves all catalogs and files. The municipalities' heads count only once the county has arrived.
async fn offer(target: Target, offers: Vec<Offer>, files: Arc<TinyFiles>) {
    let heads: Vec<_> = offers.iter().map(|offer| offer.head.clone()).collect();
    let mut listed = Vec::new();
    let mut served = Vec::new();
    for Offer {
        publisher,
        seq,
        head,
        catalog,
    } in offers
    {
        listed.push((publisher.id, seq, cbor::sha256(&head), None));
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

    let visitor = Visitor::hostile(0);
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
