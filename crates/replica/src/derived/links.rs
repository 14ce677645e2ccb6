//! Link keys that identify related entries, such as two assets with the same source repository or
//! an explicit reference.

use kreisnetz_entries::entry::AssetView;
use kreisnetz_interop::publiccode::normalise_url;

use super::Subject;

/// Returns all link keys of an asset.
pub fn asset_keys(asset: &AssetView<'_>) -> Vec<String> {
    let named = asset
        .same_as()
        .into_iter()
        .map(|to| same_as_key(&(to.publisher(), to.slug().clone())));
    let addresses = asset.same_as_urls().into_iter().filter_map(same_as_url_key);
    asset
        .repository()
        .and_then(source_key)
        .into_iter()
        .chain(named)
        .chain(addresses)
        .collect()
}

/// Returns the key for assets whose source code is at `url`.
pub fn source_key(url: &str) -> Option<String> {
    repository_url(url).map(|address| format!("source {address}"))
}

/// Returns the key shared by assets that claim to be identical to this entry.
pub fn same_as_key((publisher, slug): &Subject) -> String {
    format!("same {publisher}/{slug}")
}

/// Returns the key for entries funded by this programme.
pub(crate) fn funding_key((publisher, slug): &Subject) -> String {
    format!("funding {publisher}/{slug}")
}

/// Returns the key shared by assets that claim to be identical to the project at `url`.
pub fn same_as_url_key(url: &str) -> Option<String> {
    repository_url(url).map(|address| format!("same {address}"))
}

/// Normalises a repository URL. Returns `None` for a bare host, which does not identify a project.
fn repository_url(url: &str) -> Option<String> {
    Some(normalise_url(url)).filter(|place| place.contains('/'))
}

#[cfg(test)]
mod tests {
    use super::repository_url;

    #[test]
    fn normalises_repository_urls() {
        let urls = [
            "https://gitlab.opencode.de/uelzen/kuubu",
            "http://gitlab.opencode.de/uelzen/kuubu/",
            "https://GitLab.openCode.de/uelzen/kuubu.git",
            "https://gitlab.opencode.de/uelzen/kuubu.git/#readme",
        ];
        for url in urls {
            assert_eq!(
                repository_url(url).as_deref(),
                Some("gitlab.opencode.de/uelzen/kuubu"),
                "{url}"
            );
        }
        assert_ne!(
            repository_url("https://gitlab.opencode.de/uelzen/Kuubu"),
            repository_url(urls[0]),
            "paths are case-sensitive"
        );
        assert_eq!(
            repository_url("https://gitlab.opencode.de/"),
            None,
            "a bare host is not a repository"
        );
    }
}
