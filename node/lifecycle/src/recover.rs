//! `recover`: publishes the county's catalog under a new epoch, with new signing and transport
//! keys.
//!
//! [`run`] drives the process. `local` reads the home and the `--from` file, `remote` queries
//! peers, `base` chooses the catalog to start from, `selection` decides what to publish, and `install`
//! writes the result. Nothing is written until the operator confirms the preview. An interrupted
//! recovery can be rerun.
//!
//! No default undoes an erasure, a recall or a vouch of the county. What only the operator can know is
//! asked, and a confirmation is no answer.

mod base;
mod install;
mod local;
mod remote;
mod selection;
#[cfg(test)]
mod tests;
mod vouches;

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;

use base::{Base, Catalogs};
use install::Installation;
use jiff::civil::Date;
use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{Language, msg};
use kreisnetz_api::{
    AnswerSource, ApiResponse, CatalogSource, RecentChange, RecoverData, Warning, moment_of,
};
use kreisnetz_catalog::admission::Policy;
use kreisnetz_catalog::{Chain, Head, Leaf, VerifiedUpdate};
use kreisnetz_entries::naming::Claim;
use kreisnetz_home::clock::Clock;
use kreisnetz_home::config::LoadedConfig;
use kreisnetz_home::entropy::Entropy;
use kreisnetz_home::{Home, HomeLock, charter_file, peer_id, read_key};
use kreisnetz_identity::{
    Digest, Identity, KeyRole, PublicKey, RecoveryKey, SecretKey, Signer, Verified, next_epoch,
};
use local::{LocalState, SourceFile};
use remote::Peers;
use selection::Selection;
pub use selection::{Answer, Patterns, Question};

use crate::recovery_sheet::RecoverySheet;

#[derive(Debug, Default)]
pub struct RecoverRequest {
    /// Recovery sheets read from files. The operator is prompted for any missing keys.
    pub sheets: Vec<RecoverySheet>,
    /// Backup or bundle to restore the catalog from.
    pub from: Option<PathBuf>,
    /// Path of a charter file that overrides the stored charter.
    pub network: Option<PathBuf>,
    pub patterns: Patterns,
    /// Whether to recover without contacting any peers.
    pub offline: bool,
    /// Whether the signing key was stolen. If not set, the operator is asked where it matters.
    pub stolen: Option<bool>,
    /// Whether this machine was put back to an earlier state. Asked like `stolen`.
    pub put_back: Option<bool>,
    /// Whether the county leaves the network. Its profile then says so, and its node stays the same.
    pub leave: bool,
    /// Whether to only return the preview, without writing anything.
    pub dry_run: bool,
    /// Language of the titles in the preview.
    pub language: Language,
}

/// Interaction with the user who runs the recovery.
pub trait Operator {
    /// Prompts for a recovery key. `number` is the 1-based index of the sheet.
    ///
    /// # Errors
    ///
    /// `missing_input` if the session is not interactive.
    fn prompt_key(&mut self, number: usize) -> Result<RecoveryKey, Failure>;

    /// Shows `changes` and asks whether a thief made them. Returns `None` if nobody can be asked.
    fn was_key_stolen(&mut self, changes: &[RecentChange]) -> Result<Option<bool>, Failure>;

    /// Asks whether this machine was put back to an earlier state. Returns `None` if nobody can be asked.
    fn was_put_back(&mut self) -> Result<Option<bool>, Failure>;

    /// Asks whether the county itself has made `change`.
    fn is_own_change(
        &mut self,
        change: &RecentChange,
        question: Question,
    ) -> Result<Answer, Failure>;

    /// Shows what will be published and asks for confirmation.
    ///
    /// # Errors
    ///
    /// `declined`, or `missing_input` if the session is not interactive.
    fn confirm(&mut self, preview: &ApiResponse<RecoverData>) -> Result<(), Failure>;
}

#[derive(Clone, Debug)]
struct Catalog {
    /// The catalog's signed head. It may cover changes that are missing from `leaves`.
    head: Verified<Head>,
    leaves: Vec<Leaf>,
    entries: BTreeMap<Digest, Vec<u8>>,
}

impl From<VerifiedUpdate> for Catalog {
    fn from(update: VerifiedUpdate) -> Self {
        Self {
            head: update.head().clone(),
            leaves: update.leaves().to_vec(),
            entries: update.entries().clone(),
        }
    }
}

/// Recovers the county's identity from its recovery sheets. The node must be stopped.
///
/// # Errors
///
/// These errors leave the home unchanged:
///
/// - `home_in_use`
/// - `signature_invalid` if a sheet belongs to another identity
/// - `key_missing` if there are too few sheets
/// - `timeout` or `not_found` if the newest catalog cannot be determined
/// - `missing_input` if a question without a default has no answer
/// - `import_invalid` if the newest catalog lacks entries
/// - any error from the [`Operator`]
pub fn run(
    loaded: &LoadedConfig,
    mut request: RecoverRequest,
    operator: &mut dyn Operator,
    clock: Clock,
) -> Result<ApiResponse<RecoverData>, Failure> {
    let home = Home::new(loaded.home());
    // Taking the lock creates its folder. A home that does not exist yet is therefore locked only
    // after the confirmation, so that a dry run or an error leaves nothing behind.
    let lock = if home.root().exists() {
        Some(HomeLock::acquire(&home)?)
    } else {
        None
    };
    let inputs = Inputs::read(&home, loaded, &mut request, operator)?;
    let Inputs {
        identity, charter, ..
    } = &inputs;
    let leaves_alone = request.leave && inputs.is_only_member();
    if request.leave && !leaves_alone && charter.trustee(&identity.publisher()).is_some() {
        return Err(failure!("error-usage-leave_trustee").hint(msg!("hint-usage-leave_trustee")));
    }
    let roots = root_keys(identity, &request.sheets, |number| {
        operator.prompt_key(number)
    })?;

    let catalogs = Catalogs::fetch(&home, &inputs)?;
    if !request.offline && !leaves_alone {
        catalogs.require_answer(&mut request, operator)?;
    }
    let base = catalogs.choose_base(&request, operator)?;
    let mut selection = Selection::new(
        base.catalog,
        base.age,
        &catalogs.all(),
        &request.patterns,
        |slug| charter.blocks_entry(&identity.publisher(), slug),
        |change, question| operator.is_own_change(change, question),
    )?;

    // Keepers fetch the last files from the node that the catalog names.
    let kept_transport = if request.leave {
        read_key(&home.transport_key(), KeyRole::Transport).ok()
    } else {
        None
    };
    let left = request.leave.then(|| clock.today());
    let added = added_entries(&selection, left, kept_transport.is_some());
    selection.add(&added)?;

    let epoch = next_epoch(clock.now(), catalogs.last_epoch());
    let recovery = Recovery {
        home: &home,
        inputs: &inputs,
        catalogs: &catalogs,
        base,
        selection: &selection,
        leaves_alone,
        epoch,
    };
    let mut response = recovery.preview(&request, clock);
    if request.dry_run {
        return Ok(response);
    }
    operator.confirm(&response)?;

    let _lock = match lock {
        Some(lock) => lock,
        None => HomeLock::acquire(&home)?,
    };
    let installed = recovery.install(loaded, &roots, kept_transport, clock)?;
    response.warnings.extend(installed.warnings);
    response.data.peer_id = Some(installed.peer_id);
    response.data.next = vec![home.start_command()];
    Ok(response)
}

/// Whose catalog is recovered, in which network, and where to look for it.
struct Inputs {
    identity: Identity,
    charter: Chain,
    local_state: LocalState,
    file: Option<SourceFile>,
    peers: Peers,
}

impl Inputs {
    /// Determines the identity and the charter. Prompts for a key if `request` has no sheet.
    fn read(
        home: &Home,
        loaded: &LoadedConfig,
        request: &mut RecoverRequest,
        operator: &mut dyn Operator,
    ) -> Result<Self, Failure> {
        let local_state = LocalState::read(home, loaded)?;
        let open = |path| home.as_user(path, || SourceFile::open(path));
        let file = request.from.as_deref().map(open).transpose()?;
        if request.sheets.is_empty() {
            // A manually entered key comes without a charter, so check for one before prompting.
            local::charter(loaded, request, file.as_ref(), None)?;
            request.sheets.push(operator.prompt_key(1)?.into());
        }

        let known = known_identity(home, &request.sheets, &local_state, file.as_ref())?;
        let mut charter = local::charter(loaded, request, file.as_ref(), known.as_ref())?;
        let mut contacts = local_state.contacts.clone();
        if let Some(file) = &file {
            contacts.extend(file.contacts(known.as_ref().map(Identity::publisher))?);
        }
        let peers = Peers::new(loaded, &charter, known.as_ref(), &contacts, request.offline)?;
        let identity = match known {
            Some(identity) => identity,
            None => find_identity(
                &request.sheets[0],
                &local_state,
                file.as_ref(),
                &peers,
                &charter,
            )?,
        };
        charter_file::require_network(&charter, identity.network())?;
        // The trustees and the blocks may have changed since this home last ran.
        peers.update_charter(&mut charter);
        Ok(Self {
            identity,
            charter,
            local_state,
            file,
            peers,
        })
    }

    /// Whether the network has no other member, as far as the home knows.
    fn is_only_member(&self) -> bool {
        let Some(derived) = &self.local_state.derived else {
            return false;
        };
        let own = self.identity.publisher();
        let admission = derived.register(&self.charter, Policy::default()).admit();
        // A restored home has its vouches, but not the identities that they admit.
        let has_vouched = derived.vouches.by_author(&own).next().is_some();
        !has_vouched && admission.members().eq([own])
    }
}

/// Returns the entries that the recovery writes itself. `left` is the day on which the county leaves.
fn added_entries(
    selection: &Selection<'_>,
    left: Option<Date>,
    keeps_node: bool,
) -> Vec<(Leaf, Vec<u8>)> {
    let mut added = Vec::new();
    added.extend(selection.profile(left));
    if keeps_node {
        added.extend(selection.node_entry());
    }
    added.extend(selection.rewritten());
    added.into_iter().filter_map(selection::with_leaf).collect()
}

/// A recovery that is fully decided but not yet written.
struct Recovery<'a> {
    home: &'a Home,
    inputs: &'a Inputs,
    catalogs: &'a Catalogs<'a>,
    base: Base<'a>,
    selection: &'a Selection<'a>,
    /// Whether the county leaves a network that has no other member.
    leaves_alone: bool,
    epoch: u64,
}

/// What is only known once a recovery is written.
struct Installed {
    peer_id: String,
    warnings: Vec<Warning>,
}

impl Recovery<'_> {
    /// Describes what will be published.
    fn preview(&self, request: &RecoverRequest, clock: Clock) -> ApiResponse<RecoverData> {
        let Inputs {
            identity, charter, ..
        } = self.inputs;
        let own = identity.publisher();
        let derived = self.inputs.local_state.derived.as_ref();
        let (ended_vouches, lapsing) = vouches::ended(self.selection, own, charter, derived);
        let source_issued = match self.base.catalog {
            Some(base) if self.base.source != CatalogSource::Trusted => {
                Some(moment_of(base.head.issued))
            }
            _ => None,
        };

        let data = RecoverData {
            dry_run: request.dry_run,
            leave: request.leave,
            publisher: own.to_string(),
            name: Claim::from_identity(identity).full_name().into(),
            check_digits: own.check_digits().to_string(),
            network_check_digits: charter.check_digits().to_string(),
            epoch: self.epoch,
            source: self.base.source,
            source_issued,
            peers_asked: self.catalogs.fetched.queried as u64,
            peers_answered: self.catalogs.fetched.responded as u64,
            entries: self.selection.entries(request.language),
            dropped: self.selection.dropped(),
            ended_vouches,
            lapsing,
            unconfirmed: self.selection.unconfirmed(),
            ignored: self.selection.ignored(),
            offers: self.selection.offers(),
            peer_id: None,
            next: Vec::new(),
        };
        let response = ApiResponse::new(data, moment_of(clock.now()), AnswerSource::Files);
        self.with_warnings(response)
    }

    fn with_warnings(&self, mut response: ApiResponse<RecoverData>) -> ApiResponse<RecoverData> {
        let fetched = &self.catalogs.fetched;
        let has_bundle = matches!(self.inputs.file, Some(SourceFile::Bundle(_)));
        // An alarmed home has received the newest catalog that was signed elsewhere.
        let is_alarmed = self.base.source == CatalogSource::Trusted;
        if self.leaves_alone {
            response = response.warn(msg!("warning-leave_alone"));
        } else if fetched.catalog.is_none() && !has_bundle && !is_alarmed {
            response = response.warn(msg!("warning-recover_no_copy"));
        } else if fetched.responded == 0 {
            response = response.warn(msg!("warning-recover_offline"));
            if let Some(address) = fetched.private_address {
                response = response.warn(msg!("warning-recover_private", %address));
            }
        }
        if self.catalogs.from_file.is_some() && self.base.source != CatalogSource::File {
            response = response.warn(msg!("warning-recover_file_older"));
        }
        if matches!(self.inputs.file, Some(SourceFile::Backup(_))) && !self.home.store().exists() {
            response = response.warn(msg!("warning-recover_catalog_only"));
        }
        if !charter_file::is_founded(&self.inputs.charter) {
            response = response.warn(msg!("warning-recover_no_charter"));
        }
        response
    }

    /// Creates the new keys and writes the recovery. The caller must hold the home lock.
    fn install(
        &self,
        loaded: &LoadedConfig,
        roots: &BTreeMap<PublicKey, SecretKey>,
        kept_transport: Option<SecretKey>,
        clock: Clock,
    ) -> Result<Installed, Failure> {
        let mut entropy = Entropy::system().map_err(Failure::internal)?;
        let identity = Arc::new(self.inputs.identity.clone());
        let roots: Vec<&SecretKey> = roots.values().collect();
        let signer = Signer::delegate(identity, &roots, entropy.secret_key(), self.epoch)
            .map_err(Failure::internal)?;
        let is_new_peer = kept_transport.is_none();
        let transport = kept_transport.unwrap_or_else(|| entropy.secret_key());

        let installation = Installation {
            is_new_peer,
            loaded,
            charter: &self.inputs.charter,
            is_store_damaged: self.inputs.local_state.is_damaged,
            selection: self.selection,
            signer: &signer,
            transport: &transport,
            backup: self.inputs.file.as_ref().and_then(SourceFile::backup),
        };
        let warnings = installation.write(clock.now())?;
        Ok(Installed {
            peer_id: peer_id(&transport),
            warnings,
        })
    }
}

/// Returns the identity from the sheets, the home or the backup, in that order.
fn known_identity(
    home: &Home,
    sheets: &[RecoverySheet],
    local_state: &LocalState,
    file: Option<&SourceFile>,
) -> Result<Option<Identity>, Failure> {
    let from_sheet = sheets.iter().find_map(|sheet| sheet.identity.as_ref());
    if let (Some(from_sheet), Some(from_home)) = (from_sheet, &local_state.identity)
        && from_sheet != from_home
    {
        return Err(failure!(
            "error-already_initialised-other_sheet",
            home = home.root().display(),
            name = %from_home.name(),
            digits = %from_home.publisher().check_digits(),
            sheet_name = %from_sheet.name(),
            sheet_digits = %from_sheet.publisher().check_digits()
        )
        .hint(msg!("hint-already_initialised-other_sheet")));
    }

    let from_backup = file
        .and_then(SourceFile::backup)
        .map(|backup| &backup.identity);
    Ok(from_sheet
        .or(local_state.identity.as_ref())
        .or(from_backup)
        .cloned())
}

/// Searches the store, and then a bundle or the network, for the identity of a recovery key.
fn find_identity(
    sheet: &RecoverySheet,
    local_state: &LocalState,
    file: Option<&SourceFile>,
    peers: &Peers,
    charter: &Chain,
) -> Result<Identity, Failure> {
    let root = sheet.key.root_key().public();
    let stored = local_state
        .derived
        .iter()
        .flat_map(|derived| derived.publishers.values());
    let mut stored = stored.map(|known| &*known.identity);
    if let Some(identity) = stored.find(|identity| identity.root_keys().contains(&root)) {
        return Ok(identity.clone());
    }

    let found = match file {
        Some(file) => file.find_identity(&root)?,
        None => peers.find_identity(&root, charter.network())?,
    };
    found.ok_or_else(|| {
        failure!("error-not_found-key_identity").hint(msg!("hint-not_found-key_identity"))
    })
}

/// Collects the root keys of `identity` from `sheets`, and calls `prompt` for any missing ones.
/// Fails if a key belongs to another identity.
pub(crate) fn root_keys<'a>(
    identity: &Identity,
    sheets: impl IntoIterator<Item = &'a RecoverySheet>,
    mut prompt: impl FnMut(usize) -> Result<RecoveryKey, Failure>,
) -> Result<BTreeMap<PublicKey, SecretKey>, Failure> {
    let root_of = |key: &RecoveryKey| {
        let root = key.root_key();
        if identity.root_keys().contains(&root.public()) {
            return Ok((root.public(), root));
        }
        Err(failure!(
            "error-signature_invalid-sheet",
            name = %identity.name(),
            digits = %identity.publisher().check_digits()
        )
        .hint(msg!("hint-signature_invalid-sheet")))
    };

    let roots = sheets.into_iter().map(|sheet| root_of(&sheet.key));
    let mut roots: BTreeMap<_, _> = roots.collect::<Result<_, _>>()?;
    while roots.len() < identity.threshold() {
        let too_few = failure!("error-key_missing-sheets", found = %roots.len(), needed = %identity.threshold())
        .hint(msg!("hint-key_missing-sheets"));
        let (public, root) = match prompt(roots.len() + 1) {
            Err(failure) if failure.code() == ErrorCode::MissingInput => return Err(too_few),
            key => root_of(&key?)?,
        };
        if roots.insert(public, root).is_some() {
            return Err(too_few);
        }
    }
    Ok(roots)
}
