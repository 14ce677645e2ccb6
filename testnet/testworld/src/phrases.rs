//! Finds phrases in wrapped text.

/// Asserts that `text` contains all `phrases`. Any run of white space counts as one space.
#[track_caller]
pub fn assert_contains(text: &str, phrases: &[&str]) {
    let normalised = text.split_whitespace().collect::<Vec<_>>().join(" ");
    for phrase in phrases {
        assert!(normalised.contains(phrase), "{phrase} in\n{text}");
    }
}
