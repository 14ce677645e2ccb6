//! Detects files that are probably not meant to be published: hidden files, tool artifacts and
//! secrets.

use memchr::memmem;

/// Lowercase names of files and folders that operating systems and tools create.
const JUNK_NAMES: &[&str] = &[
    "thumbs.db",
    "ehthumbs.db",
    "desktop.ini",
    "$recycle.bin",
    "system volume information",
    "__macosx",
    "icon\r",
    "cvs",
    "node_modules",
    "__pycache__",
];
/// Extensions of the temporary files and backup copies that editors and Office create.
const TEMPORARY_EXTENSIONS: &[&str] = &[
    ".tmp",
    ".temp",
    ".bak",
    ".wbk",
    ".xlk",
    ".asd",
    ".swp",
    ".swo",
    ".orig",
    ".laccdb",
    ".crdownload",
    ".part",
];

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

/// Number of bytes after the word "password" that are scanned for its value.
const PASSWORD_SCAN_BYTES: usize = 128;

/// Returns whether `name` is a hidden, system or tool file. Such files are left out when their
/// folder is published.
pub fn is_excluded(name: &str) -> bool {
    let name = name.to_lowercase();
    name.starts_with('.')
        || name.starts_with('~')
        || TEMPORARY_EXTENSIONS
            .iter()
            .any(|extension| name.ends_with(extension))
        || name.ends_with('~')
        || (name.starts_with('#') && name.ends_with('#'))
        || JUNK_NAMES.contains(&name.as_str())
}

/// Returns whether a file name suggests that the file contains a secret.
pub fn is_secret_name(name: &str) -> bool {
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

/// Returns whether `bytes` contain a private key, an access token or an address with a password.
pub fn contains_secret(bytes: &[u8]) -> bool {
    // Without its zero bytes, UTF-16 reads as ASCII. A byte order mark takes two bytes.
    if bytes
        .get(2..6)
        .is_some_and(|start| matches!(start, [0, 1..=255, 0, 1..=255] | [1..=255, 0, 1..=255, 0]))
    {
        let narrow: Vec<u8> = bytes.iter().copied().filter(|byte| *byte != 0).collect();
        return contains_secret(&narrow);
    }

    let has = |needle: &[u8]| memmem::find(bytes, needle).is_some();
    let is_token = |prefix: &&[u8]| {
        memmem::find_iter(bytes, prefix).any(|offset| {
            let length = bytes[offset + prefix.len()..]
                .iter()
                .take_while(|byte| byte.is_ascii_alphanumeric() || **byte == b'_' || **byte == b'-')
                .count();
            length >= TOKEN_CHARS_MIN
        })
    };
    let is_own_key = bytes.starts_with(b"# kreisnetz ") && has(b"Keep it secret");
    is_own_key
        || has_private_key(bytes)
        || has_password_in_url(bytes)
        || TOKEN_PREFIXES.iter().any(is_token)
}

/// Returns up to 256 bytes after each occurrence of `needle`.
fn following<'a>(bytes: &'a [u8], needle: &'a [u8]) -> impl Iterator<Item = &'a [u8]> {
    memmem::find_iter(bytes, needle).map(move |offset| {
        let rest = &bytes[offset + needle.len()..];
        &rest[..rest.len().min(256)]
    })
}

/// Finds the armour of RFC 7468 or RFC 9580, unless code merely quotes its first line.
fn has_private_key(bytes: &[u8]) -> bool {
    let is_base64 = |byte: &u8| byte.is_ascii_alphanumeric() || b"+/".contains(byte);
    let mut bodies =
        following(bytes, b"PRIVATE KEY-----").chain(following(bytes, b"PRIVATE KEY BLOCK-----"));
    bodies.any(|body| {
        matches!(body, [] | [b'\r' | b'\n', ..])
            || body
                .split(|byte| !is_base64(byte))
                .any(|run| run.len() >= KEY_CHARS_MIN)
    })
}

/// Finds `scheme://user:password@`, unless a variable or a placeholder stands for the password.
fn has_password_in_url(bytes: &[u8]) -> bool {
    following(bytes, b"://").any(|rest| {
        let end = rest
            .iter()
            .position(|byte| !byte.is_ascii_graphic() || b"@/\"'`<>{}()[]\\,".contains(byte));
        let Some(end) = end.filter(|end| rest[*end] == b'@') else {
            return false;
        };
        let password = rest[..end].splitn(2, |byte| *byte == b':').nth(1);
        !matches!(password, None | Some([] | [b'$' | b'*', ..] | b"%s"))
    })
}

/// Returns whether `bytes` assign a value with a digit to a password key. Examples match too, so
/// this justifies only a warning.
pub fn assigns_password(bytes: &[u8]) -> bool {
    let text = String::from_utf8_lossy(bytes).to_ascii_lowercase();
    ["password", "passwort", "kennwort"]
        .into_iter()
        .flat_map(|word| text.match_indices(word))
        .any(|(start, word)| {
            let value = assigned_value(&text[start + word.len()..]);
            value.starts_with(char::is_alphanumeric) && value.contains(|c: char| c.is_ascii_digit())
        })
}

/// Returns the value that the text after a key assigns to it, or an empty string.
fn assigned_value(after_key: &str) -> &str {
    let scanned = &after_key[..after_key.floor_char_boundary(PASSWORD_SCAN_BYTES)];
    let after_operator = scanned
        .trim_start_matches([' ', '\t', '"', '\'', ']'])
        .strip_prefix(['=', ':', ','])
        .unwrap_or_default();
    after_operator
        .trim_start_matches([' ', '\t', '"', '\'', '>'])
        .split([' ', '"', '\'', ';', '\r', '\n'])
        .next()
        .unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn skips_hidden_and_system_files() {
        for name in [
            ".git",
            ".env",
            ".DS_Store",
            "._plan.pdf",
            "~$plan.docx",
            ".~lock.plan.odt#",
            "Thumbs.db",
            "__MACOSX",
            "plan.txt~",
            "#app.js#",
            "Icon\r",
            "node_modules",
        ] {
            assert!(is_excluded(name), "{name}");
        }
        for name in ["plan.docx", "README", "env.example", "a.git.txt"] {
            assert!(!is_excluded(name), "{name}");
        }
    }

    #[test]
    fn passwords_in_settings_are_noticed() {
        for text in [
            "db_password=Sommer2026!",
            "$config['password'] = 'geheim1';",
            "define('DB_PASSWORD', 'x9y8');",
            "Server=db;Password=abc123;",
            "Kennwort: Start123",
            "password\t= Password1",
        ] {
            assert!(assigns_password(text.as_bytes()), "{text}");
        }
        for text in [
            "password=",
            "password: ${DB_1}",
            "Das Kennwort hat 12 Zeichen",
        ] {
            assert!(!assigns_password(text.as_bytes()), "{text}");
        }
    }

    #[test]
    fn detects_secrets_by_name_and_content() {
        assert!(
            is_secret_name("id_ed25519")
                && is_secret_name("Server.PFX")
                && is_secret_name("prod.env")
                && is_secret_name("Passwörter.txt")
                && !is_secret_name("id_ed25519.pub")
        );
        assert!(
            contains_secret(b"-----BEGIN OPENSSH PRIVATE KEY-----\n")
                && contains_secret(b"token: glpat-abcdefghij0123456789")
        );
        assert!(
            !contains_secret(b"A token begins with ghp_ and is secret.")
                && !contains_secret(b"-----BEGIN CERTIFICATE-----")
        );
    }
}
