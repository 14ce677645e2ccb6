//! A member publishes a first catalog of 5,000 entries of 32 KiB each, to fill every node's disk.

use std::io;
use std::time::Duration;

use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measurement::Measurement;
use tokio::time::sleep;

use super::foreign::catalog::{Catalog, Entry};
use super::foreign::gossip::{Gossip, Topic};
use super::foreign::{Connection, Publisher, Target, Visitor, cbor};
use super::observer::{disk, observe};
use super::stage::{Count, Stage};
use super::victims::{Victims, network_id};

const ENTRIES: u64 = 5_000;
/// Body size that keeps the entry below 32 KiB.
const FILLER_BYTES: usize = 32 * 1024 - 100;
/// Maximum disk usage per publisher and day, in MiB.
const DISK_MAX: u64 = 16;

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let member = Publisher::new(network_id(), "large catalog");
    let mut victims = Victims::found(stage, std::slice::from_ref(&member))?;
    victims.run()?;

    let catalog = Catalog::new(ENTRIES, entry);
    let before = disk(&victims);
    let announced = Count::default();
    let _attacker = stage.attack([offer(victims.target(0), member, catalog, announced.clone())]);

    let mut figures = observe(stage, &victims)?;
    figures.push(Measurement::memory(
        "disk of a node grows by",
        disk(&victims).saturating_sub(before),
        DISK_MAX,
    ));
    figures.push(Measurement::non_zero("times announced", announced.get()));
    Ok(figures)
}

/// Returns an entry of almost 32 KiB.
pub(super) fn entry(number: u64) -> Entry {
    let slug = format!("entry-{number:05}");
    let fields = [
        ("v", 1.into()),
        ("kind", "service".into()),
        ("slug", slug.as_str().into()),
        ("body", cbor::bytes(vec![number as u8; FILLER_BYTES])),
    ];
    Entry {
        bytes: cbor::encode(&cbor::map(fields)),
        kind: "service",
        slug,
    }
}

/// Announces the head and serves the catalog, reconnecting whenever the node disconnects.
pub(super) async fn offer(target: Target, member: Publisher, catalog: Catalog, announced: Count) {
    offer_from(0, target, member, catalog, announced).await;
}

/// Like [`offer`], but numbers the attacking peers starting at `first`. This gives concurrent
/// attackers distinct transport keys.
pub(super) async fn offer_from(
    first: u16,
    target: Target,
    member: Publisher,
    catalog: Catalog,
    announced: Count,
) {
    let head = member.head(1, None, catalog.summary);
    for visitor in (first..).map(Visitor::hostile) {
        let offering = async {
            let connection = Connection::open(
                &target,
                &visitor,
                catalog.clone().served_by(&target, &member),
            )
            .await?;
            Gossip::join(&connection, &target.network)
                .await?
                .publish(Topic::Heads, std::slice::from_ref(&head))
                .await?;
            announced.add(1);
            connection.closed().await;
            io::Result::Ok(())
        };
        drop(offering.await);
        sleep(Duration::from_secs(1)).await;
    }
}
