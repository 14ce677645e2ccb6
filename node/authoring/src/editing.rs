//! The interface between the forms below `/edit/` and the node, which stores and signs proposals.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::ContactInfo;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::{Moment, Operation, Problem, Warning};
use serde::{Deserialize, Serialize};

/// Number of days after its last saving at which a proposal is deleted.
pub const LIFETIME_DAYS: i64 = 30;

/// The untrusted values of a form, keyed by input name, such as `costs[0].eur`.
///
/// Stored values are trimmed and never empty.
pub type Values = BTreeMap<String, String>;

/// The values that each upload has put into its form, by the name of the file.
pub type Suggestions = BTreeMap<String, Values>;

/// The input in the row of a file by which its author allows what is probably private in it.
pub const ALLOW: &str = "allow";

/// Returns the name of the [`ALLOW`] input for the file `path`, if `values` list it.
pub fn allow_input(values: &Values, path: &str) -> Option<String> {
    values.iter().find_map(|(name, value)| {
        let row = name.strip_suffix(".path")?;
        (field_of(row) == "files" && value == path).then(|| format!("{row}.{ALLOW}"))
    })
}

/// Returns the top-level field that an input belongs to, such as `costs` for `costs[0].eur`.
pub fn field_of(name: &str) -> &str {
    name.split(['.', '[']).next().unwrap_or(name)
}

/// Stores, validates and signs proposed changes on behalf of one user.
///
/// Every method fails with `permission_denied` if the user's role does not allow it. Methods may
/// block.
pub trait ProposalService {
    fn user(&self) -> &User;
    /// Creates an unsaved proposal, prefilled from the published entry if there is one.
    fn start(&self, action: &Action) -> Result<Proposal, Failure>;
    /// Returns a proposal to its author or to an approver.
    fn load(&self, id: &str) -> Result<Proposal, Failure>;
    /// Whether the proposal `id` was recently signed or discarded.
    fn was_closed(&self, id: &str) -> Result<bool, Failure>;
    /// Durably stores a posted form and its uploads as a proposal, without validating them. An
    /// unknown `edit.id` creates a new proposal. Only the author may change an existing one.
    ///
    /// Fails with `usage` if `edit.action` or `edit.kind` differs from the proposal's.
    fn save(&self, edit: &Edit) -> Result<Proposal, Failure>;

    /// Suggests the values of a new asset from the file `name`, which came with this request.
    fn suggest(&self, name: &str) -> Values;

    /// Validates a proposal and returns its problems and changes. Invalid input is reported in the
    /// preview, not as an error.
    fn preview(&self, id: &str) -> Result<Preview, Failure>;
    /// Signs and publishes a proposal, and then deletes it. Returns the changed entries as
    /// `county/slug`. A repeated call returns the same and publishes nothing.
    ///
    /// Fails with `expectation_failed` if `digest` differs from the current [`Preview::digest`].
    fn approve(&self, id: &str, digest: &str) -> Result<Vec<String>, Failure>;
    /// Deletes a proposal. Allowed for its author and for approvers.
    fn discard(&self, id: &str) -> Result<(), Failure>;
    /// Lists the user's own proposals, or all for an approver, last changed first.
    fn list(&self) -> Result<Vec<Summary>, Failure>;
    /// Lists the recent decisions about the user's own proposals, the last one first.
    fn decisions(&self) -> Result<Vec<Decision>, Failure>;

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

impl User {
    /// Whether this user wrote `proposal`. The case of login names is ignored.
    pub fn is_author_of(&self, proposal: &Summary) -> bool {
        self.name.to_lowercase() == proposal.author.to_lowercase()
    }

    /// Also ignores the domain, because `Muster`, `KREIS\muster` and `muster@kreis.example` can be one
    /// person. They can also be three, so this is only a reason to refuse, and never grants access.
    pub(crate) fn may_be_author_of(&self, proposal: &Summary) -> bool {
        let account = |name: &str| {
            let name = name.rsplit('\\').next().unwrap_or(name);
            name.split('@').next().unwrap_or(name).to_lowercase()
        };
        account(&self.name) == account(&proposal.author)
    }

    pub(crate) fn may_see(&self, proposal: &Summary) -> bool {
        self.is_approver || self.is_author_of(proposal)
    }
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
    /// The node sets `about` itself. It also fills in the date of the current
    /// stage if the form omits it.
    Use { reference: String },
    /// Recalls versions of one of our entries. The form fields are `reason` and `versions`
    /// (comma-separated, or empty for all).
    Recall { slug: String },
    /// Lifts a recall. The form fields are `all_clear` and `versions`.
    AllClear { slug: String },
    /// Withdraws one of our entries. The only form field is `reason`. It must be a term of
    /// `WITHDRAW_REASON`.
    Withdraw { slug: String },
}

/// The summary of a proposal that is shown in lists.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Summary {
    /// The proposal's id, as 16 hexadecimal digits.
    pub id: String,
    pub action: Action,
    /// Kind of the affected entry.
    pub kind: String,
    /// The proposal's title. Untrusted.
    pub title: String,
    /// Login name of the only user who may change the proposal.
    pub author: String,
    pub changed: Moment,
    /// Whether it was written in the form for a new version.
    #[serde(default)]
    pub is_release: bool,
}

/// What has become of a proposal.
#[derive(Clone, Debug)]
pub struct Decision {
    pub id: String,
    pub at: Moment,
    /// Login name of the user who has decided.
    pub user: String,
    /// The entries that were published, as `county/slug`. `None` if it was discarded.
    pub published: Option<Vec<String>>,
    /// `None` in the log of an earlier version.
    pub action: Option<Action>,
}

#[derive(Clone, Debug)]
pub struct Proposal {
    pub summary: Summary,
    pub is_saved: bool,
    /// Slug of the entry, if it is already published.
    pub slug: Option<String>,
    pub values: Values,
    pub suggested: Suggestions,
    /// Identifies the current version of the entry that the form replaces. Empty if there is none.
    pub base: String,
    /// Whether the form was filled in for another version of the entry. It cannot be signed until
    /// its author has posted it again, because it could revert a change that they have not seen.
    pub is_outdated: bool,
    /// The proposal's files, both newly uploaded and already published.
    pub files: Vec<ProposalFile>,
}

#[derive(Clone, Debug, Eq, PartialEq)]
pub struct ProposalFile {
    pub path: String,
    pub size_bytes: u64,
    pub is_upload: bool,
}

/// A posted form.
#[derive(Clone, Debug)]
pub struct Edit {
    pub id: String,
    pub action: Action,
    /// The [`Summary::kind`] that the form was rendered for.
    pub kind: String,
    /// The [`Proposal::base`] when the form was rendered.
    pub base: String,
    /// The top-level fields that the form contains. Other fields keep their values.
    pub fields: BTreeSet<String>,
    /// The posted form values. Uploaded files that they do not reference are deleted.
    pub values: Values,
    pub suggested: Suggestions,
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
    /// that is already published or that was uploaded earlier.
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
    /// The contact in our profile, if it will be shown with one of the changed entries.
    pub profile_contact: Option<ContactInfo>,
    /// The email addresses and phone numbers in the new and changed entries, but not in their files.
    pub contact_details: Vec<String>,
    /// A hash of the changes. `None` if there is nothing valid to publish.
    pub digest: Option<String>,
    /// Whether this user has the right to approve the proposal.
    pub may_approve: bool,
}

#[derive(Clone, Debug)]
pub struct EntryChange {
    /// The change as every preview gets it. The other fields arrange it like the form.
    pub planned: kreisnetz_api::Change,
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
