//! Multipart uploads to the HTTPS listener that never send the boundary.

use std::io;
use std::net::SocketAddr;
use std::time::Duration;

use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measurement::Measurement;
use tokio::io::AsyncWriteExt;
use tokio::net::TcpStream;
use tokio::time::sleep;

use super::observer::observe;
use super::stage::{Count, Stage};
use super::victims::Victims;

const ATTACKERS: u64 = 4;

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let mut victims = Victims::found(stage, &[])?;
    let address = victims.listen_for_https(0)?;
    victims.run()?;
    let begun = Count::default();
    let _attackers =
        stage.attack((0..ATTACKERS).map(|number| upload(address, number, begun.clone())));
    let mut figures = observe(stage, &victims)?;
    figures.push(Measurement::non_zero("uploads begun", begun.get()));
    Ok(figures)
}

async fn upload(address: SocketAddr, attacker: u64, begun: Count) {
    let filling = vec![b'x'; 1 << 20];
    for round in 0..u64::MAX {
        let head = format!(
            "POST /kreisnetz/1/{attacker:016x}{round:016x}/up?at=0 HTTP/1.1\r\nHost: localhost\r\n\
             Content-Type: multipart/form-data; boundary=b\r\nContent-Length: {}\r\n\r\n",
            1_u64 << 40
        );
        let uploading = async {
            let mut stream = TcpStream::connect(address).await?;
            stream.write_all(head.as_bytes()).await?;
            begun.add(1);
            loop {
                stream.write_all(&filling).await?;
            }
        };
        let _: io::Result<()> = uploading.await;
        sleep(Duration::from_millis(100)).await;
    }
}
