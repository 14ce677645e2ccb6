//! Starts a network: reserves ports, creates the homes and a shared charter, and spawns the nodes.

use std::fs;
use std::time::{Duration, Instant};

use kreisnetz_identity::PublisherId;

use crate::binary;
use crate::counties::County;
use crate::failure::Failure;
use crate::founders::{self, listen_address};
use crate::home::{self, Identity};
use crate::logs;
use crate::network::Network;
use crate::node::Node;
use crate::parallel::{self, WORKERS};
use crate::ports::ReservedPort;
use crate::progress::Progress;
use crate::state::{Folder, Member, StateError, Testnet};
use crate::terminal::Terminal;

/// Networks of up to this many nodes are connected as a full mesh.
const FULL_MESH_NODES_MAX: usize = 16;
/// Maximum number of nodes that serve a web interface.
const PAGES_MAX: usize = 16;

/// Starts the nodes of `counties` on loopback without publishing anything. Returns the network and
/// the startup time, excluding the build.
///
/// # Errors
///
/// Fails if a network is already running or startup fails. A partial network is torn down.
pub(crate) fn start(
    terminal: Terminal,
    folder: Folder,
    counties: &[County],
    seed: u64,
) -> Result<(Network, Duration), Failure> {
    ensure_not_running(&folder)?;
    let testnet = Testnet::new(seed, binary::find_or_build()?);
    let started = Instant::now();
    folder.create(&testnet, counties.iter().map(|county| county.slug.as_str()))?;
    let mut network = Network { folder, testnet };
    match bring_up(&mut network, terminal, counties) {
        Ok(()) => Ok((network, started.elapsed())),
        Err(failure) => {
            logs::preserve(terminal, network.folder.path());
            clean_up(network, terminal, counties);
            Err(failure)
        }
    }
}

fn ensure_not_running(folder: &Folder) -> Result<(), Failure> {
    match folder.load() {
        Ok(_) => Err(StateError::AlreadyUp(folder.path().to_owned()).into()),
        Err(StateError::NotUp) => crate::network::stop_orphans(folder).map(drop),
        Err(error) => Err(error.into()),
    }
}

fn bring_up(network: &mut Network, terminal: Terminal, counties: &[County]) -> Result<(), Failure> {
    // Two steps per node: creating its home and starting it.
    let steps = 2 * counties.len() as u64;
    let progress = Progress::start(terminal, terminal.text("Starting", "Starten"), steps);

    found_network(network, counties, Vec::new(), &|slug| {
        progress.advance(slug)
    })?;

    for member in network.testnet.nodes.iter_mut().take(PAGES_MAX) {
        member.page_port = Some(ReservedPort::any().map_err(Failure::NoFreePort)?.number());
    }
    let all = network.all();
    network.for_each(&all, |member, node| {
        if let Some(port) = member.page_port {
            home::serve_pages(node, port)?;
        }
        Ok(())
    })?;

    for group in all.chunks(WORKERS) {
        // Staggered, so that a few hundred nodes do not all start at once on two cores.
        network.start(group)?;
        for index in group {
            progress.advance(&counties[*index].slug);
        }
    }
    progress.finish();
    Ok(())
}

/// Creates the home directories and the charter of a network, without starting it. `others` are
/// additional members.
pub fn found_network(
    network: &mut Network,
    counties: &[County],
    others: Vec<PublisherId>,
    on_progress: &(impl Fn(&str) + Sync),
) -> Result<(), Failure> {
    let ports = counties
        .iter()
        .map(|_| ReservedPort::any())
        .collect::<Result<Vec<_>, _>>();
    let ports = ports.map_err(Failure::NoFreePort)?;
    let identities = create_homes(network, counties, on_progress)?;

    let dialable = |(identity, port): (&Identity, &ReservedPort)| {
        let address = listen_address(port.number());
        vec![format!("{address}/p2p/{}", identity.peer_id)]
    };
    let addresses: Vec<Vec<String>> = identities.iter().zip(&ports).map(dialable).collect();
    let is_sparse = counties.len() > FULL_MESH_NODES_MAX;
    let bootstraps: Vec<Vec<String>> = (0..counties.len())
        .map(|node| {
            if is_sparse {
                bootstrap(node, &addresses, network.testnet.seed)
            } else {
                Vec::new()
            }
        })
        .collect();

    let trustees = identities
        .iter()
        .zip(addresses)
        .map(|(identity, addresses)| {
            let addresses = if is_sparse { Vec::new() } else { addresses };
            (identity.inception.clone(), addresses)
        });
    let charter = founders::charter(network.testnet.seed, trustees, others);
    let charter = charter.map_err(home::HomeError::from)?;

    network.testnet.nodes = members(&network.folder, counties, &identities, &ports);
    network.folder.save(&network.testnet)?;

    let numbered: Vec<(usize, &Member)> = network.testnet.nodes.iter().enumerate().collect();
    parallel::for_all(&numbered, |(index, member)| {
        let joined = home::join(
            &network.node(member),
            &member.home,
            &charter,
            member.port,
            &bootstraps[*index],
        );
        joined.map_err(|error| Failure::from(error).at_node(&member.slug))
    })?;
    Ok(())
}

/// Creates all homes, with keys derived from the seed and the county's index.
pub(crate) fn create_homes(
    network: &Network,
    counties: &[County],
    on_progress: &(impl Fn(&str) + Sync),
) -> Result<Vec<Identity>, Failure> {
    let file = network.folder.charter();
    home::write_private(&file, founders::unfounded(network.testnet.seed).encode())?;

    let keygen = binary::keygen_binary(&network.testnet.binary, network.folder.path())?;
    let numbered: Vec<(usize, &County)> = counties.iter().enumerate().collect();
    let identities = parallel::for_all(&numbered, |(index, county)| {
        let home = network.folder.home(&county.slug);
        let node = Node::new(keygen.as_ref().unwrap_or(&network.testnet.binary), &home);
        let identity = home::create(
            &node,
            &home,
            &network.folder.sheet(&county.slug),
            county,
            &file,
            network.testnet.seed + *index as u64,
        );
        on_progress(&county.slug);
        identity.map_err(|error| Failure::from(error).at_node(&county.slug))
    })?;

    fs::remove_file(&file).map_err(|source| home::HomeError::Io { path: file, source })?;
    Ok(identities)
}

/// Returns the addresses of up to three bootstrap peers for `node`.
fn bootstrap(node: usize, addresses: &[Vec<String>], seed: u64) -> Vec<String> {
    let count = addresses.len();
    let pick = |salt: u64| {
        // SplitMix64-style mixing (Steele, Lea, Flood 2014) decorrelates adjacent inputs.
        let mut mixed = (seed ^ salt)
            .wrapping_add(node as u64)
            .wrapping_mul(0x9e37_79b9_7f4a_7c15);
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        usize::try_from((mixed ^ (mixed >> 31)) % count as u64).unwrap_or_default()
    };
    [(node + 1) % count, pick(1), pick(2)]
        .into_iter()
        .filter(|other| *other != node)
        .flat_map(|other| addresses[other].clone())
        .collect()
}

fn members(
    folder: &Folder,
    counties: &[County],
    identities: &[Identity],
    ports: &[ReservedPort],
) -> Vec<Member> {
    let nodes = counties.iter().zip(identities).zip(ports);
    nodes
        .map(|((county, identity), port)| Member {
            port: port.number(),
            publisher: identity.publisher.clone(),
            peer_id: identity.peer_id.clone(),
            ..placeholder_member(folder, county)
        })
        .collect()
}

/// Returns a node record without port or identity, for use before its home exists.
pub(crate) fn placeholder_member(folder: &Folder, county: &County) -> Member {
    Member {
        slug: county.slug.clone(),
        ags: county.ags.clone(),
        name: county.name.clone(),
        home: folder.home(&county.slug),
        ..Member::default()
    }
}

/// Best-effort cleanup after a failed start.
fn clean_up(mut network: Network, terminal: Terminal, counties: &[County]) {
    if network.testnet.nodes.is_empty() {
        network.testnet.nodes = counties
            .iter()
            .map(|county| placeholder_member(&network.folder, county))
            .collect();
    }
    if let Err(failure) = network.down() {
        terminal.stderr_line(&format!("note: {failure}"));
    }
}
