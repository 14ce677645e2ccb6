//! The table and the map of a solution's users.

use kreisnetz_api::i18n::{msg, utc_day};
use kreisnetz_api::{Adopter, ShowData};
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_wording::text::{capitalize, quoted};
use kreisnetz_wording::{adopters, costs};

use crate::geometry::{self, Geometry, Shape};
use crate::rich_text::{self, Token};
use crate::ui::Ui;
use crate::users::{Columns, UserRow};

/// Maximum length of a user's note or experience. Its entry has the whole text.
const TEXT_CHARS_MAX: usize = 600;
/// Number of users that the table shows until it is unfolded.
pub(super) const VISIBLE_ROWS: usize = 20;

pub(super) struct Usage {
    pub(super) rows: Vec<Row>,
    pub(super) columns: Columns,
    pub(super) germany: &'static Geometry,
    pub(super) operating: Vec<&'static Shape>,
    pub(super) operating_label: String,
    pub(super) preparing: Vec<&'static Shape>,
    pub(super) own: Option<&'static Shape>,
}

pub(super) struct Row {
    /// The slug of the user, which makes the row's anchor.
    pub(super) slug: String,
    pub(super) user: UserRow,
    pub(super) stage: String,
    /// The fields that have no column. They are folded.
    pub(super) details: Vec<String>,
    pub(super) experience: Option<String>,
    /// The URL of the signed entry, with its files and, if it is ours, its actions.
    pub(super) source: Option<String>,
    /// The whole texts of an adoption that has no page of its own.
    pub(super) texts: Vec<Vec<Token>>,
}

impl Usage {
    /// Lists those who have the solution, the most similar first, and then the others.
    pub(super) fn new(ui: &Ui<'_>, data: &ShowData) -> Self {
        let mut rows = Vec::new();
        for priced in costs::rows_of_entry(ui.language, data) {
            rows.push(Row::new(ui, priced.user, UserRow::new(ui, &priced)));
        }
        for user in data.all_adopters().filter(|user| !user.stage.is_acquired()) {
            // Its amounts count for no range, but it has stated them.
            let priced = costs::row(ui.language, user);
            rows.push(Row::new(ui, user, UserRow::new(ui, &priced)));
        }

        let places = |stages: &[Stage]| {
            let users = data
                .all_adopters()
                .filter(|user| stages.contains(&user.stage));
            users
                .filter_map(|user| geometry::place(&user.publisher))
                .collect()
        };
        Self {
            columns: Columns::of(rows.iter().map(|row| &row.user)),
            rows,
            germany: geometry::germany(),
            operating: places(&[Stage::Operation]),
            operating_label: adopters::stage(
                ui.language,
                Stage::Operation,
                data.entry.is_document(),
                None,
            ),
            preparing: places(&[Stage::Interest, Stage::Introduction]),
            own: ui.overview.own.as_ref().and_then(geometry::place),
        }
    }
}

impl Row {
    fn new(ui: &Ui<'_>, adopter: &Adopter, user: UserRow) -> Self {
        let language = ui.language;
        let dated = ui.say(msg!(
            "origin-updated",
            day = utc_day(language, adopter.updated)
        ));
        let excerpt = |text| quoted(language, text, TEXT_CHARS_MAX);
        let listed = ui.listed_use(&adopter.adoption_ref);
        let mut texts = Vec::new();
        let (mut note, mut experience) = (adopter.note.as_ref(), adopter.experience.as_ref());
        if let Some(listed) = listed {
            let whole = [listed.summary.as_ref(), note.take(), experience.take()];
            let whole = whole.into_iter().flatten();
            texts.extend(whole.map(|text| rich_text::field(text.as_untrusted())));
        }

        let details = [
            adopters::operating_model(language, adopter),
            adopters::provider(language, adopter),
            adopter
                .effort_days
                .map(|days| ui.say(msg!("cost-days", count = days))),
            note.map(excerpt),
            Some(dated),
        ];
        let details = details
            .into_iter()
            .flatten()
            .filter(|text| !text.is_empty());

        Self {
            slug: adopter.publisher.slug.clone(),
            user,
            stage: adopters::stage(language, adopter.stage, adopter.is_document, adopter.since),
            details: details.map(|text| capitalize(&text)).collect(),
            experience: experience.map(excerpt),
            source: listed
                .is_none()
                .then(|| ui.entry_href(&adopter.adoption_ref)),
            texts,
        }
    }
}
