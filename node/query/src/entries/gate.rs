//! Decides whether the files of a release may leave the node.

use std::ops::Deref;

use kreisnetz_api::Withheld;
use kreisnetz_api::failure::Failure;
use kreisnetz_identity::Digest;
use kreisnetz_replica::files::NamedAsset;
use kreisnetz_replica::{LiveEntry, Obstacle, Resolved};

use crate::QueryView;

/// Who asks for files.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Requester {
    /// A page, a site or a read-only socket.
    Anybody,
    /// A client of the control socket. It also gets an adopted copy that is no longer on offer.
    Owner { despite_recall: bool },
}

/// An asset that has passed the gate. The node opens files for users only through this type.
#[derive(Clone, Debug)]
pub struct PermittedAsset {
    asset: NamedAsset,
    is_forced: bool,
}

impl PermittedAsset {
    /// Whether the asset has passed only because of `despite_recall`.
    pub const fn is_forced(&self) -> bool {
        self.is_forced
    }
}

impl Deref for PermittedAsset {
    type Target = NamedAsset;

    fn deref(&self) -> &NamedAsset {
        &self.asset
    }
}

impl QueryView {
    /// Looks up an asset like [`Self::asset`], and checks that `requester` may have its files.
    ///
    /// # Errors
    ///
    /// Those of [`Self::asset`], and the [refusal](kreisnetz_replica::Snapshot::refusal) of the release.
    /// `not_found` if the request names no release, and all are set aside.
    pub fn open_asset(
        &self,
        resolved: &Resolved,
        manifest: Option<Digest>,
        requester: Requester,
    ) -> Result<PermittedAsset, Failure> {
        let listed = self.asset(resolved, manifest);
        let has_files = listed.as_ref().is_ok_and(|asset| asset.files.is_some());
        // An erasure may be the work of a thief, and what a county has adopted is its own.
        if !has_files
            && requester != Requester::Anybody
            && let Some(copy) = self.adopted_copy(resolved, manifest)?
        {
            return self.permit(copy, requester);
        }
        self.permit(listed?, requester)
    }

    /// Returns why the gate would not let the files of `found` pass. `is_named` says that the request
    /// names its release.
    pub(crate) fn withheld(
        &self,
        found: &LiveEntry<'_>,
        is_named: bool,
    ) -> Result<Option<Withheld>, Failure> {
        let key = found.key();
        Ok(match self.obstacle(&key, &found.to_local())? {
            Some(Obstacle::Objection(_)) => Some(Withheld::Objection),
            _ if !is_named && self.history(&key)?.are_all_aside() => Some(Withheld::AllAside),
            Some(Obstacle::OpenWarning) => Some(Withheld::OpenWarning),
            None => None,
        })
    }

    pub(crate) fn permit(
        &self,
        asset: NamedAsset,
        requester: Requester,
    ) -> Result<PermittedAsset, Failure> {
        let insists = matches!(requester, Requester::Owner { despite_recall } if despite_recall);
        let refusal = self.refusal(&asset.entry_key, &asset.local_release)?;
        match refusal {
            Some(refusal) if !insists => Err(refusal),
            None if asset.lacks_offer && !insists => Err(self.nothing_on_offer(&asset.entry_key)),
            _ => Ok(PermittedAsset {
                asset,
                is_forced: refusal.is_some(),
            }),
        }
    }
}
