//! What a reader sees of a query's result.

use std::io::{Cursor, read_to_string};

use kreisnetz_home::config::Config;
use kreisnetz_query::{Context, HomeView};
use kreisnetz_testworld::world::World;
use kreisnetz_web::{Request, Settings, respond};

/// Renders the page at `address` in English, `days` after the start of the test.
pub(super) fn page(world: &World, days: u64, address: &str) -> String {
    page_in("en", world, days, address)
}

pub(super) fn page_in(language: &str, world: &World, days: u64, address: &str) -> String {
    let context = Context {
        catalogs: &world.view(days),
        home: &HomeView::new(&world.home(), &Config::default()),
        node: None,
    };
    let (path, query) = address.split_once('?').unwrap_or((address, ""));
    let request = Request {
        path: path.to_owned(),
        query: query.to_owned(),
        accept_language: language.to_owned(),
    };
    let response = respond(&context, &Settings::default(), &request).unwrap();
    String::from_utf8(response.body).unwrap()
}

/// Returns the text of a document without its markup.
pub(super) fn docx_text(archive: &[u8]) -> String {
    let mut archive = zip::ZipArchive::new(Cursor::new(archive)).unwrap();
    let xml = read_to_string(archive.by_name("word/document.xml").unwrap()).unwrap();
    let texts = xml
        .split('<')
        .filter_map(|tag| Some(tag.split_once('>')?.1));
    texts.collect()
}
