//! Addresses of nodes, and invitations.
//!
//! These are plain values, so that the replica and the queries can read them without the network
//! stack. `kreisnetz-net` dials them.

mod contact;
mod destination;
mod invitation;
mod public_ip;
mod web_address;

pub use contact::{ADDRESSES_PER_DIAL_MAX, Contact, ContactError};
pub use destination::{
    Destination, PORT_MIN, Refusal, check_port, display_address, ip_of, is_local, socket_of,
};
pub use invitation::{INVITATION_PREFIX, Invitation};
pub use libp2p_identity::PeerId;
pub use public_ip::{is_private, is_public};
pub use web_address::{PORT_HTTPS, WebAddress, https_address};
