//! Mirrored products: whose figures and claims are shown.

use kreisnetz_testworld::scenarios::products::{
    with_false_claims, with_modules, with_shared_repository,
};

use crate::output::terminal;

#[test]
fn costs_of_a_product_exclude_its_modules() {
    let text = terminal(&with_modules(), "Kassenfix");
    assert_eq!(text.matches("€ im Jahr laut").count(), 2, "{text}");
    assert!(
        text.contains("70.000 €") && text.contains("90.000 €"),
        "{text}"
    );
}

#[test]
fn shared_repository_joins_no_costs() {
    let text = terminal(&with_shared_repository(), "Baumliste");
    assert!(
        text.contains("9.000 €") && !text.contains("1.000 €"),
        "{text}"
    );
}

#[test]
fn claims_of_a_user_do_not_describe_the_product() {
    let text = terminal(&with_false_claims(), "Session");
    assert!(text.contains("Gifhorn"), "{text}");
    for claim in ["Finger weg", "mallory", "Waffen"] {
        assert!(!text.contains(claim), "{claim} in {text}");
    }
}
