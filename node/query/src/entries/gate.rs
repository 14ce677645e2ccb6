//! Decides whether the files of a release may leave the node.

use std::ops::Deref;

use kreisnetz_api::failure::Failure;
use kreisnetz_identity::Digest;
use kreisnetz_replica::Resolved;
use kreisnetz_replica::files::NamedAsset;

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

    pub(crate) fn permit(
        &self,
        asset: NamedAsset,
        requester: Requester,
    ) -> Result<PermittedAsset, Failure> {
        let is_forced = match (
            self.refusal(&asset.entry_key, &asset.local_release)?,
            requester,
        ) {
            (None, _) => false,
            (
                Some(_),
                Requester::Owner {
                    despite_recall: true,
                },
            ) => true,
            (Some(refusal), _) => return Err(refusal),
        };
        Ok(PermittedAsset { asset, is_forced })
    }
}
