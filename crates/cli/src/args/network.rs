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
pub(crate) struct CharterArgs {
    #[command(subcommand)]
    pub(crate) action: Option<CharterAction>,
}

#[derive(Debug, Subcommand)]
#[command(disable_help_subcommand = true)]
pub(crate) enum CharterAction {
    #[command(aliases = ["zeige", "zeigen", "anzeigen"])]
    Show {
        #[arg(value_name = "FILE")]
        file: Option<PathBuf>,
        #[arg(short = 'o', value_name = "FILE", conflicts_with = "file")]
        output: Option<PathBuf>,
    },
    #[command(alias = "vorschlagen")]
    Propose(Box<ProposeArgs>),
    #[command(aliases = ["unterzeichnen", "signieren"])]
    Sign {
        #[arg(value_name = "FILE")]
        file: PathBuf,
        #[arg(long, value_name = "FILE")]
        sheet: Vec<PathBuf>,
    },
    #[command(alias = "uebernehmen")]
    Take {
        #[arg(value_name = "FILE")]
        file: PathBuf,
        #[arg(long)]
        without_majority: bool,
    },
}

#[derive(Args, Debug)]
pub(crate) struct ProposeArgs {
    #[arg(short = 'o', value_name = "FILE")]
    pub(crate) output: PathBuf,
    #[arg(long, value_name = "COUNTY|FILE", num_args = 1..)]
    pub(crate) trustee: Vec<String>,
    #[arg(long, value_name = "COUNTY")]
    pub(crate) remove_trustee: Vec<String>,
    #[arg(long, value_name = "COUNTY")]
    pub(crate) drop: Vec<String>,
    #[arg(long, value_name = "COUNTY=ADDR")]
    pub(crate) address: Vec<String>,
    #[arg(long, value_name = "COUNTY|REF")]
    pub(crate) block: Vec<String>,
    #[arg(long, value_name = "COUNTY")]
    pub(crate) unblock: Vec<String>,
    #[arg(long, value_name = "FILE")]
    pub(crate) merge: Option<PathBuf>,
    #[arg(long, value_name = "NAME")]
    pub(crate) name: Option<String>,
}

#[derive(Args, Debug)]
pub(crate) struct VouchArgs {
    #[arg(value_name = "COUNTY")]
    pub(crate) county: Option<String>,
    #[arg(long, value_name = "phone,letter,meeting", value_delimiter = ',')]
    pub(crate) method: Vec<String>,
    #[arg(long, value_name = "SEQ", value_parser = expected)]
    pub(crate) expect: Option<Expected>,
    #[arg(long, requires = "county", conflicts_with = "method")]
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
