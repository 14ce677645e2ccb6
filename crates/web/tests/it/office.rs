//! Documents and workbooks, read back with libraries that did not write them.

use std::collections::BTreeSet;
use std::io::{Cursor, read_to_string};
use std::process::Command;

use calamine::{Data, Reader, Xlsx};
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{DcatRequest, PubliccodeRequest};
use kreisnetz_present::paper::{Block, Paper, Section};
use kreisnetz_present::sheet::{self, Cell, Sheet};

use super::html::Element;
use super::site::Site;
use kreisnetz_testworld::entries::recall;
use kreisnetz_testworld::entries::{adoption, asset};
use kreisnetz_testworld::world::{COESFELD, UELZEN, World, search};

/// Parses one XML file of a document.
pub(super) fn part(archive: &[u8], name: &str) -> Element {
    let mut archive = zip::ZipArchive::new(Cursor::new(archive)).unwrap();
    Element::parse(&read_to_string(archive.by_name(name).unwrap()).unwrap())
}

/// Returns the text of a document, with one line per paragraph.
pub(super) fn docx_text(archive: &[u8]) -> String {
    let document = part(archive, "word/document.xml");
    let lines = document
        .all("w:p")
        .into_iter()
        .map(|paragraph| paragraph.text.as_str());
    lines.collect::<Vec<_>>().join("\n")
}

/// Returns the rows of each sheet, including the header. Panics if any cell is a formula.
pub(super) fn sheets(archive: &[u8]) -> Vec<Vec<Vec<Data>>> {
    let mut workbook = Xlsx::new(Cursor::new(archive)).unwrap();
    let names = workbook.sheet_names();
    let rows = |name: &String| {
        let formulas = workbook.worksheet_formula(name).unwrap();
        assert_eq!(formulas.used_cells().count(), 0, "a formula in {name}");
        let range = workbook.worksheet_range(name).unwrap();
        range.rows().map(<[Data]>::to_vec).collect()
    };
    names.iter().map(rows).collect()
}

/// Returns the text of all sheets, with one line per row.
pub(super) fn xlsx_text(archive: &[u8]) -> String {
    let line = |row: &Vec<Data>| {
        row.iter()
            .map(Data::to_string)
            .collect::<Vec<_>>()
            .join("|")
    };
    sheets(archive)
        .iter()
        .flatten()
        .map(line)
        .collect::<Vec<_>>()
        .join("\n")
}

fn column(cells: impl IntoIterator<Item = Cell>) -> Vec<u8> {
    let sheet = Sheet {
        name: "Test".to_owned(),
        headings: vec!["Version".to_owned()],
        rows: cells.into_iter().map(|cell| vec![cell]).collect(),
    };
    sheet::xlsx(&[sheet], Language::German).unwrap()
}

#[test]
fn exported_docx_has_the_expected_formatting() {
    let site = Site::new(&World::with_kuubu(), 3);
    for address in ["/paper.docx?ref=uelzen/kuubu", "/record.docx?q=kuubu"] {
        let bytes = site.respond(address, "de").body;
        let [document, styles, footer] =
            ["document", "styles", "footer1"].map(|name| part(&bytes, &format!("word/{name}.xml")));
        let values = |parent: &Element, name, key| -> BTreeSet<String> {
            let all = parent.all(name).into_iter();
            all.map(|element| element.attribute(key).unwrap().into())
                .collect()
        };
        let used = values(&document, "w:pStyle", "w:val");
        assert!(used.contains("Title") && used.contains("Heading1"));
        assert!(used.is_subset(&values(&styles, "w:style", "w:styleId")));
        assert_eq!(styles.one("w:lang").attribute("w:val"), Some("de-DE"));
        let rows = document.all("w:tr");
        let headers = rows.iter().map(|row| row.all("w:tblHeader").len());
        assert_eq!(headers.collect::<Vec<_>>(), [1, 0], "{address}");
        assert_eq!(footer.all("w:instrText")[0].text, "PAGE");
        assert!(
            document
                .all("w:r")
                .iter()
                .all(|run| run.text.starts_with('[') != run.all("w:highlight").is_empty())
        );
    }
}

#[test]
fn markup_and_formulas_are_exported_as_text() {
    let texts = [
        "</w:t></w:r><w:tblGrid></w:tblGrid><w:tr><w:trPr>&amp;]]>",
        "<r><t>rich</t></r>",
        "=1+1",
        "_x0041_",
    ];
    for text in texts {
        let hostile = format!("{text}\0\u{b}\u{ffff}");
        let paper = Paper {
            language: Language::German,
            letterhead: String::new(),
            title: hostile.clone(),
            sections: vec![Section {
                heading: String::new(),
                blocks: vec![Block::Table(vec![hostile.clone()], Vec::new())],
            }],
        };
        let bytes = paper.docx().unwrap();
        assert_eq!(docx_text(&bytes), format!("\n{text}\n\n{text}"));
        assert_eq!(part(&bytes, "docProps/core.xml").one("dc:title").text, text);
        assert_eq!(sheets(&column([Cell::text(hostile)]))[0][1], [text]);
    }
}

#[test]
fn dates_before_1900_are_exported_as_text() {
    let bytes = column([Cell::Day("1899-05-01".parse().unwrap())]);
    assert_eq!(sheets(&bytes)[0][1], ["1899-05-01"]);
}

#[test]
fn recalled_solution_is_marked_in_every_export_format() {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD]);
    let offers = vec![asset("bus", "Rufbus", "1"), asset("rad", "Rufrad", "1")];
    world.publish(UELZEN, offers);
    world.publish(UELZEN, vec![kreisnetz_testworld::entries::county(92_000)]);
    let about = world.entry_ref(UELZEN, "bus");
    world.publish(COESFELD, vec![adoption("nutzung", &about, "operation")]);
    let exports = |world: &World| {
        let site = Site::new(world, 5);
        let view = world.view(5);
        let get = |address| site.respond(address, "de").body;
        let xlsx = |sheet| xlsx_text(&sheet::xlsx(&[sheet], Language::German).unwrap());
        let adopters = view.adopters(&kreisnetz_api::AdoptersRequest {
            reference: "uelzen/bus".to_owned(),
            all: false,
            lang: None,
        });
        let adoptions = view.adoptions(&Default::default()).unwrap().data;
        let publiccode = view.publiccode(&PubliccodeRequest {
            reference: "uelzen/bus".to_owned(),
        });
        let dcat = view.dcat(&DcatRequest::default()).unwrap();
        [
            xlsx_text(&get("/entries.xlsx")),
            xlsx_text(&get("/compare.xlsx?ref=uelzen/bus&ref=uelzen/rad")),
            xlsx_text(&get("/ours.xlsx")),
            xlsx(sheet::adopters::sheet(
                &adopters.unwrap().data,
                Language::German,
            )),
            xlsx(sheet::adoptions::sheet(&adoptions.items, Language::German)),
            docx_text(&get("/paper.docx?ref=uelzen/bus")),
            docx_text(&get("/record.docx?q=Rufbus")),
            docx_text(&get("/ours.docx")),
            String::from_utf8(publiccode.unwrap())
                .unwrap()
                .to_lowercase(),
            String::from_utf8(dcat.bytes).unwrap(),
        ]
    };
    for text in exports(&world) {
        assert!(!text.contains("zurückgerufen"), "{text}");
    }
    world.publish(UELZEN, vec![recall("r", &about, "1")]);
    for text in exports(&world) {
        assert!(text.contains("zurückgerufen"), "{text}");
        assert!(!text.contains("Rufrad (zurückgerufen)"), "{text}");
    }
    let hits = search(&world.view(5), "Rufbus").data.items;
    assert_eq!(
        sheet::hits::sheet(&hits, &[], Language::German).rows[0][0],
        Cell::Alert("Rufbus (zurückgerufen)".to_owned())
    );
}

#[test]
#[ignore = "runs LibreOffice, which CI lacks"]
fn libreoffice_does_not_alter_exported_version_numbers() {
    let locked = include_str!("../../../../Cargo.lock").lines();
    let locked = locked.filter_map(|line| line.strip_prefix("version = \"")?.strip_suffix('"'));
    // From publiccode.yml files, and the AGS of Uelzen.
    let others = ["1.25.0701", "1.0", "5.0.0-alpha.0", "v2.16.0", "03360"];
    let versions: BTreeSet<_> = locked.chain(others).collect();
    assert!(versions.len() >= 225);

    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("versions.xlsx");
    std::fs::write(&file, column(versions.iter().map(Cell::text))).unwrap();
    let profile = format!("-env:UserInstallation=file://{}", folder.path().display());
    let status = Command::new("soffice")
        .args([
            &profile,
            "--headless",
            "--convert-to",
            "csv",
            "versions.xlsx",
        ])
        .current_dir(folder.path())
        .status();
    assert!(status.unwrap().success());
    let shown = std::fs::read_to_string(file.with_extension("csv")).unwrap();
    assert_eq!(
        shown.lines().skip(1).collect::<Vec<_>>(),
        versions.into_iter().collect::<Vec<_>>()
    );
}
