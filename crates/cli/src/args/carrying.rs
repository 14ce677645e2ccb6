//! Arguments of the commands that write or read files: proofs, bundles, exports and backups.

use std::path::PathBuf;

use clap::{Args, Subcommand};

use super::SearchArgs;

#[derive(Args, Debug)]
pub(crate) struct ProofArgs {
    #[arg(value_name = "REF")]
    pub(crate) reference: String,
    #[arg(short = 'o', long, value_name = "FILE")]
    pub(crate) output: Option<PathBuf>,
}

#[derive(Args, Debug)]
pub(crate) struct VerifyArgs {
    #[arg(value_name = "FILE", required = true)]
    pub(crate) files: Vec<PathBuf>,
    #[arg(long, value_name = "\"4821 …\"")]
    pub(crate) digits: Option<String>,
}

#[derive(Args, Debug)]
pub(crate) struct BackupArgs {
    #[command(subcommand)]
    pub(crate) action: Option<BackupAction>,
}

#[derive(Debug, Subcommand)]
#[command(disable_help_subcommand = true)]
pub(crate) enum BackupAction {
    #[command(alias = "liste")]
    List {
        #[arg(value_name = "DIR")]
        dir: Option<PathBuf>,
    },
    #[command(alias = "anlegen")]
    Create {
        #[arg(value_name = "DIR")]
        dir: Option<PathBuf>,
    },
    #[command(alias = "pruefen")]
    Verify {
        #[arg(value_name = "FILE")]
        file: Option<PathBuf>,
    },
    #[command(alias = "zurueckspielen")]
    Restore {
        #[arg(value_name = "FILE")]
        file: PathBuf,
        #[arg(long)]
        replace: bool,
        #[arg(long)]
        unsigned: bool,
    },
}

#[derive(Args, Debug)]
pub(crate) struct ExportArgs {
    #[command(subcommand)]
    pub(crate) action: ExportAction,
}

#[derive(Debug, Subcommand)]
#[command(disable_help_subcommand = true)]
pub(crate) enum ExportAction {
    Bundle {
        #[arg(long, value_name = "COUNTY", value_delimiter = ',')]
        publisher: Vec<String>,
        #[arg(long, value_name = "DAY")]
        before_erasure: Option<String>,
        #[arg(short = 'o', value_name = "FILE")]
        file: PathBuf,
    },
    Dcat(DcatArgs),
    Publiccode {
        #[arg(value_name = "REF")]
        reference: String,
        #[arg(long)]
        native: bool,
        #[arg(short = 'o', value_name = "FILE")]
        file: Option<PathBuf>,
    },
    Csv(SearchArgs),
}

#[derive(Args, Debug)]
pub(crate) struct DcatArgs {
    #[arg(long, value_name = "ttl|jsonld|rdfxml")]
    pub(crate) format: Option<String>,
    #[arg(long, value_name = "de3|cpsv|adms|full")]
    pub(crate) profile: Option<String>,
    #[arg(long, value_name = "COUNTY", value_delimiter = ',')]
    pub(crate) publisher: Vec<String>,
    #[arg(long, conflicts_with = "publisher")]
    pub(crate) all: bool,
    #[arg(long, value_delimiter = ',')]
    pub(crate) kind: Vec<String>,
    #[arg(long, value_name = "REF")]
    pub(crate) programme: Option<String>,
    #[arg(short = 'o', value_name = "FILE")]
    pub(crate) file: Option<PathBuf>,
}

#[derive(Args, Debug)]
pub(crate) struct ImportArgs {
    #[arg(value_name = "FILE")]
    pub(crate) file: PathBuf,
    #[arg(long)]
    pub(crate) check: bool,
}
