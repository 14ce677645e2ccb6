//! Search, show, adopters, adoptions and the signed bytes.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Language, msg};
use kreisnetz_api::{
    Admission, AdoptersRequest, AdoptionsRequest, AnswerSource, Freshness, ProviderState,
    SearchRequest, ShowRequest, UntrustedText,
};
use kreisnetz_catalog::{Leaf, merkle_root, parse_head};
use kreisnetz_entries::vocabulary::State;
use serde_json::json;

use kreisnetz_query::QueryView;
use kreisnetz_testworld::entries::{adoption, asset, kuubu, put};
use kreisnetz_testworld::world::{
    COESFELD, GIFHORN, LUECHOW, UELZEN, World, at, references, search,
};

fn show(
    catalogs: &QueryView,
    reference: &str,
) -> Result<kreisnetz_api::ApiResponse<kreisnetz_api::ShowData>, Failure> {
    catalogs.show(&ShowRequest {
        reference: reference.to_owned(),
        lang: Language::German,
        diff: false,
    })
}

fn adopters(catalogs: &QueryView, all: bool) -> kreisnetz_api::AdoptersData {
    catalogs
        .adopters(&AdoptersRequest {
            reference: "uelzen/kuubu".to_owned(),
            all,
            lang: Language::default(),
        })
        .unwrap()
        .data
}

fn in_use(catalogs: &QueryView) -> u64 {
    adopters(catalogs, false).counts.in_use
}

#[test]
fn search_finds_inflected_forms_of_a_word() {
    let world = World::with_kuubu();
    let response = search(&world.view(3), "Ehrenamt");
    assert_eq!(
        (
            references(&response),
            response.data.total,
            response.data.catalogs
        ),
        (vec!["uelzen/kuubu"], 1, 1)
    );
    let hit = &response.data.items[0];
    assert_eq!(
        (hit.rank, hit.entry.updated, hit.entry.freshness),
        (1, at(0), Freshness::Current)
    );
    assert_eq!(hit.entry.publisher.admission, Admission::Founding);
    assert_eq!(response.data.facets["topic"][0].value, "community");
    assert!(references(&search(&world.view(3), "Wohngeld")).is_empty());
}

#[test]
fn organisation_with_obsolete_ags_is_searchable() {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD]);
    let actor = json!({
        "kind": "actor", "title": { "de": "Fahrverein Wartburg" }, "summary": { "de": "Ehrenamtliche, die den Rufbus lenken." },
        "state": "active", "body": { "type": "association", "seat": "16056" },
    });
    world.publish(UELZEN, vec![put("fahrverein", &actor)]);
    assert_eq!(
        references(&search(&world.view(3), "Fahrverein")),
        ["uelzen/fahrverein"]
    );
}

#[test]
fn search_applies_filters() {
    let mut world = World::with_kuubu();
    world.publish(
        COESFELD,
        vec![asset("hilfe", "Hilfe für Nachbarn im Alltag", "1")],
    );
    let catalogs = world.view(3);
    let query = |request: SearchRequest| {
        catalogs
            .search(&request)
            .map(|response| references(&response).join(" "))
    };
    let list = |text: &str| vec![text.to_owned()];
    assert_eq!(
        query(SearchRequest {
            publisher: list("Uelzen"),
            ..Default::default()
        })
        .unwrap(),
        "uelzen/kuubu"
    );
    assert_eq!(
        query(SearchRequest {
            land: list("NW"),
            ..Default::default()
        })
        .unwrap(),
        "coesfeld/hilfe"
    );
    assert_eq!(
        query(SearchRequest {
            licence: list("permissive"),
            ..Default::default()
        })
        .unwrap(),
        ""
    );
    assert_eq!(
        query(SearchRequest {
            licence: list("copyleft"),
            limit: Some(1),
            offset: 1,
            ..Default::default()
        })
        .unwrap(),
        "uelzen/kuubu"
    );
    assert_eq!(
        query(SearchRequest {
            kind: list("service"),
            ..Default::default()
        })
        .unwrap(),
        ""
    );
    let wrong = [
        SearchRequest {
            kind: list("aset"),
            ..Default::default()
        },
        SearchRequest {
            limit: Some(1001),
            ..Default::default()
        },
        SearchRequest {
            min_adopters: Some(101),
            ..Default::default()
        },
        SearchRequest {
            q: "x".repeat(600),
            ..Default::default()
        },
    ];
    for request in wrong {
        assert_eq!(query(request).unwrap_err().code(), ErrorCode::Usage);
    }
    let response = catalogs
        .search(&SearchRequest {
            publisher: list("03360"),
            ..Default::default()
        })
        .unwrap();
    assert_eq!(response.data.filters["publisher"], json!(["uelzen"]));
}

#[test]
fn show_command_returns_entry_with_signature_metadata() {
    let world = World::with_kuubu();
    let response = show(&world.view(3), "Landkreis Uelzen/kuubu@2.1.0").unwrap();
    let data = &response.data;
    assert_eq!(
        (response.source, response.warnings.len()),
        (AnswerSource::Node, 0)
    );
    assert_eq!(data.entry.reference, "uelzen/kuubu");
    assert_eq!(
        data.entry.title.as_untrusted(),
        "kuubu: Portal für ehrenamtliche Hilfe"
    );
    assert_eq!(data.body["maintenance"]["type"], json!("community"));
    assert_eq!(data.links[0].url.as_untrusted(), "https://kuubu.example");
    let signed = &data.signed;
    assert_eq!((signed.epoch, signed.seq, signed.issued), (1, 1, at(0)));
    assert_eq!(data.entry.version, Some(UntrustedText::from("2.1.0")));
    for reference in [
        "03360/kuubu",
        "uel/kuubu",
        &format!("{}/kuubu", world.id(UELZEN)),
    ] {
        assert!(show(&world.view(3), reference).is_ok(), "{reference}");
    }
}

#[test]
fn bad_references_give_specific_errors() {
    let mut world = World::with_kuubu();
    let slug =
        |catalogs: &QueryView, reference: &str| show(catalogs, reference).unwrap_err().code();
    let catalogs = world.view(3);
    assert_eq!(slug(&catalogs, "uelzen/kubu"), ErrorCode::NotFound);
    assert_eq!(slug(&catalogs, "uelzen/kuubu@3.0"), ErrorCode::NotFound);
    assert_eq!(slug(&catalogs, "uelzen/kuubu@1"), ErrorCode::NotFound);
    assert_eq!(slug(&catalogs, "Coesfeld/kuubu"), ErrorCode::NotFound);
    assert_eq!(slug(&catalogs, "lüchow/kuubu"), ErrorCode::NotFound);
    assert_eq!(slug(&catalogs, "München/kuubu"), ErrorCode::Ambiguous);
    assert_eq!(slug(&catalogs, "neu/kuubu"), ErrorCode::Ambiguous);
    assert_eq!(slug(&catalogs, "a/b/c"), ErrorCode::Usage);
    let nearest = show(&catalogs, "uelsen/kuubu").unwrap_err();
    assert_eq!(nearest.code(), ErrorCode::NotFound);
    assert_eq!(nearest.suggestions(), ["uelzen/kuubu"]);
    let nearest = show(&catalogs, "uelsen/xyz").unwrap_err();
    assert_eq!(
        nearest.hints(),
        [msg!("hint-not_found-nearest", nearest = "uelzen")]
    );

    world.withdraw(UELZEN, "kuubu", "replaced");
    let withdrawn = show(&world.view(3), "uelzen/kuubu").unwrap_err();
    assert_eq!(withdrawn.code(), ErrorCode::Withdrawn);
    assert_eq!(
        withdrawn.message(),
        &msg!("error-withdrawn-reason", ref = "uelzen/kuubu", reason = "replaced")
    );
    assert!(references(&search(&world.view(3), "Ehrenamt")).is_empty());
}

#[test]
fn non_member_can_be_resolved_only_by_id() {
    let mut world = World::with_kuubu();
    world.publish(
        LUECHOW,
        vec![asset("eigenes", "Ehrenamt in Lüchow-Dannenberg", "1")],
    );
    let catalogs = world.view(3);
    assert_eq!(references(&search(&catalogs, "Ehrenamt")), ["uelzen/kuubu"]);
    assert_eq!(
        show(&catalogs, "luechow-dannenberg/eigenes")
            .unwrap_err()
            .code(),
        ErrorCode::NotAdmitted
    );
    let shown = show(&catalogs, &format!("{}/eigenes", world.id(LUECHOW))).unwrap();
    assert_eq!(shown.data.entry.publisher.admission, Admission::Pending);
}

#[test]
fn usage_counts_follow_the_stages() {
    let mut world = World::new(LUECHOW, &[UELZEN, COESFELD, GIFHORN]);
    world.publish(UELZEN, vec![kuubu("2.1.0")]);
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(COESFELD, vec![adoption("a", &about, "introduction")]);
    world.publish(GIFHORN, vec![adoption("b", &about, "operation")]);
    let data = adopters(&world.view(3), false);
    assert_eq!(
        (data.counts.in_use, data.counts.on_the_way, data.items.len()),
        (1, 1, 2)
    );
    assert_eq!(data.items[0].stage.value(), "operation");

    world.publish(GIFHORN, vec![adoption("b", &about, "ended")]);
    let data = adopters(&world.view(3), false);
    assert_eq!(
        (data.counts.in_use, data.counts.on_the_way),
        (0, 1),
        "ending an adoption lowers the count immediately"
    );
}

#[test]
fn own_and_invalid_usage_records_are_not_counted() {
    let mut world = World::with_kuubu();
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(UELZEN, vec![adoption("selbst", &about, "operation")]);
    world.publish(LUECHOW, vec![adoption("fremd", &about, "operation")]);
    assert_eq!(adopters(&world.view(3), true).counts, Default::default());
    let broken = put(
        "kaputt",
        &json!({ "kind": "adoption", "title": { "de": "ohne alles" }, "body": { "stage": "operation" } }),
    );
    world.publish(COESFELD, vec![broken]);
    assert_eq!(in_use(&world.view(3)), 0);
    world.publish(COESFELD, vec![adoption("nutzung", &about, "operation")]);
    assert_eq!(
        in_use(&world.view(3)),
        1,
        "the same adoption by a member counts"
    );
}

#[test]
fn finds_entry_by_county_or_reference() {
    let mut world = World::with_kuubu();
    world.publish(
        COESFELD,
        vec![asset("hilfe", "Hilfe für Nachbarn im Alltag", "1")],
    );
    for words in [
        "Portal Uelzen",
        "Hilfe Landkreis Uelzen",
        "03360",
        "uelzen/kuubu",
    ] {
        let found = search(&world.view(3), words).data;
        let first = found.items.iter().chain(&found.related).next().unwrap();
        assert_eq!(first.entry.reference, "uelzen/kuubu", "{words}");
    }
}

#[test]
fn facet_filter_accepts_only_known_values_or_labels() {
    let mut world = World::with_kuubu();
    world.publish(
        COESFELD,
        vec![asset("hilfe", "Hilfe für Nachbarn im Alltag", "1")],
    );
    let catalogs = world.view(3);
    let query = |facets: &[&str]| {
        let facet = facets.iter().map(|text| (*text).to_owned()).collect();
        catalogs
            .search(&SearchRequest {
                facet,
                ..Default::default()
            })
            .map(|response| references(&response).join(" "))
    };
    let both = "coesfeld/hilfe uelzen/kuubu";
    assert_eq!(query(&["topic=mobility,community"]).unwrap(), both);
    assert_eq!(query(&["land=NI"]).unwrap(), "uelzen/kuubu");
    assert_eq!(
        query(&["land=NI", "land=Nordrhein-Westfalen"]).unwrap(),
        both
    );
    assert_eq!(
        query(&[
            "kind=Lösung",
            "topic=Gemeinschaft und Ehrenamt",
            "publisher=Kreis Coesfeld"
        ])
        .unwrap(),
        "coesfeld/hilfe"
    );
    assert_eq!(
        (
            query(&["licence=copyleft"]).unwrap().as_str(),
            query(&["licence-family=copyleft"]).unwrap().as_str()
        ),
        (both, both)
    );
    let wrong = query(&["topic=mobilty"]).unwrap_err();
    assert_eq!(wrong.code(), ErrorCode::Usage);
    assert_eq!(
        wrong.hints(),
        [msg!("hint-usage-nearest", nearest = "mobility")]
    );
    for wrong in [
        "land=XX",
        "topic=",
        "nothing=1",
        "licence=no licence",
        "publisher=nowhere",
    ] {
        assert!(query(&[wrong]).is_err(), "{wrong}");
    }
    let typed = SearchRequest {
        kind: vec!["Lösung".into()],
        topic: vec!["Kinder".into(), " Jugend und Familie".into()],
        ..Default::default()
    };
    let response = catalogs.search(&typed).unwrap();
    assert_eq!(
        response.data.filters["kind"],
        json!(["asset"]),
        "JSON uses canonical values"
    );
    assert_eq!(response.data.total, 0);
}

#[test]
fn search_names_its_spelling_corrections() {
    let data = search(&World::with_kuubu().view(3), "Fähigketen").data;
    assert_eq!(
        (data.total, data.corrections),
        (1, vec!["Fähigkeiten".into()])
    );
}

#[test]
fn filters_search_results_by_who_uses_them() {
    let mut world = World::with_kuubu();
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(COESFELD, vec![adoption("nutzung", &about, "operation")]);
    let catalogs = world.view(3);
    let used = SearchRequest {
        adopted_by: Some("05558".to_owned()),
        min_adopters: Some(1),
        ..Default::default()
    };
    let response = catalogs.search(&used).unwrap();
    assert_eq!(references(&response), ["uelzen/kuubu"]);
    assert_eq!(response.data.items[0].entry.adopters.in_use, 1);
    assert!(!response.data.facets.contains_key("adopted_by"));
    let more = SearchRequest {
        min_adopters: Some(2),
        ..Default::default()
    };
    assert_eq!(catalogs.search(&more).unwrap().data.total, 0);
    let counts = &catalogs
        .search(&SearchRequest::default())
        .unwrap()
        .data
        .facets["min_adopters"];
    assert_eq!(
        counts
            .iter()
            .map(|of| (of.value.as_str(), of.count))
            .collect::<Vec<_>>(),
        [("1", 1)],
        "the facet count matches the filter"
    );
}

#[test]
fn discontinued_reuse_is_hidden_by_default() {
    let mut world = World::with_kuubu();
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(COESFELD, vec![adoption("a", &about, "ended")]);
    let catalogs = world.view(3);
    assert_eq!(
        (
            adopters(&catalogs, false).items.len(),
            adopters(&catalogs, true).items.len()
        ),
        (0, 1)
    );
    assert_eq!(adopters(&catalogs, false).counts.ended, 1);
    let filter = |q: SearchRequest| references(&catalogs.search(&q).unwrap()).join(" ");
    assert_eq!(
        filter(SearchRequest {
            adopted_by: Some("coesfeld".to_owned()),
            ..Default::default()
        }),
        ""
    );
}

#[test]
fn lists_details_of_reused_entries() {
    let mut world = World::with_kuubu();
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(COESFELD, vec![adoption("nutzung", &about, "operation")]);
    let list = |world: &World, newer| {
        let request = AdoptionsRequest {
            newer,
            ..Default::default()
        };
        world.view(3).adoptions(&request).unwrap().data.items
    };
    let item = &list(&world, false)[0];
    assert_eq!(
        (item.reference.as_str(), item.adoption_ref.as_str()),
        ("uelzen/kuubu", "coesfeld/nutzung")
    );
    assert_eq!(
        (item.costs.year_cents, item.costs.once_cents),
        (Some(390_000), None)
    );
    assert!(!item.newer);
    assert_eq!(
        item.provider_state,
        Some(ProviderState::Published(State::Operation))
    );
    assert!(list(&world, true).is_empty());

    world.publish(UELZEN, vec![kuubu("2.2.0")]);
    let item = &list(&world, true)[0];
    assert_eq!(
        (item.newer, item.latest_version.clone()),
        (true, Some("2.2.0".into()))
    );

    world.recall(UELZEN, "kuubu");
    assert_eq!(
        list(&world, false)[0].provider_state,
        Some(ProviderState::Recalled)
    );
    let stage = AdoptionsRequest {
        stage: Some("fertig".to_owned()),
        ..Default::default()
    };
    assert_eq!(
        world.view(3).adoptions(&stage).unwrap_err().code(),
        ErrorCode::Usage
    );
}

#[test]
fn entries_of_inactive_publishers_are_marked_in_search_results() {
    let world = World::with_kuubu();
    let first = |days| search(&world.view(days), "Ehrenamt").data.items.remove(0);
    let (before, after) = (first(30), first(31));
    assert_eq!(before.entry.silent_since, None);
    assert_eq!(after.entry.silent_since, Some(at(0)));
    assert!(after.score < before.score * 0.9);
    assert_eq!(first(3_650).entry.freshness, Freshness::Silent);
}

#[test]
fn warns_that_node_may_be_offline() {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD, LUECHOW]);
    world.publish(UELZEN, vec![kreisnetz_testworld::entries::kuubu("2.1.0")]);
    let warns = |world: &World| {
        let warnings = search(&world.view(40), "Ehrenamt").warnings;
        warnings
            .iter()
            .any(|warning| warning.slug == "out_of_touch")
    };
    assert!(warns(&world));
    let recently = kreisnetz_testworld::world::START.plus(38 * kreisnetz_testworld::world::DAY);
    world.publish_at(LUECHOW, Vec::new(), recently);
    assert!(!warns(&world));
}

#[test]
fn entries_unchanged_for_a_long_time_are_flagged() {
    let mut world = World::with_kuubu();
    let recently = kreisnetz_testworld::world::START.plus(399 * kreisnetz_testworld::world::DAY);
    world.publish_at(UELZEN, Vec::new(), recently);
    let entry = search(&world.view(400), "Ehrenamt")
        .data
        .items
        .remove(0)
        .entry;
    assert_eq!(
        (entry.freshness, entry.updated),
        (Freshness::Unchanged, at(0))
    );
}

#[test]
fn errors_are_localised() {
    let mut world = World::with_kuubu();
    let q = (0..17)
        .map(|number| format!("wort{number}"))
        .collect::<Vec<_>>()
        .join(" ");
    let refused = world
        .view(3)
        .search(&SearchRequest {
            q,
            ..Default::default()
        })
        .unwrap_err();
    assert_eq!(
        Language::German.say(refused.message()),
        "Die Anfrage hat 17 Wörter; gesucht wird mit höchstens 16"
    );
    world.withdraw(UELZEN, "kuubu", "replaced");
    let withdrawn = show(&world.view(3), "uelzen/kuubu").unwrap_err();
    assert_eq!(
        Language::German.say(withdrawn.message()),
        "uelzen/kuubu wurde vom Herausgeber zurückgezogen: ersetzt"
    );
    assert_eq!(
        withdrawn.message(),
        &msg!("error-withdrawn-reason", ref = "uelzen/kuubu", reason = "replaced"),
        "the arguments are not localised"
    );
}

#[test]
fn invalid_entry_can_be_shown_but_is_not_searchable() {
    let mut world = World::with_kuubu();
    let broken = put(
        "halb",
        &json!({ "kind": "asset", "title": { "de": "Ehrenamt ohne Beschreibung" }, "body": { "version": "1" } }),
    );
    let later = put(
        "plan",
        &json!({ "kind": "something-new", "title": { "de": "Ehrenamt mit Plan" } }),
    );
    world.publish(UELZEN, vec![broken, later]);
    let catalogs = world.view(3);
    let found = search(&catalogs, "Ehrenamt");
    let mut found = references(&found);
    found.sort_unstable();
    assert_eq!(found, ["uelzen/kuubu", "uelzen/plan"]);
    let slugs = |reference: &str| {
        show(&catalogs, reference)
            .unwrap()
            .warnings
            .iter()
            .map(|warning| warning.slug.clone())
            .collect::<Vec<_>>()
    };
    assert!(
        slugs("uelzen/halb")
            .iter()
            .any(|slug| slug == "entry_broken")
    );
    let german: Vec<_> = show(&catalogs, "uelzen/halb")
        .unwrap()
        .warnings
        .iter()
        .map(|warning| Language::German.say(&warning.message))
        .collect();
    let summary =
        "uelzen/halb verletzt eine Regel für Einträge dieser Art, type: Diese Pflichtangabe fehlt";
    assert!(german.iter().any(|text| text == summary), "{german:?}");
    assert_eq!(slugs("uelzen/plan"), ["unknown_kind"]);
}

#[test]
fn merkle_root_can_be_recomputed_from_leaves() {
    let mut world = World::with_kuubu();
    world.withdraw(UELZEN, "kuubu", "mistake");
    world.publish(UELZEN, vec![asset("anderes", "Ein anderer Baustein", "1")]);
    let catalogs = world.view(3);
    let head = parse_head(&catalogs.head_bytes("uelzen").unwrap()).unwrap();
    let leaves: Vec<Leaf> =
        kreisnetz_cbor::decode(&catalogs.leaves_cbor("uelzen").unwrap(), 4096).unwrap();
    assert_eq!(
        merkle_root(leaves.iter().map(Leaf::encode)),
        head.claims().root
    );
    let inception = catalogs.inception_bytes("uelzen");
    let identity =
        kreisnetz_identity::Identity::verify(&inception.unwrap(), world.charter.network());
    assert_eq!(identity.unwrap().publisher(), world.id(UELZEN));
    let entry = leaves.iter().find_map(Leaf::entry).unwrap().0;
    assert_eq!(
        kreisnetz_identity::Digest::of(&catalogs.entry_bytes(&entry).unwrap()),
        entry
    );
    assert_eq!(
        catalogs.head_bytes("coesfeld").unwrap_err().code(),
        ErrorCode::NotFound,
        "it has published nothing"
    );
}

#[test]
fn members_are_listed_before_non_members() {
    let mut world = World::with_kuubu();
    world.publish(LUECHOW, vec![kuubu("1")]);
    let publishers = world.view(0).publishers();
    let slugs: Vec<_> = publishers
        .iter()
        .map(|publisher| publisher.slug.as_str())
        .collect();
    assert_eq!(slugs, ["coesfeld", "uelzen", "luechow-dannenberg"]);
    assert_eq!(
        publishers[1].name.as_untrusted(),
        "Uelzen",
        "the name is that of the official list"
    );
}
