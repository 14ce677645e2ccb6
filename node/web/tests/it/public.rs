//! The public page of a county in the demo network, with a hostile member.

use kreisnetz_api::SearchRequest;
use kreisnetz_api::failure::ErrorCode;
use kreisnetz_query::page_source::PageSource;
use kreisnetz_web::{PublicSettings, Request, Settings};

use super::attack::{Attack, MARKUP};
use super::hostile::{self, LOERRACH};
use super::html::Element;
use kreisnetz_query::PublicViews;
use kreisnetz_testworld::demo;

#[test]
fn public_pages_use_neutral_wording() {
    let mut world = demo::world();
    hostile::publish(&mut world, LOERRACH, Attack::Markup);
    let view = PublicViews::default().of(world.view(0)).unwrap();
    let settings = Settings {
        public: Some(PublicSettings::default()),
        ..Settings::default()
    };
    let get = |address: &str| {
        let (path, query) = address.split_once('?').unwrap_or((address, ""));
        let request = Request {
            path: path.to_owned(),
            query: query.to_owned(),
            accept_language: "en".to_owned(),
            origin: None,
        };
        let response = kreisnetz_web::respond_in_public(&view, &settings, &request).unwrap();
        assert_eq!(response.status, 200, "{address}");
        let page = Element::parse(str::from_utf8(&response.body).unwrap());
        assert!(page.all("script").is_empty(), "{address}");
        page
    };
    let entry = get("/entries/loerrach/evil-asset");
    let metas = entry.all("meta");
    assert!(
        metas
            .iter()
            .any(|meta| meta.attribute("content") == Some(MARKUP))
    );
    for address in [
        "/",
        "/entries?q=ehrenamt",
        "/entries/uelzen/heidehelfer",
        "/publishers/uelzen",
        "/publishers/luechow-dannenberg",
        "/map?ref=uelzen/heidehelfer",
        "/compare?ref=uelzen/heidehelfer&ref=loerrach/evil-asset",
    ] {
        let page = get(address);
        assert!(page.all(".ours").is_empty(), "{address}");
        let text = page.text.replace(|c: char| !c.is_alphabetic(), " ");
        for phrase in [" ours", " our county", " us ", "Distance"] {
            let found: Option<String> = text
                .find(phrase)
                .map(|at| text[at..].chars().take(80).collect());
            assert_eq!(found, None, "{address}");
        }
    }
}

#[test]
fn public_view_hides_internal_entry_kinds() {
    let world = demo::world();
    let view = PublicViews::default().of(world.view(0)).unwrap();
    let mut request = SearchRequest::default();
    let facets = view.search(&request).unwrap().data.facets;
    assert!(
        facets["kind"]
            .iter()
            .all(|kind| kind.value != "node" && kind.value != "vouch")
    );

    // Past the last page, no hit reveals the kind.
    request.offset = 160;
    request.kind = vec!["node".to_owned()];
    assert_eq!(
        view.search(&request).err().unwrap().code(),
        ErrorCode::NotFound
    );
    request.facet = vec!["kind=node".to_owned()];
    request.kind.clear();
    assert_eq!(
        view.search(&request).err().unwrap().code(),
        ErrorCode::NotFound
    );

    let typo = "uelzen/heidehelferr";
    assert!(
        !world
            .view(0)
            .find_text(typo)
            .err()
            .unwrap()
            .suggestions()
            .is_empty()
    );
    assert!(view.asset(typo).err().unwrap().suggestions().is_empty());
}
