//! Test certificate authorities, generated with OpenSSL and trusted only within the scenario.

use std::path::{Path, PathBuf};

use super::programs::run_line;
use crate::failure::Failure;

/// Paths of a certificate and its private key.
#[derive(Clone, Debug)]
pub(super) struct Certificate {
    pub(super) file: PathBuf,
    pub(super) key: PathBuf,
}

impl Certificate {
    /// Creates a self-signed CA.
    pub(super) fn authority(folder: &Path, name: &str) -> Result<Self, Failure> {
        Self::generate(
            folder,
            name,
            "-addext keyUsage=critical,keyCertSign,cRLSign",
        )
    }

    /// Issues a server certificate for `host`, signed by this CA.
    pub(super) fn issue(&self, folder: &Path, host: &str) -> Result<Self, Failure> {
        let authority = self.file.display();
        let key = self.key.display();
        let extra_args = format!(
            "-CA {authority} -CAkey {key} -addext basicConstraints=critical,CA:FALSE -addext subjectAltName=DNS:{host}"
        );
        Self::generate(folder, host, &extra_args)
    }

    fn generate(folder: &Path, name: &str, extra_args: &str) -> Result<Self, Failure> {
        let file = folder.join(format!("{name}.pem"));
        let key = folder.join(format!("{name}.key"));
        run_line(&format!(
            "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN={name} -keyout {} -out {} {extra_args}",
            key.display(),
            file.display()
        ))?;
        Ok(Self { file, key })
    }
}
