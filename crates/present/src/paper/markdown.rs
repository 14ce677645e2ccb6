//! Renders a paper as GitHub-flavoured Markdown.

use super::{Block, Paper, TableCell};

impl Paper {
    /// Renders the paper as Markdown, escaping any markup in entry text.
    #[must_use]
    pub fn markdown(&self) -> String {
        let mut parts = vec![
            escaped(&self.letterhead),
            format!("# {}", escaped(&self.title)),
        ];
        for section in &self.sections {
            parts.push(format!("## {}", escaped(&section.heading)));
            parts.extend(section.blocks.iter().map(|block| lines(block).join("\n")));
        }
        parts.join("\n\n") + "\n"
    }
}

fn lines(block: &Block) -> Vec<String> {
    match block {
        Block::Paragraph(text) | Block::Note(text) => vec![escaped(text)],
        Block::List(items) => items
            .iter()
            .map(|item| format!("- {}", escaped(item)))
            .collect(),
        Block::Table(headings, rows) => {
            let row = |cells: Vec<String>| format!("| {} |", cells.join(" | "));
            let mut lines = vec![
                row(headings.iter().map(|text| escaped(text)).collect()),
                row(vec!["---".to_owned(); headings.len()]),
            ];
            lines.extend(
                rows.iter()
                    .map(|cells| row(cells.iter().map(cell).collect())),
            );
            lines
        }
    }
}

fn cell(TableCell { text, note }: &TableCell) -> String {
    escaped(&if text.is_empty() || note.is_empty() {
        format!("{text}{note}")
    } else {
        format!("{text} ({note})")
    })
}

/// Escapes Markdown syntax. Square brackets are left readable; the `(` or `:` that would turn them
/// into a link is escaped instead.
fn escaped(text: &str) -> String {
    // Indented text would be a code block.
    let text = text.trim_start();
    let list_marker = list_marker(text);
    let mut safe = String::with_capacity(text.len());
    for (at, letter) in text.char_indices() {
        if "\\`*_<>|&#~$".contains(letter)
            || ("(:".contains(letter) && safe.ends_with(']'))
            || list_marker == Some(at)
        {
            safe.push('\\');
        }
        safe.push(letter);
    }
    safe
}

/// Returns the offset of a character that would start a list, rule or checkbox.
fn list_marker(text: &str) -> Option<usize> {
    let rest = text.trim_start_matches(|c: char| c.is_ascii_digit());
    let digits = text.len() - rest.len();
    let is_marker = match digits {
        0 => ["-", "+", "[ ]", "[x]", "[X]"]
            .iter()
            .any(|marker| rest.starts_with(marker)),
        _ => matches!(rest.split(' ').next(), Some("." | ")")),
    };
    is_marker.then_some(digits)
}
