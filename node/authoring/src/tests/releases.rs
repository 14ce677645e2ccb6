//! Publishing, withdrawing and copying releases.

use kreisnetz_api::{LatestRequest, ProblemLevel, RecallRequest};
use kreisnetz_entries::release::Release;

use super::*;

pub(super) const SLUG: &str = "plan";
const FILES: &str = "files = [{ path = 'plan.md', role = 'main' }]";

/// Writes the draft of a guide whose only file contains `text`.
fn draft(node: &TestNode, text: &str, version: &str) {
    node.write(SLUG, &format!("{}{FILES}", guide(version)));
    fs::create_dir_all(node.drafts().join(SLUG)).unwrap();
    fs::write(node.drafts().join("plan/plan.md"), text).unwrap();
}

fn edit(node: &TestNode, from: &str, to: &str) {
    let text = fs::read_to_string(node.drafts().join("plan.toml")).unwrap();
    assert!(text.contains(from));
    node.write(SLUG, &text.replace(from, to));
}

async fn publish(node: &TestNode) -> Result<PublishData, Failure> {
    let (request, _) = node.stage(SLUG);
    Ok(node.authoring.publish(request).await?.data)
}

/// Publishes `text` as the guide's file, with `--allow-repeat`.
pub(super) async fn publish_files(
    node: &TestNode,
    text: &str,
    version: &str,
) -> Result<PublishData, Failure> {
    draft(node, text, version);
    let (mut request, _) = node.stage(SLUG);
    request.drafts[0].allow_repeat = true;
    Ok(node.authoring.publish(request).await?.data)
}

/// Returns a node with a release for each of up to three `versions`.
pub(super) async fn maker_of(versions: &[&str]) -> TestNode {
    let [node] = network(["uelzen"]);
    for (text, version) in ["Ahorn", "Birke", "Zeder"].into_iter().zip(versions) {
        publish_files(&node, text, version).await.unwrap();
    }
    node
}

pub(super) fn listed(node: &TestNode) -> Vec<Release> {
    node.authoring
        .sources
        .releases(&SLUG.parse().unwrap())
        .unwrap()
        .all
}

/// Returns the number and the version of each listed release, and whether it is set aside.
fn numbered(node: &TestNode) -> Vec<String> {
    let describe = |release: Release| {
        let flag = if release.is_aside { " aside" } else { "" };
        format!("{}: {}{flag}", release.number, release.version.unwrap())
    };
    listed(node).into_iter().map(describe).collect()
}

fn release_leaves(node: &TestNode) -> Vec<Leaf> {
    let asset = EntryKey::new(node.authoring.sources.own(), SLUG.parse().unwrap());
    node.store_view.db.release_leaves(&asset).unwrap()
}

fn errors(result: Result<PublishData, Failure>) -> Vec<String> {
    let mut problems = result.unwrap_err().problems().to_vec();
    problems.retain(|problem| problem.level == ProblemLevel::Error);
    problems.into_iter().map(|problem| problem.slug).collect()
}

/// Returns the warnings of a withdrawal, or its error.
async fn try_withdraw(node: &TestNode, name: &str, reason: &str) -> Result<Vec<String>, ErrorCode> {
    let request = WithdrawRequest {
        slugs: vec![name.into()],
        reason: reason.into(),
        ..WithdrawRequest::default()
    };
    let response = node
        .authoring
        .withdraw(request)
        .await
        .map_err(|failure| failure.code())?;
    Ok(response
        .warnings
        .into_iter()
        .map(|warning| warning.slug)
        .collect())
}

pub(super) async fn recall(node: &TestNode, name: &str) {
    let request = RecallRequest {
        slugs: vec![name.into()],
        reason: Some("Unsicher".into()),
        ..RecallRequest::default()
    };
    node.authoring.recall(request).await.unwrap();
}

#[tokio::test]
async fn release_is_named_after_its_manifest() {
    let node = maker_of(&["1.0"]).await;
    let digest = listed(&node)[0].manifest.to_string();
    assert_eq!(
        release_leaves(&node)[0].slug().as_str(),
        format!("plan--{}", &digest[..16])
    );

    let asset = node
        .authoring
        .sources
        .signed(&SLUG.parse().unwrap())
        .unwrap()
        .unwrap();
    assert!(asset.manifest().is_none());
    assert_eq!(asset.content_version(), None);
}

#[tokio::test]
async fn unchanged_release_signs_nothing() {
    let mut node = maker_of(&["1.0", "2.0"]).await;
    node.authoring.sources.clock = Clock::fixed("2026-11-30T13:00:00Z").unwrap();
    assert!(publish(&node).await.unwrap().changes.is_empty());
    assert_eq!(node.seq(), 2);
}

#[tokio::test]
async fn mistyped_version_does_not_set_the_next_release_aside() {
    for versions in [&["2.0", "21.0"][..], &["v12.1.0"]] {
        let node = maker_of(versions).await;
        draft(&node, "Zeder", "2.1.1");
        assert_eq!(errors(publish(&node).await), ["version_leap"]);

        let (mut request, _) = node.stage(SLUG);
        request.drafts[0].latest = Some(false);
        node.authoring.publish(request).await.unwrap();
        assert!(listed(&node).last().unwrap().is_aside);
    }
}

#[tokio::test]
async fn fix_for_an_old_line_needs_no_answer() {
    for (versions, fix) in [
        (&["0.9", "1.0"][..], "0.9.1"),
        (&["1.9", "2.0", "3.0"], "1.9.1"),
        (&["2020-07-29", "2022-07-31"], "2020-07-29a"),
        (&["2.7", "2102", "2102.1"], "2.7.1"),
    ] {
        let node = maker_of(versions).await;
        draft(&node, "Eiche", fix);
        publish(&node).await.unwrap();
        assert!(listed(&node).last().unwrap().is_aside, "{fix}");
    }
}

#[tokio::test]
async fn same_files_correct_their_release() {
    let mut node = maker_of(&["2.0", "21.0"]).await;
    node.authoring.sources.clock = Clock::fixed("2026-11-30T13:00:00Z").unwrap();
    edit(
        &node,
        "\"21.0\"",
        "\"2.1.0\"\nrelease_notes = 'Neue Fristen'",
    );
    edit(&node, "CC-BY-4.0", "CC0-1.0");
    assert_eq!(publish(&node).await.unwrap().changes.len(), 1);

    assert_eq!(numbered(&node), ["1: 2.0", "2: 2.1.0"]);
    assert_eq!(listed(&node)[1].date, clock().today());
    assert_eq!(own_entry(&node, SLUG).licence(), Some("CC0-1.0"));
    assert!(node.fields(SLUG).contains_key("release_notes"));
}

#[tokio::test]
async fn known_files_become_the_latest_only_with_a_new_version() {
    let node = maker_of(&["1.0", "2.0"]).await;
    assert!(
        publish_files(&node, "Ahorn", "1.0")
            .await
            .unwrap()
            .changes
            .is_empty()
    );
    publish_files(&node, "Ahorn", "1.1").await.unwrap();
    assert_eq!(numbered(&node), ["1: 1.1", "2: 2.0"]);
    assert_eq!(own_entry(&node, SLUG).words(), "Birke");

    publish_files(&node, "Ahorn", "2.1").await.unwrap();
    assert_eq!(numbered(&node), ["1: 2.1", "2: 2.0 aside"]);
    assert_eq!(own_entry(&node, SLUG).words(), "Ahorn");

    node.undo().await.unwrap();
    assert_eq!(numbered(&node), ["1: 1.1", "2: 2.0"]);
}

#[tokio::test]
async fn release_that_is_set_aside_leaves_its_asset_alone() {
    let node = maker_of(&["2.0"]).await;
    let before = own_entry(&node, SLUG);
    draft(&node, "Birke", "1.9");
    edit(&node, "Zwei Fahrzeuge", "Ein Fahrzeug");
    let published = publish(&node).await.unwrap();

    assert_eq!(numbered(&node), ["1: 2.0", "2: 1.9 aside"]);
    assert_eq!(own_entry(&node, SLUG), before);
    assert!(
        published
            .problems
            .iter()
            .any(|problem| problem.slug == "release_only")
    );
}

#[tokio::test]
async fn latest_release_brings_its_words() {
    let node = maker_of(&["1.0", "2.0", "1.1"]).await;
    for (version, words, expected) in [
        ("1.1", "Zeder", ["1: 1.0", "2: 2.0", "3: 1.1"]),
        ("1.0", "Ahorn", ["1: 1.0", "2: 2.0 aside", "3: 1.1 aside"]),
        ("2.0", "Birke", ["1: 1.0", "2: 2.0", "3: 1.1 aside"]),
    ] {
        let request = LatestRequest {
            slug: format!("plan@{version}"),
            ..LatestRequest::default()
        };
        node.authoring.make_latest(request).await.unwrap();
        assert_eq!(numbered(&node), expected);
        assert_eq!(own_entry(&node, SLUG).words(), words);
    }
}

#[tokio::test]
async fn known_files_keep_a_version_that_the_draft_omits() {
    let node = maker_of(&["1.0", "2.0"]).await;
    draft(&node, "Ahorn", "1.0");
    edit(&node, "version = \"1.0\"", "");
    publish(&node).await.unwrap();
    assert_eq!(numbered(&node), ["1: 1.0", "2: 2.0"]);
}

#[tokio::test]
async fn used_version_needs_consent() {
    let node = maker_of(&["1.0", "2.0"]).await;
    draft(&node, "Zeder", "2.0");
    assert_eq!(errors(publish(&node).await), ["version_used"]);
    publish_files(&node, "Zeder", "2.0").await.unwrap();
    assert_eq!(numbered(&node), ["1: 1.0", "2: 2.0", "3: 2.0"]);
}

#[tokio::test]
async fn editing_text_or_pictures_touches_no_release() {
    let node = maker_of(&["1.0", "2.0"]).await;
    // Even a recalled release does not stand in the way.
    recall(&node, "plan@2.0").await;
    let before = release_leaves(&node);

    edit(&node, "Zwei Fahrzeuge", "Drei Fahrzeuge");
    assert_eq!(publish(&node).await.unwrap().changes.len(), 1);

    fs::write(
        node.drafts().join("plan/bild.png"),
        include_bytes!("cases/gps.png"),
    )
    .unwrap();
    edit(
        &node,
        "'main' }",
        "'main' }, { path = 'bild.png', role = 'screenshot' }",
    );
    publish(&node).await.unwrap();
    assert_eq!(own_entry(&node, SLUG).pictures().unwrap().files(), 1);
    assert_eq!(release_leaves(&node), before);
}

#[tokio::test]
async fn recalled_or_erased_files_are_refused() {
    let node = maker_of(&["1.0", "2.0", "3.0"]).await;
    recall(&node, "plan@1.0").await;
    withdraw(&node, "plan@2.0", "legal").await;
    assert_eq!(
        errors(publish_files(&node, "Ahorn", "4.0").await),
        ["files_recalled"]
    );
    assert_eq!(
        errors(publish_files(&node, "Birke", "4.0").await),
        ["files_erased"]
    );

    withdraw(&node, "plan@1.0", "mistake").await;
    assert_eq!(
        errors(publish_files(&node, "Ahorn", "4.0").await),
        ["files_recalled"]
    );
}

#[tokio::test]
async fn corrected_attachment_is_a_new_release() {
    let node = maker_of(&[]).await;
    let contract = node.drafts().join("plan/vertrag.md");
    draft(&node, "Ahorn", "1.0");
    edit(
        &node,
        "'main' }",
        "'main' }, { path = 'vertrag.md', role = 'documentation' }",
    );
    fs::write(&contract, "Falsch").unwrap();
    publish(&node).await.unwrap();
    recall(&node, "plan@1.0").await;

    fs::write(&contract, "Richtig").unwrap();
    edit(&node, "\"1.0\"", "\"1.1\"");
    publish(&node).await.unwrap();
    assert_eq!(numbered(&node), ["1: 1.0", "2: 1.1"]);
}

#[tokio::test]
async fn draft_cannot_drop_all_files() {
    let node = maker_of(&["1.0"]).await;
    edit(&node, FILES, "");
    assert_eq!(errors(publish(&node).await), ["files_removed"]);
}

#[tokio::test]
async fn withdraws_one_release_and_erases_it_later() {
    let node = maker_of(&["1.0", "2.0"]).await;
    let by_id = format!("plan@{}", listed(&node)[1].id());
    assert_eq!(
        try_withdraw(&node, "plan@2.0", "mistake").await.unwrap(),
        ["words_withdrawn", "holders_warned"]
    );
    assert_eq!(numbered(&node), ["1: 1.0"]);
    assert_eq!(own_entry(&node, SLUG).content_version(), Some("1.0"));

    assert_eq!(
        try_withdraw(&node, &by_id, "mistake").await,
        Err(ErrorCode::Withdrawn)
    );
    assert_eq!(
        try_withdraw(&node, "plan@2.0", "legal").await,
        Err(ErrorCode::NotFound)
    );
    withdraw(&node, &by_id, "legal").await;
    assert!(release_leaves(&node).iter().any(Leaf::is_erased));
    assert_eq!(numbered(&node), ["1: 1.0"]);
}

#[tokio::test]
async fn withdrawn_release_can_be_recalled_by_its_id() {
    let node = maker_of(&["1.0", "2.0"]).await;
    let by_id = format!("plan@{}", listed(&node)[1].id());
    withdraw(&node, "plan@2.0", "mistake").await;
    let request = RecallRequest {
        slugs: vec!["plan@2.0".into()],
        reason: Some("Unsicher".into()),
        ..RecallRequest::default()
    };
    let failure = node.authoring.recall(request).await.unwrap_err();
    assert!(format!("{failure:?}").contains(&by_id), "{failure:?}");

    recall(&node, &by_id).await;
    assert_eq!(
        errors(publish_files(&node, "Birke", "2.1").await),
        ["files_recalled"]
    );
}

#[tokio::test]
async fn withdrawn_asset_takes_its_releases_along() {
    let node = maker_of(&["1.0", "2.0"]).await;
    let before = listed(&node);
    assert_eq!(
        try_withdraw(&node, SLUG, "mistake").await.unwrap(),
        ["holders_warned"]
    );
    assert!(listed(&node).is_empty());

    node.undo().await.unwrap();
    assert_eq!(listed(&node), before);
}

#[tokio::test]
async fn replaced_asset_leaves_its_releases_listed() {
    let node = maker_of(&["1.0", "2.0"]).await;
    assert_eq!(try_withdraw(&node, SLUG, "replaced").await, Ok(Vec::new()));
    assert_eq!(numbered(&node), ["1: 1.0", "2: 2.0"]);
}

#[tokio::test]
async fn erasing_an_asset_erases_unlisted_releases_too() {
    let node = maker_of(&["1.0", "2.0", "3.0"]).await;
    withdraw(&node, "plan@2.0", "legal").await;
    withdraw(&node, "plan@1.0", "mistake").await;
    withdraw(&node, SLUG, "legal").await;
    let erased: Vec<_> = release_leaves(&node).iter().map(Leaf::is_erased).collect();
    assert_eq!(erased, [true; 3]);
}

#[tokio::test]
async fn erasing_the_newest_release_clears_the_words() {
    let node = maker_of(&["1.0", "2.0", "3.0"]).await;
    for (name, is_newest) in [("plan@1.0", false), ("plan@3.0", true)] {
        let warnings = try_withdraw(&node, name, "personal-data").await.unwrap();
        assert!(warnings.contains(&"backup_advised".to_owned()));
        assert!(warnings.contains(&"erasure_words".to_owned()));
        assert_eq!(own_entry(&node, SLUG).words().is_empty(), is_newest);
    }
    assert_eq!(node.undo().await.unwrap_err().code(), ErrorCode::NotFound);
}

#[tokio::test]
async fn undo_unlists_a_new_release() {
    let node = maker_of(&["1.0"]).await;
    let before = own_entry(&node, SLUG);
    publish_files(&node, "Birke", "2.0").await.unwrap();

    let undone = node.authoring.undo(UndoRequest::default()).await.unwrap();
    assert!(
        undone
            .warnings
            .iter()
            .any(|warning| warning.slug == "holders_warned")
    );
    assert_eq!(numbered(&node), ["1: 1.0"]);
    assert_eq!(own_entry(&node, SLUG), before);
}

#[tokio::test]
async fn damaged_undo_record_is_reported_and_erased() {
    let node = maker_of(&["1.0"]).await;
    let home = &node.authoring.sources.home;
    std::fs::write(home.undo(), "{\"replaced\": [\"Erika Muster").unwrap();

    let refusal = node.undo().await.unwrap_err();
    assert_eq!(*refusal.message(), msg!("error-not_found-undo_damaged"));
    crate::undo::erase(home, |_| Ok(true)).unwrap();
    assert!(!home.undo().exists());
}

#[tokio::test]
async fn undo_of_a_correction_keeps_the_release() {
    let node = maker_of(&["1.0", "2.0"]).await;
    publish_files(&node, "Ahorn", "3.0").await.unwrap();
    node.undo().await.unwrap();
    assert_eq!(numbered(&node), ["1: 1.0", "2: 2.0"]);
}

#[tokio::test]
async fn new_identity_copies_ids_and_numbers() {
    let old = maker_of(&["1.0", "2.0", "3.0"]).await;
    withdraw(&old, "plan@1.0", "legal").await;
    recall(&old, "plan@3.0").await;
    let [new] = network(["uelzen"]);
    old.replicate_to(&new).await;
    assert_eq!(
        errors(publish_files(&new, "Zeder", "4.0").await),
        ["files_not_inherited"]
    );

    let request = PublishRequest {
        slugs: vec![SLUG.into()],
        ..PublishRequest::default()
    };
    new.authoring
        .inherit("uelzen".into(), request)
        .await
        .unwrap();
    assert_eq!(numbered(&new), ["2: 2.0", "3: 3.0"]);
    assert_eq!(listed(&new), listed(&old));
    assert_eq!(
        errors(publish_files(&new, "Zeder", "4.0").await),
        ["files_recalled"]
    );
    assert_eq!(
        errors(publish_files(&new, "Ahorn", "4.0").await),
        ["files_erased"]
    );
}

#[tokio::test]
async fn recall_of_a_withdrawn_asset_names_its_releases() {
    let node = maker_of(&["1.0"]).await;
    withdraw(&node, SLUG, "mistake").await;
    recall(&node, SLUG).await;
    assert_eq!(
        errors(publish_files(&node, "Ahorn", "1.0").await),
        ["files_recalled"]
    );
}

#[tokio::test]
async fn copy_lists_every_release_and_cannot_be_undone() {
    let old = maker_of(&["1.0", "1.1", "1.2"]).await;
    let [new] = network(["uelzen"]);
    old.replicate_to(&new).await;

    let copying = new
        .authoring
        .inherit("uelzen".into(), PublishRequest::default());
    let copied = copying.await.unwrap().0.data;
    let changes = copied.changes.iter();
    let mut versions: Vec<_> = changes
        .filter_map(|change| change.version.as_deref())
        .collect();
    versions.sort_unstable();
    assert_eq!(versions, ["1.0", "1.1", "1.2"]);
    assert_eq!(copied.undo, None);
    assert_eq!(new.undo().await.unwrap_err().code(), ErrorCode::NotFound);
}
