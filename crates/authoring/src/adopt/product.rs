//! Finds the outside product that an adoption is about.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{AdoptRequest, KnownRequest, Warning};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::reference::{Reference, from_page_url};
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_entries::{ProductKey, scalar};
use kreisnetz_store::StoreReader;

use super::Selection;
use crate::View;
use crate::desk::Values;
use crate::planner::Planner;
use crate::planner::uses::key_of;

/// Finds the product to adopt. Returns `None` if `request` adopts a catalog entry instead.
///
/// # Errors
///
/// `usage` for a malformed URL, or if several of our adoptions match.
pub(super) fn find(
    planner: &Planner<'_>,
    request: &AdoptRequest,
    values: &Values,
) -> Result<Option<Selection>, Failure> {
    let input = request.reference.trim();
    let is_address = ProductKey::from_address(input).is_some();
    let url = if is_address { None } else { parse_url(input)? };
    let value = |name: &str| {
        values
            .get(name)
            .map(String::as_str)
            .filter(|value| !value.is_empty())
    };

    let mut defaults = Values::new();
    if let Some(url) = &url {
        defaults.insert("product.url".to_owned(), url.clone());
    }
    let (found, stage) = if url.is_some() || input.is_empty() {
        let has_url = |entry: &&Entry| {
            url.is_some() && entry.product().and_then(|product| product.url) == url.as_deref()
        };
        let found = match value("product.name") {
            Some(name) => planner.uses.find(name, value("product.vendor")),
            None => planner.uses.all().filter(has_url).collect(),
        };
        if found.is_empty() && value("product.name").is_none() {
            let missing = Failure::new(ErrorCode::MissingInput);
            return Err(match &url {
                Some(url) => missing.detail("product_title").with("ref", url),
                None => missing.detail("product_source"),
            });
        }
        (found, Stage::Operation)
    } else {
        let entry = referenced_entry(&planner.sources.store_view.reader, &planner.view, input)?;
        let Some(product) = entry.as_ref().and_then(Entry::product) else {
            return if is_address {
                Err(Failure::new(ErrorCode::NotFound)
                    .detail("ref")
                    .with("ref", input))
            } else {
                Ok(None)
            };
        };

        let mut found = planner.uses.find(product.name, product.vendor);
        found.retain(|ours| key_of(ours) == Some(product.key()));
        found.truncate(1);
        // The product's address is the other publisher's statement, and its wording must not replace ours.
        if found.is_empty() {
            defaults.insert("product.name".into(), product.name.into());
            if let Some(vendor) = product.vendor {
                defaults.insert("product.vendor".into(), vendor.into());
            }
            if let Some(entry) = &entry
                && entry.mirror().is_some()
                && !values.contains_key("tasks[0]")
            {
                for (index, task) in entry.tasks().enumerate() {
                    defaults.insert(format!("tasks[{index}]"), task.to_owned());
                }
            }
        }
        (found, Stage::Interest)
    };

    if request.update || request.publish_version.is_some() {
        let flag = if request.update {
            "--update"
        } else {
            "--publish-version"
        };
        return Err(Failure::new(ErrorCode::Usage)
            .detail("product_version")
            .with("flag", flag));
    }
    if found.len() > 1 {
        let slugs: Vec<_> = found.iter().map(|entry| entry.slug().as_str()).collect();
        return Err(Failure::new(ErrorCode::Usage)
            .detail("product_ambiguous")
            .with("refs", slugs.join(", ")));
    }

    if found.is_empty() {
        defaults.insert("stage".into(), stage.value().into());
    }
    Ok(Some(Selection {
        before: found.first().map(|entry| (*entry).clone()),
        defaults,
        entry: None,
    }))
}

/// Adds notes on what a new product may be, and on its likely task.
pub(super) fn suggest(planner: &mut Planner<'_>, values: &Values) {
    let product = KnownRequest {
        name: values.get("product.name").cloned().unwrap_or_default(),
        url: values.get("product.url").cloned(),
        vendor: values.get("product.vendor").cloned(),
        purpose: values.get("summary.de").cloned(),
    };

    let key = ProductKey::new(&product.name, product.vendor.as_deref());
    let similar = planner
        .uses
        .all()
        .find(|ours| key_of(ours).is_some_and(|other| key.resembles(&other)));
    let similar =
        similar.map(|ours| Warning::new("product_similar", Some(ours.slug().to_string())));

    // Suggestions need the search index, and an adoption must not.
    let known = planner.sources.query().known(&product).unwrap_or_default();
    let warnings = &mut planner.set.warnings;
    warnings.extend(similar);
    for solution in known.solutions {
        warnings.push(Warning::new("product_known", Some(solution.reference)));
    }
    if !values.contains_key("tasks[0]") {
        warnings.push(match known.task {
            Some(task) => Warning::new("task_suggested", Some(task)),
            None => Warning::new("task_missing", None),
        });
    }
}

/// Parses `input` as a product URL. The scheme is optional.
fn parse_url(input: &str) -> Result<Option<String>, Failure> {
    if from_page_url(input).is_some() {
        return Ok(None);
    }
    if input.contains("://") {
        return if scalar::is_url(input) {
            Ok(Some(input.to_owned()))
        } else {
            Err(Failure::new(ErrorCode::Usage)
                .detail("product_url")
                .with("value", input))
        };
    }

    let host = input.split('/').next().unwrap_or_default();
    let has_domain = host.rsplit_once('.').is_some_and(|(_, domain)| {
        domain.len() > 1 && domain.bytes().all(|byte| byte.is_ascii_lowercase())
    });
    let url = format!("https://{input}");
    Ok((has_domain && scalar::is_url(&url)).then_some(url))
}

/// Loads the adoption or the mirror that `input` refers to, or an entry of the product that it names.
fn referenced_entry(
    reader: &StoreReader,
    view: &View,
    input: &str,
) -> Result<Option<Entry>, Failure> {
    let derived = &view.derived;
    let own = view.own();
    let by_reference = || {
        let reference = input.parse::<Reference>().ok()?;
        let id = match reference.publisher() {
            None => own,
            Some(name) => view.membership.resolve(derived, name).ok()?.0,
        };
        Some(derived.resolve_subject(&(id, reference.slug().clone())))
            .filter(|subject| derived.products.key(subject).is_some())
    };
    let by_address = || {
        derived
            .products
            .by_key(&ProductKey::from_address(input)?)?
            .first()
            .cloned()
    };

    let Some(subject) = by_address().or_else(by_reference) else {
        return Ok(None);
    };
    let (publisher, _) = &subject;
    if !view.membership.is_member_or_own(publisher) || view.membership.blocks(&subject) {
        return Ok(None);
    }
    let Some(known) = derived.publisher(publisher) else {
        return Ok(None);
    };
    let found = kreisnetz_replica::derived::update::readable_entry(known, &subject, reader)?;
    Ok(found.map(|(_, entry)| entry))
}
