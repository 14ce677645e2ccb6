//! The trait through which the command line works on a home, so that tests can replace that part.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{
    Answer, BackupData, DraftData, DraftImportRequest, DraftListData, DraftNewRequest, InitData,
    LintData, LintRequest,
};
use kreisnetz_node::backup::BackupRequest;
use kreisnetz_node::config::Loaded;
use kreisnetz_node::daemon::Verbosity;
use kreisnetz_node::init::{Custodian, InitRequest};
use kreisnetz_node::service::Reading;

/// Everything that the command line does with a home, besides asking questions.
pub trait Backend {
    /// Reads the store while no node runs.
    type Local: Reading;

    /// Creates an identity, unless the home already has the same one.
    ///
    /// # Errors
    ///
    /// Whatever stands in the way; nothing is left half done.
    fn init(&self, request: &InitRequest, custodian: &mut dyn Custodian) -> Result<Made, Failure>;

    /// Runs the node until it is told to stop; it has the runtime, the signals and the log to
    /// itself.
    ///
    /// # Errors
    ///
    /// Whatever keeps it from starting, or ends it.
    fn run(&self, loaded: Loaded, verbosity: Verbosity) -> Result<(), Failure>;

    /// Looks at the settings as the start of the node does, and at the files that they name.
    ///
    /// # Errors
    ///
    /// What would keep the node from starting.
    fn check_settings(&self, loaded: &Loaded) -> Result<(), Failure>;

    /// Lists the drafts.
    ///
    /// # Errors
    ///
    /// What keeps it from reading them.
    fn draft_list(&self, loaded: &Loaded) -> Result<Answer<DraftListData>, Failure>;

    /// Writes the template of a kind.
    ///
    /// # Errors
    ///
    /// `exists`, or `usage` for a kind that is none.
    fn draft_new(
        &self,
        loaded: &Loaded,
        request: &DraftNewRequest,
    ) -> Result<Answer<DraftData>, Failure>;

    /// Checks drafts; faults are data, not a failure.
    ///
    /// # Errors
    ///
    /// What keeps it from reading them.
    fn draft_lint(
        &self,
        loaded: &Loaded,
        request: &LintRequest,
    ) -> Result<Answer<LintData>, Failure>;

    /// Turns a publiccode.yml into a draft.
    ///
    /// # Errors
    ///
    /// `import_invalid` with line and column, or `exists`.
    fn draft_import(
        &self,
        loaded: &Loaded,
        request: &DraftImportRequest,
    ) -> Result<Answer<DraftData>, Failure>;

    /// Writes, verifies or restores a backup.
    ///
    /// # Errors
    ///
    /// Whatever stands in the way; a home that was to be restored into is as before then, or counts
    /// as empty.
    fn backup(&self, loaded: &Loaded, request: BackupRequest) -> Result<BackupData, Failure>;

    /// Opens the store for reading.
    ///
    /// # Errors
    ///
    /// `not_initialised`, or what keeps it from opening.
    fn local(&self, loaded: &Loaded) -> Result<Self::Local, Failure>;
}

/// The result of `init`.
#[derive(Debug)]
pub struct Made {
    /// The answer; it holds no secret.
    pub answer: Answer<InitData>,
    /// Whether it was there already and nothing was changed.
    pub unchanged: bool,
}
