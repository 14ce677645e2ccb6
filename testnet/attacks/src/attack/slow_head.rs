//! A member announces a head to node 1. A guest relays the head to node 0 before anyone else does.
//! When node 0 pulls the catalog, the guest stalls after each frame.

use std::io;
use std::sync::Arc;
use std::thread;
use std::time::{Duration, SystemTime};

use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measurement::Measurement;

use super::false_addresses::own_node;
use super::foreign::gossip::{Gossip, Topic};
use super::foreign::{Connection, Publisher, Visitor, cbor, sync};
use super::observer::{PROPAGATION_MAX, observe};
use super::stage::{Count, Stage};
use super::victims::{Victims, network_id};

/// Number of times the attack is repeated. Kept low so that the publisher stays within its rate
/// limit.
const ROUNDS: u16 = 8;
const TIMEOUT: Duration = Duration::from_secs(30);

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let member = Publisher::new(network_id(), "slow head");
    let mut victims = Victims::found(stage, std::slice::from_ref(&member))?;
    victims.run()?;

    let stalled = Count::default();
    let (figures, slowest) = thread::scope(|scope| {
        let racing = scope.spawn(|| race(stage, &victims, &member, &stalled));
        (observe(stage, &victims), racing.join())
    });
    let slowest = slowest.unwrap_or_else(|panic| std::panic::resume_unwind(panic))?;

    let mut figures = figures?;
    figures.push(Measurement::time(
        "the stalled head arrives",
        slowest,
        PROPAGATION_MAX,
    ));
    figures.push(Measurement::non_zero("pulls stalled", stalled.get()));
    Ok(figures)
}

/// Returns the longest time from an announcement until the first node has stored the catalog.
fn race(
    stage: &Stage,
    victims: &Victims,
    member: &Publisher,
    stalled: &Count,
) -> Result<Option<Duration>, Failure> {
    let node = Visitor::hostile(60_000);
    let id = member.id;
    let catalog = own_node(member, &node, vec!["/ip4/127.0.0.2/tcp/4480".to_owned()]);
    let mut prev = None;
    let mut slowest = Duration::ZERO;

    for round in 1..=ROUNDS {
        let head = member.head(round.into(), prev, catalog.summary);
        let digest = cbor::sha256(&head);
        prev = Some(digest);

        let served = catalog
            .clone()
            .served_under(head.clone(), &victims.target(0), member);
        let handler = served.clone();
        let count = stalled.clone();
        let slow: sync::Handler = Arc::new(move |kind, body| {
            if ![sync::DELTA, sync::IDENTITY].contains(&kind) {
                return handler(kind, body);
            }
            count.add(1);
            Box::new(handler(kind, body).flat_map(|frame| [frame, sync::PAUSE]))
        });
        let honest: sync::Handler = Arc::new(move |kind, body| match kind {
            sync::FRONTIER => sync::frontier([(id, round.into(), digest, None)]),
            _ => served(kind, body),
        });

        let (announced, _connections) = stage.wait(async {
            let first = victims.target(0);
            let second = victims.target(1);
            let guest = Connection::open(&first, &Visitor::hostile(round), slow).await?;
            let owner =
                Connection::open(&second, &Visitor::newcomer(50 + round as u8), honest).await?;
            let mut gossips = [
                Gossip::join(&owner, &first.network).await?,
                Gossip::join(&guest, &first.network).await?,
            ];

            let announced = SystemTime::now();
            for gossip in &mut gossips {
                gossip
                    .publish(Topic::Heads, std::slice::from_ref(&head))
                    .await?;
            }
            // Also send a greeting. The second node ignores our announcement if it has already seen
            // the head via the first node.
            owner.ask(&sync::greeting(&first.network)).await?;
            io::Result::Ok((announced, (guest, owner, gossips)))
        })?;

        let first = victims.network.node(&victims.network.testnet.nodes[0]);
        let stored = first.poll_until(
            &["show", "--versions", &format!("{}/", hex::encode(id))],
            TIMEOUT,
            |shown| {
                let mut heads = shown["heads"].as_array().into_iter().flatten();
                let head = heads.find(|head| head["seq"] == round);
                head.and_then(|head| head["received_unix_ms"].as_u64())
                    .ok_or_else(|| "not stored".to_owned())
            },
        );
        let Ok(stored) = stored else {
            return Ok(None);
        };

        let stored = SystemTime::UNIX_EPOCH + Duration::from_millis(stored);
        slowest = slowest.max(stored.duration_since(announced).unwrap_or_default());
        thread::sleep(stage.length / u32::from(ROUNDS));
    }
    Ok(Some(slowest))
}
