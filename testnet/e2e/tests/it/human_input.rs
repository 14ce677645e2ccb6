//! Parsing of human input: labels, dates, amounts and common mistakes.

use crate::town::Town;

#[test]
fn explains_unquoted_and_ambiguous_values() {
    let town = Town::founded(1);
    let check = |line: &str| {
        town.nodes[0].write_draft("kuubu", &format!("kind = \"Nutzung\"\n{line}\n"));
        town.nodes[0].publish_with(&["--dry-run"]).stderr
    };
    for (line, advice) in [
        ("since = 01.03.2026", "quotes: \"01.03.2026\""),
        ("stage = Betrieb", "quotes: \"Betrieb\""),
        ("costs = { once = 3.500,00 }", "quotes: \"3.500,00\""),
        ("costs = { once = 3.500 }", "not an unambiguous amount"),
    ] {
        let output = check(line);
        assert_eq!(output.matches(advice).count(), 1, "{output}");
    }
}
