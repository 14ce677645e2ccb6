//! `export`: writes the catalogs as a static site or as a bundle.

pub(super) mod bundle;
mod site;

use std::path::PathBuf;

use kreisnetz_api::ExportRequest;
use kreisnetz_api::failure::Failure;

use crate::session::Session;

#[derive(clap::Parser, Debug)]
#[command(name = "export", alias = "exportieren")]
pub(super) struct ExportArgs {
    #[command(subcommand)]
    action: ExportAction,
}

#[derive(Debug, clap::Subcommand)]
enum ExportAction {
    Site {
        #[arg(value_name = "FOLDER", required_unless_present = "forget")]
        folder: Option<PathBuf>,
        #[arg(long)]
        forget: bool,
    },
    Bundle {
        #[arg(long, value_name = "COUNTY", value_delimiter = ',')]
        publisher: Vec<String>,
        #[arg(short = 'o', value_name = "FILE")]
        file: PathBuf,
    },
}

pub(super) async fn run(session: &mut Session<'_>, args: ExportArgs) -> Result<u8, Failure> {
    match args.action {
        ExportAction::Site {
            folder: Some(folder),
            forget: false,
        } => site::run(session, folder).await,
        ExportAction::Site { folder, .. } => site::forget(session, folder.as_deref()),
        ExportAction::Bundle { publisher, file } => {
            let request = ExportRequest {
                publisher,
                for_backup: false,
            };
            bundle::run(session, request, file).await
        }
    }
}
