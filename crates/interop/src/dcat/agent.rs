//! Describes the publisher as an organisation with a location.

use kreisnetz_entries::county::{self, County};
use kreisnetz_identity::Class;

use super::Catalog;
use super::graph::Graph;
use super::names::{self, dct, foaf, skos};

/// ADMS publisher type for counties, cities and municipalities.
const LOCAL_AUTHORITY: &str = "http://purl.org/adms/publishertype/LocalAuthority";

pub(super) fn add(graph: &mut Graph, catalog: &Catalog<'_>) {
    let agent = names::agent(catalog);
    graph.add_type(&agent, foaf::AGENT);
    graph.text(&agent, foaf::NAME, catalog.name);
    graph.lang_text(&agent, dct::TITLE, catalog.name, "de");
    graph.lang_text(&agent, skos::PREF_LABEL, catalog.name, "de");

    let identifier = catalog
        .ags
        .map_or_else(|| catalog.id.to_string(), |ags| ags.to_string());
    graph.text(&agent, dct::IDENTIFIER, &identifier);

    // A partner may be a university, an association or a company, so its type is unknown.
    if catalog.class != Class::Partner {
        graph.link(&agent, dct::TYPE, LOCAL_AUTHORITY);
        graph.concept(LOCAL_AUTHORITY, "Local Authority", "en");
    }

    for location in locations(catalog) {
        graph.link(&agent, dct::SPATIAL, &location);
        graph.add_type(&location, dct::LOCATION);
        graph.lang_text(&location, skos::PREF_LABEL, catalog.name, "de");
    }
}

/// Returns the IRIs of the publisher's location, falling back to Germany.
pub(super) fn locations(catalog: &Catalog<'_>) -> Vec<String> {
    let nuts3 = catalog
        .ags
        .filter(|ags| !ags.is_municipality())
        .and_then(county::by_ags)
        .map(County::nuts3);

    let key = catalog.ags.map(names::geocoding);
    let nuts3 = nuts3.map(|code| format!("http://data.europa.eu/nuts/code/{code}"));
    let locations: Vec<String> = key.into_iter().chain(nuts3).collect();

    if locations.is_empty() {
        vec![names::authority("country", "DEU")]
    } else {
        locations
    }
}

/// Adds a language to the graph and returns its IRI, or `None` if the tag is not supported.
pub(super) fn language(graph: &mut Graph, tag: &str) -> Option<String> {
    let code = match tag {
        "de" | "de-simple" => "DEU",
        "en" => "ENG",
        "fr" => "FRA",
        "nl" => "NLD",
        "pl" => "POL",
        "cs" => "CES",
        "da" => "DAN",
        _ => return None,
    };
    let language = names::authority("language", code);
    graph.add_type(&language, dct::LINGUISTIC_SYSTEM);
    Some(language)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use kreisnetz_identity::PublisherId;

    use super::*;
    use crate::dcat::{Format, export};

    #[test]
    fn only_local_authorities_have_a_publisher_type() {
        let export_as = |class| {
            let id = PublisherId::from_bytes([7; 32]);
            let name = "Wirtschaftsförderung";
            let catalog = Catalog {
                id,
                class,
                ags: None,
                name,
                export_url: None,
                county: None,
                entries: Vec::new(),
            };
            String::from_utf8(export(&[catalog], Format::Turtle).unwrap()).unwrap()
        };
        assert!(export_as(Class::County).contains("publishertype/LocalAuthority"));
        assert!(!export_as(Class::Partner).contains("publishertype"));
    }
}
