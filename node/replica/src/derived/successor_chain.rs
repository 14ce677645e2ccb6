//! Follows the field `successor` from one asset to the next.

use kreisnetz_api::failure::Failure;
use kreisnetz_entries::EntryKey;
use kreisnetz_store::StoreReader;

use super::Derived;
use super::update::readable_entry;

/// Maximum number of successors that are followed.
const SUCCESSORS_MAX: usize = 8;

/// Returns the assets that have succeeded `entry_key`, the latest last. They need not exist.
///
/// Returns none if the successors name each other, since no order can be told then.
pub fn successor_chain(
    derived: &Derived,
    db: &StoreReader,
    entry_key: &EntryKey,
) -> Result<Vec<EntryKey>, Failure> {
    let mut chain: Vec<EntryKey> = Vec::new();
    while chain.len() < SUCCESSORS_MAX {
        let last = chain.last().unwrap_or(entry_key);
        let Some(known) = derived.publisher(&last.publisher) else {
            break;
        };
        let found = readable_entry(known, last, db)?;
        let Some(named) = found.and_then(|(_, entry)| entry.asset()?.successor()) else {
            break;
        };

        let next = derived.resolve(&named);
        if next == *entry_key || chain.contains(&next) {
            return Ok(Vec::new());
        }
        chain.push(next);
    }
    Ok(chain)
}
