//! Extra search terms for an entry, in addition to the words in its text.

use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::schema::licence::{self, Family};
use kreisnetz_entries::task;
use kreisnetz_entries::vocabulary::{ASSET_TYPE, AUDIENCE, REPORT_TYPE, TOPIC, Term};

use crate::derived::KnownPublisher;

/// Builds an entry's search labels, such as its publisher, topics and licence.
pub(super) fn build(publisher: &KnownPublisher, entry: &Entry) -> String {
    let name = publisher.claim().name();
    let slug = publisher.stable_slug();
    let ags = publisher.identity.ags().map(|ags| ags.to_string());

    let mut labels = Vec::new();
    if entry.mirror().is_none() {
        labels.extend([&*name, &slug]);
        labels.extend(ags.as_deref());
        if let Some(county) = publisher.county() {
            labels.extend([county.land(), land_abbreviation(county.land_code())]);
            labels.push(county.designation());
        }
    }
    if let Some(kind) = entry.kind() {
        labels.extend([kind.label("de"), kind.label("en")]);
    }
    if entry.is_joinable() {
        labels.push("mitnutzen Mitnutzung join");
    }
    if let Some(licence) = entry.asset().and_then(|asset| asset.licence()) {
        labels.extend([licence, licence_names(licence)]);
    }

    for term in vocabulary_terms(entry) {
        labels.extend([term.de, term.en]);
    }
    for id in entry.tasks() {
        labels.extend([task::label(id, "de"), task::label(id, "en")]);
    }

    let programmes: Vec<_> = entry.funding().collect();
    labels.extend(programmes.iter().map(|programme| programme.slug().as_str()));
    labels.join("\n")
}

/// Returns the known terms for an entry's topics, audiences and type.
fn vocabulary_terms(entry: &Entry) -> Vec<&'static Term> {
    let mut terms: Vec<&'static Term> = entry
        .topics()
        .filter_map(|topic| TOPIC.term(topic))
        .collect();
    terms.extend(
        entry
            .audiences()
            .filter_map(|audience| AUDIENCE.term(audience)),
    );
    if let Some(report_type) = entry.report().and_then(|report| report.report_type()) {
        terms.extend(REPORT_TYPE.term(report_type.value()));
    }
    if let Some(asset_type) = entry.asset().and_then(|asset| asset.asset_type()) {
        terms.extend(ASSET_TYPE.term(asset_type.value()));
    }
    terms
}

fn land_abbreviation(code: &str) -> &str {
    match code {
        "BW" => "BW BaWü",
        "MV" => "MV MeckPomm",
        "NI" => "Nds",
        "NW" => "NRW",
        "RP" => "RLP",
        "ST" => "LSA",
        other => other,
    }
}

fn licence_names(expression: &str) -> &'static str {
    match licence::family(expression) {
        _ if !licence::is_known(expression) => "Lizenz",
        Family::NotOpen => "Lizenz proprietär",
        _ if expression.starts_with("CC") => "offene freie Lizenz Open-Source Creative Commons",
        Family::OpenData => "offene freie Lizenz Open-Data",
        Family::Permissive | Family::Copyleft | Family::PublicDomain => {
            "offene freie Lizenz Open-Source quelloffen OSS FOSS"
        }
    }
}
