//! Command-line grammar.
//!
//! Help texts live under `locales/`, in German and English; a test checks both against this
//! grammar. Flags may come before or after the command.

mod carrying;
mod network;
mod reading;
mod values;
mod writing;

pub(super) use carrying::{
    BackupAction, BackupArgs, DcatArgs, ExportAction, ExportArgs, ImportArgs, ProofArgs, VerifyArgs,
};
pub(super) use network::{
    CharterAction, CharterArgs, PeersAction, PeersArgs, PendingAction, PendingArgs, ProposeArgs,
    PublisherAction, PublisherArgs, TrustArgs, VouchArgs,
};
pub(super) use reading::{
    AdoptersArgs, AdoptionsArgs, CompareArgs, InboxAction, InboxArgs, PaperArgs, SearchArgs,
    ShowArgs, WatchArgs,
};
pub(super) use writing::{AdoptArgs, DraftAction, DraftArgs, PublishArgs, WithdrawArgs};

use std::path::PathBuf;

use clap::error::ContextKind;
use clap::{ArgAction, Args, Parser, Subcommand, ValueEnum};
use kreisnetz_admin::init::RootKeys;
use kreisnetz_api::i18n::Language;
use kreisnetz_entries::text::slug_of;
use kreisnetz_home::config::Span;

use crate::render::monitoring::Monitor;

/// Parsed command line.
///
/// German command aliases are lowercase and spell umlauts as `ae`, `oe` and `ue`; see
/// [`Call::read`].
#[derive(Debug, Parser)]
#[command(
    name = "kreisnetz",
    disable_help_flag = true,
    disable_help_subcommand = true,
    disable_version_flag = true
)]
pub(super) struct Call {
    #[command(flatten)]
    pub(super) global: Global,
    #[command(subcommand)]
    pub(super) command: Command,
}

impl Call {
    /// Parses the arguments, excluding the program name. Command names may contain capitals and
    /// umlauts, as in `Veröffentlichen`.
    pub(super) fn read(words: &[String]) -> Result<Self, clap::Error> {
        let program = std::iter::once("kreisnetz");
        Self::try_parse_from(program.chain(words.iter().map(String::as_str))).or_else(|error| {
            let unknown = error
                .get(ContextKind::InvalidSubcommand)
                .map(ToString::to_string);
            let place = words
                .iter()
                .position(|word| Some(word) == unknown.as_ref() && slug_of(word) != *word);
            let Some(place) = place else {
                return Err(error);
            };
            let mut words = words.to_vec();
            words[place] = slug_of(&words[place]);
            Self::read(&words)
        })
    }
}

/// Flags accepted by every command.
#[derive(Args, Debug)]
pub(super) struct Global {
    #[arg(long, global = true, value_name = "DIR")]
    pub(super) home: Option<PathBuf>,
    #[arg(long, global = true)]
    pub(super) json: bool,
    #[arg(long, global = true, conflicts_with = "json")]
    pub(super) jsonl: bool,
    #[arg(long, global = true, value_name = "a,b.c", value_delimiter = ',')]
    pub(super) fields: Vec<String>,
    #[arg(long, global = true, value_name = "de|en")]
    pub(super) lang: Option<Language>,
    #[arg(short, long, global = true)]
    pub(super) quiet: bool,
    #[arg(short = 'n', long, global = true)]
    pub(super) dry_run: bool,
    #[arg(short, long, global = true)]
    pub(super) yes: bool,
    #[arg(long, global = true)]
    pub(super) no_input: bool,
    #[arg(long, global = true, value_name = "30s", value_parser = timeout)]
    pub(super) timeout: Option<Span>,
    #[arg(long, global = true, value_name = "WHEN")]
    pub(super) color: Option<Color>,
}

/// When to colour the output.
#[derive(Clone, Copy, Debug, Eq, PartialEq, ValueEnum)]
pub(super) enum Color {
    Auto,
    Always,
    Never,
}

#[derive(Debug, Subcommand)]
#[command(disable_help_subcommand = true)]
pub(super) enum Command {
    #[command(alias = "einrichten")]
    Init(InitArgs),
    #[command(alias = "starten")]
    Run(RunArgs),
    Status(StatusArgs),
    #[command(alias = "diagnose")]
    Doctor(DoctorArgs),
    #[command(aliases = ["veroeffentlichen", "veroeffentliche"])]
    Publish(PublishArgs),
    #[command(alias = "zurueckziehen")]
    Withdraw(WithdrawArgs),
    #[command(alias = "bestaetigen")]
    Acknowledge,
    #[command(aliases = ["entwurf", "entwuerfe"])]
    Draft(DraftArgs),
    #[command(aliases = ["suche", "suchen", "finden"])]
    Search(SearchArgs),
    #[command(aliases = ["zeige", "zeigen", "anzeigen"])]
    Show(ShowArgs),
    #[command(alias = "nachnutzen")]
    Adopt(AdoptArgs),
    #[command(alias = "nachnutzungen")]
    Adoptions(AdoptionsArgs),
    #[command(alias = "nachnutzer")]
    Adopters(AdoptersArgs),
    #[command(aliases = ["vergleiche", "vergleichen", "vergleich"])]
    Compare(CompareArgs),
    #[command(alias = "vorlage")]
    Paper(PaperArgs),
    #[command(alias = "posteingang")]
    Inbox(InboxArgs),
    #[command(alias = "beobachten")]
    Watch(WatchArgs),
    #[command(alias = "anbieter")]
    Publisher(PublisherArgs),
    #[command(alias = "satzung")]
    Charter(CharterArgs),
    #[command(alias = "buergen")]
    Vouch(VouchArgs),
    #[command(alias = "aufnahme")]
    Pending(PendingArgs),
    #[command(alias = "vertrauen")]
    Trust(TrustArgs),
    #[command(alias = "wiederherstellen")]
    Recover(RecoverArgs),
    #[command(alias = "nachweis")]
    Proof(ProofArgs),
    #[command(alias = "pruefen")]
    Verify(VerifyArgs),
    #[command(alias = "verbindungen")]
    Peers(PeersArgs),
    #[command(alias = "exportieren")]
    Export(ExportArgs),
    #[command(alias = "importieren")]
    Import(ImportArgs),
    #[command(alias = "sicherung")]
    Backup(BackupArgs),
    #[command(alias = "umstellen")]
    Migrate(MigrateArgs),
    #[command(alias = "einstellungen")]
    Config(ConfigArgs),
    #[command(alias = "seite")]
    Web(WebArgs),
    Version,
    Completions(CompletionsArgs),
    Man(ManArgs),
    #[command(alias = "hilfe")]
    Help(HelpArgs),
}

#[derive(Args, Debug)]
pub(super) struct InitArgs {
    #[arg(long, value_name = "X")]
    pub(super) county: Option<String>,
    #[arg(long, value_name = "NAME")]
    pub(super) name: Option<String>,
    #[arg(long, value_name = "NAME", conflicts_with_all = ["county", "name"])]
    pub(super) partner: Option<String>,
    #[arg(long, value_name = "MAIL")]
    pub(super) contact: Option<String>,
    #[arg(long, value_name = "FILE")]
    pub(super) sheet: Option<PathBuf>,
    #[arg(long, value_name = "2/3")]
    pub(super) root_keys: Option<RootKeys>,
    #[arg(long, value_name = "FILE")]
    pub(super) network: Option<PathBuf>,
    #[arg(long, value_name = "env|none|URL")]
    pub(super) proxy: Option<String>,
}

#[derive(Args, Debug)]
pub(super) struct RecoverArgs {
    #[arg(long, value_name = "FILE")]
    pub(super) sheet: Vec<PathBuf>,
    #[arg(long, value_name = "FILE")]
    pub(super) from: Option<PathBuf>,
    #[arg(long, value_name = "SLUG", value_delimiter = ',')]
    pub(super) drop: Vec<String>,
    #[arg(long, value_name = "SLUG", value_delimiter = ',')]
    pub(super) keep: Vec<String>,
    #[arg(long, value_name = "FILE")]
    pub(super) network: Option<PathBuf>,
    #[arg(long)]
    pub(super) offline: bool,
    #[arg(long)]
    pub(super) retire: bool,
}

#[derive(Args, Debug)]
pub(super) struct RunArgs {
    #[arg(short, long, action = ArgAction::Count, conflicts_with = "quiet")]
    pub(super) verbose: u8,
}

#[derive(Args, Debug)]
pub(super) struct StatusArgs {
    #[arg(long)]
    pub(super) wait: bool,
    #[arg(long, value_name = "text|checkmk|nagios")]
    pub(super) format: Option<StatusFormat>,
}

#[derive(Args, Debug)]
pub(super) struct MigrateArgs {
    #[arg(long)]
    pub(super) undo: bool,
}

#[derive(Args, Debug)]
pub(super) struct WebArgs {
    #[arg(long)]
    pub(super) open: bool,
}

#[derive(Args, Debug)]
pub(super) struct DoctorArgs {
    #[arg(value_name = "ADDRESS|FILE")]
    pub(super) targets: Vec<String>,
    #[arg(long)]
    pub(super) pre: bool,
    #[arg(long, value_name = "FILE", num_args = 0..=1, default_missing_value = "kreisnetz-report.txt")]
    pub(super) report: Option<PathBuf>,
}

#[derive(Clone, Copy, Debug, Eq, PartialEq, ValueEnum)]
pub(super) enum StatusFormat {
    Text,
    Checkmk,
    Nagios,
}

impl Command {
    /// Returns the monitoring system selected by `status --format`, if any.
    pub(super) const fn monitor(&self) -> Option<Monitor> {
        match self {
            Self::Status(given) => given.monitor(),
            _ => None,
        }
    }
}

impl StatusArgs {
    pub(super) const fn monitor(&self) -> Option<Monitor> {
        match self.format {
            Some(StatusFormat::Checkmk) => Some(Monitor::Checkmk),
            Some(StatusFormat::Nagios) => Some(Monitor::Nagios),
            Some(StatusFormat::Text) | None => None,
        }
    }
}

#[derive(Args, Debug)]
pub(super) struct ConfigArgs {
    #[command(subcommand)]
    pub(super) action: Option<ConfigAction>,
}

impl ConfigArgs {
    /// Returns whether this changes the system-wide settings, which are owned by root.
    pub(super) const fn is_for_machine(&self) -> bool {
        matches!(self.action, Some(ConfigAction::Set { system: true, .. }))
    }
}

#[derive(Debug, Subcommand)]
#[command(disable_help_subcommand = true)]
pub(super) enum ConfigAction {
    #[command(aliases = ["zeige", "zeigen", "anzeigen"])]
    Show {
        #[arg(long)]
        origin: bool,
    },
    Get {
        #[arg(value_name = "KEY")]
        key: String,
    },
    #[command(alias = "setzen")]
    Set {
        #[arg(value_name = "KEY")]
        key: String,
        #[arg(value_name = "VALUE", allow_hyphen_values = true)]
        value: String,
        #[arg(long)]
        system: bool,
    },
    #[command(alias = "pruefen")]
    Check,
    Schema,
    Path,
}

#[derive(Args, Debug)]
pub(super) struct CompletionsArgs {
    #[arg(value_name = "SHELL")]
    pub(super) shell: Shell,
}

#[derive(Clone, Copy, Debug, Eq, PartialEq, ValueEnum)]
pub(super) enum Shell {
    Bash,
    Zsh,
    Fish,
}

#[derive(Args, Debug)]
pub(super) struct ManArgs {
    #[arg(long, value_name = "DIR")]
    pub(super) to: Option<PathBuf>,
}

#[derive(Args, Debug)]
pub(super) struct HelpArgs {
    #[arg(value_name = "TOPIC")]
    pub(super) topic: Vec<String>,
}

/// Returns the command-line spelling of `value`.
pub(super) fn word(value: impl ValueEnum) -> String {
    value
        .to_possible_value()
        .map_or_else(String::new, |value| value.get_name().to_owned())
}

fn timeout(text: &str) -> Result<Span, kreisnetz_home::config::UnitError> {
    if text == "0" {
        "0s".parse()
    } else {
        text.parse()
    }
}
