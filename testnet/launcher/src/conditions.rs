//! Environment variables that move a node's clock and partition the network.
//!
//! A partition needs neither root nor a test hook. The nodes that are cut off move to 127.0.0.2,
//! and each side may dial only its own IP address.

use std::net::Ipv4Addr;

use crate::founders::address_at;
use crate::home::toml_array;
use crate::state::{Member, Testnet};

const CUT_OFF_IP: Ipv4Addr = Ipv4Addr::new(127, 0, 0, 2);
/// Number of bootstrap peers per node during a partition.
const BOOTSTRAP_PEERS: usize = 3;
const DIALABLE: &str = "KREISNETZ_NETWORK__PRIVATE_RANGES";

/// Returns the environment variables that set a node's clock offset and partition.
pub(crate) fn variables(testnet: &Testnet, member: &Member) -> Vec<(&'static str, String)> {
    let mut variables = Vec::new();
    if testnet.days_ahead > 0 {
        variables.push(("KREISNETZ_TEST_NOW", format!("+{}d", testnet.days_ahead)));
    }

    let is_reader = member.publisher.is_empty();
    if member.cut_off {
        let own = toml_array(&[address_at(CUT_OFF_IP, member.port)]);
        variables.extend([
            ("KREISNETZ_NETWORK__LISTEN", own.clone()),
            ("KREISNETZ_NETWORK__EXTERNAL", own),
            ("KREISNETZ_NETWORK__BOOTSTRAP", bootstrap(testnet, member)),
            (DIALABLE, format!("{CUT_OFF_IP}/32")),
        ]);
    } else if testnet.is_partitioned() || is_reader {
        // A reader has no configuration file yet that would allow loopback.
        variables.push((DIALABLE, format!("{}/32", Ipv4Addr::LOCALHOST)));
    }
    variables
}

fn bootstrap(testnet: &Testnet, member: &Member) -> String {
    let peers = testnet
        .nodes
        .iter()
        .filter(|peer| peer.cut_off && peer.slug != member.slug)
        .take(BOOTSTRAP_PEERS);
    let addresses = peers.map(|peer| {
        let address = address_at(CUT_OFF_IP, peer.port);
        format!("{address}/p2p/{}", peer.peer_id)
    });
    toml_array(&addresses.collect::<Vec<_>>())
}
