//! An nginx reverse proxy that terminates TLS for an open county's node, optionally with a web
//! application firewall.

use std::fs;
use std::path::Path;
use std::process::Command;

use super::certificates::Certificate;
use super::namespaces::inside;
use super::programs::{MODSECURITY_MODULE, run};
use crate::failure::Failure;

/// Public host name of the web server.
pub(super) const NAME: &str = "kreisnetz.landkreis-x.de";
/// The node's listener that nginx forwards to.
pub(super) const UPSTREAM: &str = "127.0.0.1:4481";

/// Starts nginx on `host` and returns once it is listening.
pub(super) fn start(
    host: &str,
    folder: &Path,
    certificate: &Certificate,
    has_firewall: bool,
) -> Result<(), Failure> {
    let (load, rules) = if has_firewall {
        let rules = folder.join("modsecurity.conf");
        fs::write(&rules, modsecurity_config(folder)).map_err(Failure::at_file(&rules))?;
        let rules = format!(
            "modsecurity on; modsecurity_rules_file {};",
            rules.display()
        );
        (format!("load_module {MODSECURITY_MODULE};"), rules)
    } else {
        (String::new(), String::new())
    };

    let settings = format!(
        "{load}
user www-data;
pid {folder}/nginx.pid;
error_log {folder}/nginx.log;
events {{}}
http {{
    access_log off;
    client_body_temp_path {folder}/nginx-requests;
    proxy_temp_path {folder}/nginx-answers;
    server {{
        listen 443 ssl;
        server_name {NAME};
        ssl_certificate {certificate};
        ssl_certificate_key {key};
        {rules}
        location /kreisnetz/ {{ proxy_pass http://{UPSTREAM}; proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for; access_log off; }}
    }}
}}
",
        folder = folder.display(),
        certificate = certificate.file.display(),
        key = certificate.key.display(),
    );

    let file = folder.join("nginx.conf");
    fs::write(&file, settings).map_err(Failure::at_file(&file))?;
    run(inside(host, &Command::new("nginx")).arg("-c").arg(&file))?;
    Ok(())
}

/// Returns Debian's default ModSecurity configuration, switched from logging to blocking.
fn modsecurity_config(folder: &Path) -> String {
    format!(
        "Include /etc/nginx/modsecurity.conf
SecRuleEngine On
SecAuditLog {}/modsecurity.log
Include /etc/modsecurity/crs/crs-setup.conf
Include /usr/share/modsecurity-crs/rules/*.conf
",
        folder.display()
    )
}
