//! Outside products: whose figures and claims are shown.

use kreisnetz_testworld::scenarios::products::{
    with_false_claims, with_modules, with_shared_repository,
};

use crate::output::terminal;

#[test]
fn costs_of_a_product_exclude_its_modules() {
    let text = terminal(&with_modules(), "Kassenfix");
    assert!(
        text.contains("70.000–90.000 € im Jahr (laut 2 Kreisen"),
        "{text}"
    );
}

#[test]
fn shared_repository_joins_no_costs() {
    let text = terminal(&with_shared_repository(), "product/-/baumliste");
    assert!(
        text.contains("9.000 €") && !text.contains("1.000 €"),
        "{text}"
    );
}

#[test]
fn false_claims_are_shown_with_their_author() {
    let text = terminal(&with_false_claims(), "product/somacos/session");
    let claims = ["Finger weg", "mallory", "Waffen"];
    let hostile: Vec<&str> = text
        .lines()
        .filter(|line| claims.iter().any(|claim| line.contains(claim)))
        .collect();
    assert!(
        hostile.len() >= 3
            && hostile
                .iter()
                .all(|line| line.contains("laut Gemeinde „Probe 03360025“")),
        "{text}"
    );
}
