//! Finds the persons that a `publiccode.yml` names.

use kreisnetz_entries::person;

use super::yaml::{Document, Node};

/// Whether the file names a person as a contact, contractor or owner, or has a personal mailbox
/// anywhere, even in a comment.
pub fn has_personal_data(bytes: &[u8]) -> bool {
    let has_mailbox = person::find_emails(&String::from_utf8_lossy(bytes))
        .into_iter()
        .any(|(_, address)| person::check_mailbox(&address).is_err());
    if has_mailbox {
        return true;
    }

    let Ok(document) = Document::parse("", bytes) else {
        return false;
    };
    let root = document.root();
    let others = [
        listed(&root, "maintenance", "contractors"),
        listed(&root, "legal", "mainCopyrightOwner"),
        listed(&root, "legal", "repoOwner"),
    ];
    !personal_contacts(&root).is_empty()
        || others.iter().flatten().filter_map(name).any(names_person)
}

/// Returns the names and mailboxes of the contacts that are not offices.
pub(super) fn personal_contacts<'a>(root: &Node<'a>) -> Vec<&'a str> {
    let mut found = Vec::new();
    for contact in listed(root, "maintenance", "contacts") {
        if let Some(name) = name(&contact) {
            found.extend(persons_in(name));
        }
        if let Some(email) = contact.get("email").and_then(|email| email.text())
            && person::is_email(email)
            && person::owner(email) != person::Owner::Role
        {
            found.push(email);
        }
    }
    found
}

pub(super) fn names_person(name: &str) -> bool {
    persons_in(name).next().is_some()
}

/// Returns the persons in a name such as `Erika Muster (Muster GmbH)`.
fn persons_in(name: &str) -> impl Iterator<Item = &str> {
    name.split([',', ';', '/', '(', ')', '<', '>', '–'])
        .flat_map(|part| part.split(" - "))
        .map(str::trim)
        .filter(|part| person::is_person_name(part))
}

fn listed<'a>(root: &Node<'a>, section: &str, key: &str) -> Vec<Node<'a>> {
    let list = root.get(section).and_then(|section| section.get(key));
    list.map(|list| list.items()).unwrap_or_default()
}

fn name<'a>(party: &Node<'a>) -> Option<&'a str> {
    party.text().or_else(|| party.get("name")?.text())
}
