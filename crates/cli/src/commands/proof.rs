//! `proof`: writes a proof of a catalog entry that anyone can verify without trusting this node.

use std::path::{Path, PathBuf};

use kreisnetz_api::endpoint::Cbor;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{args, day_of, size};
use kreisnetz_api::{
    Answer, Claim, DigitsState, ProofData, ProofRequest, Shown, ShownPublisher, terminal,
};
use kreisnetz_catalog::Proof;
use kreisnetz_home::{DASH, PLAIN_MODE, replace, write_new};
use kreisnetz_present::wording::labels;
use kreisnetz_query::proof_report;

use crate::connect::open;
use crate::render::layout::{Fact, facts, marked, next, said};
use crate::render::screen::{Mark, Screen};
use crate::session::Session;

/// Maximum number of witnesses listed by name. The rest are only counted.
const NAMES_MAX: usize = 8;

#[derive(clap::Parser, Debug)]
#[command(name = "proof", alias = "nachweis")]
pub(super) struct ProofArgs {
    #[arg(value_name = "REF")]
    reference: String,
    #[arg(short = 'o', long, value_name = "FILE")]
    output: Option<PathBuf>,
}

/// Fetches a proof, verifies it as a recipient would, and writes it to a file.
pub(super) async fn run(session: &mut Session<'_>, args: ProofArgs) -> Result<u8, Failure> {
    session.start("proof")?;
    let reference = session.reference(&args.reference)?;
    let access = open(session).await?;
    let source = access.source();
    let Cbor(bytes) = access.call(&ProofRequest { reference }).await?;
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
    let answer = Answer::new(data, session.output.now, source);
    session.print(&answer, text)?;
    Ok(if report.contradictions.is_empty() {
        0
    } else {
        ErrorCode::Conflict.exit()
    })
}

fn write(path: &Path, bytes: &[u8], may_replace: bool) -> Result<(), Failure> {
    if may_replace {
        replace(path, PLAIN_MODE, bytes)
    } else {
        write_new(path, PLAIN_MODE, bytes)
    }
}

/// Renders a newly created proof.
pub(super) fn text(answer: &Answer<ProofData>, screen: &Screen) -> String {
    let data = &answer.data;
    let file = args!["file" => &data.file, "size" => size(screen.language, data.file_bytes)];
    let mut text = says(&data.shown, &data.file, screen);
    text.push_str(&facts(
        screen,
        &all_facts(&data.shown, DigitsState::Unchecked, screen),
    ));
    text.push_str(&contradiction(&data.shown, screen));
    if data.dry_run {
        return text + &said(screen, "proof-would", &file);
    }
    text.push_str(&said(screen, "proof-written", &file));
    text + &next(screen, "proof-next", &file)
}

/// Summarises the proof's claim in one sentence.
pub(super) fn says(shown: &Shown, file: &str, screen: &Screen) -> String {
    let key = match shown.claim {
        Claim::Entry => "proof-says-entry",
        Claim::Withdrawn => "proof-says-withdrawn",
        Claim::Absent => "proof-says-absent",
    };
    let mut told = args![
        "file" => file,
        "name" => name(&shown.publisher),
        "ref" => &shown.reference,
        "day" => day_of(screen.language, shown.signed.issued),
        "seq" => shown.signed.seq.to_string(),
    ];
    if let Some(reason) = &shown.reason {
        told.set("reason", terminal::line(reason));
    }
    let mark = if shown.contradicted_by.is_empty() && !shown.signed.superseded {
        Mark::Good
    } else {
        Mark::Warning
    };
    marked(screen, mark, key, &told)
}

pub(super) fn all_facts(shown: &Shown, compared: DigitsState, screen: &Screen) -> Vec<Fact> {
    let language = screen.language;
    let mut facts = Vec::new();
    if let (Some(title), Some(kind)) = (&shown.title, &shown.kind) {
        let title = terminal::line(title.as_untrusted());
        let version = shown
            .version
            .as_ref()
            .map(|version| terminal::line(version.as_untrusted()));
        let parts: Vec<String> = [Some(title), version, Some(labels::kind(language, kind))]
            .into_iter()
            .flatten()
            .collect();
        facts.push(Fact::new(screen, "proof-entry", parts.join(" · ")));
    }
    if let Some(digest) = &shown.digest {
        facts.push(Fact::new(screen, "proof-digest", digest));
    }
    facts.push(Fact::new(
        screen,
        "proof-witnessed",
        witnesses(shown, screen),
    ));
    facts.push(Fact::new(
        screen,
        "proof-digits",
        digits(&shown.publisher, compared, screen),
    ));
    facts
}

fn witnesses(shown: &Shown, screen: &Screen) -> String {
    let language = screen.language;
    let Some(since) = shown.witnessed_since else {
        return language.say("proof-witnessed-by-none");
    };
    let mut early: Vec<_> = shown.witnesses.iter().collect();
    early.sort_by_key(|witness| witness.issued.unix());
    let names: Vec<String> = early
        .iter()
        .take(NAMES_MAX)
        .map(|witness| name(&witness.publisher))
        .collect();
    let (count, more) = (shown.witnesses.len(), shown.witnesses.len() - names.len());
    let mut told =
        args!["count" => count, "day" => day_of(language, since), "names" => names.join(", ")];
    if more == 0 {
        return language.text("proof-witnessed-by", &told);
    }
    told.set("more", more);
    language.text("proof-witnessed-by-many", &told)
}

pub(super) fn digits(publisher: &ShownPublisher, compared: DigitsState, screen: &Screen) -> String {
    let key = match compared {
        DigitsState::Same => "proof-digits-same",
        DigitsState::Different => "proof-digits-different",
        DigitsState::Unchecked => "proof-digits-unchecked",
    };
    screen.language.text(
        key,
        &args!["digits" => &publisher.check_digits, "name" => name(publisher)],
    )
}

pub(super) fn contradiction(shown: &Shown, screen: &Screen) -> String {
    if shown.contradicted_by.is_empty() {
        return String::new();
    }
    let names: Vec<String> = shown
        .contradicted_by
        .iter()
        .map(|witness| name(&witness.publisher))
        .collect();
    let told = args!["names" => names.join(", "), "seq" => shown.signed.seq.to_string(), "name" => name(&shown.publisher)];
    marked(screen, Mark::Warning, "proof-contradicted", &told)
}

pub(super) fn name(publisher: &ShownPublisher) -> String {
    let name = terminal::line(publisher.name.as_untrusted());
    match &publisher.ags {
        Some(ags) => format!("{name} ({})", terminal::line(ags)),
        None => name,
    }
}
