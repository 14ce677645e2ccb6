//! `kreisnetz.handover/1`: which members hold this publisher's catalog and files.

use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::Publisher;
use crate::i18n::{Value, msg};
use crate::{Warning, WarningKind};

/// Progress of copying the local catalog and its files to other members.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct HandoverData {
    /// Sequence number of the local catalog; 0 before the first publication, and while the network has
    /// no other member.
    pub seq: u64,
    /// Whether the local publisher is a member of the network.
    pub is_member: bool,
    /// Number of connected peers.
    pub connected: u64,
    /// Members whose nodes have confirmed that they store the current local catalog.
    pub held_by: Vec<Publisher>,
    /// Handover progress for each local asset that had no confirmed copy on another node.
    pub assets: Vec<HandoverAsset>,
}

/// Progress of handing over the files of one asset.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct HandoverAsset {
    pub slug: String,
    pub total_bytes: u64,
    /// Upload progress in bytes: the largest amount that any one member reports having stored.
    pub sent_bytes: u64,
    /// Members that claim to store all files and have sent a sample as evidence.
    pub held_by: Vec<Publisher>,
    /// Keepers that have answered that they have no room for the files.
    pub without_room: Vec<Publisher>,
    /// Number of other connected keepers that still lack the files.
    pub waiting: u64,
}

impl Document for HandoverData {
    const SCHEMA: &'static str = "kreisnetz.handover/1";
}

impl Warning {
    /// Tells a publisher who has no room for its files. Each refusal has the slug of an entry, and
    /// that of a keeper.
    pub fn no_room(refusals: Vec<(String, String)>) -> Option<Self> {
        if refusals.is_empty() {
            return None;
        }
        let (entries, keepers): (BTreeSet<_>, BTreeSet<_>) = refusals.into_iter().unzip();
        let entries: Vec<String> = entries.into_iter().collect();
        Some(Self::of_kind(
            WarningKind::NoRoom,
            msg!("warning-no_room", where = entries.join(", "), keepers = Value::list(keepers)),
        ))
    }
}
