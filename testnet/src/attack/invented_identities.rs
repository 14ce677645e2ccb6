//! More identities than a node has room for, each with a valid inception, so that those of true newcomers
//! are not looked at any more and nobody can vouch for them.

use std::time::{Duration, Instant};

use super::foreign::introduction::introduce;
use super::foreign::{Publisher, Target, Visitor};
use super::observer::observe;
use super::stage::{Count, Stage};
use super::victims::{Victims, network_id};
use crate::failure::Failure;
use crate::figure::Figure;

const CONNECTIONS: u16 = 8;
/// Identities that one visitor introduces; a node looks at four within a minute.
const EACH: u16 = 4;
/// Enough visitors for the longest attack. The first 64 fill the room for 256 identities.
const VISITORS: u16 = 16_000;
/// For a newcomer to be seen by those who are to vouch for it.
const SEEN_MAX: Duration = Duration::from_secs(5);
const PATIENCE: Duration = Duration::from_secs(20);

pub(super) fn run(stage: &Stage) -> Result<Vec<Figure>, Failure> {
    let mut victims = Victims::start(stage)?;
    let taken = Count::default();
    let attackers =
        stage.attack((0..CONNECTIONS).map(|number| fill(victims.target(0), number, taken.clone())));
    let mut figures = observe(stage, &victims)?;
    drop(attackers);
    figures.push(newcomer_is_seen(stage, &victims, "a newcomer is seen", 1));
    victims.network.stop(&[0])?;
    victims.network.run(&[0])?;
    figures.push(newcomer_is_seen(
        stage,
        &victims,
        "another, after a restart",
        2,
    ));
    figures.push(Figure::done("identities asked for", taken.get()));
    Ok(figures)
}

/// Introduces one identity after the other, until no visitor is left.
async fn fill(target: Target, attacker: u16, taken: Count) {
    for visitor in (attacker..VISITORS).step_by(CONNECTIONS.into()) {
        let publishers: Vec<Publisher> = (0..EACH)
            .map(|number| format!("identity {}", visitor * EACH + number))
            .map(|name| Publisher::new(target.network, &name))
            .collect();
        // Whoever finds no room now may find some as the next visitor.
        taken.add(
            introduce(&target, &Visitor::hostile(visitor), 2, &publishers)
                .await
                .unwrap_or_default(),
        );
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
}

/// A newcomer who means well introduces itself; whoever is to vouch for it must find it among those
/// who wait.
fn newcomer_is_seen(stage: &Stage, victims: &Victims, what: &'static str, number: u8) -> Figure {
    let (target, newcomer) = (
        victims.target(0),
        Publisher::new(network_id(), &format!("newcomer {number}")),
    );
    let (id, began) = (hex::encode(newcomer.id), Instant::now());
    let _calling = stage.attack([async move {
        drop(introduce(&target, &Visitor::newcomer(100 + number), 2, &[newcomer]).await)
    }]);
    let node = victims.network.node(&victims.network.testnet.nodes[0]);
    let seen = node.ask_until(&["pending", "--all"], PATIENCE, |pending| {
        let items = pending["items"].as_array().map_or(&[][..], Vec::as_slice);
        if items.iter().any(|item| item["id"] == id.as_str()) {
            Ok(began.elapsed())
        } else {
            Err("it is not there".to_owned())
        }
    });
    Figure::time(what, seen.ok(), SEEN_MAX)
}
