//! A member runs a future protocol version, and a guest pretends to do so.
//!
//! Checks that the node does not penalize either peer, and that the member's entries are
//! searchable. `upgrade_needed` must not be reported until the node has to skip a member's data.

use std::io;
use std::sync::Arc;

use ciborium::Value;
use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measurement::Measurement;
use kreisnetz_testnet::node::Node;

use super::downloads::TIMEOUT;
use super::foreign::catalog::{Catalog, Entry};
use super::foreign::files::{Asset, node_entry};
use super::foreign::gossip::{Gossip, Topic};
use super::foreign::sync::{self, Handler};
use super::foreign::{Connection, Id, Publisher, Target, Visitor, cbor};
use super::stage::{Count, Stage};
use super::victims::{Victims, network_id};

const UNKNOWN_TYPE: u64 = 99;
/// Search term used in every title.
const WORD: &str = "Zeitmaschine";
const READABLE: [&str; 3] = ["plan", "tabelle", "vorlage"];

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let member = Publisher::extended(network_id(), "future");
    let others = ["version 2", "ML-DSA"].map(|name| Publisher::new(network_id(), name));
    let mut victims = Victims::found(
        stage,
        &[&others[..], std::slice::from_ref(&member)].concat(),
    )?;
    victims.run()?;
    let network = &victims.network;
    let nodes: Vec<_> = network
        .testnet
        .nodes
        .iter()
        .map(|node| network.node(node))
        .collect();
    let target = victims.target(0);
    let members = member_count(&nodes[0])?;
    let unreadable = [
        others[0].head_of_version_2(),
        others[1].head_of_another_algorithm(),
    ];
    let unreadable: Vec<_> = others.into_iter().zip(unreadable).collect();

    let guest = Peer::new(Visitor::hostile(1), unreadable.clone());
    let (guest_connection, _gossip) = stage.wait(guest.visit(&target))?;
    guest.pulls.wait_for(2, TIMEOUT);

    let assets = READABLE.map(|slug| {
        let mut asset = Asset::new(slug);
        asset.is_extended = true;
        asset.licence = "EUPL-9.0";
        asset
    });
    let own_node = Visitor::hostile(0);
    let mut entries = vec![edited(node_entry(&member, &own_node), [])];
    entries.extend(readable_entries(&assets));
    let mut peer = Peer::new(own_node.clone(), Vec::new());
    let first = peer.publish(&target, &member, None, &entries, &assets);
    let connection = stage.wait(peer.visit(&target))?;

    let mut warned_early = 0;
    for node in &nodes {
        wait_for_hits(node)?;
        let status = node.json(&["status"], TIMEOUT)?;
        if upgrade_needed(&status).is_some() {
            warned_early += 1;
        }
    }

    // The other keepers get the files from the first one.
    for asset in &assets {
        let reference = format!("{}/{}", hex::encode(member.id), asset.slug);
        nodes[0].poll_until(&["show", &reference], TIMEOUT, |_| {
            expect(asset.requests() > 0, "no keeper has fetched the file")
        })?;
    }
    let mut points = offence_points(&nodes)?;
    drop(connection);

    entries.extend([
        edited(Asset::new("zusatz").entry(), [("crit", texts("later"))]),
        edited(Asset::new("zweite-fassung").entry(), [("v", 2.into())]),
    ]);
    let mut peer = Peer::new(own_node, unreadable);
    peer.publish(&target, &member, Some(first), &entries, &assets);
    let _connection = stage.wait(peer.visit(&target))?;

    // Only the first node is offered the unreadable heads.
    for (node, catalogs) in nodes.iter().zip([2, 0, 0]) {
        let counts = format!("), catalogs or charters left out: {catalogs}");
        node.poll_until(&["status", "--lang", "en"], TIMEOUT, |status| {
            let message = upgrade_needed(status).unwrap_or_default();
            expect(
                message.contains("entries left out: 2 (from ")
                    && message.ends_with(&counts)
                    && status["state"] == "ready",
                &format!("upgrade_needed: {message}"),
            )
        })?;
        wait_for_hits(node)?;
    }
    points += offence_points(&nodes)?;
    let lapsed = members.saturating_sub(member_count(&nodes[0])?);

    // Control case: a malformed request must be penalized, which shows that penalties are visible.
    stage.wait(guest_connection.ask(b"malformed"))?;
    let control = offence_points(&nodes)?;

    Ok(vec![
        Measurement::at_most("offence points", points, 0),
        Measurement::non_zero("points for a malformed request", control),
        Measurement::non_zero("members", members),
        Measurement::at_most("members lost", lapsed, 0),
        Measurement::at_most("warnings while nothing was left out", warned_early, 0),
        Measurement::non_zero("unreadable heads pulled", guest.pulls.get()),
        Measurement::at_most("pulled in all", guest.pulls.get() + peer.pulls.get(), 2),
    ])
}

/// Builds three entries and two releases as a future version might write them. Current nodes must be
/// able to read them all.
fn readable_entries([plan, table, template]: &[Asset; 3]) -> [Entry; 5] {
    let kind = "time-table";
    let link = cbor::map([("rel", "portal".into()), ("url", "javascript:x".into())]);
    let summary = cbor::map([("tlh", "poH jan".into())]);
    [
        Entry {
            kind,
            ..edited(
                plan.entry(),
                [("kind", kind.into()), ("body", cbor::extend(plan.files()))],
            )
        },
        edited(
            table.entry(),
            [
                ("tasks", texts("time-travel")),
                ("state", "archived".into()),
                ("summary", summary),
                ("crit", texts("title")),
            ],
        ),
        edited(table.release(), []),
        edited(
            template.entry(),
            [("links", vec![link].into()), ("keywords", 7.into())],
        ),
        edited(template.release(), []),
    ]
}

/// Returns `entry` with unknown fields added and with the given `fields` replaced.
fn edited<const N: usize>(entry: Entry, fields: [(&str, Value); N]) -> Entry {
    let mut root = cbor::decode(&entry.bytes);
    for (key, value) in root.as_map_mut().into_iter().flatten() {
        match key.as_text() {
            Some("body") => *value = cbor::extend(value.clone()),
            Some("title") if entry.kind != "node" => *value = cbor::map([("de", WORD.into())]),
            _ => {}
        }
    }
    let set = |root, (key, value)| cbor::with(root, key, value);
    let bytes = cbor::encode(&fields.into_iter().fold(cbor::extend(root), set));
    Entry { bytes, ..entry }
}

fn texts(only: &str) -> Value {
    vec![Value::from(only)].into()
}

/// A peer that adds unknown elements to every message.
struct Peer {
    visitor: Visitor,
    /// Publishers with heads that cannot be read.
    unreadable: Vec<(Publisher, Vec<u8>)>,
    /// Number of requests for the unreadable heads.
    pulls: Count,
    /// The signed head of the peer's own catalog, and the handler that serves it.
    own: Option<(Vec<u8>, Handler)>,
}

impl Peer {
    fn new(visitor: Visitor, unreadable: Vec<(Publisher, Vec<u8>)>) -> Self {
        Self {
            visitor,
            unreadable,
            pulls: Count::default(),
            own: None,
        }
    }

    /// Signs and serves a catalog for `member`, and returns the digest of the new head. `prev` is
    /// `None` for the first version. For the second version, it is the digest of the first head.
    fn publish(
        &mut self,
        target: &Target,
        member: &Publisher,
        prev: Option<Id>,
        entries: &[Entry],
        assets: &[Asset],
    ) -> Id {
        let count = entries.len() as u64;
        let entries = entries.to_vec();
        let assets = assets.to_vec();
        let entry = move |number| entries[number as usize].clone();
        let catalog = Catalog::with_leaves(count, entry, cbor::extend);
        let seq = if prev.is_some() { 2 } else { 1 };
        let head = member.extended_head(seq, prev, catalog.summary);

        let id = member.id;
        let catalog = catalog.served_under(head.clone(), target, member);
        let handler: Handler = Arc::new(move |kind, body| {
            match assets
                .iter()
                .find_map(|asset| asset.respond(&id, kind, body))
            {
                Some(mut frames) => {
                    frames[0] = cbor::encode(&cbor::extend(cbor::decode(&frames[0])));
                    Box::new(frames.into_iter())
                }
                None => extended(catalog(kind, body)),
            }
        });

        let digest = cbor::sha256(&head);
        self.own = Some((head, handler));
        digest
    }

    fn handler(&self, target: &Target) -> Handler {
        let unreadable = self.unreadable.clone();
        let pulls = self.pulls.clone();
        let own = self.own.clone();
        let nothing = sync::empty_node(target);

        Arc::new(move |kind, body| {
            let id = body.as_array().map_or(Some(body), |body| body.first());
            let id = id.and_then(Value::as_bytes);
            let asked = unreadable
                .iter()
                .find(|(publisher, _)| id.is_some_and(|id| *id == publisher.id));

            extended(match (kind, asked, &own) {
                (sync::FRONTIER, ..) => {
                    let item = |(publisher, head): &(Publisher, Vec<u8>)| {
                        (publisher.id, 1, cbor::sha256(head), None)
                    };
                    let mut items: Vec<_> = unreadable.iter().map(item).collect();
                    items.sort_unstable();
                    sync::frontier(items)
                }
                (sync::IDENTITY, Some((publisher, _)), _) => sync::identity(&publisher.inception),
                (sync::DELTA, Some((_, head)), _) => {
                    pulls.add(1);
                    let head = vec![cbor::bytes(head), 0.into()].into();
                    Box::new([sync::message(sync::DELTA, head), sync::end()].into_iter())
                }
                (.., Some((_, handler))) => return handler(kind, body),
                _ => nothing(kind, body),
            })
        })
    }

    /// Connects to `target` and sends it announcements, unknown messages and a handshake.
    async fn visit(&self, target: &Target) -> io::Result<(Connection, Gossip)> {
        let connection = Connection::open(target, &self.visitor, self.handler(target)).await?;
        let mut gossip = Gossip::join(&connection, &target.network).await?;
        let unknown = |bytes| sync::message(UNKNOWN_TYPE, cbor::bytes(vec![1; bytes]));
        let own = self.own.iter().map(|(head, _)| head.clone());
        let unreadable = self.unreadable.iter().map(|(_, head)| head.clone());
        for message in unreadable.chain([unknown(60_000)]).chain(own) {
            gossip.publish(Topic::Heads, &[message]).await?;
        }
        connection.ask(&unknown(3_309)).await?;
        let greeting = extend_frame(&sync::greeting(&target.network));
        match connection.ask(&greeting).await? {
            (sync::HELLO, _) => Ok((connection, gossip)),
            _ => Err(io::Error::other("the extended greeting was not understood")),
        }
    }
}

/// Extends a response with unknown frames, and appends unknown elements to its existing frames.
fn extended(frames: sync::Frames) -> sync::Frames {
    let unknown = sync::message(UNKNOWN_TYPE, "later".into());
    Box::new(frames.flat_map(move |frame| [unknown.clone(), extend_frame(&frame)]))
}

/// Appends an unknown element to a message and to each row of its body.
fn extend_frame(frame: &[u8]) -> Vec<u8> {
    let mut parts = cbor::decode(frame).into_array().unwrap_or_default();
    if let [kind, Value::Array(body)] = &mut parts[..] {
        match kind.as_integer().and_then(|kind| u64::try_from(kind).ok()) {
            // The fourth element of a greeting identifies the charter.
            Some(sync::HELLO) => body.extend([0.into(), "later".into()]),
            Some(sync::DELTA | sync::END | sync::ABSENT) => body.push("later".into()),
            Some(sync::FRONTIER) => *body = body.drain(..).map(cbor::extend).collect(),
            _ => {}
        }
    }
    cbor::encode(&cbor::extend(parts.into()))
}

fn expect(holds: bool, complaint: &str) -> Result<(), String> {
    if holds {
        Ok(())
    } else {
        Err(complaint.to_owned())
    }
}

fn wait_for_hits(node: &Node) -> Result<(), Failure> {
    Ok(node.poll_until(&["search", WORD], TIMEOUT, |found| {
        let hits = found["items"].as_array().into_iter().flatten();
        let mut slugs: Vec<_> = hits
            .filter_map(|hit| hit["ref"].as_str()?.rsplit('/').next())
            .collect();
        slugs.sort_unstable();
        expect(slugs == READABLE, &format!("found {slugs:?}"))
    })?)
}

/// Returns the message of the `upgrade_needed` health check, or `None` if the check passes.
fn upgrade_needed(status: &serde_json::Value) -> Option<&str> {
    let mut checks = status["checks"].as_array()?.iter();
    let check = checks.find(|check| check["id"] == "upgrade_needed" && check["level"] != "ok")?;
    check["message"].as_str()
}

fn member_count(node: &Node) -> Result<u64, Failure> {
    let status = node.json(&["status"], TIMEOUT)?;
    Ok(status["members"]["admitted"].as_u64().unwrap_or_default())
}

fn offence_points(nodes: &[Node]) -> Result<u64, Failure> {
    let mut points = 0;
    for node in nodes {
        let peers = node.json(&["peers"], TIMEOUT)?;
        let peers = peers["items"].as_array().into_iter().flatten();
        points += peers
            .filter_map(|peer| peer["offence_points"].as_u64())
            .sum::<u64>();
    }
    Ok(points)
}
