//! The page with a form and its errors.

use askama::Template;
use kreisnetz_api::failure::{Cause, ErrorCode, Failure};
use kreisnetz_api::i18n::{Label, msg};
use kreisnetz_api::{ProblemKind, ProblemLevel, ShowData};
use kreisnetz_authoring::editing::{Action, Preview, Proposal, allow_input, field_of};
use kreisnetz_authoring::form_values::{is_within, rows};
use kreisnetz_catalog::is_erasure;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::reference::Reference;
use kreisnetz_entries::schema;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_wording::solution;
use kreisnetz_wording::text::line;

use super::controls::{Builder, Control, Widget};
use super::editor::{Editor, Outcome};
use super::layout::{LEFTOVERS, Layout, requires_task, writable};
use super::wording::{self, Wording};
use super::{prefill, tasks};
use crate::links::Link;
use crate::rich_text::{self, Token};
use crate::ui::Ui;

/// A message about one input, or about the whole form if `key` is empty.
pub(super) struct Mistake {
    pub(super) key: String,
    pub(super) text: String,
}

#[derive(Template)]
#[template(path = "edit/form.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    user: String,
    title: String,
    intro: Option<String>,
    about: Option<Link>,
    /// The text of the question that the form answers.
    question: Vec<Token>,
    /// Links to related tasks and proposals.
    pointers: Vec<Link>,
    is_stored_now: bool,
    errors_title: String,
    errors: Vec<Link>,
    is_outdated: bool,
    target: String,
    hidden: Vec<(String, String)>,
    first: Vec<Control>,
    more: Vec<Control>,
    more_title: String,
    is_more_open: bool,
    has_upload: bool,
    /// The URL to which the "discard" button posts. `None` if the proposal is not stored.
    discard: Option<String>,
}

/// Renders the form for a proposal that is not stored yet.
pub(super) fn blank(
    editor: &Editor<'_>,
    action: &Action,
    is_short: bool,
) -> Result<Outcome, Failure> {
    let ui = editor.ui;
    let mut proposal = editor.service.start(action)?;
    let kind = writable(&proposal.summary.kind);
    let is_short = is_short && matches!(kind, Some(Kind::Asset | Kind::Offer));

    match (&proposal.summary.action, kind) {
        (Action::New { .. }, Some(kind)) => prefill::new_entry(ui, kind, &mut proposal.values),
        (Action::Use { reference }, _) if proposal.slug.is_none() => {
            prefill::task(ui, reference, &mut proposal.values);
            if ui
                .show_if_stored(reference)
                .is_some_and(|data| data.entry.is_joinable())
            {
                proposal
                    .values
                    .insert("stage".to_owned(), Stage::Interest.value().to_owned());
            }
        }
        (Action::Change { .. }, Some(Kind::Adoption)) => {
            if let Some(about) = proposal.values.get("about") {
                let about = Reference::split(about).name;
                return Ok(Outcome::SeeOther(ui.href("/edit/use", [("ref", about)])));
            }
        }
        _ if is_short => prefill::release(&mut proposal.values),
        _ => {}
    }

    page(editor, &proposal, is_short, &[], 200)
}

pub(super) fn stored(editor: &Editor<'_>, id: &str) -> Result<Outcome, Failure> {
    let proposal = editor.service.load(id)?;
    if !editor.service.user().is_author_of(&proposal.summary) {
        return Ok(Outcome::SeeOther(
            editor.preview_href(id, editor.is_short()),
        ));
    }
    page(editor, &proposal, editor.is_short(), &[], 200)
}

/// Returns the errors that keep a proposal from being published.
pub(super) fn mistakes(ui: &Ui<'_>, proposal: &Proposal, preview: &Preview) -> Vec<Mistake> {
    let mut mistakes: Vec<_> = preview
        .problems
        .iter()
        .filter(|problem| problem.level == ProblemLevel::Error)
        .map(|problem| {
            let key = match &problem.kind {
                Some(ProblemKind::Private { finding }) => {
                    allow_input(&proposal.values, &finding.path)
                }
                _ => problem.key.clone(),
            };
            Mistake {
                key: key.unwrap_or_default(),
                text: wording::sentence(ui, &problem.message),
            }
        })
        .collect();
    if let Some((key, failure)) = &preview.failure {
        mistakes.push(Mistake {
            key: key.clone().unwrap_or_default(),
            text: wording::failure(ui, failure),
        });
    }

    if proposal.summary.is_release && !proposal.files.iter().any(|file| file.is_upload) {
        mistakes.push(Mistake {
            key: "_upload".to_owned(),
            text: ui.say(msg!("edit-missing-release")),
        });
    }

    let needs_task = proposal.slug.is_none()
        && writable(&proposal.summary.kind).is_some_and(requires_task)
        && !is_reuse(ui, &proposal.summary.action);
    if needs_task && rows(&proposal.values, "tasks").is_empty() {
        mistakes.push(Mistake {
            key: "tasks".to_owned(),
            text: ui.say(msg!("edit-missing-task")),
        });
    }
    mistakes
}

pub(super) fn page(
    editor: &Editor<'_>,
    proposal: &Proposal,
    is_short: bool,
    mistakes: &[Mistake],
    status: u16,
) -> Result<Outcome, Failure> {
    let ui = editor.ui;
    let summary = &proposal.summary;
    let action = &summary.action;
    // A short form gives way to the full one if it lacks a field that has a mistake.
    let (mut layout, is_short) = layout(proposal, is_short || is_reuse(ui, action), mistakes)?;
    let fields = layout.names();

    let question = if is_short {
        answered_question(proposal)
    } else {
        None
    };
    let about = editor
        .about(action)
        .or(question.map(str::to_owned))
        .and_then(|reference| ui.show_if_stored(&reference));
    let question_text = match &about {
        Some(data) if question.is_some() => description(data),
        _ => Vec::new(),
    };

    let has_version = about
        .as_ref()
        .is_some_and(|data| data.entry.version.is_some() && data.entry.mirror.is_none());
    let has_recall = about.as_ref().is_some_and(is_recalled);
    let releases = about.as_ref().map_or(&[][..], |data| &data.releases);
    let is_faulty = |name: &str| mistakes.iter().any(|mistake| mistake.key == name);
    layout.first.retain(|field| match field.name {
        "versions" => !releases.is_empty(),
        // This box says that the county has upgraded, so it needs a use that is already published.
        "update" => (has_version || is_short || !releases.is_empty()) && proposal.slug.is_some(),
        "despite_recall" => has_recall || is_faulty(field.name),
        name if LEFTOVERS.contains(&name) => is_faulty(name) || proposal.values.contains_key(name),
        _ => true,
    });

    // The stage of a reused document only serves to end the reuse, so a new one does not need it.
    if is_short && proposal.slug.is_none() {
        layout.more.retain(|field| field.name != "stage");
    }

    let wording = Wording {
        ui,
        form: layout.form,
    };
    let faulty = mistakes
        .iter()
        .map(|mistake| mistake.key.as_str())
        .collect();
    let mut builder = Builder::new(wording, proposal, releases, faulty);
    let mut first = builder.section(&layout.first, true);
    let mut more = builder.section(&layout.more, false);
    let mut hidden = builder.hidden(&fields);
    hidden.extend(context_inputs(proposal)?);

    let withdrawn = withdrawn_entry(editor, action);
    if withdrawn.is_some()
        && let Some(reason) = first.iter_mut().find(|control| control.key == "reason")
    {
        reason.choices.retain(|choice| is_erasure(&choice.value));
        reason.hint.clear();
    }

    let mut controls: Vec<&mut Control> = first.iter_mut().chain(&mut more).collect();
    let errors = assign(&mut controls, mistakes);
    if errors.is_empty() {
        focus_requested(ui, &mut controls);
    }
    let errors_title = match status {
        200 | 422 => ui.say(msg!("edit-mistakes", value = errors.len())),
        // Any other status comes from a failure to save the input.
        _ => ui.say(msg!("edit-unsaved")),
    };
    let has_upload = controls
        .iter()
        .any(|control| control.widget == Widget::Upload);
    let is_more_open = more
        .iter()
        .any(|control| control.has_focus || !control.error.is_empty());

    let is_strategy = proposal
        .values
        .get("type")
        .is_some_and(|name| name == "strategy");
    let title = match action {
        Action::New { .. } if is_strategy => ui.say(msg!("edit-title-strategy")),
        _ if withdrawn.is_some() => ui.say(msg!("web-error-erase-link")),
        _ => wording::title(ui, action, is_short),
    };
    let intro = match withdrawn {
        Some(value) => Some(ui.say(msg!("edit-intro-erase", value))),
        None => wording::intro(ui, action, is_short),
    };

    let id = &summary.id;
    let page = Page {
        ui,
        user: editor.user_name(),
        title,
        intro,
        question: question_text,
        about: about.as_ref().map(|data| about_link(ui, data)),
        pointers: pointers(editor, proposal, has_recall),
        is_stored_now: ui.parameter("saved").is_some(),
        errors_title,
        errors,
        is_outdated: proposal.is_outdated,
        target: editor.form_href(id, is_short, &[]),
        hidden,
        more_title: wording.more(),
        is_more_open,
        has_upload,
        first,
        more,
        discard: proposal.is_saved.then(|| editor.preview_href(id, false)),
    };
    Outcome::html(status, &page)
}

/// Returns the name of the entry that `action` withdraws, if only its erasure is left to do.
fn withdrawn_entry(editor: &Editor<'_>, action: &Action) -> Option<String> {
    if !matches!(action, Action::Withdraw { .. }) {
        return None;
    }
    let reference = editor.about(action)?;
    let failure = editor.ui.show(&reference).err()?;
    matches!(failure.cause(), Some(Cause::NotErased { .. })).then_some(reference)
}

/// Returns the reference of the question that `proposal` answers, without a version.
fn answered_question(proposal: &Proposal) -> Option<&str> {
    Some(Reference::split(proposal.values.get("about[0]")?).name)
}

/// Whether `action` reports the use of a document.
pub(super) fn is_reuse(ui: &Ui<'_>, action: &Action) -> bool {
    let Action::Use { reference } = action else {
        return false;
    };
    ui.show_if_stored(reference)
        .is_some_and(|data| data.entry.is_document())
}

fn description(data: &ShowData) -> Vec<Token> {
    match &data.description {
        Some(text) => rich_text::field(text.as_untrusted()),
        None => Vec::new(),
    }
}

/// Returns the hidden inputs that say what the posted values are meant for.
fn context_inputs(proposal: &Proposal) -> Result<[(String, String); 4], Failure> {
    let action = serde_json::to_string(&proposal.summary.action).map_err(Failure::internal)?;
    Ok([
        ("_action".to_owned(), action),
        ("_kind".to_owned(), proposal.summary.kind.clone()),
        ("_base".to_owned(), proposal.base.clone()),
        ("_saved".to_owned(), proposal.is_saved.to_string()),
    ])
}

/// Gives the focus to the control that the parameter `at` names.
fn focus_requested(ui: &Ui<'_>, controls: &mut [&mut Control]) {
    if let Some(key) = ui.parameter("at")
        && let Some(control) = controls.iter_mut().find(|control| control.key == key)
    {
        control.has_focus = true;
    }
}

/// Chooses the form's layout. Also returns whether it is a short form.
fn layout(
    proposal: &Proposal,
    is_short: bool,
    mistakes: &[Mistake],
) -> Result<(Layout, bool), Failure> {
    let layout = |is_short| {
        Layout::new(&proposal.summary.action, &proposal.summary.kind, is_short)
            .ok_or_else(|| Failure::from(ErrorCode::NotFound))
    };
    let names = layout(is_short)?.names();
    let mut keys = mistakes.iter().map(|mistake| field_of(&mistake.key));
    let is_short =
        is_short && keys.all(|key| key.is_empty() || key.starts_with('_') || names.contains(key));
    Ok((layout(is_short)?, is_short))
}

fn is_recalled(data: &ShowData) -> bool {
    let mut recalls = data.recalls.iter();
    data.entry.recalled || recalls.any(|recall| recall.all_clear.is_none())
}

fn about_link(ui: &Ui<'_>, data: &ShowData) -> Link {
    let entry = &data.entry;
    // The title of a profile is the name of its publisher.
    let text = if entry.kind == Kind::County {
        line(&entry.title)
    } else {
        solution::with_maker(&entry.title, entry.maker())
    };
    let version = entry
        .version
        .as_ref()
        .map(|version| ui.say(msg!("edit-version", value = version)));
    Link::new(text, ui.entry_href(&entry.reference)).note(version.unwrap_or_default())
}

/// Another page that may suit the user better than this form.
#[derive(Label)]
#[label(note = "edit-pointer-{}", link = "edit-pointer-{}-link")]
enum Pointer {
    EarlierEntry,
    Service,
    Search,
    AllClear,
    Withdraw,
    RecallMore,
    Recall,
    Open,
}

fn pointers(editor: &Editor<'_>, proposal: &Proposal, is_recalled: bool) -> Vec<Link> {
    if proposal.is_saved {
        return Vec::new();
    }

    let ui = editor.ui;
    let action = &proposal.summary.action;
    let pointer = |pointer: Pointer, href| {
        Link::new(ui.say(pointer.link()), href).note(ui.say(pointer.note()))
    };
    let task = |slug: &str, task: &str| ui.to(&format!("/edit/entries/{slug}/{task}"));
    let is_adoptable =
        schema::by_name(&proposal.summary.kind).is_some_and(|schema| schema.adoptable);

    let mut pointers = Vec::new();
    match action {
        Action::New { kind } if kind == Kind::Asset.name() => {
            pointers.push(pointer(Pointer::EarlierEntry, ui.to(&ui.own_county_path())));
            pointers.push(pointer(Pointer::Service, ui.to("/edit/new/service")));
        }
        Action::New { kind } if kind == Kind::Request.name() => {
            pointers.push(pointer(Pointer::Search, ui.to("/")));
        }
        Action::Recall { slug } if is_recalled => {
            pointers.push(pointer(Pointer::AllClear, task(slug, "all-clear")));
        }
        Action::Recall { slug } => {
            pointers.push(pointer(Pointer::Withdraw, task(slug, "withdraw")))
        }
        Action::AllClear { slug } => {
            pointers.push(pointer(Pointer::RecallMore, task(slug, "recall")))
        }
        Action::Withdraw { slug } if is_adoptable && !is_recalled => {
            pointers.push(pointer(Pointer::Recall, task(slug, "recall")));
        }
        _ => {}
    }

    if editor.about(action).is_some() {
        // The form works without this pointer. The overview of proposals reports the failure.
        let mut open = editor.service.list().unwrap_or_default().into_iter();
        if let Some(other) = open.find(|other| other.action == *action) {
            pointers.push(pointer(
                Pointer::Open,
                editor.preview_href(&other.id, other.is_release),
            ));
        }
    }
    pointers
}

/// Attaches each mistake to its control. Returns the links for the error summary.
fn assign(controls: &mut [&mut Control], mistakes: &[Mistake]) -> Vec<Link> {
    let mut links = Vec::new();
    for mistake in mistakes {
        let is_visible = |control: &Control| !control.label.is_empty() && !control.key.is_empty();
        let innermost = controls
            .iter_mut()
            .filter(|control| is_visible(control) && is_within(&mistake.key, &control.key))
            .max_by_key(|control| control.key.len());
        match innermost {
            Some(control) if control.error.contains(&mistake.text) => {}
            Some(control) => {
                let error = format!("{} {}", control.error, mistake.text);
                control.error = error.trim().to_owned();
            }
            None => links.push(Link::new(&mistake.text, String::new())),
        }
    }

    let invalid = controls.iter().filter(|control| !control.error.is_empty());
    links.extend(invalid.map(|control| {
        let label = wording::with_colon(&control.full_label);
        Link::new(&control.error, format!("#{}", control.id())).note(label)
    }));
    links
}
