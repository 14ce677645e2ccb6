//! Word, PowerPoint and Excel (ECMA-376, part 1).

use std::collections::{BTreeMap, BTreeSet};

use roxmltree::Node;

use super::{HidingStyles, Package, attribute, child, descendants, has_letters};
use crate::{Hidden, Obstacle, Text};

pub(super) fn parse(package: &Package<'_>) -> Result<Text, Obstacle> {
    let mut reader = Reader::default();
    package.each("word/styles.", |root| reader.add_styles(root))?;
    for part in ["document", "footnotes", "endnotes"] {
        package.each(&format!("word/{part}"), |root| reader.walk(root))?;
    }
    // Word keeps headers that no page shows, so they give warnings but no words.
    let body = reader.text.body.len();
    let headings = reader.text.headings.len();
    package.each("word/header", |root| reader.walk(root))?;
    package.each("word/footer", |root| reader.walk(root))?;
    reader.text.body.truncate(body);
    reader.text.headings.truncate(headings);

    package.each("docProps/app", |root| {
        let pages = child(root, &["Pages"]).and_then(|pages| pages.text()?.parse().ok());
        reader.text.set_stated_pages(pages);
    })?;
    package.each("ppt/slides/", |root| {
        *reader.text.reading.pages.get_or_insert(0) += 1;
        reader.walk(root);
    })?;

    let mut text = reader.text;
    text.is_spreadsheet = package.has("xl/workbook");
    package.each("xl/workbook", |root| {
        for sheet in descendants(root, "sheet") {
            if attribute(sheet, "state").is_some_and(|state| state != "visible") {
                text.reading
                    .hidden_sheets
                    .extend(attribute(sheet, "name").map(str::to_owned));
            }
        }
    })?;

    let hidden = &mut text.reading.hidden;
    for part in ["word/comments.", "ppt/comments/", "xl/comments"] {
        package.each(part, |root| {
            hidden.extend(root.first_element_child().map(|_| Hidden::Comments))
        })?;
    }
    package.each("ppt/notesSlides/", |root| {
        if descendants(root, "sp")
            .any(|shape| placeholder(shape) == Some("body") && has_letters(shape))
        {
            hidden.insert(Hidden::Notes);
        }
    })?;
    for (part, what) in [
        ("/embeddings/", Hidden::Attachments),
        ("vbaProject", Hidden::Macros),
        ("xl/revisions/", Hidden::Changes),
    ] {
        if package.has(part) {
            hidden.insert(what);
        }
    }
    Ok(text)
}

#[derive(Default)]
struct Reader {
    text: Text,
    hiding: HidingStyles,
    /// The outline level of each style of headings.
    levels: BTreeMap<String, usize>,
    /// The notes that visible text refers to, such as `footnote2`.
    notes: BTreeSet<String>,
}

impl Reader {
    fn add_styles(&mut self, root: Node<'_, '_>) {
        for style in descendants(root, "style") {
            let id = attribute(style, "styleId").unwrap_or_default();
            self.hiding
                .add(id, value(style, &["basedOn"]), vanishes(style));
            // Built-in styles have English names in every language.
            let name = value(style, &["name"]).unwrap_or_default().to_lowercase();
            if let Some(Ok(level)) = name.strip_prefix("heading ").map(str::parse) {
                self.levels.insert(id.to_owned(), level);
            }
        }
    }

    fn walk(&mut self, node: Node<'_, '_>) {
        if let Some(what) = self.hidden(node) {
            if what != Hidden::Text || has_letters(node) {
                self.text.reading.hidden.insert(what);
            }
            return;
        }

        let name = node.tag_name().name();
        let note = || {
            format!(
                "{}{}",
                name.trim_end_matches("Reference"),
                attribute(node, "id").unwrap_or_default()
            )
        };
        match name {
            "footnoteReference" | "endnoteReference" => {
                self.notes.insert(note());
            }
            "footnote" | "endnote" if !self.notes.contains(&note()) => return,
            // It repeats its sibling for older programs.
            "Fallback" => return,
            "t" => self.text.body += node.text().unwrap_or_default(),
            "tab" => self.text.body.push(' '),
            "br" | "cr" | "p" => self.text.body.push('\n'),
            "noBreakHyphen" => self.text.body.push('-'),
            "ins" | "moveTo" | "rPrChange" | "pPrChange" => {
                self.text.reading.hidden.insert(Hidden::Changes);
            }
            _ => {}
        }

        let start = self.text.body.len();
        for child in node.children() {
            self.walk(child);
        }
        if name == "p" {
            let level = value(node, &["pPr", "pStyle"]).and_then(|style| self.levels.get(style));
            self.text.end_paragraph(start, level.copied());
        } else if matches!(placeholder(node), Some("title" | "ctrTitle")) {
            self.text.end_paragraph(start, Some(1));
        }
    }

    /// Returns why nothing in `node` is visible, if so.
    fn hidden(&self, node: Node<'_, '_>) -> Option<Hidden> {
        match node.tag_name().name() {
            "del" | "moveFrom" => Some(Hidden::Changes),
            "tr" if child(node, &["trPr", "del"]).is_some() => Some(Hidden::Changes),
            "tc" if child(node, &["tcPr", "cellDel"]).is_some() => Some(Hidden::Changes),
            "r" if vanishes(node) || self.hiding.contains(value(node, &["rPr", "rStyle"])) => {
                Some(Hidden::Text)
            }
            "p" if self.hiding.contains(value(node, &["pPr", "pStyle"])) => Some(Hidden::Text),
            "sld" if attribute(node, "show").is_some_and(is_off) => Some(Hidden::Slides),
            "sp" | "grpSp" | "graphicFrame" | "drawing" => {
                let first = node.first_element_child()?;
                let properties = child(first, &["cNvPr"]).or_else(|| child(first, &["docPr"]))?;
                (!is_off(attribute(properties, "hidden")?)).then_some(Hidden::Text)
            }
            _ => None,
        }
    }
}

fn value<'a>(node: Node<'a, '_>, path: &[&str]) -> Option<&'a str> {
    attribute(child(node, path)?, "val")
}

fn is_off(value: &str) -> bool {
    matches!(value, "0" | "false" | "off")
}

/// Whether a run or a style is formatted as hidden (section 17.3.2.41).
fn vanishes(node: Node<'_, '_>) -> bool {
    child(node, &["rPr", "vanish"]).is_some_and(|flag| !attribute(flag, "val").is_some_and(is_off))
}

/// Returns the role of a shape on a slide, such as `title`.
fn placeholder<'a>(shape: Node<'a, '_>) -> Option<&'a str> {
    attribute(child(shape, &["nvSpPr", "nvPr", "ph"])?, "type")
}
