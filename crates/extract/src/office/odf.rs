//! OpenDocument (OASIS ODF 1.3, part 3).

use std::ops::Range;

use roxmltree::Node;

use super::{Package, Styles, attribute, child, descendants, has_words};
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
    package.each("styles.", |root| {
        reader.add_styles(root);
        // Headers and footers are stored with the styles.
        if descendants(root, "annotation").any(has_words) {
            reader.text.reading.hidden.insert(Hidden::Comments);
        }
    })?;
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
    styles: Styles,
}

impl Reader {
    fn add_styles(&mut self, root: Node<'_, '_>) {
        for style in descendants(root, "style") {
            let name = attribute(style, "name").unwrap_or_default();
            self.styles.add(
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
            } else if matches!(what, Hidden::Slides | Hidden::Cells) || has_words(node) {
                reading.hidden.insert(what);
            }
            return;
        }

        match name {
            _ if node.is_text() => self.text.body += node.text().unwrap_or_default(),
            "binary-data" | "desc" | "note-citation" => return,
            "table" if hides_column(node) => {
                self.text.reading.hidden.insert(Hidden::Cells);
            }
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
            let style = attribute(node, "style-name");
            let is_title = self.styles.lineage(style).any(|style| style == "Title");
            self.text.end_paragraph(start, is_title.then_some(0));
        }
    }

    /// Returns why nothing in `node` is visible, if so.
    fn hidden(&self, node: Node<'_, '_>) -> Option<Hidden> {
        let is_hidden = is_switched_off(node) || self.styles.hides(attribute(node, "style-name"));
        match node.tag_name().name() {
            "tracked-changes" => Some(Hidden::Changes),
            "annotation" => Some(Hidden::Comments),
            "notes" => Some(Hidden::Notes),
            "page" if is_hidden => Some(Hidden::Slides),
            "table-row" | "table-row-group" if is_hidden && has_value(node) => Some(Hidden::Cells),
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
    ) || matches!(
        attribute(node, "visibility"),
        Some("hidden" | "collapse" | "filter")
    )
}

/// Whether a hidden column of `table` has a value.
fn hides_column(table: Node<'_, '_>) -> bool {
    let hidden: Vec<Range<u64>> = with_columns(descendants(table, "table-column"))
        .filter(|(column, _)| column.ancestors().any(is_switched_off))
        .map(|(_, columns)| columns)
        .collect();
    let is_hidden = |columns: Range<u64>| {
        hidden
            .iter()
            .any(|hidden| hidden.start < columns.end && columns.start < hidden.end)
    };
    descendants(table, "table-row")
        .flat_map(|row| with_columns(row.children().filter(Node::is_element)))
        .any(|(cell, columns)| is_hidden(columns) && has_value(cell))
}

/// Adds to each cell or column the numbers of the columns that it stands for.
fn with_columns<'a, 'i: 'a>(
    nodes: impl Iterator<Item = Node<'a, 'i>>,
) -> impl Iterator<Item = (Node<'a, 'i>, Range<u64>)> {
    let mut end = 0;
    nodes.map(move |node| {
        let count =
            attribute(node, "number-columns-repeated").and_then(|count| count.parse::<u32>().ok());
        let start = end;
        end += u64::from(count.unwrap_or(1));
        (node, start..end)
    })
}

fn has_value(cells: Node<'_, '_>) -> bool {
    cells.descendants().any(|node| {
        attribute(node, "value-type").is_some()
            || node.text().is_some_and(|text| !text.trim().is_empty())
    })
}
