//! Shows and reads recovery keys on the alternate screen of `/dev/tty`.
//!
//! This keeps the keys out of the scrollback, and out of the standard streams, which may be logged.

use std::fs::File;
use std::io::{self, BufRead, BufReader, Write};
use std::path::PathBuf;
use std::time::Duration;

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{Language, msg};
use kreisnetz_identity::RecoveryKey;
use kreisnetz_lifecycle::init::SheetPresenter;
use kreisnetz_lifecycle::recovery_sheet::{NewSheet, key_failure};
use rustix::termios::{QueueSelector, tcflush, tcgetattr};
use zeroize::Zeroizing;

use crate::interrupt;
use crate::session::Session;

/// Maximum number of attempts at typing the key of an existing sheet.
const ATTEMPTS_MAX: usize = 3;

/// How long to ignore input after a recovery sheet appears, to catch a double Enter.
const INPUT_DISCARD_DELAY: Duration = Duration::from_millis(500);

pub(crate) struct SecretScreen {
    /// Path of the terminal device. `None` in non-interactive use.
    device: Option<PathBuf>,
    has_alternate_screen: bool,
    language: Language,
}

impl SecretScreen {
    pub(crate) fn new(session: &Session<'_>) -> Self {
        Self {
            device: session.terminal.clone(),
            has_alternate_screen: session.has_alternate_screen,
            language: session.screen.language,
        }
    }

    /// Prompts for the key on sheet `number`, retrying after a typo.
    pub(crate) fn read_key(&self, number: usize) -> Result<RecoveryKey, Failure> {
        let question = self.language.say(msg!("recover-key", number));
        let mut terminal = self.open()?;
        self.with_alternate_screen(&mut terminal, |terminal| {
            let mut attempts = 1;
            loop {
                match terminal.prompt(&question)?.parse().map_err(key_failure) {
                    Err(failure) if attempts < ATTEMPTS_MAX => {
                        terminal.write(&format!("{}\n", self.language.say(failure.message())))?;
                    }
                    key => return Ok(key),
                }
                attempts += 1;
            }
        })?
    }

    fn open(&self) -> Result<Terminal, Failure> {
        let open = |device| File::options().read(true).write(true).open(device).ok();
        // A regular file at this path would persist the secret.
        let file = self
            .device
            .as_ref()
            .and_then(open)
            .filter(|file| tcgetattr(file).is_ok());
        file.map(|file| Terminal(BufReader::new(file)))
            .ok_or_else(|| {
                failure!("error-missing_input-flag", flag = "--sheet")
                    .hint(msg!("hint-missing_input-sheet"))
            })
    }

    /// Runs a dialogue on xterm's alternate screen (DECSET 1049), and erases it afterwards.
    fn with_alternate_screen<T>(
        &self,
        terminal: &mut Terminal,
        dialogue: impl FnOnce(&mut Terminal) -> io::Result<T>,
    ) -> Result<T, Failure> {
        let (enter, leave) = if self.has_alternate_screen {
            ("\u{1b}[?1049h\u{1b}[H", "\u{1b}[2J\u{1b}[?1049l")
        } else {
            ("", "")
        };
        interrupt::set_secret_visible(self.has_alternate_screen);
        let result = terminal.write(enter).and_then(|()| dialogue(terminal));
        let cleanup = terminal.write(leave);
        interrupt::set_secret_visible(false);
        cleanup.and(result).map_err(|_| ErrorCode::Declined.into())
    }
}

impl SheetPresenter for SecretScreen {
    fn show(&mut self, sheet: &NewSheet<'_>) -> Result<(), Failure> {
        let mut terminal = self.open()?;
        // No limit on attempts: giving up would make the user copy another key.
        loop {
            self.with_alternate_screen(&mut terminal, |terminal| {
                terminal.write(&sheet.for_screen())?;
                std::thread::sleep(INPUT_DISCARD_DELAY);
                tcflush(terminal.0.get_ref(), QueueSelector::IFlush)?;
                terminal.prompt(&format!("\n\n{}", self.language.say(msg!("init-copied"))))
            })?;

            let is_correct = self.with_alternate_screen(&mut terminal, |terminal| {
                let copy = terminal.prompt(&self.language.say(msg!("init-copy")))?;
                let Err(error) = sheet.key.check_copy(&copy) else {
                    return Ok(true);
                };
                terminal.write(&format!(
                    "{}\n",
                    self.language.say(key_failure(error).message())
                ))?;
                terminal.prompt(&self.language.say(msg!("init-copy-wrong")))?;
                Ok(false)
            })?;
            if is_correct {
                return Ok(());
            }
        }
    }
}

struct Terminal(BufReader<File>);

impl Terminal {
    fn prompt(&mut self, question: &str) -> io::Result<Zeroizing<String>> {
        self.write(&format!("{question} "))?;
        let mut line = Zeroizing::new(String::with_capacity(128));
        match self.0.read_line(&mut line) {
            Ok(0) => Err(io::ErrorKind::UnexpectedEof.into()),
            Err(error) if error.kind() != io::ErrorKind::InvalidData => Err(error),
            // A line that is not UTF-8 stays empty, and counts as a typing error.
            _ => Ok(line),
        }
    }

    fn write(&mut self, text: &str) -> io::Result<()> {
        self.0.get_mut().write_all(text.as_bytes())
    }
}
