//! Tests for forks caused by a cloned machine, a restored snapshot or a stolen key.

use kreisnetz_api::{AcknowledgeRequest, PublishData};
use kreisnetz_catalog::Head;
use kreisnetz_identity::Timestamp;
use kreisnetz_testkit::{key, sign_head, signer};

use super::*;

impl TestNode {
    async fn publish_bus(&self, title: &str) -> PublishData {
        self.write("buergerbus", &SERVICE.replace("Bürgerbus Wendland", title));
        self.authoring.publish(self.request()).await.unwrap().data
    }

    /// Publishes the draft of the bus, based on the entry with the digest `base`.
    async fn publish_on(&self, base: &str, skip_withdrawn: bool) -> Result<PublishData, Failure> {
        let mut request = self.stage("buergerbus").0;
        (request.drafts[0].based_on, request.drafts[0].skip_withdrawn) =
            (vec![base.to_owned()], skip_withdrawn);
        Ok(self.authoring.publish(request).await?.data)
    }
}

/// Returns two clones of a node, and the digest of their only entry.
async fn clones() -> (TestNode, TestNode, String) {
    let [uelzen] = network(["uelzen"]);
    let published = uelzen.publish_bus("Bürgerbus").await;
    let folder = uelzen.stop().await;
    let copy = TempDir::new().unwrap();
    let copied = std::process::Command::new("cp")
        .arg("-a")
        .args([&folder.path().join("home"), copy.path()])
        .status();
    assert!(copied.unwrap().success());
    let digest = published.changes[0].digest.clone().unwrap();
    (open(folder), open(copy), digest)
}

fn outcome(data: &PublishData) -> (usize, Vec<&str>) {
    let problems = data.problems.iter().map(|problem| problem.slug.as_str());
    let problems = problems.filter(|slug| slug.starts_with("draft_"));
    (data.changes.len(), problems.collect())
}

#[tokio::test]
async fn entry_lost_in_a_fork_is_saved_to_a_file() {
    let (here, there, _) = clones().await;
    let lost = here.publish_bus("Rufbus").await.changes[0]
        .digest
        .clone()
        .unwrap();
    there.publish_bus("Kleinbus").await;
    there.publish_bus("Dorfbus").await;
    there.replicate_to(&here).await;

    let save = || crate::lost_entries::save_all(&here.home(), &here.store_view.db).unwrap();
    let unsaved = || {
        kreisnetz_query::foreign_heads(&here.store_view.db)
            .unwrap()
            .unsaved
    };
    assert_eq!(unsaved(), 1);
    assert_eq!(save().len(), 1);
    let path = here.home().resolve(format!(
        "conflicts/buergerbus.{}/buergerbus.toml",
        &lost[..8]
    ));
    let edited = fs::read_to_string(&path).unwrap() + "# checked\n";
    fs::write(&path, &edited).unwrap();
    here.authoring.storage.forget_lost(save()).await.unwrap();
    assert_eq!(unsaved(), 0);
    assert_eq!(fs::read_to_string(&path).unwrap(), edited);
    assert_eq!(fs::read_dir(path.parent().unwrap()).unwrap().count(), 1);

    here.write("buergerbus", &edited);
    let again = here.authoring.publish(here.request()).await.unwrap().data;
    assert_eq!(again.changes[0].digest, Some(lost));
}

#[tokio::test]
async fn outdated_draft_does_not_overwrite_merged_changes() {
    let (here, there, base) = clones().await;
    there.publish_bus("Dorfbus").await;
    there.replicate_to(&here).await;
    let refused = here.publish_on(&base, false).await.unwrap_err();
    assert_eq!(refused.problems()[0].slug, "draft_outdated");
}

#[tokio::test]
async fn erased_entry_is_not_republished_by_accident() {
    let (here, there, base) = clones().await;
    super::withdraw(&there, "buergerbus", "legal").await;
    there.replicate_to(&here).await;
    let plain = here.publish_on(&base, true).await.unwrap();
    assert_eq!(outcome(&plain), (0, vec!["draft_withdrawn"]));
    let named = here.publish_on(&base, false).await.unwrap_err();
    assert_eq!(named.problems()[0].slug, "draft_erased");

    let mut request = here.stage("buergerbus").0;
    request.drafts[0].allow_repeat = true;
    let allowed = here.authoring.publish(request).await.unwrap().data;
    assert_eq!(outcome(&allowed), (1, vec!["draft_erased"]));
}

#[tokio::test]
async fn fork_acknowledgement_rejects_outdated_count() {
    let (here, there, _) = clones().await;
    let request = |count, dry_run| AcknowledgeRequest { count, dry_run };
    let acknowledge = async |count, dry_run| {
        let response = here.authoring.acknowledge(request(count, dry_run)).await;
        response
            .map(|response| response.data.foreign_heads.count)
            .map_err(|failure| failure.code())
    };
    there.publish_bus("Dorfbus").await;
    there.replicate_to(&here).await;
    assert_eq!(acknowledge(None, true).await, Ok(1));
    there.publish_bus("Rufbus").await;
    there.replicate_to(&here).await;
    assert_eq!(
        acknowledge(Some(1), false).await,
        Err(ErrorCode::ExpectationFailed)
    );
    assert_eq!(acknowledge(Some(2), false).await, Ok(2));
    assert_eq!(acknowledge(None, true).await, Ok(0));

    there.publish_bus("Kleinbus").await;
    there.replicate_to(&here).await;
    let home = here.home();
    let _folder = here.stop().await;
    let stopped = || acknowledge_stopped(&home, request(None, false), clock().now()).unwrap();
    assert_eq!(
        [stopped(), stopped()].map(|response| response.data.foreign_heads.count),
        [1, 0]
    );
}

/// Recovers `node` with new keys. Returns the restarted node.
async fn recover(node: TestNode, sheet: &std::path::Path) -> TestNode {
    let home = node.home();
    let folder = node.stop().await;
    let sheet = kreisnetz_lifecycle::recovery_sheet::RecoverySheet::parse(
        "sheet",
        &fs::read_to_string(sheet).unwrap(),
    )
    .unwrap();
    let identity = Arc::new(own_identity(&home).unwrap());
    let root = sheet.key.root_key();
    let epoch = clock().now().as_seconds();
    let signer = signer(&identity, &root, key(9), epoch);
    let mut store = kreisnetz_home::store::open(&home).unwrap();
    let leaves = store.reader().leaves(&signer.publisher()).unwrap();
    kreisnetz_store::recover(&mut store, &signer, &leaves, Vec::new(), clock().now()).unwrap();
    home.write_signer(&signer).unwrap();
    drop(store);
    open(folder)
}

#[tokio::test]
async fn old_node_cannot_publish_after_key_recovery() {
    let (here, there, _) = clones().await;
    let there = recover(there, &here.folder.path().join("sheet.txt")).await;
    there.replicate_to(&here).await;
    here.write("rufbus", SERVICE);
    for dry_run in [true, false] {
        let refused = here
            .authoring
            .publish(PublishRequest {
                dry_run,
                ..here.request()
            })
            .await;
        assert_eq!(refused.unwrap_err().code(), ErrorCode::Moved);
    }
    let rank = |node: &TestNode| node.authoring.sources.snapshot().own_rank();
    assert_eq!(rank(&here), rank(&there));
}

#[tokio::test]
async fn suggests_recovery_when_sequence_numbers_run_out() {
    let (here, _, _) = clones().await;
    let view = here.authoring.sources.snapshot();
    let own = view.derived.publisher(&view.own_id()).unwrap();
    let signer = here.home().read_signer(own.identity.clone()).unwrap();
    let held = own.head.as_ref().unwrap();
    let mut head = Head::clone(held);
    head.seq = u64::MAX;
    head.prev = Some(held.digest());
    head.issued = Timestamp::from_seconds(u64::MAX);
    let serving = here
        .store_view
        .db
        .delta_with_identity(&own.identity, None, Since::Start);
    let serving = serving.unwrap().unwrap();
    let delta = Delta {
        head: sign_head(&head, &signer),
        since: Since::Start,
        leaves: serving.leaves().to_vec(),
        entries: serving.map(Result::unwrap).collect(),
    };
    here.authoring.storage.put(Box::new(delta)).await.unwrap();
    here.write("rufbus", SERVICE);
    let refused = here.authoring.publish(here.request()).await.unwrap_err();
    assert_eq!(refused.code(), ErrorCode::SeqExhausted);
    let hint = kreisnetz_api::i18n::Language::English.say(&refused.hints()[0]);
    assert!(hint.contains("recover"), "{hint}");
}
