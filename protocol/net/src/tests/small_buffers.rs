//! R13: two nodes exchange full catalogs in each direction with 64 KiB socket buffers.
//!
//! Buffer sizes apply to an entire network namespace, so the test re-executes itself in a new one.

use std::process::Command;

use super::county::County;

/// Environment variable that tells the test that it is running in the child process.
const INNER: &str = "KREISNETZ_TEST_SMALL_BUFFERS";
/// Number of entries that each node publishes. This is the maximum for a catalog.
const ENTRIES: usize = kreisnetz_catalog::ENTRIES_MAX;
/// Caps TCP socket buffers at 64 KiB; see tcp(7).
const BUFFERS: &str = "4096 65536 65536";

#[test]
#[ignore = "needs user namespaces"]
fn small_socket_buffers_do_not_deadlock_large_syncs() {
    if std::env::var_os(INNER).is_some() {
        return tokio::runtime::Builder::new_multi_thread()
            .worker_threads(2)
            .enable_all()
            .build()
            .unwrap()
            .block_on(exchange());
    }
    let program = std::env::current_exe().unwrap();
    let script = format!(
        "ip link set lo up && echo {BUFFERS} > /proc/sys/net/ipv4/tcp_rmem && echo {BUFFERS} > /proc/sys/net/ipv4/tcp_wmem && exec \"$0\" \"$@\""
    );
    let name = std::thread::current().name().unwrap().to_owned();
    let inner = Command::new("unshare")
        .args(["-rn", "sh", "-c", &script])
        .arg(program)
        .args(["--exact", &name, "--ignored", "--nocapture"])
        .env(INNER, "1")
        .output()
        .unwrap();
    let printed = format!(
        "{}{}",
        String::from_utf8_lossy(&inner.stdout),
        String::from_utf8_lossy(&inner.stderr)
    );
    assert!(
        inner.status.success() && printed.contains("1 passed"),
        "{printed}"
    );
}

async fn exchange() {
    let limits = std::fs::read_to_string("/proc/sys/net/ipv4/tcp_rmem").unwrap();
    assert_eq!(
        limits.split_whitespace().collect::<Vec<_>>(),
        BUFFERS.split(' ').collect::<Vec<_>>()
    );
    let slugs: Vec<String> = (0..ENTRIES)
        .map(|number| format!("entry-{number}"))
        .collect();
    let slugs: Vec<&str> = slugs.iter().map(String::as_str).collect();
    let mut uelzen = County::start("Uelzen", Vec::new());
    uelzen.publish(&slugs, 1_200).await;
    let mut coesfeld = County::start("Coesfeld", Vec::new());
    coesfeld.publish(&slugs, 1_199).await;
    coesfeld
        .handle
        .dial(uelzen.contact().await)
        .await
        .unwrap()
        .unwrap();
    let (one, other) = (uelzen.publisher(), coesfeld.publisher());
    tokio::join!(uelzen.replicated(other, 1), coesfeld.replicated(one, 1));
    assert_eq!(uelzen.holds(&other).len(), ENTRIES);
    assert_eq!(coesfeld.holds(&one), uelzen.holds(&one));
}
