//! The tasks that a form offers: the chosen ones, suggestions, and the whole list.

use kreisnetz_api::KnownRequest;
use kreisnetz_authoring::desk::Values;
use kreisnetz_entries::task::{self, Task};
use kreisnetz_entries::text::slugify;
use kreisnetz_query::suggest_task;

use crate::ui::Ui;

/// Name of the input, and of the URL parameter, with the words that filter the list.
pub(super) const FILTER: &str = "_words";
/// Maximum number of tasks that are offered for the words of the filter.
const MATCHES_MAX: usize = 9;

/// Returns the request for suggestions on the product in a form.
pub(super) fn product(values: &Values) -> Option<KnownRequest> {
    let purpose = ["summary.de", "costs.covers.de"]
        .iter()
        .find_map(|name| values.get(*name));
    Some(KnownRequest {
        name: values.get("product.name")?.clone(),
        vendor: values.get("product.vendor").cloned(),
        url: values.get("product.url").cloned(),
        purpose: purpose.cloned(),
    })
}

/// Suggests a task for what has been entered so far.
pub(super) fn suggestion(ui: &Ui<'_>, values: &Values) -> Option<&'static Task> {
    if let Some(request) = product(values) {
        return task::by_id(&ui.source.known(&request).ok()?.data.task?);
    }
    let mut texts = ["title.de", "summary.de", "description.de"].into_iter();
    texts.find_map(|name| suggest_task(values.get(name)?))
}

/// Returns the task that `words` suggest, and those that have them in a label or a word.
pub(super) fn matching(words: &str) -> Vec<&'static Task> {
    let best = suggest_task(words);
    let wanted = slugify(words);
    let contains = |task: &&Task| {
        let mut texts = task.term.words().chain(task.words());
        !wanted.is_empty()
            && Some(*task) != best
            && texts.any(|text| slugify(text).contains(&wanted))
    };
    let others = task::all().iter().filter(contains);
    best.into_iter().chain(others).take(MATCHES_MAX).collect()
}
