//! `adopt`: declares that this county uses an entry, and fetches its files.

use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{Value, msg, size};
use kreisnetz_api::{
    AdoptData, AdoptRequest, ApiResponse, ApiResult, FetchData, FetchRequest, ShowData, Update,
    Warning, WarningKind, terminal,
};
use kreisnetz_entries::vocabulary::{OPERATING_MODEL, STAGE, Stage};
use kreisnetz_wording::adopters;
use kreisnetz_wording::recalls::short_name;
use kreisnetz_wording::text::line;

use crate::args::{Choice, parse_number};
use crate::asset_files::{
    exit_code, export, fetch, first_steps, planned_fetch, show_saved, warnings,
};
use crate::client::Client;
use crate::connect::Node;
use crate::render::layout::{
    Fact, command, facts, hanging, marked_line, message_line, next_hint, undo,
};
use crate::render::preview;
use crate::render::screen::{Mark, Screen};
use crate::session::Session;
use crate::signing::{Dialogue, Outcome, preview_and_sign};
use crate::{folders, update};

#[derive(clap::Parser, Debug)]
#[command(name = "adopt", alias = "nachnutzen")]
pub(super) struct AdoptArgs {
    #[arg(value_name = "REF")]
    reference: String,
    #[arg(long, value_name = "T")]
    summary: Option<String>,
    #[arg(long, alias = "aufgabe")]
    task: Vec<String>,
    #[arg(long, value_name = "NAME")]
    provider: Option<String>,

    #[arg(long, value_parser = Choice(&STAGE))]
    stage: Option<String>,
    #[arg(long, value_name = "M", value_parser = Choice(&OPERATING_MODEL))]
    operating_model: Option<String>,

    #[arg(long, value_name = "T")]
    note: Option<String>,
    #[arg(long, value_name = "EUR")]
    cost_once: Option<String>,
    #[arg(long, value_name = "EUR")]
    cost_year: Option<String>,
    #[arg(long)]
    estimate: bool,
    #[arg(long, value_name = "T")]
    covers: Option<String>,
    #[arg(long, value_name = "N", value_parser = parse_number)]
    effort_days: Option<u64>,
    #[arg(short = 'o', long, alias = "output", value_name = "DIR")]
    to: Option<PathBuf>,
    #[arg(long, conflicts_with = "to")]
    no_files: bool,
    #[arg(long)]
    update: bool,
    #[arg(long)]
    despite_recall: bool,
}

/// The files of the entry to adopt.
struct Fetched {
    /// Digest of the planned adoption for which the files were fetched.
    shown: String,
    files: FetchData,
    /// What the node can no longer warn of once it has these files.
    warnings: Vec<Warning>,
}

pub(super) async fn run(session: &mut Session<'_>, args: AdoptArgs) -> Result<u8, Failure> {
    let to = args.to.clone();
    let request = build_request(session, args)?;
    let (response, dialogue, outcome) = preview_and_sign(session, async |session, node| {
        // Afterwards, the earlier version is no longer known.
        let update = if request.update {
            update::load(session, node, &request.reference).await
        } else {
            None
        };
        Ok((
            request,
            Adoption {
                to,
                update,
                saved: None,
            },
        ))
    })
    .await?;
    session.print(&response, |response, screen| {
        dialogue.render(&response.data, &outcome, screen)
    })?;
    Ok(exit_code(response.data.out_of_touch))
}

struct Adoption {
    /// The folder in which the files are saved.
    to: Option<PathBuf>,
    update: Option<Update>,
    /// The entry whose files were saved.
    saved: Option<ShowData>,
}

impl Adoption {
    /// Returns the update, unless the adoption keeps a release that the offer precedes.
    fn update_of(&self, planned: &AdoptData) -> Option<&Update> {
        let update = self.update.as_ref()?;
        let is_kept = planned.offered.is_some() && planned.manifest == update.earlier_files;
        (!is_kept).then_some(update)
    }
}

impl Dialogue<AdoptRequest> for Adoption {
    fn confirm(
        &self,
        session: &mut Session<'_>,
        planned: &ApiResponse<AdoptData>,
    ) -> Result<(), Failure> {
        let screen = session.screen;
        if let Some(update) = self.update_of(&planned.data)
            && session.is_interactive()
        {
            session.show(&update::render(update, screen));
        }

        let mut summary = render_plan(&planned.data, screen);
        for warning in &planned.warnings {
            let text = terminal::line(&screen.say(&warning.message));
            summary += &hanging(screen, "", 0, &text, None);
        }
        let question = if planned.data.publication.changes.is_empty() {
            msg!("adopt-record-go-on")
        } else {
            msg!("adopt-go-on")
        };
        session.confirm_plan(&summary, question)
    }

    async fn send(
        &mut self,
        session: &mut Session<'_>,
        client: &Node,
        mut request: AdoptRequest,
    ) -> ApiResult<AdoptData> {
        // Listing the files may need the network, which a dry run without a server does not wait for.
        let fetched = if request.dry_run && client.is_embedded() {
            None
        } else {
            fetch_files(session, client, &request, self.to.as_deref()).await?
        };

        // Sign only for the release that was fetched, even if a newer one has arrived meanwhile.
        if let Some(fetched) = &fetched
            && request.shown.is_none()
        {
            request.shown = Some(fetched.shown.clone());
        }
        let mut response = client.call(&request).await?;
        response.data.update = self.update_of(&response.data).cloned();
        if let Some(Fetched {
            files,
            warnings: earlier_warnings,
            ..
        }) = fetched
        {
            response.data.to = match &self.to {
                Some(to) if files.manifest.is_some() => Some(to.display().to_string()),
                _ => None,
            };
            if response.data.to.is_some() {
                self.saved = show_saved(session, client, &files).await;
            }
            for warning in earlier_warnings.into_iter().chain(warnings(&files)) {
                if !response.warnings.contains(&warning) {
                    response.warnings.push(warning);
                }
            }
            response.data.merge_fetch(files);
        }
        let earlier = std::mem::take(&mut response.data.earlier);
        response.data.earlier = folders::ask_whether_gone(session, client, earlier).await?;
        Ok(response)
    }

    fn render(&self, data: &AdoptData, outcome: &Outcome, screen: &Screen) -> String {
        let mut text = String::new();
        if let Some(offered) = &data.offered
            && self.update.is_some()
            && data.update.is_none()
        {
            text = message_line(
                screen,
                msg!(
                    "adopt-ahead",
                    version = data.release.name(),
                    offered = offered.name()
                ),
            );
        }
        text + &render(data, self.saved.as_ref(), !outcome.was_previewed, screen)
            + &outcome.render_handover(screen)
    }
}

fn build_request(session: &mut Session<'_>, args: AdoptArgs) -> Result<AdoptRequest, Failure> {
    // Mere interest needs no files.
    let is_interest = args.stage.as_deref() == Some(Stage::Interest.value());
    let no_files = args.no_files || (is_interest && args.to.is_none() && !args.update);
    Ok(AdoptRequest {
        reference: session.reference(&args.reference)?,
        summary: args.summary,
        tasks: args.task,
        provider: args.provider,
        stage: args.stage,
        operating_model: args.operating_model,
        note: args.note,
        cost_once: args.cost_once,
        cost_year: args.cost_year,
        estimate: args.estimate,
        covers: args.covers,
        effort_days: args.effort_days,
        update: args.update,
        despite_recall: args.despite_recall,
        no_files,
        shown: None,
        lang: session.output.language,
        dry_run: session.global.dry_run,
    })
}

/// Fetches the files of the entry to adopt. If `to` is given, also writes them there.
///
/// Returns `None` if no files are needed.
async fn fetch_files(
    session: &mut Session<'_>,
    client: &Client,
    adoption: &AdoptRequest,
    to: Option<&Path>,
) -> Result<Option<Fetched>, Failure> {
    let preview = AdoptRequest {
        dry_run: true,
        ..adoption.clone()
    };
    let planned = client.call(&preview).await?;
    let plan = planned.data;
    let mut warnings = planned.warnings;
    warnings.retain(|warning| warning.kind == Some(WarningKind::SavedInstead));

    if to.is_some() {
        require_exportable(&plan)?;
    }
    let needs_files = !adoption.no_files && plan.total_bytes > 0;
    if to.is_none() && !needs_files {
        return Ok(None);
    }

    let request = FetchRequest {
        reference: plan.reference.to_string(),
        manifest: plan.manifest,
        despite_recall: adoption.despite_recall,
        path: None,
        is_tentative: false,
        dry_run: adoption.dry_run,
    };
    let fetched = fetch(session, client, &request)
        .await
        .map_err(|failure| explain_unsigned(failure, &adoption.reference))?;
    if let Some(to) = to
        && !adoption.dry_run
        && fetched.manifest.is_some()
    {
        export(session, client, &fetched, to).await?;
    }
    Ok(Some(Fetched {
        shown: plan.publication.shown,
        files: fetched,
        warnings,
    }))
}

/// Adds what missing files mean for an adoption. The node does not know why it fetches them.
fn explain_unsigned(failure: Failure, reference: &str) -> Failure {
    if failure.code() == ErrorCode::NoHolder {
        let mut hints = failure.hints().to_vec();
        hints.push(msg!("hint-no_holder-adoption"));
        return failure.with_hints(hints);
    }
    if failure.code() != ErrorCode::FilesIncomplete {
        return failure;
    }
    let hint = msg!("hint-files_incomplete-adoption", ref = reference);
    failure!("error-files_incomplete-adoption", why = failure.message()).hint(hint)
}

/// Fails if the files of the planned version cannot be saved in a folder.
fn require_exportable(plan: &AdoptData) -> Result<(), Failure> {
    if plan.product.is_some() {
        return Err(failure!("error-usage-product_version", flag = "--to"));
    }
    if plan.manifest.is_none() {
        return Err(failure!("error-not_found-adopted_files", ref = %plan.reference));
    }
    Ok(())
}

/// Renders the signed adoption, the undo command and the next step. Its values are left out unless
/// `has_values`.
pub(super) fn render(
    data: &AdoptData,
    saved: Option<&ShowData>,
    has_values: bool,
    screen: &Screen,
) -> String {
    let mut out = match &data.update {
        Some(update) if has_values => update::render(update, screen),
        _ => String::new(),
    };
    let published = &data.publication;
    if published.dry_run {
        return out + &render_plan(data, screen) + &message_line(screen, msg!("nothing-written"));
    }

    if !data.files.is_empty() {
        let count = data.files.len();
        let size = Value::size(data.total_bytes);
        let message = msg!("adopt-files", count, size);
        out.push_str(&marked_line(screen, mark(data), message));
    }
    if let Some(to) = &data.to {
        out += &marked_line(screen, mark(data), msg!("adopt-saved", to));
        out += &first_steps(&data.files, saved, to, screen);
    }

    out += &render_result(data, has_values, screen);

    // With `--yes`, no preview has said so.
    if has_values && data.licence.is_none() {
        out += &facts(screen, licence_fact(data, screen).as_slice());
    }
    out.push_str(&undo(screen, published.undo.as_ref()));

    // The entry's name alone would get the release on offer.
    let adopted = match data.offered {
        Some(_) => format!("{}@{}", data.reference, data.release.pin()),
        None => data.reference.to_string(),
    };
    if data.to.is_none()
        && data.total_bytes > 0
        && (!data.earlier.is_empty() || !data.files.is_empty())
    {
        out += &command(screen, msg!("adopt-not-saved", ref = adopted));
    }
    out += &folders::render_earlier(&data.earlier, screen);
    out + &next_hint(screen, msg!("adopt-next"))
}

/// A tick promises that the node could have known of a recall.
const fn mark(data: &AdoptData) -> Mark {
    if data.out_of_touch {
        Mark::Warning
    } else {
        Mark::Success
    }
}

/// Says what is now recorded, and for whom. With `has_values`, lists what has become public.
fn render_result(data: &AdoptData, has_values: bool, screen: &Screen) -> String {
    let changes = &data.publication.changes;
    let stage = adopters::stage(screen.language, data.stage, data.is_document, None);
    let name = data
        .product
        .as_ref()
        .map_or_else(|| data.reference.to_string(), line);
    let message = if !changes.is_empty() {
        msg!("adopt-published", name, stage)
    } else if data.release.is_known() {
        msg!("adopt-recorded", version = data.release.name())
    } else {
        msg!("adopt-unchanged", name, stage)
    };

    let mut text = marked_line(screen, mark(data), message);
    if has_values {
        text += &preview::values_only(&data.publication, screen);
    }
    text
}

/// Renders the adoption that would be signed.
fn render_plan(data: &AdoptData, screen: &Screen) -> String {
    let mut text = preview::render(&data.publication, true, screen);
    let is_fetched = !data.files.is_empty();
    if is_fetched {
        text.push_str(&message_line(
            screen,
            planned_fetch(
                &data.files,
                data.total_bytes,
                data.fetched_bytes,
                &data.holders,
            ),
        ));
    }

    let mut rows = Vec::new();
    if data.release.is_known() {
        let text = screen.say(msg!("adopt-version-private"));
        // The label of the row already says "version".
        let name = match (&data.release.version, data.release.released) {
            (None, Some(day)) => screen.say(msg!("adopt-version-dated", day)),
            _ => short_name(screen.language, &data.release),
        };
        rows.push(Fact::new(
            screen,
            msg!("adopt-version"),
            format!("{name}, {text}"),
        ));
    }
    rows.extend(licence_fact(data, screen));
    if let Some(needs) = &data.needs {
        rows.push(Fact::new(screen, msg!("adopt-needs"), needs.as_untrusted()));
    }
    if data.total_bytes > 0 && !is_fetched {
        rows.push(Fact::new(
            screen,
            msg!("show-files"),
            size(screen.language, data.total_bytes),
        ));
    }

    text + &facts(screen, &rows)
}

/// Names the licence, or says that the files have none.
fn licence_fact(data: &AdoptData, screen: &Screen) -> Option<Fact> {
    let text = match &data.licence {
        Some(licence) => terminal::line(licence.as_untrusted()),
        None if data.total_bytes > 0 => screen.say(msg!("licence-unstated")),
        None => return None,
    };
    Some(Fact::new(screen, msg!("adopt-licence"), text))
}
