//! Text for an entry's overview and full details.

use kreisnetz_entries::schema;
use kreisnetz_entries::vocabulary::REPORT_TYPE;
use kreisnetz_entries::vocabulary::{ASSET_TYPE, STAGE, STATE};

use super::text::{format_list, join_nonempty, line, quoted};
use super::{Fact, adopters, costs, fields, findings, labels, related, solution, sourcing};
use kreisnetz_api::i18n::{Language, args, size, utc_day};
use kreisnetz_api::{AdoptionCounts, ContactInfo, Freshness, Publisher, ShowData, terminal};

/// Returns the byline, such as "Lösung (Software) von Uelzen, in Betrieb, Stand 18.12.2026".
pub fn byline(language: Language, data: &ShowData) -> String {
    let entry = &data.entry;
    let asset_type = asset_type(language, data).map(|label| format!("({label})"));
    let kind = join_nonempty([Some(labels::kind(language, &entry.kind)), asset_type], " ");
    let schema = schema::by_name(&entry.kind);
    let key = if schema.is_some_and(|schema| schema.third_party) {
        "origin-listed"
    } else {
        "origin-by"
    };
    let origin = match entry.maker() {
        Some(maker) => language.text(key, &args!["kind" => kind, "name" => maker]),
        None => kind,
    };
    let parts = [
        Some(origin),
        labels::variant(language, entry),
        entry.is_joinable().then(|| language.say("label-joinable")),
        Some(solution::extent(language, entry)),
        state(language, entry),
        Some(labels::date_of(language, entry)),
    ];
    join_nonempty(parts, ", ")
}

pub fn asset_type(language: Language, data: &ShowData) -> Option<String> {
    let value = data.body.get("type")?.as_str()?;
    let term = ASSET_TYPE.term(value).or_else(|| REPORT_TYPE.term(value))?;
    Some(term.label(language.tag()).to_owned())
}

/// Returns the label of an entry's state, for use inside a sentence.
pub fn state(language: Language, entry: &kreisnetz_api::Entry) -> Option<String> {
    let state = entry
        .state
        .map(|state| labels::inline(&STATE, language, state.value()));
    state.or(entry
        .stage
        .map(|stage| labels::inline(&STAGE, language, stage.value())))
}

/// Returns the warnings to show for an entry, such as a recall.
pub fn warnings(language: Language, data: &ShowData) -> Vec<String> {
    let mut warnings = Vec::new();
    if data.entry.freshness == Freshness::Withdrawn {
        let key = if data.entry.recalled {
            "show-recalled"
        } else {
            "show-withdrawn"
        };
        warnings.push(language.say(key));
    }
    warnings.extend(super::recalls::beside_entry(language, data).map(|(text, _)| text));
    warnings.extend(age_warnings(language, &data.entry));
    if let Some(copies) = data.copies
        && copies.confirmed == 0
        && data
            .entry
            .files
            .is_some_and(|files| files.held_bytes < files.bytes)
    {
        warnings.push(language.text(
            "show-no-copy",
            &args!["day" => utc_day(language, copies.checked)],
        ));
    }
    if is_altered(data) {
        warnings.push(language.say("show-altered"));
    }
    warnings
}

/// Returns warnings if the entry is old or expired, or if its publisher is inactive.
pub fn age_warnings(language: Language, entry: &kreisnetz_api::Entry) -> Vec<String> {
    let dated = |key, at| language.text(key, &args!["day" => utc_day(language, at)]);
    let age = match entry.freshness {
        Freshness::Unchanged => Some(dated("freshness-unchanged", entry.updated)),
        Freshness::Expired => Some(language.say("show-expired")),
        Freshness::Current | Freshness::Silent | Freshness::Withdrawn => None,
    };
    let silence = entry.silent_since.map(|since| dated("show-silent", since));
    silence.into_iter().chain(age).collect()
}

/// Returns a `REFERENCE: note` line for each entry that may be outdated.
pub fn age_notes(language: Language, entries: &[kreisnetz_api::Entry]) -> Vec<String> {
    let outdated = entries
        .iter()
        .filter(|entry| !matches!(entry.freshness, Freshness::Current | Freshness::Withdrawn));
    outdated
        .map(|entry| {
            let note = labels::freshness(language, entry);
            format!("{}: {note}", terminal::line(&entry.reference))
        })
        .collect()
}

/// Formats the number of confirmed copies of the entry's files.
pub fn copies(language: Language, data: &ShowData) -> String {
    data.copies.map_or_else(
        || language.say("show-copies-unknown"),
        |copies| {
            let day = utc_day(language, copies.checked);
            language.text(
                "show-copies",
                &args!["count" => copies.confirmed, "day" => day],
            )
        },
    )
}

/// Returns a short overview of an entry. Each list is limited to `items` items.
pub fn overview(language: Language, data: &ShowData, items: usize) -> Vec<Fact> {
    let kind = &data.entry.kind;
    let names = schema::by_name(kind).map_or(&[][..], |schema| schema.overview);
    let mut facts = solution::product_facts(language, data, items);
    facts.extend(fields::selected(language, kind, &fields::body(data), names));
    facts.extend(fields::selected(
        language,
        kind,
        &fields::body(data),
        &["licence"],
    ));
    if let Some(advice) = labels::missing_licence(language, &data.entry) {
        facts.push(Fact::new(language, "label-licence", advice));
    }
    facts.extend(fields::fields_of_use(language, &data.body));

    facts.extend(usage_and_costs(language, data));
    facts.extend(sourcing::related_facts(language, data, items));
    facts.extend(brief_results(language, data, items));
    facts.extend(sourcing::notes(language, data, items, usize::MAX));
    facts.extend(solution::tasks(language, data, items));

    facts.extend(relative_size(language, data));
    if !data.similar_list.is_empty() {
        let names = data
            .similar_list
            .iter()
            .map(|county| line(&county.publisher.name));
        facts.push(Fact::new(
            language,
            "heading-similar",
            format_list(language, names, usize::MAX),
        ));
    }
    facts
}

/// Appends a count such as "1/3" to the heading of a truncated list.
fn append_count_to_headings(facts: &mut [Fact], shown: usize, omitted: usize) {
    if omitted == 0 {
        return;
    }
    for fact in facts {
        fact.name.push_str(&format!(" {shown}/{}", shown + omitted));
    }
}

/// Returns the people to contact about an entry.
pub fn contacts(language: Language, data: &ShowData) -> Vec<Fact> {
    let ask = |key: &str, owner: &Publisher, contact: &ContactInfo| {
        let args = args!["name" => &owner.name, "office" => labels::format_contact(contact)];
        language.text(key, &args)
    };

    let mut texts = Vec::new();
    if let Some(adopter) = data.closest_adopter()
        && let Some(contact) = &adopter.contact
    {
        let key = if adopter.distance.is_some() {
            "ask-closest"
        } else {
            "ask-adopter"
        };
        texts.push(ask(key, &adopter.publisher, contact));
    }
    if let Some(contact) = &data.contact {
        let key = if texts.is_empty() {
            "ask-office"
        } else {
            "ask-publisher"
        };
        texts.push(ask(key, &data.entry.publisher, contact));
    }
    if let Some(mirror) = &data.entry.mirror
        && let Some(url) = &mirror.repository
    {
        texts.push(language.text("ask-maker", &args!["url" => url]));
    }

    texts
        .into_iter()
        .map(|text| Fact::new(language, "heading-contact", text))
        .collect()
}

/// Returns the details for the full view of an entry. The description and the adopters' reports are
/// not included.
pub fn all_facts(language: Language, data: &ShowData) -> Vec<Fact> {
    let entry = &data.entry;
    let fact = |key, text| Fact::new(language, key, text);
    let mut facts = solution::product_facts(language, data, usize::MAX);
    facts.extend(usage_and_costs(language, data));
    facts.extend(sourcing::related_facts(language, data, usize::MAX));
    facts.extend(full_results(language, data));
    facts.extend(contacts(language, data));
    if let Some(contact) = &data.contact
        && let Some(url) = &contact.url
    {
        facts.push(fact("heading-contact", line(url)));
    }

    facts.extend(solution::tasks(language, data, usize::MAX));
    facts.extend(fields::all(language, &entry.kind, &fields::body(data)));
    if let Some(mirror) = &entry.mirror {
        let as_of = mirror.as_of.map(|on| labels::updated(language, on));
        facts.push(fact(
            "compare-mirrored_from",
            join_nonempty([Some(line(&mirror.source)), as_of], ", "),
        ));
    }

    facts.extend(relative_size(language, data));
    facts.extend(related::similar(language, data));
    facts.extend(files(language, data));
    for link in &data.links {
        let label = labels::link(language, link);
        facts.push(fact("show-link", format!("{} ({label})", line(&link.url))));
    }
    facts.push(fact("show-signed", signature_text(language, data)));
    facts.extend(trust_chain(language, &data.trust));

    facts.retain(|fact| !fact.text.is_empty());
    facts
}

fn relative_size(language: Language, data: &ShowData) -> Option<Fact> {
    Some(Fact::new(
        language,
        "heading-size",
        related::size(language, data.size?),
    ))
}

fn usage_and_costs(language: Language, data: &ShowData) -> Vec<Fact> {
    if !data.entry.is_adoptable() && data.entry.adopters == AdoptionCounts::default() {
        return Vec::new();
    }

    let usage = adopters::usage_summary(language, data.entry.adopters, &data.used_by);
    let mut facts = vec![Fact::new(language, "heading-use", usage)];
    for text in cost_lines(language, data) {
        facts.push(Fact::new(language, "heading-costs", text));
    }
    facts
}

/// Returns the costs with their basis, or says why there are no figures.
fn cost_lines(language: Language, data: &ShowData) -> Vec<String> {
    let mut lines = costs::summary(language, &data.costs, &data.entry.publisher.name);
    if lines.is_empty() {
        let key = if data.body.contains_key("uses") && !data.entry.is_joinable() {
            "cost-see-asset"
        } else {
            "cost-unknown"
        };
        lines.push(language.say(key));
    } else if !data.costs.is_free {
        lines.push(language.say("cost-basis"));
    }
    lines
}

/// Returns one report each from up to `max` counties.
fn brief_results(language: Language, data: &ShowData, max: usize) -> Vec<Fact> {
    let fact = |text| Fact::new(language, "heading-results", text);
    let (reports, _) = data.findings();

    let mut facts = Vec::new();
    for report in reports.iter().take(max) {
        facts.push(fact(findings::finding(language, report, usize::MAX)));
        facts.extend(findings::scope(language, report, usize::MAX).map(fact));
    }

    // A single report must not hide the experience of the adopters.
    if reports.len() < 2 {
        let quoted_voice = reports.first().map(|report| report.publisher.voice());
        facts.extend(other_experience(language, data, quoted_voice).map(fact));
    }

    append_count_to_headings(&mut facts, max, reports.len().saturating_sub(max));
    facts
}

/// Quotes the first experience of an adopter that does not speak for `quoted_voice`.
fn other_experience(
    language: Language,
    data: &ShowData,
    quoted_voice: Option<&str>,
) -> Option<String> {
    data.all_adopters()
        .filter(|adopter| Some(adopter.publisher.voice()) != quoted_voice)
        .find_map(|adopter| {
            let lessons = quoted(language, adopter.experience.as_ref()?, usize::MAX);
            Some(format!("{}: {lessons}", line(&adopter.publisher.name)))
        })
}

/// Returns all reports, each with its reference.
fn full_results(language: Language, data: &ShowData) -> Vec<Fact> {
    let fact = |text| Fact::new(language, "heading-results", text);
    let (first, further) = data.findings();

    let mut facts = Vec::new();
    for report in first.into_iter().chain(further) {
        let finding = findings::finding(language, report, usize::MAX);
        facts.push(fact(finding).see(&report.reference));
        facts.extend(findings::scope(language, report, usize::MAX).map(fact));
        facts.extend(findings::omitted(language, report).map(fact));
    }
    facts
}

/// Describes an entry's files: their number and their total size.
pub fn files(language: Language, data: &ShowData) -> Option<Fact> {
    let files = data.entry.files?;
    let args = args!["count" => files.count, "size" => size(language, files.bytes)];
    let text = language.text("show-files-known", &args);
    Some(Fact::new(language, "show-files", text))
}

fn signature_text(language: Language, data: &ShowData) -> String {
    let head = &data.signed;
    let args = args![
        "name" => &data.entry.publisher.name,
        "seq" => head.seq.to_string(),
        "day" => utc_day(language, head.issued),
    ];
    language.text("show-signature", &args)
}

fn trust_chain(language: Language, trust: &kreisnetz_api::TrustChain) -> [Fact; 4] {
    let key: String = trust.signing_key.chars().take(16).collect();
    let key = language.text(
        "show-key-value",
        &args!["key" => key, "digits" => &trust.check_digits],
    );
    let basis = language.text("show-member-value", &args!["basis" => &trust.basis]);
    let vouchers: Vec<String> = trust.vouchers.iter().map(labels::publisher).collect();
    let charter = language.text(
        "show-charter-value",
        &args!["version" => trust.charter_version, "digits" => &trust.charter_check_digits],
    );
    [
        ("show-key", key),
        ("show-member", basis),
        ("show-vouchers", vouchers.join(", ")),
        ("status-charter", charter),
    ]
    .map(|(name, text)| Fact::new(language, name, text))
}

/// Whether sanitising changes any of the entry's texts.
fn is_altered(data: &ShowData) -> bool {
    let entry = &data.entry;
    let mut texts = vec![
        Some(&entry.title),
        entry.summary.as_ref(),
        entry.version.as_ref(),
        entry.licence.as_ref(),
        data.description.as_ref(),
    ];
    texts.extend(data.links.iter().map(|link| Some(&link.url)));
    texts
        .into_iter()
        .flatten()
        .any(|text| terminal::is_altered(text.as_untrusted()))
}
