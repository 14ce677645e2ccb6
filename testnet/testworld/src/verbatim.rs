//! Texts that resemble Markdown, to test that a view drops none of their words.

use proptest::collection::vec;
use proptest::sample::select;
use proptest::strategy::Strategy;
use serde_json::json;

use crate::entries::put;
use crate::world::{UELZEN, World};

const PIECES: [&str; 40] = [
    "Euro",
    "Schüler",
    "innen",
    "x",
    "3",
    "400",
    "15. ",
    "1) ",
    " ",
    " ",
    " ",
    "\n",
    "\n\n",
    "\n- ",
    "\n* ",
    "\n+ ",
    "\n# ",
    "\n> ",
    "\n    ",
    "\n```",
    "\n---",
    "*",
    "**",
    " **",
    "** ",
    "_",
    "__",
    "`",
    "\\",
    "&amp;",
    "&#65;",
    " [",
    "]",
    "]: ",
    "](y)",
    "](https://a.example/b_c) ",
    " <https://a.example/d> ",
    "#",
    "~~",
    "|",
];

/// Generates a text of fewer than `pieces` words and Markdown markers.
pub fn text(pieces: usize) -> impl Strategy<Value = String> {
    vec(select(&PIECES[..]), 1..pieces).prop_map(|pieces| pieces.concat())
}

/// Splits a text into words, trimming surrounding punctuation.
pub fn words(text: &str) -> Vec<String> {
    text.replace("](https:", " (https:")
        .replace("\\_", "_")
        .split_whitespace()
        .map(|word| word.trim_matches(|c: char| !c.is_alphanumeric()).to_owned())
        .filter(|word| !word.is_empty())
        .collect()
}

#[track_caller]
pub fn assert_shows(view: &str, shown: &str, signed: &str) {
    let joined = |text| format!(" {} ", words(text).join(" "));
    assert!(
        words(signed).is_empty() || joined(shown).contains(&joined(signed)),
        "{view} shows {shown:?} for {signed:?}"
    );
}

/// Creates a test world with one entry for each description.
pub fn world(descriptions: &[String]) -> World {
    let mut world = World::with_kuubu();
    let entry = |(number, text)| {
        let root =
            json!({ "kind": "service", "title": { "de": "Probe" }, "description": { "de": text } });
        put(&format!("text-{number}"), &root)
    };
    world.publish(UELZEN, descriptions.iter().enumerate().map(entry).collect());
    world
}
