//! `draft import`: converts a publiccode.yml into an asset draft. Nothing is fetched or published.
//!
//! The original file is saved next to the draft. It becomes part of the asset only if it names no
//! person. Otherwise the asset may get an anonymised copy, in which role mailboxes replace the
//! personal contacts. Re-importing a file updates its draft.

use std::fs;
use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{ApiResponse, DraftData, DraftImportRequest, Problem, ProblemLevel, Source};
use kreisnetz_entries::json_schema::directive;
use kreisnetz_entries::kind::Kind;
use kreisnetz_identity::Ags;
use kreisnetz_interop::publiccode::{
    BYTES_MAX, Context, Finding, Imported, Level, LocalFile, Mailbox, Origin, ParseError, Replica,
    import as read, lint,
};

use super::{DraftsFolder, checkout, folder, images, schema_files, update};
use kreisnetz_home::system::clock::moment_of;
use kreisnetz_home::{
    FOLDER_MODE, PLAIN_MODE, create_folder, decode, io_failure, read_prefix, replace, write_new,
};

/// Name of the imported file in the asset's folder.
const PUBLICCODE: &str = "publiccode.yml";
/// Maximum number of files to list from the folder of a publiccode.yml.
const SIBLINGS_MAX: usize = 2_000;
/// Maximum depth when scanning the folder that contains a publiccode.yml.
const SCAN_DEPTH_MAX: usize = 4;
/// Contact name that replaces personal names in the anonymised publiccode.yml.
const ROLE: &str = "Digitalisierung";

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
        mailbox: Some(&config.contact)
            .filter(|contact| !contact.is_empty())
            .map(|contact| Mailbox::new(ROLE, contact)),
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
    if let Some(bytes) = output.previous_original()? {
        let before = read(&bytes, &imported.origin, &context)
            .map_err(|refused| import_error(&request.name, &refused))?;
        let draft = folder::read_draft(&output.draft.0)?;
        if update::is_same_origin(&draft, &before, &imported) {
            updated = Some(update::update(
                &home.display_path(&output.draft.0),
                &draft,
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
            .retain(|(path, _)| is_publiccode_copy(path) || path.symlink_metadata().is_err());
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

/// Whether `path` is a saved copy of the imported publiccode.yml.
fn is_publiccode_copy(path: &Path) -> bool {
    path.file_name()
        .is_some_and(|name| name.as_encoded_bytes().ends_with(PUBLICCODE.as_bytes()))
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
        .filter(|path| *path != PUBLICCODE)
}

/// The files that an import writes.
struct ImportFiles {
    draft: (PathBuf, Vec<u8>),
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
        let mut files = Vec::new();
        if let Some(bytes) = imported.replicated() {
            files.push((asset_folder.join(PUBLICCODE), bytes.to_vec()));
        }
        if imported.replica != Replica::Verbatim {
            // Store the original outside the asset's folder, so that personal data in it is never
            // published.
            let verbatim = drafts.join(format!("{}.{PUBLICCODE}", imported.slug));
            files.push((verbatim, imported.verbatim.clone()));
        }
        files.extend(
            images
                .into_iter()
                .map(|(path, bytes)| (asset_folder.join(path), bytes)),
        );
        // The first line must remain the `# from` comment, which a later import reads.
        let draft = imported
            .draft
            .replacen('\n', &format!("\n{}", directive(Kind::Asset)), 1);
        Self {
            draft: (
                drafts.join(format!("{}.toml", imported.slug)),
                draft.into_bytes(),
            ),
            files,
        }
    }

    fn paths(&self) -> impl Iterator<Item = &Path> {
        std::iter::once(self.draft.0.as_path())
            .chain(self.files.iter().map(|(path, _)| path.as_path()))
    }

    /// Returns the publiccode.yml that the existing draft was imported from, if any.
    fn previous_original(&self) -> Result<Option<Vec<u8>>, Failure> {
        let beside = self.draft.0.with_extension(PUBLICCODE);
        let copy = self.draft.0.with_extension("").join(PUBLICCODE);
        let Some(path) = [beside, copy]
            .into_iter()
            .find(|path| self.draft.0.is_file() && path.is_file())
        else {
            return Ok(None);
        };
        read_prefix(&path, BYTES_MAX as u64 + 1)
            .map(Some)
            .map_err(|error| io_failure(&path, &error))
    }

    /// Writes all files. The draft comes last, so that it never exists without the others.
    fn write(&self, workspace: &DraftsFolder<'_>, may_replace: bool) -> Result<(), Failure> {
        let write = if may_replace { replace } else { write_new };
        create_folder(&workspace.drafts(), FOLDER_MODE)?;
        schema_files::refresh(&workspace.drafts());
        for (path, bytes) in &self.files {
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

/// Strictly validates a publiccode.yml against the version of the standard that it declares.
///
/// # Errors
///
/// `import_invalid`, with line and column, if the file cannot be parsed.
pub(super) fn lint_publiccode(display_path: &str, path: &Path) -> Result<Vec<Problem>, Failure> {
    let bytes =
        read_prefix(path, BYTES_MAX as u64 + 1).map_err(|error| io_failure(path, &error))?;
    let findings = lint(&bytes).map_err(|refused| import_error(display_path, &refused))?;
    Ok(findings
        .into_iter()
        .map(|finding| problem(display_path, finding))
        .collect())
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
        Level::Error => ProblemLevel::Error,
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
