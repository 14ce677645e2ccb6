//! Recognises keys, access tokens and passwords in a file.

use std::borrow::Cow;
use std::sync::LazyLock;

use kreisnetz_api::i18n::Label;
use memchr::memmem;
use regex::bytes::Regex;

use super::passwords::{self, Strictness};

/// Lowercase names of files that typically contain passwords or keys.
const SECRET_NAMES: &[&str] = &[
    ".env",
    ".netrc",
    "_netrc",
    ".pgpass",
    ".htpasswd",
    ".git-credentials",
    "credentials",
    "credentials.json",
    "id_rsa",
    "id_dsa",
    "id_ecdsa",
    "id_ed25519",
    "passwords.txt",
    "passwort.txt",
    "passwörter.txt",
    "kennwort.txt",
    "kennwörter.txt",
    "zugangsdaten.txt",
];
/// Extensions of files that typically contain passwords or keys.
const SECRET_EXTENSIONS: &[&str] = &[
    ".env",
    ".passphrase",
    ".tfstate",
    ".p12",
    ".pfx",
    ".ppk",
    ".kdbx",
    ".jks",
    ".keystore",
];
/// Prefixes of well-known access tokens.
const TOKEN_PREFIXES: &[&[u8]] = &[b"github_pat_", b"ghp_", b"glpat-", b"xoxb-"];
/// Minimum length of an access token after its prefix. A shorter string is taken to be a mere
/// mention of the prefix.
const TOKEN_CHARS_MIN: usize = 16;
/// Minimum length of the base64 text that counts as a line of a key.
const KEY_CHARS_MIN: usize = 40;

/// A variable with a value, whose name suggests a secret.
static SECRET_VARIABLE: LazyLock<Regex> = LazyLock::new(|| {
    let pattern = r#"(?i-u)(auth|credential|dsn|kennwort|key|pass|pw|salt|secret|token)\w*[ \t]*[=:][ \t]*["']?[^\s"'$]"#;
    Regex::new(pattern).expect("the pattern is valid")
});

/// Why a file is taken for a secret.
#[derive(Clone, Copy, Debug, Eq, Label, PartialEq)]
#[label(found = "publish-secret-{}")]
pub(super) enum Secret {
    Key,
    Token,
    /// A password in an address.
    Login,
    /// A password in settings.
    Password,
    /// Nothing but the name.
    Name,
}

/// Returns the first secret in the file `path`, which begins with `start`, and the number of its line.
pub(super) fn first(
    path: &str,
    start: &[u8],
    strictness: Strictness,
) -> Option<(Secret, Option<usize>)> {
    let bytes = &*narrow(start);
    if bytes.starts_with(b"# kreisnetz ") && memmem::find(bytes, b"Keep it secret").is_some() {
        return Some((Secret::Key, Some(1)));
    }

    let mut candidates = vec![
        (Secret::Key, find(bytes, b"PRIVATE KEY-----", is_key)),
        (Secret::Key, find(bytes, b"PRIVATE KEY BLOCK-----", is_key)),
        (
            Secret::Login,
            passwords::in_address(path, bytes, strictness),
        ),
        (
            Secret::Password,
            passwords::in_settings(path, bytes, strictness),
        ),
    ];
    for prefix in TOKEN_PREFIXES {
        candidates.push((Secret::Token, find(bytes, prefix, is_token)));
    }
    let found = candidates
        .into_iter()
        .filter_map(|(secret, offset)| Some((secret, offset?)));
    if let Some((secret, offset)) = found.min_by_key(|(_, offset)| *offset) {
        let line = memchr::memchr_iter(b'\n', &bytes[..offset]).count() + 1;
        return Some((secret, Some(line)));
    }

    let name = path.rsplit('/').next().unwrap_or(path);
    // Many programs commit such a file with ports and addresses.
    let is_environment = name.starts_with(".env") || name.ends_with(".env");
    if is_environment && strictness == Strictness::Committed && !SECRET_VARIABLE.is_match(bytes) {
        return None;
    }
    is_secret_name(name).then_some((Secret::Name, None))
}

/// Removes the zero bytes from UTF-16, which then reads as ASCII.
pub(super) fn narrow(bytes: &[u8]) -> Cow<'_, [u8]> {
    // A byte order mark takes two bytes.
    match bytes.get(2..6) {
        Some([0, 1..=255, 0, 1..=255] | [1..=255, 0, 1..=255, 0]) => {
            bytes.iter().copied().filter(|byte| *byte != 0).collect()
        }
        _ => bytes.into(),
    }
}

/// Returns whether a file name suggests that the file contains a secret.
fn is_secret_name(name: &str) -> bool {
    let name = name.to_lowercase();
    if ["example", "sample", "template", "beispiel", ".dist"]
        .iter()
        .any(|word| name.contains(word))
    {
        return false;
    }
    name.starts_with(".env.")
        || SECRET_NAMES.contains(&name.as_str())
        || SECRET_EXTENSIONS
            .iter()
            .any(|extension| name.ends_with(extension))
}

/// Returns the offset of the first `needle` for whose next 256 bytes `is_secret` holds.
fn find(bytes: &[u8], needle: &[u8], is_secret: fn(&[u8]) -> bool) -> Option<usize> {
    memmem::find_iter(bytes, needle).find(|offset| {
        let rest = &bytes[offset + needle.len()..];
        is_secret(&rest[..rest.len().min(256)])
    })
}

fn is_token(rest: &[u8]) -> bool {
    let token = rest
        .iter()
        .take_while(|byte| byte.is_ascii_alphanumeric() || b"_-".contains(byte));
    token.count() >= TOKEN_CHARS_MIN
}

/// Whether a key follows the armour of RFC 7468 or RFC 9580. Code may merely quote the first line.
fn is_key(body: &[u8]) -> bool {
    let is_base64 = |byte: &u8| byte.is_ascii_alphanumeric() || b"+/".contains(byte);
    matches!(body, [] | [b'\r' | b'\n', ..])
        || body
            .split(|byte| !is_base64(byte))
            .any(|run| run.len() >= KEY_CHARS_MIN)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn placeholders_pass_and_a_password_has_its_line() {
        let found = |password| {
            first(
                "a",
                format!("Proxy:\nhttp://user:{password}@host.tld").as_bytes(),
                Strictness::Full,
            )
        };
        for placeholder in ["pass", "YOUR_PASSWORD", "xxxx", "$PW", ""] {
            assert_eq!(found(placeholder), None, "{placeholder}");
        }
        for password in ["pass1", "Sommer", "my"] {
            assert_eq!(
                found(password),
                Some((Secret::Login, Some(2))),
                "{password}"
            );
        }
    }

    #[test]
    fn defaults_for_development_pass_only_in_a_commit() {
        for (path, text, is_default) in [
            (".env.production", "PORT=80\nAPI_KEY=\n", true),
            ("compose.yml", "DB_USER: deich\nDB_PASSWORD: deich\n", true),
            ("Dockerfile", "mysql://deich:deich@db/deich", true),
            ("tests/a.php", "smtp://amt:Elbe77@smtp.example.com", true),
            (".env.production", "API_KEY=a1b2c3\n", false),
            ("compose.yml", "DB_USER: deich\nDB_PASSWORD: moor\n", false),
            ("tests/a.php", "smtp://amt:Elbe77@smtp.intern", false),
        ] {
            let stops = |strictness| first(path, text.as_bytes(), strictness).is_some();
            assert!(stops(Strictness::Full), "{text}");
            assert_eq!(stops(Strictness::Committed), !is_default, "{text}");
        }
    }

    #[test]
    fn says_what_it_has_found() {
        for (path, text, expected) in [
            ("id_ed25519", "", Some(Secret::Name)),
            ("tls/Server.PFX", "", Some(Secret::Name)),
            ("Passwörter.txt", "", Some(Secret::Name)),
            (".env.production", "PORT=80", Some(Secret::Name)),
            (
                ".env.production",
                "DB_PASSWORD=Deich",
                Some(Secret::Password),
            ),
            (
                "a",
                "-----BEGIN OPENSSH PRIVATE KEY-----\n",
                Some(Secret::Key),
            ),
            (
                "a",
                "token: glpat-abcdefghij0123456789",
                Some(Secret::Token),
            ),
            ("id_ed25519.pub", "", None),
            ("a", "A token begins with ghp_ and is secret.", None),
            ("a", "-----BEGIN CERTIFICATE-----", None),
        ] {
            let found = first(path, text.as_bytes(), Strictness::Full).map(|(secret, _)| secret);
            assert_eq!(found, expected, "{path}: {text}");
        }
    }
}
