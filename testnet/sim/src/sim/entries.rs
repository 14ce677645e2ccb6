//! Entries of the simulated counties.
//!
//! Entries are valid but small. Traffic and bandwidth accounting use the scenario's nominal entry
//! size instead of the actual one.

use kreisnetz_catalog::{Change, Leaf};
use kreisnetz_entries::{ENTRY_BYTES_MAX, Slug};
use kreisnetz_identity::Digest;
use kreisnetz_protocol::limits::GOSSIP_MESSAGE_BYTES_MAX;

use super::rng::SimRng;

pub(crate) const KIND: &str = "asset";
/// Probability that a change withdraws an entry, in eighths.
const WITHDRAWAL_ODDS: u64 = 1;

/// A live entry with one file, whose digest is derived from the title.
#[derive(Clone, Debug)]
pub(crate) struct Asset {
    pub(crate) slug: Slug,
    pub(crate) title: String,
    pub(crate) file: Digest,
}

impl Asset {
    pub(crate) fn read(slug: &Slug, entry: &[u8]) -> Option<Self> {
        let [title] = kreisnetz_cbor::fields(entry, ENTRY_BYTES_MAX, ["title"]).ok()?;
        let title: String = kreisnetz_cbor::decode(title?, ENTRY_BYTES_MAX).ok()?;
        Some(Self {
            slug: slug.clone(),
            file: file(&title),
            title,
        })
    }
}

/// Returns the digest of the simulated file that belongs to the entry with this title.
pub(crate) fn file(title: &str) -> Digest {
    Digest::of(title.as_bytes())
}

pub(crate) fn put(slug: Slug, title: &str) -> Change {
    let entry = encode(&slug, title);
    Change::Put {
        slug,
        kind: KIND.into(),
        entry,
    }
}

pub(crate) fn encode(slug: &Slug, title: &str) -> Vec<u8> {
    kreisnetz_testkit::entry(slug.as_str(), title)
}

/// Returns a padded title that makes an entry about `entry_bytes` long. The entry never gets longer
/// than a gossip message.
///
/// The padding consists of random hex digits, which compress about as well as real entries.
pub(crate) fn title(version: u64, entry_bytes: u64) -> String {
    const OTHER_BYTES: usize = 50;
    let width = (entry_bytes as usize)
        .min(GOSSIP_MESSAGE_BYTES_MAX)
        .saturating_sub(OTHER_BYTES);

    let mut title = format!("Fassung {version} ");
    let mut rng = SimRng::of(version, "title");
    while title.len() < width {
        title += &format!("{:016x}", rng.number());
    }
    title
}

/// Returns the changes that create an initial catalog of `count` entries.
pub(crate) fn first(count: usize) -> Vec<Change> {
    (0..count)
        .filter_map(|number| Some(put(slug(number as u64)?, "erste Fassung")))
        .collect()
}

/// A withdrawal reason that erases the entry.
pub(crate) const ERASURE: &str = "legal";

/// Returns the entry that stands for a recall. The engine treats all kinds of entry alike.
pub(crate) fn recall() -> Option<Change> {
    Some(put("rueckruf".parse().ok()?, "Rückruf"))
}

/// Returns a random change to a catalog. A change to an existing entry is an erasure with
/// probability `erasures` / 1000.
pub(crate) fn change(
    held: &[Leaf],
    rng: &mut SimRng,
    title: &str,
    erasures: u32,
) -> Option<Change> {
    let number = rng.below(held.len() as u64 + 2);
    let withdraws = rng.below(8) < WITHDRAWAL_ODDS;
    match held.get(usize::try_from(number).unwrap_or_default()) {
        Some(leaf) if leaf.entry().is_some() && rng.per_mille(erasures) => Some(Change::Withdraw {
            slug: leaf.slug().clone(),
            reason: ERASURE.into(),
        }),
        Some(leaf) if withdraws && leaf.entry().is_some() => Some(Change::Withdraw {
            slug: leaf.slug().clone(),
            reason: "mistake".into(),
        }),
        Some(leaf) => Some(put(leaf.slug().clone(), title)),
        None => Some(put(slug(held.len() as u64)?, title)),
    }
}

pub(crate) fn slug(number: u64) -> Option<Slug> {
    format!("dienst-{number}").parse().ok()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn same_seed_generates_the_same_changes() {
        let held = [Leaf::live(
            "dienst-0".parse().unwrap(),
            "asset".into(),
            1,
            b"entry",
        )];
        let (mut one, mut other) = (SimRng::of(3, "changes"), SimRng::of(3, "changes"));
        for _ in 0..32 {
            assert_eq!(
                change(&held, &mut one, "neu", 0),
                change(&held, &mut other, "neu", 0)
            );
        }
    }
}
