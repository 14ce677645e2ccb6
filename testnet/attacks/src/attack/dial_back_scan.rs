//! A member publishes addresses inside another county's intranet and requests a dial-back.

use std::io;
use std::time::Duration;

use ciborium::Value;
use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measurement::Measurement;
use tokio::time::sleep;

use super::false_addresses::own_node;
use super::foreign::{Connection, Publisher, Target, Visitor, sync};
use super::large_catalog::offer;
use super::observer::observe;
use super::proxy::{NAMES, Proxy};
use super::stage::{Count, Stage};
use super::victims::{Victims, network_id};

/// An intranet IP address, written so that it passes for a host name.
const DISGUISED_IP: &str = "10.9.0.0x6";
/// Timeout for the first dial-back result.
const TIMEOUT: Duration = Duration::from_secs(60);

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let member = Publisher::new(network_id(), "port scan");
    let mut victims = Victims::found(stage, std::slice::from_ref(&member))?;

    let [inward, results, revealing] = [(); 3].map(|()| Count::default());
    let count = inward.clone();
    let proxy = Proxy::start(stage, &victims, 0, move |host| {
        count.add((host == DISGUISED_IP).into());
        |_| async { Ok(()) }
    })?;
    proxy.run(&mut victims)?;

    let addresses = vec![
        format!("/dns/{DISGUISED_IP}/tcp/443/https"),
        // An intranet name that looks public.
        format!("/dns/{}/tcp/443/https", NAMES[0]),
        // An address within the victim's private ranges that does not belong to the member.
        format!("/ip4/127.0.0.1/tcp/{}", victims.target(1).address.port()),
    ];
    let node = Visitor::hostile(60_000);
    let target = victims.target(0);
    let catalog = own_node(&member, &node, addresses);
    let _member = stage.attack([offer(target, member, catalog, Count::default())]);
    let _scanner = stage.attack([scan(target, node, results.clone(), revealing.clone())]);
    results.wait_for(1, TIMEOUT);

    let mut figures = observe(stage, &victims)?;
    figures.push(Measurement::at_most(
        "tunnels to the disguised IP",
        inward.get(),
        0,
    ));
    figures.push(Measurement::at_most(
        "results that reveal a host",
        revealing.get(),
        0,
    ));
    figures.push(Measurement::non_zero("results received", results.get()));
    Ok(figures)
}

async fn scan(target: Target, node: Visitor, results: Count, revealing: Count) {
    let request = sync::message(sync::DIAL_BACK, Value::Array(Vec::new()));
    loop {
        let scanning = async {
            let connection = Connection::open(&target, &node, sync::empty_node(&target)).await?;
            loop {
                if let (sync::DIAL_BACK, Value::Array(all)) = connection.ask(&request).await? {
                    let telling = all
                        .iter()
                        .filter_map(|result| result.as_array()?.get(1)?.as_text())
                        .filter(|failure| *failure != "not_allowed");
                    revealing.add(telling.count() as u64);
                    results.add(all.len() as u64);
                }
                sleep(Duration::from_millis(300)).await;
            }
        };
        let _: io::Result<()> = scanning.await;
        sleep(Duration::from_millis(300)).await;
    }
}
