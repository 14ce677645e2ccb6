//! Detection of on-disk corruption.

use std::path::Path;

use kreisnetz_catalog::{Head, Since};
use kreisnetz_identity::{Digest, cose};
use kreisnetz_store::{ReadError, Store, StoreReader};
use kreisnetz_testkit::{START, entry, network, put};
use rand_chacha::ChaCha8Rng;
use rand_chacha::rand_core::{Rng, SeedableRng};

use crate::disk::Machine;
use crate::fixtures::{County, coesfeld, uelzen};

const FLIPS: u64 = 150;

fn populated_store_file() -> Vec<u8> {
    let machine = Machine::default();
    let mut store = Store::create_in(machine.store(), network()).unwrap();
    store.put_identity(coesfeld().identity()).unwrap();
    let changes = (0..8)
        .map(|number| put(&format!("radweg-{number}"), &"Coesfeld ".repeat(100)))
        .collect();
    store
        .put(&coesfeld().full_update(&[], changes, 1, &[]))
        .unwrap();
    for number in 0..4 {
        uelzen()
            .publish(
                &mut store,
                vec![put(&format!("dienst-{number}"), &"Uelzen ".repeat(300))],
            )
            .unwrap();
    }
    drop(store);
    machine.file()
}

/// All readable data of one county.
#[derive(Debug, PartialEq)]
struct CatalogData {
    head: Vec<u8>,
    leaves: Vec<kreisnetz_catalog::Leaf>,
    entries: Vec<Vec<u8>>,
}

fn read_all(reader: &StoreReader, county: &County) -> Result<Option<CatalogData>, ReadError> {
    let Some(stream) = reader.delta(&county.id(), Since::Start)? else {
        return Ok(None);
    };
    let head = stream.head().bytes().to_vec();
    let leaves = stream.leaves().to_vec();
    let entries = stream.collect::<Result<_, _>>()?;
    Ok(Some(CatalogData {
        head,
        leaves,
        entries,
    }))
}

fn flip(file: &mut [u8], rng: &mut ChaCha8Rng) -> usize {
    let offset = rng.next_u64() as usize % file.len();
    file[offset] ^= 1 << (rng.next_u32() % 8);
    offset
}

#[test]
fn bit_flip_is_detected_or_harmless() {
    let files = populated_store_file();
    let store = Store::open_in(Machine::with_file(files.clone()).store()).unwrap();
    let before = [uelzen(), coesfeld()].map(|county| read_all(store.reader(), &county).unwrap());
    let mut detected = 0;
    for seed in 0..FLIPS {
        let mut damaged = files.clone();
        let offset = flip(&mut damaged, &mut ChaCha8Rng::seed_from_u64(seed));
        let Ok(store) = Store::open_in(Machine::with_file(damaged).store()) else {
            detected += 1;
            continue;
        };
        for (county, before) in [uelzen(), coesfeld()].iter().zip(&before) {
            if let Ok(after) = read_all(store.reader(), county) {
                assert_eq!(
                    after, *before,
                    "seed {seed}: silent corruption at offset {offset}"
                );
            }
        }
    }
    assert!(
        detected > 0,
        "no bit flip was detected, so the test is ineffective"
    );
}

/// Writes directly to a table, simulating corruption that page checksums do not catch.
fn overwrite<K: redb::Key + 'static>(path: &Path, table: &str, key: K::SelfType<'_>, value: &[u8]) {
    let database = redb::Database::open(path).unwrap();
    let transaction = database.begin_write().unwrap();
    transaction
        .open_table(redb::TableDefinition::<K, &[u8]>::new(table))
        .unwrap()
        .insert(key, value)
        .unwrap();
    transaction.commit().unwrap();
}

#[test]
fn rejects_entry_with_wrong_digest() {
    let home = tempfile::tempdir().unwrap();
    let path = home.path().join("store.redb");
    let mut store = Store::create(&path, network()).unwrap();
    store.put_identity(coesfeld().identity()).unwrap();
    store
        .put(&coesfeld().full_update(&[], vec![put("radweg", "Karte")], 1, &[]))
        .unwrap();
    drop(store);
    let digest = Digest::of(&entry("radweg", "Karte"));
    overwrite::<u64>(&path, "entries_1", 0, &entry("radweg", "Karta"));
    let store = Store::open(&path).unwrap();
    assert!(matches!(
        store.reader().entry(&digest),
        Err(ReadError::Corrupt(_))
    ));
    let served: Vec<_> = store
        .reader()
        .delta(&coesfeld().id(), Since::Start)
        .unwrap()
        .unwrap()
        .collect();
    assert!(
        matches!(served[..], [Err(ReadError::Corrupt(_))]),
        "corrupt entry should not be served"
    );
}

#[test]
fn reports_corruption_if_catalog_has_wrong_signer() {
    let home = tempfile::tempdir().unwrap();
    let path = home.path().join("store.redb");
    let mut store = Store::create(&path, network()).unwrap();
    let [uelzen, coesfeld] = [uelzen(), coesfeld()];
    store.put_identity(uelzen.identity()).unwrap();
    store.put_identity(coesfeld.identity()).unwrap();
    store
        .put(&coesfeld.full_update(&[], vec![put("radweg", "Karte")], 1, &[]))
        .unwrap();
    drop(store);
    let other = uelzen.full_update(&[], vec![put("radweg", "Karte")], 1, &[]);
    let forged = cose::sign1(&Head::first(&coesfeld.signer, START), uelzen.signer.key());
    for head in [other.head().bytes(), &forged] {
        overwrite::<&[u8; 32]>(&path, "heads_1", coesfeld.id().as_bytes(), head);
        let store = Store::open(&path).unwrap();
        assert!(matches!(
            store.reader().head(&coesfeld.id()),
            Err(ReadError::Corrupt(_))
        ));
        assert!(matches!(
            store.reader().delta(&coesfeld.id(), Since::Start),
            Err(ReadError::Corrupt(_))
        ));
    }
}
