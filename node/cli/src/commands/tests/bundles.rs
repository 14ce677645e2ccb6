use insta::assert_snapshot;
use kreisnetz_api::i18n::{Language, msg};
use kreisnetz_api::{
    BundleIntegrity, ExportData, ImportCounts, ImportData, RejectedCatalog, SkippedPublisher,
    StoredCatalog,
};

use super::{county, screen, wrap_response};
use crate::commands::export::bundle;
use crate::commands::import;

fn imported() -> ImportData {
    let refused = |publisher, reason: &str, message| RejectedCatalog {
        publisher,
        id: Some("7f".repeat(32)),
        reason: reason.to_owned(),
        message,
    };
    ImportData {
        catalogs: ImportCounts {
            stored: 7,
            held: 2,
            refused: 2,
        },
        records: 1_284,
        refused: vec![
            refused(
                Some(county("coesfeld", "Coesfeld", "05558")),
                "hash_mismatch",
                msg!("refused-hash_mismatch"),
            ),
            refused(None, "bad_identity", msg!("refused-bad_identity")),
        ],
        stored: vec![StoredCatalog {
            publisher: county("uelzen", "Uelzen", "03360"),
            seq: 21,
        }],
        end: BundleIntegrity::CutOff,
        ..ImportData::default()
    }
}

#[test]
fn import_output_includes_the_reason_for_each_rejection() {
    let text = import::render(&wrap_response(imported()), &screen(Language::English));
    assert_snapshot!(text);
    let german = import::render(
        &wrap_response(ImportData {
            check: true,
            refused: Vec::new(),
            end: BundleIntegrity::Whole,
            ..imported()
        }),
        &screen(Language::German),
    );
    assert_snapshot!(german);
}

#[test]
fn export_output_includes_totals_and_skipped_publishers() {
    let data = ExportData {
        dry_run: false,
        file: "kreise.bundle".into(),
        bytes: 48_944_203,
        catalogs: 400,
        records: 40_000,
        sha256: "ab".repeat(32),
        skipped: vec![SkippedPublisher {
            publisher: "loerrach".into(),
            reason: "no_catalog".into(),
        }],
    };
    assert_snapshot!(bundle::render(
        &wrap_response(data.clone()),
        &screen(Language::English)
    ));
    let german = bundle::render(
        &wrap_response(ExportData {
            skipped: Vec::new(),
            catalogs: 1,
            ..data
        }),
        &screen(Language::German),
    );
    assert!(
        german.starts_with("✓ kreise.bundle: 1 Katalog, 49 MB\n"),
        "{german}"
    );
}
