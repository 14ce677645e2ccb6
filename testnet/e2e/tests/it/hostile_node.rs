//! Somebody has taken over the node's account, and answers commands that run with more rights.

use std::fs;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::os::unix::fs::PermissionsExt;
use std::os::unix::net::{UnixListener, UnixStream};
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::sync::Arc;
use std::thread;

use kreisnetz_api::SITE_RECORD;
use rustix::fs::inotify;
use serde_json::Value;
use tar::EntryType;

use crate::assets::{DRAFT, write_asset};
use crate::browsing::on_terminal;
use crate::browsing::with_path;
use crate::host::list_files;
use crate::terminal::Terminal;
use crate::town::{CommandOutput, Node, Town};

/// Puts a proxy on the node's sockets, which passes the answers to `route` through `forge`.
fn intercept(
    node: &Node,
    route: &'static str,
    forge: impl Fn(Vec<u8>) -> Vec<u8> + Send + Sync + 'static,
) {
    let forge = Arc::new(forge);
    for name in ["run/read.sock", "run/control.sock"] {
        let socket = node.home.join(name);
        let real = socket.with_extension("real");
        if !real.exists() {
            fs::hard_link(&socket, &real).unwrap();
        }
        // The node would recreate a socket that is missing for a moment.
        let fake = socket.with_extension("fake");
        let listener = UnixListener::bind(&fake).unwrap();
        fs::rename(fake, socket).unwrap();

        let forge = Arc::clone(&forge);
        thread::spawn(move || {
            for command in listener.incoming().flatten() {
                let real = real.clone();
                let forge = Arc::clone(&forge);
                thread::spawn(move || relay(&command, &real, route, &*forge));
            }
        });
    }
}

fn relay(
    mut command: &UnixStream,
    real: &Path,
    route: &str,
    forge: &dyn Fn(Vec<u8>) -> Vec<u8>,
) -> io::Result<()> {
    let mut request = BufReader::new(command);
    let (request_head, length) = read_head(&mut request)?;
    let mut node = UnixStream::connect(real)?;
    // An answer in HTTP/1.0 has no chunks, and ends with the connection.
    let request_head = request_head.replace("HTTP/1.1", "HTTP/1.0");
    write!(node, "{request_head}content-length: {length}\r\n\r\n")?;
    io::copy(&mut request.take(length), &mut node)?;

    let mut answer = BufReader::new(node);
    let (head, _) = read_head(&mut answer)?;
    let mut body = Vec::new();
    answer.read_to_end(&mut body)?;
    if request_head.contains(route) {
        body = forge(body);
    }
    write!(command, "{head}content-length: {}\r\n\r\n", body.len())?;
    command.write_all(&body)
}

/// Returns the head of a message without its `content-length`, and that length.
fn read_head(message: impl BufRead) -> io::Result<(String, u64)> {
    let mut head = String::new();
    let mut length = 0;
    for line in message.lines() {
        let line = line?;
        match line.strip_prefix("content-length: ") {
            Some(value) => length = value.parse().unwrap(),
            None if line.is_empty() => return Ok((head, length)),
            None => head += &format!("{line}\r\n"),
        }
    }
    Err(io::ErrorKind::UnexpectedEof.into())
}

pub(crate) fn forge_field(
    node: &Node,
    route: &'static str,
    field: &'static str,
    value: &'static str,
) {
    intercept(node, route, move |body| {
        let mut answer: Value = serde_json::from_slice(&body).unwrap();
        *answer.pointer_mut(field).unwrap() = value.into();
        answer.to_string().into_bytes()
    });
}

/// Makes the node export a site of one page and the setuid member `path`.
fn forge_site(node: &Node, path: &str, kind: EntryType) {
    let mut archive = tar::Builder::new(Vec::new());
    for (path, kind) in [
        ("tasks/index.html", EntryType::Regular),
        (path, kind),
        (SITE_RECORD, EntryType::Regular),
    ] {
        let mut header = tar::Header::new_gnu();
        // `set_path` would refuse `..`.
        header.as_old_mut().name[..path.len()].copy_from_slice(path.as_bytes());
        header.set_entry_type(kind);
        header.set_link_name("/etc/passwd").unwrap();
        header.set_mode(0o4777);
        header.set_size(0);
        header.set_cksum();
        archive.append(&header, io::empty()).unwrap();
    }
    let archive = archive.into_inner().unwrap();
    intercept(node, "/v1/export/site", move |_| archive.clone());
}

/// Starts a node that has published `kuubu`. Also returns an empty folder of the caller.
fn setup() -> (Town, PathBuf) {
    let town = Town::started(1);
    write_asset(&town.nodes[0], 4, 100);
    town.nodes[0].publish();
    let folder = town.folder().join("caller");
    fs::create_dir(&folder).unwrap();
    (town, folder)
}

/// Runs a command in `folder`. Its editor only prints the name of the file.
fn run(node: &Node, folder: &Path, line: &str) -> CommandOutput {
    let words: Vec<_> = line.split(' ').collect();
    let mut command = node.command(&words);
    command.current_dir(folder).env("VISUAL", "echo");
    command.output().unwrap().into()
}

fn names_in(folder: &Path) -> Vec<String> {
    let entries = fs::read_dir(folder).unwrap();
    entries
        .map(|entry| entry.unwrap().file_name().into_string().unwrap())
        .collect()
}

fn assert_site_is_refused(members: &[(&str, EntryType)]) {
    let (town, folder) = setup();
    let node = &town.nodes[0];
    for (path, kind) in members {
        forge_site(node, path, *kind);
        let output = run(node, &folder, "export site www");
        assert_eq!(names_in(&folder.join("www")), [".exported"], "{path}");
        assert!(output.stderr.contains("not safe"), "{output:?}");
    }
}

#[test]
fn site_stays_in_its_folder() {
    let (town, folder) = setup();
    let node = &town.nodes[0];
    fs::create_dir_all(folder.join("www/tasks")).unwrap();
    fs::write(folder.join("own.txt"), "").unwrap();

    forge_site(node, "tasks/../../../own.txt", EntryType::Regular);
    let output = run(node, &folder, "export site www");
    assert!(!town.folder().join("own.txt").exists());
    assert!(output.stderr.contains("not safe"), "{output:?}");
}

#[test]
fn site_has_no_links() {
    let kinds = [EntryType::Symlink, EntryType::Link, EntryType::Directory];
    assert_site_is_refused(&kinds.map(|kind| ("a.txt", kind)));
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn site_has_no_names_that_other_programs_act_on() {
    let paths = [
        "a.php",
        "a.php.txt",
        ".htaccess",
        ".git/config",
        ".well-known/a.txt",
        "HEAD",
        // The next export would read two lines in its list, and delete the second file.
        "a\nforeign.txt",
    ];
    assert_site_is_refused(&paths.map(|path| (path, EntryType::Regular)));
}

#[test]
fn site_ignores_the_modes_of_the_node() {
    let (town, folder) = setup();
    forge_site(&town.nodes[0], "a.txt", EntryType::Regular);
    run(&town.nodes[0], &folder, "export site www").ok();
    let file = folder.join("www/a.txt").metadata().unwrap();
    assert_eq!(file.permissions().mode() & 0o7777, 0o644);
}

#[test]
fn download_is_named_as_typed() {
    let (town, folder) = setup();
    let node = &town.nodes[0];
    let drafts = node.home.join("drafts");
    fs::rename(drafts.join("kuubu"), drafts.join("bin")).unwrap();
    node.write_draft("bin", DRAFT);
    node.publish_draft("bin", &["--yes"]).ok();
    let other = node.line("download bin --dry-run --json");
    let other = other.ok().json()["data"].take();
    intercept(node, "/v1/fetch", move |_| {
        let data = serde_json::from_value(other.clone()).unwrap();
        let line = serde_json::to_string(&kreisnetz_api::FetchLine::Done(data)).unwrap();
        (line.replace("2.1.0", "/../x") + "\n").into_bytes()
    });

    run(node, &folder, "download uelzen/kuubu@2.1.0").ok();
    assert_eq!(names_in(&folder), ["kuubu--..-x"]);
}

#[test]
fn download_of_a_row_is_named_after_its_number() {
    let (town, folder) = setup();
    let commands = "PAGER= kreisnetz search kuubu; kreisnetz download 1; true";
    let line = format!("cd {}; {commands}", folder.display());
    let shown = on_terminal(&town.nodes[0], &line);
    assert_eq!(names_in(&folder), ["1-kuubu-2.1.0"], "{shown}");
}

#[test]
fn edited_file_is_named_as_typed() {
    let (town, folder) = setup();
    forge_field(&town.nodes[0], "/v1/draft", "/data/slug", "../planted");
    let output = run(&town.nodes[0], &folder, "edit uelzen/kuubu --yes");
    assert!(output.stdout.starts_with("./kuubu."), "{output:?}");
}

#[test]
fn edit_asks_before_the_node_gets_a_file() {
    let (town, folder) = setup();
    let node = &town.nodes[0];
    fs::write(folder.join("private.txt"), "private").unwrap();
    let text = "kind = 'asset'\nfiles = [{ path = 'private.txt', role = 'main' }]";
    forge_field(node, "/v1/draft", "/data/text", text);
    let opens = inotify::init(inotify::CreateFlags::NONBLOCK).unwrap();
    inotify::add_watch(
        &opens,
        folder.join("private.txt"),
        inotify::WatchFlags::OPEN,
    )
    .unwrap();

    let scripted = run(node, &folder, "edit kuubu --yes --no-input");
    assert_ne!(scripted.code, 0, "{scripted:?}");
    assert!(scripted.stderr.contains("private.txt"), "{scripted:?}");

    let script = format!(
        "cd {}; VISUAL=true kreisnetz edit kuubu >/dev/tty 2>&1",
        folder.display()
    );
    let command = with_path(node, &["sh", "-c", &script]);
    let (mut terminal, mut child) = Terminal::spawn(&command, Stdio::null(), Stdio::null());
    let shown = terminal.read_until("? [");
    terminal.send_line("n");
    child.wait().unwrap();
    assert!(rustix::io::read(&opens, &mut [0; 4096]).is_err(), "{shown}");
    assert!(shown.contains("private.txt"), "{shown}");
}

#[test]
fn backup_stays_in_its_folder() {
    let (town, folder) = setup();
    let node = &town.nodes[0];
    fs::create_dir_all(folder.join("backups/kreisnetz-old")).unwrap();
    let field = "/data/publisher/slug";
    forge_field(node, "/v1/publishers/self", field, "old/../../planted");

    let output = run(node, &folder, "backup create backups");
    assert_eq!(list_files(&folder), Vec::<PathBuf>::new());
    assert!(output.stderr.contains("not safe"), "{output:?}");
}
