//! A TLS-intercepting HTTP proxy. It also stands in for the web servers of the reachable nodes, and
//! passes the decrypted requests to their HTTPS listeners.

use std::collections::BTreeMap;
use std::error::Error;
use std::io;
use std::sync::Arc;

use futures_rustls::TlsAcceptor;
use futures_rustls::rustls::ServerConfig;
use futures_rustls::rustls::crypto::aws_lc_rs;
use futures_rustls::rustls::pki_types::PrivateKeyDer;
use rcgen::{BasicConstraints, CertificateParams, IsCa, KeyPair};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio_util::compat::{FuturesAsyncReadCompatExt, TokioAsyncReadCompatExt};

use super::links::Link;
use super::roles::Roles;

/// Maximum size of a `CONNECT` request.
const REQUEST_BYTES_MAX: usize = 4096;

/// A certificate for the host names of all reachable nodes.
pub(super) struct Certificate {
    /// The certificate of its issuer, which the nodes must trust, as PEM.
    pub(super) authority: String,
    acceptor: TlsAcceptor,
}

/// The proxy of one county.
pub(super) struct Proxy {
    acceptor: TlsAcceptor,
    /// The link for each host name.
    routes: BTreeMap<String, Link>,
}

/// Returns the host name of a reachable node. Only the proxy knows where it leads.
pub(super) fn host_name(node: usize) -> String {
    format!("kreisnetz.landkreis-{node}.de")
}

impl Certificate {
    pub(super) fn generate(roles: Roles) -> Result<Self, Box<dyn Error + Send + Sync>> {
        let authority_key = KeyPair::generate()?;
        let mut parameters = CertificateParams::new(Vec::<String>::new())?;
        parameters.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        let authority = parameters.self_signed(&authority_key)?;

        let key = KeyPair::generate()?;
        let names: Vec<String> = roles.reachable().map(host_name).collect();
        let parameters = CertificateParams::new(names)?;
        let certificate = parameters.signed_by(&key, &authority, &authority_key)?;

        let config = ServerConfig::builder_with_provider(Arc::new(aws_lc_rs::default_provider()))
            .with_safe_default_protocol_versions()?
            .with_no_client_auth()
            .with_single_cert(
                vec![certificate.der().clone()],
                PrivateKeyDer::Pkcs8(key.serialize_der().into()),
            )?;
        Ok(Self {
            authority: authority.pem(),
            acceptor: TlsAcceptor::from(Arc::new(config)),
        })
    }
}

impl Proxy {
    pub(super) fn new(certificate: &Certificate, routes: BTreeMap<String, Link>) -> Self {
        Self {
            acceptor: certificate.acceptor.clone(),
            routes,
        }
    }

    /// Serves one tunnel. Closes the connection if the destination is unknown.
    pub(super) async fn serve(self: Arc<Self>, mut client: TcpStream) -> io::Result<()> {
        let mut request: Vec<u8> = Vec::new();
        while !request.ends_with(b"\r\n\r\n") && request.len() < REQUEST_BYTES_MAX {
            let byte = client.read_u8().await?;
            request.push(byte);
        }

        let Some(link) = self.route(&request) else {
            return Ok(());
        };
        client
            .write_all(b"HTTP/1.1 200 Connection established\r\n\r\n")
            .await?;

        let decrypted = self.acceptor.accept(client.compat()).await?;
        link.carry(Box::new(decrypted.compat())).await
    }

    /// Returns the link that a `CONNECT` request asks for.
    fn route(&self, request: &[u8]) -> Option<Link> {
        let text = std::str::from_utf8(request).ok()?;
        let (host, _) = text.strip_prefix("CONNECT ")?.split_once(":443 ")?;
        self.routes.get(host).cloned()
    }
}
