//! Finds the contact for an entry.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{ContactInfo, UntrustedText};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::kind::Kind;
use kreisnetz_replica::LiveEntry;

use crate::QueryView;

impl QueryView {
    /// Returns the entry's contact, falling back to the one in its publisher's profile.
    pub(crate) fn contact(
        &self,
        found: &LiveEntry<'_>,
        lang: Language,
    ) -> Result<Option<ContactInfo>, Failure> {
        if let Some(contact) = own_contact(found, lang) {
            return Ok(Some(contact));
        }
        // A publisher that only mirrors the software cannot support it.
        if found.entry.mirror().is_some() {
            return Ok(None);
        }
        let Ok(profile) = Kind::County.name().parse() else {
            return Ok(None);
        };
        Ok(self
            .valid_entry(&EntryKey::new(found.key().publisher, profile))?
            .and_then(|profile| own_contact(&profile, lang)))
    }
}

fn own_contact(found: &LiveEntry<'_>, lang: Language) -> Option<ContactInfo> {
    let contact = found.entry.contact()?;
    Some(ContactInfo {
        reference: found.reference(),
        role: contact.role()?.best(lang.tag())?.1.into(),
        email: contact.email()?.into(),
        phone: contact.phone().map(UntrustedText::from),
        url: contact.url().map(UntrustedText::from),
    })
}
