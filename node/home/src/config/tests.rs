//! Tests of loading and editing, and the generator of `config/node.toml`.

use std::fs;
use std::path::Path;

use kreisnetz_api::failure::ErrorCode;
use kreisnetz_api::i18n::{Language, msg};
use kreisnetz_api::{ConfigLayer, Problem};

use super::key::Kind;
use super::settings::{SECTIONS, keys};
use super::*;
use crate::SYSTEM_HOME;

const SAMPLE_HEADER: &str = "\
# kreisnetz: every setting with its default.
#
# Copy what you change to config.toml in the home folder, or to /etc/kreisnetz/config.toml for the machine.
# Sizes need a unit (64MiB, 2GiB).
# A running node applies changed settings when it is restarted.
";

/// Renders the sample config file, with `prefix` before each setting.
fn sample(prefix: &str) -> String {
    let comment = |text: &str| {
        let options = textwrap::Options::new(120).initial_indent("# ");
        let options = options.word_splitter(textwrap::WordSplitter::NoHyphenation);
        textwrap::fill(text.trim(), options.subsequent_indent("# "))
    };
    let mut text = SAMPLE_HEADER.to_owned();
    for section in SECTIONS {
        text += &format!("\n{}\n[{}]\n", comment(section.doc), section.name);
        for key in section.keys {
            let values = match key.kind {
                Kind::Count(min, max) => format!(" From {min} to {max}."),
                Kind::Choice(allowed) => format!(" One of: {}.", allowed.join(", ")),
                _ => String::new(),
            };
            let comment = comment(&format!("{}{values}", key.doc));
            let name = key.parts().1;
            let default = key.default_value();
            text += &format!("{comment}\n{prefix}{name} = {default}\n");
        }
    }
    text
}

fn sources(home: &Path, variables: &[(&str, &str)]) -> Sources {
    let variables = variables
        .iter()
        .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()))
        .collect();
    Sources {
        location: HomeLocation {
            home: home.to_path_buf(),
            explicit: true,
        },
        system: home.join("etc"),
        variables,
    }
}

fn home(config: &str) -> tempfile::TempDir {
    let home = tempfile::tempdir().unwrap();
    fs::write(home.path().join("config.toml"), config).unwrap();
    home
}

#[test]
fn sample_config_is_up_to_date() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../config/node.toml");
    if std::env::var_os("UPDATE_TEXTS").is_some() {
        fs::write(path, sample("#")).unwrap();
    }
    assert!(
        fs::read_to_string(path).unwrap() == sample("#"),
        "config/node.toml is stale; run UPDATE_TEXTS=1 cargo test -p kreisnetz-home sample"
    );
}

#[test]
fn sample_config_matches_the_defaults() {
    for (prefix, layer) in [("#", ConfigLayer::Default), ("", ConfigLayer::Home)] {
        let home = home(&sample(prefix));
        let loaded = load(sources(home.path(), &[])).unwrap();
        assert_eq!(loaded.config, Config::default());
        for item in loaded.describe(None).items {
            assert_eq!(item.origin.layer, layer, "{}", item.key);
        }
    }
}

#[test]
fn every_accepted_value_can_be_deserialised() {
    let home = home("");
    for key in keys() {
        let values = match key.kind {
            Kind::Count(min, max) => vec![min.to_string(), max.to_string()],
            Kind::Choice(allowed) => allowed.iter().map(ToString::to_string).collect(),
            _ => continue,
        };
        for value in values {
            let loaded = load(sources(home.path(), &[(&key.variable(), &value)]));
            assert!(loaded.is_ok(), "{} = {value}: {loaded:?}", key.name);
        }
    }
}

#[test]
fn ignores_empty_unknown_section() {
    let home = home("[search]\n#limit = 20\n");
    load(sources(home.path(), &[])).unwrap();
}

#[test]
fn rejects_malformed_web_addresses() {
    for (text, is_valid) in [
        ("public = 'https://kreis.example:8443/a/b/'", true),
        ("public = 'kreis.example'", false),
        ("public = 'https://kreis.example/?a'", false),
        ("base_path = '/kreise/'", true),
        ("base_path = '//evil.example'", false),
        ("base_path = '/a/../b'", false),
        ("legal_notice = 'https://kreis.example/?id=7'", true),
        ("legal_notice = 'javascript:alert(1)'", false),
        ("frame_ancestors = ['https://portal.example']", true),
        ("frame_ancestors = ['https://a; script-src *']", false),
    ] {
        let home = home(&format!("[web]\n{text}"));
        assert_eq!(load(sources(home.path(), &[])).is_ok(), is_valid, "{text}");
    }
}

#[test]
fn listeners_cannot_share_an_address() {
    for (text, key) in [
        ("[web]\nsocket = 'run/read.sock'", "web.socket"),
        ("[web]\nsocket = 'a'\nproposals = 'a'", "web.proposals"),
        (
            "web.enabled = true\n[metrics]\nenabled = true\nlisten = '127.0.0.1:8480'",
            "metrics.listen",
        ),
    ] {
        let home = home(text);
        let failure = load(sources(home.path(), &[]))
            .unwrap()
            .require_distinct_listeners()
            .unwrap_err();
        assert!(failure.to_string().starts_with(key), "{failure}");
    }
}

#[test]
fn all_errors_are_reported_with_line_numbers() {
    let home = home("[network]\nlisen = []\ninbound = 1000\n\n[nod]\ncounty = \"03360\"\n");
    let failure = load(sources(home.path(), &[])).unwrap_err();
    assert_eq!(failure.code(), ErrorCode::ConfigInvalid);
    let found: Vec<_> = failure
        .problems()
        .iter()
        .map(|problem| (problem.line, Language::English.say(&problem.message)))
        .collect();
    assert_eq!(
        found[0],
        (
            Some(2),
            "unknown key \"network.lisen\"; did you mean \"network.listen\"?".to_owned()
        )
    );
    assert_eq!(found[1].0, Some(3));
    assert_eq!(
        found[2],
        (
            Some(5),
            "unknown key \"nod\"; did you mean \"node\"?".to_owned()
        )
    );
}

#[test]
fn unknown_config_key_has_a_dedicated_error_code() {
    let home = home("network.lisen = []\n");
    let failure = load(sources(home.path(), &[])).unwrap_err();
    assert_eq!(
        (failure.code(), failure.exit_code()),
        (ErrorCode::ConfigUnknownKey, 13)
    );
    assert_eq!(
        failure.hints(),
        [msg!(
            "hint-config_unknown_key-nearest",
            nearest = "network.listen"
        )]
    );
}

#[test]
fn environment_overrides_file() {
    let home = home("[backup]\nkeep = 5\n");
    let variables = [
        ("KREISNETZ_BACKUP__KEEP", "8"),
        ("KREISNETZ_NODE__COUNTY", "03360"),
    ];
    let loaded = load(sources(home.path(), &variables)).unwrap();
    assert_eq!(loaded.config.backup.keep, 8);
    assert_eq!(
        loaded.config.node.county, "03360",
        "an unquoted string is not parsed as a number"
    );
    let data = loaded.describe(find("backup.keep").ok());
    assert_eq!(
        data.items[0].origin.file.as_deref(),
        Some("KREISNETZ_BACKUP__KEEP")
    );
}

#[test]
fn external_address_can_be_host_and_port() {
    let parse = |text| super::key::parse_address(text).map(|address| address.to_string());
    for (text, address) in [
        ("netz.uelzen.de:4480", "/dns/netz.uelzen.de/tcp/4480"),
        ("[2003:e5::1]:443", "/ip6/2003:e5::1/tcp/443"),
        ("https://uelzen.de", "/dns/uelzen.de/tcp/443/https"),
    ] {
        assert_eq!(parse(text).as_deref(), Some(address));
    }
    for text in [
        "",
        "uelzen.de",
        "http://uelzen.de",
        "https://uelzen.de/a",
        "https://uelzen.de:99999",
        "https://uelzen.de/?a",
        "it@uelzen.de:4480",
    ] {
        assert_eq!(parse(text), None, "{text}");
    }
}

#[test]
fn suggests_correction_for_misspelled_env_var() {
    let home = home("");
    let failure = load(sources(home.path(), &[("KREISNETZ_BACKUP__KEEPS", "7")])).unwrap_err();
    assert_eq!(failure.code(), ErrorCode::ConfigUnknownKey);
    assert!(
        Language::English
            .say(&failure.problems()[0].message)
            .contains("KREISNETZ_BACKUP__KEEP\"?"),
        "{:?}",
        failure.problems()
    );
}

#[test]
fn system_config_is_ignored_with_custom_data_directory() {
    let home = home("");
    fs::create_dir_all(home.path().join("etc/conf.d")).unwrap();
    fs::write(home.path().join("etc/config.toml"), "[backup]\nkeep = 5\n").unwrap();
    fs::write(
        home.path().join("etc/conf.d/50-x.toml"),
        "[backup]\nkeep = 6\n",
    )
    .unwrap();
    let mut sources = sources(home.path(), &[]);
    assert_eq!(load(sources.clone()).unwrap().config.backup.keep, 7);
    sources.location.explicit = false;
    assert_eq!(
        load(sources).unwrap().config.backup.keep,
        6,
        "conf.d comes after config.toml"
    );
}

#[test]
fn misnamed_files_in_conf_d_are_named() {
    let home = home("");
    let folder = home.path().join("etc/conf.d");
    fs::create_dir_all(&folder).unwrap();
    let misnamed = ["a.conf", "b.toml.txt", "c.TOML", "d"];
    let copies = ["e.toml", "e.toml.old", "e.toml~", "README"];
    for name in misnamed.iter().chain(&copies) {
        fs::write(folder.join(name), "").unwrap();
    }
    let mut sources = sources(home.path(), &[]);
    sources.location.explicit = false;

    let doubts = load(sources).unwrap().doubts();
    let names = doubts
        .iter()
        .map(|doubt| doubt.file.rsplit('/').next().unwrap());
    assert_eq!(names.collect::<Vec<_>>(), misnamed);
}

#[test]
fn unreadable_conf_d_is_an_error() {
    use std::os::unix::fs::symlink;

    // Root ignores permissions, so make the reads fail by other means.
    let damages: [fn(&Path); 3] = [
        |folder| fs::write(folder, "").unwrap(),
        |folder| symlink("unmounted", folder).unwrap(),
        |folder| {
            fs::create_dir(folder).unwrap();
            symlink("unmounted", folder.join("50-x.toml")).unwrap();
        },
    ];
    for damage in damages {
        let home = home("");
        fs::create_dir(home.path().join("etc")).unwrap();
        damage(&home.path().join("etc/conf.d"));
        let mut sources = sources(home.path(), &[]);
        sources.location.explicit = false;
        let message = load(sources).unwrap_err().to_string();
        assert!(message.contains("conf.d"), "{message}");
    }
}

#[test]
fn rejects_overlong_socket_path() {
    let home = tempfile::tempdir().unwrap();
    let deep = home.path().join("x".repeat(100));
    let failure = load(sources(&deep, &[])).unwrap_err();
    assert_eq!(failure.problems()[0].slug, "config_path_too_long");
}

#[test]
fn group_socket_is_in_the_runtime_directory() {
    let home = home("");
    let socket_for = |variables: &[(&str, &str)], named| {
        let mut sources = sources(home.path(), variables);
        sources.location.explicit = named;
        load(sources).unwrap().group_socket()
    };
    let given = [("RUNTIME_DIRECTORY", "/run/kreisnetz-uelzen:/run/other")];
    assert_eq!(
        socket_for(&given, false),
        Some("/run/kreisnetz-uelzen/read.sock".into())
    );
    assert_eq!(socket_for(&given, true), None);
    assert_eq!(socket_for(&[], false), None, "a user's own node");
    let machine = HomeLocation {
        home: SYSTEM_HOME.into(),
        explicit: false,
    };
    let machine = Sources {
        location: machine,
        ..sources(home.path(), &[])
    };
    assert_eq!(
        load(machine).unwrap().group_socket(),
        Some("/run/kreisnetz/read.sock".into())
    );
}

#[test]
fn setting_a_value_preserves_comments() {
    let text = "# our node\n[backup]\nkeep = 5 # few\n";
    let home = home(text);
    let loaded = load(sources(home.path(), &[])).unwrap();
    assert_eq!(
        loaded
            .set("backup.keep", "0", false, false)
            .unwrap_err()
            .code(),
        ErrorCode::ConfigInvalid
    );
    assert_eq!(
        fs::read_to_string(home.path().join("config.toml")).unwrap(),
        text
    );
    let loaded = loaded.set("backup.keep", "9", false, false).unwrap();
    assert_eq!(loaded.config.backup.keep, 9);
    loaded
        .set("node.contact", "digital@uelzen.example", false, false)
        .unwrap();
    let after = fs::read_to_string(home.path().join("config.toml")).unwrap();
    assert_eq!(
        after,
        "# our node\n[backup]\nkeep = 9 # few\n\n[node]\ncontact = \"digital@uelzen.example\"\n"
    );
    assert_eq!(
        loaded
            .set("backup.kep", "9", false, false)
            .unwrap_err()
            .code(),
        ErrorCode::NotFound
    );
}

#[test]
fn errors_can_be_corrected_one_by_one() {
    let home = home("ui = 'de'\n[backup]\nkeep = 0\nkep = 3\n[fax]\nnumber = 1\n");
    let loaded = load_lenient(sources(home.path(), &[])).unwrap();
    assert!(loaded.unset("backup", false, false).unwrap().is_none());

    loaded.set("backup.keep", "3", false, false).unwrap();
    loaded.unset("backup.kep", false, false).unwrap().unwrap();
    loaded.unset("fax", false, false).unwrap().unwrap();
    loaded.unset("ui", false, false).unwrap().unwrap();
    assert_eq!(
        load(sources(home.path(), &[])).unwrap().config.backup.keep,
        3
    );
}

#[test]
fn unsetting_keeps_the_comments() {
    let home = home("[backup]\n# Folder.\n#dir = ''\n# Count.\nkeep = 3\n\n[log]\n");
    let loaded = load(sources(home.path(), &[])).unwrap();
    loaded.unset("backup.keep", false, false).unwrap();
    let after = fs::read_to_string(home.path().join("config.toml")).unwrap();
    assert_eq!(after, "[backup]\n# Folder.\n#dir = ''\n# Count.\n\n[log]\n");
}

#[test]
fn lists_the_settings_that_have_changed() {
    let home = home("[backup]\nkeep = 5\n");
    let file = home.path().join("config.toml");
    let running = load(sources(home.path(), &[])).unwrap();
    fs::write(
        &file,
        "[log]\nlevel = \"debug\"\n[network]\ninbound = false\n",
    )
    .unwrap();
    assert_eq!(
        running.changed_keys().unwrap(),
        ["network.inbound", "log.level", "backup.keep"]
    );

    fs::write(&file, "[backup]\nkeep = many\n").unwrap();
    running.changed_keys().unwrap_err();
    fs::write(&file, "[backup]\nkeep = 5\n").unwrap();
    assert!(running.changed_keys().unwrap().is_empty());
}

/// Returns the error ID if the setting `name` rejects the value `literal`.
fn rejection(name: &str, literal: &str) -> Option<String> {
    let key = find(name).unwrap();
    let value: toml::Value = literal.parse().unwrap();
    (!key.accepts(&value)).then(|| Problem::error("", key.objection(&value)).slug)
}

#[test]
fn configured_limits_cannot_exceed_their_maximum() {
    assert_eq!(rejection("backup.keep", "1000"), None);
    assert_eq!(
        rejection("backup.keep", "1001"),
        Some("config_wrong_count".to_owned())
    );
}

#[test]
fn validates_proxy_url() {
    for valid in [
        "none",
        "env",
        "http://proxy.intern:3128",
        "proxy.intern:3128",
    ] {
        assert_eq!(
            rejection("proxy.url", &format!("\"{valid}\"")),
            None,
            "{valid}"
        );
    }
    assert_eq!(
        rejection("proxy.url", "\"socks5://proxy.intern\""),
        Some("config_wrong_proxy".to_owned())
    );
}

#[test]
fn validates_cidr_ranges() {
    assert_eq!(
        rejection("network.private_ranges", "[\"10.0.0.0/8\", \"fd00::/8\"]"),
        None
    );
    for invalid in [
        "10.0.0.0",
        "10.0.0.0/33",
        "10.0.0.0/+8",
        "10.1.0.0/8",
        "fd00::1/8",
    ] {
        assert_eq!(
            rejection("network.private_ranges", &format!("[\"{invalid}\"]")),
            Some("config_wrong_range".to_owned()),
            "{invalid}"
        );
    }
}

#[test]
fn rejects_unusable_addresses() {
    for invalid in ["8481", "127.0.0.1", "127.0.0.1:80999", ":8481", "::1"] {
        assert_eq!(
            rejection("metrics.listen", &format!("\"{invalid}\"")),
            Some("config_wrong_host_port".to_owned()),
            "{invalid}"
        );
    }
    for valid in ["127.0.0.1:8481", "[::1]:8481", "localhost:8481"] {
        assert_eq!(
            rejection("metrics.listen", &format!("\"{valid}\"")),
            None,
            "{valid}"
        );
    }
    for invalid in [
        "/ip4/0.0.0.0/udp/4480",
        "/ip4/0.0.0.0/tcp/99999",
        "/ip4/10.0.0/tcp/4480",
        "/dns4/uelzen.example/tcp/4480",
    ] {
        assert_eq!(
            rejection("network.listen", &format!("[\"{invalid}\"]")),
            Some("config_wrong_address".to_owned()),
            "{invalid}"
        );
    }
    assert_eq!(
        rejection("network.external", "[\"/dns4/uelzen.example/tcp/443\"]"),
        None
    );
    assert_eq!(
        rejection("network.bootstrap", "[\"/ip4/203.0.113.10/tcp/4480\"]"),
        Some("config_wrong_peer".to_owned())
    );
}

#[test]
fn listen_address_may_be_an_ip_address_and_a_port() {
    let home = home("[network]\nlisten = ['127.0.0.1:4481']\n");
    let loaded = load(sources(home.path(), &[])).unwrap();
    let addresses = loaded.config.network.listen_addresses();
    assert_eq!(addresses[0].to_string(), "/ip4/127.0.0.1/tcp/4481");
}

#[test]
fn single_list_item_needs_no_brackets() {
    let key = find("network.private_ranges").unwrap();
    for text in ["10.0.0.0/8", "[\"10.0.0.0/8\"]"] {
        assert_eq!(key.parse(text), toml::Value::from(vec!["10.0.0.0/8"]));
    }
}

#[test]
fn instance_settings_override_shared_ones() {
    let system = tempfile::tempdir().unwrap();
    let own = system.path().join("instances/uelzen");
    std::fs::create_dir_all(&own).unwrap();
    let shared = "backup.keep = 3\nbackup.dir = \"/shared\"";
    std::fs::write(system.path().join("config.toml"), shared).unwrap();
    let load_home = |home: &str| {
        let variables = [("RUNTIME_DIRECTORY".to_owned(), "/run/agent".to_owned())].into();
        let location = super::find_home(Some(home.as_ref()), &variables, system.path());
        let sources = super::Sources {
            location,
            system: system.path().into(),
            variables,
        };
        super::load(sources).unwrap()
    };
    let uelzen = load_home("@uelzen");
    uelzen.set("backup.dir", "/own", true, false).unwrap();
    for home in ["@uelzen", "/var/lib/kreisnetz@uelzen/"] {
        let loaded = load_home(home);
        assert_eq!(loaded.home().as_os_str(), "/var/lib/kreisnetz@uelzen");
        assert_eq!(loaded.config.backup.keep, 3);
        assert_eq!(loaded.config.backup.dir.as_os_str(), "/own");
        let socket = "/run/kreisnetz@uelzen/read.sock";
        assert_eq!(loaded.group_socket(), Some(socket.into()));
    }
    assert_eq!(load_home("@celle").config.backup.dir.as_os_str(), "/shared");
}
