//! `show COUNTY` and `list COUNTY`: who a publisher is, and what it offers and uses.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::msg;
use kreisnetz_api::search_limits::HITS_MAX;
use kreisnetz_api::{Admission, CountyData, CountyRequest, PublisherData, PublisherRequest};
use kreisnetz_entries::county::{self, CountyError};
use kreisnetz_wording::labels;
use kreisnetz_wording::text::join_nonempty;

use super::publisher;
use crate::connect::Backend;
use crate::render::entry_row;
use crate::render::layout::{Fact, facts, prose};
use crate::render::page::{Page, Window};
use crate::render::screen::Screen;
use crate::session::Session;

/// Maximum number of used solutions that are named without `--all`.
const USES_MAX: usize = 10;

pub(crate) async fn find(backend: &Backend, name: &str) -> Result<PublisherData, Failure> {
    let county = name.to_owned();
    Ok(backend.call(&PublisherRequest { county }).await?.data)
}

/// Returns whether `name` is in the official list of German counties.
pub(crate) fn is_official(name: &str) -> bool {
    !matches!(county::find(name), Err(CountyError::NotFound { .. }))
}

pub(crate) async fn print(
    session: &mut Session<'_>,
    backend: &Backend,
    found: PublisherData,
    all: bool,
    window: Window,
) -> Result<u8, Failure> {
    let request = CountyRequest {
        county: found.publisher.id,
        limit: window.limit.or(Some(HITS_MAX as u64)),
        offset: window.offset,
        lang: session.output.language,
    };
    let response = backend.call(&request).await?;
    let page = render(&response.data, all, window, session.screen);
    session.print_page(&format!("show {}", found.publisher.slug), &response, page)?;
    Ok(0)
}

pub(crate) fn render(data: &CountyData, all: bool, window: Window, screen: &Screen) -> Page {
    let mut text = publisher::heading(&data.identity, data.inhabitants, screen);
    if let Some(profile) = &data.profile {
        let texts = profile.entry.summary.iter().chain(&profile.description);
        text += &join_nonempty(texts.map(|part| prose(screen, part.as_untrusted())), "\n");
    }
    text += &facts(screen, &list_facts(data, all, screen));

    let hits = &data.offers.items;
    let rows = hits
        .iter()
        .map(|hit| entry_row::of_hit(screen.language, hit));
    let count = window.count(screen, hits.len(), data.offers.total);
    Page::new(screen, text, rows.collect()).with_details_footer(screen, count)
}

fn list_facts(data: &CountyData, all: bool, screen: &Screen) -> Vec<Fact> {
    let mut facts = Vec::new();
    let limit = if all { usize::MAX } else { USES_MAX };
    for (label, uses) in [
        (msg!("view-uses"), &data.uses),
        (msg!("view-plans"), &data.planned),
    ] {
        let listed = uses.items.iter().take(limit);
        let mut names: Vec<_> = listed.map(|used| used.reference.to_string()).collect();
        let omitted = uses.total.saturating_sub(names.len() as u64);
        if omitted > 0 {
            let more = if all {
                msg!("list-more", count = omitted)
            } else {
                msg!("view-more", count = omitted)
            };
            names.push(screen.say(more));
        }
        if !names.is_empty() {
            facts.push(Fact::new(screen, label, names.join(", ")));
        }
    }

    if let Some(profile) = &data.profile
        && let Some(contact) = &profile.contact
    {
        facts.push(Fact::new(
            screen,
            msg!("heading-contact"),
            labels::format_contact(contact),
        ));
    }

    // Check digits are read out on the telephone: our own, and those that are in doubt.
    let county = &data.identity.publisher;
    if all || county.admission == Admission::Own || county.disputed {
        facts.extend(publisher::identity(&data.identity, screen));
    }
    facts
}
