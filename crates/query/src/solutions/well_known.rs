//! The built-in list of products that counties are likely to have.
//!
//! It makes suggestions to somebody who writes, and never changes how a catalog is read.
//! `data/SOURCE.md` describes its columns.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use kreisnetz_entries::product::{self};
use kreisnetz_entries::task::{self, Task};

#[derive(Debug)]
pub(crate) struct WellKnown {
    vendor: Option<&'static str>,
    /// One to three tasks, the main one first.
    pub(crate) tasks: Vec<&'static Task>,
    /// The name and then the aliases. One that ends in `*` counts only together with the vendor.
    spellings: Vec<&'static str>,
}

struct Spelling {
    product: &'static WellKnown,
    needs_vendor: bool,
}

static PRODUCTS: LazyLock<Vec<WellKnown>> = LazyLock::new(|| {
    let rows = include_str!("../../data/products.tsv").lines().skip(1);
    rows.map(WellKnown::parse).collect()
});

/// The spellings, by their words without gaps.
static SPELLINGS: LazyLock<BTreeMap<String, Spelling>> = LazyLock::new(|| {
    let mut spellings = BTreeMap::new();
    for product in PRODUCTS.iter() {
        let vendor = product::words(product.vendor.unwrap_or_default()).concat();
        for text in &product.spellings {
            let spelling = |needs_vendor| Spelling {
                product,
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
            vendor: (!vendor.is_empty()).then_some(vendor),
            tasks: tasks.split('|').map(task).collect(),
            spellings: [name]
                .into_iter()
                .chain(aliases.split_terminator('|'))
                .collect(),
        }
    }

    fn is_from(&self, vendor: Option<&str>) -> bool {
        let both = self.vendor.zip(vendor);
        both.is_some_and(|(listed, given)| product::vendors_resemble(listed, given))
    }
}

/// Looks up a name without its version, ignoring case, spaces and punctuation.
pub(crate) fn find(name: &str, vendor: Option<&str>) -> Option<&'static WellKnown> {
    let look_up = |words: &[String]| {
        let spelling = SPELLINGS.get(&words.concat())?;
        (!spelling.needs_vendor || spelling.product.is_from(vendor)).then_some(spelling)
    };

    let before_remark = name.split('(').next().unwrap_or(name);
    let before_number = before_remark.trim_end_matches(|c: char| !c.is_alphabetic());
    for shorter in [name, before_remark, before_number] {
        if let Some(found) = look_up(&product::words(shorter)) {
            return Some(found.product);
        }
    }

    let words = product::words(name);
    let mut beginnings = (1..words.len()).rev().map(|count| &words[..count]);
    Some(beginnings.find_map(look_up)?.product)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_product_is_found_by_its_name() {
        for product in PRODUCTS.iter() {
            let found = find(product.spellings[0], product.vendor).unwrap();
            assert_eq!(found.spellings, product.spellings);
        }
    }

    #[test]
    fn finds_other_spellings() {
        for (name, vendor, expected) in [
            ("ikol kfz", None, true),
            ("IKOL-KFZ", Some("Telecomputer GmbH"), true),
            ("IKOL-KFZ", Some("Nord AG"), true),
            ("IKOL Zulassung", None, true),
            ("IKOL-KFZ 5 (Außenstelle)", None, true),
            ("IKOL-KFZ Archiv", None, true),
            ("butler", None, false),
            ("butler", Some("prosozial GmbH"), true),
        ] {
            assert_eq!(find(name, vendor).is_some(), expected, "{name}");
        }
    }
}
