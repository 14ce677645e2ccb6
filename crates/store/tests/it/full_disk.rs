//! A full disk or a single I/O error at every step of a series of publications.

use kreisnetz_store::{OpenError, PublishError, StorageFault, Store};
use kreisnetz_testkit::{network, put};

use crate::disk::{Failure, Machine};
use crate::fixtures::{assert_whole, uelzen};

fn home() -> Vec<u8> {
    let machine = Machine::default();
    drop(Store::create_in(machine.store(), network()).unwrap());
    machine.file()
}

/// Publishes until an error occurs. Returns the last acknowledged sequence number and the error.
fn publish_until_it_fails(machine: &Machine) -> (u64, Option<StorageFault>) {
    let mut acknowledged = 0;
    let mut store = match Store::open_in(machine.store()) {
        Ok(opened) => opened,
        Err(OpenError::Storage(fault)) => return (0, Some(fault)),
        Err(error) => panic!("{error}"),
    };
    for number in 1..=4 {
        match uelzen().publish(
            &mut store,
            vec![put(&format!("dienst-{number}"), &"x".repeat(9_000))],
        ) {
            Ok(published) => acknowledged = published.seq,
            Err(PublishError::Storage(fault)) => {
                let again = uelzen().publish(&mut store, vec![put("trotzdem", "geht nicht")]);
                assert!(
                    again.is_err(),
                    "after a failing disk nothing is published before the store is opened again"
                );
                return (acknowledged, Some(fault));
            }
            Err(error) => panic!("a failing disk is told as such, not as: {error}"),
        }
    }
    (acknowledged, None)
}

fn assert_goes_on(machine: &Machine, acknowledged: u64, context: &str) {
    machine.fail(Failure::None);
    let mut store = Store::open_in(machine.store()).expect(context);
    let seq = assert_whole(store.reader(), &uelzen().id());
    assert!(
        seq >= acknowledged,
        "{context}: {acknowledged} was acknowledged, {seq} is there"
    );
    let head = uelzen()
        .publish(&mut store, vec![put("wieder", "Platz")])
        .expect(context);
    assert!(head.seq > seq, "{context}");
}

#[test]
fn reports_and_recovers_from_full_disk() {
    let start = home();
    let mut failures = 0;
    for step in 0.. {
        let machine = Machine::with_file(start.clone());
        machine.fail(Failure::FullAfter(step));
        let (acknowledged, fault) = publish_until_it_fails(&machine);
        let context = format!("full after step {step}");
        let Some(fault) = fault else { break };
        assert!(
            matches!(fault, StorageFault::DiskFull),
            "{context}: {fault}"
        );
        assert_goes_on(&machine, acknowledged, &context);
        failures += 1;
    }
    assert!(failures > 20, "only {failures} steps were tried");
}

#[test]
fn single_io_error_loses_nothing() {
    let start = home();
    for step in 0.. {
        let machine = Machine::with_file(start.clone());
        machine.fail(Failure::OnceAfter(step));
        let (acknowledged, fault) = publish_until_it_fails(&machine);
        let context = format!("one failure after step {step}");
        if fault.is_none() && acknowledged == 4 && machine.steps() < usize::try_from(step).unwrap()
        {
            break;
        }
        assert_goes_on(&machine, acknowledged, &context);
    }
}
