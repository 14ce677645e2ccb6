//! `publish PATH`: shares a checkout, a folder, an archive or any other file as an asset.
//!
//! A [`Share`] suggests the fields of a new entry, and the published entry that it may replace. The
//! author decides both.

pub mod document;
mod evidence;

use std::path::{Path, PathBuf};

use file_format::{FileFormat, Kind as FormatKind};
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{DraftText, Problem, ProblemLevel};
use kreisnetz_blobs::open_beneath;
use kreisnetz_entries::draft::{DRAFT_BYTES_MAX, is_excluded};
use kreisnetz_entries::encoding::decode;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::path::{PICTURE_COPIES, SafePath, WHOLE_FOLDER};
use kreisnetz_entries::text;
use kreisnetz_entries::vocabulary::{AssetType, MAIN_ROLES};
use kreisnetz_home::{Home, io_failure};
use toml::{Table, Value, toml};

use crate::files::git::{self, Checkout};
use crate::files::remarks::{Remarks, enumerate};
use crate::files::staging::stage_only;
use crate::files::tree::Tree;
use crate::planner::stem;
use crate::publiccode::Publiccode;

const DOCUMENTS: &[&str] = &[
    "pdf", "docx", "doc", "dotx", "odt", "ott", "rtf", "md", "txt", "pptx", "ppt", "odp", "bpmn",
    "jpg", "jpeg", "png",
];
const SPREADSHEETS: &[&str] = &[
    "csv", "tsv", "xlsx", "xlsm", "xlsb", "xltx", "xls", "ods", "fods",
];
const PACKAGES: &[&str] = &[
    "zip", "tar", "gz", "tgz", "xz", "bz2", "zst", "deb", "rpm", "jar", "war",
];
/// Maximum length of `release_notes`.
const NOTES_CHARS_MAX: usize = 2000;
/// Number of bytes at the start of a picture by which its format is recognised.
const FORMAT_BYTES: u64 = 64 << 10;

/// A file or a folder that is to be shared.
#[derive(Debug)]
pub struct Share {
    home: Home,
    /// The path as the user wrote it.
    label: String,
    path: PathBuf,
    name: String,
    checkout: Option<Checkout>,
    /// The files of a folder. `None` for a file.
    tree: Option<Tree>,
}

/// What the author says about it.
#[derive(Debug)]
pub struct Description {
    pub title: String,
    /// A value of the vocabulary `asset-type`.
    pub asset_type: String,
    /// The id of its main task.
    pub task: String,
    /// An SPDX expression, or `None` if no rights are granted.
    pub licence: Option<String>,
    pub version: Option<String>,
}

impl Share {
    /// Looks at `path` with the user's rights.
    ///
    /// # Errors
    ///
    /// `import_invalid` for a link, for nothing, and for a folder that has to go as an archive.
    pub fn open(home: &Home, path: &Path) -> Result<Self, Failure> {
        let label = path.display().to_string();
        let invalid = |detail| {
            Failure::new(ErrorCode::ImportInvalid)
                .detail(detail)
                .with("file", &label)
        };
        let found = home.as_user(path, || {
            Ok((path.symlink_metadata()?, path.canonicalize()?))
        });
        let (metadata, absolute) = found.map_err(|error| io_failure(path, &error))?;
        if metadata.is_symlink() {
            return Err(invalid("document_link"));
        }
        let name = absolute.file_name().unwrap_or_default().to_string_lossy();
        let name = SafePath::parse_lenient(&name)
            .map_or_else(|_| name.to_string(), |name| name.to_string());

        let mut checkout = None;
        let mut tree = None;
        if metadata.is_dir() {
            checkout = Checkout::open(home, path)?;
            let listed = Tree::list(
                home,
                path,
                checkout.clone(),
                String::new(),
                &mut Remarks::default(),
            )?;
            tree = Some(listed);
        }
        let is_empty = match &tree {
            Some(tree) => tree.files().next().is_none(),
            None => metadata.len() == 0,
        };
        if is_empty {
            return Err(invalid("empty"));
        }

        // A link of the home's owner must not lead to a path that is then read with the user's rights.
        let path = if path.file_name().is_some() {
            std::path::absolute(path).unwrap_or(absolute)
        } else {
            absolute
        };
        Ok(Self {
            home: home.clone(),
            label: if label == WHOLE_FOLDER {
                name.clone()
            } else {
                label
            },
            path,
            name,
            checkout,
            tree,
        })
    }

    /// Whether the file `name` in `folder` is the `publiccode.yml` of a checkout.
    pub fn is_described_by(home: &Home, folder: &Path, name: &str) -> Result<bool, Failure> {
        if !is_publiccode(name) {
            return Ok(false);
        }
        let checkout = Checkout::open(home, folder)?;
        Ok(checkout.is_some_and(|checkout| {
            checkout.file_at(&checkout.commit, name).is_some()
                || home.as_user(folder, || git::is_top(folder))
        }))
    }

    pub fn name(&self) -> &str {
        &self.name
    }

    fn parent(&self) -> &Path {
        self.path.parent().unwrap_or(&self.path)
    }

    fn files(&self) -> impl Iterator<Item = &str> {
        let files = self.tree.iter().flat_map(Tree::files);
        files.map(|file| file.path().as_str())
    }

    fn visible_files(&self) -> impl Iterator<Item = &str> {
        self.files()
            .filter(|path| !path.split('/').any(is_excluded))
    }

    fn looks_like_software(&self) -> bool {
        if self.tree.is_none() {
            return has_extension(&self.name, PACKAGES);
        }
        !self
            .visible_files()
            .all(|path| has_extension(path, DOCUMENTS) || has_extension(path, SPREADSHEETS))
    }

    /// Fails if this is a spreadsheet under any name, or a plain folder with one. A list of software
    /// often has columns that must not become public.
    pub fn require_no_spreadsheet(&self) -> Result<(), Failure> {
        let mut paths: Vec<String> = match &self.tree {
            _ if self.checkout.is_some() => Vec::new(),
            Some(_) => self
                .visible_files()
                .map(|path| format!("{}/{path}", self.name))
                .collect(),
            None => vec![self.name.clone()],
        };
        paths.retain(|path| {
            has_extension(path, SPREADSHEETS) || {
                let file = self
                    .home
                    .as_user(&self.path, || open_beneath(self.parent(), path));
                file.is_ok_and(|file| {
                    FileFormat::from_reader(file)
                        .is_ok_and(|format| format.kind() == FormatKind::Spreadsheet)
                })
            }
        });
        if paths.is_empty() {
            return Ok(());
        }
        Err(Failure::new(ErrorCode::MissingInput)
            .detail("spreadsheet")
            .with("names", enumerate(&paths)))
    }

    /// Returns the files at the top of the folder whose name in lower case `is_wanted`.
    fn top_files(&self, is_wanted: impl Fn(&str) -> bool) -> impl Iterator<Item = &str> {
        self.files()
            .filter(move |path| !path.contains('/') && is_wanted(&path.to_lowercase()))
    }

    /// Returns the one of [`Self::top_files`] with the shortest name.
    fn top_file(&self, is_wanted: impl Fn(&str) -> bool) -> Option<&str> {
        self.top_files(is_wanted)
            .min_by_key(|name| (name.len(), *name))
    }

    /// Returns the licence that all licence files name. If they differ, only the author knows
    /// whether they are alternatives or cover different parts.
    fn licence(&self) -> Option<String> {
        let is_licence = |name: &str| {
            ["licen", "copying", "lizenz"]
                .iter()
                .any(|start| name.starts_with(start))
        };
        let mut named = self
            .top_files(is_licence)
            .map(|name| evidence::licence(&self.read(name)?));
        let first = named.next()??;
        named
            .all(|other| other.as_ref() == Some(&first))
            .then_some(first)
    }

    fn read(&self, name: &str) -> Option<String> {
        let bytes = self.tree.as_ref()?.read(name, DRAFT_BYTES_MAX as u64)?;
        decode(&bytes).ok()
    }

    /// Converts a version of the folder's `publiccode.yml`.
    fn convert(&self, name: &str, bytes: &[u8]) -> Result<Publiccode, Failure> {
        let format_of = |path: &str| {
            let start = self.tree.as_ref()?.read(path, FORMAT_BYTES)?;
            Some(FileFormat::from_bytes(start))
        };
        let mut read = Publiccode::read_with(name, bytes, &format_of)?;
        let fields = &mut read.fields;
        // A county's entry needs a German summary. The English one is a start for that.
        if let Some(summary) = fields.get_mut("summary")
            && summary.get("de").is_none()
            && let Some(english) = summary.get("en")
        {
            *summary = english.clone();
        }
        // An empty list removes the pictures that an earlier version of the file had.
        fields.entry("files").or_insert(Value::Array(Vec::new()));
        Ok(read)
    }

    fn has_file(&self, path: &str) -> bool {
        self.files().any(|file| file == path)
    }

    /// Returns the fields that the name, the text, the tag, `publiccode.yml`, README and licence suggest.
    pub fn suggest(&self, problems: &mut Vec<Problem>) -> Table {
        if self.tree.is_none() && !self.looks_like_software() {
            // Publishing reports why a file cannot be read.
            let file = self
                .home
                .as_user(&self.path, || open_beneath(self.parent(), &self.name));
            let reading = file
                .ok()
                .and_then(|file| kreisnetz_extract::read(&self.name, file).ok()?);
            return document::suggest(&self.name, &reading.unwrap_or_default());
        }

        let mut fields = Table::new();
        if let Some(name) = self.top_file(is_publiccode) {
            match self.convert(name, self.read(name).unwrap_or_default().as_bytes()) {
                Ok(described) => {
                    fields = described.fields;
                    problems.extend(described.problems);
                }
                Err(_) => problems.push(Problem::with_args(
                    ProblemLevel::Warning,
                    name,
                    "publiccode_unused",
                    &[],
                )),
            }
        }
        let mut suggest = |key: &str, value: Option<String>| {
            if let Some(value) = value {
                fields.entry(key).or_insert(value.into());
            }
        };

        let mut stem = if self.tree.is_some() {
            &self.name
        } else {
            evidence::without_extension(&self.name)
        };
        if self.looks_like_software() {
            let readme = self
                .top_file(|name| name.starts_with("readme"))
                .and_then(|name| self.read(name));
            let (title, summary) = evidence::title_and_summary(&readme.unwrap_or_default());
            let (name, version) = evidence::split_version(stem);
            stem = name;
            suggest("type", Some(AssetType::Software.value().to_owned()));
            suggest("title", title);
            suggest("summary", summary);
            suggest("version", version.map(str::to_owned));
            suggest("licence", self.licence());
        }
        suggest("title", Some(evidence::title_of_name(stem)));

        if let Some(checkout) = &self.checkout {
            set_release(&mut fields, checkout);
        }
        fields
    }

    /// Returns the one of our `assets` that this is probably a new version of. A `title` that the author
    /// gave decides alone.
    pub fn predecessor<'a>(
        &self,
        assets: &'a [DraftText],
        suggested: &Table,
        title: Option<&str>,
    ) -> Option<&'a DraftText> {
        let only = |is_match: &dyn Fn(&DraftText, &Table) -> bool| {
            let mut matches = assets
                .iter()
                .filter(|asset| is_match(asset, &fields_of(asset)));
            let first = matches.next()?;
            matches.next().is_none().then_some(first)
        };
        let named = |name: &str| {
            only(&|asset, fields| {
                let present = text_of(fields, "title").unwrap_or_default();
                let had_name = asset.slug == Some(stem(name)) && stem(present) != stem(name);
                let has_name = had_name || present.to_lowercase() == name.trim().to_lowercase();
                // A concept does not replace the program of the same name.
                let is_same_sort = is_software(fields) == is_software(suggested)
                    || self.is_main_file_of(fields)
                    || (title.is_some() && !has_extension(&self.name, DOCUMENTS));
                has_name && is_same_sort
            })
        };
        if let Some(title) = title {
            return named(title);
        }

        let checkout = self.checkout.as_ref();
        let is_top = self.home.as_user(&self.path, || git::is_top(&self.path));
        only(&|_, fields| self.is_main_file_of(fields) && !is_software(fields))
            .or_else(|| named(text_of(suggested, "title")?))
            // Many repositories keep the README of their template.
            .filter(|asset| {
                !checkout
                    .zip(asset.commit.as_ref())
                    .is_some_and(|(checkout, commit)| checkout.is_unrelated_to(commit))
            })
            .or_else(|| {
                only(&|asset, _| {
                    is_top
                        && checkout
                            .zip(asset.commit.as_ref())
                            .is_some_and(|(checkout, commit)| checkout.has_commit(commit))
                })
            })
    }

    fn is_main_file_of(&self, fields: &Table) -> bool {
        let mut files = fields
            .get("files")
            .and_then(Value::as_array)
            .into_iter()
            .flatten();
        files.any(|file| is_main(file) && path_of(file) == self.name)
    }

    /// Returns the fields of the entry `earlier` for this release. What its author has edited stays.
    pub fn continued(&self, earlier: &DraftText, suggested: &Table) -> Table {
        let mut fields = fields_of(earlier);
        let commit = self.checkout.as_ref().map(|checkout| &checkout.commit);
        if commit.is_some() && commit == earlier.commit.as_ref() && !self.has_tag() {
            return fields;
        }

        if let Some(version) = text_of(suggested, "version")
            && set_version(&mut fields, version)
        {
            for key in ["release_notes", "released"] {
                if let Some(value) = suggested.get(key) {
                    fields.insert(key.into(), value.clone());
                }
            }
        }
        for (key, value) in self.changes_of_publiccode(earlier).unwrap_or_default() {
            match (key.as_str(), value) {
                ("version" | "released", _) => {}
                ("files", Value::Array(pictures)) => {
                    let mut files = take_list(&mut fields, "files");
                    files.retain(|file| !path_of(file).starts_with(PICTURE_COPIES));
                    files.extend(pictures);
                    fields.insert(key, files.into());
                }
                (_, value) => drop(fields.insert(key, value)),
            }
        }
        fields
    }

    fn has_tag(&self) -> bool {
        self.checkout
            .as_ref()
            .and_then(Checkout::describe)
            .is_some()
    }

    /// Returns the fields that `publiccode.yml` has changed since the commit of `earlier`, if git has that.
    fn changes_of_publiccode(&self, earlier: &DraftText) -> Option<Table> {
        let name = self.top_file(is_publiccode)?;
        let old = self
            .checkout
            .as_ref()?
            .file_at(earlier.commit.as_ref()?, name)?;
        let old = self.convert(name, &old).ok()?.fields;
        let mut new = self.convert(name, self.read(name)?.as_bytes()).ok()?.fields;
        new.retain(|key, value| old.get(key) != Some(value));
        Some(new)
    }

    /// Returns the draft with `fields` and `description` that replaces `earlier`.
    pub fn draft(
        &self,
        mut fields: Table,
        description: &Description,
        earlier: Option<&DraftText>,
    ) -> DraftText {
        fields.insert("kind".into(), Kind::Asset.name().into());
        fields.insert("type".into(), description.asset_type.as_str().into());
        // The present title may have a translation.
        if text_of(&fields, "title") != Some(&description.title) {
            fields.insert("title".into(), description.title.as_str().into());
        }
        match &description.licence {
            Some(licence) => fields.insert("licence".into(), licence.as_str().into()),
            None => fields.remove("licence"),
        };
        if let Some(version) = &description.version {
            set_version(&mut fields, version);
        }
        set_main_task(&mut fields, &description.task);
        self.set_main_file(&mut fields);

        let earlier = earlier.cloned().unwrap_or_default();
        DraftText {
            path: self.label.clone(),
            slug: earlier.slug,
            based_on: earlier.based_on,
            text: fields.to_string(),
            is_generated: true,
            ..DraftText::default()
        }
    }

    /// Returns the folder from which the entry's paths count, and the path of this in it.
    fn listing(&self, fields: &Table) -> (&Path, &str) {
        if self.checkout.is_some() || (self.tree.is_some() && is_software(fields)) {
            (&self.path, WHOLE_FOLDER)
        } else {
            (self.parent(), &self.name)
        }
    }

    /// Lists this in `fields`, in place of the earlier main file.
    fn set_main_file(&self, fields: &mut Table) {
        let (_, path) = self.listing(fields);
        let mut files = take_list(fields, "files");
        if !files.iter().any(|file| path_of(file) == path) {
            // Of several documents, nothing tells which one is outdated.
            if is_software(fields) || files.iter().filter(|file| is_main(file)).count() == 1 {
                files.retain(|file| !is_main(file));
            }
            files.insert(0, toml! { path = path role = "main" }.into());
        }
        // The copy of a picture goes with its original.
        if path == WHOLE_FOLDER {
            files.retain(|file| {
                path_of(file)
                    .strip_prefix(PICTURE_COPIES)
                    .is_none_or(|original| self.has_file(original))
            });
        }
        fields.insert("files".into(), files.into());
    }

    /// Copies the files for `draft` to the folder `target`. Returns problems that name those left out.
    pub fn stage(&self, draft: &mut DraftText, target: &Path) -> Result<Vec<Problem>, Failure> {
        let (folder, path) = self.listing(&fields_of(draft));
        let problems = stage_only(&self.home, draft, folder, path, target)?;
        Ok(problems
            .into_iter()
            .map(|problem| problem.at(None, None))
            .collect())
    }
}

/// Takes the version and its notes from the tag. Without any version, the commit names the release.
fn set_release(fields: &mut Table, checkout: &Checkout) {
    let Some(tag) = checkout.describe() else {
        fields
            .entry("version")
            .or_insert(format!("git-{:.8}", checkout.commit).into());
        return;
    };
    set_version(fields, evidence::version_of_tag(&tag));
    let notes = text::normalise(&checkout.tag_message(&tag).unwrap_or_default());
    if !notes.is_empty() {
        fields.insert(
            "release_notes".into(),
            text::shorten(&notes, NOTES_CHARS_MAX).into(),
        );
    }
}

/// Sets `version`, and on a change removes `release_notes` and `released`. Returns whether it is new.
fn set_version(fields: &mut Table, version: &str) -> bool {
    if text_of(fields, "version") == Some(version) {
        return false;
    }
    fields.insert("version".into(), version.into());
    fields.remove("release_notes");
    fields.remove("released");
    true
}

pub fn fields_of(draft: &DraftText) -> Table {
    draft.text.parse().unwrap_or_default()
}

/// Returns a field's text: the German one of several, or the first of a list.
pub fn text_of<'a>(fields: &'a Table, key: &str) -> Option<&'a str> {
    let value = fields.get(key)?;
    value.get("de").or(value.get(0)).unwrap_or(value).as_str()
}

pub fn is_software(fields: &Table) -> bool {
    text_of(fields, "type") == Some(AssetType::Software.value())
}

fn is_publiccode(name: &str) -> bool {
    ["publiccode.yml", "publiccode.yaml"].contains(&name)
}

fn has_extension(path: &str, extensions: &[&str]) -> bool {
    path.rsplit_once('.')
        .is_some_and(|(_, extension)| extensions.contains(&extension.to_lowercase().as_str()))
}

fn path_of(file: &Value) -> &str {
    file.get("path").and_then(Value::as_str).unwrap_or_default()
}

fn is_main(file: &Value) -> bool {
    file.get("role")
        .and_then(Value::as_str)
        .is_some_and(|role| MAIN_ROLES.contains(&role))
}

/// Replaces the first task in `fields` with `task`, unless that is already listed.
fn set_main_task(fields: &mut Table, task: &str) {
    let mut tasks = take_list(fields, "tasks");
    let task = Value::from(task);
    if tasks.is_empty() {
        tasks.push(task);
    } else if !tasks.contains(&task) {
        tasks[0] = task;
    }
    fields.insert("tasks".into(), tasks.into());
}

fn take_list(fields: &mut Table, key: &str) -> Vec<Value> {
    match fields.remove(key) {
        Some(Value::Array(items)) => items,
        _ => Vec::new(),
    }
}
