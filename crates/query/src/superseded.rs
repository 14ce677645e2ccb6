//! Checks the signatures in a proof file against the key epochs known to a node.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{PublisherRequest, Shown, ShownPublisher};

use crate::Reading;

/// Marks each signature as superseded if this node knows a later epoch of its signer.
///
/// # Errors
///
/// Fails if a query fails. An unknown publisher is not an error.
pub async fn mark_superseded(shown: &mut Shown, node: &impl Reading) -> Result<(), Failure> {
    shown.signed.superseded = is_superseded(node, &shown.publisher, shown.signed.epoch).await?;
    for witness in shown.witnesses.iter_mut().chain(&mut shown.contradicted_by) {
        witness.superseded = is_superseded(node, &witness.publisher, witness.key_epoch).await?;
    }
    Ok(())
}

async fn is_superseded(
    node: &impl Reading,
    signer: &ShownPublisher,
    epoch: u64,
) -> Result<bool, Failure> {
    let county = signer.id.clone();
    match node.ask(PublisherRequest { county }).await {
        Ok(answer) => Ok(answer.data.heads.iter().any(|head| head.epoch > epoch)),
        Err(failure) if failure.slug() == ErrorCode::NotFound => Ok(false),
        Err(failure) => Err(failure),
    }
}
