//! Creates a publishable copy of the file. In the copy, role mailboxes replace personal contacts.
//!
//! Only values that contain personal data are rewritten. Comments are redacted too. The result is
//! parsed and checked again before use.

use super::document::{Node, Style, Value};
use super::persons::PersonalData;

/// The text that replaces personal data. It is valid anywhere in a YAML file without quoting.
const REDACTION_MARKER: &str = "…";

/// Returns a publishable copy of the file without personal data, if possible.
pub(crate) fn replica(root: &Node, source: &str, personal_data: &PersonalData) -> Replica {
    let copy = rewrite(root, source, personal_data);
    if copy == source {
        return Replica::Verbatim;
    }
    if is_clean(&copy, personal_data) {
        Replica::Redacted(copy.into_bytes())
    } else {
        Replica::Withheld
    }
}

fn rewrite(root: &Node, source: &str, personal_data: &PersonalData) -> String {
    let mut copy = String::with_capacity(source.len());
    let mut copied = 0;
    root.walk(&mut |node| {
        let Value::Scalar { text, style } = &node.value else {
            return;
        };
        let between = source.get(copied..node.bytes.start).unwrap_or_default();
        copy.push_str(&personal_data.scrub(between, REDACTION_MARKER).text);
        let old = source.get(node.bytes.clone()).unwrap_or_default();
        let replacement = match style {
            Style::Block => redact_block(node, old, personal_data),
            Style::Plain | Style::Quoted => {
                redact_scalar(node, text, personal_data).map(|text| quoted(&text))
            }
        };
        match replacement {
            // Block scalars and multi-line plain scalars include their trailing newline. Keep it,
            // so that the next key starts on a new line.
            Some(replacement) => {
                copy.push_str(&replacement);
                copy.push_str(&old[old.trim_end().len()..]);
            }
            None => copy.push_str(old),
        }
        copied = node.bytes.end.max(copied);
    });
    copy.push_str(
        &personal_data
            .scrub(source.get(copied..).unwrap_or_default(), REDACTION_MARKER)
            .text,
    );
    copy
}

/// Returns the redacted value, or `None` if it needs no change.
fn redact_scalar(node: &Node, text: &str, personal_data: &PersonalData) -> Option<String> {
    if let Some(instead) = personal_data.replacement(node.bytes.start) {
        return (instead != text).then(|| instead.to_owned());
    }
    let scrubbed = personal_data.scrub(text, REDACTION_MARKER);
    (scrubbed.removed > 0).then_some(scrubbed.text)
}

/// Redacts the `lines` of a YAML block scalar. Returns `None` if nothing changes.
fn redact_block(node: &Node, lines: &str, personal_data: &PersonalData) -> Option<String> {
    if let Some(replacement) = personal_data.replacement(node.bytes.start) {
        return Some(replacement.split_whitespace().collect::<Vec<_>>().join(" "));
    }
    let scrubbed = personal_data.scrub(lines.trim_end(), REDACTION_MARKER);
    (scrubbed.removed > 0).then_some(scrubbed.text)
}

/// Checks that the copy parses and has no personal data in its values or raw text.
fn is_clean(copy: &str, personal_data: &PersonalData) -> bool {
    let Ok((root, _)) = Node::parse(copy.as_bytes()) else {
        return false;
    };
    let mut clean = true;
    root.walk(&mut |node| {
        if let Value::Scalar { text, .. } = &node.value {
            clean &= personal_data.scrub(text, REDACTION_MARKER).removed == 0;
        }
    });
    clean && personal_data.scrub(copy, REDACTION_MARKER).removed == 0
}

/// Encodes `text` as a double-quoted YAML scalar.
fn quoted(text: &str) -> String {
    let mut result = String::from("\"");
    for character in text.chars() {
        match character {
            '"' => result.push_str("\\\""),
            '\\' => result.push_str("\\\\"),
            '\n' => result.push_str("\\n"),
            other
                if other.is_control() || matches!(other, '\u{2028}' | '\u{2029}' | '\u{FEFF}') =>
            {
                result.push_str(&format!("\\u{:04x}", u32::from(other)));
            }
            other => result.push(other),
        }
    }
    result.push('"');
    result
}

/// The version of an imported publiccode.yml that is safe to publish.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Replica {
    /// The original file, which contains no personal data.
    Verbatim,
    /// A copy with the personal data redacted.
    Redacted(Vec<u8>),
    /// No copy of the file may be published.
    Withheld,
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::super::origin::Mailbox;
    use super::*;

    fn copy(file: &str) -> Replica {
        let mailbox = Mailbox::new(
            "Stabsstelle Digitalisierung",
            "digitalisierung@lk-uelzen.example",
        );
        let (root, source) = Node::parse(file.as_bytes()).unwrap();
        replica(&root, source, &PersonalData::find(&root, Some(&mailbox)))
    }

    fn redacted(file: &str) -> String {
        match copy(file) {
            Replica::Redacted(bytes) => String::from_utf8(bytes).unwrap(),
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn clean_file_is_copied_verbatim() {
        let file = "name: kuubu\nmaintenance:\n  contacts:\n    - name: Team Digitales\n      email: poststelle@kreis.example\n";
        assert_eq!(copy(file), Replica::Verbatim);
    }

    #[test]
    fn replaces_personal_contact_with_department_contact() {
        let file = "# Pflege: Erika Muster\nname: kuubu\nmaintenance:\n  type: internal\n  contacts:\n    - name: Erika Muster # seit 2020\n      email: 'erika.muster@kreis.example'\n      phone: +49 581 8200123\n      affiliation: Kreis\n";
        let expected = "# Pflege: …\nname: kuubu\nmaintenance:\n  type: internal\n  contacts:\n    - name: \"Stabsstelle Digitalisierung\" # seit 2020\n      email: \"digitalisierung@lk-uelzen.example\"\n      phone: \"\"\n      affiliation: Kreis\n";
        assert_eq!(redacted(file), expected);
    }

    #[test]
    fn preserves_block_scalar_structure() {
        let file = "description:\n  de:\n    longDescription: |\n      Fragen an\n      max.muster@kreis.example.\n    features:\n      - >-\n        Schreib an m.muster@kreis.example\n\nname: kuubu\n";
        let copy = redacted(file);
        let (root, _) = Node::parse(copy.as_bytes()).unwrap();
        let german = root.child("description").unwrap().child("de").unwrap();
        assert_eq!(
            german.child("longDescription").unwrap().text(),
            Some("Fragen an\n….\n")
        );
        assert!(german.child("features").is_some(), "{copy}");
        assert_eq!(root.child("name").unwrap().text(), Some("kuubu"));
    }

    #[test]
    fn finds_escaped_email_address() {
        assert!(!redacted("a: \"max.muster\\x40kreis.example\"\n").contains("muster"));
    }

    #[test]
    fn redacts_emails_in_unusual_yaml_positions() {
        let copy =
            redacted("a: 1\na: max.muster@kreis.example\n? erika.muster@kreis.example\n: 2\n");
        assert!(!copy.contains("muster"), "{copy}");
    }

    #[test]
    fn redaction_keeps_the_company_name_of_a_contractor() {
        assert!(
            redacted("contractors:\n  - name: 'Max Muster - Beispiel GmbH'\n")
                .contains("name: \"Beispiel GmbH\"")
        );
    }
}
