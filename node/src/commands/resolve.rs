//! `resolve`: ends the warning about a release that this home has saved or uses.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Args, args};
use kreisnetz_api::{HeldRelease, Resolution, ResolveData, ResolveRequest};
use kreisnetz_wording::recalls::version_name;

use crate::connect::node_or_embedded;
use crate::render::layout::{marked_line, message_line};
use crate::render::screen::{Mark, Screen};
use crate::session::Session;

#[derive(clap::Parser, Debug)]
#[command(name = "resolve", alias = "erledigen")]
pub(super) struct ResolveArgs {
    #[arg(value_name = "REF")]
    reference: String,
    #[arg(long, conflicts_with = "keep")]
    gone: bool,
    #[arg(long)]
    keep: bool,
}

pub(super) async fn run(session: &mut Session<'_>, args: ResolveArgs) -> Result<u8, Failure> {
    let resolution = match (args.gone, args.keep) {
        (true, _) => Some(Resolution::Gone),
        (_, true) => Some(Resolution::Keep),
        _ => None,
    };
    let request = ResolveRequest {
        reference: session.reference(&args.reference)?,
        resolution,
        dry_run: session.global.dry_run,
    };

    let response = node_or_embedded(session).await?.call(&request).await?;
    session.print(&response, |response, screen| render(&response.data, screen))?;
    Ok(0)
}

fn render(data: &ResolveData, screen: &Screen) -> String {
    let describe = |release: &HeldRelease| {
        let version = version_name(screen.language, release.version.as_ref());
        args!["ref" => &release.reference, "version" => version]
    };

    let mut out = String::new();
    if data.resolved.is_empty() {
        out += &message_line(screen, "resolve-nothing", &Args::default());
    }
    if data.dry_run {
        for release in &data.resolved {
            out += &message_line(screen, "resolve-would", &describe(release));
        }
        return out + &message_line(screen, "nothing-written", &Args::default());
    }

    let done = match data.resolution {
        Resolution::Gone => "resolve-gone",
        Resolution::Keep => "resolve-kept",
    };
    for release in &data.resolved {
        out += &marked_line(screen, Mark::Success, done, &describe(release));
    }
    for release in &data.recorded {
        if release.has_warning {
            out += &marked_line(screen, Mark::Warning, "resolve-open", &describe(release));
        } else if data.resolution == Resolution::Gone {
            let has_returned = release.version.is_some()
                && data
                    .resolved
                    .iter()
                    .any(|gone| gone.selector() == release.selector());
            let key = if has_returned {
                "resolve-stated"
            } else {
                "resolve-recorded"
            };
            out += &message_line(screen, key, &describe(release));
        }
    }
    out
}
