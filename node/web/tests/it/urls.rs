//! Malformed and unexpected URLs and headers.

use super::invariants;
use super::site::Site;
use kreisnetz_testworld::entries::asset;
use kreisnetz_testworld::world::{LUECHOW, World};

#[test]
fn odd_urls_cause_no_server_error() {
    let world = World::with_kuubu();
    let site = Site::new(&world, 0);
    let long = "%C3%A4".repeat(1_000);
    let many = "a+".repeat(500);
    let values = [
        "",
        "0",
        "-1",
        "18446744073709551615",
        "%00%FF%",
        "%E2%80%AEevil%22%3E%3Cscript%3E",
        "/evil.example/..",
        "\\evil.example",
        "uelzen/kuubu@9%23x",
        "a=b,*:(",
        &long,
        &many,
    ];
    let prefixes = "/ /entries/uelzen/ /publishers/ /?lang= /entries?q= \
        /entries.json?kind= /entries?kind= /entries?topic= /entries?publisher= /entries?proven= \
        /entries?land= /entries?model= /entries?audience= /entries?sort= /entries?page= \
        /compare?ref=uelzen/kuubu&ref= /map?land= /map?show= /map?ref= \
        /map?show=topic&ref= /entries?ref=";
    for prefix in prefixes.split(' ') {
        for value in values {
            let response = site.respond(&format!("{prefix}{value}"), "de");
            assert!(
                [200, 400, 404].contains(&response.status),
                "{prefix}{value}: {}",
                response.status
            );
            invariants::check(&response);
        }
    }
}

#[test]
fn distinguishes_not_found_from_bad_request() {
    let world = World::with_kuubu();
    let site = Site::new(&world, 0);
    let expected = [
        (200, "/entries/"),
        (200, "/entries?utm_source=mail&page=99"),
        (404, "/favicon.ico"),
        (404, "/entries/uelzen/kuubu.exe"),
        (404, "/entries/uelzen/nichts.json"),
        (404, "/entries/atlantis/kuubu"),
        (404, "/publishers/atlantis"),
        (404, "/map?land=17"),
        (400, "/compare"),
        (400, "/compare?ref=uelzen/kuubu&ref=uelzen/kuubu"),
        (400, "/compare?ref=a&ref=b&ref=c&ref=d&ref=e&ref=f&ref=g"),
        (400, "/entries?sort=colour"),
    ];
    for (status, address) in expected {
        site.expect(status, address, "en");
    }
}

#[test]
fn negotiates_language_with_german_as_default() {
    let world = World::with_kuubu();
    let site = Site::new(&world, 0);
    for (address, header, expected) in [
        ("/about", "", "de"),
        ("/about", "fr, *;q=0.5", "de"),
        ("/about", "en-GB,de", "en"),
        ("/about", "fr,de;q=0.3, EN;q=0.8", "en"),
        ("/about", "en;q=0,en;q=NaN,;,", "de"),
        ("/about?lang=de", "en", "de"),
        ("/about?lang=xx", "en", "en"),
    ] {
        assert_eq!(
            site.page(address, header).one("html").attribute("lang"),
            Some(expected),
            "{address} {header}"
        );
    }
}

#[test]
fn hides_content_of_non_members() {
    let mut world = World::with_kuubu();
    world.publish(LUECHOW, vec![asset("fremd", "Gewinnspiel", "1")]);
    let site = Site::new(&world, 0);
    let stranger = world.id(LUECHOW);
    for route in [
        "/publishers/ID",
        "/entries/ID/fremd",
        "/entries/ID/fremd.json",
        "/compare?ref=uelzen/kuubu&ref=ID/fremd",
        "/map?ref=ID/fremd",
    ] {
        let page = site.expect(404, &route.replace("ID", &stranger.to_string()), "de");
        assert!(!page.text.contains("Gewinnspiel"), "{route}");
    }
    assert!(
        !invariants::check(&site.respond(&format!("/entries?publisher={stranger}&all=yes"), "de"))
            .text
            .contains("Gewinnspiel")
    );
}
