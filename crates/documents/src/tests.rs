use std::io::{Cursor, Write};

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
fn long_list_is_cut_and_shared_fairly() {
    let long: Vec<String> = (0..3000).map(|number| format!("Wort{number}")).collect();
    let merged = merge_words(&[words(&long.join(" ")), words("Deich")]);
    assert!(merged.len() <= kreisnetz_entries::WORDS_BYTES_MAX && merged.contains("Deich"));
}

#[test]
fn markdown_hides_comments_and_struck_text() {
    let reading = Format::Markdown.parse(b"# Satzung\n<!-- Geheim -->\n\n~~Geheim~~");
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
