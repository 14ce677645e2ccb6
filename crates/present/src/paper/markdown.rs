//! Renders a paper as GitHub-flavoured Markdown.

use super::{Block, Paper, TableCell};

impl Paper {
    /// Renders the paper as Markdown, escaping any markup in entry text.
    pub fn markdown(&self) -> String {
        let mut parts = vec![
            escape(&self.letterhead),
            format!("# {}", escape(&self.title)),
        ];
        for section in &self.sections {
            parts.push(format!("## {}", escape(&section.heading)));
            parts.extend(section.blocks.iter().map(|block| lines(block).join("\n")));
        }
        parts.join("\n\n") + "\n"
    }
}

fn lines(block: &Block) -> Vec<String> {
    match block {
        Block::Paragraph(text) | Block::Note(text) => vec![escape(text)],
        Block::List(items) => items
            .iter()
            .map(|item| format!("- {}", escape(item)))
            .collect(),
        Block::Table(headings, rows) => {
            let row = |cells: Vec<String>| format!("| {} |", cells.join(" | "));
            let mut lines = vec![
                row(headings.iter().map(|text| escape(text)).collect()),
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
    if text.is_empty() || note.is_empty() {
        escape(&format!("{text}{note}"))
    } else {
        escape(&format!("{text} ({note})"))
    }
}

/// Escapes Markdown syntax, including links.
fn escape(text: &str) -> String {
    // Indented text would be a code block.
    let text = text.trim_start();
    let list_marker = list_marker(text);
    let mut safe = String::with_capacity(text.len());
    for (at, c) in text.char_indices() {
        if "\\`*_<>|&#~$".contains(c)
            || ("(:".contains(c) && safe.ends_with(']'))
            || list_marker == Some(at)
        {
            safe.push('\\');
        }
        safe.push(c);
    }
    safe
}

/// Returns the offset of the list marker at the start of `text`, if any.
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
