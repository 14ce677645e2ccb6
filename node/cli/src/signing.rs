//! The sequence by which every command changes our catalog.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::endpoint::Endpoint;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Message, msg};
use kreisnetz_api::{
    AdoptData, AdoptRequest, ApiResponse, ApiResult, Document, LatestRequest, PublishData,
    PublishRequest, RecallRequest, UndoRequest, VouchData, VouchRequest, WarningKind,
    WithdrawRequest, terminal,
};
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::connect::Node;
use crate::handover::{self, Goal, Handover};
use crate::render::layout::{marked_line, message_line, next_hint, undo};
use crate::render::preview;
use crate::render::screen::{Mark, Screen};
use crate::session::Session;

/// A request that signs, unless it is a dry run.
pub(crate) trait SigningRequest:
    Clone + Endpoint<Response = ApiResponse<Self::Data>>
{
    type Data: Plan;

    fn set_mode(&mut self, dry_run: bool, shown: Option<String>);
}

macro_rules! signing_requests {
    ($($request:ty => $data:ty,)*) => {$(
        impl SigningRequest for $request {
            type Data = $data;

            fn set_mode(&mut self, dry_run: bool, shown: Option<String>) {
                self.dry_run = dry_run;
                self.shown = shown;
            }
        }
    )*};
}

signing_requests! {
    AdoptRequest => AdoptData,
    LatestRequest => PublishData,
    PublishRequest => PublishData,
    RecallRequest => PublishData,
    UndoRequest => PublishData,
    VouchRequest => VouchData,
    WithdrawRequest => PublishData,
}

/// The response to a [`SigningRequest`].
pub(crate) trait Plan: DeserializeOwned + Document + Serialize {
    fn digest(self) -> String;

    /// Records who has received the change, if the response has a place for that.
    fn record(&mut self, _: &Handover) {}
}

impl Plan for PublishData {
    fn digest(self) -> String {
        self.shown
    }

    fn record(&mut self, handover: &Handover) {
        handover.update(self);
    }
}

impl Plan for AdoptData {
    fn digest(self) -> String {
        self.publication.shown
    }

    fn record(&mut self, handover: &Handover) {
        handover.update(&mut self.publication);
    }
}

impl Plan for VouchData {
    fn digest(self) -> String {
        self.given.shown
    }
}

/// What a command contributes to [`sign`].
pub(crate) trait Dialogue<R: SigningRequest> {
    /// Sends the dry run `request`. It may ask the user for what is missing, and add that to `request`.
    async fn plan(
        &mut self,
        _: &mut Session<'_>,
        node: &Node,
        request: &mut R,
    ) -> ApiResult<R::Data> {
        node.call(&*request).await
    }

    /// Shows the plan, and fails unless the user agrees.
    fn confirm(
        &self,
        session: &mut Session<'_>,
        planned: &ApiResponse<R::Data>,
    ) -> Result<(), Failure>;

    /// Returns the plan for `request` that the user has agreed to.
    async fn agree(
        &mut self,
        session: &mut Session<'_>,
        node: &Node,
        request: &mut R,
    ) -> ApiResult<R::Data> {
        let planned = self.plan(session, node, request).await?;
        self.confirm(session, &planned)?;
        Ok(planned)
    }

    /// Sends the request whose response is printed.
    async fn send(&mut self, _: &mut Session<'_>, node: &Node, request: R) -> ApiResult<R::Data> {
        node.call(&request).await
    }

    /// Returns the files for whose copies the command waits.
    fn goal(&self, _: &R::Data) -> Goal {
        Goal::default()
    }

    fn render(&self, data: &R::Data, outcome: &Outcome, screen: &Screen) -> String;
}

/// How a change was signed and passed on.
pub(crate) struct Outcome {
    pub(crate) was_previewed: bool,
    handover: Option<Handover>,
    /// Whether others are known to lack the change or its files.
    pub(crate) is_incomplete: bool,
}

impl Outcome {
    pub(crate) fn render_handover(&self, screen: &Screen) -> String {
        self.handover
            .iter()
            .map(|handover| handover.render(screen))
            .collect()
    }

    pub(crate) fn render_publication(&self, data: &PublishData, screen: &Screen) -> String {
        let has_values = !self.was_previewed || data.changes.is_empty();
        render(data, has_values, self.handover.as_ref(), screen)
    }
}

/// Runs [`preview_and_sign`], and prints the result.
pub(crate) async fn sign<R: SigningRequest, D: Dialogue<R>>(
    session: &mut Session<'_>,
    prepare: impl AsyncFnOnce(&mut Session<'_>, &Node) -> Result<(R, D), Failure>,
) -> Result<Outcome, Failure> {
    let (response, dialogue, outcome) = preview_and_sign(session, prepare).await?;
    session.print(&response, |response, screen| {
        dialogue.render(&response.data, &outcome, screen)
    })?;
    Ok(outcome)
}

/// Connects, previews the request that `prepare` builds, and signs exactly what the user has confirmed.
/// Then copies the change to peers if no node keeps running.
pub(crate) async fn preview_and_sign<R: SigningRequest, D: Dialogue<R>>(
    session: &mut Session<'_>,
    prepare: impl AsyncFnOnce(&mut Session<'_>, &Node) -> Result<(R, D), Failure>,
) -> Result<(ApiResponse<R::Data>, D, Outcome), Failure> {
    let node = handover::connect(session).await?;
    let (mut request, mut dialogue) = prepare(session, &node).await?;

    let mut shown = None;
    if session.needs_confirmation() {
        request.set_mode(true, None);
        let planned = dialogue.agree(session, &node, &mut request).await?;
        shown = Some(planned.data.digest());
    }
    request.set_mode(session.global.dry_run, shown);
    let mut response = dialogue.send(session, &node, request).await?;

    let mut outcome = Outcome {
        was_previewed: session.needs_confirmation(),
        handover: handover::run_until(session, &node, dialogue.goal(&response.data)).await,
        is_incomplete: response
            .warnings
            .iter()
            .any(|warning| warning.kind == Some(WarningKind::NoRoom)),
    };
    handover::stop(session, node);
    if let Some(handover) = &outcome.handover {
        outcome.is_incomplete |= !handover.is_complete();
        response.data.record(handover);
        handover.warn(session, &mut response);
    }
    Ok((response, dialogue, outcome))
}

/// Shows a plan that changes something, and asks `question`.
pub(crate) fn confirm_changes(
    session: &mut Session<'_>,
    planned: &ApiResponse<PublishData>,
    question: &Message,
) -> Result<(), Failure> {
    if planned.data.changes.is_empty() {
        return Ok(());
    }
    session.confirm_plan(&preview::with_warnings(planned, session.screen), question)
}

/// The dialogue of a command that has nothing of its own but its question.
pub(crate) struct Ask(pub(crate) Message);

impl<R: SigningRequest<Data = PublishData>> Dialogue<R> for Ask {
    fn confirm(
        &self,
        session: &mut Session<'_>,
        planned: &ApiResponse<PublishData>,
    ) -> Result<(), Failure> {
        confirm_changes(session, planned, &self.0)
    }

    fn render(&self, data: &PublishData, outcome: &Outcome, screen: &Screen) -> String {
        outcome.render_publication(data, screen)
    }
}

/// Renders the changes, who has received them, and how to undo them.
pub(crate) fn render(
    data: &PublishData,
    has_values: bool,
    handover: Option<&Handover>,
    screen: &Screen,
) -> String {
    let mut out = preview::render(data, has_values, screen);
    if let Some(handover) = handover {
        return out + &handover.render(screen) + &undo(screen, data.undo.as_ref());
    }
    if data.changes.is_empty() {
        return out;
    }
    if data.dry_run {
        // The words come first, so that they do not push the warnings off the screen.
        return preview::words(data, screen)
            + &out
            + &message_line(screen, msg!("nothing-written"));
    }
    if data.is_alone {
        return out
            + &undo(screen, data.undo.as_ref())
            + &next_hint(screen, msg!("publish-next-alone"));
    }

    out += &render_replicas(data, screen);
    out + &undo(screen, data.undo.as_ref())
}

/// Renders which peers hold the new head, and how many hold the files of each change.
fn render_replicas(data: &PublishData, screen: &Screen) -> String {
    let mut out = String::new();
    if data.held_by.is_empty() {
        out.push_str(&marked_line(
            screen,
            Mark::Warning,
            msg!("publish-not-held"),
        ));
    } else {
        let names: Vec<String> = data
            .held_by
            .iter()
            .map(|publisher| terminal::line(&publisher.slug))
            .collect();
        let done = msg!(
            "publish-held",
            count = names.len(),
            names = names.join(", ")
        );
        out.push_str(&marked_line(screen, Mark::Success, done));
    }

    let mut by_holders: BTreeMap<u64, BTreeSet<String>> = BTreeMap::new();
    for change in &data.changes {
        if let Some(count) = change.files_held_by {
            by_holders
                .entry(count)
                .or_default()
                .insert(change.reference.slug().asset().to_string());
        }
    }
    for (count, slugs) in by_holders {
        let slugs: Vec<String> = slugs.into_iter().collect();
        let held = msg!("publish-files-held", count, slug = slugs.join(", "));
        let mark = if count == 0 {
            Mark::Warning
        } else {
            Mark::Success
        };
        out.push_str(&marked_line(screen, mark, held));
    }
    out
}
