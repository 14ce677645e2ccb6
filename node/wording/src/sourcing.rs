//! Text on how to obtain a solution: services, offers and papers.

use std::collections::BTreeMap;

use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::vocabulary::{FILE_ROLE, SUPPORT_FORM};

use super::text::{join_nonempty, line, quoted};
use super::{Fact, labels};
use kreisnetz_api::i18n::{Language, Message, msg};
use kreisnetz_api::{Related, ShowData};

/// Maximum length of a quoted answer.
pub const ANSWER_CHARS_MAX: usize = 1_200;

/// Lists the services, offers and documents for a solution, grouped by heading.
pub fn related_facts(language: Language, data: &ShowData) -> Vec<Fact> {
    let mut groups: BTreeMap<Group, Vec<Fact>> = BTreeMap::new();
    for item in &data.related_list {
        let group = Group::of(&data.entry.kind, item);
        let fact =
            Fact::new(language, group.heading(), related(language, item)).see(&item.reference);
        groups.entry(group).or_default().push(fact);
    }
    groups.into_values().flatten().collect()
}

/// Returns the heading under which an entry of `shown_kind` lists `item`.
pub fn related_heading(shown_kind: &str, item: &Related) -> Message {
    Group::of(shown_kind, item).heading()
}

/// The groups of related entries, in the order in which they are listed.
#[derive(Clone, Copy, Eq, Ord, PartialEq, PartialOrd)]
enum Group {
    Answers,
    Funded,
    Offers,
    Papers,
    Services,
    Variants,
    SameRepository,
}

impl Group {
    fn of(shown_kind: &str, item: &Related) -> Self {
        match (shown_kind.parse(), item.kind.parse()) {
            _ if item.has_same_repository => Self::SameRepository,
            (Ok(Kind::Programme), _) => Self::Funded,
            (Ok(Kind::Request), _) => Self::Answers,
            (_, Ok(Kind::Offer)) => Self::Offers,
            (_, Ok(Kind::Service)) => Self::Services,
            _ if item.is_software => Self::Variants,
            _ => Self::Papers,
        }
    }

    fn heading(self) -> Message {
        match self {
            Self::Answers => msg!("heading-answers"),
            Self::Funded => msg!("heading-funded"),
            Self::Offers => msg!("heading-offers"),
            Self::Papers => msg!("heading-papers"),
            Self::Services => msg!("heading-services"),
            Self::Variants => msg!("heading-variants"),
            Self::SameRepository => msg!("heading-same-repository"),
        }
    }
}

/// Formats a related entry, such as "Betrieb von kuubu (Uelzen, gemeinsamer Betrieb, gegen Entgelt)".
fn related(language: Language, item: &Related) -> String {
    if let Some(text) = &item.text {
        return format!(
            "{}: {}",
            line(&item.publisher.name),
            quoted(language, text, ANSWER_CHARS_MAX)
        );
    }
    format!(
        "{} ({})",
        line(&item.title),
        related_details(language, item)
    )
}

/// Names the publisher of a related entry, and its terms.
pub fn related_details(language: Language, item: &Related) -> String {
    let roles = item
        .roles
        .iter()
        .map(|role| Some(labels::term(&FILE_ROLE, language, role)));
    let details = [
        Some(line(&item.publisher.name)),
        item.is_joinable
            .then(|| language.say(msg!("sourcing-joinable"))),
        item.form
            .as_ref()
            .map(|form| labels::term(&SUPPORT_FORM, language, form)),
        item.paid.map(|paid| {
            language.say(if paid {
                msg!("sourcing-paid")
            } else {
                msg!("sourcing-free")
            })
        }),
        item.licence
            .as_ref()
            .map(|licence| labels::licence(language, licence.as_untrusted())),
    ];

    join_nonempty(details.into_iter().chain(roles), ", ")
}
