//! Exchange of charter versions between engines.

use std::sync::Arc;

use kreisnetz_catalog::Chain;
use kreisnetz_protocol::limits::{CHARTER_GUEST_PAUSE_MS, CHARTERS_PER_FRAME};
use kreisnetz_protocol::{
    Engine, Hello, Input, Output, Request, RequestId, Response, StreamToken, View,
};
use kreisnetz_testkit::{County, charter, network, numbered_key};

use crate::behaviour::{connect, engine_of, outputs, outputs_at, update};

fn founded() -> Chain {
    let founders = [0, 1, 2].map(|number| County::new(number).identity().clone());
    charter("harness", &founders, 3)
}

fn amended(chain: &Chain, name: &str, signers: usize) -> Chain {
    let mut terms = chain.terms().clone();
    terms.name = name.into();
    let mut next = chain.propose(terms).unwrap();
    for signer in 0..signers {
        next.sign(&[&numbered_key(signer, 0)]).unwrap();
    }
    next
}

/// Syncs two engines. Returns their final charters and the number of penalties.
fn meet(chains: [Chain; 2]) -> ([Chain; 2], usize) {
    let mut chains = chains.map(Arc::new);
    let mut engines = [0, 1].map(|number| engine_of(&County::new(number)));
    let mut inputs = std::collections::VecDeque::new();
    for side in [0, 1] {
        let chain = Arc::clone(&chains[side]);
        update(&mut engines[side], |view| view.charter = Some(chain));
        connect(&mut engines[side], 1 - side);
    }
    inputs.push_back((0, Input::ReconcileNow { peer: 1 }));

    let mut open = Vec::new();
    let mut offences = 0;
    while let Some((side, input)) = inputs.pop_front() {
        for output in outputs(&mut engines[side], input) {
            match output {
                Output::Request { request, bytes, .. } => {
                    let stream = StreamToken(open.len() as u64);
                    open.push(request);
                    let peer = side;
                    let request = bytes;
                    inputs.push_back((
                        1 - side,
                        Input::Requested {
                            peer,
                            stream,
                            request,
                        },
                    ));
                }
                Output::Respond { stream, frames } => {
                    let request = open[usize::try_from(stream.0).unwrap()];
                    let received = |frame| (1 - side, Input::Received { request, frame });
                    inputs.extend(frames.into_iter().map(received));
                }
                Output::StoreCharter { chain } => {
                    chains[side] = Arc::clone(&chain);
                    let admission = engines[side].sync_status().admission;
                    let view = View {
                        charter: Some(chain),
                        ..View::new(engines[side].knowledge().clone(), admission)
                    };
                    inputs.push_back((side, Input::View(Box::new(view))));
                }
                Output::Offence { .. } => offences += 1,
                _ => {}
            }
        }
    }
    (chains.map(Arc::unwrap_or_clone), offences)
}

#[test]
fn peers_converge_on_the_newer_network_charter() {
    let old = founded();
    let amend = |chain, number| amended(&chain, &format!("v{number}"), 2);
    let new = (0..=CHARTERS_PER_FRAME).fold(old.clone(), amend);
    for chains in [[old.clone(), new.clone()], [new.clone(), old]] {
        assert_eq!(meet(chains), ([new.clone(), new.clone()], 0));
    }
}

#[test]
fn unapproved_amendment_is_ignored_without_penalty() {
    let chains = [founded(), amended(&founded(), "by hand", 1)];
    assert_eq!(meet(chains.clone()), (chains, 0));
}

#[test]
fn both_peers_detect_conflicting_network_charters() {
    let [a, b] = ["a", "b"].map(|name| amended(&founded(), name, 2));
    let ([first, second], _) = meet([a.clone(), b.clone()]);
    assert_eq!(
        (first.current(), first.rival()),
        (a.current(), Some(b.current()))
    );
    assert_eq!(
        (second.current(), second.rival()),
        (b.current(), Some(a.current()))
    );
}

fn greet(engine: &mut Engine<usize>, peer: usize) -> Vec<Output<usize>> {
    connect(engine, peer);
    let hello = Hello {
        network: Hello::network_prefix(&network()),
        fingerprint: kreisnetz_catalog::fingerprint(&[]),
        count: 0,
        charter: Some(1),
    };
    let stream = StreamToken(0);
    let request = Request::Hello(hello).encode();
    outputs(
        engine,
        Input::Requested {
            peer,
            stream,
            request,
        },
    )
}

fn charter_request(outputs: &[Output<usize>]) -> Option<RequestId> {
    outputs.iter().find_map(|output| match output {
        Output::Request { request, bytes, .. } => {
            matches!(Request::decode(bytes), Ok(Request::Charter(_))).then_some(*request)
        }
        _ => None,
    })
}

#[test]
fn backs_off_after_receiving_an_invalid_charter() {
    let mut engine = engine_of(&County::new(0));
    let chain = Arc::new(founded());
    update(&mut engine, |view| view.charter = Some(chain));
    let request = charter_request(&greet(&mut engine, 7)).unwrap();
    let frame = Response::Charters(vec![amended(&founded(), "x", 1).bytes().to_vec()]).encode();
    outputs(&mut engine, Input::Received { request, frame });
    assert_eq!(charter_request(&greet(&mut engine, 8)), None);
    let later = outputs_at(&mut engine, CHARTER_GUEST_PAUSE_MS, Input::DeadlineReached);
    assert!(charter_request(&later).is_some());
}

#[test]
fn unsupported_charter_is_reported_only_from_members() {
    let mut engine = engine_of(&County::new(0));
    let chain = Arc::new(founded());
    update(&mut engine, |view| {
        view.charter = Some(chain);
        view.owners = [(1, County::new(1).publisher())].into_iter().collect();
    });
    let mut version = founded().bytes().to_vec();
    let at = version
        .windows(3)
        .position(|window| window == b"\x61v\x01")
        .unwrap();
    version[at + 2] = 2;
    for (peer, left_out) in [(7, 0), (1, 1)] {
        let request = charter_request(&greet(&mut engine, peer)).unwrap();
        let frame = Response::Charters(vec![version.clone()]).encode();
        let outputs = outputs(&mut engine, Input::Received { request, frame });
        assert!(
            !outputs
                .iter()
                .any(|output| matches!(output, Output::Offence { .. }))
        );
        assert_eq!(engine.left_out(), left_out);
    }
}
