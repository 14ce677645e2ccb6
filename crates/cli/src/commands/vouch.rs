//! `vouch`: gives, lists and withdraws this county's vouches.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Args, args};
use kreisnetz_api::{
    Answer, ApiResult, Expected, PublishData, TrustRequest, VouchCounts, VouchData, VouchGiven,
    VouchNote, VouchRequest, VouchesRequest, WithdrawRequest,
};
use kreisnetz_present::wording::labels;

use crate::args::expected;
use crate::connect::{node, open};
use crate::render::layout::{Fact, facts, marked, next, said, undo};
use crate::render::members::lapsing;
use crate::render::screen::{Mark, Screen};
use crate::render::table::{Cell, Column, Table};
use crate::session::Session;

/// Withdrawal reason for `vouch --withdraw`. Use `withdraw` to give a different one.
const MISTAKE: &str = "mistake";

#[derive(clap::Parser, Debug)]
#[command(name = "vouch", alias = "buergen")]
pub(super) struct VouchArgs {
    #[arg(value_name = "COUNTY")]
    county: Option<String>,
    #[arg(long, value_name = "phone,letter,meeting", value_delimiter = ',')]
    method: Vec<String>,
    #[arg(long, value_name = "SEQ", value_parser = expected)]
    expect: Option<Expected>,
    #[arg(long, requires = "county", conflicts_with = "method")]
    withdraw: bool,
}

pub(super) async fn run(session: &mut Session<'_>, args: VouchArgs) -> Result<u8, Failure> {
    let answer = match args.county {
        Some(county) if args.withdraw => {
            let answer = withdraw(session, county, args.expect).await?;
            session.start("vouch")?;
            return session.print(&answer, super::publish::text).map(|()| 0);
        }
        Some(county) => {
            let request = VouchRequest {
                county,
                method: args.method,
                expect: args.expect,
                dry_run: true,
            };
            vouch(session, request).await?
        }
        None if args.method.is_empty() && args.expect.is_none() => {
            open(session)
                .await?
                .call(&VouchesRequest::default())
                .await?
        }
        None => {
            return Err(Failure::new(ErrorCode::Usage)
                .detail("missing")
                .with("missing", "COUNTY")
                .hint("command")
                .with("command", "vouch"));
        }
    };
    session.start("vouch")?;
    session.print(&answer, text)?;
    Ok(0)
}

/// Shows both publishers' check digits, and vouches once the user confirms having compared them.
async fn vouch(session: &mut Session<'_>, request: VouchRequest) -> ApiResult<VouchData> {
    let client = node(session).await?;
    let planned = client.call(&request).await?;
    let Some(plan) = planned
        .data
        .given
        .as_ref()
        .filter(|_| !session.global.dry_run)
    else {
        return Ok(planned);
    };
    // Use the ID, since the name could resolve to another publisher after the prompt.
    let request = VouchRequest {
        county: plan.publisher.id.clone(),
        dry_run: false,
        ..request
    };
    if !session.global.yes {
        session.confirm_statement(&vouch_plan(&planned.data, session.screen), "vouch-go-on")?;
    }
    client.call(&request).await
}

/// Withdraws this county's vouch for a publisher. Asks for confirmation, since this can end
/// memberships.
async fn withdraw(
    session: &mut Session<'_>,
    county: String,
    expect: Option<Expected>,
) -> ApiResult<PublishData> {
    let client = node(session).await?;
    let named = client.call(&TrustRequest { county }).await?.data.publisher;
    let own = client.call(&VouchesRequest::default()).await?.data.items;
    let slug = own
        .iter()
        .find(|vouch| vouch.id == named.id)
        .and_then(slug_of);
    let slug = slug.ok_or_else(|| {
        Failure::new(ErrorCode::NotFound)
            .detail("vouch")
            .hint("vouch")
            .with("county", &named.slug)
    })?;
    let request = WithdrawRequest {
        slug,
        reason: MISTAKE.to_owned(),
        expect,
        dry_run: true,
        ..WithdrawRequest::default()
    };
    let planned = client.call(&request).await?;
    if session.global.dry_run {
        return Ok(planned);
    }
    if !session.global.yes {
        let text = session
            .screen
            .language
            .text("vouch-withdraw", &args!["name" => &named.slug]);
        let lapsing = lapsing(&planned.data.lapsing, session.screen);
        session.confirm_statement(&format!("{text}\n{lapsing}"), "vouch-withdraw-go-on")?;
    }
    client
        .call(&WithdrawRequest {
            dry_run: false,
            ..request
        })
        .await
}

/// Extracts the entry slug from the vouch's `publisher/slug` reference.
fn slug_of(vouch: &VouchNote) -> Option<String> {
    vouch
        .reference
        .split_once('/')
        .map(|(_, slug)| slug.to_owned())
}

/// Renders a new or planned vouch, or the list of this county's vouches.
fn text(answer: &Answer<VouchData>, screen: &Screen) -> String {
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
fn vouch_plan(data: &VouchData, screen: &Screen) -> String {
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
