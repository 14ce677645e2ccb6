//! `vouch`: gives, lists and withdraws this county's vouches.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Language, args};
use kreisnetz_api::{
    Answer, PublishData, TrustRequest, VouchData, VouchNote, VouchRequest, VouchesRequest,
    WithdrawRequest,
};
use kreisnetz_home::config::Loaded;
use kreisnetz_node::service::Reading;

use crate::args::{Global, VouchArgs};
use crate::backend::Backend;
use crate::connect::{node_of, open};
use crate::process::Process;
use crate::runtime::runtime;
use crate::session::Session;
use crate::{prompts, render, style};

/// Withdrawal reason for `vouch --withdraw`. Use `withdraw` to give a different one.
const MISTAKE: &str = "mistake";

/// Shows both publishers' check digits, and vouches once the user confirms having compared them.
pub(crate) fn vouch<B: Backend>(
    backend: &B,
    process: &mut Process<'_>,
    global: &Global,
    loaded: &Loaded,
    given: &VouchArgs,
    language: Language,
) -> Result<Answer<VouchData>, Failure> {
    let runtime = runtime()?;
    let client = runtime.block_on(node_of(backend, loaded, global))?;
    let request = VouchRequest {
        county: given.county.clone().unwrap_or_default(),
        method: given.method.clone(),
        expect: given.expect,
        dry_run: true,
    };
    let planned = runtime.block_on(client.vouch(&request))?;
    let Some(plan) = planned.data.given.as_ref().filter(|_| !global.dry_run) else {
        return Ok(planned);
    };
    // Use the ID, since the name could resolve to another publisher after the prompt.
    let request = VouchRequest {
        county: plan.publisher.id.clone(),
        dry_run: false,
        ..request
    };
    if !global.yes {
        let screen = style::screen(process, global, &loaded.config);
        let _ = write!(
            process.stderr,
            "{}",
            render::admission::vouch_plan(&planned.data, &screen)
        );
        prompts::confirm_deliberately(process, global, language, "vouch-go-on")?;
    }
    runtime.block_on(client.vouch(&request))
}

pub(crate) fn print<B>(
    session: &mut Session<'_, B>,
    answer: &Answer<VouchData>,
) -> Result<u8, Failure> {
    session.start("vouch")?;
    let screen = session.screen;
    session.output.answer(answer, &session.global.fields, || {
        render::admission::vouch(answer, screen)
    })?;
    Ok(0)
}

/// Lists this county's vouches.
pub(crate) async fn list<B: Backend>(session: &mut Session<'_, B>) -> Result<u8, Failure> {
    let answer = open(session).await?.ask(VouchesRequest::default()).await?;
    print(session, &answer)
}

/// Withdraws this county's vouch for a publisher. Asks for confirmation, since this can end
/// memberships.
pub(crate) fn withdraw<B: Backend>(
    backend: &B,
    process: &mut Process<'_>,
    global: &Global,
    loaded: &Loaded,
    given: &VouchArgs,
    language: Language,
) -> Result<Answer<PublishData>, Failure> {
    let runtime = runtime()?;
    let client = runtime.block_on(node_of(backend, loaded, global))?;
    let county = given.county.clone().unwrap_or_default();
    let named = runtime
        .block_on(client.ask(TrustRequest {
            county: county.clone(),
            ..TrustRequest::default()
        }))?
        .data
        .publisher;
    let own = runtime
        .block_on(client.ask(VouchesRequest::default()))?
        .data
        .items;
    let slug = own
        .iter()
        .find(|vouch| vouch.id == named.id)
        .and_then(slug_of);
    let slug = slug.ok_or_else(|| {
        Failure::new(ErrorCode::NotFound)
            .detail("vouch")
            .hint("vouch")
            .with("county", &named.slug)
    })?;
    let request = WithdrawRequest {
        slug,
        reason: MISTAKE.to_owned(),
        expect: given.expect,
        dry_run: true,
        ..WithdrawRequest::default()
    };
    let planned = runtime.block_on(client.withdraw(&request))?;
    if global.dry_run {
        return Ok(planned);
    }
    if !global.yes {
        let text = language.text("vouch-withdraw", &args!["name" => &named.slug]);
        let screen = style::screen(process, global, &loaded.config);
        let lapsing = render::admission::lapsing(&planned.data.lapsing, &screen);
        let _ = write!(process.stderr, "{text}\n{lapsing}");
        prompts::confirm_deliberately(process, global, language, "vouch-withdraw-go-on")?;
    }
    runtime.block_on(client.withdraw(&WithdrawRequest {
        dry_run: false,
        ..request
    }))
}

/// Extracts the entry slug from the vouch's `publisher/slug` reference.
fn slug_of(vouch: &VouchNote) -> Option<String> {
    vouch
        .reference
        .split_once('/')
        .map(|(_, slug)| slug.to_owned())
}

pub(crate) fn print_withdrawal<B>(
    session: &mut Session<'_, B>,
    answer: &Answer<PublishData>,
) -> Result<u8, Failure> {
    session.start("vouch")?;
    let screen = session.screen;
    session.output.answer(answer, &session.global.fields, || {
        render::publish::text(answer, screen)
    })?;
    Ok(0)
}

impl VouchArgs {
    /// Returns whether a county was given. Without one, the command lists the existing vouches.
    ///
    /// # Errors
    ///
    /// `usage` if `--method` or `--expect` is given without a county.
    pub(crate) fn is_for_somebody(&self) -> Result<bool, Failure> {
        let is_bare = self.method.is_empty() && self.expect.is_none();
        if self.county.is_none() && !is_bare {
            return Err(Failure::new(ErrorCode::Usage)
                .detail("missing")
                .with("missing", "COUNTY")
                .hint("command")
                .with("command", "vouch"));
        }
        Ok(self.county.is_some())
    }
}
