//! `init`: creates an identity, its keys and its recovery sheet.
//!
//! Everything is prepared in memory first. A journal lists the files until all are durable, so an
//! interrupted `init` can be run again. A reader keeps its charter, store, index and settings. No
//! head is signed here; the command publishes the county's profile afterwards.

mod holder;
mod journal;
mod plan;
mod replacement;
mod request;
mod settings;
#[cfg(test)]
mod tests;

pub use holder::find_county;
pub use journal::Journal;
pub use plan::{check_contact, check_proxy, no_network, with_proxy};
pub use replacement::{Replacement, replace_identity};
pub use request::{InitRequest, RootKeys, RootKeysError};
#[cfg(test)]
pub(crate) use tests::test_home;

use std::path::{Path, PathBuf};
use std::sync::Arc;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::{Message, msg};
use kreisnetz_api::{InitData, InitFile, InitNetwork, Publisher, moment_of};
use kreisnetz_catalog::Chain;
use kreisnetz_identity::{
    FIRST_EPOCH, Identity, KeyRole, PublisherId, RecoveryKey, SecretKey, Signer,
};
use rustix::fs::{Access, AtFlags, CWD, accessat};

use crate::recovery_sheet::NewSheet;
use kreisnetz_home::clock::Clock;
use kreisnetz_home::entropy::Entropy;
use kreisnetz_home::{
    FOLDER_MODE, Home, HomeLock, PLAIN_MODE, SECRET_MODE, create_folder, io_failure, peer_id,
    read_key, store, write_key, write_new,
};
use plan::Plan;

#[derive(Debug)]
pub struct InitOutcome {
    /// The command's output. Contains no secrets.
    pub data: InitData,
    /// Whether `init` did nothing because the identity already existed.
    pub unchanged: bool,
    /// Whether the home still has to take a charter: its own is unfounded, or is not the given one.
    pub needs_charter: bool,
}

/// Shows recovery sheets to the user.
pub trait SheetPresenter {
    /// Displays a sheet and blocks until the user has copied it.
    ///
    /// # Errors
    ///
    /// `missing_input` if there is no terminal, `declined`.
    fn show(&mut self, sheet: &NewSheet<'_>) -> Result<(), Failure>;
}

/// A [`SheetPresenter`] for callers without a terminal.
#[derive(Clone, Copy, Debug)]
pub struct NonInteractive;

impl SheetPresenter for NonInteractive {
    fn show(&mut self, _: &NewSheet<'_>) -> Result<(), Failure> {
        Err(failure!("error-missing_input-flag", flag = "--sheet")
            .hint(msg!("hint-missing_input-sheet")))
    }
}

/// Creates an identity in a home. Does nothing if the home already has the requested identity.
///
/// # Errors
///
/// - `not_found` or `ambiguous` for the county, and `usage` for other invalid input
/// - `missing_input` if no network is chosen
/// - `already_initialised` if the home has a different identity
/// - `exists` if a file would be overwritten
/// - `network_mismatch`, `home_in_use`, `permission_denied` or `disk_full`
/// - an error from the [`SheetPresenter`]
pub fn init(
    request: &InitRequest,
    clock: Clock,
    presenter: &mut dyn SheetPresenter,
) -> Result<InitOutcome, Failure> {
    init_with(
        request,
        clock,
        |_| Entropy::system().map_err(Failure::internal),
        presenter,
    )
}

/// Like [`init`], but gets its randomness from `source`, which receives the county's official code.
pub fn init_with(
    request: &InitRequest,
    clock: Clock,
    source: impl FnOnce(&str) -> Result<Entropy, Failure>,
    presenter: &mut dyn SheetPresenter,
) -> Result<InitOutcome, Failure> {
    let home = Home::new(&request.home);
    roll_back_interrupted(&home, request)?;

    let mut plan = Plan::from_request(request)?;
    let planned = check(&plan, &home, request)?;
    if planned.unchanged || request.dry_run {
        return Ok(planned);
    }

    let entropy = source(&plan.holder.key())?;
    let data = create(&mut plan, &home, request, clock, entropy, presenter)?;
    Ok(InitOutcome {
        data,
        unchanged: false,
        needs_charter: plan.needs_charter(),
    })
}

/// Returns what [`init`] would do once the home follows `charter`. Unless the request is a dry run,
/// also removes what an interrupted `init` has left, so that the home can be opened.
///
/// # Errors
///
/// Those of [`init`] that are about the request.
pub fn prepare(request: &InitRequest, charter: &Chain) -> Result<InitOutcome, Failure> {
    let home = Home::new(&request.home);
    roll_back_interrupted(&home, request)?;

    let mut plan = Plan::new(request, Some(charter.clone()))?;
    plan.charter.clone_from(charter);
    check(&plan, &home, request)
}

fn roll_back_interrupted(home: &Home, request: &InitRequest) -> Result<(), Failure> {
    if request.dry_run || !Journal::exists(home) {
        return Ok(());
    }
    let _lock = HomeLock::acquire(home)?;
    Journal::roll_back(home, &sheet_files(request))
}

/// Checks `plan` against the home, and returns the outcome of a dry run.
fn check(plan: &Plan, home: &Home, request: &InitRequest) -> Result<InitOutcome, Failure> {
    if home.is_initialised() && !home.is_reader() {
        return check_existing(plan, home, request);
    }
    if let Some(sheet) = &request.sheet {
        check_sheet(home, sheet)?;
    }
    Ok(InitOutcome {
        data: dry_run_data(plan, home, request),
        unchanged: false,
        needs_charter: plan.needs_charter(),
    })
}

/// The secrets of a new identity.
struct NewKeys {
    recovery: Vec<RecoveryKey>,
    signer: Signer,
    transport: SecretKey,
}

impl NewKeys {
    fn generate(plan: &Plan, shape: RootKeys, entropy: &mut Entropy) -> Result<Self, Failure> {
        let recovery: Vec<RecoveryKey> = (0..shape.count)
            .map(|_| RecoveryKey::generate(entropy))
            .collect();
        Ok(Self {
            signer: first_signer(plan, &recovery, shape, entropy.secret_key())?,
            transport: entropy.secret_key(),
            recovery,
        })
    }

    fn sheets<'a>(
        &'a self,
        plan: &'a Plan,
        request: &'a InitRequest,
        clock: Clock,
    ) -> impl Iterator<Item = NewSheet<'a>> {
        (1..)
            .zip(&self.recovery)
            .map(move |(number, key)| NewSheet {
                key,
                number,
                identity: self.signer.identity(),
                charter: &plan.charter,
                created: moment_of(clock.now()),
                language: request.language,
            })
    }

    fn write(&self, home: &Home) -> Result<(), Failure> {
        write_key(&home.transport_key(), KeyRole::Transport, &self.transport)?;
        home.write_signer(&self.signer)
    }
}

fn create(
    plan: &mut Plan,
    home: &Home,
    request: &InitRequest,
    clock: Clock,
    mut entropy: Entropy,
    presenter: &mut dyn SheetPresenter,
) -> Result<InitData, Failure> {
    let new = NewKeys::generate(plan, request.root_keys, &mut entropy)?;
    let identity = new.signer.identity();
    let peer = peer_id(&new.transport);
    if let Some(founder) = &request.found {
        plan.charter = founder.charter(&plan.charter, identity, &peer)?;
    }
    let plan = &*plan;
    let sheets = new.sheets(plan, request, clock);

    create_folder(home.root(), FOLDER_MODE)?;
    let _lock = HomeLock::acquire(home)?;
    let files = files(plan, home);
    let sheet_files = sheet_files(request);
    Journal::begin(home, &new_paths(home, &files, &sheet_files))?;

    let written = hand_out_sheets(home, sheets, &sheet_files, presenter)
        .and_then(|()| write_home(plan, home, request, &new));
    if let Err(failure) = written {
        // If this fails too, the journal stays for the next run.
        let _ = Journal::roll_back(home, &sheet_files);
        return Err(failure);
    }

    if home.is_reader() {
        Journal::promote(home)?;
    } else {
        Journal::commit(home)?;
    }

    Ok(InitData {
        files: describe_files(home, files),
        sheets: display_paths(&sheet_files),
        ..init_data(plan, home, &identity.publisher(), peer)
    })
}

/// Returns the paths that must be removed if `init` is interrupted.
fn new_paths(home: &Home, files: &[(PathBuf, &str)], sheet_files: &[PathBuf]) -> Vec<PathBuf> {
    let mut paths: Vec<_> = files.iter().map(|(path, _)| path.clone()).collect();
    paths.extend_from_slice(sheet_files);
    if !home.is_reader() {
        paths.push(home.store());
    }
    paths
}

/// Writes each sheet to its file, or shows it if there is none.
fn hand_out_sheets<'a>(
    home: &Home,
    sheets: impl Iterator<Item = NewSheet<'a>>,
    paths: &[PathBuf],
    presenter: &mut dyn SheetPresenter,
) -> Result<(), Failure> {
    for (index, sheet) in sheets.enumerate() {
        match paths.get(index) {
            Some(path) => home.as_user(path, || {
                write_new(path, SECRET_MODE, sheet.for_file(path).as_bytes())
            })?,
            None => presenter.show(&sheet)?,
        }
    }
    Ok(())
}

/// Writes the identity, its keys, the settings and the store.
fn write_home(
    plan: &Plan,
    home: &Home,
    request: &InitRequest,
    new: &NewKeys,
) -> Result<(), Failure> {
    write_plain_files(plan, home, new.signer.identity())?;
    new.write(home)?;
    settings::write(home, &settings::render(plan, home, request)?)?;
    store_identity(home, new.signer.identity())
}

/// Saves `identity` as the node's own identity, creating the store if necessary.
fn store_identity(home: &Home, identity: &Identity) -> Result<(), Failure> {
    if !home.is_reader() {
        return store::create(home, identity).map(drop);
    }

    let failed = |fault| store::storage_failure(&fault);
    let mut opened = store::open(home)?;
    let abandoned = opened.reader().own_publisher();
    let abandoned = abandoned.map_err(store::read_failure)?;
    opened.put_identity(identity).map_err(failed)?;
    opened
        .set_own_publisher(&identity.publisher())
        .map_err(failed)?;
    // The identity of an interrupted run would look like a rival for the same AGS.
    if let Some(abandoned) = abandoned.filter(|id| *id != identity.publisher()) {
        opened.remove_identity(&abandoned).map_err(failed)?;
    }
    Ok(())
}

fn first_signer(
    plan: &Plan,
    keys: &[RecoveryKey],
    shape: RootKeys,
    signing: SecretKey,
) -> Result<Signer, Failure> {
    let roots: Vec<SecretKey> = keys.iter().map(RecoveryKey::root_key).collect();
    let roots: Vec<&SecretKey> = roots.iter().collect();
    let holder = &plan.holder;
    let identity = Identity::create(
        plan.charter.network(),
        holder.class(),
        holder.ags(),
        &holder.full_name(),
        &roots,
        shape.threshold,
    );
    let identity = Arc::new(identity.map_err(Failure::internal)?);
    Signer::delegate(identity, &roots, signing, FIRST_EPOCH).map_err(Failure::internal)
}

fn write_plain_files(plan: &Plan, home: &Home, identity: &Identity) -> Result<(), Failure> {
    for folder in [&home.blobs(), &home.index()] {
        create_folder(folder, FOLDER_MODE)?;
    }

    if !plan.has_charter {
        write_new(&home.charter(), PLAIN_MODE, &plan.charter.encode())?;
    }

    write_new(&home.identity(), PLAIN_MODE, identity.bytes())
}

/// Returns the path and role of each file that `init` writes, except the store.
fn files(plan: &Plan, home: &Home) -> Vec<(PathBuf, &'static str)> {
    let mut files = Vec::new();
    if !home.config().exists() {
        files.push((home.config(), "config"));
    }
    files.extend([
        (home.identity(), "identity"),
        (home.transport_key(), "transport"),
        (home.signing_key(), "signing"),
        (home.delegation(), "delegation"),
    ]);
    if !plan.has_charter {
        files.push((home.charter(), "charter"));
    }
    files
}

/// Returns the output path of each recovery sheet.
fn sheet_files(request: &InitRequest) -> Vec<PathBuf> {
    let numbered = |path: &Path, number: usize| {
        let mut name = path.file_stem().unwrap_or_default().to_owned();
        name.push(format!("-{number}"));
        let extension = path.extension().unwrap_or_default();
        path.with_file_name(name).with_added_extension(extension)
    };
    match (&request.sheet, request.root_keys.count) {
        (None, _) => Vec::new(),
        (Some(path), 1) => vec![path.clone()],
        (Some(path), count) => (1..=count).map(|number| numbered(path, number)).collect(),
    }
}

/// Checks that the user can write the recovery sheet to `path`, and that this is outside the home.
pub fn check_sheet(home: &Home, path: &Path) -> Result<(), Failure> {
    home.as_user(path, || {
        require_outside(home, path)?;
        let folder = path.parent().filter(|folder| *folder != Path::new(""));
        let folder = folder.unwrap_or(Path::new("."));
        accessat(CWD, folder, Access::WRITE_OK, AtFlags::EACCESS)
            .map_err(|errno| io_failure(path, &errno.into()))
    })
}

/// Fails if `sheet` is inside the home. It could be stolen there along with the signing key.
fn require_outside(home: &Home, sheet: &Path) -> Result<(), Failure> {
    if canonicalise_prefix(sheet)?.starts_with(canonicalise_prefix(home.root())?) {
        return Err(
            failure!("error-usage-sheet_in_home", file = sheet.display())
                .hint(msg!("hint-usage-sheet_in_home")),
        );
    }
    Ok(())
}

/// Canonicalises the longest existing prefix of `path`.
fn canonicalise_prefix(path: &Path) -> Result<PathBuf, Failure> {
    let path = std::path::absolute(path).map_err(|error| io_failure(path, &error))?;
    let resolved = path.ancestors().find_map(|ancestor| {
        let rest = path.strip_prefix(ancestor).ok()?;
        Some(ancestor.canonicalize().ok()?.join(rest))
    });
    Ok(resolved.unwrap_or(path))
}

/// Checks that an initialised home already has the requested identity.
fn check_existing(plan: &Plan, home: &Home, request: &InitRequest) -> Result<InitOutcome, Failure> {
    // The node may be running, and then has the store.
    let identity = kreisnetz_home::identity_file::read(&home.identity())
        .or_else(|_| store::own_identity(home))?;
    let differs = |difference: Message| {
        failure!(
            "error-already_initialised-differs",
            home = home.root(),
            publisher = %identity.publisher(),
            difference
        )
    };

    if !plan.holder.owns(&identity) {
        return Err(differs(msg!("error-already_initialised-other_county")));
    }
    if identity.network() != plan.charter.network() {
        return Err(differs(msg!("error-already_initialised-other_network")));
    }
    if settings::read_contact(home)?.is_some_and(|contact| contact != request.contact) {
        return Err(differs(msg!("error-already_initialised-other_contact")));
    }
    if let Some(founder) = &request.found
        && !lists_addresses(plan, &identity.publisher(), &founder.addresses)
    {
        return Err(differs(msg!("error-already_initialised-other_address"))
            .hint(msg!("hint-already_initialised-address")));
    }

    let transport = read_key(&home.transport_key(), KeyRole::Transport)?;
    Ok(InitOutcome {
        data: init_data(plan, home, &identity.publisher(), peer_id(&transport)),
        unchanged: true,
        needs_charter: plan.needs_charter(),
    })
}

/// Whether the charter lists all of `addresses` for the trustee `publisher`.
fn lists_addresses(plan: &Plan, publisher: &PublisherId, addresses: &[String]) -> bool {
    let trustee = plan.charter.trustee(publisher);
    addresses.iter().all(|address| {
        // The charter's addresses end in the peer id.
        let prefix = format!("{address}/");
        let mut listed = trustee.iter().flat_map(|trustee| &trustee.addresses);
        listed.any(|known| known.starts_with(&prefix))
    })
}

fn dry_run_data(plan: &Plan, home: &Home, request: &InitRequest) -> InitData {
    let data = init_data(plan, home, &PublisherId::from_bytes([0; 32]), String::new());
    // The charter of a new network depends on the keys.
    let network_digits = if request.found.is_some() {
        String::new()
    } else {
        data.network.check_digits
    };

    InitData {
        network: InitNetwork {
            check_digits: network_digits,
            ..data.network
        },
        publisher: Publisher {
            id: String::new(),
            ..data.publisher
        },
        check_digits: String::new(),
        files: describe_files(home, files(plan, home)),
        sheets: display_paths(&sheet_files(request)),
        ..data
    }
}

fn describe_files(home: &Home, files: Vec<(PathBuf, &str)>) -> Vec<InitFile> {
    let file = |(path, role): (PathBuf, &str)| InitFile {
        path: home.display_path(&path),
        role: role.to_owned(),
    };
    files.into_iter().map(file).collect()
}

fn display_paths(paths: &[PathBuf]) -> Vec<String> {
    paths
        .iter()
        .map(|path| path.display().to_string())
        .collect()
}

fn init_data(plan: &Plan, home: &Home, publisher: &PublisherId, peer_id: String) -> InitData {
    InitData {
        publisher: plan::publisher(plan, publisher),
        peer_id,
        check_digits: publisher.check_digits().to_string(),
        network: describe_network(plan),
        home: home.root().display().to_string(),
        files: Vec::new(),
        sheets: Vec::new(),
        application: None,
        invitation: None,
        undo: None,
        next: None,
    }
}

fn describe_network(plan: &Plan) -> InitNetwork {
    InitNetwork {
        id: plan.charter.network().to_string(),
        name: plan.charter.name.clone(),
        check_digits: plan.charter.check_digits().to_string(),
        trustees: plan.charter.trustees.len() as u64,
    }
}
