//! Retention, quotas and garbage collection.

use std::time::{Duration, SystemTime};

use kreisnetz_blobs::{BlobStore, Limits, RetainError, RetentionReason, WriteError};
use kreisnetz_identity::PublisherId;

use crate::support::{LIMITS, TestStore, blob, content, manifest};

const UELZEN: PublisherId = PublisherId::from_bytes([1; 32]);
const COESFELD: PublisherId = PublisherId::from_bytes([2; 32]);

fn soon() -> SystemTime {
    SystemTime::now() + Duration::from_secs(3_600)
}

fn much_later() -> SystemTime {
    SystemTime::now() + Duration::from_secs(30 * 24 * 3_600)
}

#[test]
fn garbage_collection_removes_only_unreferenced_or_expired_files() {
    let files: Vec<Vec<u8>> = (0..6).map(|seed| content(seed, 40_000)).collect();
    let fixture = TestStore::with_files(&files.iter().map(Vec::as_slice).collect::<Vec<_>>());
    let reasons = [
        RetentionReason::Own,
        RetentionReason::Adopted,
        RetentionReason::Stewarded,
        RetentionReason::Pinned,
        RetentionReason::Wanted,
    ];
    for (bytes, reason) in files.iter().zip(reasons) {
        fixture
            .store
            .retain(UELZEN, &manifest(&[("a", bytes)]), reason)
            .unwrap();
    }
    let present = |fixture: &TestStore| {
        files
            .iter()
            .map(|bytes| fixture.store.is_complete(&blob(bytes)))
            .collect::<Vec<_>>()
    };
    let collected = fixture.store.collect_garbage(soon()).unwrap();
    assert_eq!((collected.assets, collected.files), (0, 1));
    assert!(collected.bytes >= 40_000);
    assert_eq!(
        present(&fixture),
        [true, true, true, true, true, false],
        "unfinished fetch should be kept for a week"
    );
    let fixture = fixture.reopened();
    assert_eq!(
        fixture.store.collect_garbage(much_later()).unwrap().assets,
        1
    );
    assert_eq!(present(&fixture), [true, true, true, true, false, false]);
}

#[test]
fn garbage_collection_keeps_referenced_files() {
    let (shared, only) = (content(1, 30_000), content(2, 30_000));
    let fixture = TestStore::with_files(&[&shared, &only]);
    let (first, second) = (
        manifest(&[("a", &shared), ("b", &only)]),
        manifest(&[("c", &shared)]),
    );
    fixture
        .store
        .retain(UELZEN, &first, RetentionReason::Adopted)
        .unwrap();
    fixture
        .store
        .retain(UELZEN, &first, RetentionReason::Stewarded)
        .unwrap();
    fixture
        .store
        .retain(COESFELD, &second, RetentionReason::Pinned)
        .unwrap();
    fixture
        .store
        .release(&first.digest(), RetentionReason::Adopted)
        .unwrap();
    assert_eq!(
        fixture.store.collect_garbage(soon()).unwrap().files,
        0,
        "one retention reason remains"
    );
    let fixture = fixture.reopened();
    assert_eq!(
        fixture
            .store
            .retention_reasons(&first.digest())
            .into_iter()
            .collect::<Vec<_>>(),
        [RetentionReason::Stewarded]
    );
    assert_eq!(
        fixture.store.manifest(&first.digest()).unwrap(),
        Some(first.clone())
    );
    fixture
        .store
        .release(&first.digest(), RetentionReason::Stewarded)
        .unwrap();
    assert_eq!(fixture.store.collect_garbage(soon()).unwrap().files, 1);
    assert!(fixture.store.is_complete(&blob(&shared)) && !fixture.store.is_complete(&blob(&only)));
}

#[test]
fn own_and_pinned_assets_are_exempt_from_quotas() {
    let fixture = TestStore::empty();
    let asset = |seed| manifest(&[("a", &content(seed, 4_000_000))]);
    fixture
        .store
        .retain(UELZEN, &asset(0), RetentionReason::Own)
        .unwrap();
    fixture
        .store
        .retain(UELZEN, &asset(1), RetentionReason::Pinned)
        .unwrap();
    fixture
        .store
        .retain(UELZEN, &asset(2), RetentionReason::Stewarded)
        .unwrap();
    fixture
        .store
        .retain(UELZEN, &asset(3), RetentionReason::Adopted)
        .unwrap();
    let error = fixture
        .store
        .retain(UELZEN, &asset(4), RetentionReason::Stewarded)
        .unwrap_err();
    assert!(
        matches!(
            error,
            RetainError::Quota {
                limit: 10_000_000,
                needed: 12_000_000
            }
        ),
        "{error}"
    );
    assert_eq!(
        fixture.store.retained().len(),
        4,
        "rejected asset should leave no record"
    );
    fixture
        .store
        .retain(UELZEN, &asset(3), RetentionReason::Stewarded)
        .unwrap();
    fixture
        .store
        .retain(COESFELD, &asset(5), RetentionReason::Wanted)
        .unwrap();
    fixture
        .store
        .retain(COESFELD, &asset(6), RetentionReason::Wanted)
        .unwrap();
    let other = PublisherId::from_bytes([3; 32]);
    fixture
        .store
        .retain(other, &asset(7), RetentionReason::Wanted)
        .unwrap();
    let error = fixture
        .store
        .retain(other, &asset(8), RetentionReason::Wanted)
        .unwrap_err();
    assert!(
        matches!(
            error,
            RetainError::Total {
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
    let kept =
        TestStore::empty()
            .store
            .retain(UELZEN, &manifest(&files), RetentionReason::Stewarded);
    assert!(matches!(kept, Err(RetainError::Quota { .. })), "{kept:?}");
}

#[test]
fn enforces_minimum_free_disk_space() {
    let folder = tempfile::tempdir().unwrap();
    let store = BlobStore::open(
        folder.path(),
        Limits {
            free_min: u64::MAX / 2,
            ..LIMITS
        },
    )
    .unwrap();
    assert!(matches!(
        store.require_free_space(1),
        Err(WriteError::DiskFull)
    ));
    assert!(TestStore::empty().store.require_free_space(1).is_ok());
}

#[test]
fn corrupt_retention_record_does_not_cause_file_deletion() {
    let bytes = content(1, 1_000);
    let fixture = TestStore::with_files(&[&bytes]);
    let asset = manifest(&[("a", &bytes)]);
    fixture
        .store
        .retain(UELZEN, &asset, RetentionReason::Adopted)
        .unwrap();
    std::fs::write(
        fixture
            .folder
            .path()
            .join("kept")
            .join(asset.digest().to_string()),
        b"torn",
    )
    .unwrap();
    assert!(fixture.store.collect_garbage(much_later()).is_err());
    assert!(BlobStore::open(fixture.folder.path(), LIMITS).is_err());
    assert!(fixture.store.is_complete(&blob(&bytes)));
}

#[test]
fn keeps_old_versions_only_within_quota() {
    let fixture = TestStore::empty();
    let versions = [1, 2].map(|seed| manifest(&[("a", &content(seed, 6_000_000))]));
    for (version, fits) in versions.iter().zip([true, false]) {
        let digest = version.digest();
        fixture
            .store
            .retain(UELZEN, version, RetentionReason::Stewarded)
            .unwrap();
        assert_eq!(fixture.store.retire(&digest, 100).unwrap(), fits);
        fixture
            .store
            .release(&digest, RetentionReason::Stewarded)
            .unwrap();
    }
    let (store, first) = (fixture.reopened(), versions[0].digest());
    assert!(store.store.retire(&first, 200).unwrap());
    let kept = store.store.retained();
    assert_eq!((kept.len(), kept[&first].retired), (1, Some(100)));
}

#[test]
fn newer_files_cannot_displace_older_ones() {
    let fixture = TestStore::empty();
    let [genuine, junk] = [1, 2].map(|seed| manifest(&[("a", &content(seed, 4_000_000))]));
    let more_junk = manifest(&[("a", &content(3, 4_000_000))]);
    let reason = RetentionReason::Stewarded;
    fixture.store.retain(UELZEN, &genuine, reason).unwrap();
    for asset in [&junk, &more_junk] {
        fixture.store.retain(UELZEN, asset, reason).unwrap();
        assert!(fixture.store.retire(&asset.digest(), 100).unwrap());
    }
    let fixture = fixture.reopened();
    assert!(fixture.store.retire(&genuine.digest(), 200).unwrap());
    let kept = fixture.store.retained();
    let is_kept = [genuine, junk, more_junk].map(|asset| kept.contains_key(&asset.digest()));
    assert_eq!(is_kept, [true, true, false]);
}

#[test]
fn reads_records_without_seq() {
    let (fixture, asset) = (TestStore::empty(), manifest(&[("a", &content(1, 10))]));
    let (digest, reason) = (asset.digest(), RetentionReason::Stewarded);
    fixture.store.retain(UELZEN, &asset, reason).unwrap();
    let path = fixture.folder.path().join("kept").join(digest.to_string());
    let mut record = std::fs::read(&path).unwrap();
    // The field follows the CBOR map header and `v`. The header contains the number of fields.
    assert_eq!(Vec::from_iter(record.drain(4..9)), b"\x63seq\x01");
    record[0] -= 1;
    std::fs::write(&path, record).unwrap();
    assert_eq!(fixture.reopened().store.retained()[&digest].seq, 0);
}
