//! libp2p's TLS handshake (<https://github.com/libp2p/specs/blob/master/tls/tls.md>), preferring
//! AES-GCM if the CPU accelerates it.
//!
//! `libp2p-tls` always offers ChaCha20-Poly1305 first, and the listener follows the dialler's
//! order. Changing that requires our own client configuration. Certificate generation and
//! verification, and the listening side, still come from the library.

use std::net::Ipv4Addr;
use std::sync::Arc;

use futures::future::BoxFuture;
use futures::{AsyncRead, AsyncWrite, FutureExt};
use futures_rustls::TlsConnector;
use futures_rustls::rustls::client::Resumption;
use futures_rustls::rustls::client::danger::{
    HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier,
};
use futures_rustls::rustls::crypto::CryptoProvider;
use futures_rustls::rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use futures_rustls::rustls::{
    CipherSuite, ClientConfig, DigitallySignedStruct, Error, PeerIncompatible, SignatureScheme,
    version,
};
use libp2p::PeerId;
use libp2p::core::UpgradeInfo;
use libp2p::core::upgrade::{InboundConnectionUpgrade, OutboundConnectionUpgrade};
use libp2p::identity::Keypair;
use libp2p::tls::certificate::{self, GenError};
use libp2p::tls::{self, TlsStream, UpgradeError};

/// The upgrade that encrypts a connection and authenticates both ends.
#[derive(Clone)]
pub(crate) struct Tls {
    listener: tls::Config,
    dialler: TlsConnector,
}

impl Tls {
    /// Generates the certificates for a transport key.
    pub(crate) fn new(key: &Keypair) -> Result<Self, GenError> {
        Ok(Self {
            listener: tls::Config::new(key)?,
            dialler: Arc::new(client_config(key)?).into(),
        })
    }
}

fn client_config(key: &Keypair) -> Result<ClientConfig, GenError> {
    let library = tls::make_client_config(key, None)?;
    let mut provider = CryptoProvider::clone(library.crypto_provider());
    if has_aes_instructions() {
        provider
            .cipher_suites
            .sort_by_key(|suite| suite.suite() == CipherSuite::TLS13_CHACHA20_POLY1305_SHA256);
    }
    let verifier = PeerVerifier {
        schemes: provider
            .signature_verification_algorithms
            .supported_schemes(),
    };
    let mut config = ClientConfig::builder_with_provider(provider.into())
        .with_protocol_versions(&[&version::TLS13])
        .expect("libp2p's cipher suites are those of TLS 1.3")
        .dangerous()
        .with_custom_certificate_verifier(Arc::new(verifier))
        .with_client_cert_resolver(library.client_auth_cert_resolver);
    config.alpn_protocols = library.alpn_protocols;
    // All peers share one server name, so a session ticket could be sent to the wrong peer.
    config.resumption = Resumption::disabled();
    Ok(config)
}

/// Whether the CPU accelerates AES. If it does not, ChaCha20 is faster.
fn has_aes_instructions() -> bool {
    cfg_select! {
        target_arch = "x86_64" => { std::arch::is_x86_feature_detected!("aes") }
        target_arch = "aarch64" => { std::arch::is_aarch64_feature_detected!("aes") }
        _ => { false }
    }
}

impl UpgradeInfo for Tls {
    type Info = <tls::Config as UpgradeInfo>::Info;
    type InfoIter = <tls::Config as UpgradeInfo>::InfoIter;

    fn protocol_info(&self) -> Self::InfoIter {
        self.listener.protocol_info()
    }
}

impl<S: AsyncRead + AsyncWrite + Send + Unpin + 'static> InboundConnectionUpgrade<S> for Tls {
    type Output = (PeerId, TlsStream<S>);
    type Error = UpgradeError;
    type Future = BoxFuture<'static, Result<Self::Output, Self::Error>>;

    fn upgrade_inbound(self, stream: S, info: Self::Info) -> Self::Future {
        self.listener.upgrade_inbound(stream, info)
    }
}

impl<S: AsyncRead + AsyncWrite + Send + Unpin + 'static> OutboundConnectionUpgrade<S> for Tls {
    type Output = (PeerId, TlsStream<S>);
    type Error = UpgradeError;
    type Future = BoxFuture<'static, Result<Self::Output, Self::Error>>;

    /// Performs the client side of the TLS handshake. The swarm then checks that the peer ID is the
    /// one that was dialled.
    fn upgrade_outbound(self, stream: S, _: Self::Info) -> Self::Future {
        async move {
            // The specification forbids SNI, and rustls omits it for IP addresses.
            let name = ServerName::from(Ipv4Addr::UNSPECIFIED);
            let connecting = self.dialler.connect(name, stream);
            let stream = connecting.await.map_err(UpgradeError::ClientUpgrade)?;
            let Some([presented]) = stream.get_ref().1.peer_certificates() else {
                unreachable!("the verifier accepts exactly one certificate");
            };
            let peer = certificate::parse(presented)?.peer_id();
            Ok((peer, stream.into()))
        }
        .boxed()
    }
}

/// Verifies a peer's certificate. Copied from `libp2p-tls`, which does not export its verifier.
#[derive(Debug)]
struct PeerVerifier {
    schemes: Vec<SignatureScheme>,
}

impl ServerCertVerifier for PeerVerifier {
    fn verify_server_cert(
        &self,
        presented: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        _: &ServerName<'_>,
        _: &[u8],
        _: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        if !intermediates.is_empty() {
            return Err(Error::General("libp2p allows only one certificate".into()));
        }
        certificate::parse(presented)?;
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        _: &[u8],
        _: &CertificateDer<'_>,
        _: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        Err(PeerIncompatible::Tls12NotOffered.into())
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        presented: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        certificate::parse(presented)?.verify_signature(
            signed.scheme,
            message,
            signed.signature(),
        )?;
        Ok(HandshakeSignatureValid::assertion())
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.schemes.clone()
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use futures_rustls::TlsAcceptor;
    use futures_rustls::rustls::crypto::aws_lc_rs::sign::any_supported_type;
    use futures_rustls::rustls::pki_types::PrivateKeyDer;
    use futures_rustls::rustls::sign::{CertifiedKey, SingleCertAndKey};
    use tokio_util::compat::TokioAsyncReadCompatExt;

    use super::*;

    fn new_certificate() -> (CertificateDer<'static>, PrivateKeyDer<'static>) {
        certificate::generate(&Keypair::generate_ed25519()).unwrap()
    }

    /// Returns whether our client accepts a listener with the given `chain` and `key`.
    async fn is_accepted(chain: &[&CertificateDer<'static>], key: &PrivateKeyDer<'_>) -> bool {
        let chain = chain.iter().copied().cloned().collect();
        let presented = CertifiedKey::new(chain, any_supported_type(key).unwrap());
        let mut listener = tls::make_server_config(&Keypair::generate_ed25519()).unwrap();
        listener.cert_resolver = Arc::new(SingleCertAndKey::from(presented));
        let uelzen = Tls::new(&Keypair::generate_ed25519()).unwrap();
        let (near, far) = tokio::io::duplex(64 * 1024);
        let (dialled, _) = tokio::join!(
            uelzen.upgrade_outbound(near.compat(), ""),
            TlsAcceptor::from(Arc::new(listener)).accept(far.compat()),
        );
        dialled.is_ok()
    }

    #[tokio::test]
    async fn negotiates_aes_with_stock_libp2p_listener() {
        let (uelzen, coesfeld) = (Keypair::generate_ed25519(), Keypair::generate_ed25519());
        let (dialler, listener) = (Tls::new(&uelzen).unwrap(), tls::Config::new(&coesfeld));
        let (near, far) = tokio::io::duplex(64 * 1024);
        let ((dialled, stream), (arrived, _)) = tokio::try_join!(
            dialler.upgrade_outbound(near.compat(), ""),
            listener.unwrap().upgrade_inbound(far.compat(), ""),
        )
        .unwrap();
        assert_eq!(dialled, coesfeld.public().to_peer_id());
        assert_eq!(arrived, uelzen.public().to_peer_id());
        let state = stream.get_ref().1;
        assert_eq!(state.alpn_protocol(), Some(b"libp2p".as_slice()));
        assert_eq!(
            state.negotiated_cipher_suite().unwrap().suite(),
            if has_aes_instructions() {
                CipherSuite::TLS13_AES_256_GCM_SHA384
            } else {
                CipherSuite::TLS13_CHACHA20_POLY1305_SHA256
            }
        );
    }

    #[tokio::test]
    async fn rejects_certificate_with_mismatched_key() {
        let ((coesfeld, its_key), (_, other_key)) = (new_certificate(), new_certificate());
        assert!(is_accepted(&[&coesfeld], &its_key).await);
        assert!(!is_accepted(&[&coesfeld], &other_key).await);
    }

    #[tokio::test]
    async fn requires_exactly_one_certificate() {
        let ((own, key), (coesfeld, _)) = (new_certificate(), new_certificate());
        assert!(!is_accepted(&[&own, &coesfeld], &key).await);
        assert!(!is_accepted(&[], &key).await);
    }

    #[tokio::test]
    async fn rejects_tampered_certificate() {
        let (own, key) = new_certificate();
        let mut altered = own.to_vec();
        *altered.last_mut().unwrap() ^= 1;
        assert!(!is_accepted(&[&altered.into()], &key).await);
    }
}
