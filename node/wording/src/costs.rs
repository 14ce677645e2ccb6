//! Formats prices, and the rows of the users that state them.

use kreisnetz_api::i18n::{Label, Language, integer, msg, with_fraction};
use kreisnetz_api::{
    Adopter, CostSummary, Costs, Price, PriceRange, SearchHit, ShowData, UntrustedText,
};

use super::labels;
use super::text::{join_nonempty, line};

/// How often an amount is paid.
#[derive(Clone, Copy, Debug, Eq, Label, PartialEq)]
#[label(no_charge = "cost-zero-{}")]
pub enum Period {
    Year,
    Once,
    /// A heading names the period.
    Implied,
}

impl Period {
    fn append_to(self, language: Language, amount: String) -> String {
        match self {
            Self::Year => language.say(msg!("cost-period-year", amount)),
            Self::Once => language.say(msg!("cost-period-once", amount)),
            Self::Implied => amount,
        }
    }
}

/// Words a price for every output, such as "3.900–5.100 € im Jahr (laut 3 Kreisen)". The source
/// always follows in parentheses.
pub fn price(language: Language, period: Period, price: &Price) -> String {
    match price {
        Price::Range(range) => paid(language, period, range),
        Price::Estimate(figure) => {
            let amount = period.append_to(language, labels::euros(language, figure.cents));
            language.say(msg!("cost-estimated-by", text = amount, name = figure.name))
        }
        Price::Zero(counties) => {
            let text = language.say(period.no_charge());
            let source = language.say(msg!("cost-counties", count = *counties));
            format!("{text} ({source})")
        }
    }
}

/// Words a price for a figure or a table: the amount, and who or how many state it.
pub fn figure(language: Language, price: &Price) -> (String, String) {
    let counties = |count: u64| language.say(msg!("cost-figure-counties", count));
    match price {
        Price::Range(paid) => {
            let source = match paid.counties {
                1 => line(&paid.lowest.name),
                count => counties(count),
            };
            (
                range(language, paid.lowest.cents, paid.highest.cents),
                source,
            )
        }
        Price::Estimate(estimate) => (
            labels::euros(language, estimate.cents),
            language.say(msg!("cost-figure-estimate", name = estimate.name)),
        ),
        Price::Zero(count) => (language.say(msg!("cost-figure-zero")), counties(*count)),
    }
}

/// Formats a [`figure`] as one line, such as "3.900–5.100 € im Jahr · 2 Kreise".
pub fn figure_line(language: Language, period: Period, price: &Price) -> String {
    let (amount, source) = figure(language, price);
    format!("{} · {source}", period.append_to(language, amount))
}

/// Formats the first price that users state.
pub fn headline(language: Language, costs: &CostSummary) -> Option<String> {
    let (period, price) = prices(costs).next()?;
    Some(figure_line(language, period, price))
}

/// Formats a range of amounts, or the one amount if its ends are equal.
pub fn range(language: Language, lowest_cents: u64, highest_cents: u64) -> String {
    if lowest_cents == highest_cents {
        return labels::euros(language, lowest_cents);
    }
    language.say(msg!(
        "cost-range",
        lowest = labels::amount(language, lowest_cents),
        highest = labels::amount(language, highest_cents)
    ))
}

fn paid(language: Language, period: Period, range: &PriceRange) -> String {
    let is_one_amount = range.lowest.cents == range.highest.cents;
    let amount = self::range(language, range.lowest.cents, range.highest.cents);
    let amount = period.append_to(language, amount);
    if range.counties == 1 {
        return language.say(msg!(
            "according-to",
            text = amount,
            name = range.lowest.name
        ));
    }

    let mut source = vec![language.say(msg!("cost-counties", count = range.counties))];
    if let Some(similar) = &range.most_similar
        && !is_one_amount
    {
        let euros = labels::euros(language, similar.cents);
        source.push(language.say(msg!(
            "cost-most-similar",
            name = similar.name,
            amount = euros
        )));
    }
    format!("{amount} ({})", source.join("; "))
}

/// Formats what one entry states, such as "4.800 € im Jahr, 900 € einmalig (geschätzt; Lizenz)".
pub fn stated(language: Language, costs: &Costs) -> String {
    let note = Some(note(language, costs)).filter(|note| !note.is_empty());
    join_nonempty(
        [
            Some(amounts(language, costs)),
            note.map(|note| format!("({note})")),
        ],
        " ",
    )
}

fn amounts(language: Language, costs: &Costs) -> String {
    let amounts = [
        (Period::Year, costs.year_cents),
        (Period::Once, costs.once_cents),
    ];
    let amounts = amounts
        .map(|(period, cents)| Some(period.append_to(language, labels::euros(language, cents?))));
    join_nonempty(amounts, ", ")
}

/// Says whether the amounts are estimates, and what they cover.
pub fn note(language: Language, costs: &Costs) -> String {
    let estimated = costs
        .is_estimate
        .then(|| language.say(msg!("cost-estimated")));
    join_nonempty([estimated, costs.covers.as_ref().map(line)], "; ")
}

/// Formats the costs of a solution as lines of text, the yearly price first. Empty if they are
/// unknown. `publisher` is the name of the solution's publisher.
pub fn summary(language: Language, costs: &CostSummary, publisher: &UntrustedText) -> Vec<String> {
    let mut lines = of_users(language, costs);
    lines.extend(expected(language, costs, publisher));
    lines
}

/// Formats the prices that users state, the yearly one first.
pub fn of_users(language: Language, costs: &CostSummary) -> Vec<String> {
    prices(costs)
        .map(|(period, amounts)| price(language, period, amounts))
        .collect()
}

/// Formats what the `publisher` of a solution expects, or says that the solution is free.
pub fn expected(
    language: Language,
    costs: &CostSummary,
    publisher: &UntrustedText,
) -> Option<String> {
    if costs.is_free {
        return Some(language.say(msg!("cost-free")));
    }
    Some(language.say(msg!(
        "cost-says",
        text = stated(language, costs.publisher.as_ref()?),
        name = publisher
    )))
}

fn prices(costs: &CostSummary) -> impl Iterator<Item = (Period, &Price)> {
    [(Period::Year, &costs.year), (Period::Once, &costs.once)]
        .into_iter()
        .filter_map(|(period, price)| Some((period, price.as_ref()?)))
}

/// Formats the first line of the [`summary`] of a search hit.
pub fn brief(language: Language, hit: &SearchHit) -> String {
    let lines = summary(language, &hit.usage.costs, &hit.entry.publisher.name);
    lines.into_iter().next().unwrap_or_default()
}

/// Words the first price for a row, such as "Stade pays €6,200 a year".
pub fn in_row(
    language: Language,
    costs: &CostSummary,
    publisher: &UntrustedText,
) -> Option<String> {
    match prices(costs).next() {
        Some((period, price)) => Some(attributed(language, period, price)),
        None => of_publisher(language, costs, publisher),
    }
}

/// Words the prices of an entry, with one line for each of at most `limit` users, such as "€6,200 a
/// year, says Stade". A range would hide who is behind an implausible amount.
pub fn in_view(language: Language, data: &ShowData, limit: usize) -> Vec<String> {
    let mut rows = rows_of_entry(language, data);
    rows.retain(Row::has_amount);
    let omitted = rows.len().saturating_sub(limit);
    rows.truncate(limit);

    let mut lines = Vec::new();
    for Row { user, .. } in &rows {
        lines.extend(said_by(language, &user.costs, &user.publisher.name));
    }
    lines.extend(ends_not_shown(language, &data.costs, &rows));
    if omitted > 0 {
        lines.push(language.say(msg!("view-more", count = omitted)));
    }
    lines.extend(of_publisher(
        language,
        &data.costs,
        &data.entry.publisher.name,
    ));

    if rows.len() > 1 {
        lines
    } else {
        vec![lines.join("; ")]
    }
}

/// Words the amounts of the `publisher` for the periods for which no user states one.
fn of_publisher(
    language: Language,
    costs: &CostSummary,
    publisher: &UntrustedText,
) -> Option<String> {
    let mut expected = costs.publisher.clone()?;
    if costs.year.is_some() {
        expected.year_cents = None;
    }
    if costs.once.is_some() {
        expected.once_cents = None;
    }
    said_by(language, &expected, publisher)
}

pub(crate) fn said_by(language: Language, costs: &Costs, name: &UntrustedText) -> Option<String> {
    let text = amounts(language, costs);
    let message = if costs.is_estimate {
        msg!("cost-estimated-by", text, name)
    } else {
        msg!("cost-says", text, name)
    };
    costs.has_amount().then(|| language.say(message))
}

/// Words what counties pay. Other prices name their source anyway.
fn attributed(language: Language, period: Period, stated: &Price) -> String {
    let Some(paid) = stated.range() else {
        return price(language, period, stated);
    };
    let amount = range(language, paid.lowest.cents, paid.highest.cents);
    language.say(msg!(
        "cost-pays",
        text = period.append_to(language, amount),
        name = paid.lowest.name,
        count = paid.counties
    ))
}

/// Names those who stated an end of a range, but are not among the `shown` rows.
pub fn ends_not_shown(language: Language, costs: &CostSummary, shown: &[Row<'_>]) -> Vec<String> {
    let mut sentences = Vec::new();
    for (period, price) in prices(costs) {
        let Some(range) = price.range() else {
            continue;
        };
        if range.lowest.cents == range.highest.cents {
            continue;
        }
        for end in [&range.lowest, &range.highest] {
            if shown.iter().all(|row| row.user.publisher.name != end.name) {
                let amount = period.append_to(language, labels::euros(language, end.cents));
                sentences.push(language.say(msg!("cost-end", amount, name = end.name)));
            }
        }
    }
    sentences
}

/// A user in a table of prices. What it does not state is empty.
#[derive(Clone, Debug)]
pub struct Row<'a> {
    pub user: &'a Adopter,
    pub inhabitants: String,
    pub year: String,
    /// The yearly amount for each inhabitant.
    pub per_inhabitant: String,
    pub once: String,
    /// What the amounts cover, and whether they are estimates.
    pub note: String,
}

impl Row<'_> {
    pub const fn has_amount(&self) -> bool {
        !self.year.is_empty() || !self.once.is_empty()
    }
}

/// Returns the rows of those who introduce or operate an entry, similar counties first.
pub fn rows_of_entry(language: Language, data: &ShowData) -> Vec<Row<'_>> {
    let remoteness = |user: &Adopter| user.distance.unwrap_or(f64::MAX);
    let mut rows = rows(language, &data.adopters_list);
    rows.sort_by(|a, b| remoteness(a.user).total_cmp(&remoteness(b.user)));
    rows
}

/// Returns a row for each of `users` that introduces or operates the solution.
pub fn rows(language: Language, users: &[Adopter]) -> Vec<Row<'_>> {
    users
        .iter()
        .filter(|user| user.stage.is_acquired())
        .map(|user| row(language, user))
        .collect()
}

pub fn row(language: Language, user: &Adopter) -> Row<'_> {
    let euros = |cents: Option<u64>| cents.map(|cents| labels::euros(language, cents));
    let inhabitants = user.inhabitants.map(|count| integer(language, count));
    Row {
        user,
        inhabitants: inhabitants.unwrap_or_default(),
        year: euros(user.costs.year_cents).unwrap_or_default(),
        per_inhabitant: per_inhabitant(language, user).unwrap_or_default(),
        once: euros(user.costs.once_cents).unwrap_or_default(),
        note: note(language, &user.costs),
    }
}

/// Returns the yearly amount for each inhabitant, rounded to cents. `None` for an amount of 0 €.
pub(crate) fn cents_per_inhabitant(user: &Adopter) -> Option<u64> {
    kreisnetz_api::cents_per_inhabitant(user.costs.year_cents?, user.inhabitants?)
}

pub(crate) fn per_inhabitant(language: Language, user: &Adopter) -> Option<String> {
    let cents = cents_per_inhabitant(user)?;
    // Whole euros keep their cents, so that a column aligns.
    let shown = cents.max(1);
    let amount = with_fraction(language, shown / 100, &format!("{:02}", shown % 100));
    let text = language.say(msg!("money", amount));
    Some(if cents == 0 {
        format!("< {text}")
    } else {
        text
    })
}
