//! Exports entries as RDF for other catalogs.

use kreisnetz_api::DcatRequest;
use kreisnetz_api::choice;
use kreisnetz_api::endpoint::Rdf;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema;
use kreisnetz_identity::PublisherId;
use kreisnetz_interop::dcat::{self, Catalog, Format, Item, Page};

use crate::resolve::ResolvedEntry;
use crate::search::filters::invalid_value;
use crate::{Context, Query, QueryView};
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::derived::{KnownPublisher, Subject};
use kreisnetz_replica::files::{AssetFiles, write_failure};

/// A publisher and its entries selected for export.
struct Selection<'a> {
    known: &'a KnownPublisher,
    name: String,
    county: Option<Entry>,
    node: Option<Entry>,
    entries: Vec<ExportedEntry>,
}

/// An exported entry and the asset files it references.
struct ExportedEntry {
    entry: Entry,
    is_recalled: bool,
}

fn parse_format(text: Option<&str>) -> Result<Format, Failure> {
    let Some(text) = text else {
        return Ok(Format::default());
    };
    let found = Format::ALL.into_iter().find(|format| format.name() == text);
    found.ok_or_else(|| invalid_value("--format", text, &Format::ALL.map(Format::name).join(", ")))
}

impl Query for DcatRequest {
    fn run(&self, context: &Context<'_>) -> Result<Rdf, Failure> {
        context.catalogs.dcat(self)
    }
}

impl QueryView {
    /// Exports catalogs as RDF. The default is our own catalog and those of all members. Invalid
    /// and withdrawn entries are skipped. Recalled versions are marked.
    ///
    /// # Errors
    ///
    /// `usage` for an unknown format or kind, `not_found`, `ambiguous`, `not_admitted`,
    /// `too_large`, `store_damaged`.
    pub fn dcat(&self, request: &DcatRequest) -> Result<Rdf, Failure> {
        let format = parse_format(request.format.as_deref())?;
        let selections = self.select_requested(request)?;
        let mut catalogs: Vec<Catalog<'_>> = selections.iter().map(Selection::to_catalog).collect();
        if let Some(slug) = &request.slug
            && !catalogs.iter().any(Catalog::has_datasets)
        {
            return Err(Failure::new(ErrorCode::NotFound).with("ref", slug));
        }

        let left_out = dcat::count_omitted_files(&catalogs);
        Ok(Rdf {
            bytes: self.write_rdf(&mut catalogs, request.after.as_deref(), format)?,
            media_type: format.media_type().to_owned(),
            left_out,
        })
    }

    /// Selects the publishers and entries that `request` asks for.
    fn select_requested(&self, request: &DcatRequest) -> Result<Vec<Selection<'_>>, Failure> {
        let kinds = request
            .kind
            .iter()
            .map(|kind| choice::kind("--kind", kind))
            .collect::<Result<Vec<Kind>, Failure>>()?;
        let programme = request
            .programme
            .as_deref()
            .map(|name| self.subject(&self.qualify(name)))
            .transpose()?;

        let mut selections = Vec::new();
        for known in self.resolve_publishers(&request.publisher)? {
            match &request.slug {
                Some(slug) => selections.push(self.select_one(known, slug)?),
                None => selections.extend(self.selection(known, &kinds, programme.as_ref())?),
            }
        }
        Ok(selections)
    }

    /// Serialises `catalogs`. Only a single catalog can be paged with `after`.
    fn write_rdf(
        &self,
        catalogs: &mut [Catalog<'_>],
        after: Option<&str>,
        format: Format,
    ) -> Result<Vec<u8>, Failure> {
        if let Some(after) = after
            && let [catalog] = &*catalogs
        {
            let mut page = Page::after(after, catalog.clone());
            self.attach_manifests(&mut page.catalog)?;
            return page.write(format).map_err(export_failure);
        }

        for catalog in catalogs.iter_mut() {
            self.attach_manifests(catalog)?;
        }
        dcat::export(catalogs, format).map_err(export_failure)
    }

    /// Attaches the manifests of our own entries. Another publisher could make us load thousands of
    /// large ones.
    fn attach_manifests(&self, catalog: &mut Catalog<'_>) -> Result<(), Failure> {
        for item in &mut catalog.entries {
            if catalog.id == self.membership.own
                && let Some(files) = AssetFiles::from_entry(catalog.id, item.entry)
            {
                item.manifest = kreisnetz_blobs::read_manifest(&self.blobs, &files.id())
                    .map_err(|error| write_failure(&error))?;
            }
        }
        Ok(())
    }

    /// Resolves `names` to publishers, sorted by id. An empty list selects all members and our own
    /// publisher.
    fn resolve_publishers(&self, names: &[String]) -> Result<Vec<&KnownPublisher>, Failure> {
        let mut publishers: Vec<(PublisherId, &KnownPublisher)> = if names.is_empty() {
            self.searched().map(|(id, known)| (*id, known)).collect()
        } else {
            let resolved = names.iter().map(|name| {
                self.publisher(name)
                    .map(|known| (known.identity.publisher(), known))
            });
            resolved.collect::<Result<_, Failure>>()?
        };

        publishers.retain(|(_, known)| known.head.is_some());
        publishers.sort_by_key(|(id, _)| *id);
        publishers.dedup_by_key(|(id, _)| *id);
        if publishers.is_empty() {
            return Err(Failure::new(ErrorCode::NotFound).detail("catalogs"));
        }
        Ok(publishers.into_iter().map(|(_, known)| known).collect())
    }

    fn selection<'a>(
        &'a self,
        known: &'a KnownPublisher,
        kinds: &[Kind],
        programme: Option<&Subject>,
    ) -> Result<Option<Selection<'a>>, Failure> {
        let id = known.identity.publisher();
        let mut selected = self.select_profile(known)?;
        for leaf in self.reader.leaves(&id).map_err(read_failure)? {
            // The leaf has the entry's kind, so unwanted entries can be skipped without loading
            // them.
            let is_requested = |kind: Kind| {
                !schema::of(kind).singleton && (kinds.is_empty() || kinds.contains(&kind))
            };
            if !leaf.kind().parse().is_ok_and(is_requested) {
                continue;
            }

            if let Some(found) = self.exportable_entry(known, leaf.slug())?
                && is_funded_by(&found.entry, programme)
                // A data portal would list a mirror as this publisher's work.
                && found.entry.mirror().is_none()
            {
                selected.entries.push(self.exported_entry(found));
            }
        }

        // If a filter is set, omit publishers without matching entries.
        let is_filtered = !kinds.is_empty() || programme.is_some();
        if is_filtered && selected.entries.is_empty() {
            return Ok(None);
        }
        Ok(Some(selected))
    }

    /// Selects a single entry for export.
    fn select_one<'a>(
        &'a self,
        known: &'a KnownPublisher,
        slug: &str,
    ) -> Result<Selection<'a>, Failure> {
        let not_found = || Failure::new(ErrorCode::NotFound).with("ref", slug);
        let name: Slug = slug.parse().map_err(|_| not_found())?;
        let Some(found) = self.exportable_entry(known, &name)? else {
            return Err(not_found());
        };
        let mut selected = self.select_profile(known)?;
        selected.entries.push(self.exported_entry(found));
        Ok(selected)
    }

    /// Selects only the publisher's profile for export.
    fn select_profile<'a>(&'a self, known: &'a KnownPublisher) -> Result<Selection<'a>, Failure> {
        let only = |kind: Kind| match kind.fixed_slug().map(str::parse) {
            Some(Ok(slug)) => Ok::<_, Failure>(
                self.exportable_entry(known, &slug)?
                    .map(|found| found.entry),
            ),
            _ => Ok(None),
        };
        let publisher = self.membership.publisher(known);
        Ok(Selection {
            known,
            name: publisher.name.as_untrusted().to_owned(),
            county: only(Kind::County)?,
            node: only(Kind::Node)?,
            entries: Vec::new(),
        })
    }

    fn exported_entry(&self, found: ResolvedEntry<'_>) -> ExportedEntry {
        ExportedEntry {
            is_recalled: self.is_recalled(&found),
            entry: found.entry,
        }
    }
}

impl Selection<'_> {
    fn to_catalog(&self) -> Catalog<'_> {
        Catalog {
            id: self.known.identity.publisher(),
            class: self.known.identity.class(),
            ags: self.known.identity.ags(),
            name: &self.name,
            export_url: self
                .node
                .as_ref()
                .and_then(|entry| entry.node()?.export_url()),
            county: self.county.as_ref(),
            entries: self
                .entries
                .iter()
                .map(|exported| Item {
                    entry: &exported.entry,
                    manifest: None,
                    is_recalled: exported.is_recalled,
                })
                .collect(),
        }
    }
}

fn export_failure(error: dcat::ExportError) -> Failure {
    match error {
        dcat::ExportError::TooLarge => {
            Failure::new(ErrorCode::TooLarge).with("limit", dcat::EXPORT_BYTES_MAX)
        }
        dcat::ExportError::Serialize(_) => Failure::internal(error),
    }
}

fn is_funded_by(entry: &Entry, programme: Option<&Subject>) -> bool {
    programme.is_none_or(|(publisher, slug)| {
        entry
            .funding()
            .any(|to| to.publisher() == *publisher && to.slug() == slug)
    })
}
