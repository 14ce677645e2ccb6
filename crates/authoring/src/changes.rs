//! Collects a command's changes to our catalog before they are signed.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{Operation, PlannedFile, Problem, ProblemLevel};
use kreisnetz_catalog::{Change, Leaf};
use kreisnetz_entries::Slug as EntrySlug;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::manifest::{Manifest, ManifestFile};
use kreisnetz_store::Reader;

use super::View;
use kreisnetz_home::store::read_failure;

/// Pending changes to our catalog.
#[derive(Default)]
pub(super) struct ChangeSet {
    pub(super) changes: Vec<Change>,
    pub(super) descriptions: Vec<kreisnetz_api::Change>,
    pub(super) problems: Vec<Problem>,
    pub(super) manifests: Vec<(EntrySlug, Manifest)>,
}

/// Returns the entry currently published under `slug` in our catalog.
pub(super) fn published_entry(
    reader: &Reader,
    view: &View,
    slug: &EntrySlug,
) -> Result<Option<Entry>, Failure> {
    let leaf = reader.leaf(&view.own(), slug).map_err(read_failure)?;
    let Some((digest, _)) = leaf.as_ref().and_then(Leaf::entry) else {
        return Ok(None);
    };
    let bytes = reader.entry(&digest).map_err(read_failure)?;
    Ok(bytes.and_then(|bytes| Entry::parse(&bytes).ok()))
}

impl ChangeSet {
    /// Whether the draft `file` has errors. If `file` is `None`, checks all drafts.
    pub(super) fn has_errors(&self, file: Option<&str>) -> bool {
        self.problems.iter().any(|problem| {
            problem.level == ProblemLevel::Error && file.is_none_or(|file| problem.file == file)
        })
    }

    /// Records a withdrawal.
    pub(super) fn withdraw(
        &mut self,
        county: &str,
        leaf: &Leaf,
        before: Option<&Entry>,
        reason: &str,
    ) {
        self.changes.push(Change::Withdraw {
            slug: leaf.slug().clone(),
            reason: reason.to_owned(),
        });
        self.descriptions.push(kreisnetz_api::Change {
            op: Operation::Withdraw,
            reference: format!("{county}/{}", leaf.slug()),
            kind: leaf.kind().to_owned(),
            version_before: before
                .and_then(|entry| entry.content_version())
                .map(Into::into),
            version_after: None,
            bytes: leaf.entry().map_or(0, |(_, length)| length),
            digest: None,
            files: Vec::new(),
            files_held_by: None,
        });
    }

    pub(super) fn put(
        &mut self,
        county: &str,
        entry: &Entry,
        before: Option<&Entry>,
        manifest: Option<&Manifest>,
    ) {
        self.changes.push(Change::Put {
            slug: entry.slug().clone(),
            kind: entry.kind_name().to_owned(),
            entry: entry.bytes().to_vec(),
        });
        self.descriptions.push(kreisnetz_api::Change {
            op: if before.is_some() {
                Operation::Change
            } else {
                Operation::Add
            },
            reference: format!("{county}/{}", entry.slug()),
            kind: entry.kind_name().to_owned(),
            version_before: before
                .and_then(|before| before.content_version())
                .map(Into::into),
            version_after: entry.content_version().map(Into::into),
            bytes: entry.bytes().len() as u64 + manifest.map_or(0, Manifest::bytes),
            digest: Some(entry.digest().to_string()),
            files: manifest
                .map_or(&[][..], Manifest::files)
                .iter()
                .map(planned_file)
                .collect(),
            files_held_by: None,
        });
    }
}

fn planned_file(file: &ManifestFile) -> PlannedFile {
    PlannedFile {
        path: file.path().to_string(),
        size_bytes: file.size(),
    }
}
