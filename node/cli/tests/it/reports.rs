//! Reports beside a solution.

use kreisnetz_testworld::scenarios::reports::with_trial;

use crate::output::terminal;

#[test]
fn report_stands_beside_its_solution_with_the_chosen_type() {
    let text = terminal(&with_trial(), "uelzen/kuubu");
    assert!(
        text.contains("Erprobung von Lüchow-Dannenberg") && !text.contains("extern"),
        "{text}"
    );
}
