//! Hands one message for one mailbox to an SMTP relay or to sendmail.
//!
//! lettre's client blocks, and limits each read and each response (100 kB), but not a whole
//! session. So every delivery runs on its own thread, which is abandoned at the deadline.
//! lettre does not expose its socket either, so it connects through a [`Tunnel`] that we can close.

use std::io::{self, ErrorKind, Write};
use std::net::{Ipv4Addr, SocketAddr};
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::thread;
use std::time::{Duration, Instant, UNIX_EPOCH};

use kreisnetz_home::config::Config;
use kreisnetz_home::{Home, read_text};
use kreisnetz_query::MailError;
use lettre::Address;
use lettre::message::header::{ContentType, HeaderName, HeaderValue};
use lettre::message::{Mailbox, Message as Email};
use lettre::transport::smtp::authentication::{Credentials, Mechanism};
use lettre::transport::smtp::client::{SmtpConnection, TlsParameters};
use lettre::transport::smtp::extension::ClientId;
use rustix::process::{Pid, Signal, kill_process_group};
use tokio::net::{TcpListener, TcpStream, lookup_host};
use tokio::sync::{Semaphore, oneshot};
use tokio::time::{sleep, timeout};

use super::compose;
use super::outbox::{Audience, Message};

const PASSWORD_BYTES_MAX: u64 = 4 * 1024;
/// The SMTP port that uses implicit TLS instead of STARTTLS (RFC 8314).
const IMPLICIT_TLS_PORT: u16 = 465;
const QUIT_TIMEOUT: Duration = Duration::from_secs(2);
const EXIT_POLL_INTERVAL: Duration = Duration::from_millis(20);

/// Limits the number of threads that send mail, including those still running after a timeout.
static THREADS: Semaphore = Semaphore::const_new(8);

/// Whether `error` is the relay's refusal of one message or recipient, rather than a general
/// failure.
pub(super) fn is_refusal(error: &MailError) -> bool {
    error.cause == "refused"
}

#[derive(Clone)]
pub(super) struct Relay {
    from: Address,
    transport: Transport,
}

#[derive(Clone)]
enum Transport {
    Smtp(Smtp),
    Sendmail(PathBuf),
}

#[derive(Clone)]
struct Smtp {
    host: String,
    port: u16,
    has_tls: bool,
    /// The credentials for the relay. Always `None` without TLS.
    login: Option<Credentials>,
}

impl Relay {
    /// Validates the settings and reads the password file.
    pub(super) fn new(home: &Home, config: &Config) -> Result<Self, MailError> {
        let mail = &config.mail;
        if Audience::Staff.mailboxes(config).is_empty() {
            return Err(MailError::new("settings", "mail.to"));
        }
        let from = match mail.from.as_str() {
            "" => config.node.contact.as_str(),
            from => from,
        };
        let from = (from.parse()).map_err(|_| MailError::new("settings", "mail.from"))?;
        let transport = match mail.relay.starts_with('/') {
            true => Transport::Sendmail(PathBuf::from(&mail.relay)),
            false => Transport::Smtp(Smtp::new(home, config)?),
        };
        Ok(Self { from, transport })
    }

    /// Sends `message` to `mailbox`, with the timeout `limit`.
    pub(super) async fn send(
        &self,
        message: &Message,
        mailbox: &str,
        limit: Duration,
    ) -> Result<(), MailError> {
        let refused = |why: &dyn std::fmt::Display| MailError::new("refused", why);
        let to: Address = mailbox.parse().map_err(|_| refused(&mailbox))?;
        let email = self.email(message, to.clone()).map_err(|it| refused(&it))?;
        let (relay, deadline) = (self.clone(), Instant::now() + limit);
        let sending = async move {
            let permit = THREADS.acquire().await.ok()?;
            let (done, result) = oneshot::channel();
            let mut tunnel = None;
            let session: Box<dyn FnOnce() + Send> = match relay.transport {
                Transport::Smtp(smtp) => {
                    let address = match Tunnel::open(&smtp.host, smtp.port, limit / 3).await {
                        Ok(opened) => tunnel.insert(opened).address,
                        Err(error) => return Some(Err(MailError::new("unreachable", error))),
                    };
                    Box::new(move || smtp.send(address, &relay.from, &email, limit / 3, done))
                }
                Transport::Sendmail(program) => Box::new(move || {
                    let _ = done.send(sendmail(&program, &relay.from, &to, &email, deadline));
                }),
            };
            let builder = thread::Builder::new().name("mail".to_owned());
            let spawned = builder.spawn(move || {
                let _permit = permit;
                session();
            });
            spawned.ok()?;
            let result = result.await.ok();
            if let Some(tunnel) = tunnel {
                tunnel.close_after_quit();
            }
            result
        };
        let result = timeout(limit, sending).await.ok().flatten();
        let result = result.unwrap_or_else(|| Err(MailError::new("timeout", "")));
        result.map_err(|error| match is_refusal(&error) {
            true => refused(&format!("{mailbox}: {}", error.detail)),
            false => error,
        })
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

/// Forwards one loopback connection to the SMTP relay, without terminating TLS.
///
/// Dropping the tunnel closes both sockets, which stops the thread that is sending the mail.
struct Tunnel {
    address: SocketAddr,
    finished: oneshot::Sender<()>,
}

impl Tunnel {
    /// Connects to the relay and starts listening on a loopback port. Each address that `host`
    /// resolves to is tried for at most `limit`.
    async fn open(host: &str, port: u16, limit: Duration) -> io::Result<Self> {
        let mut relay = Err(io::Error::from(ErrorKind::NotFound));
        for address in lookup_host((host, port)).await? {
            let connected = timeout(limit, TcpStream::connect(address)).await;
            relay = connected.unwrap_or_else(|elapsed| Err(elapsed.into()));
            if relay.is_ok() {
                break;
            }
        }
        let (mut relay, listener) = (relay?, TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?);
        let (address, (finished, closing)) = (listener.local_addr()?, oneshot::channel());
        let forward = async move {
            let (mut client, _) = listener.accept().await?;
            drop(listener);
            client.set_nodelay(true).and(relay.set_nodelay(true))?;
            tokio::io::copy_bidirectional(&mut client, &mut relay).await
        };
        tokio::spawn(async move {
            let closed = async {
                if closing.await.is_ok() {
                    sleep(QUIT_TIMEOUT).await;
                }
            };
            tokio::select! {
                _ = forward => {}
                () = closed => {}
            }
        });
        Ok(Self { address, finished })
    }

    fn close_after_quit(self) {
        let _ = self.finished.send(());
    }
}

impl Smtp {
    fn new(home: &Home, config: &Config) -> Result<Self, MailError> {
        let mail = &config.mail;
        let address = mail.relay.rsplit_once(':');
        let (host, port) = (address.and_then(|(host, port)| Some((host, port.parse().ok()?))))
            .ok_or_else(|| MailError::new("settings", "mail.relay"))?;
        let login = match (mail.password_file.as_os_str().is_empty(), mail.tls) {
            (true, _) => None,
            (false, true) => Some(read_login(&home.resolve(&mail.password_file))?),
            (false, false) => return Err(MailError::new("cleartext", "")),
        };
        Ok(Self {
            host: host.trim_matches(['[', ']']).to_owned(),
            port,
            has_tls: mail.tls,
            login,
        })
    }

    /// Sends `email` over SMTP and reports the result to `done`. `timeout` applies to each read and
    /// write.
    fn send(
        &self,
        tunnel: SocketAddr,
        from: &Address,
        email: &Email,
        timeout: Duration,
        done: oneshot::Sender<Result<(), MailError>>,
    ) {
        let mut connection = match self.connect(tunnel, from, timeout) {
            Ok(connection) => connection,
            Err(error) => return drop(done.send(Err(error))),
        };
        // The caller retries an abandoned delivery, so sending now would duplicate it.
        if !done.is_closed() {
            let sent = connection.send(email.envelope(), &email.formatted());
            let _ = done.send(sent.map(drop).map_err(|it| MailError::new("refused", it)));
        }
        connection.abort();
    }

    /// Connects, secures the connection and logs in. Never falls back to cleartext.
    fn connect(
        &self,
        tunnel: SocketAddr,
        from: &Address,
        timeout: Duration,
    ) -> Result<SmtpConnection, MailError> {
        let name = ClientId::Domain(from.domain().to_owned());
        // This loads the system's certificate authorities, so a new one needs no restart.
        let tls = self.has_tls.then(|| TlsParameters::new(self.host.clone()));
        let tls = tls.transpose().map_err(|it| MailError::new("tls", it))?;
        let implicit = tls.as_ref().filter(|_| self.port == IMPLICIT_TLS_PORT);
        let mut connection = SmtpConnection::connect(tunnel, Some(timeout), &name, implicit, None)
            .map_err(|it| MailError::new("unreachable", it))?;
        if let (Some(tls), None) = (&tls, implicit) {
            if !connection.can_starttls() {
                return Err(MailError::new("no_starttls", ""));
            }
            (connection.starttls(tls, &name)).map_err(|it| MailError::new("tls", it))?;
        }
        if let Some(login) = &self.login {
            let mechanisms = [Mechanism::Plain, Mechanism::Login];
            (connection.auth(&mechanisms, login)).map_err(|it| MailError::new("login", it))?;
        }
        Ok(connection)
    }
}

fn read_login(path: &Path) -> Result<Credentials, MailError> {
    let text = read_text(path, PASSWORD_BYTES_MAX).unwrap_or_default();
    let (name, password) = (text.lines().next().and_then(|line| line.split_once(':')))
        .ok_or_else(|| MailError::new("password_file", path.display()))?;
    Ok(Credentials::new(name.to_owned(), password.to_owned()))
}

/// Passes `email` to the sendmail `program`. Kills the program at `deadline`.
fn sendmail(
    program: &Path,
    from: &Address,
    to: &Address,
    email: &Email,
    deadline: Instant,
) -> Result<(), MailError> {
    let failed = |error: io::Error| MailError::new("sendmail", error);
    let mut child = Command::new(program)
        .args(["-i", "-f", from.as_ref(), "--", to.as_ref()])
        .env_remove("NOTIFY_SOCKET")
        .env_remove("CREDENTIALS_DIRECTORY")
        .stdin(Stdio::piped())
        .stdout(Stdio::null())
        .process_group(0)
        .spawn()
        .map_err(failed)?;
    // sendmail expects the line endings of the system.
    let text = String::from_utf8_lossy(&email.formatted()).replace("\r\n", "\n");
    let input = child.stdin.take();
    let write = move || input.map(|mut input| input.write_all(text.as_bytes()));
    let writer = thread::Builder::new().spawn(write);
    while writer.is_ok() && Instant::now() < deadline {
        match child.try_wait().map_err(failed)? {
            Some(status) if status.success() => return Ok(()),
            Some(status) => return Err(MailError::new("refused", format!("sendmail, {status}"))),
            None => thread::sleep(EXIT_POLL_INTERVAL),
        }
    }
    let _ = kill_process_group(Pid::from_child(&child), Signal::KILL);
    child.wait().map_err(failed)?;
    Err(MailError::new("timeout", ""))
}
