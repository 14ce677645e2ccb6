//! Importing a county's list of software.

use std::io::{Cursor, Write};

use kreisnetz_api::{TableData, TableInput};
use rust_xlsxwriter::{ExcelDateTime, Format, Formula, Workbook};

use super::*;

const TABLE: &str = "Produkt;Hersteller;Webseite;Zweck;Kosten p.a.\n\
    Rufbus;Heide GmbH;heide.example/rufbus;Fahrten auf Abruf buchen und planen;4.800,00 €\n\
    Kitaplatz;Nord AG;;Plätze in Kindertagesstätten vergeben;900\n";

/// The answer that keeps the uses of earlier tables.
pub(super) const KEEP: &str = "missing:all=keep";

impl TestNode {
    pub(super) fn table_request(
        &self,
        bytes: impl AsRef<[u8]>,
        choices: &[&str],
    ) -> PublishRequest {
        crate::files::copy(
            bytes.as_ref(),
            &self.authoring.sources.upload("table").unwrap(),
        )
        .unwrap();
        let choices = choices
            .iter()
            .map(|choice| choice.split_once('=').unwrap())
            .map(|(key, value)| (key.into(), value.into()));
        let table = TableInput {
            path: "liste".into(),
            file: "table".into(),
            choices: choices.collect(),
        };
        PublishRequest {
            table: Some(table),
            ..PublishRequest::default()
        }
    }

    pub(super) async fn import(&self, bytes: impl AsRef<[u8]>, choices: &[&str]) -> PublishData {
        self.authoring
            .publish(self.table_request(bytes, choices))
            .await
            .unwrap()
            .data
    }

    /// Returns the value at a dotted `path` in our use of a product, or an empty string.
    pub(super) fn value(&self, product: &str, path: &str) -> String {
        let fields = toml::Value::from(self.fields(&format!("nutzung-{product}")));
        let value = path
            .split('.')
            .try_fold(&fields, |value, key| value.get(key));
        value.map_or(String::new(), |value| {
            value.as_str().map_or(value.to_string(), str::to_owned)
        })
    }

    /// Returns the products that we use, and all that is public about them.
    pub(super) fn uses(&self) -> (Vec<String>, String) {
        let entries = self
            .authoring
            .sources
            .all_published(Kind::Adoption)
            .unwrap();
        let names = entries
            .iter()
            .map(|entry| entry.product().unwrap().name.to_owned());
        (
            names.collect(),
            entries
                .iter()
                .map(|entry| String::from_utf8_lossy(entry.bytes()))
                .collect(),
        )
    }
}

pub(super) async fn county() -> TestNode {
    let [node] = network(["uelzen"]);
    node.authoring.publish(node.request()).await.unwrap();
    node
}

pub(super) fn case(name: &str) -> Vec<u8> {
    fs::read(
        Path::new(env!("CARGO_MANIFEST_DIR"))
            .join("src/tests/cases")
            .join(name),
    )
    .unwrap()
}

pub(super) fn archive(members: &[(&str, &[u8])]) -> Vec<u8> {
    let mut archive = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in members {
        archive
            .start_file(
                *name,
                zip::write::SimpleFileOptions::default().compression_level(Some(1)),
            )
            .unwrap();
        archive.write_all(content).unwrap();
    }
    archive.finish().unwrap().into_inner()
}

fn ods(rows: &str) -> Vec<u8> {
    archive(&[(
        "content.xml",
        format!(r#"<table:table table:name="Liste">{rows}</table:table>"#).as_bytes(),
    )])
}

/// Returns the warnings on the table, its columns and its rows, each with its place. Most of the tables
/// here have no status, so that warning is omitted.
pub(super) fn warnings(data: &PublishData) -> Vec<String> {
    let TableData {
        problems,
        columns,
        rows,
        ..
    } = data.table.as_ref().unwrap();
    let all = problems
        .iter()
        .chain(columns.iter().flat_map(|column| &column.question))
        .chain(
            rows.iter()
                .flat_map(|row| row.reason.iter().chain(&row.problems)),
        );
    let all = all.filter(|problem| {
        problem.level != kreisnetz_api::ProblemLevel::Note && problem.slug != "table_no_stage"
    });
    all.map(|problem| {
        format!(
            "{} {}",
            problem.file,
            problem.slug.trim_start_matches("table_")
        )
    })
    .collect()
}

fn columns(data: &PublishData) -> String {
    data.table
        .iter()
        .flat_map(|table| &table.columns)
        .map(|column| column.field.as_deref().unwrap_or("-"))
        .collect::<Vec<_>>()
        .join(" ")
}

#[tokio::test]
async fn reads_all_csv_variants_that_excel_writes() {
    let node = county().await;
    assert_eq!(node.import(TABLE, &[]).await.changes.len(), 2);
    assert_eq!(
        node.value("rufbus", "product.url"),
        "https://heide.example/rufbus"
    );
    assert_eq!(node.value("rufbus", "costs.yearly"), "4800.00");
    let utf16 = format!("\u{feff}{}", TABLE.replace(';', "\t"));
    for bytes in [
        utf16.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        TABLE
            .chars()
            .map(|c| if c == '€' { 0x80 } else { c as u8 })
            .collect::<Vec<u8>>(),
        format!("\u{feff}sep=;\r\n{}", TABLE.replace('\n', "\r\n")).into(),
        TABLE
            .replace("4.800,00 €", "\"4,800.00\"")
            .replace(';', ",")
            .into(),
    ] {
        let data = node.import(bytes, &[]).await;
        assert_eq!((data.changes.len(), warnings(&data)), (0, Vec::new()));
        assert_eq!(columns(&data), "name vendor url summary yearly");
    }
}

#[tokio::test]
async fn reads_legacy_encodings() {
    let node = county().await;
    node.import(case("enc-msdos.csv"), &[]).await;
    assert!(
        node.uses()
            .0
            .contains(&"Bürgerbüro Öffnungsplaner".to_owned()),
        "{:?}",
        node.uses()
    );
    assert_eq!(
        county()
            .await
            .import(case("enc-cp1252-sharp-s-quote.csv"), &[])
            .await
            .changes
            .len(),
        2
    );
}

#[tokio::test]
async fn unit_above_the_headings_needs_a_decision() {
    let node = county().await;
    let data = node.import(case("group-heading-unit.xlsx"), &[]).await;
    assert!(
        warnings(&data)
            .iter()
            .any(|warning| warning.ends_with(" unit") || warning.ends_with(" group")),
        "{:?}",
        warnings(&data)
    );
    assert!(!data.changes.is_empty() && !node.uses().1.contains("costs"));
    let table = "Alle Beträge in T€ (netto)\n\nProdukt;Kosten pro Jahr\nRufbus;45\n";
    assert_eq!(warnings(&node.import(table, &[KEEP]).await), ["B unit"]);
    node.import(table, &["B=jährlich, Tsd., netto"]).await;
    assert_eq!(node.value("rufbus", "costs.yearly"), "53550.00");
}

#[tokio::test]
async fn staff_do_not_become_products() {
    let node = county().await;
    node.import(case("group-heading-person.xlsx"), &[]).await;
    assert_eq!(node.uses().0, ["Heidekasse", "Wegewart"]);
    let bare = node
        .import(
            "Name;Eingesetzte Software (Hersteller)\nMeier;Rufbus\n",
            &[],
        )
        .await;
    assert_eq!(warnings(&bare), ["liste no_name", "A rivals"]);
    let rivals = node.import("Name;Verfahren\nMeier;Rufbus\n", &[]).await;
    assert_eq!(warnings(&rivals), ["liste no_name", "A rivals", "B rivals"]);
}

#[tokio::test]
async fn reads_what_a_link_shows() {
    let node = county().await;
    node.import(case("link-differs-from-text.xlsx"), &[]).await;
    let public = node.uses().1;
    assert!(
        public.contains("https://") && !public.contains("sharepoint"),
        "{public}"
    );
}

#[tokio::test]
async fn hidden_and_struck_rows_need_a_decision() {
    let node = county().await;
    let data = node.import(case("hidden-and-struck-rows.xlsx"), &[]).await;
    assert_eq!(warnings(&data), ["3 hidden_row", "4 undecided"]);
    assert_eq!(data.changes.len(), 1);
    assert_eq!(
        node.import(case("hidden-and-struck-rows.xlsx"), &["3=ja"])
            .await
            .changes
            .len(),
        1
    );
}

#[tokio::test]
async fn bad_cell_does_not_cost_its_row() {
    let node = county().await;
    let table = "Name;Vendor;Status;Kosten pro Jahr;Vertragsende;Zweck\n\
        Eins;A GmbH;produktiv;auf Anfrage;bald;\nZwei;;aktiv;;;\n\
        ;B GmbH;;;;\n\
        Drei;k. A.;vielleicht;;;Kasse, Fragen an Frau Meier\n\
        EINS;A GmbH;aktiv;;;\n\
        Sechs;F GmbH;abgelöst;;;\n\
        Sieben;G;GmbH;;;;\n\
        Acht;H GmbH;seit 2020 stillgelegt;;;\n\
        Neun;I GmbH;aktiv;=SUMME(E4:E12);;\n";
    let data = node.import(table, &["status:vielleicht=geplant"]).await;
    assert_eq!(node.uses().0, ["Drei", "Eins", "Neun", "Zwei"]);
    assert_eq!(
        warnings(&data),
        [
            "E2 date",
            "D2 price_in_words",
            "4 text",
            "F5 suspect",
            "6 merged",
            "7 ended",
            "8 shifted",
            "9 undecided",
            "D10 formula"
        ]
    );
    assert!(
        node.value("drei", "summary")
            .starts_with("Kasse, Fragen an")
            && !node.uses().1.contains("Meier")
    );
    assert_eq!(
        node.import("Produkt\nGimp\n", &[KEEP]).await.changes.len(),
        1,
        "a name is enough"
    );
}

#[tokio::test]
async fn omits_private_data() {
    let node = county().await;
    let table = "Software;Hersteller;URL;Beschreibung;Ansprechpartner;Version;Bemerkung;Öffentlich\n\
        Wohngeld 7.31;Nord AG;https://geheim.kreis.local;Fragen an Frau Geheim im Amt 50;Meier;7.31;Meier;ja\n\
        Kasse;Süd AG;10.0.0.7/geheim;Läuft bei uns in Version 7.31 stabil;;;;x\n\
        Cloud;West AG;geheim.landkreis-uelzen.de;Hilfe: https://geheim.local/a;;;;ja\n\
        Wiki;MW;https://mw.org/?token=geheim;;;;;ja\n\
        Firewall;Geheim AG;;;;;;nein\n\
        Tresor;Geheim AG;;;;;;\n";
    node.import(table, &[]).await;
    let (names, public) = node.uses();
    assert_eq!(names, ["Cloud", "Kasse", "Wiki", "Wohngeld"]);
    assert!(
        ["geheim", "7.31", "meier"]
            .iter()
            .all(|secret| !public.to_lowercase().contains(secret)),
        "{public}"
    );
    for (heading, withheld, cleared) in [
        ("Vertraulich?", "ja", ""),
        ("Nicht veröffentlichen", "x", ""),
        ("Intern (ja/nein)", "ja", "nein"),
        ("Sichtbarkeit", "intern", "öffentlich"),
        ("Darf das Produkt veröffentlicht werden?", "", "ja"),
    ] {
        let data = node
            .import(
                format!("Name;Firma;{heading}\nEins;A AG;{withheld}\nZwei;B AG;{cleared}\n"),
                &[KEEP],
            )
            .await;
        assert_eq!(warnings(&data), ["2 private"], "{heading}");
    }
}

#[tokio::test]
async fn only_plain_headings_are_read() {
    let node = county().await;
    for heading in [
        "Beschreibung (intern)",
        "Kosten pro Jahr (vertraulich)",
        "Kosten",
        "Kosten pro Jahr (USD)",
        "Kosten pro Jahr in $",
        "Jahreskosten ohne MwSt.",
        "Wartung p.a. in %",
        "Kosten/Lizenz/Jahr",
        "Eingesparte Kosten pro Jahr",
        "Nutzer pro Jahr",
        "Kosten pro Jahr in 1.000 €",
        "Kostenstelle",
    ] {
        assert_eq!(
            columns(
                &node
                    .import(format!("Name;Firma;{heading}\nEins;Nord AG;500\n"), &[])
                    .await
            ),
            "name vendor -",
            "{heading}"
        );
    }
    let table = "Was;Von wem;Zweck;Kosten\nRufbus;Heide GmbH;Fahrten;100\n";
    let data = node
        .import(
            table,
            &["was=Name", "B=vendor", "Zweck=-", "Kosten=einmalig", KEEP],
        )
        .await;
    assert_eq!(columns(&data), "name vendor - once");
    let unknown = node
        .authoring
        .publish(node.table_request(table, &["Tippfehler=Status"]))
        .await;
    assert_eq!(unknown.unwrap_err().code(), ErrorCode::Usage);
}

#[tokio::test]
async fn reimport_changes_only_what_the_table_states() {
    let mut node = county().await;
    node.import(TABLE, &[]).await;
    adopt(&node, "nutzung-rufbus", |request| {
        request.effort_days = Some(3);
    })
    .await
    .unwrap();
    let changed = TABLE.replace("4.800", "5.200");
    assert_eq!(node.import(&changed, &[]).await.changes.len(), 1);
    assert_eq!(
        [
            node.value("rufbus", "costs.yearly"),
            node.value("rufbus", "effort_days")
        ],
        ["5200.00", "3"]
    );
    for (now, changes) in [("2027-02-01T12:00:00Z", 0), ("2027-11-01T12:00:00Z", 2)] {
        node.authoring.sources.clock = Clock::fixed(now).unwrap();
        assert_eq!(node.import(&changed, &[]).await.changes.len(), changes);
    }
    recall(&node, "nutzung-rufbus").await;
    assert_eq!(warnings(&node.import(&changed, &[]).await), ["2 withdrawn"]);
}

#[tokio::test]
async fn import_is_undone_or_withdrawn_in_one_head() {
    let node = county().await;
    node.import(TABLE, &[]).await;
    assert_eq!(
        (node.undo().await.unwrap().changes.len(), node.seq()),
        (2, 3)
    );
    node.import(TABLE, &[]).await;
    let all = WithdrawRequest {
        slugs: vec!["*".into()],
        reason: "mistake".into(),
        ..WithdrawRequest::default()
    };
    assert_eq!(
        (
            node.authoring
                .withdraw(all)
                .await
                .unwrap()
                .data
                .changes
                .len(),
            node.seq()
        ),
        (2, 5)
    );
}

#[tokio::test]
async fn reads_merged_cells_formats_and_one_sheet() {
    let mut workbook = Workbook::new();
    let plain = Format::new();
    let sheet = workbook.add_worksheet().set_name("Amt 10").unwrap();
    sheet
        .merge_range(0, 0, 0, 3, "Software des Kreises", &plain)
        .unwrap();
    sheet
        .write_row(
            2,
            0,
            ["Verfahren", "Hersteller", "Vertrag bis", "Kosten/Jahr"],
        )
        .unwrap();
    sheet.merge_range(3, 0, 3, 3, "Finanzen", &plain).unwrap();
    sheet
        .write_column(4, 0, ["Eins", "Zwei", "Drei", "Vier"])
        .unwrap();
    sheet.merge_range(4, 1, 7, 1, "Nord AG", &plain).unwrap();
    let format = |code| Format::new().set_num_format(code);
    sheet
        .write_with_format(
            4,
            2,
            ExcelDateTime::from_ymd(2028, 6, 30).unwrap(),
            &format("dd.mm.yyyy"),
        )
        .unwrap();
    sheet
        .write(4, 3, Formula::new("=1/3*14.4").set_result("4.801"))
        .unwrap();
    sheet
        .write(5, 3, Formula::new("=1/0").set_result("#DIV/0!"))
        .unwrap();
    sheet
        .write_with_format(6, 3, 12, &format(r#"#,##0 "T€""#))
        .unwrap();
    sheet
        .write_with_format(7, 3, 12, &format("[$$-409]#,##0"))
        .unwrap();
    // A dense range up to this cell would have 17 billion cells.
    sheet.write(1_048_575, 16_383, "Notiz").unwrap();
    for (name, is_hidden) in [("Amt 20", false), ("X", true)] {
        let sheet = workbook
            .add_worksheet()
            .set_name(name)
            .unwrap()
            .set_hidden(is_hidden);
        sheet.write_column(0, 0, ["Verfahren", "Fünf"]).unwrap();
    }
    let node = county().await;
    let bytes = workbook.save_to_buffer().unwrap();
    assert_eq!(
        warnings(&node.import(&bytes, &[]).await),
        [
            "liste sheet",
            "4 text",
            "D6 formula",
            "D7 amount",
            "D8 amount",
            "1048576 text"
        ]
    );
    assert_eq!(
        [
            node.value("eins", "contract_until"),
            node.value("eins", "costs.yearly"),
            node.value("zwei", "product.vendor")
        ],
        ["2028-06-30", "4.80", "Nord AG"]
    );
    assert_eq!(
        node.import(&bytes, &["sheet=Amt 20", KEEP]).await.changes[0].reference,
        "uelzen/nutzung-fuenf"
    );
}

#[tokio::test]
async fn rows_that_depend_on_other_rows_need_a_decision() {
    for (rows, expected) in [
        ("Bezeichnung;netto\nEins;5", &["B unit", "2 text"][..]),
        (
            "Eins;5\n;7\nZwei;5\n;Summe 17",
            &["B2 continued", "3 text", "5 text"],
        ),
        (
            "Eins;5\nProdukt;einmalig\nZwei;5",
            &["3 text", "4 other_headings"],
        ),
        (
            "Eins;5\nNur für den internen Gebrauch:\nProdukt;jährlich\nZwei;5",
            &["3 text", "4 text", "5 private"],
        ),
    ] {
        assert_eq!(
            warnings(
                &county()
                    .await
                    .import(format!("Produkt;jährlich\n{rows}"), &[])
                    .await
            ),
            expected
        );
    }
}

#[tokio::test]
async fn names_what_it_cannot_interpret() {
    let mut workbook = Workbook::new();
    workbook
        .add_worksheet()
        .write(0, 0, "Alle Beträge netto")
        .unwrap();
    let sheet = workbook.add_worksheet();
    sheet.write(0, 2, "Veröffentlichung").unwrap();
    sheet
        .write_row(1, 0, ["Name des Verfahrens", "jährlich", "ja", "nein"])
        .unwrap();
    sheet
        .write_row_matrix(
            2,
            0,
            [
                ["Eins", "5", "x", ""],
                ["Zwei", "5", "", "x"],
                ["Beispiel: Drei", "5", "x", ""],
            ],
        )
        .unwrap();
    sheet
        .set_cell_format(2, 0, &Format::new().set_background_color("#FF0000"))
        .unwrap();
    let data = county()
        .await
        .import(workbook.save_to_buffer().unwrap(), &[])
        .await;
    assert_eq!(
        warnings(&data),
        [
            "liste sheet",
            "liste colours",
            "B unit",
            "4 private",
            "5 text"
        ]
    );
    assert!(
        data.table
            .unwrap()
            .problems
            .iter()
            .any(|problem| problem.slug == "table_no_stage"
                && problem.level == kreisnetz_api::ProblemLevel::Warning)
    );
}

/// Reads two files that LibreOffice saved from the same sheet.
#[tokio::test]
async fn reads_files_saved_by_libreoffice() {
    let node = county().await;
    assert_eq!(
        node.import(case("libreoffice.xlsx"), &["G=-", "8=yes"])
            .await
            .changes
            .len(),
        4
    );
    assert_eq!(
        [
            node.value("kitaplatz", "product.vendor"),
            node.value("rufbus", "contract_until")
        ],
        ["Müller & Söhne GmbH", "2028-12-31"]
    );
    assert!(!node.uses().1.contains("GEHEIM"));
    let same = node
        .import(case("libreoffice.ods"), &["G=-", "8=yes"])
        .await;
    assert_eq!(
        (
            same.changes.len(),
            same.table
                .unwrap()
                .rows
                .iter()
                .flat_map(|row| &row.slug)
                .count()
        ),
        (0, 4)
    );
}

/// Returns an archive whose members all share the same compressed bytes. Unpacked, they are too large.
fn overlapping() -> Vec<u8> {
    let noise: Vec<_> = (0..1_000_000u32)
        .map(|number| (number.wrapping_mul(number) >> 7) as u8 | 0x80)
        .collect();
    let names: Vec<_> = (0..50).map(|number| number.to_string()).collect();
    let members: Vec<_> = names
        .iter()
        .map(|name| {
            (
                name.as_str(),
                if name == "0" { &noise[..] } else { &[][..] },
            )
        })
        .collect();
    let mut bytes = archive(&members);
    let headers: Vec<_> = (0..bytes.len())
        .filter(|at| bytes[*at..].starts_with(b"PK\x01\x02"))
        .collect();
    for at in &headers[1..] {
        // The checksum and the sizes, and then the offset (APPNOTE.TXT, 4.3.12).
        for (start, end) in [(16, 28), (42, 46)] {
            bytes.copy_within(headers[0] + start..headers[0] + end, at + start);
        }
    }
    bytes
}

#[tokio::test]
async fn rejects_bombs_and_unsupported_files() {
    let repeated = r#"<table:table-row table:number-rows-repeated="4000000000">
        <table:table-cell table:number-columns-repeated="4000000000"><text:p>x</text:p></table:table-cell></table:table-row>"#;
    let node = county().await;
    for (bytes, code) in [
        (ods(repeated), ErrorCode::TooLarge),
        (
            archive(&[("xl/sharedStrings.xml", &vec![0; 17 << 20])]),
            ErrorCode::TooLarge,
        ),
        (";x\n".repeat(20_000).into(), ErrorCode::TooLarge),
        (";".repeat(600_000).into(), ErrorCode::TooLarge),
        (overlapping(), ErrorCode::ImportInvalid),
        (
            archive(&[("word/document.xml", b"<a/>")]),
            ErrorCode::ImportInvalid,
        ),
        (b"\xd0\xcf\x11\xe0\0\0".to_vec(), ErrorCode::ImportInvalid),
        (Vec::new(), ErrorCode::ImportInvalid),
    ] {
        assert_eq!(
            node.authoring
                .publish(node.table_request(bytes, &[]))
                .await
                .unwrap_err()
                .code(),
            code
        );
    }
}

#[tokio::test]
async fn amounts_and_dates_are_read_only_if_unambiguous() {
    let node = county().await;
    let cells = [
        "bis 5000;03/04/2027",
        "3000-5000;36",
        "5000 $;4 Jahre",
        "1,2 Mio.;bald",
        "400 € mtl.;Q4",
        "1,500;2027/28",
    ];
    let rows = cells
        .iter()
        .enumerate()
        .map(|(at, cells)| format!("P{at}x;{cells}\n"));
    let data = node
        .import(
            format!(
                "Name;Kosten p.a.;Vertragsende\n{}",
                rows.collect::<String>()
            ),
            &[],
        )
        .await;
    let common = &data.table.as_ref().unwrap().common;
    let said_once: Vec<_> = common
        .iter()
        .map(|problem| (problem.example.slug.as_str(), problem.rows.len()))
        .collect();
    assert_eq!(said_once, [("table_amount", 5), ("table_date", 6)]);
    assert_eq!(warnings(&data), ["B2 price_in_words"]);
    assert!(!node.uses().1.contains("yearly") && !node.uses().1.contains("contract"));
    for day in [
        "31.12.27",
        "12/2027",
        "2027",
        "Dez. 2027",
        "12/31/2027",
        "46752",
    ] {
        node.undo().await.unwrap();
        node.import(
            format!("Name;Kosten p.a.;Vertragsende\nEins;ca. 5000;{day}"),
            &[],
        )
        .await;
        assert_eq!(
            [
                node.value("eins", "contract_until"),
                node.value("eins", "costs.estimate")
            ],
            ["2027-12-31", "true"],
            "{day}"
        );
    }
}

#[tokio::test]
async fn task_is_suggested_from_the_words_of_its_column() {
    let node = county().await;
    let table = "Name;Hersteller;Aufgabe\nQuxol;Nord AG;Ratsinformationssystem\n";
    node.import(table, &[]).await;
    assert_eq!(node.value("quxol", "tasks"), r#"["sitzungsdienst"]"#);
}

#[tokio::test]
async fn heading_that_may_be_a_price_needs_a_decision() {
    let node = county().await;
    for heading in ["Wartung p.a.", "Wartung/Jahr", "Anschaffung"] {
        let table = format!("Name;Firma;{heading}\nEins;Nord AG;2019\n");
        let column = &node.import(table, &[]).await.table.unwrap().columns[2];
        assert!(
            column.field.is_none() && column.question.is_some(),
            "{heading}"
        );
    }
}
