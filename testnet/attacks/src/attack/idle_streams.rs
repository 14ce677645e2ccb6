//! Guests fill all of a node's file stream slots with idle streams, to block real downloads.

use std::io;
use std::time::{Duration, Instant};

use futures::AsyncReadExt;
use kreisnetz_testnet::content;
use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measurement::Measurement;
use tokio::time::sleep;

use super::foreign::{Connection, Target, Visitor, sync};
use super::observer::observe;
use super::stage::{Count, Stage};
use super::victims::Victims;

const PROTOCOL: &str = "/kreisnetz/files/2";
/// Number of attacking peers. With two streams each, they exceed the node's limit of 32 streams.
const GUESTS: u16 = 20;
/// Time that the attackers get to open their streams.
const ARRIVAL: Duration = Duration::from_secs(2);
const ASSET: &str = "foerderprogramme";
const ADOPT_MAX: Duration = Duration::from_secs(5);
const TIMEOUT: Duration = Duration::from_secs(40);

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let mut victims = Victims::found(stage, &[])?;
    for node in 1..victims.network.testnet.nodes.len() {
        // Keep no copies. Otherwise the files would be fetched before the adoption that we want
        // to measure.
        victims.set(node, "assets.keep_copies", "false")?;
    }
    victims.run()?;

    let opened = Count::default();
    let _attackers = stage.attack(
        (0..2 * GUESTS).map(|number| occupy(victims.target(0), number / 2, opened.clone())),
    );
    std::thread::sleep(ARRIVAL);

    let adopting = adopt(stage, &victims)?;
    let mut figures = observe(stage, &victims)?;
    figures.push(Measurement::time(
        "adopting an asset with files",
        adopting,
        ADOPT_MAX,
    ));
    figures.push(Measurement::non_zero("streams opened", opened.get()));
    Ok(figures)
}

async fn occupy(target: Target, guest: u16, opened: Count) {
    loop {
        let idling = async {
            let connection =
                Connection::open(&target, &Visitor::hostile(guest), sync::empty_node(&target))
                    .await?;
            loop {
                let mut stream = connection.stream(PROTOCOL).await?;
                opened.add(1);
                // Blocks until the node closes the stream.
                let _ = stream.read(&mut [0]).await;
            }
        };
        let ended: io::Result<()> = idling.await;
        drop(ended);
        sleep(Duration::from_millis(200)).await;
    }
}

/// Measures how long one node takes to adopt another's asset. Returns `None` on failure.
fn adopt(stage: &Stage, victims: &Victims) -> Result<Option<Duration>, Failure> {
    let [provider, adopter] = [0, 1].map(|node| &victims.network.testnet.nodes[node]);
    for draft in content::load_drafts(&provider.slug)?
        .iter()
        .filter(|draft| draft.slug() == ASSET)
    {
        draft.copy_to(&provider.home.join(kreisnetz_testnet::node::DRAFTS))?;
    }
    victims.network.node(provider).publish(TIMEOUT)?;

    let reference = format!("{}/{ASSET}", provider.slug);
    let node = victims.network.node(adopter);
    node.poll_until(&["show", &reference], TIMEOUT, |_| Ok(()))?;

    let adopt = [
        "adopt",
        &reference,
        "--yes",
        "--no-input",
        "--timeout",
        "30s",
    ];
    let began = Instant::now();
    match node.json(&adopt, TIMEOUT) {
        Ok(_) => Ok(Some(began.elapsed())),
        Err(error) => {
            stage.terminal.stderr_line(&format!("  {error}"));
            Ok(None)
        }
    }
}
