//! Arguments of `key`.

use std::path::PathBuf;

use clap::{Args, Subcommand};

use super::values::{CLAIM, Choice, REVOCATION, SUCCESSION, number};

#[derive(Args, Debug)]
pub(crate) struct KeyArgs {
    #[command(subcommand)]
    pub(crate) action: Option<KeyAction>,
}

#[derive(Debug, Subcommand)]
#[command(disable_help_subcommand = true)]
pub(crate) enum KeyAction {
    #[command(aliases = ["zeige", "zeigen", "anzeigen"])]
    Show,
    Delegate(DelegateArgs),
    Revoke(RevokeArgs),
    Rotate(RotateArgs),
    Recover(RecoverArgs),
    Succeed(SucceedArgs),
    Drill,
}

/// The arguments for signing an event at once or step by step in a file.
#[derive(Args, Debug)]
pub(crate) struct CeremonyArgs {
    #[arg(long, value_name = "DIR")]
    pub(crate) root_dir: Vec<PathBuf>,
    #[arg(long, value_name = "FILE")]
    pub(crate) passphrase_file: Vec<PathBuf>,
    #[arg(long, value_name = "FILE", conflicts_with_all = ["sign", "apply"])]
    pub(crate) to: Option<PathBuf>,
    #[arg(long, value_name = "FILE", conflicts_with = "apply")]
    pub(crate) sign: Option<PathBuf>,
    #[arg(long, value_name = "FILE", conflicts_with = "root_dir")]
    pub(crate) apply: Option<PathBuf>,
}

#[derive(Args, Debug)]
pub(crate) struct RevokeArgs {
    #[command(flatten)]
    pub(crate) ceremony: CeremonyArgs,
    #[arg(long, value_name = "\"4821 …\"", conflicts_with_all = ["sign", "apply"])]
    pub(crate) key: Option<String>,
    #[arg(long, value_name = "SEQ", value_parser = number, conflicts_with_all = ["sign", "apply"])]
    pub(crate) last_good: Option<u64>,
    #[arg(long, conflicts_with_all = ["last_good", "sign", "apply"])]
    pub(crate) nothing_stands: bool,
    #[arg(long, value_parser = Choice(&REVOCATION), conflicts_with_all = ["sign", "apply"])]
    pub(crate) reason: Option<String>,
}

#[derive(Args, Debug)]
pub(crate) struct RotateArgs {
    #[command(flatten)]
    pub(crate) ceremony: CeremonyArgs,
    #[arg(long, value_name = "DIR", conflicts_with_all = ["sign", "apply"])]
    pub(crate) next_dir: Option<PathBuf>,
    #[arg(long, value_name = "DIR", conflicts_with_all = ["sign", "apply"])]
    pub(crate) passphrase_dir: Option<PathBuf>,
    #[arg(long, value_name = "COUNTY", conflicts_with_all = ["sign", "apply"])]
    pub(crate) guardian: Vec<String>,
    #[arg(long, conflicts_with_all = ["guardian", "sign", "apply"])]
    pub(crate) no_guardians: bool,
    #[arg(long, value_name = "SEQ", value_parser = number, conflicts_with_all = ["sign", "apply"])]
    pub(crate) close: Option<u64>,
}

#[derive(Args, Debug)]
pub(crate) struct RecoverArgs {
    #[command(flatten)]
    pub(crate) ceremony: CeremonyArgs,
    #[arg(long, value_parser = Choice(&CLAIM), conflicts_with_all = ["sign", "apply", "consent", "veto", "complete"])]
    pub(crate) claim: Option<String>,
    #[arg(
        long,
        value_name = "DIR",
        requires = "claim",
        conflicts_with = "officer"
    )]
    pub(crate) new_dir: Option<PathBuf>,
    #[arg(long, value_name = "DIR", requires = "claim")]
    pub(crate) officer: Vec<PathBuf>,
    #[arg(long, value_name = "DIR", requires = "claim")]
    pub(crate) next_dir: Option<PathBuf>,
    #[arg(long, value_name = "DIR", requires = "claim")]
    pub(crate) passphrase_dir: Option<PathBuf>,
    #[arg(long, value_name = "COUNTY", value_delimiter = ',', requires = "claim")]
    pub(crate) guardian: Vec<String>,
    #[arg(long, value_name = "FILE", conflicts_with_all = ["root_dir", "to", "sign", "apply", "veto", "complete"])]
    pub(crate) consent: Option<PathBuf>,
    #[arg(long, conflicts_with_all = ["to", "sign", "apply", "complete"])]
    pub(crate) veto: bool,
    #[arg(long, conflicts_with_all = ["sign", "apply"])]
    pub(crate) complete: bool,
    #[arg(long, value_name = "SEQ", value_parser = number, requires = "complete")]
    pub(crate) close: Option<u64>,
}

#[derive(Args, Debug)]
pub(crate) struct SucceedArgs {
    #[command(flatten)]
    pub(crate) ceremony: CeremonyArgs,
    #[arg(long, value_name = "COUNTY", value_delimiter = ',', conflicts_with_all = ["sign", "apply"])]
    pub(crate) successor: Vec<String>,
    #[arg(long, value_parser = Choice(&SUCCESSION), conflicts_with_all = ["sign", "apply"])]
    pub(crate) reason: Option<String>,
    #[arg(long, value_name = "2027-01-01", conflicts_with_all = ["sign", "apply"])]
    pub(crate) effective: Option<String>,
}

#[derive(Args, Debug)]
pub(crate) struct DelegateArgs {
    #[command(flatten)]
    pub(crate) ceremony: CeremonyArgs,
    #[arg(long, value_name = "180", value_parser = clap::value_parser!(u64).range(1..=180), conflicts_with_all = ["sign", "apply"])]
    pub(crate) days: Option<u64>,
    #[arg(long, conflicts_with_all = ["sign", "apply"])]
    pub(crate) new_epoch: bool,
}
