//! Renders a test world's entries for a terminal.

use kreisnetz_api::i18n::{Installation, Language};
use kreisnetz_api::{ApiResponse, ShowData, ShowRequest};
use kreisnetz_cli::commands::show;
use kreisnetz_cli::render::page::Window;
use kreisnetz_cli::render::screen::Screen;
use kreisnetz_testworld::world::{World, at};

/// Returns a wide German terminal without colours, `days` after the start of the test.
pub(crate) fn wide_screen(days: u64) -> Screen {
    Screen {
        language: Language::German,
        width: 300,
        height: None,
        is_terminal: true,
        color: false,
        accessible: false,
        is_utf8: true,
        installation: Installation::default(),
        now: at(days),
    }
}

/// Returns the German response to `show`, `days` after the start of the test.
pub(crate) fn shown(world: &World, days: u64, reference: &str) -> ApiResponse<ShowData> {
    let request = ShowRequest {
        reference: reference.to_owned(),
        lang: Language::German,
        ..ShowRequest::default()
    };
    world.view(days).show(&request).unwrap()
}

/// Returns the German output of `show --all`, with plain spaces.
pub(crate) fn terminal(world: &World, reference: &str) -> String {
    full_view(&shown(world, 9, reference), &wide_screen(9)).replace('\u{a0}', " ")
}

pub(crate) fn view(response: &ApiResponse<ShowData>, screen: &Screen) -> String {
    show::render(&response.data, false, Window::default(), screen).text
}

pub(crate) fn full_view(response: &ApiResponse<ShowData>, screen: &Screen) -> String {
    show::render(&response.data, true, Window::default(), screen).text
}
