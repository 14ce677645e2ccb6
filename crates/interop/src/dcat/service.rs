//! Describes services as public services of CPSV-AP 3.2.

use kreisnetz_entries::entry::{Entry, ServiceView};
use kreisnetz_entries::vocabulary::{CHANNEL, TOPIC};
use kreisnetz_identity::Ags;

use super::graph::Graph;
use super::names::{self, adms, authority, cpsv, cv, dcat, dct, foaf, kn, skos, xsd};
use super::{Catalog, Item, agent};

/// Adds the catalog's services to the graph.
pub(super) fn add(graph: &mut Graph, catalog: &Catalog<'_>) {
    for item in catalog.entries.iter().filter(|item| is_service(item.entry)) {
        add_service(graph, catalog, item);
    }
}

pub(super) fn is_service(entry: &Entry) -> bool {
    entry.service().is_some()
}

fn add_service(graph: &mut Graph, catalog: &Catalog<'_>, item: &Item<'_>) {
    let entry = item.entry;
    let Some(service) = entry.service() else {
        return;
    };
    let iri = names::entry_in(catalog, entry.slug().as_str());
    graph.add_type(&iri, cpsv::PUBLIC_SERVICE);
    graph.text(
        &iri,
        dct::IDENTIFIER,
        &names::identifier(&catalog.id, entry.slug().as_str()),
    );
    graph.title(&iri, entry, item.is_recalled);
    if let Some(text) = entry.description().or(entry.summary()) {
        graph.lang_map(&iri, dct::DESCRIPTION, text);
    }
    add_status(graph, entry, &iri);
    graph.link(&iri, cv::HAS_COMPETENT_AUTHORITY, &names::agent(catalog));
    for (tag, _) in entry
        .title()
        .into_iter()
        .flat_map(|title| title.iter().collect::<Vec<_>>())
    {
        if let Some(language) = agent::language(graph, tag) {
            graph.link(&iri, dct::LANGUAGE, &language);
        }
    }
    for keyword in entry.keywords() {
        graph.lang_text(&iri, dcat::KEYWORD, keyword, "de");
    }
    for term in entry.topics().filter_map(|topic| TOPIC.term(topic)) {
        let area = format!("urn:x-kreisnetz:topic:{}", term.value);
        graph.link(&iri, cv::THEMATIC_AREA, &area);
        graph.concept(&area, term.de, "de");
        graph.lang_text(&area, skos::PREF_LABEL, term.en, "en");
    }
    add_area(graph, catalog, &service, &iri);
    for key in service.leika() {
        let classified = format!("urn:de:fim:leika:leistung:{key}");
        graph.link(&iri, cv::IS_CLASSIFIED_BY, &classified);
        graph.concept(&classified, key, "de");
    }
    if let Some(days) = service.processing_days() {
        graph.typed(
            &iri,
            cv::PROCESSING_TIME,
            &format!("P{days}D"),
            xsd::DURATION,
        );
    }
    add_channels(graph, catalog, entry, &iri);
    add_fees(graph, catalog, entry, &iri);
    add_contact(graph, catalog, entry, &iri);
}

/// Adds the service's lifecycle state to `graph`, both unchanged and mapped to the EU
/// `dataset-status` vocabulary.
fn add_status(graph: &mut Graph, entry: &Entry, iri: &str) {
    let Some(state) = entry.state() else { return };
    let code = match state {
        "planned" | "trial" => "DEVELOP",
        "operation" => "COMPLETED",
        "suspended" | "discontinued" => "WITHDRAWN",
        _ => return graph.text(iri, kn::STATE, state),
    };
    let status = authority("dataset-status", code);
    graph.link(iri, adms::STATUS, &status);
    graph.concept(&status, code, "en");
    graph.text(iri, kn::STATE, state);
}

/// Adds the service area, defaulting to the publisher's location.
fn add_area(graph: &mut Graph, catalog: &Catalog<'_>, service: &ServiceView<'_>, iri: &str) {
    let areas: Vec<Ags> = service
        .area()
        .into_iter()
        .filter_map(|ags| ags.parse().ok())
        .collect();
    for ags in &areas {
        let location = names::geocoding(*ags);
        graph.link(iri, dct::SPATIAL, &location);
        graph.add_type(&location, dct::LOCATION);
    }
    if areas.is_empty() {
        for location in agent::locations(catalog) {
            graph.link(iri, dct::SPATIAL, &location);
        }
    }
}

fn add_channels(graph: &mut Graph, catalog: &Catalog<'_>, entry: &Entry, iri: &str) {
    let identifier = names::identifier(&catalog.id, entry.slug().as_str());
    let channels = entry
        .service()
        .into_iter()
        .flat_map(|service| service.channels().collect::<Vec<_>>());
    for (index, (channel, _)) in channels.enumerate() {
        let name = format!("{iri}#channel-{}", index + 1);
        graph.link(iri, cv::HAS_CHANNEL, &name);
        graph.add_type(&name, cv::CHANNEL);
        graph.text(
            &name,
            dct::IDENTIFIER,
            &format!("{identifier}#channel-{}", index + 1),
        );
        if let Some(term) = CHANNEL.term(channel) {
            let channel_type = format!("urn:x-kreisnetz:channel:{}", term.value);
            graph.link(&name, dct::TYPE, &channel_type);
            graph.concept(&channel_type, term.de, "de");
        }
    }
}

fn add_fees(graph: &mut Graph, catalog: &Catalog<'_>, entry: &Entry, iri: &str) {
    let identifier = names::identifier(&catalog.id, entry.slug().as_str());
    let fees = entry
        .service()
        .map(|service| service.fees())
        .unwrap_or_default();
    for (index, fee) in fees.iter().enumerate() {
        let Some(cents) = fee.cents() else { continue };
        let name = format!("{iri}#cost-{}", index + 1);
        graph.link(iri, cv::HAS_COST, &name);
        graph.add_type(&name, cv::COST);
        graph.text(
            &name,
            dct::IDENTIFIER,
            &format!("{identifier}#cost-{}", index + 1),
        );
        graph.typed(
            &name,
            cv::HAS_VALUE,
            &format!("{}.{:02}", cents / 100, cents % 100),
            xsd::DOUBLE,
        );
        let euro = authority("currency", "EUR");
        graph.link(&name, cv::CURRENCY, &euro);
        graph.concept(&euro, "Euro", "de");
        if let Some(description) = fee.what() {
            graph.lang_map(&name, dct::DESCRIPTION, description);
        }
    }
}

fn add_contact(graph: &mut Graph, catalog: &Catalog<'_>, entry: &Entry, iri: &str) {
    let contact = entry.contact().or_else(|| catalog.county?.contact());
    let pages: Vec<&str> = entry
        .service()
        .into_iter()
        .flat_map(|service| service.channels())
        .filter_map(|(_, url)| url)
        .collect();
    if contact.is_none() && pages.is_empty() {
        return;
    }
    let point = format!("{iri}#contact");
    graph.link(iri, cv::CONTACT_POINT, &point);
    graph.add_type(&point, cv::CONTACT_POINT_CLASS);
    if let Some(email) = contact.and_then(|contact| contact.email()) {
        graph.text(&point, cv::EMAIL, email);
    }
    if let Some(phone) = contact.and_then(|contact| contact.phone()) {
        graph.text(&point, cv::TELEPHONE, phone);
    }
    // CPSV-AP 3.2 channels have no URL property, so export the URLs as contact pages.
    for page in pages {
        graph.link(&point, cv::CONTACT_PAGE, page);
        graph.add_type(page, foaf::DOCUMENT);
    }
}
