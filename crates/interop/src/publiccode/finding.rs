//! Diagnostics from an import. The caller turns them into localized messages.

use std::collections::BTreeMap;

use kreisnetz_entries::text::clean_line;

use super::error::Mark;

/// Maximum number of diagnostics per file. Any further ones are summarised in one `findings_more`
/// diagnostic.
pub const FINDINGS_MAX: usize = 500;

/// Severity of a finding.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Level {
    /// Informational. No action is needed.
    Note,
    /// A value was dropped, changed or is doubtful. The draft should be reviewed.
    Warning,
}

/// A diagnostic for one position in the file.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Finding {
    /// 1-based line.
    pub line: u32,
    /// 1-based column, in characters.
    pub column: u32,
    pub level: Level,
    /// Path of the affected YAML key, such as `description.de.features[2]`.
    pub key: String,
    /// Identifier of the type of finding. It is one of [`FINDING_SLUGS`].
    pub slug: &'static str,
    /// Arguments for the localized message. Values from the file are truncated to 80 characters. Control
    /// characters and personal data are removed.
    pub args: BTreeMap<&'static str, String>,
}

macro_rules! slugs {
    ($($(#[$doc:meta])* $name:ident = $text:literal,)*) => {
        /// Identifiers of all diagnostics.
        pub mod slug {
            $($(#[$doc])* pub const $name: &str = $text;)*
        }
        /// All finding slugs. Each needs a message in every locale.
        pub const FINDING_SLUGS: &[&str] = &[$($text),*];
    };
}

slugs! {
    /// Note: the key has no value.
    EMPTY_VALUE = "empty_value",
    /// Warning: expected a string.
    NOT_TEXT = "not_text",
    /// Warning: expected a list.
    NOT_LIST = "not_list",
    /// Warning: expected a mapping.
    NOT_MAPPING = "not_mapping",
    /// Warning: expected a boolean. Args: `value`.
    NOT_BOOLEAN = "not_boolean",
    /// Warning: dropped a placeholder such as `...` or `sample`. Args: `value`.
    PLACEHOLDER = "placeholder",
    /// Warning: duplicate key. The first occurrence wins.
    KEY_REPEATED = "key_repeated",
    /// Warning: the key is not a string.
    KEY_NOT_TEXT = "key_not_text",
    /// Warning: a key was not imported, because assets have no corresponding field.
    KEY_DROPPED = "key_dropped",
    /// Warning: an unknown key was not imported. Args: `nearest` (a similar known key, or empty).
    KEY_UNKNOWN = "key_unknown",
    /// Warning: `publiccodeYmlVersion` is missing.
    VERSION_MISSING = "version_missing",
    /// Warning: the file uses an unsupported newer version of the standard. Args: `value`, `known`.
    VERSION_NEWER = "version_newer",
    /// Warning: the file declares an unrecognized version of the standard. Args: `value`.
    VERSION_UNKNOWN = "version_unknown",
    /// Warning: the software has no name.
    NAME_MISSING = "name_missing",
    /// Warning: the repository URL is missing.
    URL_MISSING = "url_missing",
    /// Warning: dropped a value that is not an absolute HTTP(S) URL. Args: `value`.
    URL_INVALID = "url_invalid",
    /// Note: the file was imported from a fork. Args: `url`, `place`.
    FORK = "fork",
    /// Note: the software is based on other software. Args: `count`.
    VARIANT = "variant",
    /// Warning: dropped an invalid date. Args: `value`.
    DATE_INVALID = "date_invalid",
    /// Warning: dropped an invalid software version. Args: `value`.
    RELEASE_INVALID = "release_invalid",
    /// Warning: unknown development status. Args: `value`, `used`.
    STATE_UNKNOWN = "state_unknown",
    /// Warning: dropped an unknown software type. Args: `value`.
    SOFTWARE_TYPE_UNKNOWN = "software_type_unknown",
    /// Note: an unknown category was imported as a keyword. Args: `value`.
    CATEGORY_TO_KEYWORD = "category_to_keyword",
    /// Note: an `intendedAudience` scope has no corresponding topic. Args: `value`.
    SCOPE_UNKNOWN = "scope_unknown",
    /// Note: texts in an unsupported language were not imported. Args: `language`.
    LANGUAGE_DROPPED = "language_dropped",
    /// Warning: dropped an invalid language tag. Args: `value`.
    LANGUAGE_INVALID = "language_invalid",
    /// Warning: two sections have the same language, such as `de` and `de-CH`. Args: `language`.
    LANGUAGE_REPEATED = "language_repeated",
    /// Warning: the translated feature lists differ in length. Args: `language`.
    FEATURES_UNPAIRED = "features_unpaired",
    /// Note: the file lists no features.
    FEATURES_MISSING = "features_missing",
    /// Warning: a text was truncated. Args: `limit`, `length` (in characters).
    TEXT_CUT = "text_cut",
    /// Warning: a text is too short but was kept. Args: `limit`, `length` (in characters).
    TEXT_SHORT = "text_short",
    /// Warning: removed invisible or control characters. Args: `count`.
    CHARACTERS_REMOVED = "characters_removed",
    /// Warning: HTML or images were removed from a text.
    MARKUP_REMOVED = "markup_removed",
    /// Warning: a list was truncated. Args: `limit`, `count`.
    LIST_CUT = "list_cut",
    /// Warning: redacted a personal name, email address or phone number. Args: `count`.
    PERSON_REMOVED = "person_removed",
    /// Note: the file's contacts were replaced with an office address. Args: `count`.
    CONTACTS_DROPPED = "contacts_dropped",
    /// Warning: dropped an owner name that may be personal data.
    OWNER_UNCLEAR = "owner_unclear",
    /// Warning: dropped or shortened a contractor name that may be personal data.
    CONTRACTOR_UNCLEAR = "contractor_unclear",
    /// Warning: the maintenance type is `contract`, but no contractor is listed.
    CONTRACTORS_MISSING = "contractors_missing",
    /// Warning: a contractor has no end date (`until`).
    CONTRACTOR_UNTIL_MISSING = "contractor_until_missing",
    /// Warning: a synonym of a maintenance type was normalized. Args: `value`, `used`.
    MAINTENANCE_RENAMED = "maintenance_renamed",
    /// Warning: unknown maintenance type. Args: `value`, `used`.
    MAINTENANCE_UNKNOWN = "maintenance_unknown",
    /// Note: a licence name was normalized. Args: `value`, `used`.
    LICENCE_ALIAS = "licence_alias",
    /// Warning: the licence version was guessed and needs confirmation. Args: `value`, `used`.
    LICENCE_CONFIRM = "licence_confirm",
    /// Warning: the licence has a deprecated SPDX identifier. Args: `value`.
    LICENCE_DEPRECATED = "licence_deprecated",
    /// Warning: a custom licence requires a file with the role `licence`. Args: `value`.
    LICENCE_FILE_NEEDED = "licence_file_needed",
    /// Warning: dropped an unrecognized licence. Args: `value`.
    LICENCE_UNKNOWN = "licence_unknown",
    /// Note: the organisation in the file matches the publisher.
    ORGANISATION_AGREES = "organisation_agrees",
    /// Note: the file names no organisation.
    ORGANISATION_SILENT = "organisation_silent",
    /// Warning: the organisation in the file does not match the publisher. Args: `value`, `ags`.
    ORGANISATION_CONTRADICTS = "organisation_contradicts",
    /// Warning: the organisation has no `uri`.
    ORGANISATION_URI_MISSING = "organisation_uri_missing",
    /// Note: the users listed in `usedBy` are not counted as adopters. Args: `count`.
    USED_BY = "used_by",
    /// Note: the funders listed in `fundedBy` were not imported. Args: `count`.
    FUNDED_BY = "funded_by",
    /// Warning: a remote logo or screenshot was not fetched. Args: `value`.
    FILE_NOT_FETCHED = "file_not_fetched",
    /// Warning: a referenced file was not found next to the publiccode.yml. Args: `value`.
    FILE_NOT_BESIDE = "file_not_beside",
    /// Warning: a referenced file was skipped because the caller excluded it. Args: `value`.
    FILE_NOT_TAKEN = "file_not_taken",
    /// Warning: the path of a referenced file is not allowed in an asset. Args: `value`.
    FILE_PATH_INVALID = "file_path_invalid",
    /// Warning: dropped a `supports` identifier that is too long. Args: `value`, `limit` (in
    /// characters).
    STANDARD_TOO_LONG = "standard_too_long",
    /// Warning: further findings were omitted. Args: `count`.
    FINDINGS_MORE = "findings_more",
}

/// Collects up to `FINDINGS_MAX` findings and counts the rest.
#[derive(Debug, Default)]
pub(crate) struct Findings {
    list: Vec<Finding>,
    omitted: usize,
}

impl Findings {
    pub(crate) fn push(
        &mut self,
        at: Mark,
        level: Level,
        key: &str,
        slug: &'static str,
        args: &[(&'static str, String)],
    ) {
        if self.list.len() >= FINDINGS_MAX {
            self.omitted += 1;
            return;
        }

        let args = args
            .iter()
            .map(|(name, value)| (*name, sanitize(value)))
            .collect();
        self.list.push(Finding {
            line: at.line,
            column: at.column,
            level,
            key: sanitize(key),
            slug,
            args,
        });
    }

    /// Returns the findings sorted by position.
    pub(crate) fn into_sorted(mut self) -> Vec<Finding> {
        self.list
            .sort_by(|a, b| (a.line, a.column, a.slug).cmp(&(b.line, b.column, b.slug)));

        if self.omitted > 0 {
            let line = self.list.last().map_or(1, |last| last.line);
            let args = BTreeMap::from([("count", self.omitted.to_string())]);
            self.list.push(Finding {
                line,
                column: 1,
                level: Level::Warning,
                key: String::new(),
                slug: slug::FINDINGS_MORE,
                args,
            });
        }
        self.list
    }
}

/// Removes control and invisible characters from `text`.
fn sanitize(text: &str) -> String {
    let cleaned = clean_line(text);
    if cleaned.removed > 0 || text.contains(char::is_control) {
        cleaned.text
    } else {
        text.to_owned()
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn diagnostic_codes_are_well_formed() {
        let distinct: BTreeSet<_> = FINDING_SLUGS.iter().collect();
        assert_eq!(distinct.len(), FINDING_SLUGS.len());
        for slug in FINDING_SLUGS {
            assert!(
                slug.bytes()
                    .all(|byte| byte.is_ascii_lowercase() || byte == b'_'),
                "{slug}"
            );
        }
    }

    #[test]
    fn truncates_findings_at_the_limit() {
        let mut findings = Findings::default();
        for _ in 0..FINDINGS_MAX + 3 {
            findings.push(Mark::START, Level::Note, "usedBy", slug::EMPTY_VALUE, &[]);
        }
        let list = findings.into_sorted();
        assert_eq!(list.len(), FINDINGS_MAX + 1);
        let last = list
            .last()
            .map(|last| (last.slug, last.args.get("count").cloned()));
        assert_eq!(last, Some((slug::FINDINGS_MORE, Some("3".to_owned()))));
    }
}
