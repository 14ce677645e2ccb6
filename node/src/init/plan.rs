//! Checks the request of `init` and looks up what it names, before anything is made.

use std::path::Path;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{Admission, Publisher};
use kreisnetz_catalog::NetworkFile;
use kreisnetz_entries::person;
use kreisnetz_identity::PublisherId;
use kreisnetz_net::proxy::Proxy;

use super::holder::Holder;
use crate::derived::own_slug;
use crate::home::{Home, io_failure, read_text};
use crate::init::InitRequest;
use crate::network::founding::FILE_BYTES_MAX;

/// What is shown as examples of mailboxes of an office, never of a person.
const ROLE_MAILBOXES: &str = "digital@…, it@…, poststelle@…";
/// The network that comes with the program: an example that founds nothing.
const SHIPPED_NETWORK: &str = include_str!("../../../config/network.toml");

/// The checked input for a new identity.
pub(super) struct Plan {
    pub(super) holder: Holder,
    pub(super) network: NetworkFile,
    pub(super) network_text: String,
    /// The file lies in the home already and is not written again.
    pub(super) network_is_there: bool,
}

impl Plan {
    pub(super) fn of(request: &InitRequest) -> Result<Self, Failure> {
        let holder = Holder::wanted(request)?;
        check_contact(&request.contact)?;
        let proxy = request.proxy.as_str();
        if !matches!(proxy, "env" | "none" | "") && Proxy::new(proxy, "", None).is_err() {
            return Err(Failure::new(ErrorCode::Usage)
                .detail("wrong_proxy")
                .with("value", proxy));
        }
        let home = Home::new(&request.home);
        let own = home.network();
        let source = request.network.clone().unwrap_or_else(|| own.clone());
        let network_text = match &request.network {
            None if !own.exists() => SHIPPED_NETWORK.to_owned(),
            _ => read_text(&source, FILE_BYTES_MAX).map_err(|error| io_failure(&source, &error))?,
        };
        let network = parse_network(&source, &network_text)?;
        let network_is_there = own.exists();
        if network_is_there && source != own {
            let text = read_text(&own, FILE_BYTES_MAX).map_err(|error| io_failure(&own, &error))?;
            let there = parse_network(&own, &text)?;
            if there.id() != network.id() {
                return Err(Failure::new(ErrorCode::NetworkMismatch)
                    .with("expected", there.id())
                    .with("found", network.id()));
            }
        }
        Ok(Self {
            holder,
            network,
            network_text,
            network_is_there,
        })
    }
}

fn parse_network(path: &Path, text: &str) -> Result<NetworkFile, Failure> {
    NetworkFile::parse(text).map_err(|error| {
        Failure::new(ErrorCode::ConfigInvalid)
            .with("reason", format!("{}: {error}", path.display()))
    })
}

fn check_contact(contact: &str) -> Result<(), Failure> {
    if contact.is_empty() {
        return Err(Failure::new(ErrorCode::MissingInput).with("flag", "--contact"));
    }
    let failure = Failure::new(ErrorCode::Usage)
        .detail("values")
        .with("flag", "--contact")
        .with("value", contact);
    let is_role = person::is_email(contact) && person::check_mailbox(contact).is_ok();
    if is_role {
        Ok(())
    } else {
        Err(failure.with("allowed", ROLE_MAILBOXES))
    }
}

/// Returns the publisher as its own node shows it.
pub(super) fn publisher(plan: &Plan, id: &PublisherId) -> Publisher {
    let holder = &plan.holder;
    let slug = match holder {
        Holder::County(county) => county.slug().to_owned(),
        Holder::Municipality { name, .. } | Holder::Partner { name } => {
            own_slug(name, holder.ags(), id)
        }
    };
    Publisher {
        id: id.to_string(),
        ags: holder.ags().map(|ags| ags.to_string()),
        slug,
        name: holder.name().as_str().into(),
        land: holder.ags().map(|ags| ags.land().to_owned()),
        kind: holder.kind(),
        admission: Admission::Own,
    }
}
