//! Sets up node homes (keys, charter, configuration and drafts) using the node's CLI.

use std::fs::{DirBuilder, OpenOptions};
use std::io::{self, Write};
use std::os::unix::fs::{DirBuilderExt, OpenOptionsExt};
use std::path::{Path, PathBuf};

use kreisnetz_catalog::{Chain, CharterError};
use kreisnetz_home::{Home, peer_id, read_key};
use kreisnetz_identity::KeyRole;

use crate::counties::County;
use crate::founders::listen_address;
use crate::node::{CallError, Node};
use crate::wait::STALL_MAX;

/// The publisher ID and peer ID of a newly created home.
#[derive(Clone, Debug, Eq, PartialEq)]
pub(crate) struct Identity {
    /// The publisher id, as 64 hex digits.
    pub(crate) publisher: String,
    pub(crate) peer_id: String,
    pub(crate) inception: std::sync::Arc<kreisnetz_identity::Identity>,
}

/// Error setting up a home.
#[derive(Debug, thiserror::Error)]
pub enum HomeError {
    #[error("{}: {source}", .path.display())]
    Io { path: PathBuf, source: io::Error },
    #[error(transparent)]
    Call(#[from] CallError),
    #[error("`kreisnetz init` did not produce {0}")]
    Incomplete(&'static str),
    #[error(transparent)]
    Charter(#[from] CharterError),
}

/// Creates a county's home directory and its recovery sheet (the backup of its root keys). The keys
/// are derived from `seed`.
pub(crate) fn create(
    node: &Node,
    home: &Path,
    sheet: &Path,
    county: &County,
    network: &Path,
    seed: u64,
) -> Result<Identity, HomeError> {
    let created = DirBuilder::new().mode(0o700).create(home);
    created.map_err(|source| HomeError::Io {
        path: home.to_owned(),
        source,
    })?;
    let network = network.to_string_lossy();
    let arguments = init_arguments(&county.ags, &county.slug, sheet);
    let arguments = arguments.iter().map(String::as_str);
    let arguments: Vec<&str> = arguments.chain(["--network", &network]).collect();
    node.json_seeded(seed, &arguments, STALL_MAX)?;
    after_init(home, &county.slug)
}

/// Returns the `init` command for a county.
pub(crate) fn init_arguments(ags: &str, slug: &str, sheet: &Path) -> [String; 10] {
    [
        "init",
        "--county",
        ags,
        "--contact",
        &format!("digital@{slug}.example"),
        "--sheet",
        &sheet.to_string_lossy(),
        "--proxy",
        "none",
        "--no-input",
    ]
    .map(str::to_owned)
}

/// Starts a folder for the county's drafts with its `node` entry, and returns the new identity.
pub(crate) fn after_init(home: &Path, slug: &str) -> Result<Identity, HomeError> {
    let key = read_key(&Home::new(home).transport_key(), KeyRole::Transport)
        .map_err(|_| HomeError::Incomplete("a transport key"))?;
    let peer_id = peer_id(&key);

    let path = home.join(crate::node::DRAFTS);
    std::fs::create_dir_all(&path).map_err(|source| HomeError::Io {
        path: path.clone(),
        source,
    })?;
    let draft = format!(
        "kind = \"node\"\ntitle = \"Knoten {slug}\"\nnodes = [{{ peer_id = \"{peer_id}\" }}]\n"
    );
    write_private(&path.join("node.toml"), draft)?;

    let path = home.join("identity.cbor");
    let bytes = std::fs::read(&path).map_err(|source| HomeError::Io { path, source })?;
    let inception = kreisnetz_identity::Identity::verify_in_any_network(&bytes)
        .map_err(|_| HomeError::Incomplete("a valid identity file"))?;
    Ok(Identity {
        publisher: inception.publisher().to_string(),
        peer_id,
        inception: inception.into(),
    })
}

/// Writes the charter and configures the node's listen, external and bootstrap addresses.
pub(crate) fn join(
    node: &Node,
    home: &Path,
    charter: &Chain,
    port: u16,
    bootstrap: &[String],
) -> Result<(), HomeError> {
    write_private(&home.join("charter.cbor"), charter.encode())?;
    if !bootstrap.is_empty() {
        set_config(node, "network.bootstrap", &toml_array(bootstrap))?;
    }
    listen(node, port)
}

/// Configures the node to listen on loopback, to allow dialling loopback addresses, and to do without mail.
pub(crate) fn listen(node: &Node, port: u16) -> Result<(), HomeError> {
    for key in ["network.listen", "network.external"] {
        set_config(node, key, &toml_array(&[listen_address(port)]))?;
    }
    set_config(node, "mail.relay", "none")?;
    set_config(node, "network.private_ranges", r#"["127.0.0.0/8"]"#)
}

/// Enables the staff pages on a port of 127.0.0.1.
pub(crate) fn serve_pages(node: &Node, port: u16) -> Result<(), HomeError> {
    set_config(node, "web.listen", &format!("127.0.0.1:{port}"))?;
    set_config(node, "web.enabled", "true")
}

/// Formats strings as a TOML array.
pub(crate) fn toml_array(items: &[String]) -> String {
    let items: Vec<String> = items.iter().map(|text| format!("\"{text}\"")).collect();
    format!("[{}]", items.join(", "))
}

/// Sets a key in the home's `config.toml` to a TOML value.
pub fn set_config(node: &Node, key: &str, value: &str) -> Result<(), HomeError> {
    node.json(&["config", "set", key, value, "--no-input"], STALL_MAX)?;
    Ok(())
}

/// Writes a file that only its owner can read.
pub fn write_private(path: &Path, content: impl AsRef<[u8]>) -> Result<(), HomeError> {
    let mut options = OpenOptions::new();
    let open = options
        .create(true)
        .write(true)
        .truncate(true)
        .mode(0o600)
        .open(path);
    let written = open.and_then(|mut file| file.write_all(content.as_ref()));
    written.map_err(|source| HomeError::Io {
        path: path.to_owned(),
        source,
    })
}
