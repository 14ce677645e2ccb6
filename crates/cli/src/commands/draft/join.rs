//! `draft join`: drafts a support request that joins another county's.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{Admission, DraftNewRequest, ShowRequest, terminal};
use kreisnetz_entries::kind::Kind;

use crate::connect::open;
use crate::session::Session;

/// Returns the parameters for a draft that joins another county's support request. `slug` defaults
/// to the slug of the support request.
pub(super) async fn request(
    session: &mut Session<'_>,
    reference: &str,
    slug: Option<String>,
) -> Result<DraftNewRequest, Failure> {
    let request = ShowRequest {
        reference: session.reference(reference)?,
        diff: false,
        // A county's entries need a German title.
        lang: Some("de".to_owned()),
    };
    let shown = open(session).await?.call(&request).await?.data;
    let Some(need) = shown.need else {
        let failure = Failure::new(ErrorCode::Usage).detail("join_closed");
        return Err(failure.with("ref", shown.entry.reference));
    };
    let mut requesters = need.needed_by.iter();
    if let Some(own) = requesters.find(|one| one.publisher.admission == Admission::Own) {
        let failure = Failure::new(ErrorCode::Usage).detail("join_own");
        return Err(failure.with("ref", &own.reference));
    }
    let original_slug = need.reference.rsplit('/').next().unwrap_or_default();
    Ok(DraftNewRequest {
        kind: Kind::SupportRequest.name().to_owned(),
        slug: slug.unwrap_or_else(|| original_slug.to_owned()),
        title: Some(terminal::line(need.title.as_untrusted())),
        topics: shown.entry.topics,
        joins: Some(need.reference),
        dry_run: session.global.dry_run,
    })
}
