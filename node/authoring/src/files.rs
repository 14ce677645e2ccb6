//! The gate that every file passes before it is published.
//!
//! The browser uploads files into a proposal, and the command line [stages](stage) a copy beside the
//! proposals. `admit` then cleans the pictures among these copies, and stops at what is probably
//! private. Checkouts and folders of software keep their bytes.

use std::collections::BTreeSet;
use std::io::{self, Read};
use std::os::unix::fs::MetadataExt;
use std::path::Path;

use self::inspection::{Candidate, Inspection};
use self::public::PublicFiles;
use self::remarks::{Remark, enumerate};
use self::staged::StagedFile;
use file_format::FileFormat;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::{Message, msg};
use kreisnetz_api::{DraftText, Problem, ProblemLevel};
use kreisnetz_entries::draft::Draft;
use kreisnetz_entries::manifest::{FileMode, ManifestFile, hazards};
use kreisnetz_entries::path::{PICTURE_COPIES, SafePath, WHOLE_FOLDER};
use kreisnetz_entries::schema;
use kreisnetz_home::{FOLDER_MODE, SECRET_MODE, create_folder, io_failure, read_file, replace};

use crate::publiccode::has_contacts;

mod archives;
mod attributes;
pub(crate) mod datasets;
pub(crate) mod git;
mod inspection;
mod leftovers;
pub(crate) mod licences;
mod metadata;
pub(crate) mod names;
mod passwords;
pub(crate) mod public;
pub(crate) mod remarks;
mod secrets;
mod staged;
pub(crate) mod staging;
pub(crate) mod tree;

pub use staging::stage;

/// Maximum number of bytes of a file that are loaded to inspect it.
const INSPECTED_BYTES_MAX: u64 = 64 << 20;

/// Writes `source` to a new file, creating its folder.
pub fn copy(mut source: impl Read, target: &Path) -> Result<(), Failure> {
    create_folder(target.parent().unwrap_or(target), FOLDER_MODE)?;
    let copied =
        std::fs::File::create(target).and_then(|mut file| io::copy(&mut source, &mut file));
    copied.map(drop).map_err(|error| io_failure(target, &error))
}

/// Copies `source` to `name` in `folder`. Fails if it is still being written, as by a build.
fn copy_file(source: &std::fs::File, name: &str, folder: &Path) -> Result<(), Failure> {
    let state = || match source.metadata() {
        Ok(found) => Ok((found.len(), found.mtime(), found.mtime_nsec())),
        Err(error) => Err(io_failure(Path::new(name), &error)),
    };
    let before = state()?;
    copy(source, &folder.join(name))?;
    if state()? != before {
        return Err(failure!("error-import_invalid-changing", file = name)
            .hint(msg!("hint-import_invalid-changing")));
    }
    Ok(())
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
///
/// `current` are the files that the entry has now.
pub(crate) fn admit(
    draft: &Draft,
    input: &DraftText,
    folder: &Path,
    current: &[ManifestFile],
    public: &PublicFiles<'_>,
    problems: &mut Vec<Problem>,
) -> Result<Vec<ManifestFile>, Failure> {
    let mut inspection = Inspection::new(input, draft.is_software(), current, public);
    let current: BTreeSet<_> = current.iter().map(ManifestFile::sha256).collect();
    let mut listed = draft.files();
    // A picture may also be in a listed folder. The first matching listing counts below, so
    // pictures come first.
    listed.sort_by_key(|file| !file.is_picture);

    let mut admitted = Vec::new();
    for name in staged::names(folder).map_err(|error| io_failure(folder, &error))? {
        let Some(listing) = listed
            .iter()
            .find(|file| is_within(&name, file.path.as_str()))
        else {
            continue;
        };
        let mut report = |problem| problems.push(located(draft, &listing.key, problem));
        let path = match name.parse::<SafePath>() {
            Ok(path) => path,
            Err(error) => {
                let message = msg!("problem-file_unreadable", path = name, detail = %error);
                report(Problem::error("", message));
                continue;
            }
        };

        let staged = folder.join(&name);
        let StagedFile {
            start,
            format,
            mut digests,
        } = StagedFile::read(folder, &name)?;
        let file_name = path.parts().last().unwrap_or_default().to_lowercase();
        if names::is_publiccode(&file_name) && has_contacts(&start) {
            inspection.remarks.warn(Remark::FilesContacts, &name);
        }

        let is_in_tree = is_verbatim(input, &name) && !listing.is_picture;
        if is_cleanable(format) && !is_in_tree {
            clean_image(&staged, &name, listing.is_picture, &mut report)?;
            digests = StagedFile::read(folder, &name)?.digests;
        } else if metadata::may_occur(format) && !(is_in_tree && draft.is_software()) {
            report_metadata(&staged, &name, format, &mut report);
        }

        let file = ManifestFile::new(path, digests.bytes, digests.sha256, digests.blake3)
            .with_mode(mode(input, &name, &start));
        // A release has few new files among many, and the others had their remarks when they were new.
        if !(is_in_tree && current.contains(file.sha256())) {
            let candidate = Candidate {
                file: &file,
                location: &staged,
                start: &start,
                format,
                is_in_tree,
                member: None,
            };
            inspection
                .check(&candidate)?
                .into_iter()
                .for_each(&mut report);
        }
        if is_invalid_on_windows(&name) {
            report(warning(msg!("problem-file_windows", path = name)));
        }
        admitted.push(file);
    }

    let mut remarks = inspection.remarks;
    // Staging has left out those of a folder, but a draft can also list them one by one.
    for (path, _) in hazards(&admitted) {
        remarks.add(ProblemLevel::Error, Remark::FilesUnsafe, path.as_str());
    }
    problems.extend(remarks.into_problems(draft.file()));
    Ok(admitted)
}

/// Returns a warning that is yet to be [`located`].
fn warning(message: Message) -> Problem {
    Problem::new(ProblemLevel::Warning, "", message)
}

/// Whether the file `name` belongs to the `listed` path.
fn is_within(name: &str, listed: &str) -> bool {
    if listed == WHOLE_FOLDER {
        !name.starts_with(PICTURE_COPIES)
    } else {
        Path::new(name).starts_with(listed)
    }
}

fn is_verbatim(input: &DraftText, name: &str) -> bool {
    input.verbatim.iter().any(|listed| is_within(name, listed))
}

fn mode(input: &DraftText, name: &str, content: &[u8]) -> FileMode {
    if input.links.contains(name) {
        tree::link(content)
    } else if input.executable.contains(name) {
        FileMode::Executable
    } else {
        FileMode::Regular
    }
}

fn is_invalid_on_windows(path: &str) -> bool {
    path.split('/')
        .any(|part| part.contains(['?', '"', '<', '>', '|']) || part.ends_with(['.', ' ']))
}

pub(crate) fn is_cleanable(format: FileFormat) -> bool {
    matches!(
        format,
        FileFormat::JointPhotographicExpertsGroup
            | FileFormat::PortableNetworkGraphics
            | FileFormat::AnimatedPortableNetworkGraphics
    )
}

/// Removes the metadata from a JPEG or PNG file, and shrinks it if it is a picture of its entry.
/// Doing so again changes nothing.
fn clean_image(
    path: &Path,
    name: &str,
    is_picture: bool,
    report: &mut impl FnMut(Problem),
) -> Result<(), Failure> {
    let bytes = read_file(path, INSPECTED_BYTES_MAX).ok();
    let mut cleaned = bytes.clone().and_then(kreisnetz_pictures::without_metadata);
    if is_picture {
        cleaned = cleaned.and_then(kreisnetz_pictures::fit);
    }
    match cleaned {
        Some(cleaned) if Some(&cleaned) != bytes.as_ref() => replace(path, SECRET_MODE, &cleaned)?,
        Some(_) => {}
        None => report(Problem::error(
            "",
            msg!("problem-file_picture", path = name),
        )),
    }
    Ok(())
}

/// Warns about what a file that is not cleaned may reveal.
fn report_metadata(path: &Path, name: &str, format: FileFormat, report: &mut impl FnMut(Problem)) {
    let bytes = read_file(path, INSPECTED_BYTES_MAX).ok();
    match bytes.and_then(|bytes| metadata::find(format, &bytes)) {
        Some(found) if found.is_empty() => {}
        Some(found) => {
            let detail = enumerate(&found);
            report(warning(msg!("problem-file_metadata", path = name, detail)));
        }
        None => report(warning(msg!("problem-file_unchecked", path = name))),
    }
}

#[cfg(test)]
mod tests {
    use kreisnetz_api::failure::ErrorCode;
    use std::io::Write;
    use std::os::fd::OwnedFd;

    use super::*;

    #[test]
    fn file_that_changes_while_it_is_copied_is_refused() {
        // Unlike a regular file, a pipe keeps the copy waiting until it has been changed.
        let (reader, mut writer) = io::pipe().unwrap();
        let source = std::fs::File::from(OwnedFd::from(reader));
        let folder = tempfile::tempdir().unwrap();
        let failure = std::thread::scope(|scope| {
            let copying = scope.spawn(|| copy_file(&source, "app.zip", folder.path()));
            writer.write_all(&vec![0; 4 << 20]).unwrap();
            source.set_modified(std::time::UNIX_EPOCH).unwrap();
            drop(writer);
            copying.join().unwrap().unwrap_err()
        });
        assert_eq!(failure.code(), ErrorCode::ImportInvalid);
    }
}
