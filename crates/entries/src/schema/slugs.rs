//! Identifiers of all validation problems, with their severity and message arguments.
//!
//! The identifiers are stable, because they are translation keys and appear in JSON output.

macro_rules! problems {
    ($($(#[$level:ident])? $name:ident = $slug:literal [$($arg:literal),*] $doc:literal;)*) => {
        /// Problem identifiers as constants.
        pub(crate) mod slug {
            $(#[doc = $doc] pub(crate) const $name: &str = $slug;)*
        }

        /// All problem identifiers. Each has a message in every language.
        pub const PROBLEM_SLUGS: &[&str] = &[$($slug),*];

        /// Returns the names of the message arguments for the problem `slug`.
        pub fn problem_args(slug: &str) -> Option<&'static [&'static str]> {
            match slug {
                $($slug => Some(&[$($arg),*]),)*
                _ => None,
            }
        }

        pub(super) fn level(slug: &str) -> Level {
            match slug {
                $($($slug => Level::$level,)?)*
                _ => Level::Error,
            }
        }
    };
}

problems! {
    // The draft file.
    TOML_SYNTAX = "toml_syntax" ["detail"] "The file is not TOML.";
    TOML_QUOTES = "toml_quotes" [] "Typographic quotes.";
    TOML_UNQUOTED = "toml_unquoted" ["actual"] "A word, German date or amount without quotes.";
    TOML_BACKSLASH = "toml_backslash" [] "A backslash that is not part of a valid escape.";
    DRAFT_TOO_LARGE = "draft_too_large" ["limit", "actual"] "The file is larger than a draft may be, in bytes.";
    NOT_UTF8 = "not_utf8" [] "Invalid UTF-8.";
    FILE_NAME = "file_name" ["actual"] "The file name is not a valid slug.";
    SET_BY_PUBLISH = "set_by_publish" [] "The key is set when the entry is published.";
    SET_BY_FILE_NAME = "set_by_file_name" [] "The key is taken from the file's name.";

    // Unknown, missing and mistyped fields.
    UNKNOWN_KEY = "unknown_key" ["allowed"] "No such key here.";
    UNKNOWN_KEY_NEAREST = "unknown_key_nearest" ["nearest"] "Unknown key, with a suggestion.";
    MISSING = "missing" [] "A required field is missing.";
    EMPTY = "empty" [] "An empty text, list or table.";
    WRONG_TYPE = "wrong_type" ["expected", "actual"] "The value has the wrong type.";
    ONE_OF = "one_of" ["allowed"] "Exactly one of the keys is required.";

    // Text.
    TEXT_TOO_LONG = "text_too_long" ["limit", "actual"] "More characters than allowed.";
    TEXT_TOO_MANY_BYTES = "text_too_many_bytes" ["limit", "actual"] "Exceeds the budget of four bytes per character.";
    TEXT_LINE_BREAK = "text_line_break" [] "A line break in single-line text.";
    TEXT_NOT_TRIMMED = "text_not_trimmed" [] "White space at the beginning or end.";
    TEXT_NOT_NORMALISED = "text_not_normalised" [] "Not in Unicode form NFC.";
    TEXT_CHARACTER = "text_character" ["character"] "A character that no text may have.";
    TEXT_HTML = "text_html" [] "HTML in a text.";
    TEXT_IMAGE = "text_image" [] "An image in a text.";
    NO_GERMAN = "no_german" [] "German text is required of publishers with an AGS.";
    UNKNOWN_LANGUAGE = "unknown_language" ["allowed"] "A language the format does not have.";

    // Numbers, dates, lists.
    NUMBER_RANGE = "number_range" ["least", "limit", "actual"] "A number out of its range.";
    BAD_EURO = "bad_euro" ["actual"] "Not an amount of euros with two places.";
    BAD_DATE = "bad_date" ["actual"] "Not a date of 1990 to 2099.";
    DATE_IN_FUTURE = "date_in_future" ["limit", "actual"] "A past event is dated in the future.";
    DATES_OUT_OF_ORDER = "dates_out_of_order" ["before", "after"] "Two dates in the wrong order.";
    LIST_TOO_LONG = "list_too_long" ["limit", "actual"] "More items than allowed.";
    LIST_DUPLICATE = "list_duplicate" ["first"] "A duplicate item.";

    // Closed vocabularies.
    UNKNOWN_VALUE = "unknown_value" ["allowed", "actual"] "A value the vocabulary does not have.";
    UNKNOWN_TASK = "unknown_task" ["actual"] "No task has this id or label.";
    UNKNOWN_VALUE_NEAREST = "unknown_value_nearest" ["nearest", "actual"] "Unknown value, with a suggestion.";

    // Value formats.
    BAD_SLUG = "bad_slug" ["actual"] "Invalid slug.";
    BAD_VERSION = "bad_version" ["actual"] "Invalid version.";
    BAD_URL = "bad_url" ["actual"] "Invalid HTTP or HTTPS URL.";
    BAD_EMAIL = "bad_email" ["actual"] "Invalid email address.";
    BAD_PHONE = "bad_phone" ["actual"] "Invalid phone number.";
    BAD_AGS = "bad_ags" ["actual"] "Invalid AGS.";
    UNKNOWN_AGS = "unknown_ags" ["actual"] "The AGS matches no known county.";
    BAD_DIGEST = "bad_digest" ["actual"] "Not an id of 64 hex digits.";
    #[Warning]
    BAD_SPDX = "bad_spdx" ["actual"] "Invalid SPDX expression.";
    BAD_SPDX_NEAREST = "bad_spdx_nearest" ["nearest", "actual"] "Invalid SPDX expression, with a suggestion.";
    SPDX_CASE = "spdx_case" ["nearest", "actual"] "An SPDX expression not in its canonical case.";
    BAD_PATH = "bad_path" ["actual"] "Not a safe relative path.";
    BAD_PEER_ID = "bad_peer_id" ["actual"] "Invalid peer id.";
    PEER_TWICE = "peer_twice" ["actual"] "Two nodes with one id.";
    #[Warning]
    KEPT_ADDRESSES = "kept_addresses" [] "The local node's addresses override those in the draft.";
    BAD_ADDRESS = "bad_address" ["actual"] "Neither an IP multiaddress nor that of a web server.";

    // References.
    BAD_REF = "bad_ref" ["actual"] "Invalid reference.";
    REF_NEAREST = "ref_nearest" ["nearest", "actual"] "No entry has this reference, but one has a similar one.";
    REF_NOT_FOUND = "ref_not_found" ["actual"] "No entry is known by this reference.";
    REF_PUBLISHER = "ref_publisher" ["actual"] "No publisher is known by this name.";
    REF_AMBIGUOUS = "ref_ambiguous" ["allowed", "actual"] "Ambiguous publisher name.";
    REF_VERSION = "ref_version" ["actual"] "A reference must not name a release.";
    REF_WITHDRAWN = "ref_withdrawn" ["actual"] "The entry was withdrawn.";
    REF_KIND = "ref_kind" ["allowed", "actual"] "An entry of another kind.";
    REF_CIRCLE = "ref_circle" ["slugs"] "A reference cycle among new drafts.";

    // Kind and slug.
    UNKNOWN_KIND = "unknown_kind" ["allowed", "actual"] "No such kind.";
    UNKNOWN_KIND_NEAREST = "unknown_kind_nearest" ["nearest", "actual"] "Unknown kind, with a suggestion.";
    KIND_CHANGED = "kind_changed" ["before"] "The slug was published as another kind.";
    KIND_NOT_FOR_CLASS = "kind_not_for_class" ["actual"] "A kind that this class of publisher may not write.";
    SLUG_FIXED = "slug_fixed" ["expected"] "A singleton kind has the wrong slug.";
    SLUG_RESERVED = "slug_reserved" ["expected"] "A slug that belongs to another kind.";
    ENTRY_TOO_LARGE = "entry_too_large" ["limit", "actual", "largest"] "More bytes than an entry may have.";
    ISSUED_AFTER_MODIFIED = "issued_after_modified" [] "First published after its last change.";

    // Kind-specific rules.
    AGS_LENGTH = "ags_length" ["expected"] "An AGS with the wrong number of digits for the level.";
    NO_LICENCE_FILE = "no_licence_file" [] "A custom licence needs a licence file.";
    IMAGE_TOO_LARGE = "image_too_large" ["path", "limit", "actual"] "An image exceeds the size limit.";
    FILE_MISSING = "file_missing" ["path"] "No such file or folder.";
    FILE_TWICE = "file_twice" ["path"] "Two paths collide.";
    FILE_TOO_LARGE = "file_too_large" ["path", "limit", "actual"] "A file exceeds the size limit.";
    FILES_TOO_LARGE = "files_too_large" ["limit", "actual"] "The files exceed the total size limit.";
    FILES_TOO_MANY = "files_too_many" ["limit", "actual"] "More files than allowed.";
    MANIFEST_TOO_LARGE = "manifest_too_large" ["limit", "actual"] "The manifest exceeds the size limit.";
    MANIFEST_MISMATCH = "manifest_mismatch" [] "Files without a manifest, or the other way round.";
    OWN_ENTRY = "own_entry" [] "An adoption of one's own entry.";
    #[Warning]
    NOTES_UNCHANGED = "notes_unchanged" ["before"] "The release notes are those of the previous version.";
    FOREIGN_RECALL = "foreign_recall" [] "A recall of another publisher's entry.";
}

/// The severity of a problem.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Level {
    /// A rule violation that prevents publishing.
    Error,
    /// Allowed, but probably unintended.
    Warning,
    /// For information only.
    Note,
}

impl Level {
    /// Returns the identifier used in JSON and other machine-readable output.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Error => "error",
            Self::Warning => "warning",
            Self::Note => "note",
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn diagnostic_codes_are_unique() {
        let unique: BTreeSet<_> = PROBLEM_SLUGS.iter().collect();
        assert_eq!(unique.len(), PROBLEM_SLUGS.len());
        assert!(
            PROBLEM_SLUGS
                .iter()
                .all(|slug| problem_args(slug).is_some())
        );
        assert_eq!(problem_args("nonsense"), None);
        assert_eq!(
            (level("missing"), level("bad_spdx")),
            (Level::Error, Level::Warning)
        );
    }
}
