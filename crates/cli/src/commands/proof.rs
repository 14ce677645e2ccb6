//! `proof`: writes a proof of a catalog entry. Anyone can verify the proof without trusting this
//! node.

use std::path::{Path, PathBuf};

use kreisnetz_api::endpoint::Cbor;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{args, size, utc_day};
use kreisnetz_api::{
    ApiResponse, CheckDigitsMatch, Claim, ProofContents, ProofData, ProofPublisher, ProofRequest,
    terminal,
};
use kreisnetz_catalog::Proof;
use kreisnetz_home::{DASH, PLAIN_MODE, replace, write_new};
use kreisnetz_present::wording::labels;
use kreisnetz_query::proof_report;

use crate::connect::open;
use crate::render::layout::{Fact, facts, marked_line, message_line, next_hint};
use crate::render::screen::{Mark, Screen};
use crate::session::Session;

/// Maximum number of witnessing publishers to list by name.
const NAMES_MAX: usize = 8;

#[derive(clap::Parser, Debug)]
#[command(name = "proof", alias = "nachweis")]
pub(super) struct ProofArgs {
    #[arg(value_name = "REF")]
    reference: String,
    #[arg(short = 'o', long, value_name = "FILE")]
    output: Option<PathBuf>,
}

/// Fetches a proof, verifies it and writes it to a file.
pub(super) async fn run(session: &mut Session<'_>, args: ProofArgs) -> Result<u8, Failure> {
    let reference = session.reference(&args.reference)?;
    let backend = open(session).await?;
    let source = backend.source();
    let Cbor(bytes) = backend.call(&ProofRequest { reference }).await?;
    let report = Proof::verify(&bytes, None)
        .map_err(|error| Failure::new(ErrorCode::ProofInvalid).with("reason", error))?;
    let path = args
        .output
        .unwrap_or_else(|| PathBuf::from(format!("{}.proof", report.slug)));
    if path == Path::new(DASH) && !session.global.dry_run {
        return session.output.bytes(bytes.as_slice()).map(|()| 0);
    }
    if !session.global.dry_run {
        write(&path, &bytes, session.global.yes)?;
    }
    let data = ProofData {
        dry_run: session.global.dry_run,
        file: path.display().to_string(),
        file_bytes: bytes.len() as u64,
        shown: proof_report::summarize(&report, session.output.language.tag()),
    };
    let response = ApiResponse::new(data, session.output.now, source);
    session.print(&response, render)?;
    Ok(if report.contradictions.is_empty() {
        0
    } else {
        ErrorCode::Conflict.exit()
    })
}

fn write(path: &Path, bytes: &[u8], overwrite: bool) -> Result<(), Failure> {
    if overwrite {
        replace(path, PLAIN_MODE, bytes)
    } else {
        write_new(path, PLAIN_MODE, bytes)
    }
}

/// Renders a newly created proof.
pub(super) fn render(response: &ApiResponse<ProofData>, screen: &Screen) -> String {
    let data = &response.data;
    let file = args!["file" => &data.file, "size" => size(screen.language, data.file_bytes)];
    let mut out = render_claim(&data.shown, &data.file, screen);
    out.push_str(&facts(
        screen,
        &all_facts(&data.shown, CheckDigitsMatch::Unchecked, screen),
    ));
    out.push_str(&render_contradiction(&data.shown, screen));
    if data.dry_run {
        return out + &message_line(screen, "proof-would", &file);
    }
    out.push_str(&message_line(screen, "proof-written", &file));
    out + &next_hint(screen, "proof-next", &file)
}

/// Summarises the proof's claim in one sentence.
pub(super) fn render_claim(summary: &ProofContents, file: &str, screen: &Screen) -> String {
    let key = match summary.claim {
        Claim::Entry => "proof-says-entry",
        Claim::Withdrawn => "proof-says-withdrawn",
        Claim::Absent => "proof-says-absent",
    };
    let mut msg_args = args![
        "file" => file,
        "name" => publisher_name(&summary.publisher),
        "ref" => &summary.reference,
        "day" => utc_day(screen.language, summary.signed.issued),
        "seq" => summary.signed.seq.to_string(),
    ];
    if let Some(reason) = &summary.reason {
        msg_args.set("reason", terminal::line(reason));
    }
    let mark = if summary.contradicted_by.is_empty() && !summary.signed.superseded {
        Mark::Success
    } else {
        Mark::Warning
    };
    marked_line(screen, mark, key, &msg_args)
}

pub(super) fn all_facts(
    summary: &ProofContents,
    digits_state: CheckDigitsMatch,
    screen: &Screen,
) -> Vec<Fact> {
    let language = screen.language;
    let mut facts = Vec::new();
    if let (Some(title), Some(kind)) = (&summary.title, &summary.kind) {
        let title = terminal::line(title.as_untrusted());
        let version = summary
            .version
            .as_ref()
            .map(|version| terminal::line(version.as_untrusted()));
        let parts: Vec<String> = [Some(title), version, Some(labels::kind(language, kind))]
            .into_iter()
            .flatten()
            .collect();
        facts.push(Fact::new(screen, "proof-entry", parts.join(" · ")));
    }
    if let Some(digest) = &summary.digest {
        facts.push(Fact::new(screen, "proof-digest", digest));
    }
    facts.push(Fact::new(
        screen,
        "proof-witnessed",
        describe_witnesses(summary, screen),
    ));
    facts.push(Fact::new(
        screen,
        "proof-digits",
        describe_digits(&summary.publisher, digits_state, screen),
    ));
    facts
}

fn describe_witnesses(summary: &ProofContents, screen: &Screen) -> String {
    let language = screen.language;
    let Some(since) = summary.witnessed_since else {
        return language.say("proof-witnessed-by-none");
    };
    let mut earliest_first: Vec<_> = summary.witnesses.iter().collect();
    earliest_first.sort_by_key(|witness| witness.issued.unix());
    let names: Vec<String> = earliest_first
        .iter()
        .take(NAMES_MAX)
        .map(|witness| publisher_name(&witness.publisher))
        .collect();
    let (count, more) = (
        summary.witnesses.len(),
        summary.witnesses.len() - names.len(),
    );
    let mut msg_args =
        args!["count" => count, "day" => utc_day(language, since), "names" => names.join(", ")];
    if more == 0 {
        return language.text("proof-witnessed-by", &msg_args);
    }
    msg_args.set("more", more);
    language.text("proof-witnessed-by-many", &msg_args)
}

pub(super) fn describe_digits(
    publisher: &ProofPublisher,
    digits_state: CheckDigitsMatch,
    screen: &Screen,
) -> String {
    let key = match digits_state {
        CheckDigitsMatch::Same => "proof-digits-same",
        CheckDigitsMatch::Different => "proof-digits-different",
        CheckDigitsMatch::Unchecked => "proof-digits-unchecked",
    };
    screen.language.text(
        key,
        &args!["digits" => &publisher.check_digits, "name" => publisher_name(publisher)],
    )
}

pub(super) fn render_contradiction(summary: &ProofContents, screen: &Screen) -> String {
    if summary.contradicted_by.is_empty() {
        return String::new();
    }
    let names: Vec<String> = summary
        .contradicted_by
        .iter()
        .map(|witness| publisher_name(&witness.publisher))
        .collect();
    let msg_args = args!["names" => names.join(", "), "seq" => summary.signed.seq.to_string(), "name" => publisher_name(&summary.publisher)];
    marked_line(screen, Mark::Warning, "proof-contradicted", &msg_args)
}

pub(super) fn publisher_name(publisher: &ProofPublisher) -> String {
    let clean = terminal::line(publisher.name.as_untrusted());
    match &publisher.ags {
        Some(ags) => format!("{clean} ({})", terminal::line(ags)),
        None => clean,
    }
}
