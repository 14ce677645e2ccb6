//! Membership as a pure function of the charter, the local policy, inceptions and vouches.
//!
//! The starting points are members, and so is every publisher that has enough vouches from members.
//! A blocked publisher is never a member. The membership is the smallest set that satisfies these
//! rules (docs/protocol.md, "Members"). The result does not depend on time or on earlier results,
//! so nodes with the same input agree.
//!
//! A [`Register`] stores the input, which the caller must have verified. [`Register::admit`]
//! computes the [`Admission`] from scratch.

mod graph;
mod members;
mod policy;
mod profile;
mod register;
mod rule;

pub use members::{Admission, Membership, MembershipReason};
pub use policy::Policy;
pub use profile::Profile;
pub use register::{Register, VouchStatus};
pub use rule::{
    LAENDER_MIN, MEMBERS_MAX, QUORUM, TRUSTEE_VOUCHES_MAX, UnmetRequirement, VOUCHES_MAX,
    VOUCHES_RECOMMENDED,
};
