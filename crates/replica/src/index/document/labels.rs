//! Extra search terms for an entry, in addition to the words in its text.

use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::schema::licence::{self, Family};
use kreisnetz_entries::task;
use kreisnetz_entries::vocabulary::publiccode;
use kreisnetz_entries::vocabulary::{ASSET_TYPE, AUDIENCE, REPORT_TYPE, TOPIC};
use kreisnetz_identity::Class;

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
            if publisher.identity.class() == Class::County {
                labels.push(county.designation());
            }
        }
    }
    if let Some(kind) = entry.kind() {
        labels.extend([kind.label("de"), kind.label("en")]);
    }

    let mut terms: Vec<_> = entry.topics().map(|topic| TOPIC.term(topic)).collect();
    let audience = entry
        .body()
        .into_iter()
        .flat_map(|body| body.texts("audience"));
    terms.extend(audience.map(|audience| AUDIENCE.term(audience)));
    let report_type = entry.report().and_then(|report| report.report_type());
    terms.extend(report_type.map(|value| REPORT_TYPE.term(value.value())));
    if let Some(asset) = entry.asset() {
        terms.extend(
            asset
                .asset_type()
                .map(|value| ASSET_TYPE.term(value.value())),
        );
        if let Some(licence) = asset.licence() {
            labels.extend([licence, licence_names(licence)]);
        }
    }
    labels.extend(
        terms
            .into_iter()
            .flatten()
            .flat_map(|term| [term.de, term.en]),
    );

    labels.extend(
        entry
            .tasks()
            .flat_map(|id| ["de", "en"].map(|language| task::label(id, language))),
    );
    if let Some(software) = entry.asset().and_then(|asset| asset.software()) {
        let categories = software
            .texts("categories")
            .filter_map(publiccode::category);
        let scopes = software.texts("scopes").filter_map(publiccode::scope);
        labels.extend(
            categories
                .chain(scopes)
                .flat_map(|known| [known.term.de, known.synonyms]),
        );
    }

    let programmes: Vec<_> = entry.funding().collect();
    labels.extend(programmes.iter().map(|programme| programme.slug().as_str()));
    labels.join("\n")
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
