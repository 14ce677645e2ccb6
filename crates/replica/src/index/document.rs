//! Converts entries into search index documents.

mod family;
mod labels;

use std::collections::{BTreeMap, BTreeSet};

use jiff::tz::TimeZone;
use kreisnetz_api::facets::{MIN_ADOPTERS, OTHER_KINDS, PRODUCTS};
use kreisnetz_catalog::Leaf;
use kreisnetz_entries::county::CountyType;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::language::LangMap;
use kreisnetz_entries::schema::{Schema, licence};
use kreisnetz_entries::vocabulary::State;
use kreisnetz_identity::Class;
use kreisnetz_search::{Document, LocalText};

use crate::derived::{Derived, KnownPublisher, links};

/// Maximum value accepted by the "minimum number of adopters" filter.
pub const MIN_ADOPTERS_MAX: u64 = 100;

/// Facets that are used for filtering but never displayed.
pub mod hidden {
    /// The filters that select entries with files, costs or an evaluation, as `(filter name,
    /// facet)` pairs. They use separate facets so that they combine with AND.
    pub const HAS: [(&str, &str); 3] = [
        ("files", HAS_FILES),
        ("cost", HAS_COST),
        ("evaluation", HAS_EVALUATION),
    ];
    pub(super) const HAS_FILES: &str = "has_files";
    pub(super) const HAS_COST: &str = "has_cost";
    pub(super) const HAS_EVALUATION: &str = "has_evaluation";
    /// Facet containing the slugs of an entry's adopters.
    pub const ADOPTED_BY: &str = "adopted_by";
    /// Whether `name` is a hidden facet.
    pub fn contains(name: &str) -> bool {
        name == ADOPTED_BY || HAS.iter().any(|(_, facet)| *facet == name)
    }
    /// The value that stands for `true` in a boolean facet.
    pub const YES: &str = "yes";
}

/// An entry's adoption and evaluation data for the search index.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct AdoptionSummary {
    pub confirmed: u64,
    /// Whether some county has not confirmed its adoption for over a year.
    pub has_unconfirmed: bool,
    /// Slugs of all adopters whose adoption has not ended.
    pub slugs: Vec<String>,
    /// Whether any adoption of the product states costs.
    pub has_costs: bool,
    /// Whether somebody other than its maker has evaluated the entry.
    pub is_evaluated: bool,
}

/// Builds the document for a valid entry.
pub(crate) fn document(
    publisher: &KnownPublisher,
    leaf: &Leaf,
    entry: &Entry,
    fingerprint: u64,
    adopters: &AdoptionSummary,
    derived: &Derived,
) -> Document {
    let updated = publisher.updated_at(leaf.rev(), Some(entry));
    let is_use = entry.adoption().is_some() && entry.product().is_some();

    let mut facets = entry_facets(publisher, entry);
    if is_use {
        facets.insert("kind".to_owned(), vec![PRODUCTS.to_owned()]);
    }
    add_adoption_facets(&mut facets, adopters);

    let funding_keys = entry
        .funding()
        .map(|named| links::funding_key(&(named.publisher(), named.slug().clone())));

    Document {
        publisher: *publisher.identity.publisher().as_bytes(),
        slug: leaf.slug().to_string(),
        reference: format!("{}/{}", publisher.slug(), leaf.slug()),
        fingerprint,
        labels: labels::build(publisher, entry),
        family: family::build(publisher.identity.publisher(), entry, derived),
        kind: entry.kind().map_or(OTHER_KINDS, Kind::name).to_owned(),
        texts: texts(publisher, entry),
        facets,
        links: funding_keys.chain(links::keys(entry)).collect(),
        expires: expires(entry),
        updated: i64::try_from(updated.as_seconds()).unwrap_or(i64::MAX),
        adopters_confirmed: adopters.confirmed,
        is_author_counted: is_use,
        has_unconfirmed_use: adopters.has_unconfirmed,
        is_evaluated: adopters.is_evaluated,
        is_unready: matches!(entry.state(), Some(State::Planned | State::Discontinued)),
    }
}

/// The values of a document's facets, by name.
type Facets = BTreeMap<String, Vec<String>>;

fn entry_facets(publisher: &KnownPublisher, entry: &Entry) -> Facets {
    let mut facets = Facets::new();
    // A mirror is not its publisher's work, so no list of what a county offers contains it.
    if entry.mirror().is_none() {
        let land = publisher.identity.ags().map(|ags| ags.land().to_owned());
        set_facet(&mut facets, "publisher", [publisher.stable_slug()]);
        set_facet(&mut facets, "land", land);
        set_facet(&mut facets, "level", [level(publisher)]);
    }

    let state = entry.state().map(|state| state.to_string());
    let year = entry.modified().map(|day| day.year().to_string());
    let programmes = entry
        .funding()
        .map(|programme| programme.slug().to_string());
    set_facet(&mut facets, "topic", entry.topics());
    set_facet(&mut facets, "task", entry.tasks());
    set_facet(&mut facets, "state", state);
    set_facet(&mut facets, "year", year);
    set_facet(&mut facets, "funding", programmes);
    set_facet(&mut facets, "lang", languages(entry));

    if let Some(expression) = entry.asset().and_then(|asset| asset.licence())
        && licence::is_known(expression)
    {
        let family = licence::family(expression);
        set_facet(&mut facets, "licence_family", [family.name()]);
    }
    if entry.manifest().is_some() && entry.schema().is_some_and(Schema::has_files) {
        set_facet(&mut facets, hidden::HAS_FILES, [hidden::YES]);
    }
    if entry.costs().is_some() {
        set_facet(&mut facets, hidden::HAS_COST, [hidden::YES]);
    }
    for (name, values) in entry.facets() {
        set_facet(&mut facets, name, values);
    }
    facets
}

/// Adds the facets that depend on what others say about the entry.
fn add_adoption_facets(facets: &mut Facets, adopters: &AdoptionSummary) {
    let reached = (1..=adopters.confirmed.min(MIN_ADOPTERS_MAX)).map(|number| number.to_string());
    facets.insert(MIN_ADOPTERS.to_owned(), reached.collect());
    facets.insert(hidden::ADOPTED_BY.to_owned(), adopters.slugs.clone());
    if adopters.has_costs {
        set_facet(facets, hidden::HAS_COST, [hidden::YES]);
    }
    if adopters.is_evaluated {
        set_facet(facets, hidden::HAS_EVALUATION, [hidden::YES]);
    }
}

/// Sets a facet, unless there are no values.
fn set_facet(facets: &mut Facets, name: &str, values: impl IntoIterator<Item = impl Into<String>>) {
    let values: Vec<String> = values.into_iter().map(Into::into).collect();
    if !values.is_empty() {
        facets.insert(name.to_owned(), values);
    }
}

/// Returns when the entry expires, as a Unix timestamp. This is 23:59:59 UTC on its expiry date.
fn expires(entry: &Entry) -> Option<i64> {
    let next = entry
        .expiry_date()?
        .tomorrow()
        .ok()?
        .to_zoned(TimeZone::UTC)
        .ok()?;
    Some(next.timestamp().as_second() - 1)
}

/// Returns the publisher's administrative level, such as "county" or "city".
fn level(publisher: &KnownPublisher) -> &'static str {
    match publisher.identity.class() {
        Class::Municipality => "municipality",
        Class::Partner => "partner",
        Class::County
            if publisher
                .county()
                .is_some_and(|county| county.county_type() == CountyType::City) =>
        {
            "city"
        }
        Class::County => "county",
    }
}

/// Returns the languages in which any of the entry's texts is written.
fn languages(entry: &Entry) -> BTreeSet<&str> {
    let texts = [entry.title(), entry.summary(), entry.description()];
    let adoption_texts = entry.adoption().map(|_| entry.body_texts());
    let texts = texts.into_iter().flatten();
    texts
        .chain(adoption_texts.into_iter().flatten())
        .flat_map(|text| text.iter().map(|(language, _)| language))
        .chain(entry.adoption().map(|_| "de"))
        .collect()
}

fn texts(publisher: &KnownPublisher, entry: &Entry) -> Vec<LocalText> {
    let fixed_title = adoption_title(publisher, entry);
    let languages = languages(entry);
    let primary = languages.get("de").or(languages.first()).copied();

    let local_text = |language: &str| {
        let title = match &fixed_title {
            Some(title) => title.clone(),
            None => text_in(entry.title(), language),
        };
        LocalText {
            lang: language.to_owned(),
            title,
            summary: text_in(entry.summary(), language),
            description: description_text(entry, language),
            other: other_text(entry, language, primary == Some(language)),
        }
    };
    languages.into_iter().map(local_text).collect()
}

fn text_in(map: Option<LangMap<'_>>, language: &str) -> String {
    let text = map.and_then(|map| map.get(language));
    text.unwrap_or_default().to_owned()
}

/// Builds an adoption's title from the slug of the adopted entry, not from that entry's text. This
/// way, the adoption's document need not change when the adopted entry is erased.
fn adoption_title(publisher: &KnownPublisher, entry: &Entry) -> Option<String> {
    let adoption = entry.adoption()?;
    if let Some(product) = entry.product() {
        return Some(product.name.to_owned());
    }
    let slug = adoption.about()?.slug().as_str().replace('-', " ");
    Some(format!("{slug} in {}", publisher.claim().name()))
}

/// Returns the text for [`LocalText::other`].
fn other_text(entry: &Entry, language: &str, is_primary: bool) -> String {
    // Index language-neutral text only once, under the primary language.
    let mut lines = if is_primary {
        neutral_terms(entry)
    } else {
        Vec::new()
    };
    if let Some(asset) = entry.asset() {
        let features = asset
            .features()
            .into_iter()
            .filter_map(|feature| feature.get(language));
        lines.extend(features.map(str::to_owned));
    }
    lines.join("\n")
}

fn description_text(entry: &Entry, language: &str) -> String {
    let texts = entry.description().into_iter().chain(entry.body_texts());
    texts
        .filter_map(|text| text.get(language))
        .collect::<Vec<_>>()
        .join("\n")
}

fn neutral_terms(entry: &Entry) -> Vec<String> {
    let (adoption, product) = (entry.adoption(), entry.product());
    // The slug of a product use only repeats the name.
    let slug =
        (adoption.is_none() || product.is_none()).then(|| entry.slug().as_str().replace('-', " "));
    let names = [
        product.and_then(|product| product.vendor),
        adoption.and_then(|adoption| adoption.provider()),
        entry.body().and_then(|body| body.text("funder")),
    ];
    let standards = entry
        .asset()
        .into_iter()
        .flat_map(|asset| asset.standards());
    let terms = names
        .into_iter()
        .flatten()
        .chain(entry.keywords())
        .chain(standards);
    slug.into_iter().chain(terms.map(str::to_owned)).collect()
}
