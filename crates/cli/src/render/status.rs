//! Output of `status`.

use kreisnetz_api::i18n::{ago, args, day_of};
use kreisnetz_api::{Answer, Check, ForeignHeads, Level, NodeState, Source, StatusData, terminal};
use kreisnetz_present::wording::heads;

use super::labels;
use super::layout::{Fact, facts, hanging};
use super::screen::{Layout, Mark, Screen};

const MINUTE: u64 = 60;
const HOUR: u64 = 60 * MINUTE;
const DAY: u64 = 24 * HOUR;

/// Renders the node's state, key facts and failing checks.
#[must_use]
pub fn text(answer: &Answer<StatusData>, screen: &Screen) -> String {
    let data = &answer.data;
    let (state, publisher, program) = (
        state(data, screen),
        labels::publisher(&data.publisher),
        program(data, screen),
    );
    let mut text = match screen.form() {
        Layout::Accessible => {
            let named = [
                ("status-state", state),
                ("status-county", publisher),
                ("status-program", program),
            ];
            facts(
                screen,
                &named.map(|(key, value)| Fact::new(screen, key, value)),
            )
        }
        Layout::Terminal | Layout::Pipe => {
            format!("{}   {publisher}   {program}\n", screen.strong(&state))
        }
    };
    text.push_str(&facts(screen, &all_facts(answer, screen)));
    text.push_str(&foreign_heads(&data.keys.foreign_heads, screen));
    text.push_str(&format!(
        "{}\n",
        screen.strong(&screen.language.say("status-health"))
    ));
    text + &health(answer, screen)
}

/// Lists the heads that were signed elsewhere, each with its changes. Empty if there are none.
#[must_use]
pub fn foreign_heads(foreign: &ForeignHeads, screen: &Screen) -> String {
    if foreign.count == 0 {
        return String::new();
    }
    let indented = |indent, line: &str| hanging(screen, &" ".repeat(indent), indent, line, None);
    let mut text = screen.strong(&screen.language.say("status-foreign")) + "\n";
    for head in &foreign.listed {
        let (title, lines) = heads::foreign(screen.language, head, foreign.unsaved);
        text.push_str(&indented(2, &title));
        text.extend(lines.iter().map(|line| indented(4, line)));
    }
    text.extend(heads::unlisted(screen.language, foreign).map(|line| indented(2, &line)));
    text
}

/// Renders the failing checks. Empty if all pass.
#[must_use]
pub fn faults(answer: &Answer<StatusData>, screen: &Screen) -> String {
    answer
        .data
        .checks
        .iter()
        .filter(|check| check.level != Level::Ok)
        .map(|check| line(check, screen))
        .collect()
}

fn state(data: &StatusData, screen: &Screen) -> String {
    screen.language.say(match data.state {
        NodeState::Ready => "status-state-ready",
        NodeState::Degraded => "status-state-degraded",
        NodeState::NotReady => "status-state-not-ready",
    })
}

fn program(data: &StatusData, screen: &Screen) -> String {
    let mut args = args!["version" => &data.version];
    let Some(seconds) = data.uptime_s else {
        return screen.language.text("status-stopped", &args);
    };
    let (key, count) = match seconds {
        0..MINUTE => ("status-up-seconds", seconds),
        MINUTE..HOUR => ("status-up-minutes", seconds / MINUTE),
        HOUR..DAY => ("status-up-hours", seconds / HOUR),
        _ => ("status-up-days", seconds / DAY),
    };
    args.set("count", count);
    screen.language.text(key, &args)
}

fn all_facts(answer: &Answer<StatusData>, screen: &Screen) -> Vec<Fact> {
    let (data, language) = (&answer.data, screen.language);
    let mut facts = vec![
        Fact::new(screen, "publisher-digits", &data.keys.check_digits),
        network(answer, screen),
    ];
    facts.push(Fact::new(screen, "status-catalog", catalog(data, screen)));
    if let (Some(held_by), true) = (data.catalog.held_by, data.catalog.seq > 0) {
        facts.push(Fact::new(
            screen,
            "status-current",
            language.text("status-current-on", &args!["count" => held_by]),
        ));
    }
    let mut replica =
        args!["entries" => data.replica.entries, "publishers" => data.replica.publishers];
    let key = match data.replica.reconciled_at {
        Some(at) => {
            replica.set("ago", ago(language, at, screen.now));
            "status-replica-reconciled"
        }
        None => "status-replica-never",
    };
    facts.push(Fact::new(
        screen,
        "status-replica",
        language.text(key, &replica),
    ));
    facts.push(members(data, screen));
    facts.extend(membership(&data.members, screen));
    let charter = &data.network.charter;
    if charter.trustees > 0 {
        let args = args!["version" => charter.version, "trustees" => charter.trustees];
        let mut line = language.text("status-charter-version", &args);
        if charter.needs_trustees {
            line = language.text("status-charter-advice", &args!["charter" => line]);
        }
        facts.push(Fact::new(screen, "status-charter", line));
    }
    if let Some(count @ 1..) = data.proposals {
        let waiting = language.text("status-proposals-waiting", &args!["count" => count]);
        facts.push(Fact::new(screen, "status-proposals", waiting).see("kreisnetz draft list"));
    }
    if let Some(unread) = data.inbox.unread {
        let fact = Fact::new(
            screen,
            "status-inbox",
            language.text("status-unread", &args!["count" => unread]),
        );
        facts.push(if unread > 0 {
            fact.see("kreisnetz inbox")
        } else {
            fact
        });
    }
    facts
}

fn network(answer: &Answer<StatusData>, screen: &Screen) -> Fact {
    let (data, language) = (&answer.data, screen.language);
    if answer.source == Source::Store {
        return Fact::new(
            screen,
            "status-network",
            language.say("status-peers-stopped"),
        );
    }
    let peers = language.text("status-peers", &args!["connected" => data.peers.connected]);
    Fact::new(screen, "status-network", peers)
}

fn catalog(data: &StatusData, screen: &Screen) -> String {
    let catalog = &data.catalog;
    let Some(issued) = catalog.issued else {
        return screen.language.say("status-head-none");
    };
    let told = args![
        "epoch" => catalog.epoch.to_string(),
        "seq" => catalog.seq.to_string(),
        "entries" => catalog.entries,
        "issued" => day_of(screen.language, issued),
    ];
    screen.language.text("status-head", &told)
}

/// Advice about this county's vouches and lapsed members. These are not health checks, since the
/// node works regardless.
fn membership(members: &kreisnetz_api::Members, screen: &Screen) -> Vec<Fact> {
    let language = screen.language;
    let listed = |[label, key]: [&str; 2], publishers: &[kreisnetz_api::Publisher], shown| {
        let names = publishers.iter().map(labels::publisher);
        let names = kreisnetz_present::wording::text::listed(language, names, shown);
        let text = language.text(key, &args!["names" => names]);
        (!publishers.is_empty()).then(|| Fact::new(screen, label, text))
    };
    let vouches = members.vouches_advised.map(|advised| {
        let text = if members.vouches < advised {
            let args = args!["count" => members.vouches, "advised" => advised];
            language.text("status-vouches-few", &args)
        } else {
            members.vouches.to_string()
        };
        Fact::new(screen, "status-vouches", text)
    });
    let supports = listed(
        ["status-supports", "status-supports-names"],
        &members.sole_supports,
        members.sole_supports.len(),
    );
    let lapsed = listed(["status-lapsed", "status-lapsed-names"], &members.lapsed, 5);
    let lapsed = lapsed.map(|fact| fact.see("kreisnetz pending"));
    [vouches, supports, lapsed].into_iter().flatten().collect()
}

fn members(data: &StatusData, screen: &Screen) -> Fact {
    let members = &data.members;
    let told = args!["admitted" => members.admitted, "pending" => members.pending, "disputed" => members.disputed];
    let key = if members.disputed > 0 {
        "status-members-trouble"
    } else {
        "status-members-count"
    };
    let fact = Fact::new(screen, "status-members", screen.language.text(key, &told));
    if members.pending > 0 {
        fact.see("kreisnetz help admission")
    } else {
        fact
    }
}

fn health(answer: &Answer<StatusData>, screen: &Screen) -> String {
    let faults = faults(answer, screen);
    if faults.is_empty() {
        let told = screen
            .language
            .text("status-fine", &args!["count" => answer.data.checks.len()]);
        return format!("  {}{told}\n", screen.mark(Mark::Good));
    }
    faults
}

pub(super) fn line(check: &Check, screen: &Screen) -> String {
    let told = format!(
        "{}: {}",
        terminal::line(&check.id),
        terminal::line(&check.message)
    );
    let hint = check.hint.as_deref().map(terminal::line);
    let (begin, indent) = if screen.form() == Layout::Accessible {
        (mark(check, screen), 0)
    } else {
        (format!("  {}", mark(check, screen)), 4)
    };
    hanging(screen, &begin, indent, &told, hint.as_deref())
}

fn mark(check: &Check, screen: &Screen) -> String {
    screen.mark(match (check.level, &check.hint) {
        (Level::Error, _) => Mark::Error,
        (Level::Warning, _) => Mark::Warning,
        (Level::Ok, Some(_)) => Mark::Note,
        (Level::Ok, None) => Mark::Good,
    })
}
