//! `recover`: uses the recovery sheet to publish the catalog under new keys.

use std::ffi::OsString;
use std::fs::File;
use std::io::Write;
use std::os::fd::AsRawFd;
use std::path::{Path, PathBuf};

use kreisnetz_admin::recover::{self, Operator, RecoverRequest};
use kreisnetz_admin::sheet::{SHEET_BYTES_MAX, Sheet};
use kreisnetz_api::failure::Failure;
use kreisnetz_api::{Answer, RecoverData};
use kreisnetz_home::config::Loaded;
use kreisnetz_home::system::clock::Clock;
use kreisnetz_home::{DASH, Home, decode, io_failure};
use kreisnetz_identity::RecoveryKey;
use rustix::fs::{MemfdFlags, memfd_create};
use zeroize::Zeroizing;

use crate::args::{Global, RecoverArgs};
use crate::process::Process;
use crate::render::screen::Screen;
use crate::secret_screen::SecretScreen;
use crate::session::Session;
use crate::{prompts, render, style};

/// Re-executes as the home's owner. That user cannot read sheets owned by root, so they are passed
/// as inherited memfds.
pub(crate) fn continue_as_owner(
    process: &mut Process<'_>,
    home: &Home,
    sheets: &[PathBuf],
) -> Result<(), Failure> {
    let mut copies = Vec::new();
    let mut words: Vec<OsString> = std::env::args_os().skip(1).collect();
    for path in sheets.iter().filter(|path| *path != Path::new(DASH)) {
        let (text, _) = read_sheet(process, path)?;
        let copy = memfd_create("sheet", MemfdFlags::empty()).map_err(Failure::internal)?;
        let mut copy = File::from(copy);
        copy.write_all(text.as_bytes()).map_err(Failure::internal)?;
        let inherited = format!("/proc/self/fd/{}", copy.as_raw_fd());
        let mut joined = OsString::from("--sheet=");
        joined.push(path);
        for index in 0..words.len() {
            if words[index] == joined {
                words[index] = format!("--sheet={inherited}").into();
            } else if index > 0 && words[index - 1] == "--sheet" && words[index] == *path {
                words[index] = inherited.as_str().into();
            }
        }
        copies.push(copy);
    }
    home.become_owner_with(words)
}

pub(super) fn read_sheet(
    process: &mut Process<'_>,
    path: &Path,
) -> Result<(Zeroizing<String>, Sheet), Failure> {
    let bytes = Zeroizing::new(process.read(path, SHEET_BYTES_MAX)?);
    let text = decode(&bytes).map_err(|error| io_failure(path, &std::io::Error::other(error)))?;
    let text = Zeroizing::new(text);
    let sheet = Sheet::parse(&path.display().to_string(), &text)?;
    Ok((text, sheet))
}

pub(crate) fn perform(
    process: &mut Process<'_>,
    global: &Global,
    loaded: &Loaded,
    given: RecoverArgs,
) -> Result<Answer<RecoverData>, Failure> {
    let screen = style::screen(process, global, &loaded.config);
    let sheets = given
        .sheet
        .iter()
        .map(|path| Ok(read_sheet(process, path)?.1));
    let request = RecoverRequest {
        sheets: sheets.collect::<Result<_, Failure>>()?,
        from: given.from,
        network: given.network,
        drop: given.drop,
        keep: given.keep,
        offline: given.offline,
        retire: given.retire,
        dry_run: global.dry_run,
        language: screen.language,
    };
    let mut person = Person {
        process,
        global,
        screen,
    };
    recover::perform(loaded, request, &mut person, Clock::of_environment()?)
}

pub(crate) fn print<B>(
    session: &mut Session<'_, B>,
    answer: &Answer<RecoverData>,
) -> Result<u8, Failure> {
    session.start("recover")?;
    let (screen, global) = (session.screen, session.global);
    session.output.answer(answer, &global.fields, || {
        render::recover::text(&answer.data, global.yes, screen)
    })?;
    Ok(0)
}

struct Person<'p, 'a> {
    process: &'p mut Process<'a>,
    global: &'p Global,
    screen: Screen,
}

impl Operator for Person<'_, '_> {
    fn key(&mut self, number: usize) -> Result<RecoveryKey, Failure> {
        SecretScreen::new(self.process, self.global, &self.screen).read_key(number)
    }

    fn confirm(&mut self, preview: &Answer<RecoverData>) -> Result<(), Failure> {
        if self.global.yes {
            return Ok(());
        }
        let shown = render::recover::question(preview, &self.screen);
        let language = self.screen.language;
        let question = if preview.data.retire {
            "retire-go-on"
        } else {
            "recover-go-on"
        };
        prompts::confirm_shown(self.process, self.global, language, &shown, question)
    }
}
