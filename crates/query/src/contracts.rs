//! Reminders of our contracts that end.

use jiff::ToSpan;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::{ContractNotice, InboxItem, InboxKind, KnownSolution, midnight};
use kreisnetz_replica::derived::{Adoption, Key, Subject};

use super::costs::price;
use super::tasks::is_in_use;
use crate::QueryView;

/// How many months before the end of a contract a reminder is due, the latest first. Each is one month
/// ahead of a common period of notice.
const REMINDER_MONTHS: [i32; 3] = [4, 7, 13];

/// Maximum number of counties and of alternatives in a reminder.
const LISTED_MAX: usize = 10;

impl QueryView {
    /// Returns the latest reminder that is due for our adoption of `subject`. It stays until the next one
    /// replaces it, so a node that was off misses none.
    pub(super) fn contract_message(
        &self,
        subject: &Subject,
        adoption: &Adoption,
        lang: &str,
    ) -> Result<Option<InboxItem>, Failure> {
        let Some(until) = adoption.contract_until else {
            return Ok(None);
        };
        if !adoption.stage.is_in_use() {
            return Ok(None);
        }

        let reminders = REMINDER_MONTHS
            .iter()
            .map(|months| until.saturating_sub(months.months()));
        // Once the date has passed, a last message asks for the new one.
        let mut days = [until.saturating_add(1.day())].into_iter().chain(reminders);
        let Some(due) = days.find(|due| *due <= self.today()) else {
            return Ok(None);
        };

        let name = self.solution_name(subject);
        let own = self.qualified_name(&adoption.adopter, &adoption.slug);
        Ok(Some(InboxItem {
            title: self
                .live_entry(subject)?
                .map(|found| self.title(&found, lang)),
            reason: Some(until.to_string()),
            next: format!("kreisnetz show {name}"),
            reference: name,
            about: Some(own.clone()),
            ..self.message(
                InboxKind::ContractEnding,
                &own,
                self.derived.publisher(&adoption.adopter),
                midnight(due),
                &format!("{until} {due}"),
            )
        }))
    }

    /// Collects what others state about the subject of our adoption `own`.
    pub(super) fn contract_notice(
        &self,
        own: &Subject,
        lang: &str,
    ) -> Result<Option<ContractNotice>, Failure> {
        let mut adoptions = self.derived.adoptions_by(own.0);
        let Some((subject, ours)) = adoptions.find(|(_, adoption)| adoption.slug == own.1) else {
            return Ok(None);
        };

        let voice = self.own()?.voice();
        let mut others = self.solutions().of_entry(subject).users();
        others.retain(|one| one.known.voice() != voice && one.stage().is_in_use());
        let year = price(&others, self.own_county(), |amounts| amounts.yearly);

        others.retain(|one| {
            one.adoption()
                .is_some_and(|other| ends_within_a_year_of(ours, other))
        });
        others.dedup_by_key(|one| one.known.voice());
        let also_ending = others.iter().filter_map(|one| {
            Some((
                one.known.name().as_ref().into(),
                one.adoption()?.contract_until?.into(),
            ))
        });

        Ok(Some(ContractNotice {
            year,
            alternatives: self.contract_alternatives(own, lang)?,
            also_ending: also_ending.take(LISTED_MAX).collect(),
        }))
    }

    /// Returns the other solutions that members use for a task of our adoption `own`.
    fn contract_alternatives(
        &self,
        own: &Subject,
        lang: &str,
    ) -> Result<Vec<KnownSolution>, Failure> {
        let Some(ours) = self.derived.model.row(own) else {
            return Ok(Vec::new());
        };
        let solutions = self.solutions();
        let current = solutions.subject_of(ours);
        let rivals = ours
            .tasks
            .iter()
            .filter(|task| !task.is_general())
            .flat_map(|task| solutions.rows_with(&Key::Task(task.id())))
            .filter(|row| is_in_use(row) && row.publisher() != ours.publisher())
            .map(|row| solutions.subject_of(row))
            .filter(|rival| rival.id != current.id);

        let mut alternatives = self.known_solutions(rivals, lang)?;
        alternatives.truncate(LISTED_MAX);
        Ok(alternatives)
    }
}

/// Whether the contract of `other` ends at most a year before or after `ours`.
fn ends_within_a_year_of(ours: &Adoption, other: &Adoption) -> bool {
    let (Some(our_end), Some(other_end)) = (ours.contract_until, other.contract_until) else {
        return false;
    };
    let near = our_end.saturating_sub(1.year())..=our_end.saturating_add(1.year());
    near.contains(&other_end)
}
