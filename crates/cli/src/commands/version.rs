//! `version`: shows the version of the program and of its formats.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::args;
use kreisnetz_api::{Answer, Source, VersionData};

use crate::invocation::Invocation;
use crate::render::screen::Screen;

#[derive(clap::Parser, Debug)]
#[command(name = "version")]
pub(super) struct VersionArgs {}

pub(super) fn main(mut invocation: Invocation<'_, '_>, _: VersionArgs) -> Result<u8, Failure> {
    // Unlike `drop_root`, this never changes the home's ownership.
    invocation.home().become_owner(&[])?;
    invocation.with_session(|session| {
        session.start("version")?;
        let answer = Answer::new(VersionData::current(), session.output.now, Source::Node);
        session.print(&answer, text).map(|()| 0)
    })
}

/// Renders name, version, revision, target and licence on one line.
fn text(answer: &Answer<VersionData>, screen: &Screen) -> String {
    let data = &answer.data;
    let mut told = args![
        "version" => &data.version,
        "target" => &data.target,
        "format" => data.format.to_string(),
        "counties" => &data.counties,
        "licence" => &data.licence,
    ];
    let key = match &data.revision {
        Some(revision) => {
            told.set("revision", revision);
            "version-revision"
        }
        None => "version-plain",
    };
    screen.language.text(key, &told) + "\n"
}
