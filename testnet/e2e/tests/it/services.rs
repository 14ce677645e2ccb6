//! A county joins the service of another.

use crate::software::assert_says;
use crate::town::{Town, service};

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
        .line("search --where availability=joinable --json")
        .json();
    assert_eq!(found["data"]["total"], 1);
    assert_eq!(found["data"]["items"][0]["adopters"]["in_use"], 0);
    assert_says(
        &other.line("show uelzen/raeume"),
        &["service to join", "Zweckvereinbarung", "2,400"],
    );

    other.line("adopt uelzen/raeume --yes").ok();
    operator.wait("inbox", |data| data["items"][0]["stage"] == "interest");
    other
        .line("adopt uelzen/raeume --stage operation --yes")
        .ok();
    operator.wait("show raeume", |data| {
        data["used_by"][0] == "Lüchow-Dannenberg"
    });
}
