//! Text for similar counties.

use super::Fact;
use super::text::{join_nonempty, line};
use kreisnetz_api::i18n::{Language, args, decimal};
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
                let args = args!["refs" => county.adopted.join(", ")];
                parts.push(language.text("similar-uses", &args));
            }
            Fact::new(language, "heading-similar", join_nonempty(parts, " "))
        })
        .collect()
}

/// Formats a county's relative size, such as "1,9-mal so viele Einwohner, 62 % der Dichte".
pub fn size(language: Language, size: CountySize) -> String {
    ratios(language, size).join(", ")
}

/// Formats a county's relative population and relative population density.
pub fn ratios(language: Language, size: CountySize) -> [String; 2] {
    let compared = |(metric, percent): (&str, u64)| {
        let comparison = match percent {
            ..90 => "less",
            90..=110 => "same",
            _ => "more",
        };
        let times = decimal(language, percent.saturating_add(5) / 10);
        language.text(
            &format!("ratio-{metric}-{comparison}"),
            &args!["percent" => percent, "times" => times],
        )
    };
    [
        ("population", size.population_percent),
        ("density", size.density_percent),
    ]
    .map(compared)
}
