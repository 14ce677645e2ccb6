//! The program, the guide and the service of the story. The program is part of the example content,
//! and the other two are in `testnet/launcher/showcase`.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::cast::{AUTHOR, PROGRAM};
use super::checks::output_of;
use crate::content;
use crate::failure::Failure;
use crate::step::{StepError, Story, unexpected};

/// The name of the program, its folder and its entry.
pub(super) const NAME: &str = "heidehelfer";
pub(super) const SERVICE_DRAFT: &str = "heidehelfer-hosting.toml";
pub(super) const GUIDE_FILE: &str = "helfersuche.pdf";
const SCRIPT: &str = "heidehelfer.sh";
const FOLDER: &str = "portal";
/// The lines of the example's draft that describe a release. In the story, git supplies them.
const RELEASE_LINES: [&str; 4] = [
    "version = ",
    "released = ",
    r#"role = "main""#,
    r#"role = "documentation""#,
];
const AGENCY: &str = "ehrenamt@landkreis.example";

/// A release of the program.
pub(super) struct Release {
    pub(super) version: &'static str,
    date: &'static str,
    /// The message of its tag.
    notes: &'static str,
    /// The part of the example's script that it lacks.
    missing: &'static str,
    /// The address that it prints for a volunteer who wants to stay private.
    contact: &'static str,
}

pub(super) const EARLIER: Release = Release {
    version: "1.9.0",
    date: "2026-02-09",
    notes: "Erste Veröffentlichung.",
    missing: r" | tr -d '\r'",
    contact: AGENCY,
};
pub(super) const FAULTY: Release = Release {
    version: "2.0.0",
    date: "2026-05-04",
    notes: "Liest auch Tabellen, die unter Windows gespeichert wurden.",
    missing: r#"[ "$consent" = ja ] || contact=$AGENCY"#,
    contact: "privat@post.example",
};
pub(super) const FIXED: Release = Release {
    version: "2.1.0",
    date: "2026-06-15",
    notes: "Zeigt Kontakte wieder nur mit Einwilligung an.",
    missing: "",
    contact: AGENCY,
};

impl Release {
    fn script(&self) -> Result<String, Failure> {
        let example = read(&program_folder().join(SCRIPT))?;
        Ok(example.replace(self.missing, ""))
    }

    /// Commits and tags it in the author's checkout, and publishes that with further `options`.
    pub(super) fn publish(&self, story: &Story, options: &[&str]) -> Result<(), StepError> {
        let checkout = checkout(story)?;
        write(&Path::new(&checkout).join(SCRIPT), &self.script()?)?;

        let tag = format!("v{}", self.version);
        self.git(&checkout, &["add", "--all"])?;
        self.git(&checkout, &["commit", "--message", self.notes])?;
        self.git(&checkout, &["tag", "--message", self.notes, &tag])?;
        story.show_prompt(AUTHOR, &format!("git tag {tag}"));

        let here = format!("{checkout}/.");
        let publish = [story.text("publish", "veröffentlichen"), &here];
        story.show_lines(AUTHOR, &[&publish, options, &["-y"]].concat(), 0)
    }

    /// Runs git on the day of this release, and without the settings of the user.
    fn git(&self, checkout: &str, arguments: &[&str]) -> Result<String, Failure> {
        let date = format!("{}T12:00:00Z", self.date);
        let mut git = Command::new("git");
        git.env_clear()
            .env("PATH", std::env::var_os("PATH").unwrap_or_default())
            .env("GIT_CONFIG_NOSYSTEM", "1")
            .envs([("GIT_AUTHOR_DATE", &date), ("GIT_COMMITTER_DATE", &date)])
            .args(["-c", "user.name=Landkreis Uelzen"])
            .args(["-c", "user.email=digital@uelzen.example"])
            .args(["-C", checkout]);
        output_of(git.args(arguments))
    }

    /// Runs the copy that `county` has saved, and checks which address it prints.
    pub(super) fn run(&self, story: &Story, county: &str) -> Result<(), StepError> {
        let program = Path::new(&folder(story, county)?).join(SCRIPT);
        // Two releases print the same address, so the output does not tell them apart.
        if read(&program)? != self.script()? {
            return Err(unexpected(self.version, "another release"));
        }

        let command = format!("{FOLDER}/{SCRIPT} suche Tablet");
        story.show_prompt(county, &command);
        let output = output_of(Command::new(program).args(["suche", "Tablet"]))?;
        story.show_output(&output, 1);
        if !output.contains(self.contact) {
            return Err(unexpected(self.contact, output));
        }
        Ok(())
    }
}

/// Returns the folder in which `county` has the program.
pub(super) fn folder(story: &Story, county: &str) -> Result<String, Failure> {
    work_path(story, county, FOLDER)
}

fn program_folder() -> PathBuf {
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

/// Returns the path of the author's git checkout of the program.
pub(super) fn checkout(story: &Story) -> Result<String, Failure> {
    work_path(story, AUTHOR, NAME)
}

/// Creates the author's checkout, and beside it a draft with the program's description, costs and
/// pictures. Returns the path of the draft.
pub(super) fn create_checkout(story: &Story) -> Result<String, Failure> {
    let checkout = checkout(story)?;
    let licence = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../LICENSE");
    output_of(
        Command::new("cp")
            .arg("-RT")
            .arg(program_folder())
            .arg(&checkout),
    )?;
    output_of(Command::new("cp").arg(licence).arg(&checkout))?;
    EARLIER.git(&checkout, &["init"])?;

    let example = read(&program_folder().with_extension("toml"))?;
    let description: String = example
        .split_inclusive('\n')
        .filter(|line| !RELEASE_LINES.iter().any(|part| line.contains(part)))
        .collect();
    let draft = format!("{checkout}.toml");
    write(Path::new(&draft), &description)?;
    Ok(draft)
}

fn read(path: &Path) -> Result<String, Failure> {
    fs::read_to_string(path).map_err(Failure::at_file(path))
}

fn write(path: &Path, text: &str) -> Result<(), Failure> {
    fs::write(path, text).map_err(Failure::at_file(path))
}
