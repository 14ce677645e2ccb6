//! `paper`: writes a paper for the council.

use std::path::Path;

use kreisnetz_api::PaperRequest;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_home::DASH;
use kreisnetz_node::service::Reading;
use kreisnetz_present::paper::Paper;

use crate::args::PaperArgs;
use crate::backend::Backend;
use crate::commands::output_file;
use crate::connect::open;
use crate::session::Session;

pub(crate) async fn run<B: Backend>(
    session: &mut Session<'_, B>,
    given: PaperArgs,
) -> Result<u8, Failure> {
    let file = given.file.filter(|file| file != Path::new(DASH));
    let is_html = file.as_deref().map_or(Ok(false), is_html)?;
    session.start("paper")?;
    let references = session.references(&given.references)?;
    let request = PaperRequest {
        references,
        lang: session.lang(),
    };
    let answer = open(session).await?.ask(request).await?;
    let language = session.output.language;
    let paper = Paper::new(&answer.data, language);
    if file.is_none() {
        let hint = if session.output.is_terminal {
            format!("\n{}", language.say("paper-as-file"))
        } else {
            String::new()
        };
        session
            .output
            .answer(&answer, &session.global.fields, || paper.markdown() + &hint)?;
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
        (answer.source, answer.warnings.into_iter().next()),
    )
}

/// Returns whether the extension selects HTML. Word and LibreOffice open HTML named `.doc`, but not
/// `.docx` or `.odt`.
fn is_html(file: &Path) -> Result<bool, Failure> {
    let ending = file.extension().unwrap_or_default().to_ascii_lowercase();
    match ending.to_str() {
        Some("html" | "htm" | "doc") => Ok(true),
        Some("md" | "markdown" | "txt") => Ok(false),
        _ => Err(Failure::new(ErrorCode::Usage)
            .detail("paper_ending")
            .hint("paper_ending")
            .with("value", file.display())),
    }
}
