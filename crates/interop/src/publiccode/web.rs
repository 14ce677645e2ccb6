//! Validation and comparison of absolute HTTP(S) URLs, the only kind allowed in entries.

use kreisnetz_entries::lenient::ascii_url;
use kreisnetz_entries::scalar::is_url;

/// Returns the URL with its scheme lowercased, or `None` if it is not valid in an entry.
pub(crate) fn url(text: &str) -> Option<String> {
    let (scheme, rest) = text.trim().split_once("://")?;
    let url = ascii_url(&format!("{}://{rest}", scheme.to_ascii_lowercase()));
    is_url(&url).then_some(url)
}

/// Compares two URLs, ignoring scheme, port, fragment, `.git` suffix and trailing slash.
pub(super) fn same_location(url: &str, other: &str) -> bool {
    normalise_url(url) == normalise_url(other)
}

/// Normalizes a URL for comparison.
pub fn normalise_url(text: &str) -> String {
    let text = text.trim().split('#').next().unwrap_or_default();
    let rest = text.split_once("://").map_or(text, |(_, rest)| rest);
    let (authority, path) = rest.split_at(end_of_authority(rest));
    let host = authority
        .rsplit_once(':')
        .filter(|(_, port)| port.bytes().all(|b| b.is_ascii_digit()))
        .map_or(authority, |(host, _)| host);
    let path = path.trim_end_matches('/');
    format!(
        "{}{}",
        host.to_ascii_lowercase(),
        path.strip_suffix(".git").unwrap_or(path)
    )
}

/// Converts a Git remote (`https://…`, `ssh://…` or `git@host:path`) to a web URL without
/// credentials.
///
/// Returns `None` for local paths and unqualified host names.
pub(crate) fn from_git_remote(text: &str) -> Option<String> {
    let text = text.trim();
    let (scheme, rest) = match text.split_once("://") {
        Some((scheme @ ("http" | "https"), rest)) => (scheme, rest.to_owned()),
        Some(("ssh" | "git", rest)) => ("ssh", rest.to_owned()),
        Some(_) => return None,
        None => {
            let (host, path) = text.split_once(':')?;
            ("ssh", format!("{host}/{path}"))
        }
    };

    let (authority, path) = rest.split_at(end_of_authority(&rest));
    let host = authority
        .rsplit_once('@')
        .map_or(authority, |(_, host)| host);

    // The SSH port does not apply to HTTPS.
    let (scheme, host) = if scheme == "ssh" {
        ("https", host.split(':').next().unwrap_or_default())
    } else {
        (scheme, host)
    };
    if !host.contains('.') {
        return None;
    }
    url(&format!("{scheme}://{host}{path}"))
}

fn end_of_authority(rest: &str) -> usize {
    rest.find(['/', '?', '#']).unwrap_or(rest.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn accepts_absolute_http_urls() {
        for text in [
            "https://git.example/kuubu.git",
            "http://kreis.example:8080/a?b=c#d",
            "https://[2001:db8::1]/",
        ] {
            assert_eq!(url(text).as_deref(), Some(text));
        }
        assert_eq!(
            url(" HTTPS://kreis.example ").as_deref(),
            Some("https://kreis.example")
        );
    }

    #[test]
    fn rejects_invalid_urls() {
        let long = format!("https://kreis.example/{}", "x".repeat(279));
        for text in [
            "",
            "kreis.example",
            "ftp://kreis.example",
            "git@git.example:kuubu.git",
            "https://",
            "https:///path",
            "https://user@kreis.example/",
            "https://a b.example",
            "javascript:alert(1)",
            &long,
        ] {
            assert_eq!(url(text), None, "{text}");
        }
    }

    #[test]
    fn equivalent_urls_compare_equal() {
        for other in [
            "https://GIT.example/kuubu",
            "http://git.example:443/kuubu/",
            "https://git.example/kuubu.git",
        ] {
            assert!(
                same_location("https://git.example/kuubu.git", other),
                "{other}"
            );
        }
        assert!(!same_location(
            "https://git.example/kuubu",
            "https://git.example/Kuubu"
        ));
    }
    #[test]
    fn converts_git_remote_to_web_url() {
        for remote in [
            "https://git.example/kreis/kuubu.git",
            "https://erika:geheim@git.example/kreis/kuubu.git",
            "ssh://git@git.example:2222/kreis/kuubu.git",
            "git@git.example:kreis/kuubu.git",
        ] {
            assert_eq!(
                from_git_remote(remote).as_deref(),
                Some("https://git.example/kreis/kuubu.git"),
                "{remote}"
            );
        }
        for local in [
            "",
            "/srv/git/kuubu.git",
            "../kuubu",
            "file:///srv/git/kuubu.git",
            "git@forge:kreis/kuubu.git",
            "C:/kuubu",
        ] {
            assert_eq!(from_git_remote(local), None, "{local}");
        }
    }
}
