//! Reads a posted form, stores it, and performs the operation of the pressed button.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::markdown::typed::{clean, first_foreign_symbol};
use kreisnetz_entries::reference::from_page_url;
use kreisnetz_entries::schema::Presence;
use kreisnetz_entries::text::shorten;
use std::collections::BTreeSet;

use super::controls::PICK;
use super::editor::{Editor, Outcome};
use super::form::{self, Mistake};
use super::layout::Layout;
use super::tasks;
use super::uploads;
use super::wording;
use crate::ui::Ui;
use kreisnetz_authoring::editing::{Action, Edit, Proposal, Submission, Summary, Values, field_of};
use kreisnetz_authoring::form_values::{is_within, next_row, renumber};

/// Maximum length of an input name, in bytes.
const NAME_BYTES_MAX: usize = 64;
/// Maximum length of the words by which a message names a place in a text.
const QUOTED_CHARS_MAX: usize = 60;

/// The pressed button, whose value is `VERB` or `VERB:TARGET`.
#[derive(Clone, Copy)]
struct Button<'f> {
    verb: &'f str,
    /// Name of the field or row that the button acts on. May be empty.
    target: &'f str,
}

impl<'f> Button<'f> {
    fn pressed_in(form: &'f Submission) -> Self {
        let value = text(form, "_op");
        let (verb, target) = value.split_once(':').unwrap_or((value, ""));
        Self { verb, target }
    }
}

/// Returns the first text field with this name, or an empty string.
pub(super) fn text<'f>(form: &'f Submission, name: &str) -> &'f str {
    let found = form.fields.iter().find(|(key, _)| key == name);
    found.map_or("", |(_, value)| value)
}

pub(super) fn save(editor: &Editor<'_>, id: &str, form: &Submission) -> Result<Outcome, Failure> {
    let ui = editor.ui;
    let is_short = editor.is_short();
    let usage = || Failure::from(ErrorCode::Usage);
    let action: Action = serde_json::from_str(text(form, "_action")).map_err(|_| usage())?;
    let kind = text(form, "_kind");
    let layout = Layout::new(&action, kind, is_short).ok_or_else(usage)?;
    let button = Button::pressed_in(form);

    let fields = layout.names();
    let values = values_to_store(form, &fields, button);

    // A new proposal is not stored yet, and saving reports any other failure.
    let stored = editor.service.load(id).ok();
    let mut edit = Edit {
        id: id.to_owned(),
        action,
        kind: kind.to_owned(),
        base: text(form, "_base").to_owned(),
        fields,
        values,
        suggested: stored
            .as_ref()
            .map(|stored| stored.suggested.clone())
            .unwrap_or_default(),
    };

    // The browser's back button can bring up a form as it was before it was first saved.
    let is_saved = text(form, "_saved") == "true";
    if let Some(stored) = &stored
        && !is_saved
        && form.uploads.is_empty()
    {
        uploads::keep_stored(stored, &mut edit);
    }
    uploads::revise_suggestions(editor, form, &mut edit);

    let mut mistakes = uploads::mistakes(ui, form);
    mistakes.extend(foreign_symbols(ui, &edit.values));
    let is_split = button.verb == "split";
    let is_prefilled = uploads::attach(editor, form, &mut edit, is_split, &mut mistakes);
    if let Some(stored) = &stored
        && is_short
        && button.verb == "preview"
        && edit.kind == Kind::Asset.name()
    {
        uploads::replace_removed_main(stored, &mut edit.values);
    }
    let was_closed = if is_saved {
        stored.is_none()
    } else {
        // Saving reports any failure, and keeps what was typed.
        editor.service.was_closed(id).unwrap_or(false)
    };
    let proposal = match editor.service.save(&edit) {
        Ok(proposal) => proposal,
        Err(failure) => return unsaved(editor, edit, &failure),
    };

    if was_closed {
        mistakes.push(Mistake {
            key: String::new(),
            text: ui.say(msg!("edit-was-closed")),
        });
    }
    if is_short && button.verb == "preview" {
        mistakes.extend(missing_main_field(ui, &layout, &proposal));
    }
    if !mistakes.is_empty() {
        return form::page(editor, &proposal, is_short, &mistakes, 422);
    }

    let href = if is_split && form.uploads.len() > 1 {
        format!("{}#open", ui.to("/edit/"))
    } else if is_prefilled {
        // The author has not seen the suggestions yet.
        editor.form_href(id, is_short, &[("at", "title")])
    } else {
        next_href(editor, &proposal, button)
    };
    Ok(Outcome::SeeOther(href))
}

/// Returns the posted values of `fields`, without removed rows and repeated tasks.
fn values_to_store(form: &Submission, fields: &BTreeSet<String>, button: Button<'_>) -> Values {
    let mut values = read(form);
    values.retain(|name, _| fields.contains(field_of(name)));
    if button.verb == "remove" {
        values.retain(|name, _| !is_within(name, button.target));
    }

    for (_, text) in values
        .iter_mut()
        .filter(|(name, _)| field_of(name) == "tasks")
    {
        if let Some(task) = tasks::typed(text) {
            task.id().clone_into(text);
        }
    }
    let mut seen_tasks = BTreeSet::new();
    values.retain(|name, id| field_of(name) != "tasks" || seen_tasks.insert(id.clone()));
    renumber(&values)
}

/// Names the place of each input's first symbol that an entry cannot have.
fn foreign_symbols(ui: &Ui<'_>, values: &Values) -> Vec<Mistake> {
    let mistakes = values.iter().filter_map(|(name, typed)| {
        let (line, before) = first_foreign_symbol(typed)?;
        let message = if before.is_empty() {
            msg!("edit-symbol-first", %line)
        } else {
            msg!("edit-symbol", %line, text = shorten(before, QUOTED_CHARS_MAX))
        };
        Some(Mistake {
            key: name.clone(),
            text: ui.say(message),
        })
    });
    mistakes.collect()
}

/// Checks the main field of a short form, which its kind of entry does not require.
fn missing_main_field(ui: &Ui<'_>, layout: &Layout, proposal: &Proposal) -> Option<Mistake> {
    let main = layout
        .first
        .iter()
        .find(|field| field.presence == Presence::Required)?;
    if proposal
        .values
        .keys()
        .any(|name| field_of(name) == main.name)
    {
        return None;
    }
    Some(Mistake {
        key: main.name.to_owned(),
        text: wording::sentence(ui, &msg!("problem-missing")),
    })
}

/// Returns the URL to which `button` leads once the form is stored.
fn next_href(editor: &Editor<'_>, proposal: &Proposal, button: Button<'_>) -> String {
    let Button { verb, target } = button;
    let id = &proposal.summary.id;
    let is_short = editor.is_short();
    let back = |parameters: &[(&str, &str)]| editor.form_href(id, is_short, parameters);

    match verb {
        "add" if target == "tasks" => back(&[("add", target), ("at", target)]),
        "add" => {
            let row = format!("{target}[{}]", next_row(&proposal.values, target));
            back(&[("add", target), ("at", row.as_str())])
        }
        "find" => back(&[("find", target), ("at", target)]),
        "remove" | "upload" | "split" => back(&[("at", field_of(target))]),
        "save" => back(&[("saved", "1")]),
        _ => editor.preview_href(id, is_short),
    }
}

/// Returns the form's non-empty text fields, without invisible characters.
fn read(form: &Submission) -> Values {
    let is_plain = |name: &str| {
        let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"_-.[]".contains(&byte);
        name.len() <= NAME_BYTES_MAX && name.bytes().all(is_allowed)
    };
    let typed = form
        .fields
        .iter()
        .map(|(name, value)| (name.as_str(), value));
    let picked = form
        .fields
        .iter()
        .filter_map(|(name, value)| Some((name.strip_prefix(PICK)?, value)));

    let mut values = Values::new();
    for (name, value) in typed.chain(picked).filter(|(name, _)| is_plain(name)) {
        let value = clean(value);
        if !value.is_empty() {
            values.insert(name.to_owned(), value);
        }
    }

    // The address of an entry's page is accepted in place of its title.
    for (_, name) in form.fields.iter().filter(|(key, _)| key == "_search") {
        if let Some(value) = values.get_mut(name)
            && let Some(reference) = from_page_url(value)
        {
            *value = reference;
        }
    }
    values
}

/// Renders the posted form again with an error, after saving has failed.
fn unsaved(editor: &Editor<'_>, edit: Edit, failure: &Failure) -> Result<Outcome, Failure> {
    let ui = editor.ui;
    let proposal = Proposal {
        summary: Summary {
            id: edit.id,
            action: edit.action,
            kind: edit.kind,
            title: String::new(),
            author: String::new(),
            changed: ui.now,
            is_release: false,
        },
        is_saved: false,
        is_outdated: false,
        slug: None,
        values: edit.values,
        suggested: edit.suggested,
        base: edit.base,
        files: Vec::new(),
    };

    let mistakes = [Mistake {
        key: String::new(),
        text: ui.say(msg!(
            "edit-unsaved-text",
            value = wording::failure(ui, failure)
        )),
    }];
    let status = failure.http_status();
    form::page(editor, &proposal, editor.is_short(), &mistakes, status)
}
