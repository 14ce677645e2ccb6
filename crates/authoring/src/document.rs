//! `publish konzept.pdf`: shares a document, or a folder of documents, as an asset.
//!
//! The title identifies the entry: a document that is shared under the title of an earlier one
//! replaces it.

use std::path::{Path, PathBuf};

use file_format::{FileFormat, Kind as FormatKind};
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{DraftText, Problem};
use kreisnetz_blobs::open_beneath;
use kreisnetz_entries::draft::{Draft, is_excluded};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::vocabulary::AssetType;
use kreisnetz_home::{Home, io_failure};
use toml::{Table, Value, toml};

use crate::{PlanSources, files};

/// The extensions of text documents and presentations. `.txt` is missing because Excel saves tables
/// under it.
const EXTENSIONS: [&str; 9] = [
    "pdf", "docx", "doc", "odt", "rtf", "md", "pptx", "ppt", "odp",
];
/// The role of a shared document among the files of its entry.
const ROLE: &str = "main";

/// A file or a folder that holds only documents.
#[derive(Debug)]
pub struct Document {
    /// The path as the user wrote it.
    label: String,
    parent: PathBuf,
    name: String,
    is_folder: bool,
}

/// What the author says about a document.
#[derive(Debug)]
pub struct Description {
    pub title: String,
    /// A value of the vocabulary `asset-type`.
    pub asset_type: String,
    /// The id of its main task.
    pub task: String,
    /// An SPDX expression, or `None` if no rights are granted.
    pub licence: Option<String>,
}

/// Whether the name of `path` is that of a text document or a presentation.
pub fn has_extension(path: &Path) -> bool {
    let extension = path.extension().unwrap_or_default().to_string_lossy();
    EXTENSIONS.contains(&extension.to_lowercase().as_str())
}

impl Document {
    /// Checks that `path` is a document or a folder of documents. Hidden files are ignored.
    ///
    /// # Errors
    ///
    /// `import_invalid` if there is no document, or any other file. A list of software often has
    /// columns that must not become public, so a spreadsheet is refused under any name.
    pub fn open(path: &Path) -> Result<Self, Failure> {
        let label = path.display().to_string();
        let invalid = |detail| {
            Failure::new(ErrorCode::ImportInvalid)
                .detail(detail)
                .with("file", &label)
        };

        if path.is_symlink() {
            return Err(invalid("document_link"));
        }
        let absolute = path
            .canonicalize()
            .map_err(|error| io_failure(path, &error))?;
        let Some((parent, name)) = absolute.parent().zip(absolute.file_name()) else {
            return Err(invalid("no_drafts"));
        };
        let name = name.to_string_lossy().into_owned();
        let (paths, _skipped) = kreisnetz_blobs::list(parent, &name, is_excluded)
            .map_err(|error| invalid("document_unreadable").with("why", error))?;

        if !paths.iter().any(|path| has_extension(Path::new(path))) {
            return Err(invalid("no_drafts"));
        }
        let others: Vec<String> = paths
            .into_iter()
            .filter(|path| !is_document(parent, path))
            .collect();
        if !others.is_empty() {
            return Err(invalid("not_documents").with("names", files::enumerate(&others)));
        }

        Ok(Self {
            label,
            parent: parent.to_owned(),
            name,
            is_folder: absolute.is_dir(),
        })
    }

    /// Returns the name of the file or folder, which is its path in the entry.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Derives a title from the name, such as "Konzept Rufbus" from `konzept_Rufbus.pdf`.
    pub fn suggested_title(&self) -> String {
        let stem = match self.name.rsplit_once('.') {
            Some((stem, _extension)) if !self.is_folder => stem,
            _ => &self.name,
        };
        // In a name that has spaces or underscores, a hyphen belongs to a word.
        let separator = if stem.contains([' ', '_']) { '_' } else { '-' };
        let words = stem.replace(separator, " ");

        let mut letters = words.trim().chars();
        let initial = letters.next().into_iter().flat_map(char::to_uppercase);
        initial.chain(letters).collect()
    }

    /// Returns the draft that shares this document. `earlier` is the entry that it replaces, which
    /// keeps its other fields and files.
    pub fn draft(&self, description: &Description, earlier: Option<DraftText>) -> DraftText {
        let earlier = earlier.unwrap_or_default();
        let mut fields: Table = earlier.text.parse().unwrap_or_default();

        fields.insert("kind".into(), Kind::Asset.name().into());
        fields.insert("type".into(), description.asset_type.as_str().into());
        // An earlier title may have a translation.
        let title = description.title.as_str();
        fields.entry("title").or_insert(title.into());
        match &description.licence {
            Some(licence) => fields.insert("licence".into(), licence.as_str().into()),
            None => fields.remove("licence"),
        };

        set_main_task(&mut fields, &description.task);
        self.set_main_file(&mut fields);

        DraftText {
            path: self.label.clone(),
            text: fields.to_string(),
            is_generated: true,
            ..earlier
        }
    }

    /// Lists this document in `fields`, in place of the earlier main file.
    fn set_main_file(&self, fields: &mut Table) {
        let has = |file: &Value, key: &str, text: &str| {
            file.get(key).and_then(Value::as_str) == Some(text)
        };
        let mut files = take_list(fields, "files");
        if !files.iter().any(|file| has(file, "path", &self.name)) {
            // Of several main files, nothing tells which one is outdated.
            if files.iter().filter(|file| has(file, "role", ROLE)).count() == 1 {
                files.retain(|file| !has(file, "role", ROLE));
            }
            files.insert(0, self.listing().into());
        }
        fields.insert("files".into(), files.into());
    }

    /// Copies the document to the folder `target`. Returns problems that name the files left out.
    pub fn stage(&self, home: &Home, target: &Path) -> Result<Vec<Problem>, Failure> {
        let listing = self.listing();
        let text = toml! { kind = "asset" files = [listing] }.to_string();
        let Ok(draft) = Draft::parse_as("new", &self.label, &text) else {
            // The node reports the errors.
            return Ok(Vec::new());
        };

        let mut problems = files::stage_listed(home, &draft, &self.parent, target)?;
        for problem in &mut problems {
            problem.line = None;
            problem.column = None;
        }
        Ok(problems)
    }

    /// Returns the document's item in the field `files`.
    fn listing(&self) -> Table {
        toml! { path = (self.name.as_str()) role = ROLE }
    }
}

fn is_document(root: &Path, path: &str) -> bool {
    // Staging reports a file that cannot be read.
    let format = open_beneath(root, path)
        .ok()
        .and_then(|file| FileFormat::from_reader(file).ok());
    let is_spreadsheet = format.is_some_and(|format| format.kind() == FormatKind::Spreadsheet);
    has_extension(Path::new(path)) && !is_spreadsheet && format != Some(FileFormat::Empty)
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

/// Returns our only shared document whose title or file has the name `name`.
pub(crate) fn find(sources: &PlanSources, name: &str) -> Result<Option<Entry>, Failure> {
    let has_name = |entry: &Entry| {
        let title = entry.title().and_then(|title| title.best("de"));
        let mut files = entry.files();
        title.is_some_and(|(_, title)| title.to_lowercase() == name.trim().to_lowercase())
            || files.any(|file| file.role() == Some(ROLE) && file.path() == Some(name))
    };

    let mut entries = sources.all_published(Kind::Asset)?;
    entries.retain(|entry| {
        let asset_type = entry.asset().and_then(|asset| asset.asset_type());
        asset_type != Some(AssetType::Software) && has_name(entry)
    });
    Ok(if entries.len() == 1 {
        entries.pop()
    } else {
        None
    })
}
