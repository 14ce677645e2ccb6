//! The agent version that nodes exchange through libp2p identify.

pub(crate) const AGENT: &str = concat!("kreisnetz/2 ", env!("CARGO_PKG_VERSION"));

const VERSION_BYTES_MAX: usize = 24;

/// Extracts a well-formed version from a peer's agent string.
pub(crate) fn version_in(agent: &str) -> Option<&str> {
    let version = agent.strip_prefix("kreisnetz/2 ")?.split(' ').next()?;
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || ".-+".contains(c);
    let is_well_formed = version.len() <= VERSION_BYTES_MAX
        && version.starts_with(|c: char| c.is_ascii_digit())
        && version.chars().all(is_allowed);
    is_well_formed.then_some(version)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rejects_malformed_versions() {
        assert_eq!(
            version_in("kreisnetz/2 1.2.0-rc.1 more"),
            Some("1.2.0-rc.1")
        );
        assert_eq!(version_in("kreisnetz/2"), None);
        for hostile in ["", "1\u{1b}[2J", "-1+1", "1<b>", &"1".repeat(25)] {
            assert_eq!(version_in(&format!("kreisnetz/2 {hostile}")), None);
        }
    }
}
