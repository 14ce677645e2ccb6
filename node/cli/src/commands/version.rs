//! `version`: shows the version of the program and of its formats.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{AnswerSource, ApiResponse, VersionData};
use kreisnetz_home::config::load_lenient;

use crate::invocation::Invocation;
use crate::render::screen::Screen;

#[derive(clap::Parser, Debug)]
#[command(name = "version")]
pub(super) struct VersionArgs {}

pub(super) fn main(mut invocation: Invocation<'_, '_>, _: VersionArgs) -> Result<u8, Failure> {
    // Unlike `drop_root`, this never changes the home's ownership.
    invocation.home().become_owner()?;
    let loaded = invocation.load_in_any_format(load_lenient)?;
    invocation.with_settings(&loaded, |session| {
        let response = ApiResponse::new(
            VersionData::current(),
            session.output.now,
            AnswerSource::Node,
        );
        session.print(&response, render).map(|()| 0)
    })
}

/// Renders name, version, revision, target and licence on one line.
fn render(response: &ApiResponse<VersionData>, screen: &Screen) -> String {
    let VersionData {
        version,
        target,
        format,
        counties,
        licence,
        ..
    } = &response.data;
    let description = match &response.data.revision {
        Some(revision) => {
            msg!("version-revision", version, revision, target, %format, counties, licence)
        }
        None => msg!("version-plain", version, target, %format, counties, licence),
    };
    screen.say(description) + "\n"
}
