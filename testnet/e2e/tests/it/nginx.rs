//! Runs nginx with parts of the sample configuration, on loopback.

use std::fs;
use std::net::TcpStream;
use std::path::Path;
use std::process::Command;

use crate::town::{Running, wait_for};

pub(crate) const SAMPLE: &str = include_str!("../../../../config/nginx.conf");

/// Starts nginx with the blocks `servers`, and waits until it listens on `ports`.
pub(crate) fn start(folder: &Path, servers: &str, ports: &[u16]) -> Running {
    let buffers = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"];
    let buffers = buffers
        .map(|name| format!("{name}_temp_path {name};"))
        .join(" ");
    // A single process keeps its user, so it can open the sockets of the nodes.
    let config = format!(
        "daemon off; master_process off; pid nginx.pid; error_log stderr; events {{}}\n\
         http {{ access_log off; {buffers}\n{servers}\n}}"
    );
    let file = folder.join("nginx.conf");
    fs::write(&file, config).unwrap();
    let mut command = Command::new("nginx");
    command.args(["-e", "stderr", "-p"]).arg(folder);
    let mut nginx = Running(command.arg("-c").arg(file).spawn().unwrap());
    wait_for("nginx", || {
        assert!(nginx.0.try_wait().unwrap().is_none(), "nginx has stopped");
        ports
            .iter()
            .all(|port| TcpStream::connect(("127.0.0.1", *port)).is_ok())
    });
    nginx
}

/// Starts the sample's host for other nodes on `port`, without TLS. It passes requests on to `upstream`.
pub(crate) fn start_for_nodes(folder: &Path, port: u16, upstream: u16) -> Running {
    let (public, _) = SAMPLE.split_once("# For the intranet").unwrap();
    let lines: Vec<_> = public
        .lines()
        .filter(|line| !line.contains("ssl_certificate") && !line.contains("listen [::]"))
        .collect();
    let server = lines
        .join("\n")
        .replace(":4481", &format!(":{upstream}"))
        .replace("443 ssl", &format!("127.0.0.1:{port}"));
    start(folder, &server, &[port])
}
