//! Implements [`Backend`] on top of the node crate.

use kreisnetz_admin::backup::{self, BackupRequest};
use kreisnetz_admin::init::{self, Custodian, InitRequest};
use kreisnetz_api::failure::Failure;
use kreisnetz_api::{
    Answer, BackupData, DraftData, DraftImportRequest, DraftListData, DraftNewRequest, LintData,
    LintRequest, Source,
};
use kreisnetz_authoring::drafts::{self, DraftsFolder};
use kreisnetz_home::config::Loaded;
use kreisnetz_home::policy;
use kreisnetz_home::system::clock::{Clock, moment_of};
use kreisnetz_home::{Home, charter_file, read_key};
use kreisnetz_identity::KeyRole;
use kreisnetz_node::daemon;
use kreisnetz_node::service::StoppedNode;

use crate::{Backend, Made, Verbosity};

/// The production [`Backend`].
#[derive(Clone, Copy, Debug, Default)]
pub struct NodeBackend;

impl Backend for NodeBackend {
    type Local = StoppedNode;

    fn init(&self, request: &InitRequest, custodian: &mut dyn Custodian) -> Result<Made, Failure> {
        let clock = Clock::of_environment()?;
        let done = init::init(request, clock, custodian)?;
        Ok(Made {
            answer: Answer::new(done.data, moment_of(clock.now()), Source::Node),
            unchanged: done.unchanged,
        })
    }

    fn run(&self, loaded: Loaded, verbosity: Verbosity) -> Result<(), Failure> {
        daemon::run(loaded, verbosity)
    }

    fn check_settings(&self, loaded: &Loaded) -> Result<(), Failure> {
        loaded.proxy()?;
        let home = Home::new(loaded.home());
        if home.is_initialised() {
            charter_file::of_home(&home)?;
            policy::read(&policy::path(&home, &loaded.config))?;
            read_key(&home.transport_key(), KeyRole::Transport)?;
            daemon::metrics_token(&loaded.config, &home)?;
        }
        loaded.require_separate()
    }

    fn draft_list(&self, loaded: &Loaded) -> Result<Answer<DraftListData>, Failure> {
        drafts::list(&place(loaded)?)
    }

    fn draft_new(
        &self,
        loaded: &Loaded,
        request: &DraftNewRequest,
    ) -> Result<Answer<DraftData>, Failure> {
        drafts::create(&place(loaded)?, request)
    }

    fn draft_lint(
        &self,
        loaded: &Loaded,
        request: &LintRequest,
    ) -> Result<Answer<LintData>, Failure> {
        drafts::lint(&place(loaded)?, request)
    }

    fn draft_import(
        &self,
        loaded: &Loaded,
        request: &DraftImportRequest,
    ) -> Result<Answer<DraftData>, Failure> {
        drafts::import(&place(loaded)?, request)
    }

    fn backup(&self, loaded: &Loaded, request: BackupRequest) -> Result<BackupData, Failure> {
        backup::perform(loaded, request)
    }

    fn local(&self, loaded: &Loaded) -> Result<StoppedNode, Failure> {
        let home = Home::new(loaded.home());
        home.require_initialised()?;
        StoppedNode::open(&home, &loaded.config, Clock::of_environment()?.now())
    }
}

pub(crate) fn place(loaded: &Loaded) -> Result<DraftsFolder<'_>, Failure> {
    Ok(DraftsFolder {
        loaded,
        clock: Clock::of_environment()?,
    })
}
