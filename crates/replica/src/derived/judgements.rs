//! Judgements about entries: evaluations, pilots, feedback, and services built on them.
//!
//! Every valid judgement is kept. Which ones count is computed for a given membership view.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::{Entry, EntryRef, EvaluationView};
use kreisnetz_entries::kind::Kind;
use kreisnetz_identity::PublisherId;

use super::Subject;

/// The party that commissioned an evaluation, according to its author.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Client {
    /// A publisher, identified by a reference to one of its entries.
    Publisher(PublisherId),
    /// A free-text name, used if no entry is referenced.
    Named(String),
}

impl Client {
    fn from_evaluation(view: &EvaluationView<'_>) -> Option<Self> {
        let named = || {
            view.commissioned_by_name()
                .map(|name| Self::Named(name.to_owned()))
        };
        view.commissioned_by()
            .map(|by| Self::Publisher(by.publisher()))
            .or_else(named)
    }
}

/// An entry that reports experience with another entry: an evaluation, a pilot, feedback, or a
/// service built on an asset.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Judgement {
    pub author: PublisherId,
    /// Slug of the entry that contains the judgement.
    pub slug: Slug,
    /// Sequence number of the head that last changed the judgement.
    pub rev: u64,
    /// The modification date stated in the entry.
    pub modified: Option<Date>,
    /// The entry's kind: evaluation, pilot, feedback or service.
    pub kind: Kind,
    /// State of the entry. `None` for feedback.
    pub state: Option<String>,
    /// The group of people that gave the feedback.
    pub audience: Option<String>,
    /// The party that commissioned an evaluation.
    pub client: Option<Client>,
    /// The keys of the judged entries.
    pub about: Vec<Subject>,
    /// References to the exact versions that are judged or replied to.
    pub pins: Vec<EntryRef>,
    pub is_reply: bool,
}

impl Judgement {
    /// Parses a judgement, or returns `None` if `entry` is not one.
    pub fn from_entry(author: PublisherId, rev: u64, entry: &Entry) -> Option<Self> {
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
            client: evaluation.and_then(|view| Client::from_evaluation(&view)),
            about: pins.iter().map(subject).collect(),
            pins,
            is_reply,
        })
    }

    /// Returns the key of the entry that contains the judgement.
    pub fn entry(&self) -> Subject {
        (self.author, self.slug.clone())
    }
}

/// Returns the assets by `author` that a service uses. Returns `None` if there are none, or if
/// `entry` is not a service in operation.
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

/// All current judgements, indexed by the entry that they judge.
#[derive(Clone, Debug, Default)]
pub struct Judgements {
    by_entry: BTreeMap<Subject, Judgement>,
    by_subject: BTreeMap<Subject, BTreeSet<Subject>>,
}

impl Judgements {
    /// Inserts or replaces a judgement. Returns the entries that the new or the replaced judgement
    /// is about.
    pub fn insert(&mut self, judgement: Judgement) -> Vec<Subject> {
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

    /// Removes a judgement and returns the keys of the judged entries.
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

    /// Returns the judgements about `subject`. Only the newest feedback per author and audience is
    /// included.
    pub fn for_subject(&self, subject: &Subject) -> Vec<&Judgement> {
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

    /// Looks up a judgement (evaluation, pilot, feedback or service) by the entry that contains it.
    pub fn by_entry(&self, entry: &Subject) -> Option<&Judgement> {
        self.by_entry.get(entry)
    }

    pub(super) fn all(&self) -> impl Iterator<Item = &Judgement> {
        self.by_entry.values()
    }

    pub fn by_author(&self, author: PublisherId) -> impl Iterator<Item = &Judgement> {
        self.by_entry
            .values()
            .filter(move |judgement| judgement.author == author)
    }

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
    fn newer_feedback_supersedes_older_for_same_audience() {
        let mut judgements = Judgements::default();
        judgements.insert(feedback("a", 3, "volunteers"));
        judgements.insert(feedback("b", 5, "volunteers"));
        judgements.insert(feedback("c", 4, "staff"));
        let slugs: Vec<_> = judgements
            .for_subject(&kuubu())
            .iter()
            .map(|it| it.slug.to_string())
            .collect();
        assert_eq!(slugs, ["c", "b"]);
        assert_eq!(
            judgements.remove(&(COESFELD, "b".parse().unwrap())),
            [kuubu()]
        );
        assert_eq!(
            judgements.for_subject(&kuubu()).len(),
            2,
            "the earlier feedback counts again"
        );
    }

    #[test]
    fn feedback_is_reindexed_when_its_target_changes() {
        let mut judgements = Judgements::default();
        judgements.insert(feedback("a", 3, "volunteers"));
        let other: Subject = (UELZEN, "marktplatz".parse().unwrap());
        let retargeted = Judgement {
            about: vec![other.clone()],
            ..feedback("a", 4, "volunteers")
        };
        assert_eq!(judgements.insert(retargeted), [kuubu(), other.clone()]);
        assert!(judgements.for_subject(&kuubu()).is_empty());
        assert_eq!(judgements.subjects().collect::<Vec<_>>(), [&other]);
    }
}
