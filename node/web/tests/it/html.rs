//! A strict HTML parser: every element must be closed and properly nested.

use quick_xml::escape::unescape;
use quick_xml::events::{BytesStart, Event};

const VOID: [&str; 4] = ["meta", "link", "input", "br"];

#[derive(Debug, Default, PartialEq)]
pub(super) struct Element {
    pub(super) name: String,
    pub(super) attributes: Vec<(String, String)>,
    pub(super) text: String,
    children: Vec<Element>,
}

impl Element {
    pub(super) fn parse(markup: &str) -> Self {
        let mut reader = quick_xml::Reader::from_str(markup);
        reader.config_mut().check_end_names = false;
        let mut open = vec![Self::default()];
        loop {
            let complete = match reader.read_event().unwrap() {
                Event::Start(tag) if !VOID.contains(&decoded(tag.name().0).as_str()) => {
                    open.push(Self::new(&tag));
                    continue;
                }
                Event::Start(tag) | Event::Empty(tag) => Self::new(&tag),
                Event::End(tag) => {
                    let element = open.pop().unwrap();
                    assert_eq!(element.name, decoded(tag.name().0));
                    element
                }
                Event::Text(text) => {
                    open.last_mut().unwrap().text += &decoded(&text);
                    continue;
                }
                Event::GeneralRef(name) => {
                    open.last_mut().unwrap().text += &decoded(&format!("&{};", &*name));
                    continue;
                }
                Event::DocType(_) | Event::Decl(_) => continue,
                Event::Eof => break,
                other => panic!("unexpected {other:?}"),
            };
            let parent = open.last_mut().unwrap();
            parent.text += &complete.text;
            parent.children.push(complete);
        }
        assert_eq!(open.len(), 1, "an element is not closed");
        open.remove(0)
    }

    fn new(tag: &BytesStart<'_>) -> Self {
        Self {
            name: decoded(tag.name().0),
            attributes: tag
                .html_attributes()
                .map(Result::unwrap)
                .map(|pair| (decoded(pair.key.0), decoded(&pair.value)))
                .collect(),
            ..Self::default()
        }
    }

    pub(super) fn attribute(&self, name: &str) -> Option<&str> {
        self.attributes
            .iter()
            .find(|(key, _)| key == name)
            .map(|(_, value)| value.as_str())
    }

    /// Returns the elements matching a selector such as `.facets a`. Supports tag names, `.class`,
    /// `#id` and `*`.
    pub(super) fn all(&self, selector: &str) -> Vec<&Self> {
        selector.split(' ').fold(vec![self], |parents, step| {
            let mut found = Vec::new();
            for parent in parents {
                parent.collect(step, &mut found);
            }
            found
        })
    }

    #[track_caller]
    pub(super) fn one(&self, selector: &str) -> &Self {
        let found = self.all(selector);
        assert_eq!(found.len(), 1, "{selector}");
        found[0]
    }

    fn collect<'a>(&'a self, step: &str, found: &mut Vec<&'a Self>) {
        for child in &self.children {
            let is_match = match step.split_at(1) {
                ("*", _) => true,
                ("#", id) => child.attribute("id") == Some(id),
                (".", class) => child
                    .attribute("class")
                    .is_some_and(|all| all.split(' ').any(|one| one == class)),
                _ => child.name == step,
            };
            if is_match {
                found.push(child);
            }
            child.collect(step, found);
        }
    }
}

fn decoded(text: &str) -> String {
    unescape(&text.replace("&nbsp;", "\u{a0}"))
        .unwrap()
        .into_owned()
}
