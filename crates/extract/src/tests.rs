use std::io::{Cursor, Write};

use lopdf::dictionary;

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
    let mut document = lopdf::Document::with_version("1.5");
    let mut kids: Vec<lopdf::Object> = Vec::new();
    for content in contents {
        let content = document.add_object(lopdf::Stream::new(dictionary! {}, content.to_vec()));
        let font = dictionary! { "Type" => "Font", "Encoding" => "WinAnsiEncoding" };
        let resources = dictionary! { "Font" => dictionary! { "F" => font } };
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
    Format::Pdf.parse(&bytes)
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
    assert_eq!(reading.obstacle, Some(Obstacle::Pages));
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
