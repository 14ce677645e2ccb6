//! The child process that parses a file, and the parent that waits for it.

use std::collections::VecDeque;
use std::fs::File;
use std::io::{self, Read, Seek, Write};
use std::process::{Command, ExitCode, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, PoisonError, mpsc};
use std::time::Duration;

use rustix::process::{Resource, Rlimit, getegid, geteuid, getuid, setrlimit};
use rustix::thread::{set_no_new_privs, set_thread_res_gid, set_thread_res_uid};

use crate::{Format, Obstacle, Reading, START_BYTES};

/// The child's first argument. The second is the format.
const ARGUMENT: &str = "__read-document";
/// The service as a whole has 512 MiB.
const MEMORY_BYTES_MAX: u64 = 192 << 20;
const OUTPUT_BYTES_MAX: u64 = 32 << 10;
const TIME_MAX: Duration = Duration::from_secs(20);
const REMEMBERED_MAX: usize = 256;

/// Whether this program has called [`enter`]. A test harness has not, and cannot serve as the child.
static CAN_BE_CHILD: AtomicBool = AtomicBool::new(false);
/// The last readings, because a change is planned again for each preview and for signing. Its lock
/// also keeps a second child from starting.
static REMEMBERED: Mutex<VecDeque<((blake3::Hash, Format), Reading)>> = Mutex::new(VecDeque::new());

/// Must begin `main`, before any thread starts. In the child, it does all the work and returns the exit code.
pub fn enter() -> Option<ExitCode> {
    CAN_BE_CHILD.store(true, Ordering::Relaxed);
    let mut arguments = std::env::args_os().skip(1);
    if arguments.next()? != ARGUMENT {
        return None;
    }
    let format = serde_json::from_str(arguments.next()?.to_str()?).ok()?;
    Some(serve(format).map_or(ExitCode::FAILURE, |()| ExitCode::SUCCESS))
}

fn serve(format: Format) -> io::Result<()> {
    confine()?;
    let reading = parse(format, io::stdin())?;
    let mut output = io::stdout();
    output.write_all(&serde_json::to_vec(&reading)?)?;
    output.flush()
}

/// Drops the real uid and gid of the `sudo` caller, and sets the resource limits.
fn confine() -> io::Result<()> {
    // If the service runs out of memory, the kernel should end this process and not the node. Under `sudo`
    // this is refused, but then the process is no part of the service.
    let _ = std::fs::write("/proc/self/oom_score_adj", "1000");

    let user = geteuid();
    let group = getegid();
    // The unit forbids these calls, and has no other ids to give up.
    if user != getuid() {
        set_thread_res_gid(group, group, group)?;
        set_thread_res_uid(user, user, user)?;
    }
    set_no_new_privs(true)?;

    for (resource, limit) in [
        (Resource::Data, MEMORY_BYTES_MAX),
        (Resource::Cpu, TIME_MAX.as_secs()),
        (Resource::Core, 0),
        (Resource::Nofile, 0),
        (Resource::Nproc, 0),
    ] {
        setrlimit(
            resource,
            Rlimit {
                current: Some(limit),
                maximum: Some(limit),
            },
        )?;
    }
    Ok(())
}

fn parse(format: Format, mut input: impl Read) -> io::Result<Reading> {
    let mut bytes = Vec::new();
    match input.read_to_end(&mut bytes) {
        Err(error) if error.kind() == io::ErrorKind::OutOfMemory => Ok(Obstacle::Limit.into()),
        result => result.map(|_| format.parse(&bytes)),
    }
}

/// Reads `file`, or returns `None` if it is no document. Blocks for up to 20 seconds after its turn has come.
///
/// # Errors
///
/// Fails only for a fault of this machine. What is wrong with the document is an [`Obstacle`].
pub fn read(name: &str, mut file: File) -> io::Result<Option<Reading>> {
    let mut start = Vec::new();
    file.rewind()?;
    (&file).take(START_BYTES as u64).read_to_end(&mut start)?;
    let Some(format) = Format::of(name, &start) else {
        return Ok(None);
    };
    let digest = blake3::Hasher::new()
        .update(&start)
        .update_reader(&file)?
        .finalize();
    let key = (digest, format);
    file.rewind()?;

    let reading = remembered_or(key, || {
        if CAN_BE_CHILD.load(Ordering::Relaxed) {
            parse_in_child(format, file)
        } else {
            parse(format, file)
        }
    })?;
    Ok(Some(reading))
}

fn remembered_or(
    key: (blake3::Hash, Format),
    parse: impl FnOnce() -> io::Result<Reading>,
) -> io::Result<Reading> {
    let mut remembered = REMEMBERED.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some((_, reading)) = remembered.iter().find(|(known, _)| *known == key) {
        return Ok(reading.clone());
    }
    let reading = parse()?;
    // The machine may only have been busy, so the next attempt can succeed.
    if reading.obstacle != Some(Obstacle::Limit) {
        remembered.push_front((key, reading.clone()));
        remembered.truncate(REMEMBERED_MAX);
    }
    Ok(reading)
}

fn parse_in_child(format: Format, file: File) -> io::Result<Reading> {
    // This path leads to our own program even after an upgrade has replaced it.
    let mut child = Command::new("/proc/self/exe")
        .args([ARGUMENT, &serde_json::to_string(&format)?])
        .env_clear()
        .stdin(file)
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()?;
    let output = child.stdout.take().expect("stdout is piped");

    let (sender, receiver) = mpsc::channel();
    std::thread::spawn(move || sender.send(io::read_to_string(output.take(OUTPUT_BYTES_MAX))));
    let answer = receiver.recv_timeout(TIME_MAX);
    child.kill()?;
    let status = child.wait()?;

    if let Ok(Ok(json)) = answer
        && let Ok(reading) = serde_json::from_str(&json)
    {
        return Ok(reading);
    }
    match status.code() {
        None => Ok(Obstacle::Limit.into()),
        Some(1) => Err(io::Error::other(
            "the process that reads documents could not be confined",
        )),
        // A parser has panicked.
        Some(_) => Ok(Obstacle::Damaged.into()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn file_is_read_again_only_after_a_timeout() {
        let key = (blake3::hash(b"slow"), Format::Pdf);
        let attempt = |outcome: Reading| remembered_or(key, || Ok(outcome)).unwrap().obstacle;
        assert_eq!(attempt(Obstacle::Limit.into()), Some(Obstacle::Limit));
        assert_eq!(attempt(Reading::default()), None);
        assert_eq!(attempt(Obstacle::Limit.into()), None);
    }
}
