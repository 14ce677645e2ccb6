//! Fuzzes backup verification. The input is written to a file, because backups are read from disk.
#![no_main]

use std::io::Write;

use kreisnetz_lifecycle::backup::verify;
use tempfile::NamedTempFile;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let mut file = NamedTempFile::new().expect("a file");
    file.write_all(bytes).expect("room on the disk");
    let _ = verify(file.path());
});
