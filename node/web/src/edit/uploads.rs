//! Lists uploaded files in a form, and fills the form in from a document.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::msg;
use kreisnetz_authoring::editing::{Action, Edit, Proposal, Submission, Values};
use kreisnetz_authoring::form_values::{is_within, next_row, renumber, rows};
use kreisnetz_entries::text::clean;
use kreisnetz_entries::vocabulary::MAIN_ROLES;

use super::editor::Editor;
use super::form::Mistake;
use super::layout::is_new_asset;
use super::wording;
use crate::ui::Ui;

const MAIN: &str = "main";
const DOCUMENTATION: &str = "documentation";

/// Returns a message for each upload that was refused or renamed.
pub(super) fn mistakes(ui: &Ui<'_>, form: &Submission) -> Vec<Mistake> {
    let mut mistakes = Vec::new();
    for upload in &form.uploads {
        if let Some(original) = &upload.renamed_from {
            let renamed = msg!("edit-upload-renamed", name = original, stored = upload.name);
            mistakes.push(Mistake {
                key: "_upload".to_owned(),
                text: ui.say(renamed),
            });
        }
        if let Some(refusal) = &upload.refusal {
            mistakes.push(refused(ui, &upload.name, refusal));
        }
    }
    mistakes
}

fn refused(ui: &Ui<'_>, name: &str, why: &Failure) -> Mistake {
    let why = wording::failure(ui, why);
    Mistake {
        key: "_upload".to_owned(),
        text: ui.say(msg!("edit-upload-refused", name, why)),
    }
}

/// Lists the accepted uploads in `edit`. If they are split, all but the first become proposals of
/// their own. Returns whether a file has filled in the form.
pub(super) fn attach(
    editor: &Editor<'_>,
    form: &Submission,
    edit: &mut Edit,
    is_split: bool,
    mistakes: &mut Vec<Mistake>,
) -> bool {
    let accepted = form
        .uploads
        .iter()
        .filter(|upload| upload.refusal.is_none());
    let names: Vec<&str> = accepted.map(|upload| upload.name.as_str()).collect();
    let is_release = editor.is_short() && matches!(edit.action, Action::Change { .. });
    if is_release {
        remove_replaced_file(edit, &names);
    }

    let mut is_prefilled = false;
    for name in names {
        let has_main = !main_rows(&edit.values).is_empty();
        if is_split && has_main && is_new_asset(&edit.action) {
            if let Err(failure) = propose_alone(editor, edit, name) {
                mistakes.push(refused(editor.ui, name, &failure));
            }
        } else if !lists(&edit.values, name) {
            let role = guess_role(name, has_main);
            add_file(&mut edit.values, name, role);
            if role == MAIN && is_new_asset(&edit.action) && !edit.values.contains_key("title.de") {
                let mut suggested = editor.service.suggest(name);
                suggested.retain(|input, _| !edit.values.contains_key(input));
                edit.values.extend(suggested.clone());
                edit.suggested.insert(name.to_owned(), suggested);
                is_prefilled = true;
            }
        }
    }
    is_prefilled
}

/// Takes back what was suggested from the files that `form` removes or replaces, except for the values
/// that the author has changed. It may quote a file that was never meant to be published.
pub(super) fn revise_suggestions(editor: &Editor<'_>, form: &Submission, edit: &mut Edit) {
    for (name, mut suggested) in std::mem::take(&mut edit.suggested) {
        let mut uploads = form.uploads.iter();
        let is_replaced = uploads.any(|upload| upload.name == name && upload.refusal.is_none());
        let is_listed = lists(&edit.values, &name);
        if is_listed && !is_replaced {
            edit.suggested.insert(name, suggested);
            continue;
        }

        suggested.retain(|input, value| {
            edit.values
                .get(input)
                .is_some_and(|posted| clean(posted).trim() == clean(value).trim())
        });
        edit.values
            .retain(|input, _| !suggested.contains_key(input));
        if is_listed {
            let mut successors = editor.service.suggest(&name);
            successors.retain(|input, _| suggested.contains_key(input));
            edit.values.extend(successors.clone());
            edit.suggested.insert(name, successors);
        }
    }
    edit.values = renumber(&edit.values);
}

/// Lists the files that the proposal already has, if some are uploads and its form shows none of those.
pub(super) fn keep_stored(stored: &Proposal, edit: &mut Edit) {
    let uploads: Vec<_> = stored.files.iter().filter(|file| file.is_upload).collect();
    if uploads.is_empty() || uploads.iter().any(|file| lists(&edit.values, &file.path)) {
        return;
    }

    edit.values.retain(|name, _| !is_within(name, "files"));
    let rows = stored
        .values
        .clone()
        .into_iter()
        .filter(|(name, _)| is_within(name, "files"));
    edit.values.extend(rows);
}

/// Makes the first uploaded document the main file, if the author has removed the one before it. The short
/// form has no way to say that.
pub(super) fn replace_removed_main(stored: &Proposal, values: &mut Values) {
    let is_upload = |path: &String| {
        let mut files = stored.files.iter();
        files.any(|file| file.is_upload && file.path == *path)
    };
    let document = rows(values, "files").into_iter().find(|row| {
        let input = |name| values.get(&format!("files[{row}].{name}"));
        input("role").is_some_and(|role| role == DOCUMENTATION)
            && input("path").is_some_and(is_upload)
    });
    if let Some(row) = document.filter(|_| main_rows(values).is_empty()) {
        values.insert(format!("files[{row}].role"), MAIN.to_owned());
    }
}

/// Unlists the main file if one of `names` takes its place. Of several main files, nothing
/// tells which one is outdated.
fn remove_replaced_file(edit: &mut Edit, names: &[&str]) {
    let [row] = &main_rows(&edit.values)[..] else {
        return;
    };
    let old = edit
        .values
        .get(&format!("{row}.path"))
        .map_or("", String::as_str);
    let has_successor = names
        .iter()
        .any(|name| guess_role(name, false) == MAIN && !lists(&edit.values, name));
    if has_successor && !names.contains(&old) {
        edit.values.retain(|name, _| !is_within(name, row));
        edit.values = renumber(&edit.values);
    }
}

fn propose_alone(editor: &Editor<'_>, like: &Edit, name: &str) -> Result<(), Failure> {
    let blank = editor.service.start(&like.action)?;
    let suggested = editor.service.suggest(name);
    let mut values = suggested.clone();
    add_file(&mut values, name, MAIN);
    let edit = Edit {
        id: blank.summary.id,
        values,
        suggested: [(name.to_owned(), suggested)].into(),
        ..like.clone()
    };
    editor.service.save(&edit).map(drop)
}

/// Returns the names of the rows with a main file, such as `files[0]`.
fn main_rows(values: &Values) -> Vec<String> {
    let all = rows(values, "files")
        .into_iter()
        .map(|row| format!("files[{row}]"));
    all.filter(|row| {
        values
            .get(&format!("{row}.role"))
            .is_some_and(|role| MAIN_ROLES.contains(&role.as_str()))
    })
    .collect()
}

fn lists(values: &Values, name: &str) -> bool {
    rows(values, "files").iter().any(|row| {
        values
            .get(&format!("files[{row}].path"))
            .is_some_and(|path| path == name)
    })
}

fn add_file(values: &mut Values, name: &str, role: &str) {
    let row = next_row(values, "files");
    values.insert(format!("files[{row}].path"), name.to_owned());
    values.insert(format!("files[{row}].role"), role.to_owned());
}

fn guess_role(name: &str, has_main: bool) -> &'static str {
    let name = name.to_lowercase();
    let is_image = crate::pictures::has_picture_extension(&name);
    let first_word = name.split(|c: char| !c.is_alphabetic()).next();
    let is_licence = matches!(first_word, Some("licence" | "license" | "lizenz"));
    match (is_image, is_licence) {
        (true, _) if name.contains("logo") => "logo",
        (true, _) => "screenshot",
        (false, true) => "licence",
        (false, false) if has_main => DOCUMENTATION,
        (false, false) => MAIN,
    }
}
