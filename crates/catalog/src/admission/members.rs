//! The result of admission: each publisher's status and the reason for it.

use std::collections::BTreeMap;

use kreisnetz_identity::{Ags, PublisherId};

use super::rule::UnmetRequirement;

/// Whether a publisher is a member of the network, and on what grounds.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Membership {
    /// Named by the charter. Needs no vouches.
    Founding,
    /// A member because enough other members vouch for it.
    Admitted,
    /// Not a member. Its catalog is neither searched nor relayed.
    Pending,
    /// Blocked by the charter or the local policy.
    Blocked,
}

impl Membership {
    /// Whether the publisher is a member of the network.
    pub const fn is_member(self) -> bool {
        matches!(self, Self::Founding | Self::Admitted)
    }
}

/// The reason for a publisher's [`Membership`] status.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum MembershipReason {
    /// The charter names the publisher as a trustee or a further member.
    Founding,
    /// A member because enough other members vouch for it.
    Vouched,
    /// Not a member.
    Pending {
        /// The unmet requirements; never empty.
        unmet: Vec<UnmetRequirement>,
    },
    /// The publisher is blocked. This overrides all other reasons.
    Blocked {
        /// Whether the block comes from the charter rather than from the local policy.
        by_charter: bool,
    },
}

impl From<&MembershipReason> for Membership {
    fn from(reason: &MembershipReason) -> Self {
        match reason {
            MembershipReason::Founding => Self::Founding,
            MembershipReason::Vouched => Self::Admitted,
            MembershipReason::Pending { .. } => Self::Pending,
            MembershipReason::Blocked { .. } => Self::Blocked,
        }
    }
}

#[derive(Clone, Debug, Eq, PartialEq)]
pub(super) struct Row {
    pub(super) id: PublisherId,
    pub(super) ags: Option<Ags>,
    pub(super) reason: MembershipReason,
    pub(super) vouchers: Vec<PublisherId>,
}

impl Row {
    fn is_member(&self) -> bool {
        Membership::from(&self.reason).is_member()
    }
}

/// The membership status of every known publisher.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Admission {
    /// One row per publisher, sorted by id.
    rows: Vec<Row>,
    members_by_ags: BTreeMap<Ags, Vec<PublisherId>>,
}

impl Admission {
    pub(super) fn from_rows(rows: Vec<Row>) -> Self {
        let mut members_by_ags: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for row in rows.iter().filter(|row| row.is_member()) {
            if let Some(ags) = row.ags {
                members_by_ags.entry(ags).or_default().push(row.id);
            }
        }
        Self {
            rows,
            members_by_ags,
        }
    }

    /// Returns the status of a publisher. Unknown publishers are pending.
    pub fn membership(&self, publisher: &PublisherId) -> Membership {
        self.reason(publisher)
            .map_or(Membership::Pending, Membership::from)
    }

    /// Returns the reason for a publisher's status, or `None` if the publisher is unknown.
    pub fn reason(&self, publisher: &PublisherId) -> Option<&MembershipReason> {
        self.row(publisher).map(|row| &row.reason)
    }

    /// Returns the members, sorted by id.
    pub fn members(&self) -> impl Iterator<Item = PublisherId> + '_ {
        self.rows
            .iter()
            .filter(|row| row.is_member())
            .map(|row| row.id)
    }

    /// Returns all known publishers, sorted by id.
    pub fn all(&self) -> impl Iterator<Item = (PublisherId, &MembershipReason)> + '_ {
        self.rows.iter().map(|row| (row.id, &row.reason))
    }

    /// Returns the members that vouch for `publisher`. Of two members with one AGS, the second is
    /// listed only if it is a trustee.
    pub fn vouchers(&self, publisher: &PublisherId) -> &[PublisherId] {
        self.row(publisher).map_or(&[], |row| &row.vouchers)
    }

    /// Returns the members that claim the AGS `ags`, sorted by id. More than one
    /// result means that the code is disputed.
    pub fn with_ags(&self, ags: Ags) -> &[PublisherId] {
        self.members_by_ags.get(&ags).map_or(&[], Vec::as_slice)
    }

    /// Returns the other members that claim the same AGS as the member `publisher`.
    pub fn disputes(&self, publisher: &PublisherId) -> Vec<PublisherId> {
        let member = self.row(publisher).filter(|row| row.is_member());
        let Some(ags) = member.and_then(|row| row.ags) else {
            return Vec::new();
        };
        self.with_ags(ags)
            .iter()
            .filter(|other| *other != publisher)
            .copied()
            .collect()
    }

    /// Returns the publishers that are members in `self` but not in `after`, sorted by id.
    pub fn lapsed_in(&self, after: &Self) -> Vec<PublisherId> {
        self.members()
            .filter(|member| !after.membership(member).is_member())
            .collect()
    }

    /// Whether both have the same members, AGS codes of members, and blocked publishers.
    /// Ignores vouchers and pending publishers.
    pub fn has_same_outcome(&self, other: &Self) -> bool {
        self.members_by_ags == other.members_by_ags
            && self.members().eq(other.members())
            && self.blocked().eq(other.blocked())
    }

    fn blocked(&self) -> impl Iterator<Item = PublisherId> + '_ {
        self.all()
            .filter(|(_, reason)| matches!(reason, MembershipReason::Blocked { .. }))
            .map(|(id, _)| id)
    }

    fn row(&self, publisher: &PublisherId) -> Option<&Row> {
        let index = self.rows.binary_search_by_key(publisher, |row| row.id);
        index.ok().map(|index| &self.rows[index])
    }
}
