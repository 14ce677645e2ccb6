//! Collects the judgements of an entry (evaluations, pilots, feedback) and the effort its adopters
//! report.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{EvaluationNote, Foreign, JudgementNote, ReplyNote, Stated, StatedRange};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use serde_json::{Map, Value};

use super::QueryView;
use kreisnetz_home::system::clock::moment_of;
use kreisnetz_replica::derived::{AdoptionClass, Effort, Judgement, KnownPublisher, Subject};

/// Maximum number of entries loaded when looking for services that use an asset.
const SERVICES_MAX: usize = 200;

impl QueryView {
    /// Counts evaluations by members. If several members share an AGS, only the one with the most
    /// evaluations is counted.
    pub(super) fn evaluation_count(&self, subject: &Subject) -> u64 {
        let mut counts: BTreeMap<_, BTreeMap<_, u64>> = BTreeMap::new();
        for (known, judgement) in self.derived.judged(subject, &self.membership) {
            if judgement.kind == Kind::Evaluation {
                let voice = known.identity.ags().ok_or(judgement.author);
                let of_voice = counts.entry(voice).or_default();
                *of_voice.entry(judgement.author).or_default() += 1;
            }
        }
        counts.values().filter_map(|it| it.values().max()).sum()
    }

    /// Returns members' judgements of an entry, newest first. Replies are nested under their
    /// judgement.
    pub(super) fn judgements(
        &self,
        subject: &Subject,
        lang: &str,
    ) -> Result<Vec<JudgementNote>, Failure> {
        let mut notes = Vec::new();
        for (known, judgement) in self.derived.judged(subject, &self.membership) {
            if judgement.is_reply {
                continue;
            }
            if let Some(held) = self.live_of(&judgement.entry())? {
                notes.push(self.note(known, judgement, &held.entry, lang)?);
            }
        }
        notes.sort_by(|a, b| (b.at, &a.reference).cmp(&(a.at, &b.reference)));
        Ok(notes)
    }

    /// Returns the judgements of services that use `asset`. Only considers services run by the
    /// asset's publisher or adopters, and skips judgements that are already in `direct`.
    pub(super) fn service_judgements(
        &self,
        asset: &Subject,
        direct: &[JudgementNote],
        lang: &str,
    ) -> Result<Vec<JudgementNote>, Failure> {
        let counted = self.derived.counted(asset, &self.membership, self.today());
        let users: BTreeSet<_> = counted
            .iter()
            .map(|(_, adoption, _)| adoption.adopter)
            .chain([asset.0])
            .collect();
        let judged = self
            .derived
            .judgements
            .subjects()
            .filter(|(publisher, _)| users.contains(publisher));
        let mut notes = Vec::new();
        for subject in judged.take(SERVICES_MAX) {
            let uses = self
                .live_of(subject)?
                .and_then(|found| Some(found.entry.service()?.uses()));
            if uses
                .iter()
                .flatten()
                .any(|used| self.derived.resolve(used) == *asset)
            {
                notes.extend(self.judgements(subject, lang)?);
            }
        }
        let mut seen: BTreeSet<_> = direct.iter().map(|note| note.reference.clone()).collect();
        notes.retain(|note| seen.insert(note.reference.clone()));
        // The asset's publisher is not independent when judging a service built on it.
        let maker = asset.0.to_string();
        for note in notes.iter_mut().filter(|note| note.publisher.id == maker) {
            note.independent = note.independent.and(Some(false));
        }
        Ok(notes)
    }

    fn note(
        &self,
        known: &KnownPublisher,
        judgement: &Judgement,
        entry: &Entry,
        lang: &str,
    ) -> Result<JudgementNote, Failure> {
        let (evaluation, pilot, feedback) = (entry.evaluation(), entry.pilot(), entry.feedback());
        let mut scores = Map::new();
        let evaluated = evaluation.iter().flat_map(|view| view.scores());
        for (criterion, score) in evaluated.chain(feedback.iter().flat_map(|view| view.ratings())) {
            scores.insert(criterion.to_owned(), Value::from(score));
        }
        let lesson = evaluation
            .as_ref()
            .and_then(|view| view.lessons().into_iter().next());
        let text = lesson
            .or_else(|| pilot.as_ref()?.findings())
            .or_else(|| feedback.as_ref()?.text());
        let period = evaluation
            .and_then(|view| view.period())
            .or_else(|| pilot?.period());
        Ok(JudgementNote {
            reference: self.name_of(&judgement.author, &judgement.slug),
            kind: judgement.kind.name().to_owned(),
            title: super::item::title(entry, lang),
            publisher: self.membership.publisher(known),
            state: judgement.state.clone(),
            at: moment_of(known.updated(judgement.rev, Some(entry))),
            independent: evaluation
                .is_some()
                .then(|| self.derived.is_independent(judgement)),
            recommendation: pilot
                .and_then(|view| view.recommendation())
                .map(str::to_owned),
            audience: judgement.audience.clone(),
            responses: feedback.and_then(|view| view.responses()),
            scores,
            text: best(text, lang),
            limits: best(evaluation.and_then(|view| view.limitations()), lang),
            from: period.map(|(from, _)| from.into()),
            until: period.and_then(|(_, until)| until).map(Into::into),
            digest: entry.digest().to_string(),
            replies: self.replies(judgement, lang)?,
        })
    }

    /// Returns the replies to a judgement. Only publishers of the judged entries can reply.
    fn replies(&self, judgement: &Judgement, lang: &str) -> Result<Vec<ReplyNote>, Failure> {
        let mut replies = Vec::new();
        for (known, reply) in self.derived.judged(&judgement.entry(), &self.membership) {
            let is_of_subject = judgement
                .about
                .iter()
                .any(|(publisher, _)| *publisher == reply.author);
            if !reply.is_reply || !is_of_subject {
                continue;
            }
            let held = self.live_of(&reply.entry())?;
            let text = held
                .as_ref()
                .and_then(|held| best(held.entry.feedback()?.text(), lang));
            if let Some(text) = text {
                let reference = self.name_of(&reply.author, &reply.slug);
                replies.push(ReplyNote {
                    reference,
                    publisher: self.membership.publisher(known),
                    text,
                });
            }
        }
        Ok(replies)
    }

    /// Summarises the costs and effort reported by current adopters, counting each county once.
    pub(super) fn stated(&self, subject: &Subject) -> Option<Stated> {
        let counted = self
            .derived
            .counted(subject, &self.membership, self.today());
        let used = counted
            .into_iter()
            .filter(|(_, _, class)| *class != AdoptionClass::Ended);
        let efforts: Vec<Effort> = used
            .map(|(_, adoption, _)| adoption.effort)
            .filter(|effort| *effort != Effort::default())
            .collect();
        let sorted = |of: fn(&Effort) -> Option<u64>| {
            let mut values: Vec<u64> = efforts.iter().filter_map(of).collect();
            values.sort_unstable();
            values
        };
        let (days, once, year) = (
            sorted(|effort| effort.days),
            sorted(Effort::once_cents),
            sorted(Effort::year_cents),
        );
        (!efforts.is_empty()).then(|| Stated {
            effort_days: middle(&days),
            once_cents: middle(&once),
            year_cents: middle(&year),
            adopters: efforts.len() as u64,
            effort_days_range: range(&days),
            once_cents_range: range(&once),
            year_cents_range: range(&year),
        })
    }
}

/// Returns the lower median, so that the result is always a value that was actually reported.
fn middle(sorted: &[u64]) -> Option<u64> {
    sorted.get(sorted.len().checked_sub(1)? / 2).copied()
}

pub(super) fn range(sorted: &[u64]) -> Option<StatedRange> {
    Some(StatedRange {
        min: *sorted.first()?,
        max: *sorted.last()?,
        counties: sorted.len() as u64,
    })
}

/// Extracts the evaluations from `notes`, in short form.
pub(super) fn evaluations(notes: &[JudgementNote]) -> Vec<EvaluationNote> {
    let is_evaluation = |note: &&JudgementNote| note.kind == Kind::Evaluation.name();
    let short = |note: &JudgementNote| EvaluationNote {
        reference: note.reference.clone(),
        title: note.title.clone(),
        at: note.at,
    };
    notes.iter().filter(is_evaluation).map(short).collect()
}

pub(super) fn best(
    text: Option<kreisnetz_entries::language::LangMap<'_>>,
    lang: &str,
) -> Option<Foreign> {
    text.and_then(|text| text.best(lang))
        .map(|(_, text)| Foreign::from(text))
}
