//! Clients that hold connections open cannot lock others out.

use std::io::{Read, Write};
use std::net::TcpStream;
use std::os::unix::net::UnixStream;
use std::time::{Duration, Instant};

use crate::assets::write_asset;
use crate::portals::get;
use crate::town::{Town, free_port, service, wait_for};

const READ_TIMEOUT: Option<Duration> = Some(crate::town::STALL_TIMEOUT);

#[test]
fn stalled_requests_are_closed() {
    let mut town = Town::founded(1);
    let port = free_port();
    let node = &mut town.nodes[0];
    node.set("web.enabled", "true");
    node.set("web.listen", &format!("127.0.0.1:{port}"));
    node.start();
    node.wait_ready();
    node.publish();
    let mut held: Vec<TcpStream> = (0..300)
        .map(|_| TcpStream::connect(("127.0.0.1", port)).unwrap())
        .collect();
    for stream in &mut held {
        stream.write_all(b"GET / HTTP/1.1\r\nHost: localh").unwrap();
    }
    let started = Instant::now();
    node.line("status").ok();
    println!(
        "the control socket responded after {:.1} s",
        started.elapsed().as_secs_f32()
    );
    wait_for("the web listener to respond", || {
        get(port, "/", &[]).0 == 200
    });
    println!(
        "the web listener responded after {:.1} s",
        started.elapsed().as_secs_f32()
    );
    for stream in &mut held {
        stream.set_read_timeout(READ_TIMEOUT).unwrap();
        assert!(
            !matches!(stream.read(&mut [0; 64]), Err(error) if error.kind() == std::io::ErrorKind::WouldBlock),
            "the stalled connection is closed"
        );
    }
}

#[test]
fn overload_from_readers_does_not_block_publishing() {
    let mut town = Town::founded(1);
    let node = &mut town.nodes[0];
    node.start();
    node.wait_ready();
    // The file is larger than a socket's buffer, so an unread download keeps its request slot.
    write_asset(node, 4, 8 << 20);
    node.publish();
    let mut waiting: Vec<UnixStream> = (0..80)
        .map(|_| UnixStream::connect(node.home.join("run/read.sock")).unwrap())
        .collect();
    for stream in &mut waiting {
        stream
            .write_all(
                b"GET /v1/entries/self/kuubu/files/daten/teile/003.bin HTTP/1.1\r\nHost: node\r\n\r\n",
            )
            .unwrap();
    }
    // A 503 response shows that the read socket's slots for downloads are in use.
    wait_for("a 503 response", || {
        waiting.iter_mut().any(|stream| {
            stream
                .set_read_timeout(Some(Duration::from_millis(20)))
                .unwrap();
            let mut response = [0; 16];
            stream
                .read(&mut response)
                .is_ok_and(|length| response[..length].starts_with(b"HTTP/1.1 503"))
        })
    });
    node.write_draft("raeume", &service("Räume"));
    let body = r#"{"drafts":[],"slugs":[],"dry_run":true}"#;
    let mut control = UnixStream::connect(node.home.join("run/control.sock")).unwrap();
    control.set_read_timeout(READ_TIMEOUT).unwrap();
    let request = format!(
        "POST /v1/publish HTTP/1.1\r\nHost: node\r\nContent-Type: application/json\r\nConnection: close\r\nContent-Length: {}\r\n\r\n{body}",
        body.len()
    );
    control.write_all(request.as_bytes()).unwrap();
    let mut response = String::new();
    control.read_to_string(&mut response).unwrap();
    assert!(response.starts_with("HTTP/1.1 200"), "{response}");
}
