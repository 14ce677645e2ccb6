//! Serves the demo with hostile members to the browser test in `crates/web/browser`.

use std::process::Command;
use std::sync::Arc;

use axum::body::Body;
use axum::extract::State;
use axum::http::{Response, Uri, header};
use kreisnetz_web::Refusal;

use super::attack::Attack;
use super::hostile::{self, LOERRACH};
use super::site::Site;
use kreisnetz_testworld::demo;
use kreisnetz_testworld::world::SUDERBURG;

/// Path of the error page for an unknown host name.
const REFUSED: &str = "/refused";

#[test]
#[ignore = "needs Chromium and `npm ci --prefix crates/web/browser`"]
fn pages_work_in_chromium() {
    let mut world = demo::world_with(&[SUDERBURG]);
    hostile::publish(&mut world, LOERRACH, Attack::Overlong);
    hostile::publish(&mut world, "12069", Attack::Markup);
    hostile::publish(&mut world, "09374", Attack::Garbage);
    hostile::publish_as_suderburg(&mut world);
    world.withdraw("12069", "evil-asset", "recall");
    let routes = axum::Router::new()
        .fallback(serve)
        .with_state(Arc::new(Site::new(&world, demo::DAYS).with_forms()));
    let runtime = tokio::runtime::Runtime::new().unwrap();
    let listener = runtime
        .block_on(tokio::net::TcpListener::bind("127.0.0.1:0"))
        .unwrap();
    let origin = format!("http://{}", listener.local_addr().unwrap());
    runtime.spawn(axum::serve(listener, routes).into_future());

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
            "/paper?ref=loerrach/evil-asset&ref=uelzen/heidehelfer",
            "/map?ref=loerrach/evil-asset",
            "/publishers/loerrach",
            "/tasks",
            "/tasks/ehrenamt",
            "/edit/news",
            "/entries?q=ehrenamt&kind=solution&ref=loerrach/evil-asset&ref=uelzen/heidehelfer",
            "/entries/luechow-dannenberg/checkliste-nachnutzung",
            "/entries/uelzen/heidehelfer/read/betrieb.md",
            "/edit/searches?q=rufbus",
            REFUSED,
        ])
        .status();
    assert!(status.unwrap().success());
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
