//! `search`: searches the local catalog and those of all members.

use kreisnetz_api::SearchRequest;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_node::service::Reading;

use crate::args::{SearchArgs, word};
use crate::backend::Backend;
use crate::connect::open;
use crate::output::OutputFormat;
use crate::render;
use crate::session::Session;

pub(crate) async fn run<B: Backend>(
    session: &mut Session<'_, B>,
    given: SearchArgs,
) -> Result<u8, Failure> {
    session.start("search")?;
    let fail_empty = given.fail_empty;
    // An explicit `--limit` overrides the terminal height.
    let mut screen = *session.screen;
    screen.height = screen.height.filter(|_| given.limit.is_none());
    let request = request(session, given);
    let answer = open(session).await?.ask(request).await?;
    if fail_empty && answer.data.total == 0 {
        return Err(Failure::new(ErrorCode::NoHits).with("query", &answer.data.query));
    }
    let list = format!("search {}", answer.data.query);
    session.remember(
        list.trim_end(),
        answer
            .data
            .items
            .iter()
            .map(|hit| hit.entry.reference.clone()),
    );

    session.output.answer(&answer, &session.global.fields, || {
        render::search::text(&answer, &screen)
    })?;
    // `--fields` prints bare columns, also on a terminal.
    if !session.global.fields.is_empty() {
        (screen.is_terminal, screen.accessible) = (false, false);
    }
    let advice = render::search::advice(&answer.data, &screen);
    if session.output.form == OutputFormat::Text && !advice.is_empty() {
        session.output.say(advice.trim_end());
    }
    Ok(0)
}

pub(super) fn request<B>(session: &Session<'_, B>, given: SearchArgs) -> SearchRequest {
    SearchRequest {
        q: given.words.join(" "),
        kind: given.kind,
        topic: given.topic,
        land: given.land,
        licence: given.licence,
        publisher: given.publisher,
        adopted_by: given.adopted_by,
        min_adopters: given.min_adopters,
        has: given.has.into_iter().map(word).collect(),
        facet: given.facet,
        since: given.since,
        all: given.all,
        sort: given.sort.map(word),
        limit: Some(
            given
                .limit
                .unwrap_or_else(|| u64::from(session.config().search.limit)),
        ),
        offset: given.offset.unwrap_or(0),
        lang: session.lang(),
    }
}
