//! `export site`: writes the public page as plain files. The CLI unpacks them, so the node needs no
//! access to the folder. The caller may have more rights than the node, so only checked names and
//! the contents are taken from the archive: no links, modes or times.

use std::collections::BTreeSet;
use std::fs::{self, DirBuilder, File, Permissions, TryLockError};
use std::io::{self, BufRead, BufReader, ErrorKind, Read, Write};
use std::os::unix::fs::{DirBuilderExt, PermissionsExt};
use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{Value, msg, shell_quote};
use kreisnetz_api::{AnswerSource, ApiResponse, SITE_OMITTED, SITE_RECORD, SiteData, SiteRequest};
use kreisnetz_blobs::create_beneath;
use kreisnetz_entries::path::SafePath;
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_home::{Home, LockFile, PLAIN_MODE, io_failure, open_file, site_records};
use kreisnetz_replica::bundle::chunks::into_failure;
use kreisnetz_web::site::is_site_file;

use crate::client::unsafe_file;
use crate::connect::node_or_embedded;
use crate::render::layout::{marked_line, message_line};
use crate::render::screen::{Mark, Screen};
use crate::session::Session;

/// The folder inside the site in which an export is unpacked. Only its owner can enter it.
const STAGING: &str = ".unfinished";
const LIST: &str = ".exported";
/// The web server must be able to read the site, whatever the umask is.
const FOLDER_MODE: u32 = 0o755;

pub(super) async fn run(session: &mut Session<'_>, folder: PathBuf) -> Result<u8, Failure> {
    session.global.reject_dry_run("export site")?;
    let home = Home::new(session.home());
    let node = node_or_embedded(session).await?;
    let web = &session.config().web;
    let request = SiteRequest {
        lang: web.lang.clone(),
        legal_notice: web.legal_notice.clone(),
        privacy_statement: web.privacy_statement.clone(),
    };
    let archive = node.site(&request).await?;

    let owner = home.clone();
    let target = folder.clone();
    let replaces_export = home.as_user(&folder, || folder.join(LIST).exists());
    let writing = move || owner.as_user(&target, || write(archive, &target));
    let (data, record) = spawn_blocking(writing).await.map_err(Failure::internal)??;
    site_records::save(&home, &resolved(&home, &folder), &record, replaces_export)?;
    node.stop()?;

    let mut response = ApiResponse::new(data, session.output.now, AnswerSource::Node);
    if request.legal_notice.is_empty() || request.privacy_statement.is_empty() {
        response = response.warn(msg!("warning-site_legal"));
    }
    session.print(&response, render)?;
    Ok(0)
}

/// Ends the warnings about the site in `folder`, and leaves its files as they are. Without a folder, this
/// concerns the site of version 0.14.0, which did not record it.
pub(super) fn forget(session: &mut Session<'_>, folder: Option<&Path>) -> Result<u8, Failure> {
    session.global.reject_dry_run("export site")?;
    let home = Home::new(session.home());
    let site = folder.map(|folder| resolved(&home, folder));
    if !site_records::forget(&home, site.as_deref())? {
        return Err(match site {
            Some(site) => failure!("error-not_found-site_record", folder = site.display())
                .hint(msg!("hint-not_found-site_record")),
            None => crate::prompts::missing("FOLDER"),
        });
    }

    let done = match folder {
        Some(folder) => msg!("site-forgotten", folder = folder.display()),
        None => msg!("site-forgotten-unnamed"),
    };
    let data = SiteData {
        folder: folder.unwrap_or(Path::new("")).display().to_string(),
        ..SiteData::default()
    };
    let response = ApiResponse::new(data, session.output.now, AnswerSource::Node);
    session.print(&response, |_, screen| {
        marked_line(screen, Mark::Success, &done)
    })?;
    Ok(0)
}

/// Returns the one name under which `folder` is recorded, also if it has been deleted since.
fn resolved(home: &Home, folder: &Path) -> PathBuf {
    let absolute = std::path::absolute(folder).unwrap_or_else(|_| folder.to_owned());
    let real = home.as_user(folder, || {
        absolute.ancestors().find_map(|existing| {
            let mut real = existing.canonicalize().ok()?;
            real.extend(absolute.strip_prefix(existing).ok()?);
            Some(real)
        })
    });
    real.unwrap_or(absolute)
}

/// Replaces the earlier export in `folder`, once the new one is complete. Also returns its record.
fn write(archive: impl Read, folder: &Path) -> Result<(SiteData, Vec<u8>), Failure> {
    let failed = |error: io::Error| match error.kind() {
        _ if error.get_ref().is_some_and(|inner| inner.is::<Failure>()) => {
            into_failure(error, "exporting the site")
        }
        ErrorKind::PermissionDenied => {
            let path = shell_quote(&folder.to_string_lossy());
            io_failure(folder, &error).hint(msg!("hint-permission_denied-site", path))
        }
        _ => io_failure(folder, &error),
    };

    create_folders(folder).map_err(failed)?;
    let mut list = FileList::lock(folder).map_err(failed)?;

    let staging = folder.join(STAGING);
    let written = remove(&staging).and_then(|()| {
        let site = unpack(archive, &staging)?;
        install(&site.paths, &staging, folder, &mut list)?;
        let data = SiteData {
            folder: folder.display().to_string(),
            files: site.paths.len() as u64,
            bytes: site.bytes,
            omitted: site.omitted,
        };
        Ok((data, site.record))
    });
    remove(&staging).and(written).map_err(failed)
}

/// The list of the files that exports have written into a folder. Its lock keeps other exports out.
struct FileList {
    file: LockFile,
}

impl FileList {
    fn lock(folder: &Path) -> io::Result<Self> {
        reject_links(folder, Path::new(LIST))?;
        let file = File::options()
            .read(true)
            .append(true)
            .create(true)
            .open(folder.join(LIST))?;
        match file.try_lock() {
            Err(TryLockError::WouldBlock) => {
                Err(io::Error::other(Failure::from(ErrorCode::NodeBusy)))
            }
            locked => Ok(locked.map(|()| Self {
                file: LockFile(file),
            })?),
        }
    }

    fn read(&mut self) -> io::Result<BTreeSet<PathBuf>> {
        let text = io::read_to_string(&self.file.0)?;
        let paths = text.lines().filter(|line| line.parse::<SafePath>().is_ok());
        Ok(paths.map(PathBuf::from).collect())
    }

    fn append(&mut self, paths: &BTreeSet<PathBuf>) -> io::Result<()> {
        let lines: String = paths
            .iter()
            .map(|path| format!("{}\n", path.display()))
            .collect();
        self.file.0.write_all(lines.as_bytes())?;
        self.file.0.sync_all()
    }
}

#[derive(Default)]
struct Unpacked {
    paths: BTreeSet<SafePath>,
    bytes: u64,
    omitted: Vec<String>,
    record: Vec<u8>,
}

fn unpack(archive: impl Read, staging: &Path) -> io::Result<Unpacked> {
    DirBuilder::new().mode(0o700).create(staging)?;
    let mut site = Unpacked::default();
    for member in tar::Archive::new(archive).entries()? {
        let mut member = member?;
        let name = member.path()?.to_string_lossy().into_owned();
        if name == SITE_RECORD {
            return member.read_to_end(&mut site.record).map(|_| site);
        }
        if name == SITE_OMITTED {
            let names = io::read_to_string(member)?;
            site.omitted = names.lines().map(str::to_owned).collect();
            continue;
        }

        let is_regular = member.header().entry_type().is_file();
        let path = match name.parse::<SafePath>() {
            Ok(path) if is_regular && is_site_file(&path) => path,
            _ => return Err(io::Error::other(unsafe_file(&name))),
        };
        let mut file = create_beneath(staging, &path, PLAIN_MODE)?;
        // The umask must not hide the file from the web server.
        file.set_permissions(Permissions::from_mode(PLAIN_MODE))?;
        site.bytes += io::copy(&mut member, &mut file)?;
        site.paths.insert(path);
    }
    Err(io::Error::other(failure!("error-node_not_running-stream")))
}

/// Moves `paths` from `staging` to `folder`, and deletes the other files of earlier exports.
fn install(
    paths: &BTreeSet<SafePath>,
    staging: &Path,
    folder: &Path,
    list: &mut FileList,
) -> io::Result<()> {
    let earlier = list.read()?;
    let paths: &BTreeSet<PathBuf> = &paths.iter().map(|path| path.as_str().into()).collect();
    for path in paths.union(&earlier) {
        reject_links(folder, path)?;
    }
    let mut added = paths.difference(&earlier).map(|path| folder.join(path));
    if let Some(foreign) = added.find(|path| path.symlink_metadata().is_ok()) {
        return Err(io::Error::other(
            failure!("error-exists-path", path = foreign.display()).hint(msg!("hint-exists-site")),
        ));
    }

    // After an interruption, the next export must know both the old and the new files.
    list.append(paths)?;
    for path in paths {
        let new = staging.join(path);
        let target = folder.join(path);
        // An unchanged file keeps its time, so that an upload skips it.
        if !has_same_content(&new, &target)? {
            create_folders(target.parent().unwrap_or(folder))?;
            fs::rename(new, target)?;
        }
    }

    for gone in earlier.difference(paths) {
        remove_with_empty_parents(folder, gone)?;
    }

    list.file.0.set_len(0)?;
    list.append(paths)
}

fn has_same_content(new: &Path, old: &Path) -> io::Result<bool> {
    let length = new.metadata()?.len();
    if !old
        .metadata()
        .is_ok_and(|old| old.is_file() && old.len() == length)
    {
        return Ok(false);
    }

    let mut new = BufReader::new(open_file(new)?);
    let mut old = open_file(old)?;
    let mut old_part = Vec::new();
    loop {
        let new_part = new.fill_buf()?;
        old_part.resize(new_part.len(), 0);
        old.read_exact(&mut old_part)?;
        if new_part.is_empty() || new_part != old_part {
            return Ok(new_part.is_empty());
        }
        new.consume(old_part.len());
    }
}

/// Fails if `path` in `folder` leads through a symbolic link, which could point outside.
fn reject_links(folder: &Path, path: &Path) -> io::Result<()> {
    let mut reached = folder.to_owned();
    for component in path.components() {
        reached.push(component);
        if reached.is_symlink() {
            let failure =
                failure!("error-exists-path", path = reached).hint(msg!("hint-exists-site_link"));
            return Err(io::Error::other(failure));
        }
    }
    Ok(())
}

/// Deletes the file `path` in `folder`, and the folders that this leaves empty. Their names could
/// still be those of erased entries.
fn remove_with_empty_parents(folder: &Path, path: &Path) -> io::Result<()> {
    ignore_absent(fs::remove_file(folder.join(path)))?;
    for parent in path.ancestors().skip(1) {
        if fs::remove_dir(folder.join(parent)).is_err() {
            break;
        }
    }
    Ok(())
}

fn create_folders(path: &Path) -> io::Result<()> {
    let missing: Vec<_> = path
        .ancestors()
        .take_while(|folder| !folder.as_os_str().is_empty() && !folder.exists())
        .collect();
    for folder in missing.into_iter().rev() {
        fs::create_dir(folder)?;
        fs::set_permissions(folder, Permissions::from_mode(FOLDER_MODE))?;
    }
    Ok(())
}

fn remove(folder: &Path) -> io::Result<()> {
    ignore_absent(fs::remove_dir_all(folder))
}

fn ignore_absent(result: io::Result<()>) -> io::Result<()> {
    match result {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
        result => result,
    }
}

fn render(response: &ApiResponse<SiteData>, screen: &Screen) -> String {
    let SiteData {
        folder,
        files,
        bytes,
        omitted,
    } = &response.data;

    let done = msg!("site-done", folder, files, size = Value::size(*bytes));
    let mut text = marked_line(screen, Mark::Success, done);
    if !omitted.is_empty() {
        text += &marked_line(
            screen,
            Mark::Warning,
            msg!("site-omitted", names = omitted.join(", ")),
        );
    }
    text + &message_line(screen, msg!("site-next"))
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::symlink;

    use super::*;

    fn export(path: &str, folder: &Path) -> Result<(), Failure> {
        let mut archive = tar::Builder::new(Vec::new());
        for path in [path, SITE_RECORD] {
            let mut header = tar::Header::new_gnu();
            header.set_size(0);
            header.set_mode(PLAIN_MODE);
            archive.append_data(&mut header, path, io::empty()).unwrap();
        }
        write(&archive.into_inner().unwrap()[..], folder).map(drop)
    }

    #[test]
    fn lock_ends_while_a_child_process_shares_its_file() {
        let site = tempfile::tempdir().unwrap();
        let list = FileList::lock(site.path()).unwrap();
        let _inherited = list.file.0.try_clone().unwrap();
        drop(list);
        export("index.html", site.path()).unwrap();
    }

    #[test]
    fn nothing_behind_a_symbolic_link_is_touched() {
        for (link, target, next) in [
            ("tasks", "", "tasks/a.html"),
            ("tasks", "", "index.html"),
            (LIST, "a.html", "index.html"),
        ] {
            let outside = tempfile::tempdir().unwrap();
            let victim = outside.path().join("a.html");
            fs::write(&victim, "foreign").unwrap();

            let site = tempfile::tempdir().unwrap();
            export("tasks/a.html", site.path()).unwrap();
            fs::rename(site.path().join(link), site.path().join("moved")).unwrap();
            symlink(outside.path().join(target), site.path().join(link)).unwrap();

            let result = export(next, site.path());
            assert_eq!(fs::read_to_string(victim).unwrap(), "foreign");
            assert_eq!(result.unwrap_err().code(), ErrorCode::Exists);
        }
    }
}
