//! Renders a charter version with its terms, changes and signatures.

use kreisnetz_api::i18n::{Args, args};
use kreisnetz_api::{
    CharterChange, CharterData, CharterParty, CharterPredecessor, CharterRelation, terminal,
};

use super::labels;
use super::layout::{Fact, command, facts, hanging, marked, said};
use super::screen::{Mark, Screen};
use crate::shell::shell_word;

/// The command whose result is shown.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Step {
    /// `charter show`.
    Shown,
    /// `charter propose`.
    Proposed,
    /// `charter sign`.
    Signed,
    /// `charter take`.
    Taken,
}

/// Renders the version, the action taken and the next step.
#[must_use]
pub fn text(data: &CharterData, step: Step, screen: &Screen) -> String {
    let file = data.file.as_deref().map(shell_word).unwrap_or_default();
    let args = args!["file" => file, "version" => data.version];
    let is_held = (data.effect.as_ref()).is_some_and(|it| it.relation == CharterRelation::Held);
    if step == Step::Taken && is_held {
        return said(screen, "charter-held", &args);
    }
    let text = details(data, screen);
    let done = match step {
        Step::Shown if data.file.is_none() => return text,
        _ if data.dry_run => return text + &said(screen, "nothing-written", &args),
        Step::Shown | Step::Proposed => "charter-written",
        Step::Signed => "charter-signed",
        Step::Taken => "charter-taken",
    };
    let text = text + &marked(screen, Mark::Good, done, &args);
    let is_approved = |it: &CharterPredecessor| it.signed.len() as u64 >= it.needed;
    let next = match step {
        Step::Shown | Step::Taken => return text,
        _ if data.predecessors.is_empty() => "charter-next-found",
        _ if data.predecessors.iter().all(is_approved) => "charter-next-take",
        _ => "charter-next-sign",
    };
    text + &command(screen, next, &args)
}

/// Renders the details to review before signing or accepting a version.
#[must_use]
pub fn details(data: &CharterData, screen: &Screen) -> String {
    if data.trustees.is_empty() && data.predecessors.is_empty() {
        return said(screen, "charter-unfounded", &Args::default());
    }
    let mut text = facts(
        screen,
        &[
            Fact::new(screen, "charter-name", &data.name),
            Fact::new(screen, "charter-version", data.version.to_string()),
            Fact::new(screen, "charter-digits", &data.check_digits),
        ],
    );
    text += &terms(data, screen);
    for predecessor in &data.predecessors {
        text += &compared(predecessor, screen);
    }
    let warn = |key: &str, args: &Args| marked(screen, Mark::Warning, key, args);
    if data.trustees.iter().all(|it| it.addresses.is_empty()) {
        text += &warn("charter-unreachable", &Args::default());
    }
    if let Some(rival) = &data.rival {
        let args = args!["version" => rival.version, "digits" => &rival.check_digits];
        text += &warn("check-charter_rival", &args);
    }
    if let Some(effect) = &data.effect {
        let changes = effect.changes.iter().map(|it| change(it, screen));
        text += &list(
            screen,
            &screen.language.say("charter-changes-held"),
            changes,
        );
        text += &super::admission::lapsing(&effect.lapsing, screen);
        if effect.other_identity {
            text += &warn("charter-other-identity", &Args::default());
        }
        if effect.relation == CharterRelation::Fork {
            text += &warn("charter-fork", &Args::default());
        }
    }
    text
}

fn terms(data: &CharterData, screen: &Screen) -> String {
    let heading = |key| screen.language.say(key);
    let mut text = screen.strong(&heading("charter-trustees")) + "\n";
    for trustee in &data.trustees {
        text += &indented(screen, 2, &identified(&trustee.party));
        text.extend(trustee.addresses.iter().map(|it| indented(screen, 4, it)));
    }
    let former = data.former_trustees.iter().map(identified);
    let entries = data.blocked_entries.iter();
    let entries = entries.map(|it| format!("{}: {}", name(&it.party), it.slug));
    text + &list(screen, &heading("charter-former"), former)
        + &list(
            screen,
            &heading("charter-blocked"),
            data.blocked.iter().map(identified),
        )
        + &list(screen, &heading("charter-blocked-entries"), entries)
}

fn compared(predecessor: &CharterPredecessor, screen: &Screen) -> String {
    let names = |parties: &[CharterParty]| parties.iter().map(name).collect::<Vec<_>>().join(", ");
    let args = args![
        "version" => predecessor.charter.version,
        "digits" => &predecessor.charter.check_digits,
        "have" => predecessor.signed.len(),
        "need" => predecessor.needed,
        "signed" => names(&predecessor.signed),
        "unsigned" => names(&predecessor.unsigned),
    ];
    let signatures = [
        ("charter-signatures", true),
        ("charter-signers", !predecessor.signed.is_empty()),
        ("charter-not-signed", !predecessor.unsigned.is_empty()),
    ];
    let signatures = (signatures.into_iter().filter(|(_, applies)| *applies))
        .map(|(key, _)| screen.language.text(key, &args));
    let changes = predecessor.changes.iter().map(|it| change(it, screen));
    let heading = screen.language.text("charter-changes", &args);
    list(screen, &heading, changes.chain(signatures))
}

fn change(change: &CharterChange, screen: &Screen) -> String {
    // Omit the check digits for address changes; the trustee list already shows them.
    let describe = if change.kind.starts_with("address") {
        name
    } else {
        identified
    };
    let args = args![
        "party" => change.party.as_ref().map(describe).unwrap_or_default(),
        "value" => change.value.as_deref().unwrap_or_default(),
    ];
    screen
        .language
        .text(&format!("charter-change-{}", change.kind), &args)
}

/// Renders `lines` under a heading. Empty if there are no lines.
fn list(screen: &Screen, heading: &str, lines: impl Iterator<Item = String>) -> String {
    let lines: String = lines.map(|line| indented(screen, 2, &line)).collect();
    if lines.is_empty() {
        return lines;
    }
    format!("{}\n{lines}", screen.strong(heading))
}

fn indented(screen: &Screen, indent: usize, line: &str) -> String {
    hanging(
        screen,
        &" ".repeat(indent),
        indent,
        &terminal::line(line),
        None,
    )
}

fn name(party: &CharterParty) -> String {
    (party.publisher.as_ref()).map_or_else(|| party.id.clone(), labels::publisher)
}

/// Formats a name with its check digits, since several identities can claim the same county.
fn identified(party: &CharterParty) -> String {
    format!("{} · {}", name(party), party.check_digits)
}
