//! Per-request context shared by all pages: language, parameters, header, footer and data access.

use kreisnetz_api::facets::OTHER_KINDS;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Language, Message, integer, msg, utc_day};
use kreisnetz_api::{
    ApiResponse, Entry, Moment, OverviewData, OverviewRequest, Publisher, SearchRequest, ShowData,
    ShowRequest, StatusRequest,
};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::licence;
use kreisnetz_entries::schema::{self, Listing};

use crate::file_names;
pub(crate) use kreisnetz_wording::labels::{county_of, full_name};
use kreisnetz_wording::text::line;
use std::borrow::{Borrow, Cow};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

use crate::assets;
use crate::exchange::{PublicSettings, Request, Settings};
use crate::links::{Link, encode_segments};
use crate::table::Cell;
use kreisnetz_query::page_source::{ListedUse, PageSource, PublicSource};

/// Maximum number of query parameters. The limit is needed because they are copied into the page's
/// links.
const PARAMETERS_MAX: usize = 32;
const PARAMETER_BYTES_MAX: usize = 600;

const DAY_SECONDS: i64 = 86_400;

/// Rendering context for one request.
pub(crate) struct Ui<'a> {
    pub(crate) source: &'a dyn PageSource,
    pub(crate) settings: &'a Settings,
    pub(crate) language: Language,
    pub(crate) overview: Cow<'a, OverviewData>,
    pub(crate) now: Moment,
    pub(crate) path: String,
    /// Whether the URL specifies the language. If so, links must specify it too, because there is
    /// no language cookie.
    pub(crate) is_language_chosen: bool,
    /// Non-empty query parameters, excluding `lang`.
    pub(crate) parameters: Vec<(String, String)>,
    /// In an exported site, the paths that the page links to.
    pub(crate) linked: RefCell<BTreeSet<String>>,
    site: Option<&'a Site>,
}

/// What all pages of an exported site have in common.
pub(crate) struct Site {
    language: Language,
    pub(crate) overview: ApiResponse<OverviewData>,
    pub(crate) uses: BTreeMap<String, ListedUse>,
}

impl Site {
    pub(crate) fn new(source: &dyn PublicSource, settings: &Settings) -> Result<Self, Failure> {
        let language = settings.language.unwrap_or_else(|| negotiate_language(""));
        Ok(Self {
            language,
            overview: source.overview(&OverviewRequest { lang: language })?,
            uses: source.listed_uses(language)?,
        })
    }
}

impl<'a> Ui<'a> {
    pub(crate) fn new(
        source: &'a dyn PageSource,
        settings: &'a Settings,
        request: &Request,
    ) -> Result<Self, Failure> {
        let (language_parameters, parameters): (Vec<_>, Vec<_>) = parse_query(&request.query)
            .into_iter()
            .partition(|(name, _)| name == "lang");

        let chosen: Option<Language> = language_parameters
            .first()
            .and_then(|(_, tag)| tag.parse().ok());
        let language = chosen
            .or(settings.language)
            .unwrap_or_else(|| negotiate_language(&request.accept_language));

        let overview = source.overview(&OverviewRequest { lang: language })?;
        Ok(Self {
            source,
            settings,
            language,
            overview: Cow::Owned(overview.data),
            now: overview.as_of,
            path: rooted(&request.path),
            is_language_chosen: chosen.is_some(),
            parameters,
            linked: RefCell::default(),
            site: None,
        })
    }

    /// Returns the context of the page at `path` in an exported site.
    pub(crate) fn in_site(
        source: &'a dyn PageSource,
        settings: &'a Settings,
        site: &'a Site,
        path: &str,
    ) -> Self {
        Self {
            source,
            settings,
            language: site.language,
            overview: Cow::Borrowed(&site.overview.data),
            now: site.overview.as_of,
            path: rooted(path),
            is_language_chosen: false,
            parameters: Vec::new(),
            linked: RefCell::default(),
            site: Some(site),
        }
    }

    /// Returns where an exported site shows the adoption `reference`, unless that has its own page.
    pub(crate) fn listed_use(&self, reference: &str) -> Option<&ListedUse> {
        self.site?.uses.get(reference)
    }

    /// Renders `message` in the language of the page.
    pub(crate) fn say(&self, message: impl Borrow<Message>) -> String {
        self.language.say(message)
    }

    pub(crate) fn number(&self, number: u64) -> String {
        integer(self.language, number)
    }

    pub(crate) fn heading(&self, message: impl Borrow<Message>) -> Cell {
        Cell::new(self.say(message))
    }

    pub(crate) fn parameter(&self, name: &str) -> Option<&str> {
        self.parameters
            .iter()
            .find(|(key, _)| key == name)
            .map(|(_, value)| value.as_str())
    }

    /// Returns the distinct values of a parameter.
    pub(crate) fn all(&self, name: &str) -> Vec<String> {
        let mut values = Vec::new();
        for (key, value) in &self.parameters {
            if key == name && !values.contains(value) {
                values.push(value.clone());
            }
        }
        values
    }

    pub(crate) fn to(&self, path: &str) -> String {
        self.href(path, [])
    }

    /// Prepends the base path to `path`. Unlike [`Self::to`], this adds no `lang` parameter.
    ///
    /// In an exported site, returns a relative link to the file for `path`.
    pub(crate) fn path_below_base(&self, path: &str) -> String {
        if self.is_static() {
            self.linked.borrow_mut().insert(path.to_owned());
            return file_names::relative_link(&self.path, path);
        }
        format!("{}{path}", self.settings.base_path)
    }

    pub(crate) const fn public(&self) -> Option<&PublicSettings> {
        self.settings.public.as_ref()
    }

    pub(crate) const fn is_public(&self) -> bool {
        self.settings.public.is_some()
    }

    /// Whether the page is written as a plain file, which cannot depend on parameters.
    pub(crate) fn is_static(&self) -> bool {
        self.public()
            .is_some_and(|public| public.exported.is_some())
    }

    /// Returns the scheme and host of the public page. Empty in an exported site.
    pub(crate) fn origin(&self) -> &str {
        self.public().map_or("", |public| &public.origin)
    }

    /// Returns the absolute URL of a public page.
    pub(crate) fn url(&self, path: &str) -> String {
        self.absolute(self.path_below_base(path))
    }

    /// Makes an internal link absolute, if the address of the public page is known.
    pub(crate) fn absolute(&self, href: impl AsRef<str>) -> String {
        let href = href.as_ref();
        let origin = self.origin();
        if origin.is_empty() || !self.is_static() {
            return format!("{origin}{href}");
        }

        // Without the file's name, the link also fits a live page at that address.
        let path = href
            .trim_start_matches("../")
            .trim_end_matches("/index.html");
        format!("{origin}{}/{path}", self.settings.base_path)
    }

    /// Builds an internal link, omitting parameters with empty values.
    pub(crate) fn href<'p>(
        &self,
        path: &str,
        parameters: impl IntoIterator<Item = (&'p str, &'p str)>,
    ) -> String {
        let path = self.path_below_base(path);
        let language = self.is_language_chosen.then_some(self.language);
        if self.is_static() {
            build_href(&path, [], language)
        } else {
            build_href(&path, parameters, language)
        }
    }

    /// Returns a link to the first page of the current list, with one parameter changed or removed.
    pub(crate) fn with_parameter(&self, name: &str, value: &str) -> String {
        let others = self
            .pairs()
            .filter(|(other, _)| ![name, "page"].contains(other));
        self.href(&self.path, others.chain([(name, value)]))
    }

    /// Returns the parameters that the search box has to send again: the filters and the order.
    pub(crate) fn kept_parameters(&self) -> Vec<(&str, &str)> {
        let pairs = self.pairs();
        pairs
            .filter(|(name, _)| !["q", "ref", "page", "lang"].contains(name))
            .collect()
    }

    /// Returns a link to another path with the same parameters.
    pub(crate) fn same_at(&self, path: &str) -> String {
        self.href(path, self.pairs())
    }

    /// Returns the URL of an entry or a task.
    pub(crate) fn entry_href(&self, reference: &str) -> String {
        if let Some(listed) = self.listed_use(reference) {
            return self.row_href(&listed.solution, &listed.user);
        }
        let folder = match kreisnetz_entries::task::by_id(reference) {
            Some(_) => "/tasks",
            None => "/entries",
        };
        self.to(&format!("{folder}/{}", encode_segments(reference)))
    }

    /// Returns the URL of the row that `user` has on the page of `solution`.
    pub(crate) fn use_href(&self, solution: &str, user: &Publisher) -> String {
        self.row_href(solution, &user.slug)
    }

    fn row_href(&self, solution: &str, user: &str) -> String {
        format!(
            "{}#use-{}",
            self.entry_href(solution),
            encode_segments(user)
        )
    }

    /// Returns the members, deduplicated by AGS. If we share a code with another
    /// member, we are the one listed.
    pub(crate) fn distinct_members(&self) -> Vec<&Publisher> {
        let members = &self.overview.members;
        let is_chosen = |member: &&Publisher| {
            let all = self.overview.own.iter().chain(members);
            let mut rivals = all.filter(|other| other.disputed && other.ags == member.ags);
            !member.disputed || rivals.next().is_some_and(|first| first.id == member.id)
        };
        members.iter().filter(is_chosen).collect()
    }

    pub(crate) fn publisher_href(&self, publisher: &Publisher) -> String {
        self.to(&format!("/publishers/{}", encode_segments(&publisher.slug)))
    }

    pub(crate) fn publisher_cell(&self, publisher: &Publisher) -> Cell {
        Cell::new(line(&publisher.name)).link(self.publisher_href(publisher))
    }

    /// Returns a link to an entry, labelled with its title, if the entry is stored.
    pub(crate) fn entry_link(&self, reference: &str) -> Option<Link> {
        let title = self.source.title(reference, self.language)?;
        Some(Link::new(line(&title), self.entry_href(reference)))
    }

    /// Returns the URL of an editing form, or of a contact page if editing is disabled.
    pub(crate) fn form_href(&self, path: &str, parameter: (&str, &str)) -> String {
        if self.can_edit() {
            self.href(path, [parameter])
        } else {
            self.to("/contribute")
        }
    }

    /// Returns the references and titles of the entries selected for comparison.
    pub(crate) fn picked(&self) -> Vec<(String, String)> {
        let references = self.all("ref").into_iter();
        references
            .filter_map(|reference| {
                self.entry_link(&reference)
                    .map(|link| (reference, link.text))
            })
            .collect()
    }

    /// Explains in plain language what the entry's licence permits.
    pub(crate) fn licence_meaning(&self, entry: &Entry) -> Option<String> {
        let meaning = match licence::terms(entry.licence.as_ref()?.as_untrusted()) {
            licence::Terms::Nothing => msg!("web-licence-public-domain"),
            licence::Terms::Notice => msg!("web-licence-permissive"),
            licence::Terms::Attribution => msg!("web-licence-open-data"),
            licence::Terms::ShareAlike => msg!("web-licence-copyleft"),
            licence::Terms::Unknown => msg!("web-licence-unknown"),
            licence::Terms::NotOpen => msg!("web-licence-not-open"),
        };
        Some(self.say(meaning))
    }

    pub(crate) fn member(&self, slug: &str) -> Option<&Publisher> {
        self.overview
            .members
            .iter()
            .find(|member| member.slug == slug)
    }

    /// Returns a search request that covers all searchable entry kinds. A use is found through what it uses.
    pub(crate) fn search_request(&self, limit: u64) -> SearchRequest {
        let kinds = schema::names(|schema| {
            schema.listing >= Listing::Search && schema.name != Kind::Adoption.name()
        });
        SearchRequest {
            kind: kinds
                .into_iter()
                .chain([OTHER_KINDS])
                .map(str::to_owned)
                .collect(),
            limit: Some(limit),
            lang: self.language,
            ..SearchRequest::default()
        }
    }

    pub(crate) fn show(&self, reference: &str) -> Result<ApiResponse<ShowData>, Failure> {
        self.source.show(&self.show_request(reference))
    }

    pub(crate) fn show_if_stored(&self, reference: &str) -> Option<ShowData> {
        // `show` on a missing entry would scan all catalogs for suggestions.
        self.source.title(reference, self.language)?;
        Some(self.show(reference).ok()?.data)
    }

    pub(crate) fn show_request(&self, reference: &str) -> ShowRequest {
        ShowRequest {
            reference: reference.to_owned(),
            diff: false,
            lang: self.language,
        }
    }

    fn profile(&self, publisher: &Publisher) -> Option<ShowData> {
        // Check for existence first: `show` on a missing entry would scan all catalogs for
        // suggestions.
        self.source
            .title(&format!("{}/county", publisher.slug), self.language)?;
        Some(self.show(&format!("{}/county", publisher.id)).ok()?.data)
    }

    /// Returns the publisher that runs the page.
    fn operator(&self) -> Option<&Publisher> {
        self.overview
            .own
            .as_ref()
            .or_else(|| self.public()?.operator.as_ref())
    }

    /// Returns the email address of the node's operators.
    pub(crate) fn operator_email(&self) -> Option<String> {
        if !self.settings.contact.is_empty() {
            return Some(self.settings.contact.clone());
        }
        let contact = self.profile(self.operator()?)?.contact?;
        Some(line(&contact.email))
    }

    fn pairs(&self) -> impl Iterator<Item = (&str, &str)> {
        self.parameters
            .iter()
            .map(|(name, value)| (name.as_str(), value.as_str()))
    }
}

/// Helpers for the header and footer of `base.html`.
impl Ui<'_> {
    pub(crate) fn asset(&self, name: &str) -> String {
        self.path_below_base(&format!("{}{name}", *assets::FOLDER))
    }

    pub(crate) fn own_name(&self) -> String {
        self.operator().map(full_name).unwrap_or_default()
    }

    /// Returns our publisher's id. Empty if this node has no publisher.
    pub(crate) fn own_id(&self) -> &str {
        self.overview.own.as_ref().map_or("", |own| &own.id)
    }

    pub(crate) fn has_county(&self) -> bool {
        self.overview.own.is_some()
    }

    /// Whether pages may link to the forms below `/edit/`.
    pub(crate) fn can_edit(&self) -> bool {
        self.settings.editing && !self.is_public() && self.has_county()
    }

    /// Warns an author if no other node can receive a publication now.
    pub(crate) fn no_peers_warning(&self) -> Option<String> {
        if self.overview.expected_catalogs <= 1 {
            return None;
        }
        let peers = self.source.status(&StatusRequest {}).ok()?.data.peers;
        (peers.connected == 0 || peers.cut_off).then(|| self.say(msg!("edit-no-peers")))
    }

    /// Returns the path of our county's page. A reader has none, and gets the list of counties.
    pub(crate) fn own_county_path(&self) -> String {
        match &self.overview.own {
            Some(own) => format!("/publishers/{}", encode_segments(&own.slug)),
            None => "/map".to_owned(),
        }
    }

    /// Returns the path of the menu item that this page belongs to.
    fn section(&self) -> &str {
        match self.path.split('/').nth(1) {
            Some("tasks") => "/tasks",
            Some("publishers") if self.path != self.own_county_path() => "/map",
            _ => &self.path,
        }
    }

    pub(crate) fn menu(&self) -> Vec<Link> {
        let own_path = self.own_county_path();
        let item = |label: Message, path: &str| {
            Link::new(self.say(label), self.to(path)).current(self.section() == path)
        };
        let news_count = match self.overview.news.len() {
            0 => String::new(),
            count => self.number(count as u64),
        };
        let news = item(msg!("web-news"), "/new").note(news_count);
        if !self.has_county() {
            let entries_label = if self.is_static() {
                msg!("web-index")
            } else {
                msg!("web-search")
            };
            let mut menu = vec![
                item(entries_label, "/entries"),
                item(msg!("tasks-title"), "/tasks"),
                item(msg!("web-counties"), "/map"),
            ];
            if self.is_public() {
                menu.push(item(msg!("web-join"), "/join"));
            } else {
                menu.push(news);
            }
            return menu;
        }

        vec![
            item(msg!("web-search"), "/entries"),
            item(msg!("tasks-title"), "/tasks"),
            item(msg!("web-counties"), "/map"),
            news,
            item(msg!("web-our-county"), &own_path),
            if self.can_edit() {
                item(msg!("web-contribute"), "/edit/").current(self.path.starts_with("/edit"))
            } else {
                item(msg!("web-contribute"), "/contribute")
            },
        ]
    }

    /// Returns a link to this page in the other language.
    pub(crate) fn translation(&self) -> Link {
        let other = match self.language {
            Language::German => Language::English,
            Language::English => Language::German,
        };
        Link::new(
            other.say(msg!("web-language")),
            build_href(&self.path_below_base(&self.path), self.pairs(), Some(other)),
        )
        .note(other.tag())
    }

    /// Returns a notice if the node has just started or its data is more than a day old.
    pub(crate) fn notice(&self) -> Option<String> {
        let OverviewData {
            catalogs,
            expected_catalogs,
            compared_at,
            is_starting,
            ..
        } = *self.overview;
        if self.is_public() {
            return None;
        }
        if is_starting {
            return Some(self.say(msg!(
                "web-starting",
                held = catalogs,
                all = expected_catalogs
            )));
        }

        let days = u64::try_from((self.now.unix() - compared_at?.unix()) / DAY_SECONDS)
            .ok()
            .filter(|days| *days > 0)?;
        Some(self.say(msg!(
            "web-outdated",
            days,
            day = utc_day(self.language, compared_at?)
        )))
    }

    /// Returns the link with which a county enters its software, while no county has done so.
    pub(crate) fn first_step(&self) -> Option<String> {
        let is_shown = self.overview.needs_first_entry && !self.path.starts_with("/edit");
        is_shown.then(|| self.form_href("/edit/new/asset", ("at", "_upload")))
    }

    /// Returns the link to the feed that belongs to this page.
    pub(crate) fn feed_href(&self) -> String {
        match self
            .path
            .strip_prefix("/tasks/")
            .and_then(kreisnetz_entries::task::by_id)
        {
            Some(_) => self.to(&format!("{}.atom", self.path)),
            None if self.path == "/entries" => self.same_at("/entries.atom"),
            None => self.to("/entries.atom"),
        }
    }

    /// Whether the staff have asked for complete lists, in order to print them.
    pub(crate) fn is_print_view(&self) -> bool {
        !self.is_public() && self.parameter("view") == Some("print")
    }

    pub(crate) fn foot(&self) -> String {
        if let Some(exported) = self.public().and_then(|public| public.exported) {
            return self.say(msg!(
                "web-exported",
                value = utc_day(self.language, exported)
            ));
        }
        let when = utc_day(self.language, self.overview.compared_at.unwrap_or(self.now));
        self.say(msg!("web-foot", when, catalogs = self.overview.catalogs))
    }
}

/// Returns `path` with exactly one slash in front. A link starting with `//` would point to another host.
fn rooted(path: &str) -> String {
    format!("/{}", path.trim_matches(['/', '\\']))
}

/// Returns the sanitised parameters that have a value, within the limits of number and length.
fn parse_query(query: &str) -> Vec<(String, String)> {
    let sanitise = |text: &str| {
        let start = &text[..text.floor_char_boundary(PARAMETER_BYTES_MAX)];
        kreisnetz_api::terminal::line(start).trim().to_owned()
    };
    form_urlencoded::parse(query.as_bytes())
        .take(PARAMETERS_MAX)
        .map(|(name, value)| (sanitise(&name), sanitise(&value)))
        .filter(|(_, value)| !value.is_empty())
        .collect()
}

fn build_href<'p>(
    path: &str,
    parameters: impl IntoIterator<Item = (&'p str, &'p str)>,
    language: Option<Language>,
) -> String {
    let mut query = form_urlencoded::Serializer::new(String::new());
    query.extend_pairs(
        parameters
            .into_iter()
            .filter(|(_, value)| !value.is_empty()),
    );
    query.extend_pairs(language.map(|language| ("lang", language.tag())));
    format!("{path}?{}", query.finish())
        .trim_end_matches('?')
        .to_owned()
}

/// Picks the best supported language from `Accept-Language`. The default is German.
fn negotiate_language(accept_language: &str) -> Language {
    let weighted = accept_language.rsplit(',').filter_map(|range| {
        let (tag, weight) = range.split_once(';').unwrap_or((range, "q=1"));
        let weight: f32 = weight.trim().strip_prefix("q=")?.parse().ok()?;
        let language = Language::from_locale(tag.trim())?;
        (weight > 0.0).then_some((language, weight))
    });
    // The pages are for German offices, so German is the default here, unlike in the API.
    weighted
        .max_by(|(_, a), (_, b)| a.total_cmp(b))
        .map_or(Language::German, |(language, _)| language)
}
