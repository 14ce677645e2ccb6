//! Introduces non-member publishers to a node by submitting their inceptions.

use std::io;

use super::{Connection, Publisher, Target, Visitor, cbor, sync};

/// Submits the identities of `publishers` to a node. Returns how many of them it took.
pub(crate) async fn introduce(
    target: &Target,
    visitor: &Visitor,
    publishers: &[Publisher],
) -> io::Result<u64> {
    let connection = Connection::open(target, visitor, sync::empty_node(target)).await?;
    let mut taken = 0;
    for publisher in publishers {
        let request = sync::message(sync::INTRODUCE, cbor::bytes(&publisher.inception));
        let (kind, _) = connection.ask(&request).await?;
        if kind == sync::END {
            taken += 1;
        }
    }
    Ok(taken)
}
