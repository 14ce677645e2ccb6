//! Output of `version`.

use kreisnetz_api::i18n::args;
use kreisnetz_api::{Answer, VersionData};

use super::screen::Screen;

/// Renders name, version, revision, target and licence on one line.
#[must_use]
pub fn text(answer: &Answer<VersionData>, screen: &Screen) -> String {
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
