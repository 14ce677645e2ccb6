//! When a peer that was dialled in vain is dialled again.

use std::time::Duration;

use crate::addresses::AddressSource;
use crate::dial_failure::DialEnd;
use crate::dial_rules::DialRules;
use crate::dialler::Dialler;
use crate::peer_address::Contact;
use crate::test_peers::{UELZEN, numbered, peer};

const START: Duration = Duration::from_secs(1_800_000_000);

/// Eight peers or fewer are anchors, each of them.
fn dialler(contacts: u64) -> Dialler {
    let mut dialler = Dialler::new(peer(UELZEN), DialRules::default(), START);
    let contacts = (0..contacts).map(|number| {
        Contact::of(&numbered(number).to_string(), ["/ip4/80.10.0.1/tcp/4480"]).unwrap()
    });
    dialler.learn(AddressSource::Charter, contacts, || 0);
    dialler
}

/// Returns the pause after a dial that ends so.
fn pause(dialler: &mut Dialler, end: DialEnd, entropy: u64) -> Duration {
    dialler.begun(numbered(0));
    dialler.failed(START, numbered(0), end, || entropy);
    dialler.retry_at(&numbered(0)) - START
}

#[test]
fn pauses_double_to_a_minute_for_anchors_and_ten_for_others() {
    for (contacts, pauses) in [
        (1, [5, 10, 20, 40, 60, 60, 60, 60, 60]),
        (20, [5, 10, 20, 40, 80, 160, 320, 600, 600]),
    ] {
        let mut dialler = dialler(contacts);
        for seconds in pauses {
            // The entropy that adds all of the second half.
            let longest = pause(&mut dialler, DialEnd::Failed(Vec::new()), seconds * 500);
            assert_eq!(longest, Duration::from_secs(seconds));
        }
    }
}

#[test]
fn jitter_stays_between_half_and_all() {
    for entropy in (0..u64::MAX).step_by(usize::MAX / 999) {
        let pause = pause(&mut dialler(1), DialEnd::Failed(Vec::new()), entropy);
        assert!(pause >= Duration::from_millis(2500) && pause <= Duration::from_secs(5));
    }
}

#[test]
fn only_a_connection_that_held_forgives() {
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
fn a_dial_that_was_not_begun_counts_against_nobody() {
    let mut dialler = dialler(1);
    let five = Duration::from_secs(5);
    assert_eq!(pause(&mut dialler, DialEnd::GivenUp, 0), five);
    assert_eq!(
        pause(&mut dialler, DialEnd::Failed(Vec::new()), 0),
        five / 2
    );
}
