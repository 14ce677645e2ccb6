//! Text on products and their tasks.

use super::text::{format_list, join_nonempty, line};
use super::{Fact, labels};
use kreisnetz_api::i18n::{Language, args};
use kreisnetz_api::{Entry, ShowData};
use kreisnetz_api::{KnownSolution, UntrustedText};

/// Maximum number of counties named in a sentence.
const NAMES_MAX: usize = 3;

/// Formats the vendor of a product, or returns an empty string.
pub fn vendor(language: Language, entry: &Entry) -> String {
    let vendor = entry
        .product
        .as_ref()
        .and_then(|product| product.vendor.as_ref());
    vendor
        .map(|vendor| language.text("solution-vendor", &args!["vendor" => vendor]))
        .unwrap_or_default()
}

/// Formats a solution with its users, such as "TEVIS (Kommunix), genutzt von Uelzen".
pub fn known(language: Language, solution: &KnownSolution) -> String {
    let maker = solution
        .maker
        .as_ref()
        .map(|maker| format!("({})", line(maker)));
    let names = format_list(language, solution.used_by.iter().map(line), NAMES_MAX);
    let users =
        (!names.is_empty()).then(|| language.text("solution-used-by", &args!["names" => names]));
    join_nonempty(
        [
            Some(join_nonempty([Some(line(&solution.title)), maker], " ")),
            users,
        ],
        ", ",
    )
}

/// Returns what the counties say about a product, each text with its authors. For an adoption or a
/// mirror, returns the link to its product.
pub fn statements(language: Language, data: &ShowData, max: usize) -> Vec<Fact> {
    let mut facts = Vec::new();
    if let Some(product) = data
        .entry
        .product
        .as_ref()
        .filter(|_| !data.entry.is_product())
    {
        let text = join_nonempty([line(&product.name), vendor(language, &data.entry)], ", ");
        facts.push(Fact::new(language, "column-product", text).see(&product.reference));
    }
    let summaries = data
        .statements
        .iter()
        .filter_map(|it| Some((line(it.summary.as_ref()?), &it.name)));
    let urls = data
        .statements
        .iter()
        .filter_map(|it| Some((line(it.url.as_ref()?), &it.name)));
    let mut summaries = attributed(language, "heading-purpose", summaries);
    // A single text is already the summary of the product.
    summaries.truncate(if summaries.len() == 1 { 0 } else { max });
    facts.extend(summaries);
    facts.extend(
        attributed(language, "heading-address", urls)
            .into_iter()
            .take(max),
    );
    let mirrors = data
        .statements
        .iter()
        .filter_map(|it| Some((it.mirror.as_ref()?, &it.name, Some(&it.reference))));
    let own = data
        .entry
        .mirror
        .iter()
        .filter(|it| !it.used_by.is_empty())
        .map(|it| (it, &data.entry.publisher.name, None));
    for (mirror, name, see) in own.chain(mirrors).take(max) {
        let users = format_list(
            language,
            mirror.used_by.iter().map(line),
            max.saturating_mul(NAMES_MAX),
        );
        let parts = [
            Some(language.text(
                "solution-mirror",
                &args!["source" => &mirror.source, "name" => name],
            )),
            mirror.as_of.map(|on| labels::updated(language, on)),
            (!users.is_empty())
                .then(|| language.text("solution-quoted-users", &args!["names" => users])),
        ];
        facts.push(Fact {
            see: see.cloned(),
            ..Fact::new(language, "heading-directory", join_nonempty(parts, ", "))
        });
    }
    facts
}

/// Returns one fact for each distinct text, with the names of its authors. The most common is first.
pub(super) fn attributed<'a>(
    language: Language,
    heading: &str,
    texts: impl Iterator<Item = (String, &'a UntrustedText)>,
) -> Vec<Fact> {
    let mut groups: Vec<(String, Vec<String>)> = Vec::new();
    for (text, name) in texts {
        match groups.iter_mut().find(|(other, _)| *other == text) {
            Some((_, names)) => names.push(line(name)),
            None => groups.push((text, vec![line(name)])),
        }
    }
    groups.sort_by_key(|(_, names)| std::cmp::Reverse(names.len()));
    let facts = groups.into_iter().map(|(text, mut names)| {
        names.dedup();
        let args = args!["text" => text, "name" => format_list(language, names, NAMES_MAX)];
        Fact::new(language, heading, language.text("according-to", &args))
    });
    facts.collect()
}

/// Returns each task with up to `max` other solutions and those who plan it, and then the vendor's
/// other products.
pub fn tasks(language: Language, data: &ShowData, max: usize) -> Vec<Fact> {
    let listed = |heading: &'static str| {
        move |it: &KnownSolution| {
            Fact::new(language, heading, known(language, it)).see(&it.reference)
        }
    };
    let names = |names: &[UntrustedText]| format_list(language, names.iter().map(line), NAMES_MAX);
    let mut facts = Vec::new();
    for task in &data.tasks_list {
        let mut label = labels::task(language, &task.id);
        if !task.named_by.is_empty() {
            label = language.text(
                "according-to",
                &args!["text" => label, "name" => names(&task.named_by)],
            );
        }
        facts.push(Fact {
            see: kreisnetz_entries::task::by_id(&task.id).map(|_| task.id.clone()),
            ..Fact::new(language, "heading-task", label)
        });
        facts.extend(
            task.solutions
                .iter()
                .take(max)
                .map(listed("heading-task-solutions")),
        );
        if !task.planned_by.is_empty() {
            facts.push(Fact::new(
                language,
                "heading-task-planned",
                names(&task.planned_by),
            ));
        }
    }
    facts.extend(
        data.same_vendor
            .iter()
            .take(max)
            .map(listed("heading-same-vendor")),
    );
    facts
}
