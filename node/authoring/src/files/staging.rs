//! Copies the files that a draft lists into the home, reading them with the user's rights.

use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{DraftText, Problem};
use kreisnetz_blobs::{ScanError, open_beneath};
use kreisnetz_entries::draft::{Draft, ListedFile, is_excluded};
use kreisnetz_entries::manifest::{ASSET_BYTES_MAX, FileMode, IMAGE_BYTES_MAX};
use kreisnetz_entries::path::{PATH_PARTS_MAX, PICTURE_COPIES, WHOLE_FOLDER};
use kreisnetz_home::Home;
use toml_edit::DocumentMut;

use super::git::{Checkout, is_repository};
use super::remarks::{Remark, Remarks};
use super::tree::Tree;
use super::{INSPECTED_BYTES_MAX, copy, copy_file, leftovers, licences, located};
use crate::draft_text;

/// Copies the files that the draft `text` lists to `target`, and records their modes in it. They are
/// in the subfolder of `folder` that is named after the slug, or else in `folder` itself.
///
/// Returns problems that name the files left out.
pub fn stage(
    home: &Home,
    text: &mut DraftText,
    folder: &Path,
    target: &Path,
) -> Result<Vec<Problem>, Failure> {
    let is_copy = draft_text::is_copy(&text.text);
    let Some(mut staging) = Staging::new(home, text, target) else {
        return Ok(Vec::new());
    };
    let mut listed = staging.draft.files();

    // A draft that lists the subfolder, or all of `folder`, counts its paths from `folder`.
    let slug = staging.draft.slug().to_string();
    let own = folder.join(&slug);
    let lists_own = listed
        .iter()
        .any(|file| [Some(WHOLE_FOLDER), Some(&slug)].contains(&file.path.parts().next()));
    let is_in_own = |file: &ListedFile| {
        !lists_own
            && home.as_user(&own, || {
                // A link in place of the subfolder could lead anywhere.
                !own.is_symlink() && own.join(file.path.as_str()).symlink_metadata().is_ok()
            })
    };
    if listed.iter().any(is_in_own) {
        for name in home.as_user(&own, || unlisted(&own, Path::new(""), &listed)) {
            staging.remarks.warn(Remark::FilesUnnamed, name);
        }
    }

    // `edit` writes its copy into any folder, which is not the one that was published.
    if is_copy {
        listed.retain(|file| file.path.as_str() != WHOLE_FOLDER);
    }
    // A folder comes before the paths inside it.
    listed.sort_by_key(|file| (file.path.as_str() != WHOLE_FOLDER, file.path.clone()));
    let source = |file: &ListedFile| if is_in_own(file) { &own } else { folder };
    check_total(
        home,
        listed
            .iter()
            .map(|file| source(file).join(file.path.as_str())),
    )?;
    for file in &listed {
        let source = source(file);
        staging.add(file, source)?;
        staging.name_ignored(file, source, folder)?;
    }
    staging.finish()
}

/// Like [`stage`] for the one listed `path` in `folder`, and for its `packages`, each with its own folder.
/// The other files stay as they are published.
pub(crate) fn stage_only(
    home: &Home,
    text: &mut DraftText,
    (folder, path): (&Path, &str),
    packages: &[(&Path, &str)],
    target: &Path,
) -> Result<Vec<Problem>, Failure> {
    let Some(mut staging) = Staging::new(home, text, target) else {
        return Ok(Vec::new());
    };
    check_total(
        home,
        packages.iter().map(|(parent, name)| parent.join(name)),
    )?;

    let files = staging.draft.files();
    let listed = |path: &str| files.iter().find(|file| file.path.as_str() == path);
    if let Some(file) = listed(path) {
        staging.add(file, folder)?;
        // A single file is what the author has typed, so it cannot come as a surprise.
        if target.join(path).is_dir() {
            staging.name_ignored(file, folder, &folder.join(path))?;
        }
    }
    for (parent, name) in packages {
        if let Some(file) = listed(name) {
            staging.add_documents(file, parent)?;
            if let Ok(inside) = parent.join(name).strip_prefix(folder.join(path)) {
                staging.remarks.include(&inside.to_string_lossy());
            }
        }
    }
    staging.finish()
}

/// Fails if the files at `paths` are too large for one release together. A folder is checked when it is listed.
fn check_total(home: &Home, paths: impl Iterator<Item = PathBuf>) -> Result<(), Failure> {
    let found = paths.filter_map(|path| home.as_user(&path, || path.symlink_metadata().ok()));
    let actual = found.fold(0, |sum: u64, file| sum.saturating_add(file.len()));
    if actual > ASSET_BYTES_MAX {
        return Err(
            failure!("error-too_large-files", actual, limit = ASSET_BYTES_MAX)
                .hint(msg!("hint-too_large-files")),
        );
    }
    Ok(())
}

struct Staging<'a> {
    home: &'a Home,
    text: &'a mut DraftText,
    draft: Draft,
    target: &'a Path,
    /// The folders that were copied as they are.
    trees: Vec<Tree>,
    remarks: Remarks,
    problems: Vec<Problem>,
}

impl<'a> Staging<'a> {
    /// Returns `None` for a malformed draft, whose errors the node reports.
    fn new(home: &'a Home, text: &'a mut DraftText, target: &'a Path) -> Option<Self> {
        let slug = text.slug.as_deref().unwrap_or("new");
        let draft = Draft::parse_as(slug, &text.path, &text.text).ok()?;
        Some(Self {
            home,
            text,
            draft,
            target,
            trees: Vec::new(),
            remarks: Remarks::default(),
            problems: Vec::new(),
        })
    }

    fn add(&mut self, file: &ListedFile, folder: &Path) -> Result<(), Failure> {
        let name = file.path.as_str();
        let is_whole = name == WHOLE_FOLDER;
        // What a tree has left out must not come in from the disk by being listed as well.
        let is_in_tree = super::is_verbatim(self.text, name);
        if !is_whole && (is_in_tree || self.target.join(name).exists()) {
            return Ok(());
        }

        // No step may be a link, which could lead anywhere.
        let path = if is_whole {
            folder.to_owned()
        } else {
            folder.join(name)
        };
        let mut steps = path.ancestors().take(file.path.parts().count());
        let is_folder = is_whole
            || self.home.as_user(&path, || {
                steps.all(|step| step.symlink_metadata().is_ok_and(|found| found.is_dir()))
            });
        if !is_folder {
            return self.add_documents(file, folder);
        }
        let checkout = Checkout::open(self.home, &path)?;
        if checkout.is_none() {
            for empty in self
                .home
                .as_user(&path, || empty_folders(&path, PATH_PARTS_MAX))
            {
                let inside = empty.strip_prefix(folder).unwrap_or(&empty);
                self.remarks
                    .warn(Remark::FilesEmpty, inside.to_string_lossy());
            }
        }
        if checkout.is_none() && !is_whole && (!self.draft.is_software() || file.is_picture) {
            return self.add_documents(file, folder);
        }

        if let Some(checkout) = &checkout
            && file.is_main
        {
            self.text.commit = Some(checkout.commit.clone());
        }
        let prefix = if is_whole {
            String::new()
        } else {
            format!("{name}/")
        };
        let is_tracked = checkout.is_some();
        let tree = Tree::list(
            self.home,
            &path,
            checkout,
            prefix.clone(),
            &mut self.remarks,
        )?;
        if !is_tracked {
            let names = tree.files().map(|file| tree.name_of(file));
            self.text
                .findings
                .extend(leftovers::find(self.home, &path, &prefix, names)?);
        }
        tree.copy_to(self.target, &mut self.remarks)?;
        if file.is_main {
            self.text.licence_file = licences::granted_by(&tree.licence_texts());
        }

        self.text.verbatim.insert(name.to_owned());
        for file in tree.files() {
            let paths = match file.mode() {
                FileMode::Regular => continue,
                FileMode::Executable => &mut self.text.executable,
                FileMode::Link(_) => &mut self.text.links,
            };
            paths.insert(file.path().to_string());
        }
        self.trees.push(tree);
        Ok(())
    }

    /// Warns about the copies of `file` from `folder` that git ignores, unless it ignores the whole
    /// folder that the author has `chosen`.
    fn name_ignored(
        &mut self,
        file: &ListedFile,
        folder: &Path,
        chosen: &Path,
    ) -> Result<(), Failure> {
        let listed = file.path.as_str();
        if !self.target.join(listed).exists() || Checkout::ignores_all(self.home, chosen) {
            return Ok(());
        }

        // The file may lie in another repository than the draft.
        let (parent, name) = listed.rsplit_once('/').unwrap_or(("", listed));
        for ignored in Checkout::ignored_in(self.home, &folder.join(parent), name)? {
            let path = Path::new(parent).join(ignored);
            if self.target.join(&path).exists() {
                self.remarks
                    .warn(Remark::FilesDespiteGit, path.to_string_lossy());
            }
        }
        Ok(())
    }

    /// Copies a file, or a folder without what is hidden, temporary or linked.
    fn add_documents(&mut self, file: &ListedFile, folder: &Path) -> Result<(), Failure> {
        let listing = self.home.as_user(folder, || {
            kreisnetz_blobs::list(folder, file.path.as_str(), is_excluded)
        });
        let (names, skipped) = match listing {
            Ok(found) => found,
            Err(ScanError::NotFound { .. }) => return Ok(()),
            Err(error) => {
                self.report_unreadable(file, &error);
                return Ok(());
            }
        };
        for name in skipped {
            self.remarks.warn(Remark::FilesLeftOut, name);
        }

        let prefix = format!("{}/", file.path);
        let inside = names.iter().filter_map(|name| name.strip_prefix(&prefix));
        let found = leftovers::find(self.home, &folder.join(file.path.as_str()), &prefix, inside)?;
        self.text.findings.extend(found);

        for name in names {
            // A nested checkout is skipped: its working tree contains ignored files.
            let mut inner = Path::new(&name)
                .ancestors()
                .take_while(|step| step.starts_with(file.path.as_str()));
            if let Some(top) = inner.find(|step| {
                self.home
                    .as_user(folder, || is_repository(&folder.join(step)))
            }) {
                self.remarks
                    .warn(Remark::FilesRepository, top.to_string_lossy());
                continue;
            }
            match self.home.as_user(folder, || open_beneath(folder, &name)) {
                Ok(source) => {
                    copy_file(&source, &name, self.target)?;
                    // On a Windows share, every document is executable.
                    let is_executable = source
                        .metadata()
                        .is_ok_and(|found| found.permissions().mode() & 0o100 != 0);
                    if is_executable && self.draft.is_software() {
                        self.text.executable.insert(name);
                    }
                }
                Err(error) => self.report_unreadable(file, &error),
            }
        }
        Ok(())
    }

    fn report_unreadable(&mut self, file: &ListedFile, error: &ScanError) {
        let problem = Problem::error(
            "",
            msg!("problem-file_unreadable", path = file.path.as_str(), detail = %error),
        );
        self.problems.push(located(&self.draft, &file.key, problem));
    }

    fn finish(mut self) -> Result<Vec<Problem>, Failure> {
        self.copy_pictures()?;
        self.problems
            .extend(self.remarks.into_problems(&self.text.path));
        Ok(self.problems)
    }

    /// Lists a cleaned copy in place of each picture that has to keep its bytes.
    fn copy_pictures(&mut self) -> Result<(), Failure> {
        let Ok(mut document) = self.text.text.parse::<DocumentMut>() else {
            return Ok(());
        };
        for file in self
            .draft
            .files()
            .iter()
            .rev()
            .filter(|file| file.is_picture)
        {
            let original = file.path.as_str().trim_start_matches(PICTURE_COPIES);
            // The tree also has what `export-ignore` has kept out of the copy.
            let mut trees = self.trees.iter();
            let Some(bytes) = trees.find_map(|tree| tree.read(original, INSPECTED_BYTES_MAX + 1))
            else {
                continue;
            };

            if let Some(cleaned) = cleaned_picture(bytes) {
                let path = format!("{PICTURE_COPIES}{original}");
                copy(&cleaned[..], &self.target.join(&path))?;
                if let Some(item) = document["files"]
                    .get_mut(file.index)
                    .and_then(|item| item.get_mut("path"))
                {
                    *item = toml_edit::value(path);
                }
            } else {
                self.remarks.warn(Remark::FilesNotShown, original);
                match &mut document["files"] {
                    toml_edit::Item::ArrayOfTables(items) => drop(items.remove(file.index)),
                    toml_edit::Item::Value(toml_edit::Value::Array(items)) => {
                        drop(items.remove(file.index))
                    }
                    _ => {}
                }
            }
        }
        self.text.text = document.to_string();
        Ok(())
    }
}

/// Returns a picture as an entry may list it. Other formats than PNG and JPEG stay as they are.
fn cleaned_picture(bytes: Vec<u8>) -> Option<Vec<u8>> {
    if bytes.len() as u64 > INSPECTED_BYTES_MAX {
        return None;
    }
    if super::is_cleanable(file_format::FileFormat::from_bytes(&bytes)) {
        return kreisnetz_pictures::fit(kreisnetz_pictures::without_metadata(bytes)?);
    }
    (bytes.len() as u64 <= IMAGE_BYTES_MAX).then_some(bytes)
}

/// Returns the empty folders at or below `folder`, outside repositories. Copying reports what is unreadable,
/// or more than `levels` deep.
fn empty_folders(folder: &Path, levels: usize) -> Vec<PathBuf> {
    if levels == 0 {
        return Vec::new();
    }
    let entries = std::fs::read_dir(folder).into_iter().flatten();
    let entries: Vec<_> = entries.flatten().collect();
    if entries.is_empty() {
        return vec![folder.to_owned()];
    }
    let folders = entries.iter().filter(|entry| {
        entry.file_type().is_ok_and(|kind| kind.is_dir()) && !is_repository(&entry.path())
    });
    folders
        .flat_map(|entry| empty_folders(&entry.path(), levels - 1))
        .collect()
}

/// Returns the sorted paths below `parent` that are not listed, except hidden ones.
fn unlisted(root: &Path, parent: &Path, listed: &[ListedFile]) -> Vec<String> {
    let mut found = Vec::new();
    let entries = std::fs::read_dir(root.join(parent)).into_iter().flatten();
    for entry in entries.flatten() {
        let path = parent.join(entry.file_name());
        let mut below = listed
            .iter()
            .map(|file| Path::new(file.path.as_str()))
            .filter(|listed_path| listed_path.starts_with(&path))
            .peekable();
        if below.peek().is_none() && !entry.file_name().as_encoded_bytes().starts_with(b".") {
            found.push(path.display().to_string());
        } else if below.peek().is_some() && below.all(|listed_path| listed_path != path) {
            found.extend(unlisted(root, &path, listed));
        }
    }
    found.sort();
    found
}
