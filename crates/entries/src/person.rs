//! Detects personal names, email addresses and phone numbers, which entries must not contain.
//!
//! These heuristics (rule R6) recognise the common forms. They catch accidents, not deliberate
//! evasion. Office mailboxes are allowed.

mod in_text;
mod mailbox;
mod name;
mod role;
mod telephone;

pub use self::{
    in_text::name_in_text,
    mailbox::{Owner, find_emails, is_email, owner},
    name::is_person_name,
    telephone::{find_phone_numbers, is_phone},
};

/// The reason an email address or role was classified as personal.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum PersonalDataError {
    /// The part before the `@` has the form `first.last`.
    #[error("{0} looks like a personal email address")]
    Mailbox(String),
    /// The domain belongs to a consumer email provider.
    #[error("{0} is a consumer email provider")]
    ConsumerDomain(String),
    /// The role contains an honorific, such as `Herr`, `Frau`, `Dr.` or `Prof.`.
    #[error("expected a role, found the honorific {0}")]
    Honorific(String),
}

/// Checks that an email address does not look personal.
pub fn check_mailbox(address: &str) -> Result<(), PersonalDataError> {
    match owner(address) {
        Owner::Person => Err(PersonalDataError::Mailbox(address.to_owned())),
        Owner::Consumer => Err(PersonalDataError::ConsumerDomain(
            address.rsplit('@').next().unwrap_or_default().to_owned(),
        )),
        Owner::Role | Owner::Unknown => Ok(()),
    }
}

/// Checks that a role names an office rather than a person.
///
/// # Errors
///
/// Returns [`PersonalDataError::Honorific`] if the role contains an honorific.
pub fn check_role(role: &str) -> Result<(), PersonalDataError> {
    match name::honorific(role) {
        Some(word) => Err(PersonalDataError::Honorific(word.to_owned())),
        None => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rejects_personal_mailboxes() {
        let mailbox = "max.muster@kreis.example";
        assert_eq!(
            check_mailbox(mailbox),
            Err(PersonalDataError::Mailbox(mailbox.to_owned()))
        );
        assert_eq!(
            check_mailbox("info@gmx.de"),
            Err(PersonalDataError::ConsumerDomain("gmx.de".to_owned()))
        );
        assert_eq!(check_mailbox("info@notgmx.de"), Ok(()));
    }

    #[test]
    fn rejects_honorifics_in_roles() {
        assert!(check_role("Dr. Muster").is_err());
        assert!(check_role("Frau Muster, Amt 61").is_err());
        assert!(check_role("Prof.Muster").is_err());
        assert_eq!(check_role("Stabsstelle Digitalisierung"), Ok(()));
        assert_eq!(check_role("Frauenbüro"), Ok(()));
    }
}
