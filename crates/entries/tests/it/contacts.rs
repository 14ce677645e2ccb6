//! Tests for email addresses and phone numbers in entries.

use crate::examples::{ASSET, COUNTY};
use crate::support::{add, county, edit};

#[test]
fn accepts_any_well_formed_contact() {
    for email in ["freiwilligen.agentur@kreis.example", "kreis@gmx.de"] {
        let contact = format!("{{ role = 'Frau und Beruf', email = '{email}' }}");
        let draft = edit(COUNTY, "contact", Some(&contact));
        assert_eq!(county("uelzen").problems("county", &draft), []);
    }
}

#[test]
fn names_and_numbers_in_a_text_are_no_problem() {
    for text in ["Hotline: 0581 820000", "Fehler in Max Upload Size"] {
        let draft = add(ASSET, &format!("requirements = '{text}'"));
        assert_eq!(county("uelzen").problems("kuubu", &draft), []);
    }
}
