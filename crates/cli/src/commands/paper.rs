//! `paper`: writes a market overview, or the record of a search.

use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{ApiResponse, Document, OverviewRequest, PaperRequest, SearchRequest};
use kreisnetz_home::DASH;
use kreisnetz_present::paper::{Paper, RECORD_HITS_MAX};
use serde::Serialize;

use crate::connect::open;
use crate::output_file;
use crate::session::Session;

#[derive(clap::Parser, Debug)]
#[command(name = "paper", alias = "anlage")]
pub(super) struct PaperArgs {
    #[arg(value_name = "REF", required_unless_present = "search")]
    references: Vec<String>,
    #[arg(long, alias = "suche", value_name = "WORD", num_args = 1.., conflicts_with = "references")]
    search: Vec<String>,
    #[arg(
        long,
        alias = "art",
        value_delimiter = ',',
        conflicts_with = "references"
    )]
    kind: Vec<String>,
    #[arg(
        long,
        alias = "thema",
        value_delimiter = ',',
        conflicts_with = "references"
    )]
    topic: Vec<String>,
    #[arg(long, value_delimiter = ',', conflicts_with = "references")]
    land: Vec<String>,
    #[arg(short = 'o', value_name = "FILE")]
    file: Option<PathBuf>,
}

pub(super) async fn run(session: &mut Session<'_>, args: PaperArgs) -> Result<u8, Failure> {
    let file = args.file.filter(|file| file != Path::new(DASH));
    let is_docx = file.as_deref().map_or(Ok(false), is_docx)?;
    let language = session.output.language;
    let lang = session.lang();

    if args.search.is_empty() {
        let references = session.references(&args.references)?;
        let request = PaperRequest { references, lang };
        let response = open(session).await?.call(&request).await?;
        let paper = Paper::market_overview(&response.data, language);
        return write(session, response, &paper, file, is_docx);
    }

    let request = SearchRequest {
        q: args.search.join(" "),
        kind: args.kind,
        topic: args.topic,
        land: args.land,
        limit: Some(RECORD_HITS_MAX),
        lang: lang.clone(),
        ..SearchRequest::default()
    };
    let backend = open(session).await?;
    let response = backend.call(&request).await?;
    let overview = backend.call(&OverviewRequest { lang }).await?;
    let paper = Paper::search_record(&response, &overview.data, language);
    write(session, response, &paper, file, is_docx)
}

/// Writes `paper` to `file`, or prints it.
fn write<T: Document + Serialize>(
    session: &mut Session<'_>,
    response: ApiResponse<T>,
    paper: &Paper,
    file: Option<PathBuf>,
    is_docx: bool,
) -> Result<u8, Failure> {
    let language = session.output.language;
    if file.is_none() {
        let hint = if session.output.is_terminal {
            format!("\n{}", language.say("paper-as-file"))
        } else {
            String::new()
        };
        session.print(&response, |_, _| paper.markdown() + &hint)?;
        return Ok(0);
    }

    let (bytes, format) = if is_docx {
        (paper.docx()?, "docx")
    } else {
        (paper.markdown().into_bytes(), "markdown")
    };
    let warning = response.warnings.into_iter().next();
    output_file::write(session, file, bytes, format, (response.source, warning))
}

/// Returns whether the file extension selects a `.docx` document rather than Markdown.
fn is_docx(file: &Path) -> Result<bool, Failure> {
    let extension = file.extension().unwrap_or_default().to_ascii_lowercase();
    match extension.to_str() {
        Some("docx") => Ok(true),
        Some("md" | "markdown" | "txt") => Ok(false),
        _ => Err(Failure::new(ErrorCode::Usage)
            .detail("paper_ending")
            .hint("paper_ending")
            .with("value", file.display())),
    }
}
