//! A temporary network of three real nodes, removed after the attack.

use std::net::{Ipv4Addr, SocketAddr};
use std::time::Duration;

use kreisnetz_identity::PublisherId;
use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::founders;
use kreisnetz_testnet::network::Network;
use kreisnetz_testnet::ports::ReservedPort;
use kreisnetz_testnet::state::{Folder, Testnet};
use kreisnetz_testnet::{counties, home, up};
use tempfile::TempDir;

use super::foreign::{Id, Publisher, Target};
use super::stage::Stage;

const NODES: usize = 3;
const SEED: u64 = 21;
/// Timeout for the nodes to connect to each other.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(30);

/// The nodes under attack. Attackers dial the first one.
pub(crate) struct Victims {
    pub(crate) network: Network,
    _folder: TempDir,
}

impl Victims {
    /// Creates and starts the nodes, and waits until they are connected.
    pub(crate) fn start(stage: &Stage) -> Result<Self, Failure> {
        let mut victims = Self::found(stage, &[])?;
        victims.run()?;
        Ok(victims)
    }

    /// Sets up a network of the nodes and the `hostile` members, without starting it.
    pub(crate) fn found(stage: &Stage, hostile: &[Publisher]) -> Result<Self, Failure> {
        let folder = tempfile::Builder::new()
            .prefix("kn")
            .tempdir()
            .map_err(Failure::AttackerSetup)?;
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
        up::found_network(&mut victims.network, &counties, members, &|_| ())?;

        for node in 0..NODES {
            // Attackers also use loopback addresses, so exempt only the nodes' own address from the
            // guest limits.
            victims.set(node, "network.private_ranges", "[\"127.0.0.1/32\"]")?;
        }
        Ok(victims)
    }

    /// Changes a node's setting. Takes effect at its next start.
    pub(crate) fn set(&self, node: usize, key: &str, value: &str) -> Result<(), Failure> {
        Ok(home::set_config(
            &self.network.node(&self.network.testnet.nodes[node]),
            key,
            value,
        )?)
    }

    /// Enables a node's HTTPS listener and returns its address. Takes effect at the next start.
    pub(crate) fn listen_for_https(&self, node: usize) -> Result<SocketAddr, Failure> {
        let port = ReservedPort::any().map_err(Failure::NoFreePort)?.number();
        let address = SocketAddr::from((Ipv4Addr::LOCALHOST, port));
        self.set(node, "network.https_listen", &format!("\"{address}\""))?;
        Ok(address)
    }

    /// Starts all nodes and waits until they are connected.
    pub(crate) fn run(&mut self) -> Result<(), Failure> {
        self.run_with(&[])
    }

    /// Like `run`, with additional environment variables.
    pub(crate) fn run_with(&mut self, variables: &[(&str, &str)]) -> Result<(), Failure> {
        let all: Vec<usize> = (0..NODES).collect();
        self.network.start_with_env(&all, variables)?;
        self.network.for_each(&all, |_, node| {
            let met = node.poll_until(&["status"], CONNECT_TIMEOUT, |status| {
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

    /// Waits until all of `nodes` have a catalog of `publisher`.
    ///
    /// # Errors
    ///
    /// Fails if that takes longer than `limit`.
    pub(crate) fn wait_for_catalog(
        &self,
        nodes: &[usize],
        publisher: &Id,
        limit: Duration,
    ) -> Result<(), Failure> {
        let id = hex::encode(publisher);
        self.network.for_each(nodes, |_, node| {
            let held =
                node.poll_until(&["show", "--versions", &format!("{id}/")], limit, |shown| {
                    let head = shown["heads"][0].as_object();
                    head.map(drop).ok_or_else(|| "no head".to_owned())
                });
            Ok(held?)
        })?;
        Ok(())
    }

    pub(crate) fn target(&self, node: usize) -> Target {
        let port = self.network.testnet.nodes[node].port;
        Target {
            address: SocketAddr::from((Ipv4Addr::LOCALHOST, port)),
            network: network_id(),
        }
    }

    /// Reads a file from a node's `keys` directory.
    pub(crate) fn key_file(&self, node: usize, name: &str) -> Result<Vec<u8>, Failure> {
        let keys = self.network.testnet.nodes[node].home.join("keys");
        std::fs::read(keys.join(name)).map_err(Failure::AttackerSetup)
    }

    pub(crate) fn publisher(&self, node: usize) -> Id {
        let mut id = Id::default();
        // The id was reported by the node itself, so it is valid hex.
        let _ = hex::decode_to_slice(&self.network.testnet.nodes[node].publisher, &mut id);
        id
    }
}

impl Drop for Victims {
    fn drop(&mut self) {
        if let Err(failure) = self.network.down() {
            kreisnetz_testnet::terminal::Terminal::detect()
                .stderr_line(&format!("note: {failure}"));
        }
    }
}

pub(crate) fn network_id() -> Id {
    *founders::network_id(SEED).as_bytes()
}
