//! `draft import --source`: mirrors a public directory of `publiccode.yml` files.

use std::path::Path;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Args, args};
use kreisnetz_api::{
    Difference, MirrorImportData, MirrorItem, MirrorOutcome, MirrorsData, MirrorsRequest, Problem,
    terminal,
};
use kreisnetz_authoring::drafts::mirror::{self, MirrorImport};
use kreisnetz_present::wording::difference;

use crate::connect::open;
use crate::render::layout::{hanging, marked, next, said};
use crate::render::problem;
use crate::render::screen::{Mark, Screen};
use crate::session::Session;

/// Maximum number of new drafts listed in a report. An initial import has hundreds.
const NEW_NAMED_MAX: usize = 30;

pub(super) async fn run(
    session: &mut Session<'_>,
    path: &Path,
    source: &str,
) -> Result<(), Failure> {
    if session.needs_confirmation() {
        confirm_delisting(session, path, source)?;
    }
    let asked = async { open(session).await?.call(&MirrorsRequest {}).await }.await;
    let published = match asked {
        Err(failure) if failure.slug() == ErrorCode::NotInitialised => MirrorsData::default(),
        asked => asked?.data,
    };
    let request = MirrorImport {
        path,
        source,
        published: &published,
        dry_run: session.global.dry_run,
    };
    let answer = mirror::import(&session.drafts()?, &request)?;
    session.print(&answer, |_, screen| report(&answer.data, screen))
}

/// Asks for confirmation if an import would delist more than one entry and more than a tenth of the
/// mirror. That usually means that the download was incomplete.
fn confirm_delisting(session: &mut Session<'_>, path: &Path, source: &str) -> Result<(), Failure> {
    let request = MirrorImport {
        path,
        source,
        published: &MirrorsData::default(),
        dry_run: true,
    };
    let plan = mirror::import(&session.drafts()?, &request)?.data;
    let count = |outcome| {
        plan.items
            .iter()
            .filter(|item| item.outcome == outcome)
            .count()
    };
    let delisted = count(MirrorOutcome::Delisted);
    let listed = plan.items.len() - count(MirrorOutcome::New);
    if delisted <= 1 || delisted * 10 <= listed {
        return Ok(());
    }

    let figures = args!["delisted" => delisted, "listed" => listed, "source" => &plan.source];
    session.explain("mirror-shrinks", &figures);
    session.confirm("mirror-shrinks-go-on")
}

/// Renders the changes and rejections. The totals come last, so that they stay visible.
fn report(data: &MirrorImportData, screen: &Screen) -> String {
    let language = screen.language;
    let with = |outcome| {
        data.items
            .iter()
            .filter(move |item| item.outcome == outcome)
    };
    let line = |text: &str| hanging(screen, "  ", 4, &terminal::line(text), None);
    let named = |item: &MirrorItem| line(&item.slug);
    let differences = |of: fn(&MirrorItem) -> &Vec<Difference>| {
        let mut text = String::new();
        for item in &data.items {
            let told = of(item)
                .iter()
                .filter_map(|change| difference::change_text("asset", change, language));
            text.extend(told.map(|change| line(&format!("{}: {change}", item.slug))));
        }
        text
    };
    let fault = |fault: &Problem| problem::line(fault, screen);

    let count = with(MirrorOutcome::New).count();
    let mut new: String = with(MirrorOutcome::New)
        .take(NEW_NAMED_MAX)
        .map(named)
        .collect();
    if count > NEW_NAMED_MAX {
        new += &line(&language.text("mirror-more", &args!["count" => count - NEW_NAMED_MAX]));
    }
    let superseded = data.items.iter().filter_map(|item| {
        Some(line(&format!(
            "{}: {}",
            item.slug,
            item.superseded_by.as_ref()?
        )))
    });
    let touched = with(MirrorOutcome::New).chain(with(MirrorOutcome::Changed));
    let sections = [
        ("mirror-new", new),
        ("mirror-changed", differences(|item| &item.changes)),
        ("mirror-kept", differences(|item| &item.kept)),
        (
            "mirror-delisted",
            with(MirrorOutcome::Delisted).map(named).collect(),
        ),
        ("mirror-superseded", superseded.collect()),
        (
            "mirror-left-out",
            touched.flat_map(|item| &item.left_out).map(fault).collect(),
        ),
        ("mirror-refused", data.refused.iter().map(fault).collect()),
    ];
    let mut text = String::new();
    for (heading, lines) in sections.iter().filter(|(_, lines)| !lines.is_empty()) {
        text += &format!("{}{lines}\n", said(screen, heading, &Args::default()));
    }
    let totals = args![
        "source" => &data.source,
        "files" => data.files,
        "new" => count,
        "changed" => with(MirrorOutcome::Changed).count(),
        "unchanged" => with(MirrorOutcome::Unchanged).filter(|item| item.file.is_some()).count(),
        "refused" => data.refused.len(),
        "delisted" => with(MirrorOutcome::Delisted).count(),
    ];
    let mark = if data.refused.is_empty() {
        Mark::Good
    } else {
        Mark::Warning
    };
    text += &marked(screen, mark, "mirror-totals", &totals);
    if data.dry_run {
        text + &said(screen, "nothing-written", &Args::default())
    } else {
        text + &next(screen, "drafts-next", &Args::default())
    }
}
