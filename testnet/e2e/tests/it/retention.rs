//! Retention of files whose entry is missing from the store.

use std::fs;

use crate::compromised_keys::{publish_asset, retained_for};
use crate::erasure::end_adoption;
use crate::town::{Node, Town, wait_for};

/// Whether the node stores the file that `publish_asset` writes for `version`.
pub(crate) fn has_file(node: &Node, version: &str) -> bool {
    let files = fs::read_dir(node.home.join("blobs/files")).unwrap();
    files
        .flatten()
        .any(|file| fs::read(file.path()).is_ok_and(|bytes| bytes == version.as_bytes()))
}

#[test]
fn keeps_adopted_files_until_the_adoption_ends() {
    let mut town = Town::started(2);
    let [publisher, adopter] = &mut town.nodes[..] else {
        unreachable!()
    };
    publish_asset(publisher, "kuubu", "1.0.0");
    wait_for("the first version", || has_file(adopter, "1.0.0"));
    adopter.line("adopt uelzen/kuubu --yes").ok();
    wait_for("the adoption", || {
        !retained_for(adopter, "Adopted").is_empty()
    });
    adopter.stop();
    let adopted = retained_for(adopter, "Adopted");

    // Without this file the adopted version is unpinned, so the next version replaces it.
    fs::remove_file(adopter.home.join(kreisnetz_home::LOCAL_RELEASES_FILE)).unwrap();
    publish_asset(publisher, "kuubu", "2.0.0");
    adopter.start();
    // Housekeeping updates the retention reasons before it fetches.
    wait_for("the second version", || has_file(adopter, "2.0.0"));
    assert_eq!(retained_for(adopter, "Adopted"), adopted);
    assert!(retained_for(adopter, "Retired").is_empty());

    publisher.withdraw("kuubu", "personal-data");
    wait_for("the deletion of the copy", || !has_file(adopter, "2.0.0"));
    adopter.stop();
    town.advance_days(31);
    let adopter = &mut town.nodes[1];
    adopter.start();
    adopter.line("sync").ok();
    assert!(has_file(adopter, "1.0.0"));
    end_adoption(adopter, "uelzen/kuubu");
    wait_for("the deletion", || !has_file(adopter, "1.0.0"));
}

#[test]
fn keeps_copy_when_entry_returns() {
    let mut town = Town::started(2);
    let [publisher, holder] = &mut town.nodes[..] else {
        unreachable!()
    };
    publish_asset(publisher, "kuubu", "1.0.0");
    wait_for("the replica", || has_file(holder, "1.0.0"));

    publisher.withdraw("kuubu", "mistake");
    wait_for("the grace period", || {
        !retained_for(holder, "Retired").is_empty()
    });
    publisher.publish_draft("kuubu", &["--yes"]).ok();
    wait_for("the reinstatement", || {
        retained_for(holder, "Retired").is_empty()
    });
    assert_eq!(retained_for(holder, "Keeper").len(), 1);
    assert!(has_file(holder, "1.0.0"));
}
