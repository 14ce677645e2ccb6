//! `doctor` detects what a county's network blocks and suggests a remedy.

use std::fs;
use std::net::SocketAddr;
use std::path::Path;
use std::thread;
use std::time::Duration;

use futures_rustls::TlsAcceptor;
use serde_json::Value;
use tokio::io::{AsyncReadExt, AsyncWrite, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio::runtime::Runtime;
use tokio::time::timeout;
use tokio_util::compat::{FuturesAsyncReadCompatExt, TokioAsyncReadCompatExt};

use crate::addresses::move_to_another_port;
use crate::proxy::{NAME, tls_acceptor, tls_acceptor_with};
use crate::town::{CommandOutput, Node, Town, free_port, service, wait_for, wrap_command};

/// A peer id that no running node uses.
const UNUSED_PEER_ID: &str = "12D3KooWDpJ7As7BWAwRMfu1VU2WCqNjvq387JEYKDBj4kx6nXTN";

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
enum ProxyBehaviour {
    Forward,
    /// Responds to `CONNECT` with this status.
    RejectConnect(&'static str),
    RejectRequest(&'static str),
    /// Responds with 413 once the client has sent more than this many bytes.
    BodyLimit(u64),
    /// Responds with 504 if the node is silent for this long.
    IdleTimeout(Duration),
}

fn runtime() -> Runtime {
    tokio::runtime::Builder::new_multi_thread()
        .worker_threads(1)
        .enable_all()
        .build()
        .unwrap()
}

/// Starts a proxy that terminates TLS and forwards every connection to `node`. Returns its URL.
fn proxy(
    runtime: &Runtime,
    behaviour: ProxyBehaviour,
    node: SocketAddr,
    tls: TlsAcceptor,
) -> String {
    let listener = runtime.block_on(TcpListener::bind("127.0.0.1:0")).unwrap();
    let address = listener.local_addr().unwrap();
    runtime.spawn(async move {
        loop {
            let (client, _) = listener.accept().await.unwrap();
            tokio::spawn(serve_client(client, behaviour, node, tls.clone()));
        }
    });
    format!("http://{address}")
}

/// Serves one client. Returns `None` as soon as either side disconnects.
async fn serve_client(
    mut client: TcpStream,
    behaviour: ProxyBehaviour,
    node: SocketAddr,
    tls: TlsAcceptor,
) -> Option<()> {
    let mut head = Vec::new();
    while !head.ends_with(b"\r\n\r\n") {
        head.push(client.read_u8().await.ok()?);
    }
    if let ProxyBehaviour::RejectConnect(response) = behaviour {
        return respond(&mut client, response).await;
    }
    respond(&mut client, "200 OK").await?;

    let (mut client, mut to_client) =
        tokio::io::split(tls.accept(client.compat()).await.ok()?.compat());
    let (mut from_node, mut to_node) = TcpStream::connect(node).await.ok()?.into_split();

    let sending = async {
        let mut sent = 0;
        let mut buffer = vec![0; 64 * 1024];
        loop {
            let read = client
                .read(&mut buffer)
                .await
                .ok()
                .filter(|read| *read > 0)?;
            sent += read as u64;
            match behaviour {
                ProxyBehaviour::RejectRequest(response) => return Some(response),
                ProxyBehaviour::BodyLimit(bytes) if sent > bytes => {
                    return Some("413 Payload Too Large");
                }
                _ => to_node.write_all(&buffer[..read]).await.ok()?,
            }
        }
    };

    let receiving = async {
        let mut buffer = vec![0; 64 * 1024];
        let idle_timeout = match behaviour {
            ProxyBehaviour::IdleTimeout(idle_timeout) => idle_timeout,
            _ => Duration::from_secs(60),
        };
        loop {
            let Ok(read) = timeout(idle_timeout, from_node.read(&mut buffer)).await else {
                return Some("504 Gateway Timeout");
            };
            let read = read.ok().filter(|read| *read > 0)?;
            to_client.write_all(&buffer[..read]).await.ok()?;
        }
    };

    let response = tokio::select! {
        response = sending => response?,
        response = receiving => response?,
    };
    respond(&mut to_client, response).await?;

    // Drain the request. Closing with unread data would reset the connection and lose the response.
    let _ = timeout(
        Duration::from_secs(5),
        tokio::io::copy(&mut client, &mut tokio::io::sink()),
    )
    .await;
    Some(())
}

async fn respond(client: &mut (impl AsyncWrite + Unpin), response: &str) -> Option<()> {
    let response = format!("HTTP/1.1 {response}\r\nContent-Length: 0\r\n\r\n");
    client.write_all(response.as_bytes()).await.ok()
}

/// Runs `doctor --pre` without a home.
fn run_doctor(node: &Node, target: &str, variables: &[(&str, &str)]) -> CommandOutput {
    let mut command = node.command(&["doctor", "--pre", target, "--json"]);
    command.env("KREISNETZ_HOME", node.home.with_extension("none"));
    command.envs(variables.iter().copied());
    command.output().unwrap().into()
}

fn check<'a>(response: &'a Value, id: &str) -> &'a Value {
    let checks = response["data"]["checks"].as_array().unwrap();
    let found = checks.iter().find(|check| check["id"] == id);
    found.unwrap_or_else(|| panic!("no {id}: {response:#}"))
}

fn peer_id_of(node: &Node) -> String {
    let key = node.home.join("keys/transport.key");
    let key = kreisnetz_home::read_key(&key, kreisnetz_identity::KeyRole::Transport);
    kreisnetz_home::peer_id(&key.unwrap())
}

#[test]
fn suggests_fixes_for_network_problems() {
    let mut town = Town::founded(1);
    let authority = town.folder().join("authority.pem");
    let https = SocketAddr::from(([127, 0, 0, 1], free_port()));
    let tls = tls_acceptor(&authority);
    let runtime = runtime();
    let uelzen = &mut town.nodes[0];
    uelzen.set("network.https_listen", &https.to_string());
    uelzen.start();
    uelzen.wait_responsive();

    let trust = ("SSL_CERT_FILE", authority.to_str().unwrap());
    let loopback = ("KREISNETZ_NETWORK__PRIVATE_RANGES", "[\"127.0.0.0/8\"]");
    let web = format!("/dns/{NAME}/tcp/443/https");
    let right = format!("{web}/p2p/{}", peer_id_of(uelzen));
    let wrong = format!("{web}/p2p/{UNUSED_PEER_ID}");
    let unreachable = format!("127.0.0.1:{}", free_port());
    let through = |behaviour| proxy(&runtime, behaviour, https, tls.clone());
    let open = through(ProxyBehaviour::Forward);
    let basic = "407 No\r\nProxy-Authenticate: Negotiate, Basic realm=\"Kreis\"";
    let negotiate = "407 No\r\nProxy-Authenticate: Negotiate";
    // Columns: proxy, extra environment variable, target, check id, expected level, part of the
    // hint.
    let cases = [
        (open.clone(), trust, &right, "https", "ok", ""),
        (
            open.clone(),
            ("SSL_CERT_FILE", "/dev/null"),
            &right,
            "certificate",
            "error",
            "update-ca-certificates",
        ),
        (
            open.clone(),
            trust,
            &wrong,
            "peer",
            "warning",
            "set up again",
        ),
        (
            through(ProxyBehaviour::RejectConnect(basic)),
            trust,
            &right,
            "proxy",
            "error",
            "config set proxy.password_file",
        ),
        (
            through(ProxyBehaviour::RejectConnect(negotiate)),
            trust,
            &right,
            "proxy",
            "error",
            "without a login",
        ),
        (
            through(ProxyBehaviour::RejectConnect("403 Forbidden")),
            trust,
            &right,
            "proxy",
            "error",
            "ask the data centre to allow",
        ),
        (
            through(ProxyBehaviour::RejectConnect("503 No")),
            trust,
            &right,
            "proxy",
            "error",
            "whether the proxy may reach",
        ),
        (
            format!("http://{unreachable}"),
            trust,
            &right,
            "proxy",
            "error",
            "address of the proxy",
        ),
        (
            through(ProxyBehaviour::RejectRequest("403 Forbidden")),
            trust,
            &right,
            "https",
            "error",
            "unchanged",
        ),
        (
            through(ProxyBehaviour::BodyLimit(100_000)),
            trust,
            &right,
            "upload",
            "error",
            "1 MiB",
        ),
        (
            through(ProxyBehaviour::IdleTimeout(Duration::from_secs(8))),
            trust,
            &right,
            "wait",
            "warning",
            "30 seconds",
        ),
        (
            String::new(),
            loopback,
            &unreachable,
            "tcp",
            "error",
            "TCP connections to port",
        ),
        (
            String::new(),
            loopback,
            &unreachable,
            "proxy",
            "ok",
            "if your network has a proxy",
        ),
        (
            String::new(),
            loopback,
            &"/ip4/127.0.0.1/tcp/443".to_owned(),
            "tcp_443",
            "error",
            "port 443",
        ),
        (
            String::new(),
            trust,
            &"https://kreisnetz.landkreis-uelzen.invalid".to_owned(),
            "name",
            "error",
            "name server",
        ),
    ];
    let uelzen = &town.nodes[0];
    // A certificate that merely lies beside the bundle is not trusted.
    let stray = ("SSL_CERT_DIR", town.folder().to_str().unwrap());
    thread::scope(|scope| {
        for case in &cases {
            scope.spawn(move || {
                let (proxy, variable, target, id, level, remedy) = case;
                let ran = run_doctor(uelzen, target, &[("HTTPS_PROXY", proxy), stray, *variable]);
                let response = ran.json();
                let check = check(&response, id);
                assert_eq!(check["level"], *level, "{case:?}: {response:#}");
                let hint = check["hint"]["message"].as_str().unwrap_or_default();
                assert!(hint.contains(remedy), "{case:?}: {hint}");
                let worst = response["data"]["checks"].as_array().unwrap().iter();
                let worst = worst.map(|check| match check["level"].as_str() {
                    Some("ok") => 0,
                    Some("warning") => 3,
                    _ => 1,
                });
                let worst: Vec<i32> = worst.collect();
                let code = if worst.contains(&1) {
                    1
                } else {
                    worst.into_iter().max().unwrap()
                };
                assert_eq!(ran.code, code, "{response:#}");
            });
        }
        // Clock skew is detected by comparing with the web server's clock.
        scope.spawn(|| {
            let late = ("KREISNETZ_TEST_NOW", "+10min");
            let response =
                run_doctor(uelzen, &right, &[("HTTPS_PROXY", &open), trust, late]).json();
            let clock = check(&response, "clock");
            assert_eq!(clock["level"], "warning", "{response:#}");
            assert!(
                clock["hint"]["message"]
                    .as_str()
                    .unwrap()
                    .contains("set-ntp"),
                "{clock}"
            );
        });
    });
    drop(runtime);
}

#[test]
fn doctor_command_reports_address_reachability() {
    let mut town = Town::founded(2);
    let authority = town.folder().join("authority.pem");
    let https = SocketAddr::from(([127, 0, 0, 1], free_port()));
    let runtime = runtime();
    let proxy = proxy(
        &runtime,
        ProxyBehaviour::Forward,
        https,
        tls_acceptor(&authority),
    );
    let [uelzen, luechow] = &mut town.nodes[..] else {
        unreachable!()
    };
    let web = format!("/dns/{NAME}/tcp/443/https");
    let closed = free_port();
    let direct = format!("127.0.0.1:{}", uelzen.port);
    let sockets = [uelzen.port, closed].map(|port| format!("/ip4/127.0.0.1/tcp/{port}"));
    let external = format!("{:?}", [&web, &sockets[0], &sockets[1]]);
    for (node, key, value) in [
        (&*uelzen, "network.https_listen", &https.to_string()),
        (uelzen, "network.external", &external),
        (luechow, "proxy.url", &proxy),
    ] {
        node.set(key, value);
    }
    uelzen.start();
    luechow.spawn_with(&[("SSL_CERT_FILE", authority.to_str().unwrap())]);
    uelzen.wait_ready();
    uelzen.write_draft("landraeume", &service("LandRäume"));
    uelzen.publish();
    let mut response = Value::Null;
    wait_for("Lüchow to know the addresses", || {
        response = uelzen.line("doctor --json").json();
        response.to_string().contains("but not at")
            && !response.to_string().contains("do not know yet")
    });
    let reached = check(&response, "reached");
    let message = reached["message"].as_str().unwrap();
    let (open, not) = message.split_once("but not at").unwrap_or_default();
    assert!(open.contains(&direct), "{response:#}");
    assert!(!message.contains(NAME), "dialled back through the proxy");
    assert!(
        not.contains(&format!("127.0.0.1:{closed}: refused")),
        "{response:#}"
    );
    assert_eq!(reached["level"], "warning");
}

#[test]
fn reports_own_expired_certificate() {
    let town = Town::founded(1);
    let uelzen = &town.nodes[0];
    let authority = town.folder().join("authority.pem");
    let mut expired = rcgen::CertificateParams::new(vec![NAME.to_owned()]).unwrap();
    expired.not_after = rcgen::date_time_ymd(2020, 1, 1);
    let runtime = runtime();
    let unreachable = SocketAddr::from(([127, 0, 0, 1], free_port()));
    let proxy = proxy(
        &runtime,
        ProxyBehaviour::Forward,
        unreachable,
        tls_acceptor_with(&authority, expired),
    );
    let external = format!("[\"/dns/{NAME}/tcp/443/https\"]");
    for (key, value) in [("network.external", &external), ("proxy.url", &proxy)] {
        uelzen.set(key, value);
    }
    let mut doctor = uelzen.command(&["doctor", "--json"]);
    let response =
        CommandOutput::from(doctor.env("SSL_CERT_FILE", authority).output().unwrap()).json();
    let own = check(&response, "own_certificate");
    assert_eq!(own["level"], "warning");
    assert!(
        own["message"].as_str().unwrap().contains("expired"),
        "{own}"
    );
    assert!(
        own["hint"]["message"]
            .as_str()
            .unwrap()
            .starts_with("renew"),
        "{own}"
    );

    // A newcomer cannot tell whose fault it is.
    let connect = ["connect", &format!("https://{NAME}"), "--yes"];
    let refused = town
        .visitor("reader")
        .run_with(&connect, &[("KREISNETZ_PROXY__URL", &proxy)]);
    for cause in ["publicly trusted", "your proxy"] {
        assert!(refused.stderr.contains(cause), "{refused:?}");
    }
}

#[test]
fn status_names_a_failing_web_address_while_peers_are_connected() {
    let mut town = Town::founded(2);
    let runtime = runtime();
    let nowhere = SocketAddr::from(([127, 0, 0, 1], free_port()));
    // The node does not know this authority, as if the chain were incomplete.
    let acceptor = tls_acceptor(&town.folder().join("authority.pem"));
    let proxy = proxy(&runtime, ProxyBehaviour::Forward, nowhere, acceptor);

    let uelzen = &mut town.nodes[0];
    let external = format!(r#"["127.0.0.1:{}", "https://{NAME}"]"#, uelzen.port);
    for (key, value) in [("network.external", &external), ("proxy.url", &proxy)] {
        uelzen.set(key, value);
    }
    uelzen.timing.reach_interval = Duration::from_secs(1);
    town.nodes.iter_mut().for_each(Node::start);

    let uelzen = &town.nodes[0];
    uelzen.wait_peers(1);
    wait_for("the warning", || {
        let text = uelzen.line("status").stdout;
        text.contains(&format!("https://{NAME}: the certificate")) && text.contains("whole chain")
    });
}

#[test]
fn untested_web_address_is_a_notice() {
    let mut town = Town::founded(1);
    let node = &mut town.nodes[0];
    node.set("network.external", &format!("https://{NAME}"));
    node.timing.reach_interval = Duration::from_hours(1);
    node.start();
    node.wait_ready();

    let status = node.line("status").ok();
    assert!(status.stdout.contains("is untested"), "{status:?}");
}

#[test]
fn connect_blames_no_password_for_an_unsupported_login() {
    let town = Town::unfounded(1);
    let runtime = runtime();
    let nowhere = SocketAddr::from(([127, 0, 0, 1], free_port()));
    let acceptor = tls_acceptor(&town.folder().join("authority.pem"));
    let ntlm = ProxyBehaviour::RejectConnect("407 No\r\nProxy-Authenticate: NTLM");
    let proxy = proxy(&runtime, ntlm, nowhere, acceptor);

    let founder = town.visitor("founder");
    let sheet = town.folder().join("sheet.txt").display().to_string();
    let address = format!("https://{NAME}");
    let mut found = vec![
        "init",
        "--found",
        "--county",
        "Celle",
        "--address",
        &address,
    ];
    found.extend(["--contact", "it@celle.example", "--sheet", &sheet, "--yes"]);
    let founded = founder.run(&found).ok().stdout;
    assert!(
        founded.contains("publicly trusted") && founded.contains("tcp/443"),
        "{founded}"
    );
    assert!(founded.trim_end().ends_with("regenerated"), "{founded}");

    let invitation = founded.lines().find(|line| line.starts_with("kreisnetz:"));
    for source in [invitation.unwrap(), &address, "https://lüneburg.de"] {
        let connect = ["connect", source, "--yes"];
        let refused = town
            .visitor("reader")
            .run_with(&connect, &[("KREISNETZ_PROXY__URL", &proxy)]);
        assert!(refused.stderr.contains("(Basic)"), "{refused:?}");
        assert!(!refused.stderr.contains("missing or wrong"), "{refused:?}");
    }
}

#[test]
fn doctor_uses_the_new_address_of_a_moved_peer() {
    let mut town = Town::founded(2);
    let [uelzen, luechow] = &mut town.nodes[..] else {
        unreachable!()
    };
    // Both nodes move away from the addresses listed in the charter. Uelzen's new address is known
    // only to Lüchow's running node.
    let moved = format!(
        "{}/p2p/{}",
        move_to_another_port(uelzen),
        peer_id_of(uelzen)
    );
    move_to_another_port(luechow);
    uelzen.start();
    uelzen.wait_responsive();
    luechow.start_with(&[("KREISNETZ_NETWORK__BOOTSTRAP", &format!("[\"{moved}\"]"))]);
    luechow.wait_responsive();
    luechow.wait_peers(1);
    let response = luechow.line("doctor --json").json();
    let tcp = check(&response, "tcp");
    assert_eq!(
        tcp["message"],
        format!("TCP: 127.0.0.1:{} answers", uelzen.port)
    );
}

#[test]
#[ignore = "needs user namespaces"]
fn missing_ipv6_is_not_blamed_on_firewall() {
    let town = Town::unfounded(1);
    let doctor = town.nodes[0].command(&["doctor", "--pre", "[2003:e5::1]:4480", "--json"]);
    let response =
        CommandOutput::from(wrap_command(&["unshare", "-rn"], &doctor).output().unwrap()).json();
    let hint = check(&response, "tcp")["hint"]["message"].as_str().unwrap();
    assert!(
        hint.contains("no IPv6") && !hint.contains("data centre"),
        "{hint}"
    );
}

#[test]
fn private_data_is_omitted_from_the_report() {
    let mut town = Town::founded(1);
    let report = town.folder().join("report.txt");
    let uelzen = &mut town.nodes[0];
    for (key, value) in [
        ("proxy.url", "http://geheim@proxy.intern:3128"),
        ("proxy.except", "[\"kreishaus.intern\"]"),
        ("network.external", "[\"/ip4/10.1.2.3/tcp/4480\"]"),
        (
            "network.bootstrap",
            &format!("/dns/nas.intern/tcp/443/https/p2p/{UNUSED_PEER_ID}"),
        ),
        ("assets.total", "32GiB"),
    ] {
        uelzen.set(key, value);
    }
    uelzen.start();
    uelzen.wait_responsive();
    let file = report.to_str().unwrap();
    let ran = uelzen.run(&["doctor", "--report", file]);
    assert!(ran.stdout.contains(file), "{ran:?}");
    assert_ne!(uelzen.stop(), -1);

    let text = fs::read_to_string(&report).unwrap();
    for expected in [
        env!("CARGO_PKG_VERSION"),
        "assets.total = \"32GiB\"",
        "proxy.url = (…)",
        "node started",
        "error    proxy:",
    ] {
        assert!(text.contains(expected), "{expected} is missing: {text}");
    }
    let home = uelzen.home.to_str().unwrap();
    for secret in ["geheim", "intern", "10.1.2.3", "127.0.0.", home, "digital@"] {
        assert!(!text.contains(secret), "{secret} leaked: {text}");
    }
    let again = uelzen.run(&["doctor", "--report", file, "--json"]);
    again.fails(5, "exists");
    assert!(Path::new(file).exists());
}
