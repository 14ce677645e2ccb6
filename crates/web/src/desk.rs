//! The interface between the forms below `/edit/` and the node, which stores and signs proposals.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{Moment, Operation, Problem, Publisher, TableImportData, Warning};
use kreisnetz_entries::entry::Entry;
use serde::{Deserialize, Serialize};

/// Raw form values by input name. Untrusted.
///
/// A name is a draft key as in [`Problem::key`], such as `title.de` or `costs[0].eur`. Stored
/// values are trimmed, use `\n` for line breaks and are never empty.
pub type Values = BTreeMap<String, String>;

/// Returns the top-level field of an input name: `costs` for `costs[0].eur`. Changes are merged by
/// field.
#[must_use]
pub fn field_of(name: &str) -> &str {
    name.split(['.', '[']).next().unwrap_or(name)
}

/// Stores, plans and signs proposals on behalf of one user. Every method checks the user's role
/// and fails with `permission_denied`. Methods may block.
pub trait Desk {
    fn user(&self) -> &User;
    /// Returns an unsaved proposal with a fresh id and the values of the published entry, if any.
    fn start(&self, action: &Action) -> Result<Proposal, Failure>;
    /// Returns a proposal, merged with the current version of its entry.
    fn load(&self, id: &str) -> Result<Proposal, Failure>;
    /// Stores a form durably without validating it, together with the request's uploads. Creates
    /// the proposal if `edit.id` is unknown. A change sets the state to [`State::InProgress`].
    fn save(&self, edit: &Edit) -> Result<Proposal, Failure>;
    /// Validates a proposal and computes its effect. Invalid input is not a failure.
    fn preview(&self, id: &str) -> Result<Preview, Failure>;
    /// Hands a valid proposal to the approvers.
    fn submit(&self, id: &str) -> Result<(), Failure>;
    /// Signs the proposal and deletes it. Fails with `expectation_failed` unless `digest` is still
    /// its [`Preview::digest`]. Returns the references (`county/slug`) of the changed entries.
    fn approve(&self, id: &str, digest: &str) -> Result<Vec<String>, Failure>;
    /// Returns a proposal to its author.
    fn send_back(&self, id: &str, comment: &str) -> Result<(), Failure>;
    /// Deletes a proposal. Allowed for its author and for approvers.
    fn discard(&self, id: &str) -> Result<(), Failure>;
    /// Lists all proposals, last changed first.
    fn list(&self) -> Result<Vec<Summary>, Failure>;
    /// Returns the latest 200 records of the log, newest first. Allowed for approvers.
    fn log(&self) -> Result<Vec<LogRecord>, Failure>;
    /// Returns the words of the county's saved searches.
    fn searches(&self) -> Result<Vec<String>, Failure>;
    /// Adds or removes a saved search. Needs no approval, since nothing is published.
    fn set_search(&self, words: &str, is_saved: bool) -> Result<(), Failure>;
}

/// The owner's name in proposals and in the log.
pub const OWNER: &str = "kreisnetz web --edit";

/// A signed-in editor or approver.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct User {
    /// The login name.
    pub name: String,
    pub is_approver: bool,
    /// Whether the user is barred from approving proposals that they changed.
    pub four_eyes: bool,
}

/// The purpose of a proposal. Each variant lists the values that it reads.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case", tag = "type")]
pub enum Action {
    /// Creates an entry from its draft fields. The slug is derived from the title.
    New { kind: String },
    /// Changes or releases one of our entries. Reads its draft fields.
    Change { slug: String },
    /// Creates or changes our adoption of `county/slug`. Reads the draft fields of an adoption,
    /// and the checkboxes `update` (the offered version is in use) and `despite_recall`. The node
    /// sets `about`, `confirmed_on` and a missing date of the current stage.
    Use { reference: String },
    /// Confirms that one of our entries is still correct.
    Confirm { slug: String },
    /// Reads `reason` and `versions` (separated by commas; empty for all).
    Recall { slug: String },
    /// Reads `all_clear` and `versions`.
    AllClear { slug: String },
    /// Reads `reason`, a term of `WITHDRAW_REASON`.
    Withdraw { slug: String },
    /// Reads `county`, `check_digits` and `method[N]`, terms of `VOUCH_METHOD`.
    Vouch,
    /// Imports the uploaded inventory whose name is the value `table`.
    Table,
}

#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum State {
    #[default]
    InProgress,
    Submitted,
    Returned,
}

/// A proposal as listed.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Summary {
    /// 16 hexadecimal digits.
    pub id: String,
    pub action: Action,
    /// Kind of the affected entry. Empty for a table.
    pub kind: String,
    /// Title of the affected entry, or the name of the product, county or table. Untrusted.
    pub title: String,
    /// Login names of everybody who changed the proposal. The first one is its author.
    pub editors: Vec<String>,
    pub state: State,
    pub changed: Moment,
    /// The comment with which the proposal was last returned.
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
    /// Whether the proposal is stored.
    pub is_saved: bool,
    /// Slug of the entry, if it is already published.
    pub slug: Option<String>,
    pub values: Values,
    /// Fingerprint of `values` and `conflicts`. The form posts it back as [`Edit::seen`].
    pub seen: String,
    /// Files that the values can name: uploads, and the files of the published entry.
    pub files: Vec<ProposalFile>,
    /// Fields that two people changed differently. `values` has one version, and the conflict has
    /// the other. Saving a form that showed the conflict resolves it.
    pub conflicts: Vec<Conflict>,
}

#[derive(Clone, Debug, Eq, PartialEq)]
pub struct ProposalFile {
    pub path: String,
    pub size_bytes: u64,
    /// Uploads can be downloaded from `/edit/proposals/ID/files/PATH`, which the node serves.
    pub is_upload: bool,
}

#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Conflict {
    pub field: String,
    /// The other version of the field. Empty if the field was cleared.
    pub theirs: Values,
}

/// A posted form.
#[derive(Clone, Debug)]
pub struct Edit {
    pub id: String,
    /// Ignored if the proposal exists.
    pub action: Action,
    /// [`Proposal::seen`] at the time the form was rendered.
    pub seen: String,
    /// The top-level fields that the form has inputs for. Other fields keep their values.
    pub fields: BTreeSet<String>,
    /// An upload is kept only while a value `files[N].path` or `table` equals its name.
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
    /// Name of the file input.
    pub input: String,
    /// A safe file name without folders. It replaces a published file of that name, or the user's
    /// own earlier upload.
    pub name: String,
    /// The original name, if another upload already had it.
    pub renamed_from: Option<String>,
    /// The reason if the file was not stored. The other fields are unaffected.
    pub refusal: Option<Failure>,
}

/// The effect of a proposal.
#[derive(Clone, Debug, Default)]
pub struct Preview {
    /// Errors and warnings. [`Problem::key`] is an input name or a prefix of one.
    pub problems: Vec<Problem>,
    /// An error that is not a [`Problem`], with the input that caused it, if known.
    pub failure: Option<(Option<String>, Failure)>,
    pub warnings: Vec<Warning>,
    /// Empty if the proposal changes nothing.
    pub changes: Vec<EntryChange>,
    /// The version that is recorded as in use. It is not published.
    pub version_in_use: Option<String>,
    /// Members that would lose their membership.
    pub lapsing: Vec<Publisher>,
    /// The outcome for each row of a table.
    pub table: Option<TableImportData>,
    /// Identifies the changes. `None` if there are errors, conflicts or no changes.
    pub digest: Option<String>,
    /// Whether this user may approve the proposal, once it has a digest.
    pub may_approve: bool,
}

/// The change to one entry.
#[derive(Clone, Debug)]
pub struct EntryChange {
    pub op: Operation,
    /// `county/slug`.
    pub reference: String,
    pub kind: String,
    pub before: Option<Entry>,
    /// The entry to be signed. `None` for a withdrawal.
    pub after: Option<Entry>,
    /// `before` and `after` as form values, with references spelled `county/slug`.
    pub values_before: Values,
    pub values_after: Values,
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
    /// Written before signing.
    Approved,
    /// Signing failed after [`Approved`](Self::Approved).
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
    /// References of the changed entries, for an approval.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub entries: Vec<String>,
    /// The approved [`Preview::digest`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub digest: Option<String>,
}

/// Why the node rejected a request below `/edit/`.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Rejection {
    /// The web server did not identify exactly one user.
    Login,
    /// The user is neither an editor nor an approver.
    Role,
    /// The owner's link was already used or has expired, or the session has ended.
    Link,
    /// The host name is not configured.
    Host,
    /// The request may be cross-site.
    Origin,
    /// The body is not a form or is incomplete.
    Body,
    /// The text fields exceed the size limit.
    Size,
    /// The method is not allowed for this path.
    Method,
}
