//! Releases, their recalls, and the warnings about them.

use kreisnetz_entries::reference::EntryName;
use kreisnetz_entries::release::{State, precedes};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::i18n::{Label, Message, msg};
use crate::{Day, UntrustedText};

/// How a release is named. The default stands for an unknown one.
#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct ReleaseLabel {
    /// 16 hex digits; `null` for an entry without releases.
    pub release_id: Option<String>,
    pub version: Option<UntrustedText>,
    pub released: Option<Day>,
    /// Its place in the order of publication. Omitted unless another release has the same name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub number: Option<u64>,
    /// Whether another release has the same number too, so that only the IDs differ. Omitted if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub needs_id: bool,
}

impl ReleaseLabel {
    /// Returns the version, if that tells this release from all others.
    pub fn unique_version(&self) -> Option<&UntrustedText> {
        if self.number.is_some() {
            return None;
        }
        self.version.as_ref()
    }

    /// Returns what selects this release after `@`. It may be foreign text.
    pub fn pin(&self) -> &str {
        let version = self.unique_version().map(UntrustedText::as_untrusted);
        version
            .or(self.release_id.as_deref())
            .unwrap_or(UNKNOWN_VERSION)
    }

    pub const fn is_known(&self) -> bool {
        self.release_id.is_some() || self.version.is_some()
    }

    /// Returns `stem` with the version or the date, as the name of a folder. It has none of a version's
    /// characters that a path or a shell would interpret.
    pub fn folder_name(&self, stem: &str) -> String {
        let mut parts = vec![stem.to_owned()];
        if let Some(version) = &self.version {
            let is_special = |c: char| !c.is_ascii_alphanumeric() && c != '.';
            parts.push(version.as_untrusted().replace(is_special, "-"));
        } else if let Some(day) = self.released {
            parts.push(day.to_string());
        }
        parts.extend(self.number.map(|number| number.to_string()));
        parts.join("-")
    }

    /// Names the release inside a sentence.
    pub fn name(&self) -> Message {
        let name = match (&self.version, self.released, &self.release_id) {
            (Some(version), ..) => msg!("recall-versions", count = 1_usize, versions = version),
            (None, Some(day), _) => msg!("recall-dated", day),
            (None, None, Some(_)) => msg!("recall-unlisted-version"),
            (None, None, None) => msg!("recall-unknown-version"),
        };
        match (self.number, &self.release_id) {
            (_, Some(id)) if self.needs_id => msg!("recall-identified", name, id),
            (Some(number), _) => msg!("recall-numbered", name, number),
            (None, _) => name,
        }
    }
}

/// One line in the list of an asset's releases.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ReleaseInfo {
    #[serde(flatten)]
    pub label: ReleaseLabel,
    /// In Markdown.
    pub notes: Option<UntrustedText>,
    pub state: ReleaseState,
    /// Whether this county has recorded it as the one in use.
    pub is_adopted: bool,
}

impl ReleaseInfo {
    /// Returns the releases that an update from the adopted one to the one with the ID `target` includes.
    /// Like `releases`, they are sorted newest first.
    ///
    /// That leaves out a fix for an old line, and a preview of a later version.
    pub fn since_adopted(releases: &[Self], target: Option<&str>) -> Vec<Self> {
        let adopted = releases.iter().find(|release| release.is_adopted);
        let adopted = adopted.and_then(|release| release.label.release_id.as_deref());
        Self::between(releases, adopted, target)
    }

    /// Like [`Self::since_adopted`], from the release with the ID `own`.
    pub fn between(releases: &[Self], own: Option<&str>, target: Option<&str>) -> Vec<Self> {
        let position = |id: Option<&str>| {
            let id = id?;
            let mut ids = releases
                .iter()
                .map(|release| release.label.release_id.as_deref());
            ids.position(|other| other == Some(id))
        };
        let Some((adopted, target)) = position(own).zip(position(target)) else {
            return Vec::new();
        };

        let version = |index: usize| Some(releases[index].label.version.as_ref()?.as_untrusted());
        let is_before = |one, other| precedes([version(one), version(other)], one > other);
        let included = (0..releases.len()).filter(|&index| {
            if index == target {
                // The version of the adopted release may have been too high by mistake.
                is_before(adopted, target) || target < adopted
            } else {
                is_before(adopted, index) && is_before(index, target)
            }
        });
        included.map(|index| releases[index].clone()).collect()
    }
}

impl RecallInfo {
    /// Whether the reason was written about `release`. A recall also covers releases that are unknown or no
    /// longer listed, but those may have quite another fault.
    pub fn names(&self, release: &ReleaseLabel) -> bool {
        let mut named = self.releases.iter();
        self.releases.is_empty() || named.any(|named| named.release_id == release.release_id)
    }
}

/// A release whose version and whose time of publication disagree on whether it precedes a fix.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct DoubtfulRelease {
    #[serde(flatten)]
    pub label: ReleaseLabel,
    /// Whether the recall covers it, because its version is lower. Otherwise it was published earlier.
    pub is_covered: bool,
}

/// What a change to its catalog does to the offer of an asset.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct OfferChange {
    /// The slug of the asset.
    pub slug: String,
    /// `null` if nothing was on offer.
    pub before: Option<ReleaseLabel>,
    /// `null` if nothing is on offer afterwards.
    pub after: Option<ReleaseLabel>,
}

impl OfferChange {
    pub fn message(&self) -> Message {
        let slug = &self.slug;
        match (&self.before, &self.after) {
            (_, None) => msg!("offer-none", slug),
            (None, Some(after)) => msg!("offer-begins", slug, release = after.name()),
            (Some(before), Some(after)) if before.release_id == after.release_id => {
                msg!("offer-stays", slug, release = after.name())
            }
            (Some(before), Some(after)) => msg!(
                "offer-changes",
                slug,
                release = after.name(),
                before = before.name()
            ),
        }
    }
}

#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Label, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
#[label(label = "show-version-{}")]
pub enum ReleaseState {
    /// The latest release, if there is no objection to it.
    Offered,
    Earlier,
    /// Its publisher has set it aside, such as a pre-release or a fix for an old line.
    Aside,
    Recalled,
    Blocked,
    /// Its publisher no longer lists it. It is shown because this home has recorded it.
    Unlisted,
}

impl From<State> for ReleaseState {
    fn from(state: State) -> Self {
        match state {
            State::Offered => Self::Offered,
            State::Earlier => Self::Earlier,
            State::Aside => Self::Aside,
            State::Recalled => Self::Recalled,
            State::Blocked => Self::Blocked,
            State::Erased | State::Unlisted => Self::Unlisted,
        }
    }
}

/// A recall: a publisher's warning not to use certain versions of its entry.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct RecallInfo {
    /// The recalled entry, as `county/slug`.
    #[serde(rename = "ref")]
    pub reference: EntryName,
    /// Title of the recalled entry, unless it has been withdrawn.
    pub title: Option<UntrustedText>,
    /// Name of the publisher that signed the recall.
    pub by: UntrustedText,
    pub day: Day,
    /// The releases that it names. It also covers those that are unknown or no longer listed, and so an
    /// entry without releases as a whole.
    pub releases: Vec<ReleaseLabel>,
    pub reason: UntrustedText,
    /// The statement that lifted the recall; `null` while the recall is in force.
    pub all_clear: Option<AllClear>,
}

/// The statement that lifts a recall.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct AllClear {
    pub day: Day,
    pub text: UntrustedText,
}

/// A warning about releases that this home has saved or uses. Only `resolve` ends it.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Unresolved {
    pub releases: Vec<ReleaseLabel>,
    /// Whether the objection that raised the warning is still known to apply.
    pub is_in_force: bool,
    /// The release on offer, unless it is the subject of a warning.
    pub offered: Option<ReleaseLabel>,
}

/// A release that somebody has downloaded from the staff pages. The node does not know who.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct BrowserDownload {
    #[serde(flatten)]
    pub release: ReleaseLabel,
    /// The day of the last download.
    pub day: Day,
}

/// The version by which `resolve` selects an unknown release.
pub const UNKNOWN_VERSION: &str = "unknown";

/// The user's answer to a warning.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Resolution {
    /// The release is no longer installed or stored anywhere.
    Gone,
    /// The release stays in use. A further objection warns again.
    Keep,
}

/// A release that this home has saved or uses.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct HeldRelease {
    /// The entry, as `county/slug`.
    #[serde(rename = "ref")]
    pub reference: EntryName,
    #[serde(flatten)]
    pub label: ReleaseLabel,
    pub has_warning: bool,
    /// The recorded folders that hold it. Omitted if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub folders: Vec<String>,
}

impl HeldRelease {
    /// Returns the name by which `resolve` selects this release. It contains foreign text.
    pub fn selector(&self) -> String {
        format!("{}@{}", self.reference, self.label.pin())
    }
}

/// Response to `resolve`.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ResolveData {
    pub dry_run: bool,
    pub resolution: Resolution,
    /// The releases that the answer applies to, as they were before it.
    pub resolved: Vec<HeldRelease>,
    /// The releases of the entry or the publisher that are recorded now.
    pub recorded: Vec<HeldRelease>,
}

impl crate::Document for ResolveData {
    const SCHEMA: &'static str = "kreisnetz.resolve/1";
}
