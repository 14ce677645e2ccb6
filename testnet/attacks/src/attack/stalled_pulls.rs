//! Guests claim newer heads for all counties and stall the resulting requests, so that a pull is
//! always in flight when a county publishes.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measurement::Measurement;
use tokio::time::sleep;

use super::foreign::{Connection, Id, Target, Visitor, sync};
use super::observer::observe;
use super::stage::{Count, Stage};
use super::victims::Victims;

/// Number of attacking peers, enough to fill a node's list of sources for a catalog.
const GUESTS: u16 = 10;
/// Time after which an attacker reconnects with a new key.
const VISIT: Duration = Duration::from_secs(20);

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let victims = Victims::start(stage)?;
    let counties = [1, 2].map(|node| victims.publisher(node));
    let stalled = Count::default();
    let _attackers = stage.attack(
        (0..GUESTS).map(|number| stall(victims.target(0), counties, number, stalled.clone())),
    );
    stalled.wait_for(1, VISIT);
    let mut figures = observe(stage, &victims)?;
    figures.push(Measurement::non_zero("pulls stalled", stalled.get()));
    Ok(figures)
}

async fn stall(target: Target, counties: [Id; 2], guest: u16, stalled: Count) {
    let otherwise = sync::empty_node(&target);
    let handler: sync::Handler = Arc::new(move |kind, body| match kind {
        sync::FRONTIER => sync::claim_newer_heads(&counties),
        sync::DELTA | sync::IDENTITY => {
            stalled.add(1);
            Box::new([sync::PAUSE; 2].into_iter())
        }
        _ => otherwise(kind, body),
    });

    for visitor in (guest..).step_by(GUESTS.into()).map(Visitor::hostile) {
        let visiting = async {
            let connection = Connection::open(&target, &visitor, handler.clone()).await?;
            // A greeting with a different fingerprint makes the node request our frontier.
            let greeting = sync::greeting(&target.network);
            connection.ask(&greeting).await?;
            sleep(VISIT).await;
            io::Result::Ok(())
        };
        drop(visiting.await);
        sleep(Duration::from_millis(100)).await;
    }
}
