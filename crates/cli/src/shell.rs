//! Shell quoting for suggested commands.

/// Quotes `text` as a single shell word if necessary (POSIX.1-2017, Shell Command Language, 2.2.2).
pub(super) fn shell_word(text: &str) -> String {
    let is_plain = |letter: char| letter.is_ascii_alphanumeric() || "-_./:@%+=,".contains(letter);
    if !text.is_empty() && text.chars().all(is_plain) {
        text.to_owned()
    } else {
        format!("'{}'", text.replace('\'', r"'\''"))
    }
}

#[cfg(test)]
mod tests {
    use super::shell_word;

    #[test]
    fn quotes_only_when_needed() {
        assert_eq!(shell_word("127.0.0.1:8480"), "127.0.0.1:8480");
        assert_eq!(shell_word(""), "''");
        assert_eq!(
            shell_word(r#"["/ip4/203.0.113.10/tcp/443"]"#),
            r#"'["/ip4/203.0.113.10/tcp/443"]'"#
        );
        assert_eq!(shell_word("Amt d'Or"), r"'Amt d'\''Or'");
    }
}
