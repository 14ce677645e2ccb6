//! Shell quoting for suggested commands.

/// Quotes `text` as a single shell word if necessary (POSIX.1-2017, Shell Command Language, 2.2.2).
pub(super) fn shell_quote(text: &str) -> String {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "-_./:@%+=,".contains(c);
    if !text.is_empty() && text.chars().all(is_plain) {
        text.to_owned()
    } else {
        format!("'{}'", text.replace('\'', r"'\''"))
    }
}

#[cfg(test)]
mod tests {
    use super::shell_quote;

    #[test]
    fn quotes_only_when_needed() {
        assert_eq!(shell_quote("127.0.0.1:8480"), "127.0.0.1:8480");
        assert_eq!(shell_quote(""), "''");
        assert_eq!(
            shell_quote(r#"["/ip4/203.0.113.10/tcp/443"]"#),
            r#"'["/ip4/203.0.113.10/tcp/443"]'"#
        );
        assert_eq!(shell_quote("Amt d'Or"), r"'Amt d'\''Or'");
    }
}
