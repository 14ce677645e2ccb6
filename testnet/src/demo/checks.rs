//! Checks of the commands' JSON output and of downloaded files.

use std::path::Path;
use std::process::Command;

use serde_json::Value;

use crate::failure::Failure;
use crate::step::{StepError, unexpected};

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

/// Checks with `diff` that `saved` has exactly the files of `original`.
pub(super) fn require_same_files(original: &Path, saved: &Path) -> Result<(), StepError> {
    let output = Command::new("diff")
        .args(["--recursive", "--brief"])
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
