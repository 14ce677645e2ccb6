//! Idle peers from two addresses fill all of a node's guest slots.

use std::net::Ipv4Addr;
use std::time::Duration;

use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measurement::Measurement;
use tokio::time::sleep;

use super::foreign::{Connection, Target, Visitor, sync};
use super::observer::observe;
use super::stage::{Count, Stage};
use super::victims::Victims;

const GUESTS: u64 = 32;
/// Time that the attackers get to connect before the first honest peer tries.
const ARRIVAL: Duration = Duration::from_secs(2);

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let victims = Victims::start(stage)?;
    let arrived = Count::default();
    let _attackers = stage
        .attack((0..GUESTS).map(|number| stay_idle(victims.target(0), number, arrived.clone())));
    std::thread::sleep(ARRIVAL);
    let mut figures = observe(stage, &victims)?;
    figures.push(Measurement::non_zero("idle guests", arrived.get()));
    Ok(figures)
}

async fn stay_idle(target: Target, number: u64, arrived: Count) {
    let visitor = Visitor::at(Ipv4Addr::new(127, 66, 0, 1 + (number % 2) as u8), number);
    loop {
        // The node limits concurrent handshakes per address.
        sleep(Duration::from_millis(20 * number)).await;
        if let Ok(connection) = Connection::open(&target, &visitor, sync::empty_node(&target)).await
        {
            arrived.add(1);
            connection.closed().await;
        }
    }
}
