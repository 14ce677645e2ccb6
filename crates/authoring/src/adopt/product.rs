//! Finds the outside product that an adoption is about.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{AdoptRequest, KnownRequest, Warning};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::lenient::{ascii_url, mask_login};
use kreisnetz_entries::product::names_resemble;
use kreisnetz_entries::reference::{Reference, from_page_url};
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_entries::{ProductKey, scalar};
use kreisnetz_replica::derived::Solutions;
use kreisnetz_store::StoreReader;

use super::Selection;
use crate::View;
use crate::desk::Values;
use crate::planner::Planner;
use crate::planner::uses::key_of;

/// Our adoptions that a request may mean, and the values that it implies.
struct Matches<'p> {
    adoptions: Vec<&'p Entry>,
    defaults: Values,
}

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

    let Matches {
        adoptions,
        defaults,
    } = if url.is_some() || input.is_empty() {
        match_name_or_url(planner, url.as_deref(), values)?
    } else {
        let entry = referenced_entry(&planner.sources.store_view.reader, &planner.view, input)?;
        match entry.and_then(|entry| match_product_of(planner, &entry, values)) {
            Some(matches) => matches,
            None if is_address => {
                return Err(Failure::new(ErrorCode::NotFound)
                    .detail("ref")
                    .with("ref", input));
            }
            None => return Ok(None),
        }
    };

    reject_version_flags(request)?;
    if adoptions.len() > 1 {
        let slugs: Vec<_> = adoptions
            .iter()
            .map(|entry| entry.slug().as_str())
            .collect();
        return Err(Failure::new(ErrorCode::Usage)
            .detail("product_ambiguous")
            .with("refs", slugs.join(", ")));
    }
    Ok(Some(Selection {
        before: adoptions.first().map(|entry| (*entry).clone()),
        defaults,
        entry: None,
    }))
}

/// Finds our adoptions of the product that `values` name, or without a name of the one at `url`.
fn match_name_or_url<'p>(
    planner: &'p Planner<'_>,
    url: Option<&str>,
    values: &Values,
) -> Result<Matches<'p>, Failure> {
    let value = |name: &str| {
        values
            .get(name)
            .map(String::as_str)
            .filter(|value| !value.is_empty())
    };
    let has_url =
        |entry: &&Entry| url.is_some() && entry.product().and_then(|product| product.url) == url;
    let name = value("product.name");
    let adoptions = match name {
        Some(name) => planner.uses.find(name, value("product.vendor")),
        None => planner.uses.all().filter(has_url).collect(),
    };
    if adoptions.is_empty() && name.is_none() {
        let missing = Failure::new(ErrorCode::MissingInput);
        return Err(match url {
            Some(url) => missing.detail("product_title").with("ref", url),
            None => missing.detail("product_source"),
        });
    }

    let mut defaults = Values::new();
    if let Some(url) = url {
        defaults.insert("product.url".into(), url.into());
    }
    if adoptions.is_empty() {
        defaults.insert("stage".into(), Stage::Operation.value().into());
    }
    Ok(Matches {
        adoptions,
        defaults,
    })
}

/// Finds our adoption of the product that `entry` is about. Returns `None` if it is about none.
fn match_product_of<'p>(
    planner: &'p Planner<'_>,
    entry: &Entry,
    values: &Values,
) -> Option<Matches<'p>> {
    let product = entry.product()?;
    let mut adoptions = planner.uses.find(product.name, product.vendor);
    adoptions.retain(|ours| key_of(ours) == Some(product.key()));
    adoptions.truncate(1);

    let mut defaults = Values::new();
    // The product's address is the other publisher's statement, and its wording must not replace ours.
    if adoptions.is_empty() {
        defaults.insert("stage".into(), Stage::Interest.value().into());
        defaults.insert("product.name".into(), product.name.into());
        if let Some(vendor) = product.vendor {
            defaults.insert("product.vendor".into(), vendor.into());
        }
        if entry.mirror().is_some() && !values.contains_key("tasks[0]") {
            for (index, task) in entry.tasks().enumerate() {
                defaults.insert(format!("tasks[{index}]"), task.to_owned());
            }
        }
    }
    Some(Matches {
        adoptions,
        defaults,
    })
}

/// Rejects the flags that concern a version, which only an entry has.
fn reject_version_flags(request: &AdoptRequest) -> Result<(), Failure> {
    let flag = if request.update {
        "--update"
    } else if request.publish_version.is_some() {
        "--publish-version"
    } else {
        return Ok(());
    };
    Err(Failure::new(ErrorCode::Usage)
        .detail("product_version")
        .with("flag", flag))
}

/// Adds notes on what a new product may be, and on its likely task.
pub(super) fn suggest(planner: &mut Planner<'_>, values: &Values) {
    let product = KnownRequest {
        name: values.get("product.name").cloned().unwrap_or_default(),
        url: values.get("product.url").cloned(),
        vendor: values.get("product.vendor").cloned(),
        purpose: values.get("summary.de").cloned(),
    };

    let similar = planner.uses.all().find(|ours| {
        ours.product()
            .is_some_and(|other| names_resemble(&product.name, other.name))
    });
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
        let url = ascii_url(input);
        return if scalar::is_url(&url) {
            Ok(Some(url))
        } else {
            Err(Failure::new(ErrorCode::Usage)
                .detail("product_url")
                .with("value", mask_login(input).as_deref().unwrap_or(input)))
        };
    }

    let host = input.split('/').next().unwrap_or_default();
    let has_domain = host.rsplit_once('.').is_some_and(|(_, domain)| {
        domain.len() > 1 && domain.bytes().all(|byte| byte.is_ascii_lowercase())
    });
    let url = ascii_url(&format!("https://{input}"));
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
            .filter(|subject| derived.model.product_of(subject).is_some())
    };
    let by_address = || {
        let solutions = Solutions::new(derived, &view.membership);
        let product = solutions.product(&ProductKey::from_address(input)?)?;
        Some(product.lead()?.subject.clone())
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
