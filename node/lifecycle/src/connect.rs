//! Finds a network's charter from an invitation, a public page or a bundle, and prepares a home for
//! reading it.

use std::collections::BTreeSet;
use std::io::BufReader;
use std::path::{Path, PathBuf};

use kreisnetz_address::{Contact, INVITATION_PREFIX, Invitation, display_address};
use kreisnetz_api::failure::{Cause, ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_bundle::{OpenError, Reader};
use kreisnetz_catalog::Chain;
use kreisnetz_home::config::LoadedConfig;
use kreisnetz_home::{
    Home, PLAIN_MODE, Scratch, io_failure, is_absent, open_file, read_text, reader, replace,
};
use kreisnetz_net::dial_failure::DialFailure;
use kreisnetz_net::dial_rules::DialRules;
use kreisnetz_net::https::{download, final_url};
use kreisnetz_net::invitation::{self, FetchError, refused_ranges};
use kreisnetz_replica::address_book::AddressBook;
use kreisnetz_replica::bundle;

use crate::outbound;

/// URL path at which a county's website serves the invitation.
const PAGE_PATH: &str = "/invitation.txt";
const PAGE_BYTES_MAX: u64 = 4096;

/// Maximum number of addresses that a home remembers from invitations. The oldest are forgotten.
const SAVED_ADDRESSES_MAX: usize = 32;
const SAVED_BYTES_MAX: u64 = 64 * 1024;

/// Where an invitation came from.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Origin {
    /// Entered by the user. Private addresses are allowed.
    Typed,
    /// The address came from a web page, so it must not be private.
    Page,
}

/// A network's charter, and the addresses of nodes in that network.
#[derive(Debug)]
pub struct Network {
    pub charter: Chain,
    /// The nodes that sent the charter.
    pub contacts: Vec<Contact>,
    /// Private IP addresses of `contacts` that the settings do not allow yet.
    pub private_ranges: Vec<String>,
}

/// Whether `text` looks like an invitation. It may still be invalid.
pub fn is_invitation(text: &str) -> bool {
    let text: String = text.split_whitespace().collect();
    text.to_ascii_lowercase().contains(INVITATION_PREFIX) || Invitation::parse(&text).is_some()
}

/// Parses an invitation. Fails with `usage` if it is damaged.
pub fn parse_invitation(text: &str) -> Result<Invitation, Failure> {
    Invitation::parse(text)
        .ok_or_else(|| failure!("error-usage-invitation").hint(msg!("hint-usage-invitation")))
}

/// If `text` is an invitation, allows its private addresses, as [`Origin::Typed`] does.
pub fn allow_invited(mut loaded: LoadedConfig, text: &str) -> LoadedConfig {
    if let Some(invitation) = Invitation::parse(text) {
        let configured = DialRules::new(&outbound::private_ranges(&loaded), &[]);
        let refused = refused_ranges(&configured, invitation.addresses());
        let ranges = &mut loaded.config.network.private_ranges;
        ranges.extend(refused.iter().map(ToString::to_string));
    }
    loaded
}

/// Returns the URL of a public page without query, fragment, known page name and trailing slash.
pub fn base_url(url: &str) -> &str {
    let url = url.split(['?', '#']).next().unwrap_or(url);
    ["/index.html", "/", "/join", PAGE_PATH]
        .iter()
        .fold(url, |url, end| url.strip_suffix(end).unwrap_or(url))
}

/// Returns `url` with a host name such as `lüneburg.de` in its ASCII form (RFC 5891).
pub fn ascii_url(url: &str) -> String {
    match url::Url::parse(url) {
        Ok(parsed) if !url.is_ascii() => parsed.into(),
        _ => url.to_owned(),
    }
}

/// Returns the base URL of the page to which `url` redirects, if it is another one.
pub async fn moved_to(loaded: &LoadedConfig, url: &str) -> Option<String> {
    let target = final_url(outbound::proxy(loaded).ok()?, url).await.ok()?;
    let moved = base_url(&target);
    (moved != base_url(url)).then(|| moved.to_owned())
}

/// Builds an invitation from the node addresses in `charter`. Returns `None` if there are none.
pub fn invitation_of(charter: &Chain) -> Option<String> {
    let nodes = AddressBook::charter_contacts(charter).into_iter();
    Invitation::new(charter, nodes.map(|node| vec![node])).map(|invitation| invitation.to_string())
}

impl Network {
    /// Fetches the network's charter from the nodes listed in an invitation.
    ///
    /// # Errors
    ///
    /// - `usage` if the invitation is damaged
    /// - `timeout` if no node responds
    /// - `hash_mismatch` if no node has the charter
    pub async fn from_invitation(
        loaded: &LoadedConfig,
        text: &str,
        origin: Origin,
    ) -> Result<Self, Failure> {
        let mut invitation = parse_invitation(text)?;
        let complete = invitation.clone();

        let mut ranges = outbound::private_ranges(loaded);
        let configured = DialRules::new(&ranges, &[]);
        match origin {
            Origin::Typed => ranges.extend(refused_ranges(&configured, invitation.addresses())),
            Origin::Page => invitation.drop_local_names(),
        }
        let rules = DialRules::new(&ranges, &[]).with_proxy(outbound::proxy(loaded)?);

        let fetched = invitation::fetch(&invitation, &rules).await;
        let fetched = fetched.map_err(|error| fetch_failure(&complete, error))?;

        let reached = fetched.contacts.iter().flat_map(Contact::addresses);
        let private_ranges = refused_ranges(&configured, reached);
        Ok(Self {
            charter: fetched.charter,
            contacts: fetched.contacts,
            private_ranges: private_ranges.iter().map(ToString::to_string).collect(),
        })
    }

    /// Downloads an invitation from `url`, then fetches the network's charter.
    ///
    /// # Errors
    ///
    /// `import_invalid` if the page has no invitation, and the errors of [`Self::from_invitation`].
    pub async fn from_page(loaded: &LoadedConfig, url: &str) -> Result<Self, Failure> {
        let url = format!("{}{PAGE_PATH}", base_url(url));
        let mut body = Vec::new();
        let size = match download(outbound::proxy(loaded)?, &url, PAGE_BYTES_MAX, &mut body).await {
            Ok(size) => size,
            Err(error) => {
                let why = error.to_string();
                let hint = outbound::download_hint(&error);
                return Err(
                    failure!("error-import_invalid-invitation_download", url, why)
                        .hint(
                            hint.unwrap_or_else(|| msg!("hint-import_invalid-invitation_download")),
                        )
                        .with_cause(Cause::Download { url, why }),
                );
            }
        };

        let text = String::from_utf8_lossy(&body);
        if Invitation::parse(&text).is_none() {
            if size > PAGE_BYTES_MAX || text.contains('<') {
                return Err(failure!("error-import_invalid-invitation_html", url)
                    .hint(msg!("hint-import_invalid-invitation_html")));
            }
            return Err(failure!("error-import_invalid-invitation_page", url)
                .hint(msg!("hint-import_invalid-invitation_page")));
        }
        Self::from_invitation(loaded, &text, Origin::Page).await
    }

    /// Reads the charter of a bundle.
    ///
    /// # Errors
    ///
    /// `import_invalid` if the file is not a bundle or has no charter.
    pub fn from_bundle(path: &Path) -> Result<Self, Failure> {
        let charter = open_bundle(path)?.charter();
        Ok(Self {
            charter: charter.ok_or_else(|| {
                failure!("error-import_invalid-bundle_charter", file = path)
                    .hint(msg!("hint-import_invalid-bundle_charter"))
            })?,
            contacts: Vec::new(),
            private_ranges: Vec::new(),
        })
    }

    /// Returns a copy of `loaded` that also allows dialling the contacts' private IP addresses.
    pub fn settings(&self, loaded: &LoadedConfig) -> LoadedConfig {
        let mut loaded = loaded.clone();
        let ranges = &mut loaded.config.network.private_ranges;
        ranges.extend(self.private_ranges.iter().cloned());
        loaded
    }

    /// Remembers the contacts' addresses in the home, and allows the node to dial them. Each
    /// contact replaces any saved contact with the same address.
    pub fn save(&self, loaded: &LoadedConfig) -> Result<(), Failure> {
        if !self.private_ranges.is_empty() {
            let ranges = self.settings(loaded).config.network.private_ranges;
            let list: toml_edit::Array = ranges.iter().collect();
            loaded.set("network.private_ranges", &list.to_string(), false, false)?;
        }
        if self.contacts.is_empty() {
            return Ok(());
        }

        let home = Home::new(loaded.home());
        let earlier = invited_contacts(&home)?;
        let mut seen = BTreeSet::new();
        let mut lines = Vec::new();
        for contact in self.contacts.iter().chain(&earlier) {
            for address in contact.addresses() {
                if seen.insert(address) {
                    lines.push(format!("{address}/p2p/{}\n", contact.peer()));
                }
            }
        }
        lines.truncate(SAVED_ADDRESSES_MAX);
        replace(
            &home.invitation_addresses(),
            PLAIN_MODE,
            lines.concat().as_bytes(),
        )
    }
}

/// Returns the addresses that `home` remembers from invitations, the newest first.
pub fn invited_contacts(home: &Home) -> Result<Vec<Contact>, Failure> {
    let path = home.invitation_addresses();
    match read_text(&path, SAVED_BYTES_MAX) {
        Ok(text) => Ok(text.lines().flat_map(Contact::parse).collect()),
        Err(error) if is_absent(&path, &error) => Ok(Vec::new()),
        Err(error) => Err(io_failure(&path, &error)),
    }
}

/// Guard that deletes a newly created read-only home on drop or Ctrl-C, unless [`keep`](Self::keep)
/// is called.
#[must_use]
pub struct NewHome {
    home: Option<Home>,
    created: Vec<PathBuf>,
    _marks: Vec<Scratch>,
}

impl NewHome {
    /// Creates a read-only home for `charter`. Dropping the returned guard removes only the files
    /// that this call created.
    pub fn create(home: &Home, charter: &Chain) -> Result<Self, Failure> {
        let created = reader::absent_paths(home);
        let marks = created.iter().map(|path| Scratch::mark(path)).collect();
        // If this fails, the files may belong to a concurrent `connect`.
        reader::create(home, charter)?;
        Ok(Self {
            home: Some(home.clone()),
            created,
            _marks: marks,
        })
    }

    pub fn keep(mut self) {
        self.home = None;
    }
}

impl Drop for NewHome {
    fn drop(&mut self) {
        if let Some(home) = &self.home {
            // Fails if another process has opened the home in the meantime, which then keeps it.
            let _ = reader::remove(home, &self.created);
        }
    }
}

/// Converts `error`. If no node was reached, lists each address of `invitation` with its reason.
fn fetch_failure(invitation: &Invitation, error: FetchError) -> Failure {
    let FetchError::Unreachable(reasons) = error else {
        return failure!("error-hash_mismatch-invitation")
            .hint(msg!("hint-hash_mismatch-invitation"));
    };

    let mut attempts = Vec::new();
    for address in invitation.addresses() {
        // An address has no reason if it was not dialled.
        let reason = reasons.get(address).unwrap_or(&DialFailure::NotAllowed);
        attempts.push((display_address(address), *reason));
    }
    let failures = || attempts.iter().map(|(_, reason)| *reason);
    let hint = match outbound::web_server_hint(failures()) {
        Some(hint) => hint,
        None if failures().any(DialFailure::is_at_proxy) => outbound::proxy_scheme_hint(failures())
            .unwrap_or_else(|| msg!("hint-timeout-invitation_proxy", %invitation)),
        None => msg!("hint-timeout-invitation"),
    };
    let message = outbound::list_unreached(msg!("error-timeout-invitation"), attempts);
    Failure::new(ErrorCode::Timeout, message).hint(hint)
}

fn open_bundle(path: &Path) -> Result<Reader<BufReader<std::fs::File>>, Failure> {
    let file = open_file(path).map_err(|error| io_failure(path, &error))?;
    Reader::open(BufReader::new(file)).map_err(|error| match error {
        OpenError::Source(error) => io_failure(path, &error),
        error => bundle::open_failure(error),
    })
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::collections::BTreeMap;

    use kreisnetz_api::i18n::Language;
    use kreisnetz_home::config::{Sources, find_home, load};
    use kreisnetz_home::peer_id;
    use kreisnetz_identity::NetworkId;
    use kreisnetz_testkit::key;

    use super::*;
    use crate::init::test_home;

    /// Returns the error for an invitation whose one address fails with `reason`, with its hints.
    fn refusal(reason: DialFailure) -> String {
        let text = format!("kreisnetz:/ip4/84.200.69.1/tcp/4480,{}", "ab".repeat(32));
        let invitation = parse_invitation(&text).unwrap();
        let reasons = invitation.addresses().iter().map(|to| (to.clone(), reason));
        let failure = fetch_failure(&invitation, FetchError::Unreachable(reasons.collect()));
        let messages = [failure.message()].into_iter().chain(failure.hints());
        messages.map(|text| Language::English.say(text)).collect()
    }

    #[test]
    fn failing_proxy_is_not_answered_with_setting_one() {
        assert!(refusal(DialFailure::TimedOut).contains("proxy.url"));
        let text = refusal(DialFailure::ProxyRefused);
        assert!(text.contains("doctor --pre kreisnetz:/ip4/"), "{text}");
    }

    #[test]
    fn busy_web_server_is_named_with_its_status() {
        assert!(refusal(DialFailure::TooManyRequests).contains("429"));
    }

    #[test]
    fn remembers_contacts_outside_the_settings() {
        let folder = tempfile::TempDir::new().unwrap();
        let home = test_home(folder.path(), "uelzen", None);
        let loaded = || {
            let system = folder.path().join("etc");
            let variables = BTreeMap::new();
            let location = find_home(Some(home.root()), &variables, &system);
            load(Sources {
                location,
                system,
                variables,
            })
            .unwrap()
        };
        let addresses = [1, 2, 3, 4].map(|number| {
            let peer = peer_id(&key(number));
            format!("/ip4/84.200.69.{number}/tcp/4480/p2p/{peer}")
        });
        let contacts = addresses
            .iter()
            .map(|address| Contact::parse(address).unwrap());
        let network = Network {
            charter: Chain::unfounded(NetworkId::production(), "kreisnetz"),
            contacts: contacts.collect(),
            private_ranges: Vec::new(),
        };

        for _ in 0..2 {
            network.save(&loaded()).unwrap();
            assert_eq!(invited_contacts(&home).unwrap(), network.contacts);
        }
        assert!(loaded().config.network.bootstrap.is_empty());
    }
}
