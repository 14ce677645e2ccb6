//! Inspects and signs charter files, and checks them before they are taken. This needs no running node,
//! so a trustee can sign on an offline machine.

use std::sync::Arc;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{CharterChangeKind, CharterData, CharterRelation, Publisher};
use kreisnetz_catalog::Chain;
use kreisnetz_entries::county::{find_strict, parse_ags};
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
    require_no_fork(description)
}

/// Fails if the version in `description` would undo what the trustees have decided since it was proposed.
///
/// # Errors
///
/// `expectation_failed`.
pub fn require_no_fork(description: &CharterData) -> Result<(), Failure> {
    let Some(effect) = &description.effect else {
        return Ok(());
    };
    let lifts_block = effect.changes.iter().any(|change| change.kind.ends_block());
    match effect.relation {
        CharterRelation::Fork => Err(failure!("error-expectation_failed-charter_outdated")
            .hint(msg!("hint-expectation_failed-charter_outdated"))),
        CharterRelation::Unrelated if lifts_block => {
            Err(failure!("error-expectation_failed-charter_unrelated")
                .hint(msg!("hint-expectation_failed-charter_unrelated")))
        }
        _ => Ok(()),
    }
}

/// Checks the memberships that the version in `description` would end without a block. Such a county may
/// have joined after the proposal, so it must be among the `dropped` ones.
///
/// Returns whether a confirmation must do instead. That is so if the version blocks a publisher, because a
/// thief could otherwise delay his block with ever new false members.
///
/// # Errors
///
/// `missing_input`.
pub fn check_lapses(description: &CharterData, dropped: &[String]) -> Result<bool, Failure> {
    let Some(effect) = &description.effect else {
        return Ok(false);
    };
    let is_blocked = |member: &Publisher| description.blocked.iter().any(|one| one.id == member.id);
    let is_named = |member: &Publisher| dropped.iter().any(|name| is_name_of(member, name));
    let mut lapsing: Vec<_> = effect.lapsing.iter().collect();
    lapsing.retain(|member| !is_blocked(member) && !is_named(member));
    if lapsing.is_empty() {
        return Ok(false);
    }

    let changes = match &description.predecessor {
        Some(predecessor) if effect.changes.is_empty() => &predecessor.changes,
        _ => &effect.changes,
    };
    if changes
        .iter()
        .any(|change| change.kind == CharterChangeKind::Blocked)
    {
        return Ok(true);
    }

    let slugs: Vec<_> = lapsing.iter().map(|member| member.slug.as_str()).collect();
    Err(
        failure!("error-missing_input-take_lapsing", names = slugs.join(", ")).hint(msg!(
            "hint-missing_input-take_lapsing",
            names = slugs.join(",")
        )),
    )
}

fn is_name_of(member: &Publisher, name: &str) -> bool {
    let ags = parse_ags(name).or_else(|| Some(find_strict(name).ok()?.ags()));
    [&member.id, &member.slug].contains(&&name.to_lowercase())
        || ags.is_some_and(|ags| member.ags == Some(ags.to_string()))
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
