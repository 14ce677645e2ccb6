//! Guests make a node widen its receive windows, and then fill them with bytes that it does not read.
//!
//! yamux doubles a stream's window whenever half of it is read within two round trips. A guest therefore
//! answers the first ping late, sends file requests for a while, and then stops reading the responses.

use std::io;
use std::time::Duration;

use ciborium::Value;
use futures::{AsyncReadExt, AsyncWriteExt};
use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measurement::Measurement;
use tokio::time::{sleep, timeout};

use super::foreign::connection::FILE_PROTOCOL;
use super::foreign::files::GROUPS;
use super::foreign::{Connection, Target, Visitor, cbor, sync};
use super::observer::observe;
use super::stage::{Count, Stage};
use super::victims::Victims;

const GUESTS: u16 = 4;
/// The round-trip time that the node measures. It measures again ten seconds later.
const ROUND_TRIP: Duration = Duration::from_secs(4);
const WIDENING: Duration = Duration::from_secs(9);
/// The node counts as no longer reading once a write has taken this long.
const BLOCKED_AFTER: Duration = Duration::from_secs(2);
/// Brings a request close to its limit of 4 KiB.
const PADDING_BYTES: usize = 3_900;
const TIMEOUT: Duration = Duration::from_secs(300);

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let victims = Victims::start(stage)?;
    let filled = Count::default();
    let _guests = stage.attack((0..GUESTS).map(|number| {
        let attacking = attack(victims.target(0), number, filled.clone());
        async { drop(attacking.await) }
    }));
    filled.wait_for(GUESTS.into(), TIMEOUT);

    let mut figures = observe(stage, &victims)?;
    let count = filled.get() as usize;
    figures.push(Measurement::succeeded(
        "windows filled",
        count,
        GUESTS.into(),
    ));
    Ok(figures)
}

async fn attack(target: Target, number: u16, filled: Count) -> io::Result<()> {
    let visitor = Visitor::hostile(number).late(ROUND_TRIP);
    let connection = Connection::open(&target, &visitor, sync::empty_node(&target)).await?;
    let (mut responses, mut requests) = connection.stream(FILE_PROTOCOL).await?.split();

    // The node ignores further elements of a request.
    let unknown = cbor::bytes([0; 32]);
    let body = vec![unknown.clone(), unknown, 1.into(), 0.into(), 1.into()];
    let padding = cbor::bytes([0; PADDING_BYTES]);
    let request = cbor::encode(&Value::Array(vec![GROUPS.into(), body.into(), padding]));
    let frame = [&(request.len() as u32).to_be_bytes()[..], &request].concat();

    let reading = async {
        let mut nowhere = futures::io::sink();
        let _ = timeout(WIDENING, futures::io::copy(&mut responses, &mut nowhere)).await;
    };
    let writing = async {
        while let Ok(written) = timeout(BLOCKED_AFTER, requests.write_all(&frame)).await {
            written?;
        }
        io::Result::Ok(())
    };
    let ((), written) = tokio::join!(reading, writing);
    written?;

    filled.add(1);
    sleep(TIMEOUT).await;
    Ok(())
}
