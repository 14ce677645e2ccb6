//! The words for a spreadsheet that is imported.

use kreisnetz_api::i18n::{Language, args};

/// Returns the label of what a column is read as, such as `vendor` or `yearly-thousands-net`.
pub fn field(language: Language, name: &str) -> String {
    let period = name.split('-').next().unwrap_or_default();
    if !["yearly", "once", "monthly"].contains(&period) {
        return language.text("table-field", &args!["field" => name]);
    }
    let has = |word| name.split('-').any(|part| part == word).to_string();
    language.text(
        "table-cost-field",
        &args!["period" => period, "thousands" => has("thousands"), "net" => has("net")],
    )
}
