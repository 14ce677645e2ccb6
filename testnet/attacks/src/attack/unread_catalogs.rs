//! Guests request a catalog on as many streams as allowed and never read the responses. Half of
//! them also fill each stream's receive window after the request.

use std::io;
use std::time::Duration;

use ciborium::Value;
use futures::AsyncWriteExt;
use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measurement::Measurement;
use tokio::time::{sleep, timeout};

use super::foreign::catalog::Catalog;
use super::foreign::{Connection, Id, Publisher, Target, Visitor, cbor, sync};
use super::large_catalog::{entry, offer};
use super::observer::observe;
use super::stage::{Count, Stage};
use super::victims::{Victims, network_id};

const GUESTS: u16 = 30;
const STREAMS: usize = 10;
/// Number of entries in the catalog, enough to overflow a stream's receive window.
const ENTRIES: u64 = 48;
/// Size of the padding sent after a request. It almost fills yamux's receive window.
const FILLER_BYTES: usize = 250 * 1024;
/// How long the node waits for a peer that has stopped reading.
const HOLD: Duration = Duration::from_secs(15);
const TIMEOUT: Duration = Duration::from_secs(60);

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let member = Publisher::new(network_id(), "unread catalog");
    let mut victims = Victims::found(stage, std::slice::from_ref(&member))?;
    victims.run()?;

    let id = member.id;
    let target = victims.target(0);
    let catalog = Catalog::new(ENTRIES, entry);
    let offering = stage.attack([offer(target, member, catalog, Count::default())]);
    victims.wait_for_catalog(&[0], &id, TIMEOUT)?;
    drop(offering);

    let requested = Count::default();
    let _attackers =
        stage.attack((1..=GUESTS).map(|guest| request(target, id, guest, requested.clone())));
    requested.wait_for(u64::from(GUESTS) * STREAMS as u64, TIMEOUT);

    let mut figures = observe(stage, &victims)?;
    figures.push(Measurement::non_zero("catalogs requested", requested.get()));
    Ok(figures)
}

async fn request(target: Target, publisher: Id, guest: u16, requested: Count) {
    let body = vec![cbor::bytes(publisher), Value::Array(Vec::new())];
    let request = sync::message(sync::DELTA, Value::Array(body));
    loop {
        let holding = async {
            let visitor = Visitor::hostile(guest);
            let connection = Connection::open(&target, &visitor, sync::empty_node(&target)).await?;
            let mut streams = Vec::new();
            for _ in 0..STREAMS {
                let mut stream = connection.stream(sync::PROTOCOL).await?;
                sync::write(&mut stream, &request).await?;
                requested.add(1);
                if guest.is_multiple_of(2) {
                    let _ = timeout(HOLD, stream.write_all(&vec![0; FILLER_BYTES])).await;
                }
                let _ = stream.close().await;
                streams.push(stream);
            }
            sleep(HOLD).await;
            io::Result::Ok(())
        };
        drop(holding.await);
        sleep(Duration::from_secs(1)).await;
    }
}
