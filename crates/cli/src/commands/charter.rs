//! `charter`: shows, proposes, signs and accepts charter versions.

use std::path::{Path, PathBuf};

use kreisnetz_admin::charter;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    Answer, CharterData, CharterOperation, CharterProposal, CharterRequest, CharterTaking, Source,
};
use kreisnetz_catalog::Chain;
use kreisnetz_home::config::Loaded;
use kreisnetz_home::{PLAIN_MODE, charter_file, identity_file, replace, require_absent, write_new};
use kreisnetz_node::service::{Reading, StoppedNode};
use kreisnetz_query::Answered;
use tokio::runtime::Runtime;

use super::recover::read_sheet;
use crate::args::{CharterAction, CharterArgs, Global, ProposeArgs};
use crate::backend::Backend;
use crate::connect::Access;
use crate::node_backend::NodeBackend;
use crate::process::Process;
use crate::render::charter::Step;
use crate::render::screen::Screen;
use crate::runtime::runtime;
use crate::secret_screen::SecretScreen;
use crate::session::{Session, client};
use crate::{prompts, render, style};

/// The result of a `charter` command.
pub(crate) struct Done {
    step: Step,
    answer: Answer<CharterData>,
}

pub(crate) fn perform(
    process: &mut Process<'_>,
    global: &Global,
    loaded: &Loaded,
    given: CharterArgs,
) -> Result<Done, Failure> {
    let mut call = Call {
        screen: style::screen(process, global, &loaded.config),
        runtime: runtime()?,
        process,
        global,
        loaded,
    };
    let (step, answer) = match given.action {
        None => (Step::Shown, call.show(None)),
        Some(CharterAction::Show { file: None, output }) => (Step::Shown, call.show(output)),
        Some(CharterAction::Show {
            file: Some(file), ..
        }) => (Step::Shown, call.examine(&charter_file::read(&file)?)),
        Some(CharterAction::Propose(given)) => (Step::Proposed, call.propose(*given)),
        Some(CharterAction::Sign { file, sheet }) => (Step::Signed, call.sign(&file, &sheet)),
        Some(CharterAction::Take {
            file,
            without_majority,
        }) => (Step::Taken, call.take(&file, without_majority)),
    };
    let mut answer = answer?;
    answer.data.dry_run = global.dry_run;
    Ok(Done { step, answer })
}

pub(crate) fn print<B>(session: &mut Session<'_, B>, done: &Done) -> Result<u8, Failure> {
    session.start("charter")?;
    let screen = session.screen;
    session
        .output
        .answer(&done.answer, &session.global.fields, || {
            render::charter::text(&done.answer.data, done.step, screen)
        })?;
    Ok(0)
}

struct Call<'p, 'a> {
    process: &'p mut Process<'a>,
    global: &'p Global,
    loaded: &'p Loaded,
    screen: Screen,
    runtime: Runtime,
}

impl Call<'_, '_> {
    fn show(&self, output: Option<PathBuf>) -> Answered<CharterData> {
        let contents = output.is_some();
        let mut answer = self
            .runtime
            .block_on(self.open()?.ask(CharterRequest { contents }))?;
        if let Some(path) = output {
            self.write(&path, &mut answer.data)?;
        }
        Ok(answer)
    }

    /// Examines `chain`. If no local node belongs to its network, describes the file on its own.
    fn examine(&self, chain: &Chain) -> Answered<CharterData> {
        match self.send(&CharterOperation::Examine(hex::encode(chain.encode()))) {
            Err(failure)
                if matches!(
                    failure.slug(),
                    ErrorCode::NotInitialised | ErrorCode::NetworkMismatch
                ) =>
            {
                let answer = Answer::new(charter::describe(chain), self.process.now, Source::Files);
                Ok(answer.warn("charter_no_node", None))
            }
            answer => answer,
        }
    }

    fn propose(&self, given: ProposeArgs) -> Answered<CharterData> {
        let is_file = |text: &String| {
            text.contains('/') || text.ends_with(".cbor") || Path::new(text).is_file()
        };
        let (files, trustee): (Vec<_>, _) = given.trustee.into_iter().partition(is_file);
        let read = |path: &String| Ok(hex::encode(identity_file::read(path.as_ref())?.bytes()));
        let merged = given.merge.as_deref().map(charter_file::read).transpose()?;
        let mut answer = self.send(&CharterOperation::Propose(CharterProposal {
            name: given.name,
            trustee,
            identities: files.iter().map(read).collect::<Result<_, Failure>>()?,
            remove_trustee: given.remove_trustee,
            drop: given.drop,
            address: given.address,
            block: given.block,
            unblock: given.unblock,
            merge: merged.map(|chain| hex::encode(chain.encode())),
        }))?;
        self.write(&given.output, &mut answer.data)?;
        Ok(answer)
    }

    fn sign(&mut self, file: &Path, sheets: &[PathBuf]) -> Answered<CharterData> {
        let mut chain = charter_file::read(file)?;
        let sheets = sheets
            .iter()
            .map(|path| Ok(read_sheet(self.process, path)?.1));
        let mut sheets: Vec<_> = sheets.collect::<Result<_, Failure>>()?;
        let mut answer = self.examine(&chain)?;
        charter::require_signable(&chain, &answer.data)?;
        if !self.global.dry_run {
            self.confirm(&answer.data, "charter-sign-go-on")?;
            let secret = SecretScreen::new(self.process, self.global, &self.screen);
            if sheets.is_empty() {
                sheets.push(secret.read_key(1)?.into());
            }
            charter::sign(&mut chain, &sheets, |number| secret.read_key(number))?;
            replace(file, PLAIN_MODE, &chain.encode())?;
            answer = self.examine(&chain)?;
        }
        answer.data.file = Some(file.display().to_string());
        Ok(answer)
    }

    fn take(&mut self, file: &Path, without_majority: bool) -> Answered<CharterData> {
        let mut request = CharterTaking {
            contents: hex::encode(charter_file::read(file)?.encode()),
            replaces: None,
            without_majority,
            dry_run: true,
        };
        let plan = self.send(&CharterOperation::Take(request.clone()))?;
        if self.global.dry_run {
            return Ok(plan);
        }
        if let Some(effect) = plan.data.effect.as_ref().filter(|effect| effect.by_hand) {
            self.confirm(&plan.data, "charter-take-go-on")
                .map_err(|failure| match failure.slug() {
                    ErrorCode::MissingInput => failure
                        .hint("digits")
                        .with("digits", &plan.data.check_digits),
                    _ => failure,
                })?;
            request.replaces = Some(effect.held.clone());
        }
        request.dry_run = false;
        self.send(&CharterOperation::Take(request))
    }

    fn confirm(&mut self, data: &CharterData, question: &str) -> Result<(), Failure> {
        if self.global.yes {
            return Ok(());
        }
        let shown = render::charter::details(data, &self.screen);
        prompts::confirm_shown(
            self.process,
            self.global,
            self.screen.language,
            &shown,
            question,
        )
    }

    /// Never overwrites an existing file, since it may contain collected signatures.
    fn write(&self, path: &Path, data: &mut CharterData) -> Result<(), Failure> {
        let contents = hex::decode(data.contents.take().unwrap_or_default());
        data.file = Some(path.display().to_string());
        if self.global.dry_run {
            return require_absent(path);
        }
        write_new(path, PLAIN_MODE, &contents.map_err(Failure::internal)?)
    }

    fn send(&self, operation: &CharterOperation) -> Answered<CharterData> {
        match self.open()? {
            Access::Node(client) => self.runtime.block_on(client.charter(operation)),
            Access::Store(stopped) => stopped.charter(operation),
        }
    }

    fn open(&self) -> Result<Access<StoppedNode>, Failure> {
        let client = client(self.loaded, self.global);
        if self.runtime.block_on(client.is_running()) {
            return Ok(Access::Node(client));
        }
        NodeBackend.local(self.loaded).map(Access::Store)
    }
}
