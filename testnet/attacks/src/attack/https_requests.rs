//! Abusive requests to the listener behind the county's web server: unused sessions, guessed
//! session ids, invalid offsets and incomplete bodies. The attackers also spoof `X-Forwarded-For`.

use std::net::SocketAddr;
use std::time::Duration;

use data_encoding::BASE64;
use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measurement::Measurement;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::time::{sleep, timeout};

use super::observer::observe;
use super::stage::{Count, Stage};
use super::victims::Victims;

/// Number of concurrent attackers, spread over four addresses.
const ATTACKERS: u64 = 400;
const ADDRESSES: u64 = 4;
/// How long an attacker keeps a request open.
const HOLDS: Duration = Duration::from_secs(5);

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let mut victims = Victims::found(stage, &[])?;
    let address = victims.listen_for_https(0)?;
    victims.run()?;
    let begun = Count::default();
    let _attackers = stage
        .attack((0..ATTACKERS).map(|number| send_abusive_requests(address, number, begun.clone())));
    let mut figures = observe(stage, &victims)?;
    figures.push(Measurement::non_zero("requests begun", begun.get()));
    Ok(figures)
}

async fn send_abusive_requests(address: SocketAddr, number: u64, begun: Count) {
    for round in number..u64::MAX {
        let session = format!("{:032x}", u128::from(number) << 64 | u128::from(round));
        let (direction, body) = match round % 5 {
            // Open a useless session.
            0 | 1 => ("up?at=0", file(b"nobody speaks this")),
            // Guess a session id.
            2 => ("down?at=7", String::new()),
            3 => ("up?at=18446744073709551615", file(b"\0")),
            // A long poll, or an incomplete body.
            _ if round % 2 == 0 => ("down?at=0", String::new()),
            _ => ("up?at=0", "--b\r\n".to_owned()),
        };

        let length = if body == "--b\r\n" {
            262_144
        } else {
            body.len()
        };
        let request = format!(
            "POST /kreisnetz/1/{session}/{direction} HTTP/1.1\r\nHost: localhost\r\nContent-Length: {length}\r\n\
             Content-Type: multipart/form-data; boundary=b\r\n\
             X-Forwarded-For: 84.{}.{}.7, 84.10.0.{}\r\n\r\n{body}",
            round % 250,
            number % 250,
            number % ADDRESSES,
        );

        if let Ok(mut stream) = TcpStream::connect(address).await
            && stream.write_all(request.as_bytes()).await.is_ok()
        {
            begun.add(1);
            let _ = timeout(HOLDS, stream.read(&mut [0; 1024])).await;
        } else {
            sleep(Duration::from_millis(200)).await;
        }
    }
}

/// Wraps `bytes` in a multipart form with boundary `b`.
pub(super) fn file(bytes: &[u8]) -> String {
    format!(
        "--b\r\nContent-Disposition: form-data; name=\"file\"; filename=\"bytes\"\r\n\r\n{}\r\n--b--\r\n",
        BASE64.encode(bytes)
    )
}
