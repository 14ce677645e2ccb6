//! Renders the facets below the search results. Shows the hit count of each value, and the flag for
//! filtering by it.

use kreisnetz_api::facets::{Facet, MIN_ADOPTERS};
use kreisnetz_api::i18n::args;
use kreisnetz_api::{FacetValue, SearchData, terminal};

use crate::render::layout::{Fact, facts, message_line};
use crate::render::screen::Screen;

/// Minimum number of hits for showing facets.
const HITS_MIN: u64 = 5;

/// Maximum number of facets shown.
const FACETS_MAX: usize = 4;

/// Maximum number of values shown per facet.
const VALUES_MAX: usize = 3;

/// Thresholds offered for `--min-adopters`.
const ADOPTER_THRESHOLDS: [&str; 6] = ["1", "2", "5", "10", "20", "50"];

/// Facets and their flags, most commonly used first.
const FLAGS: [(&str, &str); 8] = [
    ("kind", "--kind"),
    ("task", "--where task="),
    ("topic", "--topic"),
    ("land", "--land"),
    (MIN_ADOPTERS, "--min-adopters"),
    ("licence_family", "--licence"),
    ("operating_model", "--where operating_model="),
    ("state", "--where state="),
];

/// Renders the filters that would narrow the results. Renders nothing if there are few hits.
pub(super) fn render(data: &SearchData, screen: &Screen) -> String {
    if data.total < HITS_MIN {
        return String::new();
    }

    let splits_hits = |values: &&Vec<FacetValue>| {
        values
            .iter()
            .any(|value| (2..data.total).contains(&value.count))
    };
    let is_unfiltered = |flag: &str| {
        !data
            .filters
            .contains_key(&flag.trim_start_matches('-').replace('-', "_"))
    };
    let unfiltered = FLAGS.iter().filter(|(_, flag)| is_unfiltered(flag));
    let splitting = unfiltered
        .filter_map(|(name, flag)| Some((name, flag, data.facets.get(*name).filter(splits_hits)?)));
    let lines: Vec<Fact> = splitting
        .take(FACETS_MAX)
        .map(|(name, flag, values)| Fact::with_label(flag, format_counts(name, values, screen)))
        .collect();

    if lines.is_empty() {
        String::new()
    } else {
        message_line(screen, "search-narrow", &args![]) + &facts(screen, &lines)
    }
}

/// Formats a facet's most frequent values with their counts.
fn format_counts(name: &str, values: &[FacetValue], screen: &Screen) -> String {
    let with_count = |FacetValue { value, count }: &FacetValue| {
        let label =
            Facet::by_name(name).and_then(|facet| facet.label(screen.language.tag(), value));
        let word = label.map_or_else(|| terminal::line(value), str::to_owned);
        let word = if word.contains(' ') {
            format!("\"{word}\"")
        } else {
            word
        };
        // One hit can stand for several kinds, so these counts would not add up.
        if name == "kind" {
            word
        } else {
            format!("{word} ({count})")
        }
    };

    let listed = values.iter().filter(|facet_value| {
        name != MIN_ADOPTERS || ADOPTER_THRESHOLDS.contains(&facet_value.value.as_str())
    });
    let shown: Vec<String> = listed.clone().take(VALUES_MAX).map(with_count).collect();
    let text = shown.join(", ");
    if listed.count() > VALUES_MAX {
        text + " …"
    } else {
        text
    }
}
