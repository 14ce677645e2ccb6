//! Generates the controls of a form from the shapes of its fields.
//!
//! The result is a flat list in which [`Widget::Group`] and [`Widget::End`] mark the nesting. A
//! value without a control of its own becomes a hidden input, so that sending the form keeps it.

use std::collections::BTreeSet;

use kreisnetz_api::i18n::{args, size};
use kreisnetz_api::terminal;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::scalar;
use kreisnetz_entries::schema::licence::PROPRIETARY;
use kreisnetz_entries::schema::{Field, Presence, Shape, Targets};
use kreisnetz_present::wording::text::capitalize;

use super::references;
use super::wording::Wording;
use kreisnetz_authoring::desk::{Proposal, Values};
use kreisnetz_authoring::form_values::{SCORE, is_multiline, is_within, next_row, parts, rows};

/// Name prefix of the radio buttons for picking a search result.
pub(super) const PICK: &str = "_pick:";
/// Value of the menu option "another licence".
const OTHER_LICENCE: &str = "?";

/// Common licences, each with the suffix of its message key.
const LICENCES: [(&str, &str); 11] = [
    ("CC-BY-4.0", "documents"),
    ("CC-BY-SA-4.0", "share-alike"),
    ("CC0-1.0", "free"),
    ("EUPL-1.2", "software"),
    ("AGPL-3.0-or-later", "other-software"),
    ("Apache-2.0", "other-software"),
    ("MIT", "other-software"),
    ("DL-DE-BY-2.0", "data"),
    ("DL-DE-ZERO-2.0", "data"),
    (PROPRIETARY, "proprietary"),
    (OTHER_LICENCE, "other"),
];
const PLATFORMS: [&str; 6] = ["web", "windows", "linux", "mac", "android", "ios"];
const LANGUAGES: [&str; 6] = ["de", "en", "fr", "nl", "pl", "da"];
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

pub(super) struct Builder<'a> {
    wording: Wording<'a>,
    proposal: &'a Proposal,
    published: &'a Values,
    /// Name of the list whose "add row" button was clicked, or empty if none was.
    extended: &'a str,
    searches: usize,
    controls: Vec<Control>,
    open_groups: Vec<String>,
    /// Names of the form values for which a control has been added.
    shown: BTreeSet<String>,
}

impl<'a> Builder<'a> {
    pub(super) fn new(wording: Wording<'a>, proposal: &'a Proposal, published: &'a Values) -> Self {
        Self {
            wording,
            proposal,
            published,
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
            match field.presence {
                // The style sheet hides the field while its condition is false.
                Presence::OnlyWhen(when) | Presence::ExactlyWhen(when) => {
                    let value = when.any_of.first().copied().unwrap_or_default();
                    control.class = format!("{} if-{value}", control.class);
                    if marks_optional && matches!(field.presence, Presence::OnlyWhen(_)) {
                        control.label = self.wording.ui.fill("edit-optional", &control.label);
                    }
                }
                // Feedback needs these fields unless it is a reply.
                Presence::Optional if self.wording.form == "feedback" => {}
                Presence::Optional if marks_optional && control.widget != Widget::Flag => {
                    control.label = self.wording.ui.fill("edit-optional", &control.label);
                }
                _ => {}
            }
        }
        std::mem::take(&mut self.controls)
    }

    /// Returns the names and values of the hidden inputs.
    pub(super) fn hidden(&self, fields: &BTreeSet<String>) -> Vec<(String, String)> {
        let values = self.proposal.values.clone().into_iter();
        values
            .filter(|(name, _)| fields.contains(kreisnetz_authoring::desk::field_of(name)))
            .filter(|(name, _)| !self.shown.contains(name))
            .collect()
    }

    fn field(&mut self, name: String, field: &Field) {
        let control = Control {
            label: self.wording.label(&name, field),
            hint: self.wording.hint(&name, field),
            is_required: matches!(
                field.presence,
                Presence::Required | Presence::ExactlyWhen(_)
            ),
            key: name.clone(),
            name,
            ..Control::default()
        };
        self.shape(control, &field.shape);
    }

    fn shape(&mut self, control: Control, shape: &Shape) {
        let value = self.value(&control.name);
        match *shape {
            Shape::LangLine { .. } | Shape::Role { .. } => self.languages(control, Widget::Text),
            Shape::LangText { .. } => self.languages(control, Widget::TextArea),
            Shape::Line { max } if max >= LONG_TEXT => self.input(control, Widget::TextArea),
            Shape::Uint { .. } | Shape::Euro | Shape::Decimal => {
                self.input(control, Widget::Number);
            }
            // A date input would discard anything else.
            Shape::Date | Shape::PastDate if value.is_empty() || scalar::date(value).is_some() => {
                self.input(control, Widget::Date);
            }
            Shape::Bool if ["update", "despite_recall"].contains(&control.name.as_str()) => {
                self.input(with_class(control, "unless-ended"), Widget::Flag);
            }
            Shape::Bool | Shape::Term(_) | Shape::State(_) => self.one_of(control, shape),
            Shape::Spdx => self.licence(control),
            Shape::Ref(targets) | Shape::RefOrUrl(targets) => self.reference(control, targets),
            Shape::FilePath if control.name == "table" => self.table_upload(control),
            Shape::FilePath => self.file(control),
            Shape::Org => self.organisation(control),
            Shape::Table(fields) => self.table(control, fields),
            Shape::DateOf(_) | Shape::ScoreOf(_) => self.keyed(control, shape),
            Shape::List { element, .. } if is_multiline(&control.name, element) => {
                self.input(with_class(control, "short"), Widget::TextArea);
            }
            Shape::List {
                element: element @ (Shape::Term(_) | Shape::Land | Shape::Line { .. } | Shape::Slug),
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
    fn languages(&mut self, control: Control, widget: Widget) {
        let (name, label) = (control.name.clone(), control.label.clone());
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

    /// Returns the choices for a field as `(value, label)` pairs.
    fn options(&self, name: &str, shape: &Shape) -> Vec<(String, String)> {
        let lands;
        let values: Vec<&str> = match shape {
            Shape::Term(vocabulary) => vocabulary.values().collect(),
            Shape::State(lifecycle) => {
                let from = self.published.get(name).filter(|from| lifecycle.has(from));
                let is_allowed = |to: &&str| from.is_none_or(|from| lifecycle.permits(from, to));
                lifecycle.states().filter(is_allowed).collect()
            }
            Shape::Bool => vec!["true", "false"],
            Shape::Uint { .. } => vec!["1", "2", "3", "4", "5"],
            Shape::Land => {
                lands = Vec::from_iter((1..=16).map(|code| format!("{code:02}")));
                lands.iter().map(String::as_str).collect()
            }
            Shape::Slug => return self.goals(),
            _ if name.ends_with("platforms") => PLATFORMS.to_vec(),
            _ => LANGUAGES.to_vec(),
        };
        let labelled = |value: &str| (value.to_owned(), self.wording.choice(name, shape, value));
        values.into_iter().map(labelled).collect()
    }

    /// Returns the id and the label of each goal in a strategy's form.
    fn goals(&self) -> Vec<(String, String)> {
        let goal = |row: u16| {
            let number = self.wording.ui.fill("edit-goal", u64::from(row) + 1);
            let label = match self.value(&format!("goals[{row}].title.de")) {
                "" => number,
                title => format!("{number}: {title}"),
            };
            (self.id_of(&format!("goals[{row}].id")), label)
        };
        self.rows_of("goals", true).into_iter().map(goal).collect()
    }

    /// Returns the goal or measure id stored in the form field `name`. Generates an unused id if
    /// the row is new.
    fn id_of(&self, name: &str) -> String {
        let values = &self.proposal.values;
        let letter = if name.starts_with("goals") { 'z' } else { 'm' };
        let mut candidates = (1..=values.len() + 1).map(|number| format!("{letter}{number}"));
        let stored = values.get(name).cloned();
        stored
            .or_else(|| candidates.find(|id| !values.values().any(|used| used == id)))
            .unwrap_or_default()
    }

    fn one_of(&mut self, mut control: Control, shape: &Shape) {
        let options = self.options(&control.name, shape);
        // Radio buttons cannot be cleared, so optional fields get a menu.
        let has_radios =
            control.is_required && self.open_groups.is_empty() && options.len() <= RADIOS_MAX;
        // Two menus side by side keep the form for a new solution short.
        let is_paired = has_radios && self.wording.form == Kind::Asset.name();
        if is_paired {
            control = with_class(control, "half");
        }
        control.choices = self.choices(&control.name, shape, options);
        let widget = if has_radios && !is_paired {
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
        let is_listed = value.is_empty() || LICENCES.iter().any(|(known, _)| *known == value);
        if value == OTHER_LICENCE || !is_listed {
            control.hint = ui.say("edit-licence-name");
            control.value = value.trim_start_matches(OTHER_LICENCE).to_owned();
            self.shown.insert(control.name.clone());
            return self.push(control, Widget::Text);
        }
        let options = LICENCES.map(|(value, text)| {
            let label = ui.text(&format!("edit-licence-{text}"), &args!["value" => value]);
            (value.to_owned(), label)
        });
        control.choices = self.choices(&control.name, &Shape::Spdx, options.to_vec());
        control.note = ui.say("edit-licence-none");
        self.input(control, Widget::Select);
    }

    /// Adds a group of checkboxes for a list field.
    fn any_of(&mut self, mut control: Control, element: &Shape) {
        let (values, name) = (&self.proposal.values, control.name.clone());
        let ticked = rows(values, &name).into_iter();
        let ticked = Vec::from_iter(ticked.map(|row| format!("{name}[{row}]")));
        let mut options = self.options(&name, element);
        for value in ticked.iter().map(|row| self.value(row)) {
            if !options.iter().any(|(known, _)| known == value) {
                options.push((value.to_owned(), self.wording.choice(&name, element, value)));
            }
        }
        for ((value, label), free) in options
            .into_iter()
            .zip(u32::from(next_row(values, &name))..)
        {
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
        let (ui, value) = (self.wording.ui, self.value(&control.name));
        if let Some(chosen) = references::describe(ui, value) {
            control.note = chosen;
            return self.input(control, Widget::Fixed);
        }
        let is_requested = ui.parameter("find") == Some(control.name.as_str());
        let is_pending = !value.is_empty() && self.searches < SEARCHES_MAX;
        if !value.contains("://") && (is_requested || is_pending) {
            self.searches += 1;
            let hits = references::search(ui, &control.name, targets, value);
            control.note = ui.say(if hits.is_empty() {
                "edit-no-hits"
            } else {
                "edit-hits"
            });
            let choice = |(value, label)| Choice {
                name: format!("{PICK}{}", control.name),
                value,
                label,
                is_chosen: false,
            };
            control.choices = hits.into_iter().map(choice).collect();
        }
        if control.hint.is_empty() {
            control.hint = ui.say("edit-search-hint");
        }
        self.input(control, Widget::Search);
    }

    /// Adds the control for an organisation's name or reference.
    fn organisation(&mut self, mut control: Control) {
        control.name = format!("{}.ref", control.key);
        if self.value(&control.name).is_empty() {
            control.name = format!("{}.name", control.key);
            self.input(control, Widget::Text);
        } else {
            self.reference(control, Targets::Any);
        }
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

    fn table_upload(&mut self, mut control: Control) {
        let stored = self.value(&control.name);
        if !stored.is_empty() {
            control.note = self.wording.ui.fill("edit-table-stored", stored);
        }
        self.push(control, Widget::Upload);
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
            let name = format!("{table}.{}", field.name);
            let start = self.controls.len();
            match field.name {
                // These are codes of publiccode.yml, which only an import sets.
                "categories" | "scopes" => {}
                // A funder is named like an organisation.
                "ref" if self.value(&name).is_empty() => {}
                "name" if !self.value(&format!("{table}.ref")).is_empty() => {}
                "id" => {
                    let control = Control {
                        value: self.id_of(&name),
                        ..part(name, String::new())
                    };
                    self.input(control, Widget::Fixed);
                }
                _ => self.field(name, field),
            }
            let year = self.wording.ui.now.day().date().year();
            if let Some(control) = self.controls.get_mut(start) {
                control.is_required &= is_required;
                if control.name.ends_with("].year") && control.value.is_empty() {
                    control.value = year.to_string();
                }
            }
        }
    }

    /// Adds the controls for a field that maps vocabulary terms to scores or dates.
    fn keyed(&mut self, control: Control, shape: &Shape) {
        let (Shape::DateOf(terms) | Shape::ScoreOf(terms)) = shape else {
            return;
        };
        let (name, is_score) = (control.name.clone(), matches!(shape, Shape::ScoreOf(_)));
        if !is_score && parts(&self.proposal.values, &name).next().is_none() {
            return;
        }
        self.group(with_class(control, "table"), |this| {
            for term in terms.terms {
                let label = capitalize(term.label(this.wording.ui.language.tag()));
                let control = part(format!("{name}.{}", term.value), label);
                if is_score {
                    this.one_of(control, &SCORE);
                } else if !this.value(&control.name).is_empty() {
                    this.shape(control, &Shape::PastDate);
                }
            }
        });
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
        let (name, is_required) = (control.name.clone(), control.is_required);
        let label = self.wording.item(&name, element);
        let is_files = name == "files";
        let shown = if is_files {
            rows(&self.proposal.values, &name)
        } else {
            self.rows_of(&name, self.open_groups.is_empty())
        };
        let stored = rows(&self.proposal.values, &name);
        self.group(control, |this| {
            // One row beyond the limit is enough to show the error.
            for &row in shown.iter().take(max + 1) {
                let args = args!["label" => &label, "number" => u64::from(row) + 1];
                let label = this.wording.ui.text("edit-row", &args);
                let control = part(format!("{name}[{row}]"), label);
                match element {
                    Shape::Table(fields) => {
                        this.row(control, fields, is_required, stored.contains(&row));
                    }
                    _ => this.shape(control, element),
                }
            }
            if is_files {
                let ui = this.wording.ui;
                let control = Control {
                    hint: ui.say("edit-upload-hint"),
                    class: "several".to_owned(),
                    ..part("_upload".to_owned(), ui.say("edit-upload"))
                };
                this.push(control, Widget::Upload);
            } else if shown.len() < max {
                let text = this.wording.ui.fill("edit-add", &label);
                this.button(text, format!("add:{name}"));
            }
        });
    }

    fn row(&mut self, control: Control, fields: &[Field], is_required: bool, is_stored: bool) {
        let name = control.name.clone();
        // A published measure can be dropped, but not removed.
        let id = self.value(&format!("{name}.id"));
        let is_permanent = (self.published.iter()).any(|(key, value)| {
            key.starts_with("measures[") && key.ends_with("].id") && value == id
        });
        self.group(with_class(control, "table item"), |this| {
            this.table_parts(&name, fields, is_required);
            if is_stored && !is_permanent {
                this.button(this.wording.ui.say("edit-remove"), format!("remove:{name}"));
            }
        });
    }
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
