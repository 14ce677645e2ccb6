//! The program, the guide and the service of the story. The program is part of the example content,
//! and the other two are in `testnet/showcase`.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::cast::PROGRAM;
use super::checks::output_of;
use crate::content;
use crate::failure::Failure;
use crate::step::{StepError, Story, unexpected};

/// The name of the program, its folder and its entry.
pub(super) const NAME: &str = "heidehelfer";
pub(super) const SERVICE_DRAFT: &str = "heidehelfer-hosting.toml";
pub(super) const GUIDE_FILE: &str = "helfersuche.pdf";
const SCRIPT: &str = "heidehelfer.sh";
/// The line of the script that the faulty release lacks.
const CONSENT_CHECK: &str = r#"[ "$consent" = ja ] || contact=$AGENCY"#;

/// A release of the program.
pub(super) struct Release {
    pub(super) version: &'static str,
    /// The folder in which a county saves it.
    pub(super) folder: &'static str,
    /// The address that it prints for a volunteer who wants to stay private.
    contact: &'static str,
}

pub(super) const FAULTY: Release = Release {
    version: "2.0.0",
    folder: "portal-2.0.0",
    contact: "privat@post.example",
};
/// The program as it is in the example content.
pub(super) const FIXED: Release = Release {
    version: "2.1.0",
    folder: "portal-2.1.0",
    contact: "ehrenamt@landkreis.example",
};

pub(super) fn program_folder() -> PathBuf {
    content::folder().join(PROGRAM)
}

pub(super) fn original(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("showcase")
        .join(name)
}

/// Returns a path for a county's own work, which is deleted with its home.
pub(super) fn work_path(story: &Story, county: &str, name: &str) -> Result<String, Failure> {
    let folder = story.member(county)?.home.join("work");
    fs::create_dir_all(&folder).map_err(Failure::at_file(&folder))?;
    Ok(folder.join(name).display().to_string())
}

pub(super) fn program_draft() -> PathBuf {
    program_folder().with_extension("toml")
}

/// Writes the faulty release to `folder`, and its draft beside it. Returns the path of the draft.
pub(super) fn write_faulty_release(folder: &str) -> Result<String, Failure> {
    output_of(
        Command::new("cp")
            .arg("-RT")
            .arg(program_folder())
            .arg(folder),
    )?;
    let script = Path::new(folder).join(SCRIPT);
    let code = fs::read_to_string(&script).map_err(Failure::at_file(&script))?;
    fs::write(&script, code.replace(CONSENT_CHECK, "")).map_err(Failure::at_file(&script))?;

    let source = program_draft();
    let text = fs::read_to_string(&source).map_err(Failure::at_file(&source))?;
    let draft = format!("{folder}.toml");
    fs::write(&draft, text.replace(FIXED.version, FAULTY.version))
        .map_err(Failure::at_file(&draft))?;
    Ok(draft)
}

/// Runs the `release` that `county` has saved, and checks which address it prints.
pub(super) fn run(story: &Story, county: &str, release: &Release) -> Result<(), StepError> {
    let folder = release.folder;
    let program = Path::new(&work_path(story, county, folder)?).join(SCRIPT);
    story.show_prompt(county, &format!("{folder}/{SCRIPT} suche Tablet"));
    let output = output_of(Command::new(program).args(["suche", "Tablet"]))?;
    story.show_output(&output, 1);
    if !output.contains(release.contact) {
        return Err(unexpected(release.contact, output));
    }
    Ok(())
}
