//! Packaging, signing and verifying a release, with throw-away keys.

use std::process::Command;

/// Shell script that creates test keys and a release with one signature.
const SETUP: &str = r#"
    for name in uelzen coesfeld loerrach stranger; do ssh-keygen -q -t ed25519 -N "" -f $name; done
    for name in uelzen coesfeld loerrach; do
        echo "$name namespaces=\"kreisnetz-release\" $(cat $name.pub)"
    done >maintainers
    pack() { (cd dist && echo "$1" >kreisnetz.deb && sha256sum kreisnetz.deb >SHA256SUMS); }
    sign() { "$RELEASE" sign dist "$1"; }
    mkdir dist
    pack program
    sign uelzen
"#;

/// Runs the shell commands `steps`, then verifies the release.
fn verify_after(steps: &str) -> Result<(), String> {
    let folder = tempfile::tempdir().unwrap();
    let output = Command::new("bash")
        .args([
            "-ec",
            &format!("{SETUP}\n{steps}\n\"$RELEASE\" verify dist maintainers"),
        ])
        .env(
            "RELEASE",
            concat!(env!("CARGO_MANIFEST_DIR"), "/../../packaging/release"),
        )
        .current_dir(folder.path())
        .output()
        .unwrap();
    if output.status.success() {
        return Ok(());
    }
    Err(String::from_utf8_lossy(&output.stderr)
        .lines()
        .last()
        .unwrap()
        .to_owned())
}

#[test]
#[ignore = "needs ssh-keygen"]
fn release_needs_two_maintainer_signatures() {
    assert_eq!(verify_after("sign coesfeld"), Ok(()));
    assert_eq!(verify_after("sign loerrach; sign stranger"), Ok(()));
    for (steps, refusal) in [
        ("", "signed by 1 "),
        ("sign stranger", "signed by 1 "),
        ("cp dist/*.sig dist/SHA256SUMS.copy.sig", "signed by 1 "),
        (
            "echo uelzen $(cat stranger.pub) >>maintainers; sign stranger",
            "signed by 1 ",
        ),
        (
            "ssh-keygen -Y sign -n git -f coesfeld <dist/SHA256SUMS >dist/SHA256SUMS.git.sig",
            "signed by 1 ",
        ),
        ("pack other; sign coesfeld", "signed by 1 "),
        ("sign coesfeld; pack other", "signed by 0 "),
        ("sign coesfeld; echo >>dist/kreisnetz.deb", "do not match"),
        ("sign coesfeld; touch dist/kreisnetz_9.deb", "is not listed"),
        ("sign \"$RELEASE\"", "lies in the repository"),
    ] {
        let error = verify_after(steps).unwrap_err();
        assert!(error.contains(refusal), "{steps}: {error}");
    }
}

#[test]
fn packaging_refuses_a_program_without_jemalloc() {
    let folder = tempfile::tempdir().unwrap();
    let packaging = concat!(env!("CARGO_MANIFEST_DIR"), "/../../packaging");

    for script in ["build-deb", "build-tar"] {
        let output = Command::new(format!("{packaging}/{script}"))
            .arg(env!("CARGO_BIN_EXE_kreisnetz-e2e"))
            .arg(folder.path())
            .output()
            .unwrap();

        let stderr = String::from_utf8_lossy(&output.stderr);
        assert!(!output.status.success(), "{script}");
        assert!(stderr.contains("--features jemalloc"), "{stderr}");
    }
}
