//! The example of the network crate replicates a network without any part of the application.

use std::io::{BufRead, BufReader};

use crate::town::{STALL_TIMEOUT, Town};

#[allow(dead_code, reason = "its `main` is not called")]
#[path = "../../../../protocol/net/examples/follow.rs"]
mod example;

#[test]
fn example_prints_each_change() {
    let mut town = Town::started(1);
    town.nodes[0].publish_service("rufbus", "Rufbus");
    let invitation = town.nodes[0].data("invite")["invitation"].take();

    let (output, mut input) = std::io::pipe().unwrap();
    let runtime = tokio::runtime::Runtime::new().unwrap();
    runtime.spawn(async move {
        let stopped = example::follow(invitation.as_str().unwrap(), &mut input).await;
        panic!("{stopped:?}");
    });
    let (sender, lines) = std::sync::mpsc::channel();
    std::thread::spawn(move || {
        BufReader::new(output)
            .lines()
            .try_for_each(|line| sender.send(line.unwrap()))
    });
    let expect = |line: &str| while lines.recv_timeout(STALL_TIMEOUT).unwrap() != line {};

    expect("Landkreis Uelzen\tservice\trufbus\tRufbus");
    town.nodes[0].publish_service("rufbus", "Neuer Rufbus");
    expect("Landkreis Uelzen\tservice\trufbus\tNeuer Rufbus");
    town.nodes[0].withdraw("rufbus", "mistake");
    expect("Landkreis Uelzen\tservice\trufbus\t(withdrawn)");

    // The follower learns of a new member from a vouch.
    town.join("03351", "celle");
    let [uelzen, celle] = &town.nodes[..] else {
        unreachable!()
    };
    celle.publish_service("dorfladen", "Dorfladen");
    uelzen.wait("pending", |pending| pending["items"][0].is_object());
    uelzen.line("vouch celle --yes").ok();
    expect("Landkreis Celle\tservice\tdorfladen\tDorfladen");
}
