//! Describes the publisher as an organisation with a location.

use kreisnetz_identity::Class;

use super::Catalogue;
use super::graph::Graph;
use super::names::{self, cv, dct, foaf, skos};

/// ADMS publisher type for counties, cities and municipalities.
const LOCAL_AUTHORITY: &str = "http://purl.org/adms/publishertype/LocalAuthority";

/// Adds the publisher to the graph.
pub(super) fn add(graph: &mut Graph, catalogue: &Catalogue<'_>) {
    let agent = names::agent(catalogue);
    graph.a(&agent, foaf::AGENT);
    graph.a(&agent, cv::PUBLIC_ORGANISATION);
    graph.text(&agent, foaf::NAME, catalogue.name);
    graph.words(&agent, dct::TITLE, catalogue.name, "de");
    graph.words(&agent, skos::PREF_LABEL, catalogue.name, "de");
    let identifier = catalogue
        .ags
        .map_or_else(|| catalogue.id.to_string(), |ags| ags.to_string());
    graph.text(&agent, dct::IDENTIFIER, &identifier);
    // A partner may be a university, an association or a company, so its type is unknown.
    if catalogue.class != Class::Partner {
        graph.link(&agent, dct::TYPE, LOCAL_AUTHORITY);
        graph.concept(LOCAL_AUTHORITY, "Local Authority", "en");
    }
    for place in places(catalogue) {
        graph.link(&agent, dct::SPATIAL, &place);
        graph.a(&place, dct::LOCATION);
        graph.words(&place, skos::PREF_LABEL, catalogue.name, "de");
    }
}

/// Returns the publisher's location IRIs, from its AGS and NUTS code. Defaults to Germany if it has
/// neither.
pub(super) fn places(catalogue: &Catalogue<'_>) -> Vec<String> {
    let nuts3 = catalogue.county.and_then(|entry| entry.county()?.nuts3());
    let key = catalogue.ags.map(names::place);
    let nuts3 = nuts3.map(|code| format!("http://data.europa.eu/nuts/code/{code}"));
    let places: Vec<String> = key.into_iter().chain(nuts3).collect();
    if places.is_empty() {
        vec![names::authority("country", "DEU")]
    } else {
        places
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
    graph.a(&language, dct::LINGUISTIC_SYSTEM);
    Some(language)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use kreisnetz_identity::PublisherId;

    use super::*;
    use crate::dcat::{Format, Profile, export};

    #[test]
    fn partners_have_no_publisher_type() {
        let of = |class| {
            let (id, name) = (PublisherId::from_bytes([7; 32]), "Wirtschaftsförderung");
            let catalogue = Catalogue {
                id,
                class,
                ags: None,
                name,
                export_url: None,
                county: None,
                entries: Vec::new(),
            };
            String::from_utf8(export(&[catalogue], Profile::De3, Format::Turtle).unwrap()).unwrap()
        };
        assert!(of(Class::County).contains("publishertype/LocalAuthority"));
        assert!(!of(Class::Partner).contains("publishertype"));
    }
}
