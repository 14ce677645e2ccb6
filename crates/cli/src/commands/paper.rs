//! `paper`: writes a paper for the council.

use std::path::{Path, PathBuf};

use kreisnetz_api::PaperRequest;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_home::DASH;
use kreisnetz_present::paper::Paper;

use crate::connect::open;
use crate::output_file;
use crate::session::Session;

#[derive(clap::Parser, Debug)]
#[command(name = "paper", alias = "vorlage")]
pub(super) struct PaperArgs {
    #[arg(value_name = "REF", required = true)]
    references: Vec<String>,
    #[arg(short = 'o', value_name = "FILE")]
    file: Option<PathBuf>,
}

pub(super) async fn run(session: &mut Session<'_>, args: PaperArgs) -> Result<u8, Failure> {
    let file = args.file.filter(|file| file != Path::new(DASH));
    let is_html = file.as_deref().map_or(Ok(false), is_html)?;
    session.start("paper")?;
    let references = session.references(&args.references)?;
    let request = PaperRequest {
        references,
        lang: session.lang(),
    };
    let response = open(session).await?.call(&request).await?;
    let language = session.output.language;
    let paper = Paper::new(&response.data, language);
    if file.is_none() {
        let hint = if session.output.is_terminal {
            format!("\n{}", language.say("paper-as-file"))
        } else {
            String::new()
        };
        session.print(&response, |_, _| paper.markdown() + &hint)?;
        return Ok(0);
    }
    let (text, format) = if is_html {
        (paper.html()?, "html")
    } else {
        (paper.markdown(), "markdown")
    };
    output_file::write(
        session,
        file,
        text.into_bytes(),
        format,
        (response.source, response.warnings.into_iter().next()),
    )
}

/// Returns whether the file extension selects HTML. `.doc` does too, because Word and LibreOffice
/// open HTML files with that extension.
fn is_html(file: &Path) -> Result<bool, Failure> {
    let extension = file.extension().unwrap_or_default().to_ascii_lowercase();
    match extension.to_str() {
        Some("html" | "htm" | "doc") => Ok(true),
        Some("md" | "markdown" | "txt") => Ok(false),
        _ => Err(Failure::new(ErrorCode::Usage)
            .detail("paper_ending")
            .hint("paper_ending")
            .with("value", file.display())),
    }
}
