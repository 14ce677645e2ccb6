//! Sets up and tears down the seven counties, their firewalls, the web server and the proxy.

use std::fs::{self, File};
use std::path::Path;
use std::time::SystemTime;

use super::certificates::Certificate;
use super::places::{Access, PORT, PROXY_ADDRESS, Place};
use super::proxy::{self, Proxy};
use super::{Hindrances, namespaces, places, web_server};
use crate::failure::Failure;
use crate::founders;
use crate::home::{self, HomeError};
use crate::network::{Network, wait_until_ready};
use crate::process::ProcessId;
use crate::state::{Folder, Member, Testnet};
use crate::terminal::Terminal;
use crate::{binary, parallel, up};

/// Working directory. Only root can create it, which prevents symlink attacks.
const FOLDER: &str = "/var/lib/kreisnetz-firewalls";
const SEED: u64 = 24;
/// The namespace of the proxy.
const PROXY_HOST: &str = "proxy";

/// A running scenario. Dropping it removes everything.
#[derive(Debug)]
pub(super) struct Scene {
    pub(super) network: Network,
    pub(super) places: Vec<Place>,
    pub(super) proxy: Proxy,
    /// When the last node was started.
    pub(super) last_start: SystemTime,
    cleaner: Cleaner,
}

/// Cleans up on drop, even after a partial setup.
#[derive(Debug)]
struct Cleaner {
    /// The working directory, locked to prevent concurrent runs from using the same namespace
    /// names.
    _lock: File,
    keeps_logs: bool,
}

impl Cleaner {
    fn new() -> Result<Self, Failure> {
        let lock = lock()?;
        // Remove the leftovers of a killed run.
        clean()?;
        Ok(Self {
            _lock: lock,
            keeps_logs: true,
        })
    }
}

impl Drop for Cleaner {
    fn drop(&mut self) {
        if self.keeps_logs {
            crate::logs::keep(Terminal::detect(), Path::new(FOLDER));
        }
        if let Err(failure) = clean() {
            Terminal::detect().talk(&format!("note: {failure}"));
        }
    }
}

fn lock() -> Result<File, Failure> {
    fs::create_dir_all(FOLDER).map_err(Failure::at_file(FOLDER))?;
    let folder = File::open(FOLDER).map_err(Failure::at_file(FOLDER))?;
    folder.try_lock().map_err(|_| Failure::SceneRuns)?;
    Ok(folder)
}

/// Removes the namespaces and empties the working directory. The directory itself stays, because
/// it carries the lock.
fn clean() -> Result<(), Failure> {
    namespaces::remove_all()?;
    for entry in fs::read_dir(FOLDER).map_err(Failure::at_file(FOLDER))? {
        let path = entry.map_err(Failure::at_file(FOLDER))?.path();
        let removed = if path.is_dir() {
            fs::remove_dir_all(&path)
        } else {
            fs::remove_file(&path)
        };
        removed.map_err(Failure::at_file(path))?;
    }
    Ok(())
}

impl Scene {
    /// Sets up the scenario and starts the nodes.
    ///
    /// # Errors
    ///
    /// Fails if a component does not start, after cleaning up.
    pub(super) fn start(terminal: Terminal, hindrances: Hindrances) -> Result<Self, Failure> {
        let binary = binary::provide(terminal)?;
        let cleaner = Cleaner::new()?;
        let folder = Path::new(FOLDER);
        let places = places::all();
        connect(&places, hindrances)?;

        let authority = Certificate::authority(folder, "authority")?;
        let authority_of_proxy = Certificate::authority(folder, "authority-of-the-proxy")?;
        let certificate = authority.sign(folder, web_server::NAME)?;
        let web_county = &places[0].county.slug;
        web_server::start(web_county, folder, &certificate, hindrances.web_firewall)?;
        let proxy = Proxy::start(
            PROXY_HOST,
            folder.join("proxy"),
            &authority_of_proxy,
            &authority,
            hindrances.proxy_password,
        )?;

        let mut network = Network {
            folder: Folder::at(&folder.join("nodes")),
            testnet: Testnet::new(SEED, binary),
        };
        found(&mut network, &places, hindrances)?;
        let last_start = run(&mut network, &places, &authority, &authority_of_proxy)?;
        Ok(Self {
            network,
            places,
            proxy,
            last_start,
            cleaner,
        })
    }

    /// Tears down a successful scenario without saving its logs.
    pub(super) fn finish(mut self) {
        self.cleaner.keeps_logs = false;
    }

    /// Returns the index of the first county with the given `access`.
    pub(super) fn place_of(&self, access: Access) -> usize {
        let mut places = self.places.iter();
        places
            .position(|place| place.access == access)
            .unwrap_or_default()
    }
}

/// Creates the namespaces of the counties and the proxy.
fn connect(places: &[Place], hindrances: Hindrances) -> Result<(), Failure> {
    let names = format!(
        "127.0.0.1 localhost\n{} {}\n{PROXY_ADDRESS} {}\n",
        places[0].address,
        web_server::NAME,
        proxy::NAME
    );
    let rules: Vec<String> = places.iter().map(|place| place.access.rules()).collect();
    let counties = places
        .iter()
        .zip(&rules)
        .map(|(place, rules)| namespaces::Host {
            name: &place.county.slug,
            address: place.address,
            rules,
        });
    let proxy = namespaces::Host {
        name: PROXY_HOST,
        address: PROXY_ADDRESS,
        rules: if hindrances.cut_answers {
            proxy::CUT
        } else {
            ""
        },
    };
    let hosts: Vec<_> = counties.chain([proxy]).collect();
    namespaces::create(&hosts, &names)
}

/// Creates all homes, with a charter that lists the addresses of the open counties.
fn found(network: &mut Network, places: &[Place], hindrances: Hindrances) -> Result<(), Failure> {
    let counties: Vec<_> = places.iter().map(|place| place.county.clone()).collect();
    let slugs = counties.iter().map(|county| county.slug.as_str());
    network.folder.create(&network.testnet, slugs)?;
    let identities = up::make_homes(network, &counties, &|_| ())?;
    let trustees = places.iter().zip(&identities).map(|(place, identity)| {
        let addresses = place.reached_at().into_iter();
        let addresses = addresses.map(|address| format!("{address}/p2p/{}", identity.peer_id));
        (identity.inception.clone(), addresses.collect())
    });
    let charter = founders::charter(network.testnet.seed, trustees, []);
    let charter = charter.map_err(HomeError::from)?.encode();
    let members = counties
        .iter()
        .zip(&identities)
        .map(|(county, identity)| Member {
            port: PORT,
            publisher: identity.publisher.clone(),
            peer_id: identity.peer_id.clone(),
            ..up::without_identity(&network.folder, county)
        });
    network.testnet.nodes = members.collect();
    let members: Vec<_> = places.iter().zip(&network.testnet.nodes).collect();
    parallel::for_all(&members, |(place, member)| {
        home::write(&member.home.join("charter.cbor"), &charter)?;
        let node = network.node(member);
        for (key, value) in place.settings() {
            home::set(&node, key, &value)?;
        }
        if place.access == Access::OnlyProxy && hindrances.proxy_password {
            home::write(&member.home.join("proxy.txt"), proxy::PASSWORD)?;
            home::set(&node, "proxy.password_file", "\"proxy.txt\"")?;
        }
        Ok(())
    })?;
    Ok(())
}

/// Starts each node in its namespace and waits until all are ready. Returns the last node's start
/// time.
fn run(
    network: &mut Network,
    places: &[Place],
    authority: &Certificate,
    authority_of_proxy: &Certificate,
) -> Result<SystemTime, Failure> {
    for (index, place) in places.iter().enumerate() {
        let member = &network.testnet.nodes[index];
        let mut command = network.node(member).command(["run"]);
        let trusted = if place.access == Access::OnlyProxy {
            authority_of_proxy
        } else {
            authority
        };
        command.env("SSL_CERT_FILE", &trusted.file);
        let command = namespaces::inside(&place.county.slug, &command);
        let process = ProcessId::start(command, &member.log())?;
        network.testnet.nodes[index].process = Some(process);
    }
    network.folder.save(&network.testnet)?;
    let last_start = SystemTime::now();
    let all: Vec<usize> = (0..places.len()).collect();
    network.each(&all, wait_until_ready)?;
    Ok(last_start)
}
