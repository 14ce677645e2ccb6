//! The `show` query: a complete entry and the head that signs it.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    Answer, ApiResult, FileCounts, Foreign, Link, ShowData, ShowRequest, Signed, VersionNote,
    Warning,
};
use kreisnetz_entries::entry::Status;
use kreisnetz_entries::kind::Kind;

use super::finding::Found;
use super::judging::evaluations;
use super::{QueryView, evidence_of};
use crate::{Context, Query};
use kreisnetz_home::system::clock::moment_of;

impl QueryView {
    /// Returns an entry with all details.
    ///
    /// An invalid entry gets one warning per violated rule. Such entries are stored and relayed,
    /// but excluded from search.
    ///
    /// # Errors
    ///
    /// `not_found`, `withdrawn`, `ambiguous`, `usage`, `not_admitted`, `store_damaged`.
    pub fn show(&self, request: &ShowRequest) -> Result<Answer<ShowData>, Failure> {
        let (mut answer, found) = (self.show_brief(request)?, self.find(&request.reference)?);
        answer.data.alternative = self.alternative(&found);
        answer.data.signed.witnesses = Some(self.witness_count(found.known, found.head)?);
        if self.unconfirmed_in_use()?.contains(&found.subject()) {
            answer = answer.warn("files_unconfirmed", Some(found.reference()));
        }
        Ok(answer)
    }

    /// Like `show`, but skips the expensive parts: the alternative (several searches) and the
    /// witnesses (one signature check per member).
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
            // The manifest is fetched separately. Until then, the entry only provides the file
            // count and total size.
            files: Vec::new(),
            copies: self.copies(&found),
            adopters_list,
            ended_list,
            costs: usage.costs,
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
            stated: self.stated(&subject),
            similar_list: if is_county {
                self.similar(found.known)?
            } else {
                Vec::new()
            },
            size: match self.own() {
                Ok(own) if is_county && subject.0 != self.membership.own => {
                    self.size(found.known, own)?
                }
                _ => None,
            },
            measures_list: self.measures(&found, &lang)?,
            matches_list: self.matches(&found, &lang)?,
            same_list: self.same(&found, &lang)?,
            diff: if request.diff {
                Some(self.difference(&found)?)
            } else {
                None
            },
            versions: versions(&found),
            signed: signed(&found),
            entry,
        };
        let is_silent = data.entry.silent_since.is_some();
        let mut answer = self.qualify_silence(self.answer(data), is_silent);
        answer
            .warnings
            .extend(super::mirrors::warnings(&answer.data.entry));
        let named = self.subject(&request.reference)?;
        if named.0 != subject.0 && self.membership.is_searched(&named.0) {
            answer = answer.warn("continued", Some(self.name_of(&named.0, &named.1)));
        }
        let successors = self.derived.successors(subject.0);
        let successors = successors.filter_map(|id| Some(self.derived.publisher(&id)?.slug()));
        let successors: Vec<String> = successors.collect();
        if !successors.is_empty() {
            answer = answer.warn("succeeded", Some(successors.join(", ")));
        }
        if found.is_recalled() {
            answer = answer.warn("recalled", Some(found.reference()));
        }
        answer.warnings.extend(remarks(&found));
        Ok(answer)
    }
}

impl Query for ShowRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<ShowData> {
        context.with_files(context.catalogs.show(self)?)
    }
}

impl Context<'_> {
    /// Adds the file list and download progress, if a node is running.
    pub(super) fn with_files(&self, mut answer: Answer<ShowData>) -> ApiResult<ShowData> {
        let shown = &mut answer.data;
        let Some(counts) = shown.entry.files.filter(|files| files.count > 0) else {
            return Ok(answer);
        };
        let Some(node) = self.node else {
            return Ok(answer);
        };
        let files = self
            .catalogs
            .asset(&shown.entry.reference, None)
            .and_then(|asset| node.files(asset));
        match files {
            Ok(files) => shown.files = files,
            Err(failure) => {
                return match failure.slug() {
                    ErrorCode::HashMismatch => Ok(answer.warn("false_checksum", None)),
                    ErrorCode::Internal | ErrorCode::StoreDamaged => Err(failure),
                    // The response already shows why the files are unavailable.
                    _ => Ok(answer),
                };
            }
        }
        let held_bytes = shown.files.iter().map(|file| file.held_bytes).sum();
        shown.entry.files = Some(FileCounts {
            held_bytes,
            ..counts
        });
        Ok(answer)
    }
}

fn links(found: &Found<'_>, lang: &str) -> Vec<Link> {
    let link = |link: kreisnetz_entries::entry::Link<'_>| {
        let label = link
            .label()
            .and_then(|label| label.best(lang))
            .map(|(_, text)| Foreign::from(text));
        Some(Link {
            rel: link.rel()?.to_owned(),
            url: link.url()?.into(),
            label,
        })
    };
    found.entry.links().filter_map(link).collect()
}

/// Returns only the current version. Earlier ones are kept only by nodes that pinned them.
fn versions(found: &Found<'_>) -> Vec<VersionNote> {
    let seq = found.leaf.rev();
    let version = found.entry.content_version().map(Foreign::from);
    vec![VersionNote {
        version,
        seq,
        at: Some(moment_of(found.known.updated(seq, Some(&found.entry)))),
    }]
}

fn signed(found: &Found<'_>) -> Signed {
    let head = found.head;
    Signed {
        epoch: head.epoch,
        seq: head.seq,
        prev: head.prev.map(|digest| digest.to_string()),
        root: head.root.to_string(),
        issued: moment_of(head.issued),
        witnesses: None,
    }
}

/// Returns warnings explaining why the entry or some of its fields are hidden.
fn remarks(found: &Found<'_>) -> Vec<Warning> {
    let reference = found.reference();
    match &found.status {
        Status::NeedsUpgrade => vec![Warning::new("newer_version", Some(reference))],
        Status::Invalid(faults) => faults
            .iter()
            .map(|fault| Warning::broken(&reference, fault))
            .collect(),
        Status::Readable { hidden } => {
            let place = |path| Some(format!("{reference}: {path}"));
            let hidden = hidden
                .iter()
                .map(|fault| Warning::new("field_hidden", place(fault.path())));
            let kind = (found.entry.kind().is_none())
                .then(|| Warning::new("unknown_kind", Some(reference.clone())));
            kind.into_iter().chain(hidden).collect()
        }
    }
}
