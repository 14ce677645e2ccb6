//! `init`: creates a county's identity and its node's home.

use std::path::Path;

use kreisnetz_api::failure::Failure;
use kreisnetz_home::Home;
use kreisnetz_home::config::Loaded;

use crate::args::{Global, InitArgs};
use crate::backend::{Backend, Made};
use crate::process::Process;
use crate::secret_screen::SecretScreen;
use crate::session::Session;
use crate::{prompts, render, style};

/// Prompts for input and creates the recovery sheet's folder while still running as root, since
/// paths such as `/media` need root access.
///
/// Returns the answers as flags, to be passed on when the command is re-executed as the home's
/// owner.
pub(crate) fn prepare_as_root(
    process: &mut Process<'_>,
    global: &Global,
    loaded: &Loaded,
    given: &InitArgs,
) -> Result<Vec<String>, Failure> {
    let language = style::language(process, global.lang, Some(&loaded.config));
    let request = prompts::ask(process, global, given, loaded.home().into(), language)?;
    let home = Home::new(loaded.home());
    let folder = given.sheet.as_deref().and_then(Path::parent);
    if let Some(folder) = folder.filter(|folder| !folder.as_os_str().is_empty())
        && !global.dry_run
        && !home.is_initialised()
    {
        home.create_for_owner(folder)?;
    }
    let answers = [
        (
            "county",
            given.county.is_some() || given.partner.is_some(),
            Some(request.county),
        ),
        ("name", given.name.is_some(), request.name),
        ("contact", given.contact.is_some(), Some(request.contact)),
        ("proxy", given.proxy.is_some(), Some(request.proxy)),
    ];
    Ok(answers
        .into_iter()
        .filter(|(_, is_given, _)| !is_given)
        .filter_map(|(flag, _, value)| Some(format!("--{flag}={}", value?)))
        .collect())
}

/// Prompts for values not given as flags, then creates the identity.
pub(crate) fn perform<B: Backend>(
    backend: &B,
    process: &mut Process<'_>,
    global: &Global,
    loaded: &Loaded,
    given: &InitArgs,
) -> Result<Made, Failure> {
    let screen = style::screen(process, global, &loaded.config);
    let home = loaded.home().to_path_buf();
    let mut request = prompts::ask(process, global, given, home, screen.language)?;
    request.network = request.network.or_else(|| loaded.machine_charter_file());
    backend.init(&request, &mut SecretScreen::new(process, global, &screen))
}

pub(crate) fn print<B>(session: &mut Session<'_, B>, made: &Made) -> Result<u8, Failure> {
    session.start("init")?;
    if made.unchanged {
        session
            .output
            .say(&session.screen.language.say("init-unchanged"));
    }
    let (answer, screen) = (&made.answer, session.screen);
    session.output.answer(answer, &session.global.fields, || {
        render::init::text(answer, screen)
    })?;
    Ok(0)
}
