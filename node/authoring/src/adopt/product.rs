//! Selects the use of a mirror.
//!
//! Such a use names the mirror's product instead of the entry. It thus counts for the mirrors of all
//! counties, and outlasts each of them.

use kreisnetz_api::AdoptRequest;
use kreisnetz_api::failure::{Cause, Failure, failure};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::entry::Entry;
use kreisnetz_replica::LiveEntry;
use toml::Table;

use super::{Selection, initial_values};
use crate::editing::Values;
use crate::planner::Planner;

/// Returns the selection if `key` names a mirror, or our own use of a product.
pub(super) fn select(
    planner: &Planner<'_>,
    key: &EntryKey,
    request: &AdoptRequest,
    values: &Values,
) -> Result<Option<Selection>, Failure> {
    let snapshot = &planner.snapshot;
    let Some(LiveEntry { entry, .. }) = snapshot.valid_entry(key)? else {
        return Ok(None);
    };
    let Some(product) = entry.product() else {
        return Ok(None);
    };

    let before = if entry.mirror().is_some() {
        planner.uses.of(&product.key()).next().cloned()
    } else if key.publisher == snapshot.own_id() {
        // The product may have no mirror any more.
        planner.sources.published(entry.slug())?
    } else {
        return Ok(None);
    };
    reject_update(request)?;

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
        selection.defaults = initial_values(snapshot, key);
        selection.defaults.extend(inherited_tasks(&entry, values));
    }
    Ok(Some(selection))
}

/// Returns the tasks of `mirror`, unless the user has `given` some.
fn inherited_tasks(mirror: &Entry, given: &Values) -> Values {
    if given.contains_key("tasks[0]") {
        return Values::new();
    }
    let tasks = mirror.tasks().enumerate();
    tasks
        .map(|(index, task)| (format!("tasks[{index}]"), task.to_owned()))
        .collect()
}

/// Rejects `--update`, because no version is tracked for a product.
fn reject_update(request: &AdoptRequest) -> Result<(), Failure> {
    if !request.update {
        return Ok(());
    }
    let flag = "--update";
    Err(
        failure!("error-usage-product_version", flag).with_cause(Cause::Flag {
            flag: flag.to_owned(),
        }),
    )
}
