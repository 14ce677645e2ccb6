//! Strict validation of a file against its declared version of the standard.
//!
//! Applies the per-key rules from [`super::keys`] and [`super::standard`], then a few cross-key
//! rules. Does not check that URLs are reachable or that files exist.

use kreisnetz_entries::scalar;
use kreisnetz_entries::text::grapheme_count;

use super::document::{Node, Pair, Style, Value};
use super::error::ParseError;
use super::finding::{Finding, Findings, Level, slug};
use super::keys::{Key, ScalarFormat, Shape, TOP_LEVEL};
use super::licence::{self, Licence};
use super::{categories, formats, standard};

/// Validates a publiccode.yml against its declared version of the standard.
///
/// Violations are returned as findings with [`Level::Error`].
///
/// # Errors
///
/// Fails if the file is not a UTF-8 YAML mapping, exceeds 256 KiB or 16 nesting levels, or uses
/// anchors.
pub fn lint(bytes: &[u8]) -> Result<Vec<Finding>, ParseError> {
    let (root, _) = Node::parse(bytes)?;
    let mut linter = Linter {
        findings: Findings::default(),
        minor: *standard::VERSIONS.end(),
    };
    linter.version(&root);
    linter.table(&root, "", TOP_LEVEL);
    linter.maintenance(&root);
    linter.italy(&root);
    Ok(linter.findings.into_sorted())
}

struct Linter {
    findings: Findings,
    /// Minor version of the standard.
    minor: u32,
}

impl Linter {
    fn error(
        &mut self,
        node: &Node,
        path: &str,
        slug: &'static str,
        args: &[(&'static str, String)],
    ) {
        self.findings.push(node.at, Level::Error, path, slug, args);
    }

    fn warning(
        &mut self,
        node: &Node,
        path: &str,
        slug: &'static str,
        args: &[(&'static str, String)],
    ) {
        self.findings
            .push(node.at, Level::Warning, path, slug, args);
    }

    fn missing(&mut self, parent: &Node, path: &str) {
        self.error(parent, path, slug::MANDATORY_MISSING, &[]);
    }

    fn invalid(&mut self, node: &Node, path: &str, slug: &'static str, value: &str) {
        self.error(node, path, slug, &[("value", truncate(value))]);
    }

    fn not_listed(&mut self, node: &Node, path: &str, value: &str, allowed: String) {
        self.error(
            node,
            path,
            slug::VALUE_NOT_LISTED,
            &[("value", truncate(value)), ("allowed", allowed)],
        );
    }

    fn deprecated(&mut self, node: &Node, path: &str, value: &str, used: &str) {
        self.warning(
            node,
            path,
            slug::VALUE_DEPRECATED,
            &[("value", value.to_owned()), ("used", used.to_owned())],
        );
    }

    /// Reads and checks the declared version of the standard. The version must be quoted, because
    /// YAML would parse `0.10` as the number 0.1.
    fn version(&mut self, root: &Node) {
        let path = "publiccodeYmlVersion";
        let Some((node, text)) = root
            .child(path)
            .filter(|node| !is_empty(node))
            .and_then(|node| Some((node, node.text()?)))
        else {
            return;
        };
        if is_plain(node) && text.matches('.').count() < 2 {
            self.invalid(node, path, slug::VERSION_UNQUOTED, text);
        }
        let mut parts = text.split('.');
        match (parts.next(), parts.next().map(str::parse::<u32>)) {
            (Some("0"), None) => {}
            (Some("0"), Some(Ok(minor))) if standard::VERSIONS.contains(&minor) => {
                self.minor = minor
            }
            _ => self.not_listed(node, path, text, "0.2 … 0.7".to_owned()),
        }
    }

    fn table(&mut self, table: &Node, path: &str, keys: &'static [Key]) {
        for pair in table.pairs() {
            let Some((name, path)) = self.key_name(pair, path) else {
                continue;
            };
            match keys.iter().find(|key| key.name == name) {
                Some(key) => self.key(pair, &path, key),
                None => self.unknown(&pair.key, &path, name, keys),
            }
        }
        let minor = self.minor;
        for key in keys.iter().filter(|key| key.is_required(minor)) {
            if table.child(key.name).is_none_or(is_empty) {
                self.missing(table, &child_path(path, key.name));
            }
        }
    }

    /// Returns the name and path of a mapping key, or reports it as invalid.
    fn key_name<'a>(&mut self, pair: &'a Pair, path: &str) -> Option<(&'a str, String)> {
        let Some(name) = pair.key.text() else {
            self.error(&pair.key, path, slug::KEY_NOT_TEXT, &[]);
            return None;
        };
        let path = child_path(path, name);
        if pair.is_duplicate {
            self.error(&pair.key, &path, slug::KEY_REPEATED, &[]);
        }
        (!pair.is_duplicate).then_some((name, path))
    }

    fn key(&mut self, pair: &Pair, path: &str, key: &Key) {
        if key.since > self.minor {
            return self.error(
                &pair.key,
                path,
                slug::KEY_NEWER,
                &[("since", version(key.since))],
            );
        }
        if let Some(since) = key.deprecated_in(self.minor) {
            self.warning(
                &pair.key,
                path,
                slug::KEY_DEPRECATED,
                &[("since", version(since))],
            );
        }
        // An empty required key is only reported as missing.
        if !(key.is_required(self.minor) && is_empty(&pair.value)) {
            self.value(&pair.value, path, key.shape);
        }
    }

    /// Reports an unknown key as an error, or as a warning if it names an extension or a country
    /// section.
    fn unknown(&mut self, key: &Node, path: &str, name: &str, keys: &[Key]) {
        let upper = name.to_ascii_uppercase();
        let is_country =
            standard::is_country(&upper) && (name == upper || name == name.to_ascii_lowercase());
        if name.starts_with("x-") || path == name && is_country {
            return self.warning(key, path, slug::KEY_EXTENSION, &[]);
        }
        let distance = |known: &&str| strsim::osa_distance(known, name);
        let nearest = keys
            .iter()
            .map(|known| known.name)
            .min_by_key(distance)
            .filter(|known| distance(known) <= 3);
        self.error(
            key,
            path,
            slug::KEY_UNKNOWN,
            &[("nearest", nearest.unwrap_or_default().to_owned())],
        );
    }

    fn value(&mut self, node: &Node, path: &str, shape: Shape) {
        match (shape, &node.value) {
            (Shape::Table(keys), Value::Map(_)) => self.table(node, path, keys),
            (Shape::Table(keys), _) if node.is_null() => self.table(node, path, keys),
            _ if node.is_null() => {}
            (Shape::One(text) | Shape::OneOrList(text), Value::Scalar { .. }) => {
                self.text(node, path, text)
            }
            (Shape::List(text) | Shape::OneOrList(text), Value::List(items)) => {
                self.items(items, path, Shape::One(text))
            }
            (Shape::Tables(keys), Value::List(items)) => {
                self.items(items, path, Shape::Table(keys))
            }
            (Shape::Languages(keys), Value::Map(pairs)) => self.languages(pairs, path, keys),
            (Shape::One(_), _) => self.error(node, path, slug::NOT_TEXT, &[]),
            (Shape::List(_) | Shape::OneOrList(_) | Shape::Tables(_), _) => {
                self.error(node, path, slug::NOT_LIST, &[])
            }
            (Shape::Table(_) | Shape::Languages(_), _) => {
                self.error(node, path, slug::NOT_MAPPING, &[])
            }
        }
    }

    fn items(&mut self, items: &[Node], path: &str, shape: Shape) {
        for (index, item) in items.iter().enumerate() {
            let path = format!("{path}[{}]", index + 1);
            match shape {
                // Empty values are allowed for keys, but not for list items.
                Shape::One(_) if is_empty(item) => self.error(item, &path, slug::NOT_TEXT, &[]),
                _ => self.value(item, &path, shape),
            }
        }
    }

    fn text(&mut self, node: &Node, path: &str, expected: ScalarFormat) {
        let Some(text) = node.text() else { return };
        match expected {
            ScalarFormat::Bool => self.boolean(node, path, text),
            ScalarFormat::Date if scalar::date(text).is_none() => {
                self.invalid(node, path, slug::DATE_NOT_ISO, text)
            }
            ScalarFormat::Repository if !formats::is_absolute_url(text) => {
                self.invalid(node, path, slug::URL_NOT_ABSOLUTE, text)
            }
            ScalarFormat::HttpUrl if !formats::is_http_url(text) => {
                self.invalid(node, path, slug::URL_NOT_ABSOLUTE, text)
            }
            // The reference implementation also treats an empty logo as absent.
            ScalarFormat::File(_) if text.is_empty() => {}
            ScalarFormat::File(_) if !formats::is_file(text) => {
                self.invalid(node, path, slug::FILE_NOT_RELATIVE, text)
            }
            ScalarFormat::File(extensions)
                if !extensions.is_empty() && !formats::has_extension(text, extensions) =>
            {
                self.error(
                    node,
                    path,
                    slug::FILE_FORMAT,
                    &[
                        ("value", truncate(text)),
                        ("allowed", extensions.join(", ")),
                    ],
                );
            }
            ScalarFormat::MediaType if !formats::is_media_type(text) => {
                self.invalid(node, path, slug::MEDIA_TYPE_INVALID, text)
            }
            ScalarFormat::Email if !formats::is_email(text) => {
                self.error(node, path, slug::EMAIL_INVALID, &[])
            }
            ScalarFormat::Phone if is_plain(node) && text.parse::<f64>().is_ok() => {
                self.error(node, path, slug::PHONE_UNQUOTED, &[])
            }
            ScalarFormat::Uri if !formats::is_uri(text) => {
                self.invalid(node, path, slug::IDENTIFIER_INVALID, text)
            }
            ScalarFormat::Standard => self.supported(node, path, text),
            ScalarFormat::Language if !formats::is_language(text) => {
                self.not_listed(node, path, text, "BCP 47".to_owned())
            }
            ScalarFormat::Country => self.country(node, path, text),
            ScalarFormat::Category => self.category(node, path, text),
            ScalarFormat::Scope if !standard::SCOPES.contains(&text) => {
                self.not_listed(node, path, text, "scope-list".to_owned())
            }
            ScalarFormat::Licence => self.licence(node, path, text),
            ScalarFormat::OneOf(allowed) if !allowed.contains(&text) => {
                self.not_listed(node, path, text, allowed.join(", "))
            }
            _ => {}
        }
    }

    fn boolean(&mut self, node: &Node, path: &str, text: &str) {
        match text {
            "true" | "True" | "TRUE" | "false" | "False" | "FALSE" if is_plain(node) => {}
            "yes" | "no" if is_plain(node) && self.minor < standard::YAML_1_2 => {}
            "yes" if is_plain(node) => self.deprecated(node, path, text, "true"),
            "no" if is_plain(node) => self.deprecated(node, path, text, "false"),
            _ => self.not_listed(node, path, text, "true, false".to_owned()),
        }
    }

    fn supported(&mut self, node: &Node, path: &str, text: &str) {
        match text.strip_prefix("alias:") {
            Some(alias) if standard::ALIASES.iter().all(|(known, _)| *known != alias) => {
                let known: Vec<String> = standard::ALIASES
                    .iter()
                    .map(|(known, _)| format!("alias:{known}"))
                    .collect();
                self.not_listed(node, path, text, known.join(", "));
            }
            None if !formats::is_uri(text) => {
                self.invalid(node, path, slug::IDENTIFIER_INVALID, text)
            }
            _ => {}
        }
    }

    /// Checks a country code and its letter case.
    fn country(&mut self, node: &Node, path: &str, text: &str) {
        let (lower, upper) = (text.to_ascii_lowercase(), text.to_ascii_uppercase());
        if !standard::is_country(&upper) {
            self.not_listed(node, path, text, "ISO 3166-1 alpha-2".to_owned());
        } else if self.minor < standard::UPPERCASE_COUNTRIES && text != lower {
            self.not_listed(node, path, text, lower);
        } else if self.minor >= standard::UPPERCASE_COUNTRIES && text != lower && text != upper {
            self.not_listed(node, path, text, upper);
        } else if self.minor >= standard::UPPERCASE_COUNTRIES && text != upper {
            self.deprecated(node, path, text, &upper);
        }
    }

    fn category(&mut self, node: &Node, path: &str, text: &str) {
        match categories::category(text)
            .filter(|known| *known == text)
            .map(standard::category_since)
        {
            Some(since) if since > self.minor => {
                self.error(
                    node,
                    path,
                    slug::VALUE_NEWER,
                    &[("value", text.to_owned()), ("since", version(since))],
                );
            }
            Some(_) => {}
            None => self.not_listed(node, path, text, "categories-list".to_owned()),
        }
    }

    fn licence(&mut self, node: &Node, path: &str, text: &str) {
        match licence::parse(text) {
            Licence::Spdx(_) | Licence::Custom(_) => {}
            Licence::Deprecated(_) => self.warning(
                node,
                path,
                slug::LICENCE_DEPRECATED,
                &[("value", truncate(text))],
            ),
            Licence::Alias(_) | Licence::Guessed(_) | Licence::Unknown => {
                self.invalid(node, path, slug::LICENCE_INVALID, text)
            }
        }
    }

    fn languages(&mut self, languages: &[Pair], path: &str, keys: &'static [Key]) {
        for language in languages {
            let Some((name, path)) = self.key_name(language, path) else {
                continue;
            };
            if !formats::is_language(name) {
                self.not_listed(&language.key, &path, name, "BCP 47".to_owned());
            }
            self.value(&language.value, &path, Shape::Table(keys));
            self.lengths(&language.value, &path);
        }
        // These keys are only required in one language.
        for key in ["longDescription", "features"] {
            if let Some(first) = languages.first()
                && languages
                    .iter()
                    .all(|language| language.value.child(key).is_none_or(is_empty))
            {
                self.missing(
                    &first.value,
                    &child_path(&child_path(path, first.key.text().unwrap_or_default()), key),
                );
            }
        }
    }

    /// Checks text lengths, counted in grapheme clusters (UAX 29).
    fn lengths(&mut self, section: &Node, path: &str) {
        let (short, long) = (
            1..=standard::SHORT_MAX,
            standard::long_min(self.minor)..=standard::LONG_MAX,
        );
        for (key, bounds) in [
            ("genericName", 1..=standard::GENERIC_MAX),
            ("shortDescription", short),
            ("longDescription", long),
        ] {
            if let Some(node) = section.child(key) {
                self.length(node, &child_path(path, key), bounds);
            }
        }
        if let (Some(max), Some(Value::List(features))) = (
            standard::feature_max(self.minor),
            section.child("features").map(|list| &list.value),
        ) {
            for (index, feature) in features.iter().enumerate() {
                self.length(feature, &format!("{path}.features[{}]", index + 1), 1..=max);
            }
        }
    }

    fn length(&mut self, node: &Node, path: &str, bounds: std::ops::RangeInclusive<usize>) {
        let Some(text) = node.text().filter(|_| !is_empty(node)) else {
            return;
        };
        let length = grapheme_count(text.trim_end());
        if !bounds.contains(&length) {
            let (min, limit) = (bounds.start().to_string(), bounds.end().to_string());
            self.error(
                node,
                path,
                slug::TEXT_LENGTH,
                &[
                    ("length", length.to_string()),
                    ("least", min),
                    ("limit", limit),
                ],
            );
        }
    }

    /// Checks the `maintenance` section. Its type determines whether `contacts` or `contractors` is
    /// required.
    fn maintenance(&mut self, root: &Node) {
        let Some(node) = root.child("maintenance") else {
            return;
        };
        let Some(kind) = node.child("type").and_then(Node::text) else {
            return;
        };
        let required = match kind {
            "contract" => Some("contractors"),
            "internal" | "community" => Some("contacts"),
            _ => None,
        };
        if let Some(required) =
            required.filter(|required| node.child(required).is_none_or(is_empty))
        {
            self.missing(node, &child_path("maintenance", required));
        }
        let is_forbidden =
            self.minor >= standard::CONTRACTORS_REQUIRE_CONTRACT && kind != "contract";
        if let Some(contractors) = node.child("contractors").filter(|_| is_forbidden) {
            let condition = [("condition", "maintenance/type: contract".to_owned())];
            self.error(
                contractors,
                "maintenance.contractors",
                slug::KEY_UNWANTED,
                &condition,
            );
        }
    }

    /// Reports an error if the file has both an `it` and an `IT` section.
    fn italy(&mut self, root: &Node) {
        if let (Some(lower), Some(_)) = (root.child("it"), root.child("IT")) {
            self.error(lower, "it", slug::KEY_REPEATED, &[]);
        }
    }
}

fn version(minor: u32) -> String {
    format!("0.{minor}")
}

/// Truncates a value for display in a finding.
fn truncate(value: &str) -> String {
    value.chars().take(80).collect()
}

fn child_path(path: &str, key: &str) -> String {
    if path.is_empty() {
        truncate(key)
    } else {
        format!("{path}.{}", truncate(key))
    }
}

fn is_plain(node: &Node) -> bool {
    matches!(
        &node.value,
        Value::Scalar {
            style: Style::Plain,
            ..
        }
    )
}

fn is_empty(node: &Node) -> bool {
    match &node.value {
        Value::Scalar { .. } => node.text().is_none_or(|text| text.trim().is_empty()),
        Value::List(items) => items.is_empty(),
        Value::Map(pairs) => pairs.is_empty(),
    }
}
