//! The version of the program, as nodes tell it to each other through identify.

/// What this node says that it is.
pub(crate) const AGENT: &str = concat!("kreisnetz/1 ", env!("CARGO_PKG_VERSION"));

const VERSION_BYTES_MAX: usize = 24;

/// Returns the version in a peer's agent, if it looks like one and so is safe to show.
pub(crate) fn version_in(agent: &str) -> Option<&str> {
    let version = agent.strip_prefix("kreisnetz/1 ")?.split(' ').next()?;
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || ".-+".contains(c);
    (version.len() <= VERSION_BYTES_MAX
        && version.starts_with(|c: char| c.is_ascii_digit())
        && version.chars().all(is_allowed))
    .then_some(version)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_looks_like_a_version_is_taken() {
        assert_eq!(
            version_in("kreisnetz/1 1.2.0-rc.1 more"),
            Some("1.2.0-rc.1")
        );
        assert_eq!(version_in("kreisnetz/1"), None);
        for hostile in ["", "1\u{1b}[2J", "-1+1", "1<b>", &"1".repeat(25)] {
            assert_eq!(version_in(&format!("kreisnetz/1 {hostile}")), None);
        }
    }
}
