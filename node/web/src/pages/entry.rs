//! The entry page: description, adopters, costs and how to adopt.

mod actions;
mod fields;
mod first_screen;
mod readme;
mod usage;

use askama::Template;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Label, Message, msg};
use kreisnetz_api::{
    ApiResponse, Entry, InboxEvent, ReleaseInfo, ReleaseState, ReportInfo, ShowData, Warning,
    WarningKind, terminal,
};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::FieldName;
use kreisnetz_entries::task::{self, TASKS_MAX};
use kreisnetz_entries::text::shorten;
use kreisnetz_entries::vocabulary::AssetType;
use kreisnetz_wording::entry::age_warnings;
use kreisnetz_wording::sourcing::ANSWER_CHARS_MAX;
use kreisnetz_wording::text::{capitalize, join_nonempty, line, quoted};
use kreisnetz_wording::{self as wording, findings, labels, recalls};

use self::first_screen::FirstScreen;
use self::readme::Readme;
use self::usage::Usage;
use crate::card::Tag;
use crate::done::Done;
use crate::exchange::Response;
use crate::links::{Link, external_host, mailto};
use crate::pages::files::download_button;
use crate::pictures::Pictures;
use crate::rich_text::{self, Span, Token};
use crate::table::Detail;
use crate::ui::{Ui, full_name};

/// Maximum number of files that are listed with an answer.
const ANSWER_FILES_MAX: usize = 5;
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
    /// The first tasks, above the title.
    crumbs: Vec<Link>,
    first: FirstScreen,
    /// `None` for a mirror.
    author: Option<Link>,
    meta: Vec<String>,
    writing_actions: Vec<Link>,
    /// Recalling and withdrawing, which stand apart from the other actions.
    destructive_actions: Vec<Link>,
    reading_actions: Vec<Link>,
    description: Vec<Token>,
    readme: Option<Readme>,
    fields: fields::Fields,
    /// Answers, results, offers or papers, each list with its heading.
    related: Vec<(String, Vec<Related<'a>>)>,
    usage: Usage,
    /// The tasks, each with the other solutions for it.
    tasks: Vec<Detail>,
    findings: Vec<Finding>,
    /// How to adopt the entry.
    steps: Vec<Step>,
    files_summary: Option<String>,
    files: super::files::FileList<'a>,
    releases: Vec<ReleaseLine>,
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

struct Step {
    title: String,
    text: String,
    button: Link,
    /// What the IT department runs instead, if staff cannot edit.
    command: Option<String>,
}

/// The steps whose texts are the same for all entries.
#[derive(Label)]
#[label(title = "web-step-{}-title", text = "web-step-{}-text")]
enum StepKind {
    Read,
    Try,
    Install,
    Terms,
    Visit,
    Join,
    Update,
    TakePart,
    Report,
    ReportReuse,
}

struct Related<'a> {
    link: Link,
    summary: Option<String>,
    /// The text of an answer.
    text: Vec<Token>,
    /// The files of an answer.
    files: Option<super::files::FileList<'a>>,
}

struct ReleaseLine {
    name: String,
    /// The page with its files, if they can be downloaded.
    href: Option<String>,
    facts: String,
    notes: Vec<Token>,
}

struct Finding {
    verdict: Option<Tag>,
    text: String,
    source: Link,
    /// Lines of context for the finding, such as its limits.
    notes: Vec<String>,
}

impl Page<'_> {
    /// Returns `None` for a kind that a later version has added.
    fn known_kind(&self) -> Option<Kind> {
        self.data.entry.kind.known()
    }

    /// Returns the entry's type in the vocabulary of schema.org.
    fn schema_type(&self) -> &'static str {
        let subtype = self.data.entry.asset_type();
        match (self.known_kind(), subtype) {
            (Some(Kind::Asset), Some(AssetType::Software)) => "SoftwareApplication",
            (Some(Kind::Asset), Some(AssetType::Dataset)) => "Dataset",
            (Some(Kind::Service), _) => "GovernmentService",
            (Some(Kind::Report), _) => "Report",
            _ => "CreativeWork",
        }
    }

    /// Whether the related entries are the point of the page: answers, or the results of a programme.
    fn leads_with_related(&self) -> bool {
        matches!(self.known_kind(), Some(Kind::Request | Kind::Programme))
    }

    fn description_heading(&self) -> Message {
        match self.known_kind() {
            Some(Kind::Request) => msg!("web-what-request"),
            Some(Kind::Programme) => msg!("web-what-programme"),
            Some(Kind::Report) => msg!("web-what-report"),
            _ => msg!("web-what"),
        }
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
    // All links of the page lead to the files on offer.
    if data.pinned.is_some() {
        return page(ui, &data.entry.reference);
    }
    let language = ui.language;
    let entry = &data.entry;
    let tasks = entry.named_tasks().filter_map(task::by_id).take(TASKS_MAX);
    let crumbs =
        tasks.map(|task| Link::new(task.term.label(language.tag()), ui.entry_href(task.id())));
    let files_summary = wording::entry::files(language, data).map(|fact| fact.text);
    let files = super::files::FileList::of_entry(ui, data, LISTED_MAX);
    let download = files_summary.as_ref().and(files.download());
    let links = links(ui, data);
    let repository = repository(ui, data);
    let steps = steps(ui, data, download, links.first().or(repository.as_ref()));
    let actions::OwnActions {
        editing: writing_actions,
        destructive: destructive_actions,
    } = actions::own(ui, data);

    Response::html(&Page {
        ui,
        data,
        notices: notices(ui, &response),
        crumbs: crumbs.collect(),
        first: FirstScreen::new(ui, data, download, !steps.is_empty()),
        author: entry
            .author()
            .map(|author| Link::new(full_name(author), ui.publisher_href(author))),
        meta: meta(ui, data, &response.warnings),
        writing_actions,
        destructive_actions,
        reading_actions: actions::reading(ui, data),
        description: data
            .description
            .iter()
            .flat_map(|text| rich_text::field(text.as_untrusted()))
            .collect(),
        readme: Readme::new(ui, data),
        fields: fields::Fields::new(ui, data),
        related: related(ui, data),
        tasks: task_details(ui, data),
        usage: Usage::new(ui, data),
        findings: finding_list(ui, data),
        steps,
        files_summary,
        files,
        releases: release_lines(ui, data),
        pictures: Pictures::new(ui, data),
        links,
        signature: ui.say(msg!("web-signature", name = entry.publisher.name)),
    })
}

fn release_lines(ui: &Ui<'_>, data: &ShowData) -> Vec<ReleaseLine> {
    let lines = data
        .releases
        .iter()
        .take(LISTED_MAX)
        .map(|release| ReleaseLine {
            name: capitalize(&ui.say(release.label.name())),
            href: release_href(ui, data, release),
            facts: recalls::release_facts(ui.language, release).join(", "),
            notes: release
                .notes
                .iter()
                .flat_map(|notes| rich_text::field(notes.as_untrusted()))
                .collect(),
        });
    lines.collect()
}

/// A public page offers only the release on offer.
fn release_href(ui: &Ui<'_>, data: &ShowData, release: &ReleaseInfo) -> Option<String> {
    use ReleaseState::{Aside, Earlier, Offered};
    let id = release.label.release_id.as_ref()?;
    let is_available = matches!(release.state, Offered | Earlier | Aside) && !ui.is_public();
    is_available.then(|| super::files::list_href(ui, &format!("{}@{id}", data.entry.reference)))
}

/// Returns the short facts below the title, such as the version.
fn meta(ui: &Ui<'_>, data: &ShowData, warnings: &[Warning]) -> Vec<String> {
    let entry = &data.entry;
    let language = ui.language;
    let mut meta = vec![wording::solution::extent(language, entry)];
    if entry.is_outside() {
        meta.push(wording::solution::vendor(language, entry));
    }
    if let Some(version) = &entry.version {
        meta.push(ui.say(msg!("web-version", value = version)));
    }
    meta.extend(wording::entry::state(language, entry));
    // Otherwise the figure of the users has this.
    if entry.adopters.in_use == 0 {
        meta.push(wording::adopters::other_counts(language, entry.adopters));
    }
    meta.extend(labels::variant(language, entry));
    meta.push(labels::date_of(language, entry));
    if let Some(source) = warnings
        .iter()
        .find(|warning| warning.kind == Some(WarningKind::Mirrored))
    {
        meta.push(ui.say(&source.message));
    }
    meta.retain(|fact| !fact.is_empty());
    meta
}

fn notices(ui: &Ui<'_>, response: &ApiResponse<ShowData>) -> Vec<Notice> {
    let data = &response.data;
    let entry = &data.entry;
    let mut notices = publication_notices(ui, entry);

    for (text, is_in_force) in recalls::beside_entry(ui.language, data) {
        let level = if is_in_force { "bad" } else { "plain" };
        notices.push(Notice::new(level, text));
    }
    // A visitor of a public page is not recorded, and may have saved an earlier release.
    for text in recalls::of_other_releases(ui.language, data) {
        notices.push(Notice::new("plain", text));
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
        && let Some(done @ (Done::Created | Done::Released | Done::Reported | Done::Published)) =
            Done::in_url(ui)
    {
        notices.push(Notice::new("plain", ui.say(done.confirmation())));
        if let Some(warning) = ui.no_peers_warning() {
            notices.push(Notice::new("warn", warning));
        }
    }
    notices
}

fn warning_notice(ui: &Ui<'_>, warning: &Warning) -> Option<Notice> {
    match warning.kind {
        // Recalls have notices of their own, and the source of a mirror is part of `meta`.
        Some(WarningKind::Recalled | WarningKind::Mirrored) => None,
        _ => Some(Notice::new("warn", ui.say(&warning.message))),
    }
}

/// Points to the news if they announce another version of `entry`.
fn new_version_notice(ui: &Ui<'_>, entry: &Entry) -> Option<Notice> {
    let versions = ui.overview.news.iter().find_map(|item| match &item.event {
        InboxEvent::EarlierVersion { version_after }
        | InboxEvent::NewVersion { version_after, .. }
            if item.reference == entry.reference =>
        {
            Some((&item.version_before, version_after))
        }
        _ => None,
    })?;
    let text = match versions {
        (Some(before), Some(after)) if before != after => {
            ui.say(msg!("web-newer-version", before, after))
        }
        _ => ui.say(msg!("web-newer")),
    };
    let changes = Link::new(ui.say(msg!("web-changes")), ui.to("/new"));
    Some(Notice::new("plain", text).link(Some(changes)))
}

/// Points to the first asset that the entry uses.
fn runs_on_notice(ui: &Ui<'_>, data: &ShowData) -> Option<Notice> {
    // Its own price is what counts for joining it.
    if data.entry.is_joinable() {
        return None;
    }
    let asset = ui.entry_link(&data.runs_on()?)?;
    Some(Notice::new("plain", ui.say(msg!("web-runs-on"))).link(Some(asset)))
}

/// Lists the tasks with their other solutions. Of a solution, only the title is a link.
fn task_details(ui: &Ui<'_>, data: &ShowData) -> Vec<Detail> {
    let mut details: Vec<Detail> = Vec::new();
    let mut add = |heading: kreisnetz_api::i18n::Message, spans: Vec<Span>| {
        let name = ui.say(heading);
        match details.last_mut() {
            Some(last) if last.name == name => last.lines.push(spans),
            _ => details.push(Detail {
                name,
                lines: vec![spans],
            }),
        }
    };

    for task in &data.tasks_list {
        let label = labels::task(ui.language, &task.id);
        let span = match kreisnetz_entries::task::by_id(&task.id) {
            Some(_) => Span::link(&label, ui.entry_href(&task.id)),
            None => Span::plain(&label),
        };
        add(msg!("heading-task"), vec![span]);

        for solution in task.solutions.iter().take(LISTED_MAX) {
            let title = Span::link(&line(&solution.title), ui.entry_href(&solution.reference));
            let rest = wording::solution::after_title(ui.language, solution);
            add(
                msg!("heading-task-solutions"),
                vec![title, Span::plain(&rest)],
            );
        }
        if !task.planned_by.is_empty() {
            let names = wording::solution::planners(ui.language, &task.planned_by);
            add(msg!("heading-task-planned"), vec![Span::plain(&names)]);
        }
    }
    details
}

fn related<'a>(ui: &'a Ui<'a>, data: &ShowData) -> Vec<(String, Vec<Related<'a>>)> {
    let mut groups: Vec<(String, Vec<Related<'a>>)> = Vec::new();
    for item in data.related_list.iter().take(LISTED_MAX) {
        let href = ui.entry_href(&item.reference);
        let mut files = None;
        if data.entry.kind == Kind::Request
            && item.files > 0
            && let Ok(answer) = ui.show(&item.reference)
        {
            files = Some(super::files::FileList::of_answer(
                ui,
                &answer.data,
                ANSWER_FILES_MAX,
            ));
        }
        let related = match &item.text {
            Some(text) => Related {
                files,
                link: Link::new(line(&item.publisher.name), href),
                text: rich_text::field(&shorten(text.as_untrusted(), ANSWER_CHARS_MAX)),
                summary: None,
            },
            None => Related {
                files,
                link: Link::new(line(&item.title), href)
                    .note(wording::sourcing::related_details(ui.language, item)),
                text: Vec::new(),
                summary: item.summary.as_ref().map(line),
            },
        };

        let heading = ui.say(wording::sourcing::related_heading(&data.entry.kind, item));
        match groups.iter_mut().find(|(other, _)| *other == heading) {
            Some((_, group)) => group.push(related),
            None => groups.push((heading, vec![related])),
        }
    }
    groups
}

/// Quotes every county once before any county is quoted again.
fn finding_list(ui: &Ui<'_>, data: &ShowData) -> Vec<Finding> {
    let (first, further) = data.findings();
    first
        .into_iter()
        .chain(further)
        .map(|report| finding(ui, report))
        .collect()
}

fn finding(ui: &Ui<'_>, report: &ReportInfo) -> Finding {
    let language = ui.language;
    let scope = findings::scope(language, report, FINDING_CHARS_MAX);
    let source = capitalize(&findings::origin(language, report));
    Finding {
        verdict: Tag::of_report(ui, report),
        text: quoted(
            language,
            report.text.as_ref().unwrap_or(&report.title),
            FINDING_CHARS_MAX,
        ),
        source: Link::new(source, ui.entry_href(&report.reference)),
        notes: scope
            .into_iter()
            .chain(findings::omitted(language, report))
            .collect(),
    }
}

/// Explains how to adopt the entry. `website` is where to go if it has no files to `download`.
fn steps(
    ui: &Ui<'_>,
    data: &ShowData,
    download: Option<&Link>,
    website: Option<&Link>,
) -> Vec<Step> {
    let step = |kind: StepKind, button: Link| Step {
        title: ui.say(kind.title()),
        text: ui.say(kind.text()),
        button,
        command: None,
    };

    let mut steps = Vec::new();
    if data.entry.is_offered() {
        steps.extend(contact_step(ui, data));
        if let Some(link) = download {
            let kind = match data.entry.asset_type() {
                Some(AssetType::Software) => StepKind::Install,
                _ if data.entry.is_document() => StepKind::Read,
                _ => StepKind::Try,
            };
            let mut download = step(kind, download_button(ui, data, link));
            for path in data.packages().take(LISTED_MAX) {
                let sentence = ui.say(msg!("web-step-package", value = terminal::line(path)));
                download.text += &format!(" {sentence}");
            }
            steps.push(download);
        } else if let Some(link) = website {
            let kind = if data.entry.is_joinable() {
                StepKind::Terms
            } else {
                StepKind::Visit
            };
            steps.push(step(kind, Link::new(&link.note, link.href.clone())));
        }
        if ui.is_public() {
            steps.push(step(
                StepKind::Join,
                Link::new(ui.say(msg!("web-join-title")), ui.to("/join")),
            ));
        }
    }
    if let Some(button) = actions::report_use(ui, data) {
        let kind = if actions::is_used_by_us(data) {
            StepKind::Update
        } else if data.entry.is_joinable() && !data.entry.is_outside() {
            // This promises to notify the operator, who has to be a member for that.
            StepKind::TakePart
        } else if data.entry.is_document() {
            StepKind::ReportReuse
        } else {
            StepKind::Report
        };
        let mut report = step(kind, button);
        if !ui.can_edit() && data.entry.is_offered() {
            report.command = Some(ui.say(msg!("web-command-adopt", value = data.entry.reference)));
        }
        steps.push(report);
    }
    steps
}

/// Names the user that is most similar to our county, or else the entry's author.
fn contact_step(ui: &Ui<'_>, data: &ShowData) -> Option<Step> {
    let (lead, publisher, contact) = match data.closest_adopter() {
        Some(user)
            if ui.has_county()
                && !data.entry.is_joinable()
                && let Some(contact) = &user.contact =>
        {
            let lead = if user.distance.is_some() {
                msg!("web-step-closest", value = user.publisher.name)
            } else {
                msg!("web-step-adopter", value = user.publisher.name)
            };
            (lead, &user.publisher, contact)
        }
        _ => {
            let author = data.entry.author()?;
            let lead = msg!("web-step-author", value = author.name);
            (lead, author, data.contact.as_ref()?)
        }
    };
    let text = [ui.say(lead), labels::format_contact(contact)];
    Some(Step {
        title: ui.say(msg!("web-step-talk")),
        text: join_nonempty(text, " "),
        button: Link::new(
            ui.say(msg!("web-write-to", value = publisher.name)),
            mailto(contact.email.as_untrusted()),
        ),
        command: None,
    })
}

fn repository(ui: &Ui<'_>, data: &ShowData) -> Option<Link> {
    let url = data.field(FieldName::Repository)?.as_str()?;
    Some(Link::new(ui.say(msg!("web-links")), url.to_owned()).note(external_host(url)?))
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
