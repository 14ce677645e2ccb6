//! Selects the quotations from other counties for a paper.

use std::collections::BTreeSet;

use crate::wording::text::{capitalize, format_list, join_nonempty, line, quoted};
use crate::wording::{adopters, findings};
use kreisnetz_api::i18n::{Language, args, utc_day};
use kreisnetz_api::{Admission, Adopter, Contract, Costs, Moment, ShowData};

/// Maximum number of quotations in a paper. They are divided evenly among its solutions.
const QUOTES_MAX: usize = 4;
/// Each solution may have this many quotations, even if the total then exceeds `QUOTES_MAX`.
const QUOTES_MIN: usize = 2;
/// Maximum length of a quotation, in characters.
const QUOTE_CHARS_MAX: usize = 200;
/// Maximum number of former adopters named per solution.
const ENDED_MAX: usize = 3;

/// Maximum number of entries that a paper cites as sources for costs or contracts.
const FIGURE_SOURCES_MAX: usize = 12;

/// Quotations from other counties, with their sources.
#[derive(Default)]
pub(super) struct Quotations {
    pub(super) points: Vec<String>,
    /// Source citations for the quotations and figures. The solutions' own entries are not
    /// included.
    pub(super) sources: Vec<String>,
    /// References of all cited entries.
    cited: BTreeSet<String>,
}

pub(super) fn collect_quotations(
    language: Language,
    solutions: &[(&str, &ShowData)],
) -> Quotations {
    let mut all = Quotations::default();
    let entries = solutions
        .iter()
        .map(|(_, solution)| solution.entry.reference.clone());
    all.cited.extend(entries);

    let mut unreported = Vec::new();
    for (name, solution) in solutions {
        let quotes = (QUOTES_MAX / solutions.len()).max(QUOTES_MIN);
        let points = all.points_for(language, solution, quotes);
        all.cite_figures(
            language,
            name,
            solution,
            FIGURE_SOURCES_MAX / solutions.len(),
        );
        if points.is_empty() {
            unreported.push((*name).to_owned());
        } else if solutions.len() == 1 {
            all.points = points;
        } else {
            all.points.push(format!("{name}: {}", points.join(" ")));
        }
    }

    if !unreported.is_empty() {
        all.points.push(language.text(
            "paper-no-experience",
            &args!["names" => format_list(language, unreported, usize::MAX)],
        ));
    }
    all
}

impl Quotations {
    fn points_for(
        &mut self,
        language: Language,
        solution: &ShowData,
        quotes: usize,
    ) -> Vec<String> {
        let mut points = Vec::new();
        let mut quoted_voices = BTreeSet::new();
        for note in solution.findings().0.into_iter().take(quotes) {
            quoted_voices.insert(note.publisher.voice());
            let parts = [
                Some(findings::finding(language, note, QUOTE_CHARS_MAX)),
                findings::scope(language, note, QUOTE_CHARS_MAX),
            ];
            points.push(join_nonempty(
                parts.map(|part| part.as_deref().map(sentence)),
                " ",
            ));
            self.cite(language, &note.reference, note.at);
        }

        let mut others: Vec<&Adopter> = solution
            .adopters_list
            .iter()
            .filter(|adopter| adopter.publisher.admission != Admission::Own)
            .filter(|adopter| !quoted_voices.contains(adopter.publisher.voice()))
            .filter(|adopter| adopter.experience.is_some())
            .collect();
        others.truncate(quotes - points.len());

        // Former adopters are limited separately, so that positive reports cannot crowd them out.
        for adopter in others
            .into_iter()
            .chain(solution.ended_list.iter().take(ENDED_MAX))
        {
            let status = [
                line(&adopter.publisher.name),
                adopters::stage(language, adopter.stage, adopter.since),
            ];
            let may_quote =
                points.len() <= quotes && !quoted_voices.contains(adopter.publisher.voice());
            let lessons = match &adopter.experience {
                Some(text) if may_quote => Some(quoted(language, text, QUOTE_CHARS_MAX)),
                _ => None,
            };
            points.push(sentence(&join_nonempty(
                [Some(join_nonempty(status, ", ")), lessons],
                ": ",
            )));
            self.cite(language, &adopter.adoption_ref, adopter.updated);
        }

        if let more @ 1.. = solution.ended_list.len().saturating_sub(ENDED_MAX) {
            points.push(language.text("paper-more-ended", &args!["count" => more]));
        }
        points
    }

    /// Adds citations for the adoptions of `solution` that report costs, a contract or a note.
    /// Cites at most `max` of them.
    fn cite_figures(&mut self, language: Language, name: &str, solution: &ShowData, max: usize) {
        let mut reports: Vec<_> = solution.all_adopters().collect();
        reports.retain(|adopter| {
            let is_used = solution.entry.is_product()
                || adopter.costs != Costs::default()
                || adopter.contract != Contract::default()
                || adopter.note.is_some();
            is_used && !self.cited.contains(&adopter.adoption_ref)
        });

        for report in reports.iter().take(max) {
            self.cite(language, &report.adoption_ref, report.updated);
        }
        if let more @ 1.. = reports.len().saturating_sub(max) {
            let args = args!["count" => more, "name" => name];
            self.sources
                .push(language.text("paper-more-sources", &args));
        }
    }

    fn cite(&mut self, language: Language, reference: &str, at: Moment) {
        let args = args!["ref" => reference, "day" => utc_day(language, at)];
        if self.cited.insert(reference.to_owned()) {
            self.sources.push(language.text("paper-report", &args));
        }
    }
}

fn sentence(text: &str) -> String {
    let is_terminated = text
        .trim_end_matches(['“', '”'])
        .ends_with(['.', '!', '?', '…']);
    capitalize(text) + if is_terminated { "" } else { "." }
}
