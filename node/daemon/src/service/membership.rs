//! Handlers that change who is a member: the charter and the local policy.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{
    Admission, ApiResult, CharterData, CharterOperation, Decision, Publisher, SetTrustRequest,
    TrustData, TrustRequest,
};
use kreisnetz_catalog::CHAIN_BYTES_MAX;
use kreisnetz_catalog::admission::Register;
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_home::policy;

use super::{BODY_BYTES_MAX, Handler, Node};

impl Handler for CharterOperation {
    /// Maximum size of the request body. It fits a hex-encoded charter file and the other fields.
    const BODY_BYTES_MAX: usize = 2 * CHAIN_BYTES_MAX + BODY_BYTES_MAX;

    async fn handle(self, node: &Node) -> ApiResult<CharterData> {
        let (response, update) = node.read(move |catalogs| catalogs.charter(&self)).await?;
        if let Some(update) = update {
            node.storage.update_charter(update).await?;
            // Whoever connects next must be offered the new charter.
            node.forward().await?;
        }
        Ok(response)
    }
}

impl Handler for SetTrustRequest {
    async fn handle(self, node: &Node) -> ApiResult<TrustData> {
        let decision = self.rule;
        let query = TrustRequest {
            county: self.county,
        };
        let before = node.query(query.clone()).await?;
        require_applicable(&before.data, decision)?;

        let key = policy::key_of(&before.data);
        let mut lapsing = lapsing_members(node, key.clone(), decision).await?;
        lapsing.retain(|other| other.id != before.data.publisher.id);

        let mut response = if self.dry_run {
            let mut preview = before.clone();
            decision.preview(&mut preview.data);
            preview
        } else {
            apply_decision(node, key, decision).await?;
            node.query(query).await?
        };
        response.data.dry_run = self.dry_run;
        response.data.decided = Some(decision);
        response.data.lapsing = lapsing;
        response.data.undo = policy::undo_command(&before.data);
        Ok(response)
    }
}

fn require_applicable(about: &TrustData, decision: Decision) -> Result<(), Failure> {
    let usage = |message| Failure::new(ErrorCode::Usage, message);
    let is_own = about.publisher.admission == Admission::Own;
    match (&about.entry, decision) {
        (None, _) if is_own => Err(usage(msg!("error-usage-vouch_self"))),
        (Some(slug), _) if is_own => {
            Err(usage(msg!("error-usage-hide_own")).hint(msg!("hint-usage-hide_own", slug)))
        }
        (Some(_), Decision::Ignore) => Err(usage(msg!("error-usage-ignore_entry"))),
        _ => Ok(()),
    }
}

/// Returns the publishers that would lose their membership through a decision about `key`.
async fn lapsing_members(
    node: &Node,
    key: String,
    decision: Decision,
) -> Result<Vec<Publisher>, Failure> {
    let path = policy::path(&node.home);
    let view = node.store_view.clone();
    let lapsing = spawn_blocking(move || {
        let (policy, _) = policy::plan(&path, &key, decision)?;
        let change = |register: &mut Register| register.set_policy(policy);
        let snapshot = view.snapshot();
        Ok::<_, Failure>(snapshot.membership.lapsing(&snapshot.derived, change))
    });
    lapsing.await.map_err(Failure::internal)?
}

/// Writes a decision about `key` to the policy file, and recomputes the membership.
async fn apply_decision(node: &Node, key: String, decision: Decision) -> Result<(), Failure> {
    let path = policy::path(&node.home);
    let storage = node.storage.clone();
    // Run in a separate task: a client disconnect cancels this future, but once the policy is
    // written, it must also be applied.
    let applying = tokio::spawn(async move {
        let decide = move || policy::decide(&path, &key, decision);
        let policy = spawn_blocking(decide).await;
        storage.admit(policy.map_err(Failure::internal)??).await
    });
    applying.await.map_err(Failure::internal)??;
    Ok(())
}
