//! OpenDocument (OASIS ODF 1.3, part 3).

use roxmltree::Node;

use super::{HidingStyles, Package, attribute, child, descendants, has_letters};
use crate::{Hidden, Obstacle, Text};

pub(super) const MANIFEST: &str = "META-INF/manifest.xml";

pub(super) fn parse(package: &Package<'_>) -> Result<Text, Obstacle> {
    let mut is_encrypted = false;
    package.each(MANIFEST, |root| {
        is_encrypted = descendants(root, "encryption-data").next().is_some()
    })?;
    if is_encrypted {
        return Err(Obstacle::Password);
    }

    let mut reader = Reader::default();
    package.each("styles.", |root| reader.add_styles(root))?;
    package.each("content.", |root| {
        reader.add_styles(root);
        if let Some(body) = child(root, &["body"]) {
            reader.text.is_spreadsheet = child(body, &["spreadsheet"]).is_some();
            reader.walk(body);
        }
    })?;

    let mut text = reader.text;
    package.each("meta.", |root| {
        let statistic = child(root, &["meta", "document-statistic"]);
        if let Some(pages) = statistic.and_then(|statistic| attribute(statistic, "page-count")) {
            text.set_stated_pages(pages.parse().ok());
        }
    })?;
    for (part, what) in [
        ("Basic/", Hidden::Macros),
        ("Scripts/", Hidden::Macros),
        ("Object ", Hidden::Attachments),
        ("Versions/", Hidden::Changes),
    ] {
        if package.has(part) {
            text.reading.hidden.insert(what);
        }
    }
    Ok(text)
}

#[derive(Default)]
struct Reader {
    text: Text,
    hiding: HidingStyles,
}

impl Reader {
    fn add_styles(&mut self, root: Node<'_, '_>) {
        for style in descendants(root, "style") {
            let name = attribute(style, "name").unwrap_or_default();
            self.hiding.add(
                name,
                attribute(style, "parent-style-name"),
                style.children().any(is_switched_off),
            );
        }
    }

    fn walk(&mut self, node: Node<'_, '_>) {
        let name = node.tag_name().name();
        if name == "page" {
            *self.text.reading.pages.get_or_insert(0) += 1;
        }
        if let Some(what) = self.hidden(node) {
            let reading = &mut self.text.reading;
            if name == "table" && self.text.is_spreadsheet {
                reading
                    .hidden_sheets
                    .extend(attribute(node, "name").map(str::to_owned));
            } else if what == Hidden::Slides || has_letters(node) {
                reading.hidden.insert(what);
            }
            return;
        }

        match name {
            _ if node.is_text() => self.text.body += node.text().unwrap_or_default(),
            "binary-data" | "desc" | "note-citation" => return,
            "s" | "tab" => self.text.body.push(' '),
            "line-break" | "p" | "h" => self.text.body.push('\n'),
            _ => {}
        }

        let start = self.text.body.len();
        for child in node.children() {
            self.walk(child);
        }
        if name == "h" || attribute(node, "class") == Some("title") {
            let level = attribute(node, "outline-level").and_then(|level| level.parse().ok());
            self.text.end_paragraph(start, level.or(Some(1)));
        } else if name == "p" {
            self.text.end_paragraph(start, None);
        }
    }

    /// Returns why nothing in `node` is visible, if so.
    fn hidden(&self, node: Node<'_, '_>) -> Option<Hidden> {
        let is_hidden =
            is_switched_off(node) || self.hiding.contains(attribute(node, "style-name"));
        match node.tag_name().name() {
            "tracked-changes" => Some(Hidden::Changes),
            "annotation" => Some(Hidden::Comments),
            "notes" => Some(Hidden::Notes),
            "page" if is_hidden => Some(Hidden::Slides),
            "hidden-text" => Some(Hidden::Text),
            "p" | "h" if descendants(node, "hidden-paragraph").next().is_some() => {
                Some(Hidden::Text)
            }
            _ => is_hidden.then_some(Hidden::Text),
        }
    }
}

fn is_switched_off(node: Node<'_, '_>) -> bool {
    matches!(
        attribute(node, "display"),
        Some("none" | "false" | "condition")
    ) || matches!(attribute(node, "visibility"), Some("hidden" | "collapse"))
}
