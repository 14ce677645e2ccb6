//! `acknowledge`: clears the alarm raised by heads signed with our key on another machine.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{AcknowledgeData, AcknowledgeRequest, Answer, Source};
use kreisnetz_identity::Timestamp;
use kreisnetz_store::Reader;

use super::{Announce, Authoring, blocking};
use kreisnetz_home::system::clock::moment_of;
use kreisnetz_home::{Home, HomeLock, store};
use kreisnetz_query::foreign_heads;

impl<N: Announce> Authoring<N> {
    /// Acknowledges the foreign heads and returns them.
    ///
    /// # Errors
    ///
    /// `expectation_failed` if another foreign head has arrived since the user saw the list.
    pub async fn acknowledge(
        &self,
        request: AcknowledgeRequest,
    ) -> Result<Answer<AcknowledgeData>, Failure> {
        let reader = self.sources.store_view.reader.clone();
        let data = blocking(move || plan(&reader, request)).await?;
        if let Some(count) = count_to_store(&data)
            && !self.storage.acknowledge(count).await?
        {
            return Err(changed());
        }
        Ok(self.sources.answer(data))
    }
}

/// Like [`Authoring::acknowledge`], but operates on the home of a stopped node.
///
/// # Errors
///
/// Additionally `not_initialised`, `home_in_use` and disk errors.
pub fn acknowledge_stopped(
    home: &Home,
    request: AcknowledgeRequest,
    now: Timestamp,
) -> Result<Answer<AcknowledgeData>, Failure> {
    home.require_initialised()?;
    let _lock = HomeLock::acquire(home)?;
    let mut store = store::open(home)?;
    let data = plan(store.reader(), request)?;
    if let Some(count) = count_to_store(&data)
        && !store
            .acknowledge(count)
            .map_err(|fault| store::fault_failure(&fault))?
    {
        return Err(changed());
    }
    Ok(Answer::new(data, moment_of(now), Source::Store))
}

fn plan(reader: &Reader, request: AcknowledgeRequest) -> Result<AcknowledgeData, Failure> {
    let foreign_heads = foreign_heads(reader)?;
    if request
        .count
        .is_some_and(|seen| seen != foreign_heads.count)
    {
        return Err(changed());
    }
    Ok(AcknowledgeData {
        dry_run: request.dry_run,
        foreign_heads,
    })
}

fn count_to_store(data: &AcknowledgeData) -> Option<u64> {
    Some(data.foreign_heads.count).filter(|count| *count > 0 && !data.dry_run)
}

fn changed() -> Failure {
    Failure::new(ErrorCode::ExpectationFailed)
        .detail("alarm")
        .hint("shown")
}
