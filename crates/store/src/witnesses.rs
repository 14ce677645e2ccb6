//! Stores witnesses: statements by other counties that they have seen a publisher's head.

use std::cmp::Reverse;

use kreisnetz_catalog::{VerifiedWitness, Witness};
use kreisnetz_identity::PublisherId;
use redb::{ReadableTable, Table, WriteTransaction};

use crate::tables::{Id, WITNESSES, WITNESSES_MAX};
use crate::{ReadError, Reader, StorageFault, identities};

/// Lowest and highest possible witness IDs.
const BOUNDS: [[u8; 32]; 2] = [[0; 32], [0xff; 32]];

/// Outcome of storing a witness.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum WitnessKept {
    /// The witness was stored, replacing any previous one from the same county.
    New,
    /// The witness already stored for this county is preferred: it is for a newer head, or it was
    /// signed earlier for the same head.
    Held,
    /// The publisher already has the maximum number of witnesses, and none of them is for an older
    /// head.
    Full,
    /// The witnessing county's identity is not stored.
    IdentityMissing,
}

/// Creates the table so that readers can open it.
pub(crate) fn make_table(transaction: &WriteTransaction) -> Result<(), StorageFault> {
    transaction.open_table(WITNESSES)?;
    Ok(())
}

pub(crate) fn keep(
    transaction: &WriteTransaction,
    witness: &VerifiedWitness,
) -> Result<WitnessKept, StorageFault> {
    if !identities::contains(transaction, &witness.witness())? {
        return Ok(WitnessKept::IdentityMissing);
    }
    let mut table = transaction.open_table(WITNESSES)?;
    let (subject, speaker) = (witness.item().publisher, witness.witness());
    let key = (subject.as_bytes(), speaker.as_bytes());
    let held = table
        .get(key)?
        .map(|bytes| parsed(bytes.value()))
        .transpose()?;
    match held {
        Some(held) if !is_better(witness, &held) => return Ok(WitnessKept::Held),
        Some(_) => {}
        None => {
            if !make_room(&mut table, witness)? {
                return Ok(WitnessKept::Full);
            }
        }
    }
    table.insert(key, witness.encode().as_slice())?;
    Ok(WitnessKept::New)
}

/// Prefers the witness signed in a newer epoch, since older keys may have been stolen. Ties go to
/// the higher witnessed head, then to the earlier statement.
fn is_better(new: &VerifiedWitness, held: &Witness) -> bool {
    (new.head().epoch, new.item().rank, Reverse(new.issued()))
        > (held.epoch(), held.item().rank, Reverse(held.issued()))
}

/// Frees a slot if the publisher has the maximum number of witnesses. Evicts the witness for the
/// oldest head, but only if the new witness is for a newer head. Returns whether a slot is free.
fn make_room(
    table: &mut Table<'_, (Id, Id), &'static [u8]>,
    witness: &VerifiedWitness,
) -> Result<bool, StorageFault> {
    let subject = witness.item().publisher;
    let mut kept = Vec::new();
    for bytes in rows(table, &subject)? {
        let held = parsed(&bytes)?;
        kept.push((held.item().rank, held.witness()));
    }
    if kept.len() < WITNESSES_MAX {
        return Ok(true);
    }
    match kept.iter().min() {
        Some((position, oldest)) if *position < witness.item().rank => {
            table.remove((subject.as_bytes(), oldest.as_bytes()))?;
            Ok(true)
        }
        _ => Ok(false),
    }
}

impl Reader {
    /// Returns the encoded witnesses for a publisher, sorted by witnessing county. The caller must
    /// verify them.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
    pub fn witnesses(&self, publisher: &PublisherId) -> Result<Vec<Vec<u8>>, ReadError> {
        Ok(rows(&self.begin()?.open_table(WITNESSES)?, publisher)?)
    }
}

fn rows(
    table: &impl ReadableTable<(Id, Id), &'static [u8]>,
    publisher: &PublisherId,
) -> Result<Vec<Vec<u8>>, StorageFault> {
    let [first, last] = &BOUNDS;
    let mut rows = Vec::new();
    for row in table.range((publisher.as_bytes(), first)..=(publisher.as_bytes(), last))? {
        rows.push(row?.1.value().to_vec());
    }
    Ok(rows)
}

fn parsed(bytes: &[u8]) -> Result<Witness, StorageFault> {
    Witness::parse(bytes).map_err(|_| StorageFault::damaged("a witness"))
}
