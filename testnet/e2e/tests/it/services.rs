//! A county joins the service of another.

use crate::software::assert_says;
use crate::town::{Town, service, wait_for};

const TERMS: &str =
    "joinable = true\nconditions = \"Zweckvereinbarung\"\ncosts = { yearly = 2400 }\n";

#[test]
fn operator_hears_of_interest_and_lists_who_takes_part() {
    let town = Town::started(2);
    let [operator, other] = &town.nodes[..] else {
        unreachable!()
    };
    operator.write_draft("eigen", &service("Nur für uns"));
    operator.write_draft("raeume", &(TERMS.to_owned() + &service("Räume")));
    operator.publish();
    other.wait_title("uelzen/raeume", "Räume");

    let found = other
        .run(&["search", "--where", "availability=joinable", "--json"])
        .json();
    assert_eq!(found["data"]["total"], 1);
    assert_eq!(found["data"]["items"][0]["adopters"]["in_use"], 0);
    assert_says(
        &other.run(&["show", "uelzen/raeume"]),
        &["service to join", "Zweckvereinbarung", "2,400"],
    );

    other.run(&["adopt", "uelzen/raeume", "--yes"]).ok();
    wait_for("the message", || {
        operator.run(&["inbox", "--json"]).json()["data"]["items"][0]["stage"] == "interest"
    });
    other
        .run(&["adopt", "uelzen/raeume", "--stage", "operation", "--yes"])
        .ok();
    wait_for("the participant", || {
        operator.run(&["show", "raeume", "--json"]).json()["data"]["used_by"][0]
            == "Lüchow-Dannenberg"
    });
}
