use std::collections::BTreeMap;

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{
    AdoptData, Answer, Change, DraftData, File, Operation, Problem, ProblemLevel, PublishData,
};

use super::{answer, county, same, screen};
use crate::render::screen::Screen;
use crate::render::{adopt, draft, publish};

fn plan() -> Answer<PublishData> {
    let change = |op, slug: &str, kind: &str, before: Option<&str>, after: &str, bytes| Change {
        op,
        reference: format!("uelzen/{slug}"),
        kind: kind.into(),
        version_before: before.map(Into::into),
        version_after: Some(after.into()),
        bytes,
        digest: None,
        files: Vec::new(),
        files_held_by: None,
    };
    let args = BTreeMap::from([
        ("actual".to_owned(), "EUPL".to_owned()),
        ("nearest".to_owned(), "EUPL-1.2".to_owned()),
    ]);
    let problem = Problem::new(
        ProblemLevel::Warning,
        "drafts/kuubu.toml",
        "unknown_value_nearest",
        args,
    );
    answer(PublishData {
        lapsing: Vec::new(),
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
        problems: vec![problem.at(Some(14), None).in_key("licence")],
        held_by: Vec::new(),
        undo: None,
        shown: String::new(),
    })
}

fn adoption() -> Answer<AdoptData> {
    let file = File {
        path: "kuubu.tar".into(),
        size_bytes: 1,
        sha256: String::new(),
        blake3: String::new(),
        held_bytes: 1,
    };
    answer(AdoptData {
        reference: "uelzen/kuubu".into(),
        version: Some("2.4.0".into()),
        offered: None,
        digest: "1".repeat(64),
        entry: "3".repeat(64),
        stage: "rollout".into(),
        adoption_ref: "luechow-dannenberg/nachnutzung-kuubu".into(),
        epoch: 1,
        seq: 18,
        head: Some("2".repeat(64)),
        files: vec![file],
        total_bytes: 148_000_000,
        fetched_bytes: 0,
        resumed_bytes: 0,
        holders: Vec::new(),
        to: None,
        licence: Some("EUPL-1.2".into()),
        needs: None,
        undo: Some("kreisnetz withdraw nachnutzung-kuubu --reason mistake".into()),
    })
}

#[test]
fn renders_publish_dry_run() {
    same(
        &publish::text(&plan(), &screen(Language::English)),
        "\
Would publish the catalog of Uelzen, seq 22 (now 21):
  + ehrenamtskarte  service  1.0.0          6 kB
  ~ kuubu           asset    2.4.0 → 2.5.0  148 MB
  ! drafts/kuubu.toml:14: licence: \"EUPL\" is not allowed; did you mean
    \"EUPL-1.2\"?
Nothing was written. To publish: kreisnetz publish ehrenamtskarte kuubu --expect 1.21
",
    );
    same(
        &publish::text(&plan(), &screen(Language::German)),
        "\
Vorschau: Katalog von Uelzen, Nr. 22 (bisher 21):
  + ehrenamtskarte  Dienst    1.0.0          6 kB
  ~ kuubu           Baustein  2.4.0 → 2.5.0  148 MB
  ! drafts/kuubu.toml:14: licence: „EUPL“ ist nicht erlaubt; meinten Sie
    „EUPL-1.2“?
Es wurde nichts gespeichert. Weiter: kreisnetz veröffentlichen ehrenamtskarte kuubu --expect 1.21
",
    );
}

#[test]
fn publish_shows_holders_and_undo() {
    let mut done = plan();
    done.data.dry_run = false;
    done.data.changes.truncate(1);
    done.data.problems.clear();
    done.data.held_by = vec![
        county("coesfeld", "Coesfeld", "05558"),
        county("loerrach", "Lörrach", "08336"),
    ];
    done.data.undo = Some("kreisnetz withdraw ehrenamtskarte --reason mistake".into());
    same(
        &publish::text(&done, &screen(Language::English)),
        "\
✓ Published the catalog of Uelzen, seq 22 (before 21):
  + ehrenamtskarte  service  1.0.0  6 kB
✓ Held by 2 other nodes: coesfeld, loerrach
Undo: kreisnetz withdraw ehrenamtskarte --reason mistake
",
    );
    done.data.held_by.clear();
    let text = publish::text(&done, &screen(Language::English));
    assert!(text.contains("No other node is known to hold"), "{text}");
    done.data.changes.clear();
    same(
        &publish::text(&done, &screen(Language::German)),
        "Nichts zu veröffentlichen; der Katalog von Uelzen bleibt bei Nr. 21.\n",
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
    same(
        &publish::text(&done, &screen(Language::English)),
        "\
✓ Published the catalog of Uelzen, seq 22 (before 21):
  ~ kuubu  asset  2.4.0 → 2.5.0  148 MB
✓ Held by 1 other node: coesfeld
Only this node has the files of kuubu so far. Leave it running until others have
fetched them. → kreisnetz show uelzen/kuubu
",
    );
    done.data.changes[0].files_held_by = Some(5);
    let text = publish::text(&done, &screen(Language::German));
    assert!(
        text.contains(
            "\nDie Dateien von kuubu haben auch 5 andere Knoten. → kreisnetz zeige uelzen/kuubu\n"
        ),
        "{text}"
    );
}

#[test]
fn withdrawal_plan_suggests_withdraw() {
    let mut plan = plan();
    plan.data.problems.clear();
    plan.data.changes.truncate(1);
    plan.data.changes[0].op = Operation::Withdraw;
    let text = publish::text(&plan, &screen(Language::English));
    assert!(
        text.contains("  - ehrenamtskarte  service  1.0.0\n"),
        "{text}"
    );
    assert!(
        text.contains(
            "To withdraw: kreisnetz withdraw ehrenamtskarte --reason CODE --expect 1.21\n"
        ),
        "{text}"
    );
}

#[test]
fn renders_adoption_in_both_languages() {
    same(
        &adopt::text(&adoption(), &screen(Language::English)),
        "\
✓ 1 file, 148 MB verified; this node now holds them for others
✓ Adoption signed, catalog seq 18; all of it is public, also costs, effort and
  note
Undo: kreisnetz withdraw nachnutzung-kuubu --reason mistake
Next: kreisnetz adoptions
",
    );
    same(
        &adopt::text(&adoption(), &screen(Language::German)),
        "\
✓ 1 Datei, 148 MB geprüft; dieser Knoten hält sie nun auch bereit
✓ Nachnutzung signiert, Nr. 18; alle Angaben sind öffentlich, auch Kosten,
  Aufwand und Bemerkung
Rückgängig: kreisnetz zurückziehen nachnutzung-kuubu --reason mistake
Weiter: kreisnetz nachnutzungen
",
    );
}

#[test]
fn renders_adoption_dry_run() {
    let mut plan = adoption();
    plan.data.head = None;
    plan.data.fetched_bytes = 120_000_000;
    plan.data.holders = vec![
        county("coesfeld", "Coesfeld", "05558"),
        county("loerrach", "Lörrach", "08336"),
    ];
    let screen = Screen {
        is_terminal: false,
        ..screen(Language::German)
    };
    same(
        &adopt::text(&plan, &screen),
        "\
Vorschau: Nachnutzung von uelzen/kuubu 2.4.0, Stufe „Einführung“, Katalog Nr. 18.
1 Datei, 148 MB: 120 MB noch zu laden von coesfeld, loerrach
  Lizenz      EUPL-1.2
  Öffentlich  Kreis, Version, Stufe, Betriebsmodell, Kosten, Aufwand und Bemerkung, als luechow-dannenberg/nachnutzung-kuubu
  Rückgängig  kreisnetz withdraw nachnutzung-kuubu --reason mistake
Es wurde nichts gespeichert. Zum Ausführen lassen Sie --dry-run weg.
",
    );
    plan.data.fetched_bytes = 0;
    assert!(adopt::text(&plan, &screen).contains("\n1 Datei, 148 MB: bereits vorhanden.\n"));
}

#[test]
fn draft_dry_run_renders_differently() {
    let made = answer(DraftData {
        slug: "kuubu".into(),
        kind: "asset".into(),
        path: "drafts/kuubu.toml".into(),
        origin: None,
        files: Vec::new(),
        open: vec!["title".into(), "licence".into()],
        changes: None,
        kept: Vec::new(),
        problems: Vec::new(),
    });
    same(
        &draft::plan(&made, &screen(Language::English)),
        "\
Would make a draft (asset): drafts/kuubu.toml
  Open      title, licence
Nothing was written. To do it, run the command without --dry-run.
",
    );
    same(
        &draft::text(&made, &screen(Language::German)),
        "\
✓ Entwurf angelegt (Baustein): drafts/kuubu.toml
  Noch auszufüllen  title, licence
Zum Verwerfen oder vor einem neuen Versuch: rm drafts/kuubu.toml
Weiter: drafts/kuubu.toml bearbeiten, dann kreisnetz entwurf prüfen
",
    );
}
