//! `cargo compare blobs`: compares file transfer over loopback with iroh-blobs, including
//! verification and disk writes.
//!
//! Sender and receiver are separate processes, so their memory usage can be measured separately.
//! For kreisnetz, the time covers the entire `adopt` command, which includes flushing every file to
//! disk and signing and storing the adoption. For iroh-blobs, the time runs from the request until
//! the store contains all data.

pub(crate) mod content;
pub(crate) mod iroh_blobs;
pub(crate) mod nodes;

use std::path::PathBuf;
use std::time::{Duration, Instant};

use anyhow::{Context, ensure};

use crate::machine::Machine;
use crate::memory::{self, Watch};
use crate::report::{BlobsDocument, BlobsRow, Carried, Memory};
use crate::{args, table};

/// Time allowed for the processes to become idle before a measurement.
const REST: Duration = Duration::from_secs(2);

/// Runs the benchmark for each file count and prints the results.
pub(crate) fn run(arguments: &args::Blobs) -> anyhow::Result<()> {
    let machine = Machine::look();
    let mut rows = Vec::new();
    for files in &arguments.files {
        ensure!(
            *files > 0 && arguments.bytes >= *files as u64,
            "at least one file, and a byte in each"
        );
        eprintln!("{} bytes in {files} files", arguments.bytes);
        rows.push(row(arguments, *files)?);
    }
    let document = BlobsDocument::new(machine, rows);
    if arguments.common.json {
        println!("{}", serde_json::to_string_pretty(&document)?);
    } else {
        println!("{}", table::blobs(&document));
    }
    Ok(())
}

fn row(arguments: &args::Blobs, files: usize) -> anyhow::Result<BlobsRow> {
    let folder = arguments.common.folder()?;
    let (mut ours, mut theirs) = (Vec::new(), Vec::new());
    for run in 0..arguments.runs {
        // Alternate which implementation runs first.
        let order = if run % 2 == 0 {
            [Side::IrohBlobs, Side::Kreisnetz]
        } else {
            [Side::Kreisnetz, Side::IrohBlobs]
        };
        for side in order {
            let workspace = Workspace {
                folder: folder.path().join("side"),
                bytes: arguments.bytes,
            };
            let content = workspace.folder.join("content");
            content::write(&content, arguments.bytes, files)?;
            let carried = match side {
                Side::IrohBlobs => iroh_blobs::carry(&workspace, &content).context("iroh-blobs")?,
                Side::Kreisnetz => nodes::carry(&workspace, &content).context("kreisnetz")?,
            };
            std::fs::remove_dir_all(&workspace.folder)?;
            eprintln!("  {side:?}, run {}: {:.2?}", run + 1, carried.time);
            match side {
                Side::IrohBlobs => theirs.push(carried),
                Side::Kreisnetz => ours.push(carried),
            }
        }
    }
    Ok(BlobsRow::of(arguments.bytes, files, &ours, &theirs))
}

/// Working directory and size of a transfer.
#[derive(Debug)]
pub(crate) struct Workspace {
    folder: PathBuf,
    bytes: u64,
}

/// The implementation being measured.
#[derive(Clone, Copy, Debug)]
enum Side {
    IrohBlobs,
    Kreisnetz,
}

/// Runs `work` and measures its duration, CPU time and memory use. `processes` are the PIDs of the
/// sender and the receiver.
pub(crate) fn watched<T>(
    processes: [u32; 2],
    workspace: &Workspace,
    work: impl FnOnce() -> anyhow::Result<T>,
) -> anyhow::Result<(Carried, T)> {
    std::thread::sleep(REST);
    content::warm(&workspace.folder, workspace.bytes)?;
    let idle = [
        memory::resident(processes[0])?,
        memory::resident(processes[1])?,
    ];
    let cpu = || anyhow::Ok(memory::cpu(processes[0])? + memory::cpu(processes[1])?);
    let before = cpu()?;
    let watch = Watch::begin(&processes);
    let begun = Instant::now();
    let done = work()?;
    let time = begun.elapsed();
    let most = watch.end()?;
    let memory = |side: usize| Memory {
        idle: idle[side],
        most: most.get(&processes[side]).copied().unwrap_or_default(),
    };
    Ok((
        Carried {
            time,
            cpu: cpu()? - before,
            memory: [memory(0), memory(1)],
        },
        done,
    ))
}
