//! Validates and resolves an `init` request before anything is written.

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{Admission, Publisher};
use kreisnetz_catalog::Chain;
use kreisnetz_entries::contact::is_email;
use kreisnetz_entries::naming::Claim;
use kreisnetz_home::config::{LoadedConfig, login, proxy_authority};
use kreisnetz_identity::{NetworkId, PublisherId};
use kreisnetz_net::dial_rules::ascii_domain;

use crate::init::InitRequest;
use kreisnetz_authoring::owner::IdentityOwner;
use kreisnetz_home::{Home, charter_file};

/// Default name of the production network.
const NETWORK_NAME: &str = "kreisnetz";

/// Validated input for a new identity.
pub(super) struct Plan {
    pub(super) holder: IdentityOwner,
    pub(super) charter: Chain,
    /// Whether the home already has a charter.
    pub(super) has_charter: bool,
    /// Whether the `--network` file has a charter version that is ignored because the home keeps
    /// its existing charter.
    is_file_unused: bool,
}

impl Plan {
    pub(super) fn from_request(request: &InitRequest) -> Result<Self, Failure> {
        let home = Home::new(&request.home);
        let read = |path| home.as_user(path, || read_network_file(path));
        let given = request.network.as_deref().map(read);
        Self::new(request, given.transpose()?)
    }

    /// Plans with the charter `given`, unless the home has one.
    pub(super) fn new(request: &InitRequest, given: Option<Chain>) -> Result<Self, Failure> {
        let holder = super::holder::from_request(request)?;
        check_contact(&request.contact)?;
        check_proxy(&request.proxy)?;

        let home = Home::new(&request.home);
        let existing = if home.charter().exists() {
            Some(charter_file::load(&home)?)
        } else {
            None
        };
        let mut is_file_unused = false;
        if let (Some(existing), Some(given)) = (&existing, &given) {
            charter_file::require_network(given, existing.network())?;
            is_file_unused = !existing.contains(&given.digest());
        }

        let has_charter = existing.is_some();
        let known = existing.as_deref().cloned().or(given);
        let charter = if request.found.is_some() {
            charter_for_founder(&home, known)?
        } else {
            known.ok_or_else(no_network)?
        };

        Ok(Self {
            holder,
            charter,
            has_charter,
            is_file_unused,
        })
    }

    pub(super) fn needs_charter(&self) -> bool {
        self.is_file_unused || !charter_file::is_founded(&self.charter)
    }
}

/// Returns the charter that a founder starts from. Only a repeated `init` may already know one.
fn charter_for_founder(home: &Home, known: Option<Chain>) -> Result<Chain, Failure> {
    let Some(charter) = known else {
        return Ok(Chain::unfounded(NetworkId::production(), NETWORK_NAME));
    };
    if home.is_reader() || !home.is_initialised() {
        return Err(
            failure!("error-usage-found_connected", name = %charter.name)
                .hint(msg!("hint-usage-found_connected")),
        );
    }
    Ok(charter)
}

/// Returns the error that asks the user to choose a network.
pub fn no_network() -> Failure {
    failure!("error-missing_input-network").hint(msg!("hint-missing_input-network"))
}

/// Reads the charter from the `--network` file. Fails if it has too few signatures.
fn read_network_file(path: &std::path::Path) -> Result<Chain, Failure> {
    let chain = charter_file::read(path)?;
    let approval = chain.approval();
    if approval.is_some_and(|approval| approval.signers.len() < approval.needed) {
        return Err(failure!(
            "error-signatures_missing-charter_proposal",
            file = path.display()
        )
        .hint(msg!("hint-signatures_missing-charter_proposal")));
    }
    Ok(chain)
}

/// Accepts `env`, `none`, an empty text or the URL of a proxy without a password.
pub fn check_proxy(proxy: &str) -> Result<(), Failure> {
    if login::has_password(proxy) {
        return Err(failure!("error-usage-proxy_password").hint(msg!("doctor-proxy-password-hint")));
    }
    if !matches!(proxy, "env" | "none" | "") && proxy_authority(proxy).is_none() {
        return Err(
            failure!("error-usage-wrong_proxy", value = proxy).hint(msg!("hint-usage-wrong_proxy"))
        );
    }
    Ok(())
}

/// Returns a copy of `loaded` in which `proxy`, if given, replaces `proxy.url`.
pub fn with_proxy(loaded: &LoadedConfig, proxy: Option<&str>) -> Result<LoadedConfig, Failure> {
    let mut settings = loaded.clone();
    if let Some(url) = proxy {
        check_proxy(url)?;
        url.clone_into(&mut settings.config.proxy.url);
    }
    Ok(settings)
}

/// Accepts an e-mail address that an entry can hold.
pub fn check_contact(contact: &str) -> Result<(), Failure> {
    if contact.is_empty() {
        return Err(failure!("error-missing_input-flag", flag = "--contact")
            .hint(msg!("hint-missing_input-flag", flag = "--contact")));
    }
    if let Some((mailbox, domain)) = contact.split_once('@')
        && !domain.is_ascii()
        && let Some(ascii) = ascii_domain(domain)
    {
        return Err(failure!(
            "error-usage-contact_umlaut",
            ascii = format!("{mailbox}@{ascii}")
        ));
    }
    if !is_email(contact) {
        return Err(failure!("error-usage-contact", value = contact));
    }
    Ok(())
}

/// Returns the API representation of the new publisher.
pub(super) fn publisher(plan: &Plan, id: &PublisherId) -> Publisher {
    let holder = &plan.holder;
    let claim = Claim {
        ags: holder.ags(),
        name: &holder.full_name(),
    };
    Publisher {
        id: id.to_string(),
        ags: holder.ags().map(|ags| ags.to_string()),
        slug: claim.slug(id),
        name: claim.name().into(),
        land: holder.ags().map(|ags| ags.land().to_owned()),
        kind: holder.kind(),
        admission: Admission::Own,
        disputed: false,
    }
}
