//! Converts the county's own `publiccode.yml` into a partial draft.

use std::path::Path;

use file_format::FileFormat;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{DraftText, Problem, ProblemLevel};
use kreisnetz_blobs::open_beneath;
use kreisnetz_home::{decode, read_text};
use kreisnetz_identity::Ags;
use kreisnetz_interop::publiccode::{Context, Finding, Level, Origin, ParseError, import};

/// Maximum size of `.git/config`. Larger files are ignored.
const CONFIG_BYTES_MAX: u64 = 64 * 1024;
/// Maximum number of files to list from the folder of a publiccode.yml.
const SIBLINGS_MAX: usize = 2_000;
/// Maximum depth when scanning the folder that contains a publiccode.yml.
const SCAN_DEPTH_MAX: usize = 4;

/// Image formats that browsers can display.
const FORMATS: [FileFormat; 6] = [
    FileFormat::Av1ImageFileFormat,
    FileFormat::GraphicsInterchangeFormat,
    FileFormat::JointPhotographicExpertsGroup,
    FileFormat::PortableNetworkGraphics,
    FileFormat::ScalableVectorGraphics,
    FileFormat::Webp,
];

/// Converts the file `name`, whose pictures are in `folder`. Also returns what was not imported.
///
/// # Errors
///
/// `import_invalid`, with line and column, if the file cannot be parsed.
pub fn convert(
    name: &str,
    bytes: &[u8],
    folder: &Path,
    ags: Option<Ags>,
) -> Result<(DraftText, Vec<Problem>), Failure> {
    let mut origin = Origin::new(name).with_local_files(list_siblings(folder));
    if let Some(url) = origin_url(folder) {
        origin = origin.with_repository(&url);
    }
    let context = Context {
        ags: ags.map(|ags| ags.to_string()),
        slug: None,
    };

    // The standard requires UTF-8, but an editor may have used another encoding.
    let decoded = decode(bytes).map(String::into_bytes);
    let parse = |origin: &Origin| {
        import(decoded.as_deref().unwrap_or(bytes), origin, &context)
            .map_err(|error| import_error(name, &error))
    };
    let named = parse(&origin)?
        .local_files
        .into_iter()
        .map(|file| file.path);
    let not_pictures = named.filter(|path| !is_picture(folder, path));
    let imported = parse(&origin.without_files(not_pictures))?;

    let draft = DraftText {
        path: name.to_owned(),
        slug: Some(imported.slug),
        text: imported.draft,
        is_partial: true,
        is_generated: true,
        ..DraftText::default()
    };
    let problems = imported
        .findings
        .into_iter()
        .map(|finding| problem(name, finding))
        .collect();
    Ok((draft, problems))
}

/// Whether `path` is a visible picture. A publiccode.yml could name any file as its logo.
fn is_picture(folder: &Path, path: &str) -> bool {
    let format = open_beneath(folder, path)
        .ok()
        .and_then(|file| FileFormat::from_reader(file).ok());
    !path.split('/').any(|part| part.starts_with('.'))
        && format.is_some_and(|format| FORMATS.contains(&format))
}

/// Returns the URL of the git remote `origin`. Returns `None` unless `folder` is the root of a
/// repository. Parent folders are not searched, because they may belong to an unrelated repository.
fn origin_url(folder: &Path) -> Option<String> {
    let text = read_text(&folder.join(".git/config"), CONFIG_BYTES_MAX).ok()?;
    let lines = text
        .lines()
        .map(str::trim)
        .skip_while(|line| *line != "[remote \"origin\"]")
        .skip(1);
    let mut settings = lines
        .take_while(|line| !line.starts_with('['))
        .filter_map(|line| line.split_once('='));
    settings
        .find(|(name, _)| name.trim() == "url")
        .map(|(_, url)| url.trim().to_owned())
}

/// Recursively lists the files in `folder` as relative paths. Skips symlinks and hidden folders.
fn list_siblings(folder: &Path) -> Vec<String> {
    let mut found = Vec::new();
    let mut pending = vec![(folder.to_owned(), String::new(), 0)];
    while let Some((path, prefix, depth)) = pending.pop() {
        // Treat unreadable folders as empty.
        let Ok(entries) = std::fs::read_dir(&path) else {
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
