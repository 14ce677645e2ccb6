//! Finds the ends of words and lines on a page (ISO 32000-1, section 9.4).
//!
//! The extraction of `lopdf` ignores positions, and so divides a word wherever the
//! font changes, such as at each umlaut.

use std::collections::BTreeMap;

use lopdf::content::{Content, Operation};
use lopdf::{Dictionary, Document, Object, ObjectId, Stream};

use super::characters::{Characters, code_of};
use super::page::Page;
use crate::contains;

/// The gap that ends a word, and the step that ends a line, in font sizes.
const WORD_GAP: f32 = 0.15;
const LINE_STEP: f32 = 0.6;
/// The width of a glyph whose font states none, in thousandths of the font size.
const USUAL_WIDTH: f32 = 500.0;
const FORM_DEPTH_MAX: usize = 4;
/// A line with a steeper slope is a stamp or a watermark.
const SLOPE_MAX: f32 = 0.2;
/// Stands for a glyph whose character is not known.
const UNKNOWN: &str = "\u{fffd}";

/// Returns the text of a page, optionally without that of its layers (section 8.11.3), and how
/// many bytes of the `budget` its instructions took.
pub(super) fn of_page(
    document: &Document,
    page: ObjectId,
    skips_layers: bool,
    budget: usize,
) -> (Page, usize) {
    let (own, inherited) = document.get_page_resources(page).unwrap_or_default();
    let inherited = inherited
        .into_iter()
        .filter_map(|id| document.get_dictionary(id).ok());
    let resources: Vec<&Dictionary> = own.into_iter().chain(inherited).collect();

    let mut reader = Reader {
        document,
        skips_layers,
        budget,
        page: Page::default(),
        end: [0.0; 2],
        open_marks: Vec::new(),
    };
    let content = document.get_page_content_with_limit(page, budget);
    reader.read(content, &resources, State::default(), 0);
    (reader.page, budget - reader.budget)
}

/// An affine transformation (section 8.3.4).
#[derive(Clone, Copy)]
struct Matrix([f32; 6]);

impl Default for Matrix {
    fn default() -> Self {
        Self([1.0, 0.0, 0.0, 1.0, 0.0, 0.0])
    }
}

impl Matrix {
    fn then(self, Self([g, h, i, j, k, l]): Self) -> Self {
        let Self([a, b, c, d, e, f]) = self;
        Self([
            a * g + b * i,
            a * h + b * j,
            c * g + d * i,
            c * h + d * j,
            e * g + f * i + k,
            e * h + f * j + l,
        ])
    }

    fn of_form(form: &Stream) -> Option<Self> {
        let items = form.dict.get(b"Matrix").ok()?.as_array().ok()?;
        let numbers: Vec<f32> = items
            .iter()
            .filter_map(|item| item.as_float().ok())
            .collect();
        numbers.try_into().ok().map(Self)
    }

    fn moved(self, x: f32, y: f32) -> Self {
        Self([1.0, 0.0, 0.0, 1.0, x, y]).then(self)
    }
}

#[derive(Clone, Default)]
struct State {
    page: Matrix,
    line: Matrix,
    glyph: Matrix,
    font: Vec<u8>,
    size: f32,
    leading: f32,
    char_spacing: f32,
    word_spacing: f32,
    /// Horizontal scaling, where 0 is none.
    stretch: f32,
}

impl State {
    fn apply(&mut self, operation: &Operation) {
        let numbers: Vec<f32> = operation
            .operands
            .iter()
            .filter_map(|operand| operand.as_float().ok())
            .collect();
        match (operation.operator.as_str(), &numbers[..]) {
            ("cm", &[a, b, c, d, e, f]) => self.page = Matrix([a, b, c, d, e, f]).then(self.page),
            ("Tm", &[a, b, c, d, e, f]) => self.start_line(Matrix([a, b, c, d, e, f])),
            ("BT", _) => self.start_line(Matrix::default()),
            ("Td", &[x, y]) => self.start_line(self.line.moved(x, y)),
            ("TD", &[x, y]) => {
                self.leading = -y;
                self.start_line(self.line.moved(x, y));
            }
            ("T*" | "'" | "\"", _) => self.start_line(self.line.moved(0.0, -self.leading)),
            ("TL", &[leading]) => self.leading = leading,
            ("Tc", &[spacing]) => self.char_spacing = spacing,
            ("Tw", &[spacing]) => self.word_spacing = spacing,
            ("Tz", &[percent]) => self.stretch = percent / 100.0 - 1.0,
            ("Tf", &[size]) => {
                self.font = first_name(operation).to_vec();
                self.size = size;
            }
            _ => {}
        }
    }

    fn start_line(&mut self, at: Matrix) {
        self.line = at;
        self.glyph = at;
    }

    /// Returns the size of the type on the page, or zero for a diagonal line, which is never a title.
    fn printed_size(&self) -> f32 {
        let Matrix([a, b, c, d, ..]) = self.glyph.then(self.page);
        let slope = (b / a).abs().min((a / b).abs());
        if slope > SLOPE_MAX {
            return 0.0;
        }
        self.size.abs() * (c * c + d * d).sqrt()
    }

    fn advance(&mut self, distance: f32) {
        self.glyph = self.glyph.moved(distance * (1.0 + self.stretch), 0.0);
    }
}

struct Reader<'a> {
    document: &'a Document,
    skips_layers: bool,
    /// How many more bytes of instructions may be unpacked.
    budget: usize,
    page: Page,
    /// Where the last text ended on the page.
    end: [f32; 2],
    /// For each open sequence of marked content, whether it is skipped.
    open_marks: Vec<bool>,
}

impl<'a> Reader<'a> {
    fn read(
        &mut self,
        content: lopdf::Result<Vec<u8>>,
        resources: &[&'a Dictionary],
        mut state: State,
        depth: usize,
    ) {
        let Ok(content) = content else {
            self.budget = 0;
            self.page.has_gaps = true;
            return;
        };
        self.budget = self.budget.saturating_sub(content.len());
        // Parsing a drawing takes much longer than seeing that it has no text.
        if !contains(&content, b"BT") && !contains(&content, b"Do") {
            return;
        }

        let document = self.document;
        let resource = |kind: &[u8], name: &[u8]| {
            resources.iter().find_map(|all| {
                document
                    .get_dict_in_dict(all, kind)
                    .ok()?
                    .get_deref(name, document)
                    .ok()
            })
        };
        let mut fonts = BTreeMap::new();
        let mut saved = Vec::new();

        // Collected, the operations would take a hundred times the memory of their source.
        for operation in Content::decode_iter(&content) {
            let Ok(operation) = &operation else {
                self.page.has_gaps = true;
                break;
            };
            state.apply(operation);
            match operation.operator.as_str() {
                "q" => saved.push(state.clone()),
                "Q" => state = saved.pop().unwrap_or_default(),
                "BDC" | "BMC" => self.open_marks.push(
                    is_header(operation) || (self.skips_layers && first_name(operation) == b"OC"),
                ),
                "EMC" => drop(self.open_marks.pop()),
                _ if self.open_marks.contains(&true) => {}
                "Tj" | "TJ" | "'" | "\"" => {
                    let font = fonts.entry(state.font.clone()).or_insert_with_key(|name| {
                        Font::new(document, resource(b"Font", name)?.as_dict().ok()?)
                    });
                    match font.as_ref().zip(operation.operands.last()) {
                        Some((font, shown)) => self.show(shown, font, &mut state),
                        None => self.page.has_gaps = true,
                    }
                }
                "Do" if depth < FORM_DEPTH_MAX => {
                    if let Some(Object::Stream(form)) = resource(b"XObject", first_name(operation))
                        && form.dict.has(b"BBox")
                        && !(self.skips_layers && form.dict.has(b"OC"))
                    {
                        let mut inner = state.clone();
                        inner.page = Matrix::of_form(form).unwrap_or_default().then(state.page);
                        let own = document.get_dict_in_dict(&form.dict, b"Resources").ok();
                        self.read(
                            form.get_plain_content_with_limit(self.budget),
                            &[own.as_slice(), resources].concat(),
                            inner,
                            depth + 1,
                        );
                    }
                }
                _ => {}
            }
        }
    }

    fn show(&mut self, shown: &Object, font: &Font, state: &mut State) {
        match shown {
            Object::Array(items) => items.iter().for_each(|item| self.show(item, font, state)),
            Object::String(bytes, _) => {
                self.separate(state);
                let size = state.printed_size();
                for code in bytes.chunks(font.code_bytes) {
                    let text = font.characters.get(code_of(code));
                    self.page.push(text.as_deref().unwrap_or(UNKNOWN), size);
                    let extra = if code == b" " {
                        state.word_spacing
                    } else {
                        0.0
                    };
                    state.advance(font.width(code) * state.size + state.char_spacing + extra);
                }
                let Matrix([.., x, y]) = state.glyph.then(state.page);
                self.end = [x, y];
            }
            other => state.advance(-other.as_float().unwrap_or_default() / 1000.0 * state.size),
        }
    }

    /// Adds what the distance from the last text stands for.
    fn separate(&mut self, state: &State) {
        let Matrix([a, b, _, _, x, y]) = state.glyph.then(state.page);
        let [dx, dy] = [x - self.end[0], y - self.end[1]];
        let unit = (a * a + b * b) * state.size;
        let along = (dx * a + dy * b) / unit;
        let across = (dy * a - dx * b) / unit;
        if across.abs() > LINE_STEP {
            self.page.push("\n", 0.0);
        } else if !(-1.0..WORD_GAP).contains(&along) {
            self.page.push(" ", 0.0);
        }
    }
}

/// Whether marked content is a running header or footer (section 14.8.2.2).
fn is_header(operation: &Operation) -> bool {
    matches!(operation.operands.last(), Some(Object::Dictionary(properties)) if properties.has_type(b"Pagination"))
}

fn first_name(operation: &Operation) -> &[u8] {
    operation
        .operands
        .first()
        .and_then(|name| name.as_name().ok())
        .unwrap_or_default()
}

struct Font {
    characters: Characters,
    code_bytes: usize,
    /// By the first code of each range, its last code and its width.
    widths: BTreeMap<i64, (i64, f32)>,
    default_width: f32,
    /// The font size of one unit of width.
    unit: f32,
}

impl Font {
    /// Reads the widths of a simple font (section 9.6.2.1) or a composite one (9.7.4.3).
    fn new<'a>(document: &'a Document, font: &'a Dictionary) -> Option<Self> {
        let get = |from: &'a Dictionary, key: &[u8]| from.get_deref(key, document).ok();
        let items = |array: Option<&'a Object>| -> Vec<&'a Object> {
            let items = array
                .and_then(|array| array.as_array().ok())
                .into_iter()
                .flatten();
            items
                .filter_map(|item| Some(document.dereference(item).ok()?.1))
                .collect()
        };
        let number = |object: Option<&Object>| object?.as_float().ok();

        let composite = items(get(font, b"DescendantFonts"))
            .pop()
            .and_then(|inner| inner.as_dict().ok());
        let (listed, default_width) = match composite {
            Some(inner) => (
                items(get(inner, b"W")),
                number(get(inner, b"DW")).unwrap_or(1000.0),
            ),
            None => (
                get(font, b"FirstChar")
                    .into_iter()
                    .chain(get(font, b"Widths"))
                    .collect(),
                USUAL_WIDTH,
            ),
        };

        let mut widths = BTreeMap::new();
        let mut listed = listed.into_iter();
        while let (Some(&Object::Integer(first)), Some(next)) = (listed.next(), listed.next()) {
            if let Object::Integer(last) = next {
                widths.insert(first, (*last, number(listed.next())?));
            }
            for (code, width) in (first..).zip(items(Some(next))) {
                widths.insert(code, (code, width.as_float().unwrap_or(default_width)));
            }
        }
        Some(Self {
            characters: Characters::of(document, font),
            code_bytes: if composite.is_some() { 2 } else { 1 },
            widths,
            default_width,
            unit: number(items(get(font, b"FontMatrix")).first().copied()).unwrap_or(0.001),
        })
    }

    fn width(&self, code: &[u8]) -> f32 {
        let code = i64::from(code_of(code));
        let range = self
            .widths
            .range(..=code)
            .next_back()
            .filter(|(_, (last, _))| code <= *last);
        range.map_or(self.default_width, |(_, (_, width))| *width) * self.unit
    }
}
