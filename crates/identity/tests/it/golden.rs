//! Golden encodings. Changing them would invalidate everything that counties have already signed.
//!
//! `UPDATE_GOLDEN=1` regenerates the files. Use it only for a new format version.

use std::path::PathBuf;

use kreisnetz_identity::{Digest, PublicKey, PublisherId, RecoveryKey, Signature};

use crate::statements::uelzen;

fn golden_path(name: &str) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR"))
        .join("tests/golden")
        .join(name)
}

fn assert_golden(name: &str, bytes: &[u8]) {
    let path = golden_path(name);
    if std::env::var_os("UPDATE_GOLDEN").is_some() {
        std::fs::write(&path, hex::encode(bytes) + "\n").unwrap();
    }
    let golden = std::fs::read_to_string(&path).unwrap();
    assert_eq!(hex::encode(bytes), golden.trim(), "{name}");
}

#[test]
fn statements_match_their_golden_bytes() {
    for (suffix, signer) in [("", uelzen(&[1], 1)), ("-2-of-3", uelzen(&[1, 2, 3], 2))] {
        let inception = signer.identity().bytes();
        assert_golden(&format!("inception{suffix}.hex"), inception);
        assert_golden(
            &format!("delegation{suffix}.hex"),
            signer.delegation().bytes(),
        );
        assert_eq!(signer.publisher(), PublisherId::from(Digest::of(inception)));
    }
}

#[test]
fn derived_root_key_matches_the_golden_file() {
    let text = std::fs::read_to_string(golden_path("recovery-key.txt")).unwrap();
    let key: RecoveryKey = text.parse().unwrap();
    assert_golden(
        "recovery-key-public.hex",
        key.root_key().public().as_bytes(),
    );
}

/// Checks signature verification against independently generated RFC 8032 test vectors. libsodium
/// gives the same results. OpenSSL differs, because it accepts small-order points.
#[test]
fn signature_verification_agrees_with_the_test_vectors() {
    let vectors: serde_json::Value =
        serde_json::from_str(include_str!("../golden/signatures.json")).unwrap();
    for vector in vectors.as_array().unwrap() {
        let bytes = |field: &str| hex::decode(vector[field].as_str().unwrap()).unwrap();
        let key = PublicKey::from_bytes(&bytes("key").try_into().unwrap());
        let signature = Signature::from_bytes(bytes("signature").try_into().unwrap());
        let is_valid = key.is_ok_and(|key| key.verify(&bytes("message"), &signature).is_ok());
        assert_eq!(is_valid, vector["holds"], "{}", vector["name"]);
    }
}
