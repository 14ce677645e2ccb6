//! Where the Fluent files come from.
//!
//! A release build embeds them in this crate. In a development build, a changed comma would then
//! recompile every crate above it. So there only the program's `main` embeds them, by
//! [`embed_messages!`](crate::embed_messages), and tests read them from the source tree.

use std::collections::BTreeSet;
use std::sync::OnceLock;

/// A Fluent file, as `(name, English text, German text)`.
///
/// A message is in the file that is named after the first word of its key, or else in `other.ftl`.
type File = (&'static str, &'static str, &'static str);

// `.ci/quick` sets this variable to a checksum of the keys and variables of all messages. When it
// changes, Cargo checks this crate and every `msg!` above it again.
const _: Option<&str> = option_env!("MESSAGE_SIGNATURES");

#[doc(hidden)]
pub static FILES: OnceLock<Vec<File>> = OnceLock::new();

/// Makes a development build independent of the source tree. Call it first in `main`.
///
/// `$locales` is the path of the Fluent files, relative to the calling package.
#[macro_export]
macro_rules! embed_messages {
    ($locales:literal) => {
        #[cfg(debug_assertions)]
        $crate::i18n::FILES.get_or_init(|| $crate::message_files!(include_str, $locales));
    };
}

/// Lists all files. The macro `$load` turns a path into its text.
#[doc(hidden)]
#[macro_export]
macro_rules! message_files {
    ($load:ident, $locales:literal) => {
        $crate::message_files!($load, $locales:
            "adopt" "backup" "charter" "check" "column" "compare" "cost" "doctor" "edit" "error"
            "foreign" "heading" "help" "hint" "inbox" "init" "label" "list" "mail" "man" "note"
            "notice" "other" "part" "pending" "phrase" "problem" "progress"
            "publish" "publisher" "recall" "recover" "search" "sheet" "show" "spoken"
            "status" "task" "trust" "unreached" "vouch" "warning" "web"
        )
    };
    ($load:ident, $locales:literal: $($name:literal)+) => {
        vec![$((
            $name,
            $load!(concat!(env!("CARGO_MANIFEST_DIR"), "/", $locales, "/en/", $name, ".ftl")),
            $load!(concat!(env!("CARGO_MANIFEST_DIR"), "/", $locales, "/de/", $name, ".ftl")),
        ),)+]
    };
}

#[cfg(not(debug_assertions))]
pub(super) fn all() -> &'static [File] {
    FILES.get_or_init(|| message_files!(include_str, "locales"))
}

#[cfg(debug_assertions)]
#[allow(clippy::disallowed_methods, reason = "reads only the source tree")]
pub(super) fn all() -> &'static [File] {
    macro_rules! read {
        ($path:expr) => {
            &*std::fs::read_to_string($path).expect($path).leak()
        };
    }
    FILES.get_or_init(|| message_files!(read, "locales"))
}

/// Returns the keys of all messages. In a Fluent file, only a key starts a line with a letter.
pub(super) fn keys() -> &'static BTreeSet<&'static str> {
    static KEYS: OnceLock<BTreeSet<&str>> = OnceLock::new();
    KEYS.get_or_init(|| {
        all()
            .iter()
            .flat_map(|(_, english, _)| english.lines())
            .filter(|line| line.starts_with(char::is_alphabetic))
            .filter_map(|line| line.split([' ', '=']).next())
            .collect()
    })
}
