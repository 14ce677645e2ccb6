//! A sparse 4 KiB backup archive whose first entry has a 2 GiB file name.

use std::fs::{self, File};
use std::io::{self, Write};
use std::path::Path;
use std::process::Stdio;
use std::thread;
use std::time::{Duration, Instant};

use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measure::memory::resident_kib;
use kreisnetz_testnet::measurement::Measurement;
use kreisnetz_testnet::node::Node;

use super::stage::Stage;

const NAME_BYTES: u64 = 2 << 30;
/// Memory limit for verifying a backup, in MiB.
const MEMORY_MAX: u64 = 128;
const VERIFIED_WITHIN: Duration = Duration::from_secs(5);
const TIMEOUT: Duration = Duration::from_secs(60);

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let folder = tempfile::tempdir().map_err(Failure::AttackerSetup)?;
    let file = folder.path().join("backup.tar");
    write(&file).map_err(Failure::AttackerSetup)?;

    let mut command =
        Node::new(&stage.binary, &folder.path().join("home")).command(["backup", "verify"]);
    command
        .arg(&file)
        .stdin(Stdio::null())
        .stdout(Stdio::null())
        .stderr(Stdio::null());
    let mut verifying = command.spawn().map_err(Failure::AttackerSetup)?;
    let began = Instant::now();

    let mut peak = 0;
    let mut took = None;
    while took.is_none() && began.elapsed() < TIMEOUT {
        let status =
            fs::read_to_string(format!("/proc/{}/status", verifying.id())).unwrap_or_default();
        peak = peak.max(resident_kib(&status).unwrap_or_default());
        thread::sleep(Duration::from_millis(5));
        if verifying
            .try_wait()
            .map_err(Failure::AttackerSetup)?
            .is_some()
        {
            took = Some(began.elapsed());
        }
    }
    if took.is_none() {
        verifying
            .kill()
            .and_then(|()| verifying.wait())
            .map_err(Failure::AttackerSetup)?;
    }

    Ok(vec![
        Measurement::memory("memory of `backup verify`", peak, MEMORY_MAX),
        Measurement::time("it is refused", took, VERIFIED_WITHIN),
    ])
}

/// Writes the archive as a sparse file, so that the huge file name takes up no disk space.
fn write(path: &Path) -> io::Result<()> {
    let mut header = tar::Header::new_gnu();
    header.set_entry_type(tar::EntryType::GNULongName);
    header.set_path("././@LongLink")?;
    header.set_size(NAME_BYTES);
    header.set_cksum();
    let mut file = File::create(path)?;
    file.write_all(header.as_bytes())?;
    file.set_len(header.as_bytes().len() as u64 + NAME_BYTES)
}
