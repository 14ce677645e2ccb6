//! `cargo compare proxy`: one large file, from a node behind nginx to a county whose Squid intercepts
//! TLS, beside curl on the same path.
//!
//! The link between Squid and nginx is that of [`crate::delay`], with a higher rate.

use std::fs;
use std::net::TcpStream;
use std::path::Path;
use std::process::Command;
use std::thread;
use std::time::Duration;

use anyhow::{Context, ensure};
use kreisnetz_testkit::process::{Running, free_port, log_to};
use serde_json::json;

use crate::args::Common;
use crate::blobs::content;
use crate::blobs::nodes::found;
use crate::delay::Link;
use crate::memory::timed;
use crate::namespace;
use crate::node::Node;

const BITS_PER_SECOND: f64 = 100e6;
const HOST: &str = "kreisnetz.landkreis-uelzen.de";
const CERTGEN: &str = "/usr/lib/squid/security_file_certgen";
const REFERENCE: &str = "uelzen/daten";

#[derive(Debug, clap::Args)]
pub(crate) struct Proxy {
    /// Size of the file, in bytes.
    #[arg(long, default_value_t = 120_000_000)]
    bytes: u64,
    #[arg(long, default_value_t = 3)]
    runs: usize,
    #[command(flatten)]
    common: Common,
}

/// The ports on the way, in the order in which a request passes them.
#[derive(Clone, Copy)]
struct Ports {
    squid: u16,
    nginx: u16,
    node: u16,
}

pub(crate) fn run(given: &Proxy) -> anyhow::Result<()> {
    ensure!(
        namespace::is_inside(),
        "port 443 needs a network namespace, and `unshare --user --net` is not allowed here"
    );
    let folder = given.common.folder()?;
    let folder = folder.path();
    content::write(&folder.join("content"), given.bytes, 1)?;

    let ports = Ports {
        squid: free_port(),
        nginx: free_port(),
        node: free_port(),
    };
    create_certificates(folder)?;
    let _nginx = start_nginx(folder, ports)?;
    let _link = Link::between(443, ports.nginx, BITS_PER_SECOND)?;
    let _squid = start_squid(folder, ports)?;

    let megabits = |seconds: f64| 8.0 * given.bytes as f64 / seconds / 1e6;
    for _ in 0..given.runs {
        let ours = megabits(download(folder, ports)?);
        let curl = megabits(curl(folder, ports)?);
        if given.common.json {
            println!(
                "{}",
                json!({"mbit_per_second": ours, "curl_mbit_per_second": curl})
            );
        } else {
            println!("download {ours:.0} Mbit/s | curl {curl:.0} Mbit/s");
        }
    }
    Ok(())
}

/// Returns the seconds from the start of `download` until the file is saved.
fn download(folder: &Path, ports: Ports) -> anyhow::Result<f64> {
    let homes = tempfile::tempdir_in(folder)?;
    let mut addresses = vec![format!("/dns/{HOST}/tcp/443/https")];
    let [mut publisher, mut county] = found(homes.path(), |_| Ok(std::mem::take(&mut addresses)))?;
    let set = |node: &Node, key, value: &str| node.call(&["config", "set", key, value]);
    set(
        &publisher,
        "network.https_listen",
        &format!("127.0.0.1:{}", ports.node),
    )?;
    set(&county, "network.inbound", "false")?;
    set(
        &county,
        "proxy.url",
        &format!("http://127.0.0.1:{}", ports.squid),
    )?;

    publisher.start()?;
    let mut trusting = county.command(&["run"]);
    trusting.env("SSL_CERT_FILE", folder.join("authority.pem"));
    county.start_as(trusting)?;
    publisher.poll_until(&["status"], |data| data["peers"]["connected"] == 1)?;

    let mut publish = vec![
        "publish",
        "content",
        "--title",
        "Daten",
        "--licence",
        "none",
    ];
    publish.extend(["--summary", "Eine große Datei.", "--yes"]);
    let mut publishing = publisher.command(&publish);
    publishing.current_dir(folder);
    timed(publishing)?;
    county.poll_until(&["show", REFERENCE], |_| true)?;

    // `download` syncs the file system, and must not pay for what the preparation has written.
    rustix::fs::sync();
    let target = homes.path().join("saved");
    let download = county.command(&["download", REFERENCE, "--to", &target.to_string_lossy()]);
    Ok(timed(download)?.0)
}

fn curl(folder: &Path, ports: Ports) -> anyhow::Result<f64> {
    let proxy = ports.squid;
    let line = format!(
        "curl --fail --silent --show-error --noproxy none --proxy http://127.0.0.1:{proxy} --cacert authority.pem --output saved.bin https://{HOST}/teil-000/00000.bin"
    );
    Ok(timed(command(folder, &line))?.0)
}

/// Creates an authority, with which Squid also signs, and the web server's certificate.
fn create_certificates(folder: &Path) -> anyhow::Result<()> {
    let request = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes";
    for line in [
        format!("{request} -subj /CN=authority -keyout authority.key -out authority.pem"),
        format!(
            "{request} -subj /CN={HOST} -keyout host.key -out host.pem -CA authority.pem -CAkey authority.key -addext basicConstraints=CA:FALSE -addext subjectAltName=DNS:{HOST}"
        ),
        format!("{CERTGEN} -c -s certificates -M 4MB"),
    ] {
        timed(command(folder, &line)).context("openssl and squid-openssl must be installed")?;
    }
    Ok(())
}

fn start_nginx(folder: &Path, ports: Ports) -> anyhow::Result<Running> {
    let Ports { nginx, node, .. } = ports;
    let temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"]
        .map(|name| format!("{name}_temp_path {name};"))
        .concat();
    let settings = format!(
        "daemon off;
master_process off;
pid nginx.pid;
events {{}}
http {{
    access_log off;
    {temporary}
    server {{
        listen 127.0.0.1:{nginx} ssl;
        ssl_certificate host.pem;
        ssl_certificate_key host.key;
        root content;
        location /kreisnetz/ {{
            proxy_pass http://127.0.0.1:{node};
            proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;
        }}
    }}
}}
"
    );
    fs::write(folder.join("nginx.conf"), settings)?;
    start_server(folder, "nginx", "-p . -e stderr -c nginx.conf", nginx)
}

fn start_squid(folder: &Path, ports: Ports) -> anyhow::Result<Running> {
    let port = ports.squid;
    let path = folder.display();
    let settings = format!(
        "http_port 127.0.0.1:{port} ssl-bump cert={path}/authority.pem key={path}/authority.key generate-host-certificates=on
sslcrtd_program {CERTGEN} -s {path}/certificates -M 4MB
acl begun at_step SslBump1
ssl_bump peek begun
ssl_bump bump all
tls_outgoing_options cafile={path}/authority.pem
hosts_file {path}/hosts
http_access allow all
cache deny all
visible_hostname proxy
pid_filename none
access_log none
cache_log /dev/null
pinger_enable off
"
    );
    fs::write(folder.join("hosts"), format!("127.0.0.1 {HOST}\n"))?;
    fs::write(folder.join("squid.conf"), settings)?;
    // Squid names its shared memory after the service, so a name of our own avoids another Squid's.
    start_server(
        folder,
        "squid",
        "-N -d 1 -n kreisnetzcompare -f squid.conf",
        port,
    )
}

/// Starts a server, and waits until it listens on `port`.
fn start_server(folder: &Path, name: &str, arguments: &str, port: u16) -> anyhow::Result<Running> {
    // As root it would switch to a user that does not exist in our namespace.
    let line = format!("unshare --map-user=1 --map-group=1 /usr/sbin/{name} {arguments}");
    let mut server = command(folder, &line);
    let log = folder.join(format!("{name}.log"));
    log_to(&mut server, &log)?;

    let mut server = Running(server.spawn()?);
    while TcpStream::connect(("127.0.0.1", port)).is_err() {
        let has_exited = server.try_wait()?.is_some();
        ensure!(!has_exited, "{name}: {}", fs::read_to_string(&log)?);
        thread::sleep(Duration::from_millis(20));
    }
    Ok(server)
}

/// Returns the command for a `line` without quotes.
fn command(folder: &Path, line: &str) -> Command {
    let mut words = line.split_whitespace();
    let mut command = Command::new(words.next().unwrap_or_default());
    command.args(words).current_dir(folder);
    command
}
