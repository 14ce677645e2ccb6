//! Members, their admission, and peers.

pub(crate) mod admission;
pub(crate) mod invitation;
pub(crate) mod joining;
pub(crate) mod peers;
pub(crate) mod publisher;
