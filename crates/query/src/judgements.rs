//! Collects the judgements of an entry (evaluations, pilots, feedback).

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{EvaluationInfo, JudgementInfo, ReplyInfo, UntrustedText};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use serde_json::{Map, Value};

use super::{QueryView, fair_share};
use kreisnetz_home::system::clock::moment_of;
use kreisnetz_replica::derived::{Judgement, KnownPublisher, Subject};

/// Maximum number of entries loaded when looking for services that use an asset.
const SERVICES_MAX: usize = 200;

impl QueryView {
    /// Counts the counties and partners that have evaluated an entry.
    pub fn evaluation_count(&self, subject: &Subject) -> u64 {
        let counted = self.derived.counted_judgements(subject, &self.membership);
        let evaluations = counted.iter().filter(|(_, it)| it.kind == Kind::Evaluation);
        let voices: BTreeSet<_> = evaluations.map(|(known, _)| known.voice()).collect();
        voices.len() as u64
    }

    /// Returns the members' reviews of an entry, newest first.
    pub(super) fn judgements(
        &self,
        subject: &Subject,
        lang: &str,
    ) -> Result<Vec<JudgementInfo>, Failure> {
        let counted = self.derived.counted_judgements(subject, &self.membership);
        self.judgement_infos(subject, counted, lang)
    }

    /// Loads the details of the given reviews, newest first. The number of reviews per county is
    /// limited.
    fn judgement_infos(
        &self,
        subject: &Subject,
        mut counted: Vec<(&KnownPublisher, &Judgement)>,
        lang: &str,
    ) -> Result<Vec<JudgementInfo>, Failure> {
        counted.retain(|(_, judgement)| !judgement.is_reply);
        // The publisher of a mirror or of a product's use is not its maker.
        let role = self.derived.solutions.role(subject);
        let maker = (self.derived.publisher(&subject.0))
            .filter(|_| role.is_none_or(|it| it == kreisnetz_api::SolutionRole::Asset))
            .map(KnownPublisher::voice);
        let mut infos = Vec::new();
        for (known, judgement, more) in fair_share::judgements(counted) {
            let Some(live) = self.live_entry(&judgement.entry())? else {
                continue;
            };
            let mut info = self.judgement_info(known, judgement, &live.entry, lang)?;
            // The judgement may name another entry, such as a service that runs on `subject`.
            if maker == Some(known.voice()) {
                info.independent = Some(false);
            }
            infos.push(JudgementInfo { more, ..info });
        }
        infos.sort_by(|a, b| (b.at, &a.reference).cmp(&(a.at, &b.reference)));
        Ok(infos)
    }

    /// Returns the reviews of services that run on `asset`, except those in `direct`. A service
    /// counts only if its publisher has also published or adopted `asset`.
    pub(super) fn service_judgements(
        &self,
        asset: &Subject,
        direct: &[JudgementInfo],
        lang: &str,
    ) -> Result<Vec<JudgementInfo>, Failure> {
        let counted = self
            .derived
            .counted_adoptions(asset, &self.membership, self.today());
        let users: BTreeSet<_> = counted
            .iter()
            .map(|(_, adoption, _)| adoption.adopter)
            .chain([asset.0])
            .collect();
        // Publishers take turns, so that one of them cannot use up the limit.
        let mut turns: BTreeMap<_, usize> = BTreeMap::new();
        let mut judged: Vec<_> = (self.derived.judgements.subjects())
            .filter(|(publisher, _)| users.contains(publisher))
            .map(|subject| {
                let turn = turns.entry(subject.0).or_default();
                *turn += 1;
                (*turn, subject)
            })
            .collect();
        judged.sort_unstable();
        let mut indirect = Vec::new();
        for (_, subject) in judged.into_iter().take(SERVICES_MAX) {
            let uses = self
                .live_entry(subject)?
                .and_then(|found| Some(found.entry.service()?.uses()));
            if uses
                .iter()
                .flatten()
                .any(|used| self.derived.resolve(used) == *asset)
            {
                indirect.extend(self.derived.counted_judgements(subject, &self.membership));
            }
        }
        let mut seen: BTreeSet<_> = direct.iter().map(|info| info.reference.clone()).collect();
        indirect.retain(|(_, it)| seen.insert(self.qualified_name(&it.author, &it.slug)));
        self.judgement_infos(asset, indirect, lang)
    }

    fn judgement_info(
        &self,
        known: &KnownPublisher,
        judgement: &Judgement,
        entry: &Entry,
        lang: &str,
    ) -> Result<JudgementInfo, Failure> {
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
        Ok(JudgementInfo {
            reference: self.qualified_name(&judgement.author, &judgement.slug),
            kind: judgement.kind.name().to_owned(),
            title: super::item::title(entry, lang),
            publisher: self.membership.publisher(known),
            state: judgement.state.clone(),
            at: moment_of(known.updated_at(judgement.rev, Some(entry))),
            independent: Some(self.derived.is_independent(judgement))
                .filter(|is_independent| evaluation.is_some() || !is_independent),
            recommendation: pilot
                .and_then(|view| view.recommendation())
                .map(str::to_owned),
            audience: judgement.audience.clone(),
            responses: feedback.and_then(|view| view.responses()),
            scores,
            text: best_text(text, lang),
            limits: best_text(evaluation.and_then(|view| view.limitations()), lang),
            from: period.map(|(from, _)| from.into()),
            until: period.and_then(|(_, until)| until).map(Into::into),
            digest: entry.digest().to_string(),
            replies: self.replies(judgement, lang)?,
            more: 0,
        })
    }

    /// Returns the replies that a review received from the publishers of the reviewed entries. Only
    /// each publisher's newest reply is included.
    fn replies(&self, judgement: &Judgement, lang: &str) -> Result<Vec<ReplyInfo>, Failure> {
        let mut replies = Vec::new();
        let mut counted = self
            .derived
            .counted_judgements(&judgement.entry(), &self.membership);
        counted.sort_by_key(|(_, reply)| std::cmp::Reverse((reply.modified, reply.rev)));
        let mut authors = BTreeSet::new();
        for (known, reply) in counted {
            let is_from_publisher = judgement
                .about
                .iter()
                .any(|(publisher, _)| *publisher == reply.author);
            if !reply.is_reply || !is_from_publisher || !authors.insert(reply.author) {
                continue;
            }
            let live = self.live_entry(&reply.entry())?;
            let text = live
                .as_ref()
                .and_then(|live| best_text(live.entry.feedback()?.text(), lang));
            if let Some(text) = text {
                let reference = self.qualified_name(&reply.author, &reply.slug);
                replies.push(ReplyInfo {
                    reference,
                    publisher: self.membership.publisher(known),
                    text,
                });
            }
        }
        Ok(replies)
    }
}

pub(super) fn evaluations(infos: &[JudgementInfo]) -> Vec<EvaluationInfo> {
    let is_evaluation = |info: &&JudgementInfo| info.kind == Kind::Evaluation.name();
    let short = |info: &JudgementInfo| EvaluationInfo {
        reference: info.reference.clone(),
        title: info.title.clone(),
        at: info.at,
    };
    infos.iter().filter(is_evaluation).map(short).collect()
}

pub(super) fn best_text(
    text: Option<kreisnetz_entries::language::LangMap<'_>>,
    lang: &str,
) -> Option<UntrustedText> {
    text.and_then(|text| text.best(lang))
        .map(|(_, text)| UntrustedText::from(text))
}
