//! The catalogs as the public page shows them.
//!
//! A [`PublicView`] has no own county and knows only the members. It has no access to the home, the
//! settings or the network.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::{Arc, Mutex, PoisonError};

use kreisnetz_api::failure::{Cause, ErrorCode, Failure};
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{
    ApiResponse, ApiResult, CompareData, CompareRequest, CountyData, CountyRequest, Document,
    ExportRequest, File, InboxItem, OverviewData, OverviewRequest, Publisher, SearchData,
    SearchRequest, ShowData, ShowRequest, StatusData, StatusRequest, TaskData, TaskRequest,
    TasksData, TasksRequest, UntrustedText, WarningKind, moment_of,
};
use kreisnetz_catalog::Leaf;
use kreisnetz_catalog::admission::Register;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::schema::{self, Listing};
use kreisnetz_home::store::read_failure;
use kreisnetz_identity::PublisherId;
use kreisnetz_replica::address_book::NODE_SLUG;
use kreisnetz_replica::bundle::Export;
use kreisnetz_replica::derived::{Derived, MembershipView, NOBODY, Row};
use kreisnetz_replica::files::AssetFiles;
use kreisnetz_replica::{Scope, Snapshot};

use crate::entries::gate::{PermittedAsset, Requester};
use crate::entries::recall_news::{self, RecallNews};
use crate::page_source::{ListedUse, PageSource, PublicSource};
use crate::solutions::alternatives::Rankings;
use crate::solutions::item::best_text;
use crate::sources::running_node::describe_file;
use crate::{Gallery, QueryView, StartData};

/// The warnings that are safe to show on the public page. Other warnings could reveal details about
/// this node.
const WARNINGS: [WarningKind; 2] = [WarningKind::Content, WarningKind::Mirrored];

/// The files that a node offers in public.
pub trait Offer: fmt::Debug + Send + Sync {
    /// Whether all files of `asset` are stored, and may be offered. `is_own` is set if the node's own
    /// publisher has published them.
    fn includes(&self, asset: &AssetFiles, is_own: bool) -> bool;
}

#[derive(Debug, Default)]
pub struct PublicViews {
    /// `None` offers no files.
    offer: Option<Arc<dyn Offer>>,
    /// Cache of the last call: the local state, and the public state derived from it.
    latest: Mutex<Option<(Snapshot, Snapshot)>>,
}

/// A snapshot of the catalogs that is safe to show to the public.
#[derive(Debug)]
pub struct PublicView {
    view: QueryView,
    offer: Option<Arc<dyn Offer>>,
}

impl PublicViews {
    pub fn offering(offer: impl Offer + 'static) -> Self {
        Self {
            offer: Some(Arc::new(offer)),
            ..Self::default()
        }
    }

    /// Creates a public view from `local` by removing private data. May block.
    pub fn of(&self, local: QueryView) -> Result<PublicView, Failure> {
        let mut latest = self.latest.lock().unwrap_or_else(PoisonError::into_inner);
        latest.take_if(|(state, _)| !is_current(state, &local));
        let (_, public) =
            latest.get_or_insert_with(|| (local.snapshot.clone(), public_state(&local)));

        let view = QueryView {
            snapshot: public.clone(),
            rankings: Rankings::default(),
            ..local
        };
        Ok(PublicView {
            view,
            offer: self.offer.clone(),
        })
    }
}

fn is_current(cached: &Snapshot, local: &Snapshot) -> bool {
    Arc::ptr_eq(&cached.derived, &local.derived)
        && Arc::ptr_eq(&cached.membership, &local.membership)
}

fn listed_leaves(view: &QueryView, publisher: PublisherId) -> Result<Vec<Leaf>, Failure> {
    let mut leaves = view.db.leaves(&publisher).map_err(read_failure)?;
    leaves.retain(|leaf| {
        leaf.entry().is_some()
            && require_listed(leaf.kind()).is_ok()
            && !view
                .membership
                .blocks(&EntryKey::new(publisher, leaf.slug().clone()))
    });
    Ok(leaves)
}

/// Returns the state without an own county, and without the publishers that are no members. Local
/// blocks still apply.
fn public_state(local: &Snapshot) -> Snapshot {
    let register = Arc::clone(&local.membership.register);
    let membership = MembershipView::new(NOBODY, Arc::clone(&local.membership.charter), register);

    let mut derived = Derived::clone(&local.derived);
    derived.local_releases = Arc::default();
    derived.redirect(&membership);
    derived.publishers.retain(|id, known| {
        known.received = Arc::default();
        membership.is_member_or_own(id)
    });
    Snapshot {
        derived: Arc::new(derived),
        membership: Arc::new(membership),
        ..local.clone()
    }
}

impl PublicView {
    /// Returns the publisher that operates the page, or `None` if that publisher is unknown.
    pub fn operator(&self) -> Option<Publisher> {
        let known = self.view.derived.publisher(&self.view.operator)?;
        Some(self.view.membership.publisher(known))
    }

    /// Starts writing the members' catalogs as a bundle, except those with a hidden entry.
    pub fn export(&self) -> Result<Export, Failure> {
        let omitted = self.omitted_publishers()?;
        let mut plan = self.view.export_plan(&ExportRequest::default())?;
        plan.publishers.retain(|id| !omitted.contains(id));
        Ok(self.view.export_planned(plan, ()))
    }

    /// Returns the slugs of the members that [`Self::export`] omits.
    pub fn omitted_from_bundle(&self) -> Result<Vec<String>, Failure> {
        let omitted = self.omitted_publishers()?;
        let known = omitted
            .iter()
            .filter_map(|id| self.view.derived.publisher(id));
        Ok(known.map(|known| known.slug()).collect())
    }

    /// Returns the publishers of hidden entries, since a signed catalog is only valid with all of its
    /// entries, and the members that depend on their vouches.
    fn omitted_publishers(&self) -> Result<BTreeSet<PublisherId>, Failure> {
        let mut publishers = BTreeSet::new();
        for EntryKey { publisher, slug } in self.view.membership.hidden() {
            let leaf = self.view.db.leaf(publisher, slug).map_err(read_failure)?;
            if leaf.is_some_and(|leaf| leaf.entry().is_some()) {
                publishers.insert(*publisher);
            }
        }

        let membership = &self.view.membership;
        let mut register = Register::clone(&membership.register);
        for publisher in &publishers {
            register.set_vouches(*publisher, []);
        }
        publishers.extend(membership.admission.lapsed_in(&register.admit()));
        Ok(publishers)
    }

    /// Returns the entries of the [record](kreisnetz_home::site_records) for a site that
    /// is exported from this view.
    pub fn site_record(&self) -> Result<String, Failure> {
        self.view.site_record()
    }

    /// Looks up an asset whose files are offered.
    ///
    /// # Errors
    ///
    /// `not_found` for any other entry, or the errors of [`QueryView::asset`].
    pub fn asset(&self, reference: &str) -> Result<PermittedAsset, Failure> {
        let resolved = self
            .view
            .resolve_text(reference, Scope::Exact)
            .map_err(redact_failure)?;
        let found = self.view.find(&resolved).map_err(redact_failure)?;
        require_listed(found.entry.kind_name())?;
        let asset = self.view.asset(&resolved, None)?;
        let is_offered =
            self.offer
                .as_ref()
                .zip(asset.files.as_ref())
                .is_some_and(|(offer, files)| {
                    offer.includes(files, files.entry_key.publisher == self.view.operator)
                });
        // Having an earlier release could reveal that this county runs it.
        if !is_offered || resolved.pin().is_some() {
            return Err(ErrorCode::NotFound.into());
        }
        let permitted = self.view.permit(asset, Requester::Anybody);
        permitted.map_err(|_| ErrorCode::NotFound.into())
    }

    /// Returns the path of an entry's picture. See [`QueryView::picture`].
    ///
    /// The node downloads the pictures of all members, so the presence of a picture does not reveal
    /// what the staff have viewed.
    pub fn picture(&self, publisher: &str, slug: &str, name: &str) -> Option<std::path::PathBuf> {
        self.view.picture(publisher, slug, name)
    }

    fn files(&self, reference: &str) -> Option<Vec<File>> {
        let set = self.asset(reference).ok()?.files.as_ref()?.id();
        let manifest = kreisnetz_blobs::read_manifest(&self.view.blobs, &set).ok()??;
        manifest.tree().ok()?;
        let files = manifest.files().iter().map(|file| describe_file(file, 0));
        Some(files.collect())
    }
}

impl PageSource for PublicView {
    fn overview(&self, _: &OverviewRequest) -> ApiResult<OverviewData> {
        let view = &self.view;
        let heads = view.searched().filter_map(|(_, known)| known.head.as_ref());
        let issued: Vec<_> = heads.map(|head| head.issued).collect();
        let mut members = view.publishers();
        members.sort_by(|a, b| a.slug.cmp(&b.slug));

        Ok(view.respond(OverviewData {
            own: None,
            catalogs: issued.len() as u64,
            expected_catalogs: members.len() as u64,
            members,
            is_starting: false,
            compared_at: issued
                .into_iter()
                .filter(|at| *at <= view.now)
                .max()
                .map(moment_of),
            news: Vec::new(),
            needs_first_entry: false,
            is_testnet: view.is_testnet(),
        }))
    }

    fn search(&self, request: &SearchRequest) -> ApiResult<SearchData> {
        let filters = self.view.filters(request).map_err(redact_failure)?;
        for kind in filters.facets.get("kind").into_iter().flatten() {
            require_listed(kind)?;
        }

        let mut response = redact(self.view.search(request))?;
        for hit in response.data.items.iter().chain(&response.data.related) {
            require_listed(&hit.entry.kind)?;
        }
        if let Some(kinds) = response.data.facets.get_mut("kind") {
            kinds.retain(|kind| require_listed(&kind.value).is_ok());
        }
        response.data.took_ms = 0;
        Ok(response)
    }

    fn show(&self, request: &ShowRequest) -> ApiResult<ShowData> {
        let mut response = redact(self.view.show(request))?;
        let data = &mut response.data;
        require_listed(&data.entry.kind)?;
        data.files = self.files(&request.reference).unwrap_or_default();
        if !data.files.is_empty()
            && let Ok(asset) = self.asset(&request.reference)
        {
            data.readme = self.view.readme(&asset);
        }
        Ok(response)
    }

    fn task(&self, request: &TaskRequest) -> ApiResult<TaskData> {
        let data = self.view.task(request).map_err(redact_failure)?;
        Ok(self.view.respond(data))
    }

    fn tasks(&self, request: &TasksRequest) -> ApiResult<TasksData> {
        let data = self.view.tasks(request).map_err(redact_failure)?;
        Ok(self.view.respond(data))
    }

    fn add_details(&self, _: &mut [InboxItem], _: Language) -> Result<(), Failure> {
        Ok(())
    }

    fn compare(&self, request: &CompareRequest) -> ApiResult<CompareData> {
        let response = redact(self.view.compare(request))?;
        for item in &response.data.items {
            require_listed(&item.kind)?;
        }
        Ok(response)
    }

    fn county(&self, request: &CountyRequest) -> ApiResult<CountyData> {
        redact(self.view.county(request))
    }

    fn status(&self, _: &StatusRequest) -> ApiResult<StatusData> {
        Err(ErrorCode::NotFound.into())
    }

    fn start(&self, language: Language) -> Result<StartData, Failure> {
        self.view.start(language)
    }

    fn gallery(&self, publisher: &str, slug: &str) -> Gallery {
        self.view.gallery(publisher, slug)
    }

    fn page_of(&self, publisher: &str) -> Option<UntrustedText> {
        let id = publisher
            .parse()
            .ok()
            .filter(|id| *id != self.view.operator)?;
        let found = self
            .view
            .live_entry(&EntryKey::new(id, NODE_SLUG.parse().ok()?))
            .ok()??;
        Some(found.entry.node()?.page()?.into())
    }

    fn title(&self, reference: &str, language: Language) -> Option<UntrustedText> {
        let title = self.view.title_by_reference(reference, language)?;
        require_listed(self.view.find_text(reference).ok()?.entry.kind_name()).ok()?;
        Some(title)
    }
}

impl PublicSource for PublicView {
    fn references(&self, publisher: &str) -> Result<Vec<String>, Failure> {
        let known = self.view.publisher(publisher)?;
        let leaves = listed_leaves(&self.view, known.identity.publisher())?;
        let name = known.slug();
        Ok(leaves
            .iter()
            .map(|leaf| format!("{name}/{}", leaf.slug()))
            .collect())
    }

    fn listed_uses(&self, language: Language) -> Result<BTreeMap<String, ListedUse>, Failure> {
        let view = &self.view;
        let solutions = view.solutions();
        let has_page = |row: &&Row| {
            row.adoption.is_none()
                && row.mirror.is_none()
                && solutions.is_visible(row)
                && require_listed(row.kind_name()).is_ok()
        };

        let mut listed = BTreeMap::new();
        for row in view.derived.model.rows().filter(has_page) {
            let solution = view.name(&row.entry_key).to_string();
            for user in solutions.of_row(row).users() {
                if user.adoption().is_some()
                    && !user.row.has_files()
                    && let Some(found) = view.live_entry(&user.row.entry_key)?
                    && found.entry.links().next().is_none()
                {
                    let place = ListedUse {
                        solution: solution.clone(),
                        user: user.known.slug(),
                        summary: best_text(found.entry.summary(), language),
                    };
                    listed.insert(found.reference().to_string(), place);
                }
            }
        }
        Ok(listed)
    }

    fn recalls(&self, request: &SearchRequest) -> Result<Vec<RecallNews>, Failure> {
        recall_news::newest(&self.view, request).map_err(redact_failure)
    }

    fn invitation(&self) -> Result<String, Failure> {
        Ok(self.view.invitation(None)?.invitation)
    }
}

/// Fails with `not_found` if entries of this kind are hidden from lists.
fn require_listed(kind: &str) -> Result<(), Failure> {
    match schema::by_name(kind) {
        Some(schema) if schema.listing == Listing::Hidden => Err(ErrorCode::NotFound.into()),
        _ => Ok(()),
    }
}

fn redact<T: Document>(result: ApiResult<T>) -> Result<ApiResponse<T>, Failure> {
    let mut response = result.map_err(redact_failure)?;
    response
        .warnings
        .retain(|warning| warning.kind.is_some_and(|kind| WARNINGS.contains(&kind)));
    Ok(response)
}

/// Removes private details from an error for the public page. Suggestions are removed because they
/// may name hidden entries.
fn redact_failure(failure: Failure) -> Failure {
    match (failure.code(), failure.cause()) {
        (ErrorCode::NotInitialised, _) => ErrorCode::NotFound.into(),
        // The message and the hints may repeat the suggestions.
        (code, Some(Cause::UnknownEntry { typed, slug, .. })) => {
            Failure::from(code).with_cause(Cause::UnknownEntry {
                suggestions: Vec::new(),
                typed: typed.clone(),
                slug: slug.clone(),
            })
        }
        _ => failure,
    }
}
