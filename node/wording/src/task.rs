//! Text on what counties use for a task.

use kreisnetz_api::i18n::{Language, msg};
use kreisnetz_api::{TaskSection, TaskSectionKind, TaskSolution, TasksData};

use super::text::{format_list, join_nonempty, line};
use super::{costs, labels, notices, solution};

/// Returns the heading of a section, with the number of its entries.
pub fn section_heading(language: Language, section: &TaskSection) -> String {
    let name = language.say(match section.what {
        TaskSectionKind::Reusable => msg!("task-reusable"),
        TaskSectionKind::Products => msg!("task-products"),
        TaskSectionKind::UnusedProducts => msg!("task-unused-products"),
        TaskSectionKind::Services => msg!("task-services"),
        TaskSectionKind::Reports => msg!("task-reports"),
        TaskSectionKind::Offers => msg!("task-offers"),
        TaskSectionKind::Plans => msg!("task-plans"),
        TaskSectionKind::Requests => msg!("task-requests"),
    });
    format!("{name} ({})", section.total)
}

/// Formats the vendor of a product or the publisher of an entry, and any warning about it.
pub fn origin(language: Language, solution: &TaskSolution) -> String {
    let entry = &solution.entry;
    let maker = match entry.author() {
        Some(author) => language.say(msg!("task-made-by", name = author.name)),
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
        sentences.push(language.say(msg!("task-more-users", count = solution.more_users)));
    }
    sentences.extend(costs::ends_not_shown(language, &solution.costs, &rows));
    sentences.join(" ")
}

/// Says which counties are compared, or why there is nothing to compare.
pub fn comparison(language: Language, data: &TasksData) -> Option<String> {
    let county = data.county.as_ref()?;
    let names = format_list(language, data.peers.iter().map(line), usize::MAX);
    Some(language.say(if data.peers.is_empty() {
        msg!("like-nobody", county)
    } else if data.is_similar {
        msg!("like-similar", county, names)
    } else {
        msg!("like-closest", county, names)
    }))
}

/// Returns the German title of an answer to the question `title`.
pub fn answer_title(title: &str) -> String {
    const TITLE_MAX: usize = 100;
    let title = Language::German.say(msg!("edit-offer-title", title));
    kreisnetz_entries::text::shorten(&title, TITLE_MAX)
}
