//! Three counties with real nodes, in a network of their own that is removed after the attack.

use std::net::{Ipv4Addr, SocketAddr};
use std::time::Duration;

use kreisnetz_identity::PublisherId;
use tempfile::TempDir;

use super::foreign::{Id, Publisher, Target};
use super::stage::Stage;
use crate::failure::Failure;
use crate::founders;
use crate::network::Network;
use crate::ports::ReservedPort;
use crate::state::{Folder, Testnet};
use crate::{counties, home, up};

const NODES: usize = 3;
const SEED: u64 = 21;
/// For the nodes to find each other.
const MEETING: Duration = Duration::from_secs(30);

/// The nodes that are attacked; the first one is dialled by the attackers.
pub(crate) struct Victims {
    pub(crate) network: Network,
    _folder: TempDir,
}

impl Victims {
    /// Starts the nodes and waits until they are connected with each other.
    ///
    /// # Errors
    ///
    /// A home cannot be made, or a node does not start.
    pub(crate) fn start(stage: &Stage) -> Result<Self, Failure> {
        let mut victims = Self::found(stage, &[])?;
        victims.run()?;
        Ok(victims)
    }

    /// Makes the nodes' homes in a network of which hostile publishers are members, too.
    ///
    /// # Errors
    ///
    /// A home cannot be made.
    pub(crate) fn found(stage: &Stage, hostile: &[Publisher]) -> Result<Self, Failure> {
        let folder = tempfile::Builder::new()
            .prefix("kn")
            .tempdir()
            .map_err(Failure::Attacker)?;
        let counties = counties::first(NODES);
        let network = Network {
            folder: Folder::at(&folder.path().join("net")),
            testnet: Testnet::new(SEED, stage.binary.clone()),
        };
        network.folder.create(
            &network.testnet,
            counties.iter().map(|county| county.slug.as_str()),
        )?;
        let mut victims = Self {
            network,
            _folder: folder,
        };
        let members = hostile
            .iter()
            .map(|publisher| PublisherId::from_bytes(publisher.id))
            .collect();
        up::found(&mut victims.network, &counties, members, &|_| ())?;
        for node in 0..NODES {
            // Only the nodes themselves are let off the bounds for strangers, for all addresses of
            // the loopback are used here.
            victims.set(node, "network.private_ranges", "[\"127.0.0.1/32\"]")?;
        }
        Ok(victims)
    }

    /// Sets a key of a node's settings, which its next start reads.
    ///
    /// # Errors
    ///
    /// The setting is refused.
    pub(crate) fn set(&self, node: usize, key: &str, value: &str) -> Result<(), Failure> {
        Ok(home::set(
            &self.network.node(&self.network.testnet.nodes[node]),
            key,
            value,
        )?)
    }

    /// Gives a node a listener for its web server, from its next start on.
    ///
    /// # Errors
    ///
    /// No port is free, or the setting is refused.
    pub(crate) fn listen_for_https(&self, node: usize) -> Result<SocketAddr, Failure> {
        let port = ReservedPort::any().map_err(Failure::NoPort)?.number();
        let address = SocketAddr::from((Ipv4Addr::LOCALHOST, port));
        self.set(node, "network.https_listen", &format!("\"{address}\""))?;
        Ok(address)
    }

    /// Starts all nodes and waits until they are connected with each other.
    ///
    /// # Errors
    ///
    /// A node does not start, or finds no other.
    pub(crate) fn run(&mut self) -> Result<(), Failure> {
        self.run_with(&[])
    }

    /// The same with variables in their environment.
    ///
    /// # Errors
    ///
    /// As [`Self::run`].
    pub(crate) fn run_with(&mut self, variables: &[(&str, &str)]) -> Result<(), Failure> {
        let all: Vec<usize> = (0..NODES).collect();
        self.network.run_with(&all, variables)?;
        self.network.each(&all, |_, node| {
            let met = node.ask_until(&["status"], MEETING, |status| {
                let peers = status["peers"]["connected"].as_u64().unwrap_or_default();
                if peers + 1 >= NODES as u64 {
                    Ok(())
                } else {
                    Err(format!("{peers} peers"))
                }
            });
            Ok(met?)
        })?;
        Ok(())
    }

    /// Waits until these nodes hold a catalog of a publisher.
    ///
    /// # Errors
    ///
    /// One does not within `patience`.
    pub(crate) fn wait_for_catalog(
        &self,
        nodes: &[usize],
        publisher: &Id,
        patience: Duration,
    ) -> Result<(), Failure> {
        let id = hex::encode(publisher);
        self.network.each(nodes, |_, node| {
            let held = node.ask_until(&["publisher", "show", &id], patience, |shown| {
                let head = shown["heads"][0].as_object();
                head.map(drop).ok_or_else(|| "no head".to_owned())
            });
            Ok(held?)
        })?;
        Ok(())
    }

    /// Returns what an attacker of a node needs to know.
    pub(crate) fn target(&self, node: usize) -> Target {
        let port = self.network.testnet.nodes[node].port;
        Target {
            address: SocketAddr::from((Ipv4Addr::LOCALHOST, port)),
            network: network_id(),
        }
    }

    /// Reads a file in the folder `keys` of a node.
    ///
    /// # Errors
    ///
    /// The file cannot be read.
    pub(crate) fn key_file(&self, node: usize, name: &str) -> Result<Vec<u8>, Failure> {
        let keys = self.network.testnet.nodes[node].home.join("keys");
        std::fs::read(keys.join(name)).map_err(Failure::Attacker)
    }

    /// Returns the id of a county.
    pub(crate) fn publisher(&self, node: usize) -> Id {
        let mut id = Id::default();
        // The state has it from the node itself.
        let _ = hex::decode_to_slice(&self.network.testnet.nodes[node].publisher, &mut id);
        id
    }
}

impl Drop for Victims {
    fn drop(&mut self) {
        if let Err(failure) = self.network.down() {
            crate::terminal::Terminal::detect().talk(&format!("note: {failure}"));
        }
    }
}

pub(crate) fn network_id() -> Id {
    *founders::network_id(SEED).as_bytes()
}
