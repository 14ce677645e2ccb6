//! Forks: conflicts, and the return of a losing catalog to its publisher's node.

use kreisnetz_catalog::{Conflict, Head, Ranked, Since, parse_head};
use kreisnetz_identity::Verified;
use kreisnetz_protocol::limits::{OFFER_MS_MIN, RELAY_LEAD_MS, RETRY_MS_MAX};
use kreisnetz_protocol::{
    DeltaFrames, Engine, Failure, Input, Output, Reason, Request, Response, StoreOutcome,
    StoreRead, StreamToken, Verdict,
};
use kreisnetz_testkit::{County, put};

use crate::behaviour::{
    COESFELD, LOERRACH, UELZEN, connect, engine_of, find, gossip, greeted, outputs, outputs_at,
    requests, store, update,
};

pub(crate) type Outputs = Vec<Output<usize>>;

/// Returns two clones of a county with conflicting catalogs, the loser first.
fn clones() -> [County; 2] {
    let mut clones = ["one", "other"].map(|text| {
        let mut county = County::new(COESFELD);
        county.publish(vec![put("kuubu", text)]);
        county
    });
    clones.sort_by_key(|county| head(county).rank());
    clones
}

fn head(county: &County) -> &Verified<Head> {
    county.head()
}

fn holding(number: usize, head: &Verified<Head>) -> Engine<usize> {
    let mut engine = engine_of(&County::new(number));
    store(&mut engine, head);
    engine
}

fn ask(engine: &mut Engine<usize>, peer: usize, request: &Request) -> Outputs {
    outputs(
        engine,
        Input::Requested {
            peer,
            stream: StreamToken(1),
            request: request.encode(),
        },
    )
}

/// Delivers `frames` as the response to the first request in `asked`.
pub(crate) fn answer(engine: &mut Engine<usize>, asked: &Outputs, frames: Vec<Vec<u8>>) -> Outputs {
    let request = asked.iter().find_map(|output| match output {
        Output::Request { request, .. } => Some(*request),
        _ => None,
    });
    let request = request.unwrap();
    frames
        .into_iter()
        .flat_map(|frame| outputs(engine, Input::Received { request, frame }))
        .collect()
}

/// Forwards a request from one engine to the other and delivers the response.
pub(crate) fn exchange(
    engine: &mut Engine<usize>,
    asked: &Outputs,
    other: &mut Engine<usize>,
) -> Outputs {
    let Output::Respond { frames, .. } = ask(other, UELZEN, &requests(asked)[0].1).remove(0) else {
        panic!("no response")
    };
    answer(engine, asked, frames)
}

pub(crate) fn catalog_frames(county: &County) -> Vec<Vec<u8>> {
    let update = county.update();
    let entries = Response::Entries(update.entries().values().cloned().collect());
    let mut frames = DeltaFrames::opening(update.head().bytes(), Since::Start, update.leaves());
    frames.extend([entries.encode(), Response::End.encode()]);
    frames
}

pub(crate) fn offence(all: &Outputs) -> Option<Reason> {
    all.iter().find_map(|output| match output {
        Output::Offence { offence, .. } => Some(offence.reason),
        _ => None,
    })
}

#[test]
fn conflicting_announcements_are_recorded() {
    let [loser, winner] = clones();
    for (held, heard, expected) in [
        (&loser, &winner, Verdict::Accept),
        (&winner, &loser, Verdict::Ignore(Reason::Old)),
    ] {
        let mut uelzen = holding(UELZEN, head(held));
        let (verdict, all) = gossip(&mut uelzen, LOERRACH, head(heard).bytes());
        assert_eq!((verdict, offence(&all)), (expected, None));
        assert!(
            all.iter()
                .any(|output| matches!(output, Output::StoreConflict { .. }))
        );
        let conflict = Conflict::between(head(&loser), head(&winner));
        assert_eq!(uelzen.conflict(&loser.publisher()), conflict.as_ref());
    }
}

#[test]
fn new_conflict_is_told_to_the_neighbours() {
    let [loser, winner] = clones();
    let mut uelzen = holding(UELZEN, head(&winner));
    connect(&mut uelzen, LOERRACH);

    gossip(&mut uelzen, LOERRACH, head(&loser).bytes());
    let later = outputs_at(&mut uelzen, RELAY_LEAD_MS, Input::DeadlineReached);
    assert_eq!(greeted(&later), [LOERRACH]);
}

#[test]
fn peer_on_another_fork_receives_the_full_catalog() {
    let [loser, winner] = clones();
    let request = Request::Delta {
        publisher: loser.publisher(),
        since: Some(head(&loser).rank()),
    };
    let all = ask(&mut holding(UELZEN, head(&winner)), LOERRACH, &request);
    assert!(matches!(
        all[..],
        [Output::Serve {
            reading: StoreRead::Delta {
                since: Since::Start,
                ..
            },
            ..
        }]
    ));
}

#[test]
fn forged_announcement_is_not_recorded_as_a_conflict() {
    let [loser, winner] = clones();
    let mut uelzen = holding(UELZEN, head(&winner));
    let mut forged = head(&loser).bytes().to_vec();
    *forged.last_mut().unwrap() ^= 1;
    assert_eq!(
        gossip(&mut uelzen, LOERRACH, &forged).0,
        Verdict::Reject(Reason::BadSignature)
    );
    assert_eq!(uelzen.conflict(&loser.publisher()), None);
}

#[test]
fn peers_learn_of_a_fork_when_syncing() {
    let [loser, winner] = clones();
    let [mut uelzen, mut loerrach] =
        [UELZEN, LOERRACH].map(|number| holding(number, head(&winner)));
    gossip(&mut loerrach, COESFELD, head(&loser).bytes());
    let greeting = outputs(
        &mut uelzen,
        Input::Connected {
            peer: LOERRACH,
            outbound: true,
        },
    );
    let list = exchange(&mut uelzen, &greeting, &mut loerrach);
    let inquiry = exchange(&mut uelzen, &list, &mut loerrach);
    exchange(&mut uelzen, &inquiry, &mut loerrach);
    assert!(uelzen.conflict(&loser.publisher()).is_some());
    assert!(uelzen.frontier().items().eq(loerrach.frontier().items()));
}

fn keep_loser(engine: &mut Engine<usize>, loser: &County) -> Outputs {
    update(engine, |view| {
        view.owners = [(COESFELD, loser.publisher())].into_iter().collect();
        view.losers = vec![parse_head(head(loser).bytes()).unwrap()];
    })
}

#[test]
fn only_the_publisher_can_download_a_discarded_fork() {
    let [loser, winner] = clones();
    let mut uelzen = holding(UELZEN, head(&winner));
    let publisher = loser.publisher();
    let kept = keep_loser(&mut uelzen, &loser);
    assert!(matches!(kept[..], [Output::Connect { peer: COESFELD }]));
    let again = outputs_at(&mut uelzen, OFFER_MS_MIN, Input::DeadlineReached);
    assert!(matches!(again[..], [Output::Connect { peer: COESFELD }]));
    let connected = outputs(
        &mut uelzen,
        Input::Connected {
            peer: COESFELD,
            outbound: false,
        },
    );
    assert!(
        requests(&connected).contains(&(COESFELD, Request::Offer(head(&loser).bytes().to_vec())))
    );
    let pull = Request::Loser {
        publisher,
        head: head(&loser).digest(),
    };
    assert!(matches!(
        ask(&mut uelzen, COESFELD, &pull)[..],
        [Output::Serve { .. }]
    ));
    assert!(matches!(
        ask(&mut uelzen, LOERRACH, &pull)[..],
        [Output::Respond { .. }]
    ));
}

#[test]
fn publisher_is_dialled_until_it_has_merged_its_fork() {
    let [loser, winner] = clones();
    let mut uelzen = holding(UELZEN, head(&winner));
    keep_loser(&mut uelzen, &loser);

    let busy = Response::Busy(OFFER_MS_MIN);
    for (turn, response) in (1..).zip([&busy, &busy, &busy, &Response::End]) {
        let connected = Input::Connected {
            peer: COESFELD,
            outbound: false,
        };
        let asked = outputs(&mut uelzen, connected);
        let (_, request) = find(&asked, |request| matches!(request, Request::Offer(_))).unwrap();
        let frame = response.encode();
        outputs(&mut uelzen, Input::Received { request, frame });
        outputs(&mut uelzen, Input::Disconnected { peer: COESFELD });

        let later = outputs_at(&mut uelzen, turn * OFFER_MS_MIN, Input::DeadlineReached);
        let dials = matches!(later[..], [Output::Connect { peer: COESFELD }]);
        assert_eq!(dials, *response != Response::End, "turn {turn}");
    }
}

/// Simulates a peer that offers the engine a fork of the engine's own catalog.
fn offered(coesfeld: &mut Engine<usize>, loser: &County, is_unmerged: bool) -> Outputs {
    connect(coesfeld, UELZEN);
    let offer = Request::Offer(head(loser).bytes().to_vec());
    let mut all = ask(coesfeld, UELZEN, &offer).into_iter();
    let examine = all.find(|output| matches!(output, Output::Examine { .. }));
    let Some(Output::Examine { peer, head }) = examine else {
        panic!("not examined")
    };
    outputs(
        coesfeld,
        Input::Examined {
            peer,
            head,
            conflict: None,
            is_unmerged,
        },
    )
}

/// Returns the response to a peer that offers `loser` again.
fn response_to_offer(coesfeld: &mut Engine<usize>, loser: &County) -> Response {
    let offer = Request::Offer(head(loser).bytes().to_vec());
    let responses = ask(coesfeld, UELZEN, &offer).into_iter();
    let mut frames = responses.filter_map(|output| match output {
        Output::Respond { frames, .. } => Some(frames),
        _ => None,
    });
    Response::decode(&frames.next().unwrap()[0]).unwrap()
}

#[test]
fn merged_fork_is_acknowledged_and_not_pulled() {
    let [loser, winner] = clones();
    let mut coesfeld = holding(COESFELD, head(&winner));
    assert_eq!(requests(&offered(&mut coesfeld, &loser, false)), []);
    assert_eq!(response_to_offer(&mut coesfeld, &loser), Response::End);
}

#[test]
fn fork_is_not_acknowledged_before_it_is_merged() {
    let [loser, winner] = clones();
    let mut coesfeld = holding(COESFELD, head(&winner));
    let mut asked = offered(&mut coesfeld, &loser, true);

    for attempt in 1..=3 {
        let (_, request) =
            find(&asked, |request| matches!(request, Request::Loser { .. })).unwrap();
        let failure = Failure::Broken;
        outputs(&mut coesfeld, Input::Failed { request, failure });
        assert!(matches!(
            response_to_offer(&mut coesfeld, &loser),
            Response::Busy(_)
        ));
        asked = outputs_at(
            &mut coesfeld,
            attempt * RETRY_MS_MAX,
            Input::DeadlineReached,
        );
        asked.retain(|output| greeted(std::slice::from_ref(output)).is_empty());
    }

    answer(&mut coesfeld, &asked, catalog_frames(&loser));
    let outcome = StoreOutcome::Superseded;
    outputs(&mut coesfeld, Input::Merged { outcome });
    assert_eq!(response_to_offer(&mut coesfeld, &loser), Response::End);
}

#[test]
fn announces_catalog_update_after_merging_a_fork() {
    let [loser, mut winner] = clones();
    let mut coesfeld = holding(COESFELD, head(&winner));
    let asked = offered(&mut coesfeld, &loser, true);
    let pulled = answer(&mut coesfeld, &asked, catalog_frames(&loser));
    assert!(matches!(pulled[..], [Output::Merge { .. }]));
    let repair = winner.publish(Vec::new());
    let merged = outputs(
        &mut coesfeld,
        Input::Merged {
            outcome: StoreOutcome::Repaired(repair.clone()),
        },
    );
    assert!(
        merged
            .iter()
            .any(|output| matches!(output, Output::Announce { bytes } if bytes == repair.bytes()))
    );
}

#[test]
fn penalises_peer_for_sending_unrequested_catalog_version() {
    let [loser, winner] = clones();
    let mut coesfeld = holding(COESFELD, head(&winner));
    let asked = offered(&mut coesfeld, &loser, true);
    assert_eq!(
        offence(&answer(&mut coesfeld, &asked, catalog_frames(&winner))),
        Some(Reason::UnexpectedResponse)
    );
}

#[test]
fn detects_own_key_being_used_by_another_node() {
    let county = County::new(COESFELD);
    let (_, all) = gossip(
        &mut engine_of(&county),
        UELZEN,
        county.head_at(u64::MAX).bytes(),
    );
    assert!(
        all.iter()
            .any(|output| matches!(output, Output::Examine { .. }))
    );
}

#[test]
fn initial_sync_waits_until_local_catalog_is_stored() {
    let [county, _] = clones();
    let mut coesfeld = engine_of(&county);
    let mut uelzen = holding(UELZEN, head(&county));
    let is_caught_up = |all: &Outputs| all.iter().any(|output| matches!(output, Output::CaughtUp));
    let greeting = outputs(
        &mut coesfeld,
        Input::Connected {
            peer: UELZEN,
            outbound: true,
        },
    );
    let list = exchange(&mut coesfeld, &greeting, &mut uelzen);
    let pull = exchange(&mut coesfeld, &list, &mut uelzen);
    assert!(![greeting, list, pull].iter().any(is_caught_up));
    let outcome = StoreOutcome::Stored(head(&county).clone());
    assert!(is_caught_up(&outputs(
        &mut coesfeld,
        Input::Stored {
            publisher: county.publisher(),
            outcome
        }
    )));
}
