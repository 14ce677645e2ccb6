//! Power failures at arbitrary points in a series of publications.

use std::collections::BTreeMap;

use kreisnetz_identity::Digest;
use kreisnetz_store::Store;
use kreisnetz_testkit::{network, put, slug, withdraw};
use rand_chacha::ChaCha8Rng;
use rand_chacha::rand_core::{Rng, SeedableRng};

use crate::disk::{Image, Machine};
use crate::fixtures::{assert_whole, uelzen};

/// Digests of acknowledged heads by sequence number. These numbers must never be reused.
type Told = BTreeMap<u64, Digest>;

const PUBLICATIONS: u64 = 12;
const IMAGES: u64 = 200;

/// Publishes a series of entries, withdrawing every third, and acknowledges each head.
fn run(machine: &Machine, store: &mut Store) -> Told {
    let mut told = Told::new();
    for number in 1..=PUBLICATIONS {
        let mut changes = vec![put(
            &format!("dienst-{number}"),
            &"Anmeldung ".repeat(40 * number as usize),
        )];
        if number > 1 && number.is_multiple_of(3) {
            changes.push(withdraw(&format!("dienst-{}", number - 1), "mistake"));
        }
        let published = uelzen().publish(store, changes).unwrap();
        told.insert(published.seq, published.digest());
        machine.acknowledge(published.seq);
    }
    told
}

/// Returns the file of an empty, closed store, so that power cuts never hit its creation.
fn home() -> Vec<u8> {
    let machine = Machine::default();
    drop(Store::create_in(machine.store(), network()).unwrap());
    machine.file()
}

fn open(machine: &Machine) -> Store {
    Store::open_in(machine.store()).expect("the store opens after a cut")
}

/// Asserts that no acknowledged head was lost, the store is consistent, and the next sequence
/// number is unused.
fn assert_recovered(image: &Image, told: &Told, seed: &str) {
    let mut store = open(&image.machine);
    let county = uelzen();
    let seq = assert_whole(store.reader(), &county.id());
    assert!(
        seq >= image.acknowledged,
        "{seed}: {} was acknowledged, {seq} is there",
        image.acknowledged
    );
    let before = store.reader().head(&county.id()).unwrap();
    let head = county
        .publish(&mut store, vec![put("nach-dem-ausfall", "wieder da")])
        .unwrap();
    assert!(
        head.seq > seq && head.seq > image.acknowledged,
        "{seed}: a number was used twice"
    );
    if let Some(before) = before {
        assert_eq!(
            head.prev,
            Some(before.digest()),
            "{seed}: two heads would have one predecessor"
        );
        let expected = told.get(&before.seq);
        assert!(
            expected.is_none_or(|expected| *expected == before.digest()),
            "{seed}: another head at the number {}",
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
        assert_whole(store.reader(), &county.id()),
        head.seq,
        "{seed}"
    );
}

#[test]
fn power_cut_preserves_acknowledged_heads() {
    let start = home();
    let machine = Machine::with_file(start.clone());
    let mut store = open(&machine);
    let told = run(&machine, &mut store);
    for seed in 0..IMAGES {
        let mut random = ChaCha8Rng::seed_from_u64(seed);
        let steps = random.next_u64() as usize % (machine.steps() + 1);
        let image = machine.cut(&start, steps, &mut random);
        assert_recovered(
            &image,
            &told,
            &format!("seed {seed}, cut after step {steps}"),
        );
    }
}

#[test]
fn survives_power_cut_during_repair() {
    let start = home();
    let machine = Machine::with_file(start.clone());
    let mut store = open(&machine);
    let told = run(&machine, &mut store);
    for seed in 0..IMAGES / 2 {
        let mut random = ChaCha8Rng::seed_from_u64(1_000 + seed);
        let steps = random.next_u64() as usize % (machine.steps() + 1);
        let first = machine.cut(&start, steps, &mut random);
        let files = first.machine.file();
        let mut store = open(&first.machine);
        let between = uelzen()
            .publish(&mut store, vec![put("dazwischen", "bestätigt")])
            .unwrap();
        first.machine.acknowledge(between.seq);
        // Unacknowledged heads from before the first cut may have been lost, so ignore them.
        let mut told: Told = told
            .range(..=first.acknowledged)
            .map(|(number, head)| (*number, *head))
            .collect();
        assert_eq!(
            told.insert(between.seq, between.digest()),
            None,
            "seed {seed}: a number was used twice"
        );
        let again = random.next_u64() as usize % (first.machine.steps() + 1);
        let mut second = first.machine.cut(&files, again, &mut random);
        second.acknowledged = second.acknowledged.max(first.acknowledged);
        assert_recovered(
            &second,
            &told,
            &format!("seed {seed}, cut after step {steps} and again after {again}"),
        );
    }
}
