//! Importing a list again, and what is preselected or asked the first time.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{AdoptionsRequest, InboxKind, RowOutcome, TableData};
use kreisnetz_present::sheet;

use super::proposals::offices;
use super::tables::{KEEP, case, county, warnings};
use super::*;
use crate::desk::Action;

fn list(name: &str) -> Vec<u8> {
    case(&format!("lists/{name}.csv"))
}

/// Returns a county that has imported these lists.
async fn after(names: &[&str]) -> TestNode {
    let node = county().await;
    for name in names {
        node.import(list(name), &[]).await;
    }
    node
}

fn open_questions(table: &TableData) -> Vec<&str> {
    let open = table
        .questions
        .iter()
        .filter(|question| question.answer.is_none());
    open.map(|question| question.key.as_str()).collect()
}

impl TestNode {
    pub(super) async fn preview(&self, bytes: impl AsRef<[u8]>, choices: &[&str]) -> TableData {
        let request = PublishRequest {
            dry_run: true,
            ..self.table_request(bytes, choices)
        };
        self.authoring
            .publish(request)
            .await
            .unwrap()
            .data
            .table
            .unwrap()
    }

    /// Imports a table that must neither change nor ask anything.
    pub(super) async fn assert_settled(&self, bytes: impl AsRef<[u8]>) -> TableData {
        let data = self.import(bytes, &[]).await;
        let table = data.table.unwrap();
        assert_eq!(data.changes, []);
        assert_eq!(open_questions(&table), [""; 0]);
        table
    }

    pub(super) async fn set_price(&self, slug: &str, price: &str) {
        adopt(self, slug, |request| request.cost_year = Some(price.into()))
            .await
            .unwrap();
    }

    pub(super) async fn withdraw_as(&self, slug: &str, reason: &str) {
        let request = WithdrawRequest {
            slugs: vec![slug.into()],
            reason: reason.into(),
            ..WithdrawRequest::default()
        };
        self.authoring.withdraw(request).await.unwrap();
    }

    pub(super) fn export(&self, language: Language) -> Vec<u8> {
        let adoptions = self
            .authoring
            .sources
            .query()
            .adoptions(&AdoptionsRequest::default());
        let register = sheet::adoptions::sheet(&adoptions.unwrap().data.items, language);
        sheet::xlsx(&[register], language).unwrap()
    }

    /// Moves the clock to `day`, and returns the messages of one kind.
    fn messages_on(&mut self, day: &str, kind: InboxKind) -> Vec<kreisnetz_api::InboxItem> {
        self.authoring.sources.clock = Clock::fixed(&format!("{day}T12:00:00Z")).unwrap();
        let mut items = self.authoring.sources.query().all_messages("de").unwrap();
        items.retain(|item| item.what == kind);
        items
    }
}

#[tokio::test]
async fn confidential_row_withdraws_its_use_for_good() {
    let node = after(&["confidential-1", "confidential-2"]).await;
    let leaf = node
        .authoring
        .sources
        .leaf(&"nutzung-deichbuch".parse().unwrap());
    assert!(leaf.unwrap().unwrap().is_permanent());

    node.assert_settled(list("confidential-1")).await;
    assert_eq!(
        node.import(list("confidential-2"), &["2=yes"])
            .await
            .changes,
        []
    );
    node.import(list("confidential-1"), &["2=yes"]).await;
    assert_eq!(node.uses().0, ["Deichbuch"]);
}

#[tokio::test]
async fn weak_sign_of_confidentiality_is_asked_once() {
    let node = after(&["confidential-1"]).await;
    for table in [
        "Name;Intern\nDeichbuch;ja",
        "Name;Bemerkung\nDeichbuch;Preis vertraulich",
        "Name;Veröffentlichen\nDeichbuch;",
    ] {
        assert_eq!(
            open_questions(&node.preview(table, &[]).await),
            ["private:nutzung-deichbuch"]
        );
        node.import(table, &["private:all=keep"]).await;
        node.assert_settled(table).await;
    }
}

#[tokio::test]
async fn emptied_cells_remove_their_values() {
    let node = after(&["emptied-1", "emptied-2"]).await;
    assert_eq!(node.value("deichbuch", "costs"), "");
    assert_eq!(node.value("deichbuch", "description"), "");
}

#[tokio::test]
async fn missing_columns_and_unreadable_cells_change_nothing() {
    let node = after(&["emptied-1"]).await;
    node.assert_settled("Name;Zweck\nDeichbuch;").await;
    node.assert_settled("Name;Kosten pro Jahr\nDeichbuch;#WERT!")
        .await;
    node.import(list("emptied-2"), &[]).await;
    assert_eq!(node.value("deichbuch", "costs"), "", "the memory is intact");
}

#[tokio::test]
async fn new_vendor_takes_one_question() {
    let node = after(&["new-vendor-1"]).await;
    for answers in [&[][..], &["missing:nutzung-deichbuch=9"]] {
        let refused = node
            .authoring
            .publish(node.table_request(list("new-vendor-2"), answers))
            .await;
        assert_eq!(refused.unwrap_err().context()["count"], "1");
    }

    node.import(list("new-vendor-2"), &["missing:nutzung-deichbuch=2"])
        .await;
    assert_eq!(node.uses().0, ["Deichbuch"]);
    assert_eq!(
        node.value("deichbuch", "product.vendor"),
        "Marschsoft Systeme GmbH"
    );
    node.assert_settled(list("new-vendor-1")).await;
}

#[tokio::test]
async fn missing_row_is_kept_ended_or_withdrawn() {
    let node = county().await;
    let full = "Name;Status\nEins;aktiv\nZwei;aktiv\nDrei;aktiv";
    node.import(full, &[]).await;
    assert_eq!(node.assert_settled("Name\nEins").await.missing().count(), 2);

    node.import(
        "Name\nEins",
        &["missing:nutzung-zwei=ended", "missing:all=withdraw"],
    )
    .await;
    assert_eq!(node.value("zwei", "stage"), "ended");
    node.import(full, &[]).await;
    assert_eq!(node.value("zwei", "stage"), "operation");
    assert_eq!(node.uses().0, ["Eins", "Zwei"]);
}

#[tokio::test]
async fn rows_of_the_most_advanced_stage_count() {
    let node = after(&["old-and-new-version-1", "old-and-new-version-2"]).await;
    assert_eq!(node.value("deichbuch", "stage"), "operation");
    assert_eq!(node.value("deichbuch", "costs.yearly"), "7200.00");

    node.import("Name;Kosten p.a.;Vertragsende;Aufgabe\nDeichbuch;100;2030;Wahlen\nDeichbuch;20;2029;Friedhof", &[]).await;
    let values =
        ["costs.yearly", "contract_until", "tasks"].map(|path| node.value("deichbuch", path));
    assert_eq!(
        values,
        ["120.00", "2029-12-31", r#"["wahlen", "friedhof"]"#]
    );
}

#[tokio::test]
async fn ambiguous_name_is_asked_once() {
    let node = after(&["one-name-two-vendors-1"]).await;
    let table = list("one-name-two-vendors-2");
    let questions = node.preview(&table, &[]).await.questions;
    let options: Vec<_> = questions[0]
        .options
        .iter()
        .map(|option| &option.value)
        .collect();
    assert_eq!(options, ["nutzung-atlas", "nutzung-atlas-2", "new"]);

    node.import(&table, &["use:2=nutzung-atlas-2"]).await;
    assert_eq!(node.value("atlas", "costs.yearly"), "1000.00");
    assert_eq!(node.value("atlas-2", "costs.yearly"), "55000.00");
    node.assert_settled(&table).await;
}

#[tokio::test]
async fn withdrawn_use_stays_out() {
    for reason in ["legal", "mistake"] {
        let node = after(&["withdrawn"]).await;
        node.withdraw_as("nutzung-atlas-2", reason).await;
        node.assert_settled(list("withdrawn")).await;
    }
}

#[tokio::test]
async fn correction_stays_until_the_table_changes_too() {
    let node = after(&["emptied-1"]).await;
    node.set_price("nutzung-deichbuch", "5200").await;
    let table = node.assert_settled(list("emptied-1")).await;
    assert_eq!(table.rows[0].overruled["yearly"].as_untrusted(), "4800.00");

    let raised = "Name;Kosten pro Jahr\nDeichbuch;6.000 €";
    assert_eq!(
        open_questions(&node.preview(raised, &[]).await),
        ["conflict:nutzung-deichbuch.yearly"]
    );
    assert_eq!(
        node.import(raised, &["conflict:all=keep"]).await.changes,
        []
    );
    node.assert_settled("Name;Kosten pro Jahr\nDeichbuch;6000")
        .await;
}

#[tokio::test]
async fn decisions_survive_moved_rows_and_columns() {
    let node = county().await;
    let choices = [
        "B=yearly,thousands",
        "A2=Eins",
        "B2=7",
        "3=no",
        "task:2=Wahlen",
        "status:läuft=Betrieb",
    ];
    node.import("Name;Preis;Status\nEnis;5;läuft\nZwei;6;aktiv", &choices)
        .await;
    node.assert_settled("Status;Name;Preis\naktiv;Zwei;6\nLäuft;Enis;5")
        .await;

    node.import("Preis;Name;Status\n9;Drei;läuft", &[KEEP])
        .await;
    assert_eq!(node.value("eins", "costs.yearly"), "7000.00");
    assert_eq!(node.value("drei", "costs.yearly"), "9000.00");
    let net = node
        .import("Alle Beträge netto\n\nName;Preis;Status\nDrei;8;aktiv", &[])
        .await;
    assert_eq!(warnings(&net), ["B unit"]);
}

#[tokio::test]
async fn unknown_status_never_counts_as_operation() {
    let node = after(&["refused"]).await;
    let table = node
        .import(list("refused"), &["2=yes"])
        .await
        .table
        .unwrap();
    assert_eq!(
        open_questions(&table),
        ["status:abgelehnt", "status:nicht-freigegeben"]
    );
    node.import(list("refused"), &["status:all=nicht im Einsatz"])
        .await;
    node.assert_settled(list("refused")).await;
    assert_eq!(node.uses().0, ["Heidekasse"]);
}

#[tokio::test]
async fn number_in_a_name_is_pointed_out() {
    let data = county().await.import(list("versions"), &[]).await;
    assert_eq!(warnings(&data), ["2 number", "3 number", "4 sensitive"]);
}

#[tokio::test]
async fn period_of_notice_is_no_unit() {
    assert_eq!(
        after(&["notice-column"])
            .await
            .value("enaio2", "costs.yearly"),
        "48500.00"
    );
}

#[tokio::test]
async fn price_in_words_lasts_until_there_is_an_amount() {
    let node = county().await;
    node.import("Name;Kosten p.a.\nEins;in der Umlage enthalten", &[])
        .await;
    assert_eq!(
        node.value("eins", "costs.covers"),
        "in der Umlage enthalten"
    );
    node.import("Name;Kosten p.a.\nEins;5", &[]).await;
    assert_eq!(node.value("eins", "costs.covers"), "");
}

#[tokio::test]
async fn empty_row_ends_the_table() {
    let node = county().await;
    node.import(case("lists/second-table-below.xlsx"), &[])
        .await;
    assert_eq!(node.uses().0, ["Heidekasse"]);

    let table = "Name\nHeidekasse\n\nZwei\n\nMeier";
    node.import(table, &["below:4=yes", "below:6=no"]).await;
    node.assert_settled(table).await;
    assert_eq!(node.uses().0, ["Heidekasse", "Zwei"]);
}

#[tokio::test]
async fn harmless_cells_and_headings_are_read() {
    let node = county().await;
    let table = "Name;Hersteller;Zweck;Aufgabenbereich;website_url;Betrieb\n\
        AUGIAS-Archiv;;;;;\n\
        Eins;EDV Dr. Haller;Für <b>alle</b> <Stellen>;Wahlen;eins.example;Heide-IT\n";
    assert_eq!(
        warnings(&node.import(table, &[]).await),
        ["2 only_name", "3 name_in_text"]
    );
    assert_eq!(node.uses().0.len(), 2);
    let paths = [
        "product.vendor",
        "summary",
        "tasks",
        "product.url",
        "provider",
    ];
    assert_eq!(
        paths.map(|path| node.value("eins", path)),
        [
            "EDV Dr. Haller",
            "Für alle ‹Stellen›",
            r#"["wahlen"]"#,
            "https://eins.example",
            "Heide-IT"
        ]
    );
}

#[tokio::test]
async fn good_evidence_preselects_product_and_task() {
    let [uelzen, celle] = network(["uelzen", "celle"]);
    celle.import("Name;Hersteller;Aufgabe\nDeichbuch;Marschsoft GmbH;Wahlen\nAtlas;Nord AG;Wahlen\nAtlas;Süd AG;Wahlen", &[]).await;
    celle.replicate_to(&uelzen).await;

    let table = "Verfahren;Einsatzzweck\nIKOL FS;Führerscheine\nDEICHBUCH;\nQuxol;Wohngeld berechnen\nAtlas;\nWall;Firewall";
    let rows = uelzen.import(table, &[]).await.table.unwrap().rows;
    let selected = |name| {
        [
            uelzen.value(name, "product.vendor"),
            uelzen.value(name, "tasks"),
        ]
    };
    assert_eq!(
        selected("ikol-fs"),
        ["Telecomputer", r#"["fuehrerschein"]"#]
    );
    assert_eq!(selected("deichbuch"), ["Marschsoft GmbH", r#"["wahlen"]"#]);
    assert_eq!(selected("quxol"), ["", r#"["wohngeld"]"#]);
    assert_eq!(selected("atlas"), ["", ""]);
    assert_eq!(rows[3].known.len(), 2);
    assert_eq!(rows[4].outcome, RowOutcome::LeftOut);
    uelzen.assert_settled(table).await;
}

#[tokio::test]
async fn accepted_suggestion_is_remembered() {
    let node = county().await;
    let table = "Name\nIKOL Zulassung";
    let offered = &node.preview(table, &[]).await.rows[0].known[0].reference;
    node.import(table, &[&format!("product:2={offered}")]).await;
    node.assert_settled(table).await;
    assert_eq!(node.uses().0, ["IKOL-KFZ"]);
}

#[tokio::test]
async fn same_name_without_the_vendor_is_not_suggested() {
    let node = county().await;
    let table = node.preview("Name;Hersteller\nsmartCJM;Nord AG", &[]).await;
    assert_eq!(table.rows[0].outcome, RowOutcome::New);
    assert!(table.rows[0].known.is_empty());
}

#[tokio::test]
async fn round_trip_changes_nothing() {
    let [_, node] = with_bus().await;
    node.set_price("uelzen/buergerbus", "12,50").await;
    let table = "Name;Aufgabe;Status;Kosten p.a.;Einmalig;Dienstleister;Beschaffung;Vertragsende;Zweck\n\
        Eins;Haushalt, Buchhaltung und Kasse|Wahlen|Amt 20;Pilot;ca. 5000;3;intern;Ausschreibung;2030;Buchen\n\
        Summe: Passwort;;geplant;auf Anfrage;;Nord AG;;;\n";
    assert_eq!(node.import(table, &["3=yes"]).await.changes.len(), 2);

    for language in [Language::German, Language::English] {
        let read = node.assert_settled(node.export(language)).await;
        assert_eq!(read.count(&[RowOutcome::Unchanged]), 3);
        assert_eq!(
            read.columns.iter().flat_map(|column| &column.field).count(),
            11
        );
        assert!(
            read.rows
                .iter()
                .all(|row| row.problems.is_empty() && row.overruled.is_empty()),
            "{read:#?}"
        );
    }
}

#[tokio::test]
async fn undo_reverts_the_memory_once() {
    let node = after(&["emptied-1"]).await;
    let table = "Name;Kosten pro Jahr\nDeichbuch;6000\nZwei;1";
    node.import(table, &["3=no"]).await;
    let undone = node.authoring.undo(UndoRequest::default()).await.unwrap();
    assert_eq!(undone.warnings[0].slug, "undo_import");
    assert_eq!(node.undo().await.unwrap_err().code(), ErrorCode::NotFound);

    node.import(table, &[]).await;
    assert_eq!(node.value("deichbuch", "costs.yearly"), "6000.00");
    assert_eq!(node.uses().0, ["Deichbuch"]);
}

#[test]
fn waiting_table_lapses_after_a_newer_one() {
    let [mut office] = offices(["uelzen"]);
    let ids = [1, 2, 3].map(|day| {
        office.node.authoring.sources.clock =
            Clock::fixed(&format!("2026-12-0{day}T12:00:00Z")).unwrap();
        let table = format!("Name;Kosten p.a.\nEins;{day}");
        let (id, _) = office.propose(&Action::Table, &[("table", "a.csv")], &[("a.csv", &table)]);
        id
    });
    let digest = |id: &str| office.by("chef", |desk| desk.preview(id)).unwrap().digest;
    let shown = digest(&ids[1]).unwrap();
    office
        .by("chef", |desk| desk.approve(&ids[1], &shown))
        .unwrap();
    assert!(digest(&ids[0]).is_none() && digest(&ids[2]).is_some());
}

#[tokio::test]
async fn one_confirmation_renews_all_uses() {
    let mut node = after(&["withdrawn"]).await;
    assert_eq!(
        node.messages_on("2027-12-01", InboxKind::ConfirmDue).len(),
        1
    );
    let request = PublishRequest {
        confirm: true,
        ..PublishRequest::default()
    };
    assert_eq!(
        node.authoring
            .publish(request)
            .await
            .unwrap()
            .data
            .changes
            .len(),
        3
    );
    assert_eq!(node.messages_on("2027-12-01", InboxKind::ConfirmDue), []);
}

#[tokio::test]
async fn confirmation_points_out_an_ended_contract() {
    let node = county().await;
    node.import("Name;Vertragsende\nEins;30.06.2027\nZwei;31.10.2026", &[])
        .await;
    let request = PublishRequest {
        confirm: true,
        ..PublishRequest::default()
    };
    let mut found = node.authoring.publish(request).await.unwrap().warnings;
    found.retain(|warning| warning.slug == "contract_passed");
    assert_eq!(found.len(), 1);
    assert_eq!(found[0].place.as_deref(), Some("Zwei"));
}

#[tokio::test]
async fn reminders_precede_the_notice_and_follow_the_end() {
    let mut node = after(&["notice"]).await;
    assert_eq!(
        node.messages_on("2026-12-01", InboxKind::ContractEnding)
            .len(),
        1
    );

    node.import(
        "Name;Vertragsende\nEins;30.06.2027\nZwei;31.10.2026",
        &[KEEP],
    )
    .await;
    let items = node.messages_on("2026-12-01", InboxKind::ContractEnding);
    let ends: Vec<_> = items.iter().flat_map(|item| &item.reason).collect();
    assert_eq!(ends, ["2026-10-31", "2027-06-30", "2027-12-31"]);
    let text = kreisnetz_present::wording::notices::text(Language::German, &items[0]);
    assert!(text.unwrap().contains("das neue Vertragsende"));
}

#[test]
fn comment_never_decides_the_slug() {
    let text = "# Notiz\n# kreisnetz: leitfaden@abc\nkind = \"asset\"";
    let read = |slug| draft_text::from_file("file".into(), Some(slug), text.into());
    assert_eq!(read("leitfaden").unwrap().based_on, ["abc"]);
    assert_eq!(
        read("brandschau").unwrap_err().context()["slug"],
        "leitfaden"
    );
}

#[tokio::test]
async fn column_of_confidential_marks_cannot_be_ignored() {
    let node = county().await;
    let request = node.table_request("Name;Vertraulich\nEins;", &["B=-"]);
    assert!(node.authoring.publish(request).await.is_err());
}

#[tokio::test]
async fn confidential_product_stays_out_with_another_vendor() {
    let node = county().await;
    node.import("Name;Hersteller;Vertraulich\nEins;A;\nZwei;Nord;ja", &[])
        .await;
    node.import("Name;Hersteller\nEins;A\nZwei;Nord Software", &[])
        .await;
    assert_eq!(node.uses().0, ["Eins"]);
}

#[tokio::test]
async fn column_does_not_inherit_the_decision_on_its_twin() {
    let node = county().await;
    node.import("Name;Bemerkung;Bemerkung\nEins;gut;teuer", &["B=note"])
        .await;
    node.import("Name;Bemerkung\nEins;teuer", &[]).await;
    assert_eq!(node.value("eins", "description"), "gut");
}

#[tokio::test]
async fn returning_row_of_an_ended_use_is_pointed_out() {
    let node = county().await;
    node.import("Name\nEins\nZwei", &[]).await;
    node.import("Name\nEins", &["missing:all=ended"]).await;
    let data = node.import("Name\nEins\nZwei", &[]).await;
    assert_eq!(warnings(&data), ["3 stays_ended"]);
}

#[tokio::test]
async fn chosen_status_column_can_mark_a_row_as_confidential() {
    let node = county().await;
    node.import("Name;Lage\nEins;produktiv", &["B=status"])
        .await;
    let table = node.preview("Name;Lage\nEins;vertraulich", &[]).await;
    assert!(open_questions(&table).contains(&"private:nutzung-eins"));
}

#[tokio::test]
async fn next_number_is_offered_as_a_rename_and_pointed_out() {
    let node = county().await;
    node.import("Name\nDeichbuch 5", &[]).await;
    let table = node.preview("Name\nDeichbuch 6", &[]).await;
    let question = &table.questions[0];
    assert_eq!(question.options.last().unwrap().value, "2");

    let answer = format!("{}=2", question.key);
    let data = node.import("Name\nDeichbuch 6", &[&answer]).await;
    assert_eq!(warnings(&data), ["2 number"]);
}

#[tokio::test]
async fn known_name_with_a_number_is_the_same_use() {
    let node = county().await;
    let first = "Name;Kosten p.a.\nDeichbuch 10.1;1\nAtlas 2.1;1";
    node.import(first, &["3=no"]).await;
    for version in ["11", "12", "2030"] {
        let table = format!("Name;Kosten p.a.\nDeichbuch {version};{version}\nAtlas {version};1");
        node.import(table, &[]).await;
        assert_eq!(node.uses().0, ["Deichbuch"]);
        assert_eq!(
            node.value("deichbuch", "costs.yearly"),
            format!("{version}.00")
        );
    }

    node.import("Name\nDeichbuch\nDeichbuch 365", &[]).await;
    assert_eq!(node.uses().0, ["Deichbuch", "Deichbuch 365"]);
}

#[tokio::test]
async fn typed_name_or_chosen_product_renames_the_use() {
    let table = "Name;Hersteller\nenaio 11;Optimal Systems";
    for choice in ["A2=enaio", "product:2=product/optimalsystems/enaio"] {
        let node = county().await;
        node.import("Name;Hersteller\nenaio;Optimal Systems", &[])
            .await;
        node.import(table, &["A2=enaio 11", "missing:nutzung-enaio=2"])
            .await;
        assert_eq!(node.uses().0, ["enaio 11"]);

        node.import(table, &[choice]).await;
        assert_eq!(node.uses().0, ["enaio"], "{choice}");
        node.assert_settled(table).await;
    }
}

#[tokio::test]
async fn amount_for_another_period_is_left_out() {
    let node = county().await;
    let table = "Name;Betrag;Zahlweise\nEins;100;monatlich\nZwei;100;jährlich";
    node.import(table, &["B=yearly"]).await;
    assert_eq!(node.value("eins", "costs.yearly"), "");
    assert_eq!(node.value("zwei", "costs.yearly"), "100.00");
}

#[tokio::test]
async fn lone_cell_below_an_empty_row_is_a_subheading() {
    let node = county().await;
    let table = "Name;Hersteller\nEins;A\n\nFINANZEN;\nZwei;B";
    node.import(table, &["below:all=yes"]).await;
    assert_eq!(node.uses().0, ["Eins", "Zwei"]);
}

#[tokio::test]
async fn each_list_keeps_its_own_unit() {
    let node = county().await;
    let budget = "Name;Preis\nEins;5";
    node.import(budget, &["B=yearly,thousands"]).await;

    let contracts = "Name;Preis;Amt\nZwei;700;20";
    let data = node.import(contracts, &[KEEP]).await;
    assert_eq!(warnings(&data), ["B cost_heading"]);
    assert_eq!(node.value("zwei", "costs.yearly"), "");

    node.import(contracts, &["B=yearly"]).await;
    node.import("Name;Preis\nEins;6", &[]).await;
    assert_eq!(node.value("eins", "costs.yearly"), "6000.00");
    assert_eq!(node.value("zwei", "costs.yearly"), "700.00");
}

#[tokio::test]
async fn confidential_price_goes_while_its_use_stays() {
    let node = after(&["emptied-1"]).await;
    let table = "Name;Kosten pro Jahr;Bemerkung\nDeichbuch;4800;Preis vertraulich";
    let data = node.import(table, &["private:all=keep"]).await;
    assert_eq!(warnings(&data), ["B2 secret_price"]);
    assert_eq!(node.uses().0, ["Deichbuch"]);
    assert_eq!(node.value("deichbuch", "costs"), "");
    node.assert_settled(table).await;
}

#[tokio::test]
async fn security_tool_without_a_task_starts_unticked() {
    let node = county().await;
    let table = "Name;Hersteller\nQuxol Security;Nord AG\nZwirn;Bitdefender\nEins;Nord AG";
    node.import(table, &[]).await;
    assert_eq!(node.uses().0, ["Eins"]);
}

#[tokio::test]
async fn harmless_words_untick_no_row() {
    let table = "Name;Bemerkung\n\
        Office Prof. Plus;neu\n\
        Eins;mit Kennwortverwaltung\n\
        Zwei;Kennwort: abc\n\
        Prof. Meier;neu";
    let rows = county().await.preview(table, &[]).await.rows;
    let ticks: Vec<_> = rows.iter().flat_map(|row| row.is_ticked).collect();
    assert_eq!(ticks, [true, true, false, false]);
}

#[tokio::test]
async fn next_version_of_a_confidential_product_stays_out() {
    let node = county().await;
    node.import("Name;Vertraulich\nEins;\nWachbuch 3;ja\nPlaner 2023;", &[])
        .await;
    node.import(
        "Name;Vertraulich\nEins;\nWachbuch 3;ja\nPlaner 2023;ja",
        &[],
    )
    .await;

    node.import("Name;Vertraulich\nEins;\nWachbuch 4;\nPlaner 2024;", &[])
        .await;
    assert_eq!(node.uses().0, ["Eins"]);
}

#[tokio::test]
async fn numbered_row_beside_its_namesake_is_another_product() {
    let node = county().await;
    node.import("Name;Kosten p.a.\nModul;2000", &[]).await;
    node.import("Name;Kosten p.a.\nModul 2;3000\nModul;2000", &[])
        .await;
    assert_eq!(node.uses().0, ["Modul", "Modul 2"]);
    assert_eq!(node.value("modul", "costs.yearly"), "2000.00");
}
