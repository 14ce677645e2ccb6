//! The entry page: description, adopters, costs and how to adopt.

mod actions;
mod fields;
mod usage;

use askama::Template;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{args, utc_day};
use kreisnetz_api::{
    Adopter, ApiResponse, Entry, Freshness, InboxKind, ReportInfo, ShowData, Warning,
};
use kreisnetz_present::wording::entry::age_warnings;
use kreisnetz_present::wording::recalls;
use kreisnetz_present::wording::text::{capitalize, join_nonempty, line, quoted};
use kreisnetz_present::wording::{self, findings, labels};

use crate::exchange::Response;
use crate::links::{Link, external_host};
use crate::pictures::Pictures;
use crate::rich_text::{self, Block, Span};
use crate::table::{Detail, Figure, Table};
use crate::ui::{Ui, full_name};

/// Maximum number of items in each list on the page, such as the list of files.
const LISTED_MAX: usize = 50;
/// Maximum number of the response's warnings that are considered for a notice.
const WARNINGS_MAX: usize = 3;
/// Maximum length of the text of a finding.
const FINDING_CHARS_MAX: usize = 600;

#[derive(Template)]
#[template(path = "entry.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    data: &'a ShowData,
    notices: Vec<Notice>,
    kicker: String,
    /// `None` for a product or a mirror.
    author: Option<Link>,
    meta: Vec<String>,
    writing_actions: Vec<Link>,
    /// Recalling and withdrawing, which stand apart from the other actions.
    grave_actions: Vec<Link>,
    reading_actions: Vec<Link>,
    figures: Vec<Figure>,
    description: Vec<Block>,
    fields: fields::Fields,
    /// Details on how to obtain the solution.
    sourcing: Vec<Detail>,
    adopters: Table,
    costs: Table,
    /// The tasks, each with the other solutions for it.
    tasks: Vec<Detail>,
    findings: Vec<Finding>,
    /// Whom to contact about adopting the entry. `None` if this county cannot adopt it.
    contact: Option<Vec<Detail>>,
    files_summary: Option<String>,
    files: super::files::FileList<'a>,
    pictures: Pictures,
    links: Vec<Link>,
    signature: String,
}

struct Notice {
    /// The CSS class for the notice's severity.
    level: &'static str,
    text: String,
    link: Option<Link>,
}

impl Notice {
    fn new(level: &'static str, text: String) -> Self {
        Self {
            level,
            text,
            link: None,
        }
    }

    fn link(self, link: Option<Link>) -> Self {
        Self { link, ..self }
    }
}

struct Finding {
    text: String,
    source: Link,
    /// Lines of context for the finding, such as its limits.
    notes: Vec<String>,
}

impl Page<'_> {
    /// Returns the entry's type in the vocabulary of schema.org.
    fn schema_type(&self) -> &'static str {
        let subtype = self.data.body.get("type").and_then(|term| term.as_str());
        match (self.data.entry.kind.as_str(), subtype) {
            ("asset", Some("software")) => "SoftwareApplication",
            ("asset", Some("dataset")) => "Dataset",
            ("service", _) => "GovernmentService",
            ("report", _) => "Report",
            _ => "CreativeWork",
        }
    }

    /// Whether the user must use the command line to report an adoption, because editing in the
    /// browser is unavailable.
    fn needs_command(&self) -> bool {
        self.ui.has_county() && !self.ui.can_edit()
    }

    fn json_href(&self) -> String {
        self.ui
            .path_below_base(&format!("/entries/{}.json", self.data.entry.reference))
    }

    /// Returns a link to another page about this entry.
    fn about(&self, path: &str) -> String {
        self.ui
            .href(path, [("ref", self.data.entry.reference.as_str())])
    }
}

pub(crate) fn page(ui: &Ui<'_>, reference: &str) -> Result<Response, Failure> {
    let response = ui.show(reference)?;
    let data = &response.data;
    let language = ui.language;
    let entry = &data.entry;
    let kicker = [
        Some(labels::kind(language, &entry.kind)),
        wording::entry::asset_type(language, data),
        Some(labels::tasks(language, entry)),
    ];
    let files_summary = wording::entry::files(language, data).map(|fact| fact.text);
    let (grave_actions, writing_actions) =
        actions::writing(ui, data).into_iter().partition(is_grave);

    Response::html(&Page {
        ui,
        data,
        notices: notices(ui, &response),
        kicker: join_nonempty(kicker, " · "),
        author: entry
            .author()
            .map(|author| Link::new(full_name(author), ui.publisher_href(author))),
        meta: meta(ui, entry),
        writing_actions,
        grave_actions,
        reading_actions: actions::reading(ui, data, files_summary.is_some()),
        figures: usage::figures(ui, data),
        description: data
            .description
            .iter()
            .flat_map(|text| rich_text::blocks(text.as_untrusted()))
            .collect(),
        fields: fields::Fields::new(ui, data),
        sourcing: sourcing(ui, data),
        tasks: linked(ui, &wording::solution::tasks(language, data, LISTED_MAX)),
        adopters: usage::adopter_table(ui, data),
        costs: usage::cost_table(ui, data),
        findings: finding_list(ui, data),
        contact: entry
            .is_offered()
            .then(|| contact(ui, data).into_iter().collect()),
        files_summary,
        files: super::files::FileList::of_entry(ui, data, LISTED_MAX),
        pictures: Pictures::new(ui, data),
        links: links(ui, data),
        signature: signature(ui, data).unwrap_or_default(),
    })
}

fn signature(ui: &Ui<'_>, data: &ShowData) -> Option<String> {
    let day = utc_day(ui.language, data.signed.as_ref()?.issued);
    let args = args!["name" => data.entry.publisher_name()?, "day" => day];
    Some(ui.text("web-signature", &args))
}

/// Returns the short facts below the title, such as the version.
fn meta(ui: &Ui<'_>, entry: &Entry) -> Vec<String> {
    let language = ui.language;
    let mut meta = Vec::new();
    if entry.is_outside() {
        meta.push(wording::solution::vendor(language, entry));
    }
    if let Some(version) = &entry.version {
        meta.push(ui.fill("web-version", version));
    }
    meta.extend(wording::entry::state(language, entry));
    if !entry.is_product() {
        meta.push(labels::updated(language, entry.updated.day()));
    }
    meta.retain(|fact| !fact.is_empty());
    meta
}

/// Whether `action` recalls or withdraws the entry.
fn is_grave(action: &Link) -> bool {
    let path = action.href.split('?').next().unwrap_or_default();
    let Some((_, slug_and_form)) = path.split_once("/edit/entries/") else {
        return false;
    };
    // Without a form, this is the slug alone, which can be `recall` too.
    slug_and_form.ends_with("/recall") || slug_and_form.ends_with("/withdraw")
}

fn notices(ui: &Ui<'_>, response: &ApiResponse<ShowData>) -> Vec<Notice> {
    let data = &response.data;
    let entry = &data.entry;
    let mut notices = publication_notices(ui, entry);

    if entry.freshness == Freshness::Withdrawn {
        notices.push(Notice::new("bad", ui.say("web-recalled")));
    }
    for (text, is_in_force) in recalls::beside_entry(ui.language, data) {
        let level = if is_in_force { "bad" } else { "plain" };
        notices.push(Notice::new(level, text));
    }
    for text in age_warnings(ui.language, entry) {
        notices.push(Notice::new("warn", capitalize(&text)));
    }
    for warning in response.warnings.iter().take(WARNINGS_MAX) {
        notices.extend(warning_notice(ui, warning));
    }

    notices.extend(new_version_notice(ui, entry));
    notices.extend(runs_on_notice(ui, data));
    notices
}

/// Confirms the publication of `entry` to the user who has just approved it.
fn publication_notices(ui: &Ui<'_>, entry: &Entry) -> Vec<Notice> {
    let mut notices = Vec::new();
    if ui.can_edit()
        && entry.is_own()
        && let Some(done @ ("created" | "released" | "reported" | "published")) =
            ui.parameter("done")
    {
        notices.push(Notice::new("plain", ui.say(&format!("edit-done-{done}"))));
        if let Some(warning) = ui.no_peers_warning() {
            notices.push(Notice::new("warn", warning));
        }
    }
    notices
}

fn warning_notice(ui: &Ui<'_>, warning: &Warning) -> Option<Notice> {
    match (warning.slug.as_str(), &warning.place) {
        // Recalls have notices of their own.
        ("recalled", _) => None,
        ("mirror_superseded", Some(original)) => {
            Some(Notice::new("warn", ui.say("web-superseded")).link(ui.entry_link(original)))
        }
        ("mirrored", _) => Some(Notice::new("plain", warning.text(ui.language))),
        _ => Some(Notice::new("warn", warning.text(ui.language))),
    }
}

/// Points to the news if they announce a new version of `entry`.
fn new_version_notice(ui: &Ui<'_>, entry: &Entry) -> Option<Notice> {
    let mut news = ui.overview.news.iter();
    let item =
        news.find(|item| item.what == InboxKind::NewVersion && item.reference == entry.reference)?;
    let text = match (&item.version_before, &item.version_after) {
        (Some(before), Some(after)) if before != after => ui.text(
            "web-newer-version",
            &args!["before" => before, "after" => after],
        ),
        _ => ui.say("web-newer"),
    };
    let changes = Link::new(ui.say("web-changes"), ui.to("/new"));
    Some(Notice::new("plain", text).link(Some(changes)))
}

/// Points to the first asset that the entry uses.
fn runs_on_notice(ui: &Ui<'_>, data: &ShowData) -> Option<Notice> {
    let uses = data.body.get("uses")?;
    let asset = ui.entry_link(uses[0]["ref"].as_str()?)?;
    Some(Notice::new("plain", ui.say("web-runs-on")).link(Some(asset)))
}

/// Returns the details on how to obtain the solution. URLs are not turned into links, because the
/// texts come from third parties.
fn sourcing(ui: &Ui<'_>, data: &ShowData) -> Vec<Detail> {
    let mut facts = wording::sourcing::facts(ui.language, data, LISTED_MAX);
    facts.extend(wording::sourcing::notes(
        ui.language,
        data,
        LISTED_MAX,
        usize::MAX,
    ));
    linked(ui, &facts)
}

/// Groups `facts` by heading, and links those that refer to an entry.
fn linked(ui: &Ui<'_>, facts: &[wording::Fact]) -> Vec<Detail> {
    let spans = |fact: &wording::Fact| match &fact.see {
        Some(reference) => vec![Span::link(&fact.text, ui.entry_href(reference))],
        None => vec![Span::plain(&fact.text)],
    };
    facts
        .chunk_by(|a, b| a.name == b.name)
        .map(|group| Detail {
            name: group[0].name.clone(),
            lines: group.iter().map(spans).collect(),
        })
        .collect()
}

fn finding_list(ui: &Ui<'_>, data: &ShowData) -> Vec<Finding> {
    // Every county is quoted once before any county is quoted again.
    let (first, further) = data.findings();
    let mut list = Vec::new();
    list.extend(first.into_iter().map(|report| report_finding(ui, report)));
    list.extend(
        data.all_adopters()
            .filter_map(|adopter| experience_finding(ui, adopter)),
    );
    list.extend(further.into_iter().map(|report| report_finding(ui, report)));
    list
}

fn report_finding(ui: &Ui<'_>, report: &ReportInfo) -> Finding {
    let scope = findings::scope(ui.language, report, FINDING_CHARS_MAX);
    let omitted = findings::omitted(ui.language, report);
    Finding {
        text: capitalize(&findings::finding(ui.language, report, FINDING_CHARS_MAX)),
        source: Link::new(line(&report.title), ui.entry_href(&report.reference)),
        notes: scope.into_iter().chain(omitted).collect(),
    }
}

fn experience_finding(ui: &Ui<'_>, adopter: &Adopter) -> Option<Finding> {
    let experience = adopter.experience.as_ref()?;
    let stage = wording::adopters::stage(ui.language, adopter.stage, adopter.since);
    Some(Finding {
        text: quoted(ui.language, experience, FINDING_CHARS_MAX),
        source: Link::new(
            line(&adopter.publisher.name),
            ui.entry_href(&adopter.adoption_ref),
        ),
        notes: vec![stage],
    })
}

/// Returns the contact details of the adopter most similar to our county. Falls back to those of
/// the entry's publisher.
fn contact(ui: &Ui<'_>, data: &ShowData) -> Option<Detail> {
    if ui.has_county()
        && let Some(adopter) = data.closest_adopter()
        && let Some(contact) = &adopter.contact
    {
        let key = match adopter.distance {
            Some(_) => "web-step-closest",
            None => "web-step-adopter",
        };
        return Some(Detail::contact(
            ui.fill(key, &adopter.publisher.name),
            contact,
        ));
    }

    let contact = data.contact.as_ref()?;
    Some(Detail::contact(
        full_name(data.entry.publisher.as_ref()?),
        contact,
    ))
}

fn links(ui: &Ui<'_>, data: &ShowData) -> Vec<Link> {
    data.links
        .iter()
        .filter_map(|link| {
            let url = link.url.as_untrusted();
            let text = labels::link(ui.language, link);
            Some(Link::new(text, url.to_owned()).note(external_host(url)?))
        })
        .collect()
}
