//! Plays random histories, and recovers from a copy of any age. No default undoes a decision, and true answers
//! leave nothing of a thief's but recalls.

use std::collections::BTreeSet;

use kreisnetz_catalog::Content;
use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::release::ReleaseId;
use kreisnetz_entries::tree::{Tree, TreeMap};
use rand_chacha::ChaCha8Rng;
use rand_chacha::rand_core::{Rng, SeedableRng};

use super::releases::map;
use super::*;

const HISTORIES: u64 = 150;

fn below(bound: usize, random: &mut ChaCha8Rng) -> usize {
    random.next_u32() as usize % bound
}

fn put_entry(kind: &str, slug: &str, text: u64, body: Tree) -> Change {
    let root = TreeMap::from_iter([
        ("v", Tree::Uint(1)),
        ("kind", kind.into()),
        ("slug", slug.into()),
        ("issued", "2026-11-20".into()),
        ("modified", "2026-11-20".into()),
        ("title", map([("de", text.to_string().into())])),
        ("body", body),
    ]);
    let entry = Entry::from_root(root).unwrap();
    Change::Put {
        slug: entry.slug().clone(),
        kind: kind.to_owned(),
        entry: entry.bytes().to_vec(),
    }
}

/// Returns what one command changes in `catalog`. Each text is new.
fn random_step(random: &mut ChaCha8Rng, catalog: &Catalog) -> Vec<Change> {
    let text = catalog.head.seq;
    let one_of = below(2, random);
    let leaf = &catalog.leaves[below(catalog.leaves.len(), random)];
    let reason = || map([("de", "Lücke".into())]);
    match below(8, random) {
        0 | 1 => vec![put_entry("service", &format!("bus{one_of}"), text, map([]))],
        2 => {
            let digest = Digest::of(&text.to_be_bytes());
            let manifest = map([
                ("digest", digest.into()),
                ("bytes", Tree::Uint(1)),
                ("files", Tree::Uint(1)),
            ]);
            let body = map([("number", Tree::Uint(text)), ("manifest", manifest)]);
            let release = format!("plan{one_of}--{}", ReleaseId::of(&digest));
            vec![
                put_entry("asset", &format!("plan{one_of}"), text, map([])),
                put_entry("release", &release, text, body),
            ]
        }
        3 => vec![put_entry(
            "recall",
            &format!("recall{one_of}"),
            text,
            map([("reason", reason())]),
        )],
        4 => vec![put_entry("vouch", &format!("vouch{one_of}"), text, map([]))],
        5 if leaf.entry().is_some() => vec![withdraw(leaf.slug().as_str(), "replaced")],
        _ => {
            let is_covered = |other: &&Leaf| *other == leaf || other.slug().asset() == *leaf.slug();
            let covered = catalog.leaves.iter().filter(is_covered);
            let unerased = covered.filter(|leaf| !leaf.is_erased());
            unerased
                .map(|leaf| withdraw(leaf.slug().as_str(), "personal-data"))
                .collect()
        }
    }
}

/// Appends `steps` signed versions to `history`.
fn play(history: &mut Vec<Catalog>, steps: usize, signer: &Signer, random: &mut ChaCha8Rng) {
    for _ in 0..steps {
        let last = history.last().unwrap();
        let tree = LeafTree::new(&last.leaves);
        let revision = Revision::next(Some(&last.head), &tree, random_step(random, last), 0);
        let entry = |digest: &Digest| last.entries.get(digest).cloned();
        let signed = revision.unwrap().sign(signer, clock().now(), &tree, entry);
        let mut next = Catalog::from(signed.unwrap());
        next.entries.extend(last.entries.clone());
        history.push(next);
    }
}

type Contents = BTreeMap<Slug, Content>;

fn contents(leaves: &[Leaf]) -> Contents {
    let leaves = leaves.iter().filter(|leaf| leaf.slug().as_str() != "node");
    leaves
        .map(|leaf| (leaf.slug().clone(), leaf.content().clone()))
        .collect()
}

/// Answers some of the questions, and those truthfully.
struct Witness<'a> {
    stolen: Option<bool>,
    put_back: Option<bool>,
    /// The entries that the thief has changed. `None` if the witness knows nothing about single changes.
    forged: Option<&'a BTreeSet<String>>,
}

impl Operator for Witness<'_> {
    fn was_key_stolen(&mut self, _: &[RecentChange]) -> Result<Option<bool>, Failure> {
        Ok(self.stolen)
    }

    fn was_put_back(&mut self) -> Result<Option<bool>, Failure> {
        Ok(self.put_back)
    }

    fn is_own_change(&mut self, change: &RecentChange, _: Question) -> Result<Answer, Failure> {
        Ok(Answer {
            is_own: self.forged.map(|forged| !forged.contains(&change.slug)),
            is_for_all: false,
        })
    }

    fn prompt_key(&mut self, _: usize) -> Result<RecoveryKey, Failure> {
        Err(ErrorCode::MissingInput.into())
    }

    fn confirm(&mut self, _: &ApiResponse<RecoverData>) -> Result<(), Failure> {
        Ok(())
    }
}

/// Returns the recovered catalog, or `None` if the recovery stops for an answer.
fn recover(
    ours: &Catalog,
    has_key: bool,
    network: &Catalog,
    mut witness: Witness<'_>,
) -> Option<Contents> {
    let local_state = LocalState {
        catalog: Some(ours.clone()),
        has_key,
        ..LocalState::default()
    };
    let catalogs = Catalogs::new(&local_state, None, answered(network.clone()));
    let request = RecoverRequest::default();
    let selection = catalogs
        .choose_base(&request, &mut witness)
        .and_then(|base| {
            Selection::new(
                base.catalog,
                base.age,
                &catalogs.all(),
                &request.patterns,
                |_| false,
                |change, question| witness.is_own_change(change, question),
            )
        });
    match selection {
        Ok(selection) => Some(contents(&selection.leaves())),
        Err(failure) => {
            assert_eq!(failure.code(), ErrorCode::MissingInput, "{failure}");
            None
        }
    }
}

/// Checks that `recovered` has the erasures, recalls and vouches of `history`, and no erased text.
#[track_caller]
fn assert_keeps_decisions(recovered: &Contents, history: &[Catalog], seed: u64) {
    let is_protected = |leaf: &Leaf| ["recall", "vouch"].contains(&leaf.kind());
    for leaf in &history.last().unwrap().leaves {
        if is_protected(leaf) && leaf.entry().is_some() {
            assert_eq!(recovered.get(leaf.slug()), Some(leaf.content()), "{seed}");
        }
    }

    // A recall or a vouch outlasts an erasure that may be a thief's.
    for (index, catalog) in history.iter().enumerate() {
        let erased = catalog.leaves.iter().filter(|leaf| leaf.is_erased());
        for erasure in erased.filter(|leaf| !is_protected(leaf)) {
            let earlier = history[..index].iter().flat_map(|before| &before.leaves);
            let mut texts =
                earlier.filter(|leaf| leaf.slug() == erasure.slug() && leaf.entry().is_some());
            let now = recovered.get(erasure.slug());
            assert!(texts.all(|text| Some(text.content()) != now), "{seed}");
        }
    }
}

/// Calls `check` with the county's own history, its copy at some point, and whether that is a snapshot.
fn for_each_history(mut check: impl FnMut(&[Catalog], usize, bool, &Signer, u64)) {
    let county = County::new();
    let signer = county.signer();
    let first = county.local_state().catalog.unwrap();
    for seed in 0..HISTORIES {
        let mut random = ChaCha8Rng::seed_from_u64(seed);
        let mut history = vec![first.clone()];
        play(&mut history, 10, &signer, &mut random);
        let copied = below(history.len(), &mut random);
        for has_key in [false, true] {
            check(&history, copied, has_key, &signer, seed);
        }
    }
}

#[test]
fn no_default_undoes_a_decision() {
    let nothing = BTreeSet::new();
    let mut by_default = 0;
    for_each_history(|history, copied, has_key, _, seed| {
        let newest = history.last().unwrap();
        // A key also counts as stolen if nobody has used it.
        for stolen in [None, Some(false), Some(true)] {
            for put_back in [None, Some(true)] {
                for forged in [None, Some(&nothing)] {
                    let witness = Witness {
                        stolen,
                        put_back,
                        forged,
                    };
                    let recovered = recover(&history[copied], has_key, newest, witness);
                    let is_complete = stolen.is_some() && put_back.is_some() && forged.is_some();
                    assert!(recovered.is_some() || !is_complete, "{seed}");
                    if let Some(recovered) = recovered {
                        assert_keeps_decisions(&recovered, history, seed);
                        let differs = copied + 1 < history.len();
                        by_default +=
                            usize::from(differs && stolen == Some(true) && forged.is_none());
                    }
                }
            }
        }
    });
    assert!(by_default > 20, "{by_default}");
}

#[test]
fn true_answers_leave_nothing_of_a_thief_but_recalls() {
    for_each_history(|history, copied, has_key, signer, seed| {
        let genuine = history.last().unwrap();
        let mut stolen = vec![genuine.clone()];
        play(
            &mut stolen,
            4,
            signer,
            &mut ChaCha8Rng::seed_from_u64(!seed),
        );
        let network = stolen.last().unwrap();
        let own = contents(&genuine.leaves);
        let mut forgeries = contents(&network.leaves);
        forgeries.retain(|slug, content| own.get(slug) != Some(content));
        let forged = forgeries.keys().map(ToString::to_string).collect();

        let witness = Witness {
            stolen: Some(true),
            put_back: Some(copied + 1 < history.len()),
            forged: Some(&forged),
        };
        let recovered = recover(&history[copied], has_key, network, witness).unwrap();
        let trusted = contents(&history[copied].leaves);
        for (slug, content) in &forgeries {
            let is_recall = slug.as_str().starts_with("recall");
            let is_undone =
                recovered.get(slug) != Some(content) || trusted.get(slug) == Some(content);
            assert!(is_recall || is_undone, "{seed}: {slug}");
        }
        for (slug, content) in &own {
            let is_live = matches!(content, Content::Live { .. });
            if is_live && !forgeries.contains_key(slug) {
                assert_eq!(recovered.get(slug), Some(content), "{seed}: {slug}");
            }
        }
    });
}
