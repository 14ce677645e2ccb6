//! The `adoptions` query: the entries this county has adopted, and upstream changes to them.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{
    Admission, AdoptionItem, AdoptionsData, AdoptionsRequest, ApiResponse, ApiResult, Day,
    ProviderState, Publisher, PublisherKind, UntrustedText, choice, moment_of,
};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::entry::AdoptionView;
use kreisnetz_entries::reference::EntryName;
use kreisnetz_entries::vocabulary::{STAGE, Stage};
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::LiveEntry;
use kreisnetz_replica::derived::{Adoption, LocalRelease};

use crate::solutions::item::best_text;
use crate::{Context, Query, QueryView};

impl QueryView {
    /// Lists this county's adoptions, sorted by reference.
    ///
    /// # Errors
    ///
    /// `usage` for an unknown stage, `not_initialised`, `store_damaged`.
    pub fn adoptions(
        &self,
        request: &AdoptionsRequest,
    ) -> Result<ApiResponse<AdoptionsData>, Failure> {
        let stage = request
            .stage
            .as_deref()
            .map(|stage| choice::term("--stage", stage, &STAGE))
            .transpose()?;
        let own = self.own()?.identity.publisher();

        let mut items = Vec::new();
        for (entry_key, adoption) in self.derived.adoptions_by(own) {
            let item = self.adoption_item(entry_key, adoption, request.lang)?;
            let matches_stage = stage.is_none_or(|stage| stage == item.stage.value());
            if matches_stage && (item.newer || !request.newer) {
                items.push(item);
            }
        }

        items.sort_by(|a, b| (&a.reference, &a.adoption_ref).cmp(&(&b.reference, &b.adoption_ref)));
        let is_filtered = stage.is_some() || request.newer;
        let through_services = if is_filtered {
            Vec::new()
        } else {
            self.used_through_services(&items)
        };
        let has_silent = items.iter().any(|item| item.silent_since.is_some());
        Ok(self.warn_if_out_of_touch(
            self.respond(AdoptionsData {
                items,
                through_services,
            }),
            has_silent,
        ))
    }

    /// Returns what our services run on, unless it is among the current `adoptions`.
    fn used_through_services(&self, adoptions: &[AdoptionItem]) -> Vec<EntryName> {
        let is_adopted = |reference: &str| {
            adoptions
                .iter()
                .any(|item| item.reference == reference && item.stage != Stage::Ended)
        };
        self.uses_of(self.membership.own)
            .iter()
            .filter(|used| used.statement.row.is_running_service())
            .map(|used| self.name(&used.shown.entry_key))
            .filter(|reference| !is_adopted(reference))
            .collect()
    }

    pub(crate) fn adoption_item(
        &self,
        entry_key: &EntryKey,
        adoption: &Adoption,
        lang: Language,
    ) -> Result<AdoptionItem, Failure> {
        let live = self.live_entry(entry_key)?;
        // For an outside product, the target is an entry of the adopter itself, not of a maker.
        let upstream = if adoption.names_product() {
            None
        } else {
            live.as_ref()
        };
        let own = self.live_entry(&EntryKey::new(adoption.adopter, adoption.slug.clone()))?;
        let own_entry = own.as_ref().map(|own| &own.entry);
        let view = own_entry.and_then(|entry| entry.adoption());

        let version = self.own_version(adoption);
        let held = self.derived.local_releases.adopted(adoption);
        let release = match (held, upstream) {
            // Mere interest means no particular release.
            (None, Some(upstream)) if adoption.stage == Stage::Interest => {
                upstream.to_local().digest()
            }
            _ => held.and_then(LocalRelease::digest),
        };
        let is_recalled = self.is_release_recalled(&adoption.target, release)?;
        let newer = match upstream {
            Some(upstream) => self.has_other_offer(upstream, adoption)?,
            None => false,
        };
        let latest_version = upstream.and_then(|upstream| upstream.entry.content_version());
        let silent_since = upstream.and_then(|upstream| upstream.known.silent_since(self.now));

        let mirror = self.adopted_mirror(entry_key);
        let shown = mirror.map_or(entry_key, |row| &row.entry_key);
        let reference = self.name(shown);
        let publisher = self.upstream_publisher(shown);
        let (title, maker) = match (own_entry.and_then(|entry| entry.product()), upstream) {
            (Some(product), _) => (product.name.into(), product.vendor.map(Into::into)),
            (None, Some(upstream)) => (self.title(upstream, lang), Some(publisher.name.clone())),
            (None, None) => (reference.as_str().into(), None),
        };
        let tasks = own_entry.into_iter().flat_map(|entry| entry.tasks());
        let operating_model = view.as_ref().and_then(AdoptionView::operating_model);

        let mut notices = self.notices(entry_key, adoption, lang)?;
        self.add_warnings(&mut notices, |warned| warned == entry_key, lang)?;

        Ok(AdoptionItem {
            reference,
            title,
            maker,
            tasks: tasks.map(str::to_owned).collect(),
            operating_model: operating_model.map(str::to_owned),
            adoption_ref: self.name(&adoption.key()),
            publisher,
            is_document: own_entry.is_some_and(|entry| self.adopts_document(entry)),
            stage: adoption.stage,
            since: adoption.since.map(Day::from),
            newer,
            notices,
            version,
            latest_version: latest_version.map(UntrustedText::from),
            note: own_entry.and_then(|entry| best_text(entry.description(), lang)),
            product: own_entry.and_then(|entry| Some(entry.product()?.name.into())),
            provider: view
                .as_ref()
                .and_then(AdoptionView::provider)
                .map(Into::into),
            costs: own_entry
                .and_then(|entry| crate::solutions::costs::stated(entry, lang))
                .unwrap_or_default(),
            effort_days: view.as_ref().and_then(AdoptionView::effort_days),
            // The list of adoptions fills this in later, by asking the node for its files.
            held_bytes: 0,
            total_bytes: upstream.and_then(total_bytes).unwrap_or_default(),
            silent_since: silent_since.map(moment_of),
            provider_state: self.provider_state(entry_key, adoption, upstream, is_recalled)?,
        })
    }

    /// Returns the state of an adopted entry at its publisher.
    fn provider_state(
        &self,
        entry_key: &EntryKey,
        adoption: &Adoption,
        upstream: Option<&LiveEntry<'_>>,
        is_recalled: bool,
    ) -> Result<Option<ProviderState>, Failure> {
        if adoption.names_product() {
            return Ok(None);
        }
        if self.membership.blocks(entry_key) {
            return Ok(Some(ProviderState::Blocked));
        }
        if is_recalled {
            return Ok(Some(ProviderState::Recalled));
        }
        if let Some(upstream) = upstream {
            return Ok(upstream.entry.state().map(ProviderState::Published));
        }

        let EntryKey { publisher, slug } = entry_key;
        let is_member = self.membership.is_member_or_own(publisher);
        if self.derived.head(publisher).is_some() && !is_member {
            return Ok(Some(ProviderState::NotAdmitted));
        }

        let has_moved = adoption.target != *entry_key;
        if has_moved || !is_member {
            let leaf = self.db.leaf(publisher, slug).map_err(read_failure)?;
            // The entry is missing, but was not withdrawn. Report no state, since a notice
            // explains why it is unavailable.
            if leaf.is_none() {
                return Ok(None);
            }
        }
        Ok(self
            .derived
            .publisher(publisher)
            .map(|_| ProviderState::Withdrawn))
    }

    /// Returns the entry's publisher, or a placeholder if the publisher is unknown.
    fn upstream_publisher(&self, entry_key: &EntryKey) -> Publisher {
        self.derived.publisher(&entry_key.publisher).map_or_else(
            || Publisher {
                id: entry_key.publisher.to_string(),
                ags: None,
                slug: entry_key.publisher.to_string(),
                name: entry_key.publisher.to_string().into(),
                land: None,
                kind: PublisherKind::Partner,
                admission: Admission::Pending,
                disputed: false,
            },
            |known| self.membership.publisher(known),
        )
    }
}

impl Query for AdoptionsRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<AdoptionsData> {
        let mut response = context.catalogs.adoptions(self)?;
        let view = context.catalogs;
        let adopted: std::collections::BTreeMap<_, _> = view
            .derived
            .adoptions_by(view.own_id())
            .map(|(key, adoption)| (&adoption.slug, key))
            .collect();
        for item in response
            .data
            .items
            .iter_mut()
            .filter(|item| item.total_bytes > 0)
        {
            let key = adopted[item.adoption_ref.slug()].clone();
            // Keep the adoption in the list even if the asset is no longer available.
            if let Ok(asset) = view.asset(&view.resolved(key), None) {
                item.held_bytes = match context.node {
                    Some(node) => node
                        .files(asset)?
                        .iter()
                        .flatten()
                        .map(|file| file.held_bytes)
                        .sum(),
                    None => asset.files.map_or(0, |files| view.stored_bytes(&files)),
                };
            }
        }
        Ok(response)
    }
}

fn total_bytes(upstream: &LiveEntry<'_>) -> Option<u64> {
    Some(upstream.entry.manifest()?.bytes())
}
