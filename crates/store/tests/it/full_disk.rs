//! A full disk or a single I/O error at every step of a series of publications.

use kreisnetz_store::{OpenError, PublishError, StorageError, Store};
use kreisnetz_testkit::{network, put};

use crate::disk::{InjectedFault, Machine};
use crate::fixtures::{assert_consistent, uelzen};

fn empty_store_file() -> Vec<u8> {
    let machine = Machine::default();
    drop(Store::create_in(machine.store(), network()).unwrap());
    machine.file()
}

/// Publishes until an error occurs. Returns the last stored sequence number and the error.
fn publish_until_error(machine: &Machine) -> (u64, Option<StorageError>) {
    let mut acknowledged = 0;
    let mut store = match Store::open_in(machine.store()) {
        Ok(opened) => opened,
        Err(OpenError::Storage(storage_error)) => return (0, Some(storage_error)),
        Err(error) => panic!("{error}"),
    };
    for number in 1..=4 {
        match uelzen().publish(
            &mut store,
            vec![put(&format!("dienst-{number}"), &"x".repeat(9_000))],
        ) {
            Ok(published) => acknowledged = published.seq,
            Err(PublishError::Storage(storage_error)) => {
                let again = uelzen().publish(&mut store, vec![put("trotzdem", "geht nicht")]);
                assert!(
                    again.is_err(),
                    "publishing should fail until the store is reopened"
                );
                return (acknowledged, Some(storage_error));
            }
            Err(error) => panic!("expected a storage error, got: {error}"),
        }
    }
    (acknowledged, None)
}

fn assert_recovers(machine: &Machine, acknowledged: u64, context: &str) {
    machine.fail(InjectedFault::None);
    let mut store = Store::open_in(machine.store()).expect(context);
    let seq = assert_consistent(store.reader(), &uelzen().id());
    assert!(
        seq >= acknowledged,
        "{context}: acknowledged {acknowledged}, but found {seq}"
    );
    let head = uelzen()
        .publish(&mut store, vec![put("wieder", "Platz")])
        .expect(context);
    assert!(head.seq > seq, "{context}");
}

#[test]
fn reports_and_recovers_from_full_disk() {
    let start = empty_store_file();
    let mut failures = 0;
    for step in 0.. {
        let machine = Machine::with_file(start.clone());
        machine.fail(InjectedFault::FullAfter(step));
        let (acknowledged, storage_error) = publish_until_error(&machine);
        let context = format!("full after step {step}");
        let Some(storage_error) = storage_error else {
            break;
        };
        assert!(
            matches!(storage_error, StorageError::DiskFull),
            "{context}: {storage_error}"
        );
        assert_recovers(&machine, acknowledged, &context);
        failures += 1;
    }
    assert!(failures > 20, "only {failures} steps were tried");
}

#[test]
fn acknowledged_writes_survive_a_single_io_error() {
    let start = empty_store_file();
    for step in 0.. {
        let machine = Machine::with_file(start.clone());
        machine.fail(InjectedFault::OnceAfter(step));
        let (acknowledged, storage_error) = publish_until_error(&machine);
        let context = format!("one failure after step {step}");
        if storage_error.is_none()
            && acknowledged == 4
            && machine.steps() < usize::try_from(step).unwrap()
        {
            break;
        }
        assert_recovers(&machine, acknowledged, &context);
    }
}
