//! Unix socket listeners that set the permissions of the socket file and recreate the file if it is
//! deleted.

use std::fs::{self, Permissions};
use std::io::{self, ErrorKind};
use std::os::unix::fs::{FileTypeExt, MetadataExt, PermissionsExt};
use std::path::{Path, PathBuf};
use std::time::Duration;

use axum::serve::Listener;
use kreisnetz_api::failure::{Cause, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_home::{FOLDER_MODE, SOCKET_PATH_BYTES_MAX, create_folder};
use tokio::net::{UnixListener, UnixStream};
use tokio::time::{Interval, MissedTickBehavior, interval, sleep};

/// File mode of a socket that its owner and its Unix group may use.
pub(crate) const GROUP_MODE: u32 = 0o660;
/// Interval for checking that the socket file still exists. Cleanup tools may delete it.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);
/// Back-off after `accept` fails, for example because of too many open files.
const ACCEPT_BACKOFF: Duration = Duration::from_secs(1);

/// Listens on the Unix socket `path`. `key` names the setting in error messages.
///
/// If the directory is setgid, the socket file inherits the directory's group.
pub(crate) async fn open(path: PathBuf, key: &str, mode: u32) -> Result<SocketListener, Failure> {
    let length = path.as_os_str().len();
    if length > SOCKET_PATH_BYTES_MAX {
        return Err(failure!(
            "error-config_invalid-socket_length",
            key,
            path,
            length,
            limit = SOCKET_PATH_BYTES_MAX
        ));
    }

    SocketListener::open(path, mode)
        .await
        .map_err(|(path, error)| open_failure(key, &path, &error))
}

fn open_failure(key: &str, path: &Path, error: &io::Error) -> Failure {
    match error.kind() {
        ErrorKind::PermissionDenied => {
            failure!("error-permission_denied-path", path).with_cause(Cause::LocalFile)
        }
        ErrorKind::AddrInUse => failure!("error-address_in_use-address", address = path.display())
            .hint(msg!("hint-address_in_use-socket", key)),
        ErrorKind::AlreadyExists => {
            failure!("error-config_invalid-no_socket", key, path = path.display())
                .hint(msg!("hint-config_invalid-no_socket", key))
        }
        ErrorKind::NotFound | ErrorKind::NotADirectory | ErrorKind::ReadOnlyFilesystem => {
            failure!("error-config_invalid-socket", key, path = path.display())
                .hint(msg!("hint-config_invalid-socket_folder"))
        }
        _ => Failure::internal(format!("opening the socket {}: {error}", path.display())),
    }
}

/// A Unix listener that recreates its socket file if it is deleted.
#[derive(Debug)]
pub(crate) struct SocketListener {
    listener: UnixListener,
    path: PathBuf,
    mode: u32,
    file: FileId,
    check: Interval,
    /// Whether a failure to recreate the file has been logged.
    is_logged: bool,
}

/// Device and inode number, to distinguish our file from another one at the same path.
type FileId = (u64, u64);

impl SocketListener {
    pub(super) async fn open(path: PathBuf, mode: u32) -> Result<Self, (PathBuf, io::Error)> {
        match listen(&path, mode).await {
            Ok((listener, file)) => {
                let mut check = interval(CHECK_INTERVAL);
                check.set_missed_tick_behavior(MissedTickBehavior::Delay);
                Ok(Self {
                    listener,
                    path,
                    mode,
                    file,
                    check,
                    is_logged: false,
                })
            }
            Err(error) => Err((path, error)),
        }
    }

    /// Recreates the socket file if it is gone.
    async fn restore(&mut self) {
        if id_of(&self.path) == Some(self.file) {
            return;
        }

        // The directory may be gone too. If creating it fails, `listen` reports the error.
        if let Some(folder) = self.path.parent() {
            let _ = create_folder(folder, FOLDER_MODE);
        }

        let path = self.path.display();
        match listen(&self.path, self.mode).await {
            Ok((listener, file)) => {
                tracing::warn!(event = "socket_restored", %path, "recreated a deleted socket");
                self.listener = listener;
                self.file = file;
                self.is_logged = false;
            }
            Err(error) if !self.is_logged => {
                tracing::error!(event = "socket_lost", %path, %error, "the socket was deleted and cannot be recreated yet");
                self.is_logged = true;
            }
            Err(_) => {}
        }
    }
}

impl Listener for SocketListener {
    type Io = UnixStream;
    type Addr = ();

    async fn accept(&mut self) -> (Self::Io, Self::Addr) {
        loop {
            tokio::select! {
                accepted = self.listener.accept() => match accepted {
                    Ok((stream, _)) => return (stream, ()),
                    Err(error) => {
                        tracing::warn!(event = "control_busy", path = %self.path.display(), %error, "failed to accept a connection");
                        sleep(ACCEPT_BACKOFF).await;
                    }
                },
                _ = self.check.tick() => self.restore().await,
            }
        }
    }

    fn local_addr(&self) -> io::Result<Self::Addr> {
        Ok(())
    }
}

impl Drop for SocketListener {
    fn drop(&mut self) {
        // Another node may have replaced the file.
        if id_of(&self.path) == Some(self.file) {
            let _ = fs::remove_file(&self.path);
        }
    }
}

/// Binds a new socket, replacing a stale socket file.
async fn listen(path: &Path, mode: u32) -> io::Result<(UnixListener, FileId)> {
    if UnixStream::connect(path).await.is_ok() {
        return Err(ErrorKind::AddrInUse.into());
    }
    if !remove(path)? {
        return Err(ErrorKind::AlreadyExists.into());
    }
    let listener = UnixListener::bind(path)?;
    fs::set_permissions(path, Permissions::from_mode(mode))?;
    let file = id_of(path).ok_or(ErrorKind::NotFound)?;
    Ok((listener, file))
}

fn id_of(path: &Path) -> Option<FileId> {
    fs::symlink_metadata(path)
        .ok()
        .map(|file| (file.dev(), file.ino()))
}

/// Removes `path` if it is a socket. Returns whether the path is now free.
fn remove(path: &Path) -> io::Result<bool> {
    let gone = |error: io::Error| {
        if error.kind() == io::ErrorKind::NotFound {
            Ok(true)
        } else {
            Err(error)
        }
    };
    match path.symlink_metadata() {
        Ok(metadata) if metadata.file_type().is_socket() => {
            fs::remove_file(path).map(|()| true).or_else(gone)
        }
        Ok(_) => Ok(false),
        Err(error) => gone(error),
    }
}
