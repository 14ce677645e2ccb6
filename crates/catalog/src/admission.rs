//! Membership as a pure function of the charter, the local policy, inceptions and vouches.
//!
//! The members are the smallest set that contains the starting points and every publisher with
//! enough vouches from members, excluding blocked publishers (docs/protocol.md, "Members"). The
//! result depends on neither time nor earlier results, so nodes with the same input agree.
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
    LAENDER_MIN, MEMBERS_MAX, MUNICIPALITY_VOUCHES_MAX, QUORUM, UnmetRequirement, VOUCHES_MAX,
    VOUCHES_RECOMMENDED,
};
