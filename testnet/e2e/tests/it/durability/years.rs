//! Years pass, in which nodes leave, join and have their files damaged.

use super::{BYTES, GROUP_BYTES, damage, fails, is_intact, publish, start, stop, stored};
use crate::town::{Node, Town, random_below, wait_for};

/// The sizes that identify the published files.
const FILES: [usize; 3] = [BYTES, BYTES + 1, BYTES + 2];
const QUARTERS: usize = 12;
const QUARTER_DAYS: u32 = 91;
const NEWCOMERS: [(&str, &str); 3] = [("03351", "celle"), ("01057", "ploen"), ("06631", "fulda")];

fn copies(nodes: &[Node], bytes: usize) -> usize {
    nodes.iter().filter(|node| is_intact(node, bytes)).count()
}

/// Waits until every node has an intact copy of each file.
fn wait_healed(nodes: &[Node]) {
    for bytes in FILES {
        wait_for("the copies to return to their number", || {
            copies(nodes, bytes) == nodes.len()
        });
    }
}

/// Damages all copies of a file but one, each in its own way. Returns their number.
fn damage_copies(nodes: &[Node], bytes: usize, random: &mut u64) -> usize {
    let mut holders: Vec<&Node> = nodes.iter().filter(|node| is_intact(node, bytes)).collect();
    holders.swap_remove(random_below(random, holders.len()));
    for node in &holders {
        let path = stored(node, bytes).unwrap();
        match random_below(random, 4) {
            0 => std::fs::remove_file(path).unwrap(),
            1 => std::fs::write(path, "truncated").unwrap(),
            2 => std::fs::write(path.with_extension("tree"), "").unwrap(),
            _ => damage(node, bytes, random_below(random, bytes / GROUP_BYTES)),
        }
    }
    holders.len()
}

fn admit(town: &mut Town, ags: &str, slug: &'static str) {
    town.join_with(ags, slug, |node| {
        node.set(
            "network.external",
            &format!("/ip4/127.0.0.1/tcp/{}", node.port),
        )
    });
    let (newcomer, members) = town.nodes.split_last().unwrap();
    // Only a catalog tells the others where this node is.
    newcomer.publish_service("rufbus", "Rufbus");
    let status = newcomer.status();
    let id = status["publisher"]["id"].as_str().unwrap();

    for member in members {
        wait_for("the newcomer's identity", || {
            member.run(&["trust", id]).code == 0
        });
        member.run(&["vouch", id, "--yes"]).ok();
    }
}

#[test]
#[ignore = "a long run: three years on eleven real nodes"]
fn files_outlast_their_publishers_and_keepers() {
    let mut random = std::env::var("SEED").map_or(1, |seed| seed.parse().unwrap());
    let mut town = Town::started(8);
    for (node, bytes) in town.nodes.iter().zip(FILES) {
        publish(node, "kuubu", bytes);
    }
    wait_healed(&town.nodes);

    let mut newcomers = NEWCOMERS.into_iter();
    for quarter in 1..=QUARTERS {
        // The publishers leave first, and in the end all but one newcomer.
        stop(&mut town.nodes);
        if town.nodes.len() > 1 {
            town.nodes.remove(0);
        }
        let damaged = FILES.map(|bytes| damage_copies(&town.nodes, bytes, &mut random));
        town.advance_days(QUARTER_DAYS);
        start(&mut town.nodes);
        if let Some((ags, slug)) = newcomers.next() {
            admit(&mut town, ags, slug);
        }

        wait_healed(&town.nodes);
        let healed = FILES.map(|bytes| copies(&town.nodes, bytes));
        println!(
            "quarter {quarter}: {} nodes, damaged {damaged:?}, then intact {healed:?}",
            town.nodes.len()
        );
    }

    stop(&mut town.nodes);
    damage(&town.nodes[0], BYTES, 0);
    town.advance_days(30);
    start(&mut town.nodes);
    wait_for("the notice", || fails(&town.nodes[0], "no_copy"));
}
