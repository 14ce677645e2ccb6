//! Renders vouches, pending publishers and check digits.

use kreisnetz_api::i18n::{Args, args, day};
use kreisnetz_api::{
    Admission, Answer, LackNote, LackWhat, LocalRule, PendingData, PendingNote, PendingStanding,
    Publisher, TrustData, VouchCounts, VouchData, VouchGiven, VouchNote,
};

use super::labels;
use super::layout::{Fact, command, facts, hanging, marked, next, said, undo};
use super::screen::{Layout, Mark, Screen};
use super::table::{Cell, Column, Table};
use crate::command_names::translated;

/// Renders a new or planned vouch, or the list of this county's vouches.
#[must_use]
pub fn vouch(answer: &Answer<VouchData>, screen: &Screen) -> String {
    let data = &answer.data;
    let Some(given) = &data.given else {
        return vouches(data, screen);
    };
    if data.dry_run {
        return vouch_plan(data, screen)
            + &said(
                screen,
                "vouch-would",
                &args!["seq" => given.seq_after.to_string()],
            );
    }
    let told =
        args!["name" => labels::publisher(&given.publisher), "seq" => given.seq_after.to_string()];
    let is_new = given.seq_after > given.seq_before;
    let mut text = marked(
        screen,
        Mark::Good,
        if is_new {
            "vouch-done"
        } else {
            "vouch-unchanged"
        },
        &told,
    );
    text.push_str(&consequences(given, screen));
    text.push_str(&undo(screen, given.undo.as_deref()));
    text + &next(screen, "vouch-next", &args!["id" => &given.publisher.id])
}

/// Renders a planned vouch with both publishers' check digits, for the user to compare before
/// confirming.
#[must_use]
pub fn vouch_plan(data: &VouchData, screen: &Screen) -> String {
    let Some(given) = &data.given else {
        return String::new();
    };
    let mut text = said(
        screen,
        "vouch-plan",
        &args!["name" => labels::publisher(&given.publisher)],
    );
    text.push_str(&facts(screen, &plan_facts(data, given, screen)));
    text.push_str(&consequences(given, screen));
    text + &said(screen, "vouch-compare", &Args::default())
}

fn consequences(given: &VouchGiven, screen: &Screen) -> String {
    let replaces = (given.replaces.as_ref())
        .map(|id| marked(screen, Mark::Warning, "vouch-replaces", &args!["id" => id]));
    replaces.unwrap_or_default() + &lapsing(&given.lapsing, screen)
}

/// Lists the publishers that would lose membership. Empty if there are none.
#[must_use]
pub fn lapsing(publishers: &[Publisher], screen: &Screen) -> String {
    if publishers.is_empty() {
        return String::new();
    }
    let count = args!["count" => publishers.len()];
    let mut text = marked(screen, Mark::Warning, "lapsing", &count);
    for publisher in publishers {
        text += &hanging(screen, "    ", 6, &labels::publisher(publisher), None);
    }
    text
}

fn plan_facts(data: &VouchData, given: &VouchGiven, screen: &Screen) -> Vec<Fact> {
    let methods: Vec<String> = given
        .methods
        .iter()
        .map(|method| labels::vouch_method(screen.language, method))
        .collect();
    vec![
        Fact::new(screen, "vouch-theirs", &given.check_digits),
        Fact::new(screen, "vouch-ours", &data.own_check_digits),
        Fact::new(screen, "publisher-id", &given.publisher.id),
        Fact::new(screen, "vouch-compared", methods.join(", ")),
        Fact::new(screen, "vouch-entry", &given.reference),
    ]
}

fn vouches(data: &VouchData, screen: &Screen) -> String {
    let columns = vec![
        Column::reference(screen, "column-entry"),
        Column::text(screen, "column-publisher"),
        Column::text(screen, "column-counts"),
        Column::text(screen, "column-digits").beyond_terminal(),
    ];
    let mut table = Table::new(screen, columns);
    for item in &data.items {
        table.row(vouch_row(item, screen));
    }
    table.text()
}

fn vouch_row(item: &VouchNote, screen: &Screen) -> Vec<Cell> {
    let name = item
        .publisher
        .as_ref()
        .map_or_else(|| item.id.clone(), labels::publisher);
    let (key, value) = counts(item.counts);
    vec![
        Cell::same(&item.reference),
        Cell::of(name, &item.id),
        Cell::of(screen.language.say(key), value),
        Cell::same(&item.check_digits),
    ]
}

const fn counts(counts: VouchCounts) -> (&'static str, &'static str) {
    match counts {
        VouchCounts::Yes => ("counts-yes", "yes"),
        VouchCounts::Duplicate => ("counts-duplicate", "duplicate"),
        VouchCounts::OverLimit => ("counts-over_limit", "over_limit"),
        VouchCounts::Unknown => ("counts-unknown", "unknown"),
        VouchCounts::Mismatch => ("counts-mismatch", "mismatch"),
        VouchCounts::NotEligible => ("counts-not_eligible", "not_eligible"),
    }
}

/// Lists non-members with their unmet admission requirements and the suggested next step.
#[must_use]
pub fn pending(answer: &Answer<PendingData>, screen: &Screen) -> String {
    let items = &answer.data.items;
    if screen.form() == Layout::Pipe {
        return pending_rows(items, screen);
    }
    let rows: String = items.iter().map(|item| pending_one(item, screen)).collect();
    match answer.data.hidden {
        0 if items.is_empty() => said(screen, "pending-none", &Args::default()),
        0 => rows,
        hidden => rows + &said(screen, "pending-hidden", &args!["count" => hidden]),
    }
}

fn pending_rows(items: &[PendingNote], screen: &Screen) -> String {
    let columns = vec![
        Column::reference(screen, "publisher-id"),
        Column::text(screen, "column-publisher"),
        Column::text(screen, "column-state"),
        Column::number(screen, "column-vouches"),
        Column::text(screen, "column-digits"),
    ];
    let mut table = Table::new(screen, columns);
    for item in items {
        let slug = item
            .publisher
            .as_ref()
            .map_or("", |publisher| publisher.slug.as_str());
        let (_, standing) = standing(item.standing);
        table.row(vec![
            Cell::same(&item.id),
            Cell::same(slug),
            Cell::same(standing),
            Cell::same(item.vouchers.len().to_string()),
            Cell::same(&item.check_digits),
        ]);
    }
    table.text()
}

fn pending_one(item: &PendingNote, screen: &Screen) -> String {
    let language = screen.language;
    let name = item
        .publisher
        .as_ref()
        .map_or_else(|| language.say("pending-unnamed"), labels::publisher);
    let (key, _) = standing(item.standing);
    let mut text = match screen.form() {
        Layout::Accessible => format!("{name}\n"),
        Layout::Terminal | Layout::Pipe => format!("{}\n", screen.strong(&name)),
    };
    let mut rows = vec![Fact::new(screen, "pending-state", language.say(key))];
    rows.extend((item.held_by.iter()).map(|id| Fact::new(screen, "pending-held", id)));
    rows.extend(
        item.lacks
            .iter()
            .map(|note| Fact::new(screen, "pending-lacks", lack(note, screen))),
    );
    rows.extend(
        item.vouchers
            .iter()
            .map(|voucher| Fact::new(screen, "pending-voucher", labels::publisher(voucher))),
    );
    rows.push(Fact::new(screen, "publisher-digits", &item.check_digits));
    rows.push(Fact::new(screen, "publisher-id", &item.id));
    text.push_str(&facts(screen, &rows));
    match &item.next {
        Some(next) => {
            text + &command(
                screen,
                "pending-next",
                &args!["command" => translated(screen.language, next)],
            )
        }
        None if item.held_by.is_some() && item.standing == PendingStanding::Pending => {
            text + &said(screen, "pending-rival", &Args::default())
        }
        None => text,
    }
}

/// Describes an unmet admission requirement.
pub(super) fn lack(note: &LackNote, screen: &Screen) -> String {
    let key = match note.what {
        LackWhat::Counties => "lack-counties",
        LackWhat::Laender => "lack-laender",
        LackWhat::OwnCounty => "lack-own_county",
        LackWhat::Capacity => "lack-capacity",
    };
    let missing = note.need.saturating_sub(note.have);
    (screen.language).text(
        key,
        &args!["missing" => missing, "have" => note.have, "need" => note.need],
    )
}

/// Returns the message key and the JSON name of a standing.
pub(super) const fn standing(standing: PendingStanding) -> (&'static str, &'static str) {
    match standing {
        PendingStanding::Pending => ("standing-pending", "pending"),
        PendingStanding::Lapsed => ("standing-lapsed", "lapsed"),
        PendingStanding::Replaced => ("standing-replaced", "replaced"),
        PendingStanding::BlockedByCharter => ("standing-blocked_by_charter", "blocked_by_charter"),
        PendingStanding::Blocked => ("standing-blocked", "blocked"),
        PendingStanding::Unknown => ("standing-unknown", "unknown"),
    }
}

/// Renders a publisher's check digits and the local policy for it.
#[must_use]
pub fn trust(answer: &Answer<TrustData>, screen: &Screen) -> String {
    let data = &answer.data;
    let local = match data.local {
        LocalRule::None => "trust-local-none",
        LocalRule::Allowed => "trust-local-allowed",
        LocalRule::Blocked => "trust-local-blocked",
    };
    let name = labels::publisher(&data.publisher);
    let mut text = match screen.form() {
        Layout::Accessible => format!("{name}\n"),
        Layout::Terminal | Layout::Pipe => format!("{}\n", screen.strong(&name)),
    };
    if data.publisher.admission == Admission::Own {
        let rows = [
            Fact::new(screen, "vouch-ours", &data.own_check_digits),
            Fact::new(screen, "publisher-id", &data.publisher.id),
        ];
        return text + &facts(screen, &rows);
    }
    let mut rows = vec![
        Fact::new(screen, "vouch-theirs", &data.check_digits),
        Fact::new(screen, "vouch-ours", &data.own_check_digits),
        Fact::new(screen, "publisher-id", &data.publisher.id),
        Fact::new(
            screen,
            "trust-regard",
            labels::admission(screen.language, data.publisher.admission),
        ),
        Fact::new(screen, "trust-local", screen.language.say(local)),
        Fact::new(
            screen,
            "trust-digits",
            screen.language.say(if data.compared {
                "trust-compared"
            } else {
                "trust-not_compared"
            }),
        ),
    ];
    if data.ignored {
        rows.push(Fact::new(
            screen,
            "trust-request",
            screen.language.say("trust-ignored"),
        ));
    } else if let Some(until) = data.put_off_until {
        rows.push(Fact::new(
            screen,
            "trust-request",
            screen
                .language
                .text("trust-later", &args!["day" => day(screen.language, until)]),
        ));
    }
    text.push_str(&facts(screen, &rows));
    if data.decided.is_none() {
        return text + &said(screen, "trust-how", &Args::default());
    }
    text.push_str(&lapsing(&data.lapsing, screen));
    let key = if data.dry_run {
        "trust-would"
    } else {
        "trust-written"
    };
    text.push_str(&said(screen, key, &args!["file" => &data.file]));
    text + &undo(screen, data.undo.as_deref())
}
