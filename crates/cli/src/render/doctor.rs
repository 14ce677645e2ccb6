//! Output of `doctor`.

use std::path::Path;

use kreisnetz_api::i18n::args;
use kreisnetz_api::{Answer, DoctorData};

use super::layout::said;
use super::screen::Screen;
use super::status::line;

/// Renders all checks, and the path of the report if one was written.
#[must_use]
pub fn text(answer: &Answer<DoctorData>, report: Option<&Path>, screen: &Screen) -> String {
    let checks = answer.data.checks.iter().map(|check| line(check, screen));
    let report = report.map(|path| {
        let file = path.display().to_string();
        said(screen, "doctor-report", &args!["file" => file])
    });
    checks.chain(report).collect()
}
