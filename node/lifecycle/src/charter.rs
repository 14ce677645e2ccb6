//! Inspects and signs charter files without a running node, for example on an offline machine.

use std::sync::Arc;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{CharterData, CharterRelation};
use kreisnetz_catalog::Chain;
use kreisnetz_identity::{Identity, PublisherId, RecoveryKey, SecretKey};

use crate::recover::root_keys;
use crate::recovery_sheet::RecoverySheet;
use kreisnetz_query::charter::report::NameResolver;
use kreisnetz_replica::derived::{Derived, MembershipView};

/// Describes a charter using only the data in `chain`.
pub fn describe(chain: &Chain) -> CharterData {
    let placeholder = PublisherId::from_bytes([0; 32]);
    let membership = MembershipView::from_charter(placeholder, Arc::new(chain.clone()));
    NameResolver::new(&Derived::default(), &membership, &[]).describe(chain)
}

/// Checks that a trustee can review every change in `chain` before signing it.
///
/// `description` must describe `chain`.
///
/// # Errors
///
/// - `usage` for the first version of a charter
/// - `import_invalid` if the preceding version is missing or some content cannot be displayed
/// - `expectation_failed` if `chain` conflicts with the node's charter
pub fn require_signable(chain: &Chain, description: &CharterData) -> Result<(), Failure> {
    if chain.predecessor().is_none() {
        return Err(failure!("error-usage-charter_first").hint(msg!("hint-usage-charter_first")));
    }
    if chain.approval().is_none() {
        return Err(failure!("error-import_invalid-charter_incomplete")
            .hint(msg!("hint-import_invalid-charter_incomplete")));
    }
    if !chain.is_well_formed_proposal() {
        return Err(failure!("error-import_invalid-charter_irregular")
            .hint(msg!("hint-import_invalid-charter_irregular")));
    }
    if let Some(effect) = &description.effect
        && effect.relation == CharterRelation::Fork
    {
        return Err(failure!("error-expectation_failed-charter_outdated")
            .hint(msg!("hint-expectation_failed-charter_outdated")));
    }
    Ok(())
}

/// Signs the charter with the keys on the trustees' recovery `sheets`. Calls `prompt` for any
/// missing keys.
///
/// # Errors
///
/// `signature_invalid` if a sheet does not belong to a trustee, `key_missing` if there are too few
/// sheets.
pub fn sign(
    chain: &mut Chain,
    sheets: &[RecoverySheet],
    mut prompt: impl FnMut(usize) -> Result<RecoveryKey, Failure>,
) -> Result<(), Failure> {
    let mut trustees = Vec::new();
    for sheet in sheets {
        let trustee = trustee_of(chain, sheet)?;
        if !trustees.contains(&trustee) {
            trustees.push(trustee);
        }
    }

    for identity in trustees {
        let own = sheets.iter().filter(|sheet| owns(&identity, sheet));
        let keys = root_keys(&identity, own, &mut prompt)?;
        let keys: Vec<&SecretKey> = keys.values().collect();
        chain.sign(&keys).map_err(Failure::internal)?;
    }
    Ok(())
}

/// Returns the trustee of the preceding version who owns `sheet`.
fn trustee_of(chain: &Chain, sheet: &RecoverySheet) -> Result<Arc<Identity>, Failure> {
    let approval = chain.approval();
    let trustee = approval
        .iter()
        .flat_map(|approval| &approval.predecessor.trustees)
        .find(|trustee| owns(&trustee.identity, sheet));
    match trustee {
        Some(trustee) => Ok(Arc::clone(&trustee.identity)),
        None => Err(failure!("error-signature_invalid-charter_sheet")
            .hint(msg!("hint-signature_invalid-charter_sheet"))),
    }
}

fn owns(identity: &Identity, sheet: &RecoverySheet) -> bool {
    let root = sheet.key.root_key().public();
    identity.root_keys().contains(&root)
}
