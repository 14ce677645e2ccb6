//! `migrate`: upgrades the store to the current format, or undoes the upgrade.

use kreisnetz_admin::migrate;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::args;
use kreisnetz_api::{ApiResponse, Source};
use kreisnetz_home::Home;

use crate::session::Session;

#[derive(clap::Parser, Debug)]
#[command(name = "migrate", alias = "umstellen")]
pub(super) struct MigrateArgs {
    #[arg(long)]
    undo: bool,
}

pub(super) async fn run(session: &mut Session<'_>, args: MigrateArgs) -> Result<u8, Failure> {
    let (home, dry_run) = (Home::new(session.loaded.home()), session.global.dry_run);
    let data = if args.undo {
        migrate::undo(&home, dry_run)?
    } else {
        migrate::apply(&home, dry_run)?
    };
    let is_unchanged = data.format_before == Some(data.format_after);
    let key = match (is_unchanged, args.undo) {
        (true, true) => "migrate-no-copy",
        (true, false) => "migrate-current",
        _ if dry_run => "migrate-planned",
        (false, true) if data.format_before.is_none() => "migrate-undone-damaged",
        (false, true) => "migrate-undone",
        (false, false) => "migrate-done",
    };
    let text = session
        .output
        .language
        .text(key, &args!["format" => data.format_after]);
    let response = ApiResponse::new(data, session.output.now, Source::Store);
    session.print(&response, |_, _| format!("{text}\n"))?;
    Ok(0)
}
