use std::io::{Cursor, Write};

use lopdf::{Dictionary, Object, Stream, dictionary};

use super::*;

fn office(parts: &[(&str, &str)]) -> Reading {
    let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, xml) in parts {
        zip.start_file(*name, zip::write::SimpleFileOptions::default())
            .unwrap();
        zip.write_all(xml.as_bytes()).unwrap();
    }
    Format::Office.parse(&zip.finish().unwrap().into_inner())
}

fn words(text: &str) -> String {
    Format::Plain.parse(text.as_bytes()).words
}

#[test]
fn frequent_words_come_first_in_one_form() {
    assert_eq!(
        words("Der Deich und die Satzung, die SATZUNG der Satzungen"),
        "Satzung Deich"
    );
}

#[test]
fn nouns_come_before_more_frequent_words() {
    assert_eq!(words("prüfen, prüfen, prüfen: Deich"), "Deich prüfen");
}

#[test]
fn drawn_shape_is_no_tracked_change() {
    let reading = office(&[("ppt/slides/slide1.xml", "<sld><path><moveTo/></path></sld>")]);
    assert!(reading.hidden.is_empty());
}

#[test]
fn inserted_file_is_reported_as_unread() {
    let reading = office(&[(
        "word/document.xml",
        "<body><t>Konzept</t><altChunk id='r1'/></body>",
    )]);
    assert_eq!(reading.obstacle, Some(Obstacle::Parts));
}

#[test]
fn divided_words_are_joined() {
    assert_eq!(
        words("Ver-\nwaltung, Ge\u{ad}bühr, Rad- und Fußverkehre"),
        "Fußverkehre Verwaltung Gebühr Rad"
    );
}

#[test]
fn addresses_and_long_numbers_stay_out() {
    let reading = Format::Plain
        .parse(b"erika.muster@kreis.example\nDE89370400440532013000\n05841 120 345\nSatzung");
    assert_eq!([reading.words, reading.opening], ["Satzung"; 2]);
}

#[test]
fn disguised_address_gives_no_words() {
    let text = "erika.muster [at] kreis.example, meier (at) kreis.example Satzung";
    assert_eq!(words(text), "Satzung");
}

#[test]
fn spelled_out_address_is_not_quoted() {
    let reading = Format::Plain.parse(b"Erika at kreis.example\nMeet at home.");
    assert_eq!(reading.opening, "Meet at home.");
}

#[test]
fn long_list_is_cut_and_shared_fairly() {
    let long: Vec<String> = (0..3000).map(|number| format!("Wort{number}")).collect();
    let merged = merge_words(&[words(&long.join(" ")), words("Deich")]);
    assert!(merged.len() <= kreisnetz_entries::WORDS_BYTES_MAX && merged.contains("Deich"));
}

#[test]
fn markdown_hides_comments_and_struck_text() {
    let reading = Format::Markdown.parse(b"# Satzung\n<!-- Geheim -->\n\n~~Geheim~~ <del>Geheim</del>\n\n<div hidden>\n\nGeheim\n\n</div>");
    assert_eq!(reading.words, "Satzung");
    assert_eq!(reading.headings, ["Satzung"]);
}

#[test]
fn marker_for_a_tool_is_no_comment() {
    let has_comments = |comment: &str| {
        let text = format!("# Satzung\n\n<!-- {comment} -->\n");
        let reading = Format::Markdown.parse(text.as_bytes());
        reading.hidden.contains(&Hidden::Comments)
    };
    for marker in ["TOC", "/TOC", "markdownlint-disable MD013", "more", ""] {
        assert!(!has_comments(marker), "{marker}");
    }
    assert!(has_comments("Tochter von Frau Muster") && has_comments("more names: Muster"));
}

#[test]
fn word_hides_by_formats_styles_and_changes() {
    let styles = "<styles><style styleId='a'><rPr><vanish/></rPr></style><style styleId='b'><basedOn val='a'/></style></styles>";
    let body = "<body><p><r><t>Sat</t></r><ins><r><t>zung</t></r></ins><moveFrom><r><t>Geheim</t></r></moveFrom>
        <r><rPr><vanish/></rPr><t>Geheim</t></r><r><rPr><rStyle val='b'/></rPr><t>Geheim</t></r></p></body>";
    let reading = office(&[
        ("word/styles.xml", styles),
        ("word/document.xml", body),
        (
            "word/comments.xml",
            "<comments><comment><t>Geheim</t></comment></comments>",
        ),
        ("word/vbaProject.bin", ""),
        (
            "word/footnotes.xml",
            "<footnote id='2'><t>Geheim</t></footnote>",
        ),
        ("word/header3.xml", "<t>Geheim</t>"),
    ]);
    assert_eq!(reading.words, "Satzung");
    assert_eq!(
        reading.hidden,
        [
            Hidden::Changes,
            Hidden::Comments,
            Hidden::Text,
            Hidden::Macros
        ]
        .into()
    );
}

#[test]
fn powerpoint_hides_slides_and_notes() {
    let reading = office(&[
        ("ppt/slides/slide1.xml", "<sld><t>Schulung</t></sld>"),
        ("ppt/slides/slide2.xml", "<sld show='0'><t>Geheim</t></sld>"),
        (
            "ppt/notesSlides/a.xml",
            "<sp><nvSpPr><nvPr><ph type='body'/></nvPr></nvSpPr><t>Geheim</t></sp>",
        ),
    ]);
    assert_eq!((&*reading.words, reading.pages), ("Schulung", Some(2)));
    assert_eq!(reading.hidden, [Hidden::Notes, Hidden::Slides].into());
}

#[test]
fn opendocument_hides_by_styles_and_changes() {
    let content = "<a><style name='x'><text-properties display='none'/></style><body>
        <tracked-changes><p>Geheim</p></tracked-changes><section display='none'><p>Geheim</p></section>
        <h>Satzung<span style-name='x'>Geheim</span><annotation><p>Geheim</p></annotation></h></body></a>";
    let reading = office(&[("META-INF/manifest.xml", "<a/>"), ("content.xml", content)]);
    assert_eq!(reading.words, "Satzung");
    assert_eq!(reading.headings, ["Satzung"]);
    assert_eq!(
        reading.hidden,
        [Hidden::Changes, Hidden::Comments, Hidden::Text].into()
    );
}

/// Reads a PDF file with one page for each content stream, whose layers are switched off.
fn pdf(contents: &[&[u8]]) -> Reading {
    pdf_with(
        contents,
        |_| dictionary! { "Encoding" => "WinAnsiEncoding" },
    )
}

/// `prepare` may add objects, and returns the font `F`.
fn pdf_with(
    contents: &[&[u8]],
    prepare: impl FnOnce(&mut lopdf::Document) -> Dictionary,
) -> Reading {
    Format::Pdf.parse(&pdf_bytes(contents, prepare))
}

fn pdf_bytes(
    contents: &[&[u8]],
    prepare: impl FnOnce(&mut lopdf::Document) -> Dictionary,
) -> Vec<u8> {
    let mut document = lopdf::Document::with_version("1.5");
    let font = prepare(&mut document);
    let mut kids: Vec<Object> = Vec::new();
    for content in contents {
        let content = document.add_object(Stream::new(dictionary! {}, content.to_vec()));
        let resources = dictionary! { "Font" => dictionary! { "F" => font.clone() } };
        let page =
            dictionary! { "Type" => "Page", "Contents" => content, "Resources" => resources };
        kids.push(document.add_object(page).into());
    }
    let pages = document.add_object(
        dictionary! { "Type" => "Pages", "Count" => kids.len() as u32, "Kids" => kids },
    );
    let layers = dictionary! { "D" => dictionary! { "BaseState" => "OFF" } };
    let root = document.add_object(
        dictionary! { "Type" => "Catalog", "Pages" => pages, "OCProperties" => layers },
    );
    document.trailer.set("Root", root);

    let mut bytes = Vec::new();
    document.save_to(&mut bytes).unwrap();
    bytes
}

#[test]
fn every_annotation_but_links_and_fields_is_a_comment() {
    let has_comments = |subtype: &str| {
        let reading = pdf_with(&[b""], |document| {
            document.add_object(dictionary! { "Subtype" => subtype, "Rect" => vec![0.into(); 4] });
            dictionary! {}
        });
        reading.hidden.contains(&Hidden::Comments)
    };
    for subtype in [
        "Text", "Square", "Circle", "Line", "Polygon", "Ink", "Squiggly", "Stamp",
    ] {
        assert!(has_comments(subtype), "{subtype}");
    }
    assert!(!has_comments("Link") && !has_comments("Widget"));
}

#[test]
fn only_an_update_that_replaces_content_leaves_a_revision() {
    let has_revisions = |replaced: lopdf::ObjectId| {
        let original = pdf_bytes(&[b"BT (Geheimname) Tj ET"], |_| dictionary! {});
        let mut update = lopdf::IncrementalDocument::load_from(&original[..]).unwrap();
        let stream = Stream::new(dictionary! {}, b"BT ET".to_vec());
        update.new_document.set_object(replaced, stream);
        let mut bytes = Vec::new();
        update.save_to(&mut bytes).unwrap();
        Format::Pdf
            .parse(&bytes)
            .hidden
            .contains(&Hidden::Revisions)
    };
    // The first object is the content of the page.
    assert!(has_revisions((1, 0)));
    assert!(!has_revisions((99, 0)));
}

#[test]
fn only_a_link_with_values_is_a_cache() {
    for (link, expected) in [
        ("<book><cell r='A1'><v>Erika</v></cell></book>", true),
        (
            "<book><sheetNames><sheetName val='A'/></sheetNames></book>",
            false,
        ),
    ] {
        let reading = office(&[
            ("xl/workbook.xml", "<workbook/>"),
            ("xl/externalLinks/externalLink1.xml", link),
        ]);
        assert_eq!(reading.hidden.contains(&Hidden::Cache), expected, "{link}");
    }
}

#[test]
fn pdf_words_follow_positions_and_skip_hidden_layers() {
    let content = b"BT /F 10 Tf (Sat) Tj ET BT 15 0 Td [(zung) -300 (Deich)] TJ 0 -12 Td (Amt) Tj /OC /L BDC (Geheim) Tj EMC ET";
    assert_eq!(pdf(&[content]).opening, "Satzung Deich Amt");
}

#[test]
fn skipped_pdf_page_is_reported() {
    let reading = pdf(&[b"BT /F 10 Tf (Satzung) Tj ET", &vec![b' '; 5 << 20]]);
    assert_eq!(reading.opening, "Satzung");
    assert_eq!(reading.obstacle, Some(Obstacle::Parts));
}

#[test]
fn sections_of_a_statute_are_its_headings() {
    let reading = Format::Plain.parse(
        "§ 1 Zweck\n§ 2 Abs. 1 gilt\n§ 2\nGebühren\n§ 3 Inkrafttreten .... 4\nText".as_bytes(),
    );
    assert_eq!(
        reading.headings,
        ["§ 1 Zweck", "§ 2 Gebühren", "§ 3 Inkrafttreten"]
    );
}

fn opendocument(content: &str) -> Reading {
    office(&[("META-INF/manifest.xml", "<a/>"), ("content.xml", content)])
}

#[test]
fn unknown_glyph_costs_only_its_word() {
    let mut differences = vec![Object::Integer(49)];
    differences.extend([".notdef", "uni00FC", "f_l", "r.sc", "g17"].map(Object::from));
    let font = dictionary! { "Encoding" => dictionary! { "Differences" => differences } };
    let reading = pdf_with(&[b"BT /F 10 Tf (Geb2h4 P3egeheim Sat5ung) Tj ET"], |_| font);
    assert_eq!(reading.words, "Pflegeheim Gebühr");
}

#[test]
fn font_table_needs_only_its_mappings() {
    let table = b"//odd ) 1 beginbfchar<0001><0041>% A\rendbfchar 1 beginbfrange <0002><0003>[<6d><0074>] endbfrange";
    let reading = pdf_with(&[b"BT /F 10 Tf <000100020003> Tj ET"], |document| {
        let table = document.add_object(Stream::new(dictionary! {}, table.to_vec()));
        dictionary! { "DescendantFonts" => vec![dictionary! {}.into()], "ToUnicode" => table }
    });
    assert_eq!((&*reading.words, reading.obstacle), ("Amt", None));
}

#[test]
fn font_without_a_table_gives_a_warning_and_no_words() {
    for font in [
        dictionary! { "DescendantFonts" => vec![dictionary! {}.into()], "Encoding" => "Identity-H" },
        dictionary! { "Subtype" => "TrueType", "BaseFont" => "ABCDEF+Arial" },
    ] {
        let reading = pdf_with(&[b"BT /F 10 Tf (Erkabpqb) Tj ET"], |_| font);
        assert_eq!(
            (&*reading.words, reading.obstacle),
            ("", Some(Obstacle::Parts))
        );
    }
}

#[test]
fn unreadable_pdf_still_reports_what_it_hides() {
    let reading = pdf(&[&vec![b' '; 5 << 20]]);
    assert_eq!(reading.hidden, [Hidden::Text].into());
}

#[test]
fn only_filled_fields_are_reported() {
    for (mut field, is_filled) in [
        (dictionary! { "V" => Object::string_literal("Erika") }, true),
        (dictionary! { "V" => "Yes" }, true),
        (
            dictionary! { "V" => Object::string_literal(b"\xfe\xff".to_vec()) },
            false,
        ),
        (dictionary! { "V" => "Off" }, false),
        (dictionary! { "V" => "Yes", "DV" => "Yes" }, false),
        (dictionary! {}, false),
    ] {
        field.set("T", Object::string_literal("Name"));
        let reading = pdf_with(&[b""], |document| {
            document.add_object(field.clone());
            dictionary! {}
        });
        assert_eq!(
            reading.hidden.contains(&Hidden::Fields),
            is_filled,
            "{field:?}"
        );
    }
}

#[test]
fn excel_hides_values_in_rows_and_columns() {
    for (sheet, hides) in [
        ("<x:row hidden='true'><x:c><x:v>1</x:v></x:c></x:row>", true),
        (
            "<col min='27' max='28' hidden='1'/><row><c r='AB1'><v>1</v></c></row>",
            true,
        ),
        (
            "<col min='2' max='2' width='0'/><row><c/><c><v>1</v></c></row>",
            true,
        ),
        (
            "<col min='2' max='99' hidden='1'/><row><c r='A1'><v>1</v></c><c r='B1'/></row>",
            false,
        ),
        (
            "<row hidden='1'/><row hidden='false'><c><v>1</v></c></row>",
            false,
        ),
    ] {
        let reading = office(&[
            ("xl/workbook.xml", "<a/>"),
            ("xl/worksheets/sheet1.xml", sheet),
        ]);
        assert_eq!(reading.hidden.contains(&Hidden::Cells), hides, "{sheet}");
    }
}

#[test]
fn opendocument_hides_values_in_rows_and_columns() {
    for (visible_columns, row, hides) in [
        (2, "visible", true),
        (3, "visible", false),
        (3, "collapse", true),
        (3, "filter", true),
    ] {
        let reading = opendocument(&format!(
            "<a><body><spreadsheet><table><table-column number-columns-repeated='{visible_columns}'/>
            <table-column visibility='collapse'/><table-row visibility='{row}'>
            <table-cell number-columns-repeated='2'/><table-cell><p>412</p></table-cell><table-cell/>
            </table-row><table-row visibility='collapse'/></table></spreadsheet></body></a>"
        ));
        assert_eq!(
            reading.hidden.contains(&Hidden::Cells),
            hides,
            "{visible_columns} {row}"
        );
    }
}

#[test]
fn only_visible_diagrams_give_words() {
    let reading = office(&[
        (
            "ppt/slides/slide1.xml",
            "<sld><relIds dm='a'/><chart id='b'/></sld>",
        ),
        (
            "ppt/slides/slide2.xml",
            "<sld show='0'><relIds dm='a'/></sld>",
        ),
        (
            "ppt/slides/_rels/slide1.xml.rels",
            "<a><r Id='a' Target='../diagrams/data1.xml'/><r Id='b' Target='/ppt/charts/chart1.xml'/></a>",
        ),
        (
            "ppt/slides/_rels/slide2.xml.rels",
            "<a><r Id='a' Target='../diagrams/data2.xml'/></a>",
        ),
        ("ppt/diagrams/data1.xml", "<p><t>Deichschau</t></p>"),
        ("ppt/diagrams/data2.xml", "<p><t>Geheim</t></p>"),
        (
            "ppt/charts/chart1.xml",
            "<chart><p><t>Pegel</t></p></chart>",
        ),
    ]);
    assert_eq!(reading.words, "Deichschau Pegel");
}

#[test]
fn first_heading_is_the_title() {
    let styles = "<a><style styleId='Titel'><name val='Title'/></style><style styleId='x'><basedOn val='Titel'/></style></a>";
    let body = "<a><p><t>Anlage</t></p><p><pPr><pStyle val='x'/></pPr><t>Neue</t><br/><t>Satzung</t></p></a>";
    let slide =
        "<sp><nvSpPr><nvPr><ph type='ctrTitle'/></nvPr></nvSpPr><p><t>Neue Satzung</t></p></sp>";
    for reading in [
        Format::Markdown.parse(b"Anlage\n\n# ![Wappen](a.png)\n## Neue *Satzung*\n# Zweck"),
        office(&[("word/styles.xml", styles), ("word/document.xml", body)]),
        office(&[("ppt/slides/slide1.xml", slide)]),
        opendocument(
            "<a><style name='P1' parent-style-name='Title'/><body><p style-name='P1'>Neue Satzung</p><h>Zweck</h></body></a>",
        ),
    ] {
        assert_eq!(reading.title.as_deref(), Some("Neue Satzung"));
    }
}

#[test]
fn largest_type_on_the_first_page_is_the_title() {
    let first = b"BT /F 10 Tf (Anlage) Tj 2 0 0 2 0 -50 Tm (Neue Sat-) Tj 0 -12 Td (zung) Tj
        1 0 0 1 0 -200 Tm /F 40 Tf (D) Tj /F 12 Tf (er Kreistag) Tj 5 5 -5 5 0 -600 Tm (Entwurf) Tj ET";
    let reading = pdf(&[first, b"BT /F 90 Tf (Anhang) Tj ET"]);
    assert_eq!(reading.title.as_deref(), Some("Neue Satzung"));
}

#[test]
fn running_text_and_addresses_are_no_titles() {
    let page = format!("BT /F 10 Tf 12 TL {} ET", "(Der Kreistag) ' ".repeat(9));
    assert_eq!(pdf(&[page.as_bytes()]).title, None);
    assert_eq!(
        Format::Markdown
            .parse(b"# Von erika@kreis.example\n# Zweck")
            .title,
        None
    );
}

#[test]
fn cleared_field_stays_in_an_earlier_revision() {
    let field = |value: &str| {
        let value = lopdf::Object::string_literal(value);
        vec![dictionary! { "Subtype" => "Widget", "V" => value }.into()]
    };
    let has_revisions = |before: &str, after: &str| {
        let original = pdf_bytes(&[b"BT ET"], |_| dictionary! {});
        let mut bytes = original;
        for value in [before, after] {
            let mut update = lopdf::IncrementalDocument::load_from(&bytes[..]).unwrap();
            let id = update.get_prev_documents().page_iter().next().unwrap();
            let mut page = update
                .get_prev_documents()
                .get_dictionary(id)
                .unwrap()
                .clone();
            page.set("Annots", lopdf::Object::Array(field(value)));
            update.new_document.set_object(id, page);
            bytes = Vec::new();
            update.save_to(&mut bytes).unwrap();
        }
        Format::Pdf
            .parse(&bytes)
            .hidden
            .contains(&Hidden::Revisions)
    };
    assert!(has_revisions("Erika", ""));
    assert!(!has_revisions("", "Erika"));
}

#[test]
fn hidden_numbers_and_pictures_count_unless_they_number_a_page() {
    let run = |text: &str| format!("<p><r><rPr><vanish/></rPr><t>{text}</t></r></p>");
    let picture = "<pic><nvPicPr><cNvPr hidden='1'/></nvPicPr></pic>".to_owned();
    for (body, expected) in [(run("0171 000"), true), (picture, true), (run("12"), false)] {
        let reading = office(&[("word/document.xml", &format!("<body>{body}</body>"))]);
        assert_eq!(reading.hidden.contains(&Hidden::Text), expected, "{body}");
    }
}
