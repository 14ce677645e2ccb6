//! References to entries, which people choose by title.
//!
//! Until an entry is chosen, the value of a reference holds the words that were searched for.

use kreisnetz_api::terminal;
use kreisnetz_entries::reference::Reference;
use kreisnetz_entries::schema::Targets;
use kreisnetz_present::wording::labels;
use kreisnetz_present::wording::text::line;

use crate::ui::Ui;

const HITS_MAX: u64 = 8;
/// Maximum number of options offered when choosing a part of an entry, such as one of an asset's
/// files.
const PARTS_MAX: usize = 60;

/// Reference fields that can point to a part of an entry: an asset's file or a strategy's measure.
const WITH_PART: [&str; 3] = ["document", "report", "measure"];

/// Returns the title and publisher of the referenced entry, or `None` if `value` is not a
/// reference.
pub(super) fn describe(ui: &Ui<'_>, value: &str) -> Option<String> {
    let reference: Reference = value.parse().ok().filter(|_| !value.contains("://"))?;
    let is_slug = |name: &&str| !name.contains(|c: char| c.is_uppercase() || c == ' ');
    let publisher = reference.publisher().filter(is_slug)?;
    let entry = format!("{publisher}/{}", reference.slug());
    let Some(title) = ui.source.title(&entry, ui.language) else {
        return Some(ui.fill("edit-unavailable", value));
    };
    let mut text = line(&title);
    if let Some(member) = ui.member(publisher) {
        text = format!("{text} ({})", line(&member.name));
    }
    if let Some(part) = reference.part() {
        let mut known = parts(ui, &entry).into_iter();
        let label = known.find(|(id, _)| id == part).map(|(_, label)| label);
        text = format!("{text}: {}", label.unwrap_or_else(|| terminal::line(part)));
    }
    Some(text)
}

/// Searches for entries that the field `name` can refer to. Returns `(value, label)` pairs.
pub(super) fn search(
    ui: &Ui<'_>,
    name: &str,
    targets: Targets,
    words: &str,
) -> Vec<(String, String)> {
    let mut request = ui.search_request(HITS_MAX);
    let kinds = targets.names();
    if !kinds.is_empty() {
        request.kind = kinds.into_iter().map(str::to_owned).collect();
    }
    words.clone_into(&mut request.q);
    request.all = true;
    let Ok(response) = ui.source.search(&request) else {
        return Vec::new();
    };
    let entries = response.data.items.into_iter().map(|hit| hit.entry);
    let choices = entries.flat_map(|entry| {
        let kind = labels::kind(ui.language, &entry.kind);
        let publisher = line(&entry.publisher.name);
        let label = format!("{} ({kind}, {publisher})", line(&entry.title));
        if !WITH_PART.contains(&name) {
            return vec![(entry.reference, label)];
        }
        let parts = parts(ui, &entry.reference).into_iter();
        parts
            .filter(|(id, _)| !terminal::is_altered(id))
            .map(|(id, part)| {
                (
                    format!("{}#{id}", entry.reference),
                    format!("{label}: {part}"),
                )
            })
            .collect()
    });
    choices.take(PARTS_MAX).collect()
}

/// Returns the id and the label of each measure or file of an entry.
fn parts(ui: &Ui<'_>, entry: &str) -> Vec<(String, String)> {
    let Ok(response) = ui.show(entry) else {
        return Vec::new();
    };
    let data = &response.data;
    let measures = (data.measures_list.iter()).map(|it| (it.id.clone(), line(&it.title)));
    let listed = data.body.get("files").and_then(|files| files.as_array());
    let listed = listed.into_iter().flatten();
    let listed = listed.filter_map(|file| file["path"].as_str());
    // The full list of files is known only once it has been fetched.
    let paths: Vec<&str> = if data.files.is_empty() {
        listed.collect()
    } else {
        data.files.iter().map(|it| it.path.as_untrusted()).collect()
    };
    let files = (paths.into_iter()).map(|path| (path.to_owned(), terminal::line(path)));
    measures.chain(files).collect()
}
