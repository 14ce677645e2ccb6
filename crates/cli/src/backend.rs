//! Abstracts the CLI's access to a home, so that tests can mock it.

use kreisnetz_admin::backup::BackupRequest;
use kreisnetz_admin::init::{Custodian, InitRequest};
use kreisnetz_api::failure::Failure;
use kreisnetz_api::{
    Answer, BackupData, DraftData, DraftImportRequest, DraftListData, DraftNewRequest, InitData,
    LintData, LintRequest,
};
use kreisnetz_home::config::Loaded;
use kreisnetz_node::daemon::Verbosity;
use kreisnetz_node::service::Reading;

/// Operations that the CLI performs directly on a home.
pub trait Backend {
    /// Answers queries from the store when no node is running.
    type Local: Reading;

    /// Creates an identity, unless the home already has the same one.
    ///
    /// # Errors
    ///
    /// Fails if the home cannot be initialised. No partial state is left behind.
    fn init(&self, request: &InitRequest, custodian: &mut dyn Custodian) -> Result<Made, Failure>;

    /// Runs the node until shutdown. The node manages its own runtime, signal handling and logging.
    ///
    /// # Errors
    ///
    /// Fails if the node cannot start or hits a fatal error.
    fn run(&self, loaded: Loaded, verbosity: Verbosity) -> Result<(), Failure>;

    /// Validates the settings and the files they refer to, as the node does at startup.
    ///
    /// # Errors
    ///
    /// Returns the error that would prevent the node from starting.
    fn check_settings(&self, loaded: &Loaded) -> Result<(), Failure>;

    /// Lists the drafts.
    ///
    /// # Errors
    ///
    /// Fails if the drafts cannot be read.
    fn draft_list(&self, loaded: &Loaded) -> Result<Answer<DraftListData>, Failure>;

    /// Creates a draft from the template for the requested kind.
    ///
    /// # Errors
    ///
    /// `exists` if the draft already exists, `usage` if the kind is unknown.
    fn draft_new(
        &self,
        loaded: &Loaded,
        request: &DraftNewRequest,
    ) -> Result<Answer<DraftData>, Failure>;

    /// Validates drafts. Problems are reported in the response, not as an error.
    ///
    /// # Errors
    ///
    /// Fails if the drafts cannot be read.
    fn draft_lint(
        &self,
        loaded: &Loaded,
        request: &LintRequest,
    ) -> Result<Answer<LintData>, Failure>;

    /// Converts a `publiccode.yml` into a draft.
    ///
    /// # Errors
    ///
    /// `import_invalid` with line and column, or `exists`.
    fn draft_import(
        &self,
        loaded: &Loaded,
        request: &DraftImportRequest,
    ) -> Result<Answer<DraftData>, Failure>;

    /// Creates, verifies or restores a backup.
    ///
    /// # Errors
    ///
    /// Fails if the operation cannot be completed. After a failed restore, the target home is
    /// either unchanged or treated as empty.
    fn backup(&self, loaded: &Loaded, request: BackupRequest) -> Result<BackupData, Failure>;

    /// Opens the store for reading.
    ///
    /// # Errors
    ///
    /// `not_initialised`, or the error from opening the store.
    fn local(&self, loaded: &Loaded) -> Result<Self::Local, Failure>;
}

/// The result of `init`.
#[derive(Debug)]
pub struct Made {
    /// The response. Contains no secrets.
    pub answer: Answer<InitData>,
    /// Whether the identity already existed, so nothing was changed.
    pub unchanged: bool,
}
