//! Prerequisites of ignored tests. Each function panics if its prerequisite is missing.

use std::path::{Path, PathBuf};
use std::process::Command;

fn in_checkout(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../..")
        .join(path)
}

/// Returns `KREISNETZ_PYTHON`, or the interpreter of the checkout's `.venv`.
pub(crate) fn python() -> PathBuf {
    let python = std::env::var_os("KREISNETZ_PYTHON")
        .map_or_else(|| in_checkout(".venv/bin/python"), PathBuf::from);
    let imports = "import aiosmtpd, cwt, cbor2, cryptography, jsonschema, prometheus_client";
    let status = Command::new(&python).args(["-c", imports]).status();
    assert!(
        status.is_ok_and(|status| status.success()),
        "{} needs the packages of testnet/foreign/requirements.txt",
        python.display()
    );
    python
}

/// Returns the folder of the js-libp2p client.
pub(crate) fn js_client() -> PathBuf {
    let folder = in_checkout("testnet/foreign/libp2p");
    assert!(
        folder.join("node_modules").exists(),
        "run: npm ci --prefix testnet/foreign/libp2p"
    );
    folder
}

pub(crate) fn require_root() {
    assert!(
        rustix::process::geteuid().is_root(),
        "run this test as root"
    );
}
