//! The links by which two assets can be recognised as the same thing: the address of the source
//! code, and explicit references.

use kreisnetz_entries::entry::AssetView;
use kreisnetz_interop::publiccode::place;

use super::Subject;

/// Returns all links of an asset.
pub(crate) fn of(asset: &AssetView<'_>) -> Vec<String> {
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

/// Returns the link of assets whose source code lies at an address.
pub(crate) fn source(url: &str) -> Option<String> {
    address(url).map(|address| format!("source {address}"))
}

/// Returns the link of assets that call an entry the same.
pub(crate) fn claiming((publisher, slug): &Subject) -> String {
    format!("same {publisher}/{slug}")
}

/// Returns the link of entries that a programme funds.
pub(crate) fn funded_by((publisher, slug): &Subject) -> String {
    format!("funding {publisher}/{slug}")
}

/// Returns the link of assets that call the same what lies at an address.
pub(crate) fn claiming_source(url: &str) -> Option<String> {
    address(url).map(|address| format!("same {address}"))
}

/// Returns the place of source code, the same however its address is written. Nothing for a host
/// alone, where many projects lie.
fn address(url: &str) -> Option<String> {
    Some(place(url)).filter(|place| place.contains('/'))
}

#[cfg(test)]
mod tests {
    use super::address;

    #[test]
    fn one_repository_is_one_address_however_it_is_written() {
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
