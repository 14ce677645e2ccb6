//! What trustees do: they vouch for newcomers, and change the charter.

use serde_json::Value;

use super::cast::OTHER_TRUSTEES;
use super::checks::expect_eq;
use crate::failure::Failure;
use crate::status;
use crate::step::{StepError, Story};
use crate::wait::STALL_MAX;

/// Lets `voucher` vouch for `county` as soon as the request has arrived.
pub(super) fn vouch(story: &Story, voucher: &str, county: &str) -> Result<(), StepError> {
    let node = story.node(voucher)?;
    node.poll_until(&["vouch", county, "--dry-run"], STALL_MAX, |_| Ok(()))?;
    node.json_retrying(&["vouch", county, "--yes"], STALL_MAX)?;
    Ok(())
}

/// Waits until `county` knows that it is a member.
pub(super) fn wait_until_admitted(story: &Story, county: &str) -> Result<(), StepError> {
    let node = story.node(county)?;
    node.poll_until(&["status"], STALL_MAX, |status| {
        expect_eq(&status::is_admitted(status).into(), true)
    })?;
    Ok(())
}

/// Lets the trustees other than the founder admit `county`, and shows their commands.
pub(super) fn admit(story: &Story, county: &str) -> Result<(), StepError> {
    for trustee in OTHER_TRUSTEES {
        story.show_command(trustee, &[story.text("vouch", "bürgen"), county]);
        vouch(story, trustee, county)?;
    }
    wait_until_admitted(story, county)
}

/// Lets the first of `signers` propose `changes`, and all of them sign. Waits until every running
/// node has the new charter.
pub(super) fn change_charter(
    story: &Story,
    changes: &[&str],
    signers: &[&str],
) -> Result<(), StepError> {
    let proposer = signers[0];
    let node = story.node(proposer)?;
    let path = story.member(proposer)?.home.join("proposal.cbor");
    let file = path.to_string_lossy();

    let propose = [&["charter", "propose"], changes, &["-o", &file]].concat();
    story.show_command(proposer, &propose);
    node.json_retrying(&propose, STALL_MAX)?;
    for signer in signers {
        let sheet = story.network.folder.sheet(signer);
        let sign = [
            "charter",
            "sign",
            &file,
            "--sheet",
            &sheet.to_string_lossy(),
            "--yes",
        ];
        story.show_command(signer, &sign[..3]);
        story.node(signer)?.json_retrying(&sign, STALL_MAX)?;
    }
    node.json_retrying(&["charter", "take", &file, "--yes"], STALL_MAX)?;
    std::fs::remove_file(&path).map_err(Failure::at_file(&path))?;

    let taken = node.json(&["charter", "show"], STALL_MAX)?;
    let is_taken =
        |charter: &Value| expect_eq(&charter["check_digits"], taken["check_digits"].clone());
    story
        .network
        .for_each(&story.network.running(), |_, node| {
            Ok(node.poll_until(&["charter", "show"], STALL_MAX, is_taken)?)
        })?;
    Ok(())
}
