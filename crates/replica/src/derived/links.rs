//! Link keys that identify related entries, such as two assets with the same source repository or
//! an explicit reference.

use kreisnetz_entries::entry::AssetView;
use kreisnetz_interop::publiccode::place;

use super::Subject;

/// Returns all link keys of an asset.
pub fn of(asset: &AssetView<'_>) -> Vec<String> {
    let named = asset
        .same_as()
        .into_iter()
        .map(|to| claiming(&(to.publisher(), to.slug().clone())));
    let addresses = asset.same_as_urls().into_iter().filter_map(claiming_source);
    asset
        .repository()
        .and_then(source)
        .into_iter()
        .chain(named)
        .chain(addresses)
        .collect()
}

/// Returns the key for assets whose source code is at `url`.
pub fn source(url: &str) -> Option<String> {
    address(url).map(|address| format!("source {address}"))
}

/// Returns the key for assets that declare themselves the same as this entry.
pub fn claiming((publisher, slug): &Subject) -> String {
    format!("same {publisher}/{slug}")
}

/// Returns the key for entries funded by this programme.
pub(crate) fn funded_by((publisher, slug): &Subject) -> String {
    format!("funding {publisher}/{slug}")
}

/// Returns the key for assets that declare themselves the same as the project at `url`.
pub fn claiming_source(url: &str) -> Option<String> {
    address(url).map(|address| format!("same {address}"))
}

/// Normalises a repository URL. Returns `None` for a bare host, which does not identify a project.
fn address(url: &str) -> Option<String> {
    Some(place(url)).filter(|place| place.contains('/'))
}

#[cfg(test)]
mod tests {
    use super::address;

    #[test]
    fn normalises_repository_urls() {
        let written = [
            "https://gitlab.opencode.de/uelzen/kuubu",
            "http://gitlab.opencode.de/uelzen/kuubu/",
            "https://GitLab.openCode.de/uelzen/kuubu.git",
            "https://gitlab.opencode.de/uelzen/kuubu.git/#readme",
        ];
        for url in written {
            assert_eq!(
                address(url).as_deref(),
                Some("gitlab.opencode.de/uelzen/kuubu"),
                "{url}"
            );
        }
        assert_ne!(
            address("https://gitlab.opencode.de/uelzen/Kuubu"),
            address(written[0]),
            "paths are told apart by their letters"
        );
        assert_eq!(
            address("https://gitlab.opencode.de/"),
            None,
            "a host is no repository"
        );
    }
}
