//! The login in the address of a proxy, as in `http://name:password@proxy.intern:3128`.
//!
//! No new setting may have one, but a stored one still works. These functions also take malformed
//! addresses, because an error must not repeat a password either.

use std::ops::Range;

/// Returns the positions of the name and of the password in `url`.
fn locate(url: &str) -> Option<(Range<usize>, Range<usize>)> {
    let end = url.rfind('@')?;
    let start = url[..end]
        .find("://")
        .map_or(0, |scheme| scheme + "://".len());
    let colon = start + url[start..end].find(':')?;
    Some((start..colon, colon + 1..end))
}

pub fn has_password(url: &str) -> bool {
    locate(url).is_some()
}

/// Returns `url` with stars in place of its password.
pub fn mask_password(url: &str) -> String {
    let mut masked = url.to_owned();
    if let Some((_, password)) = locate(url) {
        masked.replace_range(password, "***");
    }
    masked
}

/// Returns `url` without its login. A name with a wrong password could get the account locked.
pub fn without_login(url: &str) -> String {
    let mut rest = url.to_owned();
    if let Some((name, password)) = locate(url) {
        rest.replace_range(name.start..=password.end, "");
    }
    rest
}

/// Applies `change` to the addresses in the text of a config file. Since that need not be valid TOML,
/// and a comment may hold an earlier address, this goes by lines.
pub fn change_urls(settings: &str, change: fn(&str) -> String) -> String {
    let lines = settings.split_inclusive('\n').map(|line| {
        let quote = line.chars().find(|c| matches!(c, '"' | '\''));
        match quote {
            Some(quote) if line.contains("url") => {
                let pieces: Vec<String> = line.split(quote).map(change).collect();
                pieces.join(&quote.to_string())
            }
            _ => {
                let words = line.split_inclusive(char::is_whitespace);
                let change = |word: &str| {
                    if word.contains("://") {
                        change(word)
                    } else {
                        word.to_owned()
                    }
                };
                words.map(change).collect()
            }
        }
    });
    lines.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn masks_a_password_in_any_comment() {
        let masked = change_urls("# alt: http://netz:geheim@proxy\n", mask_password);
        assert_eq!(masked, "# alt: http://netz:***@proxy\n");
    }

    #[test]
    fn masks_passwords_also_in_malformed_addresses() {
        for (url, masked) in [
            (
                "http://netz:geheim@proxy:3128",
                "http://netz:***@proxy:3128",
            ),
            ("netz:geheim@proxy:3128", "netz:***@proxy:3128"),
            ("socks5://netz:a/b@c#d:e@proxy", "socks5://netz:***@proxy"),
            ("http://netz@proxy:3128", "http://netz@proxy:3128"),
            ("http://[::1]:3128", "http://[::1]:3128"),
        ] {
            assert_eq!(mask_password(url), masked);
        }
    }

    #[test]
    fn removes_logins_and_keeps_the_rest_of_a_file() {
        let settings = |login: &str| {
            format!(
                "node.contact = \"mailto:it@kreis.example\"\n#url = 'http://{login}alt'\n\
                 proxy = {{ url = \"http://{login}proxy:3128\" }}\n"
            )
        };
        assert_eq!(
            change_urls(&settings("netz:geheim@"), without_login),
            settings("")
        );
    }
}
