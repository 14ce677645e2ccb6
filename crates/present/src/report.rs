//! The report for a funder: this county's entries and their adopters, as a workbook or a paper.
//!
//! It contains only published data, so neither proposals nor private versions.

use kreisnetz_api::i18n::{Language, args, day, integer, utc_day};
use kreisnetz_api::{
    Admission, Adopter, Day, Entry, Freshness, OverviewData, OwnEntries, OwnUse, ReportInfo,
};
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_entries::vocabulary::State;

use crate::paper::{Block, Paper, Section, TableCell};
use crate::sheet::{Cell, Sheet};
use crate::wording::text::{join_nonempty, line, quoted};
use crate::wording::{adopters, findings, labels, notices, recalls};

/// Maximum length of a quotation in the paper. The workbook has the full text.
const QUOTE_CHARS_MAX: usize = 300;

#[derive(Clone, Copy, Debug)]
pub struct Report<'a> {
    pub entries: &'a OwnEntries,
    pub overview: &'a OverviewData,
    pub day: Day,
    pub language: Language,
}

impl<'a> Report<'a> {
    /// Returns the key figures with their labels.
    pub fn figures(&self) -> [(String, u64); 6] {
        let OwnEntries {
            offers,
            uses,
            counties,
            ..
        } = self.entries;
        let offered = offers.iter().filter(|own| is_offered(&own.entry)).count();
        let operated = || {
            uses.iter()
                .map(|own| &own.adoption)
                .filter(|adoption| adoption.stage == Stage::Operation)
        };
        let products = operated()
            .filter(|adoption| adoption.product.is_some())
            .count();
        let reused = operated()
            .filter(|adoption| {
                adoption.product.is_none() && adoption.publisher.admission != Admission::Own
            })
            .count();

        [
            ("ours-count-offers", offered as u64),
            ("ours-count-running", counties.confirmed),
            ("ours-count-unconfirmed", counties.unconfirmed),
            ("ours-count-preparing", counties.on_the_way),
            ("ours-count-reused", reused as u64),
            ("ours-count-products", products as u64),
        ]
        .map(|(key, count)| (self.language.text(key, &args!["count" => count]), count))
    }

    /// Returns the adopters of this county's entries, each paired with the entry.
    pub fn adopters(&self) -> impl Iterator<Item = (&'a Entry, &'a Adopter)> + use<'a> {
        let offers = self.entries.offers.iter();
        offers.flat_map(|own| own.adopters.iter().map(move |item| (&own.entry, item)))
    }

    /// Returns the reports on this county's entries.
    pub fn findings(&self) -> impl Iterator<Item = (&'a Entry, &'a ReportInfo)> + use<'a> {
        let all = self.entries.offers.iter().chain(&self.entries.others);
        all.flat_map(|own| own.reports.iter().map(move |item| (&own.entry, item)))
    }

    /// Returns the title of an entry, marked if the entry or its current version is recalled.
    pub fn title(&self, entry: &Entry) -> String {
        let name = line(&entry.title);
        match &entry.version {
            Some(version) if self.entries.partly_recalled.contains(&entry.reference) => {
                let values = args!["name" => name, "version" => version];
                self.language.text("office-recalled-version", &values)
            }
            _ => recalls::marked(self.language, name, entry.recalled),
        }
    }

    /// Returns the kind, version and state of an entry.
    pub fn description(&self, entry: &Entry) -> String {
        let language = self.language;
        let parts = [
            Some(labels::kind(language, &entry.kind)),
            entry
                .version
                .as_ref()
                .map(|version| language.text("paper-version", &args!["version" => version])),
            labels::state(language, entry),
        ];
        join_nonempty(parts, ", ")
    }

    /// Formats an adopter's experience, cutting quotations to `max` characters.
    pub fn experience(&self, item: &Adopter, max: usize) -> String {
        let texts = item.experience.iter().chain(&item.note);
        join_nonempty(texts.map(|text| quoted(self.language, text, max)), " ")
    }

    /// Returns the caveats about an adopter, such as a recall.
    pub fn caveats(&self, item: &Adopter) -> String {
        let language = self.language;
        let confirmed = item
            .confirmed
            .map(|on| language.text("ours-confirmed-on", &args!["day" => day(language, on)]));
        join_nonempty([confirmed, recalls::of_adopter(language, item)], "; ")
    }

    /// Returns the sheets of the workbook, beginning with the summary.
    pub fn sheets(&self) -> Vec<Sheet> {
        vec![
            self.summary_sheet(),
            self.offers_sheet(),
            self.adopters_sheet(),
            self.findings_sheet(),
            self.uses_sheet(),
        ]
    }

    fn summary_sheet(&self) -> Sheet {
        let say = |key| self.language.say(key);
        let overview = self.overview;
        let compared = overview.compared_at.map(|at| at.day());

        let mut rows = vec![
            (say("ours-report-author"), Cell::text(self.county())),
            (say("column-updated"), Cell::Day(self.day)),
        ];
        rows.extend(
            self.figures()
                .map(|(label, count)| (label, Cell::Number(count))),
        );
        rows.extend(
            [
                ("ours-report-catalogs", Cell::Number(overview.catalogs)),
                (
                    "ours-report-members",
                    Cell::Number(overview.expected_catalogs),
                ),
                ("ours-report-compared", Cell::day(compared)),
                ("ours-report-limits", Cell::text(self.limits())),
            ]
            .map(|(key, cell)| (say(key), cell)),
        );

        Sheet::from_items(
            self.language,
            "ours-report-summary",
            &rows,
            &[
                ("ours-column-statement", &|(label, _)| Cell::text(label)),
                ("column-value", &|(_, cell)| cell.clone()),
            ],
        )
    }

    fn offers_sheet(&self) -> Sheet {
        let language = self.language;
        let entries: Vec<&Entry> = self.entries.offers.iter().map(|own| &own.entry).collect();

        Sheet::from_items(
            language,
            "ours-list-offers",
            &entries,
            &[
                ("compare-title", &|entry| Cell::title(language, entry)),
                ("column-kind", &|entry| {
                    Cell::text(labels::kind(language, &entry.kind))
                }),
                ("column-state", &|entry| {
                    Cell::optional(labels::state(language, entry))
                }),
                ("column-version", &|entry| Cell::foreign(&entry.version)),
                ("ours-column-running", &|entry| {
                    Cell::Number(entry.adopters.confirmed)
                }),
                ("ours-column-unconfirmed", &|entry| {
                    Cell::Number(entry.adopters.unconfirmed)
                }),
                ("ours-column-preparing", &|entry| {
                    Cell::Number(entry.adopters.on_the_way)
                }),
                ("ours-column-ended", &|entry| {
                    Cell::Number(entry.adopters.ended)
                }),
                ("compare-licence", &|entry| Cell::foreign(&entry.licence)),
                ("column-updated", &|entry| Cell::Day(entry.updated.day())),
                ("column-freshness", &|entry| {
                    Cell::text(labels::freshness(language, entry))
                }),
                ("column-entry", &|entry| Cell::text(&entry.reference)),
            ],
        )
    }

    fn adopters_sheet(&self) -> Sheet {
        let language = self.language;
        Sheet::from_items(
            language,
            "ours-list-adopters",
            &self.adopters().collect::<Vec<_>>(),
            &[
                ("compare-title", &|(entry, _)| Cell::title(language, entry)),
                ("column-county", &|(_, adopter)| {
                    Cell::foreign(&adopter.publisher.name)
                }),
                ("sheet-ags", &|(_, adopter)| {
                    Cell::optional(adopter.publisher.ags.clone())
                }),
                ("column-stage", &|(_, adopter)| {
                    Cell::text(labels::stage(language, adopter.stage))
                }),
                ("column-since", &|(_, adopter)| Cell::day(adopter.since)),
                ("column-confirmed", &|(_, adopter)| {
                    Cell::day(adopter.confirmed)
                }),
                ("column-version", &|(_, adopter)| {
                    Cell::foreign(&adopter.version)
                }),
                ("office-recall", &|(_, adopter)| {
                    Cell::alert(recalls::of_adopter(language, adopter))
                }),
                ("ours-column-says", &|(_, adopter)| {
                    Cell::text(self.experience(adopter, usize::MAX))
                }),
                ("column-entry", &|(_, adopter)| {
                    Cell::text(&adopter.adoption_ref)
                }),
            ],
        )
    }

    fn findings_sheet(&self) -> Sheet {
        let language = self.language;
        Sheet::from_items(
            language,
            "ours-list-findings",
            &self.findings().collect::<Vec<_>>(),
            &[
                ("compare-title", &|(entry, _)| Cell::title(language, entry)),
                ("ours-column-author", &|(_, report)| {
                    Cell::foreign(&report.publisher.name)
                }),
                ("column-updated", &|(_, report)| Cell::Day(report.at.day())),
                ("ours-column-finding", &|(_, report)| {
                    Cell::text(self.finding(report, usize::MAX))
                }),
                ("column-entry", &|(_, report)| Cell::text(&report.reference)),
            ],
        )
    }

    fn uses_sheet(&self) -> Sheet {
        let language = self.language;
        Sheet::from_items(
            language,
            "ours-list-uses",
            &self.entries.uses,
            &[
                ("compare-title", &|own| {
                    Cell::marked(
                        language,
                        line(&own.adoption.title),
                        own.adoption.is_recalled(),
                    )
                }),
                ("column-publisher", &|own| Cell::text(provider(own))),
                ("column-kind", &|own| Cell::text(self.use_kind(own))),
                ("column-stage", &|own| {
                    Cell::text(labels::stage(language, own.adoption.stage))
                }),
                ("column-since", &|own| Cell::day(own.adoption.since)),
                ("column-version", &|own| {
                    Cell::foreign(&own.adoption.version)
                }),
                ("sheet-year", &|own| {
                    Cell::cents(own.adoption.costs.year_cents)
                }),
                ("sheet-once", &|own| {
                    Cell::cents(own.adoption.costs.once_cents)
                }),
                ("column-confirm-by", &|own| {
                    Cell::day(own.adoption.confirm_by)
                }),
                ("column-entry", &|own| {
                    Cell::text(&own.adoption.adoption_ref)
                }),
            ],
        )
    }

    /// Converts the report to a document that can be opened in a word processor.
    pub fn paper(&self) -> Paper {
        let language = self.language;
        let figures = self
            .figures()
            .map(|(label, count)| format!("{label}: {}", integer(language, count)));
        let limits = format!("{} {}", self.basis(), self.limits());
        let letterhead = args!["county" => self.county(), "day" => day(language, self.day)];

        Paper {
            language,
            letterhead: language.text("ours-report-letterhead", &letterhead),
            title: language.say("ours-report-title"),
            sections: vec![
                self.section("ours-report-summary", Block::List(figures.into())),
                self.offers_section(),
                self.adopters_section(),
                self.findings_section(),
                self.uses_section(),
                self.section("ours-report-limits", Block::Paragraph(limits)),
            ],
        }
    }

    fn offers_section(&self) -> Section {
        let language = self.language;
        let rows = self.entries.offers.iter().map(|own| {
            vec![
                noted_cell(self.title(&own.entry), self.description(&own.entry)),
                plain_cell(adopters::usage_summary(language, own.entry.adopters, &[])),
                plain_cell(utc_day(language, own.entry.updated)),
            ]
        });
        let headings = ["compare-title", "heading-use", "column-updated"];
        self.table_section("offers", &headings, rows.collect())
    }

    fn adopters_section(&self) -> Section {
        let rows = self.adopters().map(|(entry, item)| {
            let stage = adopters::stage(self.language, item.stage, item.since);
            vec![
                plain_cell(self.title(entry)),
                plain_cell(line(&item.publisher.name)),
                noted_cell(stage, self.caveats(item)),
                plain_cell(self.experience(item, QUOTE_CHARS_MAX)),
            ]
        });
        let headings = [
            "compare-title",
            "column-county",
            "column-stage",
            "ours-column-says",
        ];
        self.table_section("adopters", &headings, rows.collect())
    }

    fn findings_section(&self) -> Section {
        let rows = self.findings().map(|(entry, item)| {
            let finding = self.finding(item, QUOTE_CHARS_MAX);
            vec![plain_cell(self.title(entry)), plain_cell(finding)]
        });
        let headings = ["compare-title", "ours-column-finding"];
        self.table_section("findings", &headings, rows.collect())
    }

    fn uses_section(&self) -> Section {
        let rows = self.entries.uses.iter().map(|own| {
            let item = &own.adoption;
            let stage = adopters::stage(self.language, item.stage, item.since);
            let provider_state = notices::provider_state(self.language, item);
            vec![
                noted_cell(line(&own.adoption.title), self.use_kind(own)),
                plain_cell(provider(own)),
                noted_cell(stage, provider_state.unwrap_or_default()),
            ]
        });
        let headings = ["compare-title", "column-publisher", "column-stage"];
        self.table_section("uses", &headings, rows.collect())
    }

    /// Builds the section for the list `name`. Without rows, a sentence replaces the table.
    fn table_section(&self, name: &str, headings: &[&str], rows: Vec<Vec<TableCell>>) -> Section {
        let language = self.language;
        let block = if rows.is_empty() {
            Block::Paragraph(language.say(&format!("ours-empty-{name}")))
        } else {
            Block::Table(headings.iter().map(|key| language.say(key)).collect(), rows)
        };
        self.section(&format!("ours-list-{name}"), block)
    }

    fn section(&self, heading_key: &str, block: Block) -> Section {
        Section {
            heading: self.language.say(heading_key),
            blocks: vec![block],
        }
    }

    fn county(&self) -> String {
        let own = self.overview.own.as_ref();
        own.map(labels::full_name).unwrap_or_default()
    }

    fn use_kind(&self, own: &OwnUse) -> String {
        match own.adoption.product {
            Some(_) => self.language.say("solution-product"),
            None => self.language.say("ours-reuse"),
        }
    }

    fn finding(&self, item: &ReportInfo, max: usize) -> String {
        let finding = findings::finding(self.language, item, max);
        let scope = findings::scope(self.language, item, max);
        join_nonempty([Some(finding), scope], " – ")
    }

    fn basis(&self) -> String {
        let language = self.language;
        let overview = self.overview;
        let counts = args!["held" => overview.catalogs, "all" => overview.expected_catalogs];
        let compared = overview.compared_at.map(|at| {
            let args = args!["day" => utc_day(language, at)];
            language.text("ours-report-basis-day", &args)
        });
        let basis = language.text("ours-report-basis", &counts);
        join_nonempty([Some(basis), compared], " ")
    }

    fn limits(&self) -> String {
        self.language.say("ours-report-limits-text")
    }
}

/// Returns the name of the publisher or vendor of a solution that we use.
pub fn provider(own: &OwnUse) -> String {
    match own.adoption.product {
        Some(_) => own.adoption.maker.as_ref().map(line).unwrap_or_default(),
        None => line(&own.adoption.publisher.name),
    }
}

fn is_offered(entry: &Entry) -> bool {
    entry.state != Some(State::Discontinued)
        && !entry.recalled
        && entry.freshness != Freshness::Expired
}

fn noted_cell(text: String, note: String) -> TableCell {
    TableCell { text, note }
}

fn plain_cell(text: String) -> TableCell {
    noted_cell(text, String::new())
}
