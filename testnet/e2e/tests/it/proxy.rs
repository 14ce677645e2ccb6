//! A county behind a TLS-intercepting proxy is a full member.

use std::fs;
use std::io::{Read, Write};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use futures_rustls::TlsAcceptor;
use futures_rustls::rustls::ServerConfig;
use futures_rustls::rustls::pki_types::PrivateKeyDer;
use rcgen::{BasicConstraints, CertificateParams, IsCa, KeyPair};
use serde_json::Value;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt, copy_bidirectional};
use tokio::net::{TcpListener, TcpStream};
use tokio::runtime::Runtime;
use tokio_util::compat::{FuturesAsyncReadCompatExt, TokioAsyncReadCompatExt};

use crate::assets::write_asset;
use crate::durability::{is_intact, publish};
use crate::software::download;
use crate::town::{CommandOutput, Node, Town, free_port, wait_for};

/// Host name that only the test proxy can resolve.
pub(crate) const NAME: &str = "kreisnetz.landkreis-uelzen.de";
/// The `Proxy-Authorization` value that the test proxy requires. It encodes `luechow:geheim`.
const PASSWORD: &str = "Basic bHVlY2hvdzpnZWhlaW0=";

/// A TLS-intercepting proxy, as required by BSI IT-Grundschutz NET.3.2.A21.
pub(crate) struct Proxy {
    runtime: Runtime,
    address: SocketAddr,
    cuts: Arc<Cuts>,
}

#[derive(Default)]
struct Cuts {
    /// Approximate number of response bytes after which a new connection is closed. 0 disables the
    /// limit.
    after_bytes: AtomicU64,
    count: AtomicU64,
}

impl Proxy {
    fn start(node: SocketAddr, authority: &Path) -> Self {
        let tls = tls_acceptor(authority);
        let cuts = Arc::<Cuts>::default();
        let runtime = tokio::runtime::Builder::new_multi_thread()
            .worker_threads(1)
            .enable_all()
            .build()
            .unwrap();
        let listener = runtime.block_on(TcpListener::bind("127.0.0.1:0")).unwrap();
        let address = listener.local_addr().unwrap();
        let cut = Arc::clone(&cuts);
        runtime.spawn(async move {
            loop {
                let (client, _) = listener.accept().await.unwrap();
                let tls = tls.clone();
                let cut = Arc::clone(&cut);
                tokio::spawn(async move { serve_client(client, node, tls, &cut).await });
            }
        });
        Self {
            runtime,
            address,
            cuts,
        }
    }
}

/// Returns a TLS acceptor for the test host. Writes its CA certificate to `authority`.
pub(crate) fn tls_acceptor(authority: &Path) -> TlsAcceptor {
    tls_acceptor_with(
        authority,
        CertificateParams::new(vec![NAME.to_owned()]).unwrap(),
    )
}

/// Like [`tls_acceptor`], but the certificate's names and validity dates come from `server`.
pub(crate) fn tls_acceptor_with(authority: &Path, server: CertificateParams) -> TlsAcceptor {
    let authority_key = KeyPair::generate().unwrap();
    let mut params = CertificateParams::new(Vec::new()).unwrap();
    params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    let issuer = params.self_signed(&authority_key).unwrap();
    fs::write(authority, issuer.pem()).unwrap();
    let key = KeyPair::generate().unwrap();
    let certificate = server.signed_by(&key, &issuer, &authority_key).unwrap();
    let provider = futures_rustls::rustls::crypto::aws_lc_rs::default_provider();
    let config = ServerConfig::builder_with_provider(provider.into())
        .with_safe_default_protocol_versions()
        .unwrap()
        .with_no_client_auth()
        .with_single_cert(
            vec![certificate.der().clone()],
            PrivateKeyDer::Pkcs8(key.serialize_der().into()),
        )
        .unwrap();
    TlsAcceptor::from(Arc::new(config))
}

async fn serve_client(mut client: TcpStream, node: SocketAddr, tls: TlsAcceptor, cuts: &Cuts) {
    let mut head = Vec::new();
    while !head.ends_with(b"\r\n\r\n") {
        let Ok(byte) = client.read_u8().await else {
            return;
        };
        head.push(byte);
    }
    let head = String::from_utf8(head).unwrap();
    let response = if !head.contains(PASSWORD) {
        "407 Proxy Authentication Required\r\nProxy-Authenticate: Basic realm=\"Kreis\"\r\nContent-Length: 0"
    } else if !head.starts_with(&format!("CONNECT {NAME}:443 ")) {
        "403 Forbidden\r\nContent-Length: 0"
    } else {
        "200 Connection established"
    };
    let response = format!("HTTP/1.1 {response}\r\n\r\n");
    if client.write_all(response.as_bytes()).await.is_err() || !response.contains(" 200 ") {
        return;
    }
    let Ok(client) = tls.accept(client.compat()).await else {
        return;
    };
    let Ok(node) = TcpStream::connect(node).await else {
        return;
    };
    let limit = cuts.after_bytes.load(Ordering::Relaxed);
    if limit == 0 {
        let _ = copy_bidirectional(&mut client.compat(), &mut { node }).await;
    } else if forward_truncated(client.compat(), node, limit).await {
        cuts.count.fetch_add(1, Ordering::Relaxed);
    }
}

/// Forwards the request in full, but only `limit` bytes of the responses. Returns whether it cut one.
async fn forward_truncated(
    client: impl AsyncRead + AsyncWrite,
    node: TcpStream,
    limit: u64,
) -> bool {
    let (mut from_client, mut to_client) = tokio::io::split(client);
    let (from_node, mut to_node) = node.into_split();
    let mut responses = from_node.take(limit);
    tokio::select! {
        _ = tokio::io::copy(&mut from_client, &mut to_node) => {}
        _ = tokio::io::copy(&mut responses, &mut to_client) => {}
    }
    responses.limit() == 0
}

/// Returns the JSON description of the node's only peer.
fn peer(node: &Node) -> Value {
    let peers = node.data("peers");
    peers["items"][0].clone()
}

/// Returns two stopped nodes, of which the second reaches the first only through the proxy, and the path of
/// the proxy's CA certificate.
fn town_with_proxy() -> (Town, Proxy, PathBuf) {
    let town = Town::founded(2);
    let https = free_port();
    let (proxy, authority) = put_behind_proxy(&town, https, https);
    (town, proxy, authority)
}

/// Lets the second of two nodes reach the first only through a new proxy. The proxy connects to the port
/// `front`, and the first node listens on `https`.
pub(crate) fn put_behind_proxy(town: &Town, front: u16, https: u16) -> (Proxy, PathBuf) {
    let authority = town.folder().join("authority.pem");
    let proxy = Proxy::start(SocketAddr::from(([127, 0, 0, 1], front)), &authority);
    let [uelzen, luechow] = &town.nodes[..] else {
        unreachable!()
    };
    uelzen.set("network.https_listen", &format!("127.0.0.1:{https}"));
    let address = crate::synthetic::address_of(uelzen);
    let peer_id = address.rsplit('/').next().unwrap();
    // Without private ranges, Lüchow cannot dial Uelzen's loopback addresses directly.
    luechow.set("network.private_ranges", "[]");
    luechow.set("network.inbound", "false");
    let address = format!("/dns/{NAME}/tcp/443/https/p2p/{peer_id}");
    luechow.set("network.bootstrap", &address);
    luechow.set("proxy.url", &format!("http://{}", proxy.address));
    luechow.set("proxy.password_file", "proxy.txt");
    fs::write(luechow.home.join("proxy.txt"), "luechow:geheim\n").unwrap();
    (proxy, authority)
}

#[test]
fn download_survives_a_cut_in_a_long_response() {
    const BYTES: usize = 8_000_000;
    let (mut town, proxy, authority) = town_with_proxy();
    let [uelzen, luechow] = &mut town.nodes[..] else {
        unreachable!()
    };
    proxy.cuts.after_bytes.store(5_000_000, Ordering::Relaxed);
    luechow.set("assets.keep_copies", "false");
    uelzen.start();
    luechow.spawn_with(&[("SSL_CERT_FILE", authority.to_str().unwrap())]);
    uelzen.wait_ready();
    publish(uelzen, "kuubu", BYTES);
    luechow.wait_responsive();
    luechow.wait_title("uelzen/kuubu", "kuubu");

    download(luechow, "uelzen/kuubu");
    assert!(is_intact(luechow, BYTES));
    assert!(proxy.cuts.count.load(Ordering::Relaxed) > 0);
}

#[test]
fn works_behind_tls_intercepting_proxy() {
    let (mut town, proxy, authority) = town_with_proxy();
    let [uelzen, luechow] = &mut town.nodes[..] else {
        unreachable!()
    };
    fs::write(luechow.home.join("proxy.txt"), "luechow:falsch\n").unwrap();

    uelzen.start();
    let trust = [("SSL_CERT_FILE", authority.to_str().unwrap())];
    luechow.spawn_with(&trust);
    luechow.wait_responsive();
    wait_for("the proxy to refuse the password", || {
        peer(luechow)["unreached"]["reason"] == "proxy_password"
    });
    assert_ne!(luechow.stop(), -1);

    fs::write(luechow.home.join("proxy.txt"), "luechow:geheim\n").unwrap();
    luechow.spawn_with(&trust);
    luechow.wait_peers(1);
    let route = peer(luechow);
    assert_eq!(
        (&route["path"], &route["transport"]),
        (&"proxy".into(), &"https".into())
    );
    write_asset(uelzen, 4, 3_000_000);
    uelzen.publish();
    luechow.write_draft("landraeume", &crate::town::service("LandRäume"));
    wait_for("Lüchow to be allowed to sign", || {
        luechow
            .publish_with(&["--yes", "--no-input", "--json"])
            .code
            == 0
    });
    wait_for("Lüchow's catalog at Uelzen", || {
        !uelzen.search("LandRäume").is_empty()
    });

    // Truncate long responses from here on.
    proxy.cuts.after_bytes.store(100_000, Ordering::Relaxed);
    wait_for("kuubu at Lüchow", || !luechow.search("kuubu").is_empty());
    luechow
        .line("adopt uelzen/kuubu --yes --no-input --json")
        .ok();
    drop(proxy.runtime);
}

#[test]
fn init_joins_through_the_named_proxy() {
    let mut town = Town::founded(1);
    let celle = town.visitor("celle");
    let authority = town.folder().join("authority.pem");
    let password = town.folder().join("proxy.txt");
    fs::write(&password, "luechow:geheim\n").unwrap();
    let https = SocketAddr::from(([127, 0, 0, 1], free_port()));
    let proxy = Proxy::start(https, &authority);
    let uelzen = &mut town.nodes[0];
    uelzen.set("network.https_listen", &https.to_string());
    uelzen.start();
    uelzen.wait_ready();
    uelzen.publish_service("bus", "Rufbus");

    let direct = crate::connecting::invitation(uelzen);
    let (_, charter) = direct.rsplit_once(',').unwrap();
    let invitation = format!("kreisnetz:/dns/{NAME}/tcp/443/https,{charter}");
    let url = format!("http://{}", proxy.address);
    let mut init = celle.command(&["init", &invitation, "--proxy", &url, "--county=celle"]);
    init.args(["--contact=it@celle.example", "--sheet", &celle.sheet()]);
    init.env("SSL_CERT_FILE", &authority);
    init.env("KREISNETZ_PROXY__PASSWORD_FILE", &password);
    CommandOutput::from(init.output().unwrap()).ok();

    assert_eq!(celle.title("uelzen/bus").unwrap(), "Rufbus");
    let settings = fs::read_to_string(celle.home.join("config.toml")).unwrap();
    assert!(settings.contains(&url), "{settings}");
}

/// Starts an HTTP server that responds to every request with `file`.
fn serve_file(file: Vec<u8>) -> SocketAddr {
    let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap();
    std::thread::spawn(move || {
        for stream in listener.incoming() {
            let mut stream = stream.unwrap();
            let _ = stream.read(&mut [0; 4096]);
            let head = format!("HTTP/1.1 200 OK\r\nContent-Length: {}\r\n\r\n", file.len());
            let _ = stream.write_all(head.as_bytes());
            let _ = stream.write_all(&file);
        }
    });
    address
}

#[test]
fn imports_bundle_from_url_through_proxy() {
    let mut town = Town::founded(2);
    town.nodes.iter_mut().for_each(Node::start);
    town.nodes.iter().for_each(Node::wait_ready);
    write_asset(&town.nodes[0], 4, 1_000);
    town.nodes[0].publish();
    let bundle = town.folder().join("kreise.bundle");
    let path = bundle.to_str().unwrap();
    town.nodes[0].run(&["export", "bundle", "-o", path]).ok();
    let authority = town.folder().join("authority.pem");
    let proxy = Proxy::start(serve_file(fs::read(&bundle).unwrap()), &authority);
    let import = |name: &str| {
        let url = format!("https://{name}/kreise.bundle");
        let mut command = town.nodes[1].command(&["import", &url, "--dry-run", "--json"]);
        let proxy = format!("http://luechow:geheim@{}", proxy.address);
        command.env("KREISNETZ_PROXY__URL", proxy);
        let ran = command.env("SSL_CERT_FILE", &authority).output().unwrap();
        crate::town::CommandOutput::from(ran)
    };
    let imported = import(NAME).ok().json();
    assert_eq!(imported["data"]["catalogs"]["refused"], 0, "{imported}");
    let refused = import("anderswo.de").fails(7, "import_invalid");
    assert!(refused.to_string().contains("403"), "{refused}");
}

#[test]
fn read_only_node_connects_through_proxy() {
    let mut town = Town::founded(1);
    let https = SocketAddr::from(([127, 0, 0, 1], free_port()));
    let uelzen = &mut town.nodes[0];
    uelzen.set("network.https_listen", &https.to_string());
    uelzen.start();
    uelzen.wait_ready();
    uelzen.publish_service("lotse", "Lotse");
    let on_loopback = crate::connecting::invitation(uelzen);
    let reader = town.visitor("reader");
    let authority = town.folder().join("authority.pem");
    let run = |proxy: &Proxy, password: &str, arguments: &[&str]| {
        let mut command = reader.command(arguments);
        let url = format!("http://luechow:{password}@{}", proxy.address);
        command
            .env("HTTPS_PROXY", url)
            .env("SSL_CERT_FILE", &authority);
        command.env_remove("NO_PROXY").env_remove("no_proxy");
        crate::town::CommandOutput::from(command.arg("--json").output().unwrap())
    };

    // A page cannot lead to a private address, unless the settings allow it.
    let page = Proxy::start(serve_file(on_loopback.clone().into_bytes()), &authority);
    let url = format!("https://{NAME}/katalog/");
    let refused = run(&page, "geheim", &["connect", &url]).fails(32, "timeout");
    let unreached = refused["error"]["message"].as_str().unwrap();
    assert!(
        unreached.contains("private address outside network.private_ranges"),
        "{unreached}"
    );
    fs::create_dir(&reader.home).unwrap();
    reader.set("network.private_ranges", "127.0.0.0/8");
    run(&page, "geheim", &["connect", &url]).ok();
    fs::remove_dir_all(&reader.home).unwrap();

    let proxy = Proxy::start(https, &authority);
    let address = format!("/dns/{NAME}/tcp/443/https");
    let invitation = crate::connecting::with_address(&on_loopback, &address);
    let refused = run(&proxy, "falsch", &["connect", &invitation]).fails(32, "timeout");
    let unreached = refused["error"]["message"].as_str().unwrap();
    assert!(
        unreached.ends_with("password for the proxy are missing or wrong"),
        "{unreached}"
    );
    run(&proxy, "geheim", &["connect", &invitation]).ok();
    run(&proxy, "geheim", &["sync"]).ok();
    assert_eq!(reader.search("Lotse"), ["uelzen/lotse"]);
}
