//! Arguments of the commands that change the local catalog: drafts, publishing and adoption.

use std::path::PathBuf;

use clap::{Args, Subcommand};
use kreisnetz_api::Expected;
use kreisnetz_entries::vocabulary::{ENDED_REASON, OPERATING_MODEL, STAGE};

use super::values::{Choice, expected, number};

#[derive(Args, Debug)]
pub(crate) struct PublishArgs {
    #[arg(value_name = "SLUG")]
    pub(crate) slugs: Vec<String>,
    #[arg(long, value_name = "SEQ", value_parser = expected)]
    pub(crate) expect: Option<Expected>,
    #[arg(long, value_name = "N", value_parser = number)]
    pub(crate) wait: Option<u64>,
    #[arg(long, value_name = "COUNTY")]
    pub(crate) from: Option<String>,
    #[arg(long, conflicts_with_all = ["from", "slugs"])]
    pub(crate) confirm: bool,
    /// Identifies the plan that the user confirmed; see
    /// [`PublishRequest::shown`](kreisnetz_api::PublishRequest::shown).
    #[arg(skip)]
    pub(crate) shown: Option<String>,
}

#[derive(Args, Debug)]
pub(crate) struct WithdrawArgs {
    #[arg(value_name = "SLUG", required_unless_present = "source")]
    pub(crate) slug: Option<String>,
    #[arg(long, value_name = "NAME", conflicts_with = "slug")]
    pub(crate) source: Option<String>,
    #[arg(long, value_name = "CODE")]
    pub(crate) reason: Option<String>,
    /// Digest of the plan that the user confirmed.
    #[arg(skip)]
    pub(crate) shown: Option<String>,
    #[arg(long, value_name = "SEQ", value_parser = expected)]
    pub(crate) expect: Option<Expected>,
}

#[derive(Args, Debug)]
pub(crate) struct DraftArgs {
    #[command(subcommand)]
    pub(crate) action: Option<DraftAction>,
}

#[derive(Debug, Subcommand)]
#[command(disable_help_subcommand = true)]
pub(crate) enum DraftAction {
    #[command(alias = "liste")]
    List,
    #[command(aliases = ["neu", "anlegen"])]
    New {
        #[arg(value_name = "KIND")]
        kind: String,
        #[arg(value_name = "SLUG")]
        slug: String,
        #[arg(long, alias = "titel", value_name = "WORDS")]
        title: Option<String>,
        #[arg(long, value_delimiter = ',')]
        topic: Vec<String>,
    },
    #[command(alias = "pruefen")]
    Lint {
        #[arg(value_name = "PATH")]
        paths: Vec<PathBuf>,
    },
    Import {
        #[arg(value_name = "FILE")]
        file: PathBuf,
        #[arg(long, value_name = "NAME")]
        source: Option<String>,
    },
    #[command(alias = "uebernehmen")]
    Take {
        #[arg(value_name = "SLUG")]
        slug: String,
        #[arg(long = "as", alias = "als", value_name = "NAME")]
        name: Option<String>,
    },
    #[command(alias = "verwerfen")]
    Discard {
        #[arg(value_name = "SLUG")]
        slug: String,
    },
}

#[derive(Args, Debug)]
pub(crate) struct AdoptArgs {
    #[arg(value_name = "REF")]
    pub(crate) reference: String,
    #[arg(long, value_parser = Choice(&STAGE))]
    pub(crate) stage: Option<String>,
    #[arg(long, value_name = "M", value_parser = Choice(&OPERATING_MODEL))]
    pub(crate) operating_model: Option<String>,
    #[arg(long, value_name = "CODE", value_parser = Choice(&ENDED_REASON))]
    pub(crate) ended_reason: Option<String>,
    #[arg(long, value_name = "T")]
    pub(crate) note: Option<String>,
    #[arg(long, value_name = "EUR")]
    pub(crate) cost_once: Option<String>,
    #[arg(long, value_name = "EUR")]
    pub(crate) cost_year: Option<String>,
    #[arg(long, value_name = "N", value_parser = number)]
    pub(crate) effort_days: Option<u64>,
    #[arg(long, value_name = "DIR")]
    pub(crate) to: Option<PathBuf>,
    #[arg(long, conflicts_with = "to")]
    pub(crate) no_files: bool,
    #[arg(long)]
    pub(crate) update: bool,
    #[arg(long)]
    pub(crate) despite_recall: bool,
    /// Identifies the plan that the user confirmed; see
    /// [`AdoptRequest::shown`](kreisnetz_api::AdoptRequest::shown).
    #[arg(skip)]
    pub(crate) shown: Option<String>,
}
