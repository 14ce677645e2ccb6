//! Adds a county to a running network, with the commands that a real newcomer uses.

use crate::counties;
use crate::failure::Failure;
use crate::network::Network;
use crate::ports::ReservedPort;
use crate::state::Member;
use crate::wait::STALL_MAX;
use crate::{home, up};

/// Number of counties that must vouch for a newcomer. They must come from at least two federal
/// states.
pub(crate) const VOUCHES: usize = 3;

/// Adds a county to the network as a non-member and starts its node. Returns its index.
///
/// # Errors
///
/// Fails if a step fails, after removing the county again.
pub(crate) fn add(network: &mut Network, county: &str) -> Result<usize, Failure> {
    let invitation = invitation(network)?;
    let index = enrol(network, county)?;
    let result = set_up(network, index, &invitation);
    if result.is_err() {
        remove(network, index)?;
    }
    result.map(|()| index)
}

/// Stops a county's node, and deletes its home and its sheet.
pub(crate) fn remove(network: &mut Network, index: usize) -> Result<(), Failure> {
    network.stop(&[index])?;
    let member = network.testnet.nodes.remove(index);
    network.folder.remove_home(&member.slug)?;
    Ok(network.folder.save(&network.testnet)?)
}

fn set_up(network: &mut Network, index: usize, invitation: &str) -> Result<(), Failure> {
    let member = &network.testnet.nodes[index];
    let node = network.node(member);
    node.json(&["connect", invitation], STALL_MAX)?;
    let init = init_arguments(network, member);
    node.json(&init.each_ref().map(String::as_str), STALL_MAX)?;
    start(network, index)?;
    node.publish(STALL_MAX)?;
    Ok(())
}

/// Returns an invitation from the first running node that is not cut off.
pub(crate) fn invitation(network: &Network) -> Result<String, Failure> {
    let host = reachable(network).next().ok_or(Failure::NoInviter)?;
    let invited = network.node(host).json(&["invite"], STALL_MAX)?;
    let invitation = invited["invitation"].as_str().map(str::to_owned);
    invitation.ok_or(Failure::MissingField {
        command: "invite",
        field: "invitation",
    })
}

/// Adds a county to the testnet's state file, without creating its home directory. Returns the
/// county's index.
///
/// # Errors
///
/// Fails if the county is unknown or already in the network.
pub(crate) fn enrol(network: &mut Network, name: &str) -> Result<usize, Failure> {
    let county = counties::find(name).ok_or_else(|| Failure::UnknownCounty(name.to_owned()))?;
    if network.testnet.find(&county.ags).is_some() {
        return Err(Failure::AlreadyAdded(county.slug));
    }
    network.folder.check_length(&county.slug)?;
    let member = up::placeholder_member(&network.folder, &county);
    network.testnet.nodes.push(member);
    network.folder.save(&network.testnet)?;
    Ok(network.testnet.nodes.len() - 1)
}

pub(crate) fn init_arguments(network: &Network, member: &Member) -> [String; 10] {
    let sheet = network.folder.sheet(&member.slug);
    home::init_arguments(&member.ags, &member.slug, &sheet)
}

/// Configures and starts the node of a county that has run `init`.
pub(crate) fn start(network: &mut Network, index: usize) -> Result<(), Failure> {
    let port = unused_port(network)?;
    let page_port = unused_port(network)?;
    let member = &mut network.testnet.nodes[index];
    let identity = home::after_init(&member.home, &member.slug)?;
    member.port = port;
    member.page_port = Some(page_port);
    member.publisher = identity.publisher;
    member.peer_id = identity.peer_id;

    let node = network.node(&network.testnet.nodes[index]);
    home::listen(&node, port)?;
    home::serve_pages(&node, page_port)?;
    network.start(&[index])
}

/// Selects enough running counties to admit `newcomer` by vouching. Returns fewer if not enough are
/// running.
pub(crate) fn vouchers<'a>(network: &'a Network, newcomer: &Member) -> Vec<&'a Member> {
    let mut others: Vec<&Member> = reachable(network)
        .filter(|member| member.slug != newcomer.slug)
        .collect();
    let land = |member: &'a Member| member.ags.get(..2);
    if let Some(second) = others
        .iter()
        .position(|member| land(member) != land(others[0]))
    {
        others.swap(1, second);
    }
    others.truncate(VOUCHES);
    others
}

fn reachable(network: &Network) -> impl Iterator<Item = &Member> {
    network
        .testnet
        .nodes
        .iter()
        .filter(|member| !member.cut_off && member.running().is_some())
}

/// Returns a free port that is not assigned to any node, including stopped nodes.
fn unused_port(network: &Network) -> Result<u16, Failure> {
    loop {
        let port = ReservedPort::any().map_err(Failure::NoFreePort)?.number();
        let owns_port = |member: &Member| member.port == port || member.page_port == Some(port);
        if !network.testnet.nodes.iter().any(owns_port) {
            return Ok(port);
        }
    }
}
