//! Sets up and tears down the seven counties, their firewalls, the web server and the proxy.

use std::fs::{self, File};
use std::path::Path;
use std::time::SystemTime;

use super::certificates::Certificate;
use super::proxy::{self, Proxy};
use super::sites::{Access, PORT, PROXY_ADDRESS, Site};
use super::{Obstacles, namespaces, sites, web_server};
use crate::failure::Failure;
use crate::founders;
use crate::home::{self, HomeError};
use crate::network::{Network, wait_until_ready};
use crate::process::ProcessId;
use crate::state::{Folder, Member, Testnet};
use crate::terminal::Terminal;
use crate::{binary, parallel, up};

/// The working directory. Only root can write there, which prevents symlink attacks.
const FOLDER: &str = "/var/lib/kreisnetz-firewalls";
const SEED: u64 = 24;
const PROXY_HOST: &str = "proxy";

/// A running scenario. Dropping it removes everything.
#[derive(Debug)]
pub(super) struct Scenario {
    pub(super) network: Network,
    pub(super) sites: Vec<Site>,
    pub(super) proxy: Proxy,
    /// When the last node was started.
    pub(super) last_start: SystemTime,
    cleanup: CleanupGuard,
}

/// A guard that removes the scenario on drop, even after a partial setup.
#[derive(Debug)]
struct CleanupGuard {
    /// A lock on the working directory that prevents concurrent runs.
    _lock: File,
    keep_logs: bool,
}

impl CleanupGuard {
    fn new() -> Result<Self, Failure> {
        let lock = lock()?;
        // Remove the leftovers of a killed run.
        clean()?;
        Ok(Self {
            _lock: lock,
            keep_logs: true,
        })
    }
}

impl Drop for CleanupGuard {
    fn drop(&mut self) {
        if self.keep_logs {
            crate::logs::preserve(Terminal::detect(), Path::new(FOLDER));
        }
        if let Err(failure) = clean() {
            Terminal::detect().stderr_line(&format!("note: {failure}"));
        }
    }
}

fn lock() -> Result<File, Failure> {
    fs::create_dir_all(FOLDER).map_err(Failure::at_file(FOLDER))?;
    let folder = File::open(FOLDER).map_err(Failure::at_file(FOLDER))?;
    folder.try_lock().map_err(|_| Failure::ScenarioRunning)?;
    Ok(folder)
}

/// Removes the namespaces and empties the working directory. The directory itself must stay,
/// because it serves as the lock.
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

impl Scenario {
    /// Sets up the scenario and starts the nodes.
    ///
    /// # Errors
    ///
    /// Fails if a component does not start, after cleaning up.
    pub(super) fn start(obstacles: Obstacles) -> Result<Self, Failure> {
        let binary = binary::find_or_build()?;
        let cleanup = CleanupGuard::new()?;
        let folder = Path::new(FOLDER);
        let sites = sites::all();
        create_namespaces(&sites, obstacles)?;

        let authority = Certificate::authority(folder, "authority")?;
        let proxy_authority = Certificate::authority(folder, "authority-of-the-proxy")?;
        let certificate = authority.issue(folder, web_server::NAME)?;
        let web_county = &sites[0].county.slug;
        web_server::start(web_county, folder, &certificate, obstacles.web_firewall)?;
        let proxy = Proxy::start(
            PROXY_HOST,
            folder.join("proxy"),
            &proxy_authority,
            &authority,
            obstacles.proxy_password,
        )?;

        let mut network = Network {
            folder: Folder::at(&folder.join("nodes")),
            testnet: Testnet::new(SEED, binary),
        };
        found_network(&mut network, &sites, obstacles)?;
        let last_start = start_nodes(&mut network, &sites, &authority, &proxy_authority)?;
        Ok(Self {
            network,
            sites,
            proxy,
            last_start,
            cleanup,
        })
    }

    /// Tears down a successful scenario without saving its logs.
    pub(super) fn finish(mut self) {
        self.cleanup.keep_logs = false;
    }

    /// Returns the index of the first county with the given `access`.
    pub(super) fn index_of(&self, access: Access) -> usize {
        let mut sites = self.sites.iter();
        sites
            .position(|site| site.access == access)
            .unwrap_or_default()
    }
}

/// Creates the namespaces of the counties and the proxy.
fn create_namespaces(sites: &[Site], obstacles: Obstacles) -> Result<(), Failure> {
    let hosts_file = format!(
        "127.0.0.1 localhost\n{} {}\n{PROXY_ADDRESS} {}\n",
        sites[0].address,
        web_server::NAME,
        proxy::NAME
    );

    let rules: Vec<String> = sites.iter().map(|site| site.access.rules()).collect();
    let counties = sites
        .iter()
        .zip(&rules)
        .map(|(site, rules)| namespaces::Host {
            name: &site.county.slug,
            address: site.address,
            rules,
        });
    let proxy = namespaces::Host {
        name: PROXY_HOST,
        address: PROXY_ADDRESS,
        rules: if obstacles.cut_answers {
            proxy::RESET_RULES
        } else {
            ""
        },
    };
    let hosts: Vec<_> = counties.chain([proxy]).collect();
    namespaces::create(&hosts, &hosts_file)
}

/// Creates the home directories of all counties and their charter.
fn found_network(
    network: &mut Network,
    sites: &[Site],
    obstacles: Obstacles,
) -> Result<(), Failure> {
    let counties: Vec<_> = sites.iter().map(|site| site.county.clone()).collect();
    let slugs = counties.iter().map(|county| county.slug.as_str());
    network.folder.create(&network.testnet, slugs)?;
    let identities = up::create_homes(network, &counties, &|_| ())?;

    let trustees = sites.iter().zip(&identities).map(|(site, identity)| {
        let addresses = site.external_addresses().into_iter();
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
            ..up::placeholder_member(&network.folder, county)
        });
    network.testnet.nodes = members.collect();

    let members: Vec<_> = sites.iter().zip(&network.testnet.nodes).collect();
    parallel::for_all(&members, |(site, member)| {
        home::write_private(&member.home.join("charter.cbor"), &charter)?;
        let node = network.node(member);
        for (key, value) in site.settings() {
            home::set_config(&node, key, &value)?;
        }
        if site.access == Access::OnlyProxy && obstacles.proxy_password {
            home::write_private(&member.home.join("proxy.txt"), proxy::CREDENTIALS)?;
            home::set_config(&node, "proxy.password_file", "\"proxy.txt\"")?;
        }
        Ok(())
    })?;
    Ok(())
}

/// Starts each node in its namespace and waits until all are ready. Returns the last node's start
/// time.
fn start_nodes(
    network: &mut Network,
    sites: &[Site],
    authority: &Certificate,
    proxy_authority: &Certificate,
) -> Result<SystemTime, Failure> {
    for (index, site) in sites.iter().enumerate() {
        let member = &network.testnet.nodes[index];
        let mut command = network.node(member).command(["run"]);
        let trusted = if site.access == Access::OnlyProxy {
            proxy_authority
        } else {
            authority
        };
        command.env("SSL_CERT_FILE", &trusted.file);
        let command = namespaces::inside(&site.county.slug, &command);
        let process = ProcessId::spawn(command, &member.log())?;
        network.testnet.nodes[index].process = Some(process);
    }
    network.folder.save(&network.testnet)?;

    let last_start = SystemTime::now();
    let all: Vec<usize> = (0..sites.len()).collect();
    network.for_each(&all, wait_until_ready)?;
    Ok(last_start)
}
