//! Asks members for their vouches: writes the e-mail, and submits the identity to their nodes.
//!
//! The e-mail contains the identity too. Nodes do not relay the identities of strangers, and the
//! newcomer may be unable to reach the member's node.

use std::time::Duration;

use futures::future::join_all;
use kreisnetz_address::Contact;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::{Language, msg};
use kreisnetz_api::{Application, AskedMember, InitData};
use kreisnetz_home::config::LoadedConfig;
use kreisnetz_home::{Home, PLAIN_MODE, identity_file, replace};
use kreisnetz_identity::Identity;
use kreisnetz_net::client::Client;
use kreisnetz_net::dial_rules::DialRules;
use kreisnetz_protocol::{Request, Response};

use crate::outbound;

const MAIL_FILE: &str = "buergschaft.txt";
/// Prefix that marks an argument of `vouch` as an encoded identity.
const PREFIX: &str = "kreisnetz-antrag:";
/// Number of identity bytes per line of the e-mail. Mail programs wrap long lines.
const LINE_BYTES: usize = 32;
/// Timeout for sending the identity to all members' nodes.
const SUBMIT_TIMEOUT: Duration = Duration::from_secs(8);
/// Maximum number of nodes tried for one member.
const NODES_MAX: usize = 2;

/// Asks `vouchers` to vouch for this county: writes the request e-mail to a file, and sends our
/// identity to their nodes.
///
/// # Errors
///
/// An error reading the identity or writing the e-mail.
pub fn prepare(
    loaded: &LoadedConfig,
    data: &InitData,
    vouchers: Vec<AskedMember>,
) -> Result<Application, Failure> {
    let home = Home::new(loaded.home());
    let identity = identity_file::read(&home.identity())?;
    let mail = mail(&identity, data, &loaded.config.node.contact, &vouchers);
    let path = home.resolve(MAIL_FILE);
    replace(&path, PLAIN_MODE, mail.as_bytes())?;

    Ok(Application {
        members: submit(loaded, &identity, vouchers)?,
        mail,
        file: path.display().to_string(),
    })
}

/// Parses an applicant's identity from an argument of the `vouch` command. Ignores line breaks and
/// e-mail quote markers.
///
/// Returns `None` if the argument is not an encoded identity.
pub fn parse(argument: &str) -> Result<Option<Identity>, Failure> {
    let Some(text) = argument.trim_start().strip_prefix(PREFIX) else {
        return Ok(None);
    };
    let digits: String = text.chars().filter(char::is_ascii_hexdigit).collect();
    let invalid = || {
        failure!("error-import_invalid-application").hint(msg!("hint-import_invalid-application"))
    };
    let bytes = hex::decode(digits).map_err(|_| invalid())?;
    let identity = Identity::verify_in_any_network(&bytes).map_err(|_| invalid())?;
    Ok(Some(identity))
}

fn mail(identity: &Identity, data: &InitData, contact: &str, vouchers: &[AskedMember]) -> String {
    let mailboxes = vouchers.iter().filter_map(|voucher| voucher.email.as_ref());
    let mailboxes: Vec<_> = mailboxes.map(|mailbox| mailbox.as_untrusted()).collect();
    let name = identity.name();
    let to = msg!("join-mail-to", addresses = mailboxes.join(", "));
    let request = msg!(
        "join-mail-request",
        name,
        network = data.network.name,
        digits = data.check_digits,
        charter = data.network.check_digits,
    );
    let closing = msg!("join-mail-closing", name, contact);

    let lines: Vec<_> = identity
        .bytes()
        .chunks(LINE_BYTES)
        .map(hex::encode)
        .collect();
    format!(
        "{}\n{}\n\nkreisnetz vouch '{PREFIX}\n{}'\n\n{}\n",
        Language::German.say(to),
        Language::German.say(request),
        lines.join("\n"),
        Language::German.say(closing),
    )
}

fn submit(
    loaded: &LoadedConfig,
    identity: &Identity,
    vouchers: Vec<AskedMember>,
) -> Result<Vec<AskedMember>, Failure> {
    let rules = outbound::dial_rules(loaded)?;
    let request = Request::Introduce(identity.bytes().to_vec()).encode();
    let ask = async |member: AskedMember| {
        let addresses = member.addresses.iter();
        let nodes = Contact::merged(addresses.filter_map(|address| Contact::parse(address).ok()));
        let attempts = nodes.iter().take(NODES_MAX);
        let attempts = attempts
            .map(|node| tokio::time::timeout(SUBMIT_TIMEOUT, submit_to(&rules, node, &request)));
        let results = join_all(attempts).await;
        AskedMember {
            notified: results.into_iter().any(|result| result == Ok(true)),
            ..member
        }
    };

    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .map_err(Failure::internal)?;
    let members = runtime.block_on(join_all(vouchers.into_iter().map(&ask)));
    // A name lookup that hangs must not delay the exit.
    runtime.shutdown_background();
    Ok(members)
}

async fn submit_to(rules: &DialRules, node: &Contact, request: &[u8]) -> bool {
    let Ok(mut client) = Client::connect(rules, node.addresses()).await else {
        return false;
    };
    client.peer() == node.peer() && matches!(client.ask(request).await, Ok((Response::End, _)))
}
