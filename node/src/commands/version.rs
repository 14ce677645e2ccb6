//! `version`: shows the version of the program and of its formats.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::args;
use kreisnetz_api::{AnswerSource, ApiResponse, VersionData};

use crate::invocation::Invocation;
use crate::render::screen::Screen;

#[derive(clap::Parser, Debug)]
#[command(name = "version")]
pub(super) struct VersionArgs {}

pub(super) fn main(mut invocation: Invocation<'_, '_>, _: VersionArgs) -> Result<u8, Failure> {
    // Unlike `drop_root`, this never changes the home's ownership.
    invocation.home().become_owner(&[])?;
    invocation.with_session(|session| {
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
    let data = &response.data;
    let mut msg_args = args![
        "version" => &data.version,
        "target" => &data.target,
        "format" => data.format.to_string(),
        "counties" => &data.counties,
        "licence" => &data.licence,
    ];
    let key = match &data.revision {
        Some(revision) => {
            msg_args.set("revision", revision);
            "version-revision"
        }
        None => "version-plain",
    };
    screen.language.text(key, &msg_args) + "\n"
}
