//! A name published by mistake disappears from all output immediately, and then from all disks.

pub(crate) mod following;
mod marked_word;
pub(crate) mod traces;

use std::fs;

use kreisnetz_entries::manifest::Manifest;
use traces::{contains, count_served, find_on_disk};

use crate::charter::{run_line, sign};
use crate::compromised_keys::publish_asset;
use crate::interop::curl;
use crate::portals::get;
use crate::town::{Node, Town, free_port, service, wait_for, wait_until};

/// A test asset that contains a unique name to search for.
struct MarkedAsset {
    reference: &'static str,
    name: &'static str,
    manifest: Manifest,
    /// The digests of the adopted entry, and of its list of files.
    digest: String,
    adopted_files: String,
}

const EVALUATION: &str = r#"kind = "report"
type = "evaluation"
title = "Zwischenbericht zum Portal"
about = ["uelzen/kuubu"]
"#;

/// Starts all nodes with the web interface enabled, and returns their web ports.
fn start(town: &mut Town) -> Vec<u16> {
    let mut ports = Vec::new();
    for node in &mut town.nodes {
        let port = free_port();
        let listen = format!("127.0.0.1:{port}");
        node.set("web.listen", &listen);
        node.set("web.enabled", "true");
        node.start();
        ports.push(port);
    }
    town.nodes.iter().for_each(Node::wait_ready);
    for node in &town.nodes {
        node.publish();
    }
    ports
}

impl MarkedAsset {
    /// Publishes two versions of the asset, each containing `name`.
    fn publish(
        town: &Town,
        [publisher, adopter]: [usize; 2],
        reference: &'static str,
        name: &'static str,
    ) -> Self {
        let (publisher, adopter) = (&town.nodes[publisher], &town.nodes[adopter]);
        let folder = publisher.home.join("drafts/kuubu/daten");
        fs::create_dir_all(&folder).unwrap();
        for version in ["2.0.0", "2.1.0"] {
            let content = format!("{name} hat Version {version} geprüft.");
            fs::write(folder.join(format!("{name}.txt")), content).unwrap();
            let draft = crate::assets::DRAFT
                .replace("title = \"kuubu", &format!("title = \"Portal {name}"))
                .replace("Wer etwas kann", &format!("{name} etwa"))
                .replace("2.1.0", version)
                + &format!("repository = \"https://code.example/{reference}\"\n");
            publisher.write_draft("kuubu", &draft);
            publisher.publish();
            for node in &town.nodes {
                wait_for(&format!("the file of {version} at {}", node.slug), || {
                    let files = fs::read_dir(node.home.join("blobs/files")).unwrap();
                    let content = format!("{name} hat Version {version}");
                    files.flatten().any(|file| {
                        fs::read(file.path()).is_ok_and(|bytes| contains(&bytes, &content))
                    })
                });
            }
            if version == "2.0.0" {
                adopter.run(&["adopt", reference, "--yes"]).ok();
            }
        }

        let manifest = curl(publisher, &format!("/v1/entries/{reference}/manifest"));
        let shown = adopter.data(&format!("show {reference}"));
        let adoption = adopter.data(&format!("adopt {reference} --dry-run"));
        Self {
            reference,
            name,
            manifest: Manifest::decode(&manifest).unwrap(),
            digest: shown["digest"].as_str().unwrap().to_owned(),
            adopted_files: adoption["manifest"].as_str().unwrap().to_owned(),
        }
    }

    /// Returns the commands that still reveal the erased name.
    fn leaking_commands(&self, node: &Node) -> Vec<String> {
        let name = self.name;
        let reference = self.reference;
        let county = reference.split('/').next().unwrap();
        let out = node.home.with_extension("out");
        let misspelt = format!("{}x", &name[..name.len() - 1]);
        let commands = format!(
            "search --all --json
             search {misspelt} --json
             show {reference} --all --files --versions --json
             show {reference} --diff --json
             show luechow-dannenberg/nachnutzung-kuubu --json
             show luechow-dannenberg/bericht --json
             adoptions --json
             show {reference} --all
             inbox --json
             draft list --json
             show {county}/ --json
             compare {reference} luechow-dannenberg/bericht
             search --kind asset --json
             export bundle -o OUT/bundle
             backup create OUT"
        );

        let mut found = Vec::new();
        for command in commands.lines().map(str::trim) {
            fs::create_dir_all(&out).unwrap();
            let line = command.replace("OUT", out.to_str().unwrap());
            let ran = node.run(&line.split(' ').collect::<Vec<_>>());
            assert!(
                !ran.stdout.contains("store_damaged") && ran.code != 1,
                "{command}: {ran:?}"
            );

            let written = fs::read_dir(&out).unwrap().flatten();
            let mut texts = written.map(|file| fs::read(file.path()).unwrap());
            if contains((ran.stdout + &ran.stderr).as_bytes(), name)
                || texts.any(|text| contains(&text, name))
            {
                found.push(command.to_owned());
            }
            fs::remove_dir_all(&out).unwrap();
        }
        found
    }

    /// Returns the URL paths that still reveal the erased name.
    fn leaking_responses(&self, node: &Node, port: u16) -> Vec<String> {
        let name = self.name;
        let reference = self.reference;
        let digest = &self.digest;
        let adopted_files = &self.adopted_files;
        let county = reference.split('/').next().unwrap();
        let pages = format!(
            "/ /entries /entries.json /entries?kind=adoption /entries/{reference} \
             /entries/{reference}/files /entries/luechow-dannenberg/nachnutzung-kuubu \
             /entries/luechow-dannenberg/bericht /publishers/{county} /publishers/luechow-dannenberg \
             /new /new.atom /map?ref={reference}"
        );
        let file = format!("/entries/{reference}/files/daten/{name}.txt");
        let mut found = Vec::new();
        for page in pages.split(' ').chain([file.as_str()]) {
            let (status, _, body) = get(port, page, &[]);
            assert!((200..500).contains(&status), "{page}: {status} {body}");
            // An error page may echo the requested path.
            if contains(body.as_bytes(), name) && (page != file || status == 200) {
                found.push(page.to_owned());
            }
        }
        for path in [
            format!("/v1/bytes/{digest}"),
            format!("/v1/entries/{reference}/manifest"),
            format!("/v1/entries/{reference}/manifest?manifest={adopted_files}"),
            format!("/v1/entries/{reference}/content?manifest={adopted_files}"),
        ] {
            if contains(&curl(node, &path), name) {
                found.push(path);
            }
        }
        found
    }

    #[track_caller]
    fn assert_hidden(&self, node: &Node, port: u16) {
        let found = [
            self.leaking_commands(node),
            self.leaking_responses(node, port),
        ]
        .concat();
        assert_eq!(found, [""; 0], "at {}", node.slug);
        // A throttled background task withholds the files.
        wait_for(&format!("{} to withhold the files", node.slug), || {
            count_served(node, self.reference, &self.manifest) == 0
        });
        assert_eq!(node.search(self.name), [""; 0], "at {}", node.slug);
    }

    #[track_caller]
    fn wait_deleted(&self, node: &Node) {
        wait_until(
            &format!("a clean disk at {}", node.slug),
            || {
                let found = find_on_disk(node, self.name);
                (std::cmp::Reverse(found.len()), found)
            },
            |(_, found)| found.is_empty(),
        );
    }
}

pub(crate) fn wait_error(node: &Node, reference: &str, slug: &str) {
    wait_for(&format!("{reference} as {slug} at {}", node.slug), || {
        node.run(&["show", reference, "--json"]).json()["error"]["slug"] == slug
    });
}

pub(crate) fn end_adoption(node: &Node, reference: &str) {
    node.run(&["adopt", reference, "--stage", "ended", "--yes"])
        .ok();
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn withdrawn_personal_data_is_eventually_deleted() {
    let mut town = Town::founded(3);
    let ports = start(&mut town);
    let failpoint = town.nodes[2].home.join("failpoint");
    town.nodes[2].stop();
    town.nodes[2].spawn_with(&[("KREISNETZ_TEST_KILL", failpoint.to_str().unwrap())]);
    town.nodes[2].wait_ready();
    let marked = MarkedAsset::publish(&town, [0, 1], "uelzen/kuubu", "Quirlbeck");
    let [publisher, adopter, keeper] = &town.nodes[..] else {
        panic!("three nodes")
    };
    adopter.write_draft("bericht", EVALUATION);
    adopter.publish();
    keeper.wait_title(
        "luechow-dannenberg/nachnutzung-kuubu",
        "Portal Quirlbeck in Lüchow-Dannenberg",
    );
    let before = [
        marked.leaking_commands(adopter),
        marked.leaking_responses(adopter, ports[1]),
    ]
    .concat();
    assert!(
        before.len() >= 25,
        "the probes must see the name: {before:?}"
    );
    keeper.wait_hits(marked.name, &[marked.reference]);
    let traces = find_on_disk(keeper, marked.name);
    for place in ["store.redb", "index"] {
        assert!(traces.contains(&keeper.home.join(place)), "{traces:?}");
    }
    // Stall the keeper's index.
    fs::write(&failpoint, "index-commit wait").unwrap();
    assert_eq!(
        count_served(publisher, marked.reference, &marked.manifest),
        2
    );

    let withdrawn = publisher
        .line("withdraw kuubu --reason personal-data --yes")
        .ok();
    for limit in ["backups", "exports", "saved", "slug"] {
        assert!(withdrawn.stderr.contains(limit), "{limit}: {withdrawn:?}");
    }
    for (node, port) in town.nodes.iter().zip(&ports) {
        wait_error(node, marked.reference, "withdrawn");
        marked.assert_hidden(node, *port);
    }
    let title = keeper.title("luechow-dannenberg/nachnutzung-kuubu");
    assert_eq!(title.unwrap(), "uelzen/kuubu in Lüchow-Dannenberg");
    assert!(adopter.line("inbox").ok().stdout.contains("uelzen/kuubu"));
    adopter.publish();

    // Reusing the slug must not restore the erased data.
    publisher.write_draft("kuubu", &service("Portal"));
    publisher
        .publish_draft("kuubu", &["--yes", "--allow-repeat"])
        .ok();
    for (node, port) in town.nodes.iter().zip(&ports) {
        node.wait_title(marked.reference, "Portal");
        assert_eq!(marked.leaking_responses(node, *port), [""; 0]);
        assert_eq!(count_served(node, marked.reference, &marked.manifest), 0);
    }
    fs::remove_file(failpoint).unwrap();

    town.join("08336", "loerrach");
    town.nodes[3].wait_title(marked.reference, "Portal");
    marked.wait_deleted(&town.nodes[3]);
    town.nodes.pop();

    marked.wait_deleted(&town.nodes[2]);

    // Only its administrator deletes what a county has adopted.
    let adopter = &town.nodes[1];
    assert!(adopter.failing_checks().contains(&"files_to_delete".into()));
    assert!(!find_on_disk(adopter, marked.name).is_empty());
    end_adoption(adopter, marked.reference);
    marked.wait_deleted(adopter);
    town.nodes.iter_mut().for_each(|node| _ = node.stop());
    assert_eq!(marked.leaking_commands(&town.nodes[1]), [""; 0], "stopped");
    town.advance_days(1);
    town.nodes.iter_mut().for_each(Node::start);
    for node in &town.nodes {
        marked.wait_deleted(node);
    }
}

#[test]
fn erased_document_takes_its_words_along() {
    let mut town = Town::started(2);
    let path = town.folder().join("regeln.txt");
    std::fs::write(&path, "Quirlbeck").unwrap();
    town.nodes[0]
        .run(&[
            "publish",
            path.to_str().unwrap(),
            "--summary",
            "Regeln",
            "--licence",
            "none",
            "--yes",
        ])
        .ok();
    town.nodes[1].wait_hits("Quirlbeck", &["uelzen/regeln"]);

    town.nodes[0].withdraw("regeln", "personal-data");
    town.nodes[1].wait_hits("Quirlbeck", &[]);
    for node in &mut town.nodes {
        node.stop();
        node.start();
        wait_for("the erasure", || find_on_disk(node, "Quirlbeck").is_empty());
    }
}

#[test]
fn erasure_without_a_running_node_ends_with_its_command() {
    let mut town = Town::started(1);
    let path = town.folder().join("regeln.txt");
    fs::write(&path, "Quirlbeck").unwrap();
    let file = path.to_str().unwrap();
    let node = &mut town.nodes[0];
    node.run(&[
        "publish",
        file,
        "--summary=Quirlbeck",
        "--licence=none",
        "-y",
    ])
    .ok();
    node.wait_hits("Quirlbeck", &["uelzen/regeln"]);
    node.stop();

    node.withdraw("regeln", "personal-data");
    let traces = find_on_disk(node, "Quirlbeck");
    assert!(traces.is_empty(), "{traces:?}");
}

#[test]
fn erasure_deletes_files_that_were_just_published_or_downloaded() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    // A round of housekeeping between two steps hides the fault, so one entry is not enough.
    for number in 0..5 {
        let slug = format!("regeln-{number}");
        let file = town.folder().join(format!("{slug}.txt"));
        let file = file.to_str().unwrap();
        for text in ["Quirlbeck", "Frau Quirlbeck"] {
            fs::write(file, format!("{text} {number}")).unwrap();
            node.run(&[
                "publish",
                file,
                "--title",
                &slug,
                "--summary=Regeln",
                "--licence=none",
                "-y",
            ])
            .ok();
        }

        let reference = format!("uelzen/{slug}");
        let download = || {
            let saved = tempfile::tempdir().unwrap();
            node.run(&[
                "download",
                &reference,
                "--to",
                saved.path().to_str().unwrap(),
            ])
        };
        download().ok();
        std::thread::scope(|scope| {
            let withdrawal = scope.spawn(|| node.withdraw(&slug, "personal-data"));
            while !withdrawal.is_finished() {
                download();
            }
        });
    }

    let blobs = node.home.join("blobs");
    wait_for("the erasure", || {
        let traces = find_on_disk(node, "Quirlbeck");
        !traces.iter().any(|path| path.starts_with(&blobs))
    });
}

#[test]
fn replaced_text_leaves_the_index_files() {
    let mut town = Town::started(1);
    let node = &mut town.nodes[0];
    // tantivy drops a segment without a purge once all its documents are replaced. Mixing replaced
    // and lasting documents prevents that, whichever indexing thread gets which.
    let mut replaced = Vec::new();
    for number in 0..17 {
        let slug = format!("linie-{number:02}");
        let name = if number % 3 == 1 {
            replaced.push(slug.clone());
            "Quirlbeck"
        } else {
            "Linie"
        };
        let text = format!("kind = 'request'\ntitle = '{name} {number}'\ntasks = ['ehrenamt']\n");
        node.write_draft(&slug, &text);
    }
    node.publish_service("bahn", "Bahn");
    // The indexer would otherwise see only the second text.
    wait_for("the first text", || !node.search("Quirlbeck").is_empty());
    let index = node.home.join("index");
    assert!(find_on_disk(node, "Quirlbeck").contains(&index));

    for slug in &replaced {
        let text = node.text_of(slug).replace("Quirlbeck", "Dorfbus");
        node.write_draft(slug, &text);
    }
    node.publish();
    node.stop();
    node.start();
    wait_for("a clean index", || {
        !find_on_disk(node, "Quirlbeck").contains(&index)
    });
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn blocked_entry_is_promptly_erased_from_disk() {
    let mut town = Town::founded(3);
    let ports = start(&mut town);
    let by_charter = MarkedAsset::publish(&town, [0, 1], "uelzen/kuubu", "Quirlbeck");
    let locally = MarkedAsset::publish(&town, [2, 0], "coesfeld/kuubu", "Zwirnhagen");

    town.nodes[0].line("trust coesfeld --block --yes").ok();
    wait_error(&town.nodes[0], locally.reference, "blocked");
    wait_for("the files to be withheld", || {
        count_served(&town.nodes[0], locally.reference, &locally.manifest) == 0
    });
    assert_eq!(town.nodes[0].search(locally.name), [""; 0]);
    let inbox = town.nodes[0].line("inbox").ok().stdout;
    assert!(inbox.contains("blocked\tcoesfeld/kuubu"), "{inbox}");
    end_adoption(&town.nodes[0], locally.reference);
    locally.assert_hidden(&town.nodes[0], ports[0]);

    let file = town.folder().join("proposal.cbor");
    let file = file.to_str().unwrap();
    town.nodes[1]
        .run(&[
            "charter",
            "propose",
            "-o",
            file,
            "--block",
            by_charter.reference,
        ])
        .ok();
    for node in &town.nodes[1..] {
        node.run(&["charter", "sign", file, "--sheet", &node.sheet(), "--yes"])
            .ok();
    }
    town.nodes[1].stop();
    town.nodes[1].run(&["charter", "take", file, "--yes"]).ok();
    assert_eq!(
        by_charter.leaking_commands(&town.nodes[1]),
        [""; 0],
        "stopped"
    );
    town.nodes[1].start();
    town.nodes[1].wait_ready();
    by_charter.wait_deleted(&town.nodes[2]);
    for node in &town.nodes[..2] {
        wait_error(node, by_charter.reference, "blocked");
    }
    by_charter.assert_hidden(&town.nodes[1], ports[1]);
    let publisher = &town.nodes[0];
    assert_eq!(
        by_charter.leaking_commands(publisher),
        ["backup create OUT"]
    );
    assert_eq!(by_charter.leaking_responses(publisher, ports[0]), [""; 0]);
    wait_for("the publisher to withhold the files", || {
        count_served(publisher, by_charter.reference, &by_charter.manifest) == 0
    });
    let (status, _, page) = get(ports[2], "/entries/uelzen/kuubu", &[]);
    assert!(status == 410 && page.contains("uelzen/kuubu"), "{page}");
    let create = [
        "backup",
        "create",
        town.folder().to_str().unwrap(),
        "--json",
    ];
    let backup = town.nodes[0].run(&create).ok().json();
    town.nodes[0]
        .run(&["backup", "verify", backup["data"]["file"].as_str().unwrap()])
        .ok();
    // The publisher and the adopter keep their files until they decide otherwise.
    assert!(crate::retention::has_file(
        &town.nodes[0],
        "Quirlbeck hat Version 2.1.0 geprüft."
    ));
    assert!(crate::retention::has_file(
        &town.nodes[1],
        "Quirlbeck hat Version 2.0.0 geprüft."
    ));
    end_adoption(&town.nodes[1], by_charter.reference);
    by_charter.wait_deleted(&town.nodes[1]);
    town.nodes[0].withdraw("kuubu", "legal");
    town.nodes[0].stop();
    town.advance_days(1);
    town.nodes[0].start();
    by_charter.wait_deleted(&town.nodes[0]);
    // The catalog can still be verified and updated.
    town.nodes[0].publish_service("rufbus", "Rufbus");
    town.nodes[1].wait_title("uelzen/rufbus", "Rufbus");
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn new_identity_takes_over_files_and_erases_only_its_own() {
    let mut town = Town::started(3);
    let join = |town: &mut Town| {
        town.join("03351", "celle");
        let trust = town.nodes[3].line("trust self --json").json();
        trust["data"]["publisher"]["id"]
            .as_str()
            .unwrap()
            .to_owned()
    };
    let vouch = |town: &Town, id: &str| {
        for node in &town.nodes[..3] {
            wait_for("a vouch", || node.run(&["vouch", id, "--yes"]).code == 0);
        }
    };
    let old_id = join(&mut town);
    vouch(&town, &old_id);
    let marked = MarkedAsset::publish(&town, [3, 1], "celle/kuubu", "Quirlbeck");
    let mut old = town.nodes.remove(3);
    old.stop();
    fs::remove_dir_all(&old.home).unwrap();
    fs::remove_file(old.sheet()).unwrap();

    let new_id = join(&mut town);
    let (adopter, new) = (&town.nodes[1], &town.nodes[3]);
    let old_entry = format!("{old_id}/kuubu@2.1.0");
    wait_for("the old catalog", || new.title(&old_entry).is_some());
    new.line("publish --from celle --yes").ok();
    assert!(crate::retention::has_file(
        new,
        "Quirlbeck hat Version 2.1.0 geprüft."
    ));
    vouch(&town, &new_id);
    run_line(
        adopter,
        &format!("charter propose -o block.cbor --block {old_id}"),
    )
    .ok();
    for trustee in &town.nodes[..2] {
        sign(trustee, "block.cbor");
    }
    run_line(adopter, "charter take block.cbor").ok();
    for node in &town.nodes {
        wait_for("the change of identity", || {
            let shown = node
                .run(&["show", &format!("{old_id}/kuubu"), "--json"])
                .json();
            shown["data"]["publisher"]["id"] == new_id.as_str()
        });
    }
    assert!(adopter.title(&old_entry).is_some());

    let erased = new.line("withdraw kuubu --reason personal-data --yes --json");
    assert!(erased.ok().stdout.contains("original_remains"));
    for node in &town.nodes {
        wait_error(node, marked.reference, "withdrawn");
    }
    assert!(crate::retention::has_file(
        adopter,
        "Quirlbeck hat Version 2.0.0 geprüft."
    ));
}

#[test]
fn naming_a_list_revives_no_files() {
    let mut town = Town::founded(3);
    town.nodes[1].timing.fetch_timeout = std::time::Duration::ZERO;
    // The attacker signs the list while it is offline, and then keeps none of the files.
    publish_asset(&town.nodes[2], "copy", "1.0.0");
    for files in ["blobs/files", "drafts/copy"] {
        fs::remove_dir_all(town.nodes[2].home.join(files)).unwrap();
    }
    fs::remove_file(town.nodes[2].home.join("drafts/copy.toml")).unwrap();
    town.nodes[..2].iter_mut().for_each(Node::start);
    let [publisher, adopter, attacker] = &mut town.nodes[..] else {
        unreachable!()
    };
    publisher.wait_ready();
    publish_asset(publisher, "kuubu", "1.0.0");
    wait_for("the adoption", || {
        adopter.line("adopt uelzen/kuubu --yes").code == 0
    });
    let manifest = Manifest::decode(&curl(adopter, "/v1/entries/uelzen/kuubu/manifest")).unwrap();
    publisher.withdraw("kuubu", "personal-data");
    wait_for("the files to be withheld", || {
        count_served(adopter, "uelzen/kuubu", &manifest) == 0
    });

    attacker.start();
    attacker.wait_ready();
    attacker.publish();
    wait_for("the list at its keeper", || {
        adopter.title("coesfeld/copy").is_some()
            && count_served(adopter, "coesfeld/copy", &manifest) > 0
    });
    // A holder of the list alone does not keep the download waiting either.
    let to = adopter.home.with_extension("out");
    adopter
        .run(&[
            "download",
            "coesfeld/copy",
            "-o",
            to.to_str().unwrap(),
            "--json",
        ])
        .fails(30, "no_holder");
    assert_eq!(
        count_served(adopter, "coesfeld/copy", &manifest),
        1,
        "only the list"
    );
    assert_eq!(count_served(adopter, "uelzen/kuubu", &manifest), 0);
}

#[test]
fn read_only_socket_refuses_export_for_backup() {
    let town = Town::started(1);
    let path = "/v1/export?publisher=uelzen&for_backup=true";
    let body: serde_json::Value = serde_json::from_slice(&curl(&town.nodes[0], path)).unwrap();
    assert_eq!(body["error"]["slug"], "permission_denied");
}
