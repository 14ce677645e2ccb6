//! Reads a Markdown file as a forge shows it. The page, the terminal and the search words of a README
//! all start from this reading.

mod html;
pub mod prose;
pub mod typed;

use std::collections::BTreeSet;

use linkify::{LinkFinder, LinkKind};
use pulldown_cmark::{
    BlockQuoteKind, Event, LinkType, Options, Parser, Tag, TagEnd, TextMergeStream,
};

use self::html::Piece;

/// Maximum number of table cells in a file, including empty ones.
const CELLS_MAX: usize = 60_000;

/// What a reader sees of a file.
#[derive(Debug, Default)]
pub struct Document<'a> {
    /// Of HTML, only text, headings, code, links and pictures remain, as the events of their Markdown. Every
    /// element is closed, except that HTML can leave a link open or close it twice.
    pub events: Vec<Event<'a>>,
    /// The title that the settings for a site generator state.
    pub title: Option<&'a str>,
    pub has_comments: bool,
    /// Whether HTML hides or strikes some text. That text has no events.
    pub has_hidden_text: bool,
}

/// Whether the file at `path` is Markdown, by its name.
pub fn is_markdown(path: &str) -> bool {
    let path = path.to_ascii_lowercase();
    path.ends_with(".md") || path.ends_with(".markdown")
}

/// Enables tables, unless `source` would make far more cells than it has bytes.
pub fn table_options(source: &str) -> Options {
    let columns = source.lines().map(|line| line.matches('|').count()).max();
    let cells = columns.unwrap_or_default() * source.matches(['\n', '\r']).count();
    let has_table = ["|-", "| -", "|:", "| :"]
        .iter()
        .any(|rule| source.contains(rule));

    let mut options = Options::empty();
    options.set(Options::ENABLE_TABLES, has_table && cells <= CELLS_MAX);
    options
}

/// Reads GitHub Flavored Markdown 0.29, with GitHub's alerts and footnotes.
pub fn read(source: &str) -> Document<'_> {
    let (front_matter, source) = source.split_at(front_matter_len(source));
    let options = table_options(source)
        | Options::ENABLE_STRIKETHROUGH
        | Options::ENABLE_TASKLISTS
        | Options::ENABLE_FOOTNOTES
        | Options::ENABLE_GFM;

    let events: Vec<_> = TextMergeStream::new(Parser::new_ext(source, options)).collect();

    let mut reader = Reader::default();
    for event in &events {
        if let Event::Html(html) | Event::InlineHtml(html) = event {
            reader.closed.extend(html::closed_names(html));
        }
    }
    for event in events {
        reader.event(event);
    }

    let title = front_matter
        .lines()
        .find_map(|line| line.strip_prefix("title:"));
    reader.document.title = title.map(|title| title.trim().trim_matches(['"', '\'']));
    reader.document
}

/// Returns release notes as one line of text, without the marks of Markdown and the addresses of links.
/// What looks like HTML stays as it is, because notes mention names such as `<table>`.
pub fn as_one_line(notes: &str) -> String {
    let mut line = String::new();
    for event in Parser::new_ext(notes, table_options(notes)) {
        match event {
            Event::Text(text) | Event::Code(text) | Event::Html(text) | Event::InlineHtml(text) => {
                line += &prose::unescape(&text);
            }
            Event::End(TagEnd::Heading(_)) if !line.ends_with(':') => line += ": ",
            Event::Start(Tag::Item | Tag::TableRow) => line += " – ",
            Event::SoftBreak | Event::HardBreak | Event::End(TagEnd::TableCell) => line.push(' '),
            Event::End(
                TagEnd::Heading(_) | TagEnd::Paragraph | TagEnd::CodeBlock | TagEnd::List(_),
            ) => {
                line.push(' ');
            }
            _ => {}
        }
    }
    let words: Vec<&str> = line.split_whitespace().collect();
    words.join(" ")
}

/// Measures the settings for a site generator. Further down, a text between two rules is a section.
fn front_matter_len(source: &str) -> usize {
    let mut lines = source.split_inclusive('\n');
    let Some(opening) = lines.next().filter(|line| line.trim_end() == "---") else {
        return 0;
    };
    let first_word = source[opening.len()..].split_whitespace().next();
    if !first_word.is_some_and(|word| word.ends_with(':')) {
        return 0;
    }

    let mut length = opening.len();
    for line in lines {
        length += line.len();
        if line.trim_end() == "---" {
            return length;
        }
    }
    0
}

#[derive(Default)]
struct Reader<'a> {
    document: Document<'a>,
    /// The names of the elements that have an end tag anywhere in the file.
    closed: BTreeSet<String>,
    /// The lines of the current block of HTML. A tag can span several.
    block: String,
    /// The names of the open elements that hide their text.
    hiding: Vec<String>,
    /// How many of them began in a block of HTML. The others end with their paragraph.
    hiding_blocks: usize,
    /// Whether a `code` element is open.
    is_code: bool,
    /// Whether a `script` or `style` element is open.
    is_script: bool,
    /// The number of the next item of each open list in HTML, or `None` for bullets.
    numbers: Vec<Option<u64>>,
    /// The number of an item that has no content yet. It waits, to share a line with that content.
    item_number: Option<u64>,
    /// Whether the current line of HTML has text, which a cell would have to stand apart from.
    has_line: bool,
    /// The number of cells that have begun since the last text of the line.
    new_cells: usize,
    /// The number of open links, pictures and blocks of code. An address in them is not made a link.
    verbatim: usize,
}

impl<'a> Reader<'a> {
    fn event(&mut self, event: Event<'a>) {
        match event {
            Event::Start(Tag::HtmlBlock) => self.block.clear(),
            Event::Html(line) => self.block += &line,
            Event::End(TagEnd::HtmlBlock) => self.html_block(),
            Event::InlineHtml(tag) => {
                for piece in html::pieces(&tag, &self.closed) {
                    self.piece(piece);
                }
            }
            Event::Text(text) => self.text(&text),
            Event::TaskListMarker(is_done) => self.text(if is_done { "[x] " } else { "[ ] " }),
            Event::Start(Tag::BlockQuote(Some(kind))) => self.alert(kind),
            Event::Start(Tag::Link {
                link_type: LinkType::Email,
                dest_url,
                ..
            }) => self.push(Event::Start(link(format!("mailto:{dest_url}")))),
            Event::FootnoteReference(name) => self.text(&format!("[{name}]")),
            Event::Start(Tag::FootnoteDefinition(name)) => {
                self.element(Tag::Paragraph, format!("[{name}]"))
            }
            Event::End(TagEnd::FootnoteDefinition) => {}
            // An element that is left open must not hide the rest of the file.
            Event::End(
                TagEnd::Paragraph | TagEnd::Heading(_) | TagEnd::Item | TagEnd::TableCell,
            ) => {
                self.hiding.truncate(self.hiding_blocks);
                self.is_code = false;
                self.is_script = false;
                self.push(event);
            }
            other => self.push(other),
        }
    }

    fn push(&mut self, event: Event<'a>) {
        let is_hidden = self.is_script || !self.hiding.is_empty();
        if !is_hidden
            && is_content(&event)
            && let Some(number) = self.item_number.take()
        {
            self.push(Event::Text(format!("{number}. ").into()));
        }

        match &event {
            Event::Start(Tag::Link { .. } | Tag::Image { .. } | Tag::CodeBlock(_)) => {
                self.verbatim += 1
            }
            Event::End(TagEnd::Link | TagEnd::Image | TagEnd::CodeBlock) => {
                self.verbatim = self.verbatim.saturating_sub(1);
            }
            // A link that HTML has left open ends with its paragraph.
            Event::End(TagEnd::Paragraph) => self.verbatim = 0,
            Event::Text(_) | Event::Code(_) if is_hidden => return,
            _ => {}
        }
        self.document.events.push(event);
    }

    /// Adds `text`, with a link for each web address in it.
    fn text(&mut self, text: &str) {
        if self.is_code && self.verbatim == 0 {
            return self.push(Event::Code(text.to_owned().into()));
        }
        let mut finder = LinkFinder::new();
        for span in finder.kinds(&[LinkKind::Url]).spans(text) {
            let words = span.as_str().to_owned();
            if span.kind().is_some() && self.verbatim == 0 && words.starts_with("http") {
                self.element(link(words.clone()), words);
            } else {
                self.push(Event::Text(words.into()));
            }
        }
    }

    fn element(&mut self, tag: Tag<'a>, text: String) {
        let end = tag.to_end();
        self.push(Event::Start(tag));
        self.push(Event::Text(text.into()));
        self.push(Event::End(end));
    }

    /// Begins a quotation with the word that GitHub puts above an alert.
    fn alert(&mut self, kind: BlockQuoteKind) {
        let title = match kind {
            BlockQuoteKind::Note => "Note",
            BlockQuoteKind::Tip => "Tip",
            BlockQuoteKind::Important => "Important",
            BlockQuoteKind::Warning => "Warning",
            BlockQuoteKind::Caution => "Caution",
        };
        self.push(Event::Start(Tag::BlockQuote(Some(kind))));
        self.push(Event::Start(Tag::Paragraph));
        self.element(Tag::Strong, title.to_owned());
        self.push(Event::End(TagEnd::Paragraph));
    }

    /// Turns the collected block into paragraphs, headings and code. Some of the paragraphs are empty.
    fn html_block(&mut self) {
        let mut end = TagEnd::Paragraph;
        self.has_line = false;
        self.push(Event::Start(Tag::Paragraph));
        for piece in html::pieces(&self.block, &self.closed) {
            let Piece::Block(tag) = piece else {
                self.piece(piece);
                continue;
            };
            self.push(Event::End(end));
            end = tag.to_end();
            self.push(Event::Start(tag));
        }
        self.push(Event::End(end));
        self.hiding_blocks = self.hiding.len();
        self.is_code = false;
        self.is_script = false;
    }

    /// Puts a bar between the cells in a line, also after an empty one. A table that only arranges pictures gets none.
    fn separate_cells(&mut self, piece: &Piece) {
        let is_text =
            !self.is_script && matches!(piece, Piece::Text(text) if !text.trim().is_empty());
        match piece {
            Piece::Cell => self.new_cells += 1,
            Piece::LineBreak | Piece::Block(_) => (self.has_line, self.new_cells) = (false, 0),
            Piece::Picture { .. } if !self.has_line => self.new_cells = 0,
            _ if is_text || matches!(piece, Piece::LinkStart(_)) => {
                let cells = std::mem::take(&mut self.new_cells);
                for _ in usize::from(!self.has_line)..cells {
                    self.push(Event::Text(" | ".into()));
                }
                self.has_line |= is_text;
            }
            _ => {}
        }
    }

    fn piece(&mut self, piece: Piece) {
        self.separate_cells(&piece);
        match piece {
            Piece::Text(text) => self.text(&text),
            Piece::Cell => {}
            Piece::List(first) => self.numbers.push(first),
            Piece::LinkStart(address) => self.push(Event::Start(link(address))),
            Piece::LinkEnd => self.push(Event::End(TagEnd::Link)),
            Piece::Picture {
                address,
                description,
            } => self.element(picture(address), description),
            // Inside a paragraph, no other block can begin.
            Piece::LineBreak | Piece::Block(_) => self.push(Event::HardBreak),
            Piece::Comment => self.document.has_comments = true,
            Piece::Start { name, hides } => {
                match name.as_str() {
                    "code" => self.is_code = true,
                    "script" | "style" => self.is_script = true,
                    "li" if !hides => self.start_item(),
                    _ => {}
                }
                if hides || self.hiding.last() == Some(&name) {
                    self.document.has_hidden_text = true;
                    self.hiding.push(name);
                }
            }
            Piece::End { name } => {
                match name.as_str() {
                    "code" => self.is_code = false,
                    "script" | "style" => self.is_script = false,
                    "li" => self.item_number = None,
                    "ol" | "ul" => {
                        self.item_number = None;
                        self.numbers.pop();
                    }
                    _ => {}
                }
                self.hiding.pop_if(|open| *open == name);
                self.hiding_blocks = self.hiding_blocks.min(self.hiding.len());
            }
        }
    }

    fn start_item(&mut self) {
        if let Some(Some(number)) = self.numbers.last_mut() {
            self.item_number = Some(*number);
            *number = number.saturating_add(1);
        }
    }
}

/// Whether `event` begins something that a reader sees.
fn is_content(event: &Event<'_>) -> bool {
    match event {
        Event::Text(text) => !text.trim().is_empty(),
        Event::Code(_) => true,
        Event::Start(tag) => matches!(
            tag,
            Tag::Link { .. } | Tag::Image { .. } | Tag::CodeBlock(_)
        ),
        _ => false,
    }
}

fn link(address: String) -> Tag<'static> {
    Tag::Link {
        link_type: LinkType::Inline,
        dest_url: address.into(),
        title: "".into(),
        id: "".into(),
    }
}

fn picture(address: String) -> Tag<'static> {
    Tag::Image {
        link_type: LinkType::Inline,
        dest_url: address.into(),
        title: "".into(),
        id: "".into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the text of `source`, with links as `{address|label}` and headings after a `#`.
    fn seen(source: &str) -> String {
        let parts = read(source).events.into_iter().map(|event| match event {
            Event::Text(text) | Event::Code(text) => text.trim_matches('\n').to_owned(),
            Event::Start(Tag::Link { dest_url, .. }) => format!("{{{dest_url}|"),
            Event::End(TagEnd::Link) => "}".to_owned(),
            Event::Start(Tag::Heading { .. }) => "#".to_owned(),
            _ => String::new(),
        });
        parts.collect()
    }

    #[test]
    fn only_the_start_can_be_front_matter() {
        assert_eq!(
            seen("---\ntitle: x\n---\na\n\n---\n## b\n\nc\n\n---\n"),
            "a#bc"
        );
        assert_eq!(seen("---\n# a\n\n---\n"), "#a");
    }

    #[test]
    fn addresses_become_links_outside_code() {
        let source = "Siehe https://a.example/x_y_z.\n\n    https://b.example";
        assert_eq!(
            seen(source),
            "Siehe {https://a.example/x_y_z|https://a.example/x_y_z}.https://b.example"
        );
    }

    #[test]
    fn alert_has_its_title() {
        assert_eq!(seen("> [!WARNING]\n> Nur intern."), "WarningNur intern.");
    }

    #[test]
    fn html_gives_headings_and_hides_only_its_own_text() {
        let source =
            "<h1 title=\"a hidden gem\">a</h1><img hidden src=x><p hidden>b</p>\n\nc <del>d</del>";
        assert_eq!(seen(source), "#ac ");
    }

    #[test]
    fn cells_of_an_html_table_stay_apart() {
        let source = "<table><tr><td>Port 80</td><td>offen</td></tr></table>";
        assert_eq!(seen(source).trim(), "Port 80 | offen");

        let source = "<table><tr><th></th><th>Frei</th><th>Pro</th></tr>\
            <tr><td>10<sup>3</sup> Zeilen</td><td></td><td>ja</td></tr></table>";
        let text = seen(source);
        assert!(text.contains("| Frei | Pro"), "{text}");
        assert!(text.contains("10^3 Zeilen |  | ja"), "{text}");
    }

    #[test]
    fn notes_as_one_line_have_no_marks() {
        let notes = "### Fixed\n\n- The **login** ([#12](https://x.example/12))\n- `<table>`";
        assert_eq!(as_one_line(notes), "Fixed: – The login (#12) – <table>");
    }

    #[test]
    fn placeholder_hides_no_later_paragraph() {
        assert_eq!(
            seen("- tool <s>\n\n## GET /akten/{id}"),
            "tool <s>#GET /akten/{id}"
        );
    }

    #[test]
    fn placeholder_is_text() {
        for source in [
            "Öffnen Sie <Ihr Server> mit <Port> und <input>",
            "<Kennwort>",
            "Das Element <script> ist verboten",
        ] {
            assert_eq!(seen(source), source);
        }
        assert_eq!(seen("<pre>cd <Ordner></pre>"), "cd <Ordner>");
        assert_eq!(seen("<host> `</host>`"), "<host> </host>");
    }

    #[test]
    fn markup_is_no_placeholder() {
        let source = "<div><details>\n\n<KBD>a</kbd><br><font size=2>b<x/>\n\n</details>";
        assert_eq!(seen(source), "ab");
        assert_eq!(seen("a<span hidden>b"), "a");
    }

    #[test]
    fn inline_script_and_style_are_not_shown() {
        let source = "a <script>b(`c`)</script>d <style>p { color: red }</style>e";
        assert_eq!(seen(source), "a d e");
        assert!(!read(source).has_hidden_text);
        assert_eq!(seen("a <script src=b>c\n\nd"), "a d");
    }

    #[test]
    fn ordered_html_list_has_numbers() {
        let source = "<ol start=3><li>a<ul><li>b</li></ul></li><li hidden>c</li>\
            <li>\n<p>d</p></li><li>\n\n`e`\n\n</li></ol>\n\n<ol><li>f<li></ol>g";
        assert_eq!(seen(source), "3. ab4. d5. e1. fg");
    }
}
