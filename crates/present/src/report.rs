//! The report for a funder: this county's entries and their adopters.
//!
//! It contains only published data, so neither proposals nor private versions.

use kreisnetz_api::i18n::{Language, args, day};
use kreisnetz_api::{Admission, Adopter, Day, Entry, Freshness, OwnEntries, ReportInfo};
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_entries::vocabulary::State;

use crate::wording::text::{join_nonempty, line, quoted};
use crate::wording::{labels, recalls};

#[derive(Clone, Copy, Debug)]
pub struct Report<'a> {
    pub entries: &'a OwnEntries,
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
                .map(|version| language.text("ours-version", &args!["version" => version])),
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
}

fn is_offered(entry: &Entry) -> bool {
    entry.state != Some(State::Discontinued)
        && !entry.recalled
        && entry.freshness != Freshness::Expired
}
