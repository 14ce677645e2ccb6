//! Collects the reports about an entry.
//!
//! A report about a service is also shown with the software that the service uses. The service's
//! publisher can change that link later, so the report does not count as an evaluation of the
//! software.

use std::collections::BTreeMap;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{ReportInfo, moment_of};
use kreisnetz_entries::kind::Kind;
use kreisnetz_replica::LiveEntry;
use kreisnetz_replica::Solution;

use crate::QueryView;
use crate::solutions::fair_share;
use crate::solutions::item::{best_text, title};

impl QueryView {
    /// Returns the members' reports about `solution` and about the services that run on it, newest
    /// first and a few for each county.
    pub(crate) fn reports(
        &self,
        solution: &Solution<'_>,
        lang: Language,
    ) -> Result<Vec<ReportInfo>, Failure> {
        let direct = solution.referrers();
        let mut referrers = BTreeMap::new();
        let mut services = BTreeMap::new();
        for (_, service) in direct
            .iter()
            .filter(|(_, row)| row.kind == Some(Kind::Service))
        {
            for (known, row) in self.solutions().of_row(service).referrers() {
                referrers.insert(&row.entry_key, (known, row));
                services.insert(&row.entry_key, *service);
            }
        }
        for (known, row) in direct {
            referrers.insert(&row.entry_key, (known, row));
            services.remove(&row.entry_key);
        }
        referrers.retain(|_, (_, row)| row.report_type.is_some());

        let mut reports = Vec::new();
        for (_, row, more) in fair_share::referrers(referrers.into_values().collect()) {
            let Some(found) = self.live_entry(&row.entry_key)? else {
                continue;
            };
            let Some(mut report) = self.report_info(&found, solution, more, lang) else {
                continue;
            };
            if let Some(service) = services.get(&row.entry_key) {
                let service = self.live_entry(&service.entry_key)?;
                report.service = service.map(|service| title(&service.entry, lang));
            }
            reports.push(report);
        }

        reports.sort_by(|a, b| (b.at, &a.reference).cmp(&(a.at, &b.reference)));
        Ok(reports)
    }

    /// Describes the report `found` beside `solution`. Its county has `more` reports that are not listed.
    fn report_info(
        &self,
        found: &LiveEntry<'_>,
        solution: &Solution<'_>,
        more: u64,
        lang: Language,
    ) -> Option<ReportInfo> {
        let known = found.known;
        let entry = &found.entry;
        let report = entry.report()?;
        let [from, until] = report.period().map(|day| day.map(Into::into));
        Some(ReportInfo {
            reference: found.reference(),
            report_type: report.report_type()?,
            title: title(entry, lang),
            publisher: self.membership.publisher(known),
            is_by_maker: solution.is_made_by(known),
            service: None,
            at: moment_of(known.updated_at(found.leaf.rev(), Some(entry))),
            text: best_text(entry.summary().or(entry.description()), lang),
            recommendation: report.recommendation().map(str::to_owned),
            participants: report.participants(),
            limits: best_text(report.limits(), lang),
            from,
            until,
            more,
        })
    }
}
