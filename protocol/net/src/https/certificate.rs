//! Verifies web server certificates against the system trust store.
//!
//! Errors name the issuer, because an untrusted certificate usually comes from the county's own
//! TLS-intercepting proxy.

use std::sync::Arc;

use futures_rustls::rustls::client::WebPkiServerVerifier;
use futures_rustls::rustls::client::danger::{
    HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier,
};
use futures_rustls::rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use futures_rustls::rustls::{
    CertificateError, ClientConfig, DigitallySignedStruct, Error, OtherError, RootCertStore,
    SignatureScheme,
};
use x509_parser::prelude::{FromDer, X509Certificate};

/// Maximum length of an issuer name, in characters.
const ISSUER_MAX: usize = 200;

/// Why a certificate is not trusted.
#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
pub enum CertificateProblem {
    /// The issuer is not in the system trust store.
    #[error("its issuer is unknown")]
    Issuer,
    /// Expired or not yet valid.
    #[error("it has expired or is not valid yet")]
    Time,
    /// Issued for a different name.
    #[error("it is for another name")]
    Name,
    #[error("it is invalid")]
    Other,
}

/// A certificate that is not trusted.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
#[error("{fault} (issued by {issuer})")]
pub struct Untrusted {
    pub fault: CertificateProblem,
    /// The issuer named in the certificate.
    pub issuer: String,
}

impl Untrusted {
    /// Extracts the certificate failure from a handshake error, if that was the cause.
    pub(super) fn of(error: &Error) -> Option<Self> {
        match error {
            Error::InvalidCertificate(CertificateError::Other(OtherError(error))) => {
                error.downcast_ref().cloned()
            }
            _ => None,
        }
    }
}

/// Returns a TLS configuration that trusts the system's certificate authorities.
pub(super) fn tls_config() -> Result<Arc<ClientConfig>, Error> {
    let mut roots = RootCertStore::empty();
    // The folder beside the bundle often holds this machine's own chain. Trusting that would hide a
    // broken web server from the test of our own address.
    let found = match openssl_probe::probe().cert_file {
        Some(bundle) => rustls_native_certs::load_certs_from_paths(Some(&bundle), None),
        None => rustls_native_certs::load_native_certs(),
    };
    roots.add_parsable_certificates(found.certs);

    let provider = Arc::new(futures_rustls::rustls::crypto::aws_lc_rs::default_provider());
    let verifier =
        WebPkiServerVerifier::builder_with_provider(Arc::new(roots), Arc::clone(&provider))
            .build()
            .inspect_err(|error| {
                tracing::warn!(
                    event = "no_certificates",
                    %error,
                    errors = ?found.errors,
                    "this system trusts no certificate authority; no web address can be dialled"
                );
            });
    let verifier = Verifier {
        inner: verifier.ok(),
        schemes: provider
            .signature_verification_algorithms
            .supported_schemes(),
    };

    let mut config = ClientConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()?
        .dangerous()
        .with_custom_certificate_verifier(Arc::new(verifier))
        .with_no_client_auth();
    config.alpn_protocols = vec![b"http/1.1".to_vec()];
    Ok(Arc::new(config))
}

/// Returns the organisation, unit and common name of a certificate's issuer, unverified.
pub(super) fn issuer_of(certificate: &CertificateDer<'_>) -> String {
    let Ok((_, certificate)) = X509Certificate::from_der(certificate) else {
        return String::new();
    };
    let issuer = certificate.issuer();
    let mut names: Vec<&str> = issuer
        .iter_organization()
        .chain(issuer.iter_organizational_unit())
        .chain(issuer.iter_common_name())
        .filter_map(|name| name.as_str().ok())
        .collect();
    names.dedup();

    // Sanitise the name: it is untrusted and ends up in the log.
    names
        .join(", ")
        .chars()
        .filter(|letter| !letter.is_control())
        .take(ISSUER_MAX)
        .collect()
}

/// Wraps the rustls verifier. Rejects all certificates if the system trust store is empty.
#[derive(Debug)]
struct Verifier {
    inner: Option<Arc<WebPkiServerVerifier>>,
    schemes: Vec<SignatureScheme>,
}

impl Verifier {
    fn inner(&self) -> Result<&WebPkiServerVerifier, Error> {
        self.inner
            .as_deref()
            .ok_or(Error::InvalidCertificate(CertificateError::UnknownIssuer))
    }
}

impl ServerCertVerifier for Verifier {
    fn verify_server_cert(
        &self,
        end_entity: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        server_name: &ServerName<'_>,
        ocsp_response: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        let verified = self.inner().and_then(|inner| {
            inner.verify_server_cert(end_entity, intermediates, server_name, ocsp_response, now)
        });
        verified.map_err(|error| {
            let fault = match error {
                Error::InvalidCertificate(error) => fault(&error),
                _ => CertificateProblem::Other,
            };
            let issuer = issuer_of(end_entity);
            let untrusted = OtherError(Arc::new(Untrusted { fault, issuer }));
            Error::InvalidCertificate(CertificateError::Other(untrusted))
        })
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.inner()?
            .verify_tls12_signature(message, certificate, signature)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.inner()?
            .verify_tls13_signature(message, certificate, signature)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.schemes.clone()
    }
}

fn fault(error: &CertificateError) -> CertificateProblem {
    match error {
        CertificateError::UnknownIssuer => CertificateProblem::Issuer,
        CertificateError::Expired
        | CertificateError::ExpiredContext { .. }
        | CertificateError::NotValidYet
        | CertificateError::NotValidYetContext { .. } => CertificateProblem::Time,
        CertificateError::NotValidForName | CertificateError::NotValidForNameContext { .. } => {
            CertificateProblem::Name
        }
        _ => CertificateProblem::Other,
    }
}
