//! Extracts the product name, maker and addresses from an entry.

use kreisnetz_api::SolutionRole;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::vocabulary::TOPIC;
use kreisnetz_identity::{Digest, PublisherId};

use super::address::{Address, Place};
use super::likeness::Phrase;
use super::names::{Maker, Name, before_subtitle, initials, is_community, is_descriptive};
use crate::derived::links::{self, AnchorRole};

/// Maximum number of addresses that are read from an entry.
const ADDRESSES_MAX: usize = 2;
/// Maximum number of hashes used to identify an entry's product.
const KEYS_MAX: usize = 12;
/// Maximum length of an asset's title, URL or version. Valid ones never exceed it, but assets are
/// not validated here, and parsing a name takes quadratic time.
const TEXT_BYTES_MAX: usize = 400;

fn hash(parts: &[&str]) -> u64 {
    let digest = Digest::of(parts.join("\n").as_bytes());
    u64::from_be_bytes(std::array::from_fn(|at| digest.as_bytes()[at]))
}

/// Hashes the names of a maker and a product, ignoring how umlauts are spelled.
fn key(maker: &str, product: &str) -> u64 {
    let fold = |text: &str| (text.replace("ae", "a").replace("oe", "o")).replace("ue", "u");
    hash(&[&fold(maker), &fold(product)])
}

/// Hashes a maker and a product name into a key that identifies the product.
fn key_at(maker: &Maker, name: &[String]) -> u64 {
    let joined = name.concat();
    if maker.is_called(&joined) {
        return key(&joined, "");
    }
    key(&maker.id, &maker.strip_from(name).concat())
}

/// Returns a hash that identifies a product, or `None` if its maker is unknown.
pub fn product_key(name: &str, url: Option<&str>, vendor: Option<&str>) -> Option<u64> {
    Keys::of_product(name, url, vendor).stated.first().copied()
}

/// Returns all product hashes that a recall with this title and these URLs could match.
pub(in crate::derived) fn recall_keys(title: &str, urls: &[&str]) -> Vec<u64> {
    let name = before_subtitle(title).unwrap_or(title);
    // A user's address is not known to be a repository, so both readings count.
    let readings = (urls.iter()).flat_map(|url| [true, false].map(|it| Address::parse(url, it)));
    let keys = (readings.flatten()).map(|address| Keys::new(name, &[address], None));
    keys.flat_map(|keys| [keys.stated, keys.guessed].concat())
        .collect()
}

/// A detail that helps to identify a product.
#[derive(Clone, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(super) enum Clue {
    /// A hash that identifies the product's maker by vendor name, domain or repository owner.
    Maker(u64),
    /// A web page other than a site's front page. Holds a hash that identifies the page, and the
    /// words of its last path segment.
    Page(u64, Phrase),
    /// Another name, such as an acronym.
    Alias(Phrase),
}

/// The hashes and other details that identify an entry's product.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub(super) struct Keys {
    /// Hashes that identify the product, most reliable first. They are derived from the URLs and
    /// vendor stated in the entry.
    pub(super) stated: Vec<u64>,
    /// Hashes of guessed product names, obtained by dropping words such as "Pro". Used only for
    /// suggestions and recalls.
    pub(super) guessed: Vec<u64>,
    pub(super) has_address: bool,
    /// Whether the product was identified by a repository URL.
    pub(super) is_repository: bool,
    /// The product's name without its maker and version.
    pub(super) phrase: Phrase,
    /// Hash of the product's name without its maker and version.
    pub(super) name: u64,
    /// Hash of the product's first URL. `None` if there is no URL or it points to a site's front
    /// page.
    pub(super) page: Option<u64>,
    pub(super) clues: Vec<Clue>,
    /// Whether the product's name has no version or remark attached.
    is_plain: bool,
}

impl Keys {
    pub(super) fn of_product(name: &str, url: Option<&str>, vendor: Option<&str>) -> Self {
        let address = url.and_then(|url| Address::parse(url, false));
        Self::new(name, address.as_slice(), vendor)
    }

    /// Returns the hashes that identify the product.
    pub(super) fn identities(&self) -> impl Iterator<Item = u64> {
        let count = if self.is_repository { 1 } else { KEYS_MAX };
        let keys = self.stated.iter().take(count);
        keys.map(|key| if self.is_repository { !key } else { *key })
    }

    fn new(text: &str, addresses: &[Address], vendor_text: Option<&str>) -> Self {
        let first = addresses.first();
        let page = first.and_then(|address| match &address.place {
            Place::Repository { name, .. } | Place::Listing(name) => Some(name.as_str()),
            Place::Site { page, .. } => page.as_deref(),
        });
        let name = Name::parse(text, page);
        let vendor = vendor_text.and_then(Maker::from_vendor);
        let own = match &vendor {
            Some(vendor) => vendor.strip_from(&name.words),
            None => name.words.clone(),
        };
        let mut keys = Self {
            page: first.zip(page).map(|(it, page)| hash(&[&it.origin, page])),
            has_address: first.is_some(),
            is_plain: name.is_plain,
            ..Self::default()
        };
        let (mut makers, mut listings, mut aliases) =
            (Vec::new(), Vec::new(), name.aliases.clone());
        let mut is_own_maker = vendor_text.is_some_and(is_community);
        for address in addresses {
            match &address.place {
                Place::Repository {
                    owner,
                    name: repository,
                    folder,
                } => {
                    let (owner, repository) = (Maker::from_label(owner), split(repository));
                    // A link to a folder with the product's name means one of several products.
                    let is_part = folder.as_ref().is_some_and(|folder| {
                        key_at(&owner, &split(folder)) == key_at(&owner, &name.words)
                    });
                    if !is_part && !keys.is_repository {
                        keys.stated.push(key_at(&owner, &repository));
                        keys.is_repository = true;
                        is_own_maker |= repository.concat() == own.concat();
                        aliases.push(repository);
                    }
                    makers.push(owner);
                }
                Place::Site { label, page } => {
                    let site = Maker::from_label(label);
                    if let Some(page) = page {
                        let words = Phrase::new(&site.strip_from(&split(page)));
                        keys.clues
                            .push(Clue::Page(key(&site.id, words.text()), words));
                    }
                    // A word before the vendor's own name is the product.
                    let is_vendor = vendor.as_ref().is_some_and(|vendor| vendor.id == site.id);
                    if name.may_mean(label) && !(is_vendor && own != name.words) {
                        aliases.push(split(label));
                    }
                    makers.push(site);
                }
                Place::Listing(page) => listings.push(key(page, &own.concat())),
            }
        }
        let core = (makers.iter()).fold(own.clone(), |words, maker| maker.strip_from(&words));
        makers.extend(vendor);
        if is_own_maker && !is_descriptive(&name.brand) {
            makers.push(Maker::from_label(&name.brand.concat()));
        }
        if !name.words.is_empty() {
            keys.add_makers(&makers, &name.words, &own);
        }
        if name.brand != name.words {
            keys.guessed = makers.iter().map(|it| key_at(it, &name.brand)).collect();
        }
        keys.stated.append(&mut listings);
        aliases.extend((core.len() > 1).then(|| vec![initials(&core)]));
        keys.name = key(&core.concat(), "");
        keys.phrase = Phrase::new(&core);
        for alias in aliases {
            let alias = (makers.iter()).fold(alias, |words, maker| maker.strip_from(&words));
            keys.clues.push(Clue::Alias(Phrase::new(&alias)));
        }
        keys.remove_duplicates();
        keys
    }

    /// Adds the product's keys for each of its possible `makers`.
    ///
    /// `name` is the full product name. `own` is the same name without the vendor.
    fn add_makers(&mut self, makers: &[Maker], name: &[String], own: &[String]) {
        for maker in makers {
            let is_called = maker.is_called(&name.concat());
            (self.stated).push(key_at(maker, if is_called { name } else { own }));
        }
        for maker in makers {
            let product = maker.strip_from(own).concat();
            for id in [maker.id.as_str()].into_iter().chain(maker.short_names()) {
                self.clues.push(Clue::Maker(key(id, "")));
                for product in [&product, &name.concat()] {
                    (self.stated).push(key(id, if id == product { "" } else { product }));
                }
            }
        }
    }

    fn remove_duplicates(&mut self) {
        let mut seen = Vec::new();
        self.stated.retain(|key| {
            let is_new = !seen.contains(key);
            seen.push(*key);
            is_new
        });
        self.stated.truncate(KEYS_MAX);
        self.stated.shrink_to_fit();
        let name = self.phrase.text();
        (self.clues).retain(|it| !matches!(it, Clue::Alias(alias) if alias.text() == name));
        self.clues.sort_unstable();
        self.clues.dedup();
        self.clues.shrink_to_fit();
    }
}

fn split(slug: &str) -> Vec<String> {
    slug.split('-').map(str::to_owned).collect()
}

/// What an entry says about its product. Most values are stored as hashes.
#[derive(Clone, Debug, Eq, PartialEq)]
pub(in crate::derived) struct Claim {
    pub(super) role: SolutionRole,
    pub(super) keys: Keys,
    /// Whether the adoption has ended, or the mirrored entry was removed from its source.
    pub(super) is_over: bool,
    /// The version, if the entry is an asset.
    pub(super) version: Option<Box<str>>,
    /// The entry's topics, as a bit set of their positions in the topic vocabulary.
    pub(super) topics: u64,
    /// Identifies the entry in the search index.
    pub(super) anchor: u64,
    pub(super) wording: Wording,
}

/// Hashes of an entry's display texts, used to find the most common wording.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) struct Wording {
    /// Hash of the domain of the first URL.
    pub(super) origin: u64,
    pub(super) maker: u64,
    /// Hash of the exact product name or, for an asset, of its title and summary.
    pub(super) text: u64,
    /// Hash of the exact URL and vendor.
    pub(super) details: u64,
    /// Whether the name or the vendor has additions such as a version or a remark.
    pub(super) has_extras: bool,
    /// Combined length of the name and the vendor. Ties go to the shorter wording, which stops a
    /// publisher from slipping extra words into the displayed text.
    pub(super) length: usize,
    /// A pseudo-random tie-breaker. It is a hash of the publisher and the product name, so a
    /// publisher can change it only by renaming the product.
    pub(super) lot: u64,
}

impl Claim {
    /// Extracts the product description from `entry`, if it has one.
    pub(in crate::derived) fn from_entry(publisher: PublisherId, entry: &Entry) -> Option<Self> {
        let fits = |text: &str| text.len() <= TEXT_BYTES_MAX;
        let linked = |rel: &'static str| {
            let links = entry.links().filter(move |link| link.rel() == Some(rel));
            links.filter_map(|link| link.url())
        };
        let (role, name, url, vendor) = match entry.asset() {
            Some(asset) => {
                let is_software = asset.asset_type() == Some("software");
                if !is_software && asset.repository().is_none() {
                    return None;
                }
                let role = match entry.mirror() {
                    Some(_) => SolutionRole::Mirror,
                    None => SolutionRole::Asset,
                };
                let (_, title) = entry.title()?.best("de").filter(|(_, it)| fits(it))?;
                (role, title, asset.repository(), None)
            }
            None => {
                let product = entry.adoption()?.product()?;
                let role = SolutionRole::Use;
                (role, product.name(), product.url(), product.vendor())
            }
        };
        let is_use = role == SolutionRole::Use;
        let urls = (url.map(|url| (url, !is_use)).into_iter())
            .chain(linked("repository").take(1).map(|url| (url, true)))
            .chain(linked("homepage").take(1).map(|url| (url, false)))
            .filter(|(url, _)| fits(url));
        let addresses = urls.filter_map(|(url, is_repository)| Address::parse(url, is_repository));
        let addresses: Vec<Address> = addresses.take(ADDRESSES_MAX).collect();
        // The title of an asset often continues with a description.
        let short = before_subtitle(name).filter(|_| !is_use).unwrap_or(name);
        let keys = Keys::new(short, &addresses, vendor);
        if keys.stated.is_empty() && !is_use {
            return None;
        }
        let summary = entry.summary().and_then(|summary| summary.best("de"));
        let summary = summary.filter(|_| !is_use).unwrap_or_default().1;
        let positions = (0..u64::BITS).zip(TOPIC.values());
        let topics = positions.filter(|(_, topic)| entry.topics().any(|own| own == *topic));
        let maker = vendor.and_then(Maker::from_vendor);
        Some(Self {
            role,
            is_over: entry.state() == Some("ended")
                || entry.mirror().is_some_and(|mirror| mirror.is_delisted()),
            version: entry.content_version().filter(|it| fits(it)).map(Box::from),
            topics: topics.map(|(position, _)| 1 << position).sum(),
            anchor: links::anchor(AnchorRole::Entry, publisher, entry.slug()),
            wording: Wording {
                origin: addresses.first().map_or(0, |it| hash(&[&it.origin])),
                maker: maker.map_or(0, |maker| hash(&[&maker.id])),
                length: name.len() + vendor.map_or(0, str::len),
                text: hash(&[name, summary]),
                details: hash(&[url.unwrap_or_default(), vendor.unwrap_or_default()]),
                has_extras: !keys.is_plain || vendor.is_some_and(|it| it.contains(['(', '[', ','])),
                lot: hash(&[&publisher.to_string(), &keys.name.to_string()]),
            },
            keys,
        })
    }
}
