//! Initial values of new forms.

use jiff::ToSpan as _;
use kreisnetz_api::i18n::{Language, args};
use kreisnetz_api::{Admission, TaskRequest};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_present::wording::task::answer_title;
use kreisnetz_present::wording::text::format_list;
use kreisnetz_present::wording::text::line;

use crate::ui::Ui;
use kreisnetz_authoring::desk::{Values, field_of};

const REQUEST_MONTHS: i64 = 3;

/// Fills in the initial values of the form for a new entry.
pub(super) fn new_entry(ui: &Ui<'_>, kind: Kind, values: &mut Values) {
    let mut set = |name: &str, value: &str| values.insert(name.to_owned(), value.to_owned());
    if let Some(title) = ui.parameter("title") {
        set(
            if kind == Kind::Adoption {
                "product.name"
            } else {
                "title.de"
            },
            title,
        );
    }
    if let Some(subtype) = ui.parameter("type") {
        set("type", subtype);
    }
    if let Some(task) = ui
        .parameter("task")
        .and_then(kreisnetz_entries::task::by_id)
    {
        set("tasks[0]", task.id());
    }
    if kind == Kind::Adoption {
        set("stage", Stage::Operation.value());
    } else if kind == Kind::Request {
        let deadline = ui.now.day().date().saturating_add(REQUEST_MONTHS.months());
        set("deadline", &deadline.to_string());
    } else if let Some(reference) = ui.parameter("ref")
        && let Some(title) = ui.source.title(reference, Language::German)
    {
        set("about[0]", reference);
        if kind == Kind::Offer {
            set("title.de", &answer_title(title.as_untrusted()));
            if let Some(names) = own_solutions(ui, reference) {
                set(
                    "description.de",
                    &Language::German.text("edit-answer-we-use", &args!["names" => names]),
                );
            }
        }
    }
}

/// Names what we use for the tasks of the question `reference`, if anything.
fn own_solutions(ui: &Ui<'_>, reference: &str) -> Option<String> {
    let question = ui.show(reference).ok()?.data.entry;
    let mut names = std::collections::BTreeSet::new();
    for task in question
        .tasks
        .into_iter()
        .filter(|_| question.kind == Kind::Request.name())
    {
        let request = TaskRequest {
            task,
            like: None,
            lang: Some(Language::German.tag().to_owned()),
        };
        for solution in ui
            .source
            .task(&request)
            .map(|it| it.data.used)
            .unwrap_or_default()
        {
            let is_ours = solution
                .users
                .iter()
                .any(|it| it.publisher.admission == Admission::Own);
            names.extend(is_ours.then(|| line(&solution.entry.title)));
        }
    }
    (!names.is_empty()).then(|| format_list(Language::German, names, usize::MAX))
}

/// Chooses the first task of the solution `reference`.
pub(super) fn task(ui: &Ui<'_>, reference: &str, values: &mut Values) {
    let tasks = ui
        .show(reference)
        .map(|it| it.data.entry.tasks)
        .unwrap_or_default();
    values.extend(
        tasks
            .into_iter()
            .next()
            .map(|id| ("tasks[0]".to_owned(), id)),
    );
}

/// Copies the name and the vendor of the product in the parameter `same`.
pub(super) fn same_product(ui: &Ui<'_>, values: &mut Values) {
    let product = ui
        .parameter("same")
        .and_then(|it| ui.show(it).ok()?.data.entry.product);
    if let Some(product) = product.filter(|_| values.contains_key("product.name")) {
        values.insert("product.name".into(), line(&product.name));
        values.remove("product.vendor");
        values.extend(
            product
                .vendor
                .map(|it| ("product.vendor".into(), line(&it))),
        );
    }
}

/// Clears the version-specific fields for a new release.
pub(super) fn release(values: &mut Values) {
    values.retain(|name, _| !["version", "release_notes"].contains(&field_of(name)));
}
