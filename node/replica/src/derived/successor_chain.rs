//! Follows the field `successor` from one asset to the next.

use kreisnetz_api::failure::Failure;
use kreisnetz_entries::EntryKey;
use kreisnetz_store::StoreReader;

use super::Derived;
use super::update::readable_entry;

/// Maximum number of handovers that are followed.
const HANDOVERS_MAX: usize = 8;

/// Returns the assets that `subject` was handed over to, the latest last. They need not exist.
///
/// Returns none if the successors name each other, since no order can be told then.
pub fn successor_chain(
    derived: &Derived,
    reader: &StoreReader,
    subject: &EntryKey,
) -> Result<Vec<EntryKey>, Failure> {
    let mut chain: Vec<EntryKey> = Vec::new();
    while chain.len() < HANDOVERS_MAX {
        let last = chain.last().unwrap_or(subject);
        let Some(known) = derived.publisher(&last.publisher) else {
            break;
        };
        let found = readable_entry(known, last, reader)?;
        let Some(named) = found.and_then(|(_, entry)| entry.asset()?.successor()) else {
            break;
        };

        let next = derived.resolve(&named);
        if next == *subject || chain.contains(&next) {
            return Ok(Vec::new());
        }
        chain.push(next);
    }
    Ok(chain)
}
