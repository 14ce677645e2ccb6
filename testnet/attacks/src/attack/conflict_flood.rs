//! A member signs conflicting heads at increasing sequence numbers. Each conflict replaces the
//! previous one, so nodes fetch, store and relay all of them.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measurement::Measurement;
use tokio::time::sleep;

use super::foreign::catalog::Catalog;
use super::foreign::{Connection, Publisher, Target, Visitor, cbor, sync};
use super::large_catalog::entry;
use super::observer::observe;
use super::stage::{Count, Stage};
use super::victims::{Victims, network_id};

const CONNECTIONS: u16 = 8;
/// Time after which an attacker reconnects with a new key.
const VISIT: Duration = Duration::from_secs(1);
const TIMEOUT: Duration = Duration::from_secs(30);

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let member = Publisher::new(network_id(), "conflicts");
    let mut victims = Victims::found(stage, std::slice::from_ref(&member))?;
    victims.run()?;

    let catalog = Catalog::new(0, entry);
    let head = member.head(1, None, catalog.summary);
    let target = victims.target(0);
    let fetched = Count::default();
    let served = catalog.served_under(head.clone(), &target, &member);
    let _attackers = stage.attack((0..CONNECTIONS).map(|number| {
        let held = (cbor::sha256(&head), served.clone());
        flood(target, member.clone(), held, number, fetched.clone())
    }));

    let node = victims.network.node(&victims.network.testnet.nodes[0]);
    let show = [
        "show",
        "--versions",
        &format!("{}/", hex::encode(member.id)),
    ];
    let shown = node.poll_until(&show, TIMEOUT, |shown| {
        let conflict = shown["conflict"].as_object();
        conflict.map(drop).ok_or_else(|| "no conflict".to_owned())
    });

    let mut figures = observe(stage, &victims)?;
    figures.push(Measurement::succeeded(
        "conflicts shown",
        shown.is_ok().into(),
        1,
    ));
    figures.push(Measurement::non_zero("conflicts fetched", fetched.get()));
    Ok(figures)
}

async fn flood(
    target: Target,
    member: Publisher,
    (head, served): ([u8; 32], sync::Handler),
    attacker: u16,
    fetched: Count,
) {
    for visitor in (attacker..).step_by(CONNECTIONS.into()) {
        let conflict = member.conflict(2 + u64::from(visitor));
        let item = (member.id, 1, head, Some(cbor::sha256(&conflict)));
        let served = served.clone();
        let fetched = fetched.clone();
        let handler: sync::Handler = Arc::new(move |kind, body| match kind {
            sync::FRONTIER => sync::frontier([item]),
            sync::CONFLICT => {
                fetched.add(1);
                let frame = sync::message(sync::CONFLICT, cbor::bytes(&conflict));
                Box::new(std::iter::once(frame))
            }
            _ => served(kind, body),
        });

        let visiting = async {
            let connection = Connection::open(&target, &Visitor::hostile(visitor), handler).await?;
            // A greeting with a different fingerprint makes the node request our frontier.
            connection.ask(&sync::greeting(&target.network)).await?;
            sleep(VISIT).await;
            io::Result::Ok(())
        };
        drop(visiting.await);
        sleep(Duration::from_millis(100)).await;
    }
}
