//! The buttons below the title of an entry.

use kreisnetz_api::{Admission, Freshness, ShowData};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::{self, Listing};
use kreisnetz_entries::vocabulary::Stage;

use crate::links::{Link, encode_segments};
use crate::pages::search::SOLUTIONS;
use crate::ui::Ui;

/// Returns the buttons for read-only actions, such as comparing.
pub(super) fn reading(ui: &Ui<'_>, data: &ShowData, has_files: bool) -> Vec<Link> {
    let entry = &data.entry;
    let this = ("ref", entry.reference.as_str());
    let mut links = Vec::new();
    if entry.is_offered() && !ui.is_public() {
        links.push(Link::new(ui.say("web-paper"), ui.href("/paper", [this])));
    }
    if has_files {
        links.push(Link::new(ui.say("web-action-files"), "#files".to_owned()));
    }

    let is_comparable =
        entry.is_adoptable() && entry.freshness != Freshness::Withdrawn && !ui.is_static();
    if is_comparable {
        let task = entry.tasks.first().map_or("", String::as_str);
        let href = ui.href("/entries", [this, ("kind", SOLUTIONS), ("task", task)]);
        links.push(Link::new(ui.say("web-action-compare"), href));
    }
    links
}

/// Returns the buttons that open an editing form, the most likely one first.
pub(super) fn writing(ui: &Ui<'_>, data: &ShowData) -> Vec<Link> {
    let entry = &data.entry;
    let mut links = Vec::new();
    if !ui.has_county() {
        return links;
    }
    // We can both adopt and change a mirror that we have published.
    let is_published_here = entry.is_own();
    if !is_published_here || entry.is_outside() {
        links.extend(foreign(ui, data));
    }
    if is_published_here {
        links.extend(own(ui, data));
    }
    links
}

fn foreign(ui: &Ui<'_>, data: &ShowData) -> Vec<Link> {
    let this = ("ref", data.entry.reference.as_str());
    let link = |key, path| Link::new(ui.say(key), ui.form_href(path, this));
    if data.entry.kind == Kind::Request.name() {
        return vec![link("web-action-answer", "/edit/answer")];
    }
    let mut adopters = data.all_adopters();
    if adopters.any(|adopter| adopter.publisher.admission == Admission::Own) {
        vec![link("web-action-update", "/edit/use")]
    } else if data.entry.is_offered() {
        vec![link("web-action-use", "/edit/use")]
    } else {
        Vec::new()
    }
}

fn own(ui: &Ui<'_>, data: &ShowData) -> Vec<Link> {
    let entry = &data.entry;
    let Some(schema) = schema::by_name(&entry.kind) else {
        return Vec::new();
    };
    let Some((_, slug)) = entry.reference.split_once('/') else {
        return Vec::new();
    };
    if !ui.can_edit()
        || schema.listing == Listing::Hidden
        || entry.freshness == Freshness::Withdrawn
    {
        return Vec::new();
    }

    let is_use = entry.kind == "adoption";
    let has_open_recall = data
        .recalls
        .iter()
        .any(|recall| recall.reference == entry.reference && recall.all_clear.is_none());
    let is_original = entry.mirror.is_none();
    let can_confirm = (is_original && !is_use) || entry.stage == Some(Stage::Operation);
    // A recall of earlier versions must not prevent one of the current version.
    let can_recall = schema.adoptable && is_original && !entry.recalled;

    let base = format!("/edit/entries/{}", encode_segments(slug));
    let mut links = Vec::new();
    let mut add = |key: &str, path: &str| {
        links.push(Link::new(ui.say(key), ui.to(&format!("{base}{path}"))));
    };
    if is_use {
        add("web-action-update", "");
    } else {
        add("web-action-change", "");
    }
    if entry.kind == "asset" && is_original {
        add("web-action-release", "/release");
    }
    if can_confirm {
        add("web-action-confirm", "/confirm");
    }
    if can_recall {
        add("web-action-recall", "/recall");
    }
    if schema.adoptable && has_open_recall {
        add("web-action-all-clear", "/all-clear");
    }
    if !schema.singleton {
        add("web-action-withdraw", "/withdraw");
    }
    links
}
