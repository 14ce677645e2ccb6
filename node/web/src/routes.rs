//! URL routing.

use kreisnetz_api::FetchData;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_query::page_source::PageSource;
use kreisnetz_query::page_source::PublicSource;

use crate::assets::NOTICES;
use crate::exchange::{Request, Response, Settings};
use crate::pages::{
    compare, entry, error, files, info, map, news, public, publisher, search, start, status,
};
use crate::pages::{task, tasks};
use crate::ui::Ui;

/// Renders the page or file for `request`, or an error page. May block.
///
/// # Errors
///
/// Fails only if the error page cannot be rendered either, for example because the store is
/// damaged.
pub fn respond(
    source: &dyn PageSource,
    settings: &Settings,
    request: &Request,
) -> Result<Response, Failure> {
    let ui = Ui::new(source, settings, request)?;
    route(&ui).or_else(|failure| error_response(&ui, &failure))
}

/// Renders a response for the public site. `settings.public` must be set.
pub fn respond_in_public(
    source: &dyn PublicSource,
    settings: &Settings,
    request: &Request,
) -> Result<Response, Failure> {
    public_response(&Ui::new(source, settings, request)?, source)
}

pub(crate) fn public_response(ui: &Ui<'_>, source: &dyn PublicSource) -> Result<Response, Failure> {
    public_route(ui, source).or_else(|failure| match error::status(&failure) {
        // The details of a server error may contain file names.
        500.. => Err(failure),
        _ => error_response(ui, &failure),
    })
}

fn error_response(ui: &Ui<'_>, failure: &Failure) -> Result<Response, Failure> {
    let response = if ui.path.ends_with(".json") {
        Response::json(failure)
    } else {
        error::page(ui, failure)
    };
    Ok(Response {
        status: error::status(failure),
        ..response?
    })
}

/// Routes a request for the public page. Only the paths listed here are public.
fn public_route(ui: &Ui<'_>, source: &dyn PublicSource) -> Result<Response, Failure> {
    let (segments, format) = split_path(&ui.path);
    match (segments.as_slice(), format) {
        (["entries"], "") if ui.is_static() => public::index(ui),
        (["questions"], "") if ui.is_static() => public::questions(ui),
        (
            ["" | "about" | "accessibility" | "easy"]
            | ["publishers", _]
            | ["tasks"]
            | ["tasks", _],
            "",
        )
        | (["entries"], "" | "json")
        | (["entries", _, _], "" | "json")
        | (["compare" | "map"], "")
        | (["licences"], "txt") => route(ui),
        (["entries", county, slug, "files"], "") => {
            files::public_page(ui, &format!("{county}/{slug}"))
        }
        (["entries"], "atom") => public::feed(ui, source, None),
        (["tasks", id], "atom") => public::feed(ui, source, Some(id)),
        (["join"], "") => public::join(ui, source),
        (["invitation"], "txt") => public::invitation(source),
        (["robots"], "txt") => Ok(public::robots(ui)),
        (["sitemap"], "xml") => public::sitemap(ui, source),
        (["opensearch"], "xml") => public::open_search(ui),
        _ => Err(Failure::from(ErrorCode::NotFound)),
    }
}

/// Splits a path into its segments and its extension.
fn split_path(path: &str) -> (Vec<&str>, &str) {
    let (path, format) = path.rsplit_once('.').unwrap_or((path, ""));
    (path.split('/').skip(1).collect(), format)
}

/// Renders the page at or below `/entries/{county}/{slug}/files`. The caller must fetch the file
/// list first, because that may require contacting peers.
pub fn respond_with_files(
    source: &dyn PageSource,
    settings: &Settings,
    request: &Request,
    list: Result<FetchData, Failure>,
) -> Result<Response, Failure> {
    files::page(&Ui::new(source, settings, request)?, list)
}

/// Renders the page at `/entries/{county}/{slug}/read/{path}`.
pub fn respond_with_text(
    source: &dyn PageSource,
    settings: &Settings,
    request: &Request,
    file: &crate::exchange::TextFile,
) -> Result<Response, Failure> {
    crate::pages::document::page(&Ui::new(source, settings, request)?, file)
}

fn route(ui: &Ui<'_>) -> Result<Response, Failure> {
    let (segments, format) = split_path(&ui.path);
    match (segments.as_slice(), format) {
        ([""], "") => start::page(ui),
        (["entries"], "") => search::page(ui),
        (["entries"], "json") => search::json(ui),
        (["entries", county, slug], "") => entry::page(ui, &format!("{county}/{slug}")),
        (["entries", county, slug], "json") => Response::json(
            &ui.source
                .show(&ui.show_request(&format!("{county}/{slug}")))?,
        ),
        (["tasks"], "") => tasks::list(ui),
        (["tasks", id], "") => task::page(ui, id),
        (["compare"], "") => compare::page(ui),
        (["publishers", county], "") => publisher::page(ui, county),
        (["map"], "") => map::page(ui),
        (["new"], "") => news::page(ui),
        (["new"], "atom") => news::feed(ui),
        (["status"], "") => status::page(ui),
        (["about"], "") => info::page(ui, info::Topic::About),
        (["accessibility"], "") => info::page(ui, info::Topic::Accessibility),
        (["easy"], "") => info::page(ui, info::Topic::Easy),
        (["contribute"], "") if !ui.can_edit() => info::page(ui, info::Topic::Contribute),
        (["licences"], "txt") => Ok(Response::new(
            "text/plain; charset=utf-8",
            [&NOTICES[..], ui.settings.notices].concat().join("\n\n"),
        )),
        _ => Err(Failure::from(ErrorCode::NotFound)),
    }
}
