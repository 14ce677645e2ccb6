//! The wording and the plain-text layout of messages.
//!
//! Foreign text appears only in the details of a section. Details are wrapped and indented, and
//! their links are defanged, so they cannot pass for a heading or a link of ours.

use std::borrow::Borrow;
use std::collections::BTreeSet;
use std::time::SystemTime;

use kreisnetz_api::i18n::{self, Installation, Language, SuggestedCommand, msg};
use kreisnetz_api::{Check, InboxEvent, InboxItem, InboxKind, InboxRef, encode_path, terminal};
use kreisnetz_entries::contact::is_email;
use kreisnetz_entries::county;
use kreisnetz_entries::reference::EntryName;
use kreisnetz_home::Home;
use kreisnetz_home::config::Config;
use kreisnetz_identity::{Digest, Timestamp};
use kreisnetz_wording::text::{capitalize, join_nonempty, line, quoted, truncate_words};
use kreisnetz_wording::{labels, notices};

use super::outbox::{Audience, Message, Section};

/// Maximum length of a wrapped line, in characters.
const LINE_CHARS: usize = 68;
/// Maximum length of a paragraph, in characters.
const PARAGRAPH_CHARS: usize = 1_500;
const SUMMARY_CHARS: usize = 300;
const INDENT: &str = "  | ";

pub(super) struct Composer {
    pub(super) language: Language,
    installation: Installation,
    /// The current Unix time, in seconds.
    pub(super) now: u64,
    /// The node's name, for the subject line.
    node: String,
    /// URL of the staff page, without a trailing slash.
    page: Option<String>,
}

impl Composer {
    pub(super) fn new(home: &Home, config: &Config, now: Timestamp) -> Self {
        let county = &config.node.county;
        let page = config.mail.page.trim_end_matches('/');
        let known = county::parse_ags(county).and_then(county::by_ags);
        let county = known.map_or(county.as_str(), |known| known.name());
        Self {
            language: config.mail.lang.parse().unwrap_or(Language::German),
            installation: home.installation_for_others(),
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
        let more = sections.len().saturating_sub(1);
        let subject = self.say(msg!("mail-subject-alert", first, more));
        let audience = if items.iter().all(|item| item.what().is_about_charter()) {
            Audience::Admins
        } else {
            Audience::Staff
        };
        self.message(audience, &subject, sections)
    }

    pub(super) fn digest(&self, sections: Vec<Section>) -> Message {
        let subject = self.say(msg!("mail-subject-digest"));
        self.message(Audience::Staff, &subject, sections)
    }

    pub(super) fn alarm(&self, check: &Check) -> Message {
        let subject = self.say(msg!("mail-subject-alarm"));
        // The hint applies only to a false alarm, so it must not appear as the next step.
        let hint = check.hint.as_ref().map(|hint| self.say(hint));
        let text = join_nonempty([Some(self.say(&check.message)), hint], "; ");
        let section = self.check_section(check, &text);
        self.message(Audience::Admins, &subject, vec![section])
    }

    pub(super) fn health(&self, checks: &[&Check]) -> Message {
        let sections: Vec<Section> = checks.iter().map(|check| self.check(check)).collect();
        let headings: Vec<&str> = sections
            .iter()
            .map(|section| section.heading.as_str())
            .collect();
        let subject = self.say(msg!("mail-subject-health", checks = headings.join(" ")));
        self.message(Audience::Admins, &subject, sections)
    }

    pub(super) fn test(&self) -> Message {
        self.note(msg!("mail-subject-test"), msg!("mail-test"))
    }

    pub(super) fn lost(&self) -> Message {
        self.note(msg!("mail-subject-lost"), msg!("mail-lost"))
    }

    pub(super) fn outdated(&self) -> String {
        self.say(msg!("mail-outdated"))
    }

    pub(super) fn item(&self, item: &InboxItem) -> Section {
        // A county's name comes from the official list. Any other name is foreign text.
        let county = item
            .publisher
            .as_ref()
            .and_then(labels::county_of)
            .map(|county| county.name());
        let county = county.map_or_else(|| self.say(msg!("mail-partner")), str::to_owned);

        let details = self.item_details(item);
        let mut next = self.item_steps(item);
        next.push(match &item.reference {
            _ if item.what() == InboxKind::Questions => {
                let list = self.link("/entries?kind=request&sort=fresh");
                list.unwrap_or_else(|| self.command(&item.next))
            }
            InboxRef::Entry(name) => self.entry_link(name),
            InboxRef::Other(_) => self.command(&item.next),
        });
        Section {
            heading: self.say(heading(latest_kind(item), &county)),
            details: details.iter().map(|detail| defang(detail)).collect(),
            next,
            origin: Some(item.id.clone()),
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
            let title = match item.what() {
                InboxKind::Questions => line(title),
                _ => quoted(language, title, SUMMARY_CHARS),
            };
            if !summary.contains(&title) {
                details.push(title);
            }
        }
        details.push(summary);

        if let InboxEvent::EarlierVersion { version_after }
        | InboxEvent::NewVersion { version_after, .. } = &item.event
            && let Some(after) = version_after
        {
            let versions = match &item.version_before {
                Some(before) => msg!("mail-versions", before, after),
                None => msg!("mail-version", after),
            };
            details.push(self.say(versions));
        }
        if let Some(contact) = &item.contact {
            let contact = labels::format_contact(contact);
            details.push(self.say(msg!("mail-contact", contact)));
        }
        details
    }

    /// Returns what the county should do about an inbox item. The only foreign text is a reference,
    /// which consists of slugs.
    fn item_steps(&self, item: &InboxItem) -> Vec<String> {
        let mut steps = Vec::new();
        let to_do = kreisnetz_wording::recalls::steps(item).or_else(|| item.what().to_do());
        if let Some(to_do) = to_do {
            steps.extend(self.say(to_do).lines().map(str::to_owned));
        }
        if item.what() == InboxKind::Superseded {
            steps.push(self.say(msg!("mail-command", command = item.next)));
        }
        steps
    }

    pub(super) fn more_items(&self, count: usize) -> Section {
        let link = self.link("/new");
        Section {
            heading: self.say(msg!("mail-more-items", count)),
            next: vec![link.unwrap_or_else(|| self.command(&SuggestedCommand::new(["inbox"])))],
            ..Section::default()
        }
    }

    fn check(&self, check: &Check) -> Section {
        let mut section = self.check_section(check, &self.say(&check.message));
        if let Some(hint) = &check.hint {
            let hint = self.say(msg!("mail-hint", value = hint));
            section.next.splice(..0, hint.lines().map(terminal::line));
        }
        section
    }

    fn check_section(&self, check: &Check, text: &str) -> Section {
        let name = check.id.to_string();
        Section {
            heading: self.say(check.id.summary()),
            // Dots stay, because these texts name files and settings.
            details: vec![capitalize(text).replace("://", "[:]//")],
            next: vec![self.command(&SuggestedCommand::new(["help", name.as_str()]))],
            origin: None,
        }
    }

    fn note(&self, subject: i18n::Message, text: i18n::Message) -> Message {
        let mut next = vec![self.say(text)];
        next.extend(self.link("/"));
        let section = Section {
            heading: self.say(&subject),
            next,
            ..Section::default()
        };
        self.message(Audience::Admins, &self.say(subject), vec![section])
    }

    fn message(&self, audience: Audience, subject: &str, sections: Vec<Section>) -> Message {
        let seed = format!("{} {:?} {sections:?}", self.node, SystemTime::now());
        Message {
            id: Digest::of(seed.as_bytes()).to_string().split_off(32),
            audience,
            created: self.now,
            subject: terminal::line(&format!("[{}] {subject}", self.node)),
            sections,
            greeting: self.say(msg!("mail-greeting")),
            footer: self.say(msg!("mail-footer")),
            delivered_to: BTreeSet::new(),
        }
    }

    fn say(&self, text: impl Borrow<i18n::Message>) -> String {
        self.language.say_for(&self.installation, text.borrow())
    }

    fn command(&self, command: &SuggestedCommand) -> String {
        command.render(self.language, &self.installation)
    }

    fn link(&self, path: &str) -> Option<String> {
        self.page.as_ref().map(|page| format!("{page}{path}"))
    }

    fn entry_link(&self, reference: &EntryName) -> String {
        let link = self.link(&format!(
            "/entries/{}/{}",
            encode_path(reference.publisher()),
            reference.slug()
        ));
        link.unwrap_or_else(|| self.command(&SuggestedCommand::new(["show", reference])))
    }
}

/// A warning stays open after an all-clear, but the all-clear is the news.
fn latest_kind(item: &InboxItem) -> InboxKind {
    match item.event.recall() {
        Some(recall) if recall.all_clear.is_some() => InboxKind::AllClear,
        _ => item.what(),
    }
}

fn heading(kind: InboxKind, county: &str) -> i18n::Message {
    match kind {
        InboxKind::Recall => msg!("mail-heading-recall", county),
        InboxKind::RecallOther => msg!("mail-heading-recall_other", county),
        InboxKind::AllClear => msg!("mail-heading-all_clear", county),
        InboxKind::Charter => msg!("mail-heading-charter"),
        InboxKind::Blocked => msg!("mail-heading-blocked"),
        InboxKind::PublisherReturned => msg!("mail-heading-publisher_returned", county),
        InboxKind::Unlisted => msg!("mail-heading-unlisted", county),
        InboxKind::Refused => msg!("mail-heading-refused"),
        InboxKind::Withdrawn => msg!("mail-heading-withdrawn", county),
        InboxKind::Discontinued => msg!("mail-heading-discontinued", county),
        InboxKind::Unavailable => msg!("mail-heading-unavailable"),
        InboxKind::MaintenanceEnded => msg!("mail-heading-maintenance_ended"),
        InboxKind::MaintenanceEnding => msg!("mail-heading-maintenance_ending"),
        InboxKind::PublisherSilent => msg!("mail-heading-publisher_silent", county),
        InboxKind::Superseded => msg!("mail-heading-superseded", county),
        InboxKind::NewIdentity => msg!("mail-heading-new_identity", county),
        InboxKind::EarlierVersion => msg!("mail-heading-earlier_version", county),
        InboxKind::NewVersion => msg!("mail-heading-new_version", county),
        InboxKind::Revised => msg!("mail-heading-revised", county),
        InboxKind::Answer => msg!("mail-heading-answer", county),
        InboxKind::Request => msg!("mail-heading-request", county),
        InboxKind::Questions => msg!("mail-heading-questions"),
        InboxKind::Offer => msg!("mail-heading-offer", county),
        InboxKind::Variant => msg!("mail-heading-variant", county),
        InboxKind::Report => msg!("mail-heading-report", county),
        InboxKind::Adoption => msg!("mail-heading-adoption", county),
        InboxKind::VouchRequest => kind.heading(),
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
