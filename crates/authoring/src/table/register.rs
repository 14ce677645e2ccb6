//! Our published uses, and the names by which a row finds them.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{AdoptionsRequest, UntrustedText};
use kreisnetz_entries::ProductKey;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::vocabulary::Stage;

use super::values;
use crate::desk::Values;
use crate::import_memory::{Exclusion, ImportMemory, RowName};
use crate::{PlanSources, form_values, privacy};

/// A product as somebody spells it.
#[derive(Clone, Debug, Eq, PartialEq)]
pub(super) struct Product {
    pub(super) name: String,
    pub(super) vendor: Option<String>,
}

impl Product {
    pub(super) fn quoted(name: &UntrustedText, vendor: Option<&UntrustedText>) -> Self {
        Self {
            name: name.as_untrusted().to_owned(),
            vendor: vendor.map(|vendor| vendor.as_untrusted().to_owned()),
        }
    }

    /// Returns the name without markup and version.
    pub(super) fn public_name(&self) -> String {
        privacy::without_version(&values::plain(&self.name)).to_owned()
    }

    pub(super) fn key(&self) -> ProductKey {
        ProductKey::new(&self.public_name(), self.vendor.as_deref())
    }

    pub(super) fn row_name(&self) -> RowName {
        RowName::of(&self.key())
    }

    /// Returns the name without its last word, if that is a number that may be a version.
    pub(super) fn unnumbered_name(&self) -> Option<RowName> {
        let name = self.public_name();
        let key = ProductKey::new(privacy::before_number(&name)?, self.vendor.as_deref());
        Some(RowName::of(&key))
    }

    /// Sets the name in the `fields` of an adoption, and the vendor if there is one.
    pub(super) fn write(&self, fields: &mut toml::Table) {
        let mut inputs = Values::from([("product.name".to_owned(), self.name.clone())]);
        if let Some(vendor) = &self.vendor {
            inputs.insert("product.vendor".to_owned(), vendor.clone());
        }
        form_values::patch(Kind::Adoption, fields, &inputs);
    }
}

impl fmt::Display for Product {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.vendor {
            Some(vendor) => write!(formatter, "{} ({vendor})", self.name),
            None => formatter.write_str(&self.name),
        }
    }
}

pub(super) struct Use {
    pub(super) entry: Entry,
    /// The product, or the title and the publisher of an adopted entry, as an export has them.
    pub(super) product: Product,
    pub(super) stage: Stage,
}

impl Use {
    pub(super) fn slug(&self) -> &str {
        self.entry.slug().as_str()
    }

    pub(super) fn names_product(&self) -> bool {
        self.entry.product().is_some()
    }
}

pub(super) struct Register {
    /// The uses, by slug.
    uses: BTreeMap<String, Use>,
    /// The slug that each name leads to.
    slugs: BTreeMap<RowName, String>,
}

impl Register {
    /// Reads our uses, and removes those from `memory` that the catalog no longer has.
    pub(super) fn load(sources: &PlanSources, memory: &mut ImportMemory) -> Result<Self, Failure> {
        let view = sources.view();
        let adoptions = sources.query().adoptions(&AdoptionsRequest::default())?;
        let mut uses = BTreeMap::new();
        for item in adoptions.data.items {
            let slug = view.own_slug(&item.adoption_ref)?;
            if let Some(entry) = sources.published(&slug)? {
                let own = Use {
                    entry,
                    product: Product::quoted(&item.title, item.maker.as_ref()),
                    stage: item.stage,
                };
                uses.insert(slug.to_string(), own);
            }
        }

        // A use may have been withdrawn on another machine, or after the backup that was restored.
        let remembered: Vec<String> = memory.uses.keys().cloned().collect();
        for slug in remembered {
            if !uses.contains_key(&slug) {
                memory.exclude_use(&slug, None, Exclusion::Withdrawn);
            }
        }

        let mut slugs = BTreeMap::new();
        for (slug, imported) in &memory.uses {
            for name in &imported.names {
                slugs.insert(name.clone(), slug.clone());
            }
        }
        // A present name wins over another use's former one. Otherwise an export would merge the two.
        for (slug, own) in &uses {
            slugs.insert(own.product.row_name(), slug.clone());
        }
        Ok(Self { uses, slugs })
    }

    pub(super) fn uses(&self) -> impl Iterator<Item = &Use> {
        self.uses.values()
    }

    /// Returns the use that has this name and vendor, or is remembered for them.
    pub(super) fn named(&self, name: &RowName) -> Option<&Use> {
        self.uses.get(self.slugs.get(name)?)
    }

    /// Returns the uses of products that fit `name` if a missing vendor is ignored.
    pub(super) fn fitting(&self, name: &RowName) -> Vec<&Use> {
        let slugs: BTreeSet<&String> = name.fitting(&self.slugs).collect();
        let uses = slugs.into_iter().map(|slug| &self.uses[slug]);
        uses.filter(|own| own.names_product()).collect()
    }
}
