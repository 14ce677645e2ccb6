//! `acknowledge`: clears the alarm that is raised when another machine signs a head with our key.

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{AcknowledgeData, AcknowledgeRequest, AnswerSource, ApiResponse, moment_of};
use kreisnetz_identity::Timestamp;
use kreisnetz_store::StoreReader;

use super::{Announce, Authoring, blocking};
use kreisnetz_home::{Home, HomeLock, store};
use kreisnetz_query::foreign_heads;

impl<N: Announce> Authoring<N> {
    /// Clears the alarm raised when another machine signs with our key. Returns the
    /// heads signed by that machine.
    ///
    /// # Errors
    ///
    /// `expectation_failed` if that machine has signed another version since the user reviewed
    /// them.
    pub async fn acknowledge(
        &self,
        request: AcknowledgeRequest,
    ) -> Result<ApiResponse<AcknowledgeData>, Failure> {
        let db = self.sources.store_view.db.clone();
        let data = blocking(move || plan(&db, request)).await?;
        if let Some(count) = count_to_acknowledge(&data)
            && !self.storage.acknowledge(count).await?
        {
            return Err(alarm_changed_error());
        }
        Ok(self.sources.respond(data))
    }
}

/// Like [`Authoring::acknowledge`], but for a stopped node.
///
/// # Errors
///
/// Also fails with `not_initialised`, `home_in_use` or a disk error.
pub fn acknowledge_stopped(
    home: &Home,
    request: AcknowledgeRequest,
    now: Timestamp,
) -> Result<ApiResponse<AcknowledgeData>, Failure> {
    home.require_publisher()?;
    let _lock = HomeLock::acquire(home)?;
    let mut store = store::open(home)?;
    let data = plan(store.reader(), request)?;
    if let Some(count) = count_to_acknowledge(&data)
        && !store
            .acknowledge_alarm(count)
            .map_err(|error| store::storage_failure(&error))?
    {
        return Err(alarm_changed_error());
    }
    Ok(ApiResponse::new(data, moment_of(now), AnswerSource::Store))
}

fn plan(db: &StoreReader, request: AcknowledgeRequest) -> Result<AcknowledgeData, Failure> {
    let foreign_heads = foreign_heads(db)?;
    if request
        .count
        .is_some_and(|seen| seen != foreign_heads.count)
    {
        return Err(alarm_changed_error());
    }
    Ok(AcknowledgeData {
        dry_run: request.dry_run,
        foreign_heads,
    })
}

fn count_to_acknowledge(data: &AcknowledgeData) -> Option<u64> {
    let count = data.foreign_heads.count;
    (count > 0 && !data.dry_run).then_some(count)
}

fn alarm_changed_error() -> Failure {
    failure!("error-expectation_failed-alarm").hint(msg!("hint-expectation_failed-shown"))
}
