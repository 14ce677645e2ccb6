//! `resolve`: ends the warning about a release that this home has saved or uses.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{Resolution, ResolveData, ResolveRequest};

use crate::connect::node_or_embedded;
use crate::folders::render_holders;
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
    let mut out = String::new();
    if data.resolved.is_empty() {
        out += &message_line(screen, msg!("resolve-nothing"));
    }
    if data.dry_run {
        for release in &data.resolved {
            let reference = &release.reference;
            let version = release.label.name();
            out += &message_line(screen, msg!("resolve-would", ref = reference, version));
            out += &render_holders(release, screen);
        }
        return out + &message_line(screen, msg!("nothing-written"));
    }

    for release in &data.resolved {
        let reference = &release.reference;
        let version = release.label.name();
        let done = match data.resolution {
            Resolution::Gone => msg!("resolve-gone", ref = reference, version),
            Resolution::Keep => msg!("resolve-kept", ref = reference, version),
        };
        out += &marked_line(screen, Mark::Success, done);
        if data.resolution == Resolution::Gone {
            out += &render_holders(release, screen);
        }
    }
    for release in &data.recorded {
        let reference = &release.reference;
        let version = release.label.name();
        if release.has_warning {
            out += &marked_line(
                screen,
                Mark::Warning,
                msg!("resolve-open", ref = reference, version),
            );
        } else if data.resolution == Resolution::Gone {
            let message = msg!("resolve-recorded", ref = reference, version);
            out += &message_line(screen, message);
        }
    }
    out
}
