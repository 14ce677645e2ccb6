//! Tests that the request window adapts to response latency while a node is behind.

use std::sync::Arc;

use kreisnetz_protocol::limits::{LATE_MS, WINDOW_MIN, WINDOW_START};
use kreisnetz_protocol::{
    Config, Engine, Input, Knowledge, Output, Request, RequestId, Response, View,
};
use kreisnetz_testkit::{County, network, put};

use crate::behaviour::{admission, moment};

/// Number of publishing counties, each announced by a separate peer.
const COUNTIES: usize = 60;

/// Creates an engine that still has to fetch every county's catalog. Also returns the requests that
/// the engine has sent.
fn behind() -> (Engine<usize>, Vec<RequestId>) {
    let identities: Vec<_> = (0..=COUNTIES)
        .map(|number| County::new(number).identity().clone())
        .collect();
    let knowledge = Knowledge::new(network(), identities, [], []);
    let own = County::new(0).signer.delegation().clone();
    let mut engine = Engine::new(
        Config::new(network(), Some(own), 1),
        View::new(knowledge, Arc::new(admission(0..=COUNTIES))),
        moment(0),
    );
    let mut asked = Vec::new();
    for number in 1..=COUNTIES {
        let head = County::new(number).publish(vec![put("kuubu", "kuubu")]);
        outputs_seen(
            &mut engine,
            0,
            Input::Connected {
                peer: number,
                outbound: false,
            },
        );
        let gossip = Input::Gossip {
            peer: number,
            token: number as u64,
            bytes: head.bytes().to_vec(),
        };
        asked.extend(outputs_seen(&mut engine, 0, gossip));
    }
    (engine, asked)
}

/// Passes an input to the engine and returns the resulting delta requests.
fn outputs_seen(engine: &mut Engine<usize>, millis: u64, input: Input<usize>) -> Vec<RequestId> {
    engine.handle(moment(millis), input);
    let outputs = std::iter::from_fn(|| engine.next_output());
    let asked = |output| match output {
        Output::Request { request, bytes, .. }
            if matches!(Request::decode(&bytes), Ok(Request::Delta { .. })) =>
        {
            Some(request)
        }
        _ => None,
    };
    outputs.filter_map(asked).collect()
}

#[test]
fn requests_are_limited_by_initial_window() {
    assert_eq!(behind().1.len(), WINDOW_START as usize);
}

#[test]
fn fewer_requests_are_sent_when_responses_are_late() {
    let (mut engine, _) = behind();
    for turn in 1..=3 {
        let asked = outputs_seen(&mut engine, turn * LATE_MS, Input::DeadlineReached);
        assert!(
            (1..=2 * WINDOW_MIN as usize).contains(&asked.len()),
            "{} in turn {turn}",
            asked.len()
        );
    }
}

#[test]
fn window_doubles_after_fast_responses() {
    let (mut engine, asked) = behind();
    let answered = |request| Input::Received {
        request,
        frame: Response::Absent.encode(),
    };
    let more: usize = asked
        .iter()
        .map(|request| outputs_seen(&mut engine, 10, answered(*request)).len())
        .sum();
    assert_eq!(more, 2 * WINDOW_START as usize);
}

#[test]
fn broken_stream_does_not_grow_window() {
    let (mut engine, asked) = behind();
    let broken = |request| Input::Failed {
        request,
        failure: kreisnetz_protocol::Failure::Broken,
    };
    let more: usize = asked
        .iter()
        .map(|request| outputs_seen(&mut engine, 10, broken(*request)).len())
        .sum();
    assert_eq!(more, WINDOW_START as usize);
}
