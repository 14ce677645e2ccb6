//! Founds a network: first its name and salt, which everything that is signed contains, then its
//! founders (docs/protocol.md, "Networks and publishers").
//!
//! In between, each founder makes an identity for the new network and hands over the identity file
//! from its home. Whoever combines these files has no special power: all
//! founders compare the check digits of the result before they use it.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{FounderNote, NetworkFileData, terminal};
use kreisnetz_catalog::admission::{LAENDER_MIN, QUORUM};
use kreisnetz_catalog::{Founder, NetworkFile, network_name_of};
use kreisnetz_entries::county;
use kreisnetz_identity::{Ags, Class, Identity, NetworkId, PublisherId};
use kreisnetz_net::peer_address::Contact;
use rand_core::Rng;
use toml_edit::{Array, ArrayOfTables, DocumentMut, Item, Table, value};

use crate::config::Config;
use crate::home::{Home, io_failure, read_text};
use crate::system::entropy::Entropy;

/// Whose salt is drawn, for the repeatable keys of tests.
const WHOSE: &str = "network";
/// Bytes of a network file at most.
pub(crate) const FILE_BYTES_MAX: u64 = 1024 * 1024;
/// What stands at the beginning of a network file.
const HEADER: &str = "# A network file: the name of a network and the counties that founded it. Every node of the network has the same one.\n\
# Compare its check digits with another founder by telephone before you use it: kreisnetz network show FILE\n\n";

/// A parsed network file with its original text.
#[derive(Debug)]
pub struct NetworkFileText {
    /// The parsed file.
    pub file: NetworkFile,
    /// Its text, with the comments.
    pub text: String,
}

/// Returns the beginning of a network: a name and a salt, and no founder. What people call it
/// becomes a name that a network can have.
///
/// # Errors
///
/// `usage` for a name that a network cannot have.
pub fn begin(name: &str) -> Result<NetworkFileText, Failure> {
    let mut salt = [0; 16];
    Entropy::of_environment(WHOSE)?.fill_bytes(&mut salt);
    let mut document = DocumentMut::new();
    document["name"] = value(network_name_of(name).unwrap_or_else(|| name.to_owned()));
    document["salt"] = value(hex::encode(salt));
    let text = format!("{HEADER}{document}");
    let wrong = |error| {
        Failure::new(ErrorCode::Usage)
            .detail("reason")
            .with("reason", error)
    };
    Ok(NetworkFileText {
        file: NetworkFile::parse(&text).map_err(wrong)?,
        text,
    })
}

/// Reads a network file.
///
/// # Errors
///
/// `not_found`, `permission_denied`; `config_invalid` with the line, for a file that is none.
pub fn read(path: &Path) -> Result<NetworkFileText, Failure> {
    let text = read_text(path, FILE_BYTES_MAX).map_err(|error| io_failure(path, &error))?;
    let wrong = |error| {
        Failure::new(ErrorCode::ConfigInvalid)
            .with("reason", format!("{}: {error}", path.display()))
    };
    Ok(NetworkFileText {
        file: NetworkFile::parse(&text).map_err(wrong)?,
        text,
    })
}

/// Reads the network file that the settings name.
///
/// # Errors
///
/// `permission_denied`; `config_invalid` where it is not there, or none.
pub fn configured(home: &Home, config: &Config) -> Result<NetworkFile, Failure> {
    let path = home.resolve(&config.node.network_file);
    let text = read_text(&path, FILE_BYTES_MAX).map_err(|error| match error.kind() {
        std::io::ErrorKind::PermissionDenied => {
            Failure::new(ErrorCode::PermissionDenied).with("path", path.display())
        }
        _ => Failure::new(ErrorCode::ConfigInvalid)
            .detail("network_file")
            .with("path", path.display())
            .with("why", error),
    })?;
    NetworkFile::parse(&text).map_err(|error| {
        Failure::new(ErrorCode::ConfigInvalid)
            .detail("network_file")
            .with("path", path.display())
            .with("why", error)
    })
}

/// Fails with `network_mismatch` unless the identity belongs to this network.
pub(crate) fn require_network(network: &NetworkFile, identity: &Identity) -> Result<(), Failure> {
    if network.id() == identity.network() {
        return Ok(());
    }
    Err(Failure::new(ErrorCode::NetworkMismatch)
        .with("expected", identity.network())
        .with("found", network.id())
        .with("name", network.name()))
}

/// Returns the network file with its founders, in the order of their official keys.
///
/// An address is `COUNTY=MULTIADDRESS`, as its founder gave it.
///
/// # Errors
///
/// `expectation_failed` where the file has founders, `network_mismatch` for an identity of another
/// network, `usage` for too few of them, for two of one county, and for an address that is none or
/// nobody's.
pub fn add_founders(
    begun: &NetworkFileText,
    identities: &[Identity],
    addresses: &[String],
) -> Result<NetworkFileText, Failure> {
    if !begun.file.founders().is_empty() {
        return Err(Failure::new(ErrorCode::ExpectationFailed)
            .detail("founded")
            .hint("founded")
            .with("name", begun.file.name()));
    }
    check(begun.file.id(), identities)?;
    let addresses = addresses_of(identities, addresses)?;
    let mut sorted: Vec<&Identity> = identities.iter().collect();
    sorted.sort_by_key(|identity| {
        (
            identity.ags().is_none(),
            identity.ags(),
            identity.publisher(),
        )
    });
    let mut founders = ArrayOfTables::new();
    for identity in sorted {
        founders.push(table(
            identity,
            addresses
                .get(&identity.publisher())
                .map_or(&[], Vec::as_slice),
        ));
    }
    let mut document: DocumentMut = begun.text.parse().map_err(Failure::internal)?;
    document["founder"] = Item::ArrayOfTables(founders);
    let text = document.to_string();
    let wrong = |error| {
        Failure::new(ErrorCode::Usage)
            .detail("reason")
            .with("reason", error)
    };
    Ok(NetworkFileText {
        file: NetworkFile::parse(&text).map_err(wrong)?,
        text,
    })
}

/// What must hold of founders: without a quorum among them nobody else could ever come in.
fn check(network: NetworkId, identities: &[Identity]) -> Result<(), Failure> {
    let mut keys: BTreeMap<Ags, &Identity> = BTreeMap::new();
    let mut seen = BTreeSet::new();
    for identity in identities {
        if identity.network() != network {
            return Err(Failure::new(ErrorCode::NetworkMismatch)
                .with("expected", network)
                .with("found", identity.network()));
        }
        let twice = !seen.insert(identity.publisher())
            || identity
                .ags()
                .is_some_and(|ags| keys.insert(ags, identity).is_some());
        if twice {
            return Err(Failure::new(ErrorCode::Usage)
                .detail("founder_twice")
                .with("name", name_of(identity)));
        }
    }
    let counties = || {
        identities
            .iter()
            .filter(|identity| identity.class() == Class::County)
            .filter_map(Identity::ags)
    };
    let laender: BTreeSet<String> = counties().map(|ags| ags.land().to_owned()).collect();
    if counties().count() < QUORUM || laender.len() < LAENDER_MIN {
        let failure = Failure::new(ErrorCode::Usage)
            .detail("founders_few")
            .with("need", QUORUM)
            .with("need_laender", LAENDER_MIN);
        return Err(failure
            .with("have", counties().count())
            .with("laender", laender.len()));
    }
    Ok(())
}

fn addresses_of(
    identities: &[Identity],
    addresses: &[String],
) -> Result<BTreeMap<PublisherId, Vec<String>>, Failure> {
    let mut found: BTreeMap<PublisherId, Vec<String>> = BTreeMap::new();
    for text in addresses {
        let wrong = || {
            Failure::new(ErrorCode::Usage)
                .detail("founder_address")
                .hint("founder_address")
                .with("value", text)
        };
        let (who, address) = text.split_once('=').ok_or_else(wrong)?;
        Contact::parse(address).map_err(|_| wrong())?;
        let ags = who
            .parse()
            .ok()
            .or_else(|| county::find(who).map(county::County::ags).ok());
        let is_meant = |identity: &&Identity| {
            (ags.is_some() && identity.ags() == ags) || identity.publisher().to_string() == who
        };
        let identity = identities.iter().find(is_meant).ok_or_else(|| {
            Failure::new(ErrorCode::Usage)
                .detail("founder_unknown")
                .hint("founder_address")
                .with("value", who)
        })?;
        found
            .entry(identity.publisher())
            .or_default()
            .push(address.to_owned());
    }
    Ok(found)
}

fn table(identity: &Identity, addresses: &[String]) -> Table {
    let mut table = Table::new();
    // A name of its own making may hold anything but control characters; here it is a comment.
    table
        .decor_mut()
        .set_prefix(format!("\n# {}\n", name_of(identity)));
    if let Some(ags) = identity.ags() {
        table["ags"] = value(ags.as_str());
    }
    table["publisher"] = value(identity.publisher().to_string());
    if !addresses.is_empty() {
        table["addresses"] = value(Array::from_iter(addresses));
    }
    table
}

/// A county is called as the official list calls it, whatever it says of itself.
fn name_of(identity: &Identity) -> String {
    let listed = identity
        .ags()
        .filter(|_| identity.class() == Class::County)
        .and_then(county::by_ags);
    listed.map_or_else(
        || terminal::line(identity.name()),
        county::County::full_name,
    )
}

/// Says what a network file says, for people and programs.
pub fn describe(path: &Path, text: &NetworkFileText) -> NetworkFileData {
    let file = &text.file;
    NetworkFileData {
        dry_run: false,
        written: false,
        file: path.display().to_string(),
        id: file.id().to_string(),
        name: file.name().to_owned(),
        check_digits: file.check_digits().to_string(),
        founders: file.founders().iter().map(note).collect(),
        gone: Vec::new(),
        own_is_founder: None,
        undo: None,
        next: Vec::new(),
    }
}

/// Says who a founder is.
pub fn note(founder: &Founder) -> FounderNote {
    let listed = founder.ags.and_then(county::by_ags);
    FounderNote {
        id: founder.publisher.to_string(),
        ags: founder.ags.map(|ags| ags.to_string()),
        slug: listed.map(|county| county.slug().to_owned()),
        name: listed.map(|county| county.name().to_owned()),
        land: founder.ags.map(|ags| ags.land().to_owned()),
        check_digits: founder.publisher.check_digits().to_string(),
        addresses: founder.addresses.clone(),
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests;
