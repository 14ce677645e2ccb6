//! URL routing.

use kreisnetz_api::FetchData;
use kreisnetz_api::failure::{ErrorCode, Failure};

use crate::assets::NOTICES;
use crate::exchange::{Request, Response, Settings, Source};
use crate::pages::{
    compare, entry, error, files, info, map, news, paper, publisher, search, start, status,
};
use crate::ui::Ui;

/// Renders the page or file for `request`, or an error page. May block.
///
/// # Errors
///
/// Fails only if the error page cannot be rendered either, for example because the store is
/// damaged.
pub fn respond(
    source: &dyn Source,
    settings: &Settings,
    request: &Request,
) -> Result<Response, Failure> {
    let ui = Ui::new(source, settings, request)?;
    route(&ui).or_else(|failure| {
        let response = if ui.path.ends_with(".json") {
            Response::json(&failure)
        } else {
            error::page(&ui, &failure)
        };
        Ok(Response {
            status: error::status(&failure),
            ..response?
        })
    })
}

/// Renders the page at or below `/entries/{county}/{slug}/files`. The caller fetches `list`
/// beforehand, because that may involve peers.
///
/// # Errors
///
/// Same as [`respond`].
pub fn respond_with_files(
    source: &dyn Source,
    settings: &Settings,
    request: &Request,
    list: Result<FetchData, Failure>,
) -> Result<Response, Failure> {
    files::page(&Ui::new(source, settings, request)?, list)
}

fn route(ui: &Ui<'_>) -> Result<Response, Failure> {
    let (path, format) = ui.path.rsplit_once('.').unwrap_or((&ui.path, ""));
    let segments: Vec<&str> = path.split('/').skip(1).collect();
    match (segments.as_slice(), format) {
        ([""], "") => start::page(ui),
        (["entries"], "") => search::page(ui),
        (["entries"], "csv") => search::csv(ui),
        (["entries"], "json") => search::json(ui),
        (["entries", county, slug], "") => entry::page(ui, &format!("{county}/{slug}")),
        (["entries", county, slug], "json") => Response::json(
            &ui.source
                .show(&ui.show_request(&format!("{county}/{slug}")))?,
        ),
        (["entries", county, slug], "proof") => entry::proof(ui, &format!("{county}/{slug}")),
        (["compare"], "") => compare::page(ui),
        (["compare"], "csv") => compare::csv(ui),
        (["paper"], "") => paper::page(ui),
        (["paper"], "doc") => paper::document(ui),
        (["publishers", county], "") => publisher::page(ui, county),
        (["map"], "") => map::page(ui),
        (["map"], "csv") => map::csv(ui),
        (["new"], "") => news::page(ui),
        (["new"], "atom") => news::feed(ui),
        (["status"], "") => status::page(ui),
        ([name @ ("about" | "accessibility" | "easy")], "") => info::page(ui, name),
        (["contribute", "asset" | "adoption" | "request"], "") => info::page(ui, "contribute"),
        (["licences"], "txt") => Ok(Response::new(
            "text/plain; charset=utf-8",
            [NOTICES[0], NOTICES[1], ui.settings.notices].join("\n\n"),
        )),
        _ => Err(Failure::new(ErrorCode::NotFound)),
    }
}
