//! `status`: shows the node's state, for users or for a monitoring system.

use std::time::{Duration, Instant};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{Answer, NodeState, Source, StatusData, StatusRequest};
use kreisnetz_node::service::Reading;

use crate::args::StatusArgs;
use crate::backend::Backend;
use crate::connect::open;
use crate::render;
use crate::session::Session;

/// Polling interval of `status --wait`.
const WAIT_STEP: Duration = Duration::from_millis(200);

pub(crate) async fn run<B: Backend>(
    session: &mut Session<'_, B>,
    given: &StatusArgs,
) -> Result<u8, Failure> {
    session.start("status")?;
    let request = StatusRequest {
        lang: session.lang(),
    };
    let asked = async {
        if given.wait {
            wait_until_ready(session, request).await
        } else {
            open(session).await?.ask(request).await
        }
    };
    let asked = asked.await;
    if let Some(monitor) = given.monitor() {
        let found = asked.as_ref().map(|answer| &answer.data);
        let (line, exit) = render::monitoring::line(monitor, found, session.output.language);
        session.output.text(&line)?;
        return Ok(exit);
    }
    let (answer, screen) = (asked?, session.screen);
    let text = if session.global.quiet {
        render::status::faults
    } else {
        render::status::text
    };
    session
        .output
        .answer(&answer, &session.global.fields, || text(&answer, screen))?;
    Ok(exit_of(&answer))
}

/// Maps the node's state to an exit code. A response from the store means that no node is running.
fn exit_of(answer: &Answer<StatusData>) -> u8 {
    let slug = match (answer.source, answer.data.state) {
        (Source::Store, _) => ErrorCode::NodeNotRunning,
        (_, NodeState::Ready) => return 0,
        (_, NodeState::Degraded) => ErrorCode::Degraded,
        (_, NodeState::NotReady) => ErrorCode::NotReady,
    };
    slug.exit()
}

/// Polls until the node is ready. On timeout, returns the last status if there is one.
async fn wait_until_ready<B: Backend>(
    session: &Session<'_, B>,
    request: StatusRequest,
) -> Result<Answer<StatusData>, Failure> {
    let (client, until) = (
        session.client(),
        session.timeout().map(|timeout| Instant::now() + timeout),
    );
    loop {
        let asked = client.ask(request.clone()).await;
        let is_over = until.is_some_and(|until| Instant::now() >= until);
        match asked {
            Ok(answer) if answer.data.state == NodeState::Ready || is_over => return Ok(answer),
            Err(failure)
                if !matches!(
                    failure.slug(),
                    ErrorCode::NodeNotRunning | ErrorCode::NodeStarting | ErrorCode::NodeBusy
                ) =>
            {
                return Err(failure);
            }
            Err(_) if is_over => {
                return Err(Failure::new(ErrorCode::Timeout)
                    .with("seconds", session.timeout().unwrap_or_default().as_secs()));
            }
            _ => tokio::time::sleep(WAIT_STEP).await,
        }
    }
}
