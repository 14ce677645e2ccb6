//! `export`: writes catalogs, or data derived from them, for other programs.

pub(super) mod bundle;
mod site;

use std::path::{Path, PathBuf};

use kreisnetz_api::endpoint::{Rdf, Yaml};
use kreisnetz_api::failure::Failure;
use kreisnetz_api::{DcatRequest, ExportRequest, PubliccodeRequest, Warning};

use super::publish::input::extension;
use crate::connect::open;
use crate::output_file;
use crate::session::Session;

/// Alias for the local publisher.
const SELF_ALIAS: &str = "self";

#[derive(clap::Parser, Debug)]
#[command(name = "export", alias = "exportieren")]
pub(super) struct ExportArgs {
    #[command(subcommand)]
    action: ExportAction,
}

#[derive(Debug, clap::Subcommand)]
enum ExportAction {
    Site {
        #[arg(value_name = "FOLDER")]
        folder: PathBuf,
    },
    Bundle {
        #[arg(long, value_name = "COUNTY", value_delimiter = ',')]
        publisher: Vec<String>,
        #[arg(short = 'o', value_name = "FILE")]
        file: PathBuf,
    },
    Dcat(DcatArgs),
    Publiccode {
        #[arg(value_name = "REF")]
        reference: String,
        #[arg(short = 'o', value_name = "FILE")]
        file: Option<PathBuf>,
    },
}

#[derive(clap::Args, Debug)]
struct DcatArgs {
    #[arg(long, value_name = "ttl|rdfxml")]
    format: Option<String>,
    #[arg(long, value_name = "COUNTY", value_delimiter = ',')]
    publisher: Vec<String>,
    #[arg(long, conflicts_with = "publisher")]
    all: bool,
    #[arg(long, value_delimiter = ',')]
    kind: Vec<String>,
    #[arg(long, value_name = "REF")]
    programme: Option<String>,
    #[arg(short = 'o', value_name = "FILE")]
    file: Option<PathBuf>,
}

pub(super) async fn run(session: &mut Session<'_>, args: ExportArgs) -> Result<u8, Failure> {
    match args.action {
        ExportAction::Site { folder } => site::run(session, folder).await,
        ExportAction::Bundle { publisher, file } => {
            let request = ExportRequest {
                publisher,
                for_backup: false,
            };
            bundle::run(session, request, file).await
        }
        ExportAction::Dcat(args) => dcat(session, args).await,
        ExportAction::Publiccode { reference, file } => publiccode(session, &reference, file).await,
    }
}

/// Exports catalogs as DCAT (RDF).
///
/// By default only our own catalog is exported, because a data portal would attribute other
/// publishers' entries to this county.
async fn dcat(session: &mut Session<'_>, args: DcatArgs) -> Result<u8, Failure> {
    let file = args.file;
    let programme = args
        .programme
        .map(|name| session.reference(&name))
        .transpose()?;
    let format = args
        .format
        .unwrap_or_else(|| format_for(file.as_deref()).to_owned());
    let is_own = args.publisher.is_empty() && !args.all;
    let request = DcatRequest {
        format: Some(format.clone()),
        publisher: if is_own {
            vec![SELF_ALIAS.to_owned()]
        } else {
            args.publisher
        },
        kind: args.kind,
        programme,
        ..DcatRequest::default()
    };

    let backend = open(session).await?;
    let source = backend.source();
    let Rdf {
        bytes, left_out, ..
    } = backend.call(&request).await?;
    let warning = (left_out > 0).then(|| Warning::new("no_export_url", Some(left_out.to_string())));
    output_file::write(session, file, bytes, &format, (source, warning))
}

/// Returns the RDF format that the name of `file` promises.
fn format_for(file: Option<&Path>) -> &'static str {
    match file.map(extension).as_deref() {
        Some("rdf" | "xml") => "rdfxml",
        _ => "ttl",
    }
}

/// Exports an asset as `publiccode.yml`.
async fn publiccode(
    session: &mut Session<'_>,
    reference: &str,
    file: Option<PathBuf>,
) -> Result<u8, Failure> {
    let reference = session.reference(reference)?;
    let backend = open(session).await?;
    let source = backend.source();
    let Yaml(bytes) = backend.call(&PubliccodeRequest { reference }).await?;
    output_file::write(session, file, bytes, "publiccode", (source, None))
}
