//! Manifests and requests that misstate a file's SHA-256 or size.

use std::fs::{self, File};
use std::io::Read;
use std::os::unix::fs::FileExt;
use std::time::SystemTime;

use kreisnetz_blobs::{Blob, ReadError, read_complete};
use kreisnetz_entries::manifest::ManifestFile;

use crate::support::{TestStore, blob, content, manifest_file};

fn forged(path: &str, bytes: &[u8]) -> ManifestFile {
    let blob = blob(bytes);
    ManifestFile::new(path.parse().unwrap(), blob.size(), [7; 32], *blob.root())
}

#[test]
fn rejects_wrong_sha256() {
    for size in [0, 100, 2_000_000] {
        let bytes = content(1, size);
        let fixture = TestStore::with_files(&[&bytes]);
        let mut read = Vec::new();
        let mut file = fixture.store.read(&manifest_file("a", &bytes)).unwrap();
        file.read_to_end(&mut read).unwrap();
        assert_eq!(read, bytes);
        let forged = forged("a", &bytes);
        assert!(matches!(
            fixture.store.read(&forged),
            Err(ReadError::ChecksumMismatch)
        ));
        assert_eq!(read_complete(fixture.folder.path(), &forged).unwrap(), None);
    }
}

#[test]
fn refuses_file_that_is_damaged_on_disk() {
    let bytes = content(1, 2_000_000);
    let fixture = TestStore::with_files(&[&bytes]);
    fixture.store.read(&manifest_file("a", &bytes)).unwrap();
    let mut paths = fs::read_dir(fixture.folder.path().join("files"))
        .unwrap()
        .map(|entry| entry.unwrap().path());
    let path = paths.find(|path| path.extension().is_none()).unwrap();
    let file = File::options().write(true).open(path).unwrap();
    file.write_all_at(b"damage", 500).unwrap();
    file.set_modified(SystemTime::UNIX_EPOCH).unwrap();
    assert!(matches!(
        fixture.store.read(&manifest_file("a", &bytes)),
        Err(ReadError::Incomplete)
    ));
    assert!(!fixture.store.is_complete(&blob(&bytes)));
}

#[test]
fn forged_blob_size_cannot_corrupt_stored_file() {
    let bytes = content(1, 100_000);
    let real = blob(&bytes);
    let forged = Blob::new(*real.root(), 20_000);

    let complete = TestStore::with_files(&[&bytes]);
    complete.store.partial(&forged).unwrap();
    let slice = complete.store.slice(&real, &real.groups()).unwrap();

    let fetching = TestStore::empty();
    let partial = fetching.store.partial(&real).unwrap();
    partial.receive(&real.groups(), &slice).unwrap();
    assert!(fetching.store.slice(&forged, &(0..1)).is_err());
    fetching.store.finish(&[real]).unwrap();
    fetching.store.read(&manifest_file("a", &bytes)).unwrap();
}
