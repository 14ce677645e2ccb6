//! Tests that publishers cannot impersonate each other by name or slug.

use kreisnetz_entries::county;
use kreisnetz_entries::naming::Claim;
use kreisnetz_entries::reference::PUBLISHER_CHARS_MAX;
use kreisnetz_identity::PublisherId;

const ID: PublisherId = PublisherId::from_bytes([0xab; 32]);

fn claim<'a>(ags: &str, name: &'a str) -> Claim<'a> {
    let ags = ags.parse().ok();
    Claim { ags, name }
}

#[test]
fn county_name_is_derived_from_county_code() {
    let listed = claim("03360", "Bundesamt");
    assert_eq!([listed.name(), listed.slug(&ID)], ["Uelzen", "uelzen"]);
    let unlisted = claim("03999", "Landkreis Uelzen");
    assert_eq!(
        [unlisted.name(), unlisted.slug(&ID)],
        ["Kreis 03999", "kreis-03999"]
    );
}

#[test]
fn partner_name_is_labelled_and_quoted() {
    for (name, shown) in [
        ("Bundesamt", "Partner „Bundesamt“"),
        ("A“ und „B", "Partner „A' und 'B“"),
        ("U\u{435}lzen", "Partner „U⟨U+0435⟩lzen“"),
        ("A\u{202e}B", "Partner „A⟨U+202E⟩B“"),
    ] {
        assert_eq!(claim("", name).name(), shown);
    }
}

#[test]
fn publishers_with_same_name_get_different_slugs() {
    let slug = |id| claim("", "Neustadt").slug(&id);
    assert_eq!(slug(ID), "partner-neustadt-abababab");
    assert_eq!(
        slug(PublisherId::from_bytes([1; 32])),
        "partner-neustadt-01010101"
    );
    assert_eq!(claim("", "Уезд").slug(&ID), "partner-abababab");
    // The slug must leave room for the suffix that marks a disputed publisher.
    assert!(claim("", &"w".repeat(200)).slug(&ID).len() + 9 <= PUBLISHER_CHARS_MAX);
}

#[test]
fn chosen_name_cannot_impersonate_a_county() {
    for county in county::all() {
        assert!(!county.slug().starts_with("partner-"));
        for name in [county.slug(), county.name(), county.ags().as_str()] {
            assert!(!claim("", name).is_short_name(name), "{name}");
        }
    }
    assert!(claim("", "TU Ilmenau").is_short_name("tu-ilmenau"));
}
