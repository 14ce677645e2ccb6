//! Golden test vectors for entries and manifests. These encodings must never change.

use kreisnetz_entries::manifest::{Manifest, ManifestFile};

use crate::examples::{ASSET, STRATEGY, all_examples};

/// Compares `bytes` with the golden file `name`, or overwrites that file if `UPDATE_GOLDEN` is set.
#[track_caller]
fn assert_golden(name: &str, bytes: &[u8]) {
    let path = std::path::Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("tests/golden")
        .join(format!("{name}.hex"));
    let digits = hex::encode(bytes);
    if std::env::var_os("UPDATE_GOLDEN").is_some() {
        let lines: Vec<&str> = digits
            .as_bytes()
            .chunks(96)
            .map(|line| std::str::from_utf8(line).unwrap())
            .collect();
        std::fs::write(&path, lines.join("\n") + "\n").unwrap();
    }
    let committed = std::fs::read_to_string(&path)
        .unwrap_or_default()
        .replace('\n', "");
    assert_eq!(digits, committed, "{name}: encoding changed");
}

#[test]
fn entries_match_golden_files() {
    for (slug, toml, author, _) in all_examples() {
        let (entry, release) = author.publish(slug, toml).entry().split(&[]).unwrap();
        let name = if toml == STRATEGY {
            "strategy"
        } else {
            entry.kind_name()
        };
        assert_golden(name, entry.bytes());
        if toml == ASSET {
            assert_golden("release", release.unwrap().bytes());
        }
    }
}

#[test]
fn manifest_matches_golden_file() {
    let file = |path: &str, size, byte: u8| {
        ManifestFile::new(path.parse().unwrap(), size, [byte; 32], [byte + 1; 32])
    };
    let manifest = Manifest::new(vec![
        file("kuubu-2.1.0.tar.gz", 148_000_000, 1),
        file("docs/Anleitung für Ämter.pdf", 23, 3),
    ])
    .unwrap();
    assert_golden("manifest", &manifest.encode());
    assert_eq!(Manifest::decode(&manifest.encode()), Ok(manifest));
}
