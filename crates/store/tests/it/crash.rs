//! Power failures at arbitrary points in a series of publications.

use std::collections::BTreeMap;

use kreisnetz_identity::Digest;
use kreisnetz_store::Store;
use kreisnetz_testkit::{network, put, slug, withdraw};
use rand_chacha::ChaCha8Rng;
use rand_chacha::rand_core::{Rng, SeedableRng};

use crate::disk::{Image, Machine};
use crate::fixtures::{assert_consistent, uelzen};

/// Digests of the committed heads, by sequence number.
type AckedHeads = BTreeMap<u64, Digest>;

const PUBLICATIONS: u64 = 12;
const IMAGES: u64 = 200;

/// Publishes and withdraws some entries. Returns the committed heads.
fn run(machine: &Machine, store: &mut Store) -> AckedHeads {
    let mut acked = AckedHeads::new();
    for number in 1..=PUBLICATIONS {
        let mut changes = vec![put(
            &format!("dienst-{number}"),
            &"Anmeldung ".repeat(40 * number as usize),
        )];
        if number > 1 && number.is_multiple_of(3) {
            changes.push(withdraw(&format!("dienst-{}", number - 1), "mistake"));
        }
        let published = uelzen().publish(store, changes).unwrap();
        acked.insert(published.seq, published.digest());
        machine.acknowledge(published.seq);
    }
    acked
}

fn empty_store_file() -> Vec<u8> {
    let machine = Machine::default();
    drop(Store::create_in(machine.store(), network()).unwrap());
    machine.file()
}

fn open(machine: &Machine) -> Store {
    Store::open_in(machine.store()).expect("store should open after a power cut")
}

/// Asserts that the store kept all committed heads after a power cut.
fn assert_recovered(image: &Image, acked: &AckedHeads, seed: &str) {
    let mut store = open(&image.machine);
    let county = uelzen();
    let seq = assert_consistent(store.reader(), &county.id());
    assert!(
        seq >= image.acknowledged,
        "{seed}: acknowledged {}, but found {seq}",
        image.acknowledged
    );
    let before = store.reader().head(&county.id()).unwrap();
    let head = county
        .publish(&mut store, vec![put("nach-dem-ausfall", "wieder da")])
        .unwrap();
    assert!(
        head.seq > seq && head.seq > image.acknowledged,
        "{seed}: sequence number reused"
    );
    if let Some(before) = before {
        assert_eq!(
            head.prev,
            Some(before.digest()),
            "{seed}: new head does not follow the stored one"
        );
        let expected = acked.get(&before.seq);
        assert!(
            expected.is_none_or(|expected| *expected == before.digest()),
            "{seed}: different head at seq {}",
            before.seq
        );
    }
    assert!(
        store
            .reader()
            .leaf(&county.id(), &slug("nach-dem-ausfall"))
            .unwrap()
            .is_some()
    );
    assert_eq!(
        assert_consistent(store.reader(), &county.id()),
        head.seq,
        "{seed}"
    );
}

#[test]
fn power_cut_loses_no_committed_catalog() {
    let start = empty_store_file();
    let machine = Machine::with_file(start.clone());
    let mut store = open(&machine);
    let acked = run(&machine, &mut store);
    for seed in 0..IMAGES {
        let mut rng = ChaCha8Rng::seed_from_u64(seed);
        let steps = rng.next_u64() as usize % (machine.steps() + 1);
        let image = machine.cut_power(&start, steps, &mut rng);
        assert_recovered(
            &image,
            &acked,
            &format!("seed {seed}, cut after step {steps}"),
        );
    }
}

#[test]
fn survives_power_cut_during_repair() {
    let start = empty_store_file();
    let machine = Machine::with_file(start.clone());
    let mut store = open(&machine);
    let acked = run(&machine, &mut store);
    for seed in 0..IMAGES / 2 {
        let mut rng = ChaCha8Rng::seed_from_u64(1_000 + seed);
        let steps = rng.next_u64() as usize % (machine.steps() + 1);
        let first = machine.cut_power(&start, steps, &mut rng);
        let files = first.machine.file();
        let mut store = open(&first.machine);
        let between = uelzen()
            .publish(&mut store, vec![put("dazwischen", "bestätigt")])
            .unwrap();
        first.machine.acknowledge(between.seq);
        // Unacknowledged heads from before the first cut may have been lost, so ignore them.
        let mut acked: AckedHeads = acked
            .range(..=first.acknowledged)
            .map(|(number, head)| (*number, *head))
            .collect();
        assert_eq!(
            acked.insert(between.seq, between.digest()),
            None,
            "seed {seed}: sequence number reused"
        );
        let again = rng.next_u64() as usize % (first.machine.steps() + 1);
        let mut second = first.machine.cut_power(&files, again, &mut rng);
        second.acknowledged = second.acknowledged.max(first.acknowledged);
        assert_recovered(
            &second,
            &acked,
            &format!("seed {seed}, cut after step {steps} and again after {again}"),
        );
    }
}
