//! Retention, quotas and garbage collection.

use std::time::{Duration, SystemTime};

use kreisnetz_blobs::{BlobStore, KeepError, Limits, Reason, Reserve, WriteError};
use kreisnetz_identity::PublisherId;

use crate::support::{LIMITS, Shelf, blob, content, manifest};

const UELZEN: PublisherId = PublisherId::from_bytes([1; 32]);
const COESFELD: PublisherId = PublisherId::from_bytes([2; 32]);

fn soon() -> SystemTime {
    SystemTime::now() + Duration::from_secs(3_600)
}

fn much_later() -> SystemTime {
    SystemTime::now() + Duration::from_secs(30 * 24 * 3_600)
}

#[test]
fn collects_only_unkept_and_expired_files() {
    let files: Vec<Vec<u8>> = (0..6).map(|seed| content(seed, 40_000)).collect();
    let shelf = Shelf::with(&files.iter().map(Vec::as_slice).collect::<Vec<_>>());
    let reasons = [
        Reason::Own,
        Reason::Adopted,
        Reason::Stewarded,
        Reason::Pinned,
        Reason::Wanted,
    ];
    for (bytes, reason) in files.iter().zip(reasons) {
        shelf
            .store
            .keep(UELZEN, &manifest(&[("a", bytes)]), reason)
            .unwrap();
    }
    let is_there = |shelf: &Shelf| {
        files
            .iter()
            .map(|bytes| shelf.store.is_whole(&blob(bytes)))
            .collect::<Vec<_>>()
    };
    let collected = shelf.store.collect(soon()).unwrap();
    assert_eq!((collected.assets, collected.files), (0, 1));
    assert!(collected.bytes >= 40_000);
    assert_eq!(
        is_there(&shelf),
        [true, true, true, true, true, false],
        "what is being fetched stays for a week"
    );
    let shelf = shelf.reopened();
    assert_eq!(shelf.store.collect(much_later()).unwrap().assets, 1);
    assert_eq!(is_there(&shelf), [true, true, true, true, false, false]);
}

#[test]
fn shared_file_stays_until_last_release() {
    let (shared, only) = (content(1, 30_000), content(2, 30_000));
    let shelf = Shelf::with(&[&shared, &only]);
    let (first, second) = (
        manifest(&[("a", &shared), ("b", &only)]),
        manifest(&[("c", &shared)]),
    );
    shelf.store.keep(UELZEN, &first, Reason::Adopted).unwrap();
    shelf.store.keep(UELZEN, &first, Reason::Stewarded).unwrap();
    shelf.store.keep(COESFELD, &second, Reason::Pinned).unwrap();
    shelf
        .store
        .release(&first.digest(), Reason::Adopted)
        .unwrap();
    assert_eq!(
        shelf.store.collect(soon()).unwrap().files,
        0,
        "one reason of two is left"
    );
    let shelf = shelf.reopened();
    assert_eq!(
        shelf
            .store
            .kept_for(&first.digest())
            .into_iter()
            .collect::<Vec<_>>(),
        [Reason::Stewarded]
    );
    assert_eq!(
        shelf.store.manifest(&first.digest()).unwrap(),
        Some(first.clone())
    );
    shelf
        .store
        .release(&first.digest(), Reason::Stewarded)
        .unwrap();
    assert_eq!(shelf.store.collect(soon()).unwrap().files, 1);
    assert!(shelf.store.is_whole(&blob(&shared)) && !shelf.store.is_whole(&blob(&only)));
}

#[test]
fn quotas_exempt_own_and_pinned_assets() {
    let shelf = Shelf::empty();
    let asset = |seed| manifest(&[("a", &content(seed, 4_000_000))]);
    shelf.store.keep(UELZEN, &asset(0), Reason::Own).unwrap();
    shelf.store.keep(UELZEN, &asset(1), Reason::Pinned).unwrap();
    shelf
        .store
        .keep(UELZEN, &asset(2), Reason::Stewarded)
        .unwrap();
    shelf
        .store
        .keep(UELZEN, &asset(3), Reason::Adopted)
        .unwrap();
    let error = shelf
        .store
        .keep(UELZEN, &asset(4), Reason::Stewarded)
        .unwrap_err();
    assert!(
        matches!(
            error,
            KeepError::Quota {
                limit: 10_000_000,
                needed: 12_000_000
            }
        ),
        "{error}"
    );
    assert_eq!(shelf.store.kept().len(), 4, "nothing half kept");
    shelf
        .store
        .keep(UELZEN, &asset(3), Reason::Stewarded)
        .unwrap();
    shelf
        .store
        .keep(COESFELD, &asset(5), Reason::Wanted)
        .unwrap();
    shelf
        .store
        .keep(COESFELD, &asset(6), Reason::Wanted)
        .unwrap();
    let other = PublisherId::from_bytes([3; 32]);
    shelf.store.keep(other, &asset(7), Reason::Wanted).unwrap();
    let error = shelf
        .store
        .keep(other, &asset(8), Reason::Wanted)
        .unwrap_err();
    assert!(
        matches!(
            error,
            KeepError::Total {
                limit: 20_000_000,
                ..
            }
        ),
        "{error}"
    );
}

#[test]
fn empty_files_count_against_the_quota() {
    let paths: Vec<String> = (0..3_000).map(|number| format!("{number:04}")).collect();
    let files: Vec<(&str, &[u8])> = paths.iter().map(|path| (&**path, &[][..])).collect();
    let kept = Shelf::empty()
        .store
        .keep(UELZEN, &manifest(&files), Reason::Stewarded);
    assert!(matches!(kept, Err(KeepError::Quota { .. })), "{kept:?}");
}

#[test]
fn require_room_respects_reserve() {
    let folder = tempfile::tempdir().unwrap();
    let store = BlobStore::open(
        folder.path(),
        Limits {
            free_min: Reserve::Bytes(u64::MAX / 2),
            ..LIMITS
        },
    )
    .unwrap();
    assert!(matches!(store.require_room(1), Err(WriteError::DiskFull)));
    assert!(Shelf::empty().store.require_room(1).is_ok());
}

#[test]
fn corrupt_record_fails_without_deleting_files() {
    let bytes = content(1, 1_000);
    let shelf = Shelf::with(&[&bytes]);
    let asset = manifest(&[("a", &bytes)]);
    shelf.store.keep(UELZEN, &asset, Reason::Adopted).unwrap();
    std::fs::write(
        shelf
            .folder
            .path()
            .join("kept")
            .join(asset.digest().to_string()),
        b"torn",
    )
    .unwrap();
    assert!(shelf.store.collect(much_later()).is_err());
    assert!(BlobStore::open(shelf.folder.path(), LIMITS).is_err());
    assert!(shelf.store.is_whole(&blob(&bytes)));
}

#[test]
fn retired_quota_keeps_oldest_assets() {
    let shelf = Shelf::empty();
    let versions = [1, 2].map(|seed| manifest(&[("a", &content(seed, 6_000_000))]));
    for (version, has_room) in versions.iter().zip([true, false]) {
        let digest = version.digest();
        shelf
            .store
            .keep(UELZEN, version, Reason::Stewarded)
            .unwrap();
        assert_eq!(shelf.store.retire(&digest, 100).unwrap(), has_room);
        shelf.store.release(&digest, Reason::Stewarded).unwrap();
    }
    let (store, first) = (shelf.reopened(), versions[0].digest());
    assert!(store.store.retire(&first, 200).unwrap());
    let kept = store.store.kept();
    assert_eq!((kept.len(), kept[&first].retired), (1, Some(100)));
}
