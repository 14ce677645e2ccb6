//! Storage for proposals: drafts that staff submitted through the web form. `publish` never reads
//! them.
//!
//! The first line of each file is a comment with the date and author.

use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use jiff::ToSpan as _;
use jiff::civil::Date;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{Moment, terminal};
use kreisnetz_entries::Slug;
use kreisnetz_entries::draft::DRAFT_BYTES_MAX;

use super::{
    FOLDER_MODE, SECRET_MODE, create_folder, io_failure, read_text, replace, require_absent,
    sync_parent,
};

/// Subdirectory of the drafts directory.
pub const FOLDER: &str = "proposals";
/// Maximum number of pending proposals.
const PENDING_MAX: usize = 100;
/// Days after which a proposal is deleted.
const RETENTION_DAYS: i64 = 90;
const HEADER: &str = "# Proposed on ";
const BY: &str = " by ";

/// The content of a proposal's file.
#[derive(Debug, Eq, PartialEq)]
pub struct StoredProposal {
    pub day: Date,
    /// The author's login name. Empty if the header comment was removed.
    pub author: String,
    /// The draft without the header comment.
    pub text: String,
}

impl StoredProposal {
    /// Returns the date on which the proposal will be deleted.
    pub fn expires(&self) -> Date {
        self.day.saturating_add(RETENTION_DAYS.days())
    }
}

#[derive(Clone, Debug)]
pub struct ProposalFolder(PathBuf);

impl ProposalFolder {
    pub fn new(drafts: &Path) -> Self {
        Self(drafts.join(FOLDER))
    }

    pub fn path(&self, slug: &Slug) -> PathBuf {
        self.0.join(format!("{slug}.toml"))
    }

    /// Returns the slugs of all proposals, in no particular order.
    pub fn slugs(&self) -> Result<Vec<Slug>, Failure> {
        match fs::read_dir(&self.0) {
            Ok(entries) => Ok(entries
                .filter_map(|entry| {
                    entry
                        .ok()?
                        .file_name()
                        .to_str()?
                        .strip_suffix(".toml")?
                        .parse()
                        .ok()
                })
                .collect()),
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(Vec::new()),
            Err(error) => Err(io_failure(&self.0, &error)),
        }
    }

    /// Iterates over the proposals, skipping any that are removed concurrently.
    pub fn try_iter(
        &self,
    ) -> Result<impl Iterator<Item = Result<(Slug, StoredProposal), Failure>>, Failure> {
        let slugs = self.slugs()?.into_iter();
        Ok(slugs.filter_map(|slug| match self.read(&slug) {
            Err(failure) if failure.code() == ErrorCode::NotFound => None,
            read => Some(read.map(|stored| (slug, stored))),
        }))
    }

    /// Returns all proposals, oldest first. Fails if one is unreadable.
    pub fn all(&self) -> Result<Vec<(Slug, StoredProposal)>, Failure> {
        let mut all = self.try_iter()?.collect::<Result<Vec<_>, _>>()?;
        all.sort_by_key(|(slug, stored)| (stored.day, slug.clone()));
        Ok(all)
    }

    pub fn read(&self, slug: &Slug) -> Result<StoredProposal, Failure> {
        let path = self.path(slug);
        let failed = |error| io_failure(&path, &error);
        let text = read_text(&path, DRAFT_BYTES_MAX as u64).map_err(failed)?;
        let with_header = text.split_inclusive('\n').find_map(|line| {
            let (day, author) = line.strip_prefix(HEADER)?.split_once(BY)?;
            Some(StoredProposal {
                day: day.parse().ok()?,
                author: author.trim().to_owned(),
                text: text.replacen(line, "", 1),
            })
        });
        if let Some(stored) = with_header {
            return Ok(stored);
        }
        let modified = path
            .metadata()
            .and_then(|file| file.modified())
            .map_err(failed)?;
        let modified = Moment::from_timestamp(modified.try_into().map_err(Failure::internal)?);
        Ok(StoredProposal {
            day: modified.day().date(),
            author: String::new(),
            text,
        })
    }

    /// Stores a proposal durably. Must not be called concurrently.
    ///
    /// Fails with `exists` if the slug is taken, or `too_large` if too many proposals are pending.
    pub fn add(&self, slug: &Slug, stored: &StoredProposal) -> Result<(), Failure> {
        if self.slugs()?.len() >= PENDING_MAX {
            return Err(Failure::new(ErrorCode::TooLarge)
                .detail("proposals")
                .with("limit", PENDING_MAX));
        }
        create_folder(&self.0, FOLDER_MODE)?;
        sync_parent(&self.0)?;
        require_absent(&self.path(slug))?;
        let StoredProposal { day, author, text } = stored;
        let text = format!("{HEADER}{day}{BY}{}\n{text}", terminal::line(author));
        replace(&self.path(slug), SECRET_MODE, text.as_bytes())
    }

    pub fn remove(&self, slug: &Slug) -> Result<(), Failure> {
        let path = self.path(slug);
        fs::remove_file(&path).map_err(|error| io_failure(&path, &error))?;
        sync_parent(&path)
    }

    /// Deletes expired proposals. A read error is returned only after the rest have been processed.
    pub fn expire(&self, today: Date) -> Result<(), Failure> {
        let mut outcome = Ok(());
        for proposal in self.try_iter()? {
            match proposal {
                Ok((slug, stored)) if stored.expires() <= today => {
                    self.remove(&slug)?;
                    tracing::info!(event = "proposal_expired", %slug, "deleted an expired proposal");
                }
                Ok(_) => {}
                Err(failure) => outcome = Err(failure),
            }
        }
        outcome
    }
}
