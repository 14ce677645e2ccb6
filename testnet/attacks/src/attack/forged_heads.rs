//! Sends forged heads of a member. Half of the attackers also forge the delegation. The others copy
//! the real delegation, so the node has to verify three signatures to detect the forgery.

use std::io;
use std::time::Duration;

use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measurement::Measurement;
use tokio::time::sleep;

use super::foreign::gossip::{Gossip, Topic};
use super::foreign::publisher::{Summary, forged_head};
use super::foreign::{Connection, Id, Publisher, Target, Visitor, cbor, sync};
use super::observer::observe;
use super::stage::{Count, Stage};
use super::victims::Victims;

const CONNECTIONS: u16 = 8;
const TIMEOUT: Duration = Duration::from_secs(30);

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let victims = Victims::start(stage)?;
    let target = victims.target(0);
    let member = victims.publisher(1);
    // Nodes do not fetch a county's identity until it has published.
    let neighbour = victims.network.node(&victims.network.testnet.nodes[1]);
    neighbour.publish(TIMEOUT)?;
    victims.wait_for_catalog(&[0], &member, TIMEOUT)?;

    let delegation = victims.key_file(1, "delegation.cbor")?;
    let sent = Count::default();
    let _attackers = stage.attack(
        (0..CONNECTIONS)
            .map(|number| forge(target, member, delegation.clone(), number, sent.clone())),
    );

    let mut figures = observe(stage, &victims)?;
    figures.push(Measurement::non_zero("heads forged", sent.get()));
    Ok(figures)
}

async fn forge(target: Target, member: Id, delegation: Vec<u8>, attacker: u16, sent: Count) {
    let impostor = Publisher::impersonating(target.network, member, "impostor");
    let forged = |number: u64| {
        if attacker.is_multiple_of(2) {
            let prev = cbor::sha256(&number.to_be_bytes());
            impostor.head(1_000, Some(prev), Summary::empty())
        } else {
            forged_head(&target.network, &member, &delegation, number)
        }
    };

    for number in (attacker..).step_by(CONNECTIONS.into()) {
        let forging = async {
            let connection = Connection::open(
                &target,
                &Visitor::hostile(number),
                sync::empty_node(&target),
            )
            .await?;
            let mut gossip = Gossip::join(&connection, &target.network).await?;
            for head in 0..100 {
                let head = forged(u64::from(number) * 100 + head);
                gossip.publish(Topic::Heads, &[head]).await?;
                sent.add(1);
            }
            io::Result::Ok(())
        };
        drop(forging.await);
        sleep(Duration::from_millis(100)).await;
    }
}
