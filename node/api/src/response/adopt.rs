//! `kreisnetz.adopt/1`: a declared adoption.

use kreisnetz_entries::reference::EntryName;
use kreisnetz_entries::vocabulary::Stage;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::{FetchData, File, Publisher, UntrustedText};

/// An adoption that was signed, or that a dry run would sign.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct AdoptData {
    /// The adopted entry, as `county/slug`. For a mirror, this is the adoption itself.
    #[serde(rename = "ref")]
    pub reference: EntryName,
    /// Name of the product, if the adoption names one instead of an entry.
    pub product: Option<UntrustedText>,
    /// The release in use. It is not published.
    #[serde(flatten)]
    pub release: crate::ReleaseLabel,
    /// The release on offer, if it is another one.
    pub offered: Option<crate::ReleaseLabel>,
    /// SHA-256 of the list of the adopted files, if they are known.
    pub manifest: Option<String>,
    pub stage: Stage,
    /// Whether the adopted entry is a document. Its stage `operation` then means "reused".
    pub is_document: bool,
    /// `county/slug` of the adoption.
    pub adoption_ref: EntryName,

    /// Files that were fetched and verified. Only the command line fetches them.
    pub files: Vec<File>,
    pub total_bytes: u64,
    /// Bytes downloaded by this request.
    pub fetched_bytes: u64,
    /// Bytes that were already stored locally.
    pub resumed_bytes: u64,
    /// Publishers whose nodes served the files.
    pub holders: Vec<Publisher>,
    /// Whether the files were fetched by a node that has had no contact to any member for 24 hours.
    pub out_of_touch: bool,
    /// The folder the files were written to.
    pub to: Option<String>,
    /// SPDX licence expression, if any.
    pub licence: Option<UntrustedText>,
    /// Prerequisites stated by the publisher.
    pub needs: Option<UntrustedText>,
    /// What `adopt --update` has moved past. Only the command line fills this in.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub update: Option<crate::Update>,
    /// After an update, the other releases that are still recorded as present.
    pub earlier: Vec<crate::HeldRelease>,
    /// The change to the catalog. It has no changes if the published adoption stays as it is.
    #[serde(flatten)]
    pub publication: crate::PublishData,
}

impl AdoptData {
    /// Copies the file list and the download statistics from `fetched`, unless that is only our copy
    /// of files that are no longer on offer.
    pub fn merge_fetch(&mut self, fetched: FetchData) {
        self.out_of_touch |= fetched.out_of_touch;
        if fetched.origin != crate::FileOrigin::Entry {
            return;
        }
        self.total_bytes = fetched.total_bytes;
        self.fetched_bytes = fetched.fetched_bytes;
        self.resumed_bytes = fetched.resumed_bytes;
        self.files = fetched.files;
        self.holders = fetched.holders;
    }
}

impl Document for AdoptData {
    const SCHEMA: &'static str = "kreisnetz.adopt/1";
}
