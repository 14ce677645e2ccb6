//! Clock offset estimation.

use kreisnetz_protocol::{
    ClockDifference, Engine, Input, Moment, NodeOwners, Output, Request, StreamToken,
};
use kreisnetz_testkit::County;

use crate::behaviour::{COESFELD, LOERRACH, UELZEN, engine_of, moment, update};

fn outputs(engine: &mut Engine<usize>, now: Moment, input: Input<usize>) -> Vec<Output<usize>> {
    engine.handle(now, input);
    std::iter::from_fn(|| engine.next_output()).collect()
}

fn clocks_asked(outputs: Vec<Output<usize>>) -> Vec<(usize, kreisnetz_protocol::RequestId)> {
    let asked = |output| match output {
        Output::Request {
            peer,
            request,
            bytes,
            ..
        } if Request::decode(&bytes) == Ok(Request::Clock) => Some((peer, request)),
        _ => None,
    };
    outputs.into_iter().filter_map(asked).collect()
}

#[test]
fn time_is_requested_only_from_network_members() {
    let mut uelzen = engine_of(&County::new(UELZEN));
    let mut coesfeld = engine_of(&County::new(COESFELD));
    let owners: NodeOwners<usize> = [COESFELD, LOERRACH]
        .map(|node| (node, County::new(node).publisher()))
        .into_iter()
        .collect();
    let behind = Moment {
        wall: kreisnetz_identity::Timestamp::from_seconds(moment(0).wall.as_seconds() - 100),
        ..moment(0)
    };
    outputs(
        &mut uelzen,
        behind,
        Input::Connected {
            peer: COESFELD,
            outbound: false,
        },
    );
    outputs(
        &mut uelzen,
        behind,
        Input::Connected {
            peer: 99,
            outbound: false,
        },
    );
    let asked = clocks_asked(update(&mut uelzen, |view| view.owners = owners));
    let [(COESFELD, request)] = asked[..] else {
        panic!("{asked:?}")
    };
    assert_eq!(uelzen.clock_difference(), None);

    let clock_request = Input::Requested {
        peer: UELZEN,
        stream: StreamToken(1),
        request: Request::Clock.encode(),
    };
    for answer in outputs(&mut coesfeld, moment(0), clock_request) {
        if let Output::Respond { frames, .. } = answer {
            frames.into_iter().for_each(|frame| {
                drop(outputs(
                    &mut uelzen,
                    behind,
                    Input::Received { request, frame },
                ))
            });
        }
    }
    assert_eq!(
        uelzen.clock_difference(),
        Some(ClockDifference {
            seconds: -100,
            members: 1
        })
    );
}
