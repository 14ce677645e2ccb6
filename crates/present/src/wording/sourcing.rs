//! Text on how to obtain a solution: providers, procurement, offers to operate it, and papers.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use kreisnetz_entries::text::slugify;
use kreisnetz_entries::vocabulary::{FILE_ROLE, PROCUREMENT, SUPPORT_COST};

use super::text::{join_nonempty, line, quoted, truncate_words};
use super::{Fact, labels};
use kreisnetz_api::i18n::{Language, args, day};
use kreisnetz_api::{Contract, OperationOffer, PaperSource, ShowData};

/// Maximum number of providers to list by name.
const PROVIDERS_MAX: usize = 5;
/// Adoption stages in which a county has already chosen its provider.
const CONTRACTED_STAGES: [&str; 3] = ["agreed", "rollout", "operation"];

/// Describes how to obtain a solution. Lists up to `max` offers and `max` documents.
pub fn facts(language: Language, data: &ShowData, max: usize) -> Vec<Fact> {
    let contracts = || {
        (data.adopters_list.iter())
            .filter(|adopter| CONTRACTED_STAGES.contains(&adopter.stage.as_str()))
            .map(|adopter| &adopter.experience.contract)
    };
    let fact = |key, text| Fact::new(language, key, text);
    let procedures = contracts().filter_map(|contract| procurement(language, contract));
    let mut facts = vec![
        fact("label-adoption-provider", providers(language, contracts())),
        fact("heading-procurement", tally(language, procedures)),
    ];
    facts.retain(|fact| !fact.text.is_empty());
    let offers = (data.sourcing.operators_list.iter())
        .map(|item| fact("heading-operators", offer(language, item)).see(&item.reference));
    facts.extend(limited(language, offers.collect(), max));
    let papers = data.sourcing.papers_list.iter().map(|item| Fact {
        see: Some(item.reference.clone()).filter(|to| *to != data.entry.reference),
        ..fact("heading-papers", paper(language, item))
    });
    facts.extend(limited(language, papers.collect(), max));
    facts
}

/// Returns up to `max` notes from current adopters, each cut to `chars_max` characters.
pub fn notes(language: Language, data: &ShowData, max: usize, chars_max: usize) -> Vec<Fact> {
    let mut notes: Vec<(String, Vec<String>)> = Vec::new();
    for adopter in &data.adopters_list {
        let Some(note) = &adopter.experience.note else {
            continue;
        };
        let (text, name) = (
            quoted(language, note, chars_max),
            line(&adopter.publisher.name),
        );
        match notes.iter_mut().find(|(other, _)| *other == text) {
            Some((_, names)) => names.push(name),
            None => notes.push((text, vec![name])),
        }
    }
    let facts = notes.into_iter().map(|(text, names)| {
        let names = super::text::format_list(language, names, 3);
        Fact::new(language, "heading-notes", format!("{names}: {text}"))
    });
    limited(language, facts.collect(), max)
}

/// Lists the providers and how many counties use each, such as "Dataport (3 Kreise)".
pub fn providers<'a>(language: Language, contracts: impl Iterator<Item = &'a Contract>) -> String {
    tally(
        language,
        contracts.filter_map(|contract| contract.provider.as_ref().map(line)),
    )
}

/// Returns the label of the procurement procedure.
pub fn procurement(language: Language, contract: &Contract) -> Option<String> {
    let procedure = contract.procurement.as_ref()?;
    Some(labels::term(&PROCUREMENT, language, procedure))
}

/// Describes one contract, for example "Dienstleister: Dataport, Rahmenvertrag, Vertrag bis …".
pub fn contract(language: Language, contract: &Contract) -> String {
    let parts = [
        (contract.provider.as_ref())
            .map(|name| language.text("sourcing-provider", &args!["name" => name])),
        procurement(language, contract),
        (contract.contract_until)
            .map(|last| language.text("sourcing-until", &args!["day" => day(language, last)])),
    ];
    join_nonempty(parts, ", ")
}

fn offer(language: Language, offer: &OperationOffer) -> String {
    let laender = join_nonempty(offer.laender.iter().map(|code| labels::land(code)), ", ");
    let parts = [
        Some(language.text("sourcing-offer", &args!["name" => &offer.publisher.name])),
        (offer.cost.as_ref()).map(|cost| labels::term(&SUPPORT_COST, language, cost)),
        (!laender.is_empty())
            .then(|| language.text("sourcing-laender", &args!["names" => laender])),
        (offer.until).map(|last| labels::period(language, None, Some(last))),
    ];
    join_nonempty(parts, ", ")
}

fn paper(language: Language, paper: &PaperSource) -> String {
    const TITLE_CHARS_MAX: usize = 60;
    let roles = (paper.roles.iter()).map(|role| labels::term(&FILE_ROLE, language, role));
    let what = if paper.roles.is_empty() {
        truncate_words(&line(&paper.title), TITLE_CHARS_MAX)
    } else {
        join_nonempty(roles, ", ")
    };
    let origin = [
        Some(line(&paper.publisher.name)),
        (paper.licence.as_ref()).map(|it| labels::licence(language, it.as_untrusted())),
    ];
    format!("{what} ({})", join_nonempty(origin, ", "))
}

/// Lists `names` with their counts, most frequent first.
fn tally(language: Language, names: impl Iterator<Item = String>) -> String {
    let mut counts: BTreeMap<String, (String, usize)> = BTreeMap::new();
    for name in names {
        counts.entry(slugify(&name)).or_insert((name, 0)).1 += 1;
    }
    let mut counts: Vec<_> = counts.into_values().collect();
    counts.sort_by_key(|(_, count)| Reverse(*count));
    let more = more(language, counts.len(), PROVIDERS_MAX);
    let named = counts.into_iter().take(PROVIDERS_MAX).map(|(name, count)| {
        language.text("sourcing-count", &args!["name" => name, "count" => count])
    });
    join_nonempty([Some(join_nonempty(named, ", ")), more], " ")
}

/// Truncates `facts` to `max` items and notes how many were omitted.
fn limited(language: Language, mut facts: Vec<Fact>, max: usize) -> Vec<Fact> {
    let more = more(language, facts.len(), max);
    facts.truncate(max);
    if let (Some(last), Some(more)) = (facts.last_mut(), more) {
        last.text = format!("{} {more}", last.text);
    }
    facts
}

fn more(language: Language, count: usize, max: usize) -> Option<String> {
    (count > max).then(|| language.text("sourcing-more", &args!["count" => count - max]))
}
