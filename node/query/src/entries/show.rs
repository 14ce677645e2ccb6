//! The `show` query: a complete entry and the head that signs it.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Language, msg};
use kreisnetz_api::{
    ApiResponse, ApiResult, CountySize, FileCounts, Link, MembershipBasis, OwnUse, ShowData,
    ShowRequest, SigningHead, TrustChain, UntrustedText, Warning, WarningKind, Withheld, moment_of,
};
use kreisnetz_catalog::admission::Membership;
use kreisnetz_entries::entry::Status;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_replica::derived::{KnownPublisher, in_use};
use kreisnetz_replica::{EntryState, LiveEntry, Resolved, Scope};

use crate::entries::gate::Requester;
use crate::solutions::item::{accompanying, best_text};
use crate::solutions::similar::relative_size;
use crate::sources::running_node::describe_file;
use crate::{Context, Query, QueryView};

/// Maximum number of mirrors of the same name that a warning lists.
const OTHER_MATCHES_MAX: usize = 3;

impl QueryView {
    /// Returns an entry with all details. An invalid entry gets one warning per violated rule.
    pub fn show(&self, request: &ShowRequest) -> Result<ApiResponse<ShowData>, Failure> {
        self.show_resolved(
            &self.resolve_text(&request.reference, Scope::Browse)?,
            request,
        )
    }

    fn show_resolved(&self, resolved: &Resolved, request: &ShowRequest) -> ApiResult<ShowData> {
        let found = self.find(resolved)?;
        let mut response = self.respond(self.show_data(&found, request)?);
        if resolved.pin().is_some() {
            response.data.pinned = found.release_id().map(|id| id.to_string());
        }
        response.data.withheld = self.withheld(&found, resolved.pin().is_some())?;
        if response.data.withheld == Some(Withheld::AllAside) {
            response = response.warn(msg!("warning-no_offer", where = found.reference()));
        }

        let is_silent = response.data.entry.silent_since.is_some();
        let mut response = self.warn_if_out_of_touch(response, is_silent);
        if found.entry.mirror().is_some() {
            // What becomes of its publisher says nothing about a mirror.
            let origin = crate::solutions::mirrors::warnings(&response.data.entry);
            response.warnings.extend(origin);
        } else {
            response = self.add_entry_warnings(response, &found, &request.reference)?;
        }
        response
            .warnings
            .extend(bases_without_offer(self, &found, request.lang)?);
        response.warnings.extend(visibility_warnings(&found));
        Ok(response)
    }

    pub(crate) fn show_data(
        &self,
        found: &LiveEntry<'_>,
        request: &ShowRequest,
    ) -> Result<ShowData, Failure> {
        let entry = self.item(found, request.lang);
        let lang = accompanying(&entry.lang, request.lang);
        let usage = self.usage(found, lang)?;
        let (recalls, other_recalls) = self.recalls(found, request.lang)?;
        let mut data = ShowData {
            entry,
            description: best_text(found.entry.description(), lang),
            // Who may read it depends on the caller.
            readme: None,
            body: found
                .entry
                .body()
                .map(|body| self.body(body))
                .unwrap_or_default(),
            contact: usage.contact,
            links: links(found, lang),
            // The manifest is fetched separately. Without the manifest, only the file count and
            // total size are known.
            files: Vec::new(),
            first_file: first_file(found),
            adopters_list: Vec::new(),
            ended_list: Vec::new(),
            costs: usage.costs,
            tasks_list: self.task_infos(found, lang)?,
            related_list: Vec::new(),
            reports_list: Vec::new(),
            similar_list: Vec::new(),
            size: None,
            recalls,
            other_recalls,
            unresolved: self.unresolved_about(&found.key(), request.lang)?,
            own_use: self.own_use(found)?,
            diff: None,
            update: None,
            releases: self.release_list(found, request.lang)?,
            pinned: None,
            withheld: None,
            signed: signing_head(found),
            trust: trust_chain(self, found),
            used_by: usage.used_by,
        };

        if let Some(solution) = self.solution_of(found) {
            let users = self.describe_users(solution.users(), lang)?.into_iter();
            (data.ended_list, data.adopters_list) =
                users.partition(|user| user.stage == Stage::Ended);
            data.reports_list = self.reports(&solution, lang)?;
            data.related_list = self.related(&solution, lang)?;
        }

        if found.entry.kind() == Some(Kind::County) {
            data.similar_list = self.similar(found.known);
            data.size = self.size_compared_to_own(found.known);
        }
        if request.diff {
            let (fields, update) = self.difference(found, lang)?;
            data.diff = Some(fields);
            data.update = Some(update);
        }
        Ok(data)
    }

    fn own_use(&self, found: &LiveEntry<'_>) -> Result<OwnUse, Failure> {
        let Some(adoption) = in_use(&self.derived, self.own_id(), &found.key()) else {
            return Ok(OwnUse::None);
        };
        if !adoption.names_product() && self.has_other_offer(found, adoption)? {
            return Ok(OwnUse::Outdated);
        }
        Ok(OwnUse::Current)
    }

    /// Compares the size of another county with ours.
    fn size_compared_to_own(&self, county: &KnownPublisher) -> Option<CountySize> {
        if county.identity.publisher() == self.membership.own {
            return None;
        }
        relative_size(county, self.own().ok()?)
    }

    /// Warns if `reference` could also mean something other than `found`, or if the entry has
    /// been recalled.
    fn add_entry_warnings(
        &self,
        mut response: ApiResponse<ShowData>,
        found: &LiveEntry<'_>,
        reference: &str,
    ) -> ApiResult<ShowData> {
        let names = self.mirrors_named(reference, OTHER_MATCHES_MAX);
        if !names.is_empty() {
            response = response.warn(msg!("warning-other_matches", where = names.join(", ")));
        }

        if response.data.entry.recalled {
            let mut name = found.reference().to_string();
            if let Some(version) = found.release.as_ref().and(found.entry.content_version()) {
                name = format!("{name}@{version}");
            }
            response.warnings.push(Warning::recalled(&name));
        }
        Ok(response)
    }
}

impl Query for ShowRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<ShowData> {
        let view = context.catalogs;
        let resolved = view.resolve_text(&self.reference, Scope::Browse)?;
        context.with_files(&resolved, view.show_resolved(&resolved, self)?)
    }
}

impl Context<'_> {
    /// Adds the README and, if a node is running, the file list and download progress.
    pub(crate) fn with_files(
        &self,
        resolved: &Resolved,
        mut response: ApiResponse<ShowData>,
    ) -> ApiResult<ShowData> {
        let data = &mut response.data;
        let Some(counts) = data.entry.files else {
            return Ok(response);
        };
        let permitted = self.catalogs.open_asset(resolved, None, Requester::Anybody);
        if let Ok(asset) = &permitted {
            data.readme = self.catalogs.readme(asset);
        }
        let Some(node) = self.node else {
            return Ok(response);
        };

        // The response already shows why the files are unavailable.
        let Ok(asset) = self.catalogs.asset(resolved, None) else {
            return Ok(response);
        };
        match node.files(asset)? {
            Some(files) => data.files = files,
            None => return Ok(response.warn(msg!("warning-false_checksum"))),
        }

        if data.files.is_empty()
            && let Ok(asset) = &permitted
            && let Some(files) = &asset.files
            && let Some(manifest) = self.catalogs.prefetched_manifest(files)
        {
            let files = manifest.files().iter();
            data.files = files.map(|file| describe_file(file, 0)).collect();
        }

        let held_bytes = data.files.iter().map(|file| file.held_bytes).sum();
        data.entry.files = Some(FileCounts {
            held_bytes,
            ..counts
        });
        Ok(response)
    }
}

/// Warns of each entry that the service `found` runs on, and that offers nothing at present.
fn bases_without_offer(
    view: &QueryView,
    found: &LiveEntry<'_>,
    lang: Language,
) -> Result<Vec<Warning>, Failure> {
    let row = view.derived.model.row(&found.key());
    let Some(service) = row.filter(|row| row.kind == Some(Kind::Service)) else {
        return Ok(Vec::new());
    };

    let mut warnings = Vec::new();
    for base in view.derived.bases_of(service) {
        let message = match view.entry(&base)? {
            EntryState::Live(live) => {
                let title = view.title(&live, lang);
                if view.is_recalled(&live) {
                    msg!("warning-base_recalled", title)
                } else if live.release.is_some() && view.history(&base)?.offer().is_none() {
                    msg!("warning-base_without_offer", title)
                } else {
                    continue;
                }
            }
            EntryState::Withdrawn { .. } | EntryState::Erased { .. } | EntryState::Blocked => {
                msg!("warning-base_gone")
            }
            _ => continue,
        };
        warnings.push(Warning::of_kind(WarningKind::Content, message));
    }
    warnings.dedup();
    Ok(warnings)
}

fn links(found: &LiveEntry<'_>, lang: Language) -> Vec<Link> {
    let link = |link: kreisnetz_entries::entry::Link<'_>| {
        let label = link
            .label()
            .and_then(|label| label.best(lang.tag()))
            .map(|(_, text)| UntrustedText::from(text));
        Some(Link {
            rel: link.rel()?.to_owned(),
            url: link.url()?.into(),
            label,
        })
    };
    found.entry.links().filter_map(link).collect()
}

fn first_file(found: &LiveEntry<'_>) -> Option<UntrustedText> {
    let listed: Vec<_> = found.entry.files().collect();
    let file = match listed.as_slice() {
        // The source is a folder, whose name says nothing.
        [only] if only.role() != Some("source") => only,
        all => all
            .iter()
            .find(|file| file.role() == Some("documentation"))?,
    };
    file.path().map(Into::into)
}

fn signing_head(found: &LiveEntry<'_>) -> SigningHead {
    let head = found.head;
    SigningHead {
        epoch: head.epoch,
        seq: head.seq,
        prev: head.prev.map(|digest| digest.to_string()),
        root: head.root.to_string(),
        issued: moment_of(head.issued),
    }
}

fn trust_chain(view: &QueryView, found: &LiveEntry<'_>) -> TrustChain {
    let publisher = found.head.publisher;
    let membership = &view.membership;
    let basis = match membership.admission.membership(&publisher) {
        Membership::Founding if membership.charter.trustee(&publisher).is_some() => {
            MembershipBasis::Trustee
        }
        Membership::Founding => MembershipBasis::Charter,
        Membership::Admitted => MembershipBasis::Vouches,
        Membership::Pending | Membership::Blocked => MembershipBasis::None,
    };
    let vouchers = membership.admission.vouchers(&publisher).iter().copied();
    TrustChain {
        signing_key: hex::encode(found.head.delegation.claims().signer.as_bytes()),
        check_digits: publisher.check_digits().to_string(),
        basis,
        vouchers: membership.publishers(&view.derived, vouchers),
        charter_version: membership.charter.number(),
        charter_check_digits: membership.charter.check_digits().to_string(),
    }
}

/// Returns warnings explaining why the entry or some of its fields are hidden.
fn visibility_warnings(found: &LiveEntry<'_>) -> Vec<Warning> {
    let reference = found.reference();
    match &found.status {
        Status::NeedsUpgrade => vec![Warning::of_kind(
            WarningKind::Content,
            msg!("warning-newer_version", where = reference),
        )],
        Status::Invalid(violations) => violations
            .iter()
            .map(|violation| Warning::invalid_entry(&reference, violation))
            .collect(),
        Status::Readable { hidden } => {
            let mut warnings = Vec::new();
            if found.entry.kind().is_none() {
                warnings.push(Warning::of_kind(
                    WarningKind::Content,
                    msg!("warning-unknown_kind", where = reference),
                ));
            }
            for violation in hidden {
                let location = format!("{reference}: {}", violation.path());
                warnings.push(Warning::of_kind(
                    WarningKind::Content,
                    msg!("warning-field_hidden", where = location),
                ));
            }
            warnings
        }
    }
}
