//! Signs the recovery of another county's identity as one of its guardians, with this node's
//! signing key.

use std::path::Path;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{KeyEventData, KeyStep};
use kreisnetz_identity::{GuardianKey, cosign_event, signers_of};

use super::Ceremony;
use super::ceremony::parsed;
use super::errors::refused;
use super::event_file::EventFile;
use super::officers::Officer;
use super::summary::summarize;
use crate::home::{Home, PLAIN_MODE, replace};
use crate::keys::offline_home::OfflineHome;
use crate::keys::recovery;
use crate::system::clock::Clock;

/// Adds the signature of this county, where the event names it as guardian. The node does not run
/// meanwhile.
///
/// # Errors
///
/// `import_invalid` where the file carries no recovery; `network_mismatch`; `usage` where this
/// county is not asked; `key_missing` where its signing key is another one by now; `declined`. The
/// file is as before then.
pub(super) fn consent(
    home: &Home,
    path: &Path,
    officer: &mut dyn Officer,
    dry_run: bool,
    clock: Clock,
) -> Result<KeyEventData, Failure> {
    let offline = OfflineHome::open(home, clock.now())?;
    let EventFile { log, event } = EventFile::read_with(path, &offline)?;
    Ceremony::Recover.require(&event)?;
    if log.network() != offline.log.network() {
        return Err(Failure::new(ErrorCode::NetworkMismatch)
            .with("expected", offline.log.network())
            .with("found", log.network()));
    }
    let own = recovery::consents(&log, event.claims())
        .into_iter()
        .find(|consent| consent.guardian == offline.log.publisher());
    let Some(own) = own else {
        return Err(Failure::new(ErrorCode::Usage)
            .detail("no_guardian")
            .with("publisher", log.name()));
    };
    log.missing(&event, &offline)
        .map_err(|error| refused(error, &log, &event))?;
    let key = home.read_signing_key()?;
    if offline.log.key_at(&own.tip) != GuardianKey::Key(key.public()) {
        return Err(Failure::new(ErrorCode::KeyMissing)
            .detail("guardian")
            .hint("guardian")
            .with("publisher", log.name()));
    }
    let planned = summarize(&log, &event, KeyStep::Planned, &offline)?;
    if dry_run {
        return Ok(KeyEventData { dry_run, ..planned });
    }
    let signers = signers_of(&event).map_err(|error| refused(error, &log, &event))?;
    if signers.contains(&key.public()) {
        return Err(Failure::new(ErrorCode::ExpectationFailed)
            .detail("consented")
            .with("publisher", log.name()));
    }
    officer.agree(&planned)?;
    let event = parsed(&cosign_event(&event, &[&key]).map_err(Failure::internal)?)?;
    let mut data = summarize(&log, &event, KeyStep::Signed, &offline)?;
    replace(path, PLAIN_MODE, &EventFile { log, event }.bytes())?;
    data.file = Some(path.display().to_string());
    let (step, whom) = if data.missing_guardians.is_empty() {
        ("--apply", "")
    } else {
        ("--consent", "")
    };
    data.next = vec![format!(
        "kreisnetz key recover {step} {}{whom}",
        path.display()
    )];
    Ok(data)
}
