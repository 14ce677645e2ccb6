//! Arguments of the commands that search and show entries.

use std::path::PathBuf;

use clap::{Args, Subcommand, ValueEnum};
use kreisnetz_entries::vocabulary::STAGE;

use super::values::{Choice, number};

#[derive(Args, Debug)]
pub(crate) struct SearchArgs {
    #[arg(value_name = "WORD")]
    pub(crate) words: Vec<String>,
    #[arg(long, value_delimiter = ',')]
    pub(crate) kind: Vec<String>,
    #[arg(long, value_delimiter = ',')]
    pub(crate) topic: Vec<String>,
    #[arg(long, value_delimiter = ',')]
    pub(crate) land: Vec<String>,
    #[arg(long, value_delimiter = ',')]
    pub(crate) licence: Vec<String>,
    #[arg(long, value_delimiter = ',')]
    pub(crate) publisher: Vec<String>,
    #[arg(long)]
    pub(crate) adopted_by: Option<String>,
    #[arg(long, value_name = "N", value_parser = number)]
    pub(crate) min_adopters: Option<u64>,
    #[arg(long, value_delimiter = ',', ignore_case = true)]
    pub(crate) has: Vec<Has>,
    #[arg(long = "where", value_name = "FACET=VALUE")]
    pub(crate) facet: Vec<String>,
    #[arg(long, value_name = "1y")]
    pub(crate) since: Option<String>,
    #[arg(long)]
    pub(crate) all: bool,
    #[arg(long, ignore_case = true)]
    pub(crate) sort: Option<Sort>,
    #[arg(long, value_name = "20", value_parser = clap::value_parser!(u64).range(1..=1000))]
    pub(crate) limit: Option<u64>,
    #[arg(long, value_name = "0", value_parser = number)]
    pub(crate) offset: Option<u64>,
    #[arg(long)]
    pub(crate) fail_empty: bool,
    #[arg(short = 'o', value_name = "FILE")]
    pub(crate) file: Option<PathBuf>,
}

#[derive(Clone, Copy, Debug, Eq, PartialEq, ValueEnum)]
pub(crate) enum Has {
    #[value(alias = "dateien")]
    Files,
    #[value(alias = "kosten")]
    Cost,
    Evaluation,
}

#[derive(Clone, Copy, Debug, Eq, PartialEq, ValueEnum)]
pub(crate) enum Sort {
    #[value(alias = "relevanz")]
    Relevance,
    #[value(alias = "neueste")]
    Fresh,
    #[value(alias = "nachnutzer")]
    Adopters,
    #[value(alias = "ähnlich")]
    Similar,
}

#[derive(Args, Debug)]
pub(crate) struct ShowArgs {
    #[arg(value_name = "REF")]
    pub(crate) reference: String,
    #[arg(long, conflicts_with_all = ["diff", "file"])]
    pub(crate) all: bool,
    #[arg(long)]
    pub(crate) files: bool,
    #[arg(long)]
    pub(crate) versions: bool,
    #[arg(long)]
    pub(crate) diff: bool,
    #[arg(long, value_name = "PATH", conflicts_with_all = ["files", "versions", "diff"])]
    pub(crate) file: Option<String>,
    #[arg(short = 'o', value_name = "FILE")]
    pub(crate) output: Option<PathBuf>,
}

#[derive(Args, Debug)]
pub(crate) struct CompareArgs {
    #[arg(value_name = "REF", required = true)]
    pub(crate) references: Vec<String>,
    #[arg(long)]
    pub(crate) only_diff: bool,
    #[arg(long)]
    pub(crate) all: bool,
    #[arg(long, conflicts_with_all = ["json", "jsonl"])]
    pub(crate) csv: bool,
    #[arg(short = 'o', value_name = "FILE", conflicts_with = "csv")]
    pub(crate) file: Option<PathBuf>,
}

#[derive(Args, Debug)]
pub(crate) struct PaperArgs {
    #[arg(value_name = "REF", required = true)]
    pub(crate) references: Vec<String>,
    #[arg(short = 'o', value_name = "FILE")]
    pub(crate) file: Option<PathBuf>,
}

#[derive(Args, Debug)]
pub(crate) struct InboxArgs {
    #[command(subcommand)]
    pub(crate) action: Option<InboxAction>,
}

#[derive(Debug, Subcommand)]
#[command(disable_help_subcommand = true)]
pub(crate) enum InboxAction {
    #[command(alias = "liste")]
    List,
    #[command(alias = "gelesen")]
    Read {
        #[arg(value_name = "ID")]
        id: String,
    },
    Clear,
}

#[derive(Args, Debug)]
pub(crate) struct WatchArgs {
    #[arg(long = "ref", value_name = "REF")]
    pub(crate) reference: Option<String>,
    #[arg(long, value_delimiter = ',')]
    pub(crate) publisher: Vec<String>,
    #[arg(long, value_delimiter = ',')]
    pub(crate) kind: Vec<String>,
    #[arg(long)]
    pub(crate) mine: bool,
    #[arg(long, value_name = "SEQ", value_parser = number)]
    pub(crate) since: Option<u64>,
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..))]
    pub(crate) count: Option<u64>,
}

#[derive(Args, Debug)]
pub(crate) struct AdoptionsArgs {
    #[arg(long)]
    pub(crate) newer: bool,
    #[arg(long, value_parser = Choice(&STAGE))]
    pub(crate) stage: Option<String>,
    #[arg(short = 'o', value_name = "FILE")]
    pub(crate) file: Option<PathBuf>,
}

#[derive(Args, Debug)]
pub(crate) struct AdoptersArgs {
    #[arg(value_name = "REF")]
    pub(crate) reference: String,
    #[arg(long)]
    pub(crate) all: bool,
    #[arg(short = 'o', value_name = "FILE")]
    pub(crate) file: Option<PathBuf>,
}
