//! The wording and the plain-text layout of messages.
//!
//! Foreign text appears only in the details of a section. Details are wrapped and indented, and
//! their links are defanged, so they cannot pass for a heading or a link of ours.

use std::collections::BTreeSet;
use std::time::SystemTime;

use kreisnetz_api::i18n::{Language, args};
use kreisnetz_api::{Check, InboxItem, InboxKind, encode_path, terminal};
use kreisnetz_entries::county;
use kreisnetz_entries::person::is_email;
use kreisnetz_home::config::Config;
use kreisnetz_identity::{Digest, Timestamp};
use kreisnetz_wording::text::{capitalize, join_nonempty, line, quoted, truncate_words};
use kreisnetz_wording::{labels, notices};

use super::outbox::{Audience, Message, Origin, Section};

/// Maximum length of a wrapped line, in characters.
const LINE_CHARS: usize = 68;
/// Maximum length of a paragraph, in characters.
const PARAGRAPH_CHARS: usize = 1_500;
const SUMMARY_CHARS: usize = 300;
const INDENT: &str = "  | ";

pub(super) struct Composer {
    pub(super) language: Language,
    /// The current Unix time, in seconds.
    pub(super) now: u64,
    /// The node's name, for the subject line.
    node: String,
    /// URL of the staff page, without a trailing slash.
    page: Option<String>,
}

impl Composer {
    pub(super) fn new(config: &Config, now: Timestamp) -> Self {
        let county = &config.node.county;
        let page = config.mail.page.trim_end_matches('/');
        let known = county::parse_ags(county).and_then(county::by_ags);
        let county = known.map_or(county.as_str(), |known| known.name());
        Self {
            language: config.mail.lang.parse().unwrap_or(Language::German),
            now: now.as_seconds(),
            node: format!("kreisnetz {county}").trim_end().to_owned(),
            page: (!page.is_empty()).then(|| page.to_owned()),
        }
    }

    pub(super) fn alert(&self, items: &[&InboxItem]) -> Message {
        let sections: Vec<Section> = items.iter().map(|item| self.item(item)).collect();
        let first = sections
            .first()
            .map_or("", |section| section.heading.as_str());
        let values = args!["first" => first, "more" => sections.len().saturating_sub(1)];
        let subject = self.language.text("mail-subject-alert", &values);
        let audience = if items.iter().all(|item| item.what.is_about_charter()) {
            Audience::Admins
        } else {
            Audience::Staff
        };
        self.message(audience, &subject, sections)
    }

    pub(super) fn digest(&self, sections: Vec<Section>) -> Message {
        let subject = self.language.say("mail-subject-digest");
        self.message(Audience::Staff, &subject, sections)
    }

    pub(super) fn alarm(&self, check: &Check) -> Message {
        let subject = self.language.say("mail-subject-alarm");
        // The hint applies only to a false alarm, so it must not appear as the next step.
        let check = Check {
            message: join_nonempty([Some(check.message.clone()), check.hint.clone()], "; "),
            hint: None,
            ..check.clone()
        };
        self.message(Audience::Admins, &subject, vec![self.check(&check)])
    }

    pub(super) fn health(&self, checks: &[&Check]) -> Message {
        let sections: Vec<Section> = checks.iter().map(|check| self.check(check)).collect();
        let headings: Vec<&str> = sections
            .iter()
            .map(|section| section.heading.as_str())
            .collect();
        let values = args!["checks" => headings.join(" ")];
        let subject = self.language.text("mail-subject-health", &values);
        self.message(Audience::Admins, &subject, sections)
    }

    pub(super) fn test(&self) -> Message {
        self.note("mail-subject-test", "mail-test")
    }

    pub(super) fn lost(&self) -> Message {
        self.note("mail-subject-lost", "mail-lost")
    }

    pub(super) fn outdated(&self) -> String {
        self.language.say("mail-outdated")
    }

    pub(super) fn item(&self, item: &InboxItem) -> Section {
        let language = self.language;
        // A county's name comes from the official list. Any other name is foreign text.
        let county = item
            .publisher
            .as_ref()
            .and_then(labels::county_of)
            .map(|county| county.name());
        let county = county.map_or_else(|| language.say("mail-partner"), str::to_owned);
        let values = args!["what" => item.what.name(), "county" => county];

        let details = self.item_details(item);
        let next = if item.what.is_about_charter() {
            item.next.clone()
        } else if item.what == InboxKind::Questions {
            let list = self.link("/entries?kind=request&sort=fresh");
            list.unwrap_or_else(|| item.next.clone())
        } else {
            self.entry_link(&item.reference)
        };
        Section {
            heading: language.text("mail-heading", &values),
            details: details.iter().map(|detail| defang(detail)).collect(),
            next: Some(next),
            origin: Some(Origin::Inbox(item.id.clone())),
        }
    }

    /// Returns the paragraphs about an inbox item. They contain foreign text, not yet defanged.
    fn item_details(&self, item: &InboxItem) -> Vec<String> {
        let language = self.language;
        let summary = notices::summary(
            language,
            item,
            &item.about_title.as_ref().map(line).unwrap_or_default(),
        );

        let mut details = Vec::new();
        if let Some(title) = &item.title {
            let title = match item.what {
                InboxKind::Questions => line(title),
                _ => quoted(language, title, SUMMARY_CHARS),
            };
            if !summary.contains(&title) {
                details.push(title);
            }
        }
        details.push(summary);

        if let Some(after) = &item.version_after {
            let versions = match &item.version_before {
                Some(before) => args!["before" => before, "after" => after],
                None => args!["before" => "none", "after" => after],
            };
            details.push(language.text("mail-versions", &versions));
        }
        let to_do_key = format!("mail-to-do-{}", item.what.name());
        if item.unresolved.is_some() {
            let steps = language.text("recall-steps", &args!["ref" => &item.reference]);
            details.extend(steps.lines().map(str::to_owned));
        } else if let Some(to_do) = language.try_text(&to_do_key, &args![]) {
            details.push(to_do);
        }
        if item.successor.is_some() {
            details.push(language.text("mail-command", &args!["command" => &item.next]));
        }
        if let Some(contact) = &item.contact {
            let contact = labels::format_contact(contact);
            details.push(language.text("mail-contact", &args!["contact" => contact]));
        }
        details
    }

    pub(super) fn more_items(&self, count: usize) -> Section {
        Section {
            heading: self
                .language
                .text("mail-more-items", &args!["count" => count]),
            next: self.link("/new").or_else(|| Some("kreisnetz inbox".into())),
            ..Section::default()
        }
    }

    fn check(&self, check: &Check) -> Section {
        let values = |key: &str, text: &str| self.language.text(key, &args!["value" => text]);
        let hint = check.hint.iter().map(|hint| values("mail-hint", hint));
        let details = std::iter::once(capitalize(&check.message)).chain(hint);
        Section {
            heading: self.language.say(&format!("web-health-{}", check.id)),
            // Dots stay, because these texts name files and settings.
            details: details
                .map(|detail| detail.replace("://", "[:]//"))
                .collect(),
            next: Some(format!("kreisnetz help {}", check.id)),
            origin: None,
        }
    }

    fn note(&self, subject: &str, text: &str) -> Message {
        let section = Section {
            heading: self.language.say(subject),
            details: vec![self.language.say(text)],
            next: self.link("/"),
            origin: None,
        };
        self.message(Audience::Admins, &self.language.say(subject), vec![section])
    }

    fn message(&self, audience: Audience, subject: &str, sections: Vec<Section>) -> Message {
        let seed = format!("{} {:?} {sections:?}", self.node, SystemTime::now());
        Message {
            id: Digest::of(seed.as_bytes()).to_string().split_off(32),
            audience,
            created: self.now,
            subject: terminal::line(&format!("[{}] {subject}", self.node)),
            sections,
            greeting: self.language.say("mail-greeting"),
            footer: self.language.say("mail-footer"),
            delivered_to: BTreeSet::new(),
        }
    }

    fn link(&self, path: &str) -> Option<String> {
        self.page.as_ref().map(|page| format!("{page}{path}"))
    }

    fn entry_link(&self, reference: &str) -> String {
        let segments: Vec<String> = reference.split('/').map(encode_path).collect();
        let link = self.link(&format!("/entries/{}", segments.join("/")));
        link.unwrap_or_else(|| format!("kreisnetz show {}", defang(reference)))
    }
}

pub(super) fn body(message: &Message) -> String {
    let mut lines = vec![message.greeting.clone(), String::new()];
    for section in &message.sections {
        lines.push(terminal::line(&section.heading));
        let details = section.details.iter().flat_map(|text| wrap(text));
        lines.extend(details.map(|text| format!("{INDENT}{text}")));
        lines.extend(section.next.iter().map(|next| format!("  {next}")));
        lines.push(String::new());
    }
    lines.push("-- ".to_owned());
    lines.extend(wrap(&message.footer));
    lines.join("\n") + "\n"
}

/// Sanitises a paragraph and breaks it into lines. Overlong words are split.
fn wrap(text: &str) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in truncate_words(&terminal::line(text), PARAGRAPH_CHARS).split_whitespace() {
        let characters: Vec<char> = word.chars().collect();
        for piece in characters.chunks(LINE_CHARS) {
            match lines.last_mut() {
                Some(last) if last.chars().count() + piece.len() < LINE_CHARS => {
                    last.push(' ');
                    last.extend(piece);
                }
                _ => lines.push(piece.iter().collect()),
            }
        }
    }
    lines
}

/// Makes URLs and host names unclickable, as in `https[:]//example[.]org`. E-mail addresses are not
/// changed.
fn defang(text: &str) -> String {
    let text = terminal::line(text);
    let words: Vec<String> = text.split_whitespace().map(defang_word).collect();
    words.join(" ")
}

fn defang_word(word: &str) -> String {
    // Wrapping would split a longer address, and could leave a host name on its own line.
    if word.len() <= LINE_CHARS && is_email(word.trim_end_matches([',', '.'])) {
        return word.to_owned();
    }

    let characters: Vec<char> = word.chars().collect();
    let mut defanged = String::new();
    for (index, character) in characters.iter().enumerate() {
        let is_link = match (character, &characters[index + 1..]) {
            ('.' | '。' | '．' | '｡', [first, second, ..]) => {
                first.is_alphabetic() && second.is_alphabetic()
                    || matches!(characters[..index], [.., 'w' | 'W', 'w' | 'W', 'w' | 'W'])
            }
            (':', ['/', ..]) | ('\\', _) => true,
            // German writes "Bürger:in" and "Bürger:innen".
            (':', ['i', 'n'] | ['i', 'n', 'n', 'e', 'n', ..]) => false,
            // Schemes such as `mailto` and `search-ms` need no slashes.
            (':', [_, ..]) => defanged.ends_with(|last: char| last.is_ascii_alphabetic()),
            _ => false,
        };
        if is_link {
            defanged.extend(['[', *character, ']']);
        } else {
            defanged.push(*character);
        }
    }
    defanged
}
