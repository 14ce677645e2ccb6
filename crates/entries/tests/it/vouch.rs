//! Tests for vouch entries: required fields, allowed authors and the fields used for admission.

use kreisnetz_entries::Vouch;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::tree::Tree;
use kreisnetz_identity::Class;

use crate::examples::{SERVICE, VOUCH};
use crate::support::{Author, county, edit, partner};

const SLUG: &str = "vouch-03354";

fn published(author: &Author, toml: &str) -> Entry {
    author.publish(SLUG, toml).entry().clone()
}

/// Returns the example vouch with the field `key` set to `value`.
fn with(key: &str, value: Tree, is_in_body: bool) -> Entry {
    let mut root = published(&county("uelzen"), VOUCH).root().clone();
    match root.get_mut("body") {
        Some(Tree::Map(body)) if is_in_body => body.insert(key, value),
        _ => root.insert(key, value),
    };
    Entry::parse(&Tree::Map(root).encode()).unwrap()
}

#[test]
fn parses_endorsement_from_published_entry() {
    let read = |toml: &str| Vouch::from_entry(&published(&county("uelzen"), toml));
    let id = "3e57977650fbb30dc3d9a15ca2011c45db21bb83136abdbe8c3a36c6a60e7926"
        .parse()
        .unwrap();
    let county_vouch = Some(Vouch::new(id, Class::County, "03354".parse().ok()));
    assert_eq!(read(VOUCH), county_vouch);
    assert_eq!(read(&edit(VOUCH, "class", Some("\"city\""))), county_vouch);
    let partner_draft = edit(&edit(VOUCH, "class", Some("\"partner\"")), "ags", None);
    assert_eq!(
        read(&partner_draft),
        Some(Vouch::new(id, Class::Partner, None))
    );
}

#[test]
fn parsing_ignores_unrelated_fields() {
    let expected = Vouch::from_entry(&published(&county("uelzen"), VOUCH)).unwrap();
    for entry in [
        with("v", Tree::Uint(7), false),
        with("crit", Tree::List(vec![Tree::from("scope")]), false),
        with("title", Tree::Uint(1), false),
        with("methods", Tree::from("video"), true),
        with("expires", Tree::from("2001-01-01"), true),
    ] {
        assert_eq!(Vouch::from_entry(&entry), Some(expected));
    }
}

#[test]
fn accepts_unknown_but_well_formed_county_code() {
    let read = |ags: &str| Vouch::from_entry(&with("ags", Tree::from(ags), true));
    assert_eq!(read("03999").unwrap().ags(), "03999".parse().ok());
    assert_eq!(read("17000"), None);
}

#[test]
fn only_counties_can_endorse_members() {
    partner().assert_problem(SLUG, VOUCH, "kind_not_for_class", "kind");
}

#[test]
fn ags_must_match_publisher_type() {
    for (key, value) in [("ags", None), ("class", Some("\"partner\""))] {
        county("uelzen").assert_problem(SLUG, &edit(VOUCH, key, value), "ags_length", "ags");
    }
}

#[test]
fn parsing_rejects_other_entry_kinds() {
    let service = county("bernkastel-wittlich").publish("landraeume", SERVICE);
    assert_eq!(Vouch::from_entry(service.entry()), None);
    assert_eq!(
        Vouch::from_entry(&with("kind", Tree::from("other"), false)),
        None
    );
}
