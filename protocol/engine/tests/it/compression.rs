//! A compressed response gives its sender no more room or time than a raw one.

use kreisnetz_catalog::Since;
use kreisnetz_protocol::compression::Dictionary;
use kreisnetz_protocol::limits::{FRAME_BYTES_MAX, IDLE_MS_MAX};
use kreisnetz_protocol::{DeltaFrames, Engine, Input, Output, Reason, RequestId, Response};
use kreisnetz_testkit::{County, put};

use crate::behaviour::{COESFELD, UELZEN, engine_of, outputs_at};
use crate::tuf_attacks::{blamed, pulling};

/// Returns an engine that has received the head and leaves of a catalog, and waits for 30 kB of
/// entries.
fn awaiting_entries() -> (Engine<usize>, RequestId) {
    let mut uelzen = engine_of(&County::new(UELZEN));
    let mut coesfeld = County::new(COESFELD);
    let head = coesfeld.publish(vec![put("kuubu", &"x".repeat(30_000))]);
    let request = pulling(&mut uelzen, &head);
    for frame in DeltaFrames::opening(head.bytes(), Since::Start, coesfeld.update().leaves()) {
        outputs_at(&mut uelzen, 0, Input::Received { request, frame });
    }
    (uelzen, request)
}

fn entries(bytes: usize) -> Vec<u8> {
    Response::Entries(vec![vec![0; bytes]]).encode()
}

fn deflated(frame: &[u8]) -> Vec<u8> {
    Response::Deflated(Dictionary::default().deflate(frame).unwrap()).encode()
}

fn offence_for(frame: Vec<u8>) -> Option<Reason> {
    let (mut engine, request) = awaiting_entries();
    let all = outputs_at(&mut engine, 0, Input::Received { request, frame });
    blamed(&all).map(|offence| offence.reason)
}

#[test]
fn limits_apply_after_inflating() {
    assert_eq!(offence_for(deflated(&entries(30_000))), None);
    let beyond_head = deflated(&entries(40_000));
    assert_eq!(offence_for(beyond_head), Some(Reason::UnexpectedResponse));
    let beyond_frame = deflated(&entries(FRAME_BYTES_MAX));
    assert_eq!(offence_for(beyond_frame), Some(Reason::Malformed));
}

#[test]
fn rejects_nested_compression() {
    let nested = deflated(&deflated(&entries(30_000)));
    assert_eq!(offence_for(nested), Some(Reason::UnexpectedResponse));
}

#[test]
fn minimum_rate_counts_bytes_on_the_line() {
    let times_out = |frame| {
        let (mut engine, request) = awaiting_entries();
        outputs_at(&mut engine, 10_000, Input::Received { request, frame });
        let all = outputs_at(&mut engine, IDLE_MS_MAX + 2_000, Input::DeadlineReached);
        all.iter()
            .any(|output| matches!(output, Output::Cancel { request: ended } if *ended == request))
    };
    assert!(!times_out(entries(30_000)));
    assert!(times_out(deflated(&entries(30_000))));
}
