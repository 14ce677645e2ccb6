//! Selects the use of a mirror.
//!
//! Such a use names the mirror's product instead of the entry. It thus counts for the mirrors of all
//! counties, and outlasts each of them.

use kreisnetz_api::AdoptRequest;
use kreisnetz_api::failure::{Cause, ErrorCode, Failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::reference::Reference;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_replica::Snapshot;
use kreisnetz_replica::derived::update::readable_entry;
use toml::Table;

use super::Selection;
use crate::desk::Values;
use crate::planner::Planner;

/// Returns the selection if `reference` names a mirror, or our own use of a product.
pub(super) fn select(
    planner: &Planner<'_>,
    reference: &Reference,
    request: &AdoptRequest,
    values: &Values,
) -> Result<Option<Selection>, Failure> {
    let snapshot = &planner.snapshot;
    let Some(subject) = visible_subject(snapshot, reference) else {
        return Ok(None);
    };
    let EntryKey { publisher, .. } = &subject;
    let Some(known) = snapshot.derived.publisher(publisher) else {
        return Ok(None);
    };
    let reader = &planner.sources.store_view.reader;
    let Some((_, entry)) = readable_entry(known, &subject, reader)? else {
        return Ok(None);
    };
    let Some(product) = entry.product() else {
        return Ok(None);
    };

    let before = if entry.mirror().is_some() {
        planner.uses.of(&product.key()).next().cloned()
    } else if *publisher == snapshot.own_id() {
        // The product may have no mirror any more.
        planner.sources.published(entry.slug())?
    } else {
        return Ok(None);
    };
    reject_version_flags(request)?;

    let mut selection = Selection {
        before,
        defaults: Values::new(),
        product: None,
        entry: None,
    };
    // Another mirror may spell the product differently, which must not change a published use.
    if selection.before.is_none() {
        let mut fields = Table::new();
        fields.insert("name".into(), product.name.into());
        if let Some(vendor) = product.vendor {
            fields.insert("vendor".into(), vendor.into());
        }
        selection.product = Some(fields);
        selection.defaults = defaults(&entry, values);
    }
    Ok(Some(selection))
}

/// Resolves `reference`, unless it is blocked or its publisher is not a member.
fn visible_subject(snapshot: &Snapshot, reference: &Reference) -> Option<EntryKey> {
    let membership = &snapshot.membership;
    let id = match reference.publisher() {
        None => snapshot.own_id(),
        Some(name) => membership.resolve(&snapshot.derived, name).ok()?.0,
    };
    let subject = snapshot
        .derived
        .resolve_subject(&EntryKey::new(id, reference.slug().clone()));
    let EntryKey { publisher, .. } = &subject;
    let is_visible = membership.is_member_or_own(publisher) && !membership.blocks(&subject);
    is_visible.then_some(subject)
}

/// Returns the values that a new use of `mirror` starts with.
fn defaults(mirror: &Entry, given: &Values) -> Values {
    let mut defaults = Values::new();
    defaults.insert("stage".into(), Stage::Interest.value().into());
    if !given.contains_key("tasks[0]") {
        for (index, task) in mirror.tasks().enumerate() {
            defaults.insert(format!("tasks[{index}]"), task.to_owned());
        }
    }
    defaults
}

/// Rejects the flags that concern a version, which is not tracked for a product.
fn reject_version_flags(request: &AdoptRequest) -> Result<(), Failure> {
    let flag = if request.update {
        "--update"
    } else if request.publish_version.is_some() {
        "--publish-version"
    } else {
        return Ok(());
    };
    Err(
        Failure::new(ErrorCode::Usage, msg!("error-usage-product_version", flag)).with_cause(
            Cause::Flag {
                flag: flag.to_owned(),
            },
        ),
    )
}
