//! Fuzzes backup verification. The input is written to a file, because backups are read from disk.
#![no_main]

use std::collections::BTreeMap;
use std::io::Write;
use std::sync::LazyLock;

use kreisnetz_admin::backup::{BackupRequest, run};
use kreisnetz_home::config::{HomeLocation, LoadedConfig, Sources, load};
use tempfile::{NamedTempFile, TempDir, tempdir};

static HOME: LazyLock<(TempDir, LoadedConfig)> = LazyLock::new(|| {
    let folder = tempdir().expect("a folder");
    let location = HomeLocation {
        home: folder.path().to_owned(),
        explicit: true,
    };
    let loaded = load(Sources {
        location,
        system: folder.path().join("etc"),
        variables: BTreeMap::new(),
    })
    .expect("defaults");
    (folder, loaded)
});

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let mut file = NamedTempFile::new_in(HOME.0.path()).expect("a file");
    file.write_all(bytes).expect("room on the disk");
    let _ = run(
        &HOME.1,
        BackupRequest::Verify {
            file: file.path().to_owned(),
        },
    );
});
