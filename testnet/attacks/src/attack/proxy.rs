//! A county's HTTP proxy that also emulates the upstream web servers.

use std::io;
use std::sync::Arc;

use futures_rustls::rustls::pki_types::PrivateKeyDer;
use futures_rustls::rustls::{ServerConfig, crypto};
use futures_rustls::{TlsAcceptor, server};
use kreisnetz_testnet::failure::Failure;
use rcgen::{BasicConstraints, CertificateParams, IsCa, KeyPair};
use tempfile::NamedTempFile;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;
use tokio_util::compat::{Compat, FuturesAsyncReadCompatExt, TokioAsyncReadCompatExt};

use super::stage::Stage;
use super::victims::Victims;

/// The host names in the proxy's certificate. RFC 2606 reserves them for examples.
pub(super) const NAMES: [&str; 2] = ["a.example.org", "b.example.org"];

/// The decrypted stream inside a tunnel.
pub(super) type Tunnel = Compat<server::TlsStream<Compat<TcpStream>>>;

/// A running proxy. Stops when dropped.
pub(super) struct Proxy {
    authority: NamedTempFile,
    _accepting: JoinSet<()>,
}

impl Proxy {
    /// Starts the proxy and configures one node to use it. `serve` creates a fake web server for
    /// each host.
    pub(super) fn start<S, F>(
        stage: &Stage,
        victims: &Victims,
        node: usize,
        serve: impl Fn(&str) -> S + Clone + Send + 'static,
    ) -> Result<Self, Failure>
    where
        S: FnOnce(Tunnel) -> F + Send,
        F: Future<Output = io::Result<()>> + Send,
    {
        let authority = NamedTempFile::new().map_err(Failure::AttackerSetup)?;
        let (pem, tls) =
            certify().map_err(|error| Failure::AttackerSetup(io::Error::other(error)))?;
        std::fs::write(authority.path(), pem).map_err(Failure::AttackerSetup)?;

        let listener = stage.wait(TcpListener::bind("127.0.0.1:0"))?;
        let address = listener.local_addr().map_err(Failure::AttackerSetup)?;
        victims.set(node, "proxy.url", &format!("\"http://{address}\""))?;

        let accepting = stage.attack([async move {
            let mut tunnels = JoinSet::new();
            while let Ok((mut client, _)) = listener.accept().await {
                let tls = tls.clone();
                let serve = serve.clone();
                tunnels.spawn(async move {
                    client.set_nodelay(true)?;
                    let head = read_head(&mut client).await?;
                    let server = serve(head.split([' ', ':']).nth(1).unwrap_or_default());
                    client.write_all(b"HTTP/1.1 200 OK\r\n\r\n").await?;
                    server(tls.accept(client.compat()).await?.compat()).await
                });
                while tunnels.try_join_next().is_some() {}
            }
        }]);
        Ok(Self {
            authority,
            _accepting: accepting,
        })
    }

    /// Starts the nodes under attack, and makes them trust the proxy's certificate.
    pub(super) fn run(&self, victims: &mut Victims) -> Result<(), Failure> {
        victims.run_with(&[("SSL_CERT_FILE", &self.authority.path().to_string_lossy())])
    }
}

/// Reads the request line and the headers of a request.
pub(super) async fn read_head(stream: &mut (impl AsyncRead + Unpin)) -> io::Result<String> {
    let mut head = String::new();
    while !head.ends_with("\r\n\r\n") {
        head.push(stream.read_u8().await?.into());
    }
    Ok(head)
}

/// Generates a CA and a server certificate. Returns the CA as PEM, and a TLS acceptor.
fn certify() -> Result<(String, TlsAcceptor), Box<dyn std::error::Error + Send + Sync>> {
    let authority_key = KeyPair::generate()?;
    let key = KeyPair::generate()?;
    let mut authority = CertificateParams::new(Vec::new())?;
    authority.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    let authority = authority.self_signed(&authority_key)?;
    let certificate = CertificateParams::new(NAMES.map(str::to_owned))?;
    let certificate = certificate.signed_by(&key, &authority, &authority_key)?;

    let config = ServerConfig::builder_with_provider(crypto::aws_lc_rs::default_provider().into())
        .with_safe_default_protocol_versions()?
        .with_no_client_auth()
        .with_single_cert(
            vec![certificate.der().clone()],
            PrivateKeyDer::Pkcs8(key.serialize_der().into()),
        )?;
    Ok((authority.pem(), TlsAcceptor::from(Arc::new(config))))
}
