//! The `show` query: a complete entry and the head that signs it.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    ApiResponse, ApiResult, FileCounts, Link, ShowData, ShowRequest, SigningHead, UntrustedText,
    VersionInfo, Warning,
};
use kreisnetz_entries::entry::Status;
use kreisnetz_entries::kind::Kind;

use super::judgements::evaluations;
use super::resolve::ResolvedEntry;
use super::{QueryView, evidence_of};
use crate::{Context, Query};
use kreisnetz_home::system::clock::moment_of;

impl QueryView {
    /// Returns an entry with all details. An invalid entry gets one warning per violated rule.
    pub fn show(&self, request: &ShowRequest) -> Result<ApiResponse<ShowData>, Failure> {
        let (mut response, found) = (self.show_brief(request)?, self.find(&request.reference)?);
        response.data.alternative = self.alternative(&found);
        Ok(response)
    }

    /// Returns an entry's details, without suggesting an alternative entry.
    pub(super) fn show_brief(&self, request: &ShowRequest) -> ApiResult<ShowData> {
        let found = self.find(&request.reference)?;
        let entry = self.item(&found, request.lang.as_deref());
        let lang = entry.lang.clone();
        let subject = found.subject();
        let judgements_list = self.judgements(&subject, &lang)?;
        let is_county = found.entry.kind() == Some(Kind::County);
        let usage = self.usage(&found, self.population()?, Some(&lang))?;
        let (ended_list, adopters_list) = self
            .all_adopters(&subject, &lang)?
            .into_iter()
            .partition(|adopter| adopter.stage == "ended");
        let need = self.need(&found, &lang)?;
        let data = ShowData {
            description: found
                .entry
                .description()
                .and_then(|text| text.best(&lang))
                .map(|(_, text)| text.into()),
            body: found
                .entry
                .body()
                .map(|body| self.body(body))
                .unwrap_or_default(),
            contact: usage.contact,
            links: links(&found, &lang),
            // The manifest is fetched separately. Without the manifest, only the file count and
            // total size are known.
            files: Vec::new(),
            copies: self.copies(&found),
            adopters_list,
            ended_list,
            costs: usage.costs,
            sourcing: self.sourcing(&found, &lang)?,
            alternative: None,
            service_judgements_list: match found.entry.asset() {
                Some(_) => self.service_judgements(&subject, &judgements_list, &lang)?,
                None => Vec::new(),
            },
            evaluations_list: evaluations(&judgements_list),
            judgements_list,
            evidence: evidence_of(self, &subject)
                .into_iter()
                .map(str::to_owned)
                .collect(),
            similar_list: if is_county {
                self.similar(found.known)?
            } else {
                Vec::new()
            },
            size: match self.own() {
                Ok(own) if is_county && subject.0 != self.membership.own => {
                    self.relative_size(found.known, own)?
                }
                _ => None,
            },
            measures_list: self.measures(&found, &lang)?,
            matches_list: self.match_list(&found, need.as_ref(), &lang)?,
            need,
            same_list: self.duplicates(&found, &lang)?,
            solution: self.solution(&subject, &lang)?,
            recalls: self.recalls(&found, request.lang.as_deref().unwrap_or(&lang))?,
            diff: if request.diff {
                Some(self.difference(&found)?)
            } else {
                None
            },
            versions: versions(&found),
            signed: signing_head(&found),
            entry,
        };
        let is_silent = data.entry.silent_since.is_some();
        let mut response = self.warn_if_out_of_touch(self.respond(data), is_silent);
        response
            .warnings
            .extend(super::mirrors::warnings(&response.data.entry));
        let named = self.subject(&request.reference)?;
        if named.0 != subject.0 && self.membership.is_member_or_own(&named.0) {
            response = response.warn("continued", Some(self.qualified_name(&named.0, &named.1)));
        }
        let successors = self.derived.successors(subject.0);
        let successors = successors.filter_map(|id| Some(self.derived.publisher(&id)?.slug()));
        let successors: Vec<String> = successors.collect();
        if !successors.is_empty() {
            response = response.warn("succeeded", Some(successors.join(", ")));
        }
        if self.has_changed_files(&found)? {
            response = response.warn("files_changed", Some(found.reference()));
        }
        if response.data.entry.recalled {
            response = response.warn("recalled", Some(found.reference()));
        }
        response.warnings.extend(visibility_warnings(&found));
        Ok(response)
    }
}

impl Query for ShowRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<ShowData> {
        context.with_files(context.catalogs.show(self)?)
    }
}

impl Context<'_> {
    /// Adds the file list and download progress, if a node is running.
    pub(super) fn with_files(&self, mut response: ApiResponse<ShowData>) -> ApiResult<ShowData> {
        let data = &mut response.data;
        let Some(counts) = data.entry.files.filter(|files| files.count > 0) else {
            return Ok(response);
        };
        let Some(node) = self.node else {
            return Ok(response);
        };
        let files = self
            .catalogs
            .asset(&data.entry.reference, None)
            .and_then(|asset| node.files(asset));
        match files {
            Ok(files) => data.files = files,
            Err(failure) => {
                return match failure.code() {
                    ErrorCode::HashMismatch => Ok(response.warn("false_checksum", None)),
                    ErrorCode::Internal | ErrorCode::StoreDamaged => Err(failure),
                    // The response already shows why the files are unavailable.
                    _ => Ok(response),
                };
            }
        }
        let held_bytes = data.files.iter().map(|file| file.held_bytes).sum();
        data.entry.files = Some(FileCounts {
            held_bytes,
            ..counts
        });
        Ok(response)
    }
}

fn links(found: &ResolvedEntry<'_>, lang: &str) -> Vec<Link> {
    let link = |link: kreisnetz_entries::entry::Link<'_>| {
        let label = link
            .label()
            .and_then(|label| label.best(lang))
            .map(|(_, text)| UntrustedText::from(text));
        Some(Link {
            rel: link.rel()?.to_owned(),
            url: link.url()?.into(),
            label,
        })
    };
    found.entry.links().filter_map(link).collect()
}

/// Returns a list that contains only the entry's current version.
fn versions(found: &ResolvedEntry<'_>) -> Vec<VersionInfo> {
    let seq = found.leaf.rev();
    let version = found.entry.content_version().map(UntrustedText::from);
    vec![VersionInfo {
        version,
        seq,
        at: Some(moment_of(found.known.updated_at(seq, Some(&found.entry)))),
    }]
}

fn signing_head(found: &ResolvedEntry<'_>) -> SigningHead {
    let head = found.head;
    SigningHead {
        epoch: head.epoch,
        seq: head.seq,
        prev: head.prev.map(|digest| digest.to_string()),
        root: head.root.to_string(),
        issued: moment_of(head.issued),
    }
}

/// Returns warnings explaining why the entry or some of its fields are hidden.
fn visibility_warnings(found: &ResolvedEntry<'_>) -> Vec<Warning> {
    let reference = found.reference();
    match &found.status {
        Status::NeedsUpgrade => vec![Warning::new("newer_version", Some(reference))],
        Status::Invalid(violations) => violations
            .iter()
            .map(|violation| Warning::invalid_entry(&reference, violation))
            .collect(),
        Status::Readable { hidden } => {
            let location = |path| Some(format!("{reference}: {path}"));
            let hidden = hidden
                .iter()
                .map(|violation| Warning::new("field_hidden", location(violation.path())));
            let kind = (found.entry.kind().is_none())
                .then(|| Warning::new("unknown_kind", Some(reference.clone())));
            kind.into_iter().chain(hidden).collect()
        }
    }
}
