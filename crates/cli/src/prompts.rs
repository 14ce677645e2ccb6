//! Interactive prompts: confirmations and the `init` questions, each of which also has a flag.

use std::path::PathBuf;

use kreisnetz_admin::init::InitRequest;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Args, Language, args};
use kreisnetz_api::terminal;
use kreisnetz_entries::county::{find_without_doubt, official_key};

use super::args::{Global, InitArgs};
use super::process::Process;
use crate::{fit, style};

/// Maximum number of attempts at a prompt.
pub(super) const TRIES_MAX: usize = 3;

/// Builds the `init` request from the flags, prompting for missing values. Does not write any
/// files.
pub(super) fn ask(
    process: &mut Process<'_>,
    global: &Global,
    given: &InitArgs,
    home: PathBuf,
    language: Language,
) -> Result<InitRequest, Failure> {
    let may_ask = !global.no_input && process.terminals.stdin;
    let mut asker = Asker {
        process,
        language,
        may_ask,
    };
    let missing = [
        given.county.is_none() && given.partner.is_none(),
        given.contact.is_none(),
    ]
    .iter()
    .filter(|missing| **missing)
    .count();
    if may_ask && missing > 0 {
        asker.say("init-begin");
    }
    let county = match &given.partner {
        Some(_) => String::new(),
        None => asker.text(given.county.clone(), "--county", "init-county")?,
    };
    let is_municipality = official_key(&county).is_some_and(|ags| ags.is_municipality());
    let name = if is_municipality {
        Some(asker.text(given.name.clone(), "--name", "init-name")?)
    } else {
        given.name.clone()
    };
    // Mailboxes are stored in lowercase.
    let contact = asker
        .text(given.contact.clone(), "--contact", "init-contact")?
        .trim()
        .to_lowercase();
    let proxy = asker.proxy(given.proxy.clone(), missing > 0)?;
    let request = InitRequest {
        home,
        county,
        name,
        partner: given.partner.clone(),
        root_keys: given.root_keys.unwrap_or_default(),
        contact,
        sheet: given.sheet.clone(),
        language,
        network: given.network.clone(),
        proxy,
        dry_run: global.dry_run,
    };
    if may_ask && missing > 0 && !global.yes && !global.dry_run {
        if let Ok(county) = find_without_doubt(&request.county) {
            let told = args!["name" => county.full_name(), "land" => county.land(), "ags" => county.ags().to_string()];
            asker.tell("init-for", &told);
        }
        asker.confirm("init-plan")?;
    }
    Ok(request)
}

/// Asks for confirmation, defaulting to yes. In non-interactive use, fails with a hint to pass
/// `--yes`.
pub(super) fn confirm(
    process: &mut Process<'_>,
    global: &Global,
    language: Language,
    question: &str,
) -> Result<(), Failure> {
    let may_ask = !global.no_input && process.terminals.stdin;
    if !may_ask {
        return Err(Failure::new(ErrorCode::MissingInput)
            .with("flag", "--yes")
            .hint("flag"));
    }
    Asker {
        process,
        language,
        may_ask,
    }
    .confirm(question)
}

/// Like [`confirm`], but defaults to no, because signatures are public statements by the county.
pub(super) fn confirm_deliberately(
    process: &mut Process<'_>,
    global: &Global,
    language: Language,
    question: &str,
) -> Result<(), Failure> {
    let may_ask = !global.no_input && process.terminals.stdin;
    if !may_ask {
        return Err(Failure::new(ErrorCode::MissingInput)
            .with("flag", "--yes")
            .hint("flag"));
    }
    Asker {
        process,
        language,
        may_ask,
    }
    .confirm_deliberately(question)
}

/// Shows the data to be signed, then calls [`confirm_deliberately`].
pub(super) fn confirm_shown(
    process: &mut Process<'_>,
    global: &Global,
    language: Language,
    shown: &str,
    question: &str,
) -> Result<(), Failure> {
    // Print the plan even without a terminal, so that the caller sees what `--yes` would confirm.
    if (!global.no_input && process.terminals.stdin) || !(global.json || global.jsonl) {
        let _ = write!(process.stderr, "{shown}");
    }
    confirm_deliberately(process, global, language, question)
}

struct Asker<'p, 'a> {
    process: &'p mut Process<'a>,
    language: Language,
    may_ask: bool,
}

impl Asker<'_, '_> {
    fn text(
        &mut self,
        given: Option<String>,
        flag: &str,
        question: &str,
    ) -> Result<String, Failure> {
        if let Some(given) = given {
            return Ok(given);
        }
        if !self.may_ask {
            return Err(Failure::new(ErrorCode::MissingInput)
                .with("flag", flag)
                .hint("flag"));
        }
        for _ in 0..TRIES_MAX {
            self.prompt(question);
            let answer = self.line()?;
            if !answer.is_empty() {
                return Ok(answer);
            }
        }
        Err(Failure::new(ErrorCode::MissingInput)
            .with("flag", flag)
            .hint("flag"))
    }

    /// Returns the proxy setting. Since it has a default, the user is only prompted for it if other
    /// values need a prompt too.
    fn proxy(&mut self, given: Option<String>, asking: bool) -> Result<String, Failure> {
        match given {
            Some(given) => return Ok(given),
            None if !self.may_ask || !asking => return Ok("env".to_owned()),
            None => {}
        }
        self.prompt("init-proxy");
        let answer = self.line()?;
        Ok(if answer.is_empty() {
            "env".to_owned()
        } else {
            answer
        })
    }

    fn confirm(&mut self, question: &str) -> Result<(), Failure> {
        self.prompt(question);
        let answer = self.line()?.to_lowercase();
        match answer.as_str() {
            "" | "y" | "yes" | "j" | "ja" => Ok(()),
            _ => Err(Failure::new(ErrorCode::Declined)),
        }
    }

    fn confirm_deliberately(&mut self, question: &str) -> Result<(), Failure> {
        self.prompt(question);
        match self.line()?.to_lowercase().as_str() {
            "y" | "yes" | "j" | "ja" => Ok(()),
            _ => Err(Failure::new(ErrorCode::Declined)),
        }
    }

    fn tell(&mut self, key: &str, told: &Args) {
        let text = self.fitted(&self.language.text(key, told));
        let _ = writeln!(self.process.stderr, "{text}");
    }

    fn say(&mut self, key: &str) {
        self.tell(key, &Args::default());
    }

    fn fitted(&self, text: &str) -> String {
        fit::lines(text, style::widths(self.process, false).stderr)
    }

    fn prompt(&mut self, key: &str) {
        let question = self.language.say(key);
        self.ask(&question);
    }

    fn ask(&mut self, question: &str) {
        let text = self.language.text("prompt", &args!["text" => question]);
        let text = self.fitted(&text);
        let _ = write!(self.process.stderr, "{text} ").and_then(|()| self.process.stderr.flush());
    }

    fn line(&mut self) -> Result<String, Failure> {
        let mut line = String::new();
        match self.process.stdin.read_line(&mut line) {
            Ok(0) => Err(Failure::new(ErrorCode::Declined)),
            Ok(_) => Ok(terminal::line(line.trim())),
            Err(error) => Err(Failure::internal(format!("reading an answer: {error}"))),
        }
    }
}
