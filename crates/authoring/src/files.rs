//! The gate that every file passes before it is published.
//!
//! The browser uploads files into a proposal, and the command line [stages](stage) a copy beside the
//! proposals. `admit` then cleans these copies, by content, and names what it cannot remove.

use std::io::{self, Read};
use std::path::Path;

use file_format::FileFormat;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::{Problem, ProblemLevel};
use kreisnetz_blobs::{ScanError, open_beneath};
use kreisnetz_entries::draft::{
    Draft, ListedFile, assigns_password, contains_secret, is_excluded, is_secret_name,
};
use kreisnetz_entries::manifest::ManifestFile;
use kreisnetz_entries::path::SafePath;
use kreisnetz_entries::schema;
use kreisnetz_home::{
    FOLDER_MODE, Home, SECRET_MODE, create_folder, io_failure, open_file, read_file, read_prefix,
    replace,
};
use kreisnetz_interop::publiccode::{BYTES_MAX, has_personal_data};

mod metadata;
pub mod pictures;

/// Number of bytes at the start of each file that are scanned for secrets.
const SECRET_SCAN_BYTES: u64 = 64 * 1024;
/// Maximum size of a file that is loaded to find its metadata.
const INSPECTED_BYTES_MAX: u64 = 64 << 20;
/// Maximum number of file names in one message.
const NAMED_MAX: usize = 20;

/// Copies the files that `draft` lists to `target`, reading them with the user's rights. They are in
/// the subfolder of `folder` that is named after the slug, or without one in `folder` itself.
///
/// Returns problems that name the files left out.
pub fn stage(
    home: &Home,
    draft: &Draft,
    folder: &Path,
    target: &Path,
) -> Result<Vec<Problem>, Failure> {
    let own = folder.join(draft.slug().as_str());
    if !home.as_user(&own, || own.is_dir()) {
        return stage_listed(home, draft, folder, target);
    }

    let mut problems = stage_listed(home, draft, &own, target)?;
    let unlisted = home.as_user(&own, || unlisted(&own, Path::new(""), &draft.files()));
    if !unlisted.is_empty() {
        let problem = Problem::with_args(
            ProblemLevel::Warning,
            "",
            "files_unnamed",
            &[("names", &enumerate(&unlisted))],
        );
        problems.push(located(draft, &schema::Path::from_key("files"), problem));
    }
    Ok(problems)
}

/// Like [`stage`], for files that are in `folder` itself.
pub(crate) fn stage_listed(
    home: &Home,
    draft: &Draft,
    folder: &Path,
    target: &Path,
) -> Result<Vec<Problem>, Failure> {
    let mut problems = Vec::new();
    for file in &draft.files() {
        let mut report = |level, slug, args: &[(&str, &str)]| {
            problems.push(located(
                draft,
                &file.key,
                Problem::with_args(level, "", slug, args),
            ))
        };

        let listing = home.as_user(folder, || {
            kreisnetz_blobs::list(folder, file.path.as_str(), is_excluded)
        });
        let (names, skipped) = match listing {
            Ok(found) => found,
            Err(ScanError::NotFound { .. }) => continue,
            Err(error) => {
                report(
                    ProblemLevel::Error,
                    "file_unreadable",
                    &[("path", file.path.as_str()), ("detail", &error.to_string())],
                );
                continue;
            }
        };
        if !skipped.is_empty() {
            report(
                ProblemLevel::Warning,
                "files_left_out",
                &[("names", &enumerate(&skipped))],
            );
        }

        for name in names {
            match home.as_user(folder, || open_beneath(folder, &name)) {
                Ok(source) => copy(source, &target.join(&name))?,
                Err(error) => report(
                    ProblemLevel::Error,
                    "file_unreadable",
                    &[("path", &name), ("detail", &error.to_string())],
                ),
            }
        }
    }
    Ok(problems)
}

/// Writes `source` to a new file, creating its folder.
pub fn copy(mut source: impl Read, target: &Path) -> Result<(), Failure> {
    create_folder(target.parent().unwrap_or(target), FOLDER_MODE)?;
    let copied =
        std::fs::File::create(target).and_then(|mut file| io::copy(&mut source, &mut file));
    copied.map(drop).map_err(|error| io_failure(target, &error))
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

pub(crate) fn enumerate(names: &[String]) -> String {
    if names.len() <= NAMED_MAX {
        return names.join(", ");
    }
    let named = names[..NAMED_MAX].join(", ");
    format!("{named} … (+{})", names.len() - NAMED_MAX)
}

/// Returns `problem` with the file and the position of `key` in `draft`.
pub(crate) fn located(draft: &Draft, key: &schema::Path, problem: Problem) -> Problem {
    let (line, column) = draft.position(key);
    let problem = Problem {
        file: draft.file().to_owned(),
        ..problem.at(line.try_into().ok(), column.try_into().ok())
    };
    if key.steps().is_empty() {
        problem
    } else {
        problem.with_key(key.to_string())
    }
}

/// Cleans the copies in `folder` of the files that `draft` lists, and hashes those that may be published.
pub(crate) fn admit(
    draft: &Draft,
    folder: &Path,
    problems: &mut Vec<Problem>,
) -> Result<Vec<ManifestFile>, Failure> {
    let mut listed = draft.files();
    // A picture may also be in a listed folder, and must be shrunk before that is hashed.
    listed.sort_by_key(|file| !file.is_picture);

    let mut admitted = Vec::new();
    for file in &listed {
        if !folder.join(file.path.as_str()).exists() {
            continue;
        }
        let (names, _) = kreisnetz_blobs::list(folder, file.path.as_str(), |_| false)
            .map_err(Failure::internal)?;
        for name in names {
            let mut report = |level, slug: &str, detail: &str| {
                problems.push(located(
                    draft,
                    &file.key,
                    Problem::with_args(level, "", slug, &[("path", &name), ("detail", detail)]),
                ));
            };
            admitted.extend(admit_file(folder, &name, file.is_picture, &mut report)?);
        }
    }

    admitted.sort_by(|a, b| a.path().cmp(b.path()));
    admitted.dedup();
    Ok(admitted)
}

/// Cleans and hashes the file `name`. Returns `None` if it is left out.
fn admit_file(
    folder: &Path,
    name: &str,
    is_picture: bool,
    report: &mut impl FnMut(ProblemLevel, &str, &str),
) -> Result<Option<ManifestFile>, Failure> {
    let path = match name.parse::<SafePath>() {
        Ok(path) => path,
        Err(error) => {
            report(ProblemLevel::Error, "file_unreadable", &error.to_string());
            return Ok(None);
        }
    };
    let is_listed = inspect(&folder.join(name), is_picture, report)?;
    if !is_listed {
        return Ok(None);
    }
    if is_invalid_on_windows(name) {
        report(ProblemLevel::Warning, "file_windows", "");
    }

    let scanned = kreisnetz_blobs::scan(folder, &[name], |_| {}).map_err(Failure::internal)?;
    Ok(scanned
        .first()
        .map(|hashed| ManifestFile::new(path, hashed.size(), *hashed.sha256(), *hashed.blake3())))
}

fn is_invalid_on_windows(path: &str) -> bool {
    path.split('/')
        .any(|part| part.contains(['?', '"', '<', '>', '|']) || part.ends_with(['.', ' ']))
}

/// Cleans one file in place, and returns whether to list it. Doing so again changes nothing.
fn inspect(
    path: &Path,
    is_picture: bool,
    report: &mut impl FnMut(ProblemLevel, &str, &str),
) -> Result<bool, Failure> {
    let failed = |error| io_failure(path, &error);
    let name = path
        .file_name()
        .unwrap_or_default()
        .to_string_lossy()
        .to_lowercase();

    let start = read_prefix(path, SECRET_SCAN_BYTES).map_err(failed)?;
    if is_secret_name(&name) || contains_secret(&start) {
        report(ProblemLevel::Error, "file_secret", "");
    } else if assigns_password(&start) {
        report(ProblemLevel::Warning, "file_password", "");
    }
    if ["publiccode.yml", "publiccode.yaml"].contains(&&*name)
        && has_personal_data(&read_prefix(path, BYTES_MAX as u64).map_err(failed)?)
    {
        report(ProblemLevel::Warning, "file_person", "");
        return Ok(false);
    }

    let format = FileFormat::from_reader(open_file(path).map_err(failed)?).map_err(failed)?;
    match format {
        FileFormat::JointPhotographicExpertsGroup
        | FileFormat::PortableNetworkGraphics
        | FileFormat::AnimatedPortableNetworkGraphics => clean_image(path, is_picture, report)?,
        _ if metadata::may_occur(format) => report_metadata(path, format, report),
        _ => {}
    }
    Ok(true)
}

/// Removes the metadata from a JPEG or PNG file, and shrinks it if it is a picture of its entry.
fn clean_image(
    path: &Path,
    is_picture: bool,
    report: &mut impl FnMut(ProblemLevel, &str, &str),
) -> Result<(), Failure> {
    let bytes = read_file(path, INSPECTED_BYTES_MAX).ok();
    let mut cleaned = bytes.clone().and_then(pictures::without_metadata);
    if is_picture {
        cleaned = cleaned.and_then(pictures::fit);
    }
    match cleaned {
        Some(cleaned) if Some(&cleaned) != bytes.as_ref() => replace(path, SECRET_MODE, &cleaned)?,
        Some(_) => {}
        None => report(ProblemLevel::Error, "file_picture", ""),
    }
    Ok(())
}

/// Warns about what a file that is not cleaned may reveal.
fn report_metadata(
    path: &Path,
    format: FileFormat,
    report: &mut impl FnMut(ProblemLevel, &str, &str),
) {
    let bytes = read_file(path, INSPECTED_BYTES_MAX).ok();
    if bytes
        .as_ref()
        .is_some_and(|bytes| metadata::embeds_workbook(bytes))
    {
        report(ProblemLevel::Warning, "file_workbook", "");
    }
    match bytes.and_then(|bytes| metadata::find(format, &bytes)) {
        Some(found) if found.is_empty() => {}
        Some(found) => report(ProblemLevel::Warning, "file_metadata", &enumerate(&found)),
        None => report(ProblemLevel::Warning, "file_unchecked", ""),
    }
}
