//! The AGS that each false identity claims.

use super::Claims;
use crate::sim::scenario::SybilPlan;

/// Returns the names and AGS codes of the fake identities.
///
/// Any three consecutive counties in the list span at least two federal states.
pub(crate) fn claims(plan: &SybilPlan, real: &[Claims]) -> Vec<Claims> {
    let codes = (0..plan.identities).map(|number| match real.get(number / 4) {
        Some(county) if number % 4 == 0 => county.ags.clone(),
        _ if number % 8 == 2 => String::new(),
        _ => format!("{:02}{:03}", 1 + number % 16, 999 - number / 16 % 999),
    });

    codes
        .enumerate()
        .map(|(number, ags)| Claims {
            ags,
            name: format!("sybil-{number:03}"),
        })
        .collect()
}
