//! What a reader can do with an entry, besides its main button.

use kreisnetz_api::i18n::{Message, msg};
use kreisnetz_api::{Admission, ShowData};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::Listing;

use crate::links::Link;
use crate::pages::search::SOLUTIONS;
use crate::ui::Ui;

/// Returns the buttons for read-only actions, such as comparing.
pub(super) fn reading(ui: &Ui<'_>, data: &ShowData) -> Vec<Link> {
    let entry = &data.entry;
    let this = ("ref", entry.reference.as_str());
    let mut links = Vec::new();

    let is_comparable = entry.is_adoptable() && !ui.is_static();
    if is_comparable {
        let task = entry.tasks.first().map_or("", String::as_str);
        let href = ui.href("/entries", [this, ("kind", SOLUTIONS), ("task", task)]);
        links.push(Link::new(ui.say(msg!("web-action-compare")), href));
    }
    links
}

/// Returns the button that reports or changes our use of the entry.
pub(super) fn report_use(ui: &Ui<'_>, data: &ShowData) -> Option<Link> {
    let entry = &data.entry;
    // We can both adopt and change a mirror that we have published.
    if !ui.has_county() || (entry.is_own() && !entry.is_outside()) {
        return None;
    }
    let label = if is_used_by_us(data) {
        msg!("web-action-update")
    } else if entry.is_offered() && entry.is_document() {
        msg!("edit-title-reuse")
    } else if entry.is_offered() && entry.is_joinable() {
        msg!("web-action-take-part")
    } else if entry.is_offered() {
        msg!("web-action-use")
    } else {
        return None;
    };
    Some(Link::new(
        ui.say(label),
        ui.form_href("/edit/use", ("ref", &entry.reference)),
    ))
}

pub(super) fn is_used_by_us(data: &ShowData) -> bool {
    let mut adopters = data.all_adopters();
    adopters.any(|adopter| adopter.publisher.admission == Admission::Own)
}

/// The buttons that change one of our entries.
#[derive(Default)]
pub(super) struct OwnActions {
    pub(super) editing: Vec<Link>,
    /// Those that recall or withdraw it.
    pub(super) destructive: Vec<Link>,
}

pub(super) fn own(ui: &Ui<'_>, data: &ShowData) -> OwnActions {
    let entry = &data.entry;
    let Some(schema) = entry.kind.schema() else {
        return OwnActions::default();
    };
    if !ui.can_edit() || !entry.is_own() || schema.listing == Listing::Hidden {
        return OwnActions::default();
    }

    let is_use = entry.kind == Kind::Adoption;
    let mut recalls = data.recalls.iter().chain(&data.other_recalls);
    let has_open_recall = recalls.any(|recall| recall.all_clear.is_none());
    let is_original = entry.mirror.is_none();
    // A recall of earlier versions must not prevent one of the current version.
    let can_recall = schema.adoptable && is_original && !entry.recalled;

    let base = format!("/edit/entries/{}", entry.reference.slug());
    let link =
        |label: Message, path: &str| Link::new(ui.say(label), ui.to(&format!("{base}{path}")));
    let change = if is_use {
        msg!("web-action-update")
    } else {
        msg!("web-action-change")
    };
    let mut editing = vec![link(change, "")];
    if entry.kind == Kind::Asset && is_original {
        editing.push(link(msg!("web-action-release"), "/release"));
    }
    if schema.adoptable && has_open_recall {
        editing.push(link(msg!("web-action-all-clear"), "/all-clear"));
    }

    let mut destructive = Vec::new();
    if can_recall {
        destructive.push(link(msg!("web-action-recall"), "/recall"));
    }
    if !schema.singleton {
        destructive.push(link(msg!("web-action-withdraw"), "/withdraw"));
    }
    OwnActions {
        editing,
        destructive,
    }
}
