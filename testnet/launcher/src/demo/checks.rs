//! Checks of the commands' JSON output and of downloaded files.

use std::path::Path;
use std::process::Command;

use serde_json::Value;

use super::cast::READER;
use crate::failure::Failure;
use crate::step::{StepError, Story, unexpected};
use crate::wait::STALL_MAX;

pub(super) fn expect_eq(value: &Value, expected: impl Into<Value>) -> Result<(), String> {
    let expected = expected.into();
    if *value == expected {
        Ok(())
    } else {
        Err(format!("{value} instead of {expected}"))
    }
}

pub(super) fn expect_hit(output: &Value, reference: &str) -> Result<(), String> {
    let found = pluck_strings(&output["items"], "ref");
    if found.contains(&reference) {
        Ok(())
    } else {
        Err(format!("{reference} is not among {found:?}"))
    }
}

pub(super) fn pluck_strings<'a>(items: &'a Value, key: &str) -> Vec<&'a str> {
    let items = items.as_array().map_or(&[][..], Vec::as_slice);
    items.iter().filter_map(|item| item[key].as_str()).collect()
}

/// Returns the stages of the users in the output of `show`, other than the entry's publisher.
pub(super) fn adopter_stages(shown: &Value) -> Vec<&str> {
    let users = shown["adopters_list"].as_array().into_iter().flatten();
    users
        .filter(|user| user["publisher"]["id"] != shown["publisher"]["id"])
        .filter_map(|user| user["stage"].as_str())
        .collect()
}

/// Runs a program that must succeed, and returns its standard output.
pub(super) fn output_of(command: &mut Command) -> Result<String, Failure> {
    let output = command
        .output()
        .map_err(Failure::at_file(Path::new(command.get_program())))?;
    if !output.status.success() {
        return Err(Failure::Command {
            command: format!("{command:?}"),
            message: String::from_utf8_lossy(&output.stderr).into_owned(),
        });
    }
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

/// Waits until the reader's inbox has a message of type `what` about `reference`.
pub(super) fn wait_for_message(
    story: &Story,
    what: &str,
    reference: &str,
) -> Result<(), StepError> {
    story
        .node(READER)?
        .poll_until(&["inbox"], STALL_MAX, |inbox| {
            let mut items = inbox["items"].as_array().into_iter().flatten();
            let is_found = items.any(|item| item["what"] == what && item["ref"] == reference);
            is_found.then_some(()).ok_or(format!("no message {what}"))
        })?;
    Ok(())
}

/// Checks with `diff` that `saved` has exactly the files of `original`.
pub(super) fn require_same_files(original: &Path, saved: &Path) -> Result<(), StepError> {
    let output = Command::new("diff")
        .args(["--recursive", "--brief", "--exclude=.git"])
        .args([original, saved])
        .output()
        .map_err(Failure::at_file(saved))?;
    if output.status.success() {
        return Ok(());
    }
    let differences = [output.stdout, output.stderr].concat();
    Err(unexpected(
        "the published files",
        String::from_utf8_lossy(&differences).trim(),
    ))
}
