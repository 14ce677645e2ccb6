//! `trust`: shows the check digits of a publisher, and changes the local policy for it.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{
    Admission, ApiResponse, ApiResult, Decision, LocalRule, SetTrustRequest, TrustData,
    TrustRequest,
};
use kreisnetz_entries::reference::from_page_url;
use kreisnetz_home::policy;
use kreisnetz_wording::labels;

use crate::connect::{node_or_embedded, open};
use crate::render::layout::{Fact, facts, message_line, undo};
use crate::render::members::{digit_rows, lapsing};
use crate::render::screen::{Layout, Screen};
use crate::session::Session;

#[derive(clap::Parser, Debug)]
#[command(name = "trust", alias = "vertrauen")]
pub(super) struct TrustArgs {
    #[arg(value_name = "COUNTY")]
    county: String,
    #[arg(long, conflicts_with = "forget")]
    block: bool,
    #[arg(long)]
    forget: bool,
}

pub(super) async fn run(session: &mut Session<'_>, args: TrustArgs) -> Result<u8, Failure> {
    let rule = args.rule();
    let county = from_page_url(&args.county).unwrap_or(args.county);
    let response = match rule {
        Some(rule) => set_rule(session, county, rule).await?,
        None => open(session).await?.call(&TrustRequest { county }).await?,
    };
    session.print(&response, render)?;
    Ok(0)
}

/// Sets the local trust policy for a publisher.
///
/// Prompts the user first if the change would end the membership of other publishers.
async fn set_rule(
    session: &mut Session<'_>,
    county: String,
    rule: Decision,
) -> ApiResult<TrustData> {
    let client = node_or_embedded(session).await?;
    let mut request = SetTrustRequest {
        county,
        rule,
        dry_run: true,
    };
    if session.needs_confirmation() {
        let plan = client.call(&request).await?.data;
        if !plan.lapsing.is_empty() {
            session.confirm_plan(
                &lapsing(&plan.lapsing, session.screen),
                msg!("trust-lapse-go-on"),
            )?;
        }
        // Use the ID, since the name could resolve to another publisher after the prompt.
        request.county = policy::key_of(&plan);
    }
    request.dry_run = session.global.dry_run;
    client.call(&request).await
}

impl TrustArgs {
    const fn rule(&self) -> Option<Decision> {
        if self.block {
            Some(Decision::Block)
        } else if self.forget {
            Some(Decision::Forget)
        } else {
            None
        }
    }
}

/// Renders a publisher's check digits and the local policy for it.
pub(super) fn render(response: &ApiResponse<TrustData>, screen: &Screen) -> String {
    let data = &response.data;
    if let Some(slug) = &data.entry {
        let reference = format!("{}/{slug}", data.publisher.slug);
        let message = match data.local {
            LocalRule::Blocked => msg!("trust-entry-hidden", ref = reference),
            LocalRule::None => msg!("trust-entry-shown", ref = reference),
        };
        return message_line(screen, message) + &render_decision(data, screen);
    }

    let name = labels::publisher(&data.publisher);
    let mut out = match screen.layout() {
        Layout::Accessible => format!("{name}\n"),
        Layout::Terminal | Layout::Pipe => format!("{}\n", screen.bold(&name)),
    };

    let digits = digit_rows(&data.check_digits, &data.charter_check_digits, screen);
    if data.publisher.admission == Admission::Own {
        let id = Fact::new(screen, msg!("publisher-id"), &data.publisher.id);
        return out + &facts(screen, &[id]) + &digits;
    }

    out.push_str(&facts(screen, &policy_facts(data, screen)));
    out.push_str(&digits);

    if data.decided.is_none() {
        return out + &message_line(screen, msg!("vouch-compare"));
    }
    out + &render_decision(data, screen)
}

/// Renders what a decision causes and where it is written. Empty if there is none.
fn render_decision(data: &TrustData, screen: &Screen) -> String {
    if data.decided.is_none() {
        return String::new();
    }
    let mut out = lapsing(&data.lapsing, screen);
    let message = if data.dry_run {
        msg!("trust-would", file = data.file)
    } else {
        msg!("trust-written", file = data.file)
    };
    out.push_str(&message_line(screen, message));
    out + &undo(screen, data.undo.as_ref())
}

/// Returns another publisher's id, and how this node treats it.
fn policy_facts(data: &TrustData, screen: &Screen) -> Vec<Fact> {
    let language = screen.language;
    let admission = labels::admission(language, data.publisher.admission);
    let local = match data.local {
        LocalRule::None => msg!("trust-local-none"),
        LocalRule::Blocked => msg!("trust-local-blocked"),
    };

    let mut rows = vec![
        Fact::new(screen, msg!("publisher-id"), &data.publisher.id),
        Fact::new(screen, msg!("trust-regard"), admission),
        Fact::new(screen, msg!("trust-local"), screen.say(local)),
    ];
    if data.ignored {
        let ignored = screen.say(msg!("trust-ignored"));
        rows.push(Fact::new(screen, msg!("trust-request"), ignored));
    }
    rows
}
