//! Checks the crate's forbidden dependencies and APIs.

#[test]
fn has_no_io_dependencies() {
    let manifest = include_str!("../../Cargo.toml");
    for word in [
        "tokio",
        "libp2p",
        "async",
        "redb",
        "kreisnetz-store",
        "getrandom",
        "jiff",
        "std-time",
    ] {
        assert!(
            !manifest.contains(word),
            "protocol must not depend on {word}"
        );
    }
}

#[test]
fn clippy_config_bans_nondeterministic_apis() {
    let bans = include_str!("../../clippy.toml");
    for word in [
        "Instant::now",
        "SystemTime::now",
        "HashMap",
        "HashSet",
        "thread::spawn",
    ] {
        assert!(bans.contains(word), "clippy.toml must ban {word}");
    }
}
