//! Membership: a pure function of the charter, the local policy, inceptions and vouches.
//!
//! The members are the least set that contains the starting points and everybody with enough vouches
//! from members, leaving out whoever is blocked (docs/protocol.md, "Members"). No date and no earlier
//! result takes part, so nodes that hold the same statements agree.
//!
//! A [`Register`] holds the input, which its caller has verified. [`Register::admit`] computes the
//! [`Admission`] from scratch.

mod graph;
mod members;
mod policy;
mod profile;
mod register;
mod rule;

pub use members::{Admission, Membership, Reason};
pub use policy::Policy;
pub use profile::Profile;
pub use register::{Counting, Register};
pub use rule::{
    LAENDER_MIN, Lack, MEMBERS_MAX, MUNICIPALITY_VOUCHES_MAX, QUORUM, VOUCHES_ADVISED, VOUCHES_MAX,
};
