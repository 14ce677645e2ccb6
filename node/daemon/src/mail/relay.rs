//! Hands one message for one mailbox to an SMTP relay.
//!
//! lettre limits each response (100 kB), but not the duration of a session. So each step of a delivery
//! runs under a timeout, which closes the connection.

use std::error::Error;
use std::io;
use std::path::Path;
use std::time::{Duration, UNIX_EPOCH};

use futures_rustls::rustls;
use futures_rustls::rustls::pki_types::CertificateDer;
use futures_rustls::rustls::pki_types::pem::PemObject;
use kreisnetz_home::config::Config;
use kreisnetz_home::{Home, read_text};
use kreisnetz_query::{MailCause, MailError};
use lettre::Address;
use lettre::message::header::{ContentType, HeaderName, HeaderValue};
use lettre::message::{Mailbox, Message as Email};
use lettre::transport::smtp::authentication::{Credentials, Mechanism};
use lettre::transport::smtp::client::{AsyncSmtpConnection, TlsParameters};
use lettre::transport::smtp::commands::{Data, Mail, Rcpt};
use lettre::transport::smtp::extension::{ClientId, MailParameter};
use tokio::time::timeout;

use super::compose;
use super::outbox::{Audience, Message};

const PASSWORD_BYTES_MAX: u64 = 4 * 1024;
const CERTIFICATE_BYTES_MAX: u64 = 64 * 1024;
/// The SMTP port that uses implicit TLS instead of STARTTLS (RFC 8314).
const IMPLICIT_TLS_PORT: u16 = 465;
const QUIT_TIMEOUT: Duration = Duration::from_secs(2);
/// How long the relay may take to accept a message that it has received (RFC 5321 §4.5.3.2.6). It may scan it
/// first. Giving up earlier would send the message again and again, although it is delivered each time.
const ACCEPTANCE_TIMEOUT: Duration = Duration::from_mins(10);

/// Whether `error` concerns one message or recipient, rather than the whole relay.
pub(super) fn is_refusal(error: &MailError) -> bool {
    matches!(error.cause, MailCause::Refused | MailCause::Unconfirmed)
}

pub(super) struct Relay {
    from: Address,
    smtp: Smtp,
}

struct Smtp {
    host: String,
    port: u16,
    has_tls: bool,
    /// The only certificate to accept. If `None`, the machine's authorities decide.
    pinned: Option<CertificateDer<'static>>,
    /// The credentials for the relay. Always `None` without TLS.
    login: Option<Credentials>,
}

impl Relay {
    /// Validates the settings and reads the password file.
    pub(super) fn new(home: &Home, config: &Config) -> Result<Self, MailError> {
        let mail = &config.mail;
        if Audience::Staff.mailboxes(config).is_empty() {
            return Err(MailError::new(MailCause::Settings, "mail.to"));
        }
        let from = match mail.from.as_str() {
            "" => config.node.contact.as_str(),
            from => from,
        };
        let from = from
            .parse()
            .map_err(|_| MailError::new(MailCause::Settings, "mail.from"))?;
        let smtp = Smtp::new(home, config)?;
        Ok(Self { from, smtp })
    }

    /// `limit` is the time for connecting. It does not cover the wait for the relay's last reply.
    pub(super) async fn send(
        &self,
        message: &Message,
        mailbox: &str,
        limit: Duration,
    ) -> Result<(), MailError> {
        let refused = |why: &dyn std::fmt::Display| MailError::new(MailCause::Refused, why);
        let to: Address = mailbox.parse().map_err(|_| refused(&mailbox))?;
        let email = self
            .email(message, to.clone())
            .map_err(|error| refused(&error))?;

        let connected = timeout(limit, self.smtp.connect(&self.from, limit / 3)).await;
        let mut connection = connected.map_err(|_| MailError::new(MailCause::Timeout, ""))??;
        let sent = hand_over(&mut connection, [&self.from, &to], &email, limit / 2).await;

        // The result must not wait for QUIT: a timeout now would repeat an accepted message.
        tokio::spawn(timeout(
            QUIT_TIMEOUT,
            async move { connection.abort().await },
        ));
        sent.map_err(|error| MailError::new(error.cause, format!("{mailbox}: {}", error.detail)))
    }

    fn email(&self, message: &Message, to: Address) -> Result<Email, lettre::error::Error> {
        let header = |name, value: &str| {
            HeaderValue::new(HeaderName::new_from_ascii_str(name), value.to_owned())
        };
        Email::builder()
            .from(Mailbox::new(
                Some("kreisnetz".to_owned()),
                self.from.clone(),
            ))
            .to(Mailbox::new(None, to))
            .subject(&message.subject)
            .date(UNIX_EPOCH + Duration::from_secs(message.created))
            .message_id(Some(format!("<{}@{}>", message.id, self.from.domain())))
            // Suppresses out-of-office replies (RFC 3834).
            .raw_header(header("Auto-Submitted", "auto-generated"))
            .header(ContentType::TEXT_PLAIN)
            .body(compose::body(message))
    }
}

impl Smtp {
    fn new(home: &Home, config: &Config) -> Result<Self, MailError> {
        let mail = &config.mail;
        let address = mail.relay.rsplit_once(':');
        let (host, port) = address
            .and_then(|(host, port)| Some((host, port.parse().ok()?)))
            .ok_or_else(|| MailError::new(MailCause::Settings, "mail.relay"))?;

        let login = if mail.password_file.as_os_str().is_empty() {
            None
        } else if mail.tls {
            Some(read_login(&home.resolve(&mail.password_file))?)
        } else {
            return Err(MailError::new(MailCause::Cleartext, ""));
        };
        let pinned = if mail.tls && !mail.certificate.as_os_str().is_empty() {
            Some(read_certificate(&home.resolve(&mail.certificate))?)
        } else {
            None
        };

        Ok(Self {
            pinned,
            host: host.trim_matches(['[', ']']).to_owned(),
            port,
            has_tls: mail.tls,
            login,
        })
    }

    /// Connects, secures the connection and logs in. Never falls back to cleartext.
    ///
    /// `timeout` applies to each address of the host.
    async fn connect(
        &self,
        from: &Address,
        timeout: Duration,
    ) -> Result<AsyncSmtpConnection, MailError> {
        let name = ClientId::Domain(from.domain().to_owned());
        let tls = self.tls_parameters()?;
        let (implicit_tls, starttls) = if self.port == IMPLICIT_TLS_PORT {
            (tls, None)
        } else {
            (None, tls)
        };

        let server = (self.host.as_str(), self.port);
        let mut connection =
            AsyncSmtpConnection::connect_tokio1(server, Some(timeout), &name, implicit_tls, None)
                .await
                .map_err(|error| connection_error(MailCause::Unreachable, &error))?;
        if let Some(tls) = starttls {
            if !connection.can_starttls() {
                return Err(MailError::new(MailCause::NoStarttls, ""));
            }
            let secured = connection.starttls(tls, &name).await;
            secured.map_err(|error| connection_error(MailCause::Tls, &error))?;
        }

        if let Some(pinned) = &self.pinned
            && !connection
                .peer_certificate()
                .is_ok_and(|presented| presented == **pinned)
        {
            return Err(MailError::new(MailCause::OtherCertificate, ""));
        }

        if let Some(login) = &self.login {
            log_in(&mut connection, login).await?;
        }
        Ok(connection)
    }

    /// Returns `None` if TLS is disabled.
    fn tls_parameters(&self) -> Result<Option<TlsParameters>, MailError> {
        if !self.has_tls {
            return Ok(None);
        }
        // This loads the system's certificate authorities, so a new one needs no restart.
        // `connect` compares a pinned certificate before anything but the greeting is sent.
        let parameters = TlsParameters::builder(self.host.clone())
            .dangerous_accept_invalid_certs(self.pinned.is_some())
            .dangerous_accept_invalid_hostnames(self.pinned.is_some())
            .build()
            .map_err(|error| MailError::new(MailCause::Tls, error))?;
        Ok(Some(parameters))
    }
}

/// Sends one message. A relay that stalls on its recipient for longer than `limit` must not hold up the others.
///
/// lettre's `send` would take all steps under one timeout.
async fn hand_over(
    connection: &mut AsyncSmtpConnection,
    [from, to]: [&Address; 2],
    email: &Email,
    limit: Duration,
) -> Result<(), MailError> {
    let refused = |why: &dyn std::fmt::Display| MailError::new(MailCause::Refused, why);
    let mut parameters = Vec::new();
    // The body is always encoded as ASCII, but a stored `mail.from` may have umlauts.
    if !from.to_string().is_ascii() {
        parameters.push(MailParameter::SmtpUtfEight);
    }
    let envelope = async {
        connection
            .command(Mail::new(Some(from.clone()), parameters))
            .await?;
        connection
            .command(Rcpt::new(to.clone(), Vec::new()))
            .await?;
        connection.command(Data).await
    };
    let reply = timeout(limit, envelope)
        .await
        .map_err(|elapsed| refused(&elapsed))?;
    let reply = reply.map_err(|error| refused(&error))?;
    if !reply.has_code(354) {
        return Err(refused(&reply.code()));
    }

    match timeout(ACCEPTANCE_TIMEOUT, connection.message(&email.formatted())).await {
        Ok(Ok(_)) => Ok(()),
        Ok(Err(error)) if error.status().is_some() => Err(refused(&error)),
        Ok(Err(error)) => Err(MailError::new(MailCause::Unconfirmed, error)),
        Err(elapsed) => Err(MailError::new(MailCause::Unconfirmed, elapsed)),
    }
}

async fn log_in(
    connection: &mut AsyncSmtpConnection,
    login: &Credentials,
) -> Result<(), MailError> {
    let mechanisms = [Mechanism::Plain, Mechanism::Login];
    let offered = connection.server_info().get_auth_mechanism(&mechanisms);
    if offered.is_none() {
        return Err(MailError::new(MailCause::LoginMethod, ""));
    }
    let accepted = connection.auth(&mechanisms, login).await;
    accepted.map_err(|error| MailError::new(MailCause::Login, error))?;
    Ok(())
}

/// Converts an error of connecting, which has `cause` unless the relay's certificate was refused.
fn connection_error(cause: MailCause, error: &lettre::transport::smtp::Error) -> MailError {
    let mut causes = std::iter::successors(error.source(), |cause| (*cause).source());
    let tls = causes.find_map(|cause| cause.downcast_ref::<io::Error>()?.get_ref()?.downcast_ref());
    match tls {
        Some(rustls::Error::InvalidCertificate(why)) => MailError::new(MailCause::Certificate, why),
        _ => MailError::new(cause, error),
    }
}

fn read_certificate(path: &Path) -> Result<CertificateDer<'static>, MailError> {
    let text = read_text(path, CERTIFICATE_BYTES_MAX).map_err(|error| {
        MailError::new(
            MailCause::CertificateFile,
            format!("{} ({error})", path.display()),
        )
    })?;
    CertificateDer::from_pem_slice(text.as_bytes())
        .map_err(|_| MailError::new(MailCause::CertificateFile, path.display()))
}

fn read_login(path: &Path) -> Result<Credentials, MailError> {
    let line = kreisnetz_home::read_login(path, PASSWORD_BYTES_MAX).map_err(|error| {
        MailError::new(
            MailCause::PasswordFile,
            format!("{} ({error})", path.display()),
        )
    })?;
    let (name, password) = line
        .split_once(':')
        .ok_or_else(|| MailError::new(MailCause::PasswordFile, path.display()))?;
    Ok(Credentials::new(name.to_owned(), password.to_owned()))
}
