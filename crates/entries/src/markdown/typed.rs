//! Converts between the text in a form and the Markdown of its field.
//!
//! In a form, a line is a line, a tab separates two cells, and `<` is text. The other marks of Markdown pass
//! through, so that a form can edit an entry that was written by hand.

use pulldown_cmark::{Event, LinkType, Parser, Tag, TagEnd};

use super::prose::{edited, is_literal, protect, unescape};
use super::table_options;
use crate::text::{self, is_forbidden};

/// What Word and LibreOffice put before an item. Symbol and Wingdings have theirs in the private-use area.
const BULLETS: [char; 9] = [
    '•', '·', '◦', '▪', '‣', '\u{f0b7}', '\u{f0a7}', '\u{f0d8}', '\u{f076}',
];
/// The same, but only before a tab. `o` is the bullet of Word's second level.
const BULLETS_BEFORE_TAB: [char; 5] = ['-', '–', '*', 'o', '§'];
/// So far in, a line of `=` or `-` cannot make a heading of the line above, even in a list.
const RULE_INDENT: &str = "        ";

/// Whether `c` is seen in a word processor, but cannot be part of an entry.
fn is_foreign_symbol(c: char) -> bool {
    matches!(c, '\u{e000}'..='\u{f8ff}' | '\u{f0000}'..='\u{10fffd}' | char::REPLACEMENT_CHARACTER)
}

/// Normalises what a browser has sent, and removes the characters that nobody has seen.
pub fn clean(typed: &str) -> String {
    // Between two marks, `normalise` trims nothing.
    let mut marked = text::normalise(&format!("|{typed}|"));
    marked.retain(|c| matches!(c, '\n' | '\t') || is_foreign_symbol(c) || !is_forbidden(c));
    let marked = text::normalise(&marked);
    trim(&marked[1..marked.len() - 1]).to_owned()
}

/// Trims `typed`, except for the empty cell with which a table may begin.
fn trim(typed: &str) -> &str {
    let start = typed
        .trim_end()
        .trim_start_matches(|c: char| c.is_whitespace() && c != '\t');
    let mut lines = start.lines();
    if lines.next().is_some_and(has_tab) && lines.next().is_some_and(has_cells) {
        start
    } else {
        start.trim_start()
    }
}

/// Returns the line, counted from 1, of the first symbol that cannot be kept, and the text before it there.
pub fn first_foreign_symbol(typed: &str) -> Option<(usize, &str)> {
    (1..).zip(typed.lines()).find_map(|(number, line)| {
        let line = item(line).unwrap_or(line);
        Some((number, line[..line.find(is_foreign_symbol)?].trim()))
    })
}

/// Returns the value for a field without Markdown, with a bar between two cells.
pub fn line(typed: &str) -> String {
    let lines = typed.lines().map(|line| {
        let cells = item(line)
            .filter(|_| has_cells(line) || !line.starts_with('-'))
            .unwrap_or(line);
        cells
            .trim_end_matches('\t')
            .split('\t')
            .collect::<Vec<_>>()
            .join(" | ")
            .trim()
            .to_owned()
    });
    lines.collect::<Vec<_>>().join("\n")
}

/// Returns the text of `line` if it begins with a bullet.
fn item(line: &str) -> Option<&str> {
    let line = line.trim_start();
    let after_bullet = line
        .strip_prefix(BULLETS)
        .filter(|rest| rest.starts_with(char::is_whitespace));
    let after_tab = || {
        line.strip_prefix(BULLETS_BEFORE_TAB)?
            .strip_prefix('\t')
            .filter(|rest| !has_tab(rest))
    };
    after_bullet.or_else(after_tab).map(str::trim)
}

fn has_tab(line: &str) -> bool {
    line.contains('\t')
}

fn has_cells(line: &str) -> bool {
    has_tab(line.trim())
}

/// Writes an item of Word's lists as Markdown does. Any other line stays as it is.
fn as_item(line: &str) -> String {
    if let Some(text) = item(line) {
        return format!("- {}", text.replace('\t', " | "));
    }
    let is_label = |label: &str| {
        let name = label.strip_suffix(['.', ')']).unwrap_or_default();
        name.parse::<u16>().is_ok() || (name.len() == 1 && label.ends_with(')'))
    };
    match line.split_once('\t') {
        Some((label, text)) if is_label(label) && !has_cells(text) => {
            format!("{label} {}", text.trim())
        }
        _ => line.to_owned(),
    }
}

/// Whether `line` begins an item of a list in Markdown.
fn is_item(line: &str) -> bool {
    let label = line.trim_start().split_once(' ').map(|(label, _)| label);
    let is_number = |label: &str| {
        label
            .strip_suffix(['.', ')'])
            .is_some_and(|number| number.parse::<u16>().is_ok())
    };
    label.is_some_and(|label| ["-", "*"].contains(&label) || is_number(label))
}

/// Keeps the sign of `> 500` and `# 5`, which Markdown would read as a quotation and a heading.
fn with_literal_sign(line: &str) -> String {
    let is_amount = |rest: &&str| {
        rest.trim_start_matches([' ', '='])
            .starts_with(|c: char| c.is_ascii_digit())
    };
    let signs = [('>', "&#62;"), ('#', "&#35;")];
    let escaped = signs.iter().find_map(|(sign, escape)| {
        let rest = line.strip_prefix(*sign).filter(is_amount)?;
        Some(format!("{escape}{rest}"))
    });
    escaped.unwrap_or_else(|| line.to_owned())
}

pub fn to_markdown(typed: &str) -> String {
    let escaped = text::escape_markup(&protect(typed), usize::MAX);
    let mut lines: Vec<String> = Vec::new();
    for line in escaped.lines() {
        let is_nested = line.starts_with("o\t")
            && item(line).is_some()
            && lines.last().is_some_and(|last| is_item(last));
        let indent = if is_nested { "   " } else { "" };
        lines.push(format!("{indent}{}", as_item(&with_literal_sign(line))));
    }
    let mut markdown = String::new();
    for block in lines.chunk_by(|one, other| has_tab(one) == has_tab(other)) {
        if block.iter().any(|line| has_cells(line)) {
            markdown = format!("{}\n\n{}\n", markdown.trim_end(), table(block));
            continue;
        }
        for line in block {
            push_line(&mut markdown, line.replace('\t', " ").trim_end());
        }
    }
    markdown.trim().to_owned()
}

/// Appends `line` to `markdown`, which is empty or ends with a line feed.
fn push_line(markdown: &mut String, line: &str) {
    let follows_text = !markdown.is_empty() && !markdown.ends_with("\n\n");
    if line.is_empty() {
        if follows_text {
            markdown.push('\n');
        }
        return;
    }

    let text = line.trim_start();
    let is_rule = ['=', '-']
        .iter()
        .any(|mark| text.chars().all(|c| c == *mark));
    let follows_item = follows_text && markdown.lines().next_back().is_some_and(is_item);
    if follows_item && text == line && !is_item(line) && !is_rule {
        // Otherwise the paragraph would be part of the last item.
        markdown.push('\n');
    } else if follows_text && !text.starts_with("- ") {
        markdown.insert_str(markdown.len() - 1, "  ");
    }
    if follows_text && is_rule {
        *markdown += RULE_INDENT;
        *markdown += text;
    } else {
        *markdown += line;
    }
    markdown.push('\n');
}

fn table(rows: &[String]) -> String {
    let columns = rows
        .iter()
        .map(|row| row.trim_end().split('\t').count())
        .max()
        .unwrap_or_default();
    let mut table = String::new();
    for (index, row) in rows.iter().enumerate() {
        let cells = row.split('\t').chain(std::iter::repeat("")).take(columns);
        for cell in cells {
            table += &format!("| {} ", cell.trim().replace('|', "&#124;"));
        }
        table += "|\n";
        if index == 0 {
            table += &format!("{}|\n", "|---".repeat(columns));
        }
    }
    table
}

/// Reverts [`to_markdown`]. The lines of a paragraph that was wrapped by hand become one.
pub fn from_markdown(source: &str) -> String {
    let mut edits = Vec::new();
    for (event, range) in Parser::new_ext(source, table_options(source)).into_offset_iter() {
        let next = source[range.end..].trim_start_matches([' ', '>']);
        match event {
            Event::SoftBreak => {
                edits.push((range.start..source.len() - next.len(), " ".to_owned()))
            }
            Event::HardBreak if source[range.end..].starts_with(RULE_INDENT) => {
                edits.push((range.end..range.end + RULE_INDENT.len(), String::new()));
            }
            _ => {}
        }
    }
    let text = with_tabs(&edited(source, edits));
    unescape(
        &text
            .lines()
            .map(str::trim_end)
            .collect::<Vec<_>>()
            .join("\n"),
    )
}

/// Returns the lines of a field for a place that shows all text as it is.
pub fn as_text(source: &str) -> String {
    let mut edits = Vec::new();
    for (event, range) in Parser::new_ext(source, table_options(source)).into_offset_iter() {
        let (start, end, after) = match &event {
            _ if is_literal(&event, source, &range) => continue,
            Event::Start(Tag::Emphasis) => (1, 1, String::new()),
            Event::Start(Tag::Strong) => (2, 2, String::new()),
            Event::Start(Tag::Link {
                link_type: LinkType::Inline,
                dest_url,
                ..
            }) => (1, "]()".len() + dest_url.len(), format!(" ({dest_url})")),
            _ => continue,
        };
        edits.push((range.start..range.start + start, String::new()));
        edits.push((range.end - end..range.end, after));
    }
    let text = with_tabs(&edited(source, edits));
    unescape(&text.lines().map(line).collect::<Vec<_>>().join("\n"))
}

/// Like [`as_text`], on one line. A slash marks the end of a list and of a table's row, so that the
/// figures of two rows do not run together.
pub fn as_line(source: &str) -> String {
    let text = as_text(source);
    let mut joined = String::new();
    let mut last = "";
    for next in text.lines().filter(|line| !line.trim().is_empty()) {
        let is_row = |line: &str| line.contains(" | ");
        let ends_list = is_item(last) && !is_item(next) && !next.starts_with(' ');
        if !joined.is_empty() {
            let is_break = ends_list || is_row(last) || is_row(next);
            joined += if is_break { " / " } else { " " };
        }
        joined += next.trim();
        last = next;
    }
    joined
}

/// Returns `source` with tabs between the cells of its tables.
fn with_tabs(source: &str) -> String {
    let mut edits = Vec::new();
    let mut rows = String::new();
    for (event, range) in Parser::new_ext(source, table_options(source)).into_offset_iter() {
        match event {
            Event::Start(Tag::Table(_)) => rows.clear(),
            Event::Start(Tag::TableCell) => {
                rows += &source[range].trim().replace("\\|", "|");
                rows.push('\t');
            }
            Event::End(TagEnd::TableHead | TagEnd::TableRow) => {
                rows.pop();
                rows.push('\n');
            }
            Event::End(TagEnd::Table) if rows.lines().any(has_cells) => {
                edits.push((range, rows.clone()))
            }
            _ => {}
        }
    }
    edited(source, edits)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::sample::select;

    use super::*;
    use crate::text::TextFormat;

    const PIECES: [&str; 16] = [
        "Amt", "12", " ", "\n", "\n\n", "\t", "<Amt>", "![", "&lt;", "|", "===", "•\t", "1.\t",
        "*", "C:\\x", "- ",
    ];

    proptest! {
        #[test]
        fn any_text_is_accepted_and_keeps_its_words(pieces in prop::collection::vec(select(&PIECES[..]), 0..14)) {
            let typed = clean(&pieces.concat());
            let markdown = to_markdown(&typed);
            prop_assert_eq!(text::check(&markdown, TextFormat::Markdown), Ok(()));
            let words = |text: &str| text.replace(|c: char| !c.is_alphanumeric() && !"<=&".contains(c), "");
            prop_assert_eq!(words(&from_markdown(&markdown)), words(&typed));
        }
    }

    #[test]
    fn rows_stay_apart_on_one_line() {
        let typed = "Nötig:\n•\tVertrag\nPreise\nBetrieb\t\nWartung\t4.800\nEnde";
        assert_eq!(
            as_line(&to_markdown(typed)),
            "Nötig: - Vertrag / Preise Betrieb / Wartung | 4.800 / Ende"
        );
    }

    #[test]
    fn form_shows_again_what_was_typed() {
        for typed in [
            "An <Fachdienst> &lt; ![x]\nSumme\n=====\n\n- a\n- b\n---",
            "\tAnzahl\tPreis\nA|B\t\t500\n\nEnde",
            "Ein **Wort** und ein [Link](https://a.example)",
        ] {
            assert_eq!(from_markdown(&to_markdown(&clean(typed))), typed);
        }
    }

    #[test]
    fn lists_and_signs_keep_their_meaning() {
        let typed = "> 500 Nutzer\n\n•\tEins\no\tTeil\n•\tZwei\nNeuer Absatz.";
        let markdown = "&#62; 500 Nutzer\n\n- Eins\n   - Teil\n- Zwei\n\nNeuer Absatz.";
        assert_eq!(to_markdown(typed), markdown);
        assert_eq!(to_markdown(&from_markdown(markdown)), markdown);
    }

    #[test]
    fn wrapped_paragraph_becomes_one_line() {
        assert_eq!(
            from_markdown("Ein\nSatz\n\n- a\n  b\n- c"),
            "Ein Satz\n\n- a b\n- c"
        );
    }

    #[test]
    fn bullet_of_a_symbol_font_is_no_foreign_symbol() {
        assert_eq!(
            first_foreign_symbol("\u{f0b7}\ta\n\u{f0b7}\tb \u{f0fc}"),
            Some((2, "b"))
        );
    }
}
