//! File sets: what they hold, the quotas, eviction and garbage collection.

use kreisnetz_blobs::{
    Blob, BlobStore, FileSet, Limits, ManifestSummary, Purpose, Retention, RoomError,
};
use kreisnetz_entries::manifest::{Manifest, ManifestFile};
use kreisnetz_identity::{Digest, PublisherId};

use crate::support::{LIMITS, TestStore, blob, content, manifest};

const FIRST: Purpose = Purpose::Keeper { rank: 0 };
const FIFTH: Purpose = Purpose::Keeper { rank: 4 };
/// Two files of this size fit into the total.
const LARGE: usize = 8_000_000;

fn keep(
    store: &BlobStore,
    (publisher, slug): (u8, &str),
    manifest: &Manifest,
    purpose: Purpose,
) -> Digest {
    let set = FileSet {
        publisher: PublisherId::from_bytes([publisher; 32]),
        slug: slug.parse().unwrap(),
        manifest: manifest.digest(),
    };
    store.keep(&set, manifest, purpose).unwrap();
    set.id()
}

/// Keeps a set of one file, and stores the file as a download does.
fn receive(store: &BlobStore, entry: (u8, &str), bytes: &[u8], purpose: Purpose) -> Digest {
    let id = keep(store, entry, &manifest(&[("a", bytes)]), purpose);
    let file = blob(bytes);
    let slice = TestStore::with_files(&[bytes])
        .store
        .slice(&file, &file.groups())
        .unwrap();
    assert!(store.receive(&id, &file, &file.groups(), &slice).unwrap());
    store.hold(&id, &[file]).unwrap();
    store.finish(&[file]).unwrap();
    id
}

fn admit(store: &BlobStore, publisher: u8, bytes: u64, purpose: Purpose) -> Result<(), RoomError> {
    let digest = Digest::of(b"new");
    let set = FileSet {
        publisher: PublisherId::from_bytes([publisher; 32]),
        slug: "new".parse().unwrap(),
        manifest: digest,
    };
    store.admit_copy(
        &set,
        &ManifestSummary {
            digest,
            bytes,
            files: 1,
        },
        purpose,
        bytes,
    )
}

fn request(store: &BlobStore, id: &Digest) {
    let set = store.get(id).unwrap().set;
    let manifest = store.manifest(id).unwrap().unwrap();
    store.request(&set, &manifest).unwrap();
}

fn discard(store: &BlobStore, id: &Digest) {
    store
        .set_retention(id, store.get(id).unwrap().retention, None)
        .unwrap();
    store.collect_garbage().unwrap();
}

#[test]
fn naming_a_file_does_not_hold_it() {
    let fixture = TestStore::empty();
    let bytes = content(1, 40_000);
    let file = blob(&bytes);
    let list = manifest(&[("a", &bytes)]);
    let original = receive(&fixture.store, (1, "kuubu"), &bytes, FIRST);
    let named = [(2, "kuubu"), (1, "other")].map(|entry| keep(&fixture.store, entry, &list, FIRST));

    let fixture = fixture.reopened();
    let store = &fixture.store;
    assert!(store.holds(&original, &file));
    for id in &named {
        assert!(!store.holds(id, &file));
        assert_eq!(
            store.missing_groups(id, &file).unwrap().ranges(),
            [file.groups()]
        );
        assert!(!store.receive(id, &file, &(0..1), &[0; 100]).unwrap());
    }
    discard(store, &original);
    assert!(!store.is_complete(&file));
}

#[test]
fn file_stays_while_any_set_holds_it() {
    let fixture = TestStore::empty();
    let bytes = content(1, 100);
    let store = &fixture.store;
    let first = receive(store, (1, "kuubu"), &bytes, FIRST);
    let next_version = keep(store, (1, "kuubu"), &manifest(&[("b", &bytes)]), FIRST);
    let other = receive(store, (2, "copy"), &bytes, FIRST);
    assert!(store.holds(&next_version, &blob(&bytes)));
    for id in [first, next_version, other] {
        assert!(store.is_complete(&blob(&bytes)));
        discard(store, &id);
    }
    assert!(!store.is_complete(&blob(&bytes)));
}

#[test]
fn claimed_sizes_take_no_room() {
    let fixture = TestStore::empty();
    let store = &fixture.store;
    let old = receive(
        store,
        (1, "old"),
        &content(1, LARGE),
        Purpose::Retired { since: 1 },
    );
    for publisher in 2..40 {
        let file = ManifestFile::new(
            "a".parse().unwrap(),
            2 << 30,
            [publisher; 32],
            [publisher; 32],
        );
        let id = keep(
            store,
            (publisher, "claim"),
            &Manifest::new(vec![file]).unwrap(),
            FIRST,
        );
        assert!(
            !store
                .receive(
                    &id,
                    &Blob::new([publisher; 32], 2 << 30),
                    &(0..1),
                    &[0; 20_000]
                )
                .unwrap()
        );
    }
    receive(store, (40, "honest"), &content(2, LARGE), FIFTH);
    assert!(store.get(&old).is_some());
}

#[test]
fn manifest_without_files_is_evicted() {
    let fixture = TestStore::empty();
    let old = keep(&fixture.store, (1, "old"), &manifest(&[("a", b"1")]), FIFTH);
    let fixture = fixture.reopened_with(Limits { total: 0, ..LIMITS });
    fixture.store.fit_total().unwrap();
    assert!(fixture.store.get(&old).is_none());
}

#[test]
fn full_store_gives_up_a_fifth_copy_for_a_first() {
    let fixture = TestStore::empty();
    let store = &fixture.store;
    let fifth = receive(store, (1, "a"), &content(1, LARGE), FIFTH);
    let first = receive(store, (2, "a"), &content(2, LARGE), FIRST);
    let last = Purpose::Keeper { rank: 5 };
    assert!(matches!(
        admit(store, 5, 5_000_000, last),
        Err(RoomError::Total { .. })
    ));

    let adopted = receive(store, (3, "a"), &content(3, LARGE), Purpose::Adopted);
    assert!(store.get(&fifth).is_some(), "adopted files do not count");
    let new = receive(store, (4, "a"), &content(4, LARGE), FIRST);
    let kept = [fifth, first, adopted, new].map(|id| store.get(&id).is_some());
    assert_eq!(kept, [false, true, true, true]);
    assert!(!store.is_complete(&blob(&content(1, LARGE))));
}

#[test]
fn full_store_gives_up_earlier_releases_before_any_offer() {
    let earlier = Purpose::Earlier { rank: 0 };
    let fixture = TestStore::empty();
    let store = &fixture.store;
    let old = receive(store, (1, "a"), &content(1, LARGE), earlier);
    let offered = receive(store, (2, "a"), &content(2, LARGE), FIFTH);
    let new = receive(store, (3, "a"), &content(3, LARGE), FIFTH);

    let kept = [old, offered, new].map(|id| store.get(&id).is_some());
    assert_eq!(kept, [false, true, true]);
    assert!(admit(store, 4, 5_000_000, earlier).is_err());
}

#[test]
fn quota_displaces_only_old_files_of_its_publisher() {
    let fixture = TestStore::empty();
    let store = &fixture.store;
    let retired = Purpose::Retired { since: 1 };
    let ids = [
        ((1, "old"), retired),
        ((1, "live"), FIRST),
        ((2, "old"), retired),
    ]
    .map(|(entry, purpose)| receive(store, entry, &content(1, 2_000_000), purpose));

    // A restart ends the day.
    let fixture = fixture.reopened();
    let store = &fixture.store;
    assert!(matches!(
        admit(store, 1, 3_000_001, FIRST),
        Err(RoomError::Quota { .. })
    ));
    admit(store, 1, 3_000_000, FIRST).unwrap();
    assert!(store.get(&ids[0]).is_some(), "nothing has arrived yet");

    receive(store, (1, "new"), &content(2, 3_000_000), FIRST);
    assert_eq!(ids.map(|id| store.get(&id).is_some()), [false, true, true]);
}

#[test]
fn publisher_gets_its_quota_only_twice_a_day() {
    let fixture = TestStore::empty();
    let store = &fixture.store;
    for release in 1..=2 {
        admit(store, 1, 4_000_000, FIRST).unwrap();
        let id = receive(store, (1, "a"), &content(release, 4_000_000), FIRST);
        discard(store, &id);
    }
    assert!(matches!(
        admit(store, 1, 3_000_000, FIRST),
        Err(RoomError::Daily { .. })
    ));
    admit(store, 2, 3_000_000, FIRST).unwrap();
}

#[test]
fn files_of_an_earlier_release_do_not_count_again_that_day() {
    let fixture = TestStore::empty();
    let store = &fixture.store;
    let id = receive(store, (1, "a"), &content(2, 4_500_000), FIRST);
    discard(store, &id);
    let large = content(1, 3_000_000);
    receive(store, (1, "a"), &large, Purpose::Retired { since: 0 });

    let fixed = manifest(&[("a", &large), ("b", b"fix")]);
    let set = store
        .get(&keep(store, (1, "a"), &fixed, FIRST))
        .unwrap()
        .set;
    let summary = ManifestSummary {
        digest: fixed.digest(),
        bytes: fixed.bytes(),
        files: 2,
    };
    store.admit_copy(&set, &summary, FIRST, 3).unwrap();
}

#[test]
fn reserve_of_the_disk_shrinks_the_quota() {
    let fixture = TestStore::empty();
    assert_eq!(fixture.store.quota().unwrap(), LIMITS.total / 4);
    let limits = kreisnetz_blobs::Limits {
        free_min: u64::MAX,
        ..LIMITS
    };
    let store = BlobStore::open(fixture.folder.path(), limits).unwrap();
    assert_eq!(store.quota().unwrap(), 0);
}

#[test]
fn stale_decision_does_not_undo_a_request() {
    let fixture = TestStore::empty();
    let bytes = content(1, 100);
    let store = &fixture.store;
    let id = receive(store, (1, "kuubu"), &bytes, FIFTH);
    let seen: Retention = store.get(&id).unwrap().retention;
    request(store, &id);
    store.set_retention(&id, seen, None).unwrap();
    assert!(store.holds(&id, &blob(&bytes)));
}

#[test]
fn request_protects_a_copy_and_leaves_its_purpose() {
    let fixture = TestStore::empty();
    let id = receive(&fixture.store, (1, "a"), &content(1, 100), FIFTH);
    let other = receive(
        &fixture.store,
        (2, "a"),
        &content(2, 100),
        Purpose::Keeper { rank: 1 },
    );
    request(&fixture.store, &id);

    let fixture = fixture.reopened_with(Limits { total: 0, ..LIMITS });
    fixture.store.fit_total().unwrap();
    assert_eq!(fixture.store.get(&id).unwrap().retention.purpose, FIFTH);
    assert!(fixture.store.get(&other).is_none());
}

#[test]
fn invalid_set_releases_its_files() {
    let fixture = TestStore::empty();
    let bytes = content(1, 100);
    let id = receive(&fixture.store, (1, "kuubu"), &bytes, FIRST);
    fixture.store.set_valid(&id, false).unwrap();
    let fixture = fixture.reopened();
    assert_eq!(fixture.store.collect_garbage().unwrap(), 1);
    assert_eq!(fixture.store.is_valid(&id), Some(false));
    assert!(fixture.store.manifest(&id).unwrap().is_none());
}

#[test]
fn damaged_record_deletes_nothing() {
    let fixture = TestStore::empty();
    let bytes = content(1, 100);
    let id = receive(&fixture.store, (1, "kuubu"), &bytes, Purpose::Adopted);
    std::fs::write(
        fixture.folder.path().join("kept").join(id.to_string()),
        b"?",
    )
    .unwrap();
    assert_eq!(fixture.store.collect_garbage().unwrap(), 0);

    let reopened = BlobStore::open(fixture.folder.path(), LIMITS).unwrap();
    assert_eq!(reopened.lost_records(), [id].into());
    assert_eq!(reopened.collect_garbage().unwrap(), 0);
    assert!(reopened.is_complete(&blob(&bytes)));

    reopened.abandon_record(&id);
    assert_eq!(reopened.collect_garbage().unwrap(), 1);
}

#[test]
fn reserve_of_the_disk_is_kept() {
    let store = TestStore::empty();
    assert!(store.store.require_free_space(1).is_ok());
    assert!(matches!(
        store.store.check_room(Purpose::Own, u64::MAX / 2),
        Err(RoomError::Write(_))
    ));
}

#[test]
fn running_fetch_evicts_nothing_for_another_program() {
    let fixture = TestStore::empty();
    let old = receive(&fixture.store, (1, "a"), &content(1, 100), FIFTH);
    let new = receive(&fixture.store, (2, "a"), &content(2, 100), FIRST);

    let fixture = fixture.reopened_with(Limits {
        free_min: u64::MAX,
        ..LIMITS
    });
    assert!(matches!(
        fixture.store.fit(&new),
        Err(RoomError::Write(kreisnetz_blobs::WriteError::DiskFull))
    ));
    assert!(fixture.store.get(&old).is_some());
}
