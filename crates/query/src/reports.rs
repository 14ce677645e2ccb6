//! Collects the reports about an entry.

use kreisnetz_api::ReportInfo;
use kreisnetz_api::failure::Failure;
use kreisnetz_replica::derived::Subject;
use kreisnetz_system::clock::moment_of;

use super::item::{best_text, title};
use super::resolve::ResolvedEntry;
use super::{QueryView, fair_share};

impl QueryView {
    /// Returns the members' reports about `subject`, newest first and a few for each county.
    pub(super) fn reports(
        &self,
        subject: &Subject,
        lang: &str,
    ) -> Result<Vec<ReportInfo>, Failure> {
        let mut referrers = self.derived.referrers_of(subject, &self.membership);
        referrers.retain(|(_, referrer)| referrer.report_type.is_some());

        let mut reports = Vec::new();
        for (_, referrer, more) in fair_share::referrers(referrers) {
            if let Some(found) = self.live_entry(&referrer.entry)? {
                reports.extend(self.report_info(&found, subject, more, lang));
            }
        }

        reports.sort_by(|a, b| (b.at, &a.reference).cmp(&(a.at, &b.reference)));
        Ok(reports)
    }

    /// Describes the report `found` about `subject`. Its county has `more` reports that are not listed.
    fn report_info(
        &self,
        found: &ResolvedEntry<'_>,
        subject: &Subject,
        more: u64,
        lang: &str,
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
            is_by_maker: self.derived.is_maker(known, subject),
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
