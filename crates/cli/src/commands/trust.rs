//! `trust`: shows the check digits of a publisher, and changes the local policy for it.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{Answer, TrustData, TrustRequest};
use kreisnetz_home::config::Loaded;
use kreisnetz_node::service::Reading;

use crate::args::{Global, TrustArgs};
use crate::backend::Backend;
use crate::connect::{node, node_of, open};
use crate::process::Process;
use crate::runtime::runtime;
use crate::session::Session;
use crate::{prompts, render, style};

/// Records that the check digits were compared, after the user confirms it.
pub(crate) fn confirm<B: Backend>(
    backend: &B,
    process: &mut Process<'_>,
    global: &Global,
    loaded: &Loaded,
    county: &str,
    language: Language,
) -> Result<Answer<TrustData>, Failure> {
    let runtime = runtime()?;
    let client = runtime.block_on(node_of(backend, loaded, global))?;
    let shown = runtime.block_on(client.ask(TrustRequest {
        county: county.to_owned(),
        ..TrustRequest::default()
    }))?;
    if !global.yes && !global.dry_run {
        let screen = style::screen(process, global, &loaded.config);
        let _ = write!(
            process.stderr,
            "{}",
            render::admission::trust(&shown, &screen)
        );
        prompts::confirm_deliberately(process, global, language, "trust-go-on")?;
    }
    // Use the ID, since the name could resolve to another publisher after the prompt.
    let request = TrustRequest {
        county: shown.data.publisher.id,
        rule: Some("confirm".to_owned()),
        dry_run: global.dry_run,
    };
    runtime.block_on(client.set_trust(&request))
}

/// Asks for confirmation if the rule would cause other publishers to lose membership.
pub(crate) fn confirm_rule<B: Backend>(
    backend: &B,
    process: &mut Process<'_>,
    global: &Global,
    loaded: &Loaded,
    given: TrustArgs,
    language: Language,
) -> Result<TrustArgs, Failure> {
    let Some(rule) = given.rule().filter(|_| !global.yes && !global.dry_run) else {
        return Ok(given);
    };
    let runtime = runtime()?;
    let client = runtime.block_on(node_of(backend, loaded, global))?;
    let request = TrustRequest {
        county: given.county.clone(),
        rule: Some(rule.to_owned()),
        dry_run: true,
    };
    let plan = runtime.block_on(client.set_trust(&request))?.data;
    if !plan.lapsing.is_empty() {
        let screen = style::screen(process, global, &loaded.config);
        let shown = render::admission::lapsing(&plan.lapsing, &screen);
        prompts::confirm_shown(process, global, language, &shown, "trust-lapse-go-on")?;
    }
    Ok(TrustArgs {
        county: plan.publisher.id,
        ..given
    })
}

pub(crate) fn print<B>(
    session: &mut Session<'_, B>,
    answer: &Answer<TrustData>,
) -> Result<u8, Failure> {
    session.start("trust")?;
    let screen = session.screen;
    session.output.answer(answer, &session.global.fields, || {
        render::admission::trust(answer, screen)
    })?;
    Ok(0)
}

/// Shows a publisher's check digits, or sets the local policy for it.
pub(crate) async fn run<B: Backend>(
    session: &mut Session<'_, B>,
    given: TrustArgs,
) -> Result<u8, Failure> {
    session.start("trust")?;
    let rule = given.rule();
    let request = TrustRequest {
        county: given.county,
        rule: rule.map(str::to_owned),
        dry_run: session.global.dry_run,
    };
    let answer: Answer<TrustData> = match rule {
        Some(_) => node(session).await?.set_trust(&request).await?,
        None => open(session).await?.ask(request).await?,
    };
    let screen = session.screen;
    session.output.answer(&answer, &session.global.fields, || {
        render::admission::trust(&answer, screen)
    })?;
    Ok(0)
}

impl TrustArgs {
    const fn rule(&self) -> Option<&'static str> {
        match (self.allow, self.block, self.forget) {
            (true, ..) => Some("allow"),
            (_, true, _) => Some("block"),
            (.., true) => Some("forget"),
            _ => None,
        }
    }
}
