//! Text on solutions and their tasks.

use super::text::{format_list, join_nonempty, line};
use super::{Fact, fields};
use kreisnetz_api::i18n::{Language, day, msg};
use kreisnetz_api::{Entry, KnownSolution, SearchHit, ShowData, UntrustedText};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema;

/// Maximum number of counties named in a sentence.
const NAMES_MAX: usize = 3;

/// Formats the vendor of a product or the issuer of a document, or returns an empty string.
pub fn vendor(language: Language, entry: &Entry) -> String {
    let vendor = entry
        .product
        .as_ref()
        .and_then(|product| product.vendor.as_ref());
    match vendor {
        Some(vendor) if entry.is_document() => language.say(msg!("solution-issuer", vendor)),
        Some(vendor) => language.say(msg!("solution-vendor", vendor)),
        None => String::new(),
    }
}

/// Formats a document's format and length, such as "PDF, 12 pages". Empty if neither is known.
pub fn extent(language: Language, entry: &Entry) -> String {
    let pages = entry
        .pages
        .map(|count| language.say(msg!("document-pages", count)));
    join_nonempty([entry.format.clone(), pages], ", ")
}

/// Names the words that a search has found only in the files. Empty if there are none.
pub fn in_document(language: Language, hit: &SearchHit) -> String {
    if hit.in_document.is_empty() {
        return String::new();
    }
    let words = join_nonempty(hit.in_document.iter().map(line), ", ");
    language.say(msg!("search-in-document", words))
}

/// Returns the terms of a funding programme for its row in a list, each as "name: value".
pub fn programme_terms(language: Language, hit: &SearchHit) -> Vec<String> {
    let Some(programme) = &hit.programme else {
        return Vec::new();
    };
    let names = schema::of(Kind::Programme).overview;
    let facts = fields::selected(language, &hit.entry.kind, &programme.body, names);
    let mut terms: Vec<String> = facts
        .iter()
        .map(|fact| format!("{}: {}", fact.name, fact.text))
        .collect();
    if programme.results > 0 {
        terms.push(language.say(msg!(
            "solution-programme-results",
            count = programme.results
        )));
    }
    terms
}

/// Formats the vendor of a mirror, or else the name of the publisher.
pub fn origin(language: Language, entry: &Entry) -> String {
    match entry.author() {
        Some(author) => line(&author.name),
        None => vendor(language, entry),
    }
}

/// Formats a title with its maker, such as "kuubu (Fraunhofer IESE)".
pub fn with_maker(title: &UntrustedText, maker: Option<&UntrustedText>) -> String {
    match maker {
        Some(maker) => format!("{} ({})", line(title), line(maker)),
        None => line(title),
    }
}

/// Formats what follows the title of a solution, such as " (Kommunix), genutzt von Uelzen".
pub fn after_title(language: Language, solution: &KnownSolution) -> String {
    let names = format_list(language, solution.used_by.iter().map(line), NAMES_MAX);
    let users = match solution.used_by.as_slice() {
        [] => None,
        [only] if Some(only) == solution.maker.as_ref() => {
            Some(language.say(msg!("solution-used-there")))
        }
        _ => Some(language.say(msg!("solution-used-by", names))),
    };
    let recall = solution
        .recalled
        .then(|| language.say(msg!("freshness-recalled")));
    let maker = solution
        .maker
        .iter()
        .map(|maker| format!(" ({})", line(maker)));
    let remarks = recall
        .into_iter()
        .chain(users)
        .map(|remark| format!(", {remark}"));
    maker.chain(remarks).collect()
}

/// Returns the link from an adoption to its mirror, or what the source of a mirror says about the
/// product's activity and users.
pub fn product_facts(language: Language, data: &ShowData) -> Vec<Fact> {
    let entry = &data.entry;
    let mut facts = Vec::new();
    if let Some(product) = &entry.product
        && let Some(mirror) = &product.reference
    {
        let text = join_nonempty([line(&product.name), vendor(language, entry)], ", ");
        facts.push(Fact::new(language, msg!("column-product"), text).see(mirror));
    }
    facts
}

/// Returns what the source of a mirror says about its last change, and about up to `names_max` users.
pub fn mirror_facts(language: Language, entry: &Entry, names_max: usize) -> Vec<Fact> {
    let mut facts = Vec::new();
    if let Some(date) = entry
        .mirror
        .as_ref()
        .and_then(|mirror| mirror.last_activity)
    {
        facts.push(Fact::new(
            language,
            msg!("heading-last-activity"),
            day(language, date),
        ));
    }

    if let Some(mirror) = &entry.mirror
        && !mirror.used_by.is_empty()
    {
        let users = format_list(language, mirror.used_by.iter().map(line), names_max);
        facts.push(Fact::new(language, msg!("heading-quoted-users"), users));
    }
    facts
}

/// Names the first few of the counties that plan something for a task.
pub fn planners(language: Language, names: &[UntrustedText]) -> String {
    format_list(language, names.iter().map(line), NAMES_MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn maker_that_is_the_only_user_is_named_once() {
        let used_by = |county: &str| {
            let solution = KnownSolution {
                reference: "uelzen/kuubu".parse().unwrap(),
                title: "kuubu".into(),
                maker: Some("Uelzen".into()),
                used_by: vec![county.into()],
                recalled: false,
            };
            after_title(Language::German, &solution)
        };
        assert_eq!(used_by("Uelzen"), " (Uelzen), dort genutzt");
        assert_eq!(used_by("Celle"), " (Uelzen), genutzt von Celle");
    }
}
