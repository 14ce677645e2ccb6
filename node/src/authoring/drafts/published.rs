//! Remembers the state in which each draft was last published, in a list beside the drafts that
//! `sha256sum -c` can read.
//!
//! `adopt` and `withdraw` change published entries without their drafts, and another copy of the
//! home may have published as well. The node therefore needs to know which drafts were edited
//! since, and which version they are based on. The list lies beside the drafts, so that it is part
//! of backups and version control.

use std::collections::BTreeMap;
use std::path::Path;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{Change, DraftText, Problem, ProblemLevel, PublishData};
use kreisnetz_identity::Digest;

use super::folder::{all_of, text};
use crate::authoring::skipped_drafts::BEHIND;
use crate::home;

/// Name of the list in the folder of drafts.
const NAME: &str = "published.sha256";
/// Bytes of the list that are read: a line for each of ten thousand drafts is shorter.
const BYTES_MAX: u64 = 2 * 1024 * 1024;

/// Begins a line with the digest and slug of an entry; to `sha256sum` it is a comment.
const ENTRY: &str = "# entry ";
/// Placeholder for the digest during a publication.
const UNKNOWN: &str = "?";

/// Reads all drafts of a folder, by name, each with what the list says of it; a folder that is not
/// there has none.
///
/// # Errors
///
/// Those of a draft that cannot be read.
pub fn read_drafts(home: &Path, folder: &Path) -> Result<Vec<DraftText>, Failure> {
    let full = home.join(folder);
    let published = Published::of(&full);
    let mut drafts = Vec::new();
    for path in all_of(&full)? {
        let Some(slug) = path.file_stem().and_then(|stem| stem.to_str()) else {
            continue;
        };
        let shown = path
            .strip_prefix(home)
            .unwrap_or(&path)
            .display()
            .to_string();
        let draft = DraftText {
            slug: slug.to_owned(),
            path: shown,
            text: text(&path)?,
            published: false,
            entry: None,
        };
        drafts.push(DraftText {
            published: published.has(&draft),
            entry: published.entry(&draft),
            ..draft
        });
    }
    drafts.sort_by(|one, other| one.slug.cmp(&other.slug));
    Ok(drafts)
}

/// The list of published drafts: SHA-256 of the drafts and of their entries, in hexadecimal.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Published {
    /// SHA-256 of each draft, by file name.
    drafts: BTreeMap<String, String>,
    /// Digest of each draft's entry, by slug.
    entries: BTreeMap<String, String>,
}

impl Published {
    /// Reads the list of a folder. Where it cannot be read nothing is known, and every draft counts
    /// as touched.
    #[must_use]
    pub fn of(folder: &Path) -> Self {
        let Ok(text) = home::read_text(&folder.join(NAME), BYTES_MAX) else {
            return Self::default();
        };
        let rows = |line: &str| {
            line.split_once("  ")
                .map(|(digest, name)| (name.to_owned(), digest.to_owned()))
        };
        let (entries, drafts): (Vec<&str>, Vec<&str>) =
            text.lines().partition(|line| line.starts_with(ENTRY));
        Self {
            drafts: drafts.into_iter().filter_map(rows).collect(),
            entries: entries
                .into_iter()
                .filter_map(|line| rows(line.strip_prefix(ENTRY)?))
                .collect(),
        }
    }

    /// Returns the value of [`DraftText::entry`].
    fn entry(&self, draft: &DraftText) -> Option<String> {
        match self.entries.get(&draft.slug) {
            Some(digest) => (digest != UNKNOWN).then(|| digest.clone()),
            None => (!self.drafts.contains_key(&file_name(draft))).then(String::new),
        }
    }

    /// Says whether a draft lies as it was when it was last published.
    fn has(&self, draft: &DraftText) -> bool {
        self.drafts
            .get(&file_name(draft))
            .is_some_and(|digest| *digest == digest_of(draft))
    }

    /// Whether the draft file of a slug is unchanged since it was published; false if it is unreadable.
    #[must_use]
    pub fn is_unedited(&self, folder: &Path, slug: &str) -> bool {
        let name = format!("{slug}.toml");
        text(&folder.join(&name)).is_ok_and(|text| {
            self.drafts.get(&name) == Some(&Digest::of(text.as_bytes()).to_string())
        })
    }

    /// Notes the drafts of a publication: those that were named, all of them where none was, with
    /// the entries that changed by it; nothing is known of those where the answer did not come.
    /// Drafts that are gone are forgotten, and one that was not published is left as it was.
    ///
    /// # Errors
    ///
    /// Those of a failing disk.
    pub fn note(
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
        let is_left_out = |draft: &DraftText| {
            let leaves_out = |said: &Problem| {
                said.file == draft.path
                    && (said.slug == BEHIND || said.level == ProblemLevel::Error)
            };
            published.is_some_and(|data| data.problems.iter().any(leaves_out))
        };
        for draft in drafts.iter().filter(|draft| {
            (named.is_empty() || named.contains(&draft.slug)) && !is_left_out(draft)
        }) {
            let is_unedited = named.is_empty() && self.has(draft);
            self.drafts.insert(file_name(draft), digest_of(draft));
            let is_of = |change: &&Change| change.reference.rsplit('/').next() == Some(&draft.slug);
            match published.map(|data| {
                data.changes
                    .iter()
                    .find(is_of)
                    .and_then(|change| change.digest.clone())
            }) {
                Some(Some(digest)) => drop(self.entries.insert(draft.slug.clone(), digest)),
                Some(None) => {}
                None if is_unedited => {}
                None => drop(self.entries.remove(&draft.slug)),
            }
        }
        if self == Self::of(folder) {
            Ok(())
        } else {
            self.write(folder)
        }
    }

    /// Marks the published digest of the named drafts as unknown; of all, if none is named.
    /// Unedited drafts keep their entry, which shows that they are stale after a restored snapshot.
    ///
    /// # Errors
    ///
    /// Those of a failing disk.
    pub fn forget_entries(
        &self,
        folder: &Path,
        drafts: &[DraftText],
        named: &[String],
    ) -> Result<(), Failure> {
        let mut unknown = self.clone();
        for draft in drafts {
            if named.contains(&draft.slug) || (named.is_empty() && !self.has(draft)) {
                unknown.entries.insert(draft.slug.clone(), UNKNOWN.into());
            }
        }
        if unknown == *self {
            Ok(())
        } else {
            unknown.write(folder)
        }
    }

    /// Records a draft that was made from the published entry with this digest.
    pub(crate) fn insert(&mut self, slug: &str, text: &str, entry: Digest) {
        self.drafts.insert(
            format!("{slug}.toml"),
            Digest::of(text.as_bytes()).to_string(),
        );
        self.entries.insert(slug.to_owned(), entry.to_string());
    }

    /// Returns the slugs of the drafts that were published.
    pub(crate) fn slugs(&self) -> impl Iterator<Item = &str> {
        self.drafts
            .keys()
            .filter_map(|name| name.strip_suffix(".toml"))
    }

    /// Forgets a draft; returns whether it was listed.
    pub(crate) fn remove(&mut self, slug: &str) -> bool {
        let draft = self.drafts.remove(&format!("{slug}.toml"));
        self.entries.remove(slug).or(draft).is_some()
    }

    /// Writes the list; where there is no folder of drafts, none is made.
    ///
    /// # Errors
    ///
    /// Those of a failing disk.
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
            .map(|(slug, digest)| format!("{ENTRY}{digest}  {slug}\n"));
        home::replace(
            &folder.join(NAME),
            0o640,
            drafts.chain(entries).collect::<String>().as_bytes(),
        )
    }
}

fn file_name(draft: &DraftText) -> String {
    format!("{}.toml", draft.slug)
}

fn digest_of(draft: &DraftText) -> String {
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

    fn answer(changes: Vec<Change>) -> PublishData {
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
    fn what_a_draft_became_is_not_known_while_it_is_being_published() {
        let folder = tempfile::tempdir().unwrap();
        let (kuubu, bus) = (
            draft("kuubu", "kind = \"asset\"\n"),
            draft("buergerbus", "kind = \"service\"\n"),
        );
        let entries = [("kuubu", "1f"), ("buergerbus", "2e")]
            .map(|(slug, digest)| (slug.to_owned(), digest.to_owned()));
        let published = Published {
            drafts: BTreeMap::new(),
            entries: BTreeMap::from(entries),
        };
        published.write(folder.path()).unwrap();
        let drafts = [kuubu.clone(), bus.clone()];
        published
            .forget_entries(folder.path(), &drafts, &["kuubu".to_owned()])
            .unwrap();
        let known = || [&kuubu, &bus].map(|draft| Published::of(folder.path()).entry(draft));
        assert_eq!(known(), [None, Some("2e".to_owned())]);
        published
            .forget_entries(folder.path(), &drafts, &[])
            .unwrap();
        assert_eq!(known(), [None, None]);

        let left_out = PublishData {
            problems: vec![Problem::new(
                ProblemLevel::Warning,
                &kuubu.path,
                BEHIND,
                BTreeMap::new(),
            )],
            ..answer(Vec::new())
        };
        published
            .note(
                folder.path(),
                &[kuubu.clone(), bus.clone()],
                &[],
                Some(&left_out),
            )
            .unwrap();
        assert_eq!(
            known(),
            [Some("1f".to_owned()), Some("2e".to_owned())],
            "what was left out stays known as older"
        );
    }

    #[test]
    fn a_draft_is_known_as_published_until_somebody_touches_it() {
        let folder = tempfile::tempdir().unwrap();
        let (kuubu, bus) = (
            draft("kuubu", "kind = \"asset\"\n"),
            draft("buergerbus", "kind = \"service\"\n"),
        );
        assert!(!Published::of(folder.path()).has(&kuubu));
        Published::of(folder.path())
            .note(
                folder.path(),
                &[kuubu.clone(), bus.clone()],
                &["kuubu".to_owned()],
                Some(&answer(Vec::new())),
            )
            .unwrap();
        let published = Published::of(folder.path());
        assert!(
            published.has(&kuubu) && !published.has(&bus),
            "only what was named was published"
        );
        published
            .note(
                folder.path(),
                &[kuubu.clone(), bus.clone()],
                &[],
                Some(&answer(Vec::new())),
            )
            .unwrap();
        assert!(Published::of(folder.path()).has(&bus));
        assert!(!Published::of(folder.path()).has(&draft("kuubu", "kind = \"asset\" # touched\n")));
        Published::of(folder.path())
            .note(
                folder.path(),
                std::slice::from_ref(&bus),
                &[],
                Some(&answer(Vec::new())),
            )
            .unwrap();
        assert!(
            !Published::of(folder.path()).has(&kuubu),
            "what is gone is forgotten"
        );

        let edited = draft("buergerbus", "kind = \"service\" # edited\n");
        let problem = Problem::new(ProblemLevel::Warning, &edited.path, BEHIND, BTreeMap::new());
        let refused = PublishData {
            problems: vec![problem],
            ..answer(Vec::new())
        };
        Published::of(folder.path())
            .note(
                folder.path(),
                std::slice::from_ref(&edited),
                &[],
                Some(&refused),
            )
            .unwrap();
        assert!(
            !Published::of(folder.path()).has(&edited),
            "it was set aside"
        );
    }

    #[test]
    fn unlisted_draft_is_based_on_no_entry() {
        let kuubu = draft("kuubu", "kind = \"asset\"\n");
        assert_eq!(Published::default().entry(&kuubu), Some(String::new()));
    }

    #[test]
    fn sha256sum_reads_the_list() {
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
        Published::default()
            .note(
                folder.path(),
                std::slice::from_ref(&kuubu),
                &[],
                Some(&answer(vec![entry])),
            )
            .unwrap();
        let published = Published::of(folder.path());
        assert_eq!(published.entry(&kuubu), Some("ab".repeat(32)));
        published
            .note(folder.path(), std::slice::from_ref(&kuubu), &[], None)
            .unwrap();
        let entry = Published::of(folder.path()).entry(&kuubu);
        assert_eq!(entry, Some("ab".repeat(32)), "it was not edited");
        let checked = std::process::Command::new("sha256sum")
            .args(["-c", "--strict", NAME])
            .current_dir(folder.path())
            .output()
            .unwrap();
        assert!(checked.status.success(), "{checked:?}");
    }
}
