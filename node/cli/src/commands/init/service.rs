//! Under `sudo`, `init` runs in a child process, and its parent controls the packaged service.
//!
//! The parent starts the service only if it has stopped it, or if the child has signed the county's first
//! catalog. Any other home may be a restored clone, which must not run before `recover`.

use std::process::Command;

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_home::Home;

use crate::interrupt;

/// The exit code with which the child reports success and asks for the start. No error has it.
pub(super) const START: u8 = 200;

/// Whether this process is the child of [`supervise`].
pub(super) fn is_supervised(home: &Home) -> bool {
    home.service_unit().is_some() && home.acts_for_user()
}

/// Runs `init` as the home's owner, and returns its exit code. If it `needs_stop`, a running `unit` is
/// stopped meanwhile.
pub(super) fn supervise(home: &Home, unit: &str, needs_stop: bool) -> Result<u8, Failure> {
    // The service must return even if the user interrupts the child.
    interrupt::leave_to_child();
    let is_stopped = needs_stop && systemctl("is-active", unit).is_ok();
    if is_stopped {
        systemctl("stop", unit)?;
    }

    let exit = home.run_as_owner_for_user().map(|status| {
        let code = status.code().and_then(|code| u8::try_from(code).ok());
        code.unwrap_or(ErrorCode::Interrupted.exit())
    });
    if is_stopped || exit == Ok(START) {
        systemctl("start", unit)?;
    }
    exit.map(|code| if code == START { 0 } else { code })
}

fn systemctl(verb: &str, unit: &str) -> Result<(), Failure> {
    let why = match Command::new("systemctl").args([verb, unit]).output() {
        Ok(output) if output.status.success() => return Ok(()),
        Ok(output) => String::from_utf8_lossy(&output.stderr).into_owned(),
        Err(error) => error.to_string(),
    };
    Err(failure!("error-not_ready-systemctl", verb, unit, why)
        .hint(msg!("hint-not_ready-systemctl", unit)))
}
