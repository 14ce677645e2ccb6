//! Link keys that identify related entries, such as two assets with the same source repository or
//! an explicit reference.

use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::{AssetView, Entry, EntryRef};
use kreisnetz_entries::kind::Kind;
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_interop::publiccode::normalise_url;

use super::Subject;

/// The role in which an entry is referenced. An entry has a separate search index id for each role.
#[derive(Clone, Copy)]
pub(crate) enum AnchorRole {
    Entry,
    /// The software that a service runs on.
    Software,
    /// The teaching material that a training lists.
    Material,
}

/// Returns the numeric ID by which the search index refers to an entry in the given `role`.
pub(crate) fn anchor(role: AnchorRole, publisher: PublisherId, slug: &Slug) -> u64 {
    let parts = [
        &[role as u8][..],
        publisher.as_bytes(),
        slug.as_str().as_bytes(),
    ];
    let digest = Digest::of(&parts.concat());
    u64::from_be_bytes(std::array::from_fn(|at| digest.as_bytes()[at]))
}

/// Returns the index keys that link an asset to related entries.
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

/// Returns the index key for assets whose source code is at `url`.
pub fn source_key(url: &str) -> Option<String> {
    repository_url(url).map(|address| format!("source {address}"))
}

/// Returns the index key for assets that claim to be identical to the given entry.
pub fn same_as_key((publisher, slug): &Subject) -> String {
    format!("same {publisher}/{slug}")
}

/// Returns the index keys that link `entry` to the solutions it uses, documents or offers to host.
pub(crate) fn sourcing_keys(entry: &Entry, resolve: impl Fn(&EntryRef) -> Subject) -> Vec<String> {
    if let Some(service) = entry.service() {
        let used = service.uses().into_iter();
        return used.map(|to| uses_key(&resolve(&to))).collect();
    }
    if let Some(asset) = entry.asset() {
        // Software that is based on a solution is a fork, not a document about it.
        if asset.manifest().is_none() || asset.asset_type() == Some("software") {
            return Vec::new();
        }
        let named = asset.based_on().into_iter();
        let addresses = asset.based_on_urls().into_iter().map(about_url_key);
        return (named.map(|to| about_key(&resolve(&to))).chain(addresses)).collect();
    }
    let is_open_offer = entry.kind() == Some(Kind::SupportOffer) && entry.state() == Some("open");
    let offer = entry.body().filter(|_| is_open_offer);
    offer
        .filter(|body| body.texts("forms").any(|form| form == "operation"))
        .into_iter()
        .flat_map(|body| body.items("about"))
        .filter_map(|to| EntryRef::from_map(to.as_map()?))
        .map(|to| about_key(&resolve(&to)))
        .collect()
}

/// Returns the index key for looking up documents and offers that refer to the given entry.
pub fn about_key((publisher, slug): &Subject) -> String {
    format!("about {publisher}/{slug}")
}

/// Returns the index key for documents about the product at `url`.
pub fn about_url_key(url: &str) -> String {
    format!("about {}", normalise_url(url).trim_start_matches("www."))
}

/// Returns the index key for services that run on the given asset.
pub fn uses_key((publisher, slug): &Subject) -> String {
    format!("uses {publisher}/{slug}")
}

/// Returns the index key for finding the entries funded by the given programme.
pub(crate) fn funding_key((publisher, slug): &Subject) -> String {
    format!("funding {publisher}/{slug}")
}

/// Returns the index key for finding assets that claim to be the same project as `url`.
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
