//! Decides which publishers are members: a pure function of data that every node can read for
//! itself.
//!
//! The rule is one for all nodes (docs/protocol.md, "Members"): founders stand in the network file,
//! everybody else is vouched for by entries in the catalogs of members. A [`Register`] holds what
//! the function reads, prepared for running it again after each change:
//!
//! * the network file, and the local [`Policy`];
//! * an [`Profile`] for every publisher whose inception is known;
//! * the [`Vouch`](kreisnetz_entries::Vouch)es of every author, as the entries of its newest catalog say them.
//!
//! [`Register::admit`] takes the day and what the store kept of the run before ([`Holds`]), and
//! gives the [`Admission`] with the new holds. It knows no clock, no catalog and no signature:
//! whoever feeds it has verified what it feeds.

mod budget;
mod claim;
mod counted;
mod holds;
mod incremental;
mod index;
mod members;
mod paths;
mod policy;
mod profile;
mod reason;
mod register;
mod rule;
mod run;
mod run_input;
mod step;

pub use budget::{VOUCHES_A_YEAR, WINDOW_DAYS};
pub use counted::Counting;
pub use holds::Holds;
pub use members::{Admission, Membership};
pub use policy::Policy;
pub use profile::Profile;
pub use reason::{Lack, Reason, Voucher};
pub use register::Register;
pub use rule::{LAENDER_MIN, MUNICIPALITY_VOUCHERS, QUORUM};
pub use run::Outcome;
