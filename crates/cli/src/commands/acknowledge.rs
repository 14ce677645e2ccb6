//! `acknowledge`: clears the alarm about heads of this publisher that were signed elsewhere.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{AcknowledgeData, AcknowledgeRequest, Answer};
use kreisnetz_authoring::acknowledge_stopped;
use kreisnetz_home::Home;
use kreisnetz_home::config::Loaded;

use crate::args::Global;
use crate::node_backend::place;
use crate::process::Process;
use crate::runtime::runtime;
use crate::session::{Session, client};
use crate::{prompts, render, style};

/// Shows the heads, asks for confirmation, and acknowledges only the heads shown.
pub(crate) fn perform(
    process: &mut Process<'_>,
    global: &Global,
    loaded: &Loaded,
    language: Language,
) -> Result<Answer<AcknowledgeData>, Failure> {
    let (runtime, client) = (runtime()?, client(loaded, global));
    let send = |count, dry_run| {
        let request = AcknowledgeRequest { count, dry_run };
        if runtime.block_on(client.is_running()) {
            runtime.block_on(client.acknowledge(&request))
        } else {
            let now = place(loaded)?.clock.now();
            acknowledge_stopped(&Home::new(loaded.home()), request, now)
        }
    };
    if global.yes || global.dry_run {
        return send(None, global.dry_run);
    }
    let heads = send(None, true)?.data.foreign_heads;
    if heads.count > 0 {
        let screen = style::screen(process, global, &loaded.config);
        let shown = render::acknowledge::plan(&heads, &screen);
        prompts::confirm_shown(process, global, language, &shown, "acknowledge-go-on")?;
    }
    send(Some(heads.count), false)
}

pub(crate) fn print<B>(
    session: &mut Session<'_, B>,
    answer: &Answer<AcknowledgeData>,
) -> Result<u8, Failure> {
    session.start("acknowledge")?;
    let screen = session.screen;
    session.output.answer(answer, &session.global.fields, || {
        render::acknowledge::text(&answer.data, screen)
    })?;
    Ok(0)
}
