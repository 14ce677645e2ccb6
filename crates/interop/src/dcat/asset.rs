//! Exports the entries that have files or a repository as DCAT datasets.

use std::collections::BTreeSet;

use kreisnetz_entries::entry::{Contact, Entry, FileView};
use kreisnetz_entries::manifest::Manifest;
use kreisnetz_entries::task;
use kreisnetz_entries::vocabulary::State;
use kreisnetz_entries::vocabulary::topic;

use super::graph::Graph;
use super::names::{
    self, adms, authority, dcat, dcatap, dcatde, dct, foaf, rdfs, spdx, vcard, xsd,
};
use super::{Catalog, Item, agent, licence};

/// A `dcat:Distribution`: a file or a source repository.
struct Distribution {
    iri: String,
    title: Option<String>,
    access: String,
    download: Option<String>,
    format: Option<&'static str>,
    licence: Option<String>,
    file: Option<(u64, String)>,
}

impl Distribution {
    /// Whether the distribution has an HTTP(S) URL.
    fn is_reachable(&self) -> bool {
        self.access.starts_with("https://") || self.access.starts_with("http://")
    }
}

/// Adds the catalog and its datasets to the graph.
///
/// An entry is included only if it has a public file or repository.
pub(super) fn add(graph: &mut Graph, catalog: &Catalog<'_>) {
    let iri = names::catalog(catalog);
    let datasets: Vec<(&Item<'_>, Vec<Distribution>)> = catalog
        .entries
        .iter()
        .map(|item| (item, distributions(catalog, item)))
        .filter(|(_, found)| !found.is_empty())
        .collect();

    describe_catalog(graph, catalog, &iri);
    if let Some(base) = catalog.export_url {
        graph.link(&iri, foaf::HOMEPAGE, base);
        graph.add_type(base, foaf::DOCUMENT);
        add_data_service(graph, catalog, &iri, base, &datasets);
    }
    for (item, found) in &datasets {
        add_record(graph, catalog, &iri, item.entry);
        add_dataset(graph, catalog, item, found);
    }
}

/// Adds the properties of the catalog itself.
fn describe_catalog(graph: &mut Graph, catalog: &Catalog<'_>, iri: &str) {
    let title = format!("kreisnetz-Katalog {}", catalog.name);
    let description = "Signierter Katalog der digitalen Dienste und nachnutzbaren Lösungen.";
    graph.add_type(iri, dcat::CATALOG);
    graph.lang_text(iri, dct::TITLE, &title, "de");
    graph.lang_text(iri, dct::DESCRIPTION, description, "de");
    graph.link(iri, dct::PUBLISHER, &names::agent(catalog));
    if let Some(german) = agent::language(graph, "de") {
        graph.link(iri, dct::LANGUAGE, &german);
    }

    let licence_iri = "http://dcat-ap.de/def/licenses/dl-zero-de/2.0";
    graph.link(iri, dct::LICENSE, licence_iri);
    graph.add_type(licence_iri, dct::LICENSE_DOCUMENT);

    let modified = catalog
        .entries
        .iter()
        .filter_map(|item| item.entry.modified())
        .max();
    graph.date(iri, dct::MODIFIED, modified);
    for location in agent::locations(catalog) {
        graph.link(iri, dct::SPATIAL, &location);
    }
}

/// Describes the export endpoint as a `dcat:DataService`.
fn add_data_service(
    graph: &mut Graph,
    catalog: &Catalog<'_>,
    catalog_iri: &str,
    base: &str,
    datasets: &[(&Item<'_>, Vec<Distribution>)],
) {
    let iri = format!("{catalog_iri}#interface");
    graph.add_type(&iri, dcat::DATA_SERVICE);
    graph.lang_text(&iri, dct::TITLE, "kreisnetz-Ausgabe", "de");
    graph.link(&iri, dcat::ENDPOINT_URL, base);
    graph.link(&iri, dct::PUBLISHER, &names::agent(catalog));
    for (item, _) in datasets {
        graph.link(
            &iri,
            dcat::SERVES_DATASET,
            &names::entry_in(catalog, item.entry.slug().as_str()),
        );
    }
    graph.link(catalog_iri, dcat::SERVICE, &iri);
}

fn add_record(graph: &mut Graph, catalog: &Catalog<'_>, catalog_iri: &str, entry: &Entry) {
    let iri = names::entry_in(catalog, entry.slug().as_str());
    let record = format!("{iri}#record");
    graph.link(catalog_iri, dcat::RECORD, &record);
    graph.link(catalog_iri, dcat::DATASET_OF, &iri);
    graph.add_type(&record, dcat::CATALOG_RECORD);
    graph.link(&record, foaf::PRIMARY_TOPIC, &iri);
    graph.date(&record, dct::ISSUED, entry.issued());
    graph.date(&record, dct::MODIFIED, entry.modified());
}

fn add_dataset(
    graph: &mut Graph,
    catalog: &Catalog<'_>,
    item: &Item<'_>,
    distributions: &[Distribution],
) {
    let entry = item.entry;
    let iri = names::entry_in(catalog, entry.slug().as_str());
    graph.add_type(&iri, dcat::DATASET);
    // Required by the German SHACL shape for `CatalogRecord`.
    graph.add_type(&iri, dcat::RESOURCE);

    graph.title(&iri, entry, item.is_recalled);
    if let Some(text) = entry.description().or(entry.summary()).or(entry.title()) {
        graph.lang_map(&iri, dct::DESCRIPTION, text);
    }
    graph.link(&iri, dct::PUBLISHER, &names::agent(catalog));
    graph.text(
        &iri,
        dct::IDENTIFIER,
        &names::identifier(&catalog.id, entry.slug().as_str()),
    );
    match entry.mirror() {
        Some(mirror) => add_provenance(graph, &iri, mirror.source().unwrap_or_default()),
        None => add_contact_and_area(graph, catalog, &iri, entry),
    }

    add_keywords(graph, &iri, entry);
    add_themes(graph, &iri, entry);
    graph.date(&iri, dct::ISSUED, entry.issued());
    graph.date(&iri, dct::MODIFIED, entry.modified());
    add_languages(graph, &iri, entry);
    add_landing_pages(graph, &iri, entry);
    if let Some(version) = entry.content_version() {
        graph.text(&iri, dcat::VERSION, version);
    }
    graph.link(
        &iri,
        dcatap::AVAILABILITY,
        &authority("planned-availability", "AVAILABLE"),
    );

    for distribution in distributions {
        graph.link(&iri, dcat::DISTRIBUTION_OF, &distribution.iri);
        add_distribution(graph, catalog, entry, distribution);
    }
}

fn add_contact_and_area(graph: &mut Graph, catalog: &Catalog<'_>, iri: &str, entry: &Entry) {
    if let Some(contact) = entry.contact().or_else(|| catalog.county?.contact()) {
        add_contact_point(graph, iri, &contact);
    }
    for location in agent::locations(catalog) {
        graph.link(iri, dct::SPATIAL, &location);
    }
    if let Some(ags) = catalog.ags {
        let level = if ags.is_municipality() {
            "municipality"
        } else {
            "administrativeDistrict"
        };
        graph.link(
            iri,
            dcatde::LEVEL,
            &format!("http://dcat-ap.de/def/politicalGeocoding/Level/{level}"),
        );
    }
}

/// Adds a provenance statement for a mirrored entry.
fn add_provenance(graph: &mut Graph, iri: &str, source: &str) {
    let statement = format!("{iri}#provenance");
    graph.link(iri, dct::PROVENANCE, &statement);
    graph.add_type(&statement, dct::PROVENANCE_STATEMENT);
    let german = format!("Gespiegelt aus {source}; nicht vom Hersteller signiert.");
    graph.lang_text(&statement, rdfs::LABEL, &german, "de");
    let english = format!("Mirrored from {source}; not signed by its maker.");
    graph.lang_text(&statement, rdfs::LABEL, &english, "en");
}

fn add_keywords(graph: &mut Graph, iri: &str, entry: &Entry) {
    for keyword in entry.keywords() {
        graph.lang_text(iri, dcat::KEYWORD, keyword, "de");
    }
    for term in entry.tasks().filter_map(task::by_id).map(|task| task.term) {
        graph.lang_text(iri, dcat::KEYWORD, term.de, "de");
        graph.lang_text(iri, dcat::KEYWORD, term.en, "en");
    }
}

fn add_themes(graph: &mut Graph, iri: &str, entry: &Entry) {
    let themes: BTreeSet<&str> = entry.topics().filter_map(topic::theme).collect();
    for theme in themes {
        graph.link(iri, dcat::THEME, &authority("data-theme", theme));
    }
}

/// Adds the languages in which the entry has a title.
fn add_languages(graph: &mut Graph, iri: &str, entry: &Entry) {
    let tags: BTreeSet<&str> = entry
        .title()
        .into_iter()
        .flat_map(|title| title.iter().map(|(tag, _)| tag))
        .collect();
    for tag in tags {
        if let Some(language) = agent::language(graph, tag) {
            graph.link(iri, dct::LANGUAGE, &language);
        }
    }
}

fn add_landing_pages(graph: &mut Graph, iri: &str, entry: &Entry) {
    let homepages = entry.links().filter(|link| link.rel() == Some("homepage"));
    for url in homepages.filter_map(|link| link.url()) {
        graph.link(iri, dcat::LANDING_PAGE, url);
        graph.add_type(url, foaf::DOCUMENT);
    }
}

/// Adds a contact point. Contacts are always offices, never individuals.
fn add_contact_point(graph: &mut Graph, iri: &str, contact: &Contact<'_>) {
    let point = format!("{iri}#contact");
    graph.link(iri, dcat::CONTACT_POINT, &point);
    graph.add_type(&point, vcard::KIND);
    if let Some((_, role)) = contact.role().and_then(|role| role.best("de")) {
        graph.text(&point, vcard::FN, role);
    }
    if let Some(email) = contact.email() {
        graph.link(&point, vcard::HAS_EMAIL, &format!("mailto:{email}"));
    }
    if let Some(phone) = contact.phone().map(kreisnetz_entries::lenient::phone) {
        graph.link(&point, vcard::HAS_TELEPHONE, &format!("tel:{phone}"));
    }
}

fn add_distribution(
    graph: &mut Graph,
    catalog: &Catalog<'_>,
    entry: &Entry,
    distribution: &Distribution,
) {
    let iri = &distribution.iri;
    graph.add_type(iri, dcat::DISTRIBUTION);
    if let Some(title) = &distribution.title {
        graph.lang_text(iri, dct::TITLE, title, "de");
    }
    graph.link(iri, dcat::ACCESS_URL, &distribution.access);
    if let Some(download) = &distribution.download {
        graph.link(iri, dcat::DOWNLOAD_URL, download);
    }
    if let Some(format) = distribution.format {
        let format = authority("file-type", format);
        graph.link(iri, dct::FORMAT, &format);
        graph.add_type(&format, dct::MEDIA_TYPE_OR_EXTENT);
    }

    add_licence(graph, catalog, entry, distribution);
    if let Some(state) = status_code(entry) {
        graph.link(iri, adms::STATUS, &authority("distribution-status", state));
    }
    if let Some((size, sha256)) = &distribution.file {
        add_size_and_checksum(graph, iri, *size, sha256);
    }
}

/// Adds the licence of a distribution, its attribution and its SPDX expression.
fn add_licence(
    graph: &mut Graph,
    catalog: &Catalog<'_>,
    entry: &Entry,
    distribution: &Distribution,
) {
    let iri = &distribution.iri;
    let spdx = distribution.licence.as_deref().unwrap_or("NONE");
    let (licence_iri, needs_attribution) = licence::to_dcat_ap_de(spdx);
    graph.link(iri, dct::LICENSE, &licence_iri);
    graph.add_type(&licence_iri, dct::LICENSE_DOCUMENT);

    if needs_attribution {
        let holder = rights_holder(entry).unwrap_or(catalog.name);
        graph.text(iri, dcatde::ATTRIBUTION, holder);
    }
    if distribution.licence.is_some() {
        let rights = format!("{iri}.rights");
        graph.link(iri, dct::RIGHTS, &rights);
        graph.add_type(&rights, dct::RIGHTS_STATEMENT);
        graph.text(&rights, rdfs::LABEL, &format!("SPDX: {spdx}"));
    }
}

/// Returns the copyright owner. A mirrored entry that names none is attributed to its repository.
fn rights_holder(entry: &Entry) -> Option<&str> {
    let asset = entry.asset()?;
    if entry.mirror().is_some() {
        asset.copyright().or(asset.repository())
    } else {
        asset.copyright()
    }
}

fn add_size_and_checksum(graph: &mut Graph, iri: &str, size: u64, sha256: &str) {
    graph.typed(
        iri,
        dcat::BYTE_SIZE,
        &size.to_string(),
        xsd::NON_NEGATIVE_INTEGER,
    );

    let checksum = format!("{iri}.sha256");
    graph.link(iri, spdx::CHECKSUM_OF, &checksum);
    graph.add_type(&checksum, spdx::CHECKSUM);
    graph.link(&checksum, spdx::ALGORITHM, spdx::SHA256);
    graph.add_type(spdx::SHA256, spdx::ALGORITHM_CLASS);
    graph.typed(&checksum, spdx::VALUE, sha256, xsd::HEX_BINARY);
}

/// Maps the entry's state to a code from the EU distribution status table.
fn status_code(entry: &Entry) -> Option<&'static str> {
    Some(match entry.state() {
        None if entry.asset().is_some() => return None,
        Some(State::Planned) => "DEVELOP",
        Some(State::Discontinued) => "DEPRECATED",
        _ => "COMPLETED",
    })
}

/// Whether the entry counts as a DCAT dataset, i.e. has a public file or repository.
pub(super) fn is_dataset(catalog: &Catalog<'_>, item: &Item<'_>) -> bool {
    !distributions(catalog, item).is_empty()
}

/// Counts the entry's files that have no public URL.
pub(super) fn count_unreachable(catalog: &Catalog<'_>, item: &Item<'_>) -> usize {
    all_distributions(catalog, item)
        .iter()
        .filter(|distribution| !distribution.is_reachable())
        .count()
}

/// Annotates the catalog with the number of omitted files, if there are any.
pub(super) fn note_omissions(graph: &mut Graph, catalog: &Catalog<'_>, files: usize) {
    if files == 0 {
        return;
    }
    let iri = names::catalog(catalog);
    let german = format!(
        "Unvollständig: Dateien ohne öffentliche Adresse ({files}) fehlen, ebenso Datensätze, die nur \
         aus solchen Dateien bestehen. Ihr Anbieter muss export_url im Eintrag „node“ angeben."
    );
    graph.lang_text(&iri, rdfs::COMMENT, &german, "de");
    let english = format!(
        "Incomplete: files without a public address ({files}) are omitted, and so are datasets that \
         have only such files. Their publisher must set export_url in its node entry."
    );
    graph.lang_text(&iri, rdfs::COMMENT, &english, "en");
}

/// Returns the entry's distributions that have an HTTP(S) URL.
fn distributions(catalog: &Catalog<'_>, item: &Item<'_>) -> Vec<Distribution> {
    let mut found = all_distributions(catalog, item);
    found.retain(Distribution::is_reachable);
    found
}

/// Returns all of the entry's distributions, even those without an HTTP(S) URL.
fn all_distributions(catalog: &Catalog<'_>, item: &Item<'_>) -> Vec<Distribution> {
    let entry = item.entry;
    let iri = names::entry_in(catalog, entry.slug().as_str());
    let asset = entry.asset();
    let licence = asset.and_then(|asset| asset.licence()).map(str::to_owned);

    // Folders are not expanded, because a portal would list every file as a separate
    // distribution.
    let mut found = Vec::new();
    for listed in entry.files() {
        let Some(path) = listed.path() else {
            continue;
        };
        let file = size_and_digest(item.manifest.as_ref(), path);
        let is_downloadable = catalog.export_url.is_some() && file.is_some();
        found.push(Distribution {
            iri: names::file(&iri, path),
            title: Some(german_label(listed).unwrap_or(path).to_owned()),
            access: iri.clone(),
            download: is_downloadable.then(|| names::download(&iri, path)),
            format: file_type(path),
            licence: licence.clone(),
            file,
        });
    }

    if let Some(repository) = asset.and_then(|asset| asset.repository()) {
        found.push(Distribution {
            iri: format!("{iri}#repository"),
            title: Some("Quelltext".to_owned()),
            access: repository.to_owned(),
            download: None,
            format: None,
            licence,
            file: None,
        });
    }
    found
}

fn german_label(file: FileView<'_>) -> Option<&str> {
    let (_, label) = file.label()?.best("de")?;
    Some(label)
}

/// Returns a file's size and SHA-256, or `None` if the manifest is missing or `path` is a folder.
fn size_and_digest(manifest: Option<&Manifest>, path: &str) -> Option<(u64, String)> {
    let file = manifest?
        .files()
        .iter()
        .find(|file| file.path().as_str() == path)?;
    Some((file.size(), hex::encode(file.sha256())))
}

/// Maps the file extension to a code from the EU file type table.
fn file_type(path: &str) -> Option<&'static str> {
    let (_, extension) = path.rsplit_once('.')?;
    Some(match extension.to_ascii_lowercase().as_str() {
        "csv" => "CSV",
        "json" => "JSON",
        "jsonld" => "JSON_LD",
        "ttl" => "RDF_TURTLE",
        "rdf" => "RDF_XML",
        "xml" => "XML",
        "html" | "htm" => "HTML",
        "pdf" => "PDF",
        "zip" => "ZIP",
        "geojson" => "GEOJSON",
        "txt" | "md" => "TXT",
        "xlsx" => "XLSX",
        "ods" => "ODS",
        "docx" => "DOCX",
        "odt" => "ODT",
        "png" => "PNG",
        "svg" => "SVG",
        _ => return None,
    })
}
