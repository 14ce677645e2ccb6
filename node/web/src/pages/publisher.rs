//! The profile of a county or another publisher.

use askama::Template;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{msg, utc_day};
use kreisnetz_api::{
    Admission, CountyData, CountyRequest, Entry, Publisher, PublisherData, ShowData, UsedSolution,
};
use kreisnetz_entries::reference::EntryName;
use kreisnetz_entries::task;
use kreisnetz_entries::vocabulary::{Stage, TOPIC};
use kreisnetz_wording::adopters;
use kreisnetz_wording::text::{capitalize, format_list, join_nonempty, line};
use kreisnetz_wording::{heads, labels, related};

use crate::card::Card;
use crate::exchange::Response;
use crate::geometry::{self, Geometry, Shape};
use crate::icons;
use crate::links::{Link, encode_segments, mailto};
use crate::table::{Cell, Detail, Figure, Row, Table};
use crate::teaser::Teaser;
use crate::ui::{Ui, full_name};

/// Maximum number of its own entries that are shown.
const ENTRIES_MAX: u64 = 54;
/// Maximum number of solutions that are named for a similar county.
const TITLES_MAX: usize = 8;
/// Maximum number of vouching counties that are named.
const VOUCHERS_MAX: usize = 5;

#[derive(Template)]
#[template(path = "publisher.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    kicker: String,
    name: String,
    /// The publisher's summary, as `(language tag, text)`.
    summary: Option<(&'a str, String)>,
    warning: Option<String>,
    figures: Vec<Figure>,
    short_name: String,
    meta: Vec<String>,
    /// The outline of the county, and its place in `germany`.
    shapes: Option<(&'static Shape, &'static Shape)>,
    germany: &'static Geometry,
    cards: Vec<Card>,
    /// What is in use and what is planned, each with the id and the heading of its section.
    uses: [(&'static str, String, Vec<Field>); 2],
    /// The entries that are no cards, with their heading.
    lists: [(String, Vec<Teaser>); 1],
    /// The forms of the entries on this page, if they are ours and can be edited.
    forms: Vec<Link>,
    contact: Option<Link>,
    everything: Link,
    details: Vec<Detail>,
    similar: Table,
}

/// The solutions in one field of work.
struct Field {
    title: String,
    icon: &'static str,
    tiles: Vec<Tile>,
}

struct Tile {
    /// The solution, with its task as the note.
    link: Link,
    is_reusable: bool,
    remark: Option<String>,
}

pub(crate) fn page(ui: &Ui<'_>, name: &str) -> Result<Response, Failure> {
    let request = CountyRequest {
        county: name.to_owned(),
        limit: Some(ENTRIES_MAX),
        offset: 0,
        lang: ui.language,
    };
    let county = ui.source.county(&request)?.data;
    let data = &county.identity;
    let publisher = &data.publisher;
    let members = &ui.overview.members;
    let is_member = members.iter().any(|member| member.id == publisher.id);
    if !is_member {
        return Err(Failure::from(ErrorCode::NotAdmitted));
    }

    let profile = county.profile.as_ref();
    let hits = &county.offers.items;
    // The reusable entries are ranked first. Their count includes those that are not on this page.
    let shared_count = hits.len().min(county.offers.reusable as usize);
    let (shared, others) = hits.split_at(shared_count);

    let entries = hits
        .iter()
        .map(|hit| &hit.entry)
        .chain(profile.map(|profile| &profile.entry));
    let forms = form_links(ui, entries);

    let summary = profile.and_then(|profile| {
        let text = profile.entry.summary.as_ref()?;
        Some((profile.entry.lang.as_str(), line(text)))
    });
    let contact = profile
        .and_then(|profile| profile.contact.as_ref())
        .map(|contact| {
            Link::new(
                ui.say(msg!("web-write-to", value = publisher.name)),
                mailto(contact.email.as_untrusted()),
            )
            .note(labels::format_contact(contact))
        });

    Response::html(&Page {
        ui,
        kicker: kicker(ui, data),
        name: full_name(publisher),
        summary,
        warning: conflict_notice(ui, data),
        figures: figures(ui, &county),
        short_name: line(&publisher.name),
        meta: meta(ui, &county),
        shapes: geometry::outline(publisher).zip(geometry::place(publisher)),
        germany: geometry::germany(),
        cards: shared
            .iter()
            .map(|hit| Card::without_author(ui, hit))
            .collect(),
        uses: [
            (
                "uses",
                ui.say(msg!("web-county-uses", value = publisher.name)),
                by_field(ui, publisher, &county.uses.items),
            ),
            (
                "planned",
                ui.say(msg!("web-county-planned", value = publisher.name)),
                by_field(ui, publisher, &county.planned.items),
            ),
        ],
        lists: [(
            ui.say(msg!("web-county-offers", value = publisher.name)),
            Teaser::list(ui, others),
        )],
        forms,
        contact,
        everything: Link::new(
            ui.say(msg!("web-only-from", value = publisher.name)),
            ui.href("/entries", [("publisher", publisher.slug.as_str())]),
        ),
        details: details(ui, data),
        similar: profile
            .map(|profile| similar(ui, profile))
            .unwrap_or_default(),
    })
}

fn form_links<'a>(ui: &Ui<'_>, entries: impl Iterator<Item = &'a Entry>) -> Vec<Link> {
    if !ui.can_edit() {
        return Vec::new();
    }
    let link = |entry: &Entry| {
        let slug = entry.reference.slug().as_str();
        let path = format!("/edit/entries/{}", encode_segments(slug));
        Link::new(line(&entry.title), ui.to(&path)).note(labels::sort(ui.language, entry))
    };
    entries.filter(|entry| entry.is_own()).map(link).collect()
}

fn figures(ui: &Ui<'_>, county: &CountyData) -> Vec<Figure> {
    let counts = [
        (
            county.offers.reusable,
            msg!("web-figure-reusable"),
            "#shared",
        ),
        (county.uses.total, msg!("web-figure-used"), "#uses"),
        (county.planned.total, msg!("web-figure-planned"), "#planned"),
    ];
    counts
        .into_iter()
        .filter(|(count, _, _)| *count > 0)
        .map(|(count, label, href)| {
            Figure::new(
                ui.say(msg!("web-figure-entries", value = count)),
                ui.say(label),
                href,
            )
        })
        .collect()
}

/// Returns the short facts below the name.
fn meta(ui: &Ui<'_>, county: &CountyData) -> Vec<String> {
    let size = county.profile.as_ref().and_then(|profile| profile.size);

    let mut meta = Vec::new();
    if let Some(count) = county.inhabitants {
        meta.push(ui.say(msg!("task-inhabitants", count = ui.number(count))));
    }
    if let Some(size) = size {
        meta.push(format!(
            "{} {}",
            ui.number(size.density.round() as u64),
            ui.say(msg!("web-density"))
        ));
    }
    if let Some(head) = county.identity.heads.first() {
        meta.push(labels::updated(ui.language, head.issued.day()));
    }
    meta
}

/// Groups `uses` by field of work. What has no task comes last.
fn by_field(ui: &Ui<'_>, publisher: &Publisher, uses: &[UsedSolution]) -> Vec<Field> {
    let task_of = |used: &UsedSolution| used.task.as_deref().and_then(task::by_id);
    let mut uses = uses.to_vec();
    uses.sort_by_cached_key(|used| (!used.is_reusable, line(&used.title).to_lowercase()));
    let tile = |used: &UsedSolution| {
        let remark = match used.stage {
            Stage::Operation => used
                .is_also_ours
                .then(|| ui.say(msg!("web-county-also-ours"))),
            stage => Some(adopters::stage(ui.language, stage, false, None)),
        };
        let href = if used.has_entry {
            ui.use_href(&used.reference, publisher)
        } else {
            ui.entry_href(&used.reference)
        };
        let task = task_of(used).map_or("", |task| task.term.label(ui.language.tag()));
        Tile {
            link: Link::new(line(&used.title), href).note(task),
            is_reusable: used.is_reusable,
            remark,
        }
    };

    let fields = TOPIC.values().map(Some).chain([None]).map(|topic| {
        let within = uses
            .iter()
            .filter(|used| task_of(used).map(|task| task.topic) == topic);
        Field {
            title: match topic {
                Some(topic) => capitalize(&labels::term(&TOPIC, ui.language, topic)),
                None => ui.say(msg!("web-county-no-field")),
            },
            icon: icons::of_topic(topic.unwrap_or_default()),
            tiles: within.map(tile).collect(),
        }
    });
    fields.filter(|field| !field.tiles.is_empty()).collect()
}

/// Returns the line above the name: the federal state, and what is unusual about the member.
fn kicker(ui: &Ui<'_>, data: &PublisherData) -> String {
    let silence = data.silent_since.map(|since| {
        let day = utc_day(ui.language, since);
        if data.has_left {
            ui.say(msg!("freshness-left", day))
        } else {
            ui.say(msg!("freshness-silent", day))
        }
    });
    let admission = data.publisher.admission;
    let is_ordinary = matches!(admission, Admission::Founding | Admission::Admitted);
    let parts = [
        data.publisher.land.as_deref().map(labels::land),
        (!is_ordinary).then(|| labels::admission(ui.language, admission)),
        silence,
    ];
    join_nonempty(parts, " · ")
}

fn conflict_notice(ui: &Ui<'_>, data: &PublisherData) -> Option<String> {
    if data.publisher.disputed {
        return Some(ui.say(msg!("publisher-disputed")));
    }
    let seq = data.conflict.as_ref()?.seq;
    Some(ui.say(msg!("publisher-conflict", name = data.publisher.name, %seq)))
}

fn details(ui: &Ui<'_>, data: &PublisherData) -> Vec<Detail> {
    let mut admission = vec![labels::admission(ui.language, data.publisher.admission)];
    let names = data.path.vouchers.iter().map(|voucher| line(&voucher.name));
    let vouchers = format_list(ui.language, names, VOUCHERS_MAX);
    if !vouchers.is_empty() {
        admission.push(ui.say(msg!("web-county-vouchers", value = vouchers)));
    }
    let check_digits = [
        data.check_digits.clone(),
        ui.say(msg!("web-check-digits-use")),
    ];

    let mut details = vec![
        Detail::new(ui.say(msg!("web-county-key")), data.publisher.ags.clone()),
        Detail::new(ui.say(msg!("web-map-member")), admission),
        Detail::new(ui.say(msg!("web-check-digits")), check_digits),
    ];
    if let Some(conflict) = &data.conflict {
        for fact in heads::conflict(ui.language, &conflict.heads) {
            details.push(Detail::new(fact.name, [fact.text]));
        }
    }
    details
}

fn similar(ui: &Ui<'_>, profile: &ShowData) -> Table {
    let rows = profile.similar_list.iter().filter_map(|other| {
        let size = other.size?;
        let land = other.publisher.land.as_ref()?;
        let cells = vec![
            ui.publisher_cell(&other.publisher).note(labels::land(land)),
            Cell::new(ui.number(size.population)),
            Cell::new(ui.number(size.density.round() as u64)),
            Cell::new(capitalize(&related::size(ui.language, size))),
            Cell::new(first_titles(ui, &other.adopted)),
        ];
        Some(Row::new(cells, other.publisher.admission == Admission::Own))
    });
    Table {
        caption: ui.say(msg!("web-county-similar-caption")),
        headings: vec![
            ui.heading(msg!("web-county")),
            ui.heading(msg!("web-inhabitants")).numeric(),
            ui.heading(msg!("web-density")).numeric(),
            ui.heading(msg!("web-county-compared")),
            ui.heading(msg!("web-county-from-others")),
        ],
        rows: rows.collect(),
    }
}

/// Joins the titles of the first few `references`, with an ellipsis if there are more.
fn first_titles(ui: &Ui<'_>, references: &[EntryName]) -> String {
    let max = TITLES_MAX;
    let links = references
        .iter()
        .take(max)
        .filter_map(|reference| ui.entry_link(reference));
    let mut titles: Vec<String> = links.map(|link| link.text).collect();
    if references.len() > max {
        titles.push("…".to_owned());
    }
    join_nonempty(titles, ", ")
}
