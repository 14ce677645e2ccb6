//! The type, the byline and the facts of an entry on the terminal.

use kreisnetz_api::i18n::{Language, Message, msg, size, utc_day};
use kreisnetz_api::{Adopter, Entry, ShowData, UntrustedText, terminal};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::FieldName;
use kreisnetz_entries::vocabulary::State;
use serde_json::{Map, Value};

use super::text::{join_nonempty, line};
use super::{Fact, adopters, costs, entry, fields, labels, related, solution, sourcing};

/// Maximum number of users or related entries in a fact. `--all` has the others.
const LISTED_MAX: usize = 6;
/// The same for the users that the source of a mirror names. Their names are long.
const NAMED_USERS_MAX: usize = 3;

/// Returns the type of an entry, such as "software, link only".
pub fn sort(language: Language, entry: &Entry) -> String {
    let name = if entry.is_joinable() {
        language.say(msg!("row-joinable"))
    } else if entry.kind == Kind::Request {
        language.say(msg!("inbox-what-request"))
    } else {
        labels::sort(language, entry)
    };
    if entry.kind == Kind::Asset && entry.files.is_none() {
        return language.say(msg!("row-link-only", type = name));
    }
    name
}

/// Returns the reference, the type, the maker and the date.
pub fn byline(language: Language, entry: &Entry) -> Vec<String> {
    let state = match entry.state {
        Some(State::Operation) => None,
        _ => entry::state(language, entry),
    };

    let mut maker = entry.maker().map(line).unwrap_or_default();
    if entry.kind.schema().is_some_and(|schema| schema.third_party) {
        maker = language.say(msg!("view-listed-by", name = maker));
    }

    let date = if entry.kind == Kind::Asset || entry.is_outside() || entry.released.is_some() {
        labels::age(language, entry)
    } else {
        utc_day(language, entry.updated)
    };

    let sort = join_nonempty([Some(sort(language, entry)), state], ", ");
    vec![terminal::line(&entry.reference), sort, maker, date]
}

/// Returns the known facts, in the same order for every entry. `all` appends the other fields.
pub fn facts(language: Language, data: &ShowData, all: bool) -> Vec<Fact> {
    let mut view = View {
        language,
        data,
        body: fields::body(data),
        link: String::new(),
    };
    let mut facts = view.main_facts(all);
    if all {
        facts.extend(view.other_facts());
    }
    facts.retain(|fact| !fact.text.is_empty());
    facts
}

struct View<'a> {
    language: Language,
    data: &'a ShowData,
    /// The fields that no fact has shown yet.
    body: Map<String, Value>,
    /// The address under "Link".
    link: String,
}

impl View<'_> {
    fn main_facts(&mut self, all: bool) -> Vec<Fact> {
        let language = self.language;
        let data = self.data;
        let entry = &data.entry;
        let fact = |heading, text| Fact::new(language, heading, text);

        self.link = self.main_link();
        let mut facts = vec![fact(msg!("view-link"), self.link.clone())];
        let repository = self.take_fact(FieldName::Repository);
        facts.extend(repository.filter(|repository| repository.text != self.link));
        if entry.mirror.is_some() {
            let names_max = if all { usize::MAX } else { NAMED_USERS_MAX };
            facts.extend(solution::mirror_facts(language, entry, names_max));
        }
        for price in costs::in_view(language, data, LISTED_MAX) {
            facts.push(fact(msg!("view-price"), price));
        }
        facts.push(fact(msg!("view-terms"), self.take(FieldName::Conditions)));

        let deadline = self.take(FieldName::Deadline) + &self.take(FieldName::ValidUntil);
        let tasks: Vec<&str> = entry.named_tasks().collect();
        let packages: Vec<&str> = data.packages().collect();
        let contact = data.contact.as_ref().map(labels::format_contact);
        let rest = [
            fact(msg!("view-needs"), self.requirements()),
            fact(msg!("label-licence"), self.licence()),
            fact(msg!("view-upkeep"), self.upkeep()),
            fact(msg!("label-privacy"), self.privacy()),
            fact(msg!("view-used-by"), self.users()),
            fact(msg!("view-uses"), self.take(FieldName::Uses)),
            fact(msg!("view-related"), self.related()),
            fact(msg!("view-deadline"), deadline),
            fact(msg!("heading-task"), terminal::line(&tasks.join(", "))),
            fact(msg!("show-files"), self.files()),
            fact(msg!("view-package"), terminal::line(&packages.join(", "))),
            fact(msg!("view-source"), self.source()),
            fact(msg!("heading-contact"), contact.unwrap_or_default()),
        ];

        // A programme without its funder, or a recall without its reason, would say nothing.
        let own = entry
            .kind
            .schema()
            .map_or(&[][..], |schema| schema.overview);
        facts.extend(own.iter().filter_map(|name| self.take_by_name(name)));
        facts.extend(rest);
        facts
    }

    fn other_facts(&self) -> Vec<Fact> {
        let language = self.language;
        let data = self.data;
        let entry = &data.entry;
        let fact = |heading, text| Fact::new(language, heading, text);

        let mut facts = fields::all(language, &entry.kind, &self.body);
        for link in data
            .links
            .iter()
            .filter(|link| line(&link.url) != self.link)
        {
            let label = labels::link(language, link);
            facts.push(fact(
                msg!("view-link"),
                format!("{} ({label})", line(&link.url)),
            ));
        }
        let website = data.contact.iter().filter_map(|office| office.url.as_ref());
        facts.extend(website.map(|url| fact(msg!("heading-contact"), line(url))));

        let expected = costs::expected(language, &data.costs, &entry.publisher.name);
        facts.extend(expected.map(|text| fact(msg!("heading-costs"), text)));
        if data.costs.has_price() || data.costs.publisher.is_some() {
            facts.push(fact(
                msg!("heading-costs"),
                language.say(msg!("cost-basis")),
            ));
        }

        facts.extend(solution::product_facts(language, data));
        if entry.kind != Kind::Request {
            facts.extend(sourcing::related_facts(language, data));
        }
        let size = data.size.map(|size| related::size(language, size));
        facts.extend(size.map(|text| fact(msg!("heading-size"), text)));
        facts.extend(related::similar(language, data));
        facts
    }

    fn take_fact(&mut self, name: FieldName) -> Option<Fact> {
        self.take_by_name(name.as_str())
    }

    fn take_by_name(&mut self, name: &str) -> Option<Fact> {
        let raw = self.body.remove(name)?;
        fields::field_fact(self.language, &self.data.entry.kind, name, &raw)
    }

    /// Returns the text of a field, which then counts as shown. Empty if it is not set.
    fn take(&mut self, name: FieldName) -> String {
        let fact = self.take_fact(name);
        fact.map(|fact| fact.text).unwrap_or_default()
    }

    fn main_link(&mut self) -> String {
        let links = &self.data.links;
        if self.data.field(FieldName::Url).is_some() {
            self.take(FieldName::Url)
        } else if let Some(homepage) = links.iter().find(|link| link.rel == "homepage") {
            line(&homepage.url)
        } else if self.data.field(FieldName::Repository).is_some() {
            self.take(FieldName::Repository)
        } else {
            let first = links.first();
            first.map(|link| line(&link.url)).unwrap_or_default()
        }
    }

    fn requirements(&mut self) -> String {
        if self.data.lacks_requirements() {
            return self.language.say(msg!("view-needs-unstated"));
        }
        self.take(FieldName::Requirements)
    }

    fn licence(&mut self) -> String {
        let entry = &self.data.entry;
        // Reading somebody else's page needs no licence.
        let is_only_read = entry.is_outside() && entry.is_document() && entry.files.is_none();
        match labels::missing_licence(self.language, entry) {
            Some(advice) if !is_only_read => advice,
            _ => self.take(FieldName::Licence),
        }
    }

    fn upkeep(&mut self) -> String {
        // That is the normal state of a document.
        if self.data.is_unmaintained() && self.data.entry.is_document() {
            return String::new();
        }

        let last_day = self.take_fact(FieldName::MaintainedUntil);
        let until = last_day.map(|last| self.language.say(msg!("view-until", value = last.text)));
        join_nonempty([Some(self.take(FieldName::Maintenance)), until], ", ")
    }

    fn privacy(&mut self) -> String {
        match self.data.privacy() {
            Some("unknown") => String::new(),
            Some("none") if self.data.entry.is_document() => String::new(),
            _ => self.take(FieldName::Privacy),
        }
    }

    /// Names the users with their mailboxes: the most similar county first, and the maker last.
    fn users(&self) -> String {
        let data = self.data;
        let other_user = |name: &UntrustedText| {
            data.adopters_list.iter().find(|user| {
                user.publisher.name == *name && Some(&user.publisher) != data.entry.author()
            })
        };
        let remoteness = |user: Option<&Adopter>| match user {
            Some(user) => user.distance.unwrap_or(f64::MAX),
            None => f64::INFINITY,
        };
        let names = data.used_by.iter();
        let mut users: Vec<_> = names.map(|name| (name, other_user(name))).collect();
        users.sort_by(|(_, a), (_, b)| remoteness(*a).total_cmp(&remoteness(*b)));

        let mut texts = Vec::new();
        for (name, user) in users {
            texts.push(match user.and_then(|user| user.contact.as_ref()) {
                Some(contact) => format!("{} ({})", line(name), line(&contact.email)),
                None => line(name),
            });
        }
        let others = adopters::other_counts(self.language, data.entry.adopters);
        join_nonempty([self.first_few(texts), others], "; ")
    }

    fn related(&mut self) -> String {
        let language = self.language;
        let data = self.data;
        let marked =
            |reference: &str, mark: Message| format!("{reference} ({})", language.say(mark));

        let mut texts = Vec::new();
        if let Some(successor) = self.take_fact(FieldName::Successor) {
            texts.push(marked(&successor.text, msg!("view-successor")));
        }
        texts.extend(self.take_fact(FieldName::About).map(|about| about.text));
        let product = data.entry.product.as_ref();
        texts.extend(product.and_then(|product| product.reference.clone().map(String::from)));

        // The answers to a question are rows.
        if data.entry.kind != Kind::Request {
            let listed = data.related_list.iter();
            let (joinable, others): (Vec<_>, Vec<_>) = listed.partition(|item| item.is_joinable);
            for service in joinable {
                texts.push(marked(&service.reference, msg!("row-joinable")));
            }
            texts.extend(others.iter().map(|item| item.reference.to_string()));
        }
        terminal::line(&self.first_few(texts))
    }

    fn first_few(&self, mut texts: Vec<String>) -> String {
        if texts.len() > LISTED_MAX {
            let count = texts.len() - LISTED_MAX;
            texts.truncate(LISTED_MAX);
            texts.push(self.language.say(msg!("view-more", count)));
        }
        texts.join(", ")
    }

    fn files(&self) -> String {
        let language = self.language;
        let entry = &self.data.entry;
        let files = match (entry.files, &self.data.first_file) {
            (Some(files), Some(path)) if files.count == 1 => {
                Some(format!("{}, {}", line(path), size(language, files.bytes)))
            }
            _ => entry::files(language, self.data).map(|fact| fact.text),
        };
        let pages = entry.pages;
        let pages = pages.map(|count| language.say(msg!("document-pages", count)));
        let readme = self
            .data
            .readme_path()
            .filter(|_| entry.files.is_some_and(|files| files.count > 1));
        let readme =
            readme.map(|path| language.say(msg!("view-files-readme", path = terminal::line(path))));
        join_nonempty([files, pages, readme], ", ")
    }

    fn source(&self) -> String {
        let entry = &self.data.entry;
        let Some(mirror) = &entry.mirror else {
            return String::new();
        };
        self.language.say(msg!(
            "view-copied",
            name = entry.publisher.name,
            source = mirror.source
        ))
    }
}
