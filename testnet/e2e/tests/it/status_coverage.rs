//! Checks that no `status` field or metric is stuck at a constant value.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use serde_json::Value;

use crate::health::enable_metrics;
use crate::portals::get;
use crate::town::{Node, Town, service, wait_for};

/// Prefixes of the fields and metrics that this test does not expect to change.
const UNCHANGED: &[&str] = &[
    // Fixed by the build.
    "version",
    "revision",
    "store.format",
    "kreisnetz_build_info",
    // Needs more than 120 nodes; see `protocol/net/src/tests/limiting.rs`.
    "traffic.turned_away",
    "kreisnetz_turned_away_total",
    // Fixed by the identity and the charter.
    "publisher.",
    "network.",
    "keys.check_digits",
    // Tested in `syncing`.
    "reader",
    // Tested in `recovery`.
    "keys.moved",
    "keys.foreign_heads.",
    // Tested in `admission`.
    "members.lapsed",
    "members.vouches",
    // Tested in `administration`.
    "peers.cut_off",
    // Tested in `durability`.
    "files.",
    "members.silent",
    "kreisnetz_file_sets",
    "kreisnetz_repairs",
    "kreisnetz_silent_member",
    // Tested in `kreisnetz-net`.
    "traffic.bans",
    "traffic.rejections",
    "kreisnetz_bans",
    "kreisnetz_rejections",
    // Tested in `health`.
    "kreisnetz_check{",
    "kreisnetz_ready",
];

const BACKUPS: (&str, &str) = ("KREISNETZ_BACKUP__DIR", "backups");

/// Observed values of each field or metric.
#[derive(Default)]
struct Observed(BTreeMap<String, BTreeSet<String>>);

impl Observed {
    fn add(&mut self, name: &str, value: &Value) {
        match value.as_object() {
            // Its keys are publishers, not fields.
            Some(revisions) if name == "replica.revisions" => {
                for revision in revisions.values() {
                    self.add("replica.revisions.*", revision);
                }
            }
            Some(fields) => fields.iter().for_each(|(field, value)| {
                self.add(format!("{name}.{field}").trim_start_matches('.'), value);
            }),
            None => {
                let values = self.0.entry(name.to_owned()).or_default();
                values.insert(value.to_string());
            }
        }
    }

    /// Records the status and the metrics, and returns the status.
    fn sample(&mut self, node: &Node, port: u16) -> Value {
        let status = node.line("status --json").json()["data"].take();
        self.add("", &status);
        let (_, _, metrics) = get(port, "/metrics", &[]);
        for line in metrics.lines().filter(|line| !line.starts_with('#')) {
            let (name, value) = line.rsplit_once(' ').unwrap();
            self.add(name, &value.into());
        }
        status
    }

    fn constants(&self) -> Vec<String> {
        let is_exempt = |name: &str| UNCHANGED.iter().any(|exempt| name.starts_with(exempt));
        self.0
            .iter()
            .filter(|(name, values)| values.len() < 2 && !is_exempt(name))
            .map(|(name, _)| name.clone())
            .collect()
    }
}

/// Starts a node that impersonates a county. Returns its publisher ID and peer ID.
fn start_impostor(town: &Town, node: &mut Node) -> (String, String) {
    let made = node.init("03360", &town.folder().join("charter.cbor"));
    let made = made.ok().json();
    node.listen();
    node.start();
    node.wait_ready();
    node.publish();
    let text = |pointer| made.pointer(pointer).unwrap().as_str().unwrap().to_owned();
    (text("/data/publisher/id"), text("/data/peer_id"))
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn status_fields_and_metrics_are_not_hardcoded() {
    let mut town = Town::founded(3);
    let port = enable_metrics(&town.nodes[1]);
    town.nodes[1].start_with(&[BACKUPS]);
    town.nodes[1].wait_ready();
    let mut seen = Observed::default();
    seen.sample(&town.nodes[1], port);

    town.nodes[0].start();
    town.nodes[2].start();
    let (uelzen, node) = (&town.nodes[0], &town.nodes[1]);
    uelzen.wait_ready();
    node.wait_peers(1);
    let long = service("Räume").replace("Gemeinden", &"Ein langer Satz. ".repeat(200));
    (0..30).for_each(|number| node.write_draft(&format!("raeume-{number}"), &long));
    node.publish();
    wait_for("the entries", || !uelzen.search("Räume").is_empty());
    uelzen.line("adopt luechow-dannenberg/raeume-0 --yes").ok();
    fs::create_dir(node.home.join("backups")).unwrap();
    node.run(&[
        "backup",
        "create",
        node.home.join("backups").to_str().unwrap(),
    ])
    .ok();
    let proposals = node.home.join("proposals/waiting");
    fs::create_dir_all(&proposals).unwrap();
    fs::write(
        proposals.join("0123456789abcdef.json"),
        r#"{"summary": {}}"#,
    )
    .unwrap();

    let mut elsewhere = Town::unfounded(1);
    let (id, peer) = start_impostor(&town, &mut elsewhere.nodes[0]);
    wait_for("the impostor's identity", || {
        node.run(&["trust", &id]).code == 0
    });
    let mut wait_members = |field: &str, count: u64| {
        wait_for(field, || seen.sample(node, port)["members"][field] == count);
    };
    wait_members("pending", 1);
    for trustee in &town.nodes[1..] {
        wait_for("the vouch", || {
            trustee.run(&["vouch", &id, "--yes"]).code == 0
        });
    }
    wait_members("disputed", 1);
    wait_members("pending", 0);
    node.run(&["trust", &id, "--block", "--yes"]).ok();
    wait_members("disputed", 0);
    let founder = uelzen.line("status --json").json()["data"]["publisher"]["id"].take();
    node.run(&["trust", founder.as_str().unwrap(), "--block"])
        .ok();
    wait_members("admitted", 2);
    node.run(&["trust", founder.as_str().unwrap(), "--forget"])
        .ok();

    let node = &mut town.nodes[1];
    node.stop();
    node.recover(&[]).ok();
    let address = format!("/ip4/127.0.0.1/tcp/{}/p2p/{peer}", elsewhere.nodes[0].port);
    node.start_with(&[
        BACKUPS,
        ("KREISNETZ_NETWORK__BOOTSTRAP", &address),
        ("KREISNETZ_ASSETS__FREE_MIN", "1000TiB"),
    ]);
    node.wait_ready();
    node.wait_peers(1);
    node.write_draft("rufbus", &service("Rufbus"));
    node.publish();
    wait_for("every field and metric to change", || {
        seen.sample(node, port);
        let constants = seen.constants();
        println!("still constant: {constants:?}");
        constants.is_empty()
    });
}
