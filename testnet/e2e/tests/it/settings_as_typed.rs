//! Settings and names as administrators really type and save them.

use std::fs;

use crate::software::{assert_refused, assert_says};
use crate::town::Town;

#[test]
fn two_names_do_not_become_one() {
    let town = Town::founded(1);
    let node = &town.nodes[0];
    for value in ["m.muster, e.beispiel", "[m.muster]", "a;b"] {
        let refused = node.run(&["config", "set", "web.approvers", value]);
        assert_refused(&refused, &[r#"["a", "b"]"#]);
    }
    let set = node.run(&["config", "set", "web.approvers", "m.muster"]);
    assert_says(&set.ok(), &[r#"is now ["m.muster"]"#]);
}

#[test]
fn stored_doubtful_setting_is_named_but_stops_nothing() {
    let mut town = Town::founded(1);
    let node = &mut town.nodes[0];
    let path = node.home.join("config.toml");
    let clean = fs::read(&path).unwrap();

    fs::write(&path, [b"# f\xfcr alle\n", &clean[..]].concat()).unwrap();
    node.line("config check").ok();

    let added = b"\n[web]\neditors = ['m\xfcller']\napprovers = ['a, b']\n";
    fs::write(&path, [&clean[..], added].concat()).unwrap();
    let causes = ["web.editors", "UTF-8", "web.approvers"];
    assert_refused(&node.line("config check"), &causes);
    node.start();
    assert_says(&node.line("status"), &causes);
}

#[test]
fn linked_settings_stay_linked() {
    let town = Town::founded(1);
    let node = &town.nodes[0];
    let (link, kept) = (
        node.home.join("config.toml"),
        town.folder().join("gepflegt.toml"),
    );
    fs::rename(&link, &kept).unwrap();
    std::os::unix::fs::symlink(&kept, &link).unwrap();

    node.set("log.level", "warn");
    assert!(link.is_symlink());
    assert!(fs::read_to_string(&kept).unwrap().contains("\"warn\""));
}

#[test]
fn invitation_may_come_in_a_file() {
    let town = Town::started(1);
    let invitation = town.nodes[0].data("invite")["invitation"].take();
    let mail = town.folder().join("mail.txt");
    let text = format!(
        "Guten Tag,\r\n\r\n{}\r\n\r\nViele Grüße",
        invitation.as_str().unwrap()
    );
    fs::write(&mail, text).unwrap();
    town.visitor("laptop")
        .run(&["connect", mail.to_str().unwrap()])
        .ok();
}
