//! Checks the signatures in a proof file against the key epochs known to a node.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{ApiResult, ProofContents, ProofPublisher, PublisherData, PublisherRequest};

/// Marks each signature in `contents` whose key has since been replaced.
///
/// # Errors
///
/// Fails if a query fails. An unknown publisher is not an error.
pub async fn mark_superseded(
    contents: &mut ProofContents,
    look_up: impl AsyncFn(PublisherRequest) -> ApiResult<PublisherData>,
) -> Result<(), Failure> {
    contents.signed.superseded =
        is_superseded(&look_up, &contents.publisher, contents.signed.epoch).await?;
    for witness in contents
        .witnesses
        .iter_mut()
        .chain(&mut contents.contradicted_by)
    {
        witness.superseded = is_superseded(&look_up, &witness.publisher, witness.key_epoch).await?;
    }
    Ok(())
}

async fn is_superseded(
    look_up: &impl AsyncFn(PublisherRequest) -> ApiResult<PublisherData>,
    signer: &ProofPublisher,
    epoch: u64,
) -> Result<bool, Failure> {
    let county = signer.id.clone();
    match look_up(PublisherRequest { county }).await {
        Ok(response) => Ok(response.data.heads.iter().any(|head| head.epoch > epoch)),
        Err(failure) if failure.code() == ErrorCode::NotFound => Ok(false),
        Err(failure) => Err(failure),
    }
}
