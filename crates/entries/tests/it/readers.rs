//! Tests for reading entries received from other publishers.

use jiff::civil::date;
use kreisnetz_entries::ENTRY_BYTES_MAX;
use kreisnetz_entries::entry::{
    Conformance, Entry, EntryParseError, SanitisedEntry, Status, Writer,
};
use kreisnetz_entries::schema::ValidationContext;
use kreisnetz_entries::tree::{Tree, TreeMap};
use kreisnetz_identity::Class;
use proptest::prelude::*;

use crate::examples::{ADOPTION, ASSET, COUNTY, NODE, SERVICE};
use crate::support::{Author, county, id_of};

fn entries() -> Vec<Entry> {
    let publish =
        |author: &Author, slug: &str, toml: &str| author.publish(slug, toml).entry().clone();
    vec![
        publish(&county("uelzen"), "county", COUNTY),
        publish(&county("coesfeld"), "node", NODE),
        publish(&county("bernkastel-wittlich"), "landraeume", SERVICE),
        publish(&county("uelzen"), "kuubu", ASSET),
        publish(&county("luechow-dannenberg"), "nachnutzung-kuubu", ADOPTION),
    ]
}

/// Returns a modified copy of `entry` without validating it.
fn forged(entry: &Entry, change: impl FnOnce(&mut TreeMap)) -> Entry {
    let mut root = entry.root().clone();
    change(&mut root);
    Entry::parse(&Tree::Map(root).encode()).unwrap()
}

fn body(root: &mut TreeMap) -> &mut TreeMap {
    match root.get_mut("body") {
        Some(Tree::Map(body)) => body,
        other => panic!("expected a body, got {other:?}"),
    }
}

fn reasons(entry: &Entry) -> Vec<(&'static str, String)> {
    match entry.conformance() {
        Conformance::Nonconforming(issues) => issues
            .iter()
            .map(|issue| (issue.slug(), issue.path().to_string()))
            .collect(),
        other => panic!("expected a nonconforming entry, got {other:?}"),
    }
}

#[test]
fn skips_unknown_kinds_and_versions() {
    let [entry, ..] = &entries()[..] else {
        unreachable!()
    };
    for kind in ["something-new", "karte", "something-newer"] {
        let other = forged(entry, |root| drop(root.insert("kind", Tree::from(kind))));
        assert_eq!(
            (other.conformance(), other.kind(), other.kind_name()),
            (Conformance::UnknownKind, None, kind)
        );
    }
    let newer = forged(entry, |root| drop(root.insert("v", Tree::Uint(2))));
    assert_eq!(
        (
            newer.conformance(),
            newer.version(),
            newer.county().is_none()
        ),
        (Conformance::NewerVersion, 2, true)
    );
}

#[test]
fn reports_why_an_entry_is_invalid() {
    let all = entries();
    let unknown = forged(&all[0], |root| drop(root.insert("titel", Tree::from("x"))));
    assert_eq!(
        reasons(&unknown),
        [("unknown_key_nearest", "titel".to_owned())]
    );
    let inside = forged(&all[4], |root| {
        drop(body(root).insert("adopter", Tree::from("x")))
    });
    assert_eq!(reasons(&inside), [("unknown_key", "adopter".to_owned())]);
    let missing = forged(&all[3], |root| drop(root.remove("title")));
    assert_eq!(reasons(&missing), [("missing", "title".to_owned())]);
    let bidi = forged(&all[3], |root| {
        root.insert(
            "title",
            Tree::Map([("de", Tree::from("abc\u{202e}def"))].into_iter().collect()),
        );
    });
    assert_eq!(reasons(&bidi), [("text_character", "title.de".to_owned())]);
    let decomposed = forged(&all[3], |root| {
        root.insert(
            "title",
            Tree::Map([("de", Tree::from("Ka\u{308}se"))].into_iter().collect()),
        );
    });
    assert_eq!(
        reasons(&decomposed),
        [("text_not_normalised", "title.de".to_owned())]
    );
    let bare = forged(&all[3], |root| {
        drop(root.insert("title", Tree::from("kuubu")))
    });
    assert_eq!(
        reasons(&bare)[0].0,
        "wrong_type",
        "encoded text must be a language map"
    );

    let case = forged(&all[3], |root| {
        drop(body(root).insert("licence", Tree::from("eupl-1.2")))
    });
    assert_eq!(reasons(&case), [("spdx_case", "licence".to_owned())]);
    let unsafe_path = forged(&all[3], |root| {
        let file: TreeMap = [("path", Tree::from("../x")), ("role", Tree::from("main"))]
            .into_iter()
            .collect();
        body(root).insert("files", Tree::List(vec![Tree::Map(file)]));
    });
    assert_eq!(
        reasons(&unsafe_path),
        [("bad_path", "files[0].path".to_owned())]
    );
    let order = forged(&all[4], |root| {
        drop(root.insert("issued", Tree::from("2026-11-24")))
    });
    assert_eq!(
        reasons(&order),
        [("issued_after_modified", "issued".to_owned())]
    );
}

#[test]
fn validation_ignores_current_date() {
    let mut author = county("luechow-dannenberg");
    author.today = date(2090, 1, 1);
    let toml = ADOPTION.replace("2026-09-01", "2090-01-02");
    assert_eq!(
        author
            .publish("nachnutzung-kuubu", &toml)
            .entry()
            .conformance(),
        Conformance::Conforming
    );
    let claimed = forged(&entries()[4], |root| {
        drop(body(root).insert("since", Tree::from("2026-11-25")))
    });
    assert_eq!(
        reasons(&claimed),
        [("date_in_future", "since".to_owned())],
        "two days after `modified`"
    );
}

#[test]
fn entry_is_validated_against_its_author() {
    let all = entries();
    let violations = |entry: &Entry, writer: &Writer| match entry
        .conformance_with(ValidationContext::default().with_author(writer))
    {
        Conformance::Nonconforming(issues) => issues
            .iter()
            .map(kreisnetz_entries::schema::Issue::slug)
            .collect(),
        _ => Vec::new(),
    };
    let uelzen = county("uelzen").writer;
    assert_eq!(
        violations(&all[4], &uelzen),
        ["own_entry"],
        "self-adoption is invalid"
    );
    assert_eq!(
        violations(
            &all[4],
            &Writer::new(id_of("institut"), Class::Partner, None)
        ),
        ["kind_not_for_class"]
    );

    assert_eq!(violations(&all[0], &uelzen), Vec::<&str>::new());
}

#[test]
fn rejects_malformed_entries() {
    let entry = &entries()[0];
    let tree = |change: &dyn Fn(&mut TreeMap)| {
        let mut root = entry.root().clone();
        change(&mut root);
        Entry::parse(&Tree::Map(root).encode())
    };
    assert_eq!(
        tree(&|root| drop(root.remove("v"))),
        Err(EntryParseError::Envelope("v"))
    );
    assert_eq!(
        tree(&|root| drop(root.insert("v", Tree::Uint(0)))),
        Err(EntryParseError::Envelope("v"))
    );
    assert_eq!(
        tree(&|root| drop(root.insert("slug", Tree::from("Ä")))),
        Err(EntryParseError::Envelope("slug"))
    );
    assert_eq!(
        tree(&|root| drop(root.insert("kind", Tree::Uint(1)))),
        Err(EntryParseError::Envelope("kind"))
    );
    assert_eq!(
        Entry::parse(&Tree::Uint(1).encode()),
        Err(EntryParseError::NotAMap)
    );
    assert!(matches!(
        Entry::parse(&[]),
        Err(EntryParseError::Encoding(_))
    ));
    let filled = |length: usize| tree(&|root| drop(root.insert("x", Tree::Bytes(vec![1; length]))));
    let remaining = ENTRY_BYTES_MAX - entry.bytes().len() - 5;
    assert!(filled(remaining).is_ok(), "32 KiB exactly");
    assert!(matches!(
        filled(remaining + 1),
        Err(EntryParseError::Encoding(_))
    ));
}

fn read(entry: Entry) -> SanitisedEntry {
    entry.read(&county("uelzen").writer)
}

fn asset_with(change: impl FnOnce(&mut TreeMap)) -> SanitisedEntry {
    read(forged(&entries()[3], change))
}

fn table<const N: usize>(fields: [(&str, Tree); N]) -> Tree {
    Tree::Map(fields.into_iter().collect())
}

fn list<const N: usize>(texts: [&str; N]) -> Tree {
    Tree::List(texts.map(Tree::from).into())
}

fn hidden(reading: &SanitisedEntry) -> Vec<String> {
    assert!(reading.status.is_readable(), "{:?}", reading.status);
    let issues = reading.status.issues().iter();
    issues.map(|issue| issue.path().to_string()).collect()
}

#[test]
fn unknown_fields_are_dropped() {
    let reading = asset_with(|root| {
        // A body key in the envelope, and an envelope key in the body.
        root.insert("licence", Tree::Uint(1));
        body(root).insert("title", Tree::Uint(1));
        let Some(Tree::Map(maintenance)) = body(root).get_mut("maintenance") else {
            panic!("no maintenance")
        };
        maintenance.insert("new", "x".into());
    });
    assert!(hidden(&reading).is_empty());
    assert_eq!(reading.entry.root(), entries()[3].root());
}

#[test]
fn unknown_fields_may_have_any_value() {
    let entry = &entries()[3];
    // Prepend the pairs `0: []` and `-1: 1("")` to the CBOR map. Integer keys sort before text
    // keys.
    let pairs = [entry.bytes()[0] + 2, 0x00, 0x80, 0x20, 0xc1, 0x60];
    let bytes = [&pairs[..], &entry.bytes()[1..]].concat();
    assert_eq!(Entry::parse(&bytes).unwrap().root(), entry.root());
}

#[test]
fn preserves_unrecognised_field_values() {
    let reading = asset_with(|root| {
        root.insert("title", table([("tlh", "qaStaH".into())]));
        root.insert("tasks", list(["space"]));
        body(root).insert("state", "archived".into());
        body(root).insert("licence", "EUPL-9.0".into());
    });
    assert!(hidden(&reading).is_empty());
    let entry = &reading.entry;
    assert_eq!(entry.title().unwrap().best("de"), Some(("tlh", "qaStaH")));
    assert_eq!(entry.tasks().collect::<Vec<_>>(), ["space"]);
    assert_eq!(entry.state(), None);
    assert_eq!(entry.asset().unwrap().licence(), Some("EUPL-9.0"));
}

#[test]
fn invalid_optional_value_is_hidden() {
    let link = |url: &str| table([("rel", "new".into()), ("url", url.into())]);
    let reading = asset_with(|root| {
        let links = ["javascript:x", "https://example.org/", "ftp://example.org/"];
        root.insert("links", Tree::List(links.map(link).into()));
        root.insert("tasks", list(["a\u{202e}b", "rufbus", "<b>"]));
        body(root).insert("version", Tree::Uint(3));
    });
    assert_eq!(hidden(&reading).len(), 5);
    let entry = &reading.entry;
    let links: Vec<_> = entry.links().map(|link| link.url()).collect();
    assert_eq!(links, [Some("https://example.org/")]);
    assert_eq!(entry.tasks().collect::<Vec<_>>(), ["rufbus"]);
    assert_eq!(entry.content_version(), None);
    assert!(entry.manifest().is_some());
}

#[test]
fn bad_required_value_invalidates_entry() {
    let unsafe_title = table([("de", "a\u{202e}b".into())]);
    let reading = asset_with(|root| drop(root.insert("title", unsafe_title)));
    assert!(matches!(reading.status, Status::Invalid(_)));
    assert!(reading.entry.title().is_none());
    assert!(
        !read(entries()[4].clone()).status.is_readable(),
        "adopts itself"
    );
}

#[test]
fn received_entries_are_validated_leniently() {
    let entry = forged(&entries()[0], |root| {
        // Only authors must supply the manifest of their files.
        let file = table([("path", "wappen.png".into()), ("role", "logo".into())]);
        body(root).insert("files", Tree::List(vec![file]));
        body(root).insert("short_name", "renamed".into());
        body(root).insert("level", "city".into());
    });
    assert!(reasons(&entry).len() >= 3);
    assert!(hidden(&read(entry)).is_empty());
}

#[test]
fn reads_common_fields_of_unknown_kinds() {
    let SanitisedEntry { entry, status } =
        asset_with(|root| drop(root.insert("kind", "new".into())));
    assert!(status.is_readable());
    assert!(entry.title().is_some() && entry.summary().is_some() && entry.manifest().is_some());
    assert_eq!(entry.body().unwrap().len(), 1);
}

#[test]
fn unknown_critical_data_requires_software_upgrade() {
    for (key, value, needs_upgrade) in [
        ("crit", list(["licence", "title"]), false),
        ("crit", list(["licence", "new"]), true),
        ("crit", list(["state"]), true),
        ("crit", "licence".into(), true),
        ("v", Tree::Uint(2), true),
    ] {
        let reading = asset_with(|root| {
            root.insert("state", "archived".into());
            root.insert(key, value.clone());
        });
        assert_eq!(
            reading.status == Status::NeedsUpgrade,
            needs_upgrade,
            "{value:?}"
        );
        assert_eq!(reading.entry.asset().is_none(), needs_upgrade);
        assert!(reading.entry.manifest().is_some());
    }
}

proptest! {
    #[test]
    fn sanitising_an_entry_is_idempotent(which in 0_usize..4, at in any::<prop::sample::Index>(), with in 0_u8..128) {
        let mut bytes = entries()[which].bytes().to_vec();
        let at = at.index(bytes.len());
        bytes[at] = with;
        if let Ok(SanitisedEntry { entry, status: Status::Readable { .. } }) = Entry::parse(&bytes).map(read) {
            let again = read(entry.clone());
            prop_assert_eq!(again, SanitisedEntry { entry, status: Status::Readable { hidden: Vec::new() } });
        }
    }

    #[test]
    fn mutated_bytes_do_not_panic(which in 0_usize..5, at in any::<prop::sample::Index>(), with in any::<u8>()) {
        let entry = &entries()[which];
        let mut bytes = entry.bytes().to_vec();
        let at = at.index(bytes.len());
        bytes[at] = with;
        if let Ok(changed) = Entry::parse(&bytes) {
            prop_assert_eq!(changed.bytes(), &bytes[..]);
            let _ = changed.conformance();
            let _ = (changed.adoption().map(|view| view.since()), changed.costs().map(|costs| costs.yearly()));
        }
    }

    #[test]
    fn rejects_truncated_or_extended_bytes(which in 0_usize..5, at in any::<prop::sample::Index>()) {
        let bytes = entries()[which].bytes().to_vec();
        prop_assert!(Entry::parse(&bytes[..at.index(bytes.len())]).is_err());
        prop_assert!(Entry::parse(&[&bytes[..], &[0]].concat()).is_err());
    }
}
