//! Finds the contact for an entry.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{ContactNote, Foreign};
use kreisnetz_entries::kind::Kind;

use super::QueryView;
use super::finding::Found;

impl QueryView {
    /// Returns the entry's contact, falling back to the one in its publisher's profile.
    pub(super) fn contact(
        &self,
        found: &Found<'_>,
        lang: &str,
    ) -> Result<Option<ContactNote>, Failure> {
        if let Some(note) = note(found, lang) {
            return Ok(Some(note));
        }
        // A publisher that only mirrors the software cannot support it.
        if found.entry.mirror().is_some() {
            return Ok(None);
        }
        let Ok(profile) = Kind::County.name().parse() else {
            return Ok(None);
        };
        Ok(self
            .going_out(found.known, &profile)?
            .and_then(|profile| note(&profile, lang)))
    }
}

fn note(found: &Found<'_>, lang: &str) -> Option<ContactNote> {
    let contact = found.entry.contact()?;
    Some(ContactNote {
        reference: found.reference(),
        role: contact.role()?.best(lang)?.1.into(),
        email: contact.email()?.into(),
        phone: contact.phone().map(Foreign::from),
        url: contact.url().map(Foreign::from),
    })
}
