//! Implements [`Backend`] with the functions of the node.

use std::path::{Path, PathBuf};

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{
    Answer, BackupData, Document, DraftData, DraftImportRequest, DraftListData, DraftNewRequest,
    DrillData, KeyEventData, KeyStep, LintData, LintRequest, Source,
};
use kreisnetz_identity::KeyRole;
use kreisnetz_node::authoring::drafts::{self, DraftsFolder};
use kreisnetz_node::backup::{self, BackupRequest};
use kreisnetz_node::config::Loaded;
use kreisnetz_node::daemon;
use kreisnetz_node::home::{Home, read_key};
use kreisnetz_node::init::{self, InitRequest};
use kreisnetz_node::keys::{self, KeyRequest, Officer};
use kreisnetz_node::network::{founding, policy};
use kreisnetz_node::service::StoppedNode;
use kreisnetz_node::system::clock::{Clock, ClockComparison, moment_of};

use crate::{Backend, Made, Verbosity};

/// The county in whose name is rehearsed where the home has none: Uelzen.
const REHEARSED: &str = "03360";

/// The real implementation of [`Backend`].
#[derive(Clone, Copy, Debug, Default)]
pub struct NodeBackend;

impl Backend for NodeBackend {
    type Local = StoppedNode;

    fn init(&self, request: &InitRequest, officer: &mut dyn Officer) -> Result<Made, Failure> {
        let clock = Clock::of_environment()?;
        ClockComparison::new(clock.now(), None, None).require()?;
        let done = init::init(request, clock, officer)?;
        let answer = Answer::new(done.data, moment_of(clock.now()), Source::Node);
        Ok(Made {
            answer: with_custody(answer, &request.home, done.keys),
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
            founding::configured(&home, &loaded.config)?;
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

    fn key_event(
        &self,
        loaded: &Loaded,
        request: &KeyRequest,
        officer: &mut dyn Officer,
    ) -> Result<Answer<KeyEventData>, Failure> {
        let clock = Clock::of_environment()?;
        let home = Home::new(loaded.home()).with_credential(loaded.variables());
        let data = keys::perform(&home, request, officer, clock)?;
        let files: Vec<PathBuf> = data.files.iter().map(PathBuf::from).collect();
        let has_new_key = data.step == KeyStep::Applied && data.signer.is_some();
        let mut answer = Answer::new(data, moment_of(clock.now()), Source::Node);
        if has_new_key && home.uses_credential() {
            answer = answer.warn(
                "renew_credential",
                Some(home.signing_key().display().to_string()),
            );
        }
        Ok(with_custody(answer, loaded.home(), files))
    }

    fn drill(
        &self,
        loaded: &Loaded,
        begins: &mut dyn FnMut(&str),
    ) -> Result<Answer<DrillData>, Failure> {
        let clock = Clock::of_environment()?;
        let folder = tempfile::Builder::new()
            .prefix("kreisnetz-drill-")
            .tempdir();
        let folder = folder
            .map_err(|error| kreisnetz_node::home::io_failure(&std::env::temp_dir(), &error))?;
        let _scratch = kreisnetz_node::home::Scratch::mark(folder.path());
        // A municipality and a partner rehearse in the name of a county: the keys are the same.
        let own = kreisnetz_entries::county::find(&loaded.config.node.county).ok();
        let county = own.map_or_else(|| REHEARSED.to_owned(), |county| county.ags().to_string());
        let data = kreisnetz_node::drill::rehearse(folder.path(), &county, clock, begins)?;
        Ok(Answer::new(data, moment_of(clock.now()), Source::Node))
    }

    fn backup(&self, loaded: &Loaded, request: BackupRequest) -> Result<BackupData, Failure> {
        backup::perform(loaded, request)
    }

    fn local(&self, loaded: &Loaded) -> Result<StoppedNode, Failure> {
        let home = Home::new(loaded.home());
        home.require_initialised()?;
        let network = founding::configured(&home, &loaded.config)?;
        StoppedNode::open(
            &home,
            network,
            &loaded.config,
            Clock::of_environment()?.now(),
        )
    }
}

/// Warns of new keys that lie on one device: whoever takes it has them all.
fn with_custody<T: Document>(answer: Answer<T>, home: &Path, keys: Vec<PathBuf>) -> Answer<T> {
    let together: Vec<String> = keys::on_one_device(home, keys)
        .iter()
        .map(|folder| folder.display().to_string())
        .collect();
    if together.is_empty() {
        answer
    } else {
        answer.warn("keys_together", Some(together.join(", ")))
    }
}

pub(crate) fn place(loaded: &Loaded) -> Result<DraftsFolder<'_>, Failure> {
    Ok(DraftsFolder {
        loaded,
        clock: Clock::of_environment()?,
    })
}
