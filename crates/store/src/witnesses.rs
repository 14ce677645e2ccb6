//! Stores witnesses. A witness is another county's statement that it has seen a publisher's head.

use std::cmp::Reverse;

use kreisnetz_catalog::{VerifiedWitness, Witness};
use kreisnetz_identity::PublisherId;
use redb::{ReadableTable, Table, WriteTransaction};

use crate::tables::{Id, WITNESSES, WITNESSES_MAX};
use crate::{ReadError, Reader, StorageError, identities};

/// Lowest and highest possible IDs of a witnessing county.
const BOUNDS: [[u8; 32]; 2] = [[0; 32], [0xff; 32]];

/// Outcome of storing a witness statement.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum WitnessOutcome {
    /// The statement was stored, replacing any previous one from the same county.
    Stored,
    /// The store already has a statement from the same county that takes precedence.
    NotPreferred,
    /// The publisher already has the maximum number of statements.
    Full,
    /// The witnessing county's identity is not stored.
    IdentityMissing,
}

/// Creates the table so that readers can open it.
pub(crate) fn create_table(transaction: &WriteTransaction) -> Result<(), StorageError> {
    transaction.open_table(WITNESSES)?;
    Ok(())
}

pub(crate) fn insert(
    transaction: &WriteTransaction,
    witness: &VerifiedWitness,
) -> Result<WitnessOutcome, StorageError> {
    if !identities::contains(transaction, &witness.author())? {
        return Ok(WitnessOutcome::IdentityMissing);
    }
    let mut table = transaction.open_table(WITNESSES)?;
    let (subject, author) = (witness.item().publisher, witness.author());
    let key = (subject.as_bytes(), author.as_bytes());
    let existing = table
        .get(key)?
        .map(|bytes| parse(bytes.value()))
        .transpose()?;
    match existing {
        Some(existing) if !is_better(witness, &existing) => {
            return Ok(WitnessOutcome::NotPreferred);
        }
        Some(_) => {}
        None => {
            if !evict_if_full(&mut table, witness)? {
                return Ok(WitnessOutcome::Full);
            }
        }
    }
    table.insert(key, witness.encode().as_slice())?;
    Ok(WitnessOutcome::Stored)
}

/// Whether `new` should replace `existing`.
///
/// Prefers the newer signing key, then the newer catalog head, then the earlier signature. The key
/// takes priority because an older key may have been stolen.
fn is_better(new: &VerifiedWitness, existing: &Witness) -> bool {
    (new.head().epoch, new.item().rank, Reverse(new.issued()))
        > (
            existing.epoch(),
            existing.item().rank,
            Reverse(existing.issued()),
        )
}

/// Makes room for `witness`, evicting an older statement about the same publisher if necessary.
/// Returns `false` if there is no room.
fn evict_if_full(
    table: &mut Table<'_, (Id, Id), &'static [u8]>,
    witness: &VerifiedWitness,
) -> Result<bool, StorageError> {
    let subject = witness.item().publisher;
    let mut stored = Vec::new();
    for bytes in rows(table, &subject)? {
        let existing = parse(&bytes)?;
        stored.push((existing.item().rank, existing.author()));
    }
    if stored.len() < WITNESSES_MAX {
        return Ok(true);
    }
    match stored.iter().min() {
        Some((position, oldest)) if *position < witness.item().rank => {
            table.remove((subject.as_bytes(), oldest.as_bytes()))?;
            Ok(true)
        }
        _ => Ok(false),
    }
}

impl Reader {
    /// Returns other counties' statements that they have seen the catalog of `publisher`.
    ///
    /// The caller must verify them.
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
) -> Result<Vec<Vec<u8>>, StorageError> {
    let [first, last] = &BOUNDS;
    let mut rows = Vec::new();
    for row in table.range((publisher.as_bytes(), first)..=(publisher.as_bytes(), last))? {
        rows.push(row?.1.value().to_vec());
    }
    Ok(rows)
}

fn parse(bytes: &[u8]) -> Result<Witness, StorageError> {
    Witness::parse(bytes).map_err(|_| StorageError::corrupt("invalid witness"))
}
