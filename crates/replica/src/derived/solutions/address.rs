//! Reduces a URL to the parts that identify a maker or a product.

use kreisnetz_entries::text::slugify;

/// Code hosting sites whose paths have the form `owner/repository`.
const FLAT_FORGES: &str = "github.com bitbucket.org codeberg.org gitea.com git.sr.ht";
/// Code hosting sites whose repositories can be in nested groups.
const NESTED_FORGES: &str = "gitlab.com gitlab.opencode.de code.europa.eu framagit.org";
/// Subdomains that suggest a self-hosted Git server.
const FORGE_SUBDOMAINS: &str = "git gitlab gitea forgejo forge code";
/// URL path segments that name a page within a repository, such as `issues`.
const FORGE_VIEWS: &str = "- tree blob src raw releases tags issues wiki wikis commits pulls \
    merge_requests discussions repositories workspace";
/// Hosting domains on which each subdomain belongs to a different vendor.
const SHARED_DOMAINS: &str = "github.io gitlab.io sourceforge.net sourceforge.io readthedocs.io \
    readthedocs.org netlify.app vercel.app pages.dev codeberg.page wixsite.com jimdo.com \
    jimdofree.com blogspot.com";
/// Domains of sites that list products from many makers, such as app stores.
const DIRECTORIES: &str = "wikipedia.org play.google.com apps.apple.com apps.microsoft.com \
    addons.mozilla.org f-droid.org heise.de chip.de opencode.de pypi.org npmjs.com hub.docker.com \
    kommune21.de bit.ly t.co tinyurl.com";
/// Second-level labels that are part of a public suffix, such as `org` in `org.uk`.
const SECOND_LEVELS: &str = "co com org ac gov gv or";
/// Generic path segments, such as `download`, that do not identify a product.
const SECTIONS: &str = "index home start de en fr de-de en-us en-gb produkte produkt products \
    product loesungen solutions software download downloads docs features funktionen preise \
    pricing kontakt contact about ueber-uns uebersicht overview new support portfolio leistungen \
    fachverfahren kommunen";

/// Whether the whitespace-separated `list` contains `word`.
pub(super) fn is_in(list: &str, word: &str) -> bool {
    // The substring search rejects most words faster than splitting does.
    list.contains(word) && list.split_ascii_whitespace().any(|item| item == word)
}

/// The parts of a URL that identify a maker or a product, as slugs.
#[derive(Debug, Eq, PartialEq)]
pub(super) struct Address {
    /// The registered domain, plus the account name if the host is shared.
    pub(super) origin: String,
    pub(super) place: Place,
}

#[derive(Debug, Eq, PartialEq)]
pub(super) enum Place {
    Repository {
        owner: String,
        name: String,
        /// The last path segment, if the URL points to a folder inside the repository.
        folder: Option<String>,
    },
    /// The website of a maker or a product. `label` is the main part of the domain, such as
    /// `example` in `www.example.org`.
    Site { label: String, page: Option<String> },
    /// A product's page in a software directory. The URL does not identify the product's maker.
    Listing(String),
}

impl Address {
    /// Parses a maker's or product's URL. Returns `None` if it identifies neither. `is_repository`
    /// indicates that the URL points to a source repository.
    pub(super) fn parse(url: &str, is_repository: bool) -> Option<Self> {
        let url = url.trim().to_lowercase();
        let url = url.split_once("://").map_or(&*url, |(_, rest)| rest);
        let url = url.split('#').next()?;
        let (url, query) = url.split_once('?').unwrap_or((url, ""));
        let (host, path) = url.split_once('/').unwrap_or((url, ""));
        let host = host.rsplit('@').next()?.split(':').next()?;
        let host = host.trim_start_matches("www.").trim_end_matches('.');
        let path = path.trim_end_matches('/');
        let is_repository = is_repository || path.strip_suffix(".git").is_some();
        let segments = path.trim_end_matches(".git").split('/');
        let segments: Vec<&str> = segments.filter(|segment| !segment.is_empty()).collect();

        let labels: Vec<&str> = host.split('.').collect();
        let (at, label) = match labels[..] {
            [.., label, second, top] if top.len() == 2 && is_in(SECOND_LEVELS, second) => {
                (labels.len() - 3, label)
            }
            [.., label, _] => (labels.len() - 2, label),
            _ => return None,
        };
        let domain = labels[at..].join(".");
        if is_in(FLAT_FORGES, host) || is_in(NESTED_FORGES, host) {
            return Self::on_forge(host, &segments);
        }
        if let ("sourceforge.net", ["projects" | "p", project, ..]) = (host, &segments[..]) {
            return Some(Self::site(format!("{project}.{host}"), project, &[]));
        }
        if is_in(SHARED_DOMAINS, &domain) {
            let account = labels[..at].last()?;
            return Some(Self::site(
                format!("{account}.{domain}"),
                account,
                &segments,
            ));
        }
        if is_in(DIRECTORIES, host) || is_in(DIRECTORIES, &domain) {
            let id = query.split('&').find(|pair| pair.starts_with("id="));
            let page = format!("{domain}/{} {}", segments.last()?, id.unwrap_or_default());
            return Some(Self {
                origin: domain,
                place: Place::Listing(page),
            });
        }
        let is_forge = at > 0 && is_in(FORGE_SUBDOMAINS, labels[0]) && segments.len() > 1;
        if (is_repository || is_forge) && !segments.is_empty() {
            let place = repository(label, &segments, usize::MAX);
            return Some(Self {
                origin: domain,
                place,
            });
        }
        Some(Self::site(domain, label, &segments))
    }

    fn on_forge(host: &str, segments: &[&str]) -> Option<Self> {
        let (owner, rest) = match segments {
            ["orgs" | "users", owner, ..] => (owner, &[][..]),
            ["groups", owner, rest @ ..] | [owner, rest @ ..] => (owner, rest),
            [] => return None,
        };
        let origin = format!("{host}/{owner}");
        if rest.first().is_none_or(|first| is_in("- workspace", first)) {
            return Some(Self::site(origin, owner, &[]));
        }
        let depth = if is_in(FLAT_FORGES, host) {
            1
        } else {
            usize::MAX
        };
        let place = repository(owner, rest, depth);
        Some(Self { origin, place })
    }

    fn site(origin: String, label: &str, segments: &[&str]) -> Self {
        let stems = segments
            .iter()
            .filter_map(|segment| segment.split('.').next());
        let page = stems.rev().find(|stem| !is_in(SECTIONS, stem)).map(slugify);
        let label = slugify(label);
        Self {
            origin,
            place: Place::Site { label, page },
        }
    }
}

/// Builds a repository's location from up to `depth` path segments.
fn repository(owner: &str, segments: &[&str], depth: usize) -> Place {
    let inner = segments.iter().skip(1);
    let length = 1 + inner.take_while(|it| !is_in(FORGE_VIEWS, it)).count();
    let (name, view) = segments.split_at(length.min(depth).min(segments.len()));
    let name = match name {
        [first, rest @ ..] if *first == owner && !rest.is_empty() => rest,
        name => name,
    };
    Place::Repository {
        owner: slugify(owner),
        name: slugify(&name.join("-")),
        folder: view.last().filter(|_| view.len() > 2).map(|it| slugify(it)),
    }
}
