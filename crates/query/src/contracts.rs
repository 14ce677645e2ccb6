//! Reminders of our contracts that end.

use jiff::ToSpan;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::{ContractNotice, InboxItem, InboxKind, KnownSolution};
use kreisnetz_replica::derived::{Adoption, Subject};
use kreisnetz_system::clock::midnight;

use super::costs::{payers, price};
use crate::QueryView;

/// How many months before the end of a contract a reminder is due, the latest first.
const REMINDER_MONTHS: [i32; 3] = [3, 6, 12];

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
        if !adoption.stage.is_in_use() || until < self.today() {
            return Ok(None);
        }

        let mut days = REMINDER_MONTHS
            .iter()
            .map(|months| until.saturating_sub(months.months()));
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
        let mut adoptions = self.derived.adoptions.by_adopter(own.0);
        let Some((subject, ours)) = adoptions.find(|(_, adoption)| adoption.slug == own.1) else {
            return Ok(None);
        };

        let voice = self.own()?.voice();
        let mut others = self.derived.users(subject, &self.membership);
        others.retain(|(known, adoption)| known.voice() != voice && adoption.stage.is_in_use());
        let year = price(&payers(&others), self.own_county(), |amounts| {
            amounts.yearly
        });

        others.retain(|(_, adoption)| ends_within_a_year_of(ours, adoption));
        others.dedup_by_key(|(known, _)| known.voice());
        let also_ending = others.iter().filter_map(|(known, adoption)| {
            Some((
                known.name().as_ref().into(),
                adoption.contract_until?.into(),
            ))
        });

        Ok(Some(ContractNotice {
            year,
            alternatives: self.contract_alternatives(subject, ours, lang)?,
            also_ending: also_ending.take(LISTED_MAX).collect(),
        }))
    }

    /// Returns the solutions besides `subject` that other members use for a task of `ours`.
    fn contract_alternatives(
        &self,
        subject: &Subject,
        ours: &Adoption,
        lang: &str,
    ) -> Result<Vec<KnownSolution>, Failure> {
        let lead = self.derived.products.lead(subject);
        let rivals = self.derived.adoptions.all().filter(|(other, adoption)| {
            shares_specific_task(ours, adoption)
                && adoption.stage.is_in_use()
                && adoption.adopter != ours.adopter
                && self.membership.is_member_or_own(&adoption.adopter)
                && self.derived.products.lead(other) != lead
        });
        let mut alternatives = self.known_solutions(rivals.map(|(other, _)| other), lang)?;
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

fn shares_specific_task(ours: &Adoption, other: &Adoption) -> bool {
    other
        .tasks()
        .any(|task| !task.is_general() && ours.tasks().any(|own| own.id() == task.id()))
}
