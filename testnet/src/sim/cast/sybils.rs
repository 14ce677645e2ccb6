//! The publisher class and the AGS that each false identity claims.

use kreisnetz_identity::Class;

use super::Claims;
use crate::sim::scenario::SybilPlan;

/// Returns the false counties and partners, then the false municipalities. Any three consecutive
/// counties come from two Länder.
pub(crate) fn claims(plan: &SybilPlan, real: &[Claims]) -> Vec<Claims> {
    let others = (0..plan.identities).map(|number| match real.get(number / 4) {
        Some(county) if number % 4 == 0 => (Class::County, county.ags),
        _ if number % 8 == 2 => (Class::Partner, None),
        _ => {
            let invented = format!("{:02}{:03}", 1 + number % 16, 999 - number / 16 % 999);
            (Class::County, invented.parse().ok())
        }
    });
    let robbed = (real.iter())
        .find(|claims| plan.quorum.first() == Some(&claims.name))
        .and_then(|claims| claims.ags);
    let municipalities = (0..plan.municipalities).map(|number| {
        let ags = robbed.and_then(|county| format!("{county}{:03}", number + 1).parse().ok());
        (Class::Municipality, ags)
    });
    (others.chain(municipalities).enumerate())
        .map(|(number, (class, ags))| Claims {
            class,
            ags,
            name: format!("sybil-{number:03}"),
        })
        .collect()
}
