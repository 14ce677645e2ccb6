//! Output of `recover`.

use kreisnetz_api::i18n::{Args, args, day_of};
use kreisnetz_api::{Answer, CatalogSource, LeafChange, RecoverData};
use kreisnetz_present::wording::labels;

use super::layout::{Fact, facts, hanging, marked, next, said};
use super::screen::{Mark, Screen};

/// Maximum length of each list in the preview. An attacker with a stolen key can add 20,000 leaves.
const LISTED_MAX: usize = 200;

/// Renders the preview and its warnings for the confirmation prompt.
#[must_use]
pub fn question(answer: &Answer<RecoverData>, screen: &Screen) -> String {
    let warnings = answer.warnings.iter().map(|warning| {
        let text = warning.text(screen.language);
        hanging(screen, &screen.mark(Mark::Warning), 2, &text, None)
    });
    preview(&answer.data, screen) + &warnings.collect::<String>()
}

/// Renders the result. Set `with_preview` if the user has not seen the preview yet.
#[must_use]
pub fn text(data: &RecoverData, with_preview: bool, screen: &Screen) -> String {
    let Some(peer_id) = &data.peer_id else {
        return preview(data, screen) + &said(screen, "nothing-written", &Args::default());
    };
    let before = if with_preview {
        preview(data, screen)
    } else {
        String::new()
    };
    if data.retire {
        let command = args!["command" => data.next.join(" · ")];
        return before
            + &marked(screen, Mark::Good, "retire-done", &Args::default())
            + &next(screen, "retire-next", &command);
    }
    before
        + &marked(
            screen,
            Mark::Good,
            "recover-done",
            &args!["epoch" => data.epoch.to_string()],
        )
        + &facts(screen, &[Fact::new(screen, "recover-peer-id", peer_id)])
        + &next(
            screen,
            "recover-next",
            &args!["command" => data.next.join(" · ")],
        )
}

fn preview(data: &RecoverData, screen: &Screen) -> String {
    let language = screen.language;
    let source = match data.source {
        CatalogSource::Home => "recover-source-home",
        CatalogSource::Trusted => "recover-source-trusted",
        CatalogSource::File => "recover-source-file",
        CatalogSource::Network => "recover-source-network",
        CatalogSource::None => "recover-source-none",
    };
    let day = data
        .source_issued
        .map(|issued| day_of(language, issued))
        .unwrap_or_default();
    let peers = args!["asked" => data.peers_asked, "answered" => data.peers_answered];
    let digits = args!["digits" => &data.network_check_digits];
    let mut text = said(
        screen,
        "recover-title",
        &args!["name" => data.name.as_untrusted()],
    );
    text += &facts(
        screen,
        &[
            Fact::new(screen, "backup-digits", &data.check_digits),
            Fact::new(
                screen,
                "recover-network",
                language.text("recover-digits", &digits),
            ),
            Fact::new(
                screen,
                "recover-source",
                language.text(source, &args!["day" => day]),
            ),
            Fact::new(
                screen,
                "recover-peers",
                language.text("recover-answered", &peers),
            ),
        ],
    );
    let withdrawn = |reason: &str| {
        language.text(
            "recover-withdrawn",
            &args!["reason" => labels::withdrawal(language, reason)],
        )
    };
    let more = |total: usize| match total.saturating_sub(LISTED_MAX) {
        0 => String::new(),
        count => said(screen, "recover-more", &args!["count" => count]),
    };
    let mut entries: Vec<_> = data.entries.iter().collect();
    entries.sort_by_key(|entry| entry.withdrawn.is_some());
    let entries =
        entries
            .into_iter()
            .take(LISTED_MAX)
            .map(|entry| match (&entry.withdrawn, &entry.title) {
                (Some(reason), _) => Fact::named(&entry.slug, withdrawn(reason)),
                (None, Some(title)) => Fact::named(&entry.slug, title.as_untrusted()),
                (None, None) => Fact::named(&entry.slug, &entry.kind),
            });
    text += &said(
        screen,
        "recover-entries",
        &args!["count" => data.entries.len()],
    );
    text += &facts(screen, &entries.collect::<Vec<_>>());
    text += &more(data.entries.len());
    if !data.dropped.is_empty() {
        let listed = &data.dropped[..data.dropped.len().min(LISTED_MAX)];
        text += &said(
            screen,
            "recover-dropped",
            &args!["slugs" => listed.join(", ")],
        );
        text += &more(data.dropped.len());
    }
    if !data.ignored.is_empty() {
        let mut changes: Vec<_> = data.ignored.iter().collect();
        changes.sort_by_key(|ignored| ignored.change == LeafChange::Withdrawn);
        let changes = changes.into_iter().take(LISTED_MAX).map(|ignored| {
            let change = match ignored.change {
                LeafChange::Added => language.say("recover-added"),
                LeafChange::Changed => language.say("recover-changed"),
                LeafChange::Removed => language.say("recover-removed"),
                LeafChange::Withdrawn => withdrawn(ignored.reason.as_deref().unwrap_or_default()),
            };
            Fact::named(&ignored.slug, change)
        });
        text += &marked(screen, Mark::Warning, "recover-ignored", &Args::default());
        text += &facts(screen, &changes.collect::<Vec<_>>());
        text += &more(data.ignored.len());
    }
    if !data.ended_vouches.is_empty() {
        let listed = &data.ended_vouches[..data.ended_vouches.len().min(LISTED_MAX)];
        let names = args!["names" => listed.join(", ")];
        text += &marked(screen, Mark::Warning, "recover-vouches", &names);
        text += &more(data.ended_vouches.len());
        text += &data.lapsing.as_ref().map_or_else(
            || said(screen, "lapsing-unknown", &Args::default()),
            |lapsing| super::admission::lapsing(lapsing, screen),
        );
    }
    if !matches!(data.source, CatalogSource::Trusted | CatalogSource::None) {
        text += &said(screen, "recover-check", &Args::default());
    }
    text
}
