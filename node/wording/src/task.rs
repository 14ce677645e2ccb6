//! Text on what counties use for a task.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{TaskSection, TaskSectionKind, TaskSolution, TasksData, args};

use super::text::{format_list, join_nonempty, line};
use super::{costs, labels, notices, solution};

/// Returns the heading of a section, with the number of its entries.
pub fn section_heading(language: Language, section: &TaskSection) -> String {
    let name = language.say(match section.what {
        TaskSectionKind::Reusable => "task-reusable",
        TaskSectionKind::Products => "task-products",
        TaskSectionKind::UnusedProducts => "task-unused-products",
        TaskSectionKind::Services => "task-services",
        TaskSectionKind::Reports => "task-reports",
        TaskSectionKind::Offers => "task-offers",
        TaskSectionKind::Plans => "task-plans",
        TaskSectionKind::Requests => "task-requests",
    });
    format!("{name} ({})", section.total)
}

/// Formats the vendor of a product or the publisher of an entry, and any warning about it.
pub fn origin(language: Language, solution: &TaskSolution) -> String {
    let entry = &solution.entry;
    let maker = match entry.author() {
        Some(author) => language.text("task-made-by", &args!["name" => &author.name]),
        None => solution::vendor(language, entry),
    };
    join_nonempty(
        [
            Some(maker),
            labels::variant(language, entry),
            notices::warning_badge(language, entry),
        ],
        " · ",
    )
}

/// Returns sentences on the users that the tables of a solution leave out.
pub fn omitted_users(language: Language, solution: &TaskSolution) -> String {
    let mut rows = costs::rows(language, &solution.users);
    rows.extend(costs::rows(language, &solution.without_task));

    let mut sentences = Vec::new();
    if solution.more_users > 0 {
        sentences.push(language.text("task-more-users", &args!["count" => solution.more_users]));
    }
    sentences.extend(costs::ends_not_shown(language, &solution.costs, &rows));
    sentences.join(" ")
}

/// Says which counties are compared, or why there is nothing to compare.
pub fn comparison(language: Language, data: &TasksData) -> Option<String> {
    let key = if data.peers.is_empty() {
        "like-nobody"
    } else if data.is_similar {
        "like-similar"
    } else {
        "like-closest"
    };
    let names = format_list(language, data.peers.iter().map(line), usize::MAX);
    Some(language.text(
        key,
        &args!["county" => data.county.as_ref()?, "names" => names],
    ))
}

/// Returns the German title of an answer to the question `title`.
pub fn answer_title(title: &str) -> String {
    const TITLE_MAX: usize = 100;
    let title = Language::German.text("edit-offer-title", &args!["title" => title]);
    kreisnetz_entries::text::shorten(&title, TITLE_MAX)
}
