//! Collects what the stored catalogs, the charter and the local policy say about an asset's releases.

use std::collections::BTreeSet;

use kreisnetz_api::failure::Failure;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::release::{History, Release, Statements};
use kreisnetz_home::store::read_failure;

use super::Snapshot;
use crate::derived::erasure::{is_erased, releases_among};

impl Snapshot {
    /// Returns what all nodes know about `asset` while the charter blocks `blocked_entries`.
    pub fn statements(
        &self,
        asset: &EntryKey,
        blocked_entries: &BTreeSet<EntryKey>,
    ) -> Result<Statements, Failure> {
        let mut statements = Statements::default();
        for listed in self.releases(asset)? {
            statements.listed.push(listed.release.clone());
        }
        for recall in self.derived.recalls_of(asset, &self.membership) {
            statements.recalled.extend(recall.open_releases());
        }

        let is_asset_erased = is_erased(&self.db, asset)?;
        for leaf in self.db.release_leaves(asset).map_err(read_failure)? {
            if is_asset_erased || leaf.is_erased() {
                statements.erased.extend(leaf.slug().release_id());
            }
        }
        add_blocks(&mut statements, asset, blocked_entries);
        Ok(statements)
    }

    /// Returns the history of `asset` as this node shows it, which includes the local policy.
    pub fn history(&self, asset: &EntryKey) -> Result<History, Failure> {
        let asset = &self.deciding_key(asset)?;
        let membership = &self.membership;
        let mut statements = self.statements(asset, &membership.charter.blocked_entries)?;
        // Its recalls no longer arrive, so what a former member's catalog lists is worth nothing.
        if self.derived.former.contains_key(&asset.publisher)
            && !membership.is_member_or_own(&asset.publisher)
            && !membership.blocks_catalog(&asset.publisher)
        {
            statements.listed.clear();
        }
        add_blocks(&mut statements, asset, membership.hidden());
        if membership.blocks_catalog(&asset.publisher) {
            block_all(&mut statements);
        }
        Ok(History::new(statements))
    }
}

fn add_blocks(statements: &mut Statements, asset: &EntryKey, blocks: &BTreeSet<EntryKey>) {
    statements.blocked.extend(releases_among(blocks, asset));
    if blocks.contains(asset) {
        block_all(statements);
    }
}

fn block_all(statements: &mut Statements) {
    let listed = statements.listed.iter();
    statements.blocked.extend(listed.map(Release::id));
}
