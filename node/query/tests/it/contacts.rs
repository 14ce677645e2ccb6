//! The contact of an entry.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{ApiResponse, ShowData, ShowRequest};
use kreisnetz_testworld::entries::{county, kuubu};
use kreisnetz_testworld::scenarios::contacts::association;
use kreisnetz_testworld::world::{COESFELD, UELZEN, World};

fn show(world: &World, reference: &str) -> ApiResponse<ShowData> {
    world
        .view(3)
        .show(&ShowRequest {
            reference: reference.to_owned(),
            lang: Language::German,
            diff: false,
        })
        .unwrap()
}

#[test]
fn contact_falls_back_to_county_profile() {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD]);
    world.publish(UELZEN, vec![kuubu("2.1.0")]);
    assert_eq!(
        show(&world, "uelzen/kuubu").data.contact,
        None,
        "no contact without a county profile"
    );

    world.publish(UELZEN, vec![county(92_572), association()]);
    let of_county = show(&world, "uelzen/kuubu").data.contact.unwrap();
    assert_eq!(
        (of_county.reference.as_str(), of_county.email.as_untrusted()),
        ("uelzen/county", "digital@kreis.example")
    );
    let own = show(&world, "uelzen/fahrverein");
    assert_eq!(
        own.data.contact.as_ref().unwrap().reference,
        "uelzen/fahrverein"
    );
}
