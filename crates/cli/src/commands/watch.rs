//! `watch`: prints changes in the catalogs as they happen.

use std::collections::BTreeSet;
use std::time::Duration;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{Event, EventsRequest};

use crate::args::WatchArgs;
use crate::backend::Backend;
use crate::connect::node;
use crate::output::OutputFormat;
use crate::render;
use crate::session::Session;

/// Maximum duration of a long poll.
const WAIT_SECONDS: u64 = 15;

/// Retry delay when the node is busy.
const AGAIN: Duration = Duration::from_secs(1);

/// Prints changes until `--count` is reached or the process is interrupted.
pub(crate) async fn run<B: Backend>(
    session: &mut Session<'_, B>,
    given: WatchArgs,
) -> Result<u8, Failure> {
    session.start("watch")?;
    let client = node(session).await?;
    let reference = given
        .reference
        .as_deref()
        .map(|name| session.reference(name))
        .transpose()?;
    let mut request = EventsRequest {
        after: given.since,
        wait: WAIT_SECONDS,
        publisher: given.publisher,
        kind: given.kind,
        reference,
        mine: given.mine,
    };
    let mut left = given.count.unwrap_or(u64::MAX);
    let mut printed = BTreeSet::new();
    loop {
        let answer = match client.events(&request).await {
            Ok(answer) => answer,
            Err(failure) if failure.slug() == ErrorCode::NodeBusy => {
                tokio::time::sleep(AGAIN).await;
                continue;
            }
            Err(failure) => return Err(failure),
        };
        request.after = Some(answer.data.next);
        for warning in &answer.warnings {
            let text = warning.text(session.output.language);
            session.output.say(&text);
        }
        let notices = answer.data.notices.iter().filter(|item| {
            (item.notice.as_ref()).is_some_and(|notice| printed.insert(notice.id.clone()))
        });
        for item in answer.data.items.iter().chain(notices) {
            match session.output.form {
                OutputFormat::Text => session
                    .output
                    .text(&render::events::line(item, session.screen))?,
                OutputFormat::Json | OutputFormat::Events => {
                    session.output.event(&Event::Item {
                        at: session.output.now,
                        item: Box::new(item.clone()),
                    })?
                }
            }
            left -= 1;
            if left == 0 {
                return Ok(0);
            }
        }
    }
}
