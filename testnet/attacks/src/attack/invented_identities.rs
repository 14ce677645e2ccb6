//! Floods a node with valid inceptions. The aim is to crowd out real newcomers, so that nobody can
//! vouch for them.

use std::time::{Duration, Instant};

use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measurement::Measurement;

use super::foreign::introduction::introduce;
use super::foreign::{Publisher, Target, Visitor};
use super::observer::observe;
use super::stage::{Count, Stage};
use super::victims::{Victims, network_id};

const CONNECTIONS: u16 = 8;
/// Number of fake identities per attacking peer. Matches a node's limit of four introductions
/// per peer per minute.
const EACH: u16 = 4;
/// Total number of attacking peers. This is enough for the longest attack.
const VISITORS: u16 = 16_000;
/// Time limit for the node to notice an honest newcomer.
const SEEN_MAX: Duration = Duration::from_secs(5);
const TIMEOUT: Duration = Duration::from_secs(20);

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let mut victims = Victims::start(stage)?;
    let taken = Count::default();
    let attackers =
        stage.attack((0..CONNECTIONS).map(|number| fill(victims.target(0), number, taken.clone())));
    taken.wait_for(1, TIMEOUT);
    let mut figures = observe(stage, &victims)?;
    drop(attackers);

    figures.push(newcomer_is_seen(stage, &victims, "a newcomer is seen", 1));
    victims.network.stop(&[0])?;
    victims.network.start_with_env(&[0], &[])?;
    figures.push(newcomer_is_seen(
        stage,
        &victims,
        "another, after a restart",
        2,
    ));
    figures.push(Measurement::non_zero("identities taken", taken.get()));
    Ok(figures)
}

/// Floods `target` with fake identities from changing peers.
async fn fill(target: Target, attacker: u16, taken: Count) {
    for visitor in (attacker..VISITORS).step_by(CONNECTIONS.into()) {
        let publishers: Vec<Publisher> = (0..EACH)
            .map(|number| format!("identity {}", visitor * EACH + number))
            .map(|name| Publisher::new(target.network, &name))
            .collect();
        // Ignore failures; the next visitor may get through.
        taken.add(
            introduce(&target, &Visitor::hostile(visitor), &publishers)
                .await
                .unwrap_or_default(),
        );
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
}

/// Measures how long the node takes to notice an honest newcomer.
fn newcomer_is_seen(
    stage: &Stage,
    victims: &Victims,
    what: &'static str,
    number: u8,
) -> Measurement {
    let target = victims.target(0);
    let newcomer = Publisher::new(network_id(), &format!("newcomer {number}"));
    let id = hex::encode(newcomer.id);
    let began = Instant::now();
    let _calling = stage.attack([async move {
        let visitor = Visitor::newcomer(100 + number);
        // If this fails, the newcomer is not seen, which the measurement reports.
        let _ = introduce(&target, &visitor, &[newcomer]).await;
    }]);

    let node = victims.network.node(&victims.network.testnet.nodes[0]);
    let seen = node.poll_until(&["pending", "--all"], TIMEOUT, |pending| {
        let items = pending["items"].as_array().map_or(&[][..], Vec::as_slice);
        if items.iter().any(|item| item["id"] == id.as_str()) {
            Ok(began.elapsed())
        } else {
            Err("not listed as pending".to_owned())
        }
    });
    Measurement::time(what, seen.ok(), SEEN_MAX)
}
