//! `init`: makes the identity of a county and the home of its node.

use kreisnetz_api::failure::Failure;
use kreisnetz_node::config::Loaded;
use kreisnetz_node::home::Home;
use kreisnetz_node::keys::RootKeysTo;

use crate::args::{Global, InitArgs};
use crate::backend::{Backend, Made};
use crate::officer::Person;
use crate::process::Process;
use crate::session::Session;
use crate::{prompts, render, style};

/// Asks the questions while the program is still root, who alone can create folders in places such
/// as `/media`. Returns the answers as flags, for going on as the owner of the home.
pub(crate) fn prepare_as_root(
    process: &mut Process<'_>,
    global: &Global,
    loaded: &Loaded,
    given: &InitArgs,
) -> Result<Vec<String>, Failure> {
    let language = style::language(process, global.lang, Some(&loaded.config));
    let request = prompts::ask(process, global, given, loaded.home().into(), language)?;
    let keys = request.keys;
    let (root_flag, roots) = match keys.root {
        RootKeysTo::OneFolder(folder) => ("root-dir", vec![folder]),
        RootKeysTo::Officers(folders) => ("officer", folders),
    };
    let home = Home::new(loaded.home());
    if !global.dry_run && !home.is_initialised() {
        for folder in roots.iter().chain([&keys.next]).chain(&keys.passphrases) {
            home.create_for_owner(folder)?;
        }
    }

    let mut answers = vec![
        (
            "county",
            given.county.is_some() || given.partner.is_some(),
            Some(request.county),
        ),
        ("name", given.name.is_some(), request.name),
        ("contact", given.contact.is_some(), Some(request.contact)),
        ("proxy", given.proxy.is_some(), Some(request.proxy)),
        (
            "next-dir",
            given.next_dir.is_some(),
            Some(keys.next.display().to_string()),
        ),
    ];
    let has_roots = given.root_dir.is_some() || !given.officer.is_empty();
    answers.extend(
        roots
            .iter()
            .map(|folder| (root_flag, has_roots, Some(folder.display().to_string()))),
    );
    Ok(answers
        .into_iter()
        .filter(|(_, is_given, _)| !is_given)
        .filter_map(|(flag, _, value)| Some(format!("--{flag}={}", value?)))
        .collect())
}

/// Asks for what the flags leave open, and makes the identity.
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
    request.network = request.network.or_else(|| loaded.machine_network_file());
    request.boot_folder = loaded.boot_folder();
    backend.init(&request, &mut Person::new(process, global, screen, &[])?)
}

/// Prints what was made.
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
