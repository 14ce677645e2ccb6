//! Back-off after failed dials.

use std::time::Duration;

use kreisnetz_address::Contact;

use crate::addresses::AddressSource;
use crate::dial_failure::DialOutcome;
use crate::dial_rules::DialRules;
use crate::dialler::Dialler;
use crate::test_peers::{UELZEN, numbered, peer};

const START: Duration = Duration::from_secs(1_800_000_000);

/// Creates a dialler that knows `contacts` peers.
fn dialler(contacts: u64) -> Dialler {
    let mut dialler = Dialler::new(peer(UELZEN), DialRules::default(), START);
    let contacts = (0..contacts).map(|number| {
        Contact::of(&numbered(number).to_string(), ["/ip4/80.10.0.1/tcp/4480"]).unwrap()
    });
    dialler.learn(AddressSource::Charter, contacts, || 0);
    dialler
}

/// Returns the back-off after a dial that ends with `end`.
fn pause(dialler: &mut Dialler, end: DialOutcome, entropy: u64) -> Duration {
    dialler.visit_begun(numbered(0));
    dialler.failed(START, numbered(0), end, || entropy);
    dialler.retry_at(&numbered(0)) - START
}

#[test]
fn backoff_doubles_up_to_cap() {
    for (contacts, pauses) in [
        (1, [5, 10, 20, 40, 60, 60, 60, 60, 60]),
        (20, [5, 10, 20, 40, 80, 160, 320, 600, 600]),
    ] {
        let mut dialler = dialler(contacts);
        for seconds in pauses {
            // This entropy value yields the maximum jitter.
            let longest = pause(&mut dialler, DialOutcome::Failed(Vec::new()), seconds * 500);
            assert_eq!(longest, Duration::from_secs(seconds));
        }
    }
}

#[test]
fn jitter_stays_within_bounds() {
    for entropy in (0..u64::MAX).step_by(usize::MAX / 999) {
        let pause = pause(&mut dialler(1), DialOutcome::Failed(Vec::new()), entropy);
        assert!(pause >= Duration::from_millis(2500) && pause <= Duration::from_secs(5));
    }
}

#[test]
fn only_a_long_lived_connection_resets_backoff() {
    let mut dialler = dialler(20);
    let address = "/ip4/80.10.0.1/tcp/4480".parse().unwrap();
    let mut hold = |seconds| {
        dialler.connected(START, numbered(0), Some(&address));
        dialler.disconnected(START + Duration::from_secs(seconds), numbered(0), 0);
        dialler.retry_at(&numbered(0))
    };
    for _ in 0..5 {
        hold(3);
    }
    assert_eq!(hold(3), START + Duration::from_secs(3 + 30));
    assert_eq!(hold(61), Duration::ZERO);
}

#[test]
fn aborted_dial_does_not_increase_backoff() {
    let mut dialler = dialler(1);
    let five = Duration::from_secs(5);
    assert_eq!(pause(&mut dialler, DialOutcome::Aborted, 0), five);
    assert_eq!(
        pause(&mut dialler, DialOutcome::Failed(Vec::new()), 0),
        five / 2
    );
}
