//! Maps that show the members, the adopters of an entry, or a topic. Each map comes with an
//! equivalent table.

use std::collections::{BTreeMap, BTreeSet};

use askama::Template;
use kreisnetz_api::facets::Facet;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Message, msg};
use kreisnetz_api::{Admission, FacetValue, Publisher, SearchRequest};
use kreisnetz_entries::vocabulary::TOPIC;
use kreisnetz_entries::vocabulary::{MODEL_REGION, Stage};
use kreisnetz_wording::text::line;
use kreisnetz_wording::{adopters, labels};

use crate::card::SHARED;
use crate::exchange::Response;
use crate::geometry::{Geometry, MAPS, Shape};
use crate::links::Link;
use crate::table::{Cell, Row, Table};
use crate::ui::{Ui, county_of};

/// Maximum number of counties that are numbered on the map.
const NUMBERED_MAX: usize = 12;

#[derive(Template)]
#[template(path = "map.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    view: &'a View,
    /// The map's background, as an SVG path.
    ground: String,
    /// Counties with their CSS classes, in drawing order.
    areas: Vec<(&'static Shape, &'static str)>,
    numbers: Vec<(usize, &'static Shape)>,
    /// The legend: CSS classes and their labels.
    key: Vec<(&'static str, String)>,
    table: Table,
    zoom: Vec<Link>,
}

/// A county's role on the map. The variants are in display order.
#[derive(Clone, Copy, Eq, Ord, PartialEq, PartialOrd)]
enum Role {
    Provider,
    Running,
    Preparing,
    Ended,
    Own,
    Member,
}

struct MapItem {
    publisher: Publisher,
    role: Role,
    fact: String,
    /// The distance from our county, by which the list is sorted.
    kilometres: Option<u64>,
}

/// A place that has an outline on the current map.
struct Area<'a> {
    /// The place's position in the table, starting at 1.
    number: usize,
    place: &'a MapItem,
    shape: &'static Shape,
}

struct View {
    title: String,
    geometry: &'static Geometry,
    tabs: Vec<Link>,
    topics: Vec<Link>,
    /// The entry whose adopters are shown.
    entry: Option<Link>,
    places: Vec<MapItem>,
}

impl Role {
    /// Returns the role's CSS class.
    fn name(self) -> &'static str {
        match self {
            Self::Provider => "provider",
            Self::Running => "running",
            Self::Preparing => "preparing",
            Self::Ended => "ended",
            Self::Own => "own",
            Self::Member => "member",
        }
    }
}

pub(crate) fn page(ui: &Ui<'_>) -> Result<Response, Failure> {
    let view = &View::new(ui)?;
    let areas = view.areas();
    let marked: BTreeSet<_> = areas.iter().map(|area| area.shape.ags).collect();
    let unmarked = view
        .geometry
        .shapes
        .iter()
        .filter(|shape| !marked.contains(shape.ags));
    let numbered = if view.is_numbered() { &areas[..] } else { &[] };
    // The most important roles come first, and must be drawn on top.
    let in_drawing_order = areas.iter().rev();

    Response::html(&Page {
        ui,
        view,
        ground: unmarked.map(|shape| shape.path).collect(),
        areas: in_drawing_order
            .map(|area| (area.shape, area.place.role.name()))
            .collect(),
        numbers: numbered
            .iter()
            .map(|area| (area.number, area.shape))
            .collect(),
        key: legend(ui, view, &areas),
        table: table(ui, view),
        zoom: zoom_links(ui, view.geometry, &areas),
    })
}

fn legend(ui: &Ui<'_>, view: &View, areas: &[Area<'_>]) -> Vec<(&'static str, String)> {
    let roles: BTreeSet<_> = areas.iter().map(|area| area.place.role).collect();
    let meaning = |role: Role| match role {
        Role::Provider => msg!("web-map-provider"),
        Role::Running => msg!("web-map-running"),
        Role::Preparing => msg!("web-map-preparing"),
        Role::Ended => msg!("web-map-ended"),
        Role::Own => msg!("web-map-own"),
        Role::Member if view.topics.is_empty() => msg!("web-map-member"),
        Role::Member => msg!("web-map-with-entries"),
    };
    roles
        .into_iter()
        .map(|role| (role.name(), ui.say(meaning(role))))
        .collect()
}

/// Links from a federal state to Germany, or from Germany to the states that have `areas`.
fn zoom_links(ui: &Ui<'_>, geometry: &Geometry, areas: &[Area<'_>]) -> Vec<Link> {
    if !geometry.land.is_empty() {
        return vec![Link::new(
            ui.say(msg!("web-map-germany")),
            ui.with_parameter("land", ""),
        )];
    }

    let laender: BTreeSet<_> = areas.iter().map(|area| &area.shape.ags[..2]).collect();
    laender
        .into_iter()
        .map(|land| Link::new(labels::land(land), ui.with_parameter("land", land)))
        .collect()
}

fn table(ui: &Ui<'_>, view: &View) -> Table {
    let rows = view.places.iter().enumerate().map(|(index, place)| {
        let [name, land, fact] = place.texts();
        let name = if view.is_numbered() {
            format!("{}. {name}", index + 1)
        } else {
            name
        };
        let name = Cell::new(name)
            .link(ui.publisher_href(&place.publisher))
            .note(land);
        let cells = vec![name, Cell::new(fact)];
        Row::new(cells, place.publisher.admission == Admission::Own)
    });

    let caption = if ui.has_county() {
        msg!("web-map-caption")
    } else {
        msg!("web-counties")
    };
    let [name, _, fact] = view.headings(ui).map(Cell::new);
    Table {
        caption: ui.say(caption),
        headings: vec![name, fact],
        rows: rows.collect(),
    }
}

impl View {
    fn new(ui: &Ui<'_>) -> Result<Self, Failure> {
        let land = match ui.parameter("land") {
            Some(land) => parse_facet_value("land", land)?,
            None => String::new(),
        };
        let reference = ui.parameter("ref");
        let show = match ui.parameter("show") {
            Some(show) => show,
            None if reference.is_some() => "adopters",
            None => "publishers",
        };

        let tab = |label: Message, value| {
            Link::new(
                ui.say(label),
                ui.href("/map", [("show", value), ("land", land.as_str())]),
            )
            .current(show == value)
        };
        let mut view = Self {
            title: ui.say(msg!("web-map-all")),
            geometry: MAPS.iter().find(|map| map.land == land).unwrap_or(&MAPS[0]),
            tabs: vec![
                tab(msg!("web-map-all"), "publishers"),
                tab(msg!("web-by-topic"), "topic"),
                tab(msg!("web-map-model-regions"), MODEL_REGION),
            ],
            topics: Vec::new(),
            entry: None,
            places: Vec::new(),
        };

        match (show, reference) {
            ("publishers", _) => view.add_members(ui, None)?,
            (MODEL_REGION, _) => {
                view.title = ui.say(msg!("web-map-model-regions-title"));
                view.add_members(ui, None)?;
                view.places.retain(|place| {
                    county_of(&place.publisher).is_some_and(|county| county.is_model_region())
                });
            }
            ("topic", topic) => view.add_topic(ui, topic)?,
            ("adopters", Some(reference)) => view.add_adopters(ui, reference)?,
            _ => return Err(Failure::from(ErrorCode::Usage)),
        }

        if !land.is_empty() {
            view.title = format!("{}: {}", labels::land(&land), view.title);
            view.places
                .retain(|place| place.publisher.land.as_ref() == Some(&land));
        }
        view.places
            .sort_by_key(|place| (place.role, place.kilometres.unwrap_or(u64::MAX)));
        Ok(view)
    }

    fn add_members(&mut self, ui: &Ui<'_>, topic: Option<&String>) -> Result<(), Failure> {
        let request = SearchRequest {
            topic: topic.into_iter().cloned().collect(),
            facet: only_shared(),
            counted_facets: Some(&["publisher"]),
            ..ui.search_request(0)
        };
        let counts: BTreeMap<_, _> = facet_values(ui, &request, "publisher")?
            .into_iter()
            .map(|facet_value| (facet_value.value, facet_value.count))
            .collect();

        for member in ui.distinct_members() {
            let count = counts
                .get(member.stable_slug())
                .copied()
                .unwrap_or_default();
            if count > 0 || topic.is_none() {
                let role = if member.admission == Admission::Own {
                    Role::Own
                } else {
                    Role::Member
                };
                self.places
                    .push(MapItem::new(ui, member, role, ui.number(count)));
            }
        }
        Ok(())
    }

    fn add_topic(&mut self, ui: &Ui<'_>, selected: Option<&str>) -> Result<(), Failure> {
        let request = SearchRequest {
            facet: only_shared(),
            counted_facets: Some(&["topic"]),
            ..ui.search_request(0)
        };
        let topics = facet_values(ui, &request, "topic")?;
        let Some(selected) = selected.or(topics.first().map(|topic| topic.value.as_str())) else {
            return Ok(());
        };
        let selected = parse_facet_value("topic", selected)?;

        self.title = ui.say(msg!(
            "web-map-topic",
            value = labels::term(&TOPIC, ui.language, &selected)
        ));
        self.topics = topics
            .iter()
            .map(|topic| {
                Link::new(
                    labels::term(&TOPIC, ui.language, &topic.value),
                    ui.with_parameter("ref", &topic.value),
                )
                .current(topic.value == selected)
            })
            .collect();
        self.add_members(ui, Some(&selected))
    }

    fn add_adopters(&mut self, ui: &Ui<'_>, reference: &str) -> Result<(), Failure> {
        let entry_data = ui.show(reference)?.data;
        self.title = ui.say(msg!("web-map-who", value = entry_data.entry.title));
        self.tabs
            .push(Link::new(ui.say(msg!("web-adopters")), ui.same_at("/map")).current(true));
        self.entry = Some(Link::new(
            line(&entry_data.entry.title),
            ui.entry_href(&entry_data.entry.reference),
        ));

        if let Some(publisher) = entry_data.entry.author() {
            self.places.push(MapItem::new(
                ui,
                publisher,
                Role::Provider,
                ui.say(msg!("web-map-provider")),
            ));
        }
        // The provider may run its own work, and has its place already.
        let provider = entry_data.entry.author();
        let adopters = entry_data.all_adopters();
        for adopter in adopters.filter(|adopter| Some(&adopter.publisher) != provider) {
            let role = match adopter.stage {
                Stage::Operation => Role::Running,
                Stage::Ended => Role::Ended,
                _ => Role::Preparing,
            };
            self.places.push(MapItem::new(
                ui,
                &adopter.publisher,
                role,
                adopters::stage(
                    ui.language,
                    adopter.stage,
                    adopter.is_document,
                    adopter.since,
                ),
            ));
        }

        if let Some(own) = &ui.overview.own
            && self.places.iter().all(|place| place.publisher.id != own.id)
        {
            self.places.push(MapItem::new(
                ui,
                own,
                Role::Own,
                ui.say(msg!("web-map-unused")),
            ));
        }
        Ok(())
    }

    fn areas(&self) -> Vec<Area<'_>> {
        let areas = (1..).zip(&self.places).filter_map(|(number, place)| {
            let shape = self.geometry.shape(place.publisher.ags.as_ref()?)?;
            Some(Area {
                number,
                place,
                shape,
            })
        });
        areas.collect()
    }

    const fn is_numbered(&self) -> bool {
        self.places.len() <= NUMBERED_MAX
    }

    fn headings(&self, ui: &Ui<'_>) -> [String; 3] {
        let fact = if self.entry.is_some() {
            msg!("web-stage")
        } else {
            msg!("web-map-reusable")
        };
        [msg!("web-county"), msg!("web-facet-land"), fact].map(|heading| ui.say(heading))
    }
}

impl MapItem {
    fn new(ui: &Ui<'_>, publisher: &Publisher, role: Role, fact: String) -> Self {
        Self {
            publisher: publisher.clone(),
            role,
            fact,
            kilometres: ui
                .overview
                .own
                .as_ref()
                .and_then(|own| distance_km(own, publisher)),
        }
    }

    fn texts(&self) -> [String; 3] {
        [
            line(&self.publisher.name),
            self.publisher
                .land
                .as_deref()
                .map(labels::land)
                .unwrap_or_default(),
            self.fact.clone(),
        ]
    }
}

/// Returns the distance between the centres of two counties, rounded up to 10 km.
fn distance_km(one: &Publisher, other: &Publisher) -> Option<u64> {
    Some(
        county_of(one)?
            .distance_km(county_of(other)?)?
            .next_multiple_of(10),
    )
}

/// Returns the filter for what a county's page counts as its solutions.
fn only_shared() -> Vec<String> {
    vec![format!("availability={}", SHARED.join(","))]
}

/// Returns the values of `facet` among the hits of `request`, with their counts.
fn facet_values(
    ui: &Ui<'_>,
    request: &SearchRequest,
    facet: &str,
) -> Result<Vec<FacetValue>, Failure> {
    let mut results = ui.source.search(request)?.data;
    Ok(results.facets.remove(facet).unwrap_or_default())
}

fn parse_facet_value(facet: &str, word: &str) -> Result<String, Failure> {
    Facet::by_name(facet)
        .and_then(|facet| facet.value(word))
        .ok_or(Failure::from(ErrorCode::NotFound))
}
