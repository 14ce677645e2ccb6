//! Renders the label of mirrored entries and the report of a mirror import.

use kreisnetz_api::i18n::{Args, Language, args};
use kreisnetz_api::{
    Difference, Entry, MirrorImportData, MirrorItem, MirrorOutcome, Problem, terminal,
};

use super::layout::{hanging, marked, next, said};
use super::screen::{Mark, Screen};
use super::{difference, problem};

/// Maximum number of new drafts listed in a report. An initial import has hundreds.
const NEW_NAMED_MAX: usize = 30;

/// Returns a label that names a mirrored entry's source and notes that its author did not sign it.
/// Empty for other entries.
pub(super) fn mark(entry: &Entry, language: Language) -> String {
    entry.mirror.as_ref().map_or_else(String::new, |mirror| {
        language.text("mirror-mark", &args!["source" => &mirror.source])
    })
}

/// Renders the changes and rejections. The totals come last, so that they stay visible.
#[must_use]
pub fn report(data: &MirrorImportData, screen: &Screen) -> String {
    let language = screen.language;
    let with = |outcome| {
        data.items
            .iter()
            .filter(move |item| item.outcome == outcome)
    };
    let line = |text: &str| hanging(screen, "  ", 4, &terminal::line(text), None);
    let named = |item: &MirrorItem| line(&item.slug);
    let differences = |of: fn(&MirrorItem) -> &Vec<Difference>| {
        let mut text = String::new();
        for item in &data.items {
            let told = of(item)
                .iter()
                .filter_map(|change| difference::change_text("asset", change, language));
            text.extend(told.map(|change| line(&format!("{}: {change}", item.slug))));
        }
        text
    };
    let fault = |fault: &Problem| problem::line(fault, screen);

    let count = with(MirrorOutcome::New).count();
    let mut new: String = with(MirrorOutcome::New)
        .take(NEW_NAMED_MAX)
        .map(named)
        .collect();
    if count > NEW_NAMED_MAX {
        new += &line(&language.text("mirror-more", &args!["count" => count - NEW_NAMED_MAX]));
    }
    let superseded = data.items.iter().filter_map(|item| {
        Some(line(&format!(
            "{}: {}",
            item.slug,
            item.superseded_by.as_ref()?
        )))
    });
    let touched = with(MirrorOutcome::New).chain(with(MirrorOutcome::Changed));
    let sections = [
        ("mirror-new", new),
        ("mirror-changed", differences(|item| &item.changes)),
        ("mirror-kept", differences(|item| &item.kept)),
        (
            "mirror-delisted",
            with(MirrorOutcome::Delisted).map(named).collect(),
        ),
        ("mirror-superseded", superseded.collect()),
        (
            "mirror-left-out",
            touched.flat_map(|item| &item.left_out).map(fault).collect(),
        ),
        ("mirror-refused", data.refused.iter().map(fault).collect()),
    ];
    let mut text = String::new();
    for (heading, lines) in sections.iter().filter(|(_, lines)| !lines.is_empty()) {
        text += &format!("{}{lines}\n", said(screen, heading, &Args::default()));
    }
    let totals = args![
        "source" => &data.source,
        "files" => data.files,
        "new" => count,
        "changed" => with(MirrorOutcome::Changed).count(),
        "unchanged" => with(MirrorOutcome::Unchanged).filter(|item| item.file.is_some()).count(),
        "refused" => data.refused.len(),
        "delisted" => with(MirrorOutcome::Delisted).count(),
    ];
    let mark = if data.refused.is_empty() {
        Mark::Good
    } else {
        Mark::Warning
    };
    text += &marked(screen, mark, "mirror-totals", &totals);
    if data.dry_run {
        text + &said(screen, "nothing-written", &Args::default())
    } else {
        text + &next(screen, "drafts-next", &Args::default())
    }
}
