//! Tests for the output of `adoptions`.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{AdoptionItem, AdoptionsData, ApiResponse, ProviderState};
use kreisnetz_entries::vocabulary::{Stage, State};

use super::{county, screen, wrap_response};
use crate::commands::adoptions;
use crate::render::screen::Screen;

fn adoption(reference: &str, state: ProviderState) -> AdoptionItem {
    AdoptionItem {
        title: reference.into(),
        maker: None,
        tasks: Vec::new(),
        operating_model: None,
        notices: Vec::new(),
        reference: reference.parse().unwrap(),
        adoption_ref: "luechow-dannenberg/nachnutzung".parse().unwrap(),
        publisher: county("uelzen", "Uelzen", "03360"),
        is_document: false,
        stage: Stage::Operation,
        since: None,
        version: Some("2.1.0".into()),
        latest_version: None,
        newer: false,
        note: None,
        product: None,
        provider: None,
        costs: Default::default(),
        effort_days: None,
        held_bytes: 0,
        total_bytes: 0,
        silent_since: None,
        provider_state: Some(state),
    }
}

fn listed(response: &ApiResponse<AdoptionsData>, screen: &Screen) -> String {
    adoptions::render(&response.data, screen).text
}

#[test]
fn marks_the_version_in_use_as_recalled() {
    let mut item = adoption("uelzen/kuubu", ProviderState::Recalled);
    item.latest_version = Some("2.2.0".into());
    item.newer = true;
    let data = wrap_response(AdoptionsData {
        items: vec![item],
        through_services: Vec::new(),
    });
    let text = listed(&data, &screen(Language::German));
    assert!(text.contains("2.1.0 (zurückgerufen) → 2.2.0"), "{text}");
}

#[test]
fn list_shows_status_of_withdrawn_entries() {
    let items = vec![
        adoption("uelzen/kuubu", ProviderState::Recalled),
        adoption("uelzen/bus", ProviderState::Withdrawn),
        adoption("uelzen/wiki", ProviderState::Published(State::Operation)),
    ];
    let data = wrap_response(AdoptionsData {
        items,
        through_services: Vec::new(),
    });
    let text = listed(&data, &screen(Language::German));
    let row = |reference: &str| {
        text.lines()
            .rfind(|line| line.contains(reference))
            .unwrap()
            .to_owned()
    };
    assert!(
        row("uelzen/kuubu").ends_with("2.1.0 (zurückgerufen)"),
        "{text}"
    );
    assert!(
        row("uelzen/bus").ends_with("2.1.0 (zurückgezogen)"),
        "{text}"
    );
    assert!(row("uelzen/wiki").ends_with("2.1.0"), "{text}");
    assert_eq!(
        listed(
            &data,
            &Screen {
                is_terminal: false,
                ..screen(Language::German)
            },
        ),
        "uelzen/kuubu\toperation\t\t2.1.0\trecalled\n\
         uelzen/bus\toperation\t\t2.1.0\twithdrawn\n\
         uelzen/wiki\toperation\t\t2.1.0\toperation\n"
    );
}

#[test]
fn blocked_entries_and_inactive_publishers_are_marked() {
    let silent = AdoptionItem {
        silent_since: Some(super::moment("2026-01-01T12:00:00Z")),
        ..adoption("uelzen/bus", ProviderState::Published(State::Operation))
    };
    let items = vec![adoption("uelzen/kuubu", ProviderState::Blocked), silent];
    let text = listed(
        &wrap_response(AdoptionsData {
            items,
            through_services: Vec::new(),
        }),
        &screen(Language::German),
    );
    assert!(
        text.contains("2.1.0 (gesperrt)") && text.contains("2.1.0 (Herausgeber inaktiv)"),
        "{text}"
    );
}

#[test]
fn document_is_listed_as_reused() {
    let mut item = adoption("uelzen/satzung", ProviderState::Published(State::Operation));
    item.is_document = true;
    let data = wrap_response(AdoptionsData {
        items: vec![item],
        through_services: Vec::new(),
    });
    let text = listed(&data, &screen(Language::German));
    assert!(text.contains("nachgenutzt"), "{text}");
    assert!(!text.contains("Betrieb"), "{text}");
}
