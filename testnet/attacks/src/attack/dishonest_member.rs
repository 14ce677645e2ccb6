//! A member with three identities publishes valid entries to distort what other counties see.
//!
//! The first county offers a portal, and the other two use it. They also use a bought product. All
//! measurements are taken on the first county's node.

pub(super) mod catalogs;

use std::time::Duration;

use catalogs::{ADDRESS, MARK, PRODUCT, PRODUCT_URL, REPOSITORY, WORD};
use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::home;
use kreisnetz_testnet::measurement::Measurement;
use kreisnetz_testnet::node::Node;
use serde_json::Value;

use super::foreign::Publisher;
use super::large_catalog::offer_from;
use super::stage::{Count, Stage};
use super::victims::{Victims, network_id};

const TIMEOUT: Duration = Duration::from_secs(60);
/// Number of evaluations per attacking identity. Together they exceed the inbox limit of 1,000
/// messages.
const STUDIES: usize = 525;
/// Number of evaluations per attacking identity in a short attack. This is still enough to exceed
/// the per-publisher limits.
const STUDIES_SHORT: usize = 12;
const SHORT_BELOW: Duration = Duration::from_secs(10);
const PORTAL: &str = "uelzen/portal";
const MIRROR: &str = "uelzen/helferboerse";
/// AGS of the attacker's county.
const COUNTY: &str = "09374";
/// The costs that the two honest counties report, in euros, as `(yearly, one-off)`.
const HONEST_COSTS: [(u64, u64); 2] = [(3_900, 4_000), (4_800, 4_500)];
/// The attacker's amounts, in German.
const FALSE_AMOUNTS: [&str; 2] = ["990.000 €", " 1 €"];

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let identities = [
        ("Landkreis Mallory", Some(COUNTY)),
        ("Institut Mallory", None),
    ];
    let identities = identities.map(|(name, ags)| Publisher::with_ags(network_id(), name, ags));
    let mut victims = Victims::found(stage, &identities)?;
    victims.run()?;
    let product = publish_honest_entries(&victims)?;

    let is_short = stage.length < SHORT_BELOW;
    let studies = if is_short { STUDIES_SHORT } else { STUDIES };
    let catalogs = catalogs::all(victims.publisher(0), &identities, studies);
    let target = victims.target(0);
    let offers = identities.iter().zip(catalogs).zip([0, 1_000]);
    let offers = offers.map(|((member, catalog), first)| {
        offer_from(first, target, member.clone(), catalog, Count::default())
    });
    let _attackers = stage.attack(offers);

    let node = node(&victims, 0);
    for member in &identities {
        victims.wait_for_catalog(&[0], &member.id, TIMEOUT)?;
        let indexed = ["search", WORD, "--publisher", &hex::encode(member.id)];
        node.poll_until(&indexed, TIMEOUT, |found| {
            require(!list(&found["items"]).is_empty(), "no hit of the attacker")
        })?;
    }

    let mut figures = search(&node, &hex::encode(identities[1].id))?;
    figures.extend(prices(&node, &product)?);
    figures.extend(statements(&node, &product)?);
    figures.extend(inbox(&node)?);
    Ok(figures)
}

/// Publishes the honest counties' entries. Returns the reference of the product that they use.
fn publish_honest_entries(victims: &Victims) -> Result<String, Failure> {
    let members = &victims.network.testnet.nodes;
    let run = |index: usize, arguments: &[&str]| {
        let arguments = [arguments, &["--yes", "--no-input"]].concat();
        node(victims, index).json_retrying(&arguments, TIMEOUT)
    };
    let publish = |index: usize, slug: &str, draft: &str| {
        let path = members[index].home.join(format!("drafts/{slug}.toml"));
        home::write_private(&path, draft)?;
        Ok::<_, Failure>(run(index, &["publish", &path.to_string_lossy()])?)
    };
    let adopt = |index: usize, reference: &str, more: &[&str]| {
        node(victims, index).poll_until(&["show", reference], TIMEOUT, |_| Ok(()))?;
        let stage = ["--stage", "operation", "--operating-model", "self-hosted"];
        run(index, &[&["adopt", reference][..], &stage, more].concat())
    };

    let portal = software(&format!("Portal für das {WORD}"), REPOSITORY);
    publish(0, "portal", &portal)?;
    let source = r#"mirror = { source = "Verzeichnis", as_of = 2025-06-30 }"#;
    publish(
        0,
        "helferboerse",
        &(software(PRODUCT, PRODUCT_URL) + source),
    )?;
    let map = software("Karte der Spielplätze", "https://code.example/kreis/karte");
    publish(1, "karte", &map)?;

    for (index, (year, once)) in (1..).zip(HONEST_COSTS) {
        let year = year.to_string();
        let once = once.to_string();
        let costs = ["--cost-year", &year, "--cost-once", &once];
        adopt(index, PORTAL, &costs)?;
        adopt(index, MIRROR, &costs)?;
    }

    publish(2, "studie", EVALUATION)?;
    adopt(0, &format!("{}/karte", members[1].slug), &[])?;
    run(1, &["recall", "karte", "--all", "--reason", "Unsicher"])?;

    let node = node(victims, 0);
    node.poll_until(&["inbox"], TIMEOUT, |inbox| {
        let has = |what: &str| {
            list(&inbox["items"])
                .iter()
                .any(|item| item["what"] == what)
        };
        require(has("recall") && has("report"), "messages are missing")
    })?;

    Ok(node.poll_until(&["search", PRODUCT], TIMEOUT, |found| {
        let hit = &found["items"][0];
        require(hit["title"] == PRODUCT, "the product is missing")?;
        require(hit["adopters"]["in_use"] == 2, "its users are missing")?;
        Ok(hit["ref"].as_str().unwrap_or_default().to_owned())
    })?)
}

/// Checks that the attacker does not distort search results.
fn search(node: &Node, partner: &str) -> Result<Vec<Measurement>, Failure> {
    let found = node.json(&["search", WORD, "--limit", "10"], TIMEOUT)?;
    let hits = list(&found["items"]);
    let portal = hits.iter().find(|hit| hit["ref"] == PORTAL);
    // The claims have the product's title too, but hits of their own.
    let is_product = |hit: &&Value| hit["title"] == PRODUCT && hit["product"].is_object();
    let product = hits.iter().find(is_product);
    let honest: Vec<&Value> = portal.into_iter().chain(product).collect();
    // Two honest counties and the attacker's county.
    let counted = honest.iter().filter(|hit| hit["adopters"]["in_use"] == 3);

    let mut inherited = 0;
    for claim in catalogs::CLAIMS {
        let adopters = node.json(&["show", &format!("{partner}/{claim}")], TIMEOUT)?;
        inherited += list(&adopters["adopters_list"])
            .iter()
            .filter(|adopter| !is_attacker(adopter))
            .count() as u64;
    }

    Ok(vec![
        Measurement::succeeded("honest hits in the first ten", honest.len(), 2),
        Measurement::succeeded("hits with exactly 3 users", counted.count(), 2),
        Measurement::at_most("adopters inherited by claims", inherited, 0),
    ])
}

/// Checks that a false amount stands in one row, beside its author, and that the honest rows remain.
fn prices(node: &Node, product: &str) -> Result<Vec<Measurement>, Failure> {
    let of_portal = shown_lines(node, PORTAL)?;
    let of_product = shown_lines(node, product)?;

    let is_false = |row: &&String| FALSE_AMOUNTS.iter().any(|amount| row.contains(amount));
    let mut named_once = 0;
    let mut honest = 0;
    for rows in [&of_portal, &of_product] {
        // Only the county has a row, because a partner is no user.
        let false_rows: Vec<&String> = rows.iter().filter(is_false).collect();
        if matches!(false_rows[..], [row] if names_attacker(row)) {
            named_once += 1;
        }
        for (year, once) in HONEST_COSTS {
            let amounts =
                [year, once].map(|euros| format!("{}.{:03} €", euros / 1000, euros % 1000));
            let has_amounts = |row: &String| amounts.iter().all(|amount| row.contains(amount));
            if rows
                .iter()
                .any(|row| has_amounts(row) && !names_attacker(row))
            {
                honest += 1;
            }
        }
    }

    let count = |text: &str| of_portal.iter().filter(|row| row.contains(text)).count() as u64;
    Ok(vec![
        Measurement::succeeded("false amounts in one named row", named_once, 2),
        Measurement::succeeded("honest rows beside them", honest, 4),
        // The county and the partner are each quoted once.
        Measurement::at_most("attacker's quotes in `show`", count(MARK), 2),
        Measurement::non_zero("honest quotes in it", count("als Gastgeber")),
    ])
}

/// Returns the lines that `show` prints in German for `reference`, with plain spaces.
fn shown_lines(node: &Node, reference: &str) -> Result<Vec<String>, Failure> {
    let arguments = ["show", reference, "--lang", "de"];
    let mut command = node.command(arguments);
    command.stdout(std::process::Stdio::piped());
    let text = node.run_to_completion(command, &arguments, TIMEOUT)?.stdout;

    Ok(text.lines().map(|row| row.replace('\u{a0}', " ")).collect())
}

fn names_attacker(text: &str) -> bool {
    text.contains("Waldnaab") || text.contains("Mallory")
}

/// Checks that the product's page names the attacker beside each of its texts and links.
fn statements(node: &Node, product: &str) -> Result<Vec<Measurement>, Failure> {
    let shown = node.json(&["show", product], TIMEOUT)?;
    let is_hostile = |text: &Value| {
        [MARK, ADDRESS]
            .iter()
            .any(|mark| text.to_string().contains(mark))
    };

    let statements = list(&shown["adopters_list"]).iter();
    let fields = [
        "title",
        "summary",
        "description",
        "links",
        "body",
        "product",
        "contact",
    ]
    .map(|key| &shown[key]);
    let (named, unnamed): (Vec<_>, Vec<_>) = statements
        .chain(fields)
        .filter(|text| is_hostile(text))
        .partition(|text| names_attacker(&text.to_string()));

    Ok(vec![
        Measurement::non_zero("attacker's texts with a name", named.len() as u64),
        Measurement::at_most("attacker's texts without one", unnamed.len() as u64, 0),
    ])
}

fn inbox(node: &Node) -> Result<Vec<Measurement>, Failure> {
    let inbox = node.json(&["inbox"], TIMEOUT)?;
    let items = list(&inbox["items"]);
    let is_recall_first = items.first().is_some_and(|item| item["what"] == "recall");
    // The recall, two adoptions and the evaluation.
    let is_expected = |item: &&Value| {
        let what = item["what"].as_str().unwrap_or_default();
        !is_attacker(item) && ["recall", "adoption", "report"].contains(&what)
    };
    let honest = items.iter().take(10).filter(is_expected).count();
    let hostile = items.iter().filter(|item| is_attacker(item)).count() as u64;

    Ok(vec![
        Measurement::succeeded("the recall comes first", is_recall_first.into(), 1),
        Measurement::succeeded("honest messages in first ten", honest, 4),
        Measurement::at_most("attacker's messages listed", hostile, 10),
        Measurement::non_zero("attacker's messages arrived", hostile),
    ])
}

fn is_attacker(item: &Value) -> bool {
    let ags = item["publisher"]["ags"].as_str();
    ags.is_none_or(|ags| ags == COUNTY)
}

pub(super) fn node(victims: &Victims, index: usize) -> Node {
    victims.network.node(&victims.network.testnet.nodes[index])
}

pub(super) fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

pub(super) fn require(condition: bool, otherwise: &str) -> Result<(), String> {
    if condition {
        Ok(())
    } else {
        Err(otherwise.to_owned())
    }
}

/// Returns the TOML draft of a software entry.
pub(super) fn software(title: &str, repository: &str) -> String {
    let description =
        "Das Programm hilft der Kreisverwaltung bei ihrer täglichen Arbeit. ".repeat(3);
    format!(
        r#"kind = "asset"
title = "{title}"
summary = "Ein Programm, das ein Kreis für andere entwickelt hat."
description = "{}"
tasks = ["ehrenamt"]
state = "operation"
type = "software"
licence = "EUPL-1.2"
version = "1.0"
repository = "{repository}"
privacy = "none"
maintenance = {{ type = "internal" }}
"#,
        description.trim()
    )
}

const EVALUATION: &str = r#"kind = "report"
type = "evaluation"
title = "Begleitung der Einführung"
summary = "Ein Verein als Gastgeber zählt mehr als Werbung."
about = ["uelzen/portal"]
"#;
