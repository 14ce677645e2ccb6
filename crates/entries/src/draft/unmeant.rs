//! Recognises files in a folder that nobody intends to publish: hidden files, leftovers of
//! programs, and secrets.

use memchr::memmem;

/// Names that systems and programs give to what they leave in folders, in small letters.
const LEFT_BEHIND: &[&str] = &[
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
/// Names of files with passwords or keys, in small letters.
const SECRETS: &[&str] = &[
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
/// Endings of such files.
const SECRET_ENDINGS: &[&str] = &[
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
/// How private keys begin (RFC 7468) and access tokens that name their issuer.
const SECRET_BEGINNINGS: &[&[u8]] = &[b"github_pat_", b"ghp_", b"glpat-", b"xoxb-"];
/// Letters behind such a beginning that make it a token and no talk about one.
const TOKEN_LETTERS: usize = 16;

/// Says of a file or folder below one that a draft names whether it is left out: hidden ones,
/// version control, locks of office programs, and what systems put there.
#[must_use]
pub fn is_left_out(name: &str) -> bool {
    let name = name.to_lowercase();
    name.starts_with('.')
        || name.starts_with("~$")
        || name.ends_with('~')
        || (name.starts_with('#') && name.ends_with('#'))
        || LEFT_BEHIND.contains(&name.as_str())
}

/// Says whether a file looks like a secret by its name.
#[must_use]
pub fn is_secret_name(name: &str) -> bool {
    let name = name.to_lowercase();
    SECRETS.contains(&name.as_str()) || SECRET_ENDINGS.iter().any(|ending| name.ends_with(ending))
}

/// Says whether the beginning of a file holds a private key or an access token.
#[must_use]
pub fn holds_secret(bytes: &[u8]) -> bool {
    let has = |wanted: &[u8]| memmem::find(bytes, wanted).is_some();
    let is_token = |beginning: &&[u8]| {
        memmem::find_iter(bytes, beginning).any(|place| {
            let behind = bytes[place + beginning.len()..].iter();
            behind
                .take_while(|byte| byte.is_ascii_alphanumeric() || **byte == b'_' || **byte == b'-')
                .count()
                >= TOKEN_LETTERS
        })
    };
    let is_own_key = bytes.starts_with(b"# kreisnetz ") && has(b"Keep it secret");
    is_own_key || has(b"PRIVATE KEY-----") || SECRET_BEGINNINGS.iter().any(is_token)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_nobody_sees_in_a_folder_is_left_out() {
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
            assert!(is_left_out(name), "{name}");
        }
        for name in ["plan.docx", "README", "env.example", "a.git.txt"] {
            assert!(!is_left_out(name), "{name}");
        }
    }

    #[test]
    fn keys_and_tokens_are_known_by_name_or_content_and_talk_about_them_is_not() {
        assert!(
            is_secret_name("id_ed25519")
                && is_secret_name("Server.PFX")
                && is_secret_name("prod.env")
                && is_secret_name("Passwörter.txt")
                && !is_secret_name("id_ed25519.pub")
        );
        assert!(
            holds_secret(b"-----BEGIN OPENSSH PRIVATE KEY-----\n")
                && holds_secret(b"token: glpat-abcdefghij0123456789")
        );
        assert!(
            !holds_secret(b"A token begins with ghp_ and is secret.")
                && !holds_secret(b"-----BEGIN CERTIFICATE-----")
        );
    }
}
