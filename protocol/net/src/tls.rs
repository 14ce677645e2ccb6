//! libp2p's TLS upgrade, without session resumption when dialling.
//!
//! libp2p dials every peer under the same server name, so rustls would offer one peer's session
//! ticket to the next. An oversized ticket from a hostile peer would make that handshake fail.

use futures::future::{BoxFuture, FutureExt};
use futures::{AsyncRead, AsyncWrite};
use libp2p::PeerId;
use libp2p::core::UpgradeInfo;
use libp2p::core::upgrade::{InboundConnectionUpgrade, OutboundConnectionUpgrade};
use libp2p::identity::Keypair;
use libp2p::tls::certificate::GenError;
use libp2p::tls::{Config, TlsStream, UpgradeError};

type Handshake<C> = BoxFuture<'static, Result<(PeerId, TlsStream<C>), UpgradeError>>;

#[derive(Clone)]
pub(super) struct Tls {
    key: Keypair,
    inbound: Config,
}

impl Tls {
    pub(super) fn new(key: &Keypair) -> Result<Self, GenError> {
        Ok(Self {
            key: key.clone(),
            inbound: Config::new(key)?,
        })
    }
}

impl UpgradeInfo for Tls {
    type Info = <Config as UpgradeInfo>::Info;
    type InfoIter = <Config as UpgradeInfo>::InfoIter;

    fn protocol_info(&self) -> Self::InfoIter {
        self.inbound.protocol_info()
    }
}

impl<C: AsyncRead + AsyncWrite + Send + Unpin + 'static> InboundConnectionUpgrade<C> for Tls {
    type Output = (PeerId, TlsStream<C>);
    type Error = UpgradeError;
    type Future = Handshake<C>;

    fn upgrade_inbound(self, socket: C, info: Self::Info) -> Self::Future {
        self.inbound.upgrade_inbound(socket, info)
    }
}

impl<C: AsyncRead + AsyncWrite + Send + Unpin + 'static> OutboundConnectionUpgrade<C> for Tls {
    type Output = (PeerId, TlsStream<C>);
    type Error = UpgradeError;
    type Future = Handshake<C>;

    fn upgrade_outbound(self, socket: C, info: Self::Info) -> Self::Future {
        // A new configuration has an empty session cache.
        async move { Config::new(&self.key)?.upgrade_outbound(socket, info).await }.boxed()
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use futures::{AsyncReadExt, AsyncWriteExt};
    use futures_rustls::rustls::HandshakeKind;
    use tokio_util::compat::TokioAsyncReadCompatExt;

    use super::*;

    #[tokio::test]
    async fn dials_never_resume_a_session() {
        let [client, server] =
            [1, 2].map(|seed| Tls::new(&Keypair::ed25519_from_bytes([seed; 32]).unwrap()).unwrap());
        for _ in 0..2 {
            let (near, far) = tokio::io::duplex(1 << 16);
            let ((_, mut dialled), (_, mut accepted)) = futures::try_join!(
                client.clone().upgrade_outbound(near.compat(), ""),
                server.clone().upgrade_inbound(far.compat(), ""),
            )
            .unwrap();
            // The client receives its tickets with the first data.
            accepted.write_all(b"x").await.unwrap();
            accepted.flush().await.unwrap();
            dialled.read_exact(&mut [0]).await.unwrap();
            let kind = dialled.get_ref().1.handshake_kind();
            assert_eq!(kind, Some(HandshakeKind::Full));
        }
    }
}
