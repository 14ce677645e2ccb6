//! Checks that the required system programs are installed, and runs them.

use crate::failure::Failure;
use std::path::Path;
use std::process::{Command, Stdio};

/// The nginx module for the ModSecurity web application firewall.
pub(super) const MODSECURITY_MODULE: &str = "/usr/lib/nginx/modules/ngx_http_modsecurity_module.so";
/// Required files and the Debian packages that provide them.
const REQUIRED: [(&str, &str); 5] = [
    ("/usr/sbin/ip", "iproute2"),
    ("/usr/sbin/nft", "nftables"),
    ("/usr/bin/openssl", "openssl"),
    ("/usr/lib/squid/security_file_certgen", "squid-openssl"),
    ("/usr/sbin/nginx", "nginx"),
];
/// Files that the web application firewall needs, each with the package that provides it.
const WEB_FIREWALL: [(&str, &str); 2] = [
    (MODSECURITY_MODULE, "libnginx-mod-http-modsecurity"),
    ("/usr/share/modsecurity-crs/rules", "modsecurity-crs"),
];

/// Checks the scenario's prerequisites.
///
/// # Errors
///
/// Fails if not run as root or a required file is missing.
pub(super) fn check_prerequisites(with_web_firewall: bool) -> Result<(), Failure> {
    if !rustix::process::geteuid().is_root() {
        return Err(Failure::NotRoot);
    }

    let extra = if with_web_firewall {
        &WEB_FIREWALL[..]
    } else {
        &[]
    };
    let (files, packages): (Vec<_>, Vec<_>) = REQUIRED
        .iter()
        .chain(extra)
        .copied()
        .filter(|(file, _)| !Path::new(file).exists())
        .unzip();
    if files.is_empty() {
        Ok(())
    } else {
        Err(Failure::MissingPrograms { files, packages })
    }
}

/// Runs a command to completion and returns its stdout.
pub(super) fn run(command: &mut Command) -> Result<String, Failure> {
    let output = command.stdin(Stdio::null()).output();
    let failed = |message: String| {
        let program = command.get_program().to_string_lossy();
        let arguments = command
            .get_args()
            .map(|argument| argument.to_string_lossy());
        Failure::Command {
            command: [program]
                .into_iter()
                .chain(arguments)
                .collect::<Vec<_>>()
                .join(" "),
            message,
        }
    };

    let output = output.map_err(|error| failed(error.to_string()))?;
    if output.status.success() {
        Ok(String::from_utf8_lossy(&output.stdout).into_owned())
    } else {
        let stderr = String::from_utf8_lossy(&output.stderr);
        Err(failed(stderr.trim().to_owned()))
    }
}

/// Splits `line` on whitespace and runs it. Quoting is not supported.
pub(super) fn run_line(line: &str) -> Result<String, Failure> {
    let mut words = line.split_whitespace();
    run(Command::new(words.next().unwrap_or_default()).args(words))
}
