//! Checks the signatures in a proof file against the key epochs known to a node.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{ApiResult, PublisherData, PublisherRequest, Shown, ShownPublisher};

/// Marks each signature as superseded if `look_up` returns a later epoch of its signer.
///
/// # Errors
///
/// Fails if a query fails. An unknown publisher is not an error.
pub async fn mark_superseded(
    shown: &mut Shown,
    look_up: impl AsyncFn(PublisherRequest) -> ApiResult<PublisherData>,
) -> Result<(), Failure> {
    shown.signed.superseded = is_superseded(&look_up, &shown.publisher, shown.signed.epoch).await?;
    for witness in shown.witnesses.iter_mut().chain(&mut shown.contradicted_by) {
        witness.superseded = is_superseded(&look_up, &witness.publisher, witness.key_epoch).await?;
    }
    Ok(())
}

async fn is_superseded(
    look_up: &impl AsyncFn(PublisherRequest) -> ApiResult<PublisherData>,
    signer: &ShownPublisher,
    epoch: u64,
) -> Result<bool, Failure> {
    let county = signer.id.clone();
    match look_up(PublisherRequest { county }).await {
        Ok(answer) => Ok(answer.data.heads.iter().any(|head| head.epoch > epoch)),
        Err(failure) if failure.slug() == ErrorCode::NotFound => Ok(false),
        Err(failure) => Err(failure),
    }
}
