//! The interface between the forms below `/edit/` and the node, which stores and signs proposals.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::ContactInfo;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::{Moment, Operation, Problem, Publisher, Warning};
use serde::{Deserialize, Serialize};

/// The untrusted values of a form, keyed by input name, such as `costs[0].eur`.
///
/// Stored values are trimmed and never empty.
pub type Values = BTreeMap<String, String>;

/// Returns the top-level field that an input belongs to, such as `costs` for `costs[0].eur`.
pub fn field_of(name: &str) -> &str {
    name.split(['.', '[']).next().unwrap_or(name)
}

/// Stores, validates and signs proposed changes on behalf of one user.
///
/// Every method fails with `permission_denied` if the user's role does not allow it. Methods may
/// block.
pub trait Desk {
    fn user(&self) -> &User;
    /// Creates an unsaved proposal, prefilled from the published entry if there is one.
    fn start(&self, action: &Action) -> Result<Proposal, Failure>;
    /// Returns a proposal, merged with the current version of its entry.
    fn load(&self, id: &str) -> Result<Proposal, Failure>;
    /// Durably stores a posted form and its uploads as a proposal, without validating them. An
    /// unknown `edit.id` creates a new proposal. Any change sets the state to
    /// [`State::InProgress`].
    ///
    /// Fails with `usage` if `edit.action` or `edit.kind` differs from the proposal's.
    fn save(&self, edit: &Edit) -> Result<Proposal, Failure>;

    /// Suggests the values of a new asset from the file `name`, which came with this request.
    fn suggest(&self, name: &str) -> Values;

    /// Validates a proposal and returns its problems and changes. Invalid input is reported in the
    /// preview, not as an error.
    fn preview(&self, id: &str) -> Result<Preview, Failure>;
    /// Hands a valid proposal to the approvers.
    fn submit(&self, id: &str) -> Result<(), Failure>;
    /// Signs and publishes a proposal, and then deletes it. Returns the changed entries as
    /// `county/slug`.
    ///
    /// Fails with `expectation_failed` if `digest` differs from the current [`Preview::digest`].
    fn approve(&self, id: &str, digest: &str) -> Result<Vec<String>, Failure>;
    /// Sends a proposal back to its author with a comment.
    fn send_back(&self, id: &str, comment: &str) -> Result<(), Failure>;
    /// Deletes a proposal. Allowed for its author and for approvers.
    fn discard(&self, id: &str) -> Result<(), Failure>;
    /// Lists all proposals, last changed first.
    fn list(&self) -> Result<Vec<Summary>, Failure>;
    /// Returns the latest 200 log records, newest first. Only approvers may call this.
    fn log(&self) -> Result<Vec<LogRecord>, Failure>;

    /// Marks a message of the inbox as read, for the whole office.
    fn mark_read(&self, id: &str) -> Result<(), Failure>;
}

/// The user name under which the node's owner appears in proposals and in the log.
pub const OWNER: &str = "kreisnetz web --edit";

/// A signed-in editor or approver.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct User {
    pub name: String,
    pub is_approver: bool,
    /// Whether the user needs a second person to approve their own changes.
    pub four_eyes: bool,
}

/// What a proposal does.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case", tag = "type")]
pub enum Action {
    /// Creates an entry from the form's fields. The slug is derived from the title.
    New { kind: String },
    /// Changes one of our entries, or releases a new version of it.
    Change { slug: String },
    /// Creates or changes our adoption of the entry named by `reference`.
    ///
    /// The form contains the adoption's fields and two checkboxes: `update` (we use the entry's
    /// current version) and `despite_recall`.
    ///
    /// The node sets `about` and `confirmed_on` itself. It also fills in the date of the current
    /// stage if the form omits it.
    Use { reference: String },
    /// Confirms that one of our entries is still correct.
    Confirm { slug: String },
    /// Recalls versions of one of our entries. The form fields are `reason` and `versions`
    /// (comma-separated, or empty for all).
    Recall { slug: String },
    /// Lifts a recall. The form fields are `all_clear` and `versions`.
    AllClear { slug: String },
    /// Withdraws one of our entries. The only form field is `reason`. It must be a term of
    /// `WITHDRAW_REASON`.
    Withdraw { slug: String },
    /// Vouches for another publisher. The form fields are `county` and `check_digits`.
    Vouch,
    /// Reverts the last publication.
    Undo,
    /// An action that only an earlier release had, such as the import of a table. It can only be
    /// discarded.
    #[serde(other)]
    Lapsed,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum State {
    #[default]
    InProgress,
    Submitted,
    Returned,
    /// The proposal is being signed.
    Approved,
}

/// The summary of a proposal that is shown in lists.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Summary {
    /// The proposal's id, as 16 hexadecimal digits.
    pub id: String,
    pub action: Action,
    /// Kind of the affected entry. Empty if the proposal concerns no single entry.
    pub kind: String,
    /// The proposal's title. Untrusted.
    pub title: String,
    /// Login names of everybody who changed the proposal. The first one is its author.
    pub editors: Vec<String>,
    pub state: State,
    pub changed: Moment,
    /// The approver's latest comment, if the proposal was sent back.
    pub comment: Option<Comment>,
}

#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Comment {
    pub user: String,
    pub text: String,
}

#[derive(Clone, Debug)]
pub struct Proposal {
    pub summary: Summary,
    pub is_saved: bool,
    /// Whether somebody published or discarded the proposal while the saved form was open.
    pub was_closed: bool,
    /// Slug of the entry, if it is already published.
    pub slug: Option<String>,
    pub values: Values,
    /// A fingerprint of the proposal's content, used to detect concurrent edits. The form posts it
    /// back as [`Edit::seen`].
    pub seen: String,
    /// The proposal's files, both newly uploaded and already published.
    pub files: Vec<ProposalFile>,
    /// Fields for which two people made conflicting edits. A conflict is resolved once a user has
    /// seen it and saved the form.
    pub conflicts: Vec<Conflict>,
}

#[derive(Clone, Debug, Eq, PartialEq)]
pub struct ProposalFile {
    pub path: String,
    pub size_bytes: u64,
    pub is_upload: bool,
}

#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Conflict {
    pub field: String,
    /// The values that the other editor entered for the field. Empty if they cleared the field.
    pub theirs: Values,
}

/// A posted form.
#[derive(Clone, Debug)]
pub struct Edit {
    pub id: String,
    pub action: Action,
    /// The [`Summary::kind`] that the form was rendered for.
    pub kind: String,
    /// The proposal's fingerprint ([`Proposal::seen`]) when the form was rendered. Used to detect
    /// concurrent edits.
    pub seen: String,
    /// The top-level fields that the form contains. Other fields keep their values.
    pub fields: BTreeSet<String>,
    /// The posted form values. Uploaded files that they do not reference are deleted.
    pub values: Values,
}

/// The body of a POST.
#[derive(Clone, Debug, Default)]
pub struct Submission {
    /// The text fields, as sent.
    pub fields: Vec<(String, String)>,
    /// The files, which the node has written to disk. Empty file inputs are left out.
    pub uploads: Vec<Upload>,
}

#[derive(Clone, Debug)]
pub struct Upload {
    /// Name of the form's `<input type="file">` element.
    pub input: String,
    /// Sanitised file name, without a directory part. The upload replaces a file of the same name
    /// that is already published or that the same user uploaded earlier.
    pub name: String,
    /// The file's original name, if it was renamed to avoid a name collision.
    pub renamed_from: Option<String>,
    /// Why the file was rejected, or `None` if it was stored.
    pub refusal: Option<Failure>,
}

/// The result of validating a proposal, and the changes that it would publish.
#[derive(Clone, Debug, Default)]
pub struct Preview {
    /// Validation errors and warnings. [`Problem::key`] is an input name or a prefix of one.
    pub problems: Vec<Problem>,
    /// An error other than a validation error, with the name of the form input that caused it, if
    /// known.
    pub failure: Option<(Option<String>, Failure)>,
    pub warnings: Vec<Warning>,
    /// The changes to entries. Empty if the proposal changes nothing.
    pub changes: Vec<EntryChange>,
    /// The version of the adopted software. It is recorded locally and not published.
    pub version_in_use: Option<String>,
    /// Members that would lose their membership.
    pub lapsing: Vec<Publisher>,
    /// The contact in our profile, if it will be shown with one of the changed entries.
    pub profile_contact: Option<ContactInfo>,
    /// A hash of the changes. `None` if there is nothing valid to publish.
    pub digest: Option<String>,
    /// Whether this user has the right to approve the proposal.
    pub may_approve: bool,
}

#[derive(Clone, Debug)]
pub struct EntryChange {
    pub op: Operation,
    /// The entry's reference, as `county/slug`.
    pub reference: String,
    pub kind: String,
    pub values_before: Values,
    pub values_after: Values,
    /// The words that become searchable, between spaces. Empty if they stay as they are.
    pub words: String,
    /// Added, changed and removed files.
    pub files: Vec<FileChange>,
}

#[derive(Clone, Debug, Eq, PartialEq)]
pub struct FileChange {
    pub op: Operation,
    pub path: String,
    pub size_bytes: u64,
}

#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum LogEvent {
    Submitted,
    Returned,
    /// The proposal was approved. This event is logged before the proposal is signed.
    Approved,
    /// The proposal was approved, but signing it failed.
    Failed,
    Discarded,
    /// The node deleted the proposal, because its entry was erased or blocked.
    Erased,
}

/// One line of the local log.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct LogRecord {
    pub at: Moment,
    pub user: String,
    pub event: LogEvent,
    pub proposal: Summary,
    /// References of the changed entries. Only set if the event is an approval.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub entries: Vec<String>,
    /// The [`Preview::digest`] of the proposal that was approved.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub digest: Option<String>,
}

/// Why the node rejected a request below `/edit/`.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Rejection {
    /// The web server passed no user name, an invalid one, or more than one.
    Login,
    /// The user is neither an editor nor an approver. The fields are from `Remote-User` and `Remote-Groups`.
    Role { name: String, groups: Vec<String> },
    /// The name has no role, and `Remote-Groups` is ignored: it is repeated or not UTF-8.
    Groups,
    /// The sign-in link or the session is no longer valid.
    Link,
    /// The host name is not configured.
    Host,
    /// The request could not be verified as same-origin.
    Origin,
    /// The body is not a form or is incomplete.
    Body,
    /// The text fields exceed the size limit.
    Size,
    /// The method is not allowed for this path.
    Method,
}
