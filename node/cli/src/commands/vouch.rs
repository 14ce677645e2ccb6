//! `vouch`: gives, lists and withdraws this county's vouches.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Message, msg};
use kreisnetz_api::{
    ApiResponse, IssuedVouch, PublishData, VouchData, VouchItem, VouchRequest, VouchValidity,
    VouchesData, VouchesRequest, WithdrawRequest,
};
use kreisnetz_wording::labels;

use crate::connect::open;
use crate::render::layout::{Fact, facts, marked_line, message_line, next_hint, undo};
use crate::render::members::digit_rows;
use crate::render::screen::{Mark, Screen};
use crate::render::table::{Cell, Column, Table};
use crate::session::Session;
use crate::signing::{Dialogue, Outcome, sign};

/// The withdrawal reason that `vouch --withdraw` uses.
const WITHDRAW_REASON: &str = "mistake";

#[derive(clap::Parser, Debug)]
#[command(name = "vouch", alias = "buergen")]
pub(super) struct VouchArgs {
    #[arg(value_name = "COUNTY")]
    county: Option<String>,
    #[arg(long, requires = "county")]
    withdraw: bool,
}

pub(super) async fn run(session: &mut Session<'_>, args: VouchArgs) -> Result<u8, Failure> {
    match args.county {
        Some(county) if args.withdraw => run_withdraw(session, county).await,
        Some(county) => run_vouch(session, county).await,
        None => {
            let request = VouchesRequest::default();
            let response = open(session).await?.call(&request).await?;
            session.print(&response, |response, screen| {
                render_list(&response.data, screen)
            })?;
            Ok(0)
        }
    }
}

async fn run_vouch(session: &mut Session<'_>, county: String) -> Result<u8, Failure> {
    let identity = kreisnetz_lifecycle::application::parse(&county)?;
    let county = match &identity {
        Some(identity) => identity.publisher().to_string(),
        None => county,
    };
    let request = VouchRequest {
        county,
        identity: identity.map(|identity| hex::encode(identity.bytes())),
        ..VouchRequest::default()
    };
    sign(session, async |_, _| Ok((request, Vouching))).await?;
    Ok(0)
}

struct Vouching;

impl Dialogue<VouchRequest> for Vouching {
    fn confirm(
        &self,
        session: &mut Session<'_>,
        planned: &ApiResponse<VouchData>,
    ) -> Result<(), Failure> {
        session.confirm_statement(
            &render_plan(&planned.data, session.screen),
            msg!("vouch-go-on"),
        )
    }

    fn render(&self, data: &VouchData, outcome: &Outcome, screen: &Screen) -> String {
        render(data, screen) + &outcome.render_handover(screen)
    }
}

async fn run_withdraw(session: &mut Session<'_>, county: String) -> Result<u8, Failure> {
    let request = WithdrawRequest {
        vouch: Some(county.clone()),
        reason: WITHDRAW_REASON.to_owned(),
        ..WithdrawRequest::default()
    };
    sign(session, async |_, _| {
        Ok((request, Withdrawal { name: county }))
    })
    .await?;
    Ok(0)
}

/// The dialogue that withdraws our vouch for the publisher `name`.
struct Withdrawal {
    name: String,
}

impl Dialogue<WithdrawRequest> for Withdrawal {
    fn confirm(
        &self,
        session: &mut Session<'_>,
        _: &ApiResponse<PublishData>,
    ) -> Result<(), Failure> {
        let text = message_line(session.screen, msg!("vouch-withdraw", name = self.name));
        session.confirm_statement(&text, msg!("vouch-withdraw-go-on"))
    }

    fn render(&self, data: &PublishData, outcome: &Outcome, screen: &Screen) -> String {
        outcome.render_publication(data, screen)
    }
}

/// Renders a new or planned vouch.
fn render(data: &VouchData, screen: &Screen) -> String {
    let given = &data.given;
    if data.dry_run {
        return render_plan(data, screen) + &message_line(screen, msg!("nothing-written"));
    }

    let name = labels::publisher(&given.publisher);
    let is_new = given.seq_after > given.seq_before;
    let message = if is_new {
        msg!("vouch-done", name)
    } else {
        msg!("vouch-unchanged", name)
    };
    let mut out = marked_line(screen, Mark::Success, message);

    out.push_str(&render_consequences(given, screen));
    out.push_str(&undo(screen, given.undo.as_ref()));
    out + &next_hint(screen, msg!("vouch-next", name = given.unique_name))
}

/// Renders a planned vouch with the check digits to compare.
fn render_plan(data: &VouchData, screen: &Screen) -> String {
    let given = &data.given;
    let mut text = message_line(
        screen,
        msg!("vouch-plan", name = labels::publisher(&given.publisher)),
    );
    let details = [
        Fact::new(screen, msg!("publisher-id"), &given.publisher.id),
        Fact::new(screen, msg!("vouch-entry"), &given.reference),
    ];
    text.push_str(&facts(screen, &details));
    text.push_str(&render_consequences(given, screen));
    text.push_str(&digit_rows(
        &given.check_digits,
        &data.charter_check_digits,
        screen,
    ));
    text + &message_line(screen, msg!("vouch-compare"))
}

fn render_consequences(given: &IssuedVouch, screen: &Screen) -> String {
    match &given.held_by {
        Some(id) => marked_line(screen, Mark::Warning, msg!("vouch-beside", id)),
        None => String::new(),
    }
}

fn render_list(data: &VouchesData, screen: &Screen) -> String {
    let columns = vec![
        Column::reference(screen, msg!("column-entry")),
        Column::text(screen, msg!("column-publisher")),
        Column::text(screen, msg!("column-counts")),
        Column::text(screen, msg!("column-digits")).hide_on_terminal(),
    ];
    let mut table = Table::new(screen, columns);
    for item in &data.items {
        table.row(vouch_row(item, screen));
    }
    table.render()
}

fn vouch_row(item: &VouchItem, screen: &Screen) -> Vec<Cell> {
    let name = item
        .publisher
        .as_ref()
        .map_or_else(|| item.id.clone(), labels::publisher);
    let (label, value) = counts(item.counts);
    vec![
        Cell::literal(&item.reference),
        Cell::new(name, &item.id),
        Cell::new(screen.say(label), value),
        Cell::literal(&item.check_digits),
    ]
}

fn counts(counts: VouchValidity) -> (Message, &'static str) {
    match counts {
        VouchValidity::Yes => (msg!("counts-yes"), "yes"),
        VouchValidity::Blocked => (msg!("counts-blocked"), "blocked"),
        VouchValidity::OverLimit => (msg!("counts-over_limit"), "over_limit"),
        VouchValidity::Unknown => (msg!("counts-unknown"), "unknown"),
        VouchValidity::Mismatch => (msg!("counts-mismatch"), "mismatch"),
        VouchValidity::NotEligible => (msg!("counts-not_eligible"), "not_eligible"),
    }
}
