//! An entry with a contact of its own.

use kreisnetz_catalog::Change;
use serde_json::json;

use crate::entries::put;
use crate::world::UELZEN;

/// Returns the entry `fahrverein`, an association in Uelzen.
pub fn association() -> Change {
    let actor = json!({
        "kind": "actor", "title": { "de": "Fahrverein" }, "summary": { "de": "Ehrenamtliche, die den Rufbus lenken." }, "state": "active",
        "contact": { "role": { "de": "Geschäftsstelle" }, "email": "info@fahrverein.example", "phone": "+49581820" },
        "body": { "type": "association", "seat": UELZEN },
    });
    put("fahrverein", &actor)
}
