//! Costs and experience as shown by `show` and `compare`.

use kreisnetz_api::CompareRequest;
use kreisnetz_api::i18n::{Installation, Language};
use kreisnetz_cli::commands::{compare, show};
use kreisnetz_cli::render::screen::Screen;
use kreisnetz_testworld::entries::{adoption, evaluation, kuubu};
use kreisnetz_testworld::phrases::assert_contains;
use kreisnetz_testworld::scenarios::decision_support::{NEUSTADT, shown, with_json, world};
use kreisnetz_testworld::world::{COESFELD, UELZEN, World, at};
use serde_json::json;

use crate::output::{full_view, view};

fn screen(language: Language) -> Screen {
    Screen {
        language,
        width: 80,
        height: Some(24),
        is_terminal: true,
        color: false,
        accessible: false,
        is_utf8: true,
        installation: Installation::default(),
        now: at(9),
    }
}

#[test]
fn view_names_prices_users_and_reports() {
    let mut world = world();
    let about = world.entry_ref(UELZEN, "kuubu");
    let long = json!({ "de": format!("Zwei Kreise.{}", " Und so weiter.".repeat(100)) });
    let study = |slug| with_json(evaluation(slug, &[&about]), "limits", &long);
    world.publish(NEUSTADT, ["a", "b", "c"].map(study).into());
    let response = shown(&world, "uelzen/kuubu", false);
    for language in Language::ALL {
        let text = view(&response, &screen(language));
        assert!(
            text.lines().all(|line| line.chars().count() <= 80),
            "{text}"
        );
    }
    assert_contains(
        &view(&response, &screen(Language::German)),
        &[
            "Genutzt von Neustadt",
            "1 Kreis hat die Prüfung oder Nutzung beendet",
            "3.900 € im Jahr, 4.000 € einmalig laut Neustadt",
            "Evaluation von Neustadt",
        ],
    );
    assert_contains(
        &full_view(&response, &screen(Language::German)),
        &[
            "Grenzen: Zwei Kreise.",
            "Lörrach beendet am 01.01.2026",
            "7.200 € im Jahr; 15 Personentage",
        ],
    );
}

#[test]
fn comparison_fits_on_one_screen() {
    let request = CompareRequest {
        references: vec!["uelzen/kuubu".into(), "uelzen/hilfe".into()],
        only_diff: false,
        lang: Language::default(),
    };
    let response = world().view(9).compare(&request).unwrap();
    let mut screen = screen(Language::German);
    let text = compare::render(&response, &screen);
    assert!(text.lines().count() < 24, "{text}");
    assert_contains(&text, &["1.000–4.000 €"]);
    screen.height = None;
    assert_contains(&compare::render(&response, &screen), &["4.800 € im Jahr"]);
}

#[test]
fn diff_shows_only_changes() {
    let mut world = World::with_kuubu();
    world.publish(
        COESFELD,
        vec![adoption(
            "nutzung",
            &world.entry_ref(UELZEN, "kuubu"),
            "operation",
        )],
    );
    world.publish(UELZEN, vec![kuubu("2.2.0")]);
    let text = show::render_changes(
        &shown(&world, "uelzen/kuubu", true),
        &screen(Language::German),
    );
    assert_eq!(
        text.lines()
            .filter(|line| line.starts_with("  "))
            .collect::<Vec<_>>(),
        ["  ~ Version: 2.1.0 → 2.2.0"]
    );
}
