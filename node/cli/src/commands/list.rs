//! `list`: browses the catalogs by topic, county, date or use.

pub(super) mod county;
pub(super) mod entries;
mod members;
pub(super) mod publisher;
pub(super) mod tasks;

use kreisnetz_api::facets::Facet;
use kreisnetz_api::failure::{Cause, Failure, failure};
use kreisnetz_api::i18n::{Language, msg};
use kreisnetz_api::{ApiResponse, Document, FacetValue, PublisherData, SearchData, SearchRequest};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::lenient;
use kreisnetz_entries::schema::{self, Schema};
use kreisnetz_entries::task;
use kreisnetz_entries::text::slugify;
use kreisnetz_entries::vocabulary::{ASSET_TYPE, AssetType, TOPIC};
use kreisnetz_wording::labels;
use kreisnetz_wording::text::capitalize;
use serde::Serialize;

use super::search::{self, Query, Sort};
use crate::connect::{Backend, open};
use crate::render::page::{Page, Row, Window};
use crate::session::Session;

/// Names for all types of asset that are read, and not operated.
const DOCUMENTS: [&str; 5] = [
    "documents",
    "document",
    "dokumente",
    "dokument",
    "unterlagen",
];

#[derive(clap::Parser, Debug)]
#[command(name = "list", aliases = ["liste", "auflisten", "ls"])]
pub(super) struct ListArgs {
    #[command(flatten)]
    query: Query,
}

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum View {
    Topics,
    Counties,
    Neighbours,
    Tasks,
    Others,
    Newest,
    MostUsed,
    All,
    Mine,
}

/// The accepted names of each view: first English, then German, then synonyms.
#[rustfmt::skip]
pub(super) const VIEWS: &[(View, &[&str])] = &[
    (View::Topics, &["topics", "themen", "handlungsfelder", "categories", "kategorien", "tags"]),
    (View::Counties, &["counties", "kreise", "landkreise", "members", "mitglieder", "publishers", "anbieter", "districts", "catalogs", "kataloge"]),
    (View::Neighbours, &["neighbours", "nachbarn", "neighbors", "nearby", "nachbarkreise"]),
    (View::Tasks, &["tasks", "aufgaben"]),
    (View::Others, &["others", "andere", "similar", "aehnliche", "vergleichbare"]),
    (View::Newest, &["newest", "neueste", "new", "latest", "recent", "neu", "neuste"]),
    (View::MostUsed, &["most-used", "meistgenutzt", "meistgenutzte", "popular", "top", "beliebt", "beliebteste"]),
    (View::All, &["all", "alle", "alles", "entries", "eintraege", "solutions", "loesungen", "angebote", "apps", "projects", "projekte"]),
    (View::Mine, &["mine", "meine", "own", "eigene"]),
];

impl View {
    pub(crate) fn by_name(name: &str) -> Option<Self> {
        let name = slugify(name);
        let found = VIEWS
            .iter()
            .find(|(_, names)| names.contains(&name.as_str()));
        found.map(|(view, _)| *view)
    }
}

#[derive(Serialize)]
struct Topics {
    items: Vec<FacetValue>,
}

impl Document for Topics {
    const SCHEMA: &'static str = "kreisnetz.list.topics/1";
}

pub(super) async fn run(session: &mut Session<'_>, args: ListArgs) -> Result<u8, Failure> {
    browse(session, args.query).await
}

/// Prints a list of entries. `query.words` selects the view and its filter.
pub(super) async fn browse(session: &mut Session<'_>, mut query: Query) -> Result<u8, Failure> {
    let words = std::mem::take(&mut query.words);
    let name = words.join(" ");

    // Further words begin with a county after `neighbours` or `others`, and otherwise a topic or a kind.
    let (view, rest) = split_view(&words);
    let has_filter = !rest.is_empty() && !matches!(view, View::Neighbours | View::Others);
    if has_filter {
        let is_added = add_filter(&mut query, &rest);
        if !is_added {
            let backend = open(session).await?;
            let publisher = find_publisher(&backend, &rest, &name).await?;
            query.publisher.push(publisher.publisher.slug);
        }
    }

    match view {
        View::Topics => topics(session, query).await,
        View::Counties => members::all(session, query).await,
        View::Neighbours => members::neighbours(session, query, &rest).await,
        View::Tasks => tasks::all(session, query).await,
        View::Others => tasks::of_others(session, query, &rest).await,
        View::Newest => entries(session, &name, query, Sort::Fresh).await,
        // Without words, this order begins with what can be reused.
        View::All => entries(session, &name, query, Sort::Relevance).await,
        View::MostUsed => {
            query.min_adopters.get_or_insert(1);
            entries(session, &name, query, Sort::Adopters).await
        }
        View::Mine => {
            query.publisher.push("self".to_owned());
            entries(session, &name, query, Sort::Fresh).await
        }
    }
}

/// Splits `words` into the view that they begin with and the rest. The default view is `all`.
fn split_view(words: &[String]) -> (View, String) {
    let Some((first, rest)) = words.split_first() else {
        return (View::All, String::new());
    };
    let whole = words.join(" ");
    if let Some(view) = View::by_name(&whole) {
        (view, String::new())
    } else if let Some(view) = View::by_name(first) {
        (view, rest.join(" "))
    } else {
        (View::All, whole)
    }
}

/// Finds the publisher `name`. If it is not even a county, the `typed` words are a usage error.
async fn find_publisher(
    backend: &Backend,
    name: &str,
    typed: &str,
) -> Result<PublisherData, Failure> {
    match county::find(backend, name).await {
        Err(failure) if failure.cause() == Some(&Cause::UnknownPublisher) => {
            Err(failure!("error-usage-list", value = %typed)
                .hint(msg!("hint-usage-list", words = %search::shell_safe(name))))
        }
        result => result,
    }
}

/// Interprets `name` as an entry kind, topic, task, federal state or type, and adds it to `query` as a filter.
/// Returns `false` if it is none of these.
fn add_filter(query: &mut Query, name: &str) -> bool {
    let wanted = slugify(name);
    let is_named = |schema: &&Schema| {
        let labels = Language::ALL.map(|language| schema.label(language.tag()));
        wanted.strip_suffix('s') == Some(schema.name)
            || labels
                .iter()
                .flat_map(|label| [label.singular, label.plural])
                .chain([schema.name])
                .any(|label| slugify(label) == wanted)
    };

    if let Some(schema) = schema::all().find(is_named) {
        query.kind.push(schema.name.to_owned());
    } else if wanted == "questions" {
        query.kind.push(Kind::Request.name().to_owned());
    } else if DOCUMENTS.contains(&wanted.as_str()) {
        let types = ASSET_TYPE.values().filter_map(AssetType::from_value);
        for document in types.filter(|sort| sort.is_document()) {
            query.facet.push(format!("type={}", document.value()));
        }
    } else if let Some(topic) = Facet::by_name("topic").and_then(|facet| facet.value(name)) {
        query.topic.push(topic);
    } else if let Some(task) = task::by_label(name) {
        query.facet.push(format!("task={}", task.id()));
    } else if let Some(land) = lenient::land(name)
        && !county::is_official(name)
    {
        query.land.push(land);
    } else if let Some(filter) = named_facet(name) {
        query.facet.push(filter);
    } else {
        return false;
    }
    true
}

/// Returns the filter for a word such as "Strategien", "Modellregionen" or "mitnutzen".
fn named_facet(name: &str) -> Option<String> {
    // Most labels are singular.
    let mut forms = ["", "e", "n", "en", "s"]
        .into_iter()
        .filter_map(|ending| name.strip_suffix(ending));
    forms.find_map(|word| {
        ["type", "region", "availability"]
            .into_iter()
            .find_map(|facet| Some(format!("{facet}={}", Facet::by_name(facet)?.value(word)?)))
    })
}

/// Returns whether `query` does more than select rows.
fn has_filters(query: &Query) -> bool {
    let unfiltered = Query {
        limit: query.limit,
        offset: query.offset,
        all: query.all,
        ..Query::default()
    };
    *query != unfiltered
}

/// Wraps `data` in a response with the same metadata as `from`.
fn derived<T: Document, U>(data: T, from: ApiResponse<U>) -> ApiResponse<T> {
    let mut response = ApiResponse::new(data, from.as_of, from.source);
    response.warnings = from.warnings;
    response
}

async fn entries(
    session: &mut Session<'_>,
    name: &str,
    mut query: Query,
    sort: Sort,
) -> Result<u8, Failure> {
    query.sort.get_or_insert(sort);
    entries::print(session, &format!("list {name}"), query).await
}

/// Runs `query` and returns only its facet counts. Fails if `-o` or `--sort` is set.
async fn count(
    session: &Session<'_>,
    backend: &Backend,
    query: &Query,
    view: &str,
) -> Result<ApiResponse<SearchData>, Failure> {
    let command = format!("list {view}");
    crate::args::reject(query.sort.is_some(), "--sort", &command)?;

    let request = SearchRequest {
        limit: Some(0),
        offset: 0,
        ..search::request(session, query.clone())
    };
    backend.call(&request).await
}

async fn topics(session: &mut Session<'_>, query: Query) -> Result<u8, Failure> {
    let mut found = count(session, &open(session).await?, &query, "topics").await?;
    let all = found.data.facets.remove("topic").unwrap_or_default();
    let total = all.len() as u64;
    // There are few topics, and a reader chooses among all of them.
    let window = Window {
        offset: query.offset.unwrap_or(0),
        limit: query.limit,
    };
    let items = window.select(all);

    let screen = session.screen;
    let language = screen.language;
    let label = |topic: &FacetValue| labels::term(&TOPIC, language, &topic.value);
    let rows = items.iter().map(|topic| Row {
        reference: topic.value.clone(),
        title: capitalize(&label(topic)),
        sort: screen.say(msg!("row-topic")),
        details: vec![
            topic.value.clone(),
            screen.say(msg!("row-entries", count = topic.count)),
        ],
        ..Row::default()
    });
    let record =
        |topic: &FacetValue| vec![topic.value.clone(), topic.count.to_string(), label(topic)];
    let page = Page::new(screen, String::new(), rows.collect())
        .or_records(screen, items.iter().map(record))
        .with_details_footer(screen, window.count(screen, items.len(), total));

    session.print_page("list topics", &derived(Topics { items }, found), page)?;
    Ok(0)
}

#[cfg(test)]
mod tests {
    #[test]
    fn lists_are_named_by_type_in_the_plural() {
        for (name, filter) in [
            ("Strategien", "type=strategy"),
            ("Erprobungen", "type=trial"),
            ("Modellregionen", "region=model-region"),
            ("Produkte", "availability=product"),
            ("mitnutzen", "availability=joinable"),
        ] {
            assert_eq!(super::named_facet(name).as_deref(), Some(filter));
        }
    }
}
