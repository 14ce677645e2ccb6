//! Entries of the simulated counties.
//!
//! They are well-formed and small. The length that accounting and bandwidth use is the nominal one
//! of the scenario; the bytes are sized, not materialised.

use kreisnetz_catalog::{Change, Leaf};
use kreisnetz_entries::{ENTRY_BYTES_MAX, Slug};
use kreisnetz_identity::Digest;
use kreisnetz_protocol::limits::GOSSIP_MESSAGE_BYTES_MAX;
use serde::Serialize;

use super::dice::Dice;

pub(crate) const KIND: &str = "asset";
/// One change of eight withdraws, where there is something to withdraw.
const WITHDRAWN_OF_EIGHT: u64 = 1;

#[derive(Serialize)]
struct Small<'a> {
    v: u64,
    kind: &'a str,
    slug: &'a str,
    title: &'a str,
}

/// A live entry with one file, which its title identifies.
#[derive(Clone, Debug)]
pub(crate) struct Asset {
    pub(crate) slug: Slug,
    pub(crate) title: String,
    pub(crate) file: Digest,
}

impl Asset {
    pub(crate) fn read(slug: &Slug, entry: &[u8]) -> Option<Self> {
        let [title] = kreisnetz_canonical::fields(entry, ENTRY_BYTES_MAX, ["title"]).ok()?;
        let title: String = kreisnetz_canonical::decode(title?, ENTRY_BYTES_MAX).ok()?;
        Some(Self {
            slug: slug.clone(),
            file: file(&title),
            title,
        })
    }
}

/// Returns the file of the entries with this title.
pub(crate) fn file(title: &str) -> Digest {
    Digest::of(title.as_bytes())
}

/// Returns the change that puts an entry.
pub(crate) fn put(slug: Slug, title: &str) -> Change {
    let entry = encode(&slug, title);
    Change::Put {
        slug,
        kind: KIND.into(),
        entry,
    }
}

/// Returns the bytes of an entry.
pub(crate) fn encode(slug: &Slug, title: &str) -> Vec<u8> {
    kreisnetz_canonical::encode(&Small {
        v: 1,
        kind: KIND,
        slug: slug.as_str(),
        title,
    })
}

/// Returns a title with which a changed entry is nearly as long as the scenario says, as far as gossip
/// carries it. Random hexadecimal digits compress to 60 % there, as the entries of the demo do.
pub(crate) fn title(version: u64, entry_bytes: u64) -> String {
    const OTHER_BYTES: usize = 50;
    let width = (entry_bytes as usize)
        .min(GOSSIP_MESSAGE_BYTES_MAX)
        .saturating_sub(OTHER_BYTES);
    let (mut title, mut dice) = (format!("Fassung {version} "), Dice::of(version, "title"));
    while title.len() < width {
        title += &format!("{:016x}", dice.number());
    }
    title
}

/// Returns the changes that make a first catalog of so many entries.
pub(crate) fn first(count: usize) -> Vec<Change> {
    (0..count)
        .filter_map(|number| Some(put(slug(number as u64)?, "erste Fassung")))
        .collect()
}

/// Why an entry is withdrawn that must not be used any more.
pub(crate) const RECALL: &str = "recall";

/// Returns the change that recalls the first live entry.
pub(crate) fn recall(held: &[Leaf]) -> Option<Change> {
    let live = held.iter().find(|leaf| leaf.entry().is_some())?;
    Some(Change::Withdraw {
        slug: live.slug().clone(),
        reason: RECALL.into(),
    })
}

/// Returns one change to a catalog: an entry is new, newer or withdrawn. Of a thousand changes
/// to live entries, `recalls` are recalls.
pub(crate) fn change(held: &[Leaf], dice: &mut Dice, title: &str, recalls: u32) -> Option<Change> {
    let number = dice.below(held.len() as u64 + 2);
    let withdraws = dice.below(8) < WITHDRAWN_OF_EIGHT;
    match held.get(usize::try_from(number).unwrap_or_default()) {
        Some(leaf) if leaf.entry().is_some() && dice.is_one_of_thousand(recalls) => {
            Some(Change::Withdraw {
                slug: leaf.slug().clone(),
                reason: RECALL.into(),
            })
        }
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
    fn the_same_dice_make_the_same_change() {
        let held = [Leaf::live(
            "dienst-0".parse().unwrap(),
            "asset".into(),
            1,
            b"entry",
        )];
        let (mut one, mut other) = (Dice::of(3, "changes"), Dice::of(3, "changes"));
        for _ in 0..32 {
            assert_eq!(
                change(&held, &mut one, "neu", 0),
                change(&held, &mut other, "neu", 0)
            );
        }
    }
}
