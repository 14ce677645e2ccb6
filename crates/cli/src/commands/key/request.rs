//! Turns the arguments of `key` into a request for an event of the root keys.

use std::path::PathBuf;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_identity::{Basis, RevocationReason, SuccessionReason, Timestamp};
use kreisnetz_node::keys::{
    Ceremony, ClaimRequest, CompletionRequest, DelegationRequest, EventRequest, KeyOperation,
    KeyRequest, NewKeyFolders, RevocationRequest, RootFolders, RootKeysTo, RotationRequest,
    SuccessionRequest, VetoRequest,
};

use crate::args::{
    CeremonyArgs, DelegateArgs, KeyAction, RecoverArgs, RevokeArgs, RotateArgs, SucceedArgs,
};

/// Days that a delegation lasts, unless `--days` says otherwise.
const DAYS: u64 = 180;

/// Returns the request, and the files that speak for officers.
///
/// # Errors
///
/// `missing_input` for a flag that has to be there, `usage` for two that exclude each other.
pub(crate) fn request(
    action: KeyAction,
    dry_run: bool,
) -> Result<(KeyRequest, Vec<PathBuf>), Failure> {
    let (operation, passphrases) = match action {
        KeyAction::Show | KeyAction::Drill => {
            return Err(Failure::internal("key show signs nothing"));
        }
        KeyAction::Delegate(given) => delegate(given)?,
        KeyAction::Revoke(given) => revoke(given)?,
        KeyAction::Rotate(given) => rotate(given)?,
        KeyAction::Recover(given) => recover(given)?,
        KeyAction::Succeed(given) => succeed(given)?,
    };
    Ok((KeyRequest { dry_run, operation }, passphrases))
}

fn delegate(given: DelegateArgs) -> Result<(KeyOperation, Vec<PathBuf>), Failure> {
    let DelegateArgs {
        ceremony,
        days,
        new_epoch,
    } = given;
    require_one_way(&ceremony)?;
    operation(ceremony, Ceremony::Delegate, || {
        Ok(EventRequest::Delegation(DelegationRequest {
            days: days.unwrap_or(DAYS),
            new_epoch,
        }))
    })
}

/// Root keys are at hand, or an event is drafted for officers elsewhere.
fn require_one_way(ceremony: &CeremonyArgs) -> Result<(), Failure> {
    if ceremony.to.is_some() && !ceremony.root_dir.is_empty() {
        return Err(Failure::new(ErrorCode::Usage)
            .detail("conflict")
            .with("flag", "--to")
            .with("other", "--root-dir"));
    }
    Ok(())
}

fn revoke(given: RevokeArgs) -> Result<(KeyOperation, Vec<PathBuf>), Failure> {
    let RevokeArgs {
        ceremony,
        key,
        last_good,
        nothing_stands,
        reason,
    } = given;
    require_one_way(&ceremony)?;
    let is_said = last_good.is_some() || nothing_stands;
    let CeremonyArgs {
        root_dir,
        to,
        sign,
        apply,
        ..
    } = &ceremony;
    if !is_said && root_dir.is_empty() && to.is_none() && sign.is_none() && apply.is_none() {
        return Ok((KeyOperation::Heads { key }, Vec::new()));
    }
    operation(ceremony, Ceremony::Revoke, || {
        if !is_said {
            return Err(missing("--last-good"));
        }
        let reason = match reason.as_deref() {
            Some("lost") => RevocationReason::Lost,
            Some("retired") => RevocationReason::Retired,
            _ => RevocationReason::Stolen,
        };
        Ok(EventRequest::Revocation(RevocationRequest {
            key,
            last_good,
            reason,
        }))
    })
}

fn rotate(given: RotateArgs) -> Result<(KeyOperation, Vec<PathBuf>), Failure> {
    let RotateArgs {
        ceremony,
        next_dir,
        passphrase_dir,
        guardian,
        no_guardians,
        close,
    } = given;
    if ceremony.to.is_some() && ceremony.root_dir.is_empty() {
        return Err(missing("--root-dir"));
    }
    operation(ceremony, Ceremony::Rotate, || {
        let guardians = (no_guardians || !guardian.is_empty()).then_some(guardian);
        let next_dir = next_dir.ok_or_else(|| missing("--next-dir"))?;
        Ok(EventRequest::Rotation(RotationRequest {
            next_dir,
            passphrase_dir,
            guardians,
            close,
        }))
    })
}

fn recover(given: RecoverArgs) -> Result<(KeyOperation, Vec<PathBuf>), Failure> {
    let RecoverArgs {
        ceremony,
        claim,
        new_dir,
        officer,
        next_dir,
        passphrase_dir,
        guardian,
        consent,
        veto,
        complete,
        close,
    } = given;
    if let Some(file) = consent {
        return Ok((KeyOperation::Consent { file }, Vec::new()));
    }
    let is_step = claim.is_some() || veto || complete;
    if !is_step && ceremony.sign.is_none() && ceremony.apply.is_none() {
        return if ceremony.to.is_none() {
            Ok((KeyOperation::Claims, Vec::new()))
        } else {
            Err(missing("--claim"))
        };
    }
    let by_guardians = claim.as_deref().is_some_and(|basis| basis != "reserve");
    if by_guardians && ceremony.to.is_none() {
        return Err(missing("--to"));
    }
    operation(ceremony, Ceremony::Recover, || match claim.as_deref() {
        None if veto => Ok(EventRequest::Veto(VetoRequest)),
        None => Ok(EventRequest::Completion(CompletionRequest { close })),
        Some(basis) => {
            let basis = match basis {
                "guardians" => Basis::Guardians,
                "both" => Basis::Both,
                _ => Basis::Reserve,
            };
            let folders = match new_dir {
                Some(new_dir) => NewKeyFolders {
                    next: next_dir.unwrap_or_else(|| new_dir.clone()),
                    ..NewKeyFolders::together(new_dir)
                },
                None if officer.is_empty() => return Err(missing("--new-dir")),
                None => NewKeyFolders {
                    root: RootKeysTo::Officers(officer),
                    next: next_dir.ok_or_else(|| missing("--next-dir"))?,
                    passphrases: None,
                },
            };
            let folders = NewKeyFolders {
                passphrases: passphrase_dir,
                ..folders
            };
            Ok(EventRequest::Claim(ClaimRequest {
                basis,
                folders,
                consents: guardian,
            }))
        }
    })
}

fn succeed(given: SucceedArgs) -> Result<(KeyOperation, Vec<PathBuf>), Failure> {
    let SucceedArgs {
        ceremony,
        successor,
        reason,
        effective,
    } = given;
    operation(ceremony, Ceremony::Succeed, || {
        if successor.is_empty() {
            return Err(missing("--successor"));
        }
        let reason = match reason.as_deref() {
            Some("merged") => SuccessionReason::Merged,
            Some("split") => SuccessionReason::Split,
            Some(_) => SuccessionReason::Dissolved,
            None => return Err(missing("--reason")),
        };
        let effective = effective.as_deref().map(day).transpose()?;
        Ok(EventRequest::Succession(SuccessionRequest {
            successors: successor,
            reason,
            effective,
        }))
    })
}

/// Reads a day, which begins in UTC.
fn day(text: &str) -> Result<Timestamp, Failure> {
    let wrong = || {
        Failure::new(ErrorCode::Usage)
            .detail("values")
            .with("flag", "--effective")
            .with("value", text)
            .with("allowed", "01.01.2027, 2027-01-01")
    };
    let day = kreisnetz_entries::typed::date(text).ok_or_else(wrong)?;
    let begin = day.to_zoned(jiff::tz::TimeZone::UTC).map_err(|_| wrong())?;
    u64::try_from(begin.timestamp().as_second())
        .map(Timestamp::from_seconds)
        .map_err(|_| wrong())
}

fn operation(
    given: CeremonyArgs,
    ceremony: Ceremony,
    event: impl FnOnce() -> Result<EventRequest, Failure>,
) -> Result<(KeyOperation, Vec<PathBuf>), Failure> {
    let operation = match (given.to, given.sign, given.apply) {
        (Some(file), _, _) => KeyOperation::Draft {
            event: event()?,
            folders: RootFolders(given.root_dir),
            file,
        },
        (_, Some(file), _) => KeyOperation::Sign {
            ceremony,
            file,
            folders: folders(given.root_dir)?,
        },
        (_, _, Some(file)) => KeyOperation::Apply { ceremony, file },
        (None, None, None) => KeyOperation::AtOnce {
            folders: folders(given.root_dir)?,
            event: event()?,
        },
    };
    Ok((operation, given.passphrase_file))
}

fn folders(folders: Vec<PathBuf>) -> Result<RootFolders, Failure> {
    if folders.is_empty() {
        Err(missing("--root-dir"))
    } else {
        Ok(RootFolders(folders))
    }
}

fn missing(flag: &str) -> Failure {
    Failure::new(ErrorCode::MissingInput)
        .with("flag", flag)
        .hint("flag")
}
