//! Arguments of the commands about members and connections.

use std::path::PathBuf;

use clap::{Args, Subcommand};
use kreisnetz_api::Expected;

use super::values::expected;

#[derive(Args, Debug)]
pub(crate) struct PublisherArgs {
    #[command(subcommand)]
    pub(crate) action: PublisherAction,
}

#[derive(Debug, Subcommand)]
#[command(disable_help_subcommand = true)]
pub(crate) enum PublisherAction {
    #[command(aliases = ["zeige", "zeigen", "anzeigen"])]
    Show {
        #[arg(value_name = "COUNTY")]
        county: String,
    },
}

#[derive(Args, Debug)]
pub(crate) struct NetworkArgs {
    #[command(subcommand)]
    pub(crate) action: Option<NetworkAction>,
}

#[derive(Debug, Subcommand)]
#[command(disable_help_subcommand = true)]
pub(crate) enum NetworkAction {
    #[command(aliases = ["zeige", "zeigen", "anzeigen"])]
    Show {
        #[arg(value_name = "FILE")]
        file: Option<PathBuf>,
    },
    #[command(aliases = ["neu", "anlegen"])]
    New {
        #[arg(value_name = "NAME")]
        name: String,
        #[arg(short = 'o', value_name = "FILE")]
        output: PathBuf,
    },
    Found {
        #[arg(value_name = "FILE")]
        file: PathBuf,
        #[arg(value_name = "IDENTITY", required = true)]
        identities: Vec<PathBuf>,
        #[arg(long, value_name = "COUNTY=ADDR")]
        address: Vec<String>,
        #[arg(short = 'o', value_name = "FILE")]
        output: PathBuf,
    },
    Take {
        #[arg(value_name = "FILE")]
        file: PathBuf,
    },
}

#[derive(Args, Debug)]
pub(crate) struct VouchArgs {
    #[arg(value_name = "COUNTY")]
    pub(crate) county: Option<String>,
    #[arg(long, value_name = "phone,letter,meeting", value_delimiter = ',')]
    pub(crate) method: Vec<String>,
    #[arg(long, value_name = "24", value_parser = clap::value_parser!(u64).range(1..=24))]
    pub(crate) months: Option<u64>,
    #[arg(long, value_name = "SEQ", value_parser = expected)]
    pub(crate) expect: Option<Expected>,
    #[arg(long, requires = "county", conflicts_with_all = ["method", "months"])]
    pub(crate) withdraw: bool,
}

#[derive(Args, Debug)]
pub(crate) struct PendingArgs {
    #[arg(long)]
    pub(crate) all: bool,
    #[command(subcommand)]
    pub(crate) action: Option<PendingAction>,
}

#[derive(Debug, Subcommand)]
#[command(disable_help_subcommand = true)]
pub(crate) enum PendingAction {
    #[command(alias = "liste")]
    List,
    Accept {
        #[arg(value_name = "COUNTY")]
        county: String,
    },
    Ignore {
        #[arg(value_name = "COUNTY")]
        county: String,
    },
    Later {
        #[arg(value_name = "COUNTY")]
        county: String,
    },
}

#[derive(Args, Debug)]
pub(crate) struct TrustArgs {
    #[arg(value_name = "COUNTY")]
    pub(crate) county: String,
    #[arg(long, conflicts_with_all = ["allow", "block", "forget"])]
    pub(crate) confirm: bool,
    #[arg(long, conflicts_with_all = ["block", "forget"])]
    pub(crate) allow: bool,
    #[arg(long, conflicts_with = "forget")]
    pub(crate) block: bool,
    #[arg(long)]
    pub(crate) forget: bool,
}

#[derive(Args, Debug)]
pub(crate) struct PeersArgs {
    #[command(subcommand)]
    pub(crate) action: Option<PeersAction>,
}

#[derive(Debug, Subcommand)]
#[command(disable_help_subcommand = true)]
pub(crate) enum PeersAction {
    #[command(alias = "liste")]
    List,
    Dial {
        #[arg(value_name = "ADDR")]
        address: String,
    },
}
