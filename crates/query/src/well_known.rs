//! The built-in list of products that counties are likely to have.
//!
//! It makes suggestions to somebody who writes, and never changes how a catalog is read.
//! `data/SOURCE.md` describes its columns.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use kreisnetz_entries::product::{self, ProductKey};
use kreisnetz_entries::task::{self, Task};

#[derive(Debug)]
pub struct WellKnown {
    pub name: &'static str,
    pub vendor: Option<&'static str>,
    /// One to three tasks, the main one first.
    pub tasks: Vec<&'static Task>,
    /// The name and then the aliases. One that ends in `*` counts only together with the vendor.
    spellings: Vec<&'static str>,
}

/// How well a name matches a product of the list.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Evidence {
    /// It is the product's name, and no other vendor is given.
    Name,
    /// It is an alias, or has another vendor, a number or a remark in brackets. The task is the same.
    Alias,
    /// Only some of its words are a name or an alias.
    Part,
}

struct Spelling {
    product: &'static WellKnown,
    is_name: bool,
    needs_vendor: bool,
}

static PRODUCTS: LazyLock<Vec<WellKnown>> = LazyLock::new(|| {
    let rows = include_str!("../data/products.tsv").lines().skip(1);
    rows.map(WellKnown::parse).collect()
});

/// The spellings, by their words without gaps.
static SPELLINGS: LazyLock<BTreeMap<String, Spelling>> = LazyLock::new(|| {
    let mut spellings = BTreeMap::new();
    for product in PRODUCTS.iter() {
        let vendor = product::words(product.vendor.unwrap_or_default()).concat();
        for (index, text) in product.spellings.iter().enumerate() {
            let spelling = |needs_vendor| Spelling {
                product,
                is_name: index == 0,
                needs_vendor,
            };
            let letters = product::words(text).concat();
            // Offices often put the vendor in front of the name.
            let prefixed = spellings.entry(format!("{vendor}{letters}"));
            prefixed.or_insert(spelling(false));
            spellings.insert(letters, spelling(text.ends_with('*')));
        }
    }
    spellings
});

impl WellKnown {
    fn parse(row: &'static str) -> Self {
        let cells: Vec<_> = row.split('\t').collect();
        let [name, vendor, aliases, tasks, _checked, _source] = cells[..] else {
            unreachable!("a row of products.tsv has six columns: {row}");
        };
        let task = |id| task::by_id(id).unwrap_or_else(|| unreachable!("{id} is a task"));
        Self {
            name: name.trim_end_matches('*'),
            vendor: (!vendor.is_empty()).then_some(vendor),
            tasks: tasks.split('|').map(task).collect(),
            spellings: [name]
                .into_iter()
                .chain(aliases.split_terminator('|'))
                .collect(),
        }
    }

    pub fn key(&self) -> ProductKey {
        ProductKey::new(self.name, self.vendor)
    }

    fn is_from(&self, vendor: Option<&str>) -> bool {
        let both = self.vendor.zip(vendor);
        both.is_some_and(|(listed, given)| product::vendors_resemble(listed, given))
    }
}

pub fn by_key(key: &ProductKey) -> Option<&'static WellKnown> {
    PRODUCTS.iter().find(|product| product.key() == *key)
}

/// Looks up a name without its version, ignoring case, spaces and punctuation.
pub fn find(name: &str, vendor: Option<&str>) -> Option<(&'static WellKnown, Evidence)> {
    let look_up = |words: &[String]| {
        let spelling = SPELLINGS.get(&words.concat())?;
        (!spelling.needs_vendor || spelling.product.is_from(vendor)).then_some(spelling)
    };

    let words = product::words(name);
    if let Some(found) = look_up(&words) {
        let is_same = found.is_name && (vendor.is_none() || found.product.is_from(vendor));
        let evidence = if is_same {
            Evidence::Name
        } else {
            Evidence::Alias
        };
        return Some((found.product, evidence));
    }

    let before_remark = name.split('(').next().unwrap_or(name);
    let before_number = before_remark.trim_end_matches(|c: char| !c.is_alphabetic());
    for shorter in [before_remark, before_number] {
        if let Some(found) = look_up(&product::words(shorter)) {
            return Some((found.product, Evidence::Alias));
        }
    }

    let mut beginnings = (1..words.len()).rev().map(|count| &words[..count]);
    Some((beginnings.find_map(look_up)?.product, Evidence::Part))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_product_is_found_by_its_name() {
        for product in PRODUCTS.iter() {
            let (found, evidence) = find(product.name, product.vendor).unwrap();
            assert_eq!((found.name, evidence), (product.name, Evidence::Name));
        }
    }

    #[test]
    fn grades_the_evidence() {
        for (name, vendor, expected) in [
            ("ikol kfz", None, Some(Evidence::Name)),
            ("IKOL-KFZ", Some("Telecomputer GmbH"), Some(Evidence::Name)),
            ("IKOL-KFZ", Some("Nord AG"), Some(Evidence::Alias)),
            ("IKOL Zulassung", None, Some(Evidence::Alias)),
            ("IKOL-KFZ 5 (Außenstelle)", None, Some(Evidence::Alias)),
            ("IKOL-KFZ Archiv", None, Some(Evidence::Part)),
            ("butler", None, None),
            ("butler", Some("prosozial GmbH"), Some(Evidence::Name)),
        ] {
            let evidence = find(name, vendor).map(|(_, evidence)| evidence);
            assert_eq!(evidence, expected, "{name}");
        }
    }
}
