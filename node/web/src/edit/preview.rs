//! The preview of a proposal, and the decisions that are taken on it.

use askama::Template;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Message, Value, instant, msg};
use kreisnetz_api::{Operation, ProblemLevel, encode_path, terminal};
use kreisnetz_authoring::editing::{
    Action, EntryChange, LIFETIME_DAYS, Preview, Proposal, Submission, Values,
};
use kreisnetz_authoring::form_values::public_fields;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::markdown::typed;
use kreisnetz_entries::reference::Reference;
use kreisnetz_entries::schema::{Field, Shape};
use kreisnetz_wording::text::{capitalize, join_nonempty};
use kreisnetz_wording::{labels, plan};

use super::description::{Description, Difference};
use super::editor::{Editor, Outcome};
use super::layout::{Layout, REUSE};
use super::wording::{self, Wording};
use super::{form, input, references};
use crate::done::Done;
use crate::links::{Link, encode_segments};
use crate::rich_text::{self, Token};
use crate::table::Detail;
use crate::ui::Ui;

/// Maximum number of entries that the confirmation page links to after an approval.
const LINKED_MAX: usize = 3;

#[derive(Template)]
#[template(path = "edit/preview.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    user: String,
    task: String,
    title: String,
    /// The proposal's author, and when it was last changed.
    meta: Vec<String>,
    /// An introductory sentence that tells this user what to do next.
    lead: String,
    /// The sentence that says when the proposal is deleted.
    expiry: String,
    errors: Vec<String>,
    warnings: Vec<String>,
    about: Option<Link>,
    /// Additional details of the proposal.
    facts: Vec<Detail>,
    changes: Vec<Change>,
    /// The sentence that names the public addresses of the new entries.
    addresses: Option<String>,
    /// The sentence that lists the email addresses and phone numbers.
    contact_details: Option<String>,
    target: String,
    /// The proposal's digest, if this user can approve it now.
    digest: Option<String>,
    approve: String,
    approval_request: Option<ApprovalRequest>,
    /// The URL of the form, if this user is its author.
    form: Option<String>,
    /// The URL of the input that declines the words.
    decline: String,
}

/// What an author who may not sign sends to somebody who may.
struct ApprovalRequest {
    /// The absolute URL of the preview.
    address: String,
    /// A `mailto` link for a message with that URL.
    mail: String,
}

struct Change {
    heading: String,
    /// The licence and version of an asset.
    release: Vec<Detail>,
    differences: Vec<Difference>,
    /// The public values for which the form has no input.
    other_values: Vec<String>,
    files: Vec<Link>,
    pictures: Vec<Link>,
    /// The words that become searchable.
    words: Vec<String>,
    /// The entry after the change.
    card: Option<Card>,
    is_new: bool,
}

struct Card {
    kicker: String,
    title: String,
    summary: String,
    description: Vec<Token>,
    /// The other long texts, each with its label.
    texts: Vec<(String, Vec<Token>)>,
    facts: Vec<Detail>,
}

/// A failed action on a proposal, such as an approval.
pub(super) struct Refusal {
    status: u16,
    text: String,
}

pub(super) fn decide(editor: &Editor<'_>, id: &str, form: &Submission) -> Result<Outcome, Failure> {
    let ui = editor.ui;
    let refuse = |status, text| page(editor, id, Some(Refusal { status, text }));

    let confirmation = match input::text(form, "_op") {
        "approve" => approve(editor, id, input::text(form, "digest")),
        "discard" => editor
            .service
            .discard(id)
            .map(|()| confirmation_href(ui, Done::Discarded, &[])),
        _ => return Err(Failure::from(ErrorCode::Usage)),
    };

    match confirmation {
        Ok(href) => Ok(Outcome::SeeOther(href)),
        Err(failure) if failure.code() == ErrorCode::ExpectationFailed => {
            refuse(409, ui.say(msg!("edit-changed-meanwhile")))
        }
        Err(failure) => refuse(failure.http_status(), wording::failure(ui, &failure)),
    }
}

/// Publishes a proposal. Returns the URL of the page that confirms it.
fn approve(editor: &Editor<'_>, id: &str, digest: &str) -> Result<String, Failure> {
    let done = match editor
        .service
        .load(id)
        .map(|proposal| proposal.summary.action)
    {
        Ok(Action::New { .. }) => Done::Created,
        Ok(Action::Change { .. }) if editor.is_short() => Done::Released,
        Ok(Action::Use { .. }) => Done::Reported,
        Ok(Action::Recall { .. }) => Done::Recalled,
        Ok(Action::Withdraw { .. }) => Done::Withdrawn,
        _ => Done::Published,
    };
    let entries = editor.service.approve(id, digest)?;
    Ok(confirmation_href(editor.ui, done, &entries))
}

/// Returns the URL of the page that confirms the decision `done`, which has published `entries`.
pub(super) fn confirmation_href(ui: &Ui<'_>, done: Done, entries: &[String]) -> String {
    // A county's first publication also includes its profile and its addresses.
    let is_automatic = |entry: &str| {
        [Kind::County, Kind::Node]
            .map(Kind::name)
            .contains(&Reference::split(entry).slug)
    };
    let shown: Vec<_> = entries
        .iter()
        .filter(|entry| entries.len() == 1 || !is_automatic(entry))
        .collect();
    let has_page = |entry: &str| match done {
        // These are not looked up, because this request's view predates the signature.
        Done::Created | Done::Released | Done::Reported => true,
        Done::Published => ui
            .show(entry)
            .is_ok_and(|response| response.data.entry.kind != Kind::Recall),
        Done::Recalled | Done::Withdrawn | Done::Discarded => false,
    };
    if let [entry] = shown[..]
        && has_page(entry)
    {
        let path = format!("/entries/{}", encode_segments(entry));
        return ui.href(&path, [done.parameter()]);
    }

    let linked = entries
        .iter()
        .take(LINKED_MAX)
        .map(|entry| ("ref", entry.as_str()));
    ui.href("/edit/", [done.parameter()].into_iter().chain(linked))
}

/// Renders the preview of a proposal, or its form if the author has to revise it.
pub(super) fn page(
    editor: &Editor<'_>,
    id: &str,
    refusal: Option<Refusal>,
) -> Result<Outcome, Failure> {
    let ui = editor.ui;
    let user = editor.service.user();
    let is_short = editor.is_short();
    let proposal = editor.service.load(id)?;
    let preview = editor.service.preview(id)?;
    let summary = &proposal.summary;
    let is_author = user.is_author_of(summary);

    let mistakes = form::mistakes(ui, &proposal, &preview);
    let needs_revision = !mistakes.is_empty() || proposal.is_outdated;
    if needs_revision && is_author && refusal.is_none() {
        return form::page(editor, &proposal, is_short, &mistakes, 200);
    }

    let is_ready = preview.digest.is_some() && !needs_revision;
    let digest = if is_ready && preview.may_approve {
        preview.digest.clone()
    } else {
        None
    };
    let approval_request = if is_ready && !preview.may_approve {
        approval_request(editor, &proposal)
    } else {
        None
    };

    let lead = if !needs_revision {
        ui.say(next_step(&preview, user.is_approver))
    } else if is_author {
        ui.say(msg!("edit-lead-invalid"))
    } else {
        ui.say(msg!(
            "edit-lead-ask-author",
            value = wording::user(ui, &summary.author)
        ))
    };
    let approve_label = match summary.action {
        Action::Withdraw { .. } => msg!("edit-approve-withdraw"),
        _ if is_author => msg!("edit-approve-own"),
        _ => msg!("edit-approve"),
    };
    let changes = preview
        .changes
        .iter()
        .map(|change| describe_change(ui, &proposal, change));

    let mut errors = Vec::new();
    if let Some(refusal) = &refusal {
        errors.push(refusal.text.clone());
    }
    if proposal.is_outdated {
        errors.push(ui.say(msg!("edit-outdated")));
    }
    errors.extend(mistakes.into_iter().map(|mistake| mistake.text));

    let page = Page {
        ui,
        user: editor.user_name(),
        task: wording::title(
            ui,
            &summary.action,
            is_short || summary.is_release || form::is_reuse(ui, &summary.action),
        ),
        title: wording::proposal_title(ui, summary),
        meta: vec![
            ui.say(msg!("edit-by", value = wording::user(ui, &summary.author))),
            ui.say(instant(summary.changed, ui.now)),
        ],
        lead,
        expiry: ui.say(msg!("edit-expiry", value = %LIFETIME_DAYS)),
        errors,
        warnings: warnings(ui, &proposal, &preview),
        about: editor.about_link(&summary.action),
        facts: facts(ui, &proposal, &preview),
        addresses: plan::addresses(
            ui.language,
            preview.changes.iter().map(|change| &change.planned),
        ),
        contact_details: plan::contact_details(ui.language, &preview.contact_details),
        changes: changes.collect(),
        target: editor.preview_href(id, is_short),
        digest,
        approve: ui.say(approve_label),
        approval_request,
        // The author declines the search words, not the proposal, and does so in the full form.
        decline: editor.form_href(id, false, &[("at", "searchable")]),
        form: is_author.then(|| editor.form_href(id, is_short, &[])),
    };
    Outcome::html(refusal.map_or(200, |refusal| refusal.status), &page)
}

/// Says what happens next with a valid proposal.
fn next_step(preview: &Preview, is_approver: bool) -> Message {
    if preview.digest.is_none() {
        msg!("edit-lead-unchanged")
    } else if preview.may_approve {
        msg!("edit-lead-approve")
    } else if is_approver {
        msg!("edit-lead-four-eyes")
    } else {
        msg!("edit-lead-send")
    }
}

fn approval_request(editor: &Editor<'_>, proposal: &Proposal) -> Option<ApprovalRequest> {
    let ui = editor.ui;
    let href = editor.preview_href(&proposal.summary.id, editor.is_short());
    let address = format!("{}{href}", editor.origin?);
    let title = wording::proposal_title(ui, &proposal.summary);
    let subject = encode_path(&ui.say(msg!("edit-send-subject", value = title)));
    let body = encode_path(&format!(
        "{}\r\n\r\n{address}",
        ui.say(msg!("edit-send-body"))
    ));
    Some(ApprovalRequest {
        address,
        mail: format!("mailto:?subject={subject}&body={body}"),
    })
}

fn warnings(ui: &Ui<'_>, proposal: &Proposal, preview: &Preview) -> Vec<String> {
    let kind = proposal.summary.kind.as_str();
    let fields = kind.parse().map(public_fields).unwrap_or_default();
    let mut warnings = Vec::new();

    let problems = preview
        .problems
        .iter()
        .filter(|problem| problem.level == ProblemLevel::Warning);
    for problem in problems {
        let name =
            kreisnetz_authoring::editing::field_of(problem.key.as_deref().unwrap_or_default());
        let field = fields.iter().find(|field| field.name == name);
        let label = field.map(|field| Wording { ui, form: kind }.label(name, field));
        warnings.push(join_nonempty(
            [label, Some(wording::sentence(ui, &problem.message))],
            ": ",
        ));
    }

    for warning in &preview.warnings {
        warnings.push(wording::sentence(ui, &warning.message));
    }
    warnings
}

fn details(description: Description<'_>, fields: &[Field]) -> Vec<Detail> {
    let details = fields.iter().map(|field| {
        let mut lines = description.lines(field);
        lines.retain(|line| !line.is_empty());
        Detail::new(description.wording.label(field.name, field), lines)
    });
    details.filter(|detail| !detail.lines.is_empty()).collect()
}

fn facts(ui: &Ui<'_>, proposal: &Proposal, preview: &Preview) -> Vec<Detail> {
    let summary = &proposal.summary;
    let mut facts = Vec::new();
    if matches!(summary.action, Action::Withdraw { .. })
        && let Some(mut layout) = Layout::new(&summary.action, &summary.kind, false)
    {
        // The values are IDs. A warning names these releases.
        layout.first.retain(|field| field.name != "versions");
        let description = Description {
            wording: Wording {
                ui,
                form: layout.form,
            },
            values: &proposal.values,
        };
        facts = details(description, &layout.first);
    }

    if let Action::Use { reference } = &summary.action
        && let Some(shown) = ui.show_if_stored(reference)
    {
        let entry = shown.entry;
        let licence = match &entry.licence {
            Some(licence) => Some(labels::licence(ui.language, licence.as_untrusted())),
            None => labels::missing_licence(ui.language, &entry),
        };
        facts.push(Detail::new(ui.say(msg!("label-licence")), licence));
        if entry.kind == Kind::Asset && entry.version.is_none() && preview.version_in_use.is_none()
        {
            facts.push(version_fact(ui, None));
        }
    }
    if let Some(version) = &preview.version_in_use {
        facts.push(Detail::new(
            ui.say(msg!("edit-version-in-use")),
            [version.clone()],
        ));
    }
    if let Some(contact) = &preview.profile_contact {
        facts.push(Detail::contact(
            ui.say(msg!("edit-profile-contact")),
            contact,
        ));
    }
    facts
}

/// Names an asset's licence and version, also if they are missing or have not changed.
fn release_facts(ui: &Ui<'_>, change: &EntryChange) -> Vec<Detail> {
    if change.planned.kind == Kind::Release {
        return vec![version_fact(ui, change.planned.version.clone())];
    }
    if !plan::is_own_asset(&change.planned) {
        return Vec::new();
    }
    let licence = match &change.planned.licence {
        Some(licence) => labels::licence(ui.language, licence),
        None => ui.say(msg!("edit-without-licence")),
    };
    vec![
        Detail::new(ui.say(msg!("label-licence")), [licence]),
        version_fact(ui, change.planned.version.clone()),
    ]
}

fn version_fact(ui: &Ui<'_>, version: Option<String>) -> Detail {
    let version = version.unwrap_or_else(|| ui.say(msg!("edit-without-version")));
    Detail::new(ui.say(msg!("adopt-version")), [terminal::line(&version)])
}

fn describe_change(ui: &Ui<'_>, proposal: &Proposal, change: &EntryChange) -> Change {
    let action = &proposal.summary.action;
    let is_use = matches!(action, Action::Use { .. }) && change.planned.kind == Kind::Adoption;
    let form = if is_use && form::is_reuse(ui, action) {
        REUSE
    } else {
        &change.planned.kind
    };
    let wording = Wording { ui, form };
    let [before, after] =
        [&change.values_before, &change.values_after].map(|values| Description { wording, values });
    let fields = change
        .planned
        .kind
        .known()
        .map(public_fields)
        .unwrap_or_default();

    let titled_values = match change.planned.op {
        Operation::Add | Operation::Change => after.values,
        Operation::Withdraw => before.values,
    };
    let kind = capitalize(&kreisnetz_wording::plan::sort(ui.language, &change.planned));
    let title = entry_title(ui, titled_values)
        .unwrap_or_else(|| wording::proposal_title(ui, &proposal.summary));

    let differences = if change.planned.op == Operation::Change {
        fields
            .iter()
            .filter_map(|field| before.difference(&after, field))
            .collect()
    } else {
        Vec::new()
    };

    let heading = match change.planned.op {
        // The page's own heading already names what is used.
        _ if is_use => msg!("edit-change-use"),
        Operation::Add => msg!("edit-change-add", kind, title),
        Operation::Change => msg!("edit-change-change", kind, title),
        Operation::Withdraw => msg!("edit-change-withdraw", kind, title),
    };

    let has_card = change.planned.op != Operation::Withdraw;
    Change {
        heading: ui.say(heading),
        release: release_facts(ui, change),
        differences,
        files: files(ui, proposal, change),
        pictures: pictures(ui, proposal, change),
        other_values: other_values(ui, change, &fields),
        words: plan::new_words(&change.planned)
            .unwrap_or_default()
            .split_whitespace()
            .map(terminal::line)
            .collect(),
        card: has_card.then(|| card(after, kind, &fields)),
        is_new: change.planned.op == Operation::Add,
    }
}

/// Returns the lines of the plan that are about none of the form's `fields`.
fn other_values(ui: &Ui<'_>, change: &EntryChange, fields: &[Field]) -> Vec<String> {
    let mut values = plan::values(ui.language, &change.planned);
    values.retain(|value| {
        let name = kreisnetz_authoring::editing::field_of(&value.path);
        // The reason of a withdrawal is an input of its form.
        change.planned.reason.is_none() && fields.iter().all(|field| field.name != name)
    });
    values.into_iter().map(|value| value.text).collect()
}

fn entry_title(ui: &Ui<'_>, values: &Values) -> Option<String> {
    let own = values
        .get("title.de")
        .or_else(|| values.get("product.name"));
    own.map(|title| terminal::line(title))
        .or_else(|| references::describe(ui, values.get("about")?))
}

fn card(description: Description<'_>, kind: String, fields: &[Field]) -> Card {
    let text = |name: &str| description.values.get(name).map_or("", String::as_str);
    let rendered = |name: &str| rich_text::field(&typed::to_markdown(text(name)));
    let mut rest = description.values.clone();
    let mut texts = Vec::new();
    for field in fields.iter().filter(|field| field.name != "description") {
        let name = format!("{}.de", field.name);
        if matches!(field.shape, Shape::LangText { .. }) && rest.remove(&name).is_some() {
            texts.push((
                description.wording.label(field.name, field),
                rendered(&name),
            ));
        }
    }
    rest.retain(|name, value| match name.as_str() {
        "title.de" | "summary.de" => false,
        // These stand above the card.
        "licence" | "version" => description.wording.form != Kind::Asset.name(),
        // The targets of links are signed too, so they must be readable.
        "description.de" => value.contains("]("),
        _ => true,
    });
    let rest = Description {
        wording: description.wording,
        values: &rest,
    };

    Card {
        kicker: format!("{kind} · {}", description.wording.ui.own_name()),
        title: terminal::line(text("title.de")),
        summary: terminal::line(text("summary.de")),
        description: rendered("description.de"),
        texts,
        facts: details(rest, fields),
    }
}

/// Returns the uploaded pictures with their URLs.
fn pictures(ui: &Ui<'_>, proposal: &Proposal, change: &EntryChange) -> Vec<Link> {
    let uploads = proposal.files.iter().filter(|known| {
        known.is_upload
            && crate::pictures::has_picture_extension(&known.path)
            && change.files.iter().any(|file| file.path == known.path)
    });
    let links = uploads.map(|upload| {
        let path = format!(
            "/edit/proposals/{}/pictures/{}",
            proposal.summary.id, upload.path
        );
        Link::new(
            terminal::line(&upload.path),
            ui.path_below_base(&encode_segments(&path)),
        )
    });
    links.collect()
}

fn files(ui: &Ui<'_>, proposal: &Proposal, change: &EntryChange) -> Vec<Link> {
    let links = change.files.iter().map(|file| {
        let mut uploads = proposal.files.iter().filter(|known| known.is_upload);
        let href = if uploads.any(|upload| upload.path == file.path) {
            let path = format!("{}/files/{}", proposal.summary.id, file.path);
            ui.path_below_base(&format!("/edit/proposals/{}", encode_segments(&path)))
        } else {
            String::new()
        };
        let size = Value::size(file.size_bytes);
        let note = match file.op {
            Operation::Add => msg!("edit-file-add", value = size),
            Operation::Change => msg!("edit-file-change", value = size),
            Operation::Withdraw => msg!("edit-file-withdraw", value = size),
        };
        Link::new(terminal::line(&file.path), href).note(ui.say(note))
    });
    links.collect()
}
