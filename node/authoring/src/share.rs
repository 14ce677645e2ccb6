//! `publish PATH`: shares a checkout, a folder, an archive or any other file as an asset.
//!
//! The commit gives facts, such as the version and its date. The author makes claims, such as the
//! summary and the licence, by answering a question or in a `publiccode.yml`. What a [`Share`] guesses
//! from a README or a licence text only prefills those questions.

pub mod document;
mod evidence;
pub mod fields;
mod notes;
mod predecessor;
mod release;
mod statements;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use file_format::FileFormat;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{DraftText, File, Problem, ProblemLevel};
use kreisnetz_blobs::open_beneath;
use kreisnetz_entries::draft::{DRAFT_BYTES_MAX, is_excluded};
use kreisnetz_entries::encoding::{decode, decode_lossy};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::manifest::{FILE_BYTES_MAX, FileMode};
use kreisnetz_entries::markdown::is_markdown;
use kreisnetz_entries::path::{PICTURE_COPIES, SafePath, WHOLE_FOLDER};
use kreisnetz_entries::readme;
use kreisnetz_entries::vocabulary::{AssetType, PACKAGE_ROLE};
use kreisnetz_home::{Home, io_failure, read_file};
use kreisnetz_identity::Digest;
use toml::{Table, Value, toml};

pub use self::notes::notes_of_file;
pub use self::predecessor::{OwnAsset, Predecessor};

use self::fields::{
    english_text, fields_of, is_main, is_software, path_of, report_unfit, role_of, take_list,
    text_of,
};
use crate::files::datasets::is_spreadsheet;
use crate::files::git::{self, Checkout};
use crate::files::names::{SPREADSHEETS, has_extension, is_licence, is_publiccode};
use crate::files::remarks::{Remark, Remarks};
use crate::files::staging::stage_only;
use crate::files::tree::Tree;
use crate::files::{is_cleanable, licences};
use crate::publiccode::Publiccode;

const DOCUMENTS: &[&str] = &[
    "pdf", "docx", "doc", "dotx", "odt", "ott", "rtf", "md", "txt", "pptx", "ppt", "odp", "bpmn",
    "jpg", "jpeg", "png",
];
const PACKAGES: &[&str] = &[
    "zip", "tar", "gz", "tgz", "xz", "bz2", "zst", "deb", "rpm", "jar", "war", "7z", "apk",
    "appimage", "exe", "msi", "phar", "whl",
];
/// Number of bytes at the start of a picture by which its format is recognised.
const FORMAT_BYTES: u64 = 64 << 10;
/// Maximum size of a file that is compared with the published one.
const COMPARED_BYTES_MAX: u64 = 128 << 20;
/// Number of bytes that are read of a README, a changelog, a licence or a `publiccode.yml`. Parsing
/// Markdown can take 300 times as much memory.
const DESCRIPTION_BYTES_MAX: u64 = 512 << 10;
const README_PICTURES_MAX: usize = 2;
/// The label by which the next release tells the README's pictures from those that the author chose.
const README_LABEL: &str = "Bild aus der README";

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
    /// The files that were built from this folder of software.
    packages: Vec<Share>,
}

/// What the name and the files say about a [`Share`].
#[derive(Debug, Default)]
pub struct Evidence {
    /// The fields that its `publiccode.yml` states for every release.
    pub stated: Table,
    /// The title, summary and repository in that file. They may be those of the original of a fork, so
    /// they only stand in for the author's first answers.
    pub proposed: Table,
    /// The suggested answers.
    pub guessed: Table,
    /// The title inside a document.
    pub heading: Option<String>,
    /// A summary that is not German, as a help for writing one.
    pub foreign_summary: Option<String>,
    /// The name that suggests an earlier release. It need not be fit for a title.
    name: String,
    /// The names in its `publiccode.yml`.
    stated_names: Vec<String>,
    /// The fields for which that file has a value that was refused.
    left_out: Vec<String>,
}

/// The files of the last release.
#[derive(Debug, Default)]
pub struct Published {
    pub files: Vec<File>,
    /// The texts of its licence files and its `publiccode.yml` by their paths, as far as they could be read.
    pub texts: BTreeMap<String, String>,
}

impl Published {
    /// Returns those of `files` that [`Self::texts`] is about.
    pub fn text_files(files: &[File]) -> impl Iterator<Item = &File> {
        files.iter().filter(|file| {
            let path = file.path.as_untrusted();
            let is_wanted = is_licence(path) || is_publiccode(&path.to_lowercase());
            is_wanted && file.size_bytes <= DRAFT_BYTES_MAX as u64
        })
    }
}

impl Share {
    /// Looks at `path` with the user's rights.
    ///
    /// # Errors
    ///
    /// `import_invalid` for a link, for nothing, and for a folder that has to go as an archive.
    pub fn open(home: &Home, path: &Path) -> Result<Self, Failure> {
        let label = path.display().to_string();
        let found = home.as_user(path, || {
            Ok((path.symlink_metadata()?, path.canonicalize()?))
        });
        let (metadata, absolute) = found.map_err(|error| io_failure(path, &error))?;
        if metadata.is_symlink() {
            return Err(
                failure!("error-import_invalid-document_link", file = path.display())
                    .hint(msg!("hint-import_invalid-document_link")),
            );
        }
        if metadata.len() > FILE_BYTES_MAX {
            return Err(
                failure!("error-too_large-file", file = label, limit = FILE_BYTES_MAX)
                    .hint(msg!("hint-too_large-file")),
            );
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
            return Err(
                failure!("error-import_invalid-empty", file = path.display())
                    .hint(msg!("hint-import_invalid-empty")),
            );
        }

        // Links stay unresolved, because `as_user` decides by the steps of a path whose rights
        // apply. Otherwise the home's owner could plant a link to a file that only the user may
        // read. A path such as `.` has no name of its own, so it has to be resolved.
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
            packages: Vec::new(),
        })
    }

    /// If one of `shares` is a folder of software, makes the files that are no documents its packages.
    ///
    /// # Errors
    ///
    /// `import_invalid` if a package has the name of another file of the release.
    pub fn attach_packages(shares: Vec<Self>) -> Result<Vec<Self>, Failure> {
        let is_source = |share: &Self| share.tree.is_some() && share.looks_like_software();
        if shares.iter().filter(|share| is_source(share)).count() != 1 {
            return Ok(shares);
        }

        let (packages, mut others): (Vec<_>, Vec<_>) = shares.into_iter().partition(|share| {
            share.tree.is_none() && !is_document(&share.name) && !share.is_spreadsheet()
        });
        if let Some(source) = others.iter_mut().find(|share| is_source(share)) {
            for package in packages {
                source.attach(package)?;
            }
        }
        Ok(others)
    }

    fn attach(&mut self, package: Self) -> Result<(), Failure> {
        let name = package.name.to_lowercase();
        let is_own_file = package.parent() == self.path && self.has_file(&package.name);
        // The package goes to the top of the release, where a folder can have its name too.
        let is_taken = self
            .exported_files()
            .chain(self.packages.iter().map(Self::name))
            .any(|path| Path::new(&path.to_lowercase()).starts_with(&name));
        if is_taken && !is_own_file {
            return Err(
                failure!("error-import_invalid-package_name", name = package.name)
                    .hint(msg!("hint-import_invalid-package_name")),
            );
        }
        self.packages.push(package);
        Ok(())
    }

    /// Whether the file `name` in `folder` is the `publiccode.yml` of a checkout.
    pub fn is_described_by(home: &Home, folder: &Path, name: &str) -> Result<bool, Failure> {
        if !is_publiccode(name) {
            return Ok(false);
        }
        let checkout = Checkout::open(home, folder)?;
        Ok(checkout.is_some_and(|checkout| {
            checkout.has_file(name) || home.as_user(folder, || git::is_top(folder))
        }))
    }

    pub fn name(&self) -> &str {
        &self.name
    }

    fn parent(&self) -> &Path {
        self.path.parent().unwrap_or(&self.path)
    }

    /// Returns the files from which texts and pictures may be read, also those that are not published.
    fn files(&self) -> impl Iterator<Item = &str> {
        let files = self.tree.iter().flat_map(Tree::readable_files);
        files.map(|file| file.path().as_str())
    }

    fn exported_files(&self) -> impl Iterator<Item = &str> {
        let files = self.tree.iter().flat_map(Tree::files);
        files.map(|file| file.path().as_str())
    }

    /// Returns the path of the README. A link to it has no text of its own.
    fn readme(&self) -> Option<&str> {
        let files = self.tree.iter().flat_map(Tree::readable_files);
        let texts = files.filter(|file| !matches!(file.mode(), FileMode::Link(_)));
        readme::pick(texts.map(|file| file.path().as_str()))
    }

    fn visible_files(&self) -> impl Iterator<Item = &str> {
        self.exported_files()
            .filter(|path| !path.split('/').any(is_excluded))
    }

    fn looks_like_software(&self) -> bool {
        if self.tree.is_none() {
            return has_extension(&self.name, PACKAGES);
        }
        !self.visible_files().all(is_document)
    }

    /// Whether this file is a spreadsheet under any name.
    fn is_spreadsheet(&self) -> bool {
        let opened = self
            .home
            .as_user(&self.path, || open_beneath(self.parent(), &self.name));
        let format = opened
            .ok()
            .and_then(|file| FileFormat::from_reader(file).ok());
        is_spreadsheet(&self.name, format.unwrap_or_default())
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

    fn licence_texts(&self) -> Vec<(String, String)> {
        self.tree.iter().flat_map(Tree::licence_texts).collect()
    }

    pub fn has_licence_text(&self) -> bool {
        !self.licence_texts().is_empty()
    }

    /// Whether the files that `is_wanted` are the same here as among the `published` ones.
    fn has_same(&self, published: &[File], is_wanted: fn(&str) -> bool) -> bool {
        let digest = |path| {
            let bytes = self.tree.as_ref()?.read(path, COMPARED_BYTES_MAX)?;
            Some(Digest::of(&bytes).to_string())
        };
        let ours: BTreeMap<_, _> = self
            .exported_files()
            .filter(|path| is_wanted(path))
            .map(|path| (path, digest(path)))
            .collect();
        let theirs: BTreeMap<_, _> = published
            .iter()
            .map(|file| (file.path.as_untrusted(), Some(file.sha256.clone())))
            .filter(|(path, _)| is_wanted(path))
            .collect();
        ours == theirs
    }

    /// Whether all of these files are among the `published` ones.
    pub fn is_among(&self, published: &[File]) -> bool {
        let is_published = |bytes: Option<Vec<u8>>| {
            let digest = bytes.map(|bytes| Digest::of(&bytes).to_string());
            published
                .iter()
                .any(|file| Some(&file.sha256) == digest.as_ref())
        };
        match &self.tree {
            Some(tree) => self
                .visible_files()
                .all(|path| is_published(tree.read(path, COMPARED_BYTES_MAX))),
            None => {
                let read = || read_file(&self.path, COMPARED_BYTES_MAX).ok();
                is_published(self.home.as_user(&self.path, read))
            }
        }
    }

    /// Whether the next release of software can do without the question for its licence. That is then
    /// the `stated` one, or else the one from `before`.
    ///
    /// `published` is `None` if the list of the last release's files could not be had.
    pub fn settles_licence(
        &self,
        stated: Option<&str>,
        before: Option<&str>,
        published: Option<&Published>,
    ) -> bool {
        let is_unchanged = |is_wanted: fn(&str) -> bool| {
            published.is_some_and(|release| self.has_same(&release.files, is_wanted))
        };
        if stated.is_some() && stated != before {
            // If the file has not changed, its licence is not new: the author has overruled it.
            return !is_unchanged(is_publiccode);
        }
        // Without any file that names the licence, a change would go unnoticed.
        let is_backed = before.is_none() || stated.is_some() || self.files().any(is_licence);
        let has_same_terms = is_unchanged(is_licence)
            || published.is_some_and(|release| self.differs_only_in_years(release));
        is_backed && has_same_terms
    }

    /// Whether the licence files are those of `published`, except for the years of their copyright.
    fn differs_only_in_years(&self, published: &Published) -> bool {
        let terms = |text: Option<&String>| text.map(|text| licences::without_years(text));
        let own = self.exported_files().filter(|path| is_licence(path));
        let ours: BTreeMap<_, _> = own
            .map(|path| {
                (
                    path,
                    terms(self.bytes(path).as_deref().map(decode_lossy).as_ref()),
                )
            })
            .collect();
        let paths = published.files.iter().map(|file| file.path.as_untrusted());
        let theirs: BTreeMap<_, _> = paths
            .filter(|path| is_licence(path))
            .map(|path| (path, terms(published.texts.get(path))))
            .collect();
        ours == theirs && ours.values().all(Option::is_some)
    }

    fn bytes(&self, name: &str) -> Option<Vec<u8>> {
        let tree = self.tree.as_ref()?;
        let mut bytes = tree.read(&tree.follow(name)?, DESCRIPTION_BYTES_MAX)?;
        // A character that is cut in two would look like another encoding.
        if let Err(error) = str::from_utf8(&bytes)
            && error.error_len().is_none()
            && bytes.len() as u64 == DESCRIPTION_BYTES_MAX
        {
            bytes.truncate(error.valid_up_to());
        }
        Some(bytes)
    }

    /// Whether the file `name` is longer than what [`Self::bytes`] returns.
    fn is_read_in_part(&self, name: &str) -> bool {
        self.tree.as_ref().is_some_and(|tree| {
            let path = tree.follow(name).unwrap_or_default();
            let mut files = tree.readable_files();
            files.any(|file| file.path().as_str() == path && file.size() > DESCRIPTION_BYTES_MAX)
        })
    }

    /// Returns the text of a README or a changelog, or says that it is not UTF-8.
    fn read(&self, name: &str, problems: &mut Vec<Problem>) -> Option<String> {
        let text = decode(&self.bytes(name)?).ok();
        let remark = Remark::DocumentEncoding.message(name);
        let problem = Problem::new(ProblemLevel::Warning, &self.label, remark);
        if text.is_none() && !problems.contains(&problem) {
            problems.push(problem);
        }
        text
    }

    fn format_of(&self, path: &str) -> Option<FileFormat> {
        let start = self.tree.as_ref()?.read(path, FORMAT_BYTES)?;
        Some(FileFormat::from_bytes(start))
    }

    fn has_file(&self, path: &str) -> bool {
        self.exported_files().any(|file| file == path)
    }

    pub const fn is_checkout(&self) -> bool {
        self.checkout.is_some()
    }

    fn is_top(&self) -> bool {
        self.home.as_user(&self.path, || git::is_top(&self.path))
    }

    fn stem(&self) -> &str {
        if self.tree.is_some() {
            &self.name
        } else {
            evidence::without_extension(&self.name)
        }
    }

    /// Reads the document, or the `publiccode.yml`, README and licence of a folder.
    ///
    /// # Errors
    ///
    /// `import_invalid` if the `publiccode.yml` cannot be parsed.
    pub fn evidence(&self, problems: &mut Vec<Problem>) -> Result<Evidence, Failure> {
        let mut found = if self.looks_like_software() {
            self.software_evidence(problems)?
        } else {
            self.document_evidence()
        };
        // An entry cannot do without a title.
        if !found.guessed.contains_key("title") {
            report_unfit(&self.label, "title", &found.name, problems);
            let asset_type = text_of(&found.guessed, "type").and_then(AssetType::from_value);
            let title = asset_type.unwrap_or(AssetType::Document).label("de");
            found.guessed.insert("title".into(), title.into());
        }
        Ok(found)
    }

    fn document_evidence(&self) -> Evidence {
        let mut found = Evidence {
            name: evidence::title_of_name(self.stem()),
            ..Evidence::default()
        };
        if self.tree.is_some() {
            evidence::suggest(&mut found.guessed, "title", evidence::title(&found.name));
            return found;
        }

        // Publishing reports why a file cannot be read.
        let file = self
            .home
            .as_user(&self.path, || open_beneath(self.parent(), &self.name));
        let reading = match file {
            Ok(file) => kreisnetz_extract::read(&self.name, file).ok().flatten(),
            Err(_) => None,
        };
        let reading = reading.unwrap_or_default();
        found.guessed = document::suggest(&self.name, &reading);
        found.heading = document::own_title(&reading);
        found
    }

    fn software_evidence(&self, problems: &mut Vec<Problem>) -> Result<Evidence, Failure> {
        let (mut stated, original_name, left_out) = self.read_publiccode(problems)?;
        let proposed = statements::take_answers(&mut stated);
        let title = text_of(&proposed, "title").map(str::to_owned);
        let stated_names = title.into_iter().chain(original_name).collect();

        let readme = self
            .readme()
            .and_then(|name| self.read(name, problems).filter(|_| is_markdown(name)));
        let (heading, sentence) = evidence::title_and_summary(&readme.unwrap_or_default());
        let (stem, _) = release::split_name(self.stem());
        let name = text_of(&proposed, "title")
            .map(str::to_owned)
            .or(heading)
            .unwrap_or_else(|| evidence::title_of_name(stem));

        let (german, foreign) = match sentence {
            Some(sentence) if evidence::is_german(&sentence) => (Some(sentence), None),
            other => (None, other),
        };
        let summary = text_of(&proposed, "summary").map(str::to_owned).or(german);
        let english = english_text(&proposed, "summary").map(str::to_owned);
        let foreign_summary = english.or(foreign).filter(|_| summary.is_none());

        let origin = self.checkout.as_ref().and_then(Checkout::origin);
        let mut guessed = Table::new();
        for (key, value) in [
            ("type", Some(AssetType::Software.value().to_owned())),
            ("title", evidence::title(&name)),
            ("summary", summary),
            ("licence", licences::of_files(&self.licence_texts())),
            (
                "repository",
                origin.as_deref().and_then(evidence::web_address),
            ),
        ] {
            evidence::suggest(&mut guessed, key, value);
        }
        Ok(Evidence {
            stated,
            proposed,
            guessed,
            heading: None,
            foreign_summary,
            name,
            stated_names,
            left_out,
        })
    }

    /// Returns the fields of the `publiccode.yml`, its `name`, and the fields that were left out.
    fn read_publiccode(
        &self,
        problems: &mut Vec<Problem>,
    ) -> Result<(Table, Option<String>, Vec<String>), Failure> {
        let Some(name) = self.top_file(is_publiccode) else {
            return Ok(Default::default());
        };
        let Some(bytes) = self.bytes(name) else {
            return Ok(Default::default());
        };
        let mut read = Publiccode::read_with(name, &bytes, &|path| self.format_of(path))?;
        // The author is asked for a summary that the file cannot give.
        let is_asked = |key: &String| key.ends_with(".shortDescription");
        read.problems
            .retain(|problem| !problem.key.as_ref().is_some_and(is_asked));
        problems.extend(read.problems);
        Ok((statements::for_entry(read.fields), read.name, read.left_out))
    }

    fn is_main_file_of(&self, fields: &Table) -> bool {
        let mut files = fields
            .get("files")
            .and_then(Value::as_array)
            .into_iter()
            .flatten();
        files.any(|file| is_main(file) && path_of(file) == self.name)
    }

    /// Returns the commit's tags that name a version of this folder, each with that version.
    fn version_tags(&self, checkout: &Checkout) -> Vec<(String, String)> {
        let origin = checkout.origin().unwrap_or_default();
        let mut names = vec![self.name.as_str()];
        // A clone may lie in a folder of any name.
        if self.is_top()
            && let Some(repository_name) = origin.trim_end_matches(".git").rsplit(['/', ':']).next()
        {
            names.push(repository_name);
        }
        let tags = checkout.tags.iter().filter_map(|tag| {
            let version = names
                .iter()
                .find_map(|name| release::version_of_tag(tag, name))?
                .to_owned();
            Some((tag.clone(), version))
        });
        tags.collect()
    }

    /// Returns what the name of a package suggests, if it has a version in it but does not clearly end in one.
    pub fn unclear_versions(&self) -> Option<[&str; 2]> {
        let (_, Some(rest)) = release::split_name(self.stem()) else {
            return None;
        };
        let is_unclear = self.checkout.is_none() && release::plain_version(self.stem()).is_none();
        let numbers = rest
            .split(|c: char| !c.is_ascii_digit() && c != '.')
            .next()?;
        is_unclear.then_some([numbers.trim_end_matches('.'), rest])
    }

    /// Returns the version that the author has `typed`. A script passes its tag on, whose name is no part of it.
    pub fn typed_version(&self, typed: &str) -> String {
        let mut tags = self
            .checkout
            .iter()
            .flat_map(|checkout| self.version_tags(checkout));
        let named =
            tags.find(|(tag, version)| tag == typed && tag.len() > version.len() + "v".len());
        named.map_or_else(|| typed.to_owned(), |(_, version)| version)
    }

    /// Returns the versions that the commit gives, or the name of software. Among several, the author has to
    /// choose. An author who `can_be_asked` is also offered what other tags suggest.
    pub fn versions(
        &self,
        fields: &Table,
        earlier: Option<&DraftText>,
        can_be_asked: bool,
    ) -> Vec<String> {
        let Some(checkout) = &self.checkout else {
            let version = release::plain_version(self.stem()).filter(|_| is_software(fields));
            return version.into_iter().map(str::to_owned).collect();
        };

        let mut versions = Vec::new();
        for (_, version) in self.version_tags(checkout) {
            if !versions.contains(&version) {
                versions.push(version);
            }
        }
        // A commit that is published again keeps the name that its author gave it.
        if let Some(earlier) = earlier
            && earlier.commit.as_ref() == Some(&checkout.commit)
            && let Some(published) = text_of(&fields_of(earlier), "version")
            && (versions.is_empty() || versions.iter().any(|version| version == published))
        {
            return vec![published.to_owned()];
        }
        if versions.is_empty() {
            if can_be_asked {
                let tags = checkout.tags.iter();
                let guesses = tags.filter_map(|tag| release::version_at_end(tag));
                versions.extend(guesses.map(str::to_owned));
            }
            versions.push(format!("git-{:.8}", checkout.commit));
        }
        versions
    }

    /// Sets the `version` with its date and its notes.
    pub fn set_release(&self, fields: &mut Table, version: &str, problems: &mut Vec<Problem>) {
        // The author may have corrected the notes of the published version.
        if text_of(fields, "version") != Some(version) {
            fields.insert("version".into(), version.into());
            fields.remove("released");
            fields.remove("release_notes");
            if let Some(notes) = self.notes(version, problems) {
                fields.insert("release_notes".into(), notes.into());
            }
        }
        if let Some(date) = self.checkout.as_ref().and_then(Checkout::date) {
            fields.insert("released".into(), date.to_string().into());
        }
    }

    /// Returns the draft with `fields` and these files that replaces `earlier`.
    ///
    /// # Errors
    ///
    /// `import_invalid` if software has several main files, and this is none of them.
    pub fn draft(
        &self,
        mut fields: Table,
        earlier: Option<&DraftText>,
        problems: &mut Vec<Problem>,
    ) -> Result<DraftText, Failure> {
        fields.insert("kind".into(), Kind::Asset.name().into());
        self.set_main_file(&mut fields)?;
        self.set_packages(&mut fields, earlier, problems);
        if self.tree.is_some() && is_software(&fields) {
            self.set_pictures(&mut fields);
        }

        let earlier = earlier.cloned().unwrap_or_default();
        Ok(DraftText {
            path: self.label.clone(),
            slug: earlier.slug,
            based_on: earlier.based_on,
            text: fields.to_string(),
            is_generated: true,
            ..DraftText::default()
        })
    }

    /// Lists the packages in place of the earlier ones, which must not pass for those of a new version.
    fn set_packages(
        &self,
        fields: &mut Table,
        earlier: Option<&DraftText>,
        problems: &mut Vec<Problem>,
    ) {
        let commit = self.checkout.as_ref().map(|checkout| &checkout.commit);
        let is_same_commit =
            commit.is_some() && commit == earlier.and_then(|draft| draft.commit.as_ref());
        // The same commit is no new version, so its packages stay unless the author names others.
        if is_same_commit && self.packages.is_empty() {
            return;
        }

        let is_outdated = |file: &Value| {
            let is_replaced = self.packages.iter().any(|new| new.name == path_of(file));
            role_of(file) == Some(PACKAGE_ROLE) && (is_replaced || !self.has_file(path_of(file)))
        };
        let (outdated, mut files): (Vec<_>, Vec<_>) = take_list(fields, "files")
            .into_iter()
            .partition(is_outdated);
        if self.packages.is_empty() && !outdated.is_empty() {
            let names: Vec<&str> = outdated.iter().map(path_of).collect();
            let message = msg!("problem-package_dropped", names = names.join(", "));
            problems.push(Problem::new(ProblemLevel::Warning, &self.label, message));
        }

        for package in &self.packages {
            let path = package.name.as_str();
            files.push(toml! { path = path role = PACKAGE_ROLE }.into());
        }
        fields.insert("files".into(), files.into());
    }

    /// Lists the README's first pictures, unless the author has chosen some.
    fn set_pictures(&self, fields: &mut Table) {
        let has = |file: &Value, key, text| file.get(key).and_then(Value::as_str) == Some(text);
        let mut files = take_list(fields, "files");
        files.retain(|file| !has(file, "label", README_LABEL));
        let has_chosen = files
            .iter()
            .any(|file| has(file, "role", "screenshot") || has(file, "role", "logo"));

        if !has_chosen && let Some(name) = self.readme() {
            let paths =
                evidence::pictures(name, &decode_lossy(&self.bytes(name).unwrap_or_default()));
            let shown = paths
                .into_iter()
                .filter(|path| self.format_of(path).is_some_and(is_cleanable));
            for path in shown.take(README_PICTURES_MAX) {
                let role = if path.to_lowercase().contains("logo") {
                    "logo"
                } else {
                    "screenshot"
                };
                files.push(toml! { path = path role = role label = README_LABEL }.into());
            }
        }
        fields.insert("files".into(), files.into());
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
    fn set_main_file(&self, fields: &mut Table) -> Result<(), Failure> {
        let (_, path) = self.listing(fields);
        let mut files = take_list(fields, "files");
        if !files.iter().any(|file| path_of(file) == path) {
            // Of several main files, nothing tells which one is outdated. Documents can all stay, but a
            // package must neither vanish nor pass for the new version.
            let main: Vec<&str> = files
                .iter()
                .filter(|file| is_main(file))
                .map(path_of)
                .collect();
            if main.len() <= 1 {
                files.retain(|file| !is_main(file));
            } else if is_software(fields) {
                return Err(
                    failure!("error-import_invalid-packages", names = main.join(", "))
                        .hint(msg!("hint-import_invalid-packages")),
                );
            }
            files.insert(0, toml! { path = path role = "main" }.into());
        }
        // The copy of a picture goes with its original.
        if path == WHOLE_FOLDER {
            files.retain(|file| {
                path_of(file)
                    .strip_prefix(PICTURE_COPIES)
                    .is_none_or(|original| self.files().any(|file| file == original))
            });
        }
        fields.insert("files".into(), files.into());
        Ok(())
    }

    /// Copies the files for `draft` to the folder `target`. Returns problems that name those left out.
    pub fn stage(&self, draft: &mut DraftText, target: &Path) -> Result<Vec<Problem>, Failure> {
        let (folder, path) = self.listing(&fields_of(draft));
        let packages: Vec<_> = self
            .packages
            .iter()
            .filter(|package| !self.has_file(&package.name))
            .map(|package| (package.parent(), package.name()))
            .collect();
        let problems = stage_only(&self.home, draft, (folder, path), &packages, target)?;
        // The author has not written the draft, so its lines and columns would mean nothing.
        Ok(problems
            .into_iter()
            .map(|problem| problem.at(None, None))
            .collect())
    }
}

fn is_document(path: &str) -> bool {
    has_extension(path, DOCUMENTS) || has_extension(path, SPREADSHEETS)
}
