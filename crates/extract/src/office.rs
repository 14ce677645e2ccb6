//! The zip archives of XML that Office and OpenDocument both are.

mod odf;
mod ooxml;
mod worksheet;

use std::collections::{BTreeMap, BTreeSet};
use std::io::{BufReader, Cursor, read_to_string};

use roxmltree::{Document, Node, ParsingOptions};
use zip::ZipArchive;

use crate::{Obstacle, Text, contains};

pub(crate) fn parse(bytes: &[u8]) -> Result<Text, Obstacle> {
    let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(|_| Obstacle::Damaged)?;
    let mut names = Vec::new();
    for index in 0..archive.len() {
        let member = archive.by_index_raw(index).map_err(|_| Obstacle::Damaged)?;
        if !member.is_dir() {
            names.push(String::from_utf8_lossy(member.name_raw()).into_owned());
        }
    }
    // The tenth slide comes after the ninth.
    names.sort_by_key(|name| (name.len(), name.clone()));

    let package = Package { archive, names };
    let mut text = if package.names.iter().any(|name| name == odf::MANIFEST) {
        odf::parse(&package)?
    } else {
        ooxml::parse(&package)?
    };

    for part in ["docProps/core", "meta."] {
        // Damaged properties are no reason to give up the text.
        let _ = package.each(part, |root| {
            for role in ["creator", "initial-creator", "lastModifiedBy"] {
                for name in descendants(root, role).filter_map(|node| node.text()) {
                    text.add_author(name);
                }
            }
        });
    }
    Ok(text)
}

/// Tells an encrypted file (MS-OFFCRYPTO, section 2.3.4.4) from one in an old format.
pub(crate) fn legacy_obstacle(bytes: &[u8]) -> Obstacle {
    let stream: Vec<u8> = "EncryptedPackage"
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    if contains(bytes, &stream) {
        Obstacle::Password
    } else {
        Obstacle::Format
    }
}

struct Package<'a> {
    archive: ZipArchive<Cursor<&'a [u8]>>,
    names: Vec<String>,
}

impl Package<'_> {
    fn has(&self, part_of_name: &str) -> bool {
        self.names.iter().any(|name| name.contains(part_of_name))
    }

    /// Returns the names of the XML files that start with `prefix`.
    fn parts(&self, prefix: &str) -> Vec<&str> {
        let names = self.names.iter().map(String::as_str);
        names
            .filter(|name| name.starts_with(prefix) && name.ends_with(".xml"))
            .collect()
    }

    /// Passes the root of each XML file whose name starts with `prefix` to `visit`.
    fn each(&self, prefix: &str, mut visit: impl FnMut(Node<'_, '_>)) -> Result<(), Obstacle> {
        for name in self.parts(prefix) {
            self.with(name, &mut visit)?;
        }
        Ok(())
    }

    fn with<T>(&self, name: &str, visit: impl FnOnce(Node<'_, '_>) -> T) -> Result<T, Obstacle> {
        let mut archive = self.archive.clone();
        let member = archive.by_name(name).map_err(|_| Obstacle::Damaged)?;
        let xml = read_to_string(member).map_err(|_| Obstacle::Damaged)?;
        let options = ParsingOptions {
            allow_dtd: true,
            ..ParsingOptions::default()
        };
        let document =
            Document::parse_with_options(&xml, options).map_err(|_| Obstacle::Damaged)?;
        Ok(visit(document.root_element()))
    }

    fn hides_values(&self, sheet: &str) -> Result<bool, Obstacle> {
        let mut archive = self.archive.clone();
        let member = archive.by_name(sheet).map_err(|_| Obstacle::Damaged)?;
        worksheet::hides_values(BufReader::new(member)).map_err(|_| Obstacle::Damaged)
    }

    fn caches_values(&self, part: &str) -> Result<bool, Obstacle> {
        let mut archive = self.archive.clone();
        let member = archive.by_name(part).map_err(|_| Obstacle::Damaged)?;
        worksheet::caches_values(BufReader::new(member)).map_err(|_| Obstacle::Damaged)
    }
}

#[derive(Default)]
struct Styles {
    /// The styles that hide what they apply to.
    hiding: BTreeSet<String>,
    parents: BTreeMap<String, String>,
}

impl Styles {
    fn add(&mut self, style: &str, parent: Option<&str>, hides: bool) {
        if hides {
            self.hiding.insert(style.to_owned());
        }
        if let Some(parent) = parent {
            self.parents.insert(style.to_owned(), parent.to_owned());
        }
    }

    /// Returns `style` and those that it inherits from. It ends even if they form a cycle.
    fn lineage<'a>(&'a self, style: Option<&'a str>) -> impl Iterator<Item = &'a str> {
        std::iter::successors(style, |style| self.parents.get(*style).map(String::as_str))
            .take(self.parents.len() + 1)
    }

    fn hides(&self, style: Option<&str>) -> bool {
        self.lineage(style).any(|style| self.hiding.contains(style))
    }
}

/// Returns an attribute by its local name, since the strict and transitional formats differ in their namespaces.
fn attribute<'a>(node: Node<'a, '_>, name: &str) -> Option<&'a str> {
    node.attributes()
        .find(|attribute| attribute.name() == name)
        .map(|attribute| attribute.value())
}

/// Follows a `path` of local names down from `node`.
fn child<'a, 'i>(node: Node<'a, 'i>, path: &[&str]) -> Option<Node<'a, 'i>> {
    path.iter().try_fold(node, |node, name| {
        node.children()
            .find(|child| child.tag_name().name() == *name)
    })
}

fn descendants<'a, 'i>(
    node: Node<'a, 'i>,
    name: &'static str,
) -> impl Iterator<Item = Node<'a, 'i>> {
    node.descendants()
        .filter(move |node| node.tag_name().name() == name)
}

/// Whether `node` has a letter, or more digits than the number of a page.
fn has_words(node: Node<'_, '_>) -> bool {
    let texts = node
        .descendants()
        .filter(Node::is_text)
        .filter_map(|node| node.text());
    texts
        .flat_map(str::chars)
        .filter(|c| c.is_alphanumeric())
        .enumerate()
        .any(|(index, c)| c.is_alphabetic() || index >= 3)
}
