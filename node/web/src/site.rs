//! The public page as plain files: the start page, every entry, and everything that they link to.
//! Most adoptions stand on the page of what they adopt.
//!
//! All links are relative and name a file, so the site works below any path, and from a disk.
//!
//! Following the links saves a second list of pages. A page that nothing links to is not exported.

use std::collections::{BTreeSet, HashSet};

use kreisnetz_api::failure::Failure;
use kreisnetz_query::page_source::PublicSource;
use rayon::prelude::*;

use crate::assets;
use crate::exchange::Settings;
pub use crate::file_names::is_site_file;
use crate::file_names::{file_of, relative_link, segments};
use crate::routes::public_response;
use crate::ui::{Site, Ui};

/// Where a site has the signed catalogs.
pub const BUNDLE_PATH: &str = "/catalogs.bin";

/// Number of pages that are rendered in parallel, and held in memory together.
const BATCH_PATHS: usize = 64;

/// Returns the path of an entry's page within a site.
pub fn page_of(reference: &str) -> String {
    file_of(&format!("/entries/{reference}"))
}

/// The content of one file of a site. The caller has to read all but `Bytes`.
#[derive(Debug)]
pub enum Content {
    Bytes(Vec<u8>),
    Bundle,
    File {
        reference: String,
        path: String,
    },
    /// All files of an entry as a zip archive.
    Archive {
        reference: String,
    },
    Picture {
        publisher: String,
        slug: String,
        name: String,
    },
}

/// Calls `add` once for each file of the site, with its relative path. May block.
///
/// `settings.public` must have a day of export.
pub fn export(
    source: &dyn PublicSource,
    settings: &Settings,
    mut add: impl FnMut(&str, Content) -> Result<(), Failure>,
) -> Result<(), Failure> {
    let site = Site::new(source, settings)?;
    let mut waiting = starting_paths(source, &site)?;
    let mut files = BTreeSet::new();
    while !waiting.is_empty() {
        let mut batch = waiting.split_off(waiting.len().saturating_sub(BATCH_PATHS));
        batch.retain(|path| files.insert(file_of(path)));
        let produce = |path: &String| match stored(path) {
            Some(content) => Ok((content, BTreeSet::new())),
            None => render(&Ui::in_site(source, settings, &site, path), source, &files),
        };
        let produced: Result<Vec<_>, Failure> = batch.par_iter().map(produce).collect();

        for (path, (content, links)) in batch.iter().zip(produced?) {
            waiting.extend(links);
            add(&file_of(path), content)?;
        }
    }
    Ok(())
}

/// Returns the paths that are exported even if no page links to them.
fn starting_paths(source: &dyn PublicSource, site: &Site) -> Result<Vec<String>, Failure> {
    let mut paths = vec!["/".to_owned()];
    paths.extend(assets::paths());
    for member in &site.overview.data.members {
        for reference in source.references(&member.id)? {
            if !site.uses.contains_key(&reference) {
                paths.push(format!("/entries/{reference}"));
            }
        }
    }
    Ok(paths)
}

/// Returns a page, and the paths that it links to, except those of the `known` files.
fn render(
    ui: &Ui<'_>,
    source: &dyn PublicSource,
    known: &BTreeSet<String>,
) -> Result<(Content, BTreeSet<String>), Failure> {
    let body = public_response(ui, source)?.body;

    let mut links = ui.linked.take();
    links.retain(|to| !known.contains(&file_of(to)));
    // A page builds some links that it does not show.
    let shown: HashSet<_> = body.split(|byte| b"\"#".contains(byte)).collect();
    links.retain(|to| shown.contains(relative_link(&ui.path, to).as_bytes()));
    Ok((Content::Bytes(body), links))
}

/// Returns the content at `path`, unless it is a page that has to be rendered.
fn stored(path: &str) -> Option<Content> {
    let segments = segments(path);
    match segments.as_slice() {
        _ if path == BUNDLE_PATH => Some(Content::Bundle),
        [folder, publisher, slug, name] if folder == "pictures" => Some(Content::Picture {
            publisher: publisher.clone(),
            slug: slug.clone(),
            name: name.clone(),
        }),
        [folder, county, slug, files, rest @ ..] if folder == "entries" => {
            let reference = format!("{county}/{slug}");
            match rest {
                [] => (files == "files.zip").then_some(Content::Archive { reference }),
                _ => Some(Content::File {
                    reference,
                    path: rest.join("/"),
                }),
            }
        }
        _ => Some(Content::Bytes(assets::asset(path)?.bytes.to_vec())),
    }
}
