//! Links a strategy's measures to the entries that implement them and the pilots that tested them.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{MeasureInfo, RefInfo};
use kreisnetz_entries::entry::EntryRef;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::language::LangMap;
use kreisnetz_entries::tree::{Tree, TreeMap};

use super::QueryView;
use super::resolve::ResolvedEntry;
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::derived::Subject;

impl QueryView {
    /// Returns a strategy's measures in their original order. Empty for other kinds.
    pub(super) fn measures(
        &self,
        found: &ResolvedEntry<'_>,
        lang: &str,
    ) -> Result<Vec<MeasureInfo>, Failure> {
        if found.entry.kind() != Some(Kind::Strategy) {
            return Ok(Vec::new());
        }
        let pilots = self.measure_pilots(found)?;
        let measures = found
            .entry
            .body()
            .map(|body| body.items("measures"))
            .unwrap_or_default();
        measures
            .iter()
            .filter_map(Tree::as_map)
            .map(|measure| self.measure(measure, &pilots, lang))
            .collect()
    }

    fn measure(
        &self,
        measure: &TreeMap,
        pilots: &[(String, Subject)],
        lang: &str,
    ) -> Result<MeasureInfo, Failure> {
        let id = measure.text("id").unwrap_or_default();
        let named = measure
            .items("refs")
            .iter()
            .filter_map(Tree::as_map)
            .filter_map(EntryRef::from_map);
        let mut subjects: Vec<Subject> = named.map(|to| self.derived.resolve(&to)).collect();
        for (_, pilot) in pilots
            .iter()
            .filter(|(measure_id, pilot)| measure_id == id && !subjects.contains(pilot))
            .collect::<Vec<_>>()
        {
            subjects.push(pilot.clone());
        }
        Ok(MeasureInfo {
            id: id.to_owned(),
            title: measure
                .get("title")
                .and_then(LangMap::from_tree)
                .and_then(|title| title.best(lang))
                .map(|(_, text)| text.into())
                .unwrap_or_default(),
            state: measure.text("state").unwrap_or_default().to_owned(),
            goals: measure.texts("goals").map(str::to_owned).collect(),
            budget_cents: measure.uint("budget"),
            refs: subjects
                .iter()
                .map(|subject| self.ref_info(subject, lang))
                .collect::<Result<_, _>>()?,
        })
    }

    /// Describes a referenced entry.
    pub(super) fn ref_info(&self, subject: &Subject, lang: &str) -> Result<RefInfo, Failure> {
        let live = self.live_entry(subject)?;
        let entry = live.as_ref().map(|live| &live.entry);
        Ok(RefInfo {
            reference: self.qualified_name(&subject.0, &subject.1),
            kind: entry.map(|entry| entry.kind_name().to_owned()),
            title: entry.and_then(|entry| entry.title()?.best(lang).map(|(_, text)| text.into())),
            state: entry.and_then(|entry| entry.state().map(str::to_owned)),
        })
    }

    /// Returns the pilot projects that refer to a measure of the strategy `found`, as `(measure id,
    /// pilot)` pairs.
    fn measure_pilots(&self, found: &ResolvedEntry<'_>) -> Result<Vec<(String, Subject)>, Failure> {
        let (publisher, slug) = found.subject();
        let mut pilots = Vec::new();
        for leaf in self.reader.leaves(&publisher).map_err(read_failure)? {
            if leaf.kind() != Kind::Pilot.name() {
                continue;
            }
            let subject = (publisher, leaf.slug().clone());
            let Some(live) = self.live_entry(&subject)? else {
                continue;
            };
            let measure = live
                .entry
                .body()
                .and_then(|body| EntryRef::from_map(body.map("measure")?));
            let ours = measure
                .filter(|measure| measure.publisher() == publisher && *measure.slug() == slug);
            pilots.extend(ours.and_then(|measure| Some((measure.part()?.to_owned(), subject))));
        }
        Ok(pilots)
    }
}
