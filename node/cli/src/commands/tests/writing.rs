use insta::assert_snapshot;
use kreisnetz_api::i18n::{Language, SuggestedCommand, msg};
use kreisnetz_api::{
    AdoptData, ApiResponse, Change, File, Operation, Problem, ProblemLevel, PublishData,
};
use kreisnetz_entries::vocabulary::Stage;

use super::{county, screen, wrap_response};
use crate::commands::adopt;
use crate::render::screen::Screen;
use crate::signing;

fn plan() -> ApiResponse<PublishData> {
    let version = |name: Option<&str>| {
        name.map(|name| ("version".to_owned(), name.into()))
            .into_iter()
            .collect()
    };
    let change = |op, slug: &str, kind: &str, before: Option<&str>, after: &str, bytes| Change {
        adopts_document: false,
        op,
        reference: format!("uelzen/{slug}").parse().unwrap(),
        kind: kind.into(),
        fields: kreisnetz_api::Difference::between(&version(before), &version(Some(after))),
        bytes,
        digest: None,
        reason: None,
        files: Vec::new(),
        licence: Some("EUPL-1.2".into()),
        version: Some(after.into()),
        files_held_by: None,
        subtype: None,
    };

    let message = msg!(
        "problem-unknown_value_nearest",
        actual = "EUPL",
        nearest = "EUPL-1.2"
    );
    let problem = Problem::new(ProblemLevel::Warning, "drafts/kuubu.toml", message);

    wrap_response(PublishData {
        is_alone: false,
        profile_contact: None,
        contact_details: Vec::new(),
        offers: Vec::new(),
        doubtful: Vec::new(),
        leftovers: None,
        dry_run: true,
        publisher: county("uelzen", "Uelzen", "03360"),
        epoch: 1,
        seq_before: 21,
        seq_after: 22,
        head: None,
        root: "0".repeat(64),
        count: 5,
        changes: vec![
            change(
                Operation::Add,
                "ehrenamtskarte",
                "service",
                None,
                "1.0.0",
                5_940,
            ),
            change(
                Operation::Change,
                "kuubu",
                "asset",
                Some("2.4.0"),
                "2.5.0",
                148_000_000,
            ),
        ],
        problems: vec![problem.at(Some(14), None).with_key("licence")],
        held_by: Vec::new(),
        undo: None,
        shown: String::new(),
    })
}

fn adoption() -> ApiResponse<AdoptData> {
    let file = File {
        executable: false,
        link: None,
        path: "kuubu.tar".into(),
        size_bytes: 1,
        sha256: String::new(),
        blake3: String::new(),
        held_bytes: 1,
    };
    wrap_response(AdoptData {
        out_of_touch: false,
        update: None,
        earlier: Vec::new(),
        publication: PublishData {
            dry_run: false,
            head: Some("2".repeat(64)),
            changes: plan().data.changes[..1].to_vec(),
            problems: Vec::new(),
            undo: Some(SuggestedCommand::new(["undo"])),
            ..plan().data
        },
        product: None,
        reference: "uelzen/kuubu".parse().unwrap(),
        release: kreisnetz_api::ReleaseLabel {
            version: Some("2.4.0".into()),
            ..Default::default()
        },
        offered: None,
        manifest: Some("1".repeat(64)),
        stage: Stage::Introduction,
        is_document: false,
        adoption_ref: "luechow-dannenberg/nachnutzung-kuubu".parse().unwrap(),

        files: vec![file],
        total_bytes: 148_000_000,
        fetched_bytes: 0,
        resumed_bytes: 0,
        holders: Vec::new(),
        to: None,
        licence: Some("EUPL-1.2".into()),
        needs: None,
    })
}

#[test]
fn renders_dry_run_of_the_publish_command() {
    assert_snapshot!(signing::render(
        &plan().data,
        plan().data.dry_run,
        None,
        &screen(Language::English)
    ));
    assert_snapshot!(signing::render(
        &plan().data,
        plan().data.dry_run,
        None,
        &screen(Language::German)
    ));
}

#[test]
fn renders_the_result_of_publishing() {
    let mut done = plan();
    done.data.dry_run = false;
    done.data.changes.truncate(1);
    done.data.problems.clear();
    done.data.held_by = vec![
        county("coesfeld", "Coesfeld", "05558"),
        county("loerrach", "Lörrach", "08336"),
    ];
    done.data.undo = Some(SuggestedCommand::new(["undo"]));
    assert_snapshot!(signing::render(
        &done.data,
        done.data.dry_run,
        None,
        &screen(Language::English)
    ));
    done.data.held_by.clear();
    let text = signing::render(
        &done.data,
        done.data.dry_run,
        None,
        &screen(Language::English),
    );
    assert!(text.contains("No other node is known to hold"), "{text}");
    done.data.changes.clear();
    assert_eq!(
        signing::render(
            &done.data,
            done.data.dry_run,
            None,
            &screen(Language::German)
        ),
        "Nichts zu veröffentlichen; der Katalog von Uelzen bleibt unverändert.\n"
    );
}

#[test]
fn warns_if_files_have_no_replicas() {
    let mut done = plan();
    done.data.dry_run = false;
    done.data.changes.remove(0);
    done.data.problems.clear();
    done.data.held_by = vec![county("coesfeld", "Coesfeld", "05558")];
    done.data.changes[0].files_held_by = Some(0);
    assert_snapshot!(signing::render(
        &done.data,
        done.data.dry_run,
        None,
        &screen(Language::English)
    ));
    done.data.changes[0].files_held_by = Some(5);
    let text = signing::render(
        &done.data,
        done.data.dry_run,
        None,
        &screen(Language::German),
    );
    assert!(
        text.contains("\n✓ Die Dateien von kuubu haben auch 5 andere Knoten.\n"),
        "{text}"
    );
}

#[test]
fn renders_adopt_command_output_in_both_languages() {
    assert_snapshot!(adopt::render(
        &adoption().data,
        None,
        false,
        &screen(Language::English)
    ));
    assert_snapshot!(adopt::render(
        &adoption().data,
        None,
        false,
        &screen(Language::German)
    ));
}

#[test]
fn renders_dry_run_of_the_adopt_command() {
    let mut plan = adoption();
    plan.data.publication.head = None;
    plan.data.publication.dry_run = true;
    plan.data.fetched_bytes = 120_000_000;
    plan.data.holders = vec![
        county("coesfeld", "Coesfeld", "05558"),
        county("loerrach", "Lörrach", "08336"),
    ];
    let screen = Screen {
        is_terminal: false,
        ..screen(Language::German)
    };
    assert_snapshot!(adopt::render(&plan.data, None, true, &screen));
    plan.data.fetched_bytes = 0;
    assert!(
        adopt::render(&plan.data, None, true, &screen)
            .contains("\n1 Datei, 148 MB: bereits vorhanden.\n")
    );
}

#[test]
fn adopted_document_is_reused_rather_than_in_operation() {
    let mut data = adoption().data;
    data.publication.dry_run = true;
    let change = &mut data.publication.changes[0];
    change.kind = "adoption".into();
    change.fields = vec![kreisnetz_api::Difference {
        field: "stage".into(),
        before: None,
        after: Some(Stage::Operation.value().into()),
    }];

    for (is_document, stage) in [(false, ": in operation\n"), (true, ": reused\n")] {
        data.publication.changes[0].adopts_document = is_document;
        let text = adopt::render(&data, None, true, &screen(Language::English));
        assert!(text.contains(stage), "{text}");
    }
}

#[test]
fn preview_lists_contact_details() {
    let mut data = plan().data;
    data.contact_details = vec!["0581/820000".into(), "meier@uelzen.example".into()];
    let text = signing::render(&data, true, None, &screen(Language::English));
    for part in ["person:", "0581/820000", "meier@uelzen.example"] {
        assert!(text.contains(part), "{text}");
    }
}
