//! A folder that somebody else has prepared runs no program, and reveals no private file.

use super::*;

const PREVIEW: &str =
    "publish . --type software --title Deichwart --summary Deichschau --licence MIT --dry-run";
/// Has git pass `README.md` through the spy, by a setting in an included file.
const FILTER: &str = "git config -f .git/more filter.f.clean $SPY; git config include.path more
    echo '* filter=f' >.git/info/attributes; touch -d yesterday README.md";

/// Runs `script` in a checkout, and then the command `line`, which must not start `$SPY`.
fn publish_after(script: &str, line: &str) -> CommandOutput {
    let town = Town::founded(1);
    let source = checkout(&town);
    let logo = include_bytes!("../../../../../docs/pictures/solution-en.png");
    fs::write(town.folder().join("logo.png"), logo).unwrap();
    let script = format!(
        r#"SPY=$PWD/../spy; printf '#!/bin/sh\ntouch $0.ran\n' >$SPY; chmod +x $SPY
        commit() {{ git add -A; git commit -qm mehr; }}
        draft() {{ echo "{DRAFT}"; printf '[[files]]\npath = "%s"\nrole = "main"\n' "$@"; }}
        rm template.env; commit
        {script}
        rm -f $SPY.ran"#
    );
    sh(&source, &script);

    let output = run(&town.nodes[0], &source, line);
    assert!(!town.folder().join("spy.ran").exists(), "the spy ran");
    output
}

#[test]
fn nested_repository_stays_out() {
    let script =
        format!("{FILTER}; cp -a . ../lib; rm -rf .git local.py; mkdir vendor; mv ../lib vendor");
    let preview = publish_after(&script, PREVIEW).ok();
    assert_says(&preview, &["repository: vendor/lib"]);
}

#[test]
fn filters_and_hooks_do_not_run() {
    let script = format!(
        "{FILTER}; echo '* diff=f' >>.git/info/attributes
        printf '#!/bin/sh\n%s' $SPY >../hook; install -D ../hook .git/hooks/post-index-change
        for key in core.fsmonitor core.pager diff.f.textconv diff.external; do
            git config $key $SPY
        done"
    );
    publish_after(&script, PREVIEW).ok();
}

#[test]
fn signature_checker_does_not_run() {
    let script = r"git cat-file commit HEAD |
            sed '/^committer/a gpgsig -----BEGIN PGP SIGNATURE-----\n -----END PGP SIGNATURE-----' >../signed
        git update-ref HEAD $(git hash-object -wt commit ../signed); git tag probe; git tag v2.1
        git config gpg.program $SPY; git config log.showSignature true; git config tag.sort signature";
    assert_says(&publish_after(script, PREVIEW).ok(), &["2.1"]);
}

#[test]
fn partial_clone_fetches_nothing() {
    for remote in ["ssh://git.example/a", "."] {
        let script = format!(
            "rm -f .git/objects/$(git rev-parse HEAD:pem.py | sed 's,..,&/,')
            git remote add origin {remote}; git config remote.origin.promisor true
            git config core.sshCommand $SPY; git config remote.origin.uploadpack $SPY"
        );
        assert_refused(&publish_after(&script, PREVIEW), &["git cannot read"]);
    }
}

#[test]
fn only_real_changes_count_as_uncommitted() {
    let script = r"echo '*.bat eol=crlf' >.gitattributes; printf 'a\r\n' >start.bat
        echo version https://git-lfs.github.com/spec/v1 >film.mp4; commit; echo Film >film.mp4
        git update-index --skip-worktree __init__.py; rm __init__.py
        ln -sf pem.py LIESMICH.md; touch added; git add added; git rm -q install.sh
        mkdir leer neu; touch neu/a; sed -i s/H/h/ pem.py; touch -d yesterday README.md";
    assert_says(
        &publish_after(script, &format!("{PREVIEW} --json")).ok(),
        &["LIESMICH.md, added, install.sh, neu/, pem.py\""],
    );
}

#[test]
fn links_suggest_nothing() {
    let mut revealed = Vec::new();
    for (name, text) in [
        ("README.md", "Das hier ist streng vertraulich."),
        ("publiccode.yml", "name: vertraulich"),
        ("LICENSE", "Apache License, Version 2.0"),
    ] {
        let script = format!(
            "rm -rf .git local.py; echo '{text}' >../privat; ln -s ../privat mitte; ln -sf mitte {name}"
        );
        let town = Town::started(1);
        let source = checkout(&town);
        sh(&source, &script);
        // Guesses show only in the questions.
        let arguments = ["publish", source.to_str().unwrap()];
        let asked = town.nodes[0].converse(&arguments, "\nText\n\n\n\n").stderr;
        assert!(asked.contains("What may others do"), "{asked}");
        if asked.contains("vertraulich") || asked.contains("1  Apache") {
            revealed.push(name);
        }
    }
    assert!(revealed.is_empty(), "{revealed:?}");
}

#[test]
fn logo_is_looked_up_in_the_commit() {
    let script = "echo 'logo: local.png' >publiccode.yml; commit; cp ../logo.png local.png";
    assert_says(
        &publish_after(script, PREVIEW).ok(),
        &["only pictures in this folder"],
    );
}

#[test]
fn ignored_files_of_a_draft_are_named() {
    for (script, name) in [
        ("draft var/dump.sql >app.toml", "var/dump.sql"),
        ("draft var >app.toml", "var/dump.sql"),
        ("draft dump.sql >var.toml", "dump.sql"),
        ("draft var >app.toml; (cd var; git init -q; commit)", "var/"),
        (
            "draft var >app.toml; commit; echo '*' >.gitignore",
            "var/dump.sql",
        ),
    ] {
        let preview = publish_after(&format!("{script}; commit"), "publish . --dry-run").ok();
        assert_says(&preview, &[&format!("they become public: {name}")]);
    }
}

#[test]
fn ignored_documents_are_named() {
    let script = "mkdir mappe; echo Text | tee mappe/konzept.md mappe/local.md";
    let preview = publish_after(
        script,
        "publish mappe --type guide --licence none --dry-run",
    )
    .ok();
    assert_says(&preview, &["they become public: mappe/local.md"]);
}

#[test]
fn draft_adds_nothing_to_a_commit() {
    let script = "draft . var/dump.sql >app.toml; commit";
    assert_refused(
        &publish_after(script, "publish . --dry-run"),
        &["var/dump.sql"],
    );
}

#[test]
fn linked_folder_of_a_draft_is_not_read() {
    let script = "draft logo.png >app.toml; ln -s .. app";
    assert_refused(&publish_after(script, "publish . --dry-run"), &["logo.png"]);
}

#[test]
fn linked_draft_in_a_folder_is_refused() {
    let script = "draft pem.py >../privat.toml; ln -s ../privat.toml app.toml";
    assert_refused(
        &publish_after(script, "publish . --dry-run"),
        &["app.toml is a symbolic link"],
    );
}

#[test]
fn names_that_unzip_to_a_repository_stay_out() {
    let script = "touch '.git;' '.git;1' '.git;12' 'HEAD;1' 'commondir;2'; commit";
    assert_says(
        &publish_after(script, PREVIEW).ok(),
        &["repository: .git;, .git;1, .git;12, HEAD;1"],
    );
}
