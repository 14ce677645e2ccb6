//! The program, the guide and the service of the story, from `testnet/showcase`.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::checks::output_of;
use crate::failure::Failure;
use crate::step::{StepError, Story, unexpected};

/// The name of the program, its folder and its entry.
pub(super) const NAME: &str = "tonnentag";
pub(super) const SERVICE_DRAFT: &str = "abfuhrauskunft.toml";
pub(super) const GUIDE_FILE: &str = "abfuhrtermine.pdf";
/// The holiday that the first release lacks.
pub(super) const FORGOTTEN: &str = "Ostermontag";
const HOLIDAYS: &str = "feiertage.txt";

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

/// Commits the program to `checkout` with the wanted lines of its holidays, and tags it.
pub(super) fn release(
    checkout: &str,
    tag: &str,
    is_wanted: fn(&str) -> bool,
) -> Result<(), Failure> {
    output_of(
        Command::new("cp")
            .arg("-RT")
            .arg(original(NAME))
            .arg(checkout),
    )?;
    let path = Path::new(checkout).join(HOLIDAYS);
    let all = fs::read_to_string(&path).map_err(Failure::at_file(&path))?;
    let holidays: String = all
        .split_inclusive('\n')
        .filter(|line| is_wanted(line))
        .collect();
    fs::write(&path, holidays).map_err(Failure::at_file(&path))?;

    for arguments in [
        &["init"][..],
        &["add", "."],
        &["commit", "-m", tag],
        &["tag", tag],
    ] {
        // The user's settings may sign commits, run hooks or name another repository.
        let mut git = Command::new("git");
        git.env_clear()
            .env("PATH", std::env::var_os("PATH").unwrap_or_default());
        git.args([
            "-c",
            "user.name=Uelzen",
            "-c",
            "user.email=digital@uelzen.example",
        ]);
        output_of(git.current_dir(checkout).args(arguments))?;
    }
    Ok(())
}

/// Runs the program that `county` has saved in `folder`, and checks that `holiday` moves `day`.
pub(super) fn run(
    story: &Story,
    county: &str,
    folder: &str,
    day: &str,
    holiday: &str,
) -> Result<(), StepError> {
    let program = Path::new(&work_path(story, county, folder)?).join(NAME);
    story.show_prompt(county, &format!("{folder}/{NAME} {day}"));
    let output = output_of(Command::new(program).arg(day))?;
    story.show_output(&output, 1);
    if !output.contains(holiday) {
        return Err(unexpected(holiday, output));
    }
    Ok(())
}
