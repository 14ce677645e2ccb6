//! Formats prices, and the table of the figures that they come from.

use kreisnetz_api::i18n::{Language, integer, utc_day};
use kreisnetz_api::{Adopter, CostSummary, Costs, Figure, Median, Price, ShowData, args};

use super::labels;
use super::text::{join_nonempty, line};

/// Formats a price, such as "4.800 € (laut Uelzen)" or "5.200 € (Median aus 3 Kreisen)". The
/// message `key` adds the period to each amount.
pub fn price(language: Language, key: &str, price: &Price) -> String {
    let amount = |cents| language.text(key, &args!["amount" => labels::euros(language, cents)]);
    match price {
        Price::Figures(figures) => {
            let named = figures.iter().map(|figure: &Figure| {
                let source_key = if figure.is_estimate {
                    "cost-estimated-by"
                } else {
                    "according-to"
                };
                let args = args!["text" => amount(figure.cents), "name" => &figure.name];
                language.text(source_key, &args)
            });
            join_nonempty(named, ", ")
        }
        Price::Median(Median {
            cents,
            counties,
            estimates,
        }) => language.text(
            "cost-median",
            &args!["amount" => amount(*cents), "count" => *counties, "estimates" => *estimates],
        ),
    }
}

/// Formats what one entry states, such as "4.800 € im Jahr, 900 € einmalig (geschätzt; Lizenz)".
pub fn stated(language: Language, costs: &Costs) -> String {
    let amounts = [
        ("cost-year", costs.year_cents),
        ("cost-once", costs.once_cents),
    ];
    let amounts = amounts.map(|(key, cents)| {
        Some(language.text(key, &args!["amount" => labels::euros(language, cents?)]))
    });
    let note = Some(note(language, costs)).filter(|note| !note.is_empty());
    join_nonempty(
        [
            Some(join_nonempty(amounts, ", ")),
            note.map(|note| format!("({note})")),
        ],
        " ",
    )
}

/// Says whether the amounts are estimates, and what they cover.
pub fn note(language: Language, costs: &Costs) -> String {
    let estimated = costs.is_estimate.then(|| language.say("cost-estimated"));
    join_nonempty([estimated, costs.covers.as_ref().map(line)], "; ")
}

/// Formats the costs of a solution as lines of text, the yearly price first. Empty if they are
/// unknown. `publisher` is the name of the solution's publisher.
pub fn summary(
    language: Language,
    costs: &CostSummary,
    publisher: &kreisnetz_api::UntrustedText,
) -> Vec<String> {
    let lines = [
        costs.is_free.then(|| language.say("cost-free")),
        costs
            .year
            .as_ref()
            .map(|it| price(language, "cost-year", it)),
        costs
            .once
            .as_ref()
            .map(|it| price(language, "cost-once", it)),
        costs.publisher.as_ref().map(|it| {
            language.text(
                "cost-by-publisher",
                &args!["costs" => stated(language, it), "name" => publisher],
            )
        }),
    ];
    lines.into_iter().flatten().collect()
}

/// Formats the first line of the [`summary`] of a search hit.
pub fn brief(language: Language, hit: &kreisnetz_api::SearchHit) -> String {
    let lines = summary(language, &hit.usage.costs, &hit.entry.publisher.name);
    lines.into_iter().next().unwrap_or_default()
}

/// The users of a solution that introduce or operate it, each with the figures that it states.
#[derive(Clone, Debug)]
pub struct Table {
    pub headings: [String; 7],
    pub rows: Vec<[String; 7]>,
}

impl Table {
    /// Returns `None` if nobody has the solution.
    pub fn new(language: Language, data: &ShowData) -> Option<Self> {
        let rows: Vec<_> = data
            .adopters_list
            .iter()
            .filter(|adopter| adopter.stage.is_in_use())
            .map(|adopter| Self::row(language, adopter))
            .collect();
        if rows.is_empty() {
            return None;
        }

        let headings = [
            "column-county",
            "compare-population",
            "paper-year",
            "paper-once",
            "cost-covers",
            "label-adoption-provider",
            "record-changed",
        ];
        Some(Self {
            headings: headings.map(|key| language.say(key)),
            rows,
        })
    }

    fn row(language: Language, user: &Adopter) -> [String; 7] {
        let euros = |cents: Option<u64>| cents.map(|cents| labels::euros(language, cents));
        let inhabitants = user.inhabitants.map(|count| integer(language, count));
        let provider = user.contract.provider.as_ref().map(line);
        [
            line(&user.publisher.name),
            inhabitants.unwrap_or_default(),
            euros(user.costs.year_cents).unwrap_or_default(),
            euros(user.costs.once_cents).unwrap_or_default(),
            note(language, &user.costs),
            provider.unwrap_or_default(),
            utc_day(language, user.updated),
        ]
    }
}
