//! Reads the files that the user names into a request. The node needs no access to them.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{
    ApiResult, DraftRequest, DraftText, Problem, ProblemLevel, PublishData, PublishRequest,
};
use kreisnetz_authoring::publiccode::Publiccode;
use kreisnetz_authoring::share::Share;
use kreisnetz_authoring::{draft_text, files};
use kreisnetz_entries::draft::{DRAFT_BYTES_MAX, is_excluded};
use kreisnetz_entries::encoding::decode_lossy;
use kreisnetz_home::entropy::token;
use kreisnetz_home::proposals::{FOLDER, INCOMING_FOLDER};
use kreisnetz_home::{Home, SECRET_MODE, Scratch, io_failure, read_file, read_prefix, replace};

use super::questions::Description;
use crate::client::Client;
use crate::session::Session;

/// Maximum size of the file with the bases. Sufficient for a full catalog.
const BASES_BYTES_MAX: u64 = 2 << 20;

/// Ends the slug in the name of a file that `edit` or `new` has created.
const EDITED_MARK: &str = ".kreisnetz-";
/// Stands for the slug of a new entry in such a name. No slug has capitals.
const UNNAMED: &str = "NEW";

pub(crate) struct Input {
    pub(crate) request: PublishRequest,
    /// What was noticed while reading the files.
    pub(crate) problems: Vec<Problem>,
    home: Home,
    /// The folder for copies of the files, relative to the proposals. It is deleted on drop.
    staging: String,
    _scratch: Scratch,
    /// The digest of the entry that each file was last published as, by absolute path.
    bases: BTreeMap<String, String>,
}

impl Drop for Input {
    fn drop(&mut self) {
        // What remains is deleted when the node next starts.
        let _ = std::fs::remove_dir_all(self.staged(""));
    }
}

impl Input {
    pub(crate) fn new(session: &Session<'_>) -> Self {
        let home = Home::new(session.home());
        let staging = format!("{INCOMING_FOLDER}/{}", token());
        let bases = read_file(&home.file_bases(), BASES_BYTES_MAX)
            .ok()
            .and_then(|bytes| serde_json::from_slice(&bytes).ok());
        Self {
            request: PublishRequest::default(),
            problems: Vec::new(),
            _scratch: Scratch::mark(&home.resolve(FOLDER).join(&staging)),
            bases: bases.unwrap_or_default(),
            home,
            staging,
        }
    }

    fn staged(&self, name: &str) -> PathBuf {
        self.home.resolve(FOLDER).join(&self.staging).join(name)
    }

    /// Adds a draft, a folder of drafts or a `publiccode.yml`. Anything else is returned, because its
    /// author has to describe it first.
    pub(crate) fn add(
        &mut self,
        session: &mut Session<'_>,
        path: &Path,
    ) -> Result<Option<Share>, Failure> {
        let home = self.home.clone();
        let share = |path| Share::open(&home, path).map(Some);

        if session.as_user(path, || path.is_dir()) {
            return if self.add_folder(session, path)? {
                Ok(None)
            } else {
                share(path)
            };
        }
        // Only a draft can come through a pipe.
        let Some(text) = peek(session, path) else {
            return self.add_toml(session, path, false).map(|()| None);
        };

        let name = path.file_name().unwrap_or_default().to_string_lossy();
        if Share::is_described_by(&home, parent(path), &name)? {
            return share(parent(path));
        }
        match extension(path).as_str() {
            "yml" | "yaml"
                if name.starts_with("publiccode") || text.contains("publiccodeYmlVersion") =>
            {
                let read = read_publiccode(session, path)?;
                self.add_draft(read.draft(), parent(path))?;
                self.problems.extend(read.problems);
            }
            "" | "toml" | "txt" if draft_text::is_draft(&text) || name.contains(EDITED_MARK) => {
                self.add_toml(session, path, false)?
            }
            _ => return share(path),
        }
        Ok(None)
    }

    /// Adds the drafts at the top of `folder`. Returns whether it has any.
    fn add_folder(&mut self, session: &mut Session<'_>, folder: &Path) -> Result<bool, Failure> {
        let files = session
            .as_user(folder, || list_toml(folder))
            .map_err(|error| io_failure(folder, &error))?;
        // An unreadable file may be a draft, and is reported as one.
        let (drafts, others): (Vec<_>, Vec<_>) = files
            .into_iter()
            .partition(|path| peek(session, path).is_none_or(|text| draft_text::is_draft(&text)));
        if drafts.is_empty() {
            return Ok(false);
        }

        for draft in &drafts {
            // The user has named only the folder, and a link could lead to any private draft.
            if session.as_user(draft, || draft.is_symlink()) {
                return Err(
                    failure!("error-import_invalid-document_link", file = draft.display())
                        .hint(msg!("hint-import_invalid-document_link")),
                );
            }
            self.add_toml(session, draft, true)?;
        }
        for other in others {
            self.problems.push(Problem::new(
                ProblemLevel::Warning,
                other.to_string_lossy(),
                msg!("problem-no_draft"),
            ));
        }
        Ok(true)
    }

    /// Adds the draft for `share`, with a copy of its files. Returns its place in the request.
    ///
    /// What is noticed in the files is also added to the problems of `description`.
    pub(super) fn add_share(
        &mut self,
        share: &Share,
        description: &mut Description,
    ) -> Result<usize, Failure> {
        let mut draft = description.draft.clone();
        let noticed = self.stage(&mut draft, |draft, target| share.stage(draft, target))?;
        description.problems.extend(noticed);
        self.problems.extend_from_slice(&description.problems);
        self.request.drafts.push(draft);
        Ok(self.request.drafts.len() - 1)
    }

    /// Like [`Self::add_share`], in place of the draft at `index`. What the author has allowed for the
    /// same files still holds.
    pub(super) fn replace_share(
        &mut self,
        index: usize,
        share: &Share,
        description: &mut Description,
    ) -> Result<(), Failure> {
        self.add_share(share, description)?;
        let drafts = &mut self.request.drafts;
        let replaced = drafts.swap_remove(index);
        drafts[index].allow = replaced.allow;
        drafts[index].allow_secrets = replaced.allow_secrets;
        drafts[index].allow_repeat = replaced.allow_repeat;
        Ok(())
    }

    /// Lets `copy` put the files of `draft` into a folder of their own. Returns what it has noticed.
    fn stage(
        &self,
        draft: &mut DraftText,
        copy: impl FnOnce(&mut DraftText, &Path) -> Result<Vec<Problem>, Failure>,
    ) -> Result<Vec<Problem>, Failure> {
        let name = token();
        let problems = copy(draft, &self.staged(&name))?;
        draft.files = Some(format!("{}/{name}", self.staging));
        Ok(problems)
    }

    fn add_toml(
        &mut self,
        session: &mut Session<'_>,
        path: &Path,
        skip_withdrawn: bool,
    ) -> Result<(), Failure> {
        let mut draft = read_draft(session, path)?;
        // Standard input has no name.
        draft.slug.take_if(|slug| slug == kreisnetz_home::DASH);
        draft
            .based_on
            .extend(self.bases.get(&absolute(&draft.path)).cloned());
        draft.skip_withdrawn = skip_withdrawn;
        self.add_draft(draft, parent(path))
    }

    /// Adds a draft, with copies of the files that it lists in `folder`.
    pub(crate) fn add_draft(&mut self, mut draft: DraftText, folder: &Path) -> Result<(), Failure> {
        let noticed = self.stage(&mut draft, |draft, target| {
            files::stage(&self.home, draft, folder, target)
        })?;
        self.problems.extend(noticed);
        self.request.drafts.push(draft);
        Ok(())
    }

    /// Sends `request`, and adds the problems that the node cannot know to its answer.
    pub(crate) async fn call(
        &self,
        client: &Client,
        request: &PublishRequest,
    ) -> ApiResult<PublishData> {
        let mut response = client.call(request).await.map_err(|failure| {
            let problems = [failure.problems(), &self.problems].concat();
            if failure.code() == ErrorCode::DraftInvalid {
                failure.with_problems(problems)
            } else {
                failure
            }
        })?;
        response.data.problems.extend(self.problems.iter().cloned());
        Ok(response)
    }

    /// Makes it harmless to publish the same files again.
    pub(crate) async fn mark_published(&mut self, session: &mut Session<'_>, client: &Client) {
        self.remove_kept_texts(session);
        self.save_bases(session, client).await;
    }

    /// Deletes the texts that `new` has kept. They have no slug, so each run would add an entry.
    fn remove_kept_texts(&self, session: &mut Session<'_>) {
        for draft in &self.request.drafts {
            let path = Path::new(&draft.path);
            let name = path.file_name().unwrap_or_default().to_string_lossy();
            let is_kept =
                name.starts_with(&format!("{UNNAMED}{EDITED_MARK}")) && !draft.is_generated;
            if !is_kept {
                continue;
            }

            let note = match session.as_user(path, || std::fs::remove_file(path)) {
                Ok(()) => session.say(msg!("edit-kept-removed", path = draft.path)),
                Err(error) => session.say(io_failure(path, &error).message()),
            };
            session.output.note(&note);
        }
    }

    /// Records the entries that the files now equal, so that a later `publish` of an unchanged file
    /// cannot revert somebody else's change. Failing only makes that `publish` ask for a fresh copy.
    async fn save_bases(&mut self, session: &mut Session<'_>, client: &Client) {
        if let Err(failure) = self.try_save_bases(client).await {
            let note = session.say(msg!("problem-bases_not_saved", detail = failure.message()));
            session.output.note(&note);
        }
    }

    async fn try_save_bases(&mut self, client: &Client) -> Result<(), Failure> {
        let drafts = self
            .request
            .drafts
            .iter()
            .filter(|draft| !draft.is_generated);
        let paths_by_slug: BTreeMap<_, _> = drafts
            .filter_map(|draft| Some((draft.slug.as_deref()?, absolute(&draft.path))))
            .collect();
        if paths_by_slug.is_empty() {
            return Ok(());
        }

        self.bases
            .retain(|path, _| !is_gone(&self.home, Path::new(path)));
        for (slug, path) in paths_by_slug {
            // A withdrawn entry has no draft.
            if let Ok(mut draft) = client
                .call(&DraftRequest {
                    slug: slug.to_string(),
                })
                .await
                && let Some(base) = draft.data.based_on.pop()
            {
                self.bases.insert(path, base);
            }
        }

        let json = serde_json::to_vec(&self.bases).map_err(Failure::internal)?;
        replace(&self.home.file_bases(), SECRET_MODE, &json)
    }
}

/// Returns the start of a regular file as text, or `None` if there is no such file to read.
fn peek(session: &Session<'_>, path: &Path) -> Option<String> {
    let bytes = session
        .as_user(path, || read_prefix(path, DRAFT_BYTES_MAX as u64))
        .ok()?;
    Some(decode_lossy(&bytes))
}

/// Returns whether the user's file `path` is known not to exist.
fn is_gone(home: &Home, path: &Path) -> bool {
    home.as_user(path, || matches!(path.try_exists(), Ok(false)))
}

fn absolute(path: &str) -> String {
    std::path::absolute(path).map_or(path.to_owned(), |path| path.display().to_string())
}

pub(crate) fn extension(path: &Path) -> String {
    path.extension()
        .unwrap_or_default()
        .to_string_lossy()
        .to_lowercase()
}

pub(crate) fn parent(path: &Path) -> &Path {
    path.parent()
        .filter(|parent| *parent != Path::new(""))
        .unwrap_or(Path::new("."))
}

/// Reads a draft. Validation reports invalid UTF-8 and an oversized file.
pub(crate) fn read_draft(session: &mut Session<'_>, path: &Path) -> Result<DraftText, Failure> {
    let bytes = session.read(path, DRAFT_BYTES_MAX as u64)?;
    let text = decode_lossy(&bytes);
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let stem = match name.rsplit_once('.') {
        Some((stem, _)) if extension(path) == "toml" => stem,
        _ => &name,
    };
    let slug = match stem.rsplit_once(EDITED_MARK) {
        Some((UNNAMED, _)) => None,
        Some((slug, _)) => Some(slug),
        None => Some(stem),
    };
    draft_text::from_file(path.display().to_string(), slug, text)
}

/// Returns a unique name for the file in which the entry `slug`, or a new one, is edited.
/// [`read_draft`] finds the slug in it again.
pub(crate) fn edited_file_name(slug: Option<&str>) -> String {
    let slug = slug.unwrap_or(UNNAMED);
    format!("{slug}{EDITED_MARK}{}.toml", &token()[..6])
}

pub(crate) fn read_publiccode(
    session: &mut Session<'_>,
    path: &Path,
) -> Result<Publiccode, Failure> {
    let bytes = session.read(path, DRAFT_BYTES_MAX as u64)?;
    session.as_user(path, || {
        Publiccode::read(&path.display().to_string(), &bytes, parent(path))
    })
}

/// Returns the sorted paths of the TOML files in `folder`. Notepad appends `.txt`, and such a file is
/// listed so that validation reports its name.
fn list_toml(folder: &Path) -> std::io::Result<Vec<PathBuf>> {
    let mut paths = Vec::new();
    for entry in std::fs::read_dir(folder)? {
        let entry = entry?;
        let path = entry.path();
        let name = entry.file_name().to_string_lossy().to_lowercase();
        if name.trim_end_matches(".txt").ends_with(".toml") && !is_excluded(&name) && !path.is_dir()
        {
            paths.push(path);
        }
    }
    paths.sort();
    Ok(paths)
}
