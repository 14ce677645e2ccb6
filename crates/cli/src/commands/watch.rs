//! `watch`: prints changes in the catalogs as they happen.

use std::collections::BTreeSet;
use std::time::Duration;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Args, instant};
use kreisnetz_api::{Event, EventItem, EventsRequest, terminal};
use kreisnetz_present::wording::{labels, notices};

use crate::args::parse_number;
use crate::connect::require_node;
use crate::invocation::Invocation;
use crate::output::OutputFormat;
use crate::render::screen::{Layout, Screen};
use crate::session::Session;

/// Maximum duration of a long poll.
const LONG_POLL_SECONDS: u64 = 15;

/// Retry delay when the node is busy.
const RETRY_DELAY: Duration = Duration::from_secs(1);

#[derive(clap::Parser, Debug)]
#[command(name = "watch", alias = "beobachten")]
pub(super) struct WatchArgs {
    #[arg(long = "ref", value_name = "REF")]
    reference: Option<String>,
    #[arg(long, value_delimiter = ',')]
    publisher: Vec<String>,
    #[arg(long, value_delimiter = ',')]
    kind: Vec<String>,
    #[arg(long)]
    mine: bool,
    #[arg(long, value_name = "SEQ", value_parser = parse_number)]
    since: Option<u64>,
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..))]
    count: Option<u64>,
}

pub(super) fn main(invocation: Invocation<'_, '_>, args: WatchArgs) -> Result<u8, Failure> {
    invocation.global.reject_fields("watch")?;
    invocation.run(run, args)
}

/// Prints changes until `--count` is reached or the process is interrupted.
async fn run(session: &mut Session<'_>, args: WatchArgs) -> Result<u8, Failure> {
    session.start("watch")?;
    let client = require_node(session).await?;
    let reference = args
        .reference
        .as_deref()
        .map(|name| session.reference(name))
        .transpose()?;
    let mut request = EventsRequest {
        after: args.since,
        wait: LONG_POLL_SECONDS,
        publisher: args.publisher,
        kind: args.kind,
        reference,
        mine: args.mine,
    };
    let mut remaining = args.count.unwrap_or(u64::MAX);
    let mut printed = BTreeSet::new();
    loop {
        let response = match client.call(&request).await {
            Ok(response) => response,
            Err(failure) if failure.code() == ErrorCode::NodeBusy => {
                tokio::time::sleep(RETRY_DELAY).await;
                continue;
            }
            Err(failure) => return Err(failure),
        };
        request.after = Some(response.data.next);
        for warning in &response.warnings {
            let text = warning.text(session.output.language);
            session.output.note(&text);
        }
        let notices = response.data.notices.iter().filter(|item| {
            (item.notice.as_ref()).is_some_and(|notice| printed.insert(notice.id.clone()))
        });
        for item in response.data.items.iter().chain(notices) {
            match session.output.format {
                OutputFormat::Text => session.output.text(&line(item, session.screen))?,
                OutputFormat::Json | OutputFormat::Events => {
                    session.output.event(&Event::Item {
                        at: session.output.now,
                        item: Box::new(item.clone()),
                    })?
                }
            }
            remaining -= 1;
            if remaining == 0 {
                return Ok(0);
            }
        }
    }
}

/// Renders an event as one line.
fn line(item: &EventItem, screen: &Screen) -> String {
    let language = screen.language;
    let version = item
        .version
        .as_ref()
        .map(|version| terminal::line(version.as_untrusted()))
        .unwrap_or_default();
    let about: Vec<String> = item.about.iter().map(|name| terminal::line(name)).collect();
    let reference = terminal::line(&item.reference);
    if let Some(notice) = &item.notice {
        if screen.layout() == Layout::Pipe {
            let (at, what) = (item.signed_at, notice.what.name());
            let detail = super::inbox::plain_detail(notice);
            return format!(
                "{at}\t{what}\t{reference}\t{version}\t\t{}\n",
                terminal::line(&detail)
            );
        }
        let text = notices::text(language, notice).unwrap_or_default();
        return format!(
            "{}  {text}\n",
            instant(language, item.signed_at, screen.now)
        );
    }
    if screen.layout() == Layout::Pipe {
        let cells = [
            item.signed_at.to_string(),
            item.event.name().to_owned(),
            reference,
            version,
            about.join(" "),
            terminal::line(item.reason.as_deref().unwrap_or_default()),
        ];
        return cells.join("\t") + "\n";
    }
    let what = language.text(
        &format!("event-watch-{}", item.event.name()),
        &Args::default(),
    );
    let state = item
        .state
        .as_ref()
        .map(|state| labels::state(language, state));
    let reason = item
        .reason
        .as_ref()
        .map(|reason| labels::withdrawal(language, reason));
    let more: Vec<String> = [state, reason].into_iter().flatten().chain(about).collect();
    let more = if more.is_empty() {
        String::new()
    } else {
        format!("  ({})", more.join(", "))
    };
    let version = if version.is_empty() {
        version
    } else {
        format!(" {version}")
    };
    format!(
        "{}  {what}  {reference}{version}{more}\n",
        instant(language, item.signed_at, screen.now)
    )
}
