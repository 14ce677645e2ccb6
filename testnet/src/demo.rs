//! The `demo` command: eight real nodes show how one county's entry reaches the others and stays
//! available when its node goes offline.
//!
//! Steps print the human-readable output of commands and check their JSON output.

mod characteristics;
mod pages;
mod products;
mod transfer;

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
/// The county that publishes the demo's main entry.
const AUTHOR: &str = "uelzen";
const SLUG: &str = "kuubu";
const REFERENCE: &str = "uelzen/kuubu";
const VERSION: &str = "2.1.0";
/// The county that finds and adopts the entry. It was not funded by Smarte.Land.Regionen.
const READER: &str = "luechow-dannenberg";
const STAGE: &str = "interest";
/// The entry's next version.
const NEXT_VERSION: &str = "2.2.0";
/// The county that evaluates the entry. It has neither published nor adopted the entry.
const EVALUATOR: &str = "coesfeld";
const EVALUATION_SLUG: &str = "evaluation-kuubu";
const EVALUATION_REFERENCE: &str = "coesfeld/evaluation-kuubu";
/// Minimum number of counties that must witness Uelzen's head. A county witnesses a head by
/// publishing after it has received that head.
const WITNESSES_MIN: usize = 6;
/// Number of stewards expected to hold an asset's files.
const STEWARDS: usize = 5;

/// Starts the network and runs the demo. Leaves the network running unless `exit` is set or the
/// demo is interrupted.
///
/// # Errors
///
/// Fails if a step fails, after saving the logs.
pub(crate) fn run(terminal: Terminal, exit: bool) -> Result<(), Failure> {
    let (network, took) = up::start(terminal, NODES, SEED, None, pages::enable)?;
    let took = took.as_secs_f64();
    terminal.line(&format!(
        "{NODES} nodes on loopback, seed {SEED}, up in {took:.1} s"
    ));
    let mut story = Story::new(terminal, network);
    let result = run_steps(&mut story);
    let interrupted = result
        .as_ref()
        .is_err_and(|failure| !matches!(failure, Failure::StepsFailed(_)));
    if result.is_err() {
        logs::preserve(terminal, story.network.folder.path());
    }
    if exit || interrupted {
        story.network.down()?;
    } else {
        print_next_steps(terminal);
        pages::print_urls(terminal, &story.network);
    }
    result
}

fn print_next_steps(terminal: Terminal) {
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

fn run_steps(story: &mut Story) -> Result<(), Failure> {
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
        verify_proof,
    )?;
    story.step(
        "adopt",
        "Lüchow-Dannenberg decides to look into it, and says so.",
        adopt,
    )?;
    story.step(
        "return",
        "Uelzen's node comes back and sees who is interested.",
        restart_author,
    )?;
    story.step(
        "operate",
        "A season later the portal runs in Lüchow-Dannenberg; what it cost is public.",
        operate,
    )?;
    story.step(
        "judge",
        "Coesfeld publishes what it found out about kuubu.",
        evaluate,
    )?;
    story.step(
        "renew",
        "Uelzen publishes a new version; it lies in the inbox of who uses the old one.",
        publish_update,
    )?;
    let description = "Two hundred megabytes for training go to Lüchow-Dannenberg: Uelzen is off, one holder lies, one stops, its own node is killed.";
    story.step("carry", description, transfer::run)?;
    let programme = "What set the model scheme apart, each as one thing that a county does.";
    story.step("programme", programme, characteristics::show)?;
    let products = "Three counties list the products they buy. Uses and costs are examples.";
    story.step("products", products, products::show)?;
    story.step("agree", "In the end every node holds the same.", converge)?;
    story.step(
        "page",
        "The staff of Lüchow-Dannenberg find kuubu in the browser.",
        pages::check,
    )?;
    story.step(
        "recall",
        "Uelzen recalls the old version of kuubu. Only Lüchow-Dannenberg knows that it runs it.",
        recall,
    )
}

fn content(story: &mut Story) -> Result<String, StepError> {
    let started = Instant::now();
    let counts = story.network.publish(|draft| {
        !draft.has_foreign_references() && !is_held_back(draft) && !is_deferred(draft)
    })?;
    story.network.wait_for_entries(&counts)?;
    let entries: u64 = counts.iter().sum();
    let elapsed = started.elapsed().as_secs_f64();
    Ok(format!(
        "{entries} entries of {NODES} counties are on all {NODES} nodes after {elapsed:.1} s"
    ))
}

/// Returns whether the draft belongs to the step that publishes `kuubu`. That step covers `kuubu`
/// itself and Uelzen's drafts that refer to it.
fn is_held_back(draft: &Draft) -> bool {
    draft.county() == AUTHOR && (draft.slug() == SLUG || draft.refers_to(SLUG))
}

/// Matches the evaluation, which is published late in the demo.
fn is_evaluation(draft: &Draft) -> bool {
    draft.county() == EVALUATOR && draft.slug() == EVALUATION_SLUG
}

/// Returns whether the draft is postponed until `kuubu` has been published.
///
/// Each county except Uelzen postpones one draft: the last one that meets both conditions.
/// - The draft does not refer to another county.
/// - No other draft of the same county refers to it.
fn is_deferred(draft: &Draft) -> bool {
    let last = |drafts: Vec<Draft>| {
        let is_referenced = |draft: &Draft| {
            drafts
                .iter()
                .any(|other| other.slug() != draft.slug() && other.refers_to(draft.slug()))
        };
        drafts
            .iter()
            .rfind(|draft| !draft.has_foreign_references() && !is_referenced(draft))
            .map(|draft| draft.slug().to_owned())
    };
    draft.county() != AUTHOR
        && crate::content::load_drafts(draft.county())
            .is_ok_and(|drafts| last(drafts).as_deref() == Some(draft.slug()))
}

fn publish(story: &mut Story) -> Result<String, StepError> {
    let drafts = story.member(AUTHOR)?.home.join("drafts");
    for draft in crate::content::load_drafts(AUTHOR)
        .map_err(Failure::from)?
        .iter()
        .filter(|draft| is_held_back(draft))
    {
        draft.copy_to(&drafts).map_err(Failure::from)?;
    }
    story.show(AUTHOR, &["publish", "--yes"])?;
    let started = Instant::now();
    let others = story.others(&[AUTHOR]);
    let seqs = story.network.for_each(&others, |_, node| {
        Ok(node.poll_until(&["show", REFERENCE], STALL_MAX, |entry| {
            expect_eq(&entry["version"], VERSION)?;
            entry["seq"].as_u64().ok_or("no seq".to_owned())
        })?)
    })?;
    let elapsed = started.elapsed().as_secs_f64();
    // Drafts that refer to other counties' entries can be published now. The new heads also witness
    // Uelzen's head.
    let counts = story.network.publish(|draft| {
        (draft.has_foreign_references() || is_deferred(draft)) && !is_evaluation(draft)
    })?;
    story.network.wait_for_entries(&counts)?;
    let seq = seqs.first().copied().unwrap_or_default();
    Ok(format!(
        "{AUTHOR} published kuubu {VERSION}: seq {seq} known to all {} others after {elapsed:.1} s",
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
        let found = story.node(READER)?.poll_until(
            &["search", word, "--lang", language],
            STALL_MAX,
            |found| {
                let refs = pluck_strings(&found["items"], "ref");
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
        let held = story.network.for_each(&others, |_, node| {
            Ok(has_all_files(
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
fn has_all_files(plan: &Value) -> bool {
    plan["total_bytes"].as_u64() > Some(0) && plan["fetched_bytes"] == 0
}

fn survive(story: &mut Story) -> Result<String, StepError> {
    let stewards = wait_for_stewards(story)?;
    let process = story.member(AUTHOR)?.running();
    let process = process.ok_or_else(|| Failure::NotRunning(AUTHOR.to_owned()))?;
    process.kill().map_err(Failure::from)?;
    story.show(READER, &["show", REFERENCE])?;
    let others = story.others(&[AUTHOR]);
    story.network.for_each(&others, |_, node| {
        let shown = node.json(&["show", REFERENCE], STALL_MAX)?;
        expect_eq(&shown["version"], VERSION)
            .map_err(|mismatch| Failure::StepsFailed(format!("show: {mismatch}")))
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
fn verify_proof(story: &mut Story) -> Result<String, StepError> {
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
    let offline = Node::new(&story.network.testnet.binary, folder.path());
    let verified = offline.json(&["verify", &file], STALL_MAX)?;
    let item = &verified["items"][0];
    expect_eq(&item["state"], "valid").map_err(|actual| unexpected("a valid proof", actual))?;
    let witnesses = item["shown"]["witnesses"].as_array().map_or(0, Vec::len);
    if witnesses < WITNESSES_MIN {
        return Err(unexpected(
            format!("at least {WITNESSES_MIN} counties that witness it"),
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
    if !has_all_files(&plan) {
        return Err(unexpected("all files", plan.to_string()));
    }
    let files = plan["files"].as_array().map_or(0, Vec::len);
    let adoptions = story.node(READER)?.json(&["adoptions"], STALL_MAX)?;
    let items = adoptions["items"].as_array().map_or(&[][..], Vec::as_slice);
    let adoption = items.iter().find(|item| item["ref"] == REFERENCE);
    let adoption = adoption
        .ok_or_else(|| unexpected(format!("an adoption of {REFERENCE}"), adoptions.to_string()))?;
    expect_eq(&adoption["stage"], STAGE)
        .map_err(|actual| unexpected(format!("stage {STAGE}"), actual))?;
    Ok(format!(
        "{files} files from other holders, each group verified; {READER} signed it as {STAGE} in {VERSION}, with {AUTHOR} away"
    ))
}

fn restart_author(story: &mut Story) -> Result<String, StepError> {
    let index = story.network.find(AUTHOR)?;
    story.network.start(&[index])?;
    let started = Instant::now();
    story
        .node(AUTHOR)?
        .poll_until(&["adopters", SLUG], STALL_MAX, |adopters| {
            let items = adopters["items"].as_array().map_or(&[][..], Vec::as_slice);
            let theirs = items
                .iter()
                .find(|item| item["publisher"]["slug"] == READER);
            let theirs = theirs.ok_or_else(|| format!("{READER} is missing in {adopters}"))?;
            expect_eq(&theirs["stage"], STAGE)
        })?;
    let elapsed = started.elapsed().as_secs_f64();
    story.show(AUTHOR, &["adopters", SLUG])?;
    Ok(format!(
        "{AUTHOR} is back and sees {READER} among its adopters after {elapsed:.1} s"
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
    let started = Instant::now();
    story
        .node(AUTHOR)?
        .poll_until(&["show", SLUG], STALL_MAX, |shown| {
            let stated = &shown["stated"];
            let has_costs = stated["effort_days"].as_u64() == Some(15)
                && stated["year_cents"].as_u64().is_some();
            let is_counted = shown["adopters"]["confirmed"].as_u64() == Some(2);
            if has_costs && is_counted {
                Ok(())
            } else {
                Err(format!("{stated} stated, {} counted", shown["adopters"]))
            }
        })?;
    let elapsed = started.elapsed().as_secs_f64();
    Ok(format!(
        "{READER} operates kuubu for 3,900 EUR a year; {AUTHOR} counts 2 confirmed counties after {elapsed:.1} s"
    ))
}

fn evaluate(story: &mut Story) -> Result<String, StepError> {
    let counts = story.network.publish(is_evaluation)?;
    story.network.wait_for_entries(&counts)?;
    story
        .node(READER)?
        .poll_until(&["inbox"], STALL_MAX, |inbox| {
            expect_message(inbox, "evaluation", EVALUATION_REFERENCE)
        })?;
    let shown = story.node(READER)?.json(&["show", REFERENCE], STALL_MAX)?;
    let note = shown["judgements_list"].as_array().and_then(|notes| {
        notes
            .iter()
            .find(|note| note["ref"] == EVALUATION_REFERENCE)
    });
    let note = note.ok_or_else(|| {
        unexpected(
            "the evaluation beside kuubu",
            shown["judgements_list"].to_string(),
        )
    })?;
    if note["independent"] != true {
        return Err(unexpected("an independent evaluation", note.to_string()));
    }
    story.show(READER, &["show", EVALUATION_REFERENCE])?;
    Ok(format!(
        "{EVALUATOR}'s evaluation stands beside kuubu on every node, independent of its publisher"
    ))
}

fn publish_update(story: &mut Story) -> Result<String, StepError> {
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
            &format!("version = \"{NEXT_VERSION}\""),
        )
        .replace("effort_days = 15", "effort_days = 12");
    std::fs::write(&draft, newer).map_err(failed)?;
    story.show(AUTHOR, &["publish", SLUG, "--yes"])?;
    let started = Instant::now();
    story
        .node(READER)?
        .poll_until(&["inbox"], STALL_MAX, |inbox| {
            expect_message(inbox, "new_version", REFERENCE)
        })?;
    let elapsed = started.elapsed().as_secs_f64();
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
        .map(|[field, before, elapsed]| (field, before, elapsed))
        .collect();
    if changes
        != [
            ("version", VERSION, NEXT_VERSION),
            ("effort_days", "15", "12"),
        ]
    {
        return Err(unexpected(
            "the version and the effort changed",
            format!("{changes:?}"),
        ));
    }
    story.show(READER, &["show", REFERENCE, "--diff"])?;
    Ok(format!(
        "kuubu {NEXT_VERSION} in {READER}'s inbox after {elapsed:.1} s, with what changed since {VERSION}"
    ))
}

/// Ends with the all-clear, so that kuubu can still be adopted after the demo.
fn recall(story: &mut Story) -> Result<String, StepError> {
    let reason = "Beispiel: Die Anmeldung lässt sich umgehen.";
    let command = ["recall", SLUG, "--versions", VERSION, "--yes"];
    story.show(AUTHOR, &[&command[..], &["--reason", reason]].concat())?;
    story
        .node(READER)?
        .poll_until(&["inbox"], STALL_MAX, |inbox| {
            expect_message(inbox, "recall", REFERENCE)
        })?;
    story.show(READER, &["posteingang", "--lang", "de"])?;
    let all_clear = ["--all-clear", "Beispiel: Der Fehler lag nicht in kuubu."];
    story
        .node(AUTHOR)?
        .json_retrying(&[&command[..], &all_clear].concat(), STALL_MAX)?;
    Ok(format!(
        "{READER} is warned of kuubu {VERSION} with the reason, without having published its version"
    ))
}

fn expect_message(inbox: &Value, what: &str, reference: &str) -> Result<(), String> {
    let items = inbox["items"].as_array().map_or(&[][..], Vec::as_slice);
    let found = items
        .iter()
        .any(|item| item["what"] == what && item["ref"] == reference);
    if found {
        Ok(())
    } else {
        Err(format!("no message {what} of {reference} in {inbox}"))
    }
}

fn converge(story: &mut Story) -> Result<String, StepError> {
    let counts = story.network.publish(|_| false)?;
    story.network.wait_for_entries(&counts)?;
    transfer::check_faults_cleared(story)?;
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
        let counts = network.publish(|draft| draft.has_foreign_references() == round)?;
        network.wait_for_entries(&counts)?;
    }
    Ok(())
}

fn expect_eq(value: &Value, expected: &str) -> Result<(), String> {
    if value == expected {
        Ok(())
    } else {
        Err(format!("{value} instead of {expected:?}"))
    }
}

fn pluck_strings<'a>(items: &'a Value, key: &str) -> Vec<&'a str> {
    let items = items.as_array().map_or(&[][..], Vec::as_slice);
    items.iter().filter_map(|item| item[key].as_str()).collect()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::content;

    #[test]
    fn kuubu_and_drafts_that_refer_to_it_are_held_back() {
        let held: Vec<String> = content::load_drafts(AUTHOR)
            .unwrap()
            .iter()
            .filter(|draft| is_held_back(draft))
            .map(|draft| draft.slug().into())
            .collect();
        assert_eq!(held, ["kuubu", "kuubu-portal"]);
    }

    #[test]
    fn demo_version_matches_content() {
        let drafts = content::load_drafts(AUTHOR).unwrap();
        let kuubu = drafts.iter().find(|draft| draft.slug() == SLUG).unwrap();
        assert_eq!(kuubu.get_str("version"), Some(VERSION));
    }
}
