//! Word, PowerPoint and Excel (ECMA-376, part 1).

use std::collections::{BTreeMap, BTreeSet};
use std::mem::{replace, take};

use roxmltree::Node;

use super::{Package, Styles, attribute, child, descendants, has_words};
use crate::{Hidden, Obstacle, Text};

/// The outline level of text that is no heading, counted from 1 (section 17.3.1.20).
const BODY_LEVEL: usize = 10;

pub(super) fn parse(package: &Package<'_>) -> Result<Text, Obstacle> {
    // Other formats use the same package, such as Visio's and the binary workbook.
    let is_known = |prefix: &&str| !package.parts(prefix).is_empty();
    if !["word/", "ppt/", "xl/workbook", "xl/worksheets/"]
        .iter()
        .any(is_known)
    {
        return Err(Obstacle::Format);
    }

    let mut reader = Reader::default();
    package.each("word/styles.", |root| reader.add_styles(root))?;
    for part in ["document", "footnotes", "endnotes"] {
        for name in package.parts(&format!("word/{part}")) {
            reader.read(package, name)?;
        }
    }
    // Word keeps headers that no page shows, so they give warnings but no words.
    let body = take(&mut reader.text);
    package.each("word/header", |root| reader.walk(root))?;
    package.each("word/footer", |root| reader.walk(root))?;
    let margins = replace(&mut reader.text, body);
    reader.text.reading.hidden.extend(margins.reading.hidden);

    package.each("docProps/app", |root| {
        let pages = child(root, &["Pages"]).and_then(|pages| pages.text()?.parse().ok());
        reader.text.set_stated_pages(pages);
    })?;
    for slide in package.parts("ppt/slides/") {
        *reader.text.reading.pages.get_or_insert(0) += 1;
        reader.read(package, slide)?;
    }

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
    for sheet in package.parts("xl/worksheets/") {
        if package.hides_values(sheet)? {
            hidden.insert(Hidden::Cells);
        }
    }
    for prefix in ["xl/pivotCache/", "xl/externalLinks/"] {
        for part in package.parts(prefix) {
            if package.caches_values(part)? {
                hidden.insert(Hidden::Cache);
            }
        }
    }
    for part in [
        "word/comments.",
        "ppt/comments/",
        "xl/comments",
        "xl/threadedComments/",
    ] {
        package.each(part, |root| {
            hidden.extend(root.first_element_child().map(|_| Hidden::Comments))
        })?;
    }
    package.each("ppt/notesSlides/", |root| {
        if descendants(root, "sp")
            .any(|shape| placeholder(shape) == Some("body") && has_words(shape))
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
    styles: Styles,
    /// The outline level of each style of headings.
    levels: BTreeMap<String, usize>,
    /// The notes that visible text refers to, such as `footnote2`.
    notes: BTreeSet<String>,
    /// The relationship ids of the visible diagrams and charts in the current part.
    graphics: Vec<String>,
}

impl Reader {
    /// Reads a part, and then its SmartArt and charts, whose text is in parts of their own.
    fn read(&mut self, package: &Package<'_>, part: &str) -> Result<(), Obstacle> {
        package.with(part, |root| self.walk(root))?;
        for id in take(&mut self.graphics) {
            let graphic = related_part(package, part, &id).ok_or(Obstacle::Damaged);
            let read = graphic.and_then(|name| package.with(name, |root| self.walk(root)));
            if read.is_err() {
                self.text.reading.obstacle = Some(Obstacle::Parts);
            }
        }
        Ok(())
    }

    fn add_styles(&mut self, root: Node<'_, '_>) {
        for style in descendants(root, "style") {
            let id = attribute(style, "styleId").unwrap_or_default();
            self.styles
                .add(id, value(style, &["basedOn"]), vanishes(style));
            // Built-in styles have English names in every language.
            let name = value(style, &["name"]).unwrap_or_default().to_lowercase();
            if let Some(Ok(level)) = name.strip_prefix("heading ").map(str::parse) {
                self.levels.insert(id.to_owned(), level);
            } else if name == "title" {
                self.levels.insert(id.to_owned(), 0);
            } else if let Some(level) = outline_level(style) {
                self.levels.insert(id.to_owned(), level);
            }
        }
    }

    fn walk(&mut self, node: Node<'_, '_>) {
        if let Some(what) = self.hidden(node) {
            if what != Hidden::Text || has_words(node) || node.tag_name().name() == "pic" {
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
            "relIds" => self
                .graphics
                .extend(attribute(node, "dm").map(str::to_owned)),
            "chart" => self
                .graphics
                .extend(attribute(node, "id").map(str::to_owned)),
            "tab" => self.text.body.push(' '),
            "br" | "cr" | "p" => self.text.body.push('\n'),
            "noBreakHyphen" => self.text.body.push('-'),
            // Word converts the inserted HTML or RTF only when it opens the file.
            "altChunk" => self.text.reading.obstacle = Some(Obstacle::Parts),
            // The outline of a drawn shape has a `moveTo` too.
            "moveTo"
                if node
                    .parent()
                    .is_some_and(|parent| parent.tag_name().name() == "path") => {}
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
            self.text.end_paragraph(start, self.heading_level(node));
        } else if matches!(placeholder(node), Some("title" | "ctrTitle")) {
            self.text.end_paragraph(start, Some(1));
        }
    }

    fn heading_level(&self, paragraph: Node<'_, '_>) -> Option<usize> {
        let mut styles = self.styles.lineage(value(paragraph, &["pPr", "pStyle"]));
        let of_style = styles.find_map(|style| self.levels.get(style).copied());
        let level = outline_level(paragraph).or(of_style)?;
        (level < BODY_LEVEL).then_some(level)
    }

    /// Returns why nothing in `node` is visible, if so.
    fn hidden(&self, node: Node<'_, '_>) -> Option<Hidden> {
        match node.tag_name().name() {
            "del" | "moveFrom" => Some(Hidden::Changes),
            "tr" if child(node, &["trPr", "del"]).is_some() => Some(Hidden::Changes),
            "tc" if child(node, &["tcPr", "cellDel"]).is_some() => Some(Hidden::Changes),
            "r" if vanishes(node) || self.styles.hides(value(node, &["rPr", "rStyle"])) => {
                Some(Hidden::Text)
            }
            "p" if self.styles.hides(value(node, &["pPr", "pStyle"])) => Some(Hidden::Text),
            "sld" if attribute(node, "show").is_some_and(is_off) => Some(Hidden::Slides),
            "sp" | "pic" | "grpSp" | "graphicFrame" | "drawing" => {
                let first = node.first_element_child()?;
                let properties = child(first, &["cNvPr"]).or_else(|| child(first, &["docPr"]))?;
                (!is_off(attribute(properties, "hidden")?)).then_some(Hidden::Text)
            }
            _ => None,
        }
    }
}

/// Returns the name of the part that `part` refers to by `id` (ECMA-376, part 2, section 9.3).
fn related_part<'a>(package: &'a Package<'_>, part: &str, id: &str) -> Option<&'a str> {
    let (folder, file) = part.rsplit_once('/')?;
    let found = package.with(&format!("{folder}/_rels/{file}.rels"), |root| {
        let relationship = root
            .children()
            .find(|node| attribute(*node, "Id") == Some(id))?;
        let target = attribute(relationship, "Target")?.trim_start_matches(['.', '/']);
        package.names.iter().find(|name| name.ends_with(target))
    });
    found.ok()?.map(String::as_str)
}

fn outline_level(node: Node<'_, '_>) -> Option<usize> {
    let level: u8 = value(node, &["pPr", "outlineLvl"])?.parse().ok()?;
    Some(usize::from(level) + 1)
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
