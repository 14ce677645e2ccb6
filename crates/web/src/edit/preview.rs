//! The preview of a proposal, and the decisions that are taken on it.

use askama::Template;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{args, instant, size};
use kreisnetz_api::{Operation, ProblemLevel, terminal};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::Field;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_present::wording::labels;
use kreisnetz_present::wording::text::{capitalize, join_nonempty};

use super::description::{Description, Difference};
use super::editor::{Editor, Outcome};
use super::layout::Layout;
use super::wording::{self, Wording};
use super::{form, input, references};
use crate::links::{Link, encode_segments};
use crate::rich_text::{self, Token};
use crate::table::Detail;
use crate::ui::{Ui, full_name};
use kreisnetz_authoring::desk::{
    Action, EntryChange, Preview, Proposal, State, Submission, Values,
};
use kreisnetz_authoring::form_values::public_fields;

/// Number of entries on one page of a preview.
const PAGE_ITEMS: usize = 50;
/// Maximum number of entries that the confirmation page links to after an approval.
const LINKED_MAX: usize = 3;

#[derive(Template)]
#[template(path = "edit/preview.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    user: String,
    task: String,
    title: String,
    /// The proposal's authors, its state, and when it was last changed.
    meta: Vec<String>,
    /// An introductory sentence that tells this user what to do next.
    lead: String,
    errors: Vec<String>,
    warnings: Vec<String>,
    comment: Option<String>,
    subject: Option<Link>,
    /// Additional details of the proposal.
    facts: Vec<Detail>,
    changes: Vec<Change>,
    /// The sentence that names the public addresses of the new entries.
    addresses: Option<String>,
    /// Text that shows the current page number, if the preview has several pages.
    position: Option<String>,
    /// Links to the previous and the next page.
    neighbours: Vec<Link>,
    target: String,
    /// The proposal's digest, if this user can approve it now.
    digest: Option<String>,
    approve: String,
    may_submit: bool,
    may_return: bool,
    may_discard: bool,
    /// The comment that the user typed, kept after a failed attempt.
    typed_comment: String,
    form: Option<String>,
    /// The URL of the input that declines the words.
    decline: String,
}

struct Change {
    heading: String,
    differences: Vec<Difference>,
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
    facts: Vec<Detail>,
}

/// A failed action on a proposal, such as an approval.
pub(super) struct Refusal<'a> {
    status: u16,
    text: String,
    comment: &'a str,
}

pub(super) fn decide(editor: &Editor<'_>, id: &str, form: &Submission) -> Result<Outcome, Failure> {
    let ui = editor.ui;
    let desk = editor.desk;
    let operation = input::text(form, "_op");
    let comment = input::text(form, "comment").trim();
    let refuse = |status, text| {
        let refusal = Refusal {
            status,
            text,
            comment,
        };
        page(editor, id, Some(refusal))
    };

    let confirm = |done: &str| confirmation_href(ui, done, &[]);
    let confirmation = match operation {
        "approve" => approve(editor, id, input::text(form, "digest")),
        "submit" => desk.submit(id).map(|()| confirm("submitted")),
        "return" if comment.is_empty() => return refuse(422, ui.say("edit-comment-missing")),
        "return" => desk.send_back(id, comment).map(|()| confirm("returned")),
        "discard" => desk.discard(id).map(|()| confirm("discarded")),
        _ => return Err(Failure::new(ErrorCode::Usage)),
    };

    match confirmation {
        Ok(href) => Ok(Outcome::SeeOther(href)),
        Err(failure) if failure.code() == ErrorCode::ExpectationFailed => {
            refuse(409, ui.say("edit-changed-meanwhile"))
        }
        Err(failure) => refuse(failure.http_status(), wording::failure(ui, &failure)),
    }
}

/// Publishes a proposal. Returns the URL of the page that confirms it.
fn approve(editor: &Editor<'_>, id: &str, digest: &str) -> Result<String, Failure> {
    let done = match editor.desk.load(id).map(|proposal| proposal.summary.action) {
        Ok(Action::New { .. }) => "created",
        Ok(Action::Change { .. }) if editor.is_short() => "released",
        Ok(Action::Use { .. }) => "reported",
        Ok(Action::Recall { .. }) => "recalled",
        Ok(Action::Withdraw { .. }) => "withdrawn",
        _ => "published",
    };
    let entries = editor.desk.approve(id, digest)?;
    Ok(confirmation_href(editor.ui, done, &entries))
}

/// Returns the URL of the page that confirms the decision `done`, which has published `entries`.
pub(super) fn confirmation_href(ui: &Ui<'_>, done: &str, entries: &[String]) -> String {
    // The first use also publishes the county's profile.
    let shown: Vec<_> = entries
        .iter()
        .filter(|entry| entries.len() == 1 || !entry.ends_with("/county"))
        .collect();
    if let [entry] = shown[..]
        && matches!(done, "created" | "released" | "reported" | "published")
        && let Ok(response) = ui.show(entry)
        && !matches!(
            response.data.entry.kind.parse(),
            Ok(Kind::Recall | Kind::Vouch)
        )
    {
        let path = format!("/entries/{}", encode_segments(entry));
        return ui.href(&path, [("done", done)]);
    }

    let linked = entries
        .iter()
        .take(LINKED_MAX)
        .map(|entry| ("ref", entry.as_str()));
    ui.href("/edit/", [("done", done)].into_iter().chain(linked))
}

/// Renders the preview of a proposal, or its form if the draft has errors.
pub(super) fn page(
    editor: &Editor<'_>,
    id: &str,
    refusal: Option<Refusal<'_>>,
) -> Result<Outcome, Failure> {
    let ui = editor.ui;
    let user = editor.desk.user();
    let is_short = editor.is_short();
    let proposal = editor.desk.load(id)?;
    let preview = editor.desk.preview(id)?;
    let summary = &proposal.summary;
    let is_submitted = summary.state == State::Submitted;

    let mistakes = form::mistakes(ui, &proposal, &preview);
    let is_invalid = !mistakes.is_empty() || !proposal.conflicts.is_empty();
    let is_lapsed = summary.action == Action::Lapsed;
    if is_invalid && !is_lapsed && !is_submitted && refusal.is_none() {
        return form::page(editor, &proposal, is_short, &mistakes, 200);
    }

    let may_approve = preview.may_approve && preview.digest.is_some();
    let approvable_digest = if may_approve {
        preview.digest.clone()
    } else {
        None
    };
    let lead_key = if is_lapsed {
        "edit-lead-lapsed"
    } else if is_invalid {
        "edit-lead-invalid"
    } else {
        next_step_key(&preview, is_submitted, user.is_approver)
    };
    let lead = ui.say(lead_key);
    let approve_key = match summary.action {
        Action::Withdraw { .. } => "edit-approve-withdraw",
        _ if summary.editors.contains(&user.name) => "edit-approve-own",
        _ => "edit-approve",
    };
    let has_form = !matches!(
        summary.action,
        Action::Confirm { .. } | Action::Undo | Action::Lapsed
    );

    let all_changes = changes_to_describe(&summary.action, &preview);
    let paging = Paging::new(ui, &preview, all_changes.len().div_ceil(PAGE_ITEMS));
    let changes = all_changes
        .into_iter()
        .skip((paging.number - 1) * PAGE_ITEMS)
        .take(PAGE_ITEMS)
        .map(|change| describe_change(ui, &proposal, change));

    let mut errors = Vec::new();
    if let Some(refusal) = &refusal {
        errors.push(refusal.text.clone());
    }
    if paging.is_outdated {
        errors.push(ui.say("edit-changed-while-paging"));
    }
    errors.extend(mistakes.into_iter().map(|mistake| mistake.text));

    let page = Page {
        ui,
        user: editor.user_name(),
        task: wording::title(ui, &summary.action, is_short),
        title: wording::proposal_title(ui, summary),
        meta: vec![
            ui.fill("edit-by", wording::editors(ui, summary)),
            instant(ui.language, summary.changed, ui.now),
            super::overview::state(ui, &summary.state),
        ],
        lead,
        errors,
        warnings: warnings(ui, &proposal, &preview),
        comment: editor.comment(summary),
        subject: editor.subject_link(&summary.action),
        facts: facts(ui, &proposal, &preview),
        addresses: addresses(ui, &preview.changes),
        changes: changes.collect(),
        position: paging.position(ui, preview.changes.len()),
        neighbours: paging.neighbours(ui),
        target: editor.preview_href(id, is_short),
        digest: approvable_digest,
        approve: ui.say(approve_key),
        may_submit: preview.digest.is_some() && !may_approve && !is_submitted,
        may_return: user.is_approver && is_submitted,
        may_discard: user.is_approver || summary.editors.first() == Some(&user.name),
        typed_comment: terminal::block(refusal.as_ref().map_or("", |refusal| refusal.comment)),
        decline: editor.form_href(id, false, &[("at", "searchable")]),
        form: has_form.then(|| editor.form_href(id, is_short, &[])),
    };
    Outcome::html(refusal.map_or(200, |refusal| refusal.status), &page)
}

/// Returns the key of the message that says what happens next with a valid proposal.
fn next_step_key(preview: &Preview, is_submitted: bool, is_approver: bool) -> &'static str {
    if preview.digest.is_none() {
        "edit-lead-unchanged"
    } else if preview.may_approve {
        "edit-lead-approve"
    } else if !is_submitted {
        "edit-lead-submit"
    } else if is_approver {
        "edit-lead-four-eyes"
    } else {
        "edit-lead-waiting"
    }
}

/// Returns the changes that need a description. A confirmation lists its uses.
fn changes_to_describe<'a>(action: &Action, preview: &'a Preview) -> Vec<&'a EntryChange> {
    let lists_uses = matches!(action, Action::Confirm { .. });
    let changes = preview.changes.iter();
    changes
        .filter(|change| !(lists_uses && is_use(change)))
        .collect()
}

fn is_use(change: &EntryChange) -> bool {
    change.kind == Kind::Adoption.name()
}

/// The position in a preview that may have several pages.
struct Paging<'a> {
    /// Number of the current page, starting at 1.
    number: usize,
    pages: usize,
    /// The links between the pages carry the digest, so that all pages show the same state.
    digest: &'a str,
    /// Whether the proposal has changed since the user saw the previous page.
    is_outdated: bool,
}

impl<'a> Paging<'a> {
    fn new(ui: &Ui<'_>, preview: &'a Preview, pages: usize) -> Self {
        let digest = preview.digest.as_deref().unwrap_or_default();
        let is_outdated = ui.parameter("of").is_some_and(|of| of != digest);
        let pages = pages.max(1);
        let wanted: Option<usize> = ui.parameter("page").and_then(|page| page.parse().ok());
        let number = match wanted {
            Some(wanted) if !is_outdated => wanted.clamp(1, pages),
            _ => 1,
        };
        Self {
            number,
            pages,
            digest,
            is_outdated,
        }
    }

    fn position(&self, ui: &Ui<'_>, entries: usize) -> Option<String> {
        if self.pages == 1 {
            return None;
        }
        let args = args!["page" => self.number, "pages" => self.pages, "entries" => entries];
        Some(ui.text("edit-pages", &args))
    }

    fn neighbours(&self, ui: &Ui<'_>) -> Vec<Link> {
        let link = |key: &str, page: usize| {
            let page = page.to_string();
            let href = ui.href(&ui.path, [("page", page.as_str()), ("of", self.digest)]);
            Link::new(ui.say(key), href)
        };

        let mut links = Vec::new();
        if self.number > 1 {
            links.push(link("web-previous", self.number - 1));
        }
        if self.number < self.pages {
            links.push(link("web-next", self.number + 1));
        }
        links
    }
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
        let name = kreisnetz_authoring::desk::field_of(problem.key.as_deref().unwrap_or_default());
        let field = fields.iter().find(|field| field.name == name);
        let label = field.map(|field| Wording { ui, form: kind }.label(name, field));
        warnings.push(join_nonempty(
            [label, Some(wording::problem(ui, problem))],
            ": ",
        ));
    }

    // Ending a use is the right response to a recall, so it needs no warning.
    let is_ended = proposal
        .values
        .get("stage")
        .is_some_and(|stage| stage == Stage::Ended.value());
    for warning in &preview.warnings {
        if !(is_ended && warning.slug == "recalled") {
            warnings.push(wording::warning(ui, warning));
        }
    }

    let lapsing = join_nonempty(preview.lapsing.iter().map(full_name), ", ");
    if !lapsing.is_empty() {
        warnings.push(ui.fill("edit-lapsing", lapsing));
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
    if matches!(summary.action, Action::Withdraw { .. } | Action::Vouch)
        && let Some(layout) = Layout::new(&summary.action, &summary.kind, false)
    {
        let description = Description {
            wording: Wording {
                ui,
                form: layout.form,
            },
            values: &proposal.values,
        };
        facts = details(description, &layout.first);
    }

    let names_versions = |change: &EntryChange| change.values_after.contains_key("versions");
    if matches!(summary.action, Action::Recall { .. })
        && !preview.changes.iter().any(names_versions)
    {
        let all = ui.say("recall-all-versions");
        facts.push(Detail::new(ui.say("edit-affected"), [all]));
    }

    if matches!(summary.action, Action::Confirm { .. }) {
        let uses = preview.changes.iter().filter(|change| is_use(change));
        let titles = uses.filter_map(|change| entry_title(ui, &change.values_after));
        facts.push(Detail::new(ui.say("edit-confirmed-uses"), titles));
    }
    if let Some(version) = &preview.version_in_use {
        facts.push(Detail::new(
            ui.say("edit-version-in-use"),
            [version.clone()],
        ));
    }
    if let Some(contact) = &preview.profile_contact {
        facts.push(Detail::contact(ui.say("edit-profile-contact"), contact));
    }
    facts
}

fn describe_change(ui: &Ui<'_>, proposal: &Proposal, change: &EntryChange) -> Change {
    let wording = Wording {
        ui,
        form: &change.kind,
    };
    let [before, after] =
        [&change.values_before, &change.values_after].map(|values| Description { wording, values });
    let fields = change.kind.parse().map(public_fields).unwrap_or_default();

    let (heading_key, titled_values) = match change.op {
        Operation::Add => ("edit-change-add", after.values),
        Operation::Change => ("edit-change-change", after.values),
        Operation::Withdraw => ("edit-change-withdraw", before.values),
    };
    let kind = capitalize(&labels::kind(ui.language, &change.kind));
    let slug = change.reference.rsplit('/').next().unwrap_or_default();
    let title = labels::vouch_title(ui.language, &change.kind, slug)
        .or_else(|| entry_title(ui, titled_values))
        .unwrap_or_else(|| wording::proposal_title(ui, &proposal.summary));

    let differences = if change.op == Operation::Change {
        fields
            .iter()
            .filter_map(|field| before.difference(&after, field))
            .collect()
    } else {
        Vec::new()
    };

    // The content of a vouch is keys and signatures. The facts of the page state its meaning.
    let has_card = change.op != Operation::Withdraw && change.kind != Kind::Vouch.name();
    Change {
        heading: ui.text(heading_key, &args!["kind" => &kind, "title" => &title]),
        differences,
        files: files(ui, proposal, change),
        pictures: pictures(ui, proposal, change),
        words: change
            .words
            .split_whitespace()
            .map(terminal::line)
            .collect(),
        card: has_card.then(|| card(after, kind, title, &fields)),
        is_new: change.op == Operation::Add,
    }
}

fn addresses(ui: &Ui<'_>, changes: &[EntryChange]) -> Option<String> {
    let changes = changes
        .iter()
        .map(|change| (change.op, &*change.kind, &*change.reference));
    labels::public_addresses(ui.language, changes)
}

fn entry_title(ui: &Ui<'_>, values: &Values) -> Option<String> {
    let own = values
        .get("title.de")
        .or_else(|| values.get("product.name"));
    own.map(|title| terminal::line(title))
        .or_else(|| references::describe(ui, values.get("about")?))
}

fn card(description: Description<'_>, kind: String, title: String, fields: &[Field]) -> Card {
    let text = |name: &str| description.values.get(name).map_or("", String::as_str);
    let mut rest = description.values.clone();
    rest.retain(|name, value| match name.as_str() {
        "title.de" | "summary.de" => false,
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
        title,
        summary: terminal::line(text("summary.de")),
        description: rich_text::field(text("description.de")),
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
        let key = match file.op {
            Operation::Add => "edit-file-add",
            Operation::Change => "edit-file-change",
            Operation::Withdraw => "edit-file-withdraw",
        };
        let note = ui.fill(key, size(ui.language, file.size_bytes));
        Link::new(terminal::line(&file.path), href).note(note)
    });
    links.collect()
}
