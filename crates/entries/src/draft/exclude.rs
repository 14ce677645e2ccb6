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
/// What manuals write in place of a password.
const PLACEHOLDERS: &[&str] = &[
    "%s", "pass", "passwd", "password", "passwort", "kennwort", "pw", "pwd", "secret", "token",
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

/// Returns the number of the first line with a private key, an access token or a password in an address.
pub fn secret_line(bytes: &[u8]) -> Option<usize> {
    // Without its zero bytes, UTF-16 reads as ASCII. A byte order mark takes two bytes.
    if bytes
        .get(2..6)
        .is_some_and(|start| matches!(start, [0, 1..=255, 0, 1..=255] | [1..=255, 0, 1..=255, 0]))
    {
        let narrow: Vec<u8> = bytes.iter().copied().filter(|byte| *byte != 0).collect();
        return secret_line(&narrow);
    }

    if bytes.starts_with(b"# kreisnetz ") && memmem::find(bytes, b"Keep it secret").is_some() {
        return Some(1);
    }
    let tokens = TOKEN_PREFIXES
        .iter()
        .map(|prefix| find(bytes, prefix, is_token));
    let others = [
        find(bytes, b"PRIVATE KEY-----", is_key),
        find(bytes, b"PRIVATE KEY BLOCK-----", is_key),
        find(bytes, b"://", is_login),
    ];
    let offset = tokens.chain(others).flatten().min()?;
    Some(memchr::memchr_iter(b'\n', &bytes[..offset]).count() + 1)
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

/// Whether `rest` starts with `user:password@`, and no variable or placeholder stands for the password.
fn is_login(rest: &[u8]) -> bool {
    let end = rest
        .iter()
        .position(|byte| !byte.is_ascii_graphic() || b"@/\"'`<>{}()[]\\,".contains(byte));
    let Some(end) = end.filter(|end| rest[*end] == b'@') else {
        return false;
    };
    let login = String::from_utf8_lossy(&rest[..end]).to_lowercase();
    login
        .split_once(':')
        .is_some_and(|(_, password)| !is_placeholder(password))
}

fn is_placeholder(password: &str) -> bool {
    let word = ["your", "my", "mein", "dein", "ihr", "db"]
        .iter()
        .find_map(|owner| password.strip_prefix(owner))
        .unwrap_or(password);
    password.starts_with(['$', '*'])
        || password.chars().all(|c| "x.".contains(c))
        || PLACEHOLDERS.contains(&word.trim_start_matches(['_', '-']))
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
    fn placeholders_pass_and_a_password_has_its_line() {
        let line =
            |password| secret_line(format!("Proxy:\nhttp://user:{password}@host.tld").as_bytes());
        for placeholder in ["pass", "YOUR_PASSWORD", "xxxx", "$PW", ""] {
            assert_eq!(line(placeholder), None, "{placeholder}");
        }
        for password in ["pass1", "Sommer", "my"] {
            assert_eq!(line(password), Some(2), "{password}");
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
            secret_line(b"-----BEGIN OPENSSH PRIVATE KEY-----\n").is_some()
                && secret_line(b"token: glpat-abcdefghij0123456789").is_some()
        );
        assert!(
            secret_line(b"A token begins with ghp_ and is secret.").is_none()
                && secret_line(b"-----BEGIN CERTIFICATE-----").is_none()
        );
    }
}
