//! Namespaces and IRIs of exported resources.

use kreisnetz_identity::{Ags, PublisherId};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

use super::Catalog;

/// The bytes to percent-encode in a path (RFC 3986, section 2.3).
const PATH: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'.')
    .remove(b'_')
    .remove(b'~')
    .remove(b'/');

/// Declares vocabularies as modules of constants.
macro_rules! vocabulary {
    ($($module:ident = $base:literal { $($name:ident = $local:literal),* $(,)? })*) => {
        $(pub(crate) mod $module { $(pub(crate) const $name: &str = concat!($base, $local);)* })*

        /// Prefixes with their namespaces, for Turtle and RDF/XML.
        pub const PREFIXES: &[(&str, &str)] = &[$((stringify!($module), $base)),*];
    };
}

vocabulary! {
    adms = "http://www.w3.org/ns/adms#" { STATUS = "status" }
    dcat = "http://www.w3.org/ns/dcat#" {
        CATALOG = "Catalog", CATALOG_RECORD = "CatalogRecord", RECORD = "record", DATASET_OF = "dataset", DATASET = "Dataset",
        RESOURCE = "Resource", CONTACT_POINT = "contactPoint", KEYWORD = "keyword", THEME = "theme", LANDING_PAGE = "landingPage",
        VERSION = "version", DISTRIBUTION_OF = "distribution", DISTRIBUTION = "Distribution", ACCESS_URL = "accessURL",
        DOWNLOAD_URL = "downloadURL", BYTE_SIZE = "byteSize", DATA_SERVICE = "DataService", SERVICE = "service",
        ENDPOINT_URL = "endpointURL", SERVES_DATASET = "servesDataset",
    }
    dcatap = "http://data.europa.eu/r5r/" { AVAILABILITY = "availability" }
    dcatde = "http://dcat-ap.de/def/dcatde/" {
        LEVEL = "politicalGeocodingLevelURI", ATTRIBUTION = "licenseAttributionByText",
    }
    dct = "http://purl.org/dc/terms/" {
        TITLE = "title", DESCRIPTION = "description", PUBLISHER = "publisher", LANGUAGE = "language", LICENSE = "license",
        MODIFIED = "modified", ISSUED = "issued", IDENTIFIER = "identifier", SPATIAL = "spatial", TYPE = "type", FORMAT = "format",
        RIGHTS = "rights", RIGHTS_STATEMENT = "RightsStatement", LINGUISTIC_SYSTEM = "LinguisticSystem", LOCATION = "Location",
        LICENSE_DOCUMENT = "LicenseDocument", MEDIA_TYPE_OR_EXTENT = "MediaTypeOrExtent",
        PROVENANCE = "provenance", PROVENANCE_STATEMENT = "ProvenanceStatement",
    }
    foaf = "http://xmlns.com/foaf/0.1/" {
        AGENT = "Agent", NAME = "name", HOMEPAGE = "homepage", PRIMARY_TOPIC = "primaryTopic", DOCUMENT = "Document",
    }
    hydra = "http://www.w3.org/ns/hydra/core#" {
        COLLECTION = "Collection", TOTAL_ITEMS = "totalItems", VIEW = "view", PARTIAL_COLLECTION_VIEW = "PartialCollectionView",
        FIRST = "first", LAST = "last", NEXT = "next", PREVIOUS = "previous", PAGED_COLLECTION = "PagedCollection", NEXT_PAGE = "nextPage",
    }
    rdf = "http://www.w3.org/1999/02/22-rdf-syntax-ns#" { TYPE = "type" }
    rdfs = "http://www.w3.org/2000/01/rdf-schema#" { LABEL = "label", COMMENT = "comment" }
    skos = "http://www.w3.org/2004/02/skos/core#" { CONCEPT = "Concept", PREF_LABEL = "prefLabel" }
    spdx = "http://spdx.org/rdf/terms#" {
        CHECKSUM_OF = "checksum", CHECKSUM = "Checksum", ALGORITHM = "algorithm", ALGORITHM_CLASS = "ChecksumAlgorithm",
        SHA256 = "checksumAlgorithm_sha256", VALUE = "checksumValue",
    }
    vcard = "http://www.w3.org/2006/vcard/ns#" { KIND = "Kind", FN = "fn", HAS_EMAIL = "hasEmail", HAS_TELEPHONE = "hasTelephone" }
    xsd = "http://www.w3.org/2001/XMLSchema#" {
        DATE = "date", HEX_BINARY = "hexBinary", INTEGER = "integer", NON_NEGATIVE_INTEGER = "nonNegativeInteger",
    }
}

/// Returns an IRI from an authority table of the EU Publications Office.
pub(super) fn authority(table: &str, code: &str) -> String {
    format!("http://publications.europa.eu/resource/authority/{table}/{code}")
}

/// Returns an entry's `dct:identifier`, which is independent of the exporting node.
pub fn identifier(publisher: &PublisherId, slug: &str) -> String {
    format!("kreisnetz:{publisher}/{slug}")
}

/// Returns an entry's IRI: a URL under the publisher's export URL, or a URN if it has none.
pub fn entry(publisher: &PublisherId, export_url: Option<&str>, slug: &str) -> String {
    match export_url {
        Some(base) => format!("{}/dcat/entry/{slug}", base.trim_end_matches('/')),
        None => format!("urn:x-kreisnetz:{publisher}:{slug}"),
    }
}

pub(super) fn entry_in(catalog: &Catalog<'_>, slug: &str) -> String {
    entry(&catalog.id, catalog.export_url, slug)
}

/// Returns the IRI of the catalog itself.
pub(super) fn catalog(catalog: &Catalog<'_>) -> String {
    match catalog.export_url {
        Some(base) => format!("{}/dcat/catalog", base.trim_end_matches('/')),
        None => format!("urn:x-kreisnetz:{}", catalog.id),
    }
}

/// Returns the IRI of the publisher.
pub(super) fn agent(catalog: &Catalog<'_>) -> String {
    format!("{}#publisher", self::catalog(catalog))
}

pub(super) fn file(asset: &str, path: &str) -> String {
    format!("{asset}#{}", utf8_percent_encode(path, PATH))
}

/// Returns the download URL of an asset file.
pub(super) fn download(asset: &str, path: &str) -> String {
    format!("{asset}/files/{}", utf8_percent_encode(path, PATH))
}

/// Returns the DCAT-AP.de IRI that identifies the county or municipality with the code `ags`.
pub(crate) fn geocoding(ags: Ags) -> String {
    let table = if ags.is_municipality() {
        "municipalityKey"
    } else {
        "districtKey"
    };
    format!("http://dcat-ap.de/def/politicalGeocoding/{table}/{ags}")
}
