//! Transferring files group by group.

use std::fs;
use std::ops::Range;

use kreisnetz_blobs::{Blob, BlobStore, ImportError, ReceiveError, SliceError, read_complete};
use kreisnetz_entries::manifest::GROUP_BYTES;

use crate::support::{TestStore, blob, content, manifest_file};

const GROUP: usize = GROUP_BYTES as usize;

/// Returns the number of groups at the start of a file that are stored.
fn first_gap(store: &BlobStore, blob: &Blob) -> u64 {
    let gaps = store.gaps(blob).unwrap();
    gaps.ranges()
        .first()
        .map_or(blob.groups().end, |gap| gap.start)
}

/// Copies `groups` from one store to another.
fn transfer(
    from: &TestStore,
    to: &TestStore,
    blob: &Blob,
    groups: &Range<u64>,
) -> Result<(), ReceiveError> {
    let slice = from.store.slice(blob, groups).unwrap();
    assert_eq!(
        slice.len() as u64,
        blob.slice_bytes(groups),
        "slice length should be predictable"
    );
    to.store.partial(blob).unwrap().receive(groups, &slice)
}

fn file_name(blob: &Blob) -> String {
    format!("{}-{}", hex::encode(blob.root()), blob.size())
}

fn read_stored(fixture: &TestStore, blob: &Blob) -> Vec<u8> {
    assert!(fixture.store.is_complete(blob));
    fs::read(fixture.folder.path().join("files").join(file_name(blob))).unwrap()
}

#[test]
fn transfers_files_of_all_sizes() {
    for size in [
        0,
        1,
        1023,
        GROUP - 1,
        GROUP,
        GROUP + 1,
        2 * GROUP,
        3 * GROUP + 5,
        1_000_000,
    ] {
        let bytes = content(1, size);
        let from = TestStore::with_files(&[&bytes]);
        let to = TestStore::empty();
        let blob = blob(&bytes);
        transfer(&from, &to, &blob, &blob.groups()).unwrap();
        assert!(
            !to.store.is_complete(&blob),
            "{size}: file should be incomplete until synced"
        );
        to.store.finish(&[blob]).unwrap();
        assert_eq!(read_stored(&to, &blob), bytes, "{size}");
    }
}

#[test]
fn groups_after_a_gap_are_kept_and_served() {
    let bytes = content(2, 10 * GROUP + 77);
    let blob = blob(&bytes);
    let from = TestStore::with_files(&[&bytes]);
    let to = TestStore::empty();
    for part in [0..3, 1..4, 7..9] {
        transfer(&from, &to, &blob, &part).unwrap();
    }
    to.store.finish(&[blob]).unwrap();
    assert_eq!(to.store.gaps(&blob).unwrap().ranges(), [4..7, 9..11]);
    assert!(to.store.slice(&blob, &(7..9)).is_ok());
    assert!(matches!(
        to.store.slice(&blob, &(3..5)),
        Err(SliceError::NotStored)
    ));
}

#[test]
fn file_can_be_read_without_opening_the_store() {
    let bytes = content(9, 2 * GROUP);
    let file = manifest_file("a", &bytes);
    let TestStore { store, folder } = TestStore::with_files(&[&bytes]);
    drop(store);
    let read = || read_complete(folder.path(), &file).unwrap();
    assert_eq!(read(), Some(bytes));
    for stored in fs::read_dir(folder.path().join("files")).unwrap() {
        fs::write(stored.unwrap().path(), "torn").unwrap();
    }
    assert_eq!(read(), None);
}

#[test]
fn corrupt_data_is_never_written_to_disk() {
    let bytes = content(3, 6 * GROUP + 100);
    let blob = blob(&bytes);
    let from = TestStore::with_files(&[&bytes]);
    let slice = from.store.slice(&blob, &blob.groups()).unwrap();
    for offset in (0..slice.len()).step_by(1_531) {
        let to = TestStore::empty();
        let mut wrong = slice.clone();
        wrong[offset] ^= 1;
        let error = to
            .store
            .partial(&blob)
            .unwrap()
            .receive(&blob.groups(), &wrong)
            .unwrap_err();
        assert!(
            matches!(error, ReceiveError::Invalid),
            "at {offset}: {error}"
        );
        let held = first_gap(&to.store, &blob);
        assert!(held < 7, "at {offset}");
        let written = fs::read(to.folder.path().join("partial").join(file_name(&blob))).unwrap();
        for group in 0..7 {
            let range = group * GROUP..bytes.len().min((group + 1) * GROUP);
            let is_empty = written[range.clone()].iter().all(|byte| *byte == 0);
            assert!(
                if (group as u64) < held {
                    written[range.clone()] == bytes[range]
                } else {
                    is_empty
                },
                "group {group} at {offset}"
            );
        }
    }
}

#[test]
fn resumes_after_restart() {
    let bytes = content(4, 40 * GROUP);
    let blob = blob(&bytes);
    let from = TestStore::with_files(&[&bytes]);
    let mut to = TestStore::empty();
    for part in [0..1, 1..5, 5..16, 16..32, 32..39, 39..40] {
        transfer(&from, &to, &blob, &part).unwrap();
        to = to.reopened();
        assert_eq!(first_gap(&to.store, &blob), part.end);
    }
    to.store.finish(&[blob]).unwrap();
    assert_eq!(read_stored(&to, &blob), bytes);
}

#[test]
fn detects_and_repairs_torn_writes() {
    let bytes = content(5, 12 * GROUP);
    let blob = blob(&bytes);
    let from = TestStore::with_files(&[&bytes]);
    let to = TestStore::empty();
    transfer(&from, &to, &blob, &(0..8)).unwrap();
    let path = to.folder.path().join("partial").join(file_name(&blob));
    let mut torn = fs::read(&path).unwrap();
    torn[3 * GROUP..3 * GROUP + 4096].fill(0);
    fs::write(&path, torn).unwrap();
    let to = to.reopened();
    assert_eq!(first_gap(&to.store, &blob), 3);

    // Without the outboard, no group can be verified.
    fs::write(path.with_extension("tree"), []).unwrap();
    let to = to.reopened();
    assert_eq!(first_gap(&to.store, &blob), 0);
    transfer(&from, &to, &blob, &blob.groups()).unwrap();
    to.store.finish(&[blob]).unwrap();
    assert_eq!(read_stored(&to, &blob), bytes);
}

#[test]
fn survives_crash_between_renames() {
    let bytes = content(6, 5 * GROUP);
    let blob = blob(&bytes);
    let from = TestStore::with_files(&[&bytes]);
    let to = TestStore::empty();
    transfer(&from, &to, &blob, &blob.groups()).unwrap();
    let name = format!("{}.tree", file_name(&blob));
    fs::rename(
        to.folder.path().join("partial").join(&name),
        to.folder.path().join("files").join(&name),
    )
    .unwrap();
    let to = to.reopened();
    assert_eq!(first_gap(&to.store, &blob), 5);
    to.store.finish(&[blob]).unwrap();
    assert!(to.store.is_complete(&blob));
}

#[test]
fn threads_can_complete_the_same_file_concurrently() {
    let files: Vec<Vec<u8>> = (0..40)
        .map(|seed| content(seed, if seed % 2 == 0 { 100 } else { 3 * GROUP }))
        .collect();
    let from = TestStore::with_files(&files.iter().map(Vec::as_slice).collect::<Vec<_>>());
    let to = TestStore::empty();
    let blobs: Vec<Blob> = files.iter().map(|bytes| blob(bytes)).collect();
    // Concurrent, uncoordinated fetches of the same asset.
    let fetch = || {
        for blob in &blobs {
            if first_gap(&to.store, blob) > 0 && to.store.is_complete(blob) {
                continue;
            }
            transfer(&from, &to, blob, &blob.groups()).unwrap();
            to.store.finish(&[*blob]).unwrap();
        }
        to.store.finish(&blobs).unwrap();
    };
    std::thread::scope(|scope| (0..4).for_each(|_| drop(scope.spawn(fetch))));
    for (blob, bytes) in blobs.iter().zip(&files) {
        assert_eq!(read_stored(&to, blob), *bytes);
    }
    assert_eq!(
        fs::read_dir(to.folder.path().join("partial"))
            .unwrap()
            .count(),
        0,
        "no partial files should remain"
    );
}

#[test]
fn groups_before_a_flipped_bit_are_kept() {
    let bytes = content(7, 9 * GROUP);
    let blob = blob(&bytes);
    let fixture = TestStore::with_files(&[&bytes]);
    let path = fixture.folder.path().join("files").join(file_name(&blob));
    let mut flipped = bytes.clone();
    flipped[4 * GROUP + 9] ^= 4;
    fs::write(&path, flipped).unwrap();
    assert!(fixture.store.slice(&blob, &(0..4)).is_ok());
    assert!(matches!(
        fixture.store.slice(&blob, &blob.groups()),
        Err(SliceError::Corrupt)
    ));
    assert!(!fixture.store.is_complete(&blob));
    assert_eq!(first_gap(&fixture.store, &blob), 4);
    let other = TestStore::with_files(&[&bytes]);
    transfer(&other, &fixture, &blob, &(4..9)).unwrap();
    fixture.store.finish(&[blob]).unwrap();
    assert_eq!(read_stored(&fixture, &blob), bytes);
}

#[test]
fn import_fails_if_the_source_has_changed() {
    let bytes = content(8, 3 * GROUP);
    let blob = blob(&bytes);
    let fixture = TestStore::empty();
    let (mut changed, mut longer) = (bytes.clone(), bytes.clone());
    changed[GROUP] ^= 1;
    longer.push(0);
    for other in [&changed[..], &bytes[..2 * GROUP], &longer, &[]] {
        assert!(matches!(
            fixture.store.import(&blob, other),
            Err(ImportError::Changed)
        ));
        fixture.store.finish(&[blob]).unwrap();
        assert!(!fixture.store.is_complete(&blob));
        assert_eq!(first_gap(&fixture.store, &blob), 0);
    }
    fixture.store.import(&blob, &bytes[..]).unwrap();
    fixture.store.finish(&[blob]).unwrap();
    assert_eq!(read_stored(&fixture, &blob), bytes);
}

#[test]
fn wrong_size_fails_verification() {
    let bytes = content(9, 4 * GROUP);
    let from = TestStore::with_files(&[&bytes]);
    let honest = blob(&bytes);
    let slice = from.store.slice(&honest, &honest.groups()).unwrap();
    for size in [
        1,
        GROUP as u64,
        3 * GROUP_BYTES,
        4 * GROUP_BYTES - 1,
        4 * GROUP_BYTES + 1,
        9 * GROUP_BYTES,
    ] {
        let forged = Blob::new(*honest.root(), size);
        let to = TestStore::empty();
        let result = to
            .store
            .partial(&forged)
            .unwrap()
            .receive(&forged.groups(), &slice);
        assert!(result.is_err(), "{size}");
        assert!(
            first_gap(&to.store, &forged) < forged.groups().end,
            "{size}"
        );
    }
}

#[test]
fn rejects_reads_past_the_end_of_a_file() {
    let bytes = content(10, 2 * GROUP);
    let fixture = TestStore::with_files(&[&bytes]);
    assert!(matches!(
        fixture.store.slice(&blob(&bytes), &(0..3)),
        Err(SliceError::NotStored)
    ));
    assert!(matches!(
        fixture.store.slice(&blob(b"other"), &(0..1)),
        Err(SliceError::NotStored)
    ));
}
