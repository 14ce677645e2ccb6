//! Records the last published state of each draft in `published.sha256`, a checksum list compatible
//! with `sha256sum -c`.
//!
//! `adopt` and `withdraw` change entries without touching their drafts, and another copy of the
//! home may also have published. The node therefore needs to know which drafts have been edited,
//! and which version of its entry each draft is based on. The file is stored in the drafts folder
//! so that backups and version control include it.

use std::collections::BTreeMap;
use std::path::Path;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{Change, DraftText, Problem, ProblemLevel, PublishData};
use kreisnetz_identity::Digest;

use super::folder::{list_drafts, read_draft};
use crate::skipped_drafts::BEHIND;

/// File name of the checksum list in the drafts folder.
const FILE_NAME: &str = "published.sha256";
/// Maximum size of the checksum list. Sufficient for 10,000 drafts at one line each.
const BYTES_MAX: u64 = 2 * 1024 * 1024;

/// Prefix of the comment lines that record an entry's digest.
const ENTRY_PREFIX: &str = "# entry ";
/// Placeholder digest used while a publication is in progress.
const UNKNOWN: &str = "?";

/// Reads all drafts in `folder`, sorted by slug. A missing folder counts as empty.
pub fn read_drafts(home: &Path, folder: &Path) -> Result<Vec<DraftText>, Failure> {
    let full = home.join(folder);
    let published = PublishedDrafts::load(&full);
    let mut drafts = Vec::new();
    for path in list_drafts(&full)? {
        let Some(slug) = path.file_stem().and_then(|stem| stem.to_str()) else {
            continue;
        };
        let display_path = path
            .strip_prefix(home)
            .unwrap_or(&path)
            .display()
            .to_string();
        let draft = DraftText {
            slug: slug.to_owned(),
            path: display_path,
            text: read_draft(&path)?,
            published: false,
            entry: None,
        };
        drafts.push(DraftText {
            published: published.is_unchanged(&draft),
            entry: published.base_entry(&draft),
            ..draft
        });
    }
    drafts.sort_by(|one, other| one.slug.cmp(&other.slug));
    Ok(drafts)
}

/// Checksums of the published drafts and of the entries made from them, as hex-encoded SHA-256.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct PublishedDrafts {
    /// SHA-256 of each draft, by file name.
    drafts: BTreeMap<String, String>,
    /// Digest of the published entry that each draft is based on, by slug.
    entries: BTreeMap<String, String>,
}

impl PublishedDrafts {
    /// Reads the checksum list from `folder`. An unreadable list counts as empty.
    pub fn load(folder: &Path) -> Self {
        let Ok(text) = kreisnetz_home::read_text(&folder.join(FILE_NAME), BYTES_MAX) else {
            return Self::default();
        };
        let parse_row = |line: &str| {
            line.split_once("  ")
                .map(|(digest, name)| (name.to_owned(), digest.to_owned()))
        };
        let (entries, drafts): (Vec<&str>, Vec<&str>) = text
            .lines()
            .partition(|line| line.starts_with(ENTRY_PREFIX));
        Self {
            drafts: drafts.into_iter().filter_map(parse_row).collect(),
            entries: entries
                .into_iter()
                .filter_map(|line| parse_row(line.strip_prefix(ENTRY_PREFIX)?))
                .collect(),
        }
    }

    /// Returns the digest of the entry that `draft` is based on, or `None` if it is unknown.
    /// Returns an empty string if the draft has never been published.
    fn base_entry(&self, draft: &DraftText) -> Option<String> {
        match self.entries.get(&draft.slug) {
            Some(digest) => (digest != UNKNOWN).then(|| digest.clone()),
            None => (!self.drafts.contains_key(&file_name(draft))).then(String::new),
        }
    }

    /// Whether the draft is unchanged since it was last published.
    fn is_unchanged(&self, draft: &DraftText) -> bool {
        self.drafts
            .get(&file_name(draft))
            .is_some_and(|digest| *digest == draft_digest(draft))
    }

    /// Whether the draft `slug` is readable and unchanged since it was published.
    pub fn is_unedited(&self, folder: &Path, slug: &str) -> bool {
        let name = format!("{slug}.toml");
        read_draft(&folder.join(&name)).is_ok_and(|text| {
            self.drafts.get(&name) == Some(&Digest::of(text.as_bytes()).to_string())
        })
    }

    /// Marks the drafts listed in `named` as published, or all drafts if it is empty. Drafts that
    /// the node skipped keep their old records.
    ///
    /// The entries' digests are taken from `published`, the node's response. If it is `None`, they
    /// are recorded as unknown.
    pub fn record(
        mut self,
        folder: &Path,
        drafts: &[DraftText],
        named: &[String],
        published: Option<&PublishData>,
    ) -> Result<(), Failure> {
        self.drafts
            .retain(|name, _| drafts.iter().any(|draft| file_name(draft) == *name));
        self.entries
            .retain(|slug, _| drafts.iter().any(|draft| draft.slug == *slug));
        let is_skipped = |draft: &DraftText| {
            let causes_skip = |problem: &Problem| {
                problem.file == draft.path
                    && (problem.slug == BEHIND || problem.level == ProblemLevel::Error)
            };
            published.is_some_and(|data| data.problems.iter().any(causes_skip))
        };
        for draft in drafts
            .iter()
            .filter(|draft| (named.is_empty() || named.contains(&draft.slug)) && !is_skipped(draft))
        {
            let is_unedited = named.is_empty() && self.is_unchanged(draft);
            self.drafts.insert(file_name(draft), draft_digest(draft));
            let is_for_draft =
                |change: &&Change| change.reference.rsplit('/').next() == Some(&draft.slug);
            match published.map(|data| {
                data.changes
                    .iter()
                    .find(is_for_draft)
                    .and_then(|change| change.digest.clone())
            }) {
                Some(Some(digest)) => drop(self.entries.insert(draft.slug.clone(), digest)),
                Some(None) => {}
                None if is_unedited => {}
                None => drop(self.entries.remove(&draft.slug)),
            }
        }
        if self == Self::load(folder) {
            Ok(())
        } else {
            self.write(folder)
        }
    }

    /// Forgets which published entry each draft in `named` is based on, so that an interrupted
    /// `publish` leaves no stale record. An empty `named` selects all edited drafts.
    pub fn invalidate_entries(
        &self,
        folder: &Path,
        drafts: &[DraftText],
        named: &[String],
    ) -> Result<(), Failure> {
        let mut unknown = self.clone();
        for draft in drafts {
            if named.contains(&draft.slug) || (named.is_empty() && !self.is_unchanged(draft)) {
                unknown.entries.insert(draft.slug.clone(), UNKNOWN.into());
            }
        }
        if unknown == *self {
            Ok(())
        } else {
            unknown.write(folder)
        }
    }

    /// Records that the draft `slug` was generated from the published entry with the digest
    /// `entry`.
    pub fn insert(&mut self, slug: &str, text: &str, entry: Digest) {
        self.drafts.insert(
            format!("{slug}.toml"),
            Digest::of(text.as_bytes()).to_string(),
        );
        self.entries.insert(slug.to_owned(), entry.to_string());
    }

    pub(crate) fn is_based_on(&self, slug: &str, entry: Digest) -> bool {
        self.entries.get(slug) == Some(&entry.to_string())
    }

    /// Records that the draft `slug` is based on the entry version `entry`. Does nothing if the
    /// draft's base is already known.
    pub(crate) fn assume_base(&mut self, slug: &str, entry: Digest) {
        if self.entries.get(slug).is_none_or(|base| base == UNKNOWN) {
            self.entries.insert(slug.to_owned(), entry.to_string());
        }
    }

    pub fn slugs(&self) -> impl Iterator<Item = &str> {
        self.drafts
            .keys()
            .filter_map(|name| name.strip_suffix(".toml"))
    }

    /// Removes a draft's record and returns whether it existed.
    pub fn remove(&mut self, slug: &str) -> bool {
        let draft = self.drafts.remove(&format!("{slug}.toml"));
        self.entries.remove(slug).or(draft).is_some()
    }

    /// Writes the checksum list. Does nothing if the drafts folder does not exist.
    pub fn write(&self, folder: &Path) -> Result<(), Failure> {
        if !folder.is_dir() {
            return Ok(());
        }
        let drafts = self
            .drafts
            .iter()
            .map(|(name, digest)| format!("{digest}  {name}\n"));
        let entries = self
            .entries
            .iter()
            .map(|(slug, digest)| format!("{ENTRY_PREFIX}{digest}  {slug}\n"));
        kreisnetz_home::replace(
            &folder.join(FILE_NAME),
            0o640,
            drafts.chain(entries).collect::<String>().as_bytes(),
        )
    }
}

fn file_name(draft: &DraftText) -> String {
    format!("{}.toml", draft.slug)
}

fn draft_digest(draft: &DraftText) -> String {
    Digest::of(draft.text.as_bytes()).to_string()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;
    use kreisnetz_api::Operation;

    fn draft(slug: &str, text: &str) -> DraftText {
        DraftText {
            path: format!("drafts/{slug}.toml"),
            slug: slug.to_owned(),
            text: text.to_owned(),
            published: false,
            entry: None,
        }
    }

    fn publish_data(changes: Vec<Change>) -> PublishData {
        let data = serde_json::json!({
            "dry_run": false, "publisher": { "id": "7f", "ags": "03360", "slug": "uelzen", "name": "Uelzen", "land": "03", "kind": "county", "admission": "self" },
            "epoch": 1, "seq_before": 1, "seq_after": 2, "head": null, "root": "", "count": 1, "changes": [], "problems": [],
            "held_by": [], "shown": "", "undo": null
        });
        PublishData {
            changes,
            ..serde_json::from_value(data).unwrap()
        }
    }

    #[test]
    fn invalidates_cached_digests_of_selected_drafts() {
        let folder = tempfile::tempdir().unwrap();
        let (kuubu, bus) = (
            draft("kuubu", "kind = \"asset\"\n"),
            draft("buergerbus", "kind = \"service\"\n"),
        );
        let entries = [("kuubu", "1f"), ("buergerbus", "2e")]
            .map(|(slug, digest)| (slug.to_owned(), digest.to_owned()));
        let published = PublishedDrafts {
            drafts: BTreeMap::new(),
            entries: BTreeMap::from(entries),
        };
        published.write(folder.path()).unwrap();
        let drafts = [kuubu.clone(), bus.clone()];
        published
            .invalidate_entries(folder.path(), &drafts, &["kuubu".to_owned()])
            .unwrap();
        let known =
            || [&kuubu, &bus].map(|draft| PublishedDrafts::load(folder.path()).base_entry(draft));
        assert_eq!(known(), [None, Some("2e".to_owned())]);
        published
            .invalidate_entries(folder.path(), &drafts, &[])
            .unwrap();
        assert_eq!(known(), [None, None]);

        let left_out = PublishData {
            problems: vec![Problem::new(
                ProblemLevel::Warning,
                &kuubu.path,
                BEHIND,
                BTreeMap::new(),
            )],
            ..publish_data(Vec::new())
        };
        published
            .record(
                folder.path(),
                &[kuubu.clone(), bus.clone()],
                &[],
                Some(&left_out),
            )
            .unwrap();
        assert_eq!(
            known(),
            [Some("1f".to_owned()), Some("2e".to_owned())],
            "a skipped draft keeps its base entry"
        );
    }

    #[test]
    fn tracks_which_drafts_are_unchanged_since_publication() {
        let folder = tempfile::tempdir().unwrap();
        let (kuubu, bus) = (
            draft("kuubu", "kind = \"asset\"\n"),
            draft("buergerbus", "kind = \"service\"\n"),
        );
        assert!(!PublishedDrafts::load(folder.path()).is_unchanged(&kuubu));
        PublishedDrafts::load(folder.path())
            .record(
                folder.path(),
                &[kuubu.clone(), bus.clone()],
                &["kuubu".to_owned()],
                Some(&publish_data(Vec::new())),
            )
            .unwrap();
        let published = PublishedDrafts::load(folder.path());
        assert!(
            published.is_unchanged(&kuubu) && !published.is_unchanged(&bus),
            "only the named draft was published"
        );
        published
            .record(
                folder.path(),
                &[kuubu.clone(), bus.clone()],
                &[],
                Some(&publish_data(Vec::new())),
            )
            .unwrap();
        assert!(PublishedDrafts::load(folder.path()).is_unchanged(&bus));
        assert!(
            !PublishedDrafts::load(folder.path())
                .is_unchanged(&draft("kuubu", "kind = \"asset\" # touched\n"))
        );
        PublishedDrafts::load(folder.path())
            .record(
                folder.path(),
                std::slice::from_ref(&bus),
                &[],
                Some(&publish_data(Vec::new())),
            )
            .unwrap();
        assert!(
            !PublishedDrafts::load(folder.path()).is_unchanged(&kuubu),
            "the record of a deleted draft is removed"
        );

        let edited = draft("buergerbus", "kind = \"service\" # edited\n");
        let problem = Problem::new(ProblemLevel::Warning, &edited.path, BEHIND, BTreeMap::new());
        let refused = PublishData {
            problems: vec![problem],
            ..publish_data(Vec::new())
        };
        PublishedDrafts::load(folder.path())
            .record(
                folder.path(),
                std::slice::from_ref(&edited),
                &[],
                Some(&refused),
            )
            .unwrap();
        assert!(
            !PublishedDrafts::load(folder.path()).is_unchanged(&edited),
            "a skipped draft is not recorded as published"
        );
    }

    #[test]
    fn new_draft_has_empty_entry_digest() {
        let kuubu = draft("kuubu", "kind = \"asset\"\n");
        assert_eq!(
            PublishedDrafts::default().base_entry(&kuubu),
            Some(String::new())
        );
    }

    #[test]
    fn checksum_file_is_compatible_with_sha256sum() {
        let folder = tempfile::tempdir().unwrap();
        let kuubu = draft("kuubu", "title = \"Können für Dörfer\"\n");
        std::fs::write(folder.path().join("kuubu.toml"), &kuubu.text).unwrap();
        let entry = Change {
            op: Operation::Add,
            reference: "uelzen/kuubu".to_owned(),
            kind: "asset".to_owned(),
            version_before: None,
            version_after: None,
            bytes: 7,
            digest: Some("ab".repeat(32)),
            files: Vec::new(),
            files_held_by: None,
        };
        PublishedDrafts::default()
            .record(
                folder.path(),
                std::slice::from_ref(&kuubu),
                &[],
                Some(&publish_data(vec![entry])),
            )
            .unwrap();
        let published = PublishedDrafts::load(folder.path());
        assert_eq!(published.base_entry(&kuubu), Some("ab".repeat(32)));
        published
            .record(folder.path(), std::slice::from_ref(&kuubu), &[], None)
            .unwrap();
        let entry = PublishedDrafts::load(folder.path()).base_entry(&kuubu);
        assert_eq!(
            entry,
            Some("ab".repeat(32)),
            "an unedited draft keeps its base entry"
        );
        let checked = std::process::Command::new("sha256sum")
            .args(["-c", "--strict", FILE_NAME])
            .current_dir(folder.path())
            .output()
            .unwrap();
        assert!(checked.status.success(), "{checked:?}");
    }
}
