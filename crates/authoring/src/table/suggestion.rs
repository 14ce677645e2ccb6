//! Preselects the product and the task of a new row where the evidence is good, and offers the rest.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{KnownRequest, KnownSolution, ShowRequest};
use kreisnetz_entries::ProductKey;
use kreisnetz_entries::task::Task;
use kreisnetz_query::well_known::{self, Evidence, WellKnown};
use kreisnetz_query::{QueryView, suggest_task};

use super::property::Property;
use super::register::Product;
use super::row::Reading;

/// Maximum number of words in a purpose that preselects a task. Longer texts mention other things.
const PURPOSE_WORDS_MAX: usize = 8;

pub(super) struct Suggestion {
    pub(super) product: Product,
    /// Whether the built-in list or another county has `product`.
    pub(super) is_known: bool,
    pub(super) task: Option<&'static Task>,
    /// All tasks that the name hints at, however weakly.
    pub(super) hinted_tasks: Vec<&'static Task>,
    /// The product of the built-in list that the row may mean.
    listed: Option<&'static WellKnown>,
}

impl Suggestion {
    /// Weighs the evidence on a row: first the built-in list, then other counties, then its purpose.
    /// `address` is the product that the user has chosen for it.
    pub(super) fn new(
        query: &QueryView,
        reading: &Reading,
        address: Option<&ProductKey>,
    ) -> Result<Self, Failure> {
        let written = match address {
            Some(key) if *key != reading.product.key() => product_at(query, key)?,
            _ => reading.product.clone(),
        };
        let name = written.public_name();
        let vendor = written.vendor.as_deref();
        let listed = well_known::find(&name, vendor);
        let established = query.established_product(&name, vendor)?;

        let known = match (listed, &established) {
            (Some((listed, Evidence::Name)), _) => Some(spelling(listed)),
            (_, Some(other)) => Some(Product::quoted(&other.name, other.vendor.as_ref())),
            _ => None,
        };

        let purposes = reading.purposes.iter();
        let by_purpose = purposes
            .filter(|text| text.split_whitespace().count() <= PURPOSE_WORDS_MAX)
            .find_map(|text| suggest_task(text));
        let by_list = match listed {
            Some((listed, Evidence::Name | Evidence::Alias)) => {
                let named = by_purpose.filter(|task| listed.tasks.contains(task));
                named.or(listed.tasks.first().copied())
            }
            _ => None,
        };
        let by_others = established.and_then(|other| other.task);

        let listed = listed.map(|(listed, _)| listed);
        let hinted_tasks = match listed {
            Some(listed) => listed.tasks.clone(),
            None => suggest_task(&name).into_iter().collect(),
        };
        Ok(Self {
            is_known: known.is_some(),
            product: match known {
                Some(known) if address.is_none() => known,
                _ => written,
            },
            task: by_list.or(by_others).or(by_purpose),
            hinted_tasks,
            listed,
        })
    }

    /// Returns the other solutions that the row may mean, and the task that weaker evidence suggests.
    pub(super) fn offers(
        &self,
        query: &QueryView,
        reading: &Reading,
    ) -> (Vec<KnownSolution>, Option<String>) {
        let value = |property| reading.values.get(&property).cloned();
        let request = KnownRequest {
            name: self.product.public_name(),
            vendor: self.product.vendor.clone(),
            url: value(Property::Url),
            purpose: value(Property::Summary),
        };
        // Offers need the search index, and an import must not.
        let mut known = query.known(&request).unwrap_or_default();

        // Where the list knows no vendor, it has nothing to add to the same name.
        let differs = |listed: &&WellKnown| {
            let vendor = listed.vendor.or(self.product.vendor.as_deref());
            ProductKey::new(listed.name, vendor) != self.product.key()
        };
        if let Some(listed) = self.listed.filter(differs) {
            let reference = listed.key().to_string();
            let mut offered = known.solutions.iter();
            if !offered.any(|solution| solution.reference == reference) {
                known.solutions.push(KnownSolution {
                    reference,
                    title: listed.name.into(),
                    maker: listed.vendor.map(Into::into),
                    used_by: Vec::new(),
                    recalled: false,
                });
            }
        }
        (known.solutions, known.task)
    }
}

fn spelling(listed: &WellKnown) -> Product {
    Product {
        name: listed.name.to_owned(),
        vendor: listed.vendor.map(str::to_owned),
    }
}

fn product_at(query: &QueryView, key: &ProductKey) -> Result<Product, Failure> {
    if let Some(listed) = well_known::by_key(key) {
        return Ok(spelling(listed));
    }
    let shown = query.show(&ShowRequest {
        reference: key.to_string(),
        ..ShowRequest::default()
    })?;
    let product = shown.data.entry.product.ok_or(ErrorCode::NotFound)?;
    Ok(Product::quoted(&product.name, product.vendor.as_ref()))
}
