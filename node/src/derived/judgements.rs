//! What others say about an entry: evaluations, pilots, feedback, and services that run on it.
//!
//! Every valid statement is kept. Which of them count is computed for a given view of the network's
//! members.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::{Entry, EntryRef, EvaluationView};
use kreisnetz_entries::kind::Kind;
use kreisnetz_identity::PublisherId;

use super::Subject;

/// The client of an evaluation, as its author names it.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Client {
    /// Whose catalog the entry stands in that is named.
    Publisher(PublisherId),
    /// A name, where no entry is named.
    Named(String),
}

impl Client {
    fn of(view: &EvaluationView<'_>) -> Option<Self> {
        let named = || {
            view.commissioned_by_name()
                .map(|name| Self::Named(name.to_owned()))
        };
        view.commissioned_by()
            .map(|by| Self::Publisher(by.publisher()))
            .or_else(named)
    }
}

/// A statement about entries: an evaluation, a pilot, feedback, or a service that runs on an asset.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Judgement {
    /// The publisher that made the statement.
    pub author: PublisherId,
    /// Slug of the entry that contains the statement.
    pub slug: Slug,
    /// Number of the author's head at which it last changed.
    pub rev: u64,
    /// The day of that change, as the entry states it. Orders entries with equal `rev`, as after a
    /// recovery.
    pub modified: Option<Date>,
    /// Which of the four kinds.
    pub kind: Kind,
    /// Its state; feedback has none.
    pub state: Option<String>,
    /// Whose answers feedback sums up.
    pub audience: Option<String>,
    /// Who commissioned an evaluation.
    pub client: Option<Client>,
    /// The entries that `pins` resolve to.
    pub about: Vec<Subject>,
    /// The entries it speaks of, in the version it speaks of; for a reply, what it replies to.
    pub pins: Vec<EntryRef>,
    /// Whether it is a reply.
    pub is_reply: bool,
}

impl Judgement {
    /// Reads what an entry of `author` says; nothing where it is none of these kinds, or a service
    /// that runs on nothing of its author's.
    #[must_use]
    pub fn of(author: PublisherId, rev: u64, entry: &Entry) -> Option<Self> {
        let (kind, evaluation, feedback) = (entry.kind()?, entry.evaluation(), entry.feedback());
        let reply_to = feedback.and_then(|view| view.reply_to());
        let is_reply = reply_to.is_some();
        let pins: Vec<EntryRef> = match kind {
            Kind::Evaluation => evaluation?.about(),
            Kind::Pilot => entry.pilot()?.about(),
            Kind::Feedback => reply_to.or_else(|| feedback?.about()).into_iter().collect(),
            Kind::Service => own_assets(author, entry)?,
            _ => return None,
        };
        Some(Self {
            author,
            slug: entry.slug().clone(),
            rev,
            modified: entry.modified(),
            kind,
            state: entry.state().map(str::to_owned),
            audience: feedback.and_then(|view| view.audience()).map(str::to_owned),
            client: evaluation.and_then(|view| Client::of(&view)),
            about: pins.iter().map(subject).collect(),
            pins,
            is_reply,
        })
    }

    /// Returns whose entry it is and what it is called.
    #[must_use]
    pub fn entry(&self) -> Subject {
        (self.author, self.slug.clone())
    }
}

/// Returns the assets of its own author that a service runs on.
fn own_assets(author: PublisherId, entry: &Entry) -> Option<Vec<EntryRef>> {
    let mut assets = entry
        .service()
        .filter(|_| entry.state() == Some("operation"))?
        .uses();
    assets.retain(|asset| asset.publisher() == author);
    (!assets.is_empty()).then_some(assets)
}

fn subject(reference: &EntryRef) -> Subject {
    (reference.publisher(), reference.slug().clone())
}

/// All live judgements, by the entries that they are about.
#[derive(Clone, Debug, Default)]
pub struct Judgements {
    by_entry: BTreeMap<Subject, Judgement>,
    by_subject: BTreeMap<Subject, BTreeSet<Subject>>,
}

impl Judgements {
    /// Puts a judgement in the place of what its entry said before. Returns the subjects of which
    /// something else is said now.
    pub fn put(&mut self, judgement: Judgement) -> Vec<Subject> {
        let entry = judgement.entry();
        let mut changed: BTreeSet<Subject> = self.remove(&entry).into_iter().collect();
        for subject in &judgement.about {
            self.by_subject
                .entry(subject.clone())
                .or_default()
                .insert(entry.clone());
            changed.insert(subject.clone());
        }
        self.by_entry.insert(entry, judgement);
        changed.into_iter().collect()
    }

    /// Takes away what an entry said. Returns the subjects it spoke of.
    pub fn remove(&mut self, entry: &Subject) -> Vec<Subject> {
        let Some(judgement) = self.by_entry.remove(entry) else {
            return Vec::new();
        };
        for subject in &judgement.about {
            if let Some(entries) = self.by_subject.get_mut(subject) {
                entries.remove(entry);
                if entries.is_empty() {
                    self.by_subject.remove(subject);
                }
            }
        }
        judgement.about
    }

    /// Returns what is said of an entry; of several feedbacks by one publisher for one audience the
    /// one that changed last.
    #[must_use]
    pub fn of(&self, subject: &Subject) -> Vec<&Judgement> {
        let all = self
            .by_subject
            .get(subject)
            .into_iter()
            .flatten()
            .filter_map(|entry| self.by_entry.get(entry));
        let (feedback, mut judged): (Vec<&Judgement>, Vec<&Judgement>) =
            all.partition(|it| it.kind == Kind::Feedback && !it.is_reply);
        let mut newest: BTreeMap<(PublisherId, Option<&str>), &Judgement> = BTreeMap::new();
        for judgement in feedback {
            let known = newest
                .entry((judgement.author, judgement.audience.as_deref()))
                .or_insert(judgement);
            if (judgement.rev, judgement.modified, &known.slug)
                > (known.rev, known.modified, &judgement.slug)
            {
                *known = judgement;
            }
        }
        judged.extend(newest.into_values());
        judged
    }

    /// Returns what an entry says of others.
    #[must_use]
    pub fn by_entry(&self, entry: &Subject) -> Option<&Judgement> {
        self.by_entry.get(entry)
    }

    pub(super) fn all(&self) -> impl Iterator<Item = &Judgement> {
        self.by_entry.values()
    }

    /// Returns what a publisher says of others.
    pub fn by(&self, author: PublisherId) -> impl Iterator<Item = &Judgement> {
        self.by_entry
            .values()
            .filter(move |judgement| judgement.author == author)
    }

    /// Returns all entries of which something is said.
    pub fn subjects(&self) -> impl Iterator<Item = &Subject> {
        self.by_subject.keys()
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    const UELZEN: PublisherId = PublisherId::from_bytes([1; 32]);
    const COESFELD: PublisherId = PublisherId::from_bytes([2; 32]);

    fn kuubu() -> Subject {
        (UELZEN, "kuubu".parse().unwrap())
    }

    fn feedback(slug: &str, rev: u64, audience: &str) -> Judgement {
        Judgement {
            author: COESFELD,
            slug: slug.parse().unwrap(),
            rev,
            modified: None,
            kind: Kind::Feedback,
            state: None,
            audience: Some(audience.to_owned()),
            client: None,
            about: vec![kuubu()],
            pins: Vec::new(),
            is_reply: false,
        }
    }

    #[test]
    fn of_two_feedbacks_for_one_audience_the_later_one_counts() {
        let mut judgements = Judgements::default();
        judgements.put(feedback("a", 3, "volunteers"));
        judgements.put(feedback("b", 5, "volunteers"));
        judgements.put(feedback("c", 4, "staff"));
        let slugs: Vec<_> = judgements
            .of(&kuubu())
            .iter()
            .map(|it| it.slug.to_string())
            .collect();
        assert_eq!(slugs, ["c", "b"]);
        assert_eq!(
            judgements.remove(&(COESFELD, "b".parse().unwrap())),
            [kuubu()]
        );
        assert_eq!(
            judgements.of(&kuubu()).len(),
            2,
            "the earlier one speaks again"
        );
    }

    #[test]
    fn a_judgement_that_turns_to_another_entry_leaves_the_first() {
        let mut judgements = Judgements::default();
        judgements.put(feedback("a", 3, "volunteers"));
        let other: Subject = (UELZEN, "marktplatz".parse().unwrap());
        let turned = Judgement {
            about: vec![other.clone()],
            ..feedback("a", 4, "volunteers")
        };
        assert_eq!(judgements.put(turned), [kuubu(), other.clone()]);
        assert!(judgements.of(&kuubu()).is_empty());
        assert_eq!(judgements.subjects().collect::<Vec<_>>(), [&other]);
    }
}
