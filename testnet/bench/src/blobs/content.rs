//! Generates the files to transfer. Their contents are deterministic, pseudorandom and do not
//! repeat.

use std::fs;
use std::io::{self, Read, Write};
use std::path::Path;

/// Size of the write buffer, in bytes.
const RESERVE_STEP: usize = 1024 * 1024;
/// Maximum number of files per directory.
const PER_FOLDER: usize = 100;

/// Writes `files` files with a total size of `bytes`.
pub(crate) fn write(folder: &Path, bytes: u64, files: usize) -> anyhow::Result<()> {
    let each = bytes / files as u64;
    for number in 0..files {
        let size = if number + 1 == files {
            bytes - each * (files as u64 - 1)
        } else {
            each
        };
        let below = folder.join(format!("teil-{:03}", number / PER_FOLDER));
        fs::create_dir_all(&below)?;
        write_file(&below.join(format!("{number:05}.bin")), number as u64, size)?;
    }
    Ok(())
}

/// Writes and deletes `bytes` in `folder`, so that the next program gets memory that is in use.
///
/// A virtual machine hands its free pages back to the host, and writing to such a page takes four times as
/// long. Without this, only a large input would need them.
pub(crate) fn warm(folder: &Path, bytes: u64) -> io::Result<()> {
    let mut file = io::BufWriter::with_capacity(RESERVE_STEP, tempfile::tempfile_in(folder)?);
    io::copy(&mut io::repeat(0).take(bytes), &mut file)?;
    file.flush()
}

fn write_file(path: &Path, number: u64, bytes: u64) -> anyhow::Result<()> {
    let mut file = fs::File::create(path)?;
    let mut state = number << 40;
    let mut piece = Vec::with_capacity(RESERVE_STEP + 8);
    let mut left = bytes;
    while left > 0 {
        piece.clear();
        let size = usize::try_from(left)
            .unwrap_or(RESERVE_STEP)
            .min(RESERVE_STEP);
        while piece.len() < size {
            // SplitMix64 (Steele, Lea and Flood 2014).
            state = state.wrapping_add(0x9e37_79b9_7f4a_7c15);
            let mut word = state;
            word = (word ^ (word >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
            word = (word ^ (word >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
            piece.extend_from_slice(&(word ^ (word >> 31)).to_be_bytes());
        }
        file.write_all(&piece[..size])?;
        left -= size as u64;
    }
    Ok(())
}
