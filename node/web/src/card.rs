//! The card by which a page shows something that can be reused.

use kreisnetz_api::i18n::{day, msg};
use kreisnetz_api::{CostSummary, Entry, ReportInfo, SearchHit, UntrustedText};
use kreisnetz_entries::vocabulary::Availability;
use kreisnetz_wording::text::{capitalize, format_list, join_nonempty, line};
use kreisnetz_wording::{adopters, costs, labels, notices};

use crate::pictures::Image;
use crate::ui::Ui;

/// Maximum number of users that a card names. More are counted.
const NAMES_MAX: usize = 2;

/// The values of the facet `availability` that get a card.
pub(crate) const SHARED: [&str; 2] = [
    Availability::Reusable.value(),
    Availability::Joinable.value(),
];

/// A word on a coloured ground.
pub(crate) struct Tag {
    pub(crate) class: &'static str,
    pub(crate) text: String,
}

impl Tag {
    /// Says what `entry` is. A member's reusable work is green.
    pub(crate) fn of_entry(ui: &Ui<'_>, entry: &Entry) -> Self {
        let is_shared_work = entry.is_reusable() && !entry.is_outside();
        Self {
            class: if is_shared_work { "good" } else { "plain" },
            text: capitalize(&labels::sort(ui.language, entry)),
        }
    }

    pub(crate) fn of_recommendation(ui: &Ui<'_>, value: &str) -> Option<Self> {
        let (class, verdict) = match value {
            "rollout" => ("good", msg!("web-verdict-rollout")),
            "adapt" => ("warn", msg!("web-verdict-adapt")),
            "stop" => ("bad", msg!("web-verdict-stop")),
            _ => return None,
        };
        let text = ui.say(verdict);
        Some(Self { class, text })
    }

    pub(crate) fn of_report(ui: &Ui<'_>, report: &ReportInfo) -> Option<Self> {
        Self::of_recommendation(ui, report.recommendation.as_ref()?)
    }
}

pub(crate) struct Card {
    pub(crate) cover: Option<Image>,
    pub(crate) tags: Vec<Tag>,
    pub(crate) origin: String,
    pub(crate) href: String,
    pub(crate) lang: String,
    pub(crate) title: String,
    pub(crate) summary: String,
    /// Labels and their values.
    pub(crate) facts: Vec<(String, String)>,
}

impl Card {
    pub(crate) fn of_hit(ui: &Ui<'_>, hit: &SearchHit) -> Self {
        let card = Self::new(ui, &hit.entry, &hit.usage.costs, &hit.usage.used_by);
        card.warning(notices::unsupported_badge(ui.language, hit))
    }

    /// Returns the card for the page of its publisher, which names the county already.
    pub(crate) fn without_author(ui: &Ui<'_>, hit: &SearchHit) -> Self {
        let mut card = Self::of_hit(ui, hit);
        if hit.entry.author().is_some() {
            card.origin.clear();
        }
        card
    }

    /// `used_by` names counties that operate the entry.
    pub(crate) fn new(
        ui: &Ui<'_>,
        entry: &Entry,
        prices: &CostSummary,
        used_by: &[UntrustedText],
    ) -> Self {
        let language = ui.language;
        let cover = Image::cover(ui, entry);
        let origin = match entry.author() {
            Some(author) => ui.say(msg!("web-card-from", value = author.name)),
            None => join_nonempty(
                [
                    Some(ui.say(msg!("web-card-mirror"))),
                    labels::variant(language, entry),
                ],
                ", ",
            ),
        };

        let usage = match entry.adopters.in_use {
            0 => adopters::other_counts(language, entry.adopters),
            count if used_by.len() <= NAMES_MAX && count == used_by.len() as u64 => {
                format_list(language, used_by.iter().map(line), NAMES_MAX)
            }
            count => ui.say(msg!("web-figure-counties", value = count)),
        };
        let licence = entry
            .licence
            .as_ref()
            .map(|licence| labels::licence(language, licence.as_untrusted()));
        let price = costs::headline(language, prices)
            .or_else(|| costs::expected(language, prices, &entry.publisher.name));
        // Without a yearly price, the headline has the one-off price already.
        let once = match &prices.once {
            Some(once) if prices.year.is_some() => {
                costs::figure_line(language, costs::Period::Implied, once)
            }
            _ => String::new(),
        };
        let released = entry.released.map(|date| day(language, date));
        let facts = [
            (msg!("web-card-use"), usage),
            (msg!("web-costs"), price.unwrap_or_default()),
            (msg!("cost-column-once"), once),
            (msg!("label-licence"), licence.unwrap_or_default()),
            (msg!("web-card-released"), released.unwrap_or_default()),
        ];
        let facts = facts.into_iter().filter(|(_, value)| !value.is_empty());

        let card = Self {
            cover,
            tags: vec![Tag::of_entry(ui, entry)],
            origin,
            href: ui.entry_href(&entry.reference),
            lang: entry.lang.clone(),
            title: line(&entry.title),
            summary: entry.summary.as_ref().map(line).unwrap_or_default(),
            facts: facts.map(|(label, value)| (ui.say(label), value)).collect(),
        };
        card.warning(notices::warning_badge(language, entry))
    }

    pub(crate) fn warning(mut self, text: Option<String>) -> Self {
        if let Some(text) = text
            && self.tags.iter().all(|tag| tag.text != text)
        {
            self.tags.push(Tag {
                class: "warn",
                text,
            });
        }
        self
    }
}
