//! Every command, and the page, understands every spelling of a reference in the same way.

use crate::charter::{data, sign, start, version};
use crate::compromised_keys::{publish_asset, wait_version};
use crate::portals::get;
use crate::town::{Node, Town, free_port, wait_for};

/// The entries: live, withdrawn, erased, blocked, and of a county that is not admitted.
const ENTRIES: [(usize, &str); 5] = [
    (0, "da"),
    (0, "weg"),
    (0, "getilgt"),
    (0, "gesperrt"),
    (2, "fremd"),
];

/// What a command answers for each of the [`ENTRIES`]: "ok", or the slug of its error.
type Row = (&'static str, [&'static str; 5]);

const READ: [&str; 5] = ["ok", "withdrawn", "withdrawn", "blocked", "not_admitted"];
const BROWSING: &[Row] = &[
    ("show REF", READ),
    ("show REF --files", READ),
    ("new --answer REF", READ),
    ("compare REF uelzen/anderes", READ),
];
#[rustfmt::skip]
const EXACT: &[Row] = &[
    ("show REF --file data.txt -o - -n", READ),
    ("download REF -n", READ),
    ("adopt REF --no-files -n", READ),
    // An entry can be blocked as long as its name is in a catalog, but not twice.
    ("trust REF", ["ok", "ok", "ok", "ok", "not_admitted"]),
    ("charter propose -o - -n --block REF", ["ok", "ok", "ok", "usage", "not_admitted"]),
    ("charter propose -o - -n --unblock REF", ["usage", "usage", "usage", "ok", "usage"]),
    // Only the first entry was downloaded.
    ("resolve REF --keep -n", ["ok", "not_found", "not_found", "not_found", "not_found"]),
];
/// The owner can also recall what is no longer published.
#[rustfmt::skip]
const OWN: &[Row] = &[
    ("edit REF", ["ok", "withdrawn", "withdrawn", "blocked", "usage"]),
    ("withdraw REF --reason mistake -n", ["ok", "withdrawn", "withdrawn", "blocked", "usage"]),
    ("publish FILE --replace REF --version 2.0.0 -n", ["ok", "withdrawn", "withdrawn", "blocked", "usage"]),
    ("recall REF --reason Fehler --all -n", ["ok", "ok", "ok", "ok", "usage"]),
];
const PAGE_STATUS: [u16; 5] = [200, 410, 410, 410, 404];

/// Returns the publisher, another member with pages on `port`, and a county that is not admitted.
fn town(port: u16) -> Town {
    let mut town = Town::founded(2);
    town.nodes[1].set("web.enabled", "true");
    town.nodes[1].set("web.listen", &format!("127.0.0.1:{port}"));
    start(&mut town.nodes);
    town.join("05558", "coesfeld");
    for (index, slug) in ENTRIES.into_iter().chain([(0, "anderes")]) {
        publish_asset(&town.nodes[index], slug, "1.0.0");
    }

    let [owner, other, stranger] = &town.nodes[..] else {
        unreachable!()
    };
    wait_version(other, "uelzen/anderes", "1.0.0");
    crate::software::download(other, "uelzen/da");
    owner.withdraw("weg", "mistake");
    // The other entries have the same files, and stay.
    let erased = owner.line("withdraw getilgt --reason legal --yes");
    assert_eq!(erased.code, 3, "{erased:?}");
    wait_for("the erasure", || other.title("uelzen/getilgt").is_none());

    let file = town.folder().join("block.cbor").display().to_string();
    data(
        owner,
        &format!("charter propose -o {file} --block uelzen/gesperrt"),
    );
    sign(owner, &file);
    sign(other, &file);
    data(owner, &format!("charter take {file}"));
    for node in [owner, other] {
        wait_for("the block", || version(node) == 2);
        wait_for("the stranger", || {
            node.run(&["trust", &names(stranger)[0]]).code == 0
        });
    }
    town
}

/// Returns the exact names of a node's county, its id first.
fn names(node: &Node) -> Vec<String> {
    let publisher = &node.status()["publisher"];
    let mut names = ["id", "slug", "ags"]
        .map(|key| publisher[key].as_str().unwrap().to_owned())
        .to_vec();
    names.push(node.slug[..1].to_uppercase() + &node.slug[1..]);
    names
}

/// Returns the slug of the command's error, or "ok" if its output names the entry `slug`.
fn outcome(node: &Node, command: &str, reference: &str, slug: &str) -> String {
    let file = node.home.join("proposal.cbor");
    let text = node.home.join("neu.txt");
    std::fs::write(&text, "neu").unwrap();
    let line = command
        .replace("REF", reference)
        .replace("FILE", text.to_str().unwrap())
        .replace("-o -", &format!("-o {}", file.display()))
        + " --json";
    let output = node.run(&line.split(' ').collect::<Vec<_>>());
    // A draft is a text within the JSON, so its quotes are escaped.
    let printed = output.stdout.replace('\\', "");
    let names_entry = ["\"", "/", "-"]
        .iter()
        .any(|before| printed.contains(&format!("{before}{slug}\"")));
    match output.json()["error"]["slug"].as_str() {
        Some(error) => error.to_owned(),
        None if names_entry => "ok".to_owned(),
        None => output.stdout,
    }
}

#[test]
fn all_spellings_name_the_same_release() {
    let town = Town::started(2);
    let [owner, other] = &town.nodes[..] else {
        unreachable!()
    };
    for version in ["1.0.0", "2.0.0"] {
        publish_asset(owner, "da", version);
        wait_version(other, "uelzen/da", version);
        crate::software::download(other, "uelzen/da");
    }
    let releases = data(other, "show uelzen/da")["releases"].take();
    let [newest, id] = [0, 1].map(|index| releases[index]["release_id"].as_str().unwrap());

    for name in [
        "da@1.0.0".to_owned(),
        format!("da@{id}"),
        format!("da--{id}"),
    ] {
        for (node, command) in [
            (other, "download REF -n"),
            (other, "adopt REF --no-files -n"),
            (other, "resolve REF --keep -n"),
            (owner, "withdraw REF --reason mistake -n"),
            (owner, "recall REF --reason Fehler -n"),
        ] {
            let line = command.replace("REF", &format!("03360/{name}"));
            let mut answer = data(node, &line);
            // These fields are about the other releases.
            for field in ["offered", "offers", "recorded"] {
                answer[field].take();
            }
            let answer = answer.to_string();
            assert!(
                answer.contains(id) && !answer.contains(newest),
                "{line}: {answer}"
            );
        }
    }
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn all_spellings_name_the_same_entry() {
    let port = free_port();
    let town = town(port);
    let owner = &town.nodes[0];
    let other = &town.nodes[1];
    let mut wrong = Vec::new();
    let mut expect = |node: &Node, command: &str, reference: &str, slug: &str, expected: &str| {
        let found = outcome(node, command, reference, slug);
        if found != expected {
            wrong.push(format!(
                "{command} with {reference}: {found}, not {expected}"
            ));
        }
    };

    let mut statuses = Vec::new();
    for (column, (index, slug)) in ENTRIES.into_iter().enumerate() {
        let publisher = &town.nodes[index];
        let mut spellings: Vec<String> = names(publisher)
            .iter()
            .map(|name| format!("{name}/{slug}"))
            .collect();
        for reference in &spellings {
            let (status, ..) = get(port, &format!("/entries/{reference}"), &[]);
            statuses.push((reference.clone(), status, PAGE_STATUS[column]));
        }

        spellings.push(format!(
            "https://kreis.example/entries/{}/{slug}",
            publisher.slug
        ));
        for reference in &spellings {
            for (command, expected) in BROWSING.iter().chain(EXACT) {
                // By its id, the trustees can block an entry whose catalog they do not have.
                let is_unchecked =
                    index == 2 && command.contains("--block") && *reference == spellings[0];
                expect(
                    other,
                    command,
                    reference,
                    slug,
                    if is_unchecked { "ok" } else { expected[column] },
                );
            }
        }

        if index == 0 {
            spellings.extend([slug.to_owned(), format!("self/{slug}")]);
        }
        for reference in &spellings {
            for (command, expected) in BROWSING.iter().chain(OWN) {
                expect(owner, command, reference, slug, expected[column]);
            }
        }
    }

    for (command, _) in BROWSING {
        expect(other, command, "uelz/da", "da", "ok");
        expect(other, command, "da", "da", "ok");
    }
    for (command, _) in EXACT {
        // `--unblock` looks only among the blocked entries.
        let refusal = if command.contains("--unblock") {
            "usage"
        } else {
            "not_found"
        };
        expect(other, command, "uelz/da", "da", refusal);
        expect(other, command, "uelz/gesperrt", "gesperrt", refusal);
    }
    for (command, _) in OWN {
        expect(owner, command, "uelz/da", "da", "not_found");
    }

    statuses.retain(|(_, found, expected)| found != expected);
    assert!(
        wrong.is_empty() && statuses.is_empty(),
        "{}\n{statuses:?}",
        wrong.join("\n")
    );
}
