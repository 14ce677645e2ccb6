//! Checks the examples in docs/protocol.md against the code.

use std::path::Path;

use kreisnetz_catalog::{
    FrontierItem, Leaf, combine_fingerprints, fingerprint, merkle_root, parse_head, verify_head,
};
use kreisnetz_identity::{
    Digest, Identity, NetworkId, PublicKey, PublicKeyError, RecoveryKey, cose,
};
use kreisnetz_protocol::limits::BUCKETS;
use kreisnetz_protocol::{Hello, Request};
use kreisnetz_testkit::entry;
use serde_bytes::{ByteBuf, Bytes};

fn read(path: &str) -> String {
    std::fs::read_to_string(
        Path::new(env!("CARGO_MANIFEST_DIR"))
            .join("../..")
            .join(path),
    )
    .unwrap()
}

fn golden(name: &str) -> Vec<u8> {
    let text = read(&format!("crates/catalog/tests/golden/{name}.hex"));
    hex::decode(text.trim()).unwrap()
}

fn uelzen(network: NetworkId) -> Identity {
    let vectors: serde_json::Value =
        serde_json::from_str(&read("crates/catalog/tests/golden/heads.json")).unwrap();
    let inception = hex::decode(vectors["inception"].as_str().unwrap()).unwrap();
    Identity::verify(&inception, network).unwrap()
}

/// Computes the hex values that docs/protocol.md shows for its example catalog.
fn catalog() -> Vec<String> {
    let entries = [("kuubu", "kuubu"), ("landraeume", "LandRäume")].map(|(slug, title)| {
        let bytes = entry(slug, title);
        let leaf = Leaf::live(slug.parse().unwrap(), "asset".into(), 1, &bytes).encode();
        (bytes, leaf)
    });
    let leaves = entries.iter().map(|(_, leaf)| leaf.clone());
    let mut shown = vec![
        hex::encode(golden("tombstone")),
        merkle_root(leaves).to_string(),
    ];
    for (entry, leaf) in entries {
        shown.push(Digest::of_parts(&[&[0], &leaf]).to_string());
        shown.extend([entry, leaf].map(hex::encode));
    }
    shown
}

/// Computes the hex values that docs/protocol.md shows for its example head.
fn head(identity: &Identity) -> Vec<String> {
    let bytes = golden("head-1");
    let head = verify_head(parse_head(&bytes).unwrap(), identity).unwrap();
    let payload = cose::sign1_payload(&bytes, bytes.len()).unwrap();
    let [header, domain] = [[0xa1, 0x01, 0x32].as_slice(), b"kreisnetz/head/1"].map(Bytes::new);
    let signed = kreisnetz_cbor::encode(&("Signature1", header, domain, Bytes::new(&payload)));

    let item = FrontierItem::from_head(&head);
    let (full, empty) = (fingerprint([&item]), fingerprint([]));
    let mut buckets = vec![empty; BUCKETS];
    let nothing = combine_fingerprints(&buckets);
    buckets[usize::from(head.publisher.as_bytes()[0])] = full;
    let fingerprints = [full, empty, combine_fingerprints(&buckets), nothing];
    let mut shown = vec![
        hex::encode(&signed[..signed.len() - payload.len()]),
        head.digest().to_string(),
        head.issued.as_seconds().to_string(),
        hex::encode(head.delegation.bytes()),
        hex::encode(head.delegation.claims().signer.as_bytes()),
    ];
    shown.extend(fingerprints.map(|print| hex::encode(ByteBuf::into_vec(print.into()))));
    shown
}

/// Returns the length prefixes and frames of the three example requests.
fn requests(identity: &Identity) -> Vec<String> {
    let publisher = identity.publisher();
    let greeting = Hello {
        charter: None,
        network: Hello::network_prefix(&identity.network()),
        fingerprint: ByteBuf::from([0; 16]).try_into().unwrap(),
        count: 0,
    };
    let requests = [
        Request::Hello(greeting),
        Request::Identity { publisher },
        Request::Delta {
            publisher,
            since: None,
        },
    ];
    let frame = |request: Request| {
        let bytes = request.encode();
        [format!("{:08x}", bytes.len()), hex::encode(bytes)]
    };
    requests.into_iter().flat_map(frame).collect()
}

/// Returns the hex strings in `text` that have at least eight digits.
fn examples(text: &str) -> impl Iterator<Item = &str> {
    let is_digit = |character: char| matches!(character, '0'..='9' | 'a'..='f');
    text.split(move |character| !is_digit(character) && character != '…')
        .filter(move |example| example.chars().filter(|digit| is_digit(*digit)).count() >= 8)
}

fn is_small_order(example: &str) -> bool {
    let key: Option<[u8; 32]> = hex::decode(example)
        .ok()
        .and_then(|bytes| bytes.try_into().ok());
    key.is_some_and(|key| PublicKey::from_bytes(&key) == Err(PublicKeyError::Weak))
}

#[test]
fn examples_match_code() {
    let text = read("docs/protocol.md");
    let network = NetworkId::derive("kreisnetz", &[0x42; 16]);
    let identity = uelzen(network);
    let recovery_key = read("crates/identity/tests/golden/recovery-key.txt");
    assert!(text.contains(&recovery_key));
    let recovery_key: RecoveryKey = recovery_key.parse().unwrap();
    let mut computed = vec![
        hex::encode([0x42; 16]),
        network.to_string(),
        hex::encode(Hello::network_prefix(&network)),
        identity.publisher().to_string(),
        hex::encode(identity.root_keys()[0].as_bytes()),
        hex::encode(recovery_key.root_key().public().as_bytes()),
    ];
    computed.extend([catalog(), head(&identity), requests(&identity)].concat());

    let shows = |example: &str, value: &str| match example.split_once('…') {
        Some((start, end)) => value.starts_with(start) && value.ends_with(end),
        None => value == example,
    };
    for example in examples(&text).filter(|example| !is_small_order(example)) {
        assert!(
            computed.iter().any(|value| shows(example, value)),
            "{example} is none of {computed:#?}"
        );
    }
    for value in &computed {
        assert!(
            examples(&text).any(|example| shows(example, value)),
            "{value}"
        );
    }
    assert_eq!(
        examples(&text)
            .filter(|example| is_small_order(example))
            .count(),
        7
    );
    assert!(text.contains(&identity.publisher().check_digits().to_string()));
}

/// Checks that every file path mentioned in the documentation exists.
#[test]
fn documented_paths_exist() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let guides = std::fs::read_dir(root.join("docs")).unwrap();
    let mut documents: Vec<_> = guides.map(|guide| guide.unwrap().path()).collect();
    documents.retain(|path| path.is_file());
    documents
        .extend(["README.md", "ARCHITECTURE.md", "CONTRIBUTING.md"].map(|name| root.join(name)));
    let folders = [
        "crates/",
        "node/",
        "protocol/",
        "testnet/",
        "config/",
        "docs/",
    ];
    let mut named = 0;
    for document in documents {
        let text = std::fs::read_to_string(&document).unwrap();
        let is_part = |symbol: char| symbol.is_ascii_alphanumeric() || "/._-".contains(symbol);
        for path in text.split(|symbol| !is_part(symbol)) {
            let path = path.trim_start_matches("../").trim_end_matches('.');
            let is_file = folders.iter().any(|folder| path.starts_with(folder));
            // `NAME` is a placeholder.
            if is_file && !path.contains("NAME") {
                named += 1;
                assert!(root.join(path).exists(), "{}: {path}", document.display());
            }
        }
    }
    assert!(named > 100, "{named}");
}
