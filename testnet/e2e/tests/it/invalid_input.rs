//! Invalid input yields the documented error and exit code, without data loss.

use std::fs;
use std::os::unix::fs::PermissionsExt;

use crate::town::{Town, service};

#[test]
fn reads_drafts_as_office_machines_save_them() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let drafts = node.home.join("drafts");
    fs::create_dir(&drafts).unwrap();
    let write = |name: &str, bytes: &[u8]| fs::write(drafts.join(name), bytes).unwrap();
    let latin = |text: &str| {
        text.chars()
            .map(|c| u8::try_from(u32::from(c)).unwrap())
            .collect::<Vec<u8>>()
    };
    let utf16 = |text: &str| {
        text.encode_utf16()
            .flat_map(u16::to_le_bytes)
            .collect::<Vec<u8>>()
    };
    let windows = |title: &str| service(title).replace('\n', "\r\n");
    write(
        "bom.toml",
        &[b"\xef\xbb\xbf", windows("Bürgerbus").as_bytes()].concat(),
    );
    write(
        "unicode.toml",
        &[b"\xff\xfe".to_vec(), utf16(&windows("Spielplätze"))].concat(),
    );
    // Clutter left by macOS, LibreOffice and users.
    write("._ansi.toml", b"\0\x05\x16\x07");
    write(".~lock.ansi.toml#", b",county,pc17");
    fs::create_dir(drafts.join("alt.toml")).unwrap();
    node.publish();
    // Two drafts in other encodings, and one with a misspelt key.
    write("ansi.toml", &latin(&windows("Grünfläche")));
    write(
        "gemischt.toml",
        &[windows("Bäder").as_bytes(), b"# gepr\xfcft\r\n"].concat(),
    );
    write(
        "schlecht.toml",
        service("Schlecht").replace("title =", "titel =").as_bytes(),
    );

    let stdout = node.publish_with(&["--yes"]).stderr;
    let line = windows("Bäder").lines().count() + 1;
    for expected in [
        &format!("gemischt.toml:{line}"),
        "ansi.toml:2",
        "schlecht.toml:2",
    ] {
        assert!(stdout.contains(expected), "{expected}: {stdout}");
    }
    for (slug, title) in [("bom", "Bürgerbus"), ("unicode", "Spielplätze")] {
        assert_eq!(node.search(title), [format!("uelzen/{slug}")]);
    }
    assert!(node.search("Bäder").is_empty() && node.search("Schlecht").is_empty());
    node.publish_draft("schlecht", &["--yes", "--no-input", "--json"])
        .fails(7, "draft_invalid");
}

#[test]
fn reports_all_draft_errors_with_locations() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    node.write_draft("gut", &service("Gut"));
    node.publish();
    node.write_draft(
        "schlecht",
        &service("Schlecht").replace("title =", "titel ="),
    );
    node.write_draft("county", &(node.text_of("county") + "population = 0\n"));
    node.write_draft(
        "gross",
        &service("Groß").replace(
            "description = \"",
            &format!("description = \"{}", "Viel zu lang. ".repeat(2_500)),
        ),
    );
    node.write_draft("zeichen", &service("Zeichen\\u001b[31m"));
    node.write_draft("bidi", &service("Zeichen\\u202Eumgedreht"));
    let document = node
        .publish_with(&["--yes", "--no-input", "--json"])
        .fails(7, "draft_invalid");
    let problems = document["error"]["problems"].as_array().unwrap();
    for (file, key) in [
        ("schlecht.toml", "titel"),
        ("county.toml", "population"),
        ("gross.toml", "description"),
        ("zeichen.toml", "title"),
        ("bidi.toml", "title"),
    ] {
        let found = problems.iter().any(|problem| {
            problem["file"]
                .as_str()
                .is_some_and(|name| name.ends_with(file))
                && problem["key"]
                    .as_str()
                    .is_some_and(|name| name.starts_with(key))
                && problem["line"].as_u64() > Some(0)
        });
        assert!(found, "{file} {key}: {problems:#?}");
    }
    let text = node.publish_with(&["--yes", "--no-input"]);
    assert_eq!(text.code, 7);
    assert!(
        text.stderr.contains("schlecht.toml:2") && text.stderr.contains("title"),
        "{}",
        text.stderr
    );
    assert_eq!(
        node.search("Grillplatz"),
        ["uelzen/gut"],
        "nothing was lost, nothing was published"
    );
}

#[test]
fn error_for_oversized_entry_lists_the_largest_fields() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let long = |language: &str| {
        format!(
            "{language} = \"{}\"",
            "Ein Satz, der weiterhilft. ".repeat(360)
        )
    };
    let languages = ["de", "en", "fr", "nl"].map(long).join(", ");
    let text = service("Groß");
    let begin = text.find("description = ").unwrap();
    let end = begin + text[begin..].find('\n').unwrap();
    node.write_draft(
        "gross",
        &format!(
            "{}description = {{ {languages} }}{}",
            &text[..begin],
            &text[end..]
        ),
    );
    let ran = node.publish_draft("gross", &["--yes", "--no-input", "--json"]);
    assert_eq!(ran.code, 7, "{ran:?}");
    assert!(ran.stdout.contains("description"), "{}", ran.stdout);
}

#[test]
fn startup_fails_with_a_bad_key_file() {
    let mut town = Town::founded(1);
    let node = &mut town.nodes[0];
    let key = node.home.join("keys/signing.key");
    let mode = |mode| fs::set_permissions(&key, fs::Permissions::from_mode(mode)).unwrap();
    mode(0o644);
    let refused = node.line("run");
    assert_eq!(refused.code, 14, "{refused:?}");
    assert!(
        refused.stderr.contains("signing.key") && refused.stderr.contains("chmod"),
        "{}",
        refused.stderr
    );
    mode(0o600);
    let good = fs::read(&key).unwrap();
    fs::write(&key, "kein Schlüssel").unwrap();
    let refused = node.line("run");
    assert_eq!(refused.code, 13, "{refused:?}");
    assert!(refused.stderr.contains("signing.key"), "{}", refused.stderr);
    fs::write(&key, good).unwrap();
    node.start();
    node.wait_ready();
}

#[test]
fn startup_fails_with_conflicting_configuration() {
    let mut town = Town::founded(2);
    let port = town.nodes[1].port;
    let _busy = std::net::TcpListener::bind(("127.0.0.1", port)).unwrap();
    let refused = town.nodes[1].line("run");
    assert_eq!(refused.code, 5, "{refused:?}");
    assert!(
        refused.stderr.contains("address_in_use") && refused.stderr.contains(&port.to_string()),
        "{}",
        refused.stderr
    );

    town.nodes[0].start();
    town.nodes[0].wait_ready();
    let second = town.nodes[0].line("run");
    assert_eq!(second.code, 5, "{second:?}");
    assert!(second.stderr.contains("home_in_use"), "{}", second.stderr);
    town.nodes[0].line("status --json");
    town.nodes[0].wait_ready();

    let other =
        kreisnetz_catalog::Chain::unfounded(kreisnetz_identity::NetworkId::production(), "other");
    fs::write(town.nodes[1].home.join("charter.cbor"), other.encode()).unwrap();
    let foreign = town.nodes[1].line("run");
    assert_eq!(foreign.code, 13, "{foreign:?}");
    assert!(
        foreign.stderr.contains("network_mismatch"),
        "{}",
        foreign.stderr
    );
}
