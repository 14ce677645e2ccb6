//! `pending`: lists publishers that are not yet members, or hides one from that list.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Message, msg};
use kreisnetz_api::{
    AdmissionCondition, AnswerSource, ApiResponse, Decision, PendingData, PendingItem,
    PendingRequest, PendingStatus, SetTrustRequest, UnmetCondition,
};
use kreisnetz_wording::labels;

use super::trust;
use crate::connect::{node_or_embedded, open};
use crate::output::OutputFormat;
use crate::render::layout::{Fact, command, facts, message_line};
use crate::render::screen::{Layout, Screen};
use crate::render::table::{Cell, Column, Table};
use crate::session::Session;

#[derive(clap::Parser, Debug)]
#[command(name = "pending", alias = "aufnahme")]
pub(super) struct PendingArgs {
    #[arg(long)]
    all: bool,
    #[command(subcommand)]
    action: Option<PendingAction>,
}

#[derive(Debug, clap::Subcommand)]
enum PendingAction {
    Ignore {
        #[arg(value_name = "COUNTY")]
        county: String,
    },
}

pub(super) async fn run(session: &mut Session<'_>, args: PendingArgs) -> Result<u8, Failure> {
    if let Some(PendingAction::Ignore { county }) = args.action {
        let request = SetTrustRequest {
            county,
            rule: Decision::Ignore,
            dry_run: session.global.dry_run,
        };
        let response = node_or_embedded(session).await?.call(&request).await?;
        return session.print(&response, trust::render).map(|()| 0);
    }

    let response = open(session)
        .await?
        .call(&PendingRequest { all: args.all })
        .await?;
    session.print(&response, render)?;
    if response.source == AnswerSource::Store && session.output.format == OutputFormat::Text {
        let note = session.screen.say(msg!("pending-stopped"));
        session.output.note(&note);
    }
    Ok(0)
}

/// Renders the non-members and what each still needs for admission.
fn render(response: &ApiResponse<PendingData>, screen: &Screen) -> String {
    let items = &response.data.items;
    if screen.layout() == Layout::Pipe {
        return render_table(items, screen);
    }
    let rows: String = items.iter().map(|item| render_item(item, screen)).collect();
    match response.data.hidden {
        0 if items.is_empty() => message_line(screen, msg!("pending-none")),
        0 => rows,
        hidden => rows + &message_line(screen, msg!("pending-hidden", count = hidden)),
    }
}

fn render_table(items: &[PendingItem], screen: &Screen) -> String {
    let columns = vec![
        Column::reference(screen, msg!("publisher-id")),
        Column::text(screen, msg!("column-publisher")),
        Column::text(screen, msg!("column-state")),
        Column::number(screen, msg!("column-vouches")),
        Column::text(screen, msg!("column-digits")),
    ];
    let mut table = Table::new(screen, columns);
    for item in items {
        let slug = item
            .publisher
            .as_ref()
            .map_or("", |publisher| publisher.slug.as_str());
        let (_, standing) = standing(item.standing);
        table.row(vec![
            Cell::literal(&item.id),
            Cell::literal(slug),
            Cell::literal(standing),
            Cell::literal(item.vouchers.len().to_string()),
            Cell::literal(&item.check_digits),
        ]);
    }
    table.render()
}

fn render_item(item: &PendingItem, screen: &Screen) -> String {
    let name = item
        .publisher
        .as_ref()
        .map_or_else(|| screen.say(msg!("pending-unnamed")), labels::publisher);
    let (label, _) = standing(item.standing);
    let mut text = match screen.layout() {
        Layout::Accessible => format!("{name}\n"),
        Layout::Terminal | Layout::Pipe => format!("{}\n", screen.bold(&name)),
    };

    let mut rows = vec![Fact::new(screen, msg!("pending-state"), screen.say(label))];
    if let Some(id) = &item.held_by {
        rows.push(Fact::new(screen, msg!("pending-held"), id));
    }
    for note in &item.lacks {
        let requirement = describe_requirement(note, screen);
        rows.push(Fact::new(screen, msg!("pending-lacks"), requirement));
    }
    for voucher in &item.vouchers {
        let voucher = labels::publisher(voucher);
        rows.push(Fact::new(screen, msg!("pending-voucher"), voucher));
    }
    rows.push(Fact::new(
        screen,
        msg!("publisher-digits"),
        &item.check_digits,
    ));
    rows.push(Fact::new(screen, msg!("publisher-id"), &item.id));
    text.push_str(&facts(screen, &rows));

    match &item.next {
        Some(next) => text + &command(screen, msg!("pending-next", command = next)),
        None if item.held_by.is_some() && item.standing == PendingStatus::Pending => {
            text + &message_line(screen, msg!("pending-rival"))
        }
        None => text,
    }
}

pub(super) fn describe_requirement(note: &UnmetCondition, screen: &Screen) -> String {
    let UnmetCondition { have, need, .. } = *note;
    let missing = need.saturating_sub(have);
    let message = match note.what {
        AdmissionCondition::Counties => msg!("lack-counties", missing, have, need),
        AdmissionCondition::Laender => msg!("lack-laender", missing, have, need),
        AdmissionCondition::Trustees => msg!("lack-trustees", missing, have, need),
        AdmissionCondition::Capacity => msg!("lack-capacity"),
    };
    screen.say(message)
}

/// Returns the label and the JSON name of a non-member's status.
pub(super) fn standing(standing: PendingStatus) -> (Message, &'static str) {
    match standing {
        PendingStatus::Pending => (msg!("standing-pending"), "pending"),
        PendingStatus::Lapsed => (msg!("standing-lapsed"), "lapsed"),
        PendingStatus::Replaced => (msg!("standing-replaced"), "replaced"),
        PendingStatus::BlockedByCharter => {
            (msg!("standing-blocked_by_charter"), "blocked_by_charter")
        }
        PendingStatus::Blocked => (msg!("standing-blocked"), "blocked"),
        PendingStatus::Unknown => (msg!("standing-unknown"), "unknown"),
    }
}
