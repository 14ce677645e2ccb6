//! Change log for incremental index updates.
//!
//! Each row contains up to 1,000 changes, so that an initial sync does not write one row per leaf.

use std::collections::BTreeSet;

use kreisnetz_catalog::{BLOCKED_REASON, Content, Head};
use kreisnetz_entries::Slug;
use kreisnetz_identity::{PublisherId, Timestamp};
use redb::{ReadTransaction, ReadableTable, WriteTransaction};

use crate::difference::Difference;
use crate::tables::{CHANGES, LoggedChange, META, META_SEQUENCE};
use crate::{StorageError, record};

/// Number of recent changes after which the log starts to drop the oldest ones. A search index that
/// falls further behind must be rebuilt.
pub const CHANGES_MAX: u64 = 65_536;
/// Maximum number of changes per row. At about 100 bytes each, a row stays well below 1 MB.
const CHANGES_PER_ROW: usize = 1_000;

/// An item in the change log. It records that an entry was added, changed or removed.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct ChangeRecord {
    /// Sequence number, starting at 1.
    pub sequence: u64,
    pub publisher: PublisherId,
    pub slug: Slug,
    /// Time at which the publisher signed the head that contains the change.
    pub issued: Timestamp,
    /// Revision number of the new entry or withdrawal. `None` if the slug was removed or its
    /// content is unchanged.
    pub rev: Option<u64>,
    /// Whether the slug had a live entry before this change.
    pub replaces: bool,
    /// The reason for the withdrawal, if the entry is now withdrawn or blocked.
    pub withdrawn: Option<String>,
}

/// Result of reading the change log after a given sequence number.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Changes {
    /// The changes after the given sequence number, oldest first.
    Since(Vec<ChangeRecord>),
    /// The sequence number is too old or unknown, so the caller must rebuild its index.
    Rebuild,
}

/// Appends changes to the log and trims old rows. Returns the last sequence number.
pub(crate) fn append(
    transaction: &WriteTransaction,
    head: &Head,
    difference: &Difference<'_>,
    blocked: &BTreeSet<Slug>,
) -> Result<u64, StorageError> {
    let put = difference.put.iter().map(|leaf| {
        let reason = match leaf.content() {
            Content::Withdrawn { reason } => Some(reason.as_str()),
            Content::Live { .. } => blocked.contains(leaf.slug()).then_some(BLOCKED_REASON),
        };
        let is_renumbered = difference.renumbered.contains(leaf.slug());
        (
            leaf.slug().as_str(),
            if is_renumbered { 0 } else { leaf.rev() },
            difference.replaced.contains(leaf.slug()),
            reason,
        )
    });
    let removed = difference
        .removed
        .iter()
        .map(|slug| (slug.as_str(), 0, false, None));
    let changes: Vec<LoggedChange<'_>> = put.chain(removed).collect();
    let mut meta = transaction.open_table(META)?;
    let mut sequence = record::read_number(&meta, META_SEQUENCE)?;
    if changes.is_empty() {
        return Ok(sequence);
    }
    let mut log = transaction.open_table(CHANGES)?;
    for row in changes.chunks(CHANGES_PER_ROW) {
        sequence += row.len() as u64;
        log.insert(
            sequence,
            (
                head.publisher.as_bytes(),
                head.issued.as_seconds(),
                row.to_vec(),
            ),
        )?;
    }
    log.retain_in(..=sequence.saturating_sub(CHANGES_MAX), |_, _| false)?;
    record::write(&mut meta, META_SEQUENCE, &sequence.to_be_bytes())?;
    Ok(sequence)
}

/// Reads at most `limit` changes that come after the sequence number `watermark`.
pub(crate) fn since(
    transaction: &ReadTransaction,
    watermark: u64,
    limit: usize,
) -> Result<Changes, StorageError> {
    let current = record::read_number(&transaction.open_table(META)?, META_SEQUENCE)?;
    if watermark == current {
        return Ok(Changes::Since(Vec::new()));
    }
    let log = transaction.open_table(CHANGES)?;
    let oldest = log.first()?.map_or(u64::MAX, |(last, row)| {
        first_sequence(last.value(), row.value().2.len())
    });
    if watermark > current || oldest > watermark + 1 {
        return Ok(Changes::Rebuild);
    }
    let mut changes = Vec::new();
    for row in log.range(watermark + 1..)? {
        let (last, row) = row?;
        let (publisher, issued, slugs) = row.value();
        let numbered = (first_sequence(last.value(), slugs.len())..)
            .zip(slugs)
            .skip_while(|(sequence, _)| *sequence <= watermark);
        for (sequence, (slug, rev, replaces, withdrawn)) in numbered.take(limit - changes.len()) {
            let slug = slug
                .parse()
                .map_err(|_| StorageError::corrupt("invalid slug in change log"))?;
            changes.push(ChangeRecord {
                sequence,
                publisher: PublisherId::from_bytes(*publisher),
                slug,
                issued: Timestamp::from_seconds(issued),
                rev: (rev > 0).then_some(rev),
                replaces,
                withdrawn: withdrawn.map(str::to_owned),
            });
        }
        if changes.len() >= limit {
            break;
        }
    }
    Ok(Changes::Since(changes))
}

/// Returns the first of `count` consecutive sequence numbers that end at `last`.
const fn first_sequence(last: u64, count: usize) -> u64 {
    last.saturating_sub(count as u64) + 1
}
