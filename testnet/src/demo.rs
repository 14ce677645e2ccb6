//! The `demo` command: eight real nodes show how one county's entry reaches the others and stays
//! available when its node goes offline.
//!
//! Steps print the human-readable output of commands and check their JSON output.

mod carry;
mod characteristics;
mod pages;

use std::time::Instant;

use serde_json::Value;

use crate::content::Draft;
use crate::failure::Failure;
use crate::home::HomeError;
use crate::network::Network;
use crate::node::Node;
use crate::step::{StepError, Story, unexpected};
use crate::terminal::Terminal;
use crate::wait::{STALL_MAX, retry};
use crate::{logs, up};

const NODES: usize = 8;
const SEED: u64 = 42;
/// The publishing county and its entry.
const AUTHOR: &str = "uelzen";
const SLUG: &str = "kuubu";
const REFERENCE: &str = "uelzen/kuubu";
const VERSION: &str = "2.1.0";
/// The county that finds and adopts the entry. It was not funded by Smarte.Land.Regionen.
const READER: &str = "luechow-dannenberg";
const STAGE: &str = "interest";
/// The entry's next version.
const NEWER: &str = "2.2.0";
/// The county that evaluates the entry. It has neither published nor adopted the entry.
const JUDGE: &str = "coesfeld";
const JUDGEMENT: &str = "evaluation-kuubu";
const JUDGEMENT_REFERENCE: &str = "coesfeld/evaluation-kuubu";
/// Minimum number of counties that witness Uelzen's head by publishing after it.
const WITNESSES_LEAST: usize = 6;
/// Number of stewards expected to hold an asset's files.
const STEWARDS: usize = 5;

/// Starts the network and runs the demo. Leaves the network running unless `exit` is set or the
/// demo is interrupted.
///
/// # Errors
///
/// Fails if a step fails, after saving the logs.
pub(crate) fn tell(terminal: Terminal, exit: bool) -> Result<(), Failure> {
    let (network, took) = up::start(terminal, NODES, SEED, None, pages::switch_on)?;
    let took = took.as_secs_f64();
    terminal.line(&format!(
        "{NODES} nodes on loopback, seed {SEED}, up in {took:.1} s"
    ));
    let mut story = Story::new(terminal, network);
    let told = story_of_kuubu(&mut story);
    let interrupted = told
        .as_ref()
        .is_err_and(|failure| !matches!(failure, Failure::Steps(_)));
    if told.is_err() {
        logs::keep(terminal, story.network.folder.path());
    }
    if exit || interrupted {
        story.network.down()?;
    } else {
        invite(terminal);
        pages::list(terminal, &story.network);
    }
    told
}

fn invite(terminal: Terminal) {
    terminal.line("");
    terminal.line("The network stays up. Try:");
    terminal.line(&format!(
        "  cargo testnet exec {READER} -- show {REFERENCE}"
    ));
    terminal.line("  cargo testnet exec coesfeld -- suche bürgerbus --lang de");
    terminal
        .line("  cargo testnet kill uelzen; cargo testnet status; cargo testnet restart uelzen");
    terminal.line("End: cargo testnet down");
}

fn story_of_kuubu(story: &mut Story) -> Result<(), Failure> {
    story.step("content", "Eight counties publish what they have.", content)?;
    story.step(
        "publish",
        "Uelzen adds kuubu, its portal for knowledge and skills, and publishes.",
        publish,
    )?;
    story.step(
        "discover",
        "Lüchow-Dannenberg looks for help with volunteering, in its own node.",
        discover,
    )?;
    story.step(
        "survive",
        "Uelzen's node is switched off. Lüchow-Dannenberg reads kuubu all the same.",
        survive,
    )?;
    story.step(
        "check",
        "Lüchow-Dannenberg writes the proof into a file, and checks it without any node.",
        check,
    )?;
    story.step(
        "adopt",
        "Lüchow-Dannenberg decides to look into it, and says so.",
        adopt,
    )?;
    story.step(
        "return",
        "Uelzen's node comes back and sees who is interested.",
        come_back,
    )?;
    story.step(
        "operate",
        "A season later the portal runs in Lüchow-Dannenberg; what it cost is public.",
        operate,
    )?;
    story.step(
        "judge",
        "Coesfeld publishes what it found out about kuubu.",
        judge,
    )?;
    story.step(
        "renew",
        "Uelzen publishes a new version; it lies in the inbox of who uses the old one.",
        renew,
    )?;
    let words = "Two hundred megabytes for training go to Lüchow-Dannenberg: Uelzen is off, one holder lies, one stops, its own node is killed.";
    story.step("carry", words, carry::carry)?;
    let ten = "What set the model scheme apart, each as one thing that a county does.";
    story.step("programme", ten, characteristics::show)?;
    story.step("agree", "In the end every node holds the same.", agree)?;
    story.step(
        "page",
        "The staff of Lüchow-Dannenberg find kuubu in the browser.",
        pages::check,
    )
}

fn content(story: &mut Story) -> Result<String, StepError> {
    let began = Instant::now();
    let counts = story
        .network
        .publish(|draft| !draft.needs_others() && !is_held_back(draft) && !is_later(draft))?;
    story.network.wait_for_entries(&counts)?;
    let entries: u64 = counts.iter().sum();
    let after = began.elapsed().as_secs_f64();
    Ok(format!(
        "{entries} entries of {NODES} counties are on all {NODES} nodes after {after:.1} s"
    ))
}

/// Returns whether this is Uelzen's `kuubu` draft or one of Uelzen's drafts that refer to it. These
/// are published in a separate step.
fn is_held_back(draft: &Draft) -> bool {
    draft.county() == AUTHOR && (draft.slug() == SLUG || draft.refers_to(SLUG))
}

/// Matches the evaluation, which is published late in the demo.
fn is_ending(draft: &Draft) -> bool {
    draft.county() == JUDGE && draft.slug() == JUDGEMENT
}

/// Returns whether the draft is published after `kuubu`. Each county except Uelzen delays one
/// draft: the last one that neither refers to another county nor is referenced by its own county.
fn is_later(draft: &Draft) -> bool {
    let last = |drafts: Vec<Draft>| {
        let is_leant_on = |draft: &Draft| {
            drafts
                .iter()
                .any(|other| other.slug() != draft.slug() && other.refers_to(draft.slug()))
        };
        drafts
            .iter()
            .rfind(|draft| !draft.needs_others() && !is_leant_on(draft))
            .map(|draft| draft.slug().to_owned())
    };
    draft.county() != AUTHOR
        && crate::content::of(draft.county())
            .is_ok_and(|drafts| last(drafts).as_deref() == Some(draft.slug()))
}

fn publish(story: &mut Story) -> Result<String, StepError> {
    let drafts = story.member(AUTHOR)?.home.join("drafts");
    for draft in crate::content::of(AUTHOR)
        .map_err(Failure::from)?
        .iter()
        .filter(|draft| is_held_back(draft))
    {
        draft.copy_to(&drafts).map_err(Failure::from)?;
    }
    story.show(AUTHOR, &["publish", "--yes"])?;
    let began = Instant::now();
    let others = story.others(&[AUTHOR]);
    let seqs = story.network.each(&others, |_, node| {
        Ok(node.ask_until(&["show", REFERENCE], STALL_MAX, |entry| {
            equals(&entry["version"], VERSION)?;
            entry["seq"].as_u64().ok_or("no seq".to_owned())
        })?)
    })?;
    let after = began.elapsed().as_secs_f64();
    // Drafts that refer to other counties' entries can be published now. The new heads also witness
    // Uelzen's head.
    let counts = story
        .network
        .publish(|draft| (draft.needs_others() || is_later(draft)) && !is_ending(draft))?;
    story.network.wait_for_entries(&counts)?;
    let seq = seqs.first().copied().unwrap_or_default();
    Ok(format!(
        "{AUTHOR} published kuubu {VERSION}: seq {seq} known to all {} others after {after:.1} s",
        others.len()
    ))
}

fn discover(story: &mut Story) -> Result<String, StepError> {
    let mut took = 0.0;
    for (word, language) in [
        ("ehrenamtliche", "de"),
        ("Fähigkeit", "de"),
        ("volunteers", "en"),
    ] {
        // The search index lags slightly behind the store.
        let found = story.node(READER)?.ask_until(
            &["search", word, "--lang", language],
            STALL_MAX,
            |found| {
                let refs = strings(&found["items"], "ref");
                let is_found = refs.contains(&REFERENCE);
                if is_found {
                    Ok(found["took_ms"].as_f64())
                } else {
                    Err(format!(
                        "{REFERENCE} is not among the hits of {word:?}: {refs:?}"
                    ))
                }
            },
        )?;
        took = found.unwrap_or_default().max(took);
    }
    story.show(READER, &["search", "ehrenamtliche"])?;
    story.show(READER, &["suche", "Fähigkeit", "--lang", "de"])?;
    Ok(format!(
        "{READER} finds {REFERENCE} by word forms, German and English, in {took:.0} ms, from its own disk"
    ))
}

/// Waits until enough other nodes hold the asset's files, and returns their number.
fn wait_for_stewards(story: &Story) -> Result<usize, StepError> {
    let others = story.others(&[AUTHOR]);
    let count = || {
        let held = story.network.each(&others, |_, node| {
            Ok(is_held(
                &node.json(&["adopt", REFERENCE, "--dry-run"], STALL_MAX)?,
            ))
        })?;
        match held.into_iter().filter(|held| *held).count() {
            count if count >= STEWARDS => Ok(count),
            count => Err(unexpected(
                format!("{STEWARDS} counties that hold the files"),
                count.to_string(),
            )),
        }
    };
    retry(STALL_MAX, |_| true, count)
}

/// Returns whether an adoption plan shows that all files are already stored locally.
fn is_held(plan: &Value) -> bool {
    plan["total_bytes"].as_u64() > Some(0) && plan["fetched_bytes"] == 0
}

fn survive(story: &mut Story) -> Result<String, StepError> {
    let stewards = wait_for_stewards(story)?;
    let process = story.member(AUTHOR)?.running();
    let process = process.ok_or_else(|| Failure::NotRunning(AUTHOR.to_owned()))?;
    process.kill().map_err(Failure::from)?;
    story.show(READER, &["show", REFERENCE])?;
    let others = story.others(&[AUTHOR]);
    story.network.each(&others, |_, node| {
        let shown = node.json(&["show", REFERENCE], STALL_MAX)?;
        equals(&shown["version"], VERSION).map_err(|lack| Failure::Steps(format!("show: {lack}")))
    })?;
    if process.is_running() {
        return Err(unexpected("uelzen's process gone", "it runs"));
    }
    Ok(format!(
        "{AUTHOR}'s node killed: {READER} and {} more still show kuubu {VERSION}, {stewards} hold its files",
        others.len() - 1
    ))
}

/// Creates a proof while the publisher is offline, then verifies it in an empty home without a
/// node.
fn check(story: &mut Story) -> Result<String, StepError> {
    let folder = tempfile::tempdir()
        .map_err(|source| HomeError::Io {
            path: std::env::temp_dir(),
            source,
        })
        .map_err(Failure::from)?;
    let file = folder
        .path()
        .join("kuubu.proof")
        .to_string_lossy()
        .into_owned();
    story
        .node(READER)?
        .json(&["proof", REFERENCE, "-o", &file], STALL_MAX)?;
    let alone = Node::new(&story.network.testnet.binary, folder.path());
    let verified = alone.json(&["verify", &file], STALL_MAX)?;
    let item = &verified["items"][0];
    equals(&item["state"], "valid").map_err(|came| unexpected("a valid proof", came))?;
    let witnesses = item["shown"]["witnesses"].as_array().map_or(0, Vec::len);
    if witnesses < WITNESSES_LEAST {
        return Err(unexpected(
            format!("at least {WITNESSES_LEAST} counties that witness it"),
            format!("{witnesses}"),
        ));
    }
    let digest = item["shown"]["signed"]["head"]
        .as_str()
        .unwrap_or_default()
        .get(..12)
        .unwrap_or_default();
    Ok(format!(
        "kreisnetz verify kuubu.proof, offline: valid, head {digest}… witnessed by {witnesses} counties"
    ))
}

fn adopt(story: &mut Story) -> Result<String, StepError> {
    story.show(READER, &["adopt", REFERENCE, "--stage", STAGE, "--yes"])?;
    let plan = story
        .node(READER)?
        .json(&["adopt", REFERENCE, "--dry-run"], STALL_MAX)?;
    if !is_held(&plan) {
        return Err(unexpected("all files", plan.to_string()));
    }
    let files = plan["files"].as_array().map_or(0, Vec::len);
    let adoptions = story.node(READER)?.json(&["adoptions"], STALL_MAX)?;
    let items = adoptions["items"].as_array().map_or(&[][..], Vec::as_slice);
    let adoption = items.iter().find(|item| item["ref"] == REFERENCE);
    let adoption = adoption
        .ok_or_else(|| unexpected(format!("an adoption of {REFERENCE}"), adoptions.to_string()))?;
    equals(&adoption["stage"], STAGE).map_err(|came| unexpected(format!("stage {STAGE}"), came))?;
    Ok(format!(
        "{files} files from other holders, each group verified; {READER} signed it as {STAGE} in {VERSION}, with {AUTHOR} away"
    ))
}

fn come_back(story: &mut Story) -> Result<String, StepError> {
    let index = story.network.find(AUTHOR)?;
    story.network.run(&[index])?;
    let began = Instant::now();
    story
        .node(AUTHOR)?
        .ask_until(&["adopters", SLUG], STALL_MAX, |adopters| {
            let items = adopters["items"].as_array().map_or(&[][..], Vec::as_slice);
            let theirs = items
                .iter()
                .find(|item| item["publisher"]["slug"] == READER);
            let theirs = theirs.ok_or_else(|| format!("{READER} is missing in {adopters}"))?;
            equals(&theirs["stage"], STAGE)
        })?;
    let after = began.elapsed().as_secs_f64();
    story.show(AUTHOR, &["adopters", SLUG])?;
    Ok(format!(
        "{AUTHOR} is back and sees {READER} among its adopters after {after:.1} s"
    ))
}

fn operate(story: &mut Story) -> Result<String, StepError> {
    let costs = [
        "--cost-once",
        "4000",
        "--cost-year",
        "3900",
        "--effort-days",
        "15",
    ];
    let arguments = [
        "adopt",
        REFERENCE,
        "--stage",
        "operation",
        "--operating-model",
        "it-provider",
        "--yes",
    ];
    story.show(READER, &[&arguments[..], &costs].concat())?;
    let began = Instant::now();
    story
        .node(AUTHOR)?
        .ask_until(&["show", SLUG], STALL_MAX, |shown| {
            let stated = &shown["stated"];
            let is_told = stated["effort_days"].as_u64() == Some(15)
                && stated["year_cents"].as_u64().is_some();
            let is_counted = shown["adopters"]["confirmed"].as_u64() == Some(2);
            if is_told && is_counted {
                Ok(())
            } else {
                Err(format!("{stated} stated, {} counted", shown["adopters"]))
            }
        })?;
    let after = began.elapsed().as_secs_f64();
    Ok(format!(
        "{READER} operates kuubu for 3,900 EUR a year; {AUTHOR} counts 2 confirmed counties after {after:.1} s"
    ))
}

fn judge(story: &mut Story) -> Result<String, StepError> {
    let counts = story.network.publish(is_ending)?;
    story.network.wait_for_entries(&counts)?;
    story
        .node(READER)?
        .ask_until(&["inbox"], STALL_MAX, |inbox| {
            has_message(inbox, "evaluation", JUDGEMENT_REFERENCE)
        })?;
    let shown = story.node(READER)?.json(&["show", REFERENCE], STALL_MAX)?;
    let note = shown["judgements_list"]
        .as_array()
        .and_then(|notes| notes.iter().find(|note| note["ref"] == JUDGEMENT_REFERENCE));
    let note = note.ok_or_else(|| {
        unexpected(
            "the evaluation beside kuubu",
            shown["judgements_list"].to_string(),
        )
    })?;
    if note["independent"] != true {
        return Err(unexpected("an independent evaluation", note.to_string()));
    }
    story.show(READER, &["show", JUDGEMENT_REFERENCE])?;
    Ok(format!(
        "{JUDGE}'s evaluation stands beside kuubu on every node, independent of its publisher"
    ))
}

fn renew(story: &mut Story) -> Result<String, StepError> {
    let draft = story
        .member(AUTHOR)?
        .home
        .join("drafts")
        .join(format!("{SLUG}.toml"));
    let failed = |source| {
        Failure::from(HomeError::Io {
            path: draft.clone(),
            source,
        })
    };
    let text = std::fs::read_to_string(&draft).map_err(failed)?;
    let newer = text
        .replace(
            &format!("version = \"{VERSION}\""),
            &format!("version = \"{NEWER}\""),
        )
        .replace("effort_days = 15", "effort_days = 12");
    std::fs::write(&draft, newer).map_err(failed)?;
    story.show(AUTHOR, &["publish", SLUG, "--yes"])?;
    let began = Instant::now();
    story
        .node(READER)?
        .ask_until(&["inbox"], STALL_MAX, |inbox| {
            has_message(inbox, "new_version", REFERENCE)
        })?;
    let after = began.elapsed().as_secs_f64();
    story.show(READER, &["posteingang", "--lang", "de"])?;
    let shown = story
        .node(READER)?
        .json(&["show", REFERENCE, "--diff"], STALL_MAX)?;
    let changes: Vec<(&str, &str, &str)> = shown["diff"]
        .as_array()
        .map_or(&[][..], Vec::as_slice)
        .iter()
        .map(|change| {
            ["field", "before", "after"].map(|key| change[key].as_str().unwrap_or_default())
        })
        .map(|[field, before, after]| (field, before, after))
        .collect();
    if changes != [("version", VERSION, NEWER), ("effort_days", "15", "12")] {
        return Err(unexpected(
            "the version and the effort changed",
            format!("{changes:?}"),
        ));
    }
    story.show(READER, &["show", REFERENCE, "--diff"])?;
    Ok(format!(
        "kuubu {NEWER} in {READER}'s inbox after {after:.1} s, with what changed since {VERSION}"
    ))
}

fn has_message(inbox: &Value, what: &str, reference: &str) -> Result<(), String> {
    let items = inbox["items"].as_array().map_or(&[][..], Vec::as_slice);
    let is_there = items
        .iter()
        .any(|item| item["what"] == what && item["ref"] == reference);
    if is_there {
        Ok(())
    } else {
        Err(format!("no message {what} of {reference} in {inbox}"))
    }
}

fn agree(story: &mut Story) -> Result<String, StepError> {
    let counts = story.network.publish(|_| false)?;
    story.network.wait_for_entries(&counts)?;
    carry::check_no_handicap(story)?;
    story.show(READER, &["status"])?;
    Ok(format!(
        "{NODES} nodes, {} entries each, nobody in the middle",
        counts.iter().sum::<u64>()
    ))
}

/// Publishes all example content, starting with the drafts that do not refer to other counties.
///
/// # Errors
///
/// Fails if a draft is rejected or does not reach every node in time.
pub(crate) fn publish_content(network: &Network) -> Result<(), Failure> {
    for round in [false, true] {
        let counts = network.publish(|draft| draft.needs_others() == round)?;
        network.wait_for_entries(&counts)?;
    }
    Ok(())
}

fn equals(value: &Value, expected: &str) -> Result<(), String> {
    if value == expected {
        Ok(())
    } else {
        Err(format!("{value} instead of {expected:?}"))
    }
}

fn strings<'a>(items: &'a Value, key: &str) -> Vec<&'a str> {
    let items = items.as_array().map_or(&[][..], Vec::as_slice);
    items.iter().filter_map(|item| item[key].as_str()).collect()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::content;

    #[test]
    fn holds_back_kuubu_and_dependents() {
        let held: Vec<String> = content::of(AUTHOR)
            .unwrap()
            .iter()
            .filter(|draft| is_held_back(draft))
            .map(|draft| draft.slug().into())
            .collect();
        assert_eq!(held, ["kuubu", "kuubu-portal"]);
    }

    #[test]
    fn demo_version_matches_content() {
        let drafts = content::of(AUTHOR).unwrap();
        let kuubu = drafts.iter().find(|draft| draft.slug() == SLUG).unwrap();
        assert_eq!(kuubu.text("version"), Some(VERSION));
    }
}
