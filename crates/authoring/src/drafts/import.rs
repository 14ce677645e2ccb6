//! `draft import`: converts a publiccode.yml into an asset draft. Nothing is fetched or published.
//!
//! Importing a file again updates its draft.

use std::fs;
use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{ApiResponse, DraftData, DraftImportRequest, Problem, ProblemLevel, Source};
use kreisnetz_entries::json_schema::directive;
use kreisnetz_entries::kind::Kind;
use kreisnetz_identity::Ags;
use kreisnetz_interop::publiccode::{
    Context, Finding, Imported, Level, LocalFile, Origin, ParseError, import as read,
};

use super::{DraftsFolder, checkout, folder, images, schema_files, update};
use kreisnetz_home::system::clock::moment_of;
use kreisnetz_home::{FOLDER_MODE, PLAIN_MODE, create_folder, decode, replace, write_new};

/// Hidden file in the asset's folder with the draft as last imported. It is the base for merging
/// the next import with manual edits.
const BASE: &str = ".imported.toml";
/// Maximum number of files to list from the folder of a publiccode.yml.
const SIBLINGS_MAX: usize = 2_000;
/// Maximum depth when scanning the folder that contains a publiccode.yml.
const SCAN_DEPTH_MAX: usize = 4;

/// Creates a draft from a publiccode.yml, or updates the draft from an earlier import. Manual edits
/// are preserved.
///
/// # Errors
///
/// `import_invalid`, with line and column, if the file cannot be parsed. `exists` if an unrelated
/// draft has the same name.
pub fn import(
    workspace: &DraftsFolder<'_>,
    request: &DraftImportRequest,
) -> Result<ApiResponse<DraftData>, Failure> {
    let config = &workspace.loaded.config.node;
    let folder = parent_folder(&request.name);
    let mut origin =
        Origin::new(&request.name).with_local_files(folder.map(list_siblings).unwrap_or_default());
    if let Some(workspace) = folder.and_then(checkout::origin_url) {
        origin = origin.with_repository(&workspace);
    }
    let context = Context {
        // For a partner, `config.county` contains a short name instead of an AGS.
        ags: config.county.parse::<Ags>().ok().map(|ags| ags.to_string()),
        slug: None,
    };
    // The standard requires UTF-8, but an editor may have used another encoding.
    let decoded = std::str::from_utf8(&request.bytes)
        .is_err()
        .then(|| decode(&request.bytes).ok())
        .flatten()
        .map(String::into_bytes);
    let bytes = decoded.as_deref().unwrap_or(&request.bytes);
    let parse = |origin: &Origin| {
        read(bytes, origin, &context).map_err(|refused| import_error(&request.name, &refused))
    };
    let mut imported = parse(&origin)?;
    let (mut images, mut refused) = (Vec::new(), Vec::new());
    for LocalFile { path, .. } in &imported.local_files {
        match folder
            .filter(|_| request.with_images)
            .and_then(|folder| images::read(folder, path))
        {
            Some(bytes) => images.push((path.clone(), bytes)),
            None => refused.push(path.clone()),
        }
    }
    if !refused.is_empty() {
        imported = parse(&origin.without_files(refused))?;
    }
    let mut output = ImportFiles::new(workspace, &imported, images);
    let home = workspace.home();
    let mut updated = None;
    if output.draft.0.is_file() && output.base.0.is_file() {
        let before = folder::read_draft(&output.base.0)?;
        if update::is_same_origin(&before, &imported.draft) {
            updated = Some(update::update(
                &home.display_path(&output.draft.0),
                &folder::read_draft(&output.draft.0)?,
                &before,
                &imported,
            )?);
        }
    }
    let existing = output
        .paths()
        .find(|path| updated.is_none() && path.symlink_metadata().is_ok());
    if let Some(path) = existing {
        return Err(Failure::new(ErrorCode::Exists).with("path", home.display_path(path)));
    }
    if let Some(updated) = &updated {
        output.draft.1 = updated.text.clone().into_bytes();
        // Keep existing images, since the user may have chosen them.
        output
            .files
            .retain(|(path, _)| path.symlink_metadata().is_err());
    }
    if !request.dry_run {
        output.write(workspace, updated.is_some())?;
    }
    let data = DraftData {
        path: home.display_path(&output.draft.0),
        kind: "asset".to_owned(),
        origin: Some(request.name.clone()),
        files: output
            .files
            .iter()
            .map(|(path, _)| home.display_path(path))
            .collect(),
        open: imported
            .missing
            .iter()
            .filter(|missing| {
                updated
                    .as_ref()
                    .is_none_or(|updated| !updated.has(missing.key))
            })
            .map(open_key)
            .collect(),
        kept: updated
            .as_ref()
            .map(|updated| updated.kept.clone())
            .unwrap_or_default(),
        changes: updated.map(|updated| updated.changes),
        problems: imported
            .findings
            .into_iter()
            .map(|finding| problem(&request.name, finding))
            .collect(),
        slug: imported.slug,
    };
    Ok(ApiResponse::new(
        data,
        moment_of(workspace.clock.now()),
        Source::Files,
    ))
}

fn open_key(missing: &kreisnetz_interop::publiccode::Missing) -> String {
    match missing.language {
        Some(language) => format!("{}.{language}", missing.key),
        None => missing.key.to_owned(),
    }
}

/// Returns the parent folder of a file, or `None` for stdin.
fn parent_folder(name: &str) -> Option<&Path> {
    let folder = Path::new(name).parent().filter(|_| name != "-")?;
    Some(if folder.as_os_str().is_empty() {
        Path::new(".")
    } else {
        folder
    })
}

/// Returns the paths of the images that were imported with `draft`.
pub fn imported_images(draft: &DraftData) -> impl Iterator<Item = &str> {
    let asset_folder = format!("{}/", draft.path.trim_end_matches(".toml"));
    draft
        .files
        .iter()
        .filter_map(move |path| path.strip_prefix(&asset_folder))
}

struct ImportFiles {
    draft: (PathBuf, Vec<u8>),
    base: (PathBuf, Vec<u8>),
    files: Vec<(PathBuf, Vec<u8>)>,
}

impl ImportFiles {
    fn new(
        workspace: &DraftsFolder<'_>,
        imported: &Imported,
        images: Vec<(String, Vec<u8>)>,
    ) -> Self {
        let drafts = workspace.drafts();
        let asset_folder = drafts.join(&imported.slug);
        let files = images
            .into_iter()
            .map(|(path, bytes)| (asset_folder.join(path), bytes))
            .collect();
        // The first line must remain the `# from` comment, which a later import replaces.
        let draft = imported
            .draft
            .replacen('\n', &format!("\n{}", directive(Kind::Asset)), 1);
        Self {
            draft: (
                drafts.join(format!("{}.toml", imported.slug)),
                draft.into_bytes(),
            ),
            base: (asset_folder.join(BASE), imported.draft.clone().into_bytes()),
            files,
        }
    }

    fn paths(&self) -> impl Iterator<Item = &Path> {
        [&self.draft, &self.base]
            .into_iter()
            .chain(&self.files)
            .map(|(path, _)| path.as_path())
    }

    /// Writes all files. The draft comes last, so that it never exists without the others.
    fn write(&self, workspace: &DraftsFolder<'_>, may_replace: bool) -> Result<(), Failure> {
        let write = if may_replace { replace } else { write_new };
        create_folder(&workspace.drafts(), FOLDER_MODE)?;
        schema_files::refresh(&workspace.drafts());
        for (path, bytes) in self.files.iter().chain([&self.base]) {
            if let Some(folder) = path.parent() {
                create_folder(folder, FOLDER_MODE)?;
            }
            write(path, PLAIN_MODE, bytes)?;
        }
        write(&self.draft.0, PLAIN_MODE, &self.draft.1)
    }
}

/// Recursively lists the files in `folder` as relative paths. Skips symlinks and hidden folders.
fn list_siblings(folder: &Path) -> Vec<String> {
    let mut found = Vec::new();
    let mut pending = vec![(folder.to_owned(), String::new(), 0)];
    while let Some((path, prefix, depth)) = pending.pop() {
        // Treat unreadable folders as empty.
        let Ok(entries) = fs::read_dir(&path) else {
            continue;
        };
        for entry in entries.flatten() {
            let (Ok(kind), Ok(name)) = (entry.file_type(), entry.file_name().into_string()) else {
                continue;
            };
            if kind.is_file() && found.len() < SIBLINGS_MAX {
                found.push(format!("{prefix}{name}"));
            } else if kind.is_dir()
                && depth < SCAN_DEPTH_MAX
                && !name.starts_with('.')
                && pending.len() < SIBLINGS_MAX
            {
                pending.push((entry.path(), format!("{prefix}{name}/"), depth + 1));
            }
        }
    }
    found
}

fn import_error(name: &str, refused: &ParseError) -> Failure {
    let failure = Failure::new(ErrorCode::ImportInvalid)
        .with("file", name)
        .detail("line");
    failure
        .with("line", refused.line)
        .with("column", refused.column)
        .with("reason", &refused.reason)
}

fn problem(file: &str, finding: Finding) -> Problem {
    let level = match finding.level {
        Level::Warning => ProblemLevel::Warning,
        Level::Note => ProblemLevel::Note,
    };
    let args = finding
        .args
        .into_iter()
        .map(|(name, value)| (name.to_owned(), value))
        .collect();
    let mut problem =
        Problem::new(level, file, finding.slug, args).at(Some(finding.line), Some(finding.column));
    problem.key = Some(finding.key).filter(|key| !key.is_empty());
    problem.message = problem.text(kreisnetz_api::i18n::Language::English);
    problem
}
