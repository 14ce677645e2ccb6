//! `init --new-identity --replace`: gives a home a new identity, and keeps everything else.
//!
//! The new keys and a copy of the store are prepared beside the old ones, so a crash leaves one identity or
//! the other. The copy has the old catalog for `publish --from`, and keeps the node from dropping files
//! before the catalogs that list them have arrived.

use std::fs::{self, File};

use kreisnetz_api::InitData;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_home::clock::Clock;
use kreisnetz_home::entropy::Entropy;
use kreisnetz_home::unfinished::{NextIdentity, remove_all};
use kreisnetz_home::{
    FOLDER_MODE, Home, HomeLock, PLAIN_MODE, create_folder, identity_file, io_failure, peer_id,
    store, write_new,
};
use kreisnetz_identity::Identity;

use super::plan::Plan;
use super::{
    InitOutcome, InitRequest, Journal, NewKeys, SheetPresenter, check_sheet, display_paths,
    dry_run_data, hand_out_sheets, init_data, sheet_files,
};

/// What `--new-identity` means for a home.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Replacement {
    /// The home has no identity to replace, or an earlier run has replaced it.
    Needless,
    Due,
}

impl Replacement {
    /// Compares the home's identity with the `old_id` that the user has named.
    ///
    /// # Errors
    ///
    /// `already_initialised` if the home has another one. Otherwise a repeated command would replace the new
    /// identity too.
    pub fn of(home: &Home, old_id: Option<&str>) -> Result<Self, Failure> {
        if !home.is_initialised() || home.is_reader() {
            return match old_id {
                Some(_) => home.require_publisher().map(|()| Self::Needless),
                None => Ok(Self::Needless),
            };
        }

        let identity = identity_file::read(&home.identity())?;
        let id = identity.publisher().to_string();
        match old_id.map(str::to_lowercase) {
            Some(old_id) if old_id == id => Ok(Self::Due),
            Some(old_id) if NextIdentity::aside(home, &old_id).exists() => Ok(Self::Needless),
            _ => Err(failure!(
                "error-already_initialised-identity",
                name = %identity.name(),
                digits = %identity.publisher().check_digits()
            )
            .hint(msg!("hint-already_initialised-identity", id))),
        }
    }
}

/// Replaces the identity of a stopped node with a new one of the same county.
///
/// # Errors
///
/// Those of [`super::init`], and `store_damaged`.
pub fn replace_identity(
    request: &InitRequest,
    clock: Clock,
    presenter: &mut dyn SheetPresenter,
) -> Result<InitOutcome, Failure> {
    let home = Home::new(&request.home);
    let plan = Plan::from_request(request)?;
    let old = identity_file::read(&home.identity())?;
    if !plan.holder.owns(&old) {
        return Err(failure!(
            "error-already_initialised-differs",
            home = home.root(),
            publisher = %old.publisher(),
            difference = msg!("error-already_initialised-other_county")
        ));
    }
    if let Some(sheet) = &request.sheet {
        check_sheet(&home, sheet)?;
    }
    let outcome = |data| InitOutcome {
        data,
        unchanged: false,
        needs_charter: plan.needs_charter(),
    };
    if request.dry_run {
        return Ok(outcome(dry_run_data(&plan, &home, request)));
    }

    let _lock = HomeLock::acquire(&home)?;
    let next = NextIdentity::of(&home);
    let sheet_files = sheet_files(request);
    let discard_draft = || {
        Journal::roll_back(&next.draft, &sheet_files)?;
        remove_all(next.draft.root())
    };
    discard_draft()?;

    let mut entropy = Entropy::system().map_err(Failure::internal)?;
    let new = NewKeys::generate(&plan, request.root_keys, &mut entropy)?;
    let identity = new.signer.identity();
    // The sheet comes last, so that nobody copies one for an identity that cannot be stored.
    let drafted = create_folder(&next.draft.run_dir(), FOLDER_MODE)
        .and_then(|()| Journal::begin(&next.draft, &sheet_files))
        .and_then(|()| copy_store(&home, &next.draft, identity))
        .and_then(|()| new.write(&next.draft))
        .and_then(|()| write_new(&next.draft.identity(), PLAIN_MODE, identity.bytes()))
        .and_then(|()| {
            let sheets = new.sheets(&plan, request, clock);
            hand_out_sheets(&home, sheets, &sheet_files, presenter)
        });
    if let Err(failure) = drafted {
        // If this fails too, the next run does it.
        let _ = discard_draft();
        return Err(failure);
    }
    next.commit()?;

    Ok(outcome(InitData {
        sheets: display_paths(&sheet_files),
        ..init_data(&plan, &home, &identity.publisher(), peer_id(&new.transport))
    }))
}

fn copy_store(home: &Home, draft: &Home, identity: &Identity) -> Result<(), Failure> {
    // This checks the store, and repairs it after a crash.
    drop(store::open(home)?);

    let path = draft.store();
    fs::copy(home.store(), &path)
        .and_then(|_| File::options().write(true).open(&path)?.sync_all())
        .map_err(|error| io_failure(&path, &error))?;
    store::open(draft)?
        .change_own_identity(identity)
        .map_err(|fault| store::storage_failure(&fault))
}
