//! Serves the demo with hostile members to the browser test in `node/web/browser`.

use std::process::Command;
use std::sync::Arc;

use axum::body::Body;
use axum::extract::State;
use axum::http::{Response, Uri, header};
use kreisnetz_testworld::entries::{
    adoption, asset, product, product_use, tree, with_envelope, with_field,
};
use kreisnetz_web::Refusal;
use serde_json::json;

use super::attack::Attack;
use super::hostile::{self, LOERRACH};
use super::site::Site;
use kreisnetz_testworld::demo;
use kreisnetz_testworld::world::{HOSTILE_PARTNER, UELZEN, World};

/// Path of the error page for an unknown host name.
const REFUSED: &str = "/refused";

#[test]
#[ignore = "needs Chromium and `npm ci --prefix node/web/browser`"]
fn pages_work_in_chromium() {
    let mut world = demo::world_with(&[HOSTILE_PARTNER]);
    hostile::publish(&mut world, LOERRACH, Attack::Overlong);
    hostile::publish(&mut world, "12069", Attack::Markup);
    hostile::publish(&mut world, "09374", Attack::Garbage);
    hostile::publish_as_hostile_partner(&mut world);
    world.recall("12069", "evil-asset");
    let (_server, origin) = start(Site::new(&world, demo::DAYS).with_forms());

    let status = Command::new("node")
        .arg(concat!(env!("CARGO_MANIFEST_DIR"), "/browser/check.js"))
        .args(std::env::var_os("TEST_BROWSER_FULL").map(|_| "--full"))
        .arg(origin)
        .args([
            "/entries/loerrach/evil-asset",
            "/entries/uelzen/heidehelfer",
            "/entries/loerrach/evil-report",
            "/entries/potsdam-mittelmark/evil-asset",
            "/entries/neustadt-a-d-waldnaab/evil-asset",
            "/entries?q=evil",
            "/compare?ref=loerrach/evil-asset&ref=potsdam-mittelmark/evil-asset&ref=uelzen/heidehelfer&ref=coesfeld/huhu-plattform",
            "/map?ref=loerrach/evil-asset",
            "/publishers/loerrach",
            "/tasks",
            "/tasks/ehrenamt",
            "/tasks/ehrenamt?view=print",
            "/edit/news",
            "/entries?q=ehrenamt&kind=solution&ref=loerrach/evil-asset&ref=uelzen/heidehelfer",
            "/entries/luechow-dannenberg/checkliste-nachnutzung",
            "/entries/uelzen/heidehelfer/read/betrieb.md",
            REFUSED,
        ])
        .status();
    assert!(status.unwrap().success());
}

#[test]
#[ignore = "needs Chromium, pdftotext and `npm ci --prefix node/web/browser`"]
fn printed_task_has_every_solution_price_and_source() {
    // More solutions, and more users of one, than the screen shows.
    let counties = [
        "03151", "03153", "03154", "03155", "03157", "03158", "03351", "03352", "03353", "03354",
        "03355", "03356",
    ];
    let for_task = |change| with_envelope(change, "tasks", tree(&json!(["e-akte"])));
    let mut world = World::new(UELZEN, &[&counties[..], &[UELZEN]].concat());
    world.publish(UELZEN, vec![for_task(asset("mappe", "Heidemappe", "1"))]);
    let reused = world.entry_ref(UELZEN, "mappe");
    let mut expected = vec!["Heidemappe".to_owned(), "2026".to_owned()];
    for (number, ags) in (10..).zip(counties) {
        let costs = tree(&json!({ "yearly": (400 + number) * 100 }));
        let mut uses = vec![with_field(
            adoption("mappe", &reused, "operation"),
            "costs",
            costs,
        )];
        expected.push(format!("4{number} €"));
        for (name, euros) in [
            ("Akte".to_owned(), 100 + number),
            (format!("Ordner{number}"), 200 + number),
            (format!("Hefter{number}"), 300 + number),
        ] {
            uses.push(product(&name, "Nord", "e-akte"));
            uses.push(product_use(
                &name.to_lowercase(),
                &name,
                "Nord",
                Some(euros),
            ));
            expected.extend([name, format!("{euros} €")]);
        }
        world.publish(ags, uses.into_iter().map(for_task).collect());
    }

    let (_server, origin) = start(Site::new(&world, 1));
    let printed = Command::new("sh")
        .args(["-c", r#"node "$0" "$1" | pdftotext -layout - -"#])
        .arg(concat!(env!("CARGO_MANIFEST_DIR"), "/browser/print.js"))
        .arg(format!("{origin}/tasks/e-akte?view=print&lang=de"))
        .output()
        .unwrap();
    assert!(printed.status.success(), "{printed:?}");

    let text = String::from_utf8(printed.stdout).unwrap();
    for part in expected {
        assert!(text.contains(&part), "{part} in {text}");
    }
    let rows = text
        .lines()
        .filter(|line| line.trim_start().starts_with("Celle") && line.contains("16 €"));
    assert_eq!(rows.count(), 4, "{text}");
}

/// Serves `site` until the runtime is dropped, and returns its origin.
fn start(site: Site) -> (tokio::runtime::Runtime, String) {
    let routes = axum::Router::new()
        .fallback(serve)
        .with_state(Arc::new(site));
    let runtime = tokio::runtime::Runtime::new().unwrap();
    let listener = runtime
        .block_on(tokio::net::TcpListener::bind("127.0.0.1:0"))
        .unwrap();
    let origin = format!("http://{}", listener.local_addr().unwrap());
    runtime.spawn(axum::serve(listener, routes).into_future());
    (runtime, origin)
}

async fn serve(State(site): State<Arc<Site>>, uri: Uri) -> Response<Body> {
    if uri.path() == REFUSED {
        let response = Response::builder()
            .status(421)
            .header(header::CONTENT_TYPE, "text/html; charset=utf-8")
            .header(header::CONTENT_SECURITY_POLICY, Refusal::POLICY);
        return response.body(Refusal::Host.html().into()).unwrap();
    }
    let (status, content_type, body) = match kreisnetz_web::asset(uri.path()) {
        Some(asset) => (200, asset.content_type, asset.bytes.to_vec()),
        None => {
            let page = site.respond(&uri.to_string(), "");
            (page.status, page.content_type, page.body)
        }
    };
    let mut response = Response::builder()
        .status(status)
        .header(header::CONTENT_TYPE, content_type);
    for (name, value) in kreisnetz_web::HEADERS {
        response = response.header(name, value);
    }
    response.body(body.into()).unwrap()
}
