//! The rows in which the pages of tasks and solutions show who uses something, and at what price.

use kreisnetz_api::i18n::msg;
use kreisnetz_api::{Admission, Adopter, ReportInfo};
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_wording::adopters;
use kreisnetz_wording::costs;
use kreisnetz_wording::text::{join_nonempty, line, quoted};

use crate::card::Tag;
use crate::links::{Link, mailto};
use crate::ui::Ui;

/// Maximum length of a quotation in a row.
const QUOTATION_CHARS_MAX: usize = 220;

#[derive(Default)]
pub(crate) struct UserRow {
    pub(crate) county: Link,
    pub(crate) is_ours: bool,
    pub(crate) inhabitants: String,
    pub(crate) year: String,
    /// The one-off amount, what the amounts cover, and whether they are estimates.
    pub(crate) price_note: String,
    pub(crate) per_inhabitant: String,
    pub(crate) verdict: Option<Tag>,
    pub(crate) quotation: String,
    /// The office, with its telephone number as the note.
    pub(crate) contact: Option<Link>,
    /// For printing.
    pub(crate) email: String,
}

impl UserRow {
    fn without_price(ui: &Ui<'_>, user: &Adopter) -> Self {
        let contact = user.contact.as_ref();
        Self {
            county: Link::new(
                line(&user.publisher.name),
                ui.publisher_href(&user.publisher),
            ),
            is_ours: user.publisher.admission == Admission::Own,
            inhabitants: user
                .inhabitants
                .map(|count| ui.number(count))
                .unwrap_or_default(),
            contact: contact.map(|contact| {
                let phone = contact.phone.as_ref().map(line).unwrap_or_default();
                Link::new(line(&contact.role), mailto(contact.email.as_untrusted())).note(phone)
            }),
            email: contact
                .map(|contact| line(&contact.email))
                .unwrap_or_default(),
            ..Self::default()
        }
    }

    pub(crate) fn new(ui: &Ui<'_>, row: &costs::Row<'_>) -> Self {
        let once = (!row.once.is_empty()).then(|| ui.say(msg!("web-once", value = row.once)));
        Self {
            year: row.year.clone(),
            price_note: join_nonempty([once, Some(row.note.clone())], "; "),
            per_inhabitant: row.per_inhabitant.clone(),
            ..Self::without_price(ui, row.user)
        }
    }

    /// Describes a user of `solution` on the page of a task, with its report or else its experience.
    pub(crate) fn for_task(
        ui: &Ui<'_>,
        row: &costs::Row<'_>,
        solution: &str,
        reports: &[ReportInfo],
    ) -> Self {
        let user = row.user;
        let report = reports
            .iter()
            .find(|report| report.publisher.id == user.publisher.id);
        let finding = report.map(|report| report.text.as_ref().unwrap_or(&report.title));
        let said = finding.or(user.experience.as_ref()).or(user.note.as_ref());

        let mut described = Self::new(ui, row);
        described.county.href = ui.use_href(solution, &user.publisher);
        if user.stage != Stage::Operation {
            described.county.note =
                adopters::stage(ui.language, user.stage, user.is_document, None);
        }
        described.verdict = report.and_then(|report| Tag::of_report(ui, report));
        described.quotation = said
            .map(|text| quoted(ui.language, text, QUOTATION_CHARS_MAX))
            .unwrap_or_default();
        described
    }
}

/// The columns for which at least one row has a value.
#[derive(Default)]
pub(crate) struct Columns {
    pub(crate) price: bool,
    pub(crate) per_inhabitant: bool,
    pub(crate) quotation: bool,
    pub(crate) contact: bool,
}

impl Columns {
    pub(crate) fn of<'r>(rows: impl Iterator<Item = &'r UserRow>) -> Self {
        let mut columns = Self::default();
        for row in rows {
            columns.price |= !row.year.is_empty() || !row.price_note.is_empty();
            columns.per_inhabitant |= !row.per_inhabitant.is_empty();
            columns.quotation |= !row.quotation.is_empty();
            columns.contact |= row.contact.is_some();
        }
        columns
    }

    /// Counts these and the two columns that every table begins with.
    pub(crate) fn count(&self) -> usize {
        let optional = [
            self.price,
            self.per_inhabitant,
            self.quotation,
            self.contact,
        ];
        2 + optional.into_iter().filter(|is_shown| *is_shown).count()
    }
}
