//! Asks officers for their passphrases at the terminal, or reads them from files.
//!
//! Passphrases are shown and typed on the terminal of the process, `/dev/tty`, even if the standard
//! streams are redirected: stderr may go into a log that others read.

use std::fs::File;
use std::io::{BufRead, BufReader, Write};
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::time::Duration;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Args, Language, args};
use kreisnetz_api::{KeyEventData, terminal};
use kreisnetz_identity::Passphrase;
use kreisnetz_node::home::{OPEN_TO_OTHERS, decode};
use kreisnetz_node::keys::{NewPassphrase, Officer};
use rustix::termios::{QueueSelector, tcflush};
use zeroize::Zeroizing;

use super::args::Global;
use super::process::Process;
use crate::render::screen::Screen;
use crate::{interrupt, prompts, render};

/// Bytes of a file with passphrases at most.
const PASSPHRASE_BYTES_MAX: u64 = 1024;
/// How long a passphrase stands before anything that is typed can take it away.
const PAUSE: Duration = Duration::from_millis(500);

/// Asks the people who keep root keys for passphrases, and shows them new ones.
pub(super) struct Person<'p, 'a> {
    process: &'p mut Process<'a>,
    global: &'p Global,
    language: Language,
    screen: Screen,
    /// From files; each opens what it opens, in whatever order.
    given: Vec<Passphrase>,
}

impl<'p, 'a> Person<'p, 'a> {
    /// Returns the person, with the passphrases of files; `-` is standard input.
    ///
    /// # Errors
    ///
    /// Those of reading the files.
    pub(super) fn new(
        process: &'p mut Process<'a>,
        global: &'p Global,
        screen: Screen,
        files: &[std::path::PathBuf],
    ) -> Result<Self, Failure> {
        let mut given = Vec::new();
        for path in files {
            let bytes = Zeroizing::new(process.read(path, PASSPHRASE_BYTES_MAX)?);
            if std::fs::metadata(path)
                .is_ok_and(|file| file.permissions().mode() & OPEN_TO_OTHERS != 0)
            {
                let told = args!["file" => path.display().to_string()];
                let _ = writeln!(
                    process.stderr,
                    "{}",
                    screen.language.text("officer-open_file", &told)
                );
            }
            let unread = |why| {
                Failure::new(ErrorCode::Usage)
                    .detail("text_file")
                    .with("file", path.display())
                    .with("why", why)
            };
            let text = Zeroizing::new(decode(&bytes).map_err(unread)?);
            given.extend(
                text.lines()
                    .filter(|line| !line.trim().is_empty())
                    .map(Passphrase::typed),
            );
        }
        Ok(Self {
            process,
            global,
            language: screen.language,
            screen,
            given,
        })
    }

    fn terminal(&self) -> Result<Terminal, Failure> {
        let none = || {
            Failure::new(ErrorCode::MissingInput)
                .detail("terminal")
                .hint("terminal")
        };
        if self.global.no_input {
            return Err(none());
        }
        let erases = !self.screen.accessible
            && self
                .process
                .variable("TERM")
                .is_some_and(|term| term != "dumb");
        Terminal::open(&self.process.terminal, erases).map_err(|_| none())
    }
}

impl Officer for Person<'_, '_> {
    fn given(&mut self) -> Vec<Passphrase> {
        self.given.clone()
    }

    fn passphrase(&mut self, file: &Path, again: bool) -> Result<Passphrase, Failure> {
        if self.global.no_input || !self.process.terminals.stdin {
            let failure = Failure::new(ErrorCode::MissingInput).with("flag", "--passphrase-file");
            return Err(if self.given.is_empty() {
                failure.hint("flag")
            } else {
                failure.detail("passphrase")
            });
        }
        let key = if again {
            "key-passphrase-again"
        } else {
            "key-passphrase"
        };
        let prompt = self
            .language
            .text(key, &args!["file" => file.display().to_string()]);
        interrupt::asks_secret(true);
        // Not echoed, and on the terminal, whatever the standard streams are.
        let typed = rpassword::prompt_password(format!("{prompt} ")).map(Zeroizing::new);
        let typed = typed.map_err(|error| match error.kind() {
            std::io::ErrorKind::Interrupted => interrupt::wait(),
            _ => Failure::internal(format!("reading a passphrase: {error}")),
        });
        interrupt::asks_secret(false);
        let typed = typed?;
        Ok(Passphrase::typed(&typed))
    }

    fn can_be_shown(&self) -> Result<(), Failure> {
        self.terminal().map(drop)
    }

    fn show(&mut self, passphrase: &NewPassphrase) -> Result<(), Failure> {
        let NewPassphrase {
            officer,
            officers,
            opens,
            words,
        } = passphrase;
        let files: Vec<String> = opens
            .iter()
            .map(|file| terminal::line(&file.display().to_string()))
            .collect();
        let told =
            args!["officer" => *officer, "officers" => *officers, "files" => files.join(", ")];
        let say = |key: &str, told: &Args| self.language.text(key, told);
        let mut terminal = self.terminal()?;
        let shown = terminal.ask(&say("officer-turn", &told)).and_then(|()| {
            terminal.ask_and_forget(
                &say("officer-passphrase", &told),
                words.reveal(),
                &say("officer-noted", &told),
            )
        });
        shown.map_err(|_| ErrorCode::Declined.into())
    }

    fn agree(&mut self, planned: &KeyEventData) -> Result<(), Failure> {
        let _ = write!(
            self.process.stderr,
            "{}",
            render::key_event::plan(planned, &self.screen)
        );
        if self.global.yes {
            return Ok(());
        }
        prompts::confirm(self.process, self.global, self.language, "key-go-on")
    }
}

/// The terminal itself, beside the standard streams.
struct Terminal {
    file: BufReader<File>,
    erases: bool,
}

impl Terminal {
    fn open(device: &Path, erases: bool) -> std::io::Result<Self> {
        let file = File::options().read(true).write(true).open(device)?;
        // Whatever else has this name would keep what is written.
        rustix::termios::tcgetattr(&file)?;
        Ok(Self {
            file: BufReader::new(file),
            erases,
        })
    }

    /// Writes a question and waits for Enter; what was typed before does not answer it.
    fn ask(&mut self, question: &str) -> std::io::Result<()> {
        tcflush(self.file.get_ref(), QueueSelector::IFlush)?;
        self.write(&format!("{question} "))?;
        let read = self.file.read_line(&mut String::new())?;
        if read == 0 {
            Err(std::io::ErrorKind::UnexpectedEof.into())
        } else {
            Ok(())
        }
    }

    /// Shows a secret below a text until Enter is pressed: on a screen of its own, which leaves
    /// nothing behind, whatever is typed meanwhile.
    fn ask_and_forget(&mut self, text: &str, secret: &str, question: &str) -> std::io::Result<()> {
        // The alternate screen of xterm's control sequences (DECSET 1049), from its top.
        let (begin, end) = if self.erases {
            ("\u{1b}[?1049h\u{1b}[H", "\u{1b}[?1049l")
        } else {
            ("", "")
        };
        let secret = Zeroizing::new(format!("  {secret}\n"));
        interrupt::shows_secret(self.erases);
        self.write(&format!("{begin}{text}\n"))?;
        self.write(&secret)?;
        // Whoever presses Enter twice would never see the words.
        std::thread::sleep(PAUSE);
        let asked = self.ask(question);
        self.write(end)?;
        interrupt::shows_secret(false);
        asked
    }

    fn write(&mut self, text: &str) -> std::io::Result<()> {
        self.file.get_mut().write_all(text.as_bytes())
    }
}
