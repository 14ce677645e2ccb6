//! The decision on a proposal, which the next page confirms.

use kreisnetz_api::i18n::Label;

use crate::ui::Ui;

const PARAMETER: &str = "done";

#[derive(Clone, Copy, Label)]
#[label(confirmation = "edit-done-{}")]
pub(crate) enum Done {
    Created,
    Released,
    Reported,
    Published,
    Recalled,
    Withdrawn,
    Discarded,
}

impl Done {
    const ALL: [Self; 7] = [
        Self::Created,
        Self::Released,
        Self::Reported,
        Self::Published,
        Self::Recalled,
        Self::Withdrawn,
        Self::Discarded,
    ];

    /// Returns the decision that the URL of this page names.
    pub(crate) fn in_url(ui: &Ui<'_>) -> Option<Self> {
        let given = (PARAMETER, ui.parameter(PARAMETER)?);
        Self::ALL.into_iter().find(|done| done.parameter() == given)
    }

    /// Returns the name and the value by which a URL names this decision.
    pub(crate) const fn parameter(self) -> (&'static str, &'static str) {
        let value = match self {
            Self::Created => "created",
            Self::Released => "released",
            Self::Reported => "reported",
            Self::Published => "published",
            Self::Recalled => "recalled",
            Self::Withdrawn => "withdrawn",
            Self::Discarded => "discarded",
        };
        (PARAMETER, value)
    }
}
