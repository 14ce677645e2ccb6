//! After a node restarts, guests claim to have a newer head of the node's own catalog, but never
//! deliver that head. This must not delay publishing.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measure::propagation;
use kreisnetz_testnet::measurement::Measurement;
use tokio::time::sleep;

use super::foreign::{Connection, Id, Target, Visitor, sync};
use super::observer::observe;
use super::stage::{Count, Stage};
use super::victims::Victims;

/// Time limit for publishing after a restart.
const PUBLISH_MAX: Duration = Duration::from_secs(2);
const TIMEOUT: Duration = Duration::from_secs(40);
const NEXT_STRANGER: Duration = Duration::from_secs(2);

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let mut victims = Victims::start(stage)?;
    let node = victims.network.testnet.nodes[0].clone();
    propagation::publish(&victims.network, &node, 90, TIMEOUT)?;

    let own = victims.publisher(0);
    let claimed = Count::default();
    let _attackers = stage.attack([claim(victims.target(0), own, claimed.clone())]);
    victims.network.stop(&[0])?;
    victims.network.start_with_env(&[0], &[])?;
    let published = propagation::publish_timed(&victims.network, &node, 91, TIMEOUT);
    if let Err(failure) = &published {
        stage.terminal.stderr_line(&format!("  {failure}"));
    }

    let mut figures = vec![Measurement::time(
        "publishing after a restart",
        published.ok().map(|(_, took)| took),
        PUBLISH_MAX,
    )];
    figures.extend(observe(stage, &victims)?);
    figures.push(Measurement::non_zero("times claimed", claimed.get()));
    Ok(figures)
}

async fn claim(target: Target, own: Id, claimed: Count) {
    for visitor in (0..).map(Visitor::hostile) {
        let otherwise = sync::empty_node(&target);
        let counter = claimed.clone();
        let handler: sync::Handler = Arc::new(move |kind, body| {
            if kind != sync::FRONTIER {
                return otherwise(kind, body);
            }
            counter.add(1);
            sync::claim_newer_heads(&[own])
        });

        let claiming = async {
            let connection = Connection::open(&target, &visitor, handler).await?;
            // A greeting with a different fingerprint makes the node request our frontier.
            connection.ask(&sync::greeting(&target.network)).await?;
            sleep(NEXT_STRANGER).await;
            io::Result::Ok(())
        };
        drop(claiming.await);
        sleep(Duration::from_millis(100)).await;
    }
}
