//! Generates the controls of a form from the shapes of its fields.
//!
//! The result is a flat list in which [`Widget::Group`] and [`Widget::End`] mark the nesting. A
//! value without a control of its own becomes a hidden input, so that sending the form keeps it.

use std::collections::BTreeSet;

use kreisnetz_api::i18n::{Message, msg, size};
use kreisnetz_api::{ReleaseInfo, ReleaseState, terminal};
use kreisnetz_authoring::editing::{ALLOW, Proposal};
use kreisnetz_authoring::form_values::{is_multiline, is_within, next_row, parts, rows};
use kreisnetz_authoring::share::document::title_of_file;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::scalar;
use kreisnetz_entries::schema::licence::{OFFICIAL_WORK, PROPRIETARY};
use kreisnetz_entries::schema::{Field, Presence, Shape, Targets};
use kreisnetz_entries::vocabulary::AssetType;
use kreisnetz_wording::labels;
use kreisnetz_wording::recalls::release_facts;
use kreisnetz_wording::text::capitalize;

use super::layout::is_new_asset;
use super::wording::Wording;
use super::{references, tasks};

/// Name prefix of the radio buttons for picking a search result.
pub(super) const PICK: &str = "_pick:";
/// Value of the menu option "another licence".
const OTHER_LICENCE: &str = "?";

const RADIOS_MAX: usize = 9;
/// Maximum number of entry searches that one form page runs.
const SEARCHES_MAX: usize = 8;
/// A text field is shown as a text area if it allows at least this many characters.
const LONG_TEXT: usize = 500;

#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub(super) enum Widget {
    #[default]
    Text,
    Date,
    Number,
    TextArea,
    Select,
    Radios,
    Checkboxes,
    /// A single checkbox.
    Flag,
    /// A search box for picking an entry. The search results are offered as choices.
    Search,
    /// One box for each task, which completes what is typed.
    Tasks,
    /// A value that cannot be edited but can be removed, such as a picked entry.
    Fixed,
    Upload,
    Button,
    Group,
    End,
}

#[derive(Clone, Default)]
pub(super) struct Control {
    pub(super) widget: Widget,
    /// Path of the field that the control edits. Empty for a button.
    pub(super) key: String,
    pub(super) name: String,
    pub(super) label: String,
    /// The control's label, prefixed with the labels of its groups.
    pub(super) full_label: String,
    pub(super) hint: String,
    pub(super) note: String,
    pub(super) error: String,
    pub(super) value: String,
    pub(super) choices: Vec<Choice>,
    pub(super) class: String,
    pub(super) is_required: bool,
    pub(super) has_focus: bool,
}

#[derive(Clone)]
pub(super) struct Choice {
    pub(super) name: String,
    pub(super) value: String,
    pub(super) label: String,
    pub(super) is_chosen: bool,
}

impl Control {
    pub(super) fn id(&self) -> String {
        let key = self.key.replace(']', "");
        format!(
            "f-{}",
            key.replace(|c: char| !c.is_ascii_alphanumeric(), "-")
        )
    }

    /// Returns the value of `aria-describedby`.
    pub(super) fn described_by(&self) -> String {
        let notes = [("hint", &self.hint), ("error", &self.error)].into_iter();
        let present = notes.filter(|(_, text)| !text.is_empty());
        let ids: Vec<_> = present
            .map(|(note, _)| format!("{}--{note}", self.id()))
            .collect();
        ids.join(" ")
    }
}

/// What the rows of one list have in common.
struct ListField<'a> {
    name: String,
    /// What one row is called, without its number.
    item_label: String,
    element: &'a Shape,
    max: usize,
    is_required: bool,
}

pub(super) struct Builder<'a> {
    wording: Wording<'a>,
    proposal: &'a Proposal,
    /// The releases of the entry that the form is about.
    releases: &'a [ReleaseInfo],
    /// The inputs that have a mistake.
    faulty: BTreeSet<&'a str>,
    /// Name of the list whose "add row" button was clicked, or empty if none was.
    extended: &'a str,
    searches: usize,
    controls: Vec<Control>,
    open_groups: Vec<String>,
    /// Names of the form values for which a control has been added.
    shown: BTreeSet<String>,
}

impl<'a> Builder<'a> {
    pub(super) fn new(
        wording: Wording<'a>,
        proposal: &'a Proposal,
        releases: &'a [ReleaseInfo],
        faulty: BTreeSet<&'a str>,
    ) -> Self {
        Self {
            wording,
            proposal,
            releases,
            faulty,
            extended: wording.ui.parameter("add").unwrap_or_default(),
            searches: 0,
            controls: Vec::new(),
            open_groups: Vec::new(),
            shown: BTreeSet::new(),
        }
    }

    /// Returns the controls for `fields`. If `marks_optional` is set, optional fields are labelled
    /// as such.
    pub(super) fn section(&mut self, fields: &[Field], marks_optional: bool) -> Vec<Control> {
        for field in fields {
            let start = self.controls.len();
            self.field(field.name.to_owned(), field);
            let Some(control) = self.controls.get_mut(start) else {
                continue;
            };

            if marks_optional
                && field.presence == Presence::Optional
                && control.widget != Widget::Flag
            {
                control.label = self
                    .wording
                    .ui
                    .say(msg!("edit-optional", value = control.label));
            }
            // The style sheet shows the period of an asset only for a strategy.
            if marks_optional && (self.wording.form, field.name) == (Kind::Asset.name(), "period") {
                control.class.push_str(" if-strategy");
            }
        }
        std::mem::take(&mut self.controls)
    }

    /// Returns the names and values of the hidden inputs.
    pub(super) fn hidden(&self, fields: &BTreeSet<String>) -> Vec<(String, String)> {
        let values = self.proposal.values.clone().into_iter();
        values
            .filter(|(name, _)| fields.contains(kreisnetz_authoring::editing::field_of(name)))
            .filter(|(name, _)| !self.shown.contains(name))
            .collect()
    }

    fn field(&mut self, name: String, field: &Field) {
        let mut label = self.wording.label(&name, field);
        // The other inputs of a file are filled in already, so this one would look required.
        if is_within(&name, "files") && field.name == "label" {
            label = self.wording.ui.say(msg!("edit-optional", value = label));
        }
        let control = Control {
            label,
            hint: self.wording.hint(&name, field),
            is_required: field.presence == Presence::Required,
            key: name.clone(),
            name,
            ..Control::default()
        };
        self.shape(control, &field.shape);
    }

    fn shape(&mut self, control: Control, shape: &Shape) {
        let value = self.value(&control.name);

        match *shape {
            Shape::LangLine { .. } => self.languages(control, Widget::Text),
            Shape::LangText { .. } => self.languages(control, Widget::TextArea),
            Shape::Line { max } if max >= LONG_TEXT => self.input(control, Widget::TextArea),
            Shape::Uint { .. } => self.input(control, Widget::Number),
            Shape::Euro => self.input(with_class(control, "half"), Widget::Number),
            // A date input would discard anything else.
            Shape::Date | Shape::PastDate if value.is_empty() || is_iso_date(value) => {
                self.input(control, Widget::Date);
            }
            Shape::Bool if ["update", "despite_recall"].contains(&control.name.as_str()) => {
                self.input(with_class(control, "unless-ended"), Widget::Flag);
            }
            Shape::Bool if control.name == "costs.estimate" && value != "false" => {
                self.input(control, Widget::Flag)
            }
            Shape::Bool | Shape::Term(_) => self.one_of(control, shape),
            Shape::Spdx => self.licence(control),
            Shape::Ref(targets) => self.reference(control, targets),
            Shape::FilePath => self.file(control),
            Shape::Table(fields) => self.table(control, fields),
            Shape::List {
                element: element @ Shape::Version,
                ..
            } => self.any_of(control, element),
            Shape::List { element, .. } if is_multiline(element) => {
                self.input(with_class(control, "short"), Widget::TextArea);
            }
            Shape::List {
                element: Shape::Task,
                ..
            } => self.tasks(control),
            Shape::List {
                element: element @ Shape::Term(_),
                ..
            } => self.any_of(control, element),
            Shape::List { element, max } => self.list(control, element, max),
            _ => self.input(control, Widget::Text),
        }
    }

    fn value(&self, name: &str) -> &'a str {
        self.proposal.values.get(name).map_or("", String::as_str)
    }

    fn input(&mut self, mut control: Control, widget: Widget) {
        if let Some(value) = self.proposal.values.get(&control.name) {
            control.value.clone_from(value);
        }
        self.shown.insert(control.name.clone());
        self.push(control, widget);
    }

    fn push(&mut self, control: Control, widget: Widget) {
        let labels = self.open_groups.last().into_iter().chain([&control.label]);
        let full_label = labels.cloned().collect::<Vec<_>>().join(", ");
        self.controls.push(Control {
            widget,
            full_label,
            ..control
        });
    }

    fn group(&mut self, control: Control, content: impl FnOnce(&mut Self)) {
        let label = control.label.clone();
        self.push(control, Widget::Group);
        self.open_groups.push(label);
        content(self);
        self.open_groups.pop();
        self.push(Control::default(), Widget::End);
    }

    fn button(&mut self, label: String, operation: String) {
        let control = Control {
            label,
            note: self.open_groups.last().cloned().unwrap_or_default(),
            value: operation,
            ..Control::default()
        };
        self.push(control, Widget::Button);
    }

    /// Adds one text control per language.
    fn languages(&mut self, mut control: Control, widget: Widget) {
        let name = control.name.clone();
        let label = control.label.clone();
        if name == "title"
            && let Some(value) = self.title_of_upload()
        {
            control.hint = self.wording.ui.say(msg!("edit-title-of-file", value));
        }
        let german = Control {
            name: format!("{name}.de"),
            ..control
        };
        self.input(german, widget);

        for (tag, _) in parts(&self.proposal.values, &name).filter(|(tag, _)| *tag != "de") {
            let label = format!("{label} ({})", self.wording.language_name(tag));
            self.input(part(format!("{name}.{tag}"), label), widget);
        }
    }

    /// Returns the title that the name of a new entry's only file suggests, unless the form has it.
    fn title_of_upload(&self) -> Option<String> {
        let ([file], None) = (&self.proposal.files[..], &self.proposal.slug) else {
            return None;
        };
        let title = terminal::line(&title_of_file(&file.path));
        (!title.is_empty() && title != self.value("title.de")).then_some(title)
    }

    /// Returns the choices for a field as `(value, label)` pairs.
    fn options(&self, name: &str, shape: &Shape) -> Vec<(String, String)> {
        let values = match shape {
            Shape::Version => return self.release_options(),
            Shape::Term(vocabulary) => vocabulary.values().collect(),
            _ => vec!["true", "false"],
        };
        let labelled = |value: &str| (value.to_owned(), self.wording.choice(name, shape, value));
        values.into_iter().map(labelled).collect()
    }

    fn release_options(&self) -> Vec<(String, String)> {
        let language = self.wording.ui.language;
        let option = |release: &ReleaseInfo| {
            let name = capitalize(&language.say(release.label.name()));
            Some((
                release.label.release_id.clone()?,
                format!("{name}, {}", release_facts(language, release).join(", ")),
            ))
        };
        self.releases
            .iter()
            .filter(|release| release.state != ReleaseState::Unlisted)
            .filter_map(option)
            .collect()
    }

    fn tasks(&mut self, mut control: Control) {
        let ui = self.wording.ui;
        let values = &self.proposal.values;
        let stored: Vec<_> = rows(values, "tasks")
            .into_iter()
            .map(|row| format!("tasks[{row}]"))
            .collect();
        let mut ids: Vec<&str> = stored.iter().map(|name| self.value(name)).collect();
        if ids.is_empty()
            && let Some(suggested) = tasks::suggestion(values)
        {
            ids.push(suggested.id());
            control.note = ui.say(msg!("edit-task-suggested"));
        }
        if ids.is_empty() || ui.parameter("add") == Some("tasks") {
            ids.push("");
        }

        for (row, id) in ids.into_iter().enumerate() {
            control.choices.push(Choice {
                name: format!("tasks[{row}]"),
                value: labels::task(ui.language, id),
                label: ui.say(msg!("edit-task-number", value = row + 1)),
                is_chosen: true,
            });
        }
        self.shown.extend(stored);
        self.push(control, Widget::Tasks);
    }

    fn search_note(&self, hits: usize) -> String {
        let note = if hits == 0 {
            msg!("edit-no-hits")
        } else {
            msg!("edit-hits")
        };
        self.wording.ui.say(note)
    }

    fn one_of(&mut self, mut control: Control, shape: &Shape) {
        let mut options = self.options(&control.name, shape);
        // A county presents its service as an entry of that kind, which has the terms for joining.
        if control.name == "type" {
            options.retain(|(value, _)| value != AssetType::Service.value());
        }
        // Radio buttons cannot be cleared, so optional fields get a menu.
        let has_radios =
            control.is_required && self.open_groups.is_empty() && options.len() <= RADIOS_MAX;

        control.choices = self.choices(&control.name, shape, options);
        let widget = if has_radios {
            Widget::Radios
        } else {
            Widget::Select
        };
        self.input(control, widget);
    }

    fn choices(
        &self,
        name: &str,
        shape: &Shape,
        mut options: Vec<(String, String)>,
    ) -> Vec<Choice> {
        let chosen = self.value(name);
        if !chosen.is_empty() && !options.iter().any(|(value, _)| value == chosen) {
            options.push((chosen.to_owned(), self.wording.choice(name, shape, chosen)));
        }

        let choice = |(value, label): (String, String)| Choice {
            name: name.to_owned(),
            is_chosen: value == chosen,
            value,
            label,
        };
        options.into_iter().map(choice).collect()
    }

    fn licence(&mut self, mut control: Control) {
        let ui = self.wording.ui;
        let value = self.value(&control.name);
        let licences = licences();
        let is_listed = value.is_empty() || licences.iter().any(|(known, _)| *known == value);
        if value == OTHER_LICENCE || !is_listed {
            control.hint = ui.say(msg!("edit-licence-name"));
            control.value = value.trim_start_matches(OTHER_LICENCE).to_owned();
            self.shown.insert(control.name.clone());
            return self.push(control, Widget::Text);
        }

        let options = licences.map(|(value, label)| (value.to_owned(), ui.say(label)));
        control.choices = self.choices(&control.name, &Shape::Spdx, options.to_vec());
        control.note = ui.say(msg!("edit-licence-none"));
        self.input(control, Widget::Select);
    }

    /// Adds a group of checkboxes for a list field.
    fn any_of(&mut self, mut control: Control, element: &Shape) {
        let values = &self.proposal.values;
        let name = control.name.clone();
        let ticked: Vec<_> = rows(values, &name)
            .into_iter()
            .map(|row| format!("{name}[{row}]"))
            .collect();

        let mut options = self.options(&name, element);
        for value in ticked.iter().map(|row| self.value(row)) {
            if !options.iter().any(|(known, _)| known == value) {
                options.push((value.to_owned(), self.wording.choice(&name, element, value)));
            }
        }

        let free_rows = u32::from(next_row(values, &name))..;
        for ((value, label), free) in options.into_iter().zip(free_rows) {
            let stored = ticked.iter().find(|row| self.value(row) == value);
            control.choices.push(Choice {
                name: stored.cloned().unwrap_or_else(|| format!("{name}[{free}]")),
                is_chosen: stored.is_some(),
                value,
                label,
            });
        }

        self.shown.extend(ticked);
        self.push(control, Widget::Checkboxes);
    }

    fn reference(&mut self, mut control: Control, targets: Targets) {
        let ui = self.wording.ui;
        let value = self.value(&control.name);
        if let Some(chosen) = references::describe(ui, value) {
            control.note = chosen;
            return self.input(control, Widget::Fixed);
        }

        let is_requested = ui.parameter("find") == Some(control.name.as_str());
        let is_pending = !value.is_empty() && self.searches < SEARCHES_MAX;
        if !value.contains("://") && (is_requested || is_pending) {
            self.searches += 1;
            let hits = references::search(ui, targets, value);
            control.note = self.search_note(hits.len());
            let choice = |(value, label)| Choice {
                name: format!("{PICK}{}", control.name),
                value,
                label,
                is_chosen: false,
            };
            control.choices = hits.into_iter().map(choice).collect();
        }

        if control.hint.is_empty() {
            control.hint = ui.say(msg!("edit-search-hint"));
        }
        self.input(control, Widget::Search);
    }

    fn file(&mut self, mut control: Control) {
        let path = self.value(&control.name);
        let known = self.proposal.files.iter().find(|file| file.path == path);
        control.note = terminal::line(path);
        if let Some(file) = known {
            let bytes = size(self.wording.ui.language, file.size_bytes);
            control.note = format!("{} ({bytes})", control.note);
        }
        self.input(with_class(control, "file"), Widget::Fixed);
    }

    fn table(&mut self, control: Control, fields: &[Field]) {
        let name = control.name.clone();
        let is_required = control.is_required;
        self.group(with_class(control, "table"), |this| {
            this.table_parts(&name, fields, is_required);
        });
    }

    fn table_parts(&mut self, table: &str, fields: &[Field], is_required: bool) {
        for field in fields {
            let start = self.controls.len();
            self.field(format!("{table}.{}", field.name), field);
            if let Some(control) = self.controls.get_mut(start) {
                control.is_required &= is_required;
            }
        }
    }

    /// Returns the indices of the rows to show for the list `name`. `at_least_one` adds a blank row
    /// to an empty list.
    fn rows_of(&self, name: &str, at_least_one: bool) -> BTreeSet<u16> {
        let mut shown = rows(&self.proposal.values, name);
        let next = next_row(&self.proposal.values, name);
        let is_requested =
            self.extended == name || is_within(self.extended, &format!("{name}[{next}]"));
        if is_requested || at_least_one && shown.is_empty() {
            shown.insert(next);
        }
        shown
    }

    fn list(&mut self, control: Control, element: &Shape, max: usize) {
        let list = ListField {
            name: control.name.clone(),
            item_label: self.wording.item(&control.name, element),
            element,
            max,
            is_required: control.is_required,
        };

        // Files are added by uploading them, so their list has no blank row.
        if list.name == "files" {
            let stored = rows(&self.proposal.values, &list.name);
            self.group(control, |this| {
                this.list_rows(&list, &stored);
                this.files_upload();
            });
            return;
        }

        let shown = self.rows_of(&list.name, self.open_groups.is_empty());
        self.group(control, |this| {
            this.list_rows(&list, &shown);
            if shown.len() < max {
                // Below a search for an entry, "add" would read as confirming the choice.
                let text = match list.element {
                    Shape::Ref(_) => this.wording.ui.say(msg!("edit-add-entry")),
                    _ => this
                        .wording
                        .ui
                        .say(msg!("edit-add", value = list.item_label)),
                };
                this.button(text, format!("add:{}", list.name));
            }
        });
    }

    /// Adds the controls for the rows of `list` that have the indices `shown`.
    fn list_rows(&mut self, list: &ListField<'_>, shown: &BTreeSet<u16>) {
        let stored = rows(&self.proposal.values, &list.name);
        // One row beyond the limit is enough to show the error.
        for &row in shown.iter().take(list.max + 1) {
            let label = if shown.len() == 1 {
                list.item_label.clone()
            } else {
                let number = u64::from(row) + 1;
                self.wording
                    .ui
                    .say(msg!("edit-row", label = list.item_label, number))
            };
            let control = part(format!("{}[{row}]", list.name), label);
            match list.element {
                Shape::Table(fields) => {
                    self.row(control, fields, list.is_required, stored.contains(&row));
                }
                element => self.shape(control, element),
            }
        }
    }

    fn files_upload(&mut self) {
        let ui = self.wording.ui;
        let control = Control {
            hint: ui.say(msg!("edit-upload-hint")),
            ..part("_upload".to_owned(), ui.say(msg!("edit-upload")))
        };
        self.push(control, Widget::Upload);
        if is_new_asset(&self.proposal.summary.action) && !self.proposal.is_saved {
            self.button(ui.say(msg!("edit-upload-split")), "split:files".to_owned());
        }
    }

    /// Adds the box for a file that is probably private, if `row` has such a file.
    fn allowance(&mut self, row: &str) {
        let name = format!("{row}.{ALLOW}");
        if self.faulty.contains(name.as_str()) || !self.value(&name).is_empty() {
            let label = self.wording.ui.say(msg!("edit-allow"));
            self.input(with_class(part(name, label), "wide"), Widget::Flag);
        }
    }

    fn row(&mut self, control: Control, fields: &[Field], is_required: bool, is_stored: bool) {
        let name = control.name.clone();

        self.group(with_class(control, "table item"), |this| {
            this.table_parts(&name, fields, is_required);
            this.allowance(&name);
            if is_stored {
                this.button(
                    this.wording.ui.say(msg!("edit-remove")),
                    format!("remove:{name}"),
                );
            }
        });
    }
}

/// Returns the common licences, each with its text in the menu.
fn licences() -> [(&'static str, Message); 12] {
    let documents = |value: &'static str| (value, msg!("edit-licence-documents", value));
    let share_alike = |value: &'static str| (value, msg!("edit-licence-share-alike", value));
    let free = |value: &'static str| (value, msg!("edit-licence-free", value));
    let software = |value: &'static str| (value, msg!("edit-licence-software", value));
    let other_software = |value: &'static str| (value, msg!("edit-licence-other-software", value));
    let data = |value: &'static str| (value, msg!("edit-licence-data", value));
    [
        documents("CC-BY-4.0"),
        share_alike("CC-BY-SA-4.0"),
        free("CC0-1.0"),
        (OFFICIAL_WORK, msg!("edit-licence-official")),
        software("EUPL-1.2"),
        other_software("AGPL-3.0-or-later"),
        other_software("Apache-2.0"),
        other_software("MIT"),
        data("DL-DE-BY-2.0"),
        data("DL-DE-ZERO-2.0"),
        (PROPRIETARY, msg!("edit-licence-proprietary")),
        (OTHER_LICENCE, msg!("edit-licence-other")),
    ]
}

fn part(name: String, label: String) -> Control {
    Control {
        key: name.clone(),
        name,
        label,
        ..Control::default()
    }
}

fn with_class(control: Control, class: &str) -> Control {
    Control {
        class: class.to_owned(),
        ..control
    }
}

/// Whether a date input can show `value`. It sends the year 26 as `0026`.
fn is_iso_date(value: &str) -> bool {
    let with_century = value.strip_prefix("00").map(|rest| format!("20{rest}"));
    scalar::date(with_century.as_deref().unwrap_or(value)).is_some()
}
