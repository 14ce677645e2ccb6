//! The metadata of a setting, and the validation of its values.

use std::net::{IpAddr, SocketAddr};

use http::uri::{Authority, Scheme, Uri};
use ipnet::IpNet;
use kreisnetz_address::{PORT_HTTPS, https_address};
use kreisnetz_api::i18n::{Message, msg};
use kreisnetz_entries::contact::is_email;
use multiaddr::{Multiaddr, Protocol};
use toml::Value;

use super::login;
use super::units::{Rate, Size};

const PROXY_URL: &str = "proxy.url";
const PROXY_EXCEPT: &str = "proxy.except";
const MAIL_FROM: &str = "mail.from";
const USER_LISTS: [&str; 2] = ["web.editors", "web.approvers"];

/// Defines `Config`, a struct for each of its sections, and the table `SECTIONS`.
macro_rules! settings {
    ($(
        $(#[doc = $section_doc:literal])+
        $section:ident: $struct:ident {$(
            $(#[doc = $doc:literal])+
            $name:ident: $type:ty = $default:tt, $kind:expr;
        )+}
    )+) => {
        /// The typed values of all settings.
        #[derive(Clone, Debug, Deserialize, PartialEq)]
        pub struct Config {
            $(pub $section: $struct,)+
        }

        $(
            $(#[doc = $section_doc])+
            #[derive(Clone, Debug, Deserialize, PartialEq)]
            pub struct $struct {
                $($(#[doc = $doc])+ pub $name: $type,)+
            }
        )+

        pub(super) const SECTIONS: &[Section] = &[$(Section {
            name: stringify!($section),
            #[cfg(test)]
            doc: concat!($($section_doc),+),
            keys: &[$(Key {
                name: concat!(stringify!($section), ".", stringify!($name)),
                #[cfg(test)]
                doc: concat!($($doc),+),
                kind: $kind,
                default: stringify!($default),
            }),+],
        }),+];
    };
}
pub(super) use settings;

/// A section of the config file, such as `[network]`.
pub(super) struct Section {
    pub(super) name: &'static str,
    /// For `config/node.toml`, which a test generates.
    #[cfg(test)]
    pub(super) doc: &'static str,
    pub(super) keys: &'static [Key],
}

/// The metadata of a setting.
#[derive(Debug)]
pub struct Key {
    /// The full name of the setting, in the form `section.key`.
    pub name: &'static str,
    /// For `config/node.toml`, which a test generates.
    #[cfg(test)]
    pub(super) doc: &'static str,
    pub(super) kind: Kind,
    /// The default value, in TOML syntax.
    pub(super) default: &'static str,
}

/// The values that a setting accepts. Bounds are inclusive.
#[derive(Clone, Copy, Debug)]
pub(super) enum Kind {
    Bool,
    Count(i64, i64),
    Choice(&'static [&'static str]),
    Text(Format),
    List(Format),
}

/// A rule that a string setting must satisfy.
#[derive(Clone, Copy, Debug)]
pub(super) struct Format {
    /// Builds the message for a setting and its invalid value.
    problem: fn(&str, &str) -> Message,
    accepts: fn(&str) -> bool,
    /// Whether a value can reveal something about the county, unlike a mere quantity.
    is_private: bool,
}

impl Format {
    const fn new(problem: fn(&str, &str) -> Message, accepts: fn(&str) -> bool) -> Self {
        Self {
            problem,
            accepts,
            is_private: true,
        }
    }

    const fn public(mut self) -> Self {
        self.is_private = false;
        self
    }
}

pub(super) const ANY: Format = Format::new(
    |key, value| msg!("problem-config_wrong_text", key, value),
    |_| true,
);
/// Like [`ANY`], for the items of a list.
pub(super) const ANY_ITEM: Format = Format::new(
    |key, value| msg!("problem-config_wrong_list", key, value),
    |_| true,
);

pub(super) const SIZE: Format = Format::new(
    |key, value| msg!("problem-config_wrong_size", key, value),
    |text| text.parse::<Size>().is_ok(),
)
.public();
pub(super) const RATE: Format = Format::new(
    |key, value| msg!("problem-config_wrong_rate", key, value),
    |text| text.parse::<Rate>().is_ok(),
)
.public();

/// A host name as browsers send it.
pub(super) const HOST_NAME: Format = Format::new(
    |key, value| msg!("problem-config_wrong_host_name", key, value),
    |text| text.is_ascii() && !text.ends_with('.'),
);

/// Accepts one email address or the empty string.
pub(super) const MAILBOX: Format = Format::new(
    |key, value| msg!("problem-config_wrong_mailbox", key, value),
    |text| {
        let is_part = |part: &str| {
            !part.is_empty() && !part.contains(|c: char| c.is_whitespace() || "@<>,;:".contains(c))
        };
        let parts = text.split_once('@');
        text.is_empty() || parts.is_some_and(|(name, domain)| is_part(name) && is_part(domain))
    },
);

/// Accepts an email address in upper or lower case.
pub(super) const RECIPIENT: Format = Format::new(
    |key, value| msg!("problem-config_wrong_recipient", key, value),
    |text| is_email(&text.to_ascii_lowercase()),
);

/// Accepts `host:port` or the empty string.
pub(super) const RELAY: Format = Format::new(
    |key, value| msg!("problem-config_wrong_relay", key, value),
    |text| matches!(text, "" | "none") || (HOST_PORT.accepts)(text),
);

pub(super) const PROXY: Format = Format::new(
    |key, value| msg!("problem-config_wrong_proxy", key, value),
    |text| matches!(text, "env" | "none") || proxy_authority(text).is_some(),
);

/// Parses a proxy URL. The scheme must be `http:` or absent. A URL with a path names a file for
/// automatic configuration, such as `wpad.dat`, and is refused.
pub fn proxy_authority(url: &str) -> Option<Authority> {
    let uri = url.parse::<Uri>().ok()?.into_parts();
    let is_http = uri.scheme.is_none_or(|scheme| scheme == Scheme::HTTP);
    let has_path = uri.path_and_query.is_some_and(|path| path != "/");
    if is_http && !has_path {
        uri.authority
    } else {
        None
    }
}

pub(super) const ADDRESS: Format = Format::new(
    |key, value| msg!("problem-config_wrong_external", key, value),
    |text| parse_address(text).is_some(),
);

/// Parses `HOST:PORT`, `https://HOST` or any multiaddress.
pub(super) fn parse_address(text: &str) -> Option<Multiaddr> {
    if text.starts_with('/') {
        return text.parse().ok();
    }
    if let Ok(socket) = text.parse::<SocketAddr>() {
        return Some(Multiaddr::from(socket.ip()).with(Protocol::Tcp(socket.port())));
    }
    if let Some(address) = https_address(text) {
        let has_usual_port = address.iter().any(|part| part == Protocol::Tcp(PORT_HTTPS));
        return has_usual_port.then_some(address);
    }

    let authority: Authority = text.parse().ok()?;
    let (host, port) = (authority.host(), authority.port_u16()?);
    // A DNS zone writes a name with a final dot.
    let address = format!("/dns/{}/tcp/{port}", host.strip_suffix('.').unwrap_or(host));
    address.parse().ok().filter(|_| !text.contains('@'))
}

/// An IP address and a TCP port, as `IP:PORT` or as a multiaddress.
pub(super) const LISTEN_ADDRESS: Format = Format::new(
    |key, value| msg!("problem-config_wrong_address", key, value),
    |text| {
        parse_address(text).is_some_and(|address| {
            let parts: Vec<_> = address.iter().collect();
            matches!(
                parts[..],
                [Protocol::Ip4(_) | Protocol::Ip6(_), Protocol::Tcp(_)]
            )
        })
    },
);

/// A multiaddress that ends in a peer id.
pub(super) const PEER: Format = Format::new(
    |key, value| msg!("problem-config_wrong_peer", key, value),
    |text| {
        text.parse()
            .is_ok_and(|mut address: Multiaddr| matches!(address.pop(), Some(Protocol::P2p(_))))
    },
);

/// Accepts a CIDR range whose host bits are zero. Other ranges, such as `10.1.0.0/8`, are rejected
/// as likely typos.
pub(super) const RANGE: Format = Format::new(
    |key, value| msg!("problem-config_wrong_range", key, value),
    |text| text.parse().is_ok_and(|net: IpNet| net == net.trunc()),
);

pub(super) const HOST_PORT: Format = Format::new(
    |key, value| msg!("problem-config_wrong_host_port", key, value),
    |text| {
        let is_named = |(host, port): (&str, &str)| !host.is_empty() && port.parse::<u16>().is_ok();
        text.parse::<SocketAddr>().is_ok() || text.split_once(':').is_some_and(is_named)
    },
);

pub(super) const OPTIONAL_IP_PORT: Format = Format::new(
    |key, value| msg!("problem-config_wrong_host_port", key, value),
    |text| text.is_empty() || text.parse::<SocketAddr>().is_ok(),
);

pub(super) const IP_PORT_OR_SOCKET: Format = Format::new(
    |key, value| msg!("problem-config_wrong_listener", key, value),
    |text| text.starts_with('/') || text.parse::<SocketAddr>().is_ok(),
);

/// Accepts an HTTP or HTTPS URL, or the empty string.
pub(super) const URL: Format = Format::new(
    |key, value| msg!("problem-config_wrong_url", key, value),
    |text| text.is_empty() || split_url(text).is_some() && !text.contains(char::is_whitespace),
);

/// Accepts a base URL to which paths can be appended, or the empty string.
pub(super) const SITE: Format = Format::new(
    |key, value| msg!("problem-config_wrong_site", key, value),
    |text| text.is_empty() || split_url(text).is_some_and(|(_, path)| is_base_path(path)),
);

/// Accepts a URL without a path. The value is safe to use in a `Content-Security-Policy` header.
pub(super) const ORIGIN: Format = Format::new(
    |key, value| msg!("problem-config_wrong_origin", key, value),
    |text| split_url(text).is_some_and(|(_, path)| matches!(path, "" | "/")),
);

pub(super) const BASE_PATH: Format = Format::new(
    |key, value| msg!("problem-config_wrong_base_path", key, value),
    is_base_path,
);

/// Splits an HTTP or HTTPS URL into its origin and the rest.
pub(super) fn split_url(text: &str) -> Option<(&str, &str)> {
    let rest = text
        .strip_prefix("https://")
        .or_else(|| text.strip_prefix("http://"))?;
    let (host, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
    let is_plain = |c: char| c.is_ascii_alphanumeric() || ".-:[]".contains(c);
    if host.is_empty() || !host.chars().all(is_plain) {
        return None;
    }
    Some(text.split_at(text.len() - path.len()))
}

/// Whether `text` is empty or a plain absolute URL path.
fn is_base_path(text: &str) -> bool {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "-._~".contains(c);
    let mut segments = text.strip_suffix('/').unwrap_or(text).split('/');
    segments.next() == Some("")
        && segments.all(|part| !matches!(part, "" | "." | "..") && part.chars().all(is_plain))
}

/// Whether an item of `proxy.except` can match some host.
fn is_exception(item: &str) -> bool {
    item.split(',').map(str::trim).all(|part| {
        let domain = part.strip_prefix("*.").unwrap_or(part).trim_matches('.');
        let is_name = domain
            .chars()
            .all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c));
        // The beginning of an address, such as `192.168.`, is compared only with names.
        let is_number = domain.chars().all(|c| c.is_ascii_digit() || c == '.');
        matches!(part, "" | "*")
            || part.parse::<IpAddr>().is_ok()
            || part.parse::<IpNet>().is_ok()
            || (is_name && !is_number && !part.contains(".."))
    })
}

/// Whether `name` is rather several names. `Muster, Maria` and `CN=Muster,OU=IT` are one.
fn is_list(name: &str) -> bool {
    let parts: Vec<&str> = name.split([',', ';']).map(str::trim).collect();
    let is_word = |part: &&str| part.starts_with(char::is_uppercase) && !part.contains(['.', '@']);
    let is_person = parts.len() == 2 && parts.iter().all(is_word);
    let is_quoted = name.starts_with(['[', '"', '\'', '„', '“']);
    let logins = name
        .split_whitespace()
        .filter(|word| word.trim_end_matches('.').contains(['.', '@']));
    is_quoted
        || name.contains(char::is_control)
        || (logins.count() > 1 && !name.contains('='))
        || (parts.len() > 1 && !is_person && !name.contains('='))
}

impl Key {
    /// Whether the setting's value may be confidential. This is true for all free text.
    pub const fn is_private(&self) -> bool {
        matches!(self.kind, Kind::Text(format) | Kind::List(format) if format.is_private)
    }

    /// Says why a valid `value` is probably not what was meant. It is then refused as a new value, but
    /// works as a stored one.
    pub(super) fn doubt(&self, value: &Value) -> Option<Message> {
        let key = self.name;
        let mut items = value
            .as_array()
            .into_iter()
            .flatten()
            .filter_map(Value::as_str);
        if self.has_password(value) {
            Some(msg!("problem-config_password", key))
        } else if value.to_string().contains(char::REPLACEMENT_CHARACTER) {
            Some(msg!("problem-config_encoding", key))
        } else if USER_LISTS.contains(&key) && items.any(is_list) {
            Some(msg!(
                "problem-config_joined_names",
                key,
                value = value.to_string()
            ))
        } else if key == PROXY_EXCEPT
            && let Some(value) = items.find(|item| !is_exception(item))
        {
            Some(msg!("problem-config_wrong_exception", key, value))
        } else if key == MAIL_FROM
            && let Some(address) = value.as_str()
            && !address.is_empty()
            && !(RECIPIENT.accepts)(address)
        {
            Some((RECIPIENT.problem)(key, &value.to_string()))
        } else {
            None
        }
    }

    pub(super) fn has_password(&self, value: &Value) -> bool {
        self.name == PROXY_URL && value.as_str().is_some_and(login::has_password)
    }

    /// Returns `value` as it may be printed.
    pub(super) fn masked(&self, value: &Value) -> Value {
        match value {
            Value::String(url) if self.name == PROXY_URL => login::mask_password(url).into(),
            Value::Array(items) => {
                Value::Array(items.iter().map(|item| self.masked(item)).collect())
            }
            _ => value.clone(),
        }
    }

    /// Splits the name into section and key.
    pub(super) fn parts(&self) -> (&'static str, &'static str) {
        self.name.split_once('.').unwrap_or((self.name, ""))
    }

    /// Returns the name of the environment variable.
    pub(super) fn variable(&self) -> String {
        let name = self.name.to_ascii_uppercase().replace('.', "__");
        format!("KREISNETZ_{name}")
    }

    pub(super) fn default_value(&self) -> Value {
        self.parse(self.default)
    }

    /// Parses a value for this setting. The syntax is TOML, but strings need no quotes and a single
    /// list item needs no brackets.
    pub(super) fn parse(&self, text: &str) -> Value {
        let literal = text.trim().parse::<Value>().ok();
        match self.kind {
            Kind::Bool | Kind::Count(..) => literal,
            Kind::List(_) => literal
                .filter(Value::is_array)
                .or_else(|| Some(vec![text].into())),
            _ => literal.filter(Value::is_str),
        }
        .unwrap_or_else(|| text.into())
    }

    pub(super) fn accepts(&self, value: &Value) -> bool {
        match (self.kind, value) {
            (Kind::Bool, Value::Boolean(_)) => true,
            (Kind::Count(min, max), Value::Integer(count)) => (min..=max).contains(count),
            (Kind::Choice(allowed), Value::String(text)) => allowed.contains(&text.as_str()),
            (Kind::Text(format), Value::String(text)) => (format.accepts)(text),
            (Kind::List(format), Value::Array(items)) => items
                .iter()
                .all(|item| item.as_str().is_some_and(format.accepts)),
            _ => false,
        }
    }

    /// Says that `value` is invalid, and which values are accepted.
    pub(super) fn objection(&self, value: &Value) -> Message {
        let key = self.name;
        if self.has_password(value) {
            return msg!("problem-config_password", key);
        }
        let value = self.masked(value).to_string();
        match self.kind {
            Kind::Bool => msg!("problem-config_wrong_switch", key, value),
            Kind::Count(least, limit) => {
                msg!("problem-config_wrong_count", key, value, %least, %limit)
            }
            Kind::Choice(choices) => {
                let allowed = choices.join(", ");
                msg!("problem-config_wrong_choice", key, value, allowed)
            }
            Kind::Text(format) | Kind::List(format) => (format.problem)(key, &value),
        }
    }
}
