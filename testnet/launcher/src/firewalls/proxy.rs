//! A Squid proxy that intercepts all TLS connections of a firewalled county.

use std::fs;
use std::os::unix::fs::{MetadataExt, chown};
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;
use std::time::{Duration, Instant};

use super::certificates::Certificate;
use super::namespaces::inside;
use super::programs::run;
use crate::failure::Failure;
use crate::interrupt;
use crate::process::ProcessId;

/// Host name of the proxy.
pub(super) const NAME: &str = "proxy.intern";
pub(super) const PORT: u16 = 3128;
/// Proxy credentials, in the format of `proxy.password_file`.
pub(super) const CREDENTIALS: &str = "kreisnetz:geheim";
/// Squid's certificate generator.
const CERTGEN: &str = "/usr/lib/squid/security_file_certgen";
/// A directory owned by the Squid user, used to find its uid and gid.
const SPOOL: &str = "/var/spool/squid";
/// Log message indicating that Squid is ready.
const READY_MESSAGE: &str = "Accepting SSL bumped HTTP Socket connections";
const STOP_TIMEOUT: Duration = Duration::from_secs(20);

/// A running Squid process.
#[derive(Debug)]
pub(super) struct Proxy {
    host: &'static str,
    folder: PathBuf,
    process: ProcessId,
}

impl Proxy {
    /// Starts Squid on `host`. Squid issues its certificates with the CA `own`, and trusts servers
    /// certified by the CA `trusted`.
    pub(super) fn start(
        host: &'static str,
        folder: PathBuf,
        own: &Certificate,
        trusted: &Certificate,
        require_password: bool,
    ) -> Result<Self, Failure> {
        let user = fs::metadata(SPOOL).map_err(Failure::at_file(SPOOL))?;
        fs::create_dir(&folder).map_err(Failure::at_file(&folder))?;
        chown(&folder, Some(user.uid()), Some(user.gid())).map_err(Failure::at_file(&folder))?;

        let mut certgen = Command::new(CERTGEN);
        certgen
            .args(["-c", "-s"])
            .arg(folder.join("certificates"))
            .args(["-M", "4MB"])
            .uid(user.uid())
            .gid(user.gid());
        run(&mut certgen)?;

        let auth = if require_password {
            let script = folder.join("password.sh");
            let (name, password) = CREDENTIALS.split_once(':').unwrap_or_default();
            let text = format!(
                "while read -r given; do [ \"$given\" = '{name} {password}' ] && echo OK || echo ERR; done\n"
            );
            fs::write(&script, text).map_err(Failure::at_file(&script))?;
            format!(
                "auth_param basic program /bin/sh {}\nacl known proxy_auth REQUIRED\nhttp_access deny !known",
                script.display()
            )
        } else {
            String::new()
        };
        let settings = folder.join("squid.conf");
        fs::write(&settings, squid_config(&folder, own, trusted, &auth))
            .map_err(Failure::at_file(&settings))?;

        let process = launch(host, &folder)?;
        Ok(Self {
            host,
            folder,
            process,
        })
    }

    /// Restarts Squid, breaking all connections.
    pub(super) fn restart(&mut self) -> Result<(), Failure> {
        ProcessId::stop_all(&[self.process], STOP_TIMEOUT)?;
        self.process = launch(self.host, &self.folder)?;
        Ok(())
    }

    /// Returns the number of requests so far. Only one node uses the proxy.
    pub(super) fn requests(&self) -> Result<u64, Failure> {
        let log = self.folder.join("access.log");
        let text = fs::read_to_string(&log).map_err(Failure::at_file(log))?;
        Ok(count_requests(&text))
    }
}

/// Counts log lines such as `1798004984.893 2 46.7.0.1 TCP_MISS/200 427 POST
/// https://…/kreisnetz/1/SESSION/up - …`.
fn count_requests(log: &str) -> u64 {
    log.matches(" POST https://").count() as u64
}

/// Firewall rules that answer 1% of outbound HTTPS packets with a TCP reset.
pub(super) const RESET_RULES: &str = "
table inet cut {
    chain out {
        type filter hook output priority 0;
        tcp dport 443 ct state established numgen random mod 100 == 0 counter reject with tcp reset
    }
}";

fn launch(host: &str, folder: &Path) -> Result<ProcessId, Failure> {
    let log = folder.join("squid.log");
    let _ = fs::remove_file(&log);
    let mut squid = inside(host, &Command::new("squid"));
    squid.arg("-N").arg("-f").arg(folder.join("squid.conf"));
    let process = ProcessId::spawn(squid, &folder.join("output.log"))?;

    let deadline = Instant::now() + crate::wait::STALL_MAX;
    while !fs::read_to_string(&log).is_ok_and(|text| text.contains(READY_MESSAGE)) {
        if interrupt::is_pending() {
            return Err(Failure::Interrupted);
        }
        if !process.is_running() || Instant::now() >= deadline {
            let output = fs::read_to_string(folder.join("output.log")).unwrap_or_default();
            return Err(Failure::Command {
                command: "squid".to_owned(),
                message: output.trim().to_owned(),
            });
        }
        thread::sleep(Duration::from_millis(20));
    }
    Ok(process)
}

fn squid_config(folder: &Path, own: &Certificate, trusted: &Certificate, auth: &str) -> String {
    format!(
        "http_port {PORT} ssl-bump cert={own} key={key} generate-host-certificates=on dynamic_cert_mem_cache_size=4MB
sslcrtd_program {CERTGEN} -s {folder}/certificates -M 4MB
sslcrtd_children 1 startup=1
acl begun at_step SslBump1
ssl_bump peek begun
ssl_bump bump all
tls_outgoing_options cafile={trusted}
{auth}
http_access allow all
cache deny all
visible_hostname {NAME}
pid_filename {folder}/squid.pid
access_log stdio:{folder}/access.log
cache_log {folder}/squid.log
coredump_dir none
pinger_enable off
shutdown_lifetime 0 seconds
",
        own = own.file.display(),
        key = own.key.display(),
        trusted = trusted.file.display(),
        folder = folder.display(),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counts_the_requests_of_all_sessions() {
        let line = |session: &str| {
            format!(
                "1.2 2 46.7.0.1 TCP_MISS/200 42 POST https://kreisnetz.landkreis-x.de/kreisnetz/1/{session}/up - HIER_DIRECT/46.1.0.1 -\n"
            )
        };
        let connect = "1.1 2 46.7.0.1 NONE_NONE/200 0 CONNECT kreisnetz.landkreis-x.de:443 - HIER_DIRECT/46.1.0.1 -\n";
        let log = format!("{connect}{}{}{}", line("a"), line("b"), line("a"));
        assert_eq!(count_requests(&log), 3);
    }
}
