//! Text for similar counties.

use super::Fact;
use super::text::{join_nonempty, line};
use kreisnetz_api::i18n::{Language, decimal, msg};
use kreisnetz_api::{CountySize, ShowData};

/// Formats each similar county with the entries that it has adopted.
pub fn similar(language: Language, data: &ShowData) -> Vec<Fact> {
    data.similar_list
        .iter()
        .map(|county| {
            let mut parts = vec![line(&county.publisher.name)];
            if let Some(relative) = county.size {
                parts.push(format!("({})", size(language, relative)));
            }
            if !county.adopted.is_empty() {
                parts.push(language.say(msg!(
                    "similar-uses",
                    refs = join_nonempty(county.adopted.iter().map(ToString::to_string), ", ")
                )));
            }
            Fact::new(language, msg!("heading-similar"), join_nonempty(parts, " "))
        })
        .collect()
}

/// Formats a county's relative size, such as "1,9-mal so viele Einwohner, 62 % der Dichte".
pub fn size(language: Language, size: CountySize) -> String {
    ratios(language, size).join(", ")
}

/// Formats a county's relative population and relative population density.
pub fn ratios(language: Language, size: CountySize) -> [String; 2] {
    let times = |percent: u64| decimal(language, percent.saturating_add(5) / 10);
    let population = match size.population_percent {
        percent @ ..90 => msg!("ratio-population-less", percent),
        90..=110 => msg!("ratio-population-same"),
        percent => msg!("ratio-population-more", times = times(percent)),
    };
    let density = match size.density_percent {
        percent @ ..90 => msg!("ratio-density-less", percent),
        90..=110 => msg!("ratio-density-same"),
        percent => msg!("ratio-density-more", times = times(percent)),
    };
    [language.say(population), language.say(density)]
}
