//! Outbound proxy configuration.

use std::collections::BTreeMap;
use std::path::Path;

use http::uri::Authority;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use zeroize::Zeroizing;

use super::key::proxy_authority;
use super::load::LoadedConfig;
use crate::{Home, io_failure, read_login};

/// Maximum size of the proxy credentials file.
const PASSWORD_BYTES_MAX: u64 = 4 * 1024;

/// The variables that name the proxy for tunnels, in curl's order of precedence.
const TUNNEL_VARIABLES: [&str; 4] = ["https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY"];

/// The same for `http:` URLs. curl ignores `HTTP_PROXY`, because a web server's client can set it.
const HTTP_VARIABLES: [&str; 3] = ["http_proxy", "all_proxy", "ALL_PROXY"];

/// Variables listing the hosts that bypass the proxy.
const NO_PROXY_VARIABLES: [&str; 2] = ["no_proxy", "NO_PROXY"];

/// The HTTP proxies, as the settings and the environment name them.
pub struct ProxySettings {
    /// The proxy for other nodes and for `https:` URLs.
    pub tunnels: Option<Authority>,
    /// The proxy for `http:` URLs, or the variable that names one which the node cannot use.
    pub http: Option<Result<Authority, &'static str>>,
    /// The hosts that bypass the proxy, in the syntax of `NO_PROXY`.
    pub except: String,
    /// `name:password`, from the password file.
    pub password: Option<Zeroizing<String>>,
}

impl LoadedConfig {
    /// Returns the configured proxy, taken from the environment if `proxy.url` is `env`.
    ///
    /// # Errors
    ///
    /// `config_invalid` if the proxy URL or the credentials are malformed, or an error reading the
    /// password file.
    pub fn proxy(&self) -> Result<Option<ProxySettings>, Failure> {
        let settings = &self.config.proxy;
        let [tunnels, http] = match settings.url.as_str() {
            "none" => return Ok(None),
            "env" => [&TUNNEL_VARIABLES[..], &HTTP_VARIABLES]
                .map(|names| first_set(self.variables(), names)),
            url => [Some(("proxy.url", url)); 2],
        };
        let tunnels = tunnels.map(|(key, url)| {
            proxy_authority(url).ok_or_else(|| {
                failure!("error-config_invalid-proxy", %key).hint(msg!("hint-config_invalid-proxy"))
            })
        });
        let tunnels = tunnels.transpose()?;
        // A node rarely fetches such a URL, so a kind of proxy that we cannot use must not stop it.
        // Only the download fails, which would otherwise bypass the proxy.
        let http = http.map(|(key, url)| proxy_authority(url).or(tunnels.clone()).ok_or(key));
        if tunnels.is_none() && http.is_none() {
            return Ok(None);
        }

        // `NO_PROXY` has no star in front of a domain.
        let mut except = settings.except.join(",").replace("*.", ".");
        if settings.url == "env"
            && let Some((_, more)) = first_set(self.variables(), &NO_PROXY_VARIABLES)
        {
            except = format!("{except},{}", more.replace(char::is_whitespace, ","));
        }

        let password = if settings.password_file.as_os_str().is_empty() {
            None
        } else {
            let path = Home::new(self.home()).resolve(&settings.password_file);
            Some(read_password(&path)?)
        };

        Ok(Some(ProxySettings {
            tunnels,
            http,
            except,
            password,
        }))
    }
}

/// Reads `name:password` from a file.
fn read_password(path: &Path) -> Result<Zeroizing<String>, Failure> {
    let line = read_login(path, PASSWORD_BYTES_MAX).map_err(|error| io_failure(path, &error))?;
    if !line.contains(':') {
        return Err(
            failure!("error-config_invalid-proxy_password", path = path.display())
                .hint(msg!("hint-config_invalid-proxy_password")),
        );
    }
    Ok(Zeroizing::new(line))
}

/// Returns the name and value of the first non-empty variable.
fn first_set<'a>(
    variables: &'a BTreeMap<String, String>,
    names: &[&'static str],
) -> Option<(&'static str, &'a str)> {
    names.iter().find_map(|name| {
        let value = variables.get(*name)?.trim();
        (!value.is_empty()).then_some((*name, value))
    })
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::fs;

    use crate::config::{HomeLocation, LoadedConfig, Sources, load};

    const PROXY: (&str, &str) = ("HTTPS_PROXY", "http://proxy.intern:3128");

    fn loaded(text: &str, variables: &[(&str, &str)]) -> (tempfile::TempDir, LoadedConfig) {
        let home = tempfile::tempdir().unwrap();
        fs::write(home.path().join("config.toml"), text).unwrap();
        fs::write(home.path().join("proxy.txt"), "uelzen:geheim\n").unwrap();
        fs::write(home.path().join("empty.txt"), "\n").unwrap();
        let place = HomeLocation {
            home: home.path().to_owned(),
            explicit: true,
        };
        let sources = Sources {
            location: place,
            system: home.path().join("etc"),
            variables: variables
                .iter()
                .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()))
                .collect(),
        };
        let loaded = load(sources).unwrap();
        (home, loaded)
    }

    #[test]
    fn settings_override_proxy_variables() {
        let proxy = |text: &str, variables: &[(&str, &str)]| {
            let proxy = loaded(text, variables).1.proxy().unwrap()?;
            Some(format!("{} except {}", proxy.tunnels?, proxy.except))
        };
        let from_variable = Some("proxy.intern:3128 except ".to_owned());
        assert_eq!(proxy("", &[PROXY]), from_variable);
        assert_eq!(proxy("", &[("all_proxy", PROXY.1)]), from_variable);
        assert_eq!(proxy("", &[]), None);
        assert_eq!(proxy("[proxy]\nurl = \"none\"", &[PROXY]), None);
        let both = [PROXY, ("NO_PROXY", "b.de")];
        assert_eq!(
            proxy("[proxy]\nexcept = [\"a.de\"]", &both).unwrap(),
            "proxy.intern:3128 except a.de,b.de"
        );
        assert_eq!(
            proxy("[proxy]\nurl = \"proxy:80\"\nexcept = [\"a.de\"]", &both).unwrap(),
            "proxy:80 except a.de"
        );
    }

    #[test]
    fn exception_may_begin_with_a_star() {
        let settings = "[proxy]\nexcept = [\"*.a.de\", \"*\"]";
        let proxy = loaded(settings, &[PROXY]).1.proxy().unwrap().unwrap();
        assert_eq!(proxy.except, ".a.de,*");
    }

    #[test]
    fn variable_may_separate_exceptions_with_spaces() {
        let (_home, loaded) = loaded("", &[PROXY, ("no_proxy", "a.de b.de")]);
        assert_eq!(loaded.proxy().unwrap().unwrap().except, ",a.de,b.de");
    }

    #[test]
    fn reads_password_from_file() {
        let with = |file: &str| format!("[proxy]\npassword_file = \"{file}\"");
        assert!(loaded(&with("proxy.txt"), &[PROXY]).1.proxy().is_ok());
        for invalid in ["empty.txt", "missing.txt"] {
            assert!(
                loaded(&with(invalid), &[PROXY]).1.proxy().is_err(),
                "{invalid}"
            );
        }
    }

    #[test]
    fn unsupported_proxy_for_plain_http_is_not_ignored() {
        let (_home, loaded) = loaded("", &[("http_proxy", "socks5h://proxy.intern")]);
        let proxy = loaded.proxy().unwrap().unwrap();
        assert_eq!(proxy.tunnels, None);
        assert_eq!(proxy.http, Some(Err("http_proxy")));
    }

    #[test]
    fn unsupported_proxy_is_an_error() {
        for url in ["socks5://proxy.intern", "https://proxy.intern", "http://"] {
            assert!(
                loaded("", &[("ALL_PROXY", url)]).1.proxy().is_err(),
                "{url}"
            );
        }
    }
}
